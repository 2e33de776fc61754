------------------------ MODULE RaftService2_clients -------------------------
\* Generated from RaftService2.mommie. The state space is that of docs/semantics.md.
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
  done,                     \* GHOST VAR SET<(Op, Result)>, RaftService2.mommie:83
  started_Client,           \* whether INIT of Client has run
  calls_submit,             \* how often submit was called
  fired_Broadcast,          \* the instances of Broadcast that have fired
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
  publishedReadIndex        \* the ReadIndex statements of honest issuers

vars ==
  <<externs, executeAnswers, Client_reserved, Client_recovered, issued, completed, open, server,
    asked, done, started_Client, calls_submit, fired_Broadcast, term, voted, round, stored, base,
    baseTerm, matched, image, Replica_reserved, Replica_recovered, status, followed, beat, backed,
    backoff, polled, log, applied, last, answers, settled, seen, sent, acked, assigned, resumeAt,
    seeksSuccessor, asking, confirmed, probed, committed, executed, started_Replica, history,
    calls_read, calls_transfer, calls_checkpoint, fired_Timeout, fired_GrantPreVote, fired_Campaign,
    fired_GrantVote, fired_Lead, fired_Nominate, fired_TakeOver, fired_Follow, fired_Track,
    fired_Assign, fired_AssignForwarded, fired_Replicate, fired_Store, fired_SendSnapshot,
    fired_Extend, fired_InstallSnapshot, fired_Advance, fired_Commit, fired_Compact, fired_Relay,
    fired_Answer, fired_Settle, fired_Attest, publishedRequest, publishedReply, publishedForward,
    publishedRequestPreVote, publishedPreVote, publishedRequestVote, publishedVote,
    publishedTimeoutNow, publishedHeartbeat, publishedAlive, publishedAppend, publishedInstall,
    publishedAppended, publishedProbe, publishedWitness, publishedReadIndex>>

------------------------------------------------------------------------------
\* Values.

\* m[x], or y if x is no key of m. y is evaluated in both cases.
Get(m2, x2, y) == (m2 @@ (x2 :> y))[x2]

Max(S) == CHOOSE x2 \in S : \A y \in S : x2 >= y

Min(S) == CHOOSE x2 \in S : \A y \in S : x2 <= y

\* A quorum has at least one member.
IsPositive(n2) == n2 > 0 \/ Assert(FALSE, <<"a quorum of this many issuers", n2>>)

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
\* What is available, and what is held.

\* The Alive records that i shows to n as one of its verifiers.
SentAlive(n2, i2) == {stm.rec : stm \in {stm \in publishedAlive : stm.by = i2 /\ n2 \in stm.to}}

\* The Append records that i shows to n as one of its verifiers.
SentAppend(n2, i2) == {stm.rec : stm \in {stm \in publishedAppend : stm.by = i2 /\ n2 \in stm.to}}

\* The Appended records that i shows to n as one of its verifiers.
SentAppended(n2, i2) ==
  {stm.rec : stm \in {stm \in publishedAppended : stm.by = i2 /\ n2 \in stm.to}}

\* The Forward records that i shows to n as one of its verifiers.
SentForward(n2, i2) == {stm.rec : stm \in {stm \in publishedForward : stm.by = i2 /\ n2 \in stm.to}}

\* The Heartbeat records that i shows to n as one of its verifiers.
SentHeartbeat(n2, i2) ==
  {stm.rec : stm \in {stm \in publishedHeartbeat : stm.by = i2 /\ n2 \in stm.to}}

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
  /\ done = [self \in C |-> {}]
  /\ started_Client = [self \in C |-> FALSE]
  /\ calls_submit = [self \in C |-> 0]
  /\ fired_Broadcast = [self \in C |-> {}]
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

------------------------------------------------------------------------------
\* NODE Client

StartClient(self) ==  \* RaftService2.mommie:71
  /\ ~started_Client[self]
  /\ started_Client' = [started_Client EXCEPT ![self] = TRUE]
  /\ Client_reserved' = [Client_reserved EXCEPT ![self] = @ + span]
  /\ Client_recovered' = [Client_recovered EXCEPT ![self] = TRUE]
  /\ issued' = [issued EXCEPT ![self] = Max({@, Client_reserved[self]})]
  /\ completed' = [completed EXCEPT ![self] = Max({@, Client_reserved[self]})]
  /\ UNCHANGED <<externs, executeAnswers, open, server, asked, done, calls_submit, fired_Broadcast,
                 term, voted, round, stored, base, baseTerm, matched, image, Replica_reserved,
                 Replica_recovered, status, followed, beat, backed, backoff, polled, log, applied,
                 last, answers, settled, seen, sent, acked, assigned, resumeAt, seeksSuccessor,
                 asking, confirmed, probed, committed, executed, started_Replica, history,
                 calls_read, calls_transfer, calls_checkpoint, fired_Timeout, fired_GrantPreVote,
                 fired_Campaign, fired_GrantVote, fired_Lead, fired_Nominate, fired_TakeOver,
                 fired_Follow, fired_Track, fired_Assign, fired_AssignForwarded, fired_Replicate,
                 fired_Store, fired_SendSnapshot, fired_Extend, fired_InstallSnapshot,
                 fired_Advance, fired_Commit, fired_Compact, fired_Relay, fired_Answer,
                 fired_Settle, fired_Attest, publishedRequest, publishedReply, publishedForward,
                 publishedRequestPreVote, publishedPreVote, publishedRequestVote, publishedVote,
                 publishedTimeoutNow, publishedHeartbeat, publishedAlive, publishedAppend,
                 publishedInstall, publishedAppended, publishedProbe, publishedWitness,
                 publishedReadIndex>>

Submit(self) ==  \* RaftService2.mommie:92
  /\ started_Client[self]
  /\ calls_submit[self] < AtMost_submit
  /\ Client_recovered[self]
  /\ completed[self] = issued[self]
  /\ \E op \in Op :
       LET issued1 == issued[self] + 1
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
           /\ UNCHANGED <<externs, executeAnswers, Client_recovered, completed, server, done,
                          started_Client, fired_Broadcast, term, voted, round, stored, base,
                          baseTerm, matched, image, Replica_reserved, Replica_recovered, status,
                          followed, beat, backed, backoff, polled, log, applied, last, answers,
                          settled, seen, sent, acked, assigned, resumeAt, seeksSuccessor, asking,
                          confirmed, probed, committed, executed, started_Replica, history,
                          calls_read, calls_transfer, calls_checkpoint, fired_Timeout,
                          fired_GrantPreVote, fired_Campaign, fired_GrantVote, fired_Lead,
                          fired_Nominate, fired_TakeOver, fired_Follow, fired_Track, fired_Assign,
                          fired_AssignForwarded, fired_Replicate, fired_Store, fired_SendSnapshot,
                          fired_Extend, fired_InstallSnapshot, fired_Advance, fired_Commit,
                          fired_Compact, fired_Relay, fired_Answer, fired_Settle, fired_Attest,
                          publishedReply, publishedForward, publishedRequestPreVote,
                          publishedPreVote, publishedRequestVote, publishedVote,
                          publishedTimeoutNow, publishedHeartbeat, publishedAlive, publishedAppend,
                          publishedInstall, publishedAppended, publishedProbe, publishedWitness,
                          publishedReadIndex>>

Broadcast(self) ==  \* RaftService2.mommie:105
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
       /\ UNCHANGED <<externs, executeAnswers, Client_reserved, Client_recovered, issued, completed,
                      open, server, asked, done, started_Client, calls_submit, term, voted, round,
                      stored, base, baseTerm, matched, image, Replica_reserved, Replica_recovered,
                      status, followed, beat, backed, backoff, polled, log, applied, last, answers,
                      settled, seen, sent, acked, assigned, resumeAt, seeksSuccessor, asking,
                      confirmed, probed, committed, executed, started_Replica, history, calls_read,
                      calls_transfer, calls_checkpoint, fired_Timeout, fired_GrantPreVote,
                      fired_Campaign, fired_GrantVote, fired_Lead, fired_Nominate, fired_TakeOver,
                      fired_Follow, fired_Track, fired_Assign, fired_AssignForwarded,
                      fired_Replicate, fired_Store, fired_SendSnapshot, fired_Extend,
                      fired_InstallSnapshot, fired_Advance, fired_Commit, fired_Compact,
                      fired_Relay, fired_Answer, fired_Settle, fired_Attest, publishedReply,
                      publishedForward, publishedRequestPreVote, publishedPreVote,
                      publishedRequestVote, publishedVote, publishedTimeoutNow, publishedHeartbeat,
                      publishedAlive, publishedAppend, publishedInstall, publishedAppended,
                      publishedProbe, publishedWitness, publishedReadIndex>>

Accept(self) ==  \* RaftService2.mommie:111
  /\ started_Client[self]
  /\ \E l \in R :
       \E r \in SentReply(self, l) :
         /\ r.stamp > completed[self]
         /\ r.stamp = issued[self]
         /\ LET done_op_1 == open[self][1]
                done_res_1 == r.res
            IN  /\ completed' = [completed EXCEPT ![self] = r.stamp]
                /\ open' = [open EXCEPT ![self] = <<>>]
                /\ server' = [server EXCEPT ![self] = <<l>>]
                /\ done' = [done EXCEPT ![self] = @ \cup {<<done_op_1, done_res_1>>}]
                /\ UNCHANGED <<externs, executeAnswers, Client_reserved, Client_recovered, issued,
                               asked, started_Client, calls_submit, fired_Broadcast, term, voted,
                               round, stored, base, baseTerm, matched, image, Replica_reserved,
                               Replica_recovered, status, followed, beat, backed, backoff, polled,
                               log, applied, last, answers, settled, seen, sent, acked, assigned,
                               resumeAt, seeksSuccessor, asking, confirmed, probed, committed,
                               executed, started_Replica, history, calls_read, calls_transfer,
                               calls_checkpoint, fired_Timeout, fired_GrantPreVote, fired_Campaign,
                               fired_GrantVote, fired_Lead, fired_Nominate, fired_TakeOver,
                               fired_Follow, fired_Track, fired_Assign, fired_AssignForwarded,
                               fired_Replicate, fired_Store, fired_SendSnapshot, fired_Extend,
                               fired_InstallSnapshot, fired_Advance, fired_Commit, fired_Compact,
                               fired_Relay, fired_Answer, fired_Settle, fired_Attest,
                               publishedRequest, publishedReply, publishedForward,
                               publishedRequestPreVote, publishedPreVote, publishedRequestVote,
                               publishedVote, publishedTimeoutNow, publishedHeartbeat,
                               publishedAlive, publishedAppend, publishedInstall, publishedAppended,
                               publishedProbe, publishedWitness, publishedReadIndex>>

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
                        completed, open, server, asked, done, started_Client, calls_submit,
                        fired_Broadcast, term, voted, round, stored, base, baseTerm, matched, image,
                        status, followed, beat, backed, backoff, polled, settled, seen, sent, acked,
                        assigned, resumeAt, seeksSuccessor, probed, committed, executed, calls_read,
                        calls_transfer, calls_checkpoint, fired_Timeout, fired_GrantPreVote,
                        fired_Campaign, fired_GrantVote, fired_Lead, fired_Nominate, fired_TakeOver,
                        fired_Follow, fired_Track, fired_Assign, fired_AssignForwarded,
                        fired_Replicate, fired_Store, fired_SendSnapshot, fired_Extend,
                        fired_InstallSnapshot, fired_Advance, fired_Commit, fired_Compact,
                        fired_Relay, fired_Answer, fired_Settle, fired_Attest, publishedRequest,
                        publishedReply, publishedForward, publishedRequestPreVote, publishedPreVote,
                        publishedRequestVote, publishedVote, publishedTimeoutNow,
                        publishedHeartbeat, publishedAlive, publishedAppend, publishedInstall,
                        publishedAppended, publishedProbe, publishedWitness, publishedReadIndex>>

\* Each heartbeat, Append, granted vote and round is another instance, and so restarts the timer.
Timeout(self) ==  \* RaftService2.mommie:334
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
                  t_2 == term[self] + 1
                  taken2 == t_2 > term[self]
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
                  /\ UNCHANGED <<externs, executeAnswers, Client_reserved, Client_recovered, issued,
                                 completed, open, server, asked, done, started_Client, calls_submit,
                                 fired_Broadcast, stored, base, baseTerm, image, Replica_reserved,
                                 Replica_recovered, polled, applied, last, answers, settled,
                                 assigned, asking, confirmed, probed, committed, executed,
                                 started_Replica, history, calls_read, calls_transfer,
                                 calls_checkpoint, fired_GrantPreVote, fired_Campaign,
                                 fired_GrantVote, fired_Lead, fired_Nominate, fired_TakeOver,
                                 fired_Follow, fired_Track, fired_Assign, fired_AssignForwarded,
                                 fired_Replicate, fired_Store, fired_SendSnapshot, fired_Extend,
                                 fired_InstallSnapshot, fired_Advance, fired_Commit, fired_Compact,
                                 fired_Relay, fired_Answer, fired_Settle, fired_Attest,
                                 publishedRequest, publishedReply, publishedForward,
                                 publishedTimeoutNow, publishedHeartbeat, publishedAlive,
                                 publishedAppend, publishedInstall, publishedAppended,
                                 publishedProbe, publishedWitness, publishedReadIndex>>

\* A replica that has a leader refuses, so one that was cut off cannot depose it.
GrantPreVote(self) ==  \* RaftService2.mommie:353
  /\ started_Replica[self]
  /\ Replica_recovered[self]
  /\ \E p \in R :
       \E r \in SentRequestPreVote(self, p) :
         /\ <<p, r>> \notin fired_GrantPreVote[self]
         /\ r.round > polled[self][p]
         /\ LET t == r.term
                taken == t > term[self]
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
            IN  /\ fired_GrantPreVote' = [fired_GrantPreVote EXCEPT ![self] = @ \cup {<<p, r>>}]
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
                /\ seeksSuccessor' = [seeksSuccessor EXCEPT ![self] = IF taken THEN FALSE ELSE @]
                /\ publishedPreVote' = (IF taken2
                                        THEN publishedPreVote
                                             \cup {[by |-> self,
                                                    to |-> {p},
                                                    aud |-> {},
                                                    rec |-> [candidate |-> p, round |-> r.round]]}
                                        ELSE publishedPreVote)
                /\ UNCHANGED <<externs, executeAnswers, Client_reserved, Client_recovered, issued,
                               completed, open, server, asked, done, started_Client, calls_submit,
                               fired_Broadcast, round, stored, base, baseTerm, image,
                               Replica_reserved, Replica_recovered, backed, backoff, applied, last,
                               answers, settled, assigned, asking, confirmed, probed, committed,
                               executed, started_Replica, history, calls_read, calls_transfer,
                               calls_checkpoint, fired_Timeout, fired_Campaign, fired_GrantVote,
                               fired_Lead, fired_Nominate, fired_TakeOver, fired_Follow,
                               fired_Track, fired_Assign, fired_AssignForwarded, fired_Replicate,
                               fired_Store, fired_SendSnapshot, fired_Extend, fired_InstallSnapshot,
                               fired_Advance, fired_Commit, fired_Compact, fired_Relay,
                               fired_Answer, fired_Settle, fired_Attest, publishedRequest,
                               publishedReply, publishedForward, publishedRequestPreVote,
                               publishedRequestVote, publishedVote, publishedTimeoutNow,
                               publishedHeartbeat, publishedAlive, publishedAppend,
                               publishedInstall, publishedAppended, publishedProbe,
                               publishedWitness, publishedReadIndex>>

Campaign(self) ==  \* RaftService2.mommie:366
  /\ started_Replica[self]
  /\ IsPositive(majority) = TRUE
  /\ \E v \in UNION {SentPreVote(self, by) : by \in R} :
       /\ Cardinality({by \in R : v \in SentPreVote(self, by)}) >= majority
       /\ <<v>> \notin fired_Campaign[self]
       /\ v.round = round[self]
       /\ status[self] = "PreCandidate"
       /\ LET t == term[self] + 1
              taken == t > term[self]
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
              /\ backoff' = [backoff EXCEPT ![self] = IF taken2 THEN Min({@ + 1, maxBackoff}) ELSE @]
              /\ log' = [log EXCEPT ![self] = log1]
              /\ seen' = [seen EXCEPT ![self] = IF taken THEN <<>> ELSE @]
              /\ sent' = [sent EXCEPT ![self] = IF taken THEN <<>> ELSE @]
              /\ acked' = [acked EXCEPT ![self] = IF taken THEN <<>> ELSE @]
              /\ resumeAt' = [resumeAt EXCEPT ![self] = IF taken THEN 0 ELSE @]
              /\ seeksSuccessor' = [seeksSuccessor EXCEPT ![self] = IF taken THEN FALSE ELSE @]
              /\ publishedRequestVote' = publishedRequestVote
                                         \cup {[by |-> self,
                                                to |-> R \ {self},
                                                aud |-> {},
                                                rec |-> [term |-> term1,
                                                         lastIndex |-> base[self] + Len(log1),
                                                         lastTerm |-> LET i2 ==
                                                                            base[self] + Len(log1)
                                                                      IN  IF i2 = base[self]
                                                                          THEN baseTerm[self]
                                                                          ELSE log1[i2 - base[self]].term]]}
              /\ publishedVote' = publishedVote
                                  \cup {[by |-> self,
                                         to |-> {self},
                                         aud |-> {},
                                         rec |-> [term |-> term1]]}
              /\ UNCHANGED <<externs, executeAnswers, Client_reserved, Client_recovered, issued,
                             completed, open, server, asked, done, started_Client, calls_submit,
                             fired_Broadcast, round, stored, base, baseTerm, image,
                             Replica_reserved, Replica_recovered, polled, applied, last, answers,
                             settled, assigned, asking, confirmed, probed, committed, executed,
                             started_Replica, history, calls_read, calls_transfer, calls_checkpoint,
                             fired_Timeout, fired_GrantPreVote, fired_GrantVote, fired_Lead,
                             fired_Nominate, fired_TakeOver, fired_Follow, fired_Track,
                             fired_Assign, fired_AssignForwarded, fired_Replicate, fired_Store,
                             fired_SendSnapshot, fired_Extend, fired_InstallSnapshot, fired_Advance,
                             fired_Commit, fired_Compact, fired_Relay, fired_Answer, fired_Settle,
                             fired_Attest, publishedRequest, publishedReply, publishedForward,
                             publishedRequestPreVote, publishedPreVote, publishedTimeoutNow,
                             publishedHeartbeat, publishedAlive, publishedAppend, publishedInstall,
                             publishedAppended, publishedProbe, publishedWitness,
                             publishedReadIndex>>

GrantVote(self) ==  \* RaftService2.mommie:371
  /\ started_Replica[self]
  /\ Replica_recovered[self]
  /\ \E p \in R :
       \E r \in SentRequestVote(self, p) :
         /\ <<p, r>> \notin fired_GrantVote[self]
         /\ (r.term > term[self] \/ (r.term = term[self] /\ ~voted[self])) = TRUE
         /\ LET t == r.term
                taken == t > term[self]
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
                /\ term' = [term EXCEPT ![self] = IF taken2 THEN term1 ELSE IF taken THEN t ELSE @]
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
                /\ seeksSuccessor' = [seeksSuccessor EXCEPT ![self] = IF taken THEN FALSE ELSE @]
                /\ publishedVote' = (IF taken2
                                     THEN publishedVote
                                          \cup {[by |-> self,
                                                 to |-> {p},
                                                 aud |-> {},
                                                 rec |-> [term |-> term1]]}
                                     ELSE publishedVote)
                /\ UNCHANGED <<externs, executeAnswers, Client_reserved, Client_recovered, issued,
                               completed, open, server, asked, done, started_Client, calls_submit,
                               fired_Broadcast, round, stored, base, baseTerm, image,
                               Replica_reserved, Replica_recovered, polled, applied, last, answers,
                               settled, assigned, asking, confirmed, probed, committed, executed,
                               started_Replica, history, calls_read, calls_transfer,
                               calls_checkpoint, fired_Timeout, fired_GrantPreVote, fired_Campaign,
                               fired_Lead, fired_Nominate, fired_TakeOver, fired_Follow,
                               fired_Track, fired_Assign, fired_AssignForwarded, fired_Replicate,
                               fired_Store, fired_SendSnapshot, fired_Extend, fired_InstallSnapshot,
                               fired_Advance, fired_Commit, fired_Compact, fired_Relay,
                               fired_Answer, fired_Settle, fired_Attest, publishedRequest,
                               publishedReply, publishedForward, publishedRequestPreVote,
                               publishedPreVote, publishedRequestVote, publishedTimeoutNow,
                               publishedHeartbeat, publishedAlive, publishedAppend,
                               publishedInstall, publishedAppended, publishedProbe,
                               publishedWitness, publishedReadIndex>>

Lead(self) ==  \* RaftService2.mommie:382
  /\ started_Replica[self]
  /\ IsPositive(majority) = TRUE
  /\ \E v \in UNION {SentVote(self, by) : by \in R} :
       /\ Cardinality({by \in R : v \in SentVote(self, by)}) >= majority
       /\ <<v>> \notin fired_Lead[self]
       /\ v.term = term[self]
       /\ status[self] = "Candidate"
       /\ {log[self][k + 1].request[1]
             : k \in {k \in 0..Len(log[self]) - 1 :
                        base[self] + k >= applied[self] /\ log[self][k + 1].request # <<>>}}
          = {log[self][k + 1].request[1]
               : k \in {k \in 0..Len(log[self]) - 1 :
                          base[self] + k >= applied[self] /\ log[self][k + 1].request # <<>>}}
       /\ LET pending ==
                {log[self][k + 1].request[1]
                   : k \in {k \in 0..Len(log[self]) - 1 :
                              base[self] + k >= applied[self] /\ log[self][k + 1].request # <<>>}}
              beat1 == beat[self] + 1
          IN  /\ fired_Lead' = [fired_Lead EXCEPT ![self] = @ \cup {<<v>>}]
              /\ status' = [status EXCEPT ![self] = "Leader"]
              /\ beat' = [beat EXCEPT ![self] = beat1]
              /\ log' = [log EXCEPT ![self] = Append(@, [term |-> term[self], request |-> <<>>])]
              /\ assigned' = [assigned EXCEPT ![self] = [c \in C |->
                                                           Max({last[self][c]}
                                                               \cup {q.stamp
                                                                       : q \in {q \in pending :
                                                                                  q.client = c}})]
                                                        @@ <<>>]
              /\ publishedHeartbeat' = publishedHeartbeat
                                       \cup {[by |-> self,
                                              to |-> R \ {self},
                                              aud |-> {},
                                              rec |-> [term |-> term[self],
                                                       n |-> beat1,
                                                       commit |-> applied[self]]]}
              /\ UNCHANGED <<externs, executeAnswers, Client_reserved, Client_recovered, issued,
                             completed, open, server, asked, done, started_Client, calls_submit,
                             fired_Broadcast, term, voted, round, stored, base, baseTerm, matched,
                             image, Replica_reserved, Replica_recovered, followed, backed, backoff,
                             polled, applied, last, answers, settled, seen, sent, acked, resumeAt,
                             seeksSuccessor, asking, confirmed, probed, committed, executed,
                             started_Replica, history, calls_read, calls_transfer, calls_checkpoint,
                             fired_Timeout, fired_GrantPreVote, fired_Campaign, fired_GrantVote,
                             fired_Nominate, fired_TakeOver, fired_Follow, fired_Track,
                             fired_Assign, fired_AssignForwarded, fired_Replicate, fired_Store,
                             fired_SendSnapshot, fired_Extend, fired_InstallSnapshot, fired_Advance,
                             fired_Commit, fired_Compact, fired_Relay, fired_Answer, fired_Settle,
                             fired_Attest, publishedRequest, publishedReply, publishedForward,
                             publishedRequestPreVote, publishedPreVote, publishedRequestVote,
                             publishedVote, publishedTimeoutNow, publishedAlive, publishedAppend,
                             publishedInstall, publishedAppended, publishedProbe, publishedWitness,
                             publishedReadIndex>>

\* If no follower has taken over two heartbeats later, the leader takes requests again.
Yield(self) ==  \* RaftService2.mommie:394
  /\ started_Replica[self]
  /\ calls_transfer[self] < AtMost_transfer(self)
  /\ LET taken == takesRequests(self)
     IN  /\ calls_transfer' = [calls_transfer EXCEPT ![self] = @ + 1]
         /\ resumeAt' = [resumeAt EXCEPT ![self] = IF taken THEN beat[self] + 2 ELSE @]
         /\ seeksSuccessor' = [seeksSuccessor EXCEPT ![self] = IF taken THEN TRUE ELSE @]
         /\ UNCHANGED <<externs, executeAnswers, Client_reserved, Client_recovered, issued,
                        completed, open, server, asked, done, started_Client, calls_submit,
                        fired_Broadcast, term, voted, round, stored, base, baseTerm, matched, image,
                        Replica_reserved, Replica_recovered, status, followed, beat, backed,
                        backoff, polled, log, applied, last, answers, settled, seen, sent, acked,
                        assigned, asking, confirmed, probed, committed, executed, started_Replica,
                        history, calls_read, calls_checkpoint, fired_Timeout, fired_GrantPreVote,
                        fired_Campaign, fired_GrantVote, fired_Lead, fired_Nominate, fired_TakeOver,
                        fired_Follow, fired_Track, fired_Assign, fired_AssignForwarded,
                        fired_Replicate, fired_Store, fired_SendSnapshot, fired_Extend,
                        fired_InstallSnapshot, fired_Advance, fired_Commit, fired_Compact,
                        fired_Relay, fired_Answer, fired_Settle, fired_Attest, publishedRequest,
                        publishedReply, publishedForward, publishedRequestPreVote, publishedPreVote,
                        publishedRequestVote, publishedVote, publishedTimeoutNow,
                        publishedHeartbeat, publishedAlive, publishedAppend, publishedInstall,
                        publishedAppended, publishedProbe, publishedWitness, publishedReadIndex>>

Nominate(self) ==  \* RaftService2.mommie:403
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
           /\ UNCHANGED <<externs, executeAnswers, Client_reserved, Client_recovered, issued,
                          completed, open, server, asked, done, started_Client, calls_submit,
                          fired_Broadcast, term, voted, round, stored, base, baseTerm, matched,
                          image, Replica_reserved, Replica_recovered, status, followed, beat,
                          backed, backoff, polled, log, applied, last, answers, settled, seen, sent,
                          acked, assigned, resumeAt, asking, confirmed, probed, committed, executed,
                          started_Replica, history, calls_read, calls_transfer, calls_checkpoint,
                          fired_Timeout, fired_GrantPreVote, fired_Campaign, fired_GrantVote,
                          fired_Lead, fired_TakeOver, fired_Follow, fired_Track, fired_Assign,
                          fired_AssignForwarded, fired_Replicate, fired_Store, fired_SendSnapshot,
                          fired_Extend, fired_InstallSnapshot, fired_Advance, fired_Commit,
                          fired_Compact, fired_Relay, fired_Answer, fired_Settle, fired_Attest,
                          publishedRequest, publishedReply, publishedForward,
                          publishedRequestPreVote, publishedPreVote, publishedRequestVote,
                          publishedVote, publishedHeartbeat, publishedAlive, publishedAppend,
                          publishedInstall, publishedAppended, publishedProbe, publishedWitness,
                          publishedReadIndex>>

TakeOver(self) ==  \* RaftService2.mommie:413
  /\ started_Replica[self]
  /\ Replica_recovered[self]
  /\ \E m \in UNION {SentTimeoutNow(self, by) : by \in R} :
       /\ Cardinality({by \in R : m \in SentTimeoutNow(self, by)}) >= 1
       /\ <<m>> \notin fired_TakeOver[self]
       /\ m.term = term[self]
       /\ term[self] < maxTerm
       /\ LET t == term[self] + 1
              taken == t > term[self]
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
              /\ backoff' = [backoff EXCEPT ![self] = IF taken2 THEN Min({@ + 1, maxBackoff}) ELSE @]
              /\ log' = [log EXCEPT ![self] = log1]
              /\ seen' = [seen EXCEPT ![self] = IF taken THEN <<>> ELSE @]
              /\ sent' = [sent EXCEPT ![self] = IF taken THEN <<>> ELSE @]
              /\ acked' = [acked EXCEPT ![self] = IF taken THEN <<>> ELSE @]
              /\ resumeAt' = [resumeAt EXCEPT ![self] = IF taken THEN 0 ELSE @]
              /\ seeksSuccessor' = [seeksSuccessor EXCEPT ![self] = IF taken THEN FALSE ELSE @]
              /\ publishedRequestVote' = publishedRequestVote
                                         \cup {[by |-> self,
                                                to |-> R \ {self},
                                                aud |-> {},
                                                rec |-> [term |-> term1,
                                                         lastIndex |-> base[self] + Len(log1),
                                                         lastTerm |-> LET i2 ==
                                                                            base[self] + Len(log1)
                                                                      IN  IF i2 = base[self]
                                                                          THEN baseTerm[self]
                                                                          ELSE log1[i2 - base[self]].term]]}
              /\ publishedVote' = publishedVote
                                  \cup {[by |-> self,
                                         to |-> {self},
                                         aud |-> {},
                                         rec |-> [term |-> term1]]}
              /\ UNCHANGED <<externs, executeAnswers, Client_reserved, Client_recovered, issued,
                             completed, open, server, asked, done, started_Client, calls_submit,
                             fired_Broadcast, round, stored, base, baseTerm, image,
                             Replica_reserved, Replica_recovered, polled, applied, last, answers,
                             settled, assigned, asking, confirmed, probed, committed, executed,
                             started_Replica, history, calls_read, calls_transfer, calls_checkpoint,
                             fired_Timeout, fired_GrantPreVote, fired_Campaign, fired_GrantVote,
                             fired_Lead, fired_Nominate, fired_Follow, fired_Track, fired_Assign,
                             fired_AssignForwarded, fired_Replicate, fired_Store,
                             fired_SendSnapshot, fired_Extend, fired_InstallSnapshot, fired_Advance,
                             fired_Commit, fired_Compact, fired_Relay, fired_Answer, fired_Settle,
                             fired_Attest, publishedRequest, publishedReply, publishedForward,
                             publishedRequestPreVote, publishedPreVote, publishedTimeoutNow,
                             publishedHeartbeat, publishedAlive, publishedAppend, publishedInstall,
                             publishedAppended, publishedProbe, publishedWitness,
                             publishedReadIndex>>

\* A leader that no majority answers steps down, so that its remaining followers may elect another.
Tick(self) ==  \* RaftService2.mommie:421
  /\ started_Replica[self]
  /\ status[self] = "Leader"
  /\ beat[self] < maxBeat
  /\ LET heard == Cardinality({f \in R \ {self} : heardWithin(self, f, patience * slowdown(self))})
         taken == 1 + heard >= majority
         beat1 == beat[self] + 1
     IN  /\ status' = [status EXCEPT ![self] = IF taken THEN @ ELSE "Leaderless"]
         /\ beat' = [beat EXCEPT ![self] = IF taken THEN beat1 ELSE @]
         /\ log' = [log EXCEPT ![self] = IF taken THEN @ ELSE stored[self]]
         /\ publishedHeartbeat' = (IF taken
                                   THEN publishedHeartbeat
                                        \cup {[by |-> self,
                                               to |-> R \ {self},
                                               aud |-> {},
                                               rec |-> [term |-> term[self],
                                                        n |-> beat1,
                                                        commit |-> applied[self]]]}
                                   ELSE publishedHeartbeat)
         /\ UNCHANGED <<externs, executeAnswers, Client_reserved, Client_recovered, issued,
                        completed, open, server, asked, done, started_Client, calls_submit,
                        fired_Broadcast, term, voted, round, stored, base, baseTerm, matched, image,
                        Replica_reserved, Replica_recovered, followed, backed, backoff, polled,
                        applied, last, answers, settled, seen, sent, acked, assigned, resumeAt,
                        seeksSuccessor, asking, confirmed, probed, committed, executed,
                        started_Replica, history, calls_read, calls_transfer, calls_checkpoint,
                        fired_Timeout, fired_GrantPreVote, fired_Campaign, fired_GrantVote,
                        fired_Lead, fired_Nominate, fired_TakeOver, fired_Follow, fired_Track,
                        fired_Assign, fired_AssignForwarded, fired_Replicate, fired_Store,
                        fired_SendSnapshot, fired_Extend, fired_InstallSnapshot, fired_Advance,
                        fired_Commit, fired_Compact, fired_Relay, fired_Answer, fired_Settle,
                        fired_Attest, publishedRequest, publishedReply, publishedForward,
                        publishedRequestPreVote, publishedPreVote, publishedRequestVote,
                        publishedVote, publishedTimeoutNow, publishedAlive, publishedAppend,
                        publishedInstall, publishedAppended, publishedProbe, publishedWitness,
                        publishedReadIndex>>

Follow(self) ==  \* RaftService2.mommie:432
  /\ started_Replica[self]
  /\ Replica_recovered[self]
  /\ \E l \in R :
       \E h \in SentHeartbeat(self, l) :
         /\ <<l, h>> \notin fired_Follow[self]
         /\ (h.term > term[self] \/ (h.term = term[self] /\ h.n > beat[self])) = TRUE
         /\ LET t == h.term
                taken == t > term[self]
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
                             /\ publishedAlive' = publishedAlive
                                                  \cup {[by |-> self,
                                                         to |-> {l},
                                                         aud |-> {},
                                                         rec |-> [term |-> term1,
                                                                  n |-> beat12,
                                                                  matched |-> matched1]]}
                             /\ executeAnswers' = (IF taken3
                                                   THEN folded.executeAnswers
                                                   ELSE executeAnswers)
                             /\ UNCHANGED <<externs, Client_reserved, Client_recovered, issued,
                                            completed, open, server, asked, done, started_Client,
                                            calls_submit, fired_Broadcast, round, stored, base,
                                            baseTerm, image, Replica_reserved, Replica_recovered,
                                            polled, settled, assigned, asking, confirmed, probed,
                                            started_Replica, calls_read, calls_transfer,
                                            calls_checkpoint, fired_Timeout, fired_GrantPreVote,
                                            fired_Campaign, fired_GrantVote, fired_Lead,
                                            fired_Nominate, fired_TakeOver, fired_Track,
                                            fired_Assign, fired_AssignForwarded, fired_Replicate,
                                            fired_Store, fired_SendSnapshot, fired_Extend,
                                            fired_InstallSnapshot, fired_Advance, fired_Commit,
                                            fired_Compact, fired_Relay, fired_Answer, fired_Settle,
                                            fired_Attest, publishedRequest, publishedReply,
                                            publishedForward, publishedRequestPreVote,
                                            publishedPreVote, publishedRequestVote, publishedVote,
                                            publishedTimeoutNow, publishedHeartbeat,
                                            publishedAppend, publishedInstall, publishedAppended,
                                            publishedProbe, publishedWitness, publishedReadIndex>>

\* The first answer of a term tells the leader where to start. A later one replaces an Appended that a restart has lost.
Track(self) ==  \* RaftService2.mommie:448
  /\ started_Replica[self]
  /\ status[self] = "Leader"
  /\ \E f \in R :
       \E a \in SentAlive(self, f) :
         /\ <<f, a>> \notin fired_Track[self]
         /\ a.term = term[self]
         /\ (a.n > Get(seen[self], f, 0) \/ a.matched > Get(acked[self], f, 0)) = TRUE
         /\ LET taken == f \notin DOMAIN sent[self]
                f_2 == f
                index == a.matched
            IN  /\ fired_Track' = [fired_Track EXCEPT ![self] = @ \cup {<<f, a>>}]
                /\ seen' = [seen EXCEPT ![self] = (f :> Max({Get(@, f, 0), a.n})) @@ @]
                /\ sent' = [sent EXCEPT ![self] = IF taken THEN (f :> a.matched) @@ @ ELSE @]
                /\ acked' = [acked EXCEPT ![self] = (f_2 :> Max({Get(@, f_2, 0), index})) @@ @]
                /\ UNCHANGED <<externs, executeAnswers, Client_reserved, Client_recovered, issued,
                               completed, open, server, asked, done, started_Client, calls_submit,
                               fired_Broadcast, term, voted, round, stored, base, baseTerm, matched,
                               image, Replica_reserved, Replica_recovered, status, followed, beat,
                               backed, backoff, polled, log, applied, last, answers, settled,
                               assigned, resumeAt, seeksSuccessor, asking, confirmed, probed,
                               committed, executed, started_Replica, history, calls_read,
                               calls_transfer, calls_checkpoint, fired_Timeout, fired_GrantPreVote,
                               fired_Campaign, fired_GrantVote, fired_Lead, fired_Nominate,
                               fired_TakeOver, fired_Follow, fired_Assign, fired_AssignForwarded,
                               fired_Replicate, fired_Store, fired_SendSnapshot, fired_Extend,
                               fired_InstallSnapshot, fired_Advance, fired_Commit, fired_Compact,
                               fired_Relay, fired_Answer, fired_Settle, fired_Attest,
                               publishedRequest, publishedReply, publishedForward,
                               publishedRequestPreVote, publishedPreVote, publishedRequestVote,
                               publishedVote, publishedTimeoutNow, publishedHeartbeat,
                               publishedAlive, publishedAppend, publishedInstall, publishedAppended,
                               publishedProbe, publishedWitness, publishedReadIndex>>

Assign(self) ==  \* RaftService2.mommie:460
  /\ started_Replica[self]
  /\ \E c \in C :
       \E q \in SentRequest(self, c) :
         /\ q.client = c
         /\ \E t \in {term[self]} :
              /\ <<c, q, t>> \notin fired_Assign[self]
              /\ takesRequests(self) = TRUE
              /\ q.stamp > settled[self][c]
              /\ q.stamp > last[self][c]
              /\ q.stamp > assigned[self][c]
              /\ LET q_2 == q
                 IN  /\ fired_Assign' = [fired_Assign EXCEPT ![self] = @ \cup {<<c, q, t>>}]
                     /\ log' = [log EXCEPT ![self] = Append(@,
                                                            [term |-> term[self],
                                                             request |-> <<q_2>>])]
                     /\ assigned' = [assigned EXCEPT ![self] = (q_2.client :> q_2.stamp) @@ @]
                     /\ UNCHANGED <<externs, executeAnswers, Client_reserved, Client_recovered,
                                    issued, completed, open, server, asked, done, started_Client,
                                    calls_submit, fired_Broadcast, term, voted, round, stored, base,
                                    baseTerm, matched, image, Replica_reserved, Replica_recovered,
                                    status, followed, beat, backed, backoff, polled, applied, last,
                                    answers, settled, seen, sent, acked, resumeAt, seeksSuccessor,
                                    asking, confirmed, probed, committed, executed, started_Replica,
                                    history, calls_read, calls_transfer, calls_checkpoint,
                                    fired_Timeout, fired_GrantPreVote, fired_Campaign,
                                    fired_GrantVote, fired_Lead, fired_Nominate, fired_TakeOver,
                                    fired_Follow, fired_Track, fired_AssignForwarded,
                                    fired_Replicate, fired_Store, fired_SendSnapshot, fired_Extend,
                                    fired_InstallSnapshot, fired_Advance, fired_Commit,
                                    fired_Compact, fired_Relay, fired_Answer, fired_Settle,
                                    fired_Attest, publishedRequest, publishedReply,
                                    publishedForward, publishedRequestPreVote, publishedPreVote,
                                    publishedRequestVote, publishedVote, publishedTimeoutNow,
                                    publishedHeartbeat, publishedAlive, publishedAppend,
                                    publishedInstall, publishedAppended, publishedProbe,
                                    publishedWitness, publishedReadIndex>>

AssignForwarded(self) ==  \* RaftService2.mommie:466
  /\ started_Replica[self]
  /\ \E f \in R :
       \E w \in SentForward(self, f) :
         /\ <<f, w>> \notin fired_AssignForwarded[self]
         /\ w.term = term[self]
         /\ takesRequests(self) = TRUE
         /\ w.request.stamp > last[self][w.request.client]
         /\ w.request.stamp > assigned[self][w.request.client]
         /\ LET q == w.request
            IN  /\ fired_AssignForwarded' = [fired_AssignForwarded EXCEPT ![self] = @
                                                                                    \cup {<<f, w>>}]
                /\ log' = [log EXCEPT ![self] = Append(@, [term |-> term[self], request |-> <<q>>])]
                /\ assigned' = [assigned EXCEPT ![self] = (q.client :> q.stamp) @@ @]
                /\ UNCHANGED <<externs, executeAnswers, Client_reserved, Client_recovered, issued,
                               completed, open, server, asked, done, started_Client, calls_submit,
                               fired_Broadcast, term, voted, round, stored, base, baseTerm, matched,
                               image, Replica_reserved, Replica_recovered, status, followed, beat,
                               backed, backoff, polled, applied, last, answers, settled, seen, sent,
                               acked, resumeAt, seeksSuccessor, asking, confirmed, probed,
                               committed, executed, started_Replica, history, calls_read,
                               calls_transfer, calls_checkpoint, fired_Timeout, fired_GrantPreVote,
                               fired_Campaign, fired_GrantVote, fired_Lead, fired_Nominate,
                               fired_TakeOver, fired_Follow, fired_Track, fired_Assign,
                               fired_Replicate, fired_Store, fired_SendSnapshot, fired_Extend,
                               fired_InstallSnapshot, fired_Advance, fired_Commit, fired_Compact,
                               fired_Relay, fired_Answer, fired_Settle, fired_Attest,
                               publishedRequest, publishedReply, publishedForward,
                               publishedRequestPreVote, publishedPreVote, publishedRequestVote,
                               publishedVote, publishedTimeoutNow, publishedHeartbeat,
                               publishedAlive, publishedAppend, publishedInstall, publishedAppended,
                               publishedProbe, publishedWitness, publishedReadIndex>>

Replicate(self) ==  \* RaftService2.mommie:474
  /\ started_Replica[self]
  /\ status[self] = "Leader"
  /\ \E t \in {term[self]} :
       \E f \in DOMAIN sent[self] :
         \E prev \in {sent[self][f]} :
           /\ <<t, f, prev>> \notin fired_Replicate[self]
           /\ isDue(self, f, prev) = TRUE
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
                  /\ UNCHANGED <<externs, executeAnswers, Client_reserved, Client_recovered, issued,
                                 completed, open, server, asked, done, started_Client, calls_submit,
                                 fired_Broadcast, term, voted, round, stored, base, baseTerm,
                                 matched, image, Replica_reserved, Replica_recovered, status,
                                 followed, beat, backed, backoff, polled, log, applied, last,
                                 answers, settled, seen, acked, assigned, resumeAt, seeksSuccessor,
                                 asking, confirmed, probed, committed, executed, started_Replica,
                                 history, calls_read, calls_transfer, calls_checkpoint,
                                 fired_Timeout, fired_GrantPreVote, fired_Campaign, fired_GrantVote,
                                 fired_Lead, fired_Nominate, fired_TakeOver, fired_Follow,
                                 fired_Track, fired_Assign, fired_AssignForwarded, fired_Store,
                                 fired_SendSnapshot, fired_Extend, fired_InstallSnapshot,
                                 fired_Advance, fired_Commit, fired_Compact, fired_Relay,
                                 fired_Answer, fired_Settle, fired_Attest, publishedRequest,
                                 publishedReply, publishedForward, publishedRequestPreVote,
                                 publishedPreVote, publishedRequestVote, publishedVote,
                                 publishedTimeoutNow, publishedHeartbeat, publishedAlive,
                                 publishedInstall, publishedAppended, publishedProbe,
                                 publishedWitness, publishedReadIndex>>

\* It follows the Appends, so they do not wait for its flush. A leader counts itself only for what it has stored.
Store(self) ==  \* RaftService2.mommie:486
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
                        completed, open, server, asked, done, started_Client, calls_submit,
                        fired_Broadcast, term, voted, round, base, baseTerm, matched, image,
                        Replica_reserved, Replica_recovered, status, followed, beat, backed,
                        backoff, polled, log, applied, last, answers, settled, seen, sent, acked,
                        assigned, resumeAt, seeksSuccessor, asking, confirmed, probed, committed,
                        executed, started_Replica, history, calls_read, calls_transfer,
                        calls_checkpoint, fired_Timeout, fired_GrantPreVote, fired_Campaign,
                        fired_GrantVote, fired_Lead, fired_Nominate, fired_TakeOver, fired_Follow,
                        fired_Track, fired_Assign, fired_AssignForwarded, fired_Replicate,
                        fired_SendSnapshot, fired_Extend, fired_InstallSnapshot, fired_Advance,
                        fired_Commit, fired_Compact, fired_Relay, fired_Answer, fired_Settle,
                        fired_Attest, publishedRequest, publishedReply, publishedForward,
                        publishedRequestPreVote, publishedPreVote, publishedRequestVote,
                        publishedVote, publishedTimeoutNow, publishedHeartbeat, publishedAlive,
                        publishedAppend, publishedInstall, publishedAppended, publishedProbe,
                        publishedWitness, publishedReadIndex>>

SendSnapshot(self) ==  \* RaftService2.mommie:492
  /\ started_Replica[self]
  /\ status[self] = "Leader"
  /\ \E t \in {term[self]} :
       \E f \in DOMAIN sent[self] :
         \E b \in {base[self]} :
           /\ <<t, f, b>> \notin fired_SendSnapshot[self]
           /\ sent[self][f] < b
           /\ image[self] # <<>>
           /\ heardWithin(self, f, patience) = TRUE
           /\ fired_SendSnapshot' = [fired_SendSnapshot EXCEPT ![self] = @ \cup {<<t, f, b>>}]
           /\ sent' = [sent EXCEPT ![self] = (f :> imageIndex(self)) @@ @]
           /\ publishedInstall' = publishedInstall
                                  \cup {[by |-> self,
                                         to |-> {f},
                                         aud |-> {},
                                         rec |-> [follower |-> f,
                                                  term |-> t,
                                                  image |-> image[self][1]]]}
           /\ UNCHANGED <<externs, executeAnswers, Client_reserved, Client_recovered, issued,
                          completed, open, server, asked, done, started_Client, calls_submit,
                          fired_Broadcast, term, voted, round, stored, base, baseTerm, matched,
                          image, Replica_reserved, Replica_recovered, status, followed, beat,
                          backed, backoff, polled, log, applied, last, answers, settled, seen,
                          acked, assigned, resumeAt, seeksSuccessor, asking, confirmed, probed,
                          committed, executed, started_Replica, history, calls_read, calls_transfer,
                          calls_checkpoint, fired_Timeout, fired_GrantPreVote, fired_Campaign,
                          fired_GrantVote, fired_Lead, fired_Nominate, fired_TakeOver, fired_Follow,
                          fired_Track, fired_Assign, fired_AssignForwarded, fired_Replicate,
                          fired_Store, fired_Extend, fired_InstallSnapshot, fired_Advance,
                          fired_Commit, fired_Compact, fired_Relay, fired_Answer, fired_Settle,
                          fired_Attest, publishedRequest, publishedReply, publishedForward,
                          publishedRequestPreVote, publishedPreVote, publishedRequestVote,
                          publishedVote, publishedTimeoutNow, publishedHeartbeat, publishedAlive,
                          publishedAppend, publishedAppended, publishedProbe, publishedWitness,
                          publishedReadIndex>>

\* Appends apply in order, which replaces the consistency check. Only a conflict removes entries.
Extend(self) ==  \* RaftService2.mommie:505
  /\ started_Replica[self]
  /\ Replica_recovered[self]
  /\ \E l \in R :
       \E a \in SentAppend(self, l) :
         /\ <<l, a>> \notin fired_Extend[self]
         /\ a.term = term[self]
         /\ a.prev = matched[self]
         /\ LET matched1 == matched[self] + Len(a.entries)
                taken ==
                  ~Strict(<<a.entries[Len(a.entries)].term>>,
                          has(self, matched1, a.entries[Len(a.entries)].term))
                commit == Min({a.commit, matched1})
                taken2 == commit > applied[self]
                log1 ==
                  IF taken THEN Slice(log[self], 0, a.prev - base[self]) \o a.entries ELSE log[self]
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
                  LET leader == l
                      log12 ==
                        IF taken2
                        THEN log1
                        ELSE IF taken
                             THEN Slice(log[self], 0, a.prev - base[self]) \o a.entries
                             ELSE log[self]
                  IN  /\ fired_Extend' = [fired_Extend EXCEPT ![self] = @ \cup {<<l, a>>}]
                      /\ stored' = [stored EXCEPT ![self] = log12]
                      /\ matched' = [matched EXCEPT ![self] = matched1]
                      /\ backoff' = [backoff EXCEPT ![self] = IF taken2 THEN 0 ELSE @]
                      /\ log' = [log EXCEPT ![self] = log12]
                      /\ applied' = [applied EXCEPT ![self] = IF taken2 THEN folded.applied ELSE @]
                      /\ last' = [last EXCEPT ![self] = IF taken2 THEN folded.last ELSE @]
                      /\ answers' = [answers EXCEPT ![self] = IF taken2 THEN folded.answers ELSE @]
                      /\ committed' = [committed EXCEPT ![self] = IF taken2
                                                                  THEN folded.committed
                                                                  ELSE @]
                      /\ executed' = [executed EXCEPT ![self] = IF taken2
                                                                THEN folded.executed
                                                                ELSE @]
                      /\ history' = [history EXCEPT ![self] = IF taken2 THEN folded.history ELSE @]
                      /\ publishedAppended' = publishedAppended
                                              \cup {[by |-> self,
                                                     to |-> {leader},
                                                     aud |-> {},
                                                     rec |-> [term |-> term[self],
                                                              index |-> matched1]]}
                      /\ executeAnswers' = (IF taken2 THEN folded.executeAnswers ELSE executeAnswers)
                      /\ UNCHANGED <<externs, Client_reserved, Client_recovered, issued, completed,
                                     open, server, asked, done, started_Client, calls_submit,
                                     fired_Broadcast, term, voted, round, base, baseTerm, image,
                                     Replica_reserved, Replica_recovered, status, followed, beat,
                                     backed, polled, settled, seen, sent, acked, assigned, resumeAt,
                                     seeksSuccessor, asking, confirmed, probed, started_Replica,
                                     calls_read, calls_transfer, calls_checkpoint, fired_Timeout,
                                     fired_GrantPreVote, fired_Campaign, fired_GrantVote,
                                     fired_Lead, fired_Nominate, fired_TakeOver, fired_Follow,
                                     fired_Track, fired_Assign, fired_AssignForwarded,
                                     fired_Replicate, fired_Store, fired_SendSnapshot,
                                     fired_InstallSnapshot, fired_Advance, fired_Commit,
                                     fired_Compact, fired_Relay, fired_Answer, fired_Settle,
                                     fired_Attest, publishedRequest, publishedReply,
                                     publishedForward, publishedRequestPreVote, publishedPreVote,
                                     publishedRequestVote, publishedVote, publishedTimeoutNow,
                                     publishedHeartbeat, publishedAlive, publishedAppend,
                                     publishedInstall, publishedProbe, publishedWitness,
                                     publishedReadIndex>>

InstallSnapshot(self) ==  \* RaftService2.mommie:515
  /\ started_Replica[self]
  /\ Replica_recovered[self]
  /\ \E l \in R :
       \E s \in SentInstall(self, l) :
         /\ <<l, s>> \notin fired_InstallSnapshot[self]
         /\ s.term = term[self]
         /\ s.image.index > matched[self]
         /\ LET s_2 == s.image
                leader == l
                log1 ==
                  IF has(self, s.image.index, s.image.term)
                  THEN Slice(log[self], s.image.index - base[self], Len(log[self]))
                  ELSE <<>>
                matched1 == s.image.index
            IN  /\ fired_InstallSnapshot' = [fired_InstallSnapshot EXCEPT ![self] = @
                                                                                    \cup {<<l, s>>}]
                /\ stored' = [stored EXCEPT ![self] = log1]
                /\ base' = [base EXCEPT ![self] = Max({@, s.image.index})]
                /\ baseTerm' = [baseTerm EXCEPT ![self] = s.image.term]
                /\ matched' = [matched EXCEPT ![self] = matched1]
                /\ image' = [image EXCEPT ![self] = <<s.image>>]
                /\ log' = [log EXCEPT ![self] = log1]
                /\ applied' = [applied EXCEPT ![self] = Max({@, s_2.index})]
                /\ last' = [last EXCEPT ![self] = [c \in C |-> Max({@[c], s_2.last[c]})] @@ <<>>]
                /\ answers' = [answers EXCEPT ![self] = s_2.answers]
                /\ history' = [history EXCEPT ![self] = restore(s_2.app)]
                /\ publishedAppended' = publishedAppended
                                        \cup {[by |-> self,
                                               to |-> {leader},
                                               aud |-> {},
                                               rec |-> [term |-> term[self], index |-> matched1]]}
                /\ UNCHANGED <<externs, executeAnswers, Client_reserved, Client_recovered, issued,
                               completed, open, server, asked, done, started_Client, calls_submit,
                               fired_Broadcast, term, voted, round, Replica_reserved,
                               Replica_recovered, status, followed, beat, backed, backoff, polled,
                               settled, seen, sent, acked, assigned, resumeAt, seeksSuccessor,
                               asking, confirmed, probed, committed, executed, started_Replica,
                               calls_read, calls_transfer, calls_checkpoint, fired_Timeout,
                               fired_GrantPreVote, fired_Campaign, fired_GrantVote, fired_Lead,
                               fired_Nominate, fired_TakeOver, fired_Follow, fired_Track,
                               fired_Assign, fired_AssignForwarded, fired_Replicate, fired_Store,
                               fired_SendSnapshot, fired_Extend, fired_Advance, fired_Commit,
                               fired_Compact, fired_Relay, fired_Answer, fired_Settle, fired_Attest,
                               publishedRequest, publishedReply, publishedForward,
                               publishedRequestPreVote, publishedPreVote, publishedRequestVote,
                               publishedVote, publishedTimeoutNow, publishedHeartbeat,
                               publishedAlive, publishedAppend, publishedInstall, publishedProbe,
                               publishedWitness, publishedReadIndex>>

Advance(self) ==  \* RaftService2.mommie:528
  /\ started_Replica[self]
  /\ status[self] = "Leader"
  /\ \E f \in R :
       \E a \in SentAppended(self, f) :
         /\ <<f, a>> \notin fired_Advance[self]
         /\ a.term = term[self]
         /\ a.index > Get(acked[self], f, 0)
         /\ LET f_2 == f
                index == a.index
            IN  /\ fired_Advance' = [fired_Advance EXCEPT ![self] = @ \cup {<<f, a>>}]
                /\ acked' = [acked EXCEPT ![self] = (f_2 :> Max({Get(@, f_2, 0), index})) @@ @]
                /\ UNCHANGED <<externs, executeAnswers, Client_reserved, Client_recovered, issued,
                               completed, open, server, asked, done, started_Client, calls_submit,
                               fired_Broadcast, term, voted, round, stored, base, baseTerm, matched,
                               image, Replica_reserved, Replica_recovered, status, followed, beat,
                               backed, backoff, polled, log, applied, last, answers, settled, seen,
                               sent, assigned, resumeAt, seeksSuccessor, asking, confirmed, probed,
                               committed, executed, started_Replica, history, calls_read,
                               calls_transfer, calls_checkpoint, fired_Timeout, fired_GrantPreVote,
                               fired_Campaign, fired_GrantVote, fired_Lead, fired_Nominate,
                               fired_TakeOver, fired_Follow, fired_Track, fired_Assign,
                               fired_AssignForwarded, fired_Replicate, fired_Store,
                               fired_SendSnapshot, fired_Extend, fired_InstallSnapshot,
                               fired_Commit, fired_Compact, fired_Relay, fired_Answer, fired_Settle,
                               fired_Attest, publishedRequest, publishedReply, publishedForward,
                               publishedRequestPreVote, publishedPreVote, publishedRequestVote,
                               publishedVote, publishedTimeoutNow, publishedHeartbeat,
                               publishedAlive, publishedAppend, publishedInstall, publishedAppended,
                               publishedProbe, publishedWitness, publishedReadIndex>>

\* An entry of an earlier term is committed with one of this term, never by counting its own replicas.
Commit(self) ==  \* RaftService2.mommie:534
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
                               server, asked, done, started_Client, calls_submit, fired_Broadcast,
                               term, voted, round, stored, base, baseTerm, matched, image,
                               Replica_reserved, Replica_recovered, status, followed, beat, backed,
                               polled, log, settled, seen, sent, acked, assigned, resumeAt,
                               seeksSuccessor, asking, confirmed, probed, started_Replica,
                               calls_read, calls_transfer, calls_checkpoint, fired_Timeout,
                               fired_GrantPreVote, fired_Campaign, fired_GrantVote, fired_Lead,
                               fired_Nominate, fired_TakeOver, fired_Follow, fired_Track,
                               fired_Assign, fired_AssignForwarded, fired_Replicate, fired_Store,
                               fired_SendSnapshot, fired_Extend, fired_InstallSnapshot,
                               fired_Advance, fired_Compact, fired_Relay, fired_Answer,
                               fired_Settle, fired_Attest, publishedRequest, publishedReply,
                               publishedForward, publishedRequestPreVote, publishedPreVote,
                               publishedRequestVote, publishedVote, publishedTimeoutNow,
                               publishedHeartbeat, publishedAlive, publishedAppend,
                               publishedInstall, publishedAppended, publishedProbe,
                               publishedWitness, publishedReadIndex>>

Compact(self) ==  \* RaftService2.mommie:539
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
                             completed, open, server, asked, done, started_Client, calls_submit,
                             fired_Broadcast, term, voted, round, matched, Replica_reserved,
                             Replica_recovered, status, followed, beat, backed, backoff, polled,
                             applied, last, answers, settled, seen, sent, acked, assigned, resumeAt,
                             seeksSuccessor, asking, confirmed, probed, committed, executed,
                             started_Replica, history, calls_read, calls_transfer, calls_checkpoint,
                             fired_Timeout, fired_GrantPreVote, fired_Campaign, fired_GrantVote,
                             fired_Lead, fired_Nominate, fired_TakeOver, fired_Follow, fired_Track,
                             fired_Assign, fired_AssignForwarded, fired_Replicate, fired_Store,
                             fired_SendSnapshot, fired_Extend, fired_InstallSnapshot, fired_Advance,
                             fired_Commit, fired_Relay, fired_Answer, fired_Settle, fired_Attest,
                             publishedRequest, publishedReply, publishedForward,
                             publishedRequestPreVote, publishedPreVote, publishedRequestVote,
                             publishedVote, publishedTimeoutNow, publishedHeartbeat, publishedAlive,
                             publishedAppend, publishedInstall, publishedAppended, publishedProbe,
                             publishedWitness, publishedReadIndex>>

Checkpoint(self) ==  \* RaftService2.mommie:544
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
                        completed, open, server, asked, done, started_Client, calls_submit,
                        fired_Broadcast, term, voted, round, matched, Replica_reserved,
                        Replica_recovered, status, followed, beat, backed, backoff, polled, applied,
                        last, answers, settled, seen, sent, acked, assigned, resumeAt,
                        seeksSuccessor, asking, confirmed, probed, committed, executed,
                        started_Replica, history, calls_read, calls_transfer, fired_Timeout,
                        fired_GrantPreVote, fired_Campaign, fired_GrantVote, fired_Lead,
                        fired_Nominate, fired_TakeOver, fired_Follow, fired_Track, fired_Assign,
                        fired_AssignForwarded, fired_Replicate, fired_Store, fired_SendSnapshot,
                        fired_Extend, fired_InstallSnapshot, fired_Advance, fired_Commit,
                        fired_Compact, fired_Relay, fired_Answer, fired_Settle, fired_Attest,
                        publishedRequest, publishedReply, publishedForward, publishedRequestPreVote,
                        publishedPreVote, publishedRequestVote, publishedVote, publishedTimeoutNow,
                        publishedHeartbeat, publishedAlive, publishedAppend, publishedInstall,
                        publishedAppended, publishedProbe, publishedWitness, publishedReadIndex>>

\* A request that is overdue may not have reached the leader.
Relay(self) ==  \* RaftService2.mommie:553
  /\ started_Replica[self]
  /\ followed[self] # <<>>
  /\ \E c \in C :
       \E q \in SentRequest(self, c) :
         /\ q.client = c
         /\ \E t \in {term[self]} :
              /\ <<c, q, t>> \notin fired_Relay[self]
              /\ q.stamp > settled[self][c]
              /\ q.stamp > last[self][c]
              /\ fired_Relay' = [fired_Relay EXCEPT ![self] = @ \cup {<<c, q, t>>}]
              /\ publishedForward' = publishedForward
                                     \cup {[by |-> self,
                                            to |-> {followed[self][1]},
                                            aud |-> {},
                                            rec |-> [term |-> t, request |-> q]]}
              /\ UNCHANGED <<externs, executeAnswers, Client_reserved, Client_recovered, issued,
                             completed, open, server, asked, done, started_Client, calls_submit,
                             fired_Broadcast, term, voted, round, stored, base, baseTerm, matched,
                             image, Replica_reserved, Replica_recovered, status, followed, beat,
                             backed, backoff, polled, log, applied, last, answers, settled, seen,
                             sent, acked, assigned, resumeAt, seeksSuccessor, asking, confirmed,
                             probed, committed, executed, started_Replica, history, calls_read,
                             calls_transfer, calls_checkpoint, fired_Timeout, fired_GrantPreVote,
                             fired_Campaign, fired_GrantVote, fired_Lead, fired_Nominate,
                             fired_TakeOver, fired_Follow, fired_Track, fired_Assign,
                             fired_AssignForwarded, fired_Replicate, fired_Store,
                             fired_SendSnapshot, fired_Extend, fired_InstallSnapshot, fired_Advance,
                             fired_Commit, fired_Compact, fired_Answer, fired_Settle, fired_Attest,
                             publishedRequest, publishedReply, publishedRequestPreVote,
                             publishedPreVote, publishedRequestVote, publishedVote,
                             publishedTimeoutNow, publishedHeartbeat, publishedAlive,
                             publishedAppend, publishedInstall, publishedAppended, publishedProbe,
                             publishedWitness, publishedReadIndex>>

\* The answer comes from the client table, so any replica that has the request can give it.
Answer(self) ==  \* RaftService2.mommie:561
  /\ started_Replica[self]
  /\ \E c \in C :
       \E q \in SentRequest(self, c) :
         /\ q.client = c
         /\ <<c, q>> \notin fired_Answer[self]
         /\ q.stamp > settled[self][c]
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
         /\ UNCHANGED <<externs, executeAnswers, Client_reserved, Client_recovered, issued,
                        completed, open, server, asked, done, started_Client, calls_submit,
                        fired_Broadcast, term, voted, round, stored, base, baseTerm, matched, image,
                        Replica_reserved, Replica_recovered, status, followed, beat, backed,
                        backoff, polled, log, applied, last, answers, settled, seen, sent, acked,
                        assigned, resumeAt, seeksSuccessor, asking, confirmed, probed, committed,
                        executed, started_Replica, history, calls_read, calls_transfer,
                        calls_checkpoint, fired_Timeout, fired_GrantPreVote, fired_Campaign,
                        fired_GrantVote, fired_Lead, fired_Nominate, fired_TakeOver, fired_Follow,
                        fired_Track, fired_Assign, fired_AssignForwarded, fired_Replicate,
                        fired_Store, fired_SendSnapshot, fired_Extend, fired_InstallSnapshot,
                        fired_Advance, fired_Commit, fired_Compact, fired_Relay, fired_Settle,
                        fired_Attest, publishedRequest, publishedForward, publishedRequestPreVote,
                        publishedPreVote, publishedRequestVote, publishedVote, publishedTimeoutNow,
                        publishedHeartbeat, publishedAlive, publishedAppend, publishedInstall,
                        publishedAppended, publishedProbe, publishedWitness, publishedReadIndex>>

\* A client has one call open, so its request acknowledges the earlier answers.
Settle(self) ==  \* RaftService2.mommie:570
  /\ started_Replica[self]
  /\ \E c \in C :
       \E q \in SentRequest(self, c) :
         /\ q.client = c
         /\ <<c, q>> \notin fired_Settle[self]
         /\ q.stamp - 1 > settled[self][c]
         /\ fired_Settle' = [fired_Settle EXCEPT ![self] = @ \cup {<<c, q>>}]
         /\ settled' = [settled EXCEPT ![self] = (c :> Max({@[c], q.stamp - 1})) @@ @]
         /\ UNCHANGED <<externs, executeAnswers, Client_reserved, Client_recovered, issued,
                        completed, open, server, asked, done, started_Client, calls_submit,
                        fired_Broadcast, term, voted, round, stored, base, baseTerm, matched, image,
                        Replica_reserved, Replica_recovered, status, followed, beat, backed,
                        backoff, polled, log, applied, last, answers, seen, sent, acked, assigned,
                        resumeAt, seeksSuccessor, asking, confirmed, probed, committed, executed,
                        started_Replica, history, calls_read, calls_transfer, calls_checkpoint,
                        fired_Timeout, fired_GrantPreVote, fired_Campaign, fired_GrantVote,
                        fired_Lead, fired_Nominate, fired_TakeOver, fired_Follow, fired_Track,
                        fired_Assign, fired_AssignForwarded, fired_Replicate, fired_Store,
                        fired_SendSnapshot, fired_Extend, fired_InstallSnapshot, fired_Advance,
                        fired_Commit, fired_Compact, fired_Relay, fired_Answer, fired_Attest,
                        publishedRequest, publishedReply, publishedForward, publishedRequestPreVote,
                        publishedPreVote, publishedRequestVote, publishedVote, publishedTimeoutNow,
                        publishedHeartbeat, publishedAlive, publishedAppend, publishedInstall,
                        publishedAppended, publishedProbe, publishedWitness, publishedReadIndex>>

Ask(self) ==  \* RaftService2.mommie:582
  /\ started_Replica[self]
  /\ calls_read[self] < AtMost_read(self)
  /\ Replica_recovered[self]
  /\ LET asking1 == asking[self] + 1
         taken == asking1 > Replica_reserved[self]
     IN  /\ calls_read' = [calls_read EXCEPT ![self] = @ + 1]
         /\ Replica_reserved' = [Replica_reserved EXCEPT ![self] = IF taken THEN @ + span ELSE @]
         /\ asking' = [asking EXCEPT ![self] = asking1]
         /\ probed' = [probed EXCEPT ![self] = (self :> Max({@[self], asking1})) @@ @]
         /\ publishedProbe' = publishedProbe
                              \cup {[by |-> self, to |-> R, aud |-> {}, rec |-> [n |-> asking1]]}
         /\ UNCHANGED <<externs, executeAnswers, Client_reserved, Client_recovered, issued,
                        completed, open, server, asked, done, started_Client, calls_submit,
                        fired_Broadcast, term, voted, round, stored, base, baseTerm, matched, image,
                        Replica_recovered, status, followed, beat, backed, backoff, polled, log,
                        applied, last, answers, settled, seen, sent, acked, assigned, resumeAt,
                        seeksSuccessor, confirmed, committed, executed, started_Replica, history,
                        calls_transfer, calls_checkpoint, fired_Timeout, fired_GrantPreVote,
                        fired_Campaign, fired_GrantVote, fired_Lead, fired_Nominate, fired_TakeOver,
                        fired_Follow, fired_Track, fired_Assign, fired_AssignForwarded,
                        fired_Replicate, fired_Store, fired_SendSnapshot, fired_Extend,
                        fired_InstallSnapshot, fired_Advance, fired_Commit, fired_Compact,
                        fired_Relay, fired_Answer, fired_Settle, fired_Attest, publishedRequest,
                        publishedReply, publishedForward, publishedRequestPreVote, publishedPreVote,
                        publishedRequestVote, publishedVote, publishedTimeoutNow,
                        publishedHeartbeat, publishedAlive, publishedAppend, publishedInstall,
                        publishedAppended, publishedWitness, publishedReadIndex>>

\* It answers again in each term, and once more as a leader that has committed in its term.
Attest(self) ==  \* RaftService2.mommie:594
  /\ started_Replica[self]
  /\ \E p \in R :
       \E q \in SentProbe(self, p) :
         \E t \in {term[self]} :
           \E leads \in {status[self] = "Leader" /\ termAt(self, applied[self]) = term[self]} :
             /\ <<p, q, t, leads>> \notin fired_Attest[self]
             /\ q.n >= probed[self][p]
             /\ fired_Attest' = [fired_Attest EXCEPT ![self] = @ \cup {<<p, q, t, leads>>}]
             /\ probed' = [probed EXCEPT ![self] = (p :> Max({@[p], q.n})) @@ @]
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
                                           rec |-> [asker |-> p, n |-> q.n, term |-> t]]}
             /\ UNCHANGED <<externs, executeAnswers, Client_reserved, Client_recovered, issued,
                            completed, open, server, asked, done, started_Client, calls_submit,
                            fired_Broadcast, term, voted, round, stored, base, baseTerm, matched,
                            image, Replica_reserved, Replica_recovered, status, followed, beat,
                            backed, backoff, polled, log, applied, last, answers, settled, seen,
                            sent, acked, assigned, resumeAt, seeksSuccessor, asking, confirmed,
                            committed, executed, started_Replica, history, calls_read,
                            calls_transfer, calls_checkpoint, fired_Timeout, fired_GrantPreVote,
                            fired_Campaign, fired_GrantVote, fired_Lead, fired_Nominate,
                            fired_TakeOver, fired_Follow, fired_Track, fired_Assign,
                            fired_AssignForwarded, fired_Replicate, fired_Store, fired_SendSnapshot,
                            fired_Extend, fired_InstallSnapshot, fired_Advance, fired_Commit,
                            fired_Compact, fired_Relay, fired_Answer, fired_Settle,
                            publishedRequest, publishedReply, publishedForward,
                            publishedRequestPreVote, publishedPreVote, publishedRequestVote,
                            publishedVote, publishedTimeoutNow, publishedHeartbeat, publishedAlive,
                            publishedAppend, publishedInstall, publishedAppended, publishedProbe>>

\* A majority was still in the leader's term after the round began, so no later leader had answered a write by then.
Confirm(self) ==  \* RaftService2.mommie:609
  /\ started_Replica[self]
  /\ Replica_recovered[self]
  /\ \E x \in UNION {SentReadIndex(self, by) : by \in R} :
       /\ x.asker = self
       /\ Cardinality({by \in R : x \in SentReadIndex(self, by)}) >= 1
       /\ IsPositive(majority) = TRUE
       /\ LET w == [asker |-> self, n |-> x.n, term |-> x.term]
          IN  /\ Cardinality({by2 \in R : w \in SentWitness(self, by2)}) >= majority
              /\ x.term = term[self]
              /\ x.n > confirmed[self]
              /\ x.n >= asking[self]
              /\ x.index <= Max({applied[self], matched[self]})
       /\ LET commit == x.index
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
                /\ backoff' = [backoff EXCEPT ![self] = IF taken THEN 0 ELSE @]
                /\ applied' = [applied EXCEPT ![self] = IF taken THEN folded.applied ELSE @]
                /\ last' = [last EXCEPT ![self] = IF taken THEN folded.last ELSE @]
                /\ answers' = [answers EXCEPT ![self] = IF taken THEN folded.answers ELSE @]
                /\ confirmed' = [confirmed EXCEPT ![self] = x.n]
                /\ committed' = [committed EXCEPT ![self] = IF taken THEN folded.committed ELSE @]
                /\ executed' = [executed EXCEPT ![self] = IF taken THEN folded.executed ELSE @]
                /\ history' = [history EXCEPT ![self] = IF taken THEN folded.history ELSE @]
                /\ executeAnswers' = (IF taken THEN folded.executeAnswers ELSE executeAnswers)
                /\ UNCHANGED <<externs, Client_reserved, Client_recovered, issued, completed, open,
                               server, asked, done, started_Client, calls_submit, fired_Broadcast,
                               term, voted, round, stored, base, baseTerm, matched, image,
                               Replica_reserved, Replica_recovered, status, followed, beat, backed,
                               polled, log, settled, seen, sent, acked, assigned, resumeAt,
                               seeksSuccessor, asking, probed, started_Replica, calls_read,
                               calls_transfer, calls_checkpoint, fired_Timeout, fired_GrantPreVote,
                               fired_Campaign, fired_GrantVote, fired_Lead, fired_Nominate,
                               fired_TakeOver, fired_Follow, fired_Track, fired_Assign,
                               fired_AssignForwarded, fired_Replicate, fired_Store,
                               fired_SendSnapshot, fired_Extend, fired_InstallSnapshot,
                               fired_Advance, fired_Commit, fired_Compact, fired_Relay,
                               fired_Answer, fired_Settle, fired_Attest, publishedRequest,
                               publishedReply, publishedForward, publishedRequestPreVote,
                               publishedPreVote, publishedRequestVote, publishedVote,
                               publishedTimeoutNow, publishedHeartbeat, publishedAlive,
                               publishedAppend, publishedInstall, publishedAppended, publishedProbe,
                               publishedWitness, publishedReadIndex>>

------------------------------------------------------------------------------
\* The system.

Next ==
  \/ \E self \in C : StartClient(self)
  \/ \E self \in R : StartReplica(self)
  \/ \E self \in C : Submit(self)
  \/ \E self \in C : Broadcast(self)
  \/ \E self \in C : Accept(self)
  \/ \E self \in R : Timeout(self)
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

Spec == Init /\ [][Next]_vars

------------------------------------------------------------------------------
\* Properties.

Agreement ==  \* RaftService2.mommie:624
  \A a \in R, b \in R :
    \A i \in DOMAIN committed[a] \cap DOMAIN committed[b] : committed[a][i] = committed[b][i]

SameState ==  \* RaftService2.mommie:632
  \A a \in R, b \in R : applied[a] = applied[b] => (last[a] = last[b] /\ answers[a] = answers[b])

ExactlyOnce ==  \* RaftService2.mommie:634
  \A a \in R, b \in R :
    \A i \in DOMAIN executed[a], j \in DOMAIN executed[b] : executed[a][i] = executed[b][j] => i = j

Validity ==  \* RaftService2.mommie:637
  \A r \in R :
    \A i \in DOMAIN executed[r] : LET q == executed[r][i] IN asked[q.client][q.stamp] = q.op

\* What a client is told is the result of executing its own call. The proof file has the claims about order.
Earned ==  \* RaftService2.mommie:1071
  \A c \in C :
    \A d \in done[c] :
      \E r \in R :
        \E i \in DOMAIN executed[r] :
          LET q == executed[r][i]
          IN  /\ q.client = c
              /\ q.op = d[1]
              /\ last[r][c] = q.stamp => Get(answers[r], c, d[2]) = d[2]

==============================================================================
