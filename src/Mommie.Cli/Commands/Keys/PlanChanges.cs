using Mommie.Cli.Options;
using Mommie.Runtime.Hosting.Nodes;
using Mommie.Runtime.Modules.Plans;

namespace Mommie.Cli.Commands;

/// <summary>Describes how two plans differ.</summary>
internal static class PlanChanges
{
    /// <summary>A line for each setting that a revision changes.</summary>
    internal static IEnumerable<string> Between(Plan before, Plan after) =>
        Differences(Settings(before), Settings(after), "default")
            .Concat(
                before.Trust is null && TrustTable.Revise(before, after) is not null
                    ?
                    [
                        "proof: now covers handshakes and attestations; nodes of earlier releases cannot read this revision",
                    ]
                    : []
            );

    /// <summary>A reason for each of the <see cref="PlanRevisions.Conflicts"/>.</summary>
    internal static IEnumerable<string> Reasons(IEnumerable<string> conflicts, Plan before, Plan after) =>
        conflicts
            .Select(property =>
                property switch
                {
                    "principals" or "roles" => Detailed("the members", Members(before), Members(after)),
                    "constants" => Detailed("[Constants]", before.Constants, after.Constants),
                    "timeouts" => Detailed("a DURATION of a DEADLINE or an ASSUME", Agreed(before), Agreed(after)),
                    "clocks" => "[Clocks] changed",
                    "channels" => "[Channels] changed",
                    "authentication" => "[Authentication] changed",
                    "nonRepudiation" => "[Non-repudiation] changed",
                    "dissemination" => "[Dissemination] changed in something other than its timeouts and UNTIL",
                    "batching" => "[Batching] changed in something other than its sizes and delays",
                    "digests" or "chunking" => "[References] changed",
                    _ => $"`{property}` in the plan changed",
                }
            )
            .Distinct();

    private static string Detailed(
        string subject,
        IReadOnlyDictionary<string, string> before,
        IReadOnlyDictionary<string, string> after
    ) =>
        Differences(before, after, "none").ToList() is { Count: > 0 } details
            ? $"{subject} changed ({string.Join(", ", details)})"
            : $"the order of {subject} changed";

    private static IEnumerable<string> Differences(
        IReadOnlyDictionary<string, string> before,
        IReadOnlyDictionary<string, string> after,
        string absent
    ) =>
        from name in before.Keys.Union(after.Keys)
        let old = before.GetValueOrDefault(name, absent)
        let next = after.GetValueOrDefault(name, absent)
        where old != next
        select $"{name}: {Words.Short(old)} -> {Words.Short(next)}";

    private static Dictionary<string, string> Agreed(Plan plan) =>
        PlanClocks.LengthsOf(plan).ToDictionary(length => length.Key, length => Words.Duration(length.Value));

    private static Dictionary<string, string> Members(Plan plan) =>
        plan
            .Principals.GroupBy(p => p.Role ?? "TRUSTED", p => p.Name)
            .ToDictionary(role => role.Key, role => string.Join(' ', role));

    private static Dictionary<string, string> Settings(Plan plan)
    {
        var settings = new Dictionary<string, string> { ["verdict"] = plan.Verdict };
        foreach (var (name, time) in plan.Timeouts)
            settings[$"timeout {name}"] = Words.Duration(time);
        foreach (var (i, line) in (plan.Dissemination ?? []).Index())
            settings[$"dissemination line {i + 1}"] = string.Join(
                ", ",
                line.Stages.Select(s => Words.Duration(s.Time)).Concat(line.Until ? ["UNTIL"] : [])
            );
        foreach (var (i, line) in (plan.Batching ?? []).Index())
            settings[$"batching line {i + 1}"] =
                line.Count + (line.Delay is { } delay ? $" / {Words.Duration(delay)}" : "");
        foreach (var principal in plan.Principals)
            settings[$"address {principal.Name}"] = principal.Address ?? "none";
        foreach (var (name, value) in plan.Limits ?? new Dictionary<string, long>())
            settings[$"limit {name}"] = LimitArguments.Show(PlanLimits.Find(name), value);
        return settings;
    }
}
