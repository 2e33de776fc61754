using System.Text.Json;
using Mommie.Replication.Codecs.Shapes;

namespace Mommie.Replication.Codecs;

/// <summary>The default codec, in the format of the current <see cref="CodecContext"/>.</summary>
internal sealed class JsonCodec<T>(Usage usage) : ICodec<T>
{
    // Leading whitespace marks a document that is in the other format than its service.
    private const byte LegacyMark = (byte)' ';
    private const byte ExactMark = (byte)'\n';

    // In format 1, the first values are compared with their copies, and then one in so many.
    private const int FirstSamples = 16;
    private const int SamplePeriod = 1024;

    private long encoded;
    private bool hasWarned;

    /// <summary>Whether some values of this type are refused.</summary>
    public static bool MayRefuse => !Shape.Of<T>().IsTotal;

    /// <summary>The codec for one use: the application's own, or else this one.</summary>
    public static ICodec<T> For(Usage usage, ICodec<T>? given) =>
        given is null or JsonCodec<T> ? new JsonCodec<T>(usage) : given;

    public byte[] Encode(T value) =>
        CodecContext.Current is { IsLegacy: true } legacy ? EncodeLegacy(value, legacy) : EncodeExact(value);

    public T Decode(ReadOnlySpan<byte> bytes)
    {
        var context = CodecContext.Current ?? CodecContext.Latest;
        if (!(context.IsLegacy || context.IsMigrating))
        {
            return DecodeExact(bytes, context.IsRestoring && usage == Usage.General ? Usage.Value : usage);
        }

        context.Migrated += context.IsMigrating ? 1 : 0;
        return usage == Usage.State && bytes is [ExactMark, ..] ? DecodeExact(bytes[1..], usage)
            : context.IsMigrating ? Migrate(bytes)
            : context.Legacy.Decode<T>(bytes);
    }

    /// <summary>Throws what <see cref="Encode"/> would, and visits only the parts that can be refused.</summary>
    public void Check(T value)
    {
        try
        {
            ValueWriter.Check(value, usage);
        }
        catch (UnsupportedValueException)
        {
            EncodeExact(value);
        }
    }

    // Format 1 often wrote more than it read back, such as a property with a private setter.
    private static T Migrate(ReadOnlySpan<byte> bytes)
    {
        if (Reproduces(LegacyJson.Format1.Decode<T>, bytes, out var value))
        {
            return value;
        }

        return Reproduces(text => ValueReader.Read<T>(text, Usage.General), bytes, out value)
            ? value
            : LegacyJson.Format1.Decode<T>(bytes);
    }

    private static bool Reproduces(Func<ReadOnlySpan<byte>, T> decode, ReadOnlySpan<byte> bytes, out T value)
    {
        try
        {
            value = decode(bytes);
            return bytes.SequenceEqual(LegacyJson.Format1.Encode(value));
        }
        catch (Exception e) when (LegacyJson.IsRefusal(e))
        {
            value = default!;
            return false;
        }
    }

    private static T DecodeExact(ReadOnlySpan<byte> bytes, Usage usage)
    {
        if (bytes is [LegacyMark, ..])
        {
            return LegacyJson.Portable.Decode<T>(bytes);
        }

        try
        {
            return ValueReader.Read<T>(bytes, usage);
        }
        catch (Exception e) when (usage != Usage.Command && e is JsonException or UnsupportedValueException)
        {
            // Applications also decode JSON that they stored themselves with format 1.
            if (usage == Usage.General && bytes.IndexOf("\"$"u8) < 0)
            {
                return LegacyJson.Portable.Decode<T>(bytes);
            }

            if (usage != Usage.Command && Reproduces(LegacyJson.Portable.Decode<T>, bytes, out var value))
            {
                return value;
            }

            throw;
        }
    }

    private byte[] EncodeExact(T value)
    {
        try
        {
            return ValueWriter.Write(value, usage);
        }
        catch (UnsupportedValueException)
        {
            // Its constructor may recreate the member, such as a delegate.
            if (LegacyJson.Portable.EncodeIfExact(value) is { } bytes)
            {
                return [LegacyMark, .. bytes];
            }

            throw;
        }
    }

    private byte[] EncodeLegacy(T value, CodecContext context)
    {
        var bytes = usage == Usage.State ? EncodeLegacyState(value) : context.Legacy.Encode(value);
        var count = Interlocked.Increment(ref encoded);
        var isSample = count <= FirstSamples || count % (usage == Usage.State ? FirstSamples : SamplePeriod) == 0;
        if (isSample && !hasWarned && context.Warn is { } warn && LossOf(value, bytes) is { } member)
        {
            hasWarned = true;
            warn(member);
        }

        return bytes;
    }

    // A state that does not read back stopped every replica of the first release, so no stored service depends on its bytes.
    private byte[] EncodeLegacyState(T state)
    {
        try
        {
            var bytes = LegacyJson.Format1.Encode(state);
            if (Reproduces(LegacyJson.Format1.Decode<T>, bytes, out _))
            {
                return bytes;
            }
        }
        catch (Exception e) when (LegacyJson.IsRefusal(e)) { }

        return [ExactMark, .. EncodeExact(state)];
    }

    private string? LossOf(T value, byte[] bytes)
    {
        try
        {
            return ObjectComparer.Difference(value, Decode(bytes), freezesQueries: usage != Usage.State);
        }
        catch (Exception e) when (LegacyJson.IsRefusal(e))
        {
            return TypeNames.Short(typeof(T));
        }
    }
}
