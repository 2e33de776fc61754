using Mommie.Api;
using Mommie.Cluster;
using Mommie.Nodes.Tests.Chunks;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Hosting.Chunks.Storage;
using Mommie.Runtime.Hosting.Nodes;
using Mommie.Runtime.Modules.Logs;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Nodes;
using Xunit;

namespace Mommie.Nodes.Tests.Durability;

/// <summary>Nodes in virtual time whose logs outlive them, so that another version of the code can continue from them.</summary>
internal sealed class StoredCluster : IDisposable
{
    private readonly string root = Directory.CreateTempSubdirectory("mommie-stored-").FullName;
    private readonly HashSet<string> started = [];

    internal StoredCluster(string program, string deployment, NodeProgram code)
        : this(Prepare(program, deployment), code) { }

    internal StoredCluster(Plan plan, NodeProgram code, HostLimits? limits = null)
    {
        // Flushes are synchronous, and so is what follows them.
        SynchronizationContext.SetSynchronizationContext(null);
        (Plan, Peers) = (plan, new(plan, code, limits));
    }

    internal Plan Plan { get; }

    internal VirtualPeers Peers { get; }

    /// <summary>Starts a node from its log. If it was running, that is a crash.</summary>
    internal Node Start(string name, object? application = null)
    {
        var isFirst = started.Add(name);
        if (!isFirst)
        {
            Peers[name].Stop();
            Peers[name].Setup.Log!.Dispose();
        }

        var directory = new LogDirectory(Path.Combine(root, name));
        if (!StatementLog.Open(directory, new("p", "d", "e", name), isFirst, out var log, out var error, Now, Now))
            throw new LogException(error);
        var packs = Plan.Chunking is null ? null : new InlinePacks(new(Path.Combine(root, name + "-chunks")));
        Peers.Start(name, application, log, packs: packs);
        Peers.Run(100);
        return Peers[name];
    }

    /// <summary>Stops a node in order, which replaces its log with a snapshot.</summary>
    internal void Stop(string name) => Assert.True(Peers[name].StopAsync().GetAwaiter().GetResult());

    internal void Call(string name, string call)
    {
        Peers.Call(name, call);
        Peers.Run(1000);
    }

    internal string Value(string name, string variable) =>
        Peers[name].Core.Variables().Single(v => v.Name == variable).Value;

    public void Dispose()
    {
        Peers.Dispose();
        Directory.Delete(root, recursive: true);
    }

    private static Plan Prepare(string program, string deployment)
    {
        var prepared = Preparation.Prepare(
            new("test.mommie", program),
            new("test.deploy", deployment),
            new() { FirstAddress = null, Plan = new() },
            new Progress<Progress>(),
            TestContext.Current.CancellationToken
        );
        Assert.True(prepared.Plan is not null, string.Join("\n", prepared.Diagnostics.Select(d => d.Message)));
        return prepared.Plan;
    }

    private static Task Now(Action action)
    {
        action();
        return Task.CompletedTask;
    }

    // A flush on another thread would end at no particular virtual time.
    private sealed class InlinePacks(PackDirectory files) : IPackDirectory
    {
        public string Name => files.Name;

        public IEnumerable<long> List() => files.List();

        public ILogStorage Open(long number) => files.Open(number);

        public void Delete(long number) => files.Delete(number);

        public Task Run(Action work) => Now(work);

        public void Dispose() => files.Dispose();
    }
}
