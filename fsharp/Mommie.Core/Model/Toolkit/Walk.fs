/// Traversals of the typed tree: its parts as lists, and a visitor that also sees binders and patterns.
module Mommie.Core.Model.Walk

open Mommie.Core.Model.Tree

/// The expressions in the slots of an issuer.
let issuerExprs (slot: IssuerSlot) =
    match slot with
    | AnyIssuer -> []
    | ThePrincipal e
    | OneOf(_, e)
    | AllOf e -> [ e ]
    | AtLeast(_, set, Threshold.Weight(total, weights)) -> [ set; total; weights ]
    | AtLeast(_, set, Threshold.Members count)
    | ExactlyMany(_, set, count) -> [ set; count ]

/// The expressions of the auditor slot.
let auditorExprs (slot: AuditorSlot) =
    match slot with
    | NoAuditor
    | UniversallyAuditable -> []
    | AllAuditors e -> [ e ]

/// The expressions of the verifier slot.
let verifierExprs (slot: VerifierSlot) : Expr list =
    match slot with
    | VerifierMe
    | AnyVerifier -> []
    | Addressee e -> [ e ]

/// The expressions of one field's constraint.
let fieldExprs (f: FieldConstraint) =
    match f with
    | Equals e
    | MultivalentSame e -> [ e ]
    | Univalent
    | Multivalent
    | MultivalentBind _ -> []

/// Every expression of a pattern: slots, fields, whole-record equalities, conditions.
let patternExprs (p: Pattern) =
    issuerExprs p.Issuer
    @ verifierExprs p.Verifier
    @ auditorExprs p.Auditor
    @ List.collect fieldExprs p.Fields
    @ p.Is
    @ p.Where

let private qualifierExprs (q: Qualifier) =
    match q with
    | Generate g -> [ g.Source ]
    | Condition e -> [ e ]
    | FromKnown p
    | FromPublished p -> patternExprs p

/// The direct subexpressions, those of patterns included.
let children (e: Expr) =
    match e.Node with
    | IntLiteral _
    | StringLiteral _
    | BoolLiteral _
    | Nil
    | EnumMember _
    | Me
    | Issuer
    | NoOneSet
    | AnyoneSet
    | RoleSet _
    | Constant _
    | PrincipalAtom _
    | OpaqueAtom _
    | Local _
    | Variable _ -> []
    | NodeVariable(e, _, _)
    | Unary(_, e)
    | Always e
    | Eventually e
    | Field(e, _, _)
    | TupleItem(e, _) -> [ e ]
    | CallFunction(_, es)
    | CallNodeFunction(_, _, es)
    | CallPure(_, es)
    | CallReads(_, es)
    | MakeRecord(_, es)
    | BuiltinCall(_, es)
    | Tuple es
    | SetLiteral es
    | SeqLiteral es -> es
    | Binary(_, a, b)
    | LeadsTo(a, b)
    | MapAt(a, b)
    | SeqAt(a, b)
    | Let(_, a, b) -> [ a; b ]
    | Quantified(_, generators, body) -> List.map (fun (g: Generator) -> g.Source) generators @ [ body ]
    | Choose(g, body) -> [ g.Source; body ]
    | IfThenElse(a, b, c) -> [ a; b; c ]
    | With(e, changes) -> e :: List.map (fun (_, _, v) -> v) changes
    | SetComprehension(e, qs) -> e :: List.collect qualifierExprs qs
    | MapLiteral kvs -> List.collect (fun (k, v) -> [ k; v ]) kvs
    | MapComprehension(k, v, qs) -> k :: v :: List.collect qualifierExprs qs
    | Known p
    | Published p -> patternExprs p

/// The expression and all those inside it, outermost first.
let rec all (e: Expr) : Expr seq =
    seq {
        yield e

        for c in children e do
            yield! all c
    }

/// Whether some expression inside (or the expression itself) satisfies the condition.
let rec exists (condition: Expr -> bool) (e: Expr) =
    condition e || List.exists (exists condition) (children e)

/// The statements and all those inside them.
let rec statements (body: Statement list) : Statement seq =
    seq {
        for s in body do
            yield s

            match s.Node with
            | If(_, a, b) ->
                yield! statements a
                yield! statements b
            | ForEach(_, _, b) -> yield! statements b
            | LocalValue _
            | LocalExtern _
            | CallExtern _
            | Assign _
            | AssignAt _
            | PublishStatement _
            | Emit _
            | Assert _
            | Retire _
            | Annotation _ -> ()
    }

/// The variables that the statements assign, in any branch.
let assignedIn (body: Statement list) : Set<string> =
    set
        [
            for s in statements body do
                match s.Node with
                | Assign(name, _)
                | AssignAt(name, _, _) -> name
                | _ -> ()
        ]

/// The generators of a citation, outermost first, and its pattern.
let rec flatten (citation: Citation) : Generator list * Pattern =
    match citation with
    | CitePattern p -> [], p
    | CiteForall(generators, inner) ->
        let more, p = flatten inner
        generators @ more, p

/// The patterns cited by a PUBLISH.
let citedPatterns (p: Publish) = p.Citing |> List.map (flatten >> snd)

/// The expressions of a citation: the sets of its FORALLs, and those of its pattern.
let rec citationExprs (c: Citation) : Expr list =
    match c with
    | CitePattern p -> patternExprs p
    | CiteForall(generators, inner) -> (generators |> List.map _.Source) @ citationExprs inner

/// The expressions of a statement's CITING or RETIRE patterns.
let selectorExprs (s: Statement) : Expr list =
    match s.Node with
    | PublishStatement p -> List.collect citationExprs p.Citing
    | Retire p -> patternExprs p
    | _ -> []

/// The expressions that the state depends on directly in one statement (not those of nested statements).
/// UNTIL, CITING and RETIRE are left out: they do not change the state.
let statementExprs (s: Statement) =
    match s.Node with
    | LocalValue(_, e)
    | Assign(_, e)
    | Assert e
    | If(e, _, _)
    | ForEach(_, e, _) -> [ e ]
    | LocalExtern(_, _, es)
    | CallExtern(_, es)
    | Emit(_, es) -> es
    | AssignAt(_, k, e) -> [ k; e ]
    | PublishStatement p -> [ p.Verifiers; p.Auditors; p.Record ]
    | Retire _
    | Annotation _ -> []

/// The bodies of a node: those of its transitions and of INIT.
let bodies (n: Node) =
    (n.Init |> Option.toList) @ (n.Transitions |> List.map _.Body)

/// Every statement of a node.
let nodeStatements (n: Node) =
    bodies n |> Seq.collect statements |> List.ofSeq

/// The PUBLISHes of a body, in the order of the text.
let publishesIn (body: Statement list) : Publish list =
    [
        for s in statements body do
            match s.Node with
            | PublishStatement p -> p
            | _ -> ()
    ]

/// Those of all the bodies of a node.
let publishesOf (n: Node) : Publish list = List.collect publishesIn (bodies n)

/// Whether a body has a PUBLISH of the record type.
let publishesType (record: string) (body: Statement list) : bool =
    publishesIn body |> List.exists (fun p -> p.RecordType = record)

/// The patterns of the RETIREs of a body, in the order of the text.
let retiresIn (body: Statement list) : Pattern list =
    [
        for s in statements body do
            match s.Node with
            | Retire p -> p
            | _ -> ()
    ]

/// Those of all the bodies of a node.
let retiresOf (n: Node) : Pattern list = List.collect retiresIn (bodies n)

/// The EXTERNs that the statements of a node call.
let externsOf (n: Node) : Set<string> =
    set
        [
            for s in nodeStatements n do
                match s.Node with
                | LocalExtern(_, name, _)
                | CallExtern(name, _) -> name
                | _ -> ()
        ]

/// The expressions of the trigger of a transition, UNLESS included.
let triggerExprs (t: Transition) =
    List.collect patternExprs t.When
    @ (t.Picks |> List.map _.Source)
    @ Option.toList t.Where
    @ (t.Unless |> Option.map patternExprs |> Option.defaultValue [])

/// Every expression of a node that the state or the enabledness of a step depends on: initial values, triggers, bodies, functions.
let nodeExprs (n: Node) =
    (n.Variables |> List.map _.Initial)
    @ (n.Transitions |> List.collect triggerExprs)
    @ (nodeStatements n |> List.collect statementExprs)
    @ (n.Functions |> List.map _.Body)

/// Every local name (binder, parameter, quantified name) that occurs in the expression, bound or not.
/// No name of the language hides another, so membership needs no scopes.
let localNames (e: Expr) =
    all e
    |> Seq.choose (fun e ->
        match e.Node with
        | Local name -> Some name
        | _ -> None)
    |> Set.ofSeq

/// The conjuncts of a condition, left to right.
let rec conjuncts (e: Expr) =
    match e.Node with
    | Binary(Mommie.Core.Syntax.Tree.BinaryOp.And, a, b) -> conjuncts a @ conjuncts b
    | _ -> [ e ]

/// Sets of fields are kept as bits: what liars make up, and the fields on which a quorum agrees, are of records with at most so many.
let maxFields = 64

/// The fields of the record bound to the name that the expression reads, as bits; all bits where it uses the record otherwise.
let rec fieldsRead (name: string) (e: Expr) : int64 =
    match e.Node with
    // The index of a univalent part's field is not its index in the record.
    | Field({ Node = Local n; Type = t }, _, i) when n = name && not t.IsTPart -> 1L <<< i
    | Local n when n = name -> -1L
    | _ -> children e |> List.fold (fun mask c -> mask ||| fieldsRead name c) 0L

/// What a walk calls, each before what is inside.
type Visitor =
    {
        Expr: Expr -> unit
        Binder: Binder -> unit
        Pattern: Pattern -> unit
        Statement: Statement -> unit
    }

/// A visitor that does nothing: the start of every other.
let nothing: Visitor =
    {
        Expr = ignore
        Binder = ignore
        Pattern = ignore
        Statement = ignore
    }

/// Visits an expression and everything in it, patterns included.
let rec expr (v: Visitor) (e: Expr) : unit =
    v.Expr e
    let each = List.iter (expr v)

    match e.Node with
    | Quantified(_, gs, body) ->
        List.iter (generator v) gs
        expr v body
    | Choose(g, body) ->
        generator v g
        expr v body
    | Let(b, value, body) ->
        expr v value
        v.Binder b
        expr v body
    | SetComprehension(item, qs) ->
        List.iter (qualifier v) qs
        expr v item
    | MapComprehension(key, value, qs) ->
        List.iter (qualifier v) qs
        each [ key; value ]
    | Known p
    | Published p -> pattern v p
    // The other forms bind no name and contain no pattern.
    | _ -> each (children e)

and private generator v (g: Generator) =
    expr v g.Source
    v.Binder g.Binder

and private qualifier v q =
    match q with
    | Generate g -> generator v g
    | Condition e -> expr v e
    | FromKnown p
    | FromPublished p -> pattern v p

/// Visits a pattern and everything in it.
and pattern (v: Visitor) (p: Pattern) : unit =
    v.Pattern p
    List.iter v.Binder (patternBinders p)
    List.iter (expr v) (patternExprs p)

/// Visits a citation and everything in it.
let rec citation (v: Visitor) (c: Citation) : unit =
    match c with
    | CitePattern p -> pattern v p
    | CiteForall(gs, inner) ->
        List.iter (generator v) gs
        citation v inner

/// Visits a statement and everything in it.
let rec statement (v: Visitor) (s: Statement) : unit =
    v.Statement s

    match s.Node with
    | LocalValue(b, e) ->
        expr v e
        v.Binder b
    | LocalExtern(b, _, args) ->
        List.iter (expr v) args
        v.Binder b
    | CallExtern(_, args)
    | Emit(_, args) -> List.iter (expr v) args
    | Assign(_, e)
    | Assert e -> expr v e
    | AssignAt(_, k, e) ->
        expr v k
        expr v e
    | If(c, a, b) ->
        expr v c
        List.iter (statement v) a
        List.iter (statement v) b
    | ForEach(b, s, body) ->
        expr v s
        v.Binder b
        List.iter (statement v) body
    | PublishStatement p ->
        List.iter (expr v) [ p.Verifiers; p.Auditors; p.Record ]
        Option.iter (pattern v) p.Until
        List.iter (citation v) p.Citing
    | Retire p -> pattern v p
    | Annotation(GhostCode code) -> List.iter (statement v) code
    | Annotation(Maintains invariant) ->
        v.Binder invariant.Visited
        List.iter (expr v) (invariant.Maintained :: List.map snd invariant.Olds)

/// Visits a transition: trigger, conditions, body.
let transition (v: Visitor) (t: Transition) : unit =
    t.On |> Option.iter (snd >> List.iter v.Binder)
    List.iter (pattern v) t.When
    List.iter (generator v) t.Picks
    Option.iter (expr v) t.Where
    Option.iter (pattern v) t.Unless
    t.Delay |> Option.iter (fun d -> Option.iter (expr v) d.Times)
    List.iter (statement v) t.Body

/// Visits everything in a NODE.
let node (v: Visitor) (n: Node) : unit =
    n.Variables |> List.iter (_.Initial >> expr v)
    n.Functions |> List.iter (_.Body >> expr v)
    n.Init |> Option.iter (List.iter (statement v))
    List.iter (transition v) n.Transitions

/// The expressions of a clause of FAULTS.
let faultExprs (f: Fault) : Expr list =
    Option.toList f.AtMost
    @ (Option.toList f.ByWeight
       |> List.collect (fun bound -> [ bound.Most; bound.Weights ]))

/// Visits the parts of a program that its machines evaluate: not its MODELs, REACHABLEs and SCENARIOs.
let program (v: Visitor) (p: Program) : unit =
    List.iter (expr v) p.Assumptions
    p.Faults @ p.Restarts |> List.collect faultExprs |> List.iter (expr v)
    p.Functions |> List.iter (_.Body >> expr v)
    List.iter (node v) p.Nodes
    p.Properties |> List.iter (_.Formula >> expr v)
    p.Properties |> List.choose _.Monitor |> List.iter (_.Initial >> expr v)

    for argument in p.Proof |> Option.toList |> List.collect _.Arguments do
        List.iter (expr v) argument.Exprs

let private scenarioExprs (scenario: Scenario) : Expr list =
    [
        for step, _ in scenario.Outline do
            match step with
            | ScenarioStep.Gap -> ()
            | ScenarioStep.Expect e -> e
            | ScenarioStep.Take cues -> yield! List.choose _.Guard cues
    ]

/// Visits everything in a program but its MODELs.
let declarations (v: Visitor) (p: Program) : unit =
    program v p
    p.Reachables |> List.iter (_.Condition >> expr v)
    p.Scenarios |> List.collect scenarioExprs |> List.iter (expr v)

/// The conditions of a MODEL's START.
let openingExprs (m: Model) : Expr list =
    Option.toList m.Opening |> List.collect (_.Scenario >> scenarioExprs)

/// Visits everything in a MODEL.
let model (v: Visitor) (m: Model) : unit =
    List.map snd m.Constants
    @ List.choose id [ m.Faulty; Some m.Ints; m.Longest; m.Deepest ]
    @ List.ofSeq m.Budgets.Values
    @ (m.Inputs |> List.map (fun (_, _, most) -> most))
    @ (m.InputsOf |> List.collect (fun (_, only, most) -> [ only; most ]))
    @ List.map snd m.Bounds
    @ m.GlobalBounds
    @ openingExprs m
    @ (m.Lies |> List.collect _.Conditions)
    @ (m.Externs |> List.map _.Body)
    |> List.iter (expr v)

/// Every expression that a walk visits, subexpressions included.
let visited (walk: Visitor -> unit) : Expr list =
    let found = ResizeArray<Expr>()
    walk { nothing with Expr = found.Add }
    List.ofSeq found

/// The names that a walk finds bound, in its order, once for each binder.
let boundNames (walk: Visitor -> unit) : string list =
    let bound = ResizeArray<string>()

    walk
        { nothing with
            Binder = _.Name >> bound.Add
        }

    List.ofSeq bound

/// The local names that a walk finds used but not bound. No name hides another.
let freeNames (walk: Visitor -> unit) : Set<string> =
    let bound = set (boundNames walk)

    set
        [
            for e in visited walk do
                match e.Node with
                | Local name when not (bound.Contains name) -> name
                | _ -> ()
        ]
