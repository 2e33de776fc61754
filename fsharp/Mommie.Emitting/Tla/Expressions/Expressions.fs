/// Expressions of the language as TLA+ expressions.
module Mommie.Core.Tla.Expressions

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Tla.Tree
open Mommie.Core.Tla.Names
open Mommie.Core.Tla.Scope
open Mommie.Core.Tla.Sources
open Mommie.Core.Tla.Builtins

type private MExpr = Mommie.Core.Model.Tree.Expr

/// The prefix that marks an OLD, until `StepFormulas` has primed what is outside it.
[<Literal>]
let internal Old = "OLD"

/// The variable that every restart increments, unless no node restarts.
let internal restartCounter (em: Emission) : Expr option =
    if List.contains RunBudget.Restarts (Plan.countedBudgets em.Plan) then
        Some(Name(stateName em (Mommie.Core.Syntax.RunBudgets.row RunBudget.Restarts).Counter))
    else
        None

/// Every expression of the language.
let rec expr (s: Scope) (e: MExpr) : Expr =
    let sub = expr s
    let em = s.Emission
    let mayFail = Evaluated.mayFail em.Program

    let strictly (args: MExpr list) : (Expr list -> Expr) -> Expr =
        Strictness.call em e (List.map sub args)

    match e.Node with
    | IntLiteral n -> Int n
    | StringLiteral text -> String text
    | BoolLiteral b -> Bool b
    | Nil -> Tuple []
    | EnumMember(_, label) when e.Type.IsTSum -> Tagged.make e.Type label []
    | EnumMember(_, name) -> String name
    | Me -> s.Self
    | Issuer -> s.Issuer |> Option.defaultValue (Name "ISSUER")
    | NoOneSet -> Set []
    | AnyoneSet -> Set [ Name "ANYONE" ]
    | RoleSet role -> roleSet em role
    | Constant name -> Name(em.Names.Global(Key.constant name, name))
    | PrincipalAtom name
    | OpaqueAtom(_, name) -> Name(em.Names.Value(Key.atom name, name))
    | ExprNode.Local name -> local s name
    | Variable name -> variable s name
    | NodeVariable(p, role, name) -> nodeVariable s role name (sub p)
    | CallFunction(name, args) ->
        let operator = em.Names.Global(Key.func name, name)
        strictly args (fun values -> Apply(operator, values))
    | CallNodeFunction(role, name, args) -> strictly args (callNodeFunction s role name)
    | CallPure(name, args) ->
        let operator = em.Names.Global(Key.externName name, name)

        if em.Plan.Answers[name].IsDefined then
            strictly args (fun values -> Apply(operator, values))
        else
            Apply(operator, List.map sub args)
    | CallReads(name, args) ->
        let args = List.map sub args

        match em.Plan.Answers[name] with
        | Plan.Answer.Defined _ ->
            Strictness.call em e args (fun values -> Apply(em.Names.Global(Key.externName name, name), values))
        | Plan.Answer.Reads
        | Plan.Answer.Restores
        | Plan.Answer.Interpreted
        | Plan.Answer.Choice -> Apply(em.Names.Global(Key.externName name, name), s.History :: args)
    | MakeRecord(name, values) -> makeRecord em.Program name (List.map sub values)
    // Without faults, these ignore a single principal.
    | BuiltinCall((Builtin.Honest | Builtin.Correct) as builtin, args) when e.Type = TBool && not em.Plan.Byzantine ->
        strictly args (builtinCall em builtin e.Type args)
    | BuiltinCall(Builtin.Universe, _) ->
        Universes.ofType em Universes.Inputs [] (List.head (Digests.components (fun _ -> []) e.Type))
    | BuiltinCall(Builtin.Old, [ read ]) -> Prefix(Old, sub read)
    | BuiltinCall(Builtin.Restarting, _) ->
        restartCounter em
        |> Option.fold (fun _ restarts -> Infix(">", Prime restarts, restarts)) (Bool false)
    | BuiltinCall(builtin, args) -> builtinCall em builtin e.Type args (List.map sub args)
    | Unary(UnaryOp.Not, a) -> negate (sub a)
    | Unary(UnaryOp.Negate, a) ->
        match a.Node with
        | IntLiteral n -> Int(-n)
        | _ -> Prefix("-", sub a)
    | Binary(BinaryOp.Equal,
             subject,
             {
                 Node = EnumMember(_, label)
                 Type = TSum _
             }) -> Tagged.isCase label (sub subject)
    | Binary(operator, a, b) -> binary em operator (sub a) b (sub b)
    | Quantified(quantifier, generators, body) -> quantified s quantifier generators body
    | ExprNode.Choose(g, body) ->
        Apply(
            em.Demand("the only", "TheOnly"),
            [
                Filter(bound (bindName s g.Binder) (sub g.Source), sub body) |> simplerFilter
            ]
        )
    // The fields of an arm share one LET.
    | ExprNode.Let(b,
                   ({
                        Node = BuiltinCall(Builtin.CaseField _, _)
                    } as value),
                   body) when not (mayFail value) ->
        let named = define (bindName s b) [] (sub value)

        match sub body with
        | Let(others, inner) -> Let(named :: others, inner)
        | inner -> Let([ named ], inner)
    | ExprNode.Let(b, value, body) ->
        let name = bindName s b
        let isForced = mayFail value && not (Strictness.reads em.Program b.Name body)
        Let([ define name [] (sub value) ], Strictness.after em (if isForced then [ Name name ] else []) (sub body))
    | IfThenElse(c, a, b) -> If(sub c, sub a, sub b)
    | Always a -> Prefix("[]", sub a)
    | Eventually a -> Prefix("<>", sub a)
    | LeadsTo(a, b) -> Infix("~>", sub a, sub b)
    | ExprNode.Field(r, name, _) ->
        match r.Node, sub r with
        // A lie under construction is a record of names, of which only some are bound yet.
        | ExprNode.Local _, Record fields when List.forall (snd >> isAtomic) fields ->
            fields |> List.find (fun (f, _) -> f = field name) |> snd
        | _, record -> Field(record, field name)
    | TupleItem(t, n) -> At(sub t, Int(int64 n))
    | MapAt(m, k) -> At(sub m, sub k)
    | SeqAt(sequence, i) -> At(sub sequence, plusOne i (sub i))
    | With(r, changes) -> Except(sub r, changes |> List.map (fun (f, _, v) -> PathField(field f), sub v))
    | ExprNode.Tuple items -> Tuple(List.map sub items)
    | SetLiteral items -> Set(List.map sub items)
    | SetComprehension(head, qualifiers) ->
        match setOfClauses (sub head) (qualifierClauses s qualifiers) with
        // TLC filters lies and subsets only for the members that it is asked about.
        | Filter(b, _) as filter when not (Failures.patternsOf e).IsEmpty && mayFail e ->
            Image(Name b.Name, [ bound b.Name filter ])
        | set -> set
    | SeqLiteral items -> Tuple(List.map sub items)
    | MapLiteral [] -> Tuple []
    | MapLiteral entries ->
        if (Failures.ofNode e).IsEmpty then
            entries
            |> List.map (fun (k, v) -> Infix(":>", sub k, sub v))
            |> List.reduce (fun a b -> Infix("@@", a, b))
        else
            // Two values for one key are an error, not one of the two.
            Apply(em.Demand("map of", "MapOf"), [ Set(entries |> List.map (fun (k, v) -> Tuple [ sub k; sub v ])) ])
    | MapComprehension(key, value, qualifiers) ->
        let clauses = qualifierClauses s qualifiers

        match sub key, clauses with
        | Name k, Bind(first, _) :: rest when
            first = k
            && rest
               |> List.forall (fun c ->
                   match c with
                   | Guard _ -> true
                   | Bind _
                   | Define _ -> false)
            ->
            let map = Function([ bound k (setOfClauses (Name k) clauses) ], sub value)
            if mayFail value then Strictness.eager map else map
        | k, _ -> Apply(em.Demand("map of", "MapOf"), [ setOfClauses (Tuple [ k; sub value ]) clauses ])
    | Known p -> existsClauses (matchPattern s (plainly (knownSource s p)) p).Clauses
    | Published p -> existsClauses (matchPattern s (plainly Facts) p).Clauses

/// `{x \in S : TRUE}` is S.
/// What KNOWN reads: what is held of tracked record types, what is available of the others.
and private knownSource (s: Scope) (p: Pattern) =
    match Map.tryFind p.Record s.Held with
    | Some held -> Holding held
    | None -> Available

and private quantified (s: Scope) quantifier (generators: Generator list) body : Expr =
    let mayFail = Evaluated.mayFail s.Emission.Program
    let isOrdered = Ordering.matters s generators body

    let clauses () : Clause list =
        generators
        |> List.collect (fun g ->
            if isOrdered then
                Ordering.bind s g.Binder (expr s g.Source)
            else
                [ Bind(bindName s g.Binder, expr s g.Source) ])

    match quantifier with
    | Quantifier.Exists -> existsClauses (clauses () @ [ Guard(expr s body) ])
    | Quantifier.Forall when isOrdered -> negate (existsClauses (clauses () @ [ Guard(negate (expr s body)) ]))
    | Quantifier.Forall ->
        // Bounds in one list where none of them needs an earlier one, or may fail although an earlier one is empty.
        let rec nest (generators: Generator list) =
            match generators with
            | [] -> expr s body
            | g :: rest ->
                let name = bindName s g.Binder
                let set = expr s g.Source

                match nest rest with
                | Forall(bounds, inner) when
                    not rest.IsEmpty
                    && not (mayFail rest.Head.Source)
                    && not (bounds |> List.exists (fun (b: Bound) -> uses name b.Set))
                    ->
                    Forall(bound name set :: bounds, inner)
                | inner -> Forall([ bound name set ], inner)

        nest generators

/// The qualifiers of a comprehension as clauses.
and private qualifierClauses (s: Scope) (qualifiers: Qualifier list) : Clause list =
    qualifiers
    |> List.collect (fun q ->
        match q with
        | Generate g -> [ Bind(bindName s g.Binder, expr s g.Source) ]
        | Condition e -> [ Guard(expr s e) ]
        | FromKnown p -> (matchPattern s (plainly (knownSource s p)) p).Clauses
        | FromPublished p -> (matchPattern s (plainly Facts) p).Clauses)

/// A FUNCTION of the node. It reads the variables as they are here: an operator over the state's variables where nothing it reads has been
/// assigned, otherwise its body in place.
and private callNodeFunction (s: Scope) role name (args: Expr list) : Expr =
    let em = s.Emission
    let f = nodeFunction em role name
    let reads = Reads.atNode (Plan.nodeOf em.Plan role).Node [ f.Body ]
    let dirty = Reads.variables reads |> Set.exists (fun v -> s.Assigned.ContainsKey v)

    // The FUNCTION's operator hears every Byzantine node.
    let hears: bool =
        s.Heard.IsSome && Reads.known reads |> Set.exists (s.Held.ContainsKey >> not)

    if
        not (dirty || hears)
        && not (Set.exists (fun (read: Reads.Source) -> read.IsHistory) reads && s.Called)
    then
        let held = trackedIn em role reads |> List.choose (fun r -> Map.tryFind r s.Held)
        Apply(em.Names.Global(Key.nodeFunction role name, name), s.Self :: held @ args)
    else
        let bindings =
            List.map2 (fun (p: Binder) a -> p.Name, em.Names.Fresh(legal p.Name), a) f.Parameters args

        let inner =
            { s with
                Locals =
                    bindings
                    |> List.fold (fun m (p, name, a) -> Map.add p (if isAtomic a then a else Name name) m) s.Locals
            }

        let definitions =
            bindings
            |> List.choose (fun (_, name, a) -> if isAtomic a then None else Some(define name [] a))

        // The caller may have bound the same names, and TLA+ allows no shadowing.
        let apart (local: string) : string =
            if f.Parameters |> List.exists (fun p -> p.Name = local) then
                local
            else
                $"{local}_{name}"

        let body = expr inner (Rename.expr apart f.Body)
        if definitions.IsEmpty then body else Let(definitions, body)

/// A pattern: clauses that hold exactly when it matches and bind what it binds.
and matchPattern (s: Scope) (m: Matching) (p: Pattern) : Matched = Patterns.matchPattern expr s m p
