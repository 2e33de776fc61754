namespace Mommie.Api

open System.Collections.Generic
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Checking.Runs

/// A principal for which `drive` starts a process.
type DrivenNode =
    {
        NodeName: string
        RoleName: string
        InputNames: IReadOnlyList<string>
    }

/// What `drive` needs to know of a program and a MODEL to play the nodes' environment.
[<Sealed>]
type DrivenModel private (program: Program, model: Model, outside: OutsideMoves.Outside) =
    let nodes: Map<string, Node> = Map outside.Nodes

    /// Reads the MODEL of this name. Without a name, that is the one in `setting`, or else the program's only one. Null if there are errors.
    static member Read
        (source: SourceText, name: string | null, setting: string | null)
        : struct ((DrivenModel | null) * IReadOnlyList<Diagnostic>) =
        let added = defaultArg (Option.ofObj setting) ""
        let loaded = Load.program (ReplayReports.withSetting source added)

        let refuse (message: string) : Result<Model, Mommie.Core.Text.Diagnostic list> =
            Error
                [
                    Mommie.Core.Text.Diagnostic.error "MOM8001" (Load.wholeFile source.Path) message
                    |> Mommie.Core.Text.Diagnostic.withMend
                        "Name a MODEL with --model, or give the text of one with --setting. It lists the principals and constants."
                ]

        let choose (program: Program) : Result<Model, Mommie.Core.Text.Diagnostic list> =
            let names = program.Models |> List.map _.Name |> String.concat ", "

            match Option.ofObj name, program.Models with
            | _, [] -> refuse "the program has no MODEL"
            | None, models when added <> "" || models.Length = 1 -> Ok(List.last models)
            | None, _ -> refuse $"the program has several MODELs: {names}"
            | Some asked, models ->
                match models |> List.tryFind (fun m -> m.Name = asked) with
                | Some found -> Ok found
                | None -> refuse $"the program has no MODEL {asked}, only {names}"

        let placed (d: Mommie.Core.Text.Diagnostic) : Mommie.Core.Text.Diagnostic =
            if ReplayReports.isInSetting source d.Span then
                { d with
                    Span = Load.wholeFile ""
                    Message = "in --setting: " + d.Message
                    Fix = None
                }
            else
                d

        let read (program: Program) : Result<DrivenModel, Mommie.Core.Text.Diagnostic list> =
            choose program
            |> Result.bind (fun model ->
                OutsideMoves.start program (Mommie.Checking.Search.WiderBounds.withOwnIntegers program model)
                |> Result.map (fun outside -> DrivenModel(program, model, outside)))

        match loaded.Program |> Option.fold (fun _ -> read) (Error loaded.Diagnostics) with
        | Ok driven -> struct (driven, [||])
        | Error problems -> struct (null, Convert.diagnostics (List.map placed problems))

    member _.Name: string = model.Name

    /// All principals, also those without a NODE.
    member val Principals: IReadOnlyList<string> = Array.ofList (List.distinct (List.collect snd model.Principals))

    member val Nodes: IReadOnlyList<DrivenNode> =
        [|
            for name, node in outside.Nodes ->
                {
                    NodeName = name
                    RoleName = node.Role
                    InputNames = [| for input in node.Inputs -> input.Name |]
                }
        |]

    /// The transitions of those nodes, named as in `ReplayReport.Unexercised`.
    member val Transitions: IReadOnlyList<string> =
        Array.ofList (RunClaims.unexercised program [ for _, node in outside.Nodes -> node.Role, Set.empty ])

    member _.HasRecord(name: string) : bool =
        program.TryFindRecord name |> Option.exists _.Origin.IsDeclared

    member _.IsLinked(record: string) : bool = Links.isLinked program record

    /// The name of the LINK that keeps the RECORD's messages in order. Null if there is none.
    member _.OrderedLink(record: string) : string | null =
        Links.tryFind program record
        |> Option.filter _.IsOrdered
        |> Option.map Links.name
        |> Option.toObj

    /// Whether the MODEL has LOSSES, which apply to the messages of LINKs.
    member _.LinksLose: bool = outside.LinksLose

    /// Whether it has DUPLICATES.
    member _.LinksDuplicate: bool = outside.LinksDuplicate

    /// Whether FAULTS lets the node restart after these have.
    member _.MayRestart(node: string, restarted: IEnumerable<string>) : bool = outside.MayRestart(node, restarted)

    /// Random arguments for a call of the node's INPUT, as a JSON object. `below` draws a number that is less than its argument.
    member _.Arguments(node: string, input: string, below: System.Func<int, int>) : string =
        outside.Arguments(nodes[node].Inputs |> List.find (fun p -> p.Name = input), below.Invoke).ToJsonString()
