/// States with more successors than are made before they are looked at: what is wrong is found as they are made, and what is found is the same whoever finds it.
module Mommie.Checking.Tests.ManySuccessors

open System
open System.IO
open System.Threading
open Expecto
open Mommie.Core.Semantics
open Mommie.Checking
open Mommie.Checking.Result
open Mommie.Checking.Tests.Programs
open Mommie.Testing

/// A liar tells any of 2^`bits` records, once to each node, after `before` steps.
let private telling bits before invariant model =
    let fields = [ 1..bits ] |> List.map (sprintf "Bool b%d;") |> String.concat " "

    let body =
        $"  VAR Int n <- 0;\n  VAR Bool told <- FALSE;\n  VAR OPTION<X> heard <- NIL;
  TRANSITION Up FOR Int i IN 0 .. 9 WHERE i == n && n < {before} @@{{ n <- n + 1; @@}}
  TRANSITION Hear WHEN [l R == 1, ME, NOONE] X x WHERE n == {before} && !told @@{{ told <- TRUE; heard <- SOME(x); @@}}"

    program "FAULTS { R BYZANTINE AT MOST 1; }" $"RECORD X {{ {fields} }}" body invariant $"FAULTY = {{ z }}; {model}"

let private counts (r: ModelResult) =
    word r,
    r.DistinctStates,
    r.GeneratedStates,
    r.Depth,
    r.Coverage |> List.map (fun c -> c.Transition, c.Fired),
    r.Violation |> Option.map (fun v -> v.Message, v.Values, v.Trace)

/// More than a thousand successors are many here.
let private options reductions workers =
    { defaults with
        Reductions = reductions
        Workers = workers
        AtOnce = 1_000
    }

[<Tests>]
let tests =
    testList
        "states with many successors"
        [
            for what, reductions in [ "all reductions", Plan.allReductions; "without lazy", without "lazy" ] do
                testIn
                    (Tier.onlyIf (what = "all reductions") Tier.integration)
                    $"a violation one step away is found before the others are made: {what}" {
                    // 2^22 successors would take half a minute; these are many by default.
                    let text = telling 22 0 "FORALL r IN HONEST(R) : r.heard == NIL" "R = { a, z };"

                    let usual =
                        { options reductions 1 with
                            AtOnce = defaults.AtOnce
                        }

                    let r = Work.within 15.0 (fun () -> checkWith usual text)

                    Expect.equal (word r) "violated" "verdict"
                    Expect.equal r.Violation.Value.Trace.Steps.Length 1 "one step"
                    Expect.equal r.DistinctStates 2L "nothing else was made"
                    Expect.equal (counts (checkWith (options reductions 3) text)) (counts r) "whoever finds it"
                }
                |> testSequenced

            test "the first in the order of the states is told, whoever looks" {
                // Two steps of one node or the other lead to states in which one or both hear any of 2^11 records.
                let text =
                    telling
                        11
                        2
                        "FORALL r IN HONEST(R) : r.heard != NIL => !VALUE(r.heard).b1 || !VALUE(r.heard).b11"
                        "R = { a, b, z };"

                for reductions in [ Plan.allReductions; without "lazy" ] do
                    let once = checkWith (options reductions 1) text
                    Expect.equal (word once) "violated" "verdict"
                    Expect.equal once.Violation.Value.Trace.Steps.Length 3 "a shortest run"

                    for workers in [ 2; 3 ] do
                        Expect.equal (counts (checkWith (options reductions workers) text)) (counts once) $"{workers}"
            }

            test "a step that fails is found so, too" {
                let text =
                    (telling 12 0 "TRUE" "R = { a, z };").Replace("told <- TRUE;", "ASSERT !x.b3; told <- TRUE;")

                let r = checkWith (options Plan.allReductions 2) text
                Expect.equal r.Violation.Value.Kind ViolationKind.Assertion "kind"
                Expect.equal (counts (checkWith (options Plan.allReductions 1) text)) (counts r) "whoever finds it"
            }

            test "where nothing is wrong all are counted, however the search goes" {
                let text =
                    telling 11 0 "FORALL r IN HONEST(R) : r.heard != NIL => r.told" "R = { a, z };"

                let expected = "holds", 2_049L
                let counted r = word r, r.DistinctStates

                for workers in [ 1; 3 ] do
                    Expect.equal (counted (checkWith (options (without "lazy") workers) text)) expected $"{workers}"

                Expect.equal
                    (counted (
                        checkWith
                            { options (without "lazy") 1 with
                                Manner = Manner.DepthFirst None
                            }
                            text
                    ))
                    expected
                    "depth-first"

                Expect.equal
                    (counted (
                        checkWith
                            { options (without "lazy") 2 with
                                ContinueAfterViolation = true
                            }
                            text
                    ))
                    expected
                    "where every state counts"
            }

            testIn Tier.integration "is interrupted within a second, and gone on with" {
                let directory = Directory.CreateTempSubdirectory("mommie-test-").FullName
                let path = Path.Combine(directory, "c")

                try
                    let text =
                        telling 16 1 "FORALL r IN HONEST(R) : r.heard != NIL => r.told" "R = { a, z };"

                    let keeping =
                        { options (without "lazy") 2 with
                            Checkpoint = Some path
                        }

                    let rec goOn resume (after: int) times =
                        use cancel = new CancellationTokenSource(after)
                        let cancelledAt = Tasks.TaskCompletionSource<float>()
                        use _ = cancel.Token.Register(fun () -> cancelledAt.SetResult(Work.spent ()))

                        let r =
                            checkWith
                                { keeping with
                                    Resume = resume
                                    Cancel = cancel.Token
                                }
                                text

                        if word r = "undecided: cancelled" then
                            Expect.isLessThan (Work.spent () - cancelledAt.Task.Result) 5.0 "soon after"
                            goOn (if File.Exists path then Some path else None) (2 * after) (times + 1)
                        else
                            r, times

                    let r, times = goOn None 100 0
                    Expect.isGreaterThan times 0 "interrupted"
                    Expect.equal (word r, r.DistinctStates) ("holds", 65_538L) "the whole space"
                finally
                    Directory.Delete(directory, true)
            }
            |> testSequenced
        ]
