---------------------------- MODULE Pbft_Answered ----------------------------
\* Generated from Pbft.mommie: the machine of PROPERTY Answered, docs/semantics.md, Liveness.
\* A published statement is a record by, to, aud, rec: issuer, verifiers, auditors, record.
EXTENDS Integers, FiniteSets, Sequences, TLC

CONSTANTS
  C,                             \* ROLE Client, Pbft.mommie:5
  R,                             \* ROLE Replica, Pbft.mommie:6
  f,                             \* CONST Int, Pbft.mommie:8
  period,                        \* CONST Int, Pbft.mommie:9
  window,                        \* CONST Int, Pbft.mommie:10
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
  MayLieViewChange(_),           \* LIES ViewChange
  MayLieViewChange_v(_),         \* LIES ViewChange: the conditions on v alone
  MayLieViewChange_stable(_),    \* LIES ViewChange: the conditions on stable alone
  MayLieViewChange_prepared(_),  \* LIES ViewChange: the conditions on prepared alone
  MayLieNewView(_),              \* LIES NewView
  ANYONE                         \* the top of the auditor sets

VARIABLES
  byz,                             \* the Byzantine principals
  externs,                         \* how EXTERNs with opaque results answer: "free" or "adversarial"
  executeAnswers,                  \* what execute has answered, by history and arguments
  stamp,                           \* VAR Int, Pbft.mommie:48
  asked,                           \* VAR SET<Request>, Pbft.mommie:49
  Client_accepted,                 \* VAR SET<(Request, Result)>, Pbft.mommie:50
  calls_submit,                    \* how often submit was called
  fired_Accept,                    \* the instances of Accept that have fired
  knownReply,                      \* the Reply statements that each Client holds
  view,                            \* VAR Int, Pbft.mommie:73
  active,                          \* VAR Bool, Pbft.mommie:74
  nextSeq,                         \* VAR Int, Pbft.mommie:75
  lastExec,                        \* VAR Int, Pbft.mommie:76
  stable,                          \* VAR Int, Pbft.mommie:77
  stableState,                     \* VAR Snapshot, Pbft.mommie:78
  last,                            \* VAR MAP<Client, Int>, Pbft.mommie:79
  answers,                         \* VAR MAP<Client, Result>, Pbft.mommie:80
  Replica_accepted,                \* VAR MAP<(Int, Int), OPTION<Request>>, Pbft.mommie:81
  prepared,                        \* VAR SET<Cert>, Pbft.mommie:82
  log,                             \* GHOST VAR MAP<Int, OPTION<Request>>, Pbft.mommie:83
  history,                         \* the EXTERN calls of each Replica, in order
  answered,                        \* what EXTERNs have returned to each Replica, forgotten or not
  fired_Assign,                    \* the instances of Assign that have fired
  fired_AcceptPrePrepare,          \* the instances of AcceptPrePrepare that have fired
  fired_Prepared,                  \* the instances of Prepared that have fired
  knownRequest,                    \* the Request statements that each Replica holds
  knownPrePrepare,                 \* the PrePrepare statements that each Replica holds
  knownPrepare,                    \* the Prepare statements that each Replica holds
  knownCommit,                     \* the Commit statements that each Replica holds
  knownCheckpoint,                 \* the Checkpoint statements that each Replica holds
  knownViewChange,                 \* the ViewChange statements that each Replica holds
  knownNewView,                    \* the NewView statements that each Replica holds
  promisedRequest,                 \* what Pbft.mommie:59 has promised and its UNTIL has not ended
  promisedPrepare,                 \* what Pbft.mommie:123 has promised and its UNTIL has not ended
  promisedCommit,                  \* what Pbft.mommie:133 has promised and its UNTIL has not ended
  promisedPrepare_,                \* what Pbft.mommie:233 has promised
  retiredPrePrepare,               \* who has retired which PrePrepare statement
  retiredPrepare,                  \* who has retired which Prepare statement
  retiredCommit,                   \* who has retired which Commit statement
  retiredCheckpoint,               \* who has retired which Checkpoint statement
  citedRequestByPrePrepare,        \* the Request statements that are promised along with a PrePrepare
  citedCheckpointByViewChange,     \* the Checkpoint statements that are promised along with a ViewChange
  attachedCheckpointByViewChange,  \* the Checkpoint statements that a ViewChange has cited so far
  spentCheckpointByViewChange,     \* those of them that their receiver has retired
  citedPrePrepareByViewChange,     \* the PrePrepare statements that are promised along with a ViewChange
  attachedPrePrepareByViewChange,  \* the PrePrepare statements that a ViewChange has cited so far
  spentPrePrepareByViewChange,     \* those of them that their receiver has retired
  citedPrepareByViewChange,        \* the Prepare statements that are promised along with a ViewChange
  attachedPrepareByViewChange,     \* the Prepare statements that a ViewChange has cited so far
  spentPrepareByViewChange,        \* those of them that their receiver has retired
  citedViewChangeByNewView,        \* the ViewChange statements that are promised along with a NewView
  publishedRequest,                \* the Request statements of honest issuers
  publishedPrePrepare,             \* the PrePrepare statements of honest issuers
  publishedPrepare,                \* the Prepare statements of honest issuers
  publishedCommit,                 \* the Commit statements of honest issuers
  publishedReply,                  \* the Reply statements of honest issuers
  publishedCheckpoint,             \* the Checkpoint statements of honest issuers
  publishedViewChange,             \* the ViewChange statements of honest issuers
  publishedNewView                 \* the NewView statements of honest issuers

vars ==
  <<byz, externs, executeAnswers, stamp, asked, Client_accepted, calls_submit, fired_Accept,
    knownReply, view, active, nextSeq, lastExec, stable, stableState, last, answers,
    Replica_accepted, prepared, log, history, answered, fired_Assign, fired_AcceptPrePrepare,
    fired_Prepared, knownRequest, knownPrePrepare, knownPrepare, knownCommit, knownCheckpoint,
    knownViewChange, knownNewView, promisedRequest, promisedPrepare, promisedCommit,
    promisedPrepare_, retiredPrePrepare, retiredPrepare, retiredCommit, retiredCheckpoint,
    citedRequestByPrePrepare, citedCheckpointByViewChange, attachedCheckpointByViewChange,
    spentCheckpointByViewChange, citedPrePrepareByViewChange, attachedPrePrepareByViewChange,
    spentPrePrepareByViewChange, citedPrepareByViewChange, attachedPrepareByViewChange,
    spentPrepareByViewChange, citedViewChangeByNewView, publishedRequest, publishedPrePrepare,
    publishedPrepare, publishedCommit, publishedReply, publishedCheckpoint, publishedViewChange,
    publishedNewView>>

------------------------------------------------------------------------------
\* Values.

\* A statement with auditors A is auditable by all of B.
Covers(A, B) == B \subseteq A \/ ANYONE \in A

\* The maps from some of A to B.
PartialMaps(A, B) == UNION {[S -> B] : S \in SUBSET A}

Max(S) == CHOOSE x2 \in S : \A y \in S : x2 >= y

Min(S) == CHOOSE x2 \in S : \A y \in S : x2 <= y

\* <<>> stands for NIL and SEQ{}, <<x>> for SOME(x) and SEQ{x}.
UpToOne(S) == {<<>>} \cup {<<x2>> : x2 \in S}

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

\* The one member of S; none or several is an error.
TheOnly(S) ==
  IF Cardinality(S) = 1
  THEN CHOOSE x2 \in S : TRUE
  ELSE Assert(FALSE, <<"CHOOSE: not exactly one member", S>>)

primary(v) == OrderR[Remainder(v, Cardinality(R)) + 1]  \* Pbft.mommie:38

pick(ps, n) ==  \* Pbft.mommie:39
  IF \E p \in ps : p.n = n
  THEN TheOnly({p.m : p \in {p \in ps : p.n = n /\ (\A o \in ps : o.n = n => o.v <= p.v)}})
  ELSE <<>>

choose(certs, lo) ==  \* Pbft.mommie:43
  LET ps == UNION {{p \in certs[i] : p.n > lo} : i \in DOMAIN certs}
  IN  [n \in lo + 1..Max({lo} \cup {p.n : p \in ps}) |-> pick(ps, n)] @@ <<>>

ASSUME Cardinality(R) = 3 * f + 1 /\ f >= 1 /\ period >= 1 /\ window >= 1  \* Pbft.mommie:12

------------------------------------------------------------------------------
\* Principals and faults.

\* The sets of Byzantine principals that FAULTS allows.
AllowedByz == {S \in SUBSET (R \cup C) : Cardinality(S \cap R) <= f}

\* Whose records a quorum of n out of S can agree on: if fewer than n of S are Byzantine, an honest one has said it.
Decisive(S, n2) == IF Cardinality(S \cap byz) < n2 THEN S \ byz ELSE S

------------------------------------------------------------------------------
\* What inputs and Byzantine nodes range over.

\* What a Byzantine node can say about Request: the universe of the MODEL, and what it saw.
LiesRequest ==  \* Pbft.mommie:24
  {lie \in [client : C, stamp : Ints, op : Op] : MayLieRequest(lie)}
  \cup {stm.rec : stm \in publishedRequest}

\* What a Byzantine node can say about Cert: the universe of the MODEL, and what it saw.
LiesCert == [v : Ints, n : Ints, m : UpToOne(LiesRequest)]  \* Pbft.mommie:31

\* The values of AppState that a Byzantine node can name.
AppStateLies ==
  {junkAppState}
  \cup ({<<"snapshot", <<>>, args>> : args \in {<<>>}}
        \cup UNION {{<<"snapshot", SubSeq(history[self], 1, k2 - 1), args>>
                       : k2 \in 1..Len(history[self]) + 1, args \in {<<>>}}
                      : self \in R \ byz}
        \cup {<<"snapshot", Append(call[2], <<call[1], call[3]>>), args>>
                : call \in UNION {answered[self] : self \in R \ byz}, args \in {<<>>}})

\* The values of Result that a Byzantine node can name.
ResultLies ==
  IF externs = "free"
  THEN {junkResult}
       \cup UNION {{<<history[self][k2][1], SubSeq(history[self], 1, k2 - 1), history[self][k2][2]>>
                      : k2 \in {k2 \in DOMAIN history[self] : history[self][k2][1] \in {"execute"}}}
                     : self \in R \ byz}
       \cup {call \in UNION {answered[self] : self \in R \ byz} : call[1] \in {"execute"}}
  ELSE {Result1, Result2}

\* What a Byzantine node can say about Snapshot: the universe of the MODEL, and what it saw.
LiesSnapshot ==  \* Pbft.mommie:29
  [app : AppStateLies, last : PartialMaps(C, Ints), answers : PartialMaps(C, ResultLies)]

\* What a Byzantine node can say about Checkpoint: the universe of the MODEL, and what it saw.
LiesCheckpoint ==  \* Pbft.mommie:30
  [n : Ints, d : LiesSnapshot] \cup {stm.rec : stm \in publishedCheckpoint}

\* What a Byzantine node can say about Commit: the universe of the MODEL, and what it saw.
LiesCommit ==  \* Pbft.mommie:27
  [v : Ints, n : Ints, m : UpToOne(LiesRequest)] \cup {stm.rec : stm \in publishedCommit}

\* What a Byzantine node can say about NewView: the universe of the MODEL, and what it saw.
LiesNewView ==  \* Pbft.mommie:33
  {lie \in [v : Ints, stable : Ints, chosen : PartialMaps(Ints, UpToOne(LiesRequest))] :
     MayLieNewView(lie)}
  \cup {stm.rec : stm \in publishedNewView}

\* What a Byzantine node can say about PrePrepare: the universe of the MODEL, and what it saw.
LiesPrePrepare ==  \* Pbft.mommie:25
  [v : Ints, n : Ints, m : UpToOne(LiesRequest)] \cup {stm.rec : stm \in publishedPrePrepare}

\* What a Byzantine node can say about Prepare: the universe of the MODEL, and what it saw.
LiesPrepare ==  \* Pbft.mommie:26
  [v : Ints, n : Ints, m : UpToOne(LiesRequest)] \cup {stm.rec : stm \in publishedPrepare}

\* What a Byzantine node can say about Reply: the universe of the MODEL, and what it saw.
LiesReply ==  \* Pbft.mommie:28
  [v : Ints, m : LiesRequest, res : ResultLies] \cup {stm.rec : stm \in publishedReply}

\* What a Byzantine node can say about ViewChange: the universe of the MODEL, and what it saw.
LiesViewChange ==  \* Pbft.mommie:32
  {lie \in [v : Ints, stable : Ints, d : LiesSnapshot, prepared : SUBSET LiesCert] :
     MayLieViewChange(lie)}
  \cup {stm.rec : stm \in publishedViewChange}

------------------------------------------------------------------------------
\* What is available, and what is held.

\* The statements of S that can come to n, as n holds them.
AsHeldBy(n2, S) ==
  {[by |-> stm.by, mine |-> n2 \in stm.to, aud |-> stm.aud, rec |-> stm.rec]
     : stm \in {stm \in S : n2 \in stm.to \/ n2 \in stm.aud \/ ANYONE \in stm.aud}}

\* The Checkpoint statements that n can cite: its own, and those of S, which it holds.
CitableCheckpoint(n2, S) ==
  AsHeldBy(n2,
           {stm \in publishedCheckpoint :
              stm.by = n2 /\ [at |-> n2, stm |-> stm] \notin retiredCheckpoint})
  \cup {stm \in S : stm.by # n2}

\* The PrePrepare statements that n can cite: its own, and those of S, which it holds.
CitablePrePrepare(n2, S) ==
  AsHeldBy(n2,
           {stm \in publishedPrePrepare :
              stm.by = n2 /\ [at |-> n2, stm |-> stm] \notin retiredPrePrepare})
  \cup {stm \in S : stm.by # n2}

\* The Prepare statements that n can cite: its own, and those of S, which it holds.
CitablePrepare(n2, S) ==
  AsHeldBy(n2,
           {stm \in publishedPrepare :
              stm.by = n2 /\ [at |-> n2, stm |-> stm] \notin retiredPrepare})
  \cup {stm \in S : stm.by # n2}

\* The Request statements that n can cite: its own, and those of S, which it holds.
CitableRequest(n2, S) ==
  AsHeldBy(n2, {stm \in publishedRequest : stm.by = n2}) \cup {stm \in S : stm.by # n2}

\* The ViewChange statements that n can cite: its own, and those of S, which it holds.
CitableViewChange(n2, S) ==
  AsHeldBy(n2, {stm \in publishedViewChange : stm.by = n2}) \cup {stm \in S : stm.by # n2}

\* The citations by x of the Checkpoint statements S, for the verifiers of x that may need them.
CitationsOfCheckpoint(x2, S) ==
  {citation \in {[to |-> receiver,
                  via |-> x2,
                  stm |-> [stm EXCEPT !.mine = /\ stm.by \notin byz
                                               /\ \A original \in publishedCheckpoint :
                                                    (/\ original.by = stm.by
                                                     /\ original.aud = stm.aud
                                                     /\ original.rec = stm.rec
                                                     /\ (x2.by \in original.to) = stm.mine)
                                                    => receiver \in original.to]]
                   : receiver \in x2.to, stm \in S} :
     /\ citation.to \notin {citation.via.by, citation.stm.by}
     /\ Covers(citation.stm.aud, {citation.to})
     /\ citation.to \in R \ byz}

\* The citations by x of the PrePrepare statements S, for the verifiers of x that may need them.
CitationsOfPrePrepare(x2, S) ==
  {citation \in {[to |-> receiver,
                  via |-> x2,
                  stm |-> [stm EXCEPT !.mine = /\ stm.by \notin byz
                                               /\ \A original \in publishedPrePrepare :
                                                    (/\ original.by = stm.by
                                                     /\ original.aud = stm.aud
                                                     /\ original.rec = stm.rec
                                                     /\ (x2.by \in original.to) = stm.mine)
                                                    => receiver \in original.to]]
                   : receiver \in x2.to, stm \in S} :
     /\ citation.to \notin {citation.via.by, citation.stm.by}
     /\ Covers(citation.stm.aud, {citation.to})
     /\ citation.to \in R \ byz}

\* The citations by x of the Prepare statements S, for the verifiers of x that may need them.
CitationsOfPrepare(x2, S) ==
  {citation \in {[to |-> receiver,
                  via |-> x2,
                  stm |-> [stm EXCEPT !.mine = /\ stm.by \notin byz
                                               /\ \A original \in publishedPrepare :
                                                    (/\ original.by = stm.by
                                                     /\ original.aud = stm.aud
                                                     /\ original.rec = stm.rec
                                                     /\ (x2.by \in original.to) = stm.mine)
                                                    => receiver \in original.to]]
                   : receiver \in x2.to, stm \in S} :
     /\ citation.to \notin {citation.via.by, citation.stm.by}
     /\ Covers(citation.stm.aud, {citation.to})
     /\ citation.to \in R \ byz}

\* The citations by x of the Request statements S, for the verifiers of x that may need them.
CitationsOfRequest(x2, S) ==
  {citation \in {[to |-> receiver,
                  via |-> x2,
                  stm |-> [stm EXCEPT !.mine = /\ stm.by \notin byz
                                               /\ \A original \in publishedRequest :
                                                    (/\ original.by = stm.by
                                                     /\ original.aud = stm.aud
                                                     /\ original.rec = stm.rec
                                                     /\ (x2.by \in original.to) = stm.mine)
                                                    => receiver \in original.to]]
                   : receiver \in x2.to, stm \in S} :
     /\ citation.to \notin {citation.via.by, citation.stm.by}
     /\ Covers(citation.stm.aud, {citation.to})
     /\ citation.to \in R \ byz}

\* The citations by x of the ViewChange statements S, for the verifiers of x that may need them.
CitationsOfViewChange(x2, S) ==
  {citation \in {[to |-> receiver,
                  via |-> x2,
                  stm |-> [stm EXCEPT !.mine = /\ stm.by \notin byz
                                               /\ \A original \in publishedViewChange :
                                                    (/\ original.by = stm.by
                                                     /\ original.aud = stm.aud
                                                     /\ original.rec = stm.rec
                                                     /\ (x2.by \in original.to) = stm.mine)
                                                    => receiver \in original.to]]
                   : receiver \in x2.to, stm \in S} :
     /\ citation.to \notin {citation.via.by, citation.stm.by}
     /\ Covers(citation.stm.aud, {citation.to})
     /\ citation.to \in R \ byz
     /\ ~citation.stm.mine}

\* The Checkpoint statements that citations promise to n.
CitedCheckpoint(n2) ==
  {citation.stm : citation \in {citation \in citedCheckpointByViewChange : citation.to = n2}}

\* The PrePrepare statements that citations promise to n.
CitedPrePrepare(n2) ==
  {citation.stm : citation \in {citation \in citedPrePrepareByViewChange : citation.to = n2}}

\* The Prepare statements that citations promise to n.
CitedPrepare(n2) ==
  {citation.stm : citation \in {citation \in citedPrepareByViewChange : citation.to = n2}}

\* The Request statements that citations promise to n.
CitedRequest(n2) ==
  {citation.stm : citation \in {citation \in citedRequestByPrePrepare : citation.to = n2}}

\* The ViewChange statements that citations promise to n.
CitedViewChange(n2) ==
  {citation.stm : citation \in {citation \in citedViewChangeByNewView : citation.to = n2}}

\* The NewView statements of S that n must remember: they are not sure for good.
FadingNewView(n2, S) == {stm \in S : ~(stm.by \notin byz /\ stm.mine)}

\* The Reply statements of S that n must remember: they are not sure for good.
FadingReply(n2, S) == {stm \in S : ~(stm.by \notin byz /\ stm.mine)}

\* The Request statements of S that n must remember: they are not sure for good.
FadingRequest(n2, S) == {stm \in S : ~(stm.by \notin byz /\ stm.mine /\ stm.by = n2)}

\* The ViewChange statements of S that n must remember: they are not sure for good.
FadingViewChange(n2, S) == {stm \in S : ~(stm.by \notin byz /\ stm.mine)}

\* The Checkpoint statements that can come to n, a Byzantine node's in the forms that n asks for.
OfferedCheckpoint(n2) ==
  AsHeldBy(n2, publishedCheckpoint)
  \cup {[by |-> i2, mine |-> TRUE, aud |-> R, rec |-> x2] : i2 \in byz, x2 \in LiesCheckpoint}
  \cup (IF n2 \in {n2}
        THEN {[by |-> i2, mine |-> FALSE, aud |-> {n2}, rec |-> x2]
                : i2 \in byz, x2 \in LiesCheckpoint}
        ELSE {[by |-> i2, mine |-> TRUE, aud |-> {n2}, rec |-> x2]
                : i2 \in byz, x2 \in LiesCheckpoint}
             \cup {[by |-> i2, mine |-> FALSE, aud |-> {n2} \cup {n2}, rec |-> x2]
                     : i2 \in byz, x2 \in LiesCheckpoint})
  \cup (IF n2 \in R
        THEN {[by |-> i2, mine |-> FALSE, aud |-> R, rec |-> x2]
                : i2 \in byz, x2 \in LiesCheckpoint}
        ELSE {[by |-> i2, mine |-> TRUE, aud |-> R, rec |-> x2] : i2 \in byz, x2 \in LiesCheckpoint}
             \cup {[by |-> i2, mine |-> FALSE, aud |-> R \cup {n2}, rec |-> x2]
                     : i2 \in byz, x2 \in LiesCheckpoint})
  \cup {[by |-> i2, mine |-> TRUE, aud |-> R \cup {n2}, rec |-> x2]
          : i2 \in byz, x2 \in LiesCheckpoint}

\* The PrePrepare statements that can come to n, a Byzantine node's in the forms that n asks for.
OfferedPrePrepare(n2) ==
  AsHeldBy(n2, publishedPrePrepare)
  \cup {[by |-> i2, mine |-> TRUE, aud |-> R, rec |-> x2] : i2 \in byz, x2 \in LiesPrePrepare}
  \cup (IF n2 \in {n2}
        THEN {[by |-> i2, mine |-> FALSE, aud |-> {n2}, rec |-> x2]
                : i2 \in byz, x2 \in LiesPrePrepare}
        ELSE {[by |-> i2, mine |-> TRUE, aud |-> {n2}, rec |-> x2]
                : i2 \in byz, x2 \in LiesPrePrepare}
             \cup {[by |-> i2, mine |-> FALSE, aud |-> {n2} \cup {n2}, rec |-> x2]
                     : i2 \in byz, x2 \in LiesPrePrepare})
  \cup (IF n2 \in R
        THEN {[by |-> i2, mine |-> FALSE, aud |-> R, rec |-> x2]
                : i2 \in byz, x2 \in LiesPrePrepare}
        ELSE {[by |-> i2, mine |-> TRUE, aud |-> R, rec |-> x2] : i2 \in byz, x2 \in LiesPrePrepare}
             \cup {[by |-> i2, mine |-> FALSE, aud |-> R \cup {n2}, rec |-> x2]
                     : i2 \in byz, x2 \in LiesPrePrepare})
  \cup {[by |-> i2, mine |-> TRUE, aud |-> R \cup {n2}, rec |-> x2]
          : i2 \in byz, x2 \in LiesPrePrepare}

\* The Prepare statements that can come to n, a Byzantine node's in the forms that n asks for.
OfferedPrepare(n2) ==
  AsHeldBy(n2, publishedPrepare)
  \cup {[by |-> i2, mine |-> TRUE, aud |-> R, rec |-> x2] : i2 \in byz, x2 \in LiesPrepare}
  \cup (IF n2 \in {n2}
        THEN {[by |-> i2, mine |-> FALSE, aud |-> {n2}, rec |-> x2]
                : i2 \in byz, x2 \in LiesPrepare}
        ELSE {[by |-> i2, mine |-> TRUE, aud |-> {n2}, rec |-> x2] : i2 \in byz, x2 \in LiesPrepare}
             \cup {[by |-> i2, mine |-> FALSE, aud |-> {n2} \cup {n2}, rec |-> x2]
                     : i2 \in byz, x2 \in LiesPrepare})
  \cup (IF n2 \in R
        THEN {[by |-> i2, mine |-> FALSE, aud |-> R, rec |-> x2] : i2 \in byz, x2 \in LiesPrepare}
        ELSE {[by |-> i2, mine |-> TRUE, aud |-> R, rec |-> x2] : i2 \in byz, x2 \in LiesPrepare}
             \cup {[by |-> i2, mine |-> FALSE, aud |-> R \cup {n2}, rec |-> x2]
                     : i2 \in byz, x2 \in LiesPrepare})
  \cup {[by |-> i2, mine |-> TRUE, aud |-> R \cup {n2}, rec |-> x2]
          : i2 \in byz, x2 \in LiesPrepare}

\* The statements of S that n publishes for itself among others: it holds them at once.
OwnStatements(n2, S) ==
  {[by |-> n2, mine |-> TRUE, aud |-> stm.aud, rec |-> stm.rec]
     : stm \in {stm \in S : stm.by = n2 /\ n2 \in stm.to}}

\* Whether the issuer of the Commit statement S still sees to it that it arrives.
PromisedCommit(S) ==
  /\ S.by \in R \ byz
  /\ \E p2 \in promisedCommit[S.by] : p2.to = S.to /\ p2.aud = S.aud /\ p2.rec = S.rec

\* Whether the issuer of the Prepare statement S still sees to it that it arrives.
PromisedPrepare(S) ==
  \/ /\ S.by \in R \ byz
     /\ \E p2 \in promisedPrepare[S.by] : p2.to = S.to /\ p2.aud = S.aud /\ p2.rec = S.rec
  \/ /\ S.by \in R \ byz
     /\ \E p2 \in promisedPrepare_[S.by] : p2.to = S.to /\ p2.aud = S.aud /\ p2.rec = S.rec

\* Whether the issuer of the Request statement S still sees to it that it arrives.
PromisedRequest(S) ==
  /\ S.by \in C \ byz
  /\ \E p2 \in promisedRequest[S.by] : p2.to = S.to /\ p2.aud = S.aud /\ p2.rec = S.rec

\* What stays retired when S is published: if its issuer had retired it, it is retransmitted to everyone.
Republished(retired, S) ==
  IF [at |-> S.by, stm |-> S] \in retired THEN {r2 \in retired : r2.stm # S} ELSE retired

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

\* The Commit records that i shows to n as one of its verifiers, auditable by all of B.
SentCommitAudited(n2, i2, B) ==
  IF i2 \in byz
  THEN LiesCommit
  ELSE {stm.rec
          : stm \in {stm \in publishedCommit : stm.by = i2 /\ n2 \in stm.to /\ Covers(stm.aud, B)}}

\* The NewView records that i shows to n as one of its verifiers, auditable by all of B.
SentNewViewAudited(n2, i2, B) ==
  IF i2 \in byz
  THEN LiesNewView
  ELSE {stm.rec
          : stm \in {stm \in publishedNewView : stm.by = i2 /\ n2 \in stm.to /\ Covers(stm.aud, B)}}

\* The Reply records that i shows to n as one of its verifiers.
SentReply(n2, i2) ==
  IF i2 \in byz
  THEN LiesReply
  ELSE {stm.rec : stm \in {stm \in publishedReply : stm.by = i2 /\ n2 \in stm.to}}

\* The Request records that i shows to n as one of its verifiers, auditable by all of B.
SentRequestAudited(n2, i2, B) ==
  IF i2 \in byz
  THEN LiesRequest
  ELSE {stm.rec
          : stm \in {stm \in publishedRequest : stm.by = i2 /\ n2 \in stm.to /\ Covers(stm.aud, B)}}

\* The ViewChange records that i shows to n as one of its verifiers, auditable by all of B.
SentViewChangeAudited(n2, i2, B) ==
  IF i2 \in byz
  THEN LiesViewChange
  ELSE {stm.rec
          : stm \in {stm \in publishedViewChange :
                       stm.by = i2 /\ n2 \in stm.to /\ Covers(stm.aud, B)}}

\* The Reply statements that n holds, or that are promised to it and so arrive.
SureReply(n2) ==
  knownReply[n2]
  \cup {[by |-> stm.by, mine |-> TRUE, aud |-> stm.aud, rec |-> stm.rec]
          : stm \in {stm \in publishedReply : n2 \in stm.to}}

\* The Checkpoint statements that n holds, or that are promised to it and so arrive.
SureCheckpoint(n2) ==
  knownCheckpoint[n2]
  \cup {[by |-> stm.by, mine |-> TRUE, aud |-> stm.aud, rec |-> stm.rec]
          : stm \in {stm \in publishedCheckpoint :
                       /\ n2 \in stm.to
                       /\ [at |-> stm.by, stm |-> stm] \notin retiredCheckpoint
                       /\ [at |-> n2, stm |-> stm] \notin retiredCheckpoint}}
  \cup CitedCheckpoint(n2)

\* The Commit statements that n holds, or that are promised to it and so arrive.
SureCommit(n2) ==
  knownCommit[n2]
  \cup {[by |-> stm.by, mine |-> TRUE, aud |-> stm.aud, rec |-> stm.rec]
          : stm \in {stm \in publishedCommit :
                       /\ n2 \in stm.to
                       /\ [at |-> stm.by, stm |-> stm] \notin retiredCommit
                       /\ [at |-> n2, stm |-> stm] \notin retiredCommit
                       /\ stm.by = n2 \/ PromisedCommit(stm)}}

\* The NewView statements that n holds, or that are promised to it and so arrive.
SureNewView(n2) ==
  knownNewView[n2]
  \cup {[by |-> stm.by, mine |-> TRUE, aud |-> stm.aud, rec |-> stm.rec]
          : stm \in {stm \in publishedNewView : n2 \in stm.to}}

\* The PrePrepare statements that n holds, or that are promised to it and so arrive.
SurePrePrepare(n2) ==
  knownPrePrepare[n2]
  \cup {[by |-> stm.by, mine |-> TRUE, aud |-> stm.aud, rec |-> stm.rec]
          : stm \in {stm \in publishedPrePrepare :
                       /\ n2 \in stm.to
                       /\ [at |-> stm.by, stm |-> stm] \notin retiredPrePrepare
                       /\ [at |-> n2, stm |-> stm] \notin retiredPrePrepare}}
  \cup CitedPrePrepare(n2)

\* The Prepare statements that n holds, or that are promised to it and so arrive.
SurePrepare(n2) ==
  knownPrepare[n2]
  \cup {[by |-> stm.by, mine |-> TRUE, aud |-> stm.aud, rec |-> stm.rec]
          : stm \in {stm \in publishedPrepare :
                       /\ n2 \in stm.to
                       /\ [at |-> stm.by, stm |-> stm] \notin retiredPrepare
                       /\ [at |-> n2, stm |-> stm] \notin retiredPrepare
                       /\ stm.by = n2 \/ PromisedPrepare(stm)}}
  \cup CitedPrepare(n2)

\* The Request statements that n holds, or that are promised to it and so arrive.
SureRequest(n2) ==
  knownRequest[n2]
  \cup {[by |-> stm.by, mine |-> TRUE, aud |-> stm.aud, rec |-> stm.rec]
          : stm \in {stm \in publishedRequest :
                       n2 \in stm.to /\ (stm.by = n2 \/ PromisedRequest(stm))}}
  \cup CitedRequest(n2)

\* The ViewChange statements that n holds, or that are promised to it and so arrive.
SureViewChange(n2) ==
  knownViewChange[n2]
  \cup {[by |-> stm.by, mine |-> TRUE, aud |-> stm.aud, rec |-> stm.rec]
          : stm \in {stm \in publishedViewChange : n2 \in stm.to}}
  \cup CitedViewChange(n2)

\* The Commit statements that n uses, one of them, when i shows it x; of a Byzantine node's the weakest that was asked for.
UsesCommit(n2, i2, mine, B2, x2) ==
  IF i2 \in byz
  THEN IF mine \/ n2 \in B2 \/ ANYONE \in B2
       THEN {[by |-> i2, mine |-> mine, aud |-> B2, rec |-> x2]}
       ELSE {[by |-> i2, mine |-> TRUE, aud |-> B2, rec |-> x2],
             [by |-> i2, mine |-> FALSE, aud |-> B2 \cup {n2}, rec |-> x2]}
  ELSE {[by |-> i2, mine |-> n2 \in stm.to, aud |-> stm.aud, rec |-> x2]
          : stm \in {stm \in publishedCommit :
                       /\ stm.by = i2
                       /\ stm.rec = x2
                       /\ n2 \in stm.to \/ (~mine /\ (n2 \in stm.aud \/ ANYONE \in stm.aud))
                       /\ Covers(stm.aud, B2)}}

\* The NewView statements that n uses, one of them, when i shows it x; of a Byzantine node's the weakest that was asked for.
UsesNewView(n2, i2, mine, B2, x2) ==
  IF i2 \in byz
  THEN IF mine \/ n2 \in B2 \/ ANYONE \in B2
       THEN {[by |-> i2, mine |-> mine, aud |-> B2, rec |-> x2]}
       ELSE {[by |-> i2, mine |-> TRUE, aud |-> B2, rec |-> x2],
             [by |-> i2, mine |-> FALSE, aud |-> B2 \cup {n2}, rec |-> x2]}
  ELSE {[by |-> i2, mine |-> n2 \in stm.to, aud |-> stm.aud, rec |-> x2]
          : stm \in {stm \in publishedNewView :
                       /\ stm.by = i2
                       /\ stm.rec = x2
                       /\ n2 \in stm.to \/ (~mine /\ (n2 \in stm.aud \/ ANYONE \in stm.aud))
                       /\ Covers(stm.aud, B2)}}

\* The Reply statements that n uses, one of them, when i shows it x; of a Byzantine node's the weakest that was asked for.
UsesReply(n2, i2, mine, B2, x2) ==
  IF i2 \in byz
  THEN IF mine \/ n2 \in B2 \/ ANYONE \in B2
       THEN {[by |-> i2, mine |-> mine, aud |-> B2, rec |-> x2]}
       ELSE {[by |-> i2, mine |-> TRUE, aud |-> B2, rec |-> x2],
             [by |-> i2, mine |-> FALSE, aud |-> B2 \cup {n2}, rec |-> x2]}
  ELSE {[by |-> i2, mine |-> n2 \in stm.to, aud |-> stm.aud, rec |-> x2]
          : stm \in {stm \in publishedReply :
                       /\ stm.by = i2
                       /\ stm.rec = x2
                       /\ n2 \in stm.to \/ (~mine /\ (n2 \in stm.aud \/ ANYONE \in stm.aud))
                       /\ Covers(stm.aud, B2)}}

\* The Request statements that n uses, one of them, when i shows it x; of a Byzantine node's the weakest that was asked for.
UsesRequest(n2, i2, mine, B2, x2) ==
  IF i2 \in byz
  THEN IF mine \/ n2 \in B2 \/ ANYONE \in B2
       THEN {[by |-> i2, mine |-> mine, aud |-> B2, rec |-> x2]}
       ELSE {[by |-> i2, mine |-> TRUE, aud |-> B2, rec |-> x2],
             [by |-> i2, mine |-> FALSE, aud |-> B2 \cup {n2}, rec |-> x2]}
  ELSE {[by |-> i2, mine |-> n2 \in stm.to, aud |-> stm.aud, rec |-> x2]
          : stm \in {stm \in publishedRequest :
                       /\ stm.by = i2
                       /\ stm.rec = x2
                       /\ n2 \in stm.to \/ (~mine /\ (n2 \in stm.aud \/ ANYONE \in stm.aud))
                       /\ Covers(stm.aud, B2)}}

\* The ViewChange statements that n uses, one of them, when i shows it x; of a Byzantine node's the weakest that was asked for.
UsesViewChange(n2, i2, mine, B2, x2) ==
  IF i2 \in byz
  THEN IF mine \/ n2 \in B2 \/ ANYONE \in B2
       THEN {[by |-> i2, mine |-> mine, aud |-> B2, rec |-> x2]}
       ELSE {[by |-> i2, mine |-> TRUE, aud |-> B2, rec |-> x2],
             [by |-> i2, mine |-> FALSE, aud |-> B2 \cup {n2}, rec |-> x2]}
  ELSE {[by |-> i2, mine |-> n2 \in stm.to, aud |-> stm.aud, rec |-> x2]
          : stm \in {stm \in publishedViewChange :
                       /\ stm.by = i2
                       /\ stm.rec = x2
                       /\ n2 \in stm.to \/ (~mine /\ (n2 \in stm.aud \/ ANYONE \in stm.aud))
                       /\ Covers(stm.aud, B2)}}

\* The ViewChange records that this pattern has to try; a Byzantine node's are built field by field.
Candidates1_ViewChange(by, self) ==  \* Pbft.mommie:182
  IF by \notin byz
  THEN SentViewChangeAudited(self, by, R)
  ELSE LET each_w_v == {w_v \in {view[self]} \cap Ints : MayLieViewChange_v(w_v)}
           each_w_stable == {w_stable \in Ints : MayLieViewChange_stable(w_stable)}
           each_w_prepared ==
             {w_prepared \in SUBSET LiesCert : MayLieViewChange_prepared(w_prepared)}
       IN  {lie \in UNION {UNION {UNION {{[v |-> w_v,
                                           stable |-> w_stable,
                                           d |-> w_d,
                                           prepared |-> w_prepared]
                                            : w_prepared \in each_w_prepared}
                                           : w_d \in LiesSnapshot}
                                    : w_stable \in each_w_stable}
                             : w_v \in each_w_v} :
              MayLieViewChange(lie)}
           \cup {stm.rec : stm \in publishedViewChange}

\* The ViewChange records that this pattern has to try; a Byzantine node's are built field by field.
Candidates2_ViewChange(by, self) ==  \* Pbft.mommie:188
  IF by \notin byz
  THEN SentViewChangeAudited(self, by, R)
  ELSE LET each_w_v == {w_v \in Ints : MayLieViewChange_v(w_v) /\ w_v > view[self]}
           each_w_stable == {w_stable \in Ints : MayLieViewChange_stable(w_stable)}
           each_w_prepared ==
             {w_prepared \in SUBSET LiesCert : MayLieViewChange_prepared(w_prepared)}
       IN  {lie \in UNION {UNION {UNION {{[v |-> w_v,
                                           stable |-> w_stable,
                                           d |-> w_d,
                                           prepared |-> w_prepared]
                                            : w_prepared \in each_w_prepared}
                                           : w_d \in LiesSnapshot}
                                    : w_stable \in each_w_stable}
                             : w_v \in each_w_v} :
              MayLieViewChange(lie)}
           \cup {stm.rec : stm \in publishedViewChange}

\* The ViewChange records that this pattern has to try; a Byzantine node's are built field by field.
Candidates3_ViewChange(by, self) ==  \* Pbft.mommie:193
  IF by \notin byz
  THEN SentViewChangeAudited(self, by, R)
  ELSE LET each_w_v == {w_v \in {view[self]} \cap Ints : MayLieViewChange_v(w_v)}
           each_w_stable == {w_stable \in Ints : MayLieViewChange_stable(w_stable)}
           each_w_d(w_stable) ==
             IF w_stable = 0
             THEN LiesSnapshot
             ELSE IF /\ IsPositive(2 * f + 1)
                     /\ \E rec5 \in UNION {{stm4.rec
                                              : stm4 \in {stm4 \in knownCheckpoint[self] :
                                                            /\ stm4.by = by4
                                                            /\ Covers(stm4.aud, {self})}}
                                             : by4 \in R} :
                          /\ rec5.n = w_stable
                          /\ Cardinality({by4 \in R :
                                            rec5 \in {stm5.rec
                                                        : stm5 \in {stm5 \in knownCheckpoint[self] :
                                                                      /\ stm5.by = by4
                                                                      /\ Covers(stm5.aud, {self})}}})
                             >= 2 * f + 1
                  THEN {w_d \in LiesSnapshot :
                          /\ IsPositive(2 * f + 1)
                          /\ LET rec2 == [n |-> w_stable, d |-> w_d]
                             IN  Cardinality({by2 \in R :
                                                rec2 \in {stm.rec
                                                            : stm \in {stm \in knownCheckpoint[self] :
                                                                         /\ stm.by = by2
                                                                         /\ Covers(stm.aud, {self})}}})
                                 >= 2 * f + 1}
                  ELSE {}
           each_w_prepared(w_v, w_stable) ==
             {w_prepared \in SUBSET {p \in LiesCert :
                                       /\ MayLieViewChange_prepared({p})
                                       /\ p.v < w_v
                                       /\ p.n > w_stable
                                       /\ p.n <= w_stable + window
                                       /\ primary(p.v) = primary(p.v)
                                       /\ LET rec3 == [v |-> p.v, n |-> p.n, m |-> p.m]
                                          IN  rec3 \in {stm2.rec
                                                          : stm2 \in {stm2 \in knownPrePrepare[self] :
                                                                        /\ stm2.by = primary(p.v)
                                                                        /\ Covers(stm2.aud, {self})}}
                                       /\ R \ {primary(p.v)} = R \ {primary(p.v)}
                                       /\ IsPositive(2 * f)
                                       /\ LET rec4 == [v |-> p.v, n |-> p.n, m |-> p.m]
                                          IN  Cardinality({by3 \in R \ {primary(p.v)} :
                                                             rec4 \in {stm3.rec
                                                                         : stm3 \in {stm3 \in knownPrepare[self] :
                                                                                       /\ stm3.by = by3
                                                                                       /\ Covers(stm3.aud,
                                                                                                 {self})}}})
                                              >= 2 * f} :
                MayLieViewChange_prepared(w_prepared)}
       IN  {lie \in UNION {UNION {UNION {{[v |-> w_v,
                                           stable |-> w_stable,
                                           d |-> w_d,
                                           prepared |-> w_prepared]
                                            : w_prepared \in each_w_prepared(w_v, w_stable)}
                                           : w_d \in each_w_d(w_stable)}
                                    : w_stable \in each_w_stable}
                             : w_v \in each_w_v} :
              MayLieViewChange(lie)}
           \cup {stm6.rec : stm6 \in publishedViewChange}

\* The ViewChange records that this pattern has to try; a Byzantine node's are built field by field.
Candidates4_ViewChange(by, self) ==  \* Pbft.mommie:215
  IF by \notin byz
  THEN SeenViewChangeAudited(self, by, {self})
  ELSE LET each_w_v ==
             {w_v \in Ints :
                /\ MayLieViewChange_v(w_v)
                /\ primary(w_v) # self
                /\ w_v > view[self] \/ (w_v = view[self] /\ ~active[self])}
           each_w_stable == {w_stable \in Ints : MayLieViewChange_stable(w_stable)}
           each_w_d(w_stable) ==
             IF w_stable = 0
             THEN LiesSnapshot
             ELSE IF /\ IsPositive(2 * f + 1)
                     /\ \E rec5 \in UNION {{stm4.rec
                                              : stm4 \in {stm4 \in knownCheckpoint[self] :
                                                            /\ stm4.by = by4
                                                            /\ Covers(stm4.aud, {self})}}
                                             : by4 \in R} :
                          /\ rec5.n = w_stable
                          /\ Cardinality({by4 \in R :
                                            rec5 \in {stm5.rec
                                                        : stm5 \in {stm5 \in knownCheckpoint[self] :
                                                                      /\ stm5.by = by4
                                                                      /\ Covers(stm5.aud, {self})}}})
                             >= 2 * f + 1
                  THEN {w_d \in LiesSnapshot :
                          /\ IsPositive(2 * f + 1)
                          /\ LET rec2 == [n |-> w_stable, d |-> w_d]
                             IN  Cardinality({by2 \in R :
                                                rec2 \in {stm.rec
                                                            : stm \in {stm \in knownCheckpoint[self] :
                                                                         /\ stm.by = by2
                                                                         /\ Covers(stm.aud, {self})}}})
                                 >= 2 * f + 1}
                  ELSE {}
           each_w_prepared(w_v, w_stable) ==
             {w_prepared \in SUBSET {p \in LiesCert :
                                       /\ MayLieViewChange_prepared({p})
                                       /\ p.v < w_v
                                       /\ p.n > w_stable
                                       /\ p.n <= w_stable + window
                                       /\ primary(p.v) = primary(p.v)
                                       /\ LET rec3 == [v |-> p.v, n |-> p.n, m |-> p.m]
                                          IN  rec3 \in {stm2.rec
                                                          : stm2 \in {stm2 \in knownPrePrepare[self] :
                                                                        /\ stm2.by = primary(p.v)
                                                                        /\ Covers(stm2.aud, {self})}}
                                       /\ R \ {primary(p.v)} = R \ {primary(p.v)}
                                       /\ IsPositive(2 * f)
                                       /\ LET rec4 == [v |-> p.v, n |-> p.n, m |-> p.m]
                                          IN  Cardinality({by3 \in R \ {primary(p.v)} :
                                                             rec4 \in {stm3.rec
                                                                         : stm3 \in {stm3 \in knownPrepare[self] :
                                                                                       /\ stm3.by = by3
                                                                                       /\ Covers(stm3.aud,
                                                                                                 {self})}}})
                                              >= 2 * f} :
                MayLieViewChange_prepared(w_prepared)}
       IN  {lie \in UNION {UNION {UNION {{[v |-> w_v,
                                           stable |-> w_stable,
                                           d |-> w_d,
                                           prepared |-> w_prepared]
                                            : w_prepared \in each_w_prepared(w_v, w_stable)}
                                           : w_d \in each_w_d(w_stable)}
                                    : w_stable \in each_w_stable}
                             : w_v \in each_w_v} :
              MayLieViewChange(lie)}
           \cup {stm6.rec : stm6 \in publishedViewChange}

\* The ViewChange records that this pattern has to try; a Byzantine node's are built field by field.
Candidates5_ViewChange(by, self, w) ==  \* Pbft.mommie:215
  IF by \notin byz
  THEN SeenViewChangeAudited(self, by, {self})
  ELSE LET each_w_v2 ==
             {w_v2 \in {w.v} \cap Ints :
                /\ MayLieViewChange_v(w_v2)
                /\ primary(w_v2) # self
                /\ w_v2 > view[self] \/ (w_v2 = view[self] /\ ~active[self])}
           each_w_stable2 == {w_stable2 \in Ints : MayLieViewChange_stable(w_stable2)}
           each_w_d2(w_stable2) ==
             IF w_stable2 = 0
             THEN LiesSnapshot
             ELSE IF /\ IsPositive(2 * f + 1)
                     /\ \E rec9 \in UNION {{stm10.rec
                                              : stm10 \in {stm10 \in knownCheckpoint[self] :
                                                             /\ stm10.by = by7
                                                             /\ Covers(stm10.aud, {self})}}
                                             : by7 \in R} :
                          /\ rec9.n = w_stable2
                          /\ Cardinality({by7 \in R :
                                            rec9 \in {stm11.rec
                                                        : stm11 \in {stm11 \in knownCheckpoint[self] :
                                                                       /\ stm11.by = by7
                                                                       /\ Covers(stm11.aud, {self})}}})
                             >= 2 * f + 1
                  THEN {w_d2 \in LiesSnapshot :
                          /\ IsPositive(2 * f + 1)
                          /\ LET rec6 == [n |-> w_stable2, d |-> w_d2]
                             IN  Cardinality({by5 \in R :
                                                rec6 \in {stm7.rec
                                                            : stm7 \in {stm7 \in knownCheckpoint[self] :
                                                                          /\ stm7.by = by5
                                                                          /\ Covers(stm7.aud,
                                                                                    {self})}}})
                                 >= 2 * f + 1}
                  ELSE {}
           each_w_prepared2(w_v2, w_stable2) ==
             {w_prepared2 \in SUBSET {p \in LiesCert :
                                        /\ MayLieViewChange_prepared({p})
                                        /\ p.v < w_v2
                                        /\ p.n > w_stable2
                                        /\ p.n <= w_stable2 + window
                                        /\ primary(p.v) = primary(p.v)
                                        /\ LET rec7 == [v |-> p.v, n |-> p.n, m |-> p.m]
                                           IN  rec7 \in {stm8.rec
                                                           : stm8 \in {stm8 \in knownPrePrepare[self] :
                                                                         /\ stm8.by = primary(p.v)
                                                                         /\ Covers(stm8.aud, {self})}}
                                        /\ R \ {primary(p.v)} = R \ {primary(p.v)}
                                        /\ IsPositive(2 * f)
                                        /\ LET rec8 == [v |-> p.v, n |-> p.n, m |-> p.m]
                                           IN  Cardinality({by6 \in R \ {primary(p.v)} :
                                                              rec8 \in {stm9.rec
                                                                          : stm9 \in {stm9 \in knownPrepare[self] :
                                                                                        /\ stm9.by = by6
                                                                                        /\ Covers(stm9.aud,
                                                                                                  {self})}}})
                                               >= 2 * f} :
                MayLieViewChange_prepared(w_prepared2)}
       IN  {lie2 \in UNION {UNION {UNION {{[v |-> w_v2,
                                            stable |-> w_stable2,
                                            d |-> w_d2,
                                            prepared |-> w_prepared2]
                                             : w_prepared2 \in each_w_prepared2(w_v2, w_stable2)}
                                            : w_d2 \in each_w_d2(w_stable2)}
                                     : w_stable2 \in each_w_stable2}
                              : w_v2 \in each_w_v2} :
              MayLieViewChange(lie2)}
           \cup {stm12.rec : stm12 \in publishedViewChange}

------------------------------------------------------------------------------
\* The application.

\* EXTERN Result execute: what a call may answer
execute(given, calls, m) ==  \* Pbft.mommie:20
  IF externs = "free"
  THEN {<<"execute", calls, <<m>>>>}
  ELSE IF <<calls, <<m>>>> \in DOMAIN given THEN {given[<<calls, <<m>>>>]} ELSE {Result1, Result2}

\* EXTERN READS AppState snapshot
snapshot(calls) == <<"snapshot", calls, <<>>>>  \* Pbft.mommie:21

\* EXTERN RESTORES restore: the history afterwards
restore(s) ==  \* Pbft.mommie:22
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
  /\ stamp = [self \in C \ byz |-> 0]
  /\ asked = [self \in C \ byz |-> {}]
  /\ Client_accepted = [self \in C \ byz |-> {}]
  /\ calls_submit = [self \in C \ byz |-> 0]
  /\ fired_Accept = [self \in C \ byz |-> {}]
  /\ knownReply = [self \in C \ byz |-> {}]
  /\ view = [self \in R \ byz |-> 0]
  /\ active = [self \in R \ byz |-> TRUE]
  /\ nextSeq = [self \in R \ byz |-> 1]
  /\ lastExec = [self \in R \ byz |-> 0]
  /\ stable = [self \in R \ byz |-> 0]
  /\ stableState = [self \in R \ byz |->
                      [app |-> snapshot(<<>>), last |-> [c \in C |-> 0], answers |-> <<>>]]
  /\ last = [self \in R \ byz |-> [c \in C |-> 0]]
  /\ answers = [self \in R \ byz |-> <<>>]
  /\ Replica_accepted = [self \in R \ byz |-> <<>>]
  /\ prepared = [self \in R \ byz |-> {}]
  /\ log = [self \in R \ byz |-> <<>>]
  /\ history = [self \in R \ byz |-> <<>>]
  /\ answered = [self \in R \ byz |-> {}]
  /\ fired_Assign = [self \in R \ byz |-> {}]
  /\ fired_AcceptPrePrepare = [self \in R \ byz |-> {}]
  /\ fired_Prepared = [self \in R \ byz |-> {}]
  /\ knownRequest = [self \in R \ byz |-> {}]
  /\ knownPrePrepare = [self \in R \ byz |-> {}]
  /\ knownPrepare = [self \in R \ byz |-> {}]
  /\ knownCommit = [self \in R \ byz |-> {}]
  /\ knownCheckpoint = [self \in R \ byz |-> {}]
  /\ knownViewChange = [self \in R \ byz |-> {}]
  /\ knownNewView = [self \in R \ byz |-> {}]
  /\ promisedRequest = [self \in C \ byz |-> {}]
  /\ promisedPrepare = [self \in R \ byz |-> {}]
  /\ promisedCommit = [self \in R \ byz |-> {}]
  /\ promisedPrepare_ = [self \in R \ byz |-> {}]
  /\ retiredPrePrepare = {}
  /\ retiredPrepare = {}
  /\ retiredCommit = {}
  /\ retiredCheckpoint = {}
  /\ citedRequestByPrePrepare = {}
  /\ citedCheckpointByViewChange = {}
  /\ attachedCheckpointByViewChange = {}
  /\ spentCheckpointByViewChange = {}
  /\ citedPrePrepareByViewChange = {}
  /\ attachedPrePrepareByViewChange = {}
  /\ spentPrePrepareByViewChange = {}
  /\ citedPrepareByViewChange = {}
  /\ attachedPrepareByViewChange = {}
  /\ spentPrepareByViewChange = {}
  /\ citedViewChangeByNewView = {}
  /\ publishedRequest = {}
  /\ publishedPrePrepare = {}
  /\ publishedPrepare = {}
  /\ publishedCommit = {}
  /\ publishedReply = {}
  /\ publishedCheckpoint = {}
  /\ publishedViewChange = {}
  /\ publishedNewView = {}

------------------------------------------------------------------------------
\* NODE Client

Submit(self) ==  \* Pbft.mommie:54
  /\ self \notin byz
  /\ calls_submit[self] < AtMost_submit
  /\ \E op \in Op :
       LET stamp1 == stamp[self] + 1
       IN  /\ calls_submit' = [calls_submit EXCEPT ![self] = @ + 1]
           /\ stamp' = [stamp EXCEPT ![self] = stamp1]
           /\ asked' = [asked EXCEPT ![self] = @
                                               \cup {[client |-> self, stamp |-> stamp1, op |-> op]}]
           /\ promisedRequest' = [promisedRequest EXCEPT ![self] = @
                                                                   \cup {[to |-> R,
                                                                          aud |-> R,
                                                                          rec |-> [client |-> self,
                                                                                   stamp |-> stamp1,
                                                                                   op |-> op],
                                                                          kept |-> <<op, stamp1>>]}]
           /\ publishedRequest' = publishedRequest
                                  \cup {[by |-> self,
                                         to |-> R,
                                         aud |-> R,
                                         rec |-> [client |-> self, stamp |-> stamp1, op |-> op]]}
           /\ UNCHANGED <<byz, externs, executeAnswers, Client_accepted, fired_Accept, knownReply,
                          view, active, nextSeq, lastExec, stable, stableState, last, answers,
                          Replica_accepted, prepared, log, history, answered, fired_Assign,
                          fired_AcceptPrePrepare, fired_Prepared, knownRequest, knownPrePrepare,
                          knownPrepare, knownCommit, knownCheckpoint, knownViewChange, knownNewView,
                          promisedPrepare, promisedCommit, promisedPrepare_, retiredPrePrepare,
                          retiredPrepare, retiredCommit, retiredCheckpoint,
                          citedRequestByPrePrepare, citedCheckpointByViewChange,
                          attachedCheckpointByViewChange, spentCheckpointByViewChange,
                          citedPrePrepareByViewChange, attachedPrePrepareByViewChange,
                          spentPrePrepareByViewChange, citedPrepareByViewChange,
                          attachedPrepareByViewChange, spentPrepareByViewChange,
                          citedViewChangeByNewView, publishedPrePrepare, publishedPrepare,
                          publishedCommit, publishedReply, publishedCheckpoint, publishedViewChange,
                          publishedNewView>>

Accept(self) ==  \* Pbft.mommie:63
  /\ self \notin byz
  /\ IsPositive(f + 1) = TRUE
  /\ \E r \in {[m |-> rec.m, res |-> rec.res]
                 : rec \in UNION {SentReply(self, by) : by \in Decisive(R, f + 1)}} :
       \E quorum \in {some \in SUBSET {by \in R :
                                         {rec \in SentReply(self, by) :
                                            rec.m = r.m /\ rec.res = r.res}
                                         # {}} :
                        Cardinality(some) = f + 1} :
         \E used \in Product([by \in quorum |->
                                UNION {UsesReply(self, by, TRUE, {}, rec)
                                         : rec \in {rec \in SentReply(self, by) :
                                                      rec.m = r.m /\ rec.res = r.res}}]) :
           /\ <<r>> \notin fired_Accept[self]
           /\ LET heldReply == knownReply[self] \cup FadingReply(self, {used[by] : by \in quorum})
              IN  /\ r.m \in asked[self]
                  /\ fired_Accept' = [fired_Accept EXCEPT ![self] = @ \cup {<<r>>}]
                  /\ Client_accepted' = [Client_accepted EXCEPT ![self] = @ \cup {<<r.m, r.res>>}]
                  /\ knownReply' = [knownReply EXCEPT ![self] = heldReply]
                  /\ UNCHANGED <<byz, externs, executeAnswers, stamp, asked, calls_submit, view,
                                 active, nextSeq, lastExec, stable, stableState, last, answers,
                                 Replica_accepted, prepared, log, history, answered, fired_Assign,
                                 fired_AcceptPrePrepare, fired_Prepared, knownRequest,
                                 knownPrePrepare, knownPrepare, knownCommit, knownCheckpoint,
                                 knownViewChange, knownNewView, promisedRequest, promisedPrepare,
                                 promisedCommit, promisedPrepare_, retiredPrePrepare,
                                 retiredPrepare, retiredCommit, retiredCheckpoint,
                                 citedRequestByPrePrepare, citedCheckpointByViewChange,
                                 attachedCheckpointByViewChange, spentCheckpointByViewChange,
                                 citedPrePrepareByViewChange, attachedPrePrepareByViewChange,
                                 spentPrePrepareByViewChange, citedPrepareByViewChange,
                                 attachedPrepareByViewChange, spentPrepareByViewChange,
                                 citedViewChangeByNewView, publishedRequest, publishedPrePrepare,
                                 publishedPrepare, publishedCommit, publishedReply,
                                 publishedCheckpoint, publishedViewChange, publishedNewView>>

\* The UNTIL of a promise holds: it ends.
End_promisedRequest(self) ==  \* Pbft.mommie:59
  /\ self \notin byz
  /\ \E promise \in promisedRequest[self] :
       /\ IsPositive(f + 1) = TRUE
       /\ \E part \in {[m |-> rec.m, res |-> rec.res]
                         : rec \in UNION {{rec \in SentReply(self, by) :
                                             rec.m = [client |-> self,
                                                      stamp |-> promise.kept[2],
                                                      op |-> promise.kept[1]]}
                                            : by \in Decisive(R, f + 1)}} :
            \E quorum \in {some \in SUBSET {by \in R :
                                              {rec \in SentReply(self, by) :
                                                 /\ rec.m = [client |-> self,
                                                             stamp |-> promise.kept[2],
                                                             op |-> promise.kept[1]]
                                                 /\ rec.res = part.res}
                                              # {}} :
                             Cardinality(some) = f + 1} :
              \E used \in Product([by \in quorum |->
                                     UNION {UsesReply(self, by, TRUE, {}, rec)
                                              : rec \in {rec \in SentReply(self, by) :
                                                           /\ rec.m = [client |-> self,
                                                                       stamp |-> promise.kept[2],
                                                                       op |-> promise.kept[1]]
                                                           /\ rec.res = part.res}}]) :
                /\ promisedRequest' = [promisedRequest EXCEPT ![self] = @ \ {promise}]
                /\ knownReply' = [knownReply EXCEPT ![self] = @
                                                              \cup FadingReply(self,
                                                                               {used[by]
                                                                                  : by \in quorum})]
                /\ UNCHANGED <<byz, externs, executeAnswers, stamp, asked, Client_accepted,
                               calls_submit, fired_Accept, view, active, nextSeq, lastExec, stable,
                               stableState, last, answers, Replica_accepted, prepared, log, history,
                               answered, fired_Assign, fired_AcceptPrePrepare, fired_Prepared,
                               knownRequest, knownPrePrepare, knownPrepare, knownCommit,
                               knownCheckpoint, knownViewChange, knownNewView, promisedPrepare,
                               promisedCommit, promisedPrepare_, retiredPrePrepare, retiredPrepare,
                               retiredCommit, retiredCheckpoint, citedRequestByPrePrepare,
                               citedCheckpointByViewChange, attachedCheckpointByViewChange,
                               spentCheckpointByViewChange, citedPrePrepareByViewChange,
                               attachedPrePrepareByViewChange, spentPrePrepareByViewChange,
                               citedPrepareByViewChange, attachedPrepareByViewChange,
                               spentPrepareByViewChange, citedViewChangeByNewView, publishedRequest,
                               publishedPrePrepare, publishedPrepare, publishedCommit,
                               publishedReply, publishedCheckpoint, publishedViewChange,
                               publishedNewView>>

------------------------------------------------------------------------------
\* NODE Replica

valid(self, heldPrePrepare, heldPrepare, heldCheckpoint, w) ==  \* Pbft.mommie:85
  /\ \/ w.stable = 0
     \/ /\ IsPositive(2 * f + 1)
        /\ LET rec == [n |-> w.stable, d |-> w.d]
           IN  Cardinality({by \in R :
                              rec \in {stm.rec
                                         : stm \in {stm \in heldCheckpoint :
                                                      stm.by = by /\ Covers(stm.aud, {self})}}})
               >= 2 * f + 1
  /\ ~(\E keyed \in {<<<<p.v,
                         p.n,
                         {<<part, <<p.m[part].client, p.m[part].stamp, p.m[part].op>>>>
                            : part \in DOMAIN p.m}>>,
                       p>>
                       : p \in w.prepared} :
         LET p == keyed[2]
         IN  ~(/\ p.v < w.v
               /\ p.n > w.stable
               /\ p.n <= w.stable + window
               /\ primary(p.v) = primary(p.v)
               /\ LET rec2 == [v |-> p.v, n |-> p.n, m |-> p.m]
                  IN  rec2 \in {stm2.rec
                                  : stm2 \in {stm2 \in heldPrePrepare :
                                                stm2.by = primary(p.v) /\ Covers(stm2.aud, {self})}}
               /\ R \ {primary(p.v)} = R \ {primary(p.v)}
               /\ IsPositive(2 * f)
               /\ LET rec3 == [v |-> p.v, n |-> p.n, m |-> p.m]
                  IN  Cardinality({by2 \in R \ {primary(p.v)} :
                                     rec3 \in {stm3.rec
                                                 : stm3 \in {stm3 \in heldPrepare :
                                                               /\ stm3.by = by2
                                                               /\ Covers(stm3.aud, {self})}}})
                      >= 2 * f))

Assign(self) ==  \* Pbft.mommie:103
  /\ self \notin byz
  /\ \E c \in C :
       \E req \in SentRequestAudited(self, c, R) :
         /\ req.client = c
         /\ \E used \in UsesRequest(self, c, TRUE, R, req) :
              \E v \in {view[self]} :
                /\ <<c, req, v>> \notin fired_Assign[self]
                /\ LET heldRequest == knownRequest[self] \cup FadingRequest(self, {used})
                   IN  /\ primary(v) = self
                       /\ active[self]
                       /\ nextSeq[self] <= stable[self] + window
                       /\ req.stamp > last[self][c]
                       /\ ~(\E k \in DOMAIN Replica_accepted[self] :
                              k[1] = v /\ Replica_accepted[self][k] = <<req>>)
                       /\ LET carrier ==
                                [by |-> self,
                                 to |-> R,
                                 aud |-> R,
                                 rec |-> [v |-> v, n |-> nextSeq[self], m |-> <<req>>]]
                              citingRequest ==
                                CitationsOfRequest(carrier,
                                                   {stm \in CitableRequest(self, heldRequest) :
                                                      /\ stm.by = c
                                                      /\ Covers(stm.aud, R)
                                                      /\ stm.rec = req})
                          IN  /\ fired_Assign' = [fired_Assign EXCEPT ![self] = @
                                                                                \cup {<<c, req, v>>}]
                              /\ nextSeq' = [nextSeq EXCEPT ![self] = @ + 1]
                              /\ Replica_accepted' = [Replica_accepted EXCEPT ![self] = (<<v,
                                                                                           nextSeq[self]>>
                                                                                         :> <<req>>)
                                                                                        @@ @]
                              /\ citedRequestByPrePrepare' = {citation \in citedRequestByPrePrepare :
                                                                citation.via # carrier}
                                                             \cup citingRequest
                              /\ knownPrePrepare' = [knownPrePrepare EXCEPT ![self] = @
                                                                                      \cup OwnStatements(self,
                                                                                                         {[by |-> self,
                                                                                                           to |-> R,
                                                                                                           aud |-> R,
                                                                                                           rec |-> [v |-> v,
                                                                                                                    n |-> nextSeq[self],
                                                                                                                    m |-> <<req>>]]})]
                              /\ publishedPrePrepare' = publishedPrePrepare
                                                        \cup {[by |-> self,
                                                               to |-> R,
                                                               aud |-> R,
                                                               rec |-> [v |-> v,
                                                                        n |-> nextSeq[self],
                                                                        m |-> <<req>>]]}
                              /\ retiredPrePrepare' = Republished(retiredPrePrepare,
                                                                  [by |-> self,
                                                                   to |-> R,
                                                                   aud |-> R,
                                                                   rec |-> [v |-> v,
                                                                            n |-> nextSeq[self],
                                                                            m |-> <<req>>]])
                              /\ knownRequest' = [knownRequest EXCEPT ![self] = heldRequest]
                              /\ UNCHANGED <<byz, externs, executeAnswers, stamp, asked,
                                             Client_accepted, calls_submit, fired_Accept,
                                             knownReply, view, active, lastExec, stable,
                                             stableState, last, answers, prepared, log, history,
                                             answered, fired_AcceptPrePrepare, fired_Prepared,
                                             knownPrepare, knownCommit, knownCheckpoint,
                                             knownViewChange, knownNewView, promisedRequest,
                                             promisedPrepare, promisedCommit, promisedPrepare_,
                                             retiredPrepare, retiredCommit, retiredCheckpoint,
                                             citedCheckpointByViewChange,
                                             attachedCheckpointByViewChange,
                                             spentCheckpointByViewChange,
                                             citedPrePrepareByViewChange,
                                             attachedPrePrepareByViewChange,
                                             spentPrePrepareByViewChange, citedPrepareByViewChange,
                                             attachedPrepareByViewChange, spentPrepareByViewChange,
                                             citedViewChangeByNewView, publishedRequest,
                                             publishedPrepare, publishedCommit, publishedReply,
                                             publishedCheckpoint, publishedViewChange,
                                             publishedNewView>>

AcceptPrePrepare(self) ==  \* Pbft.mommie:117
  /\ self \notin byz
  /\ (LET v_of_primary == view[self]
      IN  Cardinality(R) # 0 /\ Remainder(v_of_primary, Cardinality(R)) \in 0..Len(OrderR) - 1)
     => primary(view[self]) # self
  /\ active[self]
  /\ \E c \in C :
       \E req \in SeenRequestAudited(self, c, {self}) :
         /\ req.client = c
         /\ \E used \in UsesRequest(self, c, FALSE, {self}, req) :
              /\ primary(view[self]) = primary(view[self])
              /\ \E pp \in {stm.rec
                              : stm \in {stm \in knownPrePrepare[self] :
                                           /\ stm.by = primary(view[self])
                                           /\ stm.mine
                                           /\ Covers(stm.aud, R)}} :
                   /\ pp.v = view[self]
                   /\ pp.m = <<req>>
                   /\ <<pp, c, req>> \notin fired_AcceptPrePrepare[self]
                   /\ LET heldRequest == knownRequest[self] \cup FadingRequest(self, {used})
                      IN  /\ primary(view[self]) # self
                          /\ pp.n > stable[self]
                          /\ pp.n <= stable[self] + window
                          /\ <<view[self], pp.n>> \notin DOMAIN Replica_accepted[self]
                          /\ fired_AcceptPrePrepare' = [fired_AcceptPrePrepare EXCEPT ![self] = @
                                                                                                \cup {<<pp,
                                                                                                        c,
                                                                                                        req>>}]
                          /\ Replica_accepted' = [Replica_accepted EXCEPT ![self] = (<<view[self],
                                                                                       pp.n>>
                                                                                     :> pp.m)
                                                                                    @@ @]
                          /\ knownPrepare' = [knownPrepare EXCEPT ![self] = @
                                                                            \cup OwnStatements(self,
                                                                                               {[by |-> self,
                                                                                                 to |-> R,
                                                                                                 aud |-> R,
                                                                                                 rec |-> [v |-> view[self],
                                                                                                          n |-> pp.n,
                                                                                                          m |-> pp.m]]})]
                          /\ promisedPrepare' = [promisedPrepare EXCEPT ![self] = @
                                                                                  \cup {[to |-> R,
                                                                                         aud |-> R,
                                                                                         rec |-> [v |-> view[self],
                                                                                                  n |-> pp.n,
                                                                                                  m |-> pp.m],
                                                                                         kept |-> <<pp>>]}]
                          /\ publishedPrepare' = publishedPrepare
                                                 \cup {[by |-> self,
                                                        to |-> R,
                                                        aud |-> R,
                                                        rec |-> [v |-> view[self],
                                                                 n |-> pp.n,
                                                                 m |-> pp.m]]}
                          /\ retiredPrepare' = Republished(retiredPrepare,
                                                           [by |-> self,
                                                            to |-> R,
                                                            aud |-> R,
                                                            rec |-> [v |-> view[self],
                                                                     n |-> pp.n,
                                                                     m |-> pp.m]])
                          /\ knownRequest' = [knownRequest EXCEPT ![self] = heldRequest]
                          /\ UNCHANGED <<byz, externs, executeAnswers, stamp, asked,
                                         Client_accepted, calls_submit, fired_Accept, knownReply,
                                         view, active, nextSeq, lastExec, stable, stableState, last,
                                         answers, prepared, log, history, answered, fired_Assign,
                                         fired_Prepared, knownPrePrepare, knownCommit,
                                         knownCheckpoint, knownViewChange, knownNewView,
                                         promisedRequest, promisedCommit, promisedPrepare_,
                                         retiredPrePrepare, retiredCommit, retiredCheckpoint,
                                         citedRequestByPrePrepare, citedCheckpointByViewChange,
                                         attachedCheckpointByViewChange,
                                         spentCheckpointByViewChange, citedPrePrepareByViewChange,
                                         attachedPrePrepareByViewChange,
                                         spentPrePrepareByViewChange, citedPrepareByViewChange,
                                         attachedPrepareByViewChange, spentPrepareByViewChange,
                                         citedViewChangeByNewView, publishedRequest,
                                         publishedPrePrepare, publishedCommit, publishedReply,
                                         publishedCheckpoint, publishedViewChange,
                                         publishedNewView>>

Prepared(self) ==  \* Pbft.mommie:127
  /\ self \notin byz
  /\ active[self]
  /\ primary(view[self]) = primary(view[self])
  /\ \E pp \in {stm.rec
                  : stm \in {stm \in knownPrePrepare[self] :
                               stm.by = primary(view[self]) /\ stm.mine /\ Covers(stm.aud, R)}} :
       /\ pp.v = view[self]
       /\ R \ {primary(view[self])} = R \ {primary(view[self])}
       /\ IsPositive(2 * f) = TRUE
       /\ LET rec == [v |-> view[self], n |-> pp.n, m |-> pp.m]
          IN  /\ Cardinality({by \in R \ {primary(view[self])} :
                                rec \in {stm2.rec
                                           : stm2 \in {stm2 \in knownPrepare[self] :
                                                         /\ stm2.by = by
                                                         /\ stm2.mine
                                                         /\ Covers(stm2.aud, R)}}})
                 >= 2 * f
              /\ <<pp>> \notin fired_Prepared[self]
              /\ pp.n > stable[self]
              /\ <<view[self], pp.n>> \in DOMAIN Replica_accepted[self]
              /\ Replica_accepted[self][<<view[self], pp.n>>] = pp.m
       /\ fired_Prepared' = [fired_Prepared EXCEPT ![self] = @ \cup {<<pp>>}]
       /\ prepared' = [prepared EXCEPT ![self] = @ \cup {[v |-> view[self], n |-> pp.n, m |-> pp.m]}]
       /\ promisedCommit' = [promisedCommit EXCEPT ![self] = @
                                                             \cup {[to |-> R,
                                                                    aud |-> R,
                                                                    rec |-> [v |-> view[self],
                                                                             n |-> pp.n,
                                                                             m |-> pp.m],
                                                                    kept |-> <<pp>>]}]
       /\ publishedCommit' = publishedCommit
                             \cup {[by |-> self,
                                    to |-> R,
                                    aud |-> R,
                                    rec |-> [v |-> view[self], n |-> pp.n, m |-> pp.m]]}
       /\ retiredCommit' = Republished(retiredCommit,
                                       [by |-> self,
                                        to |-> R,
                                        aud |-> R,
                                        rec |-> [v |-> view[self], n |-> pp.n, m |-> pp.m]])
       /\ UNCHANGED <<byz, externs, executeAnswers, stamp, asked, Client_accepted, calls_submit,
                      fired_Accept, knownReply, view, active, nextSeq, lastExec, stable,
                      stableState, last, answers, Replica_accepted, log, history, answered,
                      fired_Assign, fired_AcceptPrePrepare, knownRequest, knownPrePrepare,
                      knownPrepare, knownCommit, knownCheckpoint, knownViewChange, knownNewView,
                      promisedRequest, promisedPrepare, promisedPrepare_, retiredPrePrepare,
                      retiredPrepare, retiredCheckpoint, citedRequestByPrePrepare,
                      citedCheckpointByViewChange, attachedCheckpointByViewChange,
                      spentCheckpointByViewChange, citedPrePrepareByViewChange,
                      attachedPrePrepareByViewChange, spentPrePrepareByViewChange,
                      citedPrepareByViewChange, attachedPrepareByViewChange,
                      spentPrepareByViewChange, citedViewChangeByNewView, publishedRequest,
                      publishedPrePrepare, publishedPrepare, publishedReply, publishedCheckpoint,
                      publishedViewChange, publishedNewView>>

Execute(self) ==  \* Pbft.mommie:137
  /\ self \notin byz
  /\ IsPositive(2 * f + 1) = TRUE
  /\ \E k \in UNION {SentCommitAudited(self, by, R) : by \in Decisive(R, 2 * f + 1)} :
       /\ k.n = lastExec[self] + 1
       /\ \E quorum \in {some \in SUBSET {by \in R : k \in SentCommitAudited(self, by, R)} :
                           Cardinality(some) = 2 * f + 1} :
            \E used \in Product([by \in quorum |-> UsesCommit(self, by, TRUE, R, k)]) :
              LET heldCommit == knownCommit[self] \cup {used[by] : by \in quorum}
              IN  /\ [v |-> k.v, n |-> k.n, m |-> k.m] \in prepared[self]
                  /\ LET taken == k.m # <<>> /\ k.m[1].stamp > last[self][k.m[1].client]
                         req == k.m[1]
                     IN  \E res \in (IF taken
                                     THEN execute(executeAnswers, history[self], req)
                                     ELSE {"not called"}) :
                           LET taken2 == Remainder(k.n, period) = 0
                               answers1 ==
                                 IF taken
                                 THEN (req.client :> res) @@ answers[self]
                                 ELSE answers[self]
                               last1 ==
                                 IF taken
                                 THEN (req.client :> req.stamp) @@ last[self]
                                 ELSE last[self]
                           IN  /\ lastExec' = [lastExec EXCEPT ![self] = @ + 1]
                               /\ last' = [last EXCEPT ![self] = IF taken2
                                                                 THEN last1
                                                                 ELSE IF taken
                                                                      THEN (req.client :> req.stamp)
                                                                           @@ @
                                                                      ELSE @]
                               /\ answers' = [answers EXCEPT ![self] = IF taken2
                                                                       THEN answers1
                                                                       ELSE IF taken
                                                                            THEN (req.client :> res)
                                                                                 @@ @
                                                                            ELSE @]
                               /\ log' = [log EXCEPT ![self] = (k.n :> k.m) @@ @]
                               /\ history' = [history EXCEPT ![self] = IF taken
                                                                       THEN Append(@,
                                                                                   <<"execute",
                                                                                     <<req>>>>)
                                                                       ELSE @]
                               /\ answered' = (IF taken
                                               THEN [answered EXCEPT ![self] = @
                                                                               \cup {<<"execute",
                                                                                       history[self],
                                                                                       <<req>>>>}]
                                               ELSE answered)
                               /\ knownCheckpoint' = (IF taken2
                                                      THEN [knownCheckpoint EXCEPT ![self] = @
                                                                                             \cup OwnStatements(self,
                                                                                                                {[by |-> self,
                                                                                                                  to |-> R,
                                                                                                                  aud |-> R,
                                                                                                                  rec |-> [n |-> k.n,
                                                                                                                           d |-> [app |-> snapshot(IF taken
                                                                                                                                                   THEN Append(history[self],
                                                                                                                                                               <<"execute",
                                                                                                                                                                 <<req>>>>)
                                                                                                                                                   ELSE history[self]),
                                                                                                                                  last |-> last1,
                                                                                                                                  answers |-> answers1]]]})]
                                                      ELSE knownCheckpoint)
                               /\ knownCommit' = [knownCommit EXCEPT ![self] = heldCommit]
                               /\ publishedCheckpoint' = (IF taken2
                                                          THEN publishedCheckpoint
                                                               \cup {[by |-> self,
                                                                      to |-> R,
                                                                      aud |-> R,
                                                                      rec |-> [n |-> k.n,
                                                                               d |-> [app |-> snapshot(IF taken
                                                                                                       THEN Append(history[self],
                                                                                                                   <<"execute",
                                                                                                                     <<req>>>>)
                                                                                                       ELSE history[self]),
                                                                                      last |-> last1,
                                                                                      answers |-> answers1]]]}
                                                          ELSE publishedCheckpoint)
                               /\ publishedReply' = (IF taken
                                                     THEN publishedReply
                                                          \cup {[by |-> self,
                                                                 to |-> {req.client},
                                                                 aud |-> {},
                                                                 rec |-> [v |-> k.v,
                                                                          m |-> req,
                                                                          res |-> res]]}
                                                     ELSE publishedReply)
                               /\ retiredCheckpoint' = (IF taken2
                                                        THEN Republished(retiredCheckpoint,
                                                                         [by |-> self,
                                                                          to |-> R,
                                                                          aud |-> R,
                                                                          rec |-> [n |-> k.n,
                                                                                   d |-> [app |-> snapshot(IF taken
                                                                                                           THEN Append(history[self],
                                                                                                                       <<"execute",
                                                                                                                         <<req>>>>)
                                                                                                           ELSE history[self]),
                                                                                          last |-> last1,
                                                                                          answers |-> answers1]]])
                                                        ELSE retiredCheckpoint)
                               /\ executeAnswers' = (IF taken
                                                     THEN executeAnswered(executeAnswers,
                                                                          <<history[self], <<req>>>>,
                                                                          res)
                                                     ELSE executeAnswers)
                               /\ UNCHANGED <<byz, externs, stamp, asked, Client_accepted,
                                              calls_submit, fired_Accept, knownReply, view, active,
                                              nextSeq, stable, stableState, Replica_accepted,
                                              prepared, fired_Assign, fired_AcceptPrePrepare,
                                              fired_Prepared, knownRequest, knownPrePrepare,
                                              knownPrepare, knownViewChange, knownNewView,
                                              promisedRequest, promisedPrepare, promisedCommit,
                                              promisedPrepare_, retiredPrePrepare, retiredPrepare,
                                              retiredCommit, citedRequestByPrePrepare,
                                              citedCheckpointByViewChange,
                                              attachedCheckpointByViewChange,
                                              spentCheckpointByViewChange,
                                              citedPrePrepareByViewChange,
                                              attachedPrePrepareByViewChange,
                                              spentPrePrepareByViewChange, citedPrepareByViewChange,
                                              attachedPrepareByViewChange, spentPrepareByViewChange,
                                              citedViewChangeByNewView, publishedRequest,
                                              publishedPrePrepare, publishedPrepare,
                                              publishedCommit, publishedViewChange,
                                              publishedNewView>>

Stabilise(self) ==  \* Pbft.mommie:153
  /\ self \notin byz
  /\ IsPositive(2 * f + 1) = TRUE
  /\ \E k \in UNION {{stm.rec
                        : stm \in {stm \in knownCheckpoint[self] :
                                     stm.by = by /\ stm.mine /\ Covers(stm.aud, R)}}
                       : by \in R} :
       /\ Cardinality({by \in R :
                         k \in {stm2.rec
                                  : stm2 \in {stm2 \in knownCheckpoint[self] :
                                                stm2.by = by /\ stm2.mine /\ Covers(stm2.aud, R)}}})
          >= 2 * f + 1
       /\ k.n > stable[self]
       /\ LET taken == lastExec[self] < k.n
              history1 == restore(k.d.app)
              retiring ==
                {stm4 \in publishedPrePrepare :
                   /\ \/ stm4.by = self
                      \/ /\ self \in stm4.to
                         /\ [by |-> stm4.by, mine |-> TRUE, aud |-> stm4.aud, rec |-> stm4.rec]
                            \in knownPrePrepare[self]
                   /\ self \in stm4.to
                   /\ Covers(stm4.aud, R)
                   /\ stm4.rec.n <= k.n}
              gone ==
                {stm5 \in knownPrePrepare[self] :
                   stm5.mine /\ Covers(stm5.aud, R) /\ stm5.rec.n <= k.n}
              lost ==
                {citation2 \in attachedPrePrepareByViewChange :
                   /\ citation2.to = self
                   /\ \/ citation2.stm \in gone
                      \/ citation2.stm.by \in byz /\ [citation2.stm EXCEPT !.mine = TRUE] \in gone}
              retiring2 ==
                {stm8 \in publishedPrepare :
                   /\ \/ stm8.by = self
                      \/ /\ self \in stm8.to
                         /\ [by |-> stm8.by, mine |-> TRUE, aud |-> stm8.aud, rec |-> stm8.rec]
                            \in knownPrepare[self]
                   /\ self \in stm8.to
                   /\ Covers(stm8.aud, R)
                   /\ stm8.rec.n <= k.n}
              gone2 ==
                {stm9 \in knownPrepare[self] :
                   stm9.mine /\ Covers(stm9.aud, R) /\ stm9.rec.n <= k.n}
              lost2 ==
                {citation3 \in attachedPrepareByViewChange :
                   /\ citation3.to = self
                   /\ \/ citation3.stm \in gone2
                      \/ citation3.stm.by \in byz /\ [citation3.stm EXCEPT !.mine = TRUE] \in gone2}
              retiring3 ==
                {stm12 \in publishedCommit :
                   /\ stm12.by = self \/ self \in stm12.to
                   /\ self \in stm12.to
                   /\ Covers(stm12.aud, R)
                   /\ stm12.rec.n <= k.n}
              retiring4 ==
                {stm15 \in publishedCheckpoint :
                   /\ \/ stm15.by = self
                      \/ /\ self \in stm15.to
                         /\ [by |-> stm15.by, mine |-> TRUE, aud |-> stm15.aud, rec |-> stm15.rec]
                            \in knownCheckpoint[self]
                   /\ self \in stm15.to
                   /\ Covers(stm15.aud, R)
                   /\ stm15.rec.n < k.n}
              gone3 ==
                {stm16 \in knownCheckpoint[self] :
                   stm16.mine /\ Covers(stm16.aud, R) /\ stm16.rec.n < k.n}
              lost3 ==
                {citation4 \in attachedCheckpointByViewChange :
                   /\ citation4.to = self
                   /\ \/ citation4.stm \in gone3
                      \/ citation4.stm.by \in byz /\ [citation4.stm EXCEPT !.mine = TRUE] \in gone3}
          IN  /\ nextSeq' = [nextSeq EXCEPT ![self] = Max({@, k.n + 1})]
              /\ lastExec' = [lastExec EXCEPT ![self] = Max({@, k.n})]
              /\ stable' = [stable EXCEPT ![self] = k.n]
              /\ stableState' = [stableState EXCEPT ![self] = k.d]
              /\ last' = [last EXCEPT ![self] = IF taken THEN k.d.last ELSE @]
              /\ answers' = [answers EXCEPT ![self] = IF taken THEN k.d.answers ELSE @]
              /\ Replica_accepted' = [Replica_accepted EXCEPT ![self] = [x \in {x \in DOMAIN @ :
                                                                                  x[2] > k.n} |->
                                                                           @[x]]
                                                                        @@ <<>>]
              /\ prepared' = [prepared EXCEPT ![self] = {p \in @ : p.n > k.n}]
              /\ history' = [history EXCEPT ![self] = IF taken THEN history1 ELSE @]
              /\ answered' = (IF taken
                              THEN [answered EXCEPT ![self] = @
                                                              \cup (IF history1 = <<>>
                                                                    THEN {}
                                                                    ELSE {<<history1[Len(history1)][1],
                                                                            SubSeq(history1,
                                                                                   1,
                                                                                   Len(history1) - 1),
                                                                            history1[Len(history1)][2]>>})]
                              ELSE answered)
              /\ citedRequestByPrePrepare' = {citation \in citedRequestByPrePrepare :
                                                \/ citation.via.by # self
                                                \/ citation.via \notin retiring}
              /\ citedCheckpointByViewChange' = citedCheckpointByViewChange \ lost3
              /\ citedPrePrepareByViewChange' = citedPrePrepareByViewChange \ lost
              /\ citedPrepareByViewChange' = citedPrepareByViewChange \ lost2
              /\ knownCheckpoint' = [knownCheckpoint EXCEPT ![self] = {stm17 \in @ :
                                                                         ~(/\ stm17.mine
                                                                           /\ Covers(stm17.aud, R)
                                                                           /\ stm17.rec.n < k.n)}]
              /\ knownCommit' = [knownCommit EXCEPT ![self] = {stm13 \in @ :
                                                                 ~(/\ stm13.by \in byz \/ stm13.mine
                                                                   /\ \/ stm13.by \in byz
                                                                      \/ Covers(stm13.aud, R)
                                                                   /\ stm13.rec.n <= k.n)}]
              /\ knownPrePrepare' = [knownPrePrepare EXCEPT ![self] = {stm6 \in @ :
                                                                         ~(/\ stm6.mine
                                                                           /\ Covers(stm6.aud, R)
                                                                           /\ stm6.rec.n <= k.n)}]
              /\ knownPrepare' = [knownPrepare EXCEPT ![self] = {stm10 \in @ :
                                                                   ~(/\ stm10.mine
                                                                     /\ Covers(stm10.aud, R)
                                                                     /\ stm10.rec.n <= k.n)}]
              /\ promisedPrepare' = [promisedPrepare EXCEPT ![self] = {promise \in @ :
                                                                         [by |-> self,
                                                                          to |-> promise.to,
                                                                          aud |-> promise.aud,
                                                                          rec |-> promise.rec]
                                                                         \notin retiring2}]
              /\ promisedPrepare_' = [promisedPrepare_ EXCEPT ![self] = {promise2 \in @ :
                                                                           [by |-> self,
                                                                            to |-> promise2.to,
                                                                            aud |-> promise2.aud,
                                                                            rec |-> promise2.rec]
                                                                           \notin retiring2}]
              /\ promisedCommit' = [promisedCommit EXCEPT ![self] = {promise3 \in @ :
                                                                       [by |-> self,
                                                                        to |-> promise3.to,
                                                                        aud |-> promise3.aud,
                                                                        rec |-> promise3.rec]
                                                                       \notin retiring3}]
              /\ retiredCheckpoint' = retiredCheckpoint
                                      \cup {[at |-> self, stm |-> stm14] : stm14 \in retiring4}
              /\ retiredCommit' = retiredCommit
                                  \cup {[at |-> self, stm |-> stm11] : stm11 \in retiring3}
              /\ retiredPrePrepare' = retiredPrePrepare
                                      \cup {[at |-> self, stm |-> stm3] : stm3 \in retiring}
              /\ retiredPrepare' = retiredPrepare
                                   \cup {[at |-> self, stm |-> stm7] : stm7 \in retiring2}
              /\ spentCheckpointByViewChange' = spentCheckpointByViewChange \cup lost3
              /\ spentPrePrepareByViewChange' = spentPrePrepareByViewChange \cup lost
              /\ spentPrepareByViewChange' = spentPrepareByViewChange \cup lost2
              /\ UNCHANGED <<byz, externs, executeAnswers, stamp, asked, Client_accepted,
                             calls_submit, fired_Accept, knownReply, view, active, log,
                             fired_Assign, fired_AcceptPrePrepare, fired_Prepared, knownRequest,
                             knownViewChange, knownNewView, promisedRequest,
                             attachedCheckpointByViewChange, attachedPrePrepareByViewChange,
                             attachedPrepareByViewChange, citedViewChangeByNewView,
                             publishedRequest, publishedPrePrepare, publishedPrepare,
                             publishedCommit, publishedReply, publishedCheckpoint,
                             publishedViewChange, publishedNewView>>

RequestTimeout(self) ==  \* Pbft.mommie:174
  /\ self \notin byz
  /\ active[self]
  /\ \E c \in C :
       \E req \in SentRequestAudited(self, c, R) :
         /\ req.client = c
         /\ \E used \in UsesRequest(self, c, TRUE, R, req) :
              \E v \in {view[self]} :
                LET heldRequest == knownRequest[self] \cup FadingRequest(self, {used})
                IN  /\ req.stamp > last[self][c]
                    /\ LET to == v + 1
                           carrier ==
                             [by |-> self,
                              to |-> R,
                              aud |-> R,
                              rec |-> [v |-> to,
                                       stable |-> stable[self],
                                       d |-> stableState[self],
                                       prepared |-> prepared[self]]]
                           citingCheckpoint ==
                             CitationsOfCheckpoint(carrier,
                                                   {stm \in CitableCheckpoint(self,
                                                                              knownCheckpoint[self]) :
                                                      /\ stm.by \in R
                                                      /\ Covers(stm.aud, R)
                                                      /\ stm.rec.n = stable[self]
                                                      /\ stm.rec.d = stableState[self]})
                           citingPrePrepare ==
                             CitationsOfPrePrepare(carrier,
                                                   UNION {{stm2 \in CitablePrePrepare(self,
                                                                                      knownPrePrepare[self]) :
                                                             /\ stm2.by = primary(p2.v)
                                                             /\ Covers(stm2.aud, R)
                                                             /\ stm2.rec.v = p2.v
                                                             /\ stm2.rec.n = p2.n
                                                             /\ stm2.rec.m = p2.m}
                                                            : p2 \in prepared[self]})
                           citingPrepare ==
                             CitationsOfPrepare(carrier,
                                                UNION {{stm3 \in CitablePrepare(self,
                                                                                knownPrepare[self]) :
                                                          /\ stm3.by \in R \ {primary(p3.v)}
                                                          /\ Covers(stm3.aud, R)
                                                          /\ stm3.rec.v = p3.v
                                                          /\ stm3.rec.n = p3.n
                                                          /\ stm3.rec.m = p3.m}
                                                         : p3 \in prepared[self]})
                       IN  /\ view' = [view EXCEPT ![self] = to]
                           /\ active' = [active EXCEPT ![self] = FALSE]
                           /\ attachedCheckpointByViewChange' = attachedCheckpointByViewChange
                                                                \cup citingCheckpoint
                           /\ attachedPrePrepareByViewChange' = attachedPrePrepareByViewChange
                                                                \cup citingPrePrepare
                           /\ attachedPrepareByViewChange' = attachedPrepareByViewChange
                                                             \cup citingPrepare
                           /\ citedCheckpointByViewChange' = {citation \in citedCheckpointByViewChange :
                                                                citation.via # carrier}
                                                             \cup (citingCheckpoint
                                                                   \ spentCheckpointByViewChange)
                           /\ citedPrePrepareByViewChange' = {citation2 \in citedPrePrepareByViewChange :
                                                                citation2.via # carrier}
                                                             \cup (citingPrePrepare
                                                                   \ spentPrePrepareByViewChange)
                           /\ citedPrepareByViewChange' = {citation3 \in citedPrepareByViewChange :
                                                             citation3.via # carrier}
                                                          \cup (citingPrepare
                                                                \ spentPrepareByViewChange)
                           /\ publishedViewChange' = publishedViewChange
                                                     \cup {[by |-> self,
                                                            to |-> R,
                                                            aud |-> R,
                                                            rec |-> [v |-> to,
                                                                     stable |-> stable[self],
                                                                     d |-> stableState[self],
                                                                     prepared |-> prepared[self]]]}
                           /\ knownRequest' = [knownRequest EXCEPT ![self] = heldRequest]
                           /\ UNCHANGED <<byz, externs, executeAnswers, stamp, asked,
                                          Client_accepted, calls_submit, fired_Accept, knownReply,
                                          nextSeq, lastExec, stable, stableState, last, answers,
                                          Replica_accepted, prepared, log, history, answered,
                                          fired_Assign, fired_AcceptPrePrepare, fired_Prepared,
                                          knownPrePrepare, knownPrepare, knownCommit,
                                          knownCheckpoint, knownViewChange, knownNewView,
                                          promisedRequest, promisedPrepare, promisedCommit,
                                          promisedPrepare_, retiredPrePrepare, retiredPrepare,
                                          retiredCommit, retiredCheckpoint,
                                          citedRequestByPrePrepare, spentCheckpointByViewChange,
                                          spentPrePrepareByViewChange, spentPrepareByViewChange,
                                          citedViewChangeByNewView, publishedRequest,
                                          publishedPrePrepare, publishedPrepare, publishedCommit,
                                          publishedReply, publishedCheckpoint, publishedNewView>>

NewViewTimeout(self) ==  \* Pbft.mommie:181
  /\ self \notin byz
  /\ ~active[self]
  /\ IsPositive(2 * f + 1) = TRUE
  /\ (\E by \in Decisive(R, 2 * f + 1) :
        {rec \in Candidates1_ViewChange(by, self) : rec.v = view[self]} # {})
     = TRUE
  /\ \E quorum \in {some \in SUBSET {by \in R :
                                       {rec \in Candidates1_ViewChange(by, self) :
                                          rec.v = view[self]}
                                       # {}} :
                      Cardinality(some) = 2 * f + 1} :
       \E used \in Product([by \in quorum |->
                              UNION {UsesViewChange(self, by, TRUE, R, rec)
                                       : rec \in {rec \in Candidates1_ViewChange(by, self) :
                                                    rec.v = view[self]}}]) :
         LET heldViewChange ==
               knownViewChange[self] \cup FadingViewChange(self, {used[by] : by \in quorum})
         IN  LET to == view[self] + 1
                 carrier ==
                   [by |-> self,
                    to |-> R,
                    aud |-> R,
                    rec |-> [v |-> to,
                             stable |-> stable[self],
                             d |-> stableState[self],
                             prepared |-> prepared[self]]]
                 citingCheckpoint ==
                   CitationsOfCheckpoint(carrier,
                                         {stm3 \in CitableCheckpoint(self, knownCheckpoint[self]) :
                                            /\ stm3.by \in R
                                            /\ Covers(stm3.aud, R)
                                            /\ stm3.rec.n = stable[self]
                                            /\ stm3.rec.d = stableState[self]})
                 citingPrePrepare ==
                   CitationsOfPrePrepare(carrier,
                                         UNION {{stm4 \in CitablePrePrepare(self,
                                                                            knownPrePrepare[self]) :
                                                   /\ stm4.by = primary(p2.v)
                                                   /\ Covers(stm4.aud, R)
                                                   /\ stm4.rec.v = p2.v
                                                   /\ stm4.rec.n = p2.n
                                                   /\ stm4.rec.m = p2.m}
                                                  : p2 \in prepared[self]})
                 citingPrepare ==
                   CitationsOfPrepare(carrier,
                                      UNION {{stm5 \in CitablePrepare(self, knownPrepare[self]) :
                                                /\ stm5.by \in R \ {primary(p3.v)}
                                                /\ Covers(stm5.aud, R)
                                                /\ stm5.rec.v = p3.v
                                                /\ stm5.rec.n = p3.n
                                                /\ stm5.rec.m = p3.m}
                                               : p3 \in prepared[self]})
             IN  /\ view' = [view EXCEPT ![self] = to]
                 /\ active' = [active EXCEPT ![self] = FALSE]
                 /\ attachedCheckpointByViewChange' = attachedCheckpointByViewChange
                                                      \cup citingCheckpoint
                 /\ attachedPrePrepareByViewChange' = attachedPrePrepareByViewChange
                                                      \cup citingPrePrepare
                 /\ attachedPrepareByViewChange' = attachedPrepareByViewChange \cup citingPrepare
                 /\ citedCheckpointByViewChange' = {citation \in citedCheckpointByViewChange :
                                                      citation.via # carrier}
                                                   \cup (citingCheckpoint
                                                         \ spentCheckpointByViewChange)
                 /\ citedPrePrepareByViewChange' = {citation2 \in citedPrePrepareByViewChange :
                                                      citation2.via # carrier}
                                                   \cup (citingPrePrepare
                                                         \ spentPrePrepareByViewChange)
                 /\ citedPrepareByViewChange' = {citation3 \in citedPrepareByViewChange :
                                                   citation3.via # carrier}
                                                \cup (citingPrepare \ spentPrepareByViewChange)
                 /\ publishedViewChange' = publishedViewChange
                                           \cup {[by |-> self,
                                                  to |-> R,
                                                  aud |-> R,
                                                  rec |-> [v |-> to,
                                                           stable |-> stable[self],
                                                           d |-> stableState[self],
                                                           prepared |-> prepared[self]]]}
                 /\ knownViewChange' = [knownViewChange EXCEPT ![self] = heldViewChange]
                 /\ UNCHANGED <<byz, externs, executeAnswers, stamp, asked, Client_accepted,
                                calls_submit, fired_Accept, knownReply, nextSeq, lastExec, stable,
                                stableState, last, answers, Replica_accepted, prepared, log,
                                history, answered, fired_Assign, fired_AcceptPrePrepare,
                                fired_Prepared, knownRequest, knownPrePrepare, knownPrepare,
                                knownCommit, knownCheckpoint, knownNewView, promisedRequest,
                                promisedPrepare, promisedCommit, promisedPrepare_,
                                retiredPrePrepare, retiredPrepare, retiredCommit, retiredCheckpoint,
                                citedRequestByPrePrepare, spentCheckpointByViewChange,
                                spentPrePrepareByViewChange, spentPrepareByViewChange,
                                citedViewChangeByNewView, publishedRequest, publishedPrePrepare,
                                publishedPrepare, publishedCommit, publishedReply,
                                publishedCheckpoint, publishedNewView>>

JoinViewChange(self) ==  \* Pbft.mommie:187
  /\ self \notin byz
  /\ IsPositive(f + 1) = TRUE
  /\ (\E by \in Decisive(R, f + 1) :
        {rec \in Candidates2_ViewChange(by, self) : rec.v > view[self]} # {})
     = TRUE
  /\ \E quorum \in {some \in SUBSET {by \in R :
                                       {rec \in Candidates2_ViewChange(by, self) :
                                          rec.v > view[self]}
                                       # {}} :
                      Cardinality(some) >= f + 1} :
       \E used \in Product([by \in quorum |->
                              UNION {UsesViewChange(self, by, TRUE, R, rec)
                                       : rec \in {rec \in Candidates2_ViewChange(by, self) :
                                                    rec.v > view[self]}}]) :
         LET vs == [by \in quorum |-> used[by].rec.v]
         IN  \E v \in {view[self]} :
               LET heldViewChange ==
                     knownViewChange[self] \cup FadingViewChange(self, {used[by] : by \in quorum})
               IN  LET to == Max({view[self] + 1, Min({vs[i] : i \in DOMAIN vs})})
                       carrier ==
                         [by |-> self,
                          to |-> R,
                          aud |-> R,
                          rec |-> [v |-> to,
                                   stable |-> stable[self],
                                   d |-> stableState[self],
                                   prepared |-> prepared[self]]]
                       citingCheckpoint ==
                         CitationsOfCheckpoint(carrier,
                                               {stm3 \in CitableCheckpoint(self,
                                                                           knownCheckpoint[self]) :
                                                  /\ stm3.by \in R
                                                  /\ Covers(stm3.aud, R)
                                                  /\ stm3.rec.n = stable[self]
                                                  /\ stm3.rec.d = stableState[self]})
                       citingPrePrepare ==
                         CitationsOfPrePrepare(carrier,
                                               UNION {{stm4 \in CitablePrePrepare(self,
                                                                                  knownPrePrepare[self]) :
                                                         /\ stm4.by = primary(p2.v)
                                                         /\ Covers(stm4.aud, R)
                                                         /\ stm4.rec.v = p2.v
                                                         /\ stm4.rec.n = p2.n
                                                         /\ stm4.rec.m = p2.m}
                                                        : p2 \in prepared[self]})
                       citingPrepare ==
                         CitationsOfPrepare(carrier,
                                            UNION {{stm5 \in CitablePrepare(self,
                                                                            knownPrepare[self]) :
                                                      /\ stm5.by \in R \ {primary(p3.v)}
                                                      /\ Covers(stm5.aud, R)
                                                      /\ stm5.rec.v = p3.v
                                                      /\ stm5.rec.n = p3.n
                                                      /\ stm5.rec.m = p3.m}
                                                     : p3 \in prepared[self]})
                   IN  /\ view' = [view EXCEPT ![self] = to]
                       /\ active' = [active EXCEPT ![self] = FALSE]
                       /\ attachedCheckpointByViewChange' = attachedCheckpointByViewChange
                                                            \cup citingCheckpoint
                       /\ attachedPrePrepareByViewChange' = attachedPrePrepareByViewChange
                                                            \cup citingPrePrepare
                       /\ attachedPrepareByViewChange' = attachedPrepareByViewChange
                                                         \cup citingPrepare
                       /\ citedCheckpointByViewChange' = {citation \in citedCheckpointByViewChange :
                                                            citation.via # carrier}
                                                         \cup (citingCheckpoint
                                                               \ spentCheckpointByViewChange)
                       /\ citedPrePrepareByViewChange' = {citation2 \in citedPrePrepareByViewChange :
                                                            citation2.via # carrier}
                                                         \cup (citingPrePrepare
                                                               \ spentPrePrepareByViewChange)
                       /\ citedPrepareByViewChange' = {citation3 \in citedPrepareByViewChange :
                                                         citation3.via # carrier}
                                                      \cup (citingPrepare \ spentPrepareByViewChange)
                       /\ publishedViewChange' = publishedViewChange
                                                 \cup {[by |-> self,
                                                        to |-> R,
                                                        aud |-> R,
                                                        rec |-> [v |-> to,
                                                                 stable |-> stable[self],
                                                                 d |-> stableState[self],
                                                                 prepared |-> prepared[self]]]}
                       /\ knownViewChange' = [knownViewChange EXCEPT ![self] = heldViewChange]
                       /\ UNCHANGED <<byz, externs, executeAnswers, stamp, asked, Client_accepted,
                                      calls_submit, fired_Accept, knownReply, nextSeq, lastExec,
                                      stable, stableState, last, answers, Replica_accepted,
                                      prepared, log, history, answered, fired_Assign,
                                      fired_AcceptPrePrepare, fired_Prepared, knownRequest,
                                      knownPrePrepare, knownPrepare, knownCommit, knownCheckpoint,
                                      knownNewView, promisedRequest, promisedPrepare,
                                      promisedCommit, promisedPrepare_, retiredPrePrepare,
                                      retiredPrepare, retiredCommit, retiredCheckpoint,
                                      citedRequestByPrePrepare, spentCheckpointByViewChange,
                                      spentPrePrepareByViewChange, spentPrepareByViewChange,
                                      citedViewChangeByNewView, publishedRequest,
                                      publishedPrePrepare, publishedPrepare, publishedCommit,
                                      publishedReply, publishedCheckpoint, publishedNewView>>

AnnounceNewView(self) ==  \* Pbft.mommie:192
  /\ self \notin byz
  /\ ~active[self]
  /\ (LET v_of_primary == view[self]
      IN  Cardinality(R) # 0 /\ Remainder(v_of_primary, Cardinality(R)) \in 0..Len(OrderR) - 1)
     => primary(view[self]) = self
  /\ IsPositive(2 * f + 1) = TRUE
  /\ (\E by \in Decisive(R, 2 * f + 1) :
        {rec \in Candidates3_ViewChange(by, self) :
           /\ rec.v = view[self]
           /\ valid(self, knownPrePrepare[self], knownPrepare[self], knownCheckpoint[self], rec)}
        # {})
     = TRUE
  /\ \E q \in {some \in SUBSET {by \in R :
                                  {rec \in Candidates3_ViewChange(by, self) :
                                     /\ rec.v = view[self]
                                     /\ valid(self,
                                              knownPrePrepare[self],
                                              knownPrepare[self],
                                              knownCheckpoint[self],
                                              rec)}
                                  # {}} :
                 Cardinality(some) = 2 * f + 1} :
       \E used \in Product([by \in q |->
                              UNION {UsesViewChange(self, by, TRUE, R, rec)
                                       : rec \in {rec \in Candidates3_ViewChange(by, self) :
                                                    /\ rec.v = view[self]
                                                    /\ valid(self,
                                                             knownPrePrepare[self],
                                                             knownPrepare[self],
                                                             knownCheckpoint[self],
                                                             rec)}}]) :
         LET stables == [by \in q |-> used[by].rec.stable]
         IN  LET certs == [by \in q |-> used[by].rec.prepared]
             IN  LET heldViewChange ==
                       knownViewChange[self] \cup FadingViewChange(self, {used[by] : by \in q})
                 IN  /\ primary(view[self]) = self
                     /\ LET lo == Max({stables[i] : i \in q})
                            chosen == choose(certs, lo)
                            carrier ==
                              [by |-> self,
                               to |-> R,
                               aud |-> R,
                               rec |-> [v |-> view[self], stable |-> lo, chosen |-> chosen]]
                            citingViewChange ==
                              CitationsOfViewChange(carrier,
                                                    {stm8 \in CitableViewChange(self,
                                                                                heldViewChange) :
                                                       /\ stm8.by \in q
                                                       /\ Covers(stm8.aud, R)
                                                       /\ stm8.rec.v = view[self]
                                                       /\ stm8.by \in DOMAIN stables
                                                       /\ stm8.rec.stable = stables[stm8.by]
                                                       /\ stm8.by \in DOMAIN certs
                                                       /\ stm8.rec.prepared = certs[stm8.by]})
                            members == DOMAIN chosen
                            folded ==
                              LET each[rest \in SUBSET members] ==
                                    IF rest = {}
                                    THEN [accepted |-> Replica_accepted[self],
                                          knownPrePrepare |-> knownPrePrepare,
                                          publishedPrePrepare |-> publishedPrePrepare,
                                          retiredPrePrepare |-> retiredPrePrepare]
                                    ELSE LET n == CHOOSE member \in rest : TRUE
                                             before == each[rest \ {n}]
                                         IN  [accepted |-> (<<view[self], n>> :> chosen[n])
                                                           @@ before.accepted,
                                              knownPrePrepare |-> [before.knownPrePrepare EXCEPT ![self] = @
                                                                                                           \cup OwnStatements(self,
                                                                                                                              {[by |-> self,
                                                                                                                                to |-> R,
                                                                                                                                aud |-> R,
                                                                                                                                rec |-> [v |-> view[self],
                                                                                                                                         n |-> n,
                                                                                                                                         m |-> chosen[n]]]})],
                                              publishedPrePrepare |-> before.publishedPrePrepare
                                                                      \cup {[by |-> self,
                                                                             to |-> R,
                                                                             aud |-> R,
                                                                             rec |-> [v |-> view[self],
                                                                                      n |-> n,
                                                                                      m |-> chosen[n]]]},
                                              retiredPrePrepare |-> Republished(before.retiredPrePrepare,
                                                                                [by |-> self,
                                                                                 to |-> R,
                                                                                 aud |-> R,
                                                                                 rec |-> [v |-> view[self],
                                                                                          n |-> n,
                                                                                          m |-> chosen[n]]])]
                              IN  each[members]
                        IN  /\ active' = [active EXCEPT ![self] = TRUE]
                            /\ nextSeq' = [nextSeq EXCEPT ![self] = Max({lo} \cup DOMAIN chosen) + 1]
                            /\ Replica_accepted' = [Replica_accepted EXCEPT ![self] = folded.accepted]
                            /\ citedViewChangeByNewView' = {citation \in citedViewChangeByNewView :
                                                              citation.via # carrier}
                                                           \cup citingViewChange
                            /\ knownPrePrepare' = folded.knownPrePrepare
                            /\ publishedNewView' = publishedNewView
                                                   \cup {[by |-> self,
                                                          to |-> R,
                                                          aud |-> R,
                                                          rec |-> [v |-> view[self],
                                                                   stable |-> lo,
                                                                   chosen |-> chosen]]}
                            /\ publishedPrePrepare' = folded.publishedPrePrepare
                            /\ retiredPrePrepare' = folded.retiredPrePrepare
                            /\ knownViewChange' = [knownViewChange EXCEPT ![self] = heldViewChange]
                            /\ UNCHANGED <<byz, externs, executeAnswers, stamp, asked,
                                           Client_accepted, calls_submit, fired_Accept, knownReply,
                                           view, lastExec, stable, stableState, last, answers,
                                           prepared, log, history, answered, fired_Assign,
                                           fired_AcceptPrePrepare, fired_Prepared, knownRequest,
                                           knownPrepare, knownCommit, knownCheckpoint, knownNewView,
                                           promisedRequest, promisedPrepare, promisedCommit,
                                           promisedPrepare_, retiredPrepare, retiredCommit,
                                           retiredCheckpoint, citedRequestByPrePrepare,
                                           citedCheckpointByViewChange,
                                           attachedCheckpointByViewChange,
                                           spentCheckpointByViewChange, citedPrePrepareByViewChange,
                                           attachedPrePrepareByViewChange,
                                           spentPrePrepareByViewChange, citedPrepareByViewChange,
                                           attachedPrepareByViewChange, spentPrepareByViewChange,
                                           publishedRequest, publishedPrepare, publishedCommit,
                                           publishedReply, publishedCheckpoint,
                                           publishedViewChange>>

EnterNewView(self) ==  \* Pbft.mommie:214
  /\ self \notin byz
  /\ IsPositive(2 * f + 1) = TRUE
  /\ \E w \in {[v |-> rec.v]
                 : rec \in UNION {{rec \in Candidates4_ViewChange(by, self) :
                                     /\ primary(rec.v) # self
                                     /\ rec.v > view[self] \/ (rec.v = view[self] /\ ~active[self])
                                     /\ valid(self,
                                              knownPrePrepare[self],
                                              knownPrepare[self],
                                              knownCheckpoint[self],
                                              rec)}
                                    : by \in Decisive(R, 2 * f + 1)}} :
       \E q \in {some \in SUBSET {by \in R :
                                    {rec \in Candidates5_ViewChange(by, self, w) :
                                       /\ rec.v = w.v
                                       /\ primary(rec.v) # self
                                       /\ \/ rec.v > view[self]
                                          \/ rec.v = view[self] /\ ~active[self]
                                       /\ valid(self,
                                                knownPrePrepare[self],
                                                knownPrepare[self],
                                                knownCheckpoint[self],
                                                rec)}
                                    # {}} :
                   Cardinality(some) = 2 * f + 1} :
         \E used \in Product([by \in q |->
                                UNION {UsesViewChange(self, by, FALSE, {self}, rec)
                                         : rec \in {rec \in Candidates5_ViewChange(by, self, w) :
                                                      /\ rec.v = w.v
                                                      /\ primary(rec.v) # self
                                                      /\ \/ rec.v > view[self]
                                                         \/ rec.v = view[self] /\ ~active[self]
                                                      /\ valid(self,
                                                               knownPrePrepare[self],
                                                               knownPrepare[self],
                                                               knownCheckpoint[self],
                                                               rec)}}]) :
           LET stables == [by \in q |-> used[by].rec.stable]
           IN  LET certs == [by \in q |-> used[by].rec.prepared]
               IN  /\ primary(w.v) = primary(w.v)
                   /\ LET nv ==
                            [v |-> w.v,
                             stable |-> Max({stables[i] : i \in q}),
                             chosen |-> choose(certs, Max({stables[i] : i \in q}))]
                      IN  /\ nv \in SentNewViewAudited(self, primary(w.v), R)
                          /\ \E used2 \in UsesNewView(self, primary(w.v), TRUE, R, nv) :
                               LET heldViewChange ==
                                     knownViewChange[self]
                                     \cup FadingViewChange(self, {used[by] : by \in q})
                               IN  LET heldNewView ==
                                         knownNewView[self] \cup FadingNewView(self, {used2})
                                   IN  /\ (nv.v > view[self] \/ (nv.v = view[self] /\ ~active[self]))
                                          = TRUE
                                       /\ LET members == DOMAIN nv.chosen
                                              folded ==
                                                LET each[rest \in SUBSET members] ==
                                                      IF rest = {}
                                                      THEN [accepted |-> Replica_accepted[self],
                                                            knownPrepare |-> knownPrepare,
                                                            promisedPrepare_ |-> promisedPrepare_,
                                                            publishedPrepare |-> publishedPrepare,
                                                            retiredPrepare |-> retiredPrepare]
                                                      ELSE LET n == CHOOSE member \in rest : TRUE
                                                               before == each[rest \ {n}]
                                                           IN  LET taken2 == n > stable[self]
                                                                   view12 == nv.v
                                                               IN  [accepted |-> IF taken2
                                                                                 THEN (<<view12, n>>
                                                                                       :> nv.chosen[n])
                                                                                      @@ before.accepted
                                                                                 ELSE before.accepted,
                                                                    knownPrepare |-> IF taken2
                                                                                     THEN [before.knownPrepare EXCEPT ![self] = @
                                                                                                                                \cup OwnStatements(self,
                                                                                                                                                   {[by |-> self,
                                                                                                                                                     to |-> R,
                                                                                                                                                     aud |-> R,
                                                                                                                                                     rec |-> [v |-> view12,
                                                                                                                                                              n |-> n,
                                                                                                                                                              m |-> nv.chosen[n]]]})]
                                                                                     ELSE before.knownPrepare,
                                                                    promisedPrepare_ |-> IF taken2
                                                                                         THEN [before.promisedPrepare_ EXCEPT ![self] = @
                                                                                                                                        \cup {[to |-> R,
                                                                                                                                               aud |-> R,
                                                                                                                                               rec |-> [v |-> view12,
                                                                                                                                                        n |-> n,
                                                                                                                                                        m |-> nv.chosen[n]]]}]
                                                                                         ELSE before.promisedPrepare_,
                                                                    publishedPrepare |-> IF taken2
                                                                                         THEN before.publishedPrepare
                                                                                              \cup {[by |-> self,
                                                                                                     to |-> R,
                                                                                                     aud |-> R,
                                                                                                     rec |-> [v |-> view12,
                                                                                                              n |-> n,
                                                                                                              m |-> nv.chosen[n]]]}
                                                                                         ELSE before.publishedPrepare,
                                                                    retiredPrepare |-> IF taken2
                                                                                       THEN Republished(before.retiredPrepare,
                                                                                                        [by |-> self,
                                                                                                         to |-> R,
                                                                                                         aud |-> R,
                                                                                                         rec |-> [v |-> view12,
                                                                                                                  n |-> n,
                                                                                                                  m |-> nv.chosen[n]]])
                                                                                       ELSE before.retiredPrepare]
                                                IN  each[members]
                                          IN  /\ view' = [view EXCEPT ![self] = nv.v]
                                              /\ active' = [active EXCEPT ![self] = TRUE]
                                              /\ Replica_accepted' = [Replica_accepted EXCEPT ![self] = folded.accepted]
                                              /\ knownPrepare' = folded.knownPrepare
                                              /\ promisedPrepare_' = folded.promisedPrepare_
                                              /\ publishedPrepare' = folded.publishedPrepare
                                              /\ retiredPrepare' = folded.retiredPrepare
                                              /\ knownViewChange' = [knownViewChange EXCEPT ![self] = heldViewChange]
                                              /\ knownNewView' = [knownNewView EXCEPT ![self] = heldNewView]
                                              /\ UNCHANGED <<byz, externs, executeAnswers, stamp,
                                                             asked, Client_accepted, calls_submit,
                                                             fired_Accept, knownReply, nextSeq,
                                                             lastExec, stable, stableState, last,
                                                             answers, prepared, log, history,
                                                             answered, fired_Assign,
                                                             fired_AcceptPrePrepare, fired_Prepared,
                                                             knownRequest, knownPrePrepare,
                                                             knownCommit, knownCheckpoint,
                                                             promisedRequest, promisedPrepare,
                                                             promisedCommit, retiredPrePrepare,
                                                             retiredCommit, retiredCheckpoint,
                                                             citedRequestByPrePrepare,
                                                             citedCheckpointByViewChange,
                                                             attachedCheckpointByViewChange,
                                                             spentCheckpointByViewChange,
                                                             citedPrePrepareByViewChange,
                                                             attachedPrePrepareByViewChange,
                                                             spentPrePrepareByViewChange,
                                                             citedPrepareByViewChange,
                                                             attachedPrepareByViewChange,
                                                             spentPrepareByViewChange,
                                                             citedViewChangeByNewView,
                                                             publishedRequest, publishedPrePrepare,
                                                             publishedCommit, publishedReply,
                                                             publishedCheckpoint,
                                                             publishedViewChange, publishedNewView>>

\* RequestTimeout, if nothing that is promised and has not arrived would have prevented it.
Timely_RequestTimeout(self) ==  \* Pbft.mommie:174
  /\ self \notin byz
  /\ active[self]
  /\ \E c \in C :
       \E req \in SentRequestAudited(self, c, R) :
         /\ req.client = c
         /\ \E used \in UsesRequest(self, c, TRUE, R, req) :
              \E v \in {view[self]} :
                LET heldRequest == knownRequest[self] \cup FadingRequest(self, {used})
                IN  /\ req.stamp > last[self][c]
                    /\ req.stamp > last[self][c]
                    /\ LET to == v + 1
                           carrier ==
                             [by |-> self,
                              to |-> R,
                              aud |-> R,
                              rec |-> [v |-> to,
                                       stable |-> stable[self],
                                       d |-> stableState[self],
                                       prepared |-> prepared[self]]]
                           citingCheckpoint ==
                             CitationsOfCheckpoint(carrier,
                                                   {stm \in CitableCheckpoint(self,
                                                                              knownCheckpoint[self]) :
                                                      /\ stm.by \in R
                                                      /\ Covers(stm.aud, R)
                                                      /\ stm.rec.n = stable[self]
                                                      /\ stm.rec.d = stableState[self]})
                           citingPrePrepare ==
                             CitationsOfPrePrepare(carrier,
                                                   UNION {{stm2 \in CitablePrePrepare(self,
                                                                                      knownPrePrepare[self]) :
                                                             /\ stm2.by = primary(p2.v)
                                                             /\ Covers(stm2.aud, R)
                                                             /\ stm2.rec.v = p2.v
                                                             /\ stm2.rec.n = p2.n
                                                             /\ stm2.rec.m = p2.m}
                                                            : p2 \in prepared[self]})
                           citingPrepare ==
                             CitationsOfPrepare(carrier,
                                                UNION {{stm3 \in CitablePrepare(self,
                                                                                knownPrepare[self]) :
                                                          /\ stm3.by \in R \ {primary(p3.v)}
                                                          /\ Covers(stm3.aud, R)
                                                          /\ stm3.rec.v = p3.v
                                                          /\ stm3.rec.n = p3.n
                                                          /\ stm3.rec.m = p3.m}
                                                         : p3 \in prepared[self]})
                       IN  /\ view' = [view EXCEPT ![self] = to]
                           /\ active' = [active EXCEPT ![self] = FALSE]
                           /\ attachedCheckpointByViewChange' = attachedCheckpointByViewChange
                                                                \cup citingCheckpoint
                           /\ attachedPrePrepareByViewChange' = attachedPrePrepareByViewChange
                                                                \cup citingPrePrepare
                           /\ attachedPrepareByViewChange' = attachedPrepareByViewChange
                                                             \cup citingPrepare
                           /\ citedCheckpointByViewChange' = {citation \in citedCheckpointByViewChange :
                                                                citation.via # carrier}
                                                             \cup (citingCheckpoint
                                                                   \ spentCheckpointByViewChange)
                           /\ citedPrePrepareByViewChange' = {citation2 \in citedPrePrepareByViewChange :
                                                                citation2.via # carrier}
                                                             \cup (citingPrePrepare
                                                                   \ spentPrePrepareByViewChange)
                           /\ citedPrepareByViewChange' = {citation3 \in citedPrepareByViewChange :
                                                             citation3.via # carrier}
                                                          \cup (citingPrepare
                                                                \ spentPrepareByViewChange)
                           /\ publishedViewChange' = publishedViewChange
                                                     \cup {[by |-> self,
                                                            to |-> R,
                                                            aud |-> R,
                                                            rec |-> [v |-> to,
                                                                     stable |-> stable[self],
                                                                     d |-> stableState[self],
                                                                     prepared |-> prepared[self]]]}
                           /\ knownRequest' = [knownRequest EXCEPT ![self] = heldRequest]
                           /\ UNCHANGED <<byz, externs, executeAnswers, stamp, asked,
                                          Client_accepted, calls_submit, fired_Accept, knownReply,
                                          nextSeq, lastExec, stable, stableState, last, answers,
                                          Replica_accepted, prepared, log, history, answered,
                                          fired_Assign, fired_AcceptPrePrepare, fired_Prepared,
                                          knownPrePrepare, knownPrepare, knownCommit,
                                          knownCheckpoint, knownViewChange, knownNewView,
                                          promisedRequest, promisedPrepare, promisedCommit,
                                          promisedPrepare_, retiredPrePrepare, retiredPrepare,
                                          retiredCommit, retiredCheckpoint,
                                          citedRequestByPrePrepare, spentCheckpointByViewChange,
                                          spentPrePrepareByViewChange, spentPrepareByViewChange,
                                          citedViewChangeByNewView, publishedRequest,
                                          publishedPrePrepare, publishedPrepare, publishedCommit,
                                          publishedReply, publishedCheckpoint, publishedNewView>>

\* NewViewTimeout, if nothing that is promised and has not arrived would have prevented it.
Timely_NewViewTimeout(self) ==  \* Pbft.mommie:181
  /\ self \notin byz
  /\ ~active[self]
  /\ IsPositive(2 * f + 1) = TRUE
  /\ (\E by \in Decisive(R, 2 * f + 1) :
        {rec \in Candidates1_ViewChange(by, self) : rec.v = view[self]} # {})
     = TRUE
  /\ \E quorum \in {some \in SUBSET {by \in R :
                                       {rec \in Candidates1_ViewChange(by, self) :
                                          rec.v = view[self]}
                                       # {}} :
                      Cardinality(some) = 2 * f + 1} :
       \E used \in Product([by \in quorum |->
                              UNION {UsesViewChange(self, by, TRUE, R, rec)
                                       : rec \in {rec \in Candidates1_ViewChange(by, self) :
                                                    rec.v = view[self]}}]) :
         LET heldViewChange ==
               knownViewChange[self] \cup FadingViewChange(self, {used[by] : by \in quorum})
         IN  LET to == view[self] + 1
                 carrier ==
                   [by |-> self,
                    to |-> R,
                    aud |-> R,
                    rec |-> [v |-> to,
                             stable |-> stable[self],
                             d |-> stableState[self],
                             prepared |-> prepared[self]]]
                 citingCheckpoint ==
                   CitationsOfCheckpoint(carrier,
                                         {stm3 \in CitableCheckpoint(self, knownCheckpoint[self]) :
                                            /\ stm3.by \in R
                                            /\ Covers(stm3.aud, R)
                                            /\ stm3.rec.n = stable[self]
                                            /\ stm3.rec.d = stableState[self]})
                 citingPrePrepare ==
                   CitationsOfPrePrepare(carrier,
                                         UNION {{stm4 \in CitablePrePrepare(self,
                                                                            knownPrePrepare[self]) :
                                                   /\ stm4.by = primary(p2.v)
                                                   /\ Covers(stm4.aud, R)
                                                   /\ stm4.rec.v = p2.v
                                                   /\ stm4.rec.n = p2.n
                                                   /\ stm4.rec.m = p2.m}
                                                  : p2 \in prepared[self]})
                 citingPrepare ==
                   CitationsOfPrepare(carrier,
                                      UNION {{stm5 \in CitablePrepare(self, knownPrepare[self]) :
                                                /\ stm5.by \in R \ {primary(p3.v)}
                                                /\ Covers(stm5.aud, R)
                                                /\ stm5.rec.v = p3.v
                                                /\ stm5.rec.n = p3.n
                                                /\ stm5.rec.m = p3.m}
                                               : p3 \in prepared[self]})
             IN  /\ view' = [view EXCEPT ![self] = to]
                 /\ active' = [active EXCEPT ![self] = FALSE]
                 /\ attachedCheckpointByViewChange' = attachedCheckpointByViewChange
                                                      \cup citingCheckpoint
                 /\ attachedPrePrepareByViewChange' = attachedPrePrepareByViewChange
                                                      \cup citingPrePrepare
                 /\ attachedPrepareByViewChange' = attachedPrepareByViewChange \cup citingPrepare
                 /\ citedCheckpointByViewChange' = {citation \in citedCheckpointByViewChange :
                                                      citation.via # carrier}
                                                   \cup (citingCheckpoint
                                                         \ spentCheckpointByViewChange)
                 /\ citedPrePrepareByViewChange' = {citation2 \in citedPrePrepareByViewChange :
                                                      citation2.via # carrier}
                                                   \cup (citingPrePrepare
                                                         \ spentPrePrepareByViewChange)
                 /\ citedPrepareByViewChange' = {citation3 \in citedPrepareByViewChange :
                                                   citation3.via # carrier}
                                                \cup (citingPrepare \ spentPrepareByViewChange)
                 /\ publishedViewChange' = publishedViewChange
                                           \cup {[by |-> self,
                                                  to |-> R,
                                                  aud |-> R,
                                                  rec |-> [v |-> to,
                                                           stable |-> stable[self],
                                                           d |-> stableState[self],
                                                           prepared |-> prepared[self]]]}
                 /\ knownViewChange' = [knownViewChange EXCEPT ![self] = heldViewChange]
                 /\ UNCHANGED <<byz, externs, executeAnswers, stamp, asked, Client_accepted,
                                calls_submit, fired_Accept, knownReply, nextSeq, lastExec, stable,
                                stableState, last, answers, Replica_accepted, prepared, log,
                                history, answered, fired_Assign, fired_AcceptPrePrepare,
                                fired_Prepared, knownRequest, knownPrePrepare, knownPrepare,
                                knownCommit, knownCheckpoint, knownNewView, promisedRequest,
                                promisedPrepare, promisedCommit, promisedPrepare_,
                                retiredPrePrepare, retiredPrepare, retiredCommit, retiredCheckpoint,
                                citedRequestByPrePrepare, spentCheckpointByViewChange,
                                spentPrePrepareByViewChange, spentPrepareByViewChange,
                                citedViewChangeByNewView, publishedRequest, publishedPrePrepare,
                                publishedPrepare, publishedCommit, publishedReply,
                                publishedCheckpoint, publishedNewView>>

\* The UNTIL of a promise holds: it ends.
End_promisedPrepare(self) ==  \* Pbft.mommie:123
  /\ self \notin byz
  /\ \E promise \in promisedPrepare[self] :
       /\ IsPositive(2 * f + 1) = TRUE
       /\ Cardinality({by \in R :
                         {rec \in {stm.rec
                                     : stm \in {stm \in knownCheckpoint[self] :
                                                  stm.by = by /\ stm.mine /\ Covers(stm.aud, R)}} :
                            rec.n >= promise.kept[1].n}
                         # {}})
          >= 2 * f + 1
       /\ promisedPrepare' = [promisedPrepare EXCEPT ![self] = @ \ {promise}]
       /\ UNCHANGED <<byz, externs, executeAnswers, stamp, asked, Client_accepted, calls_submit,
                      fired_Accept, knownReply, view, active, nextSeq, lastExec, stable,
                      stableState, last, answers, Replica_accepted, prepared, log, history,
                      answered, fired_Assign, fired_AcceptPrePrepare, fired_Prepared, knownRequest,
                      knownPrePrepare, knownPrepare, knownCommit, knownCheckpoint, knownViewChange,
                      knownNewView, promisedRequest, promisedCommit, promisedPrepare_,
                      retiredPrePrepare, retiredPrepare, retiredCommit, retiredCheckpoint,
                      citedRequestByPrePrepare, citedCheckpointByViewChange,
                      attachedCheckpointByViewChange, spentCheckpointByViewChange,
                      citedPrePrepareByViewChange, attachedPrePrepareByViewChange,
                      spentPrePrepareByViewChange, citedPrepareByViewChange,
                      attachedPrepareByViewChange, spentPrepareByViewChange,
                      citedViewChangeByNewView, publishedRequest, publishedPrePrepare,
                      publishedPrepare, publishedCommit, publishedReply, publishedCheckpoint,
                      publishedViewChange, publishedNewView>>

\* The UNTIL of a promise holds: it ends.
End_promisedCommit(self) ==  \* Pbft.mommie:133
  /\ self \notin byz
  /\ \E promise \in promisedCommit[self] :
       /\ IsPositive(2 * f + 1) = TRUE
       /\ Cardinality({by \in R :
                         {rec \in {stm.rec
                                     : stm \in {stm \in knownCheckpoint[self] :
                                                  stm.by = by /\ stm.mine /\ Covers(stm.aud, R)}} :
                            rec.n >= promise.kept[1].n}
                         # {}})
          >= 2 * f + 1
       /\ promisedCommit' = [promisedCommit EXCEPT ![self] = @ \ {promise}]
       /\ UNCHANGED <<byz, externs, executeAnswers, stamp, asked, Client_accepted, calls_submit,
                      fired_Accept, knownReply, view, active, nextSeq, lastExec, stable,
                      stableState, last, answers, Replica_accepted, prepared, log, history,
                      answered, fired_Assign, fired_AcceptPrePrepare, fired_Prepared, knownRequest,
                      knownPrePrepare, knownPrepare, knownCommit, knownCheckpoint, knownViewChange,
                      knownNewView, promisedRequest, promisedPrepare, promisedPrepare_,
                      retiredPrePrepare, retiredPrepare, retiredCommit, retiredCheckpoint,
                      citedRequestByPrePrepare, citedCheckpointByViewChange,
                      attachedCheckpointByViewChange, spentCheckpointByViewChange,
                      citedPrePrepareByViewChange, attachedPrePrepareByViewChange,
                      spentPrePrepareByViewChange, citedPrepareByViewChange,
                      attachedPrepareByViewChange, spentPrepareByViewChange,
                      citedViewChangeByNewView, publishedRequest, publishedPrePrepare,
                      publishedPrepare, publishedCommit, publishedReply, publishedCheckpoint,
                      publishedViewChange, publishedNewView>>

\* One PrePrepare statement arrives.
ArrivePrePrepare(self) ==
  /\ self \notin byz
  /\ \E stm \in (OfferedPrePrepare(self)
                 \cup (CitedPrePrepare(self)
                       \cup {[lie EXCEPT !.mine = TRUE]
                               : lie \in {lie \in CitedPrePrepare(self) : lie.by \in byz}}))
                \ knownPrePrepare[self] :
       /\ knownPrePrepare' = [knownPrePrepare EXCEPT ![self] = @ \cup {stm}]
       /\ UNCHANGED <<byz, externs, executeAnswers, stamp, asked, Client_accepted, calls_submit,
                      fired_Accept, knownReply, view, active, nextSeq, lastExec, stable,
                      stableState, last, answers, Replica_accepted, prepared, log, history,
                      answered, fired_Assign, fired_AcceptPrePrepare, fired_Prepared, knownRequest,
                      knownPrepare, knownCommit, knownCheckpoint, knownViewChange, knownNewView,
                      promisedRequest, promisedPrepare, promisedCommit, promisedPrepare_,
                      retiredPrePrepare, retiredPrepare, retiredCommit, retiredCheckpoint,
                      citedRequestByPrePrepare, citedCheckpointByViewChange,
                      attachedCheckpointByViewChange, spentCheckpointByViewChange,
                      citedPrePrepareByViewChange, attachedPrePrepareByViewChange,
                      spentPrePrepareByViewChange, citedPrepareByViewChange,
                      attachedPrepareByViewChange, spentPrepareByViewChange,
                      citedViewChangeByNewView, publishedRequest, publishedPrePrepare,
                      publishedPrepare, publishedCommit, publishedReply, publishedCheckpoint,
                      publishedViewChange, publishedNewView>>

\* One Prepare statement arrives.
ArrivePrepare(self) ==
  /\ self \notin byz
  /\ \E stm \in (OfferedPrepare(self)
                 \cup (CitedPrepare(self)
                       \cup {[lie EXCEPT !.mine = TRUE]
                               : lie \in {lie \in CitedPrepare(self) : lie.by \in byz}}))
                \ knownPrepare[self] :
       /\ knownPrepare' = [knownPrepare EXCEPT ![self] = @ \cup {stm}]
       /\ UNCHANGED <<byz, externs, executeAnswers, stamp, asked, Client_accepted, calls_submit,
                      fired_Accept, knownReply, view, active, nextSeq, lastExec, stable,
                      stableState, last, answers, Replica_accepted, prepared, log, history,
                      answered, fired_Assign, fired_AcceptPrePrepare, fired_Prepared, knownRequest,
                      knownPrePrepare, knownCommit, knownCheckpoint, knownViewChange, knownNewView,
                      promisedRequest, promisedPrepare, promisedCommit, promisedPrepare_,
                      retiredPrePrepare, retiredPrepare, retiredCommit, retiredCheckpoint,
                      citedRequestByPrePrepare, citedCheckpointByViewChange,
                      attachedCheckpointByViewChange, spentCheckpointByViewChange,
                      citedPrePrepareByViewChange, attachedPrePrepareByViewChange,
                      spentPrePrepareByViewChange, citedPrepareByViewChange,
                      attachedPrepareByViewChange, spentPrepareByViewChange,
                      citedViewChangeByNewView, publishedRequest, publishedPrePrepare,
                      publishedPrepare, publishedCommit, publishedReply, publishedCheckpoint,
                      publishedViewChange, publishedNewView>>

\* One Checkpoint statement arrives.
ArriveCheckpoint(self) ==
  /\ self \notin byz
  /\ \E stm \in (OfferedCheckpoint(self)
                 \cup (CitedCheckpoint(self)
                       \cup {[lie EXCEPT !.mine = TRUE]
                               : lie \in {lie \in CitedCheckpoint(self) : lie.by \in byz}}))
                \ knownCheckpoint[self] :
       /\ knownCheckpoint' = [knownCheckpoint EXCEPT ![self] = @ \cup {stm}]
       /\ UNCHANGED <<byz, externs, executeAnswers, stamp, asked, Client_accepted, calls_submit,
                      fired_Accept, knownReply, view, active, nextSeq, lastExec, stable,
                      stableState, last, answers, Replica_accepted, prepared, log, history,
                      answered, fired_Assign, fired_AcceptPrePrepare, fired_Prepared, knownRequest,
                      knownPrePrepare, knownPrepare, knownCommit, knownViewChange, knownNewView,
                      promisedRequest, promisedPrepare, promisedCommit, promisedPrepare_,
                      retiredPrePrepare, retiredPrepare, retiredCommit, retiredCheckpoint,
                      citedRequestByPrePrepare, citedCheckpointByViewChange,
                      attachedCheckpointByViewChange, spentCheckpointByViewChange,
                      citedPrePrepareByViewChange, attachedPrePrepareByViewChange,
                      spentPrePrepareByViewChange, citedPrepareByViewChange,
                      attachedPrepareByViewChange, spentPrepareByViewChange,
                      citedViewChangeByNewView, publishedRequest, publishedPrePrepare,
                      publishedPrepare, publishedCommit, publishedReply, publishedCheckpoint,
                      publishedViewChange, publishedNewView>>

------------------------------------------------------------------------------
\* TIMELY: timeouts wait until the system is idle.

\* The instances of Accept that are pending at self once what is promised has arrived.
Work_Accept(self) ==
  IF self \notin byz
  THEN IF IsPositive(f + 1)
       THEN {<<r>>
               : r \in {r \in {[m |-> rec.m, res |-> rec.res]
                                 : rec \in UNION {{stm.rec
                                                     : stm \in {stm \in SureReply(self) :
                                                                  stm.by = by /\ stm.mine}}
                                                    : by \in R}} :
                          /\ Cardinality({by \in R :
                                            {rec \in {stm2.rec
                                                        : stm2 \in {stm2 \in SureReply(self) :
                                                                      stm2.by = by /\ stm2.mine}} :
                                               rec.m = r.m /\ rec.res = r.res}
                                            # {}})
                             >= f + 1
                          /\ <<r>> \notin fired_Accept[self]
                          /\ r.m \in asked[self]}}
       ELSE {}
  ELSE {}

\* The instances of Assign that are pending at self once what is promised has arrived.
Work_Assign(self) ==
  IF self \notin byz
  THEN UNION {UNION {{<<c, req, v>>
                        : v \in {v \in {view[self]} :
                                   /\ <<c, req, v>> \notin fired_Assign[self]
                                   /\ primary(v) = self
                                   /\ active[self]
                                   /\ nextSeq[self] <= stable[self] + window
                                   /\ req.stamp > last[self][c]
                                   /\ ~(\E k \in DOMAIN Replica_accepted[self] :
                                          k[1] = v /\ Replica_accepted[self][k] = <<req>>)}}
                       : req \in {req \in {stm.rec
                                             : stm \in {stm \in SureRequest(self) :
                                                          /\ stm.by = c
                                                          /\ stm.mine
                                                          /\ Covers(stm.aud, R)}} :
                                    req.client = c}}
                : c \in C}
  ELSE {}

\* The instances of AcceptPrePrepare that are pending at self once what is promised has arrived.
Work_AcceptPrePrepare(self) ==
  IF /\ self \notin byz
     /\ (LET v_of_primary == view[self]
         IN  Cardinality(R) # 0 /\ Remainder(v_of_primary, Cardinality(R)) \in 0..Len(OrderR) - 1)
        => primary(view[self]) # self
     /\ active[self]
  THEN UNION {UNION {{<<pp, c, req>>
                        : pp \in {pp \in {stm2.rec
                                            : stm2 \in {stm2 \in knownPrePrepare[self]
                                                                 \cup SurePrePrepare(self) :
                                                          /\ stm2.by = primary(view[self])
                                                          /\ stm2.mine
                                                          /\ Covers(stm2.aud, R)}} :
                                    /\ pp.v = view[self]
                                    /\ pp.m = <<req>>
                                    /\ <<pp, c, req>> \notin fired_AcceptPrePrepare[self]
                                    /\ primary(view[self]) # self
                                    /\ pp.n > stable[self]
                                    /\ pp.n <= stable[self] + window
                                    /\ <<view[self], pp.n>> \notin DOMAIN Replica_accepted[self]}}
                       : req \in {req \in {stm.rec
                                             : stm \in {stm \in SureRequest(self) :
                                                          stm.by = c /\ Covers(stm.aud, {self})}} :
                                    req.client = c /\ primary(view[self]) = primary(view[self])}}
                : c \in C}
  ELSE {}

\* The instances of Prepared that are pending at self once what is promised has arrived.
Work_Prepared(self) ==
  IF self \notin byz /\ active[self]
  THEN IF primary(view[self]) = primary(view[self])
       THEN UNION {LET rec == [v |-> view[self], n |-> pp.n, m |-> pp.m]
                   IN  IF Cardinality({by \in R \ {primary(view[self])} :
                                         rec \in {stm2.rec
                                                    : stm2 \in {stm2 \in knownPrepare[self]
                                                                         \cup SurePrepare(self) :
                                                                  /\ stm2.by = by
                                                                  /\ stm2.mine
                                                                  /\ Covers(stm2.aud, R)}}})
                          >= 2 * f
                       THEN IF <<pp>> \notin fired_Prepared[self]
                            THEN IF pp.n > stable[self]
                                 THEN IF <<view[self], pp.n>> \in DOMAIN Replica_accepted[self]
                                      THEN IF Replica_accepted[self][<<view[self], pp.n>>] = pp.m
                                           THEN {<<pp>>}
                                           ELSE {}
                                      ELSE {}
                                 ELSE {}
                            ELSE {}
                       ELSE {}
                     : pp \in {pp \in {stm.rec
                                         : stm \in {stm \in knownPrePrepare[self]
                                                            \cup SurePrePrepare(self) :
                                                      /\ stm.by = primary(view[self])
                                                      /\ stm.mine
                                                      /\ Covers(stm.aud, R)}} :
                                 /\ pp.v = view[self]
                                 /\ R \ {primary(view[self])} = R \ {primary(view[self])}
                                 /\ IsPositive(2 * f)}}
       ELSE {}
  ELSE {}

\* The instances of Execute that are pending at self once what is promised has arrived.
Work_Execute(self) ==
  IF self \notin byz
  THEN IF IsPositive(2 * f + 1)
       THEN {<<k>>
               : k \in {k \in UNION {{stm.rec
                                        : stm \in {stm \in SureCommit(self) :
                                                     stm.by = by /\ stm.mine /\ Covers(stm.aud, R)}}
                                       : by \in R} :
                          /\ k.n = lastExec[self] + 1
                          /\ Cardinality({by \in R :
                                            k \in {stm2.rec
                                                     : stm2 \in {stm2 \in SureCommit(self) :
                                                                   /\ stm2.by = by
                                                                   /\ stm2.mine
                                                                   /\ Covers(stm2.aud, R)}}})
                             >= 2 * f + 1
                          /\ [v |-> k.v, n |-> k.n, m |-> k.m] \in prepared[self]}}
       ELSE {}
  ELSE {}

\* The instances of Stabilise that are pending at self once what is promised has arrived.
Work_Stabilise(self) ==
  IF self \notin byz
  THEN IF IsPositive(2 * f + 1)
       THEN {<<k>>
               : k \in {k \in UNION {{stm.rec
                                        : stm \in {stm \in knownCheckpoint[self]
                                                           \cup SureCheckpoint(self) :
                                                     stm.by = by /\ stm.mine /\ Covers(stm.aud, R)}}
                                       : by \in R} :
                          /\ Cardinality({by \in R :
                                            k \in {stm2.rec
                                                     : stm2 \in {stm2 \in knownCheckpoint[self]
                                                                          \cup SureCheckpoint(self) :
                                                                   /\ stm2.by = by
                                                                   /\ stm2.mine
                                                                   /\ Covers(stm2.aud, R)}}})
                             >= 2 * f + 1
                          /\ k.n > stable[self]}}
       ELSE {}
  ELSE {}

\* The instances of JoinViewChange that are pending at self once what is promised has arrived.
Work_JoinViewChange(self) ==
  IF self \notin byz
  THEN IF IsPositive(f + 1)
       THEN LET w == [empty |-> "ViewChange"]
            IN  UNION {UNION {{<<w, v>> : v \in {view[self]}}
                                : vs \in Product([by \in quorum |->
                                                    {rec.v
                                                       : rec \in {rec \in {stm.rec
                                                                             : stm \in {stm \in SureViewChange(self) :
                                                                                          /\ stm.by = by
                                                                                          /\ stm.mine
                                                                                          /\ Covers(stm.aud,
                                                                                                    R)}} :
                                                                    rec.v > view[self]}}])}
                         : quorum \in {some \in SUBSET {by \in R :
                                                          {rec \in {stm.rec
                                                                      : stm \in {stm \in SureViewChange(self) :
                                                                                   /\ stm.by = by
                                                                                   /\ stm.mine
                                                                                   /\ Covers(stm.aud,
                                                                                             R)}} :
                                                             rec.v > view[self]}
                                                          # {}} :
                                         Cardinality(some) >= f + 1}}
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
            IN  UNION {UNION {IF primary(view[self]) = self THEN {<<w>>} ELSE {}
                                : said \in Product([by \in q |->
                                                      {[stable |-> rec.stable,
                                                        prepared |-> rec.prepared]
                                                         : rec \in {rec \in {stm.rec
                                                                               : stm \in {stm \in SureViewChange(self) :
                                                                                            /\ stm.by = by
                                                                                            /\ stm.mine
                                                                                            /\ Covers(stm.aud,
                                                                                                      R)}} :
                                                                      /\ rec.v = view[self]
                                                                      /\ valid(self,
                                                                               knownPrePrepare[self]
                                                                               \cup SurePrePrepare(self),
                                                                               knownPrepare[self]
                                                                               \cup SurePrepare(self),
                                                                               knownCheckpoint[self]
                                                                               \cup SureCheckpoint(self),
                                                                               rec)}}])}
                         : q \in {some \in SUBSET {by \in R :
                                                     {rec \in {stm.rec
                                                                 : stm \in {stm \in SureViewChange(self) :
                                                                              /\ stm.by = by
                                                                              /\ stm.mine
                                                                              /\ Covers(stm.aud, R)}} :
                                                        /\ rec.v = view[self]
                                                        /\ valid(self,
                                                                 knownPrePrepare[self]
                                                                 \cup SurePrePrepare(self),
                                                                 knownPrepare[self]
                                                                 \cup SurePrepare(self),
                                                                 knownCheckpoint[self]
                                                                 \cup SureCheckpoint(self),
                                                                 rec)}
                                                     # {}} :
                                    Cardinality(some) = 2 * f + 1}}
       ELSE {}
  ELSE {}

\* The instances of EnterNewView that are pending at self once what is promised has arrived.
Work_EnterNewView(self) ==
  IF self \notin byz
  THEN IF IsPositive(2 * f + 1)
       THEN UNION {UNION {UNION {LET stables == [by \in q |-> said[by].stable]
                                 IN  LET certs == [by \in q |-> said[by].prepared]
                                     IN  IF primary(w.v) = primary(w.v)
                                         THEN LET nv ==
                                                    [v |-> w.v,
                                                     stable |-> Max({stables[i] : i \in q}),
                                                     chosen |-> choose(certs,
                                                                       Max({stables[i] : i \in q}))]
                                              IN  IF nv \in {stm3.rec
                                                               : stm3 \in {stm3 \in SureNewView(self) :
                                                                             /\ stm3.by = primary(w.v)
                                                                             /\ stm3.mine
                                                                             /\ Covers(stm3.aud, R)}}
                                                  THEN IF \/ nv.v > view[self]
                                                          \/ nv.v = view[self] /\ ~active[self]
                                                       THEN {<<w, nv>>}
                                                       ELSE {}
                                                  ELSE {}
                                         ELSE {}
                                   : said \in Product([by \in q |->
                                                         {[stable |-> rec.stable,
                                                           prepared |-> rec.prepared]
                                                            : rec \in {rec \in {stm2.rec
                                                                                  : stm2 \in {stm2 \in SureViewChange(self) :
                                                                                                /\ stm2.by = by
                                                                                                /\ Covers(stm2.aud,
                                                                                                          {self})}} :
                                                                         /\ rec.v = w.v
                                                                         /\ primary(rec.v) # self
                                                                         /\ \/ rec.v > view[self]
                                                                            \/ /\ rec.v = view[self]
                                                                               /\ ~active[self]
                                                                         /\ valid(self,
                                                                                  knownPrePrepare[self]
                                                                                  \cup SurePrePrepare(self),
                                                                                  knownPrepare[self]
                                                                                  \cup SurePrepare(self),
                                                                                  knownCheckpoint[self]
                                                                                  \cup SureCheckpoint(self),
                                                                                  rec)}}])}
                            : q \in {some \in SUBSET {by \in R :
                                                        {rec \in {stm2.rec
                                                                    : stm2 \in {stm2 \in SureViewChange(self) :
                                                                                  /\ stm2.by = by
                                                                                  /\ Covers(stm2.aud,
                                                                                            {self})}} :
                                                           /\ rec.v = w.v
                                                           /\ primary(rec.v) # self
                                                           /\ \/ rec.v > view[self]
                                                              \/ rec.v = view[self] /\ ~active[self]
                                                           /\ valid(self,
                                                                    knownPrePrepare[self]
                                                                    \cup SurePrePrepare(self),
                                                                    knownPrepare[self]
                                                                    \cup SurePrepare(self),
                                                                    knownCheckpoint[self]
                                                                    \cup SureCheckpoint(self),
                                                                    rec)}
                                                        # {}} :
                                       Cardinality(some) = 2 * f + 1}}
                     : w \in {[v |-> rec.v]
                                : rec \in UNION {{rec \in {stm.rec
                                                             : stm \in {stm \in SureViewChange(self) :
                                                                          /\ stm.by = by
                                                                          /\ Covers(stm.aud, {self})}} :
                                                    /\ primary(rec.v) # self
                                                    /\ \/ rec.v > view[self]
                                                       \/ rec.v = view[self] /\ ~active[self]
                                                    /\ valid(self,
                                                             knownPrePrepare[self]
                                                             \cup SurePrePrepare(self),
                                                             knownPrepare[self]
                                                             \cup SurePrepare(self),
                                                             knownCheckpoint[self]
                                                             \cup SureCheckpoint(self),
                                                             rec)}
                                                   : by \in R}}}
       ELSE {}
  ELSE {}

\* Whether some node has work to do.
Busy ==
  \/ \E self \in C : Work_Accept(self) # {}
  \/ \E self \in R : Work_Assign(self) # {}
  \/ \E self \in R : Work_AcceptPrePrepare(self) # {}
  \/ \E self \in R : Work_Prepared(self) # {}
  \/ \E self \in R : Work_Execute(self) # {}
  \/ \E self \in R : Work_Stabilise(self) # {}
  \/ \E self \in R : Work_JoinViewChange(self) # {}
  \/ \E self \in R : Work_AnnounceNewView(self) # {}
  \/ \E self \in R : Work_EnterNewView(self) # {}

Expire_RequestTimeout(self) == ~Busy /\ Timely_RequestTimeout(self)

Expire_NewViewTimeout(self) == ~Busy /\ Timely_NewViewTimeout(self)

------------------------------------------------------------------------------
\* The system.

Next ==
  \/ \E self \in C : Submit(self)
  \/ \E self \in C : Accept(self)
  \/ \E self \in R : Assign(self)
  \/ \E self \in R : AcceptPrePrepare(self)
  \/ \E self \in R : Prepared(self)
  \/ \E self \in R : Execute(self)
  \/ \E self \in R : Stabilise(self)
  \/ \E self \in R : Expire_RequestTimeout(self)
  \/ \E self \in R : Expire_NewViewTimeout(self)
  \/ \E self \in R : JoinViewChange(self)
  \/ \E self \in R : AnnounceNewView(self)
  \/ \E self \in R : EnterNewView(self)
  \/ \E self \in C : End_promisedRequest(self)
  \/ \E self \in R : End_promisedPrepare(self)
  \/ \E self \in R : End_promisedCommit(self)
  \/ \E self \in R : ArrivePrePrepare(self)
  \/ \E self \in R : ArrivePrepare(self)
  \/ \E self \in R : ArriveCheckpoint(self)

------------------------------------------------------------------------------
\* Fairness: no step stays pending for ever. The pending instances of a step are a set that changes when the step is taken.

\* The instances of Accept that are pending at self.
Owed_Accept(self) ==
  IF self \notin byz
  THEN IF IsPositive(f + 1)
       THEN {<<r>>
               : r \in {r \in {[m |-> rec.m, res |-> rec.res]
                                 : rec \in UNION {{stm.rec
                                                     : stm \in {stm \in SureReply(self) :
                                                                  stm.by = by /\ stm.mine}}
                                                    : by \in R}} :
                          /\ Cardinality({by \in R :
                                            {rec \in {stm2.rec
                                                        : stm2 \in {stm2 \in SureReply(self) :
                                                                      stm2.by = by /\ stm2.mine}} :
                                               rec.m = r.m /\ rec.res = r.res}
                                            # {}})
                             >= f + 1
                          /\ <<r>> \notin fired_Accept[self]
                          /\ r.m \in asked[self]}}
       ELSE {}
  ELSE {}

\* The instances of Assign that are pending at self.
Owed_Assign(self) ==
  IF self \notin byz
  THEN UNION {UNION {{<<c, req, v>>
                        : v \in {v \in {view[self]} :
                                   /\ <<c, req, v>> \notin fired_Assign[self]
                                   /\ primary(v) = self
                                   /\ active[self]
                                   /\ nextSeq[self] <= stable[self] + window
                                   /\ req.stamp > last[self][c]
                                   /\ ~(\E k \in DOMAIN Replica_accepted[self] :
                                          k[1] = v /\ Replica_accepted[self][k] = <<req>>)}}
                       : req \in {req \in {stm.rec
                                             : stm \in {stm \in SureRequest(self) :
                                                          /\ stm.by = c
                                                          /\ stm.mine
                                                          /\ Covers(stm.aud, R)}} :
                                    req.client = c}}
                : c \in C}
  ELSE {}

\* The instances of AcceptPrePrepare that are pending at self.
Owed_AcceptPrePrepare(self) ==
  IF /\ self \notin byz
     /\ (LET v_of_primary == view[self]
         IN  Cardinality(R) # 0 /\ Remainder(v_of_primary, Cardinality(R)) \in 0..Len(OrderR) - 1)
        => primary(view[self]) # self
     /\ active[self]
  THEN UNION {UNION {{<<pp, c, req>>
                        : pp \in {pp \in {stm2.rec
                                            : stm2 \in {stm2 \in knownPrePrepare[self] :
                                                          /\ stm2.by = primary(view[self])
                                                          /\ stm2.mine
                                                          /\ Covers(stm2.aud, R)}} :
                                    /\ pp.v = view[self]
                                    /\ pp.m = <<req>>
                                    /\ <<pp, c, req>> \notin fired_AcceptPrePrepare[self]
                                    /\ primary(view[self]) # self
                                    /\ pp.n > stable[self]
                                    /\ pp.n <= stable[self] + window
                                    /\ <<view[self], pp.n>> \notin DOMAIN Replica_accepted[self]}}
                       : req \in {req \in {stm.rec
                                             : stm \in {stm \in SureRequest(self) :
                                                          stm.by = c /\ Covers(stm.aud, {self})}} :
                                    req.client = c /\ primary(view[self]) = primary(view[self])}}
                : c \in C}
  ELSE {}

\* The instances of Prepared that are pending at self.
Owed_Prepared(self) ==
  IF self \notin byz /\ active[self]
  THEN IF primary(view[self]) = primary(view[self])
       THEN UNION {LET rec == [v |-> view[self], n |-> pp.n, m |-> pp.m]
                   IN  IF Cardinality({by \in R \ {primary(view[self])} :
                                         rec \in {stm2.rec
                                                    : stm2 \in {stm2 \in knownPrepare[self] :
                                                                  /\ stm2.by = by
                                                                  /\ stm2.mine
                                                                  /\ Covers(stm2.aud, R)}}})
                          >= 2 * f
                       THEN IF <<pp>> \notin fired_Prepared[self]
                            THEN IF pp.n > stable[self]
                                 THEN IF <<view[self], pp.n>> \in DOMAIN Replica_accepted[self]
                                      THEN IF Replica_accepted[self][<<view[self], pp.n>>] = pp.m
                                           THEN {<<pp>>}
                                           ELSE {}
                                      ELSE {}
                                 ELSE {}
                            ELSE {}
                       ELSE {}
                     : pp \in {pp \in {stm.rec
                                         : stm \in {stm \in knownPrePrepare[self] :
                                                      /\ stm.by = primary(view[self])
                                                      /\ stm.mine
                                                      /\ Covers(stm.aud, R)}} :
                                 /\ pp.v = view[self]
                                 /\ R \ {primary(view[self])} = R \ {primary(view[self])}
                                 /\ IsPositive(2 * f)}}
       ELSE {}
  ELSE {}

\* The instances of Execute that are pending at self.
Owed_Execute(self) ==
  IF self \notin byz
  THEN IF IsPositive(2 * f + 1)
       THEN {<<k>>
               : k \in {k \in UNION {{stm.rec
                                        : stm \in {stm \in SureCommit(self) :
                                                     stm.by = by /\ stm.mine /\ Covers(stm.aud, R)}}
                                       : by \in R} :
                          /\ k.n = lastExec[self] + 1
                          /\ Cardinality({by \in R :
                                            k \in {stm2.rec
                                                     : stm2 \in {stm2 \in SureCommit(self) :
                                                                   /\ stm2.by = by
                                                                   /\ stm2.mine
                                                                   /\ Covers(stm2.aud, R)}}})
                             >= 2 * f + 1
                          /\ [v |-> k.v, n |-> k.n, m |-> k.m] \in prepared[self]}}
       ELSE {}
  ELSE {}

\* The instances of Stabilise that are pending at self.
Owed_Stabilise(self) ==
  IF self \notin byz
  THEN IF IsPositive(2 * f + 1)
       THEN {<<k>>
               : k \in {k \in UNION {{stm.rec
                                        : stm \in {stm \in knownCheckpoint[self] :
                                                     stm.by = by /\ stm.mine /\ Covers(stm.aud, R)}}
                                       : by \in R} :
                          /\ Cardinality({by \in R :
                                            k \in {stm2.rec
                                                     : stm2 \in {stm2 \in knownCheckpoint[self] :
                                                                   /\ stm2.by = by
                                                                   /\ stm2.mine
                                                                   /\ Covers(stm2.aud, R)}}})
                             >= 2 * f + 1
                          /\ k.n > stable[self]}}
       ELSE {}
  ELSE {}

\* The instances of JoinViewChange that are pending at self.
Owed_JoinViewChange(self) ==
  IF self \notin byz
  THEN IF IsPositive(f + 1)
       THEN LET w == [empty |-> "ViewChange"]
            IN  UNION {UNION {{<<w, v>> : v \in {view[self]}}
                                : vs \in Product([by \in quorum |->
                                                    {rec.v
                                                       : rec \in {rec \in {stm.rec
                                                                             : stm \in {stm \in SureViewChange(self) :
                                                                                          /\ stm.by = by
                                                                                          /\ stm.mine
                                                                                          /\ Covers(stm.aud,
                                                                                                    R)}} :
                                                                    rec.v > view[self]}}])}
                         : quorum \in {some \in SUBSET {by \in R :
                                                          {rec \in {stm.rec
                                                                      : stm \in {stm \in SureViewChange(self) :
                                                                                   /\ stm.by = by
                                                                                   /\ stm.mine
                                                                                   /\ Covers(stm.aud,
                                                                                             R)}} :
                                                             rec.v > view[self]}
                                                          # {}} :
                                         Cardinality(some) >= f + 1}}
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
            IN  UNION {UNION {IF primary(view[self]) = self THEN {<<w>>} ELSE {}
                                : said \in Product([by \in q |->
                                                      {[stable |-> rec.stable,
                                                        prepared |-> rec.prepared]
                                                         : rec \in {rec \in {stm.rec
                                                                               : stm \in {stm \in SureViewChange(self) :
                                                                                            /\ stm.by = by
                                                                                            /\ stm.mine
                                                                                            /\ Covers(stm.aud,
                                                                                                      R)}} :
                                                                      /\ rec.v = view[self]
                                                                      /\ valid(self,
                                                                               knownPrePrepare[self],
                                                                               knownPrepare[self],
                                                                               knownCheckpoint[self],
                                                                               rec)}}])}
                         : q \in {some \in SUBSET {by \in R :
                                                     {rec \in {stm.rec
                                                                 : stm \in {stm \in SureViewChange(self) :
                                                                              /\ stm.by = by
                                                                              /\ stm.mine
                                                                              /\ Covers(stm.aud, R)}} :
                                                        /\ rec.v = view[self]
                                                        /\ valid(self,
                                                                 knownPrePrepare[self],
                                                                 knownPrepare[self],
                                                                 knownCheckpoint[self],
                                                                 rec)}
                                                     # {}} :
                                    Cardinality(some) = 2 * f + 1}}
       ELSE {}
  ELSE {}

\* The instances of EnterNewView that are pending at self.
Owed_EnterNewView(self) ==
  IF self \notin byz
  THEN IF IsPositive(2 * f + 1)
       THEN UNION {UNION {UNION {LET stables == [by \in q |-> said[by].stable]
                                 IN  LET certs == [by \in q |-> said[by].prepared]
                                     IN  IF primary(w.v) = primary(w.v)
                                         THEN LET nv ==
                                                    [v |-> w.v,
                                                     stable |-> Max({stables[i] : i \in q}),
                                                     chosen |-> choose(certs,
                                                                       Max({stables[i] : i \in q}))]
                                              IN  IF nv \in {stm3.rec
                                                               : stm3 \in {stm3 \in SureNewView(self) :
                                                                             /\ stm3.by = primary(w.v)
                                                                             /\ stm3.mine
                                                                             /\ Covers(stm3.aud, R)}}
                                                  THEN IF \/ nv.v > view[self]
                                                          \/ nv.v = view[self] /\ ~active[self]
                                                       THEN {<<w, nv>>}
                                                       ELSE {}
                                                  ELSE {}
                                         ELSE {}
                                   : said \in Product([by \in q |->
                                                         {[stable |-> rec.stable,
                                                           prepared |-> rec.prepared]
                                                            : rec \in {rec \in {stm2.rec
                                                                                  : stm2 \in {stm2 \in SureViewChange(self) :
                                                                                                /\ stm2.by = by
                                                                                                /\ Covers(stm2.aud,
                                                                                                          {self})}} :
                                                                         /\ rec.v = w.v
                                                                         /\ primary(rec.v) # self
                                                                         /\ \/ rec.v > view[self]
                                                                            \/ /\ rec.v = view[self]
                                                                               /\ ~active[self]
                                                                         /\ valid(self,
                                                                                  knownPrePrepare[self],
                                                                                  knownPrepare[self],
                                                                                  knownCheckpoint[self],
                                                                                  rec)}}])}
                            : q \in {some \in SUBSET {by \in R :
                                                        {rec \in {stm2.rec
                                                                    : stm2 \in {stm2 \in SureViewChange(self) :
                                                                                  /\ stm2.by = by
                                                                                  /\ Covers(stm2.aud,
                                                                                            {self})}} :
                                                           /\ rec.v = w.v
                                                           /\ primary(rec.v) # self
                                                           /\ \/ rec.v > view[self]
                                                              \/ rec.v = view[self] /\ ~active[self]
                                                           /\ valid(self,
                                                                    knownPrePrepare[self],
                                                                    knownPrepare[self],
                                                                    knownCheckpoint[self],
                                                                    rec)}
                                                        # {}} :
                                       Cardinality(some) = 2 * f + 1}}
                     : w \in {[v |-> rec.v]
                                : rec \in UNION {{rec \in {stm.rec
                                                             : stm \in {stm \in SureViewChange(self) :
                                                                          /\ stm.by = by
                                                                          /\ Covers(stm.aud, {self})}} :
                                                    /\ primary(rec.v) # self
                                                    /\ \/ rec.v > view[self]
                                                       \/ rec.v = view[self] /\ ~active[self]
                                                    /\ valid(self,
                                                             knownPrePrepare[self],
                                                             knownPrepare[self],
                                                             knownCheckpoint[self],
                                                             rec)}
                                                   : by \in R}}}
       ELSE {}
  ELSE {}

\* The PrePrepare statements that are promised to self and have not arrived.
Owed_ArrivePrePrepare(self) ==
  IF self \notin byz THEN SurePrePrepare(self) \ knownPrePrepare[self] ELSE {}

\* The Prepare statements that are promised to self and have not arrived.
Owed_ArrivePrepare(self) == IF self \notin byz THEN SurePrepare(self) \ knownPrepare[self] ELSE {}

\* The Checkpoint statements that are promised to self and have not arrived.
Owed_ArriveCheckpoint(self) ==
  IF self \notin byz THEN SureCheckpoint(self) \ knownCheckpoint[self] ELSE {}

Fair_Accept ==
  \A self \in C :
    \/ []<>(Owed_Accept(self) = {})
    \/ []<><<Accept(self) \/ Owed_Accept(self)' # Owed_Accept(self)>>_vars

Fair_Assign ==
  \A self \in R :
    \/ []<>(Owed_Assign(self) = {})
    \/ []<><<Assign(self) \/ Owed_Assign(self)' # Owed_Assign(self)>>_vars

Fair_AcceptPrePrepare ==
  \A self \in R :
    \/ []<>(Owed_AcceptPrePrepare(self) = {})
    \/ []<><<AcceptPrePrepare(self) \/ Owed_AcceptPrePrepare(self)' # Owed_AcceptPrePrepare(self)>>_vars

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

Fair_JoinViewChange ==
  \A self \in R :
    \/ []<>(Owed_JoinViewChange(self) = {})
    \/ []<><<JoinViewChange(self) \/ Owed_JoinViewChange(self)' # Owed_JoinViewChange(self)>>_vars

Fair_AnnounceNewView ==
  \A self \in R :
    \/ []<>(Owed_AnnounceNewView(self) = {})
    \/ []<><<AnnounceNewView(self) \/ Owed_AnnounceNewView(self)' # Owed_AnnounceNewView(self)>>_vars

Fair_EnterNewView ==
  \A self \in R :
    \/ []<>(Owed_EnterNewView(self) = {})
    \/ []<><<EnterNewView(self) \/ Owed_EnterNewView(self)' # Owed_EnterNewView(self)>>_vars

Fair_ArrivePrePrepare ==
  \A self \in R :
    \/ []<>(Owed_ArrivePrePrepare(self) = {})
    \/ []<><<ArrivePrePrepare(self) \/ Owed_ArrivePrePrepare(self)' # Owed_ArrivePrePrepare(self)>>_vars

Fair_ArrivePrepare ==
  \A self \in R :
    \/ []<>(Owed_ArrivePrepare(self) = {})
    \/ []<><<ArrivePrepare(self) \/ Owed_ArrivePrepare(self)' # Owed_ArrivePrepare(self)>>_vars

Fair_ArriveCheckpoint ==
  \A self \in R :
    \/ []<>(Owed_ArriveCheckpoint(self) = {})
    \/ []<><<ArriveCheckpoint(self) \/ Owed_ArriveCheckpoint(self)' # Owed_ArriveCheckpoint(self)>>_vars

Spec ==
  /\ Init
  /\ [][Next]_vars
  /\ Fair_Accept
  /\ Fair_Assign
  /\ Fair_AcceptPrePrepare
  /\ Fair_Prepared
  /\ Fair_Execute
  /\ Fair_Stabilise
  /\ Fair_JoinViewChange
  /\ Fair_AnnounceNewView
  /\ Fair_EnterNewView
  /\ Fair_ArrivePrePrepare
  /\ Fair_ArrivePrepare
  /\ Fair_ArriveCheckpoint

------------------------------------------------------------------------------
\* Properties.

Answered ==  \* Pbft.mommie:249
  \A c \in C :
    c \notin byz => ((c \notin byz => stamp[c] = 1) ~> (c \notin byz => Client_accepted[c] # {}))

==============================================================================
