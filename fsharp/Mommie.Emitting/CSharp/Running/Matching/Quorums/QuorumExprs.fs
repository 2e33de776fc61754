/// Expressions over the names that a quorum chooses: how they depend on them, and which of their sets range over its members.
module internal Mommie.Core.CSharp.Running.QuorumExprs

open System.Collections.Generic
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Model.Build
open Mommie.Core.CSharp

/// The quorum under analysis.
type Scope =
    {
        Program: Program
        Node: Node
        /// the name of its issuer set
        Issuers: string option
        /// its maps from issuers to fields
        Maps: Binder list
        /// the names of this quorum and of later ones
        Chosen: Set<string>
        /// the names in use
        Used: HashSet<string>
        /// the rewriting steps that remain, since inlining can be exponential
        Fuel: int ref
    }

let conjunction (es: Expr list) : Expr =
    if es.IsEmpty then
        truth true
    else
        List.reduce (test BinaryOp.And) es

let quantify (q: Quantifier) (b: Binder) (source: Expr) (body: Expr) : Expr =
    make TBool (Quantified(q, [ { Binder = b; Source = source } ], body))

/// The body of a quantifier that ranges only over the values that satisfy a condition.
let restrict (q: Quantifier) (condition: Expr) (body: Expr) : Expr =
    test
        (if q = Quantifier.Forall then
             BinaryOp.Implies
         else
             BinaryOp.And)
        condition
        body

/// The name of the call that stands for "has not fired". The condition is rewritten together with the guard, so it has to be an
/// `Expr`. No program has an EXTERN with the empty name.
[<Literal>]
let private UnfiredName: string = ""

/// The condition that the instance with these values has not fired.
let unfired (values: Expr list) : Expr =
    make TBool (CallPure(UnfiredName, values))

let (|Unfired|_|) (e: Expr) : Expr list option =
    match e.Node with
    | CallPure(UnfiredName, values) -> Some values
    | _ -> None

/// Whether an expression has no value before the quorum is chosen.
let depends (s: Scope) (e: Expr) : bool =
    e
    |> Walk.exists (fun part ->
        match part, part.Node with
        | Unfired _, _ -> true
        | _, Local name -> s.Chosen.Contains name
        | _ -> false)

let mentions (b: Binder) (e: Expr) : bool = (Walk.localNames e).Contains b.Name

let private freshName (s: Scope) (name: string) : string =
    let stem = name.Split('_')[0]
    Seq.initInfinite (fun i -> $"{stem}_{i + 1}") |> Seq.find s.Used.Add

let fresh (s: Scope) (name: string) (typ: Type) : Binder = named (freshName s name) typ

let replace (part: Expr) (by: Expr) (e: Expr) : Expr =
    Rewrite.expr (Rewrite.replacing (fun each -> if each = part then Some by else None)) e

/// New names for all that an expression binds.
let private apart (s: Scope) (e: Expr) : string -> string =
    let names =
        Map
            [
                for name in Walk.boundNames (fun v -> Walk.expr v e) -> name, freshName s name
            ]

    fun name -> defaultArg (names.TryFind name) name

/// Gives new names to all that an expression binds, so that it can be moved into any scope.
let freshen (s: Scope) (e: Expr) : Expr = Rename.expr (apart s e) e

let substitute (s: Scope) (values: (Binder * Expr) list) (e: Expr) : Expr =
    let byName =
        values |> List.map (fun (b, value) -> b.Name, freshen s value) |> Map.ofList

    e
    |> Rewrite.expr (
        Rewrite.replacing (fun part ->
            match part.Node with
            | Local name -> byName.TryFind name
            | _ -> None)
    )

let private maxSize = 2000

/// Takes the fuel for one rewriting of an expression. False if there is none, or the expression is too large.
let mayRewrite (s: Scope) (e: Expr) : bool =
    s.Fuel.Value <- s.Fuel.Value - 1
    s.Fuel.Value >= 0 && Walk.all e |> Seq.truncate maxSize |> Seq.length < maxSize

/// The value of a LET or a call, with its names replaced. An empty literal takes its C# type from its place, and cannot be moved.
let inlined (s: Scope) (e: Expr) : Expr option =
    let isMovable: Expr list -> bool =
        List.exists (_.Type >> Environment.hasBottom) >> not

    let opened (arguments: Expr list) (f: Function) : Expr option =
        let rename = apart s f.Body

        if not arguments.IsEmpty && isMovable (f.Body :: arguments) then
            Some(snd (Inline.call rename (fun _ _ -> Inline.Passing.ByCopy) f (List.map (freshen s) arguments)))
        else
            None

    match e.Node with
    | Let(b, value, body) when isMovable [ value; body ] -> Some(substitute s [ b, value ] body)
    | CallFunction(name, arguments) -> s.Program.TryFindFunction name |> Option.bind (opened arguments)
    | CallNodeFunction(_, name, arguments) -> s.Node.TryFindFunction name |> Option.bind (opened arguments)
    | _ -> None

let isMap (s: Scope) (e: Expr) : bool =
    s.Maps |> List.exists (fun m -> e.Node = Local m.Name)

/// Whether a set is the quorum's issuers, which are never empty.
let isQuorum (s: Scope) (e: Expr) : bool =
    match e.Node with
    | Local name -> s.Issuers = Some name
    | BuiltinCall(Builtin.Domain, [ m ]) -> isMap s m
    | _ -> false

/// The quorum's issuers, as the domain of one of its maps.
let domainOf (map: Expr) : Expr =
    make (TSet TPrincipal) (BuiltinCall(Builtin.Domain, [ map ]))

/// The name that stands for `map[issuer]` in an expression about one member.
let entryName (map: string) (issuer: Binder) : string = $"{map}[{issuer.Name}]"

/// An expression that reads nothing of the quorum but one member's issuer and record.
type PerMember = { Issuer: Binder; Value: Expr }

let perMember (s: Scope) (issuer: Binder) (e: Expr) : PerMember option =
    let isIssuer (key: Expr) : bool = key.Node = Local issuer.Name

    let rec simplified (e: Expr) : Expr = Rewrite.expr (Rewrite.replacing own) e

    and own (part: Expr) : Expr option =
        match part.Node with
        | MapAt({ Node = Local name } as map, key) when isMap s map && isIssuer key ->
            Some(make part.Type (Local(entryName name issuer)))
        | Binary(BinaryOp.In, key, set) when isQuorum s set && isIssuer key -> Some(truth true)
        | CallFunction(_, arguments)
        | CallNodeFunction(_, _, arguments) when List.exists (isMap s) arguments && mayRewrite s part ->
            inlined s part |> Option.map simplified
        | _ -> None

    let value = simplified e

    if depends s value then
        None
    else
        Some { Issuer = issuer; Value = value }

/// The set `{ Item | Member IN quorum, Filters }`.
type View =
    {
        Member: Binder
        Filters: Expr list
        Item: Expr
    }

/// Splits `x IN quorum && rest` into the quorum and the rest.
let membership (s: Scope) (x: Binder) (conditions: Expr list) : (Expr * Expr list) option =
    match List.collect Walk.conjuncts conditions with
    | {
          Node = Binary(BinaryOp.In, item, set)
      } :: rest when item.Node = Local x.Name && isQuorum s set -> Some(set, rest)
    | _ -> None

let private conditionsOf (qualifiers: Qualifier list) : Expr list option =
    let conditions =
        qualifiers
        |> List.choose (function
            | Qualifier.Condition c -> Some c
            | _ -> None)

    if conditions.Length = qualifiers.Length then
        Some conditions
    else
        None

let rec viewOf (s: Scope) (set: Expr) : View option =
    let filter (condition: Expr -> Expr) (v: View) : View =
        { v with
            Filters = v.Filters @ [ condition (freshen s v.Item) ]
        }

    let isIn (other: Expr) (item: Expr) : Expr = test BinaryOp.In item other

    match set.Node with
    | _ when isQuorum s set ->
        let issuer = fresh s "issuer" TPrincipal

        Some
            {
                Member = issuer
                Filters = []
                Item = local issuer
            }
    | _ when Environment.hasBottom set.Type -> None
    | SetComprehension(item, Generate g :: rest) -> conditionsOf rest |> Option.bind (comprehension s item g)
    | Binary(BinaryOp.Intersect, a, b) when depends s a -> viewOf s a |> Option.map (filter (isIn b))
    | Binary(BinaryOp.Intersect, a, b) -> viewOf s b |> Option.map (filter (isIn a))
    | Binary(BinaryOp.Minus, a, b) -> viewOf s a |> Option.map (filter (isIn b >> negation))
    | _ -> None

and private comprehension (s: Scope) (item: Expr) (g: Generator) (conditions: Expr list) : View option =
    let source, conditions =
        match membership s g.Binder conditions with
        | Some(quorum, rest) when not (depends s g.Source) -> quorum, test BinaryOp.In (local g.Binder) g.Source :: rest
        | _ -> g.Source, conditions

    viewOf s source
    |> Option.map (fun v ->
        let bound = substitute s [ g.Binder, v.Item ]

        { v with
            Filters = v.Filters @ List.map bound conditions
            Item = bound item
        })

/// A view's filter and item, if they read no other member.
let perMemberView (s: Scope) (v: View) : (PerMember * PerMember) option =
    Option.map2 (fun a b -> a, b) (perMember s v.Member (conjunction v.Filters)) (perMember s v.Member v.Item)
