/// A map for one program and MODEL.
module internal Mommie.Checking.Logs.CompiledMap

open System.Text.Json
open Mommie.Core.Text
open Mommie.Checking.Logs.PlainValues
open Mommie.Checking.Logs.MapFile
open Mommie.Checking.Logs.Fields
open Mommie.Checking.Logs.FormulaTypes
open Mommie.Checking.Logs.Formulas

[<NoEquality; NoComparison>]
type CompiledMap =
    {
        /// the place of an error that no rule causes
        Start: Span
        Envelope: string list
        Dialect: Dialect.Dialect
        Records: Messages.RecordTable
        Rules: Rules.Rule list
        Renamer: Renaming.Renamer
        PlainParts: PlainParts.Finder
        /// The WHERE of [log]. A line in doubt is kept, since the rules or the reader of plain logs still judge it.
        Selects: Subject -> bool
        /// the key `node` of [log]
        OwnNode: (Subject -> string) option
        LogMarks: Marks.Needs
        /// the fields that name a line's node, or hold its text
        Framing: Step list list
        NodeFields: string list
        /// the fields by which any WHERE tells lines apart
        Tested: Set<string>
    }

let private ownNode (dialect: Dialect.Dialect) (entry: Entry) : Subject -> string =
    let named = Messages.principal dialect entry

    // Many loggers have a field `file` for the caller.
    if entry.Text.Trim() = "file" then
        fun line ->
            named
                { line with
                    Layers = [ Seq.last line.Layers ]
                }
    else
        named

/// Raises `UnusableException`.
let compile (language: Language) (map: ParsedMap.Parsed) : CompiledMap =
    let dialect = Dialect.Dialect(language, map.Sections)
    let records = Messages.RecordTable(dialect, map.Sections)
    let rules = List.collect (Rules.ofSection dialect records) map.Sections
    let plainParts = PlainParts.Finder(dialect.World.Program, map.Start)
    let where = map.Log.TryFind "WHERE" |> Option.map parse
    let condition = Option.map (Conditions.condition dialect) where

    let fieldsOf (key: string) (section: Section) : Step list list =
        Option.toList (section.TryFind key)
        |> List.collect (parse >> pathsIn language.IsField)

    let naming = fieldsOf "node" map.Log

    {
        Start = map.Start
        Envelope = map.Envelope
        Dialect = dialect
        Records = records
        Rules = rules
        Renamer = Renaming.Renamer(dialect.World, dialect)
        PlainParts = plainParts
        Selects = fun line -> condition |> Option.forall (fun test -> not (test line).IsFalse)
        OwnNode = map.Log.TryFind "node" |> Option.map (ownNode dialect)
        LogMarks = Marks.ofRule language.IsField where []
        Framing = [ for key in "node" :: map.Envelope -> [ Step.Key key ] ] @ naming
        NodeFields = List.map (List.truncate 1 >> describe) naming
        Tested =
            set (List.collect (fieldsOf "WHERE") map.Sections |> List.map describe)
            - plainParts.Variables
    }

/// `usual` is the node of the log's header.
let nodeOf (map: CompiledMap) (usual: string option) (line: Subject) : string =
    match map.OwnNode, find line [ Step.Key "node" ], usual with
    | Some named, _, _ -> named line
    | None, Some e, _ when not (isKind JsonValueKind.Null e) -> map.Dialect.Principal(Dialect.word e)
    | None, _, Some name -> name
    | None, _, None ->
        untranslatable map.Start "it has no field 'node'; say what names the node in [log], as in node = \"file\""

let tryNodeOf (map: CompiledMap) (usual: string option) (line: Subject) : string option =
    try
        Some(nodeOf map usual line)
    with
    | UntranslatableException _
    | MalformedException _
    | :? System.InvalidOperationException -> None
