/// Programs as TLA+ files: one module per program (one more for MODELs whose state has other components) and one per temporal property, a module and a
/// configuration per MODEL and what it checks.
module Mommie.Core.Tla.Emit

open System.Collections.Generic
open System.IO
open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.ResolvedModel
open Mommie.Core.Tla.Names
open Mommie.Core.Tla.Scope

/// What a MODEL became.
type ModelEmission =
    {
        Model: string
        Resolved: ResolvedModel
        /// the plan of the MODEL, as the embedded checker has it: for its invariants, one temporal property or one REACHABLE
        Plan: Plan.Plan
        /// the name of its module, without extension; its files are `Root.tla` and `Root.cfg`
        Root: string
        /// the names of the module, to read TLC's output back
        Emission: Emission
        /// by the name of a model value: the principal or opaque value that it stands for
        Atoms: Map<string, string>
        /// the names and texts of its own two files and of the module they extend
        Files: (string * string) list
    }

/// The files of a program.
type Emitted =
    {
        /// names and texts, in a fixed order
        Files: (string * string) list
        Models: ModelEmission list
        /// warnings: what was left out, and why
        Remarks: Diagnostic list
    }

/// The limits of the per-run budgets, which a module has as literals. A budget for PROPERTYs does not distinguish other modules.
let private limits (plan: Plan.Plan) : int64 list =
    [
        for budget in Mommie.Core.Syntax.RunBudgets.all do
            if plan.Live.IsSome || Budgets.concernsInvariants plan.Program budget then
                Plan.limitOf plan budget
    ]

/// The NODEs that record for lies. What they record depends on the MODEL's sizes.
let private recording (plan: Plan.Plan) : Node list =
    plan.Program.Nodes |> List.filter (_.Variables >> List.exists Learnable.isStore)

/// What decides whether two MODELs can share a module: their states have the same components, and the same things are constants.
let private shape (plan: Plan.Plan) =
    let kinds =
        plan.Answers
        |> Map.toList
        |> List.map (fun (f, a) ->
            f,
            (match a with
             | Plan.Answer.Defined _ -> 0
             | Plan.Answer.Reads -> 1
             | Plan.Answer.Restores -> 2
             | Plan.Answer.Interpreted -> 3
             | Plan.Answer.Choice -> 4))

    (plan.LeftOut, Outputs.recorded plan.Program, Proofs.monitored plan.Program |> List.map _.Name),
    (plan.Crashes, plan.Published),
    (plan.Model.Opening |> Option.map (fun _ -> plan.Model.Name)),
    Plan.countedBudgets plan,
    (plan.Model.Timely |> Option.filter (fun _ -> plan.Live.IsSome)),
    (plan.Live |> Option.map _.Retire),
    plan.Externs,
    plan.PureChoices,
    kinds,
    (plan.Model.Carriers |> List.map fst |> List.sort),
    (plan.Sizes.Longest.Most, plan.Sizes.Deepest.Most),
    (plan.Strings, recording plan),
    limits plan

/// Why the plan has no module at all.
let private refusals (plan: Plan.Plan) : Diagnostic list =
    plan.Problems
    @ Stances.refusals BackEnds.tla plan.Features.Contains plan.Model.Span

/// READS whose answer is chosen, in expressions: TLA+ has no expression with several values.
let private problems (plan: Plan.Plan) =
    let chosen f =
        match Map.tryFind f plan.Answers with
        | Some Plan.Answer.Choice -> true
        | Some Plan.Answer.Interpreted -> true
        | _ -> false

    let inNode (n: Node) =
        Walk.nodeExprs n
        @ (Walk.nodeStatements n
           |> List.filter _.Node.IsRetire
           |> List.collect Walk.selectorExprs)
        |> Seq.collect Walk.all
        |> Seq.choose (fun e ->
            match e.Node with
            | CallReads(f, _) when chosen f ->
                Some(
                    Diagnostic.error
                        "MOM5002"
                        e.Span
                        $"cannot emit this call as TLA+: EXTERN READS {f} has several possible results in MODEL {plan.Model.Name}, but a TLA+ expression has only one value"
                    |> Diagnostic.withMend $"Define {f} in the MODEL, or call it as a statement: T x <- {f}();"
                )
            | _ -> None)
        |> List.ofSeq

    refusals plan @ List.collect inNode plan.Program.Nodes

/// One machine of a MODEL, with the plan that its module is built from.
type private Machine =
    {
        Owner: ResolvedModel
        Check: Check
        Layout: Plan.Plan
    }

    member this.Model: Model = this.Owner.Model

let private machineOf (check: Check) (resolved: ResolvedModel) : Machine =
    {
        Owner = resolved
        Check = check
        Layout = resolved.EmittedPlan check
    }

let private fileName (program: Program) (sourceFile: string) : string =
    match Path.GetFileName sourceFile with
    | "" -> program.Name + ".mommie"
    | name -> OneLine.oneLine name

/// Names and builds the modules of one program. A name depends on those that were taken before it.
[<Sealed>]
type private Emitter(program: Program, sourceFile: string) =
    let taken = HashSet<string>()

    let moduleName (prefix: string) (parts: string list) : string =
        let preferred = prefix + String.concat "_" (List.map legal (program.Name :: parts))

        let name =
            Seq.append (Seq.singleton preferred) (Seq.initInfinite (fun i -> $"{preferred}_{i + 2}"))
            |> Seq.find (fun n ->
                not (reserved.Contains n)
                && not (reservedModules.Contains n)
                && not (taken.Contains(n.ToLowerInvariant())))

        taken.Add(name.ToLowerInvariant()) |> ignore
        name

    let emission (plan: Plan.Plan) (name: string) : Emission =
        let names = Names()
        names.Global("module", name) |> ignore

        {
            Plan = plan
            File = fileName program sourceFile
            Names = names
            Restricted = set [ for lies in List.collect _.Lies program.Models -> lies.Record ]
            FaultyChosen = program.Models |> List.exists _.Faulty.IsSome
            Longest = plan.Sizes.Longest.Most
            Deepest = plan.Sizes.Deepest.Most
            Demands = HashSet<string>()
            Candidates = List<Mommie.Core.Tla.Tree.Definition>()
            Changing = HashSet<string>()
        }

    let modelOf (e: Emission) (name: string, text: string) (machine: Machine, root: string) : ModelEmission =
        let model =
            { machine.Layout.Model with
                ExternFree = machine.Model.ExternFree
            }

        let files = Models.build e name root { machine.Layout with Model = model }

        {
            Model = model.Name
            Resolved = machine.Owner
            Plan = machine.Owner.Plan(machine.Check, Plan.allReductions)
            Root = root
            Emission = e
            Atoms = files.Atoms
            Files =
                [
                    name + ".tla", text
                    root + ".tla", Printer.print files.Module
                    root + ".cfg", files.Configuration
                ]
        }

    /// One module for machines of one shape, and the files of the wanted MODELs among them. `claim` names their property, if they have
    /// one. A module that is not the `isPlain` one of its claim is named after its first MODEL. Raises `Formula.Unsayable`.
    member _.Group
        (claim: string list, isPlain: bool, group: Machine list, isWanted: Model -> bool)
        : ModelEmission list =
        let name =
            moduleName "" (if isPlain then claim else claim @ [ group.Head.Model.Name ])

        let roots =
            [
                for machine in group -> machine, moduleName "MC" (machine.Model.Name :: claim)
            ]

        let invariants =
            group
            |> List.collect _.Layout.Invariants
            |> List.distinctBy _.Name
            |> List.sortBy (fun p -> program.Properties |> List.tryFindIndex (fun q -> q.Name = p.Name))

        match roots |> List.filter (fun (machine, _) -> isWanted machine.Model) with
        | [] -> []
        | wanted ->
            let e = emission group.Head.Layout name
            let text = Printer.print (Modules.build e invariants name)
            List.map (modelOf e (name, text)) wanted

let private byShape (machines: Machine list) : Machine list list =
    machines |> List.groupBy (_.Layout >> shape) |> List.map snd

let private notEmitted (p: Property) (model: Model) (span: Span, why: string, fix: string) : Diagnostic =
    Diagnostic.warning "MOM5001" span $"PROPERTY {p.Name} of MODEL {model.Name} is not emitted as TLA+: {why}"
    |> Diagnostic.withMend $"{fix}; or omit this property from the MODEL's CHECK list."

/// A temporal property has a machine, and so a module, of its own.
let private ofProperty
    (emitter: Emitter)
    (models: ResolvedModel list)
    (isWanted: Model -> bool)
    (p: Property)
    : (ModelEmission list * Diagnostic list) list =
    let emitGroup (index: int) (group: Machine list) : ModelEmission list * Diagnostic list =
        let refused (reason: Span * string * string) : ModelEmission list * Diagnostic list =
            [],
            [
                for machine in group do
                    if isWanted machine.Model then
                        notEmitted p machine.Model reason
            ]

        try
            match refusals group.Head.Layout with
            | [] -> emitter.Group([ p.Name ], (index = 0), group, isWanted), []
            | problem :: _ -> refused (problem.Span, problem.Message, "Change that")
        with Formula.Unsayable(span, why) ->
            refused (
                span,
                why,
                "Quantify over a role's set, and move HONEST, CORRECT and other conditions inside the formula"
            )

    models
    |> List.filter (fun resolved -> List.contains p.Name resolved.Model.Check)
    |> List.map (machineOf (Check.Property p))
    |> byShape
    |> List.mapi emitGroup

let private unknownModels (program: Program) (names: string list) : Diagnostic list =
    let declared = List.map (fun (m: Model) -> m.Name) program.Models

    [
        for name in List.except declared names ->
            Diagnostic.error "MOM5003" Span.none $"the program has no MODEL {name}"
            |> Diagnostic.withMend
                $"""It has {(if declared.IsEmpty then
                                 "none"
                             else
                                 String.concat ", " declared)}."""
    ]

/// Emits the MODELs named (all where none is named). `sourceFile`: the program's file; only its name is used.
let emit (program: Program) (models: string list) (sourceFile: string) : Result<Emitted, Diagnostic list> =
    let isWanted (m: Model) : bool =
        models.IsEmpty || List.contains m.Name models

    let resolved = [ for m in program.Models -> ResolvedModel(program, m) ]
    let safety = List.map (machineOf Check.Invariants) resolved

    let errors =
        [
            yield! unknownModels program models
            for machine in safety |> List.filter (_.Model >> isWanted) do
                yield!
                    machine.Owner.Refusal
                    |> Option.fold (fun _ -> _.Errors) (problems machine.Layout)
        ]
        |> List.distinctBy (fun d -> d.Code, d.Span.File, d.Span.StartLine, d.Span.StartColumn, d.Message)

    if errors.IsEmpty then
        let emitter = Emitter(program, sourceFile)

        // A MODEL of PROPERTYs alone still has ASSERTs and evaluation errors. Its module is named last, so that it takes no other's name.
        let withoutInvariants, withInvariants =
            safety
            |> List.partition (fun machine -> machine.Layout.Invariants.IsEmpty && not machine.Layout.Temporal.IsEmpty)

        let emitSafety (isFirst: bool) (machines: Machine list) : ModelEmission list =
            byShape machines
            |> List.mapi (fun index group -> emitter.Group([], isFirst && index = 0, group, isWanted))
            |> List.concat

        let forInvariants = emitSafety true withInvariants

        let forProperties =
            program.Properties
            |> List.filter (fun p -> not p.IsInvariant)
            |> List.collect (ofProperty emitter resolved isWanted)

        let all =
            forInvariants
            @ emitSafety withInvariants.IsEmpty withoutInvariants
            @ List.collect fst forProperties

        Ok
            {
                Files = all |> List.collect _.Files |> List.distinct
                Models = all
                Remarks = List.collect snd forProperties
            }
    else
        Error errors

/// The module whose only invariant is the negation of a REACHABLE. The MODEL must not be refused.
let emitGoal (resolved: ResolvedModel) (goal: Reachable) (sourceFile: string) : Result<ModelEmission, Diagnostic list> =
    let machine = machineOf (Check.Reachable goal) resolved

    match problems machine.Layout with
    | [] -> Ok (Emitter(resolved.Program, sourceFile).Group([ goal.Name ], true, [ machine ], (fun _ -> true))).Head
    | errors -> Error errors
