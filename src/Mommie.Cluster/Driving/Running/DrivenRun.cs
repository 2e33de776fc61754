using Mommie.Api;

namespace Mommie.Cluster.Driving;

/// <summary>A node that has misbehaved.</summary>
/// <param name="Node">Which.</param>
/// <param name="IsAtStart">Whether that was before the first move.</param>
/// <param name="Cause">What it did.</param>
/// <param name="LastErrors">The end of its standard error.</param>
internal sealed record Mishap(string Node, bool IsAtStart, NodeException Cause, IReadOnlyList<string> LastErrors);

/// <summary>What a run has produced.</summary>
/// <param name="Schedule">The moves that were made, including one in which a node misbehaved.</param>
/// <param name="Log">The plain log of the steps that were finished.</param>
/// <param name="Events">Their number.</param>
/// <param name="Mishap">What ended the run early, if anything.</param>
/// <param name="Unrecorded">The kinds of the messages that stand for no statement.</param>
internal sealed record Recording(
    Schedule Schedule,
    byte[] Log,
    int Events,
    Mishap? Mishap,
    IReadOnlyCollection<string> Unrecorded
);

/// <summary>The implementation under test, and how its runs are set up.</summary>
/// <param name="Model">Its principals.</param>
/// <param name="Setting">The text of that MODEL, if the program lacks it.</param>
/// <param name="Translator">Reads its messages.</param>
/// <param name="KeepsOrder">Whether a message keeps its order on its link.</param>
/// <param name="Start">Starts one node.</param>
internal sealed record Subject(
    DrivenModel Model,
    string? Setting,
    Translator Translator,
    Func<Message, bool> KeepsOrder,
    Func<INodeChannel> Start
);

/// <summary>One run: fresh processes and data directories, and the moves that are made on them one at a time.</summary>
internal sealed class DrivenRun : IDisposable
{
    private const int MostStepMessages = 10_000;
    private const int MostRunBytes = 256 << 20;

    private readonly Subject subject;
    private readonly int seed;
    private readonly ScratchDirectory directory = new("drive");
    private readonly Dictionary<string, INodeChannel> channels = [];
    private readonly Dictionary<string, IReadOnlyList<string>> timers = [];
    private readonly HashSet<string> restarted = [];
    private readonly HashSet<string> unrecorded = [];
    private readonly List<Move> moves = [];
    private readonly EventLog log;
    private Mishap? mishap;
    private long bytesRead;

    private DrivenRun(Subject subject, int seed)
    {
        this.subject = subject;
        this.seed = seed;
        log = new(subject.Model.Name, subject.Setting);
        Network = new(message => subject.KeepsOrder(message) ? Carriage.Fifo : Carriage.Of(subject.Model, message));
    }

    internal Network Network { get; }

    internal IReadOnlyList<DrivenNode> Nodes => subject.Model.Nodes;

    /// <summary>How many moves have been made.</summary>
    internal int Count => moves.Count;

    /// <summary>Whether a node has misbehaved, so that no move can follow.</summary>
    internal bool HasEnded => mishap is not null;

    /// <summary>Starts the nodes, lets <paramref name="play"/> make moves, and kills them.</summary>
    internal static Recording Record(Subject subject, int seed, Action<DrivenRun> play)
    {
        using var run = new DrivenRun(subject, seed);
        // All are started before any is waited for, so that they load side by side.
        foreach (var node in run.Nodes)
            run.Guarded(node.NodeName, () => run.channels[node.NodeName] = subject.Start());
        foreach (var node in run.Nodes)
            run.Guarded(node.NodeName, () => run.Step(node.NodeName, null, null, run.Init(node.NodeName)));
        play(run);
        foreach (var (node, channel) in run.channels)
            run.Guarded(node, channel.ExpectIdle);
        return new(new(seed, run.moves), run.log.ToArray(), run.log.Events, run.mishap, run.unrecorded);
    }

    internal IReadOnlyList<string> TimersOf(string node) => timers.GetValueOrDefault(node, []);

    internal bool MayRestart(string node) => subject.Model.MayRestart(node, restarted);

    /// <summary>Makes the move, if it is possible now.</summary>
    internal bool TryMake(Move move)
    {
        var message = move.Kind == MoveKind.Deliver ? Network.Find(move.Message) : null;
        var isPossible = move.Kind switch
        {
            MoveKind.Deliver => message?.Kind == move.Name,
            MoveKind.Timeout => TimersOf(move.Node).Contains(move.Name),
            MoveKind.Call => Nodes.First(node => node.NodeName == move.Node).InputNames.Contains(move.Name),
            MoveKind.Restart => MayRestart(move.Node),
            _ => true,
        };
        if (HasEnded || !isPossible)
            return false;
        moves.Add(move with { Value = message?.Value ?? "" });
        Guarded(move.Node, () => Step(move.Node, move, message, Prepare(move, message)));
        return true;
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        foreach (var channel in channels.Values)
            channel.Dispose();
        directory.Dispose();
    }

    private void Guarded(string node, Action action)
    {
        if (HasEnded)
            return;
        try
        {
            action();
        }
        catch (NodeException e)
        {
            mishap = new(node, moves.Count == 0, e, channels.GetValueOrDefault(node)?.LastErrors ?? []);
        }
    }

    /// <summary>Does the environment's part of a move, and returns the line that tells the node.</summary>
    private byte[] Prepare(Move move, Message? message)
    {
        switch (move.Kind)
        {
            case MoveKind.Deliver:
                Network.Remove(message!);
                return Protocol.Delivery(message!);
            case MoveKind.Tick:
                return Protocol.Order(move.Node, "tick");
            case MoveKind.Timeout:
                return Protocol.Order(move.Node, "timeout", json => json.WriteString("name", move.Name));
            case MoveKind.Call:
                return Protocol.Order(move.Node, "call", json =>
                {
                    json.WriteString("name", move.Name);
                    json.WritePropertyName("arguments");
                    json.WriteRawValue(move.Arguments);
                });
            default:
                channels[move.Node].ExpectIdle();
                channels[move.Node].Dispose();
                restarted.Add(move.Node);
                timers.Remove(move.Node);
                Network.Disconnect(move.Node);
                channels[move.Node] = subject.Start();
                return Init(move.Node);
        }
    }

    private byte[] Init(string node) => Protocol.Order(node, "init", json =>
        {
            var (index, own) = Nodes.Index().First(known => known.Item.NodeName == node);
            json.WriteString("node_id", node);
            json.WriteStartArray("node_ids");
            foreach (var known in Nodes)
                json.WriteStringValue(known.NodeName);
            json.WriteEndArray();
            json.WriteString("role", own.RoleName);
            json.WriteNumber("seed", seed);
            // By number, since a file system may not tell the names p and P apart.
            json.WriteString("dir", Directory.CreateDirectory(Path.Combine(directory.Path, $"{index}")).FullName);
            json.WriteBoolean("restart", restarted.Contains(node));
        });

    private void Step(string node, Move? move, Message? received, byte[] line)
    {
        channels[node].Send(line);
        var sent = new List<Message>();
        var counts = new Dictionary<string, int>();
        Reply reply;
        while ((reply = Read(node)) is Reply.Send send)
        {
            if (sent.Count == MostStepMessages)
                throw new NodeException(
                    Misbehaviour.Protocol,
                    $"sent more than {Words.Number(MostStepMessages)} messages in one step",
                    "Look for a loop that sends without waiting for an answer."
                );
            var to = Receiver(send);
            var index = counts.GetValueOrDefault(to);
            counts[to] = index + 1;
            sent.Add(new(new(node, to, moves.Count, index), send.Body, subject.Translator.Statements(send, node)));
        }

        var done = (Reply.Done)reply;
        var state = Protocol.Field(done.Body, "state") is { } given ? subject.Translator.State(given, node) : null;
        log.Add(node, move, received, sent, done, state);
        timers[node] = done.Timers ?? TimersOf(node);
        unrecorded.UnionWith(sent.Where(message => message.Statements.Count == 0).Select(message => message.Kind));
        // A principal without a NODE has no process to deliver to.
        foreach (var message in sent.Where(message => channels.ContainsKey(message.To)))
            Network.Add(message);
    }

    private string Receiver(Reply.Send send) =>
        subject.Translator.Principal(send.To)
        ?? throw new NodeException(
            Misbehaviour.Protocol,
            $"sent a message to '{Words.Short(send.To)}', which is no principal of MODEL {subject.Model.Name}",
            "Use the names in the `node_ids` of `init`."
        );

    private Reply Read(string node)
    {
        while (true)
        {
            var line = channels[node].ReadLine();
            bytesRead += line.Length;
            if (bytesRead > MostRunBytes)
                throw new NodeException(
                    Misbehaviour.Protocol,
                    $"took the output of this run beyond {Words.Bytes(MostRunBytes)}",
                    "Lower --moves, or report less state."
                );
            if (Protocol.Read(line, node) is { } reply)
                return reply;
        }
    }
}
