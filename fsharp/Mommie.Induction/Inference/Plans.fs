/// Chooses the parts of a PROPERTY's proof that a proof file leaves open. Any choice is sound: the duties check it.
module internal Mommie.Induction.Plans

open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Induction.Terms
open Mommie.Induction.Finiteness

let private written (program: Program) (property: string) : Argument option =
    program.Proof
    |> Option.bind (_.Arguments >> List.tryFind (fun argument -> argument.About = property))

/// The condition that is expected to last. A counter that only rises may pass the value that the left side asks for.
let private guessedWaiting (program: Program) (p: Expr, q: Expr) : Expr =
    let isRead (name: string) (e: Expr) : bool =
        match e.Node with
        | NodeVariable(_, _, read) -> read = name
        | _ -> false

    let onlyRises (role: string) (name: string) : bool =
        Walk.nodeStatements (program.FindNode role)
        |> List.forall (fun statement ->
            match statement.Node with
            | Assign(target,
                     {
                         Node = Binary(op, _, { Node = IntLiteral _ })
                     }) when target = name -> op.IsAdd
            | Assign(target, _) -> target <> name
            | _ -> true)

    let rec widened (e: Expr) : Expr =
        match e.Node with
        | Binary(op, a, b) when op.IsAnd ->
            { e with
                Node = Binary(op, widened a, widened b)
            }
        | Binary(op, ({ Node = NodeVariable(_, role, name) } as counter), ({ Node = IntLiteral _ } as value)) when
            op.IsEqual && onlyRises role name && not (Walk.exists (isRead name) q)
            ->
            { e with
                Node = Binary(Mommie.Core.Syntax.Tree.BinaryOp.GreaterEqual, counter, value)
            }
        | _ -> e

    widened p

/// The argument for `p LEADSTO q`.
let argumentFor (program: Program) (property: string) (sides: Expr * Expr) : Argument =
    let given: Argument =
        written program property
        |> Option.defaultValue
            {
                About = property
                Waiting = None
                Rank = None
                AtRest = []
                Using = []
            }

    { given with
        Waiting = given.Waiting |> Option.orElse (Some(guessedWaiting program sides))
    }

/// Why the proof had better not count on a transition that no ranking names: its duties under RANK would probably stay open.
let objection (program: Program) (property: string) (endless: Action list) (action: Action) : string option =
    let named =
        written program property |> Option.bind _.Rank |> Option.fold (fun _ -> snd) []

    let read = lazy symbolsOf action.Step.Guard

    // More statements disable nothing that the prover counts on.
    let disturbs (other: Action) : bool =
        other.Step.Updates
        |> List.exists (fun (symbol, _) ->
            not (symbol.Meaning.IsPublished || symbol.Meaning.IsAddressed)
            && List.contains symbol read.Value)

    if List.contains action.Transition.Name named then
        None
    elif List.contains action endless then
        Some "it may fire for ever, and no RANK names it"
    else
        List.tryFind disturbs endless
        |> Option.map (fun other -> $"{other.Transition.Name} may disable it again and again, and no RANK names it")
