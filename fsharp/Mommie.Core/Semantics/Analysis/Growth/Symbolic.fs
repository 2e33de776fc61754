/// Symbolic execution of a node's bodies. An expression is given a value even if it is undefined: such a firing is undone.
module internal Mommie.Core.Semantics.Growth.Symbolic

open System.Collections.Generic
open Mommie.Core.Syntax.Tree
open Mommie.Core.Syntax.Spelling
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Growth.Logic
open Mommie.Core.Semantics.Growth.Inlining

/// A value. For a set or a map, `Has` tests a member or key, and `At` looks a key up.
[<ReferenceEquality>]
type Value =
    {
        Code: Term
        Has: Term -> Formula
        At: Term -> Term
    }

/// A point of an execution. A name that is not listed is a symbol of its own.
[<NoEquality; NoComparison>]
type State =
    {
        Variables: Map<string, Value>
        Names: Map<string, Value>
        /// distinguishes the names that are not listed from equal names of another scope
        Prefix: string
        /// what holds if the execution gets here, latest first
        Path: Formula list
    }

let ofTerm (code: Term) : Value =
    {
        Code = code
        Has = fun key -> isTrue (Apply("has", [ code; key ]))
        At = fun key -> Apply("at", [ code; key ])
    }

let variable (state: State) (name: string) : Value = state.Variables[name]

let private roleSet (role: string) : Value = ofTerm (Symbol("role " + role))

/// Any state of a node. The keys of a map are of its key type.
let anyState (node: Node) : State =
    let anyValue (v: Variable) =
        let value = ofTerm (Symbol("variable " + v.Name))

        match v.Type with
        | TMap(TRole role, _) ->
            { value with
                Has = fun key -> All [ value.Has key; (roleSet role).Has key ]
            }
        | _ -> value

    {
        Variables = Map [ for v in node.Variables -> v.Name, anyValue v ]
        Names = Map.empty
        Prefix = ""
        Path = []
    }

let private memoise (f: Term -> 'a) : Term -> 'a =
    let known = Dictionary<Term, 'a>(HashIdentity.Structural)

    fun key ->
        if not (known.ContainsKey key) then
            known[key] <- f key

        known[key]

let private optional (isSome: int) (value: Term) : Term =
    Compound [ "#some", number isSome; "#value", value ]

/// The written members of a set expression, and whether it has no others.
let rec private listed (e: Expr) : Expr list * bool =
    match e.Node with
    | SetLiteral items -> items, true
    | Binary(BinaryOp.Union, a, b) ->
        let (left, isLeftClosed), (right, isRightClosed) = listed a, listed b
        left @ right, isLeftClosed && isRightClosed
    | _ -> [], false

/// Translates expressions in normal form to terms and formulas.
type Evaluator(inliner: Inliner, prover: Prover) =
    let ofFormula (f: Formula) : Term = prover.Choose(f, number 1, number 0)

    let collection (has: Term -> Formula) (at: Term -> Term) : Value =
        {
            Code = prover.Fresh()
            Has = memoise has
            At = memoise at
        }

    let setOf (has: Term -> Formula) : Value =
        collection has (fun _ -> prover.Fresh())

    let choose (condition: Formula) (a: Value) (b: Value) : Value =
        // Named, so that a chain of IFs over one collection stays linear.
        let has (key: Term) =
            isTrue (ofFormula (Any [ All [ condition; a.Has key ]; All [ Not condition; b.Has key ] ]))

        if a = b then
            a
        else
            { collection has (fun key -> prover.Choose(condition, a.At key, b.At key)) with
                Code = prover.Choose(condition, a.Code, b.Code)
            }

    let rec value (state: State) (e: Expr) : Value =
        match e, e.Node with
        | _, Variable name -> variable state name
        | _, Local name when state.Names.ContainsKey name -> state.Names[name]
        | _, RoleSet role -> roleSet role
        | _, IfThenElse(c, a, b) -> choose (formula state c) (value state a) (value state b)
        | _, MapLiteral [] -> setOf (fun _ -> Any [])
        | _, SetLiteral items ->
            let members = List.map (term state) items
            setOf (fun key -> Any(List.map (equal key) members))
        | _, BuiltinCall(Builtin.Domain, [ { Type = TMap _ } as map ]) -> setOf (value state map).Has
        | _, Binary((BinaryOp.Union | BinaryOp.Intersect | BinaryOp.Minus | BinaryOp.Range) as op, a, b) ->
            setOf (membership op (value state a) (value state b))
        | Filter(g, conditions, mapped), _ when g.Source.Type.IsTSet -> filter state g conditions mapped
        | _ -> ofTerm (scalar state e)

    and membership (op: BinaryOp) (a: Value) (b: Value) (key: Term) : Formula =
        match op with
        | BinaryOp.Union -> Any [ a.Has key; b.Has key ]
        | BinaryOp.Intersect -> All [ a.Has key; b.Has key ]
        | BinaryOp.Minus -> All [ a.Has key; Not(b.Has key) ]
        | _ -> All [ AtMost(a.Code, key); AtMost(key, b.Code) ]

    and filter (state: State) (g: Generator) (conditions: Expr list) (mapped: Expr option) : Value =
        let source = value state g.Source

        let inside (key: Term) =
            { state with
                Names = state.Names.Add(g.Binder.Name, ofTerm key)
            }

        let has (key: Term) =
            All(source.Has key :: List.map (formula (inside key)) conditions)

        match mapped with
        | Some e -> collection has (fun key -> prover.Choose(has key, term (inside key) e, prover.Fresh()))
        | None -> setOf has

    and term (state: State) (e: Expr) : Term = (value state e).Code

    and scalar (state: State) (e: Expr) : Term =
        let one = term state

        match e.Node with
        | IntLiteral n -> Number(bigint n)
        | EnumMember(enum, name) ->
            let members = (inliner.Program.FindEnum enum).Members
            number (List.findIndex ((=) name) members)
        | StringLiteral text -> Symbol("string " + text)
        | Constant name -> Symbol("constant " + name)
        | Me -> Symbol "ME"
        | Issuer -> Symbol(state.Prefix + "ISSUER")
        // One symbol for all members would make a map constant. A node would then discard statements that it still needs.
        | Local name when isPerMember name -> prover.Fresh()
        | Local name -> Symbol(state.Prefix + "name " + name)
        // With a number here, a condition on VALUE(x) could be proved to survive `x <- NIL`, which makes it undefined.
        | Nil -> optional 0 (Symbol "VALUE(NIL)")
        | Field(record, name, _) -> select name (one record)
        | TupleItem(tuple, n) -> select (string<int> n) (one tuple)
        | Tuple items -> Compound(items |> List.mapi (fun i item -> string<int>(i + 1), one item))
        | MakeRecord(name, args) ->
            Compound(List.map2 (fun (f: Binder) arg -> f.Name, one arg) (inliner.Program.FieldsOf name) args)
        | MapAt(map, key) -> (value state map).At(one key)
        | SeqAt(items, index) -> Apply("element", [ one items; one index ])
        | BuiltinCall(builtin, args) -> call state builtin args
        | BoolLiteral _
        | Unary _
        | Binary _ when e.Type = TBool -> ofFormula (formula state e)
        | Unary(_, a) -> Scaled(-1I, one a)
        | Binary(op, a, b) -> arithmetic op (one a) (one b)
        | _ -> prover.Fresh()

    and arithmetic (op: BinaryOp) (a: Term) (b: Term) : Term =
        match op, a, b with
        | BinaryOp.Add, _, _ -> Sum(a, b)
        | BinaryOp.Subtract, _, _ -> Sum(a, Scaled(-1I, b))
        | BinaryOp.Multiply, Number k, other
        | BinaryOp.Multiply, other, Number k -> Scaled(k, other)
        | _ -> Apply(operatorText op, [ a; b ])

    and call (state: State) (builtin: Builtin) (args: Expr list) : Term =
        let one = term state

        match builtin, args with
        | Builtin.Some, [ a ] -> optional 1 (one a)
        | Builtin.Value, [ a ] -> select "#value" (one a)
        | Builtin.Get, [ { Type = TMap _ } as map; key; fallback ] ->
            let m, k = value state map, one key
            prover.Choose(m.Has k, m.At k, one fallback)
        | Builtin.Max, [ items ] -> extreme state items (fun item bound -> AtMost(item, bound))
        | Builtin.Min, [ items ] -> extreme state items (fun item bound -> AtMost(bound, item))
        | (Builtin.Len | Builtin.Count), [ a ] ->
            let size = Apply("size", [ one a ])
            prover.Define(size, AtMost(number 0, size))
            size
        | _ -> Apply(builtinName builtin, List.map one args)

    and extreme (state: State) (items: Expr) (isWithin: Term -> Term -> Formula) : Term =
        let members, isClosed = listed items
        let terms = List.map (term state) members
        let bound = prover.Fresh()
        prover.Define(bound, All [ for t in terms -> isWithin t bound ])

        if isClosed && not terms.IsEmpty then
            prover.Define(bound, Any [ for t in terms -> isWithin bound t ])

        bound

    and formula (state: State) (e: Expr) : Formula =
        match e.Node with
        | BoolLiteral b -> if b then All [] else Any []
        | Unary(UnaryOp.Not, a) -> Not(formula state a)
        | Binary(op, a, b) -> relation state op a b
        | _ -> isTrue (term state e)

    and relation (state: State) (op: BinaryOp) (a: Expr) (b: Expr) : Formula =
        let one, holds = term state, formula state

        match op with
        | BinaryOp.And -> All [ holds a; holds b ]
        | BinaryOp.Or -> Any [ holds a; holds b ]
        | BinaryOp.Implies -> implies (holds a) (holds b)
        | BinaryOp.Equal -> equal (one a) (one b)
        | BinaryOp.NotEqual -> Not(equal (one a) (one b))
        | BinaryOp.Less -> less (one a) (one b)
        | BinaryOp.LessEqual -> AtMost(one a, one b)
        | BinaryOp.Greater -> less (one b) (one a)
        | BinaryOp.GreaterEqual -> AtMost(one b, one a)
        | BinaryOp.In when b.Type.IsTSet -> (value state b).Has(one a)
        | _ -> isTrue (prover.Fresh())

    member _.Inliner: Inliner = inliner

    member _.Prover: Prover = prover

    member _.Value(state: State, e: Expr) : Value = value state e

    member _.Formula(state: State, e: Expr) : Formula = formula state e

    /// `a` if the condition holds, otherwise `b`.
    member _.Choose(condition: Formula, a: Value, b: Value) : Value = choose condition a b

    /// A map with one entry set.
    member _.Store(map: Value, key: Term, stored: Term) : Value =
        collection (fun k -> Any [ equal k key; map.Has k ]) (fun k -> prover.Choose(equal k key, stored, map.At k))

/// A PUBLISH that an execution reaches.
type Publication =
    {
        RecordType: string
        Record: Term
        Path: Formula list
        IsInLoop: bool
    }

/// Runs bodies. `invariant` is tried as a loop invariant, and so is that an Int does not fall.
type Executor(evaluator: Evaluator, invariant: State -> Formula) =
    let prover = evaluator.Prover
    let publications = List<Publication>()
    let mutable loops = 0

    let normal (e: Expr) : Expr =
        evaluator.Inliner.Normalise(topLevel, e)

    let assume (state: State) (fact: Formula) : State =
        { state with Path = fact :: state.Path }

    let bind (state: State) (name: string) (v: Value) : State =
        { state with
            Names = state.Names.Add(name, v)
        }

    let assign (state: State) (name: string) (v: Value) : State =
        { state with
            Variables = state.Variables.Add(name, v)
        }

    let havoc (state: State) (variables: Set<string>) : State =
        Set.fold (fun next name -> assign next name (ofTerm (prover.Fresh()))) state variables

    let rec run (state: State) (body: Statement list) : State = List.fold step state body

    and step (state: State) (s: Statement) : State =
        let value (e: Expr) = evaluator.Value(state, normal e)

        match s.Node with
        | LocalValue(b, e) -> bind state b.Name (value e)
        | LocalExtern(b, _, _) -> bind state b.Name (ofTerm (prover.Fresh()))
        | Assign(name, e) -> assign state name (value e)
        | AssignAt(name, key, e) ->
            assign state name (evaluator.Store(variable state name, (value key).Code, (value e).Code))
        | If(c, yes, no) -> branch state (evaluator.Formula(state, normal c)) yes no
        | ForEach(b, source, body) -> loop state b source body
        | PublishStatement p ->
            publications.Add
                {
                    RecordType = p.RecordType
                    Record = (value p.Record).Code
                    Path = state.Path
                    IsInLoop = loops > 0
                }

            state
        // A node stops at a failed ASSERT.
        | Assert e -> assume state (evaluator.Formula(state, normal e))
        | CallExtern _
        | Emit _
        | Annotation _
        | Retire _ -> state

    and branch (state: State) (condition: Formula) (yes: Statement list) (no: Statement list) : State =
        let a, b = run (assume state condition) yes, run (assume state (Not condition)) no

        let merge (merged: State) (name: string) =
            assign merged name (evaluator.Choose(condition, variable a name, variable b name))

        let learned (after: State) =
            List.take (after.Path.Length - state.Path.Length) after.Path

        let merged = Set.fold merge state (assignedBy (yes @ no))

        match learned a, learned b with
        | [ _ ], [ _ ] -> merged
        | left, right -> assume merged (Any [ All left; All right ])

    and loop (state: State) (b: Binder) (source: Expr) (body: Statement list) : State =
        let assigned = assignedBy body
        let item = prover.Fresh()
        let entered = bind (havoc state assigned) b.Name (ofTerm item)

        let before =
            match source.Type with
            | TSet _ -> assume entered (evaluator.Value(state, normal source).Has item)
            | _ -> entered

        loops <- loops + 1
        let after = run before body
        loops <- loops - 1
        let final = havoc state assigned

        let doesNotFall (v: Variable) (s: State) =
            AtMost((variable state v.Name).Code, (variable s v.Name).Code)

        let rising =
            evaluator.Inliner.Node.Variables
            |> List.filter (fun v -> v.Type = TInt && assigned.Contains v.Name)
            |> List.map doesNotFall

        for holds in invariant :: rising do
            if not assigned.IsEmpty && prover.Proves(holds before :: after.Path, holds after) then
                let fact = implies (All(holds state :: state.Path)) (holds final)

                for name in assigned do
                    prover.Define((variable final name).Code, fact)

        final

    member _.Run(state: State, body: Statement list) : State = run state body

    /// The publications of the bodies run so far.
    member _.Publications: Publication list = List.ofSeq publications
