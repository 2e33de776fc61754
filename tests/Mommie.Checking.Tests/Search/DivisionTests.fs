/// The sum of a MODEL's units is the result of its undivided check, with every count and warning.
module Mommie.Checking.Tests.DivisionTests

open System.Text.RegularExpressions
open Expecto
open Mommie.Core.Semantics
open Mommie.Checking
open Mommie.Checking.Result
open Mommie.Checking.Tests.Programs
open Mommie.Testing
open Mommie.Seeding

/// The result from units, and their names. Each is computed before any is read, as shards do.
let private divided (shards: int) (options: Options) (text: string) : (ModelResult * string list) option =
    let typedProgram = typed text
    let names = ResizeArray<string>()

    let units =
        { new Division.IUnits with
            member _.Count = shards

            member _.Declare<'a>(name: string, _: string, _: float, compute: unit -> 'a) : Lazy<'a> =
                names.Add name
                Lazy<'a>.CreateFromValue(compute ())
        }

    Division.divide units options "test.mommie" typedProgram typedProgram.Models.Head
    |> Option.map (fun parts -> parts.Result.Value, List.ofSeq names)

/// A search that stops at a violation has seen other states if it began with one placement.
let private comparable (options: Options) (result: ModelResult) : ModelResult =
    match result.Verdict with
    | _ when options.Manner.IsSimulation ->
        { result with
            Verdict =
                if result.Verdict.IsUndecided then
                    Verdict.Undecided ""
                else
                    result.Verdict
            DistinctStates = 0L
            CollisionProbability = 0.0
            Walked = result.Walked |> Option.map (fun walked -> { walked with Uncounted = false })
        }
    | Verdict.Violated when not options.ContinueAfterViolation ->
        // The violation's level counts only if it has a state within BOUND, which may belong to another placement.
        let isShort =
            result.Violation
            |> Option.exists (fun v -> v.Trace.Steps.Length = result.Depth + 1)

        { result with
            DistinctStates = 0L
            GeneratedStates = 0L
            Depth = if isShort then result.Depth + 1 else result.Depth
            CollisionProbability = 0.0
            Coverage = []
            Reductions = []
            Bounds = result.Bounds |> List.filter (_.StartsWith("BOUND cut off") >> not)
        }
    | _ -> result

let private manners: Options[] =
    [|
        defaults
        { defaults with
            ContinueAfterViolation = true
        }
        { defaults with
            Reductions = Plan.allReductions - set [ Plan.Crash; Plan.Placements ]
        }
        { defaults with
            Manner = Manner.Simulation(walksOf (Search.RandomWalk.epoch + 300L) 7L 3)
        }
        { defaults with
            Manner = Manner.Simulation(walksOf (Search.RandomWalk.epoch + 300L) 7L 3)
            ContinueAfterViolation = true
        }
    |]

/// Whether the program had several units, if it was compared.
let private compareOne (seed: int) (generated: string) : bool option =
    let text = Regex.Replace(generated, @"FAULTY = \{[^}]*\};", "")
    let options = manners[seed % manners.Length]

    let probe =
        checkWith
            { options with
                MaxStates = Some(Tier.size 3_000L 20_000L)
                Manner = Manner.BreadthFirst
                ContinueAfterViolation = true
            }
            text

    let isSmall =
        max probe.DistinctStates (defaultArg probe.LivenessStates 0L) < Tier.size 3_000L 20_000L

    match (if isSmall then divided 3 options text else None) with
    | Some(merged, names) ->
        Expect.equal (comparable options merged) (comparable options (checkWith options text)) $"seed {seed}:\n{text}"
        Some(names.Length > 1)
    | None -> None

/// Only a run without a Byzantine node brings the number 6 to `c`, unless lies include it.
let private relayed (numbers: string) : string =
    program
        "FAULTS { R BYZANTINE AT MOST 1; }\nCONST Replica A;\nCONST Replica B;\nCONST Replica C;"
        "RECORD X { Int n; }"
        """  VAR Int at <- 0;
  VAR Bool bad <- FALSE;
  TRANSITION Begin WHERE ME == A && at == 0 @@{ at <- 1; PUBLISH [ME, R, NOONE] X(5); @@}
  TRANSITION Pass WHEN [A, ME, NOONE] X {{ n == 5; }} WHERE ME == B && at == 0 @@{ at <- 1; PUBLISH [ME, R, NOONE] X(6); @@}
  TRANSITION End WHEN [B, ME, NOONE] X {{ n == 6; }} WHERE ME == C @@{ bad <- TRUE; @@}"""
        "FORALL r IN HONEST(R) : !r.bad"
        $"R = {{a, b, c}}; A = a; B = b; C = c; INT {numbers};"

/// A lie enables a step whose results cannot be enumerated. Without one, the invariant fails at once.
let private unlistable: string =
    """PROGRAM T
ROLE Node N;
CONST Node S;
FAULTS { N BYZANTINE AT MOST 1; }
RECORD L { Int x; }
EXTERN SET<Int> pick();
NODE Node IN N {
  VAR Int c <- 0;
  VAR Bool lied <- FALSE;
  VAR SET<Int> got <- {};
  TRANSITION Tick FOR Int n IN { c } WHERE c < 3 @@{ c <- n + 1; @@}
  TRANSITION Lie WHEN [S, ME, NOONE] L l WHERE c == 3 && l.x == 1 @@{ lied <- TRUE; @@}
  TRANSITION Take FOR Int n IN { c } WHERE lied @@{ SET<Int> x <- pick(); got <- x; @@}
}
INVARIANT Low : HONEST(S) => S.c < 1
INVARIANT Sized : FORALL p IN HONEST(N) : COUNT(p.got) >= 0
MODEL m { N = { n1, n2 }; S = n1; INT 0 .. 40; }"""

/// `Small` fails in 7 steps if S lies, and `NotBad` in 3 if nobody does.
let private shorterIfHonest: string =
    """PROGRAM T
ROLE Node N;
CONST Node S;
CONST Node U;
FAULTS { N BYZANTINE AT MOST 1; }
RECORD M { Int x; }
RECORD K { Int x; }
NODE Node IN N {
  VAR Bool bad <- FALSE;
  VAR Int c <- 0;
  VAR Bool lied <- FALSE;
  INPUT go();
  TRANSITION GoS ON go() WHERE ME == S @@{ PUBLISH [ME, N, NOONE] M(5); @@}
  TRANSITION GoU WHEN [S, ME, NOONE] M m WHERE ME == U && m.x == 5 @@{ PUBLISH [ME, N, NOONE] K(7); @@}
  TRANSITION Both WHEN [U, ME, NOONE] K k WHERE k.x == 7 @@{ bad <- TRUE; @@}
  TRANSITION Lie WHEN [S, ME, NOONE] M l WHERE l.x == 1 @@{ lied <- TRUE; @@}
  TRANSITION Tick FOR Int n IN { c } WHERE lied && c < 6 @@{ c <- n + 1; @@}
}
INVARIANT NotBad : FORALL p IN HONEST(N) : !p.bad
INVARIANT Small : FORALL p IN HONEST(N) : p.c < 6
MODEL small { N = { n1, n2 }; S = n1; U = n2; }"""

let private violationOf (text: string) : (string * int) option =
    (fst (divided 3 defaults text).Value).Violation
    |> Option.map (fun v -> v.Property, v.Trace.Steps.Length)

[<Tests>]
let tests: Test =
    testList
        "divided checks"
        [
            test "search a skipped placement if the lies of another are not covered" {
                let merged, names = (divided 3 defaults (relayed "0 .. 1")).Value
                Expect.equal names [ for i in 1..3 -> $"placement {i} of 3" ] "no unit is without a Byzantine node"
                Expect.equal (word merged) "violated" "verdict"
                Expect.equal merged.Violation.Value.Trace.Start.Byzantine (Some []) "only that placement violates it"
            }

            test "report a violation although another placement is refused" {
                Expect.equal (violationOf unlistable) (Some("Low", 1)) "violation"
            }

            test "report the shortest run although its placement was skipped" {
                Expect.equal (violationOf shorterIfHonest) (Some("NotBad", 3)) "violation"
            }

            test "have one unit for each orbit of placements" {
                let text = (relayed "0 .. 6").Replace("R = {a, b, c}", "R = {a, b, c, u, w}")

                let count (options: Options) : int =
                    (snd (divided 3 options text).Value).Length

                Expect.equal (count defaults) 4 "u and w are interchangeable"

                Expect.equal
                    (count
                        { defaults with
                            Reductions = Plan.allReductions.Remove Plan.Symmetry
                        })
                    5
                    "without symmetry"
            }

            test "leave a MODEL whole if its states are limited" {
                Expect.isNone (divided 3 { defaults with MaxStates = Some 100L } (relayed "0 .. 6")) "units"
            }

            for name, generate in
                [
                    "placements", Random.generateFor true
                    "deferred firings", LazyPrograms.generate
                    "properties", Liveness.generate
                ] do
                oracleTest Campaigns.Engine Tier.integration $"agree with whole ones on random programs with {name}" {
                    let count = 25
                    let several = Draw.texts count 1 generate compareOne |> List.filter id


                    if Seeds.AreFixed then
                        Expect.isGreaterThan several.Length (count / 5) "programs with several units"
                }
        ]
