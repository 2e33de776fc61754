/// How many calls a MODEL allows.
module Mommie.Proof.CallBounds

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Tree

let private constant (model: Model) (name: string) : Expr option =
    model.Constants |> List.tryFind (fst >> (=) name) |> Option.map snd

let rec private principals (model: Model) (e: Expr) : string list option =
    match e.Node with
    | PrincipalAtom name -> Some [ name ]
    | RoleSet role -> model.Principals |> List.tryFind (fst >> (=) role) |> Option.map snd
    | Constant name -> constant model name |> Option.bind (principals model)
    | SetLiteral items -> items |> List.map (principals model) |> List.fold (Option.map2 (@)) (Some [])
    | Binary(BinaryOp.Union, a, b) -> Option.map2 (@) (principals model a) (principals model b)
    | Binary(BinaryOp.Minus, a, b) -> Option.map2 List.except (principals model b) (principals model a)
    | _ -> None

let rec private number (model: Model) (e: Expr) : int64 option =
    match e.Node with
    | IntLiteral n -> Some n
    | Constant name -> constant model name |> Option.bind (number model)
    | Binary(BinaryOp.Add, a, b) -> Option.map2 (+) (number model a) (number model b)
    | Binary(BinaryOp.Subtract, a, b) -> Option.map2 (-) (number model a) (number model b)
    | Binary(BinaryOp.Multiply, a, b) -> Option.map2 (*) (number model a) (number model b)
    | _ -> None

/// The calls of an INPUT at all nodes together; None if a bound is more than arithmetic on constants.
let total (model: Model) (input: string) : int64 option =
    let exceptions = model.InputsOf |> List.filter (fun (name, _, _) -> name = input)

    let callsAt (usual: Expr) (node: string) : int64 option =
        let choose (_, only: Expr, most: Expr) (otherwise: int64 option) =
            principals model only
            |> Option.bind (fun named ->
                if List.contains node named then
                    number model most
                else
                    otherwise)

        List.foldBack choose exceptions (number model usual)

    [
        for role, name, usual in model.Inputs do
            for members in model.Principals |> List.filter (fun (r, _) -> name = input && r = role) do
                yield! snd members |> List.map (callsAt usual)
    ]
    |> List.fold (Option.map2 (+)) (Some 0L)
