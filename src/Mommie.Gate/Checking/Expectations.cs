using Mommie.Api;

namespace Mommie.Gate;

/// <summary>What is otherwise than a manifest expects.</summary>
/// <param name="Code">Of the diagnostic.</param>
/// <param name="Message">A sentence.</param>
/// <param name="IsCount">Whether the verdicts are the same, and only something counted differs.</param>
/// <param name="Place">The guilty line; null where the whole file is concerned.</param>
/// <param name="IsLoss">Whether something that held or was proved no longer is.</param>
internal readonly record struct Difference(
    string Code,
    string Message,
    bool IsCount = false,
    SourceSpan? Place = null,
    bool IsLoss = false
);

/// <summary>What a manifest expects, held against what was found; and what it would have to expect.</summary>
internal static class Expectations
{
    /// <summary>The entry that expects of a MODEL what was found.</summary>
    internal static ModelEntry Of(ModelReport m) =>
        new(
            m.Name,
            Words.Of(m.Verdict),
            m.Violated?.Property,
            m.DistinctStates,
            m.Depth,
            m.Coverage.Where(c => c.Fired == 0).Select(c => c.Transition).Order(StringComparer.Ordinal).ToList(),
            Vacuous: [.. m.Vacuous.Order(StringComparer.Ordinal)]
        );

    /// <summary>The entry that expects of a deployment what was found.</summary>
    internal static DeploymentEntry Of(DeploymentReport d, string file) =>
        new(
            file,
            Words.Of(d.Verdict),
            d.Obligations.Count(o => o.Verdict == ProofVerdict.Proved),
            d.Obligations.Where(o => o.Verdict == ProofVerdict.Refuted)
                .GroupBy(o => o.Code)
                .Select(g => new KeyValuePair<string, int>(g.Key, g.Count()))
                .OrderBy(p => p.Key, StringComparer.Ordinal)
                .ToList()
        );

    /// <summary>The REACHABLEs and SCENARIOs of a MODEL for which no run was found.</summary>
    internal static IEnumerable<Difference> Missed(ModelReport found) =>
        found
            .Reachable.Where(r => r.Witness is null)
            .Select(r => new Difference(r.Diagnostic.Code, r.Diagnostic.Message, Place: r.Diagnostic.Span));

    /// <summary>What a MODEL gives otherwise than expected.</summary>
    internal static IEnumerable<Difference> Differences(ModelEntry expected, ModelReport found)
    {
        var actual = Of(found);
        if (actual.Verdict != expected.Verdict)
        {
            var why =
                found.Verdict == ModelVerdict.Undecided ? $": {found.Reason}"
                : found.Violated is { } v ? $": {v.Message}"
                : "";
            yield return new(
                "MOM8103",
                $"MODEL {found.Name}: expected {expected.Verdict}, found {actual.Verdict}{why}",
                Place: found.Violated?.Span,
                IsLoss: found.Verdict != ModelVerdict.Holds
            );
            yield break;
        }

        // An undecided MODEL never passes, whatever a manifest says.
        if (found.Verdict == ModelVerdict.Undecided)
            yield return new("MOM8103", $"MODEL {found.Name}: undecided: {found.Reason}");
        foreach (var missed in Missed(found))
            yield return missed;
        if (actual.Violated != expected.Violated)
            yield return new(
                "MOM8103",
                $"MODEL {found.Name}: expected {expected.Violated} to be violated, found {actual.Violated}",
                IsLoss: true
            );
        if (actual.DistinctStates != expected.DistinctStates)
            yield return new(
                "MOM8104",
                $"MODEL {found.Name}: expected {Words.Number(expected.DistinctStates)} distinct states, found {Words.Number(actual.DistinctStates)}",
                IsCount: true
            );
        if (actual.Depth != expected.Depth)
            yield return new(
                "MOM8104",
                $"MODEL {found.Name}: expected depth {expected.Depth}, found {actual.Depth}",
                IsCount: true
            );
        foreach (var name in actual.NeverFired.Except(expected.NeverFired))
            yield return new("MOM8104", $"MODEL {found.Name}: {name} no longer fires", IsCount: true);
        foreach (var name in expected.NeverFired.Except(actual.NeverFired))
            yield return new(
                "MOM8104",
                $"MODEL {found.Name}: expected {name} never to fire, but it does",
                IsCount: true
            );
        foreach (var difference in VacuityDifferences(expected, found))
            yield return difference;
    }

    private static IEnumerable<Difference> VacuityDifferences(ModelEntry expected, ModelReport found)
    {
        if (expected.Vacuous is not { } recorded)
            yield break;
        foreach (var part in found.Vacuous.Except(recorded))
            yield return new("MOM8115", $"MODEL {found.Name}: `{part}` has become vacuous", IsCount: true);
        foreach (var part in recorded.Except(found.Vacuous))
            yield return new("MOM8115", $"MODEL {found.Name}: `{part}` is no longer vacuous", IsCount: true);
    }

    /// <summary>What a deployment gives otherwise than expected.</summary>
    internal static IEnumerable<Difference> Differences(DeploymentEntry expected, DeploymentReport found)
    {
        var actual = Of(found, expected.File);
        if (actual.Verdict != expected.Verdict)
            yield return new(
                "MOM8103",
                $"expected {expected.Verdict}, found {actual.Verdict}: {Reason(found)}",
                Place: Guilty(found)?.Line,
                IsLoss: found.Verdict != ProofVerdict.Proved
            );
        else if (found.Verdict == ProofVerdict.Undecided)
            yield return new("MOM8103", $"undecided: {Reason(found)}", Place: Guilty(found)?.Line);
        else if (!actual.Refuted.SequenceEqual(expected.Refuted))
            yield return new(
                "MOM8103",
                $"expected {Text(expected.Refuted)} to be refuted, found {Text(actual.Refuted)}",
                IsCount: true
            );
        if (actual.Proved != expected.Proved)
            yield return new(
                "MOM8103",
                $"expected {Words.Count(expected.Proved, "obligation")} proved, found {actual.Proved}",
                IsCount: true
            );
        foreach (var vacuous in found.Obligations.Where(o => o.Vacuous))
            yield return new(
                "MOM8109",
                $"{vacuous.Code} for {vacuous.Site} ({vacuous.Id}) has premises that contradict each other"
            );
        if (found.Obligations.Count == 0)
            yield return new("MOM8109", "no obligation was found: nothing is proved about this deployment");

        static string Text(IReadOnlyList<KeyValuePair<string, int>> codes) =>
            codes.Count == 0 ? "nothing" : Words.List(codes.Select(c => $"{c.Value} {c.Key}").ToList());
    }

    /// <summary>The first obligation that gives a deployment its verdict.</summary>
    internal static ObligationReport? Guilty(DeploymentReport d) =>
        d.Obligations.FirstOrDefault(o => o.Verdict == d.Verdict);

    private static string Reason(DeploymentReport d) =>
        Guilty(d) is { } first
            ? $"{first.Code} for {first.Site}: {(first.Verdict == ProofVerdict.Proved ? first.Claim : first.Reason)}"
            : "there is nothing to prove";
}
