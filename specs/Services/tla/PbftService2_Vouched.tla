------------------------ MODULE PbftService2_Vouched -------------------------
\* Generated from PbftService2.mommie: the machine of PROPERTY Vouched, docs/semantics.md, Liveness.
\* A published statement is a record by, to, aud, rec: issuer, verifiers, auditors, record.
EXTENDS Integers, FiniteSets, Sequences, TLC

CONSTANTS
  C,                    \* ROLE Client, PbftService2.mommie:5
  R,                    \* ROLE Replica, PbftService2.mommie:6
  f,                    \* CONST Int, PbftService2.mommie:8
  batchSize,            \* CONST Int, PbftService2.mommie:10
  pipeline,             \* CONST Int, PbftService2.mommie:12
  period,               \* CONST Int, PbftService2.mommie:14
  window,               \* CONST Int, PbftService2.mommie:16
  maxBackoff,           \* CONST Int, PbftService2.mommie:18
  span,                 \* CONST Int, PbftService2.mommie:20
  maxView,              \* CONST Int, PbftService2.mommie:22
  Op,                   \* TYPE Op
  OrderR,               \* the members of role Replica in the order of the MODEL
  Placements,           \* the sets of Byzantine principals that are tried
  Interpretations,      \* the interpretations of EXTERNs that are tried
  AtMost_submit,        \* how often each Client.submit may be called
  AtMost_transfer(_),   \* how often each Replica.transfer may be called
  Ints,                 \* the integers of inputs and Byzantine nodes
  AppState1,            \* a value of AppState in the adversarial interpretation
  Result1,              \* a value of Result in the adversarial interpretation
  AppState2,            \* a value of AppState in the adversarial interpretation
  Result2,              \* a value of Result in the adversarial interpretation
  junkAppState,         \* a AppState that nothing returned
  junkResult,           \* a Result that nothing returned
  MayLieRequest(_),     \* LIES Request
  MayLiePrepare(_),     \* LIES Prepare
  MayLieStable(_),      \* LIES Stable
  MayLieYield(_),       \* LIES Yield
  MayLieViewChange(_),  \* LIES ViewChange
  c1,                   \* named by the MODEL
  r1,                   \* named by the MODEL
  r2,                   \* named by the MODEL
  r3,                   \* named by the MODEL
  r4,                   \* named by the MODEL
  a,                    \* named by the MODEL
  ANYONE                \* the top of the auditor sets

VARIABLES
  byz,                          \* the Byzantine principals
  externs,                      \* how EXTERNs with opaque results answer: "free" or "adversarial"
  executeAnswers,               \* what execute has answered, by history and arguments
  reserved,                     \* STABLE VAR Int, PbftService2.mommie:76
  limit,                        \* VAR Int, PbftService2.mommie:78
  answered,                     \* VAR Int, PbftService2.mommie:80
  open,                         \* VAR OPTION<Op>, PbftService2.mommie:81
  asked,                        \* GHOST VAR SET<Request>, PbftService2.mommie:82
  accepted,                     \* GHOST VAR SET<(Request, Result)>, PbftService2.mommie:83
  started_Client,               \* whether INIT of Client has run
  calls_submit,                 \* how often submit was called
  knownReply,                   \* the Reply statements that each Client holds
  view,                         \* VAR Int, PbftService2.mommie:119
  active,                       \* VAR Bool, PbftService2.mommie:121
  locked,                       \* VAR MAP<Int, Int>, PbftService2.mommie:122
  voted,                        \* VAR Int, PbftService2.mommie:124
  votes,                        \* VAR Int, PbftService2.mommie:126
  prepared,                     \* VAR MAP<Int, Prepare>, PbftService2.mommie:128
  suspected,                    \* VAR Int, PbftService2.mommie:130
  backoff,                      \* VAR Int, PbftService2.mommie:131
  yielded,                      \* VAR Int, PbftService2.mommie:133
  followed,                     \* VAR Int, PbftService2.mommie:134
  queue,                        \* VAR SEQ<Request>, PbftService2.mommie:137
  queued,                       \* VAR MAP<Client, Int>, PbftService2.mommie:138
  forwarded,                    \* VAR MAP<Client, Int>, PbftService2.mommie:140
  applied,                      \* VAR Int, PbftService2.mommie:143
  last,                         \* VAR MAP<Client, Int>, PbftService2.mommie:145
  answers,                      \* VAR MAP<Client, Result>, PbftService2.mommie:146
  unsaved,                      \* VAR Int, PbftService2.mommie:148
  saved,                        \* VAR Int, PbftService2.mommie:151
  stable,                       \* VAR Int, PbftService2.mommie:153
  floor,                        \* VAR Int, PbftService2.mommie:155
  horizon,                      \* VAR Int, PbftService2.mommie:157
  log,                          \* GHOST VAR MAP<Int, SEQ<Request>>, PbftService2.mommie:159
  executed,                     \* GHOST VAR SEQ<(Int, Request, Result)>, PbftService2.mommie:161
  history,                      \* the EXTERN calls of each Replica, in order
  answered_,                    \* what EXTERNs have returned to each Replica, forgotten or not
  calls_transfer,               \* how often transfer was called
  fired_Enqueue,                \* the instances of Enqueue that have fired
  fired_Prepared,               \* the instances of Prepared that have fired
  fired_Execute,                \* the instances of Execute that have fired
  fired_Transfer,               \* the instances of Transfer that have fired
  fired_ForwardRequest,         \* the instances of ForwardRequest that have fired
  fired_Leave,                  \* the instances of Leave that have fired
  fired_LeaveYielded,           \* the instances of LeaveYielded that have fired
  fired_AnnounceNewView,        \* the instances of AnnounceNewView that have fired
  fired_EnterNewView,           \* the instances of EnterNewView that have fired
  knownRequest,                 \* the Request statements that each Replica holds
  knownPrepare,                 \* the Prepare statements that each Replica holds
  knownCommit,                  \* the Commit statements that each Replica holds
  knownCheckpoint,              \* the Checkpoint statements that each Replica holds
  knownStable,                  \* the Stable statements that each Replica holds
  knownSuspect,                 \* the Suspect statements that each Replica holds
  knownYield,                   \* the Yield statements that each Replica holds
  knownViewChange,              \* the ViewChange statements that each Replica holds
  knownNewView,                 \* the NewView statements that each Replica holds
  retiredRequest,               \* who has retired which Request statement
  retiredReply,                 \* who has retired which Reply statement
  retiredForward,               \* who has retired which Forward statement
  retiredPrepare,               \* who has retired which Prepare statement
  retiredCommit,                \* who has retired which Commit statement
  retiredCheckpoint,            \* who has retired which Checkpoint statement
  retiredStable,                \* who has retired which Stable statement
  retiredSuspect,               \* who has retired which Suspect statement
  retiredYield,                 \* who has retired which Yield statement
  retiredViewChange,            \* who has retired which ViewChange statement
  retiredNewView,               \* who has retired which NewView statement
  citedRequestByPrepare,        \* the Request statements that are promised along with a Prepare
  attachedRequestByPrepare,     \* the Request statements that a Prepare has cited so far
  spentRequestByPrepare,        \* those of them that their receiver has retired
  citedRequestByForward,        \* the Request statements that are promised along with a Forward
  attachedRequestByForward,     \* the Request statements that a Forward has cited so far
  spentRequestByForward,        \* those of them that their receiver has retired
  citedPrepareByViewChange,     \* the Prepare statements that are promised along with a ViewChange
  attachedPrepareByViewChange,  \* the Prepare statements that a ViewChange has cited so far
  spentPrepareByViewChange,     \* those of them that their receiver has retired
  citedViewChangeByNewView,     \* the ViewChange statements that are promised along with a NewView
  attachedViewChangeByNewView,  \* the ViewChange statements that a NewView has cited so far
  spentViewChangeByNewView,     \* those of them that their receiver has retired
  citedPrepareByPrepare,        \* the Prepare statements that are promised along with a Prepare
  attachedPrepareByPrepare,     \* the Prepare statements that a Prepare has cited so far
  spentPrepareByPrepare,        \* those of them that their receiver has retired
  publishedRequest,             \* the Request statements of honest issuers
  publishedReply,               \* the Reply statements of honest issuers
  publishedForward,             \* the Forward statements of honest issuers
  publishedPrepare,             \* the Prepare statements of honest issuers
  publishedCommit,              \* the Commit statements of honest issuers
  publishedCheckpoint,          \* the Checkpoint statements of honest issuers
  publishedStable,              \* the Stable statements of honest issuers
  publishedSuspect,             \* the Suspect statements of honest issuers
  publishedYield,               \* the Yield statements of honest issuers
  publishedViewChange,          \* the ViewChange statements of honest issuers
  publishedNewView,             \* the NewView statements of honest issuers
  stage                         \* the position in the scenario of START; 0 after it

vars ==
  <<byz, externs, executeAnswers, reserved, limit, answered, open, asked, accepted, started_Client,
    calls_submit, knownReply, view, active, locked, voted, votes, prepared, suspected, backoff,
    yielded, followed, queue, queued, forwarded, applied, last, answers, unsaved, saved, stable,
    floor, horizon, log, executed, history, answered_, calls_transfer, fired_Enqueue,
    fired_Prepared, fired_Execute, fired_Transfer, fired_ForwardRequest, fired_Leave,
    fired_LeaveYielded, fired_AnnounceNewView, fired_EnterNewView, knownRequest, knownPrepare,
    knownCommit, knownCheckpoint, knownStable, knownSuspect, knownYield, knownViewChange,
    knownNewView, retiredRequest, retiredReply, retiredForward, retiredPrepare, retiredCommit,
    retiredCheckpoint, retiredStable, retiredSuspect, retiredYield, retiredViewChange,
    retiredNewView, citedRequestByPrepare, attachedRequestByPrepare, spentRequestByPrepare,
    citedRequestByForward, attachedRequestByForward, spentRequestByForward,
    citedPrepareByViewChange, attachedPrepareByViewChange, spentPrepareByViewChange,
    citedViewChangeByNewView, attachedViewChangeByNewView, spentViewChangeByNewView,
    citedPrepareByPrepare, attachedPrepareByPrepare, spentPrepareByPrepare, publishedRequest,
    publishedReply, publishedForward, publishedPrepare, publishedCommit, publishedCheckpoint,
    publishedStable, publishedSuspect, publishedYield, publishedViewChange, publishedNewView,
    stage>>

------------------------------------------------------------------------------
\* Values.

\* A statement with auditors A is auditable by all of B.
Covers(A, B) == B \subseteq A \/ ANYONE \in A

\* m[x], or y if x is no key of m. y is evaluated in both cases.
Get(m2, x, y2) == (m2 @@ (x :> y2))[x]

\* The maps from some of A to B.
PartialMaps(A, B) == UNION {[S -> B] : S \in SUBSET A}

Max(S) == CHOOSE x \in S : \A y2 \in S : x >= y2

Min(S) == CHOOSE x \in S : \A y2 \in S : x <= y2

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
             IN  {(k2 :> v2) @@ g : v2 \in f2[k2], g \in each[rest \ {k2}]}
  IN  each[DOMAIN f2]

Remainder(m2, n2) ==
  IF n2 > 0 THEN m2 % n2 ELSE IF n2 < 0 THEN m2 % (-n2) ELSE Assert(FALSE, "division by zero")

\* The elements of S with m <= index < n, counting from 0.
Slice(S, m2, n2) == SubSeq(S, IF m2 < 0 THEN 1 ELSE m2 + 1, IF n2 > Len(S) THEN Len(S) ELSE n2)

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
  [v : Ints, n : Ints, batch : UpToOne(LiesRequest)] \cup {stm.rec : stm \in publishedCommit}

\* What a Byzantine node can say about NewView: the universe of the MODEL, and what it saw.
LiesNewView ==  \* PbftService2.mommie:55
  [v : Ints, locked : PartialMaps(Ints, Ints)] \cup {stm.rec : stm \in publishedNewView}

\* What a Byzantine node can say about Prepare: the universe of the MODEL, and what it saw.
LiesPrepare ==  \* PbftService2.mommie:42
  {lie \in [v : Ints, n : Ints, batch : UpToOne(LiesRequest)] : MayLiePrepare(lie)}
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

\* The statements of S that can come to n, as n holds them.
AsHeldBy(n2, S) ==
  {[by |-> stm.by, mine |-> n2 \in stm.to, aud |-> stm.aud, rec |-> stm.rec]
     : stm \in {stm \in S : n2 \in stm.to \/ n2 \in stm.aud \/ ANYONE \in stm.aud}}

\* The Prepare statements that n can cite: its own, and those of S, which it holds.
CitablePrepare(n2, S) ==
  AsHeldBy(n2,
           {stm \in publishedPrepare :
              stm.by = n2 /\ [at |-> n2, stm |-> stm] \notin retiredPrepare})
  \cup {stm \in S : stm.by # n2}

\* The Request statements that n can cite: its own, and those of S, which it holds.
CitableRequest(n2, S) ==
  AsHeldBy(n2,
           {stm \in publishedRequest :
              stm.by = n2 /\ [at |-> n2, stm |-> stm] \notin retiredRequest})
  \cup {stm \in S : stm.by # n2}

\* The ViewChange statements that n can cite: its own, and those of S, which it holds.
CitableViewChange(n2, S) ==
  AsHeldBy(n2,
           {stm \in publishedViewChange :
              stm.by = n2 /\ [at |-> n2, stm |-> stm] \notin retiredViewChange})
  \cup {stm \in S : stm.by # n2}

\* The citations by x of the Prepare statements S, for the verifiers of x that may need them.
CitationsOfPrepare(x, S) ==
  {citation \in {[to |-> receiver,
                  via |-> x,
                  stm |-> [stm EXCEPT !.mine = /\ stm.by \notin byz
                                               /\ \A original \in publishedPrepare :
                                                    (/\ original.by = stm.by
                                                     /\ original.aud = stm.aud
                                                     /\ original.rec = stm.rec
                                                     /\ (x.by \in original.to) = stm.mine)
                                                    => receiver \in original.to]]
                   : receiver \in x.to, stm \in S} :
     /\ citation.to \notin {citation.via.by, citation.stm.by}
     /\ Covers(citation.stm.aud, {citation.to})
     /\ citation.to \in R \ byz}

\* The citations by x of the Request statements S, for the verifiers of x that may need them.
CitationsOfRequest(x, S) ==
  {citation \in {[to |-> receiver,
                  via |-> x,
                  stm |-> [stm EXCEPT !.mine = /\ stm.by \notin byz
                                               /\ \A original \in publishedRequest :
                                                    (/\ original.by = stm.by
                                                     /\ original.aud = stm.aud
                                                     /\ original.rec = stm.rec
                                                     /\ (x.by \in original.to) = stm.mine)
                                                    => receiver \in original.to]]
                   : receiver \in x.to, stm \in S} :
     /\ citation.to \notin {citation.via.by, citation.stm.by}
     /\ Covers(citation.stm.aud, {citation.to})
     /\ citation.to \in R \ byz}

\* The citations by x of the ViewChange statements S, for the verifiers of x that may need them.
CitationsOfViewChange(x, S) ==
  {citation \in {[to |-> receiver,
                  via |-> x,
                  stm |-> [stm EXCEPT !.mine = /\ stm.by \notin byz
                                               /\ \A original \in publishedViewChange :
                                                    (/\ original.by = stm.by
                                                     /\ original.aud = stm.aud
                                                     /\ original.rec = stm.rec
                                                     /\ (x.by \in original.to) = stm.mine)
                                                    => receiver \in original.to]]
                   : receiver \in x.to, stm \in S} :
     /\ citation.to \notin {citation.via.by, citation.stm.by}
     /\ Covers(citation.stm.aud, {citation.to})
     /\ citation.to \in R \ byz}

\* The Prepare statements that citations promise to n.
CitedPrepare(n2) ==
  {citation.stm : citation \in {citation \in citedPrepareByViewChange : citation.to = n2}}
  \cup {citation.stm : citation \in {citation \in citedPrepareByPrepare : citation.to = n2}}

\* The Request statements that citations promise to n.
CitedRequest(n2) ==
  {citation.stm : citation \in {citation \in citedRequestByPrepare : citation.to = n2}}
  \cup {citation.stm : citation \in {citation \in citedRequestByForward : citation.to = n2}}

\* The ViewChange statements that citations promise to n.
CitedViewChange(n2) ==
  {citation.stm : citation \in {citation \in citedViewChangeByNewView : citation.to = n2}}

\* The Prepare statements that can come to n, a Byzantine node's in the forms that n asks for.
OfferedPrepare(n2) ==
  AsHeldBy(n2, publishedPrepare)
  \cup {[by |-> i2, mine |-> TRUE, aud |-> R, rec |-> x] : i2 \in byz, x \in LiesPrepare}
  \cup (IF n2 \in R
        THEN {[by |-> i2, mine |-> FALSE, aud |-> R, rec |-> x] : i2 \in byz, x \in LiesPrepare}
        ELSE {[by |-> i2, mine |-> TRUE, aud |-> R, rec |-> x] : i2 \in byz, x \in LiesPrepare}
             \cup {[by |-> i2, mine |-> FALSE, aud |-> R \cup {n2}, rec |-> x]
                     : i2 \in byz, x \in LiesPrepare})

\* The Request statements that can come to n, a Byzantine node's in the forms that n asks for.
OfferedRequest(n2) ==
  AsHeldBy(n2, publishedRequest)
  \cup (IF n2 \in R
        THEN {[by |-> i2, mine |-> FALSE, aud |-> R, rec |-> x] : i2 \in byz, x \in LiesRequest}
        ELSE {[by |-> i2, mine |-> TRUE, aud |-> R, rec |-> x] : i2 \in byz, x \in LiesRequest}
             \cup {[by |-> i2, mine |-> FALSE, aud |-> R \cup {n2}, rec |-> x]
                     : i2 \in byz, x \in LiesRequest})
  \cup (IF n2 \in {n2}
        THEN {[by |-> i2, mine |-> FALSE, aud |-> {n2}, rec |-> x] : i2 \in byz, x \in LiesRequest}
        ELSE {[by |-> i2, mine |-> TRUE, aud |-> {n2}, rec |-> x] : i2 \in byz, x \in LiesRequest}
             \cup {[by |-> i2, mine |-> FALSE, aud |-> {n2} \cup {n2}, rec |-> x]
                     : i2 \in byz, x \in LiesRequest})

\* The ViewChange statements that can come to n, a Byzantine node's in the forms that n asks for.
OfferedViewChange(n2) ==
  AsHeldBy(n2, publishedViewChange)
  \cup {[by |-> i2, mine |-> TRUE, aud |-> R, rec |-> x] : i2 \in byz, x \in LiesViewChange}
  \cup (IF n2 \in {n2}
        THEN {[by |-> i2, mine |-> FALSE, aud |-> {n2}, rec |-> x]
                : i2 \in byz, x \in LiesViewChange}
        ELSE {[by |-> i2, mine |-> TRUE, aud |-> {n2}, rec |-> x]
                : i2 \in byz, x \in LiesViewChange}
             \cup {[by |-> i2, mine |-> FALSE, aud |-> {n2} \cup {n2}, rec |-> x]
                     : i2 \in byz, x \in LiesViewChange})
  \cup (IF n2 \in R
        THEN {[by |-> i2, mine |-> FALSE, aud |-> R, rec |-> x] : i2 \in byz, x \in LiesViewChange}
        ELSE {[by |-> i2, mine |-> TRUE, aud |-> R, rec |-> x] : i2 \in byz, x \in LiesViewChange}
             \cup {[by |-> i2, mine |-> FALSE, aud |-> R \cup {n2}, rec |-> x]
                     : i2 \in byz, x \in LiesViewChange})

\* The statements of S that n publishes for itself among others: it holds them at once.
OwnStatements(n2, S) ==
  {[by |-> n2, mine |-> TRUE, aud |-> stm.aud, rec |-> stm.rec]
     : stm \in {stm \in S : stm.by = n2 /\ n2 \in stm.to}}

\* What stays retired when S is published: if its issuer had retired it, it is retransmitted to everyone.
Republished(retired, S) ==
  IF [at |-> S.by, stm |-> S] \in retired THEN {r5 \in retired : r5.stm # S} ELSE retired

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

\* The Yield records that i shows to n as one of its verifiers.
SentYield(n2, i2) ==
  IF i2 \in byz
  THEN LiesYield
  ELSE {stm.rec : stm \in {stm \in publishedYield : stm.by = i2 /\ n2 \in stm.to}}

\* The Reply statements that n holds, or that are promised to it and so arrive.
SureReply(n2) ==
  knownReply[n2]
  \cup {[by |-> stm.by, mine |-> TRUE, aud |-> stm.aud, rec |-> stm.rec]
          : stm \in {stm \in publishedReply :
                       /\ n2 \in stm.to
                       /\ [at |-> stm.by, stm |-> stm] \notin retiredReply
                       /\ [at |-> n2, stm |-> stm] \notin retiredReply}}

\* The Checkpoint statements that n holds, or that are promised to it and so arrive.
SureCheckpoint(n2) ==
  knownCheckpoint[n2]
  \cup {[by |-> stm.by, mine |-> TRUE, aud |-> stm.aud, rec |-> stm.rec]
          : stm \in {stm \in publishedCheckpoint :
                       /\ n2 \in stm.to
                       /\ [at |-> stm.by, stm |-> stm] \notin retiredCheckpoint
                       /\ [at |-> n2, stm |-> stm] \notin retiredCheckpoint}}

\* The Commit statements that n holds, or that are promised to it and so arrive.
SureCommit(n2) ==
  knownCommit[n2]
  \cup {[by |-> stm.by, mine |-> TRUE, aud |-> stm.aud, rec |-> stm.rec]
          : stm \in {stm \in publishedCommit :
                       /\ n2 \in stm.to
                       /\ [at |-> stm.by, stm |-> stm] \notin retiredCommit
                       /\ [at |-> n2, stm |-> stm] \notin retiredCommit}}

\* The NewView statements that n holds, or that are promised to it and so arrive.
SureNewView(n2) ==
  knownNewView[n2]
  \cup {[by |-> stm.by, mine |-> TRUE, aud |-> stm.aud, rec |-> stm.rec]
          : stm \in {stm \in publishedNewView :
                       /\ n2 \in stm.to
                       /\ [at |-> stm.by, stm |-> stm] \notin retiredNewView
                       /\ [at |-> n2, stm |-> stm] \notin retiredNewView}}

\* The Prepare statements that n holds, or that are promised to it and so arrive.
SurePrepare(n2) ==
  knownPrepare[n2]
  \cup {[by |-> stm.by, mine |-> TRUE, aud |-> stm.aud, rec |-> stm.rec]
          : stm \in {stm \in publishedPrepare :
                       /\ n2 \in stm.to
                       /\ [at |-> stm.by, stm |-> stm] \notin retiredPrepare
                       /\ [at |-> n2, stm |-> stm] \notin retiredPrepare}}
  \cup CitedPrepare(n2)

\* The Request statements that n holds, or that are promised to it and so arrive.
SureRequest(n2) ==
  knownRequest[n2]
  \cup {[by |-> stm.by, mine |-> TRUE, aud |-> stm.aud, rec |-> stm.rec]
          : stm \in {stm \in publishedRequest :
                       /\ n2 \in stm.to
                       /\ [at |-> stm.by, stm |-> stm] \notin retiredRequest
                       /\ [at |-> n2, stm |-> stm] \notin retiredRequest}}
  \cup CitedRequest(n2)

\* The Stable statements that n holds, or that are promised to it and so arrive.
SureStable(n2) ==
  knownStable[n2]
  \cup {[by |-> stm.by, mine |-> TRUE, aud |-> stm.aud, rec |-> stm.rec]
          : stm \in {stm \in publishedStable :
                       /\ n2 \in stm.to
                       /\ [at |-> stm.by, stm |-> stm] \notin retiredStable
                       /\ [at |-> n2, stm |-> stm] \notin retiredStable}}

\* The Suspect statements that n holds, or that are promised to it and so arrive.
SureSuspect(n2) ==
  knownSuspect[n2]
  \cup {[by |-> stm.by, mine |-> TRUE, aud |-> stm.aud, rec |-> stm.rec]
          : stm \in {stm \in publishedSuspect :
                       /\ n2 \in stm.to
                       /\ [at |-> stm.by, stm |-> stm] \notin retiredSuspect
                       /\ [at |-> n2, stm |-> stm] \notin retiredSuspect}}

\* The ViewChange statements that n holds, or that are promised to it and so arrive.
SureViewChange(n2) ==
  knownViewChange[n2]
  \cup {[by |-> stm.by, mine |-> TRUE, aud |-> stm.aud, rec |-> stm.rec]
          : stm \in {stm \in publishedViewChange :
                       /\ n2 \in stm.to
                       /\ [at |-> stm.by, stm |-> stm] \notin retiredViewChange
                       /\ [at |-> n2, stm |-> stm] \notin retiredViewChange}}
  \cup CitedViewChange(n2)

\* The Yield statements that n holds, or that are promised to it and so arrive.
SureYield(n2) ==
  knownYield[n2]
  \cup {[by |-> stm.by, mine |-> TRUE, aud |-> stm.aud, rec |-> stm.rec]
          : stm \in {stm \in publishedYield :
                       /\ n2 \in stm.to
                       /\ [at |-> stm.by, stm |-> stm] \notin retiredYield
                       /\ [at |-> n2, stm |-> stm] \notin retiredYield}}

\* The Checkpoint statements that n uses, one of them, when i shows it x; of a Byzantine node's the weakest that was asked for.
UsesCheckpoint(n2, i2, mine, B2, x) ==
  IF i2 \in byz
  THEN IF mine \/ n2 \in B2 \/ ANYONE \in B2
       THEN {[by |-> i2, mine |-> mine, aud |-> B2, rec |-> x]}
       ELSE {[by |-> i2, mine |-> TRUE, aud |-> B2, rec |-> x],
             [by |-> i2, mine |-> FALSE, aud |-> B2 \cup {n2}, rec |-> x]}
  ELSE {[by |-> i2, mine |-> n2 \in stm.to, aud |-> stm.aud, rec |-> x]
          : stm \in {stm \in publishedCheckpoint :
                       /\ stm.by = i2
                       /\ stm.rec = x
                       /\ n2 \in stm.to \/ (~mine /\ (n2 \in stm.aud \/ ANYONE \in stm.aud))
                       /\ Covers(stm.aud, B2)}}

\* The Commit statements that n uses, one of them, when i shows it x; of a Byzantine node's the weakest that was asked for.
UsesCommit(n2, i2, mine, B2, x) ==
  IF i2 \in byz
  THEN IF mine \/ n2 \in B2 \/ ANYONE \in B2
       THEN {[by |-> i2, mine |-> mine, aud |-> B2, rec |-> x]}
       ELSE {[by |-> i2, mine |-> TRUE, aud |-> B2, rec |-> x],
             [by |-> i2, mine |-> FALSE, aud |-> B2 \cup {n2}, rec |-> x]}
  ELSE {[by |-> i2, mine |-> n2 \in stm.to, aud |-> stm.aud, rec |-> x]
          : stm \in {stm \in publishedCommit :
                       /\ stm.by = i2
                       /\ stm.rec = x
                       /\ n2 \in stm.to \/ (~mine /\ (n2 \in stm.aud \/ ANYONE \in stm.aud))
                       /\ Covers(stm.aud, B2)}}

\* The NewView statements that n uses, one of them, when i shows it x; of a Byzantine node's the weakest that was asked for.
UsesNewView(n2, i2, mine, B2, x) ==
  IF i2 \in byz
  THEN IF mine \/ n2 \in B2 \/ ANYONE \in B2
       THEN {[by |-> i2, mine |-> mine, aud |-> B2, rec |-> x]}
       ELSE {[by |-> i2, mine |-> TRUE, aud |-> B2, rec |-> x],
             [by |-> i2, mine |-> FALSE, aud |-> B2 \cup {n2}, rec |-> x]}
  ELSE {[by |-> i2, mine |-> n2 \in stm.to, aud |-> stm.aud, rec |-> x]
          : stm \in {stm \in publishedNewView :
                       /\ stm.by = i2
                       /\ stm.rec = x
                       /\ n2 \in stm.to \/ (~mine /\ (n2 \in stm.aud \/ ANYONE \in stm.aud))
                       /\ Covers(stm.aud, B2)}}

\* The Reply statements that n uses, one of them, when i shows it x; of a Byzantine node's the weakest that was asked for.
UsesReply(n2, i2, mine, B2, x) ==
  IF i2 \in byz
  THEN IF mine \/ n2 \in B2 \/ ANYONE \in B2
       THEN {[by |-> i2, mine |-> mine, aud |-> B2, rec |-> x]}
       ELSE {[by |-> i2, mine |-> TRUE, aud |-> B2, rec |-> x],
             [by |-> i2, mine |-> FALSE, aud |-> B2 \cup {n2}, rec |-> x]}
  ELSE {[by |-> i2, mine |-> n2 \in stm.to, aud |-> stm.aud, rec |-> x]
          : stm \in {stm \in publishedReply :
                       /\ stm.by = i2
                       /\ stm.rec = x
                       /\ n2 \in stm.to \/ (~mine /\ (n2 \in stm.aud \/ ANYONE \in stm.aud))
                       /\ Covers(stm.aud, B2)}}

\* The Stable statements that n uses, one of them, when i shows it x; of a Byzantine node's the weakest that was asked for.
UsesStable(n2, i2, mine, B2, x) ==
  IF i2 \in byz
  THEN IF mine \/ n2 \in B2 \/ ANYONE \in B2
       THEN {[by |-> i2, mine |-> mine, aud |-> B2, rec |-> x]}
       ELSE {[by |-> i2, mine |-> TRUE, aud |-> B2, rec |-> x],
             [by |-> i2, mine |-> FALSE, aud |-> B2 \cup {n2}, rec |-> x]}
  ELSE {[by |-> i2, mine |-> n2 \in stm.to, aud |-> stm.aud, rec |-> x]
          : stm \in {stm \in publishedStable :
                       /\ stm.by = i2
                       /\ stm.rec = x
                       /\ n2 \in stm.to \/ (~mine /\ (n2 \in stm.aud \/ ANYONE \in stm.aud))
                       /\ Covers(stm.aud, B2)}}

\* The Suspect statements that n uses, one of them, when i shows it x; of a Byzantine node's the weakest that was asked for.
UsesSuspect(n2, i2, mine, B2, x) ==
  IF i2 \in byz
  THEN IF mine \/ n2 \in B2 \/ ANYONE \in B2
       THEN {[by |-> i2, mine |-> mine, aud |-> B2, rec |-> x]}
       ELSE {[by |-> i2, mine |-> TRUE, aud |-> B2, rec |-> x],
             [by |-> i2, mine |-> FALSE, aud |-> B2 \cup {n2}, rec |-> x]}
  ELSE {[by |-> i2, mine |-> n2 \in stm.to, aud |-> stm.aud, rec |-> x]
          : stm \in {stm \in publishedSuspect :
                       /\ stm.by = i2
                       /\ stm.rec = x
                       /\ n2 \in stm.to \/ (~mine /\ (n2 \in stm.aud \/ ANYONE \in stm.aud))
                       /\ Covers(stm.aud, B2)}}

\* The Yield statements that n uses, one of them, when i shows it x; of a Byzantine node's the weakest that was asked for.
UsesYield(n2, i2, mine, B2, x) ==
  IF i2 \in byz
  THEN IF mine \/ n2 \in B2 \/ ANYONE \in B2
       THEN {[by |-> i2, mine |-> mine, aud |-> B2, rec |-> x]}
       ELSE {[by |-> i2, mine |-> TRUE, aud |-> B2, rec |-> x],
             [by |-> i2, mine |-> FALSE, aud |-> B2 \cup {n2}, rec |-> x]}
  ELSE {[by |-> i2, mine |-> n2 \in stm.to, aud |-> stm.aud, rec |-> x]
          : stm \in {stm \in publishedYield :
                       /\ stm.by = i2
                       /\ stm.rec = x
                       /\ n2 \in stm.to \/ (~mine /\ (n2 \in stm.aud \/ ANYONE \in stm.aud))
                       /\ Covers(stm.aud, B2)}}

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
  /\ started_Client = [self \in C \ byz |-> FALSE]
  /\ calls_submit = [self \in C \ byz |-> 0]
  /\ knownReply = [self \in C \ byz |-> {}]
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
  /\ knownRequest = [self \in R \ byz |-> {}]
  /\ knownPrepare = [self \in R \ byz |-> {}]
  /\ knownCommit = [self \in R \ byz |-> {}]
  /\ knownCheckpoint = [self \in R \ byz |-> {}]
  /\ knownStable = [self \in R \ byz |-> {}]
  /\ knownSuspect = [self \in R \ byz |-> {}]
  /\ knownYield = [self \in R \ byz |-> {}]
  /\ knownViewChange = [self \in R \ byz |-> {}]
  /\ knownNewView = [self \in R \ byz |-> {}]
  /\ retiredRequest = {}
  /\ retiredReply = {}
  /\ retiredForward = {}
  /\ retiredPrepare = {}
  /\ retiredCommit = {}
  /\ retiredCheckpoint = {}
  /\ retiredStable = {}
  /\ retiredSuspect = {}
  /\ retiredYield = {}
  /\ retiredViewChange = {}
  /\ retiredNewView = {}
  /\ citedRequestByPrepare = {}
  /\ attachedRequestByPrepare = {}
  /\ spentRequestByPrepare = {}
  /\ citedRequestByForward = {}
  /\ attachedRequestByForward = {}
  /\ spentRequestByForward = {}
  /\ citedPrepareByViewChange = {}
  /\ attachedPrepareByViewChange = {}
  /\ spentPrepareByViewChange = {}
  /\ citedViewChangeByNewView = {}
  /\ attachedViewChangeByNewView = {}
  /\ spentViewChangeByNewView = {}
  /\ citedPrepareByPrepare = {}
  /\ attachedPrepareByPrepare = {}
  /\ spentPrepareByPrepare = {}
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
  /\ stage \in (IF byz = {r1} THEN {1} ELSE {})

------------------------------------------------------------------------------
\* START.

\* The next stage of SCENARIO alone, if its EXPECTs hold.
Advance == stage' = (IF stage \in {0, 21} THEN 0 ELSE stage + 1)

------------------------------------------------------------------------------
\* NODE Client

StartClient(self) ==  \* PbftService2.mommie:74
  /\ (stage = 0 \/ <<stage, self>> \in {<<1, c1>>}) = TRUE
  /\ self \notin byz
  /\ ~started_Client[self]
  /\ LET answered1 == Max({answered[self], reserved[self]})
         limit1 == answered1 + span
     IN  /\ started_Client' = [started_Client EXCEPT ![self] = TRUE]
         /\ reserved' = [reserved EXCEPT ![self] = limit1]
         /\ limit' = [limit EXCEPT ![self] = limit1]
         /\ answered' = [answered EXCEPT ![self] = answered1]
         /\ UNCHANGED <<byz, externs, executeAnswers, open, asked, accepted, calls_submit,
                        knownReply, view, active, locked, voted, votes, prepared, suspected,
                        backoff, yielded, followed, queue, queued, forwarded, applied, last,
                        answers, unsaved, saved, stable, floor, horizon, log, executed, history,
                        answered_, calls_transfer, fired_Enqueue, fired_Prepared, fired_Execute,
                        fired_Transfer, fired_ForwardRequest, fired_Leave, fired_LeaveYielded,
                        fired_AnnounceNewView, fired_EnterNewView, knownRequest, knownPrepare,
                        knownCommit, knownCheckpoint, knownStable, knownSuspect, knownYield,
                        knownViewChange, knownNewView, retiredRequest, retiredReply, retiredForward,
                        retiredPrepare, retiredCommit, retiredCheckpoint, retiredStable,
                        retiredSuspect, retiredYield, retiredViewChange, retiredNewView,
                        citedRequestByPrepare, attachedRequestByPrepare, spentRequestByPrepare,
                        citedRequestByForward, attachedRequestByForward, spentRequestByForward,
                        citedPrepareByViewChange, attachedPrepareByViewChange,
                        spentPrepareByViewChange, citedViewChangeByNewView,
                        attachedViewChangeByNewView, spentViewChangeByNewView,
                        citedPrepareByPrepare, attachedPrepareByPrepare, spentPrepareByPrepare,
                        publishedRequest, publishedReply, publishedForward, publishedPrepare,
                        publishedCommit, publishedCheckpoint, publishedStable, publishedSuspect,
                        publishedYield, publishedViewChange, publishedNewView>>
  /\ Advance

Submit(self) ==  \* PbftService2.mommie:95
  /\ (stage = 0 \/ <<stage, self>> \in {<<2, c1>>}) = TRUE
  /\ self \notin byz
  /\ started_Client[self]
  /\ calls_submit[self] < AtMost_submit
  /\ open[self] = <<>>
  /\ \E op \in Op :
       /\ (stage = 2 /\ self = c1) => op = a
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
              /\ retiredRequest' = Republished(retiredRequest,
                                               [by |-> self,
                                                to |-> R,
                                                aud |-> R,
                                                rec |-> [client |-> self,
                                                         stamp |-> answered12 + 1,
                                                         op |-> op]])
              /\ UNCHANGED <<byz, externs, executeAnswers, accepted, started_Client, knownReply,
                             view, active, locked, voted, votes, prepared, suspected, backoff,
                             yielded, followed, queue, queued, forwarded, applied, last, answers,
                             unsaved, saved, stable, floor, horizon, log, executed, history,
                             answered_, calls_transfer, fired_Enqueue, fired_Prepared,
                             fired_Execute, fired_Transfer, fired_ForwardRequest, fired_Leave,
                             fired_LeaveYielded, fired_AnnounceNewView, fired_EnterNewView,
                             knownRequest, knownPrepare, knownCommit, knownCheckpoint, knownStable,
                             knownSuspect, knownYield, knownViewChange, knownNewView, retiredReply,
                             retiredForward, retiredPrepare, retiredCommit, retiredCheckpoint,
                             retiredStable, retiredSuspect, retiredYield, retiredViewChange,
                             retiredNewView, citedRequestByPrepare, attachedRequestByPrepare,
                             spentRequestByPrepare, citedRequestByForward, attachedRequestByForward,
                             spentRequestByForward, citedPrepareByViewChange,
                             attachedPrepareByViewChange, spentPrepareByViewChange,
                             citedViewChangeByNewView, attachedViewChangeByNewView,
                             spentViewChangeByNewView, citedPrepareByPrepare,
                             attachedPrepareByPrepare, spentPrepareByPrepare, publishedReply,
                             publishedForward, publishedPrepare, publishedCommit,
                             publishedCheckpoint, publishedStable, publishedSuspect, publishedYield,
                             publishedViewChange, publishedNewView>>
  /\ Advance

Accept(self) ==  \* PbftService2.mommie:105
  /\ (stage = 0 \/ <<stage, self>> \in {<<9, c1>>}) = TRUE
  /\ self \notin byz
  /\ started_Client[self]
  /\ IsPositive(f + 1) = TRUE
  /\ \E r \in UNION {SentReply(self, by) : by \in Decisive(R, f + 1)} :
       /\ r.client = self
       /\ \E quorum \in {some \in SUBSET {by \in R : r \in SentReply(self, by)} :
                           Cardinality(some) = f + 1} :
            \E used \in Product([by \in quorum |-> UsesReply(self, by, TRUE, {}, r)]) :
              LET heldReply == knownReply[self] \cup {used[by] : by \in quorum}
              IN  /\ r.stamp > answered[self]
                  /\ r.stamp <= answered[self] + 1
                  /\ LET retiring ==
                           {stm2 \in publishedRequest :
                              stm2.by = self /\ stm2.by = self /\ stm2.rec.stamp <= r.stamp}
                         retiring2 ==
                           {stm4 \in publishedReply :
                              /\ stm4.by = self \/ self \in stm4.to
                              /\ self \in stm4.to
                              /\ stm4.rec.stamp <= r.stamp}
                     IN  /\ answered' = [answered EXCEPT ![self] = r.stamp]
                         /\ open' = [open EXCEPT ![self] = <<>>]
                         /\ accepted' = [accepted EXCEPT ![self] = @
                                                                   \cup {<<[client |-> self,
                                                                            stamp |-> r.stamp,
                                                                            op |-> open[self][1]],
                                                                           r.res>>}]
                         /\ knownReply' = [[knownReply EXCEPT ![self] = heldReply] EXCEPT ![self] = {stm5 \in @ :
                                                                                                       ~(/\ \/ stm5.by \in byz
                                                                                                            \/ stm5.mine
                                                                                                         /\ stm5.rec.stamp
                                                                                                            <= r.stamp)}]
                         /\ retiredReply' = retiredReply
                                            \cup {[at |-> self, stm |-> stm3] : stm3 \in retiring2}
                         /\ retiredRequest' = retiredRequest
                                              \cup {[at |-> self, stm |-> stm] : stm \in retiring}
                         /\ UNCHANGED <<byz, externs, executeAnswers, reserved, limit, asked,
                                        started_Client, calls_submit, view, active, locked, voted,
                                        votes, prepared, suspected, backoff, yielded, followed,
                                        queue, queued, forwarded, applied, last, answers, unsaved,
                                        saved, stable, floor, horizon, log, executed, history,
                                        answered_, calls_transfer, fired_Enqueue, fired_Prepared,
                                        fired_Execute, fired_Transfer, fired_ForwardRequest,
                                        fired_Leave, fired_LeaveYielded, fired_AnnounceNewView,
                                        fired_EnterNewView, knownRequest, knownPrepare, knownCommit,
                                        knownCheckpoint, knownStable, knownSuspect, knownYield,
                                        knownViewChange, knownNewView, retiredForward,
                                        retiredPrepare, retiredCommit, retiredCheckpoint,
                                        retiredStable, retiredSuspect, retiredYield,
                                        retiredViewChange, retiredNewView, citedRequestByPrepare,
                                        attachedRequestByPrepare, spentRequestByPrepare,
                                        citedRequestByForward, attachedRequestByForward,
                                        spentRequestByForward, citedPrepareByViewChange,
                                        attachedPrepareByViewChange, spentPrepareByViewChange,
                                        citedViewChangeByNewView, attachedViewChangeByNewView,
                                        spentViewChangeByNewView, citedPrepareByPrepare,
                                        attachedPrepareByPrepare, spentPrepareByPrepare,
                                        publishedRequest, publishedReply, publishedForward,
                                        publishedPrepare, publishedCommit, publishedCheckpoint,
                                        publishedStable, publishedSuspect, publishedYield,
                                        publishedViewChange, publishedNewView>>
  /\ Advance

------------------------------------------------------------------------------
\* NODE Replica

report(self) ==  \* PbftService2.mommie:166
  [n \in DOMAIN prepared[self] |-> prepared[self][n].v] @@ <<>>

\* A request that was executed may be retired by now. It needs no evidence, since it will be skipped.
isValid(self, heldRequest, batch) ==  \* PbftService2.mommie:169
  /\ Len(batch) >= 1
  /\ Len(batch) <= batchSize
  /\ ~(\E keyed \in {<<<<q.client, q.stamp, q.op>>, q>> : q \in requests(batch)} :
         LET q == keyed[2]
         IN  ~(\/ q.stamp <= last[self][q.client]
               \/ q \in {stm.rec
                           : stm \in {stm \in heldRequest :
                                        stm.by = q.client /\ Covers(stm.aud, {self})}}))

\* Whether every certificate that w reports is proved or cannot matter.
isProved(self, heldPrepare, w) ==  \* PbftService2.mommie:175
  /\ w.stable <= stable[self]
  /\ Cardinality(DOMAIN w.prepared) <= window
  /\ \A k \in DOMAIN w.prepared :
       \/ k <= stable[self]
       \/ k \in DOMAIN prepared[self] /\ w.prepared[k] <= prepared[self][k].v
       \/ /\ w.prepared[k] < w.v
          /\ w.prepared[k] = w.prepared[k]
          /\ IsPositive(2 * f + 1)
          /\ \E rec \in UNION {{stm.rec
                                  : stm \in {stm \in heldPrepare :
                                               stm.by = by /\ Covers(stm.aud, R)}}
                                 : by \in R} :
               /\ rec.v = w.prepared[k]
               /\ rec.n = k
               /\ Cardinality({by \in R :
                                 rec \in {stm2.rec
                                            : stm2 \in {stm2 \in heldPrepare :
                                                          stm2.by = by /\ Covers(stm2.aud, R)}}})
                  >= 2 * f + 1

\* Whether every slot that w reports is behind this replica's stable checkpoint, or locked in at least its view.
isCovered(self, w, locks) ==  \* PbftService2.mommie:184
  /\ w.stable <= stable[self]
  /\ \A k \in DOMAIN w.prepared : k <= stable[self] \/ w.prepared[k] <= Get(locks, k, -1)

\* A client has one request queued or in flight, so a Byzantine client cannot crowd out the others.
Enqueue(self) ==  \* PbftService2.mommie:247
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
  /\ self \notin byz
  /\ \E c \in C :
       \E q \in {stm.rec : stm \in {stm \in knownRequest[self] : stm.by = c /\ Covers(stm.aud, R)}} :
         /\ q.client = c
         /\ \E v \in {view[self]} :
              /\ <<c, q, v>> \notin fired_Enqueue[self]
              /\ q.stamp > last[self][c]
              /\ primary(v) = self
              /\ q.stamp > queued[self][c]
              /\ queued[self][c] <= last[self][c]
              /\ fired_Enqueue' = [fired_Enqueue EXCEPT ![self] = @ \cup {<<c, q, v>>}]
              /\ queue' = [queue EXCEPT ![self] = Append(@, q)]
              /\ queued' = [queued EXCEPT ![self] = (c :> q.stamp) @@ @]
              /\ UNCHANGED <<byz, externs, executeAnswers, reserved, limit, answered, open, asked,
                             accepted, started_Client, calls_submit, knownReply, view, active,
                             locked, voted, votes, prepared, suspected, backoff, yielded, followed,
                             forwarded, applied, last, answers, unsaved, saved, stable, floor,
                             horizon, log, executed, history, answered_, calls_transfer,
                             fired_Prepared, fired_Execute, fired_Transfer, fired_ForwardRequest,
                             fired_Leave, fired_LeaveYielded, fired_AnnounceNewView,
                             fired_EnterNewView, knownRequest, knownPrepare, knownCommit,
                             knownCheckpoint, knownStable, knownSuspect, knownYield,
                             knownViewChange, knownNewView, retiredRequest, retiredReply,
                             retiredForward, retiredPrepare, retiredCommit, retiredCheckpoint,
                             retiredStable, retiredSuspect, retiredYield, retiredViewChange,
                             retiredNewView, citedRequestByPrepare, attachedRequestByPrepare,
                             spentRequestByPrepare, citedRequestByForward, attachedRequestByForward,
                             spentRequestByForward, citedPrepareByViewChange,
                             attachedPrepareByViewChange, spentPrepareByViewChange,
                             citedViewChangeByNewView, attachedViewChangeByNewView,
                             spentViewChangeByNewView, citedPrepareByPrepare,
                             attachedPrepareByPrepare, spentPrepareByPrepare, publishedRequest,
                             publishedReply, publishedForward, publishedPrepare, publishedCommit,
                             publishedCheckpoint, publishedStable, publishedSuspect, publishedYield,
                             publishedViewChange, publishedNewView>>
  /\ Advance

\* Requests that arrive while the pipeline is full share the next slot.
Propose(self) ==  \* PbftService2.mommie:257
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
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
         carrier ==
           [by |-> self,
            to |-> R,
            aud |-> R,
            rec |-> [v |-> view[self], n |-> voted1, batch |-> batch]]
         citingRequest ==
           CitationsOfRequest(carrier,
                              UNION {{stm \in CitableRequest(self, knownRequest[self]) :
                                        stm.by = q2.client /\ Covers(stm.aud, R) /\ stm.rec = q2}
                                       : q2 \in requests(batch)})
         citingPrepare == CitationsOfPrepare(carrier, {})
     IN  /\ voted' = [voted EXCEPT ![self] = voted1]
         /\ votes' = [votes EXCEPT ![self] = @ + 1]
         /\ queue' = [queue EXCEPT ![self] = Slice(@, batchSize, Len(@))]
         /\ attachedPrepareByPrepare' = attachedPrepareByPrepare \cup citingPrepare
         /\ attachedRequestByPrepare' = attachedRequestByPrepare \cup citingRequest
         /\ citedPrepareByPrepare' = {citation2 \in citedPrepareByPrepare : citation2.via # carrier}
                                     \cup (citingPrepare \ spentPrepareByPrepare)
         /\ citedRequestByPrepare' = {citation \in citedRequestByPrepare : citation.via # carrier}
                                     \cup (citingRequest \ spentRequestByPrepare)
         /\ knownPrepare' = [knownPrepare EXCEPT ![self] = @
                                                           \cup OwnStatements(self,
                                                                              {[by |-> self,
                                                                                to |-> R,
                                                                                aud |-> R,
                                                                                rec |-> [v |-> view[self],
                                                                                         n |-> voted1,
                                                                                         batch |-> batch]]})]
         /\ publishedPrepare' = publishedPrepare
                                \cup {[by |-> self,
                                       to |-> R,
                                       aud |-> R,
                                       rec |-> [v |-> view[self], n |-> voted1, batch |-> batch]]}
         /\ retiredPrepare' = Republished(retiredPrepare,
                                          [by |-> self,
                                           to |-> R,
                                           aud |-> R,
                                           rec |-> [v |-> view[self], n |-> voted1, batch |-> batch]])
         /\ UNCHANGED <<byz, externs, executeAnswers, reserved, limit, answered, open, asked,
                        accepted, started_Client, calls_submit, knownReply, view, active, locked,
                        prepared, suspected, backoff, yielded, followed, queued, forwarded, applied,
                        last, answers, unsaved, saved, stable, floor, horizon, log, executed,
                        history, answered_, calls_transfer, fired_Enqueue, fired_Prepared,
                        fired_Execute, fired_Transfer, fired_ForwardRequest, fired_Leave,
                        fired_LeaveYielded, fired_AnnounceNewView, fired_EnterNewView, knownRequest,
                        knownCommit, knownCheckpoint, knownStable, knownSuspect, knownYield,
                        knownViewChange, knownNewView, retiredRequest, retiredReply, retiredForward,
                        retiredCommit, retiredCheckpoint, retiredStable, retiredSuspect,
                        retiredYield, retiredViewChange, retiredNewView, spentRequestByPrepare,
                        citedRequestByForward, attachedRequestByForward, spentRequestByForward,
                        citedPrepareByViewChange, attachedPrepareByViewChange,
                        spentPrepareByViewChange, citedViewChangeByNewView,
                        attachedViewChangeByNewView, spentViewChangeByNewView,
                        spentPrepareByPrepare, publishedRequest, publishedReply, publishedForward,
                        publishedCommit, publishedCheckpoint, publishedStable, publishedSuspect,
                        publishedYield, publishedViewChange, publishedNewView>>
  /\ Advance

AcceptProposal(self) ==  \* PbftService2.mommie:273
  /\ (stage = 0 \/ <<stage, self>> \in {<<3, r2>>, <<4, r4>>}) = TRUE
  /\ self \notin byz
  /\ \E p \in {stm.rec : stm \in {stm \in knownPrepare[self] : stm.mine}} :
       /\ p.v = view[self]
       /\ p \in {stm2.rec
                   : stm2 \in {stm2 \in knownPrepare[self] :
                                 stm2.by = primary(p.v) /\ stm2.mine /\ Covers(stm2.aud, R)}}
       /\ (\E k \in {votes[self]} :
             /\ p.n > floor[self]
             /\ p.n > voted[self]
             /\ p.n <= voted[self] + 1
             /\ p.n <= stable[self] + window
             /\ p.n <= applied[self] + pipeline
             /\ active[self]
             /\ p.n \notin DOMAIN locked[self]
             /\ isValid(self, knownRequest[self], p.batch)
             /\ (stage = 3 /\ self = r2) => p.batch = <<[client |-> c1, stamp |-> 1, op |-> a]>>
             /\ (stage = 4 /\ self = r4) => p.batch[1].stamp = 0)
          = TRUE
       /\ voted' = [voted EXCEPT ![self] = @ + 1]
       /\ votes' = [votes EXCEPT ![self] = @ + 1]
       /\ knownPrepare' = [knownPrepare EXCEPT ![self] = @
                                                         \cup OwnStatements(self,
                                                                            {[by |-> self,
                                                                              to |-> R,
                                                                              aud |-> R,
                                                                              rec |-> [v |-> view[self],
                                                                                       n |-> p.n,
                                                                                       batch |-> p.batch]]})]
       /\ publishedPrepare' = publishedPrepare
                              \cup {[by |-> self,
                                     to |-> R,
                                     aud |-> R,
                                     rec |-> [v |-> view[self], n |-> p.n, batch |-> p.batch]]}
       /\ retiredPrepare' = Republished(retiredPrepare,
                                        [by |-> self,
                                         to |-> R,
                                         aud |-> R,
                                         rec |-> [v |-> view[self], n |-> p.n, batch |-> p.batch]])
       /\ UNCHANGED <<byz, externs, executeAnswers, reserved, limit, answered, open, asked,
                      accepted, started_Client, calls_submit, knownReply, view, active, locked,
                      prepared, suspected, backoff, yielded, followed, queue, queued, forwarded,
                      applied, last, answers, unsaved, saved, stable, floor, horizon, log, executed,
                      history, answered_, calls_transfer, fired_Enqueue, fired_Prepared,
                      fired_Execute, fired_Transfer, fired_ForwardRequest, fired_Leave,
                      fired_LeaveYielded, fired_AnnounceNewView, fired_EnterNewView, knownRequest,
                      knownCommit, knownCheckpoint, knownStable, knownSuspect, knownYield,
                      knownViewChange, knownNewView, retiredRequest, retiredReply, retiredForward,
                      retiredCommit, retiredCheckpoint, retiredStable, retiredSuspect, retiredYield,
                      retiredViewChange, retiredNewView, citedRequestByPrepare,
                      attachedRequestByPrepare, spentRequestByPrepare, citedRequestByForward,
                      attachedRequestByForward, spentRequestByForward, citedPrepareByViewChange,
                      attachedPrepareByViewChange, spentPrepareByViewChange,
                      citedViewChangeByNewView, attachedViewChangeByNewView,
                      spentViewChangeByNewView, citedPrepareByPrepare, attachedPrepareByPrepare,
                      spentPrepareByPrepare, publishedRequest, publishedReply, publishedForward,
                      publishedCommit, publishedCheckpoint, publishedStable, publishedSuspect,
                      publishedYield, publishedViewChange, publishedNewView>>
  /\ Advance

\* One of f + 1 votes is honest, so a replica that missed the proposal or the NewView can still follow.
Second(self) ==  \* PbftService2.mommie:290
  /\ (stage = 0 \/ <<stage, self>> \in {<<5, r3>>}) = TRUE
  /\ self \notin byz
  /\ IsPositive(f + 1) = TRUE
  /\ \E p \in UNION {{stm.rec
                        : stm \in {stm \in knownPrepare[self] :
                                     stm.by = by /\ stm.mine /\ Covers(stm.aud, R)}}
                       : by \in R} :
       /\ p.v = view[self]
       /\ Cardinality({by \in R :
                         p \in {stm2.rec
                                  : stm2 \in {stm2 \in knownPrepare[self] :
                                                stm2.by = by /\ stm2.mine /\ Covers(stm2.aud, R)}}})
          >= f + 1
       /\ (\E k \in {votes[self]} :
             /\ p.n > floor[self]
             /\ p.n > voted[self]
             /\ p.n <= voted[self] + 1
             /\ p.n <= stable[self] + window)
          = TRUE
       /\ voted' = [voted EXCEPT ![self] = @ + 1]
       /\ votes' = [votes EXCEPT ![self] = @ + 1]
       /\ knownPrepare' = [knownPrepare EXCEPT ![self] = @
                                                         \cup OwnStatements(self,
                                                                            {[by |-> self,
                                                                              to |-> R,
                                                                              aud |-> R,
                                                                              rec |-> [v |-> view[self],
                                                                                       n |-> p.n,
                                                                                       batch |-> p.batch]]})]
       /\ publishedPrepare' = publishedPrepare
                              \cup {[by |-> self,
                                     to |-> R,
                                     aud |-> R,
                                     rec |-> [v |-> view[self], n |-> p.n, batch |-> p.batch]]}
       /\ retiredPrepare' = Republished(retiredPrepare,
                                        [by |-> self,
                                         to |-> R,
                                         aud |-> R,
                                         rec |-> [v |-> view[self], n |-> p.n, batch |-> p.batch]])
       /\ UNCHANGED <<byz, externs, executeAnswers, reserved, limit, answered, open, asked,
                      accepted, started_Client, calls_submit, knownReply, view, active, locked,
                      prepared, suspected, backoff, yielded, followed, queue, queued, forwarded,
                      applied, last, answers, unsaved, saved, stable, floor, horizon, log, executed,
                      history, answered_, calls_transfer, fired_Enqueue, fired_Prepared,
                      fired_Execute, fired_Transfer, fired_ForwardRequest, fired_Leave,
                      fired_LeaveYielded, fired_AnnounceNewView, fired_EnterNewView, knownRequest,
                      knownCommit, knownCheckpoint, knownStable, knownSuspect, knownYield,
                      knownViewChange, knownNewView, retiredRequest, retiredReply, retiredForward,
                      retiredCommit, retiredCheckpoint, retiredStable, retiredSuspect, retiredYield,
                      retiredViewChange, retiredNewView, citedRequestByPrepare,
                      attachedRequestByPrepare, spentRequestByPrepare, citedRequestByForward,
                      attachedRequestByForward, spentRequestByForward, citedPrepareByViewChange,
                      attachedPrepareByViewChange, spentPrepareByViewChange,
                      citedViewChangeByNewView, attachedViewChangeByNewView,
                      spentViewChangeByNewView, citedPrepareByPrepare, attachedPrepareByPrepare,
                      spentPrepareByPrepare, publishedRequest, publishedReply, publishedForward,
                      publishedCommit, publishedCheckpoint, publishedStable, publishedSuspect,
                      publishedYield, publishedViewChange, publishedNewView>>
  /\ Advance

Prepared(self) ==  \* PbftService2.mommie:299
  /\ (stage = 0 \/ <<stage, self>> \in {<<6, r3>>, <<7, r2>>}) = TRUE
  /\ self \notin byz
  /\ IsPositive(2 * f + 1) = TRUE
  /\ \E p \in UNION {{stm.rec
                        : stm \in {stm \in knownPrepare[self] :
                                     stm.by = by /\ stm.mine /\ Covers(stm.aud, R)}}
                       : by \in R} :
       /\ p.v = view[self]
       /\ Cardinality({by \in R :
                         p \in {stm2.rec
                                  : stm2 \in {stm2 \in knownPrepare[self] :
                                                stm2.by = by /\ stm2.mine /\ Covers(stm2.aud, R)}}})
          >= 2 * f + 1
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
       /\ retiredCommit' = Republished(retiredCommit,
                                       [by |-> self,
                                        to |-> R,
                                        aud |-> {},
                                        rec |-> [v |-> p.v, n |-> p.n, batch |-> p.batch]])
       /\ UNCHANGED <<byz, externs, executeAnswers, reserved, limit, answered, open, asked,
                      accepted, started_Client, calls_submit, knownReply, view, active, locked,
                      voted, votes, suspected, backoff, yielded, followed, queue, queued, forwarded,
                      applied, last, answers, unsaved, saved, stable, floor, horizon, log, executed,
                      history, answered_, calls_transfer, fired_Enqueue, fired_Execute,
                      fired_Transfer, fired_ForwardRequest, fired_Leave, fired_LeaveYielded,
                      fired_AnnounceNewView, fired_EnterNewView, knownRequest, knownPrepare,
                      knownCommit, knownCheckpoint, knownStable, knownSuspect, knownYield,
                      knownViewChange, knownNewView, retiredRequest, retiredReply, retiredForward,
                      retiredPrepare, retiredCheckpoint, retiredStable, retiredSuspect,
                      retiredYield, retiredViewChange, retiredNewView, citedRequestByPrepare,
                      attachedRequestByPrepare, spentRequestByPrepare, citedRequestByForward,
                      attachedRequestByForward, spentRequestByForward, citedPrepareByViewChange,
                      attachedPrepareByViewChange, spentPrepareByViewChange,
                      citedViewChangeByNewView, attachedViewChangeByNewView,
                      spentViewChangeByNewView, citedPrepareByPrepare, attachedPrepareByPrepare,
                      spentPrepareByPrepare, publishedRequest, publishedReply, publishedForward,
                      publishedPrepare, publishedCheckpoint, publishedStable, publishedSuspect,
                      publishedYield, publishedViewChange, publishedNewView>>
  /\ Advance

Execute(self) ==  \* PbftService2.mommie:307
  /\ (stage = 0 \/ <<stage, self>> \in {<<8, r2>>}) = TRUE
  /\ self \notin byz
  /\ IsPositive(2 * f + 1) = TRUE
  /\ \E k \in UNION {SentCommit(self, by) : by \in Decisive(R, 2 * f + 1)} :
       \E quorum \in {some \in SUBSET {by \in R : k \in SentCommit(self, by)} :
                        Cardinality(some) = 2 * f + 1} :
         \E used \in Product([by \in quorum |-> UsesCommit(self, by, TRUE, {}, k)]) :
           /\ <<k>> \notin fired_Execute[self]
           /\ LET heldCommit == knownCommit[self] \cup {used[by] : by \in quorum}
              IN  /\ k.n > applied[self]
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
                                        retiredReply |-> retiredReply,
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
                                                                                       <<k.n,
                                                                                         q,
                                                                                         res>>)
                                                                           ELSE before.executed,
                                                              last |-> IF taken2
                                                                       THEN (q.client :> q.stamp)
                                                                            @@ last1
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
                                                              retiredReply |-> IF taken2
                                                                               THEN Republished(before.retiredReply,
                                                                                                [by |-> self,
                                                                                                 to |-> {q.client},
                                                                                                 aud |-> {},
                                                                                                 rec |-> [client |-> q.client,
                                                                                                          stamp |-> q.stamp,
                                                                                                          res |-> res]])
                                                                               ELSE before.retiredReply,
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
                                                                                        <<q.client,
                                                                                          q.op>>>>)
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
                               retiring ==
                                 {stm2 \in publishedRequest :
                                    /\ \/ stm2.by = self
                                       \/ /\ self \in stm2.to
                                          /\ [by |-> stm2.by,
                                              mine |-> TRUE,
                                              aud |-> stm2.aud,
                                              rec |-> stm2.rec]
                                             \in knownRequest[self]
                                    /\ stm2.rec.stamp <= last12[stm2.rec.client]}
                               gone ==
                                 {stm3 \in knownRequest[self] :
                                    stm3.rec.stamp <= last12[stm3.rec.client]}
                               lost ==
                                 {citation \in attachedRequestByPrepare :
                                    /\ citation.to = self
                                    /\ \/ citation.stm \in gone
                                       \/ /\ citation.stm.by \in byz
                                          /\ [citation.stm EXCEPT !.mine = TRUE] \in gone}
                               lost2 ==
                                 {citation2 \in attachedRequestByForward :
                                    /\ citation2.to = self
                                    /\ \/ citation2.stm \in gone
                                       \/ /\ citation2.stm.by \in byz
                                          /\ [citation2.stm EXCEPT !.mine = TRUE] \in gone}
                               retiring2 ==
                                 {stm6 \in publishedForward :
                                    stm6.by = self /\ stm6.rec.stamp <= last12[stm6.rec.client]}
                               retiring3 ==
                                 {stm8 \in publishedReply :
                                    /\ stm8.by = self
                                    /\ stm8.by = self
                                    /\ stm8.rec.stamp < last12[stm8.rec.client]}
                               unsaved1 == unsaved[self] + Len(k.batch)
                               taken3 == unsaved1 >= period
                               applied1 == k.n
                               answers1 == folded.answers
                           IN  /\ fired_Execute' = [fired_Execute EXCEPT ![self] = @ \cup {<<k>>}]
                               /\ backoff' = [backoff EXCEPT ![self] = 1]
                               /\ applied' = [applied EXCEPT ![self] = IF taken3
                                                                       THEN applied1
                                                                       ELSE k.n]
                               /\ last' = [last EXCEPT ![self] = last12]
                               /\ answers' = [answers EXCEPT ![self] = IF taken3
                                                                       THEN answers1
                                                                       ELSE folded.answers]
                               /\ unsaved' = [unsaved EXCEPT ![self] = IF taken3
                                                                       THEN 0
                                                                       ELSE unsaved1]
                               /\ saved' = [saved EXCEPT ![self] = IF taken3 THEN applied1 ELSE @]
                               /\ log' = [log EXCEPT ![self] = (k.n :> k.batch) @@ @]
                               /\ executed' = [executed EXCEPT ![self] = folded.executed]
                               /\ history' = [history EXCEPT ![self] = folded.history]
                               /\ answered_' = folded.answered_
                               /\ attachedRequestByForward' = {citation4 \in attachedRequestByForward :
                                                                 \/ citation4.via.by # self
                                                                 \/ citation4.via \notin retiring2}
                               /\ citedRequestByForward' = {citation3 \in citedRequestByForward
                                                                          \ lost2 :
                                                              \/ citation3.via.by # self
                                                              \/ citation3.via \notin retiring2}
                               /\ citedRequestByPrepare' = citedRequestByPrepare \ lost
                               /\ knownCommit' = [knownCommit EXCEPT ![self] = heldCommit]
                               /\ knownRequest' = [knownRequest EXCEPT ![self] = {stm4 \in @ :
                                                                                    ~(stm4.rec.stamp
                                                                                      <= last12[stm4.rec.client])}]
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
                               /\ retiredCheckpoint' = (IF taken3
                                                        THEN Republished(retiredCheckpoint,
                                                                         [by |-> self,
                                                                          to |-> R,
                                                                          aud |-> {},
                                                                          rec |-> [n |-> applied1,
                                                                                   app |-> snapshot(folded.history),
                                                                                   last |-> last12,
                                                                                   answers |-> answers1,
                                                                                   unsaved |-> 0]])
                                                        ELSE retiredCheckpoint)
                               /\ retiredForward' = retiredForward
                                                    \cup {[at |-> self, stm |-> stm5]
                                                            : stm5 \in retiring2}
                               /\ retiredReply' = folded.retiredReply
                                                  \cup {[at |-> self, stm |-> stm7]
                                                          : stm7 \in retiring3}
                               /\ retiredRequest' = retiredRequest
                                                    \cup {[at |-> self, stm |-> stm]
                                                            : stm \in retiring}
                               /\ spentRequestByForward' = {citation5 \in spentRequestByForward
                                                                          \cup lost2 :
                                                              \/ citation5.via.by # self
                                                              \/ citation5.via \notin retiring2}
                               /\ spentRequestByPrepare' = spentRequestByPrepare \cup lost
                               /\ executeAnswers' = folded.executeAnswers
                               /\ UNCHANGED <<byz, externs, reserved, limit, answered, open, asked,
                                              accepted, started_Client, calls_submit, knownReply,
                                              view, active, locked, voted, votes, prepared,
                                              suspected, yielded, followed, queue, queued,
                                              forwarded, stable, floor, horizon, calls_transfer,
                                              fired_Enqueue, fired_Prepared, fired_Transfer,
                                              fired_ForwardRequest, fired_Leave, fired_LeaveYielded,
                                              fired_AnnounceNewView, fired_EnterNewView,
                                              knownPrepare, knownCheckpoint, knownStable,
                                              knownSuspect, knownYield, knownViewChange,
                                              knownNewView, retiredPrepare, retiredCommit,
                                              retiredStable, retiredSuspect, retiredYield,
                                              retiredViewChange, retiredNewView,
                                              attachedRequestByPrepare, citedPrepareByViewChange,
                                              attachedPrepareByViewChange, spentPrepareByViewChange,
                                              citedViewChangeByNewView, attachedViewChangeByNewView,
                                              spentViewChangeByNewView, citedPrepareByPrepare,
                                              attachedPrepareByPrepare, spentPrepareByPrepare,
                                              publishedRequest, publishedForward, publishedPrepare,
                                              publishedCommit, publishedStable, publishedSuspect,
                                              publishedYield, publishedViewChange,
                                              publishedNewView>>
  /\ Advance

\* Vouches for a checkpoint that only others took: f of them may withhold it from the remaining replicas.
Stabilise(self) ==  \* PbftService2.mommie:334
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
  /\ self \notin byz
  /\ IsPositive(2 * f + 1) = TRUE
  /\ \E k \in UNION {SentCheckpoint(self, by) : by \in Decisive(R, 2 * f + 1)} :
       \E quorum \in {some \in SUBSET {by \in R : k \in SentCheckpoint(self, by)} :
                        Cardinality(some) = 2 * f + 1} :
         \E used \in Product([by \in quorum |-> UsesCheckpoint(self, by, TRUE, {}, k)]) :
           LET heldCheckpoint == knownCheckpoint[self] \cup {used[by] : by \in quorum}
           IN  /\ k.n > stable[self]
               /\ k.n >= floor[self]
               /\ k.n <= applied[self]
               /\ LET taken == k.n # saved[self]
                      n_2 == k.n
                      retiring ==
                        {stm2 \in publishedPrepare :
                           /\ \/ stm2.by = self
                              \/ /\ self \in stm2.to
                                 /\ [by |-> stm2.by,
                                     mine |-> TRUE,
                                     aud |-> stm2.aud,
                                     rec |-> stm2.rec]
                                    \in knownPrepare[self]
                           /\ stm2.rec.n <= n_2}
                      gone == {stm3 \in knownPrepare[self] : stm3.rec.n <= n_2}
                      lost ==
                        {citation7 \in attachedPrepareByViewChange :
                           /\ citation7.to = self
                           /\ \/ citation7.stm \in gone
                              \/ /\ citation7.stm.by \in byz
                                 /\ [citation7.stm EXCEPT !.mine = TRUE] \in gone}
                      lost2 ==
                        {citation8 \in {citation5 \in attachedPrepareByPrepare :
                                          citation5.via.by # self \/ citation5.via \notin retiring} :
                           /\ citation8.to = self
                           /\ \/ citation8.stm \in gone
                              \/ /\ citation8.stm.by \in byz
                                 /\ [citation8.stm EXCEPT !.mine = TRUE] \in gone}
                      retiring2 ==
                        {stm6 \in publishedCommit :
                           (stm6.by = self \/ self \in stm6.to) /\ stm6.rec.n <= n_2}
                      retiring3 ==
                        {stm9 \in publishedCheckpoint :
                           (stm9.by = self \/ self \in stm9.to) /\ stm9.rec.n < n_2}
                      retiring4 ==
                        {stm12 \in publishedStable :
                           (stm12.by = self \/ self \in stm12.to) /\ stm12.rec.n < n_2}
                  IN  /\ voted' = [voted EXCEPT ![self] = Max({@, k.n})]
                      /\ prepared' = [prepared EXCEPT ![self] = [n \in {n \in DOMAIN @ : n > k.n} |->
                                                                   @[n]]
                                                                @@ <<>>]
                      /\ stable' = [stable EXCEPT ![self] = k.n]
                      /\ floor' = [floor EXCEPT ![self] = Max({@, n_2})]
                      /\ horizon' = [horizon EXCEPT ![self] = Max({@, n_2})]
                      /\ attachedPrepareByPrepare' = {citation5 \in attachedPrepareByPrepare :
                                                        \/ citation5.via.by # self
                                                        \/ citation5.via \notin retiring}
                      /\ attachedRequestByPrepare' = {citation2 \in attachedRequestByPrepare :
                                                        \/ citation2.via.by # self
                                                        \/ citation2.via \notin retiring}
                      /\ citedPrepareByPrepare' = {citation4 \in citedPrepareByPrepare :
                                                     \/ citation4.via.by # self
                                                     \/ citation4.via \notin retiring}
                                                  \ lost2
                      /\ citedRequestByPrepare' = {citation \in citedRequestByPrepare :
                                                     \/ citation.via.by # self
                                                     \/ citation.via \notin retiring}
                      /\ citedPrepareByViewChange' = citedPrepareByViewChange \ lost
                      /\ knownCheckpoint' = [[knownCheckpoint EXCEPT ![self] = heldCheckpoint] EXCEPT ![self] = {stm10 \in @ :
                                                                                                                   ~(stm10.rec.n
                                                                                                                     < n_2)}]
                      /\ knownCommit' = [knownCommit EXCEPT ![self] = {stm7 \in @ :
                                                                         ~(stm7.rec.n <= n_2)}]
                      /\ knownPrepare' = [knownPrepare EXCEPT ![self] = {stm4 \in @ :
                                                                           ~(stm4.rec.n <= n_2)}]
                      /\ knownStable' = [knownStable EXCEPT ![self] = {stm13 \in @ :
                                                                         ~(stm13.rec.n < n_2)}]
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
                                            \cup {[by |-> self,
                                                   to |-> R,
                                                   aud |-> {},
                                                   rec |-> [n |-> k.n]]}
                      /\ retiredCheckpoint' = (IF taken
                                               THEN Republished(retiredCheckpoint,
                                                                [by |-> self,
                                                                 to |-> R,
                                                                 aud |-> {},
                                                                 rec |-> [n |-> k.n,
                                                                          app |-> k.app,
                                                                          last |-> k.last,
                                                                          answers |-> k.answers,
                                                                          unsaved |-> k.unsaved]])
                                               ELSE retiredCheckpoint)
                                              \cup {[at |-> self, stm |-> stm8]
                                                      : stm8 \in retiring3}
                      /\ retiredCommit' = retiredCommit
                                          \cup {[at |-> self, stm |-> stm5] : stm5 \in retiring2}
                      /\ retiredPrepare' = retiredPrepare
                                           \cup {[at |-> self, stm |-> stm] : stm \in retiring}
                      /\ retiredStable' = Republished(retiredStable,
                                                      [by |-> self,
                                                       to |-> R,
                                                       aud |-> {},
                                                       rec |-> [n |-> k.n]])
                                          \cup {[at |-> self, stm |-> stm11] : stm11 \in retiring4}
                      /\ spentPrepareByPrepare' = {citation6 \in spentPrepareByPrepare :
                                                     \/ citation6.via.by # self
                                                     \/ citation6.via \notin retiring}
                                                  \cup lost2
                      /\ spentRequestByPrepare' = {citation3 \in spentRequestByPrepare :
                                                     \/ citation3.via.by # self
                                                     \/ citation3.via \notin retiring}
                      /\ spentPrepareByViewChange' = spentPrepareByViewChange \cup lost
                      /\ UNCHANGED <<byz, externs, executeAnswers, reserved, limit, answered, open,
                                     asked, accepted, started_Client, calls_submit, knownReply,
                                     view, active, locked, votes, suspected, backoff, yielded,
                                     followed, queue, queued, forwarded, applied, last, answers,
                                     unsaved, saved, log, executed, history, answered_,
                                     calls_transfer, fired_Enqueue, fired_Prepared, fired_Execute,
                                     fired_Transfer, fired_ForwardRequest, fired_Leave,
                                     fired_LeaveYielded, fired_AnnounceNewView, fired_EnterNewView,
                                     knownRequest, knownSuspect, knownYield, knownViewChange,
                                     knownNewView, retiredRequest, retiredReply, retiredForward,
                                     retiredSuspect, retiredYield, retiredViewChange,
                                     retiredNewView, citedRequestByForward,
                                     attachedRequestByForward, spentRequestByForward,
                                     attachedPrepareByViewChange, citedViewChangeByNewView,
                                     attachedViewChangeByNewView, spentViewChangeByNewView,
                                     publishedRequest, publishedReply, publishedForward,
                                     publishedPrepare, publishedCommit, publishedSuspect,
                                     publishedYield, publishedViewChange, publishedNewView>>
  /\ Advance

\* Answers the requests that it skips, and vouches for the checkpoint, which may need that to become stable.
Transfer(self) ==  \* PbftService2.mommie:347
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
  /\ self \notin byz
  /\ IsPositive(f + 1) = TRUE
  /\ \E k \in UNION {SentCheckpoint(self, by) : by \in Decisive(R, f + 1)} :
       \E quorum \in {some \in SUBSET {by \in R : k \in SentCheckpoint(self, by)} :
                        Cardinality(some) = f + 1} :
         \E used \in Product([by \in quorum |-> UsesCheckpoint(self, by, TRUE, {}, k)]) :
           /\ <<k>> \notin fired_Transfer[self]
           /\ LET heldCheckpoint == knownCheckpoint[self] \cup {used[by] : by \in quorum}
              IN  /\ k.n > stable[self]
                  /\ k.n >= floor[self]
                  /\ LET taken == k.n > applied[self]
                         members == DOMAIN k.answers
                         folded ==
                           LET each[rest \in SUBSET members] ==
                                 IF rest = {}
                                 THEN [publishedReply |-> publishedReply,
                                       retiredReply |-> retiredReply]
                                 ELSE LET c == CHOOSE member \in rest : TRUE
                                          before == each[rest \ {c}]
                                      IN  LET taken3 == k.last[c] > last[self][c]
                                          IN  [publishedReply |-> IF taken3
                                                                  THEN before.publishedReply
                                                                       \cup {[by |-> self,
                                                                              to |-> {c},
                                                                              aud |-> {},
                                                                              rec |-> [client |-> c,
                                                                                       stamp |-> k.last[c],
                                                                                       res |-> k.answers[c]]]}
                                                                  ELSE before.publishedReply,
                                               retiredReply |-> IF taken3
                                                                THEN Republished(before.retiredReply,
                                                                                 [by |-> self,
                                                                                  to |-> {c},
                                                                                  aud |-> {},
                                                                                  rec |-> [client |-> c,
                                                                                           stamp |-> k.last[c],
                                                                                           res |-> k.answers[c]]])
                                                                ELSE before.retiredReply]
                           IN  each[members]
                         last1 == [c \in C |-> Max({last[self][c], Get(k.last, c, 0)})] @@ <<>>
                         retiring ==
                           {stm2 \in publishedRequest :
                              /\ \/ stm2.by = self
                                 \/ /\ self \in stm2.to
                                    /\ [by |-> stm2.by,
                                        mine |-> TRUE,
                                        aud |-> stm2.aud,
                                        rec |-> stm2.rec]
                                       \in knownRequest[self]
                              /\ stm2.rec.stamp <= last1[stm2.rec.client]}
                         gone ==
                           {stm3 \in knownRequest[self] : stm3.rec.stamp <= last1[stm3.rec.client]}
                         lost ==
                           {citation \in attachedRequestByPrepare :
                              /\ citation.to = self
                              /\ \/ citation.stm \in gone
                                 \/ /\ citation.stm.by \in byz
                                    /\ [citation.stm EXCEPT !.mine = TRUE] \in gone}
                         lost2 ==
                           {citation2 \in attachedRequestByForward :
                              /\ citation2.to = self
                              /\ \/ citation2.stm \in gone
                                 \/ /\ citation2.stm.by \in byz
                                    /\ [citation2.stm EXCEPT !.mine = TRUE] \in gone}
                         retiring2 ==
                           {stm6 \in publishedForward :
                              stm6.by = self /\ stm6.rec.stamp <= last1[stm6.rec.client]}
                         retiring3 ==
                           {stm8 \in publishedReply :
                              /\ stm8.by = self
                              /\ stm8.by = self
                              /\ stm8.rec.stamp < last1[stm8.rec.client]}
                         history1 == restore(k.app)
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
                         /\ attachedRequestByForward' = (IF taken
                                                         THEN {citation4 \in attachedRequestByForward :
                                                                 \/ citation4.via.by # self
                                                                 \/ citation4.via \notin retiring2}
                                                         ELSE attachedRequestByForward)
                         /\ citedRequestByForward' = (IF taken
                                                      THEN {citation3 \in citedRequestByForward
                                                                          \ lost2 :
                                                              \/ citation3.via.by # self
                                                              \/ citation3.via \notin retiring2}
                                                      ELSE citedRequestByForward)
                         /\ citedRequestByPrepare' = (IF taken
                                                      THEN citedRequestByPrepare \ lost
                                                      ELSE citedRequestByPrepare)
                         /\ knownCheckpoint' = [knownCheckpoint EXCEPT ![self] = heldCheckpoint]
                         /\ knownRequest' = (IF taken
                                             THEN [knownRequest EXCEPT ![self] = {stm4 \in @ :
                                                                                    ~(stm4.rec.stamp
                                                                                      <= last1[stm4.rec.client])}]
                                             ELSE knownRequest)
                         /\ publishedCheckpoint' = publishedCheckpoint
                                                   \cup {[by |-> self,
                                                          to |-> R,
                                                          aud |-> {},
                                                          rec |-> [n |-> k.n,
                                                                   app |-> k.app,
                                                                   last |-> k.last,
                                                                   answers |-> k.answers,
                                                                   unsaved |-> k.unsaved]]}
                         /\ publishedReply' = (IF taken
                                               THEN folded.publishedReply
                                               ELSE publishedReply)
                         /\ retiredCheckpoint' = Republished(retiredCheckpoint,
                                                             [by |-> self,
                                                              to |-> R,
                                                              aud |-> {},
                                                              rec |-> [n |-> k.n,
                                                                       app |-> k.app,
                                                                       last |-> k.last,
                                                                       answers |-> k.answers,
                                                                       unsaved |-> k.unsaved]])
                         /\ retiredForward' = (IF taken
                                               THEN retiredForward
                                                    \cup {[at |-> self, stm |-> stm5]
                                                            : stm5 \in retiring2}
                                               ELSE retiredForward)
                         /\ retiredReply' = (IF taken
                                             THEN folded.retiredReply
                                                  \cup {[at |-> self, stm |-> stm7]
                                                          : stm7 \in retiring3}
                                             ELSE retiredReply)
                         /\ retiredRequest' = (IF taken
                                               THEN retiredRequest
                                                    \cup {[at |-> self, stm |-> stm]
                                                            : stm \in retiring}
                                               ELSE retiredRequest)
                         /\ spentRequestByForward' = (IF taken
                                                      THEN {citation5 \in spentRequestByForward
                                                                          \cup lost2 :
                                                              \/ citation5.via.by # self
                                                              \/ citation5.via \notin retiring2}
                                                      ELSE spentRequestByForward)
                         /\ spentRequestByPrepare' = (IF taken
                                                      THEN spentRequestByPrepare \cup lost
                                                      ELSE spentRequestByPrepare)
                         /\ UNCHANGED <<byz, externs, executeAnswers, reserved, limit, answered,
                                        open, asked, accepted, started_Client, calls_submit,
                                        knownReply, view, active, locked, voted, votes, prepared,
                                        suspected, backoff, yielded, followed, queue, queued,
                                        forwarded, saved, stable, floor, horizon, log, executed,
                                        calls_transfer, fired_Enqueue, fired_Prepared,
                                        fired_Execute, fired_ForwardRequest, fired_Leave,
                                        fired_LeaveYielded, fired_AnnounceNewView,
                                        fired_EnterNewView, knownPrepare, knownCommit, knownStable,
                                        knownSuspect, knownYield, knownViewChange, knownNewView,
                                        retiredPrepare, retiredCommit, retiredStable,
                                        retiredSuspect, retiredYield, retiredViewChange,
                                        retiredNewView, attachedRequestByPrepare,
                                        citedPrepareByViewChange, attachedPrepareByViewChange,
                                        spentPrepareByViewChange, citedViewChangeByNewView,
                                        attachedViewChangeByNewView, spentViewChangeByNewView,
                                        citedPrepareByPrepare, attachedPrepareByPrepare,
                                        spentPrepareByPrepare, publishedRequest, publishedForward,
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
       \E used \in Product([by \in quorum |->
                              UNION {UsesStable(self, by, TRUE, {}, rec)
                                       : rec \in {rec \in SentStable(self, by) :
                                                    rec.n > horizon[self] /\ rec.n > applied[self]}}]) :
         LET ns == [by \in quorum |-> used[by].rec.n]
         IN  \E h \in {horizon[self]} :
               LET heldStable == knownStable[self] \cup {used[by] : by \in quorum}
               IN  /\ horizon' = [horizon EXCEPT ![self] = Max({h + 1,
                                                                Min({ns[i] : i \in DOMAIN ns})})]
                   /\ knownStable' = [knownStable EXCEPT ![self] = heldStable]
                   /\ UNCHANGED <<byz, externs, executeAnswers, reserved, limit, answered, open,
                                  asked, accepted, started_Client, calls_submit, knownReply, view,
                                  active, locked, voted, votes, prepared, suspected, backoff,
                                  yielded, followed, queue, queued, forwarded, applied, last,
                                  answers, unsaved, saved, stable, floor, log, executed, history,
                                  answered_, calls_transfer, fired_Enqueue, fired_Prepared,
                                  fired_Execute, fired_Transfer, fired_ForwardRequest, fired_Leave,
                                  fired_LeaveYielded, fired_AnnounceNewView, fired_EnterNewView,
                                  knownRequest, knownPrepare, knownCommit, knownCheckpoint,
                                  knownSuspect, knownYield, knownViewChange, knownNewView,
                                  retiredRequest, retiredReply, retiredForward, retiredPrepare,
                                  retiredCommit, retiredCheckpoint, retiredStable, retiredSuspect,
                                  retiredYield, retiredViewChange, retiredNewView,
                                  citedRequestByPrepare, attachedRequestByPrepare,
                                  spentRequestByPrepare, citedRequestByForward,
                                  attachedRequestByForward, spentRequestByForward,
                                  citedPrepareByViewChange, attachedPrepareByViewChange,
                                  spentPrepareByViewChange, citedViewChangeByNewView,
                                  attachedViewChangeByNewView, spentViewChangeByNewView,
                                  citedPrepareByPrepare, attachedPrepareByPrepare,
                                  spentPrepareByPrepare, publishedRequest, publishedReply,
                                  publishedForward, publishedPrepare, publishedCommit,
                                  publishedCheckpoint, publishedStable, publishedSuspect,
                                  publishedYield, publishedViewChange, publishedNewView>>
  /\ Advance

\* Slots that cannot be executed yet would fill their issuers' quotas and shut out the checkpoint that replaces them.
DropBacklog(self) ==  \* PbftService2.mommie:372
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
  /\ self \notin byz
  /\ \E n \in {floor[self]} :
       /\ horizon[self] > n
       /\ horizon[self] > applied[self]
       /\ LET n_2 == Max({n + 1, horizon[self]})
              retiring ==
                {stm2 \in publishedPrepare :
                   /\ \/ stm2.by = self
                      \/ /\ self \in stm2.to
                         /\ [by |-> stm2.by, mine |-> TRUE, aud |-> stm2.aud, rec |-> stm2.rec]
                            \in knownPrepare[self]
                   /\ stm2.rec.n <= n_2}
              gone == {stm3 \in knownPrepare[self] : stm3.rec.n <= n_2}
              lost ==
                {citation7 \in attachedPrepareByViewChange :
                   /\ citation7.to = self
                   /\ \/ citation7.stm \in gone
                      \/ citation7.stm.by \in byz /\ [citation7.stm EXCEPT !.mine = TRUE] \in gone}
              lost2 ==
                {citation8 \in {citation5 \in attachedPrepareByPrepare :
                                  citation5.via.by # self \/ citation5.via \notin retiring} :
                   /\ citation8.to = self
                   /\ \/ citation8.stm \in gone
                      \/ citation8.stm.by \in byz /\ [citation8.stm EXCEPT !.mine = TRUE] \in gone}
              retiring2 ==
                {stm6 \in publishedCommit :
                   (stm6.by = self \/ self \in stm6.to) /\ stm6.rec.n <= n_2}
              retiring3 ==
                {stm9 \in publishedCheckpoint :
                   (stm9.by = self \/ self \in stm9.to) /\ stm9.rec.n < n_2}
              retiring4 ==
                {stm12 \in publishedStable :
                   (stm12.by = self \/ self \in stm12.to) /\ stm12.rec.n < n_2}
          IN  /\ floor' = [floor EXCEPT ![self] = Max({@, n_2})]
              /\ horizon' = [horizon EXCEPT ![self] = Max({@, n_2})]
              /\ attachedPrepareByPrepare' = {citation5 \in attachedPrepareByPrepare :
                                                \/ citation5.via.by # self
                                                \/ citation5.via \notin retiring}
              /\ attachedRequestByPrepare' = {citation2 \in attachedRequestByPrepare :
                                                \/ citation2.via.by # self
                                                \/ citation2.via \notin retiring}
              /\ citedPrepareByPrepare' = {citation4 \in citedPrepareByPrepare :
                                             \/ citation4.via.by # self
                                             \/ citation4.via \notin retiring}
                                          \ lost2
              /\ citedRequestByPrepare' = {citation \in citedRequestByPrepare :
                                             citation.via.by # self \/ citation.via \notin retiring}
              /\ citedPrepareByViewChange' = citedPrepareByViewChange \ lost
              /\ knownCheckpoint' = [knownCheckpoint EXCEPT ![self] = {stm10 \in @ :
                                                                         ~(stm10.rec.n < n_2)}]
              /\ knownCommit' = [knownCommit EXCEPT ![self] = {stm7 \in @ : ~(stm7.rec.n <= n_2)}]
              /\ knownPrepare' = [knownPrepare EXCEPT ![self] = {stm4 \in @ : ~(stm4.rec.n <= n_2)}]
              /\ knownStable' = [knownStable EXCEPT ![self] = {stm13 \in @ : ~(stm13.rec.n < n_2)}]
              /\ retiredCheckpoint' = retiredCheckpoint
                                      \cup {[at |-> self, stm |-> stm8] : stm8 \in retiring3}
              /\ retiredCommit' = retiredCommit
                                  \cup {[at |-> self, stm |-> stm5] : stm5 \in retiring2}
              /\ retiredPrepare' = retiredPrepare
                                   \cup {[at |-> self, stm |-> stm] : stm \in retiring}
              /\ retiredStable' = retiredStable
                                  \cup {[at |-> self, stm |-> stm11] : stm11 \in retiring4}
              /\ spentPrepareByPrepare' = {citation6 \in spentPrepareByPrepare :
                                             \/ citation6.via.by # self
                                             \/ citation6.via \notin retiring}
                                          \cup lost2
              /\ spentRequestByPrepare' = {citation3 \in spentRequestByPrepare :
                                             \/ citation3.via.by # self
                                             \/ citation3.via \notin retiring}
              /\ spentPrepareByViewChange' = spentPrepareByViewChange \cup lost
              /\ UNCHANGED <<byz, externs, executeAnswers, reserved, limit, answered, open, asked,
                             accepted, started_Client, calls_submit, knownReply, view, active,
                             locked, voted, votes, prepared, suspected, backoff, yielded, followed,
                             queue, queued, forwarded, applied, last, answers, unsaved, saved,
                             stable, log, executed, history, answered_, calls_transfer,
                             fired_Enqueue, fired_Prepared, fired_Execute, fired_Transfer,
                             fired_ForwardRequest, fired_Leave, fired_LeaveYielded,
                             fired_AnnounceNewView, fired_EnterNewView, knownRequest, knownSuspect,
                             knownYield, knownViewChange, knownNewView, retiredRequest,
                             retiredReply, retiredForward, retiredSuspect, retiredYield,
                             retiredViewChange, retiredNewView, citedRequestByForward,
                             attachedRequestByForward, spentRequestByForward,
                             attachedPrepareByViewChange, citedViewChangeByNewView,
                             attachedViewChangeByNewView, spentViewChangeByNewView,
                             publishedRequest, publishedReply, publishedForward, publishedPrepare,
                             publishedCommit, publishedCheckpoint, publishedStable,
                             publishedSuspect, publishedYield, publishedViewChange,
                             publishedNewView>>
  /\ Advance

\* One request of a client at a time is enough to keep the primary busy with that client.
ForwardRequest(self) ==  \* PbftService2.mommie:381
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
  /\ self \notin byz
  /\ \E c \in C :
       \E q \in {stm.rec : stm \in {stm \in knownRequest[self] : stm.by = c /\ Covers(stm.aud, R)}} :
         /\ q.client = c
         /\ \E v \in {view[self]} :
              /\ <<c, q, v>> \notin fired_ForwardRequest[self]
              /\ q.stamp > last[self][c]
              /\ primary(v) # self
              /\ q.stamp > Get(forwarded[self], c, 0)
              /\ Get(forwarded[self], c, 0) <= last[self][c]
              /\ LET carrier ==
                       [by |-> self,
                        to |-> {primary(v)},
                        aud |-> {},
                        rec |-> [v |-> v, client |-> c, stamp |-> q.stamp]]
                     citingRequest ==
                       CitationsOfRequest(carrier,
                                          {stm2 \in CitableRequest(self, knownRequest[self]) :
                                             stm2.by = c /\ Covers(stm2.aud, R) /\ stm2.rec = q})
                 IN  /\ fired_ForwardRequest' = [fired_ForwardRequest EXCEPT ![self] = @
                                                                                       \cup {<<c, q,
                                                                                               v>>}]
                     /\ forwarded' = [forwarded EXCEPT ![self] = (c :> q.stamp) @@ @]
                     /\ attachedRequestByForward' = attachedRequestByForward \cup citingRequest
                     /\ citedRequestByForward' = {citation \in citedRequestByForward :
                                                    citation.via # carrier}
                                                 \cup (citingRequest \ spentRequestByForward)
                     /\ publishedForward' = publishedForward
                                            \cup {[by |-> self,
                                                   to |-> {primary(v)},
                                                   aud |-> {},
                                                   rec |-> [v |-> v,
                                                            client |-> c,
                                                            stamp |-> q.stamp]]}
                     /\ retiredForward' = Republished(retiredForward,
                                                      [by |-> self,
                                                       to |-> {primary(v)},
                                                       aud |-> {},
                                                       rec |-> [v |-> v,
                                                                client |-> c,
                                                                stamp |-> q.stamp]])
                     /\ UNCHANGED <<byz, externs, executeAnswers, reserved, limit, answered, open,
                                    asked, accepted, started_Client, calls_submit, knownReply, view,
                                    active, locked, voted, votes, prepared, suspected, backoff,
                                    yielded, followed, queue, queued, applied, last, answers,
                                    unsaved, saved, stable, floor, horizon, log, executed, history,
                                    answered_, calls_transfer, fired_Enqueue, fired_Prepared,
                                    fired_Execute, fired_Transfer, fired_Leave, fired_LeaveYielded,
                                    fired_AnnounceNewView, fired_EnterNewView, knownRequest,
                                    knownPrepare, knownCommit, knownCheckpoint, knownStable,
                                    knownSuspect, knownYield, knownViewChange, knownNewView,
                                    retiredRequest, retiredReply, retiredPrepare, retiredCommit,
                                    retiredCheckpoint, retiredStable, retiredSuspect, retiredYield,
                                    retiredViewChange, retiredNewView, citedRequestByPrepare,
                                    attachedRequestByPrepare, spentRequestByPrepare,
                                    spentRequestByForward, citedPrepareByViewChange,
                                    attachedPrepareByViewChange, spentPrepareByViewChange,
                                    citedViewChangeByNewView, attachedViewChangeByNewView,
                                    spentViewChangeByNewView, citedPrepareByPrepare,
                                    attachedPrepareByPrepare, spentPrepareByPrepare,
                                    publishedRequest, publishedReply, publishedPrepare,
                                    publishedCommit, publishedCheckpoint, publishedStable,
                                    publishedSuspect, publishedYield, publishedViewChange,
                                    publishedNewView>>
  /\ Advance

\* Executing any request of the client restarts the timer. Otherwise a Byzantine client could depose an honest
\* primary, by feeding it low stamps while the backups wait for a high one.
RequestTimeout(self) ==  \* PbftService2.mommie:393
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
  /\ self \notin byz
  /\ \E c \in C :
       \E q \in {stm.rec : stm \in {stm \in knownRequest[self] : stm.by = c /\ Covers(stm.aud, R)}} :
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
                     /\ retiredCheckpoint' = (IF taken
                                              THEN Republished(retiredCheckpoint,
                                                               [by |-> self,
                                                                to |-> R,
                                                                aud |-> {},
                                                                rec |-> [n |-> applied[self],
                                                                         app |-> snapshot(history[self]),
                                                                         last |-> last[self],
                                                                         answers |-> answers[self],
                                                                         unsaved |-> unsaved[self]]])
                                              ELSE retiredCheckpoint)
                     /\ retiredSuspect' = Republished(retiredSuspect,
                                                      [by |-> self,
                                                       to |-> R,
                                                       aud |-> {},
                                                       rec |-> [v |-> v_2]])
                     /\ UNCHANGED <<byz, externs, executeAnswers, reserved, limit, answered, open,
                                    asked, accepted, started_Client, calls_submit, knownReply, view,
                                    active, locked, voted, votes, prepared, backoff, yielded,
                                    followed, queue, queued, forwarded, applied, last, answers,
                                    unsaved, stable, floor, horizon, log, executed, history,
                                    answered_, calls_transfer, fired_Enqueue, fired_Prepared,
                                    fired_Execute, fired_Transfer, fired_ForwardRequest,
                                    fired_Leave, fired_LeaveYielded, fired_AnnounceNewView,
                                    fired_EnterNewView, knownRequest, knownPrepare, knownCommit,
                                    knownCheckpoint, knownStable, knownSuspect, knownYield,
                                    knownViewChange, knownNewView, retiredRequest, retiredReply,
                                    retiredForward, retiredPrepare, retiredCommit, retiredStable,
                                    retiredYield, retiredViewChange, retiredNewView,
                                    citedRequestByPrepare, attachedRequestByPrepare,
                                    spentRequestByPrepare, citedRequestByForward,
                                    attachedRequestByForward, spentRequestByForward,
                                    citedPrepareByViewChange, attachedPrepareByViewChange,
                                    spentPrepareByViewChange, citedViewChangeByNewView,
                                    attachedViewChangeByNewView, spentViewChangeByNewView,
                                    citedPrepareByPrepare, attachedPrepareByPrepare,
                                    spentPrepareByPrepare, publishedRequest, publishedReply,
                                    publishedForward, publishedPrepare, publishedCommit,
                                    publishedStable, publishedYield, publishedViewChange,
                                    publishedNewView>>
  /\ Advance

\* A slot that this replica voted for must execute, even if its client has stopped asking.
SlotTimeout(self) ==  \* PbftService2.mommie:405
  /\ (stage = 0 \/ <<stage, self>> \in {<<10, r3>>, <<11, r4>>}) = TRUE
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
              /\ retiredCheckpoint' = (IF taken
                                       THEN Republished(retiredCheckpoint,
                                                        [by |-> self,
                                                         to |-> R,
                                                         aud |-> {},
                                                         rec |-> [n |-> applied[self],
                                                                  app |-> snapshot(history[self]),
                                                                  last |-> last[self],
                                                                  answers |-> answers[self],
                                                                  unsaved |-> unsaved[self]]])
                                       ELSE retiredCheckpoint)
              /\ retiredSuspect' = Republished(retiredSuspect,
                                               [by |-> self,
                                                to |-> R,
                                                aud |-> {},
                                                rec |-> [v |-> v_2]])
              /\ UNCHANGED <<byz, externs, executeAnswers, reserved, limit, answered, open, asked,
                             accepted, started_Client, calls_submit, knownReply, view, active,
                             locked, voted, votes, prepared, backoff, yielded, followed, queue,
                             queued, forwarded, applied, last, answers, unsaved, stable, floor,
                             horizon, log, executed, history, answered_, calls_transfer,
                             fired_Enqueue, fired_Prepared, fired_Execute, fired_Transfer,
                             fired_ForwardRequest, fired_Leave, fired_LeaveYielded,
                             fired_AnnounceNewView, fired_EnterNewView, knownRequest, knownPrepare,
                             knownCommit, knownCheckpoint, knownStable, knownSuspect, knownYield,
                             knownViewChange, knownNewView, retiredRequest, retiredReply,
                             retiredForward, retiredPrepare, retiredCommit, retiredStable,
                             retiredYield, retiredViewChange, retiredNewView, citedRequestByPrepare,
                             attachedRequestByPrepare, spentRequestByPrepare, citedRequestByForward,
                             attachedRequestByForward, spentRequestByForward,
                             citedPrepareByViewChange, attachedPrepareByViewChange,
                             spentPrepareByViewChange, citedViewChangeByNewView,
                             attachedViewChangeByNewView, spentViewChangeByNewView,
                             citedPrepareByPrepare, attachedPrepareByPrepare, spentPrepareByPrepare,
                             publishedRequest, publishedReply, publishedForward, publishedPrepare,
                             publishedCommit, publishedStable, publishedYield, publishedViewChange,
                             publishedNewView>>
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
              /\ retiredCheckpoint' = (IF taken
                                       THEN Republished(retiredCheckpoint,
                                                        [by |-> self,
                                                         to |-> R,
                                                         aud |-> {},
                                                         rec |-> [n |-> applied[self],
                                                                  app |-> snapshot(history[self]),
                                                                  last |-> last[self],
                                                                  answers |-> answers[self],
                                                                  unsaved |-> unsaved[self]]])
                                       ELSE retiredCheckpoint)
              /\ retiredSuspect' = Republished(retiredSuspect,
                                               [by |-> self,
                                                to |-> R,
                                                aud |-> {},
                                                rec |-> [v |-> v_2]])
              /\ UNCHANGED <<byz, externs, executeAnswers, reserved, limit, answered, open, asked,
                             accepted, started_Client, calls_submit, knownReply, view, active,
                             locked, voted, votes, prepared, backoff, yielded, followed, queue,
                             queued, forwarded, applied, last, answers, unsaved, stable, floor,
                             horizon, log, executed, history, answered_, calls_transfer,
                             fired_Enqueue, fired_Prepared, fired_Execute, fired_Transfer,
                             fired_ForwardRequest, fired_Leave, fired_LeaveYielded,
                             fired_AnnounceNewView, fired_EnterNewView, knownRequest, knownPrepare,
                             knownCommit, knownCheckpoint, knownStable, knownSuspect, knownYield,
                             knownViewChange, knownNewView, retiredRequest, retiredReply,
                             retiredForward, retiredPrepare, retiredCommit, retiredStable,
                             retiredYield, retiredViewChange, retiredNewView, citedRequestByPrepare,
                             attachedRequestByPrepare, spentRequestByPrepare, citedRequestByForward,
                             attachedRequestByForward, spentRequestByForward,
                             citedPrepareByViewChange, attachedPrepareByViewChange,
                             spentPrepareByViewChange, citedViewChangeByNewView,
                             attachedViewChangeByNewView, spentViewChangeByNewView,
                             citedPrepareByPrepare, attachedPrepareByPrepare, spentPrepareByPrepare,
                             publishedRequest, publishedReply, publishedForward, publishedPrepare,
                             publishedCommit, publishedStable, publishedYield, publishedViewChange,
                             publishedNewView>>
  /\ Advance

\* An honest replica is in view s.v. Others may need this one's suspicion of the view before to get there.
Echo(self) ==  \* PbftService2.mommie:425
  /\ (stage = 0 \/ <<stage, self>> \in {<<12, r2>>}) = TRUE
  /\ self \notin byz
  /\ IsPositive(f + 1) = TRUE
  /\ \E s \in UNION {SentSuspect(self, by) : by \in Decisive(R, f + 1)} :
       \E quorum \in {some \in SUBSET {by \in R : s \in SentSuspect(self, by)} :
                        Cardinality(some) = f + 1} :
         \E used \in Product([by \in quorum |-> UsesSuspect(self, by, TRUE, {}, s)]) :
           LET heldSuspect == knownSuspect[self] \cup {used[by] : by \in quorum}
           IN  /\ s.v > suspected[self]
               /\ LET taken == s.v > view[self]
                      v == s.v
                      taken2 == applied[self] > stable[self]
                  IN  /\ suspected' = [suspected EXCEPT ![self] = s.v]
                      /\ saved' = [saved EXCEPT ![self] = IF taken2 THEN applied[self] ELSE @]
                      /\ knownSuspect' = [knownSuspect EXCEPT ![self] = heldSuspect]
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
                                             \cup {[by |-> self,
                                                    to |-> R,
                                                    aud |-> {},
                                                    rec |-> [v |-> v]]}
                      /\ retiredCheckpoint' = (IF taken2
                                               THEN Republished(retiredCheckpoint,
                                                                [by |-> self,
                                                                 to |-> R,
                                                                 aud |-> {},
                                                                 rec |-> [n |-> applied[self],
                                                                          app |-> snapshot(history[self]),
                                                                          last |-> last[self],
                                                                          answers |-> answers[self],
                                                                          unsaved |-> unsaved[self]]])
                                               ELSE retiredCheckpoint)
                      /\ retiredSuspect' = Republished(IF taken
                                                       THEN Republished(retiredSuspect,
                                                                        [by |-> self,
                                                                         to |-> R,
                                                                         aud |-> {},
                                                                         rec |-> [v |-> s.v - 1]])
                                                       ELSE retiredSuspect,
                                                       [by |-> self,
                                                        to |-> R,
                                                        aud |-> {},
                                                        rec |-> [v |-> v]])
                      /\ UNCHANGED <<byz, externs, executeAnswers, reserved, limit, answered, open,
                                     asked, accepted, started_Client, calls_submit, knownReply,
                                     view, active, locked, voted, votes, prepared, backoff, yielded,
                                     followed, queue, queued, forwarded, applied, last, answers,
                                     unsaved, stable, floor, horizon, log, executed, history,
                                     answered_, calls_transfer, fired_Enqueue, fired_Prepared,
                                     fired_Execute, fired_Transfer, fired_ForwardRequest,
                                     fired_Leave, fired_LeaveYielded, fired_AnnounceNewView,
                                     fired_EnterNewView, knownRequest, knownPrepare, knownCommit,
                                     knownCheckpoint, knownStable, knownYield, knownViewChange,
                                     knownNewView, retiredRequest, retiredReply, retiredForward,
                                     retiredPrepare, retiredCommit, retiredStable, retiredYield,
                                     retiredViewChange, retiredNewView, citedRequestByPrepare,
                                     attachedRequestByPrepare, spentRequestByPrepare,
                                     citedRequestByForward, attachedRequestByForward,
                                     spentRequestByForward, citedPrepareByViewChange,
                                     attachedPrepareByViewChange, spentPrepareByViewChange,
                                     citedViewChangeByNewView, attachedViewChangeByNewView,
                                     spentViewChangeByNewView, citedPrepareByPrepare,
                                     attachedPrepareByPrepare, spentPrepareByPrepare,
                                     publishedRequest, publishedReply, publishedForward,
                                     publishedPrepare, publishedCommit, publishedStable,
                                     publishedYield, publishedViewChange, publishedNewView>>
  /\ Advance

Leave(self) ==  \* PbftService2.mommie:434
  /\ (stage = 0 \/ <<stage, self>> \in {<<13, r2>>, <<14, r3>>, <<15, r4>>}) = TRUE
  /\ self \notin byz
  /\ IsPositive(2 * f + 1) = TRUE
  /\ \E s \in UNION {SentSuspect(self, by) : by \in Decisive(R, 2 * f + 1)} :
       \E quorum \in {some \in SUBSET {by \in R : s \in SentSuspect(self, by)} :
                        Cardinality(some) = 2 * f + 1} :
         \E used \in Product([by \in quorum |-> UsesSuspect(self, by, TRUE, {}, s)]) :
           /\ <<s>> \notin fired_Leave[self]
           /\ LET heldSuspect == knownSuspect[self] \cup {used[by] : by \in quorum}
              IN  /\ s.v >= view[self]
                  /\ s.v <= suspected[self]
                  /\ LET v == s.v
                         view1 == v + 1
                         carrier ==
                           [by |-> self,
                            to |-> {primary(view1), self},
                            aud |-> R,
                            rec |-> [v |-> view1,
                                     stable |-> stable[self],
                                     prepared |-> report(self)]]
                         citingPrepare ==
                           CitationsOfPrepare(carrier,
                                              UNION {{stm \in CitablePrepare(self,
                                                                             knownPrepare[self]) :
                                                        /\ stm.by \in R
                                                        /\ Covers(stm.aud, R)
                                                        /\ stm.rec = p2}
                                                       : p2 \in {prepared[self][n]
                                                                   : n \in DOMAIN prepared[self]}})
                         retiring ==
                           {stm3 \in publishedSuspect :
                              (stm3.by = self \/ self \in stm3.to) /\ stm3.rec.v < v}
                         retiring2 ==
                           {stm6 \in publishedYield :
                              (stm6.by = self \/ self \in stm6.to) /\ stm6.rec.v < v}
                         knownViewChangeNow ==
                           [knownViewChange EXCEPT ![self] = @
                                                             \cup OwnStatements(self,
                                                                                {[by |-> self,
                                                                                  to |-> {primary(view1),
                                                                                          self},
                                                                                  aud |-> R,
                                                                                  rec |-> [v |-> view1,
                                                                                           stable |-> stable[self],
                                                                                           prepared |-> report(self)]]})]
                         retiring3 ==
                           {stm9 \in publishedViewChange :
                              /\ \/ stm9.by = self
                                 \/ /\ self \in stm9.to
                                    /\ [by |-> stm9.by,
                                        mine |-> TRUE,
                                        aud |-> stm9.aud,
                                        rec |-> stm9.rec]
                                       \in knownViewChangeNow[self]
                              /\ stm9.rec.v <= v}
                         gone ==
                           {stm10 \in knownViewChangeNow[self] :
                              /\ stm10.by # self \/ stm10 \in AsHeldBy(self, publishedViewChange)
                              /\ stm10.rec.v <= v}
                         lost ==
                           {citation5 \in attachedViewChangeByNewView :
                              /\ citation5.to = self
                              /\ \/ citation5.stm \in gone
                                 \/ /\ citation5.stm.by \in byz
                                    /\ [citation5.stm EXCEPT !.mine = TRUE] \in gone}
                         retiring4 ==
                           {stm13 \in publishedNewView :
                              (stm13.by = self \/ self \in stm13.to) /\ stm13.rec.v <= v}
                         retiring5 ==
                           {stm16 \in publishedForward : stm16.by = self /\ stm16.rec.v <= v}
                         retiring6 ==
                           {stm18 \in publishedPrepare :
                              /\ \/ stm18.by = self
                                 \/ /\ self \in stm18.to
                                    /\ [by |-> stm18.by,
                                        mine |-> TRUE,
                                        aud |-> stm18.aud,
                                        rec |-> stm18.rec]
                                       \in knownPrepare[self]
                              /\ stm18.rec.n \in DOMAIN prepared[self]
                              /\ stm18.rec.v < prepared[self][stm18.rec.n].v}
                         gone2 ==
                           {stm19 \in knownPrepare[self] :
                              /\ stm19.rec.n \in DOMAIN prepared[self]
                              /\ stm19.rec.v < prepared[self][stm19.rec.n].v}
                         lost2 ==
                           {citation18 \in {citation3 \in attachedPrepareByViewChange
                                                          \cup citingPrepare :
                                              \/ citation3.via.by # self
                                              \/ citation3.via \notin retiring3} :
                              /\ citation18.to = self
                              /\ \/ citation18.stm \in gone2
                                 \/ /\ citation18.stm.by \in byz
                                    /\ [citation18.stm EXCEPT !.mine = TRUE] \in gone2}
                         lost3 ==
                           {citation19 \in {citation16 \in attachedPrepareByPrepare :
                                              \/ citation16.via.by # self
                                              \/ citation16.via \notin retiring6} :
                              /\ citation19.to = self
                              /\ \/ citation19.stm \in gone2
                                 \/ /\ citation19.stm.by \in byz
                                    /\ [citation19.stm EXCEPT !.mine = TRUE] \in gone2}
                         retiring7 ==
                           {stm22 \in publishedCommit :
                              /\ stm22.by = self \/ self \in stm22.to
                              /\ stm22.rec.v <= v
                              /\ stm22.rec.n <= applied[self]}
                     IN  /\ fired_Leave' = [fired_Leave EXCEPT ![self] = @ \cup {<<s>>}]
                         /\ view' = [view EXCEPT ![self] = view1]
                         /\ active' = [active EXCEPT ![self] = FALSE]
                         /\ locked' = [locked EXCEPT ![self] = <<>>]
                         /\ voted' = [voted EXCEPT ![self] = stable[self]]
                         /\ backoff' = [backoff EXCEPT ![self] = Min({2 * @, maxBackoff})]
                         /\ queue' = [queue EXCEPT ![self] = <<>>]
                         /\ queued' = [queued EXCEPT ![self] = [c \in C |-> 0]]
                         /\ forwarded' = [forwarded EXCEPT ![self] = <<>>]
                         /\ attachedRequestByForward' = {citation10 \in attachedRequestByForward :
                                                           \/ citation10.via.by # self
                                                           \/ citation10.via \notin retiring5}
                         /\ attachedViewChangeByNewView' = {citation7 \in attachedViewChangeByNewView :
                                                              \/ citation7.via.by # self
                                                              \/ citation7.via \notin retiring4}
                         /\ attachedPrepareByPrepare' = {citation16 \in attachedPrepareByPrepare :
                                                           \/ citation16.via.by # self
                                                           \/ citation16.via \notin retiring6}
                         /\ attachedRequestByPrepare' = {citation13 \in attachedRequestByPrepare :
                                                           \/ citation13.via.by # self
                                                           \/ citation13.via \notin retiring6}
                         /\ attachedPrepareByViewChange' = {citation3 \in attachedPrepareByViewChange
                                                                          \cup citingPrepare :
                                                              \/ citation3.via.by # self
                                                              \/ citation3.via \notin retiring3}
                         /\ citedRequestByForward' = {citation9 \in citedRequestByForward :
                                                        \/ citation9.via.by # self
                                                        \/ citation9.via \notin retiring5}
                         /\ citedViewChangeByNewView' = {citation6 \in citedViewChangeByNewView
                                                                       \ lost :
                                                           \/ citation6.via.by # self
                                                           \/ citation6.via \notin retiring4}
                         /\ citedPrepareByPrepare' = {citation15 \in citedPrepareByPrepare :
                                                        \/ citation15.via.by # self
                                                        \/ citation15.via \notin retiring6}
                                                     \ lost3
                         /\ citedRequestByPrepare' = {citation12 \in citedRequestByPrepare :
                                                        \/ citation12.via.by # self
                                                        \/ citation12.via \notin retiring6}
                         /\ citedPrepareByViewChange' = {citation2 \in {citation \in citedPrepareByViewChange :
                                                                          citation.via # carrier}
                                                                       \cup (citingPrepare
                                                                             \ spentPrepareByViewChange) :
                                                           \/ citation2.via.by # self
                                                           \/ citation2.via \notin retiring3}
                                                        \ lost2
                         /\ knownCommit' = [knownCommit EXCEPT ![self] = {stm23 \in @ :
                                                                            ~(/\ stm23.rec.v <= v
                                                                              /\ stm23.rec.n
                                                                                 <= applied[self])}]
                         /\ knownNewView' = [knownNewView EXCEPT ![self] = {stm14 \in @ :
                                                                              ~(stm14.rec.v <= v)}]
                         /\ knownPrepare' = [knownPrepare EXCEPT ![self] = {stm20 \in @ :
                                                                              ~(/\ stm20.rec.n \in DOMAIN prepared[self]
                                                                                /\ stm20.rec.v
                                                                                   < prepared[self][stm20.rec.n].v)}]
                         /\ knownSuspect' = [[knownSuspect EXCEPT ![self] = heldSuspect] EXCEPT ![self] = {stm4 \in @ :
                                                                                                             ~(stm4.rec.v
                                                                                                               < v)}]
                         /\ knownViewChange' = [knownViewChangeNow EXCEPT ![self] = {stm11 \in @ :
                                                                                       ~(/\ \/ stm11.by
                                                                                               # self
                                                                                            \/ stm11 \in AsHeldBy(self,
                                                                                                                  publishedViewChange)
                                                                                         /\ stm11.rec.v
                                                                                            <= v)}]
                         /\ knownYield' = [knownYield EXCEPT ![self] = {stm7 \in @ :
                                                                          ~(stm7.rec.v < v)}]
                         /\ publishedViewChange' = publishedViewChange
                                                   \cup {[by |-> self,
                                                          to |-> {primary(view1), self},
                                                          aud |-> R,
                                                          rec |-> [v |-> view1,
                                                                   stable |-> stable[self],
                                                                   prepared |-> report(self)]]}
                         /\ retiredCommit' = retiredCommit
                                             \cup {[at |-> self, stm |-> stm21]
                                                     : stm21 \in retiring7}
                         /\ retiredForward' = retiredForward
                                              \cup {[at |-> self, stm |-> stm15]
                                                      : stm15 \in retiring5}
                         /\ retiredNewView' = retiredNewView
                                              \cup {[at |-> self, stm |-> stm12]
                                                      : stm12 \in retiring4}
                         /\ retiredPrepare' = retiredPrepare
                                              \cup {[at |-> self, stm |-> stm17]
                                                      : stm17 \in retiring6}
                         /\ retiredSuspect' = retiredSuspect
                                              \cup {[at |-> self, stm |-> stm2] : stm2 \in retiring}
                         /\ retiredViewChange' = Republished(retiredViewChange,
                                                             [by |-> self,
                                                              to |-> {primary(view1), self},
                                                              aud |-> R,
                                                              rec |-> [v |-> view1,
                                                                       stable |-> stable[self],
                                                                       prepared |-> report(self)]])
                                                 \cup {[at |-> self, stm |-> stm8]
                                                         : stm8 \in retiring3}
                         /\ retiredYield' = retiredYield
                                            \cup {[at |-> self, stm |-> stm5] : stm5 \in retiring2}
                         /\ spentRequestByForward' = {citation11 \in spentRequestByForward :
                                                        \/ citation11.via.by # self
                                                        \/ citation11.via \notin retiring5}
                         /\ spentViewChangeByNewView' = {citation8 \in spentViewChangeByNewView
                                                                       \cup lost :
                                                           \/ citation8.via.by # self
                                                           \/ citation8.via \notin retiring4}
                         /\ spentPrepareByPrepare' = {citation17 \in spentPrepareByPrepare :
                                                        \/ citation17.via.by # self
                                                        \/ citation17.via \notin retiring6}
                                                     \cup lost3
                         /\ spentRequestByPrepare' = {citation14 \in spentRequestByPrepare :
                                                        \/ citation14.via.by # self
                                                        \/ citation14.via \notin retiring6}
                         /\ spentPrepareByViewChange' = {citation4 \in spentPrepareByViewChange :
                                                           \/ citation4.via.by # self
                                                           \/ citation4.via \notin retiring3}
                                                        \cup lost2
                         /\ UNCHANGED <<byz, externs, executeAnswers, reserved, limit, answered,
                                        open, asked, accepted, started_Client, calls_submit,
                                        knownReply, votes, prepared, suspected, yielded, followed,
                                        applied, last, answers, unsaved, saved, stable, floor,
                                        horizon, log, executed, history, answered_, calls_transfer,
                                        fired_Enqueue, fired_Prepared, fired_Execute,
                                        fired_Transfer, fired_ForwardRequest, fired_LeaveYielded,
                                        fired_AnnounceNewView, fired_EnterNewView, knownRequest,
                                        knownCheckpoint, knownStable, retiredRequest, retiredReply,
                                        retiredCheckpoint, retiredStable, publishedRequest,
                                        publishedReply, publishedForward, publishedPrepare,
                                        publishedCommit, publishedCheckpoint, publishedStable,
                                        publishedSuspect, publishedYield, publishedNewView>>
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
         /\ retiredYield' = (IF taken
                             THEN Republished(retiredYield,
                                              [by |-> self,
                                               to |-> R,
                                               aud |-> {},
                                               rec |-> [v |-> view[self], n |-> voted[self]]])
                             ELSE retiredYield)
         /\ UNCHANGED <<byz, externs, executeAnswers, reserved, limit, answered, open, asked,
                        accepted, started_Client, calls_submit, knownReply, view, active, locked,
                        voted, votes, prepared, suspected, backoff, followed, queue, queued,
                        forwarded, applied, last, answers, unsaved, saved, stable, floor, horizon,
                        log, executed, history, answered_, fired_Enqueue, fired_Prepared,
                        fired_Execute, fired_Transfer, fired_ForwardRequest, fired_Leave,
                        fired_LeaveYielded, fired_AnnounceNewView, fired_EnterNewView, knownRequest,
                        knownPrepare, knownCommit, knownCheckpoint, knownStable, knownSuspect,
                        knownYield, knownViewChange, knownNewView, retiredRequest, retiredReply,
                        retiredForward, retiredPrepare, retiredCommit, retiredCheckpoint,
                        retiredStable, retiredSuspect, retiredViewChange, retiredNewView,
                        citedRequestByPrepare, attachedRequestByPrepare, spentRequestByPrepare,
                        citedRequestByForward, attachedRequestByForward, spentRequestByForward,
                        citedPrepareByViewChange, attachedPrepareByViewChange,
                        spentPrepareByViewChange, citedViewChangeByNewView,
                        attachedViewChangeByNewView, spentViewChangeByNewView,
                        citedPrepareByPrepare, attachedPrepareByPrepare, spentPrepareByPrepare,
                        publishedRequest, publishedReply, publishedForward, publishedPrepare,
                        publishedCommit, publishedCheckpoint, publishedStable, publishedSuspect,
                        publishedViewChange, publishedNewView>>
  /\ Advance

\* Only the view's own primary can yield it. Replicas first execute its last slot, so that their checkpoints match.
FollowYield(self) ==  \* PbftService2.mommie:453
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
  /\ self \notin byz
  /\ \E y \in UNION {SentYield(self, by) : by \in Principals} :
       /\ y.v = view[self]
       /\ y \in SentYield(self, primary(y.v))
       /\ \E used \in UsesYield(self, primary(y.v), TRUE, {}, y) :
            LET heldYield == knownYield[self] \cup {used}
            IN  /\ y.v > followed[self]
                /\ y.n <= applied[self]
                /\ LET v == y.v
                       taken == applied[self] > stable[self]
                   IN  /\ suspected' = [suspected EXCEPT ![self] = Max({@, y.v})]
                       /\ followed' = [followed EXCEPT ![self] = y.v]
                       /\ saved' = [saved EXCEPT ![self] = IF taken THEN applied[self] ELSE @]
                       /\ knownYield' = [knownYield EXCEPT ![self] = heldYield]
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
                                                     rec |-> [v |-> v]]}
                       /\ retiredCheckpoint' = (IF taken
                                                THEN Republished(retiredCheckpoint,
                                                                 [by |-> self,
                                                                  to |-> R,
                                                                  aud |-> {},
                                                                  rec |-> [n |-> applied[self],
                                                                           app |-> snapshot(history[self]),
                                                                           last |-> last[self],
                                                                           answers |-> answers[self],
                                                                           unsaved |-> unsaved[self]]])
                                                ELSE retiredCheckpoint)
                       /\ retiredSuspect' = Republished(retiredSuspect,
                                                        [by |-> self,
                                                         to |-> R,
                                                         aud |-> {},
                                                         rec |-> [v |-> v]])
                       /\ UNCHANGED <<byz, externs, executeAnswers, reserved, limit, answered, open,
                                      asked, accepted, started_Client, calls_submit, knownReply,
                                      view, active, locked, voted, votes, prepared, backoff,
                                      yielded, queue, queued, forwarded, applied, last, answers,
                                      unsaved, stable, floor, horizon, log, executed, history,
                                      answered_, calls_transfer, fired_Enqueue, fired_Prepared,
                                      fired_Execute, fired_Transfer, fired_ForwardRequest,
                                      fired_Leave, fired_LeaveYielded, fired_AnnounceNewView,
                                      fired_EnterNewView, knownRequest, knownPrepare, knownCommit,
                                      knownCheckpoint, knownStable, knownSuspect, knownViewChange,
                                      knownNewView, retiredRequest, retiredReply, retiredForward,
                                      retiredPrepare, retiredCommit, retiredStable, retiredYield,
                                      retiredViewChange, retiredNewView, citedRequestByPrepare,
                                      attachedRequestByPrepare, spentRequestByPrepare,
                                      citedRequestByForward, attachedRequestByForward,
                                      spentRequestByForward, citedPrepareByViewChange,
                                      attachedPrepareByViewChange, spentPrepareByViewChange,
                                      citedViewChangeByNewView, attachedViewChangeByNewView,
                                      spentViewChangeByNewView, citedPrepareByPrepare,
                                      attachedPrepareByPrepare, spentPrepareByPrepare,
                                      publishedRequest, publishedReply, publishedForward,
                                      publishedPrepare, publishedCommit, publishedStable,
                                      publishedYield, publishedViewChange, publishedNewView>>
  /\ Advance

\* The checkpoint that Leave would wait for is stable. No view has failed, so the timeouts stay as they are.
LeaveYielded(self) ==  \* PbftService2.mommie:463
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
  /\ self \notin byz
  /\ IsPositive(2 * f + 1) = TRUE
  /\ \E s \in UNION {SentSuspect(self, by) : by \in Decisive(R, 2 * f + 1)} :
       \E quorum \in {some \in SUBSET {by \in R : s \in SentSuspect(self, by)} :
                        Cardinality(some) = 2 * f + 1} :
         \E used \in Product([by \in quorum |-> UsesSuspect(self, by, TRUE, {}, s)]) :
           /\ <<s>> \notin fired_LeaveYielded[self]
           /\ LET heldSuspect == knownSuspect[self] \cup {used[by] : by \in quorum}
              IN  /\ s.v >= view[self]
                  /\ s.v <= followed[self]
                  /\ applied[self] <= stable[self]
                  /\ LET v == s.v
                         view1 == v + 1
                         carrier ==
                           [by |-> self,
                            to |-> {primary(view1), self},
                            aud |-> R,
                            rec |-> [v |-> view1,
                                     stable |-> stable[self],
                                     prepared |-> report(self)]]
                         citingPrepare ==
                           CitationsOfPrepare(carrier,
                                              UNION {{stm \in CitablePrepare(self,
                                                                             knownPrepare[self]) :
                                                        /\ stm.by \in R
                                                        /\ Covers(stm.aud, R)
                                                        /\ stm.rec = p2}
                                                       : p2 \in {prepared[self][n]
                                                                   : n \in DOMAIN prepared[self]}})
                         retiring ==
                           {stm3 \in publishedSuspect :
                              (stm3.by = self \/ self \in stm3.to) /\ stm3.rec.v < v}
                         retiring2 ==
                           {stm6 \in publishedYield :
                              (stm6.by = self \/ self \in stm6.to) /\ stm6.rec.v < v}
                         knownViewChangeNow ==
                           [knownViewChange EXCEPT ![self] = @
                                                             \cup OwnStatements(self,
                                                                                {[by |-> self,
                                                                                  to |-> {primary(view1),
                                                                                          self},
                                                                                  aud |-> R,
                                                                                  rec |-> [v |-> view1,
                                                                                           stable |-> stable[self],
                                                                                           prepared |-> report(self)]]})]
                         retiring3 ==
                           {stm9 \in publishedViewChange :
                              /\ \/ stm9.by = self
                                 \/ /\ self \in stm9.to
                                    /\ [by |-> stm9.by,
                                        mine |-> TRUE,
                                        aud |-> stm9.aud,
                                        rec |-> stm9.rec]
                                       \in knownViewChangeNow[self]
                              /\ stm9.rec.v <= v}
                         gone ==
                           {stm10 \in knownViewChangeNow[self] :
                              /\ stm10.by # self \/ stm10 \in AsHeldBy(self, publishedViewChange)
                              /\ stm10.rec.v <= v}
                         lost ==
                           {citation5 \in attachedViewChangeByNewView :
                              /\ citation5.to = self
                              /\ \/ citation5.stm \in gone
                                 \/ /\ citation5.stm.by \in byz
                                    /\ [citation5.stm EXCEPT !.mine = TRUE] \in gone}
                         retiring4 ==
                           {stm13 \in publishedNewView :
                              (stm13.by = self \/ self \in stm13.to) /\ stm13.rec.v <= v}
                         retiring5 ==
                           {stm16 \in publishedForward : stm16.by = self /\ stm16.rec.v <= v}
                         retiring6 ==
                           {stm18 \in publishedPrepare :
                              /\ \/ stm18.by = self
                                 \/ /\ self \in stm18.to
                                    /\ [by |-> stm18.by,
                                        mine |-> TRUE,
                                        aud |-> stm18.aud,
                                        rec |-> stm18.rec]
                                       \in knownPrepare[self]
                              /\ stm18.rec.n \in DOMAIN prepared[self]
                              /\ stm18.rec.v < prepared[self][stm18.rec.n].v}
                         gone2 ==
                           {stm19 \in knownPrepare[self] :
                              /\ stm19.rec.n \in DOMAIN prepared[self]
                              /\ stm19.rec.v < prepared[self][stm19.rec.n].v}
                         lost2 ==
                           {citation18 \in {citation3 \in attachedPrepareByViewChange
                                                          \cup citingPrepare :
                                              \/ citation3.via.by # self
                                              \/ citation3.via \notin retiring3} :
                              /\ citation18.to = self
                              /\ \/ citation18.stm \in gone2
                                 \/ /\ citation18.stm.by \in byz
                                    /\ [citation18.stm EXCEPT !.mine = TRUE] \in gone2}
                         lost3 ==
                           {citation19 \in {citation16 \in attachedPrepareByPrepare :
                                              \/ citation16.via.by # self
                                              \/ citation16.via \notin retiring6} :
                              /\ citation19.to = self
                              /\ \/ citation19.stm \in gone2
                                 \/ /\ citation19.stm.by \in byz
                                    /\ [citation19.stm EXCEPT !.mine = TRUE] \in gone2}
                         retiring7 ==
                           {stm22 \in publishedCommit :
                              /\ stm22.by = self \/ self \in stm22.to
                              /\ stm22.rec.v <= v
                              /\ stm22.rec.n <= applied[self]}
                     IN  /\ fired_LeaveYielded' = [fired_LeaveYielded EXCEPT ![self] = @
                                                                                       \cup {<<s>>}]
                         /\ view' = [view EXCEPT ![self] = view1]
                         /\ active' = [active EXCEPT ![self] = FALSE]
                         /\ locked' = [locked EXCEPT ![self] = <<>>]
                         /\ voted' = [voted EXCEPT ![self] = stable[self]]
                         /\ queue' = [queue EXCEPT ![self] = <<>>]
                         /\ queued' = [queued EXCEPT ![self] = [c \in C |-> 0]]
                         /\ forwarded' = [forwarded EXCEPT ![self] = <<>>]
                         /\ attachedRequestByForward' = {citation10 \in attachedRequestByForward :
                                                           \/ citation10.via.by # self
                                                           \/ citation10.via \notin retiring5}
                         /\ attachedViewChangeByNewView' = {citation7 \in attachedViewChangeByNewView :
                                                              \/ citation7.via.by # self
                                                              \/ citation7.via \notin retiring4}
                         /\ attachedPrepareByPrepare' = {citation16 \in attachedPrepareByPrepare :
                                                           \/ citation16.via.by # self
                                                           \/ citation16.via \notin retiring6}
                         /\ attachedRequestByPrepare' = {citation13 \in attachedRequestByPrepare :
                                                           \/ citation13.via.by # self
                                                           \/ citation13.via \notin retiring6}
                         /\ attachedPrepareByViewChange' = {citation3 \in attachedPrepareByViewChange
                                                                          \cup citingPrepare :
                                                              \/ citation3.via.by # self
                                                              \/ citation3.via \notin retiring3}
                         /\ citedRequestByForward' = {citation9 \in citedRequestByForward :
                                                        \/ citation9.via.by # self
                                                        \/ citation9.via \notin retiring5}
                         /\ citedViewChangeByNewView' = {citation6 \in citedViewChangeByNewView
                                                                       \ lost :
                                                           \/ citation6.via.by # self
                                                           \/ citation6.via \notin retiring4}
                         /\ citedPrepareByPrepare' = {citation15 \in citedPrepareByPrepare :
                                                        \/ citation15.via.by # self
                                                        \/ citation15.via \notin retiring6}
                                                     \ lost3
                         /\ citedRequestByPrepare' = {citation12 \in citedRequestByPrepare :
                                                        \/ citation12.via.by # self
                                                        \/ citation12.via \notin retiring6}
                         /\ citedPrepareByViewChange' = {citation2 \in {citation \in citedPrepareByViewChange :
                                                                          citation.via # carrier}
                                                                       \cup (citingPrepare
                                                                             \ spentPrepareByViewChange) :
                                                           \/ citation2.via.by # self
                                                           \/ citation2.via \notin retiring3}
                                                        \ lost2
                         /\ knownCommit' = [knownCommit EXCEPT ![self] = {stm23 \in @ :
                                                                            ~(/\ stm23.rec.v <= v
                                                                              /\ stm23.rec.n
                                                                                 <= applied[self])}]
                         /\ knownNewView' = [knownNewView EXCEPT ![self] = {stm14 \in @ :
                                                                              ~(stm14.rec.v <= v)}]
                         /\ knownPrepare' = [knownPrepare EXCEPT ![self] = {stm20 \in @ :
                                                                              ~(/\ stm20.rec.n \in DOMAIN prepared[self]
                                                                                /\ stm20.rec.v
                                                                                   < prepared[self][stm20.rec.n].v)}]
                         /\ knownSuspect' = [[knownSuspect EXCEPT ![self] = heldSuspect] EXCEPT ![self] = {stm4 \in @ :
                                                                                                             ~(stm4.rec.v
                                                                                                               < v)}]
                         /\ knownViewChange' = [knownViewChangeNow EXCEPT ![self] = {stm11 \in @ :
                                                                                       ~(/\ \/ stm11.by
                                                                                               # self
                                                                                            \/ stm11 \in AsHeldBy(self,
                                                                                                                  publishedViewChange)
                                                                                         /\ stm11.rec.v
                                                                                            <= v)}]
                         /\ knownYield' = [knownYield EXCEPT ![self] = {stm7 \in @ :
                                                                          ~(stm7.rec.v < v)}]
                         /\ publishedViewChange' = publishedViewChange
                                                   \cup {[by |-> self,
                                                          to |-> {primary(view1), self},
                                                          aud |-> R,
                                                          rec |-> [v |-> view1,
                                                                   stable |-> stable[self],
                                                                   prepared |-> report(self)]]}
                         /\ retiredCommit' = retiredCommit
                                             \cup {[at |-> self, stm |-> stm21]
                                                     : stm21 \in retiring7}
                         /\ retiredForward' = retiredForward
                                              \cup {[at |-> self, stm |-> stm15]
                                                      : stm15 \in retiring5}
                         /\ retiredNewView' = retiredNewView
                                              \cup {[at |-> self, stm |-> stm12]
                                                      : stm12 \in retiring4}
                         /\ retiredPrepare' = retiredPrepare
                                              \cup {[at |-> self, stm |-> stm17]
                                                      : stm17 \in retiring6}
                         /\ retiredSuspect' = retiredSuspect
                                              \cup {[at |-> self, stm |-> stm2] : stm2 \in retiring}
                         /\ retiredViewChange' = Republished(retiredViewChange,
                                                             [by |-> self,
                                                              to |-> {primary(view1), self},
                                                              aud |-> R,
                                                              rec |-> [v |-> view1,
                                                                       stable |-> stable[self],
                                                                       prepared |-> report(self)]])
                                                 \cup {[at |-> self, stm |-> stm8]
                                                         : stm8 \in retiring3}
                         /\ retiredYield' = retiredYield
                                            \cup {[at |-> self, stm |-> stm5] : stm5 \in retiring2}
                         /\ spentRequestByForward' = {citation11 \in spentRequestByForward :
                                                        \/ citation11.via.by # self
                                                        \/ citation11.via \notin retiring5}
                         /\ spentViewChangeByNewView' = {citation8 \in spentViewChangeByNewView
                                                                       \cup lost :
                                                           \/ citation8.via.by # self
                                                           \/ citation8.via \notin retiring4}
                         /\ spentPrepareByPrepare' = {citation17 \in spentPrepareByPrepare :
                                                        \/ citation17.via.by # self
                                                        \/ citation17.via \notin retiring6}
                                                     \cup lost3
                         /\ spentRequestByPrepare' = {citation14 \in spentRequestByPrepare :
                                                        \/ citation14.via.by # self
                                                        \/ citation14.via \notin retiring6}
                         /\ spentPrepareByViewChange' = {citation4 \in spentPrepareByViewChange :
                                                           \/ citation4.via.by # self
                                                           \/ citation4.via \notin retiring3}
                                                        \cup lost2
                         /\ UNCHANGED <<byz, externs, executeAnswers, reserved, limit, answered,
                                        open, asked, accepted, started_Client, calls_submit,
                                        knownReply, votes, prepared, suspected, backoff, yielded,
                                        followed, applied, last, answers, unsaved, saved, stable,
                                        floor, horizon, log, executed, history, answered_,
                                        calls_transfer, fired_Enqueue, fired_Prepared,
                                        fired_Execute, fired_Transfer, fired_ForwardRequest,
                                        fired_Leave, fired_AnnounceNewView, fired_EnterNewView,
                                        knownRequest, knownCheckpoint, knownStable, retiredRequest,
                                        retiredReply, retiredCheckpoint, retiredStable,
                                        publishedRequest, publishedReply, publishedForward,
                                        publishedPrepare, publishedCommit, publishedCheckpoint,
                                        publishedStable, publishedSuspect, publishedYield,
                                        publishedNewView>>
  /\ Advance

AnnounceNewView(self) ==  \* PbftService2.mommie:468
  /\ (stage = 0 \/ <<stage, self>> \in {<<16, r2>>}) = TRUE
  /\ self \notin byz
  /\ ~active[self]
  /\ (LET v_of_primary == view[self]
      IN  Cardinality(R) # 0 /\ Remainder(v_of_primary, Cardinality(R)) \in 0..Len(OrderR) - 1)
     => primary(view[self]) = self
  /\ IsPositive(2 * f + 1) = TRUE
  /\ LET w == [v |-> view[self]]
     IN  \E q \in {some \in SUBSET {by \in R :
                                      {rec \in {stm.rec
                                                  : stm \in {stm \in knownViewChange[self] :
                                                               /\ stm.by = by
                                                               /\ stm.mine
                                                               /\ Covers(stm.aud, R)}} :
                                         /\ rec.v = view[self]
                                         /\ ~active[self]
                                         /\ isProved(self, knownPrepare[self], rec)}
                                      # {}} :
                     Cardinality(some) = 2 * f + 1} :
           \E said \in Product([by \in q |->
                                  {[stable |-> rec.stable, prepared |-> rec.prepared]
                                     : rec \in {rec \in {stm.rec
                                                           : stm \in {stm \in knownViewChange[self] :
                                                                        /\ stm.by = by
                                                                        /\ stm.mine
                                                                        /\ Covers(stm.aud, R)}} :
                                                  /\ rec.v = view[self]
                                                  /\ ~active[self]
                                                  /\ isProved(self, knownPrepare[self], rec)}}]) :
             LET stables == [by \in q |-> said[by].stable]
             IN  LET reports == [by \in q |-> said[by].prepared]
                 IN  /\ <<w>> \notin fired_AnnounceNewView[self]
                     /\ primary(view[self]) = self
                     /\ LET locks ==
                              highest({reports[i] : i \in q} \cup {report(self)}, stable[self])
                            carrier ==
                              [by |-> self,
                               to |-> R,
                               aud |-> {},
                               rec |-> [v |-> view[self], locked |-> locks]]
                            citingViewChange ==
                              CitationsOfViewChange(carrier,
                                                    {stm2 \in CitableViewChange(self,
                                                                                knownViewChange[self]) :
                                                       /\ stm2.by \in q
                                                       /\ Covers(stm2.aud, R)
                                                       /\ stm2.rec.v = view[self]
                                                       /\ stm2.by \in DOMAIN stables
                                                       /\ stm2.rec.stable = stables[stm2.by]
                                                       /\ stm2.by \in DOMAIN reports
                                                       /\ stm2.rec.prepared = reports[stm2.by]})
                            locks_2 == locks
                            retiring ==
                              {stm4 \in publishedViewChange :
                                 /\ \/ stm4.by = self
                                    \/ /\ self \in stm4.to
                                       /\ [by |-> stm4.by,
                                           mine |-> TRUE,
                                           aud |-> stm4.aud,
                                           rec |-> stm4.rec]
                                          \in knownViewChange[self]
                                 /\ stm4.rec.v <= view[self]}
                            gone == {stm5 \in knownViewChange[self] : stm5.rec.v <= view[self]}
                            lost ==
                              {citation5 \in attachedViewChangeByNewView \cup citingViewChange :
                                 /\ citation5.to = self
                                 /\ \/ citation5.stm \in gone
                                    \/ /\ citation5.stm.by \in byz
                                       /\ [citation5.stm EXCEPT !.mine = TRUE] \in gone}
                        IN  /\ fired_AnnounceNewView' = [fired_AnnounceNewView EXCEPT ![self] = @
                                                                                                \cup {<<w>>}]
                            /\ active' = [active EXCEPT ![self] = TRUE]
                            /\ locked' = [locked EXCEPT ![self] = locks_2]
                            /\ attachedViewChangeByNewView' = attachedViewChangeByNewView
                                                              \cup citingViewChange
                            /\ attachedPrepareByViewChange' = {citation3 \in attachedPrepareByViewChange :
                                                                 \/ citation3.via.by # self
                                                                 \/ citation3.via \notin retiring}
                            /\ citedViewChangeByNewView' = ({citation \in citedViewChangeByNewView :
                                                               citation.via # carrier}
                                                            \cup (citingViewChange
                                                                  \ spentViewChangeByNewView))
                                                           \ lost
                            /\ citedPrepareByViewChange' = {citation2 \in citedPrepareByViewChange :
                                                              \/ citation2.via.by # self
                                                              \/ citation2.via \notin retiring}
                            /\ knownViewChange' = [knownViewChange EXCEPT ![self] = {stm6 \in @ :
                                                                                       ~(stm6.rec.v
                                                                                         <= view[self])}]
                            /\ publishedNewView' = publishedNewView
                                                   \cup {[by |-> self,
                                                          to |-> R,
                                                          aud |-> {},
                                                          rec |-> [v |-> view[self],
                                                                   locked |-> locks]]}
                            /\ retiredNewView' = Republished(retiredNewView,
                                                             [by |-> self,
                                                              to |-> R,
                                                              aud |-> {},
                                                              rec |-> [v |-> view[self],
                                                                       locked |-> locks]])
                            /\ retiredViewChange' = retiredViewChange
                                                    \cup {[at |-> self, stm |-> stm3]
                                                            : stm3 \in retiring}
                            /\ spentViewChangeByNewView' = spentViewChangeByNewView \cup lost
                            /\ spentPrepareByViewChange' = {citation4 \in spentPrepareByViewChange :
                                                              \/ citation4.via.by # self
                                                              \/ citation4.via \notin retiring}
                            /\ UNCHANGED <<byz, externs, executeAnswers, reserved, limit, answered,
                                           open, asked, accepted, started_Client, calls_submit,
                                           knownReply, view, voted, votes, prepared, suspected,
                                           backoff, yielded, followed, queue, queued, forwarded,
                                           applied, last, answers, unsaved, saved, stable, floor,
                                           horizon, log, executed, history, answered_,
                                           calls_transfer, fired_Enqueue, fired_Prepared,
                                           fired_Execute, fired_Transfer, fired_ForwardRequest,
                                           fired_Leave, fired_LeaveYielded, fired_EnterNewView,
                                           knownRequest, knownPrepare, knownCommit, knownCheckpoint,
                                           knownStable, knownSuspect, knownYield, knownNewView,
                                           retiredRequest, retiredReply, retiredForward,
                                           retiredPrepare, retiredCommit, retiredCheckpoint,
                                           retiredStable, retiredSuspect, retiredYield,
                                           citedRequestByPrepare, attachedRequestByPrepare,
                                           spentRequestByPrepare, citedRequestByForward,
                                           attachedRequestByForward, spentRequestByForward,
                                           citedPrepareByPrepare, attachedPrepareByPrepare,
                                           spentPrepareByPrepare, publishedRequest, publishedReply,
                                           publishedForward, publishedPrepare, publishedCommit,
                                           publishedCheckpoint, publishedStable, publishedSuspect,
                                           publishedYield, publishedViewChange>>
  /\ Advance

\* The reports need no proof here: a lock only restricts, and Reprepare asks for its certificate.
EnterNewView(self) ==  \* PbftService2.mommie:484
  /\ (stage = 0 \/ <<stage, self>> \in {<<18, r3>>, <<20, r4>>}) = TRUE
  /\ self \notin byz
  /\ ~active[self]
  /\ (LET v_of_primary == view[self]
      IN  Cardinality(R) # 0 /\ Remainder(v_of_primary, Cardinality(R)) \in 0..Len(OrderR) - 1)
     => primary(view[self]) # self
  /\ \E nv \in UNION {SentNewView(self, by) : by \in Principals} :
       /\ nv.v = view[self]
       /\ nv \in SentNewView(self, primary(nv.v))
       /\ \E used \in UsesNewView(self, primary(nv.v), TRUE, {}, nv) :
            /\ IsPositive(2 * f + 1) = TRUE
            /\ LET w == [v |-> nv.v]
               IN  /\ Cardinality({by2 \in R :
                                     {rec \in {stm.rec
                                                 : stm \in {stm \in knownViewChange[self] :
                                                              /\ stm.by = by2
                                                              /\ Covers(stm.aud, {self})}} :
                                        rec.v = nv.v /\ isCovered(self, rec, nv.locked)}
                                     # {}})
                      >= 2 * f + 1
                   /\ <<nv, w>> \notin fired_EnterNewView[self]
                   /\ LET heldNewView == knownNewView[self] \cup {used}
                      IN  /\ primary(view[self]) # self
                          /\ LET locks == nv.locked
                                 retiring ==
                                   {stm3 \in publishedViewChange :
                                      /\ \/ stm3.by = self
                                         \/ /\ self \in stm3.to
                                            /\ [by |-> stm3.by,
                                                mine |-> TRUE,
                                                aud |-> stm3.aud,
                                                rec |-> stm3.rec]
                                               \in knownViewChange[self]
                                      /\ stm3.rec.v <= view[self]}
                                 gone == {stm4 \in knownViewChange[self] : stm4.rec.v <= view[self]}
                                 lost ==
                                   {citation4 \in attachedViewChangeByNewView :
                                      /\ citation4.to = self
                                      /\ \/ citation4.stm \in gone
                                         \/ /\ citation4.stm.by \in byz
                                            /\ [citation4.stm EXCEPT !.mine = TRUE] \in gone}
                             IN  /\ fired_EnterNewView' = [fired_EnterNewView EXCEPT ![self] = @
                                                                                               \cup {<<nv,
                                                                                                       w>>}]
                                 /\ active' = [active EXCEPT ![self] = TRUE]
                                 /\ locked' = [locked EXCEPT ![self] = locks]
                                 /\ attachedPrepareByViewChange' = {citation2 \in attachedPrepareByViewChange :
                                                                      \/ citation2.via.by # self
                                                                      \/ citation2.via
                                                                         \notin retiring}
                                 /\ citedViewChangeByNewView' = citedViewChangeByNewView \ lost
                                 /\ citedPrepareByViewChange' = {citation \in citedPrepareByViewChange :
                                                                   \/ citation.via.by # self
                                                                   \/ citation.via \notin retiring}
                                 /\ knownNewView' = [knownNewView EXCEPT ![self] = heldNewView]
                                 /\ knownViewChange' = [knownViewChange EXCEPT ![self] = {stm5 \in @ :
                                                                                            ~(stm5.rec.v
                                                                                              <= view[self])}]
                                 /\ retiredViewChange' = retiredViewChange
                                                         \cup {[at |-> self, stm |-> stm2]
                                                                 : stm2 \in retiring}
                                 /\ spentViewChangeByNewView' = spentViewChangeByNewView \cup lost
                                 /\ spentPrepareByViewChange' = {citation3 \in spentPrepareByViewChange :
                                                                   \/ citation3.via.by # self
                                                                   \/ citation3.via \notin retiring}
                                 /\ UNCHANGED <<byz, externs, executeAnswers, reserved, limit,
                                                answered, open, asked, accepted, started_Client,
                                                calls_submit, knownReply, view, voted, votes,
                                                prepared, suspected, backoff, yielded, followed,
                                                queue, queued, forwarded, applied, last, answers,
                                                unsaved, saved, stable, floor, horizon, log,
                                                executed, history, answered_, calls_transfer,
                                                fired_Enqueue, fired_Prepared, fired_Execute,
                                                fired_Transfer, fired_ForwardRequest, fired_Leave,
                                                fired_LeaveYielded, fired_AnnounceNewView,
                                                knownRequest, knownPrepare, knownCommit,
                                                knownCheckpoint, knownStable, knownSuspect,
                                                knownYield, retiredRequest, retiredReply,
                                                retiredForward, retiredPrepare, retiredCommit,
                                                retiredCheckpoint, retiredStable, retiredSuspect,
                                                retiredYield, retiredNewView, citedRequestByPrepare,
                                                attachedRequestByPrepare, spentRequestByPrepare,
                                                citedRequestByForward, attachedRequestByForward,
                                                spentRequestByForward, attachedViewChangeByNewView,
                                                citedPrepareByPrepare, attachedPrepareByPrepare,
                                                spentPrepareByPrepare, publishedRequest,
                                                publishedReply, publishedForward, publishedPrepare,
                                                publishedCommit, publishedCheckpoint,
                                                publishedStable, publishedSuspect, publishedYield,
                                                publishedViewChange, publishedNewView>>
  /\ Advance

\* A backup with a later certificate has retired this one. It seconds the f + 1 honest replicas that reported none.
Reprepare(self) ==  \* PbftService2.mommie:496
  /\ (stage = 0 \/ <<stage, self>> \in {<<17, r2>>, <<19, r3>>, <<21, r4>>}) = TRUE
  /\ self \notin byz
  /\ IsPositive(2 * f + 1) = TRUE
  /\ \E p \in UNION {{stm.rec
                        : stm \in {stm \in knownPrepare[self] : stm.by = by /\ Covers(stm.aud, R)}}
                       : by \in R} :
       /\ Cardinality({by \in R :
                         p \in {stm2.rec
                                  : stm2 \in {stm2 \in knownPrepare[self] :
                                                stm2.by = by /\ Covers(stm2.aud, R)}}})
          >= 2 * f + 1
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
       /\ LET taken == primary(view[self]) = self
              carrier ==
                [by |-> self,
                 to |-> R,
                 aud |-> R,
                 rec |-> [v |-> view[self], n |-> p.n, batch |-> p.batch]]
              citingRequest == CitationsOfRequest(carrier, {})
              citingPrepare ==
                CitationsOfPrepare(carrier,
                                   {stm3 \in CitablePrepare(self, knownPrepare[self]) :
                                      stm3.by \in R /\ Covers(stm3.aud, R) /\ stm3.rec = p})
          IN  /\ voted' = [voted EXCEPT ![self] = @ + 1]
              /\ votes' = [votes EXCEPT ![self] = @ + 1]
              /\ attachedPrepareByPrepare' = (IF taken
                                              THEN attachedPrepareByPrepare \cup citingPrepare
                                              ELSE attachedPrepareByPrepare)
              /\ attachedRequestByPrepare' = (IF taken
                                              THEN attachedRequestByPrepare \cup citingRequest
                                              ELSE attachedRequestByPrepare)
              /\ citedPrepareByPrepare' = (IF taken
                                           THEN {citation2 \in citedPrepareByPrepare :
                                                   citation2.via # carrier}
                                                \cup (citingPrepare \ spentPrepareByPrepare)
                                           ELSE citedPrepareByPrepare)
              /\ citedRequestByPrepare' = (IF taken
                                           THEN {citation \in citedRequestByPrepare :
                                                   citation.via # carrier}
                                                \cup (citingRequest \ spentRequestByPrepare)
                                           ELSE citedRequestByPrepare)
              /\ knownPrepare' = [knownPrepare EXCEPT ![self] = @
                                                                \cup OwnStatements(self,
                                                                                   {[by |-> self,
                                                                                     to |-> R,
                                                                                     aud |-> R,
                                                                                     rec |-> [v |-> view[self],
                                                                                              n |-> p.n,
                                                                                              batch |-> p.batch]]})]
              /\ publishedPrepare' = publishedPrepare
                                     \cup {[by |-> self,
                                            to |-> R,
                                            aud |-> R,
                                            rec |-> [v |-> view[self], n |-> p.n, batch |-> p.batch]]}
              /\ retiredPrepare' = Republished(retiredPrepare,
                                               [by |-> self,
                                                to |-> R,
                                                aud |-> R,
                                                rec |-> [v |-> view[self],
                                                         n |-> p.n,
                                                         batch |-> p.batch]])
              /\ UNCHANGED <<byz, externs, executeAnswers, reserved, limit, answered, open, asked,
                             accepted, started_Client, calls_submit, knownReply, view, active,
                             locked, prepared, suspected, backoff, yielded, followed, queue, queued,
                             forwarded, applied, last, answers, unsaved, saved, stable, floor,
                             horizon, log, executed, history, answered_, calls_transfer,
                             fired_Enqueue, fired_Prepared, fired_Execute, fired_Transfer,
                             fired_ForwardRequest, fired_Leave, fired_LeaveYielded,
                             fired_AnnounceNewView, fired_EnterNewView, knownRequest, knownCommit,
                             knownCheckpoint, knownStable, knownSuspect, knownYield,
                             knownViewChange, knownNewView, retiredRequest, retiredReply,
                             retiredForward, retiredCommit, retiredCheckpoint, retiredStable,
                             retiredSuspect, retiredYield, retiredViewChange, retiredNewView,
                             spentRequestByPrepare, citedRequestByForward, attachedRequestByForward,
                             spentRequestByForward, citedPrepareByViewChange,
                             attachedPrepareByViewChange, spentPrepareByViewChange,
                             citedViewChangeByNewView, attachedViewChangeByNewView,
                             spentViewChangeByNewView, spentPrepareByPrepare, publishedRequest,
                             publishedReply, publishedForward, publishedCommit, publishedCheckpoint,
                             publishedStable, publishedSuspect, publishedYield, publishedViewChange,
                             publishedNewView>>
  /\ Advance

\* Transfer, if nothing that is promised and has not arrived would have prevented it.
Timely_Transfer(self) ==  \* PbftService2.mommie:347
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
  /\ self \notin byz
  /\ IsPositive(f + 1) = TRUE
  /\ \E k \in UNION {SentCheckpoint(self, by) : by \in Decisive(R, f + 1)} :
       \E quorum \in {some \in SUBSET {by \in R : k \in SentCheckpoint(self, by)} :
                        Cardinality(some) = f + 1} :
         \E used \in Product([by \in quorum |-> UsesCheckpoint(self, by, TRUE, {}, k)]) :
           /\ <<k>> \notin fired_Transfer[self]
           /\ LET heldCheckpoint == knownCheckpoint[self] \cup {used[by] : by \in quorum}
              IN  /\ k.n > stable[self]
                  /\ k.n >= floor[self]
                  /\ k.n > stable[self]
                  /\ k.n >= floor[self]
                  /\ LET taken == k.n > applied[self]
                         members == DOMAIN k.answers
                         folded ==
                           LET each[rest \in SUBSET members] ==
                                 IF rest = {}
                                 THEN [publishedReply |-> publishedReply,
                                       retiredReply |-> retiredReply]
                                 ELSE LET c == CHOOSE member \in rest : TRUE
                                          before == each[rest \ {c}]
                                      IN  LET taken3 == k.last[c] > last[self][c]
                                          IN  [publishedReply |-> IF taken3
                                                                  THEN before.publishedReply
                                                                       \cup {[by |-> self,
                                                                              to |-> {c},
                                                                              aud |-> {},
                                                                              rec |-> [client |-> c,
                                                                                       stamp |-> k.last[c],
                                                                                       res |-> k.answers[c]]]}
                                                                  ELSE before.publishedReply,
                                               retiredReply |-> IF taken3
                                                                THEN Republished(before.retiredReply,
                                                                                 [by |-> self,
                                                                                  to |-> {c},
                                                                                  aud |-> {},
                                                                                  rec |-> [client |-> c,
                                                                                           stamp |-> k.last[c],
                                                                                           res |-> k.answers[c]]])
                                                                ELSE before.retiredReply]
                           IN  each[members]
                         last1 == [c \in C |-> Max({last[self][c], Get(k.last, c, 0)})] @@ <<>>
                         retiring ==
                           {stm2 \in publishedRequest :
                              /\ \/ stm2.by = self
                                 \/ /\ self \in stm2.to
                                    /\ [by |-> stm2.by,
                                        mine |-> TRUE,
                                        aud |-> stm2.aud,
                                        rec |-> stm2.rec]
                                       \in knownRequest[self]
                              /\ stm2.rec.stamp <= last1[stm2.rec.client]}
                         gone ==
                           {stm3 \in knownRequest[self] : stm3.rec.stamp <= last1[stm3.rec.client]}
                         lost ==
                           {citation \in attachedRequestByPrepare :
                              /\ citation.to = self
                              /\ \/ citation.stm \in gone
                                 \/ /\ citation.stm.by \in byz
                                    /\ [citation.stm EXCEPT !.mine = TRUE] \in gone}
                         lost2 ==
                           {citation2 \in attachedRequestByForward :
                              /\ citation2.to = self
                              /\ \/ citation2.stm \in gone
                                 \/ /\ citation2.stm.by \in byz
                                    /\ [citation2.stm EXCEPT !.mine = TRUE] \in gone}
                         retiring2 ==
                           {stm6 \in publishedForward :
                              stm6.by = self /\ stm6.rec.stamp <= last1[stm6.rec.client]}
                         retiring3 ==
                           {stm8 \in publishedReply :
                              /\ stm8.by = self
                              /\ stm8.by = self
                              /\ stm8.rec.stamp < last1[stm8.rec.client]}
                         history1 == restore(k.app)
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
                         /\ attachedRequestByForward' = (IF taken
                                                         THEN {citation4 \in attachedRequestByForward :
                                                                 \/ citation4.via.by # self
                                                                 \/ citation4.via \notin retiring2}
                                                         ELSE attachedRequestByForward)
                         /\ citedRequestByForward' = (IF taken
                                                      THEN {citation3 \in citedRequestByForward
                                                                          \ lost2 :
                                                              \/ citation3.via.by # self
                                                              \/ citation3.via \notin retiring2}
                                                      ELSE citedRequestByForward)
                         /\ citedRequestByPrepare' = (IF taken
                                                      THEN citedRequestByPrepare \ lost
                                                      ELSE citedRequestByPrepare)
                         /\ knownCheckpoint' = [knownCheckpoint EXCEPT ![self] = heldCheckpoint]
                         /\ knownRequest' = (IF taken
                                             THEN [knownRequest EXCEPT ![self] = {stm4 \in @ :
                                                                                    ~(stm4.rec.stamp
                                                                                      <= last1[stm4.rec.client])}]
                                             ELSE knownRequest)
                         /\ publishedCheckpoint' = publishedCheckpoint
                                                   \cup {[by |-> self,
                                                          to |-> R,
                                                          aud |-> {},
                                                          rec |-> [n |-> k.n,
                                                                   app |-> k.app,
                                                                   last |-> k.last,
                                                                   answers |-> k.answers,
                                                                   unsaved |-> k.unsaved]]}
                         /\ publishedReply' = (IF taken
                                               THEN folded.publishedReply
                                               ELSE publishedReply)
                         /\ retiredCheckpoint' = Republished(retiredCheckpoint,
                                                             [by |-> self,
                                                              to |-> R,
                                                              aud |-> {},
                                                              rec |-> [n |-> k.n,
                                                                       app |-> k.app,
                                                                       last |-> k.last,
                                                                       answers |-> k.answers,
                                                                       unsaved |-> k.unsaved]])
                         /\ retiredForward' = (IF taken
                                               THEN retiredForward
                                                    \cup {[at |-> self, stm |-> stm5]
                                                            : stm5 \in retiring2}
                                               ELSE retiredForward)
                         /\ retiredReply' = (IF taken
                                             THEN folded.retiredReply
                                                  \cup {[at |-> self, stm |-> stm7]
                                                          : stm7 \in retiring3}
                                             ELSE retiredReply)
                         /\ retiredRequest' = (IF taken
                                               THEN retiredRequest
                                                    \cup {[at |-> self, stm |-> stm]
                                                            : stm \in retiring}
                                               ELSE retiredRequest)
                         /\ spentRequestByForward' = (IF taken
                                                      THEN {citation5 \in spentRequestByForward
                                                                          \cup lost2 :
                                                              \/ citation5.via.by # self
                                                              \/ citation5.via \notin retiring2}
                                                      ELSE spentRequestByForward)
                         /\ spentRequestByPrepare' = (IF taken
                                                      THEN spentRequestByPrepare \cup lost
                                                      ELSE spentRequestByPrepare)
                         /\ UNCHANGED <<byz, externs, executeAnswers, reserved, limit, answered,
                                        open, asked, accepted, started_Client, calls_submit,
                                        knownReply, view, active, locked, voted, votes, prepared,
                                        suspected, backoff, yielded, followed, queue, queued,
                                        forwarded, saved, stable, floor, horizon, log, executed,
                                        calls_transfer, fired_Enqueue, fired_Prepared,
                                        fired_Execute, fired_ForwardRequest, fired_Leave,
                                        fired_LeaveYielded, fired_AnnounceNewView,
                                        fired_EnterNewView, knownPrepare, knownCommit, knownStable,
                                        knownSuspect, knownYield, knownViewChange, knownNewView,
                                        retiredPrepare, retiredCommit, retiredStable,
                                        retiredSuspect, retiredYield, retiredViewChange,
                                        retiredNewView, attachedRequestByPrepare,
                                        citedPrepareByViewChange, attachedPrepareByViewChange,
                                        spentPrepareByViewChange, citedViewChangeByNewView,
                                        attachedViewChangeByNewView, spentViewChangeByNewView,
                                        citedPrepareByPrepare, attachedPrepareByPrepare,
                                        spentPrepareByPrepare, publishedRequest, publishedForward,
                                        publishedPrepare, publishedCommit, publishedStable,
                                        publishedSuspect, publishedYield, publishedViewChange,
                                        publishedNewView>>
  /\ Advance

\* DropBacklog, if nothing that is promised and has not arrived would have prevented it.
Timely_DropBacklog(self) ==  \* PbftService2.mommie:372
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
  /\ self \notin byz
  /\ \E n \in {floor[self]} :
       /\ horizon[self] > n
       /\ horizon[self] > applied[self]
       /\ horizon[self] > n
       /\ horizon[self] > applied[self]
       /\ LET n_2 == Max({n + 1, horizon[self]})
              retiring ==
                {stm2 \in publishedPrepare :
                   /\ \/ stm2.by = self
                      \/ /\ self \in stm2.to
                         /\ [by |-> stm2.by, mine |-> TRUE, aud |-> stm2.aud, rec |-> stm2.rec]
                            \in knownPrepare[self]
                   /\ stm2.rec.n <= n_2}
              gone == {stm3 \in knownPrepare[self] : stm3.rec.n <= n_2}
              lost ==
                {citation7 \in attachedPrepareByViewChange :
                   /\ citation7.to = self
                   /\ \/ citation7.stm \in gone
                      \/ citation7.stm.by \in byz /\ [citation7.stm EXCEPT !.mine = TRUE] \in gone}
              lost2 ==
                {citation8 \in {citation5 \in attachedPrepareByPrepare :
                                  citation5.via.by # self \/ citation5.via \notin retiring} :
                   /\ citation8.to = self
                   /\ \/ citation8.stm \in gone
                      \/ citation8.stm.by \in byz /\ [citation8.stm EXCEPT !.mine = TRUE] \in gone}
              retiring2 ==
                {stm6 \in publishedCommit :
                   (stm6.by = self \/ self \in stm6.to) /\ stm6.rec.n <= n_2}
              retiring3 ==
                {stm9 \in publishedCheckpoint :
                   (stm9.by = self \/ self \in stm9.to) /\ stm9.rec.n < n_2}
              retiring4 ==
                {stm12 \in publishedStable :
                   (stm12.by = self \/ self \in stm12.to) /\ stm12.rec.n < n_2}
          IN  /\ floor' = [floor EXCEPT ![self] = Max({@, n_2})]
              /\ horizon' = [horizon EXCEPT ![self] = Max({@, n_2})]
              /\ attachedPrepareByPrepare' = {citation5 \in attachedPrepareByPrepare :
                                                \/ citation5.via.by # self
                                                \/ citation5.via \notin retiring}
              /\ attachedRequestByPrepare' = {citation2 \in attachedRequestByPrepare :
                                                \/ citation2.via.by # self
                                                \/ citation2.via \notin retiring}
              /\ citedPrepareByPrepare' = {citation4 \in citedPrepareByPrepare :
                                             \/ citation4.via.by # self
                                             \/ citation4.via \notin retiring}
                                          \ lost2
              /\ citedRequestByPrepare' = {citation \in citedRequestByPrepare :
                                             citation.via.by # self \/ citation.via \notin retiring}
              /\ citedPrepareByViewChange' = citedPrepareByViewChange \ lost
              /\ knownCheckpoint' = [knownCheckpoint EXCEPT ![self] = {stm10 \in @ :
                                                                         ~(stm10.rec.n < n_2)}]
              /\ knownCommit' = [knownCommit EXCEPT ![self] = {stm7 \in @ : ~(stm7.rec.n <= n_2)}]
              /\ knownPrepare' = [knownPrepare EXCEPT ![self] = {stm4 \in @ : ~(stm4.rec.n <= n_2)}]
              /\ knownStable' = [knownStable EXCEPT ![self] = {stm13 \in @ : ~(stm13.rec.n < n_2)}]
              /\ retiredCheckpoint' = retiredCheckpoint
                                      \cup {[at |-> self, stm |-> stm8] : stm8 \in retiring3}
              /\ retiredCommit' = retiredCommit
                                  \cup {[at |-> self, stm |-> stm5] : stm5 \in retiring2}
              /\ retiredPrepare' = retiredPrepare
                                   \cup {[at |-> self, stm |-> stm] : stm \in retiring}
              /\ retiredStable' = retiredStable
                                  \cup {[at |-> self, stm |-> stm11] : stm11 \in retiring4}
              /\ spentPrepareByPrepare' = {citation6 \in spentPrepareByPrepare :
                                             \/ citation6.via.by # self
                                             \/ citation6.via \notin retiring}
                                          \cup lost2
              /\ spentRequestByPrepare' = {citation3 \in spentRequestByPrepare :
                                             \/ citation3.via.by # self
                                             \/ citation3.via \notin retiring}
              /\ spentPrepareByViewChange' = spentPrepareByViewChange \cup lost
              /\ UNCHANGED <<byz, externs, executeAnswers, reserved, limit, answered, open, asked,
                             accepted, started_Client, calls_submit, knownReply, view, active,
                             locked, voted, votes, prepared, suspected, backoff, yielded, followed,
                             queue, queued, forwarded, applied, last, answers, unsaved, saved,
                             stable, log, executed, history, answered_, calls_transfer,
                             fired_Enqueue, fired_Prepared, fired_Execute, fired_Transfer,
                             fired_ForwardRequest, fired_Leave, fired_LeaveYielded,
                             fired_AnnounceNewView, fired_EnterNewView, knownRequest, knownSuspect,
                             knownYield, knownViewChange, knownNewView, retiredRequest,
                             retiredReply, retiredForward, retiredSuspect, retiredYield,
                             retiredViewChange, retiredNewView, citedRequestByForward,
                             attachedRequestByForward, spentRequestByForward,
                             attachedPrepareByViewChange, citedViewChangeByNewView,
                             attachedViewChangeByNewView, spentViewChangeByNewView,
                             publishedRequest, publishedReply, publishedForward, publishedPrepare,
                             publishedCommit, publishedCheckpoint, publishedStable,
                             publishedSuspect, publishedYield, publishedViewChange,
                             publishedNewView>>
  /\ Advance

\* ForwardRequest, if nothing that is promised and has not arrived would have prevented it.
Timely_ForwardRequest(self) ==  \* PbftService2.mommie:381
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
  /\ self \notin byz
  /\ \E c \in C :
       \E q \in {stm.rec : stm \in {stm \in knownRequest[self] : stm.by = c /\ Covers(stm.aud, R)}} :
         /\ q.client = c
         /\ \E v \in {view[self]} :
              /\ <<c, q, v>> \notin fired_ForwardRequest[self]
              /\ q.stamp > last[self][c]
              /\ primary(v) # self
              /\ q.stamp > Get(forwarded[self], c, 0)
              /\ Get(forwarded[self], c, 0) <= last[self][c]
              /\ q.stamp > last[self][c]
              /\ primary(v) # self
              /\ q.stamp > Get(forwarded[self], c, 0)
              /\ Get(forwarded[self], c, 0) <= last[self][c]
              /\ LET carrier ==
                       [by |-> self,
                        to |-> {primary(v)},
                        aud |-> {},
                        rec |-> [v |-> v, client |-> c, stamp |-> q.stamp]]
                     citingRequest ==
                       CitationsOfRequest(carrier,
                                          {stm2 \in CitableRequest(self, knownRequest[self]) :
                                             stm2.by = c /\ Covers(stm2.aud, R) /\ stm2.rec = q})
                 IN  /\ fired_ForwardRequest' = [fired_ForwardRequest EXCEPT ![self] = @
                                                                                       \cup {<<c, q,
                                                                                               v>>}]
                     /\ forwarded' = [forwarded EXCEPT ![self] = (c :> q.stamp) @@ @]
                     /\ attachedRequestByForward' = attachedRequestByForward \cup citingRequest
                     /\ citedRequestByForward' = {citation \in citedRequestByForward :
                                                    citation.via # carrier}
                                                 \cup (citingRequest \ spentRequestByForward)
                     /\ publishedForward' = publishedForward
                                            \cup {[by |-> self,
                                                   to |-> {primary(v)},
                                                   aud |-> {},
                                                   rec |-> [v |-> v,
                                                            client |-> c,
                                                            stamp |-> q.stamp]]}
                     /\ retiredForward' = Republished(retiredForward,
                                                      [by |-> self,
                                                       to |-> {primary(v)},
                                                       aud |-> {},
                                                       rec |-> [v |-> v,
                                                                client |-> c,
                                                                stamp |-> q.stamp]])
                     /\ UNCHANGED <<byz, externs, executeAnswers, reserved, limit, answered, open,
                                    asked, accepted, started_Client, calls_submit, knownReply, view,
                                    active, locked, voted, votes, prepared, suspected, backoff,
                                    yielded, followed, queue, queued, applied, last, answers,
                                    unsaved, saved, stable, floor, horizon, log, executed, history,
                                    answered_, calls_transfer, fired_Enqueue, fired_Prepared,
                                    fired_Execute, fired_Transfer, fired_Leave, fired_LeaveYielded,
                                    fired_AnnounceNewView, fired_EnterNewView, knownRequest,
                                    knownPrepare, knownCommit, knownCheckpoint, knownStable,
                                    knownSuspect, knownYield, knownViewChange, knownNewView,
                                    retiredRequest, retiredReply, retiredPrepare, retiredCommit,
                                    retiredCheckpoint, retiredStable, retiredSuspect, retiredYield,
                                    retiredViewChange, retiredNewView, citedRequestByPrepare,
                                    attachedRequestByPrepare, spentRequestByPrepare,
                                    spentRequestByForward, citedPrepareByViewChange,
                                    attachedPrepareByViewChange, spentPrepareByViewChange,
                                    citedViewChangeByNewView, attachedViewChangeByNewView,
                                    spentViewChangeByNewView, citedPrepareByPrepare,
                                    attachedPrepareByPrepare, spentPrepareByPrepare,
                                    publishedRequest, publishedReply, publishedPrepare,
                                    publishedCommit, publishedCheckpoint, publishedStable,
                                    publishedSuspect, publishedYield, publishedViewChange,
                                    publishedNewView>>
  /\ Advance

\* RequestTimeout, if nothing that is promised and has not arrived would have prevented it.
Timely_RequestTimeout(self) ==  \* PbftService2.mommie:393
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
  /\ self \notin byz
  /\ \E c \in C :
       \E q \in {stm.rec : stm \in {stm \in knownRequest[self] : stm.by = c /\ Covers(stm.aud, R)}} :
         /\ q.client = c
         /\ \E v \in {view[self]} :
              /\ (\E served \in {last[self][c]} :
                    /\ v > suspected[self]
                    /\ v < maxView
                    /\ active[self]
                    /\ q.stamp > last[self][c]
                    /\ v > suspected[self]
                    /\ v < maxView
                    /\ active[self]
                    /\ q.stamp > last[self][c])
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
                     /\ retiredCheckpoint' = (IF taken
                                              THEN Republished(retiredCheckpoint,
                                                               [by |-> self,
                                                                to |-> R,
                                                                aud |-> {},
                                                                rec |-> [n |-> applied[self],
                                                                         app |-> snapshot(history[self]),
                                                                         last |-> last[self],
                                                                         answers |-> answers[self],
                                                                         unsaved |-> unsaved[self]]])
                                              ELSE retiredCheckpoint)
                     /\ retiredSuspect' = Republished(retiredSuspect,
                                                      [by |-> self,
                                                       to |-> R,
                                                       aud |-> {},
                                                       rec |-> [v |-> v_2]])
                     /\ UNCHANGED <<byz, externs, executeAnswers, reserved, limit, answered, open,
                                    asked, accepted, started_Client, calls_submit, knownReply, view,
                                    active, locked, voted, votes, prepared, backoff, yielded,
                                    followed, queue, queued, forwarded, applied, last, answers,
                                    unsaved, stable, floor, horizon, log, executed, history,
                                    answered_, calls_transfer, fired_Enqueue, fired_Prepared,
                                    fired_Execute, fired_Transfer, fired_ForwardRequest,
                                    fired_Leave, fired_LeaveYielded, fired_AnnounceNewView,
                                    fired_EnterNewView, knownRequest, knownPrepare, knownCommit,
                                    knownCheckpoint, knownStable, knownSuspect, knownYield,
                                    knownViewChange, knownNewView, retiredRequest, retiredReply,
                                    retiredForward, retiredPrepare, retiredCommit, retiredStable,
                                    retiredYield, retiredViewChange, retiredNewView,
                                    citedRequestByPrepare, attachedRequestByPrepare,
                                    spentRequestByPrepare, citedRequestByForward,
                                    attachedRequestByForward, spentRequestByForward,
                                    citedPrepareByViewChange, attachedPrepareByViewChange,
                                    spentPrepareByViewChange, citedViewChangeByNewView,
                                    attachedViewChangeByNewView, spentViewChangeByNewView,
                                    citedPrepareByPrepare, attachedPrepareByPrepare,
                                    spentPrepareByPrepare, publishedRequest, publishedReply,
                                    publishedForward, publishedPrepare, publishedCommit,
                                    publishedStable, publishedYield, publishedViewChange,
                                    publishedNewView>>
  /\ Advance

\* SlotTimeout, if nothing that is promised and has not arrived would have prevented it.
Timely_SlotTimeout(self) ==  \* PbftService2.mommie:405
  /\ (stage = 0 \/ <<stage, self>> \in {<<10, r3>>, <<11, r4>>}) = TRUE
  /\ self \notin byz
  /\ \E v \in {view[self]} :
       /\ (\E n \in {applied[self]} :
             /\ v > suspected[self]
             /\ v < maxView
             /\ voted[self] > n
             /\ v > suspected[self]
             /\ v < maxView
             /\ voted[self] > n)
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
                                     \cup {[by |-> self, to |-> R, aud |-> {}, rec |-> [v |-> v_2]]}
              /\ retiredCheckpoint' = (IF taken
                                       THEN Republished(retiredCheckpoint,
                                                        [by |-> self,
                                                         to |-> R,
                                                         aud |-> {},
                                                         rec |-> [n |-> applied[self],
                                                                  app |-> snapshot(history[self]),
                                                                  last |-> last[self],
                                                                  answers |-> answers[self],
                                                                  unsaved |-> unsaved[self]]])
                                       ELSE retiredCheckpoint)
              /\ retiredSuspect' = Republished(retiredSuspect,
                                               [by |-> self,
                                                to |-> R,
                                                aud |-> {},
                                                rec |-> [v |-> v_2]])
              /\ UNCHANGED <<byz, externs, executeAnswers, reserved, limit, answered, open, asked,
                             accepted, started_Client, calls_submit, knownReply, view, active,
                             locked, voted, votes, prepared, backoff, yielded, followed, queue,
                             queued, forwarded, applied, last, answers, unsaved, stable, floor,
                             horizon, log, executed, history, answered_, calls_transfer,
                             fired_Enqueue, fired_Prepared, fired_Execute, fired_Transfer,
                             fired_ForwardRequest, fired_Leave, fired_LeaveYielded,
                             fired_AnnounceNewView, fired_EnterNewView, knownRequest, knownPrepare,
                             knownCommit, knownCheckpoint, knownStable, knownSuspect, knownYield,
                             knownViewChange, knownNewView, retiredRequest, retiredReply,
                             retiredForward, retiredPrepare, retiredCommit, retiredStable,
                             retiredYield, retiredViewChange, retiredNewView, citedRequestByPrepare,
                             attachedRequestByPrepare, spentRequestByPrepare, citedRequestByForward,
                             attachedRequestByForward, spentRequestByForward,
                             citedPrepareByViewChange, attachedPrepareByViewChange,
                             spentPrepareByViewChange, citedViewChangeByNewView,
                             attachedViewChangeByNewView, spentViewChangeByNewView,
                             citedPrepareByPrepare, attachedPrepareByPrepare, spentPrepareByPrepare,
                             publishedRequest, publishedReply, publishedForward, publishedPrepare,
                             publishedCommit, publishedStable, publishedYield, publishedViewChange,
                             publishedNewView>>
  /\ Advance

\* NewViewTimeout, if nothing that is promised and has not arrived would have prevented it.
Timely_NewViewTimeout(self) ==  \* PbftService2.mommie:415
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
  /\ self \notin byz
  /\ \E v \in {view[self]} :
       /\ v > suspected[self]
       /\ v < maxView
       /\ (~active[self] \/ applied[self] + 1 \in DOMAIN locked[self]) = TRUE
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
              /\ retiredCheckpoint' = (IF taken
                                       THEN Republished(retiredCheckpoint,
                                                        [by |-> self,
                                                         to |-> R,
                                                         aud |-> {},
                                                         rec |-> [n |-> applied[self],
                                                                  app |-> snapshot(history[self]),
                                                                  last |-> last[self],
                                                                  answers |-> answers[self],
                                                                  unsaved |-> unsaved[self]]])
                                       ELSE retiredCheckpoint)
              /\ retiredSuspect' = Republished(retiredSuspect,
                                               [by |-> self,
                                                to |-> R,
                                                aud |-> {},
                                                rec |-> [v |-> v_2]])
              /\ UNCHANGED <<byz, externs, executeAnswers, reserved, limit, answered, open, asked,
                             accepted, started_Client, calls_submit, knownReply, view, active,
                             locked, voted, votes, prepared, backoff, yielded, followed, queue,
                             queued, forwarded, applied, last, answers, unsaved, stable, floor,
                             horizon, log, executed, history, answered_, calls_transfer,
                             fired_Enqueue, fired_Prepared, fired_Execute, fired_Transfer,
                             fired_ForwardRequest, fired_Leave, fired_LeaveYielded,
                             fired_AnnounceNewView, fired_EnterNewView, knownRequest, knownPrepare,
                             knownCommit, knownCheckpoint, knownStable, knownSuspect, knownYield,
                             knownViewChange, knownNewView, retiredRequest, retiredReply,
                             retiredForward, retiredPrepare, retiredCommit, retiredStable,
                             retiredYield, retiredViewChange, retiredNewView, citedRequestByPrepare,
                             attachedRequestByPrepare, spentRequestByPrepare, citedRequestByForward,
                             attachedRequestByForward, spentRequestByForward,
                             citedPrepareByViewChange, attachedPrepareByViewChange,
                             spentPrepareByViewChange, citedViewChangeByNewView,
                             attachedViewChangeByNewView, spentViewChangeByNewView,
                             citedPrepareByPrepare, attachedPrepareByPrepare, spentPrepareByPrepare,
                             publishedRequest, publishedReply, publishedForward, publishedPrepare,
                             publishedCommit, publishedStable, publishedYield, publishedViewChange,
                             publishedNewView>>
  /\ Advance

\* Leave, if nothing that is promised and has not arrived would have prevented it.
Timely_Leave(self) ==  \* PbftService2.mommie:434
  /\ (stage = 0 \/ <<stage, self>> \in {<<13, r2>>, <<14, r3>>, <<15, r4>>}) = TRUE
  /\ self \notin byz
  /\ IsPositive(2 * f + 1) = TRUE
  /\ \E s \in UNION {SentSuspect(self, by) : by \in Decisive(R, 2 * f + 1)} :
       \E quorum \in {some \in SUBSET {by \in R : s \in SentSuspect(self, by)} :
                        Cardinality(some) = 2 * f + 1} :
         \E used \in Product([by \in quorum |-> UsesSuspect(self, by, TRUE, {}, s)]) :
           /\ <<s>> \notin fired_Leave[self]
           /\ LET heldSuspect == knownSuspect[self] \cup {used[by] : by \in quorum}
              IN  /\ s.v >= view[self]
                  /\ s.v <= suspected[self]
                  /\ s.v >= view[self]
                  /\ s.v <= suspected[self]
                  /\ LET v == s.v
                         view1 == v + 1
                         carrier ==
                           [by |-> self,
                            to |-> {primary(view1), self},
                            aud |-> R,
                            rec |-> [v |-> view1,
                                     stable |-> stable[self],
                                     prepared |-> report(self)]]
                         citingPrepare ==
                           CitationsOfPrepare(carrier,
                                              UNION {{stm \in CitablePrepare(self,
                                                                             knownPrepare[self]) :
                                                        /\ stm.by \in R
                                                        /\ Covers(stm.aud, R)
                                                        /\ stm.rec = p2}
                                                       : p2 \in {prepared[self][n]
                                                                   : n \in DOMAIN prepared[self]}})
                         retiring ==
                           {stm3 \in publishedSuspect :
                              (stm3.by = self \/ self \in stm3.to) /\ stm3.rec.v < v}
                         retiring2 ==
                           {stm6 \in publishedYield :
                              (stm6.by = self \/ self \in stm6.to) /\ stm6.rec.v < v}
                         knownViewChangeNow ==
                           [knownViewChange EXCEPT ![self] = @
                                                             \cup OwnStatements(self,
                                                                                {[by |-> self,
                                                                                  to |-> {primary(view1),
                                                                                          self},
                                                                                  aud |-> R,
                                                                                  rec |-> [v |-> view1,
                                                                                           stable |-> stable[self],
                                                                                           prepared |-> report(self)]]})]
                         retiring3 ==
                           {stm9 \in publishedViewChange :
                              /\ \/ stm9.by = self
                                 \/ /\ self \in stm9.to
                                    /\ [by |-> stm9.by,
                                        mine |-> TRUE,
                                        aud |-> stm9.aud,
                                        rec |-> stm9.rec]
                                       \in knownViewChangeNow[self]
                              /\ stm9.rec.v <= v}
                         gone ==
                           {stm10 \in knownViewChangeNow[self] :
                              /\ stm10.by # self \/ stm10 \in AsHeldBy(self, publishedViewChange)
                              /\ stm10.rec.v <= v}
                         lost ==
                           {citation5 \in attachedViewChangeByNewView :
                              /\ citation5.to = self
                              /\ \/ citation5.stm \in gone
                                 \/ /\ citation5.stm.by \in byz
                                    /\ [citation5.stm EXCEPT !.mine = TRUE] \in gone}
                         retiring4 ==
                           {stm13 \in publishedNewView :
                              (stm13.by = self \/ self \in stm13.to) /\ stm13.rec.v <= v}
                         retiring5 ==
                           {stm16 \in publishedForward : stm16.by = self /\ stm16.rec.v <= v}
                         retiring6 ==
                           {stm18 \in publishedPrepare :
                              /\ \/ stm18.by = self
                                 \/ /\ self \in stm18.to
                                    /\ [by |-> stm18.by,
                                        mine |-> TRUE,
                                        aud |-> stm18.aud,
                                        rec |-> stm18.rec]
                                       \in knownPrepare[self]
                              /\ stm18.rec.n \in DOMAIN prepared[self]
                              /\ stm18.rec.v < prepared[self][stm18.rec.n].v}
                         gone2 ==
                           {stm19 \in knownPrepare[self] :
                              /\ stm19.rec.n \in DOMAIN prepared[self]
                              /\ stm19.rec.v < prepared[self][stm19.rec.n].v}
                         lost2 ==
                           {citation18 \in {citation3 \in attachedPrepareByViewChange
                                                          \cup citingPrepare :
                                              \/ citation3.via.by # self
                                              \/ citation3.via \notin retiring3} :
                              /\ citation18.to = self
                              /\ \/ citation18.stm \in gone2
                                 \/ /\ citation18.stm.by \in byz
                                    /\ [citation18.stm EXCEPT !.mine = TRUE] \in gone2}
                         lost3 ==
                           {citation19 \in {citation16 \in attachedPrepareByPrepare :
                                              \/ citation16.via.by # self
                                              \/ citation16.via \notin retiring6} :
                              /\ citation19.to = self
                              /\ \/ citation19.stm \in gone2
                                 \/ /\ citation19.stm.by \in byz
                                    /\ [citation19.stm EXCEPT !.mine = TRUE] \in gone2}
                         retiring7 ==
                           {stm22 \in publishedCommit :
                              /\ stm22.by = self \/ self \in stm22.to
                              /\ stm22.rec.v <= v
                              /\ stm22.rec.n <= applied[self]}
                     IN  /\ fired_Leave' = [fired_Leave EXCEPT ![self] = @ \cup {<<s>>}]
                         /\ view' = [view EXCEPT ![self] = view1]
                         /\ active' = [active EXCEPT ![self] = FALSE]
                         /\ locked' = [locked EXCEPT ![self] = <<>>]
                         /\ voted' = [voted EXCEPT ![self] = stable[self]]
                         /\ backoff' = [backoff EXCEPT ![self] = Min({2 * @, maxBackoff})]
                         /\ queue' = [queue EXCEPT ![self] = <<>>]
                         /\ queued' = [queued EXCEPT ![self] = [c \in C |-> 0]]
                         /\ forwarded' = [forwarded EXCEPT ![self] = <<>>]
                         /\ attachedRequestByForward' = {citation10 \in attachedRequestByForward :
                                                           \/ citation10.via.by # self
                                                           \/ citation10.via \notin retiring5}
                         /\ attachedViewChangeByNewView' = {citation7 \in attachedViewChangeByNewView :
                                                              \/ citation7.via.by # self
                                                              \/ citation7.via \notin retiring4}
                         /\ attachedPrepareByPrepare' = {citation16 \in attachedPrepareByPrepare :
                                                           \/ citation16.via.by # self
                                                           \/ citation16.via \notin retiring6}
                         /\ attachedRequestByPrepare' = {citation13 \in attachedRequestByPrepare :
                                                           \/ citation13.via.by # self
                                                           \/ citation13.via \notin retiring6}
                         /\ attachedPrepareByViewChange' = {citation3 \in attachedPrepareByViewChange
                                                                          \cup citingPrepare :
                                                              \/ citation3.via.by # self
                                                              \/ citation3.via \notin retiring3}
                         /\ citedRequestByForward' = {citation9 \in citedRequestByForward :
                                                        \/ citation9.via.by # self
                                                        \/ citation9.via \notin retiring5}
                         /\ citedViewChangeByNewView' = {citation6 \in citedViewChangeByNewView
                                                                       \ lost :
                                                           \/ citation6.via.by # self
                                                           \/ citation6.via \notin retiring4}
                         /\ citedPrepareByPrepare' = {citation15 \in citedPrepareByPrepare :
                                                        \/ citation15.via.by # self
                                                        \/ citation15.via \notin retiring6}
                                                     \ lost3
                         /\ citedRequestByPrepare' = {citation12 \in citedRequestByPrepare :
                                                        \/ citation12.via.by # self
                                                        \/ citation12.via \notin retiring6}
                         /\ citedPrepareByViewChange' = {citation2 \in {citation \in citedPrepareByViewChange :
                                                                          citation.via # carrier}
                                                                       \cup (citingPrepare
                                                                             \ spentPrepareByViewChange) :
                                                           \/ citation2.via.by # self
                                                           \/ citation2.via \notin retiring3}
                                                        \ lost2
                         /\ knownCommit' = [knownCommit EXCEPT ![self] = {stm23 \in @ :
                                                                            ~(/\ stm23.rec.v <= v
                                                                              /\ stm23.rec.n
                                                                                 <= applied[self])}]
                         /\ knownNewView' = [knownNewView EXCEPT ![self] = {stm14 \in @ :
                                                                              ~(stm14.rec.v <= v)}]
                         /\ knownPrepare' = [knownPrepare EXCEPT ![self] = {stm20 \in @ :
                                                                              ~(/\ stm20.rec.n \in DOMAIN prepared[self]
                                                                                /\ stm20.rec.v
                                                                                   < prepared[self][stm20.rec.n].v)}]
                         /\ knownSuspect' = [[knownSuspect EXCEPT ![self] = heldSuspect] EXCEPT ![self] = {stm4 \in @ :
                                                                                                             ~(stm4.rec.v
                                                                                                               < v)}]
                         /\ knownViewChange' = [knownViewChangeNow EXCEPT ![self] = {stm11 \in @ :
                                                                                       ~(/\ \/ stm11.by
                                                                                               # self
                                                                                            \/ stm11 \in AsHeldBy(self,
                                                                                                                  publishedViewChange)
                                                                                         /\ stm11.rec.v
                                                                                            <= v)}]
                         /\ knownYield' = [knownYield EXCEPT ![self] = {stm7 \in @ :
                                                                          ~(stm7.rec.v < v)}]
                         /\ publishedViewChange' = publishedViewChange
                                                   \cup {[by |-> self,
                                                          to |-> {primary(view1), self},
                                                          aud |-> R,
                                                          rec |-> [v |-> view1,
                                                                   stable |-> stable[self],
                                                                   prepared |-> report(self)]]}
                         /\ retiredCommit' = retiredCommit
                                             \cup {[at |-> self, stm |-> stm21]
                                                     : stm21 \in retiring7}
                         /\ retiredForward' = retiredForward
                                              \cup {[at |-> self, stm |-> stm15]
                                                      : stm15 \in retiring5}
                         /\ retiredNewView' = retiredNewView
                                              \cup {[at |-> self, stm |-> stm12]
                                                      : stm12 \in retiring4}
                         /\ retiredPrepare' = retiredPrepare
                                              \cup {[at |-> self, stm |-> stm17]
                                                      : stm17 \in retiring6}
                         /\ retiredSuspect' = retiredSuspect
                                              \cup {[at |-> self, stm |-> stm2] : stm2 \in retiring}
                         /\ retiredViewChange' = Republished(retiredViewChange,
                                                             [by |-> self,
                                                              to |-> {primary(view1), self},
                                                              aud |-> R,
                                                              rec |-> [v |-> view1,
                                                                       stable |-> stable[self],
                                                                       prepared |-> report(self)]])
                                                 \cup {[at |-> self, stm |-> stm8]
                                                         : stm8 \in retiring3}
                         /\ retiredYield' = retiredYield
                                            \cup {[at |-> self, stm |-> stm5] : stm5 \in retiring2}
                         /\ spentRequestByForward' = {citation11 \in spentRequestByForward :
                                                        \/ citation11.via.by # self
                                                        \/ citation11.via \notin retiring5}
                         /\ spentViewChangeByNewView' = {citation8 \in spentViewChangeByNewView
                                                                       \cup lost :
                                                           \/ citation8.via.by # self
                                                           \/ citation8.via \notin retiring4}
                         /\ spentPrepareByPrepare' = {citation17 \in spentPrepareByPrepare :
                                                        \/ citation17.via.by # self
                                                        \/ citation17.via \notin retiring6}
                                                     \cup lost3
                         /\ spentRequestByPrepare' = {citation14 \in spentRequestByPrepare :
                                                        \/ citation14.via.by # self
                                                        \/ citation14.via \notin retiring6}
                         /\ spentPrepareByViewChange' = {citation4 \in spentPrepareByViewChange :
                                                           \/ citation4.via.by # self
                                                           \/ citation4.via \notin retiring3}
                                                        \cup lost2
                         /\ UNCHANGED <<byz, externs, executeAnswers, reserved, limit, answered,
                                        open, asked, accepted, started_Client, calls_submit,
                                        knownReply, votes, prepared, suspected, yielded, followed,
                                        applied, last, answers, unsaved, saved, stable, floor,
                                        horizon, log, executed, history, answered_, calls_transfer,
                                        fired_Enqueue, fired_Prepared, fired_Execute,
                                        fired_Transfer, fired_ForwardRequest, fired_LeaveYielded,
                                        fired_AnnounceNewView, fired_EnterNewView, knownRequest,
                                        knownCheckpoint, knownStable, retiredRequest, retiredReply,
                                        retiredCheckpoint, retiredStable, publishedRequest,
                                        publishedReply, publishedForward, publishedPrepare,
                                        publishedCommit, publishedCheckpoint, publishedStable,
                                        publishedSuspect, publishedYield, publishedNewView>>
  /\ Advance

\* One Request statement arrives.
ArriveRequest(self) ==
  /\ self \notin byz
  /\ \E stm \in (OfferedRequest(self) \cup CitedRequest(self)) \ knownRequest[self] :
       /\ knownRequest' = [knownRequest EXCEPT ![self] = @ \cup {stm}]
       /\ UNCHANGED <<byz, externs, executeAnswers, reserved, limit, answered, open, asked,
                      accepted, started_Client, calls_submit, knownReply, view, active, locked,
                      voted, votes, prepared, suspected, backoff, yielded, followed, queue, queued,
                      forwarded, applied, last, answers, unsaved, saved, stable, floor, horizon,
                      log, executed, history, answered_, calls_transfer, fired_Enqueue,
                      fired_Prepared, fired_Execute, fired_Transfer, fired_ForwardRequest,
                      fired_Leave, fired_LeaveYielded, fired_AnnounceNewView, fired_EnterNewView,
                      knownPrepare, knownCommit, knownCheckpoint, knownStable, knownSuspect,
                      knownYield, knownViewChange, knownNewView, retiredRequest, retiredReply,
                      retiredForward, retiredPrepare, retiredCommit, retiredCheckpoint,
                      retiredStable, retiredSuspect, retiredYield, retiredViewChange,
                      retiredNewView, citedRequestByPrepare, attachedRequestByPrepare,
                      spentRequestByPrepare, citedRequestByForward, attachedRequestByForward,
                      spentRequestByForward, citedPrepareByViewChange, attachedPrepareByViewChange,
                      spentPrepareByViewChange, citedViewChangeByNewView,
                      attachedViewChangeByNewView, spentViewChangeByNewView, citedPrepareByPrepare,
                      attachedPrepareByPrepare, spentPrepareByPrepare, publishedRequest,
                      publishedReply, publishedForward, publishedPrepare, publishedCommit,
                      publishedCheckpoint, publishedStable, publishedSuspect, publishedYield,
                      publishedViewChange, publishedNewView, stage>>

\* One Prepare statement arrives.
ArrivePrepare(self) ==
  /\ self \notin byz
  /\ \E stm \in (OfferedPrepare(self) \cup CitedPrepare(self)) \ knownPrepare[self] :
       /\ knownPrepare' = [knownPrepare EXCEPT ![self] = @ \cup {stm}]
       /\ UNCHANGED <<byz, externs, executeAnswers, reserved, limit, answered, open, asked,
                      accepted, started_Client, calls_submit, knownReply, view, active, locked,
                      voted, votes, prepared, suspected, backoff, yielded, followed, queue, queued,
                      forwarded, applied, last, answers, unsaved, saved, stable, floor, horizon,
                      log, executed, history, answered_, calls_transfer, fired_Enqueue,
                      fired_Prepared, fired_Execute, fired_Transfer, fired_ForwardRequest,
                      fired_Leave, fired_LeaveYielded, fired_AnnounceNewView, fired_EnterNewView,
                      knownRequest, knownCommit, knownCheckpoint, knownStable, knownSuspect,
                      knownYield, knownViewChange, knownNewView, retiredRequest, retiredReply,
                      retiredForward, retiredPrepare, retiredCommit, retiredCheckpoint,
                      retiredStable, retiredSuspect, retiredYield, retiredViewChange,
                      retiredNewView, citedRequestByPrepare, attachedRequestByPrepare,
                      spentRequestByPrepare, citedRequestByForward, attachedRequestByForward,
                      spentRequestByForward, citedPrepareByViewChange, attachedPrepareByViewChange,
                      spentPrepareByViewChange, citedViewChangeByNewView,
                      attachedViewChangeByNewView, spentViewChangeByNewView, citedPrepareByPrepare,
                      attachedPrepareByPrepare, spentPrepareByPrepare, publishedRequest,
                      publishedReply, publishedForward, publishedPrepare, publishedCommit,
                      publishedCheckpoint, publishedStable, publishedSuspect, publishedYield,
                      publishedViewChange, publishedNewView, stage>>

\* One ViewChange statement arrives.
ArriveViewChange(self) ==
  /\ self \notin byz
  /\ \E stm \in (OfferedViewChange(self) \cup CitedViewChange(self)) \ knownViewChange[self] :
       /\ knownViewChange' = [knownViewChange EXCEPT ![self] = @ \cup {stm}]
       /\ UNCHANGED <<byz, externs, executeAnswers, reserved, limit, answered, open, asked,
                      accepted, started_Client, calls_submit, knownReply, view, active, locked,
                      voted, votes, prepared, suspected, backoff, yielded, followed, queue, queued,
                      forwarded, applied, last, answers, unsaved, saved, stable, floor, horizon,
                      log, executed, history, answered_, calls_transfer, fired_Enqueue,
                      fired_Prepared, fired_Execute, fired_Transfer, fired_ForwardRequest,
                      fired_Leave, fired_LeaveYielded, fired_AnnounceNewView, fired_EnterNewView,
                      knownRequest, knownPrepare, knownCommit, knownCheckpoint, knownStable,
                      knownSuspect, knownYield, knownNewView, retiredRequest, retiredReply,
                      retiredForward, retiredPrepare, retiredCommit, retiredCheckpoint,
                      retiredStable, retiredSuspect, retiredYield, retiredViewChange,
                      retiredNewView, citedRequestByPrepare, attachedRequestByPrepare,
                      spentRequestByPrepare, citedRequestByForward, attachedRequestByForward,
                      spentRequestByForward, citedPrepareByViewChange, attachedPrepareByViewChange,
                      spentPrepareByViewChange, citedViewChangeByNewView,
                      attachedViewChangeByNewView, spentViewChangeByNewView, citedPrepareByPrepare,
                      attachedPrepareByPrepare, spentPrepareByPrepare, publishedRequest,
                      publishedReply, publishedForward, publishedPrepare, publishedCommit,
                      publishedCheckpoint, publishedStable, publishedSuspect, publishedYield,
                      publishedViewChange, publishedNewView, stage>>

------------------------------------------------------------------------------
\* TIMELY: timeouts wait until the system is idle.

\* The instances of Accept that are pending at self once what is promised has arrived.
Work_Accept(self) ==
  IF self \notin byz /\ started_Client[self]
  THEN IF IsPositive(f + 1)
       THEN {<<r>>
               : r \in {r \in UNION {{stm.rec
                                        : stm \in {stm \in SureReply(self) :
                                                     stm.by = by /\ stm.mine}}
                                       : by \in R} :
                          /\ r.client = self
                          /\ Cardinality({by \in R :
                                            r \in {stm2.rec
                                                     : stm2 \in {stm2 \in SureReply(self) :
                                                                   stm2.by = by /\ stm2.mine}}})
                             >= f + 1
                          /\ r.stamp > answered[self]
                          /\ r.stamp <= answered[self] + 1}}
       ELSE {}
  ELSE {}

\* The instances of Enqueue that are pending at self once what is promised has arrived.
Work_Enqueue(self) ==
  IF self \notin byz
  THEN UNION {UNION {{<<c, q, v>>
                        : v \in {v \in {view[self]} :
                                   /\ <<c, q, v>> \notin fired_Enqueue[self]
                                   /\ q.stamp > last[self][c]
                                   /\ primary(v) = self
                                   /\ q.stamp > queued[self][c]
                                   /\ queued[self][c] <= last[self][c]}}
                       : q \in {q \in {stm.rec
                                         : stm \in {stm \in knownRequest[self]
                                                            \cup SureRequest(self) :
                                                      stm.by = c /\ Covers(stm.aud, R)}} :
                                  q.client = c}}
                : c \in C}
  ELSE {}

\* The instances of Propose that are pending at self once what is promised has arrived.
Work_Propose(self) ==
  IF /\ self \notin byz
     /\ Len(queue[self]) > 0
     /\ active[self]
     /\ view[self] > yielded[self]
     /\ voted[self] < stable[self] + window
     /\ voted[self] < applied[self] + pipeline
     /\ voted[self] + 1 \notin DOMAIN locked[self]
  THEN {<<k>> : k \in {votes[self]}}
  ELSE {}

\* The instances of AcceptProposal that are pending at self once what is promised has arrived.
Work_AcceptProposal(self) ==
  IF self \notin byz
  THEN UNION {{<<p, k>>
                 : k \in {k \in {votes[self]} :
                            /\ p.n > floor[self]
                            /\ p.n > voted[self]
                            /\ p.n <= voted[self] + 1
                            /\ p.n <= stable[self] + window
                            /\ p.n <= applied[self] + pipeline
                            /\ active[self]
                            /\ p.n \notin DOMAIN locked[self]
                            /\ isValid(self, knownRequest[self] \cup SureRequest(self), p.batch)}}
                : p \in {p \in {stm.rec
                                  : stm \in {stm \in knownPrepare[self] \cup SurePrepare(self) :
                                               stm.mine}} :
                           /\ p.v = view[self]
                           /\ p \in {stm2.rec
                                       : stm2 \in {stm2 \in knownPrepare[self]
                                                            \cup SurePrepare(self) :
                                                     /\ stm2.by = primary(p.v)
                                                     /\ stm2.mine
                                                     /\ Covers(stm2.aud, R)}}}}
  ELSE {}

\* The instances of Second that are pending at self once what is promised has arrived.
Work_Second(self) ==
  IF self \notin byz
  THEN IF IsPositive(f + 1)
       THEN UNION {{<<p, k>>
                      : k \in {k \in {votes[self]} :
                                 /\ p.n > floor[self]
                                 /\ p.n > voted[self]
                                 /\ p.n <= voted[self] + 1
                                 /\ p.n <= stable[self] + window}}
                     : p \in {p \in UNION {{stm.rec
                                              : stm \in {stm \in knownPrepare[self]
                                                                 \cup SurePrepare(self) :
                                                           /\ stm.by = by
                                                           /\ stm.mine
                                                           /\ Covers(stm.aud, R)}}
                                             : by \in R} :
                                /\ p.v = view[self]
                                /\ Cardinality({by \in R :
                                                  p \in {stm2.rec
                                                           : stm2 \in {stm2 \in knownPrepare[self]
                                                                                \cup SurePrepare(self) :
                                                                         /\ stm2.by = by
                                                                         /\ stm2.mine
                                                                         /\ Covers(stm2.aud, R)}}})
                                   >= f + 1}}
       ELSE {}
  ELSE {}

\* The instances of Prepared that are pending at self once what is promised has arrived.
Work_Prepared(self) ==
  IF self \notin byz
  THEN IF IsPositive(2 * f + 1)
       THEN {<<p>>
               : p \in {p \in UNION {{stm.rec
                                        : stm \in {stm \in knownPrepare[self] \cup SurePrepare(self) :
                                                     stm.by = by /\ stm.mine /\ Covers(stm.aud, R)}}
                                       : by \in R} :
                          /\ p.v = view[self]
                          /\ Cardinality({by \in R :
                                            p \in {stm2.rec
                                                     : stm2 \in {stm2 \in knownPrepare[self]
                                                                          \cup SurePrepare(self) :
                                                                   /\ stm2.by = by
                                                                   /\ stm2.mine
                                                                   /\ Covers(stm2.aud, R)}}})
                             >= 2 * f + 1
                          /\ <<p>> \notin fired_Prepared[self]
                          /\ p.n > floor[self]
                          /\ p.n <= voted[self]}}
       ELSE {}
  ELSE {}

\* The instances of Execute that are pending at self once what is promised has arrived.
Work_Execute(self) ==
  IF self \notin byz
  THEN IF IsPositive(2 * f + 1)
       THEN {<<k>>
               : k \in {k \in UNION {{stm.rec
                                        : stm \in {stm \in SureCommit(self) :
                                                     stm.by = by /\ stm.mine}}
                                       : by \in R} :
                          /\ Cardinality({by \in R :
                                            k \in {stm2.rec
                                                     : stm2 \in {stm2 \in SureCommit(self) :
                                                                   stm2.by = by /\ stm2.mine}}})
                             >= 2 * f + 1
                          /\ <<k>> \notin fired_Execute[self]
                          /\ k.n > applied[self]
                          /\ k.n <= applied[self] + 1
                          /\ k.n > floor[self]}}
       ELSE {}
  ELSE {}

\* The instances of Stabilise that are pending at self once what is promised has arrived.
Work_Stabilise(self) ==
  IF self \notin byz
  THEN IF IsPositive(2 * f + 1)
       THEN {<<k>>
               : k \in {k \in UNION {{stm.rec
                                        : stm \in {stm \in SureCheckpoint(self) :
                                                     stm.by = by /\ stm.mine}}
                                       : by \in R} :
                          /\ Cardinality({by \in R :
                                            k \in {stm2.rec
                                                     : stm2 \in {stm2 \in SureCheckpoint(self) :
                                                                   stm2.by = by /\ stm2.mine}}})
                             >= 2 * f + 1
                          /\ k.n > stable[self]
                          /\ k.n >= floor[self]
                          /\ k.n <= applied[self]}}
       ELSE {}
  ELSE {}

\* The instances of NoticeLag that are pending at self once what is promised has arrived.
Work_NoticeLag(self) ==
  IF self \notin byz
  THEN IF IsPositive(f + 1)
       THEN LET s == [empty |-> "Stable"]
            IN  UNION {UNION {{<<s, h>> : h \in {horizon[self]}}
                                : ns \in Product([by \in quorum |->
                                                    {rec.n
                                                       : rec \in {rec \in {stm.rec
                                                                             : stm \in {stm \in SureStable(self) :
                                                                                          /\ stm.by = by
                                                                                          /\ stm.mine}} :
                                                                    /\ rec.n > horizon[self]
                                                                    /\ rec.n > applied[self]}}])}
                         : quorum \in {some \in SUBSET {by \in R :
                                                          {rec \in {stm.rec
                                                                      : stm \in {stm \in SureStable(self) :
                                                                                   /\ stm.by = by
                                                                                   /\ stm.mine}} :
                                                             /\ rec.n > horizon[self]
                                                             /\ rec.n > applied[self]}
                                                          # {}} :
                                         Cardinality(some) >= f + 1}}
       ELSE {}
  ELSE {}

\* The instances of Echo that are pending at self once what is promised has arrived.
Work_Echo(self) ==
  IF self \notin byz
  THEN IF IsPositive(f + 1)
       THEN {<<s>>
               : s \in {s \in UNION {{stm.rec
                                        : stm \in {stm \in SureSuspect(self) :
                                                     stm.by = by /\ stm.mine}}
                                       : by \in R} :
                          /\ Cardinality({by \in R :
                                            s \in {stm2.rec
                                                     : stm2 \in {stm2 \in SureSuspect(self) :
                                                                   stm2.by = by /\ stm2.mine}}})
                             >= f + 1
                          /\ s.v > suspected[self]}}
       ELSE {}
  ELSE {}

\* The instances of FollowYield that are pending at self once what is promised has arrived.
Work_FollowYield(self) ==
  IF self \notin byz
  THEN {<<y>>
          : y \in {y \in {stm.rec : stm \in {stm \in SureYield(self) : stm.mine}} :
                     /\ y.v = view[self]
                     /\ y \in {stm2.rec
                                 : stm2 \in {stm2 \in SureYield(self) :
                                               stm2.by = primary(y.v) /\ stm2.mine}}
                     /\ y.v > followed[self]
                     /\ y.n <= applied[self]}}
  ELSE {}

\* The instances of LeaveYielded that are pending at self once what is promised has arrived.
Work_LeaveYielded(self) ==
  IF self \notin byz
  THEN IF IsPositive(2 * f + 1)
       THEN {<<s>>
               : s \in {s \in UNION {{stm.rec
                                        : stm \in {stm \in SureSuspect(self) :
                                                     stm.by = by /\ stm.mine}}
                                       : by \in R} :
                          /\ Cardinality({by \in R :
                                            s \in {stm2.rec
                                                     : stm2 \in {stm2 \in SureSuspect(self) :
                                                                   stm2.by = by /\ stm2.mine}}})
                             >= 2 * f + 1
                          /\ <<s>> \notin fired_LeaveYielded[self]
                          /\ s.v >= view[self]
                          /\ s.v <= followed[self]
                          /\ applied[self] <= stable[self]}}
       ELSE {}
  ELSE {}

\* The instances of AnnounceNewView that are pending at self once what is promised has arrived.
Work_AnnounceNewView(self) ==
  IF /\ self \notin byz
     /\ ~active[self]
     /\ (LET v_of_primary == view[self]
         IN  Cardinality(R) # 0 /\ Remainder(v_of_primary, Cardinality(R)) \in 0..Len(OrderR) - 1)
        => primary(view[self]) = self
  THEN IF IsPositive(2 * f + 1)
       THEN LET w == [v |-> view[self]]
            IN  UNION {UNION {IF <<w>> \notin fired_AnnounceNewView[self]
                              THEN IF primary(view[self]) = self THEN {<<w>>} ELSE {}
                              ELSE {}
                                : said \in Product([by \in q |->
                                                      {[stable |-> rec.stable,
                                                        prepared |-> rec.prepared]
                                                         : rec \in {rec \in {stm.rec
                                                                               : stm \in {stm \in knownViewChange[self]
                                                                                                  \cup SureViewChange(self) :
                                                                                            /\ stm.by = by
                                                                                            /\ stm.mine
                                                                                            /\ Covers(stm.aud,
                                                                                                      R)}} :
                                                                      /\ rec.v = view[self]
                                                                      /\ ~active[self]
                                                                      /\ isProved(self,
                                                                                  knownPrepare[self]
                                                                                  \cup SurePrepare(self),
                                                                                  rec)}}])}
                         : q \in {some \in SUBSET {by \in R :
                                                     {rec \in {stm.rec
                                                                 : stm \in {stm \in knownViewChange[self]
                                                                                    \cup SureViewChange(self) :
                                                                              /\ stm.by = by
                                                                              /\ stm.mine
                                                                              /\ Covers(stm.aud, R)}} :
                                                        /\ rec.v = view[self]
                                                        /\ ~active[self]
                                                        /\ isProved(self,
                                                                    knownPrepare[self]
                                                                    \cup SurePrepare(self),
                                                                    rec)}
                                                     # {}} :
                                    Cardinality(some) = 2 * f + 1}}
       ELSE {}
  ELSE {}

\* The instances of EnterNewView that are pending at self once what is promised has arrived.
Work_EnterNewView(self) ==
  IF /\ self \notin byz
     /\ ~active[self]
     /\ (LET v_of_primary == view[self]
         IN  Cardinality(R) # 0 /\ Remainder(v_of_primary, Cardinality(R)) \in 0..Len(OrderR) - 1)
        => primary(view[self]) # self
  THEN UNION {LET w == [v |-> nv.v]
              IN  IF Cardinality({by \in R :
                                    {rec \in {stm3.rec
                                                : stm3 \in {stm3 \in knownViewChange[self]
                                                                     \cup SureViewChange(self) :
                                                              /\ stm3.by = by
                                                              /\ Covers(stm3.aud, {self})}} :
                                       rec.v = nv.v /\ isCovered(self, rec, nv.locked)}
                                    # {}})
                     >= 2 * f + 1
                  THEN IF <<nv, w>> \notin fired_EnterNewView[self]
                       THEN IF primary(view[self]) # self THEN {<<nv, w>>} ELSE {}
                       ELSE {}
                  ELSE {}
                : nv \in {nv \in {stm.rec : stm \in {stm \in SureNewView(self) : stm.mine}} :
                            /\ nv.v = view[self]
                            /\ nv \in {stm2.rec
                                         : stm2 \in {stm2 \in SureNewView(self) :
                                                       stm2.by = primary(nv.v) /\ stm2.mine}}
                            /\ IsPositive(2 * f + 1)}}
  ELSE {}

\* The instances of Reprepare that are pending at self once what is promised has arrived.
Work_Reprepare(self) ==
  IF self \notin byz
  THEN IF IsPositive(2 * f + 1)
       THEN UNION {{<<p, k>>
                      : k \in {k \in {votes[self]} :
                                 /\ p.n > floor[self]
                                 /\ p.v < view[self]
                                 /\ p.n > voted[self]
                                 /\ p.n <= voted[self] + 1
                                 /\ p.n <= stable[self] + window
                                 /\ active[self]
                                 /\ p.v = Get(locked[self], p.n, -1)
                                 /\ p.v >= Get(report(self), p.n, -1)}}
                     : p \in {p \in UNION {{stm.rec
                                              : stm \in {stm \in knownPrepare[self]
                                                                 \cup SurePrepare(self) :
                                                           stm.by = by /\ Covers(stm.aud, R)}}
                                             : by \in R} :
                                Cardinality({by \in R :
                                               p \in {stm2.rec
                                                        : stm2 \in {stm2 \in knownPrepare[self]
                                                                             \cup SurePrepare(self) :
                                                                      /\ stm2.by = by
                                                                      /\ Covers(stm2.aud, R)}}})
                                >= 2 * f + 1}}
       ELSE {}
  ELSE {}

\* Whether some node has work to do.
Busy ==
  \/ \E self \in C : self \notin byz /\ ~started_Client[self]
  \/ \E self \in C : Work_Accept(self) # {}
  \/ \E self \in R : Work_Enqueue(self) # {}
  \/ \E self \in R : Work_Propose(self) # {}
  \/ \E self \in R : Work_AcceptProposal(self) # {}
  \/ \E self \in R : Work_Second(self) # {}
  \/ \E self \in R : Work_Prepared(self) # {}
  \/ \E self \in R : Work_Execute(self) # {}
  \/ \E self \in R : Work_Stabilise(self) # {}
  \/ \E self \in R : Work_NoticeLag(self) # {}
  \/ \E self \in R : Work_Echo(self) # {}
  \/ \E self \in R : Work_FollowYield(self) # {}
  \/ \E self \in R : Work_LeaveYielded(self) # {}
  \/ \E self \in R : Work_AnnounceNewView(self) # {}
  \/ \E self \in R : Work_EnterNewView(self) # {}
  \/ \E self \in R : Work_Reprepare(self) # {}

Expire_Transfer(self) == ~Busy /\ Timely_Transfer(self)

Expire_DropBacklog(self) == ~Busy /\ Timely_DropBacklog(self)

Expire_ForwardRequest(self) == ~Busy /\ Timely_ForwardRequest(self)

Expire_RequestTimeout(self) == ~Busy /\ Timely_RequestTimeout(self)

Expire_SlotTimeout(self) == ~Busy /\ Timely_SlotTimeout(self)

Expire_NewViewTimeout(self) == ~Busy /\ Timely_NewViewTimeout(self)

Expire_Leave(self) == ~Busy /\ Timely_Leave(self)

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
  \/ \E self \in R : Expire_Transfer(self)
  \/ \E self \in R : NoticeLag(self)
  \/ \E self \in R : Expire_DropBacklog(self)
  \/ \E self \in R : Expire_ForwardRequest(self)
  \/ \E self \in R : Expire_RequestTimeout(self)
  \/ \E self \in R : Expire_SlotTimeout(self)
  \/ \E self \in R : Expire_NewViewTimeout(self)
  \/ \E self \in R : Echo(self)
  \/ \E self \in R : Expire_Leave(self)
  \/ \E self \in R : StepDown(self)
  \/ \E self \in R : FollowYield(self)
  \/ \E self \in R : LeaveYielded(self)
  \/ \E self \in R : AnnounceNewView(self)
  \/ \E self \in R : EnterNewView(self)
  \/ \E self \in R : Reprepare(self)
  \/ \E self \in R : ArriveRequest(self)
  \/ \E self \in R : ArrivePrepare(self)
  \/ \E self \in R : ArriveViewChange(self)

------------------------------------------------------------------------------
\* Fairness: no step stays pending for ever. The pending instances of a step are a set that changes when the step is taken.

\* Whether INIT is still to run.
Owed_StartClient(self) == IF self \notin byz /\ ~started_Client[self] THEN TRUE ELSE FALSE

\* The instances of Accept that are pending at self.
Owed_Accept(self) ==
  IF self \notin byz /\ started_Client[self]
  THEN IF IsPositive(f + 1)
       THEN {<<r>>
               : r \in {r \in UNION {{stm.rec
                                        : stm \in {stm \in SureReply(self) :
                                                     stm.by = by /\ stm.mine}}
                                       : by \in R} :
                          /\ r.client = self
                          /\ Cardinality({by \in R :
                                            r \in {stm2.rec
                                                     : stm2 \in {stm2 \in SureReply(self) :
                                                                   stm2.by = by /\ stm2.mine}}})
                             >= f + 1
                          /\ r.stamp > answered[self]
                          /\ r.stamp <= answered[self] + 1}}
       ELSE {}
  ELSE {}

\* The instances of Enqueue that are pending at self.
Owed_Enqueue(self) ==
  IF self \notin byz
  THEN UNION {UNION {{<<c, q, v>>
                        : v \in {v \in {view[self]} :
                                   /\ <<c, q, v>> \notin fired_Enqueue[self]
                                   /\ q.stamp > last[self][c]
                                   /\ primary(v) = self
                                   /\ q.stamp > queued[self][c]
                                   /\ queued[self][c] <= last[self][c]}}
                       : q \in {q \in {stm.rec
                                         : stm \in {stm \in knownRequest[self] :
                                                      stm.by = c /\ Covers(stm.aud, R)}} :
                                  q.client = c}}
                : c \in C}
  ELSE {}

\* The instances of Propose that are pending at self.
Owed_Propose(self) ==
  IF /\ self \notin byz
     /\ Len(queue[self]) > 0
     /\ active[self]
     /\ view[self] > yielded[self]
     /\ voted[self] < stable[self] + window
     /\ voted[self] < applied[self] + pipeline
     /\ voted[self] + 1 \notin DOMAIN locked[self]
  THEN {<<k>> : k \in {votes[self]}}
  ELSE {}

\* The instances of AcceptProposal that are pending at self.
Owed_AcceptProposal(self) ==
  IF self \notin byz
  THEN UNION {{<<p, k>>
                 : k \in {k \in {votes[self]} :
                            /\ p.n > floor[self]
                            /\ p.n > voted[self]
                            /\ p.n <= voted[self] + 1
                            /\ p.n <= stable[self] + window
                            /\ p.n <= applied[self] + pipeline
                            /\ active[self]
                            /\ p.n \notin DOMAIN locked[self]
                            /\ isValid(self, knownRequest[self], p.batch)}}
                : p \in {p \in {stm.rec : stm \in {stm \in knownPrepare[self] : stm.mine}} :
                           /\ p.v = view[self]
                           /\ p \in {stm2.rec
                                       : stm2 \in {stm2 \in knownPrepare[self] :
                                                     /\ stm2.by = primary(p.v)
                                                     /\ stm2.mine
                                                     /\ Covers(stm2.aud, R)}}}}
  ELSE {}

\* The instances of Second that are pending at self.
Owed_Second(self) ==
  IF self \notin byz
  THEN IF IsPositive(f + 1)
       THEN UNION {{<<p, k>>
                      : k \in {k \in {votes[self]} :
                                 /\ p.n > floor[self]
                                 /\ p.n > voted[self]
                                 /\ p.n <= voted[self] + 1
                                 /\ p.n <= stable[self] + window}}
                     : p \in {p \in UNION {{stm.rec
                                              : stm \in {stm \in knownPrepare[self] :
                                                           /\ stm.by = by
                                                           /\ stm.mine
                                                           /\ Covers(stm.aud, R)}}
                                             : by \in R} :
                                /\ p.v = view[self]
                                /\ Cardinality({by \in R :
                                                  p \in {stm2.rec
                                                           : stm2 \in {stm2 \in knownPrepare[self] :
                                                                         /\ stm2.by = by
                                                                         /\ stm2.mine
                                                                         /\ Covers(stm2.aud, R)}}})
                                   >= f + 1}}
       ELSE {}
  ELSE {}

\* The instances of Prepared that are pending at self.
Owed_Prepared(self) ==
  IF self \notin byz
  THEN IF IsPositive(2 * f + 1)
       THEN {<<p>>
               : p \in {p \in UNION {{stm.rec
                                        : stm \in {stm \in knownPrepare[self] :
                                                     stm.by = by /\ stm.mine /\ Covers(stm.aud, R)}}
                                       : by \in R} :
                          /\ p.v = view[self]
                          /\ Cardinality({by \in R :
                                            p \in {stm2.rec
                                                     : stm2 \in {stm2 \in knownPrepare[self] :
                                                                   /\ stm2.by = by
                                                                   /\ stm2.mine
                                                                   /\ Covers(stm2.aud, R)}}})
                             >= 2 * f + 1
                          /\ <<p>> \notin fired_Prepared[self]
                          /\ p.n > floor[self]
                          /\ p.n <= voted[self]}}
       ELSE {}
  ELSE {}

\* The instances of Execute that are pending at self.
Owed_Execute(self) ==
  IF self \notin byz
  THEN IF IsPositive(2 * f + 1)
       THEN {<<k>>
               : k \in {k \in UNION {{stm.rec
                                        : stm \in {stm \in SureCommit(self) :
                                                     stm.by = by /\ stm.mine}}
                                       : by \in R} :
                          /\ Cardinality({by \in R :
                                            k \in {stm2.rec
                                                     : stm2 \in {stm2 \in SureCommit(self) :
                                                                   stm2.by = by /\ stm2.mine}}})
                             >= 2 * f + 1
                          /\ <<k>> \notin fired_Execute[self]
                          /\ k.n > applied[self]
                          /\ k.n <= applied[self] + 1
                          /\ k.n > floor[self]}}
       ELSE {}
  ELSE {}

\* The instances of Stabilise that are pending at self.
Owed_Stabilise(self) ==
  IF self \notin byz
  THEN IF IsPositive(2 * f + 1)
       THEN {<<k>>
               : k \in {k \in UNION {{stm.rec
                                        : stm \in {stm \in SureCheckpoint(self) :
                                                     stm.by = by /\ stm.mine}}
                                       : by \in R} :
                          /\ Cardinality({by \in R :
                                            k \in {stm2.rec
                                                     : stm2 \in {stm2 \in SureCheckpoint(self) :
                                                                   stm2.by = by /\ stm2.mine}}})
                             >= 2 * f + 1
                          /\ k.n > stable[self]
                          /\ k.n >= floor[self]
                          /\ k.n <= applied[self]}}
       ELSE {}
  ELSE {}

\* The instances of Transfer that are pending at self.
Owed_Transfer(self) ==
  IF self \notin byz
  THEN IF IsPositive(f + 1)
       THEN {<<k>>
               : k \in {k \in UNION {{stm.rec
                                        : stm \in {stm \in SureCheckpoint(self) :
                                                     stm.by = by /\ stm.mine}}
                                       : by \in R} :
                          /\ Cardinality({by \in R :
                                            k \in {stm2.rec
                                                     : stm2 \in {stm2 \in SureCheckpoint(self) :
                                                                   stm2.by = by /\ stm2.mine}}})
                             >= f + 1
                          /\ <<k>> \notin fired_Transfer[self]
                          /\ k.n > stable[self]
                          /\ k.n >= floor[self]}}
       ELSE {}
  ELSE {}

\* The instances of NoticeLag that are pending at self.
Owed_NoticeLag(self) ==
  IF self \notin byz
  THEN IF IsPositive(f + 1)
       THEN LET s == [empty |-> "Stable"]
            IN  UNION {UNION {{<<s, h>> : h \in {horizon[self]}}
                                : ns \in Product([by \in quorum |->
                                                    {rec.n
                                                       : rec \in {rec \in {stm.rec
                                                                             : stm \in {stm \in SureStable(self) :
                                                                                          /\ stm.by = by
                                                                                          /\ stm.mine}} :
                                                                    /\ rec.n > horizon[self]
                                                                    /\ rec.n > applied[self]}}])}
                         : quorum \in {some \in SUBSET {by \in R :
                                                          {rec \in {stm.rec
                                                                      : stm \in {stm \in SureStable(self) :
                                                                                   /\ stm.by = by
                                                                                   /\ stm.mine}} :
                                                             /\ rec.n > horizon[self]
                                                             /\ rec.n > applied[self]}
                                                          # {}} :
                                         Cardinality(some) >= f + 1}}
       ELSE {}
  ELSE {}

\* The instances of DropBacklog that are pending at self.
Owed_DropBacklog(self) ==
  IF self \notin byz
  THEN {<<n>> : n \in {n \in {floor[self]} : horizon[self] > n /\ horizon[self] > applied[self]}}
  ELSE {}

\* The instances of ForwardRequest that are pending at self.
Owed_ForwardRequest(self) ==
  IF self \notin byz
  THEN UNION {UNION {{<<c, q, v>>
                        : v \in {v \in {view[self]} :
                                   /\ <<c, q, v>> \notin fired_ForwardRequest[self]
                                   /\ q.stamp > last[self][c]
                                   /\ primary(v) # self
                                   /\ q.stamp > Get(forwarded[self], c, 0)
                                   /\ Get(forwarded[self], c, 0) <= last[self][c]}}
                       : q \in {q \in {stm.rec
                                         : stm \in {stm \in knownRequest[self] :
                                                      stm.by = c /\ Covers(stm.aud, R)}} :
                                  q.client = c}}
                : c \in C}
  ELSE {}

\* The instances of RequestTimeout that are pending at self.
Owed_RequestTimeout(self) ==
  IF self \notin byz
  THEN UNION {UNION {UNION {{<<c, q, v, served>>
                               : served \in {served \in {last[self][c]} :
                                               /\ v > suspected[self]
                                               /\ v < maxView
                                               /\ active[self]
                                               /\ q.stamp > last[self][c]}}
                              : v \in {view[self]}}
                       : q \in {q \in {stm.rec
                                         : stm \in {stm \in knownRequest[self] :
                                                      stm.by = c /\ Covers(stm.aud, R)}} :
                                  q.client = c}}
                : c \in C}
  ELSE {}

\* The instances of SlotTimeout that are pending at self.
Owed_SlotTimeout(self) ==
  IF self \notin byz
  THEN UNION {{<<v, n>>
                 : n \in {n \in {applied[self]} :
                            v > suspected[self] /\ v < maxView /\ voted[self] > n}}
                : v \in {view[self]}}
  ELSE {}

\* The instances of NewViewTimeout that are pending at self.
Owed_NewViewTimeout(self) ==
  IF self \notin byz
  THEN {<<v>>
          : v \in {v \in {view[self]} :
                     /\ v > suspected[self]
                     /\ v < maxView
                     /\ ~active[self] \/ applied[self] + 1 \in DOMAIN locked[self]}}
  ELSE {}

\* The instances of Echo that are pending at self.
Owed_Echo(self) ==
  IF self \notin byz
  THEN IF IsPositive(f + 1)
       THEN {<<s>>
               : s \in {s \in UNION {{stm.rec
                                        : stm \in {stm \in SureSuspect(self) :
                                                     stm.by = by /\ stm.mine}}
                                       : by \in R} :
                          /\ Cardinality({by \in R :
                                            s \in {stm2.rec
                                                     : stm2 \in {stm2 \in SureSuspect(self) :
                                                                   stm2.by = by /\ stm2.mine}}})
                             >= f + 1
                          /\ s.v > suspected[self]}}
       ELSE {}
  ELSE {}

\* The instances of Leave that are pending at self.
Owed_Leave(self) ==
  IF self \notin byz
  THEN IF IsPositive(2 * f + 1)
       THEN {<<s>>
               : s \in {s \in UNION {{stm.rec
                                        : stm \in {stm \in SureSuspect(self) :
                                                     stm.by = by /\ stm.mine}}
                                       : by \in R} :
                          /\ Cardinality({by \in R :
                                            s \in {stm2.rec
                                                     : stm2 \in {stm2 \in SureSuspect(self) :
                                                                   stm2.by = by /\ stm2.mine}}})
                             >= 2 * f + 1
                          /\ <<s>> \notin fired_Leave[self]
                          /\ s.v >= view[self]
                          /\ s.v <= suspected[self]}}
       ELSE {}
  ELSE {}

\* The instances of FollowYield that are pending at self.
Owed_FollowYield(self) ==
  IF self \notin byz
  THEN {<<y>>
          : y \in {y \in {stm.rec : stm \in {stm \in SureYield(self) : stm.mine}} :
                     /\ y.v = view[self]
                     /\ y \in {stm2.rec
                                 : stm2 \in {stm2 \in SureYield(self) :
                                               stm2.by = primary(y.v) /\ stm2.mine}}
                     /\ y.v > followed[self]
                     /\ y.n <= applied[self]}}
  ELSE {}

\* The instances of LeaveYielded that are pending at self.
Owed_LeaveYielded(self) ==
  IF self \notin byz
  THEN IF IsPositive(2 * f + 1)
       THEN {<<s>>
               : s \in {s \in UNION {{stm.rec
                                        : stm \in {stm \in SureSuspect(self) :
                                                     stm.by = by /\ stm.mine}}
                                       : by \in R} :
                          /\ Cardinality({by \in R :
                                            s \in {stm2.rec
                                                     : stm2 \in {stm2 \in SureSuspect(self) :
                                                                   stm2.by = by /\ stm2.mine}}})
                             >= 2 * f + 1
                          /\ <<s>> \notin fired_LeaveYielded[self]
                          /\ s.v >= view[self]
                          /\ s.v <= followed[self]
                          /\ applied[self] <= stable[self]}}
       ELSE {}
  ELSE {}

\* The instances of AnnounceNewView that are pending at self.
Owed_AnnounceNewView(self) ==
  IF /\ self \notin byz
     /\ ~active[self]
     /\ (LET v_of_primary == view[self]
         IN  Cardinality(R) # 0 /\ Remainder(v_of_primary, Cardinality(R)) \in 0..Len(OrderR) - 1)
        => primary(view[self]) = self
  THEN IF IsPositive(2 * f + 1)
       THEN LET w == [v |-> view[self]]
            IN  UNION {UNION {IF <<w>> \notin fired_AnnounceNewView[self]
                              THEN IF primary(view[self]) = self THEN {<<w>>} ELSE {}
                              ELSE {}
                                : said \in Product([by \in q |->
                                                      {[stable |-> rec.stable,
                                                        prepared |-> rec.prepared]
                                                         : rec \in {rec \in {stm.rec
                                                                               : stm \in {stm \in knownViewChange[self] :
                                                                                            /\ stm.by = by
                                                                                            /\ stm.mine
                                                                                            /\ Covers(stm.aud,
                                                                                                      R)}} :
                                                                      /\ rec.v = view[self]
                                                                      /\ ~active[self]
                                                                      /\ isProved(self,
                                                                                  knownPrepare[self],
                                                                                  rec)}}])}
                         : q \in {some \in SUBSET {by \in R :
                                                     {rec \in {stm.rec
                                                                 : stm \in {stm \in knownViewChange[self] :
                                                                              /\ stm.by = by
                                                                              /\ stm.mine
                                                                              /\ Covers(stm.aud, R)}} :
                                                        /\ rec.v = view[self]
                                                        /\ ~active[self]
                                                        /\ isProved(self, knownPrepare[self], rec)}
                                                     # {}} :
                                    Cardinality(some) = 2 * f + 1}}
       ELSE {}
  ELSE {}

\* The instances of EnterNewView that are pending at self.
Owed_EnterNewView(self) ==
  IF /\ self \notin byz
     /\ ~active[self]
     /\ (LET v_of_primary == view[self]
         IN  Cardinality(R) # 0 /\ Remainder(v_of_primary, Cardinality(R)) \in 0..Len(OrderR) - 1)
        => primary(view[self]) # self
  THEN UNION {LET w == [v |-> nv.v]
              IN  IF Cardinality({by \in R :
                                    {rec \in {stm3.rec
                                                : stm3 \in {stm3 \in knownViewChange[self] :
                                                              /\ stm3.by = by
                                                              /\ Covers(stm3.aud, {self})}} :
                                       rec.v = nv.v /\ isCovered(self, rec, nv.locked)}
                                    # {}})
                     >= 2 * f + 1
                  THEN IF <<nv, w>> \notin fired_EnterNewView[self]
                       THEN IF primary(view[self]) # self THEN {<<nv, w>>} ELSE {}
                       ELSE {}
                  ELSE {}
                : nv \in {nv \in {stm.rec : stm \in {stm \in SureNewView(self) : stm.mine}} :
                            /\ nv.v = view[self]
                            /\ nv \in {stm2.rec
                                         : stm2 \in {stm2 \in SureNewView(self) :
                                                       stm2.by = primary(nv.v) /\ stm2.mine}}
                            /\ IsPositive(2 * f + 1)}}
  ELSE {}

\* The instances of Reprepare that are pending at self.
Owed_Reprepare(self) ==
  IF self \notin byz
  THEN IF IsPositive(2 * f + 1)
       THEN UNION {{<<p, k>>
                      : k \in {k \in {votes[self]} :
                                 /\ p.n > floor[self]
                                 /\ p.v < view[self]
                                 /\ p.n > voted[self]
                                 /\ p.n <= voted[self] + 1
                                 /\ p.n <= stable[self] + window
                                 /\ active[self]
                                 /\ p.v = Get(locked[self], p.n, -1)
                                 /\ p.v >= Get(report(self), p.n, -1)}}
                     : p \in {p \in UNION {{stm.rec
                                              : stm \in {stm \in knownPrepare[self] :
                                                           stm.by = by /\ Covers(stm.aud, R)}}
                                             : by \in R} :
                                Cardinality({by \in R :
                                               p \in {stm2.rec
                                                        : stm2 \in {stm2 \in knownPrepare[self] :
                                                                      /\ stm2.by = by
                                                                      /\ Covers(stm2.aud, R)}}})
                                >= 2 * f + 1}}
       ELSE {}
  ELSE {}

\* The Request statements that are promised to self and have not arrived.
Owed_ArriveRequest(self) == IF self \notin byz THEN SureRequest(self) \ knownRequest[self] ELSE {}

\* The Prepare statements that are promised to self and have not arrived.
Owed_ArrivePrepare(self) == IF self \notin byz THEN SurePrepare(self) \ knownPrepare[self] ELSE {}

\* The ViewChange statements that are promised to self and have not arrived.
Owed_ArriveViewChange(self) ==
  IF self \notin byz THEN SureViewChange(self) \ knownViewChange[self] ELSE {}

Fair_StartClient == \A self \in C : []<>(~Owed_StartClient(self))

Fair_Accept ==
  \A self \in C :
    \/ []<>(Owed_Accept(self) = {})
    \/ []<><<Accept(self) \/ Owed_Accept(self)' # Owed_Accept(self)>>_vars

Fair_Enqueue ==
  \A self \in R :
    \/ []<>(Owed_Enqueue(self) = {})
    \/ []<><<Enqueue(self) \/ Owed_Enqueue(self)' # Owed_Enqueue(self)>>_vars

Fair_Propose ==
  \A self \in R :
    \/ []<>(Owed_Propose(self) = {})
    \/ []<><<Propose(self) \/ Owed_Propose(self)' # Owed_Propose(self)>>_vars

Fair_AcceptProposal ==
  \A self \in R :
    \/ []<>(Owed_AcceptProposal(self) = {})
    \/ []<><<AcceptProposal(self) \/ Owed_AcceptProposal(self)' # Owed_AcceptProposal(self)>>_vars

Fair_Second ==
  \A self \in R :
    \/ []<>(Owed_Second(self) = {})
    \/ []<><<Second(self) \/ Owed_Second(self)' # Owed_Second(self)>>_vars

Fair_Prepared ==
  \A self \in R :
    \/ []<>(Owed_Prepared(self) = {})
    \/ []<><<Prepared(self) \/ Owed_Prepared(self)' # Owed_Prepared(self)>>_vars

Fair_Execute ==
  \A self \in R :
    \/ []<>(Owed_Execute(self) = {})
    \/ []<><<Execute(self) \/ Owed_Execute(self)' # Owed_Execute(self)>>_vars

Fair_Stabilise ==
  \A self \in R :
    \/ []<>(Owed_Stabilise(self) = {})
    \/ []<><<Stabilise(self) \/ Owed_Stabilise(self)' # Owed_Stabilise(self)>>_vars

Fair_Transfer ==
  \A self \in R :
    \/ []<>(Owed_Transfer(self) = {})
    \/ []<><<Transfer(self) \/ Owed_Transfer(self)' # Owed_Transfer(self)>>_vars

Fair_NoticeLag ==
  \A self \in R :
    \/ []<>(Owed_NoticeLag(self) = {})
    \/ []<><<NoticeLag(self) \/ Owed_NoticeLag(self)' # Owed_NoticeLag(self)>>_vars

Fair_DropBacklog ==
  \A self \in R :
    \/ []<>(Owed_DropBacklog(self) = {})
    \/ []<><<DropBacklog(self) \/ Owed_DropBacklog(self)' # Owed_DropBacklog(self)>>_vars

Fair_ForwardRequest ==
  \A self \in R :
    \/ []<>(Owed_ForwardRequest(self) = {})
    \/ []<><<ForwardRequest(self) \/ Owed_ForwardRequest(self)' # Owed_ForwardRequest(self)>>_vars

Fair_RequestTimeout ==
  \A self \in R :
    \/ []<>(Owed_RequestTimeout(self) = {})
    \/ []<><<RequestTimeout(self) \/ Owed_RequestTimeout(self)' # Owed_RequestTimeout(self)>>_vars

Fair_SlotTimeout ==
  \A self \in R :
    \/ []<>(Owed_SlotTimeout(self) = {})
    \/ []<><<SlotTimeout(self) \/ Owed_SlotTimeout(self)' # Owed_SlotTimeout(self)>>_vars

Fair_NewViewTimeout ==
  \A self \in R :
    \/ []<>(Owed_NewViewTimeout(self) = {})
    \/ []<><<NewViewTimeout(self) \/ Owed_NewViewTimeout(self)' # Owed_NewViewTimeout(self)>>_vars

Fair_Echo ==
  \A self \in R :
    []<>(Owed_Echo(self) = {}) \/ []<><<Echo(self) \/ Owed_Echo(self)' # Owed_Echo(self)>>_vars

Fair_Leave ==
  \A self \in R :
    []<>(Owed_Leave(self) = {}) \/ []<><<Leave(self) \/ Owed_Leave(self)' # Owed_Leave(self)>>_vars

Fair_FollowYield ==
  \A self \in R :
    \/ []<>(Owed_FollowYield(self) = {})
    \/ []<><<FollowYield(self) \/ Owed_FollowYield(self)' # Owed_FollowYield(self)>>_vars

Fair_LeaveYielded ==
  \A self \in R :
    \/ []<>(Owed_LeaveYielded(self) = {})
    \/ []<><<LeaveYielded(self) \/ Owed_LeaveYielded(self)' # Owed_LeaveYielded(self)>>_vars

Fair_AnnounceNewView ==
  \A self \in R :
    \/ []<>(Owed_AnnounceNewView(self) = {})
    \/ []<><<AnnounceNewView(self) \/ Owed_AnnounceNewView(self)' # Owed_AnnounceNewView(self)>>_vars

Fair_EnterNewView ==
  \A self \in R :
    \/ []<>(Owed_EnterNewView(self) = {})
    \/ []<><<EnterNewView(self) \/ Owed_EnterNewView(self)' # Owed_EnterNewView(self)>>_vars

Fair_Reprepare ==
  \A self \in R :
    \/ []<>(Owed_Reprepare(self) = {})
    \/ []<><<Reprepare(self) \/ Owed_Reprepare(self)' # Owed_Reprepare(self)>>_vars

Fair_ArriveRequest ==
  \A self \in R :
    \/ []<>(Owed_ArriveRequest(self) = {})
    \/ []<><<ArriveRequest(self) \/ Owed_ArriveRequest(self)' # Owed_ArriveRequest(self)>>_vars

Fair_ArrivePrepare ==
  \A self \in R :
    \/ []<>(Owed_ArrivePrepare(self) = {})
    \/ []<><<ArrivePrepare(self) \/ Owed_ArrivePrepare(self)' # Owed_ArrivePrepare(self)>>_vars

Fair_ArriveViewChange ==
  \A self \in R :
    \/ []<>(Owed_ArriveViewChange(self) = {})
    \/ []<><<ArriveViewChange(self) \/ Owed_ArriveViewChange(self)' # Owed_ArriveViewChange(self)>>_vars

Spec ==
  /\ Init
  /\ [][Next]_vars
  /\ []<>(stage = 0)
  /\ Fair_StartClient
  /\ Fair_Accept
  /\ Fair_Enqueue
  /\ Fair_Propose
  /\ Fair_AcceptProposal
  /\ Fair_Second
  /\ Fair_Prepared
  /\ Fair_Execute
  /\ Fair_Stabilise
  /\ Fair_Transfer
  /\ Fair_NoticeLag
  /\ Fair_DropBacklog
  /\ Fair_ForwardRequest
  /\ Fair_RequestTimeout
  /\ Fair_SlotTimeout
  /\ Fair_NewViewTimeout
  /\ Fair_Echo
  /\ Fair_Leave
  /\ Fair_FollowYield
  /\ Fair_LeaveYielded
  /\ Fair_AnnounceNewView
  /\ Fair_EnterNewView
  /\ Fair_Reprepare
  /\ Fair_ArriveRequest
  /\ Fair_ArrivePrepare
  /\ Fair_ArriveViewChange

------------------------------------------------------------------------------
\* Properties.

\* Once an honest replica has executed a slot, enough of them do to vouch for it.
Vouched ==  \* PbftService2.mommie:544
  (\E r \in R \ byz : applied[r] > 0) ~> Cardinality({r \in R \ byz : applied[r] > 0}) >= f + 1

==============================================================================
