/// One small program for each kind of wrong verdict that the checker once gave, with all reductions, each off, and none.
module Mommie.Soundness.Tests.RegressionTests

open Expecto
open Mommie.Core.Semantics
open Mommie.Checking
open Mommie.Checking.Result
open Mommie.Testing.Random

/// A program with the roles S and T. A sink has the variable `hit`.
let private program (declarations: string) (source: string) (sink: string) (rest: string) : string =
    $"PROGRAM T ROLE Source S; ROLE Sink T; DURATION tick;
      {declarations}
      NODE Source IN S {{ {source} }}
      NODE Sink IN T {{ VAR Bool hit <- FALSE; {sink} }}
      {rest}"

let private neverHit (model: string) : string =
    $"INVARIANT Quiet : FORALL t IN T : !t.hit  MODEL m {{ T = {{ t1 }}; {model} }}"

let private plainModel: string =
    "INVARIANT Any : TRUE  MODEL m { S = { s1 }; T = { t1 }; }"

let private check (options: Options) (text: string) : ModelResult =
    let typed = Programs.typed text |> Result.defaultWith failtest
    Checker.check options typed typed.Models.Head

let private results (text: string) : (string * ModelResult) list =
    [
        yield "all reductions", Plan.allReductions
        for reduction, name in Plan.reductionNames -> $"{name} off", Plan.allReductions.Remove reduction
        yield "no reductions", Set.empty
    ]
    |> List.map (fun (name, reductions) ->
        name,
        check
            { defaults with
                Reductions = reductions
            }
            text)

let private violates (name: string) (message: string) (text: string) : Test =
    test name {
        for reductions, result in results text do
            Expect.equal result.Verdict Verdict.Violated reductions
            Expect.stringContains result.Violation.Value.Message message reductions
    }

let private holds (name: string) (text: string) : Test =
    test name {
        for reductions, result in results text do
            Expect.equal result.Verdict Verdict.Holds reductions
    }

let private states (name: string) (line: string) (text: string) : Test =
    test name {
        let result = check defaults text
        Expect.equal result.Verdict Verdict.Holds "the verdict"
        Expect.exists result.Bounds _.Contains(line) $"a bound line with '{line}' among %A{result.Bounds}"
    }

let private patterns: Test list =
    [
        program
            "FAULTS { S BYZANTINE; } RECORD Old { } RECORD New { }"
            ""
            "INIT @@{ RETIRE [_, _, NOONE] Old; @@} TRANSITION Go WHEN [S >= 1, _, NOONE] (Old | New) @@{ hit <- TRUE; @@}"
            plainModel
        |> holds "a quorum over several types needs no retired lie if a lie of another type will do"

        program
            "FAULTS { S BYZANTINE; } RECORD Ask { } RECORD Name { Source who; }"
            "INIT @@{ PUBLISH [ME, T, NOONE] Ask(); @@}"
            "TRANSITION Go WHEN [asker S == 1, ME, NOONE] Ask {{ WHERE KNOWN [o S == 1, ME, NOONE] Name x {{ who == ISSUER; WHERE o != asker && x.who == asker; }}; }}
             WHERE asker == FIRST @@{ hit <- TRUE; @@}"
            ("CONST Source FIRST;" + neverHit "S = { s1, s2 }; FAULTY = { s2 }; FIRST = s1;")
        |> violates "ISSUER in a nested pattern's field is the outer issuer, also for a lie" "Quiet"

        program
            "RECORD Open { } RECORD Shut { }"
            "INIT @@{ PUBLISH [ME, T, NOONE] Open(); PUBLISH [ME, T, NOONE] Shut(); @@}"
            "VAR Bool early <- FALSE;  FUNCTION Bool shut() = KNOWN [_, ME, NOONE] Shut;
             TRANSITION First WHERE !shut() @@{ early <- TRUE; @@}
             TRANSITION Then WHERE early && KNOWN [_, ME, NOONE] Open {{ WHERE shut(); }} @@{ hit <- TRUE; @@}"
            (neverHit "S = { s1 };")
        |> violates "a KNOWN sees what a FUNCTION inside it reads of held statements" "Quiet"

        program
            "RECORD Team { SET<Source> members; }"
            "INIT @@{ PUBLISH [ME, T, NOONE] Team({ ME }); @@}"
            "TRANSITION Go WHERE KNOWN [q S >= 1, ME, NOONE] Team {{ members == q; }} @@{ hit <- TRUE; @@}"
            (neverHit "S = { s1, s2 };")
        |> violates "a KNOWN can equate a field with its own issuer set" "Quiet"

        program
            "RECORD Team { SET<Source> members; }"
            "INIT @@{ PUBLISH [ME, T, NOONE] Team({ ME }); @@}"
            "TRANSITION Go WHERE KNOWN [q S >= 2, ME, NOONE] Team {{ members == q; }} @@{ hit <- TRUE; @@}"
            (neverHit "S = { s1, s2 };")
        |> holds "and is false if no set of issuers equals it"

        program
            "RECORD Row { Int free; Int a; Int b; }"
            "INIT @@{ PUBLISH [ME, T, NOONE] Row(7, 1, 1); @@}"
            "TRANSITION Go WHEN [S >= 1, ME, NOONE] Row r {{ free == *; b == r.a; }} @@{ hit <- TRUE; @@}"
            (neverHit "S = { s1 };")
        |> violates "a field constraint reads the right field of a binder that lacks a multivalent one" "Quiet"

        program
            "RECORD Note { }"
            "INIT @@{ PUBLISH [ME, T, NOONE] Note(); @@}"
            "INIT @@{ hit <- KNOWN [_, ME, NOONE] Note; @@}"
            "PROPERTY Quiet : FORALL t IN T : ALWAYS !t.hit  MODEL m { S = { s1 }; T = { t1 }; }"
        |> violates "a statement that INIT reads may arrive before it" "Quiet"
    ]

let private auditors: Test list =
    [
        program
            "FAULTS { S BYZANTINE; } RECORD Tip { Source to; }"
            ""
            "TRANSITION Go WHEN [_, ME, NOONE] Tip UNLESS [_, ME, tip.to] Tip tip WITHIN tick @@{ hit <- TRUE; @@}"
            (neverHit "S = { s1 }; FAULTY = S;")
        |> violates "a held lie fails an auditor slot that depends on its record" "Quiet"
    ]

let private retiring (citing: string) : string =
    program
        "RECORD Note { Int n; } RECORD Wrap { }"
        $"INIT @@{{ PUBLISH [ME, T UNION S, T] Note(1); @@}}
          TRANSITION Pass WHEN [p S == 1, ME, NOONE] Note WHERE p != ME @@{{ PUBLISH [ME, T, NOONE] Wrap() {citing}; @@}}"
        "TRANSITION Drop WHERE !hit @@{ hit <- TRUE; RETIRE [_, _, _] Note; @@}
         TRANSITION Use WHEN [w S == 1, ME, NOONE] Wrap ANDWHEN [p S == 1, _, NOONE] Note x WHERE hit && p != w"
        "INVARIANT Any : TRUE  MODEL m { S = { s1, s2 }; T = { t1 }; }"

let private forgetting (guard: string) : string =
    program
        "RECORD Note { }"
        "INIT @@{ PUBLISH [ME, T, NOONE] Note(); @@}"
        $"TRANSITION Drop WHERE !hit @@{{ hit <- TRUE; RETIRE [_, _, _] Note; @@}}
          TRANSITION Use WHERE {guard} && KNOWN [_, ME, NOONE] Note"
        plainModel

let private retire: Test list =
    [
        for retired in [ "TRUE"; "FALSE" ] do
            program
                "RECORD Vote { Bool kind; }"
                "INIT @@{ PUBLISH [ME, T, NOONE] Vote(TRUE); PUBLISH [ME, T, NOONE] Vote(FALSE); @@}"
                $"VAR Bool old <- FALSE;
                  TRANSITION Forget WHERE !old @@{{ old <- TRUE; RETIRE [_, _, _] Vote {{{{ kind == {retired}; }}}}; @@}}
                  TRANSITION Go WHEN [q S >= 1, ME, NOONE] Vote {{{{ kind == *; }}}} WHERE old @@{{ hit <- TRUE; @@}}"
                plainModel
            |> violates $"a bound quorum may use the retired one ({retired}) of an issuer's two statements" "retired"

        retiring "CITING [_, _, _] Note {{ n == 2; }}"
        |> violates "a citation of other statements does not excuse the use of a retired one" "retired"

        retiring "CITING [p, _, _] Note {{ n == 1; }}"
        |> holds "a citation of the retired statement does"

        retiring "CITING [p, _, _] Note"
        |> states "and a bound line names its type" "retired Note"

        program
            "RECORD Note { } RECORD Keep { }"
            "INIT @@{ PUBLISH [ME, T, NOONE] Note(); PUBLISH [ME, T, NOONE] Keep(); @@}"
            "TRANSITION Drop WHERE !hit @@{ hit <- TRUE; RETIRE [_, _, _] Note {{ WHERE !KNOWN [ISSUER, ME, NOONE] Keep; }}; @@}
             TRANSITION Use WHEN [_, ME, NOONE] Note WHERE hit"
            plainModel
        |> violates "a KNOWN in a RETIRE reads what is held" "retired"

        program
            "RECORD Note { Int n; }"
            "INIT @@{ PUBLISH [ME, T, NOONE] Note(0); @@}"
            "TRANSITION Drop @@{ RETIRE [_, _, _] Note x {{ WHERE 1 / x.n > 0; }}; @@}"
            plainModel
        |> violates "a RETIRE that is undefined for a statement keeps its PUBLISH" "division by zero"

        program
            "RECORD Note { }"
            "INPUT say(); TRANSITION Say ON say() @@{ PUBLISH [ME, T, NOONE] Note(); @@}"
            "VAR SET<Source> heard <- {};
             TRANSITION Hear WHEN [s S == 1, ME, NOONE] Note WHERE heard == {} @@{ heard <- { s }; @@}
             TRANSITION Drop WHERE heard != {} && !hit @@{ hit <- TRUE; RETIRE [ORDER(S)[1], _, _] Note; @@}
             TRANSITION Use WHEN [s IN heard == 1, ME, NOONE] Note WHERE hit"
            "INVARIANT Any : TRUE  MODEL m { S = { s1, s2, s3 }; T = { t1 }; }"
        |> violates "an ORDER in a RETIRE turns symmetry off" "retired"

        test "a guard that needs a retired statement gets a warning" {
            let codes (guard: string) : string list =
                (check defaults (forgetting guard)).Diagnostics |> List.map _.Code

            Expect.contains (codes "hit") "MOM4023" "after the RETIRE"
            Expect.isFalse (List.contains "MOM4023" (codes "!hit")) "before it"
        }
    ]

let private loop (source: string) (body: string) : string =
    program
        "EXTERN Bool ask(Int n);"
        ""
        $"VAR SEQ<Int> seen <- SEQ{{}};
          TRANSITION Go @@{{ FOREACH (i IN {source}) {{ {body} }} seen <- SEQ{{}}; @@}}"
        plainModel

let private others: Test list =
    [
        program
            ""
            "VAR String unread <- \"other\";"
            "INPUT put(String text); TRANSITION Put ON put(text) WHERE text != \"one\" @@{ hit <- TRUE; @@}"
            (neverHit "S = { s1 };")
        |> violates "a literal in a variable that sinks leaves out is still a String" "Quiet"

        program
            "FAULTS { T CRASH; }"
            ""
            "VAR Bool begun <- FALSE;
             TRANSITION Begin @@{ begun <- TRUE; @@}  TRANSITION End WHERE begun @@{ hit <- TRUE; @@}"
            (neverHit "S = { s1 }; BOUND FORALL t IN CORRECT(T) : !t.begun;")
        |> violates "CORRECT in a BOUND turns crashes on" "Quiet"

        loop "{ 1, 2 }" "Bool yes <- ask(i);"
        |> violates "the order of a FOREACH is checked where results are chosen" "order of FOREACH"

        loop "{ 1, 2 }" "Bool yes <- ask(0); IF (yes) { hit <- TRUE; }"
        |> holds "equal calls get equal results in every order"

        loop
            "1 .. 4"
            "IF (seen == SEQ{ 3, 1 } && i == 4) { hit <- TRUE; } seen <- IF LEN(seen) < 3 THEN APPEND(seen, i) ELSE SEQ{};"
        |> violates "a FOREACH over four members is run in every order" "order of FOREACH"

        test "a due instance on a cited lie has a step in the coarse machine" {
            let text =
                "PROGRAM T ROLE Source S; ROLE Relay R; ROLE Sink T; FAULTS { S BYZANTINE; } DURATION tick;
                 RECORD Claim { Int n; } RECORD Wrap { }
                 NODE Relay IN R {
                   TRANSITION Pass WHEN [s S == 1, ME, T] Claim {{ n == 1; }} @@{ PUBLISH [ME, T, NOONE] Wrap() CITING [s, _, T] Claim; @@}
                 }
                 NODE Sink IN T {
                   VAR Bool warned <- FALSE;  VAR Bool odd <- FALSE;
                   TRANSITION Hear WHEN [r R == 1, ME, NOONE] Wrap @@{ warned <- TRUE; @@}
                   TRANSITION Flip WHEN [_, _, NOONE] Claim c EVERY tick @@{ odd <- !odd; @@}
                 }
                 PROPERTY Calm FAIR tick : FORALL t IN T : ALWAYS !t.warned
                 MODEL m { S = { s1 }; R = { r1 }; T = { t1 }; FAULTY = S; }"

            let typed = Programs.typed text |> Result.defaultWith failtest

            let plan =
                Mommie.Testing.Plans.live Plan.allReductions typed typed.Models.Head typed.Properties.Head

            Expect.equal
                (Liveness.Stages.coarsely defaults plan).Verdict
                Verdict.Violated
                "the coarse machine's verdict"
        }

        program
            "FAULTS { S BYZANTINE; } RECORD X { Source who; } RECORD Y { }"
            ""
            "TRANSITION Go WHEN [_, _, NOONE] X x ANDWHEN [s S == 1, ME, NOONE] Y WHERE x.who == s && FALSE @@{ hit <- TRUE; @@}"
            "PROPERTY Hits : FORALL t IN T : EVENTUALLY t.hit  MODEL m { S = { s1 }; T = { t1 }; FAULTY = { s1 }; }"
        |> fun text ->
            test "a liveness counterexample explains a trigger whose WHERE joins two patterns" {
                Expect.equal (check defaults text).Verdict Verdict.Violated "the verdict"
            }

        program
            "FAULTS { S BYZANTINE; } RECORD Y { }"
            ""
            "INIT @@{ hit <- KNOWN [_, ME, NOONE] Y; @@}
             TRANSITION Go UNLESS [_, ME, (LET a = 1 : LET b = a : IF a == b THEN S ELSE {})] Y WITHIN tick @@{ @@}"
            (neverHit "S = { s1 }; FAULTY = { s1 };")
        |> violates "an auditor slot may bind names of its own" "Quiet"

        program
            "RECORD Y { Int n; }"
            "INIT @@{ PUBLISH [ME, T, NOONE] Y(0); @@}"
            "TRANSITION Go UNLESS [_, ME, NOONE] Y y {{ WHERE 1 / y.n > 0; }} WITHIN tick @@{ hit <- TRUE; @@}"
            plainModel
        |> states
            "an UNLESS that may be undefined has a bound line"
            "in a negated pattern are found only for statements that its node holds: Go"

        program
            "FAULTS { S BYZANTINE; } RECORD Y { Int n; }"
            ""
            "TRANSITION Go WHEN [_, ME, (IF 1 / y.n > 0 THEN S ELSE {})] Y y @@{ @@}"
            "INVARIANT Any : TRUE  MODEL m { S = { s1 }; T = { t1 }; FAULTY = { s1 }; INT 0 .. 1; }"
        |> violates "an auditor slot is evaluated for a lie too" "zero"

        program
            "RECORD Y { } EXTERN PURE Bool isWorthCiting(Bool b);"
            "INIT @@{ PUBLISH [ME, { ME } UNION T, T] Y() CITING [_, _, T] Y {{ WHERE isWorthCiting(TRUE); }}; @@}"
            "TRANSITION Drop @@{ RETIRE [_, ME, NOONE] Y; @@}  TRANSITION Use WHEN [_, ME, NOONE] Y @@{ hit <- TRUE; @@}"
            plainModel
        |> violates "the RETIRE check tries each result of a PURE EXTERN that only a CITING calls" "retired"

        let dividing (lies: string) : string =
            program
                "FAULTS { S BYZANTINE; } RECORD Y { Int a; }"
                ""
                "TRANSITION Go WHEN [p S == 1, ME, NOONE] Y {{ a == 1 / COUNT(S MINUS { p }); }} @@{ hit <- TRUE; @@}"
                (neverHit $"S = {{ s1 }}; FAULTY = {{ s1 }}; INT 0 .. 1; LIES Y y {{{{ WHERE {lies}; }}}}")

        dividing "y.a > 1"
        |> holds "a field that depends on the issuer is not evaluated if LIES allows no lie"

        dividing "y.a > 0" |> violates "it is evaluated if LIES allows one" "zero"

        program
            "FAULTS { S BYZANTINE AT MOST 1; } RECORD X { } RECORD Y { Int a; } RECORD Z { }"
            "INIT @@{ PUBLISH [ME, T, NOONE] X(); @@}"
            "INIT @@{ PUBLISH [ME, T, NOONE] Z(); @@}
             TRANSITION Go WHEN [ME, ME, NOONE] Z ANDWHEN [o IN S MINUS { LIAR } == 1, ME, NOONE] X {{ WHERE
               (KNOWN [p S == 1, ME, NOONE] Y {{ a == (IF KNOWN [ME, ME, NOONE] Z {{ WHERE 1 / COUNT({ LIAR } MINUS { p }) == 1; }} THEN 0 ELSE 1); }})
               || ISSUER == o; }} @@{ hit <- TRUE; @@}"
            ("CONST Source LIAR;"
             + neverHit "S = { s1, s2 }; LIAR = s1; FAULTY = { s1 }; INT 0 .. 1; LIES Y y {{ WHERE y.a > 1; }}")
        |> violates "ISSUER is the outer issuer again after an ignored error in a nested pattern" "Quiet"

        test "a printed membership filter does not become a generator" {
            let typed =
                program "" "" "VAR Int k <- 0; TRANSITION Go @@{ hit <- { x | x IN { 1 }, (k IN { 2 }) } != {}; @@}" ""
                |> Programs.typed
                |> Result.defaultWith failtest

            Expect.isOk (Programs.typed (Source.print typed)) "the printed program"
        }

        test "TLA+ binds the record of a quorum whose field test names it" {
            let text =
                program
                    "RECORD Y { Int a; }"
                    "INIT @@{ PUBLISH [ME, T, NOONE] Y(0); @@}"
                    "TRANSITION Look WHERE KNOWN [S >= 1, ME, NOONE] Y r {{ a == r.a; }} @@{ hit <- TRUE; @@}"
                    (neverHit "S = { s1 };")

            let typed = Programs.typed text |> Result.defaultWith failtest

            match Mommie.Core.Tla.Emit.emit typed [] "T.mommie" with
            | Error diagnostics -> failtest diagnostics.Head.Message
            | Ok emitted ->
                let modules = emitted.Models.Head.Files |> List.map snd |> String.concat "\n"
                Expect.isFalse (modules.Contains "r == [a |-> r.a]") "a circular definition"
                Expect.stringContains modules "\\E r \\in" "the binding"
        }
    ]

/// The claim forbids a Byzantine vote for `Block(7, NIL)`, which no lie can invent and no node tests for. `source` may reveal its digest.
let private votingFor (source: string) (model: string) : string =
    program
        "FAULTS { S BYZANTINE AT MOST 1; } RECORD Block { Int n; OPTION<DIGEST<Block>> parent; }
         RECORD Vote { DIGEST<Block> block; } RECORD Note { SEQ<Block> blocks; SET<DIGEST<Block>> names; }"
        source
        "VAR SET<Vote> seen <- {}; TRANSITION Go WHEN [_, ME, NOONE] Vote v WHERE !hit @@{ hit <- TRUE; seen <- { v }; @@}"
        $"INVARIANT Quiet : FORALL t IN T : !(Vote(DIGEST(Block(7, NIL))) IN t.seen)
          MODEL m {{ T = {{ t1 }}; S = {{ s1, s2 }}; INT {{ 0 }}; DEPTH 0; {model} }}"

let private digests: Test list =
    let noting (blocks: string) (names: string) : string =
        $"TRANSITION Tell @@{{ PUBLISH [ME, T, NOONE] Note(SEQ{{ {blocks} }}, {{ {names} }}); @@}}"

    [
        votingFor (noting "" "DIGEST(Block(7, NIL))") ""
        |> violates "a Byzantine node repeats a digest from a statement that nobody reads" "Quiet"

        votingFor (noting "Block(7, NIL)" "") ""
        |> violates "it hashes a record that it saw inside another" "Quiet"

        votingFor (noting "Block(8, SOME(DIGEST(Block(7, NIL))))" "") ""
        |> violates "it reads the parent of such a record" "Quiet"

        votingFor
            (noting "" "DIGEST(Block(8, SOME(DIGEST(Block(7, NIL)))))")
            "LIES Vote v {{ block == DIGEST(Block(7, NIL)); }}"
        |> holds "it cannot open a digest"

        votingFor ("VAR Bool told <- FALSE;" + noting "Block(7, NIL)" "") ""
        + "FAULTS { S AMNESIA; }"
        |> violates "it remembers what a node that may restart has revealed" "Quiet"

        program
            "FAULTS { S BYZANTINE; } RECORD Block { } RECORD Vote { DIGEST<Block> block; }"
            ""
            "TRANSITION Go WHEN [_, ME, NOONE] Vote v WHERE v.block != DIGEST(Block()) @@{ hit <- TRUE; @@}"
            (neverHit "S = { s1 };")
        |> violates "it sends a digest of nothing" "Quiet"
    ]

/// The sink waits for a quorum that only the Byzantine nodes can give it.
let private weighing (faults: string) (size: int) (stake: string) : string =
    program
        $"CONST MAP<Source, Int> stake; FAULTS {{ S BYZANTINE AT MOST {faults}; }} RECORD Vote {{ Int n; }}"
        ""
        $"TRANSITION Go WHEN [S >= {size} BY stake, ME, NOONE] Vote {{{{ n == 1; }}}} @@{{ hit <- TRUE; @@}}"
        (neverHit $"S = {{ s1, s2, s3 }}; INT {{ 1 }}; stake = MAP{{ {stake} }};")

let private weights: Test list =
    [
        for heavy in [ "s1"; "s2"; "s3" ] do
            let stake =
                [ for s in [ "s1"; "s2"; "s3" ] -> s + (if s = heavy then ": 3" else ": 1") ]
                |> String.concat ", "

            weighing "1" 3 stake
            |> violates $"{heavy} is a quorum by itself, although the others look the same" "Quiet"

        weighing "2 BY stake" 2 "s1: 3, s2: 1, s3: 1"
        |> violates "two light nodes may both be Byzantine" "Quiet"

        weighing "2 BY stake" 3 "s1: 3, s2: 1, s3: 1" |> holds "a heavy node may not"

        weighing "0 BY stake" 1 "s1: 1, s2: 0"
        |> holds "Byzantine nodes without weight add nothing to a quorum"
    ]

/// A Byzantine source may tell only one of two sinks, which may forward that.
let private forwarding (members: string) (body: string) : string =
    program
        "FAULTS { S BYZANTINE; } RECORD Vote { Int n; } RECORD Veto { Int n; }"
        "INIT @@{ PUBLISH [ME, T, T] Vote(0); PUBLISH [ME, T, T] Veto(0); @@}"
        $"{members} TRANSITION Go WHEN [p S == 1, _, T] {body}"
        "PROPERTY Total : FORALL a IN T, b IN T : a.hit LEADSTO b.hit  MODEL m { S = { s1 }; T = { t1, t2 }; FAULTY = { s1 }; }"

let private relays: Test list =
    // With *lies* off, these programs have too many states.
    let decides (verdict: Verdict) (name: string) (text: string) : Test =
        test name { Expect.equal (check defaults text).Verdict verdict "the verdict" }

    [
        forwarding "" "Vote v @@{ hit <- TRUE; @@}"
        |> decides Verdict.Violated "a lie need not reach everybody"

        forwarding "" "Vote v @@{ hit <- TRUE; RELAY [p, _, T] Vote {{ v; }} TO T; @@}"
        |> decides Verdict.Holds "a relayed lie does"

        forwarding "" "Vote v @@{ hit <- TRUE; RELAY [p, _, T] Vote {{ n == 0; }} TO T; @@}"
        |> decides Verdict.Violated "a relay covers only its matches"

        forwarding "GOSSIP Vote TO T;" "Vote v @@{ hit <- TRUE; @@}"
        |> decides Verdict.Holds "a gossiped lie reaches everybody"

        forwarding "GOSSIP Vote, Veto TO T;" "(Vote | Veto) v @@{ hit <- TRUE; @@}"
        |> decides Verdict.Holds "so does one that a pattern over several types has matched"

        forwarding "GOSSIP Vote TO T;" "(Vote | Veto) v @@{ hit <- TRUE; @@}"
        |> decides Verdict.Violated "unless GOSSIP omits its type"
    ]

/// A state can have millions of lies, and a time limit must end their listing too.
let private cancelledListing: Test =
    test "a cancelled search lists no further lies" {
        let typed =
            program
                "FAULTS { S BYZANTINE; } RECORD Many { SET<Int> ns; }"
                ""
                "TRANSITION Go WHEN [_, ME, NOONE] Many @@{ hit <- TRUE; @@}"
                (neverHit "S = { s1 };")
            |> Programs.typed
            |> Result.defaultWith failtest

        let started = (Oracles.Subject.startOf Plan.allReductions typed).Value
        started.World.Interrupt <- System.Threading.CancellationToken true

        Expect.throwsT<World.Interrupted>
            (fun () ->
                Universe.inputs
                    started.World
                    (Mommie.Core.Model.Types.TSet(Mommie.Core.Model.Types.TSet Mommie.Core.Model.Types.TBool))
                |> ignore)
            "the listing"
    }

let private generatedSyntax: Test =
    test "generated programs with features parse" {
        for seed in Programs.firstFeatured .. Programs.firstFeatured + 150 do
            match Programs.typed (Programs.generate seed) with
            | Error error -> Expect.isFalse (error.StartsWith "MOM1") $"seed {seed}: {error}"
            | Ok _ -> ()
    }

[<Tests>]
let tests: Test =
    testList
        "regressions"
        (patterns
         @ auditors
         @ retire
         @ others
         @ digests
         @ weights
         @ relays
         @ [ cancelledListing; generatedSyntax ])
