/// Compares the gaps and violations of a check with the program's EXPECT lines. A gap that none states leaves the check undecided.
module internal Mommie.Api.StatedGaps

open Mommie.Core.Text
open Mommie.Core.Syntax
open Mommie.Core.Syntax.Tree

/// One subject of an EXPECT line.
[<NoEquality; NoComparison>]
type private Stated =
    {
        Kind: Expected
        Subject: string
        At: Span
        /// whether it is in the program's own file
        IsOwn: bool
    }

let private line (kind: Expected) (subject: string) : string =
    match kind with
    | Expected.Violated model -> $"EXPECT VIOLATED {subject} IN {model.Text};"
    | _ -> $"EXPECT {Expectations.word kind} {subject};"

let private lineOf (gap: Gaps.Found) : string =
    match gap.StatedBy with
    | Gaps.Statement.Expect(kind, subject) -> line kind subject
    | Gaps.Statement.Items items -> items

let private statedIn (program: Program) : Stated list =
    [
        for d in program.Declarations do
            match d with
            | Expectation(kind, subjects, _, span) ->
                for parts in subjects ->
                    {
                        Kind = kind
                        Subject = Expectations.subject parts
                        At = (List.last parts).Span
                        IsOwn = span.File = program.Name.Span.File
                    }
            | _ -> ()
    ]

/// The names in the program's EXPECT lines of one kind.
let subjects (isOfKind: Expected -> bool) (program: Program) : string list =
    statedIn program |> List.filter (_.Kind >> isOfKind) |> List.map _.Subject

/// An importer may fix the bug that an imported file expects, so a violation counts as stated only in the program's own file.
let private statesViolation (report: ModelReport) (stated: Stated) : bool =
    match stated.Kind, report.Violated with
    | _, null -> false
    | Expected.Violated model, violation ->
        stated.IsOwn && model.Text = report.Name && stated.Subject = violation.Property
    | _ -> false

/// The warning with the line to paste.
let private advised (gap: Gaps.Found) : Diagnostic =
    match gap.StatedBy, gap.Warning.Mend, gap.Of with
    | Gaps.Statement.Expect _, fix, _ ->
        let paste = $"If the gap is intended, add this line to the program: {lineOf gap}"

        gap.Warning
        |> Diagnostic.withMend (fix |> Option.fold (fun _ first -> $"{first.TrimEnd '.'}. {paste}") paste)
    | Gaps.Statement.Items items, None, Some(model, _) ->
        Diagnostic.withMend
            $"Choose the bounds yourself. To keep the defaults, add this line to MODEL {model}: {items}"
            gap.Warning
    | Gaps.Statement.Items _, _, _ -> gap.Warning

/// The lines of the program's own file that certainly state nothing. An imported line may apply to its own file alone.
let private stale
    (scope: Gaps.Scope)
    (checks: ModelChecks.Checked list)
    (gaps: Gaps.Found list)
    (stated: Stated list)
    : Diagnostic list =
    // A violation hides gaps, and so does a MODEL that was not searched to its end.
    let knowsAllGaps =
        checks.Length = scope.Typed.Models.Length
        && checks |> List.forall (fun c -> c.Report.Verdict = ModelVerdict.Holds)

    // No search runs a transition on which nothing checked depends, so none knows whether it can fire.
    let isLeftOut (transition: string) : bool =
        scope.Typed.Nodes
        |> List.exists (fun n -> n.Transitions |> List.exists (fun t -> $"{n.Role}.{t.Name}" = transition))
        && checks
           |> List.forall (fun c -> c.Report.Coverage |> Seq.forall (fun t -> t.Transition <> transition))

    let isStale (s: Stated) : bool =
        match s.Kind with
        | Expected.Violated model ->
            scope.Typed.Models |> List.forall (fun m -> m.Name <> model.Text)
            || checks
               |> List.map _.Report
               |> List.exists (fun r ->
                   r.Name = model.Text
                   && r.Verdict <> ModelVerdict.Undecided
                   && not (statesViolation r s))
        | Expected.Unchecked when scope.ProvesInvariants -> false
        | Expected.Unfired when isLeftOut s.Subject -> false
        | kind ->
            knowsAllGaps
            && not (gaps |> List.exists (fun gap -> lineOf gap = line kind s.Subject))

    [
        for s in stated do
            if scope.ChecksModels && not scope.IsChanged && s.IsOwn && isStale s then
                Diagnostic.warning "MOM4064" s.At $"`{line s.Kind s.Subject}` does not apply"
                |> Diagnostic.withMend "Delete it, or correct its name."
    ]

/// What a report says once its gaps count.
[<NoEquality; NoComparison>]
type Settled =
    {
        Models: ModelReport list
        Diagnostics: Diagnostic list
        Gaps: Gap list
        /// as `VerifyReport.Vacuous`
        Vacuous: string list
        /// whether a gap leaves the program undecided
        IsOpen: bool
    }

/// `diagnostics` are all of the report's. With `acceptsAll`, every gap counts as stated.
let settle
    (scope: Gaps.Scope, acceptsAll: bool)
    (diagnostics: Diagnostic list)
    (checks: ModelChecks.Checked list)
    : Settled =
    let stated = statedIn scope.Written
    let gaps = Gaps.find scope diagnostics checks
    let lines = set [ for s in stated -> line s.Kind s.Subject ]

    let isStated (gap: Gaps.Found) : bool =
        acceptsAll || lines.Contains(lineOf gap)

    let unstated = List.filter (isStated >> not) gaps

    let isOfGap (d: Diagnostic) : bool =
        gaps
        |> List.exists (fun gap -> gap.Warning.Code = d.Code && Span.same gap.Warning.Span d.Span)

    // Several MODELs may have the same gap at one place.
    let warnings =
        gaps
        |> List.filter (fun gap -> scope.IsStrict || not (isStated gap))
        |> List.distinctBy (fun gap ->
            let at = gap.Warning.Span

            lineOf gap,
            gap.Warning.Code,
            at.File,
            at.StartLine,
            at.StartColumn,
            (if gap.StatedBy.IsItems then gap.Of else None))
        |> List.map (fun gap -> if isStated gap then gap.Warning else advised gap)

    let judged (report: ModelReport) : ModelReport =
        match unstated |> List.choose _.Of |> List.filter (fst >> (=) report.Name) with
        | [] ->
            { report with
                IsViolationExpected = List.exists (statesViolation report) stated
            }
        | causes ->
            { report with
                Verdict = ModelVerdict.Undecided
                Reason = causes |> List.map snd |> List.distinct |> String.concat ", and "
                HasGap = true
            }

    let converted (gap: Gaps.Found) : Gap =
        {
            Line = lineOf gap
            Model = gap.Of |> Option.fold (fun _ -> fst) ""
            What = gap.Warning.Message
            Span = Convert.span gap.Warning.Span
            IsStated = isStated gap
        }

    {
        Models = [ for check in checks -> judged check.Report ]
        Diagnostics =
            List.filter (isOfGap >> not) diagnostics
            @ warnings
            @ stale scope checks gaps stated
        Gaps = gaps |> List.map converted |> List.distinctBy (fun gap -> gap.Line, gap.Model)
        Vacuous = Vacuous.among scope.Request (checks |> List.map _.Result)
        IsOpen = not (if scope.IsStrict then gaps else unstated).IsEmpty
    }

/// The report, with the gaps and what they do to its verdict.
let conclude (settled: Settled) (report: VerifyReport) : VerifyReport =
    { report with
        Verdict = max report.Verdict (if settled.IsOpen then Verdict.Undecided else Verdict.Ok)
        Vacuous = Convert.strings settled.Vacuous
        Gaps = List.toArray settled.Gaps
    }
