----------------------- MODULE MCRaftService2_deposed ------------------------
\* MODEL deposed of RaftService2.mommie:794
EXTENDS RaftService2_deposed

MC_C == {c1}

MC_R == {r1, r2, r3}

MC_preVote == TRUE

MC_batch == 3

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

MC_AtMost_read(self2) == IF self2 \in {r1} THEN 1 ELSE 0

MC_AtMost_transfer(self3) == 0

MC_CrashPlacements == {{r2}}

MC_Interpretations == {"free"}

==============================================================================
