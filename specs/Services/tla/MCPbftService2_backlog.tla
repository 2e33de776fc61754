----------------------- MODULE MCPbftService2_backlog ------------------------
\* MODEL backlog of PbftService2.mommie:875
\* A checkpoint, which a replica may reach by state transfer, and after it has dropped its backlog.
EXTENDS PbftService2_backlog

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

MC_batchSize == 1

MC_pipeline == 1

MC_period == 1

MC_window == 1

MC_maxBackoff == 1

MC_span == 2

MC_maxView == 0

MC_Op == {a}

MC_AtMost_submit == 1

MC_AtMost_transfer(self) == 0

MC_Interpretations == {"free"}

\* INT
MC_Ints == 0..1

MC_OrderR == <<r1, r2, r3, r4>>

\* FAULTY
MC_Placements == {{r4} \cap (R \cup C)}

\* LIES Request
MC_MayLieRequest(lie) == lie.stamp = 1

MC_MayLiePrepare(lie2) == TRUE

MC_MayLiePrepare_v(value) == TRUE

MC_MayLiePrepare_n(value2) == TRUE

MC_MayLiePrepare_batch(value3) == TRUE

MC_MayLieStable(lie3) == TRUE

MC_MayLieYield(lie4) == TRUE

MC_MayLieViewChange(lie5) == TRUE

MC_MayLieViewChange_stable(value4) == TRUE

MC_MayLieViewChange_prepared(value5) == TRUE

\* BOUND
Bound == \A self2 \in R \ byz : forwarded[self2] = <<>> /\ suspected[self2] < 0 /\ voted[self2] <= 1

==============================================================================
