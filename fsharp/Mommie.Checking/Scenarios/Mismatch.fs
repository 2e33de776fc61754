/// Why a step of a scenario is impossible in a state.
module internal Mommie.Checking.Scenarios.Mismatch

open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Firing
open Mommie.Core.Semantics.Step
open Mommie.Checking.Runs

/// Why no run with the state's placement of faults can take the step, if that is so.
let ofPlacement (world: World) (state: State) (step: ScenarioStep) : string option =
    let readIn (e: Expr) : string list =
        [
            for part in Walk.all e do
                match part.Node with
                | NodeVariable({ Node = PrincipalAtom name }, _, _) -> name
                | _ -> ()
        ]

    let cues, read =
        match step with
        | ScenarioStep.Gap -> [], []
        | ScenarioStep.Expect e -> [], readIn e
        | ScenarioStep.Take cues -> cues, cues |> List.choose _.Guard |> List.collect readIn

    [
        for name in List.map (fun (cue: Cue) -> cue.Actor) cues @ read do
            if isByzantine state world.ByName[name] then
                $"{name} is Byzantine"
        for cue in cues do
            if
                cue.Deed = Deed.Fail Mommie.Core.Syntax.Tree.FaultKind.Crash
                && not (contains state[Place.mayCrash] world.ByName[cue.Actor])
            then
                $"{cue.Actor} may not crash"
    ]
    |> List.tryHead

let private ofMove
    (started: Start.Started)
    (machine: Machine)
    (past: Trace.Step list)
    (state: State)
    (cue: Cue)
    (move: StepId)
    : string =
    let world = started.World
    let node = world.Instances[move.Instance]
    let evaluator = Guiding.Evaluator started
    let reasons = ResizeArray<int * string>()

    let note (_: StepId) (_: View) (failure: Failure option) : unit =
        let bindings = machine.Details.Bindings

        let shown =
            [ for name, value in bindings -> $"{name} = {Show.value world.Program value}" ]

        match failure, cue.Guard with
        | _, Some e when not (evaluator.Holds(e, Plain state, bindings)) ->
            reasons.Add(
                (2,
                 $"""{Show.expr world.Program e} is false wherever it is enabled, as with {String.concat ", " shown}""")
            )
        | Some f, _ -> reasons.Add((0, $"it fails: {f.Message}"))
        | None, _ -> reasons.Add((1, $"it leads out of {Links.cutsIn world.Model}"))

    machine.Move(move, Plain state, ViewVisit note)

    let isOutOfCalls (input: string, _: Binder list) : bool =
        let k = List.findIndex ((=) input) node.Plan.Inputs
        state[node.Calls[k]].Number >= (inputLimits started).[move.Instance].[k]

    match move.Kind with
    | _ when reasons.Count > 0 -> snd (Seq.minBy fst reasons)
    | _ when contains state[Place.crashed] node.Principal && not (isPassing world move) -> $"{cue.Actor} has crashed"
    | Trace.StepKind.Init -> $"{cue.Actor} has run its INIT"
    | Trace.StepKind.Transition ->
        match node.Plan.Transitions[move.Transition].Transition.On with
        | Some call when isOutOfCalls call ->
            Restrictions.calls world.Program world.Model (fst call)
            |> List.map (fun (limit: Restrictions.Limit) -> $"{limit.Text} (to widen: {limit.Widen})")
            |> String.concat ", and "
        | call ->
            let held = machine.Arriving(move.Instance, Plain state) |> Array.map set
            let arguments = call |> Option.fold (fun _ -> snd) [] |> List.map _.Name
            let noArgument = "its trigger is false for every argument that the MODEL offers"

            match Obstacles.find started (move.Instance, move.Transition) (state, held) past with
            | Some({ Need = Obstacles.Need.Condition e } as found) when
                List.exists (Walk.localNames e).Contains arguments
                ->
                $"{noArgument}: {found.Message}"
            | Some found -> found.Message
            | None when arguments.IsEmpty ->
                $"{node.Plan.Transitions[move.Transition].Transition.Name} is not enabled at {cue.Actor}"
            | None -> noArgument
    | _ -> "RESTARTS AT MOST or FAULTS allows no further restart"

/// The reason, as a clause. `past`: the steps that have led to the state.
let explain (started: Start.Started) (past: Trace.Step list) (state: State) (step: ScenarioStep) : string =
    let world = started.World

    match ofPlacement world state step, step with
    | Some why, _ -> why
    | None, ScenarioStep.Gap -> "no step is possible"
    | None, ScenarioStep.Expect e ->
        let part, values = FalseConjunct.decide started None state e

        let shown =
            values
            |> List.map (fun v -> $"{v.Name} = {TraceValue.show v.Value}")
            |> String.concat ", "

        let condition, truth = Mending.claim (Show.expr world.Program part)

        condition
        + (if truth then " is true" else " is false")
        + (if shown = "" then "" else " with " + shown)
    | None, ScenarioStep.Take cues ->
        let machine = Machine started

        machine.Moves
        |> Array.choose (fun move ->
            Guiding.cueFor world cues move
            |> Option.map (fun cue -> ofMove started machine past state cue move))
        |> Array.tryHead
        |> Option.defaultValue "the MODEL has no such step"
