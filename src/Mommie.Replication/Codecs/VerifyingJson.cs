using System.Buffers.Binary;
using Mommie.Replication.Codecs.Shapes;

namespace Mommie.Replication.Codecs;

/// <summary>
/// The encodings of service formats 4 and 5, whichever the current context has. A value is plain, or it is read back and compared before
/// its bytes are returned.
/// </summary>
internal static class VerifyingJson<T>
{
    // Begins a command or result that needs the converters or members of a later version than 1, which follows. No JSON text begins
    // with it, so every build rejects the command until the service has that version.
    private const byte ConvertersMark = (byte)'~';
    private const int MarkBytes = 1 + sizeof(int);

    public static ShapeSet Shapes => RootIn(CodecContext.CurrentOrLatest).Shapes;

    public static Shape<T> Shape => RootIn(CodecContext.CurrentOrLatest).Shape;

    /// <exception cref="UnsupportedValueException">The value would not come back as it is.</exception>
    public static byte[] Encode(T value, Usage usage, HeldObjects? held = null, object? unnamed = null)
    {
        var context = CodecContext.CurrentOrLatest;
        var root = RootIn(context);
        if (context.Encoded is { } encoded && value is not null)
        {
            var objects = ValueWriter.Survey(root.Shapes, root.Shape, value).Objects;
            encoded.UnionWith(objects.Where(one => root.Shapes.OfInstance(one.GetType()).IsMutable));
        }

        try
        {
            var written = Encode(root.Shape, value, CodingOf(root, context, usage, held) with { Unnamed = unnamed });
            return written.NeededVersion == 0
                ? written.Bytes
                : EncodeConverted(value, usage, context, written.NeededVersion)
                    ?? throw new UnsupportedValueException(
                        $"the value needs application version {written.NeededVersion}, whose converters refuse it"
                    );
        }
        catch (UnsupportedValueException) when (context.IsForCall)
        {
            if (EncodeConverted(value, usage, context, 0) is { } bytes)
            {
                return bytes;
            }

            throw;
        }
    }

    public static T Decode(ReadOnlySpan<byte> bytes, Usage usage, HeldObjects? held = null)
    {
        var context = CodecContext.CurrentOrLatest;
        var root = RootIn(context);
        if (bytes is [ConvertersMark, ..] && bytes.Length > MarkBytes)
        {
            var version = BinaryPrimitives.ReadInt32LittleEndian(bytes[1..]);
            root = LaterVersions(context).Contains(version)
                ? RootIn(context, version)
                : throw new UnsupportedValueException(
                    $"it needs application version {version}: install that on all replicas, and run `mommie upgrade --to {version}`"
                )
                {
                    IsEarly = true,
                };
            bytes = bytes[MarkBytes..];
        }

        return ValueReader.Read(root.Shape, bytes, CodingOf(root, context, usage, held));
    }

    /// <summary>
    /// Makes sure that a state can be stored. One that is not plain is replaced by its copy: every replica is then as if it had just
    /// been restored, so they agree even on a difference that no comparison sees.
    /// </summary>
    /// <returns>Its bytes, if it was replaced.</returns>
    /// <exception cref="UnsupportedValueException">The state would not come back as it is.</exception>
    public static byte[]? Settle(ref T state, HeldObjects held)
    {
        var context = CodecContext.CurrentOrLatest;
        var root = RootIn(context);
        var (shape, coding) = (root.Shape, CodingOf(root, context, Usage.State, held));
        if (
            ValueWriter.Check(shape, state, coding).Audited is null
            || ValueWriter.Write(shape, state, coding) is not { Audited: not null } written
        )
        {
            return null;
        }

        var copy = Verify(shape, state, written, coding);
        state = SharesObjects(written, coding) ? ValueReader.Read(shape, written.Bytes, coding) : copy;
        return written.Bytes;
    }

    // An earlier format asks for these encodings to check its input, or to find what it loses.
    private static RootShape<T> RootIn(CodecContext context, int? converters = null) =>
        RootShape<T>.In(
            context.IsVerifying ? context.Format
                : context.Table is null ? ServiceFormat.Verified
                : ServiceFormat.Portable,
            context,
            converters
        );

    private static Coding CodingOf(RootShape<T> root, CodecContext context, Usage usage, HeldObjects? held) =>
        new(root.Shapes, usage)
        {
            Held = held,
            IsGuarded = usage == Usage.Command,
            Table = context.Table,
            IsForCall = context.IsForCall,
        };

    private static IEnumerable<int> LaterVersions(CodecContext context) =>
        RootIn(context).Shapes.Versions.Where(version => version > 1 && version <= context.Version);

    private static Written Encode(Shape<T> shape, T value, Coding coding)
    {
        var written = ValueWriter.Write(shape, value, coding);
        if (written.Audited is not null)
        {
            Verify(shape, value, written, coding);
        }
        else if (coding.IsGuarded && written.HasReferences)
        {
            // Only a reader measures how deep and large references make a command.
            ValueReader.Read(shape, written.Bytes, coding);
        }

        return written;
    }

    private static byte[]? EncodeConverted(T value, Usage usage, CodecContext context, int earliest)
    {
        foreach (var version in LaterVersions(context).Where(version => version >= earliest))
        {
            try
            {
                var root = RootIn(context, version);
                var written = Encode(root.Shape, value, CodingOf(root, context, usage, null));
                if (written.NeededVersion > version)
                {
                    continue;
                }

                byte[] bytes = [ConvertersMark, 0, 0, 0, 0, .. written.Bytes];
                BinaryPrimitives.WriteInt32LittleEndian(bytes.AsSpan(1), version);
                return bytes;
            }
            catch (UnsupportedValueException)
            {
                // A later version may have the converter.
            }
        }

        return null;
    }

    private static bool SharesObjects(Written written, Coding coding) =>
        written.AuditedHint is not null
        || coding.Held is { IsEmpty: false }
        || (coding.Held is not null && coding.IsPortable && written.Bytes.AsSpan().IndexOf("\"$held\""u8) >= 0);

    // A held or hinted object would be its own copy, and so prove nothing.
    private static T Verify(Shape<T> shape, T value, Written written, Coding coding)
    {
        CodecContext.Current?.Observer?.Cost(Verification.CostOf(written.Audited![0]));
        var isForOldCaller = coding.IsPortable && !coding.Shapes.IsPortable;
        var apart = coding with { Held = null, IgnoresStatics = written.AuditedHint is not null || isForOldCaller };
        try
        {
            return Verification.Copy(
                shape,
                SharesObjects(written, coding) || isForOldCaller ? ValueWriter.Write(shape, value, apart) : written,
                apart
            );
        }
        catch (UnsupportedValueException e) when (written.AuditedHint is { } hint)
        {
            throw new UnsupportedValueException(
                $"{e.Message}. If {hint.Split('#')[0]} is a constant, mark it [StoredByName]",
                e
            );
        }
    }
}
