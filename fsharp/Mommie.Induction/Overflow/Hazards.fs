/// Finds the arithmetic that a Byzantine value can reach, by following it through variables and honest nodes' statements.
///
/// A hazard leaves a claim undecided. The analysis takes constants to be non-negative, and any bound that no Byzantine node chose to be moderate.
module internal Mommie.Induction.Hazards

open Mommie.Core.Model.Tree
open Mommie.Induction.Claims
open Mommie.Induction.Outcome
open Mommie.Induction.Taints
open Mommie.Induction.TaintScopes
open Mommie.Induction.TaintExpressions

let private visit (scope: Scope) (expressions: Expr list) : unit =
    for e in expressions do
        eval scope e |> ignore

let rec private cite (scope: Scope) (citation: Citation) : unit =
    match citation with
    | CitePattern pattern -> inspect true pattern scope
    | CiteForall(generators, inner) -> cite (qualify (List.map Generate generators) scope) inner

let private publish (scope: Scope) (publication: Publish) : unit =
    visit scope [ publication.Verifiers; publication.Auditors ]
    scope.Summary.Add(Store.Published publication.RecordType, eval scope publication.Record)
    publication.Until |> Option.iter (fun pattern -> inspect true pattern scope)
    publication.Citing |> List.iter (cite scope)

let rec private execute (scope: Scope) (statement: Statement) : Scope =
    match statement.Node with
    | LocalValue(binder, value) -> bind binder.Name (eval scope value) scope
    | LocalExtern(binder, _, arguments) -> bind binder.Name (externResult scope arguments) scope
    | Assign(name, value) -> assign name (eval scope value) scope
    | AssignAt(name, key, value) ->
        let entry = compose [ Part.Key, eval scope key; Part.Item, eval scope value ]
        assign name (join (lookup name scope.Variables) entry) scope
    | If(condition, a, b) -> merge (run (guard condition scope) a) (run (assume false condition scope) b)
    | ForEach(binder, source, body) -> iterate (bind binder.Name (project Part.Item (eval scope source))) body scope
    | Assert condition -> guard condition scope
    | CallExtern(_, arguments)
    | Emit(_, arguments) ->
        visit scope arguments
        scope
    | PublishStatement publication ->
        publish scope publication
        scope
    | Retire pattern ->
        inspect true pattern scope
        scope
    | Annotation _ -> scope

and private run (scope: Scope) (body: Statement list) : Scope = List.fold execute scope body

and private iterate (enter: Scope -> Scope) (body: Statement list) (scope: Scope) : Scope =
    let next = merge scope (run (enter scope) body)

    if next.Variables = scope.Variables && next.Guarded.Length = scope.Guarded.Length then
        next
    else
        iterate enter body next

/// The scope of a transition's body. A trigger binds its names simultaneously, so the second round sees those of the first.
let private trigger (transition: Transition) (scope: Scope) : Scope =
    let picks = List.map Generate transition.Picks

    let round (outer: Scope) : Scope =
        List.fold (fun inner pattern -> accept true pattern inner) outer transition.When
        |> qualify picks

    // A FOR name is also bounded by what WHERE says of its set.
    let narrow (outer: Scope) (pick: Generator) : Scope =
        let members = project Part.Item (eval (silent outer) pick.Source)
        bind pick.Binder.Name (meet (lookup pick.Binder.Name outer.Locals) members) outer

    let arguments = transition.On |> Option.toList |> List.collect snd

    let called =
        List.foldBack (fun (argument: Binder) -> bind argument.Name signed) arguments scope

    let matched = round (round (silent called))
    let reporting = { matched with Report = scope.Report }
    transition.When |> List.iter (fun pattern -> inspect true pattern reporting)
    visit reporting (transition.Picks |> List.map _.Source)

    let enabled =
        List.fold narrow (Option.foldBack guard transition.Where reporting) transition.Picks

    transition.Unless |> Option.iter (fun pattern -> inspect true pattern enabled)
    visit enabled (transition.Delay |> Option.bind _.Times |> Option.toList)
    enabled

let private analyseNode (scope: Scope) (node: Node) : unit =
    let store (name: string) : Store = Store.Variable(node.Role, name)

    let save (final: Scope) : unit =
        for KeyValue(name, taint) in final.Variables do
            scope.Summary.Add(store name, taint)

    let anyState () : Scope =
        { scope with
            Variables =
                Map
                    [
                        for variable in node.Variables -> variable.Name, scope.Summary.Of(store variable.Name)
                    ]
        }

    let initial =
        (scope, node.Variables)
        ||> List.fold (fun inner variable -> assign variable.Name (eval inner variable.Initial) inner)

    save initial
    node.Init |> Option.iter (run initial >> save)

    for transition in node.Transitions do
        save (run (trigger transition (anyState ())) transition.Body)

/// One hazard for each claim and operation, in source order. Raises OperationCanceledException when the problem is stopped.
let find (session: Sessions.Session) : (Claim * Hazard) list =
    let program = session.Problem.System.Program
    let found = ResizeArray<Claim * Hazard>()

    let scope: Scope =
        {
            Program = program
            Forger = Forgery.Forger session
            Summary = Summary()
            Report = None
            Locals = Map.empty
            Variables = Map.empty
            Guarded = []
            HonestEntries = Map.empty
        }

    let rec saturate () : unit =
        session.Problem.Stop.ThrowIfCancellationRequested()
        let before = scope.Summary.Size
        program.Nodes |> List.iter (analyseNode scope)

        if scope.Summary.Size > before then
            saturate ()

    if program.Faults |> List.exists _.Kind.IsByzantine then
        saturate ()

        let reporting (claim: Claim) : Scope =
            { scope with
                Report = Some(fun hazard -> found.Add(claim, hazard))
            }

        program.Nodes |> List.iter (analyseNode (reporting Claim.NoErrors))

        for property in program.Properties do
            if property.IsInvariant || List.contains property.Name program.Pursued then
                visit (reporting (Claim.Invariant property.Name)) [ property.Formula ]

    let position (_: Claim, hazard: Hazard) : string * int * int * int * int =
        let span = hazard.Operation.Span
        span.File, span.StartLine, span.StartColumn, span.EndLine, span.EndColumn

    found
    |> Seq.distinctBy (fun hazard -> fst hazard, position hazard)
    |> Seq.sortBy position
    |> List.ofSeq
