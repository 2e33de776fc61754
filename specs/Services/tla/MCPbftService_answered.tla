----------------------- MODULE MCPbftService_answered ------------------------
\* MODEL answered of PbftService.mommie:648
\* Liveness with a Byzantine backup.
EXTENDS PbftService_answered_2

CONSTANTS
  c1,
  r1,
  r2,
  r3,
  r4,
  a

MC_C == {c1}

MC_R == {r1, r2, r3, r4}

MC_f == 1

MC_batchSize == 1

MC_pipeline == 1

MC_period == 2

MC_window == 2

MC_maxBackoff == 1

MC_Op == {a}

MC_AtMost_submit == 1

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

MC_MayLieCheckpoint(lie3) == TRUE

MC_MayLieViewChange(lie4) == TRUE

MC_MayLieViewChange_stable(value4) == TRUE

MC_MayLieViewChange_prepared(value5) == TRUE

MC_MayLieNewView(lie5) == TRUE

\* BOUND
Bound == \A self \in R \ byz : suspected[self] < 0

==============================================================================
