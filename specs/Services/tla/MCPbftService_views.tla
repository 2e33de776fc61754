------------------------- MODULE MCPbftService_views -------------------------
\* MODEL views of PbftService.mommie:600
\* Three views, so that a new primary chooses between certificates. Replicas suspect in a fixed order.
EXTENDS PbftService_change

CONSTANTS
  c1,
  r1,
  r2,
  r3,
  r4,
  a,
  b

MC_C == {c1}

MC_R == {r1, r2, r3, r4}

MC_f == 1

MC_batchSize == 1

MC_pipeline == 1

MC_period == 2

MC_window == 2

MC_maxBackoff == 1

MC_Op == {a, b}

MC_AtMost_submit == 1

MC_Interpretations == {"free"}

\* INT
MC_Ints == 0..2

MC_OrderR == <<r1, r2, r3, r4>>

\* FAULTY
MC_Placements == {{r1, c1} \cap (R \cup C)}

\* LIES Request
MC_MayLieRequest(lie) == lie.stamp = 1

\* LIES Prepare
MC_MayLiePrepare(lie2) ==
  lie2.n = 1 /\ (lie2.v > 0 \/ lie2.batch = <<[client |-> c1, stamp |-> 1, op |-> a]>>)

MC_MayLiePrepare_v(value) == TRUE

MC_MayLiePrepare_n(value2) == value2 = 1

MC_MayLiePrepare_batch(value3) == TRUE

MC_MayLieCheckpoint(lie3) == TRUE

\* LIES ViewChange
MC_MayLieViewChange(lie4) == lie4.stable = 0 /\ DOMAIN lie4.prepared \subseteq {1}

MC_MayLieViewChange_stable(value4) == value4 = 0

MC_MayLieViewChange_prepared(value5) == DOMAIN value5 \subseteq {1}

MC_MayLieNewView(lie5) == TRUE

\* BOUND
Bound ==
  /\ \A self \in R \ byz :
       /\ forwarded[self] = <<>>
       /\ suspected[self] < 2
       /\ voted[self] <= 1
       /\ applied[self] = 0
       /\ view[self] < 2 \/ voted[self] = 0
  /\ suspected[r2] >= suspected[r3]
  /\ suspected[r3] >= suspected[r4]
  /\ \A r \in R \ byz : suspected[r2] <= view[r] /\ view[r] <= suspected[r4] + 1

==============================================================================
