/// Warns where combining files changes what an imported name means (docs/adr/0079-captured-names.md).
///
/// Names are resolved in the combined text, and a few places take a name for a binder, or for a built-in function, only if it is
/// undeclared. So each imported file is typed again with only its own imports, and the two decisions at each such place are compared.
module internal Mommie.Core.Typing.Captures

open Mommie.Core.Text
open Mommie.Core.Typing.Symbols

let private placeOf (name: OpenName) : string * int * int =
    name.Written.Span.File, name.Written.Span.StartLine, name.Written.Span.StartColumn

let private captured (name: OpenName) (what: string, at: Span) : Diagnostic =
    let text, written = name.Written.Text, name.Written.Span
    let place = Span.lineText at (written.File, written.StartLine)

    Diagnostic.warning
        "MOM2909"
        at
        $"declaring '{text}' as {what} changes the meaning of {place}, where '{text}' otherwise {name.Undeclared}"
    |> Diagnostic.withRelated written $"'{text}' now refers to that declaration"
    |> Diagnostic.withMend
        $"Rename one of them. If the imported code is meant to use this declaration, declare '{text}' in the imported file, and OVERRIDE it."

let private released (name: OpenName) (what: string, at: Span) : Diagnostic =
    let text = name.Written.Text

    Diagnostic.warning
        "MOM2909"
        name.Written.Span
        $"'{text}' now {name.Undeclared}, since an importing file has removed its declaration as {what}"
    |> Diagnostic.withRelated at $"an EXCEPT or OVERRIDE removes this '{text}'"
    |> Diagnostic.withMend $"Keep '{text}', or also remove or override the imported code that uses it."

/// The warnings for the open names of one file. `alone` has typed that file with only its own imports.
let private ofFile (alone: Reporter) (names: OpenName list) : Diagnostic list =
    let own: Map<string * int * int, OpenName> =
        Map [ for name in alone.OpenNames -> placeOf name, name ]

    [
        for name in names do
            // Typing may not get to the place in a MODULE, which need not be well typed on its own.
            match own.TryFind(placeOf name) |> Option.bind _.Declaration, name.Declaration with
            | Some declaration, None -> released name declaration
            // A MODULE that needs the name elsewhere expects it from its importer. But a binder that typing did not get
            // to leaves its own uses undeclared.
            | None, Some(what, at) when
                at.File <> name.Written.Span.File
                && not (own.ContainsKey(placeOf name) && alone.Missing.Contains name.Written.Text)
                ->
                captured name (what, at)
            | _ -> ()
    ]

/// The warnings for a program whose own file is `root`. `whole` has typed it, and `alone` types one of its other files.
let warnings (root: string) (whole: Reporter) (alone: string -> Reporter option) : Diagnostic list =
    [
        for file, names in whole.OpenNames |> List.ofSeq |> List.groupBy _.Written.Span.File do
            if file <> root then
                for reporter in Option.toList (alone file) do
                    yield! ofFile reporter names
    ]
