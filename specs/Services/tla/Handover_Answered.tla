-------------------------- MODULE Handover_Answered --------------------------
\* Generated from Handover.mommie: the machine of PROPERTY Answered, docs/semantics.md, Liveness.
\* A published statement is a record by, to, aud, rec: issuer, verifiers, auditors, record.
EXTENDS Integers, FiniteSets, Sequences, TLC

CONSTANTS
  E,                   \* ROLE Epoch, Handover.mommie:6
  R,                   \* ROLE Replica, Handover.mommie:7
  C,                   \* ROLE Client, Handover.mommie:8
  O,                   \* ROLE Operator, Handover.mommie:9
  maxByzantine,        \* CONST MAP<Epoch, Int>, Handover.mommie:12
  members,             \* CONST MAP<Epoch, SET<Replica>>, Handover.mommie:13
  parent,              \* CONST MAP<Epoch, Epoch>, Handover.mommie:15
  serial,              \* CONST MAP<Epoch, Int>, Handover.mommie:17
  first,               \* CONST Epoch, Handover.mommie:18
  maxSteps,            \* CONST Int, Handover.mommie:20
  expires,             \* CONST Bool, Handover.mommie:22
  isFormat4,           \* CONST Bool, Handover.mommie:24
  Placements,          \* the sets of Byzantine principals that are tried
  CrashPlacements(_),  \* the sets of principals that may crash that are tried
  AtMost_giveUp,       \* how often each Client.giveUp may be called
  AtMost_submit,       \* how often each Client.submit may be called
  AtMost_move,         \* how often each Operator.move may be called
  Ints,                \* the integers of inputs and Byzantine nodes
  ANYONE               \* the top of the auditor sets

VARIABLES
  byz,                  \* the Byzantine principals
  calls_move,           \* how often move was called
  phase,                \* VAR Phase, Handover.mommie:63
  state,                \* VAR State, Handover.mommie:64
  loaded,               \* VAR Int, Handover.mommie:66
  next,                 \* VAR Epoch, Handover.mommie:68
  step,                 \* VAR Int, Handover.mommie:69
  started_Epoch,        \* whether INIT of Epoch has run
  fired_Execute,        \* the instances of Execute that have fired
  fired_Evict,          \* the instances of Evict that have fired
  fired_Propose,        \* the instances of Propose that have fired
  fired_Copy,           \* the instances of Copy that have fired
  fired_Freeze,         \* the instances of Freeze that have fired
  fired_Thaw,           \* the instances of Thaw that have fired
  knownCall,            \* the Call statements that each Epoch holds
  knownMove,            \* the Move statements that each Epoch holds
  knownPinned_Epoch,    \* the Pinned statements that each Epoch holds
  knownLoaded_Epoch,    \* the Loaded statements that each Epoch holds
  knownSealed_Epoch,    \* the Sealed statements that each Epoch holds
  holds,                \* GHOST VAR SET<(Epoch, Int)>, Handover.mommie:167
  fired_Reply,          \* the instances of Reply that have fired
  fired_SignPinned,     \* the instances of SignPinned that have fired
  fired_SignLoaded,     \* the instances of SignLoaded that have fired
  fired_SignSealed,     \* the instances of SignSealed that have fired
  knownAnswer_Replica,  \* the Answer statements that each Replica holds
  knownPinned_Replica,  \* the Pinned statements that each Replica holds
  knownLoaded_Replica,  \* the Loaded statements that each Replica holds
  knownSealed_Replica,  \* the Sealed statements that each Replica holds
  epoch,                \* VAR Epoch, Handover.mommie:190
  issued,               \* VAR Int, Handover.mommie:191
  completed,            \* VAR Int, Handover.mommie:192
  since,                \* VAR Int, Handover.mommie:193
  accepted,             \* GHOST VAR SET<(Call, Int)>, Handover.mommie:194
  calls_submit,         \* how often submit was called
  calls_giveUp,         \* how often giveUp was called
  fired_Accept,         \* the instances of Accept that have fired
  fired_Follow,         \* the instances of Follow that have fired
  knownAnswer_Client,   \* the Answer statements that each Client holds
  knownSealed_Client,   \* the Sealed statements that each Client holds
  publishedCall,        \* the Call statements of honest issuers
  publishedMove,        \* the Move statements of honest issuers
  publishedAnswer,      \* the Answer statements of honest issuers
  publishedPinned,      \* the Pinned statements of honest issuers
  publishedLoaded,      \* the Loaded statements of honest issuers
  publishedSealed,      \* the Sealed statements of honest issuers
  mayCrash,             \* the principals that may crash
  crashed               \* the principals that have crashed

vars ==
  <<byz, calls_move, phase, state, loaded, next, step, started_Epoch, fired_Execute, fired_Evict,
    fired_Propose, fired_Copy, fired_Freeze, fired_Thaw, knownCall, knownMove, knownPinned_Epoch,
    knownLoaded_Epoch, knownSealed_Epoch, holds, fired_Reply, fired_SignPinned, fired_SignLoaded,
    fired_SignSealed, knownAnswer_Replica, knownPinned_Replica, knownLoaded_Replica,
    knownSealed_Replica, epoch, issued, completed, since, accepted, calls_submit, calls_giveUp,
    fired_Accept, fired_Follow, knownAnswer_Client, knownSealed_Client, publishedCall,
    publishedMove, publishedAnswer, publishedPinned, publishedLoaded, publishedSealed, mayCrash,
    crashed>>

------------------------------------------------------------------------------
\* Values.

\* A statement with auditors A is auditable by all of B.
Covers(A, B) == B \subseteq A \/ ANYONE \in A

\* The maps from some of A to B.
PartialMaps(A, B) == UNION {[S -> B] : S \in SUBSET A}

Max(S) == CHOOSE x2 \in S : \A y \in S : x2 >= y

\* <<>> stands for NIL and SEQ{}, <<x>> for SOME(x) and SEQ{x}.
UpToOne(S) == {<<>>} \cup {<<x2>> : x2 \in S}

\* A quorum has at least one member.
IsPositive(n) == n > 0 \/ Assert(FALSE, <<"a quorum of this many issuers", n>>)

\* The functions g on the domain of f with g[k] in the set f[k].
Product(f) ==
  LET each[rest \in SUBSET (DOMAIN f)] ==
        IF rest = {}
        THEN {<<>>}
        ELSE LET k == CHOOSE x2 \in rest : TRUE
             IN  {(k :> v) @@ g : v \in f[k], g \in each[rest \ {k}]}
  IN  each[DOMAIN f]

witnesses(e) == maxByzantine[e] + 1  \* Handover.mommie:49

loaders(e) == IF isFormat4 THEN Cardinality(members[e]) ELSE witnesses(e)  \* Handover.mommie:50

------------------------------------------------------------------------------
\* Principals and faults.

\* The sets of Byzantine principals that FAULTS allows.
AllowedByz == SUBSET R

\* The sets of principals that FAULTS allows to crash.
AllowedCrashes(A) == SUBSET ((E \cup O \cup C) \ A)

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
  [history : UpToOne(LiesCall), sessions : PartialMaps(C, Ints \X Ints), horizon : Ints]

\* What a Byzantine node can say about Pinned: the universe of the MODEL, and what it saw.
LiesPinned ==  \* Handover.mommie:40
  [from : E, to : E, step : Ints, state : LiesState] \cup {stm.rec : stm \in publishedPinned}

\* What a Byzantine node can say about Sealed: the universe of the MODEL, and what it saw.
LiesSealed ==  \* Handover.mommie:44
  [from : E, to : E, step : Ints] \cup {stm.rec : stm \in publishedSealed}

------------------------------------------------------------------------------
\* What is available, and what is held.

\* The Answer statements of S that n must remember: they are not sure for good.
FadingAnswer(n, S) ==
  {stm \in S : ~(stm.by \notin byz /\ stm.mine /\ (stm.by = n \/ stm.by \notin mayCrash))}

\* The Call statements of S that n must remember: they are not sure for good.
FadingCall(n, S) ==
  {stm \in S : ~(stm.by \notin byz /\ stm.mine /\ (stm.by = n \/ stm.by \notin mayCrash))}

\* The Loaded statements of S that n must remember: they are not sure for good.
FadingLoaded(n, S) ==
  {stm \in S : ~(stm.by \notin byz /\ stm.mine /\ (stm.by = n \/ stm.by \notin mayCrash))}

\* The Move statements of S that n must remember: they are not sure for good.
FadingMove(n, S) ==
  {stm \in S : ~(stm.by \notin byz /\ stm.mine /\ (stm.by = n \/ stm.by \notin mayCrash))}

\* The Pinned statements of S that n must remember: they are not sure for good.
FadingPinned(n, S) ==
  {stm \in S : ~(stm.by \notin byz /\ stm.mine /\ (stm.by = n \/ stm.by \notin mayCrash))}

\* The Sealed statements of S that n must remember: they are not sure for good.
FadingSealed(n, S) ==
  {stm \in S : ~(stm.by \notin byz /\ stm.mine /\ (stm.by = n \/ stm.by \notin mayCrash))}

\* Whether the issuer of the Answer statement S still sees to it that it arrives.
PromisedAnswer(S) == S.by \notin crashed

\* Whether the issuer of the Call statement S still sees to it that it arrives.
PromisedCall(S) == S.by \notin crashed

\* Whether the issuer of the Loaded statement S still sees to it that it arrives.
PromisedLoaded(S) == S.by \notin crashed

\* Whether the issuer of the Move statement S still sees to it that it arrives.
PromisedMove(S) == S.by \notin crashed

\* Whether the issuer of the Pinned statement S still sees to it that it arrives.
PromisedPinned(S) == S.by \notin crashed

\* Whether the issuer of the Sealed statement S still sees to it that it arrives.
PromisedSealed(S) == S.by \notin crashed

\* The Answer records that i shows to n as one of its verifiers.
SentAnswer(n, i) ==
  IF i \in byz
  THEN LiesAnswer
  ELSE {stm.rec : stm \in {stm \in publishedAnswer : stm.by = i /\ n \in stm.to}}

\* The Call records that i shows to n as one of its verifiers.
SentCall(n, i) ==
  IF i \in byz
  THEN LiesCall
  ELSE {stm.rec : stm \in {stm \in publishedCall : stm.by = i /\ n \in stm.to}}

\* The Loaded records that i shows to n as one of its verifiers.
SentLoaded(n, i) ==
  IF i \in byz
  THEN LiesLoaded
  ELSE {stm.rec : stm \in {stm \in publishedLoaded : stm.by = i /\ n \in stm.to}}

\* The Move records that i shows to n as one of its verifiers.
SentMove(n, i) ==
  IF i \in byz
  THEN LiesMove
  ELSE {stm.rec : stm \in {stm \in publishedMove : stm.by = i /\ n \in stm.to}}

\* The Pinned records that i shows to n as one of its verifiers.
SentPinned(n, i) ==
  IF i \in byz
  THEN LiesPinned
  ELSE {stm.rec : stm \in {stm \in publishedPinned : stm.by = i /\ n \in stm.to}}

\* The Sealed records that i shows to n as one of its verifiers.
SentSealed(n, i) ==
  IF i \in byz
  THEN LiesSealed
  ELSE {stm.rec : stm \in {stm \in publishedSealed : stm.by = i /\ n \in stm.to}}

\* The Answer statements that n holds, or that are promised to it and so arrive.
SureAnswer_(n) ==
  knownAnswer_Client[n]
  \cup {[by |-> stm.by, mine |-> TRUE, aud |-> stm.aud, rec |-> stm.rec]
          : stm \in {stm \in publishedAnswer : n \in stm.to /\ (stm.by = n \/ PromisedAnswer(stm))}}

\* The Sealed statements that n holds, or that are promised to it and so arrive.
SureSealed_2(n) ==
  knownSealed_Client[n]
  \cup {[by |-> stm.by, mine |-> TRUE, aud |-> stm.aud, rec |-> stm.rec]
          : stm \in {stm \in publishedSealed : n \in stm.to /\ (stm.by = n \/ PromisedSealed(stm))}}

\* The Call statements that n holds, or that are promised to it and so arrive.
SureCall(n) ==
  knownCall[n]
  \cup {[by |-> stm.by, mine |-> TRUE, aud |-> stm.aud, rec |-> stm.rec]
          : stm \in {stm \in publishedCall : n \in stm.to /\ (stm.by = n \/ PromisedCall(stm))}}

\* The Loaded statements that n holds, or that are promised to it and so arrive.
SureLoaded(n) ==
  knownLoaded_Epoch[n]
  \cup {[by |-> stm.by, mine |-> TRUE, aud |-> stm.aud, rec |-> stm.rec]
          : stm \in {stm \in publishedLoaded : n \in stm.to /\ (stm.by = n \/ PromisedLoaded(stm))}}

\* The Move statements that n holds, or that are promised to it and so arrive.
SureMove(n) ==
  knownMove[n]
  \cup {[by |-> stm.by, mine |-> TRUE, aud |-> stm.aud, rec |-> stm.rec]
          : stm \in {stm \in publishedMove : n \in stm.to /\ (stm.by = n \/ PromisedMove(stm))}}

\* The Pinned statements that n holds, or that are promised to it and so arrive.
SurePinned(n) ==
  knownPinned_Epoch[n]
  \cup {[by |-> stm.by, mine |-> TRUE, aud |-> stm.aud, rec |-> stm.rec]
          : stm \in {stm \in publishedPinned : n \in stm.to /\ (stm.by = n \/ PromisedPinned(stm))}}

\* The Sealed statements that n holds, or that are promised to it and so arrive.
SureSealed(n) ==
  knownSealed_Epoch[n]
  \cup {[by |-> stm.by, mine |-> TRUE, aud |-> stm.aud, rec |-> stm.rec]
          : stm \in {stm \in publishedSealed : n \in stm.to /\ (stm.by = n \/ PromisedSealed(stm))}}

\* The Answer statements that n holds, or that are promised to it and so arrive.
SureAnswer(n) ==
  knownAnswer_Replica[n]
  \cup {[by |-> stm.by, mine |-> TRUE, aud |-> stm.aud, rec |-> stm.rec]
          : stm \in {stm \in publishedAnswer : n \in stm.to /\ (stm.by = n \/ PromisedAnswer(stm))}}

\* The Loaded statements that n holds, or that are promised to it and so arrive.
SureLoaded_(n) ==
  knownLoaded_Replica[n]
  \cup {[by |-> stm.by, mine |-> TRUE, aud |-> stm.aud, rec |-> stm.rec]
          : stm \in {stm \in publishedLoaded : n \in stm.to /\ (stm.by = n \/ PromisedLoaded(stm))}}

\* The Pinned statements that n holds, or that are promised to it and so arrive.
SurePinned_(n) ==
  knownPinned_Replica[n]
  \cup {[by |-> stm.by, mine |-> TRUE, aud |-> stm.aud, rec |-> stm.rec]
          : stm \in {stm \in publishedPinned : n \in stm.to /\ (stm.by = n \/ PromisedPinned(stm))}}

\* The Sealed statements that n holds, or that are promised to it and so arrive.
SureSealed_(n) ==
  knownSealed_Replica[n]
  \cup {[by |-> stm.by, mine |-> TRUE, aud |-> stm.aud, rec |-> stm.rec]
          : stm \in {stm \in publishedSealed : n \in stm.to /\ (stm.by = n \/ PromisedSealed(stm))}}

\* The Answer statements that n uses, one of them, when i shows it x; of a Byzantine node's the weakest that was asked for.
UsesAnswer(n, i, mine, B2, x2) ==
  IF i \in byz
  THEN IF mine \/ n \in B2 \/ ANYONE \in B2
       THEN {[by |-> i, mine |-> mine, aud |-> B2, rec |-> x2]}
       ELSE {[by |-> i, mine |-> TRUE, aud |-> B2, rec |-> x2],
             [by |-> i, mine |-> FALSE, aud |-> B2 \cup {n}, rec |-> x2]}
  ELSE {[by |-> i, mine |-> n \in stm.to, aud |-> stm.aud, rec |-> x2]
          : stm \in {stm \in publishedAnswer :
                       /\ stm.by = i
                       /\ stm.rec = x2
                       /\ n \in stm.to \/ (~mine /\ (n \in stm.aud \/ ANYONE \in stm.aud))
                       /\ Covers(stm.aud, B2)}}

\* The Call statements that n uses, one of them, when i shows it x; of a Byzantine node's the weakest that was asked for.
UsesCall(n, i, mine, B2, x2) ==
  IF i \in byz
  THEN IF mine \/ n \in B2 \/ ANYONE \in B2
       THEN {[by |-> i, mine |-> mine, aud |-> B2, rec |-> x2]}
       ELSE {[by |-> i, mine |-> TRUE, aud |-> B2, rec |-> x2],
             [by |-> i, mine |-> FALSE, aud |-> B2 \cup {n}, rec |-> x2]}
  ELSE {[by |-> i, mine |-> n \in stm.to, aud |-> stm.aud, rec |-> x2]
          : stm \in {stm \in publishedCall :
                       /\ stm.by = i
                       /\ stm.rec = x2
                       /\ n \in stm.to \/ (~mine /\ (n \in stm.aud \/ ANYONE \in stm.aud))
                       /\ Covers(stm.aud, B2)}}

\* The Loaded statements that n uses, one of them, when i shows it x; of a Byzantine node's the weakest that was asked for.
UsesLoaded(n, i, mine, B2, x2) ==
  IF i \in byz
  THEN IF mine \/ n \in B2 \/ ANYONE \in B2
       THEN {[by |-> i, mine |-> mine, aud |-> B2, rec |-> x2]}
       ELSE {[by |-> i, mine |-> TRUE, aud |-> B2, rec |-> x2],
             [by |-> i, mine |-> FALSE, aud |-> B2 \cup {n}, rec |-> x2]}
  ELSE {[by |-> i, mine |-> n \in stm.to, aud |-> stm.aud, rec |-> x2]
          : stm \in {stm \in publishedLoaded :
                       /\ stm.by = i
                       /\ stm.rec = x2
                       /\ n \in stm.to \/ (~mine /\ (n \in stm.aud \/ ANYONE \in stm.aud))
                       /\ Covers(stm.aud, B2)}}

\* The Move statements that n uses, one of them, when i shows it x; of a Byzantine node's the weakest that was asked for.
UsesMove(n, i, mine, B2, x2) ==
  IF i \in byz
  THEN IF mine \/ n \in B2 \/ ANYONE \in B2
       THEN {[by |-> i, mine |-> mine, aud |-> B2, rec |-> x2]}
       ELSE {[by |-> i, mine |-> TRUE, aud |-> B2, rec |-> x2],
             [by |-> i, mine |-> FALSE, aud |-> B2 \cup {n}, rec |-> x2]}
  ELSE {[by |-> i, mine |-> n \in stm.to, aud |-> stm.aud, rec |-> x2]
          : stm \in {stm \in publishedMove :
                       /\ stm.by = i
                       /\ stm.rec = x2
                       /\ n \in stm.to \/ (~mine /\ (n \in stm.aud \/ ANYONE \in stm.aud))
                       /\ Covers(stm.aud, B2)}}

\* The Pinned statements that n uses, one of them, when i shows it x; of a Byzantine node's the weakest that was asked for.
UsesPinned(n, i, mine, B2, x2) ==
  IF i \in byz
  THEN IF mine \/ n \in B2 \/ ANYONE \in B2
       THEN {[by |-> i, mine |-> mine, aud |-> B2, rec |-> x2]}
       ELSE {[by |-> i, mine |-> TRUE, aud |-> B2, rec |-> x2],
             [by |-> i, mine |-> FALSE, aud |-> B2 \cup {n}, rec |-> x2]}
  ELSE {[by |-> i, mine |-> n \in stm.to, aud |-> stm.aud, rec |-> x2]
          : stm \in {stm \in publishedPinned :
                       /\ stm.by = i
                       /\ stm.rec = x2
                       /\ n \in stm.to \/ (~mine /\ (n \in stm.aud \/ ANYONE \in stm.aud))
                       /\ Covers(stm.aud, B2)}}

\* The Sealed statements that n uses, one of them, when i shows it x; of a Byzantine node's the weakest that was asked for.
UsesSealed(n, i, mine, B2, x2) ==
  IF i \in byz
  THEN IF mine \/ n \in B2 \/ ANYONE \in B2
       THEN {[by |-> i, mine |-> mine, aud |-> B2, rec |-> x2]}
       ELSE {[by |-> i, mine |-> TRUE, aud |-> B2, rec |-> x2],
             [by |-> i, mine |-> FALSE, aud |-> B2 \cup {n}, rec |-> x2]}
  ELSE {[by |-> i, mine |-> n \in stm.to, aud |-> stm.aud, rec |-> x2]
          : stm \in {stm \in publishedSealed :
                       /\ stm.by = i
                       /\ stm.rec = x2
                       /\ n \in stm.to \/ (~mine /\ (n \in stm.aud \/ ANYONE \in stm.aud))
                       /\ Covers(stm.aud, B2)}}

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
  /\ knownCall = [self \in E \ byz |-> {}]
  /\ knownMove = [self \in E \ byz |-> {}]
  /\ knownPinned_Epoch = [self \in E \ byz |-> {}]
  /\ knownLoaded_Epoch = [self \in E \ byz |-> {}]
  /\ knownSealed_Epoch = [self \in E \ byz |-> {}]
  /\ holds = [self \in R \ byz |-> {}]
  /\ fired_Reply = [self \in R \ byz |-> {}]
  /\ fired_SignPinned = [self \in R \ byz |-> {}]
  /\ fired_SignLoaded = [self \in R \ byz |-> {}]
  /\ fired_SignSealed = [self \in R \ byz |-> {}]
  /\ knownAnswer_Replica = [self \in R \ byz |-> {}]
  /\ knownPinned_Replica = [self \in R \ byz |-> {}]
  /\ knownLoaded_Replica = [self \in R \ byz |-> {}]
  /\ knownSealed_Replica = [self \in R \ byz |-> {}]
  /\ epoch = [self \in C \ byz |-> first]
  /\ issued = [self \in C \ byz |-> 0]
  /\ completed = [self \in C \ byz |-> 0]
  /\ since = [self \in C \ byz |-> 0]
  /\ accepted = [self \in C \ byz |-> {}]
  /\ calls_submit = [self \in C \ byz |-> 0]
  /\ calls_giveUp = [self \in C \ byz |-> 0]
  /\ fired_Accept = [self \in C \ byz |-> {}]
  /\ fired_Follow = [self \in C \ byz |-> {}]
  /\ knownAnswer_Client = [self \in C \ byz |-> {}]
  /\ knownSealed_Client = [self \in C \ byz |-> {}]
  /\ publishedCall = {}
  /\ publishedMove = {}
  /\ publishedAnswer = {}
  /\ publishedPinned = {}
  /\ publishedLoaded = {}
  /\ publishedSealed = {}
  /\ mayCrash \in CrashPlacements(byz)
  /\ crashed = {}

------------------------------------------------------------------------------
\* NODE Operator

\* This is the operator's only step, so its crash strands nothing.
Ask(self) ==  \* Handover.mommie:56
  /\ self \notin byz
  /\ self \notin crashed
  /\ calls_move[self] < AtMost_move
  /\ \E to \in E :
       /\ to # first
       /\ calls_move' = [calls_move EXCEPT ![self] = @ + 1]
       /\ publishedMove' = publishedMove
                           \cup {[by |-> self, to |-> {parent[to]}, aud |-> {}, rec |-> [to |-> to]]}
       /\ UNCHANGED <<byz, phase, state, loaded, next, step, started_Epoch, fired_Execute,
                      fired_Evict, fired_Propose, fired_Copy, fired_Freeze, fired_Thaw, knownCall,
                      knownMove, knownPinned_Epoch, knownLoaded_Epoch, knownSealed_Epoch, holds,
                      fired_Reply, fired_SignPinned, fired_SignLoaded, fired_SignSealed,
                      knownAnswer_Replica, knownPinned_Replica, knownLoaded_Replica,
                      knownSealed_Replica, epoch, issued, completed, since, accepted, calls_submit,
                      calls_giveUp, fired_Accept, fired_Follow, knownAnswer_Client,
                      knownSealed_Client, publishedCall, publishedAnswer, publishedPinned,
                      publishedLoaded, publishedSealed, mayCrash, crashed>>

------------------------------------------------------------------------------
\* NODE Epoch

isKnown(self, c) == c \in DOMAIN state[self].sessions  \* Handover.mommie:71

StartEpoch(self) ==  \* Handover.mommie:62
  /\ self \notin byz
  /\ self \notin crashed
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
                        fired_Evict, fired_Propose, fired_Copy, fired_Freeze, fired_Thaw, knownCall,
                        knownMove, knownPinned_Epoch, knownLoaded_Epoch, knownSealed_Epoch, holds,
                        fired_Reply, fired_SignPinned, fired_SignLoaded, fired_SignSealed,
                        knownAnswer_Replica, knownPinned_Replica, knownLoaded_Replica,
                        knownSealed_Replica, epoch, issued, completed, since, accepted,
                        calls_submit, calls_giveUp, fired_Accept, fired_Follow, knownAnswer_Client,
                        knownSealed_Client, publishedCall, publishedMove, publishedAnswer,
                        publishedPinned, publishedSealed, mayCrash, crashed>>

Execute(self) ==  \* Handover.mommie:82
  /\ self \notin byz
  /\ self \notin crashed
  /\ started_Epoch[self]
  /\ phase[self] = "Serving"
  /\ \E c \in C :
       \E q \in SentCall(self, c) :
         /\ q.client = c
         /\ \E used \in UsesCall(self, c, TRUE, {}, q) :
              /\ <<c, q>> \notin fired_Execute[self]
              /\ LET heldCall == knownCall[self] \cup FadingCall(self, {used})
                 IN  /\ IF isKnown(self, c)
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
                            /\ knownCall' = [knownCall EXCEPT ![self] = heldCall]
                            /\ UNCHANGED <<byz, calls_move, phase, loaded, next, step,
                                           started_Epoch, fired_Evict, fired_Propose, fired_Copy,
                                           fired_Freeze, fired_Thaw, knownMove, knownPinned_Epoch,
                                           knownLoaded_Epoch, knownSealed_Epoch, holds, fired_Reply,
                                           fired_SignPinned, fired_SignLoaded, fired_SignSealed,
                                           knownAnswer_Replica, knownPinned_Replica,
                                           knownLoaded_Replica, knownSealed_Replica, epoch, issued,
                                           completed, since, accepted, calls_submit, calls_giveUp,
                                           fired_Accept, fired_Follow, knownAnswer_Client,
                                           knownSealed_Client, publishedCall, publishedMove,
                                           publishedPinned, publishedLoaded, publishedSealed,
                                           mayCrash, crashed>>

Evict(self) ==  \* Handover.mommie:99
  /\ self \notin byz
  /\ self \notin crashed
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
                      fired_Propose, fired_Copy, fired_Freeze, fired_Thaw, knownCall, knownMove,
                      knownPinned_Epoch, knownLoaded_Epoch, knownSealed_Epoch, holds, fired_Reply,
                      fired_SignPinned, fired_SignLoaded, fired_SignSealed, knownAnswer_Replica,
                      knownPinned_Replica, knownLoaded_Replica, knownSealed_Replica, epoch, issued,
                      completed, since, accepted, calls_submit, calls_giveUp, fired_Accept,
                      fired_Follow, knownAnswer_Client, knownSealed_Client, publishedCall,
                      publishedMove, publishedAnswer, publishedPinned, publishedLoaded,
                      publishedSealed, mayCrash, crashed>>

Propose(self) ==  \* Handover.mommie:110
  /\ self \notin byz
  /\ self \notin crashed
  /\ started_Epoch[self]
  /\ phase[self] = "Serving"
  /\ \E o \in O :
       \E m \in SentMove(self, o) :
         \E used \in UsesMove(self, o, TRUE, {}, m) :
           /\ <<o, m>> \notin fired_Propose[self]
           /\ LET heldMove == knownMove[self] \cup FadingMove(self, {used})
              IN  /\ serial[m.to] > serial[next[self]]
                  /\ fired_Propose' = [fired_Propose EXCEPT ![self] = @ \cup {<<o, m>>}]
                  /\ next' = [next EXCEPT ![self] = m.to]
                  /\ step' = [step EXCEPT ![self] = 0]
                  /\ knownMove' = [knownMove EXCEPT ![self] = heldMove]
                  /\ UNCHANGED <<byz, calls_move, phase, state, loaded, started_Epoch,
                                 fired_Execute, fired_Evict, fired_Copy, fired_Freeze, fired_Thaw,
                                 knownCall, knownPinned_Epoch, knownLoaded_Epoch, knownSealed_Epoch,
                                 holds, fired_Reply, fired_SignPinned, fired_SignLoaded,
                                 fired_SignSealed, knownAnswer_Replica, knownPinned_Replica,
                                 knownLoaded_Replica, knownSealed_Replica, epoch, issued, completed,
                                 since, accepted, calls_submit, calls_giveUp, fired_Accept,
                                 fired_Follow, knownAnswer_Client, knownSealed_Client,
                                 publishedCall, publishedMove, publishedAnswer, publishedPinned,
                                 publishedLoaded, publishedSealed, mayCrash, crashed>>

\* Each round of the copy ends in another, or in the freeze. The library decides by how much has changed.
Copy(self) ==  \* Handover.mommie:119
  /\ self \notin byz
  /\ self \notin crashed
  /\ started_Epoch[self]
  /\ phase[self] = "Serving"
  /\ next[self] # self
  /\ members[next[self]] = members[next[self]]
  /\ loaders(next[self]) = loaders(next[self])
  /\ IsPositive(loaders(next[self])) = TRUE
  /\ \E x \in UNION {SentLoaded(self, by)
                       : by \in Decisive(members[next[self]], loaders(next[self]))} :
       /\ x.from = next[self]
       /\ \E quorum \in {some \in SUBSET {by \in members[next[self]] : x \in SentLoaded(self, by)} :
                           Cardinality(some) = loaders(next[self])} :
            \E used \in Product([by \in quorum |-> UsesLoaded(self, by, TRUE, {}, x)]) :
              /\ <<x>> \notin fired_Copy[self]
              /\ LET heldLoaded ==
                       knownLoaded_Epoch[self] \cup FadingLoaded(self, {used[by] : by \in quorum})
                 IN  /\ x.step = step[self]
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
                            /\ knownLoaded_Epoch' = [knownLoaded_Epoch EXCEPT ![self] = heldLoaded]
                            /\ UNCHANGED <<byz, calls_move, phase, state, loaded, next,
                                           started_Epoch, fired_Execute, fired_Evict, fired_Propose,
                                           fired_Freeze, fired_Thaw, knownCall, knownMove,
                                           knownPinned_Epoch, knownSealed_Epoch, holds, fired_Reply,
                                           fired_SignPinned, fired_SignLoaded, fired_SignSealed,
                                           knownAnswer_Replica, knownPinned_Replica,
                                           knownLoaded_Replica, knownSealed_Replica, epoch, issued,
                                           completed, since, accepted, calls_submit, calls_giveUp,
                                           fired_Accept, fired_Follow, knownAnswer_Client,
                                           knownSealed_Client, publishedCall, publishedMove,
                                           publishedAnswer, publishedLoaded, publishedSealed,
                                           mayCrash, crashed>>

Freeze(self) ==  \* Handover.mommie:124
  /\ self \notin byz
  /\ self \notin crashed
  /\ started_Epoch[self]
  /\ phase[self] = "Serving"
  /\ next[self] # self
  /\ members[next[self]] = members[next[self]]
  /\ loaders(next[self]) = loaders(next[self])
  /\ IsPositive(loaders(next[self])) = TRUE
  /\ \E x \in UNION {SentLoaded(self, by)
                       : by \in Decisive(members[next[self]], loaders(next[self]))} :
       /\ x.from = next[self]
       /\ \E quorum \in {some \in SUBSET {by \in members[next[self]] : x \in SentLoaded(self, by)} :
                           Cardinality(some) = loaders(next[self])} :
            \E used \in Product([by \in quorum |-> UsesLoaded(self, by, TRUE, {}, x)]) :
              /\ <<x>> \notin fired_Freeze[self]
              /\ LET heldLoaded ==
                       knownLoaded_Epoch[self] \cup FadingLoaded(self, {used[by] : by \in quorum})
                 IN  /\ x.step = step[self]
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
                            /\ knownLoaded_Epoch' = [knownLoaded_Epoch EXCEPT ![self] = heldLoaded]
                            /\ UNCHANGED <<byz, calls_move, state, loaded, next, started_Epoch,
                                           fired_Execute, fired_Evict, fired_Propose, fired_Copy,
                                           fired_Thaw, knownCall, knownMove, knownPinned_Epoch,
                                           knownSealed_Epoch, holds, fired_Reply, fired_SignPinned,
                                           fired_SignLoaded, fired_SignSealed, knownAnswer_Replica,
                                           knownPinned_Replica, knownLoaded_Replica,
                                           knownSealed_Replica, epoch, issued, completed, since,
                                           accepted, calls_submit, calls_giveUp, fired_Accept,
                                           fired_Follow, knownAnswer_Client, knownSealed_Client,
                                           publishedCall, publishedMove, publishedAnswer,
                                           publishedLoaded, publishedSealed, mayCrash, crashed>>

\* Thaw and Seal are ordered in one log, so a freeze ends in exactly one of them.
Thaw(self) ==  \* Handover.mommie:133
  /\ self \notin byz
  /\ self \notin crashed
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
                             fired_Evict, fired_Propose, fired_Copy, fired_Freeze, knownCall,
                             knownMove, knownPinned_Epoch, knownLoaded_Epoch, knownSealed_Epoch,
                             holds, fired_Reply, fired_SignPinned, fired_SignLoaded,
                             fired_SignSealed, knownAnswer_Replica, knownPinned_Replica,
                             knownLoaded_Replica, knownSealed_Replica, epoch, issued, completed,
                             since, accepted, calls_submit, calls_giveUp, fired_Accept,
                             fired_Follow, knownAnswer_Client, knownSealed_Client, publishedCall,
                             publishedMove, publishedAnswer, publishedLoaded, publishedSealed,
                             mayCrash, crashed>>

Load(self) ==  \* Handover.mommie:142
  /\ self \notin byz
  /\ self \notin crashed
  /\ started_Epoch[self]
  /\ phase[self] = "Staging"
  /\ members[parent[self]] = members[parent[self]]
  /\ witnesses(parent[self]) = witnesses(parent[self])
  /\ IsPositive(witnesses(parent[self])) = TRUE
  /\ \E x \in UNION {Candidates1_Pinned(by, self)
                       : by \in Decisive(members[parent[self]], witnesses(parent[self]))} :
       /\ x.from = parent[self]
       /\ x.to = self
       /\ \E quorum \in {some \in SUBSET {by \in members[parent[self]] : x \in SentPinned(self, by)} :
                           Cardinality(some) = witnesses(parent[self])} :
            \E used \in Product([by \in quorum |-> UsesPinned(self, by, TRUE, {}, x)]) :
              LET heldPinned ==
                    knownPinned_Epoch[self] \cup FadingPinned(self, {used[by] : by \in quorum})
              IN  /\ x.step > loaded[self]
                  /\ LET loaded1 == x.step
                     IN  /\ state' = [state EXCEPT ![self] = x.state]
                         /\ loaded' = [loaded EXCEPT ![self] = loaded1]
                         /\ publishedLoaded' = publishedLoaded
                                               \cup {[by |-> self,
                                                      to |-> members[self],
                                                      aud |-> {},
                                                      rec |-> [from |-> self, step |-> loaded1]]}
                         /\ knownPinned_Epoch' = [knownPinned_Epoch EXCEPT ![self] = heldPinned]
                         /\ UNCHANGED <<byz, calls_move, phase, next, step, started_Epoch,
                                        fired_Execute, fired_Evict, fired_Propose, fired_Copy,
                                        fired_Freeze, fired_Thaw, knownCall, knownMove,
                                        knownLoaded_Epoch, knownSealed_Epoch, holds, fired_Reply,
                                        fired_SignPinned, fired_SignLoaded, fired_SignSealed,
                                        knownAnswer_Replica, knownPinned_Replica,
                                        knownLoaded_Replica, knownSealed_Replica, epoch, issued,
                                        completed, since, accepted, calls_submit, calls_giveUp,
                                        fired_Accept, fired_Follow, knownAnswer_Client,
                                        knownSealed_Client, publishedCall, publishedMove,
                                        publishedAnswer, publishedPinned, publishedSealed, mayCrash,
                                        crashed>>

Seal(self) ==  \* Handover.mommie:151
  /\ self \notin byz
  /\ self \notin crashed
  /\ started_Epoch[self]
  /\ phase[self] = "Paused"
  /\ members[next[self]] = members[next[self]]
  /\ loaders(next[self]) = loaders(next[self])
  /\ IsPositive(loaders(next[self])) = TRUE
  /\ \E x \in UNION {SentLoaded(self, by)
                       : by \in Decisive(members[next[self]], loaders(next[self]))} :
       /\ x.from = next[self]
       /\ \E quorum \in {some \in SUBSET {by \in members[next[self]] : x \in SentLoaded(self, by)} :
                           Cardinality(some) = loaders(next[self])} :
            \E used \in Product([by \in quorum |-> UsesLoaded(self, by, TRUE, {}, x)]) :
              LET heldLoaded ==
                    knownLoaded_Epoch[self] \cup FadingLoaded(self, {used[by] : by \in quorum})
              IN  /\ x.step = step[self]
                  /\ phase' = [phase EXCEPT ![self] = "Closed"]
                  /\ publishedSealed' = publishedSealed
                                        \cup {[by |-> self,
                                               to |-> members[self],
                                               aud |-> {},
                                               rec |-> [from |-> self,
                                                        to |-> next[self],
                                                        step |-> step[self]]]}
                  /\ knownLoaded_Epoch' = [knownLoaded_Epoch EXCEPT ![self] = heldLoaded]
                  /\ UNCHANGED <<byz, calls_move, state, loaded, next, step, started_Epoch,
                                 fired_Execute, fired_Evict, fired_Propose, fired_Copy,
                                 fired_Freeze, fired_Thaw, knownCall, knownMove, knownPinned_Epoch,
                                 knownSealed_Epoch, holds, fired_Reply, fired_SignPinned,
                                 fired_SignLoaded, fired_SignSealed, knownAnswer_Replica,
                                 knownPinned_Replica, knownLoaded_Replica, knownSealed_Replica,
                                 epoch, issued, completed, since, accepted, calls_submit,
                                 calls_giveUp, fired_Accept, fired_Follow, knownAnswer_Client,
                                 knownSealed_Client, publishedCall, publishedMove, publishedAnswer,
                                 publishedPinned, publishedLoaded, mayCrash, crashed>>

Open(self) ==  \* Handover.mommie:159
  /\ self \notin byz
  /\ self \notin crashed
  /\ started_Epoch[self]
  /\ phase[self] = "Staging"
  /\ members[parent[self]] = members[parent[self]]
  /\ witnesses(parent[self]) = witnesses(parent[self])
  /\ IsPositive(witnesses(parent[self])) = TRUE
  /\ \E x \in UNION {SentSealed(self, by)
                       : by \in Decisive(members[parent[self]], witnesses(parent[self]))} :
       /\ x.from = parent[self]
       /\ x.to = self
       /\ \E quorum \in {some \in SUBSET {by \in members[parent[self]] : x \in SentSealed(self, by)} :
                           Cardinality(some) = witnesses(parent[self])} :
            \E used \in Product([by \in quorum |-> UsesSealed(self, by, TRUE, {}, x)]) :
              LET heldSealed ==
                    knownSealed_Epoch[self] \cup FadingSealed(self, {used[by] : by \in quorum})
              IN  /\ x.step = loaded[self]
                  /\ phase' = [phase EXCEPT ![self] = "Serving"]
                  /\ knownSealed_Epoch' = [knownSealed_Epoch EXCEPT ![self] = heldSealed]
                  /\ UNCHANGED <<byz, calls_move, state, loaded, next, step, started_Epoch,
                                 fired_Execute, fired_Evict, fired_Propose, fired_Copy,
                                 fired_Freeze, fired_Thaw, knownCall, knownMove, knownPinned_Epoch,
                                 knownLoaded_Epoch, holds, fired_Reply, fired_SignPinned,
                                 fired_SignLoaded, fired_SignSealed, knownAnswer_Replica,
                                 knownPinned_Replica, knownLoaded_Replica, knownSealed_Replica,
                                 epoch, issued, completed, since, accepted, calls_submit,
                                 calls_giveUp, fired_Accept, fired_Follow, knownAnswer_Client,
                                 knownSealed_Client, publishedCall, publishedMove, publishedAnswer,
                                 publishedPinned, publishedLoaded, publishedSealed, mayCrash,
                                 crashed>>

------------------------------------------------------------------------------
\* NODE Replica
\* An honest replica repeats what its epoch has ordered, however late.

Reply(self) ==  \* Handover.mommie:169
  /\ self \notin byz
  /\ self \notin crashed
  /\ \E e \in E :
       \E x \in SentAnswer(self, e) :
         \E used \in UsesAnswer(self, e, TRUE, {}, x) :
           /\ <<e, x>> \notin fired_Reply[self]
           /\ LET heldAnswer == knownAnswer_Replica[self] \cup FadingAnswer(self, {used})
              IN  /\ fired_Reply' = [fired_Reply EXCEPT ![self] = @ \cup {<<e, x>>}]
                  /\ publishedAnswer' = publishedAnswer
                                        \cup {[by |-> self,
                                               to |-> {x.client},
                                               aud |-> {},
                                               rec |-> [from |-> x.from,
                                                        client |-> x.client,
                                                        stamp |-> x.stamp,
                                                        position |-> x.position]]}
                  /\ knownAnswer_Replica' = [knownAnswer_Replica EXCEPT ![self] = heldAnswer]
                  /\ UNCHANGED <<byz, calls_move, phase, state, loaded, next, step, started_Epoch,
                                 fired_Execute, fired_Evict, fired_Propose, fired_Copy,
                                 fired_Freeze, fired_Thaw, knownCall, knownMove, knownPinned_Epoch,
                                 knownLoaded_Epoch, knownSealed_Epoch, holds, fired_SignPinned,
                                 fired_SignLoaded, fired_SignSealed, knownPinned_Replica,
                                 knownLoaded_Replica, knownSealed_Replica, epoch, issued, completed,
                                 since, accepted, calls_submit, calls_giveUp, fired_Accept,
                                 fired_Follow, knownAnswer_Client, knownSealed_Client,
                                 publishedCall, publishedMove, publishedPinned, publishedLoaded,
                                 publishedSealed, mayCrash, crashed>>

SignPinned(self) ==  \* Handover.mommie:173
  /\ self \notin byz
  /\ self \notin crashed
  /\ \E e \in E :
       \E x \in SentPinned(self, e) :
         \E used \in UsesPinned(self, e, TRUE, {}, x) :
           /\ <<e, x>> \notin fired_SignPinned[self]
           /\ LET heldPinned == knownPinned_Replica[self] \cup FadingPinned(self, {used})
              IN  /\ fired_SignPinned' = [fired_SignPinned EXCEPT ![self] = @ \cup {<<e, x>>}]
                  /\ publishedPinned' = publishedPinned
                                        \cup {[by |-> self,
                                               to |-> {x.to},
                                               aud |-> {},
                                               rec |-> [from |-> x.from,
                                                        to |-> x.to,
                                                        step |-> x.step,
                                                        state |-> x.state]]}
                  /\ knownPinned_Replica' = [knownPinned_Replica EXCEPT ![self] = heldPinned]
                  /\ UNCHANGED <<byz, calls_move, phase, state, loaded, next, step, started_Epoch,
                                 fired_Execute, fired_Evict, fired_Propose, fired_Copy,
                                 fired_Freeze, fired_Thaw, knownCall, knownMove, knownPinned_Epoch,
                                 knownLoaded_Epoch, knownSealed_Epoch, holds, fired_Reply,
                                 fired_SignLoaded, fired_SignSealed, knownAnswer_Replica,
                                 knownLoaded_Replica, knownSealed_Replica, epoch, issued, completed,
                                 since, accepted, calls_submit, calls_giveUp, fired_Accept,
                                 fired_Follow, knownAnswer_Client, knownSealed_Client,
                                 publishedCall, publishedMove, publishedAnswer, publishedLoaded,
                                 publishedSealed, mayCrash, crashed>>

SignLoaded(self) ==  \* Handover.mommie:177
  /\ self \notin byz
  /\ self \notin crashed
  /\ \E e \in E :
       \E x \in SentLoaded(self, e) :
         \E used \in UsesLoaded(self, e, TRUE, {}, x) :
           /\ <<e, x>> \notin fired_SignLoaded[self]
           /\ LET heldLoaded == knownLoaded_Replica[self] \cup FadingLoaded(self, {used})
              IN  /\ fired_SignLoaded' = [fired_SignLoaded EXCEPT ![self] = @ \cup {<<e, x>>}]
                  /\ holds' = [holds EXCEPT ![self] = IF isFormat4
                                                      THEN @ \cup {<<x.from, x.step>>}
                                                      ELSE @]
                  /\ publishedLoaded' = publishedLoaded
                                        \cup {[by |-> self,
                                               to |-> {parent[x.from]},
                                               aud |-> {},
                                               rec |-> [from |-> x.from, step |-> x.step]]}
                  /\ knownLoaded_Replica' = [knownLoaded_Replica EXCEPT ![self] = heldLoaded]
                  /\ UNCHANGED <<byz, calls_move, phase, state, loaded, next, step, started_Epoch,
                                 fired_Execute, fired_Evict, fired_Propose, fired_Copy,
                                 fired_Freeze, fired_Thaw, knownCall, knownMove, knownPinned_Epoch,
                                 knownLoaded_Epoch, knownSealed_Epoch, fired_Reply,
                                 fired_SignPinned, fired_SignSealed, knownAnswer_Replica,
                                 knownPinned_Replica, knownSealed_Replica, epoch, issued, completed,
                                 since, accepted, calls_submit, calls_giveUp, fired_Accept,
                                 fired_Follow, knownAnswer_Client, knownSealed_Client,
                                 publishedCall, publishedMove, publishedAnswer, publishedPinned,
                                 publishedSealed, mayCrash, crashed>>

SignSealed(self) ==  \* Handover.mommie:184
  /\ self \notin byz
  /\ self \notin crashed
  /\ \E e \in E :
       \E x \in SentSealed(self, e) :
         \E used \in UsesSealed(self, e, TRUE, {}, x) :
           /\ <<e, x>> \notin fired_SignSealed[self]
           /\ LET heldSealed == knownSealed_Replica[self] \cup FadingSealed(self, {used})
              IN  /\ fired_SignSealed' = [fired_SignSealed EXCEPT ![self] = @ \cup {<<e, x>>}]
                  /\ publishedSealed' = publishedSealed
                                        \cup {[by |-> self,
                                               to |-> C \cup {x.to},
                                               aud |-> {},
                                               rec |-> [from |-> x.from,
                                                        to |-> x.to,
                                                        step |-> x.step]]}
                  /\ knownSealed_Replica' = [knownSealed_Replica EXCEPT ![self] = heldSealed]
                  /\ UNCHANGED <<byz, calls_move, phase, state, loaded, next, step, started_Epoch,
                                 fired_Execute, fired_Evict, fired_Propose, fired_Copy,
                                 fired_Freeze, fired_Thaw, knownCall, knownMove, knownPinned_Epoch,
                                 knownLoaded_Epoch, knownSealed_Epoch, holds, fired_Reply,
                                 fired_SignPinned, fired_SignLoaded, knownAnswer_Replica,
                                 knownPinned_Replica, knownLoaded_Replica, epoch, issued, completed,
                                 since, accepted, calls_submit, calls_giveUp, fired_Accept,
                                 fired_Follow, knownAnswer_Client, knownSealed_Client,
                                 publishedCall, publishedMove, publishedAnswer, publishedPinned,
                                 publishedLoaded, mayCrash, crashed>>

------------------------------------------------------------------------------
\* NODE Client

Submit(self) ==  \* Handover.mommie:198
  /\ self \notin byz
  /\ self \notin crashed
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
                        fired_Thaw, knownCall, knownMove, knownPinned_Epoch, knownLoaded_Epoch,
                        knownSealed_Epoch, holds, fired_Reply, fired_SignPinned, fired_SignLoaded,
                        fired_SignSealed, knownAnswer_Replica, knownPinned_Replica,
                        knownLoaded_Replica, knownSealed_Replica, epoch, completed, since, accepted,
                        calls_giveUp, fired_Accept, fired_Follow, knownAnswer_Client,
                        knownSealed_Client, publishedMove, publishedAnswer, publishedPinned,
                        publishedLoaded, publishedSealed, mayCrash, crashed>>

\* The next call of the session is a fence: once that is answered, the open one has been executed or never will be.
Fence(self) ==  \* Handover.mommie:207
  /\ self \notin byz
  /\ self \notin crashed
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
                        fired_Thaw, knownCall, knownMove, knownPinned_Epoch, knownLoaded_Epoch,
                        knownSealed_Epoch, holds, fired_Reply, fired_SignPinned, fired_SignLoaded,
                        fired_SignSealed, knownAnswer_Replica, knownPinned_Replica,
                        knownLoaded_Replica, knownSealed_Replica, epoch, completed, since, accepted,
                        calls_submit, fired_Accept, fired_Follow, knownAnswer_Client,
                        knownSealed_Client, publishedMove, publishedAnswer, publishedPinned,
                        publishedLoaded, publishedSealed, mayCrash, crashed>>

Accept(self) ==  \* Handover.mommie:215
  /\ self \notin byz
  /\ self \notin crashed
  /\ completed[self] < issued[self]
  /\ members[epoch[self]] = members[epoch[self]]
  /\ witnesses(epoch[self]) = witnesses(epoch[self])
  /\ IsPositive(witnesses(epoch[self])) = TRUE
  /\ \E x \in UNION {SentAnswer(self, by)
                       : by \in Decisive(members[epoch[self]], witnesses(epoch[self]))} :
       /\ x.from = epoch[self]
       /\ x.client = self
       /\ x.stamp = issued[self]
       /\ \E quorum \in {some \in SUBSET {by \in members[epoch[self]] : x \in SentAnswer(self, by)} :
                           Cardinality(some) = witnesses(epoch[self])} :
            \E used \in Product([by \in quorum |-> UsesAnswer(self, by, TRUE, {}, x)]) :
              /\ <<x>> \notin fired_Accept[self]
              /\ LET heldAnswer ==
                       knownAnswer_Client[self] \cup FadingAnswer(self, {used[by] : by \in quorum})
                 IN  /\ fired_Accept' = [fired_Accept EXCEPT ![self] = @ \cup {<<x>>}]
                     /\ completed' = [completed EXCEPT ![self] = issued[self]]
                     /\ since' = [since EXCEPT ![self] = x.position + 1]
                     /\ accepted' = [accepted EXCEPT ![self] = @
                                                               \cup {<<[client |-> self,
                                                                        stamp |-> issued[self],
                                                                        since |-> since[self]],
                                                                       x.position>>}]
                     /\ knownAnswer_Client' = [knownAnswer_Client EXCEPT ![self] = heldAnswer]
                     /\ UNCHANGED <<byz, calls_move, phase, state, loaded, next, step,
                                    started_Epoch, fired_Execute, fired_Evict, fired_Propose,
                                    fired_Copy, fired_Freeze, fired_Thaw, knownCall, knownMove,
                                    knownPinned_Epoch, knownLoaded_Epoch, knownSealed_Epoch, holds,
                                    fired_Reply, fired_SignPinned, fired_SignLoaded,
                                    fired_SignSealed, knownAnswer_Replica, knownPinned_Replica,
                                    knownLoaded_Replica, knownSealed_Replica, epoch, issued,
                                    calls_submit, calls_giveUp, fired_Follow, knownSealed_Client,
                                    publishedCall, publishedMove, publishedAnswer, publishedPinned,
                                    publishedLoaded, publishedSealed, mayCrash, crashed>>

\* An open call is sent again, without asking whether the old epoch executed it.
Follow(self) ==  \* Handover.mommie:225
  /\ self \notin byz
  /\ self \notin crashed
  /\ members[epoch[self]] = members[epoch[self]]
  /\ witnesses(epoch[self]) = witnesses(epoch[self])
  /\ IsPositive(witnesses(epoch[self])) = TRUE
  /\ \E x \in UNION {SentSealed(self, by)
                       : by \in Decisive(members[epoch[self]], witnesses(epoch[self]))} :
       /\ x.from = epoch[self]
       /\ \E quorum \in {some \in SUBSET {by \in members[epoch[self]] : x \in SentSealed(self, by)} :
                           Cardinality(some) = witnesses(epoch[self])} :
            \E used \in Product([by \in quorum |-> UsesSealed(self, by, TRUE, {}, x)]) :
              /\ <<x>> \notin fired_Follow[self]
              /\ LET heldSealed ==
                       knownSealed_Client[self] \cup FadingSealed(self, {used[by] : by \in quorum})
                 IN  LET taken == completed[self] < issued[self]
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
                         /\ knownSealed_Client' = [knownSealed_Client EXCEPT ![self] = heldSealed]
                         /\ UNCHANGED <<byz, calls_move, phase, state, loaded, next, step,
                                        started_Epoch, fired_Execute, fired_Evict, fired_Propose,
                                        fired_Copy, fired_Freeze, fired_Thaw, knownCall, knownMove,
                                        knownPinned_Epoch, knownLoaded_Epoch, knownSealed_Epoch,
                                        holds, fired_Reply, fired_SignPinned, fired_SignLoaded,
                                        fired_SignSealed, knownAnswer_Replica, knownPinned_Replica,
                                        knownLoaded_Replica, knownSealed_Replica, issued, completed,
                                        since, accepted, calls_submit, calls_giveUp, fired_Accept,
                                        knownAnswer_Client, publishedMove, publishedAnswer,
                                        publishedPinned, publishedLoaded, publishedSealed, mayCrash,
                                        crashed>>

------------------------------------------------------------------------------
\* Faults.

\* A principal stops for good.
Crash(self) ==
  /\ self \in mayCrash
  /\ self \notin crashed
  /\ crashed' = crashed \cup {self}
  /\ UNCHANGED <<byz, calls_move, phase, state, loaded, next, step, started_Epoch, fired_Execute,
                 fired_Evict, fired_Propose, fired_Copy, fired_Freeze, fired_Thaw, knownCall,
                 knownMove, knownPinned_Epoch, knownLoaded_Epoch, knownSealed_Epoch, holds,
                 fired_Reply, fired_SignPinned, fired_SignLoaded, fired_SignSealed,
                 knownAnswer_Replica, knownPinned_Replica, knownLoaded_Replica, knownSealed_Replica,
                 epoch, issued, completed, since, accepted, calls_submit, calls_giveUp,
                 fired_Accept, fired_Follow, knownAnswer_Client, knownSealed_Client, publishedCall,
                 publishedMove, publishedAnswer, publishedPinned, publishedLoaded, publishedSealed,
                 mayCrash>>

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
  \/ \E self \in O \cup E \cup R \cup C : Crash(self)

------------------------------------------------------------------------------
\* Fairness: no step stays pending for ever. The pending instances of a step are a set that changes when the step is taken.

\* Whether INIT is still to run.
Owed_StartEpoch(self) ==
  IF self \notin byz /\ self \notin crashed /\ ~started_Epoch[self] THEN TRUE ELSE FALSE

\* The instances of Execute that are pending at self.
Owed_Execute(self) ==
  IF self \notin byz /\ self \notin crashed /\ started_Epoch[self] /\ phase[self] = "Serving"
  THEN UNION {{<<c, q>>
                 : q \in {q \in {stm.rec
                                   : stm \in {stm \in SureCall(self) : stm.by = c /\ stm.mine}} :
                            /\ q.client = c
                            /\ <<c, q>> \notin fired_Execute[self]
                            /\ IF isKnown(self, c)
                               THEN q.stamp >= state[self].sessions[c][1]
                               ELSE q.since >= state[self].horizon}}
                : c \in C}
  ELSE {}

\* The instances of Evict that are pending at self.
Owed_Evict(self) ==
  IF /\ self \notin byz
     /\ self \notin crashed
     /\ started_Epoch[self]
     /\ phase[self] = "Serving"
     /\ expires
  THEN {<<lastUse>>
          : lastUse \in {lastUse \in {<<d, state[self].sessions[d][2]>>
                                        : d \in DOMAIN state[self].sessions} :
                           <<lastUse>> \notin fired_Evict[self]}}
  ELSE {}

\* The instances of Propose that are pending at self.
Owed_Propose(self) ==
  IF self \notin byz /\ self \notin crashed /\ started_Epoch[self] /\ phase[self] = "Serving"
  THEN UNION {{<<o, m>>
                 : m \in {m \in {stm.rec
                                   : stm \in {stm \in SureMove(self) : stm.by = o /\ stm.mine}} :
                            <<o, m>> \notin fired_Propose[self] /\ serial[m.to] > serial[next[self]]}}
                : o \in O}
  ELSE {}

\* The instances of Copy that are pending at self.
Owed_Copy(self) ==
  IF /\ self \notin byz
     /\ self \notin crashed
     /\ started_Epoch[self]
     /\ phase[self] = "Serving"
     /\ next[self] # self
  THEN IF members[next[self]] = members[next[self]]
       THEN IF loaders(next[self]) = loaders(next[self])
            THEN IF IsPositive(loaders(next[self]))
                 THEN {<<x>>
                         : x \in {x \in UNION {{stm.rec
                                                  : stm \in {stm \in SureLoaded(self) :
                                                               stm.by = by /\ stm.mine}}
                                                 : by \in members[next[self]]} :
                                    /\ x.from = next[self]
                                    /\ Cardinality({by \in members[next[self]] :
                                                      x \in {stm2.rec
                                                               : stm2 \in {stm2 \in SureLoaded(self) :
                                                                             /\ stm2.by = by
                                                                             /\ stm2.mine}}})
                                       >= loaders(next[self])
                                    /\ <<x>> \notin fired_Copy[self]
                                    /\ x.step = step[self]
                                    /\ step[self] + 1 < maxSteps}}
                 ELSE {}
            ELSE {}
       ELSE {}
  ELSE {}

\* The instances of Freeze that are pending at self.
Owed_Freeze(self) ==
  IF /\ self \notin byz
     /\ self \notin crashed
     /\ started_Epoch[self]
     /\ phase[self] = "Serving"
     /\ next[self] # self
  THEN IF members[next[self]] = members[next[self]]
       THEN IF loaders(next[self]) = loaders(next[self])
            THEN IF IsPositive(loaders(next[self]))
                 THEN {<<x>>
                         : x \in {x \in UNION {{stm.rec
                                                  : stm \in {stm \in SureLoaded(self) :
                                                               stm.by = by /\ stm.mine}}
                                                 : by \in members[next[self]]} :
                                    /\ x.from = next[self]
                                    /\ Cardinality({by \in members[next[self]] :
                                                      x \in {stm2.rec
                                                               : stm2 \in {stm2 \in SureLoaded(self) :
                                                                             /\ stm2.by = by
                                                                             /\ stm2.mine}}})
                                       >= loaders(next[self])
                                    /\ <<x>> \notin fired_Freeze[self]
                                    /\ x.step = step[self]
                                    /\ step[self] < maxSteps}}
                 ELSE {}
            ELSE {}
       ELSE {}
  ELSE {}

\* The instances of Thaw that are pending at self.
Owed_Thaw(self) ==
  IF self \notin byz /\ self \notin crashed /\ started_Epoch[self] /\ phase[self] = "Paused"
  THEN {<<attempt>>
          : attempt \in {attempt \in {<<next[self], step[self]>>} :
                           <<attempt>> \notin fired_Thaw[self]}}
  ELSE {}

\* The instances of Load that are pending at self.
Owed_Load(self) ==
  IF self \notin byz /\ self \notin crashed /\ started_Epoch[self] /\ phase[self] = "Staging"
  THEN IF members[parent[self]] = members[parent[self]]
       THEN IF witnesses(parent[self]) = witnesses(parent[self])
            THEN IF IsPositive(witnesses(parent[self]))
                 THEN {<<x>>
                         : x \in {x \in UNION {{stm.rec
                                                  : stm \in {stm \in SurePinned(self) :
                                                               stm.by = by /\ stm.mine}}
                                                 : by \in members[parent[self]]} :
                                    /\ x.from = parent[self]
                                    /\ x.to = self
                                    /\ Cardinality({by \in members[parent[self]] :
                                                      x \in {stm2.rec
                                                               : stm2 \in {stm2 \in SurePinned(self) :
                                                                             /\ stm2.by = by
                                                                             /\ stm2.mine}}})
                                       >= witnesses(parent[self])
                                    /\ x.step > loaded[self]}}
                 ELSE {}
            ELSE {}
       ELSE {}
  ELSE {}

\* The instances of Seal that are pending at self.
Owed_Seal(self) ==
  IF self \notin byz /\ self \notin crashed /\ started_Epoch[self] /\ phase[self] = "Paused"
  THEN IF members[next[self]] = members[next[self]]
       THEN IF loaders(next[self]) = loaders(next[self])
            THEN IF IsPositive(loaders(next[self]))
                 THEN {<<x>>
                         : x \in {x \in UNION {{stm.rec
                                                  : stm \in {stm \in SureLoaded(self) :
                                                               stm.by = by /\ stm.mine}}
                                                 : by \in members[next[self]]} :
                                    /\ x.from = next[self]
                                    /\ Cardinality({by \in members[next[self]] :
                                                      x \in {stm2.rec
                                                               : stm2 \in {stm2 \in SureLoaded(self) :
                                                                             /\ stm2.by = by
                                                                             /\ stm2.mine}}})
                                       >= loaders(next[self])
                                    /\ x.step = step[self]}}
                 ELSE {}
            ELSE {}
       ELSE {}
  ELSE {}

\* The instances of Open that are pending at self.
Owed_Open(self) ==
  IF self \notin byz /\ self \notin crashed /\ started_Epoch[self] /\ phase[self] = "Staging"
  THEN IF members[parent[self]] = members[parent[self]]
       THEN IF witnesses(parent[self]) = witnesses(parent[self])
            THEN IF IsPositive(witnesses(parent[self]))
                 THEN {<<x>>
                         : x \in {x \in UNION {{stm.rec
                                                  : stm \in {stm \in SureSealed(self) :
                                                               stm.by = by /\ stm.mine}}
                                                 : by \in members[parent[self]]} :
                                    /\ x.from = parent[self]
                                    /\ x.to = self
                                    /\ Cardinality({by \in members[parent[self]] :
                                                      x \in {stm2.rec
                                                               : stm2 \in {stm2 \in SureSealed(self) :
                                                                             /\ stm2.by = by
                                                                             /\ stm2.mine}}})
                                       >= witnesses(parent[self])
                                    /\ x.step = loaded[self]}}
                 ELSE {}
            ELSE {}
       ELSE {}
  ELSE {}

\* The instances of Reply that are pending at self.
Owed_Reply(self) ==
  IF self \notin byz /\ self \notin crashed
  THEN UNION {{<<e, x>>
                 : x \in {x \in {stm.rec
                                   : stm \in {stm \in SureAnswer(self) : stm.by = e /\ stm.mine}} :
                            <<e, x>> \notin fired_Reply[self]}}
                : e \in E}
  ELSE {}

\* The instances of SignPinned that are pending at self.
Owed_SignPinned(self) ==
  IF self \notin byz /\ self \notin crashed
  THEN UNION {{<<e, x>>
                 : x \in {x \in {stm.rec
                                   : stm \in {stm \in SurePinned_(self) : stm.by = e /\ stm.mine}} :
                            <<e, x>> \notin fired_SignPinned[self]}}
                : e \in E}
  ELSE {}

\* The instances of SignLoaded that are pending at self.
Owed_SignLoaded(self) ==
  IF self \notin byz /\ self \notin crashed
  THEN UNION {{<<e, x>>
                 : x \in {x \in {stm.rec
                                   : stm \in {stm \in SureLoaded_(self) : stm.by = e /\ stm.mine}} :
                            <<e, x>> \notin fired_SignLoaded[self]}}
                : e \in E}
  ELSE {}

\* The instances of SignSealed that are pending at self.
Owed_SignSealed(self) ==
  IF self \notin byz /\ self \notin crashed
  THEN UNION {{<<e, x>>
                 : x \in {x \in {stm.rec
                                   : stm \in {stm \in SureSealed_(self) : stm.by = e /\ stm.mine}} :
                            <<e, x>> \notin fired_SignSealed[self]}}
                : e \in E}
  ELSE {}

\* The instances of Accept that are pending at self.
Owed_Accept(self) ==
  IF self \notin byz /\ self \notin crashed /\ completed[self] < issued[self]
  THEN IF members[epoch[self]] = members[epoch[self]]
       THEN IF witnesses(epoch[self]) = witnesses(epoch[self])
            THEN IF IsPositive(witnesses(epoch[self]))
                 THEN {<<x>>
                         : x \in {x \in UNION {{stm.rec
                                                  : stm \in {stm \in SureAnswer_(self) :
                                                               stm.by = by /\ stm.mine}}
                                                 : by \in members[epoch[self]]} :
                                    /\ x.from = epoch[self]
                                    /\ x.client = self
                                    /\ x.stamp = issued[self]
                                    /\ Cardinality({by \in members[epoch[self]] :
                                                      x \in {stm2.rec
                                                               : stm2 \in {stm2 \in SureAnswer_(self) :
                                                                             /\ stm2.by = by
                                                                             /\ stm2.mine}}})
                                       >= witnesses(epoch[self])
                                    /\ <<x>> \notin fired_Accept[self]}}
                 ELSE {}
            ELSE {}
       ELSE {}
  ELSE {}

\* The instances of Follow that are pending at self.
Owed_Follow(self) ==
  IF self \notin byz /\ self \notin crashed
  THEN IF members[epoch[self]] = members[epoch[self]]
       THEN IF witnesses(epoch[self]) = witnesses(epoch[self])
            THEN IF IsPositive(witnesses(epoch[self]))
                 THEN {<<x>>
                         : x \in {x \in UNION {{stm.rec
                                                  : stm \in {stm \in SureSealed_2(self) :
                                                               stm.by = by /\ stm.mine}}
                                                 : by \in members[epoch[self]]} :
                                    /\ x.from = epoch[self]
                                    /\ Cardinality({by \in members[epoch[self]] :
                                                      x \in {stm2.rec
                                                               : stm2 \in {stm2 \in SureSealed_2(self) :
                                                                             /\ stm2.by = by
                                                                             /\ stm2.mine}}})
                                       >= witnesses(epoch[self])
                                    /\ <<x>> \notin fired_Follow[self]}}
                 ELSE {}
            ELSE {}
       ELSE {}
  ELSE {}

Fair_StartEpoch == \A self \in E : []<>(~Owed_StartEpoch(self))

Fair_Execute ==
  \A self \in E :
    \/ []<>(Owed_Execute(self) = {})
    \/ []<><<Execute(self) \/ Owed_Execute(self)' # Owed_Execute(self)>>_vars

Fair_Evict ==
  \A self \in E :
    []<>(Owed_Evict(self) = {}) \/ []<><<Evict(self) \/ Owed_Evict(self)' # Owed_Evict(self)>>_vars

Fair_Propose ==
  \A self \in E :
    \/ []<>(Owed_Propose(self) = {})
    \/ []<><<Propose(self) \/ Owed_Propose(self)' # Owed_Propose(self)>>_vars

Fair_Copy ==
  \A self \in E :
    []<>(Owed_Copy(self) = {}) \/ []<><<Copy(self) \/ Owed_Copy(self)' # Owed_Copy(self)>>_vars

Fair_Freeze ==
  \A self \in E :
    \/ []<>(Owed_Freeze(self) = {})
    \/ []<><<Freeze(self) \/ Owed_Freeze(self)' # Owed_Freeze(self)>>_vars

Fair_Thaw ==
  \A self \in E :
    []<>(Owed_Thaw(self) = {}) \/ []<><<Thaw(self) \/ Owed_Thaw(self)' # Owed_Thaw(self)>>_vars

Fair_Load ==
  \A self \in E :
    []<>(Owed_Load(self) = {}) \/ []<><<Load(self) \/ Owed_Load(self)' # Owed_Load(self)>>_vars

Fair_Seal ==
  \A self \in E :
    []<>(Owed_Seal(self) = {}) \/ []<><<Seal(self) \/ Owed_Seal(self)' # Owed_Seal(self)>>_vars

Fair_Open ==
  \A self \in E :
    []<>(Owed_Open(self) = {}) \/ []<><<Open(self) \/ Owed_Open(self)' # Owed_Open(self)>>_vars

Fair_Reply ==
  \A self \in R :
    []<>(Owed_Reply(self) = {}) \/ []<><<Reply(self) \/ Owed_Reply(self)' # Owed_Reply(self)>>_vars

Fair_SignPinned ==
  \A self \in R :
    \/ []<>(Owed_SignPinned(self) = {})
    \/ []<><<SignPinned(self) \/ Owed_SignPinned(self)' # Owed_SignPinned(self)>>_vars

Fair_SignLoaded ==
  \A self \in R :
    \/ []<>(Owed_SignLoaded(self) = {})
    \/ []<><<SignLoaded(self) \/ Owed_SignLoaded(self)' # Owed_SignLoaded(self)>>_vars

Fair_SignSealed ==
  \A self \in R :
    \/ []<>(Owed_SignSealed(self) = {})
    \/ []<><<SignSealed(self) \/ Owed_SignSealed(self)' # Owed_SignSealed(self)>>_vars

Fair_Accept ==
  \A self \in C :
    \/ []<>(Owed_Accept(self) = {})
    \/ []<><<Accept(self) \/ Owed_Accept(self)' # Owed_Accept(self)>>_vars

Fair_Follow ==
  \A self \in C :
    \/ []<>(Owed_Follow(self) = {})
    \/ []<><<Follow(self) \/ Owed_Follow(self)' # Owed_Follow(self)>>_vars

Spec ==
  /\ Init
  /\ [][Next]_vars
  /\ Fair_StartEpoch
  /\ Fair_Execute
  /\ Fair_Evict
  /\ Fair_Propose
  /\ Fair_Copy
  /\ Fair_Freeze
  /\ Fair_Thaw
  /\ Fair_Load
  /\ Fair_Seal
  /\ Fair_Open
  /\ Fair_Reply
  /\ Fair_SignPinned
  /\ Fair_SignLoaded
  /\ Fair_SignSealed
  /\ Fair_Accept
  /\ Fair_Follow

------------------------------------------------------------------------------
\* Properties.

\* A call is answered, unless the service has been handed to an epoch that fails afterwards.
Answered ==  \* Handover.mommie:259
  \A c \in C :
    (c \notin byz /\ c \notin mayCrash)
    => (((c \notin byz /\ c \notin mayCrash) => completed[c] < issued[c])
        ~> ((c \notin byz /\ c \notin mayCrash)
            => (\/ completed[c] = issued[c]
                \/ \E e \in E :
                     phase[e] = "Closed" /\ ~(next[e] \notin byz /\ next[e] \notin mayCrash))))

==============================================================================
