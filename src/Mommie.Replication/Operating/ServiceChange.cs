using Mommie.Replication.Clients;
using Mommie.Replication.Directories;
using Mommie.Replication.Epochs;
using Mommie.Replication.Network;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Modules.Platform;

namespace Mommie.Replication.Operating;

/// <summary>The options of <c>mommie reconfigure</c> that concern members and credentials.</summary>
internal sealed record ChangeRequest
{
    public IReadOnlyList<string> Add { get; init; } = [];

    public IReadOnlyList<string> Replace { get; init; } = [];

    public IReadOnlyList<string> Remove { get; init; } = [];

    public bool RotatesCredentials { get; init; }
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
    private static readonly TimeSpan EnrolmentTime = TimeSpan.FromSeconds(12);
    private static readonly TimeSpan EnrolmentPoll = TimeSpan.FromMilliseconds(500);

    private readonly Reconfiguration handover = new(client.Connection, host.Wait);

    private SessionClient Sessions =>
        client.Connection.Sessions
        ?? throw new ChangeRefusedException(
            "MOM8001",
            root,
            "the service has a format before 3, which cannot be reconfigured",
            "Upgrade every replica, then run `mommie upgrade --service-format 3`."
        );

    /// <summary>Abandons a handover that has not been sealed.</summary>
    public async Task CancelAsync(CancellationToken stop)
    {
        await client.PingAsync(stop).NoContext();
        var sessions = Sessions;
        await handover.AbandonAsync(stop).NoContext();
        host.Say($"no handover is in progress: {Describe(sessions.Chain.Head)}");
    }

    /// <summary>Makes the change, unless the proof fails. Afterwards the client is closed.</summary>
    /// <exception cref="ChangeRefusedException">The request is wrong.</exception>
    /// <exception cref="ReconfigurationException">The service goes on in its epoch.</exception>
    public async Task RunAsync(ChangeRequest request, CancellationToken stop)
    {
        await client.PingAsync(stop).NoContext();
        var sessions = Sessions;
        var change = await PlanAsync(request, stop).NoContext();
        var blueprint = await handover.BlueprintAsync(stop).NoContext();
        var current = blueprint is null
            ? ServiceDirectory.Read(sessions.Directory.Location).Plan
            : Blueprint.PlanOf(blueprint.Plan);
        if (host.Prove(current, blueprint?.Source, change.Members) is not var (plan, source))
        {
            return;
        }

        var callers = change.Prepare();
        foreach (var member in change.Members.Where(member => member.ServerName == FrontDoor.Standby))
        {
            host.Say($"start the host of {member.Name} at {member.Address}, unless it is running");
        }

        var proposed = await handover.ProposeAsync(new(plan, source, change.Members, callers), stop).NoContext();
        await handover.FinishAsync(proposed, stop).NoContext();
        await client.DisposeAsync().NoContext();
        change.Complete(sessions.Chain);
        host.Say(Describe(sessions.Chain.Head));
        change.Notes.ForEach(host.Say);
    }

    private static string Describe(Epoch epoch) =>
        $"epoch {epoch.Number} runs {epoch.Configuration.Program} on {string.Join(", ", epoch.Members.Select(member => member.Name))}";

    private async Task<MembershipChange> PlanAsync(ChangeRequest request, CancellationToken stop)
    {
        var (callers, unenrolled) = await CallersAsync(stop).NoContext();
        var change = new MembershipChange(root, Sessions.Chain, handover.Members(), callers);
        request.Remove.ToList().ForEach(change.Remove);
        request.Replace.ToList().ForEach(word => change.Add(word, replaces: true));
        request.Add.ToList().ForEach(word => change.Add(word, replaces: false));
        if (request.RotatesCredentials)
        {
            change.RotateCredentials();
        }

        if (unenrolled.Count > 0)
        {
            change.Notes.Add(
                $"{string.Join(", ", unenrolled)} did not run since the upgrade; to call again, each needs `mommie card` and --add"
            );
        }

        return change;
    }

    // The running clients of a service that has just been upgraded enrol within seconds.
    private async Task<(IReadOnlyList<Caller> Callers, List<string> Unenrolled)> CallersAsync(CancellationToken stop)
    {
        for (var start = Clock.Timestamp; ; await Clock.DelayAsync(EnrolmentPoll, stop).NoContext())
        {
            var callers = (await handover.DescribeAsync(stop).NoContext()).Callers;
            var clients = Sessions.UsesLanes
                ? ServiceDirectory.Read(Sessions.Directory.Location).AllClients.SkipLast(1)
                : [];
            var unenrolled = clients.Except(callers.Select(caller => caller.Name)).ToList();
            if (unenrolled.Count == 0 || Clock.Since(start) > EnrolmentTime)
            {
                return (callers, unenrolled);
            }
        }
    }
}
