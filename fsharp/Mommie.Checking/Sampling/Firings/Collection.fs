/// Collects the firings from which `emit-asserts --tests` makes tests. Unless cancelled, they depend on the program alone.
module Mommie.Checking.Firings.Collection

open System
open System.Threading
open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Checking
open Mommie.Checking.Scenarios
open Mommie.Checking.Firings.Features
open Mommie.Checking.Firings.Selection

/// The work of the first round, and again of the variants, for each transition, over all instances, in the units of `Swarm`.
let private effortPerTransition: int64 = 300_000L

/// Each round's factor, and which bodies call for it.
let private rounds: (int64 * (Selection -> bool)) list =
    [ 1L, (fun _ -> true); 2L, (fun s -> not s.IsCovered); 6L, _.CombinesQuorum ]

let private maxLength: int = 240

/// A scenario that takes more states to match is left out.
let private maxScenarioStates: int64 = 200_000L

/// So is one that takes more matches and lies: a single state can have enough successors to fill the memory.
let private maxScenarioEffort: int64 = 5_000_000L

/// The instances to walk, with their titles: the MODELs as written, from each SCENARIO, with more calls, and other sizes.
let private instances
    (scaled: int64 -> int64)
    (leaveOut: Scenario -> unit)
    (cancel: CancellationToken)
    (program: Program)
    : (string * Model) list =
    let synthesiser = Instances.Synthesiser program

    let options =
        { Result.defaults with
            Cancel = cancel
            MaxStates = Some(scaled maxScenarioStates)
            MaxEffort = scaled maxScenarioEffort
        }

    [
        for m in program.Models do
            $"MODEL {m.Name}", { m with Opening = None }

            for s in program.Scenarios |> List.filter (fun s -> s.RunsIn = m.Name) do
                match Resolving.resolve options program (ResolvedModel.searching m s) with
                | resolved, Some { Problem = None } -> $"MODEL {m.Name} after SCENARIO {s.Title}", resolved
                | _ -> leaveOut s

        for m in synthesiser.Widened do
            "a MODEL with more calls", m

        for m in List.choose synthesiser.Instance [ 0 .. Instances.shapes - 1 ] do
            let sizes =
                m.Principals |> List.map (fun (role, members) -> $"{members.Length} {role}")

            $"""an instance with {String.concat ", " sizes}""", m
    ]

/// The instances that variants are made of: a MODEL and a synthesised one.
let private originals (program: Program) : Model list =
    let synthesiser = Instances.Synthesiser program
    let synthesised = Seq.init Instances.shapes synthesiser.Instance |> Seq.tryPick id
    List.truncate 1 synthesiser.Widened @ Option.toList synthesised

/// The variants of the instances, with their titles.
let private variants (vary: Model -> (string * Model) list) (models: Model list) : (string * Model) list =
    [
        for model in models do
            for difference, variant in vary model do
                $"an instance with {difference}", variant
    ]

/// Firings that read the pool are taken from a second plan, which delivers statements one by one. It has no Byzantine
/// node, whose lies would be too many to deliver.
let private plans (program: Program) (model: Model) (seed: int64) : Plan.Plan list =
    let usual = Swarm.plan program model seed
    let nobody = Build.make (Types.TSet Types.TPrincipal) (SetLiteral [])

    [
        usual
        if
            usual.Nodes
            |> List.exists (fun n -> List.exists (Some >> Recorder.readsPool n) n.Node.Transitions)
        then
            ResolvedModel.planOf
                ResolvedModel.Check.Runs
                (usual.Reductions.Remove Plan.Deliver)
                program
                { model with Faulty = Some nobody }
    ]

let private describe (selections: Map<string * string option, Selection>) (node: Node) : SampledFirings.Body list =
    let written =
        [
            for (_, transition) as key, _ in Branches.bodiesOf node ->
                let selection = selections[key]

                {
                    SampledFirings.Role = node.Role
                    SampledFirings.Transition = transition
                    SampledFirings.Firings = selection.Firings
                    SampledFirings.Untaken = [ for b in selection.Untaken -> b.Span, b.Description ]
                }
        ]

    // Without an INIT, the hand-written one must leave the initial values alone. `Run` sets them, whatever the firing's variables are.
    match written |> List.collect _.Firings with
    | first :: _ when node.Init.IsNone ->
        { written.Head with
            Transition = None
            Firings =
                [
                    { first with
                        Bindings = Map.empty
                        Held = []
                        Results = []
                    }
                ]
            Untaken = []
        }
        :: written
    | _ -> written

let private walkers
    (cancel: CancellationToken)
    (program: Program)
    (watch: string -> Start.Started -> Swarm.IWatcher)
    (models: (string * Model) list)
    : Swarm.Walker list =
    [
        for index, (title, model) in List.indexed models do
            for plan in plans program model (int64 index) do
                yield! Option.toList (Swarm.Walker.Of(plan, int64 index, watch title >> Some, cancel))
    ]

let private explore (effort: int64) (walkers: Swarm.Walker list) : unit =
    for walker in walkers do
        walker.Explore(effort / int64 walkers.Length, maxLength, ignore)

/// The firings of every body. `percent` scales the effort. `leaveOut` is told of each SCENARIO for which no match is found.
let collect
    (percent: int64)
    (leaveOut: Scenario -> unit)
    (cancel: CancellationToken)
    (program: Program)
    : SampledFirings.Body list =
    let selections =
        Map
            [
                for node in program.Nodes do
                    for key, body in Branches.bodiesOf node -> key, Selection(program, node, body)
            ]

    let watch (purpose: Recorder.Purpose) (title: string) (started: Start.Started) : Swarm.IWatcher =
        Recorder.Watcher(started, title, purpose, fun key -> selections[key])

    let watchGuarded (purpose: Recorder.Purpose) (title: string) (started: Start.Started) : Swarm.IWatcher =
        started.Compiler.Observe <- Variations.guard
        watch purpose title started

    let advancedWalkers (model: Model) (advance: Counters.Advance) : Swarm.Walker list =
        let watchAdvanced (title: string) (started: Start.Started) : Swarm.IWatcher =
            watchGuarded (Recorder.Purpose.Extremes(Counters.admits advance started)) title started

        walkers cancel advance.Advanced watchAdvanced [ $"an instance in which {advance.Difference}", model ]

    // To a search, a limit of zero means none.
    let scaled (usual: int64) : int64 =
        max 1L (usual * percent / Budgets.sampling.Usual)

    let effort =
        scaled (effortPerTransition * int64 (Math.Clamp(selections.Count, 2, 10)))

    let usual =
        walkers cancel program (watch Recorder.Purpose.Coverage) (instances scaled leaveOut cancel program)

    for factor, isNeeded in rounds do
        if Seq.exists isNeeded selections.Values then
            explore (effort * factor) usual

    let models = originals program

    variants (Variations.ofModel program) models
    |> walkers cancel program (watchGuarded Recorder.Purpose.CoverageAndExtremes)
    |> explore effort

    variants (Weightings.ofModel program) models
    |> walkers cancel program (watchGuarded (Recorder.Purpose.Extremes(fun _ _ -> true)))
    |> explore (effort / 2L)

    models
    |> List.collect (fun model -> Counters.advances program model |> List.collect (advancedWalkers model))
    |> explore (effort / 2L)

    for model in program.Models do
        Directed.search scaled cancel (fun key -> selections[key]) program model

    List.collect (describe selections) program.Nodes

/// MOM5108 for each body that never fired, and for each branch that the others never took.
let warnings (program: Program) (bodies: SampledFirings.Body list) : Diagnostic list =
    [
        for body in bodies do
            let node = program.FindNode body.Role
            let name = $"""{body.Role}.{defaultArg body.Transition "INIT"}"""

            if body.Firings.IsEmpty then
                let transition =
                    node.Transitions |> List.tryFind (fun t -> Some t.Name = body.Transition)

                Option.fold (fun _ (t: Transition) -> t.Span) node.Span transition, $"no sampled run fires {name}"
            else
                for span, branch in body.Untaken do
                    span, $"no sampled run takes {branch} in {name}"
    ]
    |> List.map (fun (span, what) ->
        Diagnostic.warning "MOM5108" span $"{what}, so no test covers it"
        |> Diagnostic.withMend
            "If it can happen, raise --budget sampling, or write a SCENARIO that gets there; `mommie explore` helps to find one.")
