----------------------- MODULE MCRaftService2_transfer -----------------------
\* MODEL transfer of RaftService2.mommie:738
EXTENDS RaftService2_transfer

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

MC_maxTerm == 1

MC_maxRound == 1

MC_maxBeat == 1

MC_Op == {a}

MC_AtMost_submit == 1

MC_AtMost_checkpoint(self) == IF self \in {r1} THEN 1 ELSE 0

MC_AtMost_read(self2) == 0

MC_AtMost_transfer(self3) == 0

MC_Interpretations == {"free"}

\* BOUND
Bound == Client_reserved[c1] <= span /\ Replica_reserved[r1] <= span /\ Replica_reserved[r2] <= span

==============================================================================
