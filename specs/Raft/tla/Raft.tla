-------------------------------- MODULE Raft ---------------------------------
\* Generated from Raft.mommie. The state space is that of docs/semantics.md.
\* A published statement is a record by, to, aud, rec: issuer, verifiers, auditors, record.
EXTENDS Integers, FiniteSets, Sequences, TLC

CONSTANTS
  S,                  \* ROLE Server, Raft.mommie:4
  Command,            \* TYPE Command
  AtMost_request(_),  \* how often each Server.request may be called
  ANYONE              \* the top of the auditor sets

VARIABLES
  currentTerm,             \* VAR Int, Raft.mommie:22
  votedFor,                \* VAR OPTION<Server>, Raft.mommie:23
  leader,                  \* VAR Bool, Raft.mommie:24
  log,                     \* VAR MAP<Int, Entry>, Raft.mommie:25
  commitIndex,             \* VAR Int, Raft.mommie:26
  calls_request,           \* how often request was called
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
  <<currentTerm, votedFor, leader, log, commitIndex, calls_request, fired_Stand, fired_Hear,
    fired_Lead, fired_Append, publishedRequestVote, publishedVote, publishedAppendEntries,
    publishedAppended, publishedCommitted>>

------------------------------------------------------------------------------
\* Values.

Min(S2) == CHOOSE x \in S2 : \A y \in S2 : x <= y

\* A quorum has at least one member.
IsPositive(n) == n > 0 \/ Assert(FALSE, <<"a quorum of this many issuers", n>>)

\* A is lexicographically less than B, which has as many integers.
Precedes(A, B) ==
  CHOOSE y \in {\E i2 \in DOMAIN m2 : m2[i2] < n[i2] /\ (\A j2 \in 1..i2 - 1 : m2[j2] = n[j2])
                  : m2 \in {A}, n \in {B}} :
    TRUE

majority == (Cardinality(S) \div 2) + 1  \* Raft.mommie:19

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
  /\ publishedRequestVote = {}
  /\ publishedVote = {}
  /\ publishedAppendEntries = {}
  /\ publishedAppended = {}
  /\ publishedCommitted = {}

------------------------------------------------------------------------------
\* NODE Server

last(self) == Cardinality(DOMAIN log[self])  \* Raft.mommie:30

termAt(self, i) == IF i = 0 THEN 0 ELSE log[self][i].term  \* Raft.mommie:31

has(self, i, t) == i <= last(self) /\ termAt(self, i) = t  \* Raft.mommie:32

Stand(self) ==  \* Raft.mommie:47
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
                      publishedAppendEntries, publishedAppended, publishedCommitted>>

Hear(self) ==  \* Raft.mommie:58
  \E c \in S :
    \E r \in SentRequestVote(self, c) :
      /\ <<c, r>> \notin fired_Hear[self]
      /\ (r.term > currentTerm[self] \/ (r.term = currentTerm[self] /\ votedFor[self] = <<>>))
         = TRUE
      /\ LET t == r.term
             taken == t > currentTerm[self]
             taken2 ==
               ~Precedes(<<r.lastTerm, r.lastIndex>>, <<termAt(self, last(self)), last(self)>>)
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
                            publishedRequestVote, publishedAppendEntries, publishedAppended,
                            publishedCommitted>>

Lead(self) ==  \* Raft.mommie:69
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
                               fired_Hear, fired_Append, publishedRequestVote, publishedVote,
                               publishedCommitted>>

Request(self) ==  \* Raft.mommie:77
  /\ calls_request[self] < AtMost_request(self)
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
                          fired_Lead, fired_Append, publishedRequestVote, publishedVote,
                          publishedCommitted>>

Append_(self) ==  \* Raft.mommie:85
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
                            publishedRequestVote, publishedVote, publishedAppendEntries,
                            publishedCommitted>>

Commit(self) ==  \* Raft.mommie:95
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
                      fired_Lead, fired_Append, publishedRequestVote, publishedVote,
                      publishedAppendEntries, publishedAppended>>

Learn(self) ==  \* Raft.mommie:104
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
                          publishedRequestVote, publishedVote, publishedAppendEntries,
                          publishedAppended, publishedCommitted>>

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

Spec == Init /\ [][Next]_vars

------------------------------------------------------------------------------
\* Properties.

ElectionSafety ==  \* Raft.mommie:114
  \A a \in S, b \in S : (leader[a] /\ leader[b] /\ currentTerm[a] = currentTerm[b]) => a = b

LogMatching ==  \* Raft.mommie:116
  \A a \in S, b \in S :
    \A i \in DOMAIN log[a] \cap DOMAIN log[b] :
      log[a][i].term = log[b][i].term => (\A j \in 1..i : log[a][j] = log[b][j])

LeaderCompleteness ==  \* Raft.mommie:120
  \A l \in S :
    leader[l]
    => ~(\E keyed \in {<<<<k.term, k.index, k.entryTerm>>, k>>
                         : k \in {stm.rec : stm \in publishedCommitted}} :
           LET k == keyed[2]
           IN  ~(k.term < currentTerm[l]
                 => (k.index \in DOMAIN log[l] /\ log[l][k.index].term = k.entryTerm)))

StateMachineSafety ==  \* Raft.mommie:125
  \A a \in S, b \in S : \A i \in 1..Min({commitIndex[a], commitIndex[b]}) : log[a][i] = log[b][i]

==============================================================================
