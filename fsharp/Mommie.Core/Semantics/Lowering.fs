/// Rewrites a typed program into what a back end works on (docs/adr/0076-lowering-and-features.md).
///
/// Every pass maps a `Program` to a `Program`, so the types cannot show that one was left out or misplaced. This module is therefore
/// the only caller of the passes, and the only source of the `Lowered` values that back ends require.
module Mommie.Core.Semantics.Lowering

open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Features

/// The formulas whose reads of OUTPUTs and of messages must have a value.
[<RequireQualifiedAccess>]
type private Observed =
    | Formulas of Expr list
    | EveryFormula

/// The passes that a back end needs. Each back end fills in every field, so a new pass has to be decided for all of them.
[<NoEquality; NoComparison>]
type private Passes =
    {
        /// whether patterns over several types match companions (docs/adr/0078-views.md)
        AddsCompanions: bool
        /// what becomes of the patterns and PUBLISHes of linked types
        Links: Program -> Program
        OrdersDeadlines: bool
        DefersIssuerSets: bool
        /// the MODEL whose Byzantine nodes use what honest ones record
        RecordsForLies: (Model * Settings.Adversary) option
        Observes: Observed
        /// what becomes of the LINEARIZABLE claims
        Monitors: Program -> Program
        /// the MODEL whose budget may remove the RESTART and AMNESIA clauses
        RestartsIn: Model option
        /// whether GHOST variables become ordinary ones
        KeepsGhosts: bool
    }

let private withoutGhostMarks (program: Program) : Program =
    let unmark (node: Node) : Node =
        { node with
            Variables = node.Variables |> List.map (fun v -> { v with Ghost = false })
        }

    { program with
        Nodes = List.map unmark program.Nodes
    }

let private ghostsOf (program: Program) : Set<string * string> =
    set
        [
            for node in program.Nodes do
                for variable in node.Variables do
                    if variable.Ghost then
                        node.Role, variable.Name
        ]

let private forModel (model: 'a option) (pass: 'a -> Program -> Program) : Program -> Program =
    Option.fold (fun _ -> pass) id model

/// The passes in their order, and the variables that were GHOST before the last one.
///
/// Recording for lies analyses the patterns and bodies, so it follows the passes that change those. It precedes `Outputs`, whose
/// ghosts are not the program's own values. The order of the added variables is part of the state layout and of emitted text.
let private run (passes: Passes) (written: Program) : Program * Set<string * string> =
    let onlyIf (isWanted: bool) (pass: Program -> Program) : Program -> Program = if isWanted then pass else id

    let observing (program: Program) : Program =
        match passes.Observes with
        | Observed.Formulas formulas ->
            let reads = lazy Reads.inProgram program formulas

            Outputs.record formulas program
            |> Links.record (fun record -> reads.Value.Contains(Reads.Source.Published record))
        | Observed.EveryFormula -> Outputs.recordAll program |> Links.record (fun _ -> true)

    let program =
        written
        |> onlyIf passes.AddsCompanions Mommie.Core.Typing.Companions.add
        |> passes.Links
        |> onlyIf passes.OrdersDeadlines Deadlines.ordered
        |> onlyIf passes.DefersIssuerSets IssuerSets.inProgram
        |> forModel passes.RecordsForLies (fun (model, adversary) program ->
            Narrowing.apply (Learning.record (Counts.universes adversary program model)) model)
        |> observing
        |> passes.Monitors
        |> forModel passes.RestartsIn Restarts.inModel

    onlyIf passes.KeepsGhosts withoutGhostMarks program, ghostsOf program

/// Marks a program for the reference machine, the checker and the TLA+.
type ForMachine = class end

/// Marks a program for `prove`.
type ForProver = class end

/// Marks a program for the obligations of a deployment.
type ForDeployment = class end

/// Marks a program for generated nodes or assertions.
type ForCSharp = class end

/// A program after the passes of one back end.
[<NoEquality; NoComparison>]
type Lowered<'BackEnd> =
    private
        {
            Result: Program
            Subject: Subject
            Unmarked: Set<string * string>
            By: Stances.Respondent
        }

    member this.Program: Program = this.Result

    member this.Uses(feature: Feature) : bool = uses this.Subject feature

    /// The GHOST variables by role and name, even if `Program` has them as ordinary ones.
    member this.Ghosts: Set<string * string> = this.Unmarked

    /// The features that the program uses, and about which the back end's result says nothing.
    member this.Ignored: Feature list = Stances.ignored this.By this.Uses

    /// The back end must report these errors in place of a result.
    member this.Refusals: Diagnostic list =
        Stances.refusals this.By this.Uses this.Result.Heading

let private lower<'BackEnd>
    (backEnd: Stances.Respondent)
    (subject: Program -> Subject)
    (passes: Passes)
    (written: Program)
    : Lowered<'BackEnd> =
    let program, ghosts = run passes written

    {
        Result = program
        Subject = subject program
        Unmarked = ghosts
        By = backEnd
    }

/// One check of a MODEL.
[<NoEquality; NoComparison>]
type LoweredCheck =
    {
        Lowered: Lowered<ForMachine>
        Model: Model
        /// the temporal property, if the check is of one
        Property: Property option
        /// the RESTART and AMNESIA clauses, even if the MODEL's budget has removed them
        WrittenRestarts: Fault list
    }

/// The check of a temporal property, or with None of the MODEL's invariants. `adversary` is None only if no verdict is given.
let forMachine
    (adversary: Settings.Adversary option)
    (property: Property option)
    (written: Program)
    (model: Model)
    : LoweredCheck =
    let defers = IssuerSets.isNeeded written model
    let own = if defers then IssuerSets.inModel written model else model

    let claims =
        match property with
        | Some temporal -> [ temporal ]
        | None ->
            written.Properties
            |> List.filter (fun p -> p.IsInvariant && List.contains p.Name model.Check)

    // A Byzantine node may repeat a message that it has seen. Ghost code and the claims about a real run may read any.
    let keepsMessages =
        adversary.IsNone
        || written.Proof.IsSome
        || written.Faults |> List.exists _.Kind.IsByzantine

    let passes: Passes =
        {
            AddsCompanions = false
            Links = Links.naming >> Links.record (fun _ -> keepsMessages)
            OrdersDeadlines = true
            DefersIssuerSets = defers
            RecordsForLies = adversary |> Option.map (fun sizes -> own, sizes)
            Observes = Observed.Formulas(List.map _.Formula claims @ own.GlobalBounds @ Walk.openingExprs own)
            Monitors =
                Monitors.install (
                    if adversary.IsSome then
                        List.map (fun (p: Property) -> p.Name) claims
                    else
                        []
                )
            RestartsIn = Some own
            KeepsGhosts = false
        }

    let subject (program: Program) : Subject =
        { ofProgram program with
            Models = [ own ]
            IsTemporal = property.IsSome
        }

    {
        Lowered = lower BackEnds.checker subject passes written
        Model = own
        Property =
            if defers then
                Option.map (IssuerSets.inProperty written) property
            else
                property
        WrittenRestarts = written.Restarts
    }

/// For `prove`, which translates patterns that use their issuer set as they stand. Its statements only accumulate, and a Byzantine
/// node has published anything, so the companions are exactly what the views see.
let forProver (written: Program) : Lowered<ForProver> =
    let passes: Passes =
        {
            AddsCompanions = true
            Links = Numbering.addWithGuesses
            OrdersDeadlines = true
            DefersIssuerSets = false
            RecordsForLies = None
            Observes = Observed.EveryFormula
            Monitors = Monitors.install []
            RestartsIn = None
            KeepsGhosts = false
        }

    lower BackEnds.prover ofProgram passes written

/// For a deployment, whose obligations concern the PUBLISHes and patterns as they are written.
let forDeployment (written: Program) : Lowered<ForDeployment> =
    let passes: Passes =
        {
            AddsCompanions = false
            Links = id
            OrdersDeadlines = false
            DefersIssuerSets = false
            RecordsForLies = None
            Observes = Observed.Formulas []
            Monitors = Monitors.install []
            RestartsIn = None
            KeepsGhosts = false
        }

    lower BackEnds.deployments ofProgram passes written

/// A real clock orders the deadlines. A simulation judges the INVARIANTs, so it keeps the ghosts and OUTPUTs that they read.
let private inCSharp (simulates: bool) (written: Program) : Passes =
    let judged = written.Properties |> List.filter (fun p -> simulates && p.IsInvariant)

    {
        AddsCompanions = false
        Links = id
        OrdersDeadlines = false
        DefersIssuerSets = true
        RecordsForLies = None
        Observes = Observed.Formulas(List.map _.Formula judged)
        Monitors = if simulates then id else Monitors.strip
        RestartsIn = None
        KeepsGhosts = simulates
    }

/// For generated nodes.
let forNodes (simulates: bool) (written: Program) : Lowered<ForCSharp> =
    lower BackEnds.nodes ofProgram (inCSharp simulates written) written

/// For the text of generated nodes, which also has what they do under a plan with companions.
let forNodeText (simulates: bool) (written: Program) : Lowered<ForCSharp> =
    let passes: Passes =
        { inCSharp simulates written with
            AddsCompanions = true
        }

    lower BackEnds.nodes ofProgram passes written

/// For the assertions and tests of hand-written bodies.
let forAssertions (written: Program) : Lowered<ForCSharp> =
    lower BackEnds.assertions ofProgram (inCSharp false written) written

/// The functions below apply passes early, for a program that a back end lowers again. Those passes do nothing the second time.
let private early (ordersDeadlines: bool) (observes: Observed) (written: Program) : Program =
    let passes: Passes =
        {
            AddsCompanions = false
            Links = id
            OrdersDeadlines = ordersDeadlines
            DefersIssuerSets = false
            RecordsForLies = None
            Observes = observes
            Monitors = id
            RestartsIn = None
            KeepsGhosts = false
        }

    fst (run passes written)

/// The program whose machines keep every OUTPUT that some formula reads, whatever their MODELs check. Sampled states need the
/// variables that the prover has, and `explore` evaluates any claim.
let observingAll (written: Program) : Program =
    early false Observed.EveryFormula written

/// The program whose sampled states have the positions and counters that the prover has.
let numbered (written: Program) : Program = Numbering.add written

/// The program whose machines have the monitor of this claim, even those that give no verdict of their own.
let monitoring (claim: string) (written: Program) : Program = Monitors.install [ claim ] written

/// A program that is being combined with its proof file. `complete` sees the ghosts that order deadlines and the positions of messages, since lemmas read them.
/// The OUTPUTs that `ghostCode` reads are then kept, because it runs in every check.
let withProof (complete: Program -> Program) (ghostCode: Expr list) (combined: Program) : Program =
    early true (Observed.Formulas []) (Numbering.add combined)
    |> complete
    |> early false (Observed.Formulas ghostCode)
