-------------------------- MODULE MCHandover_calls ---------------------------
\* MODEL calls of Handover.mommie:291
\* Raft to Raft, with a thaw and a second freeze, three calls, and evictions.
EXTENDS Handover_calls

CONSTANTS
  e0,
  e1,
  a1,
  b1,
  c1,
  o1

MC_E == {e0, e1}

MC_R == {a1, b1}

MC_C == {c1}

MC_O == {o1}

MC_maxByzantine == (e0 :> 0) @@ (e1 :> 0)

MC_members == (e0 :> {a1}) @@ (e1 :> {b1})

MC_parent == (e0 :> e0) @@ (e1 :> e0)

MC_serial == (e0 :> 0) @@ (e1 :> 1)

MC_first == e0

MC_maxSteps == 3

MC_expires == TRUE

MC_isFormat4 == FALSE

MC_AtMost_giveUp == 1

MC_AtMost_submit == 3

MC_AtMost_move == 1

\* INT
MC_Ints == 0..1

\* FAULTY
MC_Placements == {{} \cap R}

==============================================================================
