------------------------- MODULE MCPbftService_stall -------------------------
\* MODEL stall of PbftService.mommie:580
\* A view change to a Byzantine primary, with execution, checkpoints and state transfer.
EXTENDS PbftService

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
MC_Ints == 0..1

MC_OrderR == <<r1, r2, r3, r4>>

\* FAULTY
MC_Placements == {{r2, c1} \cap (R \cup C)}

\* LIES Request
MC_MayLieRequest(lie) == lie.stamp = 1

MC_MayLiePrepare(lie2) == TRUE

MC_MayLiePrepare_v(value) == TRUE

MC_MayLiePrepare_n(value2) == TRUE

MC_MayLiePrepare_batch(value3) == TRUE

MC_MayLieCheckpoint(lie3) == TRUE

MC_MayLieViewChange(lie4) == TRUE

MC_MayLieViewChange_stable(value4) == TRUE

MC_MayLieViewChange_prepared(value5) == TRUE

\* LIES NewView
MC_MayLieNewView(lie5) == lie5.locked = <<>> \/ lie5.locked = (1 :> 0)

\* BOUND
Bound ==
  \A self \in R \ byz :
    /\ forwarded[self] = <<>>
    /\ suspected[self] < 1
    /\ voted[self] <= 1
    /\ horizon[self] = stable[self]
    /\ view[self] < 1 \/ voted[self] = stable[self]

==============================================================================
