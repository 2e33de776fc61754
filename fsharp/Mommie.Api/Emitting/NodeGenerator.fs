namespace Mommie.Api

open System.Collections.Generic
open Mommie.Core
open Mommie.Core.Text
open Mommie.Core.Semantics.Growth
open Mommie.Core.CSharp.Running.Explaining

/// C# that runs the nodes of a program.
[<AbstractClass; Sealed>]
type NodeGenerator =

    /// Generates for one program; a null namespace is the program's name. `byHand` names transitions whose bodies are hand-written.
    static member Generate(source: SourceText, space: string | null, byHand: string seq) : EmitReport =
        NodeGenerator.Emit(source, space, List.ofSeq byHand, false, false)

    /// Generates code that runs as it is: bodies that the program says are hand-written are those that it specifies.
    static member GenerateWhole(source: SourceText) : EmitReport =
        NodeGenerator.Emit(source, null, [], true, false)

    /// The same for the simulator: with ghost variables, and a class that tells whether the INVARIANTs hold.
    static member GenerateSimulated(source: SourceText) : EmitReport =
        NodeGenerator.Emit(source, null, [], true, true)

    /// What is bounded, and what may grow, in the nodes that `Generate` writes; empty if the program has errors.
    static member ExplainGrowth(source: SourceText, byHand: string seq) : IReadOnlyList<GrowthFinding> =
        let convert (finding: Report.Finding) : GrowthFinding =
            let reason, fix =
                match finding.Verdict with
                | Report.Bounded basis -> basis, None
                | Report.MayGrow(cause, change) -> cause, Some change

            {
                Node = finding.Role
                Kind =
                    match finding.Kind with
                    | Report.Kind.Record -> "record"
                    | Report.Kind.Variable -> "variable"
                    | Report.Kind.Transition -> "transition"
                Name = finding.Name
                Span = Convert.span finding.Span
                IsBounded = fix.IsNone
                Reason = reason
                Fix = Option.toObj fix
            }

        (Load.asReleased source).Program
        |> Option.toList
        |> List.collect (CSharp.Running.Generate.growth (List.ofSeq byHand))
        |> Convert.list convert

    /// The matching plan of each transition in the nodes that `Generate` writes; empty if the program has errors.
    static member ExplainMatching(source: SourceText, byHand: string seq) : IReadOnlyList<MatchingPlan> =
        let extentName (extent: Entries.Extent) : string =
            match extent with
            | Entries.Extent.Fixed -> "fixed"
            | Entries.Extent.Bounded -> "bounded"
            | Entries.Extent.MayGrow -> "may grow"

        let step (entry: Entries.Entry) : MatchingStep =
            let kind, extent, fix =
                match entry.Kind with
                | Entries.Kind.Arrival -> "arrival", None, None
                | Entries.Kind.Guard -> "guard", None, None
                | Entries.Kind.Choice -> "choice", None, None
                | Entries.Kind.Wake -> "wake", None, None
                | Entries.Kind.Lookup -> "lookup", None, None
                | Entries.Kind.HandWritten -> "hand-written", None, None
                | Entries.Kind.Scan(extent, fix) -> "scan", Some(extentName extent), fix

            {
                Kind = kind
                Span = Convert.span entry.Span
                Source = entry.Source
                Method = entry.Method
                Extent = Option.toObj extent
                Fix = Option.toObj fix
            }

        (Load.asReleased source).Program
        |> Option.toList
        |> List.collect (CSharp.Running.Generate.plans (List.ofSeq byHand))
        |> Convert.list (fun plan ->
            {
                Node = plan.Role
                Transition = plan.Name
                Span = Convert.span plan.Span
                Steps = Convert.list step plan.Entries
            })

    static member private Emit
        (source: SourceText, space: string | null, byHand: string list, plays: bool, simulates: bool)
        : EmitReport =
        let loaded = Load.asReleased source

        let generated =
            match loaded.Program with
            | None -> Error []
            | Some program ->
                CSharp.Running.Generate.files
                    {
                        Namespace =
                            match space with
                            | null -> CSharp.Emit.defaultNamespace program
                            | asked -> asked
                        SourceFile = source.Path
                        ByHand = byHand
                        PlaysBodies = plays
                        Simulates = simulates
                        Hash =
                            loaded.Written
                            |> Option.map Mommie.Core.Typing.Typing.programHash
                            |> Option.defaultValue ""
                    }
                    program

        match generated with
        | Ok(files, warnings) ->
            {
                Files = files |> Convert.list (fun (name, text) -> { Name = name; Text = text })
                Diagnostics = Convert.diagnostics (loaded.Diagnostics @ warnings)
            }
        | Error problems ->
            {
                Files = [||]
                Diagnostics = Convert.diagnostics (loaded.Diagnostics @ problems)
            }
