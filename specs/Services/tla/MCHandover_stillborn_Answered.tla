-------------------- MODULE MCHandover_stillborn_Answered --------------------
\* MODEL stillborn of Handover.mommie:369, PROPERTY Answered
\* Liveness: the operator and the whole new epoch may each crash at any step, and an old replica is Byzantine.
EXTENDS Handover_Answered

CONSTANTS
  e0,
  e1,
  a1,
  a2,
  a3,
  b1,
  c1,
  o1

MC_E == {e0, e1}

MC_R == {a1, a2, a3, b1}

MC_C == {c1}

MC_O == {o1}

MC_maxByzantine == (e0 :> 1) @@ (e1 :> 0)

MC_members == (e0 :> {a1, a2, a3}) @@ (e1 :> {b1})

MC_parent == (e0 :> e0) @@ (e1 :> e0)

MC_serial == (e0 :> 0) @@ (e1 :> 1)

MC_first == e0

MC_maxSteps == 1

MC_expires == FALSE

MC_isFormat4 == FALSE

MC_AtMost_giveUp == 1

MC_AtMost_submit == 1

MC_AtMost_move == 1

MC_CrashPlacements(b) == {{o1, e1, a3} \ b}

\* INT
MC_Ints == 0..1

\* FAULTY
MC_Placements == {{o1, e1, a3} \cap R}

MC_Answered == TRUE => Answered

==============================================================================
