/// Derives from a guard a necessary condition on its quorum, in the forms with which the runtime prunes its search.
module internal Mommie.Core.CSharp.Running.QuorumRules

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Model.Build
open Mommie.Core.Semantics
open Mommie.Core.CSharp
open Mommie.Core.CSharp.Running.QuorumExprs
open Mommie.Core.CSharp.Running.QuorumSplits

/// Each case but the first is a method of the runtime's `QuorumRules`.
[<RequireQualifiedAccess>]
type Rule =
    /// a condition that is not understood, and so admits every quorum
    | Opaque
    | All of Rule list
    | Any of Rule list
    | Given of Expr
    | Unfired of Expr list
    | Members of Quantifier * PerMember
    | Values of Quantifier * PerMember * Binder * Rule
    | Items of Quantifier * Generator * Rule
    | Counted of filter: PerMember * item: PerMember * Binder * Rule
    | AtLeast of int64 * QuorumSums.Term list

let rec hasOpaque (rule: Rule) : bool =
    match rule with
    | Rule.Opaque -> true
    | Rule.All rules
    | Rule.Any rules -> List.exists hasOpaque rules
    | Rule.Values(_, _, _, inner)
    | Rule.Items(_, _, inner)
    | Rule.Counted(_, _, _, inner) -> hasOpaque inner
    | Rule.Given _
    | Rule.Unfired _
    | Rule.Members _
    | Rule.AtLeast _ -> false

let private all (rules: Rule list) : Rule =
    let parts (rule: Rule) : Rule list =
        match rule with
        | Rule.All inner -> inner
        | Rule.Given { Node = BoolLiteral true }
        | Rule.Members(_, { Value = { Node = BoolLiteral true } }) -> []
        | other -> [ other ]

    match List.collect parts rules with
    | [ one ] -> one
    | several -> Rule.All several

let private any (rules: Rule list) : Rule =
    if List.contains Rule.Opaque rules then
        Rule.Opaque
    else
        Rule.Any rules

/// A condition with its outermost negation moved inwards; None if it has nowhere to go.
let private denied (e: Expr) : Expr option =
    let compared (op: BinaryOp) (a: Expr) (b: Expr) : Expr option = Some(test op a b)

    match e.Node with
    | Unary(UnaryOp.Not, a) -> Some a
    | Binary(BinaryOp.And, a, b) -> compared BinaryOp.Or (negation a) (negation b)
    | Binary(BinaryOp.Or, a, b) -> compared BinaryOp.And (negation a) (negation b)
    | Binary(BinaryOp.Implies, a, b) -> compared BinaryOp.And a (negation b)
    | Binary(BinaryOp.Equal, a, b) -> compared BinaryOp.NotEqual a b
    | Binary(BinaryOp.NotEqual, a, b) -> compared BinaryOp.Equal a b
    | Binary(BinaryOp.Less, a, b) -> compared BinaryOp.GreaterEqual a b
    | Binary(BinaryOp.LessEqual, a, b) -> compared BinaryOp.Greater a b
    | Binary(BinaryOp.Greater, a, b) -> compared BinaryOp.LessEqual a b
    | Binary(BinaryOp.GreaterEqual, a, b) -> compared BinaryOp.Less a b
    | Quantified(q, generators, body) ->
        let dual =
            if q = Quantifier.Forall then
                Quantifier.Exists
            else
                Quantifier.Forall

        Some(make TBool (Quantified(dual, generators, negation body)))
    | _ -> None

let private mirrored (op: BinaryOp) : BinaryOp =
    match op with
    | BinaryOp.Less -> BinaryOp.Greater
    | BinaryOp.LessEqual -> BinaryOp.GreaterEqual
    | BinaryOp.Greater -> BinaryOp.Less
    | BinaryOp.GreaterEqual -> BinaryOp.LessEqual
    | symmetric -> symmetric

let private linear (s: Scope) (op: BinaryOp) (a: Expr) (b: Expr) : Rule option =
    let compare (left: QuorumSums.Term list) (right: QuorumSums.Term list) : Rule =
        let above (least: int64) : Rule =
            Rule.AtLeast(least, left @ QuorumSums.negated right)

        let below (least: int64) : Rule =
            Rule.AtLeast(least, right @ QuorumSums.negated left)

        match op with
        | BinaryOp.Greater -> above 1L
        | BinaryOp.GreaterEqual -> above 0L
        | BinaryOp.Less -> below 1L
        | BinaryOp.LessEqual -> below 0L
        | BinaryOp.Equal -> Rule.All [ above 0L; below 0L ]
        | _ -> Rule.Any [ above 1L; below 1L ]

    Option.map2 compare (QuorumSums.termsOf s a) (QuorumSums.termsOf s b)

/// A relation between sets or truth values, in terms of quantifiers and connectives.
let private unfolded (s: Scope) (e: Expr) : Expr option =
    let over (q: Quantifier) (set: Expr) (body: Expr -> Expr) : Expr option =
        let x = fresh s "item" (itemType set.Type)
        Some(quantify q x set (body (local x)))

    let subset (a: Expr) (b: Expr) : Expr = test BinaryOp.SubsetEq a b

    match e.Node with
    | Binary(BinaryOp.In, item, set) when set.Type.IsTSet && not (depends s item) ->
        over Quantifier.Exists set (fun x -> test BinaryOp.Equal x item)
    | Binary(BinaryOp.SubsetEq, { Node = SetLiteral [] }, _) -> Some(truth true)
    | Binary(BinaryOp.SubsetEq, a, { Node = SetLiteral [] }) -> over Quantifier.Forall a (fun _ -> truth false)
    | Binary(BinaryOp.SubsetEq, a, b) -> over Quantifier.Forall a (fun x -> test BinaryOp.In x b)
    | Binary(BinaryOp.Equal, a, b) when a.Type.IsTSet && b.Type.IsTSet ->
        Some(test BinaryOp.And (subset a b) (subset b a))
    | Binary(BinaryOp.Equal, a, b) when a.Type = TBool && b.Type = TBool ->
        Some(test BinaryOp.Or (test BinaryOp.And a b) (test BinaryOp.And (negation a) (negation b)))
    | _ -> None

/// What a condition reads of a member: its issuer, and the longest paths of fields into its record.
let rec private reads (s: Scope) (issuer: Binder) (e: Expr) : Expr list =
    let rec isPath (e: Expr) : bool =
        match e.Node with
        | Local name -> name = issuer.Name
        | MapAt(map, key) -> isMap s map && key.Node = Local issuer.Name
        | Field(inner, _, _) -> isPath inner
        | _ -> false

    if isPath e then
        [ e ]
    else
        List.collect (reads s issuer) (Walk.children e)

/// A condition on a member as one on a value: the tuple of what it reads. Members with equal values then make one case.
let private abstracted (s: Scope) (issuer: Binder) (body: Expr) : Expr * Binder * Expr =
    let rec shape (e: Expr) : string =
        match e.Node with
        | Local name -> name
        | Field(inner, field, _) -> $"{shape inner}.{field}"
        | _ -> Walk.children e |> List.map shape |> String.concat " "

    let found = reads s issuer body
    let parts = found |> List.distinctBy shape

    let value =
        match parts with
        | [] -> truth true
        | [ one ] -> one
        | several -> make (TTuple(several |> List.map _.Type)) (Tuple several)

    let x = fresh s "value" value.Type

    let read (part: Expr) : Expr option =
        if not (List.contains part found) then
            None
        elif parts.Length = 1 then
            Some(local x)
        else
            let place = parts |> List.findIndex (fun p -> shape p = shape part)
            Some(make part.Type (TupleItem(local x, place + 1)))

    value, x, Rewrite.expr (Rewrite.replacing read) body

/// A comprehension is undefined if its item is for one member, even if another member is the witness.
let private definedness (s: Scope) (set: Expr) : Rule =
    match viewOf s set |> Option.bind (perMemberView s) with
    | Some(filter, item) when not (Totality.total filter.Value && Totality.total item.Value) ->
        let evaluated =
            make TBool (Let(fresh s "item" item.Value.Type, item.Value, truth true))

        Rule.Members(
            Quantifier.Forall,
            { filter with
                Value = test BinaryOp.Implies filter.Value evaluated
            }
        )
    | _ -> Rule.All []

/// A rule that holds for every quorum for which a condition is defined and true.
let rec derive (s: Scope) (e: Expr) : Rule =
    match e, e.Node with
    | _ when not (mayRewrite s e) -> Rule.Opaque
    | _ when not (depends s e) -> Rule.Given e
    | Unfired values, _ when not (List.exists (depends s) values) -> Rule.Unfired values
    | _, Binary(BinaryOp.And, a, b) -> all [ derive s a; derive s b ]
    | _, Binary(BinaryOp.Or, a, b) -> any [ derive s a; derive s b ]
    | _, Binary(BinaryOp.Implies, a, b) -> any [ derive s (negation a); derive s b ]
    | _, Unary(UnaryOp.Not, a) ->
        denied a
        |> Option.orElseWith (fun () -> unfolded s a |> Option.map negation)
        |> orSplit s e
    | _, Quantified(q, [ g ], body) -> ofQuantifier s e q g body
    | _, Quantified(q, g :: rest, body) ->
        derive s (quantify q g.Binder g.Source (make TBool (Quantified(q, rest, body))))
    | _,
      Binary((BinaryOp.Equal | BinaryOp.NotEqual | BinaryOp.Less | BinaryOp.LessEqual | BinaryOp.Greater | BinaryOp.GreaterEqual) as op,
             a,
             b) when a.Type = TInt && b.Type = TInt -> ofComparison s e op a b
    | _, Binary(BinaryOp.NotEqual, a, b) -> unfolded s (test BinaryOp.Equal a b) |> Option.map negation |> orSplit s e
    | _ -> unfolded s e |> orSplit s e

and private orSplit (s: Scope) (e: Expr) (rewritten: Expr option) : Rule =
    match rewritten with
    | Some simpler -> derive s simpler
    | None ->
        strictParts s e
        |> List.filter (depends s)
        |> List.tryPick (split s e)
        |> Option.defaultValue Rule.Opaque

and private split (s: Scope) (e: Expr) (part: Expr) : Rule option =
    match part.Node with
    | BuiltinCall(Builtin.Count, [ counted ]) ->
        viewOf s (if isMap s counted then domainOf counted else counted)
        |> Option.bind (perMemberView s)
        |> Option.map (fun (filter, item) ->
            let n = fresh s "count" TInt
            Rule.Counted(filter, item, n, derive s (replace part (local n) e)))
    | _ -> casesOf s e part |> Option.map (derive s)

and private ofComparison (s: Scope) (e: Expr) (op: BinaryOp) (a: Expr) (b: Expr) : Rule =
    let extreme (side: Expr) (op: BinaryOp) (bound: Expr) : Expr option =
        match side.Node with
        | BuiltinCall((Builtin.Max | Builtin.Min) as which, [ set ]) when not (depends s bound) ->
            ofExtreme s which set op bound
        | _ -> None

    linear s op a b
    |> Option.defaultWith (fun () ->
        extreme a op b
        |> Option.orElseWith (fun () -> extreme b (mirrored op) a)
        |> orSplit s e)

and private ofQuantifier (s: Scope) (e: Expr) (q: Quantifier) (g: Generator) (original: Expr) : Rule =
    let x = fresh s g.Binder.Name g.Binder.Type
    let body = substitute s [ g.Binder, local x ] original

    let restriction =
        match q, body.Node with
        | Quantifier.Forall, Binary(BinaryOp.Implies, condition, rest) ->
            membership s x [ condition ]
            |> Option.map (fun (quorum, others) -> quorum, others, rest)
        | _ -> None

    match restriction with
    | _ when Environment.hasBottom x.Type -> Rule.Opaque
    | _ when isQuorum s g.Source -> ofMembers s q x body
    | _ when depends s g.Source ->
        let defined =
            if q = Quantifier.Exists then
                definedness s g.Source
            else
                Rule.All []

        all [ defined; overParts s q x g.Source body |> orSplit s e ]
    // Item by item, each would double the cases: it is in the quorum, or it is not.
    | Some(quorum, others, rest) ->
        let condition = conjunction (test BinaryOp.In (local x) g.Source :: others)
        derive s (quantify q x quorum (restrict q condition rest))
    | None -> Rule.Items(q, { g with Binder = x }, derive s body)

and private ofMembers (s: Scope) (q: Quantifier) (issuer: Binder) (body: Expr) : Rule =
    match perMember s issuer body with
    | Some condition -> Rule.Members(q, condition)
    | None ->
        let value, x, inner = abstracted s issuer body

        match perMember s issuer value with
        | Some value -> Rule.Values(q, value, x, derive s inner)
        | None -> Rule.Opaque
