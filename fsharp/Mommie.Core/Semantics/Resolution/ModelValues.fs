/// Evaluates the items of a MODEL: its constants, limits and placements of faults.
module Mommie.Core.Semantics.ModelValues

open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.Start

/// A machine without nodes, in which the items are evaluated. Its constants are unset until `settings` has run.
let internal evaluator (program: Program) (model: Model) : Started =
    let declarations =
        { program with
            Nodes = []
            Properties = []
            Reachables = []
            Scenarios = []
            Models = []
            Proof = None
        }

    let items =
        { model with
            Bounds = []
            GlobalBounds = []
            Lies = []
            Opening = None
        }

    let given: LayOut.Given =
        {
            Strings = []
            Settings = Ok Settings.blank
        }

    again (LayOut.plan given Set.empty (Lowering.forMachine None None declarations items))

/// Sets the constants, in an order in which each finds those that it needs. Returns an error for each that has no value.
let rec private setConstants (started: Started) (waiting: (string * Expr) list) : Diagnostic list =
    let attempt (name: string, e: Expr) : ((string * Expr) * Diagnostic) option =
        try
            started.World.Constants[name] <- valueOf started e
            None
        with NoValue(span, message, _) ->
            Some((name, e), Diagnostic.error "MOM4003" span $"the constant {name} is undefined: {message}")

    match List.choose attempt waiting with
    | failed when 0 < failed.Length && failed.Length < waiting.Length -> setConstants started (List.map fst failed)
    | failed -> List.map snd failed

/// Whether a set of a role's members respects the clause's AT MOST.
let private respects (started: Started) (f: Fault) : Value -> bool =
    match f.AtMost, f.ByWeight with
    | Some most, _ ->
        let limit = atMost started most
        fun faulty -> faulty.Items.LongLength <= limit
    | None, Some bound ->
        let limit, weights = atMost started bound.Most, valueOf started bound.Weights
        fun faulty -> Operators.totalWeight weights faulty.Items <= bigint limit
    | None, None -> fun _ -> true

/// The members of the role of each clause of one kind, with the test of the clause's AT MOST.
let private clauses (started: Started) (kind: FaultKind) : (Value * (Value -> bool)) list =
    [
        for f in started.World.Program.Faults do
            if f.Kind = kind then
                started.World.Roles.TryFind f.Role |> Option.defaultValue emptySet, respects started f
    ]

let private covered (started: Started) (kind: FaultKind) : Value =
    clauses started kind |> List.map fst |> List.fold union emptySet

/// Whether the clauses of one kind allow a set of principals, of which none may be `excluded`.
let private permits (started: Started) (kind: FaultKind) (excluded: Value) : Value -> bool =
    let limits = clauses started kind
    let candidates = minus (covered started kind) excluded

    fun chosen ->
        (minus chosen candidates).Items.Length = 0
        && limits
           |> List.forall (fun (members, isWithin) -> isWithin (intersect chosen members))

/// All the sets that `permits` accepts.
let private allowed (started: Started) (kind: FaultKind) (excluded: Value) : Value[] =
    let candidates = (minus (covered started kind) excluded).Items

    Universe.subsets "the placements of faults" candidates candidates.Length
    |> Array.filter (permits started kind excluded)

let private isPlacement (started: Started) (byz: Value, mayCrash: Value) : bool =
    permits started FaultKind.Byzantine emptySet byz
    && permits started FaultKind.Crash byz mayCrash

let private placements (started: Started) (hasCrashes: bool) : Settings.Placements =
    let crashing: Value -> Value[] = allowed started FaultKind.Crash

    match started.World.Model.Faulty with
    | None ->
        Ok
            [
                for byz in allowed started FaultKind.Byzantine emptySet do
                    for mayCrash in (if hasCrashes then crashing byz else [| emptySet |]) -> byz, mayCrash
            ]
    | Some e ->
        let faulty = valueOf started e
        let byz = intersect faulty (covered started FaultKind.Byzantine)
        let rest = minus faulty byz

        if isPlacement started (byz, rest) then
            Ok [ byz, (if hasCrashes then rest else emptySet) ]
        else
            $"FAULTY = {Show.value started.World.Program faulty} is not a placement that FAULTS allows"
            |> Diagnostic.error "MOM4004" e.Span
            |> Diagnostic.withMend "Remove principals, or allow more faults in FAULTS."
            |> Error

/// Tests whether a pair is among a machine's `placements`, which for a large cluster are too many to list. Raises `NoValue`.
let placementTest (started: Started) : Result<Value * Value -> bool, Diagnostic> =
    let isAmong (listed: (Value * Value) list) (byz: Value, mayCrash: Value) : bool =
        listed
        |> List.exists (fun (b, c) -> Value.Same(b, byz) && Value.Same(c, mayCrash))

    let isAllowed (byz: Value, mayCrash: Value) : bool =
        (started.World.Plan.Crashes || mayCrash.Items.Length = 0)
        && isPlacement started (byz, mayCrash)

    match started.World.Model.Faulty with
    | Some _ -> Start.placements started |> Result.map isAmong
    | None -> Ok isAllowed

/// An error for each negative AT MOST of FAULTS or INPUT: it would rule out every run, or every call, without a word.
let private negativeBounds (started: Started) : Diagnostic list =
    let world = started.World

    (world.Program.Faults @ world.Program.Restarts |> List.choose _.AtMost)
    @ (world.Program.Faults |> List.choose _.ByWeight |> List.map _.Most)
    @ List.ofSeq world.Model.Budgets.Values
    @ (world.Model.Inputs |> List.map (fun (_, _, most) -> most))
    @ (world.Model.InputsOf |> List.map (fun (_, _, most) -> most))
    |> List.distinctBy (fun e -> e.Span.File, e.Span.StartLine, e.Span.StartColumn)
    |> List.choose (fun e ->
        try
            match atMost started e with
            | n when n < 0L ->
                Diagnostic.error "MOM4003" e.Span $"AT MOST is {n} in MODEL {world.Model.Name}: expected 0 or more"
                |> Diagnostic.withMend "Change the bound or its constants so that it is 0 or more."
                |> Some
            | _ -> None
        with NoValue _ ->
            // Reported where the bound is used.
            None)

/// Raises `NoValue`.
let private limits (started: Started) : Settings.Settings =
    let model = started.World.Model

    let size (item: string) (e: Expr) : int =
        match atMost started e with
        | n when n < 0L || n > 1000L ->
            noValue ErrorKind.InvalidModel e.Span $"{item} is {n}: expected a number from 0 to 1000"
        | n -> int n

    {
        Constants = Map [ for c in started.World.Constants -> c.Key, c.Value ]
        Ints = (valueOf started model.Ints).Items
        StatedDeepest = Option.map (size "DEPTH") model.Deepest
        StatedLongest = Option.map (size "SEQ AT MOST") model.Longest
        Budgets =
            Map
                [
                    for budget in Mommie.Core.Syntax.RunBudgets.all ->
                        budget, atMost started (Budgets.most model budget)
                ]
        Placements = lazy (lock started.World (fun () -> placements started false))
        CrashPlacements = lazy (lock started.World (fun () -> placements started true))
    }

/// The values of the items of an `evaluator`'s MODEL, or why some have none.
let internal settings (started: Started) : Result<Settings.Settings, Diagnostic list> =
    try
        match setConstants started started.World.Model.Constants with
        | [] ->
            let values = limits started

            match negativeBounds started with
            | [] -> Ok values
            | errors -> Error errors
        | errors -> Error errors
    with
    | NoValue(span, message, _) -> Error [ Diagnostic.error "MOM4003" span message ]
    | TooLarge(message, _) -> Error [ Diagnostic.error "MOM4003" started.World.Model.Span message ]
