----------------------- MODULE MCRaftService2_clients ------------------------
\* MODEL clients of RaftService2.mommie:1079
EXTENDS RaftService2_clients

CONSTANTS
  c1,
  c2,
  r1,
  a,
  b

MC_C == {c1, c2}

MC_R == {r1}

MC_preVote == FALSE

MC_batch == 2

MC_window == 2

MC_period == 2

MC_keep == 0

MC_backlog == 0

MC_patience == 1

MC_span == 1

MC_maxBackoff == 0

MC_maxTerm == 1

MC_maxRound == 1

MC_maxBeat == 1

MC_Op == {a, b}

MC_AtMost_submit == 1

MC_AtMost_checkpoint(self) == 0

MC_AtMost_read(self2) == 0

MC_AtMost_transfer(self3) == 0

MC_Interpretations == {"free"}

==============================================================================
