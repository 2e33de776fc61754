------------------------ MODULE PbftService2_clients -------------------------
\* Generated from PbftService2.mommie. The state space is that of docs/semantics.md.
\* A published statement is a record by, to, aud, rec: issuer, verifiers, auditors, record.
EXTENDS Integers, FiniteSets, Sequences, TLC

CONSTANTS
  C,                             \* ROLE Client, PbftService2.mommie:5
  R,                             \* ROLE Replica, PbftService2.mommie:6
  f,                             \* CONST Int, PbftService2.mommie:8
  batchSize,                     \* CONST Int, PbftService2.mommie:10
  pipeline,                      \* CONST Int, PbftService2.mommie:12
  period,                        \* CONST Int, PbftService2.mommie:14
  window,                        \* CONST Int, PbftService2.mommie:16
  maxBackoff,                    \* CONST Int, PbftService2.mommie:18
  span,                          \* CONST Int, PbftService2.mommie:20
  maxView,                       \* CONST Int, PbftService2.mommie:22
  Op,                            \* TYPE Op
  OrderR,                        \* the members of role Replica in the order of the MODEL
  Placements,                    \* the sets of Byzantine principals that are tried
  Interpretations,               \* the interpretations of EXTERNs that are tried
  AtMost_submit,                 \* how often each Client.submit may be called
  AtMost_transfer(_),            \* how often each Replica.transfer may be called
  Ints,                          \* the integers of inputs and Byzantine nodes
  AppState1,                     \* a value of AppState in the adversarial interpretation
  Result1,                       \* a value of Result in the adversarial interpretation
  AppState2,                     \* a value of AppState in the adversarial interpretation
  Result2,                       \* a value of Result in the adversarial interpretation
  junkAppState,                  \* a AppState that nothing returned
  junkResult,                    \* a Result that nothing returned
  MayLieRequest(_),              \* LIES Request
  MayLiePrepare(_),              \* LIES Prepare
  MayLiePrepare_v(_),            \* LIES Prepare: the conditions on v alone
  MayLiePrepare_n(_),            \* LIES Prepare: the conditions on n alone
  MayLiePrepare_batch(_),        \* LIES Prepare: the conditions on batch alone
  MayLieStable(_),               \* LIES Stable
  MayLieYield(_),                \* LIES Yield
  MayLieViewChange(_),           \* LIES ViewChange
  MayLieViewChange_stable(_),    \* LIES ViewChange: the conditions on stable alone
  MayLieViewChange_prepared(_),  \* LIES ViewChange: the conditions on prepared alone
  c1,                            \* named by the MODEL
  c2,                            \* named by the MODEL
  r1,                            \* named by the MODEL
  r2,                            \* named by the MODEL
  r3,                            \* named by the MODEL
  r4,                            \* named by the MODEL
  a,                             \* named by the MODEL
  b,                             \* named by the MODEL
  ANYONE                         \* the top of the auditor sets

VARIABLES
  byz,                    \* the Byzantine principals
  externs,                \* how EXTERNs with opaque results answer: "free" or "adversarial"
  executeAnswers,         \* what execute has answered, by history and arguments
  reserved,               \* STABLE VAR Int, PbftService2.mommie:76
  limit,                  \* VAR Int, PbftService2.mommie:78
  answered,               \* VAR Int, PbftService2.mommie:80
  open,                   \* VAR OPTION<Op>, PbftService2.mommie:81
  asked,                  \* GHOST VAR SET<Request>, PbftService2.mommie:82
  accepted,               \* GHOST VAR SET<(Request, Result)>, PbftService2.mommie:83
  done,                   \* GHOST VAR SET<(Op, Result)>, PbftService2.mommie:85
  started_Client,         \* whether INIT of Client has run
  calls_submit,           \* how often submit was called
  view,                   \* VAR Int, PbftService2.mommie:119
  active,                 \* VAR Bool, PbftService2.mommie:121
  locked,                 \* VAR MAP<Int, Int>, PbftService2.mommie:122
  voted,                  \* VAR Int, PbftService2.mommie:124
  votes,                  \* VAR Int, PbftService2.mommie:126
  prepared,               \* VAR MAP<Int, Prepare>, PbftService2.mommie:128
  suspected,              \* VAR Int, PbftService2.mommie:130
  backoff,                \* VAR Int, PbftService2.mommie:131
  yielded,                \* VAR Int, PbftService2.mommie:133
  followed,               \* VAR Int, PbftService2.mommie:134
  queue,                  \* VAR SEQ<Request>, PbftService2.mommie:137
  queued,                 \* VAR MAP<Client, Int>, PbftService2.mommie:138
  forwarded,              \* VAR MAP<Client, Int>, PbftService2.mommie:140
  applied,                \* VAR Int, PbftService2.mommie:143
  last,                   \* VAR MAP<Client, Int>, PbftService2.mommie:145
  answers,                \* VAR MAP<Client, Result>, PbftService2.mommie:146
  unsaved,                \* VAR Int, PbftService2.mommie:148
  saved,                  \* VAR Int, PbftService2.mommie:151
  stable,                 \* VAR Int, PbftService2.mommie:153
  floor,                  \* VAR Int, PbftService2.mommie:155
  horizon,                \* VAR Int, PbftService2.mommie:157
  log,                    \* GHOST VAR MAP<Int, SEQ<Request>>, PbftService2.mommie:159
  executed,               \* GHOST VAR SEQ<(Int, Request, Result)>, PbftService2.mommie:161
  history,                \* the EXTERN calls of each Replica, in order
  answered_,              \* what EXTERNs have returned to each Replica, forgotten or not
  calls_transfer,         \* how often transfer was called
  fired_Enqueue,          \* the instances of Enqueue that have fired
  fired_Prepared,         \* the instances of Prepared that have fired
  fired_Execute,          \* the instances of Execute that have fired
  fired_Transfer,         \* the instances of Transfer that have fired
  fired_ForwardRequest,   \* the instances of ForwardRequest that have fired
  fired_Leave,            \* the instances of Leave that have fired
  fired_LeaveYielded,     \* the instances of LeaveYielded that have fired
  fired_AnnounceNewView,  \* the instances of AnnounceNewView that have fired
  fired_EnterNewView,     \* the instances of EnterNewView that have fired
  publishedRequest,       \* the Request statements of honest issuers
  publishedReply,         \* the Reply statements of honest issuers
  publishedForward,       \* the Forward statements of honest issuers
  publishedPrepare,       \* the Prepare statements of honest issuers
  publishedCommit,        \* the Commit statements of honest issuers
  publishedCheckpoint,    \* the Checkpoint statements of honest issuers
  publishedStable,        \* the Stable statements of honest issuers
  publishedSuspect,       \* the Suspect statements of honest issuers
  publishedYield,         \* the Yield statements of honest issuers
  publishedViewChange,    \* the ViewChange statements of honest issuers
  publishedNewView,       \* the NewView statements of honest issuers
  stage                   \* the position in the scenario of START; 0 after it

vars ==
  <<byz, externs, executeAnswers, reserved, limit, answered, open, asked, accepted, done,
    started_Client, calls_submit, view, active, locked, voted, votes, prepared, suspected, backoff,
    yielded, followed, queue, queued, forwarded, applied, last, answers, unsaved, saved, stable,
    floor, horizon, log, executed, history, answered_, calls_transfer, fired_Enqueue,
    fired_Prepared, fired_Execute, fired_Transfer, fired_ForwardRequest, fired_Leave,
    fired_LeaveYielded, fired_AnnounceNewView, fired_EnterNewView, publishedRequest, publishedReply,
    publishedForward, publishedPrepare, publishedCommit, publishedCheckpoint, publishedStable,
    publishedSuspect, publishedYield, publishedViewChange, publishedNewView, stage>>

------------------------------------------------------------------------------
\* Values.

\* A statement with auditors A is auditable by all of B.
Covers(A, B) == B \subseteq A \/ ANYONE \in A

\* m[x], or y if x is no key of m. y is evaluated in both cases.
Get(m2, x2, y2) == (m2 @@ (x2 :> y2))[x2]

\* The maps from some of A to B.
PartialMaps(A, B) == UNION {[S -> B] : S \in SUBSET A}

Max(S) == CHOOSE x2 \in S : \A y2 \in S : x2 >= y2

Min(S) == CHOOSE x2 \in S : \A y2 \in S : x2 <= y2

\* A quorum has at least one member.
IsPositive(n2) == n2 > 0 \/ Assert(FALSE, <<"a quorum of this many issuers", n2>>)

\* The functions g on the domain of f with g[k] in the set f[k].
Product(f2) ==
  LET each[rest \in SUBSET (DOMAIN f2)] ==
        IF rest = {}
        THEN {<<>>}
        ELSE LET k2 == CHOOSE x2 \in rest : TRUE
             IN  {(k2 :> v2) @@ g : v2 \in f2[k2], g \in each[rest \ {k2}]}
  IN  each[DOMAIN f2]

Remainder(m2, n2) ==
  IF n2 > 0 THEN m2 % n2 ELSE IF n2 < 0 THEN m2 % (-n2) ELSE Assert(FALSE, "division by zero")

\* The sequences over a set with at most n members.
Sequences_(A, n3) == UNION {[1..x2 -> A] : x2 \in 0..n3}

\* The elements of S with m <= index < n, counting from 0.
Slice(S, m2, n2) == SubSeq(S, IF m2 < 0 THEN 1 ELSE m2 + 1, IF n2 > Len(S) THEN Len(S) ELSE n2)

\* x, after S has been evaluated: an undefined part of S is an error even if x does not use it.
Strict(S, x2) == IF S = S THEN x2 ELSE x2

primary(v) == OrderR[Remainder(v, Cardinality(R)) + 1]  \* PbftService2.mommie:68

requests(batch) == {batch[i + 1] : i \in 0..Len(batch) - 1}  \* PbftService2.mommie:69

\* For each slot after `low`, the highest view in any report.
highest(reports, low) ==  \* PbftService2.mommie:71
  [n \in UNION {{k \in DOMAIN m : k > low} : m \in reports} |->
     Max({Get(m, n, -1) : m \in reports})]
  @@ <<>>

ASSUME Cardinality(R) = 3 * f + 1 /\ f >= 1  \* PbftService2.mommie:23

ASSUME /\ batchSize >= 1
       /\ pipeline >= 1
       /\ period >= 1
       /\ window >= period
       /\ maxBackoff >= 1
       /\ span >= 1

------------------------------------------------------------------------------
\* Principals and faults.

\* The sets of Byzantine principals that FAULTS allows.
AllowedByz == {S \in SUBSET (R \cup C) : Cardinality(S \cap R) <= f}

\* Whose records a quorum of n out of S can agree on: if fewer than n of S are Byzantine, an honest one has said it.
Decisive(S, n2) == IF Cardinality(S \cap byz) < n2 THEN S \ byz ELSE S

Principals == C \cup R

------------------------------------------------------------------------------
\* What inputs and Byzantine nodes range over.

\* The values of AppState that a Byzantine node can name.
AppStateLies ==
  {junkAppState}
  \cup ({<<"snapshot", <<>>, args>> : args \in {<<>>}}
        \cup UNION {{<<"snapshot", SubSeq(history[self], 1, k2 - 1), args>>
                       : k2 \in 1..Len(history[self]) + 1, args \in {<<>>}}
                      : self \in R \ byz}
        \cup {<<"snapshot", Append(call[2], <<call[1], call[3]>>), args>>
                : call \in UNION {answered_[self] : self \in R \ byz}, args \in {<<>>}})

\* The values of Result that a Byzantine node can name.
ResultLies ==
  IF externs = "free"
  THEN {junkResult}
       \cup UNION {{<<history[self][k2][1], SubSeq(history[self], 1, k2 - 1), history[self][k2][2]>>
                      : k2 \in {k2 \in DOMAIN history[self] : history[self][k2][1] \in {"execute"}}}
                     : self \in R \ byz}
       \cup {call \in UNION {answered_[self] : self \in R \ byz} : call[1] \in {"execute"}}
  ELSE {Result1, Result2}

\* What a Byzantine node can say about Checkpoint: the universe of the MODEL, and what it saw.
LiesCheckpoint ==  \* PbftService2.mommie:45
  [n : Ints,
   app : AppStateLies,
   last : PartialMaps(C, Ints),
   answers : PartialMaps(C, ResultLies),
   unsaved : Ints]
  \cup {stm.rec : stm \in publishedCheckpoint}

\* What a Byzantine node can say about Request: the universe of the MODEL, and what it saw.
LiesRequest ==  \* PbftService2.mommie:37
  {lie \in [client : C, stamp : Ints, op : Op] : MayLieRequest(lie)}
  \cup {stm.rec : stm \in publishedRequest}

\* What a Byzantine node can say about Commit: the universe of the MODEL, and what it saw.
LiesCommit ==  \* PbftService2.mommie:43
  [v : Ints, n : Ints, batch : Sequences_(LiesRequest, 2)] \cup {stm.rec : stm \in publishedCommit}

\* What a Byzantine node can say about Forward: the universe of the MODEL, and what it saw.
LiesForward ==  \* PbftService2.mommie:40
  [v : Ints, client : C, stamp : Ints] \cup {stm.rec : stm \in publishedForward}

\* What a Byzantine node can say about NewView: the universe of the MODEL, and what it saw.
LiesNewView ==  \* PbftService2.mommie:55
  [v : Ints, locked : PartialMaps(Ints, Ints)] \cup {stm.rec : stm \in publishedNewView}

\* What a Byzantine node can say about Prepare: the universe of the MODEL, and what it saw.
LiesPrepare ==  \* PbftService2.mommie:42
  {lie \in [v : Ints, n : Ints, batch : Sequences_(LiesRequest, 2)] : MayLiePrepare(lie)}
  \cup {stm.rec : stm \in publishedPrepare}

\* What a Byzantine node can say about Reply: the universe of the MODEL, and what it saw.
LiesReply ==  \* PbftService2.mommie:38
  [client : C, stamp : Ints, res : ResultLies] \cup {stm.rec : stm \in publishedReply}

\* What a Byzantine node can say about Stable: the universe of the MODEL, and what it saw.
LiesStable ==  \* PbftService2.mommie:47
  {lie \in [n : Ints] : MayLieStable(lie)} \cup {stm.rec : stm \in publishedStable}

\* What a Byzantine node can say about Suspect: the universe of the MODEL, and what it saw.
LiesSuspect == [v : Ints] \cup {stm.rec : stm \in publishedSuspect}  \* PbftService2.mommie:49

\* What a Byzantine node can say about ViewChange: the universe of the MODEL, and what it saw.
LiesViewChange ==  \* PbftService2.mommie:53
  {lie \in [v : Ints, stable : Ints, prepared : PartialMaps(Ints, Ints)] : MayLieViewChange(lie)}
  \cup {stm.rec : stm \in publishedViewChange}

\* What a Byzantine node can say about Yield: the universe of the MODEL, and what it saw.
LiesYield ==  \* PbftService2.mommie:51
  {lie \in [v : Ints, n : Ints] : MayLieYield(lie)} \cup {stm.rec : stm \in publishedYield}

------------------------------------------------------------------------------
\* What is available, and what is held.

\* The Forward records that i shows to n as a verifier or an auditor.
SeenForward(n2, i2) ==
  IF i2 \in byz
  THEN LiesForward
  ELSE {stm.rec
          : stm \in {stm \in publishedForward :
                       stm.by = i2 /\ (n2 \in stm.to \/ n2 \in stm.aud \/ ANYONE \in stm.aud)}}

\* The Prepare records that i shows to n as a verifier or an auditor.
SeenPrepare(n2, i2) ==
  IF i2 \in byz
  THEN LiesPrepare
  ELSE {stm.rec
          : stm \in {stm \in publishedPrepare :
                       stm.by = i2 /\ (n2 \in stm.to \/ n2 \in stm.aud \/ ANYONE \in stm.aud)}}

\* The Prepare records that i shows to n as a verifier or an auditor, auditable by all of B.
SeenPrepareAudited(n2, i2, B) ==
  IF i2 \in byz
  THEN LiesPrepare
  ELSE {stm.rec
          : stm \in {stm \in publishedPrepare :
                       /\ stm.by = i2
                       /\ n2 \in stm.to \/ n2 \in stm.aud \/ ANYONE \in stm.aud
                       /\ Covers(stm.aud, B)}}

\* The Reply records that i shows to n as a verifier or an auditor.
SeenReply(n2, i2) ==
  IF i2 \in byz
  THEN LiesReply
  ELSE {stm.rec
          : stm \in {stm \in publishedReply :
                       stm.by = i2 /\ (n2 \in stm.to \/ n2 \in stm.aud \/ ANYONE \in stm.aud)}}

\* The Request records that i shows to n as a verifier or an auditor.
SeenRequest(n2, i2) ==
  IF i2 \in byz
  THEN LiesRequest
  ELSE {stm.rec
          : stm \in {stm \in publishedRequest :
                       stm.by = i2 /\ (n2 \in stm.to \/ n2 \in stm.aud \/ ANYONE \in stm.aud)}}

\* The Request records that i shows to n as a verifier or an auditor, auditable by all of B.
SeenRequestAudited(n2, i2, B) ==
  IF i2 \in byz
  THEN LiesRequest
  ELSE {stm.rec
          : stm \in {stm \in publishedRequest :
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

\* The Checkpoint records that i shows to n as one of its verifiers.
SentCheckpoint(n2, i2) ==
  IF i2 \in byz
  THEN LiesCheckpoint
  ELSE {stm.rec : stm \in {stm \in publishedCheckpoint : stm.by = i2 /\ n2 \in stm.to}}

\* The Commit records that i shows to n as one of its verifiers.
SentCommit(n2, i2) ==
  IF i2 \in byz
  THEN LiesCommit
  ELSE {stm.rec : stm \in {stm \in publishedCommit : stm.by = i2 /\ n2 \in stm.to}}

\* The NewView records that i shows to n as one of its verifiers.
SentNewView(n2, i2) ==
  IF i2 \in byz
  THEN LiesNewView
  ELSE {stm.rec : stm \in {stm \in publishedNewView : stm.by = i2 /\ n2 \in stm.to}}

\* The Prepare records that i shows to n as one of its verifiers.
SentPrepare(n2, i2) ==
  IF i2 \in byz
  THEN LiesPrepare
  ELSE {stm.rec : stm \in {stm \in publishedPrepare : stm.by = i2 /\ n2 \in stm.to}}

\* The Prepare records that i shows to n as one of its verifiers, auditable by all of B.
SentPrepareAudited(n2, i2, B) ==
  IF i2 \in byz
  THEN LiesPrepare
  ELSE {stm.rec
          : stm \in {stm \in publishedPrepare : stm.by = i2 /\ n2 \in stm.to /\ Covers(stm.aud, B)}}

\* The Reply records that i shows to n as one of its verifiers.
SentReply(n2, i2) ==
  IF i2 \in byz
  THEN LiesReply
  ELSE {stm.rec : stm \in {stm \in publishedReply : stm.by = i2 /\ n2 \in stm.to}}

\* The Stable records that i shows to n as one of its verifiers.
SentStable(n2, i2) ==
  IF i2 \in byz
  THEN LiesStable
  ELSE {stm.rec : stm \in {stm \in publishedStable : stm.by = i2 /\ n2 \in stm.to}}

\* The Suspect records that i shows to n as one of its verifiers.
SentSuspect(n2, i2) ==
  IF i2 \in byz
  THEN LiesSuspect
  ELSE {stm.rec : stm \in {stm \in publishedSuspect : stm.by = i2 /\ n2 \in stm.to}}

\* The ViewChange records that i shows to n as one of its verifiers, auditable by all of B.
SentViewChangeAudited(n2, i2, B) ==
  IF i2 \in byz
  THEN LiesViewChange
  ELSE {stm.rec
          : stm \in {stm \in publishedViewChange :
                       stm.by = i2 /\ n2 \in stm.to /\ Covers(stm.aud, B)}}

\* The Yield records that i shows to n as one of its verifiers.
SentYield(n2, i2) ==
  IF i2 \in byz
  THEN LiesYield
  ELSE {stm.rec : stm \in {stm \in publishedYield : stm.by = i2 /\ n2 \in stm.to}}

\* The Prepare records that this pattern has to try; a Byzantine node's are built field by field.
Candidates1_Prepare(by, k, self, w) ==  \* PbftService2.mommie:181
  IF by \notin byz
  THEN SeenPrepareAudited(self, by, R)
  ELSE LET each_lie_v == {lie_v \in {w.prepared[k]} \cap Ints : MayLiePrepare_v(lie_v)}
           each_lie_n == {lie_n \in {k} \cap Ints : MayLiePrepare_n(lie_n)}
           each_lie_batch ==
             {lie_batch \in Sequences_(LiesRequest, 2) : MayLiePrepare_batch(lie_batch)}
       IN  {lie \in UNION {UNION {{[v |-> lie_v, n |-> lie_n, batch |-> lie_batch]
                                     : lie_batch \in each_lie_batch}
                                    : lie_n \in each_lie_n}
                             : lie_v \in each_lie_v} :
              MayLiePrepare(lie)}
           \cup {stm.rec : stm \in publishedPrepare}

\* The Prepare records that this pattern has to try; a Byzantine node's are built field by field.
Candidates2_Prepare(by, self) ==  \* PbftService2.mommie:291
  IF by \notin byz
  THEN SentPrepareAudited(self, by, R)
  ELSE LET each_p_v == {p_v \in {view[self]} \cap Ints : MayLiePrepare_v(p_v)}
           each_p_n == {p_n \in Ints : MayLiePrepare_n(p_n)}
           each_p_batch == {p_batch \in Sequences_(LiesRequest, 2) : MayLiePrepare_batch(p_batch)}
       IN  {lie \in UNION {UNION {{[v |-> p_v, n |-> p_n, batch |-> p_batch]
                                     : p_batch \in each_p_batch}
                                    : p_n \in each_p_n}
                             : p_v \in each_p_v} :
              MayLiePrepare(lie)}
           \cup {stm.rec : stm \in publishedPrepare}

\* The Prepare records that this pattern has to try; a Byzantine node's are built field by field.
Candidates3_Prepare(by2, self) ==  \* PbftService2.mommie:219
  IF by2 \notin byz
  THEN SeenPrepare(self, by2)
  ELSE LET each_old_n ==
             {old_n \in Ints : MayLiePrepare_n(old_n) /\ old_n \in DOMAIN prepared[self]}
           each_old_v == {old_v \in Ints : MayLiePrepare_v(old_v)}
           each_old_batch ==
             {old_batch \in Sequences_(LiesRequest, 2) : MayLiePrepare_batch(old_batch)}
       IN  {lie \in UNION {UNION {{[v |-> old_v, n |-> old_n, batch |-> old_batch]
                                     : old_batch \in each_old_batch}
                                    : old_v \in each_old_v}
                             : old_n \in each_old_n} :
              MayLiePrepare(lie)}
           \cup {stm.rec : stm \in publishedPrepare}

\* The Prepare records that this pattern has to try; a Byzantine node's are built field by field.
Candidates4_Prepare(by2, k, self, w_prepared) ==  \* PbftService2.mommie:181
  IF by2 \notin byz
  THEN SeenPrepareAudited(self, by2, R)
  ELSE LET each_lie_v == {lie_v \in {w_prepared[k]} \cap Ints : MayLiePrepare_v(lie_v)}
           each_lie_n == {lie_n \in {k} \cap Ints : MayLiePrepare_n(lie_n)}
           each_lie_batch ==
             {lie_batch \in Sequences_(LiesRequest, 2) : MayLiePrepare_batch(lie_batch)}
       IN  {lie \in UNION {UNION {{[v |-> lie_v, n |-> lie_n, batch |-> lie_batch]
                                     : lie_batch \in each_lie_batch}
                                    : lie_n \in each_lie_n}
                             : lie_v \in each_lie_v} :
              MayLiePrepare(lie)}
           \cup {stm.rec : stm \in publishedPrepare}

\* The ViewChange records that this pattern has to try; a Byzantine node's are built field by field.
Candidates5_ViewChange(by, self) ==  \* PbftService2.mommie:469
  IF by \notin byz
  THEN SentViewChangeAudited(self, by, R)
  ELSE LET each_w_v == {w_v \in {view[self]} \cap Ints : ~active[self]}
           each_w_stable ==
             {w_stable \in Ints : MayLieViewChange_stable(w_stable) /\ w_stable <= stable[self]}
           each_w_prepared ==
             {w_prepared \in PartialMaps(Ints, Ints) :
                MayLieViewChange_prepared(w_prepared) /\ Cardinality(DOMAIN w_prepared) <= window}
       IN  {lie2 \in UNION {UNION {{[v |-> w_v, stable |-> w_stable, prepared |-> w_prepared]
                                      : w_prepared \in each_w_prepared}
                                     : w_stable \in each_w_stable}
                              : w_v \in each_w_v} :
              MayLieViewChange(lie2)}
           \cup {stm2.rec : stm2 \in publishedViewChange}

\* The ViewChange records that this pattern has to try; a Byzantine node's are built field by field.
Candidates6_ViewChange(by2, nv, self) ==  \* PbftService2.mommie:486
  IF by2 \notin byz
  THEN SeenViewChangeAudited(self, by2, {self})
  ELSE LET each_w_v == {nv.v} \cap Ints
           each_w_stable ==
             {w_stable \in Ints : MayLieViewChange_stable(w_stable) /\ w_stable <= stable[self]}
           each_w_prepared ==
             {w_prepared \in PartialMaps(Ints, Ints) : MayLieViewChange_prepared(w_prepared)}
       IN  {lie \in UNION {UNION {{[v |-> w_v, stable |-> w_stable, prepared |-> w_prepared]
                                     : w_prepared \in each_w_prepared}
                                    : w_stable \in each_w_stable}
                             : w_v \in each_w_v} :
              MayLieViewChange(lie)}
           \cup {stm.rec : stm \in publishedViewChange}

------------------------------------------------------------------------------
\* The application.

\* EXTERN Result execute: what a call may answer
execute(given, calls, c, op) ==  \* PbftService2.mommie:32
  IF externs = "free"
  THEN {<<"execute", calls, <<c, op>>>>}
  ELSE IF <<calls, <<c, op>>>> \in DOMAIN given
       THEN {given[<<calls, <<c, op>>>>]}
       ELSE {Result1, Result2}

\* EXTERN READS AppState snapshot
snapshot(calls) == <<"snapshot", calls, <<>>>>  \* PbftService2.mommie:33

\* EXTERN RESTORES restore: the history afterwards
restore(s) ==  \* PbftService2.mommie:34
  IF s \in {junkAppState, AppState1, AppState2}
  THEN <<<<"restore", <<s>>>>>>
  ELSE IF s[1] \in {"snapshot"} THEN s[2] ELSE <<<<"restore", <<s>>>>>>

executeAnswered(given, asked2, answer) ==
  IF externs = "free" THEN given ELSE (asked2 :> answer) @@ given

------------------------------------------------------------------------------
\* The first state.

Init ==
  /\ byz \in Placements
  /\ externs \in Interpretations
  /\ executeAnswers = <<>>
  /\ reserved = [self \in C \ byz |-> 0]
  /\ limit = [self \in C \ byz |-> 0]
  /\ answered = [self \in C \ byz |-> 0]
  /\ open = [self \in C \ byz |-> <<>>]
  /\ asked = [self \in C \ byz |-> {}]
  /\ accepted = [self \in C \ byz |-> {}]
  /\ done = [self \in C \ byz |-> {}]
  /\ started_Client = [self \in C \ byz |-> FALSE]
  /\ calls_submit = [self \in C \ byz |-> 0]
  /\ view = [self \in R \ byz |-> 0]
  /\ active = [self \in R \ byz |-> TRUE]
  /\ locked = [self \in R \ byz |-> <<>>]
  /\ voted = [self \in R \ byz |-> 0]
  /\ votes = [self \in R \ byz |-> 0]
  /\ prepared = [self \in R \ byz |-> <<>>]
  /\ suspected = [self \in R \ byz |-> -1]
  /\ backoff = [self \in R \ byz |-> 1]
  /\ yielded = [self \in R \ byz |-> -1]
  /\ followed = [self \in R \ byz |-> -1]
  /\ queue = [self \in R \ byz |-> <<>>]
  /\ queued = [self \in R \ byz |-> [c \in C |-> 0]]
  /\ forwarded = [self \in R \ byz |-> <<>>]
  /\ applied = [self \in R \ byz |-> 0]
  /\ last = [self \in R \ byz |-> [c \in C |-> 0]]
  /\ answers = [self \in R \ byz |-> <<>>]
  /\ unsaved = [self \in R \ byz |-> 0]
  /\ saved = [self \in R \ byz |-> 0]
  /\ stable = [self \in R \ byz |-> 0]
  /\ floor = [self \in R \ byz |-> 0]
  /\ horizon = [self \in R \ byz |-> 0]
  /\ log = [self \in R \ byz |-> <<>>]
  /\ executed = [self \in R \ byz |-> <<>>]
  /\ history = [self \in R \ byz |-> <<>>]
  /\ answered_ = [self \in R \ byz |-> {}]
  /\ calls_transfer = [self \in R \ byz |-> 0]
  /\ fired_Enqueue = [self \in R \ byz |-> {}]
  /\ fired_Prepared = [self \in R \ byz |-> {}]
  /\ fired_Execute = [self \in R \ byz |-> {}]
  /\ fired_Transfer = [self \in R \ byz |-> {}]
  /\ fired_ForwardRequest = [self \in R \ byz |-> {}]
  /\ fired_Leave = [self \in R \ byz |-> {}]
  /\ fired_LeaveYielded = [self \in R \ byz |-> {}]
  /\ fired_AnnounceNewView = [self \in R \ byz |-> {}]
  /\ fired_EnterNewView = [self \in R \ byz |-> {}]
  /\ publishedRequest = {}
  /\ publishedReply = {}
  /\ publishedForward = {}
  /\ publishedPrepare = {}
  /\ publishedCommit = {}
  /\ publishedCheckpoint = {}
  /\ publishedStable = {}
  /\ publishedSuspect = {}
  /\ publishedYield = {}
  /\ publishedViewChange = {}
  /\ publishedNewView = {}
  /\ stage \in (IF byz = {r4} THEN {1} ELSE {})

------------------------------------------------------------------------------
\* START.

\* The next stage of SCENARIO shared, if its EXPECTs hold.
Advance == stage' = (IF stage \in {0, 7} THEN 0 ELSE stage + 1)

------------------------------------------------------------------------------
\* NODE Client

StartClient(self) ==  \* PbftService2.mommie:74
  /\ (stage = 0 \/ <<stage, self>> \in {<<1, c1>>, <<3, c2>>}) = TRUE
  /\ self \notin byz
  /\ ~started_Client[self]
  /\ LET answered1 == Max({answered[self], reserved[self]})
         limit1 == answered1 + span
     IN  /\ started_Client' = [started_Client EXCEPT ![self] = TRUE]
         /\ reserved' = [reserved EXCEPT ![self] = limit1]
         /\ limit' = [limit EXCEPT ![self] = limit1]
         /\ answered' = [answered EXCEPT ![self] = answered1]
         /\ UNCHANGED <<byz, externs, executeAnswers, open, asked, accepted, done, calls_submit,
                        view, active, locked, voted, votes, prepared, suspected, backoff, yielded,
                        followed, queue, queued, forwarded, applied, last, answers, unsaved, saved,
                        stable, floor, horizon, log, executed, history, answered_, calls_transfer,
                        fired_Enqueue, fired_Prepared, fired_Execute, fired_Transfer,
                        fired_ForwardRequest, fired_Leave, fired_LeaveYielded,
                        fired_AnnounceNewView, fired_EnterNewView, publishedRequest, publishedReply,
                        publishedForward, publishedPrepare, publishedCommit, publishedCheckpoint,
                        publishedStable, publishedSuspect, publishedYield, publishedViewChange,
                        publishedNewView>>
  /\ Advance

Submit(self) ==  \* PbftService2.mommie:95
  /\ (stage = 0 \/ <<stage, self>> \in {<<2, c1>>, <<4, c2>>}) = TRUE
  /\ self \notin byz
  /\ started_Client[self]
  /\ calls_submit[self] < AtMost_submit
  /\ open[self] = <<>>
  /\ \E op \in Op :
       /\ (stage = 2 /\ self = c1) => op = a
       /\ (stage = 4 /\ self = c2) => op = b
       /\ LET taken == answered[self] >= limit[self]
              answered1 == Max({answered[self], reserved[self]})
              limit1 == answered1 + span
              answered12 == IF taken THEN answered1 ELSE answered[self]
          IN  /\ calls_submit' = [calls_submit EXCEPT ![self] = @ + 1]
              /\ reserved' = [reserved EXCEPT ![self] = IF taken THEN limit1 ELSE @]
              /\ limit' = [limit EXCEPT ![self] = IF taken THEN limit1 ELSE @]
              /\ answered' = [answered EXCEPT ![self] = answered12]
              /\ open' = [open EXCEPT ![self] = <<op>>]
              /\ asked' = [asked EXCEPT ![self] = @
                                                  \cup {[client |-> self,
                                                         stamp |-> answered12 + 1,
                                                         op |-> op]}]
              /\ publishedRequest' = publishedRequest
                                     \cup {[by |-> self,
                                            to |-> R,
                                            aud |-> R,
                                            rec |-> [client |-> self,
                                                     stamp |-> answered12 + 1,
                                                     op |-> op]]}
              /\ UNCHANGED <<byz, externs, executeAnswers, accepted, done, started_Client, view,
                             active, locked, voted, votes, prepared, suspected, backoff, yielded,
                             followed, queue, queued, forwarded, applied, last, answers, unsaved,
                             saved, stable, floor, horizon, log, executed, history, answered_,
                             calls_transfer, fired_Enqueue, fired_Prepared, fired_Execute,
                             fired_Transfer, fired_ForwardRequest, fired_Leave, fired_LeaveYielded,
                             fired_AnnounceNewView, fired_EnterNewView, publishedReply,
                             publishedForward, publishedPrepare, publishedCommit,
                             publishedCheckpoint, publishedStable, publishedSuspect, publishedYield,
                             publishedViewChange, publishedNewView>>
  /\ Advance

Accept(self) ==  \* PbftService2.mommie:105
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
  /\ self \notin byz
  /\ started_Client[self]
  /\ IsPositive(f + 1) = TRUE
  /\ \E r \in UNION {SentReply(self, by) : by \in Decisive(R, f + 1)} :
       /\ r.client = self
       /\ Cardinality({by \in R : r \in SentReply(self, by)}) >= f + 1
       /\ r.stamp > answered[self]
       /\ r.stamp <= answered[self] + 1
       /\ LET done_op_1 == open[self][1]
              done_res_1 == r.res
          IN  /\ answered' = [answered EXCEPT ![self] = r.stamp]
              /\ open' = [open EXCEPT ![self] = <<>>]
              /\ accepted' = [accepted EXCEPT ![self] = @
                                                        \cup {<<[client |-> self,
                                                                 stamp |-> r.stamp,
                                                                 op |-> open[self][1]],
                                                                r.res>>}]
              /\ done' = [done EXCEPT ![self] = @ \cup {<<done_op_1, done_res_1>>}]
              /\ UNCHANGED <<byz, externs, executeAnswers, reserved, limit, asked, started_Client,
                             calls_submit, view, active, locked, voted, votes, prepared, suspected,
                             backoff, yielded, followed, queue, queued, forwarded, applied, last,
                             answers, unsaved, saved, stable, floor, horizon, log, executed,
                             history, answered_, calls_transfer, fired_Enqueue, fired_Prepared,
                             fired_Execute, fired_Transfer, fired_ForwardRequest, fired_Leave,
                             fired_LeaveYielded, fired_AnnounceNewView, fired_EnterNewView,
                             publishedRequest, publishedReply, publishedForward, publishedPrepare,
                             publishedCommit, publishedCheckpoint, publishedStable,
                             publishedSuspect, publishedYield, publishedViewChange,
                             publishedNewView>>
  /\ Advance

------------------------------------------------------------------------------
\* NODE Replica

report(self) ==  \* PbftService2.mommie:166
  [n \in DOMAIN prepared[self] |-> prepared[self][n].v] @@ <<>>

\* A request that was executed may be retired by now. It needs no evidence, since it will be skipped.
isValid(self, batch) ==  \* PbftService2.mommie:169
  /\ Len(batch) >= 1
  /\ Len(batch) <= batchSize
  /\ ~(\E keyed \in {<<<<q.client, q.stamp, q.op>>, q>> : q \in requests(batch)} :
         LET q == keyed[2]
         IN  ~(q.stamp <= last[self][q.client] \/ q \in SeenRequestAudited(self, q.client, {self})))

\* Whether every certificate that w reports is proved or cannot matter.
isProved(self, w) ==  \* PbftService2.mommie:175
  /\ w.stable <= stable[self]
  /\ Cardinality(DOMAIN w.prepared) <= window
  /\ \A k \in DOMAIN w.prepared :
       \/ k <= stable[self]
       \/ k \in DOMAIN prepared[self] /\ w.prepared[k] <= prepared[self][k].v
       \/ /\ w.prepared[k] < w.v
          /\ w.prepared[k] = w.prepared[k]
          /\ IsPositive(2 * f + 1)
          /\ \E rec \in UNION {Candidates1_Prepare(by, k, self, w) : by \in Decisive(R, 2 * f + 1)} :
               /\ rec.v = w.prepared[k]
               /\ rec.n = k
               /\ Cardinality({by \in R : rec \in SeenPrepareAudited(self, by, R)}) >= 2 * f + 1

\* Whether every slot that w reports is behind this replica's stable checkpoint, or locked in at least its view.
isCovered(self, w, locks) ==  \* PbftService2.mommie:184
  /\ w.stable <= stable[self]
  /\ \A k \in DOMAIN w.prepared : k <= stable[self] \/ w.prepared[k] <= Get(locks, k, -1)

\* A client has one request queued or in flight, so a Byzantine client cannot crowd out the others.
Enqueue(self) ==  \* PbftService2.mommie:247
  /\ (stage = 0 \/ <<stage, self>> \in {<<5, r1>>, <<6, r1>>}) = TRUE
  /\ self \notin byz
  /\ \E c \in C :
       \E q \in SeenRequestAudited(self, c, R) :
         /\ q.client = c
         /\ \E v \in {view[self]} :
              /\ <<c, q, v>> \notin fired_Enqueue[self]
              /\ q.stamp > last[self][c]
              /\ primary(v) = self
              /\ q.stamp > queued[self][c]
              /\ queued[self][c] <= last[self][c]
              /\ (stage = 5 /\ self = r1) => c = c1
              /\ fired_Enqueue' = [fired_Enqueue EXCEPT ![self] = @ \cup {<<c, q, v>>}]
              /\ queue' = [queue EXCEPT ![self] = Append(@, q)]
              /\ queued' = [queued EXCEPT ![self] = (c :> q.stamp) @@ @]
              /\ UNCHANGED <<byz, externs, executeAnswers, reserved, limit, answered, open, asked,
                             accepted, done, started_Client, calls_submit, view, active, locked,
                             voted, votes, prepared, suspected, backoff, yielded, followed,
                             forwarded, applied, last, answers, unsaved, saved, stable, floor,
                             horizon, log, executed, history, answered_, calls_transfer,
                             fired_Prepared, fired_Execute, fired_Transfer, fired_ForwardRequest,
                             fired_Leave, fired_LeaveYielded, fired_AnnounceNewView,
                             fired_EnterNewView, publishedRequest, publishedReply, publishedForward,
                             publishedPrepare, publishedCommit, publishedCheckpoint,
                             publishedStable, publishedSuspect, publishedYield, publishedViewChange,
                             publishedNewView>>
  /\ Advance

\* Requests that arrive while the pipeline is full share the next slot.
Propose(self) ==  \* PbftService2.mommie:257
  /\ (stage = 0 \/ <<stage, self>> \in {<<7, r1>>}) = TRUE
  /\ self \notin byz
  /\ Len(queue[self]) > 0
  /\ active[self]
  /\ view[self] > yielded[self]
  /\ voted[self] < stable[self] + window
  /\ voted[self] < applied[self] + pipeline
  /\ voted[self] + 1 \notin DOMAIN locked[self]
  /\ {votes[self]} # {}
  /\ LET batch == Slice(queue[self], 0, batchSize)
         voted1 == voted[self] + 1
     IN  /\ voted' = [voted EXCEPT ![self] = voted1]
         /\ votes' = [votes EXCEPT ![self] = @ + 1]
         /\ queue' = [queue EXCEPT ![self] = Slice(@, batchSize, Len(@))]
         /\ publishedPrepare' = publishedPrepare
                                \cup {[by |-> self,
                                       to |-> R,
                                       aud |-> R,
                                       rec |-> [v |-> view[self], n |-> voted1, batch |-> batch]]}
         /\ UNCHANGED <<byz, externs, executeAnswers, reserved, limit, answered, open, asked,
                        accepted, done, started_Client, calls_submit, view, active, locked,
                        prepared, suspected, backoff, yielded, followed, queued, forwarded, applied,
                        last, answers, unsaved, saved, stable, floor, horizon, log, executed,
                        history, answered_, calls_transfer, fired_Enqueue, fired_Prepared,
                        fired_Execute, fired_Transfer, fired_ForwardRequest, fired_Leave,
                        fired_LeaveYielded, fired_AnnounceNewView, fired_EnterNewView,
                        publishedRequest, publishedReply, publishedForward, publishedCommit,
                        publishedCheckpoint, publishedStable, publishedSuspect, publishedYield,
                        publishedViewChange, publishedNewView>>
  /\ Advance

AcceptProposal(self) ==  \* PbftService2.mommie:273
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
  /\ self \notin byz
  /\ \E p \in UNION {SentPrepare(self, by) : by \in Principals} :
       /\ p.v = view[self]
       /\ p \in SentPrepareAudited(self, primary(p.v), R)
       /\ (\E k \in {votes[self]} :
             /\ p.n > floor[self]
             /\ p.n > voted[self]
             /\ p.n <= voted[self] + 1
             /\ p.n <= stable[self] + window
             /\ p.n <= applied[self] + pipeline
             /\ active[self]
             /\ p.n \notin DOMAIN locked[self]
             /\ isValid(self, p.batch))
          = TRUE
       /\ voted' = [voted EXCEPT ![self] = @ + 1]
       /\ votes' = [votes EXCEPT ![self] = @ + 1]
       /\ publishedPrepare' = publishedPrepare
                              \cup {[by |-> self,
                                     to |-> R,
                                     aud |-> R,
                                     rec |-> [v |-> view[self], n |-> p.n, batch |-> p.batch]]}
       /\ UNCHANGED <<byz, externs, executeAnswers, reserved, limit, answered, open, asked,
                      accepted, done, started_Client, calls_submit, view, active, locked, prepared,
                      suspected, backoff, yielded, followed, queue, queued, forwarded, applied,
                      last, answers, unsaved, saved, stable, floor, horizon, log, executed, history,
                      answered_, calls_transfer, fired_Enqueue, fired_Prepared, fired_Execute,
                      fired_Transfer, fired_ForwardRequest, fired_Leave, fired_LeaveYielded,
                      fired_AnnounceNewView, fired_EnterNewView, publishedRequest, publishedReply,
                      publishedForward, publishedCommit, publishedCheckpoint, publishedStable,
                      publishedSuspect, publishedYield, publishedViewChange, publishedNewView>>
  /\ Advance

\* One of f + 1 votes is honest, so a replica that missed the proposal or the NewView can still follow.
Second(self) ==  \* PbftService2.mommie:290
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
  /\ self \notin byz
  /\ IsPositive(f + 1) = TRUE
  /\ \E p \in UNION {Candidates2_Prepare(by, self) : by \in Decisive(R, f + 1)} :
       /\ p.v = view[self]
       /\ Cardinality({by \in R : p \in SentPrepareAudited(self, by, R)}) >= f + 1
       /\ (\E k \in {votes[self]} :
             /\ p.n > floor[self]
             /\ p.n > voted[self]
             /\ p.n <= voted[self] + 1
             /\ p.n <= stable[self] + window)
          = TRUE
       /\ voted' = [voted EXCEPT ![self] = @ + 1]
       /\ votes' = [votes EXCEPT ![self] = @ + 1]
       /\ publishedPrepare' = publishedPrepare
                              \cup {[by |-> self,
                                     to |-> R,
                                     aud |-> R,
                                     rec |-> [v |-> view[self], n |-> p.n, batch |-> p.batch]]}
       /\ UNCHANGED <<byz, externs, executeAnswers, reserved, limit, answered, open, asked,
                      accepted, done, started_Client, calls_submit, view, active, locked, prepared,
                      suspected, backoff, yielded, followed, queue, queued, forwarded, applied,
                      last, answers, unsaved, saved, stable, floor, horizon, log, executed, history,
                      answered_, calls_transfer, fired_Enqueue, fired_Prepared, fired_Execute,
                      fired_Transfer, fired_ForwardRequest, fired_Leave, fired_LeaveYielded,
                      fired_AnnounceNewView, fired_EnterNewView, publishedRequest, publishedReply,
                      publishedForward, publishedCommit, publishedCheckpoint, publishedStable,
                      publishedSuspect, publishedYield, publishedViewChange, publishedNewView>>
  /\ Advance

Prepared(self) ==  \* PbftService2.mommie:299
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
  /\ self \notin byz
  /\ IsPositive(2 * f + 1) = TRUE
  /\ \E p \in UNION {Candidates2_Prepare(by, self) : by \in Decisive(R, 2 * f + 1)} :
       /\ p.v = view[self]
       /\ Cardinality({by \in R : p \in SentPrepareAudited(self, by, R)}) >= 2 * f + 1
       /\ <<p>> \notin fired_Prepared[self]
       /\ p.n > floor[self]
       /\ p.n <= voted[self]
       /\ fired_Prepared' = [fired_Prepared EXCEPT ![self] = @ \cup {<<p>>}]
       /\ prepared' = [prepared EXCEPT ![self] = (p.n :> p) @@ @]
       /\ publishedCommit' = publishedCommit
                             \cup {[by |-> self,
                                    to |-> R,
                                    aud |-> {},
                                    rec |-> [v |-> p.v, n |-> p.n, batch |-> p.batch]]}
       /\ UNCHANGED <<byz, externs, executeAnswers, reserved, limit, answered, open, asked,
                      accepted, done, started_Client, calls_submit, view, active, locked, voted,
                      votes, suspected, backoff, yielded, followed, queue, queued, forwarded,
                      applied, last, answers, unsaved, saved, stable, floor, horizon, log, executed,
                      history, answered_, calls_transfer, fired_Enqueue, fired_Execute,
                      fired_Transfer, fired_ForwardRequest, fired_Leave, fired_LeaveYielded,
                      fired_AnnounceNewView, fired_EnterNewView, publishedRequest, publishedReply,
                      publishedForward, publishedPrepare, publishedCheckpoint, publishedStable,
                      publishedSuspect, publishedYield, publishedViewChange, publishedNewView>>
  /\ Advance

Execute(self) ==  \* PbftService2.mommie:307
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
  /\ self \notin byz
  /\ IsPositive(2 * f + 1) = TRUE
  /\ \E k \in UNION {SentCommit(self, by) : by \in Decisive(R, 2 * f + 1)} :
       /\ Cardinality({by \in R : k \in SentCommit(self, by)}) >= 2 * f + 1
       /\ <<k>> \notin fired_Execute[self]
       /\ k.n > applied[self]
       /\ k.n <= applied[self] + 1
       /\ k.n > floor[self]
       /\ LET elements == k.batch
              outcomes ==
                LET each[i2 \in 0..Len(elements)] ==
                      IF i2 = 0
                      THEN {[answers |-> answers[self],
                             executed |-> executed[self],
                             last |-> last[self],
                             answered_ |-> answered_,
                             publishedReply |-> publishedReply,
                             executeAnswers |-> executeAnswers,
                             history |-> history[self]]}
                      ELSE UNION {LET q == elements[i2]
                                      last1 == before.last
                                      taken2 == q.stamp > last1[q.client]
                                      history1 == before.history
                                  IN  UNION {LET executed1 == before.executed
                                             IN  {[answers |-> IF taken2
                                                               THEN (q.client :> res)
                                                                    @@ before.answers
                                                               ELSE before.answers,
                                                   executed |-> IF taken2
                                                                THEN Append(executed1,
                                                                            <<k.n, q, res>>)
                                                                ELSE before.executed,
                                                   last |-> IF taken2
                                                            THEN (q.client :> q.stamp) @@ last1
                                                            ELSE last1,
                                                   answered_ |-> IF taken2
                                                                 THEN [before.answered_ EXCEPT ![self] = @
                                                                                                         \cup {<<"execute",
                                                                                                                 history1,
                                                                                                                 <<q.client,
                                                                                                                   q.op>>>>}]
                                                                 ELSE before.answered_,
                                                   publishedReply |-> IF taken2
                                                                      THEN before.publishedReply
                                                                           \cup {[by |-> self,
                                                                                  to |-> {q.client},
                                                                                  aud |-> {},
                                                                                  rec |-> [client |-> q.client,
                                                                                           stamp |-> q.stamp,
                                                                                           res |-> res]]}
                                                                      ELSE before.publishedReply,
                                                   executeAnswers |-> IF taken2
                                                                      THEN executeAnswered(before.executeAnswers,
                                                                                           <<history1,
                                                                                             <<q.client,
                                                                                               q.op>>>>,
                                                                                           res)
                                                                      ELSE before.executeAnswers,
                                                   history |-> IF taken2
                                                               THEN Append(history1,
                                                                           <<"execute",
                                                                             <<q.client, q.op>>>>)
                                                               ELSE before.history]}
                                               : res \in (IF taken2
                                                          THEN execute(before.executeAnswers,
                                                                       history1,
                                                                       q.client,
                                                                       q.op)
                                                          ELSE {"not called"})}
                                    : before \in each[i2 - 1]}
                IN  each[Len(elements)]
          IN  \E folded \in outcomes :
                LET last12 == folded.last
                IN  /\ {TRUE
                          : old \in {old \in UNION {SeenRequest(self, by2) : by2 \in Principals} :
                                       old.stamp <= last12[old.client]}}
                       = {TRUE
                            : old \in {old \in UNION {SeenRequest(self, by2) : by2 \in Principals} :
                                         old.stamp <= last12[old.client]}}
                    /\ {stm \in publishedRequest :
                          stm.by = self /\ stm.rec.stamp <= last12[stm.rec.client]}
                       = {stm \in publishedRequest :
                            stm.by = self /\ stm.rec.stamp <= last12[stm.rec.client]}
                    /\ {TRUE
                          : old \in {old \in UNION {SeenForward(self, by3) : by3 \in Principals} :
                                       old.stamp <= last12[old.client]}}
                       = {TRUE
                            : old \in {old \in UNION {SeenForward(self, by3) : by3 \in Principals} :
                                         old.stamp <= last12[old.client]}}
                    /\ {stm2 \in publishedForward :
                          stm2.by = self /\ stm2.rec.stamp <= last12[stm2.rec.client]}
                       = {stm2 \in publishedForward :
                            stm2.by = self /\ stm2.rec.stamp <= last12[stm2.rec.client]}
                    /\ {TRUE
                          : old \in {old \in SeenReply(self, self) : old.stamp < last12[old.client]}}
                       = {TRUE
                            : old \in {old \in SeenReply(self, self) :
                                         old.stamp < last12[old.client]}}
                    /\ {stm3 \in publishedReply :
                          /\ stm3.by = self
                          /\ stm3.by = self
                          /\ stm3.rec.stamp < last12[stm3.rec.client]}
                       = {stm3 \in publishedReply :
                            /\ stm3.by = self
                            /\ stm3.by = self
                            /\ stm3.rec.stamp < last12[stm3.rec.client]}
                    /\ LET unsaved1 == unsaved[self] + Len(k.batch)
                           taken3 == unsaved1 >= period
                           applied1 == k.n
                           answers1 == folded.answers
                       IN  /\ fired_Execute' = [fired_Execute EXCEPT ![self] = @ \cup {<<k>>}]
                           /\ backoff' = [backoff EXCEPT ![self] = 1]
                           /\ applied' = [applied EXCEPT ![self] = IF taken3 THEN applied1 ELSE k.n]
                           /\ last' = [last EXCEPT ![self] = last12]
                           /\ answers' = [answers EXCEPT ![self] = IF taken3
                                                                   THEN answers1
                                                                   ELSE folded.answers]
                           /\ unsaved' = [unsaved EXCEPT ![self] = IF taken3 THEN 0 ELSE unsaved1]
                           /\ saved' = [saved EXCEPT ![self] = IF taken3 THEN applied1 ELSE @]
                           /\ log' = [log EXCEPT ![self] = (k.n :> k.batch) @@ @]
                           /\ executed' = [executed EXCEPT ![self] = folded.executed]
                           /\ history' = [history EXCEPT ![self] = folded.history]
                           /\ answered_' = folded.answered_
                           /\ publishedCheckpoint' = (IF taken3
                                                      THEN publishedCheckpoint
                                                           \cup {[by |-> self,
                                                                  to |-> R,
                                                                  aud |-> {},
                                                                  rec |-> [n |-> applied1,
                                                                           app |-> snapshot(folded.history),
                                                                           last |-> last12,
                                                                           answers |-> answers1,
                                                                           unsaved |-> 0]]}
                                                      ELSE publishedCheckpoint)
                           /\ publishedReply' = folded.publishedReply
                           /\ executeAnswers' = folded.executeAnswers
                           /\ UNCHANGED <<byz, externs, reserved, limit, answered, open, asked,
                                          accepted, done, started_Client, calls_submit, view,
                                          active, locked, voted, votes, prepared, suspected,
                                          yielded, followed, queue, queued, forwarded, stable,
                                          floor, horizon, calls_transfer, fired_Enqueue,
                                          fired_Prepared, fired_Transfer, fired_ForwardRequest,
                                          fired_Leave, fired_LeaveYielded, fired_AnnounceNewView,
                                          fired_EnterNewView, publishedRequest, publishedForward,
                                          publishedPrepare, publishedCommit, publishedStable,
                                          publishedSuspect, publishedYield, publishedViewChange,
                                          publishedNewView>>
  /\ Advance

\* Vouches for a checkpoint that only others took: f of them may withhold it from the remaining replicas.
Stabilise(self) ==  \* PbftService2.mommie:334
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
  /\ self \notin byz
  /\ IsPositive(2 * f + 1) = TRUE
  /\ \E k \in UNION {SentCheckpoint(self, by) : by \in Decisive(R, 2 * f + 1)} :
       /\ Cardinality({by \in R : k \in SentCheckpoint(self, by)}) >= 2 * f + 1
       /\ k.n > stable[self]
       /\ k.n >= floor[self]
       /\ k.n <= applied[self]
       /\ LET taken == k.n # saved[self]
              n_2 == k.n
          IN  /\ voted' = [voted EXCEPT ![self] = Max({@, k.n})]
              /\ prepared' = [prepared EXCEPT ![self] = [n \in {n \in DOMAIN @ : n > k.n} |-> @[n]]
                                                        @@ <<>>]
              /\ stable' = [stable EXCEPT ![self] = k.n]
              /\ floor' = [floor EXCEPT ![self] = Max({@, n_2})]
              /\ horizon' = [horizon EXCEPT ![self] = Max({@, n_2})]
              /\ publishedCheckpoint' = (IF taken
                                         THEN publishedCheckpoint
                                              \cup {[by |-> self,
                                                     to |-> R,
                                                     aud |-> {},
                                                     rec |-> [n |-> k.n,
                                                              app |-> k.app,
                                                              last |-> k.last,
                                                              answers |-> k.answers,
                                                              unsaved |-> k.unsaved]]}
                                         ELSE publishedCheckpoint)
              /\ publishedStable' = publishedStable
                                    \cup {[by |-> self, to |-> R, aud |-> {}, rec |-> [n |-> k.n]]}
              /\ UNCHANGED <<byz, externs, executeAnswers, reserved, limit, answered, open, asked,
                             accepted, done, started_Client, calls_submit, view, active, locked,
                             votes, suspected, backoff, yielded, followed, queue, queued, forwarded,
                             applied, last, answers, unsaved, saved, log, executed, history,
                             answered_, calls_transfer, fired_Enqueue, fired_Prepared,
                             fired_Execute, fired_Transfer, fired_ForwardRequest, fired_Leave,
                             fired_LeaveYielded, fired_AnnounceNewView, fired_EnterNewView,
                             publishedRequest, publishedReply, publishedForward, publishedPrepare,
                             publishedCommit, publishedSuspect, publishedYield, publishedViewChange,
                             publishedNewView>>
  /\ Advance

\* Answers the requests that it skips, and vouches for the checkpoint, which may need that to become stable.
Transfer(self) ==  \* PbftService2.mommie:347
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
  /\ self \notin byz
  /\ IsPositive(f + 1) = TRUE
  /\ \E k \in UNION {SentCheckpoint(self, by) : by \in Decisive(R, f + 1)} :
       /\ Cardinality({by \in R : k \in SentCheckpoint(self, by)}) >= f + 1
       /\ <<k>> \notin fired_Transfer[self]
       /\ k.n > stable[self]
       /\ k.n >= floor[self]
       /\ LET taken == k.n > applied[self]
              members == DOMAIN k.answers
              folded ==
                LET each[rest \in SUBSET members] ==
                      IF rest = {}
                      THEN publishedReply
                      ELSE LET c == CHOOSE member \in rest : TRUE
                               before == each[rest \ {c}]
                           IN  LET taken3 == k.last[c] > last[self][c]
                               IN  IF taken3
                                   THEN before
                                        \cup {[by |-> self,
                                               to |-> {c},
                                               aud |-> {},
                                               rec |-> [client |-> c,
                                                        stamp |-> k.last[c],
                                                        res |-> k.answers[c]]]}
                                   ELSE before
                IN  each[members]
              last1 == [c \in C |-> Max({last[self][c], Get(k.last, c, 0)})] @@ <<>>
          IN  /\ taken
                 => {TRUE
                       : old \in {old \in UNION {SeenRequest(self, by2) : by2 \in Principals} :
                                    old.stamp <= last1[old.client]}}
                    = {TRUE
                         : old \in {old \in UNION {SeenRequest(self, by2) : by2 \in Principals} :
                                      old.stamp <= last1[old.client]}}
              /\ taken
                 => {stm \in publishedRequest :
                       stm.by = self /\ stm.rec.stamp <= last1[stm.rec.client]}
                    = {stm \in publishedRequest :
                         stm.by = self /\ stm.rec.stamp <= last1[stm.rec.client]}
              /\ taken
                 => {TRUE
                       : old \in {old \in UNION {SeenForward(self, by3) : by3 \in Principals} :
                                    old.stamp <= last1[old.client]}}
                    = {TRUE
                         : old \in {old \in UNION {SeenForward(self, by3) : by3 \in Principals} :
                                      old.stamp <= last1[old.client]}}
              /\ taken
                 => {stm2 \in publishedForward :
                       stm2.by = self /\ stm2.rec.stamp <= last1[stm2.rec.client]}
                    = {stm2 \in publishedForward :
                         stm2.by = self /\ stm2.rec.stamp <= last1[stm2.rec.client]}
              /\ taken
                 => {TRUE : old \in {old \in SeenReply(self, self) : old.stamp < last1[old.client]}}
                    = {TRUE
                         : old \in {old \in SeenReply(self, self) : old.stamp < last1[old.client]}}
              /\ taken
                 => {stm3 \in publishedReply :
                       stm3.by = self /\ stm3.by = self /\ stm3.rec.stamp < last1[stm3.rec.client]}
                    = {stm3 \in publishedReply :
                         stm3.by = self /\ stm3.by = self /\ stm3.rec.stamp < last1[stm3.rec.client]}
              /\ LET history1 == restore(k.app)
                 IN  /\ fired_Transfer' = [fired_Transfer EXCEPT ![self] = @ \cup {<<k>>}]
                     /\ applied' = [applied EXCEPT ![self] = IF taken THEN k.n ELSE @]
                     /\ last' = [last EXCEPT ![self] = IF taken THEN last1 ELSE @]
                     /\ answers' = [answers EXCEPT ![self] = IF taken THEN k.answers ELSE @]
                     /\ unsaved' = [unsaved EXCEPT ![self] = IF taken THEN k.unsaved ELSE @]
                     /\ history' = [history EXCEPT ![self] = IF taken THEN history1 ELSE @]
                     /\ answered_' = (IF taken
                                      THEN [answered_ EXCEPT ![self] = @
                                                                       \cup (IF history1 = <<>>
                                                                             THEN {}
                                                                             ELSE {<<history1[Len(history1)][1],
                                                                                     SubSeq(history1,
                                                                                            1,
                                                                                            Len(history1)
                                                                                            - 1),
                                                                                     history1[Len(history1)][2]>>})]
                                      ELSE answered_)
                     /\ publishedCheckpoint' = publishedCheckpoint
                                               \cup {[by |-> self,
                                                      to |-> R,
                                                      aud |-> {},
                                                      rec |-> [n |-> k.n,
                                                               app |-> k.app,
                                                               last |-> k.last,
                                                               answers |-> k.answers,
                                                               unsaved |-> k.unsaved]]}
                     /\ publishedReply' = (IF taken THEN folded ELSE publishedReply)
                     /\ UNCHANGED <<byz, externs, executeAnswers, reserved, limit, answered, open,
                                    asked, accepted, done, started_Client, calls_submit, view,
                                    active, locked, voted, votes, prepared, suspected, backoff,
                                    yielded, followed, queue, queued, forwarded, saved, stable,
                                    floor, horizon, log, executed, calls_transfer, fired_Enqueue,
                                    fired_Prepared, fired_Execute, fired_ForwardRequest,
                                    fired_Leave, fired_LeaveYielded, fired_AnnounceNewView,
                                    fired_EnterNewView, publishedRequest, publishedForward,
                                    publishedPrepare, publishedCommit, publishedStable,
                                    publishedSuspect, publishedYield, publishedViewChange,
                                    publishedNewView>>
  /\ Advance

NoticeLag(self) ==  \* PbftService2.mommie:366
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
  /\ self \notin byz
  /\ IsPositive(f + 1) = TRUE
  /\ \E quorum \in {some \in SUBSET {by \in R :
                                       {rec \in SentStable(self, by) :
                                          rec.n > horizon[self] /\ rec.n > applied[self]}
                                       # {}} :
                      Cardinality(some) >= f + 1} :
       \E ns \in Product([by \in quorum |->
                            {rec.n
                               : rec \in {rec \in SentStable(self, by) :
                                            rec.n > horizon[self] /\ rec.n > applied[self]}}]) :
         \E h \in {horizon[self]} :
           /\ horizon' = [horizon EXCEPT ![self] = Max({h + 1, Min({ns[i] : i \in DOMAIN ns})})]
           /\ UNCHANGED <<byz, externs, executeAnswers, reserved, limit, answered, open, asked,
                          accepted, done, started_Client, calls_submit, view, active, locked, voted,
                          votes, prepared, suspected, backoff, yielded, followed, queue, queued,
                          forwarded, applied, last, answers, unsaved, saved, stable, floor, log,
                          executed, history, answered_, calls_transfer, fired_Enqueue,
                          fired_Prepared, fired_Execute, fired_Transfer, fired_ForwardRequest,
                          fired_Leave, fired_LeaveYielded, fired_AnnounceNewView,
                          fired_EnterNewView, publishedRequest, publishedReply, publishedForward,
                          publishedPrepare, publishedCommit, publishedCheckpoint, publishedStable,
                          publishedSuspect, publishedYield, publishedViewChange, publishedNewView>>
  /\ Advance

\* Slots that cannot be executed yet would fill their issuers' quotas and shut out the checkpoint that replaces them.
DropBacklog(self) ==  \* PbftService2.mommie:372
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
  /\ self \notin byz
  /\ \E n \in {floor[self]} :
       /\ horizon[self] > n
       /\ horizon[self] > applied[self]
       /\ LET n_2 == Max({n + 1, horizon[self]})
          IN  /\ floor' = [floor EXCEPT ![self] = Max({@, n_2})]
              /\ horizon' = [horizon EXCEPT ![self] = Max({@, n_2})]
              /\ UNCHANGED <<byz, externs, executeAnswers, reserved, limit, answered, open, asked,
                             accepted, done, started_Client, calls_submit, view, active, locked,
                             voted, votes, prepared, suspected, backoff, yielded, followed, queue,
                             queued, forwarded, applied, last, answers, unsaved, saved, stable, log,
                             executed, history, answered_, calls_transfer, fired_Enqueue,
                             fired_Prepared, fired_Execute, fired_Transfer, fired_ForwardRequest,
                             fired_Leave, fired_LeaveYielded, fired_AnnounceNewView,
                             fired_EnterNewView, publishedRequest, publishedReply, publishedForward,
                             publishedPrepare, publishedCommit, publishedCheckpoint,
                             publishedStable, publishedSuspect, publishedYield, publishedViewChange,
                             publishedNewView>>
  /\ Advance

\* One request of a client at a time is enough to keep the primary busy with that client.
ForwardRequest(self) ==  \* PbftService2.mommie:381
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
  /\ self \notin byz
  /\ \E c \in C :
       \E q \in SeenRequestAudited(self, c, R) :
         /\ q.client = c
         /\ \E v \in {view[self]} :
              /\ <<c, q, v>> \notin fired_ForwardRequest[self]
              /\ q.stamp > last[self][c]
              /\ primary(v) # self
              /\ q.stamp > Get(forwarded[self], c, 0)
              /\ Get(forwarded[self], c, 0) <= last[self][c]
              /\ fired_ForwardRequest' = [fired_ForwardRequest EXCEPT ![self] = @ \cup {<<c, q, v>>}]
              /\ forwarded' = [forwarded EXCEPT ![self] = (c :> q.stamp) @@ @]
              /\ publishedForward' = publishedForward
                                     \cup {[by |-> self,
                                            to |-> {primary(v)},
                                            aud |-> {},
                                            rec |-> [v |-> v, client |-> c, stamp |-> q.stamp]]}
              /\ UNCHANGED <<byz, externs, executeAnswers, reserved, limit, answered, open, asked,
                             accepted, done, started_Client, calls_submit, view, active, locked,
                             voted, votes, prepared, suspected, backoff, yielded, followed, queue,
                             queued, applied, last, answers, unsaved, saved, stable, floor, horizon,
                             log, executed, history, answered_, calls_transfer, fired_Enqueue,
                             fired_Prepared, fired_Execute, fired_Transfer, fired_Leave,
                             fired_LeaveYielded, fired_AnnounceNewView, fired_EnterNewView,
                             publishedRequest, publishedReply, publishedPrepare, publishedCommit,
                             publishedCheckpoint, publishedStable, publishedSuspect, publishedYield,
                             publishedViewChange, publishedNewView>>
  /\ Advance

\* Executing any request of the client restarts the timer. Otherwise a Byzantine client could depose an honest
\* primary, by feeding it low stamps while the backups wait for a high one.
RequestTimeout(self) ==  \* PbftService2.mommie:393
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
  /\ self \notin byz
  /\ \E c \in C :
       \E q \in SeenRequestAudited(self, c, R) :
         /\ q.client = c
         /\ \E v \in {view[self]} :
              /\ (\E served \in {last[self][c]} :
                    v > suspected[self] /\ v < maxView /\ active[self] /\ q.stamp > last[self][c])
                 = TRUE
              /\ LET v_2 == v
                     taken == applied[self] > stable[self]
                 IN  /\ suspected' = [suspected EXCEPT ![self] = v]
                     /\ saved' = [saved EXCEPT ![self] = IF taken THEN applied[self] ELSE @]
                     /\ publishedCheckpoint' = (IF taken
                                                THEN publishedCheckpoint
                                                     \cup {[by |-> self,
                                                            to |-> R,
                                                            aud |-> {},
                                                            rec |-> [n |-> applied[self],
                                                                     app |-> snapshot(history[self]),
                                                                     last |-> last[self],
                                                                     answers |-> answers[self],
                                                                     unsaved |-> unsaved[self]]]}
                                                ELSE publishedCheckpoint)
                     /\ publishedSuspect' = publishedSuspect
                                            \cup {[by |-> self,
                                                   to |-> R,
                                                   aud |-> {},
                                                   rec |-> [v |-> v_2]]}
                     /\ UNCHANGED <<byz, externs, executeAnswers, reserved, limit, answered, open,
                                    asked, accepted, done, started_Client, calls_submit, view,
                                    active, locked, voted, votes, prepared, backoff, yielded,
                                    followed, queue, queued, forwarded, applied, last, answers,
                                    unsaved, stable, floor, horizon, log, executed, history,
                                    answered_, calls_transfer, fired_Enqueue, fired_Prepared,
                                    fired_Execute, fired_Transfer, fired_ForwardRequest,
                                    fired_Leave, fired_LeaveYielded, fired_AnnounceNewView,
                                    fired_EnterNewView, publishedRequest, publishedReply,
                                    publishedForward, publishedPrepare, publishedCommit,
                                    publishedStable, publishedYield, publishedViewChange,
                                    publishedNewView>>
  /\ Advance

\* A slot that this replica voted for must execute, even if its client has stopped asking.
SlotTimeout(self) ==  \* PbftService2.mommie:405
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
  /\ self \notin byz
  /\ \E v \in {view[self]} :
       /\ (\E n \in {applied[self]} : v > suspected[self] /\ v < maxView /\ voted[self] > n) = TRUE
       /\ LET v_2 == v
              taken == applied[self] > stable[self]
          IN  /\ suspected' = [suspected EXCEPT ![self] = v]
              /\ saved' = [saved EXCEPT ![self] = IF taken THEN applied[self] ELSE @]
              /\ publishedCheckpoint' = (IF taken
                                         THEN publishedCheckpoint
                                              \cup {[by |-> self,
                                                     to |-> R,
                                                     aud |-> {},
                                                     rec |-> [n |-> applied[self],
                                                              app |-> snapshot(history[self]),
                                                              last |-> last[self],
                                                              answers |-> answers[self],
                                                              unsaved |-> unsaved[self]]]}
                                         ELSE publishedCheckpoint)
              /\ publishedSuspect' = publishedSuspect
                                     \cup {[by |-> self, to |-> R, aud |-> {}, rec |-> [v |-> v_2]]}
              /\ UNCHANGED <<byz, externs, executeAnswers, reserved, limit, answered, open, asked,
                             accepted, done, started_Client, calls_submit, view, active, locked,
                             voted, votes, prepared, backoff, yielded, followed, queue, queued,
                             forwarded, applied, last, answers, unsaved, stable, floor, horizon,
                             log, executed, history, answered_, calls_transfer, fired_Enqueue,
                             fired_Prepared, fired_Execute, fired_Transfer, fired_ForwardRequest,
                             fired_Leave, fired_LeaveYielded, fired_AnnounceNewView,
                             fired_EnterNewView, publishedRequest, publishedReply, publishedForward,
                             publishedPrepare, publishedCommit, publishedStable, publishedYield,
                             publishedViewChange, publishedNewView>>
  /\ Advance

NewViewTimeout(self) ==  \* PbftService2.mommie:415
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
  /\ self \notin byz
  /\ \E v \in {view[self]} :
       /\ v > suspected[self]
       /\ v < maxView
       /\ (~active[self] \/ applied[self] + 1 \in DOMAIN locked[self]) = TRUE
       /\ LET v_2 == v
              taken == applied[self] > stable[self]
          IN  /\ suspected' = [suspected EXCEPT ![self] = v]
              /\ saved' = [saved EXCEPT ![self] = IF taken THEN applied[self] ELSE @]
              /\ publishedCheckpoint' = (IF taken
                                         THEN publishedCheckpoint
                                              \cup {[by |-> self,
                                                     to |-> R,
                                                     aud |-> {},
                                                     rec |-> [n |-> applied[self],
                                                              app |-> snapshot(history[self]),
                                                              last |-> last[self],
                                                              answers |-> answers[self],
                                                              unsaved |-> unsaved[self]]]}
                                         ELSE publishedCheckpoint)
              /\ publishedSuspect' = publishedSuspect
                                     \cup {[by |-> self, to |-> R, aud |-> {}, rec |-> [v |-> v_2]]}
              /\ UNCHANGED <<byz, externs, executeAnswers, reserved, limit, answered, open, asked,
                             accepted, done, started_Client, calls_submit, view, active, locked,
                             voted, votes, prepared, backoff, yielded, followed, queue, queued,
                             forwarded, applied, last, answers, unsaved, stable, floor, horizon,
                             log, executed, history, answered_, calls_transfer, fired_Enqueue,
                             fired_Prepared, fired_Execute, fired_Transfer, fired_ForwardRequest,
                             fired_Leave, fired_LeaveYielded, fired_AnnounceNewView,
                             fired_EnterNewView, publishedRequest, publishedReply, publishedForward,
                             publishedPrepare, publishedCommit, publishedStable, publishedYield,
                             publishedViewChange, publishedNewView>>
  /\ Advance

\* An honest replica is in view s.v. Others may need this one's suspicion of the view before to get there.
Echo(self) ==  \* PbftService2.mommie:425
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
  /\ self \notin byz
  /\ IsPositive(f + 1) = TRUE
  /\ \E s \in UNION {SentSuspect(self, by) : by \in Decisive(R, f + 1)} :
       /\ Cardinality({by \in R : s \in SentSuspect(self, by)}) >= f + 1
       /\ s.v > suspected[self]
       /\ LET taken == s.v > view[self]
              v == s.v
              taken2 == applied[self] > stable[self]
          IN  /\ suspected' = [suspected EXCEPT ![self] = s.v]
              /\ saved' = [saved EXCEPT ![self] = IF taken2 THEN applied[self] ELSE @]
              /\ publishedCheckpoint' = (IF taken2
                                         THEN publishedCheckpoint
                                              \cup {[by |-> self,
                                                     to |-> R,
                                                     aud |-> {},
                                                     rec |-> [n |-> applied[self],
                                                              app |-> snapshot(history[self]),
                                                              last |-> last[self],
                                                              answers |-> answers[self],
                                                              unsaved |-> unsaved[self]]]}
                                         ELSE publishedCheckpoint)
              /\ publishedSuspect' = (IF taken
                                      THEN publishedSuspect
                                           \cup {[by |-> self,
                                                  to |-> R,
                                                  aud |-> {},
                                                  rec |-> [v |-> s.v - 1]]}
                                      ELSE publishedSuspect)
                                     \cup {[by |-> self, to |-> R, aud |-> {}, rec |-> [v |-> v]]}
              /\ UNCHANGED <<byz, externs, executeAnswers, reserved, limit, answered, open, asked,
                             accepted, done, started_Client, calls_submit, view, active, locked,
                             voted, votes, prepared, backoff, yielded, followed, queue, queued,
                             forwarded, applied, last, answers, unsaved, stable, floor, horizon,
                             log, executed, history, answered_, calls_transfer, fired_Enqueue,
                             fired_Prepared, fired_Execute, fired_Transfer, fired_ForwardRequest,
                             fired_Leave, fired_LeaveYielded, fired_AnnounceNewView,
                             fired_EnterNewView, publishedRequest, publishedReply, publishedForward,
                             publishedPrepare, publishedCommit, publishedStable, publishedYield,
                             publishedViewChange, publishedNewView>>
  /\ Advance

Leave(self) ==  \* PbftService2.mommie:434
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
  /\ self \notin byz
  /\ IsPositive(2 * f + 1) = TRUE
  /\ \E s \in UNION {SentSuspect(self, by) : by \in Decisive(R, 2 * f + 1)} :
       /\ Cardinality({by \in R : s \in SentSuspect(self, by)}) >= 2 * f + 1
       /\ <<s>> \notin fired_Leave[self]
       /\ s.v >= view[self]
       /\ s.v <= suspected[self]
       /\ LET v == s.v
              view1 == v + 1
          IN  /\ {TRUE
                    : old \in {old \in UNION {Candidates3_Prepare(by2, self) : by2 \in Principals} :
                                 old.n \in DOMAIN prepared[self] /\ old.v < prepared[self][old.n].v}}
                 = {TRUE
                      : old \in {old \in UNION {Candidates3_Prepare(by2, self) : by2 \in Principals} :
                                   /\ old.n \in DOMAIN prepared[self]
                                   /\ old.v < prepared[self][old.n].v}}
              /\ {stm2 \in publishedPrepare :
                    /\ stm2.by = self
                    /\ stm2.rec.n \in DOMAIN prepared[self]
                    /\ stm2.rec.v < prepared[self][stm2.rec.n].v}
                 = {stm2 \in publishedPrepare :
                      /\ stm2.by = self
                      /\ stm2.rec.n \in DOMAIN prepared[self]
                      /\ stm2.rec.v < prepared[self][stm2.rec.n].v}
              /\ fired_Leave' = [fired_Leave EXCEPT ![self] = @ \cup {<<s>>}]
              /\ view' = [view EXCEPT ![self] = view1]
              /\ active' = [active EXCEPT ![self] = FALSE]
              /\ locked' = [locked EXCEPT ![self] = <<>>]
              /\ voted' = [voted EXCEPT ![self] = stable[self]]
              /\ backoff' = [backoff EXCEPT ![self] = Min({2 * @, maxBackoff})]
              /\ queue' = [queue EXCEPT ![self] = <<>>]
              /\ queued' = [queued EXCEPT ![self] = [c \in C |-> 0]]
              /\ forwarded' = [forwarded EXCEPT ![self] = <<>>]
              /\ publishedViewChange' = publishedViewChange
                                        \cup {[by |-> self,
                                               to |-> {primary(view1), self},
                                               aud |-> R,
                                               rec |-> [v |-> view1,
                                                        stable |-> stable[self],
                                                        prepared |-> report(self)]]}
              /\ UNCHANGED <<byz, externs, executeAnswers, reserved, limit, answered, open, asked,
                             accepted, done, started_Client, calls_submit, votes, prepared,
                             suspected, yielded, followed, applied, last, answers, unsaved, saved,
                             stable, floor, horizon, log, executed, history, answered_,
                             calls_transfer, fired_Enqueue, fired_Prepared, fired_Execute,
                             fired_Transfer, fired_ForwardRequest, fired_LeaveYielded,
                             fired_AnnounceNewView, fired_EnterNewView, publishedRequest,
                             publishedReply, publishedForward, publishedPrepare, publishedCommit,
                             publishedCheckpoint, publishedStable, publishedSuspect, publishedYield,
                             publishedNewView>>
  /\ Advance

StepDown(self) ==  \* PbftService2.mommie:443
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
  /\ self \notin byz
  /\ calls_transfer[self] < AtMost_transfer(self)
  /\ LET taken == primary(view[self]) = self /\ view[self] > yielded[self]
     IN  /\ calls_transfer' = [calls_transfer EXCEPT ![self] = @ + 1]
         /\ yielded' = [yielded EXCEPT ![self] = IF taken THEN view[self] ELSE @]
         /\ publishedYield' = (IF taken
                               THEN publishedYield
                                    \cup {[by |-> self,
                                           to |-> R,
                                           aud |-> {},
                                           rec |-> [v |-> view[self], n |-> voted[self]]]}
                               ELSE publishedYield)
         /\ UNCHANGED <<byz, externs, executeAnswers, reserved, limit, answered, open, asked,
                        accepted, done, started_Client, calls_submit, view, active, locked, voted,
                        votes, prepared, suspected, backoff, followed, queue, queued, forwarded,
                        applied, last, answers, unsaved, saved, stable, floor, horizon, log,
                        executed, history, answered_, fired_Enqueue, fired_Prepared, fired_Execute,
                        fired_Transfer, fired_ForwardRequest, fired_Leave, fired_LeaveYielded,
                        fired_AnnounceNewView, fired_EnterNewView, publishedRequest, publishedReply,
                        publishedForward, publishedPrepare, publishedCommit, publishedCheckpoint,
                        publishedStable, publishedSuspect, publishedViewChange, publishedNewView>>
  /\ Advance

\* Only the view's own primary can yield it. Replicas first execute its last slot, so that their checkpoints match.
FollowYield(self) ==  \* PbftService2.mommie:453
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
  /\ self \notin byz
  /\ \E y \in UNION {SentYield(self, by) : by \in Principals} :
       /\ y.v = view[self]
       /\ y \in SentYield(self, primary(y.v))
       /\ y.v > followed[self]
       /\ y.n <= applied[self]
       /\ LET v == y.v
              taken == applied[self] > stable[self]
          IN  /\ suspected' = [suspected EXCEPT ![self] = Max({@, y.v})]
              /\ followed' = [followed EXCEPT ![self] = y.v]
              /\ saved' = [saved EXCEPT ![self] = IF taken THEN applied[self] ELSE @]
              /\ publishedCheckpoint' = (IF taken
                                         THEN publishedCheckpoint
                                              \cup {[by |-> self,
                                                     to |-> R,
                                                     aud |-> {},
                                                     rec |-> [n |-> applied[self],
                                                              app |-> snapshot(history[self]),
                                                              last |-> last[self],
                                                              answers |-> answers[self],
                                                              unsaved |-> unsaved[self]]]}
                                         ELSE publishedCheckpoint)
              /\ publishedSuspect' = publishedSuspect
                                     \cup {[by |-> self, to |-> R, aud |-> {}, rec |-> [v |-> v]]}
              /\ UNCHANGED <<byz, externs, executeAnswers, reserved, limit, answered, open, asked,
                             accepted, done, started_Client, calls_submit, view, active, locked,
                             voted, votes, prepared, backoff, yielded, queue, queued, forwarded,
                             applied, last, answers, unsaved, stable, floor, horizon, log, executed,
                             history, answered_, calls_transfer, fired_Enqueue, fired_Prepared,
                             fired_Execute, fired_Transfer, fired_ForwardRequest, fired_Leave,
                             fired_LeaveYielded, fired_AnnounceNewView, fired_EnterNewView,
                             publishedRequest, publishedReply, publishedForward, publishedPrepare,
                             publishedCommit, publishedStable, publishedYield, publishedViewChange,
                             publishedNewView>>
  /\ Advance

\* The checkpoint that Leave would wait for is stable. No view has failed, so the timeouts stay as they are.
LeaveYielded(self) ==  \* PbftService2.mommie:463
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
  /\ self \notin byz
  /\ IsPositive(2 * f + 1) = TRUE
  /\ \E s \in UNION {SentSuspect(self, by) : by \in Decisive(R, 2 * f + 1)} :
       /\ Cardinality({by \in R : s \in SentSuspect(self, by)}) >= 2 * f + 1
       /\ <<s>> \notin fired_LeaveYielded[self]
       /\ s.v >= view[self]
       /\ s.v <= followed[self]
       /\ applied[self] <= stable[self]
       /\ LET v == s.v
              view1 == v + 1
          IN  /\ {TRUE
                    : old \in {old \in UNION {Candidates3_Prepare(by2, self) : by2 \in Principals} :
                                 old.n \in DOMAIN prepared[self] /\ old.v < prepared[self][old.n].v}}
                 = {TRUE
                      : old \in {old \in UNION {Candidates3_Prepare(by2, self) : by2 \in Principals} :
                                   /\ old.n \in DOMAIN prepared[self]
                                   /\ old.v < prepared[self][old.n].v}}
              /\ {stm2 \in publishedPrepare :
                    /\ stm2.by = self
                    /\ stm2.rec.n \in DOMAIN prepared[self]
                    /\ stm2.rec.v < prepared[self][stm2.rec.n].v}
                 = {stm2 \in publishedPrepare :
                      /\ stm2.by = self
                      /\ stm2.rec.n \in DOMAIN prepared[self]
                      /\ stm2.rec.v < prepared[self][stm2.rec.n].v}
              /\ fired_LeaveYielded' = [fired_LeaveYielded EXCEPT ![self] = @ \cup {<<s>>}]
              /\ view' = [view EXCEPT ![self] = view1]
              /\ active' = [active EXCEPT ![self] = FALSE]
              /\ locked' = [locked EXCEPT ![self] = <<>>]
              /\ voted' = [voted EXCEPT ![self] = stable[self]]
              /\ queue' = [queue EXCEPT ![self] = <<>>]
              /\ queued' = [queued EXCEPT ![self] = [c \in C |-> 0]]
              /\ forwarded' = [forwarded EXCEPT ![self] = <<>>]
              /\ publishedViewChange' = publishedViewChange
                                        \cup {[by |-> self,
                                               to |-> {primary(view1), self},
                                               aud |-> R,
                                               rec |-> [v |-> view1,
                                                        stable |-> stable[self],
                                                        prepared |-> report(self)]]}
              /\ UNCHANGED <<byz, externs, executeAnswers, reserved, limit, answered, open, asked,
                             accepted, done, started_Client, calls_submit, votes, prepared,
                             suspected, backoff, yielded, followed, applied, last, answers, unsaved,
                             saved, stable, floor, horizon, log, executed, history, answered_,
                             calls_transfer, fired_Enqueue, fired_Prepared, fired_Execute,
                             fired_Transfer, fired_ForwardRequest, fired_Leave,
                             fired_AnnounceNewView, fired_EnterNewView, publishedRequest,
                             publishedReply, publishedForward, publishedPrepare, publishedCommit,
                             publishedCheckpoint, publishedStable, publishedSuspect, publishedYield,
                             publishedNewView>>
  /\ Advance

AnnounceNewView(self) ==  \* PbftService2.mommie:468
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
  /\ self \notin byz
  /\ ~active[self]
  /\ (LET v_of_primary == view[self]
      IN  Cardinality(R) # 0 /\ Remainder(v_of_primary, Cardinality(R)) \in 0..Len(OrderR) - 1)
     => primary(view[self]) = self
  /\ IsPositive(2 * f + 1) = TRUE
  /\ LET w == [v |-> view[self]]
     IN  /\ (\E by \in Decisive(R, 2 * f + 1) :
               {rec \in Candidates5_ViewChange(by, self) :
                  rec.v = view[self] /\ ~active[self] /\ isProved(self, rec)}
               # {})
            = TRUE
         /\ \E q \in {some \in SUBSET {by \in R :
                                         {rec \in Candidates5_ViewChange(by, self) :
                                            /\ rec.v = view[self]
                                            /\ ~active[self]
                                            /\ isProved(self, rec)}
                                         # {}} :
                        Cardinality(some) = 2 * f + 1} :
              \E said \in Product([by \in q |->
                                     {[stable |-> rec.stable, prepared |-> rec.prepared]
                                        : rec \in {rec \in Candidates5_ViewChange(by, self) :
                                                     /\ rec.v = view[self]
                                                     /\ ~active[self]
                                                     /\ isProved(self, rec)}}]) :
                LET reports == [by \in q |-> said[by].prepared]
                IN  /\ <<w>> \notin fired_AnnounceNewView[self]
                    /\ primary(view[self]) = self
                    /\ LET locks ==
                             highest({reports[i] : i \in q} \cup {report(self)}, stable[self])
                           locks_2 == locks
                       IN  /\ fired_AnnounceNewView' = [fired_AnnounceNewView EXCEPT ![self] = @
                                                                                               \cup {<<w>>}]
                           /\ active' = [active EXCEPT ![self] = TRUE]
                           /\ locked' = [locked EXCEPT ![self] = locks_2]
                           /\ publishedNewView' = publishedNewView
                                                  \cup {[by |-> self,
                                                         to |-> R,
                                                         aud |-> {},
                                                         rec |-> [v |-> view[self],
                                                                  locked |-> locks]]}
                           /\ UNCHANGED <<byz, externs, executeAnswers, reserved, limit, answered,
                                          open, asked, accepted, done, started_Client, calls_submit,
                                          view, voted, votes, prepared, suspected, backoff, yielded,
                                          followed, queue, queued, forwarded, applied, last,
                                          answers, unsaved, saved, stable, floor, horizon, log,
                                          executed, history, answered_, calls_transfer,
                                          fired_Enqueue, fired_Prepared, fired_Execute,
                                          fired_Transfer, fired_ForwardRequest, fired_Leave,
                                          fired_LeaveYielded, fired_EnterNewView, publishedRequest,
                                          publishedReply, publishedForward, publishedPrepare,
                                          publishedCommit, publishedCheckpoint, publishedStable,
                                          publishedSuspect, publishedYield, publishedViewChange>>
  /\ Advance

\* The reports need no proof here: a lock only restricts, and Reprepare asks for its certificate.
EnterNewView(self) ==  \* PbftService2.mommie:484
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
  /\ self \notin byz
  /\ ~active[self]
  /\ (LET v_of_primary == view[self]
      IN  Cardinality(R) # 0 /\ Remainder(v_of_primary, Cardinality(R)) \in 0..Len(OrderR) - 1)
     => primary(view[self]) # self
  /\ \E nv \in UNION {SentNewView(self, by) : by \in Principals} :
       /\ nv.v = view[self]
       /\ nv \in SentNewView(self, primary(nv.v))
       /\ IsPositive(2 * f + 1) = TRUE
       /\ LET w == [v |-> nv.v]
          IN  /\ (\E by2 \in Decisive(R, 2 * f + 1) :
                    {rec \in Candidates6_ViewChange(by2, nv, self) :
                       rec.v = nv.v /\ isCovered(self, rec, nv.locked)}
                    # {})
                 = TRUE
              /\ Cardinality({by2 \in R :
                                {rec \in Candidates6_ViewChange(by2, nv, self) :
                                   rec.v = nv.v /\ isCovered(self, rec, nv.locked)}
                                # {}})
                 >= 2 * f + 1
              /\ <<nv, w>> \notin fired_EnterNewView[self]
              /\ primary(view[self]) # self
              /\ LET locks == nv.locked
                 IN  /\ fired_EnterNewView' = [fired_EnterNewView EXCEPT ![self] = @
                                                                                   \cup {<<nv, w>>}]
                     /\ active' = [active EXCEPT ![self] = TRUE]
                     /\ locked' = [locked EXCEPT ![self] = locks]
                     /\ UNCHANGED <<byz, externs, executeAnswers, reserved, limit, answered, open,
                                    asked, accepted, done, started_Client, calls_submit, view,
                                    voted, votes, prepared, suspected, backoff, yielded, followed,
                                    queue, queued, forwarded, applied, last, answers, unsaved,
                                    saved, stable, floor, horizon, log, executed, history,
                                    answered_, calls_transfer, fired_Enqueue, fired_Prepared,
                                    fired_Execute, fired_Transfer, fired_ForwardRequest,
                                    fired_Leave, fired_LeaveYielded, fired_AnnounceNewView,
                                    publishedRequest, publishedReply, publishedForward,
                                    publishedPrepare, publishedCommit, publishedCheckpoint,
                                    publishedStable, publishedSuspect, publishedYield,
                                    publishedViewChange, publishedNewView>>
  /\ Advance

\* A backup with a later certificate has retired this one. It seconds the f + 1 honest replicas that reported none.
Reprepare(self) ==  \* PbftService2.mommie:496
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
  /\ self \notin byz
  /\ IsPositive(2 * f + 1) = TRUE
  /\ \E p \in UNION {SeenPrepareAudited(self, by, R) : by \in Decisive(R, 2 * f + 1)} :
       /\ Cardinality({by \in R : p \in SeenPrepareAudited(self, by, R)}) >= 2 * f + 1
       /\ (\E k \in {votes[self]} :
             /\ p.n > floor[self]
             /\ p.v < view[self]
             /\ p.n > voted[self]
             /\ p.n <= voted[self] + 1
             /\ p.n <= stable[self] + window
             /\ active[self]
             /\ p.v = Get(locked[self], p.n, -1)
             /\ p.v >= Get(report(self), p.n, -1))
          = TRUE
       /\ (primary(view[self]) = self) = (primary(view[self]) = self)
       /\ voted' = [voted EXCEPT ![self] = @ + 1]
       /\ votes' = [votes EXCEPT ![self] = @ + 1]
       /\ publishedPrepare' = publishedPrepare
                              \cup {[by |-> self,
                                     to |-> R,
                                     aud |-> R,
                                     rec |-> [v |-> view[self], n |-> p.n, batch |-> p.batch]]}
       /\ UNCHANGED <<byz, externs, executeAnswers, reserved, limit, answered, open, asked,
                      accepted, done, started_Client, calls_submit, view, active, locked, prepared,
                      suspected, backoff, yielded, followed, queue, queued, forwarded, applied,
                      last, answers, unsaved, saved, stable, floor, horizon, log, executed, history,
                      answered_, calls_transfer, fired_Enqueue, fired_Prepared, fired_Execute,
                      fired_Transfer, fired_ForwardRequest, fired_Leave, fired_LeaveYielded,
                      fired_AnnounceNewView, fired_EnterNewView, publishedRequest, publishedReply,
                      publishedForward, publishedCommit, publishedCheckpoint, publishedStable,
                      publishedSuspect, publishedYield, publishedViewChange, publishedNewView>>
  /\ Advance

------------------------------------------------------------------------------
\* The system.

Next ==
  \/ \E self \in C : StartClient(self)
  \/ \E self \in C : Submit(self)
  \/ \E self \in C : Accept(self)
  \/ \E self \in R : Enqueue(self)
  \/ \E self \in R : Propose(self)
  \/ \E self \in R : AcceptProposal(self)
  \/ \E self \in R : Second(self)
  \/ \E self \in R : Prepared(self)
  \/ \E self \in R : Execute(self)
  \/ \E self \in R : Stabilise(self)
  \/ \E self \in R : Transfer(self)
  \/ \E self \in R : NoticeLag(self)
  \/ \E self \in R : DropBacklog(self)
  \/ \E self \in R : ForwardRequest(self)
  \/ \E self \in R : RequestTimeout(self)
  \/ \E self \in R : SlotTimeout(self)
  \/ \E self \in R : NewViewTimeout(self)
  \/ \E self \in R : Echo(self)
  \/ \E self \in R : Leave(self)
  \/ \E self \in R : StepDown(self)
  \/ \E self \in R : FollowYield(self)
  \/ \E self \in R : LeaveYielded(self)
  \/ \E self \in R : AnnounceNewView(self)
  \/ \E self \in R : EnterNewView(self)
  \/ \E self \in R : Reprepare(self)

Spec == Init /\ [][Next]_vars

------------------------------------------------------------------------------
\* Properties.

\* Honest replicas execute the same batch in each slot.
Agreement ==  \* PbftService2.mommie:516
  \A r \in R \ byz, s \in R \ byz :
    \A n \in DOMAIN log[r] \cap DOMAIN log[s] : log[r][n] = log[s][n]

\* Nothing is executed in the name of an honest client that it did not ask for.
Validity ==  \* PbftService2.mommie:524
  \A r \in R \ byz :
    \A i \in 0..Len(executed[r]) - 1 :
      LET q == executed[r][i + 1][2] IN Strict(<<q>>, q.client \in byz \/ q \in asked[q.client])

\* A client's stamp is executed in one slot, with one operation and one result, and once at each replica.
ExactlyOnce ==  \* PbftService2.mommie:528
  \A r \in R \ byz, s \in R \ byz :
    \A i \in 0..Len(executed[r]) - 1 :
      \A j \in 0..Len(executed[s]) - 1 :
        LET a_ == executed[r][i + 1]
        IN  LET b_ == executed[s][j + 1]
            IN  (a_[2].client = b_[2].client /\ a_[2].stamp = b_[2].stamp)
                => (a_ = b_ /\ (r # s \/ i = j))

\* A client accepts only the result that an honest replica computed for its request.
OneResult ==  \* PbftService2.mommie:536
  \A c \in C \ byz :
    ~(\E keyed \in {<<<<<<a_[1].client, a_[1].stamp, a_[1].op>>, a_[2]>>, a_>> : a_ \in accepted[c]} :
        LET a_ == keyed[2]
        IN  ~(\E r \in R \ byz :
                \E i \in 0..Len(executed[r]) - 1 :
                  executed[r][i + 1][2] = a_[1] /\ executed[r][i + 1][3] = a_[2]))

\* Each `done` has the result that an honest replica computed for a call of that client. The proof file has the order.
Earned ==  \* PbftService2.mommie:973
  \A c \in C \ byz :
    \A d \in done[c] :
      \E r \in R \ byz :
        \E i \in 0..Len(executed[r]) - 1 :
          LET x == executed[r][i + 1]
          IN  x[2].client = c /\ x[2].op = d[1] /\ x[3] = d[2]

==============================================================================
