/// Programs in which a Byzantine node fools a follower if it can guess a value. They differ in the kind of that value, in where it comes
/// from, in the way by which the lie gets to the test, and in the test.
module internal Mommie.Soundness.Tests.MissedLies.Guesses

open Mommie.Core.Semantics
open Mommie.Checking
open Mommie.Checking.Result
open Mommie.Soundness.Tests

/// The declarations of a kind of value, its type, and the value for an integer.
let private kinds: (string * string * (string -> string)) list =
    [
        "RECORD Block { Int height; }", "DIGEST<Block>", (fun n -> $"DIGEST(Block({n}))")
        "TYPE Hash; EXTERN PURE Hash hash(Int n);", "Hash", (fun n -> $"hash({n})")
        "RECORD Block { Int height; } RECORD Step { DIGEST<Block> after; }",
        "DIGEST<Step>",
        (fun n -> $"DIGEST(Step(DIGEST(Block({n}))))")
    ]

/// Where the integer comes from. `{f}` stands for the follower in a claim.
type private Source =
    {
        Members: string
        /// the rest of the testing transition's trigger, and the start of its body
        Trigger: string
        Statements: string
        Integer: string
    }

let private sources: Source list =
    let plain (members: string) (integer: string) : Source =
        {
            Members = members
            Trigger = ""
            Statements = ""
            Integer = integer
        }

    [
        plain "" "7"
        plain "VAR Int n <- 7;" "{f}n"
        plain "VAR Int n <- 0; TRANSITION Tick WHERE n == 0 @@{ n <- 7; @@}" "{f}n * 2 + 7"
        plain "VAR Int n <- 0; TRANSITION Tick WHERE n == 0 && heard @@{ n <- 7; @@}" "{f}n"
        { plain "VAR Int n <- 1;" "n + r.n" with
            Trigger = "[h H == 1, ME, NOONE] Round r"
        }
        { plain "VAR Int n <- 1;" "sum" with
            Statements = "sum <- n; FOREACH (i IN SEQ{ 2, 3 }) { sum <- sum + i; }"
        }
    ]

/// Conditions that are true if the first value is the second.
let private tests: (string -> string -> string) list =
    [
        fun lie value -> $"{lie} == {value}"
        fun lie value -> $"{value} IN {{ {lie} }}"
        fun lie value -> $"Guess({lie}) == Guess({value})"
        fun lie value -> $"{{ {lie} }} SUBSETEQ {{ {value} }}"
        fun lie value -> $"{{ {lie} }} MINUS {{ {value} }} == {{}}"
        fun lie value -> $"COUNT({{ {lie}, {value} }}) == 1"
        fun lie value -> $"GET(MAP{{ {value}: TRUE }}, {lie}, FALSE)"
        fun lie value -> $"SEQ{{ SOME({value}) }} == SEQ{{ SOME({lie}) }}"
    ]

/// The follower's transitions and its probe, for each way from the lie to the test.
let private ways
    (source: Source)
    (valueOf: string -> string)
    (test: string -> string -> string)
    : (string * string) list =
    let value = valueOf (source.Integer.Replace("{f}", ""))
    let lie = "[l L == 1, ME, NOONE] Guess g"

    let trigger (patterns: string list) : string =
        match List.filter ((<>) "") (source.Trigger :: patterns) with
        | [] -> ""
        | all -> "WHEN " + String.concat " ANDWHEN " all

    let take (body: string) : string =
        $"TRANSITION Take WHEN {lie} WHERE !heard @@{{ heard <- TRUE; {body} @@}}"

    let testing (patterns: string list) (rest: string) (condition: string) : string =
        $"TRANSITION Test {trigger patterns} {rest} @@{{ {source.Statements} IF ({condition}) {{ fooled <- TRUE; }} @@}}"

    let guarding (patterns: string list) (guard: string) : string =
        $"TRANSITION Test {trigger patterns} {guard} @@{{ fooled <- TRUE; @@}}"

    let echo = take "PUBLISH [ME, F, NOONE] Echo(g.id);"

    [
        for transitions in
            [
                testing [ lie ] "" (test "g.id" value)
                take "kept <- { g.id };"
                + testing [] "FOR Guess k IN { Guess(x) | x IN kept }" (test "k.id" value)
                echo + testing [ "[F >= 1, ME, NOONE] Echo e" ] "" (test "e.id" value)

                if source.Statements = "" then
                    guarding [ lie ] $"""WHERE {test "g.id" value}"""
                    guarding [] $"WHERE KNOWN [L >= 1, ME, NOONE] Guess({value})"
                    echo + guarding [] $"WHERE KNOWN [F >= 1, ME, NOONE] Echo({value})"

                    take ""
                    + guarding [] $"""WHERE heard UNLESS {lie} {{{{ WHERE !({test "g.id" value}); }}}} WITHIN wait"""
            ] -> transitions, "f.fooled"

        if source.Statements = "" && source.Trigger = "" then
            yield
                take "kept <- { g.id };",
                $"""EXISTS x IN f.kept : {test "x" (valueOf (source.Integer.Replace("{f}", "f.")))}"""
    ]

/// Every combination. Its `Probes` hold, and `Safe` says that no follower is fooled.
let programs: Lazy<string list> =
    lazy
        List.distinct
            [
                for declarations, t, valueOf in kinds do
                    for source in sources do
                        for test in tests do
                            for transitions, isFooled in ways source valueOf test ->
                                $$"""PROGRAM T ROLE Liar L; ROLE Helper H; ROLE Follower F; FAULTS { L BYZANTINE; } DURATION wait;
{{declarations}} RECORD Guess { {{t}} id; } RECORD Echo { {{t}} id; } RECORD Round { Int n; }
NODE Helper IN H { INIT @@{ PUBLISH [ME, F, NOONE] Round(6); @@} }
NODE Follower IN F {
  VAR Bool fooled <- FALSE; VAR Bool heard <- FALSE; VAR SET<{{t}}> kept <- {}; VAR Int sum <- 0; {{source.Members}}
  {{transitions}}
}
INVARIANT Probes : { SEQ{ {{isFooled}} } | f IN F } != { SEQ{} }
INVARIANT Safe : FORALL f IN F : !({{isFooled}})
MODEL m { L = { l1 }; H = { h1 }; F = { f1 }; INT 0 .. 0; EXTERN FREE; }"""
            ]

/// The program without the invariant that a lie can violate.
let probed (text: string) : string =
    text.Split '\n'
    |> Array.filter (fun line -> not (line.StartsWith("INVARIANT Safe", System.StringComparison.Ordinal)))
    |> String.concat "\n"

let check (reductions: Set<Plan.Reduction>) (text: string) : ModelResult =
    let program = FeatureRewrites.retyped text

    Checker.check
        { defaults with
            Reductions = reductions
            Workers = 1
            MaxStates = Some 50_000L
        }
        program
        program.Models.Head

/// The codes of the warnings about omissions.
let omissions (result: ModelResult) : string list =
    result.Diagnostics
    |> List.map _.Code
    |> List.filter _.StartsWith("MOM403", System.StringComparison.Ordinal)

/// A follower of a Byzantine leader, with these declarations, members and MODEL items.
let follower (declarations: string) (members: string) (claim: string) (items: string) : string =
    $"PROGRAM T ROLE Leader L; ROLE Follower F; FAULTS {{ L BYZANTINE; }} {declarations}
      NODE Follower IN F {{ {members} }}
      INVARIANT Claim : FORALL f IN F : {claim}
      MODEL m {{ L = {{ l1 }}; F = {{ f1 }}; {items} }}"
