------------------------ MODULE MCRaftService_figure8 ------------------------
\* MODEL figure8 of RaftService.mommie:551
EXTENDS RaftService_figure8

MC_C == {c1}

MC_R == {r1, r2, r3}

MC_preVote == TRUE

MC_batch == 1

MC_window == 1

MC_keep == 2

MC_backlog == 0

MC_patience == 1

MC_maxTerm == 4

MC_maxBeat == 1

MC_Op == {a}

MC_AtMost_submit == 0

MC_Interpretations == {"free"}

\* BOUND
Bound ==
  /\ round[r1] <= 2
  /\ round[r2] <= 1
  /\ round[r3] <= 2
  /\ term[r1] <= 3
  /\ status[r1] # "Follower"
  /\ status[r2] # "Candidate"
  /\ status[r3] # "Follower"
  /\ seen[r3] = <<>>

==============================================================================
