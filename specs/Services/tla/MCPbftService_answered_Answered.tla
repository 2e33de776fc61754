------------------- MODULE MCPbftService_answered_Answered -------------------
\* MODEL answered of PbftService.mommie:648, PROPERTY Answered
\* Liveness with a Byzantine backup.
EXTENDS PbftService_Answered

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

MC_MayLieCheckpoint(lie3) == TRUE

MC_MayLieViewChange(lie4) == TRUE

MC_MayLieNewView(lie5) == TRUE

\* BOUND. If it cuts, TLC says so, and finding no error does not mean that the property holds.
Bound == IF \A self \in R \ byz : suspected[self] < 0 THEN TRUE ELSE ~PrintT("BOUND cuts")

MC_Answered == TRUE => Answered

==============================================================================
