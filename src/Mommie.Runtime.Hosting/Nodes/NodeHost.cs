using Mommie.Runtime.Hosting.Loops;
using Mommie.Runtime.Hosting.Monitoring;
using Mommie.Runtime.Hosting.Nodes;
using Mommie.Runtime.Modules.Platform;
using Mommie.Runtime.Nodes;

namespace Mommie.Runtime.Hosting;

/// <summary>
/// Runs one node: an event loop calls its core, and connections carry its statements. A node that has to stop, because an
/// ASSERT failed or its application threw, says so in <see cref="Completion"/> and in the log.
/// </summary>
public sealed class NodeHost : IAsyncDisposable
{
    private readonly EventLoop loop;
    private readonly Node node;
    private readonly NodeMonitor monitor;
    private readonly CallSlots slots;
    private readonly CancellationTokenSource disposing = new();
    private readonly EarlyOutputs outputs;
    private Task? disposed;

    /// <summary>Makes the node; it does nothing yet.</summary>
    /// <param name="setup">What it is made of.</param>
    /// <exception cref="SettingException">Program and deployment do not fit together, or may not run.</exception>
    public NodeHost(NodeSetup setup)
    {
        if (setup.Objection() is { } reason)
        {
            throw new SettingException(reason);
        }

        loop = new(setup.Time, "mommie " + setup.Self);
        slots = new(setup.Limits.WaitingCalls);
        try
        {
            node = new(setup, loop) { Slots = slots, Stopped = _ => slots.WakeCallers() };
            outputs = new(node, loop);
            loop.Faulted = node.Stop;
            monitor = new(loop, [node]);
        }
        catch
        {
            loop.Dispose();
            throw;
        }
    }

    /// <summary>Notifications of the application, on the thread of the event loop: a handler must return soon.</summary>
    /// <remarks>The first handler also gets the OUTPUTs that were emitted before it was added. While over 10,000 await it, calls wait.</remarks>
    public event Action<NodeCall>? Output
    {
        add => outputs.Subscribe(value);
        remove => outputs.Unsubscribe(value);
    }

    /// <summary>The node.</summary>
    public Principal Self => node.Me;

    /// <summary>Ends when the node has ended; fails with the reason where it had to stop.</summary>
    public Task Completion => node.Ended;

    /// <summary>Ends when the node has been connected with everybody who has an address.</summary>
    public Task Connected => node.FirstConnected;

    /// <summary>Starts the node: it listens, connects, and runs INIT.</summary>
    /// <returns>When it listens.</returns>
    public Task StartAsync() =>
        loop.InvokeAsync(() =>
        {
            monitor.Start(disposing.Token);
            return true;
        });

    /// <summary>Reads a call as the language writes it: <c>submit(a)</c> or <c>submit a</c>.</summary>
    /// <param name="text">The text.</param>
    /// <param name="error">What is wrong with it.</param>
    /// <returns>The call; null where the text is none.</returns>
    public NodeCall? Parse(string text, out string? error) => node.Parse(text, out error);

    /// <summary>A call for a load: its arguments differ with the number as far as their types allow.</summary>
    /// <param name="input">The INPUT.</param>
    /// <param name="number">Any number.</param>
    /// <returns>The call.</returns>
    public NodeCall Example(string input, long number) => node.Example(input, number);

    /// <summary>Takes back the first call of an INPUT that no transition has taken.</summary>
    /// <param name="input">The INPUT.</param>
    /// <returns>Whether one waited.</returns>
    public Task<bool> DropAsync(string input) => loop.InvokeAsync(() => node.Drop(input));

    /// <summary>Calls an INPUT. It waits while the node has many calls of that INPUT waiting, or its verifiers are far behind.</summary>
    /// <param name="call">The call.</param>
    /// <param name="cancellation">Ends the waiting.</param>
    /// <returns>When the node has the call.</returns>
    /// <exception cref="CallRefusedException">The call cannot be serialised, or is too large.</exception>
    /// <exception cref="NodeStoppedException">The node has ended.</exception>
    public Task CallAsync(NodeCall call, CancellationToken cancellation = default) =>
        SynchronizationContext.Current == loop
            ? SubmitAsync(call, cancellation)
            : loop.RunAsync(() => SubmitAsync(call, cancellation));

    /// <summary>How the node is now.</summary>
    /// <returns>What its loop says between two turns.</returns>
    public Task<NodeStatus> StatusAsync() => loop.InvokeAsync(node.Status);

    /// <summary>The Raft leader or PBFT primary that a replica of Mommie.Replication follows.</summary>
    /// <returns>Its name; null during an election, and for other nodes.</returns>
    public Task<string?> LeaderAsync() => loop.InvokeAsync(() => node.Setup.Extension?.Leader);

    /// <summary>Ends the node and its connections.</summary>
    /// <returns>When its thread has ended.</returns>
    public ValueTask DisposeAsync() => new(disposed ??= StopAsync());

    /// <summary>Before the start: OUTPUTs are repeated after a restart until <see cref="Confirm"/> has counted them.</summary>
    internal void AwaitConfirmation() => outputs.LeaveConfirmationToOwner();

    /// <summary>Stops the node as a crash would, for an owner that is about to delete its directory.</summary>
    internal void SkipFinalSnapshot() => loop.Post(_ => node.Stop(), null);

    /// <inheritdoc cref="Node.Run"/>
    internal void Post(Action work) => loop.Post(_ => node.Run(work), null);

    /// <inheritdoc cref="Node.Confirm"/>
    internal void Confirm(int count) => loop.Post(_ => node.Confirm(count), null);

    /// <summary>The part of <see cref="StatusAsync"/> whose cost does not grow with the node's state.</summary>
    internal Task<(IReadOnlyList<NodeCall> WaitingCalls, bool IsSending)> BacklogAsync() =>
        loop.InvokeAsync(() => (node.WaitingCalls, node.IsSending));

    private async Task<bool> SubmitAsync(NodeCall call, CancellationToken cancellation)
    {
        ThrowIfEnded();
        var admitted = node.Admit(call);
        await slots.TakeAsync(call.Port, cancellation);
        ThrowIfEnded();
        node.Call(admitted, expectsAnswer: true);
        return true;
    }

    private void ThrowIfEnded()
    {
        if (node.Ended.IsCompleted)
        {
            slots.WakeCallers();
            var cause = node.Ended.Exception?.InnerException;
            throw new NodeStoppedException(cause?.Message ?? $"{Self} has stopped", cause);
        }
    }

    private async Task StopAsync()
    {
        disposing.Cancel();
        await loop.RunAsync(node.StopAsync).NoContext();
        loop.Stop();
        await loop.Ended.NoThrow();
        monitor.Dispose();
        node.Release();
    }
}
