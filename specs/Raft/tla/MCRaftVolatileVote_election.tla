--------------------- MODULE MCRaftVolatileVote_election ---------------------
\* MODEL election of RaftVolatileVote.mommie:128
EXTENDS RaftVolatileVote

CONSTANTS
  s1,
  s2,
  s3,
  x

MC_S == {s1, s2, s3}

MC_Command == {x}

MC_AtMost_request == 0

\* BOUND
Bound == \A self \in S : currentTerm[self] <= 1

==============================================================================
