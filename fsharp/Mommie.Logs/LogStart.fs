/// Prepares the machine and the initial state for a set of logs.
module internal Mommie.Checking.Logs.LogStart

open System.Collections.Generic
open Mommie.Core.Text
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.Start
open Mommie.Checking.Runs
open Mommie.Checking.Logs.LogFiles
open Mommie.Checking.Logs.Events

[<NoEquality; NoComparison>]
type Prepared =
    {
        Started: Started
        Initial: State
        /// by instance: the lines of its events
        Logs: Map<int, List<Line>>
        /// the EXTERNs of which some log has a result
        Answered: Set<string>
        /// the answers in the headers
        AtStart: Answer[]
        /// the results that hold for the whole run, and those of the initial values
        Lasting: Answer list
        /// why the initial state may be another
        Doubt: string option
        Faults: RealRuns.LinkFaults
    }

let private orUnusable (line: Line) (compute: unit -> 'a) : 'a =
    try
        compute ()
    with PlainValues.MalformedException(_, message) ->
        unusable "MOM4104" line message

/// The MODEL that `--model` or the header at `place` names.
let model (program: Program) (chosen: string option) (header: Header) (place: Span) : Model =
    let refuse (message: string) : 'a =
        raise (UnusableException(Diagnostic.error "MOM4104" place message))

    if header.Program |> Option.exists ((<>) program.Name) then
        refuse $"the log is of the program {header.Program.Value}, not of {program.Name}"

    if chosen.IsSome && header.Model.IsSome && chosen <> header.Model then
        refuse $"the header names the MODEL {header.Model.Value}, but --model names {chosen.Value}"

    let names = program.Models |> List.map (fun m -> m.Name)

    match Option.orElse header.Model chosen, program.Models with
    // The setting is appended to the program.
    | None, (_ :: _ as models) when header.Setting.IsSome -> List.last models
    | None, [ only ] -> only
    | None, [] -> refuse "the program needs a MODEL, which lists the run's principals and constants"
    | None, _ ->
        refuse $"""the header needs the field 'model', with one of {String.concat ", " names}; or use --model"""
    | Some name, models ->
        try
            models
            |> List.tryFind (fun m -> m.Name = name)
            |> Option.defaultWith (fun () -> PlainValues.unknown "the program" "MODEL" names name)
        with PlainValues.MalformedException(_, message) ->
            refuse message

let rec private hasDigestTerm (v: Value) : bool =
    v.Kind = Kind.Digest && v.Items.Length > 0 || Array.exists hasDigestTerm v.Items

/// Enters the hashes and the results of PURE EXTERNs, and returns all answers, each with whether a header has it. Hashes come first, since
/// other values may be written as the digest `of` something.
let private installAnswers (started: Started) (liars: Value) (index: Index) : (Answer * bool) list =
    let world = started.World
    let functions = Dictionary<Value, Value>()
    let text: Value -> string = Show.value world.Program

    let honest =
        index.Answering
        |> List.filter (fun (_, node) -> not (liars.Items |> Array.exists (fun liar -> node = Some liar.Text)))

    let each (isHash: bool) (enter: Answer -> string option) : (Answer * bool) list =
        let decode (e: System.Text.Json.JsonElement) : Answer option =
            if
                (TracedHashes.hashedType world.Program (PlainValues.field "call" PlainValues.text e)).IsSome = isHash
            then
                let given = answer world e
                enter given |> Option.iter PlainValues.malformed
                Some given
            else
                None

        [
            for line, node in honest do
                for given in Array.choose id (read (many "answers" decode) line) -> given, node.IsNone
        ]

    let addHash (struct (name, given, hash): Answer) : string option =
        TracedHashes.add world (TracedHashes.hashedType world.Program name).Value given[0] hash

    // A value that holds the digest `of` another waits for that one's hash, as long as more hashes are coming.
    let rec addHashes (before: int) : (Answer * bool) list =
        let isReady (struct (_, given, _): Answer) : bool = not (hasDigestTerm given[0])
        let all = each true (fun given -> if isReady given then addHash given else None)

        match all |> List.filter (fst >> isReady >> not) |> List.length with
        | 0 -> all
        | waiting when waiting < before -> addHashes waiting
        | _ -> each true addHash

    let hashes = addHashes System.Int32.MaxValue

    if not hashes.IsEmpty then
        TracedHashes.rehashConstants world

    let results =
        each false (fun (struct (name, given, result)) ->
            let call = Evaluate.pureCall name given

            let isPure =
                world.Program.Externs |> List.exists (fun e -> e.Name = name && e.Kind.IsPure)

            if isPure && not (functions.TryAdd(call, result)) && functions[call] <> result then
                Some
                    $"{name}{text (tuple given)} is {text result} here and {text functions[call]} earlier, although it is PURE"
            else
                None)

    started.Compiler.Functions <- ValueSome functions
    hashes @ results

let private byzantine (started: Started) (index: Index) : Value =
    let liars =
        set
            [
                for name, line in index.Byzantine ->
                    orUnusable line (fun () -> PlainValues.principal started.World name)
            ]

    match ModelValues.placementTest started with
    | Error problem -> raise (UnusableException problem)
    | Ok isPlacement when isPlacement (liars, emptySet) -> liars
    | Ok _ ->
        unusable "MOM4104" index.First $"FAULTS does not allow {Show.value started.World.Program liars} to be Byzantine"

/// A Byzantine node runs no program, so its log is left out.
let private logs (world: World) (liars: Value) (index: Index) : Map<int, List<Line>> =
    Map
        [
            for name, line, events in index.Nodes do
                let node = orUnusable line (fun () -> PlainValues.principal world name)

                match world.Instances |> Array.tryFindIndex (fun i -> i.Principal = node) with
                | _ when contains liars node -> ()
                | Some instance -> instance, events
                | None when events.Count = 0 -> ()
                | None -> unusable "MOM4104" line $"{name} has events, but the program has no NODE for it"
        ]

/// Raises `UnusableException`, `NoValue` and `TooLarge`.
let prepare (program: Program) (model: Model) (index: Index) : Prepared =
    let started =
        RealRuns.start (fun _ -> None) program model index.HasRestarts
        |> Result.defaultWith (List.head >> UnusableException >> raise)

    let world = started.World
    assumptions started |> List.iter (UnusableException >> raise)
    let liars = byzantine started index
    let answers = installAnswers started liars index
    let states = List<State>()

    for (name, given), results in
        answers
        |> List.filter snd
        |> List.map fst
        |> List.distinct
        |> List.groupBy (fun (struct (name, given, _)) -> name, given) do
        if results.Length > 1 then
            unusable
                "MOM4104"
                index.First
                $"the headers give {ValueText.call world.Program name given} different results, although an EXTERN must be deterministic"

    let ctx = context started
    let unrecorded = List<string>()

    ctx.Told <-
        [|
            for given, isHeader in answers do
                if isHeader then
                    given
        |]

    ctx.OnCall <-
        ValueSome(fun name given result ->
            if not (answers |> List.exists (fst >> (=) (struct (name, given, result)))) then
                unrecorded.Add(ValueText.call world.Program name given))

    initialIn ctx started [ liars, emptySet ] (fun state ->
        states.Add(Array.copy state)
        raise Enough)

    let isStateful (name: string) : bool =
        world.Program.Externs
        |> List.exists (fun e -> e.Name = name && not e.Kind.IsPure)

    {
        Started = started
        // The machine starts with a guess of every PURE result. Without it, a call that the logs lack is undefined.
        Initial = Array.updateAt Place.oracle emptyMap states[0]
        Logs = logs world liars index
        Answered = Set [ for struct (name, _, _), _ in answers -> name ]
        AtStart = ctx.Told
        Faults = RealRuns.linkFaults started model
        Lasting =
            List.distinct
                [
                    for struct (name, _, _) as given, isHeader in answers do
                        if isHeader || not (isStateful name) then
                            given
                ]
        Doubt =
            Seq.tryHead unrecorded
            |> Option.map (fun call -> $"an initial value calls {call}; add its result to the header's 'answers'")
    }
