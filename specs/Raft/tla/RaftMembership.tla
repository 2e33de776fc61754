--------------------------- MODULE RaftMembership ----------------------------
\* Generated from RaftMembership.mommie. The state space is that of docs/semantics.md.
\* A published statement is a record by, to, aud, rec: issuer, verifiers, auditors, record.
EXTENDS Integers, FiniteSets, Sequences, TLC

CONSTANTS
  S,                 \* ROLE Server, RaftMembership.mommie:5
  founders,          \* CONST SET<Server>, RaftMembership.mommie:7
  AtMost_change(_),  \* how often each Server.change may be called
  ANYONE             \* the top of the auditor sets

VARIABLES
  currentTerm,             \* VAR Int, RaftMembership.mommie:22
  votedFor,                \* VAR OPTION<Server>, RaftMembership.mommie:23
  leader,                  \* VAR Bool, RaftMembership.mommie:24
  log,                     \* VAR MAP<Int, Entry>, RaftMembership.mommie:25
  commitIndex,             \* VAR Int, RaftMembership.mommie:26
  calls_change,            \* how often change was called
  fired_Stand,             \* the instances of Stand that have fired
  fired_Hear,              \* the instances of Hear that have fired
  fired_Lead,              \* the instances of Lead that have fired
  fired_Append,            \* the instances of Append that have fired
  publishedRequestVote,    \* the RequestVote statements of honest issuers
  publishedVote,           \* the Vote statements of honest issuers
  publishedAppendEntries,  \* the AppendEntries statements of honest issuers
  publishedAppended,       \* the Appended statements of honest issuers
  publishedCommitted       \* the Committed statements of honest issuers

vars ==
  <<currentTerm, votedFor, leader, log, commitIndex, calls_change, fired_Stand, fired_Hear,
    fired_Lead, fired_Append, publishedRequestVote, publishedVote, publishedAppendEntries,
    publishedAppended, publishedCommitted>>

------------------------------------------------------------------------------
\* Values.

Min(S2) == CHOOSE x \in S2 : \A y \in S2 : x <= y

\* A quorum has at least one member.
IsPositive(n) == n > 0 \/ Assert(FALSE, <<"a quorum of this many issuers", n>>)

ASSUME founders # {}  \* RaftMembership.mommie:8

------------------------------------------------------------------------------
\* Principals and faults.

Principals == S

------------------------------------------------------------------------------
\* What is available, and what is held.

\* The AppendEntries records that i shows to n as one of its verifiers.
SentAppendEntries(n, i2) ==
  {stm.rec : stm \in {stm \in publishedAppendEntries : stm.by = i2 /\ n \in stm.to}}

\* The Appended records that i shows to n as one of its verifiers.
SentAppended(n, i2) == {stm.rec : stm \in {stm \in publishedAppended : stm.by = i2 /\ n \in stm.to}}

\* The Committed records that i shows to n as one of its verifiers.
SentCommitted(n, i2) ==
  {stm.rec : stm \in {stm \in publishedCommitted : stm.by = i2 /\ n \in stm.to}}

\* The RequestVote records that i shows to n as one of its verifiers.
SentRequestVote(n, i2) ==
  {stm.rec : stm \in {stm \in publishedRequestVote : stm.by = i2 /\ n \in stm.to}}

\* The Vote records that i shows to n as one of its verifiers.
SentVote(n, i2) == {stm.rec : stm \in {stm \in publishedVote : stm.by = i2 /\ n \in stm.to}}

------------------------------------------------------------------------------
\* The first state.

Init ==
  /\ currentTerm = [self \in S |-> 0]
  /\ votedFor = [self \in S |-> <<>>]
  /\ leader = [self \in S |-> FALSE]
  /\ log = [self \in S |-> <<>>]
  /\ commitIndex = [self \in S |-> 0]
  /\ calls_change = [self \in S |-> 0]
  /\ fired_Stand = [self \in S |-> {}]
  /\ fired_Hear = [self \in S |-> {}]
  /\ fired_Lead = [self \in S |-> {}]
  /\ fired_Append = [self \in S |-> {}]
  /\ publishedRequestVote = {}
  /\ publishedVote = {}
  /\ publishedAppendEntries = {}
  /\ publishedAppended = {}
  /\ publishedCommitted = {}

------------------------------------------------------------------------------
\* NODE Server

last(self) == Cardinality(DOMAIN log[self])  \* RaftMembership.mommie:30

termAt(self, i) == IF i = 0 THEN 0 ELSE log[self][i].term  \* RaftMembership.mommie:31

has(self, i, t) == i <= last(self) /\ termAt(self, i) = t  \* RaftMembership.mommie:32

membersAt(self, i) == IF i = 0 THEN founders ELSE log[self][i].members  \* RaftMembership.mommie:33

members(self) == membersAt(self, last(self))  \* RaftMembership.mommie:34

Stand(self) ==  \* RaftMembership.mommie:54
  /\ ~leader[self]
  /\ \E t \in {currentTerm[self]} :
       /\ <<t>> \notin fired_Stand[self]
       /\ self \in members(self)
       /\ fired_Stand' = [fired_Stand EXCEPT ![self] = @ \cup {<<t>>}]
       /\ currentTerm' = [currentTerm EXCEPT ![self] = t + 1]
       /\ votedFor' = [votedFor EXCEPT ![self] = <<self>>]
       /\ publishedRequestVote' = publishedRequestVote
                                  \cup {[by |-> self,
                                         to |-> S \ {self},
                                         aud |-> {},
                                         rec |-> [term |-> t + 1,
                                                  lastIndex |-> last(self),
                                                  lastTerm |-> termAt(self, last(self))]]}
       /\ publishedVote' = publishedVote
                           \cup {[by |-> self, to |-> {self}, aud |-> {}, rec |-> [term |-> t + 1]]}
       /\ UNCHANGED <<leader, log, commitIndex, calls_change, fired_Hear, fired_Lead, fired_Append,
                      publishedAppendEntries, publishedAppended, publishedCommitted>>

Hear(self) ==  \* RaftMembership.mommie:65
  \E c \in S :
    \E r \in SentRequestVote(self, c) :
      /\ <<c, r>> \notin fired_Hear[self]
      /\ (r.term > currentTerm[self] \/ (r.term = currentTerm[self] /\ votedFor[self] = <<>>))
         = TRUE
      /\ LET t == r.term
             taken == t > currentTerm[self]
             taken2 ==
               \/ r.lastTerm > termAt(self, last(self))
               \/ r.lastTerm = termAt(self, last(self)) /\ r.lastIndex >= last(self)
         IN  /\ fired_Hear' = [fired_Hear EXCEPT ![self] = @ \cup {<<c, r>>}]
             /\ currentTerm' = [currentTerm EXCEPT ![self] = IF taken THEN t ELSE @]
             /\ votedFor' = [votedFor EXCEPT ![self] = IF taken2
                                                       THEN <<c>>
                                                       ELSE IF taken THEN <<>> ELSE @]
             /\ leader' = [leader EXCEPT ![self] = IF taken THEN FALSE ELSE @]
             /\ publishedVote' = (IF taken2
                                  THEN publishedVote
                                       \cup {[by |-> self,
                                              to |-> {c},
                                              aud |-> {},
                                              rec |-> [term |-> r.term]]}
                                  ELSE publishedVote)
             /\ UNCHANGED <<log, commitIndex, calls_change, fired_Stand, fired_Lead, fired_Append,
                            publishedRequestVote, publishedAppendEntries, publishedAppended,
                            publishedCommitted>>

Lead(self) ==  \* RaftMembership.mommie:76
  /\ votedFor[self] = <<self>>
  /\ (Cardinality(members(self)) \div 2) + 1 = (Cardinality(members(self)) \div 2) + 1
  /\ IsPositive((Cardinality(members(self)) \div 2) + 1) = TRUE
  /\ LET v == [term |-> currentTerm[self]]
     IN  /\ Cardinality({by \in members(self) : v \in SentVote(self, by)})
            >= (Cardinality(members(self)) \div 2) + 1
         /\ <<v>> \notin fired_Lead[self]
         /\ LET members2 == DOMAIN log[self]
                folded ==
                  LET each[rest \in SUBSET members2] ==
                        IF rest = {}
                        THEN [publishedAppendEntries |-> publishedAppendEntries,
                              publishedAppended |-> publishedAppended]
                        ELSE LET i == CHOOSE member \in rest : TRUE
                                 before == each[rest \ {i}]
                             IN  LET i_2 == i
                                 IN  [publishedAppendEntries |-> before.publishedAppendEntries
                                                                 \cup {[by |-> self,
                                                                        to |-> S \ {self},
                                                                        aud |-> {},
                                                                        rec |-> [term |-> currentTerm[self],
                                                                                 prevIndex |-> i_2
                                                                                               - 1,
                                                                                 prevTerm |-> termAt(self,
                                                                                                     i_2
                                                                                                     - 1),
                                                                                 entry |-> log[self][i_2]]]},
                                      publishedAppended |-> before.publishedAppended
                                                            \cup {[by |-> self,
                                                                   to |-> {self},
                                                                   aud |-> {},
                                                                   rec |-> [term |-> currentTerm[self],
                                                                            index |-> i_2]]}]
                  IN  each[members2]
                now == members(self)
                log1 ==
                  ((last(self) + 1) :> [term |-> currentTerm[self], members |-> now]) @@ log[self]
                i_3 == Cardinality(DOMAIN log1)
            IN  /\ fired_Lead' = [fired_Lead EXCEPT ![self] = @ \cup {<<v>>}]
                /\ leader' = [leader EXCEPT ![self] = TRUE]
                /\ log' = [log EXCEPT ![self] = log1]
                /\ publishedAppendEntries' = folded.publishedAppendEntries
                                             \cup {[by |-> self,
                                                    to |-> S \ {self},
                                                    aud |-> {},
                                                    rec |-> [term |-> currentTerm[self],
                                                             prevIndex |-> i_3 - 1,
                                                             prevTerm |-> LET i2 == i_3 - 1
                                                                          IN  IF i2 = 0
                                                                              THEN 0
                                                                              ELSE log1[i2].term,
                                                             entry |-> log1[i_3]]]}
                /\ publishedAppended' = folded.publishedAppended
                                        \cup {[by |-> self,
                                               to |-> {self},
                                               aud |-> {},
                                               rec |-> [term |-> currentTerm[self], index |-> i_3]]}
                /\ UNCHANGED <<currentTerm, votedFor, commitIndex, calls_change, fired_Stand,
                               fired_Hear, fired_Append, publishedRequestVote, publishedVote,
                               publishedCommitted>>

Change(self) ==  \* RaftMembership.mommie:85
  /\ calls_change[self] < AtMost_change(self)
  /\ leader[self]
  /\ \E s \in S :
       /\ s # self
       /\ termAt(self, commitIndex[self]) = currentTerm[self]
       /\ \A i \in commitIndex[self] + 1..last(self) : log[self][i].members = membersAt(self, i - 1)
       /\ LET now == IF s \in members(self) THEN members(self) \ {s} ELSE members(self) \cup {s}
              log1 ==
                ((last(self) + 1) :> [term |-> currentTerm[self], members |-> now]) @@ log[self]
              i_2 == Cardinality(DOMAIN log1)
          IN  /\ calls_change' = [calls_change EXCEPT ![self] = @ + 1]
              /\ log' = [log EXCEPT ![self] = log1]
              /\ publishedAppendEntries' = publishedAppendEntries
                                           \cup {[by |-> self,
                                                  to |-> S \ {self},
                                                  aud |-> {},
                                                  rec |-> [term |-> currentTerm[self],
                                                           prevIndex |-> i_2 - 1,
                                                           prevTerm |-> LET i2 == i_2 - 1
                                                                        IN  IF i2 = 0
                                                                            THEN 0
                                                                            ELSE log1[i2].term,
                                                           entry |-> log1[i_2]]]}
              /\ publishedAppended' = publishedAppended
                                      \cup {[by |-> self,
                                             to |-> {self},
                                             aud |-> {},
                                             rec |-> [term |-> currentTerm[self], index |-> i_2]]}
              /\ UNCHANGED <<currentTerm, votedFor, leader, commitIndex, fired_Stand, fired_Hear,
                             fired_Lead, fired_Append, publishedRequestVote, publishedVote,
                             publishedCommitted>>

Append_(self) ==  \* RaftMembership.mommie:93
  \E l \in S :
    \E m \in SentAppendEntries(self, l) :
      /\ <<l, m>> \notin fired_Append[self]
      /\ m.term >= currentTerm[self]
      /\ has(self, m.prevIndex, m.prevTerm) = TRUE
      /\ LET i == m.prevIndex + 1
             t == m.term
             taken == t > currentTerm[self]
             taken2 == ~has(self, i, m.entry.term)
         IN  /\ fired_Append' = [fired_Append EXCEPT ![self] = @ \cup {<<l, m>>}]
             /\ currentTerm' = [currentTerm EXCEPT ![self] = IF taken THEN t ELSE @]
             /\ votedFor' = [votedFor EXCEPT ![self] = <<l>>]
             /\ leader' = [leader EXCEPT ![self] = IF taken THEN FALSE ELSE @]
             /\ log' = [log EXCEPT ![self] = IF taken2
                                             THEN [j \in 1..i |-> IF j = i THEN m.entry ELSE @[j]]
                                                  @@ <<>>
                                             ELSE @]
             /\ publishedAppended' = publishedAppended
                                     \cup {[by |-> self,
                                            to |-> {l},
                                            aud |-> {},
                                            rec |-> [term |-> m.term, index |-> i]]}
             /\ UNCHANGED <<commitIndex, calls_change, fired_Stand, fired_Hear, fired_Lead,
                            publishedRequestVote, publishedVote, publishedAppendEntries,
                            publishedCommitted>>

Commit(self) ==  \* RaftMembership.mommie:104
  /\ leader[self]
  /\ (Cardinality(members(self)) \div 2) + 1 = (Cardinality(members(self)) \div 2) + 1
  /\ IsPositive((Cardinality(members(self)) \div 2) + 1) = TRUE
  /\ \E a \in UNION {SentAppended(self, by) : by \in members(self)} :
       /\ a.term = currentTerm[self]
       /\ Cardinality({by \in members(self) : a \in SentAppended(self, by)})
          >= (Cardinality(members(self)) \div 2) + 1
       /\ a.index > commitIndex[self]
       /\ termAt(self, a.index) = currentTerm[self]
       /\ LET taken == membersAt(self, a.index) # membersAt(self, commitIndex[self])
          IN  /\ taken => membersAt(self, a.index) = membersAt(self, a.index)
              /\ commitIndex' = [commitIndex EXCEPT ![self] = a.index]
              /\ publishedCommitted' = publishedCommitted
                                       \cup {[by |-> self,
                                              to |-> S \ {self},
                                              aud |-> {},
                                              rec |-> [term |-> currentTerm[self],
                                                       index |-> a.index,
                                                       entryTerm |-> termAt(self, a.index)]]}
              /\ UNCHANGED <<currentTerm, votedFor, leader, log, calls_change, fired_Stand,
                             fired_Hear, fired_Lead, fired_Append, publishedRequestVote,
                             publishedVote, publishedAppendEntries, publishedAppended>>

Learn(self) ==  \* RaftMembership.mommie:113
  \E k \in UNION {SentCommitted(self, by) : by \in Principals} :
    /\ k.term >= currentTerm[self]
    /\ k.index > commitIndex[self]
    /\ has(self, k.index, k.entryTerm) = TRUE
    /\ LET t == k.term
           taken == t > currentTerm[self]
           taken2 == membersAt(self, k.index) # membersAt(self, commitIndex[self])
       IN  /\ taken2 => membersAt(self, k.index) = membersAt(self, k.index)
           /\ currentTerm' = [currentTerm EXCEPT ![self] = IF taken THEN t ELSE @]
           /\ votedFor' = [votedFor EXCEPT ![self] = IF taken THEN <<>> ELSE @]
           /\ leader' = [leader EXCEPT ![self] = IF taken THEN FALSE ELSE @]
           /\ commitIndex' = [commitIndex EXCEPT ![self] = k.index]
           /\ UNCHANGED <<log, calls_change, fired_Stand, fired_Hear, fired_Lead, fired_Append,
                          publishedRequestVote, publishedVote, publishedAppendEntries,
                          publishedAppended, publishedCommitted>>

------------------------------------------------------------------------------
\* The system.

Next ==
  \/ \E self \in S : Stand(self)
  \/ \E self \in S : Hear(self)
  \/ \E self \in S : Lead(self)
  \/ \E self \in S : Change(self)
  \/ \E self \in S : Append_(self)
  \/ \E self \in S : Commit(self)
  \/ \E self \in S : Learn(self)

Spec == Init /\ [][Next]_vars

------------------------------------------------------------------------------
\* Properties.

ElectionSafety ==  \* RaftMembership.mommie:123
  \A a \in S, b \in S : (leader[a] /\ leader[b] /\ currentTerm[a] = currentTerm[b]) => a = b

LeaderCompleteness ==  \* RaftMembership.mommie:125
  \A l \in S :
    leader[l]
    => ~(\E keyed \in {<<<<k.term, k.index, k.entryTerm>>, k>>
                         : k \in {stm.rec : stm \in publishedCommitted}} :
           LET k == keyed[2]
           IN  ~(k.term < currentTerm[l]
                 => (k.index \in DOMAIN log[l] /\ log[l][k.index].term = k.entryTerm)))

StateMachineSafety ==  \* RaftMembership.mommie:130
  \A a \in S, b \in S : \A i \in 1..Min({commitIndex[a], commitIndex[b]}) : log[a][i] = log[b][i]

==============================================================================
