/// How a match evaluates its trigger, and which changes make the node retry every waiting match.
module internal Mommie.Core.CSharp.Running.Explaining.Guards

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Growth
open Mommie.Core.CSharp.Running
open Mommie.Core.CSharp.Running.Elements
open Mommie.Core.CSharp.Running.MatchSteps
open Mommie.Core.CSharp.Running.MatchPlans
open Mommie.Core.CSharp.Running.Explaining.Entries
open Mommie.Core.CSharp.Running.Explaining.Scans

/// How many matches a transition can have; None for one at a time.
let matchCount (scope: Scope) (elements: Element list) : Extent option =
    let count (e: Element) : Extent option =
        match e.Clause with
        | Called _ -> None
        | Agreed p when (univalent scope.Context p).IsEmpty -> None
        | Agreed p when scope.Extents.Determines(p.Record, univalent scope.Context p, []) -> Some Extent.Fixed
        | Agreed p
        | Said p -> Some(scope.Extents.Table p.Record)

    elements |> List.map count |> List.fold max None

/// What is read and can change after INIT.
let private changing (scope: Scope) (reads: Watched.Watched) : string list =
    let assigned =
        Inlining.assignedBy (List.collect (fun (t: Transition) -> t.Body) scope.Node.Transitions)

    List.ofSeq (Set.intersect reads.Variables assigned)
    @ [ for record in reads.Records -> $"the {record} table" ]

let private describe (scope: Scope) (wait: Wait) : string list =
    match wait with
    | Threshold b -> [ $"threshold on {words scope b.Moving}" ]
    | Change(reads, groups) -> changing scope reads @ (if groups.IsEmpty then [] else [ "a new issuer" ])

let private waitsFor (scope: Scope) (waits: Wait list) : string option =
    match List.collect (describe scope) waits with
    | [] -> None
    | causes -> Some("woken by " + String.concat ", " causes)

/// A rewrite that lets a guard wait at a threshold or in a join.
let private rewrite (scope: Scope) (choices: Binder list) (guard: Expr) : string option =
    let isOwn (e: Expr) : bool =
        Totality.total e
        && not (Walk.localNames e).IsEmpty
        && Watched.isConstant (Watched.ofExprs scope.Node [ e ])

    let areSeparate (own: Expr) (moving: Expr) : bool =
        isOwn own && (Walk.localNames moving).IsEmpty

    let names = Walk.localNames guard

    match guard.Node with
    | _ when choices |> List.exists (fun b -> names.Contains b.Name) -> None
    | Binary(BinaryOp.Or, _, _) -> Some "Write one transition for each side of ||, and make their guards exclusive."
    | Binary(BinaryOp.Equal, a, b) when a.Type = TInt && (areSeparate a b || areSeparate b a) ->
        let left, right = words scope a, words scope b
        Some $"Write {left} >= {right} && {left} <= {right}, which waits at thresholds."
    | Binary((BinaryOp.Less | BinaryOp.LessEqual | BinaryOp.Greater | BinaryOp.GreaterEqual), a, b) when
        not (names.IsEmpty || isOwn a || isOwn b)
        ->
        Some "Leave the statement's field alone on one side, and move variables and arithmetic to the other."
    | Known _ -> Some "Move the pattern to ANDWHEN, which joins by index."
    | _ -> None

/// The scan that a change causes among `matches` that wait for it: its extent and method.
let private wakeScan (scope: Scope) (matches: Extent) (wait: Wait) : (Extent * string) option =
    match wait with
    | Change(reads, _) when (changing scope reads).IsEmpty -> None
    | Change _ -> Some(matches, "a change retries every waiting match")
    | Threshold { Keys = [] } -> None
    | Threshold b ->
        let keys = b.Keys |> List.map _.Name |> String.concat ", "

        let isFinite =
            b.Keys |> List.forall (fun k -> Sizes.isFinite scope.Context.Program k.Type)

        match watchedMap scope.Context scope.Node b with
        | Some _ when isFinite -> None
        | Some _ -> Some(matches, $"a new key recomputes the bound of every waiting {keys}")
        | None ->
            Some((if isFinite then Extent.Fixed else matches), $"a change recomputes the bound of every waiting {keys}")

/// Turns an entry into a scan if one of its waits causes one.
let private withWakeScan
    (scope: Scope)
    (matches: Extent option)
    (fix: string option)
    (waits: Wait list)
    (at: Entry)
    : Entry =
    let dropOld =
        "Compare the statement's number with a rising variable first, so that old matches are dropped."

    match
        matches
        |> Option.toList
        |> List.collect (fun count -> List.choose (wakeScan scope count) waits)
    with
    | [] -> at
    | scans ->
        let extent, method = List.max scans

        { at with
            Kind =
                Kind.Scan(
                    extent,
                    (if fix.IsNone && extent = Extent.MayGrow then
                         Some dropOld
                     else
                         fix)
                )
            Method = $"{at.Method}; {method}"
        }

let private ofQuorum (scope: Scope) (p: Pattern) (step: Step) : Entry * Entry list =
    let source = $"quorum of {p.Record}"
    let agreed = univalent scope.Context p |> List.map _.Name

    let isSmall =
        scope.Extents.Determines(p.Record, scope.Context.Record(p.Record).Fields, agreed)

    let extent =
        if isSmall then
            Extent.Fixed
        else
            scope.Extents.Table p.Record

    if isCondition step then
        entry
            Kind.Guard
            p.Span
            source
            (if (Weights.ofPattern p).IsSome then
                 "adds weights"
             else
                 "counts issuers"),
        [
            if not isSmall then
                entry (Kind.Scan(extent, None)) p.Span source $"visits every {p.Record} of the group"
        ]
    else
        entry Kind.Choice p.Span source "chooses issuers",
        [
            entry (Kind.Scan(extent, None)) p.Span source "enumerates the group's quorums"
        ]

let private ofPick (scope: Scope) (g: Generator) (step: Step) : Entry * Entry list =
    let fix =
        Some
            $"Pick only the next one: FOR Int {g.Binder.Name} IN {{ done + 1 }} WHERE {g.Binder.Name} IN {words scope g.Source}."
        |> Option.filter (fun _ -> g.Binder.Type = TInt)

    let method = if step.Does.IsEach then "tries each value" else "one value"

    entry Kind.Choice g.Source.Span $"FOR {g.Binder.Name}" method, ofSource scope g.Source @ loop scope g.Source fix

/// The entry of a step, and those of what it evaluates.
let private ofStep (scope: Scope) (step: Step) : Entry * Entry list =
    let evaluated () : Entry list = List.collect (ofExpr scope) step.Exprs

    match step.Origin with
    | Origin.Where e -> entry Kind.Guard e.Span (words scope e) "tested", evaluated ()
    | Origin.Pick g -> ofPick scope g step
    | Origin.Unless p -> entry Kind.Guard p.Span $"UNLESS {p.Record}" "tested", ofPattern scope "UNLESS" p
    | Origin.Pattern p when not step.Groups.IsEmpty ->
        let head, scans = ofQuorum scope p step
        head, scans @ evaluated ()
    | Origin.Pattern p ->
        let span = step.Exprs |> List.tryHead |> Option.fold (fun _ e -> e.Span) p.Span
        let asked = step.Exprs |> List.map (words scope) |> String.concat ", "
        entry Kind.Guard span $"{p.Record} with {asked}" "tested", evaluated ()

let private ofPlanned
    (scope: Scope)
    (choices: Binder list)
    (matches: Extent option)
    (planned: PlannedStep)
    : Entry list =
    let step = planned.Step
    let head, inner = ofStep scope step
    let woken = waitsFor scope (Option.toList planned.Wait)

    let ending =
        match woken, planned.Wait with
        | Some causes, _ when isCondition step -> $", then {causes}"
        | Some causes, _ -> $"; once fired, {causes}"
        | None, _ when not (isCondition step) -> ""
        | None, Some _ -> " once"
        | None, None -> " for each choice"

    let fix =
        match step.Origin with
        | Origin.Where e -> rewrite scope choices e
        | _ -> None

    // A pattern's constant tests on one statement would only clutter the plan.
    if step.Origin.IsPattern && woken.IsNone && inner.IsEmpty then
        []
    else
        withWakeScan
            scope
            matches
            fix
            (Option.toList planned.Wait)
            { head with
                Method = head.Method + ending
            }
        :: inner

let private ofAfterwards (scope: Scope) (t: Transition) (matches: Extent option) (waits: Wait list) : Entry list =
    let source =
        if t.Delay.IsSome then
            "during the delay"
        else
            "after the last choice"

    match waitsFor scope waits with
    | None -> []
    | Some causes -> [ withWakeScan scope matches None waits (entry Kind.Wake t.Span source causes) ]

/// The entries of a trigger's steps, in the order of their evaluation.
let entries (scope: Scope) (t: Transition) (plan: MatchPlan) : Entry list =
    let matches = matchCount scope plan.Elements

    List.collect (ofPlanned scope plan.Choices matches) plan.Steps
    @ (t.Delay |> Option.bind _.Times |> Option.toList |> List.collect (ofExpr scope))
    @ ofAfterwards scope t matches plan.Afterwards
