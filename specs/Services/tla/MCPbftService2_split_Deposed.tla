-------------------- MODULE MCPbftService2_split_Deposed ---------------------
\* MODEL split of PbftService2.mommie:683, PROPERTY Deposed
\* A whole view change away from a primary that gave each backup another batch. No client is waiting.
EXTENDS PbftService2_Deposed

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

MC_Op == {a, b, d}

MC_AtMost_submit == 0

MC_AtMost_transfer(self) == 0

MC_Interpretations == {"free"}

\* INT
MC_Ints == 0..1

MC_OrderR == <<r1, r2, r3, r4>>

\* FAULTY
MC_Placements == {{r1} \cap (R \cup C)}

\* LIES Request
MC_MayLieRequest(lie) == lie.stamp = 0

\* LIES Prepare
MC_MayLiePrepare(lie2) == lie2.v = 0 /\ lie2.n = 1

MC_MayLieStable(lie3) == TRUE

MC_MayLieYield(lie4) == TRUE

\* LIES ViewChange
MC_MayLieViewChange(lie5) == FALSE

MC_Deposed == TRUE => Deposed

ASSUME TLCSet(1, {})

\* If TLC never prints this, no run completes START, and finding no error means nothing.
Announce ==
  IF stage # 0 /\ stage' = 0 /\ <<byz, externs>> \notin TLCGet(1)
  THEN /\ TLCSet(1, TLCGet(1) \cup {<<byz, externs>>})
       /\ PrintT("START completed " \o ToString(<<byz, externs>>))
  ELSE TRUE

==============================================================================
