/// The default limits on sequences and recursive records in what Byzantine nodes, inputs and EXTERNs supply.
///
/// Each is 2 if everything that a check enumerates stays small with that, and otherwise 1, or 0 for a hashed DAG that could not be listed. Values are counted, never listed.
module internal Mommie.Core.Semantics.Bounding

open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Restrictions
open Mommie.Core.Semantics.Settings
open Mommie.Core.Semantics.Plan

/// More values of a type than these are not worth the wider limit.
let private most: float = 10_000.0

/// The wider default.
let wide: int = 2

let private count (plan: Plan) : int * int -> Type -> float =
    Counts.count (Counts.universes (Plan.adversary plan) plan.Program plan.Model)

/// Something that a machine enumerates as a whole.
type private Enumerated =
    {
        Name: string
        Types: Type list
        /// its number of values, given the longest sequence and the deepest record
        Count: int * int -> float
    }

let private parameterTypes (e: Extern) : Type list = [ for p in e.Parameters -> p.Type ]

let private enumerated (plan: Plan) : Enumerated list =
    let values (name: string) (t: Type) : Enumerated =
        {
            Name = name
            Types = [ t ]
            Count = fun sizes -> count plan sizes t
        }

    let externs (names: string list) : Extern list =
        plan.Program.Externs |> List.filter (fun e -> List.contains e.Name names)

    // The results of a PURE EXTERN for all arguments are chosen together.
    let table (e: Extern) : Enumerated =
        {
            Name = e.Name
            Types = Option.toList e.Result @ parameterTypes e
            Count =
                fun sizes ->
                    max 2.0 (count plan sizes (TTuple(Option.toList e.Result)))
                    ** count plan sizes (TTuple(parameterTypes e))
        }

    [
        if plan.Byzantine then
            for record in plan.Looked -> values record (TRecord record)
        for node in plan.Nodes do
            for input in node.Node.Inputs |> List.filter (fun i -> List.contains i.Name node.Inputs) do
                for p in input.Parameters -> values $"{input.Name}.{p.Name}" p.Type
        for e in externs plan.Chosen do
            for t in Option.toList e.Result -> values e.Name t
        yield! List.map table (externs plan.PureChoices)
    ]

let private hasSequences (program: Program) (types: Type list) : bool =
    List.collect (typesIn program) types |> List.exists _.IsTSeq

let private recursiveRecords (program: Program) (types: Type list) : string list =
    [
        for t in List.collect (typesIn program) types |> List.distinct do
            match t with
            | TRecord name when isRecursive program name -> name
            | _ -> ()
    ]

/// Whether the limits can matter to any check of the program.
let mayMatter (program: Program) : bool =
    let types =
        [
            for r in program.Records -> TRecord r.Name
            for input in program.Nodes |> List.collect _.Inputs do
                for p in input.Parameters -> p.Type
            for e in program.Externs do
                yield! Option.toList e.Result @ parameterTypes e
        ]

    hasSequences program types || not (recursiveRecords program types).IsEmpty

/// The limits that the MODEL states, and for the others the defaults that this machine can afford.
let affordable (plan: Plan) : Sizes =
    let settings = Result.defaultValue blank plan.Settings
    let all = enumerated plan

    let decide (stated: int option) (isConcerned: Type list -> bool) (tried: int * int) : Size =
        match stated, List.filter (_.Types >> isConcerned) all with
        | Some n, _ -> { Most = n; Crowded = None }
        | None, [] -> { Most = 1; Crowded = None }
        | None, concerned ->
            match concerned |> List.tryFind (fun e -> e.Count tried > most) with
            | Some crowded ->
                {
                    Most = 1
                    Crowded = Some crowded.Name
                }
            | None -> { Most = wide; Crowded = None }

    let deepest =
        decide settings.StatedDeepest (recursiveRecords plan.Program >> List.isEmpty >> not) (1, wide)

    // Sets of digests of invented records cannot be listed at all. Without them, chains still grow from what nodes hold.
    let unlistable =
        plan.Looked
        |> List.tryFind (fun record ->
            plan.Byzantine
            && settings.StatedDeepest.IsNone
            && not (Narrowing.unrestricted plan.Program record).IsEmpty
            && not (plan.Model.Lies |> List.exists (fun lies -> lies.Record = record))
            && count plan (1, 1) (TRecord record) > Universe.limit
            && count plan (1, 0) (TRecord record) <= Universe.limit)

    let deepest: Size =
        if unlistable.IsSome then
            { Most = 0; Crowded = unlistable }
        else
            deepest

    {
        Longest = decide settings.StatedLongest (hasSequences plan.Program) (wide, deepest.Most)
        Deepest = deepest
    }

/// Whether the machine can list all that it enumerates under these limits, however slowly.
let canList (plan: Plan) (sizes: Sizes) : bool =
    enumerated plan
    |> List.forall (fun e -> e.Count(sizes.Longest.Most, sizes.Deepest.Most) <= Universe.limit)

/// The limits of the plan that restrict something in its machine, for a report.
let describe (plan: Plan) : Limit list =
    // Byzantine nodes apply these EXTERNs to the universe of inputs.
    let applied =
        Learnable.externsInLies plan.Program plan.Model
        |> List.collect (fst >> parameterTypes)

    let types = List.collect _.Types (enumerated plan) @ applied

    let supplied (size: Size) : string =
        "in what Byzantine nodes, inputs and EXTERNs supply"
        + (size.Crowded
           |> Option.fold (fun _ name -> $"; with {size.Most + 1} there would be more than 10,000 values of {name}") "")

    let longest, deepest = plan.Sizes.Longest, plan.Sizes.Deepest

    let chosen (written: Expr option) (item: string) : Chosen =
        if written.IsSome then Chosen.ByUser else Chosen.ByTool item

    [
        match recursiveRecords plan.Program types with
        | [] -> ()
        | names ->
            {
                Text =
                    $"""{String.concat ", " names}: at most {deepest.Most} levels of the same record type are nested {supplied deepest}"""
                Widen = "DEPTH n;"
                Chosen = chosen plan.Model.Deepest $"DEPTH {deepest.Most}"
            }
        if
            plan.Program.Nodes
            |> List.exists (_.Variables >> List.exists (fun v -> v.Name = Learnable.acceptedLies))
        then
            let most = (Plan.adversary plan).MostLies

            {
                Text =
                    $"once a node has built on more than {most} lies, Byzantine nodes learn its digests and expected results only from publications"
                Widen = "DEPTH n;"
                Chosen = chosen plan.Model.Deepest $"chains of {most} lies"
            }
        if hasSequences plan.Program types then
            let members = if longest.Most = 1 then "member" else "members"

            {
                Text = $"sequences have at most {longest.Most} {members} {supplied longest}"
                Widen = "SEQ AT MOST n;"
                Chosen = chosen plan.Model.Longest $"SEQ AT MOST {longest.Most}"
            }
    ]
