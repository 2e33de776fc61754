/// What a pattern may match: who publishes such statements.
module internal Mommie.Api.Editing.Matching

open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Model.Types
open Mommie.Core.Text

module M = Mommie.Core.Model.Tree

let private holds (file: string) line column (s: Span) =
    s.File = file
    && (s.StartLine, s.StartColumn) <= (line, column)
    && (line, column) <= (s.EndLine, s.EndColumn)

/// The pattern on whose record's name a place is: the innermost one that holds the place.
let patternAt (program: M.Program) (record: string) (file: string) line column : M.Pattern option =
    let mutable found: M.Pattern option = None

    let look (p: M.Pattern) =
        if p.Record = record && holds file line column p.Span then
            match found with
            | Some other when Span.isWithin p.Span other.Span -> ()
            | _ -> found <- Some p

    let visitor = { Walk.nothing with Pattern = look }

    for n in program.Nodes do
        n.Init |> Option.iter (List.iter (Walk.statement visitor))
        n.Functions |> List.iter (fun f -> Walk.expr visitor f.Body)
        n.Transitions |> List.iter (Walk.transition visitor)

    program.Properties |> List.iter (fun p -> Walk.expr visitor p.Formula)
    program.Reachables |> List.iter (fun r -> Walk.expr visitor r.Condition)
    found

let private issuers (slot: M.IssuerSlot) : Type =
    match slot with
    | M.AnyIssuer -> TPrincipal
    | M.ThePrincipal e -> e.Type
    | M.OneOf(_, set)
    | M.AtLeast(_, set, _)
    | M.ExactlyMany(_, set, _)
    | M.AllOf set ->
        match set.Type with
        | TSet t -> t
        | _ -> TPrincipal

let private parents (program: M.Program) =
    program.Roles |> List.map (fun r -> r.Name, r.Parent) |> Map.ofList

/// Who publishes statements that the pattern may match, and which fields it leaves open, as lines of Markdown.
let tell (program: M.Program) (p: M.Pattern) : string list =
    let issuers = issuers p.Issuer

    let mayBe role =
        Mommie.Core.Typing.Subtyping.comparable (parents program) (TRole role) issuers

    let publishers = ResizeArray<string>()

    let publish role where (s: M.Statement) =
        match s.Node with
        | M.PublishStatement made when Mommie.Core.Model.Views.matches made.RecordType p ->
            let file =
                if s.Span.File = p.Span.File then
                    ""
                else
                    Texts.fileName s.Span.File + ", "

            publishers.Add $"- `{role}.{where}`, {file}line {s.Span.StartLine}"
        | _ -> ()

    for n in program.Nodes do
        if mayBe n.Role then
            let visit where =
                Walk.statement
                    { Walk.nothing with
                        Statement = publish n.Role where
                    }

            n.Init |> Option.iter (List.iter (visit "INIT"))

            for t in n.Transitions do
                t.Body |> List.iter (visit t.Name)

    let liars =
        program.Faults
        |> List.filter (fun f -> f.Kind = Mommie.Core.Syntax.Tree.FaultKind.Byzantine && mayBe f.Role)
        |> List.map (fun f -> $"- any Byzantine {f.Role}")

    let fields =
        program.TryFindRecord p.Record |> Option.map _.Fields |> Option.defaultValue []

    let openFields =
        if fields.Length <> p.Fields.Length || not p.Is.IsEmpty then
            []
        else
            List.zip fields p.Fields
            |> List.choose (fun (f, c) ->
                match c with
                | M.Univalent
                | M.Multivalent
                | M.MultivalentBind _ -> Some $"`{f.Name}`"
                | M.Equals _
                | M.MultivalentSame _ -> None)

    [
        match List.distinct (List.ofSeq publishers) @ liars with
        | [] -> $"No possible issuer publishes a {p.Record}."
        | said ->
            "Matches statements published by"
            yield! said

        if not openFields.IsEmpty then
            ""
            "Any value: " + String.concat ", " openFields
    ]
