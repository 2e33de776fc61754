/// Temporal formulas, unfolded for one placement of faults, and the automata of their negations.
///
/// A formula has atoms (conditions on one state), and ALWAYS and EVENTUALLY over them: closed under negation. `p LEADSTO q` is
/// ALWAYS (p => EVENTUALLY q). An automaton is the usual tableau: what is still asked of the run, with the ways to meet it now.
module internal Mommie.Checking.Liveness.Formula

open System.Collections.Generic
open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Evaluate
open Mommie.Core.Semantics.Start
open Mommie.Core.Semantics.Trace
open Mommie.Checking

/// A formula in negation normal form.
type Formula =
    | Constant of bool
    /// the atom, by its index, is true (or false)
    | Atom of index: int * wanted: bool
    | And of Formula * Formula
    | Or of Formula * Formula
    | Always of Formula
    | Eventually of Formula

/// A condition on one state. Raises `NoValue` where it has none.
type Condition = View -> bool

/// One way to violate the property: the values of its quantified names, and the formula that a run satisfies which does so.
type Case =
    {
        Names: NamedValue list
        Formula: Formula
    }

/// What this checker does not decide: where, and why.
exception Unsupported of span: Span * message: string

let private conj a b =
    match a, b with
    | Constant false, _
    | _, Constant false -> Constant false
    | Constant true, x
    | x, Constant true -> x
    | _ -> And(a, b)

let private disj a b =
    match a, b with
    | Constant true, _
    | _, Constant true -> Constant true
    | Constant false, x
    | x, Constant false -> x
    | _ -> Or(a, b)

let private always f =
    match f with
    | Constant _
    | Always _ -> f
    | _ -> Always f

let private eventually f =
    match f with
    | Constant _
    | Eventually _ -> f
    | _ -> Eventually f

/// A value that an unfolding took from an initial state.
type private Folded =
    {
        Evaluate: View -> Value
        Value: Value
    }

/// The initial states that give the folded values, and so share an unfolding.
type private Origin =
    {
        States: State list
        Folded: Folded list
    }

/// The value of an expression that is constant along a run, given the values of its names.
type private Fold = (string * Value) list -> Expr -> Value

let private agrees (folded: Folded list) (state: View) : bool =
    try
        folded |> List.forall (fun f -> Value.Same(f.Evaluate state, f.Value))
    with NoValue _ ->
        false

/// Runs `unfold` once for each class of initial states that agree on all that it folds.
let private partition
    (evaluate: (string * Value) list -> Expr -> View -> Value)
    (origin: Origin)
    (unfold: Fold -> 'a)
    : (Origin * 'a) list =
    let firstClass (first: State) (rest: State list) : (Origin * 'a) * State list =
        let log = List<Folded>()

        let result =
            unfold (fun names e ->
                let code: View -> Value = evaluate names e
                let value = code (Plain first)
                log.Add { Evaluate = code; Value = value }
                value)

        let folded = List.ofSeq log

        let alike, others =
            rest |> List.partition (fun state -> agrees folded (Plain state))

        let found: Origin =
            {
                States = first :: alike
                Folded = origin.Folded @ folded
            }

        (found, result), others

    origin.States
    |> List.unfold (fun states ->
        match states with
        | [] -> None
        | first :: rest -> Some(firstClass first rest))

/// The initial states within BOUND that have the same placement of faults as this one.
let private initialStatesLike (started: Started) (state: State) : State list =
    let within = StateConditions.bound started (context started)
    let found = List<State>()

    initial started [ state[Place.byz], state[Place.mayCrash] ] (fun s ->
        if (within (Plain s)).IsTrue then
            found.Add(Array.copy s))

    List.ofSeq found

/// Unfolds the negation of a property for the state's placement of faults, folding what is constant along a run. Such a value may differ between
/// initial states, as a PURE EXTERN's does, so each case applies only to runs that start with the values it folded. Raises `NoValue`, `Unsupported`.
let violations (started: Started) (state: State) (property: Expr) : Case list * Condition[] =
    let ctx = context started
    ctx.Watch()
    let conditions = List<Condition>()
    let initialStates = initialStatesLike started state

    let evaluate (names: (string * Value) list) (e: Expr) : View -> Value =
        let scope = Scope None
        let slots = names |> List.map (fun (n, v) -> scope.Slot n, v)
        let code = started.Compiler.Expr scope e

        fun state ->
            ctx.State <- state
            ctx.Me <- absent
            ctx.Frame <- Array.zeroCreate (max 1 scope.Size)

            for slot, v in slots do
                ctx.Frame[slot] <- v

            code ctx

    let condition (wanted: bool) (holds: Condition) : Formula =
        conditions.Add holds
        Atom(conditions.Count - 1, wanted)

    let atom (fold: Fold) names wanted (e: Expr) =
        if Reads.dependsOnState e then
            condition wanted (evaluate names e >> isTrue)
        else
            Constant(isTrue (fold names e) = wanted)

    let rec bindings (fold: Fold) names (generators: Generator list) : (string * Value) list list =
        match generators with
        | [] -> [ names ]
        | g :: rest ->
            (fold names g.Source).Items
            |> List.ofArray
            |> List.collect (fun v -> bindings fold ((g.Binder.Name, v) :: names) rest)

    // The formula that is true of a run exactly if `e` has the truth value.
    let rec formula (fold: Fold) names wanted (e: Expr) : Formula =
        if not (Reads.isTemporal e) then
            atom fold names wanted e
        else
            match e.Node with
            | Unary(UnaryOp.Not, a) -> formula fold names (not wanted) a
            | Binary(BinaryOp.And, a, b) -> both fold names wanted (a, wanted) (b, wanted)
            | Binary(BinaryOp.Or, a, b) -> both fold names (not wanted) (a, wanted) (b, wanted)
            | Binary(BinaryOp.Implies, a, b) -> both fold names (not wanted) (a, not wanted) (b, wanted)
            | ExprNode.Always a ->
                let f = formula fold names wanted a
                if wanted then always f else eventually f
            | ExprNode.Eventually a ->
                let f = formula fold names wanted a
                if wanted then eventually f else always f
            | LeadsTo(p, q) ->
                if wanted then
                    always (disj (formula fold names false p) (eventually (formula fold names true q)))
                else
                    eventually (conj (formula fold names true p) (always (formula fold names false q)))
            | Quantified(q, gs, body) ->
                let join, unit =
                    if (q = Quantifier.Forall) = wanted then
                        conj, Constant true
                    else
                        disj, Constant false

                bindings fold names gs
                |> List.map (fun names -> formula fold names wanted body)
                |> List.fold join unit
            | Let(b, value, body) -> formula fold ((b.Name, fold names value) :: names) wanted body
            | _ ->
                raise (
                    Unsupported(
                        e.Span,
                        "a temporal operator may occur only under FORALL, EXISTS, LET, !, &&, ||, =>, ALWAYS or EVENTUALLY"
                    )
                )

    // `a` decides alone where it can: `b` may have no value then (HONEST(p) => ... p.x ...).
    and both (fold: Fold) names conjunction (a, wantedA) (b, wantedB) =
        match formula fold names wantedA a with
        | Constant c when c <> conjunction -> Constant c
        | f -> (if conjunction then conj else disj) f (formula fold names wantedB b)

    let text (names: (string * Value) list) =
        names
        |> List.rev
        |> List.map (fun (n, v) ->
            {
                Name = n
                Value = Data.ofValue started.World.Program v
            })

    let startsIn (origin: Origin) : Formula =
        if origin.States.Length = initialStates.Length then
            Constant true
        else
            condition true (agrees origin.Folded)

    // The ways to violate it, apart for each binding of the names at its top.
    let rec cases (origin: Origin) names (e: Expr) : Case list =
        let under (body: Expr) (bind: Fold -> (string * Value) list list) : Case list =
            partition evaluate origin bind
            |> List.collect (fun (origin, all) -> all |> List.collect (fun names -> cases origin names body))

        match e.Node with
        | Quantified(Quantifier.Forall, gs, body) when Reads.isTemporal body ->
            under body (fun fold -> bindings fold names gs)
        | Binary(BinaryOp.And, a, b) -> cases origin names a @ cases origin names b
        | Binary(BinaryOp.Implies, a, b) when not (Reads.isTemporal a) && not (Reads.dependsOnState a) ->
            under b (fun fold -> if isTrue (fold names a) then [ names ] else [])
        | Let(b, value, body) when Reads.isTemporal body ->
            under body (fun fold -> [ (b.Name, fold names value) :: names ])
        | _ ->
            partition evaluate origin (fun fold -> formula fold names false e)
            |> List.filter (fun (_, f) -> f <> Constant false)
            |> List.map (fun (origin, f) ->
                {
                    Names = text names
                    Formula = conj (startsIn origin) f
                })

    let found = cases { States = initialStates; Folded = [] } [] property
    found, conditions.ToArray()

/// One way to meet what is asked of the rest of the run: what must be true now, what is asked from the next state on, and which
/// EVENTUALLYs are put off.
type Way =
    {
        Now: (int * bool)[]
        /// the index of the set of formulas asked next
        Next: int
        PutOff: Set<Formula>
    }

/// An automaton: the ways by what is asked (0: at the start), the indices of the ways of each set, and the EVENTUALLYs, each of
/// which an accepted run puts off for ever nowhere.
type Automaton =
    {
        Ways: Way[]
        Of: int[][]
        Eventualities: Formula list
    }

/// The automaton that accepts the runs of which the formula is true.
let automaton (formula: Formula) : Automaton =
    let sets = Dictionary<Set<Formula>, int>()
    let waiting = Queue<Set<Formula>>()
    let ways = List<Way>()
    let table = List<int[]>()

    let number set =
        match sets.TryGetValue set with
        | true, n -> n
        | _ ->
            sets[set] <- sets.Count
            waiting.Enqueue set
            sets.Count - 1

    let rec expand todo (now: Map<int, bool>) next putOff =
        match todo with
        | [] -> [ now, next, putOff ]
        | f :: rest ->
            match f with
            | Constant true -> expand rest now next putOff
            | Constant false -> []
            | Atom(i, wanted) ->
                match Map.tryFind i now with
                | Some other when other <> wanted -> []
                | _ -> expand rest (Map.add i wanted now) next putOff
            | And(a, b) -> expand (a :: b :: rest) now next putOff
            | Or(a, b) -> expand (a :: rest) now next putOff @ expand (b :: rest) now next putOff
            | Always a -> expand (a :: rest) now (Set.add f next) putOff
            | Eventually a ->
                expand (a :: rest) now next putOff
                @ expand rest now (Set.add f next) (Set.add f putOff)

    number (Set.singleton formula) |> ignore
    let eventualities = HashSet<Formula>()

    while waiting.Count > 0 do
        let set = waiting.Dequeue()

        let found =
            expand (Set.toList set) Map.empty Set.empty Set.empty
            |> List.distinct
            |> List.map (fun (now, next, putOff) ->
                for f in putOff do
                    eventualities.Add f |> ignore

                ways.Add
                    {
                        Now = Map.toArray now
                        Next = number next
                        PutOff = putOff
                    }

                ways.Count - 1)

        table.Add(Array.ofList found)

    {
        Ways = ways.ToArray()
        Of = table.ToArray()
        Eventualities = eventualities |> Seq.sort |> List.ofSeq
    }
