/// What to add to a LINEARIZABLE whose caller gives up on a call and makes another: found by trying (MOM4038).
module internal Mommie.Api.OpenCalls

open Mommie.Core.Text
open Mommie.Core.Model.Tree
open Mommie.Core.Typing
open Mommie.Checking
open Mommie.Checking.Runs

/// The most states that a clause is tried on.
let private mostStates: int64 = 20_000L

/// The most OUTPUTs that a clause lists. Each may take a search to find.
let private mostOutputs: int = 4

/// The claim whose evaluation has ended the search, with the history of that run.
let private misuseIn (program: Program) (result: Result.ModelResult) : (Property * CallHistory.History) option =
    [
        for violation in result.Violation |> Option.filter _.Kind.IsEvaluation |> Option.toList do
            for claim in program.Properties |> List.filter (fun p -> p.Name = violation.Property) do
                for monitor in Option.toList claim.Monitor -> claim, CallHistory.ofRun program monitor violation.Trace
    ]
    |> List.tryFind (snd >> _.Misuse.IsSome)

let private clause (word: string) (outputs: string list) : string =
    $"""{word} {String.concat ", " outputs}"""

let private appending (claim: Property) (text: string) : Fix =
    let formula = claim.Formula.Span

    {
        Title = $"add {text}"
        Span =
            { formula with
                StartLine = formula.EndLine
                StartColumn = formula.EndColumn
            }
        Text = " " + text
    }

/// The search of the MODEL for this claim alone, with a clause added. None if the program is then invalid.
let private attempt
    (source: SourceText)
    (options: Result.Options, model: string)
    (claim: Property)
    (text: string)
    : (Program * Result.ModelResult) option =
    let file =
        source.FileNamed claim.Span.File |> Option.ofObj |> Option.defaultValue source

    let bounded =
        { options with
            Manner = Result.Manner.BreadthFirst
            MaxStates = Some mostStates
            SafetyOnly = true
            ContinueAfterViolation = false
            Checkpoint = None
            Resume = None
            Progress = None
        }

    (Load.program (source.WithFile(file.Path, Mending.apply file.Text (appending claim text)))).Program
    |> Option.bind (fun program ->
        program.Models
        |> List.tryFind (fun m -> m.Name = model)
        |> Option.map (fun found -> program, Checker.check bounded program { found with Check = [ claim.Name ] }))

/// The OUTPUTs that leave no misuse as UNKNOWNs: those listed, one of the suspects, and any that the searches then point at.
let rec private ending
    (tried: string -> (Program * Result.ModelResult) option)
    (listed: string list)
    (suspects: string list)
    : string list option =
    suspects
    |> List.truncate (mostOutputs - listed.Length)
    |> List.tryPick (fun suspect ->
        let outputs = listed @ [ suspect ]

        tried (clause "UNKNOWN" outputs)
        |> Option.bind (fun (program, result) ->
            match misuseIn program result with
            | Some(_, history) -> ending tried outputs history.Suspects
            | None -> Some outputs))

let private proposal
    (tried: string -> (Program * Result.ModelResult) option)
    (claim: Property)
    (outputs: string list)
    : Diagnostic =
    let unknown, refused = clause "UNKNOWN" outputs, clause "REFUSED" outputs
    let fix = appending claim unknown

    let stronger =
        match tried refused |> Option.map (snd >> _.Verdict) with
        | Some Result.Verdict.Holds ->
            $"If such a call has no effect, write `{refused}` instead: the claim holds with that in this MODEL."
        | Some Result.Verdict.Violated -> $"With `{refused}`, which says that it has no effect, the claim is violated."
        | Some(Result.Verdict.Undecided _)
        | None -> $"If such a call has no effect, write `{refused}` instead."

    Diagnostic.warning
        "MOM4038"
        claim.Formula.Span
        $"""{claim.Name} does not list {String.concat " or " outputs}, so a call stays open after it"""
    |> Diagnostic.withMend
        $"End the claim with `{unknown}` (tried): the call may then take effect later, or never. {stronger}"
    |> Diagnostic.withFix fix.Title fix.Span fix.Text

/// At most one warning for each claim. UNKNOWN is the fix, since it claims nothing about the call.
let warnings
    (source: SourceText)
    (program: Program)
    (options: Result.Options)
    (results: Result.ModelResult list)
    : Diagnostic list =
    results
    |> List.choose (fun result -> misuseIn program result |> Option.map (fun misuse -> result.Name, misuse))
    |> List.distinctBy (fun (_, (claim, _)) -> claim.Name)
    |> List.choose (fun (model, (claim, history)) ->
        let tried = attempt source (options, model) claim
        ending tried [] history.Suspects |> Option.map (proposal tried claim))
    // A search that was stopped has tried nothing.
    |> List.filter (fun _ -> not options.Cancel.IsCancellationRequested)
