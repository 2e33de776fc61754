-------------------- MODULE MCPbftService2_abandoned_Calm --------------------
\* MODEL abandoned of PbftService2.mommie:583, PROPERTY Calm
\* A call that dies with its client deposes no honest primary.
EXTENDS PbftService2_Calm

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
MC_Placements == {{r4} \cap (R \cup C)}

MC_MayLieRequest(lie) == TRUE

MC_MayLiePrepare(lie2) == TRUE

MC_MayLieStable(lie3) == TRUE

MC_MayLieYield(lie4) == TRUE

MC_MayLieViewChange(lie5) == TRUE

\* BOUND. If it cuts, TLC says so, and finding no error does not mean that the property holds.
Bound ==
  IF \A self2 \in R \ byz : suspected[self2] < 0 /\ (self2 = r2 \/ forwarded[self2] = <<>>)
  THEN TRUE
  ELSE ~PrintT("BOUND cuts")

MC_Calm == TRUE => Calm

ASSUME TLCSet(1, {})

\* If TLC never prints this, no run completes START, and finding no error means nothing.
Announce ==
  IF stage # 0 /\ stage' = 0 /\ <<byz, externs>> \notin TLCGet(1)
  THEN /\ TLCSet(1, TLCGet(1) \cup {<<byz, externs>>})
       /\ PrintT("START completed " \o ToString(<<byz, externs>>))
  ELSE TRUE

==============================================================================
