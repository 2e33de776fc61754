using Mommie.Cli.Commands;
using Mommie.Replication.Epochs;
using Mommie.Replication.Operating;

namespace Mommie.Cli.Rendering;

/// <summary>The table of <c>mommie status --service</c>.</summary>
internal static class ServiceText
{
    private const string None = "-";

    internal static string StateOf(MemberFinding found) =>
        found.Report is not null ? "up"
        : found.Member.SigningKey is null ? "vacant"
        : "missing";

    internal static string StepOf(HandoverReport handover) =>
        (handover.Phase, handover.Step) switch
        {
            (Phase.Sealed, _) => "sealed",
            (Phase.Frozen, _) => "frozen",
            (_, 0) => "starting",
            _ => "copying",
        };

    internal static IEnumerable<string> Lines(ServiceStatus status, Style style)
    {
        var (epoch, latest) = (status.Survey.Chain.Head, status.Survey.Latest);
        var table = new Table("MEMBER", "STATE", "ADDRESS", "LEADER", "POSITION>", "PEERS>");
        foreach (var found in status.Survey.Members)
        {
            string[] figures = found.Report is { } report
                ?
                [
                    Words.Printable(report.Leader ?? None),
                    Words.Number(report.Position),
                    $"{report.Peers.Count}/{epoch.Members.Count - 1}",
                ]
                : [None, None, None];
            table.Add(
                [Words.Printable(found.Member.Name), StateOf(found), Words.Printable(found.Address), .. figures],
                1,
                found.Report is null ? style.Bad : style.Good
            );
        }

        var format = latest is null ? "" : $", service format {latest.Format}";
        return
        [
            style.Strong(Words.Printable($"epoch {epoch.Number} runs {epoch.Configuration.Program}{format}")),
            .. table.Lines(style),
            .. Summary(status, epoch, latest).Select(Words.Printable),
        ];
    }

    private static IEnumerable<string> Summary(ServiceStatus status, Epoch epoch, HostReport? latest)
    {
        yield return status.Spare < 0 ? "no quorum answers" : $"{Words.Count(status.Spare, "failure")} to spare";
        yield return $"operators: {string.Join(", ", epoch.Configuration.Operators.Select(known => known.Name))}";
        if (latest is not null)
            yield return $"credentials: {string.Join(", ", latest.Callers)}";
        if (latest?.Handover is { } handover)
        {
            yield return $"handover to {string.Join(", ", handover.Members)}: {StepOf(handover)}, step {handover.Step}";
            foreach (var reason in handover.Waiting)
                yield return $"  {reason}";
        }
    }
}
