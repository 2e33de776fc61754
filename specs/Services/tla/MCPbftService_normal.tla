------------------------ MODULE MCPbftService_normal -------------------------
\* MODEL normal of PbftService.mommie:464
\* View 0 under every placement of faults.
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

MC_Placements == AllowedByz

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

MC_MayLieNewView(lie5) == TRUE

\* BOUND
Bound == \A self \in R \ byz : forwarded[self] = <<>> /\ suspected[self] < 0

==============================================================================
