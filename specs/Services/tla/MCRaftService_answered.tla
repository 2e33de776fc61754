----------------------- MODULE MCRaftService_answered ------------------------
\* MODEL answered of RaftService.mommie:513
EXTENDS RaftService_answered_2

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

MC_keep == 1

MC_backlog == 0

MC_patience == 1

MC_maxTerm == 1

MC_maxBeat == 1

MC_Op == {a}

MC_AtMost_submit == 1

MC_Interpretations == {"free"}

==============================================================================
