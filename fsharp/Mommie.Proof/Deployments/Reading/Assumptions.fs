/// The program's ASSUMEs, with the constants and principals of a deployment.
module internal Mommie.Proof.Assumptions

open Mommie.Core.Syntax.Tree
open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Proof.Deployment

module M = Mommie.Core.Model.Tree

/// The conjuncts of all ASSUMEs, in the order of the program.
let conjuncts (program: Program) : M.Expr list =
    program.Assumptions |> List.collect Walk.conjuncts

/// The constant, if this is one of the ASSUMEs that `BY w` implies. These have the span of that `w`.
let private weightsOf (assumed: M.Expr) : string option =
    Walk.all assumed
    |> Seq.tryPick (fun e ->
        match e.Node, e.Type with
        | Constant name, TMap _ when Span.same e.Span assumed.Span -> Some name
        | _ -> None)

/// The ASSUMEs that the program spells out.
let written (program: Program) : M.Expr list =
    program.Assumptions |> List.filter (fun e -> (weightsOf e).IsNone)

/// The bindings on which an expression depends.
let private uses (program: Program) (bindings: Binding list) (e: M.Expr) : Binding list =
    let constants = Constants.needs program e |> fst
    bindings |> List.filter (fun b -> constants.Contains b.Constant)

let private contradiction (program: Program) (e: M.Expr) (bindings: Binding list) (what: string) : Diagnostic =
    let assumed = "`ASSUME " + Show.expr program e + "`"

    let place, others =
        match List.rev bindings with
        | last :: before -> last.Span, before
        | [] -> e.Span, []

    let given =
        match bindings with
        | [] -> ""
        | _ ->
            " with "
            + (bindings |> List.map (fun b -> "`" + b.Text + "`") |> String.concat ", ")

    (Diagnostic.error "MOM3020" place (assumed + " " + what + given)
     |> Diagnostic.withRelated e.Span "the ASSUME"
     |> Diagnostic.withMend "Change the constants so that the program's ASSUMEs hold.",
     others)
    ||> List.fold (fun d b -> Diagnostic.withRelated b.Span ("`" + b.Text + "`") d)

let private badWeights (e: M.Expr) (bindings: Binding list) (name: string) (what: string) : Diagnostic =
    let binding = bindings |> List.find (fun b -> b.Constant = name)

    Diagnostic.error "MOM3020" binding.Span $"`{name}` {what}"
    |> Diagnostic.withRelated e.Span $"the program counts by `{name}` here"
    |> Diagnostic.withMend "Use weights of 0 or more, with a total below 2^63."

/// ASSUMEs that the constants decide, and that are not true.
let broken (program: Program) (bindings: Binding list) (evaluator: Evaluator) : Diagnostic list =
    conjuncts program
    |> List.choose (fun e ->
        match evaluator.Worth Set.empty None e, weightsOf e with
        // A negative total has a negative weight, which is reported.
        | Worth.Truth false, Some _ when not e.Node.IsQuantified -> None
        | Worth.Truth false, Some name -> Some(badWeights e bindings name "has a negative weight")
        | Worth.Undefined _, Some name -> Some(badWeights e bindings name "has weights whose total overflows")
        | Worth.Truth false, None -> Some(contradiction program e (uses program bindings e) "is false")
        | Worth.Undefined message, None ->
            Some(contradiction program e (uses program bindings e) ("is undefined (" + message + ")"))
        | (Worth.Truth true | Worth.Integer _ | Worth.Other | Worth.Open), _ -> None)

/// A role whose number of members an ASSUME and the constants say.
type Size =
    {
        /// by its type name
        Role: string
        Count: int64
        /// the conjunct that says it
        Because: M.Expr
    }

/// The roles whose sizes can be read off an ASSUME: `COUNT(R) == e`, where the constants say what e is.
let fixedSizes (program: Program) (evaluator: Evaluator) : Size list =
    let size (counted: M.Expr) (e: M.Expr) (because: M.Expr) =
        match counted.Node, evaluator.Worth Set.empty None e with
        | BuiltinCall(Builtin.Count, [ { Node = RoleSet r } ]), Worth.Integer n ->
            Some
                {
                    Role = r
                    Count = n
                    Because = because
                }
        | _ -> None

    conjuncts program
    |> List.choose (fun c ->
        match c.Node with
        | Binary(BinaryOp.Equal, a, b) when a.Type = TInt -> size a b c |> Option.orElse (size b a c)
        | _ -> None)
    |> List.distinctBy _.Role

/// The principals that the deployment names of a role, those of roles below it included.
let named (program: Program) (atoms: Atom list) (role: string) : Atom list =
    atoms
    |> List.filter (fun a -> a.Role |> Option.exists (fun own -> Given.isBelow program own role))

/// The expression with the role sizes that ASSUME fixes as literals.
let withFixedSizes (program: Program) (evaluator: Evaluator) : M.Expr -> M.Expr =
    let sizes =
        Map [ for size in fixedSizes program evaluator -> size.Role, size.Count ]

    let literal (e: M.Expr) : M.Expr =
        match e.Node with
        | BuiltinCall(Builtin.Count, [ { Node = RoleSet role } ]) when sizes.ContainsKey role ->
            { e with Node = IntLiteral sizes[role] }
        | _ -> e

    Editing.expr { Editing.keep with Expr = literal }

/// How many of each role are named, where the program says how many there are: too many are an error, too few are remarked upon.
let sizes (program: Program) (atoms: Atom list) (bindings: Binding list) (evaluator: Evaluator) : Diagnostic list =
    fixedSizes program evaluator
    |> List.choose (fun s ->
        let set =
            program.TryFindRole s.Role |> Option.map _.Set |> Option.defaultValue s.Role

        let there = named program atoms s.Role
        let count = there |> List.length |> int64

        let given =
            match uses program bindings s.Because with
            | [] -> "`ASSUME " + Show.expr program s.Because + "`"
            | bs -> bs |> List.map (fun b -> "`" + b.Text + "`") |> String.concat ", "

        if s.Count < 0L then
            Some(
                contradiction
                    program
                    s.Because
                    (uses program bindings s.Because)
                    $"asks for {s.Count} members of {set}"
            )
        elif count > s.Count then
            Diagnostic.error
                "MOM3020"
                (List.last there).Span
                (given
                 + " needs "
                 + string s.Count
                 + " members of "
                 + set
                 + ", and "
                 + string count
                 + (if count = 1L then " is named" else " are named"))
            |> Diagnostic.withRelated s.Because.Span "the ASSUME that fixes the size"
            |> Diagnostic.withMend "Name fewer principals, or change the constants."
            |> Some
        elif count > 0L && count < s.Count then
            Diagnostic.info
                "MOM3023"
                (List.head there).Span
                (string count
                 + " of "
                 + string s.Count
                 + " members of "
                 + set
                 + (if count = 1L then " is" else " are")
                 + " named; the proofs also cover the unnamed members")
            |> Some
        else
            None)
