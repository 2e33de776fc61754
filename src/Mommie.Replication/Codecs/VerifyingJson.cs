using Mommie.Replication.Codecs.Shapes;

namespace Mommie.Replication.Codecs;

/// <summary>The encoding of service format 4. A value is plain, or it is read back and compared before its bytes are returned.</summary>
internal static class VerifyingJson<T>
{
    private static ShapeSet? shapes;
    private static Shape<T>? shape;

    public static ShapeSet Shapes => shapes ??= ShapeSet.Format4For(typeof(T));

    public static Shape<T> Shape => shape ??= Shapes.Of<T>();

    /// <exception cref="UnsupportedValueException">The value would not come back as it is.</exception>
    public static byte[] Encode(T value, Usage usage, HeldObjects? held = null)
    {
        var coding = CodingOf(usage, held);
        var written = ValueWriter.Write(Shape, value, coding);
        if (written.Audited is not null)
        {
            Verify(value, written, coding);
        }
        else if (coding.IsGuarded && written.HasReferences)
        {
            // Only a reader measures how deep and large references make a command.
            ValueReader.Read(Shape, written.Bytes, coding);
        }

        return written.Bytes;
    }

    public static T Decode(ReadOnlySpan<byte> bytes, Usage usage, HeldObjects? held = null) =>
        ValueReader.Read(Shape, bytes, CodingOf(usage, held));

    /// <summary>
    /// Makes sure that a state can be stored. One that is not plain is replaced by its copy: every replica is then as if it had just
    /// been restored, so they agree even on a difference that no comparison sees.
    /// </summary>
    /// <returns>Its bytes, if it was replaced.</returns>
    /// <exception cref="UnsupportedValueException">The state would not come back as it is.</exception>
    public static byte[]? Settle(ref T state, HeldObjects held)
    {
        var coding = CodingOf(Usage.State, held);
        if (
            ValueWriter.Check(Shape, state, coding).Audited is null
            || ValueWriter.Write(Shape, state, coding) is not { Audited: not null } written
        )
        {
            return null;
        }

        var copy = Verify(state, written, coding);
        state = held.IsEmpty ? copy : ValueReader.Read(Shape, written.Bytes, coding);
        return written.Bytes;
    }

    private static Coding CodingOf(Usage usage, HeldObjects? held) =>
        new(Shapes, usage) { Held = held, IsGuarded = usage == Usage.Command };

    // A held object would be its own copy, and so prove nothing.
    private static T Verify(T value, Written written, Coding coding)
    {
        CodecContext.Current?.Verified?.Invoke(Verification.CostOf(written.Audited![0]));
        var apart = coding with { Held = null };
        return Verification.Copy(
            Shape,
            coding.Held is { IsEmpty: false } ? ValueWriter.Write(Shape, value, apart) : written,
            apart
        );
    }
}
