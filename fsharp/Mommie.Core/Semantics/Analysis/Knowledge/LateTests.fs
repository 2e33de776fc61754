/// Finds the comparisons of a lie with an EXTERN's result that Byzantine nodes learn too late to put into that lie.
///
/// A real Byzantine node can compute ahead. In a MODEL it learns a result when an honest node computes it or could test for it, so it
/// cannot pass a test that is made in a later step, or after a stateful call. A data-flow analysis finds those tests. It follows each
/// value through variables and publications, regardless of the order of steps, so it may report a test that no run reaches.
module internal Mommie.Core.Semantics.LateTests

open System.Collections.Generic
open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree

/// Where a value may come from.
[<RequireQualifiedAccess>]
type private Origin =
    /// a lie that this step receives
    | Lie
    /// a lie that an earlier step has stored or published without checking it
    | KeptLie
    | Result of externName: string
    /// a result that depends on a stateful call of this step
    | NewResult of externName: string

/// Where a value outlasts its step.
[<RequireQualifiedAccess>]
type private Place =
    | Variable of role: string * name: string
    | Statements of record: string
    /// the lies that nodes of the role hold
    | Known of role: string * record: string
    /// one field of all the records of a type that nodes have built
    | Field of record: Type * index: int
    /// the application behind the stateful EXTERNs
    | History of role: string

type private Scope =
    {
        Role: string
        /// by `Tested.pathOf`, and by name the variables that the body has assigned
        Paths: Map<string, Set<Origin>>
        /// whether the body may have made a stateful call
        HasCalled: bool
    }

/// A comparison that a lie cannot pass in the MODEL.
type LateTest =
    {
        At: Span
        Extern: string
        /// the lie is from an earlier step; otherwise the result follows a stateful call
        IsKept: bool
    }

let private aged (origin: Origin) : Origin =
    match origin with
    | Origin.Lie -> Origin.KeptLie
    | Origin.NewResult name -> Origin.Result name
    | Origin.KeptLie
    | Origin.Result _ -> origin

let private bind (path: string) (origins: Set<Origin>) (scope: Scope) : Scope =
    { scope with
        Paths = scope.Paths.Add(path, origins)
    }

/// The given opaque types, and those that EXTERNs compute from them, directly or through the application's state.
let rec private derived (program: Program) (types: Type list) : Type list =
    let takes (e: Extern) : bool =
        e.Parameters
        |> List.collect (_.Type >> Restrictions.typesIn program)
        |> List.exists (fun t -> List.contains t types)

    let isInState =
        program.Externs
        |> List.exists (fun e -> (e.Kind.IsStateful || e.Kind.IsRestores) && takes e)

    match
        program.Externs
        |> List.filter (fun e -> takes e || isInState && not e.Kind.IsPure)
        |> List.choose _.Result
        |> List.filter _.IsTOpaque
        |> List.except types
    with
    | [] -> types
    | more -> derived program (types @ more)

/// The flow of one opaque type. `externs` return values of it that are not lies from the start.
[<Sealed>]
type private Flow
    (program: Program, model: Model, opaque: Type, externs: Extern list, mayLie: Pattern -> FieldConstraint -> bool) =
    let stored = Dictionary<Place, Set<Origin>>()
    let calls = Dictionary<string * Scope, Set<Origin>>()
    let found = ResizeArray<LateTest>()

    let equations = Equations.Finder(program, model)
    let inLies = Learnable.typesInLies program
    let followed = derived program [ opaque ]

    // Where it matters which statements a node holds already. Elsewhere a new lie can take the place of an old one.
    let readsHeld: Span list =
        [
            for node in program.Nodes do
                let ofInit, ofTransitions = Polarity.ofNode node

                for look in ofInit @ List.collect snd ofTransitions do
                    if not look.Sense.IsPositive then
                        look.Pattern.Span
        ]

    let holds (t: Type) : bool =
        Restrictions.typesIn program t
        |> List.exists (fun part -> List.contains part followed)

    let load (place: Place) : Set<Origin> =
        stored.GetValueOrDefault(place, Set.empty)

    let store (place: Place) (origins: Set<Origin>) : unit =
        stored[place] <- load place + Set.map aged origins

    let meet (at: Span) (a: Set<Origin>) (b: Set<Origin>) : unit =
        for pair in Seq.append (Seq.allPairs a b) (Seq.allPairs b a) do
            match pair with
            | Origin.KeptLie, (Origin.Result name | Origin.NewResult name) ->
                found.Add
                    {
                        At = at
                        Extern = name
                        IsKept = true
                    }
            | Origin.Lie, Origin.NewResult name ->
                found.Add
                    {
                        At = at
                        Extern = name
                        IsKept = false
                    }
            | _ -> ()

    /// A record that a pattern binds has an entry for each field, since a condition may check some of them.
    let rec ofPath (scope: Scope) (path: string) (t: Type) : Set<Origin> option =
        let isSplit =
            scope.Paths
            |> Map.exists (fun other _ -> other.StartsWith(path + ".", System.StringComparison.Ordinal))

        match t with
        | TRecord name
        | TPart(name, _) when isSplit ->
            Digests.fieldsIn program name
            |> List.filter (snd >> holds)
            |> List.choose (fun (field, inner) -> ofPath scope $"{path}.{field}" inner)
            |> Set.unionMany
            |> Some
        | _ ->
            match scope.Paths.TryFind path, path.LastIndexOf '.' with
            | None, dot when dot > 0 -> ofPath scope path[.. dot - 1] TBottom
            | known, _ -> known

    let rec value (scope: Scope) (e: Expr) : Set<Origin> =
        let origins =
            match Tested.pathOf e with
            | Some(_, path) -> defaultArg (ofPath scope path e.Type) Set.empty
            | None -> computed scope e

        // A field of a record that no statement carries has only what some node puts there.
        let fits (origin: Origin) : bool =
            match e.Node with
            | Field({ Type = TRecord _ as record }, _, index) when not (List.contains record inLies) ->
                (load (Place.Field(record, index))).Contains(aged origin)
            | _ -> true

        // A new result of another type may become the argument of a hash.
        if holds e.Type then
            Set.filter fits origins
        elif Restrictions.typesIn program e.Type |> List.exists _.IsTOpaque then
            Set.filter (fun (o: Origin) -> o.IsNewResult) origins
        else
            Set.empty

    and values (scope: Scope) (all: Expr list) : Set<Origin> =
        Set.unionMany (List.map (value scope) all)

    /// A node's test for a constant result makes that a lie from the start.
    and operand (scope: Scope) (e: Expr) : Set<Origin> =
        if scope.Role <> "" && Reads.isClosed e then
            Set.empty
        else
            value scope e

    and computed (scope: Scope) (e: Expr) : Set<Origin> =
        match e.Node, Learnable.callee program model e with
        | Variable name, _ -> defaultArg (scope.Paths.TryFind name) (load (Place.Variable(scope.Role, name)))
        | NodeVariable(_, role, name), _ -> load (Place.Variable(role, name))
        | CallPure(name, arguments), None -> values scope arguments + result scope e name
        | CallReads(name, arguments), None ->
            values scope arguments + result scope e name + load (Place.History scope.Role)
        | _, Some f ->
            let given =
                List.map2 (fun (p: Binder) a -> p.Name, value scope a) f.Parameters (Walk.children e)

            let inner =
                List.fold (fun known (name, origins) -> rebind name origins known) scope given

            if not (calls.ContainsKey(f.Name, inner)) then
                calls[(f.Name, inner)] <- value inner f.Body

            calls[(f.Name, inner)]
        | Binary(op, a, b), _ when holds a.Type && not op.IsUnion ->
            meet e.Span (operand scope a) (operand scope b)
            if holds e.Type then value scope a else Set.empty
        | (MapAt(map, key) | BuiltinCall(Builtin.Get, map :: key :: _)), _ when holds key.Type ->
            meet e.Span (operand scope map) (operand scope key)
            values scope (Walk.children e)
        // These depend on which members or keys are equal.
        | BuiltinCall((Builtin.Count | Builtin.Weight | Builtin.Sum | Builtin.Closure | Builtin.Sort | Builtin.Choice _),
                      operands),
          _ ->
            let members = values scope operands
            meet e.Span members members
            members
        | MakeRecord(_, items), _ -> filled scope e.Type (List.indexed items)
        | With(whole, changes), _ ->
            value scope whole
            + filled scope e.Type [ for _, index, item in changes -> index, item ]
        | Let(name, bound, body), _ -> value (rebind name.Name (value scope bound) scope) body
        | Quantified(_, generators, body), _ -> value (List.fold generate scope generators) body
        | Choose(g, body), _ -> value (generate scope g) body + value scope g.Source
        | SetComprehension(item, qualifiers), _ -> value (List.fold qualify scope qualifiers) item
        | MapComprehension(key, item, qualifiers), _ -> values (List.fold qualify scope qualifiers) [ key; item ]
        | Known p, _ -> values (qualify scope (FromKnown p)) []
        | Published p, _ -> values (qualify scope (FromPublished p)) []
        | _ -> values scope (Walk.children e)

    and filled (scope: Scope) (record: Type) (fields: (int * Expr) list) : Set<Origin> =
        Set.unionMany
            [
                for index, item in fields ->
                    let origins = value scope item
                    store (Place.Field(record, index)) origins
                    origins
            ]

    and result (scope: Scope) (call: Expr) (name: string) : Set<Origin> =
        let isSought = externs |> List.exists (fun e -> e.Name = name)

        set
            [
                if isSought then
                    Origin.Result name
                if
                    (if Learnable.isStatefulCall program call then
                         isSought
                     else
                         call.Node.IsCallReads && scope.HasCalled && (isSought || call.Type <> opaque))
                then
                    Origin.NewResult name
            ]

    and rebind (path: string) (origins: Set<Origin>) (scope: Scope) : Scope =
        let isPart (other: string) : bool =
            other.StartsWith(path + ".", System.StringComparison.Ordinal)

        bind
            path
            origins
            { scope with
                Paths = scope.Paths |> Map.filter (fun other _ -> not (isPart other))
            }

    and generate (scope: Scope) (g: Generator) : Scope =
        rebind g.Binder.Name (value scope g.Source) scope

    and qualify (scope: Scope) (q: Qualifier) : Scope =
        match q with
        | Generate g -> generate scope g
        | Condition condition -> assume true scope condition
        | FromKnown p -> require (receive (mayLie p) scope p) p |> holding p
        | FromPublished p -> require (receive (fun _ -> false) scope p) p

    /// A part of a statement that equals something else is no more a lie than that is.
    and equate (scope: Scope) (path: string) (other: Set<Origin>) : Scope =
        if other.Contains Origin.Lie then
            scope
        else
            rebind path other scope

    and assume (truth: bool) (scope: Scope) (condition: Expr) : Scope =
        value scope condition |> ignore

        (scope, equations.Of(truth, condition))
        ||> List.fold (fun known (part, others) ->
            match Tested.pathOf part with
            | Some(_, path) when (value known part).Contains Origin.Lie -> equate known path (values known others)
            | _ -> known)

    and fieldsOf (p: Pattern) : (string * FieldConstraint) list =
        let record =
            p.Binder
            |> Option.fold (fun _ b -> b.Name) $"{p.Span.StartLine}:{p.Span.StartColumn}"

        [
            for (field, t), wanted in List.zip (Digests.fieldsIn program p.Record) p.Fields do
                if holds t then
                    $"{record}.{field}", wanted
        ]

    /// Notes what the node holds once it has used a statement that passed the conditions of the scope.
    and holding (p: Pattern) (scope: Scope) : Scope =
        for path, _ in fieldsOf p do
            for record in Views.typesOf p do
                store (Place.Known(scope.Role, record)) (defaultArg (ofPath scope path TBottom) Set.empty)

        scope

    /// Binds the pattern's names.
    and receive (isLie: FieldConstraint -> bool) (scope: Scope) (p: Pattern) : Scope =
        let honest = Views.typesOf p |> List.map (Place.Statements >> load) |> Set.unionMany

        let held =
            if List.exists (Span.same p.Span) readsHeld then
                load (Place.Known(scope.Role, p.Record))
            else
                Set.empty

        (scope, fieldsOf p)
        ||> List.fold (fun known (path, wanted) ->
            // The members of a quorum agree on the field.
            if wanted.IsUnivalent && (Failures.quorumSize p).IsSome then
                meet p.Span honest honest

            let origins =
                if isLie wanted then
                    honest.Add Origin.Lie + held
                else
                    honest

            match wanted with
            | MultivalentBind map -> known |> rebind path origins |> rebind map.Name origins
            | _ -> rebind path origins known)

    /// Applies the pattern's conditions.
    and require (scope: Scope) (p: Pattern) : Scope =
        let equals (known: Scope) (path: string, other: Expr) : Scope =
            meet other.Span (defaultArg (ofPath known path TBottom) Set.empty) (operand known other)
            equate known path (value known other)

        [
            for path, wanted in fieldsOf p do
                for other in Walk.fieldExprs wanted @ p.Is -> path, other
        ]
        |> List.fold equals scope
        |> fun known ->
            values known (Walk.patternExprs { p with Where = [] }) |> ignore
            List.fold (assume true) known p.Where

    let assign (scope: Scope) (name: string) (origins: Set<Origin>) : Scope =
        store (Place.Variable(scope.Role, name)) origins
        bind name origins scope

    let current (scope: Scope) (name: string) : Set<Origin> =
        computed scope (Build.make TBottom (Variable name))

    /// The scope after the statement, given those at the ends of the ways through it.
    let join (scope: Scope) (s: Statement) (ends: Scope list) : Scope =
        ({ scope with
            HasCalled = List.exists _.HasCalled ends
         },
         Walk.assignedIn [ s ])
        ||> Set.fold (fun known name -> bind name (Set.unionMany [ for last in ends -> current last name ]) known)

    let rec statement (scope: Scope) (s: Statement) : Scope =
        match s.Node with
        | LocalValue(b, e) -> rebind b.Name (value scope e) scope
        | LocalExtern(b, name, arguments) ->
            let call = Build.make b.Type (Learnable.callOf program name arguments)

            if Learnable.isStatefulCall program call then
                store (Place.History scope.Role) (values scope arguments)

            rebind
                b.Name
                (value scope call)
                { scope with
                    HasCalled = scope.HasCalled || Learnable.isStatefulCall program call
                }
        | CallExtern(_, arguments) ->
            store (Place.History scope.Role) (values scope arguments)
            { scope with HasCalled = true }
        | Assign(name, e) -> assign scope name (value scope e)
        | AssignAt(name, key, e) ->
            meet s.Span (current scope name) (value scope key)
            assign scope name (current scope name + values scope [ key; e ])
        | If(condition, yes, no) ->
            join
                scope
                s
                [
                    block (assume true scope condition) yes
                    block (assume false scope condition) no
                ]
        | ForEach(b, source, body) ->
            match join scope s [ scope; block (generate scope { Binder = b; Source = source }) body ] with
            | after when after = scope -> scope
            | after -> statement after s
        | PublishStatement p ->
            store (Place.Statements p.RecordType) (value scope p.Record)
            values scope [ p.Verifiers; p.Auditors ] |> ignore
            scope
        | Emit _
        | Assert _
        | Retire _
        | Annotation _ ->
            values scope (Walk.statementExprs s) |> ignore
            scope

    and block (scope: Scope) (body: Statement list) : Scope = List.fold statement scope body

    let transition (scope: Scope) (t: Transition) : unit =
        let received = t.When |> List.fold (fun known p -> receive (mayLie p) known p) scope
        let matched = List.fold require (List.fold generate received t.Picks) t.When
        let enabled = Option.fold (assume true) matched t.Where
        // A firing holds nothing for its UNLESS.
        t.Unless
        |> Option.iter (fun p -> require (receive (mayLie p) enabled p) p |> ignore)

        block (List.foldBack holding t.When enabled) t.Body |> ignore

    /// The tests in the nodes and the claims. Initial values are lies from the start, and so have no origin.
    member this.Tests(claims: Expr list) : LateTest list =
        let size () : int = Seq.sumBy Set.count stored.Values

        let before, outside =
            size (),
            {
                Role = ""
                Paths = Map.empty
                HasCalled = false
            }

        calls.Clear()

        for node in program.Nodes do
            node.Init |> Option.iter (block { outside with Role = node.Role } >> ignore)
            node.Transitions |> List.iter (transition { outside with Role = node.Role })

        values outside claims |> ignore

        if size () > before then
            this.Tests claims
        else
            List.ofSeq found

/// The EXTERNs whose results become lies only along a run. The adversarial interpretation is no substitute: it has only two values.
let private learned (program: Program) (model: Model) : Extern list =
    let inLies, unlisted =
        Learnable.typesInLies program, List.map fst (Learnable.unlisted program model)

    program.Externs
    |> List.filter (fun e ->
        e.Result |> Option.exists (fun t -> List.contains t inLies)
        && Learnable.isTotal program model e.Name
        && (List.contains e unlisted || e.Kind.IsReads || e.Kind.IsStateful))

/// The late tests of a program and its claims. `mayLie` says whether Byzantine nodes alone can decide a field of a match.
let find
    (written: Program)
    (model: Model)
    (claims: Expr list)
    (mayLie: Pattern -> FieldConstraint -> bool)
    : LateTest list =
    [
        for opaque, externs in learned written model |> List.groupBy _.Result.Value do
            yield! Flow(Outputs.record claims written, model, opaque, externs, mayLie).Tests claims
    ]
    |> List.distinctBy (fun test -> test.At.File, test.At.StartLine, test.At.StartColumn)
