---------------------- MODULE MCRaftService2_successor -----------------------
\* MODEL successor of RaftService2.mommie:822
EXTENDS RaftService2_successor

MC_C == {c1}

MC_R == {r1, r2}

MC_preVote == FALSE

MC_batch == 2

MC_window == 2

MC_period == 9

MC_keep == 0

MC_backlog == 0

MC_patience == 1

MC_span == 1

MC_maxBackoff == 0

MC_maxTerm == 2

MC_maxRound == 1

MC_maxBeat == 1

MC_Op == {a}

MC_AtMost_submit == 1

MC_AtMost_checkpoint(self) == 0

MC_AtMost_read(self2) == IF self2 \in {r2} THEN 1 ELSE 0

MC_AtMost_transfer(self3) == 0

MC_Interpretations == {"free"}

==============================================================================
