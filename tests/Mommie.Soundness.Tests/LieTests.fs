/// Byzantine nodes can send what a receiver tests for, wherever the value comes from and however the test is written.
module Mommie.Soundness.Tests.LieTests

open System
open Expecto
open Mommie.Core.Semantics
open Mommie.Checking.Result
open Mommie.Checking.Tlc
open Mommie.Testing
open Mommie.Soundness.Tests.Oracles
open Mommie.Soundness.Tests.MissedLies.Guesses
open Mommie.Seeding

/// How a follower names the block that the next one must extend.
type private Link =
    {
        Declarations: string
        Type: string
        /// the expected value, from a block and the received statement `m`
        Of: string -> string
    }

let private digests: Link =
    {
        Declarations = ""
        Type = "DIGEST<Block>"
        Of = fun block -> $"DIGEST({block})"
    }

/// No statement holds this record, and the value depends on a field of the lie.
let private nested: Link =
    {
        Declarations = "RECORD Step { DIGEST<Block> after; Bool good; }"
        Type = "DIGEST<Step>"
        Of = fun block -> $"DIGEST(Step(DIGEST({block}), m.good))"
    }

let private hashes: Link =
    {
        Declarations = "TYPE Hash; EXTERN PURE Hash hash(Int n); EXTERN PURE Hash chain(Hash after, Bool good);"
        Type = "Hash"
        Of = fun block -> $"chain(hash({block}.height), m.good)"
    }

/// The declarations of a follower's first block, and the expression for it. No honest node publishes it, and its height is outside INT.
let private origins: (string * string) list =
    [
        "VAR Block tip <- Block(7);", "tip"
        "VAR Block tip <- Block(0); INIT @@{ tip <- Block(7); @@}", "tip"
        "VAR Int ticks <- 6; INPUT tick(); TRANSITION Tick ON tick() @@{ ticks <- ticks + 1; @@}", "Block(ticks)"
        "VAR MAP<Int, Block> log <- MAP{0: Block(7)};", "log[0]"
        "", "first"
        "", "genesis()"
    ]

/// Transitions that set `fooled` for a statement whose link is the expected value, of the given type.
let private tests: (string -> string -> string) list =
    let fooled = "@@{ fooled <- TRUE; @@}"
    let any = "TRANSITION Follow WHEN [_, ME, NOONE] Next m"

    [
        fun _ value -> $"{any} {{{{ link == {value}; }}}} {fooled}"
        fun _ value -> $"{any} WHERE {value} == m.link {fooled}"
        fun _ value -> $"{any} WHERE m.link IN {{ {value} }} {fooled}"
        fun _ value -> $"{any} @@{{ IF (m.link == {value}) {{ fooled <- TRUE; }} @@}}"
        fun t value -> $"{any} @@{{ {t} wanted <- {value}; fooled <- fooled || wanted == m.link; @@}}"
        fun _ value -> $"FUNCTION Bool fits(Next m) = m.link == {value}; {any} WHERE fits(m) {fooled}"
        fun _ value -> $"{any} WHERE GET(MAP{{ {value}: TRUE }}, m.link, FALSE) {fooled}"
        fun _ value ->
            $"TRANSITION Follow WHERE KNOWN [_, ME, NOONE] Next m {{{{ WHERE m.link == {value}; }}}} {fooled}"
    ]

let private chain
    (link: Link)
    (origin: string, block: string)
    (test: string -> string -> string)
    (items: string)
    : string =
    $$"""PROGRAM T ROLE Leader L; ROLE Follower F; CONST Block first; FAULTS { L BYZANTINE; }
RECORD Block { Int height; } {{link.Declarations}} RECORD Next { Bool good; {{link.Type}} link; }
FUNCTION Block genesis() = Block(7);
NODE Follower IN F { VAR Bool fooled <- FALSE; {{origin}} {{test link.Type (link.Of block)}} }
INVARIANT Probes : { SEQ{ f.fooled } | f IN F } != { SEQ{} }
INVARIANT Safe : FORALL f IN F : !f.fooled
MODEL m { L = { l1 }; F = { f1 }; first = Block(8); INT 0 .. 0; EXTERN FREE; {{items}} }"""

/// Every combination; only a Byzantine node can fool the follower, in each.
let private chains: string list =
    [
        for link in [ digests; nested; hashes ] do
            for origin in origins do
                for test in tests -> chain link origin test
    ]
    |> List.mapi (fun i text -> text (if i % 5 = 0 then "DEPTH 0;" else ""))

let private sample (count: int) : string seq =
    if Seeds.AreFixed then
        List.randomSampleWith (Random 1) count chains
    else
        Seeds.Sample(chains, count)

/// The oracles' outcomes, but for those that were skipped.
let private compared (oracles: Subject.Oracle list) (texts: string seq) : Subject.Outcome list =
    [
        for text in texts do
            let probed = text.Replace("INVARIANT Safe : FORALL f IN F : !f.fooled", "")

            for subject in Option.toList (Subject.ofProgram (FeatureRewrites.retyped probed)) do
                for oracle in oracles do
                    match oracle.Compare subject with
                    | Subject.Outcome.Differs how -> failtest $"{oracle.Name}: {how} in\n{text}"
                    | Subject.Outcome.Skipped -> ()
                    | outcome ->
                        Seeds.Judged()
                        outcome
    ]

let private verdict (name: string) (expected: Verdict) (warnings: string list) (text: string) : Test =
    test name {
        let result = check Plan.allReductions text
        Expect.equal result.Verdict expected "the verdict"
        Expect.equal (omissions result) warnings "the warnings about omissions"
    }

/// Each accepted lie enables another, for ever. `n` counts them.
let private endless: (string * (string -> string -> string)) list =
    let counting (declarations: string) (members: string) (claim: string) (items: string) : string =
        follower declarations ("VAR Int n <- 0; " + members) claim items

    [
        "blocks",
        counting
            "RECORD Block { Bool root; OPTION<DIGEST<Block>> parent; }"
            "VAR Block tip <- Block(TRUE, NIL);
             TRANSITION Follow WHEN [_, ME, NOONE] Block b {{ root == FALSE; parent == SOME(DIGEST(tip)); }} @@{ tip <- b; n <- n + 1; @@}"
        "a counter",
        counting
            "RECORD Epoch { Int k; } RECORD Tick { DIGEST<Epoch> id; }"
            "TRANSITION Follow WHEN [l L == 1, ME, NOONE] Tick t {{ id == DIGEST(Epoch(n + 5)); }} @@{ n <- n + 1; @@}"
        "a later step",
        counting
            "RECORD Epoch { Int k; } RECORD Tick { DIGEST<Epoch> id; }"
            "VAR Int next <- 0;
             TRANSITION Follow WHEN [_, ME, NOONE] Tick t {{ id == DIGEST(Epoch(n + 5)); }} @@{ next <- n + 1; @@}
             TRANSITION Adopt FOR Int k IN { next } @@{ n <- k; @@}"
    ]

let private limits: Test list =
    [
        for name, program in endless do
            test $"a chain through {name} ends, and DEPTH lengthens it" {
                let result = check Plan.allReductions (program "f.n <= 5" "DEPTH 0;")
                Expect.equal result.Verdict Verdict.Holds "with a small DEPTH"
                Expect.exists result.Bounds _.Contains("built on more than 2 lies") "the limit is reported"

                Expect.equal
                    (check Plan.allReductions (program "f.n <= 2" "DEPTH 0;")).Verdict
                    Verdict.Violated
                    "within the limit"

                Expect.equal
                    (check Plan.allReductions (program "f.n <= 3" "DEPTH 3;")).Verdict
                    Verdict.Violated
                    "with DEPTH 3"
            }

        follower
            "RECORD Epoch { Int k; } RECORD Go { DIGEST<Epoch> id; } RECORD Tick { Int k; }"
            "VAR Int n <- 0;
             TRANSITION Vote WHEN [_, ME, NOONE] Go g WHERE g.id == DIGEST(Epoch(n)) @@{ PUBLISH [ME, F, NOONE] Tick(n); @@}
             TRANSITION Next WHEN [F >= 1, ME, NOONE] Tick t WHERE t.k == n @@{ n <- n + 1; @@}"
            "f.n <= 5"
            "INT 0 .. 1;"
        |> verdict "a chain through an honest reply ends" Verdict.Holds []

        follower
            "TYPE Hash; EXTERN PURE Hash hash(Int k); RECORD Go { Hash id; }"
            "VAR Int n <- 0; TRANSITION Next WHEN [_, ME, NOONE] Go g @@{ IF (g.id == hash(n)) { n <- n + 1; } @@}"
            "f.n <= 9"
            "EXTERN FREE;"
        |> verdict "a chain through a test in a body ends" Verdict.Holds []

        follower
            "RECORD Link { OPTION<DIGEST<Link>> before; } RECORD Claim2 { DIGEST<Link> id; }"
            "VAR DIGEST<Link> head <- DIGEST(Link(NIL)); VAR Int n <- 0; VAR Bool fooled <- FALSE; INPUT tick();
             TRANSITION Tick ON tick() @@{ head <- DIGEST(Link(SOME(head))); n <- n + 1; @@}
             TRANSITION Follow WHEN [_, ME, NOONE] Claim2 c {{ id == head; }} WHERE n == 6 @@{ fooled <- TRUE; @@}"
            "!f.fooled"
            "DEPTH 0; INPUT tick AT MOST 6;"
        |> verdict "a chain that no lie has touched is free of DEPTH" Verdict.Violated []
    ]

let private dags: Test list =
    let dag (trigger: string) (items: string) : string =
        follower
            "RECORD Vertex { Int r; Int load; SET<DIGEST<Vertex>> parents; }"
            $"VAR SET<Vertex> dag <- {{}};
              FUNCTION SET<DIGEST<Vertex>> below(Int r) = {{ DIGEST(x) | x IN dag, x.r == r - 1 }};
              FUNCTION Bool isRooted(Vertex v) = v.parents SUBSETEQ below(v.r);
              TRANSITION Add WHEN [_, ME, NOONE] Vertex v {trigger} @@{{ dag <- dag UNION {{ v }}; @@}}"
            "FORALL v IN f.dag, w IN f.dag : v == w || !(v EXTENDS w)"
            ("INT 1 .. 4; " + items)

    [
        for name, trigger in
            [
                "SUBSETEQ in the pattern", "{{ WHERE v.parents SUBSETEQ below(v.r); }}"
                "SUBSETEQ in the guard", "WHERE v.r + 1 > 0 && v.parents SUBSETEQ below(v.r)"
                "an equality in the guard", "WHERE below(v.r) == v.parents"
                "a FORALL in the guard", "WHERE FORALL p IN v.parents : EXISTS x IN dag : DIGEST(x) == p"
                "a FUNCTION", "WHERE isRooted(v)"
                "no condition", ""
            ] do
            dag trigger ""
            |> verdict $"a hashed DAG with {name} is searched" Verdict.Violated []

        dag "WHERE v.parents SUBSETEQ below(v.r)" "DEPTH 4;"
        |> verdict "its digests need not be listable" Verdict.Violated []

        test "narrowing hides no evaluation error" {
            let result =
                check
                    Plan.allReductions
                    (dag "WHERE 1 / COUNT(v.parents MINUS below(v.r)) > 0 && v.parents SUBSETEQ below(v.r)" "DEPTH 0;")

            Expect.isTrue (result.Diagnostics |> List.exists (fun d -> d.Code = "MOM4009")) "the division by zero"
        }
    ]

let private omitted: Test list =
    let hashed =
        "TYPE Hash; EXTERN PURE Hash link(Hash after, Bool good); EXTERN PURE Hash origin();"

    let entries (guard: string) (items: string) : string =
        follower
            (hashed + " RECORD Entry { Hash after; Bool good; Hash hash; }")
            $"VAR Hash head <- origin(); VAR Bool seen <- FALSE;
              TRANSITION Add WHEN [_, ME, NOONE] Entry e WHERE {guard} e.hash == link(e.after, e.good) @@{{ seen <- TRUE; @@}}"
            "!f.seen"
            ("EXTERN FREE; " + items)

    let waiting (trigger: string) (items: string) : string =
        follower
            "RECORD Step { Int n; }"
            $"VAR Int expected <- 5; VAR Bool seen <- FALSE; TRANSITION Add WHEN [_, ME, NOONE] Step s {trigger} @@{{ seen <- TRUE; @@}}"
            "!f.seen"
            items

    [
        entries "" ""
        |> verdict "a hash of an arbitrary hash is an omission" Verdict.Holds [ "MOM4033" ]
        entries "e.after == head &&" ""
        |> verdict "unless the trigger fixes it" Verdict.Violated []
        entries "" "LIES Entry e {{ WHERE FALSE; }}"
        |> verdict "or nothing may be invented" Verdict.Holds []
        entries "" "FAULTY = {};" |> verdict "or nobody lies" Verdict.Holds []

        follower
            (hashed + " RECORD Batch { SEQ<Bool> items; Hash hash; }")
            "VAR Hash head <- origin(); VAR Bool seen <- FALSE; VAR Bool done <- FALSE;
             TRANSITION Add WHEN [_, ME, NOONE] Batch b WHERE LEN(b.items) == 2 && !done
             @@{ done <- TRUE; FOREACH (x IN b.items) { head <- link(head, x); } seen <- head == b.hash; @@}"
            "!f.seen"
            "EXTERN FREE;"
        |> verdict "so is a hash that a loop computes" Verdict.Holds [ "MOM4033" ]

        follower
            "TYPE Result; EXTERN Result run(); RECORD Guess { Result value; }"
            "VAR Bool seen <- FALSE; VAR Bool done <- FALSE;
             TRANSITION Add WHEN [_, ME, NOONE] Guess g WHERE !done @@{ done <- TRUE; Result r <- run(); seen <- r == g.value; @@}"
            "!f.seen"
            "EXTERN FREE;"
        |> verdict "and the result of a call that is yet to come" Verdict.Holds [ "MOM4033" ]

        waiting "{{ n == expected; }}" ""
        |> verdict "a pattern that waits for an integer outside the default INT" Verdict.Holds [ "MOM4034" ]
        waiting "WHERE s.n == expected + 1" ""
        |> verdict "a guard that does" Verdict.Holds [ "MOM4034" ]
        follower
            "RECORD Step { Int n; } RECORD Leap { Int n; }"
            "VAR Bool seen <- FALSE; TRANSITION Add WHEN [_, ME, NOONE] (Step | Leap) s {{ n == 5; }} @@{ seen <- TRUE; @@}"
            "!f.seen"
            ""
        |> verdict "a pattern over several types that does" Verdict.Holds [ "MOM4034" ]
        waiting "WHERE expected < s.n" ""
        |> verdict "a lower bound that does" Verdict.Holds [ "MOM4034" ]
        waiting "{{ n == expected; }}" "INT 0 .. 1;"
        |> verdict "a stated INT is deliberate" Verdict.Holds []

        follower
            "CONST String admin; RECORD Login { String user; }"
            "VAR Bool seen <- FALSE; TRANSITION Add WHEN [_, ME, NOONE] Login(admin) @@{ seen <- TRUE; @@}"
            "!f.seen"
            "admin = \"root\";"
        |> verdict "a MODEL's own strings are lies" Verdict.Violated []
    ]

/// Results that a real Byzantine node would compute ahead.
let private lateTests: Test list =
    let program (members: string) (claim: string) : string =
        follower
            "TYPE Hash; EXTERN PURE Hash origin(); EXTERN PURE Hash link(Hash after, Bool op); EXTERN Bool apply(Bool op);
             EXTERN READS Hash root(); RECORD Entry { Bool op; Hash hash; } RECORD Echo { Entry entry; }"
            ("VAR Hash head <- origin(); VAR SET<Entry> kept <- {}; VAR Bool fooled <- FALSE; "
             + members)
            claim
            "EXTERN FREE; LIES Echo e {{ WHERE FALSE; }}"

    let take (guard: string) (body: string) : string =
        $"TRANSITION Take WHEN [_, ME, NOONE] Entry e WHERE kept == {{}} {guard} @@{{ kept <- {{ e }}; {body} @@}}"

    let later (test: string) : string =
        $"TRANSITION Check FOR Entry e IN kept @@{{ fooled <- {test}; @@}}"

    [
        test "a test in a later step, in a claim or after a stateful call is passed or reported" {
            for test in
                [
                    "e.hash == link(head, e.op)"
                    "e == Entry(TRUE, link(head, e.op))"
                    "e.hash IN { link(h, e.op) | h IN { head } }"
                    "GET(MAP{ link(head, e.op): TRUE }, e.hash, FALSE)"
                    "WEIGHT({ e.hash }, MAP{ link(head, e.op): 1 }) == 1"
                    "COUNT({ e.hash, link(head, e.op) }) == 1"
                ] do
                let echoed =
                    $"TRANSITION Check WHEN [F >= 1, ME, NOONE] Echo m @@{{ Entry e <- m.entry; fooled <- {test}; @@}}"

                for text in
                    [
                        program (take "" "" + later test) "!f.fooled"
                        program (take "" "PUBLISH [ME, F, NOONE] Echo(e);" + echoed) "!f.fooled"
                        program (take "" "") ("FORALL e IN f.kept : !(" + test.Replace("head", "f.head") + ")")
                        program (take "" $"apply(e.op); head <- root(); fooled <- {test};") "!f.fooled"
                    ] do
                    let result = check Plan.allReductions text
                    Expect.isTrue (result.Verdict.IsViolated || List.contains "MOM4033" (omissions result)) text
        }

        for name, declarations, members in
            [
                "three distinct results",
                "EXTERN Root run();",
                "VAR SET<Root> roots <- {}; VAR Int n <- 0;
                 WHEN [_, ME, NOONE] Say s WHERE n < 3
                 @@{ n <- n + 1; Root r <- run(); IF (r == s.root) { roots <- roots UNION { r }; } fooled <- COUNT(roots) == 3; @@}"

                "a hash of a lie",
                "TYPE Hash; EXTERN Bool run(); EXTERN READS Root state(); EXTERN PURE Hash hash(Root r);",
                "VAR SET<Hash> said <- {};
                 WHEN [_, ME, NOONE] Say s WHERE said == {} @@{ said <- { hash(s.root) }; @@}
                 TRANSITION Run WHERE said != {} @@{ Hash old <- hash(state()); run(); fooled <- hash(state()) IN said MINUS { old }; @@}"

                "the agreement of a quorum",
                "EXTERN Bool run(); EXTERN READS Root state(); RECORD Vote { Root root; }",
                "WHEN [_, ME, NOONE] Say s @@{ PUBLISH [ME, F, NOONE] Vote(s.root); @@}
                 TRANSITION Run @@{ run(); PUBLISH [ME, F, NOONE] Vote(state()); @@}
                 WHEN [F >= 2, ME, NOONE] Vote v @@{ fooled <- TRUE; @@}"
            ] do
            test $"a late test through {name} is reported" {
                let text =
                    follower
                        ("TYPE Root; RECORD Say { Root root; }" + declarations)
                        ("VAR Bool fooled <- FALSE;" + members)
                        "!f.fooled"
                        ""

                Expect.contains (omissions (check Plan.allReductions text)) "MOM4033" "the warning"
            }

        program
            (take "&& (e.hash == link(head, e.op) || e.hash == head)" ""
             + later "!(e.hash IN { head, link(head, e.op) })")
            "!f.fooled"
        |> verdict "a value that has passed one of two checks is not reported" Verdict.Holds []

        follower
            "RECORD Block { Int n; } RECORD Next { DIGEST<Block> link; } EXTERN PURE Bool follows(Next m, Block b);"
            "VAR Bool fooled <- FALSE; WHEN [_, ME, NOONE] Next m WHERE follows(m, Block(7)) @@{ fooled <- TRUE; @@}"
            "!f.fooled"
            "follows(x, b) = x.link == DIGEST(b);"
        |> verdict "a test in the MODEL's definition of an EXTERN is passed" Verdict.Violated []

        follower
            "TYPE Seal; RECORD Block { Bool b; } RECORD Vote { DIGEST<Block> block; Seal seal; }
             EXTERN PURE Seal sign(DIGEST<Block> d); EXTERN PURE Bool valid(Vote v);"
            "VAR Bool fooled <- FALSE; WHEN [_, ME, NOONE] Vote v @@{ fooled <- valid(v); @@}"
            "!f.fooled"
            ""
        |> verdict "a predicate without any table is not taken for FALSE" Verdict.Violated []

        program (take "&& e.hash == link(head, e.op)" "" + later "e.hash != link(head, e.op)") "!f.fooled"
        |> verdict "a value that was checked on receipt is not reported" Verdict.Holds []

        program (take "" "" + later "e.hash == head && e.hash != origin()") "!f.fooled"
        |> verdict "nor is a result that is known from the start" Verdict.Holds []
    ]

[<Tests>]
let all: Test =
    testList
        "lies"
        [
            oracleTest Campaigns.Soundness Tier.integration "a Byzantine node passes every test for a digest or hash" {
                for text in sample 12 do
                    for reductions in [ Plan.allReductions; Set.empty ] do
                        Expect.equal (check reductions text).Verdict Verdict.Violated text
                        Seeds.Judged()
            }
            oracleTest
                Campaigns.Soundness
                Tier.integration
                "chains agree with concrete Byzantine nodes and without reductions" {
                let outcomes = compared (Adversary.oracles @ Safety.oracles) (sample 6)

                Expect.isNonEmpty outcomes "comparisons"
            }
            oracleTest Campaigns.Tlc Tier.long "TLC agrees on chains" {
                use jvm = new ResidentTlc.Jvm(TlaChecker.find ())
                Expect.isNonEmpty (compared [ (Tlc.oracles jvm).Head ] (sample 6)) "comparisons"
            }
            yield! limits
            yield! dags
            yield! omitted
            yield! lateTests
        ]
