------------------- MODULE MCPbftService2_silent_Answered --------------------
\* MODEL silent of PbftService2.mommie:716, PROPERTY Answered
\* A Byzantine primary proposes nothing. The scenario replaces it, and the search completes the call.
EXTENDS PbftService2_Answered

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
MC_MayLiePrepare(lie2) == FALSE

MC_MayLieStable(lie3) == TRUE

\* LIES Yield
MC_MayLieYield(lie4) == FALSE

\* LIES ViewChange
MC_MayLieViewChange(lie5) == FALSE

\* BOUND. If it cuts, TLC says so, and finding no error does not mean that the property holds.
Bound ==
  IF \A self2 \in R \ byz : view[self2] = 0 \/ forwarded[self2] = <<>>
  THEN TRUE
  ELSE ~PrintT("BOUND cuts")

MC_Answered == TRUE => Answered

ASSUME TLCSet(1, {})

\* If TLC never prints this, no run completes START, and finding no error means nothing.
Announce ==
  IF stage # 0 /\ stage' = 0 /\ <<byz, externs>> \notin TLCGet(1)
  THEN /\ TLCSet(1, TLCGet(1) \cup {<<byz, externs>>})
       /\ PrintT("START completed " \o ToString(<<byz, externs>>))
  ELSE TRUE

==============================================================================
