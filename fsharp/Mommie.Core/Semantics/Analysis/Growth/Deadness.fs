/// When a fired instance or a statement is dead: a stable condition on the node's variables under which no transition can use it.
module internal Mommie.Core.Semantics.Growth.Deadness

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Model.Build
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Growth.Inlining
open Mommie.Core.Semantics.Growth.Stability
open Mommie.Core.Semantics.Growth.Solving

/// A test that contradicts a conjunct of a use, and what must hold for it to be defined and to stay true.
type Refutation = { Test: Expr; Provided: Expr list }

/// A stable condition. `AnyOf []` never holds.
type Dead =
    | Refuted of Refutation
    | AnyOf of Dead list
    | AllOf of Dead list

let never: Dead = AnyOf []

let private anyOf (cases: Dead list) : Dead =
    let flatten (case: Dead) =
        match case with
        | AnyOf inner -> inner
        | _ -> [ case ]

    match List.collect flatten cases |> List.distinct with
    | [ only ] -> only
    | several -> AnyOf several

let private allOf (parts: Dead list) : Dead =
    match List.distinct parts with
    | _ when List.contains never parts -> never
    | [ only ] -> only
    | several -> AllOf several

let rec conditionOf (dead: Dead) : Expr =
    let join (op: BinaryOp) (ifNone: bool) (parts: Expr list) =
        if parts.IsEmpty then
            make TBool (BoolLiteral ifNone)
        else
            List.reduce (test op) parts

    match dead with
    | Refuted r -> join BinaryOp.And true (r.Provided @ [ r.Test ])
    | AnyOf cases -> join BinaryOp.Or false (List.map conditionOf cases)
    | AllOf parts -> join BinaryOp.And true (List.map conditionOf parts)

let private dependsOnState (dead: Dead) : bool = not (isStateless (conditionOf dead))

/// The tests that contradict a conjunct. An equation of integers is false on either side.
let private candidates (conjunct: Expr) : Refutation list =
    let tests =
        match conjunct.Node with
        | Binary(BinaryOp.Equal, a, b) when a.Type = TInt -> [ test BinaryOp.Less a b; test BinaryOp.Greater a b ]
        | _ -> [ negate conjunct ]

    let keys =
        [
            for e in Walk.all conjunct do
                match e.Node with
                | MapAt(map, key) -> hasKey map key
                | _ -> ()
        ]

    [
        for t in tests ->
            {
                Test = t
                Provided = List.rev (List.distinct keys)
            }
    ]

/// For `t < term`, the weaker `t <= term`: while the term equals t, what is reset with each term is monotone too.
let private epoch (r: Refutation) : Expr list option =
    match r.Test.Node with
    | Binary(BinaryOp.Less, a, b) -> Some(r.Provided @ [ test BinaryOp.LessEqual a b ])
    | Binary(BinaryOp.Greater, a, b) -> Some(r.Provided @ [ test BinaryOp.GreaterEqual a b ])
    | _ -> None

/// The candidate if it is stable, or else as far as it is stable within one of the epochs.
let private lasting (firings: Firings) (epochs: Refutation list) (candidate: Refutation) : Dead =
    let within (ended: Refutation) =
        epoch ended
        |> Option.map (fun current ->
            { candidate with
                Provided = List.distinct (current @ candidate.Provided)
            })
        |> Option.filter (fun r -> firings.IsStable(conditionOf (AnyOf [ Refuted ended; Refuted r ])))

    if firings.IsStable(conditionOf (Refuted candidate)) then
        Refuted candidate
    else
        epochs
        |> List.filter (fun ended -> not ((variablesOf candidate.Test).IsSubsetOf(variablesOf ended.Test)))
        |> List.tryPick within
        |> Option.map Refuted
        |> Option.defaultValue never

/// When a conjunction is false for good. `outer` are the refutations of the conjunctions around it.
let rec private refute (firings: Firings) (names: Set<string>) (outer: Refutation list) (parts: Expr list) : Dead =
    let alternatives, simple =
        parts
        |> List.partition (fun e ->
            match e.Node with
            | Binary(BinaryOp.Or, _, _) -> true
            | _ -> false)

    let constant, changing =
        List.filter (isKnown names) simple |> List.partition isStateless

    let isStable = Refuted >> conditionOf >> firings.IsStable

    let tests =
        changing
        |> List.map candidates
        |> List.collect (fun sides ->
            if List.exists isStable sides then
                List.filter isStable sides
            else
                sides)

    let epochs = outer @ List.filter isStable tests

    let ofAlternative (e: Expr) =
        allOf
            [
                for case in Walk.children e -> refute firings names epochs (conjuncts firings.Inliner case)
            ]

    // These tell apart uses and alternatives, as in `kind == A && n > x || kind == B && n > y`.
    let discriminating =
        constant
        |> List.filter (fun e -> Totality.total e && not (Walk.localNames e).IsEmpty)
        |> List.filter (Walk.exists _.Node.IsIssuer >> not)

    // A test that may be undefined comes last, since it ends the evaluation.
    let mayBeUndefined (r: Refutation) =
        Walk.exists (fun e -> e.Node.IsSeqAt || e.Node.IsBuiltinCall) r.Test

    anyOf
        [
            yield! tests |> List.sortBy mayBeUndefined |> List.map (lasting firings epochs)
            yield! List.map ofAlternative alternatives
            for e in discriminating -> Refuted { Test = negate e; Provided = [] }
        ]

let private deadUnder (firings: Firings) (names: Set<string>) (conditions: Expr list) : Dead =
    refute firings names [] (solve firings.Inliner names conditions)

/// Leaves out the cases that no change of state can bring about.
let private changingCases (dead: Dead) : Dead =
    match dead with
    | AnyOf cases -> anyOf (List.filter dependsOnState cases)
    | _ -> if dependsOnState dead then dead else never

/// Whether a node remembers the instances of a transition that have fired.
let keepsInstances (t: Transition) : bool = t.On.IsNone && not (recurs t)

/// When an instance can never be enabled again, in terms of its names.
let ofTrigger (firings: Firings) (t: Transition) : Dead =
    changingCases (deadUnder firings (Determined.determinedNames t) (Uses.trigger firings.Inliner t))

/// The same for a node's memory, in which a transition with a single instance is not worth collecting.
let ofInstance (firings: Firings) (t: Transition) : Dead =
    if keepsInstances t && not (Determined.determinedNames t).IsEmpty then
        ofTrigger firings t
    else
        never

/// When a statement can never again make a difference to a use, in terms of `Uses.subject` and ISSUER.
let ofUse (firings: Firings) (used: Uses.Use) : Dead =
    deadUnder firings (Set.singleton used.Record) used.Conditions

/// When a statement is dead, given when each use of its type is.
let ofStatement (uses: Dead list) : Dead =
    match List.distinct uses with
    | [ only ] -> changingCases only
    | several -> changingCases (allOf several)

/// What a generated node collects.
type Rules =
    {
        /// by transition
        Instances: Map<string, Expr>
        /// by record type
        Statements: Map<string, Expr>
        /// the same under a plan with companions, if the program has a pattern over several types
        WithCompanions: Map<string, Expr> option
        /// by hand-written transition: what the node checks after its body
        Checks: Map<string, (Variable * Check) list>
    }

/// `accompanied`: the same node in the program with companions, if that is another.
let rules (firings: Firings) (accompanied: Firings option) : Rules =
    let node = firings.Inliner.Node

    let found (all: (string * Dead) list) =
        Map
            [
                for name, dead in all do
                    if dead <> never then
                        name, conditionOf dead
            ]

    let instances = found [ for t in node.Transitions -> t.Name, ofInstance firings t ]

    let statementsOf (meaning: Firings) : Map<string, Expr> =
        found
            [
                for record, uses in Uses.ofNode meaning.Inliner |> List.groupBy _.Record do
                    // A message that no guard takes must go on blocking its link.
                    if not (Links.isLinked meaning.Inliner.Program record) then
                        record, ofStatement (List.map (ofUse meaning) uses)
            ]

    let statements, withCompanions =
        statementsOf firings, Option.map statementsOf accompanied

    let read =
        instances :: statements :: Option.toList withCompanions
        |> Seq.collect _.Values
        |> Seq.map variablesOf
        |> Set.unionMany

    let checks (t: Transition) =
        node.Variables
        |> List.filter (fun v -> read.Contains v.Name)
        |> List.choose (fun v -> firings.CheckOf(t, v) |> Option.map (fun check -> v, check))

    {
        Instances = instances
        Statements = statements
        WithCompanions = withCompanions
        Checks = Map [ for t in List.filter firings.IsByHand node.Transitions -> t.Name, checks t ]
    }
