-------------------------- MODULE RaftVolatileVote ---------------------------
\* Generated from RaftVolatileVote.mommie. The state space is that of docs/semantics.md.
\* A published statement is a record by, to, aud, rec: issuer, verifiers, auditors, record.
EXTENDS Integers, FiniteSets, Sequences, TLC

CONSTANTS
  S,               \* ROLE Server, RaftVolatileVote.mommie:4
  Command,         \* TYPE Command
  AtMost_request,  \* how often each Server.request may be called
  ANYONE           \* the top of the auditor sets

VARIABLES
  currentTerm,             \* STABLE VAR Int, RaftVolatileVote.mommie:22
  votedFor,                \* VAR OPTION<Server>, RaftVolatileVote.mommie:23
  leader,                  \* VAR Bool, RaftVolatileVote.mommie:24
  log,                     \* STABLE VAR MAP<Int, Entry>, RaftVolatileVote.mommie:25
  commitIndex,             \* VAR Int, RaftVolatileVote.mommie:26
  calls_request,           \* how often request was called
  fired_Stand,             \* the instances of Stand that have fired
  fired_Hear,              \* the instances of Hear that have fired
  fired_Lead,              \* the instances of Lead that have fired
  fired_Append,            \* the instances of Append that have fired
  restarts,                \* how many restarts there have been
  publishedRequestVote,    \* the RequestVote statements of honest issuers
  publishedVote,           \* the Vote statements of honest issuers
  publishedAppendEntries,  \* the AppendEntries statements of honest issuers
  publishedAppended,       \* the Appended statements of honest issuers
  publishedCommitted       \* the Committed statements of honest issuers

vars ==
  <<currentTerm, votedFor, leader, log, commitIndex, calls_request, fired_Stand, fired_Hear,
    fired_Lead, fired_Append, restarts, publishedRequestVote, publishedVote, publishedAppendEntries,
    publishedAppended, publishedCommitted>>

------------------------------------------------------------------------------
\* Values.

Min(S2) == CHOOSE x \in S2 : \A y \in S2 : x <= y

\* A quorum has at least one member.
IsPositive(n) == n > 0 \/ Assert(FALSE, <<"a quorum of this many issuers", n>>)

majority == (Cardinality(S) \div 2) + 1  \* RaftVolatileVote.mommie:19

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
  /\ calls_request = [self \in S |-> 0]
  /\ fired_Stand = [self \in S |-> {}]
  /\ fired_Hear = [self \in S |-> {}]
  /\ fired_Lead = [self \in S |-> {}]
  /\ fired_Append = [self \in S |-> {}]
  /\ restarts = 0
  /\ publishedRequestVote = {}
  /\ publishedVote = {}
  /\ publishedAppendEntries = {}
  /\ publishedAppended = {}
  /\ publishedCommitted = {}

------------------------------------------------------------------------------
\* NODE Server

last(self) == Cardinality(DOMAIN log[self])  \* RaftVolatileVote.mommie:30

termAt(self, i) == IF i = 0 THEN 0 ELSE log[self][i].term  \* RaftVolatileVote.mommie:31

has(self, i, t) == i <= last(self) /\ termAt(self, i) = t  \* RaftVolatileVote.mommie:32

Stand(self) ==  \* RaftVolatileVote.mommie:47
  /\ ~leader[self]
  /\ \E t \in {currentTerm[self]} :
       /\ <<t>> \notin fired_Stand[self]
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
       /\ UNCHANGED <<leader, log, commitIndex, calls_request, fired_Hear, fired_Lead, fired_Append,
                      restarts, publishedAppendEntries, publishedAppended, publishedCommitted>>

Hear(self) ==  \* RaftVolatileVote.mommie:58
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
             /\ UNCHANGED <<log, commitIndex, calls_request, fired_Stand, fired_Lead, fired_Append,
                            restarts, publishedRequestVote, publishedAppendEntries,
                            publishedAppended, publishedCommitted>>

Lead(self) ==  \* RaftVolatileVote.mommie:69
  /\ votedFor[self] = <<self>>
  /\ IsPositive(majority) = TRUE
  /\ LET v == [term |-> currentTerm[self]]
     IN  /\ Cardinality({by \in S : v \in SentVote(self, by)}) >= majority
         /\ <<v>> \notin fired_Lead[self]
         /\ LET members == DOMAIN log[self]
                folded ==
                  LET each[rest \in SUBSET members] ==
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
                  IN  each[members]
            IN  /\ fired_Lead' = [fired_Lead EXCEPT ![self] = @ \cup {<<v>>}]
                /\ leader' = [leader EXCEPT ![self] = TRUE]
                /\ publishedAppendEntries' = folded.publishedAppendEntries
                /\ publishedAppended' = folded.publishedAppended
                /\ UNCHANGED <<currentTerm, votedFor, log, commitIndex, calls_request, fired_Stand,
                               fired_Hear, fired_Append, restarts, publishedRequestVote,
                               publishedVote, publishedCommitted>>

Request(self) ==  \* RaftVolatileVote.mommie:77
  /\ calls_request[self] < AtMost_request
  /\ leader[self]
  /\ \E c \in Command :
       LET log1 == ((last(self) + 1) :> [term |-> currentTerm[self], command |-> c]) @@ log[self]
           i == Cardinality(DOMAIN log1)
       IN  /\ calls_request' = [calls_request EXCEPT ![self] = @ + 1]
           /\ log' = [log EXCEPT ![self] = log1]
           /\ publishedAppendEntries' = publishedAppendEntries
                                        \cup {[by |-> self,
                                               to |-> S \ {self},
                                               aud |-> {},
                                               rec |-> [term |-> currentTerm[self],
                                                        prevIndex |-> i - 1,
                                                        prevTerm |-> LET i2 == i - 1
                                                                     IN  IF i2 = 0
                                                                         THEN 0
                                                                         ELSE log1[i2].term,
                                                        entry |-> log1[i]]]}
           /\ publishedAppended' = publishedAppended
                                   \cup {[by |-> self,
                                          to |-> {self},
                                          aud |-> {},
                                          rec |-> [term |-> currentTerm[self], index |-> i]]}
           /\ UNCHANGED <<currentTerm, votedFor, leader, commitIndex, fired_Stand, fired_Hear,
                          fired_Lead, fired_Append, restarts, publishedRequestVote, publishedVote,
                          publishedCommitted>>

Append_(self) ==  \* RaftVolatileVote.mommie:85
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
             /\ votedFor' = [votedFor EXCEPT ![self] = IF taken THEN <<>> ELSE @]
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
             /\ UNCHANGED <<commitIndex, calls_request, fired_Stand, fired_Hear, fired_Lead,
                            restarts, publishedRequestVote, publishedVote, publishedAppendEntries,
                            publishedCommitted>>

Commit(self) ==  \* RaftVolatileVote.mommie:95
  /\ leader[self]
  /\ IsPositive(majority) = TRUE
  /\ \E a \in UNION {SentAppended(self, by) : by \in S} :
       /\ a.term = currentTerm[self]
       /\ Cardinality({by \in S : a \in SentAppended(self, by)}) >= majority
       /\ a.index > commitIndex[self]
       /\ termAt(self, a.index) = currentTerm[self]
       /\ commitIndex' = [commitIndex EXCEPT ![self] = a.index]
       /\ publishedCommitted' = publishedCommitted
                                \cup {[by |-> self,
                                       to |-> S \ {self},
                                       aud |-> {},
                                       rec |-> [term |-> currentTerm[self],
                                                index |-> a.index,
                                                entryTerm |-> termAt(self, a.index)]]}
       /\ UNCHANGED <<currentTerm, votedFor, leader, log, calls_request, fired_Stand, fired_Hear,
                      fired_Lead, fired_Append, restarts, publishedRequestVote, publishedVote,
                      publishedAppendEntries, publishedAppended>>

Learn(self) ==  \* RaftVolatileVote.mommie:104
  \E k \in UNION {SentCommitted(self, by) : by \in Principals} :
    /\ k.term >= currentTerm[self]
    /\ k.index > commitIndex[self]
    /\ has(self, k.index, k.entryTerm) = TRUE
    /\ LET t == k.term
           taken == t > currentTerm[self]
       IN  /\ currentTerm' = [currentTerm EXCEPT ![self] = IF taken THEN t ELSE @]
           /\ votedFor' = [votedFor EXCEPT ![self] = IF taken THEN <<>> ELSE @]
           /\ leader' = [leader EXCEPT ![self] = IF taken THEN FALSE ELSE @]
           /\ commitIndex' = [commitIndex EXCEPT ![self] = k.index]
           /\ UNCHANGED <<log, calls_request, fired_Stand, fired_Hear, fired_Lead, fired_Append,
                          restarts, publishedRequestVote, publishedVote, publishedAppendEntries,
                          publishedAppended, publishedCommitted>>

------------------------------------------------------------------------------
\* Faults.

\* A node restarts, and keeps its STABLE variables.
Restart(self) ==
  /\ self \in S
  /\ restarts < 1
  /\ restarts' = restarts + 1
  /\ votedFor' = [votedFor EXCEPT ![self] = <<>>]
  /\ leader' = [leader EXCEPT ![self] = FALSE]
  /\ commitIndex' = [commitIndex EXCEPT ![self] = 0]
  /\ fired_Stand' = [fired_Stand EXCEPT ![self] = {}]
  /\ fired_Hear' = [fired_Hear EXCEPT ![self] = {}]
  /\ fired_Lead' = [fired_Lead EXCEPT ![self] = {}]
  /\ fired_Append' = [fired_Append EXCEPT ![self] = {}]
  /\ UNCHANGED <<currentTerm, log, calls_request, publishedRequestVote, publishedVote,
                 publishedAppendEntries, publishedAppended, publishedCommitted>>

------------------------------------------------------------------------------
\* The system.

Next ==
  \/ \E self \in S : Stand(self)
  \/ \E self \in S : Hear(self)
  \/ \E self \in S : Lead(self)
  \/ \E self \in S : Request(self)
  \/ \E self \in S : Append_(self)
  \/ \E self \in S : Commit(self)
  \/ \E self \in S : Learn(self)
  \/ \E self \in S : Restart(self)

Spec == Init /\ [][Next]_vars

------------------------------------------------------------------------------
\* Properties.

ElectionSafety ==  \* RaftVolatileVote.mommie:114
  \A a \in S, b \in S : (leader[a] /\ leader[b] /\ currentTerm[a] = currentTerm[b]) => a = b

LogMatching ==  \* RaftVolatileVote.mommie:116
  \A a \in S, b \in S :
    \A i \in DOMAIN log[a] \cap DOMAIN log[b] :
      log[a][i].term = log[b][i].term => (\A j \in 1..i : log[a][j] = log[b][j])

LeaderCompleteness ==  \* RaftVolatileVote.mommie:120
  \A l \in S :
    leader[l]
    => ~(\E keyed \in {<<<<k.term, k.index, k.entryTerm>>, k>>
                         : k \in {stm.rec : stm \in publishedCommitted}} :
           LET k == keyed[2]
           IN  ~(k.term < currentTerm[l]
                 => (k.index \in DOMAIN log[l] /\ log[l][k.index].term = k.entryTerm)))

StateMachineSafety ==  \* RaftVolatileVote.mommie:125
  \A a \in S, b \in S : \A i \in 1..Min({commitIndex[a], commitIndex[b]}) : log[a][i] = log[b][i]

==============================================================================
