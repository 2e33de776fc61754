/// The `bound` lines of a report: everything that restricts some check of a MODEL, whichever checker made it.
module Mommie.Core.Semantics.BoundLines

open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Restrictions
open Mommie.Core.Semantics.Plan
open Mommie.Core.Semantics.ResolvedModel

/// The restrictions of a MODEL.
type Lines =
    {
        /// those that an item of the MODEL widens
        Limits: Limit list
        /// all of them, as sentences
        All: string list
        /// those of them that need no attention: what the user has written, how every MODEL treats lies, and what restricts nothing
        Remarks: string list
    }

/// What the checker leaves out about PURE EXTERNs, for arguments that it cannot enumerate.
let private ofExterns (plan: Plan) : Limit list =
    let isOpen: Extern -> bool = Learnable.hasOpenArguments plan.Program plan.Model

    [
        for e in plan.Program.Externs do
            match e.Result with
            | Some(TOpaque result) when
                List.contains e.Name plan.PureChoices
                && plan.Answers[e.Name].IsInterpreted
                && isOpen e
                ->
                {
                    Text =
                        $"for arguments outside the universe of inputs, the results of {e.Name} are all distinct or all equal"
                    Widen = result + " = {x, y}; INT a .. b;"
                    Chosen = Chosen.ByTool $"some results of {e.Name}"
                }
            | _ when List.contains e.Name plan.PureChoices && isExtrapolated plan e ->
                {
                    Text = $"for arguments outside the universe of inputs, {e.Name} is always TRUE or always FALSE"
                    Widen = "DEPTH n; INT a .. b;"
                    Chosen = Chosen.ByTool $"some results of {e.Name}"
                }
            | _ -> ()
    ]

let private ofKnowledge (plan: Plan) : string list =
    [
        for digest in Learnable.digestsInLies plan.Program do
            $"Byzantine nodes use 1 junk {show digest} beside the digests of what they have seen or can invent"
        for e, opaque in Learnable.externsInLies plan.Program plan.Model do
            if not (List.contains opaque plan.Junk) && e.Kind.IsReads then
                $"Byzantine nodes use only those results of {e.Name} that honest nodes have computed"
            elif Learnable.hasOpenArguments plan.Program plan.Model e then
                $"for arguments outside the universe of inputs, Byzantine nodes use only those results of {e.Name} that honest nodes compute or test for"
    ]

let private ofFairness (plan: Plan) : string list =
    if plan.Live.IsSome && plan.Byzantine then
        plan.Nodes |> List.collect (fun n -> SkippedChecks.ofLies n.Tracked n.Node)
    else
        []

let private ofSinks (program: Program) (isAlone: bool) (pruned: Sinks.LeftOut) : string list =
    let isDeclared (name: string) : bool =
        program.Records |> List.exists (fun r -> r.Name = name && r.Origin.IsDeclared)

    let names =
        [
            for _, name in pruned.Transitions -> "transition " + name
            for _, name in pruned.Variables -> "variable " + name
            for name in List.filter isDeclared pruned.Records -> "published " + name
        ]

    match String.concat ", " names with
    | "" -> []
    | listed when isAlone -> [ $"nothing checked depends on {listed}: left out" ]
    | listed -> [ $"no invariant depends on {listed}: left out of their search" ]

let private title (check: Check) : string =
    match check with
    | Check.Property property -> $"PROPERTY {property.Name}"
    | Check.Reachable goal -> $"REACHABLE {goal.Name}"
    | Check.Scenario scenario -> $"SCENARIO {scenario.Title}"
    | Check.Invariants
    | Check.Runs -> ""

/// The lines for the machine `first` and the `others` of its MODEL. A check with other limits on sizes than `first` gets lines of its own.
let describe (resolved: ResolvedModel) (first: Plan) (others: Check list) : Lines =
    let rest = [ for check in others -> check, resolved.Plan(check, allReductions) ]
    let plans = first :: List.map snd rest
    let sizes = Bounding.describe first

    let differing =
        [
            for check, plan in rest do
                for limit in Bounding.describe plan |> List.except sizes do
                    { limit with
                        Text = $"{title check}: {limit.Text}"
                    }
        ]

    let limits =
        List.collect (fun (plan: Plan) -> plan.Limits) plans
        @ sizes
        @ differing
        @ List.collect ofExterns plans
        |> List.distinct

    let sinks = ofSinks resolved.Program others.IsEmpty first.LeftOut
    let opening = Mommie.Core.Model.Openings.describe resolved.Model

    let remarks =
        List.collect (fun plan -> plan.Bounds @ ofKnowledge plan) plans
        @ List.truncate 1 opening
        @ sinks

    let bounds =
        List.collect (fun plan -> plan.Bounds @ ofKnowledge plan @ ofFairness plan) plans
        @ opening
        @ SkippedChecks.describe resolved.Program resolved.Model
        @ sinks

    {
        Limits = limits
        Remarks = remarks
        All = List.map _.Text limits @ bounds |> List.distinct
    }

/// The line of a search that has left a state unexplored.
let cutOff (model: Model) : string =
    $"{Mommie.Core.Model.Links.cutsIn model} cut off some runs: states outside it were checked, but not explored further"

/// The lines that a MODEL which holds has only if a search has reached their limits.
let whenReached (program: Program) (model: Model) : string list =
    SkippedChecks.someOrders
    :: cutOff model
    :: List.map _.Text (ofQueues program model)

/// The lines without the limits that a MODEL which holds has never reached. `notes` are those of its searches for invariants and
/// PROPERTYs, and `isCut` says whether they left a state unexplored.
///
/// A REACHABLE or a START has a search of its own, of which nothing is known here. It may fill a queue that the others leave out. But
/// *sinks* keeps every loop whose order may matter, with all that it reads, so that search meets no longer loop unless it has larger values.
let reached (resolved: ResolvedModel) (first: Plan) (notes: LieLog.Note list, isCut: bool) (lines: Lines) : Lines =
    let hasOwnSizes (goal: Reachable) : bool =
        Bounding.describe (resolved.Plan(Check.Reachable goal, allReductions))
        <> Bounding.describe first

    let unreached: string list =
        [
            if resolved.Goals.IsEmpty && resolved.Model.Opening.IsNone && not isCut then
                yield! ofQueues first.Program first.Model |> List.map _.Text

            if
                List.contains SkippedChecks.someOrders lines.All
                && not (notes |> List.exists _.Fact.IsSkipsOrders)
                && not (List.exists hasOwnSizes resolved.Goals)
            then
                SkippedChecks.someOrders
        ]

    { lines with
        Limits =
            lines.Limits
            |> List.filter (fun limit -> not (List.contains limit.Text unreached))
        All = List.except unreached lines.All
    }
