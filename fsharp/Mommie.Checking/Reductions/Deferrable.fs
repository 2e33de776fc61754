/// Reduction *lazy*: which transitions may be put off until something reads what they do.
///
/// docs/internals/semantics.md says what that means and why it is exact. Here are the conditions that the program decides, and the guess which transitions
/// are worth it; that nothing else depends on their steps is looked at while searching (`Deferral`).
module internal Mommie.Checking.Reductions.Deferrable

open System.Collections.Generic
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Plan
open Mommie.Core.Semantics.World

/// A transition, by the role type of its NODE and its name.
type Name = string * string

/// Whether the statement only adds to what other nodes can see. A history that is restored may have less in it, a retired statement is an error
/// for later firings, and a citation can make that error go away.
let private grows (world: World) (s: Statement) : bool =
    match s.Node with
    | LocalExtern(_, name, _)
    | CallExtern(name, _) ->
        world.Program.Externs
        |> List.exists (fun e -> e.Name = name && e.Kind = ExternKind.Stateful)
    | PublishStatement p -> (RetireCheck.citing world.Recitable p).IsEmpty
    | Annotation _
    | Retire _ -> false
    | LocalValue _
    | Assign _
    | AssignAt _
    | If _
    | ForEach _
    | Emit _
    | Assert _ -> true

/// A periodic transition may have no last firing. A claim about steps must see the steps that concern it in every order, and the others
/// leave what it reads as it is.
let private isDeferrable (world: World) (role: string) (t: Transition) : bool =
    let isSeen (claim: Property) : bool =
        StepClaims.isAboutSteps claim
        && Seq.exists (StepClaims.isChangedBy role claim) (Walk.statements t.Body)

    t.On.IsNone
    && not (recurs t)
    && not (List.exists isSeen world.Plan.Invariants)
    && Seq.forall (grows world) (Walk.statements t.Body)

/// The record types that a body publishes whenever it runs, and all that it may publish.
let private publishes (body: Statement list) : Set<string> * Set<string> =
    let types (statements: Statement seq) =
        statements
        |> Seq.choose (fun s ->
            match s.Node with
            | PublishStatement p -> Some p.RecordType
            | _ -> None)
        |> Set.ofSeq

    let rec certain (body: Statement list) =
        body
        |> List.collect (fun s ->
            match s.Node with
            | ForEach(_, _, inner) -> certain inner
            | _ -> [ s ])

    types (certain body), types (Walk.statements body)

/// The transitions worth putting off: what they publish whenever they fire is read by such transitions alone, and so is something of what they may
/// publish. (What they publish under a condition may never come.) Those in `without` are taken for others.
let choose (world: World) (without: Set<Name>) : Set<Name> =
    let program = world.Program

    let looks =
        [
            for n in world.Plan.Nodes do
                let ofInit, ofTransitions = Polarity.ofNode n.Node
                let records (ls: Polarity.Look list) = ls |> List.map _.Pattern.Record
                // INIT is never put off.
                yield (n.Node.Role, ""), records ofInit

                for t, ls in ofTransitions do
                    yield (n.Node.Role, t.Name), records ls
        ]

    // A lie about a record may repeat what was published of the records inside it.
    let lookers =
        looks
        |> List.collect (fun (name, records) ->
            records
            |> List.collect (fun r -> Cone.inside program r |> Set.toList)
            |> List.map (fun r -> r, name))
        |> List.groupBy fst
        |> List.map (fun (r, names) -> r, names |> List.map snd |> Set.ofList)
        |> Map.ofList

    let candidates =
        [
            for n in world.Plan.Nodes do
                for t in n.Transitions do
                    let name = n.Node.Role, t.Transition.Name

                    if isDeferrable world n.Node.Role t.Transition && not (without.Contains name) then
                        name, publishes t.Transition.Body
        ]

    let rec grow (chosen: Set<Name>) =
        let more =
            candidates
            |> List.filter (fun (_, (always, ever)) ->
                let lateOnly r =
                    Map.tryFind r lookers |> Option.forall (fun names -> Set.isSubset names chosen)

                Set.forall lateOnly always && (ever.IsEmpty || Set.exists lateOnly ever))
            |> List.map fst
            |> Set.ofList

        if Set.isSubset more chosen then
            chosen
        else
            grow (Set.union chosen more)

    if permits world.Plan Reduction.Lazy then
        grow Set.empty
    else
        Set.empty

/// The transitions that are put off when it is searched again because some of those that were cannot be.
let less (world: World) (late: Set<Name>) (blamed: Set<Name>) : Set<Name> =
    choose world (Set.difference (choose world Set.empty) late + blamed)

/// How a firing looks at a component.
[<RequireQualifiedAccess>]
type Touch =
    | Never
    /// reads a set, and what it finds there it finds in a larger one, too
    | Grows
    | Reads

/// How the firings of a node's transition read and write its components, by place.
let touches (instance: Instance) (transition: int) : Map<int, Touch> =
    let node = instance.Plan.Node
    let t = instance.Plan.Transitions[transition].Transition

    let variables = Dictionary<string, Touch>()
    let mutable history = false

    let expression (e: Expr) =
        let reads = Reads.atNode node [ e ]
        history <- history || reads |> Set.exists _.IsHistory

        for v in Reads.variables reads do
            variables[v] <- Touch.Reads

    // `e IN x` as a conjunct of WHERE.
    let members, others =
        t.Where
        |> Option.map Walk.conjuncts
        |> Option.defaultValue []
        |> List.map (fun e ->
            match e.Node with
            | Binary(BinaryOp.In, a, { Node = Variable v }) -> Some(v, a), e
            | _ -> None, e)
        |> List.partition (fun (m, _) -> m.IsSome)

    for m, _ in members do
        match m with
        | Some(v, _) -> variables[v] <- Touch.Grows
        | None -> ()

    { t with Where = None } |> Walk.triggerExprs |> List.iter expression
    others |> List.iter (snd >> expression)
    members |> List.iter (fst >> Option.iter (snd >> expression))

    for s in Walk.statements t.Body do
        Walk.statementExprs s |> List.iter expression

        match s.Node with
        | Assign(x, _)
        | AssignAt(x, _, _) -> variables[x] <- Touch.Reads
        | LocalExtern _
        | CallExtern _ -> history <- true
        | _ -> ()

    Map.ofSeq (
        seq {
            for i, v in List.indexed node.Variables do
                match variables.TryGetValue v.Name with
                | true, touch -> instance.Base + i, touch
                | _ -> ()

            for place in
                [
                    (if history then instance.History else -1)
                    instance.Fired[transition]
                    instance.Started
                    instance.Retired
                ] do
                if place >= 0 then
                    place, Touch.Reads
        }
    )
