using Mommie.Runtime;
using Mommie.Runtime.Nodes;

namespace Mommie.Simulation;

/// <summary>
/// A second core of a node with a log. It never fails, and is given each input of the node when that is on disk. INVARIANTs are
/// about this core: a firing that a crash can take back has not happened yet. A node that starts again has to be like it,
/// and to go on like it. The shadow never loads a snapshot, so it is the oracle for those, too.
/// </summary>
/// <remarks>
/// If the node may RESTART, the shadow runs ahead of the disk, up to the next firing that changes a STABLE variable. It never
/// publishes what has to wait, so a peer that accepts an early release believes something that was never said.
/// </remarks>
internal sealed class Shadow
{
    private readonly INodeCore core;
    private readonly Watch watch;
    private readonly StatementWatch statements;
    private readonly Func<TimeSpan> clock;
    private readonly EffectRecorder recorder;
    private readonly List<Input> waiting = [];
    private readonly List<(ReadOnlyMemory<byte> Bytes, int Groups, List<WireStatement> Believed)> snapshots = [];
    private readonly List<string> outputs = [];
    private List<WireStatement> believedAtSave = [];
    private int flushing;
    private int groups;
    private int told;
    private INodeCore? node;
    private bool isLive = true;

    // Of a node that may RESTART: how many waiting inputs were played whole, and whether this start has flushed anything.
    private int ahead;
    private bool hasFlushed;

    /// <summary>Starts the shadow of a node.</summary>
    /// <param name="create">Makes a core that is watched.</param>
    /// <param name="watch">Is told what goes wrong.</param>
    /// <param name="statements">Is told what the node loses.</param>
    /// <param name="clock">Reads the clock of the node's machine.</param>
    internal Shadow(Func<INodeHost, INodeCore> create, Watch watch, StatementWatch statements, Func<TimeSpan> clock)
    {
        (this.watch, this.statements, this.clock) = (watch, statements, clock);
        recorder = new(null) { Emitted = outputs.Add };
        core = create(recorder);
        core.Restartable?.Prepare();
        core.Start(TimeSpan.Zero);
    }

    /// <summary>How many snapshots have replaced the node's log.</summary>
    internal int Snapshots { get; private set; }

    /// <summary>Makes the core that the node runs on, and follows it.</summary>
    internal INodeCore Follow(Func<INodeHost, INodeCore> create, INodeHost host)
    {
        var own = new EffectRecorder(host);
        var inner = create(own);
        if (inner.Restartable is { } restartable)
        {
            ((NodeCore)inner).Witness = new StableWatch(restartable.StableVariables, NoteFiring);
        }

        return node = new TapedCore(inner, happening =>
        {
            var kept = happening.Statement is { } statement ? statements.Deliver(core.Me, statement) : [];
            if (isLive)
            {
                // The node's readings skip the time that it was down. The shadow's do not, so a recovered node agrees with it
                // only if it has waited for its DEADLINEs.
                var input = happening.Reading is null ? happening : happening with { Reading = clock() };
                waiting.Add(new(input, own.Effects = [], kept));
                believedAtSave = happening.Rebuilds ? statements.BelievedBy(core.Me) : believedAtSave;
            }
        }) { Ran = PlayAhead, Quotas = statements.Quotas };
    }

    /// <summary>All that the node was given is on its way to the disk.</summary>
    internal void BeginFlush() => flushing = waiting.Count;

    /// <summary>It is there.</summary>
    internal void EndFlush()
    {
        groups++;
        hasFlushed = true;
        Play(flushing);
        PlayAhead();
    }

    /// <summary>The log is about to be replaced by the snapshot that was saved last.</summary>
    internal void BeginCompaction(ReadOnlyMemory<byte> snapshot) => snapshots.Add((snapshot, groups, believedAtSave));

    /// <summary>It was, and no older snapshot can come back.</summary>
    internal void EndCompaction()
    {
        Snapshots++;
        snapshots.RemoveRange(0, snapshots.Count - 1);
    }

    /// <summary>The node starts from a snapshot: it has to have evidence for all that it believed then.</summary>
    /// <param name="snapshot">The snapshot.</param>
    /// <param name="following">How many groups follow it in the log.</param>
    /// <returns>How many groups the snapshot stands for.</returns>
    internal int Load(ReadOnlySpan<byte> snapshot, int following)
    {
        for (var i = snapshots.Count - 1; i >= 0; i--)
        {
            // A crash during a compaction may leave the old snapshot, which can have the same bytes as the new one.
            if (snapshot.SequenceEqual(snapshots[i].Bytes.Span) && snapshots[i].Groups + following <= groups + 1)
            {
                statements.Recover(core.Me, snapshots[i].Believed);
                return snapshots[i].Groups;
            }
        }

        Broken("restarts from an outdated snapshot");
        return 0;
    }

    /// <summary>The node had to stop: what led to that belongs to the run.</summary>
    internal void CatchUp() => Play(waiting.Count);

    /// <summary>The node has ended. What it took in and did not flush has to come again.</summary>
    internal void Crash()
    {
        isLive = false;
        statements.Lose(core.Me, waiting.Where(w => w.Happening.IsNew).SelectMany(w => w.Kept));
    }

    /// <summary>The node starts, and finds so many groups in its log.</summary>
    internal void Found(int count)
    {
        if (count > groups)
        {
            EndFlush();
        }

        if (count != groups)
        {
            Broken($"recovers {count} commit groups from its write-ahead log, but had relied on {groups}");
        }

        waiting.Clear();
        (ahead, hasFlushed) = (0, false);
    }

    /// <summary>The node has played its log.</summary>
    internal void Recovered()
    {
        isLive = true;
        if (core.Restartable is { } restartable && groups > 0)
        {
            restartable.Restart();
            statements.Restart(core.Me);
            told = outputs.Count;
        }

        foreach (var (now, before) in node is null ? [] : StateOf(node).Zip(StateOf(core)))
        {
            if (now != before)
            {
                Broken($"restarts with {now.Name} = {now.Value}, but had {before.Value} before");
            }
        }
    }

    /// <summary>The node notifies its application: of the next OUTPUT, or after a restart of one that came before.</summary>
    internal void Told(NodeCall output)
    {
        var text = output.ToString();
        if (told < outputs.Count && outputs[told] == text)
        {
            told++;
        }
        else if (outputs.IndexOf(text, 0, told) < 0)
        {
            Broken($"emits {text}, which is not the next OUTPUT according to its write-ahead log");
        }
    }

    /// <summary>The node does not keep its duty.</summary>
    internal void Broken(string how) => watch.Broken("DURABLE", $"{core.Me} {how}");

    // Ghosts and counters include the firings that a restart has taken from the log.
    private static IEnumerable<(string Name, string Value)> StateOf(INodeCore core) =>
        [
            .. core.Variables().Where(v => core.Restartable?.StableVariables.Contains(v.Name) != false),
            ("the state of its application", core.ApplicationState() ?? ""),
            ("its waiting calls", string.Join(", ", core.WaitingCalls)),
            ("the number of its firings", core.Restartable is null ? Show.Text(core.Counters.Firings) : ""),
            ("the number of its statements", Show.Text(core.Counters.Held)),
        ];

    private void NoteFiring(bool changesStable)
    {
        if (isLive && waiting[^1] is { ChangesStable: false } turn)
        {
            turn.ChangesStable = changesStable;
            turn.EarlyFirings += changesStable ? 0 : 1;
        }
    }

    private void PlayAhead()
    {
        if (core.Restartable is null || !hasFlushed || !isLive)
        {
            return;
        }

        for (; ahead < waiting.Count && !waiting[ahead].ChangesStable; ahead++)
        {
            Finish(waiting[ahead]);
        }

        if (ahead < waiting.Count && waiting[ahead] is { Played: null } turn && watch.Violation is null)
        {
            recorder.Effects = turn.Played = [];
            (turn.Happening with { FiringLimit = turn.EarlyFirings }).Give(core, watch);
            recorder.Effects = null;
        }
    }

    private void Play(int count)
    {
        for (var i = ahead; i < count; i++)
        {
            Finish(waiting[i]);
        }

        waiting.RemoveRange(0, count);
        (flushing, ahead) = (0, Math.Max(0, ahead - count));
    }

    private void Finish(Input input)
    {
        if (watch.Violation is not null)
        {
            return;
        }

        recorder.Effects = input.Played ?? [];
        input.Happening.Give(core, watch);
        if (watch.Violation is null && !input.Effects.SequenceEqual(recorder.Effects))
        {
            Broken("publishes, retires or emits something other than it would have without its restarts");
        }

        recorder.Effects = null;
    }

    /// <summary>An input that is not on disk yet.</summary>
    private sealed record Input(Happening Happening, List<object> Effects, List<Promise> Kept)
    {
        public bool ChangesStable { get; set; }

        /// <summary>The firings of the turn before the first that changes a STABLE variable.</summary>
        public int EarlyFirings { get; set; }

        /// <summary>The shadow's effects in those, once it has played them.</summary>
        public List<object>? Played { get; set; }
    }
}
