using System.Buffers.Binary;
using Microsoft.Extensions.Logging;
using Mommie.Runtime.Hosting.Chunks;
using Mommie.Runtime.Hosting.Connections;
using Mommie.Runtime.Hosting.Connections.Sharing;
using Mommie.Runtime.Hosting.Delivery;
using Mommie.Runtime.Hosting.Delivery.Stages;
using Mommie.Runtime.Hosting.Durability;
using Mommie.Runtime.Hosting.Loops;
using Mommie.Runtime.Hosting.Observing;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Modules.Platform;
using Mommie.Runtime.Modules.Tokens;
using Mommie.Runtime.Nodes;

namespace Mommie.Runtime.Hosting.Nodes;

// Starting and stopping.
internal sealed partial class Node
{
    private static readonly TimeSpan DrainTime = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan LastSnapshotTime = TimeSpan.FromSeconds(20);

    private readonly TaskCompletionSource ended = new(Tasks.Asynchronous);
    private bool isWithdrawn;

    // Work that came before the start; null afterwards. It would see a state that lacks what the log holds, and its entries
    // would be logged out of order, or before the log is open for writing. For the same reason there is no turn until then.
    private List<Action>? early = [];

    /// <summary>Ends when the node has ended; fails where it had to stop.</summary>
    public Task Ended => ended.Task;

    /// <summary>Told that the node has ended, with the cause where it had to stop.</summary>
    public Action<Exception?>? Stopped { get; set; }

    /// <summary>Starts the node and its connections.</summary>
    /// <param name="cancellation">Ends recovery early.</param>
    public void Start(CancellationToken cancellation = default)
    {
        durable?.Cancellation = cancellation;
        if (setup.Plan.Verdict != "proved")
        {
            HostLog.Unproved(setup.Logger, setup.Plan.Deployment, setup.Plan.Verdict, Me);
        }

        if (TrustTable.HasOutdatedProof(setup.Plan))
        {
            ConnectionLog.OutdatedProof(setup.Logger, setup.Plan.Deployment, Me);
        }

        if (setup.Directory is { } directory)
        {
            var secret = directory.Watermarks.ReadOrCreateKey();
            Guard.Arm(secret, hasLog: durable is not null);
            setup.Notary.Attestations?.TicketKey = new(secret);
        }

        network.Open();
        try
        {
            if (setup.Directory?.Begin(remembers: durable is not null) is { } reason)
            {
                throw new SettingException(reason);
            }

            core.Start(loop.Now);
            (var waiting, early) = (early, null);
            waiting?.ForEach(work => work());
        }
        catch
        {
            // A node that was refused, or recovered only in part, must not talk until its owner disposes of it.
            network.Close();
            throw;
        }

        NoteConnected();
        if (durable is not null)
        {
            CountLog(durable);
            loop.After(setup.Limits.GiveUpTime, durable.GoOn);
        }

        loop.Ready(this);
        Beat();
        HostLog.Started(setup.Logger, Me, setup.Plan.Program, setup.Plan.Deployment);
    }

    /// <summary>Runs something once the node has started, and then gives it a turn. It is dropped if the node has ended.</summary>
    public void Run(Action work)
    {
        if (ended.Task.IsCompleted)
        {
            return;
        }

        if (early is not null)
        {
            early.Add(work);
            return;
        }

        work();
        loop.Ready(this);
    }

    /// <summary>Ends the node.</summary>
    public void Stop(Exception? cause = null)
    {
        if (ended.Task.IsCompleted)
        {
            return;
        }

        network.Close();
        courier.Close();
        durable?.Close();
        Counters.Dispose();
        if (cause is null)
        {
            ended.SetResult();
        }
        else
        {
            HostLog.Stopped(setup.Logger, Me, cause.Message, cause);
            ended.SetException(cause);
        }

        connected.TrySetCanceled();
        Stopped?.Invoke(cause);
    }

    /// <summary>Stops a node between two turns. Its state is consistent, so <see cref="StopAsync"/> still saves it.</summary>
    public void Withdraw(Exception cause)
    {
        isWithdrawn = !ended.Task.IsCompleted;
        Stop(cause);
    }

    /// <summary>Ends the node in order: the rest of its log is flushed, and then replaced by a snapshot.</summary>
    /// <returns>Whether it was still running.</returns>
    public async Task<bool> StopAsync()
    {
        if (ended.Task.IsCompleted && !isWithdrawn)
        {
            return false;
        }

        isWithdrawn = false;
        Stop();
        try
        {
            await (durable?.DrainAsync() ?? Task.CompletedTask).Within(DrainTime);
        }
        catch (Exception e)
        {
            // The log is then as after a crash.
            ServiceLog.NotDrained(setup.Logger, Me, e.Message);
            return true;
        }

        try
        {
            await (durable?.CompactAsync() ?? Task.CompletedTask).Within(LastSnapshotTime);
        }
        catch (Exception e)
        {
            SnapshotLog.NotWrittenAtStop(setup.Logger, Me, e.Message);
        }

        return true;
    }

    /// <summary>Lets go of keys and certificates; called when the loop has ended.</summary>
    public void Release()
    {
        setup.Socket?.Dispose();
        chunks?.Dispose();
        setup.Release();
    }
}
