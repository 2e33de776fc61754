using System.Diagnostics;
using Mommie.Cluster.Measuring;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Hosting.Connections.Security;
using Mommie.Runtime.Modules.Keys;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Nodes;

namespace Mommie.Cluster.Processes;

/// <summary>All nodes of a deployment, in processes of this machine.</summary>
internal sealed class LocalCluster : IAsyncDisposable
{
    private static readonly TimeSpan StartTime = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan LookTime = TimeSpan.FromMilliseconds(250);

    private static readonly string NotConnected = $"not connected to all peers within {StartTime.TotalSeconds:0} s";

    private readonly Lock restarting = new();
    private readonly StartOrder start;
    private readonly Namespaces? namespaces;
    private volatile IReadOnlyList<Child> children = [];

    private LocalCluster(StartOrder start, Namespaces? namespaces) =>
        (this.start, this.namespaces) = (start, namespaces);

    /// <summary>The processes.</summary>
    internal IReadOnlyList<Child> Children => children;

    /// <summary>The process of all clients; null where every principal has its own.</summary>
    internal Child? Clients { get; private set; }

    /// <summary>Makes keys and starts a process for each principal that serves, and one for all clients.</summary>
    /// <param name="plan">The deployment; it gets addresses of this machine.</param>
    /// <param name="casting">Whose nodes share a process.</param>
    /// <param name="start">What the processes start with; keys and principals are filled in.</param>
    /// <param name="heard">Takes every OUTPUT, from the first step of each node on; null if nobody does.</param>
    /// <param name="links">How the links are between network namespaces; null where none are made.</param>
    /// <param name="nodeHost">The executable assembly that node processes run.</param>
    /// <param name="scratch">Where the keys go.</param>
    /// <param name="cancel">Ends the waiting for connections.</param>
    /// <exception cref="SettingException">A node does not start.</exception>
    internal static async Task<LocalCluster> StartAsync(
        Plan plan,
        Casting casting,
        StartOrder start,
        Action<OutputMessage>? heard,
        LinkQuality? links,
        string nodeHost,
        string scratch,
        CancellationToken cancel
    )
    {
        List<IReadOnlyList<string>> groups =
        [
            .. plan.Principals.Where(p => !casting.IsClient(p)).Select(p => (string[])[p.Name]),
        ];
        if (casting.Clients is not null)
            groups.Add([.. plan.Principals.Where(casting.IsClient).Select(p => p.Name)]);

        var keys = Path.Combine(scratch, "keys");
        var namespaces = links is null ? null : new Namespaces(groups, links);
        var cluster = new LocalCluster(start with { Keys = keys }, namespaces);
        try
        {
            var placed = namespaces?.Assign(plan, p => casting.Serves(plan, p))
                ?? Ports.Assign(plan, p => casting.Serves(plan, p));
            if ((KeyDirectories.Create(placed, keys) ?? HandshakeKeys.FindMissing(placed)) is { } refusal)
                throw new SettingException(refusal);
            foreach (var names in groups)
                cluster.children =
                [
                    .. cluster.children,
                    new Child(names, namespaces?.Enter(names[0]) ?? [], nodeHost, cancel) { Output = heard },
                ];
            cluster.Clients = casting.Clients is null ? null : cluster.children[^1];
            await cluster.ConnectAsync(cancel);
            return cluster;
        }
        catch
        {
            await cluster.DisposeAsync();
            throw;
        }
    }

    /// <summary>The process in which a principal's node runs.</summary>
    internal Child? ProcessOf(string principal) => children.FirstOrDefault(c => c.Principals.Contains(principal));

    /// <summary>All processes in which a principal's node has run, the first one first.</summary>
    internal IReadOnlyList<Child> ProcessesOf(string principal)
    {
        var processes = new List<Child>();
        for (var child = ProcessOf(principal); child is not null; child = child.Earlier)
            processes.Insert(0, child);
        return processes;
    }

    /// <summary>
    /// Starts the process of a principal again, on the directory that it had: it goes on from its log. One that runs is ended before,
    /// as a failure would.
    /// </summary>
    /// <param name="principal">The principal, which serves.</param>
    /// <param name="at">The time since the load began.</param>
    /// <returns>When its node is connected with everybody, or does not start.</returns>
    internal async Task RestartAsync(string principal, TimeSpan at)
    {
        var before = ProcessOf(principal)!;
        if (before.IsLive)
            before.Kill(at);
        var again = await before.AgainAsync();
        again.Output = before.Output;
        lock (restarting)
            children = [.. children.Select(c => c == before ? again : c)];
        var clock = Stopwatch.StartNew();
        try
        {
            if ((await StartAsync(again).WaitAsync(StartTime)).Error is { } reason)
                again.Fail(reason);
            else
                again.BackAfter = clock.Elapsed;
        }
        catch (TimeoutException)
        {
            again.Fail(NotConnected);
        }
    }

    /// <summary>How all nodes are that run.</summary>
    internal async Task<IReadOnlyList<NodeState>> StatesAsync(bool withTrails = false)
    {
        var answers = await Task.WhenAll(
            children
                .Where(c => c is { IsLive: true, IsPaused: false })
                .Select(c => c.AskAsync(new StatusOrder(withTrails)))
        );
        return [.. answers.SelectMany(a => a.Nodes ?? [])];
    }

    /// <summary>The footprints of the processes that run.</summary>
    internal async Task<IReadOnlyList<Footprint>> FootprintsAsync()
    {
        var all = await Task.WhenAll(children.Where(c => c is { IsLive: true, IsPaused: false }).Select(AskAsync));
        return [.. all.OfType<Footprint>()];

        static async Task<Footprint?> AskAsync(Child child) =>
            (await child.AskAsync(new FootprintOrder())).Footprint is { } footprint
                ? footprint with
                {
                    RecoverySeconds = child.Earlier is null ? null : footprint.RecoverySeconds,
                    RestartSeconds = child.BackAfter?.TotalSeconds,
                }
                : null;
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        var all = children.SelectMany(c => ProcessesOf(c.Principals[0]));
        await Task.WhenAll(all.Select(c => c.DisposeAsync().AsTask()));
        namespaces?.Dispose();
    }

    private async Task<Answer> StartAsync(Child child)
    {
        // Clients share a process that is never ended: they need no logs.
        var mode = child == Clients ? LogMode.None : start.LogMode;
        var started = await child.AskAsync(start with { Principals = child.Principals, LogMode = mode });
        if (started.Error is not null)
            return started;

        // Where another process was killed, it would wait for ever.
        var connected = child.AskAsync(new ConnectOrder());
        while (await Task.WhenAny(connected, Task.Delay(LookTime)) != connected)
        {
            if (children.Any(c => c.KilledAt is not null))
                return started;
        }

        return await connected;
    }

    // A process answers when its nodes are connected with everybody, so all have to be started before one is waited for.
    private async Task ConnectAsync(CancellationToken cancel)
    {
        var starting = children
            .Select(async child =>
            {
                if ((await StartAsync(child)).Error is { } reason)
                    throw new SettingException($"{string.Join(", ", child.Principals)}: {reason}");
            })
            .ToList();
        var late = Task.Delay(StartTime, CancellationToken.None);
        // One that fails keeps the others from being connected.
        while (starting.Count > 0)
        {
            var first = await Task.WhenAny([.. starting, late]).WaitAsync(cancel);
            if (first == late)
                throw new SettingException("the nodes were " + NotConnected);
            starting.Remove(first);
            await first;
        }
    }
}
