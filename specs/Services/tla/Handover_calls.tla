--------------------------- MODULE Handover_calls ----------------------------
\* Generated from Handover.mommie. The state space is that of docs/semantics.md.
\* A published statement is a record by, to, aud, rec: issuer, verifiers, auditors, record.
\* Left out, since nothing that is checked depends on it:
\*   variable holds
EXTENDS Integers, FiniteSets, Sequences, TLC

CONSTANTS
  E,              \* ROLE Epoch, Handover.mommie:6
  R,              \* ROLE Replica, Handover.mommie:7
  C,              \* ROLE Client, Handover.mommie:8
  O,              \* ROLE Operator, Handover.mommie:9
  maxByzantine,   \* CONST MAP<Epoch, Int>, Handover.mommie:12
  members,        \* CONST MAP<Epoch, SET<Replica>>, Handover.mommie:13
  parent,         \* CONST MAP<Epoch, Epoch>, Handover.mommie:15
  serial,         \* CONST MAP<Epoch, Int>, Handover.mommie:17
  first,          \* CONST Epoch, Handover.mommie:18
  maxSteps,       \* CONST Int, Handover.mommie:20
  expires,        \* CONST Bool, Handover.mommie:22
  isFormat4,      \* CONST Bool, Handover.mommie:24
  Placements,     \* the sets of Byzantine principals that are tried
  AtMost_giveUp,  \* how often each Client.giveUp may be called
  AtMost_submit,  \* how often each Client.submit may be called
  AtMost_move,    \* how often each Operator.move may be called
  Ints,           \* the integers of inputs and Byzantine nodes
  ANYONE          \* the top of the auditor sets

VARIABLES
  byz,              \* the Byzantine principals
  calls_move,       \* how often move was called
  phase,            \* VAR Phase, Handover.mommie:63
  state,            \* VAR State, Handover.mommie:64
  loaded,           \* VAR Int, Handover.mommie:66
  next,             \* VAR Epoch, Handover.mommie:68
  step,             \* VAR Int, Handover.mommie:69
  started_Epoch,    \* whether INIT of Epoch has run
  fired_Execute,    \* the instances of Execute that have fired
  fired_Evict,      \* the instances of Evict that have fired
  fired_Propose,    \* the instances of Propose that have fired
  fired_Copy,       \* the instances of Copy that have fired
  fired_Freeze,     \* the instances of Freeze that have fired
  fired_Thaw,       \* the instances of Thaw that have fired
  epoch,            \* VAR Epoch, Handover.mommie:190
  issued,           \* VAR Int, Handover.mommie:191
  completed,        \* VAR Int, Handover.mommie:192
  since,            \* VAR Int, Handover.mommie:193
  accepted,         \* GHOST VAR SET<(Call, Int)>, Handover.mommie:194
  calls_submit,     \* how often submit was called
  calls_giveUp,     \* how often giveUp was called
  fired_Accept,     \* the instances of Accept that have fired
  fired_Follow,     \* the instances of Follow that have fired
  publishedCall,    \* the Call statements of honest issuers
  publishedMove,    \* the Move statements of honest issuers
  publishedAnswer,  \* the Answer statements of honest issuers
  publishedPinned,  \* the Pinned statements of honest issuers
  publishedLoaded,  \* the Loaded statements of honest issuers
  publishedSealed   \* the Sealed statements of honest issuers

vars ==
  <<byz, calls_move, phase, state, loaded, next, step, started_Epoch, fired_Execute, fired_Evict,
    fired_Propose, fired_Copy, fired_Freeze, fired_Thaw, epoch, issued, completed, since, accepted,
    calls_submit, calls_giveUp, fired_Accept, fired_Follow, publishedCall, publishedMove,
    publishedAnswer, publishedPinned, publishedLoaded, publishedSealed>>

------------------------------------------------------------------------------
\* Values.

\* The maps from some of A to B.
PartialMaps(A, B) == UNION {[S -> B] : S \in SUBSET A}

Max(S) == CHOOSE x2 \in S : \A y \in S : x2 >= y

\* A quorum has at least one member.
IsPositive(n) == n > 0 \/ Assert(FALSE, <<"a quorum of this many issuers", n>>)

\* The sequences over a set with at most n members.
Sequences_(A, n2) == UNION {[1..x2 -> A] : x2 \in 0..n2}

\* The elements of S with m <= index < n, counting from 0.
Slice(S, m2, n) == SubSeq(S, IF m2 < 0 THEN 1 ELSE m2 + 1, IF n > Len(S) THEN Len(S) ELSE n)

witnesses(e) == maxByzantine[e] + 1  \* Handover.mommie:49

loaders(e) == IF isFormat4 THEN Cardinality(members[e]) ELSE witnesses(e)  \* Handover.mommie:50

------------------------------------------------------------------------------
\* Principals and faults.

\* The sets of Byzantine principals that FAULTS allows.
AllowedByz == SUBSET R

\* Whose records a quorum of n out of S can agree on: if fewer than n of S are Byzantine, an honest one has said it.
Decisive(S, n) == IF Cardinality(S \cap byz) < n THEN S \ byz ELSE S

------------------------------------------------------------------------------
\* What inputs and Byzantine nodes range over.

\* What a Byzantine node can say about Answer: the universe of the MODEL, and what it saw.
LiesAnswer ==  \* Handover.mommie:38
  [from : E, client : C, stamp : Ints, position : Ints] \cup {stm.rec : stm \in publishedAnswer}

\* What a Byzantine node can say about Call: the universe of the MODEL, and what it saw.
LiesCall ==  \* Handover.mommie:32
  [client : C, stamp : Ints, since : Ints] \cup {stm.rec : stm \in publishedCall}

\* What a Byzantine node can say about Loaded: the universe of the MODEL, and what it saw.
LiesLoaded ==  \* Handover.mommie:42
  [from : E, step : Ints] \cup {stm.rec : stm \in publishedLoaded}

\* What a Byzantine node can say about Move: the universe of the MODEL, and what it saw.
LiesMove == [to : E] \cup {stm.rec : stm \in publishedMove}  \* Handover.mommie:37

\* What a Byzantine node can say about State: the universe of the MODEL, and what it saw.
LiesState ==  \* Handover.mommie:35
  [history : Sequences_(LiesCall, 2), sessions : PartialMaps(C, Ints \X Ints), horizon : Ints]

\* What a Byzantine node can say about Pinned: the universe of the MODEL, and what it saw.
LiesPinned ==  \* Handover.mommie:40
  [from : E, to : E, step : Ints, state : LiesState] \cup {stm.rec : stm \in publishedPinned}

\* What a Byzantine node can say about Sealed: the universe of the MODEL, and what it saw.
LiesSealed ==  \* Handover.mommie:44
  [from : E, to : E, step : Ints] \cup {stm.rec : stm \in publishedSealed}

------------------------------------------------------------------------------
\* What is available, and what is held.

\* The Answer records that i shows to n as one of its verifiers.
SentAnswer(n, i2) ==
  IF i2 \in byz
  THEN LiesAnswer
  ELSE {stm.rec : stm \in {stm \in publishedAnswer : stm.by = i2 /\ n \in stm.to}}

\* The Call records that i shows to n as one of its verifiers.
SentCall(n, i2) ==
  IF i2 \in byz
  THEN LiesCall
  ELSE {stm.rec : stm \in {stm \in publishedCall : stm.by = i2 /\ n \in stm.to}}

\* The Loaded records that i shows to n as one of its verifiers.
SentLoaded(n, i2) ==
  IF i2 \in byz
  THEN LiesLoaded
  ELSE {stm.rec : stm \in {stm \in publishedLoaded : stm.by = i2 /\ n \in stm.to}}

\* The Move records that i shows to n as one of its verifiers.
SentMove(n, i2) ==
  IF i2 \in byz
  THEN LiesMove
  ELSE {stm.rec : stm \in {stm \in publishedMove : stm.by = i2 /\ n \in stm.to}}

\* The Pinned records that i shows to n as one of its verifiers.
SentPinned(n, i2) ==
  IF i2 \in byz
  THEN LiesPinned
  ELSE {stm.rec : stm \in {stm \in publishedPinned : stm.by = i2 /\ n \in stm.to}}

\* The Sealed records that i shows to n as one of its verifiers.
SentSealed(n, i2) ==
  IF i2 \in byz
  THEN LiesSealed
  ELSE {stm.rec : stm \in {stm \in publishedSealed : stm.by = i2 /\ n \in stm.to}}

\* The Pinned records that this pattern has to try; a Byzantine node's are built field by field.
Candidates1_Pinned(by, self) ==  \* Handover.mommie:143
  IF by \notin byz
  THEN SentPinned(self, by)
  ELSE LET each_x_from == {parent[self]} \cap E
           each_x_to == {self} \cap E
       IN  UNION {UNION {UNION {{[from |-> x_from, to |-> x_to, step |-> x_step, state |-> x_state]
                                   : x_state \in LiesState}
                                  : x_step \in Ints}
                           : x_to \in each_x_to}
                    : x_from \in each_x_from}
           \cup {stm.rec : stm \in publishedPinned}

------------------------------------------------------------------------------
\* The first state.

Init ==
  /\ byz \in Placements
  /\ calls_move = [self \in O \ byz |-> 0]
  /\ phase = [self \in E \ byz |-> IF self = first THEN "Serving" ELSE "Staging"]
  /\ state = [self \in E \ byz |-> [history |-> <<>>, sessions |-> <<>>, horizon |-> 0]]
  /\ loaded = [self \in E \ byz |-> 0]
  /\ next = [self \in E \ byz |-> self]
  /\ step = [self \in E \ byz |-> 0]
  /\ started_Epoch = [self \in E \ byz |-> FALSE]
  /\ fired_Execute = [self \in E \ byz |-> {}]
  /\ fired_Evict = [self \in E \ byz |-> {}]
  /\ fired_Propose = [self \in E \ byz |-> {}]
  /\ fired_Copy = [self \in E \ byz |-> {}]
  /\ fired_Freeze = [self \in E \ byz |-> {}]
  /\ fired_Thaw = [self \in E \ byz |-> {}]
  /\ epoch = [self \in C \ byz |-> first]
  /\ issued = [self \in C \ byz |-> 0]
  /\ completed = [self \in C \ byz |-> 0]
  /\ since = [self \in C \ byz |-> 0]
  /\ accepted = [self \in C \ byz |-> {}]
  /\ calls_submit = [self \in C \ byz |-> 0]
  /\ calls_giveUp = [self \in C \ byz |-> 0]
  /\ fired_Accept = [self \in C \ byz |-> {}]
  /\ fired_Follow = [self \in C \ byz |-> {}]
  /\ publishedCall = {}
  /\ publishedMove = {}
  /\ publishedAnswer = {}
  /\ publishedPinned = {}
  /\ publishedLoaded = {}
  /\ publishedSealed = {}

------------------------------------------------------------------------------
\* NODE Operator

\* This is the operator's only step, so its crash strands nothing.
Ask(self) ==  \* Handover.mommie:56
  /\ self \notin byz
  /\ calls_move[self] < AtMost_move
  /\ \E to \in E :
       /\ to # first
       /\ calls_move' = [calls_move EXCEPT ![self] = @ + 1]
       /\ publishedMove' = publishedMove
                           \cup {[by |-> self, to |-> {parent[to]}, aud |-> {}, rec |-> [to |-> to]]}
       /\ UNCHANGED <<byz, phase, state, loaded, next, step, started_Epoch, fired_Execute,
                      fired_Evict, fired_Propose, fired_Copy, fired_Freeze, fired_Thaw, epoch,
                      issued, completed, since, accepted, calls_submit, calls_giveUp, fired_Accept,
                      fired_Follow, publishedCall, publishedAnswer, publishedPinned,
                      publishedLoaded, publishedSealed>>

------------------------------------------------------------------------------
\* NODE Epoch

isKnown(self, c) == c \in DOMAIN state[self].sessions  \* Handover.mommie:71

StartEpoch(self) ==  \* Handover.mommie:62
  /\ self \notin byz
  /\ ~started_Epoch[self]
  /\ LET taken == self # first
     IN  /\ started_Epoch' = [started_Epoch EXCEPT ![self] = TRUE]
         /\ publishedLoaded' = (IF taken
                                THEN publishedLoaded
                                     \cup {[by |-> self,
                                            to |-> members[self],
                                            aud |-> {},
                                            rec |-> [from |-> self, step |-> 0]]}
                                ELSE publishedLoaded)
         /\ UNCHANGED <<byz, calls_move, phase, state, loaded, next, step, fired_Execute,
                        fired_Evict, fired_Propose, fired_Copy, fired_Freeze, fired_Thaw, epoch,
                        issued, completed, since, accepted, calls_submit, calls_giveUp,
                        fired_Accept, fired_Follow, publishedCall, publishedMove, publishedAnswer,
                        publishedPinned, publishedSealed>>

Execute(self) ==  \* Handover.mommie:82
  /\ self \notin byz
  /\ started_Epoch[self]
  /\ phase[self] = "Serving"
  /\ \E c \in C :
       \E q \in SentCall(self, c) :
         /\ q.client = c
         /\ <<c, q>> \notin fired_Execute[self]
         /\ IF isKnown(self, c)
            THEN q.stamp >= state[self].sessions[c][1]
            ELSE q.since >= state[self].horizon
         /\ LET taken == ~isKnown(self, c) \/ q.stamp > state[self].sessions[c][1]
                state1 ==
                  IF taken
                  THEN [history |-> Append(state[self].history, q),
                        sessions |-> [d \in DOMAIN state[self].sessions \cup {c} |->
                                        IF d = c
                                        THEN <<q.stamp, Len(state[self].history)>>
                                        ELSE state[self].sessions[d]]
                                     @@ <<>>,
                        horizon |-> state[self].horizon]
                  ELSE state[self]
            IN  /\ fired_Execute' = [fired_Execute EXCEPT ![self] = @ \cup {<<c, q>>}]
                /\ state' = [state EXCEPT ![self] = state1]
                /\ publishedAnswer' = publishedAnswer
                                      \cup {[by |-> self,
                                             to |-> members[self],
                                             aud |-> {},
                                             rec |-> [from |-> self,
                                                      client |-> c,
                                                      stamp |-> q.stamp,
                                                      position |-> state1.sessions[c][2]]]}
                /\ UNCHANGED <<byz, calls_move, phase, loaded, next, step, started_Epoch,
                               fired_Evict, fired_Propose, fired_Copy, fired_Freeze, fired_Thaw,
                               epoch, issued, completed, since, accepted, calls_submit,
                               calls_giveUp, fired_Accept, fired_Follow, publishedCall,
                               publishedMove, publishedPinned, publishedLoaded, publishedSealed>>

Evict(self) ==  \* Handover.mommie:99
  /\ self \notin byz
  /\ started_Epoch[self]
  /\ phase[self] = "Serving"
  /\ expires
  /\ \E lastUse \in {<<d, state[self].sessions[d][2]>> : d \in DOMAIN state[self].sessions} :
       /\ <<lastUse>> \notin fired_Evict[self]
       /\ fired_Evict' = [fired_Evict EXCEPT ![self] = @ \cup {<<lastUse>>}]
       /\ state' = [state EXCEPT ![self] = [history |-> @.history,
                                            sessions |-> [d \in {d \in DOMAIN @.sessions :
                                                                   d # lastUse[1]} |->
                                                            @.sessions[d]]
                                                         @@ <<>>,
                                            horizon |-> Max({@.horizon, lastUse[2] + 1})]]
       /\ UNCHANGED <<byz, calls_move, phase, loaded, next, step, started_Epoch, fired_Execute,
                      fired_Propose, fired_Copy, fired_Freeze, fired_Thaw, epoch, issued, completed,
                      since, accepted, calls_submit, calls_giveUp, fired_Accept, fired_Follow,
                      publishedCall, publishedMove, publishedAnswer, publishedPinned,
                      publishedLoaded, publishedSealed>>

Propose(self) ==  \* Handover.mommie:110
  /\ self \notin byz
  /\ started_Epoch[self]
  /\ phase[self] = "Serving"
  /\ \E o \in O :
       \E m \in SentMove(self, o) :
         /\ <<o, m>> \notin fired_Propose[self]
         /\ serial[m.to] > serial[next[self]]
         /\ fired_Propose' = [fired_Propose EXCEPT ![self] = @ \cup {<<o, m>>}]
         /\ next' = [next EXCEPT ![self] = m.to]
         /\ step' = [step EXCEPT ![self] = 0]
         /\ UNCHANGED <<byz, calls_move, phase, state, loaded, started_Epoch, fired_Execute,
                        fired_Evict, fired_Copy, fired_Freeze, fired_Thaw, epoch, issued, completed,
                        since, accepted, calls_submit, calls_giveUp, fired_Accept, fired_Follow,
                        publishedCall, publishedMove, publishedAnswer, publishedPinned,
                        publishedLoaded, publishedSealed>>

\* Each round of the copy ends in another, or in the freeze. The library decides by how much has changed.
Copy(self) ==  \* Handover.mommie:119
  /\ self \notin byz
  /\ started_Epoch[self]
  /\ phase[self] = "Serving"
  /\ next[self] # self
  /\ members[next[self]] = members[next[self]]
  /\ loaders(next[self]) = loaders(next[self])
  /\ IsPositive(loaders(next[self])) = TRUE
  /\ \E x \in UNION {SentLoaded(self, by)
                       : by \in Decisive(members[next[self]], loaders(next[self]))} :
       /\ x.from = next[self]
       /\ Cardinality({by \in members[next[self]] : x \in SentLoaded(self, by)})
          >= loaders(next[self])
       /\ <<x>> \notin fired_Copy[self]
       /\ x.step = step[self]
       /\ step[self] + 1 < maxSteps
       /\ LET step1 == step[self] + 1
          IN  /\ fired_Copy' = [fired_Copy EXCEPT ![self] = @ \cup {<<x>>}]
              /\ step' = [step EXCEPT ![self] = step1]
              /\ publishedPinned' = publishedPinned
                                    \cup {[by |-> self,
                                           to |-> members[self],
                                           aud |-> {},
                                           rec |-> [from |-> self,
                                                    to |-> next[self],
                                                    step |-> step1,
                                                    state |-> state[self]]]}
              /\ UNCHANGED <<byz, calls_move, phase, state, loaded, next, started_Epoch,
                             fired_Execute, fired_Evict, fired_Propose, fired_Freeze, fired_Thaw,
                             epoch, issued, completed, since, accepted, calls_submit, calls_giveUp,
                             fired_Accept, fired_Follow, publishedCall, publishedMove,
                             publishedAnswer, publishedLoaded, publishedSealed>>

Freeze(self) ==  \* Handover.mommie:124
  /\ self \notin byz
  /\ started_Epoch[self]
  /\ phase[self] = "Serving"
  /\ next[self] # self
  /\ members[next[self]] = members[next[self]]
  /\ loaders(next[self]) = loaders(next[self])
  /\ IsPositive(loaders(next[self])) = TRUE
  /\ \E x \in UNION {SentLoaded(self, by)
                       : by \in Decisive(members[next[self]], loaders(next[self]))} :
       /\ x.from = next[self]
       /\ Cardinality({by \in members[next[self]] : x \in SentLoaded(self, by)})
          >= loaders(next[self])
       /\ <<x>> \notin fired_Freeze[self]
       /\ x.step = step[self]
       /\ step[self] < maxSteps
       /\ LET step1 == step[self] + 1
          IN  /\ fired_Freeze' = [fired_Freeze EXCEPT ![self] = @ \cup {<<x>>}]
              /\ phase' = [phase EXCEPT ![self] = "Paused"]
              /\ step' = [step EXCEPT ![self] = step1]
              /\ publishedPinned' = publishedPinned
                                    \cup {[by |-> self,
                                           to |-> members[self],
                                           aud |-> {},
                                           rec |-> [from |-> self,
                                                    to |-> next[self],
                                                    step |-> step1,
                                                    state |-> state[self]]]}
              /\ UNCHANGED <<byz, calls_move, state, loaded, next, started_Epoch, fired_Execute,
                             fired_Evict, fired_Propose, fired_Copy, fired_Thaw, epoch, issued,
                             completed, since, accepted, calls_submit, calls_giveUp, fired_Accept,
                             fired_Follow, publishedCall, publishedMove, publishedAnswer,
                             publishedLoaded, publishedSealed>>

\* Thaw and Seal are ordered in one log, so a freeze ends in exactly one of them.
Thaw(self) ==  \* Handover.mommie:133
  /\ self \notin byz
  /\ started_Epoch[self]
  /\ phase[self] = "Paused"
  /\ \E attempt \in {<<next[self], step[self]>>} :
       /\ <<attempt>> \notin fired_Thaw[self]
       /\ LET taken == step[self] < maxSteps
              step1 == step[self] + 1
          IN  /\ fired_Thaw' = [fired_Thaw EXCEPT ![self] = @ \cup {<<attempt>>}]
              /\ phase' = [phase EXCEPT ![self] = "Serving"]
              /\ step' = [step EXCEPT ![self] = IF taken THEN step1 ELSE @]
              /\ publishedPinned' = (IF taken
                                     THEN publishedPinned
                                          \cup {[by |-> self,
                                                 to |-> members[self],
                                                 aud |-> {},
                                                 rec |-> [from |-> self,
                                                          to |-> next[self],
                                                          step |-> step1,
                                                          state |-> state[self]]]}
                                     ELSE publishedPinned)
              /\ UNCHANGED <<byz, calls_move, state, loaded, next, started_Epoch, fired_Execute,
                             fired_Evict, fired_Propose, fired_Copy, fired_Freeze, epoch, issued,
                             completed, since, accepted, calls_submit, calls_giveUp, fired_Accept,
                             fired_Follow, publishedCall, publishedMove, publishedAnswer,
                             publishedLoaded, publishedSealed>>

Load(self) ==  \* Handover.mommie:142
  /\ self \notin byz
  /\ started_Epoch[self]
  /\ phase[self] = "Staging"
  /\ members[parent[self]] = members[parent[self]]
  /\ witnesses(parent[self]) = witnesses(parent[self])
  /\ IsPositive(witnesses(parent[self])) = TRUE
  /\ \E x \in UNION {Candidates1_Pinned(by, self)
                       : by \in Decisive(members[parent[self]], witnesses(parent[self]))} :
       /\ x.from = parent[self]
       /\ x.to = self
       /\ Cardinality({by \in members[parent[self]] : x \in SentPinned(self, by)})
          >= witnesses(parent[self])
       /\ x.step > loaded[self]
       /\ LET loaded1 == x.step
          IN  /\ state' = [state EXCEPT ![self] = x.state]
              /\ loaded' = [loaded EXCEPT ![self] = loaded1]
              /\ publishedLoaded' = publishedLoaded
                                    \cup {[by |-> self,
                                           to |-> members[self],
                                           aud |-> {},
                                           rec |-> [from |-> self, step |-> loaded1]]}
              /\ UNCHANGED <<byz, calls_move, phase, next, step, started_Epoch, fired_Execute,
                             fired_Evict, fired_Propose, fired_Copy, fired_Freeze, fired_Thaw,
                             epoch, issued, completed, since, accepted, calls_submit, calls_giveUp,
                             fired_Accept, fired_Follow, publishedCall, publishedMove,
                             publishedAnswer, publishedPinned, publishedSealed>>

Seal(self) ==  \* Handover.mommie:151
  /\ self \notin byz
  /\ started_Epoch[self]
  /\ phase[self] = "Paused"
  /\ members[next[self]] = members[next[self]]
  /\ loaders(next[self]) = loaders(next[self])
  /\ IsPositive(loaders(next[self])) = TRUE
  /\ (\E x \in UNION {SentLoaded(self, by)
                        : by \in Decisive(members[next[self]], loaders(next[self]))} :
        /\ x.from = next[self]
        /\ Cardinality({by \in members[next[self]] : x \in SentLoaded(self, by)})
           >= loaders(next[self])
        /\ x.step = step[self])
     = TRUE
  /\ phase' = [phase EXCEPT ![self] = "Closed"]
  /\ publishedSealed' = publishedSealed
                        \cup {[by |-> self,
                               to |-> members[self],
                               aud |-> {},
                               rec |-> [from |-> self, to |-> next[self], step |-> step[self]]]}
  /\ UNCHANGED <<byz, calls_move, state, loaded, next, step, started_Epoch, fired_Execute,
                 fired_Evict, fired_Propose, fired_Copy, fired_Freeze, fired_Thaw, epoch, issued,
                 completed, since, accepted, calls_submit, calls_giveUp, fired_Accept, fired_Follow,
                 publishedCall, publishedMove, publishedAnswer, publishedPinned, publishedLoaded>>

Open(self) ==  \* Handover.mommie:159
  /\ self \notin byz
  /\ started_Epoch[self]
  /\ phase[self] = "Staging"
  /\ members[parent[self]] = members[parent[self]]
  /\ witnesses(parent[self]) = witnesses(parent[self])
  /\ IsPositive(witnesses(parent[self])) = TRUE
  /\ (\E x \in UNION {SentSealed(self, by)
                        : by \in Decisive(members[parent[self]], witnesses(parent[self]))} :
        /\ x.from = parent[self]
        /\ x.to = self
        /\ Cardinality({by \in members[parent[self]] : x \in SentSealed(self, by)})
           >= witnesses(parent[self])
        /\ x.step = loaded[self])
     = TRUE
  /\ phase' = [phase EXCEPT ![self] = "Serving"]
  /\ UNCHANGED <<byz, calls_move, state, loaded, next, step, started_Epoch, fired_Execute,
                 fired_Evict, fired_Propose, fired_Copy, fired_Freeze, fired_Thaw, epoch, issued,
                 completed, since, accepted, calls_submit, calls_giveUp, fired_Accept, fired_Follow,
                 publishedCall, publishedMove, publishedAnswer, publishedPinned, publishedLoaded,
                 publishedSealed>>

------------------------------------------------------------------------------
\* NODE Replica
\* An honest replica repeats what its epoch has ordered, however late.

Reply(self) ==  \* Handover.mommie:169
  /\ self \notin byz
  /\ \E e \in E :
       \E x \in SentAnswer(self, e) :
         /\ publishedAnswer' = publishedAnswer
                               \cup {[by |-> self,
                                      to |-> {x.client},
                                      aud |-> {},
                                      rec |-> [from |-> x.from,
                                               client |-> x.client,
                                               stamp |-> x.stamp,
                                               position |-> x.position]]}
         /\ UNCHANGED <<byz, calls_move, phase, state, loaded, next, step, started_Epoch,
                        fired_Execute, fired_Evict, fired_Propose, fired_Copy, fired_Freeze,
                        fired_Thaw, epoch, issued, completed, since, accepted, calls_submit,
                        calls_giveUp, fired_Accept, fired_Follow, publishedCall, publishedMove,
                        publishedPinned, publishedLoaded, publishedSealed>>

SignPinned(self) ==  \* Handover.mommie:173
  /\ self \notin byz
  /\ \E e \in E :
       \E x \in SentPinned(self, e) :
         /\ publishedPinned' = publishedPinned
                               \cup {[by |-> self,
                                      to |-> {x.to},
                                      aud |-> {},
                                      rec |-> [from |-> x.from,
                                               to |-> x.to,
                                               step |-> x.step,
                                               state |-> x.state]]}
         /\ UNCHANGED <<byz, calls_move, phase, state, loaded, next, step, started_Epoch,
                        fired_Execute, fired_Evict, fired_Propose, fired_Copy, fired_Freeze,
                        fired_Thaw, epoch, issued, completed, since, accepted, calls_submit,
                        calls_giveUp, fired_Accept, fired_Follow, publishedCall, publishedMove,
                        publishedAnswer, publishedLoaded, publishedSealed>>

SignLoaded(self) ==  \* Handover.mommie:177
  /\ self \notin byz
  /\ \E e \in E :
       \E x \in SentLoaded(self, e) :
         /\ publishedLoaded' = publishedLoaded
                               \cup {[by |-> self,
                                      to |-> {parent[x.from]},
                                      aud |-> {},
                                      rec |-> [from |-> x.from, step |-> x.step]]}
         /\ UNCHANGED <<byz, calls_move, phase, state, loaded, next, step, started_Epoch,
                        fired_Execute, fired_Evict, fired_Propose, fired_Copy, fired_Freeze,
                        fired_Thaw, epoch, issued, completed, since, accepted, calls_submit,
                        calls_giveUp, fired_Accept, fired_Follow, publishedCall, publishedMove,
                        publishedAnswer, publishedPinned, publishedSealed>>

SignSealed(self) ==  \* Handover.mommie:184
  /\ self \notin byz
  /\ \E e \in E :
       \E x \in SentSealed(self, e) :
         /\ publishedSealed' = publishedSealed
                               \cup {[by |-> self,
                                      to |-> C \cup {x.to},
                                      aud |-> {},
                                      rec |-> [from |-> x.from, to |-> x.to, step |-> x.step]]}
         /\ UNCHANGED <<byz, calls_move, phase, state, loaded, next, step, started_Epoch,
                        fired_Execute, fired_Evict, fired_Propose, fired_Copy, fired_Freeze,
                        fired_Thaw, epoch, issued, completed, since, accepted, calls_submit,
                        calls_giveUp, fired_Accept, fired_Follow, publishedCall, publishedMove,
                        publishedAnswer, publishedPinned, publishedLoaded>>

------------------------------------------------------------------------------
\* NODE Client

Submit(self) ==  \* Handover.mommie:198
  /\ self \notin byz
  /\ calls_submit[self] < AtMost_submit
  /\ completed[self] = issued[self]
  /\ LET issued1 == issued[self] + 1
     IN  /\ calls_submit' = [calls_submit EXCEPT ![self] = @ + 1]
         /\ issued' = [issued EXCEPT ![self] = issued1]
         /\ publishedCall' = publishedCall
                             \cup {[by |-> self,
                                    to |-> {epoch[self]},
                                    aud |-> {},
                                    rec |-> [client |-> self,
                                             stamp |-> issued1,
                                             since |-> since[self]]]}
         /\ UNCHANGED <<byz, calls_move, phase, state, loaded, next, step, started_Epoch,
                        fired_Execute, fired_Evict, fired_Propose, fired_Copy, fired_Freeze,
                        fired_Thaw, epoch, completed, since, accepted, calls_giveUp, fired_Accept,
                        fired_Follow, publishedMove, publishedAnswer, publishedPinned,
                        publishedLoaded, publishedSealed>>

\* The next call of the session is a fence: once that is answered, the open one has been executed or never will be.
Fence(self) ==  \* Handover.mommie:207
  /\ self \notin byz
  /\ calls_giveUp[self] < AtMost_giveUp
  /\ isFormat4
  /\ completed[self] < issued[self]
  /\ LET issued1 == issued[self] + 1
     IN  /\ calls_giveUp' = [calls_giveUp EXCEPT ![self] = @ + 1]
         /\ issued' = [issued EXCEPT ![self] = issued1]
         /\ publishedCall' = publishedCall
                             \cup {[by |-> self,
                                    to |-> {epoch[self]},
                                    aud |-> {},
                                    rec |-> [client |-> self,
                                             stamp |-> issued1,
                                             since |-> since[self]]]}
         /\ UNCHANGED <<byz, calls_move, phase, state, loaded, next, step, started_Epoch,
                        fired_Execute, fired_Evict, fired_Propose, fired_Copy, fired_Freeze,
                        fired_Thaw, epoch, completed, since, accepted, calls_submit, fired_Accept,
                        fired_Follow, publishedMove, publishedAnswer, publishedPinned,
                        publishedLoaded, publishedSealed>>

Accept(self) ==  \* Handover.mommie:215
  /\ self \notin byz
  /\ completed[self] < issued[self]
  /\ members[epoch[self]] = members[epoch[self]]
  /\ witnesses(epoch[self]) = witnesses(epoch[self])
  /\ IsPositive(witnesses(epoch[self])) = TRUE
  /\ \E x \in UNION {SentAnswer(self, by)
                       : by \in Decisive(members[epoch[self]], witnesses(epoch[self]))} :
       /\ x.from = epoch[self]
       /\ x.client = self
       /\ x.stamp = issued[self]
       /\ Cardinality({by \in members[epoch[self]] : x \in SentAnswer(self, by)})
          >= witnesses(epoch[self])
       /\ <<x>> \notin fired_Accept[self]
       /\ fired_Accept' = [fired_Accept EXCEPT ![self] = @ \cup {<<x>>}]
       /\ completed' = [completed EXCEPT ![self] = issued[self]]
       /\ since' = [since EXCEPT ![self] = x.position + 1]
       /\ accepted' = [accepted EXCEPT ![self] = @
                                                 \cup {<<[client |-> self,
                                                          stamp |-> issued[self],
                                                          since |-> since[self]],
                                                         x.position>>}]
       /\ UNCHANGED <<byz, calls_move, phase, state, loaded, next, step, started_Epoch,
                      fired_Execute, fired_Evict, fired_Propose, fired_Copy, fired_Freeze,
                      fired_Thaw, epoch, issued, calls_submit, calls_giveUp, fired_Follow,
                      publishedCall, publishedMove, publishedAnswer, publishedPinned,
                      publishedLoaded, publishedSealed>>

\* An open call is sent again, without asking whether the old epoch executed it.
Follow(self) ==  \* Handover.mommie:225
  /\ self \notin byz
  /\ members[epoch[self]] = members[epoch[self]]
  /\ witnesses(epoch[self]) = witnesses(epoch[self])
  /\ IsPositive(witnesses(epoch[self])) = TRUE
  /\ \E x \in UNION {SentSealed(self, by)
                       : by \in Decisive(members[epoch[self]], witnesses(epoch[self]))} :
       /\ x.from = epoch[self]
       /\ Cardinality({by \in members[epoch[self]] : x \in SentSealed(self, by)})
          >= witnesses(epoch[self])
       /\ <<x>> \notin fired_Follow[self]
       /\ LET taken == completed[self] < issued[self]
              epoch1 == x.to
          IN  /\ fired_Follow' = [fired_Follow EXCEPT ![self] = @ \cup {<<x>>}]
              /\ epoch' = [epoch EXCEPT ![self] = IF taken THEN epoch1 ELSE x.to]
              /\ publishedCall' = (IF taken
                                   THEN publishedCall
                                        \cup {[by |-> self,
                                               to |-> {epoch1},
                                               aud |-> {},
                                               rec |-> [client |-> self,
                                                        stamp |-> issued[self],
                                                        since |-> since[self]]]}
                                   ELSE publishedCall)
              /\ UNCHANGED <<byz, calls_move, phase, state, loaded, next, step, started_Epoch,
                             fired_Execute, fired_Evict, fired_Propose, fired_Copy, fired_Freeze,
                             fired_Thaw, issued, completed, since, accepted, calls_submit,
                             calls_giveUp, fired_Accept, publishedMove, publishedAnswer,
                             publishedPinned, publishedLoaded, publishedSealed>>

------------------------------------------------------------------------------
\* The system.

Next ==
  \/ \E self \in E : StartEpoch(self)
  \/ \E self \in O : Ask(self)
  \/ \E self \in E : Execute(self)
  \/ \E self \in E : Evict(self)
  \/ \E self \in E : Propose(self)
  \/ \E self \in E : Copy(self)
  \/ \E self \in E : Freeze(self)
  \/ \E self \in E : Thaw(self)
  \/ \E self \in E : Load(self)
  \/ \E self \in E : Seal(self)
  \/ \E self \in E : Open(self)
  \/ \E self \in R : Reply(self)
  \/ \E self \in R : SignPinned(self)
  \/ \E self \in R : SignLoaded(self)
  \/ \E self \in R : SignSealed(self)
  \/ \E self \in C : Submit(self)
  \/ \E self \in C : Fence(self)
  \/ \E self \in C : Accept(self)
  \/ \E self \in C : Follow(self)

Spec == Init /\ [][Next]_vars

------------------------------------------------------------------------------
\* Properties.

\* At most one epoch can execute calls without a further handover.
OneWriter ==  \* Handover.mommie:234
  Cardinality({e \in E : phase[e] \in {"Serving", "Paused"}}) <= 1

\* An epoch ends only when its successor holds its last state, and the successor only extends that.
Continuity ==  \* Handover.mommie:236
  \A e \in E :
    phase[e] = "Closed"
    => Slice(state[next[e]].history, 0, Len(state[e].history)) = state[e].history

\* Every answer that a client has accepted is in the history of the epoch in charge.
NoLoss ==  \* Handover.mommie:239
  \A e \in E, c \in C :
    phase[e] \in {"Serving", "Paused"}
    => (\A a \in accepted[c] : Slice(state[e].history, a[2], a[2] + 1) = <<a[1]>>)

ExactlyOnce ==  \* Handover.mommie:242
  \A e \in E :
    LET h == state[e].history
    IN  \A i \in 0..Len(h) - 1, j \in 0..Len(h) - 1 : h[i + 1] = h[j + 1] => i = j

\* Nothing is in a history that its client did not ask for.
Validity ==  \* Handover.mommie:245
  \A e \in E :
    LET h == state[e].history
    IN  \A i \in 0..Len(h) - 1 : h[i + 1].stamp \in 1..issued[h[i + 1].client]

\* A client moves only to the successor that was chosen.
OnChain ==  \* Handover.mommie:248
  \A c \in C :
    epoch[c] # first => (phase[parent[epoch[c]]] = "Closed" /\ next[parent[epoch[c]]] = epoch[c])

==============================================================================
