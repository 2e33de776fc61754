---------------------- MODULE MCTwoPhaseCounting_twice -----------------------
\* MODEL twice of TwoPhaseCounting.mommie:92
EXTENDS TwoPhaseCounting_twice

CONSTANTS
  t1,
  m1,
  m2,
  m3

MC_TM == {t1}

MC_RM == {m1, m2, m3}

MC_AtMost_begin == 1

MC_AtMost_can == 1

==============================================================================
