using System.ComponentModel;
using Mommie.Runtime.Nodes.Matching;
using Mommie.Runtime.Wire;
using Mommie.Runtime.Wire.Chunks;

namespace Mommie.Runtime.Nodes;

// The calls of INPUTs that wait for a transition.
public abstract partial class NodeCore
{
    private readonly Dictionary<string, CallQueue> calls = [];

    /// <inheritdoc/>
    public IReadOnlyList<NodeCall> WaitingCalls => [.. calls.Values.SelectMany(c => c.Waiting)];

    internal CallReaders Readers { get; }

    /// <inheritdoc/>
    public void Call(NodeCall call)
    {
        ArgumentNullException.ThrowIfNull(call);
        if (!calls.TryGetValue(call.Port, out var queue))
        {
            throw new ArgumentException($"{Role} has no INPUT {call.Port}", nameof(call));
        }

        if (Outsiders?.Objection(call) is { } objection)
        {
            throw new ArgumentException(objection, nameof(call));
        }

        Witness?.Called(Me, call);
        queue.Add(call);
    }

    /// <inheritdoc/>
    public NodeCall? Parse(string text, out string? error)
    {
        var call = Readers.Parse(text, out error);
        if (call is null || Outsiders?.Objection(call) is not { } objection)
        {
            return call;
        }

        error = objection;
        return null;
    }

    /// <inheritdoc/>
    public ReadOnlyMemory<byte> Encode(NodeCall call)
    {
        ArgumentNullException.ThrowIfNull(call);
        if (Outsiders?.Objection(call) is { } objection)
        {
            throw new SpecificationException(objection);
        }

        writer.Reset();
        Readers.Write(writer, call);
        return writer.ToArray();
    }

    /// <inheritdoc/>
    public NodeCall? Decode(ReadOnlySpan<byte> bytes)
    {
        var reader = new WireReader(bytes, Principals);
        return Readers.Read(ref reader) is { } call && Outsiders?.Objection(call) is null ? call : null;
    }

    /// <inheritdoc/>
    public abstract NodeCall Example(string input, long number);

    /// <inheritdoc/>
    public bool Drop(string input)
    {
        if (!calls.TryGetValue(input, out var queue) || queue.First.Count == 0)
        {
            return false;
        }

        Witness?.Dropped(Me, input);
        queue.Drop();
        return true;
    }

    /// <summary>Registers an INPUT.</summary>
    /// <param name="input">Its name.</param>
    /// <param name="arguments">How its arguments are read.</param>
    /// <returns>The calls of it that wait.</returns>
    protected CallQueue Take(string input, params ArgumentReader[] arguments)
    {
        var queue = new CallQueue(this);
        calls.Add(input, queue);
        Readers.Add(input, arguments);
        return queue;
    }
}
