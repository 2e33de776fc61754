------------------------ MODULE MCPbftService2_views -------------------------
\* MODEL views of PbftService2.mommie:898
\* View 2 locks the certificate of view 0, which r4 has retired for that of view 1.
EXTENDS PbftService2_views

MC_C == {c1}

MC_R == {r1, r2, r3, r4}

MC_f == 1

MC_batchSize == 1

MC_pipeline == 1

MC_period == 2

MC_window == 2

MC_maxBackoff == 1

MC_span == 2

MC_maxView == 2

MC_Op == {a}

MC_AtMost_submit == 1

MC_AtMost_transfer(self) == 0

MC_Interpretations == {"free"}

\* INT
MC_Ints == 0..2

MC_OrderR == <<r1, r2, r3, r4>>

\* FAULTY
MC_Placements == {{r1, c1} \cap (R \cup C)}

\* LIES Request
MC_MayLieRequest(lie) == lie.stamp = 1

\* LIES Prepare
MC_MayLiePrepare(lie2) == lie2.n = 1 /\ lie2.batch = <<[client |-> c1, stamp |-> 1, op |-> a]>>

MC_MayLiePrepare_v(value) == TRUE

MC_MayLiePrepare_n(value2) == value2 = 1

MC_MayLiePrepare_batch(value3) == value3 = <<[client |-> c1, stamp |-> 1, op |-> a]>>

MC_MayLieStable(lie3) == TRUE

\* LIES Yield
MC_MayLieYield(lie4) == FALSE

\* LIES ViewChange
MC_MayLieViewChange(lie5) == lie5.stable = 0 /\ lie5.prepared = (1 :> 0)

MC_MayLieViewChange_stable(value4) == value4 = 0

MC_MayLieViewChange_prepared(value5) == value5 = (1 :> 0)

\* BOUND
Bound ==
  \A self2 \in R \ byz :
    forwarded[self2] = <<>> /\ suspected[self2] < 2 /\ voted[self2] <= 1 /\ applied[self2] = 0

==============================================================================
