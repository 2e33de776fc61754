using Mommie.Api;

namespace Mommie.Gate;

/// <summary>One difference between a manifest and the one that replaces it.</summary>
/// <param name="File">The file that a diagnostic points to.</param>
/// <param name="Message">What was recorded, and what is found.</param>
/// <param name="Loss">What <c>--accept</c> must name, relative to the manifest; null if nothing gets worse.</param>
internal sealed record Change(string File, string Message, string? Loss)
{
    /// <summary>The run that violates a MODEL.</summary>
    internal Violation? Run { get; init; }

    /// <summary>The deployment that is refuted.</summary>
    internal DeploymentReport? Refuted { get; init; }

    /// <summary>False if the subject is new, or keeps its verdict.</summary>
    internal bool ReplacesVerdict { get; init; } = true;
}

/// <summary>The verdicts and claims that <c>gate --update</c> would replace, each beside the new one.</summary>
internal static class VerdictChanges
{
    private const string Gone = "gone";

    /// <summary>The changes of a program that has no errors.</summary>
    internal static IEnumerable<Change> Of(Observation observed, ProgramEntry after) =>
        [.. OfModels(observed, after), .. OfDeployments(observed, after), .. OfClaims(observed, after)];

    /// <summary>The changes that come with the deletion of a program, all of which its file's name accepts.</summary>
    internal static IEnumerable<Change> OfDeleted(Manifest old, ProgramEntry before)
    {
        IEnumerable<(string Subject, string Was)> recorded =
        [
            .. before.Models.Select(model => ($"MODEL {model.Name}", Verdict(model))),
            .. before.Deployments.Select(deployment => (deployment.File, deployment.Verdict)),
            .. before.Proved.Select(invariant => ($"INVARIANT {invariant}", "proved")),
        ];
        return recorded.Select(one => new Change(
            old.Path,
            $"{one.Subject} of {before.File}: {one.Was}, now {Gone}",
            before.File
        ));
    }

    /// <summary>The claims of an entry that the program no longer declares, or that one of its MODELs no longer checks.</summary>
    internal static IEnumerable<Change> LostClaims(Baseline baseline, ProgramEntry before)
    {
        foreach (var claim in before.Claims ?? [])
        {
            var dropping = before
                .Models.Where(model => model.Checks?.Contains(claim) == true)
                .Where(model => baseline.Model(model.Name)?.Checks.Contains(claim) == false)
                .Select(model => $"MODEL {model.Name}")
                .ToList();
            var loss = $"{before.File}:{claim.Split(' ')[^1]}";
            if (!baseline.Now.Claims.Contains(claim))
                yield return new(
                    baseline.Source.Path,
                    $"{claim} is no longer checked: the program does not declare it",
                    loss
                );
            else if (dropping.Count > 0)
                yield return new(baseline.Source.Path, $"{claim} is no longer checked in {Words.List(dropping)}", loss);
        }
    }

    private static IEnumerable<Change> OfClaims(Observation observed, ProgramEntry after) =>
        observed.Baseline.Entry is { } before ? LostClaims(observed.Baseline, before with { File = after.File }) : [];

    private static IEnumerable<Change> OfModels(Observation observed, ProgramEntry after)
    {
        var baseline = observed.Baseline;
        var recorded = baseline.Entry?.Models ?? [];
        foreach (var name in recorded.Concat(after.Models).Select(model => model.Name).Distinct())
        {
            var was = recorded.FirstOrDefault(model => model.Name == name);
            var now = after.Models.FirstOrDefault(model => model.Name == name);
            var report = observed.Model(name);
            var isViolated = now?.Violated is not null;
            Change Loss(string message) =>
                new(baseline.Source.Path, $"MODEL {name}: {message}", $"{after.File}:{name}")
                {
                    Run = report?.Violated,
                };

            if (was is null)
            {
                if (isViolated)
                    yield return Loss($"{Verdict(now)}, which no manifest records") with
                    {
                        ReplacesVerdict = false,
                    };
            }
            else if (Verdict(was) != Verdict(now))
            {
                var change = Loss($"{Verdict(was)}, now {Verdict(now)}");
                yield return isViolated || was.Violated is null ? change : change with { Loss = null };
            }
            // An accepted violation must not hide a new bug that breaks the same claim.
            else if (isViolated && !baseline.IsCurrent(was) && !baseline.HidesEdits && !IsStated(report))
            {
                yield return Loss(
                    $"still {Verdict(now)} after an edit, and the program lacks `EXPECT VIOLATED {now!.Violated} IN {name};`"
                ) with
                {
                    ReplacesVerdict = false,
                };
            }
        }
    }

    private static bool IsStated(ModelReport? report) => report is { IsViolationExpected: true };

    private static IEnumerable<Change> OfDeployments(Observation observed, ProgramEntry after)
    {
        var program = observed.Baseline.Source.Path;
        var recorded = observed.Baseline.Entry?.Deployments ?? [];
        foreach (var gone in recorded.Where(was => after.Deployments.All(now => now.File != was.File)))
            yield return new(
                program,
                $"{gone.File}: {gone.Verdict}, now {Gone}",
                gone.Verdict == "proved" ? gone.File : null
            );
        foreach (var (now, report) in after.Deployments.Zip(observed.Report.Deployments))
        {
            var was = recorded.FirstOrDefault(deployment => deployment.File == now.File);
            var isRefuted = report.Verdict == ProofVerdict.Refuted;
            var further = now
                .Refuted.Where(code => was?.Refuted.All(old => old.Key != code.Key || old.Value < code.Value) == true)
                .ToList();
            Change Changed(string message) =>
                new(program, $"{now.File}: {message}", isRefuted ? now.File : null)
                {
                    Refuted = isRefuted ? report : null,
                };

            if (was is null && isRefuted)
                yield return Changed("refuted, which no manifest records") with
                {
                    ReplacesVerdict = false,
                };
            else if (was is not null && was.Verdict != now.Verdict)
                yield return Changed($"{was.Verdict}, now {now.Verdict}");
            else if (further.Count > 0 && !observed.Baseline.HidesEdits)
                yield return Changed(
                    $"more obligations are refuted: {Words.List([.. further.Select(code => code.Key)])}"
                );
        }
    }

    private static string Verdict(ModelEntry? model) =>
        model is null ? Gone
        : model.Violated is { } property ? $"{model.Verdict} ({property})"
        : model.Verdict;
}
