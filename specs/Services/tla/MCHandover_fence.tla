-------------------------- MODULE MCHandover_fence ---------------------------
\* MODEL fence of Handover.mommie:310
\* Format 4, to two replicas, with evictions and a call that is given up.
EXTENDS Handover_fence

CONSTANTS
  e0,
  e1,
  a1,
  b1,
  b2,
  c1,
  o1

MC_E == {e0, e1}

MC_R == {a1, b1, b2}

MC_C == {c1}

MC_O == {o1}

MC_maxByzantine == (e0 :> 0) @@ (e1 :> 0)

MC_members == (e0 :> {a1}) @@ (e1 :> {b1, b2})

MC_parent == (e0 :> e0) @@ (e1 :> e0)

MC_serial == (e0 :> 0) @@ (e1 :> 1)

MC_first == e0

MC_maxSteps == 2

MC_expires == TRUE

MC_isFormat4 == TRUE

MC_AtMost_giveUp == 1

MC_AtMost_submit == 1

MC_AtMost_move == 1

MC_CrashPlacements(b) == {{} \ b}

\* INT
MC_Ints == 0..1

\* FAULTY
MC_Placements == {{} \cap R}

==============================================================================
