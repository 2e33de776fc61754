------------------------ MODULE MCPbftService_backlog ------------------------
\* MODEL backlog of PbftService.mommie:667
\* `transfer` with DropBacklog. It fails the RETIRE check: AcceptProposal can use a Prepare that was dropped (see README.md).
EXTENDS PbftService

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

MC_Op == {a}

MC_AtMost_submit == 1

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

MC_MayLieCheckpoint(lie3) == TRUE

MC_MayLieViewChange(lie4) == TRUE

MC_MayLieViewChange_stable(value4) == TRUE

MC_MayLieViewChange_prepared(value5) == TRUE

MC_MayLieNewView(lie5) == TRUE

\* BOUND
Bound == \A self \in R \ byz : forwarded[self] = <<>> /\ suspected[self] < 0 /\ voted[self] <= 1

==============================================================================
