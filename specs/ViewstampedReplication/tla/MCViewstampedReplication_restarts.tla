------------------ MODULE MCViewstampedReplication_restarts ------------------
\* MODEL restarts of ViewstampedReplication.mommie:146
EXTENDS ViewstampedReplication

CONSTANTS
  r0,
  r1,
  r2,
  x

MC_R == {r0, r1, r2}

MC_f == 1

MC_maxView == 1

MC_Op == {x}

MC_AtMost_request(self) == IF self \in {r0} THEN 1 ELSE 0

MC_OrderR == <<r0, r1, r2>>

==============================================================================
