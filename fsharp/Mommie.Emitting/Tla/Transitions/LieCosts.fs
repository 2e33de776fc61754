/// What a firing costs under `LIES AT MOST`, in TLA+ (docs/adr/0094-bounded-lies.md).
module internal Mommie.Core.Tla.LieCosts

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Tla.Tree
open Mommie.Core.Tla.Scope

/// The voices that one transition may hear: pairs of a Byzantine node and the name of a record type.
type Voices =
    {
        All: Expr
        /// the name of the subset that a firing hears
        Heard: string
    }

/// An action's clauses after its intake, and the counter with its update if the action can cost anything.
type Charged =
    {
        Clauses: Clause list
        Counted: (string * Expr) list
    }

let private size (set: Expr) : Expr = Apply("Cardinality", [ set ])

let private plus (a: Expr) (b: Expr) : Expr = Infix("+", a, b)

/// None if lies are not counted, or the trigger reads only what the node holds.
let voices (e: Emission) (node: Plan.NodePlan) (plan: Plan.TransitionPlan) : Voices option =
    let records: string list =
        [
            if Plan.countsLies e.Plan then
                for t, looks in snd (Polarity.ofNode node.Node) do
                    for look in looks do
                        if
                            t.Name = plan.Transition.Name
                            && look.Sense.IsPositive
                            && not (plan.Intake.Contains look.Pattern.Record)
                        then
                            look.Pattern.Record
        ]

    if records.IsEmpty then
        None
    else
        Some
            {
                All = Cross [ byz e; Set(List.map String (List.distinct records)) ]
                Heard = e.Names.Fresh "heard"
            }

/// The number of lies that a node holds after an intake, and in no form before it.
let private takenIn (e: Emission) (before: Expr, after: Expr) : Expr =
    let lies (held: Expr) : Expr =
        let name = e.Names.Fresh "stm"
        let issuer = Field(Name name, "by")
        Image(Tuple [ issuer; Field(Name name, "rec") ], [ bound name (Filter(bound name held, isIn issuer (byz e))) ])

    size (Infix("\\", lies after, lies before))

/// The matches that need `cost` voices. `result` is all that the body can see of a match.
let private needing (e: Emission) (voices: Voices) (cost: Expr) (result: Expr) (clauses: Clause list) : Clause list =
    let cheaper = e.Names.Fresh "cheaper"

    let hearing (comparison: string) : Clause list =
        let name = e.Names.Fresh "voices"
        let isChosen = Infix(comparison, size (Name name), cost)

        Bind(voices.Heard, Filter(bound name (Prefix("SUBSET", voices.All)), isChosen))
        :: clauses

    Define(cheaper, setOfClauses result (hearing "<")) :: hearing "="
    @ [ Guard(negate (isIn result (Name cheaper))) ]

/// Restricts the clauses of a trigger to the matches that the run can afford. `intakes`: what the node holds before and after each.
let charge
    (e: Emission)
    (intakes: (Expr * Expr) list)
    (trigger: (Voices * Expr) option)
    (clauses: Clause list)
    : Charged =
    if not (Plan.countsLies e.Plan) || intakes.IsEmpty && trigger.IsNone then
        { Clauses = clauses; Counted = [] }
    else
        let counter = stateName e (Counters.key RunBudget.UsedLies)
        let total = e.Names.Fresh "total"

        let affordable (costs: Expr list) : Clause list =
            [
                Define(total, List.fold plus (Name counter) (List.map (takenIn e) intakes @ costs))
                Guard(Infix("<=", Name total, Int(Plan.limitOf e.Plan RunBudget.UsedLies)))
            ]

        {
            Clauses =
                match trigger with
                | None -> affordable [] @ clauses
                | Some(voices, result) ->
                    let cost = e.Names.Fresh "cost"

                    Bind(cost, Infix("..", Int 0L, size voices.All)) :: affordable [ Name cost ]
                    @ needing e voices (Name cost) result clauses
            Counted = [ counter, equal (Prime(Name counter)) (Name total) ]
        }

/// All that the body can see of a match: the values of the trigger's names, and what the node then holds.
let result (e: Emission) (t: Transition) (held: string list) : Expr =
    Tuple(List.map Name ([ for b in triggerBinders t -> e.Names.Local b.Name ] @ held))
