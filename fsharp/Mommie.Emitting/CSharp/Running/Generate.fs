/// `mommie generate`: C# that runs the nodes of a program.
module Mommie.Core.CSharp.Running.Generate

open Mommie.Core.Text
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Growth
open Mommie.Core.CSharp
open Mommie.Core.CSharp.Tree
open Mommie.Core.CSharp.Context

/// How to generate.
type Options =
    {
        /// the namespace of the generated types
        Namespace: string
        /// the program's file; only its name is written, never its folder
        SourceFile: string
        /// the hash of the program, by which nodes know that they run the same one
        Hash: string
        /// transitions whose bodies are hand-written, as `Replica.Execute`; those with a BODY are anyway
        ByHand: string list
        /// whether bodies that the program says are hand-written run as it specifies them: nobody has written them
        PlaysBodies: bool
        /// whether the run is simulated: then ghost variables are kept, and a class sees whether the INVARIANTs hold
        Simulates: bool
    }

let private isWrittenByHand (playsBodies: bool) (byHand: string list) (n: Node) (t: Transition) : bool =
    (t.BodyProgram.IsSome && not playsBodies)
    || List.contains (n.Role + "." + t.Name) byHand

let private analyse (p: Program) (isByHand: Node -> Transition -> bool) : Stability.Firings list =
    [ for n in p.Nodes -> Stability.Firings(Inlining.Inliner(p, n), isByHand n) ]

/// What is bounded, and what may grow, in generated nodes. `byHand` is as in `Options`.
let growth (byHand: string list) (p: Program) : Report.Finding list =
    let p = (Lowering.forNodes false p).Program
    Report.findings p (analyse p (isWrittenByHand false byHand))

/// The matching plan of each transition in generated nodes, with its scans. `byHand` is as in `Options`.
let plans (byHand: string list) (p: Program) : Explaining.Entries.TransitionPlan list =
    let lowered = Lowering.forNodes false p
    Explaining.Explain.plans lowered (analyse lowered.Program (isWrittenByHand false byHand))

/// The quorum patterns whose guards have a part that does not prune the search for a quorum.
let unprunedQuorums (p: Program) : (Transition * Pattern) list =
    let cx = Context(Lowering.forNodes false p, "", "", true)

    [
        for n in cx.Program.Nodes do
            for t in n.Transitions do
                for choice, rest in QuorumPlans.choices cx n t do
                    match choice.Origin with
                    | MatchSteps.Origin.Pattern pattern when
                        QuorumRules.hasOpaque (QuorumPlans.pruning cx n t choice rest).Rule
                        ->
                        t, pattern
                    | _ -> ()
    ]

/// The files by name, ready to write, and warnings (MOM5105); line ends are `\n`. Errors: MOM5101, something cannot run at a node; MOM5102,
/// the namespace is none.
let files (options: Options) (written: Program) : Result<(string * string) list * Diagnostic list, Diagnostic list> =
    let lowered = Lowering.forNodeText options.Simulates written
    let p = lowered.Program

    let cx =
        Context(
            lowered,
            options.SourceFile,
            options.Namespace,
            true,
            KeptGhosts = lowered.Ghosts,
            Simulates = options.Simulates
        )

    if not (Names.isNamespace options.Namespace) then
        cx.Errors.Add(Emit.badNamespace options.Namespace)

    let transitions =
        [
            for n in p.Nodes do
                for t in n.Transitions do
                    if t.Passes.IsNone then
                        n.Role + "." + t.Name
        ]

    for asked in options.ByHand do
        if not (List.contains asked transitions) then
            cx.Errors.Add(
                Diagnostic.error "MOM5103" Span.none ("the program has no transition " + asked)
                |> Diagnostic.withMend ("name one of " + String.concat ", " transitions)
            )

    cx.Errors.AddRange(List.collect EndlessLoops.errors p.Nodes)

    let isByHand = isWrittenByHand options.PlaysBodies options.ByHand
    let viewing = (Lowering.forNodes options.Simulates written).Program
    let analyses = analyse viewing isByHand

    let accompanied (n: Node) : Stability.Firings option =
        if Mommie.Core.Typing.Companions.hasViews written then
            Some(Stability.Firings(Inlining.Inliner(p, n), isByHand n))
        else
            None

    let anyByHand =
        p.Nodes |> List.exists (fun n -> List.exists (isByHand n) n.Transitions)

    cx.HasAssertions <- anyByHand
    let constants = Declarations.constants cx
    // What records calls is for hand-written bodies alone.
    let externs = Declarations.externs cx |> List.truncate (if anyByHand then 2 else 1)
    let scope = Declarations.scope cx
    let functions = Declarations.functions cx

    let nodes =
        List.zip p.Nodes analyses
        |> List.map (fun (n, analysis) ->
            Names.pascal n.Role,
            [ Nodes.interfaceDeclaration cx n; Nodes.stateDeclaration cx n ]
            @ Declarations.nodeFunctions cx n
            @ Cores.declarations cx n (isByHand n) (Deadness.rules analysis (accompanied n)))

    let formats = Formats.declarations cx
    let standIn = StandIns.declarations cx

    let mayGrow =
        [
            for f in Report.findings viewing analyses do
                if f.Verdict.IsMayGrow then
                    f.Role + "." + f.Name
        ]

    let program =
        Programs.declaration cx options.Hash mayGrow (fun n -> List.exists (isByHand n) n.Transitions)

    let traced = Programs.tracedExterns cx

    let judge = if options.Simulates then [ Judges.declaration cx ] else []

    let outline =
        if anyByHand then
            [ Outlines.declaration cx isByHand ]
        else
            []

    // Last: which parts of records there are is known only now.
    let types = Records.types cx

    if cx.Errors.Count > 0 then
        Error(Diagnostic.sort (List.ofSeq cx.Errors))
    else
        let warnings =
            p.Nodes
            |> List.collect (fun n -> List.collect (Undoing.warnings p n) n.Transitions)
            |> List.distinct

        [
            "Types", types
            "Program", [ program; constants ] @ externs @ traced @ [ scope ] @ functions @ outline
            "Formats", formats
            "StandIn", standIn
            yield! nodes
            "Judge", judge
        ]
        |> List.filter (fun (_, declarations) -> not (List.isEmpty declarations))
        |> Names.fileNames p.Name
        |> List.map (fun (name, declarations) ->
            name,
            Printer.printFile
                cx.File
                {
                    Name = name
                    Verb = "generate"
                    Namespace = options.Namespace
                    Usings =
                        [
                            "Mommie.Runtime.Nodes"
                            "Mommie.Runtime.Nodes.Matching"
                            "Mommie.Runtime.Wire"
                        ]
                    Declarations = declarations
                })
        |> fun files -> Ok(files, Diagnostic.sort warnings)
