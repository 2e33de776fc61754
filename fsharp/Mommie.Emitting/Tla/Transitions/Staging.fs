/// A MODEL's START in TLA+, as `Semantics.Guiding` defines it: the variable `stage` steers the first steps.
module internal Mommie.Core.Tla.Staging

open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Tla.Tree
open Mommie.Core.Tla.Scope
open Mommie.Core.Tla.Expressions

/// Whether the module has the variable. It then serves one MODEL only.
let isStaged (e: Emission) : bool =
    (Openings.resolution e.Plan.Model).IsSome

let private atom (e: Emission) (name: string) : string = e.Names.Value(Key.atom name, name)
let private stage (e: Emission) : Expr = Name(stateName e "stage")
let private isAt (e: Emission) (number: int) : Expr = equal (stage e) (Int(int64 number))

/// The MODEL's principals and values, if the module itself declares them.
let atoms (e: Emission) : string list =
    if isStaged e then
        List.collect snd (e.Plan.Model.Principals @ e.Plan.Model.Carriers)
        |> List.distinct
        |> List.map (atom e)
    else
        []

/// The set of first stages: empty if the scenario has no match from the initial state.
let initial (e: Emission) : Expr =
    let principals (names: string list) : Expr = Set(List.map (atom e >> Name) names)

    let applies (script: Script) : Expr =
        conj
            [
                if e.Plan.Byzantine then
                    equal (byz e) (principals script.Liars)
                for crashing in Option.toList script.Crashing do
                    equal (Name(stateName e "mayCrash")) (principals crashing)
                for isAdversarial in Option.toList script.IsAdversarial do
                    if e.Plan.Externs then
                        equal (Name(stateName e "externs")) (String(if isAdversarial then "adversarial" else "free"))
                yield! List.map (expr (outside e)) script.Requires
            ]

    (Openings.entries e.Plan.Model, Set [])
    ||> List.foldBack (fun (script, first) others -> If(applies script, Set [ Int(int64 first) ], others))

let private cues (e: Emission) (deed: Deed) : (int * Cue) list =
    [
        for s in Openings.stages e.Plan.Model do
            for cue in s.Beat.Cues do
                if cue.Deed = deed then
                    s.Number, cue
    ]

/// The scenario's conditions on the names of a trigger.
let guards (e: Emission) (deed: Deed) (self: Expr) : Clause list =
    [
        for number, cue in cues e deed do
            for condition in Option.toList cue.Guard ->
                Guard(
                    Infix("=>", conj [ isAt e number; equal self (Name(atom e cue.Actor)) ], expr (outside e) condition)
                )
    ]

let private advanceName (e: Emission) : string = e.Names.Global("advance", "Advance")

/// `Advance`, if the module is staged.
let advance (e: Emission) : Definition list =
    let stages = Openings.stages e.Plan.Model

    let last =
        Set(
            Int 0L
            :: [
                for s in stages do
                    if s.Next = 0 then
                        Int(int64 s.Number)
            ]
        )

    [
        if isStaged e then
            let name = advanceName e
            e.Names.StartDefinition()

            let expected =
                [
                    for s in stages do
                        for condition in s.Beat.Expects ->
                            Effects.asValue (Infix("=>", isAt e s.Number, Prime(expr (outside e) condition)))
                ]

            let next = If(isIn (stage e) last, Int 0L, Infix("+", stage e, Int 1L))

            { define name [] (conj (equal (Prime(stage e)) next :: expected)) with
                Comments =
                    [
                        $"The next stage of SCENARIO {e.Plan.Model.Opening.Value.Scenario.Title}, if its EXPECTs hold."
                    ]
            }
    ]

/// An action of `self` that a script must admit. `action` is given the variables that it has to determine.
let staged (e: Emission) (deed: Deed) (all: string list) (action: string list -> Definition) : Definition =
    if isStaged e then
        let d = action (List.except [ stateName e "stage" ] all)

        let admitted =
            Set
                [
                    for number, cue in cues e deed -> Tuple [ Int(int64 number); Name(atom e cue.Actor) ]
                ]

        let isAdmitted =
            disj [ isAt e 0; isIn (Tuple [ stage e; Name d.Parameters.Head.Name ]) admitted ]

        { d with
            Body = conj [ Effects.asValue isAdmitted; d.Body; Name(advanceName e) ]
        }
    else
        action all

/// An invariant. The negation of a REACHABLE is not asked within the script, where the run may be a dead end.
let outsideScript (e: Emission) (invariant: Expr) : Expr =
    if isStaged e && e.Plan.Goal.IsSome then
        Infix("=>", isAt e 0, invariant)
    else
        invariant

/// What TLC prints, with the choices of the initial state, when a run from it first completes the script.
let completed: string = "START completed "

/// For a temporal property: an ASSUME and an action constraint that print `completed`. Without such a run, every property holds.
let announcing (e: Emission) (choices: string list) : (Unit * Definition) option =
    if isStaged e && e.Plan.Live.IsSome then
        let chosen = Tuple(List.map Name choices)
        let announced = Apply("TLCGet", [ Int 1L ])

        let announce =
            conj
                [
                    Apply("TLCSet", [ Int 1L; Infix("\\cup", announced, Set [ chosen ]) ])
                    Apply("PrintT", [ Infix("\\o", String completed, Apply("ToString", [ chosen ])) ])
                ]

        let isFirst =
            conj
                [
                    negate (isAt e 0)
                    equal (Prime(stage e)) (Int 0L)
                    negate (isIn chosen announced)
                ]

        let definition =
            { define (e.Names.Fresh "Announce") [] (If(isFirst, announce, Bool true)) with
                Comments =
                    [
                        "If TLC never prints this, no run completes START, and finding no error means nothing."
                    ]
            }

        Some(Assume(None, Apply("TLCSet", [ Int 1L; Set [] ])), definition)
    else
        None

/// That no fair run stops within the scenario.
let fairness (e: Emission) : Expr list =
    [
        if isStaged e && e.Plan.Live.IsSome then
            Prefix("[]", Prefix("<>", isAt e 0))
    ]
