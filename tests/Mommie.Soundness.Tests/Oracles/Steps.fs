/// Oracles for claims about steps. The expected verdicts come from the probes' values in the states on either side of each edge, so
/// they share no evaluation of OLD, and no test of what a step changes, with the product.
module internal Mommie.Soundness.Tests.Oracles.Steps

open System
open System.Collections.Generic
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Soundness.Tests
open Mommie.Soundness.Tests.Oracles.Subject

/// What a step shows of one choice of nodes: each watched probe before and after it, whether it changes the watched variable, and, for a
/// claim with RESTARTING, whether it is a restart.
type private Observation = bool list

let private make: Type -> ExprNode -> Expr = Build.make

let private old (e: Expr) : Expr =
    make e.Type (BuiltinCall(Builtin.Old, [ e ]))

let private negation (e: Expr) : Expr = make TBool (Unary(UnaryOp.Not, e))

/// The observations of all steps that change what these expressions read, and of all restarts if those are watched. None if the search fails.
let private observe
    (subject: Subject)
    (generators: Generator list)
    (probes: Expr list, variable: Expr option, watchesRestarts: bool)
    : Set<Observation> option =
    let watched = probes @ Option.toList variable
    let reads = Reads.inProgram subject.Program (watched @ List.map _.Source generators)

    let row =
        Tuple(
            make (TSeq TBool) (SeqLiteral [ for g in generators -> make g.Binder.Type (Local g.Binder.Name) ])
            :: watched
        )

    let rows =
        make (TSet TBottom) (SetComprehension(make TBottom row, List.map Generate generators))

    let search (started: Start.Started) (placements: (Value * Value) list) : Set<Observation> =
        let world, machine, ctx, scope =
            started.World, Step.Machine started, Start.context started, Evaluate.Scope None

        let code = started.Compiler.Expr scope rows
        let within = Mommie.Checking.StateConditions.bound started (Start.context started)

        let seen, found, waiting =
            HashSet<uint64>(), HashSet<Observation>(HashIdentity.Structural), Queue<State>()

        let places =
            [
                for node in world.Instances do
                    for k, v in List.indexed node.Plan.Node.Variables do
                        if reads.Contains(Reads.Source.NodeVariable(node.Plan.Node.Role, v.Name)) then
                            node.Base + k
                for KeyValue(record, place) in world.PublishedAt do
                    if reads.Contains(Reads.Source.Published record) then
                        place
            ]

        let rowsIn (state: State) : Value[] =
            ctx.State <- View.Plain state
            ctx.Frame <- Array.zeroCreate (max 1 scope.Size)
            (code ctx).Items

        let reach (state: State) : unit =
            if seen.Add(fingerprint state) && (within (View.Plain state)).IsTrue then
                waiting.Enqueue state

        let visit (state: State) (move: Firing.StepId) (next: State) (_: Firing.Failure option) : unit =
            reach next

            let isRestart = move.Kind.IsRestart || move.Kind.IsAmnesia

            if
                (watchesRestarts && isRestart)
                || places |> List.exists (fun place -> state[place] <> next[place])
            then
                for before, after in Array.zip (rowsIn state) (rowsIn next) do
                    found.Add
                        [
                            for i in 1 .. probes.Length do
                                yield! [ isTrue before.Items[i]; isTrue after.Items[i] ]
                            if variable.IsSome then
                                yield Array.last before.Items <> Array.last after.Items
                            if watchesRestarts then
                                yield isRestart
                        ]
                    |> ignore

        Start.initial started placements (Array.copy >> reach)

        while waiting.Count > 0 do
            let state = waiting.Dequeue()
            machine.Successors(state, Step.Visit(visit state))

        Set found

    startOf Plan.stateReductions subject.Program
    |> Option.bind (fun started -> Start.placements started |> Result.toOption |> Option.map (search started))

/// A claim that no step is observed so, for one that some step is and for one that differs from it in a single bit.
let private derive (subject: Subject) : CloseCalls.Claim list =
    let random = Random(int subject.Space.States * 31 + subject.Space.Reached.Count)

    let shuffled (items: 'a list) : 'a list =
        items |> List.sortBy (fun _ -> random.Next())

    match Exploration.probesOf subject.Program with
    | Some(generators, all) when subject.Space.Ending.IsExhausted ->
        let probes =
            List.filter Reads.dependsOnState all
            |> shuffled
            |> List.truncate (1 + random.Next 2)

        let isOfWitness (e: Expr) : bool =
            match e.Node with
            | NodeVariable({ Node = Local name }, _, _) -> generators |> List.exists (fun g -> g.Binder.Name = name)
            | _ -> false

        let variable =
            all
            |> Seq.collect Walk.all
            |> Seq.filter isOfWitness
            |> List.ofSeq
            |> shuffled
            |> List.tryHead

        let watchesRestarts = random.Next 2 = 0 || (probes.IsEmpty && variable.IsNone)

        let atoms =
            [
                for probe in probes do
                    yield! [ old probe; probe ]
                for v in Option.toList variable -> make TBool (Binary(BinaryOp.NotEqual, v, old v))
                if watchesRestarts then
                    yield make TBool (BuiltinCall(Builtin.Restarting, []))
            ]

        let claim (observed: Set<Observation>) (excluded: Observation) : CloseCalls.Claim =
            let literals =
                List.map2 (fun atom value -> if value then atom else negation atom) atoms excluded

            let isSo =
                literals |> List.reduce (fun a b -> make TBool (Binary(BinaryOp.And, a, b)))

            {
                Formula = make TBool (Quantified(Quantifier.Forall, generators, negation isSo))
                Holds = not (observed.Contains excluded)
            }

        [
            for observed in Option.toList (observe subject generators (probes, variable, watchesRestarts)) do
                for one in List.truncate 1 (shuffled (Set.toList observed)) do
                    let bit = random.Next one.Length
                    yield! [ claim observed one; claim observed (List.updateAt bit (not one[bit]) one) ]
        ]
    | _ -> []

let private compare (judge: Subject -> CloseCalls.Claim -> Outcome) (subject: Subject) : Outcome =
    derive subject |> List.map (judge subject) |> combine

let private byEngine (reductions: Set<Plan.Reduction>) (subject: Subject) (claim: CloseCalls.Claim) : Outcome =
    let outcome = Safety.verdicts reductions [ claim ] subject

    if reductions.IsEmpty then
        excusingLies subject outcome
    else
        outcome

/// The checker, with every reduction and with none.
let oracles: Oracle list =
    [
        oracle 1 "steps: verdicts" (compare (byEngine Plan.allReductions))
        oracle 1 "steps: all off" (fun subject ->
            match Exploration.explore (fun _ -> None) variantStates (safetyPlan Set.empty subject.Program) with
            // The other oracles say whether an error that only this search has is right.
            | Some space when space.Ending.IsExhausted -> compare (byEngine Set.empty) subject
            | _ -> Outcome.Skipped)
    ]

let ofTlc (jvm: Mommie.Testing.ResidentTlc.Jvm) : Oracle =
    let byTlc (subject: Subject) : Outcome =
        match derive subject with
        | [] -> Outcome.Skipped
        | claims ->
            let claim = claims[int subject.Space.States % claims.Length]
            let program = CloseCalls.claiming claim.Formula subject.Program
            Tlc.ask jvm false program (_.Verdict >> expect ("TLC on " + Show.expr program claim.Formula) claim.Holds)

    oracle 1 "steps: TLC" (Tlc.excusing byTlc)

/// The prover gets no sampled states, and searches for no violation.
let ofProver (solver: Mommie.Proof.Solver.ISolver) : Oracle =
    oracle 1 "steps: prove" (fun subject ->
        if Mommie.Checking.Refutation.isCoveredByProofs subject.Program subject.Model then
            compare (Prover.judgeClaim solver) subject
        else
            Outcome.Skipped)
