------------------------ MODULE MCRaftService2_votes -------------------------
\* MODEL votes of RaftService2.mommie:712
EXTENDS RaftService2_votes

CONSTANTS
  c1,
  r1,
  r2,
  r3,
  a

MC_C == {c1}

MC_R == {r1, r2, r3}

MC_preVote == FALSE

MC_batch == 2

MC_window == 2

MC_period == 9

MC_keep == 0

MC_backlog == 0

MC_patience == 1

MC_span == 1

MC_maxBackoff == 0

MC_maxTerm == 1

MC_maxRound == 1

MC_maxBeat == 1

MC_Op == {a}

MC_AtMost_submit == 0

MC_AtMost_checkpoint(self) == 0

MC_AtMost_read(self2) == 0

MC_AtMost_transfer(self3) == 0

MC_Interpretations == {"free"}

\* BOUND
Bound ==
  (\A self4 \in R : followed[self4] = <<>> /\ Len(stored[self4]) = 0) /\ status[r3] # "Candidate"

==============================================================================
