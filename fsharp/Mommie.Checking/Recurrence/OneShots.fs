/// Transitions that fire once although they are written to recur (MOM4018). `find` joins what the text of a program shows with what
/// `SpentInstances` saw in its MODELs. The text needs no MODEL, and shows what a MODEL is too small to reach.
///
/// Firing once is often intended, so a finding from the text needs all of: a WHERE that may hold again, a new occasion (another record,
/// a guard that is set again, a timer), and a body that would then have a new effect.
module Mommie.Checking.Recurrence.OneShots

open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Checking
open Mommie.Checking.Recurrence.Aftermath

/// Whether some honest node may publish the record type repeatedly, with different values in the field.
let private isRepublished (program: Program) (record: string) (field: int) : bool =
    let varies (s: Statement) : bool =
        match s.Node with
        | PublishStatement p when p.RecordType = record ->
            (match p.Record.Node with
             | MakeRecord(_, fields) -> not (isConstant fields[field])
             | _ -> not (isConstant p.Record))
        | _ -> false

    program.Nodes
    |> List.exists (fun node ->
        node.Transitions
        |> List.exists (fun u ->
            not (isOneShot u)
            && Seq.exists varies (Walk.statements u.Body)
            && (explore node u).EnabledAgain))

let private bodyReads (node: Node) (t: Transition) : Set<string> =
    Walk.statements t.Body
    |> Seq.collect Walk.statementExprs
    |> List.ofSeq
    |> reads node

let private overlap (a: Set<string>) (b: Set<string>) : bool = Set.exists b.Contains a

let private cause (program: Program) (node: Node) (t: Transition) (after: Aftermath) : Result.SpentCause option =
    let written = writes t
    let changing = Set.union after.Changed written
    let read = bodyReads node t

    let has (kind: StatementNode -> bool) : bool =
        Walk.statements t.Body |> Seq.exists (fun s -> kind s.Node)

    let followsState (p: Pattern) : bool =
        overlap changing (reads node (Walk.patternExprs p))

    let hasNewRecords (kind: FieldConstraint -> bool) (p: Pattern) : bool =
        p.Is.IsEmpty
        && Views.parts p
           |> List.exists (fun part ->
               List.indexed part.Fields
               |> List.exists (fun (i, f) -> kind f && isRepublished program part.Record i))

    let isNewRound = after.Rearmed || List.exists followsState t.When
    let callsHost = has (fun s -> s.IsLocalExtern || s.IsCallExtern)

    let changesState =
        (overlap changing read || overlap after.Changed written || callsHost)
        && not (Idempotent.idempotent (fun _ -> false) node t)

    let hasEffect = changesState || (isNewRound && has _.IsEmit)

    let unnamed =
        t.When
        |> List.tryFind (fun p ->
            p.Binder.IsNone
            && List.exists isOpen p.Fields
            && (followsState p || hasNewRecords _.IsUnivalent p))

    // A transition that names its statement is expected to fire once for it, whatever becomes of WHERE.
    let namesStatement = not (instanceBinders { t with Picks = [] }).IsEmpty

    // These are functions, so that each is evaluated only if those before it are false.
    let matchesAnew () : bool =
        List.exists (fun p -> followsState p || hasNewRecords _.IsMultivalentBind p) t.When

    let isArmedAgain () : bool =
        not namesStatement
        && (after.Rearmed || (t.Delay.IsSome && overlap changing read))

    let advancesItsGuard () : bool =
        t.When.IsEmpty
        && overlap changing read
        && overlap written (reads node (Option.toList t.Where))

    let recurs = matchesAnew () || isArmedAgain () || advancesItsGuard ()

    match unnamed with
    | _ when not (after.EnabledAgain && hasEffect) -> None
    | Some p -> Some(Result.SpentCause.Record(String.concat " or " (Views.typesOf p)))
    | None when recurs -> Some Result.SpentCause.State
    | None -> None

/// Whether the body publishes a record type that the trigger asks about by UNLESS or KNOWN: a latch in the pool.
let private latchesByStatement (t: Transition) : bool =
    let asked =
        Option.toList t.Where
        |> List.collect Walk.conjuncts
        |> List.choose (fun e ->
            match e.Node with
            | Unary(_, { Node = Known p }) -> Some p
            | _ -> None)
        |> List.append (Option.toList t.Unless)
        |> List.filter (fun p -> List.forall isConstant (Walk.patternExprs p))

    Walk.statements t.Body
    |> Seq.exists (fun s ->
        match s.Node with
        | PublishStatement p -> asked |> List.exists (fun a -> a.Record = p.RecordType)
        | _ -> false)

/// The findings from the text, in source order.
let private inText (program: Program) : Result.Spent list =
    [
        for node in program.Nodes do
            for t in node.Transitions do
                if
                    isOneShot t
                    && not (latchesByStatement t)
                    && not (Refraction.falsifiesItself program node t)
                then
                    // The proof is the dearest test, so it comes last.
                    let unrefuted =
                        cause program node t (explore node t)
                        |> Option.filter (fun _ -> not (DeadInstances.diesByFiring program node t))

                    for found in Option.toList unrefuted do
                        let spent: Result.Spent =
                            {
                                Role = node.Role
                                Transition = t.Name
                                Span = t.Span
                                Cause = found
                            }

                        spent
    ]

/// One finding for each transition that the results of its MODELs or the text show to fire once. A cause that says what to name in
/// the trigger is preferred, and then one that a MODEL showed.
let find (program: Program) (results: Result.ModelResult list) : Result.Spent list =
    (results |> List.collect _.Spent) @ inText program
    |> List.sortBy _.Cause.IsReenabled
    |> List.distinctBy (fun s -> s.Role, s.Transition)

/// What a FOR could range over to tell the firings of a transition apart.
[<RequireQualifiedAccess>]
type Discriminator =
    | Existing of Variable
    /// a new variable that the body increments
    | Counter

/// The discriminators that suit a transition, best first. A counter is offered only if it cannot make the node spin.
let discriminators (node: Node) (t: Transition) : Discriminator list =
    let after = explore node t
    let written = writes t
    let changing = Set.union after.Changed written
    let guard = reads node (Option.toList t.Where)

    // Flags and phases come back to the same value.
    let among (names: Set<string>) : Discriminator list =
        node.Variables
        |> List.filter (fun v ->
            names.Contains v.Name
            && changing.Contains v.Name
            && not (v.Type.IsTBool || v.Type.IsTEnum))
        |> List.map Discriminator.Existing

    let counter =
        if after.DisablesItself || t.Delay.IsSome then
            [ Discriminator.Counter ]
        else
            []

    if t.When.IsEmpty then
        counter
        @ List.collect among [ Set.intersect guard written; written; bodyReads node t; guard ]
        |> List.distinct
    else
        // Statements stay in the pool: with a discriminator that the patterns do not read, the old ones match again at once.
        among (reads node (List.collect Walk.patternExprs t.When))
        @ (if t.Delay.IsSome then counter else [])
