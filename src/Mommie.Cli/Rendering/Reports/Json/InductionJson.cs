using Mommie.Api;
using static Mommie.Tooling.JsonText;

namespace Mommie.Cli.Rendering;

/// <summary>The members that <c>prove</c> and <c>verify --prove</c> add to a JSON report.</summary>
internal static class InductionJson
{
    internal static object Of(InductionReport report) =>
        Merge(
            new { Invariants = report.Invariants.Where(c => !c.IsProperty).Select(Named) },
            report.Invariants.Any(c => c.IsProperty)
                ? new { Properties = report.Invariants.Where(c => c.IsProperty).Select(Named) }
                : null,
            new { NoErrors = report.NoErrors is { } noErrors ? Of(noErrors) : null },
            Assumed(report.Assumed),
            report.Retire is { } retire ? new { Retire = Of(retire) } : null,
            new
            {
                OpenLemmas = report.OpenLemmas.Select(Named),
                LemmaObligations = report.Obligations.Select(Of),
                report.Solver,
            }
        );

    private static object Named(ClaimReport claim) => Merge(new { Name = claim.Invariant }, Of(claim));

    private static object? Assumed(IReadOnlyList<string> assumed) =>
        assumed.Count == 0 ? null : new { Assumed = assumed };

    private static object Of(ClaimReport claim) => Merge(Verdict(claim), Assumed(claim.Assumed));

    private static object Verdict(ClaimReport claim) =>
        new
        {
            Verdict = Words.Of(claim.Verdict),
            Seconds = Math.Round(claim.Seconds, 3),
            Lemmas = claim.Lemmas.Select(Of),
            claim.RestsOn,
            claim.Needs,
            claim.ConfirmedBy,
            Code = claim.Obstacle?.Code ?? claim.Run?.Violation.Code,
            Reason = claim.Obstacle?.Message ?? claim.Run?.Violation.Message,
            Approximations = claim.Approximations.Select(CommonJson.Of),
            claim.WaitsFor,
            Inductive = claim.Inductive.Select(Of),
            Conjectures = claim.Conjectures.Select(Of),
            Open = claim.Open.Select(Of),
            Counterexample = claim.Run is { } run ? Of(run)
            : claim.Counterexample is { } step ? Of(step)
            : null,
        };

    private static object Of(LemmaObligation o) =>
        Merge(
            new
            {
                o.Lemma,
                o.Step,
                o.Status,
                o.Detail,
                o.Lemmas,
            },
            o.Counterexample is { } step ? new { Counterexample = Of(step) } : null
        );

    private static object Of(LemmaReport lemma) =>
        new
        {
            lemma.Name,
            lemma.Text,
            Origin = lemma.IsWritten ? "written" : "derived",
            lemma.Template,
            lemma.From,
            lemma.RestsOn,
        };

    private static object Of(RefutingRun run) =>
        Merge(
            new
            {
                Kind = "run",
                run.Model,
                run.ModelText,
            },
            CommonJson.Of(run.Violation)
        );

    private static object Of(InductionCounterexample step) =>
        Merge(
            new
            {
                Kind = "induction",
                step.Instance,
                step.Before,
                step.Node,
                step.Transition,
            },
            CommonJson.Line(step.Span, step.ProgramFile),
            new
            {
                Bindings = CommonJson.Named(step.Bindings),
                step.Lies,
                step.Changes,
                step.Violated,
                step.Suggestions,
            }
        );
}
