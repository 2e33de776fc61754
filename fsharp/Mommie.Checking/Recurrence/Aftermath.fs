/// What may happen at a node after one of its transitions has fired: a bounded search of the node's abstract states.
module internal Mommie.Checking.Recurrence.Aftermath

open System.Collections.Generic
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Checking.Recurrence.AbstractState

type Aftermath =
    {
        /// WHERE may hold at some time after the firing
        EnabledAgain: bool
        /// WHERE may become false and then hold again
        Rearmed: bool
        /// the body always makes WHERE false
        DisablesItself: bool
        /// the variables that other transitions may assign afterwards
        Changed: Set<string>
    }

type private Phase =
    | Unfired
    | Fired
    | Disabled

let private mostStates: int = 5_000

/// The variables that the expressions read, through the node's FUNCTIONs too.
let reads (node: Node) (es: Expr list) : Set<string> = Reads.variables (Reads.atNode node es)

/// The variables that the body assigns.
let writes (t: Transition) : Set<string> =
    Walk.statements t.Body
    |> Seq.choose (fun s ->
        match s.Node with
        | Assign(v, _)
        | AssignAt(v, _, _) -> Some v
        | _ -> None)
    |> Set.ofSeq

/// Whether the expression has one value for a node's whole life.
let isConstant (e: Expr) : bool = Determined.determined Set.empty e

/// Whether the field may differ between the records that a pattern matches, and would be part of an instance.
let isOpen (field: FieldConstraint) : bool =
    match field with
    | Univalent -> true
    | Equals e -> not (isConstant e)
    | Multivalent
    | MultivalentBind _
    | MultivalentSame _ -> false

/// Whether nothing tells one round of the transition from the next: it has one instance, or one for each issuer or member of a constant set.
let isOneShot (t: Transition) : bool =
    t.On.IsNone
    && not (recurs t)
    && t.Picks
       |> List.forall (fun g -> isConstant g.Source && g.Binder.Type <> TInt || g.Binder.Type = TBool)
    && t.When
       |> List.forall (fun p -> p.Binder.IsNone || not (List.exists isOpen p.Fields))

/// Tracks what the transition's WHERE reads, and the flags, phases and options that any WHERE reads.
let private initialStates (node: Node) (t: Transition) : State list =
    let own = reads node (Option.toList t.Where)
    let guarding = reads node (node.Transitions |> List.choose _.Where)

    node.Variables
    |> List.filter (fun v ->
        match v.Type with
        | TBool
        | TEnum _
        | TSum _
        | TOption _ -> guarding.Contains v.Name
        | _ -> own.Contains v.Name)
    |> List.map (fun v -> v.Name, evaluate node Map.empty v.Initial)
    |> Map.ofList
    |> execute node (fun _ -> Abstract.Unknown) (Option.defaultValue [] node.Init)

let explore (node: Node) (t: Transition) : Aftermath =
    let seen = HashSet<Phase * State * Set<string>>(HashIdentity.Structural)
    let waiting = Queue<Phase * State * Set<string>>()

    let visit (phase: Phase) (spent: Set<string>) (state: State) : unit =
        let phase =
            if phase = Fired && not (mayFire node state t) then
                Disabled
            else
                phase

        if seen.Count < mostStates && seen.Add((phase, state, spent)) then
            waiting.Enqueue((phase, state, spent))

    let others =
        node.Transitions
        |> List.filter (fun u -> u.Name <> t.Name)
        |> List.map (fun u -> u, writes u, isOneShot u)

    let mutable changed = Set.empty
    initialStates node t |> List.iter (visit Unfired Set.empty)

    while waiting.Count > 0 do
        let phase, state, spent = waiting.Dequeue()

        // `WHERE chosen == 0 @@{ chosen <- n; @@}` is meant as a latch, so an unknown value counts as none of the literals.
        if phase = Unfired && mayFire node state t then
            execute node (fun _ -> Abstract.Other) t.Body state
            |> List.iter (visit Fired spent)

        for u, written, once in others do
            if not written.IsEmpty && not (spent.Contains u.Name) && mayFire node state u then
                if phase <> Unfired then
                    changed <- Set.union changed written

                // Nor does a computed number count as a reset of such a latch.
                let unknown (assigned: Type) : Abstract =
                    if phase <> Unfired && assigned = TInt then
                        Abstract.Other
                    else
                        Abstract.Unknown

                execute node unknown u.Body state
                |> List.iter (visit phase (if once then spent.Add u.Name else spent))

    let enabledIn (wanted: Phase) : bool =
        seen
        |> Seq.exists (fun (phase, state, _) -> phase = wanted && mayFire node state t)

    {
        EnabledAgain = enabledIn Fired || enabledIn Disabled
        Rearmed = enabledIn Disabled
        DisablesItself = not (enabledIn Fired)
        Changed = changed
    }
