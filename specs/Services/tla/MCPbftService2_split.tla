------------------------ MODULE MCPbftService2_split -------------------------
\* MODEL split of PbftService2.mommie:683
\* A whole view change away from a primary that gave each backup another batch. No client is waiting.
EXTENDS PbftService2_split

MC_C == {c1}

MC_R == {r1, r2, r3, r4}

MC_f == 1

MC_batchSize == 1

MC_pipeline == 1

MC_period == 3

MC_window == 3

MC_maxBackoff == 1

MC_span == 2

MC_maxView == 1

MC_Op == {a, b, d}

MC_AtMost_submit == 0

MC_AtMost_transfer(self) == 0

MC_Interpretations == {"free"}

\* INT
MC_Ints == 0..1

MC_OrderR == <<r1, r2, r3, r4>>

\* FAULTY
MC_Placements == {{r1} \cap (R \cup C)}

\* LIES Request
MC_MayLieRequest(lie) == lie.stamp = 0

\* LIES Prepare
MC_MayLiePrepare(lie2) == lie2.v = 0 /\ lie2.n = 1

MC_MayLiePrepare_v(value) == value = 0

MC_MayLiePrepare_n(value2) == value2 = 1

MC_MayLiePrepare_batch(value3) == TRUE

MC_MayLieStable(lie3) == TRUE

MC_MayLieYield(lie4) == TRUE

\* LIES ViewChange
MC_MayLieViewChange(lie5) == FALSE

MC_MayLieViewChange_stable(value4) == TRUE

MC_MayLieViewChange_prepared(value5) == TRUE

==============================================================================
