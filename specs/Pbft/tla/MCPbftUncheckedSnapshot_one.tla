--------------------- MODULE MCPbftUncheckedSnapshot_one ---------------------
\* MODEL one of PbftUncheckedSnapshot.mommie:257
EXTENDS PbftUncheckedSnapshot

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

MC_period == 1

MC_window == 1

MC_Op == {a}

MC_AtMost_submit == 1

MC_Interpretations == {"free"}

\* INT
MC_Ints == 0..2

MC_OrderR == <<r1, r2, r3, r4>>

\* FAULTY
MC_Placements == {{r4} \cap (R \cup C)}

\* LIES Snapshot
MC_MayLieSnapshot(lie) == DOMAIN lie.last = C

\* BOUND
Bound == \A self \in R \ byz : view[self] <= 1

==============================================================================
