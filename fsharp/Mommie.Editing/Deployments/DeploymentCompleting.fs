/// What could be written at a place of a deployment: its section and the side of the colon decide.
module internal Mommie.Api.Editing.DeploymentCompleting

open System
open Mommie.Api
open Mommie.Core.Syntax.DeploymentTree
open Mommie.Core.Text

module M = Mommie.Core.Model.Tree

let private item kind detail name : Completion =
    {
        Name = name
        Kind = kind
        Detail = detail
        Text = ""
    }

/// The mechanisms that every deployment may name.
let private catalogue =
    lazy
        (match Mommie.Core.Syntax.Parser.parseDeployment "" Mommie.Proof.Mechanisms.catalogueText.Value with
         | Some tree, _ -> tree.Mechanisms
         | None, _ -> [])

let private mechanism (m: Mechanism) =
    match m with
    | Described(name, parameters, _, _) ->
        if parameters.IsEmpty then
            name.Text
        else
            let parameters = parameters |> List.map _.Text |> String.concat ", "
            $"{name.Text}({parameters})"
    | Instance(name, _, _, _) -> name.Text

let private sections =
    [
        SectionKind.Constants
        SectionKind.Principals
        SectionKind.Channels
        SectionKind.Timeouts
        SectionKind.Clocks
        SectionKind.Authentication
        SectionKind.NonRepudiation
        SectionKind.References
        SectionKind.Dissemination
        SectionKind.Batching
    ]

/// The section of a line, told by the header above it.
let private sectionOf (lines: string[]) (line: int) =
    lines
    |> Array.truncate line
    |> Array.tryFindBack (fun l -> l.StartsWith '[')
    |> Option.bind (fun l -> sections |> List.tryFind (fun s -> l.StartsWith $"[{sectionName s}]"))

let private principals (tree: Deployment option) =
    tree
    |> Option.map Outline.deployment
    |> Option.defaultValue []
    |> List.collect (fun s -> List.ofSeq s.Children)
    |> List.filter (fun s -> s.Kind = NameKind.Principal)
    |> List.map (fun s -> item NameKind.Principal s.Detail s.Name)

/// What may stand on one side of an arrow.
let private selectors (program: M.Program) tree =
    (program.Roles
     |> List.map (fun r -> item NameKind.RoleSet $"ROLE {r.Name} {r.Set}" r.Set))
    @ principals tree
    @ (program.Constants
       |> List.filter (fun c -> Mommie.Core.Typing.Subtyping.isPrincipal c.Type)
       |> List.map (fun c -> item NameKind.Constant "" c.Name))

/// What could be written before column `column` of a line; `program` is None where it has errors.
let complete
    (program: M.Program option)
    (tree: Deployment option)
    (text: string)
    (line: int)
    (column: int)
    : Completion list =
    let lines = text.Split '\n'
    let before = lines[min (line - 1) (lines.Length - 1)]
    let before = before.Substring(0, min before.Length (max 0 (column - 1)))

    let headers =
        sections
        |> List.filter (fun s -> not (lines |> Array.exists (fun l -> l.StartsWith $"[{sectionName s}]")))
        |> List.map (fun s -> item NameKind.Section "" $"[{sectionName s}]")

    let own = tree |> Option.map _.Mechanisms |> Option.defaultValue []

    let mechanisms =
        catalogue.Value @ own
        |> List.map mechanism
        |> List.distinct
        |> List.map (item NameKind.Mechanism "")

    let hashes (form: string) =
        Map.keys Mommie.Proof.Mechanisms.hashes
        |> Seq.map (fun argument -> item NameKind.Mechanism "" $"{form}({argument})")
        |> List.ofSeq

    let behindColon = before.Contains ':'

    match program, sectionOf lines line with
    | _, None -> headers
    | None, _ -> headers
    | Some program, Some section ->
        let selectors = selectors program tree
        let records = program.Records |> List.map (fun r -> item NameKind.Record "" r.Name)

        match section, behindColon with
        | SectionKind.Constants, _ ->
            if before.Contains '=' then
                principals tree
            else
                program.Constants
                |> List.map (fun c -> item NameKind.Constant (Mommie.Core.Model.Types.show c.Type) c.Name)
        | SectionKind.Principals, true ->
            item NameKind.Keyword "has no role in the program, and is never Byzantine" "TRUSTED"
            :: (program.Roles |> List.map (fun r -> item NameKind.Role "" r.Name))
        | SectionKind.Principals, false -> []
        | SectionKind.Timeouts, _ ->
            if before.Contains '=' then
                []
            else
                program.Durations |> List.map (item NameKind.Duration "")
        | SectionKind.Clocks, _ ->
            if before.Contains '=' then
                []
            else
                [
                    item NameKind.Keyword "how much faster or slower than real time a clock may run" "drift"
                ]
        | SectionKind.Channels, true -> [ "TLS"; "VPN" ] |> List.map (item NameKind.Mechanism "")
        | (SectionKind.Authentication | SectionKind.NonRepudiation), true -> mechanisms
        | SectionKind.Dissemination, true ->
            [ "OPTIMISTIC(QUORUM)"; "FLOOD"; "PULL"; "UNTIL" ]
            |> List.map (item NameKind.Mechanism "")
        | SectionKind.Batching, true -> []
        | SectionKind.References, true when not (before.Contains '.') -> hashes "Chunked"
        | SectionKind.References, true -> item NameKind.Mechanism "" "Nested" :: hashes "Digest"
        | SectionKind.References, false ->
            let record = before.Trim().Split('.')[0]

            if before.Contains '.' then
                program.Records
                |> List.filter (fun r -> r.Name = record)
                |> List.collect (fun r ->
                    r.Fields
                    |> List.map (fun f -> item NameKind.Field (Mommie.Core.Model.Types.show f.Type) f.Name))
            else
                records @ List.map (item NameKind.OpaqueType "") program.OpaqueTypes
        | _, false ->
            let isFirst =
                String.IsNullOrWhiteSpace(before.TrimEnd(Seq.toArray before |> Array.filter Texts.isLetter))

            if isFirst then headers @ selectors @ records else selectors
