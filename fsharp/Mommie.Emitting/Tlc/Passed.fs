/// The options of TLC's own that `mommie tlc` passes on: those that are known to leave TLC's answer one to the same question, in a form that is read back. The words
/// are taken apart as TLC takes them, so that none slips through as what belongs to another.
module Mommie.Checking.Tlc.Passed

open System.IO

/// What follows an option.
type private Takes =
    | Nothing
    | Words of int
    /// one of these words
    | OneOf of string list
    /// a file or directory, after so many other words
    | Place of int
    /// this word, or nothing
    | Perhaps of string
    /// `-dump FILE`, `-dump dot,colorize FILE`
    | Dump

let private allowed =
    Map.ofList
        [
            "-aril", Words 1
            "-checkpoint", Words 1
            "-cleanup", Nothing
            "-coverage", Words 1
            "-deadlock", Nothing
            "-debug", Nothing
            "-depth", Words 1
            "-dump", Dump
            "-dumpTrace", Place 1
            "-fp", Words 1
            "-fpbits", Words 1
            "-fpmem", Words 1
            "-generateSpecTE", Perhaps "nomonolith"
            "-gzip", Nothing
            "-lncheck", OneOf [ "default"; "final"; "seqfinal" ]
            "-maxSetSize", Words 1
            "-modelcheck", Nothing
            "-noGenerateSpecTE", Nothing
            "-noGenerateSpecTEBin", Nothing
            "-noTE", Nothing
            "-noTEBin", Nothing
            "-nowarning", Nothing
            "-seed", Words 1
            "-teSpecOutDir", Place 0
            "-terse", Nothing
            "-view", Nothing
        ]

/// What mommie sets itself, or has an option of its own for.
let private own =
    set
        [
            "-config"
            "-continue"
            "-dfid"
            "-generate"
            "-metadir"
            "-recover"
            "-simulate"
            "-tool"
            "-workers"
        ]

let private another = "it would change what TLC checks"
let private unread = "mommie could not parse TLC's output with this option"

let private refused =
    Map.ofList
        [
            for name in [ "-inv"; "-invlevel"; "-loadTrace"; "-postCondition" ] do
                name, another
            for name in [ "-difftrace"; "-messagesAsErrors"; "-suppressMessages"; "-userFile" ] do
                name, unread
            "-debugger", "TLC would open a port and wait for a debugger"
            for name in [ "-h"; "-help" ] do
                name, "TLC would check nothing"
        ]

/// Why an option is not passed on, and what can be done instead.
type Refusal = { Message: string; Mend: string }

/// The words as TLC is given them, or the first that it must not be given. Files are looked for where mommie was started, not where TLC runs.
let read (words: string list) : Result<string list, Refusal> =
    let rec go taken words =
        let refuse word reason =
            Error
                {
                    Message = $"'{word}' is not passed on to TLC: {reason}"
                    Mend =
                        "These options are allowed after `--`: "
                        + String.concat " " (Map.keys allowed)
                        + "."
                }

        let place (file: string) =
            if file = "" || file.StartsWith "${metadir}" then
                file
            else
                Path.GetFullPath file

        match words with
        | [] -> Ok(List.rev taken)
        | word :: rest ->
            let pass count (change: string -> string) =
                if List.length rest < count then
                    refuse
                        word
                        (if count = 1 then
                             "it requires a value"
                         else
                             $"it requires {count} values")
                else
                    let values = List.take count rest
                    let values = List.take (count - 1) values @ [ change (List.last values) ]
                    go (List.rev values @ word :: taken) (List.skip count rest)

            match Map.tryFind word allowed, rest with
            | Some Nothing, _ -> go (word :: taken) rest
            | Some(Words count), _ -> pass count id
            | Some(Place before), _ -> pass (before + 1) place
            | Some(Perhaps value), next :: later when next = value -> go (next :: word :: taken) later
            | Some(Perhaps _), _ -> go (word :: taken) rest
            | Some(OneOf values), value :: _ when List.contains value values -> pass 1 id
            | Some(OneOf _), "off" :: _ -> refuse (word + " off") "TLC would check no temporal property"
            | Some(OneOf values), _ -> refuse word ("its value must be one of " + String.concat ", " values)
            | Some Dump, format :: _ when format.StartsWith "class," -> refuse (word + " " + format) unread
            | Some Dump, format :: _ when format.StartsWith "dot" -> pass 2 place
            | Some Dump, _ -> pass 1 place
            | None, _ when own.Contains word ->
                Error
                    {
                        Message = $"'{word}' cannot be passed directly to TLC"
                        Mend = "mommie sets this option itself, or has its own equivalent: see `mommie tlc --help`."
                    }
            | None, _ ->
                match Map.tryFind word refused with
                | Some reason -> refuse word reason
                | None when word.StartsWith '-' -> refuse word "it is an unknown option, which might change the verdict"
                | None -> refuse word "it is neither an option nor the value of one"

    go [] words
