/// The engine against the reference semantics explored plainly: the same states, steps, depth and faults, with every reduction off, too, and
/// whatever the number of threads.
module Mommie.Checking.Tests.EngineAgreement

open System
open System.IO
open System.Threading
open Expecto
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Checking
open Mommie.Checking.Result
open Mommie.Checking.Search
open Mommie.Checking.Tests.Programs
open Mommie.Testing
open Mommie.Seeding

/// What is reported, the verdict's words and the run included.
let private report (r: ModelResult) =
    word r,
    r.DistinctStates,
    r.GeneratedStates,
    r.Depth,
    r.Coverage |> List.map (fun c -> c.Transition, c.Fired),
    r.Violation |> Option.map (fun v -> v.Message, v.Values, v.Trace)

let private options reductions workers =
    { defaults with
        Reductions = reductions
        Workers = workers
        ContinueAfterViolation = true
    }

/// The checker finds what the reference semantics found with the same reductions.
let agreesWith what reductions (space: Reference.Space) (program: Program) (model: Model) : unit =
    let r = Checker.check (options reductions 1) program model
    Expect.equal r.DistinctStates space.Distinct $"{what}: distinct states"
    Expect.equal r.GeneratedStates space.Generated $"{what}: generated states"
    Expect.equal r.Depth space.Depth $"{what}: depth"

    Expect.equal
        (r.Violation
         |> Option.filter (fun v -> v.Kind <> ViolationKind.Temporal)
         |> Option.map _.Trace.Steps.Length)
        space.Fault
        $"{what}: the length of a run to the first fault"

    // *sinks* leaves these out of the search for invariants, so the checker reports their firings for the PROPERTYs.
    let sinks, searched =
        let leftOut = (Plans.safety reductions program model).LeftOut.Transitions

        r.Coverage
        |> List.partition (fun c -> List.contains (c.Role, c.Transition) leftOut)

    if not sinks.IsEmpty then
        let whole = Reference.explore (reductions.Remove Plan.Sinks) 100_000 program model

        for c in sinks do
            let fires = whole |> Option.map _.Fired.ContainsKey(c.Role, c.Transition)
            Expect.equal (Some(c.Fired > 0L)) fires $"{what}: whether {c.Transition} fires"

    for c in searched do
        Expect.equal
            c.Fired
            (space.Fired |> Map.tryFind (c.Role, c.Transition) |> Option.defaultValue 0L)
            $"{what}: firings of {c.Transition}"

    let cut = r.Bounds |> List.exists _.StartsWith("BOUND cut")
    Expect.equal cut space.Cut $"{what}: whether BOUND cut"
    Expect.equal (report (Checker.check (options reductions 2) program model)) (report r) $"{what}: two threads"

/// Whether the state space was small enough to compare.
let private agree what reductions limit (program: Program) (model: Model) : bool =
    match
        (try
            Reference.explore reductions limit program model
         with World.TooLarge _ ->
             None)
    with
    | Some space when not space.Limited ->
        agreesWith (what + " " + model.Name) reductions space program model
        true
    | _ -> false

let private variants =
    ("all reductions", Plan.stateReductions)
    :: (Plan.reductionNames
        |> List.filter (fun (r, _) -> Plan.stateReductions.Contains r)
        |> List.map (fun (r, n) -> "without " + n, Plan.stateReductions.Remove r))
    @ [ "no reduction", Set.empty ]

/// The search continues after a violation, unless that takes over 10 s: the rest of the state space may be infinite.
let private expectSameOnTwoThreads (what: string) (program: Program) (model: Model) : unit =
    let search (continues: bool) (workers: int) (cancel: CancellationToken) : ModelResult =
        Checker.check
            { options Plan.allReductions workers with
                ContinueAfterViolation = continues
                Cancel = cancel
            }
            program
            model

    use deadline = new CancellationTokenSource(TimeSpan.FromSeconds 10.0)
    let whole = search true 1 deadline.Token
    let continues = not deadline.IsCancellationRequested

    let expected =
        if continues then
            whole
        else
            search false 1 CancellationToken.None

    Expect.equal (report (search continues 2 CancellationToken.None)) (report expected) $"{what}: two threads"

/// One state of a random program can have exponentially many matches.
let private randomEffort: int64 = 2_000_000L

/// Whether the verdicts with and without the reductions of the search are the same; false where one is not decided.
let private sameVerdict what (effort: int64) (program: Program) (model: Model) : bool =
    let verdict reductions =
        Checker.check
            { defaults with
                Reductions = reductions
                MaxStates = Some(Tier.size 10_000L 30_000L)
                MaxEffort = effort
            }
            program
            model

    let fired (r: ModelResult) =
        r.Coverage |> List.map (fun c -> c.Role, c.Transition, c.Fired > 0L)

    let whole = verdict Plan.stateReductions

    let reduced =
        if whole.Verdict.IsUndecided then
            whole
        else
            verdict Plan.allReductions

    match whole.Verdict, reduced.Verdict with
    | Verdict.Undecided _, _
    | _, Verdict.Undecided _ -> false
    | _ ->
        let told (r: ModelResult) =
            word r, r.Violation |> Option.map _.Property

        Expect.equal (told reduced) (told whole) $"{what} {model.Name}"

        Expect.isLessThanOrEqual reduced.DistinctStates whole.DistinctStates $"{what} {model.Name}: states"

        if reduced.DistinctStates < 3_000L then
            expectSameOnTwoThreads $"{what} {model.Name}" program model

        if whole.Verdict = Verdict.Holds then
            Expect.equal (fired reduced) (fired whole) $"{what} {model.Name}: what fires"

        true

/// How many random programs.
let randomPrograms = 14

/// How many states the reference semantics is let explore: there are many programs in specs/, and it takes its time.
let private most: int = Tier.size 2_000 4_000

/// The MODEL without its temporal properties.
let invariantsOnly (program: Program) (model: Model) : Model =
    { model with
        Check =
            model.Check
            |> List.filter (fun name -> program.Properties |> List.exists (fun p -> p.Name = name && p.IsInvariant))
    }

/// The MODELs with their STARTs resolved. Liveness of PBFT and the services takes minutes a search, and is left to the gate.
let private modelsOf (program: Program) : Model list =
    let isLarge = program.Name.Contains "Pbft" || program.Name.Contains "Service"

    [
        for model in program.Models do
            let resolved, _ = Mommie.Checking.Scenarios.Resolving.resolve defaults program model

            if isLarge then
                invariantsOnly program resolved
            else
                resolved
    ]

/// Whether the MODEL is small enough to compare. If it is too large with all reductions, it is so with fewer.
let private agreeInAllVariants (program: Program) (model: Model) : bool =
    let compare (what: string, reductions: Set<Plan.Reduction>) : bool =
        agree what reductions most program model

    let isSmall = compare variants.Head

    if isSmall then
        List.iter (compare >> ignore) variants.Tail

    isSmall

/// Nodes that count, each on its own: (most + 1) ^ nodes states.
module Counters =
    let text nodes most =
        program
            ""
            ""
            (sprintf
                "  VAR Int n <- 0;\n  TRANSITION Up FOR Int k IN 0 .. %d WHERE n == k @@{ n <- n + 1; @@}"
                (most - 1))
            "FORALL r IN R : r.n >= 0"
            (sprintf "R = { %s };" (String.concat ", " [ for i in 1..nodes -> sprintf "a%d" i ]))

[<Tests>]
let tests =
    testList
        "engine agrees with the reference semantics"
        [
            for directory in [ "tests/cases/semantics"; "specs" ] do
                for path, program in TlaEmission.programsIn directory do
                    testIn
                        (Sampled.caseIf (TlaEmission.isSampled path) Tier.integration)
                        $"on {Path.GetFileNameWithoutExtension path}" {
                        let compared =
                            modelsOf program |> List.filter (agreeInAllVariants program) |> List.length

                        if directory = "specs" && compared = 0 then
                            Tier.notApplicable "every state space is too large"

                        Expect.isGreaterThan compared 0 "some state space is small enough"
                    }

                    testIn
                        (Sampled.caseIf (TlaEmission.isSampled path) Tier.quick)
                        $"reduced further, on {Path.GetFileNameWithoutExtension path}" {
                        let asked =
                            if Seeds.AreFixed && TlaEmission.isSampled path then
                                List.truncate 2 program.Models
                            else
                                modelsOf program

                        for m in asked do
                            sameVerdict (Path.GetFileNameWithoutExtension path) Int64.MaxValue program m
                            |> ignore
                    }

            test "a limit on depth or effort leaves the verdict undecided" {
                let program = typed (Counters.text 2 20)

                let check (limits: Options) : ModelResult =
                    Checker.check { limits with Reductions = Set.empty } program program.Models.Head

                Expect.equal (word (check defaults)) "holds" "no limit"

                Expect.stringContains
                    (word (check { defaults with MaxDepth = 5 }))
                    "undecided: runs are longer than 5 steps"
                    "depth"

                Expect.stringStarts (word (check { defaults with MaxEffort = 5L })) "undecided" "effort"
            }

            test "a limit on effort cuts the search of a scenario short" {
                let text = Counters.text 2 20
                let model = (typed text).Models.Head.Name

                let program =
                    typed $"{text}\nSCENARIO far IN {model} {{ ...; EXPECT FORALL r IN R : r.n == 20; }}"

                let problem (effort: int64) : string option =
                    let options = { defaults with MaxEffort = effort }

                    (Mommie.Checking.Scenarios.Resolving.test options program program.Models.Head program.Scenarios.Head)
                        .Problem
                    |> Option.map _.Message

                Expect.isNone (problem Int64.MaxValue) "no limit"
                Expect.stringContains (Expect.wantSome (problem 5L) "a limit") "is undecided" "not a mismatch"
            }

            test "with hardly any memory: states wait in a file, or the verdict is undecided" {
                let program = typed (Counters.text 3 40)
                let model = program.Models.Head
                let plain = Checker.check (options Plan.stateReductions 1) program model
                Expect.equal (word plain, plain.DistinctStates) ("holds", 68_921L) "the whole space"

                // Below what the process takes anyway: it stops at once, and says so.
                let little =
                    Checker.check
                        { options Plan.stateReductions 2 with
                            Memory = Some 1_000L
                        }
                        program
                        model

                Expect.stringStarts (word little) "undecided: the memory limit" "no memory"
                Expect.isLessThan little.DistinctStates plain.DistinctStates "not everything"
            }

            test "a chunk that waits in a file comes back as it was" {
                use spill = new Frontier.Spill(Path.GetTempPath(), 3)
                spill.Active <- true
                let pending = Frontier.Pending(3, spill)
                let states = 3 * Frontier.chunkSize + 7

                for i in 0 .. states - 1 do
                    pending.Add [| i; i + 1; 2 * i |]

                Expect.equal spill.Bytes 3L "chunks in the file"
                let chunks = pending.Take()

                let back =
                    [
                        for chunk in chunks do
                            chunk.Load spill

                            for i in 0 .. chunk.Count - 1 do
                                Array.sub chunk.Numbers (3 * i) 3
                    ]

                Expect.equal back [ for i in 0 .. states - 1 -> [| i; i + 1; 2 * i |] ] "all, in order"
            }

            testIn Tier.integration "goes on from a checkpoint to the same result" {
                let directory = Directory.CreateTempSubdirectory("mommie-test-").FullName
                let path = Path.Combine(directory, "c")
                // Counting up can be put off, and then there is hardly anything to interrupt.
                let counted = Plan.allReductions.Remove Plan.Lazy

                try
                    let program = typed (Counters.text 3 20)
                    let model = program.Models.Head
                    let whole = Checker.check (options counted 1) program model

                    let keeping =
                        { options counted 2 with
                            Checkpoint = Some path
                            CheckpointEvery = TimeSpan.Zero
                            Program = "counters"
                        }

                    // Interrupted again and again, each time a little later.
                    let rec goOn resume after times =
                        use cancel = new System.Threading.CancellationTokenSource()
                        let mutable reports = 0

                        let r =
                            Checker.check
                                { keeping with
                                    Resume = resume
                                    Cancel = cancel.Token
                                    Progress =
                                        Some(fun _ ->
                                            reports <- reports + 1

                                            if reports = after then
                                                cancel.Cancel())
                                }
                                program
                                model

                        match r.Verdict with
                        | Verdict.Undecided "cancelled" when times < 200 ->
                            Expect.isTrue (File.Exists path) "kept"
                            goOn (Some path) (after + 3) (times + 1)
                        | _ -> r, times

                    let r, times = goOn None 2 0
                    Expect.isGreaterThan times 1 "interrupted more than once"
                    Expect.equal (report r) (report whole) "the same result"

                    let refused =
                        Checker.check
                            { keeping with
                                Resume = Some path
                                Program = "another"
                            }
                            program
                            model

                    Expect.equal (refused.Diagnostics |> List.map _.Code) [ "MOM4030" ] "another program"
                    let bytes = File.ReadAllBytes path
                    bytes[bytes.Length / 2] <- bytes[bytes.Length / 2] ^^^ 1uy
                    File.WriteAllBytes(path, bytes)
                    let damaged = Checker.check { keeping with Resume = Some path } program model
                    Expect.equal (damaged.Diagnostics |> List.map _.Code) [ "MOM4030" ] "a damaged one"

                    let nowhere =
                        Checker.check
                            { keeping with
                                Checkpoint = Some(Path.Combine(directory, "missing", "c"))
                            }
                            program
                            model

                    Expect.stringContains (word nowhere) "could not be written" "said, and nothing claimed"
                finally
                    Directory.Delete(directory, true)
            }

            // Programs of the whole language take long each.
            for name, generate, first, count in
                [
                    "small", Random.generate, 5_000, 2 * randomPrograms
                    "of the whole language", Generator.generate, 1, randomPrograms / 2
                    "with much to put off", LazyPrograms.generate, 1, 2 * randomPrograms
                ] do
                oracleTest
                    Campaigns.Engine
                    (Tier.onlyIf (name = "with much to put off") Tier.integration)
                    $"reduced further, on random programs, {name}" {
                    let decided =
                        Draw.texts (count + 1) first generate (fun seed text ->
                            let program = typed text

                            program.Models
                            |> List.filter (fun m ->
                                try
                                    sameVerdict $"{name}, seed {seed}" randomEffort program m
                                with World.TooLarge _ ->
                                    false)
                            |> Some
                            |> Option.filter (List.isEmpty >> not))
                        |> List.sumBy List.length

                    if Seeds.AreFixed then
                        Expect.isGreaterThan decided (count / 4) "many are decided"
                }

            testIn Tier.long "puts off what PBFT's replicas and clients do in the end" {
                let _, program =
                    TlaEmission.programsIn "specs"
                    |> List.find (fun (path, _) -> Path.GetFileNameWithoutExtension path = "Pbft")

                let change = program.Models |> List.find (fun m -> m.Name = "change")

                let states reductions =
                    let r =
                        Checker.check
                            { defaults with
                                Reductions = reductions
                            }
                            program
                            change

                    Expect.equal (word r) "holds" "change"
                    r.DistinctStates

                let all = states Plan.allReductions
                Expect.isLessThan (8L * all) (states (Plan.allReductions.Remove Plan.Lazy)) "fewer by far"
            }

            oracleTest Campaigns.Engine Tier.integration "on random programs" {
                let compared =
                    Draw.texts randomPrograms 5_001 Random.generate (fun seed text ->
                        let program = typed text

                        variants
                        |> List.filter (fun (what, reductions) ->
                            agree $"seed {seed}, {what}:\n{text}" reductions 1_500 program program.Models.Head)
                        |> Some
                        |> Option.filter (List.isEmpty >> not))
                    |> List.sumBy List.length

                if Seeds.AreFixed then
                    Expect.isGreaterThan compared (3 * randomPrograms) "most state spaces are small enough"
            }
        ]
    |> Sampled.corpus Campaigns.Engine 8
