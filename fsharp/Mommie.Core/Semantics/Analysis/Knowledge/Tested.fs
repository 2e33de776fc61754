/// Finds the digests and EXTERN results that a node's code tests for, and what each depends on.
///
/// The code is executed symbolically. Every bound name becomes an *unknown*, with the sets that its value is drawn from. `Awaited` then
/// turns each test into a set of values.
module internal Mommie.Core.Semantics.Tested

open System.Collections.Generic
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Model.Build
open Mommie.Core.Semantics.Terms

/// A name that the code binds.
[<NoEquality; NoComparison>]
type Unknown =
    {
        /// a set that contains its value, if the code gives one
        Among: Expr option
        /// whether a trigger binds it, under this name
        IsTrigger: bool
        /// finds the values that flow into it, once it is tested itself
        Inflow: unit -> unit
    }

/// A DIGEST or a call whose value decides a condition or a match.
[<NoEquality; NoComparison>]
type Test =
    {
        /// in terms of unknowns, and of the variables before the firing
        Value: Expr
        /// by `pathOf`: sets that contain a part of an unknown whenever the test matters
        Required: Map<string, Expr list>
        Unknowns: IReadOnlyDictionary<string, Unknown>
    }

/// The name and the fields of an expression such as `b.header.parent`.
let rec pathOf (e: Expr) : (string * string) option =
    match e.Node with
    | Local name -> Some(name, name)
    | Field(inner, field, _) -> pathOf inner |> Option.map (fun (root, path) -> root, $"{path}.{field}")
    | _ -> None

/// What names stand for at one place in the code.
[<NoEquality; NoComparison>]
type private Scope =
    {
        Locals: Map<string, ExprNode>
        /// the variables that the body has assigned so far
        Assigned: Map<string, ExprNode>
        IssuerName: ExprNode option
        Assumed: Map<string, Expr list>
    }

let private outermost: Scope =
    {
        Locals = Map.empty
        Assigned = Map.empty
        IssuerName = None
        Assumed = Map.empty
    }

/// The members of a SET or a SEQ.
let private membersOf (index: Binder) (source: Expr) : Expr =
    match source.Type with
    | TSeq item ->
        let indices = make (TSet TInt) (BuiltinCall(Builtin.Domain, [ source ]))
        setOf (make item (SeqAt(source, local index))) [ Generate { Binder = index; Source = indices } ]
    | _ -> source

/// One symbolic execution. `isSought` selects the DIGESTs and calls. `reaches` says whether a call of a FUNCTION leads to one.
[<Sealed>]
type private Execution(program: Program, model: Model, node: Node, isSought: Expr -> bool, reaches: Expr -> bool) =
    let unknowns = Dictionary<string, Unknown>()
    let followed = HashSet<string>()
    let tests = ResizeArray<Test>()
    let mutable names: int = 0

    let fresh (name: string) : string =
        names <- names + 1
        $"{name}'{names}"

    let unknown (name: string) (among: Expr option) (inflow: unit -> unit) : ExprNode =
        let unique = fresh name

        unknowns[unique] <-
            {
                Among = among
                IsTrigger = false
                Inflow = inflow
            }

        Local unique

    /// The expression in terms of unknowns. Its own binders are renamed, so that they capture none.
    let substitute (scope: Scope) (e: Expr) : Expr =
        let suffix = fresh ""

        let isStale (call: Expr) : bool =
            Reads.variables (Reads.atNode node [ call ])
            |> Set.exists scope.Assigned.ContainsKey

        let replace (part: Expr) : Expr option =
            match part.Node with
            | Local name -> scope.Locals.TryFind name
            | Variable name -> scope.Assigned.TryFind name
            | Issuer -> scope.IssuerName
            | CallNodeFunction(_, name, _) when not scope.Assigned.IsEmpty && isStale part ->
                Some(unknown name None ignore)
            | _ -> None
            |> Option.map (fun replacement -> { part with Node = replacement })

        Rewrite.expr
            {
                Rename = fun name -> name + suffix
                Replace = replace
            }
            e

    let follow (value: ExprNode option) : unit =
        for root, _ in value |> Option.bind (make TBottom >> pathOf) |> Option.toList do
            match unknowns.TryGetValue root with
            | true, found when followed.Add root -> found.Inflow()
            | _ -> ()

    let require (part: Expr) (among: Expr) (scope: Scope) : Scope =
        match pathOf part with
        | Some(_, path) ->
            { scope with
                Assumed = scope.Assumed.Add(path, defaultArg (scope.Assumed.TryFind path) [] @ [ among ])
            }
        | None -> scope

    /// The scope in which the condition is true.
    let assume (scope: Scope) (condition: Expr) : Scope =
        (scope, Walk.conjuncts condition)
        ||> List.fold (fun known conjunct ->
            match (substitute scope conjunct).Node with
            | Binary(BinaryOp.Equal, a, b) -> known |> require a (singleton b) |> require b (singleton a)
            | Binary(BinaryOp.In, a, set) when set.Type.IsTSet -> require a set known
            | _ -> known)

    let bind (name: string) (value: ExprNode) (scope: Scope) : Scope =
        { scope with
            Locals = scope.Locals.Add(name, value)
        }

    /// The scope in which a statement has matched the pattern, whose names are bound already.
    let matching (scope: Scope) (p: Pattern) : Scope =
        let whole = p.Binder |> Option.map (local >> substitute scope) |> Option.toList

        let equalities =
            [
                for record in whole do
                    yield! p.Is |> List.map (fun e -> record, e)

                    for i, ((field, t), condition) in
                        List.indexed (List.zip (Digests.fieldsIn program p.Record) p.Fields) do
                        match condition with
                        | Equals e -> yield make t (Field(record, field, i)), e
                        | _ -> ()
            ]

        let equated =
            (scope, equalities)
            ||> List.fold (fun known (part, e) -> require part (singleton (substitute scope e)) known)

        List.fold
            assume
            { equated with
                IssuerName = Some(unknown "issuer" None ignore)
            }
            p.Where

    let rec visit (scope: Scope) (isInTest: bool) (e: Expr) : unit =
        let isTested = isInTest || e.Type = TBool

        match e.Node, Learnable.callee program model e with
        | Local name, _ when isTested -> follow (scope.Locals.TryFind name)
        | Variable name, _ when isTested -> follow (scope.Assigned.TryFind name)
        | _, Some f when reaches e ->
            let arguments = Walk.children e

            let parameters =
                List.map2 (fun (p: Binder) value -> p.Name, define scope p.Name value) f.Parameters arguments

            visit { scope with Locals = Map parameters } isTested f.Body
        | CallNodeFunction(_, _, arguments), _ ->
            List.iter (visit scope true) arguments

            Reads.variables (Reads.atNode node [ e ])
            |> Set.iter (scope.Assigned.TryFind >> follow)
        | _, Some _
        | (BuiltinCall((Builtin.Count | Builtin.Weight), _) | Binary((BinaryOp.Intersect | BinaryOp.Minus), _, _)), _ ->
            List.iter (visit scope true) (Walk.children e)
        | (MapAt(map, key) | BuiltinCall(Builtin.Get, [ map; key; _ ])), _ ->
            visit scope (isTested || not key.Type.IsTInt) map
            visit scope true key
            List.iter (visit scope isTested) (List.skip 2 (Walk.children e))
        | Binary(BinaryOp.And, _, _), _ -> List.iter (visit (assume scope e) true) (Walk.conjuncts e)
        | Let(name, value, body), _ -> visit (bind name.Name (define scope name.Name value) scope) isTested body
        | Quantified(_, generators, body), _ -> visit (List.fold generate scope generators) true body
        | Choose(generator, body), _ -> visit (generate scope generator) true body
        | SetComprehension(item, qualifiers), _ -> visit (List.fold qualify scope qualifiers) isTested item
        | MapComprehension(key, item, qualifiers), _ ->
            List.iter (visit (List.fold qualify scope qualifiers) isTested) [ key; item ]
        | (Known p | Published p), _ -> pattern scope p |> ignore
        | _ ->
            List.iter (visit scope isTested) (Walk.children e)

            if isTested && isSought e then
                tests.Add
                    {
                        Value = substitute scope e
                        Required = scope.Assumed
                        Unknowns = unknowns
                    }

    /// What stands for a name with this value. A part of an unknown stands for itself, so that what is required of it still applies.
    and define (scope: Scope) (name: string) (value: Expr) : ExprNode =
        visit scope false value

        match substitute scope value with
        | alias when (pathOf alias).IsSome -> alias.Node
        | other -> unknown name (Some(singleton other)) (fun () -> visit scope true value)

    and generate (scope: Scope) (g: Generator) : Scope =
        visit scope false g.Source
        let members = membersOf (named (fresh "index") TInt) (substitute scope g.Source)
        bind g.Binder.Name (unknown g.Binder.Name (Some members) (fun () -> visit scope true g.Source)) scope

    and qualify (scope: Scope) (q: Qualifier) : Scope =
        match q with
        | Generate g -> generate scope g
        | Condition condition ->
            visit scope true condition
            assume scope condition
        | FromKnown p
        | FromPublished p -> pattern scope p

    and pattern (scope: Scope) (p: Pattern) : Scope =
        let bound =
            (scope, patternBinders p)
            ||> List.fold (fun inner b -> bind b.Name (unknown b.Name None ignore) inner)

        let matched = matching bound p
        List.iter (visit matched true) (Walk.patternExprs p)
        matched

    let assign (name: string) (value: ExprNode) (scope: Scope) : Scope =
        { scope with
            Assigned = scope.Assigned.Add(name, value)
        }

    /// The scope after an IF: a variable has its value from one of the branches.
    let merge (scope: Scope) (changed: Set<string>) (branches: Scope list) : Scope =
        (scope, node.Variables |> List.filter (fun v -> changed.Contains v.Name))
        ||> List.fold (fun after v ->
            let values =
                [ for branch in branches -> substitute branch (make v.Type (Variable v.Name)) ]

            let inflow () : unit =
                values |> List.iter (_.Node >> Some >> follow)

            assign v.Name (unknown v.Name (Some(make (TSet v.Type) (SetLiteral values))) inflow) after)

    let rec statement (scope: Scope) (s: Statement) : Scope =
        match s.Node with
        | LocalValue(b, value) -> bind b.Name (define scope b.Name value) scope
        | LocalExtern(b, name, arguments) ->
            let call: Expr = at s.Span b.Type (Learnable.callOf program name arguments)
            bind b.Name (define scope b.Name call) scope
        | Assign(name, value) -> assign name (define scope name value) scope
        | AssignAt(name, key, value) ->
            List.iter (visit scope false) [ key; value ]

            let inflow () : unit =
                follow (scope.Assigned.TryFind name)
                List.iter (visit scope true) [ key; value ]

            assign name (unknown name None inflow) scope
        | If(condition, yes, no) ->
            visit scope true condition
            merge scope (Walk.assignedIn [ s ]) [ block (assume scope condition) yes; block scope no ]
        | ForEach(b, source, body) -> loop scope { Binder = b; Source = source } body
        | CallExtern _
        | PublishStatement _
        | Emit _
        | Assert _
        | Retire _
        | Annotation _ ->
            List.iter (visit scope false) (Walk.statementExprs s)
            scope

    /// Nothing is known of a variable that a loop assigns, in it or after it.
    and loop (scope: Scope) (g: Generator) (body: Statement list) : Scope =
        let tested = HashSet<string>()
        let ended: Scope option ref = ref None

        let inflow (name: string) () : unit =
            tested.Add name |> ignore
            follow (scope.Assigned.TryFind name)
            ended.Value |> Option.iter (fun last -> follow (last.Assigned.TryFind name))

        let during =
            (scope, Walk.assignedIn body)
            ||> Set.fold (fun inner name -> assign name (unknown name None (inflow name)) inner)

        let last = block (generate during g) body
        ended.Value <- Some last
        List.ofSeq tested |> List.iter (last.Assigned.TryFind >> follow)
        during

    and block (scope: Scope) (body: Statement list) : Scope = List.fold statement scope body

    member _.Tests: Test list = List.ofSeq tests

    member _.Condition(e: Expr, outer: Set<string>) : unit =
        visit (Set.fold (fun scope name -> bind name (Local name) scope) outermost outer) true e

    member _.Body(body: Statement list) : unit = block outermost body |> ignore

    member _.Transition(t: Transition) : unit =
        let binders = instanceBinders t @ List.collect patternBinders t.When

        let named =
            (outermost, binders)
            ||> List.fold (fun scope b -> bind b.Name (Local b.Name) scope)

        for b in binders do
            unknowns[b.Name] <-
                {
                    Among =
                        t.Picks
                        |> List.tryFind (fun g -> g.Binder.Name = b.Name)
                        |> Option.map (_.Source >> substitute named)
                    IsTrigger = true
                    Inflow = ignore
                }

        let matched =
            List.fold assume (List.fold matching named t.When) (Option.toList t.Where)

        List.iter (visit matched true) (Walk.triggerExprs { t with Unless = None })
        t.Unless |> Option.iter (pattern matched >> ignore)
        block matched t.Body |> ignore

/// Finds the tests in the code of one NODE.
[<Sealed>]
type Finder(program: Program, model: Model, node: Node, isSought: Expr -> bool) =
    let leadsTo = Dictionary<Expr, bool>(HashIdentity.Reference)

    let rec reachesByCall (e: Expr) : bool =
        Learnable.callee program model e
        |> Option.exists (fun f ->
            if leadsTo.TryAdd(f.Body, false) then
                leadsTo[f.Body] <- reaches f.Body

            leadsTo[f.Body])

    and reaches (e: Expr) : bool =
        Walk.exists (fun part -> isSought part || reachesByCall part) e

    let run (execute: Execution -> unit) : Test list =
        let execution = Execution(program, model, node, isSought, reachesByCall)
        execute execution
        execution.Tests

    /// Whether the expression, or a FUNCTION that it calls, contains what is sought.
    member _.Reaches(e: Expr) : bool = reaches e

    /// The tests of a transition's trigger and body.
    member _.InTransition(t: Transition) : Test list = run _.Transition(t)

    /// The tests of an INIT.
    member _.InBody(body: Statement list) : Test list = run _.Body(body)

    /// All that is sought in an expression. Its free names are no unknowns.
    member _.InExpression(e: Expr) : Test list =
        run _.Condition(e, Walk.freeNames (fun visitor -> Walk.expr visitor e))
