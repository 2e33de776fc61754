/// Diagnostics of MOM23xx to MOM29xx: patterns, bodies, properties, MODELs.
module internal Mommie.Core.Text.ProgramsEntries

open Mommie.Core.Text
open Mommie.Core.Text.CatalogueEntry

let private section name entries =
    entries
    |> List.map (fun (code, title, explanation, example) ->
        entry code title explanation example ("language.md, " + name))

let private patterns =
    section
        "Patterns"
        [
            "MOM2302",
            "ALL outside CITING",
            "`[ALL q, V, A] X` cites one statement per member of `q`. In a trigger, count issuers instead: `S >= n` \
             or `q S == n`.",
            "PROGRAM P\nROLE Node N;\nRECORD X { Int n; }\nNODE Node IN N {\n  TRANSITION T WHEN [ALL N, ME, NOONE] X\n}"
            "MOM2303",
            "`*` without a quorum",
            "`f == *` lets a quorum's issuers disagree on `f`. For a single issuer, write `_`.",
            "PROGRAM P\nROLE Node N;\nRECORD X { Int n; }\nNODE Node IN N {\n  TRANSITION T WHEN [_, ME, NOONE] X {{ n == *; }}\n}"
            "MOM2304",
            "empty quorum",
            "A quorum needs at least one issuer. Otherwise the pattern would always match, with nothing to bind.",
            "PROGRAM P\nROLE Node N;\nRECORD X { Int n; }\nNODE Node IN N {\n  TRANSITION T WHEN [N >= 0, ME, NOONE] X\n}"
            "MOM2305",
            "binder named after a field",
            "A constraint `name ==` could mean either the field or the binder. Rename the binder.",
            "PROGRAM P\nROLE Node N;\nRECORD X { Int n; }\nNODE Node IN N {\n  TRANSITION T WHEN [_, ME, NOONE] X n\n}"
            "MOM2306",
            "invalid constraint target",
            "`name ==` constrains only a field or the pattern's binder. Start any other condition with WHERE.",
            "PROGRAM P\nROLE Node N;\nRECORD X { Int n; }\nNODE Node IN N {\n  TRANSITION T WHEN [c N == 1, ME, NOONE] X {{ c == ME; }}\n}"
            "MOM2307",
            "field constrained twice",
            "Each field takes one constraint. Start further conditions with WHERE.",
            "PROGRAM P\nROLE Node N;\nRECORD X { Int n; }\nNODE Node IN N {\n  TRANSITION T WHEN [_, ME, NOONE] X {{ n == 1; n == 2; }}\n}"
            "MOM2308",
            "circular dependency between patterns",
            "A trigger binds its issuer sets and maps one at a time, so they cannot depend on each other cyclically.",
            "PROGRAM P\nROLE Node N;\nRECORD X { Int n; }\nNODE Node IN N {\n  TRANSITION T WHEN [q IN r == 2, ME, NOONE] X ANDWHEN [r IN q == 2, ME, NOONE] X\n}"
            "MOM2309",
            "name used before it is bound",
            "A pattern's issuer slot and WHERE are evaluated before its issuer set and `*m` maps are bound. Move the \
             condition to the transition's WHERE.",
            "PROGRAM P\nROLE Node N;\nRECORD X { Int n; }\nNODE Node IN N {\n  TRANSITION T WHEN [q N >= 2, ME, NOONE] X {{ WHERE ME IN q; }}\n}"
            "MOM2310",
            "ME as the verifier of PUBLISHED",
            "A property has no local node, so ME means nothing there. In the verifier slot of PUBLISHED, write `_` to match \
             every statement, or a principal to match only the statements that name it as a verifier.",
            "PROGRAM P\nROLE Node N;\nRECORD X { Int n; }\nINVARIANT I : HONEST(N) == N => PUBLISHED [_, ME, _] X"
            "MOM2311",
            "invalid issuer slot",
            "Write a principal, `_`, or a set with a count: `R >= 2 * f + 1`, `c C == 1`, `q IN R MINUS { p } == n`.",
            "PROGRAM P\nROLE Node N;\nRECORD X { Int n; }\nNODE Node IN N {\n  TRANSITION T WHEN [N, ME, NOONE] X\n}"
            "MOM2313",
            "wildcard for a whole record",
            "`_` and `*` apply to fields. To match any record, omit the constraints.",
            "PROGRAM P\nROLE Node N;\nRECORD X { Int n; }\nNODE Node IN N {\n  TRANSITION T WHEN [_, ME, NOONE] X x {{ x == _; }}\n}"
            "MOM2314",
            "invalid verifier or auditor",
            "Verifiers and auditors must be principals or sets of principals.",
            "PROGRAM P\nROLE Node N;\nRECORD X { Int n; }\nNODE Node IN N {\n  TRANSITION T @@{ PUBLISH [ME, 1, NOONE] X(1); @@}\n}"
            "MOM2315",
            "invalid weights",
            "BY takes a CONST of type `MAP<Role, Int>`, so that all nodes always use the same weights. It applies to \
             quorums, BYZANTINE and CRASH. A claim can use only the weights that FAULTS or a NODE uses.",
            "PROGRAM P\nROLE Node N;\nCONST Int w;\nFAULTS { N CRASH AT MOST 1 BY w; }"
            "MOM2316",
            "misplaced pattern over several types",
            "`(A | B)` must name different record types, and is allowed after WHEN, ANDWHEN, UNTIL, CITING or RELAY. \
             After the last two, it can test only individual shared fields. PUBLISHED can use a combination that a \
             trigger or an UNTIL also uses. Elsewhere, write a pattern for each type.",
            "PROGRAM P\nROLE Node N;\nRECORD X { Int n; }\nRECORD Y { Int n; }\nNODE Node IN N {\n  TRANSITION T @@{ RETIRE [_, _, _] (X | Y); @@}\n}"
            "MOM2317",
            "ambiguous positions in a pattern over several types",
            "The types declare their shared fields in different orders, so a position means a different field in each. \
             Name the fields. Release 0.5.0 used the first type's order, and editing the program would invalidate the \
             keys and traces of that release. For `generate`, traces and plans with companions, this is therefore \
             only a warning.",
            "PROGRAM P\nROLE Node N;\nRECORD X { Int m; Int n; }\nRECORD Y { Int n; Int m; }\nNODE Node IN N {\n  TRANSITION T WHEN [N >= 1, ME, _] (X | Y)(1, 2) @@{ PUBLISH [ME, N, N] X(1, 2); @@}\n}"
        ]

let private bodies =
    section
        "Bodies"
        [
            "MOM2401",
            "invalid assignment target",
            "Only NODE variables can be assigned. Locals, binders and parameters are immutable.",
            "PROGRAM P\nROLE Node N;\nNODE Node IN N {\n  TRANSITION T @@{ Int x <- 0; x <- 1; @@}\n}"
            "MOM2402",
            "indexed assignment to a non-map",
            "`m[k] <- e;` requires `m` to be a map.",
            "PROGRAM P\nROLE Node N;\nNODE Node IN N {\n  VAR Int x <- 0;\n  TRANSITION T @@{ x[1] <- 2; @@}\n}"
            "MOM2403",
            "PUBLISH of a non-record",
            "Only records can be published.",
            "PROGRAM P\nROLE Node N;\nNODE Node IN N {\n  TRANSITION T @@{ PUBLISH [ME, N, NOONE] 1; @@}\n}"
            "MOM2404",
            "invalid call statement",
            "A call statement must name one of the NODE's PROCEDUREs or a stateful EXTERN. Use EMIT for an OUTPUT.",
            "PROGRAM P\nROLE Node N;\nNODE Node IN N {\n  TRANSITION T @@{ f(); @@}\n}"
            "MOM2405",
            "invalid BODY name",
            "The string after BODY must be a method name, optionally with a namespace: `BODY \"Class.Method\"`.",
            "PROGRAM P\nROLE Node N;\nNODE Node IN N {\n  TRANSITION T WHERE TRUE BODY \"run it\"\n}"
            "MOM2406",
            "duplicate INIT",
            "A NODE has at most one INIT, which runs once, before anything else.",
            "PROGRAM P\nROLE Node N;\nNODE Node IN N {\n  INIT @@{ @@}\n  INIT @@{ @@}\n}"
            "MOM2407",
            "relay cannot reach its targets",
            "A relay can deliver a statement only to its auditors, which need not be its verifiers. So each PUBLISH of \
             the type, and each trigger of the relaying NODE, must name the targets as auditors. The targets must \
             accept it through the verifier slot `_`: in every pattern for GOSSIP, and in at least one for RELAY.",
            "PROGRAM P\nROLE Node N;\nRECORD X { Int n; }\nNODE Node IN N {\n  INIT @@{ PUBLISH [ME, N, NOONE] X(1); RELAY [_, _, N] X TO N; @@}\n}"
            "MOM2408",
            "RELAY depends on hidden state",
            "A relay lasts until a RETIRE covers it, so the statements that it selects must depend only on values that \
             are fixed when the RELAY runs. Its conditions can use names and variables, but not KNOWN, an EXTERN READS \
             or a FUNCTION of the NODE.",
            "PROGRAM P\nROLE Node N;\nRECORD X { Int n; }\nNODE Node IN N {\n  FUNCTION Int low() = 0;\n  INIT @@{ RELAY [_, _, N] X x {{ WHERE x.n > low(); }} TO N; @@}\n}"
        ]

let private properties =
    section
        "Properties"
        [
            "MOM2502",
            "PROPERTY without a temporal operator",
            "Without ALWAYS, EVENTUALLY or LEADSTO, the formula would apply only to the initial state. To check every \
             state, use INVARIANT.",
            "PROGRAM P\nROLE Node N;\nPROPERTY Q : HONEST(N) == N"
            "MOM2503",
            "state-dependent binding around a temporal formula",
            "A quantifier or LET around a temporal formula binds its variable for the whole run, so it cannot depend \
             on the state.",
            "PROGRAM P\nROLE Node N;\nNODE Node IN N {\n  VAR SET<Int> s <- {};\n}\nPROPERTY Q : FORALL p IN N : FORALL x IN p.s : EVENTUALLY x == 1"
            "MOM2504",
            "variable access needs a role",
            "`p.x` needs `p`'s role, but a PRINCIPAL can have any. Quantify over a single role set.",
            "PROGRAM P\nROLE A S;\nROLE B T;\nNODE A IN S { VAR Int x <- 0; }\nINVARIANT I : FORALL p IN S UNION T : p.x == 0"

            "MOM2505",
            "invalid LINEARIZABLE",
            "LINEARIZABLE is the whole formula of an INVARIANT. It pairs each INPUT with an OUTPUT of the same NODE, whose \
             role must not be Byzantine, and with a FUNCTION. That takes the abstract state and the call's arguments, and \
             returns the next state and the result. An OUTPUT that ends a call without a result is listed once, after UNKNOWN if \
             the call may still take effect, or after REFUSED if it has had none.",
            "PROGRAM P\nROLE Node N;\nINVARIANT I : LINEARIZABLE call TO answer BY register FROM 0"
        ]

let private models =
    section
        "Models"
        [
            "MOM2601",
            "duplicate MODEL binding",
            "A MODEL may define each role set, constant, type and EXTERN only once.",
            "PROGRAM P\nROLE Node N;\nCONST Int f;\nMODEL m { N = {a, b}; f = 1; f = 2; }"
            "MOM2602",
            "missing MODEL binding",
            "A MODEL must bind every role set and constant. It may omit a TYPE that an EXTERN returns; the results \
             are then its values.",
            "PROGRAM P\nROLE Node N;\nCONST Int f;\nMODEL m { N = {a, b}; }"
            "MOM2603",
            "invalid role or type members",
            "List a role's principals or a TYPE's values as new names in braces.",
            "PROGRAM P\nROLE Node N;\nCONST Int f;\nMODEL m { N = 3; f = 1; }"
            "MOM2604",
            "name conflict in a MODEL",
            "Names of principals and values must differ from each other and from the program's declarations, \
             including NODE variables.",
            "PROGRAM P\nROLE Node N;\nCONST Int f;\nMODEL m { N = {a, f}; f = 1; }"
            "MOM2605",
            "member missing from the parent role",
            "List each member of a SUBSET role in its parent too.",
            "PROGRAM P\nROLE R S;\nROLE L T SUBSET OF S;\nMODEL m { S = {a, b}; T = {c}; }"
            "MOM2606",
            "BOUND spans several NODEs",
            "A BOUND reads one NODE's variables, unqualified, and applies to every honest node that has them. Write \
             one BOUND per NODE.",
            "PROGRAM P\nROLE A S;\nROLE B T;\nNODE A IN S { VAR Int x <- 0; }\nNODE B IN T { VAR Int y <- 0; }\nMODEL m { S = {a}; T = {b}; BOUND x + y < 3; }"
            "MOM2607",
            "invalid MODEL binding",
            "A MODEL can bind only declared role sets, CONSTs and TYPEs.",
            "PROGRAM P\nROLE Node N;\nCONST Int f;\nMODEL m { N = {a, b}; f = 1; g = 2; }"
            "MOM2608",
            "invalid EXTERN definition",
            "In a MODEL, `f(x) = e;` must define a declared EXTERN that returns a value.",
            "PROGRAM P\nROLE Node N;\nCONST Int f;\nMODEL m { N = {a, b}; f = 1; g(x) = 2; }"
            "MOM2609",
            "principal cannot be faulty",
            "FAULTY may list only principals that FAULTS allows to fail.",
            "PROGRAM P\nROLE Node N;\nCONST Int f;\nMODEL m { N = {a, b}; f = 1; FAULTY = {a}; }"
            "MOM2610",
            "`*` in LIES",
            "LIES restricts individual statements by Byzantine nodes, whereas `*` applies to quorums.",
            "PROGRAM P\nROLE Node N;\nCONST Int f;\nRECORD X { Int n; }\nMODEL m { N = {a, b}; f = 1; LIES X x {{ n == *; }} }"
            "MOM2611",
            "duplicate MODEL item",
            "FAULTY, INT, SEQ, DEPTH, RESTARTS, DUPLICATES, LOSSES, LIES AT MOST, START, TIMELY and EXTERN FREE may each \
             appear once in a MODEL. \
             `INPUT i AT MOST` may appear once for each input, and with FOR once for each of its principals. `LIES X` may \
             appear once for each record, and CHECK may list each property once.",
            "PROGRAM P\nROLE Node N;\nCONST Int f;\nMODEL m { N = {a, b}; f = 1; INT 0 .. 1; INT 0 .. 2; }"
            "MOM2612",
            "circular constants",
            "Constants may refer to each other, but not in a cycle.",
            "PROGRAM P\nROLE Node N;\nCONST Int f;\nCONST Int g;\nMODEL m { N = {a, b}; f = g; g = f; }"
            "MOM2613",
            "duplicate FAULTS clause",
            "Each role takes at most one clause of each kind: BYZANTINE, CRASH, RESTART and AMNESIA.",
            "PROGRAM P\nROLE Node N;\nFAULTS { N CRASH; N CRASH AT MOST 1; }"
            "MOM2614",
            "EXCEPT needs a number",
            "In a MODEL's TIMELY line, EXCEPT takes an integer literal: how many timeouts of a run may expire early.",
            "PROGRAM P\nROLE Node N;\nDURATION d;\nMODEL m { N = {a, b}; TIMELY d EXCEPT 1 + 1; }"
            "MOM2615",
            "impossible step in a SCENARIO",
            "A step names a principal of the MODEL and one of its transitions or inputs, or a fault that FAULTS allows it.",
            "PROGRAM P\nROLE Node N;\nMODEL m { N = {a, b}; }\nSCENARIO s IN m { RESTART a; }"
            "MOM2616",
            "invalid variant of a MODEL",
            "`MODEL n = m WITH { ... }` needs a MODEL `m` that does not itself derive from `n`. A number in place of a role's members \
             may be at most 1,000, and no more than the role has of which it is a SUBSET. If a variant's BOUND limits a variable in another \
             way than its original does, the narrower limit would win unnoticed, so the variant must replace or repeat the inherited one.",
            "PROGRAM P\nMODEL fixed = bug WITH { }"
        ]

let private warnings =
    section
        "Warnings"
        [
            "MOM2903",
            "PUBLISHED with a possibly Byzantine issuer",
            "PUBLISHED counts only honest issuers' statements, so it is false for a Byzantine issuer. Restrict the \
             property with HONEST or CORRECT.",
            "PROGRAM P\nROLE Node N;\nFAULTS { N BYZANTINE; }\nRECORD X { Int n; }\nINVARIANT I : FORALL p IN N : PUBLISHED [p, _, _] X"
            "MOM2904",
            "record is never published",
            "No PUBLISH produces this record type, so only a Byzantine node could satisfy the trigger.",
            "PROGRAM P\nROLE Node N;\nRECORD X { Int n; }\nNODE Node IN N {\n  TRANSITION T WHEN [_, ME, NOONE] X\n}"
            "MOM2905",
            "RESTART without a STABLE variable",
            "A restart resets every variable that is not STABLE, so this node forgets everything.",
            "PROGRAM P\nROLE Node N;\nFAULTS { N RESTART; }\nNODE Node IN N {\n  VAR Int term <- 0;\n}"
            "MOM2906",
            "STABLE without RESTART",
            "STABLE says what a restart keeps. Without a RESTART clause, no MODEL checks that this suffices.",
            "PROGRAM P\nROLE Node N;\nNODE Node IN N {\n  STABLE VAR Int term <- 0;\n}"
            "MOM2907",
            "GOSSIP does not relay some statements",
            "GOSSIP relays what WHEN and ANDWHEN match, and a KNOWN that is a conjunct of the guard, unless the \
             pattern uses KNOWN or a FUNCTION of the NODE. Statements that the \
             node finds in another way are not relayed, and liveness cannot rely on others receiving them.",
            "PROGRAM P\nROLE Node N;\nRECORD X { Int n; }\nNODE Node IN N {\n  GOSSIP X TO N;\n}"
            "MOM2908",
            "no RETIRE ends a relay",
            "A relay ends when one RETIRE covers all that its pattern can match. No RETIRE of this NODE does, so its \
             memory grows.",
            "PROGRAM P\nROLE Node N;\nRECORD X { Int n; }\nNODE Node IN N {\n  INIT @@{ RELAY [_, _, N] X(1) TO N; @@}\n  TRANSITION T @@{ RETIRE [ME, _, _] X; @@}\n}"
        ]

let private links: CatalogueEntry list =
    section
        "Links"
        [
            "MOM2920",
            "type on two LINKs",
            "A record type has one queue for each issuer and verifier, so only one LINK can name it.",
            "PROGRAM P\nRECORD X { }\nLINK X;\nLINK X UNORDERED;"
            "MOM2921",
            "misplaced pattern on a linked type",
            "A message is consumed by the firing that matches it. So a linked type stands only in one WHEN or ANDWHEN \
             of a trigger, with one issuer, ME and NOONE. Keep what you need later in a variable.",
            "PROGRAM P\nROLE Node N;\nRECORD X { }\nLINK X;\nNODE Node IN N {\n  WHEN [N >= 2, ME, NOONE] X @@{ PUBLISH [ME, N, NOONE] X(); @@}\n}"
            "MOM2922",
            "message with auditors, UNTIL or CITING",
            "A message goes to its verifiers alone, and is retransmitted until they have it. Use a record that is \
             not linked for evidence.",
            "PROGRAM P\nROLE Node N;\nRECORD X { }\nLINK X;\nNODE Node IN N {\n  INIT @@{ PUBLISH [ME, N, N] X(); @@}\n}"
            "MOM2923",
            "two NODEs share an end of a LINK",
            "Queues belong to principals. Two NODEs that one principal may run cannot both send on a LINK, or both \
             receive.",
            "PROGRAM P\nROLE Node N;\nROLE Head H SUBSET OF N;\nROLE Tail T SUBSET OF N;\nRECORD X { }\nLINK X;\nNODE Tail IN T {\n  INIT @@{ PUBLISH [ME, N, NOONE] X(); @@}\n}\nNODE Head IN H {\n  INIT @@{ PUBLISH [ME, N, NOONE] X(); @@}\n}"
            "MOM2924",
            "MODEL without a limit on its queues",
            "A transition with EVERY that sends on a link fills any queue, so the search needs LINK AT MOST. It has no \
             default, because a limit below the protocol's longest burst of messages would hide its bugs.",
            "PROGRAM P\nROLE Node N;\nDURATION d;\nRECORD X { }\nLINK X;\nNODE Node IN N {\n  TRANSITION Beat EVERY d @@{ PUBLISH [ME, N, NOONE] X(); @@}\n}\nMODEL m { N = { a }; }"
        ]

/// In the order of their codes.
let entries: CatalogueEntry list =
    List.concat [ patterns; bodies; properties; models; warnings; links ]
