----------------- MODULE MCRaftService2_successor_FirstRead ------------------
\* MODEL successor of RaftService2.mommie:822, PROPERTY FirstRead
EXTENDS RaftService2_FirstRead_successor

MC_C == {c1}

MC_R == {r1, r2}

MC_preVote == FALSE

MC_batch == 2

MC_window == 2

MC_period == 9

MC_keep == 0

MC_backlog == 0

MC_patience == 1

MC_span == 1

MC_maxBackoff == 0

MC_maxTerm == 2

MC_maxRound == 1

MC_maxBeat == 1

MC_Op == {a}

MC_AtMost_submit == 1

MC_AtMost_checkpoint(self) == 0

MC_AtMost_read(self2) == IF self2 \in {r2} THEN 1 ELSE 0

MC_AtMost_transfer(self3) == 0

MC_CrashPlacements == {{}}

MC_Interpretations == {"free"}

\* FirstRead. The other part is false; with it TLC searches whole runs, instead of stopping at a part of one.
MC_FirstRead == FirstRead \/ <>(vars # vars)

ASSUME TLCSet(1, {})

\* If TLC never prints this, no run completes START, and finding no error means nothing.
Announce ==
  IF stage # 0 /\ stage' = 0 /\ <<externs, mayCrash>> \notin TLCGet(1)
  THEN /\ TLCSet(1, TLCGet(1) \cup {<<externs, mayCrash>>})
       /\ PrintT("START completed " \o ToString(<<externs, mayCrash>>))
  ELSE TRUE

==============================================================================
