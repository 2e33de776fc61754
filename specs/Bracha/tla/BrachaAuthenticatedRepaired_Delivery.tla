---------------- MODULE BrachaAuthenticatedRepaired_Delivery -----------------
\* Generated from BrachaAuthenticatedRepaired.mommie: the machine of PROPERTY Delivery, docs/semantics.md, Liveness.
\* A published statement is a record by, to, aud, rec: issuer, verifiers, auditors, record.
EXTENDS Integers, FiniteSets, Sequences, TLC

CONSTANTS
  N,                 \* ROLE Node, BrachaAuthenticatedRepaired.mommie:5
  f,                 \* CONST Int, BrachaAuthenticatedRepaired.mommie:7
  SENDER,            \* CONST Node, BrachaAuthenticatedRepaired.mommie:8
  Value,             \* TYPE Value
  AtMost_broadcast,  \* how often each Node.broadcast may be called
  ANYONE             \* the top of the auditor sets

VARIABLES
  byz,               \* the Byzantine principals
  sent,              \* VAR SET<Value>, BrachaAuthenticatedRepaired.mommie:20
  echoed,            \* VAR SET<Value>, BrachaAuthenticatedRepaired.mommie:21
  delivered,         \* VAR SET<Value>, BrachaAuthenticatedRepaired.mommie:22
  calls_broadcast,   \* how often broadcast was called
  knownInitial,      \* the Initial statements that each Node holds
  knownEcho,         \* the Echo statements that each Node holds
  citedEchoByFinal,  \* the Echo statements that are promised along with a Final
  publishedInitial,  \* the Initial statements of honest issuers
  publishedEcho,     \* the Echo statements of honest issuers
  publishedFinal     \* the Final statements of honest issuers

vars ==
  <<byz, sent, echoed, delivered, calls_broadcast, knownInitial, knownEcho, citedEchoByFinal,
    publishedInitial, publishedEcho, publishedFinal>>

------------------------------------------------------------------------------
\* Values.

\* A statement with auditors A is auditable by all of B.
Covers(A, B) == B \subseteq A \/ ANYONE \in A

\* A quorum has at least one member.
IsPositive(n) == n > 0 \/ Assert(FALSE, <<"a quorum of this many issuers", n>>)

\* The functions g on the domain of f with g[k] in the set f[k].
Product(f2) ==
  LET each[rest \in SUBSET (DOMAIN f2)] ==
        IF rest = {}
        THEN {<<>>}
        ELSE LET k == CHOOSE x \in rest : TRUE
             IN  {(k :> v2) @@ g : v2 \in f2[k], g \in each[rest \ {k}]}
  IN  each[DOMAIN f2]

ASSUME Cardinality(N) > 3 * f  \* BrachaAuthenticatedRepaired.mommie:9

------------------------------------------------------------------------------
\* Principals and faults.

\* The sets of Byzantine principals that FAULTS allows.
AllowedByz == {S \in SUBSET N : Cardinality(S \cap N) <= f}

\* Whose records a quorum of n out of S can agree on: if fewer than n of S are Byzantine, an honest one has said it.
Decisive(S, n) == IF Cardinality(S \cap byz) < n THEN S \ byz ELSE S

------------------------------------------------------------------------------
\* What inputs and Byzantine nodes range over.

\* What a Byzantine node can say about Echo: the universe of the MODEL, and what it saw.
LiesEcho ==  \* BrachaAuthenticatedRepaired.mommie:16
  [v : Value] \cup {stm.rec : stm \in publishedEcho}

\* What a Byzantine node can say about Initial: the universe of the MODEL, and what it saw.
LiesInitial ==  \* BrachaAuthenticatedRepaired.mommie:15
  [v : Value] \cup {stm.rec : stm \in publishedInitial}

------------------------------------------------------------------------------
\* What is available, and what is held.

\* The statements of S that can come to n, as n holds them.
AsHeldBy(n, S) ==
  {[by |-> stm.by, mine |-> n \in stm.to, aud |-> stm.aud, rec |-> stm.rec]
     : stm \in {stm \in S : n \in stm.to \/ n \in stm.aud \/ ANYONE \in stm.aud}}

\* The Echo statements that n can cite: its own, and those of S, which it holds.
CitableEcho(n, S) == AsHeldBy(n, {stm \in publishedEcho : stm.by = n}) \cup {stm \in S : stm.by # n}

\* The citations by x of the Echo statements S, for the verifiers of x that may need them.
CitationsOfEcho(x, S) ==
  {citation \in {[to |-> receiver,
                  via |-> x,
                  stm |-> [stm EXCEPT !.mine = /\ stm.by \notin byz
                                               /\ \A original \in publishedEcho :
                                                    (/\ original.by = stm.by
                                                     /\ original.aud = stm.aud
                                                     /\ original.rec = stm.rec
                                                     /\ (x.by \in original.to) = stm.mine)
                                                    => receiver \in original.to]]
                   : receiver \in x.to, stm \in S} :
     /\ citation.to \notin {citation.via.by, citation.stm.by}
     /\ Covers(citation.stm.aud, {citation.to})
     /\ citation.to \in N \ byz
     /\ ~citation.stm.mine}

\* The Echo statements that citations promise to n.
CitedEcho(n) == {citation.stm : citation \in {citation \in citedEchoByFinal : citation.to = n}}

\* The Echo statements of S that n must remember: they are not sure for good.
FadingEcho(n, S) == {stm \in S : ~(stm.by \notin byz /\ stm.mine)}

\* The Initial statements of S that n must remember: they are not sure for good.
FadingInitial(n, S) == {stm \in S : ~(stm.by \notin byz /\ stm.mine)}

\* The Echo records that i shows to n as a verifier or an auditor, auditable by all of B.
SeenEchoAudited(n, i2, B) ==
  IF i2 \in byz
  THEN LiesEcho
  ELSE {stm.rec
          : stm \in {stm \in publishedEcho :
                       /\ stm.by = i2
                       /\ n \in stm.to \/ n \in stm.aud \/ ANYONE \in stm.aud
                       /\ Covers(stm.aud, B)}}

\* The Initial records that i shows to n as one of its verifiers.
SentInitial(n, i2) ==
  IF i2 \in byz
  THEN LiesInitial
  ELSE {stm.rec : stm \in {stm \in publishedInitial : stm.by = i2 /\ n \in stm.to}}

\* The Echo statements that n holds, or that are promised to it and so arrive.
SureEcho(n) ==
  knownEcho[n]
  \cup {[by |-> stm.by, mine |-> TRUE, aud |-> stm.aud, rec |-> stm.rec]
          : stm \in {stm \in publishedEcho : n \in stm.to}}
  \cup CitedEcho(n)

\* The Initial statements that n holds, or that are promised to it and so arrive.
SureInitial(n) ==
  knownInitial[n]
  \cup {[by |-> stm.by, mine |-> TRUE, aud |-> stm.aud, rec |-> stm.rec]
          : stm \in {stm \in publishedInitial : n \in stm.to}}

\* The Echo statements that n uses, one of them, when i shows it x; of a Byzantine node's the weakest that was asked for.
UsesEcho(n, i2, mine, B2, x) ==
  IF i2 \in byz
  THEN IF mine \/ n \in B2 \/ ANYONE \in B2
       THEN {[by |-> i2, mine |-> mine, aud |-> B2, rec |-> x]}
       ELSE {[by |-> i2, mine |-> TRUE, aud |-> B2, rec |-> x],
             [by |-> i2, mine |-> FALSE, aud |-> B2 \cup {n}, rec |-> x]}
  ELSE {[by |-> i2, mine |-> n \in stm.to, aud |-> stm.aud, rec |-> x]
          : stm \in {stm \in publishedEcho :
                       /\ stm.by = i2
                       /\ stm.rec = x
                       /\ n \in stm.to \/ (~mine /\ (n \in stm.aud \/ ANYONE \in stm.aud))
                       /\ Covers(stm.aud, B2)}}

\* The Initial statements that n uses, one of them, when i shows it x; of a Byzantine node's the weakest that was asked for.
UsesInitial(n, i2, mine, B2, x) ==
  IF i2 \in byz
  THEN IF mine \/ n \in B2 \/ ANYONE \in B2
       THEN {[by |-> i2, mine |-> mine, aud |-> B2, rec |-> x]}
       ELSE {[by |-> i2, mine |-> TRUE, aud |-> B2, rec |-> x],
             [by |-> i2, mine |-> FALSE, aud |-> B2 \cup {n}, rec |-> x]}
  ELSE {[by |-> i2, mine |-> n \in stm.to, aud |-> stm.aud, rec |-> x]
          : stm \in {stm \in publishedInitial :
                       /\ stm.by = i2
                       /\ stm.rec = x
                       /\ n \in stm.to \/ (~mine /\ (n \in stm.aud \/ ANYONE \in stm.aud))
                       /\ Covers(stm.aud, B2)}}

------------------------------------------------------------------------------
\* The first state.

Init ==
  /\ byz \in AllowedByz
  /\ sent = [self \in N \ byz |-> {}]
  /\ echoed = [self \in N \ byz |-> {}]
  /\ delivered = [self \in N \ byz |-> {}]
  /\ calls_broadcast = [self \in N \ byz |-> 0]
  /\ knownInitial = [self \in N \ byz |-> {}]
  /\ knownEcho = [self \in N \ byz |-> {}]
  /\ citedEchoByFinal = {}
  /\ publishedInitial = {}
  /\ publishedEcho = {}
  /\ publishedFinal = {}

------------------------------------------------------------------------------
\* NODE Node

Broadcast(self) ==  \* BrachaAuthenticatedRepaired.mommie:26
  /\ self \notin byz
  /\ calls_broadcast[self] < AtMost_broadcast
  /\ self = SENDER
  /\ sent[self] = {}
  /\ \E v \in Value :
       /\ calls_broadcast' = [calls_broadcast EXCEPT ![self] = @ + 1]
       /\ sent' = [sent EXCEPT ![self] = {v}]
       /\ publishedInitial' = publishedInitial
                              \cup {[by |-> self, to |-> N, aud |-> {}, rec |-> [v |-> v]]}
       /\ UNCHANGED <<byz, echoed, delivered, knownInitial, knownEcho, citedEchoByFinal,
                      publishedEcho, publishedFinal>>

EchoInitial(self) ==  \* BrachaAuthenticatedRepaired.mommie:34
  /\ self \notin byz
  /\ echoed[self] = {}
  /\ \E i \in SentInitial(self, SENDER) :
       \E used \in UsesInitial(self, SENDER, TRUE, {}, i) :
         LET heldInitial == knownInitial[self] \cup FadingInitial(self, {used})
         IN  /\ echoed' = [echoed EXCEPT ![self] = {i.v}]
             /\ publishedEcho' = publishedEcho
                                 \cup {[by |-> self, to |-> N, aud |-> N, rec |-> [v |-> i.v]]}
             /\ knownInitial' = [knownInitial EXCEPT ![self] = heldInitial]
             /\ UNCHANGED <<byz, sent, delivered, calls_broadcast, knownEcho, citedEchoByFinal,
                            publishedInitial, publishedFinal>>

Deliver(self) ==  \* BrachaAuthenticatedRepaired.mommie:42
  /\ self \notin byz
  /\ delivered[self] = {}
  /\ IsPositive(((Cardinality(N) + f) \div 2) + 1) = TRUE
  /\ \E e \in UNION {SeenEchoAudited(self, by, N)
                       : by \in Decisive(N, ((Cardinality(N) + f) \div 2) + 1)} :
       \E quorum \in {some \in SUBSET {by \in N : e \in SeenEchoAudited(self, by, N)} :
                        Cardinality(some) = ((Cardinality(N) + f) \div 2) + 1} :
         \E used \in Product([by \in quorum |-> UsesEcho(self, by, FALSE, N, e)]) :
           LET heldEcho == knownEcho[self] \cup FadingEcho(self, {used[by] : by \in quorum})
           IN  LET carrier == [by |-> self, to |-> N, aud |-> {}, rec |-> [v |-> e.v]]
                   citingEcho ==
                     CitationsOfEcho(carrier,
                                     {stm \in CitableEcho(self, heldEcho) :
                                        stm.by \in N /\ Covers(stm.aud, N) /\ stm.rec.v = e.v})
               IN  /\ delivered' = [delivered EXCEPT ![self] = {e.v}]
                   /\ citedEchoByFinal' = {citation \in citedEchoByFinal : citation.via # carrier}
                                          \cup citingEcho
                   /\ publishedFinal' = publishedFinal
                                        \cup {[by |-> self,
                                               to |-> N,
                                               aud |-> {},
                                               rec |-> [v |-> e.v]]}
                   /\ knownEcho' = [knownEcho EXCEPT ![self] = heldEcho]
                   /\ UNCHANGED <<byz, sent, echoed, calls_broadcast, knownInitial,
                                  publishedInitial, publishedEcho>>

------------------------------------------------------------------------------
\* The system.

Next ==
  \/ \E self \in N : Broadcast(self)
  \/ \E self \in N : EchoInitial(self)
  \/ \E self \in N : Deliver(self)

------------------------------------------------------------------------------
\* Fairness: no step stays pending for ever. The pending instances of a step are a set that changes when the step is taken.

\* The instances of EchoInitial that are pending at self.
Owed_EchoInitial(self) ==
  IF self \notin byz /\ echoed[self] = {}
  THEN {<<i>> : i \in {stm.rec : stm \in {stm \in SureInitial(self) : stm.by = SENDER /\ stm.mine}}}
  ELSE {}

\* The instances of Deliver that are pending at self.
Owed_Deliver(self) ==
  IF self \notin byz /\ delivered[self] = {}
  THEN IF IsPositive(((Cardinality(N) + f) \div 2) + 1)
       THEN {<<e>>
               : e \in {e \in UNION {{stm.rec
                                        : stm \in {stm \in SureEcho(self) :
                                                     stm.by = by /\ Covers(stm.aud, N)}}
                                       : by \in N} :
                          Cardinality({by \in N :
                                         e \in {stm2.rec
                                                  : stm2 \in {stm2 \in SureEcho(self) :
                                                                stm2.by = by /\ Covers(stm2.aud, N)}}})
                          >= ((Cardinality(N) + f) \div 2) + 1}}
       ELSE {}
  ELSE {}

Fair_EchoInitial ==
  \A self \in N :
    \/ []<>(Owed_EchoInitial(self) = {})
    \/ []<><<EchoInitial(self) \/ Owed_EchoInitial(self)' # Owed_EchoInitial(self)>>_vars

Fair_Deliver ==
  \A self \in N :
    \/ []<>(Owed_Deliver(self) = {})
    \/ []<><<Deliver(self) \/ Owed_Deliver(self)' # Owed_Deliver(self)>>_vars

Spec == Init /\ [][Next]_vars /\ Fair_EchoInitial /\ Fair_Deliver

------------------------------------------------------------------------------
\* Properties.

Delivery ==  \* BrachaAuthenticatedRepaired.mommie:56
  SENDER \notin byz
  => (\A p \in N :
        p \notin byz
        => (((SENDER \notin byz /\ p \notin byz) => sent[SENDER] # {})
            ~> ((SENDER \notin byz /\ p \notin byz) => delivered[p] # {})))

==============================================================================
