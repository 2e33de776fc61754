/// Expressions of the Model as C#.
module Mommie.Core.CSharp.Expressions

open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.CSharp.Tree
open Mommie.Core.CSharp.Context
open Mommie.Core.CSharp.Environment
open Mommie.Core.CSharp.Patterns

let private infix op =
    match op with
    | BinaryOp.Or -> "||"
    | BinaryOp.And -> "&&"
    | BinaryOp.Equal -> "=="
    | BinaryOp.NotEqual -> "!="
    | BinaryOp.Less -> "<"
    | BinaryOp.LessEqual -> "<="
    | BinaryOp.Greater -> ">"
    | BinaryOp.GreaterEqual -> ">="
    | BinaryOp.Add -> "+"
    | BinaryOp.Subtract -> "-"
    | _ -> "*"

/// Numbers that C# would fold while compiling, and refuse where they overflow.
let rec private isConstant (e: Expr) =
    match e.Node with
    | IntLiteral _ -> true
    | Unary(UnaryOp.Negate, a) -> isConstant a
    | Binary(_, a, b) -> isConstant a && isConstant b
    | _ -> false

/// `DOMAIN(m)` of a map: a node that runs asks the map, and makes no set of its keys.
let private isMapDomain (e: Expr) =
    match e.Node with
    | BuiltinCall(Builtin.Domain, [ { Type = TMap _ } ]) -> true
    | _ -> false

let private traversals: CsExpr = Word "global::Mommie.Runtime.Traversals"

let private elementOf t =
    match t with
    | TSet t
    | TSeq t -> t
    | TMap(k, _) -> k
    | t -> t

/// Collects a query. C# would infer names for a tuple's items, and `==` on collections whose names differ is ambiguous.
let private collect (env: Env) (method: string) (types: Type list) (query: CsExpr) : CsExpr =
    let explicit = if types |> List.exists _.IsTTuple then types else []
    Invoke(Member(query, method), List.map env.Context.Type explicit, [])

/// The type of a generator's source, in which an empty literal has the binder's type.
let internal sourceType (g: Generator) : Type =
    match g.Source.Type with
    | TSet item -> TSet(join g.Binder.Type item)
    | TSeq item -> TSeq(join g.Binder.Type item)
    | other -> other

/// The name under which an environment has `map[key]`, inside a quantifier that enumerates the map's entries.
let private entryName (map: string) (key: string) : string = map + "[" + key + "]"

/// The map variable whose keys a generator enumerates, if `body` reads the values of those keys.
let private entriesRead (g: Generator) (body: Expr) : (string * Expr) option =
    match g.Source.Node with
    | BuiltinCall(Builtin.Domain, [ { Node = Variable name; Type = TMap _ } as map ]) ->
        let isEntry (e: Expr) : bool =
            match e.Node with
            | MapAt({ Node = Variable m }, { Node = Local k }) -> m = name && k = g.Binder.Name
            | _ -> false

        if Walk.exists isEntry body then Some(name, map) else None
    | _ -> None

/// The `e` of a conjunct `map[key] == e`, if the body is false without an error wherever that conjunct is.
let private soughtValue (map: string) (key: string) (body: Expr) : Expr option =
    let isEntry (e: Expr) : bool =
        match e.Node with
        | MapAt({ Node = Variable m }, { Node = Local k }) -> m = map && k = key
        | _ -> false

    let isFixed (e: Expr) : bool =
        Totality.total e && not ((Walk.localNames e).Contains key)

    match Walk.conjuncts body |> List.filter (Totality.total >> not) with
    | [ { Node = Binary(BinaryOp.Equal, a, b) } ] when isEntry a && isFixed b -> Some b
    | [ { Node = Binary(BinaryOp.Equal, a, b) } ] when isEntry b && isFixed a -> Some a
    | _ -> None

/// The expression as one of the type `wanted`, which is its own type up to `anything`.
let rec translate (env: Env) (wanted: Type) (e: Expr) : CsExpr =
    let cx = env.Context
    let own = join wanted e.Type

    /// An operand that keeps its own type.
    let sub (e: Expr) = translate env e.Type e
    let runtime name = Word(cx.Runtime name)

    let generic name (types: Type list) method args =
        Invoke(Member(runtime name, method), List.map cx.Type types, args)

    let empty () = Member(TypeWord(cx.Type own), "Empty")

    match (DeadScopes.prune e).Node with
    | IntLiteral n when n < 0L -> Word("(" + string n + "L)")
    | IntLiteral n -> Word(string n + "L")
    | StringLiteral s -> Word(Names.quote s)
    | BoolLiteral b -> Word(if b then "true" else "false")
    | Nil -> Member(TypeWord(cx.Type own), "Nil")
    | EnumMember(_, label) when e.Type.IsTSum -> Switches.make cx e.Type label []
    | Switches.Match(subject, arms) -> Switches.expression env (fun inner -> translate inner own) subject arms
    | EnumMember(enum, name) -> Member(cx.Qualified(cx.TypeName enum), cx.Members(enum).Get(name, name))
    | Me -> env.Me |> Option.defaultValue (Member(env.Scope, "Me"))
    | Issuer ->
        match env.Issuer with
        | Some issuer -> issuer
        | None -> cx.Unsupported(e.Span, "ISSUER outside a pattern")
    | NoOneSet -> Member(TypeWord(cx.Type(TSet TPrincipal)), "Empty")
    | AnyoneSet -> cx.Unsupported(e.Span, "ANYONE outside the auditor slot")
    | RoleSet role -> Member(Member(env.Scope, "Constants"), cx.RoleSetName role)
    | Constant name -> Member(Member(env.Scope, "Constants"), cx.ConstantName name)
    | PrincipalAtom name -> cx.Unsupported(e.Span, "the principal " + name + " of a MODEL")
    | OpaqueAtom(_, name) -> cx.Unsupported(e.Span, "the value " + name + " of a MODEL")
    | Local name ->
        let value =
            match env.Names.TryFind name with
            | Some(Value v) -> v
            | Some(WholeRecord v) ->
                match e.Type with
                | TPart(record, fields) -> Invoke(Member(cx.Helper(cx.PartName(record, fields)), "Of"), [], [ v ])
                | _ -> v
            | None -> Word(cx.Local name)

        convert env e.Type own value
    | Variable name -> Member(env.Scope, cx.VariableName(env.Role, name))
    | NodeVariable(node, role, name) ->
        match env.Judge with
        | Some judge ->
            let now =
                Member(
                    Invoke(Member(judge, "At"), [ Named(cx.NodeType role, []) ], [ sub node ]),
                    cx.VariableName(role, name)
                )

            if env.IsOld then
                call judge "Old" [ sub node; Word(Names.quote name); now ]
            else
                now
        | None -> cx.Unsupported(e.Span, "the variable " + name + " of another node")
    | CallFunction(name, args) ->
        match cx.Program.TryFindFunction name with
        | Some f ->
            let args = List.map2 (fun (p: Binder) a -> translate env p.Type a) f.Parameters args

            call (cx.Helper cx.FunctionsType) (cx.Members("functions").Member name) (env.Scope :: args)
        | None -> cx.Unsupported(e.Span, "the unknown function " + name)
    | CallNodeFunction(role, name, args) ->
        match cx.Program.TryFindNode role |> Option.bind _.TryFindFunction(name) with
        | Some f ->
            let args = List.map2 (fun (p: Binder) a -> translate env p.Type a) f.Parameters args

            call
                (cx.Helper(cx.NodeFunctionsType role))
                (cx.Members("functions of " + role).Member name)
                (env.Scope :: args)
        | None -> cx.Unsupported(e.Span, "the unknown function " + name)
    | CallPure(name, args)
    | CallReads(name, args) -> call (Member(env.Scope, "Externs")) (cx.ExternName name) (arguments env name args)
    | MakeRecord(name, args) ->
        let fields = cx.Record(name).Fields
        New(cx.Type(TRecord name), List.map2 (fun (f: Binder) a -> translate env f.Type a) fields args)
    | BuiltinCall(b, args) -> builtin env own e b args
    | Unary(UnaryOp.Not, a) -> Prefix("!", sub a)
    | Unary(UnaryOp.Negate, a) when isConstant a -> generic "Integers" [] "Subtract" [ Word "0L"; sub a ]
    | Unary(UnaryOp.Negate, a) -> Prefix("-", sub a)
    | Binary(op, a, b) -> binary env own op a b
    | Quantified(q, generators, body) -> quantified env q generators body
    | Choose(g, body) ->
        let candidates =
            lookedUp env g [ body ] |> Option.defaultWith (fun () -> sub g.Source)

        convert
            env
            e.Type
            own
            (call (Member(env.Scope, "Choices")) "Choose" [ candidates; Lambda([ cx.Local g.Binder.Name ], sub body) ])
    | Let(b, value, body) ->
        generic
            "Let"
            []
            "In"
            [
                translate env b.Type value
                Lambda([ cx.Local b.Name ], translate env own body)
            ]
    | IfThenElse(c, a, b) -> Conditional(sub c, translate env own a, translate env own b)
    | Always _ -> cx.Unsupported(e.Span, "ALWAYS")
    | Eventually _ -> cx.Unsupported(e.Span, "EVENTUALLY")
    | LeadsTo _ -> cx.Unsupported(e.Span, "LEADSTO")
    | Field(target, field, _) -> fieldOf env target field
    | TupleItem(a, n) -> convert env e.Type own (Member(sub a, "Item" + string n))
    | MapAt({ Node = Variable m }, { Node = Local k }) when env.Names.ContainsKey(entryName m k) ->
        translate env wanted { e with Node = Local(entryName m k) }
    | MapAt(m, k) ->
        let keys =
            match m.Type with
            | TMap(keys, _) -> keys
            | t -> t

        convert env e.Type own (CsExpr.Index(borrowed env m.Type m, translate env keys k))
    | SeqAt({
                Node = BuiltinCall(Builtin.Order, [ { Node = RoleSet _ } as role ])
            },
            i) when env.Runs -> call (sub role) "MemberAt" [ sub i ]
    | SeqAt(s, i) -> convert env e.Type own (CsExpr.Index(sub s, sub i))
    | With(a, fields) ->
        match a.Type with
        | TRecord record ->
            let types = cx.Record(record).Fields

            WithFields(
                sub a,
                fields
                |> List.map (fun (name, i, v) -> cx.FieldName(record, name), translate env types[i].Type v)
            )
        | t -> cx.Unsupported(e.Span, "WITH on " + show t)
    | Tuple items ->
        match own with
        | TTuple types when types.Length = items.Length -> TupleValue(List.map2 (translate env) types items)
        | _ -> TupleValue(List.map sub items)
    | SetLiteral [] -> empty ()
    | SetLiteral [ one ] when env.Runs && cx.Type(elementOf own) = cx.Type TPrincipal ->
        generic "ValueSet" [] "Singleton" [ translate env (elementOf own) one ]
    | SetLiteral items -> generic "ValueSet" [ elementOf own ] "Of" (items |> List.map (translate env (elementOf own)))
    | SeqLiteral [] -> empty ()
    | SeqLiteral items -> generic "ValueSeq" [ elementOf own ] "Of" (items |> List.map (translate env (elementOf own)))
    | SetComprehension(result, qs) ->
        let clauses, inner = qualifiers env qs
        collect env "ToValueSet" [ elementOf own ] (Query(clauses, translate inner (elementOf own) result))
    | MapLiteral [] -> empty ()
    | MapLiteral entries ->
        let k, v =
            match own with
            | TMap(k, v) -> k, v
            | t -> t, t

        generic
            "ValueMap"
            [ k; v ]
            "Of"
            (entries
             |> List.map (fun (key, value) -> TupleValue [ translate env k key; translate env v value ]))
    | MapComprehension(key, value, qs) ->
        let k, v =
            match own with
            | TMap(k, v) -> k, v
            | t -> t, t

        let clauses, inner = qualifiers env qs

        collect
            env
            "ToValueMap"
            [ k; v ]
            (Query(clauses, TupleValue [ translate inner k key; translate inner v value ]))
    | Known p -> known env p
    | Published p ->
        match env.Judge with
        | Some judge -> matchesIn (Member(judge, if env.IsOld then "PublishedBefore" else "Published")) env p
        | None -> cx.Unsupported(p.Span, "PUBLISHED")

/// A collection that is only looked into. A variable lends its value, and so can go on updating it in place.
and private borrowed (env: Env) (wanted: Type) (e: Expr) : CsExpr =
    let owner: CsExpr option =
        match e.Node with
        | Variable name -> ownerOf env name e.Type
        | _ -> None

    match owner with
    | Some owner -> Member(owner, "Borrowed")
    | None -> translate env wanted e

/// The members of a generator's set that have the digests which the conditions ask for.
and private lookedUp (env: Env) (g: Generator) (conditions: Expr list) : CsExpr option =
    Chains.sought env.Context.Program g conditions
    |> Option.map (fun digests ->
        call
            (digester env (elementOf g.Source.Type))
            "Find"
            [
                borrowed env g.Source.Type g.Source
                Lambda([], translate env digests.Type digests)
            ])

/// What a generator enumerates. A running node builds no set of a sequence's indices.
and private enumerated (env: Env) (g: Generator) : CsExpr =
    match g.Source.Node with
    | BuiltinCall(Builtin.Domain, [ { Type = TSeq _ } as s ]) when env.Runs -> Member(translate env s.Type s, "Indices")
    | _ -> borrowed env (sourceType g) g.Source

/// FORALL or EXISTS. A running node enumerates a map's entries rather than looking up each of its keys.
and private quantified (env: Env) (q: Quantifier) (generators: Generator list) (body: Expr) : CsExpr =
    let overMembers, overEntries =
        match q with
        | Quantifier.Forall -> "All", "AllEntries"
        | Quantifier.Exists -> "Any", "AnyEntry"

    match generators with
    | [] -> translate env body.Type body
    | g :: rest ->
        match entriesRead g body with
        | Some(name, map) when env.Runs ->
            let source = borrowed env map.Type map
            let key = env.Context.Local g.Binder.Name
            let value = env.Context.Fresh(g.Binder.Name + "Value", 0)
            let inner = bind (entryName name g.Binder.Name) (Value(Word value)) env

            let scan =
                call source overEntries [ Lambda([ key; value ], quantified inner q rest body) ]

            // The variable's index of its values spares the scan if no key has the value.
            match q, rest, map.Type, ownerOf env name map.Type, soughtValue name g.Binder.Name body with
            | Quantifier.Exists, [], TMap(_, values), Some owner, Some sought ->
                Infix("&&", call owner "MayHold" [ translate env values sought ], scan)
            | _ -> scan
        | _ ->
            let conditions = if rest.IsEmpty then Chains.deciding q body else []

            call
                (lookedUp env g conditions |> Option.defaultWith (fun () -> enumerated env g))
                overMembers
                [ Lambda([ env.Context.Local g.Binder.Name ], quantified env q rest body) ]

/// The arguments of an EXTERN.
and arguments env name (args: Expr list) =
    match env.Context.Program.TryFindExtern name with
    | Some x -> List.map2 (fun (p: Binder) a -> translate env p.Type a) x.Parameters args
    | None -> args |> List.map (fun a -> translate env a.Type a)

/// `e.f`, without making the part of a record only to take a field of it.
and private fieldOf env (target: Expr) field =
    let cx = env.Context

    let record =
        match target.Type with
        | TRecord r
        | TPart(r, _) -> r
        | t -> show t

    let value =
        match target.Node with
        | Local name ->
            match env.Names.TryFind name with
            | Some(WholeRecord v) -> v
            | Some(Value v) -> v
            | None -> Word(cx.Local name)
        | _ -> translate env target.Type target

    Member(value, cx.FieldName(record, field))

and private builtin env own (e: Expr) b (args: Expr list) =
    let cx = env.Context
    let sub (e: Expr) = translate env e.Type e

    let integers name args =
        call (Word(cx.Runtime "Integers")) name args

    let sequences (name: string) (args: CsExpr list) : CsExpr =
        call (Word(cx.Runtime "ValueSeq")) name args

    match b, args with
    | Builtin.Count, [ s ]
    | Builtin.Len, [ s ] -> Member(borrowed env s.Type s, "Size")
    | Builtin.Min, [ { Node = SetLiteral [ x; y ] } ] when env.Runs ->
        integers "Min" [ translate env TInt x; translate env TInt y ]
    | Builtin.Max, [ { Node = SetLiteral [ x; y ] } ] when env.Runs ->
        integers "Max" [ translate env TInt x; translate env TInt y ]
    | Builtin.Min, [ s ] -> integers "Min" [ sub s ]
    | Builtin.Max, [ s ] -> integers "Max" [ sub s ]
    | Builtin.Sum, [ terms ] -> integers "Sum" [ sub terms ]
    | Builtin.Weight, [ keys; weights ] ->
        let key = join (elementOf keys.Type) (elementOf weights.Type)
        integers "Weight" [ borrowed env (TSet key) keys; borrowed env (TMap(key, TInt)) weights ]
    | Builtin.Digest, [ named ] when named.Type = TBottom -> convert env TBottom own (sub named)
    | Builtin.Digest, [ named ] -> call (digester env named.Type) "Of" [ sub named ]
    | Builtin.Closure, [ start; steps ] -> closure env e.Type start steps |> convert env e.Type own
    | Builtin.Sort, [ keys ] ->
        call traversals "Sort" [ translate env (TMap(elementOf e.Type, TSeq TInt)) keys ]
        |> convert env e.Type own
    | Builtin.Compare op, left :: right :: orders -> Orders.comparison env (infix op) orders left right
    | Builtin.Choice extreme, keys :: orders ->
        Orders.choice env (enumerated env) extreme orders keys |> convert env e.Type own
    | Builtin.MakeCase label, _ ->
        List.map2 (translate env) (Cases.find e.Type label).Types args
        |> Switches.make cx e.Type label
    | Builtin.IsCase label, [ subject ] ->
        Infix("is", sub subject, Word(Switches.pattern cx subject.Type label Map.empty))
    | Builtin.CaseField(label, index), [ subject ] -> Switches.field env subject label index
    | Builtin.Old, [ read ] -> translate { env with IsOld = true } e.Type read |> convert env e.Type own
    | Builtin.Restarting, _ when env.Judge.IsSome -> Member(env.Judge.Value, "IsRestarting")
    | (Builtin.Old | Builtin.Restarting), _ -> cx.Unsupported(e.Span, "a claim about steps")
    | Builtin.Universe, _ -> cx.Unsupported(e.Span, "the values of a MODEL")
    | Builtin.Parts, _ -> cx.Unsupported(e.Span, "a search of a record that contains itself")
    | Builtin.Append, [ s; x ] -> call (translate env own s) "Append" [ translate env (elementOf own) x ]
    | Builtin.Concat, [ s; t ] -> sequences "Concat" [ translate env own s; translate env own t ]
    | Builtin.Slice, [ s; from; until ] ->
        sequences "Slice" [ translate env own s; translate env TInt from; translate env TInt until ]
    | Builtin.Tail, [ s ] -> sequences "Tail" [ translate env own s ]
    | Builtin.Position,
      [ {
            Node = BuiltinCall(Builtin.Order, [ role ])
        }
        principal ] when env.Runs -> call (sub role) "PositionOf" [ sub principal ]
    | Builtin.Position, [ order; principal ] -> call (sub order) "PositionOf" [ sub principal ]
    | Builtin.Get, [ { Type = TMap(keys, values) } as m; key; fallback ] ->
        call (borrowed env m.Type m) "GetValueOrDefault" [ translate env keys key; translate env values fallback ]
        |> convert env e.Type own
    | Builtin.Domain, [ m ] -> Member(borrowed env m.Type m, "Domain")
    | Builtin.Some, [ x ] ->
        let inside =
            match own with
            | TOption t -> t
            | _ -> x.Type

        Invoke(Member(Word(cx.Runtime "Option"), "Some"), [ cx.Type inside ], [ translate env inside x ])
    | Builtin.Value, [ o ] ->
        // VALUE(NIL) of anything has no value of any type.
        match o.Type with
        | TOption TBottom -> Member(translate env (TOption own) o, "Value")
        | _ -> convert env e.Type own (Member(sub o, "Value"))
    // A role's set is in its order already.
    | Builtin.Order, [ { Node = RoleSet _ } as s ] when env.Runs -> call (sub s) "ToValueSeq" []
    | Builtin.Order, [ s ] -> call (Member(env.Scope, "Constants")) "InOrder" [ sub s ]
    | Builtin.Honest, [ a ]
    | Builtin.Correct, [ a ] when env.Judge.IsSome ->
        let name =
            (if b = Builtin.Honest then "Honest" else "Correct")
            |> fun name ->
                match a.Type with
                | TSet _ -> name
                | _ -> "Is" + name

        call env.Judge.Value name [ sub a ]
    | Builtin.Honest, _ -> cx.Unsupported(e.Span, "HONEST")
    | Builtin.Correct, _ -> cx.Unsupported(e.Span, "CORRECT")
    // No wildcard, so that the compiler asks for the translation of a new built-in function.
    | (Builtin.Count | Builtin.Min | Builtin.Max | Builtin.Sum | Builtin.Len | Builtin.Append | Builtin.Concat | Builtin.Slice | Builtin.Tail | Builtin.Position | Builtin.Get | Builtin.Domain | Builtin.Some | Builtin.Value | Builtin.Order | Builtin.Weight | Builtin.Digest | Builtin.Closure | Builtin.Sort | Builtin.Compare _ | Builtin.Choice _ | Builtin.IsCase _ | Builtin.CaseField _),
      _ -> cx.Unsupported(e.Span, "a built-in function with " + string args.Length + " arguments")

/// A CLOSURE of the type `set`.
and private closure (env: Env) (set: Type) (start: Expr) (steps: Expr) : CsExpr =
    let arguments: CsExpr list =
        match Chains.traversal env.Context.Program [ start; steps ] with
        | Some found ->
            [
                borrowed env set found.Over.Source
                Lambda([ env.Context.Local found.Over.Binder.Name ], translate env set found.Step)
            ]
        | None -> [ translate env (TMap(elementOf set, set)) steps ]

    Invoke(Member(traversals, "Closure"), [ env.Context.Type(elementOf set) ], translate env set start :: arguments)

/// `a EXTENDS b`. Only the simulator's judge knows what digests name.
and private extends (env: Env) (a: Expr) (b: Expr) : CsExpr =
    let cx = env.Context

    match env.Judge, a.Type with
    | Some judge, TDigest named ->
        let child = cx.Fresh("child", env.Depth)

        let parents =
            Digests.parents
                cx.Program
                { a with
                    Node = Local "#child"
                    Type = named
                }
            |> translate (bind "#child" (Value(Word child)) env) (TSet a.Type)

        call judge "Extends" [ translate env a.Type a; translate env a.Type b; Lambda([ child ], parents) ]
    | _ -> cx.Unsupported(a.Span, "EXTENDS")

and private binary env own op (a: Expr) (b: Expr) =
    let cx = env.Context
    let both = join a.Type b.Type
    let sub (e: Expr) = translate env e.Type e

    // Each side once: a chain of operators is as deep as it is long.
    let joined () =
        translate env both a, translate env both b

    let arithmetic name =
        if isConstant a && isConstant b then
            call (Word(cx.Runtime "Integers")) name [ sub a; sub b ]
        else
            Infix(infix op, sub a, sub b)

    match op with
    | BinaryOp.LeadsTo -> cx.Unsupported(a.Span, "LEADSTO")
    | BinaryOp.Implies -> Infix("||", Prefix("!", sub a), sub b)
    | BinaryOp.Or
    | BinaryOp.And
    | BinaryOp.Less
    | BinaryOp.LessEqual
    | BinaryOp.Greater
    | BinaryOp.GreaterEqual -> Infix(infix op, sub a, sub b)
    | BinaryOp.Equal
    | BinaryOp.NotEqual ->
        let a, b = joined ()
        Infix(infix op, a, b)
    | BinaryOp.In when env.Runs && isMapDomain b ->
        match b.Node with
        | BuiltinCall(_, [ { Type = TMap(keys, _) } as m ]) ->
            call (borrowed env m.Type m) "ContainsKey" [ translate env keys a ]
        | _ -> cx.Unsupported(b.Span, "DOMAIN of nothing")
    | BinaryOp.In ->
        let element = join (elementOf b.Type) a.Type

        let set =
            match b.Type with
            | TSet _ -> TSet element
            | TSeq _ -> TSeq element
            | t -> t

        call (borrowed env set b) "Contains" [ translate env element a ]
    | BinaryOp.Extends -> extends env a b
    | BinaryOp.SubsetEq -> joined () |> fun (a, b) -> call a "IsSubsetOf" [ b ]
    | BinaryOp.Union
    | BinaryOp.Intersect
    | BinaryOp.Minus ->
        let both = join own both
        let left = translate env both a

        match op, b.Node with
        | BinaryOp.Union, SetLiteral [ one ] when env.Runs -> call left "Add" [ translate env (elementOf both) one ]
        | BinaryOp.Minus, SetLiteral [ one ] when env.Runs -> call left "Remove" [ translate env (elementOf both) one ]
        | BinaryOp.Union, _ -> call left "Union" [ translate env both b ]
        | BinaryOp.Intersect, _ -> call left "Intersect" [ translate env both b ]
        | _ -> call left "Minus" [ translate env both b ]
    | BinaryOp.Range -> call (Word(cx.Runtime "Integers")) "Range" [ sub a; sub b ]
    | BinaryOp.Add -> arithmetic "Add"
    | BinaryOp.Subtract -> arithmetic "Subtract"
    | BinaryOp.Multiply -> arithmetic "Multiply"
    | BinaryOp.Divide -> call (Word(cx.Runtime "Integers")) "Divide" [ sub a; sub b ]
    | BinaryOp.Modulo -> call (Word(cx.Runtime "Integers")) "Modulo" [ sub a; sub b ]

/// The clauses of a comprehension, and where its result stands.
and qualifiers (env: Env) (qs: Qualifier list) : CsClause list * Env =
    let cx = env.Context

    (([], env), List.indexed qs)
    ||> List.fold (fun (clauses, env) (index, q) ->
        match q with
        | Generate g ->
            let name = cx.Local g.Binder.Name

            let source =
                lookedUp env g (Chains.leading (List.skip (index + 1) qs))
                |> Option.defaultWith (fun () -> enumerated env g)

            clauses @ [ From(name, source) ], env
        | Condition c -> clauses @ [ CsClause.Where(translate env TBool c) ], env
        | FromKnown p ->
            let found, inner = knownClauses env.Knowledge env p
            clauses @ found, inner
        | FromPublished p ->
            match env.Judge with
            | Some judge ->
                let found, inner =
                    knownClauses (Member(judge, if env.IsOld then "PublishedBefore" else "Published")) env p

                clauses @ found, inner
            | None ->
                cx.Unsupported(p.Span, "PUBLISHED") |> ignore
                clauses, env)

/// An environment in which the node, or the scope of a function, is called `scope`.
let environment (cx: Context) (role: string) (scope: string) : Env =
    {
        Context = cx
        Scope = Word scope
        Knowledge = CsExpr.Member(Word scope, "Knowledge")
        Role = role
        Names = Map.empty
        Me = None
        Issuer = None
        Runs = cx.Runs
        Judge = None
        IsOld = false
        Depth = 0
        Translate = translate
    }
