/// MODEL items that would shrink a search that stopped early. They come from heuristics, and none is tried.
module internal Mommie.Checking.Explosion.Suggestions

open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.Start
open Mommie.Checking.Reductions
open Mommie.Checking.Result

/// The search to shrink.
type Search =
    {
        /// the program before *sinks*
        Written: Program
        Started: Started
        /// the placements that were searched
        Placements: (Value * Value) list
        /// some of the states that were found, after an initial one
        Sample: State list
        /// whether a changed MODEL is still worth checking
        IsViable: Model -> bool
    }

let private adding (line: string) : Suggestion = { Line = line; Replaces = false }

let private replacing (line: string) : Suggestion = { Line = line; Replaces = true }

let private braces (names: string seq) : string = "{ " + String.concat ", " names + " }"

/// An integer expression for the size of a variable, and the same as a function of its value.
let private measure (variable: Variable) : (string * (Value -> int64)) option =
    match variable.Type with
    | TInt -> Some(variable.Name, _.Number)
    | TSet _ -> Some($"COUNT({variable.Name})", (fun v -> int64 v.Items.Length))
    | TSeq _ -> Some($"LEN({variable.Name})", (fun v -> int64 v.Items.Length))
    | TMap _ -> Some($"COUNT(DOMAIN({variable.Name}))", (fun v -> int64 (v.Items.Length / 2)))
    | _ -> None

/// A variable's values at the honest nodes of a state.
let private valuesOf (world: World) (name: string) (state: State) : Value list =
    [
        for node in world.Instances do
            for i, variable in List.indexed node.Plan.Node.Variables do
                if variable.Name = name && not (isAbsent state[node.Base + i]) then
                    state[node.Base + i]
    ]

/// A BOUND on the variable that grew most. It lets the variable grow, and excludes a state that was found.
let private bound (search: Search) : Suggestion option =
    let world = search.Started.World

    let limit (name: string) (text: string, size: Value -> int64) : (int * string) option =
        let start = valuesOf world name search.Sample.Head |> List.map size

        let grown =
            search.Sample
            |> List.collect (valuesOf world name)
            |> List.map size
            |> List.filter (fun n -> not start.IsEmpty && n > List.max start)
            |> List.distinct
            |> List.sort

        match grown with
        | []
        | [ _ ] -> None
        | least :: _ ->
            Some(grown.Length, $"BOUND {text} <= {max least (min (List.max start + 2L) (List.last grown - 1L))};")

    // An unqualified name bounds every NODE that has it, so their types must agree.
    search.Written.Nodes
    |> List.collect _.Variables
    |> List.groupBy _.Name
    |> List.choose (fun (name, variables) ->
        match variables |> List.distinctBy _.Type with
        | [ variable ] -> measure variable |> Option.bind (limit name)
        | _ -> None)
    |> List.sortBy (fun (sizes, _) -> -sizes)
    |> List.tryHead
    |> Option.map (snd >> adding)

/// Half the calls of the input that has the most.
let private fewerCalls (search: Search) : Suggestion option =
    let plan = search.Started.World.Plan

    plan.Model.Inputs
    |> List.filter (fun (role, input, _) ->
        plan.Nodes
        |> List.exists (fun n -> n.Node.Role = role && List.contains input n.Inputs))
    |> List.choose (fun (_, input, most) -> constant search.Started most |> Option.map (fun n -> input, n.Number))
    |> List.filter (fun (_, most) -> most > 1L)
    |> List.sortBy (fun (_, most) -> -most)
    |> List.tryHead
    |> Option.map (fun (input, most) -> replacing $"INPUT {input} AT MOST {most / 2L};")

/// Each set without its last member that nothing names and no other set lists, largest set first.
let private smallerSets (world: World) (sets: (string * string list) list) : (string * string list) list =
    let named = Symmetry.named world
    let listed = sets |> List.collect snd |> List.countBy id |> Map.ofList

    sets
    |> List.filter (fun (_, members) -> members.Length > 1)
    |> List.sortBy (fun (_, members) -> -members.Length)
    |> List.choose (fun (name, members) ->
        members
        |> List.tryFindBack (fun m -> not (named.Contains m) && listed[m] = 1)
        |> Option.map (fun spare -> name, List.except [ spare ] members))

let rec private mentions (values: Value[]) (v: Value) : bool =
    not (isAbsent v)
    && (Array.contains v values || Array.exists (mentions values) v.Items)

let private fewerValues (search: Search) : Suggestion option =
    let world = search.Started.World

    smallerSets world world.Model.Carriers
    |> List.tryFind (fun (name, _) -> search.Sample |> List.exists (Array.exists (mentions world.Carriers[name])))
    |> Option.map (fun (name, values) -> replacing $"{name} = {braces values};")

let private fewerPrincipals (search: Search) : Suggestion option =
    let model = search.Started.World.Model

    let shrunk (role: string, members: string list) : Model =
        { model with
            Principals =
                model.Principals
                |> List.map (fun (r, m) -> r, (if r = role then members else m))
        }

    smallerSets search.Started.World model.Principals
    |> List.tryFind (shrunk >> search.IsViable)
    |> Option.map (fun (role, members) ->
        let declared = search.Written.FindRole role
        replacing $"{declared.Set} = {braces members};")

/// One placement with the most faults, if the searched ones differ by more than symmetry.
let private onePlacement (search: Search) : Suggestion option =
    let classes = Symmetry.classes search.Started.World

    let shape (principals: Value) : Value list =
        [
            for p in principals.Items do
                classes |> List.tryFind (List.contains p) |> Option.fold (fun _ c -> c.Head) p
        ]
        |> List.sort

    // Without an honest member, what is claimed of a role would hold vacuously.
    let sparesEveryRole (byzantine: Value, _: Value) : bool =
        search.Started.World.Roles
        |> Map.forall (fun _ members -> members.Items.Length = 0 || not (subset members byzantine))

    let placements =
        search.Placements |> List.distinctBy (fun (b, c) -> shape b, shape c)

    placements
    |> List.filter (fun placement -> placements.Length > 1 && sparesEveryRole placement)
    |> List.sortBy (fun (b, c) -> -b.Items.Length, -c.Items.Length)
    |> List.tryHead
    |> Option.map (fun (byzantine, crashing) ->
        // FAULTY makes a principal Byzantine wherever FAULTS allows both kinds of fault.
        let faulty = if byzantine.Items.Length > 0 then byzantine else crashing
        adding $"FAULTY = {braces (faulty.Items |> Seq.map _.Text)};")

/// The lower half of INT for a field of the unrestricted record type with the most integer fields.
let private fewerLies (search: Search) : Suggestion option =
    let world = search.Started.World

    let integers (recordType: string) : string list =
        world.Records[recordType].Fields
        |> List.filter (fun f -> f.Type = TInt)
        |> List.map _.Name

    let hasLiars = search.Placements |> List.exists (fun (b, _) -> b.Items.Length > 0)

    world.Plan.Looked
    |> List.filter (fun r -> hasLiars && world.Ints.Length > 1 && not (integers r).IsEmpty)
    |> List.filter (fun r -> world.Model.Lies |> List.forall (fun lie -> lie.Record <> r))
    |> List.sortBy (fun r -> -(integers r).Length)
    |> List.tryHead
    |> Option.map (fun r ->
        let most = world.Ints[(world.Ints.Length - 1) / 2].Number
        adding ("LIES " + r + " aLie {{ " + $"WHERE aLie.{(integers r).Head} <= {most};" + " }}"))

/// Whether Byzantine nodes nest records in themselves only because the MODEL states no DEPTH.
let nestsByDefault (plan: Plan.Plan) : bool =
    plan.Byzantine
    && plan.Model.Deepest.IsNone
    && (plan.Sizes.Deepest.Most > 1
        || plan.Sizes.Deepest.Most = 1 && plan.Sizes.Deepest.Crowded.IsSome)

/// The invariant that lets *sinks* omit the most transitions and variables, if that is more than now.
let private oneInvariant (search: Search) : Suggestion option =
    let plan = search.Started.World.Plan

    let omitted (p: Plan.Plan) : int =
        p.LeftOut.Transitions.Length + p.LeftOut.Variables.Length

    plan.Invariants
    |> List.map (fun p ->
        p.Name,
        { plan.Model with Check = [ p.Name ] }
        |> ResolvedModel.planOf ResolvedModel.Check.Invariants plan.Reductions search.Written
        |> omitted)
    |> List.filter (fun (_, count) -> count > omitted plan)
    |> List.sortBy (fun (_, count) -> -count)
    |> List.tryHead
    |> Option.map (fun (name, _) -> replacing $"CHECK {name};")

/// TIMELY for the durations of the program's timeouts, or one early timeout fewer.
let private timely (search: Search) : Suggestion option =
    let durations =
        search.Written.Nodes
        |> List.collect _.Transitions
        |> List.choose _.Delay
        |> List.map _.Duration
        |> List.distinct

    match search.Started.World.Model.Timely with
    | None when not durations.IsEmpty -> Some(adding $"""TIMELY {String.concat ", " durations};""")
    | Some line when line.Except > 0L ->
        Some(replacing $"""TIMELY {String.concat ", " line.Durations} EXCEPT {line.Except - 1L};""")
    | _ -> None

/// At most one suggestion of each kind.
let find (search: Search) : Suggestion list =
    List.choose
        id
        [
            // A PROPERTY cannot hold once BOUND cuts off a state.
            if search.Started.World.Plan.Live.IsSome then
                timely search
            else
                bound search
            fewerCalls search
            fewerValues search
            fewerPrincipals search
            onePlacement search
            fewerLies search
            if nestsByDefault search.Started.World.Plan then
                Some(adding "DEPTH 0;")
            if search.Started.World.Plan.Externs then
                Some(adding "EXTERN FREE;")
            oneInvariant search
        ]
