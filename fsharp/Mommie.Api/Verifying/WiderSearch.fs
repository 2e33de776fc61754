/// What the search beyond a MODEL's unwritten bounds does to its report.
module internal Mommie.Api.WiderSearch

open Mommie.Core.Text
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Restrictions
open Mommie.Checking
open Mommie.Checking.Search

/// The items that write these bounds as the MODEL's own search had them, or with the integers that it lacked.
let asWritten (lacked: int64 list) (bounds: Unwritten list) : string =
    bounds |> List.map (WiderBounds.item 1 lacked) |> String.concat " "

let private asWidened (widening: WiderBounds.Widening) : string =
    String.concat " " (WiderBounds.items widening)

/// The report of a MODEL that also holds one step wider.
let holding
    (program: Program, model: Model)
    (widening: WiderBounds.Widening, wider: Result.ModelResult)
    (first: Result.ModelResult)
    (report: ModelReport)
    : ModelReport =
    let line =
        $"""the MODEL also holds with {asWidened widening} ({Budgets.counted wider.DistinctStates "state"})"""

    let reachedOnlyThere =
        Mommie.Core.Semantics.BoundLines.whenReached program model
        |> List.except report.Restrictions

    let further (lines: string list) : string list =
        List.filter (fun text -> List.contains text reachedOnlyThere) lines @ [ line ]

    { report with
        ChosenBounds = Convert.chosenBounds (WiderBounds.item 2 widening.Integers) first.Limits
        Restrictions = Convert.strings (List.ofSeq report.Restrictions @ further wider.Bounds)
        Remarks = Convert.strings (List.ofSeq report.Remarks @ further wider.Remarks)
        Limits =
            Convert.limits (
                first.Limits
                @ List.filter (fun limit -> List.contains limit.Text reachedOnlyThere) wider.Limits
            )
    }

/// The gaps that only the wider MODEL has, such as a link that a second call blocks. It may hold for that reason alone.
let furtherGaps (widening: WiderBounds.Widening, wider: Result.ModelResult) (known: Diagnostic list) : Diagnostic list =
    [
        for d in wider.Diagnostics do
            if
                List.contains d.Code [ "MOM4033"; "MOM4060" ]
                && not (
                    known
                    |> List.exists (fun other -> other.Code = d.Code && Span.same other.Span d.Span)
                )
            then
                { d with
                    Message = $"{d.Message} (with {asWidened widening})"
                }
    ]

/// The report of a violation that needs wider bounds, and what explains it. Its trace records those bounds as it would record `--set`,
/// so `replay` and `explore` open it in the MODEL that has the run.
let violated
    (source: SourceText, program: Program, request: Result.Options)
    (widening: WiderBounds.Widening, { Model = wider; Items = items }: WiderBounds.Wider, result: Result.ModelResult)
    : ModelReport * Diagnostic list =
    let name, needed = wider.Name, String.concat " " items

    let widerSource, _ =
        ModelChanges.load source [ name ] [ SourceText.OfSet $"{source.ChangesOf name} {needed}" ]

    let widerProgram =
        { program with
            Models = program.Models |> List.map (fun m -> if m.Name = name then wider else m)
        }

    let report = Convert.model widerSource widerProgram 0.0 result

    let why =
        Diagnostic.warning
            "MOM4062"
            wider.Span
            $"the violation in MODEL {name} needs wider bounds than the defaults: {needed}"
        |> Diagnostic.withMend
            $"Fix the program. If it may assume the narrower bound, write that in the MODEL: {asWritten [] widening.Bounds}"

    { report with
        ModelChanges = source.ChangesOf name
        ChangedText = source.Changed name |> Option.fold (fun _ changed -> changed.Text) ""
        Widened = needed
    },
    why :: Conclusion.withoutVerdicts result.Diagnostics
    @ LinkHints.forViolation widerSource widerProgram (request, result)
    @ OpenCalls.warnings widerSource widerProgram request [ result ]

/// The warning for a wider search that has not finished.
let unfinished (model: Model) (tried: WiderBounds.Widening, reason: string) : Diagnostic =
    Diagnostic.warning
        "MOM4063"
        model.Span
        $"MODEL {model.Name} holds within bounds that it does not write, but the search with {asWidened tried} did not finish: {reason}"

/// The options with a progress line that says so, once the MODEL is too large for any wider search.
let forewarning (program: Program) (model: Model) (request: Result.Options) : Result.Options =
    let toWrite: Lazy<Unwritten list> =
        lazy (WiderBounds.unwritten request program model)

    let named (p: Result.Progress) : Result.Progress =
        if
            p.Distinct > WiderBounds.mostStates request.Amounts
            && not (request.Manner.IsSimulation || toWrite.Value.IsEmpty)
        then
            { p with
                Search = $"{p.Search} (cannot hold until it writes {asWritten [] toWrite.Value})"
            }
        else
            p

    { request with
        Progress = request.Progress |> Option.map (fun report -> named >> report)
    }
