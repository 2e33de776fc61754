/// Evaluates what the prover takes to be due in the states of the checker's machine for a PROPERTY.
module internal Mommie.Proof.Tests.Induction.DueOracle

open System
open System.Collections.Generic
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Checking.Sample
open Mommie.Induction
open Mommie.Induction.Symbols
open Mommie.Induction.Terms
open Mommie.Induction.Formulas
open Mommie.Induction.TransitionSystem

/// A sample has only variables and statements. So each relation `Meaning.Held` becomes a variable, and so do the values that quantifiers
/// need besides those of the state.
let private setVariable (name: string) (item: Type) : Variable =
    {
        Name = name
        Type = TSet item
        Initial = Build.make (TSet item) (SetLiteral [])
        Ghost = true
        Stable = false
        Doc = []
        Span = Mommie.Core.Text.Span.none
    }

let private heldVariable (symbol: Symbol, pattern: Pattern) : Variable =
    setVariable symbol.Name (TTuple [ TPrincipal; TRecord pattern.Record ])

let private domainVariables (program: Program) : Variable list =
    [
        for declared in program.Records do
            setVariable declared.Name (TRecord declared.Name)
        setVariable "integers" TInt
        setVariable "quorums" (TSet TPrincipal)
        setVariable "maps" (TMap(TPrincipal, TInt))
    ]

/// The generated programs have only the integers 0 and 1, and records of one integer.
let private domains (program: Program) (principals: Value list) : (string * Value) list =
    let integers = [ ofInt 0L; ofInt 1L ]

    let maps =
        ([ [] ], principals)
        ||> List.fold (fun found p ->
            found
            @ [
                for entries in found do
                    for i in integers -> (p, i) :: entries
            ])
        |> List.map Value.map

    [
        for declared in program.Records do
            declared.Name, Value.set [ for i in integers -> Value.record declared.Name [| i |] ]
        "integers", Value.set integers
        "quorums", Value.set (List.map domain maps)
        "maps", Value.set maps
    ]

/// The machine of one PROPERTY in one MODEL of a program with one role, beside the prover's formulas.
[<Sealed>]
type private Comparison(started: Start.Started, system: TransitionSystem) =
    let world, machine = started.World, Live.LiveMachine started
    let eventuality, node = system.Eventualities.Head, system.Program.Nodes.Head
    let universe = Structures.Universe()

    let program =
        { system.Program with
            Nodes =
                [
                    { node with
                        Variables =
                            node.Variables
                            @ List.map heldVariable eventuality.Held
                            @ domainVariables system.Program
                    }
                ]
        }

    let rec stated (formula: Term) : Term =
        formula
        |> replace (fun term ->
            match term.Op, List.ofArray term.Arguments with
            | Op.Apply symbol, me :: issuer :: fields when symbol.Meaning.IsHeld ->
                let held = eventuality.Held |> List.find (fst >> (=) symbol)
                let sort = Sort.Record (snd held).Record

                let record =
                    construct (Vocabulary.constructorsOf program sort).Head (List.map stated fields)

                let pair = construct (tupleOf [ Sort.Principal; sort ]) [ issuer; record ]
                Some(apply (Vocabulary.variableSymbol program node.Role (heldVariable held)) [ me; pair ])
            | _ -> None)

    let compiler () : Evaluation.Compiler =
        Evaluation.Compiler(program, universe, false)

    let atRest = Evaluation.Probe(compiler (), [], [| stated eventuality.AtRest |])

    let queries =
        [
            for step, instance, formula in eventuality.Helpful ->
                let vars = instance |> List.collect _.Free |> List.distinct
                let isDue = exists (List.except vars formula.Free) (stated formula)

                step.Name.Value,
                Evaluation.Query(compiler (), vars, isDue),
                Evaluation.Probe(compiler (), vars, [| isDue |])
        ]

    let auditorsAt (me: Value) (slot: AuditorSlot) : Value =
        let rec valueOf (e: Expr) : Value =
            match e.Node with
            | Me -> me
            | SetLiteral items -> Value.set (List.map valueOf items)
            | _ -> (Start.constant started e).Value

        match slot with
        | NoAuditor -> emptySet
        | AllAuditors e -> valueOf e
        | UniversallyAuditable -> Pool.everyone

    let sure (state: State) (instance: Instance) (pattern: Pattern) : Value =
        let wanted = auditorsAt instance.Principal pattern.Auditor

        machine.Sure(instance, state, List.findIndex ((=) pattern.Record) instance.Plan.Tracked).Items
        |> Seq.filter (Pool.holds pattern.Verifier.IsVerifierMe wanted)
        |> Seq.map (fun held -> tuple [| Pool.issuer held; Pool.record held |])
        |> Value.set

    let nodeState (state: State) (instance: Instance) : NodeState =
        {
            Principal = instance.Principal
            Role = node.Role
            Started = instance.Started < 0 || isTrue state[instance.Started]
            Variables =
                Map
                    [
                        for index, v in List.indexed instance.Plan.Node.Variables ->
                            v.Name, state[instance.Base + index]
                        for symbol, pattern in eventuality.Held -> symbol.Name, sure state instance pattern
                        yield! domains program (List.ofArray world.Principals)
                    ]
            Fired =
                [
                    for t, place in Seq.zip instance.Plan.Transitions instance.Fired do
                        if place >= 0 then
                            for binders in state[place].Items -> t.Transition.Name, List.ofArray binders.Items
                ]
        }

    let structureOf (state: State) : Structures.Structure =
        let sample: Sample =
            {
                Configuration =
                    {
                        Roles = world.Roles
                        Constants = Map [ for KeyValue(name, value) in world.Constants -> name, value ]
                        Byzantine = state[Place.byz]
                        MayCrash = state[Place.mayCrash]
                        Pure = fun _ _ -> None
                    }
                Nodes =
                    [
                        for i in world.Instances do
                            if not (isByzantine state i.Principal) then
                                nodeState state i
                    ]
                Shared = Map.empty
                Published =
                    [
                        for place in world.PublishedAt.Values do
                            for s in state[place].Items ->
                                {
                                    Issuer = Pool.issuer s
                                    Verifiers = Pool.verifiers s
                                    Record = Pool.record s
                                }
                    ]
            }

        (SampledStates.convert program universe [] [ sample ]).[0].Value

    member val Due: int = 0 with get, set
    member val Resting: int = 0 with get, set

    /// The successors, of which the program has no failing one.
    member _.Next(state: State) : State list =
        let found = List<State>()

        machine.Successors(
            state,
            fun _ next failure ->
                if failure.IsNone then
                    found.Add(Array.copy next)
        )

        List.ofSeq found

    /// What the prover gets wrong in the state.
    member this.Objections(state: State) : string list =
        let structure, owed = structureOf state, HashSet<Moves.Duty>()
        machine.Owed(state, owed.Add >> ignore)
        atRest.At(structure, [||])

        [
            for name, query, probe in queries do
                let isCertain (found: Evaluation.Assignment) : bool =
                    probe.At(structure, found.Values)
                    probe.Value 0 = ValueSome 1L

                let due =
                    query.Solutions(structure, 1_000)
                    |> List.filter isCertain
                    |> List.map _.Values
                    |> List.distinct

                let transition =
                    node.Transitions |> List.findIndex (fun t -> t.Name = StepNames.short name)

                this.Due <- this.Due + due.Length

                for index, instance in Array.indexed world.Instances do
                    let code =
                        universe.Intern(sortName Sort.Principal, [| int64 instance.Principal.Hash |])

                    let here = owed |> Seq.filter (fun duty -> duty.Instance = index) |> List.ofSeq

                    let firings =
                        here
                        |> List.filter (fun duty ->
                            duty.Kind = Trace.StepKind.Transition && duty.Transition = transition)

                    if
                        (due |> List.filter (fun values -> values[0] = code)).Length > firings.Length
                        && here |> List.forall (fun duty -> duty.Kind <> Trace.StepKind.Deliver)
                        && not (recurs node.Transitions[transition])
                    then
                        $"{name} is not due at {instance.Principal.Text}"

            if owed.Count = 0 && not (List.exists recurs node.Transitions) then
                this.Resting <- this.Resting + 1

                if atRest.Value 0 = ValueSome 0L then
                    "nothing is due, but the formula of REST is false"
        ]

/// What random walks have seen.
type Findings =
    {
        Objections: string list
        /// the instances that the prover took to be due
        Due: int
        /// the states in which the checker has nothing due
        Resting: int
    }

/// Walks through each MODEL from each placement of its faults. An instance that recurs is not due while it changes nothing, so the
/// comparison of verdicts covers those.
let compare (random: Random) (program: Program) (name: string) : Findings =
    let system = Translate.systemOf (Lowering.forProver (Judges.pursuing name program))
    let property = program.Properties |> List.find (fun p -> p.Name = name)

    let walk (comparison: Comparison) (first: State) : string list =
        first
        |> Seq.unfold (fun state ->
            match comparison.Next state with
            | [] -> None
            | next ->
                Some(List.randomChoiceWith random next)
                |> Option.map (fun chosen -> chosen, chosen))
        |> Seq.append [ first ]
        |> Seq.truncate 60
        |> Seq.collect comparison.Objections
        |> List.ofSeq

    let runs =
        [
            for model in program.Models do
                let plan =
                    ResolvedModel.planOf (ResolvedModel.Check.Property property) Plan.stateReductions program model

                for started in Result.toList (Start.start plan) do
                    let comparison, firsts = Comparison(started, system), List<State>()

                    Start.initial
                        started
                        (List.concat (Result.toList (Start.placements started)))
                        (Array.copy >> firsts.Add)

                    let objections =
                        [
                            for first in firsts do
                                for _ in 1..3 do
                                    yield! walk comparison first
                        ]

                    comparison, [ for objection in objections -> $"MODEL {model.Name}: {objection}" ]
        ]

    {
        Objections = List.collect snd runs |> List.distinct
        Due = runs |> List.sumBy (fst >> _.Due)
        Resting = runs |> List.sumBy (fst >> _.Resting)
    }
