/// How long sequences are, and how deep records stand inside themselves, in what liars, inputs and EXTERNs say.
///
/// A MODEL that does not say it gets 2 where what is listed stays small with that, otherwise 1. What would be listed is counted, never listed.
module Mommie.Core.Semantics.Bounding

open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Restrictions
open Mommie.Core.Semantics.Plan
open Mommie.Core.Semantics.World

/// More values of a type than these are not worth the wider bound.
let private most = 10_000.0

/// What is listed as a whole: whose it is, its name and its type.
type private Listed = { Name: string; Type: Type }

/// How many values there are: at least that many, where the values of an opaque type grow along a run.
let private size (world: World) longest deepest (t: Type) : float =
    // Beyond this nothing is told apart, and nothing multiplied by 0 is lost.
    let cap x = min x 1e100
    let power (b: float) (e: float) = cap (System.Math.Pow(b, e))

    let rec go (path: string list) t =
        match t with
        | TBool -> 2.0
        | TInt -> float world.Ints.Length
        | TString -> float world.Strings.Length
        | TPrincipal -> float world.Principals.Length
        | TRole r -> float world.Roles[r].Items.Length
        | TEnum e -> float world.Enums[e].Length
        | TOpaque o ->
            match Map.tryFind o world.Carriers with
            | Some values -> float values.Length
            | None -> 2.0
        | TRecord r
        | TPart(r, _) ->
            if (path |> List.filter ((=) r) |> List.length) > deepest then
                0.0
            else
                world.Records[r].Fields
                |> List.fold (fun n f -> cap (n * go (r :: path) f.Type)) 1.0
        | TSet t -> power 2.0 (go path t)
        | TOption t -> cap (1.0 + go path t)
        | TSeq t ->
            let members = go path t
            [ 0..longest ] |> List.fold (fun n length -> cap (n + power members length)) 0.0
        | TTuple ts -> ts |> List.fold (fun n t -> cap (n * go path t)) 1.0
        | TMap(k, v) -> power (cap (1.0 + go path v)) (go path k)
        | TBottom -> 0.0

    go [] t

/// The types inside a type, records opened, itself among them.
let private inside (world: World) (t: Type) : Type list =
    let rec go (seen: Set<string>) t =
        t
        :: (match t with
            | TRecord r
            | TPart(r, _) when not (seen.Contains r) ->
                world.Records[r].Fields |> List.collect (fun f -> go (seen.Add r) f.Type)
            | TSet t
            | TSeq t
            | TOption t -> go seen t
            | TMap(k, v) -> go seen k @ go seen v
            | TTuple ts -> List.collect (go seen) ts
            | _ -> [])

    go Set.empty t

let private hasSequences world t =
    inside world t
    |> List.exists (fun t ->
        match t with
        | TSeq _ -> true
        | _ -> false)

/// The record types that stand inside themselves.
let private insideThemselves (world: World) t =
    inside world t
    |> List.choose (fun t ->
        match t with
        | TRecord r when
            world.Records[r].Fields
            |> List.exists (fun f -> inside world f.Type |> List.contains (TRecord r))
            ->
            Some r
        | _ -> None)
    |> List.distinct

/// Whether nodes can compute arguments of the EXTERN that are outside the universe of inputs.
let hasOpenArguments (plan: Plan) (e: Extern) : bool =
    let rec isOpen (around: string list) (t: Type) : bool =
        match t with
        | TInt
        | TString
        | TSeq _ -> true
        | TOpaque o -> plan.Model.Carriers |> List.forall (fun (bound, _) -> bound <> o)
        | TRecord r
        | TPart(r, _) ->
            List.contains r around
            || (plan.Program.Records |> List.find (fun d -> d.Name = r)).Fields
               |> List.exists (fun f -> isOpen (r :: around) f.Type)
        | TSet t
        | TOption t -> isOpen around t
        | TMap(k, v) -> isOpen around k || isOpen around v
        | TTuple ts -> List.exists (isOpen around) ts
        | TBool
        | TPrincipal
        | TRole _
        | TEnum _
        | TBottom -> false

    e.Parameters |> List.exists (fun p -> isOpen [] p.Type)

/// Decides both bounds; `deepest` and `longest` are what the MODEL says.
let decide (world: World) (deepest: int option) (longest: int option) : unit =
    let plan = world.Plan

    let extern' name =
        world.Program.Externs |> List.find (fun (e: Extern) -> e.Name = name)

    let listed =
        [
            if plan.Byzantine then
                for r in plan.Looked do
                    { Name = r; Type = TRecord r }
            for n in plan.Nodes do
                for input in n.Inputs do
                    for p in (n.Node.Inputs |> List.find (fun i -> i.Name = input)).Parameters do
                        {
                            Name = input + "." + p.Name
                            Type = p.Type
                        }
            for name in plan.Chosen do
                for t in Option.toList (extern' name).Result do
                    { Name = name; Type = t }
        ]

    // The answers of a PURE EXTERN to all arguments are chosen together.
    let tables concerned longest deepest =
        plan.PureChoices
        |> List.filter (fun name ->
            let e = extern' name

            Option.exists concerned e.Result
            || e.Parameters |> List.exists (fun p -> concerned p.Type))
        |> List.map (fun name ->
            let e = extern' name

            let arguments =
                e.Parameters
                |> List.fold (fun n p -> min 1e100 (n * size world longest deepest p.Type)) 1.0

            let answers =
                e.Result |> Option.map (size world longest deepest) |> Option.defaultValue 1.0

            name, System.Math.Pow(max answers 2.0, arguments))

    let sizes concerned longest deepest =
        (listed
         |> List.filter (fun l -> concerned l.Type)
         |> List.map (fun l -> l.Name, size world longest deepest l.Type))
        @ tables concerned longest deepest

    // 2 where all that this concerns stays small; otherwise 1, and what does not.
    let choose concerned count =
        match sizes concerned |> count |> List.filter (fun (_, n) -> n > most) with
        | [] -> 2, ""
        | (name, _) :: _ -> 1, $"; with 2 there would be more than 10,000 values of {name}"

    let deep t = not (insideThemselves world t).IsEmpty

    let nested =
        (listed |> List.map _.Type)
        @ (plan.PureChoices
           |> List.collect (fun f -> (extern' f).Parameters |> List.map _.Type))
        |> List.collect (insideThemselves world)
        |> List.distinct

    let long =
        (listed |> List.map _.Type)
        @ (plan.PureChoices
           |> List.collect (fun f -> (extern' f).Parameters |> List.map _.Type))
        |> List.exists (hasSequences world)

    let limits = ResizeArray<Limit>()

    if not nested.IsEmpty then
        let n, why =
            match deepest with
            | Some n -> n, ""
            | None -> choose deep (fun sizes -> sizes 1 2)

        world.Deepest <- n
        let names = String.concat ", " nested

        limits.Add
            {
                Text =
                    $"{names}: at most {n} inside one of the same type in what Byzantine nodes, inputs and EXTERNs supply{why}"
                Widen = "DEPTH n;"
            }

    if long then
        let n, why =
            match longest with
            | Some n -> n, ""
            | None -> choose (hasSequences world) (fun sizes -> sizes 2 world.Deepest)

        world.Longest <- n

        limits.Add
            {
                Text = $"sequences have at most {n} members in what Byzantine nodes, inputs and EXTERNs supply{why}"
                Widen = "SEQ AT MOST n;"
            }

    for name in plan.PureChoices do
        match (extern' name).Result with
        | Some(TOpaque result) when plan.Answers[name] = Interpreted && hasOpenArguments plan (extern' name) ->
            limits.Add
                {
                    Text =
                        $"for arguments outside the universe of inputs, the results of {name} are all distinct or all equal"
                    Widen = result + " = {x, y}; INT a .. b;"
                }
        | _ -> ()

    world.Limits <- List.ofSeq limits
