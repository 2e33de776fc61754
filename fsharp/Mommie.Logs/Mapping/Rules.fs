/// The sections of a map that build the fields of an event from a line.
module internal Mommie.Checking.Logs.Rules

open Mommie.Core.Text
open Mommie.Checking.Logs.MapFile
open Mommie.Checking.Logs.Fields
open Mommie.Checking.Logs.Formulas
open Mommie.Checking.Logs.Dialect
open Mommie.Checking.Logs.Messages

module S = Mommie.Core.Syntax.Tree

/// A section, or one key of a [state].
[<NoEquality; NoComparison>]
type Rule =
    {
        /// the field of an event that it builds
        Field: string
        /// of a key of a [state]
        Variable: string option
        /// what [unchecked] calls it: its section, any variable, and its WHERE, none of which changes when a line is added
        Title: string
        At: Span
        Applies: Subject -> bool
        /// False for a [state] without WHERE, if the line has none of that section's fields. A default would claim a value there.
        Concerns: Subject -> bool
        /// of such a key: the missing field for which it does not apply
        Lacks: Subject -> Step list option
        /// the objects for that field; the subject's `Me` is known
        Build: Subject -> Pairs list
        /// the fields whose values go into those objects
        Reads: Subject -> Step list list
        /// the fields that decide whether it applies
        Names: Step list list
        Marks: Marks.Needs
    }

let private titleOf (section: Section) (variable: string option) : string =
    [
        section.Name
        yield! Option.toList variable
        for entry in Option.toList (section.TryFind "WHERE") do
            "where"
            yield! entry.Text.Split([| ' '; '\t'; '\r'; '\n' |], System.StringSplitOptions.RemoveEmptyEntries)
    ]
    |> String.concat " "

/// The fields of a line that a section's values read.
let private readsOf (dialect: Dialect) (table: RecordTable) (section: Section) : Subject -> Step list list =
    let own =
        section.Entries
        |> List.filter (fun entry -> entry.Key <> "WHERE")
        |> List.collect (fun entry ->
            if entry.Key = "message" then
                valuesIn (fun _ -> true) (parse entry)
            else
                valuesIn dialect.Language.IsField (parse entry))

    if
        section.Name = "restart"
        || [ "message"; "record"; "call" ]
           |> List.exists (section.TryFind >> Option.isSome)
    then
        fun _ -> own
    else
        table.Reads own

/// Without WHERE, a variable is logged by the lines that have the fields which its evaluation reaches.
let private variable
    (dialect: Dialect)
    (section: Section)
    (where: S.Expr option)
    (concerns: Subject -> bool)
    (entry: Entry)
    : Rule =
    let formulas = ResizeArray<Formula>()

    let values = valuesIn dialect.Language.IsField (parse entry)

    let names =
        List.collect (pathsIn dialect.Language.IsField) (parse entry :: Option.toList where)

    let own =
        Calls.byNode
            dialect
            {
                Text = entry.Key
                Span = entry.KeySpan
            }
            "variable"
            Observables.typesOf
            (fun t ->
                formulas.Add(dialect.Formula(Some t, parse entry))
                Seq.last formulas)

    let lacks (subject: Subject) : Step list option =
        (defaultArg (own subject) formulas[0]).Lacks subject

    {
        Field = "state"
        Variable = Some entry.Key
        Title = titleOf section (Some entry.Key)
        At = entry.KeySpan
        Applies = defaultArg (Option.map (Conditions.applies dialect) where) (lacks >> Option.isNone)
        Lacks = if where.IsSome then (fun _ -> None) else lacks
        Concerns = concerns
        Reads = fun subject -> if (own subject).IsSome then values else []
        Names = names
        Marks = Marks.ofRule dialect.Language.IsField where names
        Build =
            fun subject ->
                [
                    for formula in Option.toList (own subject) -> [ entry.Key, dialect.Json(formula.Evaluate subject) ]
                ]
    }

/// Raises `UnusableException`. The rules raise `UntranslatableException`.
let ofSection (dialect: Dialect) (table: RecordTable) (section: Section) : Rule list =
    let rule (build: Subject -> Pairs list) : Rule list =
        let where = parse (required "WHERE" section)
        let names = pathsIn dialect.Language.IsField where

        [
            {
                Field = section.Name
                Variable = None
                Title = titleOf section None
                At = section.Heading
                Applies = Conditions.applies dialect where
                Concerns = fun _ -> true
                Lacks = fun _ -> None
                Build = build
                Reads = readsOf dialect table section
                Names = names
                Marks = Marks.ofRule dialect.Language.IsField (Some where) names
            }
        ]

    match section.Name with
    | "restart" ->
        allowKeys [ "WHERE" ] section
        rule (fun _ -> [ [] ])
    | "received" -> rule (statements dialect table section "from")
    | "sent" -> rule (statements dialect table section "to")
    | "called"
    | "dropped" -> rule (Calls.port dialect section "INPUT" _.Inputs)
    | "outputs" -> rule (Calls.port dialect section "OUTPUT" _.Outputs)
    | "answers" -> rule (Calls.answer dialect section)
    | "state" ->
        let where = section.TryFind "WHERE" |> Option.map parse

        let keys = section.Entries |> List.filter (fun entry -> entry.Key <> "WHERE")

        let roots =
            keys
            |> List.collect (parse >> pathsIn dialect.Language.IsField)
            |> List.map (List.truncate 1)
            |> List.distinct

        let concerns (line: Subject) : bool =
            where.IsSome
            || blaming section.Heading (fun () -> List.exists (find line >> Option.isSome) roots)

        List.map (variable dialect section where concerns) keys
    | _ -> []
