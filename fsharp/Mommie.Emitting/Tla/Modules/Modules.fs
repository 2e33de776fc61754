/// The module of a program: constants, state, what can be said, what is available, the transitions, the properties.
module Mommie.Core.Tla.Modules

open System.Collections.Generic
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
open Mommie.Core.Tla.State
open Mommie.Core.Tla.Demanded
open Mommie.Core.Tla.Functions
open Mommie.Core.Tla.Behaviour

/// Puts definitions after those they use, otherwise in the order given.
let sorted (units: Unit list) : Unit list =
    let definitions =
        units
        |> List.choose (fun u ->
            match u with
            | Unit.Define d -> Some(d.Name, d)
            | _ -> None)
        |> Map.ofList

    let usedBy (d: Definition) =
        let own = Set.ofList (d.Parameters |> List.map _.Name)
        free (Let([ d ], Bool true)) - own |> Set.filter definitions.ContainsKey

    let placed = HashSet<string>()
    let result = List<Unit>()

    let rec place (d: Definition) =
        if placed.Add d.Name then
            for other in usedBy d do
                if other <> d.Name then
                    place definitions[other]

            result.Add(Unit.Define d)

    for u in units do
        match u with
        | Unit.Define d -> place d
        | other -> result.Add other

    List.ofSeq result

/// Notes which of the definitions depend on the state; each stands after those it uses.
let noteChanging (e: Emission) (definitions: Definition seq) =
    for d in definitions do
        if free (Let([ d ], Bool true)) |> Set.exists e.Changing.Contains then
            e.Changing.Add d.Name |> ignore

/// What is asked of each state, so that TLC asks it of each: a definition that depends on constants alone it evaluates before the search, and takes FALSE for a
/// mistake in the configuration.
let ofEachState (e: Emission) (d: Definition) =
    if e.Changing.Contains d.Name then
        d
    else
        { d with
            Body = conj [ equal (Name "vars") (Name "vars"); d.Body ]
            Comments = d.Comments @ [ "vars = vars: TLC asks each state." ]
        }

let private variablesOf (e: Emission) : StateVariable list =
    match stateVariables e with
    | [] ->
        [
            {
                Name = stateName e "nothing"
                Comment = "the program has no state, and TLC wants a variable"
                Initial = Int 0L
                ChosenFrom = false
            }
        ]
    | some -> some

let private propertyDefinition (e: Emission) (formula: Property -> Expr) (p: Property) : Definition =
    e.Names.StartDefinition()

    { define (e.Names.Global(Key.property p.Name, p.Name)) [] (formula p) with
        Comments = p.Doc
        Source = Some(where e p.Span)
    }

let private declared (name: string) (arity: int) (comment: string) : Declared =
    {
        Name = name
        Arity = arity
        Comment = Some comment
    }

/// The constants for the ROLEs, CONSTs, TYPEs and EXTERNs to which a MODEL gives values.
let private programConstants (e: Emission) : Declared list =
    [
        for r in e.Program.Roles do
            let parent =
                r.Parent |> Option.map (fun p -> " SUBSET OF " + p) |> Option.defaultValue ""

            declared (e.Names.Global(Key.roleSet r.Name, r.Set)) 0 $"ROLE {r.Name}{parent}, {where e r.Span}"

        for c in e.Program.Constants do
            declared (e.Names.Global(Key.constant c.Name, c.Name)) 0 $"CONST {show c.Type}, {where e c.Span}"

        for o in List.filter (isBound e) e.Program.OpaqueTypes do
            declared (e.Names.Global(Key.opaque o, o)) 0 $"TYPE {o}"

        for x in e.Program.Externs do
            match e.Plan.Answers[x.Name] with
            | Plan.Answer.Defined _ ->
                declared
                    (e.Names.Global(Key.externName x.Name, x.Name))
                    x.Parameters.Length
                    $"EXTERN {x.Name}, defined by the MODEL, {where e x.Span}"
            | Plan.Answer.Reads
            | Plan.Answer.Restores
            | Plan.Answer.Interpreted
            | Plan.Answer.Choice -> ()
    ]

/// The constant operators by which a MODEL restricts what Byzantine nodes say.
let private lieConstants (e: Emission) : Declared list =
    e.Program.Records
    |> List.filter (_.Name >> LieRestrictions.isDemanded e)
    |> List.collect (fun r ->
        [
            declared (mayLie e r.Name) 1 ("LIES " + r.Name)

            for _, name in LieRestrictions.demandedFields e r do
                declared (LieRestrictions.mayLieIn e r.Name name) 1 $"LIES {r.Name}: the conditions on {name} alone"
        ])

/// The sections before Init: the generated operators by topic, with the program's own `values` and `externs`.
let private operatorSections
    (helpers: (string * Definition) list)
    (values: Unit list)
    (externs: Definition list)
    : Unit list =
    let group (keys: string list) =
        helpers
        |> Seq.filter (fun (key, _) -> List.contains (key.Split ' ').[0] keys)
        |> Seq.sortBy fst
        |> Seq.map (snd >> Unit.Define)
        |> List.ofSeq

    let operators =
        group
            [
                "min"
                "max"
                "sum"
                "weight"
                "closure"
                "sort"
                "precedes"
                "greatest"
                "least"
                "extends"
                "parts"
                "the"
                "any"
                "positive"
                "quotient"
                "remainder"
                "slice"
                "rest"
                "position"
                "get"
                "strict"
                "product"
                "map"
                "options"
                "sequences"
                "maps"
                "covers"
            ]

    let who = group [ "principals"; "allowed"; "decisive" ]
    let said = group [ "inputs"; "arguments"; "values"; "revealed"; "lies" ]

    let pool =
        group
            [
                "sent"
                "seen"
                "taken"
                "own"
                "uses"
                "offered"
                "fading"
                "republished"
                "renewed"
                "promised"
                "unshelved"
                "citable"
                "citations"
                "cited"
                "sure"
                "queue"
            ]

    let candidates = group [ "candidates" ]
    let answered = group [ "answered" ]

    section "Values." (operators @ values)
    @ section "Principals and faults." who
    @ section "What inputs and Byzantine nodes range over." said
    @ section "What is available, and what is held." (pool @ candidates)
    @ section "The application." ((externs |> List.map Unit.Define) @ answered)

/// Records which definitions depend on the variables `all`, and makes TLC check the invariants in every state.
let private checkedInEachState
    (e: Emission)
    (all: string list)
    (invariants: Definition list)
    (units: Unit list)
    : Unit list =
    e.Changing.UnionWith("vars" :: all)

    units
    |> Seq.choose (function
        | Unit.Define d -> Some d
        | _ -> None)
    |> noteChanging e

    let asked = invariants |> List.map _.Name

    units
    |> List.map (function
        | Unit.Define d when List.contains d.Name asked -> Unit.Define(ofEachState e d)
        | other -> other)

let private preamble (e: Emission) : string list =
    // What the reduction *sinks* left out is not in the module; a reader is told.
    let leftOut =
        let each kind names =
            names |> List.map (fun n -> kind + " " + n)

        match
            each "transition" (e.Plan.LeftOut.Transitions |> List.map snd)
            @ each "variable" (e.Plan.LeftOut.Variables |> List.map snd)
            @ each "published" e.Plan.LeftOut.Records
        with
        | [] -> []
        | names ->
            "Left out, since nothing that is checked depends on it:"
            :: (names |> List.map (fun n -> "  " + n))

    [
        (match e.Plan.Live with
         | None -> $"Generated from {e.File}. The state space is that of docs/semantics.md."
         | Some live ->
             $"Generated from {e.File}: the machine of PROPERTY {live.Property.Name}, docs/semantics.md, Liveness.")
        "A published statement is a record by, to, aud, rec: issuer, verifiers, auditors, record."
    ]
    @ Clocks.preamble e
    @ leftOut

/// The module of the emission's program, with the invariants given, or with the temporal property of its plan. Raises `Formula.Unsayable`.
let build (e: Emission) (invariants: Property list) (name: string) : Module =
    // Translation allocates names and demands operators, so the order of these steps shows in the output.
    allocate e
    let atoms = Staging.atoms e
    e.Names.StartDefinition()
    let variables = variablesOf e
    let all = variables |> List.map _.Name

    let ofSteps, ofStates =
        List.partition Mommie.Core.Model.StepClaims.isAboutSteps invariants

    let actions =
        ofSteps |> List.map (propertyDefinition e (StepFormulas.actionProperty e))

    let invariants =
        ofStates
        |> List.map (propertyDefinition e (fun p -> Staging.outsideScript e (expr (outside e) p.Formula)))

    let functions = e.Program.Functions |> List.map (functionDefinition e)
    let behaviour = specification e variables

    let temporal =
        e.Plan.Live
        |> Option.toList
        |> List.map (fun live -> propertyDefinition e (Formula.property e) live.Property)

    let externs = e.Program.Externs |> List.choose (externDefinition e)
    let helpers = demandedOperators e []
    let constants = programConstants e
    let lies = lieConstants e

    let assumptions =
        e.Program.Assumptions
        |> List.map (fun a -> Assume(Some(where e a.Span), expr (outside e) a))

    // Operators that only an ASSUME uses.
    let helpers = helpers @ demandedOperators e (List.map fst helpers)

    let head =
        [
            Constants(
                constants
                @ demandedConstants e
                @ lies
                @ [ for atom in atoms -> declared atom 0 "named by the MODEL" ]
                @ [ declared "ANYONE" 0 "the top of the auditor sets" ]
            )
            Variables(variables |> List.map (fun v -> declared v.Name 0 v.Comment))
            Unit.Define(define "vars" [] (Tuple(all |> List.map Name)))
        ]

    let rest =
        operatorSections helpers (List.map Unit.Define functions @ assumptions) externs
        @ behaviour
        @ section "Properties." (invariants @ actions @ temporal |> List.map Unit.Define)

    {
        Name = name
        Preamble = preamble e
        Extends = [ "Integers"; "FiniteSets"; "Sequences"; "TLC" ]
        Units = head @ checkedInEachState e all invariants (sorted rest)
    }
