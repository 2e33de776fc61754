/// The order of a trigger's steps, and where a match waits when one of them fails.
module internal Mommie.Core.CSharp.Running.MatchPlans

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.CSharp.Context
open Mommie.Core.CSharp.Expressions
open Mommie.Core.CSharp.Running.Elements
open Mommie.Core.CSharp.Running.Watched
open Mommie.Core.CSharp.Running.MatchSteps

/// What wakes a suspended match.
type Wait =
    /// the bound passes the match's number
    | Threshold of Bound
    /// something that it reads changes, or one of the groups gets another issuer
    | Change of Watched * groups: string list

type PlannedStep =
    {
        Step: Step
        /// Where the match waits if the condition is false, or if the instance that a name completes has fired.
        /// None where the search goes on instead.
        Wait: Wait option
    }

type MatchPlan =
    {
        Elements: Element list
        /// the names that FOR and quorums choose
        Choices: Binder list
        /// whether the instance is known before any choice is made
        IsGiven: bool
        Steps: PlannedStep list
        /// where the match waits after a search that ran to its end
        Afterwards: Wait list
        /// what the trigger reads
        Reads: Watched
        Groups: string list
    }

/// The map of Ints from whose entry for `key` a bound is computed, if it reads nothing else that changes.
let rec private boundingMap (n: Node) (key: Binder) (bound: Expr) : Expr option =
    let isFixed (e: Expr) : bool = Watched.isConstant (ofExprs n [ e ])

    let entryOf (map: Expr) (at: Expr) : Expr option =
        match map.Node, map.Type with
        | Variable _, TMap(_, TInt) when at.Node = Local key.Name -> Some map
        | _ -> None

    match bound.Node with
    | MapAt(map, at) -> entryOf map at
    | BuiltinCall(Builtin.Get, [ map; at; fallback ]) when isFixed fallback -> entryOf map at
    | Binary(_, left, right) when isFixed right -> boundingMap n key left
    | Binary(_, left, right) when isFixed left -> boundingMap n key right
    | _ -> None

/// The map whose changed entries tell a threshold which of its keys to examine.
let watchedMap (cx: Context) (n: Node) (b: Bound) : Expr option =
    List.tryExactlyOne b.Keys
    |> Option.bind (fun key -> boundingMap n key b.Moving)
    |> Option.filter (fun map -> cx.Type map.Type = cx.Type(TMap(b.Keys.Head.Type, TInt)))

let private readsOf (steps: Step list) : Watched =
    steps |> List.fold (fun reads s -> both reads s.Reads) nothing

/// `before`: what the names chosen so far read; `isInside`: within a loop over choices.
let rec private withWaits (isGiven: bool) (before: Watched) (isInside: bool) (steps: Step list) : PlannedStep list =
    match steps with
    | [] -> []
    | step :: rest ->
        let reads = both before step.Reads

        let wait =
            match step.Does, step.Bound with
            | _ when isInside -> None
            | Condition _, Some b when Watched.isConstant before -> Some(Threshold b)
            | Condition _, _ -> Some(Change(reads, step.Groups))
            // With the last name the instance is known: where it has fired, no condition has to be asked.
            | Name _, _ when not isGiven && List.forall isCondition rest -> Some(Change(reads, step.Groups))
            | _ -> None

        { Step = step; Wait = wait }
        :: withWaits isGiven (if isCondition step then before else reads) (isInside || step.Does.IsEach) rest

/// The record types of the negated patterns that a variable or another statement may make match no longer. An arrival
/// must interrupt the delay at once, since the condition may hold again by the deadline.
let private interrupting (steps: Step list) : Watched =
    let negated (step: Step) : Pattern option =
        match step.Origin with
        | Origin.Unless p
        | Origin.Where {
                           Node = Unary(UnaryOp.Not, { Node = Known p })
                       } when not (isConstant step.Reads) -> Some p
        | Origin.Unless _
        | Origin.Where _
        | Origin.Pattern _
        | Origin.Pick _ -> None

    { nothing with
        Records = steps |> List.choose negated |> List.map _.Record |> Set.ofList
    }

/// Whether the instances have timers. The runtime pauses a REPEATS with one.
let isTimed (t: Transition) : bool =
    t.Delay.IsSome || t.Recurrence.IsRepeats

/// Another instance may become enabled, and a delay ends when a condition fails.
let private afterwards (t: Transition) (hasChoices: bool) (groups: string list) (steps: Step list) : Wait list =
    match isTimed t with
    | false when not hasChoices -> []
    | false -> [ Change(readsOf steps, groups) ]
    | true ->
        // A comparison that holds before any choice is made ends the delay when its bound passes, and at no other change.
        let first = List.takeWhile isCondition steps
        let others = List.filter _.Bound.IsNone first @ List.skip first.Length steps

        (first |> List.choose _.Bound |> List.map (opposite >> Threshold))
        @ [ Change(both (readsOf others) (interrupting steps), groups) ]

let private choicesOf (t: Transition) : Binder list =
    List.collect chosen (Elements.ofTransition t) @ (t.Picks |> List.map _.Binder)
    |> List.distinctBy _.Name

/// Whether the instance is known before any choice is made.
let hasOneInstance (t: Transition) : bool =
    let names = choicesOf t |> List.map _.Name |> Set.ofList
    instanceBinders t |> List.forall (fun b -> not (names.Contains b.Name))

let ofTransition (cx: Context) (n: Node) (t: Transition) : MatchPlan =
    let elements = Elements.ofTransition t
    let choices = choicesOf t
    let names = choices |> List.map _.Name |> Set.ofList
    let isGiven = hasOneInstance t

    let steps =
        ofTrigger cx (environment cx n.Role "node") n t elements |> ordered names

    let groups = elements |> List.filter _.Clause.IsAgreed |> List.map _.Name

    {
        Elements = elements
        Choices = choices
        IsGiven = isGiven
        Steps = withWaits isGiven nothing false steps
        Afterwards = afterwards t (not choices.IsEmpty) groups steps
        Reads = readsOf steps
        Groups = groups
    }
