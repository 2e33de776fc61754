-------------------------- MODULE MCHandover_retry ---------------------------
\* MODEL retry of Handover.mommie:271
\* PBFT to PBFT on other hosts, with a Byzantine replica in each epoch. The copy may take two rounds.
EXTENDS Handover

CONSTANTS
  e0,
  e1,
  a1,
  a2,
  a3,
  b1,
  b2,
  b3,
  c1,
  o1

MC_E == {e0, e1}

MC_R == {a1, a2, a3, b1, b2, b3}

MC_C == {c1}

MC_O == {o1}

MC_maxByzantine == (e0 :> 1) @@ (e1 :> 1)

MC_members == (e0 :> {a1, a2, a3}) @@ (e1 :> {b1, b2, b3})

MC_parent == (e0 :> e0) @@ (e1 :> e0)

MC_serial == (e0 :> 0) @@ (e1 :> 1)

MC_first == e0

MC_maxSteps == 2

MC_expires == FALSE

MC_isFormat4 == FALSE

MC_AtMost_giveUp == 1

MC_AtMost_submit == 1

MC_AtMost_move == 1

\* INT
MC_Ints == 0..2

\* FAULTY
MC_Placements == {{a3, b3} \cap R}

==============================================================================
