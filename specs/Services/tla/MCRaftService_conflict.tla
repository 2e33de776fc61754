----------------------- MODULE MCRaftService_conflict ------------------------
\* MODEL conflict of RaftService.mommie:476
EXTENDS RaftService_quorum

CONSTANTS
  c1,
  r1,
  r2,
  r3,
  a

MC_C == {c1}

MC_R == {r1, r2, r3}

MC_preVote == FALSE

MC_batch == 2

MC_window == 2

MC_keep == 0

MC_backlog == 0

MC_patience == 1

MC_maxTerm == 2

MC_maxBeat == 1

MC_Op == {a}

MC_AtMost_submit == 0

MC_Interpretations == {"free"}

\* BOUND
Bound ==
  /\ status[r1] = "Candidate" => term[r1] = 1
  /\ status[r2] = "Candidate" => term[r2] = 2
  /\ status[r3] # "Candidate"

==============================================================================
