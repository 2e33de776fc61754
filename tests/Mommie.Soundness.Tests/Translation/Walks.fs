/// Seeded random walks through the reference semantics, with the values that each step has computed.
module internal Mommie.Soundness.Tests.Translation.Walks

open System
open System.Collections.Generic
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.Firing
open Mommie.Checking.StateConditions

type private RunBudget = Mommie.Core.Syntax.Tree.RunBudget

/// A step of the reference semantics, or the creation of an initial state.
type RealStep =
    {
        /// None for an initial state. `Before` then only says who is faulty, and what the PURE EXTERNs return.
        Move: StepId option
        Before: State
        After: Result<State, Failure>
        /// the names that the trigger binds
        Names: (string * Value) list
        UsesLie: bool
        /// the values of its expressions, calls and statements
        Computed: Value list
        /// the claims about steps that are false of it, or undefined
        Broken: (string * Failure) list
    }

/// How many matches and lies one move may try.
let private workPerMove: int64 = 300L

/// The machine keeps all that the prover has symbols for. Its runs have restarts, but no duplicates, which proofs exclude.
let private planOf (program: Program) (model: Model) : Plan.Plan =
    let budgets = model.Budgets.Remove RunBudget.Duplicates

    { model with
        Opening = None
        SampledTables = Some 8
        Check = program.Properties |> List.filter _.IsInvariant |> List.map _.Name
        Budgets =
            if program.Restarts.IsEmpty then
                budgets
            else
                budgets.Add(RunBudget.Restarts, Build.make Types.TInt (IntLiteral 2L))
    }
    |> ResolvedModel.planOf
        ResolvedModel.Check.Runs
        (Set [ Plan.Deliver; Plan.Lies ])
        (Lowering.observingAll (Lowering.numbered program))

/// Walks through one MODEL. The machine adds the value of each expression to `computed`.
[<Sealed>]
type Walker(started: Start.Started, placements: (Value * Value) list, computed: HashSet<Value>, random: Random) =
    let world: World = started.World
    let machine = Step.Machine(started, Tracing = true)
    let withinBound: View.View -> Truth = bound started (Start.context started)
    let taken = Dictionary<Trace.StepKind * string * int, int>()

    let invariants: (string * (View.View -> Truth)) list =
        [
            for property in world.Program.Properties |> List.filter _.IsInvariant ->
                property.Name, condition started (Start.context started) (StepClaims.ofState property)
        ]

    let stepClaims: StepCheck.StepClaim list = StepCheck.claimsOf started

    /// What the action reports before it has done too much work.
    let collect (action: ('a -> unit) -> unit) : 'a list =
        let found = ResizeArray<'a>()
        computed.Clear()
        world.Left <- workPerMove

        try
            action found.Add
        with
        // An undefined LIES condition escapes from the intake of an INIT.
        | NoValue(span, _, _) when Mommie.Core.Text.Span.isWithin world.Model.Span span -> ()
        | Interrupted
        | TooLarge _ -> ()

        world.Left <- Int64.MaxValue
        List.ofSeq found

    let pick (steps: RealStep list) : RealStep option =
        if steps.IsEmpty then
            None
        else
            Some(List.randomChoiceWith random steps)

    let valuesOf (view: View.View) : State = (unbox<View.Plain> view).Values

    let beginnings (report: RealStep -> unit) : unit =
        let ctx = Start.context started

        let arrive (after: Result<State, Failure>) : unit =
            report
                {
                    Move = None
                    Before = valuesOf ctx.State
                    After = after
                    Names = []
                    UsesLie = false
                    Computed = List.ofSeq computed
                    Broken = []
                }

            goOn world

        // The more faulty of two placements.
        let placement =
            List.randomChoicesWith random 2 placements
            |> List.maxBy (fun (byzantine, _) -> byzantine.Items.Length)

        try
            Start.initialIn ctx started [ placement ] (Ok >> arrive)
        with NoValue(span, message, kind) ->
            arrive (Error(noSuccessor kind span message))

    let successors (state: State) (move: StepId) (report: RealStep -> unit) : unit =
        let visit (_: StepId) (next: View.View) (failure: Failure option) : unit =
            let details = machine.Details

            report
                {
                    Move = Some move
                    Before = state
                    After = failure |> Option.map Error |> Option.defaultWith (fun () -> Ok(valuesOf next))
                    Names = details.Bindings
                    UsesLie = details.Used |> List.exists _.Lie
                    Computed =
                        [
                            for _, _, result in details.Answers -> result
                            for used in details.Used -> used.Value
                            yield! computed
                        ]
                    Broken = []
                }

            goOn world

        machine.Move(move, View.Plain state, Step.ViewVisit visit)

    let judged (step: RealStep) : RealStep =
        let judge (move: StepId) (after: State) (report: string * Failure -> unit) : unit =
            for claim in stepClaims do
                for failure in Option.toList (claim.Judge(move, View.Plain step.Before, View.Plain after)) do
                    report (claim.Claim.Name, failure)

        match step.Move, step.After with
        | Some move, Ok after ->
            let broken = collect (judge move after)

            { step with
                Broken = broken
                Computed = step.Computed @ List.ofSeq computed
            }
        | _ -> step

    /// Transitions that have seldom fired are preferred, so that short walks get deep into a protocol.
    let stepFrom (state: State) : RealStep option =
        let kindOf (move: StepId) : Trace.StepKind * string * int =
            move.Kind, world.Instances[move.Instance].Plan.Node.Role, move.Transition

        let rank (move: StepId) : float =
            let handicap = if move.Kind.IsRestart || move.Kind.IsAmnesia then 4 else 1

            random.NextDouble()
            * float (handicap * (1 + taken.GetValueOrDefault(kindOf move, 0)))

        let found =
            [
                for move in machine.Moves |> Array.filter (_.Kind.IsCrash >> not) -> rank move, move
            ]
            |> List.sortBy fst
            |> List.tryPick (snd >> successors state >> collect >> pick)

        for move in found |> Option.bind _.Move |> Option.toList do
            taken[kindOf move] <- taken.GetValueOrDefault(kindOf move, 0) + 1

        Option.map judged found

    let rec continuing (length: int) (last: RealStep option) : RealStep list =
        match last with
        | None -> []
        | Some step ->
            match step.After with
            | _ when length = 0 -> [ step ]
            | Ok state when (withinBound (View.Plain state)).IsTrue -> step :: continuing (length - 1) (stepFrom state)
            | _ when step.Move.IsNone -> [ step ]
            | _ -> step :: continuing (length - 1) (stepFrom step.Before)

    member _.Started: Start.Started = started

    /// An initial state and up to so many steps. After one that fails or leaves the BOUND, it goes on from the state before.
    member _.Walk(length: int) : RealStep list =
        continuing length (pick (collect beginnings))

    /// The truth of each invariant in a state, with the values computed on the way.
    member _.Invariants(state: State) : (string * Truth * Value list) list =
        [
            for name, truthIn in invariants do
                for truth in collect (fun report -> report (truthIn (View.Plain state))) ->
                    name, truth, List.ofSeq computed
        ]

/// None if the MODEL is ill-formed or too large.
let walkerOf (seed: int) (program: Program) (model: Model) : Walker option =
    let computed = HashSet<Value>()

    try
        Some(planOf program model)
        |> Option.filter _.Problems.IsEmpty
        |> Option.bind (Start.startObserved (fun _ -> Some(computed.Add >> ignore)) >> Result.toOption)
        |> Option.filter (Start.assumptions >> List.isEmpty)
        |> Option.bind (fun started ->
            match Start.placements started with
            | Ok(_ :: _ as placements) -> Some(Walker(started, placements, computed, Random seed))
            | _ -> None)
    with
    | TooLarge _
    | NoValue _ -> None
