/// Turns a run of the coarse machine (`CoarsePlan`) into one of the exact machine, by inserting the arrivals that it leaves out.
///
/// This is a heuristic. The caller checks the result against the exact machine's steps and fairness.
module internal Mommie.Checking.Liveness.Concretization

open System.Collections.Generic
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.Moves
open Mommie.Core.Semantics.Live

/// The components on which corresponding states of the two machines agree.
let private sharedPlaces (coarse: World) : int[] =
    [|
        yield! [ 0 .. Place.first - 1 ]
        yield! coarse.PublishedAt.Values
        yield! coarse.LostAt.Values
        yield! coarse.SharedAt.Values
        yield! [ coarse.StageAt ]
        yield! List.map snd coarse.Counters.Named
        for i in coarse.Instances do
            yield! [ i.Base .. i.Base + i.Plan.Node.Variables.Length - 1 ]
            yield! [ i.Started; i.History; i.Promises ]
            yield! Array.concat [ i.Calls; i.Queues; i.Fired ]

            for k, record in List.indexed i.Plan.Tracked do
                if i.Plan.Explicit.Contains record then
                    i.Known[k]
    |]
    |> Array.filter (fun place -> place >= 0)

/// A minimal part of `candidates` that suffices together with `kept`, given that all of them do (QuickXplain).
let rec private minimal (suffices: 'T list -> bool) (kept: 'T list) (candidates: 'T list) : 'T list =
    match candidates with
    | _ when suffices kept -> []
    | []
    | [ _ ] -> candidates
    | _ ->
        let left, right = List.splitAt (candidates.Length / 2) candidates
        let ofRight = minimal suffices (kept @ left) right
        minimal suffices (kept @ ofRight) left @ ofRight

/// When promised statements arrive. Others arrive only if a step needs them.
type Delivery =
    /// only if a step needs them, so that an issuer that retires them or crashes loses the most
    | Late
    /// at once, so that a receiver's RETIRE drops the most
    | Early

[<Sealed>]
type private Follower(coarse: World, machine: LiveMachine, delivery: Delivery) =
    let shared: int[] = sharedPlaces coarse

    let project (state: State) : uint64 =
        shared |> Array.map (Array.get state) |> fingerprint

    let successors (accepts: Move -> State -> bool) (state: State) : (Move * State) list =
        let found = List<Move * State>()

        machine.Successors(
            state,
            MoveVisit(fun move next failure ->
                if failure.IsNone && accepts move next then
                    found.Add((move, Array.copy next)))
        )

        List.ofSeq found

    /// The arrivals that the coarse machine has no step for.
    let arrivals (state: State) : Duty list =
        let here = project state

        state
        |> successors (fun move next -> move.Id.Kind.IsDeliver && project next = here)
        |> List.collect (fun (move, _) -> ValueOption.toList move.Does)
        |> List.distinct

    let arrive (state: State) (arrival: Duty) : State =
        let place = machine.World.Instances[arrival.Instance].Known[arrival.Transition]
        state |> Array.updateAt place (add state[place] arrival.Key)

    let stepTo (target: State) (state: State) : State option =
        let wanted = project target

        state
        |> successors (fun _ next -> project next = wanted)
        |> List.tryHead
        |> Option.map snd

    /// The states after `state`, up to one that corresponds to `target`.
    member _.Follow(state: State, target: State) : State list option =
        let due = HashSet<Duty>()
        machine.Owed(state, due.Add >> ignore)

        // The search for a minimal set keeps the earlier candidates, and promised statements make the plainer run.
        let promised, optional =
            match delivery, List.partition due.Contains (arrivals state) with
            | Early, both -> both
            | Late, (promised, others) -> [], promised @ others

        let suffices (more: Duty list) : bool =
            (stepTo target (List.fold arrive state (promised @ more))).IsSome

        if suffices optional then
            let states = List.scan arrive state (promised @ minimal suffices [] optional)

            stepTo target (List.last states)
            |> Option.map (fun next -> List.tail states @ [ next ])
        else
            None

/// The states of a run of the exact machine that takes the steps of the coarse run, if this finds one.
let follow (coarse: World) (exact: Start.Started) (delivery: Delivery) (run: State list) : State list option =
    let follower = Follower(coarse, LiveMachine exact, delivery)

    (Some [ List.head run ], List.tail run)
    ||> List.fold (fun reached target ->
        reached
        |> Option.bind (fun states ->
            follower.Follow(List.head states, target)
            |> Option.map (fun more -> List.rev more @ states)))
    |> Option.map List.rev
