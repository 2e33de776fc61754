----------------------- MODULE MCPbftService2_unasked ------------------------
\* MODEL unasked of PbftService2.mommie:762
\* A Byzantine primary lets only r2 execute a call, and answers the client too. The next view redoes the slot.
EXTENDS PbftService2_unasked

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

MC_Op == {a}

MC_AtMost_submit == 1

MC_AtMost_transfer(self) == 0

MC_Interpretations == {"free"}

\* INT
MC_Ints == 0..1

MC_OrderR == <<r1, r2, r3, r4>>

\* FAULTY
MC_Placements == {{r1} \cap (R \cup C)}

MC_MayLieRequest(lie) == TRUE

\* LIES Prepare
MC_MayLiePrepare(lie2) == lie2.v = 0 /\ lie2.n = 1

MC_MayLiePrepare_v(value) == value = 0

MC_MayLiePrepare_n(value2) == value2 = 1

MC_MayLiePrepare_batch(value3) == TRUE

\* LIES Stable
MC_MayLieStable(lie3) == FALSE

\* LIES Yield
MC_MayLieYield(lie4) == FALSE

\* LIES ViewChange
MC_MayLieViewChange(lie5) == FALSE

MC_MayLieViewChange_stable(value4) == TRUE

MC_MayLieViewChange_prepared(value5) == TRUE

\* BOUND
Bound ==
  /\ \A self2 \in R \ byz : forwarded[self2] = <<>>
  /\ \A r \in R \ byz, s \in R \ byz :
       Cardinality(DOMAIN log[r]) = applied[r] /\ (stable[r] = 0 \/ applied[s] > 0)

==============================================================================
