using Mommie.Runtime.Wire;

namespace Mommie.Runtime.Nodes.Snapshots;

/// <summary>A variable in a snapshot.</summary>
internal abstract class VariablePart(string name)
{
    internal string Name => name;

    internal abstract void Write(WireWriter writer);

    internal abstract bool TryLoad(ref WireReader reader);

    /// <summary>Gives the variable the value that a loaded node would have.</summary>
    internal abstract void Normalise(Normaliser normaliser);

    /// <summary>Returns what gives the variable its present value again.</summary>
    internal abstract Action Capture();
}

internal sealed class VariablePart<T>(string name, Format<T> format, Func<T> read, Action<T> assign)
    : VariablePart(name)
    where T : notnull
{
    internal override void Write(WireWriter writer) => format.Write(writer, read());

    internal override bool TryLoad(ref WireReader reader)
    {
        if (!format.TryRead(ref reader, out var value))
        {
            return false;
        }

        assign(value);
        return true;
    }

    internal override void Normalise(Normaliser normaliser) => assign(normaliser.Normalise(format, read()));

    internal override Action Capture()
    {
        var value = read();
        return () => assign(value);
    }
}
