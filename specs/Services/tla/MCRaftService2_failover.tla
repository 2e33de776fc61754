----------------------- MODULE MCRaftService2_failover -----------------------
\* MODEL failover of RaftService2.mommie:850
EXTENDS RaftService2_failover

MC_C == {c1}

MC_R == {r1, r2, r3}

MC_preVote == TRUE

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

MC_AtMost_read(self2) == 0

MC_AtMost_transfer(self3) == 0

MC_CrashPlacements == {{r1}}

MC_Interpretations == {"free"}

==============================================================================
