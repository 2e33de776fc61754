-------------------------- MODULE MCHandover_rivals --------------------------
\* MODEL rivals of Handover.mommie:328
\* Two configurations compete to follow the first.
EXTENDS Handover

CONSTANTS
  e0,
  e1,
  e2,
  a1,
  a2,
  a3,
  b1,
  d1,
  c1,
  o1

MC_E == {e0, e1, e2}

MC_R == {a1, a2, a3, b1, d1}

MC_C == {c1}

MC_O == {o1}

MC_maxByzantine == (e0 :> 1) @@ (e1 :> 0) @@ (e2 :> 0)

MC_members == (e0 :> {a1, a2, a3}) @@ (e1 :> {b1}) @@ (e2 :> {d1})

MC_parent == (e0 :> e0) @@ (e1 :> e0) @@ (e2 :> e0)

MC_serial == (e0 :> 0) @@ (e1 :> 1) @@ (e2 :> 2)

MC_first == e0

MC_maxSteps == 1

MC_expires == FALSE

MC_isFormat4 == FALSE

MC_AtMost_giveUp == 1

MC_AtMost_submit == 1

MC_AtMost_move == 2

\* INT
MC_Ints == 0..2

\* FAULTY
MC_Placements == {{a3} \cap R}

==============================================================================
