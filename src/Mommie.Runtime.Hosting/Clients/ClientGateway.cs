using Microsoft.Extensions.Logging;
using Mommie.Runtime.Hosting.Connections.Sharing;
using Mommie.Runtime.Hosting.Loops;
using Mommie.Runtime.Hosting.Monitoring;
using Mommie.Runtime.Hosting.Nodes;
using Mommie.Runtime.Hosting.Observing;
using Mommie.Runtime.Modules.Platform;
using Mommie.Runtime.Nodes;

namespace Mommie.Runtime.Hosting;

/// <summary>
/// Many clients in one process, on one event loop. Each is a node of its own with its own keys, and proves to everybody who it is; what they
/// say travels together. Each has one call open at a time: the first OUTPUT after a transition took it is the answer. A call stays
/// open when its caller gives up, and across a restart, so that no later call gets its answer.
/// </summary>
public sealed class ClientGateway : IAsyncDisposable
{
    private readonly EventLoop loop;
    private readonly NodeMonitor monitor;
    private readonly Dictionary<Principal, Client> clients = [];
    private readonly Queue<OpenCall> forAnybody = new();
    private readonly Queue<Client> free = new();
    private readonly CancellationTokenSource disposing = new();
    private Task? disposed;
    private bool isStarted;

    /// <summary>Makes the clients; they do nothing yet.</summary>
    /// <param name="setups">What each of them is made of; the clock of the first one is that of all.</param>
    /// <exception cref="SettingException">Program and deployment do not fit together, or may not run.</exception>
    public ClientGateway(IReadOnlyList<NodeSetup> setups)
    {
        if (setups.Count == 0)
        {
            throw new SettingException("A gateway needs at least one client.");
        }

        if (setups.Select(s => s.Objection()).FirstOrDefault(o => o is not null) is { } reason)
        {
            throw new SettingException(reason);
        }

        loop = new(setups[0].Time, "mommie clients");
        var trunks = new Trunks(loop, setups[0].Limits, setups[0].Time);
        try
        {
            foreach (var (index, setup) in setups.Index())
            {
                var share = setup with { Limits = setup.Limits.ShareOf(index, setups.Count) };
                var client = new Client(new(share, loop, trunks), this, setup.Logger);
                clients.Add(setup.Self, client);
                free.Enqueue(client);
            }
        }
        catch
        {
            loop.Dispose();
            throw;
        }

        loop.Faulted = e => Each(client => client.Node.Stop(e));
        monitor = new(loop, [.. clients.Values.Select(client => client.Node)]);
    }

    /// <summary>Every OUTPUT at any client, on the thread of the event loop: a handler must return soon.</summary>
    public event Action<Principal, NodeCall>? Output;

    /// <summary>The clients.</summary>
    public IReadOnlyCollection<Principal> Clients => clients.Keys;

    /// <summary>Ends when all clients have ended; fails where one had to stop.</summary>
    public Task Completion => Task.WhenAll(clients.Values.Select(c => c.Node.Ended));

    /// <summary>Ends when each client has been connected with everybody who has an address.</summary>
    public Task Connected => Task.WhenAll(clients.Values.Select(c => c.Node.FirstConnected));

    /// <summary>Starts the clients.</summary>
    /// <returns>When all have begun to connect.</returns>
    public Task StartAsync() =>
        loop.InvokeAsync(() =>
        {
            monitor.Start(disposing.Token);
            isStarted = true;
            Each(Next);
            return true;
        });

    /// <summary>Reads a call at a client as the language writes it: <c>submit(a)</c> or <c>submit a</c>.</summary>
    /// <param name="client">The client.</param>
    /// <param name="text">The text.</param>
    /// <param name="error">What is wrong with it.</param>
    /// <returns>The call; null where the text is none.</returns>
    public NodeCall? Parse(Principal client, string text, out string? error) =>
        clients[client].Node.Parse(text, out error);

    /// <summary>A call for a load at a client: its arguments differ with the number as far as their types allow.</summary>
    /// <param name="client">The client.</param>
    /// <param name="input">The INPUT.</param>
    /// <param name="number">Any number.</param>
    /// <returns>The call.</returns>
    public NodeCall Example(Principal client, string input, long number) => clients[client].Node.Example(input, number);

    /// <summary>Calls an INPUT at a client, after the calls made there before.</summary>
    /// <param name="client">The client.</param>
    /// <param name="call">The call.</param>
    /// <param name="cancellation">
    /// Ends the waiting. What the program has taken already it goes on with: the client is free when that is answered.
    /// </param>
    /// <returns>The next OUTPUT at the client.</returns>
    /// <exception cref="NodeStoppedException">The client had to stop.</exception>
    /// <exception cref="CallRefusedException">The call cannot be serialised, or is too large.</exception>
    public Task<NodeCall> CallAsync(Principal client, NodeCall call, CancellationToken cancellation = default) =>
        SubmitAsync(clients[client], call, cancellation);

    /// <summary>Calls an INPUT at the first client that is free.</summary>
    /// <param name="call">The call.</param>
    /// <param name="cancellation">Ends the waiting, as for a call at one client.</param>
    /// <returns>The next OUTPUT at that client.</returns>
    /// <exception cref="NodeStoppedException">The client had to stop.</exception>
    /// <exception cref="CallRefusedException">The call cannot be serialised, or is too large.</exception>
    public Task<NodeCall> CallAsync(NodeCall call, CancellationToken cancellation = default) =>
        SubmitAsync(null, call, cancellation);

    /// <summary>Calls an INPUT at a client and expects no answer. A refusal is logged.</summary>
    /// <param name="client">The client.</param>
    /// <param name="call">The call.</param>
    public void Post(Principal client, NodeCall call)
    {
        var node = clients[client].Node;
        loop.Post(_ => node.Call(call), null);
    }

    /// <summary>Calls an INPUT as the language writes it, <c>submit(a)</c> or <c>submit a</c>, and expects no answer.</summary>
    /// <param name="client">The client.</param>
    /// <param name="text">The call.</param>
    /// <returns>Null when the client has the call, or what is wrong with the text.</returns>
    public Task<string?> PostAsync(Principal client, string text) =>
        loop.InvokeAsync(() =>
            Parse(client, text, out var error) is { } call ? clients[client].Node.Call(call) : error
        );

    /// <summary>Takes back the first call of an INPUT that waits at a client.</summary>
    /// <param name="client">The client.</param>
    /// <param name="input">The INPUT.</param>
    /// <returns>Whether one waited.</returns>
    public Task<bool> DropAsync(Principal client, string input) => loop.InvokeAsync(() => Drop(clients[client], input));

    /// <summary>
    /// Frees a client whose open calls the program will never answer, and cancels them. If an answer comes after all, the next
    /// call takes it for its own.
    /// </summary>
    /// <param name="client">The client.</param>
    /// <returns>Whether a call was open.</returns>
    public Task<bool> AbandonAsync(Principal client) => loop.InvokeAsync(() => Abandon(clients[client]));

    /// <summary>
    /// Runs a function on the event loop of the clients, with all that it awaits: calls made there change threads neither
    /// on their way in nor with their answer. It must never block.
    /// </summary>
    /// <param name="work">The function.</param>
    /// <returns>When it has come to its end.</returns>
    public Task RunAsync(Func<Task> work) =>
        loop.RunAsync(async () =>
        {
            await work();
            return true;
        });

    /// <summary>How a client is now.</summary>
    /// <param name="client">The client.</param>
    /// <returns>What its loop says between two turns.</returns>
    public Task<NodeStatus> StatusAsync(Principal client) => loop.InvokeAsync(clients[client].Node.Status);

    /// <summary>Ends the clients; open calls are cancelled.</summary>
    /// <returns>When their thread has ended.</returns>
    public ValueTask DisposeAsync() => new(disposed ??= StopAsync());

    /// <summary>The latest states of a node's stand-in application; null if it has none.</summary>
    internal Task<ulong[]?> TrailAsync(Principal node) =>
        loop.InvokeAsync(() =>
            clients[node].Node.Core is NodeCore { DeclaredState.Application.Application: StandIn standIn }
                ? standIn.Trail.States.ToArray()
                : null
        );

    private async Task StopAsync()
    {
        disposing.Cancel();
        await loop.RunAsync(() => Task.WhenAll(clients.Values.Select(c => c.Node.StopAsync()))).NoContext();
        loop.Stop();
        await loop.Ended.NoThrow();
        monitor.Dispose();
        Each(client => client.Node.Release());
    }

    private void Each(Action<Client> action)
    {
        foreach (var client in clients.Values)
        {
            action(client);
        }
    }

    private Task<NodeCall> SubmitAsync(Client? client, NodeCall call, CancellationToken cancellation)
    {
        ArgumentNullException.ThrowIfNull(call);
        // Calls are told apart by reference, and a caller may use one object for several.
        var open = new OpenCall(call with { });
        if (SynchronizationContext.Current == loop)
        {
            Submit(client, open);
        }
        else
        {
            loop.Post(_ => Submit(client, open), null);
        }

        return cancellation.CanBeCanceled ? CancellableAsync(open, cancellation) : open.Answer.Task;
    }

    private async Task<NodeCall> CancellableAsync(OpenCall open, CancellationToken cancellation)
    {
        await using var registration = cancellation.Register(() => loop.Post(_ => Cancel(open, cancellation), null));
        return await open.Answer.Task;
    }

    private void Submit(Client? client, OpenCall open)
    {
        var running = client ?? clients.Values.FirstOrDefault(c => !c.HasEnded);
        if (running is null || running.HasEnded)
        {
            open.Answer.TrySetException(
                new NodeStoppedException(client is null ? "all clients have stopped" : $"{client.Node.Me} has stopped")
            );
            return;
        }

        try
        {
            open.Bytes = running.Node.Admit(open.Call).Bytes;
        }
        catch (CallRefusedException e)
        {
            open.Answer.TrySetException(e);
            return;
        }

        if (client is not null)
        {
            client.Waiting.Enqueue(open);
            Next(client);
            return;
        }

        forAnybody.Enqueue(open);
        while (isStarted && forAnybody.Count > 0 && free.TryDequeue(out var other))
        {
            other.IsListed = false;
            Next(other);
        }
    }

    // Gives a client that has no call open the next one.
    private void Next(Client client)
    {
        while (isStarted && client.Open.Count == 0 && !client.HasEnded)
        {
            if (!client.Waiting.TryDequeue(out var open) && !forAnybody.TryDequeue(out open))
            {
                if (!client.IsListed)
                {
                    client.IsListed = true;
                    free.Enqueue(client);
                }

                return;
            }

            if (!open.Answer.Task.IsCompleted)
            {
                client.Begin(open);
                client.Node.Call(new(open.Call, open.Bytes), expectsAnswer: true);
            }
        }
    }

    private void Cancel(OpenCall open, CancellationToken cancellation)
    {
        if (
            open.Answer.TrySetCanceled(cancellation)
            && open.At is { } client
            && client.FirstWaiting(open.Call.Port) == open
        )
        {
            Drop(client, open.Call.Port);
        }
    }

    private bool Drop(Client client, string input)
    {
        var open = client.FirstWaiting(input);
        var dropped = client.Node.Drop(input);
        if (dropped && open is not null)
        {
            client.Open.Remove(open);
            open.Answer.TrySetCanceled();
            Next(client);
        }

        return dropped;
    }

    private bool Abandon(Client client)
    {
        if (client.Open.Count == 0)
        {
            return false;
        }

        client.Open.ForEach(open => open.Answer.TrySetCanceled());
        client.Open.Clear();
        client.Node.Abandon();
        Next(client);
        return true;
    }

    private void Take(Client client, NodeCall output)
    {
        Output?.Invoke(client.Node.Me, output);
        if (client.AnsweredByNextOutput() is { } open)
        {
            client.Open.Remove(open);
            open.Answer.TrySetResult(output);
            Next(client);
        }
    }

    private void Stopped(Client client, Exception? cause)
    {
        var own = client.Waiting.Concat(client.Open);
        foreach (var open in clients.Values.All(c => c.HasEnded) ? own.Concat(forAnybody) : own)
        {
            _ = cause is null ? open.Answer.TrySetCanceled() : open.Answer.TrySetException(cause);
        }
    }

    private sealed class OpenCall(NodeCall call)
    {
        public NodeCall Call => call;

        public ReadOnlyMemory<byte> Bytes { get; set; }

        public Client? At { get; set; }

        /// <summary>How many OUTPUTs the client had emitted before it got the call.</summary>
        public long EarlierOutputs { get; set; }

        public TaskCompletionSource<NodeCall> Answer { get; } = new(Tasks.Asynchronous);
    }

    private sealed class Client
    {
        private long outputs;

        public Client(Node node, ClientGateway gateway, ILogger logger)
        {
            Node = node;
            node.Output = output => gateway.Take(this, output);
            node.Stopped = cause => gateway.Stopped(this, cause);
            node.Unanswered = calls =>
            {
                foreach (var call in calls)
                {
                    Begin(new(call));
                }

                if (calls.Count > 0)
                {
                    ServiceLog.OpenCalls(logger, node.Me, calls.Count);
                }
            };
        }

        public Node Node { get; }

        public bool HasEnded => Node.Ended.IsCompleted;

        /// <summary>One call at most, except for those that recovery has found.</summary>
        public List<OpenCall> Open { get; } = [];

        public Queue<OpenCall> Waiting { get; } = new();

        public bool IsListed { get; set; } = true;

        public void Begin(OpenCall open)
        {
            (open.At, open.EarlierOutputs) = (this, Node.Emitted);
            Open.Add(open);
        }

        /// <summary>Counts an OUTPUT, and finds the call that it answers.</summary>
        public OpenCall? AnsweredByNextOutput()
        {
            outputs++;
            return Open.Find(o =>
                o.EarlierOutputs < outputs && !Node.WaitingCalls.Contains(o.Call, ReferenceEqualityComparer.Instance)
            );
        }

        /// <summary>The call that dropping an INPUT would take back, unless that is a posted one.</summary>
        public OpenCall? FirstWaiting(string input)
        {
            var first = Node.WaitingCalls.FirstOrDefault(c => c.Port == input);
            return Open.Find(o => ReferenceEquals(o.Call, first));
        }
    }
}
