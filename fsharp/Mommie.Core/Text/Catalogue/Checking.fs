/// Diagnostics of MOM4xxx: checking MODELs.
module internal Mommie.Core.Text.CheckingEntries

open Mommie.Core.Text
open Mommie.Core.Text.CatalogueEntry

/// In the order of their codes.
let entries: CatalogueEntry list =
    [
        entry
            "MOM4001"
            "circular dependency in a trigger"
            "WHEN, ANDWHEN and FOR clauses are matched in dependency order, but each of these needs a name that \
             another binds. Move one condition to `WHERE`. The same goes for a pattern that needs its own issuer set in \
             its auditor slot or in an UNTIL, and for an UNTIL that needs an EXTERN's result to be chosen."
            "WHEN [q IN s.of >= 2, ME, NOONE] Vote v\nANDWHEN [p IN v.group == 1, ME, NOONE] Start s"
            "language.md, Statements and the pool"
        entry
            "MOM4002"
            "ASSUME is false"
            "The MODEL's constants violate an `ASSUME`, so it is not checked."
            "ASSUME COUNT(R) == 3 * f + 1;   MODEL m { R = {r1, r2, r3};  f = 1; }"
            "language.md, Declarations"
        entry
            "MOM4003"
            "undefined expression in a MODEL"
            "A constant, ASSUME, bound or initializer cannot be evaluated, so the MODEL is not checked. Causes \
             include a missing map key, `CHOOSE` without exactly one match, 64-bit overflow and a negative `AT MOST`."
            "MODEL m { owner = MAP{0: p1};  first = owner[1]; }"
            "internals/semantics.md, Steps of the reduced machine"
        entry
            "MOM4004"
            "FAULTY violates FAULTS"
            "The principals in `FAULTY` must fit the `FAULTS` clauses: Byzantine ones within `AT MOST`, and the rest \
             within a `CRASH` clause."
            "FAULTS { R BYZANTINE AT MOST 1; }   MODEL m { R = {r1, r2, r3, r4};  FAULTY = {r1, r2}; }"
            "language.md, Declarations"
        entry
            "MOM4005"
            "undecided temporal property"
            "The liveness search was incomplete (state limit, BOUND, undefined expression or simulation), or its \
             counterexample may break a delivery guarantee of CITING or RETIRE that the search does not model. The \
             MODEL is undecided; its invariants are still checked."
            "PROPERTY Answered : asked LEADSTO answered   MODEL m { CHECK Answered; BOUND n < 2; }"
            "internals/semantics.md"
        entry
            "MOM4006"
            "MODEL checks no property"
            "Without an INVARIANT or PROPERTY, the search finds only evaluation errors and failed ASSERTs. Such a \
             MODEL does not pass."
            "PROGRAM P   ROLE T S;   NODE T IN S { }   MODEL m { S = {a}; }"
            "language.md, Declarations"
        entry
            "MOM4007"
            "transition never fired"
            "The transition is disabled in every reachable state. Either the MODEL is too small, or the trigger is \
             impossible and the invariants may hold for the wrong reason."
            "TRANSITION T WHEN [R >= 4, ME, NOONE] Reply r @@{ @@}   MODEL m { R = {r1, r2, r3}; }"
            "internals/semantics.md"
        entry
            "MOM4008"
            "invariant violated"
            "The invariant is false in a reachable state. The report shows the false conjunct, its values and a \
             shortest counterexample."
            "INVARIANT Agreement : FORALL a IN A, b IN A : a.decided == b.decided"
            "model-checking.md"
        entry
            "MOM4009"
            "evaluation error in a reachable state"
            "An undefined expression is a violation, reported with a counterexample. Causes: `CHOOSE` without exactly \
             one match, a missing map key, `VALUE(NIL)`, `MIN({})`, a Byzantine node's variable, an empty quorum, \
             64-bit overflow or an order-dependent `FOREACH`."
            "Value v <- VALUE(proposed);      // proposed is NIL until Propose has fired"
            "internals/semantics.md, Steps of the reduced machine"
        entry
            "MOM4010"
            "ASSERT failed"
            "A false `ASSERT` is a violation. The counterexample ends at the failing firing."
            "ASSERT executeSeqNo < nextSeqNo;"
            "language.md, Transitions"
        entry
            "MOM4011"
            "universe too large to enumerate"
            "There are too many possible Byzantine statements, inputs, EXTERN results or statement sets for one \
             firing. Lower `DEPTH` or `SEQ AT MOST`, narrow `INT`, or use fewer principals. `LIES` helps if it fixes a \
             field, or limits the size of a set whose possible members are few enough to list."
            "RECORD Vote { SET<Cert> prepared; }   MODEL m { LIES Vote v {{ WHERE COUNT(v.prepared) <= 1; }} }"
            "model-checking.md"
        entry
            "MOM4012"
            "MODEL is undecided"
            "The search stopped early, was a simulation, or met something the embedded checker cannot decide (exit \
             code 3). Raise the limit, shrink the MODEL or run `mommie tlc`."
            "mommie verify --max-states 10 Program.mommie"
            "model-checking.md"
        entry
            "MOM4013"
            "unchecked claim"
            "No MODEL checks this claim, so the program is undecided. Name the claim after CHECK, or state that it is \
             checked elsewhere with `EXPECT UNCHECKED`. As a remark, this code marks the claims of a proof file, conditional \
             proofs, and in SARIF and MSBuild output a MODEL that `--set` has changed."
            "PROPERTY Answered : c.stamp == 1 LEADSTO c.accepted != {}\nMODEL small { ... CHECK Agreement; }"
            "model-checking.md, Gaps"
        entry
            "MOM4014"
            "temporal property violated"
            "The counterexample is a fair run: a prefix, then a cycle that repeats forever. An empty cycle means that \
             nothing more has to happen. The report explains each possible step never taken: an input or duration is \
             not FAIR, or delivery is not guaranteed."
            "PROPERTY Answered : FORALL c IN HONEST(C) : c.asked LEADSTO c.answered"
            "internals/semantics.md, Liveness"
        entry
            "MOM4015"
            "record has too many fields"
            "The checker supports Byzantine statements and quorums for records of up to 64 fields, so the MODEL is \
             not checked. Move some fields into a nested record."
            "RECORD Vote { Bool b0; Bool b1; ... Bool b64; }"
            "internals/semantics.md"
        entry
            "MOM4016"
            "property holds vacuously"
            "In this MODEL, the `p` of `p => q` or `p LEADSTO q` is never true, or a FORALL's range is always empty. \
             That part of the property tests nothing. A temporal `p` must be true of some fair run. If no MODEL \
             exercises it, the program is undecided unless `EXPECT VACUOUS` states this."
            "INVARIANT Done : FORALL n IN N : n.x == 2 => n.done   (x never gets to 2 in the MODEL)"
            "language.md, Properties"
        entry
            "MOM4017"
            "quorum larger than its set"
            "The trigger needs more issuers than this MODEL has, so the transition never fires."
            "WHEN [C >= 2, ME, NOONE] Vote v   MODEL m { C = {c1}; }"
            "language.md, Statements and the pool"
        entry
            "MOM4018"
            "transition may unintentionally fire only once"
            "A transition fires once for each combination of the values that its trigger names: arguments, records, single \
             issuers and FOR variables. This rule is called refraction. It can hide a bug, since a MODEL may hold only \
             because a node cannot repeat a step. The warning appears when a second firing would have changed something: \
             for another record, issuer or state, or after the trigger has been false and is true again. Name what differs \
             in the trigger. For a timer that repeats, write EVERY instead of AFTER, and for a retry, number the attempts. \
             If once is what you mean, say so with a flag that the body sets and nothing clears."
            "TRANSITION Take WHEN [_, ME, NOONE] Vote v @@{ count <- count + 1; @@}   (equal votes of two nodes count once)"
            "language.md, Transitions"
        entry
            "MOM4019"
            "not covered by any MODEL"
            "No MODEL fires this transition, so its effects are unchecked, and the program is undecided. Correct its trigger, \
             widen a MODEL, or state that it should never fire with `EXPECT UNFIRED`."
            "TRANSITION Alarm WHERE balance < 0 @@{ EMIT overdrawn(); @@}"
            "model-checking.md, Gaps"
        entry
            "MOM4020"
            "durations are not ordered"
            "A MODEL has no clock, so AFTER delays expire in any order, whatever their deployed lengths. This \
             counterexample depends on that. If order matters, as with leases, publish a statement when the shorter \
             delay expires and require it in the longer one's transition."
            "TRANSITION Over FOR Bool h IN { holds } WHERE h AFTER lease @@{ holds <- FALSE; @@}"
            "language.md, Transitions"
        entry
            "MOM4021"
            "LIES admits no record"
            "No record in the MODEL's universe satisfies this LIES, or one of the record's fields has no possible \
             value. Byzantine nodes can then only repeat what honest nodes published. The usual causes are an integer \
             outside INT, and a String field in a program without string literals. To rule out one record type on \
             purpose, write `WHERE FALSE;`."
            "MODEL m { INT 0 .. 1;  LIES Vote v {{ term == 2; }} }"
            "model-checking.md, Vacuity"
        entry
            "MOM4022"
            "cross-check found a bug in the checker"
            "The MODEL held with the reductions on, but `--cross-check` found a violation with some of them off. \
             Reductions must not change a verdict, so please report the program. Until the bug is fixed, check it \
             with the `--no-reduce` options that the message gives."
            "mommie verify --cross-check Program.mommie"
            "model-checking.md, Cross-checking"
        entry
            "MOM4023"
            "KNOWN needs a retired statement"
            "In some reachable state, a guard holds only because a KNOWN finds a statement that its node has retired. \
             A running node has dropped that statement, so the transition may never fire. Invariants are unaffected."
            "RETIRE [_, _, _] Permit;   and later   WHERE KNOWN [s, ME, NOONE] Permit"
            "internals/semantics.md, The RETIRE check"
        entry
            "MOM4024"
            "REACHABLE is not reached"
            "The search was exhaustive, and no state of the MODEL satisfies the condition. The MODEL may be too small \
             to do what it is meant to, so that its invariants hold vacuously."
            "REACHABLE Decided : EXISTS l IN L : l.chosen != NIL   with   INPUT propose AT MOST 0;"
            "model-checking.md, Reachability"
        entry
            "MOM4025"
            "REACHABLE is reached, or SCENARIO is matched"
            "The trace is a witness: its last state satisfies the condition, or it matches the scenario."
            "mommie verify P.mommie --trace traces"
            "model-checking.md, Reachability"
        entry
            "MOM4026"
            "REACHABLE is undecided"
            "No state that was searched satisfies the condition, but the search was incomplete."
            "mommie verify P.mommie --max-states 10"
            "model-checking.md, Reachability"
        entry
            "MOM4027"
            "an EXTERN repeats its results after a restart"
            "A stateful EXTERN is a function of its node's calls so far, and a restart empties that history. The same \
             calls then get the same results, so a choice or a nonce is the same in every incarnation. Take it \
             from an INPUT, with a BOUND against repeats, or count the incarnations in a STABLE variable. FOR is no source of randomness: the checker \
             tries every value, but a real node takes the first."
            "EXTERN Int nonce();   with   FAULTS { R RESTART; }"
            "language.md, Restarts"
        entry
            "MOM4028"
            "a retry sends nothing"
            "Publishing is idempotent, and a receiver fires once for a statement. A retry of the same statement \
             therefore has no effect, and the MODEL misses what a delayed copy would do to a hand-written receiver. \
             If the receiver would act on a copy at once, the code is MOM4036."
            "TRANSITION Retry AFTER timeout @@{ PUBLISH [ME, S, NOONE] Request(stamp); @@}"
            "language.md, Duplicates"
        entry
            "MOM4029"
            "no run matches a SCENARIO"
            "The report shows the longest prefix that some run matches, and why the next step is impossible there. \
             It is a warning, and the verdict undecided, if the search of a gap stopped early. \
             A SCENARIO claims that its run is possible, so delete one that records a bug once the bug is fixed."
            "SCENARIO s IN m { r1.Lead; }   when Lead needs votes"
            "model-checking.md, Scenarios"
        entry
            "MOM4030"
            "cannot resume from checkpoint"
            "Resuming needs an undamaged checkpoint and the same tool version, program, MODEL and options \
             (reductions, checked properties, --continue, and the proof file under --lemmas). Nothing is searched."
            "mommie verify --model two --resume two.checkpoint Changed.mommie"
            "commands.md, verify"
        entry
            "MOM4031"
            "invalid explore command"
            "The MODEL, SCENARIO or step does not exist or is ambiguous, or the step fails. A session at a terminal \
             or in a browser continues; one that reads a pipe ends with exit code 2."
            "echo r1.Lead | mommie explore P.mommie"
            "model-checking.md, Exploring a run"
        entry
            "MOM4032"
            "a counterexample does not replay"
            "Every counterexample is replayed on the reference semantics before it is shown. This one was refused, so \
             the checker has a bug, and the MODEL is undecided. Please report the program. Turning reductions off may \
             give a verdict."
            "mommie verify --no-reduce symmetry --no-reduce lazy Program.mommie"
            "model-checking.md, Reading a counterexample"
        entry
            "MOM4036"
            "two equal statements count as one"
            "A node publishes a statement that it has already published to the same receiver, and a second use of it \
             would change that receiver. But a transition fires only once for equal statements, in the checker and in \
             generated nodes, so the second is ignored. If both should count, give the record a field that \
             distinguishes them. If the second is only a copy, add DUPLICATES to a MODEL, which checks what it would \
             do. A retransmission after a timeout is such a copy. The search for such cases is heuristic."
            "TRANSITION Ask ON withdraw() @@{ PUBLISH [ME, B, NOONE] Withdraw(); @@}"
            "language.md, Duplicates"
        entry
            "MOM4037"
            "a set-valued KNOWN makes the search large"
            "A KNOWN that collects statements into a set depends on exactly which ones its node holds, so the checker \
             needs a separate state for each subset. If the guard only needs enough issuers, a quorum pattern means \
             the same and avoids those states."
            "WHERE COUNT({ p | KNOWN [p V == 1, ME, NOONE] Vote(x) }) >= 3   instead of   WHERE KNOWN [V >= 3, ME, NOONE] Vote(x)"
            "model-checking.md, State explosion"
        entry
            "MOM4038"
            "an OUTPUT seems to end a call of a LINEARIZABLE"
            "A node emits an OUTPUT that the claim does not list, and then calls again while its earlier call is still open. \
             If that OUTPUT reports a timeout, list it after UNKNOWN: the call may then take effect later, or never. If it \
             says that the call had no effect, list it after REFUSED. The proposed clause has been tried in the same MODEL."
            "INVARIANT Atomic : LINEARIZABLE call TO answer BY register FROM 0  // and a timeout does EMIT failed();"
            "claims.md, Calls without an answer"
        entry
            "MOM4040"
            "unsupported feature"
            "The program uses a feature that this check or generator cannot handle, so it gives no result instead of a \
             wrong one. The message names the feature and the reason."
            "GHOST Int sent;  // of a proof file, in a program that is emitted as TLA+"
            "internals/features.md"
        entry
            "MOM4033"
            "a MODEL omits some lies or inputs"
            "The MODEL cannot produce the behaviour that the message names, such as a lie with some digest or hash, so a \
             verdict of holds would not cover it. The MODEL is undecided unless `EXPECT UNSEARCHED` states this."
            "WHEN [_, ME, _] Entry e WHERE e.hash == link(e.previous, e.op)"
            "model-checking.md, What a MODEL leaves out"
        entry
            "MOM4034"
            "a Byzantine statement needs another integer"
            "A Byzantine statement gets through this pattern or into this branch only with an integer outside the default \
             range INT 0 .. 1, from which such statements take their values. The search therefore never tried one \
             there, and the MODEL is undecided until it sets INT."
            "WHEN [leader, ME, _] Block b {{ height == 5; }}"
            "model-checking.md, What a MODEL leaves out"
        entry
            "MOM4060"
            "a message may block its link"
            "A link offers only its oldest message. If no guard ever accepts that one, nothing behind it arrives, and a \
             MODEL may hold for that reason alone. To ignore a message, take it in a transition that does nothing. The \
             search for such cases is heuristic, and a MODEL's limit on calls can cause one. The MODEL is undecided unless \
             `EXPECT BLOCKED` states this."
            "TRANSITION Take WHEN [_, ME, NOONE] Data d WHERE d.bit == expected @@{ ... @@}   (a retransmitted Data stays)"
            "links.md, A message that nobody takes"
        entry
            "MOM4061"
            "the counterexample needs statements to overtake each other"
            "Statements arrive in any order. In this run, a node uses one before another that the same issuer sent it \
             earlier, and the MODEL holds if those types are on a LINK. If the protocol assumes FIFO channels, declare one."
            "PUBLISH [ME, F, NOONE] Proposal(z); PUBLISH [ME, F, NOONE] Commit(z);"
            "links.md"
        entry
            "MOM4062"
            "a violation needs a wider bound than the default"
            "A MODEL that holds is searched again with the bounds that it does not write one step wider: two calls, two \
             restarts, and the program's own integers. That search found this violation. If the protocol may assume the \
             narrower bound, write it in the MODEL."
            "TRANSITION Cast ON vote(c) @@{ PUBLISH [ME, c, NOONE] Vote(c); @@}   (a second call votes again)"
            "model-checking.md, Bounds"
        entry
            "MOM4063"
            "the wider search did not finish"
            "The MODEL holds with the default bounds, but the search one step beyond them is too large. A bound that nobody \
             wrote decides nothing, so the MODEL is undecided until you write it."
            "MODEL m { ... INPUT submit AT MOST 1; INT 0 .. 1; }"
            "model-checking.md, Bounds"
        entry
            "MOM4064"
            "an EXPECT line does not apply"
            "The checks have no such gap or violation. The line may be misspelt, or the program may have changed. Delete it, \
             or it could hide a later gap. The gate fails on it."
            "EXPECT UNFIRED Voter.Grant;   (Grant fires)"
            "model-checking.md, Gaps"
        entry
            "MOM4101"
            "malformed trace"
            "A trace is JSON Lines: a header, then one line per step. This line is not JSON, or has a missing or \
             invalid field."
            "{\"step\": 1, \"kind\": \"jump\", \"node\": \"r1\", \"transition\": \"Execute\"}"
            "traces.md"
        entry
            "MOM4102"
            "invalid trace step"
            "This is the first step that the reference semantics rejects: a statement is missing, a condition is \
             false, the instance already fired, or its effects differ. Step 0 is the initial state. The run must also \
             end in the violation that the trace claims."
            "{\"step\": 2, ..., \"changed\": [{\"node\": \"r2\", \"name\": \"count\", \"before\": 1, \"after\": 7}]}"
            "traces.md"
        entry
            "MOM4103"
            "trace is from a different version of the program"
            "The program's hash differs from the trace's. The trace is validated against the current source."
            "mommie replay Program.mommie old.jsonl"
            "traces.md"
        entry
            "MOM4104"
            "invalid trace header"
            "The header names an unknown MODEL or reduction, or a temporal property that the MODEL does not check. An \
             infinite run must also give its cycle's start and the violated property."
            "{\"format\": \"mommie-trace\", ..., \"model\": \"none\"}"
            "traces.md"
        entry
            "MOM4105"
            "traces cannot be merged"
            "Merged traces must come from different nodes with the same program, MODEL and keys. Replay a whole-run trace, such as a counterexample, on its own. A rotated log needs all its parts, and \
             `--parts` if their names do not tell the order."
            "mommie replay Pbft.mommie monday/r1.jsonl tuesday/r2.jsonl"
            "traces.md, Traces of a cluster"
        entry
            "MOM4106"
            "truncated trace"
            "The node was killed, or the file copied, during a write. The partial line is ignored; earlier steps \
             still count."
            "{\"step\": 17, \"kind\": \"deli"
            "traces.md, Traces of a cluster"
        entry
            "MOM4107"
            "trace is neither valid nor invalid"
            "`replay` found no run that explains this event, but could not rule one out. The search reached its limit, or the log \
             lacks something that it needs. A trace in which no transition fires is undecided too, since it has checked nothing."
            "mommie replay Election.mommie empty.ndjson"
            "implementations.md, When the result is undecided"
        entry
            "MOM4108"
            "a real run violates an invariant"
            "The nodes followed the program. Whichever firings explain their logs, the INVARIANT is false or undefined in \
             some order of the events. So the program itself is wrong, perhaps only beyond the bounds of its MODELs."
            "mommie replay Election.mommie logs"
            "implementations.md, Checking invariants"
        entry
            "MOM4109"
            "invariant is unchecked in a real run"
            "The logs do not determine the INVARIANT. It reads a node without a log, depends on the order in which deadlines \
             pass, or is false in only some of the runs that explain the logs."
            "mommie replay Election.mommie n1.ndjson"
            "implementations.md, Checking invariants"
        entry
            "MOM4110"
            "a mutant survives"
            "Every MODEL still holds after this change. A claim is missing, the MODELs are too small, or the line is needed \
             only for something that they do not check."
            "mommie mutate Election.mommie --prove"
            "mutation.md, Survivors"
        entry
            "MOM4111"
            "a mutant is undecided"
            "A search reached --max-states or --time-limit, and no other MODEL caught the mutant. Its change may have made the \
             state space infinite. A program without any mutant is undecided too."
            "mommie mutate Election.mommie --max-states 10"
            "mutation.md, Limits"
        entry
            "MOM4112"
            "the program to mutate does not hold"
            "A mutant counts as caught if a MODEL refutes it. That means nothing unless the original holds there."
            "mommie mutate Broken.mommie"
            "mutation.md"
        entry
            "MOM4113"
            "unknown mutant"
            "A mutant's name comes from its NODE, its member, its kind and the words that it changes. It changes if one of those does."
            "mommie mutate Election.mommie --write Voter.Cast.condition.0000"
            "mutation.md, Survivors"
        entry
            "MOM4114"
            "a check left something out"
            "A budget ran out, or a rule excluded something, so the result does not cover it. Text has this as a `left out` line, \
             and JSON in `leftOut`."
            "mommie replay Election.mommie logs --budget pairs=0"
            "commands.md, What a check left out"
        entry
            "MOM4115"
            "invalid map"
            "The file of `--map` is TOML, with sections of `key = \"expression\"` lines. This one has another form, \
             or names something that the program lacks. To have several rules of one kind, begin each with double \
             brackets, as in `[[sent]]`."
            "[records]\nvote = Vote(term)"
            "implementations.md, Logs in another form"
        entry
            "MOM4116"
            "the map cannot translate a line"
            "A rule applies to the line, but a field is missing or has another type, or [records] lacks this kind of message. \
             Skipping the line would leave its event unchecked."
            "{\"msg\": \"send\", \"peer\": \"p2\", \"rpc\": {\"type\": \"vote\"}}"
            "implementations.md, Logs in another form"
        entry
            "MOM4117"
            "a rule of the map applies to no line"
            "The run had no such event, or the rule has a wrong field or value. Then its events were skipped as the \
             application's own lines, so the result is undecided unless the map states this gap."
            "[restart]\nWHERE = 'msg == \"strating\"'"
            "implementations.md, Logs in another form"
        entry
            "MOM4140"
            "a part of the run is unchecked"
            "`replay` or `drive` skipped a file, delivered a kind of message that has no record, or tried only some orders of \
             the events for a claim. The result is undecided, unless the section [unchecked] of the map states this gap."
            "mommie replay Election.mommie logs --budget pairs=0"
            "implementations.md, Stating a gap"
        entry
            "MOM4141"
            "a stated gap does not occur"
            "This run has no such gap. Remove the line, unless other runs need it: it would excuse the gap if that came back."
            "[unchecked]\n'file notes.txt' = \"not a log\""
            "implementations.md, Stating a gap"
    ]
