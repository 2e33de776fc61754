----------------------- MODULE ViewstampedReplication ------------------------
\* Generated from ViewstampedReplication.mommie. The state space is that of docs/semantics.md.
\* A published statement is a record by, to, aud, rec: issuer, verifiers, auditors, record.
EXTENDS Integers, FiniteSets, Sequences, TLC

CONSTANTS
  R,                  \* ROLE Replica, ViewstampedReplication.mommie:4
  f,                  \* CONST Int, ViewstampedReplication.mommie:6
  maxView,            \* CONST Int, ViewstampedReplication.mommie:8
  Op,                 \* TYPE Op
  OrderR,             \* the members of role Replica in the order of the MODEL
  AtMost_request(_),  \* how often each Replica.request may be called
  ANYONE              \* the top of the auditor sets

VARIABLES
  lives,                      \* STABLE VAR Int, ViewstampedReplication.mommie:31
  view,                       \* STABLE VAR Int, ViewstampedReplication.mommie:32
  status,                     \* VAR Status, ViewstampedReplication.mommie:33
  lastNormal,                 \* VAR Int, ViewstampedReplication.mommie:35
  log,                        \* VAR SEQ<Op>, ViewstampedReplication.mommie:36
  committed,                  \* GHOST VAR SET<(Int, SEQ<Op>)>, ViewstampedReplication.mommie:38
  started,                    \* whether INIT of Replica has run
  calls_request,              \* how often request was called
  fired_Accept,               \* the instances of Accept that have fired
  fired_Commit,               \* the instances of Commit that have fired
  fired_Suspect,              \* the instances of Suspect that have fired
  fired_Join,                 \* the instances of Join that have fired
  fired_Report,               \* the instances of Report that have fired
  fired_Lead,                 \* the instances of Lead that have fired
  fired_Follow,               \* the instances of Follow that have fired
  fired_Respond,              \* the instances of Respond that have fired
  restarts,                   \* how many restarts there have been
  publishedPrepare,           \* the Prepare statements of honest issuers
  publishedPrepareOk,         \* the PrepareOk statements of honest issuers
  publishedStartViewChange,   \* the StartViewChange statements of honest issuers
  publishedDoViewChange,      \* the DoViewChange statements of honest issuers
  publishedStartView,         \* the StartView statements of honest issuers
  publishedRecovery,          \* the Recovery statements of honest issuers
  publishedRecoveryResponse   \* the RecoveryResponse statements of honest issuers

vars ==
  <<lives, view, status, lastNormal, log, committed, started, calls_request, fired_Accept,
    fired_Commit, fired_Suspect, fired_Join, fired_Report, fired_Lead, fired_Follow, fired_Respond,
    restarts, publishedPrepare, publishedPrepareOk, publishedStartViewChange, publishedDoViewChange,
    publishedStartView, publishedRecovery, publishedRecoveryResponse>>

------------------------------------------------------------------------------
\* Values.

\* A is lexicographically less than B, which has as many integers.
Precedes(A, B) ==
  CHOOSE y \in {\E i2 \in DOMAIN m : m[i2] < n[i2] /\ (\A j \in 1..i2 - 1 : m[j] = n[j])
                  : m \in {A}, n \in {B}} :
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

Max(S) == CHOOSE x \in S : \A y \in S : x >= y

\* A quorum has at least one member.
IsPositive(n) == n > 0 \/ Assert(FALSE, <<"a quorum of this many issuers", n>>)

\* The functions g on the domain of f with g[k] in the set f[k].
Product(f2) ==
  LET each[rest \in SUBSET (DOMAIN f2)] ==
        IF rest = {}
        THEN {<<>>}
        ELSE LET k2 == CHOOSE x \in rest : TRUE
             IN  {(k2 :> v2) @@ g : v2 \in f2[k2], g \in each[rest \ {k2}]}
  IN  each[DOMAIN f2]

Remainder(m, n) ==
  IF n > 0 THEN m % n ELSE IF n < 0 THEN m % (-n) ELSE Assert(FALSE, "division by zero")

\* The elements of S with m <= index < n, counting from 0.
Slice(S, m, n) == SubSeq(S, IF m < 0 THEN 1 ELSE m + 1, IF n > Len(S) THEN Len(S) ELSE n)

primary(v) == OrderR[Remainder(v, Cardinality(R)) + 1]  \* ViewstampedReplication.mommie:27

ASSUME f >= 1 /\ Cardinality(R) = 2 * f + 1  \* ViewstampedReplication.mommie:9

------------------------------------------------------------------------------
\* Principals and faults.

Principals == R

------------------------------------------------------------------------------
\* What is available, and what is held.

\* The DoViewChange records that i shows to n as one of its verifiers.
SentDoViewChange(n, i2) ==
  {stm.rec : stm \in {stm \in publishedDoViewChange : stm.by = i2 /\ n \in stm.to}}

\* The Prepare records that i shows to n as one of its verifiers.
SentPrepare(n, i2) == {stm.rec : stm \in {stm \in publishedPrepare : stm.by = i2 /\ n \in stm.to}}

\* The PrepareOk records that i shows to n as one of its verifiers.
SentPrepareOk(n, i2) ==
  {stm.rec : stm \in {stm \in publishedPrepareOk : stm.by = i2 /\ n \in stm.to}}

\* The Recovery records that i shows to n as one of its verifiers.
SentRecovery(n, i2) == {stm.rec : stm \in {stm \in publishedRecovery : stm.by = i2 /\ n \in stm.to}}

\* The RecoveryResponse records that i shows to n as one of its verifiers.
SentRecoveryResponse(n, i2) ==
  {stm.rec : stm \in {stm \in publishedRecoveryResponse : stm.by = i2 /\ n \in stm.to}}

\* The StartView records that i shows to n as one of its verifiers.
SentStartView(n, i2) ==
  {stm.rec : stm \in {stm \in publishedStartView : stm.by = i2 /\ n \in stm.to}}

\* The StartViewChange records that i shows to n as one of its verifiers.
SentStartViewChange(n, i2) ==
  {stm.rec : stm \in {stm \in publishedStartViewChange : stm.by = i2 /\ n \in stm.to}}

------------------------------------------------------------------------------
\* The first state.

Init ==
  /\ lives = [self \in R |-> 0]
  /\ view = [self \in R |-> 0]
  /\ status = [self \in R |-> "Recovering"]
  /\ lastNormal = [self \in R |-> 0]
  /\ log = [self \in R |-> <<>>]
  /\ committed = [self \in R |-> {}]
  /\ started = [self \in R |-> FALSE]
  /\ calls_request = [self \in R |-> 0]
  /\ fired_Accept = [self \in R |-> {}]
  /\ fired_Commit = [self \in R |-> {}]
  /\ fired_Suspect = [self \in R |-> {}]
  /\ fired_Join = [self \in R |-> {}]
  /\ fired_Report = [self \in R |-> {}]
  /\ fired_Lead = [self \in R |-> {}]
  /\ fired_Follow = [self \in R |-> {}]
  /\ fired_Respond = [self \in R |-> {}]
  /\ restarts = 0
  /\ publishedPrepare = {}
  /\ publishedPrepareOk = {}
  /\ publishedStartViewChange = {}
  /\ publishedDoViewChange = {}
  /\ publishedStartView = {}
  /\ publishedRecovery = {}
  /\ publishedRecoveryResponse = {}

------------------------------------------------------------------------------
\* NODE Replica

StartReplica(self) ==  \* ViewstampedReplication.mommie:29
  /\ ~started[self]
  /\ LET taken == lives[self] = 0
     IN  /\ started' = [started EXCEPT ![self] = TRUE]
         /\ lives' = [lives EXCEPT ![self] = @ + 1]
         /\ status' = [status EXCEPT ![self] = IF taken THEN "Normal" ELSE @]
         /\ publishedRecovery' = (IF taken
                                  THEN publishedRecovery
                                  ELSE publishedRecovery
                                       \cup {[by |-> self,
                                              to |-> R \ {self},
                                              aud |-> {},
                                              rec |-> [nonce |-> lives[self]]]})
         /\ UNCHANGED <<view, lastNormal, log, committed, calls_request, fired_Accept, fired_Commit,
                        fired_Suspect, fired_Join, fired_Report, fired_Lead, fired_Follow,
                        fired_Respond, restarts, publishedPrepare, publishedPrepareOk,
                        publishedStartViewChange, publishedDoViewChange, publishedStartView,
                        publishedRecoveryResponse>>

Propose(self) ==  \* ViewstampedReplication.mommie:62
  /\ started[self]
  /\ calls_request[self] < AtMost_request(self)
  /\ status[self] = "Normal"
  /\ \E op \in Op :
       /\ primary(view[self]) = self
       /\ LET log1 == Append(log[self], op)
          IN  /\ calls_request' = [calls_request EXCEPT ![self] = @ + 1]
              /\ log' = [log EXCEPT ![self] = log1]
              /\ publishedPrepare' = publishedPrepare
                                     \cup {[by |-> self,
                                            to |-> R \ {self},
                                            aud |-> {},
                                            rec |-> [v |-> view[self], n |-> Len(log1), op |-> op]]}
              /\ UNCHANGED <<lives, view, status, lastNormal, committed, started, fired_Accept,
                             fired_Commit, fired_Suspect, fired_Join, fired_Report, fired_Lead,
                             fired_Follow, fired_Respond, restarts, publishedPrepareOk,
                             publishedStartViewChange, publishedDoViewChange, publishedStartView,
                             publishedRecovery, publishedRecoveryResponse>>

Accept(self) ==  \* ViewstampedReplication.mommie:70
  /\ started[self]
  /\ status[self] = "Normal"
  /\ \E p \in UNION {SentPrepare(self, by) : by \in Principals} :
       /\ p \in SentPrepare(self, primary(p.v))
       /\ <<p>> \notin fired_Accept[self]
       /\ p.v = view[self]
       /\ p.n = Len(log[self]) + 1
       /\ fired_Accept' = [fired_Accept EXCEPT ![self] = @ \cup {<<p>>}]
       /\ log' = [log EXCEPT ![self] = Append(@, p.op)]
       /\ publishedPrepareOk' = publishedPrepareOk
                                \cup {[by |-> self,
                                       to |-> {primary(view[self])},
                                       aud |-> {},
                                       rec |-> [v |-> view[self], n |-> p.n]]}
       /\ UNCHANGED <<lives, view, status, lastNormal, committed, started, calls_request,
                      fired_Commit, fired_Suspect, fired_Join, fired_Report, fired_Lead,
                      fired_Follow, fired_Respond, restarts, publishedPrepare,
                      publishedStartViewChange, publishedDoViewChange, publishedStartView,
                      publishedRecovery, publishedRecoveryResponse>>

Commit(self) ==  \* ViewstampedReplication.mommie:78
  /\ started[self]
  /\ status[self] = "Normal"
  /\ IsPositive(f) = TRUE
  /\ \E k \in UNION {SentPrepareOk(self, by) : by \in R} :
       /\ Cardinality({by \in R : k \in SentPrepareOk(self, by)}) >= f
       /\ <<k>> \notin fired_Commit[self]
       /\ k.v = view[self]
       /\ fired_Commit' = [fired_Commit EXCEPT ![self] = @ \cup {<<k>>}]
       /\ committed' = [committed EXCEPT ![self] = @ \cup {<<k.v, Slice(log[self], 0, k.n)>>}]
       /\ UNCHANGED <<lives, view, status, lastNormal, log, started, calls_request, fired_Accept,
                      fired_Suspect, fired_Join, fired_Report, fired_Lead, fired_Follow,
                      fired_Respond, restarts, publishedPrepare, publishedPrepareOk,
                      publishedStartViewChange, publishedDoViewChange, publishedStartView,
                      publishedRecovery, publishedRecoveryResponse>>

Suspect(self) ==  \* ViewstampedReplication.mommie:88
  /\ started[self]
  /\ status[self] # "Recovering"
  /\ \E v \in {view[self]} :
       /\ <<v>> \notin fired_Suspect[self]
       /\ primary(v) # self
       /\ v < maxView
       /\ LET v_2 == v + 1
          IN  /\ fired_Suspect' = [fired_Suspect EXCEPT ![self] = @ \cup {<<v>>}]
              /\ view' = [view EXCEPT ![self] = v_2]
              /\ status' = [status EXCEPT ![self] = "Changing"]
              /\ publishedStartViewChange' = publishedStartViewChange
                                             \cup {[by |-> self,
                                                    to |-> R \ {self},
                                                    aud |-> {},
                                                    rec |-> [v |-> v_2]]}
              /\ UNCHANGED <<lives, lastNormal, log, committed, started, calls_request,
                             fired_Accept, fired_Commit, fired_Join, fired_Report, fired_Lead,
                             fired_Follow, fired_Respond, restarts, publishedPrepare,
                             publishedPrepareOk, publishedDoViewChange, publishedStartView,
                             publishedRecovery, publishedRecoveryResponse>>

Join(self) ==  \* ViewstampedReplication.mommie:94
  /\ started[self]
  /\ status[self] # "Recovering"
  /\ \E s \in UNION {SentStartViewChange(self, by) : by \in R} :
       /\ Cardinality({by \in R : s \in SentStartViewChange(self, by)}) >= 1
       /\ <<s>> \notin fired_Join[self]
       /\ s.v > view[self]
       /\ LET v == s.v
          IN  /\ fired_Join' = [fired_Join EXCEPT ![self] = @ \cup {<<s>>}]
              /\ view' = [view EXCEPT ![self] = v]
              /\ status' = [status EXCEPT ![self] = "Changing"]
              /\ publishedStartViewChange' = publishedStartViewChange
                                             \cup {[by |-> self,
                                                    to |-> R \ {self},
                                                    aud |-> {},
                                                    rec |-> [v |-> v]]}
              /\ UNCHANGED <<lives, lastNormal, log, committed, started, calls_request,
                             fired_Accept, fired_Commit, fired_Suspect, fired_Report, fired_Lead,
                             fired_Follow, fired_Respond, restarts, publishedPrepare,
                             publishedPrepareOk, publishedDoViewChange, publishedStartView,
                             publishedRecovery, publishedRecoveryResponse>>

Report(self) ==  \* ViewstampedReplication.mommie:99
  /\ started[self]
  /\ status[self] = "Changing"
  /\ IsPositive(f) = TRUE
  /\ \E s \in UNION {SentStartViewChange(self, by) : by \in R} :
       /\ Cardinality({by \in R : s \in SentStartViewChange(self, by)}) >= f
       /\ <<s>> \notin fired_Report[self]
       /\ s.v = view[self]
       /\ fired_Report' = [fired_Report EXCEPT ![self] = @ \cup {<<s>>}]
       /\ publishedDoViewChange' = publishedDoViewChange
                                   \cup {[by |-> self,
                                          to |-> {primary(view[self])},
                                          aud |-> {},
                                          rec |-> [v |-> view[self],
                                                   normal |-> lastNormal[self],
                                                   ops |-> log[self]]]}
       /\ UNCHANGED <<lives, view, status, lastNormal, log, committed, started, calls_request,
                      fired_Accept, fired_Commit, fired_Suspect, fired_Join, fired_Lead,
                      fired_Follow, fired_Respond, restarts, publishedPrepare, publishedPrepareOk,
                      publishedStartViewChange, publishedStartView, publishedRecovery,
                      publishedRecoveryResponse>>

\* The new log is the longest of those with the latest normal view.
Lead(self) ==  \* ViewstampedReplication.mommie:105
  /\ started[self]
  /\ status[self] = "Changing"
  /\ IsPositive(f + 1) = TRUE
  /\ \E d \in {[v |-> rec.v] : rec \in UNION {SentDoViewChange(self, by) : by \in R}} :
       \E q \in {some \in SUBSET {by \in R :
                                    {rec \in SentDoViewChange(self, by) : rec.v = d.v} # {}} :
                   Cardinality(some) = f + 1} :
         \E said \in Product([by \in q |->
                                {[normal |-> rec.normal, ops |-> rec.ops]
                                   : rec \in {rec \in SentDoViewChange(self, by) : rec.v = d.v}}]) :
           LET normals == [by \in q |-> said[by].normal]
           IN  LET logs == [by \in q |-> said[by].ops]
               IN  /\ <<d>> \notin fired_Lead[self]
                   /\ d.v = view[self]
                   /\ self \in q
                   /\ LET v == view[self]
                          ops ==
                            Greatest([r \in {<<normals[i], logs[i]>> : i \in q} |->
                                        <<r[1], Len(r[2])>>])[2]
                      IN  /\ fired_Lead' = [fired_Lead EXCEPT ![self] = @ \cup {<<d>>}]
                          /\ view' = [view EXCEPT ![self] = v]
                          /\ status' = [status EXCEPT ![self] = "Normal"]
                          /\ lastNormal' = [lastNormal EXCEPT ![self] = v]
                          /\ log' = [log EXCEPT ![self] = ops]
                          /\ publishedStartView' = publishedStartView
                                                   \cup {[by |-> self,
                                                          to |-> R \ {self},
                                                          aud |-> {},
                                                          rec |-> [v |-> v, ops |-> ops]]}
                          /\ UNCHANGED <<lives, committed, started, calls_request, fired_Accept,
                                         fired_Commit, fired_Suspect, fired_Join, fired_Report,
                                         fired_Follow, fired_Respond, restarts, publishedPrepare,
                                         publishedPrepareOk, publishedStartViewChange,
                                         publishedDoViewChange, publishedRecovery,
                                         publishedRecoveryResponse>>

Follow(self) ==  \* ViewstampedReplication.mommie:113
  /\ started[self]
  /\ \E s \in UNION {SentStartView(self, by) : by \in Principals} :
       /\ s \in SentStartView(self, primary(s.v))
       /\ <<s>> \notin fired_Follow[self]
       /\ (\/ status[self] # "Recovering" /\ s.v > view[self]
           \/ status[self] = "Changing" /\ s.v = view[self])
          = TRUE
       /\ LET v == s.v
              ops == s.ops
              taken == Len(ops) > 0
          IN  /\ fired_Follow' = [fired_Follow EXCEPT ![self] = @ \cup {<<s>>}]
              /\ view' = [view EXCEPT ![self] = v]
              /\ status' = [status EXCEPT ![self] = "Normal"]
              /\ lastNormal' = [lastNormal EXCEPT ![self] = v]
              /\ log' = [log EXCEPT ![self] = ops]
              /\ publishedPrepareOk' = (IF taken
                                        THEN publishedPrepareOk
                                             \cup {[by |-> self,
                                                    to |-> {primary(v)},
                                                    aud |-> {},
                                                    rec |-> [v |-> v, n |-> Len(ops)]]}
                                        ELSE publishedPrepareOk)
              /\ UNCHANGED <<lives, committed, started, calls_request, fired_Accept, fired_Commit,
                             fired_Suspect, fired_Join, fired_Report, fired_Lead, fired_Respond,
                             restarts, publishedPrepare, publishedStartViewChange,
                             publishedDoViewChange, publishedStartView, publishedRecovery,
                             publishedRecoveryResponse>>

Respond(self) ==  \* ViewstampedReplication.mommie:123
  /\ started[self]
  /\ status[self] = "Normal"
  /\ \E p \in R :
       \E r \in SentRecovery(self, p) :
         \E v \in {view[self]} :
           /\ <<p, r, v>> \notin fired_Respond[self]
           /\ fired_Respond' = [fired_Respond EXCEPT ![self] = @ \cup {<<p, r, v>>}]
           /\ publishedRecoveryResponse' = publishedRecoveryResponse
                                           \cup {[by |-> self,
                                                  to |-> {p},
                                                  aud |-> {},
                                                  rec |-> [nonce |-> r.nonce,
                                                           v |-> v,
                                                           ops |-> IF primary(v) = self
                                                                   THEN log[self]
                                                                   ELSE <<>>]]}
           /\ UNCHANGED <<lives, view, status, lastNormal, log, committed, started, calls_request,
                          fired_Accept, fired_Commit, fired_Suspect, fired_Join, fired_Report,
                          fired_Lead, fired_Follow, restarts, publishedPrepare, publishedPrepareOk,
                          publishedStartViewChange, publishedDoViewChange, publishedStartView,
                          publishedRecovery>>

\* The log comes from the primary of the latest view among the responses. That view must not precede the one on disk.
Recover(self) ==  \* ViewstampedReplication.mommie:130
  /\ started[self]
  /\ status[self] = "Recovering"
  /\ IsPositive(f + 1) = TRUE
  /\ \E q \in {some \in SUBSET {by \in R :
                                  {rec \in SentRecoveryResponse(self, by) :
                                     rec.nonce = lives[self] - 1}
                                  # {}} :
                 Cardinality(some) = f + 1} :
       \E said \in Product([by \in q |->
                              {[v |-> rec.v, ops |-> rec.ops]
                                 : rec \in {rec \in SentRecoveryResponse(self, by) :
                                              rec.nonce = lives[self] - 1}}]) :
         LET views == [by \in q |-> said[by].v]
         IN  LET logs == [by \in q |-> said[by].ops]
             IN  \E w \in {Max({views[i] : i \in q})} :
                   /\ w >= view[self]
                   /\ primary(w) \in q
                   /\ views[primary(w)] = w
                   /\ LET v == w
                          ops == logs[primary(w)]
                      IN  /\ view' = [view EXCEPT ![self] = v]
                          /\ status' = [status EXCEPT ![self] = "Normal"]
                          /\ lastNormal' = [lastNormal EXCEPT ![self] = v]
                          /\ log' = [log EXCEPT ![self] = ops]
                          /\ UNCHANGED <<lives, committed, started, calls_request, fired_Accept,
                                         fired_Commit, fired_Suspect, fired_Join, fired_Report,
                                         fired_Lead, fired_Follow, fired_Respond, restarts,
                                         publishedPrepare, publishedPrepareOk,
                                         publishedStartViewChange, publishedDoViewChange,
                                         publishedStartView, publishedRecovery,
                                         publishedRecoveryResponse>>

------------------------------------------------------------------------------
\* Faults.

\* A node restarts, and keeps its STABLE variables.
Restart(self) ==
  /\ self \in R
  /\ started[self]
  /\ restarts < 2
  /\ restarts' = restarts + 1
  /\ status' = [status EXCEPT ![self] = "Recovering"]
  /\ lastNormal' = [lastNormal EXCEPT ![self] = 0]
  /\ log' = [log EXCEPT ![self] = <<>>]
  /\ started' = [started EXCEPT ![self] = FALSE]
  /\ fired_Accept' = [fired_Accept EXCEPT ![self] = {}]
  /\ fired_Commit' = [fired_Commit EXCEPT ![self] = {}]
  /\ fired_Suspect' = [fired_Suspect EXCEPT ![self] = {}]
  /\ fired_Join' = [fired_Join EXCEPT ![self] = {}]
  /\ fired_Report' = [fired_Report EXCEPT ![self] = {}]
  /\ fired_Lead' = [fired_Lead EXCEPT ![self] = {}]
  /\ fired_Follow' = [fired_Follow EXCEPT ![self] = {}]
  /\ fired_Respond' = [fired_Respond EXCEPT ![self] = {}]
  /\ UNCHANGED <<lives, view, committed, calls_request, publishedPrepare, publishedPrepareOk,
                 publishedStartViewChange, publishedDoViewChange, publishedStartView,
                 publishedRecovery, publishedRecoveryResponse>>

------------------------------------------------------------------------------
\* The system.

Next ==
  \/ \E self \in R : StartReplica(self)
  \/ \E self \in R : Propose(self)
  \/ \E self \in R : Accept(self)
  \/ \E self \in R : Commit(self)
  \/ \E self \in R : Suspect(self)
  \/ \E self \in R : Join(self)
  \/ \E self \in R : Report(self)
  \/ \E self \in R : Lead(self)
  \/ \E self \in R : Follow(self)
  \/ \E self \in R : Respond(self)
  \/ \E self \in R : Recover(self)
  \/ \E self \in R : Restart(self)

Spec == Init /\ [][Next]_vars

------------------------------------------------------------------------------
\* Properties.

\* A committed operation is in the log of every later view.
Durable ==  \* ViewstampedReplication.mommie:138
  \A a \in R, b \in R :
    \A c \in committed[a] :
      (status[b] = "Normal" /\ view[b] > c[1]) => Slice(log[b], 0, Len(c[2])) = c[2]

==============================================================================
