using Mommie.Api;
using static Mommie.Tooling.JsonText;

namespace Mommie.Cli.Rendering;

/// <summary>The JSON report of <c>verify</c>, <c>tlc</c> and <c>prove</c>.</summary>
internal static class VerificationJson
{
    internal static object Of(VerifyReport report) =>
        Merge(
            new
            {
                report.Program,
                Name = report.ProgramName,
                Verdict = Words.Of(report.Verdict),
                report.Interrupted,
                Diagnostics = report.Diagnostics.Select(CommonJson.Of),
                Models = report.Models.Select(model => Of(model, report.Program)),
                Deployments = report.Deployments.Select(Of),
                report.Vacuous,
                Gaps = report.Gaps.Select(gap =>
                    Merge(
                        new
                        {
                            gap.What,
                            Model = gap.Model.Length > 0 ? gap.Model : null,
                            Statement = gap.Line,
                            Stated = gap.IsStated,
                        },
                        CommonJson.Line(gap.Span, report.Program)
                    )
                ),
            },
            report.Induction is { } induction ? InductionJson.Of(induction) : null
        );

    private static object Of(ModelReport m, string program) =>
        Merge(
            new { m.Name },
            CommonJson.Changes(m.ModelChanges),
            m.ChangedText.Length > 0 ? new { ModelText = m.ChangedText } : null,
            m.Widened.Length > 0 ? new { m.Widened } : null,
            m.IsViolationExpected ? new { Expected = true } : null,
            new
            {
                Verdict = Words.Of(m.Verdict),
                m.Checked,
                m.Search,
                m.MaxDepth,
                m.FoundBy,
                Simulation = m.Simulation is { } walks ? Of(walks) : null,
                m.DistinctStates,
                m.GeneratedStates,
                m.Depth,
                Seconds = Math.Round(m.Seconds, 3),
                m.Reductions,
                m.Restrictions,
                LeftOut = m.LeftOut.Select(CommonJson.Of),
                Limits = m.Limits.Select(limit => new { limit.Text, limit.Widen }),
                Coverage = m.Coverage.Select(c =>
                    Merge(new { c.Transition, c.Fired }, CommonJson.Line(c.Span, program))
                ),
                m.Reason,
                Violated = m.Violated is { } violation ? CommonJson.Of(violation) : null,
                m.CollisionProbability,
                Largest = m.Largest.Select(part => new
                {
                    part.Kind,
                    part.Name,
                    part.Values,
                }),
                Suggestions = m.Suggestions.Select(s => new { s.Line, s.Replaces }),
                m.Vacuous,
            },
            m.CrossCheck is { } check
                ? new
                {
                    CrossCheck = new
                    {
                        check.MaxStates,
                        check.Exhausted,
                        Searches = check.Searches.Select(Of),
                    },
                }
                : null,
            m.Reachable.GroupBy(r => r.IsScenario ? "scenarios" : "reachable")
                .ToDictionary(kind => kind.Key, object? (kind) => kind.Select(Of))
        );

    private static object Of(ReachReport r) =>
        Merge(
            new
            {
                r.Name,
                Verdict = Words.Of(r),
                r.Diagnostic.Message,
            },
            r.Prefix is { } prefix ? new { Prefix = CommonJson.Of(prefix) } : null,
            new { Witness = r.Witness is { } witness ? CommonJson.Of(witness) : null }
        );

    private static object Of(Api.Simulation s) =>
        new
        {
            s.Walks,
            s.Made,
            s.Seed,
            s.Depth,
            s.Ended,
            s.Undrawn,
            s.OutsideBound,
            s.CutShort,
            s.Brief,
            s.Uncounted,
            Found = s.Found >= 0 ? (long?)s.Found : null,
            NeverTaken = s.Untaken.Select(u => Merge(new { u.Transition, u.Branch }, CommonJson.Span(u.Span))),
        };

    private static object Of(CrossCheckSearch search) =>
        new
        {
            search.Property,
            search.Off,
            Outcome = search.Outcome switch
            {
                CrossCheckOutcome.Exhausted => "exhausted",
                CrossCheckOutcome.Violated => "violated",
                _ => "incomplete",
            },
            search.Reason,
            search.DistinctStates,
            search.Depth,
        };

    private static object Of(DeploymentReport d) =>
        Merge(
            new
            {
                d.File,
                d.Name,
                Verdict = Words.Of(d.Verdict),
                Seconds = Math.Round(d.Seconds, 3),
            },
            d.Until.Count > 0 ? new { Until = d.Until.Select(Of) } : null,
            new
            {
                Obligations = d.Obligations.Select(o => new
                {
                    o.Id,
                    o.Code,
                    o.Site,
                    Line = o.Line.StartLine > 0 ? (int?)o.Line.StartLine : null,
                    o.LineText,
                    Verdict = Words.Of(o.Verdict),
                    o.Claim,
                    o.Reason,
                    o.Core,
                    o.CoreLines,
                    o.Assumes,
                    o.Attack,
                    o.Mend,
                    Fixes = o.Fixes.Select(CommonJson.Of),
                    o.Vacuous,
                    o.Solver,
                }),
            }
        );

    private static object Of(UntilReport line) =>
        new
        {
            Line = line.Line.StartLine,
            line.LineText,
            line.Records,
            line.CoversSecondCall,
            Checks = line.Checks.Select(check => new
            {
                check.Property,
                check.Model,
                Verdict = check.Verdict is { } verdict ? Words.Of(verdict) : null,
                Calls = check.Calls.ToDictionary(),
            }),
        };
}
