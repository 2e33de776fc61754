/// Finds transitions that would keep a node busy for ever. Termination is undecidable, so only evident loops are refused.
module Mommie.Core.CSharp.Running.EndlessLoops

open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics

/// The value of each FOR name with one candidate, and of each top-level local of the body.
let private definitions (t: Transition) : Map<string, Expr> =
    Map.ofList
        [
            for g in t.Picks do
                match g.Source.Node with
                | SetLiteral [ e ] -> yield g.Binder.Name, e
                | _ -> ()
            for s in t.Body do
                match s.Node with
                | LocalValue(b, e) -> yield b.Name, e
                | _ -> ()
        ]

/// The k for which the expression is `variable + k`.
let rec private offset (names: Map<string, Expr>) (variable: string) (e: Expr) : int64 option =
    match e.Node with
    | Variable x when x = variable -> Some 0L
    | Local x -> names.TryFind x |> Option.bind (offset (names.Remove x) variable)
    | Binary(BinaryOp.Add, a, { Node = IntLiteral k })
    | Binary(BinaryOp.Add, { Node = IntLiteral k }, a) -> offset names variable a |> Option.map (fun o -> o + k)
    | Binary(BinaryOp.Subtract, a, { Node = IntLiteral k }) -> offset names variable a |> Option.map (fun o -> o - k)
    | _ -> None

/// Whether every firing moves the variable by the same step, and so gives the FOR a new candidate.
let private renews (t: Transition) (g: Generator) (variable: string) : bool =
    let offsetOf = offset (definitions t) variable

    match Determined.assigned variable t.Body with
    | [ value, true ] ->
        match offsetOf value, g.Source.Node with
        | Some step, SetLiteral candidates -> step <> 0L && List.exists (offsetOf >> Option.isSome) candidates
        | Some step, Binary(BinaryOp.Range, { Node = IntLiteral _ }, last) -> step > 0L && (offsetOf last).IsSome
        | _ -> false
    | _ -> false

let private isEndless (n: Node) (t: Transition) : bool =
    let assigned =
        n.Variables
        |> List.map _.Name
        |> List.filter (fun v ->
            not (
                (Determined.assigned v t.Body).IsEmpty
                && (Determined.assignedAt v t.Body).IsEmpty
            ))

    let renewed, others =
        t.Picks |> List.partition (fun g -> List.exists (renews t g) assigned)

    let mayEndLoop (e: Expr) : bool =
        let reads = Watched.ofExprs n [ e ]

        List.exists (fun v -> Set.contains v reads.Variables) assigned
        || not reads.Records.IsEmpty
        || renewed |> List.exists (fun g -> Set.contains g.Binder.Name (Walk.localNames e))

    t.On.IsNone
    && t.When.IsEmpty
    && t.Delay.IsNone
    && t.Recurrence.IsOnce
    && t.Unless.IsNone
    && not renewed.IsEmpty
    && not (List.exists mayEndLoop (Option.toList t.Where @ (others |> List.map _.Source)))

/// MOM5104 for each transition of the node that enables itself without end.
let errors (n: Node) : Diagnostic list =
    n.Transitions
    |> List.filter (isEndless n)
    |> List.map (fun t ->
        Diagnostic.error
            "MOM5104"
            t.Span
            ("TRANSITION "
             + t.Name
             + " would loop forever: it waits for nothing, and each firing enables it again")
        |> Diagnostic.withMend
            "Make it wait: add EVERY with a DURATION, or a WHERE that bounds the counter or the FOR variable.")
