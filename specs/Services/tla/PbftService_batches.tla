------------------------- MODULE PbftService_batches -------------------------
\* Generated from PbftService.mommie. The state space is that of docs/semantics.md.
\* A published statement is a record by, to, aud, rec: issuer, verifiers, auditors, record.
EXTENDS Integers, FiniteSets, Sequences, TLC

CONSTANTS
  C,                             \* ROLE Client, PbftService.mommie:5
  R,                             \* ROLE Replica, PbftService.mommie:6
  f,                             \* CONST Int, PbftService.mommie:8
  batchSize,                     \* CONST Int, PbftService.mommie:10
  pipeline,                      \* CONST Int, PbftService.mommie:12
  period,                        \* CONST Int, PbftService.mommie:14
  window,                        \* CONST Int, PbftService.mommie:16
  maxBackoff,                    \* CONST Int, PbftService.mommie:18
  Op,                            \* TYPE Op
  OrderR,                        \* the members of role Replica in the order of the MODEL
  Placements,                    \* the sets of Byzantine principals that are tried
  Interpretations,               \* the interpretations of EXTERNs that are tried
  AtMost_submit,                 \* how often each Client.submit may be called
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
  MayLieCheckpoint(_),           \* LIES Checkpoint
  MayLieViewChange(_),           \* LIES ViewChange
  MayLieViewChange_stable(_),    \* LIES ViewChange: the conditions on stable alone
  MayLieViewChange_prepared(_),  \* LIES ViewChange: the conditions on prepared alone
  MayLieNewView(_),              \* LIES NewView
  ANYONE                         \* the top of the auditor sets

VARIABLES
  byz,                    \* the Byzantine principals
  externs,                \* how EXTERNs with opaque results answer: "free" or "adversarial"
  executeAnswers,         \* what execute has answered, by history and arguments
  answered,               \* VAR Int, PbftService.mommie:69
  open,                   \* VAR OPTION<Op>, PbftService.mommie:70
  asked,                  \* GHOST VAR SET<Request>, PbftService.mommie:71
  accepted,               \* GHOST VAR SET<(Request, Result)>, PbftService.mommie:72
  calls_submit,           \* how often submit was called
  view,                   \* VAR Int, PbftService.mommie:99
  active,                 \* VAR Bool, PbftService.mommie:101
  locked,                 \* VAR MAP<Int, Int>, PbftService.mommie:102
  voted,                  \* VAR Int, PbftService.mommie:104
  votes,                  \* VAR Int, PbftService.mommie:106
  prepared,               \* VAR MAP<Int, Prepare>, PbftService.mommie:108
  suspected,              \* VAR Int, PbftService.mommie:110
  backoff,                \* VAR Int, PbftService.mommie:111
  queue,                  \* VAR SEQ<Request>, PbftService.mommie:114
  queued,                 \* VAR MAP<Client, Int>, PbftService.mommie:115
  forwarded,              \* VAR MAP<Client, Int>, PbftService.mommie:117
  applied,                \* VAR Int, PbftService.mommie:120
  last,                   \* VAR MAP<Client, Int>, PbftService.mommie:122
  answers,                \* VAR MAP<Client, Result>, PbftService.mommie:123
  unsaved,                \* VAR Int, PbftService.mommie:125
  stable,                 \* VAR Int, PbftService.mommie:128
  floor,                  \* VAR Int, PbftService.mommie:130
  horizon,                \* VAR Int, PbftService.mommie:132
  log,                    \* GHOST VAR MAP<Int, SEQ<Request>>, PbftService.mommie:134
  executed,               \* GHOST VAR SEQ<(Int, Request, Result)>, PbftService.mommie:136
  history,                \* the EXTERN calls of each Replica, in order
  answered_,              \* what EXTERNs have returned to each Replica, forgotten or not
  fired_Enqueue,          \* the instances of Enqueue that have fired
  fired_Prepared,         \* the instances of Prepared that have fired
  fired_Execute,          \* the instances of Execute that have fired
  fired_Transfer,         \* the instances of Transfer that have fired
  fired_ForwardRequest,   \* the instances of ForwardRequest that have fired
  fired_Leave,            \* the instances of Leave that have fired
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
  publishedViewChange,    \* the ViewChange statements of honest issuers
  publishedNewView        \* the NewView statements of honest issuers

vars ==
  <<byz, externs, executeAnswers, answered, open, asked, accepted, calls_submit, view, active,
    locked, voted, votes, prepared, suspected, backoff, queue, queued, forwarded, applied, last,
    answers, unsaved, stable, floor, horizon, log, executed, history, answered_, fired_Enqueue,
    fired_Prepared, fired_Execute, fired_Transfer, fired_ForwardRequest, fired_Leave,
    fired_AnnounceNewView, fired_EnterNewView, publishedRequest, publishedReply, publishedForward,
    publishedPrepare, publishedCommit, publishedCheckpoint, publishedStable, publishedSuspect,
    publishedViewChange, publishedNewView>>

------------------------------------------------------------------------------
\* Values.

\* A statement with auditors A is auditable by all of B.
Covers(A, B) == B \subseteq A \/ ANYONE \in A

\* m[x], or y if x is no key of m. y is evaluated in both cases.
Get(m2, x2, y) == (m2 @@ (x2 :> y))[x2]

\* The maps from some of A to B.
PartialMaps(A, B) == UNION {[S -> B] : S \in SUBSET A}

Max(S) == CHOOSE x2 \in S : \A y \in S : x2 >= y

Min(S) == CHOOSE x2 \in S : \A y \in S : x2 <= y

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

primary(v) == OrderR[Remainder(v, Cardinality(R)) + 1]  \* PbftService.mommie:62

requests(batch) == {batch[i + 1] : i \in 0..Len(batch) - 1}  \* PbftService.mommie:63

\* For each slot after `low`, the highest view in any report.
highest(reports, low) ==  \* PbftService.mommie:65
  [n \in UNION {{k \in DOMAIN m : k > low} : m \in reports} |->
     Max({Get(m, n, -1) : m \in reports})]
  @@ <<>>

ASSUME Cardinality(R) = 3 * f + 1 /\ f >= 1  \* PbftService.mommie:19

ASSUME batchSize >= 1 /\ pipeline >= 1 /\ period >= 1 /\ window >= period /\ maxBackoff >= 1  \* PbftService.mommie:20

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
LiesCheckpoint ==  \* PbftService.mommie:41
  {lie \in [n : Ints,
            app : AppStateLies,
            last : PartialMaps(C, Ints),
            answers : PartialMaps(C, ResultLies),
            unsaved : Ints] :
     MayLieCheckpoint(lie)}
  \cup {stm.rec : stm \in publishedCheckpoint}

\* What a Byzantine node can say about Request: the universe of the MODEL, and what it saw.
LiesRequest ==  \* PbftService.mommie:33
  {lie \in [client : C, stamp : Ints, op : Op] : MayLieRequest(lie)}
  \cup {stm.rec : stm \in publishedRequest}

\* What a Byzantine node can say about Commit: the universe of the MODEL, and what it saw.
LiesCommit ==  \* PbftService.mommie:39
  [v : Ints, n : Ints, batch : Sequences_(LiesRequest, 2)] \cup {stm.rec : stm \in publishedCommit}

\* What a Byzantine node can say about Forward: the universe of the MODEL, and what it saw.
LiesForward ==  \* PbftService.mommie:36
  [v : Ints, client : C, stamp : Ints] \cup {stm.rec : stm \in publishedForward}

\* What a Byzantine node can say about NewView: the universe of the MODEL, and what it saw.
LiesNewView ==  \* PbftService.mommie:49
  {lie \in [v : Ints, locked : PartialMaps(Ints, Ints)] : MayLieNewView(lie)}
  \cup {stm.rec : stm \in publishedNewView}

\* What a Byzantine node can say about Prepare: the universe of the MODEL, and what it saw.
LiesPrepare ==  \* PbftService.mommie:38
  {lie \in [v : Ints, n : Ints, batch : Sequences_(LiesRequest, 2)] : MayLiePrepare(lie)}
  \cup {stm.rec : stm \in publishedPrepare}

\* What a Byzantine node can say about Reply: the universe of the MODEL, and what it saw.
LiesReply ==  \* PbftService.mommie:34
  [client : C, stamp : Ints, res : ResultLies] \cup {stm.rec : stm \in publishedReply}

\* What a Byzantine node can say about Stable: the universe of the MODEL, and what it saw.
LiesStable == [n : Ints] \cup {stm.rec : stm \in publishedStable}  \* PbftService.mommie:43

\* What a Byzantine node can say about Suspect: the universe of the MODEL, and what it saw.
LiesSuspect == [v : Ints] \cup {stm.rec : stm \in publishedSuspect}  \* PbftService.mommie:45

\* What a Byzantine node can say about ViewChange: the universe of the MODEL, and what it saw.
LiesViewChange ==  \* PbftService.mommie:47
  {lie \in [v : Ints, stable : Ints, prepared : PartialMaps(Ints, Ints)] : MayLieViewChange(lie)}
  \cup {stm.rec : stm \in publishedViewChange}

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

\* The Prepare records that this pattern has to try; a Byzantine node's are built field by field.
Candidates1_Prepare(by, k, self, w) ==  \* PbftService.mommie:153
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
Candidates2_Prepare(by, self) ==  \* PbftService.mommie:239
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
Candidates3_Prepare(by2, self) ==  \* PbftService.mommie:385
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
Candidates4_Prepare(by2, k, self, w_prepared) ==  \* PbftService.mommie:153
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
Candidates5_ViewChange(by, self) ==  \* PbftService.mommie:390
  IF by \notin byz
  THEN SentViewChangeAudited(self, by, R)
  ELSE LET each_w_v == {w_v \in {view[self]} \cap Ints : ~active[self]}
           each_w_stable ==
             {w_stable \in Ints : MayLieViewChange_stable(w_stable) /\ w_stable <= stable[self]}
           each_w_prepared(w_v) ==
             {w_prepared \in PartialMaps(Ints, Ints) :
                /\ MayLieViewChange_prepared(w_prepared)
                /\ Cardinality(DOMAIN w_prepared) <= window
                /\ \A k \in DOMAIN w_prepared :
                     \/ k <= stable[self]
                     \/ k \in DOMAIN prepared[self] /\ w_prepared[k] <= prepared[self][k].v
                     \/ /\ w_prepared[k] < w_v
                        /\ w_prepared[k] = w_prepared[k]
                        /\ IsPositive(2 * f + 1)
                        /\ \E rec2 \in UNION {Candidates4_Prepare(by2, k, self, w_prepared)
                                                : by2 \in Decisive(R, 2 * f + 1)} :
                             /\ rec2.v = w_prepared[k]
                             /\ rec2.n = k
                             /\ Cardinality({by2 \in R : rec2 \in SeenPrepareAudited(self, by2, R)})
                                >= 2 * f + 1}
       IN  {lie2 \in UNION {UNION {{[v |-> w_v, stable |-> w_stable, prepared |-> w_prepared]
                                      : w_prepared \in each_w_prepared(w_v)}
                                     : w_stable \in each_w_stable}
                              : w_v \in each_w_v} :
              MayLieViewChange(lie2)}
           \cup {stm2.rec : stm2 \in publishedViewChange}

\* The ViewChange records that this pattern has to try; a Byzantine node's are built field by field.
Candidates6_ViewChange(by2, nv, self) ==  \* PbftService.mommie:407
  IF by2 \notin byz
  THEN SeenViewChangeAudited(self, by2, {self})
  ELSE LET each_w_v == {nv.v} \cap Ints
           each_w_stable ==
             {w_stable \in Ints : MayLieViewChange_stable(w_stable) /\ w_stable <= stable[self]}
           each_w_prepared ==
             {w_prepared \in PartialMaps(Ints, Ints) :
                /\ MayLieViewChange_prepared(w_prepared)
                /\ \A k \in DOMAIN w_prepared :
                     k <= stable[self] \/ w_prepared[k] <= Get(nv.locked, k, -1)}
       IN  {lie \in UNION {UNION {{[v |-> w_v, stable |-> w_stable, prepared |-> w_prepared]
                                     : w_prepared \in each_w_prepared}
                                    : w_stable \in each_w_stable}
                             : w_v \in each_w_v} :
              MayLieViewChange(lie)}
           \cup {stm.rec : stm \in publishedViewChange}

------------------------------------------------------------------------------
\* The application.

\* EXTERN Result execute: what a call may answer
execute(given, calls, c, op) ==  \* PbftService.mommie:28
  IF externs = "free"
  THEN {<<"execute", calls, <<c, op>>>>}
  ELSE IF <<calls, <<c, op>>>> \in DOMAIN given
       THEN {given[<<calls, <<c, op>>>>]}
       ELSE {Result1, Result2}

\* EXTERN READS AppState snapshot
snapshot(calls) == <<"snapshot", calls, <<>>>>  \* PbftService.mommie:29

\* EXTERN RESTORES restore: the history afterwards
restore(s) ==  \* PbftService.mommie:30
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
  /\ answered = [self \in C \ byz |-> 0]
  /\ open = [self \in C \ byz |-> <<>>]
  /\ asked = [self \in C \ byz |-> {}]
  /\ accepted = [self \in C \ byz |-> {}]
  /\ calls_submit = [self \in C \ byz |-> 0]
  /\ view = [self \in R \ byz |-> 0]
  /\ active = [self \in R \ byz |-> TRUE]
  /\ locked = [self \in R \ byz |-> <<>>]
  /\ voted = [self \in R \ byz |-> 0]
  /\ votes = [self \in R \ byz |-> 0]
  /\ prepared = [self \in R \ byz |-> <<>>]
  /\ suspected = [self \in R \ byz |-> -1]
  /\ backoff = [self \in R \ byz |-> 1]
  /\ queue = [self \in R \ byz |-> <<>>]
  /\ queued = [self \in R \ byz |-> [c \in C |-> 0]]
  /\ forwarded = [self \in R \ byz |-> <<>>]
  /\ applied = [self \in R \ byz |-> 0]
  /\ last = [self \in R \ byz |-> [c \in C |-> 0]]
  /\ answers = [self \in R \ byz |-> <<>>]
  /\ unsaved = [self \in R \ byz |-> 0]
  /\ stable = [self \in R \ byz |-> 0]
  /\ floor = [self \in R \ byz |-> 0]
  /\ horizon = [self \in R \ byz |-> 0]
  /\ log = [self \in R \ byz |-> <<>>]
  /\ executed = [self \in R \ byz |-> <<>>]
  /\ history = [self \in R \ byz |-> <<>>]
  /\ answered_ = [self \in R \ byz |-> {}]
  /\ fired_Enqueue = [self \in R \ byz |-> {}]
  /\ fired_Prepared = [self \in R \ byz |-> {}]
  /\ fired_Execute = [self \in R \ byz |-> {}]
  /\ fired_Transfer = [self \in R \ byz |-> {}]
  /\ fired_ForwardRequest = [self \in R \ byz |-> {}]
  /\ fired_Leave = [self \in R \ byz |-> {}]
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
  /\ publishedViewChange = {}
  /\ publishedNewView = {}

------------------------------------------------------------------------------
\* NODE Client

Submit(self) ==  \* PbftService.mommie:76
  /\ self \notin byz
  /\ calls_submit[self] < AtMost_submit
  /\ open[self] = <<>>
  /\ \E op \in Op :
       /\ calls_submit' = [calls_submit EXCEPT ![self] = @ + 1]
       /\ open' = [open EXCEPT ![self] = <<op>>]
       /\ asked' = [asked EXCEPT ![self] = @
                                           \cup {[client |-> self,
                                                  stamp |-> answered[self] + 1,
                                                  op |-> op]}]
       /\ publishedRequest' = publishedRequest
                              \cup {[by |-> self,
                                     to |-> R,
                                     aud |-> R,
                                     rec |-> [client |-> self,
                                              stamp |-> answered[self] + 1,
                                              op |-> op]]}
       /\ UNCHANGED <<byz, externs, executeAnswers, answered, accepted, view, active, locked, voted,
                      votes, prepared, suspected, backoff, queue, queued, forwarded, applied, last,
                      answers, unsaved, stable, floor, horizon, log, executed, history, answered_,
                      fired_Enqueue, fired_Prepared, fired_Execute, fired_Transfer,
                      fired_ForwardRequest, fired_Leave, fired_AnnounceNewView, fired_EnterNewView,
                      publishedReply, publishedForward, publishedPrepare, publishedCommit,
                      publishedCheckpoint, publishedStable, publishedSuspect, publishedViewChange,
                      publishedNewView>>

Accept(self) ==  \* PbftService.mommie:85
  /\ self \notin byz
  /\ IsPositive(f + 1) = TRUE
  /\ \E r \in UNION {SentReply(self, by) : by \in Decisive(R, f + 1)} :
       /\ r.client = self
       /\ Cardinality({by \in R : r \in SentReply(self, by)}) >= f + 1
       /\ r.stamp > answered[self]
       /\ answered' = [answered EXCEPT ![self] = r.stamp]
       /\ open' = [open EXCEPT ![self] = <<>>]
       /\ accepted' = [accepted EXCEPT ![self] = @
                                                 \cup {<<[client |-> self,
                                                          stamp |-> r.stamp,
                                                          op |-> open[self][1]],
                                                         r.res>>}]
       /\ UNCHANGED <<byz, externs, executeAnswers, asked, calls_submit, view, active, locked,
                      voted, votes, prepared, suspected, backoff, queue, queued, forwarded, applied,
                      last, answers, unsaved, stable, floor, horizon, log, executed, history,
                      answered_, fired_Enqueue, fired_Prepared, fired_Execute, fired_Transfer,
                      fired_ForwardRequest, fired_Leave, fired_AnnounceNewView, fired_EnterNewView,
                      publishedRequest, publishedReply, publishedForward, publishedPrepare,
                      publishedCommit, publishedCheckpoint, publishedStable, publishedSuspect,
                      publishedViewChange, publishedNewView>>

------------------------------------------------------------------------------
\* NODE Replica

report(self) ==  \* PbftService.mommie:138
  [n \in DOMAIN prepared[self] |-> prepared[self][n].v] @@ <<>>

\* A request that was executed may be retired by now. It needs no evidence, since it will be skipped.
isValid(self, batch) ==  \* PbftService.mommie:141
  /\ Len(batch) >= 1
  /\ Len(batch) <= batchSize
  /\ ~(\E keyed \in {<<<<q.client, q.stamp, q.op>>, q>> : q \in requests(batch)} :
         LET q == keyed[2]
         IN  ~(q.stamp <= last[self][q.client] \/ q \in SeenRequestAudited(self, q.client, {self})))

\* Whether every certificate that w reports is proved or cannot matter.
isProved(self, w) ==  \* PbftService.mommie:147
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
isCovered(self, w, locks) ==  \* PbftService.mommie:156
  /\ w.stable <= stable[self]
  /\ \A k \in DOMAIN w.prepared : k <= stable[self] \/ w.prepared[k] <= Get(locks, k, -1)

\* Only a client's next request is queued, so a Byzantine client cannot crowd out the others.
Enqueue(self) ==  \* PbftService.mommie:196
  /\ self \notin byz
  /\ \E c \in C :
       \E q \in SeenRequestAudited(self, c, R) :
         /\ q.client = c
         /\ \E v \in {view[self]} :
              /\ <<c, q, v>> \notin fired_Enqueue[self]
              /\ q.stamp > last[self][c]
              /\ primary(v) = self
              /\ q.stamp <= last[self][c] + 1
              /\ q.stamp > queued[self][c]
              /\ fired_Enqueue' = [fired_Enqueue EXCEPT ![self] = @ \cup {<<c, q, v>>}]
              /\ queue' = [queue EXCEPT ![self] = Append(@, q)]
              /\ queued' = [queued EXCEPT ![self] = (c :> q.stamp) @@ @]
              /\ UNCHANGED <<byz, externs, executeAnswers, answered, open, asked, accepted,
                             calls_submit, view, active, locked, voted, votes, prepared, suspected,
                             backoff, forwarded, applied, last, answers, unsaved, stable, floor,
                             horizon, log, executed, history, answered_, fired_Prepared,
                             fired_Execute, fired_Transfer, fired_ForwardRequest, fired_Leave,
                             fired_AnnounceNewView, fired_EnterNewView, publishedRequest,
                             publishedReply, publishedForward, publishedPrepare, publishedCommit,
                             publishedCheckpoint, publishedStable, publishedSuspect,
                             publishedViewChange, publishedNewView>>

\* Requests that arrive while the pipeline is full share the next slot.
Propose(self) ==  \* PbftService.mommie:206
  /\ self \notin byz
  /\ Len(queue[self]) > 0
  /\ active[self]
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
         /\ UNCHANGED <<byz, externs, executeAnswers, answered, open, asked, accepted, calls_submit,
                        view, active, locked, prepared, suspected, backoff, queued, forwarded,
                        applied, last, answers, unsaved, stable, floor, horizon, log, executed,
                        history, answered_, fired_Enqueue, fired_Prepared, fired_Execute,
                        fired_Transfer, fired_ForwardRequest, fired_Leave, fired_AnnounceNewView,
                        fired_EnterNewView, publishedRequest, publishedReply, publishedForward,
                        publishedCommit, publishedCheckpoint, publishedStable, publishedSuspect,
                        publishedViewChange, publishedNewView>>

AcceptProposal(self) ==  \* PbftService.mommie:221
  /\ self \notin byz
  /\ \E p \in UNION {SentPrepare(self, by) : by \in Principals} :
       /\ p.v = view[self]
       /\ p \in SentPrepareAudited(self, primary(p.v), R)
       /\ (\E k \in {votes[self]} :
             /\ p.n > stable[self]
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
       /\ UNCHANGED <<byz, externs, executeAnswers, answered, open, asked, accepted, calls_submit,
                      view, active, locked, prepared, suspected, backoff, queue, queued, forwarded,
                      applied, last, answers, unsaved, stable, floor, horizon, log, executed,
                      history, answered_, fired_Enqueue, fired_Prepared, fired_Execute,
                      fired_Transfer, fired_ForwardRequest, fired_Leave, fired_AnnounceNewView,
                      fired_EnterNewView, publishedRequest, publishedReply, publishedForward,
                      publishedCommit, publishedCheckpoint, publishedStable, publishedSuspect,
                      publishedViewChange, publishedNewView>>

\* One of f + 1 votes is honest, so a replica that missed the proposal or the NewView can still follow.
Second(self) ==  \* PbftService.mommie:238
  /\ self \notin byz
  /\ IsPositive(f + 1) = TRUE
  /\ \E p \in UNION {Candidates2_Prepare(by, self) : by \in Decisive(R, f + 1)} :
       /\ p.v = view[self]
       /\ Cardinality({by \in R : p \in SentPrepareAudited(self, by, R)}) >= f + 1
       /\ (\E k \in {votes[self]} :
             /\ p.n > stable[self]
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
       /\ UNCHANGED <<byz, externs, executeAnswers, answered, open, asked, accepted, calls_submit,
                      view, active, locked, prepared, suspected, backoff, queue, queued, forwarded,
                      applied, last, answers, unsaved, stable, floor, horizon, log, executed,
                      history, answered_, fired_Enqueue, fired_Prepared, fired_Execute,
                      fired_Transfer, fired_ForwardRequest, fired_Leave, fired_AnnounceNewView,
                      fired_EnterNewView, publishedRequest, publishedReply, publishedForward,
                      publishedCommit, publishedCheckpoint, publishedStable, publishedSuspect,
                      publishedViewChange, publishedNewView>>

Prepared(self) ==  \* PbftService.mommie:247
  /\ self \notin byz
  /\ IsPositive(2 * f + 1) = TRUE
  /\ \E p \in UNION {Candidates2_Prepare(by, self) : by \in Decisive(R, 2 * f + 1)} :
       /\ p.v = view[self]
       /\ Cardinality({by \in R : p \in SentPrepareAudited(self, by, R)}) >= 2 * f + 1
       /\ <<p>> \notin fired_Prepared[self]
       /\ p.n > stable[self]
       /\ p.n <= voted[self]
       /\ fired_Prepared' = [fired_Prepared EXCEPT ![self] = @ \cup {<<p>>}]
       /\ prepared' = [prepared EXCEPT ![self] = (p.n :> p) @@ @]
       /\ publishedCommit' = publishedCommit
                             \cup {[by |-> self,
                                    to |-> R,
                                    aud |-> {},
                                    rec |-> [v |-> p.v, n |-> p.n, batch |-> p.batch]]}
       /\ UNCHANGED <<byz, externs, executeAnswers, answered, open, asked, accepted, calls_submit,
                      view, active, locked, voted, votes, suspected, backoff, queue, queued,
                      forwarded, applied, last, answers, unsaved, stable, floor, horizon, log,
                      executed, history, answered_, fired_Enqueue, fired_Execute, fired_Transfer,
                      fired_ForwardRequest, fired_Leave, fired_AnnounceNewView, fired_EnterNewView,
                      publishedRequest, publishedReply, publishedForward, publishedPrepare,
                      publishedCheckpoint, publishedStable, publishedSuspect, publishedViewChange,
                      publishedNewView>>

Execute(self) ==  \* PbftService.mommie:255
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
                           answers1 == folded.answers
                           applied1 == k.n
                       IN  /\ fired_Execute' = [fired_Execute EXCEPT ![self] = @ \cup {<<k>>}]
                           /\ backoff' = [backoff EXCEPT ![self] = 1]
                           /\ applied' = [applied EXCEPT ![self] = IF taken3 THEN applied1 ELSE k.n]
                           /\ last' = [last EXCEPT ![self] = last12]
                           /\ answers' = [answers EXCEPT ![self] = IF taken3
                                                                   THEN answers1
                                                                   ELSE folded.answers]
                           /\ unsaved' = [unsaved EXCEPT ![self] = IF taken3 THEN 0 ELSE unsaved1]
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
                           /\ UNCHANGED <<byz, externs, answered, open, asked, accepted,
                                          calls_submit, view, active, locked, voted, votes,
                                          prepared, suspected, queue, queued, forwarded, stable,
                                          floor, horizon, fired_Enqueue, fired_Prepared,
                                          fired_Transfer, fired_ForwardRequest, fired_Leave,
                                          fired_AnnounceNewView, fired_EnterNewView,
                                          publishedRequest, publishedForward, publishedPrepare,
                                          publishedCommit, publishedStable, publishedSuspect,
                                          publishedViewChange, publishedNewView>>

Stabilise(self) ==  \* PbftService.mommie:281
  /\ self \notin byz
  /\ IsPositive(2 * f + 1) = TRUE
  /\ \E k \in UNION {SentCheckpoint(self, by) : by \in Decisive(R, 2 * f + 1)} :
       /\ Cardinality({by \in R : k \in SentCheckpoint(self, by)}) >= 2 * f + 1
       /\ k.n > stable[self]
       /\ k.n >= floor[self]
       /\ k.n <= applied[self]
       /\ LET n_2 == k.n
          IN  /\ voted' = [voted EXCEPT ![self] = Max({@, k.n})]
              /\ prepared' = [prepared EXCEPT ![self] = [n \in {n \in DOMAIN @ : n > k.n} |-> @[n]]
                                                        @@ <<>>]
              /\ stable' = [stable EXCEPT ![self] = k.n]
              /\ floor' = [floor EXCEPT ![self] = Max({@, n_2})]
              /\ horizon' = [horizon EXCEPT ![self] = Max({@, n_2})]
              /\ publishedStable' = publishedStable
                                    \cup {[by |-> self, to |-> R, aud |-> {}, rec |-> [n |-> k.n]]}
              /\ UNCHANGED <<byz, externs, executeAnswers, answered, open, asked, accepted,
                             calls_submit, view, active, locked, votes, suspected, backoff, queue,
                             queued, forwarded, applied, last, answers, unsaved, log, executed,
                             history, answered_, fired_Enqueue, fired_Prepared, fired_Execute,
                             fired_Transfer, fired_ForwardRequest, fired_Leave,
                             fired_AnnounceNewView, fired_EnterNewView, publishedRequest,
                             publishedReply, publishedForward, publishedPrepare, publishedCommit,
                             publishedCheckpoint, publishedSuspect, publishedViewChange,
                             publishedNewView>>

\* Answers the requests that it skips, and vouches for the checkpoint, which may need that to become stable.
Transfer(self) ==  \* PbftService.mommie:293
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
                     /\ UNCHANGED <<byz, externs, executeAnswers, answered, open, asked, accepted,
                                    calls_submit, view, active, locked, voted, votes, prepared,
                                    suspected, backoff, queue, queued, forwarded, stable, floor,
                                    horizon, log, executed, fired_Enqueue, fired_Prepared,
                                    fired_Execute, fired_ForwardRequest, fired_Leave,
                                    fired_AnnounceNewView, fired_EnterNewView, publishedRequest,
                                    publishedForward, publishedPrepare, publishedCommit,
                                    publishedStable, publishedSuspect, publishedViewChange,
                                    publishedNewView>>

NoticeLag(self) ==  \* PbftService.mommie:312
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
           /\ UNCHANGED <<byz, externs, executeAnswers, answered, open, asked, accepted,
                          calls_submit, view, active, locked, voted, votes, prepared, suspected,
                          backoff, queue, queued, forwarded, applied, last, answers, unsaved,
                          stable, floor, log, executed, history, answered_, fired_Enqueue,
                          fired_Prepared, fired_Execute, fired_Transfer, fired_ForwardRequest,
                          fired_Leave, fired_AnnounceNewView, fired_EnterNewView, publishedRequest,
                          publishedReply, publishedForward, publishedPrepare, publishedCommit,
                          publishedCheckpoint, publishedStable, publishedSuspect,
                          publishedViewChange, publishedNewView>>

\* Slots that cannot be executed yet would fill their issuers' quotas and shut out the checkpoint that replaces them.
DropBacklog(self) ==  \* PbftService.mommie:318
  /\ self \notin byz
  /\ \E n \in {floor[self]} :
       /\ horizon[self] > n
       /\ horizon[self] > applied[self]
       /\ LET n_2 == Max({n + 1, horizon[self]})
          IN  /\ floor' = [floor EXCEPT ![self] = Max({@, n_2})]
              /\ horizon' = [horizon EXCEPT ![self] = Max({@, n_2})]
              /\ UNCHANGED <<byz, externs, executeAnswers, answered, open, asked, accepted,
                             calls_submit, view, active, locked, voted, votes, prepared, suspected,
                             backoff, queue, queued, forwarded, applied, last, answers, unsaved,
                             stable, log, executed, history, answered_, fired_Enqueue,
                             fired_Prepared, fired_Execute, fired_Transfer, fired_ForwardRequest,
                             fired_Leave, fired_AnnounceNewView, fired_EnterNewView,
                             publishedRequest, publishedReply, publishedForward, publishedPrepare,
                             publishedCommit, publishedCheckpoint, publishedStable,
                             publishedSuspect, publishedViewChange, publishedNewView>>

ForwardRequest(self) ==  \* PbftService.mommie:326
  /\ self \notin byz
  /\ \E c \in C :
       \E q \in SeenRequestAudited(self, c, R) :
         /\ q.client = c
         /\ \E v \in {view[self]} :
              /\ <<c, q, v>> \notin fired_ForwardRequest[self]
              /\ q.stamp > last[self][c]
              /\ q.stamp <= last[self][c] + 1
              /\ primary(v) # self
              /\ q.stamp > Get(forwarded[self], c, 0)
              /\ fired_ForwardRequest' = [fired_ForwardRequest EXCEPT ![self] = @ \cup {<<c, q, v>>}]
              /\ forwarded' = [forwarded EXCEPT ![self] = (c :> q.stamp) @@ @]
              /\ publishedForward' = publishedForward
                                     \cup {[by |-> self,
                                            to |-> {primary(v)},
                                            aud |-> {},
                                            rec |-> [v |-> v, client |-> c, stamp |-> q.stamp]]}
              /\ UNCHANGED <<byz, externs, executeAnswers, answered, open, asked, accepted,
                             calls_submit, view, active, locked, voted, votes, prepared, suspected,
                             backoff, queue, queued, applied, last, answers, unsaved, stable, floor,
                             horizon, log, executed, history, answered_, fired_Enqueue,
                             fired_Prepared, fired_Execute, fired_Transfer, fired_Leave,
                             fired_AnnounceNewView, fired_EnterNewView, publishedRequest,
                             publishedReply, publishedPrepare, publishedCommit, publishedCheckpoint,
                             publishedStable, publishedSuspect, publishedViewChange,
                             publishedNewView>>

RequestTimeout(self) ==  \* PbftService.mommie:336
  /\ self \notin byz
  /\ \E c \in C :
       \E q \in SeenRequestAudited(self, c, R) :
         /\ q.client = c
         /\ \E v \in {view[self]} :
              /\ v > suspected[self]
              /\ active[self]
              /\ q.stamp > last[self][c]
              /\ q.stamp <= last[self][c] + 1
              /\ LET v_2 == v
                     taken == applied[self] > stable[self]
                 IN  /\ suspected' = [suspected EXCEPT ![self] = v]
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
                     /\ UNCHANGED <<byz, externs, executeAnswers, answered, open, asked, accepted,
                                    calls_submit, view, active, locked, voted, votes, prepared,
                                    backoff, queue, queued, forwarded, applied, last, answers,
                                    unsaved, stable, floor, horizon, log, executed, history,
                                    answered_, fired_Enqueue, fired_Prepared, fired_Execute,
                                    fired_Transfer, fired_ForwardRequest, fired_Leave,
                                    fired_AnnounceNewView, fired_EnterNewView, publishedRequest,
                                    publishedReply, publishedForward, publishedPrepare,
                                    publishedCommit, publishedStable, publishedViewChange,
                                    publishedNewView>>

NewViewTimeout(self) ==  \* PbftService.mommie:346
  /\ self \notin byz
  /\ \E v \in {view[self]} :
       /\ v > suspected[self]
       /\ (~active[self] \/ applied[self] + 1 \in DOMAIN locked[self]) = TRUE
       /\ LET v_2 == v
              taken == applied[self] > stable[self]
          IN  /\ suspected' = [suspected EXCEPT ![self] = v]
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
              /\ UNCHANGED <<byz, externs, executeAnswers, answered, open, asked, accepted,
                             calls_submit, view, active, locked, voted, votes, prepared, backoff,
                             queue, queued, forwarded, applied, last, answers, unsaved, stable,
                             floor, horizon, log, executed, history, answered_, fired_Enqueue,
                             fired_Prepared, fired_Execute, fired_Transfer, fired_ForwardRequest,
                             fired_Leave, fired_AnnounceNewView, fired_EnterNewView,
                             publishedRequest, publishedReply, publishedForward, publishedPrepare,
                             publishedCommit, publishedStable, publishedViewChange,
                             publishedNewView>>

\* An honest replica is in view s.v. Others may need this one's suspicion of the view before to get there.
Echo(self) ==  \* PbftService.mommie:356
  /\ self \notin byz
  /\ IsPositive(f + 1) = TRUE
  /\ \E s \in UNION {SentSuspect(self, by) : by \in Decisive(R, f + 1)} :
       /\ Cardinality({by \in R : s \in SentSuspect(self, by)}) >= f + 1
       /\ s.v > suspected[self]
       /\ LET taken == s.v > view[self]
              v == s.v
              taken2 == applied[self] > stable[self]
          IN  /\ suspected' = [suspected EXCEPT ![self] = s.v]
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
              /\ UNCHANGED <<byz, externs, executeAnswers, answered, open, asked, accepted,
                             calls_submit, view, active, locked, voted, votes, prepared, backoff,
                             queue, queued, forwarded, applied, last, answers, unsaved, stable,
                             floor, horizon, log, executed, history, answered_, fired_Enqueue,
                             fired_Prepared, fired_Execute, fired_Transfer, fired_ForwardRequest,
                             fired_Leave, fired_AnnounceNewView, fired_EnterNewView,
                             publishedRequest, publishedReply, publishedForward, publishedPrepare,
                             publishedCommit, publishedStable, publishedViewChange,
                             publishedNewView>>

\* The suspicions of the view just left stay published: from them, a replica that was away learns the view.
Leave(self) ==  \* PbftService.mommie:366
  /\ self \notin byz
  /\ IsPositive(2 * f + 1) = TRUE
  /\ \E s \in UNION {SentSuspect(self, by) : by \in Decisive(R, 2 * f + 1)} :
       /\ Cardinality({by \in R : s \in SentSuspect(self, by)}) >= 2 * f + 1
       /\ <<s>> \notin fired_Leave[self]
       /\ s.v >= view[self]
       /\ s.v <= suspected[self]
       /\ LET view1 == s.v + 1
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
                                               to |-> {primary(view1)},
                                               aud |-> R,
                                               rec |-> [v |-> view1,
                                                        stable |-> stable[self],
                                                        prepared |-> report(self)]]}
              /\ UNCHANGED <<byz, externs, executeAnswers, answered, open, asked, accepted,
                             calls_submit, votes, prepared, suspected, applied, last, answers,
                             unsaved, stable, floor, horizon, log, executed, history, answered_,
                             fired_Enqueue, fired_Prepared, fired_Execute, fired_Transfer,
                             fired_ForwardRequest, fired_AnnounceNewView, fired_EnterNewView,
                             publishedRequest, publishedReply, publishedForward, publishedPrepare,
                             publishedCommit, publishedCheckpoint, publishedStable,
                             publishedSuspect, publishedNewView>>

AnnounceNewView(self) ==  \* PbftService.mommie:389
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
                           /\ UNCHANGED <<byz, externs, executeAnswers, answered, open, asked,
                                          accepted, calls_submit, view, voted, votes, prepared,
                                          suspected, backoff, queue, queued, forwarded, applied,
                                          last, answers, unsaved, stable, floor, horizon, log,
                                          executed, history, answered_, fired_Enqueue,
                                          fired_Prepared, fired_Execute, fired_Transfer,
                                          fired_ForwardRequest, fired_Leave, fired_EnterNewView,
                                          publishedRequest, publishedReply, publishedForward,
                                          publishedPrepare, publishedCommit, publishedCheckpoint,
                                          publishedStable, publishedSuspect, publishedViewChange>>

\* The reports need no proof here: a lock only restricts, and Reprepare asks for its certificate.
EnterNewView(self) ==  \* PbftService.mommie:405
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
                     /\ UNCHANGED <<byz, externs, executeAnswers, answered, open, asked, accepted,
                                    calls_submit, view, voted, votes, prepared, suspected, backoff,
                                    queue, queued, forwarded, applied, last, answers, unsaved,
                                    stable, floor, horizon, log, executed, history, answered_,
                                    fired_Enqueue, fired_Prepared, fired_Execute, fired_Transfer,
                                    fired_ForwardRequest, fired_Leave, fired_AnnounceNewView,
                                    publishedRequest, publishedReply, publishedForward,
                                    publishedPrepare, publishedCommit, publishedCheckpoint,
                                    publishedStable, publishedSuspect, publishedViewChange,
                                    publishedNewView>>

Reprepare(self) ==  \* PbftService.mommie:416
  /\ self \notin byz
  /\ IsPositive(2 * f + 1) = TRUE
  /\ \E p \in UNION {SeenPrepareAudited(self, by, R) : by \in Decisive(R, 2 * f + 1)} :
       /\ Cardinality({by \in R : p \in SeenPrepareAudited(self, by, R)}) >= 2 * f + 1
       /\ (\E k \in {votes[self]} :
             /\ p.n > stable[self]
             /\ p.v < view[self]
             /\ p.n > voted[self]
             /\ p.n <= voted[self] + 1
             /\ p.n <= stable[self] + window
             /\ active[self]
             /\ p.v = Get(locked[self], p.n, -1))
          = TRUE
       /\ (primary(view[self]) = self) = (primary(view[self]) = self)
       /\ voted' = [voted EXCEPT ![self] = @ + 1]
       /\ votes' = [votes EXCEPT ![self] = @ + 1]
       /\ publishedPrepare' = publishedPrepare
                              \cup {[by |-> self,
                                     to |-> R,
                                     aud |-> R,
                                     rec |-> [v |-> view[self], n |-> p.n, batch |-> p.batch]]}
       /\ UNCHANGED <<byz, externs, executeAnswers, answered, open, asked, accepted, calls_submit,
                      view, active, locked, prepared, suspected, backoff, queue, queued, forwarded,
                      applied, last, answers, unsaved, stable, floor, horizon, log, executed,
                      history, answered_, fired_Enqueue, fired_Prepared, fired_Execute,
                      fired_Transfer, fired_ForwardRequest, fired_Leave, fired_AnnounceNewView,
                      fired_EnterNewView, publishedRequest, publishedReply, publishedForward,
                      publishedCommit, publishedCheckpoint, publishedStable, publishedSuspect,
                      publishedViewChange, publishedNewView>>

------------------------------------------------------------------------------
\* The system.

Next ==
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
  \/ \E self \in R : NewViewTimeout(self)
  \/ \E self \in R : Echo(self)
  \/ \E self \in R : Leave(self)
  \/ \E self \in R : AnnounceNewView(self)
  \/ \E self \in R : EnterNewView(self)
  \/ \E self \in R : Reprepare(self)

Spec == Init /\ [][Next]_vars

------------------------------------------------------------------------------
\* Properties.

\* Honest replicas execute the same batch in each slot.
Agreement ==  \* PbftService.mommie:435
  \A r \in R \ byz, s \in R \ byz :
    \A n \in DOMAIN log[r] \cap DOMAIN log[s] : log[r][n] = log[s][n]

\* Once a batch can be executed, no honest replica votes for another in its slot in a later view.
Locked ==  \* PbftService.mommie:438
  ~(\E keyed \in {<<<<k.v,
                      k.n,
                      {<<part, <<k.batch[part].client, k.batch[part].stamp, k.batch[part].op>>>>
                         : part \in DOMAIN k.batch}>>,
                    k>>
                    : k \in (IF IsPositive(f + 1)
                             THEN {x \in UNION {{stm.rec
                                                   : stm \in {stm \in publishedCommit : stm.by = by}}
                                                  : by \in R} :
                                     Cardinality({by \in R :
                                                    x \in {stm2.rec
                                                             : stm2 \in {stm2 \in publishedCommit :
                                                                           stm2.by = by}}})
                                     >= f + 1}
                             ELSE {})} :
      LET k == keyed[2]
      IN  ~((/\ IsPositive(Cardinality(R \ byz) - f)
             /\ Cardinality({by2 \in R :
                               k \in {stm3.rec
                                        : stm3 \in {stm3 \in publishedCommit : stm3.by = by2}}})
                >= Cardinality(R \ byz) - f)
            => ~(\E p \in {stm4.rec : stm4 \in publishedPrepare} :
                   p.n = k.n /\ p.v > k.v /\ p.batch # k.batch)))

\* Nothing is executed in the name of an honest client that it did not ask for.
Validity ==  \* PbftService.mommie:443
  \A r \in R \ byz :
    \A i \in 0..Len(executed[r]) - 1 :
      LET q == executed[r][i + 1][2] IN Strict(<<q>>, q.client \in byz \/ q \in asked[q.client])

\* A client's stamp is executed in one slot, with one operation and one result, and once at each replica.
ExactlyOnce ==  \* PbftService.mommie:447
  \A r \in R \ byz, s \in R \ byz :
    \A i \in 0..Len(executed[r]) - 1 :
      \A j \in 0..Len(executed[s]) - 1 :
        LET a == executed[r][i + 1]
        IN  LET b == executed[s][j + 1]
            IN  (a[2].client = b[2].client /\ a[2].stamp = b[2].stamp)
                => (a = b /\ (r # s \/ i = j))

\* A client accepts only the result that an honest replica computed for its request.
OneResult ==  \* PbftService.mommie:453
  \A c \in C \ byz :
    ~(\E keyed \in {<<<<<<a[1].client, a[1].stamp, a[1].op>>, a[2]>>, a>> : a \in accepted[c]} :
        LET a == keyed[2]
        IN  ~(\E r \in R \ byz :
                \E i \in 0..Len(executed[r]) - 1 :
                  executed[r][i + 1][2] = a[1] /\ executed[r][i + 1][3] = a[2]))

==============================================================================
