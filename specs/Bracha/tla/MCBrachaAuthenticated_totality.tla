------------------- MODULE MCBrachaAuthenticated_totality --------------------
\* MODEL totality of BrachaAuthenticated.mommie:69
EXTENDS BrachaAuthenticated_totality_2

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

\* FAULTY
MC_Placements == {{n1} \cap N}

==============================================================================
