------------------- MODULE RaftService2_Answered_revivals --------------------
\* Generated from RaftService2.mommie: the machine of PROPERTY Answered, docs/semantics.md, Liveness.
\* A published statement is a record by, to, aud, rec: issuer, verifiers, auditors, record.
EXTENDS Integers, FiniteSets, Sequences, TLC

CONSTANTS
  C,                     \* ROLE Client, RaftService2.mommie:5
  R,                     \* ROLE Replica, RaftService2.mommie:6
  preVote,               \* CONST Bool, RaftService2.mommie:9
  batch,                 \* CONST Int, RaftService2.mommie:11
  window,                \* CONST Int, RaftService2.mommie:12
  period,                \* CONST Int, RaftService2.mommie:14
  keep,                  \* CONST Int, RaftService2.mommie:16
  backlog,               \* CONST Int, RaftService2.mommie:17
  patience,              \* CONST Int, RaftService2.mommie:19
  span,                  \* CONST Int, RaftService2.mommie:21
  maxBackoff,            \* CONST Int, RaftService2.mommie:23
  maxTerm,               \* CONST Int, RaftService2.mommie:25
  maxRound,              \* CONST Int, RaftService2.mommie:26
  maxBeat,               \* CONST Int, RaftService2.mommie:27
  Op,                    \* TYPE Op
  CrashPlacements,       \* the sets of principals that may crash that are tried
  Interpretations,       \* the interpretations of EXTERNs that are tried
  AtMost_submit,         \* how often each Client.submit may be called
  AtMost_checkpoint(_),  \* how often each Replica.checkpoint may be called
  AtMost_read(_),        \* how often each Replica.read may be called
  AtMost_transfer(_),    \* how often each Replica.transfer may be called
  AppState1,             \* a value of AppState in the adversarial interpretation
  Result1,               \* a value of Result in the adversarial interpretation
  AppState2,             \* a value of AppState in the adversarial interpretation
  Result2,               \* a value of Result in the adversarial interpretation
  junkAppState,          \* a AppState that nothing returned
  c1,                    \* named by the MODEL
  r1,                    \* named by the MODEL
  r2,                    \* named by the MODEL
  r3,                    \* named by the MODEL
  a,                     \* named by the MODEL
  ANYONE                 \* the top of the auditor sets

VARIABLES
  externs,                  \* how EXTERNs with opaque results answer: "free" or "adversarial"
  executeAnswers,           \* what execute has answered, by history and arguments
  Client_reserved,          \* STABLE VAR Int, RaftService2.mommie:73
  Client_recovered,         \* VAR Bool, RaftService2.mommie:75
  issued,                   \* VAR Int, RaftService2.mommie:76
  completed,                \* VAR Int, RaftService2.mommie:77
  open,                     \* VAR OPTION<Op>, RaftService2.mommie:78
  server,                   \* VAR OPTION<Replica>, RaftService2.mommie:80
  asked,                    \* GHOST VAR MAP<Int, Op>, RaftService2.mommie:81
  started_Client,           \* whether INIT of Client has run
  calls_submit,             \* how often submit was called
  fired_Broadcast,          \* the instances of Broadcast that have fired
  knownReply,               \* the Reply statements that each Client holds
  term,                     \* STABLE VAR Int, RaftService2.mommie:125
  voted,                    \* STABLE VAR Bool, RaftService2.mommie:126
  round,                    \* STABLE VAR Int, RaftService2.mommie:128
  stored,                   \* STABLE VAR SEQ<Entry>, RaftService2.mommie:130
  base,                     \* STABLE VAR Int, RaftService2.mommie:131
  baseTerm,                 \* STABLE VAR Int, RaftService2.mommie:132
  matched,                  \* STABLE VAR Int, RaftService2.mommie:134
  image,                    \* STABLE VAR OPTION<Image>, RaftService2.mommie:136
  Replica_reserved,         \* STABLE VAR Int, RaftService2.mommie:138
  Replica_recovered,        \* VAR Bool, RaftService2.mommie:141
  status,                   \* VAR Status, RaftService2.mommie:142
  followed,                 \* VAR OPTION<Replica>, RaftService2.mommie:144
  beat,                     \* VAR Int, RaftService2.mommie:146
  backed,                   \* VAR Int, RaftService2.mommie:148
  backoff,                  \* VAR Int, RaftService2.mommie:150
  polled,                   \* VAR MAP<Replica, Int>, RaftService2.mommie:152
  log,                      \* VAR SEQ<Entry>, RaftService2.mommie:155
  applied,                  \* VAR Int, RaftService2.mommie:156
  last,                     \* VAR MAP<Client, Int>, RaftService2.mommie:159
  answers,                  \* VAR MAP<Client, Result>, RaftService2.mommie:160
  settled,                  \* VAR MAP<Client, Int>, RaftService2.mommie:162
  seen,                     \* VAR MAP<Replica, Int>, RaftService2.mommie:165
  sent,                     \* VAR MAP<Replica, Int>, RaftService2.mommie:166
  acked,                    \* VAR MAP<Replica, Int>, RaftService2.mommie:167
  assigned,                 \* VAR MAP<Client, Int>, RaftService2.mommie:169
  resumeAt,                 \* VAR Int, RaftService2.mommie:171
  seeksSuccessor,           \* VAR Bool, RaftService2.mommie:172
  asking,                   \* VAR Int, RaftService2.mommie:175
  confirmed,                \* VAR Int, RaftService2.mommie:176
  probed,                   \* VAR MAP<Replica, Int>, RaftService2.mommie:177
  committed,                \* GHOST VAR MAP<Int, Entry>, RaftService2.mommie:179
  executed,                 \* GHOST VAR MAP<Int, Request>, RaftService2.mommie:180
  started_Replica,          \* whether INIT of Replica has run
  history,                  \* the EXTERN calls of each Replica, in order
  calls_read,               \* how often read was called
  calls_transfer,           \* how often transfer was called
  calls_checkpoint,         \* how often checkpoint was called
  fired_Timeout,            \* the instances of Timeout that have fired
  fired_GrantPreVote,       \* the instances of GrantPreVote that have fired
  fired_Campaign,           \* the instances of Campaign that have fired
  fired_GrantVote,          \* the instances of GrantVote that have fired
  fired_Lead,               \* the instances of Lead that have fired
  fired_Nominate,           \* the instances of Nominate that have fired
  fired_TakeOver,           \* the instances of TakeOver that have fired
  fired_Follow,             \* the instances of Follow that have fired
  fired_Track,              \* the instances of Track that have fired
  fired_Assign,             \* the instances of Assign that have fired
  fired_AssignForwarded,    \* the instances of AssignForwarded that have fired
  fired_Replicate,          \* the instances of Replicate that have fired
  fired_Store,              \* the instances of Store that have fired
  fired_SendSnapshot,       \* the instances of SendSnapshot that have fired
  fired_Extend,             \* the instances of Extend that have fired
  fired_InstallSnapshot,    \* the instances of InstallSnapshot that have fired
  fired_Advance,            \* the instances of Advance that have fired
  fired_Commit,             \* the instances of Commit that have fired
  fired_Compact,            \* the instances of Compact that have fired
  fired_Relay,              \* the instances of Relay that have fired
  fired_Answer,             \* the instances of Answer that have fired
  fired_Settle,             \* the instances of Settle that have fired
  fired_Attest,             \* the instances of Attest that have fired
  knownRequest,             \* the Request statements that each Replica holds
  knownForward,             \* the Forward statements that each Replica holds
  knownRequestPreVote,      \* the RequestPreVote statements that each Replica holds
  knownPreVote,             \* the PreVote statements that each Replica holds
  knownRequestVote,         \* the RequestVote statements that each Replica holds
  knownVote,                \* the Vote statements that each Replica holds
  knownTimeoutNow,          \* the TimeoutNow statements that each Replica holds
  knownHeartbeat,           \* the Heartbeat statements that each Replica holds
  knownAlive,               \* the Alive statements that each Replica holds
  knownAppend,              \* the Append statements that each Replica holds
  knownInstall,             \* the Install statements that each Replica holds
  knownAppended,            \* the Appended statements that each Replica holds
  knownProbe,               \* the Probe statements that each Replica holds
  knownWitness,             \* the Witness statements that each Replica holds
  knownReadIndex,           \* the ReadIndex statements that each Replica holds
  retiredRequest,           \* who has retired which Request statement
  retiredReply,             \* who has retired which Reply statement
  retiredForward,           \* who has retired which Forward statement
  retiredRequestPreVote,    \* who has retired which RequestPreVote statement
  retiredPreVote,           \* who has retired which PreVote statement
  retiredRequestVote,       \* who has retired which RequestVote statement
  retiredVote,              \* who has retired which Vote statement
  retiredTimeoutNow,        \* who has retired which TimeoutNow statement
  retiredHeartbeat,         \* who has retired which Heartbeat statement
  retiredAlive,             \* who has retired which Alive statement
  retiredAppend,            \* who has retired which Append statement
  retiredInstall,           \* who has retired which Install statement
  retiredAppended,          \* who has retired which Appended statement
  retiredProbe,             \* who has retired which Probe statement
  retiredWitness,           \* who has retired which Witness statement
  retiredReadIndex,         \* who has retired which ReadIndex statement
  restarts,                 \* how many restarts there have been
  publishedRequest,         \* the Request statements of honest issuers
  publishedReply,           \* the Reply statements of honest issuers
  publishedForward,         \* the Forward statements of honest issuers
  publishedRequestPreVote,  \* the RequestPreVote statements of honest issuers
  publishedPreVote,         \* the PreVote statements of honest issuers
  publishedRequestVote,     \* the RequestVote statements of honest issuers
  publishedVote,            \* the Vote statements of honest issuers
  publishedTimeoutNow,      \* the TimeoutNow statements of honest issuers
  publishedHeartbeat,       \* the Heartbeat statements of honest issuers
  publishedAlive,           \* the Alive statements of honest issuers
  publishedAppend,          \* the Append statements of honest issuers
  publishedInstall,         \* the Install statements of honest issuers
  publishedAppended,        \* the Appended statements of honest issuers
  publishedProbe,           \* the Probe statements of honest issuers
  publishedWitness,         \* the Witness statements of honest issuers
  publishedReadIndex,       \* the ReadIndex statements of honest issuers
  mayCrash,                 \* the principals that may crash
  crashed,                  \* the principals that have crashed
  stage                     \* the position in the scenario of START; 0 after it

vars ==
  <<externs, executeAnswers, Client_reserved, Client_recovered, issued, completed, open, server,
    asked, started_Client, calls_submit, fired_Broadcast, knownReply, term, voted, round, stored,
    base, baseTerm, matched, image, Replica_reserved, Replica_recovered, status, followed, beat,
    backed, backoff, polled, log, applied, last, answers, settled, seen, sent, acked, assigned,
    resumeAt, seeksSuccessor, asking, confirmed, probed, committed, executed, started_Replica,
    history, calls_read, calls_transfer, calls_checkpoint, fired_Timeout, fired_GrantPreVote,
    fired_Campaign, fired_GrantVote, fired_Lead, fired_Nominate, fired_TakeOver, fired_Follow,
    fired_Track, fired_Assign, fired_AssignForwarded, fired_Replicate, fired_Store,
    fired_SendSnapshot, fired_Extend, fired_InstallSnapshot, fired_Advance, fired_Commit,
    fired_Compact, fired_Relay, fired_Answer, fired_Settle, fired_Attest, knownRequest,
    knownForward, knownRequestPreVote, knownPreVote, knownRequestVote, knownVote, knownTimeoutNow,
    knownHeartbeat, knownAlive, knownAppend, knownInstall, knownAppended, knownProbe, knownWitness,
    knownReadIndex, retiredRequest, retiredReply, retiredForward, retiredRequestPreVote,
    retiredPreVote, retiredRequestVote, retiredVote, retiredTimeoutNow, retiredHeartbeat,
    retiredAlive, retiredAppend, retiredInstall, retiredAppended, retiredProbe, retiredWitness,
    retiredReadIndex, restarts, publishedRequest, publishedReply, publishedForward,
    publishedRequestPreVote, publishedPreVote, publishedRequestVote, publishedVote,
    publishedTimeoutNow, publishedHeartbeat, publishedAlive, publishedAppend, publishedInstall,
    publishedAppended, publishedProbe, publishedWitness, publishedReadIndex, mayCrash, crashed,
    stage>>

------------------------------------------------------------------------------
\* Values.

\* A statement with auditors A is auditable by all of B.
Covers(A, B) == B \subseteq A \/ ANYONE \in A

\* m[x], or y if x is no key of m. y is evaluated in both cases.
Get(m2, x2, y2) == (m2 @@ (x2 :> y2))[x2]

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

\* The elements of S with m <= index < n, counting from 0.
Slice(S, m2, n2) == SubSeq(S, IF m2 < 0 THEN 1 ELSE m2 + 1, IF n2 > Len(S) THEN Len(S) ELSE n2)

\* x, after S has been evaluated: an undefined part of S is an error even if x does not use it.
Strict(S, x2) == IF S = S THEN x2 ELSE x2

majority == (Cardinality(R) \div 2) + 1  \* RaftService2.mommie:69

ASSUME /\ batch >= 1
       /\ window >= 1
       /\ period >= 1
       /\ keep >= 0
       /\ backlog >= 0
       /\ patience >= 0
       /\ span >= 1

------------------------------------------------------------------------------
\* Principals and faults.

\* The sets of principals that FAULTS allows to crash.
AllowedCrashes == SUBSET (R \cup C)

------------------------------------------------------------------------------
\* What is available, and what is held.

\* The statements of S that can come to n, as n holds them.
AsHeldBy(n2, S) ==
  {[by |-> stm.by, mine |-> n2 \in stm.to, aud |-> stm.aud, rec |-> stm.rec]
     : stm \in {stm \in S : n2 \in stm.to \/ n2 \in stm.aud \/ ANYONE \in stm.aud}}

\* The Heartbeat statements that can come to n, a Byzantine node's in the forms that n asks for.
OfferedHeartbeat(n2) == AsHeldBy(n2, publishedHeartbeat)

\* The statements of S that n publishes for itself among others: it holds them at once.
OwnStatements(n2, S) ==
  {[by |-> n2, mine |-> TRUE, aud |-> stm.aud, rec |-> stm.rec]
     : stm \in {stm \in S : stm.by = n2 /\ n2 \in stm.to}}

\* Whether the issuer of the Alive statement S still sees to it that it arrives.
PromisedAlive(S) == S.by \notin crashed

\* Whether the issuer of the Append statement S still sees to it that it arrives.
PromisedAppend(S) == S.by \notin crashed

\* Whether the issuer of the Appended statement S still sees to it that it arrives.
PromisedAppended(S) == S.by \notin crashed

\* Whether the issuer of the Forward statement S still sees to it that it arrives.
PromisedForward(S) == S.by \notin crashed

\* Whether the issuer of the Heartbeat statement S still sees to it that it arrives.
PromisedHeartbeat(S) == S.by \notin crashed

\* Whether the issuer of the Install statement S still sees to it that it arrives.
PromisedInstall(S) == S.by \notin crashed

\* Whether the issuer of the PreVote statement S still sees to it that it arrives.
PromisedPreVote(S) == S.by \notin crashed

\* Whether the issuer of the Probe statement S still sees to it that it arrives.
PromisedProbe(S) == S.by \notin crashed

\* Whether the issuer of the ReadIndex statement S still sees to it that it arrives.
PromisedReadIndex(S) == S.by \notin crashed

\* Whether the issuer of the Reply statement S still sees to it that it arrives.
PromisedReply(S) == S.by \notin crashed

\* Whether the issuer of the Request statement S still sees to it that it arrives.
PromisedRequest(S) == S.by \notin crashed

\* Whether the issuer of the RequestPreVote statement S still sees to it that it arrives.
PromisedRequestPreVote(S) == S.by \notin crashed

\* Whether the issuer of the RequestVote statement S still sees to it that it arrives.
PromisedRequestVote(S) == S.by \notin crashed

\* Whether the issuer of the TimeoutNow statement S still sees to it that it arrives.
PromisedTimeoutNow(S) == S.by \notin crashed

\* Whether the issuer of the Vote statement S still sees to it that it arrives.
PromisedVote(S) == S.by \notin crashed

\* Whether the issuer of the Witness statement S still sees to it that it arrives.
PromisedWitness(S) == S.by \notin crashed

\* What stays retired when S is published: if its issuer had retired it, it is retransmitted to everyone.
Republished(retired, S) ==
  IF [at |-> S.by, stm |-> S] \in retired THEN {r4 \in retired : r4.stm # S} ELSE retired

\* The Alive records that i shows to n as one of its verifiers.
SentAlive(n2, i2) == {stm.rec : stm \in {stm \in publishedAlive : stm.by = i2 /\ n2 \in stm.to}}

\* The Append records that i shows to n as one of its verifiers.
SentAppend(n2, i2) == {stm.rec : stm \in {stm \in publishedAppend : stm.by = i2 /\ n2 \in stm.to}}

\* The Appended records that i shows to n as one of its verifiers.
SentAppended(n2, i2) ==
  {stm.rec : stm \in {stm \in publishedAppended : stm.by = i2 /\ n2 \in stm.to}}

\* The Forward records that i shows to n as one of its verifiers.
SentForward(n2, i2) == {stm.rec : stm \in {stm \in publishedForward : stm.by = i2 /\ n2 \in stm.to}}

\* The Install records that i shows to n as one of its verifiers.
SentInstall(n2, i2) == {stm.rec : stm \in {stm \in publishedInstall : stm.by = i2 /\ n2 \in stm.to}}

\* The PreVote records that i shows to n as one of its verifiers.
SentPreVote(n2, i2) == {stm.rec : stm \in {stm \in publishedPreVote : stm.by = i2 /\ n2 \in stm.to}}

\* The Probe records that i shows to n as one of its verifiers.
SentProbe(n2, i2) == {stm.rec : stm \in {stm \in publishedProbe : stm.by = i2 /\ n2 \in stm.to}}

\* The ReadIndex records that i shows to n as one of its verifiers.
SentReadIndex(n2, i2) ==
  {stm.rec : stm \in {stm \in publishedReadIndex : stm.by = i2 /\ n2 \in stm.to}}

\* The Reply records that i shows to n as one of its verifiers.
SentReply(n2, i2) == {stm.rec : stm \in {stm \in publishedReply : stm.by = i2 /\ n2 \in stm.to}}

\* The Request records that i shows to n as one of its verifiers.
SentRequest(n2, i2) == {stm.rec : stm \in {stm \in publishedRequest : stm.by = i2 /\ n2 \in stm.to}}

\* The RequestPreVote records that i shows to n as one of its verifiers.
SentRequestPreVote(n2, i2) ==
  {stm.rec : stm \in {stm \in publishedRequestPreVote : stm.by = i2 /\ n2 \in stm.to}}

\* The RequestVote records that i shows to n as one of its verifiers.
SentRequestVote(n2, i2) ==
  {stm.rec : stm \in {stm \in publishedRequestVote : stm.by = i2 /\ n2 \in stm.to}}

\* The TimeoutNow records that i shows to n as one of its verifiers.
SentTimeoutNow(n2, i2) ==
  {stm.rec : stm \in {stm \in publishedTimeoutNow : stm.by = i2 /\ n2 \in stm.to}}

\* The Vote records that i shows to n as one of its verifiers.
SentVote(n2, i2) == {stm.rec : stm \in {stm \in publishedVote : stm.by = i2 /\ n2 \in stm.to}}

\* The Witness records that i shows to n as one of its verifiers.
SentWitness(n2, i2) == {stm.rec : stm \in {stm \in publishedWitness : stm.by = i2 /\ n2 \in stm.to}}

\* The Reply statements that n holds, or that are promised to it and so arrive.
SureReply(n2) ==
  knownReply[n2]
  \cup {[by |-> stm.by, mine |-> TRUE, aud |-> stm.aud, rec |-> stm.rec]
          : stm \in {stm \in publishedReply :
                       /\ n2 \in stm.to
                       /\ [at |-> stm.by, stm |-> stm] \notin retiredReply
                       /\ [at |-> n2, stm |-> stm] \notin retiredReply
                       /\ stm.by = n2 \/ PromisedReply(stm)}}

\* The Alive statements that n holds, or that are promised to it and so arrive.
SureAlive(n2) ==
  knownAlive[n2]
  \cup {[by |-> stm.by, mine |-> TRUE, aud |-> stm.aud, rec |-> stm.rec]
          : stm \in {stm \in publishedAlive :
                       /\ n2 \in stm.to
                       /\ [at |-> stm.by, stm |-> stm] \notin retiredAlive
                       /\ [at |-> n2, stm |-> stm] \notin retiredAlive
                       /\ stm.by = n2 \/ PromisedAlive(stm)}}

\* The Append statements that n holds, or that are promised to it and so arrive.
SureAppend(n2) ==
  knownAppend[n2]
  \cup {[by |-> stm.by, mine |-> TRUE, aud |-> stm.aud, rec |-> stm.rec]
          : stm \in {stm \in publishedAppend :
                       /\ n2 \in stm.to
                       /\ [at |-> stm.by, stm |-> stm] \notin retiredAppend
                       /\ [at |-> n2, stm |-> stm] \notin retiredAppend
                       /\ stm.by = n2 \/ PromisedAppend(stm)}}

\* The Appended statements that n holds, or that are promised to it and so arrive.
SureAppended(n2) ==
  knownAppended[n2]
  \cup {[by |-> stm.by, mine |-> TRUE, aud |-> stm.aud, rec |-> stm.rec]
          : stm \in {stm \in publishedAppended :
                       /\ n2 \in stm.to
                       /\ [at |-> stm.by, stm |-> stm] \notin retiredAppended
                       /\ [at |-> n2, stm |-> stm] \notin retiredAppended
                       /\ stm.by = n2 \/ PromisedAppended(stm)}}

\* The Forward statements that n holds, or that are promised to it and so arrive.
SureForward(n2) ==
  knownForward[n2]
  \cup {[by |-> stm.by, mine |-> TRUE, aud |-> stm.aud, rec |-> stm.rec]
          : stm \in {stm \in publishedForward :
                       /\ n2 \in stm.to
                       /\ [at |-> stm.by, stm |-> stm] \notin retiredForward
                       /\ [at |-> n2, stm |-> stm] \notin retiredForward
                       /\ stm.by = n2 \/ PromisedForward(stm)}}

\* The Heartbeat statements that n holds, or that are promised to it and so arrive.
SureHeartbeat(n2) ==
  knownHeartbeat[n2]
  \cup {[by |-> stm.by, mine |-> TRUE, aud |-> stm.aud, rec |-> stm.rec]
          : stm \in {stm \in publishedHeartbeat :
                       /\ n2 \in stm.to
                       /\ [at |-> stm.by, stm |-> stm] \notin retiredHeartbeat
                       /\ [at |-> n2, stm |-> stm] \notin retiredHeartbeat
                       /\ stm.by = n2 \/ PromisedHeartbeat(stm)}}

\* The Install statements that n holds, or that are promised to it and so arrive.
SureInstall(n2) ==
  knownInstall[n2]
  \cup {[by |-> stm.by, mine |-> TRUE, aud |-> stm.aud, rec |-> stm.rec]
          : stm \in {stm \in publishedInstall :
                       /\ n2 \in stm.to
                       /\ [at |-> stm.by, stm |-> stm] \notin retiredInstall
                       /\ [at |-> n2, stm |-> stm] \notin retiredInstall
                       /\ stm.by = n2 \/ PromisedInstall(stm)}}

\* The PreVote statements that n holds, or that are promised to it and so arrive.
SurePreVote(n2) ==
  knownPreVote[n2]
  \cup {[by |-> stm.by, mine |-> TRUE, aud |-> stm.aud, rec |-> stm.rec]
          : stm \in {stm \in publishedPreVote :
                       /\ n2 \in stm.to
                       /\ [at |-> stm.by, stm |-> stm] \notin retiredPreVote
                       /\ [at |-> n2, stm |-> stm] \notin retiredPreVote
                       /\ stm.by = n2 \/ PromisedPreVote(stm)}}

\* The Probe statements that n holds, or that are promised to it and so arrive.
SureProbe(n2) ==
  knownProbe[n2]
  \cup {[by |-> stm.by, mine |-> TRUE, aud |-> stm.aud, rec |-> stm.rec]
          : stm \in {stm \in publishedProbe :
                       /\ n2 \in stm.to
                       /\ [at |-> stm.by, stm |-> stm] \notin retiredProbe
                       /\ [at |-> n2, stm |-> stm] \notin retiredProbe
                       /\ stm.by = n2 \/ PromisedProbe(stm)}}

\* The ReadIndex statements that n holds, or that are promised to it and so arrive.
SureReadIndex(n2) ==
  knownReadIndex[n2]
  \cup {[by |-> stm.by, mine |-> TRUE, aud |-> stm.aud, rec |-> stm.rec]
          : stm \in {stm \in publishedReadIndex :
                       /\ n2 \in stm.to
                       /\ [at |-> stm.by, stm |-> stm] \notin retiredReadIndex
                       /\ [at |-> n2, stm |-> stm] \notin retiredReadIndex
                       /\ stm.by = n2 \/ PromisedReadIndex(stm)}}

\* The Request statements that n holds, or that are promised to it and so arrive.
SureRequest(n2) ==
  knownRequest[n2]
  \cup {[by |-> stm.by, mine |-> TRUE, aud |-> stm.aud, rec |-> stm.rec]
          : stm \in {stm \in publishedRequest :
                       /\ n2 \in stm.to
                       /\ [at |-> stm.by, stm |-> stm] \notin retiredRequest
                       /\ [at |-> n2, stm |-> stm] \notin retiredRequest
                       /\ stm.by = n2 \/ PromisedRequest(stm)}}

\* The RequestPreVote statements that n holds, or that are promised to it and so arrive.
SureRequestPreVote(n2) ==
  knownRequestPreVote[n2]
  \cup {[by |-> stm.by, mine |-> TRUE, aud |-> stm.aud, rec |-> stm.rec]
          : stm \in {stm \in publishedRequestPreVote :
                       /\ n2 \in stm.to
                       /\ [at |-> stm.by, stm |-> stm] \notin retiredRequestPreVote
                       /\ [at |-> n2, stm |-> stm] \notin retiredRequestPreVote
                       /\ stm.by = n2 \/ PromisedRequestPreVote(stm)}}

\* The RequestVote statements that n holds, or that are promised to it and so arrive.
SureRequestVote(n2) ==
  knownRequestVote[n2]
  \cup {[by |-> stm.by, mine |-> TRUE, aud |-> stm.aud, rec |-> stm.rec]
          : stm \in {stm \in publishedRequestVote :
                       /\ n2 \in stm.to
                       /\ [at |-> stm.by, stm |-> stm] \notin retiredRequestVote
                       /\ [at |-> n2, stm |-> stm] \notin retiredRequestVote
                       /\ stm.by = n2 \/ PromisedRequestVote(stm)}}

\* The TimeoutNow statements that n holds, or that are promised to it and so arrive.
SureTimeoutNow(n2) ==
  knownTimeoutNow[n2]
  \cup {[by |-> stm.by, mine |-> TRUE, aud |-> stm.aud, rec |-> stm.rec]
          : stm \in {stm \in publishedTimeoutNow :
                       /\ n2 \in stm.to
                       /\ [at |-> stm.by, stm |-> stm] \notin retiredTimeoutNow
                       /\ [at |-> n2, stm |-> stm] \notin retiredTimeoutNow
                       /\ stm.by = n2 \/ PromisedTimeoutNow(stm)}}

\* The Vote statements that n holds, or that are promised to it and so arrive.
SureVote(n2) ==
  knownVote[n2]
  \cup {[by |-> stm.by, mine |-> TRUE, aud |-> stm.aud, rec |-> stm.rec]
          : stm \in {stm \in publishedVote :
                       /\ n2 \in stm.to
                       /\ [at |-> stm.by, stm |-> stm] \notin retiredVote
                       /\ [at |-> n2, stm |-> stm] \notin retiredVote
                       /\ stm.by = n2 \/ PromisedVote(stm)}}

\* The Witness statements that n holds, or that are promised to it and so arrive.
SureWitness(n2) ==
  knownWitness[n2]
  \cup {[by |-> stm.by, mine |-> TRUE, aud |-> stm.aud, rec |-> stm.rec]
          : stm \in {stm \in publishedWitness :
                       /\ n2 \in stm.to
                       /\ [at |-> stm.by, stm |-> stm] \notin retiredWitness
                       /\ [at |-> n2, stm |-> stm] \notin retiredWitness
                       /\ stm.by = n2 \/ PromisedWitness(stm)}}

\* The Alive statements that n uses, one of them, when i shows it x; of a Byzantine node's the weakest that was asked for.
UsesAlive(n2, i2, mine, B2, x2) ==
  {[by |-> i2, mine |-> n2 \in stm.to, aud |-> stm.aud, rec |-> x2]
     : stm \in {stm \in publishedAlive :
                  /\ stm.by = i2
                  /\ stm.rec = x2
                  /\ n2 \in stm.to \/ (~mine /\ (n2 \in stm.aud \/ ANYONE \in stm.aud))
                  /\ Covers(stm.aud, B2)}}

\* The Append statements that n uses, one of them, when i shows it x; of a Byzantine node's the weakest that was asked for.
UsesAppend(n2, i2, mine, B2, x2) ==
  {[by |-> i2, mine |-> n2 \in stm.to, aud |-> stm.aud, rec |-> x2]
     : stm \in {stm \in publishedAppend :
                  /\ stm.by = i2
                  /\ stm.rec = x2
                  /\ n2 \in stm.to \/ (~mine /\ (n2 \in stm.aud \/ ANYONE \in stm.aud))
                  /\ Covers(stm.aud, B2)}}

\* The Appended statements that n uses, one of them, when i shows it x; of a Byzantine node's the weakest that was asked for.
UsesAppended(n2, i2, mine, B2, x2) ==
  {[by |-> i2, mine |-> n2 \in stm.to, aud |-> stm.aud, rec |-> x2]
     : stm \in {stm \in publishedAppended :
                  /\ stm.by = i2
                  /\ stm.rec = x2
                  /\ n2 \in stm.to \/ (~mine /\ (n2 \in stm.aud \/ ANYONE \in stm.aud))
                  /\ Covers(stm.aud, B2)}}

\* The Forward statements that n uses, one of them, when i shows it x; of a Byzantine node's the weakest that was asked for.
UsesForward(n2, i2, mine, B2, x2) ==
  {[by |-> i2, mine |-> n2 \in stm.to, aud |-> stm.aud, rec |-> x2]
     : stm \in {stm \in publishedForward :
                  /\ stm.by = i2
                  /\ stm.rec = x2
                  /\ n2 \in stm.to \/ (~mine /\ (n2 \in stm.aud \/ ANYONE \in stm.aud))
                  /\ Covers(stm.aud, B2)}}

\* The Install statements that n uses, one of them, when i shows it x; of a Byzantine node's the weakest that was asked for.
UsesInstall(n2, i2, mine, B2, x2) ==
  {[by |-> i2, mine |-> n2 \in stm.to, aud |-> stm.aud, rec |-> x2]
     : stm \in {stm \in publishedInstall :
                  /\ stm.by = i2
                  /\ stm.rec = x2
                  /\ n2 \in stm.to \/ (~mine /\ (n2 \in stm.aud \/ ANYONE \in stm.aud))
                  /\ Covers(stm.aud, B2)}}

\* The PreVote statements that n uses, one of them, when i shows it x; of a Byzantine node's the weakest that was asked for.
UsesPreVote(n2, i2, mine, B2, x2) ==
  {[by |-> i2, mine |-> n2 \in stm.to, aud |-> stm.aud, rec |-> x2]
     : stm \in {stm \in publishedPreVote :
                  /\ stm.by = i2
                  /\ stm.rec = x2
                  /\ n2 \in stm.to \/ (~mine /\ (n2 \in stm.aud \/ ANYONE \in stm.aud))
                  /\ Covers(stm.aud, B2)}}

\* The Probe statements that n uses, one of them, when i shows it x; of a Byzantine node's the weakest that was asked for.
UsesProbe(n2, i2, mine, B2, x2) ==
  {[by |-> i2, mine |-> n2 \in stm.to, aud |-> stm.aud, rec |-> x2]
     : stm \in {stm \in publishedProbe :
                  /\ stm.by = i2
                  /\ stm.rec = x2
                  /\ n2 \in stm.to \/ (~mine /\ (n2 \in stm.aud \/ ANYONE \in stm.aud))
                  /\ Covers(stm.aud, B2)}}

\* The ReadIndex statements that n uses, one of them, when i shows it x; of a Byzantine node's the weakest that was asked for.
UsesReadIndex(n2, i2, mine, B2, x2) ==
  {[by |-> i2, mine |-> n2 \in stm.to, aud |-> stm.aud, rec |-> x2]
     : stm \in {stm \in publishedReadIndex :
                  /\ stm.by = i2
                  /\ stm.rec = x2
                  /\ n2 \in stm.to \/ (~mine /\ (n2 \in stm.aud \/ ANYONE \in stm.aud))
                  /\ Covers(stm.aud, B2)}}

\* The Reply statements that n uses, one of them, when i shows it x; of a Byzantine node's the weakest that was asked for.
UsesReply(n2, i2, mine, B2, x2) ==
  {[by |-> i2, mine |-> n2 \in stm.to, aud |-> stm.aud, rec |-> x2]
     : stm \in {stm \in publishedReply :
                  /\ stm.by = i2
                  /\ stm.rec = x2
                  /\ n2 \in stm.to \/ (~mine /\ (n2 \in stm.aud \/ ANYONE \in stm.aud))
                  /\ Covers(stm.aud, B2)}}

\* The Request statements that n uses, one of them, when i shows it x; of a Byzantine node's the weakest that was asked for.
UsesRequest(n2, i2, mine, B2, x2) ==
  {[by |-> i2, mine |-> n2 \in stm.to, aud |-> stm.aud, rec |-> x2]
     : stm \in {stm \in publishedRequest :
                  /\ stm.by = i2
                  /\ stm.rec = x2
                  /\ n2 \in stm.to \/ (~mine /\ (n2 \in stm.aud \/ ANYONE \in stm.aud))
                  /\ Covers(stm.aud, B2)}}

\* The RequestPreVote statements that n uses, one of them, when i shows it x; of a Byzantine node's the weakest that was asked for.
UsesRequestPreVote(n2, i2, mine, B2, x2) ==
  {[by |-> i2, mine |-> n2 \in stm.to, aud |-> stm.aud, rec |-> x2]
     : stm \in {stm \in publishedRequestPreVote :
                  /\ stm.by = i2
                  /\ stm.rec = x2
                  /\ n2 \in stm.to \/ (~mine /\ (n2 \in stm.aud \/ ANYONE \in stm.aud))
                  /\ Covers(stm.aud, B2)}}

\* The RequestVote statements that n uses, one of them, when i shows it x; of a Byzantine node's the weakest that was asked for.
UsesRequestVote(n2, i2, mine, B2, x2) ==
  {[by |-> i2, mine |-> n2 \in stm.to, aud |-> stm.aud, rec |-> x2]
     : stm \in {stm \in publishedRequestVote :
                  /\ stm.by = i2
                  /\ stm.rec = x2
                  /\ n2 \in stm.to \/ (~mine /\ (n2 \in stm.aud \/ ANYONE \in stm.aud))
                  /\ Covers(stm.aud, B2)}}

\* The TimeoutNow statements that n uses, one of them, when i shows it x; of a Byzantine node's the weakest that was asked for.
UsesTimeoutNow(n2, i2, mine, B2, x2) ==
  {[by |-> i2, mine |-> n2 \in stm.to, aud |-> stm.aud, rec |-> x2]
     : stm \in {stm \in publishedTimeoutNow :
                  /\ stm.by = i2
                  /\ stm.rec = x2
                  /\ n2 \in stm.to \/ (~mine /\ (n2 \in stm.aud \/ ANYONE \in stm.aud))
                  /\ Covers(stm.aud, B2)}}

\* The Vote statements that n uses, one of them, when i shows it x; of a Byzantine node's the weakest that was asked for.
UsesVote(n2, i2, mine, B2, x2) ==
  {[by |-> i2, mine |-> n2 \in stm.to, aud |-> stm.aud, rec |-> x2]
     : stm \in {stm \in publishedVote :
                  /\ stm.by = i2
                  /\ stm.rec = x2
                  /\ n2 \in stm.to \/ (~mine /\ (n2 \in stm.aud \/ ANYONE \in stm.aud))
                  /\ Covers(stm.aud, B2)}}

\* The Witness statements that n uses, one of them, when i shows it x; of a Byzantine node's the weakest that was asked for.
UsesWitness(n2, i2, mine, B2, x2) ==
  {[by |-> i2, mine |-> n2 \in stm.to, aud |-> stm.aud, rec |-> x2]
     : stm \in {stm \in publishedWitness :
                  /\ stm.by = i2
                  /\ stm.rec = x2
                  /\ n2 \in stm.to \/ (~mine /\ (n2 \in stm.aud \/ ANYONE \in stm.aud))
                  /\ Covers(stm.aud, B2)}}

------------------------------------------------------------------------------
\* The application.

\* EXTERN Result execute: what a call may answer
execute(given, calls, c, op) ==  \* RaftService2.mommie:36
  IF externs = "free"
  THEN {<<"execute", calls, <<c, op>>>>}
  ELSE IF <<calls, <<c, op>>>> \in DOMAIN given
       THEN {given[<<calls, <<c, op>>>>]}
       ELSE {Result1, Result2}

\* EXTERN READS AppState snapshot
snapshot(calls) == <<"snapshot", calls, <<>>>>  \* RaftService2.mommie:37

\* EXTERN RESTORES restore: the history afterwards
restore(s) ==  \* RaftService2.mommie:38
  IF s \in {junkAppState, AppState1, AppState2}
  THEN <<<<"restore", <<s>>>>>>
  ELSE IF s[1] \in {"snapshot"} THEN s[2] ELSE <<<<"restore", <<s>>>>>>

executeAnswered(given, asked2, answer) ==
  IF externs = "free" THEN given ELSE (asked2 :> answer) @@ given

------------------------------------------------------------------------------
\* The first state.

Init ==
  /\ externs \in Interpretations
  /\ executeAnswers = <<>>
  /\ Client_reserved = [self \in C |-> 0]
  /\ Client_recovered = [self \in C |-> FALSE]
  /\ issued = [self \in C |-> 0]
  /\ completed = [self \in C |-> 0]
  /\ open = [self \in C |-> <<>>]
  /\ server = [self \in C |-> <<>>]
  /\ asked = [self \in C |-> <<>>]
  /\ started_Client = [self \in C |-> FALSE]
  /\ calls_submit = [self \in C |-> 0]
  /\ fired_Broadcast = [self \in C |-> {}]
  /\ knownReply = [self \in C |-> {}]
  /\ term = [self \in R |-> 0]
  /\ voted = [self \in R |-> FALSE]
  /\ round = [self \in R |-> 0]
  /\ stored = [self \in R |-> <<>>]
  /\ base = [self \in R |-> 0]
  /\ baseTerm = [self \in R |-> 0]
  /\ matched = [self \in R |-> 0]
  /\ image = [self \in R |-> <<>>]
  /\ Replica_reserved = [self \in R |-> 0]
  /\ Replica_recovered = [self \in R |-> FALSE]
  /\ status = [self \in R |-> "Leaderless"]
  /\ followed = [self \in R |-> <<>>]
  /\ beat = [self \in R |-> 0]
  /\ backed = [self \in R |-> 0]
  /\ backoff = [self \in R |-> 0]
  /\ polled = [self \in R |-> [p \in R |-> 0]]
  /\ log = [self \in R |-> <<>>]
  /\ applied = [self \in R |-> 0]
  /\ last = [self \in R |-> [c \in C |-> 0]]
  /\ answers = [self \in R |-> <<>>]
  /\ settled = [self \in R |-> [c \in C |-> 0]]
  /\ seen = [self \in R |-> <<>>]
  /\ sent = [self \in R |-> <<>>]
  /\ acked = [self \in R |-> <<>>]
  /\ assigned = [self \in R |-> [c \in C |-> 0]]
  /\ resumeAt = [self \in R |-> 0]
  /\ seeksSuccessor = [self \in R |-> FALSE]
  /\ asking = [self \in R |-> 0]
  /\ confirmed = [self \in R |-> 0]
  /\ probed = [self \in R |-> [p \in R |-> 0]]
  /\ committed = [self \in R |-> <<>>]
  /\ executed = [self \in R |-> <<>>]
  /\ started_Replica = [self \in R |-> FALSE]
  /\ history = [self \in R |-> <<>>]
  /\ calls_read = [self \in R |-> 0]
  /\ calls_transfer = [self \in R |-> 0]
  /\ calls_checkpoint = [self \in R |-> 0]
  /\ fired_Timeout = [self \in R |-> {}]
  /\ fired_GrantPreVote = [self \in R |-> {}]
  /\ fired_Campaign = [self \in R |-> {}]
  /\ fired_GrantVote = [self \in R |-> {}]
  /\ fired_Lead = [self \in R |-> {}]
  /\ fired_Nominate = [self \in R |-> {}]
  /\ fired_TakeOver = [self \in R |-> {}]
  /\ fired_Follow = [self \in R |-> {}]
  /\ fired_Track = [self \in R |-> {}]
  /\ fired_Assign = [self \in R |-> {}]
  /\ fired_AssignForwarded = [self \in R |-> {}]
  /\ fired_Replicate = [self \in R |-> {}]
  /\ fired_Store = [self \in R |-> {}]
  /\ fired_SendSnapshot = [self \in R |-> {}]
  /\ fired_Extend = [self \in R |-> {}]
  /\ fired_InstallSnapshot = [self \in R |-> {}]
  /\ fired_Advance = [self \in R |-> {}]
  /\ fired_Commit = [self \in R |-> {}]
  /\ fired_Compact = [self \in R |-> {}]
  /\ fired_Relay = [self \in R |-> {}]
  /\ fired_Answer = [self \in R |-> {}]
  /\ fired_Settle = [self \in R |-> {}]
  /\ fired_Attest = [self \in R |-> {}]
  /\ knownRequest = [self \in R |-> {}]
  /\ knownForward = [self \in R |-> {}]
  /\ knownRequestPreVote = [self \in R |-> {}]
  /\ knownPreVote = [self \in R |-> {}]
  /\ knownRequestVote = [self \in R |-> {}]
  /\ knownVote = [self \in R |-> {}]
  /\ knownTimeoutNow = [self \in R |-> {}]
  /\ knownHeartbeat = [self \in R |-> {}]
  /\ knownAlive = [self \in R |-> {}]
  /\ knownAppend = [self \in R |-> {}]
  /\ knownInstall = [self \in R |-> {}]
  /\ knownAppended = [self \in R |-> {}]
  /\ knownProbe = [self \in R |-> {}]
  /\ knownWitness = [self \in R |-> {}]
  /\ knownReadIndex = [self \in R |-> {}]
  /\ retiredRequest = {}
  /\ retiredReply = {}
  /\ retiredForward = {}
  /\ retiredRequestPreVote = {}
  /\ retiredPreVote = {}
  /\ retiredRequestVote = {}
  /\ retiredVote = {}
  /\ retiredTimeoutNow = {}
  /\ retiredHeartbeat = {}
  /\ retiredAlive = {}
  /\ retiredAppend = {}
  /\ retiredInstall = {}
  /\ retiredAppended = {}
  /\ retiredProbe = {}
  /\ retiredWitness = {}
  /\ retiredReadIndex = {}
  /\ restarts = 0
  /\ publishedRequest = {}
  /\ publishedReply = {}
  /\ publishedForward = {}
  /\ publishedRequestPreVote = {}
  /\ publishedPreVote = {}
  /\ publishedRequestVote = {}
  /\ publishedVote = {}
  /\ publishedTimeoutNow = {}
  /\ publishedHeartbeat = {}
  /\ publishedAlive = {}
  /\ publishedAppend = {}
  /\ publishedInstall = {}
  /\ publishedAppended = {}
  /\ publishedProbe = {}
  /\ publishedWitness = {}
  /\ publishedReadIndex = {}
  /\ mayCrash \in CrashPlacements
  /\ crashed = {}
  /\ stage \in (IF TRUE THEN {1} ELSE {})

------------------------------------------------------------------------------
\* START.

\* The next stage of SCENARIO restarted, if its EXPECTs hold.
Advance_ == stage' = (IF stage \in {0, 23} THEN 0 ELSE stage + 1)

------------------------------------------------------------------------------
\* NODE Client

StartClient(self) ==  \* RaftService2.mommie:71
  /\ (stage = 0 \/ <<stage, self>> \in {<<1, c1>>}) = TRUE
  /\ self \notin crashed
  /\ ~started_Client[self]
  /\ started_Client' = [started_Client EXCEPT ![self] = TRUE]
  /\ Client_reserved' = [Client_reserved EXCEPT ![self] = @ + span]
  /\ Client_recovered' = [Client_recovered EXCEPT ![self] = TRUE]
  /\ issued' = [issued EXCEPT ![self] = Max({@, Client_reserved[self]})]
  /\ completed' = [completed EXCEPT ![self] = Max({@, Client_reserved[self]})]
  /\ UNCHANGED <<externs, executeAnswers, open, server, asked, calls_submit, fired_Broadcast,
                 knownReply, term, voted, round, stored, base, baseTerm, matched, image,
                 Replica_reserved, Replica_recovered, status, followed, beat, backed, backoff,
                 polled, log, applied, last, answers, settled, seen, sent, acked, assigned,
                 resumeAt, seeksSuccessor, asking, confirmed, probed, committed, executed,
                 started_Replica, history, calls_read, calls_transfer, calls_checkpoint,
                 fired_Timeout, fired_GrantPreVote, fired_Campaign, fired_GrantVote, fired_Lead,
                 fired_Nominate, fired_TakeOver, fired_Follow, fired_Track, fired_Assign,
                 fired_AssignForwarded, fired_Replicate, fired_Store, fired_SendSnapshot,
                 fired_Extend, fired_InstallSnapshot, fired_Advance, fired_Commit, fired_Compact,
                 fired_Relay, fired_Answer, fired_Settle, fired_Attest, knownRequest, knownForward,
                 knownRequestPreVote, knownPreVote, knownRequestVote, knownVote, knownTimeoutNow,
                 knownHeartbeat, knownAlive, knownAppend, knownInstall, knownAppended, knownProbe,
                 knownWitness, knownReadIndex, retiredRequest, retiredReply, retiredForward,
                 retiredRequestPreVote, retiredPreVote, retiredRequestVote, retiredVote,
                 retiredTimeoutNow, retiredHeartbeat, retiredAlive, retiredAppend, retiredInstall,
                 retiredAppended, retiredProbe, retiredWitness, retiredReadIndex, restarts,
                 publishedRequest, publishedReply, publishedForward, publishedRequestPreVote,
                 publishedPreVote, publishedRequestVote, publishedVote, publishedTimeoutNow,
                 publishedHeartbeat, publishedAlive, publishedAppend, publishedInstall,
                 publishedAppended, publishedProbe, publishedWitness, publishedReadIndex, mayCrash,
                 crashed>>
  /\ Advance_

Submit(self) ==  \* RaftService2.mommie:92
  /\ (stage = 0 \/ <<stage, self>> \in {<<16, c1>>}) = TRUE
  /\ self \notin crashed
  /\ started_Client[self]
  /\ calls_submit[self] < AtMost_submit
  /\ Client_recovered[self]
  /\ completed[self] = issued[self]
  /\ \E op \in Op :
       /\ (stage = 16 /\ self = c1) => op = a
       /\ LET issued1 == issued[self] + 1
              taken == issued1 > Client_reserved[self]
              taken2 == server[self] = <<>>
          IN  /\ calls_submit' = [calls_submit EXCEPT ![self] = @ + 1]
              /\ Client_reserved' = [Client_reserved EXCEPT ![self] = IF taken THEN @ + span ELSE @]
              /\ issued' = [issued EXCEPT ![self] = issued1]
              /\ open' = [open EXCEPT ![self] = <<op>>]
              /\ asked' = [asked EXCEPT ![self] = (issued1 :> op) @@ @]
              /\ publishedRequest' = (IF taken2
                                      THEN publishedRequest
                                           \cup {[by |-> self,
                                                  to |-> R,
                                                  aud |-> {},
                                                  rec |-> [client |-> self,
                                                           stamp |-> issued1,
                                                           op |-> op]]}
                                      ELSE publishedRequest
                                           \cup {[by |-> self,
                                                  to |-> {server[self][1]},
                                                  aud |-> {},
                                                  rec |-> [client |-> self,
                                                           stamp |-> issued1,
                                                           op |-> op]]})
              /\ retiredRequest' = (IF taken2
                                    THEN Republished(retiredRequest,
                                                     [by |-> self,
                                                      to |-> R,
                                                      aud |-> {},
                                                      rec |-> [client |-> self,
                                                               stamp |-> issued1,
                                                               op |-> op]])
                                    ELSE Republished(retiredRequest,
                                                     [by |-> self,
                                                      to |-> {server[self][1]},
                                                      aud |-> {},
                                                      rec |-> [client |-> self,
                                                               stamp |-> issued1,
                                                               op |-> op]]))
              /\ UNCHANGED <<externs, executeAnswers, Client_recovered, completed, server,
                             started_Client, fired_Broadcast, knownReply, term, voted, round,
                             stored, base, baseTerm, matched, image, Replica_reserved,
                             Replica_recovered, status, followed, beat, backed, backoff, polled,
                             log, applied, last, answers, settled, seen, sent, acked, assigned,
                             resumeAt, seeksSuccessor, asking, confirmed, probed, committed,
                             executed, started_Replica, history, calls_read, calls_transfer,
                             calls_checkpoint, fired_Timeout, fired_GrantPreVote, fired_Campaign,
                             fired_GrantVote, fired_Lead, fired_Nominate, fired_TakeOver,
                             fired_Follow, fired_Track, fired_Assign, fired_AssignForwarded,
                             fired_Replicate, fired_Store, fired_SendSnapshot, fired_Extend,
                             fired_InstallSnapshot, fired_Advance, fired_Commit, fired_Compact,
                             fired_Relay, fired_Answer, fired_Settle, fired_Attest, knownRequest,
                             knownForward, knownRequestPreVote, knownPreVote, knownRequestVote,
                             knownVote, knownTimeoutNow, knownHeartbeat, knownAlive, knownAppend,
                             knownInstall, knownAppended, knownProbe, knownWitness, knownReadIndex,
                             retiredReply, retiredForward, retiredRequestPreVote, retiredPreVote,
                             retiredRequestVote, retiredVote, retiredTimeoutNow, retiredHeartbeat,
                             retiredAlive, retiredAppend, retiredInstall, retiredAppended,
                             retiredProbe, retiredWitness, retiredReadIndex, restarts,
                             publishedReply, publishedForward, publishedRequestPreVote,
                             publishedPreVote, publishedRequestVote, publishedVote,
                             publishedTimeoutNow, publishedHeartbeat, publishedAlive,
                             publishedAppend, publishedInstall, publishedAppended, publishedProbe,
                             publishedWitness, publishedReadIndex, mayCrash, crashed>>
  /\ Advance_

Broadcast(self) ==  \* RaftService2.mommie:105
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
  /\ self \notin crashed
  /\ started_Client[self]
  /\ \E n \in {issued[self]} :
       /\ <<n>> \notin fired_Broadcast[self]
       /\ n > completed[self]
       /\ server[self] # <<>>
       /\ fired_Broadcast' = [fired_Broadcast EXCEPT ![self] = @ \cup {<<n>>}]
       /\ publishedRequest' = publishedRequest
                              \cup {[by |-> self,
                                     to |-> R \ {server[self][1]},
                                     aud |-> {},
                                     rec |-> [client |-> self, stamp |-> n, op |-> open[self][1]]]}
       /\ retiredRequest' = Republished(retiredRequest,
                                        [by |-> self,
                                         to |-> R \ {server[self][1]},
                                         aud |-> {},
                                         rec |-> [client |-> self,
                                                  stamp |-> n,
                                                  op |-> open[self][1]]])
       /\ UNCHANGED <<externs, executeAnswers, Client_reserved, Client_recovered, issued, completed,
                      open, server, asked, started_Client, calls_submit, knownReply, term, voted,
                      round, stored, base, baseTerm, matched, image, Replica_reserved,
                      Replica_recovered, status, followed, beat, backed, backoff, polled, log,
                      applied, last, answers, settled, seen, sent, acked, assigned, resumeAt,
                      seeksSuccessor, asking, confirmed, probed, committed, executed,
                      started_Replica, history, calls_read, calls_transfer, calls_checkpoint,
                      fired_Timeout, fired_GrantPreVote, fired_Campaign, fired_GrantVote,
                      fired_Lead, fired_Nominate, fired_TakeOver, fired_Follow, fired_Track,
                      fired_Assign, fired_AssignForwarded, fired_Replicate, fired_Store,
                      fired_SendSnapshot, fired_Extend, fired_InstallSnapshot, fired_Advance,
                      fired_Commit, fired_Compact, fired_Relay, fired_Answer, fired_Settle,
                      fired_Attest, knownRequest, knownForward, knownRequestPreVote, knownPreVote,
                      knownRequestVote, knownVote, knownTimeoutNow, knownHeartbeat, knownAlive,
                      knownAppend, knownInstall, knownAppended, knownProbe, knownWitness,
                      knownReadIndex, retiredReply, retiredForward, retiredRequestPreVote,
                      retiredPreVote, retiredRequestVote, retiredVote, retiredTimeoutNow,
                      retiredHeartbeat, retiredAlive, retiredAppend, retiredInstall,
                      retiredAppended, retiredProbe, retiredWitness, retiredReadIndex, restarts,
                      publishedReply, publishedForward, publishedRequestPreVote, publishedPreVote,
                      publishedRequestVote, publishedVote, publishedTimeoutNow, publishedHeartbeat,
                      publishedAlive, publishedAppend, publishedInstall, publishedAppended,
                      publishedProbe, publishedWitness, publishedReadIndex, mayCrash, crashed>>
  /\ Advance_

Accept(self) ==  \* RaftService2.mommie:111
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
  /\ self \notin crashed
  /\ started_Client[self]
  /\ \E l \in R :
       \E r \in SentReply(self, l) :
         \E used \in UsesReply(self, l, TRUE, {}, r) :
           LET heldReply == knownReply[self] \cup {used}
           IN  /\ r.stamp > completed[self]
               /\ r.stamp = issued[self]
               /\ open[self][1] = open[self][1]
               /\ LET completed1 == r.stamp
                      retiring ==
                        {stm2 \in publishedRequest :
                           stm2.by = self /\ stm2.by = self /\ stm2.rec.stamp <= completed1}
                  IN  /\ completed' = [completed EXCEPT ![self] = completed1]
                      /\ open' = [open EXCEPT ![self] = <<>>]
                      /\ server' = [server EXCEPT ![self] = <<l>>]
                      /\ retiredRequest' = retiredRequest
                                           \cup {[at |-> self, stm |-> stm] : stm \in retiring}
                      /\ knownReply' = [knownReply EXCEPT ![self] = heldReply]
                      /\ UNCHANGED <<externs, executeAnswers, Client_reserved, Client_recovered,
                                     issued, asked, started_Client, calls_submit, fired_Broadcast,
                                     term, voted, round, stored, base, baseTerm, matched, image,
                                     Replica_reserved, Replica_recovered, status, followed, beat,
                                     backed, backoff, polled, log, applied, last, answers, settled,
                                     seen, sent, acked, assigned, resumeAt, seeksSuccessor, asking,
                                     confirmed, probed, committed, executed, started_Replica,
                                     history, calls_read, calls_transfer, calls_checkpoint,
                                     fired_Timeout, fired_GrantPreVote, fired_Campaign,
                                     fired_GrantVote, fired_Lead, fired_Nominate, fired_TakeOver,
                                     fired_Follow, fired_Track, fired_Assign, fired_AssignForwarded,
                                     fired_Replicate, fired_Store, fired_SendSnapshot, fired_Extend,
                                     fired_InstallSnapshot, fired_Advance, fired_Commit,
                                     fired_Compact, fired_Relay, fired_Answer, fired_Settle,
                                     fired_Attest, knownRequest, knownForward, knownRequestPreVote,
                                     knownPreVote, knownRequestVote, knownVote, knownTimeoutNow,
                                     knownHeartbeat, knownAlive, knownAppend, knownInstall,
                                     knownAppended, knownProbe, knownWitness, knownReadIndex,
                                     retiredReply, retiredForward, retiredRequestPreVote,
                                     retiredPreVote, retiredRequestVote, retiredVote,
                                     retiredTimeoutNow, retiredHeartbeat, retiredAlive,
                                     retiredAppend, retiredInstall, retiredAppended, retiredProbe,
                                     retiredWitness, retiredReadIndex, restarts, publishedRequest,
                                     publishedReply, publishedForward, publishedRequestPreVote,
                                     publishedPreVote, publishedRequestVote, publishedVote,
                                     publishedTimeoutNow, publishedHeartbeat, publishedAlive,
                                     publishedAppend, publishedInstall, publishedAppended,
                                     publishedProbe, publishedWitness, publishedReadIndex, mayCrash,
                                     crashed>>
  /\ Advance_

------------------------------------------------------------------------------
\* NODE Replica

lastIndex(self) == base[self] + Len(log[self])  \* RaftService2.mommie:191

storedIndex(self) == base[self] + Len(stored[self])  \* RaftService2.mommie:192

imageIndex(self) ==  \* RaftService2.mommie:193
  IF image[self] = <<>> THEN 0 ELSE image[self][1].index

termAt(self, i) ==  \* RaftService2.mommie:194
  IF i = base[self] THEN baseTerm[self] ELSE log[self][i - base[self]].term

has(self, i, t) == i <= lastIndex(self) /\ termAt(self, i) = t  \* RaftService2.mommie:195

isUpToDate(self, i, t) ==  \* RaftService2.mommie:196
  t > termAt(self, lastIndex(self)) \/ (t = termAt(self, lastIndex(self)) /\ i >= lastIndex(self))

heardWithin(self, f, beats) ==  \* RaftService2.mommie:197
  Get(seen[self], f, 0) + beats >= beat[self]

isReplicated(self, i) ==  \* RaftService2.mommie:198
  /\ i <= storedIndex(self)
  /\ 1 + Cardinality({f \in DOMAIN acked[self] : acked[self][f] >= i}) >= majority

slowdown(self) == Max({1, backoff[self] * backoff[self]})  \* RaftService2.mommie:200

takesRequests(self) ==  \* RaftService2.mommie:201
  status[self] = "Leader" /\ beat[self] >= resumeAt[self]

\* While an Append is unacknowledged, only full batches follow it.
isDue(self, f, prev) ==  \* RaftService2.mommie:204
  /\ prev >= base[self]
  /\ prev < lastIndex(self)
  /\ \/ prev = acked[self][f]
     \/ prev + batch <= lastIndex(self) /\ prev + batch <= acked[self][f] + window

StartReplica(self) ==  \* RaftService2.mommie:124
  /\ (stage = 0 \/ <<stage, self>> \in {<<2, r1>>, <<3, r2>>, <<4, r3>>}) = TRUE
  /\ self \notin crashed
  /\ ~started_Replica[self]
  /\ LET taken == ~Replica_recovered[self]
         taken2 == image[self] # <<>>
         s == image[self][1]
     IN  /\ started_Replica' = [started_Replica EXCEPT ![self] = TRUE]
         /\ Replica_reserved' = [Replica_reserved EXCEPT ![self] = IF taken THEN @ + span ELSE @]
         /\ Replica_recovered' = [Replica_recovered EXCEPT ![self] = IF taken THEN TRUE ELSE @]
         /\ log' = [log EXCEPT ![self] = IF taken THEN stored[self] ELSE @]
         /\ applied' = [applied EXCEPT ![self] = IF taken
                                                 THEN IF taken2 THEN Max({@, s.index}) ELSE @
                                                 ELSE @]
         /\ last' = [last EXCEPT ![self] = IF taken
                                           THEN IF taken2
                                                THEN [c \in C |-> Max({@[c], s.last[c]})] @@ <<>>
                                                ELSE @
                                           ELSE @]
         /\ answers' = [answers EXCEPT ![self] = IF taken
                                                 THEN IF taken2 THEN s.answers ELSE @
                                                 ELSE @]
         /\ asking' = [asking EXCEPT ![self] = IF taken THEN Max({@, Replica_reserved[self]}) ELSE @]
         /\ confirmed' = [confirmed EXCEPT ![self] = IF taken
                                                     THEN Max({@, Replica_reserved[self]})
                                                     ELSE @]
         /\ history' = [history EXCEPT ![self] = IF taken
                                                 THEN IF taken2 THEN restore(s.app) ELSE @
                                                 ELSE @]
         /\ UNCHANGED <<externs, executeAnswers, Client_reserved, Client_recovered, issued,
                        completed, open, server, asked, started_Client, calls_submit,
                        fired_Broadcast, knownReply, term, voted, round, stored, base, baseTerm,
                        matched, image, status, followed, beat, backed, backoff, polled, settled,
                        seen, sent, acked, assigned, resumeAt, seeksSuccessor, probed, committed,
                        executed, calls_read, calls_transfer, calls_checkpoint, fired_Timeout,
                        fired_GrantPreVote, fired_Campaign, fired_GrantVote, fired_Lead,
                        fired_Nominate, fired_TakeOver, fired_Follow, fired_Track, fired_Assign,
                        fired_AssignForwarded, fired_Replicate, fired_Store, fired_SendSnapshot,
                        fired_Extend, fired_InstallSnapshot, fired_Advance, fired_Commit,
                        fired_Compact, fired_Relay, fired_Answer, fired_Settle, fired_Attest,
                        knownRequest, knownForward, knownRequestPreVote, knownPreVote,
                        knownRequestVote, knownVote, knownTimeoutNow, knownHeartbeat, knownAlive,
                        knownAppend, knownInstall, knownAppended, knownProbe, knownWitness,
                        knownReadIndex, retiredRequest, retiredReply, retiredForward,
                        retiredRequestPreVote, retiredPreVote, retiredRequestVote, retiredVote,
                        retiredTimeoutNow, retiredHeartbeat, retiredAlive, retiredAppend,
                        retiredInstall, retiredAppended, retiredProbe, retiredWitness,
                        retiredReadIndex, restarts, publishedRequest, publishedReply,
                        publishedForward, publishedRequestPreVote, publishedPreVote,
                        publishedRequestVote, publishedVote, publishedTimeoutNow,
                        publishedHeartbeat, publishedAlive, publishedAppend, publishedInstall,
                        publishedAppended, publishedProbe, publishedWitness, publishedReadIndex,
                        mayCrash, crashed>>
  /\ Advance_

\* Each heartbeat, Append, granted vote and round is another instance, and so restarts the timer.
Timeout(self) ==  \* RaftService2.mommie:334
  /\ (stage = 0 \/ <<stage, self>> \in {<<5, r1>>}) = TRUE
  /\ self \notin crashed
  /\ started_Replica[self]
  /\ Replica_recovered[self]
  /\ status[self] # "Leader"
  /\ term[self] < maxTerm
  /\ \E t \in {backed[self]} :
       \E n \in {IF backed[self] = term[self] THEN beat[self] + matched[self] ELSE 0} :
         \E k \in {round[self]} :
           /\ <<t, n, k>> \notin fired_Timeout[self]
           /\ k < maxRound
           /\ LET round1 == round[self] + 1
                  retiring ==
                    {stm2 \in publishedRequestPreVote :
                       /\ stm2.by = self \/ self \in stm2.to
                       /\ stm2.by = self
                       /\ stm2.rec.round < round1}
                  retiring2 ==
                    {stm5 \in publishedPreVote :
                       /\ stm5.by = self \/ self \in stm5.to
                       /\ self \in stm5.to
                       /\ stm5.rec.candidate = self
                       /\ stm5.rec.round < round1}
                  t_2 == term[self] + 1
                  taken2 == t_2 > term[self]
                  retiring3 ==
                    {stm8 \in publishedRequestVote :
                       (stm8.by = self \/ self \in stm8.to) /\ stm8.rec.term < t_2}
                  retiring4 ==
                    {stm11 \in publishedVote :
                       (stm11.by = self \/ self \in stm11.to) /\ stm11.rec.term < t_2}
                  retiring5 ==
                    {stm14 \in publishedTimeoutNow :
                       (stm14.by = self \/ self \in stm14.to) /\ stm14.rec.term < t_2}
                  retiring6 ==
                    {stm17 \in publishedHeartbeat :
                       /\ \/ stm17.by = self
                          \/ /\ self \in stm17.to
                             /\ [by |-> stm17.by,
                                 mine |-> TRUE,
                                 aud |-> stm17.aud,
                                 rec |-> stm17.rec]
                                \in knownHeartbeat[self]
                       /\ stm17.rec.term < t_2}
                  retiring7 ==
                    {stm20 \in publishedAlive :
                       (stm20.by = self \/ self \in stm20.to) /\ stm20.rec.term < t_2}
                  retiring8 ==
                    {stm23 \in publishedForward :
                       (stm23.by = self \/ self \in stm23.to) /\ stm23.rec.term < t_2}
                  retiring9 ==
                    {stm26 \in publishedAppend :
                       (stm26.by = self \/ self \in stm26.to) /\ stm26.rec.term < t_2}
                  retiring10 ==
                    {stm29 \in publishedInstall :
                       (stm29.by = self \/ self \in stm29.to) /\ stm29.rec.term < t_2}
                  retiring11 ==
                    {stm32 \in publishedAppended :
                       (stm32.by = self \/ self \in stm32.to) /\ stm32.rec.term < t_2}
                  retiring12 ==
                    {stm35 \in publishedWitness :
                       (stm35.by = self \/ self \in stm35.to) /\ stm35.rec.term < t_2}
                  retiring13 ==
                    {stm38 \in publishedReadIndex :
                       (stm38.by = self \/ self \in stm38.to) /\ stm38.rec.term < t_2}
                  term1 == IF taken2 THEN t_2 ELSE term[self]
                  taken3 == term1 > backed[self]
                  log1 == IF taken2 THEN stored[self] ELSE log[self]
              IN  /\ fired_Timeout' = [fired_Timeout EXCEPT ![self] = @ \cup {<<t, n, k>>}]
                  /\ term' = [term EXCEPT ![self] = IF preVote THEN @ ELSE term1]
                  /\ voted' = [voted EXCEPT ![self] = IF preVote THEN @ ELSE TRUE]
                  /\ round' = [round EXCEPT ![self] = IF preVote THEN round1 ELSE @]
                  /\ matched' = [matched EXCEPT ![self] = IF preVote
                                                          THEN @
                                                          ELSE IF taken2 THEN applied[self] ELSE @]
                  /\ status' = [status EXCEPT ![self] = IF preVote
                                                        THEN "PreCandidate"
                                                        ELSE "Candidate"]
                  /\ followed' = [followed EXCEPT ![self] = IF preVote
                                                            THEN <<>>
                                                            ELSE IF taken2 THEN <<>> ELSE @]
                  /\ beat' = [beat EXCEPT ![self] = IF preVote THEN @ ELSE IF taken2 THEN 0 ELSE @]
                  /\ backed' = [backed EXCEPT ![self] = IF preVote
                                                        THEN @
                                                        ELSE IF taken3 THEN term1 ELSE @]
                  /\ backoff' = [backoff EXCEPT ![self] = IF preVote
                                                          THEN @
                                                          ELSE IF taken3
                                                               THEN Min({@ + 1, maxBackoff})
                                                               ELSE @]
                  /\ log' = [log EXCEPT ![self] = IF preVote THEN @ ELSE log1]
                  /\ seen' = [seen EXCEPT ![self] = IF preVote
                                                    THEN @
                                                    ELSE IF taken2 THEN <<>> ELSE @]
                  /\ sent' = [sent EXCEPT ![self] = IF preVote
                                                    THEN @
                                                    ELSE IF taken2 THEN <<>> ELSE @]
                  /\ acked' = [acked EXCEPT ![self] = IF preVote
                                                      THEN @
                                                      ELSE IF taken2 THEN <<>> ELSE @]
                  /\ resumeAt' = [resumeAt EXCEPT ![self] = IF preVote
                                                            THEN @
                                                            ELSE IF taken2 THEN 0 ELSE @]
                  /\ seeksSuccessor' = [seeksSuccessor EXCEPT ![self] = IF preVote
                                                                        THEN @
                                                                        ELSE IF taken2
                                                                             THEN FALSE
                                                                             ELSE @]
                  /\ knownAlive' = (IF preVote
                                    THEN knownAlive
                                    ELSE IF taken2
                                         THEN [knownAlive EXCEPT ![self] = {stm21 \in @ :
                                                                              ~(stm21.rec.term < t_2)}]
                                         ELSE knownAlive)
                  /\ knownAppend' = (IF preVote
                                     THEN knownAppend
                                     ELSE IF taken2
                                          THEN [knownAppend EXCEPT ![self] = {stm27 \in @ :
                                                                                ~(stm27.rec.term
                                                                                  < t_2)}]
                                          ELSE knownAppend)
                  /\ knownAppended' = (IF preVote
                                       THEN knownAppended
                                       ELSE IF taken2
                                            THEN [knownAppended EXCEPT ![self] = {stm33 \in @ :
                                                                                    ~(stm33.rec.term
                                                                                      < t_2)}]
                                            ELSE knownAppended)
                  /\ knownForward' = (IF preVote
                                      THEN knownForward
                                      ELSE IF taken2
                                           THEN [knownForward EXCEPT ![self] = {stm24 \in @ :
                                                                                  ~(stm24.rec.term
                                                                                    < t_2)}]
                                           ELSE knownForward)
                  /\ knownHeartbeat' = (IF preVote
                                        THEN knownHeartbeat
                                        ELSE IF taken2
                                             THEN [knownHeartbeat EXCEPT ![self] = {stm18 \in @ :
                                                                                      ~(stm18.rec.term
                                                                                        < t_2)}]
                                             ELSE knownHeartbeat)
                  /\ knownInstall' = (IF preVote
                                      THEN knownInstall
                                      ELSE IF taken2
                                           THEN [knownInstall EXCEPT ![self] = {stm30 \in @ :
                                                                                  ~(stm30.rec.term
                                                                                    < t_2)}]
                                           ELSE knownInstall)
                  /\ knownPreVote' = (IF preVote
                                      THEN [knownPreVote EXCEPT ![self] = {stm6 \in @ :
                                                                             ~(/\ stm6.mine
                                                                               /\ stm6.rec.candidate = self
                                                                               /\ stm6.rec.round
                                                                                  < round1)}]
                                      ELSE knownPreVote)
                  /\ knownReadIndex' = (IF preVote
                                        THEN knownReadIndex
                                        ELSE IF taken2
                                             THEN [knownReadIndex EXCEPT ![self] = {stm39 \in @ :
                                                                                      ~(stm39.rec.term
                                                                                        < t_2)}]
                                             ELSE knownReadIndex)
                  /\ knownRequestPreVote' = (IF preVote
                                             THEN [knownRequestPreVote EXCEPT ![self] = {stm3 \in @ :
                                                                                           ~(/\ stm3.by = self
                                                                                             /\ stm3.rec.round
                                                                                                < round1)}]
                                             ELSE knownRequestPreVote)
                  /\ knownRequestVote' = (IF preVote
                                          THEN knownRequestVote
                                          ELSE IF taken2
                                               THEN [knownRequestVote EXCEPT ![self] = {stm9 \in @ :
                                                                                          ~(stm9.rec.term
                                                                                            < t_2)}]
                                               ELSE knownRequestVote)
                  /\ knownTimeoutNow' = (IF preVote
                                         THEN knownTimeoutNow
                                         ELSE IF taken2
                                              THEN [knownTimeoutNow EXCEPT ![self] = {stm15 \in @ :
                                                                                        ~(stm15.rec.term
                                                                                          < t_2)}]
                                              ELSE knownTimeoutNow)
                  /\ knownVote' = (IF preVote
                                   THEN knownVote
                                   ELSE IF taken2
                                        THEN [knownVote EXCEPT ![self] = {stm12 \in @ :
                                                                            ~(stm12.rec.term < t_2)}]
                                        ELSE knownVote)
                  /\ knownWitness' = (IF preVote
                                      THEN knownWitness
                                      ELSE IF taken2
                                           THEN [knownWitness EXCEPT ![self] = {stm36 \in @ :
                                                                                  ~(stm36.rec.term
                                                                                    < t_2)}]
                                           ELSE knownWitness)
                  /\ publishedPreVote' = (IF preVote
                                          THEN publishedPreVote
                                               \cup {[by |-> self,
                                                      to |-> {self},
                                                      aud |-> {},
                                                      rec |-> [candidate |-> self, round |-> round1]]}
                                          ELSE publishedPreVote)
                  /\ publishedRequestPreVote' = (IF preVote
                                                 THEN publishedRequestPreVote
                                                      \cup {[by |-> self,
                                                             to |-> R \ {self},
                                                             aud |-> {},
                                                             rec |-> [term |-> term[self],
                                                                      round |-> round1,
                                                                      lastIndex |-> lastIndex(self),
                                                                      lastTerm |-> termAt(self,
                                                                                          lastIndex(self))]]}
                                                 ELSE publishedRequestPreVote)
                  /\ publishedRequestVote' = (IF preVote
                                              THEN publishedRequestVote
                                              ELSE publishedRequestVote
                                                   \cup {[by |-> self,
                                                          to |-> R \ {self},
                                                          aud |-> {},
                                                          rec |-> [term |-> term1,
                                                                   lastIndex |-> base[self]
                                                                                 + Len(log1),
                                                                   lastTerm |-> LET i2 ==
                                                                                      base[self]
                                                                                      + Len(log1)
                                                                                IN  IF i2 = base[self]
                                                                                    THEN baseTerm[self]
                                                                                    ELSE log1[i2
                                                                                              - base[self]].term]]})
                  /\ publishedVote' = (IF preVote
                                       THEN publishedVote
                                       ELSE publishedVote
                                            \cup {[by |-> self,
                                                   to |-> {self},
                                                   aud |-> {},
                                                   rec |-> [term |-> term1]]})
                  /\ retiredAlive' = (IF preVote
                                      THEN retiredAlive
                                      ELSE IF taken2
                                           THEN retiredAlive
                                                \cup {[at |-> self, stm |-> stm19]
                                                        : stm19 \in retiring7}
                                           ELSE retiredAlive)
                  /\ retiredAppend' = (IF preVote
                                       THEN retiredAppend
                                       ELSE IF taken2
                                            THEN retiredAppend
                                                 \cup {[at |-> self, stm |-> stm25]
                                                         : stm25 \in retiring9}
                                            ELSE retiredAppend)
                  /\ retiredAppended' = (IF preVote
                                         THEN retiredAppended
                                         ELSE IF taken2
                                              THEN retiredAppended
                                                   \cup {[at |-> self, stm |-> stm31]
                                                           : stm31 \in retiring11}
                                              ELSE retiredAppended)
                  /\ retiredForward' = (IF preVote
                                        THEN retiredForward
                                        ELSE IF taken2
                                             THEN retiredForward
                                                  \cup {[at |-> self, stm |-> stm22]
                                                          : stm22 \in retiring8}
                                             ELSE retiredForward)
                  /\ retiredHeartbeat' = (IF preVote
                                          THEN retiredHeartbeat
                                          ELSE IF taken2
                                               THEN retiredHeartbeat
                                                    \cup {[at |-> self, stm |-> stm16]
                                                            : stm16 \in retiring6}
                                               ELSE retiredHeartbeat)
                  /\ retiredInstall' = (IF preVote
                                        THEN retiredInstall
                                        ELSE IF taken2
                                             THEN retiredInstall
                                                  \cup {[at |-> self, stm |-> stm28]
                                                          : stm28 \in retiring10}
                                             ELSE retiredInstall)
                  /\ retiredPreVote' = (IF preVote
                                        THEN Republished(retiredPreVote,
                                                         [by |-> self,
                                                          to |-> {self},
                                                          aud |-> {},
                                                          rec |-> [candidate |-> self,
                                                                   round |-> round1]])
                                             \cup {[at |-> self, stm |-> stm4] : stm4 \in retiring2}
                                        ELSE retiredPreVote)
                  /\ retiredReadIndex' = (IF preVote
                                          THEN retiredReadIndex
                                          ELSE IF taken2
                                               THEN retiredReadIndex
                                                    \cup {[at |-> self, stm |-> stm37]
                                                            : stm37 \in retiring13}
                                               ELSE retiredReadIndex)
                  /\ retiredRequestPreVote' = (IF preVote
                                               THEN Republished(retiredRequestPreVote,
                                                                [by |-> self,
                                                                 to |-> R \ {self},
                                                                 aud |-> {},
                                                                 rec |-> [term |-> term[self],
                                                                          round |-> round1,
                                                                          lastIndex |-> lastIndex(self),
                                                                          lastTerm |-> termAt(self,
                                                                                              lastIndex(self))]])
                                                    \cup {[at |-> self, stm |-> stm]
                                                            : stm \in retiring}
                                               ELSE retiredRequestPreVote)
                  /\ retiredRequestVote' = (IF preVote
                                            THEN retiredRequestVote
                                            ELSE Republished(IF taken2
                                                             THEN retiredRequestVote
                                                                  \cup {[at |-> self, stm |-> stm7]
                                                                          : stm7 \in retiring3}
                                                             ELSE retiredRequestVote,
                                                             [by |-> self,
                                                              to |-> R \ {self},
                                                              aud |-> {},
                                                              rec |-> [term |-> term1,
                                                                       lastIndex |-> base[self]
                                                                                     + Len(log1),
                                                                       lastTerm |-> LET i2 ==
                                                                                          base[self]
                                                                                          + Len(log1)
                                                                                    IN  IF i2 = base[self]
                                                                                        THEN baseTerm[self]
                                                                                        ELSE log1[i2
                                                                                                  - base[self]].term]]))
                  /\ retiredTimeoutNow' = (IF preVote
                                           THEN retiredTimeoutNow
                                           ELSE IF taken2
                                                THEN retiredTimeoutNow
                                                     \cup {[at |-> self, stm |-> stm13]
                                                             : stm13 \in retiring5}
                                                ELSE retiredTimeoutNow)
                  /\ retiredVote' = (IF preVote
                                     THEN retiredVote
                                     ELSE Republished(IF taken2
                                                      THEN retiredVote
                                                           \cup {[at |-> self, stm |-> stm10]
                                                                   : stm10 \in retiring4}
                                                      ELSE retiredVote,
                                                      [by |-> self,
                                                       to |-> {self},
                                                       aud |-> {},
                                                       rec |-> [term |-> term1]]))
                  /\ retiredWitness' = (IF preVote
                                        THEN retiredWitness
                                        ELSE IF taken2
                                             THEN retiredWitness
                                                  \cup {[at |-> self, stm |-> stm34]
                                                          : stm34 \in retiring12}
                                             ELSE retiredWitness)
                  /\ UNCHANGED <<externs, executeAnswers, Client_reserved, Client_recovered, issued,
                                 completed, open, server, asked, started_Client, calls_submit,
                                 fired_Broadcast, knownReply, stored, base, baseTerm, image,
                                 Replica_reserved, Replica_recovered, polled, applied, last,
                                 answers, settled, assigned, asking, confirmed, probed, committed,
                                 executed, started_Replica, history, calls_read, calls_transfer,
                                 calls_checkpoint, fired_GrantPreVote, fired_Campaign,
                                 fired_GrantVote, fired_Lead, fired_Nominate, fired_TakeOver,
                                 fired_Follow, fired_Track, fired_Assign, fired_AssignForwarded,
                                 fired_Replicate, fired_Store, fired_SendSnapshot, fired_Extend,
                                 fired_InstallSnapshot, fired_Advance, fired_Commit, fired_Compact,
                                 fired_Relay, fired_Answer, fired_Settle, fired_Attest,
                                 knownRequest, knownProbe, retiredRequest, retiredReply,
                                 retiredProbe, restarts, publishedRequest, publishedReply,
                                 publishedForward, publishedTimeoutNow, publishedHeartbeat,
                                 publishedAlive, publishedAppend, publishedInstall,
                                 publishedAppended, publishedProbe, publishedWitness,
                                 publishedReadIndex, mayCrash, crashed>>
  /\ Advance_

\* A replica that has a leader refuses, so one that was cut off cannot depose it.
GrantPreVote(self) ==  \* RaftService2.mommie:353
  /\ (stage = 0 \/ <<stage, self>> \in {<<6, r2>>, <<7, r3>>}) = TRUE
  /\ self \notin crashed
  /\ started_Replica[self]
  /\ Replica_recovered[self]
  /\ \E p \in R :
       \E r \in SentRequestPreVote(self, p) :
         \E used \in UsesRequestPreVote(self, p, TRUE, {}, r) :
           /\ <<p, r>> \notin fired_GrantPreVote[self]
           /\ LET heldRequestPreVote == knownRequestPreVote[self] \cup {used}
              IN  /\ r.round > polled[self][p]
                  /\ LET t == r.term
                         taken == t > term[self]
                         retiring ==
                           {stm2 \in publishedRequestVote :
                              (stm2.by = self \/ self \in stm2.to) /\ stm2.rec.term < t}
                         retiring2 ==
                           {stm5 \in publishedVote :
                              (stm5.by = self \/ self \in stm5.to) /\ stm5.rec.term < t}
                         retiring3 ==
                           {stm8 \in publishedTimeoutNow :
                              (stm8.by = self \/ self \in stm8.to) /\ stm8.rec.term < t}
                         retiring4 ==
                           {stm11 \in publishedHeartbeat :
                              /\ \/ stm11.by = self
                                 \/ /\ self \in stm11.to
                                    /\ [by |-> stm11.by,
                                        mine |-> TRUE,
                                        aud |-> stm11.aud,
                                        rec |-> stm11.rec]
                                       \in knownHeartbeat[self]
                              /\ stm11.rec.term < t}
                         retiring5 ==
                           {stm14 \in publishedAlive :
                              (stm14.by = self \/ self \in stm14.to) /\ stm14.rec.term < t}
                         retiring6 ==
                           {stm17 \in publishedForward :
                              (stm17.by = self \/ self \in stm17.to) /\ stm17.rec.term < t}
                         retiring7 ==
                           {stm20 \in publishedAppend :
                              (stm20.by = self \/ self \in stm20.to) /\ stm20.rec.term < t}
                         retiring8 ==
                           {stm23 \in publishedInstall :
                              (stm23.by = self \/ self \in stm23.to) /\ stm23.rec.term < t}
                         retiring9 ==
                           {stm26 \in publishedAppended :
                              (stm26.by = self \/ self \in stm26.to) /\ stm26.rec.term < t}
                         retiring10 ==
                           {stm29 \in publishedWitness :
                              (stm29.by = self \/ self \in stm29.to) /\ stm29.rec.term < t}
                         retiring11 ==
                           {stm32 \in publishedReadIndex :
                              (stm32.by = self \/ self \in stm32.to) /\ stm32.rec.term < t}
                         log1 == IF taken THEN stored[self] ELSE log[self]
                         status1 == IF taken THEN "Leaderless" ELSE status[self]
                         taken2 ==
                           /\ status1 # "Follower"
                           /\ status1 # "Leader"
                           /\ LET i2 == r.lastIndex
                                  t2 == r.lastTerm
                              IN  \/ t2
                                     > (LET i3 == base[self] + Len(log1)
                                        IN  IF i3 = base[self]
                                            THEN baseTerm[self]
                                            ELSE log1[i3 - base[self]].term)
                                  \/ /\ t2 = (LET i4 == base[self] + Len(log1)
                                              IN  IF i4 = base[self]
                                                  THEN baseTerm[self]
                                                  ELSE log1[i4 - base[self]].term)
                                     /\ i2 >= base[self] + Len(log1)
                         retiring12 ==
                           {stm35 \in publishedPreVote :
                              /\ stm35.by = self \/ self \in stm35.to
                              /\ stm35.by = self
                              /\ stm35.rec.candidate = p
                              /\ stm35.rec.round < r.round}
                         retiring13 ==
                           {stm38 \in publishedRequestPreVote :
                              /\ stm38.by = self \/ self \in stm38.to
                              /\ self \in stm38.to
                              /\ stm38.by = p
                              /\ stm38.rec.round <= r.round}
                     IN  /\ fired_GrantPreVote' = [fired_GrantPreVote EXCEPT ![self] = @
                                                                                       \cup {<<p,
                                                                                               r>>}]
                         /\ term' = [term EXCEPT ![self] = IF taken THEN t ELSE @]
                         /\ voted' = [voted EXCEPT ![self] = IF taken THEN FALSE ELSE @]
                         /\ matched' = [matched EXCEPT ![self] = IF taken THEN applied[self] ELSE @]
                         /\ status' = [status EXCEPT ![self] = status1]
                         /\ followed' = [followed EXCEPT ![self] = IF taken THEN <<>> ELSE @]
                         /\ beat' = [beat EXCEPT ![self] = IF taken THEN 0 ELSE @]
                         /\ polled' = [polled EXCEPT ![self] = (p :> r.round) @@ @]
                         /\ log' = [log EXCEPT ![self] = log1]
                         /\ seen' = [seen EXCEPT ![self] = IF taken THEN <<>> ELSE @]
                         /\ sent' = [sent EXCEPT ![self] = IF taken THEN <<>> ELSE @]
                         /\ acked' = [acked EXCEPT ![self] = IF taken THEN <<>> ELSE @]
                         /\ resumeAt' = [resumeAt EXCEPT ![self] = IF taken THEN 0 ELSE @]
                         /\ seeksSuccessor' = [seeksSuccessor EXCEPT ![self] = IF taken
                                                                               THEN FALSE
                                                                               ELSE @]
                         /\ knownAlive' = (IF taken
                                           THEN [knownAlive EXCEPT ![self] = {stm15 \in @ :
                                                                                ~(stm15.rec.term < t)}]
                                           ELSE knownAlive)
                         /\ knownAppend' = (IF taken
                                            THEN [knownAppend EXCEPT ![self] = {stm21 \in @ :
                                                                                  ~(stm21.rec.term
                                                                                    < t)}]
                                            ELSE knownAppend)
                         /\ knownAppended' = (IF taken
                                              THEN [knownAppended EXCEPT ![self] = {stm27 \in @ :
                                                                                      ~(stm27.rec.term
                                                                                        < t)}]
                                              ELSE knownAppended)
                         /\ knownForward' = (IF taken
                                             THEN [knownForward EXCEPT ![self] = {stm18 \in @ :
                                                                                    ~(stm18.rec.term
                                                                                      < t)}]
                                             ELSE knownForward)
                         /\ knownHeartbeat' = (IF taken
                                               THEN [knownHeartbeat EXCEPT ![self] = {stm12 \in @ :
                                                                                        ~(stm12.rec.term
                                                                                          < t)}]
                                               ELSE knownHeartbeat)
                         /\ knownInstall' = (IF taken
                                             THEN [knownInstall EXCEPT ![self] = {stm24 \in @ :
                                                                                    ~(stm24.rec.term
                                                                                      < t)}]
                                             ELSE knownInstall)
                         /\ knownPreVote' = [knownPreVote EXCEPT ![self] = {stm36 \in @ :
                                                                              ~(/\ stm36.by = self
                                                                                /\ stm36.rec.candidate = p
                                                                                /\ stm36.rec.round
                                                                                   < r.round)}]
                         /\ knownReadIndex' = (IF taken
                                               THEN [knownReadIndex EXCEPT ![self] = {stm33 \in @ :
                                                                                        ~(stm33.rec.term
                                                                                          < t)}]
                                               ELSE knownReadIndex)
                         /\ knownRequestPreVote' = [[knownRequestPreVote EXCEPT ![self] = heldRequestPreVote] EXCEPT ![self] = {stm39 \in @ :
                                                                                                                                  ~(/\ stm39.mine
                                                                                                                                    /\ stm39.by = p
                                                                                                                                    /\ stm39.rec.round
                                                                                                                                       <= r.round)}]
                         /\ knownRequestVote' = (IF taken
                                                 THEN [knownRequestVote EXCEPT ![self] = {stm3 \in @ :
                                                                                            ~(stm3.rec.term
                                                                                              < t)}]
                                                 ELSE knownRequestVote)
                         /\ knownTimeoutNow' = (IF taken
                                                THEN [knownTimeoutNow EXCEPT ![self] = {stm9 \in @ :
                                                                                          ~(stm9.rec.term
                                                                                            < t)}]
                                                ELSE knownTimeoutNow)
                         /\ knownVote' = (IF taken
                                          THEN [knownVote EXCEPT ![self] = {stm6 \in @ :
                                                                              ~(stm6.rec.term < t)}]
                                          ELSE knownVote)
                         /\ knownWitness' = (IF taken
                                             THEN [knownWitness EXCEPT ![self] = {stm30 \in @ :
                                                                                    ~(stm30.rec.term
                                                                                      < t)}]
                                             ELSE knownWitness)
                         /\ publishedPreVote' = (IF taken2
                                                 THEN publishedPreVote
                                                      \cup {[by |-> self,
                                                             to |-> {p},
                                                             aud |-> {},
                                                             rec |-> [candidate |-> p,
                                                                      round |-> r.round]]}
                                                 ELSE publishedPreVote)
                         /\ retiredAlive' = (IF taken
                                             THEN retiredAlive
                                                  \cup {[at |-> self, stm |-> stm13]
                                                          : stm13 \in retiring5}
                                             ELSE retiredAlive)
                         /\ retiredAppend' = (IF taken
                                              THEN retiredAppend
                                                   \cup {[at |-> self, stm |-> stm19]
                                                           : stm19 \in retiring7}
                                              ELSE retiredAppend)
                         /\ retiredAppended' = (IF taken
                                                THEN retiredAppended
                                                     \cup {[at |-> self, stm |-> stm25]
                                                             : stm25 \in retiring9}
                                                ELSE retiredAppended)
                         /\ retiredForward' = (IF taken
                                               THEN retiredForward
                                                    \cup {[at |-> self, stm |-> stm16]
                                                            : stm16 \in retiring6}
                                               ELSE retiredForward)
                         /\ retiredHeartbeat' = (IF taken
                                                 THEN retiredHeartbeat
                                                      \cup {[at |-> self, stm |-> stm10]
                                                              : stm10 \in retiring4}
                                                 ELSE retiredHeartbeat)
                         /\ retiredInstall' = (IF taken
                                               THEN retiredInstall
                                                    \cup {[at |-> self, stm |-> stm22]
                                                            : stm22 \in retiring8}
                                               ELSE retiredInstall)
                         /\ retiredPreVote' = (IF taken2
                                               THEN Republished(retiredPreVote,
                                                                [by |-> self,
                                                                 to |-> {p},
                                                                 aud |-> {},
                                                                 rec |-> [candidate |-> p,
                                                                          round |-> r.round]])
                                               ELSE retiredPreVote)
                                              \cup {[at |-> self, stm |-> stm34]
                                                      : stm34 \in retiring12}
                         /\ retiredReadIndex' = (IF taken
                                                 THEN retiredReadIndex
                                                      \cup {[at |-> self, stm |-> stm31]
                                                              : stm31 \in retiring11}
                                                 ELSE retiredReadIndex)
                         /\ retiredRequestPreVote' = retiredRequestPreVote
                                                     \cup {[at |-> self, stm |-> stm37]
                                                             : stm37 \in retiring13}
                         /\ retiredRequestVote' = (IF taken
                                                   THEN retiredRequestVote
                                                        \cup {[at |-> self, stm |-> stm]
                                                                : stm \in retiring}
                                                   ELSE retiredRequestVote)
                         /\ retiredTimeoutNow' = (IF taken
                                                  THEN retiredTimeoutNow
                                                       \cup {[at |-> self, stm |-> stm7]
                                                               : stm7 \in retiring3}
                                                  ELSE retiredTimeoutNow)
                         /\ retiredVote' = (IF taken
                                            THEN retiredVote
                                                 \cup {[at |-> self, stm |-> stm4]
                                                         : stm4 \in retiring2}
                                            ELSE retiredVote)
                         /\ retiredWitness' = (IF taken
                                               THEN retiredWitness
                                                    \cup {[at |-> self, stm |-> stm28]
                                                            : stm28 \in retiring10}
                                               ELSE retiredWitness)
                         /\ UNCHANGED <<externs, executeAnswers, Client_reserved, Client_recovered,
                                        issued, completed, open, server, asked, started_Client,
                                        calls_submit, fired_Broadcast, knownReply, round, stored,
                                        base, baseTerm, image, Replica_reserved, Replica_recovered,
                                        backed, backoff, applied, last, answers, settled, assigned,
                                        asking, confirmed, probed, committed, executed,
                                        started_Replica, history, calls_read, calls_transfer,
                                        calls_checkpoint, fired_Timeout, fired_Campaign,
                                        fired_GrantVote, fired_Lead, fired_Nominate, fired_TakeOver,
                                        fired_Follow, fired_Track, fired_Assign,
                                        fired_AssignForwarded, fired_Replicate, fired_Store,
                                        fired_SendSnapshot, fired_Extend, fired_InstallSnapshot,
                                        fired_Advance, fired_Commit, fired_Compact, fired_Relay,
                                        fired_Answer, fired_Settle, fired_Attest, knownRequest,
                                        knownProbe, retiredRequest, retiredReply, retiredProbe,
                                        restarts, publishedRequest, publishedReply,
                                        publishedForward, publishedRequestPreVote,
                                        publishedRequestVote, publishedVote, publishedTimeoutNow,
                                        publishedHeartbeat, publishedAlive, publishedAppend,
                                        publishedInstall, publishedAppended, publishedProbe,
                                        publishedWitness, publishedReadIndex, mayCrash, crashed>>
  /\ Advance_

Campaign(self) ==  \* RaftService2.mommie:366
  /\ (stage = 0 \/ <<stage, self>> \in {<<8, r1>>}) = TRUE
  /\ self \notin crashed
  /\ started_Replica[self]
  /\ IsPositive(majority) = TRUE
  /\ \E v \in UNION {SentPreVote(self, by) : by \in R} :
       \E quorum \in {some \in SUBSET {by \in R : v \in SentPreVote(self, by)} :
                        Cardinality(some) = majority} :
         \E used \in Product([by \in quorum |-> UsesPreVote(self, by, TRUE, {}, v)]) :
           /\ <<v>> \notin fired_Campaign[self]
           /\ LET heldPreVote == knownPreVote[self] \cup {used[by] : by \in quorum}
              IN  /\ v.round = round[self]
                  /\ status[self] = "PreCandidate"
                  /\ LET t == term[self] + 1
                         taken == t > term[self]
                         retiring ==
                           {stm2 \in publishedRequestVote :
                              (stm2.by = self \/ self \in stm2.to) /\ stm2.rec.term < t}
                         retiring2 ==
                           {stm5 \in publishedVote :
                              (stm5.by = self \/ self \in stm5.to) /\ stm5.rec.term < t}
                         retiring3 ==
                           {stm8 \in publishedTimeoutNow :
                              (stm8.by = self \/ self \in stm8.to) /\ stm8.rec.term < t}
                         retiring4 ==
                           {stm11 \in publishedHeartbeat :
                              /\ \/ stm11.by = self
                                 \/ /\ self \in stm11.to
                                    /\ [by |-> stm11.by,
                                        mine |-> TRUE,
                                        aud |-> stm11.aud,
                                        rec |-> stm11.rec]
                                       \in knownHeartbeat[self]
                              /\ stm11.rec.term < t}
                         retiring5 ==
                           {stm14 \in publishedAlive :
                              (stm14.by = self \/ self \in stm14.to) /\ stm14.rec.term < t}
                         retiring6 ==
                           {stm17 \in publishedForward :
                              (stm17.by = self \/ self \in stm17.to) /\ stm17.rec.term < t}
                         retiring7 ==
                           {stm20 \in publishedAppend :
                              (stm20.by = self \/ self \in stm20.to) /\ stm20.rec.term < t}
                         retiring8 ==
                           {stm23 \in publishedInstall :
                              (stm23.by = self \/ self \in stm23.to) /\ stm23.rec.term < t}
                         retiring9 ==
                           {stm26 \in publishedAppended :
                              (stm26.by = self \/ self \in stm26.to) /\ stm26.rec.term < t}
                         retiring10 ==
                           {stm29 \in publishedWitness :
                              (stm29.by = self \/ self \in stm29.to) /\ stm29.rec.term < t}
                         retiring11 ==
                           {stm32 \in publishedReadIndex :
                              (stm32.by = self \/ self \in stm32.to) /\ stm32.rec.term < t}
                         term1 == IF taken THEN t ELSE term[self]
                         taken2 == term1 > backed[self]
                         log1 == IF taken THEN stored[self] ELSE log[self]
                     IN  /\ fired_Campaign' = [fired_Campaign EXCEPT ![self] = @ \cup {<<v>>}]
                         /\ term' = [term EXCEPT ![self] = term1]
                         /\ voted' = [voted EXCEPT ![self] = TRUE]
                         /\ matched' = [matched EXCEPT ![self] = IF taken THEN applied[self] ELSE @]
                         /\ status' = [status EXCEPT ![self] = "Candidate"]
                         /\ followed' = [followed EXCEPT ![self] = IF taken THEN <<>> ELSE @]
                         /\ beat' = [beat EXCEPT ![self] = IF taken THEN 0 ELSE @]
                         /\ backed' = [backed EXCEPT ![self] = IF taken2 THEN term1 ELSE @]
                         /\ backoff' = [backoff EXCEPT ![self] = IF taken2
                                                                 THEN Min({@ + 1, maxBackoff})
                                                                 ELSE @]
                         /\ log' = [log EXCEPT ![self] = log1]
                         /\ seen' = [seen EXCEPT ![self] = IF taken THEN <<>> ELSE @]
                         /\ sent' = [sent EXCEPT ![self] = IF taken THEN <<>> ELSE @]
                         /\ acked' = [acked EXCEPT ![self] = IF taken THEN <<>> ELSE @]
                         /\ resumeAt' = [resumeAt EXCEPT ![self] = IF taken THEN 0 ELSE @]
                         /\ seeksSuccessor' = [seeksSuccessor EXCEPT ![self] = IF taken
                                                                               THEN FALSE
                                                                               ELSE @]
                         /\ knownAlive' = (IF taken
                                           THEN [knownAlive EXCEPT ![self] = {stm15 \in @ :
                                                                                ~(stm15.rec.term < t)}]
                                           ELSE knownAlive)
                         /\ knownAppend' = (IF taken
                                            THEN [knownAppend EXCEPT ![self] = {stm21 \in @ :
                                                                                  ~(stm21.rec.term
                                                                                    < t)}]
                                            ELSE knownAppend)
                         /\ knownAppended' = (IF taken
                                              THEN [knownAppended EXCEPT ![self] = {stm27 \in @ :
                                                                                      ~(stm27.rec.term
                                                                                        < t)}]
                                              ELSE knownAppended)
                         /\ knownForward' = (IF taken
                                             THEN [knownForward EXCEPT ![self] = {stm18 \in @ :
                                                                                    ~(stm18.rec.term
                                                                                      < t)}]
                                             ELSE knownForward)
                         /\ knownHeartbeat' = (IF taken
                                               THEN [knownHeartbeat EXCEPT ![self] = {stm12 \in @ :
                                                                                        ~(stm12.rec.term
                                                                                          < t)}]
                                               ELSE knownHeartbeat)
                         /\ knownInstall' = (IF taken
                                             THEN [knownInstall EXCEPT ![self] = {stm24 \in @ :
                                                                                    ~(stm24.rec.term
                                                                                      < t)}]
                                             ELSE knownInstall)
                         /\ knownPreVote' = [knownPreVote EXCEPT ![self] = heldPreVote]
                         /\ knownReadIndex' = (IF taken
                                               THEN [knownReadIndex EXCEPT ![self] = {stm33 \in @ :
                                                                                        ~(stm33.rec.term
                                                                                          < t)}]
                                               ELSE knownReadIndex)
                         /\ knownRequestVote' = (IF taken
                                                 THEN [knownRequestVote EXCEPT ![self] = {stm3 \in @ :
                                                                                            ~(stm3.rec.term
                                                                                              < t)}]
                                                 ELSE knownRequestVote)
                         /\ knownTimeoutNow' = (IF taken
                                                THEN [knownTimeoutNow EXCEPT ![self] = {stm9 \in @ :
                                                                                          ~(stm9.rec.term
                                                                                            < t)}]
                                                ELSE knownTimeoutNow)
                         /\ knownVote' = (IF taken
                                          THEN [knownVote EXCEPT ![self] = {stm6 \in @ :
                                                                              ~(stm6.rec.term < t)}]
                                          ELSE knownVote)
                         /\ knownWitness' = (IF taken
                                             THEN [knownWitness EXCEPT ![self] = {stm30 \in @ :
                                                                                    ~(stm30.rec.term
                                                                                      < t)}]
                                             ELSE knownWitness)
                         /\ publishedRequestVote' = publishedRequestVote
                                                    \cup {[by |-> self,
                                                           to |-> R \ {self},
                                                           aud |-> {},
                                                           rec |-> [term |-> term1,
                                                                    lastIndex |-> base[self]
                                                                                  + Len(log1),
                                                                    lastTerm |-> LET i2 ==
                                                                                       base[self]
                                                                                       + Len(log1)
                                                                                 IN  IF i2 = base[self]
                                                                                     THEN baseTerm[self]
                                                                                     ELSE log1[i2
                                                                                               - base[self]].term]]}
                         /\ publishedVote' = publishedVote
                                             \cup {[by |-> self,
                                                    to |-> {self},
                                                    aud |-> {},
                                                    rec |-> [term |-> term1]]}
                         /\ retiredAlive' = (IF taken
                                             THEN retiredAlive
                                                  \cup {[at |-> self, stm |-> stm13]
                                                          : stm13 \in retiring5}
                                             ELSE retiredAlive)
                         /\ retiredAppend' = (IF taken
                                              THEN retiredAppend
                                                   \cup {[at |-> self, stm |-> stm19]
                                                           : stm19 \in retiring7}
                                              ELSE retiredAppend)
                         /\ retiredAppended' = (IF taken
                                                THEN retiredAppended
                                                     \cup {[at |-> self, stm |-> stm25]
                                                             : stm25 \in retiring9}
                                                ELSE retiredAppended)
                         /\ retiredForward' = (IF taken
                                               THEN retiredForward
                                                    \cup {[at |-> self, stm |-> stm16]
                                                            : stm16 \in retiring6}
                                               ELSE retiredForward)
                         /\ retiredHeartbeat' = (IF taken
                                                 THEN retiredHeartbeat
                                                      \cup {[at |-> self, stm |-> stm10]
                                                              : stm10 \in retiring4}
                                                 ELSE retiredHeartbeat)
                         /\ retiredInstall' = (IF taken
                                               THEN retiredInstall
                                                    \cup {[at |-> self, stm |-> stm22]
                                                            : stm22 \in retiring8}
                                               ELSE retiredInstall)
                         /\ retiredReadIndex' = (IF taken
                                                 THEN retiredReadIndex
                                                      \cup {[at |-> self, stm |-> stm31]
                                                              : stm31 \in retiring11}
                                                 ELSE retiredReadIndex)
                         /\ retiredRequestVote' = Republished(IF taken
                                                              THEN retiredRequestVote
                                                                   \cup {[at |-> self, stm |-> stm]
                                                                           : stm \in retiring}
                                                              ELSE retiredRequestVote,
                                                              [by |-> self,
                                                               to |-> R \ {self},
                                                               aud |-> {},
                                                               rec |-> [term |-> term1,
                                                                        lastIndex |-> base[self]
                                                                                      + Len(log1),
                                                                        lastTerm |-> LET i2 ==
                                                                                           base[self]
                                                                                           + Len(log1)
                                                                                     IN  IF i2 = base[self]
                                                                                         THEN baseTerm[self]
                                                                                         ELSE log1[i2
                                                                                                   - base[self]].term]])
                         /\ retiredTimeoutNow' = (IF taken
                                                  THEN retiredTimeoutNow
                                                       \cup {[at |-> self, stm |-> stm7]
                                                               : stm7 \in retiring3}
                                                  ELSE retiredTimeoutNow)
                         /\ retiredVote' = Republished(IF taken
                                                       THEN retiredVote
                                                            \cup {[at |-> self, stm |-> stm4]
                                                                    : stm4 \in retiring2}
                                                       ELSE retiredVote,
                                                       [by |-> self,
                                                        to |-> {self},
                                                        aud |-> {},
                                                        rec |-> [term |-> term1]])
                         /\ retiredWitness' = (IF taken
                                               THEN retiredWitness
                                                    \cup {[at |-> self, stm |-> stm28]
                                                            : stm28 \in retiring10}
                                               ELSE retiredWitness)
                         /\ UNCHANGED <<externs, executeAnswers, Client_reserved, Client_recovered,
                                        issued, completed, open, server, asked, started_Client,
                                        calls_submit, fired_Broadcast, knownReply, round, stored,
                                        base, baseTerm, image, Replica_reserved, Replica_recovered,
                                        polled, applied, last, answers, settled, assigned, asking,
                                        confirmed, probed, committed, executed, started_Replica,
                                        history, calls_read, calls_transfer, calls_checkpoint,
                                        fired_Timeout, fired_GrantPreVote, fired_GrantVote,
                                        fired_Lead, fired_Nominate, fired_TakeOver, fired_Follow,
                                        fired_Track, fired_Assign, fired_AssignForwarded,
                                        fired_Replicate, fired_Store, fired_SendSnapshot,
                                        fired_Extend, fired_InstallSnapshot, fired_Advance,
                                        fired_Commit, fired_Compact, fired_Relay, fired_Answer,
                                        fired_Settle, fired_Attest, knownRequest,
                                        knownRequestPreVote, knownProbe, retiredRequest,
                                        retiredReply, retiredRequestPreVote, retiredPreVote,
                                        retiredProbe, restarts, publishedRequest, publishedReply,
                                        publishedForward, publishedRequestPreVote, publishedPreVote,
                                        publishedTimeoutNow, publishedHeartbeat, publishedAlive,
                                        publishedAppend, publishedInstall, publishedAppended,
                                        publishedProbe, publishedWitness, publishedReadIndex,
                                        mayCrash, crashed>>
  /\ Advance_

GrantVote(self) ==  \* RaftService2.mommie:371
  /\ (stage = 0 \/ <<stage, self>> \in {<<9, r2>>, <<10, r3>>}) = TRUE
  /\ self \notin crashed
  /\ started_Replica[self]
  /\ Replica_recovered[self]
  /\ \E p \in R :
       \E r \in SentRequestVote(self, p) :
         \E used \in UsesRequestVote(self, p, TRUE, {}, r) :
           /\ <<p, r>> \notin fired_GrantVote[self]
           /\ LET heldRequestVote == knownRequestVote[self] \cup {used}
              IN  /\ (r.term > term[self] \/ (r.term = term[self] /\ ~voted[self])) = TRUE
                  /\ LET t == r.term
                         taken == t > term[self]
                         retiring ==
                           {stm2 \in publishedRequestVote :
                              (stm2.by = self \/ self \in stm2.to) /\ stm2.rec.term < t}
                         retiring2 ==
                           {stm5 \in publishedVote :
                              (stm5.by = self \/ self \in stm5.to) /\ stm5.rec.term < t}
                         retiring3 ==
                           {stm8 \in publishedTimeoutNow :
                              (stm8.by = self \/ self \in stm8.to) /\ stm8.rec.term < t}
                         retiring4 ==
                           {stm11 \in publishedHeartbeat :
                              /\ \/ stm11.by = self
                                 \/ /\ self \in stm11.to
                                    /\ [by |-> stm11.by,
                                        mine |-> TRUE,
                                        aud |-> stm11.aud,
                                        rec |-> stm11.rec]
                                       \in knownHeartbeat[self]
                              /\ stm11.rec.term < t}
                         retiring5 ==
                           {stm14 \in publishedAlive :
                              (stm14.by = self \/ self \in stm14.to) /\ stm14.rec.term < t}
                         retiring6 ==
                           {stm17 \in publishedForward :
                              (stm17.by = self \/ self \in stm17.to) /\ stm17.rec.term < t}
                         retiring7 ==
                           {stm20 \in publishedAppend :
                              (stm20.by = self \/ self \in stm20.to) /\ stm20.rec.term < t}
                         retiring8 ==
                           {stm23 \in publishedInstall :
                              (stm23.by = self \/ self \in stm23.to) /\ stm23.rec.term < t}
                         retiring9 ==
                           {stm26 \in publishedAppended :
                              (stm26.by = self \/ self \in stm26.to) /\ stm26.rec.term < t}
                         retiring10 ==
                           {stm29 \in publishedWitness :
                              (stm29.by = self \/ self \in stm29.to) /\ stm29.rec.term < t}
                         retiring11 ==
                           {stm32 \in publishedReadIndex :
                              (stm32.by = self \/ self \in stm32.to) /\ stm32.rec.term < t}
                         log1 == IF taken THEN stored[self] ELSE log[self]
                         taken2 ==
                           LET i2 == r.lastIndex
                               t2 == r.lastTerm
                           IN  \/ t2
                                  > (LET i3 == base[self] + Len(log1)
                                     IN  IF i3 = base[self]
                                         THEN baseTerm[self]
                                         ELSE log1[i3 - base[self]].term)
                               \/ /\ t2 = (LET i4 == base[self] + Len(log1)
                                           IN  IF i4 = base[self]
                                               THEN baseTerm[self]
                                               ELSE log1[i4 - base[self]].term)
                                  /\ i2 >= base[self] + Len(log1)
                         term1 == IF taken THEN t ELSE term[self]
                         taken3 == term1 > backed[self]
                     IN  /\ fired_GrantVote' = [fired_GrantVote EXCEPT ![self] = @ \cup {<<p, r>>}]
                         /\ term' = [term EXCEPT ![self] = IF taken2
                                                           THEN term1
                                                           ELSE IF taken THEN t ELSE @]
                         /\ voted' = [voted EXCEPT ![self] = IF taken2
                                                             THEN TRUE
                                                             ELSE IF taken THEN FALSE ELSE @]
                         /\ matched' = [matched EXCEPT ![self] = IF taken THEN applied[self] ELSE @]
                         /\ status' = [status EXCEPT ![self] = IF taken THEN "Leaderless" ELSE @]
                         /\ followed' = [followed EXCEPT ![self] = IF taken THEN <<>> ELSE @]
                         /\ beat' = [beat EXCEPT ![self] = IF taken THEN 0 ELSE @]
                         /\ backed' = [backed EXCEPT ![self] = IF taken2
                                                               THEN IF taken3 THEN term1 ELSE @
                                                               ELSE @]
                         /\ backoff' = [backoff EXCEPT ![self] = IF taken2
                                                                 THEN IF taken3
                                                                      THEN Min({@ + 1, maxBackoff})
                                                                      ELSE @
                                                                 ELSE @]
                         /\ log' = [log EXCEPT ![self] = log1]
                         /\ seen' = [seen EXCEPT ![self] = IF taken THEN <<>> ELSE @]
                         /\ sent' = [sent EXCEPT ![self] = IF taken THEN <<>> ELSE @]
                         /\ acked' = [acked EXCEPT ![self] = IF taken THEN <<>> ELSE @]
                         /\ resumeAt' = [resumeAt EXCEPT ![self] = IF taken THEN 0 ELSE @]
                         /\ seeksSuccessor' = [seeksSuccessor EXCEPT ![self] = IF taken
                                                                               THEN FALSE
                                                                               ELSE @]
                         /\ knownAlive' = (IF taken
                                           THEN [knownAlive EXCEPT ![self] = {stm15 \in @ :
                                                                                ~(stm15.rec.term < t)}]
                                           ELSE knownAlive)
                         /\ knownAppend' = (IF taken
                                            THEN [knownAppend EXCEPT ![self] = {stm21 \in @ :
                                                                                  ~(stm21.rec.term
                                                                                    < t)}]
                                            ELSE knownAppend)
                         /\ knownAppended' = (IF taken
                                              THEN [knownAppended EXCEPT ![self] = {stm27 \in @ :
                                                                                      ~(stm27.rec.term
                                                                                        < t)}]
                                              ELSE knownAppended)
                         /\ knownForward' = (IF taken
                                             THEN [knownForward EXCEPT ![self] = {stm18 \in @ :
                                                                                    ~(stm18.rec.term
                                                                                      < t)}]
                                             ELSE knownForward)
                         /\ knownHeartbeat' = (IF taken
                                               THEN [knownHeartbeat EXCEPT ![self] = {stm12 \in @ :
                                                                                        ~(stm12.rec.term
                                                                                          < t)}]
                                               ELSE knownHeartbeat)
                         /\ knownInstall' = (IF taken
                                             THEN [knownInstall EXCEPT ![self] = {stm24 \in @ :
                                                                                    ~(stm24.rec.term
                                                                                      < t)}]
                                             ELSE knownInstall)
                         /\ knownReadIndex' = (IF taken
                                               THEN [knownReadIndex EXCEPT ![self] = {stm33 \in @ :
                                                                                        ~(stm33.rec.term
                                                                                          < t)}]
                                               ELSE knownReadIndex)
                         /\ knownRequestVote' = (IF taken
                                                 THEN [[knownRequestVote EXCEPT ![self] = heldRequestVote] EXCEPT ![self] = {stm3 \in @ :
                                                                                                                               ~(stm3.rec.term
                                                                                                                                 < t)}]
                                                 ELSE [knownRequestVote EXCEPT ![self] = heldRequestVote])
                         /\ knownTimeoutNow' = (IF taken
                                                THEN [knownTimeoutNow EXCEPT ![self] = {stm9 \in @ :
                                                                                          ~(stm9.rec.term
                                                                                            < t)}]
                                                ELSE knownTimeoutNow)
                         /\ knownVote' = (IF taken
                                          THEN [knownVote EXCEPT ![self] = {stm6 \in @ :
                                                                              ~(stm6.rec.term < t)}]
                                          ELSE knownVote)
                         /\ knownWitness' = (IF taken
                                             THEN [knownWitness EXCEPT ![self] = {stm30 \in @ :
                                                                                    ~(stm30.rec.term
                                                                                      < t)}]
                                             ELSE knownWitness)
                         /\ publishedVote' = (IF taken2
                                              THEN publishedVote
                                                   \cup {[by |-> self,
                                                          to |-> {p},
                                                          aud |-> {},
                                                          rec |-> [term |-> term1]]}
                                              ELSE publishedVote)
                         /\ retiredAlive' = (IF taken
                                             THEN retiredAlive
                                                  \cup {[at |-> self, stm |-> stm13]
                                                          : stm13 \in retiring5}
                                             ELSE retiredAlive)
                         /\ retiredAppend' = (IF taken
                                              THEN retiredAppend
                                                   \cup {[at |-> self, stm |-> stm19]
                                                           : stm19 \in retiring7}
                                              ELSE retiredAppend)
                         /\ retiredAppended' = (IF taken
                                                THEN retiredAppended
                                                     \cup {[at |-> self, stm |-> stm25]
                                                             : stm25 \in retiring9}
                                                ELSE retiredAppended)
                         /\ retiredForward' = (IF taken
                                               THEN retiredForward
                                                    \cup {[at |-> self, stm |-> stm16]
                                                            : stm16 \in retiring6}
                                               ELSE retiredForward)
                         /\ retiredHeartbeat' = (IF taken
                                                 THEN retiredHeartbeat
                                                      \cup {[at |-> self, stm |-> stm10]
                                                              : stm10 \in retiring4}
                                                 ELSE retiredHeartbeat)
                         /\ retiredInstall' = (IF taken
                                               THEN retiredInstall
                                                    \cup {[at |-> self, stm |-> stm22]
                                                            : stm22 \in retiring8}
                                               ELSE retiredInstall)
                         /\ retiredReadIndex' = (IF taken
                                                 THEN retiredReadIndex
                                                      \cup {[at |-> self, stm |-> stm31]
                                                              : stm31 \in retiring11}
                                                 ELSE retiredReadIndex)
                         /\ retiredRequestVote' = (IF taken
                                                   THEN retiredRequestVote
                                                        \cup {[at |-> self, stm |-> stm]
                                                                : stm \in retiring}
                                                   ELSE retiredRequestVote)
                         /\ retiredTimeoutNow' = (IF taken
                                                  THEN retiredTimeoutNow
                                                       \cup {[at |-> self, stm |-> stm7]
                                                               : stm7 \in retiring3}
                                                  ELSE retiredTimeoutNow)
                         /\ retiredVote' = (IF taken2
                                            THEN Republished(IF taken
                                                             THEN retiredVote
                                                                  \cup {[at |-> self, stm |-> stm4]
                                                                          : stm4 \in retiring2}
                                                             ELSE retiredVote,
                                                             [by |-> self,
                                                              to |-> {p},
                                                              aud |-> {},
                                                              rec |-> [term |-> term1]])
                                            ELSE IF taken
                                                 THEN retiredVote
                                                      \cup {[at |-> self, stm |-> stm4]
                                                              : stm4 \in retiring2}
                                                 ELSE retiredVote)
                         /\ retiredWitness' = (IF taken
                                               THEN retiredWitness
                                                    \cup {[at |-> self, stm |-> stm28]
                                                            : stm28 \in retiring10}
                                               ELSE retiredWitness)
                         /\ UNCHANGED <<externs, executeAnswers, Client_reserved, Client_recovered,
                                        issued, completed, open, server, asked, started_Client,
                                        calls_submit, fired_Broadcast, knownReply, round, stored,
                                        base, baseTerm, image, Replica_reserved, Replica_recovered,
                                        polled, applied, last, answers, settled, assigned, asking,
                                        confirmed, probed, committed, executed, started_Replica,
                                        history, calls_read, calls_transfer, calls_checkpoint,
                                        fired_Timeout, fired_GrantPreVote, fired_Campaign,
                                        fired_Lead, fired_Nominate, fired_TakeOver, fired_Follow,
                                        fired_Track, fired_Assign, fired_AssignForwarded,
                                        fired_Replicate, fired_Store, fired_SendSnapshot,
                                        fired_Extend, fired_InstallSnapshot, fired_Advance,
                                        fired_Commit, fired_Compact, fired_Relay, fired_Answer,
                                        fired_Settle, fired_Attest, knownRequest,
                                        knownRequestPreVote, knownPreVote, knownProbe,
                                        retiredRequest, retiredReply, retiredRequestPreVote,
                                        retiredPreVote, retiredProbe, restarts, publishedRequest,
                                        publishedReply, publishedForward, publishedRequestPreVote,
                                        publishedPreVote, publishedRequestVote, publishedTimeoutNow,
                                        publishedHeartbeat, publishedAlive, publishedAppend,
                                        publishedInstall, publishedAppended, publishedProbe,
                                        publishedWitness, publishedReadIndex, mayCrash, crashed>>
  /\ Advance_

Lead(self) ==  \* RaftService2.mommie:382
  /\ (stage = 0 \/ <<stage, self>> \in {<<11, r1>>}) = TRUE
  /\ self \notin crashed
  /\ started_Replica[self]
  /\ IsPositive(majority) = TRUE
  /\ \E v \in UNION {SentVote(self, by) : by \in R} :
       \E quorum \in {some \in SUBSET {by \in R : v \in SentVote(self, by)} :
                        Cardinality(some) = majority} :
         \E used \in Product([by \in quorum |-> UsesVote(self, by, TRUE, {}, v)]) :
           /\ <<v>> \notin fired_Lead[self]
           /\ LET heldVote == knownVote[self] \cup {used[by] : by \in quorum}
              IN  /\ v.term = term[self]
                  /\ status[self] = "Candidate"
                  /\ {log[self][k + 1].request[1]
                        : k \in {k \in 0..Len(log[self]) - 1 :
                                   /\ base[self] + k >= applied[self]
                                   /\ log[self][k + 1].request # <<>>}}
                     = {log[self][k + 1].request[1]
                          : k \in {k \in 0..Len(log[self]) - 1 :
                                     /\ base[self] + k >= applied[self]
                                     /\ log[self][k + 1].request # <<>>}}
                  /\ LET pending ==
                           {log[self][k + 1].request[1]
                              : k \in {k \in 0..Len(log[self]) - 1 :
                                         /\ base[self] + k >= applied[self]
                                         /\ log[self][k + 1].request # <<>>}}
                         beat1 == beat[self] + 1
                         knownHeartbeatNow ==
                           [knownHeartbeat EXCEPT ![self] = @
                                                            \cup OwnStatements(self,
                                                                               {[by |-> self,
                                                                                 to |-> R \ {self},
                                                                                 aud |-> {},
                                                                                 rec |-> [term |-> term[self],
                                                                                          n |-> beat1,
                                                                                          commit |-> applied[self]]]})]
                         retiring ==
                           {stm2 \in publishedHeartbeat :
                              /\ \/ stm2.by = self
                                 \/ /\ self \in stm2.to
                                    /\ [by |-> stm2.by,
                                        mine |-> TRUE,
                                        aud |-> stm2.aud,
                                        rec |-> stm2.rec]
                                       \in knownHeartbeatNow[self]
                              /\ stm2.by = self
                              /\ stm2.rec.n < beat1}
                         taken == beat1 = resumeAt[self]
                         retiring2 ==
                           {stm5 \in publishedTimeoutNow :
                              (stm5.by = self \/ self \in stm5.to) /\ stm5.by = self}
                     IN  /\ fired_Lead' = [fired_Lead EXCEPT ![self] = @ \cup {<<v>>}]
                         /\ status' = [status EXCEPT ![self] = "Leader"]
                         /\ beat' = [beat EXCEPT ![self] = beat1]
                         /\ log' = [log EXCEPT ![self] = Append(@,
                                                                [term |-> term[self],
                                                                 request |-> <<>>])]
                         /\ assigned' = [assigned EXCEPT ![self] = [c \in C |->
                                                                      Max({last[self][c]}
                                                                          \cup {q.stamp
                                                                                  : q \in {q \in pending :
                                                                                             q.client = c}})]
                                                                   @@ <<>>]
                         /\ knownHeartbeat' = [knownHeartbeatNow EXCEPT ![self] = {stm3 \in @ :
                                                                                     ~(/\ \/ stm3.by
                                                                                             # self
                                                                                          \/ stm3 \in AsHeldBy(self,
                                                                                                               publishedHeartbeat)
                                                                                       /\ stm3.by = self
                                                                                       /\ stm3.rec.n
                                                                                          < beat1)}]
                         /\ knownTimeoutNow' = (IF taken
                                                THEN [knownTimeoutNow EXCEPT ![self] = {stm6 \in @ :
                                                                                          stm6.by
                                                                                          # self}]
                                                ELSE knownTimeoutNow)
                         /\ knownVote' = [knownVote EXCEPT ![self] = heldVote]
                         /\ publishedHeartbeat' = publishedHeartbeat
                                                  \cup {[by |-> self,
                                                         to |-> R \ {self},
                                                         aud |-> {},
                                                         rec |-> [term |-> term[self],
                                                                  n |-> beat1,
                                                                  commit |-> applied[self]]]}
                         /\ retiredHeartbeat' = Republished(retiredHeartbeat,
                                                            [by |-> self,
                                                             to |-> R \ {self},
                                                             aud |-> {},
                                                             rec |-> [term |-> term[self],
                                                                      n |-> beat1,
                                                                      commit |-> applied[self]]])
                                                \cup {[at |-> self, stm |-> stm] : stm \in retiring}
                         /\ retiredTimeoutNow' = (IF taken
                                                  THEN retiredTimeoutNow
                                                       \cup {[at |-> self, stm |-> stm4]
                                                               : stm4 \in retiring2}
                                                  ELSE retiredTimeoutNow)
                         /\ UNCHANGED <<externs, executeAnswers, Client_reserved, Client_recovered,
                                        issued, completed, open, server, asked, started_Client,
                                        calls_submit, fired_Broadcast, knownReply, term, voted,
                                        round, stored, base, baseTerm, matched, image,
                                        Replica_reserved, Replica_recovered, followed, backed,
                                        backoff, polled, applied, last, answers, settled, seen,
                                        sent, acked, resumeAt, seeksSuccessor, asking, confirmed,
                                        probed, committed, executed, started_Replica, history,
                                        calls_read, calls_transfer, calls_checkpoint, fired_Timeout,
                                        fired_GrantPreVote, fired_Campaign, fired_GrantVote,
                                        fired_Nominate, fired_TakeOver, fired_Follow, fired_Track,
                                        fired_Assign, fired_AssignForwarded, fired_Replicate,
                                        fired_Store, fired_SendSnapshot, fired_Extend,
                                        fired_InstallSnapshot, fired_Advance, fired_Commit,
                                        fired_Compact, fired_Relay, fired_Answer, fired_Settle,
                                        fired_Attest, knownRequest, knownForward,
                                        knownRequestPreVote, knownPreVote, knownRequestVote,
                                        knownAlive, knownAppend, knownInstall, knownAppended,
                                        knownProbe, knownWitness, knownReadIndex, retiredRequest,
                                        retiredReply, retiredForward, retiredRequestPreVote,
                                        retiredPreVote, retiredRequestVote, retiredVote,
                                        retiredAlive, retiredAppend, retiredInstall,
                                        retiredAppended, retiredProbe, retiredWitness,
                                        retiredReadIndex, restarts, publishedRequest,
                                        publishedReply, publishedForward, publishedRequestPreVote,
                                        publishedPreVote, publishedRequestVote, publishedVote,
                                        publishedTimeoutNow, publishedAlive, publishedAppend,
                                        publishedInstall, publishedAppended, publishedProbe,
                                        publishedWitness, publishedReadIndex, mayCrash, crashed>>
  /\ Advance_

\* If no follower has taken over two heartbeats later, the leader takes requests again.
Yield(self) ==  \* RaftService2.mommie:394
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
  /\ self \notin crashed
  /\ started_Replica[self]
  /\ calls_transfer[self] < AtMost_transfer(self)
  /\ LET taken == takesRequests(self)
     IN  /\ calls_transfer' = [calls_transfer EXCEPT ![self] = @ + 1]
         /\ resumeAt' = [resumeAt EXCEPT ![self] = IF taken THEN beat[self] + 2 ELSE @]
         /\ seeksSuccessor' = [seeksSuccessor EXCEPT ![self] = IF taken THEN TRUE ELSE @]
         /\ UNCHANGED <<externs, executeAnswers, Client_reserved, Client_recovered, issued,
                        completed, open, server, asked, started_Client, calls_submit,
                        fired_Broadcast, knownReply, term, voted, round, stored, base, baseTerm,
                        matched, image, Replica_reserved, Replica_recovered, status, followed, beat,
                        backed, backoff, polled, log, applied, last, answers, settled, seen, sent,
                        acked, assigned, asking, confirmed, probed, committed, executed,
                        started_Replica, history, calls_read, calls_checkpoint, fired_Timeout,
                        fired_GrantPreVote, fired_Campaign, fired_GrantVote, fired_Lead,
                        fired_Nominate, fired_TakeOver, fired_Follow, fired_Track, fired_Assign,
                        fired_AssignForwarded, fired_Replicate, fired_Store, fired_SendSnapshot,
                        fired_Extend, fired_InstallSnapshot, fired_Advance, fired_Commit,
                        fired_Compact, fired_Relay, fired_Answer, fired_Settle, fired_Attest,
                        knownRequest, knownForward, knownRequestPreVote, knownPreVote,
                        knownRequestVote, knownVote, knownTimeoutNow, knownHeartbeat, knownAlive,
                        knownAppend, knownInstall, knownAppended, knownProbe, knownWitness,
                        knownReadIndex, retiredRequest, retiredReply, retiredForward,
                        retiredRequestPreVote, retiredPreVote, retiredRequestVote, retiredVote,
                        retiredTimeoutNow, retiredHeartbeat, retiredAlive, retiredAppend,
                        retiredInstall, retiredAppended, retiredProbe, retiredWitness,
                        retiredReadIndex, restarts, publishedRequest, publishedReply,
                        publishedForward, publishedRequestPreVote, publishedPreVote,
                        publishedRequestVote, publishedVote, publishedTimeoutNow,
                        publishedHeartbeat, publishedAlive, publishedAppend, publishedInstall,
                        publishedAppended, publishedProbe, publishedWitness, publishedReadIndex,
                        mayCrash, crashed>>
  /\ Advance_

Nominate(self) ==  \* RaftService2.mommie:403
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
  /\ self \notin crashed
  /\ started_Replica[self]
  /\ seeksSuccessor[self]
  /\ status[self] = "Leader"
  /\ \E n \in {resumeAt[self]} :
       \E t \in {term[self]} :
         \E f \in DOMAIN acked[self] :
           /\ <<n, t, f>> \notin fired_Nominate[self]
           /\ beat[self] < n
           /\ acked[self][f] = lastIndex(self)
           /\ heardWithin(self, f, 1) = TRUE
           /\ fired_Nominate' = [fired_Nominate EXCEPT ![self] = @ \cup {<<n, t, f>>}]
           /\ seeksSuccessor' = [seeksSuccessor EXCEPT ![self] = FALSE]
           /\ publishedTimeoutNow' = publishedTimeoutNow
                                     \cup {[by |-> self,
                                            to |-> {f},
                                            aud |-> {},
                                            rec |-> [term |-> t]]}
           /\ retiredTimeoutNow' = Republished(retiredTimeoutNow,
                                               [by |-> self,
                                                to |-> {f},
                                                aud |-> {},
                                                rec |-> [term |-> t]])
           /\ UNCHANGED <<externs, executeAnswers, Client_reserved, Client_recovered, issued,
                          completed, open, server, asked, started_Client, calls_submit,
                          fired_Broadcast, knownReply, term, voted, round, stored, base, baseTerm,
                          matched, image, Replica_reserved, Replica_recovered, status, followed,
                          beat, backed, backoff, polled, log, applied, last, answers, settled, seen,
                          sent, acked, assigned, resumeAt, asking, confirmed, probed, committed,
                          executed, started_Replica, history, calls_read, calls_transfer,
                          calls_checkpoint, fired_Timeout, fired_GrantPreVote, fired_Campaign,
                          fired_GrantVote, fired_Lead, fired_TakeOver, fired_Follow, fired_Track,
                          fired_Assign, fired_AssignForwarded, fired_Replicate, fired_Store,
                          fired_SendSnapshot, fired_Extend, fired_InstallSnapshot, fired_Advance,
                          fired_Commit, fired_Compact, fired_Relay, fired_Answer, fired_Settle,
                          fired_Attest, knownRequest, knownForward, knownRequestPreVote,
                          knownPreVote, knownRequestVote, knownVote, knownTimeoutNow,
                          knownHeartbeat, knownAlive, knownAppend, knownInstall, knownAppended,
                          knownProbe, knownWitness, knownReadIndex, retiredRequest, retiredReply,
                          retiredForward, retiredRequestPreVote, retiredPreVote, retiredRequestVote,
                          retiredVote, retiredHeartbeat, retiredAlive, retiredAppend,
                          retiredInstall, retiredAppended, retiredProbe, retiredWitness,
                          retiredReadIndex, restarts, publishedRequest, publishedReply,
                          publishedForward, publishedRequestPreVote, publishedPreVote,
                          publishedRequestVote, publishedVote, publishedHeartbeat, publishedAlive,
                          publishedAppend, publishedInstall, publishedAppended, publishedProbe,
                          publishedWitness, publishedReadIndex, mayCrash, crashed>>
  /\ Advance_

TakeOver(self) ==  \* RaftService2.mommie:413
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
  /\ self \notin crashed
  /\ started_Replica[self]
  /\ Replica_recovered[self]
  /\ \E m \in UNION {SentTimeoutNow(self, by) : by \in R} :
       \E quorum \in {some \in SUBSET {by \in R : m \in SentTimeoutNow(self, by)} :
                        Cardinality(some) = 1} :
         \E used \in Product([by \in quorum |-> UsesTimeoutNow(self, by, TRUE, {}, m)]) :
           /\ <<m>> \notin fired_TakeOver[self]
           /\ LET heldTimeoutNow == knownTimeoutNow[self] \cup {used[by] : by \in quorum}
              IN  /\ m.term = term[self]
                  /\ term[self] < maxTerm
                  /\ LET t == term[self] + 1
                         taken == t > term[self]
                         retiring ==
                           {stm2 \in publishedRequestVote :
                              (stm2.by = self \/ self \in stm2.to) /\ stm2.rec.term < t}
                         retiring2 ==
                           {stm5 \in publishedVote :
                              (stm5.by = self \/ self \in stm5.to) /\ stm5.rec.term < t}
                         retiring3 ==
                           {stm8 \in publishedTimeoutNow :
                              (stm8.by = self \/ self \in stm8.to) /\ stm8.rec.term < t}
                         retiring4 ==
                           {stm11 \in publishedHeartbeat :
                              /\ \/ stm11.by = self
                                 \/ /\ self \in stm11.to
                                    /\ [by |-> stm11.by,
                                        mine |-> TRUE,
                                        aud |-> stm11.aud,
                                        rec |-> stm11.rec]
                                       \in knownHeartbeat[self]
                              /\ stm11.rec.term < t}
                         retiring5 ==
                           {stm14 \in publishedAlive :
                              (stm14.by = self \/ self \in stm14.to) /\ stm14.rec.term < t}
                         retiring6 ==
                           {stm17 \in publishedForward :
                              (stm17.by = self \/ self \in stm17.to) /\ stm17.rec.term < t}
                         retiring7 ==
                           {stm20 \in publishedAppend :
                              (stm20.by = self \/ self \in stm20.to) /\ stm20.rec.term < t}
                         retiring8 ==
                           {stm23 \in publishedInstall :
                              (stm23.by = self \/ self \in stm23.to) /\ stm23.rec.term < t}
                         retiring9 ==
                           {stm26 \in publishedAppended :
                              (stm26.by = self \/ self \in stm26.to) /\ stm26.rec.term < t}
                         retiring10 ==
                           {stm29 \in publishedWitness :
                              (stm29.by = self \/ self \in stm29.to) /\ stm29.rec.term < t}
                         retiring11 ==
                           {stm32 \in publishedReadIndex :
                              (stm32.by = self \/ self \in stm32.to) /\ stm32.rec.term < t}
                         term1 == IF taken THEN t ELSE term[self]
                         taken2 == term1 > backed[self]
                         log1 == IF taken THEN stored[self] ELSE log[self]
                     IN  /\ fired_TakeOver' = [fired_TakeOver EXCEPT ![self] = @ \cup {<<m>>}]
                         /\ term' = [term EXCEPT ![self] = term1]
                         /\ voted' = [voted EXCEPT ![self] = TRUE]
                         /\ matched' = [matched EXCEPT ![self] = IF taken THEN applied[self] ELSE @]
                         /\ status' = [status EXCEPT ![self] = "Candidate"]
                         /\ followed' = [followed EXCEPT ![self] = IF taken THEN <<>> ELSE @]
                         /\ beat' = [beat EXCEPT ![self] = IF taken THEN 0 ELSE @]
                         /\ backed' = [backed EXCEPT ![self] = IF taken2 THEN term1 ELSE @]
                         /\ backoff' = [backoff EXCEPT ![self] = IF taken2
                                                                 THEN Min({@ + 1, maxBackoff})
                                                                 ELSE @]
                         /\ log' = [log EXCEPT ![self] = log1]
                         /\ seen' = [seen EXCEPT ![self] = IF taken THEN <<>> ELSE @]
                         /\ sent' = [sent EXCEPT ![self] = IF taken THEN <<>> ELSE @]
                         /\ acked' = [acked EXCEPT ![self] = IF taken THEN <<>> ELSE @]
                         /\ resumeAt' = [resumeAt EXCEPT ![self] = IF taken THEN 0 ELSE @]
                         /\ seeksSuccessor' = [seeksSuccessor EXCEPT ![self] = IF taken
                                                                               THEN FALSE
                                                                               ELSE @]
                         /\ knownAlive' = (IF taken
                                           THEN [knownAlive EXCEPT ![self] = {stm15 \in @ :
                                                                                ~(stm15.rec.term < t)}]
                                           ELSE knownAlive)
                         /\ knownAppend' = (IF taken
                                            THEN [knownAppend EXCEPT ![self] = {stm21 \in @ :
                                                                                  ~(stm21.rec.term
                                                                                    < t)}]
                                            ELSE knownAppend)
                         /\ knownAppended' = (IF taken
                                              THEN [knownAppended EXCEPT ![self] = {stm27 \in @ :
                                                                                      ~(stm27.rec.term
                                                                                        < t)}]
                                              ELSE knownAppended)
                         /\ knownForward' = (IF taken
                                             THEN [knownForward EXCEPT ![self] = {stm18 \in @ :
                                                                                    ~(stm18.rec.term
                                                                                      < t)}]
                                             ELSE knownForward)
                         /\ knownHeartbeat' = (IF taken
                                               THEN [knownHeartbeat EXCEPT ![self] = {stm12 \in @ :
                                                                                        ~(stm12.rec.term
                                                                                          < t)}]
                                               ELSE knownHeartbeat)
                         /\ knownInstall' = (IF taken
                                             THEN [knownInstall EXCEPT ![self] = {stm24 \in @ :
                                                                                    ~(stm24.rec.term
                                                                                      < t)}]
                                             ELSE knownInstall)
                         /\ knownReadIndex' = (IF taken
                                               THEN [knownReadIndex EXCEPT ![self] = {stm33 \in @ :
                                                                                        ~(stm33.rec.term
                                                                                          < t)}]
                                               ELSE knownReadIndex)
                         /\ knownRequestVote' = (IF taken
                                                 THEN [knownRequestVote EXCEPT ![self] = {stm3 \in @ :
                                                                                            ~(stm3.rec.term
                                                                                              < t)}]
                                                 ELSE knownRequestVote)
                         /\ knownTimeoutNow' = (IF taken
                                                THEN [[knownTimeoutNow EXCEPT ![self] = heldTimeoutNow] EXCEPT ![self] = {stm9 \in @ :
                                                                                                                            ~(stm9.rec.term
                                                                                                                              < t)}]
                                                ELSE [knownTimeoutNow EXCEPT ![self] = heldTimeoutNow])
                         /\ knownVote' = (IF taken
                                          THEN [knownVote EXCEPT ![self] = {stm6 \in @ :
                                                                              ~(stm6.rec.term < t)}]
                                          ELSE knownVote)
                         /\ knownWitness' = (IF taken
                                             THEN [knownWitness EXCEPT ![self] = {stm30 \in @ :
                                                                                    ~(stm30.rec.term
                                                                                      < t)}]
                                             ELSE knownWitness)
                         /\ publishedRequestVote' = publishedRequestVote
                                                    \cup {[by |-> self,
                                                           to |-> R \ {self},
                                                           aud |-> {},
                                                           rec |-> [term |-> term1,
                                                                    lastIndex |-> base[self]
                                                                                  + Len(log1),
                                                                    lastTerm |-> LET i2 ==
                                                                                       base[self]
                                                                                       + Len(log1)
                                                                                 IN  IF i2 = base[self]
                                                                                     THEN baseTerm[self]
                                                                                     ELSE log1[i2
                                                                                               - base[self]].term]]}
                         /\ publishedVote' = publishedVote
                                             \cup {[by |-> self,
                                                    to |-> {self},
                                                    aud |-> {},
                                                    rec |-> [term |-> term1]]}
                         /\ retiredAlive' = (IF taken
                                             THEN retiredAlive
                                                  \cup {[at |-> self, stm |-> stm13]
                                                          : stm13 \in retiring5}
                                             ELSE retiredAlive)
                         /\ retiredAppend' = (IF taken
                                              THEN retiredAppend
                                                   \cup {[at |-> self, stm |-> stm19]
                                                           : stm19 \in retiring7}
                                              ELSE retiredAppend)
                         /\ retiredAppended' = (IF taken
                                                THEN retiredAppended
                                                     \cup {[at |-> self, stm |-> stm25]
                                                             : stm25 \in retiring9}
                                                ELSE retiredAppended)
                         /\ retiredForward' = (IF taken
                                               THEN retiredForward
                                                    \cup {[at |-> self, stm |-> stm16]
                                                            : stm16 \in retiring6}
                                               ELSE retiredForward)
                         /\ retiredHeartbeat' = (IF taken
                                                 THEN retiredHeartbeat
                                                      \cup {[at |-> self, stm |-> stm10]
                                                              : stm10 \in retiring4}
                                                 ELSE retiredHeartbeat)
                         /\ retiredInstall' = (IF taken
                                               THEN retiredInstall
                                                    \cup {[at |-> self, stm |-> stm22]
                                                            : stm22 \in retiring8}
                                               ELSE retiredInstall)
                         /\ retiredReadIndex' = (IF taken
                                                 THEN retiredReadIndex
                                                      \cup {[at |-> self, stm |-> stm31]
                                                              : stm31 \in retiring11}
                                                 ELSE retiredReadIndex)
                         /\ retiredRequestVote' = Republished(IF taken
                                                              THEN retiredRequestVote
                                                                   \cup {[at |-> self, stm |-> stm]
                                                                           : stm \in retiring}
                                                              ELSE retiredRequestVote,
                                                              [by |-> self,
                                                               to |-> R \ {self},
                                                               aud |-> {},
                                                               rec |-> [term |-> term1,
                                                                        lastIndex |-> base[self]
                                                                                      + Len(log1),
                                                                        lastTerm |-> LET i2 ==
                                                                                           base[self]
                                                                                           + Len(log1)
                                                                                     IN  IF i2 = base[self]
                                                                                         THEN baseTerm[self]
                                                                                         ELSE log1[i2
                                                                                                   - base[self]].term]])
                         /\ retiredTimeoutNow' = (IF taken
                                                  THEN retiredTimeoutNow
                                                       \cup {[at |-> self, stm |-> stm7]
                                                               : stm7 \in retiring3}
                                                  ELSE retiredTimeoutNow)
                         /\ retiredVote' = Republished(IF taken
                                                       THEN retiredVote
                                                            \cup {[at |-> self, stm |-> stm4]
                                                                    : stm4 \in retiring2}
                                                       ELSE retiredVote,
                                                       [by |-> self,
                                                        to |-> {self},
                                                        aud |-> {},
                                                        rec |-> [term |-> term1]])
                         /\ retiredWitness' = (IF taken
                                               THEN retiredWitness
                                                    \cup {[at |-> self, stm |-> stm28]
                                                            : stm28 \in retiring10}
                                               ELSE retiredWitness)
                         /\ UNCHANGED <<externs, executeAnswers, Client_reserved, Client_recovered,
                                        issued, completed, open, server, asked, started_Client,
                                        calls_submit, fired_Broadcast, knownReply, round, stored,
                                        base, baseTerm, image, Replica_reserved, Replica_recovered,
                                        polled, applied, last, answers, settled, assigned, asking,
                                        confirmed, probed, committed, executed, started_Replica,
                                        history, calls_read, calls_transfer, calls_checkpoint,
                                        fired_Timeout, fired_GrantPreVote, fired_Campaign,
                                        fired_GrantVote, fired_Lead, fired_Nominate, fired_Follow,
                                        fired_Track, fired_Assign, fired_AssignForwarded,
                                        fired_Replicate, fired_Store, fired_SendSnapshot,
                                        fired_Extend, fired_InstallSnapshot, fired_Advance,
                                        fired_Commit, fired_Compact, fired_Relay, fired_Answer,
                                        fired_Settle, fired_Attest, knownRequest,
                                        knownRequestPreVote, knownPreVote, knownProbe,
                                        retiredRequest, retiredReply, retiredRequestPreVote,
                                        retiredPreVote, retiredProbe, restarts, publishedRequest,
                                        publishedReply, publishedForward, publishedRequestPreVote,
                                        publishedPreVote, publishedTimeoutNow, publishedHeartbeat,
                                        publishedAlive, publishedAppend, publishedInstall,
                                        publishedAppended, publishedProbe, publishedWitness,
                                        publishedReadIndex, mayCrash, crashed>>
  /\ Advance_

\* A leader that no majority answers steps down, so that its remaining followers may elect another.
Tick(self) ==  \* RaftService2.mommie:421
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
  /\ self \notin crashed
  /\ started_Replica[self]
  /\ status[self] = "Leader"
  /\ beat[self] < maxBeat
  /\ LET heard == Cardinality({f \in R \ {self} : heardWithin(self, f, patience * slowdown(self))})
         taken == 1 + heard >= majority
         beat1 == beat[self] + 1
         knownHeartbeatNow ==
           [knownHeartbeat EXCEPT ![self] = @
                                            \cup OwnStatements(self,
                                                               {[by |-> self,
                                                                 to |-> R \ {self},
                                                                 aud |-> {},
                                                                 rec |-> [term |-> term[self],
                                                                          n |-> beat1,
                                                                          commit |-> applied[self]]]})]
         retiring ==
           {stm2 \in publishedHeartbeat :
              /\ \/ stm2.by = self
                 \/ /\ self \in stm2.to
                    /\ [by |-> stm2.by, mine |-> TRUE, aud |-> stm2.aud, rec |-> stm2.rec]
                       \in knownHeartbeatNow[self]
              /\ stm2.by = self
              /\ stm2.rec.n < beat1}
         taken2 == beat1 = resumeAt[self]
         retiring2 ==
           {stm5 \in publishedTimeoutNow : (stm5.by = self \/ self \in stm5.to) /\ stm5.by = self}
     IN  /\ status' = [status EXCEPT ![self] = IF taken THEN @ ELSE "Leaderless"]
         /\ beat' = [beat EXCEPT ![self] = IF taken THEN beat1 ELSE @]
         /\ log' = [log EXCEPT ![self] = IF taken THEN @ ELSE stored[self]]
         /\ knownHeartbeat' = (IF taken
                               THEN [knownHeartbeatNow EXCEPT ![self] = {stm3 \in @ :
                                                                           ~(/\ \/ stm3.by # self
                                                                                \/ stm3 \in AsHeldBy(self,
                                                                                                     publishedHeartbeat)
                                                                             /\ stm3.by = self
                                                                             /\ stm3.rec.n < beat1)}]
                               ELSE knownHeartbeat)
         /\ knownTimeoutNow' = (IF taken
                                THEN IF taken2
                                     THEN [knownTimeoutNow EXCEPT ![self] = {stm6 \in @ :
                                                                               stm6.by # self}]
                                     ELSE knownTimeoutNow
                                ELSE knownTimeoutNow)
         /\ publishedHeartbeat' = (IF taken
                                   THEN publishedHeartbeat
                                        \cup {[by |-> self,
                                               to |-> R \ {self},
                                               aud |-> {},
                                               rec |-> [term |-> term[self],
                                                        n |-> beat1,
                                                        commit |-> applied[self]]]}
                                   ELSE publishedHeartbeat)
         /\ retiredHeartbeat' = (IF taken
                                 THEN Republished(retiredHeartbeat,
                                                  [by |-> self,
                                                   to |-> R \ {self},
                                                   aud |-> {},
                                                   rec |-> [term |-> term[self],
                                                            n |-> beat1,
                                                            commit |-> applied[self]]])
                                      \cup {[at |-> self, stm |-> stm] : stm \in retiring}
                                 ELSE retiredHeartbeat)
         /\ retiredTimeoutNow' = (IF taken
                                  THEN IF taken2
                                       THEN retiredTimeoutNow
                                            \cup {[at |-> self, stm |-> stm4] : stm4 \in retiring2}
                                       ELSE retiredTimeoutNow
                                  ELSE retiredTimeoutNow)
         /\ UNCHANGED <<externs, executeAnswers, Client_reserved, Client_recovered, issued,
                        completed, open, server, asked, started_Client, calls_submit,
                        fired_Broadcast, knownReply, term, voted, round, stored, base, baseTerm,
                        matched, image, Replica_reserved, Replica_recovered, followed, backed,
                        backoff, polled, applied, last, answers, settled, seen, sent, acked,
                        assigned, resumeAt, seeksSuccessor, asking, confirmed, probed, committed,
                        executed, started_Replica, history, calls_read, calls_transfer,
                        calls_checkpoint, fired_Timeout, fired_GrantPreVote, fired_Campaign,
                        fired_GrantVote, fired_Lead, fired_Nominate, fired_TakeOver, fired_Follow,
                        fired_Track, fired_Assign, fired_AssignForwarded, fired_Replicate,
                        fired_Store, fired_SendSnapshot, fired_Extend, fired_InstallSnapshot,
                        fired_Advance, fired_Commit, fired_Compact, fired_Relay, fired_Answer,
                        fired_Settle, fired_Attest, knownRequest, knownForward, knownRequestPreVote,
                        knownPreVote, knownRequestVote, knownVote, knownAlive, knownAppend,
                        knownInstall, knownAppended, knownProbe, knownWitness, knownReadIndex,
                        retiredRequest, retiredReply, retiredForward, retiredRequestPreVote,
                        retiredPreVote, retiredRequestVote, retiredVote, retiredAlive,
                        retiredAppend, retiredInstall, retiredAppended, retiredProbe,
                        retiredWitness, retiredReadIndex, restarts, publishedRequest,
                        publishedReply, publishedForward, publishedRequestPreVote, publishedPreVote,
                        publishedRequestVote, publishedVote, publishedTimeoutNow, publishedAlive,
                        publishedAppend, publishedInstall, publishedAppended, publishedProbe,
                        publishedWitness, publishedReadIndex, mayCrash, crashed>>
  /\ Advance_

Follow(self) ==  \* RaftService2.mommie:432
  /\ (stage = 0 \/ <<stage, self>> \in {<<12, r2>>, <<13, r3>>}) = TRUE
  /\ self \notin crashed
  /\ started_Replica[self]
  /\ Replica_recovered[self]
  /\ \E l \in R :
       \E h \in {stm.rec : stm \in {stm \in knownHeartbeat[self] : stm.by = l /\ stm.mine}} :
         /\ <<l, h>> \notin fired_Follow[self]
         /\ (h.term > term[self] \/ (h.term = term[self] /\ h.n > beat[self])) = TRUE
         /\ LET t == h.term
                taken == t > term[self]
                retiring ==
                  {stm3 \in publishedRequestVote :
                     (stm3.by = self \/ self \in stm3.to) /\ stm3.rec.term < t}
                retiring2 ==
                  {stm6 \in publishedVote :
                     (stm6.by = self \/ self \in stm6.to) /\ stm6.rec.term < t}
                retiring3 ==
                  {stm9 \in publishedTimeoutNow :
                     (stm9.by = self \/ self \in stm9.to) /\ stm9.rec.term < t}
                retiring4 ==
                  {stm12 \in publishedHeartbeat :
                     /\ \/ stm12.by = self
                        \/ /\ self \in stm12.to
                           /\ [by |-> stm12.by, mine |-> TRUE, aud |-> stm12.aud, rec |-> stm12.rec]
                              \in knownHeartbeat[self]
                     /\ stm12.rec.term < t}
                retiring5 ==
                  {stm15 \in publishedAlive :
                     (stm15.by = self \/ self \in stm15.to) /\ stm15.rec.term < t}
                retiring6 ==
                  {stm18 \in publishedForward :
                     (stm18.by = self \/ self \in stm18.to) /\ stm18.rec.term < t}
                retiring7 ==
                  {stm21 \in publishedAppend :
                     (stm21.by = self \/ self \in stm21.to) /\ stm21.rec.term < t}
                retiring8 ==
                  {stm24 \in publishedInstall :
                     (stm24.by = self \/ self \in stm24.to) /\ stm24.rec.term < t}
                retiring9 ==
                  {stm27 \in publishedAppended :
                     (stm27.by = self \/ self \in stm27.to) /\ stm27.rec.term < t}
                retiring10 ==
                  {stm30 \in publishedWitness :
                     (stm30.by = self \/ self \in stm30.to) /\ stm30.rec.term < t}
                retiring11 ==
                  {stm33 \in publishedReadIndex :
                     (stm33.by = self \/ self \in stm33.to) /\ stm33.rec.term < t}
                term1 == IF taken THEN t ELSE term[self]
                taken2 == term1 > backed[self]
            IN  /\ taken2
                   => Min({backoff[self] + 1, maxBackoff}) = Min({backoff[self] + 1, maxBackoff})
                /\ LET beat1 == IF taken THEN 0 ELSE beat[self]
                       matched1 == IF taken THEN applied[self] ELSE matched[self]
                       commit == Min({h.commit, matched1})
                       taken3 == commit > applied[self]
                       log1 == IF taken THEN stored[self] ELSE log[self]
                       elements == Slice(log1, applied[self] - base[self], commit - base[self])
                       outcomes ==
                         LET each[i2 \in 0..Len(elements)] ==
                               IF i2 = 0
                               THEN {[answers |-> answers[self],
                                      applied |-> applied[self],
                                      committed |-> committed[self],
                                      executed |-> executed[self],
                                      last |-> last[self],
                                      executeAnswers |-> executeAnswers,
                                      history |-> history[self]]}
                               ELSE UNION {LET e == elements[i2]
                                               applied12 == before.applied
                                               applied13 == applied12 + 1
                                               taken6 == e.request # <<>>
                                               q == e.request[1]
                                               last1 == before.last
                                               taken7 == q.stamp > last1[q.client]
                                               history1 == before.history
                                           IN  UNION {{[answers |-> IF taken6
                                                                    THEN IF taken7
                                                                         THEN (q.client :> res)
                                                                              @@ before.answers
                                                                         ELSE before.answers
                                                                    ELSE before.answers,
                                                        applied |-> applied13,
                                                        committed |-> (applied13 :> e)
                                                                      @@ before.committed,
                                                        executed |-> IF taken6
                                                                     THEN IF taken7
                                                                          THEN (applied13 :> q)
                                                                               @@ before.executed
                                                                          ELSE before.executed
                                                                     ELSE before.executed,
                                                        last |-> IF taken6
                                                                 THEN IF taken7
                                                                      THEN (q.client :> q.stamp)
                                                                           @@ last1
                                                                      ELSE last1
                                                                 ELSE before.last,
                                                        executeAnswers |-> IF taken6
                                                                           THEN IF taken7
                                                                                THEN executeAnswered(before.executeAnswers,
                                                                                                     <<history1,
                                                                                                       <<q.client,
                                                                                                         q.op>>>>,
                                                                                                     res)
                                                                                ELSE before.executeAnswers
                                                                           ELSE before.executeAnswers,
                                                        history |-> IF taken6
                                                                    THEN IF taken7
                                                                         THEN Append(history1,
                                                                                     <<"execute",
                                                                                       <<q.client,
                                                                                         q.op>>>>)
                                                                         ELSE before.history
                                                                    ELSE before.history]}
                                                        : res \in (IF taken6
                                                                   THEN IF taken7
                                                                        THEN execute(before.executeAnswers,
                                                                                     history1,
                                                                                     q.client,
                                                                                     q.op)
                                                                        ELSE {"not called"}
                                                                   ELSE {"not called"})}
                                             : before \in each[i2 - 1]}
                         IN  each[Len(elements)]
                   IN  \E folded \in (IF taken3 THEN outcomes ELSE {"not called"}) :
                         LET beat12 == Max({beat1, h.n})
                             retiring12 ==
                               {stm36 \in publishedAlive :
                                  /\ stm36.by = self \/ self \in stm36.to
                                  /\ stm36.by = self
                                  /\ stm36.rec.n < beat12}
                             knownHeartbeatNow ==
                               IF taken
                               THEN [knownHeartbeat EXCEPT ![self] = {stm13 \in @ :
                                                                        ~(stm13.rec.term < t)}]
                               ELSE knownHeartbeat
                             retiring13 ==
                               {stm39 \in publishedHeartbeat :
                                  /\ \/ stm39.by = self
                                     \/ /\ self \in stm39.to
                                        /\ [by |-> stm39.by,
                                            mine |-> TRUE,
                                            aud |-> stm39.aud,
                                            rec |-> stm39.rec]
                                           \in knownHeartbeatNow[self]
                                  /\ self \in stm39.to
                                  /\ stm39.by = l
                                  /\ stm39.rec.term = term1
                                  /\ stm39.rec.n <= beat12}
                         IN  /\ fired_Follow' = [fired_Follow EXCEPT ![self] = @ \cup {<<l, h>>}]
                             /\ term' = [term EXCEPT ![self] = term1]
                             /\ voted' = [voted EXCEPT ![self] = TRUE]
                             /\ matched' = [matched EXCEPT ![self] = matched1]
                             /\ status' = [status EXCEPT ![self] = "Follower"]
                             /\ followed' = [followed EXCEPT ![self] = <<l>>]
                             /\ beat' = [beat EXCEPT ![self] = beat12]
                             /\ backed' = [backed EXCEPT ![self] = IF taken2 THEN term1 ELSE @]
                             /\ backoff' = [backoff EXCEPT ![self] = IF taken3
                                                                     THEN 0
                                                                     ELSE IF taken2
                                                                          THEN Min({@ + 1,
                                                                                    maxBackoff})
                                                                          ELSE @]
                             /\ log' = [log EXCEPT ![self] = IF taken3
                                                             THEN log1
                                                             ELSE IF taken THEN stored[self] ELSE @]
                             /\ applied' = [applied EXCEPT ![self] = IF taken3
                                                                     THEN folded.applied
                                                                     ELSE @]
                             /\ last' = [last EXCEPT ![self] = IF taken3 THEN folded.last ELSE @]
                             /\ answers' = [answers EXCEPT ![self] = IF taken3
                                                                     THEN folded.answers
                                                                     ELSE @]
                             /\ seen' = [seen EXCEPT ![self] = IF taken THEN <<>> ELSE @]
                             /\ sent' = [sent EXCEPT ![self] = IF taken THEN <<>> ELSE @]
                             /\ acked' = [acked EXCEPT ![self] = IF taken THEN <<>> ELSE @]
                             /\ resumeAt' = [resumeAt EXCEPT ![self] = IF taken THEN 0 ELSE @]
                             /\ seeksSuccessor' = [seeksSuccessor EXCEPT ![self] = IF taken
                                                                                   THEN FALSE
                                                                                   ELSE @]
                             /\ committed' = [committed EXCEPT ![self] = IF taken3
                                                                         THEN folded.committed
                                                                         ELSE @]
                             /\ executed' = [executed EXCEPT ![self] = IF taken3
                                                                       THEN folded.executed
                                                                       ELSE @]
                             /\ history' = [history EXCEPT ![self] = IF taken3
                                                                     THEN folded.history
                                                                     ELSE @]
                             /\ knownAlive' = [IF taken THEN [knownAlive EXCEPT ![self] = {stm16 \in @ : ~(stm16.rec.term < t)}] ELSE knownAlive EXCEPT ![self] = {stm37 \in @ :
                                                                                                                                                                     ~(/\ stm37.by = self
                                                                                                                                                                       /\ stm37.rec.n
                                                                                                                                                                          < beat12)}]
                             /\ knownAppend' = (IF taken
                                                THEN [knownAppend EXCEPT ![self] = {stm22 \in @ :
                                                                                      ~(stm22.rec.term
                                                                                        < t)}]
                                                ELSE knownAppend)
                             /\ knownAppended' = (IF taken
                                                  THEN [knownAppended EXCEPT ![self] = {stm28 \in @ :
                                                                                          ~(stm28.rec.term
                                                                                            < t)}]
                                                  ELSE knownAppended)
                             /\ knownForward' = (IF taken
                                                 THEN [knownForward EXCEPT ![self] = {stm19 \in @ :
                                                                                        ~(stm19.rec.term
                                                                                          < t)}]
                                                 ELSE knownForward)
                             /\ knownHeartbeat' = [knownHeartbeatNow EXCEPT ![self] = {stm40 \in @ :
                                                                                         ~(/\ stm40.mine
                                                                                           /\ stm40.by = l
                                                                                           /\ stm40.rec.term = term1
                                                                                           /\ stm40.rec.n
                                                                                              <= beat12)}]
                             /\ knownInstall' = (IF taken
                                                 THEN [knownInstall EXCEPT ![self] = {stm25 \in @ :
                                                                                        ~(stm25.rec.term
                                                                                          < t)}]
                                                 ELSE knownInstall)
                             /\ knownReadIndex' = (IF taken
                                                   THEN [knownReadIndex EXCEPT ![self] = {stm34 \in @ :
                                                                                            ~(stm34.rec.term
                                                                                              < t)}]
                                                   ELSE knownReadIndex)
                             /\ knownRequestVote' = (IF taken
                                                     THEN [knownRequestVote EXCEPT ![self] = {stm4 \in @ :
                                                                                                ~(stm4.rec.term
                                                                                                  < t)}]
                                                     ELSE knownRequestVote)
                             /\ knownTimeoutNow' = (IF taken
                                                    THEN [knownTimeoutNow EXCEPT ![self] = {stm10 \in @ :
                                                                                              ~(stm10.rec.term
                                                                                                < t)}]
                                                    ELSE knownTimeoutNow)
                             /\ knownVote' = (IF taken
                                              THEN [knownVote EXCEPT ![self] = {stm7 \in @ :
                                                                                  ~(stm7.rec.term
                                                                                    < t)}]
                                              ELSE knownVote)
                             /\ knownWitness' = (IF taken
                                                 THEN [knownWitness EXCEPT ![self] = {stm31 \in @ :
                                                                                        ~(stm31.rec.term
                                                                                          < t)}]
                                                 ELSE knownWitness)
                             /\ publishedAlive' = publishedAlive
                                                  \cup {[by |-> self,
                                                         to |-> {l},
                                                         aud |-> {},
                                                         rec |-> [term |-> term1,
                                                                  n |-> beat12,
                                                                  matched |-> matched1]]}
                             /\ retiredAlive' = Republished(IF taken
                                                            THEN retiredAlive
                                                                 \cup {[at |-> self, stm |-> stm14]
                                                                         : stm14 \in retiring5}
                                                            ELSE retiredAlive,
                                                            [by |-> self,
                                                             to |-> {l},
                                                             aud |-> {},
                                                             rec |-> [term |-> term1,
                                                                      n |-> beat12,
                                                                      matched |-> matched1]])
                                                \cup {[at |-> self, stm |-> stm35]
                                                        : stm35 \in retiring12}
                             /\ retiredAppend' = (IF taken
                                                  THEN retiredAppend
                                                       \cup {[at |-> self, stm |-> stm20]
                                                               : stm20 \in retiring7}
                                                  ELSE retiredAppend)
                             /\ retiredAppended' = (IF taken
                                                    THEN retiredAppended
                                                         \cup {[at |-> self, stm |-> stm26]
                                                                 : stm26 \in retiring9}
                                                    ELSE retiredAppended)
                             /\ retiredForward' = (IF taken
                                                   THEN retiredForward
                                                        \cup {[at |-> self, stm |-> stm17]
                                                                : stm17 \in retiring6}
                                                   ELSE retiredForward)
                             /\ retiredHeartbeat' = (IF taken
                                                     THEN retiredHeartbeat
                                                          \cup {[at |-> self, stm |-> stm11]
                                                                  : stm11 \in retiring4}
                                                     ELSE retiredHeartbeat)
                                                    \cup {[at |-> self, stm |-> stm38]
                                                            : stm38 \in retiring13}
                             /\ retiredInstall' = (IF taken
                                                   THEN retiredInstall
                                                        \cup {[at |-> self, stm |-> stm23]
                                                                : stm23 \in retiring8}
                                                   ELSE retiredInstall)
                             /\ retiredReadIndex' = (IF taken
                                                     THEN retiredReadIndex
                                                          \cup {[at |-> self, stm |-> stm32]
                                                                  : stm32 \in retiring11}
                                                     ELSE retiredReadIndex)
                             /\ retiredRequestVote' = (IF taken
                                                       THEN retiredRequestVote
                                                            \cup {[at |-> self, stm |-> stm2]
                                                                    : stm2 \in retiring}
                                                       ELSE retiredRequestVote)
                             /\ retiredTimeoutNow' = (IF taken
                                                      THEN retiredTimeoutNow
                                                           \cup {[at |-> self, stm |-> stm8]
                                                                   : stm8 \in retiring3}
                                                      ELSE retiredTimeoutNow)
                             /\ retiredVote' = (IF taken
                                                THEN retiredVote
                                                     \cup {[at |-> self, stm |-> stm5]
                                                             : stm5 \in retiring2}
                                                ELSE retiredVote)
                             /\ retiredWitness' = (IF taken
                                                   THEN retiredWitness
                                                        \cup {[at |-> self, stm |-> stm29]
                                                                : stm29 \in retiring10}
                                                   ELSE retiredWitness)
                             /\ executeAnswers' = (IF taken3
                                                   THEN folded.executeAnswers
                                                   ELSE executeAnswers)
                             /\ UNCHANGED <<externs, Client_reserved, Client_recovered, issued,
                                            completed, open, server, asked, started_Client,
                                            calls_submit, fired_Broadcast, knownReply, round,
                                            stored, base, baseTerm, image, Replica_reserved,
                                            Replica_recovered, polled, settled, assigned, asking,
                                            confirmed, probed, started_Replica, calls_read,
                                            calls_transfer, calls_checkpoint, fired_Timeout,
                                            fired_GrantPreVote, fired_Campaign, fired_GrantVote,
                                            fired_Lead, fired_Nominate, fired_TakeOver, fired_Track,
                                            fired_Assign, fired_AssignForwarded, fired_Replicate,
                                            fired_Store, fired_SendSnapshot, fired_Extend,
                                            fired_InstallSnapshot, fired_Advance, fired_Commit,
                                            fired_Compact, fired_Relay, fired_Answer, fired_Settle,
                                            fired_Attest, knownRequest, knownRequestPreVote,
                                            knownPreVote, knownProbe, retiredRequest, retiredReply,
                                            retiredRequestPreVote, retiredPreVote, retiredProbe,
                                            restarts, publishedRequest, publishedReply,
                                            publishedForward, publishedRequestPreVote,
                                            publishedPreVote, publishedRequestVote, publishedVote,
                                            publishedTimeoutNow, publishedHeartbeat,
                                            publishedAppend, publishedInstall, publishedAppended,
                                            publishedProbe, publishedWitness, publishedReadIndex,
                                            mayCrash, crashed>>
  /\ Advance_

\* The first answer of a term tells the leader where to start. A later one replaces an Appended that a restart has lost.
Track(self) ==  \* RaftService2.mommie:448
  /\ (stage = 0 \/ <<stage, self>> \in {<<14, r1>>, <<15, r1>>}) = TRUE
  /\ self \notin crashed
  /\ started_Replica[self]
  /\ status[self] = "Leader"
  /\ \E f \in R :
       \E a_ \in SentAlive(self, f) :
         \E used \in UsesAlive(self, f, TRUE, {}, a_) :
           /\ <<f, a_>> \notin fired_Track[self]
           /\ LET heldAlive == knownAlive[self] \cup {used}
              IN  /\ a_.term = term[self]
                  /\ (a_.n > Get(seen[self], f, 0) \/ a_.matched > Get(acked[self], f, 0)) = TRUE
                  /\ (stage = 14 /\ self = r1) => f = r2
                  /\ (stage = 15 /\ self = r1) => f = r3
                  /\ LET taken == f \notin DOMAIN sent[self]
                         f_2 == f
                         index == a_.matched
                         retiring ==
                           {stm2 \in publishedAppended :
                              /\ stm2.by = self \/ self \in stm2.to
                              /\ self \in stm2.to
                              /\ stm2.by = f_2
                              /\ stm2.rec.term = term[self]
                              /\ stm2.rec.index <= index}
                         retiring2 ==
                           {stm5 \in publishedAppend :
                              /\ stm5.by = self \/ self \in stm5.to
                              /\ stm5.by = self
                              /\ stm5.rec.follower = f_2
                              /\ stm5.rec.prev < index}
                         retiring3 ==
                           {stm8 \in publishedInstall :
                              /\ stm8.by = self \/ self \in stm8.to
                              /\ stm8.by = self
                              /\ stm8.rec.follower = f_2
                              /\ stm8.rec.image.index <= index}
                         retiring4 ==
                           {stm11 \in publishedAlive :
                              /\ stm11.by = self \/ self \in stm11.to
                              /\ self \in stm11.to
                              /\ stm11.by = f
                              /\ stm11.rec.term = term[self]
                              /\ stm11.rec.n <= a_.n
                              /\ stm11.rec.matched <= a_.matched}
                     IN  /\ fired_Track' = [fired_Track EXCEPT ![self] = @ \cup {<<f, a_>>}]
                         /\ seen' = [seen EXCEPT ![self] = (f :> Max({Get(@, f, 0), a_.n})) @@ @]
                         /\ sent' = [sent EXCEPT ![self] = IF taken
                                                           THEN (f :> a_.matched) @@ @
                                                           ELSE @]
                         /\ acked' = [acked EXCEPT ![self] = (f_2 :> Max({Get(@, f_2, 0), index}))
                                                             @@ @]
                         /\ knownAlive' = [[knownAlive EXCEPT ![self] = heldAlive] EXCEPT ![self] = {stm12 \in @ :
                                                                                                       ~(/\ stm12.mine
                                                                                                         /\ stm12.by = f
                                                                                                         /\ stm12.rec.term = term[self]
                                                                                                         /\ stm12.rec.n
                                                                                                            <= a_.n
                                                                                                         /\ stm12.rec.matched
                                                                                                            <= a_.matched)}]
                         /\ knownAppend' = [knownAppend EXCEPT ![self] = {stm6 \in @ :
                                                                            ~(/\ stm6.by = self
                                                                              /\ stm6.rec.follower = f_2
                                                                              /\ stm6.rec.prev
                                                                                 < index)}]
                         /\ knownAppended' = [knownAppended EXCEPT ![self] = {stm3 \in @ :
                                                                                ~(/\ stm3.mine
                                                                                  /\ stm3.by = f_2
                                                                                  /\ stm3.rec.term = term[self]
                                                                                  /\ stm3.rec.index
                                                                                     <= index)}]
                         /\ knownInstall' = [knownInstall EXCEPT ![self] = {stm9 \in @ :
                                                                              ~(/\ stm9.by = self
                                                                                /\ stm9.rec.follower = f_2
                                                                                /\ stm9.rec.image.index
                                                                                   <= index)}]
                         /\ retiredAlive' = retiredAlive
                                            \cup {[at |-> self, stm |-> stm10]
                                                    : stm10 \in retiring4}
                         /\ retiredAppend' = retiredAppend
                                             \cup {[at |-> self, stm |-> stm4] : stm4 \in retiring2}
                         /\ retiredAppended' = retiredAppended
                                               \cup {[at |-> self, stm |-> stm] : stm \in retiring}
                         /\ retiredInstall' = retiredInstall
                                              \cup {[at |-> self, stm |-> stm7]
                                                      : stm7 \in retiring3}
                         /\ UNCHANGED <<externs, executeAnswers, Client_reserved, Client_recovered,
                                        issued, completed, open, server, asked, started_Client,
                                        calls_submit, fired_Broadcast, knownReply, term, voted,
                                        round, stored, base, baseTerm, matched, image,
                                        Replica_reserved, Replica_recovered, status, followed, beat,
                                        backed, backoff, polled, log, applied, last, answers,
                                        settled, assigned, resumeAt, seeksSuccessor, asking,
                                        confirmed, probed, committed, executed, started_Replica,
                                        history, calls_read, calls_transfer, calls_checkpoint,
                                        fired_Timeout, fired_GrantPreVote, fired_Campaign,
                                        fired_GrantVote, fired_Lead, fired_Nominate, fired_TakeOver,
                                        fired_Follow, fired_Assign, fired_AssignForwarded,
                                        fired_Replicate, fired_Store, fired_SendSnapshot,
                                        fired_Extend, fired_InstallSnapshot, fired_Advance,
                                        fired_Commit, fired_Compact, fired_Relay, fired_Answer,
                                        fired_Settle, fired_Attest, knownRequest, knownForward,
                                        knownRequestPreVote, knownPreVote, knownRequestVote,
                                        knownVote, knownTimeoutNow, knownHeartbeat, knownProbe,
                                        knownWitness, knownReadIndex, retiredRequest, retiredReply,
                                        retiredForward, retiredRequestPreVote, retiredPreVote,
                                        retiredRequestVote, retiredVote, retiredTimeoutNow,
                                        retiredHeartbeat, retiredProbe, retiredWitness,
                                        retiredReadIndex, restarts, publishedRequest,
                                        publishedReply, publishedForward, publishedRequestPreVote,
                                        publishedPreVote, publishedRequestVote, publishedVote,
                                        publishedTimeoutNow, publishedHeartbeat, publishedAlive,
                                        publishedAppend, publishedInstall, publishedAppended,
                                        publishedProbe, publishedWitness, publishedReadIndex,
                                        mayCrash, crashed>>
  /\ Advance_

Assign(self) ==  \* RaftService2.mommie:460
  /\ (stage = 0 \/ <<stage, self>> \in {<<17, r1>>}) = TRUE
  /\ self \notin crashed
  /\ started_Replica[self]
  /\ \E c \in C :
       \E q \in SentRequest(self, c) :
         /\ q.client = c
         /\ \E used \in UsesRequest(self, c, TRUE, {}, q) :
              \E t \in {term[self]} :
                /\ <<c, q, t>> \notin fired_Assign[self]
                /\ LET heldRequest == knownRequest[self] \cup {used}
                   IN  /\ takesRequests(self) = TRUE
                       /\ q.stamp > settled[self][c]
                       /\ q.stamp > last[self][c]
                       /\ q.stamp > assigned[self][c]
                       /\ LET q_2 == q
                          IN  /\ fired_Assign' = [fired_Assign EXCEPT ![self] = @ \cup {<<c, q, t>>}]
                              /\ log' = [log EXCEPT ![self] = Append(@,
                                                                     [term |-> term[self],
                                                                      request |-> <<q_2>>])]
                              /\ assigned' = [assigned EXCEPT ![self] = (q_2.client :> q_2.stamp)
                                                                        @@ @]
                              /\ knownRequest' = [knownRequest EXCEPT ![self] = heldRequest]
                              /\ UNCHANGED <<externs, executeAnswers, Client_reserved,
                                             Client_recovered, issued, completed, open, server,
                                             asked, started_Client, calls_submit, fired_Broadcast,
                                             knownReply, term, voted, round, stored, base, baseTerm,
                                             matched, image, Replica_reserved, Replica_recovered,
                                             status, followed, beat, backed, backoff, polled,
                                             applied, last, answers, settled, seen, sent, acked,
                                             resumeAt, seeksSuccessor, asking, confirmed, probed,
                                             committed, executed, started_Replica, history,
                                             calls_read, calls_transfer, calls_checkpoint,
                                             fired_Timeout, fired_GrantPreVote, fired_Campaign,
                                             fired_GrantVote, fired_Lead, fired_Nominate,
                                             fired_TakeOver, fired_Follow, fired_Track,
                                             fired_AssignForwarded, fired_Replicate, fired_Store,
                                             fired_SendSnapshot, fired_Extend,
                                             fired_InstallSnapshot, fired_Advance, fired_Commit,
                                             fired_Compact, fired_Relay, fired_Answer, fired_Settle,
                                             fired_Attest, knownForward, knownRequestPreVote,
                                             knownPreVote, knownRequestVote, knownVote,
                                             knownTimeoutNow, knownHeartbeat, knownAlive,
                                             knownAppend, knownInstall, knownAppended, knownProbe,
                                             knownWitness, knownReadIndex, retiredRequest,
                                             retiredReply, retiredForward, retiredRequestPreVote,
                                             retiredPreVote, retiredRequestVote, retiredVote,
                                             retiredTimeoutNow, retiredHeartbeat, retiredAlive,
                                             retiredAppend, retiredInstall, retiredAppended,
                                             retiredProbe, retiredWitness, retiredReadIndex,
                                             restarts, publishedRequest, publishedReply,
                                             publishedForward, publishedRequestPreVote,
                                             publishedPreVote, publishedRequestVote, publishedVote,
                                             publishedTimeoutNow, publishedHeartbeat,
                                             publishedAlive, publishedAppend, publishedInstall,
                                             publishedAppended, publishedProbe, publishedWitness,
                                             publishedReadIndex, mayCrash, crashed>>
  /\ Advance_

AssignForwarded(self) ==  \* RaftService2.mommie:466
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
  /\ self \notin crashed
  /\ started_Replica[self]
  /\ \E f \in R :
       \E w \in SentForward(self, f) :
         \E used \in UsesForward(self, f, TRUE, {}, w) :
           /\ <<f, w>> \notin fired_AssignForwarded[self]
           /\ LET heldForward == knownForward[self] \cup {used}
              IN  /\ w.term = term[self]
                  /\ takesRequests(self) = TRUE
                  /\ w.request.stamp > last[self][w.request.client]
                  /\ w.request.stamp > assigned[self][w.request.client]
                  /\ LET q == w.request
                     IN  /\ fired_AssignForwarded' = [fired_AssignForwarded EXCEPT ![self] = @
                                                                                             \cup {<<f,
                                                                                                     w>>}]
                         /\ log' = [log EXCEPT ![self] = Append(@,
                                                                [term |-> term[self],
                                                                 request |-> <<q>>])]
                         /\ assigned' = [assigned EXCEPT ![self] = (q.client :> q.stamp) @@ @]
                         /\ knownForward' = [knownForward EXCEPT ![self] = heldForward]
                         /\ UNCHANGED <<externs, executeAnswers, Client_reserved, Client_recovered,
                                        issued, completed, open, server, asked, started_Client,
                                        calls_submit, fired_Broadcast, knownReply, term, voted,
                                        round, stored, base, baseTerm, matched, image,
                                        Replica_reserved, Replica_recovered, status, followed, beat,
                                        backed, backoff, polled, applied, last, answers, settled,
                                        seen, sent, acked, resumeAt, seeksSuccessor, asking,
                                        confirmed, probed, committed, executed, started_Replica,
                                        history, calls_read, calls_transfer, calls_checkpoint,
                                        fired_Timeout, fired_GrantPreVote, fired_Campaign,
                                        fired_GrantVote, fired_Lead, fired_Nominate, fired_TakeOver,
                                        fired_Follow, fired_Track, fired_Assign, fired_Replicate,
                                        fired_Store, fired_SendSnapshot, fired_Extend,
                                        fired_InstallSnapshot, fired_Advance, fired_Commit,
                                        fired_Compact, fired_Relay, fired_Answer, fired_Settle,
                                        fired_Attest, knownRequest, knownRequestPreVote,
                                        knownPreVote, knownRequestVote, knownVote, knownTimeoutNow,
                                        knownHeartbeat, knownAlive, knownAppend, knownInstall,
                                        knownAppended, knownProbe, knownWitness, knownReadIndex,
                                        retiredRequest, retiredReply, retiredForward,
                                        retiredRequestPreVote, retiredPreVote, retiredRequestVote,
                                        retiredVote, retiredTimeoutNow, retiredHeartbeat,
                                        retiredAlive, retiredAppend, retiredInstall,
                                        retiredAppended, retiredProbe, retiredWitness,
                                        retiredReadIndex, restarts, publishedRequest,
                                        publishedReply, publishedForward, publishedRequestPreVote,
                                        publishedPreVote, publishedRequestVote, publishedVote,
                                        publishedTimeoutNow, publishedHeartbeat, publishedAlive,
                                        publishedAppend, publishedInstall, publishedAppended,
                                        publishedProbe, publishedWitness, publishedReadIndex,
                                        mayCrash, crashed>>
  /\ Advance_

Replicate(self) ==  \* RaftService2.mommie:474
  /\ (stage = 0 \/ <<stage, self>> \in {<<18, r1>>, <<19, r1>>}) = TRUE
  /\ self \notin crashed
  /\ started_Replica[self]
  /\ status[self] = "Leader"
  /\ \E t \in {term[self]} :
       \E f \in DOMAIN sent[self] :
         \E prev \in {sent[self][f]} :
           /\ <<t, f, prev>> \notin fired_Replicate[self]
           /\ isDue(self, f, prev) = TRUE
           /\ (stage = 18 /\ self = r1) => f = r2
           /\ (stage = 19 /\ self = r1) => f = r3
           /\ LET entries == Slice(log[self], prev - base[self], (prev - base[self]) + batch)
              IN  /\ fired_Replicate' = [fired_Replicate EXCEPT ![self] = @ \cup {<<t, f, prev>>}]
                  /\ sent' = [sent EXCEPT ![self] = (f :> (prev + Len(entries))) @@ @]
                  /\ publishedAppend' = publishedAppend
                                        \cup {[by |-> self,
                                               to |-> {f},
                                               aud |-> {},
                                               rec |-> [follower |-> f,
                                                        term |-> t,
                                                        prev |-> prev,
                                                        entries |-> entries,
                                                        commit |-> applied[self]]]}
                  /\ retiredAppend' = Republished(retiredAppend,
                                                  [by |-> self,
                                                   to |-> {f},
                                                   aud |-> {},
                                                   rec |-> [follower |-> f,
                                                            term |-> t,
                                                            prev |-> prev,
                                                            entries |-> entries,
                                                            commit |-> applied[self]]])
                  /\ UNCHANGED <<externs, executeAnswers, Client_reserved, Client_recovered, issued,
                                 completed, open, server, asked, started_Client, calls_submit,
                                 fired_Broadcast, knownReply, term, voted, round, stored, base,
                                 baseTerm, matched, image, Replica_reserved, Replica_recovered,
                                 status, followed, beat, backed, backoff, polled, log, applied,
                                 last, answers, settled, seen, acked, assigned, resumeAt,
                                 seeksSuccessor, asking, confirmed, probed, committed, executed,
                                 started_Replica, history, calls_read, calls_transfer,
                                 calls_checkpoint, fired_Timeout, fired_GrantPreVote,
                                 fired_Campaign, fired_GrantVote, fired_Lead, fired_Nominate,
                                 fired_TakeOver, fired_Follow, fired_Track, fired_Assign,
                                 fired_AssignForwarded, fired_Store, fired_SendSnapshot,
                                 fired_Extend, fired_InstallSnapshot, fired_Advance, fired_Commit,
                                 fired_Compact, fired_Relay, fired_Answer, fired_Settle,
                                 fired_Attest, knownRequest, knownForward, knownRequestPreVote,
                                 knownPreVote, knownRequestVote, knownVote, knownTimeoutNow,
                                 knownHeartbeat, knownAlive, knownAppend, knownInstall,
                                 knownAppended, knownProbe, knownWitness, knownReadIndex,
                                 retiredRequest, retiredReply, retiredForward,
                                 retiredRequestPreVote, retiredPreVote, retiredRequestVote,
                                 retiredVote, retiredTimeoutNow, retiredHeartbeat, retiredAlive,
                                 retiredInstall, retiredAppended, retiredProbe, retiredWitness,
                                 retiredReadIndex, restarts, publishedRequest, publishedReply,
                                 publishedForward, publishedRequestPreVote, publishedPreVote,
                                 publishedRequestVote, publishedVote, publishedTimeoutNow,
                                 publishedHeartbeat, publishedAlive, publishedInstall,
                                 publishedAppended, publishedProbe, publishedWitness,
                                 publishedReadIndex, mayCrash, crashed>>
  /\ Advance_

\* It follows the Appends, so they do not wait for its flush. A leader counts itself only for what it has stored.
Store(self) ==  \* RaftService2.mommie:486
  /\ (stage = 0 \/ <<stage, self>> \in {<<20, r1>>}) = TRUE
  /\ self \notin crashed
  /\ started_Replica[self]
  /\ status[self] = "Leader"
  /\ \E t \in {term[self]} :
       \E i \in {lastIndex(self)} :
         /\ <<t, i>> \notin fired_Store[self]
         /\ i > applied[self]
         /\ i > storedIndex(self)
         /\ \A f \in DOMAIN sent[self] : ~isDue(self, f, sent[self][f])
         /\ fired_Store' = [fired_Store EXCEPT ![self] = @ \cup {<<t, i>>}]
         /\ stored' = [stored EXCEPT ![self] = log[self]]
         /\ UNCHANGED <<externs, executeAnswers, Client_reserved, Client_recovered, issued,
                        completed, open, server, asked, started_Client, calls_submit,
                        fired_Broadcast, knownReply, term, voted, round, base, baseTerm, matched,
                        image, Replica_reserved, Replica_recovered, status, followed, beat, backed,
                        backoff, polled, log, applied, last, answers, settled, seen, sent, acked,
                        assigned, resumeAt, seeksSuccessor, asking, confirmed, probed, committed,
                        executed, started_Replica, history, calls_read, calls_transfer,
                        calls_checkpoint, fired_Timeout, fired_GrantPreVote, fired_Campaign,
                        fired_GrantVote, fired_Lead, fired_Nominate, fired_TakeOver, fired_Follow,
                        fired_Track, fired_Assign, fired_AssignForwarded, fired_Replicate,
                        fired_SendSnapshot, fired_Extend, fired_InstallSnapshot, fired_Advance,
                        fired_Commit, fired_Compact, fired_Relay, fired_Answer, fired_Settle,
                        fired_Attest, knownRequest, knownForward, knownRequestPreVote, knownPreVote,
                        knownRequestVote, knownVote, knownTimeoutNow, knownHeartbeat, knownAlive,
                        knownAppend, knownInstall, knownAppended, knownProbe, knownWitness,
                        knownReadIndex, retiredRequest, retiredReply, retiredForward,
                        retiredRequestPreVote, retiredPreVote, retiredRequestVote, retiredVote,
                        retiredTimeoutNow, retiredHeartbeat, retiredAlive, retiredAppend,
                        retiredInstall, retiredAppended, retiredProbe, retiredWitness,
                        retiredReadIndex, restarts, publishedRequest, publishedReply,
                        publishedForward, publishedRequestPreVote, publishedPreVote,
                        publishedRequestVote, publishedVote, publishedTimeoutNow,
                        publishedHeartbeat, publishedAlive, publishedAppend, publishedInstall,
                        publishedAppended, publishedProbe, publishedWitness, publishedReadIndex,
                        mayCrash, crashed>>
  /\ Advance_

SendSnapshot(self) ==  \* RaftService2.mommie:492
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
  /\ self \notin crashed
  /\ started_Replica[self]
  /\ status[self] = "Leader"
  /\ \E t \in {term[self]} :
       \E f \in DOMAIN sent[self] :
         \E b \in {base[self]} :
           /\ <<t, f, b>> \notin fired_SendSnapshot[self]
           /\ sent[self][f] < b
           /\ image[self] # <<>>
           /\ heardWithin(self, f, patience) = TRUE
           /\ LET retiring ==
                    {stm2 \in publishedAppend :
                       /\ stm2.by = self \/ self \in stm2.to
                       /\ stm2.by = self
                       /\ stm2.rec.follower = f}
                  retiring2 ==
                    {stm5 \in publishedInstall :
                       /\ stm5.by = self \/ self \in stm5.to
                       /\ stm5.by = self
                       /\ stm5.rec.follower = f}
              IN  /\ fired_SendSnapshot' = [fired_SendSnapshot EXCEPT ![self] = @ \cup {<<t, f, b>>}]
                  /\ sent' = [sent EXCEPT ![self] = (f :> imageIndex(self)) @@ @]
                  /\ knownAppend' = [knownAppend EXCEPT ![self] = {stm3 \in @ :
                                                                     ~(/\ stm3.by = self
                                                                       /\ stm3.rec.follower = f)}]
                  /\ knownInstall' = [knownInstall EXCEPT ![self] = {stm6 \in @ :
                                                                       ~(/\ stm6.by = self
                                                                         /\ stm6.rec.follower = f)}]
                  /\ publishedInstall' = publishedInstall
                                         \cup {[by |-> self,
                                                to |-> {f},
                                                aud |-> {},
                                                rec |-> [follower |-> f,
                                                         term |-> t,
                                                         image |-> image[self][1]]]}
                  /\ retiredAppend' = retiredAppend
                                      \cup {[at |-> self, stm |-> stm] : stm \in retiring}
                  /\ retiredInstall' = Republished(retiredInstall
                                                   \cup {[at |-> self, stm |-> stm4]
                                                           : stm4 \in retiring2},
                                                   [by |-> self,
                                                    to |-> {f},
                                                    aud |-> {},
                                                    rec |-> [follower |-> f,
                                                             term |-> t,
                                                             image |-> image[self][1]]])
                  /\ UNCHANGED <<externs, executeAnswers, Client_reserved, Client_recovered, issued,
                                 completed, open, server, asked, started_Client, calls_submit,
                                 fired_Broadcast, knownReply, term, voted, round, stored, base,
                                 baseTerm, matched, image, Replica_reserved, Replica_recovered,
                                 status, followed, beat, backed, backoff, polled, log, applied,
                                 last, answers, settled, seen, acked, assigned, resumeAt,
                                 seeksSuccessor, asking, confirmed, probed, committed, executed,
                                 started_Replica, history, calls_read, calls_transfer,
                                 calls_checkpoint, fired_Timeout, fired_GrantPreVote,
                                 fired_Campaign, fired_GrantVote, fired_Lead, fired_Nominate,
                                 fired_TakeOver, fired_Follow, fired_Track, fired_Assign,
                                 fired_AssignForwarded, fired_Replicate, fired_Store, fired_Extend,
                                 fired_InstallSnapshot, fired_Advance, fired_Commit, fired_Compact,
                                 fired_Relay, fired_Answer, fired_Settle, fired_Attest,
                                 knownRequest, knownForward, knownRequestPreVote, knownPreVote,
                                 knownRequestVote, knownVote, knownTimeoutNow, knownHeartbeat,
                                 knownAlive, knownAppended, knownProbe, knownWitness,
                                 knownReadIndex, retiredRequest, retiredReply, retiredForward,
                                 retiredRequestPreVote, retiredPreVote, retiredRequestVote,
                                 retiredVote, retiredTimeoutNow, retiredHeartbeat, retiredAlive,
                                 retiredAppended, retiredProbe, retiredWitness, retiredReadIndex,
                                 restarts, publishedRequest, publishedReply, publishedForward,
                                 publishedRequestPreVote, publishedPreVote, publishedRequestVote,
                                 publishedVote, publishedTimeoutNow, publishedHeartbeat,
                                 publishedAlive, publishedAppend, publishedAppended, publishedProbe,
                                 publishedWitness, publishedReadIndex, mayCrash, crashed>>
  /\ Advance_

\* Appends apply in order, which replaces the consistency check. Only a conflict removes entries.
Extend(self) ==  \* RaftService2.mommie:505
  /\ (stage = 0 \/ <<stage, self>> \in {<<21, r2>>}) = TRUE
  /\ self \notin crashed
  /\ started_Replica[self]
  /\ Replica_recovered[self]
  /\ \E l \in R :
       \E a_ \in SentAppend(self, l) :
         \E used \in UsesAppend(self, l, TRUE, {}, a_) :
           /\ <<l, a_>> \notin fired_Extend[self]
           /\ LET heldAppend == knownAppend[self] \cup {used}
              IN  /\ a_.term = term[self]
                  /\ a_.prev = matched[self]
                  /\ LET matched1 == matched[self] + Len(a_.entries)
                         taken ==
                           ~Strict(<<a_.entries[Len(a_.entries)].term>>,
                                   has(self, matched1, a_.entries[Len(a_.entries)].term))
                         commit == Min({a_.commit, matched1})
                         taken2 == commit > applied[self]
                         log1 ==
                           IF taken
                           THEN Slice(log[self], 0, a_.prev - base[self]) \o a_.entries
                           ELSE log[self]
                         elements == Slice(log1, applied[self] - base[self], commit - base[self])
                         outcomes ==
                           LET each[i2 \in 0..Len(elements)] ==
                                 IF i2 = 0
                                 THEN {[answers |-> answers[self],
                                        applied |-> applied[self],
                                        committed |-> committed[self],
                                        executed |-> executed[self],
                                        last |-> last[self],
                                        executeAnswers |-> executeAnswers,
                                        history |-> history[self]]}
                                 ELSE UNION {LET e == elements[i2]
                                                 applied12 == before.applied
                                                 applied13 == applied12 + 1
                                                 taken5 == e.request # <<>>
                                                 q == e.request[1]
                                                 last1 == before.last
                                                 taken6 == q.stamp > last1[q.client]
                                                 history1 == before.history
                                             IN  UNION {{[answers |-> IF taken5
                                                                      THEN IF taken6
                                                                           THEN (q.client :> res)
                                                                                @@ before.answers
                                                                           ELSE before.answers
                                                                      ELSE before.answers,
                                                          applied |-> applied13,
                                                          committed |-> (applied13 :> e)
                                                                        @@ before.committed,
                                                          executed |-> IF taken5
                                                                       THEN IF taken6
                                                                            THEN (applied13 :> q)
                                                                                 @@ before.executed
                                                                            ELSE before.executed
                                                                       ELSE before.executed,
                                                          last |-> IF taken5
                                                                   THEN IF taken6
                                                                        THEN (q.client :> q.stamp)
                                                                             @@ last1
                                                                        ELSE last1
                                                                   ELSE before.last,
                                                          executeAnswers |-> IF taken5
                                                                             THEN IF taken6
                                                                                  THEN executeAnswered(before.executeAnswers,
                                                                                                       <<history1,
                                                                                                         <<q.client,
                                                                                                           q.op>>>>,
                                                                                                       res)
                                                                                  ELSE before.executeAnswers
                                                                             ELSE before.executeAnswers,
                                                          history |-> IF taken5
                                                                      THEN IF taken6
                                                                           THEN Append(history1,
                                                                                       <<"execute",
                                                                                         <<q.client,
                                                                                           q.op>>>>)
                                                                           ELSE before.history
                                                                      ELSE before.history]}
                                                          : res \in (IF taken5
                                                                     THEN IF taken6
                                                                          THEN execute(before.executeAnswers,
                                                                                       history1,
                                                                                       q.client,
                                                                                       q.op)
                                                                          ELSE {"not called"}
                                                                     ELSE {"not called"})}
                                               : before \in each[i2 - 1]}
                           IN  each[Len(elements)]
                     IN  \E folded \in (IF taken2 THEN outcomes ELSE {"not called"}) :
                           LET leader == l
                               log12 ==
                                 IF taken2
                                 THEN log1
                                 ELSE IF taken
                                      THEN Slice(log[self], 0, a_.prev - base[self]) \o a_.entries
                                      ELSE log[self]
                               retiring ==
                                 {stm2 \in publishedAppended :
                                    /\ stm2.by = self \/ self \in stm2.to
                                    /\ stm2.by = self
                                    /\ stm2.rec.index < matched1}
                               retiring2 ==
                                 {stm5 \in publishedAppend :
                                    /\ stm5.by = self \/ self \in stm5.to
                                    /\ self \in stm5.to
                                    /\ stm5.by = leader
                                    /\ stm5.rec.term = term[self]
                                    /\ stm5.rec.prev < matched1}
                               retiring3 ==
                                 {stm8 \in publishedInstall :
                                    /\ stm8.by = self \/ self \in stm8.to
                                    /\ self \in stm8.to
                                    /\ stm8.by = leader
                                    /\ stm8.rec.term = term[self]
                                    /\ stm8.rec.image.index <= matched1}
                           IN  /\ fired_Extend' = [fired_Extend EXCEPT ![self] = @ \cup {<<l, a_>>}]
                               /\ stored' = [stored EXCEPT ![self] = log12]
                               /\ matched' = [matched EXCEPT ![self] = matched1]
                               /\ backoff' = [backoff EXCEPT ![self] = IF taken2 THEN 0 ELSE @]
                               /\ log' = [log EXCEPT ![self] = log12]
                               /\ applied' = [applied EXCEPT ![self] = IF taken2
                                                                       THEN folded.applied
                                                                       ELSE @]
                               /\ last' = [last EXCEPT ![self] = IF taken2 THEN folded.last ELSE @]
                               /\ answers' = [answers EXCEPT ![self] = IF taken2
                                                                       THEN folded.answers
                                                                       ELSE @]
                               /\ committed' = [committed EXCEPT ![self] = IF taken2
                                                                           THEN folded.committed
                                                                           ELSE @]
                               /\ executed' = [executed EXCEPT ![self] = IF taken2
                                                                         THEN folded.executed
                                                                         ELSE @]
                               /\ history' = [history EXCEPT ![self] = IF taken2
                                                                       THEN folded.history
                                                                       ELSE @]
                               /\ knownAppend' = [[knownAppend EXCEPT ![self] = heldAppend] EXCEPT ![self] = {stm6 \in @ :
                                                                                                                ~(/\ stm6.mine
                                                                                                                  /\ stm6.by = leader
                                                                                                                  /\ stm6.rec.term = term[self]
                                                                                                                  /\ stm6.rec.prev
                                                                                                                     < matched1)}]
                               /\ knownAppended' = [knownAppended EXCEPT ![self] = {stm3 \in @ :
                                                                                      ~(/\ stm3.by = self
                                                                                        /\ stm3.rec.index
                                                                                           < matched1)}]
                               /\ knownInstall' = [knownInstall EXCEPT ![self] = {stm9 \in @ :
                                                                                    ~(/\ stm9.mine
                                                                                      /\ stm9.by = leader
                                                                                      /\ stm9.rec.term = term[self]
                                                                                      /\ stm9.rec.image.index
                                                                                         <= matched1)}]
                               /\ publishedAppended' = publishedAppended
                                                       \cup {[by |-> self,
                                                              to |-> {leader},
                                                              aud |-> {},
                                                              rec |-> [term |-> term[self],
                                                                       index |-> matched1]]}
                               /\ retiredAppend' = retiredAppend
                                                   \cup {[at |-> self, stm |-> stm4]
                                                           : stm4 \in retiring2}
                               /\ retiredAppended' = Republished(retiredAppended,
                                                                 [by |-> self,
                                                                  to |-> {leader},
                                                                  aud |-> {},
                                                                  rec |-> [term |-> term[self],
                                                                           index |-> matched1]])
                                                     \cup {[at |-> self, stm |-> stm]
                                                             : stm \in retiring}
                               /\ retiredInstall' = retiredInstall
                                                    \cup {[at |-> self, stm |-> stm7]
                                                            : stm7 \in retiring3}
                               /\ executeAnswers' = (IF taken2
                                                     THEN folded.executeAnswers
                                                     ELSE executeAnswers)
                               /\ UNCHANGED <<externs, Client_reserved, Client_recovered, issued,
                                              completed, open, server, asked, started_Client,
                                              calls_submit, fired_Broadcast, knownReply, term,
                                              voted, round, base, baseTerm, image, Replica_reserved,
                                              Replica_recovered, status, followed, beat, backed,
                                              polled, settled, seen, sent, acked, assigned,
                                              resumeAt, seeksSuccessor, asking, confirmed, probed,
                                              started_Replica, calls_read, calls_transfer,
                                              calls_checkpoint, fired_Timeout, fired_GrantPreVote,
                                              fired_Campaign, fired_GrantVote, fired_Lead,
                                              fired_Nominate, fired_TakeOver, fired_Follow,
                                              fired_Track, fired_Assign, fired_AssignForwarded,
                                              fired_Replicate, fired_Store, fired_SendSnapshot,
                                              fired_InstallSnapshot, fired_Advance, fired_Commit,
                                              fired_Compact, fired_Relay, fired_Answer,
                                              fired_Settle, fired_Attest, knownRequest,
                                              knownForward, knownRequestPreVote, knownPreVote,
                                              knownRequestVote, knownVote, knownTimeoutNow,
                                              knownHeartbeat, knownAlive, knownProbe, knownWitness,
                                              knownReadIndex, retiredRequest, retiredReply,
                                              retiredForward, retiredRequestPreVote, retiredPreVote,
                                              retiredRequestVote, retiredVote, retiredTimeoutNow,
                                              retiredHeartbeat, retiredAlive, retiredProbe,
                                              retiredWitness, retiredReadIndex, restarts,
                                              publishedRequest, publishedReply, publishedForward,
                                              publishedRequestPreVote, publishedPreVote,
                                              publishedRequestVote, publishedVote,
                                              publishedTimeoutNow, publishedHeartbeat,
                                              publishedAlive, publishedAppend, publishedInstall,
                                              publishedProbe, publishedWitness, publishedReadIndex,
                                              mayCrash, crashed>>
  /\ Advance_

InstallSnapshot(self) ==  \* RaftService2.mommie:515
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
  /\ self \notin crashed
  /\ started_Replica[self]
  /\ Replica_recovered[self]
  /\ \E l \in R :
       \E s \in SentInstall(self, l) :
         \E used \in UsesInstall(self, l, TRUE, {}, s) :
           /\ <<l, s>> \notin fired_InstallSnapshot[self]
           /\ LET heldInstall == knownInstall[self] \cup {used}
              IN  /\ s.term = term[self]
                  /\ s.image.index > matched[self]
                  /\ LET s_2 == s.image
                         leader == l
                         log1 ==
                           IF has(self, s.image.index, s.image.term)
                           THEN Slice(log[self], s.image.index - base[self], Len(log[self]))
                           ELSE <<>>
                         matched1 == s.image.index
                         retiring ==
                           {stm2 \in publishedAppended :
                              /\ stm2.by = self \/ self \in stm2.to
                              /\ stm2.by = self
                              /\ stm2.rec.index < matched1}
                         retiring2 ==
                           {stm5 \in publishedAppend :
                              /\ stm5.by = self \/ self \in stm5.to
                              /\ self \in stm5.to
                              /\ stm5.by = leader
                              /\ stm5.rec.term = term[self]
                              /\ stm5.rec.prev < matched1}
                         retiring3 ==
                           {stm8 \in publishedInstall :
                              /\ stm8.by = self \/ self \in stm8.to
                              /\ self \in stm8.to
                              /\ stm8.by = leader
                              /\ stm8.rec.term = term[self]
                              /\ stm8.rec.image.index <= matched1}
                     IN  /\ fired_InstallSnapshot' = [fired_InstallSnapshot EXCEPT ![self] = @
                                                                                             \cup {<<l,
                                                                                                     s>>}]
                         /\ stored' = [stored EXCEPT ![self] = log1]
                         /\ base' = [base EXCEPT ![self] = Max({@, s.image.index})]
                         /\ baseTerm' = [baseTerm EXCEPT ![self] = s.image.term]
                         /\ matched' = [matched EXCEPT ![self] = matched1]
                         /\ image' = [image EXCEPT ![self] = <<s.image>>]
                         /\ log' = [log EXCEPT ![self] = log1]
                         /\ applied' = [applied EXCEPT ![self] = Max({@, s_2.index})]
                         /\ last' = [last EXCEPT ![self] = [c \in C |-> Max({@[c], s_2.last[c]})]
                                                           @@ <<>>]
                         /\ answers' = [answers EXCEPT ![self] = s_2.answers]
                         /\ history' = [history EXCEPT ![self] = restore(s_2.app)]
                         /\ knownAppend' = [knownAppend EXCEPT ![self] = {stm6 \in @ :
                                                                            ~(/\ stm6.mine
                                                                              /\ stm6.by = leader
                                                                              /\ stm6.rec.term = term[self]
                                                                              /\ stm6.rec.prev
                                                                                 < matched1)}]
                         /\ knownAppended' = [knownAppended EXCEPT ![self] = {stm3 \in @ :
                                                                                ~(/\ stm3.by = self
                                                                                  /\ stm3.rec.index
                                                                                     < matched1)}]
                         /\ knownInstall' = [[knownInstall EXCEPT ![self] = heldInstall] EXCEPT ![self] = {stm9 \in @ :
                                                                                                             ~(/\ stm9.mine
                                                                                                               /\ stm9.by = leader
                                                                                                               /\ stm9.rec.term = term[self]
                                                                                                               /\ stm9.rec.image.index
                                                                                                                  <= matched1)}]
                         /\ publishedAppended' = publishedAppended
                                                 \cup {[by |-> self,
                                                        to |-> {leader},
                                                        aud |-> {},
                                                        rec |-> [term |-> term[self],
                                                                 index |-> matched1]]}
                         /\ retiredAppend' = retiredAppend
                                             \cup {[at |-> self, stm |-> stm4] : stm4 \in retiring2}
                         /\ retiredAppended' = Republished(retiredAppended,
                                                           [by |-> self,
                                                            to |-> {leader},
                                                            aud |-> {},
                                                            rec |-> [term |-> term[self],
                                                                     index |-> matched1]])
                                               \cup {[at |-> self, stm |-> stm] : stm \in retiring}
                         /\ retiredInstall' = retiredInstall
                                              \cup {[at |-> self, stm |-> stm7]
                                                      : stm7 \in retiring3}
                         /\ UNCHANGED <<externs, executeAnswers, Client_reserved, Client_recovered,
                                        issued, completed, open, server, asked, started_Client,
                                        calls_submit, fired_Broadcast, knownReply, term, voted,
                                        round, Replica_reserved, Replica_recovered, status,
                                        followed, beat, backed, backoff, polled, settled, seen,
                                        sent, acked, assigned, resumeAt, seeksSuccessor, asking,
                                        confirmed, probed, committed, executed, started_Replica,
                                        calls_read, calls_transfer, calls_checkpoint, fired_Timeout,
                                        fired_GrantPreVote, fired_Campaign, fired_GrantVote,
                                        fired_Lead, fired_Nominate, fired_TakeOver, fired_Follow,
                                        fired_Track, fired_Assign, fired_AssignForwarded,
                                        fired_Replicate, fired_Store, fired_SendSnapshot,
                                        fired_Extend, fired_Advance, fired_Commit, fired_Compact,
                                        fired_Relay, fired_Answer, fired_Settle, fired_Attest,
                                        knownRequest, knownForward, knownRequestPreVote,
                                        knownPreVote, knownRequestVote, knownVote, knownTimeoutNow,
                                        knownHeartbeat, knownAlive, knownProbe, knownWitness,
                                        knownReadIndex, retiredRequest, retiredReply,
                                        retiredForward, retiredRequestPreVote, retiredPreVote,
                                        retiredRequestVote, retiredVote, retiredTimeoutNow,
                                        retiredHeartbeat, retiredAlive, retiredProbe,
                                        retiredWitness, retiredReadIndex, restarts,
                                        publishedRequest, publishedReply, publishedForward,
                                        publishedRequestPreVote, publishedPreVote,
                                        publishedRequestVote, publishedVote, publishedTimeoutNow,
                                        publishedHeartbeat, publishedAlive, publishedAppend,
                                        publishedInstall, publishedProbe, publishedWitness,
                                        publishedReadIndex, mayCrash, crashed>>
  /\ Advance_

Advance(self) ==  \* RaftService2.mommie:528
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
  /\ self \notin crashed
  /\ started_Replica[self]
  /\ status[self] = "Leader"
  /\ \E f \in R :
       \E a_ \in SentAppended(self, f) :
         \E used \in UsesAppended(self, f, TRUE, {}, a_) :
           /\ <<f, a_>> \notin fired_Advance[self]
           /\ LET heldAppended == knownAppended[self] \cup {used}
              IN  /\ a_.term = term[self]
                  /\ a_.index > Get(acked[self], f, 0)
                  /\ LET f_2 == f
                         index == a_.index
                         retiring ==
                           {stm2 \in publishedAppended :
                              /\ stm2.by = self \/ self \in stm2.to
                              /\ self \in stm2.to
                              /\ stm2.by = f_2
                              /\ stm2.rec.term = term[self]
                              /\ stm2.rec.index <= index}
                         retiring2 ==
                           {stm5 \in publishedAppend :
                              /\ stm5.by = self \/ self \in stm5.to
                              /\ stm5.by = self
                              /\ stm5.rec.follower = f_2
                              /\ stm5.rec.prev < index}
                         retiring3 ==
                           {stm8 \in publishedInstall :
                              /\ stm8.by = self \/ self \in stm8.to
                              /\ stm8.by = self
                              /\ stm8.rec.follower = f_2
                              /\ stm8.rec.image.index <= index}
                     IN  /\ fired_Advance' = [fired_Advance EXCEPT ![self] = @ \cup {<<f, a_>>}]
                         /\ acked' = [acked EXCEPT ![self] = (f_2 :> Max({Get(@, f_2, 0), index}))
                                                             @@ @]
                         /\ knownAppend' = [knownAppend EXCEPT ![self] = {stm6 \in @ :
                                                                            ~(/\ stm6.by = self
                                                                              /\ stm6.rec.follower = f_2
                                                                              /\ stm6.rec.prev
                                                                                 < index)}]
                         /\ knownAppended' = [[knownAppended EXCEPT ![self] = heldAppended] EXCEPT ![self] = {stm3 \in @ :
                                                                                                                ~(/\ stm3.mine
                                                                                                                  /\ stm3.by = f_2
                                                                                                                  /\ stm3.rec.term = term[self]
                                                                                                                  /\ stm3.rec.index
                                                                                                                     <= index)}]
                         /\ knownInstall' = [knownInstall EXCEPT ![self] = {stm9 \in @ :
                                                                              ~(/\ stm9.by = self
                                                                                /\ stm9.rec.follower = f_2
                                                                                /\ stm9.rec.image.index
                                                                                   <= index)}]
                         /\ retiredAppend' = retiredAppend
                                             \cup {[at |-> self, stm |-> stm4] : stm4 \in retiring2}
                         /\ retiredAppended' = retiredAppended
                                               \cup {[at |-> self, stm |-> stm] : stm \in retiring}
                         /\ retiredInstall' = retiredInstall
                                              \cup {[at |-> self, stm |-> stm7]
                                                      : stm7 \in retiring3}
                         /\ UNCHANGED <<externs, executeAnswers, Client_reserved, Client_recovered,
                                        issued, completed, open, server, asked, started_Client,
                                        calls_submit, fired_Broadcast, knownReply, term, voted,
                                        round, stored, base, baseTerm, matched, image,
                                        Replica_reserved, Replica_recovered, status, followed, beat,
                                        backed, backoff, polled, log, applied, last, answers,
                                        settled, seen, sent, assigned, resumeAt, seeksSuccessor,
                                        asking, confirmed, probed, committed, executed,
                                        started_Replica, history, calls_read, calls_transfer,
                                        calls_checkpoint, fired_Timeout, fired_GrantPreVote,
                                        fired_Campaign, fired_GrantVote, fired_Lead, fired_Nominate,
                                        fired_TakeOver, fired_Follow, fired_Track, fired_Assign,
                                        fired_AssignForwarded, fired_Replicate, fired_Store,
                                        fired_SendSnapshot, fired_Extend, fired_InstallSnapshot,
                                        fired_Commit, fired_Compact, fired_Relay, fired_Answer,
                                        fired_Settle, fired_Attest, knownRequest, knownForward,
                                        knownRequestPreVote, knownPreVote, knownRequestVote,
                                        knownVote, knownTimeoutNow, knownHeartbeat, knownAlive,
                                        knownProbe, knownWitness, knownReadIndex, retiredRequest,
                                        retiredReply, retiredForward, retiredRequestPreVote,
                                        retiredPreVote, retiredRequestVote, retiredVote,
                                        retiredTimeoutNow, retiredHeartbeat, retiredAlive,
                                        retiredProbe, retiredWitness, retiredReadIndex, restarts,
                                        publishedRequest, publishedReply, publishedForward,
                                        publishedRequestPreVote, publishedPreVote,
                                        publishedRequestVote, publishedVote, publishedTimeoutNow,
                                        publishedHeartbeat, publishedAlive, publishedAppend,
                                        publishedInstall, publishedAppended, publishedProbe,
                                        publishedWitness, publishedReadIndex, mayCrash, crashed>>
  /\ Advance_

\* An entry of an earlier term is committed with one of this term, never by counting its own replicas.
Commit(self) ==  \* RaftService2.mommie:534
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
  /\ self \notin crashed
  /\ started_Replica[self]
  /\ status[self] = "Leader"
  /\ \E i \in {storedIndex(self)} \cup {acked[self][f] : f \in DOMAIN acked[self]} :
       /\ <<i>> \notin fired_Commit[self]
       /\ i > applied[self]
       /\ isReplicated(self, i) = TRUE
       /\ termAt(self, i) = term[self]
       /\ LET commit == i
              taken == commit > applied[self]
              elements == Slice(log[self], applied[self] - base[self], commit - base[self])
              outcomes ==
                LET each[i2 \in 0..Len(elements)] ==
                      IF i2 = 0
                      THEN {[answers |-> answers[self],
                             applied |-> applied[self],
                             committed |-> committed[self],
                             executed |-> executed[self],
                             last |-> last[self],
                             executeAnswers |-> executeAnswers,
                             history |-> history[self]]}
                      ELSE UNION {LET e == elements[i2]
                                      applied12 == before.applied
                                      applied13 == applied12 + 1
                                      taken4 == e.request # <<>>
                                      q == e.request[1]
                                      last1 == before.last
                                      taken5 == q.stamp > last1[q.client]
                                      history1 == before.history
                                  IN  UNION {{[answers |-> IF taken4
                                                           THEN IF taken5
                                                                THEN (q.client :> res)
                                                                     @@ before.answers
                                                                ELSE before.answers
                                                           ELSE before.answers,
                                               applied |-> applied13,
                                               committed |-> (applied13 :> e) @@ before.committed,
                                               executed |-> IF taken4
                                                            THEN IF taken5
                                                                 THEN (applied13 :> q)
                                                                      @@ before.executed
                                                                 ELSE before.executed
                                                            ELSE before.executed,
                                               last |-> IF taken4
                                                        THEN IF taken5
                                                             THEN (q.client :> q.stamp) @@ last1
                                                             ELSE last1
                                                        ELSE before.last,
                                               executeAnswers |-> IF taken4
                                                                  THEN IF taken5
                                                                       THEN executeAnswered(before.executeAnswers,
                                                                                            <<history1,
                                                                                              <<q.client,
                                                                                                q.op>>>>,
                                                                                            res)
                                                                       ELSE before.executeAnswers
                                                                  ELSE before.executeAnswers,
                                               history |-> IF taken4
                                                           THEN IF taken5
                                                                THEN Append(history1,
                                                                            <<"execute",
                                                                              <<q.client, q.op>>>>)
                                                                ELSE before.history
                                                           ELSE before.history]}
                                               : res \in (IF taken4
                                                          THEN IF taken5
                                                               THEN execute(before.executeAnswers,
                                                                            history1,
                                                                            q.client,
                                                                            q.op)
                                                               ELSE {"not called"}
                                                          ELSE {"not called"})}
                                    : before \in each[i2 - 1]}
                IN  each[Len(elements)]
          IN  \E folded \in (IF taken THEN outcomes ELSE {"not called"}) :
                /\ fired_Commit' = [fired_Commit EXCEPT ![self] = @ \cup {<<i>>}]
                /\ backoff' = [backoff EXCEPT ![self] = IF taken THEN 0 ELSE @]
                /\ applied' = [applied EXCEPT ![self] = IF taken THEN folded.applied ELSE @]
                /\ last' = [last EXCEPT ![self] = IF taken THEN folded.last ELSE @]
                /\ answers' = [answers EXCEPT ![self] = IF taken THEN folded.answers ELSE @]
                /\ committed' = [committed EXCEPT ![self] = IF taken THEN folded.committed ELSE @]
                /\ executed' = [executed EXCEPT ![self] = IF taken THEN folded.executed ELSE @]
                /\ history' = [history EXCEPT ![self] = IF taken THEN folded.history ELSE @]
                /\ executeAnswers' = (IF taken THEN folded.executeAnswers ELSE executeAnswers)
                /\ UNCHANGED <<externs, Client_reserved, Client_recovered, issued, completed, open,
                               server, asked, started_Client, calls_submit, fired_Broadcast,
                               knownReply, term, voted, round, stored, base, baseTerm, matched,
                               image, Replica_reserved, Replica_recovered, status, followed, beat,
                               backed, polled, log, settled, seen, sent, acked, assigned, resumeAt,
                               seeksSuccessor, asking, confirmed, probed, started_Replica,
                               calls_read, calls_transfer, calls_checkpoint, fired_Timeout,
                               fired_GrantPreVote, fired_Campaign, fired_GrantVote, fired_Lead,
                               fired_Nominate, fired_TakeOver, fired_Follow, fired_Track,
                               fired_Assign, fired_AssignForwarded, fired_Replicate, fired_Store,
                               fired_SendSnapshot, fired_Extend, fired_InstallSnapshot,
                               fired_Advance, fired_Compact, fired_Relay, fired_Answer,
                               fired_Settle, fired_Attest, knownRequest, knownForward,
                               knownRequestPreVote, knownPreVote, knownRequestVote, knownVote,
                               knownTimeoutNow, knownHeartbeat, knownAlive, knownAppend,
                               knownInstall, knownAppended, knownProbe, knownWitness,
                               knownReadIndex, retiredRequest, retiredReply, retiredForward,
                               retiredRequestPreVote, retiredPreVote, retiredRequestVote,
                               retiredVote, retiredTimeoutNow, retiredHeartbeat, retiredAlive,
                               retiredAppend, retiredInstall, retiredAppended, retiredProbe,
                               retiredWitness, retiredReadIndex, restarts, publishedRequest,
                               publishedReply, publishedForward, publishedRequestPreVote,
                               publishedPreVote, publishedRequestVote, publishedVote,
                               publishedTimeoutNow, publishedHeartbeat, publishedAlive,
                               publishedAppend, publishedInstall, publishedAppended, publishedProbe,
                               publishedWitness, publishedReadIndex, mayCrash, crashed>>
  /\ Advance_

Compact(self) ==  \* RaftService2.mommie:539
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
  /\ self \notin crashed
  /\ started_Replica[self]
  /\ \E i \in {imageIndex(self)} :
       /\ <<i>> \notin fired_Compact[self]
       /\ i >= base[self]
       /\ applied[self] >= i + period
       /\ LET needed ==
                Min({applied[self]}
                    \cup {sent[self][f]
                            : f \in {f \in DOMAIN sent[self] : heardWithin(self, f, 4 * patience)}})
              cut == Max({needed, applied[self] - backlog}) - keep
              taken == cut > base[self]
          IN  /\ fired_Compact' = [fired_Compact EXCEPT ![self] = @ \cup {<<i>>}]
              /\ stored' = [stored EXCEPT ![self] = IF taken
                                                    THEN Slice(@, cut - base[self], Len(@))
                                                    ELSE @]
              /\ base' = [base EXCEPT ![self] = IF taken THEN Max({@, cut}) ELSE @]
              /\ baseTerm' = [baseTerm EXCEPT ![self] = IF taken THEN termAt(self, cut) ELSE @]
              /\ image' = [image EXCEPT ![self] = <<[index |-> applied[self],
                                                     term |-> termAt(self, applied[self]),
                                                     app |-> snapshot(history[self]),
                                                     last |-> last[self],
                                                     answers |-> answers[self]]>>]
              /\ log' = [log EXCEPT ![self] = IF taken
                                              THEN Slice(@, cut - base[self], Len(@))
                                              ELSE @]
              /\ UNCHANGED <<externs, executeAnswers, Client_reserved, Client_recovered, issued,
                             completed, open, server, asked, started_Client, calls_submit,
                             fired_Broadcast, knownReply, term, voted, round, matched,
                             Replica_reserved, Replica_recovered, status, followed, beat, backed,
                             backoff, polled, applied, last, answers, settled, seen, sent, acked,
                             assigned, resumeAt, seeksSuccessor, asking, confirmed, probed,
                             committed, executed, started_Replica, history, calls_read,
                             calls_transfer, calls_checkpoint, fired_Timeout, fired_GrantPreVote,
                             fired_Campaign, fired_GrantVote, fired_Lead, fired_Nominate,
                             fired_TakeOver, fired_Follow, fired_Track, fired_Assign,
                             fired_AssignForwarded, fired_Replicate, fired_Store,
                             fired_SendSnapshot, fired_Extend, fired_InstallSnapshot, fired_Advance,
                             fired_Commit, fired_Relay, fired_Answer, fired_Settle, fired_Attest,
                             knownRequest, knownForward, knownRequestPreVote, knownPreVote,
                             knownRequestVote, knownVote, knownTimeoutNow, knownHeartbeat,
                             knownAlive, knownAppend, knownInstall, knownAppended, knownProbe,
                             knownWitness, knownReadIndex, retiredRequest, retiredReply,
                             retiredForward, retiredRequestPreVote, retiredPreVote,
                             retiredRequestVote, retiredVote, retiredTimeoutNow, retiredHeartbeat,
                             retiredAlive, retiredAppend, retiredInstall, retiredAppended,
                             retiredProbe, retiredWitness, retiredReadIndex, restarts,
                             publishedRequest, publishedReply, publishedForward,
                             publishedRequestPreVote, publishedPreVote, publishedRequestVote,
                             publishedVote, publishedTimeoutNow, publishedHeartbeat, publishedAlive,
                             publishedAppend, publishedInstall, publishedAppended, publishedProbe,
                             publishedWitness, publishedReadIndex, mayCrash, crashed>>
  /\ Advance_

Checkpoint(self) ==  \* RaftService2.mommie:544
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
  /\ self \notin crashed
  /\ started_Replica[self]
  /\ calls_checkpoint[self] < AtMost_checkpoint(self)
  /\ LET taken == applied[self] > imageIndex(self)
         needed ==
           Min({applied[self]}
               \cup {sent[self][f]
                       : f \in {f \in DOMAIN sent[self] : heardWithin(self, f, 4 * patience)}})
         cut == Max({needed, applied[self] - backlog}) - keep
         taken2 == cut > base[self]
     IN  /\ calls_checkpoint' = [calls_checkpoint EXCEPT ![self] = @ + 1]
         /\ stored' = [stored EXCEPT ![self] = IF taken
                                               THEN IF taken2
                                                    THEN Slice(@, cut - base[self], Len(@))
                                                    ELSE @
                                               ELSE @]
         /\ base' = [base EXCEPT ![self] = IF taken THEN IF taken2 THEN Max({@, cut}) ELSE @ ELSE @]
         /\ baseTerm' = [baseTerm EXCEPT ![self] = IF taken
                                                   THEN IF taken2 THEN termAt(self, cut) ELSE @
                                                   ELSE @]
         /\ image' = [image EXCEPT ![self] = IF taken
                                             THEN <<[index |-> applied[self],
                                                     term |-> termAt(self, applied[self]),
                                                     app |-> snapshot(history[self]),
                                                     last |-> last[self],
                                                     answers |-> answers[self]]>>
                                             ELSE @]
         /\ log' = [log EXCEPT ![self] = IF taken
                                         THEN IF taken2
                                              THEN Slice(@, cut - base[self], Len(@))
                                              ELSE @
                                         ELSE @]
         /\ UNCHANGED <<externs, executeAnswers, Client_reserved, Client_recovered, issued,
                        completed, open, server, asked, started_Client, calls_submit,
                        fired_Broadcast, knownReply, term, voted, round, matched, Replica_reserved,
                        Replica_recovered, status, followed, beat, backed, backoff, polled, applied,
                        last, answers, settled, seen, sent, acked, assigned, resumeAt,
                        seeksSuccessor, asking, confirmed, probed, committed, executed,
                        started_Replica, history, calls_read, calls_transfer, fired_Timeout,
                        fired_GrantPreVote, fired_Campaign, fired_GrantVote, fired_Lead,
                        fired_Nominate, fired_TakeOver, fired_Follow, fired_Track, fired_Assign,
                        fired_AssignForwarded, fired_Replicate, fired_Store, fired_SendSnapshot,
                        fired_Extend, fired_InstallSnapshot, fired_Advance, fired_Commit,
                        fired_Compact, fired_Relay, fired_Answer, fired_Settle, fired_Attest,
                        knownRequest, knownForward, knownRequestPreVote, knownPreVote,
                        knownRequestVote, knownVote, knownTimeoutNow, knownHeartbeat, knownAlive,
                        knownAppend, knownInstall, knownAppended, knownProbe, knownWitness,
                        knownReadIndex, retiredRequest, retiredReply, retiredForward,
                        retiredRequestPreVote, retiredPreVote, retiredRequestVote, retiredVote,
                        retiredTimeoutNow, retiredHeartbeat, retiredAlive, retiredAppend,
                        retiredInstall, retiredAppended, retiredProbe, retiredWitness,
                        retiredReadIndex, restarts, publishedRequest, publishedReply,
                        publishedForward, publishedRequestPreVote, publishedPreVote,
                        publishedRequestVote, publishedVote, publishedTimeoutNow,
                        publishedHeartbeat, publishedAlive, publishedAppend, publishedInstall,
                        publishedAppended, publishedProbe, publishedWitness, publishedReadIndex,
                        mayCrash, crashed>>
  /\ Advance_

\* A request that is overdue may not have reached the leader.
Relay(self) ==  \* RaftService2.mommie:553
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
  /\ self \notin crashed
  /\ started_Replica[self]
  /\ followed[self] # <<>>
  /\ \E c \in C :
       \E q \in SentRequest(self, c) :
         /\ q.client = c
         /\ \E used \in UsesRequest(self, c, TRUE, {}, q) :
              \E t \in {term[self]} :
                /\ <<c, q, t>> \notin fired_Relay[self]
                /\ LET heldRequest == knownRequest[self] \cup {used}
                   IN  /\ q.stamp > settled[self][c]
                       /\ q.stamp > last[self][c]
                       /\ fired_Relay' = [fired_Relay EXCEPT ![self] = @ \cup {<<c, q, t>>}]
                       /\ publishedForward' = publishedForward
                                              \cup {[by |-> self,
                                                     to |-> {followed[self][1]},
                                                     aud |-> {},
                                                     rec |-> [term |-> t, request |-> q]]}
                       /\ retiredForward' = Republished(retiredForward,
                                                        [by |-> self,
                                                         to |-> {followed[self][1]},
                                                         aud |-> {},
                                                         rec |-> [term |-> t, request |-> q]])
                       /\ knownRequest' = [knownRequest EXCEPT ![self] = heldRequest]
                       /\ UNCHANGED <<externs, executeAnswers, Client_reserved, Client_recovered,
                                      issued, completed, open, server, asked, started_Client,
                                      calls_submit, fired_Broadcast, knownReply, term, voted, round,
                                      stored, base, baseTerm, matched, image, Replica_reserved,
                                      Replica_recovered, status, followed, beat, backed, backoff,
                                      polled, log, applied, last, answers, settled, seen, sent,
                                      acked, assigned, resumeAt, seeksSuccessor, asking, confirmed,
                                      probed, committed, executed, started_Replica, history,
                                      calls_read, calls_transfer, calls_checkpoint, fired_Timeout,
                                      fired_GrantPreVote, fired_Campaign, fired_GrantVote,
                                      fired_Lead, fired_Nominate, fired_TakeOver, fired_Follow,
                                      fired_Track, fired_Assign, fired_AssignForwarded,
                                      fired_Replicate, fired_Store, fired_SendSnapshot,
                                      fired_Extend, fired_InstallSnapshot, fired_Advance,
                                      fired_Commit, fired_Compact, fired_Answer, fired_Settle,
                                      fired_Attest, knownForward, knownRequestPreVote, knownPreVote,
                                      knownRequestVote, knownVote, knownTimeoutNow, knownHeartbeat,
                                      knownAlive, knownAppend, knownInstall, knownAppended,
                                      knownProbe, knownWitness, knownReadIndex, retiredRequest,
                                      retiredReply, retiredRequestPreVote, retiredPreVote,
                                      retiredRequestVote, retiredVote, retiredTimeoutNow,
                                      retiredHeartbeat, retiredAlive, retiredAppend, retiredInstall,
                                      retiredAppended, retiredProbe, retiredWitness,
                                      retiredReadIndex, restarts, publishedRequest, publishedReply,
                                      publishedRequestPreVote, publishedPreVote,
                                      publishedRequestVote, publishedVote, publishedTimeoutNow,
                                      publishedHeartbeat, publishedAlive, publishedAppend,
                                      publishedInstall, publishedAppended, publishedProbe,
                                      publishedWitness, publishedReadIndex, mayCrash, crashed>>
  /\ Advance_

\* The answer comes from the client table, so any replica that has the request can give it.
Answer(self) ==  \* RaftService2.mommie:561
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
  /\ self \notin crashed
  /\ started_Replica[self]
  /\ \E c \in C :
       \E q \in SentRequest(self, c) :
         /\ q.client = c
         /\ \E used \in UsesRequest(self, c, TRUE, {}, q) :
              /\ <<c, q>> \notin fired_Answer[self]
              /\ LET heldRequest == knownRequest[self] \cup {used}
                 IN  /\ q.stamp > settled[self][c]
                     /\ q.stamp <= last[self][c]
                     /\ q.stamp >= last[self][c]
                     /\ LET retiring ==
                              {stm2 \in publishedForward :
                                 /\ stm2.by = self \/ self \in stm2.to
                                 /\ stm2.by = self
                                 /\ stm2.rec.request.client = c
                                 /\ stm2.rec.request.stamp <= q.stamp}
                        IN  /\ fired_Answer' = [fired_Answer EXCEPT ![self] = @ \cup {<<c, q>>}]
                            /\ knownForward' = [knownForward EXCEPT ![self] = {stm3 \in @ :
                                                                                 ~(/\ stm3.by = self
                                                                                   /\ stm3.rec.request.client = c
                                                                                   /\ stm3.rec.request.stamp
                                                                                      <= q.stamp)}]
                            /\ publishedReply' = publishedReply
                                                 \cup {[by |-> self,
                                                        to |-> {c},
                                                        aud |-> {},
                                                        rec |-> [client |-> c,
                                                                 stamp |-> q.stamp,
                                                                 res |-> answers[self][c]]]}
                            /\ retiredForward' = retiredForward
                                                 \cup {[at |-> self, stm |-> stm]
                                                         : stm \in retiring}
                            /\ retiredReply' = Republished(retiredReply,
                                                           [by |-> self,
                                                            to |-> {c},
                                                            aud |-> {},
                                                            rec |-> [client |-> c,
                                                                     stamp |-> q.stamp,
                                                                     res |-> answers[self][c]]])
                            /\ knownRequest' = [knownRequest EXCEPT ![self] = heldRequest]
                            /\ UNCHANGED <<externs, executeAnswers, Client_reserved,
                                           Client_recovered, issued, completed, open, server, asked,
                                           started_Client, calls_submit, fired_Broadcast,
                                           knownReply, term, voted, round, stored, base, baseTerm,
                                           matched, image, Replica_reserved, Replica_recovered,
                                           status, followed, beat, backed, backoff, polled, log,
                                           applied, last, answers, settled, seen, sent, acked,
                                           assigned, resumeAt, seeksSuccessor, asking, confirmed,
                                           probed, committed, executed, started_Replica, history,
                                           calls_read, calls_transfer, calls_checkpoint,
                                           fired_Timeout, fired_GrantPreVote, fired_Campaign,
                                           fired_GrantVote, fired_Lead, fired_Nominate,
                                           fired_TakeOver, fired_Follow, fired_Track, fired_Assign,
                                           fired_AssignForwarded, fired_Replicate, fired_Store,
                                           fired_SendSnapshot, fired_Extend, fired_InstallSnapshot,
                                           fired_Advance, fired_Commit, fired_Compact, fired_Relay,
                                           fired_Settle, fired_Attest, knownRequestPreVote,
                                           knownPreVote, knownRequestVote, knownVote,
                                           knownTimeoutNow, knownHeartbeat, knownAlive, knownAppend,
                                           knownInstall, knownAppended, knownProbe, knownWitness,
                                           knownReadIndex, retiredRequest, retiredRequestPreVote,
                                           retiredPreVote, retiredRequestVote, retiredVote,
                                           retiredTimeoutNow, retiredHeartbeat, retiredAlive,
                                           retiredAppend, retiredInstall, retiredAppended,
                                           retiredProbe, retiredWitness, retiredReadIndex, restarts,
                                           publishedRequest, publishedForward,
                                           publishedRequestPreVote, publishedPreVote,
                                           publishedRequestVote, publishedVote, publishedTimeoutNow,
                                           publishedHeartbeat, publishedAlive, publishedAppend,
                                           publishedInstall, publishedAppended, publishedProbe,
                                           publishedWitness, publishedReadIndex, mayCrash, crashed>>
  /\ Advance_

\* A client has one call open, so its request acknowledges the earlier answers.
Settle(self) ==  \* RaftService2.mommie:570
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
  /\ self \notin crashed
  /\ started_Replica[self]
  /\ \E c \in C :
       \E q \in SentRequest(self, c) :
         /\ q.client = c
         /\ \E used \in UsesRequest(self, c, TRUE, {}, q) :
              /\ <<c, q>> \notin fired_Settle[self]
              /\ LET heldRequest == knownRequest[self] \cup {used}
                 IN  /\ q.stamp - 1 > settled[self][c]
                     /\ LET retiring ==
                              {stm2 \in publishedReply :
                                 /\ stm2.by = self
                                 /\ stm2.by = self
                                 /\ stm2.rec.client = c
                                 /\ stm2.rec.stamp < q.stamp}
                            retiring2 ==
                              {stm4 \in publishedForward :
                                 /\ stm4.by = self \/ self \in stm4.to
                                 /\ stm4.by = self
                                 /\ stm4.rec.request.client = c
                                 /\ stm4.rec.request.stamp < q.stamp}
                        IN  /\ fired_Settle' = [fired_Settle EXCEPT ![self] = @ \cup {<<c, q>>}]
                            /\ settled' = [settled EXCEPT ![self] = (c :> Max({@[c], q.stamp - 1}))
                                                                    @@ @]
                            /\ knownForward' = [knownForward EXCEPT ![self] = {stm5 \in @ :
                                                                                 ~(/\ stm5.by = self
                                                                                   /\ stm5.rec.request.client = c
                                                                                   /\ stm5.rec.request.stamp
                                                                                      < q.stamp)}]
                            /\ retiredForward' = retiredForward
                                                 \cup {[at |-> self, stm |-> stm3]
                                                         : stm3 \in retiring2}
                            /\ retiredReply' = retiredReply
                                               \cup {[at |-> self, stm |-> stm] : stm \in retiring}
                            /\ knownRequest' = [knownRequest EXCEPT ![self] = heldRequest]
                            /\ UNCHANGED <<externs, executeAnswers, Client_reserved,
                                           Client_recovered, issued, completed, open, server, asked,
                                           started_Client, calls_submit, fired_Broadcast,
                                           knownReply, term, voted, round, stored, base, baseTerm,
                                           matched, image, Replica_reserved, Replica_recovered,
                                           status, followed, beat, backed, backoff, polled, log,
                                           applied, last, answers, seen, sent, acked, assigned,
                                           resumeAt, seeksSuccessor, asking, confirmed, probed,
                                           committed, executed, started_Replica, history,
                                           calls_read, calls_transfer, calls_checkpoint,
                                           fired_Timeout, fired_GrantPreVote, fired_Campaign,
                                           fired_GrantVote, fired_Lead, fired_Nominate,
                                           fired_TakeOver, fired_Follow, fired_Track, fired_Assign,
                                           fired_AssignForwarded, fired_Replicate, fired_Store,
                                           fired_SendSnapshot, fired_Extend, fired_InstallSnapshot,
                                           fired_Advance, fired_Commit, fired_Compact, fired_Relay,
                                           fired_Answer, fired_Attest, knownRequestPreVote,
                                           knownPreVote, knownRequestVote, knownVote,
                                           knownTimeoutNow, knownHeartbeat, knownAlive, knownAppend,
                                           knownInstall, knownAppended, knownProbe, knownWitness,
                                           knownReadIndex, retiredRequest, retiredRequestPreVote,
                                           retiredPreVote, retiredRequestVote, retiredVote,
                                           retiredTimeoutNow, retiredHeartbeat, retiredAlive,
                                           retiredAppend, retiredInstall, retiredAppended,
                                           retiredProbe, retiredWitness, retiredReadIndex, restarts,
                                           publishedRequest, publishedReply, publishedForward,
                                           publishedRequestPreVote, publishedPreVote,
                                           publishedRequestVote, publishedVote, publishedTimeoutNow,
                                           publishedHeartbeat, publishedAlive, publishedAppend,
                                           publishedInstall, publishedAppended, publishedProbe,
                                           publishedWitness, publishedReadIndex, mayCrash, crashed>>
  /\ Advance_

Ask(self) ==  \* RaftService2.mommie:582
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
  /\ self \notin crashed
  /\ started_Replica[self]
  /\ calls_read[self] < AtMost_read(self)
  /\ Replica_recovered[self]
  /\ LET asking1 == asking[self] + 1
         taken == asking1 > Replica_reserved[self]
         retiring ==
           {stm2 \in publishedProbe :
              (stm2.by = self \/ self \in stm2.to) /\ stm2.by = self /\ stm2.rec.n < asking1}
     IN  /\ calls_read' = [calls_read EXCEPT ![self] = @ + 1]
         /\ Replica_reserved' = [Replica_reserved EXCEPT ![self] = IF taken THEN @ + span ELSE @]
         /\ asking' = [asking EXCEPT ![self] = asking1]
         /\ probed' = [probed EXCEPT ![self] = (self :> Max({@[self], asking1})) @@ @]
         /\ knownProbe' = [knownProbe EXCEPT ![self] = {stm3 \in @ :
                                                          ~(stm3.by = self /\ stm3.rec.n < asking1)}]
         /\ publishedProbe' = publishedProbe
                              \cup {[by |-> self, to |-> R, aud |-> {}, rec |-> [n |-> asking1]]}
         /\ retiredProbe' = Republished(retiredProbe,
                                        [by |-> self, to |-> R, aud |-> {}, rec |-> [n |-> asking1]])
                            \cup {[at |-> self, stm |-> stm] : stm \in retiring}
         /\ UNCHANGED <<externs, executeAnswers, Client_reserved, Client_recovered, issued,
                        completed, open, server, asked, started_Client, calls_submit,
                        fired_Broadcast, knownReply, term, voted, round, stored, base, baseTerm,
                        matched, image, Replica_recovered, status, followed, beat, backed, backoff,
                        polled, log, applied, last, answers, settled, seen, sent, acked, assigned,
                        resumeAt, seeksSuccessor, confirmed, committed, executed, started_Replica,
                        history, calls_transfer, calls_checkpoint, fired_Timeout,
                        fired_GrantPreVote, fired_Campaign, fired_GrantVote, fired_Lead,
                        fired_Nominate, fired_TakeOver, fired_Follow, fired_Track, fired_Assign,
                        fired_AssignForwarded, fired_Replicate, fired_Store, fired_SendSnapshot,
                        fired_Extend, fired_InstallSnapshot, fired_Advance, fired_Commit,
                        fired_Compact, fired_Relay, fired_Answer, fired_Settle, fired_Attest,
                        knownRequest, knownForward, knownRequestPreVote, knownPreVote,
                        knownRequestVote, knownVote, knownTimeoutNow, knownHeartbeat, knownAlive,
                        knownAppend, knownInstall, knownAppended, knownWitness, knownReadIndex,
                        retiredRequest, retiredReply, retiredForward, retiredRequestPreVote,
                        retiredPreVote, retiredRequestVote, retiredVote, retiredTimeoutNow,
                        retiredHeartbeat, retiredAlive, retiredAppend, retiredInstall,
                        retiredAppended, retiredWitness, retiredReadIndex, restarts,
                        publishedRequest, publishedReply, publishedForward, publishedRequestPreVote,
                        publishedPreVote, publishedRequestVote, publishedVote, publishedTimeoutNow,
                        publishedHeartbeat, publishedAlive, publishedAppend, publishedInstall,
                        publishedAppended, publishedWitness, publishedReadIndex, mayCrash, crashed>>
  /\ Advance_

\* It answers again in each term, and once more as a leader that has committed in its term.
Attest(self) ==  \* RaftService2.mommie:594
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
  /\ self \notin crashed
  /\ started_Replica[self]
  /\ \E p \in R :
       \E q \in SentProbe(self, p) :
         \E used \in UsesProbe(self, p, TRUE, {}, q) :
           \E t \in {term[self]} :
             \E leads \in {status[self] = "Leader" /\ termAt(self, applied[self]) = term[self]} :
               /\ <<p, q, t, leads>> \notin fired_Attest[self]
               /\ LET heldProbe == knownProbe[self] \cup {used}
                  IN  /\ q.n >= probed[self][p]
                      /\ LET retiring ==
                               {stm2 \in publishedProbe :
                                  /\ stm2.by = self \/ self \in stm2.to
                                  /\ self \in stm2.to
                                  /\ stm2.by = p
                                  /\ stm2.rec.n < q.n}
                             retiring2 ==
                               {stm5 \in publishedWitness :
                                  /\ stm5.by = self \/ self \in stm5.to
                                  /\ stm5.by = self
                                  /\ stm5.rec.asker = p
                                  /\ stm5.rec.n < q.n}
                             retiring3 ==
                               {stm8 \in publishedReadIndex :
                                  /\ stm8.by = self \/ self \in stm8.to
                                  /\ stm8.by = self
                                  /\ stm8.rec.asker = p
                                  /\ stm8.rec.n < q.n}
                         IN  /\ fired_Attest' = [fired_Attest EXCEPT ![self] = @
                                                                               \cup {<<p, q, t,
                                                                                       leads>>}]
                             /\ probed' = [probed EXCEPT ![self] = (p :> Max({@[p], q.n})) @@ @]
                             /\ knownProbe' = [[knownProbe EXCEPT ![self] = heldProbe] EXCEPT ![self] = {stm3 \in @ :
                                                                                                           ~(/\ stm3.mine
                                                                                                             /\ stm3.by = p
                                                                                                             /\ stm3.rec.n
                                                                                                                < q.n)}]
                             /\ knownReadIndex' = [knownReadIndex EXCEPT ![self] = {stm9 \in @ :
                                                                                      ~(/\ stm9.by = self
                                                                                        /\ stm9.rec.asker = p
                                                                                        /\ stm9.rec.n
                                                                                           < q.n)}]
                             /\ knownWitness' = [knownWitness EXCEPT ![self] = {stm6 \in @ :
                                                                                  ~(/\ stm6.by = self
                                                                                    /\ stm6.rec.asker = p
                                                                                    /\ stm6.rec.n
                                                                                       < q.n)}]
                             /\ publishedReadIndex' = (IF leads
                                                       THEN publishedReadIndex
                                                            \cup {[by |-> self,
                                                                   to |-> {p},
                                                                   aud |-> {},
                                                                   rec |-> [asker |-> p,
                                                                            n |-> q.n,
                                                                            term |-> t,
                                                                            index |-> applied[self]]]}
                                                       ELSE publishedReadIndex)
                             /\ publishedWitness' = publishedWitness
                                                    \cup {[by |-> self,
                                                           to |-> {p},
                                                           aud |-> {},
                                                           rec |-> [asker |-> p,
                                                                    n |-> q.n,
                                                                    term |-> t]]}
                             /\ retiredProbe' = retiredProbe
                                                \cup {[at |-> self, stm |-> stm] : stm \in retiring}
                             /\ retiredReadIndex' = (IF leads
                                                     THEN Republished(retiredReadIndex,
                                                                      [by |-> self,
                                                                       to |-> {p},
                                                                       aud |-> {},
                                                                       rec |-> [asker |-> p,
                                                                                n |-> q.n,
                                                                                term |-> t,
                                                                                index |-> applied[self]]])
                                                     ELSE retiredReadIndex)
                                                    \cup {[at |-> self, stm |-> stm7]
                                                            : stm7 \in retiring3}
                             /\ retiredWitness' = Republished(retiredWitness,
                                                              [by |-> self,
                                                               to |-> {p},
                                                               aud |-> {},
                                                               rec |-> [asker |-> p,
                                                                        n |-> q.n,
                                                                        term |-> t]])
                                                  \cup {[at |-> self, stm |-> stm4]
                                                          : stm4 \in retiring2}
                             /\ UNCHANGED <<externs, executeAnswers, Client_reserved,
                                            Client_recovered, issued, completed, open, server,
                                            asked, started_Client, calls_submit, fired_Broadcast,
                                            knownReply, term, voted, round, stored, base, baseTerm,
                                            matched, image, Replica_reserved, Replica_recovered,
                                            status, followed, beat, backed, backoff, polled, log,
                                            applied, last, answers, settled, seen, sent, acked,
                                            assigned, resumeAt, seeksSuccessor, asking, confirmed,
                                            committed, executed, started_Replica, history,
                                            calls_read, calls_transfer, calls_checkpoint,
                                            fired_Timeout, fired_GrantPreVote, fired_Campaign,
                                            fired_GrantVote, fired_Lead, fired_Nominate,
                                            fired_TakeOver, fired_Follow, fired_Track, fired_Assign,
                                            fired_AssignForwarded, fired_Replicate, fired_Store,
                                            fired_SendSnapshot, fired_Extend, fired_InstallSnapshot,
                                            fired_Advance, fired_Commit, fired_Compact, fired_Relay,
                                            fired_Answer, fired_Settle, knownRequest, knownForward,
                                            knownRequestPreVote, knownPreVote, knownRequestVote,
                                            knownVote, knownTimeoutNow, knownHeartbeat, knownAlive,
                                            knownAppend, knownInstall, knownAppended,
                                            retiredRequest, retiredReply, retiredForward,
                                            retiredRequestPreVote, retiredPreVote,
                                            retiredRequestVote, retiredVote, retiredTimeoutNow,
                                            retiredHeartbeat, retiredAlive, retiredAppend,
                                            retiredInstall, retiredAppended, restarts,
                                            publishedRequest, publishedReply, publishedForward,
                                            publishedRequestPreVote, publishedPreVote,
                                            publishedRequestVote, publishedVote,
                                            publishedTimeoutNow, publishedHeartbeat, publishedAlive,
                                            publishedAppend, publishedInstall, publishedAppended,
                                            publishedProbe, mayCrash, crashed>>
  /\ Advance_

\* A majority was still in the leader's term after the round began, so no later leader had answered a write by then.
Confirm(self) ==  \* RaftService2.mommie:609
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
  /\ self \notin crashed
  /\ started_Replica[self]
  /\ Replica_recovered[self]
  /\ \E x \in UNION {SentReadIndex(self, by) : by \in R} :
       /\ x.asker = self
       /\ \E quorum \in {some \in SUBSET {by \in R : x \in SentReadIndex(self, by)} :
                           Cardinality(some) = 1} :
            \E used \in Product([by \in quorum |-> UsesReadIndex(self, by, TRUE, {}, x)]) :
              /\ IsPositive(majority) = TRUE
              /\ LET w == [asker |-> self, n |-> x.n, term |-> x.term]
                 IN  \E quorum2 \in {some2 \in SUBSET {by2 \in R : w \in SentWitness(self, by2)} :
                                       Cardinality(some2) = majority} :
                       \E used2 \in Product([by2 \in quorum2 |->
                                               UsesWitness(self, by2, TRUE, {}, w)]) :
                         LET heldWitness == knownWitness[self] \cup {used2[by2] : by2 \in quorum2}
                         IN  LET heldReadIndex ==
                                   knownReadIndex[self] \cup {used[by] : by \in quorum}
                             IN  /\ x.term = term[self]
                                 /\ x.n > confirmed[self]
                                 /\ x.n >= asking[self]
                                 /\ x.index <= Max({applied[self], matched[self]})
                                 /\ LET commit == x.index
                                        taken == commit > applied[self]
                                        elements ==
                                          Slice(log[self],
                                                applied[self] - base[self],
                                                commit - base[self])
                                        outcomes ==
                                          LET each[i2 \in 0..Len(elements)] ==
                                                IF i2 = 0
                                                THEN {[answers |-> answers[self],
                                                       applied |-> applied[self],
                                                       committed |-> committed[self],
                                                       executed |-> executed[self],
                                                       last |-> last[self],
                                                       executeAnswers |-> executeAnswers,
                                                       history |-> history[self]]}
                                                ELSE UNION {LET e == elements[i2]
                                                                applied12 == before.applied
                                                                applied13 == applied12 + 1
                                                                taken4 == e.request # <<>>
                                                                q == e.request[1]
                                                                last1 == before.last
                                                                taken5 == q.stamp > last1[q.client]
                                                                history1 == before.history
                                                            IN  UNION {{[answers |-> IF taken4
                                                                                     THEN IF taken5
                                                                                          THEN (q.client
                                                                                                :> res)
                                                                                               @@ before.answers
                                                                                          ELSE before.answers
                                                                                     ELSE before.answers,
                                                                         applied |-> applied13,
                                                                         committed |-> (applied13
                                                                                        :> e)
                                                                                       @@ before.committed,
                                                                         executed |-> IF taken4
                                                                                      THEN IF taken5
                                                                                           THEN (applied13
                                                                                                 :> q)
                                                                                                @@ before.executed
                                                                                           ELSE before.executed
                                                                                      ELSE before.executed,
                                                                         last |-> IF taken4
                                                                                  THEN IF taken5
                                                                                       THEN (q.client
                                                                                             :> q.stamp)
                                                                                            @@ last1
                                                                                       ELSE last1
                                                                                  ELSE before.last,
                                                                         executeAnswers |-> IF taken4
                                                                                            THEN IF taken5
                                                                                                 THEN executeAnswered(before.executeAnswers,
                                                                                                                      <<history1,
                                                                                                                        <<q.client,
                                                                                                                          q.op>>>>,
                                                                                                                      res)
                                                                                                 ELSE before.executeAnswers
                                                                                            ELSE before.executeAnswers,
                                                                         history |-> IF taken4
                                                                                     THEN IF taken5
                                                                                          THEN Append(history1,
                                                                                                      <<"execute",
                                                                                                        <<q.client,
                                                                                                          q.op>>>>)
                                                                                          ELSE before.history
                                                                                     ELSE before.history]}
                                                                         : res \in (IF taken4
                                                                                    THEN IF taken5
                                                                                         THEN execute(before.executeAnswers,
                                                                                                      history1,
                                                                                                      q.client,
                                                                                                      q.op)
                                                                                         ELSE {"not called"}
                                                                                    ELSE {"not called"})}
                                                              : before \in each[i2 - 1]}
                                          IN  each[Len(elements)]
                                    IN  \E folded \in (IF taken THEN outcomes ELSE {"not called"}) :
                                          LET retiring ==
                                                {stm2 \in publishedWitness :
                                                   /\ stm2.by = self \/ self \in stm2.to
                                                   /\ self \in stm2.to
                                                   /\ stm2.rec.asker = self
                                                   /\ stm2.rec.n <= x.n}
                                              retiring2 ==
                                                {stm5 \in publishedReadIndex :
                                                   /\ stm5.by = self \/ self \in stm5.to
                                                   /\ self \in stm5.to
                                                   /\ stm5.rec.asker = self
                                                   /\ stm5.rec.n <= x.n}
                                          IN  /\ backoff' = [backoff EXCEPT ![self] = IF taken
                                                                                      THEN 0
                                                                                      ELSE @]
                                              /\ applied' = [applied EXCEPT ![self] = IF taken
                                                                                      THEN folded.applied
                                                                                      ELSE @]
                                              /\ last' = [last EXCEPT ![self] = IF taken
                                                                                THEN folded.last
                                                                                ELSE @]
                                              /\ answers' = [answers EXCEPT ![self] = IF taken
                                                                                      THEN folded.answers
                                                                                      ELSE @]
                                              /\ confirmed' = [confirmed EXCEPT ![self] = x.n]
                                              /\ committed' = [committed EXCEPT ![self] = IF taken
                                                                                          THEN folded.committed
                                                                                          ELSE @]
                                              /\ executed' = [executed EXCEPT ![self] = IF taken
                                                                                        THEN folded.executed
                                                                                        ELSE @]
                                              /\ history' = [history EXCEPT ![self] = IF taken
                                                                                      THEN folded.history
                                                                                      ELSE @]
                                              /\ knownReadIndex' = [[knownReadIndex EXCEPT ![self] = heldReadIndex] EXCEPT ![self] = {stm6 \in @ :
                                                                                                                                        ~(/\ stm6.mine
                                                                                                                                          /\ stm6.rec.asker = self
                                                                                                                                          /\ stm6.rec.n
                                                                                                                                             <= x.n)}]
                                              /\ knownWitness' = [[knownWitness EXCEPT ![self] = heldWitness] EXCEPT ![self] = {stm3 \in @ :
                                                                                                                                  ~(/\ stm3.mine
                                                                                                                                    /\ stm3.rec.asker = self
                                                                                                                                    /\ stm3.rec.n
                                                                                                                                       <= x.n)}]
                                              /\ retiredReadIndex' = retiredReadIndex
                                                                     \cup {[at |-> self,
                                                                            stm |-> stm4]
                                                                             : stm4 \in retiring2}
                                              /\ retiredWitness' = retiredWitness
                                                                   \cup {[at |-> self, stm |-> stm]
                                                                           : stm \in retiring}
                                              /\ executeAnswers' = (IF taken
                                                                    THEN folded.executeAnswers
                                                                    ELSE executeAnswers)
                                              /\ UNCHANGED <<externs, Client_reserved,
                                                             Client_recovered, issued, completed,
                                                             open, server, asked, started_Client,
                                                             calls_submit, fired_Broadcast,
                                                             knownReply, term, voted, round, stored,
                                                             base, baseTerm, matched, image,
                                                             Replica_reserved, Replica_recovered,
                                                             status, followed, beat, backed, polled,
                                                             log, settled, seen, sent, acked,
                                                             assigned, resumeAt, seeksSuccessor,
                                                             asking, probed, started_Replica,
                                                             calls_read, calls_transfer,
                                                             calls_checkpoint, fired_Timeout,
                                                             fired_GrantPreVote, fired_Campaign,
                                                             fired_GrantVote, fired_Lead,
                                                             fired_Nominate, fired_TakeOver,
                                                             fired_Follow, fired_Track,
                                                             fired_Assign, fired_AssignForwarded,
                                                             fired_Replicate, fired_Store,
                                                             fired_SendSnapshot, fired_Extend,
                                                             fired_InstallSnapshot, fired_Advance,
                                                             fired_Commit, fired_Compact,
                                                             fired_Relay, fired_Answer,
                                                             fired_Settle, fired_Attest,
                                                             knownRequest, knownForward,
                                                             knownRequestPreVote, knownPreVote,
                                                             knownRequestVote, knownVote,
                                                             knownTimeoutNow, knownHeartbeat,
                                                             knownAlive, knownAppend, knownInstall,
                                                             knownAppended, knownProbe,
                                                             retiredRequest, retiredReply,
                                                             retiredForward, retiredRequestPreVote,
                                                             retiredPreVote, retiredRequestVote,
                                                             retiredVote, retiredTimeoutNow,
                                                             retiredHeartbeat, retiredAlive,
                                                             retiredAppend, retiredInstall,
                                                             retiredAppended, retiredProbe,
                                                             restarts, publishedRequest,
                                                             publishedReply, publishedForward,
                                                             publishedRequestPreVote,
                                                             publishedPreVote, publishedRequestVote,
                                                             publishedVote, publishedTimeoutNow,
                                                             publishedHeartbeat, publishedAlive,
                                                             publishedAppend, publishedInstall,
                                                             publishedAppended, publishedProbe,
                                                             publishedWitness, publishedReadIndex,
                                                             mayCrash, crashed>>
  /\ Advance_

\* Timeout, if nothing that is promised and has not arrived would have prevented it.
Timely_Timeout(self) ==  \* RaftService2.mommie:334
  /\ (stage = 0 \/ <<stage, self>> \in {<<5, r1>>}) = TRUE
  /\ self \notin crashed
  /\ started_Replica[self]
  /\ Replica_recovered[self]
  /\ status[self] # "Leader"
  /\ term[self] < maxTerm
  /\ \E t \in {backed[self]} :
       \E n \in {IF backed[self] = term[self] THEN beat[self] + matched[self] ELSE 0} :
         \E k \in {round[self]} :
           /\ <<t, n, k>> \notin fired_Timeout[self]
           /\ k < maxRound
           /\ k < maxRound
           /\ LET round1 == round[self] + 1
                  retiring ==
                    {stm2 \in publishedRequestPreVote :
                       /\ stm2.by = self \/ self \in stm2.to
                       /\ stm2.by = self
                       /\ stm2.rec.round < round1}
                  retiring2 ==
                    {stm5 \in publishedPreVote :
                       /\ stm5.by = self \/ self \in stm5.to
                       /\ self \in stm5.to
                       /\ stm5.rec.candidate = self
                       /\ stm5.rec.round < round1}
                  t_2 == term[self] + 1
                  taken2 == t_2 > term[self]
                  retiring3 ==
                    {stm8 \in publishedRequestVote :
                       (stm8.by = self \/ self \in stm8.to) /\ stm8.rec.term < t_2}
                  retiring4 ==
                    {stm11 \in publishedVote :
                       (stm11.by = self \/ self \in stm11.to) /\ stm11.rec.term < t_2}
                  retiring5 ==
                    {stm14 \in publishedTimeoutNow :
                       (stm14.by = self \/ self \in stm14.to) /\ stm14.rec.term < t_2}
                  retiring6 ==
                    {stm17 \in publishedHeartbeat :
                       /\ \/ stm17.by = self
                          \/ /\ self \in stm17.to
                             /\ [by |-> stm17.by,
                                 mine |-> TRUE,
                                 aud |-> stm17.aud,
                                 rec |-> stm17.rec]
                                \in knownHeartbeat[self]
                       /\ stm17.rec.term < t_2}
                  retiring7 ==
                    {stm20 \in publishedAlive :
                       (stm20.by = self \/ self \in stm20.to) /\ stm20.rec.term < t_2}
                  retiring8 ==
                    {stm23 \in publishedForward :
                       (stm23.by = self \/ self \in stm23.to) /\ stm23.rec.term < t_2}
                  retiring9 ==
                    {stm26 \in publishedAppend :
                       (stm26.by = self \/ self \in stm26.to) /\ stm26.rec.term < t_2}
                  retiring10 ==
                    {stm29 \in publishedInstall :
                       (stm29.by = self \/ self \in stm29.to) /\ stm29.rec.term < t_2}
                  retiring11 ==
                    {stm32 \in publishedAppended :
                       (stm32.by = self \/ self \in stm32.to) /\ stm32.rec.term < t_2}
                  retiring12 ==
                    {stm35 \in publishedWitness :
                       (stm35.by = self \/ self \in stm35.to) /\ stm35.rec.term < t_2}
                  retiring13 ==
                    {stm38 \in publishedReadIndex :
                       (stm38.by = self \/ self \in stm38.to) /\ stm38.rec.term < t_2}
                  term1 == IF taken2 THEN t_2 ELSE term[self]
                  taken3 == term1 > backed[self]
                  log1 == IF taken2 THEN stored[self] ELSE log[self]
              IN  /\ fired_Timeout' = [fired_Timeout EXCEPT ![self] = @ \cup {<<t, n, k>>}]
                  /\ term' = [term EXCEPT ![self] = IF preVote THEN @ ELSE term1]
                  /\ voted' = [voted EXCEPT ![self] = IF preVote THEN @ ELSE TRUE]
                  /\ round' = [round EXCEPT ![self] = IF preVote THEN round1 ELSE @]
                  /\ matched' = [matched EXCEPT ![self] = IF preVote
                                                          THEN @
                                                          ELSE IF taken2 THEN applied[self] ELSE @]
                  /\ status' = [status EXCEPT ![self] = IF preVote
                                                        THEN "PreCandidate"
                                                        ELSE "Candidate"]
                  /\ followed' = [followed EXCEPT ![self] = IF preVote
                                                            THEN <<>>
                                                            ELSE IF taken2 THEN <<>> ELSE @]
                  /\ beat' = [beat EXCEPT ![self] = IF preVote THEN @ ELSE IF taken2 THEN 0 ELSE @]
                  /\ backed' = [backed EXCEPT ![self] = IF preVote
                                                        THEN @
                                                        ELSE IF taken3 THEN term1 ELSE @]
                  /\ backoff' = [backoff EXCEPT ![self] = IF preVote
                                                          THEN @
                                                          ELSE IF taken3
                                                               THEN Min({@ + 1, maxBackoff})
                                                               ELSE @]
                  /\ log' = [log EXCEPT ![self] = IF preVote THEN @ ELSE log1]
                  /\ seen' = [seen EXCEPT ![self] = IF preVote
                                                    THEN @
                                                    ELSE IF taken2 THEN <<>> ELSE @]
                  /\ sent' = [sent EXCEPT ![self] = IF preVote
                                                    THEN @
                                                    ELSE IF taken2 THEN <<>> ELSE @]
                  /\ acked' = [acked EXCEPT ![self] = IF preVote
                                                      THEN @
                                                      ELSE IF taken2 THEN <<>> ELSE @]
                  /\ resumeAt' = [resumeAt EXCEPT ![self] = IF preVote
                                                            THEN @
                                                            ELSE IF taken2 THEN 0 ELSE @]
                  /\ seeksSuccessor' = [seeksSuccessor EXCEPT ![self] = IF preVote
                                                                        THEN @
                                                                        ELSE IF taken2
                                                                             THEN FALSE
                                                                             ELSE @]
                  /\ knownAlive' = (IF preVote
                                    THEN knownAlive
                                    ELSE IF taken2
                                         THEN [knownAlive EXCEPT ![self] = {stm21 \in @ :
                                                                              ~(stm21.rec.term < t_2)}]
                                         ELSE knownAlive)
                  /\ knownAppend' = (IF preVote
                                     THEN knownAppend
                                     ELSE IF taken2
                                          THEN [knownAppend EXCEPT ![self] = {stm27 \in @ :
                                                                                ~(stm27.rec.term
                                                                                  < t_2)}]
                                          ELSE knownAppend)
                  /\ knownAppended' = (IF preVote
                                       THEN knownAppended
                                       ELSE IF taken2
                                            THEN [knownAppended EXCEPT ![self] = {stm33 \in @ :
                                                                                    ~(stm33.rec.term
                                                                                      < t_2)}]
                                            ELSE knownAppended)
                  /\ knownForward' = (IF preVote
                                      THEN knownForward
                                      ELSE IF taken2
                                           THEN [knownForward EXCEPT ![self] = {stm24 \in @ :
                                                                                  ~(stm24.rec.term
                                                                                    < t_2)}]
                                           ELSE knownForward)
                  /\ knownHeartbeat' = (IF preVote
                                        THEN knownHeartbeat
                                        ELSE IF taken2
                                             THEN [knownHeartbeat EXCEPT ![self] = {stm18 \in @ :
                                                                                      ~(stm18.rec.term
                                                                                        < t_2)}]
                                             ELSE knownHeartbeat)
                  /\ knownInstall' = (IF preVote
                                      THEN knownInstall
                                      ELSE IF taken2
                                           THEN [knownInstall EXCEPT ![self] = {stm30 \in @ :
                                                                                  ~(stm30.rec.term
                                                                                    < t_2)}]
                                           ELSE knownInstall)
                  /\ knownPreVote' = (IF preVote
                                      THEN [knownPreVote EXCEPT ![self] = {stm6 \in @ :
                                                                             ~(/\ stm6.mine
                                                                               /\ stm6.rec.candidate = self
                                                                               /\ stm6.rec.round
                                                                                  < round1)}]
                                      ELSE knownPreVote)
                  /\ knownReadIndex' = (IF preVote
                                        THEN knownReadIndex
                                        ELSE IF taken2
                                             THEN [knownReadIndex EXCEPT ![self] = {stm39 \in @ :
                                                                                      ~(stm39.rec.term
                                                                                        < t_2)}]
                                             ELSE knownReadIndex)
                  /\ knownRequestPreVote' = (IF preVote
                                             THEN [knownRequestPreVote EXCEPT ![self] = {stm3 \in @ :
                                                                                           ~(/\ stm3.by = self
                                                                                             /\ stm3.rec.round
                                                                                                < round1)}]
                                             ELSE knownRequestPreVote)
                  /\ knownRequestVote' = (IF preVote
                                          THEN knownRequestVote
                                          ELSE IF taken2
                                               THEN [knownRequestVote EXCEPT ![self] = {stm9 \in @ :
                                                                                          ~(stm9.rec.term
                                                                                            < t_2)}]
                                               ELSE knownRequestVote)
                  /\ knownTimeoutNow' = (IF preVote
                                         THEN knownTimeoutNow
                                         ELSE IF taken2
                                              THEN [knownTimeoutNow EXCEPT ![self] = {stm15 \in @ :
                                                                                        ~(stm15.rec.term
                                                                                          < t_2)}]
                                              ELSE knownTimeoutNow)
                  /\ knownVote' = (IF preVote
                                   THEN knownVote
                                   ELSE IF taken2
                                        THEN [knownVote EXCEPT ![self] = {stm12 \in @ :
                                                                            ~(stm12.rec.term < t_2)}]
                                        ELSE knownVote)
                  /\ knownWitness' = (IF preVote
                                      THEN knownWitness
                                      ELSE IF taken2
                                           THEN [knownWitness EXCEPT ![self] = {stm36 \in @ :
                                                                                  ~(stm36.rec.term
                                                                                    < t_2)}]
                                           ELSE knownWitness)
                  /\ publishedPreVote' = (IF preVote
                                          THEN publishedPreVote
                                               \cup {[by |-> self,
                                                      to |-> {self},
                                                      aud |-> {},
                                                      rec |-> [candidate |-> self, round |-> round1]]}
                                          ELSE publishedPreVote)
                  /\ publishedRequestPreVote' = (IF preVote
                                                 THEN publishedRequestPreVote
                                                      \cup {[by |-> self,
                                                             to |-> R \ {self},
                                                             aud |-> {},
                                                             rec |-> [term |-> term[self],
                                                                      round |-> round1,
                                                                      lastIndex |-> lastIndex(self),
                                                                      lastTerm |-> termAt(self,
                                                                                          lastIndex(self))]]}
                                                 ELSE publishedRequestPreVote)
                  /\ publishedRequestVote' = (IF preVote
                                              THEN publishedRequestVote
                                              ELSE publishedRequestVote
                                                   \cup {[by |-> self,
                                                          to |-> R \ {self},
                                                          aud |-> {},
                                                          rec |-> [term |-> term1,
                                                                   lastIndex |-> base[self]
                                                                                 + Len(log1),
                                                                   lastTerm |-> LET i2 ==
                                                                                      base[self]
                                                                                      + Len(log1)
                                                                                IN  IF i2 = base[self]
                                                                                    THEN baseTerm[self]
                                                                                    ELSE log1[i2
                                                                                              - base[self]].term]]})
                  /\ publishedVote' = (IF preVote
                                       THEN publishedVote
                                       ELSE publishedVote
                                            \cup {[by |-> self,
                                                   to |-> {self},
                                                   aud |-> {},
                                                   rec |-> [term |-> term1]]})
                  /\ retiredAlive' = (IF preVote
                                      THEN retiredAlive
                                      ELSE IF taken2
                                           THEN retiredAlive
                                                \cup {[at |-> self, stm |-> stm19]
                                                        : stm19 \in retiring7}
                                           ELSE retiredAlive)
                  /\ retiredAppend' = (IF preVote
                                       THEN retiredAppend
                                       ELSE IF taken2
                                            THEN retiredAppend
                                                 \cup {[at |-> self, stm |-> stm25]
                                                         : stm25 \in retiring9}
                                            ELSE retiredAppend)
                  /\ retiredAppended' = (IF preVote
                                         THEN retiredAppended
                                         ELSE IF taken2
                                              THEN retiredAppended
                                                   \cup {[at |-> self, stm |-> stm31]
                                                           : stm31 \in retiring11}
                                              ELSE retiredAppended)
                  /\ retiredForward' = (IF preVote
                                        THEN retiredForward
                                        ELSE IF taken2
                                             THEN retiredForward
                                                  \cup {[at |-> self, stm |-> stm22]
                                                          : stm22 \in retiring8}
                                             ELSE retiredForward)
                  /\ retiredHeartbeat' = (IF preVote
                                          THEN retiredHeartbeat
                                          ELSE IF taken2
                                               THEN retiredHeartbeat
                                                    \cup {[at |-> self, stm |-> stm16]
                                                            : stm16 \in retiring6}
                                               ELSE retiredHeartbeat)
                  /\ retiredInstall' = (IF preVote
                                        THEN retiredInstall
                                        ELSE IF taken2
                                             THEN retiredInstall
                                                  \cup {[at |-> self, stm |-> stm28]
                                                          : stm28 \in retiring10}
                                             ELSE retiredInstall)
                  /\ retiredPreVote' = (IF preVote
                                        THEN Republished(retiredPreVote,
                                                         [by |-> self,
                                                          to |-> {self},
                                                          aud |-> {},
                                                          rec |-> [candidate |-> self,
                                                                   round |-> round1]])
                                             \cup {[at |-> self, stm |-> stm4] : stm4 \in retiring2}
                                        ELSE retiredPreVote)
                  /\ retiredReadIndex' = (IF preVote
                                          THEN retiredReadIndex
                                          ELSE IF taken2
                                               THEN retiredReadIndex
                                                    \cup {[at |-> self, stm |-> stm37]
                                                            : stm37 \in retiring13}
                                               ELSE retiredReadIndex)
                  /\ retiredRequestPreVote' = (IF preVote
                                               THEN Republished(retiredRequestPreVote,
                                                                [by |-> self,
                                                                 to |-> R \ {self},
                                                                 aud |-> {},
                                                                 rec |-> [term |-> term[self],
                                                                          round |-> round1,
                                                                          lastIndex |-> lastIndex(self),
                                                                          lastTerm |-> termAt(self,
                                                                                              lastIndex(self))]])
                                                    \cup {[at |-> self, stm |-> stm]
                                                            : stm \in retiring}
                                               ELSE retiredRequestPreVote)
                  /\ retiredRequestVote' = (IF preVote
                                            THEN retiredRequestVote
                                            ELSE Republished(IF taken2
                                                             THEN retiredRequestVote
                                                                  \cup {[at |-> self, stm |-> stm7]
                                                                          : stm7 \in retiring3}
                                                             ELSE retiredRequestVote,
                                                             [by |-> self,
                                                              to |-> R \ {self},
                                                              aud |-> {},
                                                              rec |-> [term |-> term1,
                                                                       lastIndex |-> base[self]
                                                                                     + Len(log1),
                                                                       lastTerm |-> LET i2 ==
                                                                                          base[self]
                                                                                          + Len(log1)
                                                                                    IN  IF i2 = base[self]
                                                                                        THEN baseTerm[self]
                                                                                        ELSE log1[i2
                                                                                                  - base[self]].term]]))
                  /\ retiredTimeoutNow' = (IF preVote
                                           THEN retiredTimeoutNow
                                           ELSE IF taken2
                                                THEN retiredTimeoutNow
                                                     \cup {[at |-> self, stm |-> stm13]
                                                             : stm13 \in retiring5}
                                                ELSE retiredTimeoutNow)
                  /\ retiredVote' = (IF preVote
                                     THEN retiredVote
                                     ELSE Republished(IF taken2
                                                      THEN retiredVote
                                                           \cup {[at |-> self, stm |-> stm10]
                                                                   : stm10 \in retiring4}
                                                      ELSE retiredVote,
                                                      [by |-> self,
                                                       to |-> {self},
                                                       aud |-> {},
                                                       rec |-> [term |-> term1]]))
                  /\ retiredWitness' = (IF preVote
                                        THEN retiredWitness
                                        ELSE IF taken2
                                             THEN retiredWitness
                                                  \cup {[at |-> self, stm |-> stm34]
                                                          : stm34 \in retiring12}
                                             ELSE retiredWitness)
                  /\ UNCHANGED <<externs, executeAnswers, Client_reserved, Client_recovered, issued,
                                 completed, open, server, asked, started_Client, calls_submit,
                                 fired_Broadcast, knownReply, stored, base, baseTerm, image,
                                 Replica_reserved, Replica_recovered, polled, applied, last,
                                 answers, settled, assigned, asking, confirmed, probed, committed,
                                 executed, started_Replica, history, calls_read, calls_transfer,
                                 calls_checkpoint, fired_GrantPreVote, fired_Campaign,
                                 fired_GrantVote, fired_Lead, fired_Nominate, fired_TakeOver,
                                 fired_Follow, fired_Track, fired_Assign, fired_AssignForwarded,
                                 fired_Replicate, fired_Store, fired_SendSnapshot, fired_Extend,
                                 fired_InstallSnapshot, fired_Advance, fired_Commit, fired_Compact,
                                 fired_Relay, fired_Answer, fired_Settle, fired_Attest,
                                 knownRequest, knownProbe, retiredRequest, retiredReply,
                                 retiredProbe, restarts, publishedRequest, publishedReply,
                                 publishedForward, publishedTimeoutNow, publishedHeartbeat,
                                 publishedAlive, publishedAppend, publishedInstall,
                                 publishedAppended, publishedProbe, publishedWitness,
                                 publishedReadIndex, mayCrash, crashed>>
  /\ Advance_

\* Whether this instance of Tick can fire without changing the state.
Idle_Tick(self, instance) ==  \* RaftService2.mommie:421
  /\ self \notin crashed
  /\ started_Replica[self]
  /\ status[self] = "Leader"
  /\ beat[self] < maxBeat
  /\ <<>> = instance
  /\ LET heard == Cardinality({f \in R \ {self} : heardWithin(self, f, patience * slowdown(self))})
         taken == 1 + heard >= majority
         beat1 == beat[self] + 1
         knownHeartbeatNow ==
           [knownHeartbeat EXCEPT ![self] = @
                                            \cup OwnStatements(self,
                                                               {[by |-> self,
                                                                 to |-> R \ {self},
                                                                 aud |-> {},
                                                                 rec |-> [term |-> term[self],
                                                                          n |-> beat1,
                                                                          commit |-> applied[self]]]})]
         retiring ==
           {stm2 \in publishedHeartbeat :
              /\ \/ stm2.by = self
                 \/ /\ self \in stm2.to
                    /\ [by |-> stm2.by, mine |-> TRUE, aud |-> stm2.aud, rec |-> stm2.rec]
                       \in knownHeartbeatNow[self]
              /\ stm2.by = self
              /\ stm2.rec.n < beat1}
         taken2 == beat1 = resumeAt[self]
         retiring2 ==
           {stm5 \in publishedTimeoutNow : (stm5.by = self \/ self \in stm5.to) /\ stm5.by = self}
     IN  /\ status = [status EXCEPT ![self] = IF taken THEN @ ELSE "Leaderless"]
         /\ beat = [beat EXCEPT ![self] = IF taken THEN beat1 ELSE @]
         /\ log = [log EXCEPT ![self] = IF taken THEN @ ELSE stored[self]]
         /\ knownHeartbeat = (IF taken
                              THEN [knownHeartbeatNow EXCEPT ![self] = {stm3 \in @ :
                                                                          ~(/\ \/ stm3.by # self
                                                                               \/ stm3 \in AsHeldBy(self,
                                                                                                    publishedHeartbeat)
                                                                            /\ stm3.by = self
                                                                            /\ stm3.rec.n < beat1)}]
                              ELSE knownHeartbeat)
         /\ knownTimeoutNow = (IF taken
                               THEN IF taken2
                                    THEN [knownTimeoutNow EXCEPT ![self] = {stm6 \in @ :
                                                                              stm6.by # self}]
                                    ELSE knownTimeoutNow
                               ELSE knownTimeoutNow)
         /\ publishedHeartbeat = (IF taken
                                  THEN publishedHeartbeat
                                       \cup {[by |-> self,
                                              to |-> R \ {self},
                                              aud |-> {},
                                              rec |-> [term |-> term[self],
                                                       n |-> beat1,
                                                       commit |-> applied[self]]]}
                                  ELSE publishedHeartbeat)
         /\ retiredHeartbeat = (IF taken
                                THEN Republished(retiredHeartbeat,
                                                 [by |-> self,
                                                  to |-> R \ {self},
                                                  aud |-> {},
                                                  rec |-> [term |-> term[self],
                                                           n |-> beat1,
                                                           commit |-> applied[self]]])
                                     \cup {[at |-> self, stm |-> stm] : stm \in retiring}
                                ELSE retiredHeartbeat)
         /\ retiredTimeoutNow = (IF taken
                                 THEN IF taken2
                                      THEN retiredTimeoutNow
                                           \cup {[at |-> self, stm |-> stm4] : stm4 \in retiring2}
                                      ELSE retiredTimeoutNow
                                 ELSE retiredTimeoutNow)

\* One Heartbeat statement arrives.
ArriveHeartbeat(self) ==
  /\ self \notin crashed
  /\ started_Replica[self]
  /\ \E stm \in OfferedHeartbeat(self) \ knownHeartbeat[self] :
       /\ knownHeartbeat' = [knownHeartbeat EXCEPT ![self] = @ \cup {stm}]
       /\ UNCHANGED <<externs, executeAnswers, Client_reserved, Client_recovered, issued, completed,
                      open, server, asked, started_Client, calls_submit, fired_Broadcast,
                      knownReply, term, voted, round, stored, base, baseTerm, matched, image,
                      Replica_reserved, Replica_recovered, status, followed, beat, backed, backoff,
                      polled, log, applied, last, answers, settled, seen, sent, acked, assigned,
                      resumeAt, seeksSuccessor, asking, confirmed, probed, committed, executed,
                      started_Replica, history, calls_read, calls_transfer, calls_checkpoint,
                      fired_Timeout, fired_GrantPreVote, fired_Campaign, fired_GrantVote,
                      fired_Lead, fired_Nominate, fired_TakeOver, fired_Follow, fired_Track,
                      fired_Assign, fired_AssignForwarded, fired_Replicate, fired_Store,
                      fired_SendSnapshot, fired_Extend, fired_InstallSnapshot, fired_Advance,
                      fired_Commit, fired_Compact, fired_Relay, fired_Answer, fired_Settle,
                      fired_Attest, knownRequest, knownForward, knownRequestPreVote, knownPreVote,
                      knownRequestVote, knownVote, knownTimeoutNow, knownAlive, knownAppend,
                      knownInstall, knownAppended, knownProbe, knownWitness, knownReadIndex,
                      retiredRequest, retiredReply, retiredForward, retiredRequestPreVote,
                      retiredPreVote, retiredRequestVote, retiredVote, retiredTimeoutNow,
                      retiredHeartbeat, retiredAlive, retiredAppend, retiredInstall,
                      retiredAppended, retiredProbe, retiredWitness, retiredReadIndex, restarts,
                      publishedRequest, publishedReply, publishedForward, publishedRequestPreVote,
                      publishedPreVote, publishedRequestVote, publishedVote, publishedTimeoutNow,
                      publishedHeartbeat, publishedAlive, publishedAppend, publishedInstall,
                      publishedAppended, publishedProbe, publishedWitness, publishedReadIndex,
                      mayCrash, crashed, stage>>

------------------------------------------------------------------------------
\* Faults.

\* A principal stops for good.
Crash(self) ==
  /\ (stage = 0 \/ <<stage, self>> \in {}) = TRUE
  /\ self \in mayCrash
  /\ self \notin crashed
  /\ crashed' = crashed \cup {self}
  /\ UNCHANGED <<externs, executeAnswers, Client_reserved, Client_recovered, issued, completed,
                 open, server, asked, started_Client, calls_submit, fired_Broadcast, knownReply,
                 term, voted, round, stored, base, baseTerm, matched, image, Replica_reserved,
                 Replica_recovered, status, followed, beat, backed, backoff, polled, log, applied,
                 last, answers, settled, seen, sent, acked, assigned, resumeAt, seeksSuccessor,
                 asking, confirmed, probed, committed, executed, started_Replica, history,
                 calls_read, calls_transfer, calls_checkpoint, fired_Timeout, fired_GrantPreVote,
                 fired_Campaign, fired_GrantVote, fired_Lead, fired_Nominate, fired_TakeOver,
                 fired_Follow, fired_Track, fired_Assign, fired_AssignForwarded, fired_Replicate,
                 fired_Store, fired_SendSnapshot, fired_Extend, fired_InstallSnapshot,
                 fired_Advance, fired_Commit, fired_Compact, fired_Relay, fired_Answer,
                 fired_Settle, fired_Attest, knownRequest, knownForward, knownRequestPreVote,
                 knownPreVote, knownRequestVote, knownVote, knownTimeoutNow, knownHeartbeat,
                 knownAlive, knownAppend, knownInstall, knownAppended, knownProbe, knownWitness,
                 knownReadIndex, retiredRequest, retiredReply, retiredForward,
                 retiredRequestPreVote, retiredPreVote, retiredRequestVote, retiredVote,
                 retiredTimeoutNow, retiredHeartbeat, retiredAlive, retiredAppend, retiredInstall,
                 retiredAppended, retiredProbe, retiredWitness, retiredReadIndex, restarts,
                 publishedRequest, publishedReply, publishedForward, publishedRequestPreVote,
                 publishedPreVote, publishedRequestVote, publishedVote, publishedTimeoutNow,
                 publishedHeartbeat, publishedAlive, publishedAppend, publishedInstall,
                 publishedAppended, publishedProbe, publishedWitness, publishedReadIndex, mayCrash>>
  /\ Advance_

\* A node restarts, and keeps its STABLE variables.
Restart(self) ==
  /\ (stage = 0 \/ <<stage, self>> \in {<<22, r2>>, <<23, r3>>}) = TRUE
  /\ self \in R \cup C
  /\ self \notin crashed
  /\ IF self \in C THEN started_Client[self] ELSE TRUE
  /\ IF self \in R THEN started_Replica[self] ELSE TRUE
  /\ restarts < 2
  /\ restarts' = restarts + 1
  /\ Client_recovered' = (IF self \in C
                          THEN [Client_recovered EXCEPT ![self] = FALSE]
                          ELSE Client_recovered)
  /\ issued' = (IF self \in C THEN [issued EXCEPT ![self] = 0] ELSE issued)
  /\ completed' = (IF self \in C THEN [completed EXCEPT ![self] = 0] ELSE completed)
  /\ open' = (IF self \in C THEN [open EXCEPT ![self] = <<>>] ELSE open)
  /\ server' = (IF self \in C THEN [server EXCEPT ![self] = <<>>] ELSE server)
  /\ started_Client' = (IF self \in C
                        THEN [started_Client EXCEPT ![self] = FALSE]
                        ELSE started_Client)
  /\ fired_Broadcast' = (IF self \in C
                         THEN [fired_Broadcast EXCEPT ![self] = {}]
                         ELSE fired_Broadcast)
  /\ knownReply' = (IF self \in C THEN [knownReply EXCEPT ![self] = {}] ELSE knownReply)
  /\ Replica_recovered' = (IF self \in R
                           THEN [Replica_recovered EXCEPT ![self] = FALSE]
                           ELSE Replica_recovered)
  /\ status' = (IF self \in R THEN [status EXCEPT ![self] = "Leaderless"] ELSE status)
  /\ followed' = (IF self \in R THEN [followed EXCEPT ![self] = <<>>] ELSE followed)
  /\ beat' = (IF self \in R THEN [beat EXCEPT ![self] = 0] ELSE beat)
  /\ backed' = (IF self \in R THEN [backed EXCEPT ![self] = 0] ELSE backed)
  /\ backoff' = (IF self \in R THEN [backoff EXCEPT ![self] = 0] ELSE backoff)
  /\ polled' = (IF self \in R THEN [polled EXCEPT ![self] = [p \in R |-> 0]] ELSE polled)
  /\ log' = (IF self \in R THEN [log EXCEPT ![self] = <<>>] ELSE log)
  /\ applied' = (IF self \in R THEN [applied EXCEPT ![self] = 0] ELSE applied)
  /\ last' = (IF self \in R THEN [last EXCEPT ![self] = [c \in C |-> 0]] ELSE last)
  /\ answers' = (IF self \in R THEN [answers EXCEPT ![self] = <<>>] ELSE answers)
  /\ settled' = (IF self \in R THEN [settled EXCEPT ![self] = [c \in C |-> 0]] ELSE settled)
  /\ seen' = (IF self \in R THEN [seen EXCEPT ![self] = <<>>] ELSE seen)
  /\ sent' = (IF self \in R THEN [sent EXCEPT ![self] = <<>>] ELSE sent)
  /\ acked' = (IF self \in R THEN [acked EXCEPT ![self] = <<>>] ELSE acked)
  /\ assigned' = (IF self \in R THEN [assigned EXCEPT ![self] = [c \in C |-> 0]] ELSE assigned)
  /\ resumeAt' = (IF self \in R THEN [resumeAt EXCEPT ![self] = 0] ELSE resumeAt)
  /\ seeksSuccessor' = (IF self \in R
                        THEN [seeksSuccessor EXCEPT ![self] = FALSE]
                        ELSE seeksSuccessor)
  /\ asking' = (IF self \in R THEN [asking EXCEPT ![self] = 0] ELSE asking)
  /\ confirmed' = (IF self \in R THEN [confirmed EXCEPT ![self] = 0] ELSE confirmed)
  /\ probed' = (IF self \in R THEN [probed EXCEPT ![self] = [p \in R |-> 0]] ELSE probed)
  /\ started_Replica' = (IF self \in R
                         THEN [started_Replica EXCEPT ![self] = FALSE]
                         ELSE started_Replica)
  /\ history' = (IF self \in R THEN [history EXCEPT ![self] = <<>>] ELSE history)
  /\ fired_Timeout' = (IF self \in R THEN [fired_Timeout EXCEPT ![self] = {}] ELSE fired_Timeout)
  /\ fired_GrantPreVote' = (IF self \in R
                            THEN [fired_GrantPreVote EXCEPT ![self] = {}]
                            ELSE fired_GrantPreVote)
  /\ fired_Campaign' = (IF self \in R THEN [fired_Campaign EXCEPT ![self] = {}] ELSE fired_Campaign)
  /\ fired_GrantVote' = (IF self \in R
                         THEN [fired_GrantVote EXCEPT ![self] = {}]
                         ELSE fired_GrantVote)
  /\ fired_Lead' = (IF self \in R THEN [fired_Lead EXCEPT ![self] = {}] ELSE fired_Lead)
  /\ fired_Nominate' = (IF self \in R THEN [fired_Nominate EXCEPT ![self] = {}] ELSE fired_Nominate)
  /\ fired_TakeOver' = (IF self \in R THEN [fired_TakeOver EXCEPT ![self] = {}] ELSE fired_TakeOver)
  /\ fired_Follow' = (IF self \in R THEN [fired_Follow EXCEPT ![self] = {}] ELSE fired_Follow)
  /\ fired_Track' = (IF self \in R THEN [fired_Track EXCEPT ![self] = {}] ELSE fired_Track)
  /\ fired_Assign' = (IF self \in R THEN [fired_Assign EXCEPT ![self] = {}] ELSE fired_Assign)
  /\ fired_AssignForwarded' = (IF self \in R
                               THEN [fired_AssignForwarded EXCEPT ![self] = {}]
                               ELSE fired_AssignForwarded)
  /\ fired_Replicate' = (IF self \in R
                         THEN [fired_Replicate EXCEPT ![self] = {}]
                         ELSE fired_Replicate)
  /\ fired_Store' = (IF self \in R THEN [fired_Store EXCEPT ![self] = {}] ELSE fired_Store)
  /\ fired_SendSnapshot' = (IF self \in R
                            THEN [fired_SendSnapshot EXCEPT ![self] = {}]
                            ELSE fired_SendSnapshot)
  /\ fired_Extend' = (IF self \in R THEN [fired_Extend EXCEPT ![self] = {}] ELSE fired_Extend)
  /\ fired_InstallSnapshot' = (IF self \in R
                               THEN [fired_InstallSnapshot EXCEPT ![self] = {}]
                               ELSE fired_InstallSnapshot)
  /\ fired_Advance' = (IF self \in R THEN [fired_Advance EXCEPT ![self] = {}] ELSE fired_Advance)
  /\ fired_Commit' = (IF self \in R THEN [fired_Commit EXCEPT ![self] = {}] ELSE fired_Commit)
  /\ fired_Compact' = (IF self \in R THEN [fired_Compact EXCEPT ![self] = {}] ELSE fired_Compact)
  /\ fired_Relay' = (IF self \in R THEN [fired_Relay EXCEPT ![self] = {}] ELSE fired_Relay)
  /\ fired_Answer' = (IF self \in R THEN [fired_Answer EXCEPT ![self] = {}] ELSE fired_Answer)
  /\ fired_Settle' = (IF self \in R THEN [fired_Settle EXCEPT ![self] = {}] ELSE fired_Settle)
  /\ fired_Attest' = (IF self \in R THEN [fired_Attest EXCEPT ![self] = {}] ELSE fired_Attest)
  /\ knownRequest' = (IF self \in R THEN [knownRequest EXCEPT ![self] = {}] ELSE knownRequest)
  /\ knownForward' = (IF self \in R THEN [knownForward EXCEPT ![self] = {}] ELSE knownForward)
  /\ knownRequestPreVote' = (IF self \in R
                             THEN [knownRequestPreVote EXCEPT ![self] = {}]
                             ELSE knownRequestPreVote)
  /\ knownPreVote' = (IF self \in R THEN [knownPreVote EXCEPT ![self] = {}] ELSE knownPreVote)
  /\ knownRequestVote' = (IF self \in R
                          THEN [knownRequestVote EXCEPT ![self] = {}]
                          ELSE knownRequestVote)
  /\ knownVote' = (IF self \in R THEN [knownVote EXCEPT ![self] = {}] ELSE knownVote)
  /\ knownTimeoutNow' = (IF self \in R
                         THEN [knownTimeoutNow EXCEPT ![self] = {}]
                         ELSE knownTimeoutNow)
  /\ knownHeartbeat' = (IF self \in R THEN [knownHeartbeat EXCEPT ![self] = {}] ELSE knownHeartbeat)
  /\ knownAlive' = (IF self \in R THEN [knownAlive EXCEPT ![self] = {}] ELSE knownAlive)
  /\ knownAppend' = (IF self \in R THEN [knownAppend EXCEPT ![self] = {}] ELSE knownAppend)
  /\ knownInstall' = (IF self \in R THEN [knownInstall EXCEPT ![self] = {}] ELSE knownInstall)
  /\ knownAppended' = (IF self \in R THEN [knownAppended EXCEPT ![self] = {}] ELSE knownAppended)
  /\ knownProbe' = (IF self \in R THEN [knownProbe EXCEPT ![self] = {}] ELSE knownProbe)
  /\ knownWitness' = (IF self \in R THEN [knownWitness EXCEPT ![self] = {}] ELSE knownWitness)
  /\ knownReadIndex' = (IF self \in R THEN [knownReadIndex EXCEPT ![self] = {}] ELSE knownReadIndex)
  /\ retiredRequest' = {item2 \in retiredRequest : item2.at # self}
                       \cup {[at |-> self, stm |-> stm]
                               : stm \in {item \in publishedRequest : item.by = self}}
  /\ retiredReply' = {item4 \in retiredReply : item4.at # self}
                     \cup {[at |-> self, stm |-> stm2]
                             : stm2 \in {item3 \in publishedReply : item3.by = self}}
  /\ retiredForward' = {item6 \in retiredForward : item6.at # self}
                       \cup {[at |-> self, stm |-> stm3]
                               : stm3 \in {item5 \in publishedForward : item5.by = self}}
  /\ retiredRequestPreVote' = {item8 \in retiredRequestPreVote : item8.at # self}
                              \cup {[at |-> self, stm |-> stm4]
                                      : stm4 \in {item7 \in publishedRequestPreVote :
                                                    item7.by = self}}
  /\ retiredPreVote' = {item10 \in retiredPreVote : item10.at # self}
                       \cup {[at |-> self, stm |-> stm5]
                               : stm5 \in {item9 \in publishedPreVote : item9.by = self}}
  /\ retiredRequestVote' = {item12 \in retiredRequestVote : item12.at # self}
                           \cup {[at |-> self, stm |-> stm6]
                                   : stm6 \in {item11 \in publishedRequestVote : item11.by = self}}
  /\ retiredVote' = {item14 \in retiredVote : item14.at # self}
                    \cup {[at |-> self, stm |-> stm7]
                            : stm7 \in {item13 \in publishedVote : item13.by = self}}
  /\ retiredTimeoutNow' = {item16 \in retiredTimeoutNow : item16.at # self}
                          \cup {[at |-> self, stm |-> stm8]
                                  : stm8 \in {item15 \in publishedTimeoutNow : item15.by = self}}
  /\ retiredHeartbeat' = {item18 \in retiredHeartbeat : item18.at # self}
                         \cup {[at |-> self, stm |-> stm9]
                                 : stm9 \in {item17 \in publishedHeartbeat : item17.by = self}}
  /\ retiredAlive' = {item20 \in retiredAlive : item20.at # self}
                     \cup {[at |-> self, stm |-> stm10]
                             : stm10 \in {item19 \in publishedAlive : item19.by = self}}
  /\ retiredAppend' = {item22 \in retiredAppend : item22.at # self}
                      \cup {[at |-> self, stm |-> stm11]
                              : stm11 \in {item21 \in publishedAppend : item21.by = self}}
  /\ retiredInstall' = {item24 \in retiredInstall : item24.at # self}
                       \cup {[at |-> self, stm |-> stm12]
                               : stm12 \in {item23 \in publishedInstall : item23.by = self}}
  /\ retiredAppended' = {item26 \in retiredAppended : item26.at # self}
                        \cup {[at |-> self, stm |-> stm13]
                                : stm13 \in {item25 \in publishedAppended : item25.by = self}}
  /\ retiredProbe' = {item28 \in retiredProbe : item28.at # self}
                     \cup {[at |-> self, stm |-> stm14]
                             : stm14 \in {item27 \in publishedProbe : item27.by = self}}
  /\ retiredWitness' = {item30 \in retiredWitness : item30.at # self}
                       \cup {[at |-> self, stm |-> stm15]
                               : stm15 \in {item29 \in publishedWitness : item29.by = self}}
  /\ retiredReadIndex' = {item32 \in retiredReadIndex : item32.at # self}
                         \cup {[at |-> self, stm |-> stm16]
                                 : stm16 \in {item31 \in publishedReadIndex : item31.by = self}}
  /\ UNCHANGED <<externs, executeAnswers, Client_reserved, asked, calls_submit, term, voted, round,
                 stored, base, baseTerm, matched, image, Replica_reserved, committed, executed,
                 calls_read, calls_transfer, calls_checkpoint, publishedRequest, publishedReply,
                 publishedForward, publishedRequestPreVote, publishedPreVote, publishedRequestVote,
                 publishedVote, publishedTimeoutNow, publishedHeartbeat, publishedAlive,
                 publishedAppend, publishedInstall, publishedAppended, publishedProbe,
                 publishedWitness, publishedReadIndex, mayCrash, crashed>>
  /\ Advance_

------------------------------------------------------------------------------
\* TIMELY: timeouts wait until the system is idle.

\* The instances of Broadcast that are pending at self once what is promised has arrived.
Work_Broadcast(self) ==
  IF self \notin crashed /\ started_Client[self]
  THEN {<<n>>
          : n \in {n \in {issued[self]} :
                     /\ <<n>> \notin fired_Broadcast[self]
                     /\ n > completed[self]
                     /\ server[self] # <<>>}}
  ELSE {}

\* The instances of Accept that are pending at self once what is promised has arrived.
Work_Accept(self) ==
  IF self \notin crashed /\ started_Client[self]
  THEN UNION {{<<l, r>>
                 : r \in {r \in {stm.rec
                                   : stm \in {stm \in SureReply(self) : stm.by = l /\ stm.mine}} :
                            r.stamp > completed[self] /\ r.stamp = issued[self]}}
                : l \in R}
  ELSE {}

\* The instances of GrantPreVote that are pending at self once what is promised has arrived.
Work_GrantPreVote(self) ==
  IF self \notin crashed /\ started_Replica[self] /\ Replica_recovered[self]
  THEN UNION {{<<p, r>>
                 : r \in {r \in {stm.rec
                                   : stm \in {stm \in SureRequestPreVote(self) :
                                                stm.by = p /\ stm.mine}} :
                            <<p, r>> \notin fired_GrantPreVote[self] /\ r.round > polled[self][p]}}
                : p \in R}
  ELSE {}

\* The instances of Campaign that are pending at self once what is promised has arrived.
Work_Campaign(self) ==
  IF self \notin crashed /\ started_Replica[self]
  THEN IF IsPositive(majority)
       THEN {<<v>>
               : v \in {v \in UNION {{stm.rec
                                        : stm \in {stm \in SurePreVote(self) :
                                                     stm.by = by /\ stm.mine}}
                                       : by \in R} :
                          /\ Cardinality({by \in R :
                                            v \in {stm2.rec
                                                     : stm2 \in {stm2 \in SurePreVote(self) :
                                                                   stm2.by = by /\ stm2.mine}}})
                             >= majority
                          /\ <<v>> \notin fired_Campaign[self]
                          /\ v.round = round[self]
                          /\ status[self] = "PreCandidate"}}
       ELSE {}
  ELSE {}

\* The instances of GrantVote that are pending at self once what is promised has arrived.
Work_GrantVote(self) ==
  IF self \notin crashed /\ started_Replica[self] /\ Replica_recovered[self]
  THEN UNION {{<<p, r>>
                 : r \in {r \in {stm.rec
                                   : stm \in {stm \in SureRequestVote(self) :
                                                stm.by = p /\ stm.mine}} :
                            /\ <<p, r>> \notin fired_GrantVote[self]
                            /\ r.term > term[self] \/ (r.term = term[self] /\ ~voted[self])}}
                : p \in R}
  ELSE {}

\* The instances of Lead that are pending at self once what is promised has arrived.
Work_Lead(self) ==
  IF self \notin crashed /\ started_Replica[self]
  THEN IF IsPositive(majority)
       THEN {<<v>>
               : v \in {v \in UNION {{stm.rec
                                        : stm \in {stm \in SureVote(self) : stm.by = by /\ stm.mine}}
                                       : by \in R} :
                          /\ Cardinality({by \in R :
                                            v \in {stm2.rec
                                                     : stm2 \in {stm2 \in SureVote(self) :
                                                                   stm2.by = by /\ stm2.mine}}})
                             >= majority
                          /\ <<v>> \notin fired_Lead[self]
                          /\ v.term = term[self]
                          /\ status[self] = "Candidate"}}
       ELSE {}
  ELSE {}

\* The instances of Nominate that are pending at self once what is promised has arrived.
Work_Nominate(self) ==
  IF self \notin crashed /\ started_Replica[self] /\ seeksSuccessor[self] /\ status[self] = "Leader"
  THEN UNION {UNION {{<<n, t, f>>
                        : f \in {f \in DOMAIN acked[self] :
                                   /\ <<n, t, f>> \notin fired_Nominate[self]
                                   /\ beat[self] < n
                                   /\ acked[self][f] = lastIndex(self)
                                   /\ heardWithin(self, f, 1)}}
                       : t \in {term[self]}}
                : n \in {resumeAt[self]}}
  ELSE {}

\* The instances of TakeOver that are pending at self once what is promised has arrived.
Work_TakeOver(self) ==
  IF self \notin crashed /\ started_Replica[self] /\ Replica_recovered[self]
  THEN {<<m>>
          : m \in {m \in UNION {{stm.rec
                                   : stm \in {stm \in SureTimeoutNow(self) :
                                                stm.by = by /\ stm.mine}}
                                  : by \in R} :
                     /\ Cardinality({by \in R :
                                       m \in {stm2.rec
                                                : stm2 \in {stm2 \in SureTimeoutNow(self) :
                                                              stm2.by = by /\ stm2.mine}}})
                        >= 1
                     /\ <<m>> \notin fired_TakeOver[self]
                     /\ m.term = term[self]
                     /\ term[self] < maxTerm}}
  ELSE {}

\* The instances of Follow that are pending at self once what is promised has arrived.
Work_Follow(self) ==
  IF self \notin crashed /\ started_Replica[self] /\ Replica_recovered[self]
  THEN UNION {{<<l, h>>
                 : h \in {h \in {stm.rec
                                   : stm \in {stm \in knownHeartbeat[self] \cup SureHeartbeat(self) :
                                                stm.by = l /\ stm.mine}} :
                            /\ <<l, h>> \notin fired_Follow[self]
                            /\ h.term > term[self] \/ (h.term = term[self] /\ h.n > beat[self])}}
                : l \in R}
  ELSE {}

\* The instances of Track that are pending at self once what is promised has arrived.
Work_Track(self) ==
  IF self \notin crashed /\ started_Replica[self] /\ status[self] = "Leader"
  THEN UNION {{<<f, a_>>
                 : a_ \in {a_ \in {stm.rec
                                     : stm \in {stm \in SureAlive(self) : stm.by = f /\ stm.mine}} :
                             /\ <<f, a_>> \notin fired_Track[self]
                             /\ a_.term = term[self]
                             /\ a_.n > Get(seen[self], f, 0) \/ a_.matched > Get(acked[self], f, 0)}}
                : f \in R}
  ELSE {}

\* The instances of Assign that are pending at self once what is promised has arrived.
Work_Assign(self) ==
  IF self \notin crashed /\ started_Replica[self]
  THEN UNION {UNION {{<<c, q, t>>
                        : t \in {t \in {term[self]} :
                                   /\ <<c, q, t>> \notin fired_Assign[self]
                                   /\ takesRequests(self)
                                   /\ q.stamp > settled[self][c]
                                   /\ q.stamp > last[self][c]
                                   /\ q.stamp > assigned[self][c]}}
                       : q \in {q \in {stm.rec
                                         : stm \in {stm \in SureRequest(self) :
                                                      stm.by = c /\ stm.mine}} :
                                  q.client = c}}
                : c \in C}
  ELSE {}

\* The instances of AssignForwarded that are pending at self once what is promised has arrived.
Work_AssignForwarded(self) ==
  IF self \notin crashed /\ started_Replica[self]
  THEN UNION {{<<f, w>>
                 : w \in {w \in {stm.rec
                                   : stm \in {stm \in SureForward(self) : stm.by = f /\ stm.mine}} :
                            /\ <<f, w>> \notin fired_AssignForwarded[self]
                            /\ w.term = term[self]
                            /\ takesRequests(self)
                            /\ w.request.stamp > last[self][w.request.client]
                            /\ w.request.stamp > assigned[self][w.request.client]}}
                : f \in R}
  ELSE {}

\* The instances of Replicate that are pending at self once what is promised has arrived.
Work_Replicate(self) ==
  IF self \notin crashed /\ started_Replica[self] /\ status[self] = "Leader"
  THEN UNION {UNION {{<<t, f, prev>>
                        : prev \in {prev \in {sent[self][f]} :
                                      /\ <<t, f, prev>> \notin fired_Replicate[self]
                                      /\ isDue(self, f, prev)}}
                       : f \in DOMAIN sent[self]}
                : t \in {term[self]}}
  ELSE {}

\* The instances of Store that are pending at self once what is promised has arrived.
Work_Store(self) ==
  IF self \notin crashed /\ started_Replica[self] /\ status[self] = "Leader"
  THEN UNION {{<<t, i>>
                 : i \in {i \in {lastIndex(self)} :
                            /\ <<t, i>> \notin fired_Store[self]
                            /\ i > applied[self]
                            /\ i > storedIndex(self)
                            /\ \A f \in DOMAIN sent[self] : ~isDue(self, f, sent[self][f])}}
                : t \in {term[self]}}
  ELSE {}

\* The instances of SendSnapshot that are pending at self once what is promised has arrived.
Work_SendSnapshot(self) ==
  IF self \notin crashed /\ started_Replica[self] /\ status[self] = "Leader"
  THEN UNION {UNION {{<<t, f, b>>
                        : b \in {b \in {base[self]} :
                                   /\ <<t, f, b>> \notin fired_SendSnapshot[self]
                                   /\ sent[self][f] < b
                                   /\ image[self] # <<>>
                                   /\ heardWithin(self, f, patience)}}
                       : f \in DOMAIN sent[self]}
                : t \in {term[self]}}
  ELSE {}

\* The instances of Extend that are pending at self once what is promised has arrived.
Work_Extend(self) ==
  IF self \notin crashed /\ started_Replica[self] /\ Replica_recovered[self]
  THEN UNION {{<<l, a_>>
                 : a_ \in {a_ \in {stm.rec
                                     : stm \in {stm \in SureAppend(self) : stm.by = l /\ stm.mine}} :
                             /\ <<l, a_>> \notin fired_Extend[self]
                             /\ a_.term = term[self]
                             /\ a_.prev = matched[self]}}
                : l \in R}
  ELSE {}

\* The instances of InstallSnapshot that are pending at self once what is promised has arrived.
Work_InstallSnapshot(self) ==
  IF self \notin crashed /\ started_Replica[self] /\ Replica_recovered[self]
  THEN UNION {{<<l, s>>
                 : s \in {s \in {stm.rec
                                   : stm \in {stm \in SureInstall(self) : stm.by = l /\ stm.mine}} :
                            /\ <<l, s>> \notin fired_InstallSnapshot[self]
                            /\ s.term = term[self]
                            /\ s.image.index > matched[self]}}
                : l \in R}
  ELSE {}

\* The instances of Advance that are pending at self once what is promised has arrived.
Work_Advance(self) ==
  IF self \notin crashed /\ started_Replica[self] /\ status[self] = "Leader"
  THEN UNION {{<<f, a_>>
                 : a_ \in {a_ \in {stm.rec
                                     : stm \in {stm \in SureAppended(self) : stm.by = f /\ stm.mine}} :
                             /\ <<f, a_>> \notin fired_Advance[self]
                             /\ a_.term = term[self]
                             /\ a_.index > Get(acked[self], f, 0)}}
                : f \in R}
  ELSE {}

\* The instances of Commit that are pending at self once what is promised has arrived.
Work_Commit(self) ==
  IF self \notin crashed /\ started_Replica[self] /\ status[self] = "Leader"
  THEN {<<i>>
          : i \in {i \in {storedIndex(self)} \cup {acked[self][f] : f \in DOMAIN acked[self]} :
                     /\ <<i>> \notin fired_Commit[self]
                     /\ i > applied[self]
                     /\ isReplicated(self, i)
                     /\ termAt(self, i) = term[self]}}
  ELSE {}

\* The instances of Compact that are pending at self once what is promised has arrived.
Work_Compact(self) ==
  IF self \notin crashed /\ started_Replica[self]
  THEN {<<i>>
          : i \in {i \in {imageIndex(self)} :
                     /\ <<i>> \notin fired_Compact[self]
                     /\ i >= base[self]
                     /\ applied[self] >= i + period}}
  ELSE {}

\* The instances of Relay that are pending at self once what is promised has arrived.
Work_Relay(self) ==
  IF self \notin crashed /\ started_Replica[self] /\ followed[self] # <<>>
  THEN UNION {UNION {{<<c, q, t>>
                        : t \in {t \in {term[self]} :
                                   /\ <<c, q, t>> \notin fired_Relay[self]
                                   /\ q.stamp > settled[self][c]
                                   /\ q.stamp > last[self][c]}}
                       : q \in {q \in {stm.rec
                                         : stm \in {stm \in SureRequest(self) :
                                                      stm.by = c /\ stm.mine}} :
                                  q.client = c}}
                : c \in C}
  ELSE {}

\* The instances of Answer that are pending at self once what is promised has arrived.
Work_Answer(self) ==
  IF self \notin crashed /\ started_Replica[self]
  THEN UNION {{<<c, q>>
                 : q \in {q \in {stm.rec
                                   : stm \in {stm \in SureRequest(self) : stm.by = c /\ stm.mine}} :
                            /\ q.client = c
                            /\ <<c, q>> \notin fired_Answer[self]
                            /\ q.stamp > settled[self][c]
                            /\ q.stamp <= last[self][c]
                            /\ q.stamp >= last[self][c]}}
                : c \in C}
  ELSE {}

\* The instances of Settle that are pending at self once what is promised has arrived.
Work_Settle(self) ==
  IF self \notin crashed /\ started_Replica[self]
  THEN UNION {{<<c, q>>
                 : q \in {q \in {stm.rec
                                   : stm \in {stm \in SureRequest(self) : stm.by = c /\ stm.mine}} :
                            /\ q.client = c
                            /\ <<c, q>> \notin fired_Settle[self]
                            /\ q.stamp - 1 > settled[self][c]}}
                : c \in C}
  ELSE {}

\* The instances of Attest that are pending at self once what is promised has arrived.
Work_Attest(self) ==
  IF self \notin crashed /\ started_Replica[self]
  THEN UNION {UNION {UNION {{<<p, q, t, leads>>
                               : leads \in {leads \in {/\ status[self] = "Leader"
                                                       /\ termAt(self, applied[self]) = term[self]} :
                                              /\ <<p, q, t, leads>> \notin fired_Attest[self]
                                              /\ q.n >= probed[self][p]}}
                              : t \in {term[self]}}
                       : q \in {stm.rec
                                  : stm \in {stm \in SureProbe(self) : stm.by = p /\ stm.mine}}}
                : p \in R}
  ELSE {}

\* The instances of Confirm that are pending at self once what is promised has arrived.
Work_Confirm(self) ==
  IF self \notin crashed /\ started_Replica[self] /\ Replica_recovered[self]
  THEN UNION {LET w == [asker |-> self, n |-> x.n, term |-> x.term]
              IN  IF Cardinality({by2 \in R :
                                    w \in {stm3.rec
                                             : stm3 \in {stm3 \in SureWitness(self) :
                                                           stm3.by = by2 /\ stm3.mine}}})
                     >= majority
                  THEN IF x.term = term[self]
                       THEN IF x.n > confirmed[self]
                            THEN IF x.n >= asking[self]
                                 THEN IF x.index <= Max({applied[self], matched[self]})
                                      THEN {<<x, w>>}
                                      ELSE {}
                                 ELSE {}
                            ELSE {}
                       ELSE {}
                  ELSE {}
                : x \in {x \in UNION {{stm.rec
                                         : stm \in {stm \in SureReadIndex(self) :
                                                      stm.by = by /\ stm.mine}}
                                        : by \in R} :
                           /\ x.asker = self
                           /\ Cardinality({by \in R :
                                             x \in {stm2.rec
                                                      : stm2 \in {stm2 \in SureReadIndex(self) :
                                                                    stm2.by = by /\ stm2.mine}}})
                              >= 1
                           /\ IsPositive(majority)}}
  ELSE {}

\* Whether some node has work to do.
Busy ==
  \/ \E self \in C : self \notin crashed /\ ~started_Client[self]
  \/ \E self \in R : self \notin crashed /\ ~started_Replica[self]
  \/ \E self \in C : Work_Broadcast(self) # {}
  \/ \E self \in C : Work_Accept(self) # {}
  \/ \E self \in R : Work_GrantPreVote(self) # {}
  \/ \E self \in R : Work_Campaign(self) # {}
  \/ \E self \in R : Work_GrantVote(self) # {}
  \/ \E self \in R : Work_Lead(self) # {}
  \/ \E self \in R : Work_Nominate(self) # {}
  \/ \E self \in R : Work_TakeOver(self) # {}
  \/ \E self \in R : Work_Follow(self) # {}
  \/ \E self \in R : Work_Track(self) # {}
  \/ \E self \in R : Work_Assign(self) # {}
  \/ \E self \in R : Work_AssignForwarded(self) # {}
  \/ \E self \in R : Work_Replicate(self) # {}
  \/ \E self \in R : Work_Store(self) # {}
  \/ \E self \in R : Work_SendSnapshot(self) # {}
  \/ \E self \in R : Work_Extend(self) # {}
  \/ \E self \in R : Work_InstallSnapshot(self) # {}
  \/ \E self \in R : Work_Advance(self) # {}
  \/ \E self \in R : Work_Commit(self) # {}
  \/ \E self \in R : Work_Compact(self) # {}
  \/ \E self \in R : Work_Relay(self) # {}
  \/ \E self \in R : Work_Answer(self) # {}
  \/ \E self \in R : Work_Settle(self) # {}
  \/ \E self \in R : Work_Attest(self) # {}
  \/ \E self \in R : Work_Confirm(self) # {}

Expire_Timeout(self) == ~Busy /\ Timely_Timeout(self)

------------------------------------------------------------------------------
\* The system.

Next ==
  \/ \E self \in C : StartClient(self)
  \/ \E self \in R : StartReplica(self)
  \/ \E self \in C : Submit(self)
  \/ \E self \in C : Broadcast(self)
  \/ \E self \in C : Accept(self)
  \/ \E self \in R : Expire_Timeout(self)
  \/ \E self \in R : GrantPreVote(self)
  \/ \E self \in R : Campaign(self)
  \/ \E self \in R : GrantVote(self)
  \/ \E self \in R : Lead(self)
  \/ \E self \in R : Yield(self)
  \/ \E self \in R : Nominate(self)
  \/ \E self \in R : TakeOver(self)
  \/ \E self \in R : Tick(self)
  \/ \E self \in R : Follow(self)
  \/ \E self \in R : Track(self)
  \/ \E self \in R : Assign(self)
  \/ \E self \in R : AssignForwarded(self)
  \/ \E self \in R : Replicate(self)
  \/ \E self \in R : Store(self)
  \/ \E self \in R : SendSnapshot(self)
  \/ \E self \in R : Extend(self)
  \/ \E self \in R : InstallSnapshot(self)
  \/ \E self \in R : Advance(self)
  \/ \E self \in R : Commit(self)
  \/ \E self \in R : Compact(self)
  \/ \E self \in R : Checkpoint(self)
  \/ \E self \in R : Relay(self)
  \/ \E self \in R : Answer(self)
  \/ \E self \in R : Settle(self)
  \/ \E self \in R : Ask(self)
  \/ \E self \in R : Attest(self)
  \/ \E self \in R : Confirm(self)
  \/ \E self \in R : ArriveHeartbeat(self)
  \/ \E self \in C \cup R : Crash(self)
  \/ \E self \in C \cup R : Restart(self)

------------------------------------------------------------------------------
\* Fairness: no step stays pending for ever. The pending instances of a step are a set that changes when the step is taken.

\* Whether INIT is still to run.
Owed_StartClient(self) == IF self \notin crashed /\ ~started_Client[self] THEN TRUE ELSE FALSE

\* The instances of Broadcast that are pending at self.
Owed_Broadcast(self) ==
  IF self \notin crashed /\ started_Client[self]
  THEN {<<n>>
          : n \in {n \in {issued[self]} :
                     /\ <<n>> \notin fired_Broadcast[self]
                     /\ n > completed[self]
                     /\ server[self] # <<>>}}
  ELSE {}

\* The instances of Accept that are pending at self.
Owed_Accept(self) ==
  IF self \notin crashed /\ started_Client[self]
  THEN UNION {{<<l, r>>
                 : r \in {r \in {stm.rec
                                   : stm \in {stm \in SureReply(self) : stm.by = l /\ stm.mine}} :
                            r.stamp > completed[self] /\ r.stamp = issued[self]}}
                : l \in R}
  ELSE {}

\* Whether INIT is still to run.
Owed_StartReplica(self) == IF self \notin crashed /\ ~started_Replica[self] THEN TRUE ELSE FALSE

\* The instances of Timeout that are pending at self.
Owed_Timeout(self) ==
  IF /\ self \notin crashed
     /\ started_Replica[self]
     /\ Replica_recovered[self]
     /\ status[self] # "Leader"
     /\ term[self] < maxTerm
  THEN UNION {UNION {{<<t, n, k>>
                        : k \in {k \in {round[self]} :
                                   <<t, n, k>> \notin fired_Timeout[self] /\ k < maxRound}}
                       : n \in {IF backed[self] = term[self] THEN beat[self] + matched[self] ELSE 0}}
                : t \in {backed[self]}}
  ELSE {}

\* The instances of GrantPreVote that are pending at self.
Owed_GrantPreVote(self) ==
  IF self \notin crashed /\ started_Replica[self] /\ Replica_recovered[self]
  THEN UNION {{<<p, r>>
                 : r \in {r \in {stm.rec
                                   : stm \in {stm \in SureRequestPreVote(self) :
                                                stm.by = p /\ stm.mine}} :
                            <<p, r>> \notin fired_GrantPreVote[self] /\ r.round > polled[self][p]}}
                : p \in R}
  ELSE {}

\* The instances of Campaign that are pending at self.
Owed_Campaign(self) ==
  IF self \notin crashed /\ started_Replica[self]
  THEN IF IsPositive(majority)
       THEN {<<v>>
               : v \in {v \in UNION {{stm.rec
                                        : stm \in {stm \in SurePreVote(self) :
                                                     stm.by = by /\ stm.mine}}
                                       : by \in R} :
                          /\ Cardinality({by \in R :
                                            v \in {stm2.rec
                                                     : stm2 \in {stm2 \in SurePreVote(self) :
                                                                   stm2.by = by /\ stm2.mine}}})
                             >= majority
                          /\ <<v>> \notin fired_Campaign[self]
                          /\ v.round = round[self]
                          /\ status[self] = "PreCandidate"}}
       ELSE {}
  ELSE {}

\* The instances of GrantVote that are pending at self.
Owed_GrantVote(self) ==
  IF self \notin crashed /\ started_Replica[self] /\ Replica_recovered[self]
  THEN UNION {{<<p, r>>
                 : r \in {r \in {stm.rec
                                   : stm \in {stm \in SureRequestVote(self) :
                                                stm.by = p /\ stm.mine}} :
                            /\ <<p, r>> \notin fired_GrantVote[self]
                            /\ r.term > term[self] \/ (r.term = term[self] /\ ~voted[self])}}
                : p \in R}
  ELSE {}

\* The instances of Lead that are pending at self.
Owed_Lead(self) ==
  IF self \notin crashed /\ started_Replica[self]
  THEN IF IsPositive(majority)
       THEN {<<v>>
               : v \in {v \in UNION {{stm.rec
                                        : stm \in {stm \in SureVote(self) : stm.by = by /\ stm.mine}}
                                       : by \in R} :
                          /\ Cardinality({by \in R :
                                            v \in {stm2.rec
                                                     : stm2 \in {stm2 \in SureVote(self) :
                                                                   stm2.by = by /\ stm2.mine}}})
                             >= majority
                          /\ <<v>> \notin fired_Lead[self]
                          /\ v.term = term[self]
                          /\ status[self] = "Candidate"}}
       ELSE {}
  ELSE {}

\* The instances of Nominate that are pending at self.
Owed_Nominate(self) ==
  IF self \notin crashed /\ started_Replica[self] /\ seeksSuccessor[self] /\ status[self] = "Leader"
  THEN UNION {UNION {{<<n, t, f>>
                        : f \in {f \in DOMAIN acked[self] :
                                   /\ <<n, t, f>> \notin fired_Nominate[self]
                                   /\ beat[self] < n
                                   /\ acked[self][f] = lastIndex(self)
                                   /\ heardWithin(self, f, 1)}}
                       : t \in {term[self]}}
                : n \in {resumeAt[self]}}
  ELSE {}

\* The instances of TakeOver that are pending at self.
Owed_TakeOver(self) ==
  IF self \notin crashed /\ started_Replica[self] /\ Replica_recovered[self]
  THEN {<<m>>
          : m \in {m \in UNION {{stm.rec
                                   : stm \in {stm \in SureTimeoutNow(self) :
                                                stm.by = by /\ stm.mine}}
                                  : by \in R} :
                     /\ Cardinality({by \in R :
                                       m \in {stm2.rec
                                                : stm2 \in {stm2 \in SureTimeoutNow(self) :
                                                              stm2.by = by /\ stm2.mine}}})
                        >= 1
                     /\ <<m>> \notin fired_TakeOver[self]
                     /\ m.term = term[self]
                     /\ term[self] < maxTerm}}
  ELSE {}

\* The instances of Tick that are pending at self.
Owed_Tick(self) ==
  IF self \notin crashed /\ started_Replica[self] /\ status[self] = "Leader" /\ beat[self] < maxBeat
  THEN IF ~Idle_Tick(self, <<>>) THEN {<<>>} ELSE {}
  ELSE {}

\* The instances of Follow that are pending at self.
Owed_Follow(self) ==
  IF self \notin crashed /\ started_Replica[self] /\ Replica_recovered[self]
  THEN UNION {{<<l, h>>
                 : h \in {h \in {stm.rec
                                   : stm \in {stm \in knownHeartbeat[self] : stm.by = l /\ stm.mine}} :
                            /\ <<l, h>> \notin fired_Follow[self]
                            /\ h.term > term[self] \/ (h.term = term[self] /\ h.n > beat[self])}}
                : l \in R}
  ELSE {}

\* The instances of Track that are pending at self.
Owed_Track(self) ==
  IF self \notin crashed /\ started_Replica[self] /\ status[self] = "Leader"
  THEN UNION {{<<f, a_>>
                 : a_ \in {a_ \in {stm.rec
                                     : stm \in {stm \in SureAlive(self) : stm.by = f /\ stm.mine}} :
                             /\ <<f, a_>> \notin fired_Track[self]
                             /\ a_.term = term[self]
                             /\ a_.n > Get(seen[self], f, 0) \/ a_.matched > Get(acked[self], f, 0)}}
                : f \in R}
  ELSE {}

\* The instances of Assign that are pending at self.
Owed_Assign(self) ==
  IF self \notin crashed /\ started_Replica[self]
  THEN UNION {UNION {{<<c, q, t>>
                        : t \in {t \in {term[self]} :
                                   /\ <<c, q, t>> \notin fired_Assign[self]
                                   /\ takesRequests(self)
                                   /\ q.stamp > settled[self][c]
                                   /\ q.stamp > last[self][c]
                                   /\ q.stamp > assigned[self][c]}}
                       : q \in {q \in {stm.rec
                                         : stm \in {stm \in SureRequest(self) :
                                                      stm.by = c /\ stm.mine}} :
                                  q.client = c}}
                : c \in C}
  ELSE {}

\* The instances of AssignForwarded that are pending at self.
Owed_AssignForwarded(self) ==
  IF self \notin crashed /\ started_Replica[self]
  THEN UNION {{<<f, w>>
                 : w \in {w \in {stm.rec
                                   : stm \in {stm \in SureForward(self) : stm.by = f /\ stm.mine}} :
                            /\ <<f, w>> \notin fired_AssignForwarded[self]
                            /\ w.term = term[self]
                            /\ takesRequests(self)
                            /\ w.request.stamp > last[self][w.request.client]
                            /\ w.request.stamp > assigned[self][w.request.client]}}
                : f \in R}
  ELSE {}

\* The instances of Replicate that are pending at self.
Owed_Replicate(self) ==
  IF self \notin crashed /\ started_Replica[self] /\ status[self] = "Leader"
  THEN UNION {UNION {{<<t, f, prev>>
                        : prev \in {prev \in {sent[self][f]} :
                                      /\ <<t, f, prev>> \notin fired_Replicate[self]
                                      /\ isDue(self, f, prev)}}
                       : f \in DOMAIN sent[self]}
                : t \in {term[self]}}
  ELSE {}

\* The instances of Store that are pending at self.
Owed_Store(self) ==
  IF self \notin crashed /\ started_Replica[self] /\ status[self] = "Leader"
  THEN UNION {{<<t, i>>
                 : i \in {i \in {lastIndex(self)} :
                            /\ <<t, i>> \notin fired_Store[self]
                            /\ i > applied[self]
                            /\ i > storedIndex(self)
                            /\ \A f \in DOMAIN sent[self] : ~isDue(self, f, sent[self][f])}}
                : t \in {term[self]}}
  ELSE {}

\* The instances of SendSnapshot that are pending at self.
Owed_SendSnapshot(self) ==
  IF self \notin crashed /\ started_Replica[self] /\ status[self] = "Leader"
  THEN UNION {UNION {{<<t, f, b>>
                        : b \in {b \in {base[self]} :
                                   /\ <<t, f, b>> \notin fired_SendSnapshot[self]
                                   /\ sent[self][f] < b
                                   /\ image[self] # <<>>
                                   /\ heardWithin(self, f, patience)}}
                       : f \in DOMAIN sent[self]}
                : t \in {term[self]}}
  ELSE {}

\* The instances of Extend that are pending at self.
Owed_Extend(self) ==
  IF self \notin crashed /\ started_Replica[self] /\ Replica_recovered[self]
  THEN UNION {{<<l, a_>>
                 : a_ \in {a_ \in {stm.rec
                                     : stm \in {stm \in SureAppend(self) : stm.by = l /\ stm.mine}} :
                             /\ <<l, a_>> \notin fired_Extend[self]
                             /\ a_.term = term[self]
                             /\ a_.prev = matched[self]}}
                : l \in R}
  ELSE {}

\* The instances of InstallSnapshot that are pending at self.
Owed_InstallSnapshot(self) ==
  IF self \notin crashed /\ started_Replica[self] /\ Replica_recovered[self]
  THEN UNION {{<<l, s>>
                 : s \in {s \in {stm.rec
                                   : stm \in {stm \in SureInstall(self) : stm.by = l /\ stm.mine}} :
                            /\ <<l, s>> \notin fired_InstallSnapshot[self]
                            /\ s.term = term[self]
                            /\ s.image.index > matched[self]}}
                : l \in R}
  ELSE {}

\* The instances of Advance that are pending at self.
Owed_Advance(self) ==
  IF self \notin crashed /\ started_Replica[self] /\ status[self] = "Leader"
  THEN UNION {{<<f, a_>>
                 : a_ \in {a_ \in {stm.rec
                                     : stm \in {stm \in SureAppended(self) : stm.by = f /\ stm.mine}} :
                             /\ <<f, a_>> \notin fired_Advance[self]
                             /\ a_.term = term[self]
                             /\ a_.index > Get(acked[self], f, 0)}}
                : f \in R}
  ELSE {}

\* The instances of Commit that are pending at self.
Owed_Commit(self) ==
  IF self \notin crashed /\ started_Replica[self] /\ status[self] = "Leader"
  THEN {<<i>>
          : i \in {i \in {storedIndex(self)} \cup {acked[self][f] : f \in DOMAIN acked[self]} :
                     /\ <<i>> \notin fired_Commit[self]
                     /\ i > applied[self]
                     /\ isReplicated(self, i)
                     /\ termAt(self, i) = term[self]}}
  ELSE {}

\* The instances of Compact that are pending at self.
Owed_Compact(self) ==
  IF self \notin crashed /\ started_Replica[self]
  THEN {<<i>>
          : i \in {i \in {imageIndex(self)} :
                     /\ <<i>> \notin fired_Compact[self]
                     /\ i >= base[self]
                     /\ applied[self] >= i + period}}
  ELSE {}

\* The instances of Relay that are pending at self.
Owed_Relay(self) ==
  IF self \notin crashed /\ started_Replica[self] /\ followed[self] # <<>>
  THEN UNION {UNION {{<<c, q, t>>
                        : t \in {t \in {term[self]} :
                                   /\ <<c, q, t>> \notin fired_Relay[self]
                                   /\ q.stamp > settled[self][c]
                                   /\ q.stamp > last[self][c]}}
                       : q \in {q \in {stm.rec
                                         : stm \in {stm \in SureRequest(self) :
                                                      stm.by = c /\ stm.mine}} :
                                  q.client = c}}
                : c \in C}
  ELSE {}

\* The instances of Answer that are pending at self.
Owed_Answer(self) ==
  IF self \notin crashed /\ started_Replica[self]
  THEN UNION {{<<c, q>>
                 : q \in {q \in {stm.rec
                                   : stm \in {stm \in SureRequest(self) : stm.by = c /\ stm.mine}} :
                            /\ q.client = c
                            /\ <<c, q>> \notin fired_Answer[self]
                            /\ q.stamp > settled[self][c]
                            /\ q.stamp <= last[self][c]
                            /\ q.stamp >= last[self][c]}}
                : c \in C}
  ELSE {}

\* The instances of Settle that are pending at self.
Owed_Settle(self) ==
  IF self \notin crashed /\ started_Replica[self]
  THEN UNION {{<<c, q>>
                 : q \in {q \in {stm.rec
                                   : stm \in {stm \in SureRequest(self) : stm.by = c /\ stm.mine}} :
                            /\ q.client = c
                            /\ <<c, q>> \notin fired_Settle[self]
                            /\ q.stamp - 1 > settled[self][c]}}
                : c \in C}
  ELSE {}

\* The instances of Attest that are pending at self.
Owed_Attest(self) ==
  IF self \notin crashed /\ started_Replica[self]
  THEN UNION {UNION {UNION {{<<p, q, t, leads>>
                               : leads \in {leads \in {/\ status[self] = "Leader"
                                                       /\ termAt(self, applied[self]) = term[self]} :
                                              /\ <<p, q, t, leads>> \notin fired_Attest[self]
                                              /\ q.n >= probed[self][p]}}
                              : t \in {term[self]}}
                       : q \in {stm.rec
                                  : stm \in {stm \in SureProbe(self) : stm.by = p /\ stm.mine}}}
                : p \in R}
  ELSE {}

\* The instances of Confirm that are pending at self.
Owed_Confirm(self) ==
  IF self \notin crashed /\ started_Replica[self] /\ Replica_recovered[self]
  THEN UNION {LET w == [asker |-> self, n |-> x.n, term |-> x.term]
              IN  IF Cardinality({by2 \in R :
                                    w \in {stm3.rec
                                             : stm3 \in {stm3 \in SureWitness(self) :
                                                           stm3.by = by2 /\ stm3.mine}}})
                     >= majority
                  THEN IF x.term = term[self]
                       THEN IF x.n > confirmed[self]
                            THEN IF x.n >= asking[self]
                                 THEN IF x.index <= Max({applied[self], matched[self]})
                                      THEN {<<x, w>>}
                                      ELSE {}
                                 ELSE {}
                            ELSE {}
                       ELSE {}
                  ELSE {}
                : x \in {x \in UNION {{stm.rec
                                         : stm \in {stm \in SureReadIndex(self) :
                                                      stm.by = by /\ stm.mine}}
                                        : by \in R} :
                           /\ x.asker = self
                           /\ Cardinality({by \in R :
                                             x \in {stm2.rec
                                                      : stm2 \in {stm2 \in SureReadIndex(self) :
                                                                    stm2.by = by /\ stm2.mine}}})
                              >= 1
                           /\ IsPositive(majority)}}
  ELSE {}

\* The Heartbeat statements that are promised to self and have not arrived.
Owed_ArriveHeartbeat(self) ==
  IF self \notin crashed /\ started_Replica[self]
  THEN SureHeartbeat(self) \ knownHeartbeat[self]
  ELSE {}

Fair_StartClient == \A self \in C : []<>(~Owed_StartClient(self))

Fair_Broadcast ==
  \A self \in C :
    \/ []<>(Owed_Broadcast(self) = {})
    \/ []<><<Broadcast(self) \/ Owed_Broadcast(self)' # Owed_Broadcast(self)>>_vars

Fair_Accept ==
  \A self \in C :
    \/ []<>(Owed_Accept(self) = {})
    \/ []<><<Accept(self) \/ Owed_Accept(self)' # Owed_Accept(self)>>_vars

Fair_StartReplica == \A self \in R : []<>(~Owed_StartReplica(self))

Fair_Timeout ==
  \A self \in R :
    \/ []<>(Owed_Timeout(self) = {})
    \/ []<><<Timeout(self) \/ Owed_Timeout(self)' # Owed_Timeout(self)>>_vars

Fair_GrantPreVote ==
  \A self \in R :
    \/ []<>(Owed_GrantPreVote(self) = {})
    \/ []<><<GrantPreVote(self) \/ Owed_GrantPreVote(self)' # Owed_GrantPreVote(self)>>_vars

Fair_Campaign ==
  \A self \in R :
    \/ []<>(Owed_Campaign(self) = {})
    \/ []<><<Campaign(self) \/ Owed_Campaign(self)' # Owed_Campaign(self)>>_vars

Fair_GrantVote ==
  \A self \in R :
    \/ []<>(Owed_GrantVote(self) = {})
    \/ []<><<GrantVote(self) \/ Owed_GrantVote(self)' # Owed_GrantVote(self)>>_vars

Fair_Lead ==
  \A self \in R :
    []<>(Owed_Lead(self) = {}) \/ []<><<Lead(self) \/ Owed_Lead(self)' # Owed_Lead(self)>>_vars

Fair_Nominate ==
  \A self \in R :
    \/ []<>(Owed_Nominate(self) = {})
    \/ []<><<Nominate(self) \/ Owed_Nominate(self)' # Owed_Nominate(self)>>_vars

Fair_TakeOver ==
  \A self \in R :
    \/ []<>(Owed_TakeOver(self) = {})
    \/ []<><<TakeOver(self) \/ Owed_TakeOver(self)' # Owed_TakeOver(self)>>_vars

Fair_Tick ==
  \A self \in R :
    []<>(Owed_Tick(self) = {}) \/ []<><<Tick(self) \/ Owed_Tick(self)' # Owed_Tick(self)>>_vars

Fair_Follow ==
  \A self \in R :
    \/ []<>(Owed_Follow(self) = {})
    \/ []<><<Follow(self) \/ Owed_Follow(self)' # Owed_Follow(self)>>_vars

Fair_Track ==
  \A self \in R :
    []<>(Owed_Track(self) = {}) \/ []<><<Track(self) \/ Owed_Track(self)' # Owed_Track(self)>>_vars

Fair_Assign ==
  \A self \in R :
    \/ []<>(Owed_Assign(self) = {})
    \/ []<><<Assign(self) \/ Owed_Assign(self)' # Owed_Assign(self)>>_vars

Fair_AssignForwarded ==
  \A self \in R :
    \/ []<>(Owed_AssignForwarded(self) = {})
    \/ []<><<AssignForwarded(self) \/ Owed_AssignForwarded(self)' # Owed_AssignForwarded(self)>>_vars

Fair_Replicate ==
  \A self \in R :
    \/ []<>(Owed_Replicate(self) = {})
    \/ []<><<Replicate(self) \/ Owed_Replicate(self)' # Owed_Replicate(self)>>_vars

Fair_Store ==
  \A self \in R :
    []<>(Owed_Store(self) = {}) \/ []<><<Store(self) \/ Owed_Store(self)' # Owed_Store(self)>>_vars

Fair_SendSnapshot ==
  \A self \in R :
    \/ []<>(Owed_SendSnapshot(self) = {})
    \/ []<><<SendSnapshot(self) \/ Owed_SendSnapshot(self)' # Owed_SendSnapshot(self)>>_vars

Fair_Extend ==
  \A self \in R :
    \/ []<>(Owed_Extend(self) = {})
    \/ []<><<Extend(self) \/ Owed_Extend(self)' # Owed_Extend(self)>>_vars

Fair_InstallSnapshot ==
  \A self \in R :
    \/ []<>(Owed_InstallSnapshot(self) = {})
    \/ []<><<InstallSnapshot(self) \/ Owed_InstallSnapshot(self)' # Owed_InstallSnapshot(self)>>_vars

Fair_Advance ==
  \A self \in R :
    \/ []<>(Owed_Advance(self) = {})
    \/ []<><<Advance(self) \/ Owed_Advance(self)' # Owed_Advance(self)>>_vars

Fair_Commit ==
  \A self \in R :
    \/ []<>(Owed_Commit(self) = {})
    \/ []<><<Commit(self) \/ Owed_Commit(self)' # Owed_Commit(self)>>_vars

Fair_Compact ==
  \A self \in R :
    \/ []<>(Owed_Compact(self) = {})
    \/ []<><<Compact(self) \/ Owed_Compact(self)' # Owed_Compact(self)>>_vars

Fair_Relay ==
  \A self \in R :
    []<>(Owed_Relay(self) = {}) \/ []<><<Relay(self) \/ Owed_Relay(self)' # Owed_Relay(self)>>_vars

Fair_Answer ==
  \A self \in R :
    \/ []<>(Owed_Answer(self) = {})
    \/ []<><<Answer(self) \/ Owed_Answer(self)' # Owed_Answer(self)>>_vars

Fair_Settle ==
  \A self \in R :
    \/ []<>(Owed_Settle(self) = {})
    \/ []<><<Settle(self) \/ Owed_Settle(self)' # Owed_Settle(self)>>_vars

Fair_Attest ==
  \A self \in R :
    \/ []<>(Owed_Attest(self) = {})
    \/ []<><<Attest(self) \/ Owed_Attest(self)' # Owed_Attest(self)>>_vars

Fair_Confirm ==
  \A self \in R :
    \/ []<>(Owed_Confirm(self) = {})
    \/ []<><<Confirm(self) \/ Owed_Confirm(self)' # Owed_Confirm(self)>>_vars

Fair_ArriveHeartbeat ==
  \A self \in R :
    \/ []<>(Owed_ArriveHeartbeat(self) = {})
    \/ []<><<ArriveHeartbeat(self) \/ Owed_ArriveHeartbeat(self)' # Owed_ArriveHeartbeat(self)>>_vars

Spec ==
  /\ Init
  /\ [][Next]_vars
  /\ []<>(stage = 0)
  /\ Fair_StartClient
  /\ Fair_Broadcast
  /\ Fair_Accept
  /\ Fair_StartReplica
  /\ Fair_Timeout
  /\ Fair_GrantPreVote
  /\ Fair_Campaign
  /\ Fair_GrantVote
  /\ Fair_Lead
  /\ Fair_Nominate
  /\ Fair_TakeOver
  /\ Fair_Tick
  /\ Fair_Follow
  /\ Fair_Track
  /\ Fair_Assign
  /\ Fair_AssignForwarded
  /\ Fair_Replicate
  /\ Fair_Store
  /\ Fair_SendSnapshot
  /\ Fair_Extend
  /\ Fair_InstallSnapshot
  /\ Fair_Advance
  /\ Fair_Commit
  /\ Fair_Compact
  /\ Fair_Relay
  /\ Fair_Answer
  /\ Fair_Settle
  /\ Fair_Attest
  /\ Fair_Confirm
  /\ Fair_ArriveHeartbeat

------------------------------------------------------------------------------
\* Properties.

Answered ==  \* RaftService2.mommie:650
  \A c \in C :
    c \notin mayCrash
    => ([]((c \notin mayCrash => issued[c] > completed[c])
           => (\/ <>(c \notin mayCrash => completed[c] = issued[c])
               \/ <>[](c \notin mayCrash
                       => (\/ \E r \in R :
                                \E m \in {stm.rec
                                            : stm \in {stm \in publishedRequestVote : stm.by = r}} :
                                  /\ m.term = maxTerm
                                  /\ \/ r \in mayCrash
                                     \/ status[r] = "Leaderless"
                                     \/ /\ status[r] = "Candidate"
                                        /\ LET i == m.lastIndex
                                           IN  \E y \in R \ mayCrash : i < base[y] + Len(log[y])
                           \/ /\ \A r \in R \ mayCrash :
                                   status[r] = "PreCandidate" /\ round[r] = maxRound
                              /\ \E m \in {stm2.rec : stm2 \in publishedRequestPreVote} :
                                   /\ m.term > 0
                                   /\ m.round = maxRound
                                   /\ LET i == m.lastIndex
                                      IN  \E y \in R \ mayCrash : i < base[y] + Len(log[y]))))))

==============================================================================
