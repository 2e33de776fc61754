/// A search that lacks a digest or EXTERN result for a lie says so.
module Mommie.Soundness.Tests.MissedLies.JunkTests

open Expecto
open Mommie.Core.Semantics
open Mommie.Checking.Result
open Mommie.Testing
open Mommie.Seeding
open Mommie.Soundness.Tests
open Mommie.Soundness.Tests.Oracles
open Mommie.Soundness.Tests.MissedLies.Guesses

let private expectFoundOrReported (what: string) (result: ModelResult) : unit =
    Expect.isTrue (not result.Verdict.IsHolds || List.contains "MOM4033" (omissions result)) what

let private guessing (members: string) (items: string) : string =
    follower
        "RECORD Block { Int height; } RECORD Guess { DIGEST<Block> id; }"
        ("VAR Bool fooled <- FALSE; VAR Int n <- 0; VAR SET<DIGEST<Block>> kept <- {}; "
         + members)
        "!f.fooled"
        items

let private store: string =
    "TRANSITION Take WHEN [_, ME, NOONE] Guess g WHERE kept == {} @@{ kept <- { g.id }; @@}"

/// For each source of values, a program that only that source lets a lie break.
let private needing (source: Learnable.Source) : string =
    let hashing (members: string) : string =
        follower
            "TYPE Hash; EXTERN PURE Hash hash(Int n); RECORD Guess { Hash id; }"
            ("VAR Bool fooled <- FALSE; VAR SET<Hash> kept <- {};" + members)
            "!f.fooled"
            "EXTERN FREE;"

    let inLoop = "FOREACH (x IN kept) { IF (x == g.id) { fooled <- TRUE; } }"

    let summed =
        "n <- 0; FOREACH (i IN SEQ{ 3, 4 }) { n <- n + i; } fooled <- g.id == DIGEST(Block(n));"

    let testing (body: string) : string =
        $"TRANSITION Test WHEN [_, ME, NOONE] Guess g @@{{ {body} @@}}"

    match source with
    | Learnable.Source.Held -> guessing ("INIT @@{ kept <- { DIGEST(Block(7)) }; @@}" + testing inLoop) ""
    | Learnable.Source.Published ->
        (guessing ("INIT @@{ PUBLISH [ME, L, NOONE] Seal(DIGEST(Block(7))); @@}" + testing summed) "")
            .Replace("RECORD Guess", "RECORD Seal { DIGEST<Block> id; } RECORD Guess")
    | Learnable.Source.Constants ->
        (guessing (testing summed) "first = Block(7);").Replace("FAULTS", "CONST Block first; FAULTS")
    | Learnable.Source.Tests -> guessing (testing "fooled <- g.id == DIGEST(Block(n + 7));") ""
    | Learnable.Source.Results -> hashing ("INIT @@{ kept <- { hash(7) }; @@}" + testing inLoop)
    | Learnable.Source.Receipts ->
        (guessing
            "INIT @@{ PUBLISH [ME, F, NOONE] Round(6); @@}
             TRANSITION Test WHEN [F >= 1, ME, NOONE] Round r ANDWHEN [_, ME, NOONE] Guess g
             WHERE g.id == DIGEST(Block(r.n + 1)) @@{ fooled <- TRUE; @@}"
            "")
            .Replace("RECORD Guess", "RECORD Round { Int n; } RECORD Guess")
    // A lie can hold the result only once a first one has made the node compute it.
    | Learnable.Source.Firings ->
        (hashing
            "VAR Int n <- 1; INIT @@{ PUBLISH [ME, F, NOONE] Round(6); @@}
             TRANSITION Test WHEN [F >= 1, ME, NOONE] Round r ANDWHEN [_, ME, NOONE] Guess g
             @@{ IF (EXISTS k IN { n } : g.id == hash(r.n + k)) { fooled <- TRUE; } @@}")
            .Replace("RECORD Guess", "RECORD Round { Int n; } RECORD Guess")

let private without (source: Learnable.Source) (text: string) : ModelResult =
    Learnable.disabled.Value <- Some source

    try
        check Plan.allReductions text
    finally
        Learnable.disabled.Value <- None

let private sources: Learnable.Source list =
    [
        for case in Reflection.FSharpType.GetUnionCases typeof<Learnable.Source> ->
            unbox (Reflection.FSharpValue.MakeUnion(case, [||]))
    ]

let private silent: (string * string) list =
    [
        "a stored lie that could have waited for the value",
        guessing
            (store
             + "TRANSITION Tick WHERE n == 0 @@{ n <- 7; @@}
                TRANSITION Test WHERE DIGEST(Block(n)) IN kept @@{ fooled <- kept == {}; @@}")
            ""
        "junk that is stored and never compared", guessing store ""
        "a value that LIES excludes",
        guessing
            "TRANSITION Test WHEN [_, ME, NOONE] Guess g @@{ n <- 0; FOREACH (i IN SEQ{ 3, 4 }) { n <- n + i; } fooled <- g.id == DIGEST(Block(n)); @@}"
            "LIES Guess g {{ WHERE FALSE; }}"
    ]

[<Tests>]
let all: Test =
    testList
        "missed lies"
        [
            oracleTest Campaigns.Soundness Tier.integration "a node that computes ahead fools nobody without a warning" {
                let outcomes =
                    [
                        for text in Seeds.Sample(programs.Value, 40) do
                            for subject in Option.toList (Subject.ofProgram (FeatureRewrites.retyped (probed text))) do
                                match Adversary.foresight.Compare subject with
                                | Subject.Outcome.Differs how -> failtest $"{how} in\n{text}"
                                | Subject.Outcome.Skipped -> ()
                                | outcome ->
                                    Seeds.Judged()
                                    outcome
                    ]

                if Seeds.AreFixed then
                    Expect.exists outcomes _.IsExcused "a lie that the model lacks"
            }
            oracleTest Campaigns.Soundness Tier.integration "no reduction and no gap in what is learned hides a guess" {
                for text in Seeds.Sample(programs.Value, 12) do
                    expectFoundOrReported text (check Plan.allReductions text)

                    for reduction in [ Plan.Lies; Plan.Deliver; Plan.Lazy ] do
                        expectFoundOrReported
                            $"without {reduction}:\n{text}"
                            (check (Plan.allReductions.Remove reduction) text)

                    for source in sources do
                        expectFoundOrReported $"without {source}:\n{text}" (without source text)

                    Seeds.Judged()
            }
            for source in sources do
                test $"without {source}, a violation becomes a warning" {
                    Expect.equal (check Plan.allReductions (needing source)).Verdict Verdict.Violated "with it"
                    let result = without source (needing source)
                    Expect.equal (result.Verdict, omissions result) (Verdict.Holds, [ "MOM4033" ]) "without it"
                }
            test "junk that is stored only while the value is unknown is reported" {
                guessing
                    "TRANSITION Tick WHERE n == 0 @@{ n <- 7; @@}
                     TRANSITION Take WHEN [_, ME, NOONE] Guess g @@{ IF (g.id != DIGEST(Block(n))) { kept <- { g.id }; } @@}
                     TRANSITION Test WHERE n == 7 && DIGEST(Block(n)) IN kept @@{ fooled <- TRUE; @@}"
                    ""
                |> check Plan.allReductions
                |> expectFoundOrReported "a vote for a block that is yet to come"
            }
            test "a type that has nothing but junk is reported" {
                follower
                    "TYPE Outcome; EXTERN Outcome run(); RECORD Update { Outcome value; }"
                    "VAR SET<Outcome> got <- {}; TRANSITION Take WHEN [_, ME, NOONE] Update u @@{ got <- got UNION { u.value }; @@}"
                    "COUNT(f.got) <= 1"
                    ""
                |> check Plan.allReductions
                |> expectFoundOrReported "an equivocation"
            }
            for name, text in silent do
                test $"there is no warning of {name}" {
                    let result = check Plan.allReductions text
                    Expect.equal (result.Verdict, omissions result) (Verdict.Holds, []) "the result"
                }
            test "honest statements do not use up the limit on accepted lies" {
                let text =
                    guessing
                        "INIT @@{ FOREACH (i IN 5 .. 7) { PUBLISH [ME, F, NOONE] Guess(DIGEST(Block(i))); } @@}
                         TRANSITION Take WHEN [_, ME, NOONE] Guess g WHERE n < 4 && g.id == DIGEST(Block(n + 5))
                         @@{ n <- n + 1; fooled <- n == 4; @@}"
                        ""

                Expect.equal (check Plan.allReductions text).Verdict Verdict.Violated "the first lie is the fourth step"
            }
            test "nor do replies to them, and a limit that withholds a value is named" {
                let acknowledged (issuer: string) : ModelResult =
                    follower
                        "RECORD Block { Int n; } RECORD Append { Int n; DIGEST<Block> id; } RECORD Ack { Int n; } RECORD Guess { DIGEST<Block> id; }"
                        $"VAR Int n <- 0; VAR Bool fooled <- FALSE;
                          TRANSITION Send FOR Int k IN {{ n }} WHERE k < 3 @@{{ PUBLISH [ME, F, NOONE] Append(k, DIGEST(Block(k))); @@}}
                          TRANSITION Store WHEN [{issuer}, ME, NOONE] Append a @@{{ PUBLISH [ME, F, NOONE] Ack(a.n); @@}}
                          TRANSITION Commit WHEN [F >= 1, ME, NOONE] Ack a WHERE a.n == n && n < 3 @@{{ n <- n + 1; @@}}
                          TRANSITION Pay WHEN [l L == 1, ME, NOONE] Guess g WHERE n == 3 && g.id == DIGEST(Block(n * 100)) @@{{ fooled <- TRUE; @@}}"
                        "!f.fooled"
                        "INT 0 .. 1;"
                    |> check Plan.allReductions

                Expect.equal (acknowledged "p F == 1").Verdict Verdict.Violated "no reply can stem from a lie"
                Expect.exists (acknowledged "_").LeftOut (fun cut -> cut.Budget = "accepted-lies") "some can"
            }
            test "digests that differ in a principal which a constant names are told apart" {
                (follower
                    "CONST Leader one; CONST Leader other; RECORD Block { Int n; Leader payee; } RECORD Guess { DIGEST<Block> id; }"
                    ("VAR Bool fooled <- FALSE; VAR SET<DIGEST<Block>> kept <- {};
                      INIT @@{ PUBLISH [ME, F, NOONE] Guess(DIGEST(Block(7, one))); @@}
                      TRANSITION Open WHERE kept != {} @@{ PUBLISH [ME, F, NOONE] Block(7, other); @@}
                      TRANSITION Test WHEN [F >= 1, ME, NOONE] Block b @@{ fooled <- DIGEST(b) IN kept; @@}"
                     + store)
                    "!f.fooled"
                    "one = l1; other = l2; INT 0 .. 1;")
                    .Replace("{ l1 }", "{ l1, l2 }")
                |> check Plan.allReductions
                |> expectFoundOrReported "the other payee"
            }
        ]
