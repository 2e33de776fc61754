--------------------------- MODULE MCPbft_answered ---------------------------
\* MODEL answered of Pbft.mommie:357
EXTENDS Pbft_answered_2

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

MC_period == 2

MC_window == 1

MC_Op == {a}

MC_AtMost_submit == 1

MC_Interpretations == {"free"}

\* INT
MC_Ints == 0..1

MC_OrderR == <<r1, r2, r3, r4>>

\* FAULTY
MC_Placements == {{r4} \cap (R \cup C)}

MC_MayLieRequest(lie) == TRUE

MC_MayLieViewChange(lie2) == TRUE

MC_MayLieViewChange_v(value) == TRUE

MC_MayLieViewChange_stable(value2) == TRUE

MC_MayLieViewChange_prepared(value3) == TRUE

MC_MayLieNewView(lie3) == TRUE

\* BOUND
Bound == \A self \in R \ byz : view[self] <= 0

==============================================================================
