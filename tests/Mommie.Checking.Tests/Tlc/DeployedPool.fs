/// The theorem about deployments, model-checked: runs TLC on every configuration of proofs/DeployedPool.
module Mommie.Checking.Tests.DeployedPool

open System
open System.Diagnostics
open System.IO
open System.Text.Json
open Expecto
open Mommie.Checking.Tlc
open Mommie.Testing
open Mommie.Seeding

let private folder =
    let rec up (folder: DirectoryInfo | null) =
        match folder with
        | null -> failwith "no folder above the tests holds Mommie.sln"
        | folder when File.Exists(Path.Combine(folder.FullName, "Mommie.sln")) ->
            Path.Combine(folder.FullName, "proofs", "DeployedPool")
        | folder -> up folder.Parent

    up (DirectoryInfo AppContext.BaseDirectory)

/// One entry of models.json. `From` names the configuration whose constants this one has but for those in `Set`.
type private Configuration =
    {
        Name: string
        Says: string
        Drops: string option
        Module: string
        From: string option
        Set: (string * string) list
        Specification: string
        Invariants: string list
        Properties: string list
        Holds: bool
        States: int option
        Soak: bool
    }

let private text (element: JsonElement) = string (element.GetString())

let private configurations =
    use document =
        JsonDocument.Parse(File.ReadAllText(Path.Combine(folder, "models.json")))

    [
        for each in document.RootElement.GetProperty("configurations").EnumerateArray() do
            let optional (name: string) =
                match each.TryGetProperty name with
                | true, value -> Some value
                | _ -> None

            let texts (name: string) =
                [
                    for value in each.GetProperty(name).EnumerateArray() do
                        text value
                ]

            {
                Name = text (each.GetProperty "name")
                Says = text (each.GetProperty "says")
                Drops = optional "drops" |> Option.map text
                Module = text (each.GetProperty "module")
                From = optional "from" |> Option.map text
                Set =
                    [
                        for value in each.GetProperty("set").EnumerateObject() do
                            value.Name, text value.Value
                    ]
                Specification = text (each.GetProperty "specification")
                Invariants = texts "invariants"
                Properties = texts "properties"
                Holds =
                    match text (each.GetProperty "verdict") with
                    | "holds" -> true
                    | "violated" -> false
                    | other -> failwith $"verdict '{other}'"
                States = optional "states" |> Option.map _.GetInt32()
                Soak = optional "soak" |> Option.exists _.GetBoolean()
            }
    ]

let private named (name: string) =
    configurations |> List.find (fun each -> each.Name = name)

/// The constants of a configuration, those of the configurations it comes from included, in their order.
let rec private constants (configuration: Configuration) : (string * string) list =
    match configuration.From with
    | None -> configuration.Set
    | Some origin ->
        let changed = Map.ofList configuration.Set

        [
            for name, value in constants (named origin) do
                name, (Map.tryFind name changed |> Option.defaultValue value)
        ]

let private path (configuration: Configuration) =
    Path.Combine("configurations", configuration.Name + ".cfg")

let private rendered (configuration: Configuration) =
    String.concat
        "\n"
        [
            $"\\* {configuration.Says}"
            $"\\* java -cp tla2tools.jar tlc2.TLC -deadlock -config configurations/{configuration.Name}.cfg {configuration.Module}"
            $"SPECIFICATION {configuration.Specification}"
            "CONSTANTS"
            for name, value in constants configuration do
                $"    {name} {value}"
            if configuration.Invariants <> [] then
                "INVARIANTS"
            for name in configuration.Invariants do
                $"    {name}"
            if configuration.Properties <> [] then
                "PROPERTIES"
            for name in configuration.Properties do
                $"    {name}"
            ""
        ]

let private arguments (configuration: Configuration) =
    [
        "-deadlock"
        "-noGenerateSpecTE"
        "-workers"
        "1"
        "-fp"
        "1"
        "-config"
        path configuration
        configuration.Module
    ]

/// Runs TLC, for ten minutes at most: its exit code, and the lines that say what it found.
let private tlc (configuration: Configuration) (tools: Tools.Tools) : (int * string list) option =
    let states = Directory.CreateTempSubdirectory "mommie-tlc-"

    try
        let start =
            ProcessStartInfo(
                tools.Java,
                TlcAnswers.quickly.Value
                @ [ "-cp"; tools.Jar; "tlc2.TLC"; "-metadir"; states.FullName ]
                @ arguments configuration,
                WorkingDirectory = folder,
                RedirectStandardOutput = true
            )

        match Process.Start start with
        | null -> failtest "java does not start"
        | started ->
            use started = started
            let output = started.StandardOutput.ReadToEndAsync()

            if started.WaitForExit(TimeSpan.FromMinutes 10.) then
                match started.ExitCode with
                | 0
                | 12
                | 13 ->
                    let found =
                        output.Result.Split '\n'
                        |> Array.filter (fun line ->
                            (line.Contains "states found, 0 states left" && not (line.StartsWith "Progress"))
                            || line.Contains "violated")

                    Some(started.ExitCode, List.ofArray found)
                | code -> failtest $"TLC ended with {code}:\n{output.Result}"
            else
                started.Kill()
                None
    finally
        states.Delete true

// Of the refutations for want of one obligation the first is run each time, the others by sample.
let private isRepeated (configuration: Configuration) =
    configuration.Drops.IsSome
    && (configurations
        |> List.find (fun c -> c.Drops = configuration.Drops && not c.Soak))
        .Name
       <> configuration.Name

let private check (configuration: Configuration) =


    // The modules of the pool extend one another. Each of the others stands alone.
    let pattern =
        if configuration.Module.EndsWith "Pool" then
            "*Pool.tla"
        else
            configuration.Module + ".tla"

    let modules = Directory.GetFiles(folder, pattern) |> Array.sort |> List.ofArray

    let texts =
        rendered configuration :: arguments configuration
        @ (modules |> List.map File.ReadAllText)

    let ask (tools: Tools.Tools) =
        TlcCache.reuse tools.Jar texts (fun () -> tlc configuration tools)

    match TlcAnswers.said "pool" configuration.Name texts ask with
    | None -> failtest "TLC did not end"
    | Some(0, said) ->
        if not configuration.Holds then
            failtest "TLC found no violation"

        let states =
            configuration.States
            |> Option.defaultWith (fun () -> failtest "models.json states no number of states")

        Expect.stringContains
            (String.concat "\n" said)
            $" {states} distinct states found, 0 states left on queue."
            "distinct states"
    | Some(_, said) ->
        let said = String.concat "\n" said

        if configuration.Holds then
            failtest $"TLC found a violation:\n{said}"

        for invariant in configuration.Invariants do
            Expect.stringContains said $"Invariant {invariant} is violated" "what is violated"

let private obligations =
    [
        "COVER"
        "BIND"
        "KEYS"
        "VERIFY"
        "AUTHENTIC"
        "AUDIT-SOUND"
        "AUDIT-TRANSFER"
        "REFERENCE"
        "CITE"
        "MERGE"
        "TRUST"
        "LIVE"
        "HANDSHAKE"
    ]

[<Tests>]
let tests =
    testList
        "deployed pool"
        [
            test "the configurations are those of models.json" {
                let written =
                    Directory.GetFiles(Path.Combine(folder, "configurations"), "*.cfg")
                    |> Array.map (fun file -> string (Path.GetFileNameWithoutExtension file))
                    |> Array.sort

                if Tier.isUpdating then
                    for each in configurations do
                        File.WriteAllText(Path.Combine(folder, path each), rendered each)
                else
                    let names = configurations |> List.map _.Name |> List.sort
                    Expect.equal (List.ofArray written) names "files, and entries"

                    for each in configurations do
                        let file = File.ReadAllText(Path.Combine(folder, path each))
                        Expect.equal file (rendered each) $"{each.Name}; ./test.sh --update writes the files anew"
            }

            test "what is refuted differs in one constant from what holds" {
                for each in configurations do
                    match each.Drops, each.From with
                    | Some _, Some origin ->
                        let origin = named origin
                        Expect.isTrue origin.Holds $"{each.Name}: {origin.Name} holds"
                        Expect.isFalse each.Holds each.Name
                        Expect.hasLength each.Set 1 each.Name
                        Expect.notEqual (constants each) (constants origin) each.Name

                        // That it is refuted says nothing unless the same was asked where nothing was dropped.
                        for asked in each.Invariants @ each.Properties do
                            Expect.contains (origin.Invariants @ origin.Properties) asked each.Name
                    | Some _, None -> failtest $"{each.Name} drops an obligation of nothing"
                    | None, _ when not each.Holds -> Expect.isEmpty each.Set $"{each.Name} is a witness"
                    | None, _ -> ()
            }

            test "every obligation is dropped once at least" {
                let dropped = configurations |> List.choose _.Drops |> Set.ofList
                Expect.isEmpty (Set.ofList obligations - dropped) "never dropped"
            }

            testList
                "TLC"
                [
                    for each in configurations do
                        testIn (Sampled.caseIf (not (each.Soak || isRepeated each)) Tier.quick) each.Name { check each }
                ]
        ]
    |> Sampled.corpus Campaigns.Tlc 4
