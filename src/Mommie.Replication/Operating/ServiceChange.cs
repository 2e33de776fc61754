using Mommie.Replication.Clients;
using Mommie.Replication.Directories;
using Mommie.Replication.Epochs;
using Mommie.Replication.Execution;
using Mommie.Replication.Messages;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Modules.Platform;

namespace Mommie.Replication.Operating;

/// <summary>The options of <c>mommie reconfigure</c> that concern members and credentials.</summary>
internal sealed record ChangeRequest
{
    public IReadOnlyList<string> Add { get; init; } = [];

    public IReadOnlyList<string> Replace { get; init; } = [];

    public IReadOnlyList<string> Remove { get; init; } = [];

    public IReadOnlyList<string> AddOperators { get; init; } = [];

    /// <summary>Members that are not waited for.</summary>
    public IReadOnlyList<string> Absent { get; init; } = [];

    public bool RotatesCredentials { get; init; }

    /// <summary>Whether there are further options, which need a handover.</summary>
    public bool ChangesDeployment { get; init; }
}

/// <summary>Whoever runs a <see cref="ServiceChange"/>: the command line, or a simulation.</summary>
internal interface IChangeHost
{
    /// <summary>Derives the next plan from the current one. It returns null if the proof fails.</summary>
    (Plan Plan, DeploymentSource Source)? Prove(
        Plan current,
        DeploymentSource? source,
        IReadOnlyList<Candidate> members
    );

    /// <summary>A line for the operator to read.</summary>
    void Say(string line);

    /// <summary>What is being waited for. The same text may come many times.</summary>
    void Wait(string text);
}

/// <summary>One run of <c>mommie reconfigure</c>.</summary>
/// <param name="client">The operator's client.</param>
/// <param name="root">The key directory.</param>
/// <param name="host">Proves and reports.</param>
internal sealed class ServiceChange(OperatorClient client, string root, IChangeHost host)
{
    private SessionClient Sessions => client.Sessions;

    /// <summary>Abandons a handover that has not been sealed.</summary>
    public async Task CancelAsync(CancellationToken stop)
    {
        await client.PingAsync(stop).NoContext();
        await client.Connection.CallAsync(Call.Of(CallKind.Abandon), stop).NoContext();
        host.Say($"no handover is in progress: {Describe(Sessions.Chain.Head)}");
    }

    /// <summary>Makes the change, unless the proof fails. Afterwards the client is closed.</summary>
    /// <exception cref="ChangeRefusedException">The request is wrong.</exception>
    /// <exception cref="ReconfigurationException">The service goes on in its epoch.</exception>
    public async Task RunAsync(ChangeRequest request, CancellationToken stop)
    {
        await client.PingAsync(stop).NoContext();
        var handover = new Reconfiguration(client.Connection, host);
        var known = await handover.DescribeAsync(stop).NoContext();
        var change = new MembershipChange(root, Sessions.Directory.Name, Sessions.Chain, handover.Members(), known);
        change.Apply(Sessions.Chain.Head == handover.Head ? request : throw ReconfigurationException.Overtaken());

        // A leaked credential must not have to wait for a proof, or for a handover that may fail.
        await AdmitAsync([.. change.Named.Where(caller => caller.IsRevocation)], stop).NoContext();
        if (!change.NeedsHandover)
        {
            change.Prepare();
            await AdmitAsync([.. change.Named.Where(caller => !caller.IsRevocation)], stop).NoContext();
        }
        else if (!await HandOverAsync(handover, change, stop).NoContext())
        {
            return;
        }

        await client.DisposeAsync().NoContext();
        change.Complete(Sessions.Chain);
        host.Say(Describe(Sessions.Chain.Head));
        change.Notes.Concat(NotesOn(Sessions.Chain.Head)).ToList().ForEach(host.Say);
    }

    private static string Describe(Epoch epoch) =>
        $"epoch {epoch.Number} runs {epoch.Configuration.Program} on {string.Join(", ", epoch.Members.Select(member => member.Name))}";

    private IEnumerable<string> NotesOn(Epoch epoch) =>
        epoch
            .Members.Except(epoch.Configuration.Seated)
            .Select(member =>
                $"{member.Name} was absent, so its seat is vacant and it counts as failed; to bring it back, stop its host, delete its directory, "
                + $"and run: mommie reconfigure --keys {root} --replace {member.Name}"
            );

    private async Task AdmitAsync(List<Caller> callers, CancellationToken stop)
    {
        if (callers.Count > 0)
        {
            await client
                .Connection.CallAsync(new(CallKind.Admit, ServiceJson.Write(new CallerChange(callers))), stop)
                .NoContext();
            callers.ForEach(caller =>
                host.Say($"the credential of {caller.Name} is {(caller.IsRevocation ? "revoked" : "valid")}")
            );
        }
    }

    // False if the proof has failed.
    private async Task<bool> HandOverAsync(Reconfiguration handover, MembershipChange change, CancellationToken stop)
    {
        var blueprint = await handover.BlueprintAsync(stop).NoContext();
        var current = blueprint is null ? FirstPlan() : Blueprint.PlanOf(blueprint.Plan);
        if (host.Prove(current, blueprint?.Source, change.Members) is not var (plan, source))
        {
            return false;
        }

        change.Prepare();
        await AdmitAsync([.. change.Named.Where(caller => !caller.IsRevocation)], stop).NoContext();
        foreach (var member in change.Members.Where(member => member.IsNew))
        {
            host.Say($"start the host of {member.Name} at {member.Address}, unless it is running");
        }

        var format = await client.FormatAsync(stop).NoContext();
        var next = new NextEpoch(plan, source, change.Members, change.Unnamed, change.Operators);
        await handover.FinishAsync(await handover.ProposeAsync(next, format, stop).NoContext(), stop).NoContext();
        return true;
    }

    // A handover that has ended meanwhile has erased it.
    private Plan FirstPlan() =>
        Sessions.Chain.Links.Count == 0 && Chain.Load(Sessions.Directory.Location)?.Links.Count is not > 0
            ? ServiceDirectory.Read(Sessions.Directory.Location).Plan
            : throw ReconfigurationException.Overtaken();
}
