---------------------- MODULE MCBrachaAuthenticated_any ----------------------
\* MODEL any of BrachaAuthenticated.mommie:61
EXTENDS BrachaAuthenticated

CONSTANTS
  n1,
  n2,
  n3,
  n4,
  a,
  b

MC_N == {n1, n2, n3, n4}

MC_f == 1

MC_SENDER == n1

MC_Value == {a, b}

MC_AtMost_broadcast == 1

MC_Placements == AllowedByz

==============================================================================
