/// Every PUBLISH of a program with what holds whenever it runs, so that it can be told who can have said what.
module Mommie.Core.Semantics.Publications

open System.Collections.Generic
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree

/// One PUBLISH.
type Publication =
    {
        /// the role of the issuer, by its type name
        Role: string
        /// `INIT`, or the transition's name
        Transition: string
        Publish: Publish
        /// what holds whenever it runs: the WHERE and the IFs around it
        Conditions: Expr list
        /// the names that it sees: whether what they hold are certainly members of roles
        Names: Map<string, bool>
    }

/// Whether the value of an expression, or every member of it, is certainly a member of a role. `names` says it of names; what
/// variables, parameters, inputs and fields of type PRINCIPAL hold may be anybody.
let rec isOfRoles (names: Map<string, bool>) (e: Expr) : bool =
    let again = isOfRoles names

    match e.Type, e.Node with
    | (TRole _ | TSet(TRole _)), _ -> true
    | _, (Me | Issuer | RoleSet _ | NoOneSet) -> true
    | _, Local n -> Map.tryFind n names |> Option.defaultValue false
    | _, SetLiteral items -> List.forall again items
    | _, Binary(BinaryOp.Union, a, b) -> again a && again b
    | _, Binary(BinaryOp.Intersect, a, b) -> again a || again b
    | _, Binary(BinaryOp.Minus, a, _) -> again a
    | _, IfThenElse(_, a, b) -> again a && again b
    | _, Choose(g, _) -> again g.Source
    | _, Let(b, value, body) -> isOfRoles (Map.add b.Name (again value) names) body
    | _, SetComprehension(item, qualifiers) ->
        let names =
            (names, qualifiers)
            ||> List.fold (fun names q ->
                match q with
                | Generate g -> Map.add g.Binder.Name (isOfRoles names g.Source) names
                | Condition _
                | FromKnown _
                | FromPublished _ -> names)

        isOfRoles names item
    | _ -> false

/// Whose statements patterns bind: members of roles, for nobody else publishes.
let private issuersOf (patterns: Pattern list) : (string * bool) list =
    patterns
    |> List.choose (fun p ->
        match p.Issuer with
        | OneOf(b, _)
        | AtLeast(Some b, _, _)
        | ExactlyMany(b, _, _) -> Some(b.Name, true)
        | AtLeast(None, _, _)
        | AnyIssuer
        | ThePrincipal _
        | AllOf _ -> None)

let private negation (e: Expr) : Expr =
    Build.at e.Span TBool (Unary(UnaryOp.Not, e))

let rec private ofBody
    (names: Map<string, bool>)
    (conditions: Expr list)
    (body: Statement list)
    : (Publish * Expr list * Map<string, bool>) list =
    (([], names), body)
    ||> List.fold (fun (found, names) s ->
        match s.Node with
        | PublishStatement p -> found @ [ p, conditions, names ], names
        | If(c, a, b) ->
            found
            @ ofBody names (conditions @ [ c ]) a
            @ ofBody names (conditions @ [ negation c ]) b,
            names
        | ForEach(b, source, body) ->
            found @ ofBody (Map.add b.Name (isOfRoles names source) names) conditions body, names
        | LocalValue(b, value) -> found, Map.add b.Name (isOfRoles names value) names
        | LocalExtern _
        | CallExtern _
        | Assign _
        | AssignAt _
        | Emit _
        | Assert _
        | Annotation _
        | Retire _ -> found, names)
    |> fst

/// Every PUBLISH, by node, then in the order of the source. One in a procedure comes once for each place that calls it.
let ofProgram (program: Program) : Publication list =
    let publication role transition (publish, conditions, names) =
        {
            Role = role
            Transition = transition
            Publish = publish
            Conditions = conditions
            Names = names
        }

    program.Nodes
    |> List.collect (fun n ->
        let init =
            n.Init
            |> Option.defaultValue []
            |> ofBody Map.empty []
            |> List.map (publication n.Role "INIT")

        let transitions =
            n.Transitions
            |> List.collect (fun t ->
                let names =
                    (Map.ofList (issuersOf t.When), t.Picks)
                    ||> List.fold (fun names g -> Map.add g.Binder.Name (isOfRoles names g.Source) names)

                t.Body
                |> ofBody names (Option.toList t.Where)
                |> List.map (publication n.Role t.Name))

        init @ transitions)

/// Whether an expression has one value for each ME, which every node can work out: it is of constants, role sets and FUNCTIONs
/// of these. CHOOSE is not, for nodes may choose differently.
let isFixed (program: Program) (e: Expr) : bool =
    // No name of the language hides another, so that names need no scopes.
    let rec isClosed (parameters: Binder list) (hasMe: bool) (e: Expr) =
        let own = HashSet<string>(parameters |> List.map _.Name)
        let mutable closed = true

        Mommie.Core.Model.Walk.expr
            { Mommie.Core.Model.Walk.nothing with
                Binder = fun b -> own.Add b.Name |> ignore
                Pattern = fun _ -> closed <- false
            }
            e

        let isOpen (e: Expr) =
            match e.Node with
            | Local n -> not (own.Contains n)
            | Me -> not hasMe
            | Issuer
            | AnyoneSet
            | Variable _
            | NodeVariable _
            | CallNodeFunction _
            | CallPure _
            | CallReads _
            | Choose _ -> true
            | CallFunction(name, _) ->
                program.TryFindFunction name
                |> Option.forall (fun f -> not (isClosed f.Parameters false f.Body))
            | _ -> false

        closed && not (Walk.exists isOpen e)

    isClosed [] true e

/// What is fixed and holds wherever a condition does; None where it says nothing that is.
let rec private implied (program: Program) (e: Expr) : Expr option =
    let again = implied program
    let joined op a b = { e with Node = Binary(op, a, b) }

    match e.Node with
    | _ when isFixed program e -> Some e
    | Binary(BinaryOp.And, a, b) ->
        match again a, again b with
        | Some a, Some b -> Some(joined BinaryOp.And a b)
        | Some one, None
        | None, Some one -> Some one
        | None, None -> None
    | Binary(BinaryOp.Or, a, b) ->
        // Without the conjuncts that guarded it, the left side may be undefined although the right one holds.
        again a
        |> Option.filter (fun weaker -> isFixed program a || not (Failures.exists program (fun _ _ -> true) weaker))
        |> fun left -> Option.map2 (joined BinaryOp.Or) left (again b)
    | Unary(UnaryOp.Not, { Node = Unary(UnaryOp.Not, a) }) -> again a
    | Unary(UnaryOp.Not, { Node = Binary(BinaryOp.Or, a, b) }) -> again (joined BinaryOp.And (negation a) (negation b))
    | Unary(UnaryOp.Not, { Node = Binary(BinaryOp.And, a, b) }) -> again (joined BinaryOp.Or (negation a) (negation b))
    | Unary(UnaryOp.Not,
            {
                Node = Binary(BinaryOp.Implies, a, b)
            }) -> again (joined BinaryOp.And a (negation b))
    | Binary(BinaryOp.Implies, a, b) -> again (joined BinaryOp.Or (negation a) b)
    | _ -> None

/// What is known of the issuer, as ME, by ME and constants alone: all of it holds whenever the PUBLISH runs.
let fixedConditions (program: Program) (p: Publication) : Expr list =
    p.Conditions |> List.choose (implied program)
