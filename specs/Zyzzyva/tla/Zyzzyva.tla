------------------------------- MODULE Zyzzyva -------------------------------
\* Generated from Zyzzyva.mommie. The state space is that of docs/semantics.md.
\* A published statement is a record by, to, aud, rec: issuer, verifiers, auditors, record.
EXTENDS Integers, FiniteSets, Sequences, TLC

CONSTANTS
  R,              \* ROLE Replica, Zyzzyva.mommie:5
  C,              \* ROLE Client, Zyzzyva.mommie:6
  f,              \* CONST Int, Zyzzyva.mommie:8
  Op,             \* TYPE Op
  OrderR,         \* the members of role Replica in the order of the MODEL
  Placements,     \* the sets of Byzantine principals that are tried
  AtMost_submit,  \* how often each Client.submit may be called
  Ints,           \* the integers of inputs and Byzantine nodes
  ANYONE          \* the top of the auditor sets

VARIABLES
  byz,                   \* the Byzantine principals
  open,                  \* VAR SET<Op>, Zyzzyva.mommie:51
  asked,                 \* VAR SET<Op>, Zyzzyva.mommie:52
  completed,             \* GHOST VAR SET<SEQ<Op>>, Zyzzyva.mommie:53
  calls_submit,          \* how often submit was called
  fired_Fast,            \* the instances of Fast that have fired
  fired_Slow,            \* the instances of Slow that have fired
  view,                  \* VAR Int, Zyzzyva.mommie:92
  own,                   \* VAR Response, Zyzzyva.mommie:94
  certified,             \* VAR Response, Zyzzyva.mommie:95
  fired_Lead,            \* the instances of Lead that have fired
  fired_Follow,          \* the instances of Follow that have fired
  fired_Acknowledge,     \* the instances of Acknowledge that have fired
  fired_Announce,        \* the instances of Announce that have fired
  fired_Enter,           \* the instances of Enter that have fired
  publishedRequest,      \* the Request statements of honest issuers
  publishedOrder,        \* the Order statements of honest issuers
  publishedResponse,     \* the Response statements of honest issuers
  publishedCommit,       \* the Commit statements of honest issuers
  publishedLocalCommit,  \* the LocalCommit statements of honest issuers
  publishedViewChange,   \* the ViewChange statements of honest issuers
  publishedNewView       \* the NewView statements of honest issuers

vars ==
  <<byz, open, asked, completed, calls_submit, fired_Fast, fired_Slow, view, own, certified,
    fired_Lead, fired_Follow, fired_Acknowledge, fired_Announce, fired_Enter, publishedRequest,
    publishedOrder, publishedResponse, publishedCommit, publishedLocalCommit, publishedViewChange,
    publishedNewView>>

------------------------------------------------------------------------------
\* Values.

\* A statement with auditors A is auditable by all of B.
Covers(A, B) == B \subseteq A \/ ANYONE \in A

\* A is lexicographically less than B, which has as many integers.
Precedes(A, B) ==
  CHOOSE y \in {\E i2 \in DOMAIN m : m[i2] < n2[i2] /\ (\A j \in 1..i2 - 1 : m[j] = n2[j])
                  : m \in {A}, n2 \in {B}} :
    TRUE

\* The key of A with the greatest value. None or several is an error.
Greatest(A) ==
  CHOOSE y \in {LET S == {x \in DOMAIN m : \A other \in DOMAIN m : ~Precedes(m[x], m[other])}
                IN  IF Cardinality(S) = 1
                    THEN CHOOSE x \in S : TRUE
                    ELSE Assert(FALSE,
                                <<"GREATEST: not exactly one member has the greatest key", m>>)
                  : m \in {A}} :
    TRUE

\* <<>> stands for NIL and SEQ{}, <<x>> for SOME(x) and SEQ{x}.
UpToOne(S) == {<<>>} \cup {<<x>> : x \in S}

\* A quorum has at least one member.
IsPositive(n2) == n2 > 0 \/ Assert(FALSE, <<"a quorum of this many issuers", n2>>)

\* The functions g on the domain of f with g[k] in the set f[k].
Product(f2) ==
  LET each[rest \in SUBSET (DOMAIN f2)] ==
        IF rest = {}
        THEN {<<>>}
        ELSE LET k2 == CHOOSE x \in rest : TRUE
             IN  {(k2 :> v2) @@ g2 : v2 \in f2[k2], g2 \in each[rest \ {k2}]}
  IN  each[DOMAIN f2]

Remainder(m, n2) ==
  IF n2 > 0 THEN m % n2 ELSE IF n2 < 0 THEN m % (-n2) ELSE Assert(FALSE, "division by zero")

\* The elements of S with m <= index < n, counting from 0.
Slice(S, m, n2) == SubSeq(S, IF m < 0 THEN 1 ELSE m + 1, IF n2 > Len(S) THEN Len(S) ELSE n2)

\* x, after S has been evaluated: an undefined part of S is an error even if x does not use it.
Strict(S, x) == IF S = S THEN x ELSE x

\* The one member of S; none or several is an error.
TheOnly(S) ==
  IF Cardinality(S) = 1
  THEN CHOOSE x \in S : TRUE
  ELSE Assert(FALSE, <<"CHOOSE: not exactly one member", S>>)

primary(v) == OrderR[Remainder(v, Cardinality(R)) + 1]  \* Zyzzyva.mommie:29

\* The empty history, which needs no certificate.
nothing == [v |-> 0, history |-> <<>>]  \* Zyzzyva.mommie:31

ops(h) == {h[i + 1] : i \in 0..Len(h) - 1}  \* Zyzzyva.mommie:32

isPrefix(g, h) == Slice(h, 0, Len(g)) = g  \* Zyzzyva.mommie:33

\* Ranks commit certificates: the longer wins, and then the later.
rank(a) == <<Len(a.history), a.v>>  \* Zyzzyva.mommie:36

\* The longest history that f + 1 of at most 2f + 1 replicas report. A client may have completed it on the fast path.
confirmed(lasts) ==  \* Zyzzyva.mommie:39
  LET prefixes ==
        UNION {{Slice(lasts[i].history, 0, n) : n \in 1..Len(lasts[i].history)}
                 : i \in DOMAIN lasts}
  IN  Strict(<<prefixes>>,
             LET common ==
                   {h \in prefixes :
                      Cardinality({i \in DOMAIN lasts : isPrefix(h, lasts[i].history)}) >= f + 1}
             IN  IF common = {}
                 THEN <<>>
                 ELSE TheOnly({h \in common : \A g \in common : isPrefix(g, h)}))

\* The history with which a view begins. The best certificate always wins, whatever the view of the f + 1 reports.
opening(lasts, certs) ==  \* Zyzzyva.mommie:45
  LET best == Greatest([a \in {certs[i] : i \in DOMAIN certs} |-> rank(a)])
  IN  IF isPrefix(best.history, confirmed(lasts)) THEN confirmed(lasts) ELSE best.history

ASSUME Cardinality(R) = 3 * f + 1  \* Zyzzyva.mommie:9

------------------------------------------------------------------------------
\* Principals and faults.

\* The sets of Byzantine principals that FAULTS allows.
AllowedByz == {S \in SUBSET R : Cardinality(S \cap R) <= f}

\* Whose records a quorum of n out of S can agree on: if fewer than n of S are Byzantine, an honest one has said it.
Decisive(S, n2) == IF Cardinality(S \cap byz) < n2 THEN S \ byz ELSE S

Principals == R \cup C

------------------------------------------------------------------------------
\* What inputs and Byzantine nodes range over.

\* What a Byzantine node can say about Commit: the universe of the MODEL, and what it saw.
LiesCommit ==  \* Zyzzyva.mommie:23
  [v : Ints, history : UpToOne(Op)] \cup {stm.rec : stm \in publishedCommit}

\* What a Byzantine node can say about LocalCommit: the universe of the MODEL, and what it saw.
LiesLocalCommit ==  \* Zyzzyva.mommie:24
  [v : Ints, history : UpToOne(Op)] \cup {stm.rec : stm \in publishedLocalCommit}

\* What a Byzantine node can say about NewView: the universe of the MODEL, and what it saw.
LiesNewView ==  \* Zyzzyva.mommie:27
  [v : Ints, history : UpToOne(Op)] \cup {stm.rec : stm \in publishedNewView}

\* What a Byzantine node can say about Order: the universe of the MODEL, and what it saw.
LiesOrder ==  \* Zyzzyva.mommie:20
  [v : Ints, history : UpToOne(Op)] \cup {stm.rec : stm \in publishedOrder}

\* What a Byzantine node can say about Request: the universe of the MODEL, and what it saw.
LiesRequest == [op : Op] \cup {stm.rec : stm \in publishedRequest}  \* Zyzzyva.mommie:18

\* What a Byzantine node can say about Response: the universe of the MODEL, and what it saw.
LiesResponse ==  \* Zyzzyva.mommie:22
  [v : Ints, history : UpToOne(Op)] \cup {stm.rec : stm \in publishedResponse}

\* What a Byzantine node can say about ViewChange: the universe of the MODEL, and what it saw.
LiesViewChange ==  \* Zyzzyva.mommie:26
  [v : Ints, last : LiesResponse, cert : LiesResponse] \cup {stm.rec : stm \in publishedViewChange}

------------------------------------------------------------------------------
\* What is available, and what is held.

\* The Request records that i shows to n as a verifier or an auditor, auditable by all of B.
SeenRequestAudited(n2, i2, B) ==
  IF i2 \in byz
  THEN LiesRequest
  ELSE {stm.rec
          : stm \in {stm \in publishedRequest :
                       /\ stm.by = i2
                       /\ n2 \in stm.to \/ n2 \in stm.aud \/ ANYONE \in stm.aud
                       /\ Covers(stm.aud, B)}}

\* The Response records that i shows to n as a verifier or an auditor, auditable by all of B.
SeenResponseAudited(n2, i2, B) ==
  IF i2 \in byz
  THEN LiesResponse
  ELSE {stm.rec
          : stm \in {stm \in publishedResponse :
                       /\ stm.by = i2
                       /\ n2 \in stm.to \/ n2 \in stm.aud \/ ANYONE \in stm.aud
                       /\ Covers(stm.aud, B)}}

\* The ViewChange records that i shows to n as a verifier or an auditor, auditable by all of B.
SeenViewChangeAudited(n2, i2, B) ==
  IF i2 \in byz
  THEN LiesViewChange
  ELSE {stm.rec
          : stm \in {stm \in publishedViewChange :
                       /\ stm.by = i2
                       /\ n2 \in stm.to \/ n2 \in stm.aud \/ ANYONE \in stm.aud
                       /\ Covers(stm.aud, B)}}

\* The Commit records that i shows to n as one of its verifiers.
SentCommit(n2, i2) ==
  IF i2 \in byz
  THEN LiesCommit
  ELSE {stm.rec : stm \in {stm \in publishedCommit : stm.by = i2 /\ n2 \in stm.to}}

\* The LocalCommit records that i shows to n as one of its verifiers.
SentLocalCommit(n2, i2) ==
  IF i2 \in byz
  THEN LiesLocalCommit
  ELSE {stm.rec : stm \in {stm \in publishedLocalCommit : stm.by = i2 /\ n2 \in stm.to}}

\* The NewView records that i shows to n as one of its verifiers.
SentNewView(n2, i2) ==
  IF i2 \in byz
  THEN LiesNewView
  ELSE {stm.rec : stm \in {stm \in publishedNewView : stm.by = i2 /\ n2 \in stm.to}}

\* The Order records that i shows to n as one of its verifiers.
SentOrder(n2, i2) ==
  IF i2 \in byz
  THEN LiesOrder
  ELSE {stm.rec : stm \in {stm \in publishedOrder : stm.by = i2 /\ n2 \in stm.to}}

\* The Request records that i shows to n as one of its verifiers, auditable by all of B.
SentRequestAudited(n2, i2, B) ==
  IF i2 \in byz
  THEN LiesRequest
  ELSE {stm.rec
          : stm \in {stm \in publishedRequest : stm.by = i2 /\ n2 \in stm.to /\ Covers(stm.aud, B)}}

\* The Response records that i shows to n as one of its verifiers.
SentResponse(n2, i2) ==
  IF i2 \in byz
  THEN LiesResponse
  ELSE {stm.rec : stm \in {stm \in publishedResponse : stm.by = i2 /\ n2 \in stm.to}}

\* The Response records that i shows to n as one of its verifiers, auditable by all of B.
SentResponseAudited(n2, i2, B) ==
  IF i2 \in byz
  THEN LiesResponse
  ELSE {stm.rec
          : stm \in {stm \in publishedResponse : stm.by = i2 /\ n2 \in stm.to /\ Covers(stm.aud, B)}}

\* The ViewChange records that i shows to n as one of its verifiers, auditable by all of B.
SentViewChangeAudited(n2, i2, B) ==
  IF i2 \in byz
  THEN LiesViewChange
  ELSE {stm.rec
          : stm \in {stm \in publishedViewChange :
                       stm.by = i2 /\ n2 \in stm.to /\ Covers(stm.aud, B)}}

\* The Commit records that this pattern has to try; a Byzantine node's are built field by field.
Candidates1_Commit(c, self) ==  \* Zyzzyva.mommie:121
  IF c \notin byz
  THEN SentCommit(self, c)
  ELSE LET each_k_v == {view[self]} \cap Ints
           each_k_history == UpToOne(Op)
       IN  UNION {{[v |-> k_v, history |-> k_history] : k_history \in each_k_history}
                    : k_v \in each_k_v}
           \cup {stm.rec : stm \in publishedCommit}

\* The ViewChange records that this pattern has to try; a Byzantine node's are built field by field.
Candidates2_ViewChange(by, self) ==  \* Zyzzyva.mommie:139
  IF by \notin byz
  THEN SentViewChangeAudited(self, by, R)
  ELSE LET each_w_v == {view[self]} \cap Ints
           each_w_last(w_v) == {w_last \in LiesResponse : w_last.v < w_v}
           each_w_cert(w_v) ==
             {w_cert \in LiesResponse :
                \/ w_cert = nothing
                \/ /\ w_cert.v < w_v
                   /\ IsPositive(2 * f + 1)
                   /\ Cardinality({by2 \in R : w_cert \in SeenResponseAudited(self, by2, R)})
                      >= 2 * f + 1}
       IN  UNION {UNION {{[v |-> w_v, last |-> w_last, cert |-> w_cert]
                            : w_cert \in each_w_cert(w_v)}
                           : w_last \in each_w_last(w_v)}
                    : w_v \in each_w_v}
           \cup {stm.rec : stm \in publishedViewChange}

\* The NewView records that this pattern has to try; a Byzantine node's are built field by field.
Candidates3_NewView(self) ==  \* Zyzzyva.mommie:149
  IF primary(view[self]) \notin byz
  THEN SentNewView(self, primary(view[self]))
  ELSE LET each_n_v == {view[self]} \cap Ints
           each_n_history == UpToOne(Op)
       IN  UNION {{[v |-> n_v, history |-> n_history] : n_history \in each_n_history}
                    : n_v \in each_n_v}
           \cup {stm.rec : stm \in publishedNewView}

\* The ViewChange records that this pattern has to try; a Byzantine node's are built field by field.
Candidates4_ViewChange(by, self) ==  \* Zyzzyva.mommie:150
  IF by \notin byz
  THEN SeenViewChangeAudited(self, by, {self})
  ELSE LET each_w_v == {view[self]} \cap Ints
           each_w_last(w_v) == {w_last \in LiesResponse : w_last.v < w_v}
           each_w_cert(w_v) ==
             {w_cert \in LiesResponse :
                \/ w_cert = nothing
                \/ /\ w_cert.v < w_v
                   /\ IsPositive(2 * f + 1)
                   /\ Cardinality({by2 \in R : w_cert \in SeenResponseAudited(self, by2, R)})
                      >= 2 * f + 1}
       IN  UNION {UNION {{[v |-> w_v, last |-> w_last, cert |-> w_cert]
                            : w_cert \in each_w_cert(w_v)}
                           : w_last \in each_w_last(w_v)}
                    : w_v \in each_w_v}
           \cup {stm2.rec : stm2 \in publishedViewChange}

------------------------------------------------------------------------------
\* The first state.

Init ==
  /\ byz \in Placements
  /\ open = [self \in C \ byz |-> {}]
  /\ asked = [self \in C \ byz |-> {}]
  /\ completed = [self \in C \ byz |-> {}]
  /\ calls_submit = [self \in C \ byz |-> 0]
  /\ fired_Fast = [self \in C \ byz |-> {}]
  /\ fired_Slow = [self \in C \ byz |-> {}]
  /\ view = [self \in R \ byz |-> 0]
  /\ own = [self \in R \ byz |-> nothing]
  /\ certified = [self \in R \ byz |-> nothing]
  /\ fired_Lead = [self \in R \ byz |-> {}]
  /\ fired_Follow = [self \in R \ byz |-> {}]
  /\ fired_Acknowledge = [self \in R \ byz |-> {}]
  /\ fired_Announce = [self \in R \ byz |-> {}]
  /\ fired_Enter = [self \in R \ byz |-> {}]
  /\ publishedRequest = {}
  /\ publishedOrder = {}
  /\ publishedResponse = {}
  /\ publishedCommit = {}
  /\ publishedLocalCommit = {}
  /\ publishedViewChange = {}
  /\ publishedNewView = {}

------------------------------------------------------------------------------
\* NODE Client

Submit(self) ==  \* Zyzzyva.mommie:65
  /\ self \notin byz
  /\ calls_submit[self] < AtMost_submit
  /\ \E op \in Op :
       /\ op \notin asked[self]
       /\ calls_submit' = [calls_submit EXCEPT ![self] = @ + 1]
       /\ open' = [open EXCEPT ![self] = @ \cup {op}]
       /\ asked' = [asked EXCEPT ![self] = @ \cup {op}]
       /\ publishedRequest' = publishedRequest
                              \cup {[by |-> self, to |-> R, aud |-> R, rec |-> [op |-> op]]}
       /\ UNCHANGED <<byz, completed, fired_Fast, fired_Slow, view, own, certified, fired_Lead,
                      fired_Follow, fired_Acknowledge, fired_Announce, fired_Enter, publishedOrder,
                      publishedResponse, publishedCommit, publishedLocalCommit, publishedViewChange,
                      publishedNewView>>

Fast(self) ==  \* Zyzzyva.mommie:74
  /\ self \notin byz
  /\ IsPositive(3 * f + 1) = TRUE
  /\ \E s \in UNION {SentResponse(self, by) : by \in Decisive(R, 3 * f + 1)} :
       /\ Cardinality({by \in R : s \in SentResponse(self, by)}) >= 3 * f + 1
       /\ <<s>> \notin fired_Fast[self]
       /\ ops(s.history) \cap open[self] # {}
       /\ LET h == s.history
          IN  /\ \A i \in 0..Len(h) - 1 :
                   LET taken == h[i + 1] \in open[self]
                   IN  IF taken => h[i + 1] = h[i + 1] THEN TRUE ELSE TRUE
              /\ fired_Fast' = [fired_Fast EXCEPT ![self] = @ \cup {<<s>>}]
              /\ open' = [open EXCEPT ![self] = @ \ ops(h)]
              /\ completed' = [completed EXCEPT ![self] = @ \cup {h}]
              /\ UNCHANGED <<byz, asked, calls_submit, fired_Slow, view, own, certified, fired_Lead,
                             fired_Follow, fired_Acknowledge, fired_Announce, fired_Enter,
                             publishedRequest, publishedOrder, publishedResponse, publishedCommit,
                             publishedLocalCommit, publishedViewChange, publishedNewView>>

Certify(self) ==  \* Zyzzyva.mommie:79
  /\ self \notin byz
  /\ IsPositive(2 * f + 1) = TRUE
  /\ \E s \in UNION {SentResponseAudited(self, by, R) : by \in Decisive(R, 2 * f + 1)} :
       /\ Cardinality({by \in R : s \in SentResponseAudited(self, by, R)}) >= 2 * f + 1
       /\ ops(s.history) \cap open[self] # {}
       /\ publishedCommit' = publishedCommit
                             \cup {[by |-> self,
                                    to |-> R,
                                    aud |-> {},
                                    rec |-> [v |-> s.v, history |-> s.history]]}
       /\ UNCHANGED <<byz, open, asked, completed, calls_submit, fired_Fast, fired_Slow, view, own,
                      certified, fired_Lead, fired_Follow, fired_Acknowledge, fired_Announce,
                      fired_Enter, publishedRequest, publishedOrder, publishedResponse,
                      publishedLocalCommit, publishedViewChange, publishedNewView>>

Slow(self) ==  \* Zyzzyva.mommie:85
  /\ self \notin byz
  /\ IsPositive(2 * f + 1) = TRUE
  /\ \E k \in UNION {SentLocalCommit(self, by) : by \in Decisive(R, 2 * f + 1)} :
       /\ Cardinality({by \in R : k \in SentLocalCommit(self, by)}) >= 2 * f + 1
       /\ <<k>> \notin fired_Slow[self]
       /\ ops(k.history) \cap open[self] # {}
       /\ LET h == k.history
          IN  /\ \A i \in 0..Len(h) - 1 :
                   LET taken == h[i + 1] \in open[self]
                   IN  IF taken => h[i + 1] = h[i + 1] THEN TRUE ELSE TRUE
              /\ fired_Slow' = [fired_Slow EXCEPT ![self] = @ \cup {<<k>>}]
              /\ open' = [open EXCEPT ![self] = @ \ ops(h)]
              /\ completed' = [completed EXCEPT ![self] = @ \cup {h}]
              /\ UNCHANGED <<byz, asked, calls_submit, fired_Fast, view, own, certified, fired_Lead,
                             fired_Follow, fired_Acknowledge, fired_Announce, fired_Enter,
                             publishedRequest, publishedOrder, publishedResponse, publishedCommit,
                             publishedLocalCommit, publishedViewChange, publishedNewView>>

------------------------------------------------------------------------------
\* NODE Replica

isProved(self, w) ==  \* Zyzzyva.mommie:97
  /\ w.last.v < w.v
  /\ \/ w.cert = nothing
     \/ /\ w.cert.v < w.v
        /\ IsPositive(2 * f + 1)
        /\ LET rec == w.cert
           IN  Cardinality({by \in R : rec \in SeenResponseAudited(self, by, R)}) >= 2 * f + 1

Lead(self) ==  \* Zyzzyva.mommie:105
  /\ self \notin byz
  /\ \E req \in UNION {SentRequestAudited(self, by, R) : by \in Principals} :
       \E v \in {view[self]} :
         /\ <<req, v>> \notin fired_Lead[self]
         /\ primary(v) = self
         /\ own[self].v = v
         /\ req.op \notin ops(own[self].history)
         /\ LET h == Append(own[self].history, req.op)
                taken == Len(h) > 0
                own1 == [v |-> view[self], history |-> h]
                own12 == IF taken THEN own1 ELSE [v |-> view[self], history |-> h]
            IN  /\ fired_Lead' = [fired_Lead EXCEPT ![self] = @ \cup {<<req, v>>}]
                /\ own' = [own EXCEPT ![self] = own12]
                /\ publishedOrder' = publishedOrder
                                     \cup {[by |-> self,
                                            to |-> R,
                                            aud |-> {},
                                            rec |-> [v |-> v, history |-> own12.history]]}
                /\ publishedResponse' = (IF taken
                                         THEN publishedResponse
                                              \cup {[by |-> self, to |-> C, aud |-> R, rec |-> own1]}
                                         ELSE publishedResponse)
                /\ UNCHANGED <<byz, open, asked, completed, calls_submit, fired_Fast, fired_Slow,
                               view, certified, fired_Follow, fired_Acknowledge, fired_Announce,
                               fired_Enter, publishedRequest, publishedCommit, publishedLocalCommit,
                               publishedViewChange, publishedNewView>>

Follow(self) ==  \* Zyzzyva.mommie:114
  /\ self \notin byz
  /\ own[self].v = view[self]
  /\ \E req \in UNION {SeenRequestAudited(self, by, R) : by \in Principals} :
       /\ primary(view[self]) = primary(view[self])
       /\ LET o == [v |-> view[self], history |-> Append(own[self].history, req.op)]
          IN  /\ o \in SentOrder(self, primary(view[self]))
              /\ <<req, o>> \notin fired_Follow[self]
              /\ req.op \notin ops(own[self].history)
              /\ LET h == o.history
                     taken == Len(h) > 0
                     own1 == [v |-> view[self], history |-> h]
                 IN  /\ fired_Follow' = [fired_Follow EXCEPT ![self] = @ \cup {<<req, o>>}]
                     /\ own' = [own EXCEPT ![self] = IF taken
                                                     THEN own1
                                                     ELSE [v |-> view[self], history |-> h]]
                     /\ publishedResponse' = (IF taken
                                              THEN publishedResponse
                                                   \cup {[by |-> self,
                                                          to |-> C,
                                                          aud |-> R,
                                                          rec |-> own1]}
                                              ELSE publishedResponse)
                     /\ UNCHANGED <<byz, open, asked, completed, calls_submit, fired_Fast,
                                    fired_Slow, view, certified, fired_Lead, fired_Acknowledge,
                                    fired_Announce, fired_Enter, publishedRequest, publishedOrder,
                                    publishedCommit, publishedLocalCommit, publishedViewChange,
                                    publishedNewView>>

Acknowledge(self) ==  \* Zyzzyva.mommie:120
  /\ self \notin byz
  /\ own[self].v = view[self]
  /\ \E c \in C :
       \E k \in Candidates1_Commit(c, self) :
         /\ k.v = view[self]
         /\ IsPositive(2 * f + 1) = TRUE
         /\ (LET rec == [v |-> k.v, history |-> k.history]
             IN  /\ Cardinality({by \in R : rec \in SeenResponseAudited(self, by, R)}) >= 2 * f + 1
                 /\ <<c, k>> \notin fired_Acknowledge[self]
                 /\ isPrefix(k.history, own[self].history))
            = TRUE
         /\ LET taken == Precedes(rank(certified[self]), rank([v |-> k.v, history |-> k.history]))
            IN  /\ fired_Acknowledge' = [fired_Acknowledge EXCEPT ![self] = @ \cup {<<c, k>>}]
                /\ certified' = [certified EXCEPT ![self] = IF taken
                                                            THEN [v |-> k.v, history |-> k.history]
                                                            ELSE @]
                /\ publishedLocalCommit' = publishedLocalCommit
                                           \cup {[by |-> self,
                                                  to |-> {c},
                                                  aud |-> {},
                                                  rec |-> [v |-> k.v, history |-> k.history]]}
                /\ UNCHANGED <<byz, open, asked, completed, calls_submit, fired_Fast, fired_Slow,
                               view, own, fired_Lead, fired_Follow, fired_Announce, fired_Enter,
                               publishedRequest, publishedOrder, publishedResponse, publishedCommit,
                               publishedViewChange, publishedNewView>>

Leave(self) ==  \* Zyzzyva.mommie:129
  /\ self \notin byz
  /\ \E v \in {view[self]} :
       LET view1 == v + 1
       IN  /\ view' = [view EXCEPT ![self] = view1]
           /\ publishedViewChange' = publishedViewChange
                                     \cup {[by |-> self,
                                            to |-> {primary(view1)},
                                            aud |-> R,
                                            rec |-> [v |-> view1,
                                                     last |-> own[self],
                                                     cert |-> certified[self]]]}
           /\ UNCHANGED <<byz, open, asked, completed, calls_submit, fired_Fast, fired_Slow, own,
                          certified, fired_Lead, fired_Follow, fired_Acknowledge, fired_Announce,
                          fired_Enter, publishedRequest, publishedOrder, publishedResponse,
                          publishedCommit, publishedLocalCommit, publishedNewView>>

Announce(self) ==  \* Zyzzyva.mommie:138
  /\ self \notin byz
  /\ own[self].v < view[self]
  /\ IsPositive(2 * f + 1) = TRUE
  /\ LET w == [v |-> view[self]]
     IN  /\ (\E by \in Decisive(R, 2 * f + 1) :
               {rec \in Candidates2_ViewChange(by, self) :
                  rec.v = view[self] /\ isProved(self, rec)}
               # {})
            = TRUE
         /\ \E q \in {some \in SUBSET {by \in R :
                                         {rec \in Candidates2_ViewChange(by, self) :
                                            rec.v = view[self] /\ isProved(self, rec)}
                                         # {}} :
                        Cardinality(some) = 2 * f + 1} :
              \E said \in Product([by \in q |->
                                     {[last |-> rec.last, cert |-> rec.cert]
                                        : rec \in {rec \in Candidates2_ViewChange(by, self) :
                                                     rec.v = view[self] /\ isProved(self, rec)}}]) :
                LET lasts == [by \in q |-> said[by].last]
                IN  LET certs == [by \in q |-> said[by].cert]
                    IN  /\ <<w>> \notin fired_Announce[self]
                        /\ primary(view[self]) = self
                        /\ LET h == opening(lasts, certs)
                               taken == Len(h) > 0
                               own1 == [v |-> view[self], history |-> h]
                               own12 == IF taken THEN own1 ELSE [v |-> view[self], history |-> h]
                           IN  /\ fired_Announce' = [fired_Announce EXCEPT ![self] = @ \cup {<<w>>}]
                               /\ own' = [own EXCEPT ![self] = own12]
                               /\ publishedNewView' = publishedNewView
                                                      \cup {[by |-> self,
                                                             to |-> R,
                                                             aud |-> {},
                                                             rec |-> [v |-> view[self],
                                                                      history |-> own12.history]]}
                               /\ publishedResponse' = (IF taken
                                                        THEN publishedResponse
                                                             \cup {[by |-> self,
                                                                    to |-> C,
                                                                    aud |-> R,
                                                                    rec |-> own1]}
                                                        ELSE publishedResponse)
                               /\ UNCHANGED <<byz, open, asked, completed, calls_submit, fired_Fast,
                                              fired_Slow, view, certified, fired_Lead, fired_Follow,
                                              fired_Acknowledge, fired_Enter, publishedRequest,
                                              publishedOrder, publishedCommit, publishedLocalCommit,
                                              publishedViewChange>>

Enter(self) ==  \* Zyzzyva.mommie:148
  /\ self \notin byz
  /\ own[self].v < view[self]
  /\ primary(view[self]) = primary(view[self])
  /\ \E n \in Candidates3_NewView(self) :
       /\ n.v = view[self]
       /\ IsPositive(2 * f + 1) = TRUE
       /\ LET w == [v |-> view[self]]
          IN  /\ (\E by \in Decisive(R, 2 * f + 1) :
                    {rec \in Candidates4_ViewChange(by, self) :
                       rec.v = view[self] /\ isProved(self, rec)}
                    # {})
                 = TRUE
              /\ \E q \in {some \in SUBSET {by \in R :
                                              {rec \in Candidates4_ViewChange(by, self) :
                                                 rec.v = view[self] /\ isProved(self, rec)}
                                              # {}} :
                             Cardinality(some) = 2 * f + 1} :
                   \E said \in Product([by \in q |->
                                          {[last |-> rec.last, cert |-> rec.cert]
                                             : rec \in {rec \in Candidates4_ViewChange(by, self) :
                                                          rec.v = view[self] /\ isProved(self, rec)}}]) :
                     LET lasts == [by \in q |-> said[by].last]
                     IN  LET certs == [by \in q |-> said[by].cert]
                         IN  /\ <<n, w>> \notin fired_Enter[self]
                             /\ n.history = opening(lasts, certs)
                             /\ LET h == n.history
                                    taken == Len(h) > 0
                                    own1 == [v |-> view[self], history |-> h]
                                IN  /\ fired_Enter' = [fired_Enter EXCEPT ![self] = @
                                                                                    \cup {<<n, w>>}]
                                    /\ own' = [own EXCEPT ![self] = IF taken
                                                                    THEN own1
                                                                    ELSE [v |-> view[self],
                                                                          history |-> h]]
                                    /\ publishedResponse' = (IF taken
                                                             THEN publishedResponse
                                                                  \cup {[by |-> self,
                                                                         to |-> C,
                                                                         aud |-> R,
                                                                         rec |-> own1]}
                                                             ELSE publishedResponse)
                                    /\ UNCHANGED <<byz, open, asked, completed, calls_submit,
                                                   fired_Fast, fired_Slow, view, certified,
                                                   fired_Lead, fired_Follow, fired_Acknowledge,
                                                   fired_Announce, publishedRequest, publishedOrder,
                                                   publishedCommit, publishedLocalCommit,
                                                   publishedViewChange, publishedNewView>>

------------------------------------------------------------------------------
\* The system.

Next ==
  \/ \E self \in C : Submit(self)
  \/ \E self \in C : Fast(self)
  \/ \E self \in C : Certify(self)
  \/ \E self \in C : Slow(self)
  \/ \E self \in R : Lead(self)
  \/ \E self \in R : Follow(self)
  \/ \E self \in R : Acknowledge(self)
  \/ \E self \in R : Leave(self)
  \/ \E self \in R : Announce(self)
  \/ \E self \in R : Enter(self)

Spec == Init /\ [][Next]_vars

------------------------------------------------------------------------------
\* Properties.

\* Of two histories that clients have completed, one is a prefix of the other.
Agreement ==  \* Zyzzyva.mommie:156
  \A c \in C, d \in C : \A g \in completed[c], h \in completed[d] : isPrefix(g, h) \/ isPrefix(h, g)

==============================================================================
