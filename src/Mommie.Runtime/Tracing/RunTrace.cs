using System.Collections.Concurrent;
using System.Text.Json;
using Mommie.Runtime.Nodes;

namespace Mommie.Runtime;

/// <summary>
/// Writes what hand-written nodes do as a trace that <c>mommie trace</c> shows and <c>mommie replay</c> holds against the
/// program. Every run has to be checked for that: <see cref="Assertions.On"/>, or <see cref="Assertions.Report"/> with all runs.
/// </summary>
/// <remarks>
/// The first line of a trace tells the variables of all its nodes. So nothing is written before each of them has taken a step,
/// or the trace is disposed of.
/// </remarks>
public sealed class RunTrace : ITraceSink, IDisposable
{
    private readonly TextWriter writer;
    private readonly NodeRun run;
    private readonly HashSet<Principal> nodes;
    private readonly HashSet<Principal> waitedFor;
    private readonly TraceLines lines = new(TraceNames.Text);
    private readonly Lock gate = new();
    private readonly HashSet<Statement> published = [];
    private readonly List<(Principal Node, string Name, object Value)> initial = [];
    private readonly List<string> early = [];
    private readonly ConcurrentQueue<ExternCall> digests = new();
    private bool isBegun;
    private int steps;

    /// <summary>Begins a trace.</summary>
    /// <param name="writer">Where the lines go. It is not closed here.</param>
    /// <param name="run">What the trace says of the run.</param>
    /// <param name="nodes">
    /// The nodes that it tells of, such as the one of this process. What others say is believed by <c>mommie replay</c>.
    /// </param>
    public RunTrace(TextWriter writer, NodeRun run, IEnumerable<Principal> nodes)
    {
        this.writer = writer;
        this.run = run;
        this.nodes = [.. nodes];
        waitedFor = [.. this.nodes];
    }

    /// <summary>
    /// Records which value each digest stands for, since <c>mommie replay</c> cannot compute your hash. Call it for each
    /// digester of the constants, before the first transition.
    /// </summary>
    /// <typeparam name="T">The RECORD or TYPE.</typeparam>
    /// <param name="digester">The digester.</param>
    public void Record<T>(Digester<T> digester)
        where T : class
    {
        ArgumentNullException.ThrowIfNull(digester);
        digester.Watch(digests.Enqueue);
    }

    /// <summary>
    /// Tells that a node has got a statement. Call it where statements come in, before what they set off: a transition can only
    /// use what its node was told.
    /// </summary>
    /// <param name="node">The node.</param>
    /// <param name="statement">The statement, with all its verifiers and auditors.</param>
    public void Held(Principal node, Statement statement)
    {
        ArgumentNullException.ThrowIfNull(statement);
        lock (gate)
        {
            if (nodes.Contains(node))
            {
                Add("deliver", node, (statement.Record as IMessage)?.LinkName ?? "", json =>
                    lines.WriteStatements(json, "used", [statement])
                );
            }
        }
    }

    /// <inheritdoc/>
    public void Write(TraceStep step)
    {
        ArgumentNullException.ThrowIfNull(step);
        lock (gate)
        {
            if (!nodes.Contains(step.Node))
            {
                return;
            }

            var isFirst = waitedFor.Remove(step.Node);
            if (isFirst)
            {
                initial.AddRange(step.Variables.Select(v => (step.Node, v.Name, v.Before!)));
            }

            var isInit = step.Place.Transition == "INIT";
            Add(isInit ? "init" : "transition", step.Node, step.Place.Transition, json => WriteStep(json, step));
            if (isFirst && waitedFor.Count == 0)
            {
                Begin();
            }
        }
    }

    /// <summary>Writes what has waited, and lets the writer pass it on.</summary>
    public void Dispose()
    {
        lock (gate)
        {
            Begin();
            writer.Flush();
        }
    }

    private void Begin()
    {
        if (isBegun)
        {
            return;
        }

        isBegun = true;
        waitedFor.Clear();
        writer.Write(lines.Header(run, initial, [.. nodes.OrderBy(n => n.Name, StringComparer.Ordinal)]) + "\n");
        foreach (var line in early)
        {
            writer.Write(line + "\n");
        }

        early.Clear();
    }

    private void Add(string kind, Principal node, string transition, Action<Utf8JsonWriter> rest)
    {
        var line = TraceLines.Step(++steps, kind, node, transition, rest);
        if (isBegun)
        {
            writer.Write(line + "\n");
        }
        else
        {
            early.Add(line);
        }
    }

    private IEnumerable<ExternCall> TakeDigests()
    {
        while (digests.TryDequeue(out var computed))
        {
            yield return computed;
        }
    }

    private void WriteStep(Utf8JsonWriter json, TraceStep step)
    {
        TraceLines.WriteSpan(json, step.Place);
        lines.WriteAnswers(json, step.Answers.Concat(TakeDigests().DistinctBy(call => call.Result)));
        var firing = new NodeFiring(
            step.Node,
            step.Place.Transition,
            step.Place.Line,
            [.. step.Bindings.Select(b => (b.Name, b.Value!))],
            [.. step.Variables.Select(v => (v.Name, v.Before!))],
            [.. step.Variables.Select(v => (v.Name, v.After!))],
            step.Published,
            step.Emitted
        );

        lines.WriteFiring(json, firing, published);
    }
}
