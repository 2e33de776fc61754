----------------- MODULE MCPbftService2_yielding_HandedOver ------------------
\* MODEL yielding of PbftService2.mommie:613, PROPERTY HandedOver
\* The primary yields with a slot in flight.
EXTENDS PbftService2_HandedOver

MC_C == {c1}

MC_R == {r1, r2, r3, r4}

MC_f == 1

MC_batchSize == 1

MC_pipeline == 1

MC_period == 3

MC_window == 3

MC_maxBackoff == 2

MC_span == 2

MC_maxView == 0

MC_Op == {a}

MC_AtMost_submit == 1

MC_AtMost_transfer(self) == IF self \in {r1} THEN 1 ELSE 0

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

\* LIES ViewChange
MC_MayLieViewChange(lie5) == FALSE

\* BOUND. If it cuts, TLC says so, and finding no error does not mean that the property holds.
Bound ==
  IF \A self2 \in R \ byz :
       forwarded[self2] = <<>> /\ backoff[self2] = 1 /\ horizon[self2] = stable[self2]
  THEN TRUE
  ELSE ~PrintT("BOUND cuts")

MC_HandedOver == TRUE => HandedOver

ASSUME TLCSet(1, {})

\* If TLC never prints this, no run completes START, and finding no error means nothing.
Announce ==
  IF stage # 0 /\ stage' = 0 /\ <<byz, externs>> \notin TLCGet(1)
  THEN /\ TLCSet(1, TLCGet(1) \cup {<<byz, externs>>})
       /\ PrintT("START completed " \o ToString(<<byz, externs>>))
  ELSE TRUE

==============================================================================
