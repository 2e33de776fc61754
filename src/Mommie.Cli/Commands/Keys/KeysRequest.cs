using Mommie.Api;
using Mommie.Cli.Rendering;
using Mommie.Cluster;
using Mommie.Replication.Protocols;
using Mommie.Tooling.Input;

namespace Mommie.Cli.Commands;

/// <summary>The command line of <c>mommie keys</c>.</summary>
/// <param name="Program">The program.</param>
/// <param name="Deployment">The deployment.</param>
/// <param name="Options">The deployment options.</param>
/// <param name="Limits">The values of <c>--limit</c>; null removes an override.</param>
/// <param name="Directory">The key directory.</param>
internal sealed record KeysRequest(
    SourceText Program,
    SourceText Deployment,
    PreparationOptions Options,
    IReadOnlyDictionary<string, long?> Limits,
    string Directory
)
{
    /// <summary>Whether the program is one that Mommie.Replication runs, unedited.</summary>
    internal bool IsForService =>
        HasServiceName && Planner.ProgramHash(Program) is { } hash && ServiceProtocol.Runs(hash);

    private bool HasServiceName =>
        ServiceProtocol.All.Any(protocol => protocol.Program.Name == DeploymentText.ProgramOf(Deployment.Text));

    /// <summary>The same request with TLS on every connection.</summary>
    internal KeysRequest Encrypted() =>
        HasServiceName
            ? this with
            {
                Deployment = new(Deployment.Path, DeploymentText.Encrypted(Deployment.Text)),
            }
            : throw new InputException(
                "MOM8001",
                Deployment.Path,
                "--encrypt works only with the built-in service programs of Mommie.Replication",
                "Add a [Channels] section with TLS."
            );

    /// <summary>Proves the deployment and resolves it to a plan.</summary>
    internal Prepared Prepare(Session session)
    {
        using var progress = new ProgressLine(session.Terminal);
        return Preparation.Prepare(Program, Deployment, Options, progress, session.Terminal.Interrupted);
    }

    /// <summary>The same request with default sizes for role sets. Those on the command line take precedence.</summary>
    internal KeysRequest WithDefaultSizes(Dictionary<string, int> sizes) =>
        With(Options.Plan.Members.UnionBy(sizes, size => size.Key).ToDictionary(), Options.Plan.Companions);

    /// <summary>The same request for stored keys whose nodes send companions.</summary>
    internal KeysRequest WithCompanions() => With(Options.Plan.Members, companions: true);

    /// <summary>Applies <see cref="Limits"/> to those of a plan; null if none is left.</summary>
    internal Dictionary<string, long>? LimitsOver(IReadOnlyDictionary<string, long>? current)
    {
        var limits = current?.ToDictionary() ?? [];
        foreach (var (name, value) in Limits)
        {
            if (value is null)
                limits.Remove(name);
            else
                limits[name] = value.Value;
        }

        return limits.Count > 0 ? limits : null;
    }

    private KeysRequest With(IReadOnlyDictionary<string, int> members, bool companions)
    {
        var changed = new PlanOptions
        {
            Members = members,
            Timeouts = Options.Plan.Timeouts,
            AllowUnproved = Options.Plan.AllowUnproved,
            Companions = companions,
            Solver = Options.Plan.Solver,
        };
        return this with { Options = Options with { Plan = changed } };
    }
}
