/// The variables of the state and their first values.
module Mommie.Core.Tla.State

open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Tla.Tree
open Mommie.Core.Tla.Names
open Mommie.Core.Tla.Scope
open Mommie.Core.Tla.Sources
open Mommie.Core.Tla.Expressions
open Mommie.Core.Tla.Universes
open Mommie.Core.Tla.Allocation

/// A variable of the module.
type StateVariable =
    {
        Name: string
        Comment: string
        Initial: Expr
        /// `\in` instead of `=`: chosen before the first step
        ChosenFrom: bool
    }

/// One value of each argument, as what the answers of a PURE EXTERN are a function of.
let private argumentsDomain (e: Emission) (x: Extern) =
    let whose =
        if (Plan.junkArguments e.Plan x).IsEmpty then
            Inputs
        else
            Arguments

    match x.Parameters |> List.map (fun p -> ofType e whose [] p.Type) with
    | [] -> Set [ Tuple [] ]
    | [ one ] -> one
    | many -> Cross many

/// What an EXTERN may answer.
let answersOf (e: Emission) (x: Extern) =
    match e.Plan.Answers[x.Name], x.Result with
    | Plan.Answer.Interpreted, Some(TOpaque o) -> Set(twoValues e o)
    | _, Some t -> ofType e Inputs [] t
    | _, None -> Set []

/// How the program declares a node's variable, and where.
let private declaration (e: Emission) (role: string) (v: Variable) : string =
    let modifier =
        if v.Ghost then "GHOST "
        elif v.Stable then "STABLE "
        else ""

    let kind =
        if (Deadlines.tryFind e.Program role v.Name).IsSome then
            "DEADLINE"
        else
            "VAR " + show v.Type

    $"{modifier}{kind}, {where e v.Span}"

/// The variables of the state in the order of docs/internals/semantics.md.
let stateVariables (e: Emission) : StateVariable list =
    let variable key comment initial =
        {
            Name = e.Names.Global(Key.state key, key)
            Comment = comment
            Initial = initial
            ChosenFrom = false
        }

    let chosen key comment set =
        { variable key comment set with
            ChosenFrom = true
        }

    [
        if e.Plan.Byzantine then
            yield
                chosen
                    "byz"
                    "the Byzantine principals"
                    (let all = e.Demand("allowed byz", "AllowedByz")

                     Name(
                         if e.FaultyChosen then
                             e.Demand("placements", "Placements")
                         else
                             all
                     ))
        if e.Plan.Externs then
            yield
                chosen
                    "externs"
                    "how EXTERNs with opaque results answer: \"free\" or \"adversarial\""
                    (Name(e.Demand("interpretations", "Interpretations")))
        for x in pureExterns e do
            let all = FunctionSet(argumentsDomain e x, answersOf e x)

            yield
                chosen
                    ("oracle " + x.Name)
                    $"what {x.Name} answers"
                    (match e.Plan.Answers[x.Name] with
                     | Plan.Answer.Interpreted ->
                         If(equal (Name(stateName e "externs")) (String "free"), Set [ Tuple [] ], all)
                     | _ -> all)
        for x in askedExterns e do
            yield variable ("oracle " + x.Name) $"what {x.Name} has answered, by history and arguments" (Tuple [])
        for n in e.Plan.Nodes do
            let role = n.Node.Role
            e.Names.StartDefinition()
            let self = e.Names.Fresh "self"

            let each value =
                Function([ bound self (honest e role) ], value)

            let place =
                { outside e with
                    Role = Some role
                    Self = Name self
                }

            let _, variables =
                n.Node.Variables
                |> List.fold
                    (fun (place: Scope, found) v ->
                        let value = expr place v.Initial

                        { place with
                            Assigned = Map.add v.Name value place.Assigned
                        },
                        {
                            Name = e.Names.Global(Key.variable role v.Name, v.Name)
                            Comment = declaration e role v
                            Initial = each value
                            ChosenFrom = false
                        }
                        :: found)
                    (place, [])

            yield! List.rev variables

            if n.Started then
                yield variable ("started " + role) $"whether INIT of {role} has run" (each (Bool false))

            if n.History then
                yield variable ("history " + role) $"the EXTERN calls of each {role}, in order" (each (Tuple []))

            if not n.Answered.IsEmpty then
                yield
                    variable
                        ("answered " + role)
                        $"what EXTERNs have returned to each {role}, forgotten or not"
                        (each (Set []))

            for input in n.Inputs do
                yield variable ("calls " + role + "." + input) $"how often {input} was called" (each (Int 0L))

                if isWaitedFor e input then
                    yield
                        variable
                            ("waiting " + role + "." + input)
                            $"the call of {input} that waits, if one does"
                            (each (Tuple []))

            for t in n.Transitions do
                if t.Memory = Refraction.Memory.Kept then
                    yield
                        variable
                            ("fired " + role + "." + t.Transition.Name)
                            $"the instances of {t.Transition.Name} that have fired"
                            (each (Set []))

            for record in n.Tracked do
                yield
                    variable
                        ("known " + role + "." + record)
                        $"the {record} statements that each {role} holds"
                        (each (Set []))
        for ghost, order in Clocks.orders e do
            yield variable ghost.Name (Clocks.orderComment e order) (Set [])

        for ghost in Proofs.monitored e.Program do
            e.Names.StartDefinition()
            yield variable ghost.Name "of the monitor of a LINEARIZABLE" (expr (outside e) ghost.Initial)

        for site in Promises.sites e do
            e.Names.StartDefinition()

            yield
                variable
                    site.Key
                    ($"what {where e site.Publish.Span} has promised"
                     + (if site.Publish.Until.IsSome then
                            " and its UNTIL has not ended"
                        else
                            ""))
                    (Function([ bound (e.Names.Fresh "self") (honest e site.Role) ], Set []))

        for record in Retires.records e do
            yield variable (Retires.key record) $"who has retired which {record} statement" (Set [])

        if Timeouts.allowsEarly e.Plan then
            yield variable "early" "how many TIMELY timeouts have expired early" (Int 0L)

        for budget in Plan.countedBudgets e.Plan do
            yield variable (Counters.key budget) (Mommie.Core.Syntax.RunBudgets.row budget).Comment (Int 0L)

            if budget.IsRestarts then
                if Restarts.isBounded e.Program Mommie.Core.Syntax.Tree.FaultKind.Restart then
                    yield variable "restarted" "the principals that have restarted" (Set [])

                if Restarts.isBounded e.Program Mommie.Core.Syntax.Tree.FaultKind.Amnesia then
                    yield variable "amnesic" "the principals that have lost their STABLE variables" (Set [])

        for record in Losses.records e do
            yield
                variable
                    (Losses.key record)
                    $"who has lost which {record} statement since it was last published"
                    (Set [])

        for record in Retires.shelvedRecords e do
            yield variable (Retires.shelvedKey record) $"who keeps which retired {record} statement" (Set [])

        for v in Cited.all e do
            for kind, meaning in v.Kinds do
                yield variable (v.Key kind) meaning (Set [])

        for link in Channels.links e do
            e.Names.StartDefinition()
            let types = String.concat ", " link.Carries

            yield
                variable
                    (Channels.key link)
                    $"the messages of LINK {types}, by issuer and verifier"
                    (Channels.initial e link)

        for record in e.Plan.Published do
            yield variable ("published " + record) $"the {record} statements of honest issuers" (Set [])
        if e.Plan.Crashes then
            yield
                chosen
                    "mayCrash"
                    "the principals that may crash"
                    (let all = e.Demand("allowed crashes", "AllowedCrashes")

                     Apply(
                         (if e.FaultyChosen then
                              e.Demand("crash placements", "CrashPlacements")
                          else
                              all),
                         if e.Plan.Byzantine then [ byz e ] else []
                     ))

            yield variable "crashed" "the principals that have crashed" (Set [])

        if Staging.isStaged e then
            e.Names.StartDefinition()
            yield chosen "stage" "the position in the scenario of START; 0 after it" (Staging.initial e)
    ]
