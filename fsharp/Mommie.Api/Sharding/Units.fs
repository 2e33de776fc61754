/// The units of work on one program.
module internal Mommie.Api.Sharding.Units

open System
open System.Collections
open Mommie.Api

/// The options that change no unit's result, or only whether a machine has the resources for it.
let private ignored: Set<string> =
    set
        [
            "Workers"
            "Memory"
            "Strict"
            "AcceptGaps"
            "UncheckedProof"
            "Shards"
            "ExpectedStates"
            "Undivided"
        ]

/// Lists properties by reflection, so that a new option makes results stale unless it is `ignored`.
let rec private describe (value: objnull) : string list =
    match value with
    | null -> [ "" ]
    | :? SourceText as source -> [ source.WholeText; yield! source.Files |> Seq.map _.Path ]
    | :? IConvertible as scalar -> [ scalar.ToString Globalization.CultureInfo.InvariantCulture ]
    | :? TimeSpan as time -> [ string time.Ticks ]
    | :? IEnumerable as items ->
        [
            ShardFile.digest (Seq.cast<objnull> items |> Seq.collect describe |> List.ofSeq)
        ]
    | options ->
        options.GetType().GetProperties(Reflection.BindingFlags.Public ||| Reflection.BindingFlags.Instance)
        |> Seq.filter (fun property -> not (ignored.Contains property.Name))
        |> Seq.sortBy _.Name
        |> Seq.collect (fun property -> property.Name :: describe (property.GetValue options))
        |> List.ofSeq

/// The weight of a unit of unknown cost, in states.
let usual: float = 10_000.0

/// Without `shards`, each unit is computed when its result is first needed.
[<Sealed>]
type Units(shards: Shards | null, source: SourceText, options: obj) =
    let common: Lazy<string> =
        lazy (Mommie.Core.Text.Jit.only (fun () -> ShardFile.digest (describe source @ describe options)))

    /// Whether this is one shard, which declares units and builds no report.
    member _.OnlyDeclares: bool = Option.ofObj shards |> Option.exists (_.IsMerge >> not)

    /// `inputs` are what the result depends on besides the program and the options.
    member _.Declare<'a>(name: string, inputs: string list, weight: float, compute: unit -> 'a) : Lazy<'a> =
        match shards with
        | null -> lazy (compute ())
        | some -> some.Declare($"{source.Path}: {name}", common.Value :: inputs, weight, compute)

    /// Receives the units of a MODEL, if there are shards.
    member this.OfModel(model: string, weight: float) : Mommie.Checking.Division.IUnits option =
        Option.ofObj shards
        |> Option.map (fun some ->
            { new Mommie.Checking.Division.IUnits with
                member _.Count = some.Count

                member _.Declare<'a>(name: string, inputs: string, share: float, compute: unit -> 'a) : Lazy<'a> =
                    this.Declare<'a>($"MODEL {model}, {name}", [ inputs ], share * weight, compute)
            })
