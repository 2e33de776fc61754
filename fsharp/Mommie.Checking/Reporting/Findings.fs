/// The violations and diagnostics that a search gives rise to.
module internal Mommie.Checking.Reporting.Findings

open Mommie.Core.Text
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Plan
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.Firing
open Mommie.Core.Semantics.Start
open Mommie.Checking
open Mommie.Checking.Runs
open Mommie.Checking.Result
open Mommie.Checking.Search.Explore

/// The violation behind a fault. By symmetry the run may lead to another state than the one that was found.
let violation (started: Started) (fault: Fault) (trace: Trace.Trace, last: State, failing: Failure) : Violation =
    let world = started.World
    let plan = world.Plan

    let noValue (name: string) (failure: Failure) : Violation =
        ClaimViolations.undefined world.Program name trace failure

    let stepClaim = Mommie.Core.Model.StepClaims.at plan.Invariants failing.Span

    match fault with
    | Fault.Invariant(i, _, Some _) -> noValue plan.Invariants[i].Name failing
    | Fault.Bound _ -> noValue "BOUND" failing
    | Fault.Invariant(i, _, None) -> ClaimViolations.inState started plan.Invariants[i] (trace, last)
    | Fault.Step _ when stepClaim.IsSome ->
        ClaimViolations.byNextStep started [ stepClaim.Value ] (trace, last)
        |> Option.defaultWith (fun () ->
            invalidOp $"internal error: no step from the run's last state breaks {stepClaim.Value.Name}")
    | Fault.Step _ ->
        let failure = failing

        let name =
            match List.tryLast trace.Steps with
            | Some s -> s.Transition
            | None -> ""

        let values =
            match List.tryLast trace.Steps with
            | Some s -> s.Bindings
            | None -> []

        match failure.Assertion with
        | Some condition ->
            {
                Kind = ViolationKind.Assertion
                Property = name
                Conjunct = Show.expr world.Program condition
                Span = failure.Span
                Message = failure.Message
                Cause = None
                Values = values
                Trace = trace
            }
        | None ->
            { noValue name failure with
                Values = values
            }

/// The diagnostic of a temporal property that was not decided.
let notDecided (model: Model) (p: Property) why mend =
    Diagnostic.warning "MOM4005" p.Span $"the temporal property {p.Name} of MODEL {model.Name} is not decided: {why}"
    |> Diagnostic.withMend mend

let coverage (plan: Plan) (fired: Map<string * int, int64>) =
    plan.Nodes
    |> List.collect (fun n ->
        n.Transitions
        |> List.mapi (fun i t ->
            {
                Role = n.Node.Role
                Transition = t.Transition.Name
                Span = t.Transition.Span
                Fired = defaultArg (fired.TryFind(n.Node.Role, i)) 0L
            }))

/// The transitions that *sinks* left out of the search for invariants, with their firings in the machines of the PROPERTYs.
let coverageOfSinks (written: Program) (plan: Plan) (answers: Liveness.Answers.Answer list) : Coverage list =
    [
        for node in written.Nodes do
            for t in node.Transitions do
                if List.contains (node.Role, t.Name) plan.LeftOut.Transitions then
                    {
                        Role = node.Role
                        Transition = t.Name
                        Span = t.Span
                        Fired =
                            answers
                            |> List.sumBy (fun a -> defaultArg (a.Fired.TryFind(node.Role, t.Name)) 0L)
                    }
    ]

/// The diagnostic that shows a violation at its place.
let complaint (model: Model) (v: Violation) : Diagnostic =
    Mending.diagnostic model.Name (Recording.violated v) v.Trace v.Cause

/// Why walks decide nothing, and what they came to.
let walksOnly (e: Search.Established.Established) =
    let made = e.Walked |> Option.map _.Made |> Option.defaultValue 0L

    let walks = if made = 1L then "walk" else "walks"
    let steps = if e.Depth = 1 then "step" else "steps"

    let atLeast =
        if Option.exists (fun (w: Walked) -> w.Uncounted) e.Walked then
            "at least "
        else
            ""

    $"it was simulated, not exhausted: no violation in {made} random {walks}, the longest of {e.Depth} {steps}, "
    + $"through {atLeast}{e.Distinct} distinct states"

/// What to know of a run in which a timeout has expired: nothing orders it with other delays.
let unordered (program: Program) (model: Model) (v: Violation) : Diagnostic list =
    let text (d: Delay) =
        match d.Times with
        | Some e -> $"{d.Duration} * {Show.operand program e}"
        | None -> d.Duration

    let delays =
        v.Trace.Steps
        |> List.choose (fun s ->
            program.Nodes
            |> List.collect _.Transitions
            |> List.tryFind (fun t -> Span.same t.Span s.Span && t.Name = s.Transition)
            |> Option.filter _.Passes.IsNone
            |> Option.bind _.Delay
            |> Option.map (fun d -> text d, s.Span))
        |> List.distinctBy fst

    match delays with
    // TIMELY says when the timeouts of a PROPERTY may expire.
    | _ when v.Kind.IsTemporal && model.Timely.IsSome -> []
    | [] -> []
    | (first, span) :: _ ->
        let others =
            program.Nodes
            |> List.collect _.Transitions
            |> List.choose _.Delay
            |> List.map text
            |> List.distinct
            |> List.filter ((<>) first)

        if others.IsEmpty then
            []
        else
            [
                Diagnostic.info
                    "MOM4020"
                    span
                    $"the timeout {first} expires in this run; the checker ignores the lengths of timeouts, so it may expire before any other, such as {others.Head}"
                |> Diagnostic.withMend
                    "If the protocol may rely on the order of these timeouts, make the longer timeout's transition wait for a statement that reports the shorter one's expiry (docs/language.md, Transitions)."
            ]

/// Quorums that the MODEL cannot fill.
let oversized (started: Started) : Diagnostic list =
    let world = started.World

    [
        for n in world.Plan.Nodes do
            for t in n.Transitions do
                for p in t.Transition.When do
                    match p.Issuer with
                    | AtLeast(_, set, Threshold.Weight(count, weights)) ->
                        match constant started set, constant started count, constant started weights with
                        | Some members, Some n, Some w when bigint n.Number > Operators.totalWeight w members.Items ->
                            let name = Show.expr world.Program set

                            Diagnostic.warning
                                "MOM4017"
                                p.Span
                                $"{t.Transition.Name} asks for a weight of {n.Number}, and {name} has {Operators.totalWeight w members.Items} in MODEL {world.Model.Name}: it never fires there"
                            |> Diagnostic.withMend $"Give {name} more weight in the MODEL, or ask for less."
                        | _ -> ()
                    | AtLeast(_, set, Threshold.Members count)
                    | ExactlyMany(_, set, count) ->
                        match constant started set, constant started count with
                        | Some members, Some n when n.Number > int64 members.Items.Length ->
                            let name = Show.expr world.Program set

                            Diagnostic.warning
                                "MOM4017"
                                p.Span
                                $"{t.Transition.Name} asks for {n.Number} of {name}, which has {members.Items.Length} in MODEL {world.Model.Name}: it never fires there"
                            |> Diagnostic.withMend $"Give {name} more members in the MODEL, or ask for fewer."
                        | _ -> ()
                    | _ -> ()
    ]

/// The warning for a MODEL that checks nothing.
let unchecked (resolved: ResolvedModel.ResolvedModel) : Diagnostic list =
    let model = resolved.Model

    if
        model.Check.IsEmpty
        && model.Reaches.IsEmpty
        && resolved.Program.Scenarios |> List.forall (fun s -> s.RunsIn <> model.Name)
    then
        [
            Diagnostic.warning "MOM4006" model.Span $"MODEL {model.Name} checks no property"
            |> Diagnostic.withMend "Declare an INVARIANT, or name one after CHECK."
        ]
    else
        []

/// A note for each transition that never fired.
let silent (model: Model) (covered: Coverage list) : Diagnostic list =
    covered
    |> List.filter (fun c -> c.Fired = 0L)
    |> List.map (fun c ->
        Diagnostic.info "MOM4007" c.Span $"transition {c.Transition} of {c.Role} never fired in MODEL {model.Name}")

/// The warning for a property in a simulation, which evaluated it of so many fair runs.
let onlyWalked (model: Model) (p: Property) (judged: int64) : Diagnostic =
    notDecided
        model
        p
        (if judged > 0L then
             $"""it was only checked on {Budgets.counted judged "random walk"}"""
         else
             "no random walk checked it")
        "Check the MODEL without simulating it."

/// The warning for a property whose search gave no verdict.
let undecided (written: Program) (model: Model) (p: Property, answer: Liveness.Answers.Answer) : Diagnostic option =
    let fix =
        if model.Timely.IsNone && not written.Durations.IsEmpty then
            "Bound the timeouts with TIMELY, make the MODEL smaller, or leave the property out of CHECK."
        else
            "Make the MODEL smaller, or list only the invariants after CHECK to leave the property unchecked."

    match answer.Verdict with
    | Verdict.Undecided why -> Some(notDecided model p why (defaultArg answer.Fix fix))
    | Verdict.Holds
    | Verdict.Violated -> None
