/// Warnings for behaviour that a MODEL leaves out whatever its sizes are. A size that the user can raise has only a `bound` line.
module Mommie.Core.Semantics.Omissions

open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Plan
open Mommie.Core.Semantics.ResolvedModel

/// The sets of Byzantine nodes, other than the empty one. If they cannot be listed, everyone stands for them.
let private byzantineSets (plan: Plan) : Value.Value list =
    try
        plan.Settings
        |> Result.bind (_.Placements.Value >> Result.mapError List.singleton)
        |> Result.defaultValue []
        |> List.map fst
        |> List.filter (fun byzantine -> plan.Byzantine && byzantine.Items.Length > 0)
    with
    | World.TooLarge _
    | World.NoValue _ ->
        if plan.Byzantine then
            [ Value.set (Start.again plan).World.Principals ]
        else
            []

/// Whether a check reads the record type, and LIES lets Byzantine nodes invent one.
let private mayInvent (plan: Plan) (record: string) : bool =
    let forbids (lies: LieRestriction) : bool =
        lies.Record = record
        && lies.Conditions
           |> List.collect Walk.conjuncts
           |> List.exists (fun c -> c.Node = BoolLiteral false)

    List.contains record plan.Looked && not (List.exists forbids plan.Model.Lies)

/// Whether the type is opaque, the MODEL lists no values for it, and no node calls an EXTERN that returns one.
let private isOnlyJunk (resolved: ResolvedModel) (t: Type) : bool =
    let program = resolved.Program

    let returns (name: string) : bool =
        (program.FindExtern name).Result
        |> Option.exists (Restrictions.typesIn program >> List.contains t)

    match t with
    | TOpaque name ->
        not (List.exists (fst >> (=) name) resolved.Model.Carriers)
        && not (program.Nodes |> List.exists (ExternPlans.externsOf >> Set.exists returns))
    | _ -> false

let private ofResults (resolved: ResolvedModel) (plans: Plan list) : Diagnostic list =
    let inLies: Type list =
        [
            for plan in plans do
                for record in List.filter (mayInvent plan) plan.Looked do
                    yield! Restrictions.typesIn plan.Program (TRecord record)
        ]

    [
        for call, name in Learning.unsolved resolved.Universes do
            if List.contains call.Type inLies then
                Diagnostic.warning
                    "MOM4033"
                    call.Span
                    $"a Byzantine node could compute this result of {name}, but the search gives it only those that honest nodes have computed"
                |> Diagnostic.withMend
                    $"If {name} is a hash, write DIGEST of a record instead. Otherwise list the values of {show call.Type} in the MODEL, and define {name} there."

        // Junk is equal to junk, so with no honest result beside it a Byzantine node cannot equivocate.
        for t in List.distinct inLies do
            if isOnlyJunk resolved t then
                Diagnostic.warning
                    "MOM4033"
                    resolved.Model.Span
                    $"no node computes a {show t}, so in MODEL {resolved.Model.Name} all lies hold the same one"
                |> Diagnostic.withMend $"Write {show t} = {{x, y}}; in the MODEL."
    ]

let private ofLateTests (resolved: ResolvedModel) (placements: Value.Value list) (plans: Plan list) : Diagnostic list =
    let program, started = resolved.Program, lazy Start.again plans.Head

    let constant (e: Expr) : Value.Value option =
        try
            if
                Reads.isClosed e
                && (Reads.inProgram program [ e ]).IsEmpty
                && not (Walk.exists _.Node.IsMe e)
            then
                Some(Start.valueOf started.Value e)
            else
                None
        with World.NoValue _ ->
            None

    let mayLie (p: Pattern) (field: FieldConstraint) : bool =
        let issuers = ByzantineIssuers.candidates started.Value.World p

        plans
        |> List.exists (fun plan -> List.exists (mayInvent plan) (Views.typesOf p))
        && not (List.exists (fun (issuer: Expr) -> issuer.Node.IsMe) (Walk.issuerExprs p.Issuer))
        && placements
           |> List.exists (fun byzantine -> (Value.intersect byzantine issuers).Items.Length > 0)
        && not (
            (field.IsEquals || field.IsUnivalent)
            && ByzantineIssuers.needsHonest started.Value.World constant placements p
        )

    let claims =
        [
            for property in program.Properties do
                if List.contains property.Name resolved.Model.Check then
                    property.Formula
        ]

    [
        for test in LateTests.find program resolved.Model claims mayLie do
            let name = test.Extern

            if test.IsKept then
                $"this compares a result of {name} with a value that was received earlier, but the search lets no lie hold a result before some node computes it"
            else
                $"this compares a received value with a result of {name} that depends on a stateful call of the same step, which the search lets no lie predict"
            |> Diagnostic.warning "MOM4033" test.At
            |> Diagnostic.withMend (
                match program.FindExtern name with
                | e when e.Kind.IsStateful ->
                    $"Write {show e.Result.Value} = {{x, y, z}}; in the MODEL, so that a lie can hold any result."
                | e when e.Kind.IsReads ->
                    $"Test the value on receipt, before any stateful call. Or let the stateful EXTERN return that result, and list the values of {show e.Result.Value} in the MODEL."
                | _ ->
                    $"Test the value in the transition that receives it, or write DIGEST of a record instead of {name}, with an INT and a DEPTH that include that record."
            )
    ]

let private ofAuditors (plan: Plan) : Diagnostic list =
    [
        for n in plan.Nodes do
            for p in SkippedChecks.widenedAuditors (if plan.Live.IsSome then n.Tracked else []) n.Node do
                Diagnostic.warning
                    "MOM4033"
                    p.Span
                    $"a Byzantine {p.Record} that passes this auditor slot is taken to be auditable by ANYONE, so lies with fewer auditors are not searched"
                |> Diagnostic.withMend "Write a constant or a role's set in the slot."
    ]

let private ofDefinitions (plan: Plan) : Diagnostic list =
    [
        for node in plan.Program.Nodes do
            for defined, readers in Restrictions.unrecordedCalls plan.Program plan.Model (ExternPlans.externsOf node) do
                let others = String.concat " or " readers

                Diagnostic.warning
                    "MOM4033"
                    plan.Model.Span
                    $"MODEL {plan.Model.Name} defines {defined}, so calls of it do not change what {others} returns"
                |> Diagnostic.withMend $"Leave {defined} undefined, or define {others} too."
    ]

/// The machine `first`, and those of the MODEL's PROPERTYs.
let plansOf (resolved: ResolvedModel) (first: Plan) : Plan list =
    first
    :: [
        for check in resolved.OtherChecks do
            if check.IsProperty then
                resolved.Plan(check, allReductions)
    ]

let private ofMissed (plans: Plan list) (notes: LieLog.Note list) : Diagnostic list =
    let mayBeInvented (record: string) : bool =
        plans |> List.exists (fun plan -> mayInvent plan record)

    [
        for at, value, isStored in LieLog.missed mayBeInvented notes ->
            if isStored then
                $"a lie that was stored earlier could equal {value} here, but the search lets no lie hold that value in time"
            else
                $"a lie could hold {value} to pass this test, but the search does not give that value to Byzantine nodes"
            |> Diagnostic.warning "MOM4033" at
            |> Diagnostic.withMend
                "For a digest, state an INT and a DEPTH that include its record. For an EXTERN's result, write DIGEST instead, or list the values of its type in the MODEL."
    ]

/// The omissions of the machine `first` and of the MODEL's PROPERTYs. `notes` are those of their searches, if these are complete.
let find (resolved: ResolvedModel) (first: Plan) (notes: LieLog.Note list) : Diagnostic list =
    let plans = plansOf resolved first

    let predicted: Diagnostic list =
        match byzantineSets first with
        | [] -> []
        | placements ->
            ofResults resolved plans
            @ ofLateTests resolved placements plans
            @ List.collect ofAuditors plans

    let isPredicted (detected: Diagnostic) : bool =
        predicted
        |> List.exists (fun d -> d.Span.File = detected.Span.File && d.Span.StartLine = detected.Span.StartLine)

    List.distinct (List.collect ofDefinitions plans @ predicted)
    @ List.filter (isPredicted >> not) (ofMissed plans notes)

/// The warning for a MODEL with these limits, if all the strings that it supplies are equal. Like a single junk value, they could never conflict.
let ofStrings (resolved: ResolvedModel) (limits: Restrictions.Limit list) : Diagnostic list =
    [
        if
            List.contains Restrictions.onlyWrittenStrings limits
            && resolved.Plan(Check.Invariants, allReductions).Strings.Length < 2
        then
            Diagnostic.warning
                "MOM4033"
                resolved.Model.Span
                $"the program writes fewer than two strings, so in MODEL {resolved.Model.Name} no two inputs or lies hold different ones"
            |> Diagnostic.withMend "Write others into the MODEL, as in: BOUND \"a\" != \"b\";"
    ]

/// More consecutive integers than this are written as a range.
let private longestListed: int = 16

/// The MODEL item for 0, 1 and exactly these integers. One range around them all would make the search too large.
let intItem (integers: int64 list) : string =
    let all = List.sort (List.distinct (0L :: 1L :: integers))

    let range (run: int64 list) : string = $"{run.Head} .. {List.last run}"

    // Consecutive integers are equally far from their places in the list.
    let runs =
        List.indexed all
        |> List.groupBy (fun (place, n) -> decimal n - decimal place)
        |> List.map (snd >> List.map snd)

    match runs, List.partition (fun (run: int64 list) -> run.Length > longestListed) runs with
    | [ only ], _ -> $"INT {range only};"
    | _, (long, short) ->
        let sets =
            [
                for run in long do
                    $"({range run})"
                if not short.IsEmpty then
                    "{ " + String.concat ", " (List.map string (List.concat short)) + " }"
            ]

        "INT " + String.concat " UNION " sets + ";"

/// A warning that lies lack these integers (MOM4034).
type Lacking = Diagnostic * int64 list

/// The triggers that no lie has passed in the complete searches of a MODEL.
let unpassed (model: Model) (notes: LieLog.Note list) : Lacking list =
    [
        for pattern, (integer, field) in LieLog.unpassed notes ->
            Diagnostic.warning
                "MOM4034"
                pattern
                $"in MODEL {model.Name}, no lie passes this pattern: {field} needs the integer {integer}, and Byzantine nodes have only 0 and 1",
            [ integer ]
    ]

/// The warnings with one fix for all of them, since a MODEL has one INT.
let withIntItem (lacking: Lacking list) : Diagnostic list =
    let item = intItem (List.collect snd lacking)

    [
        for warning, _ in lacking -> Diagnostic.withMend $"Write {item} in the MODEL." warning
    ]
