/// Whether a deadness condition or a RETIRE keeps up with a stream of statements. `n > done` does, as `done` advances.
/// `t == term` does not: any number of statements may share a term, unless nothing else tells them apart.
module internal Mommie.Core.Semantics.Growth.Progress

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Model.Build
open Mommie.Core.Semantics.Growth.Inlining
open Mommie.Core.Semantics.Growth.Stability
open Mommie.Core.Semantics.Growth.Deadness

/// A name and the fields selected from it, as in `a.term`.
type Path = string list

let rec private pathOf (e: Expr) : Path option =
    match e.Node with
    | Local name -> Some [ name ]
    | Field(record, name, _) -> pathOf record |> Option.map (fun path -> path @ [ name ])
    | _ -> None

/// The outermost paths in an expression whose types have infinitely many values.
let rec private infinitePaths (program: Program) (e: Expr) : Path list =
    match pathOf e with
    | Some path -> if Sizes.isFinite program e.Type then [] else [ path ]
    | None -> List.collect (infinitePaths program) (Walk.children e)

/// The parts of a value that can take infinitely many values.
let rec infiniteParts (program: Program) (path: Path) (t: Type) : (Path * Type) list =
    match t with
    | _ when Sizes.isFinite program t -> []
    | TRecord _
    | TPart _ ->
        [
            for f in Sizes.fields program t do
                yield! infiniteParts program (path @ [ f.Name ]) f.Type
        ]
    | _ -> [ (path, t) ]

/// How far a deadness condition keeps up.
type Pace =
    {
        /// whether some variable passes each value in turn
        Advances: bool
        /// the paths that may stay equal to a variable for as long as it stands still
        Pinned: Set<Path>
        /// the variables on whose progress it rests
        Variables: Set<string>
        /// for each comparison: its paths, its variables, and whether it pins
        Comparisons: (Set<Path> * Set<string> * bool) list
    }

let still: Pace =
    {
        Advances = false
        Pinned = Set.empty
        Variables = Set.empty
        Comparisons = []
    }

let private together (paces: Pace list) : Pace =
    { still with
        Variables = Set.unionMany (List.map _.Variables paces)
        Comparisons = List.collect _.Comparisons paces
    }

/// `spares` tells whether a condition still holds after the use.
let rec private paceOf (firings: Firings) (spares: Expr -> bool) (dead: Dead) : Pace =
    match dead with
    | Refuted {
                  Test = {
                             Node = Binary(op, { Type = TInt }, _)
                         } as passed
              } when
        op <> BinaryOp.In
        && not (
            List.isEmpty (infinitePaths firings.Inliner.Program passed)
            || firings.IsStable(negate passed)
        )
        ->
        let own, variables =
            set (infinitePaths firings.Inliner.Program passed), variablesOf passed

        let pins = (op = BinaryOp.Less || op = BinaryOp.Greater) && spares (negate passed)

        {
            Advances = not pins
            Pinned = if pins then own else Set.empty
            Variables = variables
            Comparisons = [ (own, variables, pins) ]
        }
    | Refuted _ -> still
    | AnyOf cases ->
        let paces = List.map (paceOf firings spares) cases

        match List.tryFind _.Advances paces with
        | Some fast ->
            { fast with
                Comparisons = (together paces).Comparisons
            }
        | None ->
            { together paces with
                Pinned = Set.unionMany (List.map _.Pinned paces)
            }
    | AllOf parts ->
        let paces = List.map (paceOf firings spares) parts

        match List.filter (_.Advances >> not) paces with
        | [] -> { together paces with Advances = true }
        | slow ->
            { together paces with
                Pinned = Set.intersectMany (List.map _.Pinned slow)
            }

/// The paths that are pinned to a variable, such as a term, and that no other variable passes.
let epochs (paces: Pace list) : Set<Path> =
    let pinning, passing =
        (together paces).Comparisons |> List.partition (fun (_, _, pins) -> pins)

    let passedBesides (variables: Set<string>) =
        Set.unionMany
            [
                for paths, by, _ in passing do
                    if by <> variables then
                        paths
            ]

    Set.unionMany [ for paths, variables, _ in pinning -> paths - passedBesides variables ]

/// The pace at which a transition's instances, or the statements of its trigger, die. `conditions` tie the statement to the trigger.
let ofTrigger (firings: Firings) (t: Transition) (conditions: Expr list) (dead: Dead) : Pace =
    paceOf firings (fun condition -> firings.Ensures(t, conditions, condition)) dead

/// The pace at which statements die for one use.
let ofUse (firings: Firings) (used: Uses.Use) (dead: Dead) : Pace =
    match used.Triggers with
    | Some t -> ofTrigger firings t used.Conditions dead
    | None -> paceOf firings (fun _ -> true) dead

/// Stable conditions under which a node may be done with the value `k`: a counter has reached it, perhaps with a flag set.
let private doneWith (node: Node) (t: Transition) (k: Expr) : Expr list =
    let variable (v: Variable) = make v.Type (Variable v.Name)
    let assigned = assignedBy t.Body

    let flags =
        node.Variables
        |> List.filter (fun v -> v.Type = TBool && assigned.Contains v.Name)

    [
        for counter in node.Variables |> List.filter (fun v -> v.Type = TInt) |> List.map variable do
            let passed, reached =
                test BinaryOp.Less k counter, test BinaryOp.LessEqual k counter

            reached
            passed

            for flag in List.map variable flags do
                for state in [ flag; negate flag ] do
                    test BinaryOp.Or passed (test BinaryOp.And reached state)
    ]

/// Whether an honest node publishes finitely many statements of the type for each value of the field.
let isNumberedBy (nodes: Firings list) (record: string) (field: string) : bool =
    let value = "#value"

    let isOncePerValue (firings: Firings) (t: Transition) =
        doneWith firings.Inliner.Node t (make TInt (Local value))
        |> List.exists (fun condition ->
            firings.Consumes(t, record, field, value, condition)
            && firings.IsStable condition)

    nodes
    |> List.forall (fun firings ->
        firings.Inliner.Node.Transitions
        |> List.filter (fun t -> Walk.publishesType record t.Body)
        |> List.forall (isOncePerValue firings))

/// The fields that a cumulative RETIRE bounds from above. None if it leaves out some old statements for another reason.
let retiredBelow (inliner: Inliner) (p: Pattern) : Set<Path> option =
    let names =
        Set.unionMany (List.map Walk.localNames (Walk.patternExprs p))
        |> Set.add p.Record

    let own (e: Expr) =
        infinitePaths inliner.Program e
        |> List.filter (fun path -> path.Head = p.Record)

    let bounded (e: Expr) : Path list option =
        match e.Node with
        | Binary((BinaryOp.Less | BinaryOp.LessEqual), field, bound)
        | Binary((BinaryOp.Greater | BinaryOp.GreaterEqual), bound, field) when
            (own field).Length = 1 && (own bound).IsEmpty && not (isConstant bound)
            ->
            Some(own field)
        // One client's or one follower's statements at a time.
        | Binary(BinaryOp.Equal, a, b) when (own e).IsEmpty && (a.Type.IsTRole || a.Type.IsTPrincipal) ->
            if Solving.isKnown names a && Solving.isKnown names b then
                Some []
            else
                None
        | _ -> None

    let bounds =
        Solving.solve inliner names (Uses.retired inliner p) |> List.map bounded

    if List.forall Option.isSome bounds then
        Some(set (List.collect Option.get bounds))
    else
        None
