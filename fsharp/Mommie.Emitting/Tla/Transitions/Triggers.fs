/// Triggers as clauses: what is matched, in the order of the plan, and the conditions on it.
module Mommie.Core.Tla.Triggers

open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Tla.Tree
open Mommie.Core.Tla.Names
open Mommie.Core.Tla.Scope
open Mommie.Core.Tla.Sources
open Mommie.Core.Tla.Expressions
open Mommie.Core.Tla.Evaluated
open Mommie.Core.Tla.Needed

type private MExpr = Mommie.Core.Model.Tree.Expr

/// The place of a transition or INIT of `self`; `held`: what KNOWN reads, by tracked record type.
let place (e: Emission) (node: Plan.NodePlan) (self: Expr) (held: string -> Expr) : Scope =
    let role = node.Node.Role

    { outside e with
        Role = Some role
        Self = self
        History =
            (if node.History then
                 at (stateName e ("history " + role)) self
             else
                 Tuple [])
        Held = node.Tracked |> List.map (fun r -> r, held r) |> Map.ofList
    }

/// WHEN, ANDWHEN and FOR as clauses, with the statements used by record type. `how`: where a pattern looks for each of its types, and whether what it uses is wanted.
let matched
    (place: Scope)
    (plan: Plan.TransitionPlan)
    (how: Pattern -> Source * bool)
    : Clause list * (string * Expr) list =
    let e = place.Emission
    let patterns = List.toArray plan.Transition.When
    let picks = List.toArray plan.Transition.Picks

    // The record of each pattern is kept for the equalities that come later.
    let clauses, _, uses =
        plan.Steps
        |> List.fold
            (fun (clauses, records: Map<int, Expr>, used) step ->
                let more, records, moreUsed =
                    match step.Conjunct with
                    | Order.PickMember index ->
                        let g = picks[index]
                        [ Bind(e.Names.Local g.Binder.Name, expr place g.Source) ], records, []
                    | Order.MatchPattern(index, later) ->
                        let p = patterns[index]

                        let matched =
                            matchPattern
                                place
                                { byType how p with
                                    LaterFields = later |> List.choose _.Field |> Set.ofList
                                    LaterWhole =
                                        later
                                        |> List.filter (fun d -> d.Field.IsNone)
                                        |> List.map _.Whole
                                        |> Set.ofList
                                }
                                p

                        matched.Clauses, Map.add index matched.Record records, matched.Uses

                let after =
                    step.After
                    |> List.map (fun d ->
                        let x = records[d.Pattern]

                        match d.Field with
                        | Some i ->
                            let f = (e.Program.FindRecord patterns[d.Pattern].Record).Fields[i]
                            Guard(equal (Field(x, field f.Name)) (expr place d.Value))
                        | None -> Guard(equal x (expr place d.Value)))

                clauses @ more @ after, records, used @ moreUsed)
            ([], Map.empty, [])

    clauses, uses

/// The conjuncts of WHERE: what is tested before the match, which cannot fail, and what is tested after it.
let conditions (e: Emission) (t: Transition) : MExpr list * MExpr list =
    let leading, later = Order.splitWhere t

    let matchingMayFail =
        List.collect Walk.patternExprs t.When @ (t.Picks |> List.map _.Source)
        |> List.exists (mayFailForSome e.Program)

    // A false one disables the transition and so hides the errors of the match and of the conjuncts before it. An undefined one hides nothing.
    let early =
        [
            for index, c in List.indexed leading do
                if not (mayFail e.Program c) then
                    c
                elif matchingMayFail || List.exists (mayFail e.Program) (List.take index leading) then
                    yield! Option.toList (Definedness.unlessFalse e.Program (isRaised e.Program) c)
        ]

    // The condition for passing reads only honest nodes' deadlines, and so cannot fail.
    if t.Passes.IsSome then
        leading @ later, []
    else
        early, List.filter (mayFail e.Program) leading @ later

/// The names of the clauses that must take every value, since the trigger may fail for one. TLC would stop at the first that enables the action.
let exhausted (e: Emission) (t: Transition) (clauses: Clause list) : Set<string> =
    let partial = Walk.triggerExprs t |> List.filter (mayFailForSome e.Program)
    let read = partial |> List.map Walk.localNames |> Set.unionMany

    set
        [
            for b in instanceBinders t @ List.collect patternBinders t.When do
                if read.Contains b.Name then
                    e.Names.Local b.Name
            // The issuer has no name of the program.
            if partial |> List.exists (Walk.exists _.Node.IsIssuer) then
                for clause in clauses do
                    match clause with
                    | Bind(name, _) -> name
                    | Define _
                    | Guard _ -> ()
        ]

/// What the trigger asks after it has matched, of what is held then: `late` conjuncts of WHERE, and UNLESS.
let guards (after: Scope) (t: Transition) (late: MExpr list) : Clause list =
    (late |> List.map (fun c -> Guard(expr after c)))
    @ (match t.Unless with
       | None -> []
       | Some p ->
           let source =
               match Map.tryFind p.Record after.Held with
               | Some held -> Holding held
               | None -> Available

           [
               Guard(negate (existsClauses (matchPattern after (plainly source) p).Clauses))
           ])

/// The values that make an instance of the transition. For fairness, that of a linked one is its message.
let instance (place: Scope) (t: Transition) : Expr =
    let local (b: Binder) : Expr = Name(place.Emission.Names.Local b.Name)

    match Links.takenBy place.Emission.Program t with
    | Some(p, _) -> Tuple(expr place (Links.issuerOf p) :: List.map local (Option.toList p.Binder))
    | None -> Tuple(List.map local (instanceBinders t))

/// Whether the instance has not fired, where that is remembered.
let notFired (e: Emission) (role: string) (self: Expr) (plan: Plan.TransitionPlan) : Clause list =
    if plan.Memory = Refraction.Memory.Kept then
        let fired = stateName e ("fired " + role + "." + plan.Transition.Name)
        [ Guard(Infix("\\notin", instance (outside e) plan.Transition, at fired self)) ]
    else
        []

/// The arguments of a call that waits, as names.
let waitingCall (e: Emission) (role: string) (self: Expr) (input: string) (binders: Binder list) : Clause list =
    let call = At(at (stateName e ("waiting " + role + "." + input)) self, Int 1L)

    binders
    |> List.mapi (fun i b -> Define(e.Names.Local b.Name, At(call, Int(int64 (i + 1)))))

/// Some call waits.
let callWaits (e: Emission) (role: string) (self: Expr) (input: string) =
    Infix("#", at (stateName e ("waiting " + role + "." + input)) self, Tuple [])
