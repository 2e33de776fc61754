/// What conditions over ME and constants say of principals, as formulas.
module internal Mommie.Proof.Conditions

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Proof.Smt
open Mommie.Proof.Sites

/// What is known when a condition is read.
type private Reading =
    {
        Program: Program
        /// what nothing but an evaluation tells; None where that is not known either
        Decide: Expr -> Formula option
        /// the principal that ME is; None where a condition has no ME
        Me: Term option
        /// parameters of the FUNCTIONs that are being read
        Parameters: Map<string, Term>
    }

let rec private principal (r: Reading) (e: Expr) : Term option =
    match e.Type, e.Node with
    | (TRole _ | TPrincipal), Me -> r.Me
    | (TRole _ | TPrincipal), Constant c -> Some(constantSymbol c)
    | (TRole _ | TPrincipal), PrincipalAtom p -> Some(atomSymbol p)
    | (TRole _ | TPrincipal), Local n -> Map.tryFind n r.Parameters
    | _ -> None

let rec private isIn (r: Reading) (set: Expr) (p: Term) : Formula option =
    let both join a b =
        match isIn r a p, isIn r b p with
        | Some x, Some y -> Some(join x y)
        | _ -> None

    match set.Node with
    | RoleSet role -> Some(Atom(roleSymbol role, [ p ]))
    | Constant c -> Some(Atom(constantSymbol c, [ p ]))
    | SetLiteral items ->
        let members = items |> List.map (principal r)

        if List.forall Option.isSome members then
            members |> List.choose id |> List.map (fun m -> Same(p, m)) |> disj |> Some
        else
            None
    | Binary(BinaryOp.Union, a, b) -> both (fun x y -> disj [ x; y ]) a b
    | Binary(BinaryOp.Intersect, a, b) -> both (fun x y -> conj [ x; y ]) a b
    | Binary(BinaryOp.Minus, a, b) -> both (fun x y -> conj [ x; neg y ]) a b
    | _ -> None

/// `upper`: true wherever the condition is; otherwise false wherever the condition is.
let rec private bound (r: Reading) (upper: bool) (e: Expr) : Formula =
    let unknown () =
        match r.Decide e with
        | Some f -> f
        | None -> if upper then True else False

    let equal a b =
        match principal r a, principal r b with
        | Some x, Some y when x = y -> Some True
        | Some x, Some y -> Some(Same(x, y))
        | _ -> None

    match e.Node with
    | BoolLiteral b -> if b then True else False
    | Unary(UnaryOp.Not, a) -> neg (bound r (not upper) a)
    | Binary(BinaryOp.And, a, b) -> conj [ bound r upper a; bound r upper b ]
    | Binary(BinaryOp.Or, a, b) -> disj [ bound r upper a; bound r upper b ]
    | Binary(BinaryOp.Implies, a, b) -> disj [ neg (bound r (not upper) a); bound r upper b ]
    | IfThenElse(c, a, b) when e.Type = TBool ->
        disj
            [
                conj [ bound r upper c; bound r upper a ]
                conj [ neg (bound r (not upper) c); bound r upper b ]
            ]
    | Binary(BinaryOp.Equal, a, b) -> equal a b |> Option.defaultWith unknown
    | Binary(BinaryOp.NotEqual, a, b) -> equal a b |> Option.map neg |> Option.defaultWith unknown
    | Binary(BinaryOp.In, a, set) -> principal r a |> Option.bind (isIn r set) |> Option.defaultWith unknown
    | CallFunction(name, arguments) ->
        let f = r.Program.TryFindFunction name

        match f, r.Decide e with
        | _, Some known -> known
        | Some f, None when f.Parameters.Length = arguments.Length ->
            let known =
                List.zip f.Parameters arguments
                |> List.choose (fun (p, a) -> principal r a |> Option.map (fun t -> p.Name, t))

            bound
                { r with
                    // Read once on the way down, so that this ends.
                    Program =
                        { r.Program with
                            Functions = r.Program.Functions |> List.filter (fun g -> g.Name <> name)
                        }
                    Parameters = Map.ofList known
                    Decide = fun _ -> None
                }
                upper
                f.Body
        | _ -> unknown ()
    | _ -> unknown ()

/// What a condition says of the principal that ME is: true of everybody of whom the condition can be true. `decide` says what
/// an expression is that only an evaluation tells.
let ofMe (program: Program) (decide: Expr -> Formula option) (me: Term) (condition: Expr) : Formula =
    bound
        {
            Program = program
            Decide = decide
            Me = Some me
            Parameters = Map.empty
        }
        true
        condition

/// What a condition over constants says of the principals that they are; True where it says nothing of them.
let ofConstants (program: Program) (condition: Expr) : Formula =
    bound
        {
            Program = program
            Decide = fun _ -> None
            Me = None
            Parameters = Map.empty
        }
        true
        condition
