------------------------ MODULE RaftService_Answered -------------------------
\* Generated from RaftService.mommie: the machine of PROPERTY Answered, docs/semantics.md, Liveness.
\* A published statement is a record by, to, aud, rec: issuer, verifiers, auditors, record.
EXTENDS Integers, FiniteSets, Sequences, TLC

CONSTANTS
  C,                \* ROLE Client, RaftService.mommie:5
  R,                \* ROLE Replica, RaftService.mommie:6
  preVote,          \* CONST Bool, RaftService.mommie:9
  batch,            \* CONST Int, RaftService.mommie:11
  window,           \* CONST Int, RaftService.mommie:12
  keep,             \* CONST Int, RaftService.mommie:14
  backlog,          \* CONST Int, RaftService.mommie:15
  patience,         \* CONST Int, RaftService.mommie:17
  maxTerm,          \* CONST Int, RaftService.mommie:19
  maxBeat,          \* CONST Int, RaftService.mommie:20
  Op,               \* TYPE Op
  CrashPlacements,  \* the sets of principals that may crash that are tried
  Interpretations,  \* the interpretations of EXTERNs that are tried
  AtMost_submit,    \* how often each Client.submit may be called
  AppState1,        \* a value of AppState in the adversarial interpretation
  Result1,          \* a value of Result in the adversarial interpretation
  AppState2,        \* a value of AppState in the adversarial interpretation
  Result2,          \* a value of Result in the adversarial interpretation
  junkAppState,     \* a AppState that nothing returned
  ANYONE            \* the top of the auditor sets

VARIABLES
  externs,                  \* how EXTERNs with opaque results answer: "free" or "adversarial"
  executeAnswers,           \* what execute has answered, by history and arguments
  issued,                   \* VAR Int, RaftService.mommie:63
  completed,                \* VAR Int, RaftService.mommie:64
  open,                     \* VAR OPTION<Op>, RaftService.mommie:65
  asked,                    \* GHOST VAR MAP<Int, Op>, RaftService.mommie:66
  calls_submit,             \* how often submit was called
  knownReply,               \* the Reply statements that each Client holds
  term,                     \* VAR Int, RaftService.mommie:94
  status,                   \* VAR Status, RaftService.mommie:95
  voted,                    \* VAR Bool, RaftService.mommie:96
  beat,                     \* VAR Int, RaftService.mommie:98
  round,                    \* VAR Int, RaftService.mommie:100
  polled,                   \* VAR MAP<Replica, Int>, RaftService.mommie:101
  log,                      \* VAR SEQ<Entry>, RaftService.mommie:104
  base,                     \* VAR Int, RaftService.mommie:105
  baseTerm,                 \* VAR Int, RaftService.mommie:106
  applied,                  \* VAR Int, RaftService.mommie:107
  matched,                  \* VAR Int, RaftService.mommie:109
  last,                     \* VAR MAP<Client, Int>, RaftService.mommie:112
  answers,                  \* VAR MAP<Client, Result>, RaftService.mommie:113
  settled,                  \* VAR MAP<Client, Int>, RaftService.mommie:115
  seen,                     \* VAR MAP<Replica, Int>, RaftService.mommie:118
  sent,                     \* VAR MAP<Replica, Int>, RaftService.mommie:119
  acked,                    \* VAR MAP<Replica, Int>, RaftService.mommie:120
  committed,                \* GHOST VAR MAP<Int, Entry>, RaftService.mommie:122
  executed,                 \* GHOST VAR MAP<Int, Request>, RaftService.mommie:123
  history,                  \* the EXTERN calls of each Replica, in order
  fired_Timeout,            \* the instances of Timeout that have fired
  fired_GrantPreVote,       \* the instances of GrantPreVote that have fired
  fired_Campaign,           \* the instances of Campaign that have fired
  fired_GrantVote,          \* the instances of GrantVote that have fired
  fired_Lead,               \* the instances of Lead that have fired
  fired_Follow,             \* the instances of Follow that have fired
  fired_Track,              \* the instances of Track that have fired
  fired_Assign,             \* the instances of Assign that have fired
  fired_Replicate,          \* the instances of Replicate that have fired
  fired_SendSnapshot,       \* the instances of SendSnapshot that have fired
  fired_Extend,             \* the instances of Extend that have fired
  fired_InstallSnapshot,    \* the instances of InstallSnapshot that have fired
  fired_Advance,            \* the instances of Advance that have fired
  fired_Commit,             \* the instances of Commit that have fired
  fired_Answer,             \* the instances of Answer that have fired
  fired_Settle,             \* the instances of Settle that have fired
  knownRequest,             \* the Request statements that each Replica holds
  knownRequestPreVote,      \* the RequestPreVote statements that each Replica holds
  knownPreVote,             \* the PreVote statements that each Replica holds
  knownRequestVote,         \* the RequestVote statements that each Replica holds
  knownVote,                \* the Vote statements that each Replica holds
  knownHeartbeat,           \* the Heartbeat statements that each Replica holds
  knownAlive,               \* the Alive statements that each Replica holds
  knownAppend,              \* the Append statements that each Replica holds
  knownInstall,             \* the Install statements that each Replica holds
  knownAppended,            \* the Appended statements that each Replica holds
  retiredRequest,           \* who has retired which Request statement
  retiredReply,             \* who has retired which Reply statement
  retiredRequestPreVote,    \* who has retired which RequestPreVote statement
  retiredPreVote,           \* who has retired which PreVote statement
  retiredRequestVote,       \* who has retired which RequestVote statement
  retiredVote,              \* who has retired which Vote statement
  retiredHeartbeat,         \* who has retired which Heartbeat statement
  retiredAlive,             \* who has retired which Alive statement
  retiredAppend,            \* who has retired which Append statement
  retiredInstall,           \* who has retired which Install statement
  retiredAppended,          \* who has retired which Appended statement
  publishedRequest,         \* the Request statements of honest issuers
  publishedReply,           \* the Reply statements of honest issuers
  publishedRequestPreVote,  \* the RequestPreVote statements of honest issuers
  publishedPreVote,         \* the PreVote statements of honest issuers
  publishedRequestVote,     \* the RequestVote statements of honest issuers
  publishedVote,            \* the Vote statements of honest issuers
  publishedHeartbeat,       \* the Heartbeat statements of honest issuers
  publishedAlive,           \* the Alive statements of honest issuers
  publishedAppend,          \* the Append statements of honest issuers
  publishedInstall,         \* the Install statements of honest issuers
  publishedAppended,        \* the Appended statements of honest issuers
  mayCrash,                 \* the principals that may crash
  crashed                   \* the principals that have crashed

vars ==
  <<externs, executeAnswers, issued, completed, open, asked, calls_submit, knownReply, term, status,
    voted, beat, round, polled, log, base, baseTerm, applied, matched, last, answers, settled, seen,
    sent, acked, committed, executed, history, fired_Timeout, fired_GrantPreVote, fired_Campaign,
    fired_GrantVote, fired_Lead, fired_Follow, fired_Track, fired_Assign, fired_Replicate,
    fired_SendSnapshot, fired_Extend, fired_InstallSnapshot, fired_Advance, fired_Commit,
    fired_Answer, fired_Settle, knownRequest, knownRequestPreVote, knownPreVote, knownRequestVote,
    knownVote, knownHeartbeat, knownAlive, knownAppend, knownInstall, knownAppended, retiredRequest,
    retiredReply, retiredRequestPreVote, retiredPreVote, retiredRequestVote, retiredVote,
    retiredHeartbeat, retiredAlive, retiredAppend, retiredInstall, retiredAppended,
    publishedRequest, publishedReply, publishedRequestPreVote, publishedPreVote,
    publishedRequestVote, publishedVote, publishedHeartbeat, publishedAlive, publishedAppend,
    publishedInstall, publishedAppended, mayCrash, crashed>>

------------------------------------------------------------------------------
\* Values.

\* A statement with auditors A is auditable by all of B.
Covers(A, B) == B \subseteq A \/ ANYONE \in A

\* m[x], or y if x is no key of m. y is evaluated in both cases.
Get(m, x, y) == (m @@ (x :> y))[x]

Max(S) == CHOOSE x \in S : \A y \in S : x >= y

Min(S) == CHOOSE x \in S : \A y \in S : x <= y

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

\* The elements of S with m <= index < n, counting from 0.
Slice(S, m, n2) == SubSeq(S, IF m < 0 THEN 1 ELSE m + 1, IF n2 > Len(S) THEN Len(S) ELSE n2)

\* x, after S has been evaluated: an undefined part of S is an error even if x does not use it.
Strict(S, x) == IF S = S THEN x ELSE x

majority == (Cardinality(R) \div 2) + 1  \* RaftService.mommie:60

ASSUME batch >= 1 /\ window >= 1 /\ keep >= 0 /\ backlog >= 0 /\ patience >= 0  \* RaftService.mommie:21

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

\* Whether the issuer of the Heartbeat statement S still sees to it that it arrives.
PromisedHeartbeat(S) == S.by \notin crashed

\* Whether the issuer of the Install statement S still sees to it that it arrives.
PromisedInstall(S) == S.by \notin crashed

\* Whether the issuer of the PreVote statement S still sees to it that it arrives.
PromisedPreVote(S) == S.by \notin crashed

\* Whether the issuer of the Reply statement S still sees to it that it arrives.
PromisedReply(S) == S.by \notin crashed

\* Whether the issuer of the Request statement S still sees to it that it arrives.
PromisedRequest(S) == S.by \notin crashed

\* Whether the issuer of the RequestPreVote statement S still sees to it that it arrives.
PromisedRequestPreVote(S) == S.by \notin crashed

\* Whether the issuer of the RequestVote statement S still sees to it that it arrives.
PromisedRequestVote(S) == S.by \notin crashed

\* Whether the issuer of the Vote statement S still sees to it that it arrives.
PromisedVote(S) == S.by \notin crashed

\* What stays retired when S is published: if its issuer had retired it, it is retransmitted to everyone.
Republished(retired, S) ==
  IF [at |-> S.by, stm |-> S] \in retired THEN {r2 \in retired : r2.stm # S} ELSE retired

\* The Alive records that i shows to n as one of its verifiers.
SentAlive(n2, i2) == {stm.rec : stm \in {stm \in publishedAlive : stm.by = i2 /\ n2 \in stm.to}}

\* The Append records that i shows to n as one of its verifiers.
SentAppend(n2, i2) == {stm.rec : stm \in {stm \in publishedAppend : stm.by = i2 /\ n2 \in stm.to}}

\* The Appended records that i shows to n as one of its verifiers.
SentAppended(n2, i2) ==
  {stm.rec : stm \in {stm \in publishedAppended : stm.by = i2 /\ n2 \in stm.to}}

\* The Install records that i shows to n as one of its verifiers.
SentInstall(n2, i2) == {stm.rec : stm \in {stm \in publishedInstall : stm.by = i2 /\ n2 \in stm.to}}

\* The PreVote records that i shows to n as one of its verifiers.
SentPreVote(n2, i2) == {stm.rec : stm \in {stm \in publishedPreVote : stm.by = i2 /\ n2 \in stm.to}}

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

\* The Vote records that i shows to n as one of its verifiers.
SentVote(n2, i2) == {stm.rec : stm \in {stm \in publishedVote : stm.by = i2 /\ n2 \in stm.to}}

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

\* The Vote statements that n holds, or that are promised to it and so arrive.
SureVote(n2) ==
  knownVote[n2]
  \cup {[by |-> stm.by, mine |-> TRUE, aud |-> stm.aud, rec |-> stm.rec]
          : stm \in {stm \in publishedVote :
                       /\ n2 \in stm.to
                       /\ [at |-> stm.by, stm |-> stm] \notin retiredVote
                       /\ [at |-> n2, stm |-> stm] \notin retiredVote
                       /\ stm.by = n2 \/ PromisedVote(stm)}}

\* The Alive statements that n uses, one of them, when i shows it x; of a Byzantine node's the weakest that was asked for.
UsesAlive(n2, i2, mine, B2, x) ==
  {[by |-> i2, mine |-> n2 \in stm.to, aud |-> stm.aud, rec |-> x]
     : stm \in {stm \in publishedAlive :
                  /\ stm.by = i2
                  /\ stm.rec = x
                  /\ n2 \in stm.to \/ (~mine /\ (n2 \in stm.aud \/ ANYONE \in stm.aud))
                  /\ Covers(stm.aud, B2)}}

\* The Append statements that n uses, one of them, when i shows it x; of a Byzantine node's the weakest that was asked for.
UsesAppend(n2, i2, mine, B2, x) ==
  {[by |-> i2, mine |-> n2 \in stm.to, aud |-> stm.aud, rec |-> x]
     : stm \in {stm \in publishedAppend :
                  /\ stm.by = i2
                  /\ stm.rec = x
                  /\ n2 \in stm.to \/ (~mine /\ (n2 \in stm.aud \/ ANYONE \in stm.aud))
                  /\ Covers(stm.aud, B2)}}

\* The Appended statements that n uses, one of them, when i shows it x; of a Byzantine node's the weakest that was asked for.
UsesAppended(n2, i2, mine, B2, x) ==
  {[by |-> i2, mine |-> n2 \in stm.to, aud |-> stm.aud, rec |-> x]
     : stm \in {stm \in publishedAppended :
                  /\ stm.by = i2
                  /\ stm.rec = x
                  /\ n2 \in stm.to \/ (~mine /\ (n2 \in stm.aud \/ ANYONE \in stm.aud))
                  /\ Covers(stm.aud, B2)}}

\* The Install statements that n uses, one of them, when i shows it x; of a Byzantine node's the weakest that was asked for.
UsesInstall(n2, i2, mine, B2, x) ==
  {[by |-> i2, mine |-> n2 \in stm.to, aud |-> stm.aud, rec |-> x]
     : stm \in {stm \in publishedInstall :
                  /\ stm.by = i2
                  /\ stm.rec = x
                  /\ n2 \in stm.to \/ (~mine /\ (n2 \in stm.aud \/ ANYONE \in stm.aud))
                  /\ Covers(stm.aud, B2)}}

\* The PreVote statements that n uses, one of them, when i shows it x; of a Byzantine node's the weakest that was asked for.
UsesPreVote(n2, i2, mine, B2, x) ==
  {[by |-> i2, mine |-> n2 \in stm.to, aud |-> stm.aud, rec |-> x]
     : stm \in {stm \in publishedPreVote :
                  /\ stm.by = i2
                  /\ stm.rec = x
                  /\ n2 \in stm.to \/ (~mine /\ (n2 \in stm.aud \/ ANYONE \in stm.aud))
                  /\ Covers(stm.aud, B2)}}

\* The Reply statements that n uses, one of them, when i shows it x; of a Byzantine node's the weakest that was asked for.
UsesReply(n2, i2, mine, B2, x) ==
  {[by |-> i2, mine |-> n2 \in stm.to, aud |-> stm.aud, rec |-> x]
     : stm \in {stm \in publishedReply :
                  /\ stm.by = i2
                  /\ stm.rec = x
                  /\ n2 \in stm.to \/ (~mine /\ (n2 \in stm.aud \/ ANYONE \in stm.aud))
                  /\ Covers(stm.aud, B2)}}

\* The Request statements that n uses, one of them, when i shows it x; of a Byzantine node's the weakest that was asked for.
UsesRequest(n2, i2, mine, B2, x) ==
  {[by |-> i2, mine |-> n2 \in stm.to, aud |-> stm.aud, rec |-> x]
     : stm \in {stm \in publishedRequest :
                  /\ stm.by = i2
                  /\ stm.rec = x
                  /\ n2 \in stm.to \/ (~mine /\ (n2 \in stm.aud \/ ANYONE \in stm.aud))
                  /\ Covers(stm.aud, B2)}}

\* The RequestPreVote statements that n uses, one of them, when i shows it x; of a Byzantine node's the weakest that was asked for.
UsesRequestPreVote(n2, i2, mine, B2, x) ==
  {[by |-> i2, mine |-> n2 \in stm.to, aud |-> stm.aud, rec |-> x]
     : stm \in {stm \in publishedRequestPreVote :
                  /\ stm.by = i2
                  /\ stm.rec = x
                  /\ n2 \in stm.to \/ (~mine /\ (n2 \in stm.aud \/ ANYONE \in stm.aud))
                  /\ Covers(stm.aud, B2)}}

\* The RequestVote statements that n uses, one of them, when i shows it x; of a Byzantine node's the weakest that was asked for.
UsesRequestVote(n2, i2, mine, B2, x) ==
  {[by |-> i2, mine |-> n2 \in stm.to, aud |-> stm.aud, rec |-> x]
     : stm \in {stm \in publishedRequestVote :
                  /\ stm.by = i2
                  /\ stm.rec = x
                  /\ n2 \in stm.to \/ (~mine /\ (n2 \in stm.aud \/ ANYONE \in stm.aud))
                  /\ Covers(stm.aud, B2)}}

\* The Vote statements that n uses, one of them, when i shows it x; of a Byzantine node's the weakest that was asked for.
UsesVote(n2, i2, mine, B2, x) ==
  {[by |-> i2, mine |-> n2 \in stm.to, aud |-> stm.aud, rec |-> x]
     : stm \in {stm \in publishedVote :
                  /\ stm.by = i2
                  /\ stm.rec = x
                  /\ n2 \in stm.to \/ (~mine /\ (n2 \in stm.aud \/ ANYONE \in stm.aud))
                  /\ Covers(stm.aud, B2)}}

------------------------------------------------------------------------------
\* The application.

\* EXTERN Result execute: what a call may answer
execute(given, calls, c, op) ==  \* RaftService.mommie:29
  IF externs = "free"
  THEN {<<"execute", calls, <<c, op>>>>}
  ELSE IF <<calls, <<c, op>>>> \in DOMAIN given
       THEN {given[<<calls, <<c, op>>>>]}
       ELSE {Result1, Result2}

\* EXTERN READS AppState snapshot
snapshot(calls) == <<"snapshot", calls, <<>>>>  \* RaftService.mommie:30

\* EXTERN RESTORES restore: the history afterwards
restore(s) ==  \* RaftService.mommie:31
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
  /\ issued = [self \in C |-> 0]
  /\ completed = [self \in C |-> 0]
  /\ open = [self \in C |-> <<>>]
  /\ asked = [self \in C |-> <<>>]
  /\ calls_submit = [self \in C |-> 0]
  /\ knownReply = [self \in C |-> {}]
  /\ term = [self \in R |-> 0]
  /\ status = [self \in R |-> "Leaderless"]
  /\ voted = [self \in R |-> FALSE]
  /\ beat = [self \in R |-> 0]
  /\ round = [self \in R |-> 0]
  /\ polled = [self \in R |-> [p \in R |-> 0]]
  /\ log = [self \in R |-> <<>>]
  /\ base = [self \in R |-> 0]
  /\ baseTerm = [self \in R |-> 0]
  /\ applied = [self \in R |-> 0]
  /\ matched = [self \in R |-> 0]
  /\ last = [self \in R |-> [c \in C |-> 0]]
  /\ answers = [self \in R |-> <<>>]
  /\ settled = [self \in R |-> [c \in C |-> 0]]
  /\ seen = [self \in R |-> <<>>]
  /\ sent = [self \in R |-> <<>>]
  /\ acked = [self \in R |-> <<>>]
  /\ committed = [self \in R |-> <<>>]
  /\ executed = [self \in R |-> <<>>]
  /\ history = [self \in R |-> <<>>]
  /\ fired_Timeout = [self \in R |-> {}]
  /\ fired_GrantPreVote = [self \in R |-> {}]
  /\ fired_Campaign = [self \in R |-> {}]
  /\ fired_GrantVote = [self \in R |-> {}]
  /\ fired_Lead = [self \in R |-> {}]
  /\ fired_Follow = [self \in R |-> {}]
  /\ fired_Track = [self \in R |-> {}]
  /\ fired_Assign = [self \in R |-> {}]
  /\ fired_Replicate = [self \in R |-> {}]
  /\ fired_SendSnapshot = [self \in R |-> {}]
  /\ fired_Extend = [self \in R |-> {}]
  /\ fired_InstallSnapshot = [self \in R |-> {}]
  /\ fired_Advance = [self \in R |-> {}]
  /\ fired_Commit = [self \in R |-> {}]
  /\ fired_Answer = [self \in R |-> {}]
  /\ fired_Settle = [self \in R |-> {}]
  /\ knownRequest = [self \in R |-> {}]
  /\ knownRequestPreVote = [self \in R |-> {}]
  /\ knownPreVote = [self \in R |-> {}]
  /\ knownRequestVote = [self \in R |-> {}]
  /\ knownVote = [self \in R |-> {}]
  /\ knownHeartbeat = [self \in R |-> {}]
  /\ knownAlive = [self \in R |-> {}]
  /\ knownAppend = [self \in R |-> {}]
  /\ knownInstall = [self \in R |-> {}]
  /\ knownAppended = [self \in R |-> {}]
  /\ retiredRequest = {}
  /\ retiredReply = {}
  /\ retiredRequestPreVote = {}
  /\ retiredPreVote = {}
  /\ retiredRequestVote = {}
  /\ retiredVote = {}
  /\ retiredHeartbeat = {}
  /\ retiredAlive = {}
  /\ retiredAppend = {}
  /\ retiredInstall = {}
  /\ retiredAppended = {}
  /\ publishedRequest = {}
  /\ publishedReply = {}
  /\ publishedRequestPreVote = {}
  /\ publishedPreVote = {}
  /\ publishedRequestVote = {}
  /\ publishedVote = {}
  /\ publishedHeartbeat = {}
  /\ publishedAlive = {}
  /\ publishedAppend = {}
  /\ publishedInstall = {}
  /\ publishedAppended = {}
  /\ mayCrash \in CrashPlacements
  /\ crashed = {}

------------------------------------------------------------------------------
\* NODE Client

\* Every replica gets the request, so a new leader needs no retransmission.
Submit(self) ==  \* RaftService.mommie:71
  /\ self \notin crashed
  /\ calls_submit[self] < AtMost_submit
  /\ completed[self] = issued[self]
  /\ \E op \in Op :
       LET issued1 == issued[self] + 1
       IN  /\ calls_submit' = [calls_submit EXCEPT ![self] = @ + 1]
           /\ issued' = [issued EXCEPT ![self] = issued1]
           /\ open' = [open EXCEPT ![self] = <<op>>]
           /\ asked' = [asked EXCEPT ![self] = (issued1 :> op) @@ @]
           /\ publishedRequest' = publishedRequest
                                  \cup {[by |-> self,
                                         to |-> R,
                                         aud |-> {},
                                         rec |-> [client |-> self, stamp |-> issued1, op |-> op]]}
           /\ retiredRequest' = Republished(retiredRequest,
                                            [by |-> self,
                                             to |-> R,
                                             aud |-> {},
                                             rec |-> [client |-> self, stamp |-> issued1, op |-> op]])
           /\ UNCHANGED <<externs, executeAnswers, completed, knownReply, term, status, voted, beat,
                          round, polled, log, base, baseTerm, applied, matched, last, answers,
                          settled, seen, sent, acked, committed, executed, history, fired_Timeout,
                          fired_GrantPreVote, fired_Campaign, fired_GrantVote, fired_Lead,
                          fired_Follow, fired_Track, fired_Assign, fired_Replicate,
                          fired_SendSnapshot, fired_Extend, fired_InstallSnapshot, fired_Advance,
                          fired_Commit, fired_Answer, fired_Settle, knownRequest,
                          knownRequestPreVote, knownPreVote, knownRequestVote, knownVote,
                          knownHeartbeat, knownAlive, knownAppend, knownInstall, knownAppended,
                          retiredReply, retiredRequestPreVote, retiredPreVote, retiredRequestVote,
                          retiredVote, retiredHeartbeat, retiredAlive, retiredAppend,
                          retiredInstall, retiredAppended, publishedReply, publishedRequestPreVote,
                          publishedPreVote, publishedRequestVote, publishedVote, publishedHeartbeat,
                          publishedAlive, publishedAppend, publishedInstall, publishedAppended,
                          mayCrash, crashed>>

Accept(self) ==  \* RaftService.mommie:81
  /\ self \notin crashed
  /\ \E r \in UNION {SentReply(self, by) : by \in R} :
       \E quorum \in {some \in SUBSET {by \in R : r \in SentReply(self, by)} :
                        Cardinality(some) = 1} :
         \E used \in Product([by \in quorum |-> UsesReply(self, by, TRUE, {}, r)]) :
           LET heldReply == knownReply[self] \cup {used[by] : by \in quorum}
           IN  /\ r.stamp > completed[self]
               /\ r.stamp = issued[self]
               /\ open[self][1] = open[self][1]
               /\ LET completed1 == r.stamp
                      retiring ==
                        {stm2 \in publishedRequest :
                           stm2.by = self /\ stm2.by = self /\ stm2.rec.stamp <= completed1}
                      retiring2 ==
                        {stm4 \in publishedReply :
                           /\ stm4.by = self \/ self \in stm4.to
                           /\ self \in stm4.to
                           /\ stm4.rec.stamp <= completed1}
                  IN  /\ completed' = [completed EXCEPT ![self] = completed1]
                      /\ open' = [open EXCEPT ![self] = <<>>]
                      /\ knownReply' = [[knownReply EXCEPT ![self] = heldReply] EXCEPT ![self] = {stm5 \in @ :
                                                                                                    ~(/\ stm5.mine
                                                                                                      /\ stm5.rec.stamp
                                                                                                         <= completed1)}]
                      /\ retiredReply' = retiredReply
                                         \cup {[at |-> self, stm |-> stm3] : stm3 \in retiring2}
                      /\ retiredRequest' = retiredRequest
                                           \cup {[at |-> self, stm |-> stm] : stm \in retiring}
                      /\ UNCHANGED <<externs, executeAnswers, issued, asked, calls_submit, term,
                                     status, voted, beat, round, polled, log, base, baseTerm,
                                     applied, matched, last, answers, settled, seen, sent, acked,
                                     committed, executed, history, fired_Timeout,
                                     fired_GrantPreVote, fired_Campaign, fired_GrantVote,
                                     fired_Lead, fired_Follow, fired_Track, fired_Assign,
                                     fired_Replicate, fired_SendSnapshot, fired_Extend,
                                     fired_InstallSnapshot, fired_Advance, fired_Commit,
                                     fired_Answer, fired_Settle, knownRequest, knownRequestPreVote,
                                     knownPreVote, knownRequestVote, knownVote, knownHeartbeat,
                                     knownAlive, knownAppend, knownInstall, knownAppended,
                                     retiredRequestPreVote, retiredPreVote, retiredRequestVote,
                                     retiredVote, retiredHeartbeat, retiredAlive, retiredAppend,
                                     retiredInstall, retiredAppended, publishedRequest,
                                     publishedReply, publishedRequestPreVote, publishedPreVote,
                                     publishedRequestVote, publishedVote, publishedHeartbeat,
                                     publishedAlive, publishedAppend, publishedInstall,
                                     publishedAppended, mayCrash, crashed>>

------------------------------------------------------------------------------
\* NODE Replica

lastIndex(self) == base[self] + Len(log[self])  \* RaftService.mommie:125

termAt(self, i) ==  \* RaftService.mommie:126
  IF i = base[self] THEN baseTerm[self] ELSE log[self][i - base[self]].term

has(self, i, t) == i <= lastIndex(self) /\ termAt(self, i) = t  \* RaftService.mommie:127

isUpToDate(self, i, t) ==  \* RaftService.mommie:128
  t > termAt(self, lastIndex(self)) \/ (t = termAt(self, lastIndex(self)) /\ i >= lastIndex(self))

heardWithin(self, f, beats) ==  \* RaftService.mommie:129
  Get(seen[self], f, 0) + beats >= beat[self]

isReplicated(self, i) ==  \* RaftService.mommie:130
  1 + Cardinality({f \in DOMAIN acked[self] : acked[self][f] >= i}) >= majority

\* Each heartbeat, term and round is another instance, and so restarts the timer.
Timeout(self) ==  \* RaftService.mommie:207
  /\ self \notin crashed
  /\ status[self] # "Leader"
  /\ \E t \in {term[self]} :
       \E n \in {beat[self]} :
         \E k \in {round[self]} :
           /\ <<t, n, k>> \notin fired_Timeout[self]
           /\ t < maxTerm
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
                    {stm14 \in publishedHeartbeat :
                       /\ \/ stm14.by = self
                          \/ /\ self \in stm14.to
                             /\ [by |-> stm14.by,
                                 mine |-> TRUE,
                                 aud |-> stm14.aud,
                                 rec |-> stm14.rec]
                                \in knownHeartbeat[self]
                       /\ stm14.rec.term < t_2}
                  retiring6 ==
                    {stm17 \in publishedAlive :
                       (stm17.by = self \/ self \in stm17.to) /\ stm17.rec.term < t_2}
                  retiring7 ==
                    {stm20 \in publishedAppend :
                       (stm20.by = self \/ self \in stm20.to) /\ stm20.rec.term < t_2}
                  retiring8 ==
                    {stm23 \in publishedInstall :
                       (stm23.by = self \/ self \in stm23.to) /\ stm23.rec.term < t_2}
                  retiring9 ==
                    {stm26 \in publishedAppended :
                       (stm26.by = self \/ self \in stm26.to) /\ stm26.rec.term < t_2}
                  term1 == IF taken2 THEN t_2 ELSE term[self]
              IN  /\ fired_Timeout' = [fired_Timeout EXCEPT ![self] = @ \cup {<<t, n, k>>}]
                  /\ term' = [term EXCEPT ![self] = IF preVote THEN @ ELSE term1]
                  /\ status' = [status EXCEPT ![self] = IF preVote
                                                        THEN "PreCandidate"
                                                        ELSE "Candidate"]
                  /\ voted' = [voted EXCEPT ![self] = IF preVote THEN @ ELSE TRUE]
                  /\ beat' = [beat EXCEPT ![self] = IF preVote THEN @ ELSE IF taken2 THEN 0 ELSE @]
                  /\ round' = [round EXCEPT ![self] = IF preVote THEN round1 ELSE @]
                  /\ matched' = [matched EXCEPT ![self] = IF preVote
                                                          THEN @
                                                          ELSE IF taken2 THEN applied[self] ELSE @]
                  /\ seen' = [seen EXCEPT ![self] = IF preVote
                                                    THEN @
                                                    ELSE IF taken2 THEN <<>> ELSE @]
                  /\ sent' = [sent EXCEPT ![self] = IF preVote
                                                    THEN @
                                                    ELSE IF taken2 THEN <<>> ELSE @]
                  /\ acked' = [acked EXCEPT ![self] = IF preVote
                                                      THEN @
                                                      ELSE IF taken2 THEN <<>> ELSE @]
                  /\ knownAlive' = (IF preVote
                                    THEN knownAlive
                                    ELSE IF taken2
                                         THEN [knownAlive EXCEPT ![self] = {stm18 \in @ :
                                                                              ~(stm18.rec.term < t_2)}]
                                         ELSE knownAlive)
                  /\ knownAppend' = (IF preVote
                                     THEN knownAppend
                                     ELSE IF taken2
                                          THEN [knownAppend EXCEPT ![self] = {stm21 \in @ :
                                                                                ~(stm21.rec.term
                                                                                  < t_2)}]
                                          ELSE knownAppend)
                  /\ knownAppended' = (IF preVote
                                       THEN knownAppended
                                       ELSE IF taken2
                                            THEN [knownAppended EXCEPT ![self] = {stm27 \in @ :
                                                                                    ~(stm27.rec.term
                                                                                      < t_2)}]
                                            ELSE knownAppended)
                  /\ knownHeartbeat' = (IF preVote
                                        THEN knownHeartbeat
                                        ELSE IF taken2
                                             THEN [knownHeartbeat EXCEPT ![self] = {stm15 \in @ :
                                                                                      ~(stm15.rec.term
                                                                                        < t_2)}]
                                             ELSE knownHeartbeat)
                  /\ knownInstall' = (IF preVote
                                      THEN knownInstall
                                      ELSE IF taken2
                                           THEN [knownInstall EXCEPT ![self] = {stm24 \in @ :
                                                                                  ~(stm24.rec.term
                                                                                    < t_2)}]
                                           ELSE knownInstall)
                  /\ knownPreVote' = (IF preVote
                                      THEN [knownPreVote EXCEPT ![self] = {stm6 \in @ :
                                                                             ~(/\ stm6.mine
                                                                               /\ stm6.rec.candidate = self
                                                                               /\ stm6.rec.round
                                                                                  < round1)}]
                                      ELSE knownPreVote)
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
                  /\ knownVote' = (IF preVote
                                   THEN knownVote
                                   ELSE IF taken2
                                        THEN [knownVote EXCEPT ![self] = {stm12 \in @ :
                                                                            ~(stm12.rec.term < t_2)}]
                                        ELSE knownVote)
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
                                                                   lastIndex |-> lastIndex(self),
                                                                   lastTerm |-> termAt(self,
                                                                                       lastIndex(self))]]})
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
                                                \cup {[at |-> self, stm |-> stm16]
                                                        : stm16 \in retiring6}
                                           ELSE retiredAlive)
                  /\ retiredAppend' = (IF preVote
                                       THEN retiredAppend
                                       ELSE IF taken2
                                            THEN retiredAppend
                                                 \cup {[at |-> self, stm |-> stm19]
                                                         : stm19 \in retiring7}
                                            ELSE retiredAppend)
                  /\ retiredAppended' = (IF preVote
                                         THEN retiredAppended
                                         ELSE IF taken2
                                              THEN retiredAppended
                                                   \cup {[at |-> self, stm |-> stm25]
                                                           : stm25 \in retiring9}
                                              ELSE retiredAppended)
                  /\ retiredHeartbeat' = (IF preVote
                                          THEN retiredHeartbeat
                                          ELSE IF taken2
                                               THEN retiredHeartbeat
                                                    \cup {[at |-> self, stm |-> stm13]
                                                            : stm13 \in retiring5}
                                               ELSE retiredHeartbeat)
                  /\ retiredInstall' = (IF preVote
                                        THEN retiredInstall
                                        ELSE IF taken2
                                             THEN retiredInstall
                                                  \cup {[at |-> self, stm |-> stm22]
                                                          : stm22 \in retiring8}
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
                                                                       lastIndex |-> lastIndex(self),
                                                                       lastTerm |-> termAt(self,
                                                                                           lastIndex(self))]]))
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
                  /\ UNCHANGED <<externs, executeAnswers, issued, completed, open, asked,
                                 calls_submit, knownReply, polled, log, base, baseTerm, applied,
                                 last, answers, settled, committed, executed, history,
                                 fired_GrantPreVote, fired_Campaign, fired_GrantVote, fired_Lead,
                                 fired_Follow, fired_Track, fired_Assign, fired_Replicate,
                                 fired_SendSnapshot, fired_Extend, fired_InstallSnapshot,
                                 fired_Advance, fired_Commit, fired_Answer, fired_Settle,
                                 knownRequest, retiredRequest, retiredReply, publishedRequest,
                                 publishedReply, publishedHeartbeat, publishedAlive,
                                 publishedAppend, publishedInstall, publishedAppended, mayCrash,
                                 crashed>>

\* A replica that has a leader refuses, so one that was cut off cannot depose it.
GrantPreVote(self) ==  \* RaftService.mommie:225
  /\ self \notin crashed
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
                           {stm8 \in publishedHeartbeat :
                              /\ \/ stm8.by = self
                                 \/ /\ self \in stm8.to
                                    /\ [by |-> stm8.by,
                                        mine |-> TRUE,
                                        aud |-> stm8.aud,
                                        rec |-> stm8.rec]
                                       \in knownHeartbeat[self]
                              /\ stm8.rec.term < t}
                         retiring4 ==
                           {stm11 \in publishedAlive :
                              (stm11.by = self \/ self \in stm11.to) /\ stm11.rec.term < t}
                         retiring5 ==
                           {stm14 \in publishedAppend :
                              (stm14.by = self \/ self \in stm14.to) /\ stm14.rec.term < t}
                         retiring6 ==
                           {stm17 \in publishedInstall :
                              (stm17.by = self \/ self \in stm17.to) /\ stm17.rec.term < t}
                         retiring7 ==
                           {stm20 \in publishedAppended :
                              (stm20.by = self \/ self \in stm20.to) /\ stm20.rec.term < t}
                         status1 == IF taken THEN "Leaderless" ELSE status[self]
                         taken2 ==
                           /\ status1 # "Follower"
                           /\ status1 # "Leader"
                           /\ isUpToDate(self, r.lastIndex, r.lastTerm)
                         retiring8 ==
                           {stm23 \in publishedPreVote :
                              /\ stm23.by = self \/ self \in stm23.to
                              /\ stm23.by = self
                              /\ stm23.rec.candidate = p
                              /\ stm23.rec.round < r.round}
                         retiring9 ==
                           {stm26 \in publishedRequestPreVote :
                              /\ stm26.by = self \/ self \in stm26.to
                              /\ self \in stm26.to
                              /\ stm26.by = p
                              /\ stm26.rec.round <= r.round}
                     IN  /\ fired_GrantPreVote' = [fired_GrantPreVote EXCEPT ![self] = @
                                                                                       \cup {<<p,
                                                                                               r>>}]
                         /\ term' = [term EXCEPT ![self] = IF taken THEN t ELSE @]
                         /\ status' = [status EXCEPT ![self] = status1]
                         /\ voted' = [voted EXCEPT ![self] = IF taken THEN FALSE ELSE @]
                         /\ beat' = [beat EXCEPT ![self] = IF taken THEN 0 ELSE @]
                         /\ polled' = [polled EXCEPT ![self] = (p :> r.round) @@ @]
                         /\ matched' = [matched EXCEPT ![self] = IF taken THEN applied[self] ELSE @]
                         /\ seen' = [seen EXCEPT ![self] = IF taken THEN <<>> ELSE @]
                         /\ sent' = [sent EXCEPT ![self] = IF taken THEN <<>> ELSE @]
                         /\ acked' = [acked EXCEPT ![self] = IF taken THEN <<>> ELSE @]
                         /\ knownAlive' = (IF taken
                                           THEN [knownAlive EXCEPT ![self] = {stm12 \in @ :
                                                                                ~(stm12.rec.term < t)}]
                                           ELSE knownAlive)
                         /\ knownAppend' = (IF taken
                                            THEN [knownAppend EXCEPT ![self] = {stm15 \in @ :
                                                                                  ~(stm15.rec.term
                                                                                    < t)}]
                                            ELSE knownAppend)
                         /\ knownAppended' = (IF taken
                                              THEN [knownAppended EXCEPT ![self] = {stm21 \in @ :
                                                                                      ~(stm21.rec.term
                                                                                        < t)}]
                                              ELSE knownAppended)
                         /\ knownHeartbeat' = (IF taken
                                               THEN [knownHeartbeat EXCEPT ![self] = {stm9 \in @ :
                                                                                        ~(stm9.rec.term
                                                                                          < t)}]
                                               ELSE knownHeartbeat)
                         /\ knownInstall' = (IF taken
                                             THEN [knownInstall EXCEPT ![self] = {stm18 \in @ :
                                                                                    ~(stm18.rec.term
                                                                                      < t)}]
                                             ELSE knownInstall)
                         /\ knownPreVote' = [knownPreVote EXCEPT ![self] = {stm24 \in @ :
                                                                              ~(/\ stm24.by = self
                                                                                /\ stm24.rec.candidate = p
                                                                                /\ stm24.rec.round
                                                                                   < r.round)}]
                         /\ knownRequestPreVote' = [[knownRequestPreVote EXCEPT ![self] = heldRequestPreVote] EXCEPT ![self] = {stm27 \in @ :
                                                                                                                                  ~(/\ stm27.mine
                                                                                                                                    /\ stm27.by = p
                                                                                                                                    /\ stm27.rec.round
                                                                                                                                       <= r.round)}]
                         /\ knownRequestVote' = (IF taken
                                                 THEN [knownRequestVote EXCEPT ![self] = {stm3 \in @ :
                                                                                            ~(stm3.rec.term
                                                                                              < t)}]
                                                 ELSE knownRequestVote)
                         /\ knownVote' = (IF taken
                                          THEN [knownVote EXCEPT ![self] = {stm6 \in @ :
                                                                              ~(stm6.rec.term < t)}]
                                          ELSE knownVote)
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
                                                  \cup {[at |-> self, stm |-> stm10]
                                                          : stm10 \in retiring4}
                                             ELSE retiredAlive)
                         /\ retiredAppend' = (IF taken
                                              THEN retiredAppend
                                                   \cup {[at |-> self, stm |-> stm13]
                                                           : stm13 \in retiring5}
                                              ELSE retiredAppend)
                         /\ retiredAppended' = (IF taken
                                                THEN retiredAppended
                                                     \cup {[at |-> self, stm |-> stm19]
                                                             : stm19 \in retiring7}
                                                ELSE retiredAppended)
                         /\ retiredHeartbeat' = (IF taken
                                                 THEN retiredHeartbeat
                                                      \cup {[at |-> self, stm |-> stm7]
                                                              : stm7 \in retiring3}
                                                 ELSE retiredHeartbeat)
                         /\ retiredInstall' = (IF taken
                                               THEN retiredInstall
                                                    \cup {[at |-> self, stm |-> stm16]
                                                            : stm16 \in retiring6}
                                               ELSE retiredInstall)
                         /\ retiredPreVote' = (IF taken2
                                               THEN Republished(retiredPreVote,
                                                                [by |-> self,
                                                                 to |-> {p},
                                                                 aud |-> {},
                                                                 rec |-> [candidate |-> p,
                                                                          round |-> r.round]])
                                               ELSE retiredPreVote)
                                              \cup {[at |-> self, stm |-> stm22]
                                                      : stm22 \in retiring8}
                         /\ retiredRequestPreVote' = retiredRequestPreVote
                                                     \cup {[at |-> self, stm |-> stm25]
                                                             : stm25 \in retiring9}
                         /\ retiredRequestVote' = (IF taken
                                                   THEN retiredRequestVote
                                                        \cup {[at |-> self, stm |-> stm]
                                                                : stm \in retiring}
                                                   ELSE retiredRequestVote)
                         /\ retiredVote' = (IF taken
                                            THEN retiredVote
                                                 \cup {[at |-> self, stm |-> stm4]
                                                         : stm4 \in retiring2}
                                            ELSE retiredVote)
                         /\ UNCHANGED <<externs, executeAnswers, issued, completed, open, asked,
                                        calls_submit, knownReply, round, log, base, baseTerm,
                                        applied, last, answers, settled, committed, executed,
                                        history, fired_Timeout, fired_Campaign, fired_GrantVote,
                                        fired_Lead, fired_Follow, fired_Track, fired_Assign,
                                        fired_Replicate, fired_SendSnapshot, fired_Extend,
                                        fired_InstallSnapshot, fired_Advance, fired_Commit,
                                        fired_Answer, fired_Settle, knownRequest, retiredRequest,
                                        retiredReply, publishedRequest, publishedReply,
                                        publishedRequestPreVote, publishedRequestVote,
                                        publishedVote, publishedHeartbeat, publishedAlive,
                                        publishedAppend, publishedInstall, publishedAppended,
                                        mayCrash, crashed>>

Campaign(self) ==  \* RaftService.mommie:238
  /\ self \notin crashed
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
                           {stm8 \in publishedHeartbeat :
                              /\ \/ stm8.by = self
                                 \/ /\ self \in stm8.to
                                    /\ [by |-> stm8.by,
                                        mine |-> TRUE,
                                        aud |-> stm8.aud,
                                        rec |-> stm8.rec]
                                       \in knownHeartbeat[self]
                              /\ stm8.rec.term < t}
                         retiring4 ==
                           {stm11 \in publishedAlive :
                              (stm11.by = self \/ self \in stm11.to) /\ stm11.rec.term < t}
                         retiring5 ==
                           {stm14 \in publishedAppend :
                              (stm14.by = self \/ self \in stm14.to) /\ stm14.rec.term < t}
                         retiring6 ==
                           {stm17 \in publishedInstall :
                              (stm17.by = self \/ self \in stm17.to) /\ stm17.rec.term < t}
                         retiring7 ==
                           {stm20 \in publishedAppended :
                              (stm20.by = self \/ self \in stm20.to) /\ stm20.rec.term < t}
                         term1 == IF taken THEN t ELSE term[self]
                     IN  /\ fired_Campaign' = [fired_Campaign EXCEPT ![self] = @ \cup {<<v>>}]
                         /\ term' = [term EXCEPT ![self] = term1]
                         /\ status' = [status EXCEPT ![self] = "Candidate"]
                         /\ voted' = [voted EXCEPT ![self] = TRUE]
                         /\ beat' = [beat EXCEPT ![self] = IF taken THEN 0 ELSE @]
                         /\ matched' = [matched EXCEPT ![self] = IF taken THEN applied[self] ELSE @]
                         /\ seen' = [seen EXCEPT ![self] = IF taken THEN <<>> ELSE @]
                         /\ sent' = [sent EXCEPT ![self] = IF taken THEN <<>> ELSE @]
                         /\ acked' = [acked EXCEPT ![self] = IF taken THEN <<>> ELSE @]
                         /\ knownAlive' = (IF taken
                                           THEN [knownAlive EXCEPT ![self] = {stm12 \in @ :
                                                                                ~(stm12.rec.term < t)}]
                                           ELSE knownAlive)
                         /\ knownAppend' = (IF taken
                                            THEN [knownAppend EXCEPT ![self] = {stm15 \in @ :
                                                                                  ~(stm15.rec.term
                                                                                    < t)}]
                                            ELSE knownAppend)
                         /\ knownAppended' = (IF taken
                                              THEN [knownAppended EXCEPT ![self] = {stm21 \in @ :
                                                                                      ~(stm21.rec.term
                                                                                        < t)}]
                                              ELSE knownAppended)
                         /\ knownHeartbeat' = (IF taken
                                               THEN [knownHeartbeat EXCEPT ![self] = {stm9 \in @ :
                                                                                        ~(stm9.rec.term
                                                                                          < t)}]
                                               ELSE knownHeartbeat)
                         /\ knownInstall' = (IF taken
                                             THEN [knownInstall EXCEPT ![self] = {stm18 \in @ :
                                                                                    ~(stm18.rec.term
                                                                                      < t)}]
                                             ELSE knownInstall)
                         /\ knownPreVote' = [knownPreVote EXCEPT ![self] = heldPreVote]
                         /\ knownRequestVote' = (IF taken
                                                 THEN [knownRequestVote EXCEPT ![self] = {stm3 \in @ :
                                                                                            ~(stm3.rec.term
                                                                                              < t)}]
                                                 ELSE knownRequestVote)
                         /\ knownVote' = (IF taken
                                          THEN [knownVote EXCEPT ![self] = {stm6 \in @ :
                                                                              ~(stm6.rec.term < t)}]
                                          ELSE knownVote)
                         /\ publishedRequestVote' = publishedRequestVote
                                                    \cup {[by |-> self,
                                                           to |-> R \ {self},
                                                           aud |-> {},
                                                           rec |-> [term |-> term1,
                                                                    lastIndex |-> lastIndex(self),
                                                                    lastTerm |-> termAt(self,
                                                                                        lastIndex(self))]]}
                         /\ publishedVote' = publishedVote
                                             \cup {[by |-> self,
                                                    to |-> {self},
                                                    aud |-> {},
                                                    rec |-> [term |-> term1]]}
                         /\ retiredAlive' = (IF taken
                                             THEN retiredAlive
                                                  \cup {[at |-> self, stm |-> stm10]
                                                          : stm10 \in retiring4}
                                             ELSE retiredAlive)
                         /\ retiredAppend' = (IF taken
                                              THEN retiredAppend
                                                   \cup {[at |-> self, stm |-> stm13]
                                                           : stm13 \in retiring5}
                                              ELSE retiredAppend)
                         /\ retiredAppended' = (IF taken
                                                THEN retiredAppended
                                                     \cup {[at |-> self, stm |-> stm19]
                                                             : stm19 \in retiring7}
                                                ELSE retiredAppended)
                         /\ retiredHeartbeat' = (IF taken
                                                 THEN retiredHeartbeat
                                                      \cup {[at |-> self, stm |-> stm7]
                                                              : stm7 \in retiring3}
                                                 ELSE retiredHeartbeat)
                         /\ retiredInstall' = (IF taken
                                               THEN retiredInstall
                                                    \cup {[at |-> self, stm |-> stm16]
                                                            : stm16 \in retiring6}
                                               ELSE retiredInstall)
                         /\ retiredRequestVote' = Republished(IF taken
                                                              THEN retiredRequestVote
                                                                   \cup {[at |-> self, stm |-> stm]
                                                                           : stm \in retiring}
                                                              ELSE retiredRequestVote,
                                                              [by |-> self,
                                                               to |-> R \ {self},
                                                               aud |-> {},
                                                               rec |-> [term |-> term1,
                                                                        lastIndex |-> lastIndex(self),
                                                                        lastTerm |-> termAt(self,
                                                                                            lastIndex(self))]])
                         /\ retiredVote' = Republished(IF taken
                                                       THEN retiredVote
                                                            \cup {[at |-> self, stm |-> stm4]
                                                                    : stm4 \in retiring2}
                                                       ELSE retiredVote,
                                                       [by |-> self,
                                                        to |-> {self},
                                                        aud |-> {},
                                                        rec |-> [term |-> term1]])
                         /\ UNCHANGED <<externs, executeAnswers, issued, completed, open, asked,
                                        calls_submit, knownReply, round, polled, log, base,
                                        baseTerm, applied, last, answers, settled, committed,
                                        executed, history, fired_Timeout, fired_GrantPreVote,
                                        fired_GrantVote, fired_Lead, fired_Follow, fired_Track,
                                        fired_Assign, fired_Replicate, fired_SendSnapshot,
                                        fired_Extend, fired_InstallSnapshot, fired_Advance,
                                        fired_Commit, fired_Answer, fired_Settle, knownRequest,
                                        knownRequestPreVote, retiredRequest, retiredReply,
                                        retiredRequestPreVote, retiredPreVote, publishedRequest,
                                        publishedReply, publishedRequestPreVote, publishedPreVote,
                                        publishedHeartbeat, publishedAlive, publishedAppend,
                                        publishedInstall, publishedAppended, mayCrash, crashed>>

GrantVote(self) ==  \* RaftService.mommie:243
  /\ self \notin crashed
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
                           {stm8 \in publishedHeartbeat :
                              /\ \/ stm8.by = self
                                 \/ /\ self \in stm8.to
                                    /\ [by |-> stm8.by,
                                        mine |-> TRUE,
                                        aud |-> stm8.aud,
                                        rec |-> stm8.rec]
                                       \in knownHeartbeat[self]
                              /\ stm8.rec.term < t}
                         retiring4 ==
                           {stm11 \in publishedAlive :
                              (stm11.by = self \/ self \in stm11.to) /\ stm11.rec.term < t}
                         retiring5 ==
                           {stm14 \in publishedAppend :
                              (stm14.by = self \/ self \in stm14.to) /\ stm14.rec.term < t}
                         retiring6 ==
                           {stm17 \in publishedInstall :
                              (stm17.by = self \/ self \in stm17.to) /\ stm17.rec.term < t}
                         retiring7 ==
                           {stm20 \in publishedAppended :
                              (stm20.by = self \/ self \in stm20.to) /\ stm20.rec.term < t}
                         taken2 == isUpToDate(self, r.lastIndex, r.lastTerm)
                         term1 == IF taken THEN t ELSE term[self]
                     IN  /\ fired_GrantVote' = [fired_GrantVote EXCEPT ![self] = @ \cup {<<p, r>>}]
                         /\ term' = [term EXCEPT ![self] = IF taken2
                                                           THEN term1
                                                           ELSE IF taken THEN t ELSE @]
                         /\ status' = [status EXCEPT ![self] = IF taken THEN "Leaderless" ELSE @]
                         /\ voted' = [voted EXCEPT ![self] = IF taken2
                                                             THEN TRUE
                                                             ELSE IF taken THEN FALSE ELSE @]
                         /\ beat' = [beat EXCEPT ![self] = IF taken THEN 0 ELSE @]
                         /\ matched' = [matched EXCEPT ![self] = IF taken THEN applied[self] ELSE @]
                         /\ seen' = [seen EXCEPT ![self] = IF taken THEN <<>> ELSE @]
                         /\ sent' = [sent EXCEPT ![self] = IF taken THEN <<>> ELSE @]
                         /\ acked' = [acked EXCEPT ![self] = IF taken THEN <<>> ELSE @]
                         /\ knownAlive' = (IF taken
                                           THEN [knownAlive EXCEPT ![self] = {stm12 \in @ :
                                                                                ~(stm12.rec.term < t)}]
                                           ELSE knownAlive)
                         /\ knownAppend' = (IF taken
                                            THEN [knownAppend EXCEPT ![self] = {stm15 \in @ :
                                                                                  ~(stm15.rec.term
                                                                                    < t)}]
                                            ELSE knownAppend)
                         /\ knownAppended' = (IF taken
                                              THEN [knownAppended EXCEPT ![self] = {stm21 \in @ :
                                                                                      ~(stm21.rec.term
                                                                                        < t)}]
                                              ELSE knownAppended)
                         /\ knownHeartbeat' = (IF taken
                                               THEN [knownHeartbeat EXCEPT ![self] = {stm9 \in @ :
                                                                                        ~(stm9.rec.term
                                                                                          < t)}]
                                               ELSE knownHeartbeat)
                         /\ knownInstall' = (IF taken
                                             THEN [knownInstall EXCEPT ![self] = {stm18 \in @ :
                                                                                    ~(stm18.rec.term
                                                                                      < t)}]
                                             ELSE knownInstall)
                         /\ knownRequestVote' = (IF taken
                                                 THEN [[knownRequestVote EXCEPT ![self] = heldRequestVote] EXCEPT ![self] = {stm3 \in @ :
                                                                                                                               ~(stm3.rec.term
                                                                                                                                 < t)}]
                                                 ELSE [knownRequestVote EXCEPT ![self] = heldRequestVote])
                         /\ knownVote' = (IF taken
                                          THEN [knownVote EXCEPT ![self] = {stm6 \in @ :
                                                                              ~(stm6.rec.term < t)}]
                                          ELSE knownVote)
                         /\ publishedVote' = (IF taken2
                                              THEN publishedVote
                                                   \cup {[by |-> self,
                                                          to |-> {p},
                                                          aud |-> {},
                                                          rec |-> [term |-> term1]]}
                                              ELSE publishedVote)
                         /\ retiredAlive' = (IF taken
                                             THEN retiredAlive
                                                  \cup {[at |-> self, stm |-> stm10]
                                                          : stm10 \in retiring4}
                                             ELSE retiredAlive)
                         /\ retiredAppend' = (IF taken
                                              THEN retiredAppend
                                                   \cup {[at |-> self, stm |-> stm13]
                                                           : stm13 \in retiring5}
                                              ELSE retiredAppend)
                         /\ retiredAppended' = (IF taken
                                                THEN retiredAppended
                                                     \cup {[at |-> self, stm |-> stm19]
                                                             : stm19 \in retiring7}
                                                ELSE retiredAppended)
                         /\ retiredHeartbeat' = (IF taken
                                                 THEN retiredHeartbeat
                                                      \cup {[at |-> self, stm |-> stm7]
                                                              : stm7 \in retiring3}
                                                 ELSE retiredHeartbeat)
                         /\ retiredInstall' = (IF taken
                                               THEN retiredInstall
                                                    \cup {[at |-> self, stm |-> stm16]
                                                            : stm16 \in retiring6}
                                               ELSE retiredInstall)
                         /\ retiredRequestVote' = (IF taken
                                                   THEN retiredRequestVote
                                                        \cup {[at |-> self, stm |-> stm]
                                                                : stm \in retiring}
                                                   ELSE retiredRequestVote)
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
                         /\ UNCHANGED <<externs, executeAnswers, issued, completed, open, asked,
                                        calls_submit, knownReply, round, polled, log, base,
                                        baseTerm, applied, last, answers, settled, committed,
                                        executed, history, fired_Timeout, fired_GrantPreVote,
                                        fired_Campaign, fired_Lead, fired_Follow, fired_Track,
                                        fired_Assign, fired_Replicate, fired_SendSnapshot,
                                        fired_Extend, fired_InstallSnapshot, fired_Advance,
                                        fired_Commit, fired_Answer, fired_Settle, knownRequest,
                                        knownRequestPreVote, knownPreVote, retiredRequest,
                                        retiredReply, retiredRequestPreVote, retiredPreVote,
                                        publishedRequest, publishedReply, publishedRequestPreVote,
                                        publishedPreVote, publishedRequestVote, publishedHeartbeat,
                                        publishedAlive, publishedAppend, publishedInstall,
                                        publishedAppended, mayCrash, crashed>>

Lead(self) ==  \* RaftService.mommie:254
  /\ self \notin crashed
  /\ IsPositive(majority) = TRUE
  /\ \E v \in UNION {SentVote(self, by) : by \in R} :
       \E quorum \in {some \in SUBSET {by \in R : v \in SentVote(self, by)} :
                        Cardinality(some) = majority} :
         \E used \in Product([by \in quorum |-> UsesVote(self, by, TRUE, {}, v)]) :
           /\ <<v>> \notin fired_Lead[self]
           /\ LET heldVote == knownVote[self] \cup {used[by] : by \in quorum}
              IN  /\ v.term = term[self]
                  /\ status[self] = "Candidate"
                  /\ LET beat1 == beat[self] + 1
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
                     IN  /\ fired_Lead' = [fired_Lead EXCEPT ![self] = @ \cup {<<v>>}]
                         /\ status' = [status EXCEPT ![self] = "Leader"]
                         /\ beat' = [beat EXCEPT ![self] = beat1]
                         /\ log' = [log EXCEPT ![self] = Append(@,
                                                                [term |-> term[self],
                                                                 request |-> <<>>])]
                         /\ knownHeartbeat' = [knownHeartbeatNow EXCEPT ![self] = {stm3 \in @ :
                                                                                     ~(/\ \/ stm3.by
                                                                                             # self
                                                                                          \/ stm3 \in AsHeldBy(self,
                                                                                                               publishedHeartbeat)
                                                                                       /\ stm3.by = self
                                                                                       /\ stm3.rec.n
                                                                                          < beat1)}]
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
                         /\ UNCHANGED <<externs, executeAnswers, issued, completed, open, asked,
                                        calls_submit, knownReply, term, voted, round, polled, base,
                                        baseTerm, applied, matched, last, answers, settled, seen,
                                        sent, acked, committed, executed, history, fired_Timeout,
                                        fired_GrantPreVote, fired_Campaign, fired_GrantVote,
                                        fired_Follow, fired_Track, fired_Assign, fired_Replicate,
                                        fired_SendSnapshot, fired_Extend, fired_InstallSnapshot,
                                        fired_Advance, fired_Commit, fired_Answer, fired_Settle,
                                        knownRequest, knownRequestPreVote, knownPreVote,
                                        knownRequestVote, knownAlive, knownAppend, knownInstall,
                                        knownAppended, retiredRequest, retiredReply,
                                        retiredRequestPreVote, retiredPreVote, retiredRequestVote,
                                        retiredVote, retiredAlive, retiredAppend, retiredInstall,
                                        retiredAppended, publishedRequest, publishedReply,
                                        publishedRequestPreVote, publishedPreVote,
                                        publishedRequestVote, publishedVote, publishedAlive,
                                        publishedAppend, publishedInstall, publishedAppended,
                                        mayCrash, crashed>>

\* A leader that no majority answers steps down, so that its remaining followers may elect another.
Tick(self) ==  \* RaftService.mommie:266
  /\ self \notin crashed
  /\ status[self] = "Leader"
  /\ beat[self] < maxBeat
  /\ LET taken == 1 + Cardinality({f \in R \ {self} : heardWithin(self, f, patience)}) >= majority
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
     IN  /\ status' = [status EXCEPT ![self] = IF taken THEN @ ELSE "Leaderless"]
         /\ beat' = [beat EXCEPT ![self] = IF taken THEN beat1 ELSE @]
         /\ knownHeartbeat' = (IF taken
                               THEN [knownHeartbeatNow EXCEPT ![self] = {stm3 \in @ :
                                                                           ~(/\ \/ stm3.by # self
                                                                                \/ stm3 \in AsHeldBy(self,
                                                                                                     publishedHeartbeat)
                                                                             /\ stm3.by = self
                                                                             /\ stm3.rec.n < beat1)}]
                               ELSE knownHeartbeat)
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
         /\ UNCHANGED <<externs, executeAnswers, issued, completed, open, asked, calls_submit,
                        knownReply, term, voted, round, polled, log, base, baseTerm, applied,
                        matched, last, answers, settled, seen, sent, acked, committed, executed,
                        history, fired_Timeout, fired_GrantPreVote, fired_Campaign, fired_GrantVote,
                        fired_Lead, fired_Follow, fired_Track, fired_Assign, fired_Replicate,
                        fired_SendSnapshot, fired_Extend, fired_InstallSnapshot, fired_Advance,
                        fired_Commit, fired_Answer, fired_Settle, knownRequest, knownRequestPreVote,
                        knownPreVote, knownRequestVote, knownVote, knownAlive, knownAppend,
                        knownInstall, knownAppended, retiredRequest, retiredReply,
                        retiredRequestPreVote, retiredPreVote, retiredRequestVote, retiredVote,
                        retiredAlive, retiredAppend, retiredInstall, retiredAppended,
                        publishedRequest, publishedReply, publishedRequestPreVote, publishedPreVote,
                        publishedRequestVote, publishedVote, publishedAlive, publishedAppend,
                        publishedInstall, publishedAppended, mayCrash, crashed>>

Follow(self) ==  \* RaftService.mommie:275
  /\ self \notin crashed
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
                  {stm9 \in publishedHeartbeat :
                     /\ \/ stm9.by = self
                        \/ /\ self \in stm9.to
                           /\ [by |-> stm9.by, mine |-> TRUE, aud |-> stm9.aud, rec |-> stm9.rec]
                              \in knownHeartbeat[self]
                     /\ stm9.rec.term < t}
                retiring4 ==
                  {stm12 \in publishedAlive :
                     (stm12.by = self \/ self \in stm12.to) /\ stm12.rec.term < t}
                retiring5 ==
                  {stm15 \in publishedAppend :
                     (stm15.by = self \/ self \in stm15.to) /\ stm15.rec.term < t}
                retiring6 ==
                  {stm18 \in publishedInstall :
                     (stm18.by = self \/ self \in stm18.to) /\ stm18.rec.term < t}
                retiring7 ==
                  {stm21 \in publishedAppended :
                     (stm21.by = self \/ self \in stm21.to) /\ stm21.rec.term < t}
                beat1 == IF taken THEN 0 ELSE beat[self]
                matched1 == IF taken THEN applied[self] ELSE matched[self]
                commit == Min({h.commit, matched1})
                taken2 == commit > applied[self]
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
                                                 committed |-> (applied13 :> e) @@ before.committed,
                                                 executed |-> IF taken5
                                                              THEN IF taken6
                                                                   THEN (applied13 :> q)
                                                                        @@ before.executed
                                                                   ELSE before.executed
                                                              ELSE before.executed,
                                                 last |-> IF taken5
                                                          THEN IF taken6
                                                               THEN (q.client :> q.stamp) @@ last1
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
                                                                                <<q.client, q.op>>>>)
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
                  LET applied14 == folded.applied
                      beat12 == Max({beat1, h.n})
                      seen1 == IF taken THEN <<>> ELSE seen[self]
                      sent1 == IF taken THEN <<>> ELSE sent[self]
                      needed ==
                        Min({applied14}
                            \cup {sent1[f]
                                    : f \in {f \in DOMAIN sent1 :
                                               LET beats2 == 4 * patience
                                               IN  Get(seen1, f, 0) + beats2 >= beat12}})
                      cut == Max({needed, applied14 - backlog}) - keep
                      taken7 == cut > base[self] + keep
                      beat13 == IF taken2 THEN beat12 ELSE Max({beat1, h.n})
                      term1 == IF taken THEN t ELSE term[self]
                      retiring8 ==
                        {stm24 \in publishedAlive :
                           /\ stm24.by = self \/ self \in stm24.to
                           /\ stm24.by = self
                           /\ stm24.rec.n < beat13}
                      knownHeartbeatNow ==
                        IF taken
                        THEN [knownHeartbeat EXCEPT ![self] = {stm10 \in @ : ~(stm10.rec.term < t)}]
                        ELSE knownHeartbeat
                      retiring9 ==
                        {stm27 \in publishedHeartbeat :
                           /\ \/ stm27.by = self
                              \/ /\ self \in stm27.to
                                 /\ [by |-> stm27.by,
                                     mine |-> TRUE,
                                     aud |-> stm27.aud,
                                     rec |-> stm27.rec]
                                    \in knownHeartbeatNow[self]
                           /\ self \in stm27.to
                           /\ stm27.by = l
                           /\ stm27.rec.term = term1
                           /\ stm27.rec.n <= beat13}
                  IN  /\ fired_Follow' = [fired_Follow EXCEPT ![self] = @ \cup {<<l, h>>}]
                      /\ term' = [term EXCEPT ![self] = term1]
                      /\ status' = [status EXCEPT ![self] = "Follower"]
                      /\ voted' = [voted EXCEPT ![self] = TRUE]
                      /\ beat' = [beat EXCEPT ![self] = beat13]
                      /\ log' = [log EXCEPT ![self] = IF taken2
                                                      THEN IF taken7
                                                           THEN Slice(@, cut - base[self], Len(@))
                                                           ELSE @
                                                      ELSE @]
                      /\ base' = [base EXCEPT ![self] = IF taken2
                                                        THEN IF taken7 THEN Max({@, cut}) ELSE @
                                                        ELSE @]
                      /\ baseTerm' = [baseTerm EXCEPT ![self] = IF taken2
                                                                THEN IF taken7
                                                                     THEN termAt(self, cut)
                                                                     ELSE @
                                                                ELSE @]
                      /\ applied' = [applied EXCEPT ![self] = IF taken2 THEN applied14 ELSE @]
                      /\ matched' = [matched EXCEPT ![self] = matched1]
                      /\ last' = [last EXCEPT ![self] = IF taken2 THEN folded.last ELSE @]
                      /\ answers' = [answers EXCEPT ![self] = IF taken2 THEN folded.answers ELSE @]
                      /\ seen' = [seen EXCEPT ![self] = IF taken2
                                                        THEN seen1
                                                        ELSE IF taken THEN <<>> ELSE @]
                      /\ sent' = [sent EXCEPT ![self] = IF taken2
                                                        THEN sent1
                                                        ELSE IF taken THEN <<>> ELSE @]
                      /\ acked' = [acked EXCEPT ![self] = IF taken THEN <<>> ELSE @]
                      /\ committed' = [committed EXCEPT ![self] = IF taken2
                                                                  THEN folded.committed
                                                                  ELSE @]
                      /\ executed' = [executed EXCEPT ![self] = IF taken2
                                                                THEN folded.executed
                                                                ELSE @]
                      /\ history' = [history EXCEPT ![self] = IF taken2 THEN folded.history ELSE @]
                      /\ knownAlive' = [IF taken THEN [knownAlive EXCEPT ![self] = {stm13 \in @ : ~(stm13.rec.term < t)}] ELSE knownAlive EXCEPT ![self] = {stm25 \in @ :
                                                                                                                                                              ~(/\ stm25.by = self
                                                                                                                                                                /\ stm25.rec.n
                                                                                                                                                                   < beat13)}]
                      /\ knownAppend' = (IF taken
                                         THEN [knownAppend EXCEPT ![self] = {stm16 \in @ :
                                                                               ~(stm16.rec.term < t)}]
                                         ELSE knownAppend)
                      /\ knownAppended' = (IF taken
                                           THEN [knownAppended EXCEPT ![self] = {stm22 \in @ :
                                                                                   ~(stm22.rec.term
                                                                                     < t)}]
                                           ELSE knownAppended)
                      /\ knownHeartbeat' = [knownHeartbeatNow EXCEPT ![self] = {stm28 \in @ :
                                                                                  ~(/\ stm28.mine
                                                                                    /\ stm28.by = l
                                                                                    /\ stm28.rec.term = term1
                                                                                    /\ stm28.rec.n
                                                                                       <= beat13)}]
                      /\ knownInstall' = (IF taken
                                          THEN [knownInstall EXCEPT ![self] = {stm19 \in @ :
                                                                                 ~(stm19.rec.term
                                                                                   < t)}]
                                          ELSE knownInstall)
                      /\ knownRequestVote' = (IF taken
                                              THEN [knownRequestVote EXCEPT ![self] = {stm4 \in @ :
                                                                                         ~(stm4.rec.term
                                                                                           < t)}]
                                              ELSE knownRequestVote)
                      /\ knownVote' = (IF taken
                                       THEN [knownVote EXCEPT ![self] = {stm7 \in @ :
                                                                           ~(stm7.rec.term < t)}]
                                       ELSE knownVote)
                      /\ publishedAlive' = publishedAlive
                                           \cup {[by |-> self,
                                                  to |-> {l},
                                                  aud |-> {},
                                                  rec |-> [term |-> term1,
                                                           n |-> beat13,
                                                           matched |-> matched1]]}
                      /\ retiredAlive' = Republished(IF taken
                                                     THEN retiredAlive
                                                          \cup {[at |-> self, stm |-> stm11]
                                                                  : stm11 \in retiring4}
                                                     ELSE retiredAlive,
                                                     [by |-> self,
                                                      to |-> {l},
                                                      aud |-> {},
                                                      rec |-> [term |-> term1,
                                                               n |-> beat13,
                                                               matched |-> matched1]])
                                         \cup {[at |-> self, stm |-> stm23] : stm23 \in retiring8}
                      /\ retiredAppend' = (IF taken
                                           THEN retiredAppend
                                                \cup {[at |-> self, stm |-> stm14]
                                                        : stm14 \in retiring5}
                                           ELSE retiredAppend)
                      /\ retiredAppended' = (IF taken
                                             THEN retiredAppended
                                                  \cup {[at |-> self, stm |-> stm20]
                                                          : stm20 \in retiring7}
                                             ELSE retiredAppended)
                      /\ retiredHeartbeat' = (IF taken
                                              THEN retiredHeartbeat
                                                   \cup {[at |-> self, stm |-> stm8]
                                                           : stm8 \in retiring3}
                                              ELSE retiredHeartbeat)
                                             \cup {[at |-> self, stm |-> stm26]
                                                     : stm26 \in retiring9}
                      /\ retiredInstall' = (IF taken
                                            THEN retiredInstall
                                                 \cup {[at |-> self, stm |-> stm17]
                                                         : stm17 \in retiring6}
                                            ELSE retiredInstall)
                      /\ retiredRequestVote' = (IF taken
                                                THEN retiredRequestVote
                                                     \cup {[at |-> self, stm |-> stm2]
                                                             : stm2 \in retiring}
                                                ELSE retiredRequestVote)
                      /\ retiredVote' = (IF taken
                                         THEN retiredVote
                                              \cup {[at |-> self, stm |-> stm5]
                                                      : stm5 \in retiring2}
                                         ELSE retiredVote)
                      /\ executeAnswers' = (IF taken2 THEN folded.executeAnswers ELSE executeAnswers)
                      /\ UNCHANGED <<externs, issued, completed, open, asked, calls_submit,
                                     knownReply, round, polled, settled, fired_Timeout,
                                     fired_GrantPreVote, fired_Campaign, fired_GrantVote,
                                     fired_Lead, fired_Track, fired_Assign, fired_Replicate,
                                     fired_SendSnapshot, fired_Extend, fired_InstallSnapshot,
                                     fired_Advance, fired_Commit, fired_Answer, fired_Settle,
                                     knownRequest, knownRequestPreVote, knownPreVote,
                                     retiredRequest, retiredReply, retiredRequestPreVote,
                                     retiredPreVote, publishedRequest, publishedReply,
                                     publishedRequestPreVote, publishedPreVote,
                                     publishedRequestVote, publishedVote, publishedHeartbeat,
                                     publishedAppend, publishedInstall, publishedAppended, mayCrash,
                                     crashed>>

\* The first answer of a term tells the leader where to start.
Track(self) ==  \* RaftService.mommie:290
  /\ self \notin crashed
  /\ status[self] = "Leader"
  /\ \E f \in R :
       \E a \in SentAlive(self, f) :
         \E used \in UsesAlive(self, f, TRUE, {}, a) :
           /\ <<f, a>> \notin fired_Track[self]
           /\ LET heldAlive == knownAlive[self] \cup {used}
              IN  /\ a.term = term[self]
                  /\ a.n > Get(seen[self], f, 0)
                  /\ LET taken == f \notin DOMAIN sent[self]
                         retiring ==
                           {stm2 \in publishedAlive :
                              /\ stm2.by = self \/ self \in stm2.to
                              /\ self \in stm2.to
                              /\ stm2.by = f
                              /\ stm2.rec.n <= a.n}
                     IN  /\ fired_Track' = [fired_Track EXCEPT ![self] = @ \cup {<<f, a>>}]
                         /\ seen' = [seen EXCEPT ![self] = (f :> a.n) @@ @]
                         /\ sent' = [sent EXCEPT ![self] = IF taken
                                                           THEN (f :> a.matched) @@ @
                                                           ELSE @]
                         /\ acked' = [acked EXCEPT ![self] = IF taken
                                                             THEN (f
                                                                   :> Max({Get(@, f, 0), a.matched}))
                                                                  @@ @
                                                             ELSE @]
                         /\ knownAlive' = [[knownAlive EXCEPT ![self] = heldAlive] EXCEPT ![self] = {stm3 \in @ :
                                                                                                       ~(/\ stm3.mine
                                                                                                         /\ stm3.by = f
                                                                                                         /\ stm3.rec.n
                                                                                                            <= a.n)}]
                         /\ retiredAlive' = retiredAlive
                                            \cup {[at |-> self, stm |-> stm] : stm \in retiring}
                         /\ UNCHANGED <<externs, executeAnswers, issued, completed, open, asked,
                                        calls_submit, knownReply, term, status, voted, beat, round,
                                        polled, log, base, baseTerm, applied, matched, last,
                                        answers, settled, committed, executed, history,
                                        fired_Timeout, fired_GrantPreVote, fired_Campaign,
                                        fired_GrantVote, fired_Lead, fired_Follow, fired_Assign,
                                        fired_Replicate, fired_SendSnapshot, fired_Extend,
                                        fired_InstallSnapshot, fired_Advance, fired_Commit,
                                        fired_Answer, fired_Settle, knownRequest,
                                        knownRequestPreVote, knownPreVote, knownRequestVote,
                                        knownVote, knownHeartbeat, knownAppend, knownInstall,
                                        knownAppended, retiredRequest, retiredReply,
                                        retiredRequestPreVote, retiredPreVote, retiredRequestVote,
                                        retiredVote, retiredHeartbeat, retiredAppend,
                                        retiredInstall, retiredAppended, publishedRequest,
                                        publishedReply, publishedRequestPreVote, publishedPreVote,
                                        publishedRequestVote, publishedVote, publishedHeartbeat,
                                        publishedAlive, publishedAppend, publishedInstall,
                                        publishedAppended, mayCrash, crashed>>

\* A request that an earlier leader has appended too is executed once: the client table skips the second entry.
Assign(self) ==  \* RaftService.mommie:305
  /\ self \notin crashed
  /\ status[self] = "Leader"
  /\ \E c \in C :
       \E q \in SentRequest(self, c) :
         /\ q.client = c
         /\ \E used \in UsesRequest(self, c, TRUE, {}, q) :
              \E t \in {term[self]} :
                /\ <<c, q, t>> \notin fired_Assign[self]
                /\ LET heldRequest == knownRequest[self] \cup {used}
                   IN  /\ q.stamp > settled[self][c]
                       /\ q.stamp > last[self][c]
                       /\ fired_Assign' = [fired_Assign EXCEPT ![self] = @ \cup {<<c, q, t>>}]
                       /\ log' = [log EXCEPT ![self] = Append(@, [term |-> t, request |-> <<q>>])]
                       /\ knownRequest' = [knownRequest EXCEPT ![self] = heldRequest]
                       /\ UNCHANGED <<externs, executeAnswers, issued, completed, open, asked,
                                      calls_submit, knownReply, term, status, voted, beat, round,
                                      polled, base, baseTerm, applied, matched, last, answers,
                                      settled, seen, sent, acked, committed, executed, history,
                                      fired_Timeout, fired_GrantPreVote, fired_Campaign,
                                      fired_GrantVote, fired_Lead, fired_Follow, fired_Track,
                                      fired_Replicate, fired_SendSnapshot, fired_Extend,
                                      fired_InstallSnapshot, fired_Advance, fired_Commit,
                                      fired_Answer, fired_Settle, knownRequestPreVote, knownPreVote,
                                      knownRequestVote, knownVote, knownHeartbeat, knownAlive,
                                      knownAppend, knownInstall, knownAppended, retiredRequest,
                                      retiredReply, retiredRequestPreVote, retiredPreVote,
                                      retiredRequestVote, retiredVote, retiredHeartbeat,
                                      retiredAlive, retiredAppend, retiredInstall, retiredAppended,
                                      publishedRequest, publishedReply, publishedRequestPreVote,
                                      publishedPreVote, publishedRequestVote, publishedVote,
                                      publishedHeartbeat, publishedAlive, publishedAppend,
                                      publishedInstall, publishedAppended, mayCrash, crashed>>

\* While an Append is unacknowledged, only full batches follow it.
Replicate(self) ==  \* RaftService.mommie:312
  /\ self \notin crashed
  /\ status[self] = "Leader"
  /\ \E t \in {term[self]} :
       \E f \in DOMAIN sent[self] :
         \E prev \in {sent[self][f]} :
           /\ <<t, f, prev>> \notin fired_Replicate[self]
           /\ prev >= base[self]
           /\ prev < lastIndex(self)
           /\ (\/ prev = acked[self][f]
               \/ prev + batch <= lastIndex(self) /\ prev + batch <= acked[self][f] + window)
              = TRUE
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
                  /\ UNCHANGED <<externs, executeAnswers, issued, completed, open, asked,
                                 calls_submit, knownReply, term, status, voted, beat, round, polled,
                                 log, base, baseTerm, applied, matched, last, answers, settled,
                                 seen, acked, committed, executed, history, fired_Timeout,
                                 fired_GrantPreVote, fired_Campaign, fired_GrantVote, fired_Lead,
                                 fired_Follow, fired_Track, fired_Assign, fired_SendSnapshot,
                                 fired_Extend, fired_InstallSnapshot, fired_Advance, fired_Commit,
                                 fired_Answer, fired_Settle, knownRequest, knownRequestPreVote,
                                 knownPreVote, knownRequestVote, knownVote, knownHeartbeat,
                                 knownAlive, knownAppend, knownInstall, knownAppended,
                                 retiredRequest, retiredReply, retiredRequestPreVote,
                                 retiredPreVote, retiredRequestVote, retiredVote, retiredHeartbeat,
                                 retiredAlive, retiredInstall, retiredAppended, publishedRequest,
                                 publishedReply, publishedRequestPreVote, publishedPreVote,
                                 publishedRequestVote, publishedVote, publishedHeartbeat,
                                 publishedAlive, publishedInstall, publishedAppended, mayCrash,
                                 crashed>>

SendSnapshot(self) ==  \* RaftService.mommie:326
  /\ self \notin crashed
  /\ status[self] = "Leader"
  /\ \E t \in {term[self]} :
       \E f \in DOMAIN sent[self] :
         \E b \in {base[self]} :
           /\ <<t, f, b>> \notin fired_SendSnapshot[self]
           /\ sent[self][f] < b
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
                  /\ sent' = [sent EXCEPT ![self] = (f :> applied[self]) @@ @]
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
                                                         index |-> applied[self],
                                                         lastTerm |-> termAt(self, applied[self]),
                                                         app |-> snapshot(history[self]),
                                                         last |-> last[self],
                                                         answers |-> answers[self]]]}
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
                                                             index |-> applied[self],
                                                             lastTerm |-> termAt(self,
                                                                                 applied[self]),
                                                             app |-> snapshot(history[self]),
                                                             last |-> last[self],
                                                             answers |-> answers[self]]])
                  /\ UNCHANGED <<externs, executeAnswers, issued, completed, open, asked,
                                 calls_submit, knownReply, term, status, voted, beat, round, polled,
                                 log, base, baseTerm, applied, matched, last, answers, settled,
                                 seen, acked, committed, executed, history, fired_Timeout,
                                 fired_GrantPreVote, fired_Campaign, fired_GrantVote, fired_Lead,
                                 fired_Follow, fired_Track, fired_Assign, fired_Replicate,
                                 fired_Extend, fired_InstallSnapshot, fired_Advance, fired_Commit,
                                 fired_Answer, fired_Settle, knownRequest, knownRequestPreVote,
                                 knownPreVote, knownRequestVote, knownVote, knownHeartbeat,
                                 knownAlive, knownAppended, retiredRequest, retiredReply,
                                 retiredRequestPreVote, retiredPreVote, retiredRequestVote,
                                 retiredVote, retiredHeartbeat, retiredAlive, retiredAppended,
                                 publishedRequest, publishedReply, publishedRequestPreVote,
                                 publishedPreVote, publishedRequestVote, publishedVote,
                                 publishedHeartbeat, publishedAlive, publishedAppend,
                                 publishedAppended, mayCrash, crashed>>

\* Appends apply in order, which replaces the consistency check. Only a conflict removes entries.
Extend(self) ==  \* RaftService.mommie:339
  /\ self \notin crashed
  /\ \E l \in R :
       \E a \in SentAppend(self, l) :
         \E used \in UsesAppend(self, l, TRUE, {}, a) :
           /\ <<l, a>> \notin fired_Extend[self]
           /\ LET heldAppend == knownAppend[self] \cup {used}
              IN  /\ a.term = term[self]
                  /\ a.prev = matched[self]
                  /\ LET matched1 == matched[self] + Len(a.entries)
                     IN  /\ (~Strict(<<a.entries[Len(a.entries)].term>>,
                                     has(self, matched1, a.entries[Len(a.entries)].term)))
                            = (~Strict(<<a.entries[Len(a.entries)].term>>,
                                       has(self, matched1, a.entries[Len(a.entries)].term)))
                         /\ LET taken ==
                                  ~Strict(<<a.entries[Len(a.entries)].term>>,
                                          has(self, matched1, a.entries[Len(a.entries)].term))
                                commit == Min({a.commit, matched1})
                                taken2 == commit > applied[self]
                                log1 ==
                                  IF taken
                                  THEN Slice(log[self], 0, a.prev - base[self]) \o a.entries
                                  ELSE log[self]
                                elements ==
                                  Slice(log1, applied[self] - base[self], commit - base[self])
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
                                                                                  THEN (q.client
                                                                                        :> res)
                                                                                       @@ before.answers
                                                                                  ELSE before.answers
                                                                             ELSE before.answers,
                                                                 applied |-> applied13,
                                                                 committed |-> (applied13 :> e)
                                                                               @@ before.committed,
                                                                 executed |-> IF taken5
                                                                              THEN IF taken6
                                                                                   THEN (applied13
                                                                                         :> q)
                                                                                        @@ before.executed
                                                                                   ELSE before.executed
                                                                              ELSE before.executed,
                                                                 last |-> IF taken5
                                                                          THEN IF taken6
                                                                               THEN (q.client
                                                                                     :> q.stamp)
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
                                  LET applied14 == folded.applied
                                      needed ==
                                        Min({applied14}
                                            \cup {sent[self][f]
                                                    : f \in {f \in DOMAIN sent[self] :
                                                               heardWithin(self, f, 4 * patience)}})
                                      cut == Max({needed, applied14 - backlog}) - keep
                                      taken7 == cut > base[self] + keep
                                      leader == l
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
                                           /\ stm8.rec.index <= matched1}
                                  IN  /\ fired_Extend' = [fired_Extend EXCEPT ![self] = @
                                                                                        \cup {<<l,
                                                                                                a>>}]
                                      /\ log' = [log EXCEPT ![self] = IF taken2
                                                                      THEN IF taken7
                                                                           THEN Slice(log1,
                                                                                      cut
                                                                                      - base[self],
                                                                                      Len(log1))
                                                                           ELSE log1
                                                                      ELSE IF taken
                                                                           THEN Slice(@,
                                                                                      0,
                                                                                      a.prev
                                                                                      - base[self])
                                                                                \o a.entries
                                                                           ELSE @]
                                      /\ base' = [base EXCEPT ![self] = IF taken2
                                                                        THEN IF taken7
                                                                             THEN Max({@, cut})
                                                                             ELSE @
                                                                        ELSE @]
                                      /\ baseTerm' = [baseTerm EXCEPT ![self] = IF taken2
                                                                                THEN IF taken7
                                                                                     THEN IF cut = base[self]
                                                                                          THEN @
                                                                                          ELSE log1[cut
                                                                                                    - base[self]].term
                                                                                     ELSE @
                                                                                ELSE @]
                                      /\ applied' = [applied EXCEPT ![self] = IF taken2
                                                                              THEN applied14
                                                                              ELSE @]
                                      /\ matched' = [matched EXCEPT ![self] = matched1]
                                      /\ last' = [last EXCEPT ![self] = IF taken2
                                                                        THEN folded.last
                                                                        ELSE @]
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
                                                                                             /\ stm9.rec.index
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
                                      /\ UNCHANGED <<externs, issued, completed, open, asked,
                                                     calls_submit, knownReply, term, status, voted,
                                                     beat, round, polled, settled, seen, sent,
                                                     acked, fired_Timeout, fired_GrantPreVote,
                                                     fired_Campaign, fired_GrantVote, fired_Lead,
                                                     fired_Follow, fired_Track, fired_Assign,
                                                     fired_Replicate, fired_SendSnapshot,
                                                     fired_InstallSnapshot, fired_Advance,
                                                     fired_Commit, fired_Answer, fired_Settle,
                                                     knownRequest, knownRequestPreVote,
                                                     knownPreVote, knownRequestVote, knownVote,
                                                     knownHeartbeat, knownAlive, retiredRequest,
                                                     retiredReply, retiredRequestPreVote,
                                                     retiredPreVote, retiredRequestVote,
                                                     retiredVote, retiredHeartbeat, retiredAlive,
                                                     publishedRequest, publishedReply,
                                                     publishedRequestPreVote, publishedPreVote,
                                                     publishedRequestVote, publishedVote,
                                                     publishedHeartbeat, publishedAlive,
                                                     publishedAppend, publishedInstall, mayCrash,
                                                     crashed>>

InstallSnapshot(self) ==  \* RaftService.mommie:349
  /\ self \notin crashed
  /\ \E l \in R :
       \E s \in SentInstall(self, l) :
         \E used \in UsesInstall(self, l, TRUE, {}, s) :
           /\ <<l, s>> \notin fired_InstallSnapshot[self]
           /\ LET heldInstall == knownInstall[self] \cup {used}
              IN  /\ s.term = term[self]
                  /\ s.index > matched[self]
                  /\ LET leader == l
                         matched1 == s.index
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
                              /\ stm8.rec.index <= matched1}
                     IN  /\ fired_InstallSnapshot' = [fired_InstallSnapshot EXCEPT ![self] = @
                                                                                             \cup {<<l,
                                                                                                     s>>}]
                         /\ log' = [log EXCEPT ![self] = IF has(self, s.index, s.lastTerm)
                                                         THEN Slice(@, s.index - base[self], Len(@))
                                                         ELSE <<>>]
                         /\ base' = [base EXCEPT ![self] = Max({@, s.index})]
                         /\ baseTerm' = [baseTerm EXCEPT ![self] = s.lastTerm]
                         /\ applied' = [applied EXCEPT ![self] = Max({@, s.index})]
                         /\ matched' = [matched EXCEPT ![self] = matched1]
                         /\ last' = [last EXCEPT ![self] = [c \in C |-> Max({@[c], s.last[c]})]
                                                           @@ <<>>]
                         /\ answers' = [answers EXCEPT ![self] = s.answers]
                         /\ history' = [history EXCEPT ![self] = restore(s.app)]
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
                                                                                                               /\ stm9.rec.index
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
                         /\ UNCHANGED <<externs, executeAnswers, issued, completed, open, asked,
                                        calls_submit, knownReply, term, status, voted, beat, round,
                                        polled, settled, seen, sent, acked, committed, executed,
                                        fired_Timeout, fired_GrantPreVote, fired_Campaign,
                                        fired_GrantVote, fired_Lead, fired_Follow, fired_Track,
                                        fired_Assign, fired_Replicate, fired_SendSnapshot,
                                        fired_Extend, fired_Advance, fired_Commit, fired_Answer,
                                        fired_Settle, knownRequest, knownRequestPreVote,
                                        knownPreVote, knownRequestVote, knownVote, knownHeartbeat,
                                        knownAlive, retiredRequest, retiredReply,
                                        retiredRequestPreVote, retiredPreVote, retiredRequestVote,
                                        retiredVote, retiredHeartbeat, retiredAlive,
                                        publishedRequest, publishedReply, publishedRequestPreVote,
                                        publishedPreVote, publishedRequestVote, publishedVote,
                                        publishedHeartbeat, publishedAlive, publishedAppend,
                                        publishedInstall, mayCrash, crashed>>

Advance(self) ==  \* RaftService.mommie:364
  /\ self \notin crashed
  /\ \E f \in R :
       \E a \in SentAppended(self, f) :
         \E used \in UsesAppended(self, f, TRUE, {}, a) :
           /\ <<f, a>> \notin fired_Advance[self]
           /\ LET heldAppended == knownAppended[self] \cup {used}
              IN  /\ a.term = term[self]
                  /\ a.index > Get(acked[self], f, 0)
                  /\ LET retiring ==
                           {stm2 \in publishedAppended :
                              /\ stm2.by = self \/ self \in stm2.to
                              /\ self \in stm2.to
                              /\ stm2.by = f
                              /\ stm2.rec.index <= a.index}
                         retiring2 ==
                           {stm5 \in publishedAppend :
                              /\ stm5.by = self \/ self \in stm5.to
                              /\ stm5.by = self
                              /\ stm5.rec.follower = f
                              /\ stm5.rec.prev < a.index}
                         retiring3 ==
                           {stm8 \in publishedInstall :
                              /\ stm8.by = self \/ self \in stm8.to
                              /\ stm8.by = self
                              /\ stm8.rec.follower = f
                              /\ stm8.rec.index <= a.index}
                     IN  /\ fired_Advance' = [fired_Advance EXCEPT ![self] = @ \cup {<<f, a>>}]
                         /\ acked' = [acked EXCEPT ![self] = (f :> a.index) @@ @]
                         /\ knownAppend' = [knownAppend EXCEPT ![self] = {stm6 \in @ :
                                                                            ~(/\ stm6.by = self
                                                                              /\ stm6.rec.follower = f
                                                                              /\ stm6.rec.prev
                                                                                 < a.index)}]
                         /\ knownAppended' = [[knownAppended EXCEPT ![self] = heldAppended] EXCEPT ![self] = {stm3 \in @ :
                                                                                                                ~(/\ stm3.mine
                                                                                                                  /\ stm3.by = f
                                                                                                                  /\ stm3.rec.index
                                                                                                                     <= a.index)}]
                         /\ knownInstall' = [knownInstall EXCEPT ![self] = {stm9 \in @ :
                                                                              ~(/\ stm9.by = self
                                                                                /\ stm9.rec.follower = f
                                                                                /\ stm9.rec.index
                                                                                   <= a.index)}]
                         /\ retiredAppend' = retiredAppend
                                             \cup {[at |-> self, stm |-> stm4] : stm4 \in retiring2}
                         /\ retiredAppended' = retiredAppended
                                               \cup {[at |-> self, stm |-> stm] : stm \in retiring}
                         /\ retiredInstall' = retiredInstall
                                              \cup {[at |-> self, stm |-> stm7]
                                                      : stm7 \in retiring3}
                         /\ UNCHANGED <<externs, executeAnswers, issued, completed, open, asked,
                                        calls_submit, knownReply, term, status, voted, beat, round,
                                        polled, log, base, baseTerm, applied, matched, last,
                                        answers, settled, seen, sent, committed, executed, history,
                                        fired_Timeout, fired_GrantPreVote, fired_Campaign,
                                        fired_GrantVote, fired_Lead, fired_Follow, fired_Track,
                                        fired_Assign, fired_Replicate, fired_SendSnapshot,
                                        fired_Extend, fired_InstallSnapshot, fired_Commit,
                                        fired_Answer, fired_Settle, knownRequest,
                                        knownRequestPreVote, knownPreVote, knownRequestVote,
                                        knownVote, knownHeartbeat, knownAlive, retiredRequest,
                                        retiredReply, retiredRequestPreVote, retiredPreVote,
                                        retiredRequestVote, retiredVote, retiredHeartbeat,
                                        retiredAlive, publishedRequest, publishedReply,
                                        publishedRequestPreVote, publishedPreVote,
                                        publishedRequestVote, publishedVote, publishedHeartbeat,
                                        publishedAlive, publishedAppend, publishedInstall,
                                        publishedAppended, mayCrash, crashed>>

\* An entry of an earlier term is committed with one of this term, never by counting its own replicas.
Commit(self) ==  \* RaftService.mommie:375
  /\ self \notin crashed
  /\ status[self] = "Leader"
  /\ \E i \in {lastIndex(self)} \cup {acked[self][f] : f \in DOMAIN acked[self]} :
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
                LET applied14 == folded.applied
                    needed ==
                      Min({applied14}
                          \cup {sent[self][f_2]
                                  : f_2 \in {f_2 \in DOMAIN sent[self] :
                                               heardWithin(self, f_2, 4 * patience)}})
                    cut == Max({needed, applied14 - backlog}) - keep
                    taken6 == cut > base[self] + keep
                IN  /\ fired_Commit' = [fired_Commit EXCEPT ![self] = @ \cup {<<i>>}]
                    /\ log' = [log EXCEPT ![self] = IF taken
                                                    THEN IF taken6
                                                         THEN Slice(@, cut - base[self], Len(@))
                                                         ELSE @
                                                    ELSE @]
                    /\ base' = [base EXCEPT ![self] = IF taken
                                                      THEN IF taken6 THEN Max({@, cut}) ELSE @
                                                      ELSE @]
                    /\ baseTerm' = [baseTerm EXCEPT ![self] = IF taken
                                                              THEN IF taken6
                                                                   THEN termAt(self, cut)
                                                                   ELSE @
                                                              ELSE @]
                    /\ applied' = [applied EXCEPT ![self] = IF taken THEN applied14 ELSE @]
                    /\ last' = [last EXCEPT ![self] = IF taken THEN folded.last ELSE @]
                    /\ answers' = [answers EXCEPT ![self] = IF taken THEN folded.answers ELSE @]
                    /\ committed' = [committed EXCEPT ![self] = IF taken
                                                                THEN folded.committed
                                                                ELSE @]
                    /\ executed' = [executed EXCEPT ![self] = IF taken THEN folded.executed ELSE @]
                    /\ history' = [history EXCEPT ![self] = IF taken THEN folded.history ELSE @]
                    /\ executeAnswers' = (IF taken THEN folded.executeAnswers ELSE executeAnswers)
                    /\ UNCHANGED <<externs, issued, completed, open, asked, calls_submit,
                                   knownReply, term, status, voted, beat, round, polled, matched,
                                   settled, seen, sent, acked, fired_Timeout, fired_GrantPreVote,
                                   fired_Campaign, fired_GrantVote, fired_Lead, fired_Follow,
                                   fired_Track, fired_Assign, fired_Replicate, fired_SendSnapshot,
                                   fired_Extend, fired_InstallSnapshot, fired_Advance, fired_Answer,
                                   fired_Settle, knownRequest, knownRequestPreVote, knownPreVote,
                                   knownRequestVote, knownVote, knownHeartbeat, knownAlive,
                                   knownAppend, knownInstall, knownAppended, retiredRequest,
                                   retiredReply, retiredRequestPreVote, retiredPreVote,
                                   retiredRequestVote, retiredVote, retiredHeartbeat, retiredAlive,
                                   retiredAppend, retiredInstall, retiredAppended, publishedRequest,
                                   publishedReply, publishedRequestPreVote, publishedPreVote,
                                   publishedRequestVote, publishedVote, publishedHeartbeat,
                                   publishedAlive, publishedAppend, publishedInstall,
                                   publishedAppended, mayCrash, crashed>>

\* The answer comes from the client table, so a new leader also answers what an earlier one has executed.
Answer(self) ==  \* RaftService.mommie:383
  /\ self \notin crashed
  /\ status[self] = "Leader"
  /\ \E c \in C :
       \E q \in SentRequest(self, c) :
         /\ q.client = c
         /\ \E used \in UsesRequest(self, c, TRUE, {}, q) :
              /\ <<c, q>> \notin fired_Answer[self]
              /\ LET heldRequest == knownRequest[self] \cup {used}
                 IN  /\ q.stamp > settled[self][c]
                     /\ q.stamp <= last[self][c]
                     /\ q.stamp >= last[self][c]
                     /\ fired_Answer' = [fired_Answer EXCEPT ![self] = @ \cup {<<c, q>>}]
                     /\ publishedReply' = publishedReply
                                          \cup {[by |-> self,
                                                 to |-> {c},
                                                 aud |-> {},
                                                 rec |-> [client |-> c,
                                                          stamp |-> q.stamp,
                                                          res |-> answers[self][c]]]}
                     /\ retiredReply' = Republished(retiredReply,
                                                    [by |-> self,
                                                     to |-> {c},
                                                     aud |-> {},
                                                     rec |-> [client |-> c,
                                                              stamp |-> q.stamp,
                                                              res |-> answers[self][c]]])
                     /\ knownRequest' = [knownRequest EXCEPT ![self] = heldRequest]
                     /\ UNCHANGED <<externs, executeAnswers, issued, completed, open, asked,
                                    calls_submit, knownReply, term, status, voted, beat, round,
                                    polled, log, base, baseTerm, applied, matched, last, answers,
                                    settled, seen, sent, acked, committed, executed, history,
                                    fired_Timeout, fired_GrantPreVote, fired_Campaign,
                                    fired_GrantVote, fired_Lead, fired_Follow, fired_Track,
                                    fired_Assign, fired_Replicate, fired_SendSnapshot, fired_Extend,
                                    fired_InstallSnapshot, fired_Advance, fired_Commit,
                                    fired_Settle, knownRequestPreVote, knownPreVote,
                                    knownRequestVote, knownVote, knownHeartbeat, knownAlive,
                                    knownAppend, knownInstall, knownAppended, retiredRequest,
                                    retiredRequestPreVote, retiredPreVote, retiredRequestVote,
                                    retiredVote, retiredHeartbeat, retiredAlive, retiredAppend,
                                    retiredInstall, retiredAppended, publishedRequest,
                                    publishedRequestPreVote, publishedPreVote, publishedRequestVote,
                                    publishedVote, publishedHeartbeat, publishedAlive,
                                    publishedAppend, publishedInstall, publishedAppended, mayCrash,
                                    crashed>>

\* A client has one call open, so its request acknowledges the earlier answers.
Settle(self) ==  \* RaftService.mommie:389
  /\ self \notin crashed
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
                        IN  /\ fired_Settle' = [fired_Settle EXCEPT ![self] = @ \cup {<<c, q>>}]
                            /\ settled' = [settled EXCEPT ![self] = (c :> Max({@[c], q.stamp - 1}))
                                                                    @@ @]
                            /\ retiredReply' = retiredReply
                                               \cup {[at |-> self, stm |-> stm] : stm \in retiring}
                            /\ knownRequest' = [knownRequest EXCEPT ![self] = heldRequest]
                            /\ UNCHANGED <<externs, executeAnswers, issued, completed, open, asked,
                                           calls_submit, knownReply, term, status, voted, beat,
                                           round, polled, log, base, baseTerm, applied, matched,
                                           last, answers, seen, sent, acked, committed, executed,
                                           history, fired_Timeout, fired_GrantPreVote,
                                           fired_Campaign, fired_GrantVote, fired_Lead,
                                           fired_Follow, fired_Track, fired_Assign, fired_Replicate,
                                           fired_SendSnapshot, fired_Extend, fired_InstallSnapshot,
                                           fired_Advance, fired_Commit, fired_Answer,
                                           knownRequestPreVote, knownPreVote, knownRequestVote,
                                           knownVote, knownHeartbeat, knownAlive, knownAppend,
                                           knownInstall, knownAppended, retiredRequest,
                                           retiredRequestPreVote, retiredPreVote,
                                           retiredRequestVote, retiredVote, retiredHeartbeat,
                                           retiredAlive, retiredAppend, retiredInstall,
                                           retiredAppended, publishedRequest, publishedReply,
                                           publishedRequestPreVote, publishedPreVote,
                                           publishedRequestVote, publishedVote, publishedHeartbeat,
                                           publishedAlive, publishedAppend, publishedInstall,
                                           publishedAppended, mayCrash, crashed>>

\* Timeout, if nothing that is promised and has not arrived would have prevented it.
Timely_Timeout(self) ==  \* RaftService.mommie:207
  /\ self \notin crashed
  /\ status[self] # "Leader"
  /\ \E t \in {term[self]} :
       \E n \in {beat[self]} :
         \E k \in {round[self]} :
           /\ <<t, n, k>> \notin fired_Timeout[self]
           /\ t < maxTerm
           /\ t < maxTerm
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
                    {stm14 \in publishedHeartbeat :
                       /\ \/ stm14.by = self
                          \/ /\ self \in stm14.to
                             /\ [by |-> stm14.by,
                                 mine |-> TRUE,
                                 aud |-> stm14.aud,
                                 rec |-> stm14.rec]
                                \in knownHeartbeat[self]
                       /\ stm14.rec.term < t_2}
                  retiring6 ==
                    {stm17 \in publishedAlive :
                       (stm17.by = self \/ self \in stm17.to) /\ stm17.rec.term < t_2}
                  retiring7 ==
                    {stm20 \in publishedAppend :
                       (stm20.by = self \/ self \in stm20.to) /\ stm20.rec.term < t_2}
                  retiring8 ==
                    {stm23 \in publishedInstall :
                       (stm23.by = self \/ self \in stm23.to) /\ stm23.rec.term < t_2}
                  retiring9 ==
                    {stm26 \in publishedAppended :
                       (stm26.by = self \/ self \in stm26.to) /\ stm26.rec.term < t_2}
                  term1 == IF taken2 THEN t_2 ELSE term[self]
              IN  /\ fired_Timeout' = [fired_Timeout EXCEPT ![self] = @ \cup {<<t, n, k>>}]
                  /\ term' = [term EXCEPT ![self] = IF preVote THEN @ ELSE term1]
                  /\ status' = [status EXCEPT ![self] = IF preVote
                                                        THEN "PreCandidate"
                                                        ELSE "Candidate"]
                  /\ voted' = [voted EXCEPT ![self] = IF preVote THEN @ ELSE TRUE]
                  /\ beat' = [beat EXCEPT ![self] = IF preVote THEN @ ELSE IF taken2 THEN 0 ELSE @]
                  /\ round' = [round EXCEPT ![self] = IF preVote THEN round1 ELSE @]
                  /\ matched' = [matched EXCEPT ![self] = IF preVote
                                                          THEN @
                                                          ELSE IF taken2 THEN applied[self] ELSE @]
                  /\ seen' = [seen EXCEPT ![self] = IF preVote
                                                    THEN @
                                                    ELSE IF taken2 THEN <<>> ELSE @]
                  /\ sent' = [sent EXCEPT ![self] = IF preVote
                                                    THEN @
                                                    ELSE IF taken2 THEN <<>> ELSE @]
                  /\ acked' = [acked EXCEPT ![self] = IF preVote
                                                      THEN @
                                                      ELSE IF taken2 THEN <<>> ELSE @]
                  /\ knownAlive' = (IF preVote
                                    THEN knownAlive
                                    ELSE IF taken2
                                         THEN [knownAlive EXCEPT ![self] = {stm18 \in @ :
                                                                              ~(stm18.rec.term < t_2)}]
                                         ELSE knownAlive)
                  /\ knownAppend' = (IF preVote
                                     THEN knownAppend
                                     ELSE IF taken2
                                          THEN [knownAppend EXCEPT ![self] = {stm21 \in @ :
                                                                                ~(stm21.rec.term
                                                                                  < t_2)}]
                                          ELSE knownAppend)
                  /\ knownAppended' = (IF preVote
                                       THEN knownAppended
                                       ELSE IF taken2
                                            THEN [knownAppended EXCEPT ![self] = {stm27 \in @ :
                                                                                    ~(stm27.rec.term
                                                                                      < t_2)}]
                                            ELSE knownAppended)
                  /\ knownHeartbeat' = (IF preVote
                                        THEN knownHeartbeat
                                        ELSE IF taken2
                                             THEN [knownHeartbeat EXCEPT ![self] = {stm15 \in @ :
                                                                                      ~(stm15.rec.term
                                                                                        < t_2)}]
                                             ELSE knownHeartbeat)
                  /\ knownInstall' = (IF preVote
                                      THEN knownInstall
                                      ELSE IF taken2
                                           THEN [knownInstall EXCEPT ![self] = {stm24 \in @ :
                                                                                  ~(stm24.rec.term
                                                                                    < t_2)}]
                                           ELSE knownInstall)
                  /\ knownPreVote' = (IF preVote
                                      THEN [knownPreVote EXCEPT ![self] = {stm6 \in @ :
                                                                             ~(/\ stm6.mine
                                                                               /\ stm6.rec.candidate = self
                                                                               /\ stm6.rec.round
                                                                                  < round1)}]
                                      ELSE knownPreVote)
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
                  /\ knownVote' = (IF preVote
                                   THEN knownVote
                                   ELSE IF taken2
                                        THEN [knownVote EXCEPT ![self] = {stm12 \in @ :
                                                                            ~(stm12.rec.term < t_2)}]
                                        ELSE knownVote)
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
                                                                   lastIndex |-> lastIndex(self),
                                                                   lastTerm |-> termAt(self,
                                                                                       lastIndex(self))]]})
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
                                                \cup {[at |-> self, stm |-> stm16]
                                                        : stm16 \in retiring6}
                                           ELSE retiredAlive)
                  /\ retiredAppend' = (IF preVote
                                       THEN retiredAppend
                                       ELSE IF taken2
                                            THEN retiredAppend
                                                 \cup {[at |-> self, stm |-> stm19]
                                                         : stm19 \in retiring7}
                                            ELSE retiredAppend)
                  /\ retiredAppended' = (IF preVote
                                         THEN retiredAppended
                                         ELSE IF taken2
                                              THEN retiredAppended
                                                   \cup {[at |-> self, stm |-> stm25]
                                                           : stm25 \in retiring9}
                                              ELSE retiredAppended)
                  /\ retiredHeartbeat' = (IF preVote
                                          THEN retiredHeartbeat
                                          ELSE IF taken2
                                               THEN retiredHeartbeat
                                                    \cup {[at |-> self, stm |-> stm13]
                                                            : stm13 \in retiring5}
                                               ELSE retiredHeartbeat)
                  /\ retiredInstall' = (IF preVote
                                        THEN retiredInstall
                                        ELSE IF taken2
                                             THEN retiredInstall
                                                  \cup {[at |-> self, stm |-> stm22]
                                                          : stm22 \in retiring8}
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
                                                                       lastIndex |-> lastIndex(self),
                                                                       lastTerm |-> termAt(self,
                                                                                           lastIndex(self))]]))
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
                  /\ UNCHANGED <<externs, executeAnswers, issued, completed, open, asked,
                                 calls_submit, knownReply, polled, log, base, baseTerm, applied,
                                 last, answers, settled, committed, executed, history,
                                 fired_GrantPreVote, fired_Campaign, fired_GrantVote, fired_Lead,
                                 fired_Follow, fired_Track, fired_Assign, fired_Replicate,
                                 fired_SendSnapshot, fired_Extend, fired_InstallSnapshot,
                                 fired_Advance, fired_Commit, fired_Answer, fired_Settle,
                                 knownRequest, retiredRequest, retiredReply, publishedRequest,
                                 publishedReply, publishedHeartbeat, publishedAlive,
                                 publishedAppend, publishedInstall, publishedAppended, mayCrash,
                                 crashed>>

\* Tick, if nothing that is promised and has not arrived would have prevented it.
Timely_Tick(self) ==  \* RaftService.mommie:266
  /\ self \notin crashed
  /\ status[self] = "Leader"
  /\ beat[self] < maxBeat
  /\ LET taken == 1 + Cardinality({f \in R \ {self} : heardWithin(self, f, patience)}) >= majority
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
     IN  /\ status' = [status EXCEPT ![self] = IF taken THEN @ ELSE "Leaderless"]
         /\ beat' = [beat EXCEPT ![self] = IF taken THEN beat1 ELSE @]
         /\ knownHeartbeat' = (IF taken
                               THEN [knownHeartbeatNow EXCEPT ![self] = {stm3 \in @ :
                                                                           ~(/\ \/ stm3.by # self
                                                                                \/ stm3 \in AsHeldBy(self,
                                                                                                     publishedHeartbeat)
                                                                             /\ stm3.by = self
                                                                             /\ stm3.rec.n < beat1)}]
                               ELSE knownHeartbeat)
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
         /\ UNCHANGED <<externs, executeAnswers, issued, completed, open, asked, calls_submit,
                        knownReply, term, voted, round, polled, log, base, baseTerm, applied,
                        matched, last, answers, settled, seen, sent, acked, committed, executed,
                        history, fired_Timeout, fired_GrantPreVote, fired_Campaign, fired_GrantVote,
                        fired_Lead, fired_Follow, fired_Track, fired_Assign, fired_Replicate,
                        fired_SendSnapshot, fired_Extend, fired_InstallSnapshot, fired_Advance,
                        fired_Commit, fired_Answer, fired_Settle, knownRequest, knownRequestPreVote,
                        knownPreVote, knownRequestVote, knownVote, knownAlive, knownAppend,
                        knownInstall, knownAppended, retiredRequest, retiredReply,
                        retiredRequestPreVote, retiredPreVote, retiredRequestVote, retiredVote,
                        retiredAlive, retiredAppend, retiredInstall, retiredAppended,
                        publishedRequest, publishedReply, publishedRequestPreVote, publishedPreVote,
                        publishedRequestVote, publishedVote, publishedAlive, publishedAppend,
                        publishedInstall, publishedAppended, mayCrash, crashed>>

\* Whether this instance of Tick can fire without changing the state.
Idle_Tick(self, instance) ==  \* RaftService.mommie:266
  /\ self \notin crashed
  /\ status[self] = "Leader"
  /\ beat[self] < maxBeat
  /\ <<>> = instance
  /\ LET taken == 1 + Cardinality({f \in R \ {self} : heardWithin(self, f, patience)}) >= majority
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
     IN  /\ status = [status EXCEPT ![self] = IF taken THEN @ ELSE "Leaderless"]
         /\ beat = [beat EXCEPT ![self] = IF taken THEN beat1 ELSE @]
         /\ knownHeartbeat = (IF taken
                              THEN [knownHeartbeatNow EXCEPT ![self] = {stm3 \in @ :
                                                                          ~(/\ \/ stm3.by # self
                                                                               \/ stm3 \in AsHeldBy(self,
                                                                                                    publishedHeartbeat)
                                                                            /\ stm3.by = self
                                                                            /\ stm3.rec.n < beat1)}]
                              ELSE knownHeartbeat)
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

\* One Heartbeat statement arrives.
ArriveHeartbeat(self) ==
  /\ self \notin crashed
  /\ \E stm \in OfferedHeartbeat(self) \ knownHeartbeat[self] :
       /\ knownHeartbeat' = [knownHeartbeat EXCEPT ![self] = @ \cup {stm}]
       /\ UNCHANGED <<externs, executeAnswers, issued, completed, open, asked, calls_submit,
                      knownReply, term, status, voted, beat, round, polled, log, base, baseTerm,
                      applied, matched, last, answers, settled, seen, sent, acked, committed,
                      executed, history, fired_Timeout, fired_GrantPreVote, fired_Campaign,
                      fired_GrantVote, fired_Lead, fired_Follow, fired_Track, fired_Assign,
                      fired_Replicate, fired_SendSnapshot, fired_Extend, fired_InstallSnapshot,
                      fired_Advance, fired_Commit, fired_Answer, fired_Settle, knownRequest,
                      knownRequestPreVote, knownPreVote, knownRequestVote, knownVote, knownAlive,
                      knownAppend, knownInstall, knownAppended, retiredRequest, retiredReply,
                      retiredRequestPreVote, retiredPreVote, retiredRequestVote, retiredVote,
                      retiredHeartbeat, retiredAlive, retiredAppend, retiredInstall,
                      retiredAppended, publishedRequest, publishedReply, publishedRequestPreVote,
                      publishedPreVote, publishedRequestVote, publishedVote, publishedHeartbeat,
                      publishedAlive, publishedAppend, publishedInstall, publishedAppended,
                      mayCrash, crashed>>

------------------------------------------------------------------------------
\* Faults.

\* A principal stops for good.
Crash(self) ==
  /\ self \in mayCrash
  /\ self \notin crashed
  /\ crashed' = crashed \cup {self}
  /\ UNCHANGED <<externs, executeAnswers, issued, completed, open, asked, calls_submit, knownReply,
                 term, status, voted, beat, round, polled, log, base, baseTerm, applied, matched,
                 last, answers, settled, seen, sent, acked, committed, executed, history,
                 fired_Timeout, fired_GrantPreVote, fired_Campaign, fired_GrantVote, fired_Lead,
                 fired_Follow, fired_Track, fired_Assign, fired_Replicate, fired_SendSnapshot,
                 fired_Extend, fired_InstallSnapshot, fired_Advance, fired_Commit, fired_Answer,
                 fired_Settle, knownRequest, knownRequestPreVote, knownPreVote, knownRequestVote,
                 knownVote, knownHeartbeat, knownAlive, knownAppend, knownInstall, knownAppended,
                 retiredRequest, retiredReply, retiredRequestPreVote, retiredPreVote,
                 retiredRequestVote, retiredVote, retiredHeartbeat, retiredAlive, retiredAppend,
                 retiredInstall, retiredAppended, publishedRequest, publishedReply,
                 publishedRequestPreVote, publishedPreVote, publishedRequestVote, publishedVote,
                 publishedHeartbeat, publishedAlive, publishedAppend, publishedInstall,
                 publishedAppended, mayCrash>>

------------------------------------------------------------------------------
\* TIMELY: timeouts wait until the system is idle.

\* The instances of Accept that are pending at self once what is promised has arrived.
Work_Accept(self) ==
  IF self \notin crashed
  THEN {<<r>>
          : r \in {r \in UNION {{stm.rec
                                   : stm \in {stm \in SureReply(self) : stm.by = by /\ stm.mine}}
                                  : by \in R} :
                     /\ Cardinality({by \in R :
                                       r \in {stm2.rec
                                                : stm2 \in {stm2 \in SureReply(self) :
                                                              stm2.by = by /\ stm2.mine}}})
                        >= 1
                     /\ r.stamp > completed[self]
                     /\ r.stamp = issued[self]}}
  ELSE {}

\* The instances of GrantPreVote that are pending at self once what is promised has arrived.
Work_GrantPreVote(self) ==
  IF self \notin crashed
  THEN UNION {{<<p, r>>
                 : r \in {r \in {stm.rec
                                   : stm \in {stm \in SureRequestPreVote(self) :
                                                stm.by = p /\ stm.mine}} :
                            <<p, r>> \notin fired_GrantPreVote[self] /\ r.round > polled[self][p]}}
                : p \in R}
  ELSE {}

\* The instances of Campaign that are pending at self once what is promised has arrived.
Work_Campaign(self) ==
  IF self \notin crashed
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
  IF self \notin crashed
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
  IF self \notin crashed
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

\* The instances of Follow that are pending at self once what is promised has arrived.
Work_Follow(self) ==
  IF self \notin crashed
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
  IF self \notin crashed /\ status[self] = "Leader"
  THEN UNION {{<<f, a>>
                 : a \in {a \in {stm.rec
                                   : stm \in {stm \in SureAlive(self) : stm.by = f /\ stm.mine}} :
                            /\ <<f, a>> \notin fired_Track[self]
                            /\ a.term = term[self]
                            /\ a.n > Get(seen[self], f, 0)}}
                : f \in R}
  ELSE {}

\* The instances of Assign that are pending at self once what is promised has arrived.
Work_Assign(self) ==
  IF self \notin crashed /\ status[self] = "Leader"
  THEN UNION {UNION {{<<c, q, t>>
                        : t \in {t \in {term[self]} :
                                   /\ <<c, q, t>> \notin fired_Assign[self]
                                   /\ q.stamp > settled[self][c]
                                   /\ q.stamp > last[self][c]}}
                       : q \in {q \in {stm.rec
                                         : stm \in {stm \in SureRequest(self) :
                                                      stm.by = c /\ stm.mine}} :
                                  q.client = c}}
                : c \in C}
  ELSE {}

\* The instances of Replicate that are pending at self once what is promised has arrived.
Work_Replicate(self) ==
  IF self \notin crashed /\ status[self] = "Leader"
  THEN UNION {UNION {{<<t, f, prev>>
                        : prev \in {prev \in {sent[self][f]} :
                                      /\ <<t, f, prev>> \notin fired_Replicate[self]
                                      /\ prev >= base[self]
                                      /\ prev < lastIndex(self)
                                      /\ \/ prev = acked[self][f]
                                         \/ /\ prev + batch <= lastIndex(self)
                                            /\ prev + batch <= acked[self][f] + window}}
                       : f \in DOMAIN sent[self]}
                : t \in {term[self]}}
  ELSE {}

\* The instances of SendSnapshot that are pending at self once what is promised has arrived.
Work_SendSnapshot(self) ==
  IF self \notin crashed /\ status[self] = "Leader"
  THEN UNION {UNION {{<<t, f, b>>
                        : b \in {b \in {base[self]} :
                                   /\ <<t, f, b>> \notin fired_SendSnapshot[self]
                                   /\ sent[self][f] < b
                                   /\ heardWithin(self, f, patience)}}
                       : f \in DOMAIN sent[self]}
                : t \in {term[self]}}
  ELSE {}

\* The instances of Extend that are pending at self once what is promised has arrived.
Work_Extend(self) ==
  IF self \notin crashed
  THEN UNION {{<<l, a>>
                 : a \in {a \in {stm.rec
                                   : stm \in {stm \in SureAppend(self) : stm.by = l /\ stm.mine}} :
                            /\ <<l, a>> \notin fired_Extend[self]
                            /\ a.term = term[self]
                            /\ a.prev = matched[self]}}
                : l \in R}
  ELSE {}

\* The instances of InstallSnapshot that are pending at self once what is promised has arrived.
Work_InstallSnapshot(self) ==
  IF self \notin crashed
  THEN UNION {{<<l, s>>
                 : s \in {s \in {stm.rec
                                   : stm \in {stm \in SureInstall(self) : stm.by = l /\ stm.mine}} :
                            /\ <<l, s>> \notin fired_InstallSnapshot[self]
                            /\ s.term = term[self]
                            /\ s.index > matched[self]}}
                : l \in R}
  ELSE {}

\* The instances of Advance that are pending at self once what is promised has arrived.
Work_Advance(self) ==
  IF self \notin crashed
  THEN UNION {{<<f, a>>
                 : a \in {a \in {stm.rec
                                   : stm \in {stm \in SureAppended(self) : stm.by = f /\ stm.mine}} :
                            /\ <<f, a>> \notin fired_Advance[self]
                            /\ a.term = term[self]
                            /\ a.index > Get(acked[self], f, 0)}}
                : f \in R}
  ELSE {}

\* The instances of Commit that are pending at self once what is promised has arrived.
Work_Commit(self) ==
  IF self \notin crashed /\ status[self] = "Leader"
  THEN {<<i>>
          : i \in {i \in {lastIndex(self)} \cup {acked[self][f] : f \in DOMAIN acked[self]} :
                     /\ <<i>> \notin fired_Commit[self]
                     /\ i > applied[self]
                     /\ isReplicated(self, i)
                     /\ termAt(self, i) = term[self]}}
  ELSE {}

\* The instances of Answer that are pending at self once what is promised has arrived.
Work_Answer(self) ==
  IF self \notin crashed /\ status[self] = "Leader"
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
  IF self \notin crashed
  THEN UNION {{<<c, q>>
                 : q \in {q \in {stm.rec
                                   : stm \in {stm \in SureRequest(self) : stm.by = c /\ stm.mine}} :
                            /\ q.client = c
                            /\ <<c, q>> \notin fired_Settle[self]
                            /\ q.stamp - 1 > settled[self][c]}}
                : c \in C}
  ELSE {}

\* Whether some node has work to do.
Busy ==
  \/ \E self \in C : Work_Accept(self) # {}
  \/ \E self \in R : Work_GrantPreVote(self) # {}
  \/ \E self \in R : Work_Campaign(self) # {}
  \/ \E self \in R : Work_GrantVote(self) # {}
  \/ \E self \in R : Work_Lead(self) # {}
  \/ \E self \in R : Work_Follow(self) # {}
  \/ \E self \in R : Work_Track(self) # {}
  \/ \E self \in R : Work_Assign(self) # {}
  \/ \E self \in R : Work_Replicate(self) # {}
  \/ \E self \in R : Work_SendSnapshot(self) # {}
  \/ \E self \in R : Work_Extend(self) # {}
  \/ \E self \in R : Work_InstallSnapshot(self) # {}
  \/ \E self \in R : Work_Advance(self) # {}
  \/ \E self \in R : Work_Commit(self) # {}
  \/ \E self \in R : Work_Answer(self) # {}
  \/ \E self \in R : Work_Settle(self) # {}

Expire_Timeout(self) == ~Busy /\ Timely_Timeout(self)

Expire_Tick(self) == ~Busy /\ Timely_Tick(self)

------------------------------------------------------------------------------
\* The system.

Next ==
  \/ \E self \in C : Submit(self)
  \/ \E self \in C : Accept(self)
  \/ \E self \in R : Expire_Timeout(self)
  \/ \E self \in R : GrantPreVote(self)
  \/ \E self \in R : Campaign(self)
  \/ \E self \in R : GrantVote(self)
  \/ \E self \in R : Lead(self)
  \/ \E self \in R : Expire_Tick(self)
  \/ \E self \in R : Follow(self)
  \/ \E self \in R : Track(self)
  \/ \E self \in R : Assign(self)
  \/ \E self \in R : Replicate(self)
  \/ \E self \in R : SendSnapshot(self)
  \/ \E self \in R : Extend(self)
  \/ \E self \in R : InstallSnapshot(self)
  \/ \E self \in R : Advance(self)
  \/ \E self \in R : Commit(self)
  \/ \E self \in R : Answer(self)
  \/ \E self \in R : Settle(self)
  \/ \E self \in R : ArriveHeartbeat(self)
  \/ \E self \in C \cup R : Crash(self)

------------------------------------------------------------------------------
\* Fairness: no step stays pending for ever. The pending instances of a step are a set that changes when the step is taken.

\* The instances of Accept that are pending at self.
Owed_Accept(self) ==
  IF self \notin crashed
  THEN {<<r>>
          : r \in {r \in UNION {{stm.rec
                                   : stm \in {stm \in SureReply(self) : stm.by = by /\ stm.mine}}
                                  : by \in R} :
                     /\ Cardinality({by \in R :
                                       r \in {stm2.rec
                                                : stm2 \in {stm2 \in SureReply(self) :
                                                              stm2.by = by /\ stm2.mine}}})
                        >= 1
                     /\ r.stamp > completed[self]
                     /\ r.stamp = issued[self]}}
  ELSE {}

\* The instances of Timeout that are pending at self.
Owed_Timeout(self) ==
  IF self \notin crashed /\ status[self] # "Leader"
  THEN UNION {UNION {{<<t, n, k>>
                        : k \in {k \in {round[self]} :
                                   <<t, n, k>> \notin fired_Timeout[self] /\ t < maxTerm}}
                       : n \in {beat[self]}}
                : t \in {term[self]}}
  ELSE {}

\* The instances of GrantPreVote that are pending at self.
Owed_GrantPreVote(self) ==
  IF self \notin crashed
  THEN UNION {{<<p, r>>
                 : r \in {r \in {stm.rec
                                   : stm \in {stm \in SureRequestPreVote(self) :
                                                stm.by = p /\ stm.mine}} :
                            <<p, r>> \notin fired_GrantPreVote[self] /\ r.round > polled[self][p]}}
                : p \in R}
  ELSE {}

\* The instances of Campaign that are pending at self.
Owed_Campaign(self) ==
  IF self \notin crashed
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
  IF self \notin crashed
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
  IF self \notin crashed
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

\* The instances of Tick that are pending at self.
Owed_Tick(self) ==
  IF self \notin crashed /\ status[self] = "Leader" /\ beat[self] < maxBeat
  THEN IF ~Idle_Tick(self, <<>>) THEN {<<>>} ELSE {}
  ELSE {}

\* The instances of Follow that are pending at self.
Owed_Follow(self) ==
  IF self \notin crashed
  THEN UNION {{<<l, h>>
                 : h \in {h \in {stm.rec
                                   : stm \in {stm \in knownHeartbeat[self] : stm.by = l /\ stm.mine}} :
                            /\ <<l, h>> \notin fired_Follow[self]
                            /\ h.term > term[self] \/ (h.term = term[self] /\ h.n > beat[self])}}
                : l \in R}
  ELSE {}

\* The instances of Track that are pending at self.
Owed_Track(self) ==
  IF self \notin crashed /\ status[self] = "Leader"
  THEN UNION {{<<f, a>>
                 : a \in {a \in {stm.rec
                                   : stm \in {stm \in SureAlive(self) : stm.by = f /\ stm.mine}} :
                            /\ <<f, a>> \notin fired_Track[self]
                            /\ a.term = term[self]
                            /\ a.n > Get(seen[self], f, 0)}}
                : f \in R}
  ELSE {}

\* The instances of Assign that are pending at self.
Owed_Assign(self) ==
  IF self \notin crashed /\ status[self] = "Leader"
  THEN UNION {UNION {{<<c, q, t>>
                        : t \in {t \in {term[self]} :
                                   /\ <<c, q, t>> \notin fired_Assign[self]
                                   /\ q.stamp > settled[self][c]
                                   /\ q.stamp > last[self][c]}}
                       : q \in {q \in {stm.rec
                                         : stm \in {stm \in SureRequest(self) :
                                                      stm.by = c /\ stm.mine}} :
                                  q.client = c}}
                : c \in C}
  ELSE {}

\* The instances of Replicate that are pending at self.
Owed_Replicate(self) ==
  IF self \notin crashed /\ status[self] = "Leader"
  THEN UNION {UNION {{<<t, f, prev>>
                        : prev \in {prev \in {sent[self][f]} :
                                      /\ <<t, f, prev>> \notin fired_Replicate[self]
                                      /\ prev >= base[self]
                                      /\ prev < lastIndex(self)
                                      /\ \/ prev = acked[self][f]
                                         \/ /\ prev + batch <= lastIndex(self)
                                            /\ prev + batch <= acked[self][f] + window}}
                       : f \in DOMAIN sent[self]}
                : t \in {term[self]}}
  ELSE {}

\* The instances of SendSnapshot that are pending at self.
Owed_SendSnapshot(self) ==
  IF self \notin crashed /\ status[self] = "Leader"
  THEN UNION {UNION {{<<t, f, b>>
                        : b \in {b \in {base[self]} :
                                   /\ <<t, f, b>> \notin fired_SendSnapshot[self]
                                   /\ sent[self][f] < b
                                   /\ heardWithin(self, f, patience)}}
                       : f \in DOMAIN sent[self]}
                : t \in {term[self]}}
  ELSE {}

\* The instances of Extend that are pending at self.
Owed_Extend(self) ==
  IF self \notin crashed
  THEN UNION {{<<l, a>>
                 : a \in {a \in {stm.rec
                                   : stm \in {stm \in SureAppend(self) : stm.by = l /\ stm.mine}} :
                            /\ <<l, a>> \notin fired_Extend[self]
                            /\ a.term = term[self]
                            /\ a.prev = matched[self]}}
                : l \in R}
  ELSE {}

\* The instances of InstallSnapshot that are pending at self.
Owed_InstallSnapshot(self) ==
  IF self \notin crashed
  THEN UNION {{<<l, s>>
                 : s \in {s \in {stm.rec
                                   : stm \in {stm \in SureInstall(self) : stm.by = l /\ stm.mine}} :
                            /\ <<l, s>> \notin fired_InstallSnapshot[self]
                            /\ s.term = term[self]
                            /\ s.index > matched[self]}}
                : l \in R}
  ELSE {}

\* The instances of Advance that are pending at self.
Owed_Advance(self) ==
  IF self \notin crashed
  THEN UNION {{<<f, a>>
                 : a \in {a \in {stm.rec
                                   : stm \in {stm \in SureAppended(self) : stm.by = f /\ stm.mine}} :
                            /\ <<f, a>> \notin fired_Advance[self]
                            /\ a.term = term[self]
                            /\ a.index > Get(acked[self], f, 0)}}
                : f \in R}
  ELSE {}

\* The instances of Commit that are pending at self.
Owed_Commit(self) ==
  IF self \notin crashed /\ status[self] = "Leader"
  THEN {<<i>>
          : i \in {i \in {lastIndex(self)} \cup {acked[self][f] : f \in DOMAIN acked[self]} :
                     /\ <<i>> \notin fired_Commit[self]
                     /\ i > applied[self]
                     /\ isReplicated(self, i)
                     /\ termAt(self, i) = term[self]}}
  ELSE {}

\* The instances of Answer that are pending at self.
Owed_Answer(self) ==
  IF self \notin crashed /\ status[self] = "Leader"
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
  IF self \notin crashed
  THEN UNION {{<<c, q>>
                 : q \in {q \in {stm.rec
                                   : stm \in {stm \in SureRequest(self) : stm.by = c /\ stm.mine}} :
                            /\ q.client = c
                            /\ <<c, q>> \notin fired_Settle[self]
                            /\ q.stamp - 1 > settled[self][c]}}
                : c \in C}
  ELSE {}

\* The Heartbeat statements that are promised to self and have not arrived.
Owed_ArriveHeartbeat(self) ==
  IF self \notin crashed THEN SureHeartbeat(self) \ knownHeartbeat[self] ELSE {}

Fair_Accept ==
  \A self \in C :
    \/ []<>(Owed_Accept(self) = {})
    \/ []<><<Accept(self) \/ Owed_Accept(self)' # Owed_Accept(self)>>_vars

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

Fair_Replicate ==
  \A self \in R :
    \/ []<>(Owed_Replicate(self) = {})
    \/ []<><<Replicate(self) \/ Owed_Replicate(self)' # Owed_Replicate(self)>>_vars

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

Fair_Answer ==
  \A self \in R :
    \/ []<>(Owed_Answer(self) = {})
    \/ []<><<Answer(self) \/ Owed_Answer(self)' # Owed_Answer(self)>>_vars

Fair_Settle ==
  \A self \in R :
    \/ []<>(Owed_Settle(self) = {})
    \/ []<><<Settle(self) \/ Owed_Settle(self)' # Owed_Settle(self)>>_vars

Fair_ArriveHeartbeat ==
  \A self \in R :
    \/ []<>(Owed_ArriveHeartbeat(self) = {})
    \/ []<><<ArriveHeartbeat(self) \/ Owed_ArriveHeartbeat(self)' # Owed_ArriveHeartbeat(self)>>_vars

Spec ==
  /\ Init
  /\ [][Next]_vars
  /\ Fair_Accept
  /\ Fair_Timeout
  /\ Fair_GrantPreVote
  /\ Fair_Campaign
  /\ Fair_GrantVote
  /\ Fair_Lead
  /\ Fair_Tick
  /\ Fair_Follow
  /\ Fair_Track
  /\ Fair_Assign
  /\ Fair_Replicate
  /\ Fair_SendSnapshot
  /\ Fair_Extend
  /\ Fair_InstallSnapshot
  /\ Fair_Advance
  /\ Fair_Commit
  /\ Fair_Answer
  /\ Fair_Settle
  /\ Fair_ArriveHeartbeat

------------------------------------------------------------------------------
\* Properties.

\* A request is answered, unless a replica that may crash stands in the MODEL's last term.
Answered ==  \* RaftService.mommie:417
  \A c \in C :
    c \notin mayCrash
    => ((c \notin mayCrash => issued[c] > completed[c])
        ~> (c \notin mayCrash
            => (\/ completed[c] = issued[c]
                \/ \E r \in R \ (R \ mayCrash) :
                     term[r] = maxTerm /\ status[r] \in {"Candidate", "Leader"})))

==============================================================================
