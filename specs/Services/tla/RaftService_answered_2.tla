----------------------- MODULE RaftService_answered_2 ------------------------
\* Generated from RaftService.mommie. The state space is that of docs/semantics.md.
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
  publishedAppended         \* the Appended statements of honest issuers

vars ==
  <<externs, executeAnswers, issued, completed, open, asked, calls_submit, term, status, voted,
    beat, round, polled, log, base, baseTerm, applied, matched, last, answers, settled, seen, sent,
    acked, committed, executed, history, fired_Timeout, fired_GrantPreVote, fired_Campaign,
    fired_GrantVote, fired_Lead, fired_Follow, fired_Track, fired_Assign, fired_Replicate,
    fired_SendSnapshot, fired_Extend, fired_InstallSnapshot, fired_Advance, fired_Commit,
    fired_Answer, fired_Settle, publishedRequest, publishedReply, publishedRequestPreVote,
    publishedPreVote, publishedRequestVote, publishedVote, publishedHeartbeat, publishedAlive,
    publishedAppend, publishedInstall, publishedAppended>>

------------------------------------------------------------------------------
\* Values.

\* m[x], or y if x is no key of m. y is evaluated in both cases.
Get(m, x, y) == (m @@ (x :> y))[x]

Max(S) == CHOOSE x \in S : \A y \in S : x >= y

Min(S) == CHOOSE x \in S : \A y \in S : x <= y

\* A quorum has at least one member.
IsPositive(n2) == n2 > 0 \/ Assert(FALSE, <<"a quorum of this many issuers", n2>>)

\* The elements of S with m <= index < n, counting from 0.
Slice(S, m, n2) == SubSeq(S, IF m < 0 THEN 1 ELSE m + 1, IF n2 > Len(S) THEN Len(S) ELSE n2)

\* x, after S has been evaluated: an undefined part of S is an error even if x does not use it.
Strict(S, x) == IF S = S THEN x ELSE x

majority == (Cardinality(R) \div 2) + 1  \* RaftService.mommie:60

ASSUME batch >= 1 /\ window >= 1 /\ keep >= 0 /\ backlog >= 0 /\ patience >= 0  \* RaftService.mommie:21

------------------------------------------------------------------------------
\* What is available, and what is held.

\* The Alive records that i shows to n as one of its verifiers.
SentAlive(n2, i2) == {stm.rec : stm \in {stm \in publishedAlive : stm.by = i2 /\ n2 \in stm.to}}

\* The Append records that i shows to n as one of its verifiers.
SentAppend(n2, i2) == {stm.rec : stm \in {stm \in publishedAppend : stm.by = i2 /\ n2 \in stm.to}}

\* The Appended records that i shows to n as one of its verifiers.
SentAppended(n2, i2) ==
  {stm.rec : stm \in {stm \in publishedAppended : stm.by = i2 /\ n2 \in stm.to}}

\* The Heartbeat records that i shows to n as one of its verifiers.
SentHeartbeat(n2, i2) ==
  {stm.rec : stm \in {stm \in publishedHeartbeat : stm.by = i2 /\ n2 \in stm.to}}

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

------------------------------------------------------------------------------
\* NODE Client

\* Every replica gets the request, so a new leader needs no retransmission.
Submit(self) ==  \* RaftService.mommie:71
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
           /\ UNCHANGED <<externs, executeAnswers, completed, term, status, voted, beat, round,
                          polled, log, base, baseTerm, applied, matched, last, answers, settled,
                          seen, sent, acked, committed, executed, history, fired_Timeout,
                          fired_GrantPreVote, fired_Campaign, fired_GrantVote, fired_Lead,
                          fired_Follow, fired_Track, fired_Assign, fired_Replicate,
                          fired_SendSnapshot, fired_Extend, fired_InstallSnapshot, fired_Advance,
                          fired_Commit, fired_Answer, fired_Settle, publishedReply,
                          publishedRequestPreVote, publishedPreVote, publishedRequestVote,
                          publishedVote, publishedHeartbeat, publishedAlive, publishedAppend,
                          publishedInstall, publishedAppended>>

Accept(self) ==  \* RaftService.mommie:81
  \E r \in UNION {SentReply(self, by) : by \in R} :
    /\ Cardinality({by \in R : r \in SentReply(self, by)}) >= 1
    /\ r.stamp > completed[self]
    /\ r.stamp = issued[self]
    /\ open[self][1] = open[self][1]
    /\ completed' = [completed EXCEPT ![self] = r.stamp]
    /\ open' = [open EXCEPT ![self] = <<>>]
    /\ UNCHANGED <<externs, executeAnswers, issued, asked, calls_submit, term, status, voted, beat,
                   round, polled, log, base, baseTerm, applied, matched, last, answers, settled,
                   seen, sent, acked, committed, executed, history, fired_Timeout,
                   fired_GrantPreVote, fired_Campaign, fired_GrantVote, fired_Lead, fired_Follow,
                   fired_Track, fired_Assign, fired_Replicate, fired_SendSnapshot, fired_Extend,
                   fired_InstallSnapshot, fired_Advance, fired_Commit, fired_Answer, fired_Settle,
                   publishedRequest, publishedReply, publishedRequestPreVote, publishedPreVote,
                   publishedRequestVote, publishedVote, publishedHeartbeat, publishedAlive,
                   publishedAppend, publishedInstall, publishedAppended>>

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
  /\ status[self] # "Leader"
  /\ \E t \in {term[self]} :
       \E n \in {beat[self]} :
         \E k \in {round[self]} :
           /\ <<t, n, k>> \notin fired_Timeout[self]
           /\ t < maxTerm
           /\ LET round1 == round[self] + 1
                  t_2 == term[self] + 1
                  taken2 == t_2 > term[self]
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
                  /\ UNCHANGED <<externs, executeAnswers, issued, completed, open, asked,
                                 calls_submit, polled, log, base, baseTerm, applied, last, answers,
                                 settled, committed, executed, history, fired_GrantPreVote,
                                 fired_Campaign, fired_GrantVote, fired_Lead, fired_Follow,
                                 fired_Track, fired_Assign, fired_Replicate, fired_SendSnapshot,
                                 fired_Extend, fired_InstallSnapshot, fired_Advance, fired_Commit,
                                 fired_Answer, fired_Settle, publishedRequest, publishedReply,
                                 publishedHeartbeat, publishedAlive, publishedAppend,
                                 publishedInstall, publishedAppended>>

\* A replica that has a leader refuses, so one that was cut off cannot depose it.
GrantPreVote(self) ==  \* RaftService.mommie:225
  \E p \in R :
    \E r \in SentRequestPreVote(self, p) :
      /\ <<p, r>> \notin fired_GrantPreVote[self]
      /\ r.round > polled[self][p]
      /\ LET t == r.term
             taken == t > term[self]
             status1 == IF taken THEN "Leaderless" ELSE status[self]
             taken2 ==
               /\ status1 # "Follower"
               /\ status1 # "Leader"
               /\ isUpToDate(self, r.lastIndex, r.lastTerm)
         IN  /\ fired_GrantPreVote' = [fired_GrantPreVote EXCEPT ![self] = @ \cup {<<p, r>>}]
             /\ term' = [term EXCEPT ![self] = IF taken THEN t ELSE @]
             /\ status' = [status EXCEPT ![self] = status1]
             /\ voted' = [voted EXCEPT ![self] = IF taken THEN FALSE ELSE @]
             /\ beat' = [beat EXCEPT ![self] = IF taken THEN 0 ELSE @]
             /\ polled' = [polled EXCEPT ![self] = (p :> r.round) @@ @]
             /\ matched' = [matched EXCEPT ![self] = IF taken THEN applied[self] ELSE @]
             /\ seen' = [seen EXCEPT ![self] = IF taken THEN <<>> ELSE @]
             /\ sent' = [sent EXCEPT ![self] = IF taken THEN <<>> ELSE @]
             /\ acked' = [acked EXCEPT ![self] = IF taken THEN <<>> ELSE @]
             /\ publishedPreVote' = (IF taken2
                                     THEN publishedPreVote
                                          \cup {[by |-> self,
                                                 to |-> {p},
                                                 aud |-> {},
                                                 rec |-> [candidate |-> p, round |-> r.round]]}
                                     ELSE publishedPreVote)
             /\ UNCHANGED <<externs, executeAnswers, issued, completed, open, asked, calls_submit,
                            round, log, base, baseTerm, applied, last, answers, settled, committed,
                            executed, history, fired_Timeout, fired_Campaign, fired_GrantVote,
                            fired_Lead, fired_Follow, fired_Track, fired_Assign, fired_Replicate,
                            fired_SendSnapshot, fired_Extend, fired_InstallSnapshot, fired_Advance,
                            fired_Commit, fired_Answer, fired_Settle, publishedRequest,
                            publishedReply, publishedRequestPreVote, publishedRequestVote,
                            publishedVote, publishedHeartbeat, publishedAlive, publishedAppend,
                            publishedInstall, publishedAppended>>

Campaign(self) ==  \* RaftService.mommie:238
  /\ IsPositive(majority) = TRUE
  /\ \E v \in UNION {SentPreVote(self, by) : by \in R} :
       /\ Cardinality({by \in R : v \in SentPreVote(self, by)}) >= majority
       /\ <<v>> \notin fired_Campaign[self]
       /\ v.round = round[self]
       /\ status[self] = "PreCandidate"
       /\ LET t == term[self] + 1
              taken == t > term[self]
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
              /\ publishedRequestVote' = publishedRequestVote
                                         \cup {[by |-> self,
                                                to |-> R \ {self},
                                                aud |-> {},
                                                rec |-> [term |-> term1,
                                                         lastIndex |-> lastIndex(self),
                                                         lastTerm |-> termAt(self, lastIndex(self))]]}
              /\ publishedVote' = publishedVote
                                  \cup {[by |-> self,
                                         to |-> {self},
                                         aud |-> {},
                                         rec |-> [term |-> term1]]}
              /\ UNCHANGED <<externs, executeAnswers, issued, completed, open, asked, calls_submit,
                             round, polled, log, base, baseTerm, applied, last, answers, settled,
                             committed, executed, history, fired_Timeout, fired_GrantPreVote,
                             fired_GrantVote, fired_Lead, fired_Follow, fired_Track, fired_Assign,
                             fired_Replicate, fired_SendSnapshot, fired_Extend,
                             fired_InstallSnapshot, fired_Advance, fired_Commit, fired_Answer,
                             fired_Settle, publishedRequest, publishedReply,
                             publishedRequestPreVote, publishedPreVote, publishedHeartbeat,
                             publishedAlive, publishedAppend, publishedInstall, publishedAppended>>

GrantVote(self) ==  \* RaftService.mommie:243
  \E p \in R :
    \E r \in SentRequestVote(self, p) :
      /\ <<p, r>> \notin fired_GrantVote[self]
      /\ (r.term > term[self] \/ (r.term = term[self] /\ ~voted[self])) = TRUE
      /\ LET t == r.term
             taken == t > term[self]
             taken2 == isUpToDate(self, r.lastIndex, r.lastTerm)
             term1 == IF taken THEN t ELSE term[self]
         IN  /\ fired_GrantVote' = [fired_GrantVote EXCEPT ![self] = @ \cup {<<p, r>>}]
             /\ term' = [term EXCEPT ![self] = IF taken2 THEN term1 ELSE IF taken THEN t ELSE @]
             /\ status' = [status EXCEPT ![self] = IF taken THEN "Leaderless" ELSE @]
             /\ voted' = [voted EXCEPT ![self] = IF taken2 THEN TRUE ELSE IF taken THEN FALSE ELSE @]
             /\ beat' = [beat EXCEPT ![self] = IF taken THEN 0 ELSE @]
             /\ matched' = [matched EXCEPT ![self] = IF taken THEN applied[self] ELSE @]
             /\ seen' = [seen EXCEPT ![self] = IF taken THEN <<>> ELSE @]
             /\ sent' = [sent EXCEPT ![self] = IF taken THEN <<>> ELSE @]
             /\ acked' = [acked EXCEPT ![self] = IF taken THEN <<>> ELSE @]
             /\ publishedVote' = (IF taken2
                                  THEN publishedVote
                                       \cup {[by |-> self,
                                              to |-> {p},
                                              aud |-> {},
                                              rec |-> [term |-> term1]]}
                                  ELSE publishedVote)
             /\ UNCHANGED <<externs, executeAnswers, issued, completed, open, asked, calls_submit,
                            round, polled, log, base, baseTerm, applied, last, answers, settled,
                            committed, executed, history, fired_Timeout, fired_GrantPreVote,
                            fired_Campaign, fired_Lead, fired_Follow, fired_Track, fired_Assign,
                            fired_Replicate, fired_SendSnapshot, fired_Extend,
                            fired_InstallSnapshot, fired_Advance, fired_Commit, fired_Answer,
                            fired_Settle, publishedRequest, publishedReply, publishedRequestPreVote,
                            publishedPreVote, publishedRequestVote, publishedHeartbeat,
                            publishedAlive, publishedAppend, publishedInstall, publishedAppended>>

Lead(self) ==  \* RaftService.mommie:254
  /\ IsPositive(majority) = TRUE
  /\ \E v \in UNION {SentVote(self, by) : by \in R} :
       /\ Cardinality({by \in R : v \in SentVote(self, by)}) >= majority
       /\ <<v>> \notin fired_Lead[self]
       /\ v.term = term[self]
       /\ status[self] = "Candidate"
       /\ LET beat1 == beat[self] + 1
          IN  /\ fired_Lead' = [fired_Lead EXCEPT ![self] = @ \cup {<<v>>}]
              /\ status' = [status EXCEPT ![self] = "Leader"]
              /\ beat' = [beat EXCEPT ![self] = beat1]
              /\ log' = [log EXCEPT ![self] = Append(@, [term |-> term[self], request |-> <<>>])]
              /\ publishedHeartbeat' = publishedHeartbeat
                                       \cup {[by |-> self,
                                              to |-> R \ {self},
                                              aud |-> {},
                                              rec |-> [term |-> term[self],
                                                       n |-> beat1,
                                                       commit |-> applied[self]]]}
              /\ UNCHANGED <<externs, executeAnswers, issued, completed, open, asked, calls_submit,
                             term, voted, round, polled, base, baseTerm, applied, matched, last,
                             answers, settled, seen, sent, acked, committed, executed, history,
                             fired_Timeout, fired_GrantPreVote, fired_Campaign, fired_GrantVote,
                             fired_Follow, fired_Track, fired_Assign, fired_Replicate,
                             fired_SendSnapshot, fired_Extend, fired_InstallSnapshot, fired_Advance,
                             fired_Commit, fired_Answer, fired_Settle, publishedRequest,
                             publishedReply, publishedRequestPreVote, publishedPreVote,
                             publishedRequestVote, publishedVote, publishedAlive, publishedAppend,
                             publishedInstall, publishedAppended>>

\* A leader that no majority answers steps down, so that its remaining followers may elect another.
Tick(self) ==  \* RaftService.mommie:266
  /\ status[self] = "Leader"
  /\ beat[self] < maxBeat
  /\ LET taken == 1 + Cardinality({f \in R \ {self} : heardWithin(self, f, patience)}) >= majority
         beat1 == beat[self] + 1
     IN  /\ status' = [status EXCEPT ![self] = IF taken THEN @ ELSE "Leaderless"]
         /\ beat' = [beat EXCEPT ![self] = IF taken THEN beat1 ELSE @]
         /\ publishedHeartbeat' = (IF taken
                                   THEN publishedHeartbeat
                                        \cup {[by |-> self,
                                               to |-> R \ {self},
                                               aud |-> {},
                                               rec |-> [term |-> term[self],
                                                        n |-> beat1,
                                                        commit |-> applied[self]]]}
                                   ELSE publishedHeartbeat)
         /\ UNCHANGED <<externs, executeAnswers, issued, completed, open, asked, calls_submit, term,
                        voted, round, polled, log, base, baseTerm, applied, matched, last, answers,
                        settled, seen, sent, acked, committed, executed, history, fired_Timeout,
                        fired_GrantPreVote, fired_Campaign, fired_GrantVote, fired_Lead,
                        fired_Follow, fired_Track, fired_Assign, fired_Replicate,
                        fired_SendSnapshot, fired_Extend, fired_InstallSnapshot, fired_Advance,
                        fired_Commit, fired_Answer, fired_Settle, publishedRequest, publishedReply,
                        publishedRequestPreVote, publishedPreVote, publishedRequestVote,
                        publishedVote, publishedAlive, publishedAppend, publishedInstall,
                        publishedAppended>>

Follow(self) ==  \* RaftService.mommie:275
  \E l \in R :
    \E h \in SentHeartbeat(self, l) :
      /\ <<l, h>> \notin fired_Follow[self]
      /\ (h.term > term[self] \/ (h.term = term[self] /\ h.n > beat[self])) = TRUE
      /\ LET t == h.term
             taken == t > term[self]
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
                   /\ executed' = [executed EXCEPT ![self] = IF taken2 THEN folded.executed ELSE @]
                   /\ history' = [history EXCEPT ![self] = IF taken2 THEN folded.history ELSE @]
                   /\ publishedAlive' = publishedAlive
                                        \cup {[by |-> self,
                                               to |-> {l},
                                               aud |-> {},
                                               rec |-> [term |-> term1,
                                                        n |-> beat13,
                                                        matched |-> matched1]]}
                   /\ executeAnswers' = (IF taken2 THEN folded.executeAnswers ELSE executeAnswers)
                   /\ UNCHANGED <<externs, issued, completed, open, asked, calls_submit, round,
                                  polled, settled, fired_Timeout, fired_GrantPreVote,
                                  fired_Campaign, fired_GrantVote, fired_Lead, fired_Track,
                                  fired_Assign, fired_Replicate, fired_SendSnapshot, fired_Extend,
                                  fired_InstallSnapshot, fired_Advance, fired_Commit, fired_Answer,
                                  fired_Settle, publishedRequest, publishedReply,
                                  publishedRequestPreVote, publishedPreVote, publishedRequestVote,
                                  publishedVote, publishedHeartbeat, publishedAppend,
                                  publishedInstall, publishedAppended>>

\* The first answer of a term tells the leader where to start.
Track(self) ==  \* RaftService.mommie:290
  /\ status[self] = "Leader"
  /\ \E f \in R :
       \E a \in SentAlive(self, f) :
         /\ <<f, a>> \notin fired_Track[self]
         /\ a.term = term[self]
         /\ a.n > Get(seen[self], f, 0)
         /\ LET taken == f \notin DOMAIN sent[self]
            IN  /\ fired_Track' = [fired_Track EXCEPT ![self] = @ \cup {<<f, a>>}]
                /\ seen' = [seen EXCEPT ![self] = (f :> a.n) @@ @]
                /\ sent' = [sent EXCEPT ![self] = IF taken THEN (f :> a.matched) @@ @ ELSE @]
                /\ acked' = [acked EXCEPT ![self] = IF taken
                                                    THEN (f :> Max({Get(@, f, 0), a.matched})) @@ @
                                                    ELSE @]
                /\ UNCHANGED <<externs, executeAnswers, issued, completed, open, asked,
                               calls_submit, term, status, voted, beat, round, polled, log, base,
                               baseTerm, applied, matched, last, answers, settled, committed,
                               executed, history, fired_Timeout, fired_GrantPreVote, fired_Campaign,
                               fired_GrantVote, fired_Lead, fired_Follow, fired_Assign,
                               fired_Replicate, fired_SendSnapshot, fired_Extend,
                               fired_InstallSnapshot, fired_Advance, fired_Commit, fired_Answer,
                               fired_Settle, publishedRequest, publishedReply,
                               publishedRequestPreVote, publishedPreVote, publishedRequestVote,
                               publishedVote, publishedHeartbeat, publishedAlive, publishedAppend,
                               publishedInstall, publishedAppended>>

\* A request that an earlier leader has appended too is executed once: the client table skips the second entry.
Assign(self) ==  \* RaftService.mommie:305
  /\ status[self] = "Leader"
  /\ \E c \in C :
       \E q \in SentRequest(self, c) :
         /\ q.client = c
         /\ \E t \in {term[self]} :
              /\ <<c, q, t>> \notin fired_Assign[self]
              /\ q.stamp > settled[self][c]
              /\ q.stamp > last[self][c]
              /\ fired_Assign' = [fired_Assign EXCEPT ![self] = @ \cup {<<c, q, t>>}]
              /\ log' = [log EXCEPT ![self] = Append(@, [term |-> t, request |-> <<q>>])]
              /\ UNCHANGED <<externs, executeAnswers, issued, completed, open, asked, calls_submit,
                             term, status, voted, beat, round, polled, base, baseTerm, applied,
                             matched, last, answers, settled, seen, sent, acked, committed,
                             executed, history, fired_Timeout, fired_GrantPreVote, fired_Campaign,
                             fired_GrantVote, fired_Lead, fired_Follow, fired_Track,
                             fired_Replicate, fired_SendSnapshot, fired_Extend,
                             fired_InstallSnapshot, fired_Advance, fired_Commit, fired_Answer,
                             fired_Settle, publishedRequest, publishedReply,
                             publishedRequestPreVote, publishedPreVote, publishedRequestVote,
                             publishedVote, publishedHeartbeat, publishedAlive, publishedAppend,
                             publishedInstall, publishedAppended>>

\* While an Append is unacknowledged, only full batches follow it.
Replicate(self) ==  \* RaftService.mommie:312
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
                  /\ UNCHANGED <<externs, executeAnswers, issued, completed, open, asked,
                                 calls_submit, term, status, voted, beat, round, polled, log, base,
                                 baseTerm, applied, matched, last, answers, settled, seen, acked,
                                 committed, executed, history, fired_Timeout, fired_GrantPreVote,
                                 fired_Campaign, fired_GrantVote, fired_Lead, fired_Follow,
                                 fired_Track, fired_Assign, fired_SendSnapshot, fired_Extend,
                                 fired_InstallSnapshot, fired_Advance, fired_Commit, fired_Answer,
                                 fired_Settle, publishedRequest, publishedReply,
                                 publishedRequestPreVote, publishedPreVote, publishedRequestVote,
                                 publishedVote, publishedHeartbeat, publishedAlive,
                                 publishedInstall, publishedAppended>>

SendSnapshot(self) ==  \* RaftService.mommie:326
  /\ status[self] = "Leader"
  /\ \E t \in {term[self]} :
       \E f \in DOMAIN sent[self] :
         \E b \in {base[self]} :
           /\ <<t, f, b>> \notin fired_SendSnapshot[self]
           /\ sent[self][f] < b
           /\ heardWithin(self, f, patience) = TRUE
           /\ fired_SendSnapshot' = [fired_SendSnapshot EXCEPT ![self] = @ \cup {<<t, f, b>>}]
           /\ sent' = [sent EXCEPT ![self] = (f :> applied[self]) @@ @]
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
           /\ UNCHANGED <<externs, executeAnswers, issued, completed, open, asked, calls_submit,
                          term, status, voted, beat, round, polled, log, base, baseTerm, applied,
                          matched, last, answers, settled, seen, acked, committed, executed,
                          history, fired_Timeout, fired_GrantPreVote, fired_Campaign,
                          fired_GrantVote, fired_Lead, fired_Follow, fired_Track, fired_Assign,
                          fired_Replicate, fired_Extend, fired_InstallSnapshot, fired_Advance,
                          fired_Commit, fired_Answer, fired_Settle, publishedRequest,
                          publishedReply, publishedRequestPreVote, publishedPreVote,
                          publishedRequestVote, publishedVote, publishedHeartbeat, publishedAlive,
                          publishedAppend, publishedAppended>>

\* Appends apply in order, which replaces the consistency check. Only a conflict removes entries.
Extend(self) ==  \* RaftService.mommie:339
  \E l \in R :
    \E a \in SentAppend(self, l) :
      /\ <<l, a>> \notin fired_Extend[self]
      /\ a.term = term[self]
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
                      LET applied14 == folded.applied
                          needed ==
                            Min({applied14}
                                \cup {sent[self][f]
                                        : f \in {f \in DOMAIN sent[self] :
                                                   heardWithin(self, f, 4 * patience)}})
                          cut == Max({needed, applied14 - backlog}) - keep
                          taken7 == cut > base[self] + keep
                          leader == l
                      IN  /\ fired_Extend' = [fired_Extend EXCEPT ![self] = @ \cup {<<l, a>>}]
                          /\ log' = [log EXCEPT ![self] = IF taken2
                                                          THEN IF taken7
                                                               THEN Slice(log1,
                                                                          cut - base[self],
                                                                          Len(log1))
                                                               ELSE log1
                                                          ELSE IF taken
                                                               THEN Slice(@, 0, a.prev - base[self])
                                                                    \o a.entries
                                                               ELSE @]
                          /\ base' = [base EXCEPT ![self] = IF taken2
                                                            THEN IF taken7 THEN Max({@, cut}) ELSE @
                                                            ELSE @]
                          /\ baseTerm' = [baseTerm EXCEPT ![self] = IF taken2
                                                                    THEN IF taken7
                                                                         THEN IF cut = base[self]
                                                                              THEN @
                                                                              ELSE log1[cut
                                                                                        - base[self]].term
                                                                         ELSE @
                                                                    ELSE @]
                          /\ applied' = [applied EXCEPT ![self] = IF taken2 THEN applied14 ELSE @]
                          /\ matched' = [matched EXCEPT ![self] = matched1]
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
                          /\ publishedAppended' = publishedAppended
                                                  \cup {[by |-> self,
                                                         to |-> {leader},
                                                         aud |-> {},
                                                         rec |-> [term |-> term[self],
                                                                  index |-> matched1]]}
                          /\ executeAnswers' = (IF taken2
                                                THEN folded.executeAnswers
                                                ELSE executeAnswers)
                          /\ UNCHANGED <<externs, issued, completed, open, asked, calls_submit,
                                         term, status, voted, beat, round, polled, settled, seen,
                                         sent, acked, fired_Timeout, fired_GrantPreVote,
                                         fired_Campaign, fired_GrantVote, fired_Lead, fired_Follow,
                                         fired_Track, fired_Assign, fired_Replicate,
                                         fired_SendSnapshot, fired_InstallSnapshot, fired_Advance,
                                         fired_Commit, fired_Answer, fired_Settle, publishedRequest,
                                         publishedReply, publishedRequestPreVote, publishedPreVote,
                                         publishedRequestVote, publishedVote, publishedHeartbeat,
                                         publishedAlive, publishedAppend, publishedInstall>>

InstallSnapshot(self) ==  \* RaftService.mommie:349
  \E l \in R :
    \E s \in SentInstall(self, l) :
      /\ <<l, s>> \notin fired_InstallSnapshot[self]
      /\ s.term = term[self]
      /\ s.index > matched[self]
      /\ LET leader == l
             matched1 == s.index
         IN  /\ fired_InstallSnapshot' = [fired_InstallSnapshot EXCEPT ![self] = @ \cup {<<l, s>>}]
             /\ log' = [log EXCEPT ![self] = IF has(self, s.index, s.lastTerm)
                                             THEN Slice(@, s.index - base[self], Len(@))
                                             ELSE <<>>]
             /\ base' = [base EXCEPT ![self] = Max({@, s.index})]
             /\ baseTerm' = [baseTerm EXCEPT ![self] = s.lastTerm]
             /\ applied' = [applied EXCEPT ![self] = Max({@, s.index})]
             /\ matched' = [matched EXCEPT ![self] = matched1]
             /\ last' = [last EXCEPT ![self] = [c \in C |-> Max({@[c], s.last[c]})] @@ <<>>]
             /\ answers' = [answers EXCEPT ![self] = s.answers]
             /\ history' = [history EXCEPT ![self] = restore(s.app)]
             /\ publishedAppended' = publishedAppended
                                     \cup {[by |-> self,
                                            to |-> {leader},
                                            aud |-> {},
                                            rec |-> [term |-> term[self], index |-> matched1]]}
             /\ UNCHANGED <<externs, executeAnswers, issued, completed, open, asked, calls_submit,
                            term, status, voted, beat, round, polled, settled, seen, sent, acked,
                            committed, executed, fired_Timeout, fired_GrantPreVote, fired_Campaign,
                            fired_GrantVote, fired_Lead, fired_Follow, fired_Track, fired_Assign,
                            fired_Replicate, fired_SendSnapshot, fired_Extend, fired_Advance,
                            fired_Commit, fired_Answer, fired_Settle, publishedRequest,
                            publishedReply, publishedRequestPreVote, publishedPreVote,
                            publishedRequestVote, publishedVote, publishedHeartbeat, publishedAlive,
                            publishedAppend, publishedInstall>>

Advance(self) ==  \* RaftService.mommie:364
  \E f \in R :
    \E a \in SentAppended(self, f) :
      /\ <<f, a>> \notin fired_Advance[self]
      /\ a.term = term[self]
      /\ a.index > Get(acked[self], f, 0)
      /\ fired_Advance' = [fired_Advance EXCEPT ![self] = @ \cup {<<f, a>>}]
      /\ acked' = [acked EXCEPT ![self] = (f :> a.index) @@ @]
      /\ UNCHANGED <<externs, executeAnswers, issued, completed, open, asked, calls_submit, term,
                     status, voted, beat, round, polled, log, base, baseTerm, applied, matched,
                     last, answers, settled, seen, sent, committed, executed, history,
                     fired_Timeout, fired_GrantPreVote, fired_Campaign, fired_GrantVote, fired_Lead,
                     fired_Follow, fired_Track, fired_Assign, fired_Replicate, fired_SendSnapshot,
                     fired_Extend, fired_InstallSnapshot, fired_Commit, fired_Answer, fired_Settle,
                     publishedRequest, publishedReply, publishedRequestPreVote, publishedPreVote,
                     publishedRequestVote, publishedVote, publishedHeartbeat, publishedAlive,
                     publishedAppend, publishedInstall, publishedAppended>>

\* An entry of an earlier term is committed with one of this term, never by counting its own replicas.
Commit(self) ==  \* RaftService.mommie:375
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
                    /\ UNCHANGED <<externs, issued, completed, open, asked, calls_submit, term,
                                   status, voted, beat, round, polled, matched, settled, seen, sent,
                                   acked, fired_Timeout, fired_GrantPreVote, fired_Campaign,
                                   fired_GrantVote, fired_Lead, fired_Follow, fired_Track,
                                   fired_Assign, fired_Replicate, fired_SendSnapshot, fired_Extend,
                                   fired_InstallSnapshot, fired_Advance, fired_Answer, fired_Settle,
                                   publishedRequest, publishedReply, publishedRequestPreVote,
                                   publishedPreVote, publishedRequestVote, publishedVote,
                                   publishedHeartbeat, publishedAlive, publishedAppend,
                                   publishedInstall, publishedAppended>>

\* The answer comes from the client table, so a new leader also answers what an earlier one has executed.
Answer(self) ==  \* RaftService.mommie:383
  /\ status[self] = "Leader"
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
         /\ UNCHANGED <<externs, executeAnswers, issued, completed, open, asked, calls_submit, term,
                        status, voted, beat, round, polled, log, base, baseTerm, applied, matched,
                        last, answers, settled, seen, sent, acked, committed, executed, history,
                        fired_Timeout, fired_GrantPreVote, fired_Campaign, fired_GrantVote,
                        fired_Lead, fired_Follow, fired_Track, fired_Assign, fired_Replicate,
                        fired_SendSnapshot, fired_Extend, fired_InstallSnapshot, fired_Advance,
                        fired_Commit, fired_Settle, publishedRequest, publishedRequestPreVote,
                        publishedPreVote, publishedRequestVote, publishedVote, publishedHeartbeat,
                        publishedAlive, publishedAppend, publishedInstall, publishedAppended>>

\* A client has one call open, so its request acknowledges the earlier answers.
Settle(self) ==  \* RaftService.mommie:389
  \E c \in C :
    \E q \in SentRequest(self, c) :
      /\ q.client = c
      /\ <<c, q>> \notin fired_Settle[self]
      /\ q.stamp - 1 > settled[self][c]
      /\ fired_Settle' = [fired_Settle EXCEPT ![self] = @ \cup {<<c, q>>}]
      /\ settled' = [settled EXCEPT ![self] = (c :> Max({@[c], q.stamp - 1})) @@ @]
      /\ UNCHANGED <<externs, executeAnswers, issued, completed, open, asked, calls_submit, term,
                     status, voted, beat, round, polled, log, base, baseTerm, applied, matched,
                     last, answers, seen, sent, acked, committed, executed, history, fired_Timeout,
                     fired_GrantPreVote, fired_Campaign, fired_GrantVote, fired_Lead, fired_Follow,
                     fired_Track, fired_Assign, fired_Replicate, fired_SendSnapshot, fired_Extend,
                     fired_InstallSnapshot, fired_Advance, fired_Commit, fired_Answer,
                     publishedRequest, publishedReply, publishedRequestPreVote, publishedPreVote,
                     publishedRequestVote, publishedVote, publishedHeartbeat, publishedAlive,
                     publishedAppend, publishedInstall, publishedAppended>>

------------------------------------------------------------------------------
\* The system.

Next ==
  \/ \E self \in C : Submit(self)
  \/ \E self \in C : Accept(self)
  \/ \E self \in R : Timeout(self)
  \/ \E self \in R : GrantPreVote(self)
  \/ \E self \in R : Campaign(self)
  \/ \E self \in R : GrantVote(self)
  \/ \E self \in R : Lead(self)
  \/ \E self \in R : Tick(self)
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

Spec == Init /\ [][Next]_vars

==============================================================================
