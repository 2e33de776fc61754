/// Tells the constants that only address statements from those whose principals a program can observe.
module Mommie.Core.Model.Addressees

open System.Collections.Generic
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree

/// Whether a value of the type can contain a PRINCIPAL, and so a principal of no role.
let holdsPrincipal (program: Program) (t: Type) : bool =
    let seen = HashSet<string>()

    let rec holds (t: Type) : bool =
        match t with
        | TPrincipal -> true
        | TSet item
        | TSeq item
        | TDigest item
        | TOption item -> holds item
        | TMap(key, value) -> holds key || holds value
        | TTuple items -> List.exists holds items
        | TSum(_, cases) -> cases |> List.exists (_.Types >> List.exists holds)
        | TRecord name
        | TPart(name, _) ->
            seen.Add name
            && program.Records
               |> List.exists (fun record ->
                   record.Name = name
                   && List.exists (fun (f: Binder) -> holds f.Type) record.Fields)
        | TBool
        | TInt
        | TString
        | TRole _
        | TEnum _
        | TOpaque _
        | TBottom -> false

    holds t

/// The operands whose principals can only be added to the result. An outsider among them removes no member of a role from it.
let private sources (e: Expr) : Expr list =
    match e.Node with
    | SetLiteral items -> items
    | Binary(op, a, b) when op.IsUnion || op.IsIntersect -> [ a; b ]
    | Binary(op, a, _) when op.IsMinus -> [ a ]
    | IfThenElse(_, a, b) -> [ a; b ]
    | Field(whole, _, _)
    | TupleItem(whole, _)
    | MapAt(whole, _)
    | SeqAt(whole, _) -> [ whole ]
    | _ -> []

let private calledBody (program: Program) (e: Expr) : Expr option =
    let among (functions: Function list) (name: string) : Expr option =
        functions |> List.tryFind (fun f -> f.Name = name) |> Option.map _.Body

    match e.Node with
    | CallFunction(name, _) -> among program.Functions name
    | CallNodeFunction(role, name, _) ->
        among
            (program.Nodes
             |> List.filter (fun n -> n.Role = role)
             |> List.collect _.Functions)
            name
    | _ -> None

/// The uses of constants other than as a source of a PUBLISH's verifiers or auditors, each with the constant's name.
let observations (program: Program) : (string * Expr) list =
    let found = List<string * Expr>()

    let inSlots, elsewhere =
        HashSet<Expr>(HashIdentity.Reference), HashSet<Expr>(HashIdentity.Reference)

    // A FUNCTION's body is visited once for the calls in slots, and once for all others.
    let rec visitor (roots: Expr list) : Walk.Visitor =
        let addresses = HashSet<Expr>(roots, HashIdentity.Reference)

        let visit (e: Expr) : unit =
            let isAddress = addresses.Remove e

            if isAddress then
                addresses.UnionWith(sources e)

            match e.Node, calledBody program e with
            | Constant name, _ when not isAddress -> found.Add((name, e))
            | _, Some body when (if isAddress then inSlots else elsewhere).Add body ->
                Walk.expr (visitor (if isAddress then [ body ] else [])) body
            | _ -> ()

        let enter (s: Statement) : unit =
            match s.Node with
            | PublishStatement p -> addresses.UnionWith [ p.Verifiers; p.Auditors ]
            | _ -> ()

        { Walk.nothing with
            Expr = visit
            Statement = enter
        }

    Walk.declarations
        (visitor [])
        { program with
            Functions = []
            Nodes = program.Nodes |> List.map (fun n -> { n with Functions = [] })
        }

    List.ofSeq found

/// Whether the constant can name a principal of no role, and nodes use it only to address statements.
let onlyAddresses (program: Program) (constant: Constant) : bool =
    let nodes =
        { program with
            Properties = []
            Reachables = []
            Scenarios = []
        }

    holdsPrincipal program constant.Type
    && observations nodes |> List.forall (fun (name, _) -> name <> constant.Name)
