/// The checks that a search for invariants skips or approximates. Each becomes a `bound` line, whatever CHECK lists.
module Mommie.Core.Semantics.SkippedChecks

open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Tree

let private ofRetire (program: Program) : string list =
    let dropped = program.Nodes |> List.map RetireCheck.droppedButKnown |> Set.unionMany
    let cited = RetireCheck.cited program.Nodes

    let line (records: Set<string>) (sentence: string -> string) : string list =
        if records.IsEmpty then
            []
        else
            [ sentence (String.concat " or " records) ]

    line (RetireCheck.recitable program.Nodes) (fun text ->
        $"a trigger may use a retired {text} that was cited to its node, even before the RETIRE")
    @ line (Set.intersect dropped cited) (fun text -> $"a KNOWN may find a retired {text}")
    @ line (dropped - cited) (fun text -> $"only a sample of states is checked for a KNOWN that needs a retired {text}")

/// Whether the MODEL has so few values of a type that every order of a set of them is tried.
let private isSmall (program: Program) (model: Model) (t: Types.Type) : bool =
    let count (members: string list) : bool =
        (List.distinct members).Length <= LoopOrder.mostPermuted

    match t with
    | Types.TBool -> true
    | Types.TEnum name -> program.Enums |> List.exists (fun e -> e.Name = name && count e.Members)
    | Types.TRole role ->
        model.Principals
        |> List.exists (fun (name, members) -> name = role && count members)
    | Types.TPrincipal -> count (List.collect snd model.Principals)
    | _ -> false

/// The line for a loop that may be too long to run in every order.
let someOrders: string =
    $"a FOREACH over more than {LoopOrder.mostPermuted} members is run in some orders only"

let private ofLoops (program: Program) (model: Model) (node: Node) : string list =
    let mayBeLong (loop: Statement) : bool =
        match loop.Node with
        | ForEach(_, { Type = Types.TSet item }, _) -> not (isSmall program model item)
        | _ -> true

    [
        if List.exists mayBeLong (LoopOrder.interfering program node) then
            someOrders
    ]

/// The expressions that are evaluated for each statement that a pattern examines.
let internal perStatement (p: Pattern) : Expr list =
    let own = patternBinders p |> List.map _.Name |> Set.ofList

    Walk.patternExprs { p with Where = [] }
    |> List.filter (fun e -> not (Set.intersect own (Walk.localNames e)).IsEmpty)
    |> List.append p.Where

/// Whether an evaluation may fail in some states and not in others. Arithmetic on constants is left out, such as a quorum's size.
let internal mayFail (program: Program) (model: Model) : Expr -> bool =
    Failures.exists program (Terms.isOccasional program model)

/// Whether a KNOWN that finds a statement lets the guard skip something that may fail. A node that holds less would evaluate that.
let rec private skipsFailure (program: Program) (model: Model) (node: Node) (e: Expr) : bool =
    let knows (inner: Expr) : bool =
        not (Reads.known (Reads.atNode node [ inner ])).IsEmpty

    let skips (inner: Expr) : bool =
        match inner.Node, Failures.callee program inner with
        | Binary(BinaryOp.Or, a, b), _ -> knows a && mayFail program model b
        | Quantified(Quantifier.Exists, _, body), _ -> knows body && mayFail program model inner
        | Known p, _ -> List.exists (mayFail program model) (perStatement p)
        | CallNodeFunction _, Some f -> skipsFailure program model node f.Body
        | _ -> false

    Walk.exists skips e

let private isQuorum (p: Pattern) : bool = (Failures.quorumSize p).IsSome

/// How *deliver* and *lies* can hide an evaluation error in the trigger of a transition, as the ends of sentences.
let private hiding
    (program: Program)
    (model: Model)
    (node: Node)
    (t: Transition, looks: Polarity.Look list)
    : string list =
    let hasPartial (isConcerned: Polarity.Look -> bool) : bool =
        looks
        |> List.exists (fun look ->
            isConcerned look
            && List.exists (mayFail program model) (perStatement look.Pattern))

    [
        if hasPartial _.Sense.IsNegatedGuard then
            "in a negated pattern are found only for statements that its node holds"
        if
            looks |> List.exists (fun look -> look.Sense.IsPositive && not look.IsTrigger)
            && List.exists (skipsFailure program model node) (Walk.triggerExprs t)
        then
            "that a successful KNOWN skips are found only in states in which it cannot succeed"
        if
            program.Faults |> List.exists _.Kind.IsByzantine
            && hasPartial (_.Pattern >> isQuorum)
        then
            "in a quorum's conditions are found only for lies that can complete it"
    ]

let private hidden (program: Program) (model: Model) : (string * string) list =
    [
        for node in program.Nodes do
            for t, looks in snd (Polarity.ofNode node) do
                for how in hiding program model node (t, looks) -> how, t.Name
    ]

/// Whether a `bound` line says that the reductions can hide an evaluation error of this transition, at this place.
let announces (program: Program) (model: Model) (transition: string) (error: Span) : bool =
    let isIn: Expr list -> bool =
        List.exists (Failures.exists program (fun e _ -> Span.same e.Span error))

    let triggers =
        [
            for t in List.collect _.Transitions program.Nodes do
                if t.Name = transition then
                    yield! Walk.triggerExprs t
        ]

    (hidden program model |> List.exists (snd >> (=) transition) && isIn triggers)
    || isIn (List.collect _.Conditions model.Lies)

let private ofUnevaluated (program: Program) (model: Model) : string list =
    let anyMayFail: Expr list -> bool = List.exists (mayFail program model)

    [
        for p in List.collect Walk.publishesOf program.Nodes do
            if
                anyMayFail (
                    List.collect Walk.patternExprs (Option.toList p.Until)
                    @ List.collect Walk.citationExprs p.Citing
                )
            then
                "evaluation errors in UNTIL and CITING are not checked"
        for t in List.collect _.Transitions program.Nodes do
            if anyMayFail (t.Delay |> Option.bind _.Times |> Option.toList) then
                $"evaluation errors in the delay of {t.Name} are not checked"
        for how, transitions in List.groupBy fst (hidden program model) do
            $"""evaluation errors {how}: {transitions |> List.map snd |> List.distinct |> String.concat ", "}"""
        for lies in model.Lies do
            if anyMayFail lies.Conditions then
                $"evaluation errors in LIES {lies.Record} are found only for lies that a pattern examines"
    ]

/// A lie is taken in with ANYONE for an auditor slot that is not closed, and then satisfies the type's other slots too. That
/// can disable a step, and for the types in `heldWhileFair` it can make a step due that a real lie does not enable.
let internal widenedAuditors (heldWhileFair: string list) (node: Node) : Pattern list =
    let ofInit, ofTransitions = Polarity.ofNode node

    [
        for record, looks in ofInit @ List.collect snd ofTransitions |> List.groupBy _.Pattern.Record do
            let demanding =
                looks |> List.filter (fun look -> not look.Pattern.Auditor.IsNoAuditor)

            if
                List.contains record heldWhileFair
                || demanding |> List.exists (fun look -> not look.Sense.IsPositive)
            then
                yield!
                    demanding
                    |> List.map _.Pattern
                    |> List.filter (_.Auditor >> Walk.auditorExprs >> List.forall Reads.isClosed >> not)
                    |> List.truncate 1
    ]

/// The lines for `widenedAuditors`.
let internal ofLies (heldWhileFair: string list) (node: Node) : string list =
    [
        for p in widenedAuditors heldWhileFair node ->
            $"a Byzantine {p.Record} that passes an auditor slot with a variable or name is auditable by ANYONE"
    ]

/// The lines for a program as it was written.
let describe (program: Program) (model: Model) : string list =
    let hasLies = program.Faults |> List.exists _.Kind.IsByzantine

    ofRetire program
    @ List.collect (ofLoops program model) program.Nodes
    @ ofUnevaluated program model
    @ (if hasLies then
           List.collect (ofLies []) program.Nodes
       else
           [])
    |> List.distinct
