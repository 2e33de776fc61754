/// Values as pages show them, outside a story: records have the names of their fields.
module internal Mommie.Api.FieldNames

open Mommie.Core.Semantics
open Mommie.Core.Semantics.TraceValue

/// A value that prints with the names.
let rec added (d: Datum) : Datum =
    let all: Datum list -> Datum list = List.map added

    match d with
    | Datum.Record(name, fields) ->
        Datum.Record(
            name,
            [
                for label, value in fields -> label, Datum.Text $"{label}: {show (added value)}"
            ]
        )
    | Datum.Part(name, fields) -> Datum.Part(name, [ for label, value in fields -> label, added value ])
    | Datum.Tuple items -> Datum.Tuple(all items)
    | Datum.Seq items -> Datum.Seq(all items)
    | Datum.Set items -> Datum.Set(all items)
    | Datum.Map pairs -> Datum.Map [ for key, value in pairs -> added key, added value ]
    | Datum.Some inner -> Datum.Some(added inner)
    | Datum.Answer(f, after, arguments) -> Datum.Answer(f, Option.map added after, all arguments)
    | Datum.Calls calls -> Datum.Calls [ for f, arguments in calls -> f, all arguments ]
    | Datum.Held statements -> Datum.Held [ for h in statements -> { h with Record = added h.Record } ]
    | Datum.Bool _
    | Datum.Int _
    | Datum.String _
    | Datum.Name _
    | Datum.Anyone
    | Datum.Nil
    | Datum.Text _ -> d

/// A step whose values print with the names.
let inStep (step: Trace.Step) : Trace.Step =
    let statements (all: Trace.Statement list) : Trace.Statement list =
        [ for s in all -> { s with Value = added s.Value } ]

    { step with
        Bindings = [ for b in step.Bindings -> { b with Value = added b.Value } ]
        Used = statements step.Used
        Published = statements step.Published
        Changes =
            [
                for c in step.Changes ->
                    { c with
                        Before = added c.Before
                        After = added c.After
                    }
            ]
        Emitted =
            [
                for e in step.Emitted ->
                    { e with
                        Arguments = List.map added e.Arguments
                    }
            ]
        Answers =
            [
                for a in step.Answers ->
                    { a with
                        Arguments = List.map added a.Arguments
                        Value = added a.Value
                    }
            ]
    }
