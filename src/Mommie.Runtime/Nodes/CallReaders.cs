using Mommie.Runtime.Nodes.Snapshots;
using Mommie.Runtime.Wire;

namespace Mommie.Runtime.Nodes;

/// <summary>Reads calls of a node's INPUTs from text.</summary>
/// <param name="node">The node.</param>
internal sealed class CallReaders(INodeCore node)
{
    private readonly Dictionary<string, ArgumentReader[]> inputs = [];

    internal void Add(string input, ArgumentReader[] readers) => inputs.Add(input, readers);

    internal void Write(WireWriter writer, NodeCall call)
    {
        writer.WriteText(call.Port);

        // A logged call holds its content itself, so that it waits for no chunk store.
        writer.InlinesValues = true;
        try
        {
            foreach (var (argument, value) in inputs[call.Port].Zip(call.Arguments))
            {
                argument.Write(writer, value);
            }
        }
        finally
        {
            writer.InlinesValues = false;
        }
    }

    internal IReadOnlyList<object> Normalise(NodeCall call, Normaliser normaliser) =>
        [.. inputs[call.Port].Zip(call.Arguments, (argument, value) => argument.Normalise(normaliser, value))];

    internal NodeCall? Read(ref WireReader reader) => ReadNext(ref reader) is { } call && reader.TryEnd() ? call : null;

    internal NodeCall? ReadNext(ref WireReader reader)
    {
        if (!reader.TryReadText(out var name) || !inputs.TryGetValue(name, out var readers))
        {
            return null;
        }

        var values = new List<object>();
        reader.InlinesValues = true;
        foreach (var argument in readers)
        {
            if (!argument.TryRead(ref reader, out var value))
            {
                return null;
            }

            values.Add(value);
        }

        reader.InlinesValues = false;
        return new(name, values);
    }

    internal NodeCall? Parse(string text, out string? error)
    {
        var reader = new ValueText(text);
        error = null;
        if (!reader.TryReadWord("the name of an INPUT", out var word))
        {
            error = reader.Error?.ToString();
            return null;
        }

        var name = word.ToString();
        if (!inputs.TryGetValue(name, out var readers))
        {
            error = $"{node.Role} has no INPUT {name}; it has {string.Join(", ", inputs.Keys)}";
            return null;
        }

        var values = new List<object>();
        reader.OpenCall();
        foreach (var argument in readers)
        {
            if ((values.Count > 0 && !reader.TryNextArgument()) || !argument.TryParse(ref reader, out var value))
            {
                error = reader.Error?.ToString() ?? "an argument cannot be read";
                return null;
            }

            values.Add(value);
        }

        if (!reader.TryCloseCall() || !reader.TryEnd())
        {
            error = reader.Error?.ToString();
            return null;
        }

        return new(name, values);
    }
}
