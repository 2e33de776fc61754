------------------------ MODULE MCRaftService_quorum -------------------------
\* MODEL quorum of RaftService.mommie:458
EXTENDS RaftService_quorum

CONSTANTS
  c1,
  r1,
  r2,
  a

MC_C == {c1}

MC_R == {r1, r2}

MC_preVote == TRUE

MC_batch == 2

MC_window == 2

MC_keep == 0

MC_backlog == 0

MC_patience == 0

MC_maxTerm == 2

MC_maxBeat == 2

MC_Op == {a}

MC_AtMost_submit == 0

MC_Interpretations == {"free"}

\* BOUND
Bound == \A self \in R : round[self] <= 1

==============================================================================
