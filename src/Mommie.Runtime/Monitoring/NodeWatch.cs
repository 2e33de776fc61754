using Snapshot = System.Collections.Generic.IReadOnlyList<(string Name, object? Value)>;

namespace Mommie.Runtime.Monitoring;

/// <summary>
/// Takes the events of one monitored node. Any thread may call it at any time. It throws nothing into the implementation: a report that
/// cannot be recorded fails <see cref="ClusterMonitor.AssertConforms"/> instead.
/// </summary>
public abstract class NodeWatch
{
    // A snapshot without the node's lock may meet a collection that is being changed.
    private const int MostFailedSnapshots = 10;

    private readonly RunLog log;
    private readonly StateHistory history;
    private readonly string node;
    private volatile Func<Snapshot?> snapshot;

    // Counts the lines that show what the node has done.
    private long version;

    // By how many variables its snapshot had: the receipts.
    private readonly Dictionary<int, int> receipts = [];

    /// <summary>Starts to watch a node.</summary>
    /// <param name="monitor">The run's monitor.</param>
    /// <param name="me">The node.</param>
    /// <param name="snapshot">Reads its variables, with null for those that it leaves out.</param>
    /// <param name="mayTear">Whether that may see a step that is half done.</param>
    protected NodeWatch(ClusterMonitor monitor, Principal me, Func<Snapshot?> snapshot, bool mayTear)
    {
        ArgumentNullException.ThrowIfNull(monitor);
        (log, this.snapshot) = (monitor.Log, snapshot);
        history = new(log.Values, mayTear);
        lock (log.Gate)
        {
            node = log.Values.Json(me);
            monitor.Add(me, this);
        }
    }

    private enum Kind
    {
        /// <summary>The node has yet to act on it, so the snapshot goes before it.</summary>
        Input,
        Effect,
    }

    /// <summary>How many receipts have a snapshot that lacks a variable which another has. The caller holds the log's lock.</summary>
    internal int BlindReceipts => receipts.Where(those => those.Key < history.Variables).Sum(those => those.Value);

    /// <summary>Reports a message, before the node can act on it.</summary>
    /// <param name="from">Its sender.</param>
    /// <param name="records">The program's records that it stands for. Nulls are skipped.</param>
    public void Received(Principal from, params IEnumerable<IRecord?> records) =>
        Report(Kind.Input, "received", () => Statements("from", from, records));

    /// <summary>Reports a message before it leaves, even if it is then lost.</summary>
    /// <param name="to">Its receiver.</param>
    /// <param name="records">The program's records that it stands for. Nulls are skipped.</param>
    public void Sent(Principal to, params IEnumerable<IRecord?> records) =>
        Report(Kind.Effect, "sent", () => Statements("to", to, records));

    /// <summary>Reports the node's state, which every other report does too.</summary>
    public void Observe() => Report(Kind.Input, "", () => null);

    /// <summary>Reports a call of an INPUT.</summary>
    /// <param name="input">Its name in the program.</param>
    /// <param name="arguments">Its arguments.</param>
    /// <returns>The call.</returns>
    protected WatchedCall Called(string input, object[] arguments)
    {
        var line = Report(Kind.Input, "called", () => Call("name", input, arguments));
        return new(() =>
        {
            lock (log.Gate)
                line?.Field = null;
        });
    }

    /// <summary>Reports an OUTPUT.</summary>
    /// <param name="output">Its name in the program.</param>
    /// <param name="arguments">Its arguments.</param>
    protected void Emitted(string output, object[] arguments) =>
        Report(Kind.Effect, "outputs", () => Call("name", output, arguments));

    /// <summary>Reports the result of an EXTERN, or a digest.</summary>
    /// <param name="call">Its name in the program.</param>
    /// <param name="arguments">Its arguments.</param>
    /// <param name="result">Null if it has none.</param>
    protected void Answered(string call, object[] arguments, object? result) =>
        Report(Kind.Effect, "answers", () => Call("call", call, arguments, result), read: () => null);

    /// <summary>Reports a restart.</summary>
    /// <param name="next">Reads the variables from now on; null to keep the present function.</param>
    protected void Restarted(Func<Snapshot?>? next) =>
        Report(
            Kind.Effect,
            "restart",
            () =>
            {
                // Under the log's lock, so that no snapshot of the new life comes before this line.
                snapshot = next ?? snapshot;
                return "true";
            },
            next
        );

    private string? Statements(string slot, Principal other, IEnumerable<IRecord?> records)
    {
        var statements = records
            .OfType<IRecord>()
            .Select(record =>
                PlainValues.Object([
                    (slot, log.Values.Json(other)),
                    ("record", PlainValues.Quoted(record.RecordName)),
                    ("value", log.Values.Json(record)),
                ])
            )
            .ToList();
        return statements.Count == 0 ? null : PlainValues.Array(statements);
    }

    private string Call(string key, string name, object[] arguments, object? result = null) =>
        PlainValues.Object([
            (key, PlainValues.Quoted(name)),
            ("arguments", PlainValues.Array(arguments.Select(log.Values.Json))),
            .. result is null ? [] : new[] { ("value", log.Values.Json(result)) },
        ]);

    /// <summary>
    /// The snapshot is taken outside the log's lock, since it may need the node's, under which other threads report. If one of those has
    /// logged a change or an effect meanwhile, the snapshot may be older than that, and is taken again.
    /// </summary>
    [System.Diagnostics.CodeAnalysis.SuppressMessage("Design", "CA1031", Justification = "AssertConforms throws it.")]
    private RunLog.Line? Report(Kind kind, string field, Func<string?> json, Func<Snapshot?>? read = null)
    {
        for (var failures = 0; ; )
        {
            try
            {
                var seen = Volatile.Read(ref version);
                var state = (read ?? snapshot)();
                lock (log.Gate)
                {
                    if (state is null || version == seen)
                        return Append(kind, json() is { } text ? (field, text) : null, state);
                }
            }
            catch (Exception e)
            {
                if (++failures == MostFailedSnapshots)
                {
                    lock (log.Gate)
                        log.Fault ??= e;
                    return null;
                }

                Thread.Yield();
            }
        }
    }

    /// <summary>An input follows the state. So a node that has acted on too few votes shows that before the next one counts.</summary>
    private RunLog.Line? Append(Kind kind, (string Name, string Json)? field, Snapshot? state)
    {
        var readings = history.Add(state ?? []);
        if (field?.Name == "received")
            receipts[readings.Length] = receipts.GetValueOrDefault(readings.Length) + 1;
        var isEffect = kind == Kind.Effect && field is not null;
        if (isEffect || readings.Any(reading => reading.IsNew))
        {
            log.Add(new(node, history, readings) { Field = isEffect ? field : null });
            version++;
        }

        return isEffect || field is null ? null : log.Add(new(node, history, []) { Field = field });
    }
}
