/// Vacuity of temporal properties. A part of a property is vacuous if the property would still hold with FALSE for what that part guards.
module internal Mommie.Checking.Liveness.Vacuity

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.Start
open Mommie.Checking.Result
open Mommie.Checking.Search
open Mommie.Checking.Liveness.Formula
open Mommie.Checking.Liveness.Graph

/// A left side or a quantifier's range that some fair run should exercise.
type Probe =
    {
        /// the finding, if none does
        Unmet: Unmet
        /// true of exactly the runs that do not exercise it
        Never: Expr
        /// the probes that it guards
        Inner: Probe list
    }

let private negation (e: Expr) : Expr = { e with Node = Unary(UnaryOp.Not, e) }

let rec private mapAll (change: Probe -> Probe) (probes: Probe list) : Probe list =
    probes
    |> List.map (fun p ->
        { change p with
            Inner = mapAll change p.Inner
        })

let private inside (context: Expr -> ExprNode) : Probe list -> Probe list =
    mapAll (fun p ->
        { p with
            Never = { p.Never with Node = context p.Never }
        })

let private given (condition: Expr) : Probe list -> Probe list =
    inside (fun never -> Binary(BinaryOp.Implies, condition, never))

/// The right operand of `&&` and `||` may be undefined unless a state predicate on the left lets it be evaluated.
let private guardedBy (left: Expr) : Probe list -> Probe list =
    if Reads.isTemporal left then id else given left

let private atAnyTime (probes: Probe list) : Probe list =
    probes
    |> inside ExprNode.Always
    |> mapAll (fun p ->
        if p.Unmet.Kind.IsInitialCondition then
            { p with
                Unmet =
                    { p.Unmet with
                        Kind = UnmetKind.Condition
                    }
            }
        else
            p)

/// The outermost probes of a temporal property.
let probes (program: Program) (property: Property) : Probe list =
    // Under a negation, a false left side fails the property instead of satisfying it.
    let implication (isPositive: bool) (left: Expr) (right: Expr) (inner: Probe list) : Probe list =
        let kind =
            if Reads.isTemporal left then
                UnmetKind.TemporalCondition
            else
                UnmetKind.InitialCondition

        if isPositive then
            [
                {
                    Unmet = Exercise.falseCondition program property kind left right
                    Never = negation left
                    Inner = given left inner
                }
            ]
        else
            given left inner

    let quantifier (isUniversal: bool) (generators: Generator list) (body: Expr) (inner: Probe list) : Probe list =
        let forAll (never: Expr) : ExprNode =
            Quantified(Quantifier.Forall, generators, never)

        if isUniversal then
            [
                {
                    Unmet = Exercise.emptyRange program property generators body
                    Never =
                        { body with
                            Node = forAll { body with Node = BoolLiteral false }
                        }
                    Inner = inside forAll inner
                }
            ]
        else
            inside forAll inner

    let rec collect (isPositive: bool) (e: Expr) : Probe list =
        let within = collect isPositive

        match e.Node with
        | Unary(UnaryOp.Not, a) -> collect (not isPositive) a
        | Binary(BinaryOp.And, a, b) -> within a @ guardedBy a (within b)
        | Binary(BinaryOp.Or, a, b) -> within a @ guardedBy (negation a) (within b)
        | Binary(BinaryOp.Implies, a, b) -> implication isPositive a b (within b)
        | LeadsTo(a, b) -> atAnyTime (implication isPositive a b (atAnyTime (within b)))
        | ExprNode.Always a
        | ExprNode.Eventually a -> atAnyTime (within a)
        | Let(binder, value, body) -> within body |> inside (fun never -> Let(binder, value, never))
        | Quantified(q, generators, body) ->
            quantifier ((q = Quantifier.Forall) = isPositive) generators body (within body)
        | IntLiteral _
        | StringLiteral _
        | BoolLiteral _
        | Nil
        | EnumMember _
        | Me
        | Issuer
        | NoOneSet
        | AnyoneSet
        | RoleSet _
        | ExprNode.Constant _
        | PrincipalAtom _
        | OpaqueAtom _
        | Local _
        | Variable _
        | NodeVariable _
        | CallFunction _
        | CallNodeFunction _
        | CallPure _
        | CallReads _
        | MakeRecord _
        | BuiltinCall _
        | Unary _
        | Binary _
        | Choose _
        | IfThenElse _
        | Field _
        | TupleItem _
        | MapAt _
        | SeqAt _
        | With _
        | Tuple _
        | SetLiteral _
        | SetComprehension _
        | SeqLiteral _
        | MapLiteral _
        | MapComprehension _
        | Known _
        | Published _ -> []

    collect true property.Formula

/// Whether a fair run of the graph satisfies the formula. Given the states on fair runs, the common forms need no search for cycles.
let private isSatisfiable (graph: Graph, isFair: bool[]) (conditions: Condition[]) (formula: Formula) : bool =
    match formula with
    | Formula.Constant truth -> truth && Array.contains true isFair
    | Formula.Eventually(Formula.Atom(i, wanted)) ->
        let holds = graph.States.Test conditions[i]

        seq { 0 .. isFair.Length - 1 }
        |> Seq.exists (fun state -> isFair[state] && holds state = wanted)
    | Formula.Atom _
    | Formula.And _
    | Formula.Or _
    | Formula.Always _
    | Formula.Eventually _ -> (Cycles.find graph conditions (automaton formula)).IsSome

let private isExercised (started: Started) (graph: Graph, isFair: bool[]) (probe: Probe) : bool =
    try
        let cases, conditions = violations started graph.States[0] probe.Never

        cases
        |> List.exists (fun case -> isSatisfiable (graph, isFair) conditions case.Formula)
    with NoValue _ ->
        // The property's own search did not need this value, so it must not affect the verdict.
        true

/// The outermost probes that the graph of one placement of faults leaves unexercised. `isFair`: by state, whether a fair run passes through it.
let rec remaining (started: Started) (graph: Graph, isFair: bool[]) (untested: Probe list) : Probe list =
    untested
    |> List.collect (fun probe ->
        if isExercised started (graph, isFair) probe then
            remaining started (graph, isFair) probe.Inner
        else
            [ probe ])
