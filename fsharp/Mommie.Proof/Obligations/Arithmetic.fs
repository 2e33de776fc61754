/// Counts and thresholds. They have scripts of their own, so that arithmetic never meets quantifiers.
module Mommie.Proof.Arithmetic

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Proof.Smt
open Mommie.Proof.Deployment
open Mommie.Proof.Vocabulary

/// The number of members of a role.
let countSymbol (role: string) = symbol ("count." + role)

let private integer (n: int64) =
    if n < 0L then
        "(- " + string (-(decimal n)) + ")"
    else
        string n

let private constantTerm (c: string) = symbol ("const." + c)

/// An integer expression over constants and the sizes of roles; None for what is neither. What the arithmetic does not express
/// is evaluated, where the deployment's constants decide it.
let rec term (ctx: Context) (e: Expr) : Term option =
    let both op a b =
        match term ctx a, term ctx b with
        | Some x, Some y -> Some("(" + op + " " + x + " " + y + ")")
        | _ -> None

    // Division is Euclidean in both languages.
    let divided op a (b: Expr) =
        match term ctx a, ctx.Deployment.Evaluator.Worth Set.empty None b with
        | Some x, Worth.Integer n when n <> 0L -> Some("(" + op + " " + x + " " + integer n + ")")
        | _ -> None

    let said =
        match e.Node with
        | IntLiteral n -> Some(integer n)
        | Constant c when e.Type = TInt -> Some(constantTerm c)
        | BuiltinCall(Builtin.Count, [ { Node = RoleSet r } ]) -> Some(countSymbol r)
        | Unary(UnaryOp.Negate, a) -> term ctx a |> Option.map (fun x -> "(- " + x + ")")
        | Binary(BinaryOp.Add, a, b) -> both "+" a b
        | Binary(BinaryOp.Subtract, a, b) -> both "-" a b
        | Binary(BinaryOp.Multiply, a, b) -> both "*" a b
        | Binary(BinaryOp.Divide, a, b) -> divided "div" a b
        | Binary(BinaryOp.Modulo, a, b) -> divided "mod" a b
        | _ -> None

    match said with
    | Some _ -> said
    | None ->
        match ctx.Deployment.Evaluator.Worth Set.empty None e with
        | Worth.Integer n -> Some(integer n)
        | Worth.Open
        | Worth.Undefined _
        | Worth.Truth _
        | Worth.Other -> None

/// The most members that a clause of FAULTS lets fail; None if it may be any number. Under a bound by weight these are the
/// lightest of the named members and all the others, who are not in the deployment's map and so weigh nothing.
let mostFaulty (ctx: Context) (f: Fault) : Term option =
    match f.ByWeight with
    | None -> f.AtMost |> Option.bind (term ctx)
    | Some bound ->
        let named = Assumptions.named ctx.Program ctx.Named f.Role |> List.map _.Name

        HeadCounts.mostFaulty (numberIn ctx) bound named
        |> Option.map (fun lightest -> $"(+ {lightest} (- {countSymbol f.Role} {named.Length}))")

/// Why a threshold cannot be compared with these clauses, if one of them bounds a weight that the deployment leaves open.
let uncounted (ctx: Context) (faults: Fault list) : string option =
    faults
    |> List.tryFind (fun f -> f.ByWeight.IsSome && (mostFaulty ctx f).IsNone)
    |> Option.map (fun f ->
        $"a threshold counts members, but FAULTS bounds the weight of {setName ctx.Program f.Role}. \
          Give the weights and the bound under [Constants], or use a signature")

// A condition that the arithmetic expresses whole; None otherwise.
let rec private exactly (ctx: Context) (e: Expr) : Formula option =
    let compare op a b =
        match term ctx a, term ctx b with
        | Some x, Some y -> Some(Compare(op, x, y))
        | _ -> None

    let both join a b =
        match exactly ctx a, exactly ctx b with
        | Some x, Some y -> Some(join [ x; y ])
        | _ -> None

    match e.Node with
    | BoolLiteral b -> Some(if b then True else False)
    | Unary(UnaryOp.Not, a) -> exactly ctx a |> Option.map neg
    | Binary(BinaryOp.And, a, b) -> both conj a b
    | Binary(BinaryOp.Or, a, b) -> both disj a b
    | Binary(BinaryOp.Equal, a, b) when a.Type = TInt -> compare "=" a b
    | Binary(BinaryOp.NotEqual, a, b) when a.Type = TInt -> compare "=" a b |> Option.map neg
    | Binary(BinaryOp.Less, a, b) -> compare "<" a b
    | Binary(BinaryOp.LessEqual, a, b) -> compare "<=" a b
    | Binary(BinaryOp.Greater, a, b) -> compare ">" a b
    | Binary(BinaryOp.GreaterEqual, a, b) -> compare ">=" a b
    | BuiltinCall(Builtin.Compare op, [ a; b ]) -> exactly ctx (Lexicographic.expanded op a b)
    | _ -> None

/// The conjuncts of ASSUMEs that neither the arithmetic expresses nor the constants decide.
let unsaid (ctx: Context) : Expr list =
    Assumptions.conjuncts ctx.Program
    |> List.filter (fun e ->
        (exactly ctx e).IsNone
        && ctx.Deployment.Evaluator.Worth Set.empty None e <> Worth.Truth true)

/// What follows from a condition on constants: a conjunct that the arithmetic does not express is left out, which makes a
/// premise weaker, never stronger (so nothing may be left out under a negation). None where nothing follows.
let rec condition (ctx: Context) (e: Expr) : Formula option =
    match e.Node with
    | Binary(BinaryOp.And, a, b) ->
        match condition ctx a, condition ctx b with
        | Some x, Some y -> Some(conj [ x; y ])
        | Some x, None
        | None, Some x -> Some x
        | None, None -> None
    | Binary(BinaryOp.Or, a, b) ->
        match condition ctx a, condition ctx b with
        | Some x, Some y -> Some(disj [ x; y ])
        | _ -> None
    | _ -> exactly ctx e

/// A constant expression of a deployment (`f`, `2 * f + 1`), where names are constants of the program.
let rec deploymentTerm (e: Mommie.Core.Syntax.Tree.Expr) : Term option =
    let both op a b =
        match deploymentTerm a, deploymentTerm b with
        | Some x, Some y -> Some("(" + op + " " + x + " " + y + ")")
        | _ -> None

    match e.Node with
    | Mommie.Core.Syntax.Tree.IntLiteral n -> Some(integer n)
    | Mommie.Core.Syntax.Tree.Identifier n -> Some(constantTerm n)
    | Mommie.Core.Syntax.Tree.Unary(UnaryOp.Negate, a) -> deploymentTerm a |> Option.map (fun x -> "(- " + x + ")")
    | Mommie.Core.Syntax.Tree.Binary(BinaryOp.Add, a, b) -> both "+" a b
    | Mommie.Core.Syntax.Tree.Binary(BinaryOp.Subtract, a, b) -> both "-" a b
    | Mommie.Core.Syntax.Tree.Binary(BinaryOp.Multiply, a, b) -> both "*" a b
    | _ -> None

/// What is known of constants and sizes: ASSUME, the constants that the deployment binds, and the principals that it names.
let basis (ctx: Context) =
    let program = ctx.Program

    let functions: Function list =
        (program.Roles
         |> List.map (fun r ->
             {
                 Symbol = countSymbol r.Name
                 Arguments = []
                 Result = "Int"
             }))
        @ (program.Constants
           |> List.filter (fun c -> c.Type = TInt)
           |> List.map (fun c ->
               {
                   Symbol = constantTerm c.Name
                   Arguments = []
                   Result = "Int"
               }))

    let sizes =
        fact "sizes" "no role has fewer members than principals that the deployment names"

    let named =
        [
            for r in program.Roles do
                let count = (Assumptions.named program ctx.Named r.Name).Length
                sizes.Symbol, Compare(">=", countSymbol r.Name, string count)

                for parent in Option.toList r.Parent do
                    sizes.Symbol, Compare("<=", countSymbol r.Name, countSymbol parent)
        ]

    let assumed =
        Assumptions.written program
        |> List.indexed
        |> List.choose (fun (k, e) ->
            condition ctx e
            |> Option.map (fun f ->
                { assumption ("assume." + string (k + 1)) ("ASSUME number " + string (k + 1) + " of the program") with
                    Place = Some e.Span
                },
                f))

    let bound =
        ctx.Deployment.Bindings
        |> List.choose (fun b ->
            match b.Value with
            | Number n ->
                let guard: Guard =
                    {
                        Symbol = symbol ("constant." + b.Constant)
                        Kind = ConfigurationLine
                        Text = b.Text
                        Place = Some b.Span
                    }

                Some(guard, Compare("=", constantTerm b.Constant, integer n))
            | OnePrincipal _
            | Principals _
            | Opaque -> None)

    let facts = assumed @ bound
    functions, sizes :: List.map fst facts, named @ (facts |> List.map (fun (g, f) -> g.Symbol, f))

/// The question whether the program's ASSUMEs and the deployment's constants can all hold. Where they cannot, anything
/// whatever could be proved.
let consistency (ctx: Context) : Script =
    let functions, guards, assertions = basis ctx

    {
        Comment = [ "ASSUME and [Constants] together: must be sat" ]
        Logic = "ALL"
        Sorts = []
        Functions = functions
        Macros = []
        Guards = guards
        Assertions = assertions
        Dimensions = []
    }

/// How many members of a role that the deployment does not name are told apart to say that there are no more.
let private mostUnnamed = 6

/// The most members that roles have besides those that the deployment names, as far as the arithmetic tells; of roles with more
/// than a few nothing is said.
let unnamed (ctx: Context) (solver: Solver.ISolver) (limit: uint32) : Map<string, int> =
    if ctx.Program.Assumptions.IsEmpty then
        Map.empty
    else
        let script = consistency ctx

        let more role k =
            symbol ("more." + role + "." + string k)

        let candidates =
            ctx.Program.Roles
            |> List.map (fun r -> r.Name, Assumptions.named ctx.Program ctx.Named r.Name |> List.length)

        let questions =
            List.allPairs candidates [ 0..mostUnnamed ]
            |> List.map (fun ((r, n), k) ->
                fact (more r k) $"more than {k} members of {setName ctx.Program r} are not named",
                (more r k, Compare(">", countSymbol r, string (n + k))))

        use session =
            solver.Open(
                body
                    { script with
                        Guards = script.Guards @ List.map fst questions
                        Assertions = script.Assertions @ List.map snd questions
                    },
                limit
            )

        let isAtMost r k =
            session.Check(premises script @ [ more r k ]) = Solver.Unsat

        candidates
        |> List.filter (fun (r, _) -> isAtMost r mostUnnamed)
        |> List.map (fun (r, _) -> r, [ 0..mostUnnamed ] |> List.find (isAtMost r))
        |> Map.ofList
