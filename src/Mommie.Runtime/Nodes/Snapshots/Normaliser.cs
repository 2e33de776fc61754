using Mommie.Runtime.Wire;

namespace Mommie.Runtime.Nodes.Snapshots;

/// <summary>
/// Writes a value and reads it back. Sets and maps enumerate in insertion order, which decides the firing order and which
/// the wire format does not keep, so a live node adopts the order that a loaded one has.
/// </summary>
internal sealed class Normaliser(PrincipalTable principals)
{
    private readonly WireWriter writer = SnapshotFormat.Writer(principals);

    /// <summary>An equal value in canonical order; the value itself if it cannot be written, and so is in no snapshot.</summary>
    internal T Normalise<T>(Format<T> format, T value)
        where T : notnull
    {
        writer.Reset();
        try
        {
            format.Write(writer, value);
        }
        catch (SpecificationException)
        {
            return value;
        }

        var reader = SnapshotFormat.Reader(writer.Written, writer.Principals);
        return format.TryRead(ref reader, out var normal) ? normal : value;
    }
}
