------------------------- MODULE MCRaftService_retry -------------------------
\* MODEL retry of RaftService.mommie:423
EXTENDS RaftService

CONSTANTS
  c1,
  r1,
  r2,
  a

MC_C == {c1}

MC_R == {r1, r2}

MC_preVote == FALSE

MC_batch == 1

MC_window == 2

MC_keep == 1

MC_backlog == 0

MC_patience == 1

MC_maxTerm == 2

MC_maxBeat == 1

MC_Op == {a}

MC_AtMost_submit == 2

MC_Interpretations == {"free"}

==============================================================================
