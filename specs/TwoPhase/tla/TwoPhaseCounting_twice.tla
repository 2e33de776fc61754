----------------------- MODULE TwoPhaseCounting_twice ------------------------
\* Generated from TwoPhaseCounting.mommie. The state space is that of docs/semantics.md.
\* A published statement is a record by, to, aud, rec: issuer, verifiers, auditors, record.
EXTENDS Integers, FiniteSets, Sequences, TLC

CONSTANTS
  TM,            \* ROLE Coordinator, TwoPhaseCounting.mommie:4
  RM,            \* ROLE Participant, TwoPhaseCounting.mommie:5
  AtMost_begin,  \* how often each Coordinator.begin may be called
  AtMost_can,    \* how often each Participant.can may be called
  ANYONE         \* the top of the auditor sets

VARIABLES
  Coordinator_state,  \* VAR State, TwoPhaseCounting.mommie:21
  votes,              \* VAR Int, TwoPhaseCounting.mommie:22
  calls_begin,        \* how often begin was called
  fired_Count,        \* the instances of Count that have fired
  knownVote,          \* the Vote statements that each Coordinator holds
  Participant_state,  \* VAR State, TwoPhaseCounting.mommie:63
  calls_can,          \* how often can was called
  duplicates,         \* how often an instance has fired again
  publishedAsk,       \* the Ask statements of honest issuers
  publishedBegun,     \* the Begun statements of honest issuers
  publishedVote,      \* the Vote statements of honest issuers
  publishedDecision   \* the Decision statements of honest issuers

vars ==
  <<Coordinator_state, votes, calls_begin, fired_Count, knownVote, Participant_state, calls_can,
    duplicates, publishedAsk, publishedBegun, publishedVote, publishedDecision>>

------------------------------------------------------------------------------
\* Values.

\* A statement with auditors A is auditable by all of B.
Covers(A, B) == B \subseteq A \/ ANYONE \in A

\* A quorum has at least one member.
IsPositive(n) == n > 0 \/ Assert(FALSE, <<"a quorum of this many issuers", n>>)

ASSUME Cardinality(TM) = 1  \* TwoPhaseCounting.mommie:7

------------------------------------------------------------------------------
\* What is available, and what is held.

\* The Ask records that i shows to n as one of its verifiers.
SentAsk(n, i) == {stm.rec : stm \in {stm \in publishedAsk : stm.by = i /\ n \in stm.to}}

\* The Begun records that i shows to n as one of its verifiers.
SentBegun(n, i) == {stm.rec : stm \in {stm \in publishedBegun : stm.by = i /\ n \in stm.to}}

\* The Decision records that i shows to n as one of its verifiers.
SentDecision(n, i) == {stm.rec : stm \in {stm \in publishedDecision : stm.by = i /\ n \in stm.to}}

\* The Vote records that i shows to n as one of its verifiers.
SentVote(n, i) == {stm.rec : stm \in {stm \in publishedVote : stm.by = i /\ n \in stm.to}}

\* The Vote statements that n uses, one of them, when i shows it x; of a Byzantine node's the weakest that was asked for.
UsesVote(n, i, mine, B2, x) ==
  {[by |-> i, mine |-> n \in stm.to, aud |-> stm.aud, rec |-> x]
     : stm \in {stm \in publishedVote :
                  /\ stm.by = i
                  /\ stm.rec = x
                  /\ n \in stm.to \/ (~mine /\ (n \in stm.aud \/ ANYONE \in stm.aud))
                  /\ Covers(stm.aud, B2)}}

------------------------------------------------------------------------------
\* The first state.

Init ==
  /\ Coordinator_state = [self \in TM |-> "WORKING"]
  /\ votes = [self \in TM |-> 0]
  /\ calls_begin = [self \in TM |-> 0]
  /\ fired_Count = [self \in TM |-> {}]
  /\ knownVote = [self \in TM |-> {}]
  /\ Participant_state = [self \in RM |-> "WORKING"]
  /\ calls_can = [self \in RM |-> 0]
  /\ duplicates = 0
  /\ publishedAsk = {}
  /\ publishedBegun = {}
  /\ publishedVote = {}
  /\ publishedDecision = {}

------------------------------------------------------------------------------
\* NODE Coordinator

Begin(self) ==  \* TwoPhaseCounting.mommie:25
  /\ calls_begin[self] < AtMost_begin
  /\ Coordinator_state[self] = "WORKING"
  /\ calls_begin' = [calls_begin EXCEPT ![self] = @ + 1]
  /\ publishedAsk' = publishedAsk
                     \cup {[by |-> self, to |-> RM, aud |-> {}, rec |-> [empty |-> "Ask"]]}
  /\ publishedBegun' = publishedBegun
                       \cup {[by |-> self, to |-> {self}, aud |-> {}, rec |-> [empty |-> "Begun"]]}
  /\ UNCHANGED <<Coordinator_state, votes, fired_Count, knownVote, Participant_state, calls_can,
                 duplicates, publishedVote, publishedDecision>>

Count(self) ==  \* TwoPhaseCounting.mommie:33
  \E p \in RM :
    LET rec == [yes |-> TRUE]
    IN  /\ rec \in SentVote(self, p)
        /\ \E used \in UsesVote(self, p, TRUE, {}, rec) :
             /\ (<<p>> \notin fired_Count[self] \/ duplicates < 1) = TRUE
             /\ LET heldVote == knownVote[self] \cup {used}
                IN  /\ fired_Count' = [fired_Count EXCEPT ![self] = @ \cup {<<p>>}]
                    /\ duplicates' = (IF <<p>> \notin fired_Count[self]
                                      THEN duplicates
                                      ELSE duplicates + 1)
                    /\ votes' = [votes EXCEPT ![self] = @ + 1]
                    /\ knownVote' = [knownVote EXCEPT ![self] = heldVote]
                    /\ UNCHANGED <<Coordinator_state, calls_begin, Participant_state, calls_can,
                                   publishedAsk, publishedBegun, publishedVote, publishedDecision>>

Commit(self) ==  \* TwoPhaseCounting.mommie:37
  /\ Coordinator_state[self] = "WORKING"
  /\ votes[self] = Cardinality(RM)
  /\ Coordinator_state' = [Coordinator_state EXCEPT ![self] = "COMMITTED"]
  /\ publishedDecision' = publishedDecision
                          \cup {[by |-> self, to |-> RM, aud |-> {}, rec |-> [commit |-> TRUE]]}
  /\ UNCHANGED <<votes, calls_begin, fired_Count, knownVote, Participant_state, calls_can,
                 duplicates, publishedAsk, publishedBegun, publishedVote>>

Refused(self) ==  \* TwoPhaseCounting.mommie:44
  /\ Coordinator_state[self] = "WORKING"
  /\ \E p \in RM :
       LET rec == [yes |-> FALSE]
       IN  /\ rec \in SentVote(self, p)
           /\ \E used \in UsesVote(self, p, TRUE, {}, rec) :
                LET heldVote == knownVote[self] \cup {used}
                IN  /\ Coordinator_state' = [Coordinator_state EXCEPT ![self] = "ABORTED"]
                    /\ publishedDecision' = publishedDecision
                                            \cup {[by |-> self,
                                                   to |-> RM,
                                                   aud |-> {},
                                                   rec |-> [commit |-> FALSE]]}
                    /\ knownVote' = [knownVote EXCEPT ![self] = heldVote]
                    /\ UNCHANGED <<votes, calls_begin, fired_Count, Participant_state, calls_can,
                                   duplicates, publishedAsk, publishedBegun, publishedVote>>

TimedOut(self) ==  \* TwoPhaseCounting.mommie:52
  /\ Coordinator_state[self] = "WORKING"
  /\ LET rec == [empty |-> "Begun"]
     IN  /\ rec \in SentBegun(self, self)
         /\ ~(/\ IsPositive(Cardinality(RM))
              /\ Cardinality({by \in RM :
                                {stm.rec
                                   : stm \in {stm \in knownVote[self] : stm.by = by /\ stm.mine}}
                                # {}})
                 >= Cardinality(RM))
  /\ Coordinator_state' = [Coordinator_state EXCEPT ![self] = "ABORTED"]
  /\ publishedDecision' = publishedDecision
                          \cup {[by |-> self, to |-> RM, aud |-> {}, rec |-> [commit |-> FALSE]]}
  /\ UNCHANGED <<votes, calls_begin, fired_Count, knownVote, Participant_state, calls_can,
                 duplicates, publishedAsk, publishedBegun, publishedVote>>

------------------------------------------------------------------------------
\* NODE Participant

VoteNow(self) ==  \* TwoPhaseCounting.mommie:67
  /\ calls_can[self] < AtMost_can
  /\ Participant_state[self] = "WORKING"
  /\ \E yes \in BOOLEAN :
       \E t \in TM :
         /\ LET rec == [empty |-> "Ask"] IN rec \in SentAsk(self, t)
         /\ calls_can' = [calls_can EXCEPT ![self] = @ + 1]
         /\ Participant_state' = [Participant_state EXCEPT ![self] = IF yes
                                                                     THEN "PREPARED"
                                                                     ELSE "ABORTED"]
         /\ publishedVote' = publishedVote
                             \cup {[by |-> self, to |-> {t}, aud |-> {}, rec |-> [yes |-> yes]]}
         /\ UNCHANGED <<Coordinator_state, votes, calls_begin, fired_Count, knownVote, duplicates,
                        publishedAsk, publishedBegun, publishedDecision>>

Finish(self) ==  \* TwoPhaseCounting.mommie:76
  /\ (Participant_state[self] = "WORKING" \/ Participant_state[self] = "PREPARED") = TRUE
  /\ \E t \in TM :
       \E d \in SentDecision(self, t) :
         /\ Participant_state' = [Participant_state EXCEPT ![self] = IF d.commit
                                                                     THEN "COMMITTED"
                                                                     ELSE "ABORTED"]
         /\ UNCHANGED <<Coordinator_state, votes, calls_begin, fired_Count, knownVote, calls_can,
                        duplicates, publishedAsk, publishedBegun, publishedVote, publishedDecision>>

------------------------------------------------------------------------------
\* The system.

Next ==
  \/ \E self \in TM : Begin(self)
  \/ \E self \in TM : Count(self)
  \/ \E self \in TM : Commit(self)
  \/ \E self \in TM : Refused(self)
  \/ \E self \in TM : TimedOut(self)
  \/ \E self \in RM : VoteNow(self)
  \/ \E self \in RM : Finish(self)

Spec == Init /\ [][Next]_vars

------------------------------------------------------------------------------
\* Properties.

Consistent ==  \* TwoPhaseCounting.mommie:85
  \A p \in RM, q \in RM : ~(Participant_state[p] = "COMMITTED" /\ Participant_state[q] = "ABORTED")

==============================================================================
