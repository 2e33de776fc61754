----------------------- MODULE MCPbftService2_clients ------------------------
\* MODEL clients of PbftService2.mommie:980
\* Two clients share a slot, and a Byzantine backup answers too.
EXTENDS PbftService2_clients

MC_C == {c1, c2}

MC_R == {r1, r2, r3, r4}

MC_f == 1

MC_batchSize == 2

MC_pipeline == 1

MC_period == 3

MC_window == 3

MC_maxBackoff == 1

MC_span == 2

MC_maxView == 0

MC_Op == {a, b}

MC_AtMost_submit == 1

MC_AtMost_transfer(self) == 0

MC_Interpretations == {"free"}

\* INT
MC_Ints == 0..1

MC_OrderR == <<r1, r2, r3, r4>>

\* FAULTY
MC_Placements == {{r4} \cap (R \cup C)}

MC_MayLieRequest(lie) == TRUE

MC_MayLiePrepare(lie2) == TRUE

MC_MayLiePrepare_v(value) == TRUE

MC_MayLiePrepare_n(value2) == TRUE

MC_MayLiePrepare_batch(value3) == TRUE

MC_MayLieStable(lie3) == TRUE

MC_MayLieYield(lie4) == TRUE

MC_MayLieViewChange(lie5) == TRUE

MC_MayLieViewChange_stable(value4) == TRUE

MC_MayLieViewChange_prepared(value5) == TRUE

\* BOUND
Bound == \A self2 \in R \ byz : forwarded[self2] = <<>>

==============================================================================
