------------------------- MODULE MCPbftService_slots -------------------------
\* MODEL slots of PbftService.mommie:624
\* Two slots in a view change, of which the first may be left open.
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

MC_pipeline == 2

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
MC_MayLiePrepare(lie2) == lie2.v = 0 /\ lie2.batch = <<[client |-> c1, stamp |-> 1, op |-> a]>>

MC_MayLiePrepare_v(value) == value = 0

MC_MayLiePrepare_n(value2) == TRUE

MC_MayLiePrepare_batch(value3) == value3 = <<[client |-> c1, stamp |-> 1, op |-> a]>>

MC_MayLieCheckpoint(lie3) == TRUE

MC_MayLieViewChange(lie4) == TRUE

MC_MayLieViewChange_stable(value4) == TRUE

MC_MayLieViewChange_prepared(value5) == TRUE

MC_MayLieNewView(lie5) == TRUE

\* BOUND
Bound ==
  /\ \A self \in R \ byz :
       /\ forwarded[self] = <<>>
       /\ suspected[self] < 1
       /\ applied[self] = 0
       /\ view[self] = 0 \/ voted[self] <= 1
       /\ \A n \in DOMAIN prepared[self] : prepared[self][n].v = 0
  /\ suspected[r2] >= suspected[r3]
  /\ suspected[r3] >= suspected[r4]
  /\ \A r \in R \ byz : view[r] <= suspected[r4] + 1

==============================================================================
