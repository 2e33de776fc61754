/// Random expressions and patterns of a wanted type, as source text.
module internal Mommie.Testing.Random.Expressions

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Testing.Random.Constructs
open Mommie.Testing.Random.Scope

/// A way to write an expression, not yet taken.
type private Production = (unit -> string) option

/// What a pattern must contain.
type Wish =
    {
        Form: Construct option
        /// a part, and how to write a condition that it evaluates
        Part: (Position * (Scope -> string)) option
        Record: string option
    }

/// A pattern without requirements.
let noWish: Wish =
    {
        Form = None
        Part = None
        Record = None
    }

let private forms: Form list = every<Form>()

let private weight (form: Form) : int =
    match form with
    | Form.Known -> 36
    | Form.NodeFunction -> 24
    | Form.Issuer -> 40
    | Form.NodeVariable -> 12
    | Form.Binary BinaryOp.Equal
    | Form.Unary UnaryOp.Not
    | Form.Pure -> 12
    | Form.Local
    | Form.Variable
    | Form.Field
    | Form.Published
    | Form.Builtin(Builtin.Honest | Builtin.Correct) -> 6
    | Form.Binary(BinaryOp.And | BinaryOp.Or | BinaryOp.NotEqual | BinaryOp.Union | BinaryOp.Add)
    | Form.Function
    | Form.Reads
    | Form.FromKnown
    | Form.SetLiteral -> 4
    | _ -> 1

/// The weight that a form keeps in programs that otherwise omit it.
let private floor (form: Form) : int =
    match form with
    | Form.Known
    | Form.Builtin(Builtin.Digest | Builtin.Closure | Builtin.Sort)
    | Form.Builtin(Builtin.MakeCase _)
    | Form.Binary BinaryOp.Extends -> 24
    | Form.Builtin(Builtin.Compare _ | Builtin.IsCase _ | Builtin.CaseField _) -> 5
    | Form.Builtin(Builtin.Choice _) -> 3
    | Form.Builtin(Builtin.Weight | Builtin.Tail | Builtin.Position) -> 6
    | _ -> 0

let private isPrincipal (t: Type) : bool = t.IsTRole || t.IsTPrincipal

let private named (t: Type) (names: Named list) : string list =
    names |> List.filter (snd >> (=) t) |> List.map fst

let private fields (scope: Scope) (names: Named list) : Named list =
    [
        for name, t in names do
            for field, fieldType in fieldsOf scope.Schema t -> $"{name}.{field}", fieldType
    ]

let private variables (scope: Scope) : Named list =
    if scope.May Right.Variables then
        scope.Variables @ [ for d in scope.Deadlines -> $"PASSED({d.Handle})", TBool ]
    else
        []

/// `p.x` for the local names that stand for nodes. The generator binds those to honest principals, and calls them `n...`.
let private nodeVariables (scope: Scope) : Named list =
    [
        for name, t in scope.Locals do
            for role, declared in scope.Schema.Nodes do
                if scope.May Right.Global && name.StartsWith 'n' && t = TRole role then
                    for variable, variableType in declared -> $"{name}.{variable}", variableType
                    for test in passedAt scope.Schema (name, t) -> test, TBool

                    if scope.Choices.ReadsOutputs then
                        yield $"{name}.notify", TSet TBool

                    if scope.Choices.OrdersOutputs then
                        yield $"ORDER({name}.notify)", TSeq TBool
    ]

/// The names and field selections in scope, repeated by weight.
let private paths (scope: Scope) : Named list =
    let issuer = [ for t in Option.toList scope.Issuer -> "ISSUER", t ]

    let me =
        if scope.May Right.Me then
            [ "ME", TRole scope.Role ]
        else
            []

    let names = scope.Locals @ variables scope @ nodeVariables scope
    issuer @ issuer @ issuer @ me @ names @ fields scope names

/// The local names of the type, and such fields of the others.
let localPaths (scope: Scope) (t: Type) : string list =
    named t (scope.Locals @ fields scope scope.Locals)

/// A type that the scope can build, most often that of something in scope.
let someType (scope: Scope) : Type =
    let choices = scope.Choices

    match paths scope |> List.map snd |> List.filter (canBuild scope) with
    | inScope when not inScope.IsEmpty && choices.Chance 70 -> choices.Pick inScope
    | _ -> typeOver choices (List.filter (canBuild scope) scope.Schema.Scalars) 15

let private someRole (scope: Scope) : Type =
    TRole (scope.Choices.Pick scope.Schema.Roles).Name

let private among (scope: Scope) (texts: string list) : Production =
    if texts.IsEmpty then
        None
    else
        Some(fun () -> scope.Choices.Pick texts)

let private provided (condition: bool) (write: unit -> string) : Production = if condition then Some write else None

let private list (items: string list) : string = String.concat ", " items

/// A type that is ordered: an integer, a principal or, while `nesting` lasts, a tuple of those.
let rec private orderedType (scope: Scope) (nesting: int) : Type =
    scope.Choices.Weighted
        [
            6, fun () -> TInt
            3, fun () -> someRole scope
            2 * nesting, fun () -> TTuple(List.init 2 (fun _ -> orderedType scope (nesting - 1)))
        ]
        ()

let rec private isOrdered (t: Type) : bool =
    match t with
    | TTuple items -> List.forall isOrdered items
    | _ -> t.IsTInt || t.IsTRole

/// The keys of a map whose values no other key has.
let private distinguished (choices: Choices) (map: string) : string =
    let y, z = choices.Fresh "x", choices.Fresh "x"
    let alike = $"{{ {z} | {z} IN DOMAIN({map}), {map}[{z}] == {map}[{y}] }}"
    $"{{ {y} | {y} IN DOMAIN({map}), COUNT({alike}) == 1 }}"

/// An ENUM for a MATCH to take apart.
let someEnum (scope: Scope) : Type =
    let sums = scope.Schema.Extras.Sums
    scope.Choices.Weighted [ 14, sums.Head; 3, List.last sums; 2, colour ]

/// The beginnings of the arms of a MATCH, in any order and sometimes with an ELSE, each with the fields that it names.
let arms (choices: Choices) (subject: Type) : (string * Named list) list =
    let arm (case: Case) : string * Named list =
        if case.Payload.IsEmpty || choices.Chance 10 then
            case.Label, []
        else
            let fields =
                [
                    for t in case.Types -> (if choices.Chance 85 then choices.Fresh "x" else "_"), t
                ]

            call case.Label (List.map fst fields), List.filter (fst >> (<>) "_") fields

    let cases =
        [ for case in casesOf subject -> choices.Below 100, case ]
        |> List.sortBy fst
        |> List.map snd

    if choices.Chance 35 then
        List.map
            arm
            (List.take (max 1 (choices.Below cases.Length)) cases
             |> List.truncate (cases.Length - 1))
        @ [ "ELSE", [] ]
    else
        List.map arm cases

/// An expression of exactly this type, at most `depth` levels deep.
let rec expr (scope: Scope) (t: Type) (depth: int) : string =
    let choices = scope.Choices

    if depth <= 0 || (not t.IsTBool && choices.Chance 45) then
        leaf scope t
    else
        let options =
            forms
            |> List.filter (Construct.Expression >> scope.Schema.Allows)
            |> List.choose (fun form ->
                match weight form * choices.Taste form + floor form with
                | 0 -> None
                | w -> produce scope t (depth - 1) form |> Option.map (fun write -> w, write))

        if options.IsEmpty then
            leaf scope t
        else
            choices.Weighted options ()

/// The same where the context gives the type, so that subtypes and empty literals will do.
and hinted (scope: Scope) (t: Type) (depth: int) : string =
    let isEmpty = scope.Choices.Chance 20

    match t with
    | TSet _ when isEmpty -> "{}"
    | TSeq _ when isEmpty -> "SEQ{}"
    | TMap _ when isEmpty -> "MAP{}"
    | TOption _ when isEmpty -> "NIL"
    | TPrincipal when isEmpty -> expr scope (someRole scope) depth
    | _ -> expr scope t depth

and private leaf (scope: Scope) (t: Type) : string =
    let choices = scope.Choices

    match named t (paths scope) with
    | [] when t.IsTBool && choices.Chance 60 && not (paths scope).IsEmpty ->
        let path, other = choices.Pick(paths scope)

        if canBuild scope other then
            $"""({path} {choices.Pick [ "=="; "!=" ]} {leaf scope other})"""
        else
            literal scope t
    | [] -> literal scope t
    | _ when
        t = digest
        && List.contains t scope.Schema.Favoured
        && canBuild scope t
        && choices.Chance 40
        ->
        hashed scope
    | found when choices.Chance(if isPrincipal t || t.IsTOpaque then 95 else 65) -> choices.Pick found
    | _ -> literal scope t

/// A value written without names, as far as the type allows.
and literal (scope: Scope) (t: Type) : string =
    let choices = scope.Choices

    match t with
    | TBool -> choices.Pick [ "TRUE"; "FALSE" ]
    | TInt -> choices.Pick [ "0"; "0"; "1"; "1"; "2" ]
    | TString -> choices.Pick [ "\"a\""; "\"a\""; "\"b\""; "\"c\"" ]
    | TEnum _ -> choices.Pick [ "Red"; "Blue" ]
    | TSum _ -> ofCase scope (choices.Pick(buildable scope t)) 0
    | TRole role ->
        match named t scope.Schema.Constants with
        | [] when scope.May Right.Me && scope.Role = role -> "ME"
        | [] -> $"ORDER({(roleOf scope.Schema role).Set})[0]"
        | constants -> choices.Pick constants
    | TPrincipal -> $"""(IF {literal scope TBool} THEN {leaf scope (TRole "Alpha")} ELSE {leaf scope (TRole "Beta")})"""
    | TOpaque _ when t = token -> "TOKEN"
    | TOpaque _ -> hashed scope
    | TRecord name -> record scope name 0
    | TDigest inner ->
        match fieldsOf scope.Schema inner with
        // No Byzantine node can invent this record, so it has the digest only if that was revealed.
        | (field, TInt) :: _ when choices.Chance 50 -> $"DIGEST({leaf scope inner} WITH {{ {field} = 3 }})"
        | _ -> $"DIGEST({leaf scope inner})"
    | TSet(TRole role as item) when not (named item (paths scope)).IsEmpty && choices.Chance 30 ->
        $"({(roleOf scope.Schema role).Set} MINUS {{ {leaf scope item} }})"
    | TSet(TRole role) when choices.Chance 80 -> (roleOf scope.Schema role).Set
    | TSet TPrincipal when choices.Chance 80 -> "(A UNION B)"
    | TSet inner -> $"{{ {list (several scope inner 0)} }}"
    | TSeq inner -> $"SEQ{{ {list (several scope inner 0)} }}"
    | TOption inner -> $"SOME({leaf scope inner})"
    | TMap(key, value) -> $"MAP{{ {leaf scope key}: {leaf scope value} }}"
    | TTuple items -> $"({list (List.map (leaf scope) items)})"
    | TPart _
    | TBottom -> invalidArg (nameof t) $"no expression builds a {show t}"

/// A call that returns a Digest. Its argument does not call the same EXTERN, so the nesting ends.
and private hashed (scope: Scope) : string =
    let schema = scope.Schema

    let others =
        schema.Pure @ (if permits scope.Rights Form.Reads then schema.Reads else [])
        |> List.filter (fun f -> f.Result = digest && snd f.Parameters.Head <> TBool)

    if others.IsEmpty || scope.Choices.Chance 15 then
        $"hash({literal scope TBool})"
    else
        let f = scope.Choices.Pick others

        let rest =
            { schema with
                Pure = List.except [ f ] schema.Pure
                Reads = List.except [ f ] schema.Reads
            }

        match snd f.Parameters.Head with
        // Nodes also hash numbers that no input supplies.
        | TInt when scope.Choices.Chance 50 -> call f.Name [ string (2 + scope.Choices.Below 2) ]
        | t -> call f.Name [ leaf { scope with Schema = rest } t ]

and private buildable (scope: Scope) (t: Type) : Case list =
    casesOf t |> List.filter (_.Types >> List.forall (canBuild scope))

and private ofCase (scope: Scope) (case: Case) (depth: int) : string =
    if case.Payload.IsEmpty then
        case.Label
    else
        call case.Label [ for t in case.Types -> hinted scope t depth ]

and private several (scope: Scope) (t: Type) (depth: int) : string list =
    List.init (1 + scope.Choices.Below 2) (fun _ -> expr scope t depth)

and private record (scope: Scope) (name: string) (depth: int) : string =
    fieldsOf scope.Schema (TRecord name)
    |> List.map (fun (_, t) ->
        if t = TOption(TRecord name) && (depth = 0 || scope.Choices.Chance 50) then
            "NIL"
        elif isLink (TRecord name) t && (depth = 0 || scope.Choices.Chance 50) then
            parents scope name t
        else
            hinted scope t depth)
    |> call name

/// A value for a field that names the record's parents. It seldom builds another record, so the nesting ends.
and private parents (scope: Scope) (name: string) (t: Type) : string =
    let choices = scope.Choices

    let held =
        named (TDigest(TRecord name)) (paths scope)
        @ [ for path in named (TRecord name) (paths scope) -> $"DIGEST({path})" ]

    let parent () : string =
        match choices.TryPick held with
        | Some one -> one
        | None -> $"DIGEST({record scope name 0})"

    match choices.Chance(if held.IsEmpty then 25 else 75), t with
    | false, TOption _ -> "NIL"
    | false, _ -> "{}"
    | true, TOption _ -> $"SOME({parent ()})"
    | true, _ -> $"{{ {list (List.init (1 + choices.Below 2) (fun _ -> parent ()))} }}"

and private calls (scope: Scope) (t: Type) (depth: int) (functions: Signature list) : Production =
    let callable =
        functions
        |> List.filter (fun f -> f.Result = t && f.Parameters |> List.forall (snd >> canBuild scope))

    provided (not callable.IsEmpty) (fun () ->
        let f = scope.Choices.Pick callable
        call f.Name [ for _, parameter in f.Parameters -> hinted scope parameter depth ])

/// `x IN S` for a new name, and the scope that has it. In properties, it often ranges over honest nodes.
and generator (scope: Scope) (depth: int) : string * Scope =
    let choices = scope.Choices

    if scope.May Right.Global && choices.Chance 60 then
        node scope
    else
        let name, t = choices.Fresh "x", someType scope
        $"{name} IN {expr scope (TSet t) depth}", bind [ name, t ] scope

/// A generator over the nodes that have variables.
and node (scope: Scope) : string * Scope =
    let choices = scope.Choices
    let name, role = choices.Fresh "n", fst (choices.Pick scope.Schema.Nodes)

    let filter =
        if choices.Risks ErrorKind.NoSuchVariable then
            ""
        else
            choices.Pick [ "HONEST"; "CORRECT" ]

    $"{name} IN {filter}({(roleOf scope.Schema role).Set})", bind [ name, TRole role ] scope

and private comprehension (scope: Scope) (depth: int) (first: string, inner: Scope) (head: Scope -> string) : string =
    let condition =
        if scope.Choices.Chance 30 then
            $", ({expr inner TBool depth})"
        else
            ""

    $"{{ {head inner} | {first}{condition} }}"

and private mapComprehension (scope: Scope) (key: Type) (value: Type) (depth: int) : string =
    let name = scope.Choices.Fresh "x"
    let inner = bind [ name, key ] scope

    let written =
        if scope.Choices.Risks ErrorKind.DuplicateKey then
            expr inner key 0
        else
            name

    "MAP"
    + comprehension scope depth ($"{name} IN {expr scope (TSet key) depth}", inner) (fun s ->
        $"{written}: {expr s value depth}")

and private look (scope: Scope) (place: Position) (depth: int) (wish: Wish) : string * Scope =
    let text, inner = pattern scope place depth wish
    (if place.IsKnown then "KNOWN " else "PUBLISHED ") + text, inner

/// An operand that is sometimes `empty`. Few other expressions are, since an empty literal needs a type from its context.
and private orEmpty (scope: Scope) (empty: string) (operand: string) : string =
    if scope.Choices.Chance 50 then
        $"(IF {leaf scope TBool} THEN {operand} ELSE {empty})"
    else
        operand

/// Applies a partial operation to a collection, behind a test that it is defined unless the program risks the error.
and private guarded
    (scope: Scope)
    (kind: ErrorKind)
    (t: Type)
    (source: string)
    (isDefined: string -> string)
    (apply: string -> string)
    =
    if scope.Choices.Risks kind then
        apply source
    else
        let name = scope.Choices.Fresh "x"
        $"(LET {name} = {source} : IF {isDefined name} THEN {apply name} ELSE {leaf scope t})"

and private binary (scope: Scope) (t: Type) (depth: int) (op: BinaryOp) : Production =
    let both (operator: string) (operand: Type) () : string =
        $"({expr scope operand depth} {operator} {expr scope operand depth})"

    let relation (operator: string) (right: Type -> string) : Production =
        provided t.IsTBool (fun () ->
            let operand = someType scope
            $"({expr scope operand depth} {operator} {right operand})")

    let division (operator: string) : Production =
        provided t.IsTInt (fun () ->
            let divisor =
                if scope.Choices.Risks ErrorKind.DivisionByZero then
                    leaf scope t
                else
                    "2"

            $"({expr scope t depth} {operator} {divisor})")

    match op with
    | BinaryOp.And -> provided t.IsTBool (both "&&" t)
    | BinaryOp.Or -> provided t.IsTBool (both "||" t)
    | BinaryOp.Implies -> provided t.IsTBool (both "=>" t)
    | BinaryOp.Equal -> relation "==" (fun operand -> hinted scope operand depth)
    | BinaryOp.NotEqual -> relation "!=" (fun operand -> hinted scope operand depth)
    | BinaryOp.In -> relation "IN" (fun item -> expr scope (TSet item) depth)
    | BinaryOp.Less -> provided t.IsTBool (both "<" TInt)
    | BinaryOp.LessEqual -> provided t.IsTBool (both "<=" TInt)
    | BinaryOp.Greater -> provided t.IsTBool (both ">" TInt)
    | BinaryOp.GreaterEqual -> provided t.IsTBool (both ">=" TInt)
    | BinaryOp.SubsetEq -> provided t.IsTBool (fun () -> both "SUBSETEQ" (TSet(someType scope)) ())
    | BinaryOp.Union -> provided t.IsTSet (both "UNION" t)
    | BinaryOp.Intersect -> provided t.IsTSet (both "INTERSECT" t)
    | BinaryOp.Minus ->
        match t with
        | TMap(key, _) when scope.Schema.Has Feature.Traversals ->
            Some(fun () -> $"({expr scope t depth} MINUS {expr scope (TSet key) depth})")
        | _ -> provided t.IsTSet (both "MINUS" t)
    | BinaryOp.Range when t = TSet TInt && scope.Choices.Risks ErrorKind.RangeTooLarge ->
        Some(fun () -> $"(0 .. 2000000 * {leaf scope TInt})")
    | BinaryOp.Multiply when t.IsTInt && scope.Choices.Risks ErrorKind.Overflow ->
        Some(fun () -> $"({expr scope t depth} * {System.Int64.MaxValue})")
    | BinaryOp.Range -> provided (t = TSet TInt) (both ".." TInt)
    | BinaryOp.Add -> provided t.IsTInt (both "+" t)
    | BinaryOp.Subtract -> provided t.IsTInt (both "-" t)
    | BinaryOp.Multiply -> provided t.IsTInt (both "*" t)
    | BinaryOp.Divide -> division "/"
    | BinaryOp.Modulo -> division "%"
    | BinaryOp.Extends ->
        scope.Schema.Extras.Chain
        |> Option.filter (fun chain -> t.IsTBool && canBuild scope chain)
        |> Option.map (fun chain () ->
            let operand () : string =
                expr scope (scope.Choices.Pick [ chain; TDigest chain ]) depth

            $"({operand ()} EXTENDS {operand ()})")
    | BinaryOp.LeadsTo -> None

/// A CLOSURE. Its step often leads to the next number or to a record's parents, so that there is a path to follow.
and private closure (scope: Scope) (item: Type) (depth: int) : string =
    let choices = scope.Choices
    let name, other = choices.Fresh "x", choices.Fresh "x"

    let universe =
        if item.IsTInt && choices.Chance 50 then
            choices.Pick [ "(0 .. 3)"; "{ 0, 1, 3 }" ]
        else
            expr scope (TSet item) depth

    let step =
        match fieldsOf scope.Schema item |> List.tryFind (snd >> isLink item) with
        | Some(link, TOption _) when choices.Chance 70 ->
            $"{{ {other} | {other} IN {universe}, SOME(DIGEST({other})) == {name}.{link} }}"
        | Some(link, TSet _) when choices.Chance 70 ->
            $"{{ {other} | {other} IN {universe}, (DIGEST({other}) IN {name}.{link}) }}"
        | _ when item.IsTInt && choices.Chance 50 ->
            choices.Pick [ $"{{ {name} + 1 }}"; $"{{ ({name} + 2) %% 3, {name} - 1 }}" ]
        | _ -> expr (bind [ name, item ] scope) (TSet item) depth

    $"(CLOSURE {name} IN {universe} FROM {expr scope (TSet item) depth} : {step})"

/// A SORT. Unless the program risks equal keys, the last key tells all members apart.
and private sort (scope: Scope) (item: Type) (depth: int) : string =
    let choices = scope.Choices
    let x = choices.Fresh "x"
    let source = expr scope (TSet item) depth

    let key () : string =
        expr (bind [ x, item ] scope) TInt depth

    let sorted (members: string) (last: string) : string =
        $"""(SORT {x} IN {members} BY {(if choices.Chance 35 then key () + ", " else "")}{last})"""

    match item with
    | _ when choices.Risks ErrorKind.EqualSortKeys -> sorted source (key ())
    | TInt -> sorted source (choices.Pick [ x; $"(0 - {x})" ])
    | TBool -> sorted source $"(IF {x} THEN {choices.Pick [ 0; 2 ]} ELSE 1)"
    | TRole role ->
        let order, i = $"ORDER({(roleOf scope.Schema role).Set})", choices.Fresh "x"
        sorted source $"(0 - (CHOOSE {i} IN DOMAIN({order}) : {order}[{i}] == {x}))"
    | _ ->
        let keys = choices.Fresh "x"
        let unique = distinguished choices keys
        let last = $"{keys}[{x}]"
        $"(LET {keys} = MAP{{ {x}: {key ()} | {x} IN {source} }} : {sorted unique last})"

/// A GREATEST or LEAST. Unless the program risks the error, its set has a member, and the last key tells all members apart.
and private extremum (scope: Scope) (item: Type) (depth: int) (extreme: Extreme) : string =
    let choices = scope.Choices
    let x = choices.Fresh "x"
    let source = expr scope (TSet item) depth
    let inhabited = $"({source} UNION {{ {literal scope item} }})"

    let key () : string =
        expr (bind [ x, item ] scope) (orderedType scope 1) depth

    let chosen (members: string) (last: string) : string =
        let first = if choices.Chance 50 then key () + ", " else ""
        $"({Mommie.Core.Syntax.Spelling.extremeName extreme} {x} IN {members} BY {first}{last})"

    match item with
    | _ when choices.Risks ErrorKind.NoSoleExtreme ->
        chosen
            (if choices.Chance 50 then
                 inhabited
             else
                 orEmpty scope "{}" source)
            (key ())
    | _ when isOrdered item -> chosen inhabited x
    | TBool -> chosen inhabited $"(IF {x} THEN {choices.Pick [ 0; 2 ]} ELSE 1)"
    | _ ->
        let keys, unique = choices.Fresh "x", choices.Fresh "x"
        let last = $"{keys}[{x}]"

        $"(LET {keys} = MAP{{ {x}: {key ()} | {x} IN {inhabited} }} : LET {unique} = {distinguished choices keys} : "
        + $"IF COUNT({unique}) == 0 THEN {leaf scope item} ELSE {chosen unique last})"

/// What a MATCH takes apart: mostly a name in scope, since the case of a literal is known.
and subject (scope: Scope) (t: Type) (depth: int) : string =
    match named t (paths scope) with
    | _ :: _ as found when scope.Choices.Chance 65 -> scope.Choices.Pick found
    | _ -> expr scope t depth

/// An expression that often depends on one of the names.
and dependent (scope: Scope) (names: Named list) (t: Type) (depth: int) : string =
    match scope.Choices.TryPick(names |> List.filter (snd >> canBuild scope)) with
    | Some(name, own) when scope.Choices.Chance 70 ->
        if own = t then
            name
        else
            branching scope t $"({name} == {leaf (bind names scope) own})"
    | _ -> expr (bind names scope) t depth

and private matching (scope: Scope) (t: Type) (depth: int) : string =
    let enum' = someEnum scope
    let taken = subject scope enum' depth

    let values =
        [
            for head, names in arms scope.Choices enum' -> $"{head}: {dependent scope names t depth}"
        ]

    $"(MATCH {taken} {{ {list values} }})"

and private lexicographic (scope: Scope) (depth: int) (op: BinaryOp) : string =
    let choices = scope.Choices

    let t =
        match
            paths scope
            |> List.map snd
            |> List.filter (fun own -> own.IsTTuple && isOrdered own)
        with
        | _ :: _ as inScope when choices.Chance 50 -> choices.Pick inScope
        | _ -> TTuple(List.init (choices.Weighted [ 4, 2; 1, 3 ]) (fun _ -> orderedType scope 1))

    let symbol =
        (if op.IsLess || op.IsLessEqual then "<" else ">")
        + (if op.IsLess || op.IsGreater then "" else "=")

    $"({expr scope t depth} {symbol} {expr scope t depth})"

and private weightOf (scope: Scope) (depth: int) : string =
    if scope.Choices.Chance 70 then
        call "WEIGHT" [ expr scope (TSet(TRole "Alpha")) depth; stake ]
    else
        let key = someType scope
        call "WEIGHT" [ expr scope (TSet key) depth; expr scope (TMap(key, TInt)) depth ]

and private builtin (scope: Scope) (t: Type) (depth: int) (b: Builtin) : Production =
    let any (operand: Type) : string = expr scope operand depth

    let apply (arguments: string list) : string =
        call (((string b).ToUpperInvariant())) arguments

    match b, t with
    | Builtin.Count, _ -> provided t.IsTInt (fun () -> apply [ any (TSet(someType scope)) ])
    | Builtin.Len, _ -> provided t.IsTInt (fun () -> apply [ any (TSeq(someType scope)) ])
    | Builtin.Sum, _ ->
        provided t.IsTInt (fun () ->
            apply
                [
                    any (
                        if scope.Choices.Chance 50 then
                            TSeq t
                        else
                            TMap(someType scope, t)
                    )
                ])
    | (Builtin.Min | Builtin.Max), _ ->
        provided t.IsTInt (fun () ->
            let nonEmpty =
                if scope.Choices.Risks ErrorKind.EmptyExtremum then
                    ""
                else
                    $" UNION {{ {leaf scope t} }}"

            apply [ orEmpty scope "{}" (any (TSet TInt)) + nonEmpty ])
    | Builtin.Append, TSeq item -> Some(fun () -> apply [ any t; any item ])
    | Builtin.Concat, TSeq _ -> Some(fun () -> apply [ any t; any t ])
    | Builtin.Slice, TSeq _ -> Some(fun () -> apply [ any t; any TInt; any TInt ])
    | Builtin.Tail, TSeq _ -> Some(fun () -> apply [ any t ])
    | Builtin.Position, _ ->
        provided t.IsTBool (fun () ->
            let role = someRole scope
            $"""({any role} {scope.Choices.Pick [ "<"; "<="; ">"; ">=" ]} {any role})""")
    | Builtin.Order, TSeq(TRole role) -> Some(fun () -> apply [ (roleOf scope.Schema role).Set ])
    | Builtin.Domain, TSet TInt when scope.Choices.Chance 50 -> Some(fun () -> apply [ any (TSeq(someType scope)) ])
    | Builtin.Domain, TSet key -> Some(fun () -> apply [ any (TMap(key, someType scope)) ])
    | Builtin.Some, TOption item -> Some(fun () -> apply [ any item ])
    | Builtin.Value, _ ->
        Some(fun () ->
            let option = orEmpty scope "NIL" (any (TOption t))
            guarded scope ErrorKind.ValueOfNil t option (fun o -> $"{o} != NIL") (fun o -> apply [ o ]))
    | Builtin.Get, _ ->
        Some(fun () ->
            let key = someType scope
            apply [ any (TMap(key, t)); any key; any t ])
    | (Builtin.Honest | Builtin.Correct), TBool -> Some(fun () -> apply [ any (someRole scope) ])
    | (Builtin.Honest | Builtin.Correct), TSet item -> provided (isPrincipal item) (fun () -> apply [ any t ])
    | Builtin.Digest, TDigest inner -> Some(fun () -> apply [ any inner ])
    | Builtin.Weight, _ -> provided t.IsTInt (fun () -> weightOf scope depth)
    | Builtin.Closure, TSet item -> Some(fun () -> closure scope item depth)
    | Builtin.Sort, TSeq item -> Some(fun () -> sort scope item depth)
    | Builtin.Compare op, _ -> provided t.IsTBool (fun () -> lexicographic scope depth op)
    | Builtin.Choice extreme, _ -> provided (canBuild scope t) (fun () -> extremum scope t depth extreme)
    | Builtin.MakeCase _, _ ->
        let cases = buildable scope t |> List.filter (fun case -> not case.Payload.IsEmpty)
        provided (not cases.IsEmpty) (fun () -> ofCase scope (scope.Choices.Pick cases) depth)
    | (Builtin.IsCase _ | Builtin.CaseField _), _ -> Some(fun () -> matching scope t depth)
    | (Builtin.Digest | Builtin.Closure | Builtin.Sort | Builtin.Parts | Builtin.Universe), _
    | (Builtin.Old | Builtin.Restarting), _
    | (Builtin.Append | Builtin.Concat | Builtin.Slice | Builtin.Tail | Builtin.Order | Builtin.Domain | Builtin.Some),
      _
    | (Builtin.Honest | Builtin.Correct), _ -> None

and private choose (scope: Scope) (t: Type) (depth: int) : string =
    let name, wanted = scope.Choices.Fresh "x", leaf scope t
    let source = expr scope (TSet t) depth

    if scope.Choices.Risks ErrorKind.ChooseNotUnique then
        $"(CHOOSE {name} IN {source} : {expr (bind [ name, t ] scope) TBool depth})"
    else
        $"(CHOOSE {name} IN ({source} UNION {{ {wanted} }}) : {name} == {wanted})"

and private field (scope: Scope) (t: Type) (depth: int) : Production =
    [
        for r in scope.Schema.Records do
            for name, fieldType in r.Parameters do
                if fieldType = t && canBuild scope r.Result then
                    name, r.Result
    ]
    |> scope.Choices.TryPick
    |> Option.map (fun (name, owner) () -> $"{expr scope owner depth}.{name}")

/// The expressions of this form and type, if the scope has any.
and private produce (scope: Scope) (t: Type) (depth: int) (form: Form) : Production =
    let choices = scope.Choices
    let any (operand: Type) : string = expr scope operand depth

    match form, t with
    | _ when not (permits scope.Rights form) -> None
    | Form.IntLiteral, _ -> provided t.IsTInt (fun () -> literal scope t)
    | Form.StringLiteral, _ -> provided t.IsTString (fun () -> literal scope t)
    | Form.BoolLiteral, _ -> provided t.IsTBool (fun () -> literal scope t)
    | Form.EnumMember, _ -> provided t.IsTEnum (fun () -> literal scope t)
    | Form.Nil, _ -> provided t.IsTBool (fun () -> $"({any (TOption(someType scope))} == NIL)")
    | Form.Me, _ -> provided (t = TRole scope.Role) (fun () -> "ME")
    | Form.Issuer, _ -> provided (scope.Issuer = Some t) (fun () -> "ISSUER")
    | Form.RoleSet, TSet(TRole role) -> Some(fun () -> (roleOf scope.Schema role).Set)
    | Form.Constant, _ -> among scope (named t scope.Schema.Constants)
    | Form.PrincipalAtom, TRole role when (roleOf scope.Schema role).Parent.IsNone ->
        among scope (roleOf scope.Schema role).Members
    | Form.OpaqueAtom, _ -> provided (t = token) (fun () -> choices.Pick [ "tok1"; "tok2" ])
    | Form.Local, _ -> among scope (named t scope.Locals)
    | Form.Variable, _ -> among scope (named t scope.Variables)
    | Form.NodeVariable, _ -> among scope (named t (nodeVariables scope))
    | Form.Function, _ ->
        calls
            scope
            t
            depth
            (if scope.May Right.Pure then
                 scope.Functions
             else
                 scope.Closed)
    | Form.NodeFunction, _ -> calls scope t depth scope.NodeFunctions
    | Form.Pure, _ -> calls scope t 0 scope.Schema.Pure
    | Form.Reads, _ -> calls scope t depth scope.Schema.Reads
    | Form.Record, TRecord name -> Some(fun () -> record scope name depth)
    | Form.Builtin b, _ -> builtin scope t depth b
    | Form.Unary UnaryOp.Not, _ -> provided t.IsTBool (fun () -> $"(!{any t})")
    | Form.Unary UnaryOp.Negate, _ -> provided t.IsTInt (fun () -> $"(-({any t} + 0))")
    | Form.Binary op, _ -> binary scope t depth op
    | Form.Quantified q, _ ->
        provided t.IsTBool (fun () ->
            let text, inner = generator scope depth
            $"""({(if q.IsForall then "FORALL" else "EXISTS")} {text} : {expr inner t depth})""")
    | Form.Choose, _ -> Some(fun () -> choose scope t depth)
    | Form.Let, _ ->
        Some(fun () ->
            let name, bound = choices.Fresh "x", someType scope
            $"(LET {name} = {any bound} : {expr (bind [ name, bound ] scope) t depth})")
    | Form.IfThenElse, _ -> Some(fun () -> $"(IF {any TBool} THEN {any t} ELSE {any t})")
    | Form.Field, _ -> field scope t depth
    | Form.TupleItem, _ -> Some(fun () -> $"{any (TTuple [ t; someType scope ])}.1")
    | Form.MapAt, _ ->
        Some(fun () ->
            let keyType = someType scope
            let key = leaf scope keyType

            guarded scope ErrorKind.MissingKey t (any (TMap(keyType, t))) (fun m -> $"{key} IN DOMAIN({m})") (fun m ->
                $"{m}[{key}]"))
    | Form.SeqAt, _ ->
        Some(fun () ->
            let sequence = orEmpty scope "SEQ{}" (any (TSeq t))
            guarded scope ErrorKind.IndexOutOfRange t sequence (fun s -> $"LEN({s}) > 0") (fun s -> $"{s}[0]"))
    | Form.With, TRecord _ ->
        choices.TryPick(fieldsOf scope.Schema t)
        |> Option.map (fun (name, value) () -> $"({any t} WITH {{ {name} = {hinted scope value 0} }})")
    | Form.Tuple, TTuple items -> Some(fun () -> $"({list (List.map any items)})")
    | Form.SetLiteral, TSet item -> Some(fun () -> $"{{ {list (several scope item depth)} }}")
    | Form.SeqLiteral, TSeq item -> Some(fun () -> $"SEQ{{ {list (several scope item depth)} }}")
    | Form.MapLiteral, TMap(key, value) ->
        Some(fun () ->
            let count = if scope.Choices.Risks ErrorKind.DuplicateKey then 2 else 1
            $"""MAP{{ {list (List.init count (fun _ -> any key + ": " + any value))} }}""")
    | Form.MapComprehension, TMap(key, value) -> Some(fun () -> mapComprehension scope key value depth)
    | Form.SetComprehension, TSet item ->
        Some(fun () -> comprehension scope depth (generator scope depth) (fun s -> expr s item depth))
    | Form.FromKnown, TSet item ->
        Some(fun () -> comprehension scope 0 (look scope Position.Known depth noWish) (fun s -> expr s item depth))
    | Form.FromPublished, TSet item ->
        Some(fun () -> comprehension scope 0 (look scope Position.Published depth noWish) (fun s -> expr s item depth))
    | Form.Known, _ -> provided t.IsTBool (fun () -> $"({fst (look scope Position.Known depth noWish)})")
    | Form.Published, _ -> provided t.IsTBool (fun () -> $"({fst (look scope Position.Published depth noWish)})")
    // These are no values: see `auditors`, and `Properties.temporal`.
    | (Form.NoOne | Form.Anyone | Form.Always | Form.Eventually), _ -> None
    | (Form.RoleSet | Form.PrincipalAtom | Form.Record | Form.With | Form.Tuple | Form.SetLiteral | Form.SeqLiteral), _
    | (Form.MapLiteral | Form.MapComprehension | Form.SetComprehension | Form.FromKnown | Form.FromPublished), _ -> None

/// A condition that evaluates an expression of this form.
and condition (scope: Scope) (form: Form) : string =
    let schema = scope.Schema

    let types =
        schema.Scalars
        @ [ TBool; TInt; TString; colour; token ]
        @ [ for role in schema.Roles -> TRole role.Name ]
        @ [ for r in schema.Records @ scope.Functions @ scope.NodeFunctions -> r.Result ]
        @ List.map snd (paths scope)
        |> List.filter (canBuild scope)
        |> List.distinct
        |> List.collect (fun t -> [ t; TSet t; TSeq t; TOption t; TMap(t, TBool); TTuple [ t; TBool ] ])

    let direct =
        types
        |> List.choose (fun t -> produce scope t 0 form |> Option.map (fun write -> t, write))

    match scope.Choices.TryPick direct, form with
    | Some(TBool, write), _ -> write ()
    | Some(t, write), _ -> $"({write ()} == {expr scope t 0})"
    | None, Form.Issuer when scope.Issuer.IsNone -> inPattern scope Position.PatternWhere (fun s -> condition s form)
    | None, Form.Local ->
        let name = scope.Choices.Fresh "x"
        $"(LET {name} = {expr scope TBool 1} : {name})"
    | None, Form.NodeVariable when (nodeVariables scope).IsEmpty ->
        let text, inner = node scope
        $"(EXISTS {text} : {condition inner form})"
    | None, _ -> expr scope TBool 1

and private placeOf (scope: Scope) : Position =
    if scope.May Right.Global then
        Position.Published
    else
        Position.Known

and private inPattern (scope: Scope) (part: Position) (write: Scope -> string) : string =
    let wish = { noWish with Part = Some(part, write) }
    $"({fst (look scope (placeOf scope) 0 wish)})"

/// The condition that reaches a goal.
and reach (focus: Focus) (scope: Scope) : string =
    match focus.Construct, focus.Part with
    | Construct.Expression form, Some part -> inPattern scope part (fun s -> condition s form)
    | Construct.Expression form, None -> condition scope form
    | form, _ -> $"({fst (look scope (placeOf scope) 1 { noWish with Form = Some form })})"

/// An expression that evaluates the condition first.
and branching (scope: Scope) (t: Type) (test: string) : string =
    if t.IsTBool then
        test
    else
        $"(IF {test} THEN {leaf scope t} ELSE {leaf scope t})"

and private part (scope: Scope) (wish: Wish) (position: Position) (t: Type) (otherwise: unit -> string) : string =
    match wish.Part with
    | Some(wanted, write) when wanted = position ->
        if position.IsQuorumSize then
            $"(IF {write scope} THEN 1 ELSE 2)"
        else
            branching scope t (write scope)
    | _ -> otherwise ()

and private issuerForm (scope: Scope) (place: Position) (wish: Wish) : IssuerForm =
    let weighted = if scope.Schema.Has Feature.Weights then 3 else 0

    let quorums =
        [
            IssuerForm.AtLeast
            IssuerForm.BoundAtLeast
            IssuerForm.Exactly
            IssuerForm.Weighted
            IssuerForm.BoundWeighted
        ]
        |> List.filter (Construct.Issuer >> scope.Schema.Allows)

    match wish.Form, Option.map fst wish.Part with
    | Some(Construct.Issuer form), _ -> form
    | Some(Construct.Field(FieldForm.Multivalent | FieldForm.BindMap | FieldForm.SameMap)), _
    | _, Some Position.QuorumSize -> scope.Choices.Pick quorums
    | Some Construct.SeveralTypes, _ when scope.Choices.Chance 50 -> scope.Choices.Pick quorums
    | _, Some Position.IssuerSlot -> scope.Choices.Pick(IssuerForm.Principal :: IssuerForm.OneOf :: quorums)
    | _, Some _ when scope.Choices.Chance 70 -> IssuerForm.Any
    | _ ->
        scope.Choices.Weighted
            [
                4, IssuerForm.Any
                3, IssuerForm.Principal
                7, IssuerForm.OneOf
                3, IssuerForm.AtLeast
                1, IssuerForm.BoundAtLeast
                1, IssuerForm.Exactly
                (if place.IsCiting then 2 else 0), IssuerForm.All
                3 * weighted, IssuerForm.Weighted
                weighted, IssuerForm.BoundWeighted
            ]

/// The text of an issuer slot, the type of ISSUER, and the name that the slot binds.
and private issuerSlot (scope: Scope) (depth: int) (wish: Wish) (form: IssuerForm) : string * Type * Named list =
    let choices = scope.Choices

    let t =
        match scope.Issuer with
        | _ when
            (form.IsWeighted || form.IsBoundWeighted)
            && List.contains (stake, TMap(TRole "Alpha", TInt)) scope.Schema.Constants
            ->
            TRole "Alpha"
        | Some outer when choices.Chance 50 -> outer
        | _ -> if choices.Chance 85 then TRole "Alpha" else someRole scope

    let name = choices.Fresh "p"

    let slot (slotType: Type) : string =
        part scope wish Position.IssuerSlot slotType (fun () ->
            expr scope slotType (if choices.Chance 20 then depth else 0))

    let size () : string =
        part scope wish Position.QuorumSize TInt (fun () ->
            if scope.Choices.Risks ErrorKind.EmptyQuorum then
                $"({expr scope TInt depth} + 0)"
            elif (form.IsWeighted || form.IsBoundWeighted) && choices.Chance 80 then
                string (1 + choices.Below(max 1 (List.sumBy snd scope.Schema.Extras.Stakes)))
            else
                choices.Pick [ "1"; "LIMIT"; string (min 2 (roleOf scope.Schema "Alpha").Members.Length) ])

    match form with
    | IssuerForm.Any -> "_", TPrincipal, []
    | IssuerForm.Principal -> slot t, t, []
    | IssuerForm.OneOf -> $"{name} IN {slot (TSet t)} == 1", t, [ name, t ]
    | IssuerForm.AtLeast -> $"{slot (TSet t)} >= {size ()}", t, []
    | IssuerForm.BoundAtLeast -> $"{name} IN {slot (TSet t)} >= {size ()}", t, [ name, TSet t ]
    | IssuerForm.Exactly -> $"{name} IN {slot (TSet t)} == {size ()} + 0", t, [ name, TSet t ]
    | IssuerForm.All -> $"ALL {slot (TSet t)}", t, []
    | IssuerForm.Weighted -> $"{slot (TSet t)} >= {size ()} BY {stake}", t, []
    | IssuerForm.BoundWeighted -> $"{name} IN {slot (TSet t)} >= {size ()} BY {stake}", t, [ name, TSet t ]

/// The auditors of a pattern or a PUBLISH.
and auditors (scope: Scope) (form: AuditorForm) (depth: int) : string =
    match form with
    | AuditorForm.NoOne -> "NOONE"
    | AuditorForm.Anyone -> "ANYONE"
    | AuditorForm.Set when scope.Choices.Chance 10 -> $"(NOONE UNION {expr scope (TSet(someRole scope)) depth})"
    | AuditorForm.Set when scope.Choices.Chance 25 -> expr scope (someRole scope) depth
    | AuditorForm.Set -> expr scope (TSet(someRole scope)) depth

and private auditorSlot (scope: Scope) (depth: int) (wish: Wish) : string =
    let form =
        match wish.Form with
        | Some(Construct.Auditor form) -> form
        | _ when wish.Part.IsSome -> AuditorForm.NoOne
        | _ -> scope.Choices.Weighted [ 16, AuditorForm.NoOne; 3, AuditorForm.Set; 1, AuditorForm.Anyone ]

    part scope wish Position.AuditorSlot (TSet(TRole "Alpha")) (fun () -> auditors scope form depth)

and private fieldForm (scope: Scope) (wish: Wish) (isQuorum: bool) (t: Type) : FieldForm =
    let many = if isQuorum then 2 else 0

    match wish.Form, Option.map fst wish.Part with
    | Some(Construct.Field form), _ -> form
    | _, Some Position.FieldConstraint when canBuild scope t -> FieldForm.Equals
    | _, Some _ -> FieldForm.Univalent
    | _ ->
        scope.Choices.Weighted
            [
                (if canBuild scope t then 4 else 0), FieldForm.Equals
                6, FieldForm.Univalent
                many, FieldForm.Multivalent
                many, FieldForm.BindMap
                many, FieldForm.SameMap
            ]

/// A field's constraint, and the map that it binds.
and private fieldConstraint (scope: Scope) (depth: int) (wish: Wish) (issuer: Type) (name: string, t: Type) form =
    let bindMap () : string list * Named list =
        let map = scope.Choices.Fresh "m"
        [ $"{name} == *{map};" ], [ map, TMap(issuer, t) ]

    match form with
    | FieldForm.Equals ->
        [
            $"{name} == {part scope wish Position.FieldConstraint t (fun () -> hinted scope t depth)};"
        ],
        []
    | FieldForm.Univalent -> [], []
    | FieldForm.Multivalent -> [ $"{name} == *;" ], []
    | FieldForm.BindMap -> bindMap ()
    | FieldForm.SameMap ->
        match named (TMap(issuer, t)) (scope.Locals @ variables scope @ scope.Schema.Constants) with
        | bound :: _ -> [ $"{name} == *{bound};" ], []
        | [] -> bindMap ()

/// The program's `(A | B)`. Like a part of its first type, it has fields and cannot be built.
and private unionOf (scope: Scope) : Signature =
    let types = scope.Schema.Extras.Union

    let shared =
        types
        |> List.map (TRecord >> fieldsOf scope.Schema)
        |> List.reduce (fun a b -> a |> List.filter (fun field -> List.contains field b))

    {
        Name = $"""({String.concat " | " (if scope.Choices.Chance 50 then types else List.rev types)})"""
        Parameters = shared
        Result = TPart(types.Head, List.map fst shared)
    }

and private recordFor (scope: Scope) (place: Position) (wish: Wish) : Signature =
    let schema = scope.Schema

    let isUnion () : bool =
        schema.Has Feature.Unions
        && isLegal Construct.SeveralTypes place
        && Option.map fst wish.Part <> Some Position.WholeRecord
        && (wish.Form = Some Construct.SeveralTypes || scope.Choices.Chance 40)

    let fits (r: Signature) : bool =
        match wish.Form, Option.map fst wish.Part with
        | Some(Construct.Field FieldForm.SameMap), _ -> r = scope.Schema.Records.Head
        | Some(Construct.Field _), _
        | _, Some Position.FieldConstraint -> not r.Parameters.IsEmpty && canBuild scope r.Result
        | _, Some Position.WholeRecord -> canBuild scope r.Result
        | _ -> true

    let declared (name: string) : Signature =
        schema.Records |> List.find (fun r -> r.Name = name)

    match wish.Record with
    | Some name -> declared name
    | None when isUnion () -> unionOf scope
    | None when
        schema.Has Feature.Relays
        && wish.Form.IsNone
        && wish.Part.IsNone
        && scope.Choices.Chance 50
        ->
        declared (scope.Choices.Pick schema.Extras.Relayed)
    | None ->
        scope.Choices.TryPick(List.filter fits schema.Records)
        |> Option.defaultValue schema.Records.Head

/// A pattern, and the scope with its names.
and pattern (scope: Scope) (place: Position) (depth: int) (wish: Wish) : string * Scope =
    let choices = scope.Choices
    let r = recordFor scope place wish

    let types =
        if r.Result.IsTPart then
            scope.Schema.Extras.Union
        else
            [ r.Name ]

    let isRelayed =
        types
        |> List.exists (fun name -> List.contains name scope.Schema.Extras.Relayed)

    let form = issuerForm scope place wish
    let isQuorum = not (form.IsAny || form.IsPrincipal || form.IsOneOf)
    let binder = if choices.Chance 70 then [ choices.Fresh "r" ] else []
    let whole = [ for b in binder -> b, r.Result ]

    let slot, issuer, issuers =
        issuerSlot
            (if not isQuorum && choices.Chance 15 then
                 bind whole scope
             else
                 scope)
            depth
            wish
            form

    let fieldForms = r.Parameters |> List.map (snd >> fieldForm scope wish isQuorum)

    let agreed =
        List.zip r.Parameters fieldForms
        |> List.filter (fun (_, f) -> f.IsEquals || f.IsUnivalent)
        |> List.map (fst >> fst)

    let isWhole = agreed.Length = r.Parameters.Length

    let bound =
        [
            for b in binder -> b, (if isWhole then r.Result else TPart(types.Head, agreed))
        ]

    // Slots and fields may use the pattern's own names.
    let own =
        if form.IsOneOf || choices.Chance 15 then
            bind (issuers @ (if choices.Chance 15 then bound else [])) scope
        else
            scope

    let constraints, maps =
        List.map2 (fieldConstraint own depth wish issuer) r.Parameters fieldForms
        |> List.unzip

    let wants (position: Position) (percent: int) : bool =
        Option.map fst wish.Part = Some position || choices.Chance percent

    let equality =
        if not (isWhole && canBuild scope r.Result) then
            []
        elif place.IsRetire && form.IsBoundAtLeast && choices.Risks ErrorKind.Misplaced then
            [
                $"(IF {fst issuers.Head} == {{}} THEN {leaf scope r.Result} ELSE {leaf scope r.Result});"
            ]
        elif wants Position.WholeRecord (if binder.IsEmpty then 15 else 5) then
            [
                $"({part own wish Position.WholeRecord r.Result (fun () -> expr own r.Result depth)});"
            ]
        else
            []

    let filter =
        { bind (whole @ (if form.IsOneOf then issuers else [])) scope with
            Issuer = Some issuer
        }

    let where =
        if wants Position.PatternWhere (if depth > 0 || wish.Form.IsSome then 50 else 15) then
            [
                $"WHERE {part filter wish Position.PatternWhere TBool (fun () -> expr filter TBool depth)};"
            ]
        else
            []

    let verifier =
        if place.IsPublished && choices.Chance 30 then
            expr scope (someRole scope) 0
        elif place.IsPublished || wish.Part.IsSome || isRelayed || choices.Chance 45 then
            "_"
        else
            "ME"

    // A quorum's auditor slot may read its record, but not its issuers.
    let audited =
        if isQuorum then
            { own with
                Locals = List.except issuers own.Locals
            }
        else
            own

    let body =
        match List.concat constraints @ equality @ where with
        | [] -> ""
        | all -> " {{ " + String.concat " " all + " }}"

    let audience =
        if isRelayed && (place.IsTrigger || wish.Record.IsSome) then
            choices.Weighted [ 9, audienceOf scope.Schema; 1, "ANYONE" ]
        else
            auditorSlot audited 0 wish

    $"""[{slot}, {verifier}, {audience}] {String.concat " " (r.Name :: binder)}{body}""",
    bind (issuers @ bound @ List.concat maps) scope

let private isDue (scope: Scope) (focus: Focus) : bool =
    List.contains focus.Position scope.Within && not focus.Construct.IsStatement

/// The outermost expression of a position. It reaches a goal that is pending there.
let root (scope: Scope) (t: Type) (depth: int) : string =
    match scope.Choices.Take(isDue scope) with
    | Some focus -> branching scope t (reach focus scope)
    | None -> hinted scope t depth

/// The same for a pattern.
let rootPattern (scope: Scope) (depth: int) : string * Scope =
    let place = scope.Within.Head

    let wish =
        match scope.Choices.Take(isDue scope) with
        | None -> noWish
        | Some focus when focus.Position = place && not focus.Construct.IsExpression ->
            { noWish with
                Form = Some focus.Construct
            }
        | Some({ Part = Some wanted } as focus) ->
            { noWish with
                Part = Some(wanted, reach { focus with Part = None })
            }
        | Some focus ->
            { noWish with
                Part = Some(scope.Choices.Pick(List.except [ Position.QuorumSize ] patternParts), reach focus)
            }

    let text, inner = pattern scope place depth wish

    text,
    { inner with
        Within = scope.Within.Tail
    }
