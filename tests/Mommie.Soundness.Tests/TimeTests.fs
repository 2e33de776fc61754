/// The generator's programs with deadlines and losses, and the oracle for real time.
module Mommie.Soundness.Tests.TimeTests

open Expecto
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Testing.Random
open Mommie.Testing.Random.Constructs
open Mommie.Soundness.Tests.FeatureRewrites
open Mommie.Soundness.Tests.Oracles

let private sample: Lazy<Program list> =
    lazy
        (List.init 100 ((+) Programs.firstTimed)
         |> List.choose (Programs.generate >> Programs.typed >> Result.toOption))

/// The positions in which the program has a PASSED.
let private positionsOfPassed (program: Program) : Position seq =
    let recorder = Coverage.Recorder()

    let walk (visitor: Walk.Visitor) : unit =
        Walk.program visitor program
        Walk.model visitor program.Models.Head

    for e in Walk.visited walk do
        match e.Node, program.Clock.States with
        | Binary(BinaryOp.Equal, _, { Node = EnumMember(_, state) }), Some states when state = states.Members.Head ->
            recorder.Mark e
        | _ -> ()

    Coverage.pairsOf recorder program
    |> Seq.filter (fst >> _.IsExpression)
    |> Seq.map snd

/// `mine` is set before `theirs`, unless the second transition sets it again.
let private lease (renewal: string) : Subject.Subject =
    let text =
        $$"""PROGRAM T ROLE Alpha A; DURATION term; DURATION guard; ASSUME term < guard;
            NODE Alpha IN A {
              VAR Bool done <- FALSE; DEADLINE mine; DEADLINE theirs;
              TRANSITION Both @@{ mine <- term; theirs <- guard; done <- TRUE; @@}
              TRANSITION Again WHERE done && !PASSED(mine) @@{ {{renewal}} @@}
            }
            INVARIANT Probes : { SEQ{ PASSED(n.mine), PASSED(n.theirs) } | n IN HONEST(A) } != { SEQ{} }
            MODEL m { A = { a }; }"""

    (Subject.ofProgram (retyped text)).Value

[<Tests>]
let tests: Test =
    testList
        "the generator's deadlines and losses"
        [
            test "every program has some, and is printed as it was typed" {
                let timing (p: Program) : Deadline list * (string * string) list * string list * bool =
                    p.Clock.Deadlines,
                    [ for o in p.Clock.Assumed -> o.Shorter, o.Longer ],
                    [
                        for v in List.collect (fun (n: Node) -> n.Variables) p.Nodes do
                            if v.Stable then
                                v.Name
                    ],
                    p.Models.Head.Budgets.ContainsKey Mommie.Core.Syntax.Tree.RunBudget.Losses

                Expect.isGreaterThan sample.Value.Length 90 "well-typed programs"

                for program in sample.Value do
                    Expect.isTrue
                        (program.Clock.States.IsSome
                         || program.Models.Head.Budgets.ContainsKey Mommie.Core.Syntax.Tree.RunBudget.Losses)
                        "has some"

                    Expect.equal (timing (retyped (Source.print program))) (timing program) (Source.print program)
            }
            test "PASSED stands in guards, bodies, patterns, functions, claims and bounds" {
                Expect.containsAll
                    (sample.Value |> Seq.collect positionsOfPassed |> Seq.distinct)
                    [
                        Position.Where
                        Position.Trigger
                        Position.PatternWhere
                        Position.Assignment
                        Position.Condition
                        Position.Publish
                        Position.Init
                        Position.Procedure
                        Position.NodeFunction
                        Position.Invariant
                        Position.Temporal
                        Position.NodeBound
                        Position.GlobalBound
                    ]
                    "positions"
            }
            test "real time refutes a model that keeps an order after a renewal" {
                let kept, renewed = lease "done <- TRUE;", lease "mine <- term;"
                Expect.equal (Time.realTime kept) Subject.Outcome.Agrees "without a renewal"
                Expect.equal (Time.realTime renewed) Subject.Outcome.Agrees "with one"
                Expect.isTrue (Time.realTime { renewed with Space = kept.Space }).IsDiffers "the wrong model"
            }
        ]
