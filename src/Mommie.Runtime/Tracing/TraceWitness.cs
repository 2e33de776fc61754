using System.Text.Json;

namespace Mommie.Runtime.Nodes;

/// <summary>Tells what generated nodes do as the steps of a trace.</summary>
public abstract class TraceWitness : INodeWitness
{
    private readonly HashSet<Statement> published = [];
    private readonly HashSet<Principal> nodes = [];

    // A node reports a message just before the firing that takes it. A pattern with `_` would not show from which queue.
    private readonly Dictionary<Principal, Statement> taken = [];
    private int steps;

    private protected TraceWitness(TraceLines lines) => Lines = lines;

    private protected TraceLines Lines { get; }

    private protected Lock Gate { get; } = new();

    /// <inheritdoc/>
    public void Fired(NodeFiring firing)
    {
        ArgumentNullException.ThrowIfNull(firing);
        var isInit = firing.Transition == "INIT";
        lock (Gate)
        {
            // INIT fires first: what the variables are before it is how the node starts.
            if (nodes.Add(firing.Node))
            {
                Begin([.. firing.Before.Select(v => (firing.Node, v.Name, v.Value))]);
            }

            Add(isInit ? "init" : "transition", firing.Node, firing.Transition, json =>
            {
                if (TakeAnswers() is { Count: > 0 } answers)
                {
                    Lines.WriteAnswers(json, answers);
                }

                Lines.WriteFiring(json, firing, published);
                if (taken.Remove(firing.Node, out var message))
                {
                    Lines.WriteStatements(json, "used", [message]);
                }
            });
        }
    }

    /// <inheritdoc/>
    public void Held(Principal node, Statement statement)
    {
        ArgumentNullException.ThrowIfNull(statement);
        if (statement.Record is IMessage)
        {
            lock (Gate)
            {
                taken[node] = statement;
            }
        }

        Add("deliver", node, (statement.Record as IMessage)?.LinkName ?? "", json =>
            Lines.WriteStatements(json, "used", [statement])
        );
    }

    /// <inheritdoc/>
    public void Called(Principal node, NodeCall call)
    {
        ArgumentNullException.ThrowIfNull(call);
        Add("call", node, call.Port, json => Lines.WriteValues(json, "arguments", call.Arguments));
    }

    /// <inheritdoc/>
    public void Dropped(Principal node, string input) => Add("drop", node, input, static _ => { });

    void INodeWitness.Restarted(NodeFiring step) =>
        Add("restart", step.Node, "", json => Lines.WriteFiring(json, step, []));

    /// <summary>Takes the variables that a node starts with.</summary>
    private protected abstract void Begin(IReadOnlyList<(Principal Node, string Name, object Value)> variables);

    /// <summary>What the application has answered since the last firing.</summary>
    private protected abstract IReadOnlyList<ExternCall> TakeAnswers();

    /// <summary>Takes the line of a step.</summary>
    private protected abstract void Write(string step);

    private void Add(string kind, Principal node, string transition, Action<Utf8JsonWriter> rest)
    {
        lock (Gate)
        {
            Write(TraceLines.Step(++steps, kind, node, transition, rest));
        }
    }
}
