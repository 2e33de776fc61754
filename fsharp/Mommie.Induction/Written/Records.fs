/// What one run of the prover leaves for the next: the lemmas that each obligation used, and the obligations that hold.
module internal Mommie.Induction.Written.Records

open System
open System.Text.RegularExpressions
open Mommie.Core.Model.Tree
open Mommie.Induction
open Mommie.Induction.TransitionSystem
open Mommie.Induction.Written.Goals

let private linesOf (text: string) : string[] =
    text.Split([| '\r'; '\n' |], StringSplitOptions.RemoveEmptyEntries ||| StringSplitOptions.TrimEntries)

let private usesLine: Regex = Regex @"^([^/].*?)(?: AT (\S+))? USING (.+)$"

/// The lemmas by goal and step. Lines that cannot be read are ignored, since they are only hints.
let readUses (text: string) : Map<string * string, string list> =
    Map
        [
            for found in
                linesOf (text.TrimStart '\uFEFF')
                |> Seq.map usesLine.Match
                |> Seq.filter _.Success ->
                (found.Groups[1].Value, found.Groups[2].Value),
                List.ofArray (found.Groups[3].Value.Split(',', StringSplitOptions.TrimEntries))
        ]

let printUses (entries: ((string * string) * string list) list) : string =
    [
        "// Written by `mommie prove`: the lemmas that each obligation used, which the next run tries first.\n"
        for (goal, step), used in entries do
            if not used.IsEmpty then
                goal
                + (if step = "" then "" else " AT " + step)
                + " USING "
                + String.concat ", " used
                + "\n"
    ]
    |> String.concat ""

/// An obligation that an earlier run has proved.
type Entry =
    {
        /// the digests of the hypotheses that it used
        Hypotheses: string list
        /// the indices of the axioms whose premises it needs
        Premises: int list
    }

let readCache (text: string) : Map<string, Entry> =
    let items (field: string) : string list =
        List.ofArray (field.Split(',', StringSplitOptions.RemoveEmptyEntries))

    Map
        [
            for line in linesOf text do
                match line.Split ';' with
                | [| key; hypotheses; premises; "" |] when items premises |> List.forall (Byte.TryParse >> fst) ->
                    key,
                    {
                        Hypotheses = items hypotheses
                        Premises = List.map int (items premises)
                    }
                | _ -> ()
        ]

let printCache (entries: Map<string, Entry>) : string =
    [
        for KeyValue(key, entry) in entries ->
            $"""{key};{String.concat "," entry.Hypotheses};{entry.Premises |> List.map string<int> |> String.concat ","};"""
            + "\n"
    ]
    |> String.concat ""

/// A digest of all that a query assumes without being told: the axioms, and the declarations behind `Background.factsAbout`.
let backgroundOf (system: TransitionSystem) (salt: string) : string =
    let program = system.Program

    let types (binders: Binder list) : string =
        binders
        |> List.map (_.Type >> Mommie.Core.Model.Types.show)
        |> String.concat ","

    Digests.ofTexts
        [
            salt
            for axiom in system.Axioms do
                Digests.ofTerm axiom.Formula
            for role in program.Roles do
                $"role {role.Name} {role.Parent}"
            for fault in program.Faults do
                $"fault {fault.Role} {fault.Kind}"
            for enum in program.Enums do
                $"""enum {enum.Name} {String.concat "," enum.Members}"""
            for constant in program.Constants do
                $"const {constant.Name} {Mommie.Core.Model.Types.show constant.Type}"
            for declared in program.Externs do
                $"extern {declared.Name} {declared.Kind} {types declared.Parameters} {Option.map Mommie.Core.Model.Types.show declared.Result}"
            for record in program.Records do
                $"""record {record.Name} {types record.Fields} {Vocabulary.publishersOf program record.Name |> List.map fst |> String.concat ","}"""
            for role in Symbols.SharedRole :: List.map (fun (node: Node) -> node.Role) program.Nodes do
                for declared in Vocabulary.variablesOf program role do
                    $"var {role} {declared.Name} {Mommie.Core.Model.Types.show declared.Type}"
        ]

/// The key of a task in the cache: its translated formulas, whatever source they came from.
let keyOf (background: string) (task: Task) : string =
    Digests.ofTexts
        [
            background
            for case in task.Cases.Value do
                let facts = case.Facts |> List.map _.Formula
                yield! List.map Digests.ofTerm (case.Duty.FormulaWith facts :: facts)
        ]
