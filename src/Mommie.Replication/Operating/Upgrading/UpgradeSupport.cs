using Mommie.Replication.Clients;
using Mommie.Replication.Directories;
using Mommie.Replication.Epochs;
using Mommie.Runtime.Modules.Keys;
using Mommie.Runtime.Modules.Platform;

namespace Mommie.Replication.Operating;

/// <summary>Checks that every replica's build has a version or format, since the switch stops a replica that lacks it.</summary>
/// <remarks>
/// A member's own answer counts. If it gives none, because it is down, the record of its last start
/// counts, if that is in the key directory. A Byzantine member can lie only about itself.
/// </remarks>
internal sealed class UpgradeSupport(string root, UpgradeStep step)
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    /// <exception cref="ChangeRefusedException">A replica lacks the version or format, or may lack it.</exception>
    public async Task RequireAsync(SessionClient sessions, CancellationToken cancellation)
    {
        var survey = await Survey.TakeAsync(sessions.Directory, sessions.Chain, Patience, cancellation).NoContext();
        Require([.. BuildsOf(survey)]);
    }

    private IEnumerable<Build> BuildsOf(Survey survey) =>
        from finding in survey.Members
        where finding.Member.SigningKey is not null
        let reported = step.IsFormat ? finding.Report?.LatestFormat : finding.Report?.LatestVersion
        select new Build(
            finding.Member.Name,
            reported ?? Recorded(finding.Member.Name),
            finding.Problem ?? "its report lacks that"
        );

    private long? Recorded(string name)
    {
        var files = new ReplicaFiles(PlanFiles.Current(Path.Combine(root, name)));
        return step.IsFormat ? files.LatestFormat : files.LatestVersion;
    }

    private void Require(List<Build> builds)
    {
        if (builds.FindAll(build => build.Latest < step.Target) is [_, ..] older)
        {
            throw new ChangeRefusedException(
                "MOM8001",
                root,
                $"{step} is not installed on {string.Join(", ", older.Select(build => build.Name))}, which the upgrade would stop",
                step.IsFormat
                    ? "Restart each replica with this version of Mommie.Replication."
                    : $"Restart each replica with an application whose LatestVersion is at least {step.Target}."
            );
        }

        if (builds.FindAll(build => build.Latest is null) is [_, ..] unknown)
        {
            throw new ChangeRefusedException(
                "MOM8001",
                root,
                $"it is unknown whether {step} is installed on {string.Join(", ", unknown.Select(build => $"{build.Name} ({build.Problem})"))}",
                "Start each replica with this version of Mommie.Replication. "
                    + $"Or check that the file latest-{(step.IsFormat ? "format" : "version")} in its directory says at least {step.Target}, and pass --force."
            );
        }
    }

    private sealed record Build(string Name, long? Latest, string Problem);
}
