/// Queries on a program that has been combined with its proof file.
module Mommie.Core.Model.Proofs

open Mommie.Core.Text
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree

/// The name of the variable that holds a node's stateful calls so far, and of its type.
[<Literal>]
let History = "HISTORY"

/// The history without a call.
[<Literal>]
let NoHistory = "NOHISTORY"

/// The name of the variable that says whether a node has run its INIT since it last started.
[<Literal>]
let Started = "STARTED"

/// The type of a history. A `CallReads` whose first argument has it gives the EXTERN's result at that history; if the call
/// itself has this type, it gives the history after the call.
let historyType: Type = TOpaque History

/// The parts of a proof that consists of the program's INVARIANTs alone.
let bare: ProofParts =
    {
        SharedGhosts = []
        NodeGhosts = Set.empty
        Lemmas = []
        Arguments = []
    }

/// The shared ghosts of the installed monitors.
let monitored (program: Program) : Variable list =
    program.Properties |> List.choose _.Monitor |> List.collect _.Ghosts

/// The shared ghosts: the proof's, those that order deadlines, and those of monitors.
let shared (program: Program) : Variable list =
    (program.Proof |> Option.fold (fun _ -> _.SharedGhosts) [])
    @ program.Clock.Orders
    @ monitored program

/// Whether the proof adds the variable to the role's NODE.
let adds (program: Program) (role: string) (name: string) : bool =
    program.Proof |> Option.exists _.NodeGhosts.Contains(role, name)

/// Whether the variable is the set of the fired instances of the transition with its name. Unlike a ghost, a restart empties it.
let isFirings (program: Program) (role: string) (variable: Variable) : bool =
    not variable.Ghost
    && adds program role variable.Name
    && (program.FindNode role).Transitions
       |> List.exists (fun t -> t.Name = variable.Name && t.Name <> Started && t.Name <> History)

/// The outer FORALLs and premises of a PROPERTY, and the formula under them.
let rec quantifiedIn (formula: Expr) : Qualifier list * Expr =
    let under (outer: Qualifier list) (inner: Expr) : Qualifier list * Expr =
        let qualifiers, rest = quantifiedIn inner
        outer @ qualifiers, rest

    match formula.Node with
    | Quantified(quantifier, generators, body) when quantifier.IsForall -> under (List.map Generate generators) body
    | Binary(op, premise, body) when op.IsImplies -> under [ Condition premise ] body
    | _ -> [], formula

/// The loop invariants at the start of a FOREACH's body.
let invariantsOf (body: Statement list) : LoopInvariant list =
    [
        for s in body do
            match s.Node with
            | Annotation(Maintains invariant) -> invariant
            | _ -> ()
    ]

let private annotations (program: Program) : (Annotation * Span) list =
    [
        for s in List.collect Walk.nodeStatements program.Nodes do
            match s.Node with
            | Annotation annotation -> annotation, s.Span
            | _ -> ()
    ]

/// Each loop invariant once, by label.
let loops (program: Program) : (string * Span) list =
    [
        for annotation, span in annotations program do
            match annotation with
            | Maintains invariant -> invariant.Label, span
            | GhostCode _ -> ()
    ]
    |> List.distinctBy fst

/// The `USING` clauses of a lemma or a loop invariant.
let hintsFor (program: Program) (goal: string) : Hints =
    [
        for lemma in program.Proof |> Option.fold (fun _ parts -> parts.Lemmas) [] do
            if lemma.LemmaName = goal then
                yield! lemma.Hints
        for argument in program.Proof |> Option.toList |> List.collect _.Arguments do
            if argument.About = goal then
                yield! argument.Using
        for annotation, _ in annotations program do
            match annotation with
            | Maintains invariant when invariant.Label = goal -> yield! invariant.LoopHints
            | _ -> ()
    ]
    |> List.distinct

/// Whether a failure at this span is one of ghost code.
let isGhostCode (program: Program) (span: Span) : bool =
    annotations program
    |> List.exists (fun (annotation, own) -> annotation.IsGhostCode && own.File = span.File && Span.same own span)

/// The label of the loop invariant that a failure at this span violates.
let loopAt (program: Program) (span: Span) : string option =
    loops program
    |> List.tryFind (fun (_, own) -> own.File = span.File && Span.same own span)
    |> Option.map fst

/// Whether a proof gives steps effects or checks that the analyses of reductions do not see. They allow for the ghost code that orders
/// deadlines (docs/internals/reductions.md, Deadlines), but not for a lemma that reads the order.
let isInstrumented (program: Program) : bool =
    program.Proof.IsSome
    && not (
        (shared program).IsEmpty
        && program.Proof.Value.NodeGhosts.IsEmpty
        && (annotations program).IsEmpty
    )
