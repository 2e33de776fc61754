using Mommie.Api;
using Mommie.Cli.Rendering;
using Mommie.Cluster;
using Mommie.Replication;
using Mommie.Replication.Epochs;
using Mommie.Replication.Operating;
using Mommie.Replication.Protocols;
using Mommie.Runtime.Modules.Plans;
using Mommie.Tooling.Input;

namespace Mommie.Cli.Commands;

/// <summary>What <c>mommie reconfigure</c> is asked to change in the deployment. Whatever is null or empty stays.</summary>
/// <param name="File">The user's deployment.</param>
/// <param name="Protocol">Selects that protocol's default deployment.</param>
/// <param name="Encrypts">Whether nodes use TLS.</param>
/// <param name="Options">Timeouts and the solver.</param>
/// <param name="Limits">Limits; null restores a default.</param>
internal sealed record NextDeployment(
    SourceText? File,
    ReplicationProtocol? Protocol,
    bool? Encrypts,
    PreparationOptions Options,
    IReadOnlyDictionary<string, long?> Limits
)
{
    /// <summary>Derives the next deployment from the current one, and proves it.</summary>
    /// <param name="session">The session.</param>
    /// <param name="current">The current plan.</param>
    /// <param name="source">Its deployment; null in the first epoch, which does not record it.</param>
    /// <param name="members">The next members.</param>
    internal (Prepared Prepared, DeploymentSource Source) Prove(
        Session session,
        Plan current,
        DeploymentSource? source,
        IReadOnlyList<Candidate> members
    )
    {
        var chosen = Protocol
            ?? (ServiceProtocol.Superseded.TryGetValue(current.ProgramHash, out var old) ? old : null);
        var text = File?.Text
            ?? (chosen is { } family ? Default(ServiceProtocol.Of(family)) : source?.Text ?? Inferred(current));
        var protocol = ProtocolOf(text);
        CheckCount(protocol, members.Count);
        var next = new DeploymentSource(text, Encrypts ?? source?.IsEncrypted ?? current.Channels.Count > 0);
        text = DeploymentText.WithMembers(
            File is null ? DeploymentText.WithFaults(text, protocol.MaxByzantine(members.Count)) : text,
            members
        );
        var deployment = new SourceText(
            File?.Path ?? protocol.DeploymentFile,
            next.IsEncrypted ? DeploymentText.Encrypted(text) : text
        );
        var program = new SourceText(
            $"{protocol.Program.Name}.mommie",
            Page.Resource($"services/{protocol.Program.Name}.mommie")
        );
        var timeouts =
            File is not null ? []
            : chosen is null ? current.Timeouts.ToDictionary()
            : Tuned(current, protocol);
        foreach (var (name, time) in Options.Plan.Timeouts)
            timeouts[name] = time;

        var options = Options with
        {
            Plan = new() { Timeouts = timeouts, Solver = Options.Plan.Solver },
        };
        var request = new KeysRequest(program, deployment, options, Limits, "");
        var prepared = request.Prepare(session);
        return prepared.Plan is not { } plan ? (prepared, next)
            : CardSecrets.Obstacle(plan) is { } obstacle
                ? throw new InputException(
                    "MOM8001",
                    deployment.Path,
                    obstacle,
                    "Use pairwise MACs, signatures or TLS."
                )
            : (prepared with { Plan = plan with { Limits = request.LimitsOver(current.Limits) } }, next);
    }

    // The timeouts that the next program has too. Programs that share one have the same default for it.
    private static Dictionary<string, long> Tuned(Plan current, ServiceProtocol next)
    {
        var known = next.DefaultPlan().Timeouts;
        return current.Timeouts.Where(time => known.ContainsKey(time.Key)).ToDictionary();
    }

    private static string Default(ServiceProtocol protocol) => Page.Resource($"services/{protocol.DeploymentFile}");

    private static void CheckCount(ServiceProtocol protocol, int count)
    {
        if (count == 0 || (protocol.HasByzantineClients && (count < 4 || count % 3 != 1)))
            throw new InputException(
                "MOM8001",
                "",
                $"{protocol.Program.Name} cannot run on {count} replicas",
                protocol.HasByzantineClients
                    ? "PBFT needs 4, 7, 10, ... replicas: add or remove several in one command, or use --replace."
                    : null
            );
    }

    // Falling back to the default must not silently change what an operator chose.
    private static string Inferred(Plan current)
    {
        var protocol = ServiceProtocol.Of(current);
        static string Essence(Plan plan) =>
            string.Join(
                '\n',
                plan.Authentication.Concat(plan.NonRepudiation)
                    .Select(line => line.Text)
                    .Distinct()
                    .Concat(plan.Constants.Where(c => c.Key != "f").Select(c => $"{c}").Order(StringComparer.Ordinal))
                    .Append(
                        $"{plan.Dissemination?.Count} {plan.Batching?.Count} {plan.Digests?.Count} {plan.Chunking?.Count}"
                    )
            );
        return Essence(current) == Essence(protocol.DefaultPlan())
            ? Default(protocol)
            : throw new InputException(
                "MOM8001",
                "",
                $"the service runs the deployment {current.Deployment}, which is not the default one, and its first epoch does not record its source",
                "Pass it with --deployment. Later reconfigurations remember it."
            );
    }

    private ServiceProtocol ProtocolOf(string text) =>
        ServiceProtocol.All.FirstOrDefault(protocol => protocol.Program.Name == DeploymentText.ProgramOf(text))
        ?? throw new InputException(
            "MOM8001",
            File?.Path ?? "",
            $"this file is not a deployment FOR {string.Join(" or ", ServiceProtocol.All.Select(protocol => protocol.Program.Name))}",
            "`mommie new DIR --services` writes the default deployments."
        );
}
