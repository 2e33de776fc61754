/// What to write where a transition fires once and more may have been meant: found by trying.
module internal Mommie.Api.FiresOnce

open System.Text.RegularExpressions
open Mommie.Core
open Mommie.Core.Text
open Mommie.Core.Model.Tree
open Mommie.Checking
open Mommie.Checking.Recurrence

/// An insertion or replacement at offsets of the text.
type private Edit =
    {
        Title: string
        From: int
        To: int
        Text: string
    }

let private offset (text: string) line column =
    let mutable at = 0

    for _ in 2..line do
        at <- text.IndexOf('\n', at) + 1

    at + column - 1

let private place (file: string) (text: string) from until : Span =
    let position at =
        let before = text.Substring(0, at)
        let line = before |> Seq.filter ((=) '\n') |> Seq.length
        line + 1, at - (before.LastIndexOf '\n' + 1) + 1

    let startLine, startColumn = position from
    let endLine, endColumn = position until

    { Span.none with
        File = file
        StartLine = startLine
        StartColumn = startColumn
        EndLine = endLine
        EndColumn = endColumn
    }

let private unused (text: string) (names: string seq) : string =
    names |> Seq.find (fun name -> not (Regex.IsMatch(text, $@"\b{name}\b")))

/// A name that the program does not have, from the first letter of another.
let private free (text: string) (like: string) =
    let letter = like.Substring(0, 1).ToLowerInvariant()

    Seq.append [ letter; like.ToLowerInvariant() ] (Seq.initInfinite (fun i -> $"{letter}{i + 2}"))
    |> unused text

/// Names the record or the issuer that differs.
let private naming (text: string) (program: Program) (t: Transition) (cause: Result.SpentCause) : Edit option =
    let start (span: Span) =
        offset text span.StartLine span.StartColumn

    // The pattern on the record that has no name for what differs.
    let pattern record isNameless =
        t.When |> List.tryFind (fun p -> p.Record = record && isNameless p)

    match cause with
    | Result.SpentCause.Record record ->
        pattern record _.Binder.IsNone
        |> Option.bind (fun p ->
            let m = Regex(@"\]\s*" + Regex.Escape record + @"\b").Match(text, start p.Span)

            if m.Success then
                let name = free text record

                Some
                    {
                        Title = $"Give the record a name: {record} {name}"
                        From = m.Index + m.Length
                        To = m.Index + m.Length
                        Text = " " + name
                    }
            else
                None)
    | Result.SpentCause.Issuer record ->
        let publisher =
            program.Nodes
            |> List.tryFind (Model.Walk.bodies >> List.exists (Model.Walk.publishesType record))

        let isNameless (p: Pattern) =
            match p.Issuer with
            | AnyIssuer -> true
            | _ -> false

        match pattern record isNameless, publisher with
        | Some p, Some node ->
            let set = (program.FindRole node.Role).Set
            let m = Regex(@"\[\s*_").Match(text, start p.Span)

            if m.Success then
                let name = free text node.Role

                Some
                    {
                        Title = $"Give the issuer a name: {name} {set} == 1"
                        From = m.Index + m.Length - 1
                        To = m.Index + m.Length
                        Text = $"{name} {set} == 1"
                    }
            else
                None
        | _ -> None
    | Result.SpentCause.State
    | Result.SpentCause.Reenabled -> None

/// Replaces the transition's AFTER, if it has one.
let private repeating (source: SourceText) (t: Transition) : Edit option =
    let start = offset source.Text t.Span.StartLine t.Span.StartColumn
    let finish = offset source.Text t.Span.EndLine t.Span.EndColumn

    (Syntax.Drafts.program source.Path source.Text).Words
    |> Array.tryFind (fun w ->
        start <= w.Start
        && w.End <= finish
        && source.Text[w.Start .. w.End - 1] = "AFTER")
    |> Option.map (fun w ->
        {
            Title = "Let it fire periodically: write EVERY for AFTER"
            From = w.Start
            To = w.End
            Text = "EVERY"
        })

/// Adds REPEATS before the body, to a transition without a timer.
let private recurring (source: SourceText) (t: Transition) : Edit option =
    let start = offset source.Text t.Span.StartLine t.Span.StartColumn
    let finish = offset source.Text t.Span.EndLine t.Span.EndColumn

    match source.Text.IndexOf("@@{", start, finish - start, System.StringComparison.Ordinal) with
    | at when at >= 0 && t.Delay.IsNone ->
        Some
            {
                Title = "Let it fire whenever it is enabled: add REPEATS before its body"
                From = at
                To = at
                Text = "REPEATS "
            }
    | _ -> None

/// Adds a FOR clause; for a counter also its increment and declaration.
let private picking (text: string) (t: Transition) (by: OneShots.Discriminator) : Edit option =
    let start = offset text t.Span.StartLine t.Span.StartColumn
    let finish = offset text t.Span.EndLine t.Span.EndColumn

    let at =
        match List.tryLast t.When with
        | Some p -> offset text p.Span.EndLine p.Span.EndColumn
        | None ->
            let m =
                Regex(@"\bTRANSITION(\s+" + Regex.Escape t.Name + @"\b)?").Match(text, start)

            m.Index + m.Length

    match by with
    | OneShots.Discriminator.Existing v ->
        let clause = $"FOR {Model.Types.show v.Type} {free text v.Name} IN {{ {v.Name} }}"

        Some
            {
                Title = $"Let it fire once for each value of {v.Name}: {clause}"
                From = at
                To = at
                Text = " " + clause
            }
    | OneShots.Discriminator.Counter ->
        let stem = t.Name.Substring(0, 1).ToLowerInvariant() + t.Name.Substring 1 + "Count"

        let counter =
            unused text (Seq.initInfinite (fun i -> if i = 0 then stem else $"{stem}{i + 1}"))

        let clause = $"FOR Int {free text counter} IN {{ {counter} }}"
        let increment = $"{counter} <- {counter} + 1;"
        let declaration = $"VAR Int {counter} <- 0;"

        let newLine =
            (if text.Contains "\r\n" then "\r\n" else "\n")
            + String.replicate (t.Span.StartColumn - 1) " "

        let rest = text.Substring(at, finish - at)

        match rest.LastIndexOf("@@}", System.StringComparison.Ordinal) with
        | -1 -> None
        | bodyEnd ->
            Some
                {
                    Title =
                        $"Count its firings: declare `{declaration}`, add `{clause}` to the trigger and `{increment}` to the body"
                    From = at
                    To = finish
                    Text = " " + clause + rest.Insert(bodyEnd, increment + " ") + newLine + declaration
                }

let private mentions (s: Result.Spent) (found: Result.Spent list) : bool =
    found
    |> List.exists (fun other -> other.Role = s.Role && other.Transition = s.Transition)

/// The most states that an edit is tried on.
let private mostStates: int64 = 20_000L

/// Whether the edited program is valid and the finding is gone: from its text, and from the MODEL that showed it, if one did.
let private helps
    (source: SourceText, file: SourceText)
    (shownBy: (Result.Options * Result.ModelResult) option)
    (s: Result.Spent, isInText: bool)
    (e: Edit)
    : bool =
    let text = file.Text.Substring(0, e.From) + e.Text + file.Text.Substring e.To

    match (Load.program (source.WithFile(file.Path, text))).Program, shownBy with
    | None, _ -> false
    | Some program, _ when mentions s (OneShots.find program []) -> false
    | Some _, None -> true
    // A search that is cut short has no findings. That shows something only if it is the edit that adds the states.
    | Some _, Some(_, result) when result.DistinctStates >= mostStates -> isInText
    | Some program, Some(options, result) ->
        // An edit may make the MODEL infinite, with states that grow at each step.
        let again =
            Checker.check
                { options with
                    MaxStates = Some(System.Math.Clamp(10L * result.DistinctStates, 1_000L, mostStates))
                    Checkpoint = None
                    Resume = None
                    Progress = None
                }
                program
                (program.Models |> List.find (fun m -> m.Name = result.Name))

        not (mentions s again.Spent)

let private message (t: Transition) (s: Result.Spent) : string =
    match s.Cause with
    | Result.SpentCause.Record record ->
        $"{s.Transition} fires once, whatever the {record} contains: a different {record} would change the state, but is ignored"
    | Result.SpentCause.Issuer record ->
        $"{s.Transition} fires once for equal {record} statements: the same statement from another issuer would change the state, but is ignored"
    | Result.SpentCause.State when not (instanceBinders t).IsEmpty ->
        let names = instanceBinders t |> List.map _.Name |> String.concat ", "
        $"{s.Transition} fires once for each value of {names}: a second firing with the same value would change the state, but never happens"
    | Result.SpentCause.State ->
        $"{s.Transition} fires once at a node, for ever: a second firing would change the state, but never happens"
    | Result.SpentCause.Reenabled ->
        $"{s.Transition} fires once for each combination of the values that its trigger names: the trigger becomes true again for the same values, and a second firing would change the state"

/// The fix to suggest if no edit was found to work.
let private advice (cause: Result.SpentCause) : string =
    match cause with
    | Result.SpentCause.Record _
    | Result.SpentCause.Issuer _
    | Result.SpentCause.State ->
        "Bind what differs between firings in the trigger: a record, an issuer (`p S == 1`) or a FOR variable. If it should fire only once, guard it with a flag that the body sets."
    | Result.SpentCause.Reenabled ->
        "If it should fire again, number the attempts, in the record or in a FOR. If it should fire only once, guard it in WHERE with a flag or set that the body updates."

/// One warning for each transition that the searches or the text show to fire once, with a fix that was tried if one is known.
let warnings
    (source: SourceText)
    (program: Program)
    (searches: (Result.Options * Result.ModelResult) list)
    : Diagnostic list =
    OneShots.find program (List.map snd searches)
    |> List.map (fun s ->
        let node = program.FindNode s.Role
        let t = node.Transitions |> List.find (fun t -> t.Name = s.Transition)
        let shownBy = searches |> List.tryFind (fun (_, r) -> mentions s r.Spent)
        let warning = Diagnostic.warning "MOM4018" s.Span (message t s)

        let file =
            source.FileNamed t.Span.File |> Option.ofObj |> Option.defaultValue source

        // A counter makes it fire whenever it is enabled, which REPEATS says in one word.
        let picks =
            [
                for by in OneShots.discriminators node t do
                    if by.IsCounter then
                        yield! Option.toList (recurring file t)

                    yield! Option.toList (picking file.Text t by)
            ]

        let linking =
            match s.Cause, shownBy with
            | (Result.SpentCause.Record record | Result.SpentCause.Issuer record), Some search ->
                LinkHints.counting source search record (_.Spent >> mentions s)
            | _ -> None

        match
            List.choose id [ naming file.Text program t s.Cause; repeating file t ] @ picks
            |> List.tryFind (helps (source, file) shownBy (s, mentions s (OneShots.find program [])))
        with
        | Some e ->
            warning
            |> Diagnostic.withMend (e.Title + " (tried).")
            |> Diagnostic.withFix e.Title (place file.Path file.Text e.From e.To) e.Text
        | None -> warning |> Diagnostic.withMend (advice s.Cause)
        |> LinkHints.extend linking)
