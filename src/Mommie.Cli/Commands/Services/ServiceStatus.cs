using Mommie.Api;
using Mommie.Replication.Codecs;
using Mommie.Replication.Directories;
using Mommie.Replication.Epochs;
using Mommie.Replication.Operating;
using Mommie.Replication.Sessions;
using Mommie.Runtime.Modules.Keys;
using Mommie.Runtime.Nodes;
using Mommie.Tooling.Input;

namespace Mommie.Cli.Commands;

/// <summary>The result of <c>mommie status --service</c>.</summary>
internal sealed record ServiceStatus(Survey Survey)
{
    private static readonly TimeSpan SecondPatience = TimeSpan.FromSeconds(15);

    internal ExitCode Code => Diagnostics.Any(d => d.Severity == Severity.Error) ? ExitCode.Refuted : ExitCode.Ok;

    /// <summary>How many more members may fail; negative without a quorum.</summary>
    internal int Spare => Survey.Reports.Count(HasQuorum) - Survey.Chain.Head.Quorum;

    internal IReadOnlyList<Diagnostic> Diagnostics =>
        [
            .. Survey.Members.Where(found => found.Report is null).Select(Missing),
            .. Survey.Members.Where(found => found.Report is { } report && !HasQuorum(report)).Select(Isolated),
            .. Survey
                .Members.Where(found => found.Skew.Duration().TotalMilliseconds > ServiceClock.MaxSkew)
                .Select(Skewed),
            .. Survey.Members.Where(found => found.Report?.Disputed is not null).Select(Silent),
            .. PendingRaise(),
            .. Survey.Leader is null && Spare >= 0
                ? [Diagnose(Severity.Error, "the service has no leader", null)]
                : Array.Empty<Diagnostic>(),
        ];

    /// <summary>Whether a directory holds credentials and nothing that runs here, so that only the service can be meant.</summary>
    internal static bool IsOnlyCallers(string root) =>
        Reading(root, () =>
            CallerDirectory.All(root) is { Count: > 0 } all
            && all.TrueForAll(caller => !caller.IsHost && !File.Exists(Path.Combine(caller.Location, KeyFiles.Started)))
        );

    /// <summary>Whether a directory holds a credential. It does not read the key.</summary>
    internal static bool IsCredential(string directory) =>
        File.Exists(Path.Combine(directory, Credential.FileName))
        || File.Exists(Path.Combine(directory, KeyFiles.Secrets, Credential.FileName));

    /// <summary>Asks with an operator's credential if there is one, since that is never revoked.</summary>
    internal static ServiceStatus Take(string root, TextWriter progress, CancellationToken stop) => Reading(root, () =>
        {
            var caller = CallerDirectory.OfOperator(root)
                ?? CallerDirectory.For(new() { Keys = root })
                ?? throw new InputException(
                    "MOM8002",
                    root,
                    "this directory contains no service credential",
                    ServiceDirectory.Exists(root)
                        ? "If an older release made it, run `mommie migrate` on the service's key directory."
                        : "Name a caller's or a replica's directory."
                );
            return TakeAsync(caller, progress, stop).GetAwaiter().GetResult();
        });

    // On a busy machine healthy members can miss one deadline, and "no quorum" invites drastic repairs.
    private static async Task<ServiceStatus> TakeAsync(
        CallerDirectory caller,
        TextWriter progress,
        CancellationToken stop
    )
    {
        var first = new ServiceStatus(await Survey.TakeAsync(caller, caller.ReadChain(), stop));
        if (first.Spare >= 0)
            return first;
        await progress.WriteLineAsync(
            $"mommie: found no quorum; asking once more, and waiting up to {SecondPatience.TotalSeconds} s",
            CancellationToken.None
        );
        return new(await Survey.TakeAsync(caller, first.Survey.Chain, SecondPatience, stop));
    }

    private static T Reading<T>(string root, Func<T> read)
    {
        try
        {
            return read();
        }
        catch (Exception e) when (e is SettingException or IOException or UnauthorizedAccessException)
        {
            throw new InputException(
                "MOM8002",
                root,
                $"the key directory cannot be read: {e.Message}",
                "Run as the user who owns it."
            );
        }
    }

    private static Diagnostic Missing(MemberFinding found) =>
        Diagnose(
            Severity.Error,
            $"{found.Member.Name} is missing: {found.Problem}",
            found.Member.SigningKey is null
                ? $"Stop its host, delete its directory, and run `mommie reconfigure --replace {found.Member.Name}`."
                : null
        );

    private static Diagnostic Isolated(MemberFinding found) =>
        Diagnose(Severity.Error, $"{found.Member.Name} is not connected to a quorum of replicas", null);

    private static Diagnostic Silent(MemberFinding found) =>
        Diagnose(
            Severity.Error,
            $"{found.Member.Name} answers no caller, because no quorum confirms its digest of position {found.Report!.Disputed}",
            "Start any replica that is down. If all run, the state machine is not deterministic: see \"Divergence\" in the manual."
        );

    private IEnumerable<Diagnostic> PendingRaise()
    {
        if (Survey.Reports.Select(report => report.Format).DefaultIfEmpty().Max() != ServiceFormat.Portable)
            yield break;
        var lagging = Survey
            .Members.Where(found =>
                found.Member.SigningKey is not null && !(found.Report?.LatestFormat >= ServiceFormat.Atomic)
            )
            .Select(found => found.Member.Name)
            .ToList();
        yield return Diagnose(
            Severity.Warning,
            "the service has format 5, in which a command that fails keeps its effects"
                + (
                    lagging.Count > 0
                        ? $". Its hosts raise it to 6 once this release runs on {string.Join(", ", lagging)}"
                        : ""
                ),
            lagging.Count > 0
                ? "Upgrade or start those replicas. If one is gone for good, run `mommie upgrade --service-format 6 --force`."
                : "Its hosts raise it to 6 unless a handover is under way. If they do not, `mommie upgrade --service-format 6` does, or says why not."
        );
    }

    private static Diagnostic Skewed(MemberFinding found) =>
        Diagnose(
            Severity.Warning,
            $"the clock of {found.Member.Name} is {(long)found.Skew.Duration().TotalSeconds} s {(found.Skew > TimeSpan.Zero ? "ahead of" : "behind")} this machine's",
            "Synchronise the clocks: the deadlines of calls depend on them."
        );

    private static Diagnostic Diagnose(Severity severity, string message, string? fix) =>
        Diagnostic.Create("MOM6041", severity, SourceSpan.WholeFile(""), message, fix);

    private bool HasQuorum(HostReport report) => report.Peers.Count + 1 >= Survey.Chain.Head.Quorum;
}
