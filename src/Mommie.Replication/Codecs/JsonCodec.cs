using System.Collections.Concurrent;
using System.Text.Json;
using Mommie.Replication.Codecs.Shapes;

namespace Mommie.Replication.Codecs;

/// <summary>The default codec, in the format of the current <see cref="CodecContext"/>.</summary>
internal sealed class JsonCodec<T> : ICodec<T>
{
    // Leading whitespace marks a document that is in the other format than its service.
    private const byte LegacyMark = (byte)' ';
    private const byte ExactMark = (byte)'\n';

    // In an old format, the first values are compared with their copies, and then one in so many.
    private const int FirstSamples = 16;
    private const int SamplePeriod = 1024;

    // System.Text.Json fills a set before its keys can be tested for collisions.
    private const int MaxUncheckedBytes = 128 << 10;

    private static bool hasSurveyed;
    private static bool? hasFSharpParts;

    private readonly Usage usage;
    private long encoded;
    private bool hasWarned;
    private CodecObserver? observer;
    private CodecObserver? declaredTo;

    /// <exception cref="PlatformNotSupportedException">A replica or client makes it, and the application was trimmed or cannot emit code.</exception>
    public JsonCodec(Usage usage)
    {
        this.usage = usage;
        Observe(CodecContext.CurrentOrLatest);
    }

    /// <summary>Whether format 2 refuses some values of this type.</summary>
    public static bool MayRefuse => !ExactShape.IsTotal;

    private static Shape<T> ExactShape => Exact.Shape;

    private static RootShape<T> Exact => RootShape<T>.In(ServiceFormat.Exact, CodecContext.CurrentOrLatest);

    private static bool HasFSharpParts =>
        hasFSharpParts ??= ExactShape.Reachable().Any(part => FSharpCollections.IsPart(part.Type));

    private static bool HasPredictableHashes =>
        ExactShape
            .Reachable()
            .Any(part =>
                part.Type.GenericTypeArguments is [var key, ..]
                && key != typeof(string)
                && part.Type.Name
                    is "HashSet`1"
                        or "ImmutableHashSet`1"
                        or "Dictionary`2"
                        or "ConcurrentDictionary`2"
                        or "ImmutableDictionary`2"
            );

    private static ConcurrentDictionary<Usage, string?> Costs { get; } = new();

    /// <summary>The codec for one use: the application's own, or else this one.</summary>
    public static ICodec<T> For(Usage usage, ICodec<T>? given)
    {
        if (given is null or JsonCodec<T>)
        {
            return new JsonCodec<T>(usage);
        }

        CodecContext.Current?.Observer?.Declare(new(typeof(T), usage) { HasOwnCodec = true });
        return given;
    }

    /// <summary>Whether a migration may change the bytes of a value.</summary>
    public static bool MayChangeIn(CodecContext migration) =>
        migration.Source!.Format != migration.Format
        || (
            !migration.IsLegacy
            && RootShape<T>
                .In(migration.Format, migration)
                .Shape.Reaches(part => !ApplicationTypes.IsFramework(part.Type))
        );

    /// <summary>Makes the type known to the replica or client that uses this codec, which may have been made outside it.</summary>
    public void Observe(CodecContext context)
    {
        if (context.Observer is not { } listener || listener == observer)
        {
            return;
        }

        if (listener != declaredTo)
        {
            declaredTo = listener;
            listener.Declare(new(typeof(T), usage));
        }

        if (context.IsLegacy)
        {
            return;
        }

        observer = listener;
        if (!listener.AddRoot(typeof(T), context.IsInput ? Usage.Command : usage))
        {
            return;
        }

        if (context.IsVerifying && Cost(usage) is { } cost)
        {
            listener.Cost(cost);
        }

        // Also for the formats and versions that the service may yet move to, since commands may have changed the objects by then.
        foreach (var version in hasSurveyed ? [] : Exact.Shapes.Versions)
        {
            ShapeSet.For(typeof(T), ServiceFormat.Portable, version).Statics.Survey(typeof(T));
        }

        hasSurveyed = true;
    }

    public byte[] Encode(T value)
    {
        var context = CodecContext.CurrentOrLatest;
        Observe(context);
        if (context.IsVerifying)
        {
            return VerifyingJson<T>.Encode(value, usage);
        }

        var bytes =
            !context.IsLegacy ? EncodeExact(value)
            : usage == Usage.State ? EncodeLegacyState(value)
            : context.Legacy.Encode(value);
        WarnOfLoss(value, bytes, context);
        return bytes;
    }

    public T Decode(ReadOnlySpan<byte> bytes) => Decode(bytes, null);

    public T Decode(ReadOnlySpan<byte> bytes, HeldObjects? held)
    {
        var context = CodecContext.CurrentOrLatest;
        Observe(context);
        if (
            context.IsInput
            && (context.IsLegacy || bytes is [LegacyMark, ..])
            && bytes.Length > MaxUncheckedBytes
            && HasPredictableHashes
        )
        {
            throw new UnsupportedValueException(
                $"a command with a set or dictionary may take {MaxUncheckedBytes} bytes in this encoding: upgrade the caller"
            );
        }

        var value = Decode(bytes, held, context);

        // System.Text.Json has none of the checks on input, and format 2 fills the fields of F#'s collections.
        return
            context is { IsInput: true, IsVerifying: false }
            && (context.IsLegacy || bytes is [LegacyMark, ..] || HasFSharpParts)
            ? VerifyingJson<T>.Decode(VerifyingJson<T>.Encode(value, Usage.Command), Usage.Command)
            : value;
    }

    private T Decode(ReadOnlySpan<byte> bytes, HeldObjects? held, CodecContext context)
    {
        context.Migrated += context.IsMigrating ? 1 : 0;
        if ((context.Source ?? context).IsLegacy)
        {
            return usage == Usage.State && bytes is [ExactMark, ..] ? DecodeExact(bytes[1..], usage)
                : context.IsMigrating || context.IsRestoring ? Migrate(bytes)
                : context.Legacy.Decode<T>(bytes);
        }

        var use =
            usage != Usage.General ? usage
            : context.IsInput ? Usage.Command
            : context.IsRestoring || context.IsMigrating ? Usage.Value
            : usage;
        using var scope = context.Source?.Enter();
        return (context.Source ?? context).IsVerifying ? DecodeVerified(bytes, use, held)
            : context.IsMigrating ? MigrateExact(bytes, use)
            : DecodeExact(bytes, use, context.IsInput);
    }

    /// <summary>Throws what <see cref="Encode"/> would in format 2, and visits only the parts that can be refused.</summary>
    public void Check(T value)
    {
        try
        {
            ValueWriter.Check(ExactShape, value, ExactCoding(usage));
        }
        catch (UnsupportedValueException)
        {
            EncodeExact(value);
        }
    }

    private static Coding ExactCoding(Usage usage) =>
        new(Exact.Shapes, usage)
        {
            Table = CodecContext.Current?.Table,
            IsForCall = CodecContext.CurrentOrLatest.IsForCall,
        };

    private static string? Cost(Usage usage) =>
        Costs.GetOrAdd(usage, static use => Verification.CostOf(VerifyingJson<T>.Shape, use));

    // Applications also decode what they stored themselves with an earlier release.
    private static T DecodeVerified(ReadOnlySpan<byte> bytes, Usage usage, HeldObjects? held)
    {
        try
        {
            return bytes is [LegacyMark, ..] && usage != Usage.Command
                ? DecodeExact(bytes, usage)
                : VerifyingJson<T>.Decode(bytes, usage, held);
        }
        catch (Exception e) when (usage != Usage.Command && e is JsonException or UnsupportedValueException)
        {
            if (usage != Usage.Command && !HasLaterMarks(bytes) && TryDecodeExact(bytes, usage, out var value))
            {
                return value;
            }

            throw;
        }
    }

    // Format 2 would skip these as unknown members, and return an empty object.
    private static bool HasLaterMarks(ReadOnlySpan<byte> bytes) =>
        bytes.IndexOf("\"$held\""u8) >= 0 || bytes.IndexOf("\"$like\""u8) >= 0;

    // Format 2 has written some values that only format 4 can read, such as a Collection that overrides InsertItem.
    private static T MigrateExact(ReadOnlySpan<byte> bytes, Usage usage)
    {
        var context = CodecContext.Current!;
        var root = RootShape<T>.In(ServiceFormat.Verified, context);
        return TryDecodeExact(bytes, usage, out var value)
            ? value
            : ValueReader.Read(root.Shape, bytes, new(root.Shapes, usage) { Table = context.Table });
    }

    private static bool TryDecodeExact(ReadOnlySpan<byte> bytes, Usage usage, out T value)
    {
        try
        {
            value = DecodeExact(bytes, usage);
            return true;
        }
        catch (Exception e) when (!LocalFaults.Includes(e))
        {
            value = default!;
            return false;
        }
    }

    // Format 1 often wrote more than it read back, such as a property with a private setter.
    private static T Migrate(ReadOnlySpan<byte> bytes)
    {
        if (Reproduces(LegacyJson.Format1.Decode<T>, bytes, out var value))
        {
            return value;
        }

        return Reproduces(text => ValueReader.Read(ExactShape, text, ExactCoding(Usage.General)), bytes, out value)
            ? value
            : LegacyJson.Format1.DecodeWhole<T>(bytes);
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

    private static T DecodeExact(ReadOnlySpan<byte> bytes, Usage usage, bool isGuarded = false)
    {
        if (bytes is [LegacyMark, ..])
        {
            return LegacyJson.Portable.Decode<T>(bytes);
        }

        try
        {
            return ValueReader.Read(ExactShape, bytes, ExactCoding(usage) with { IsGuarded = isGuarded });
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
            var coding = ExactCoding(usage);
            var written = ValueWriter.Write(ExactShape, value, coding);
            if (usage == Usage.Command && written.HasReferences)
            {
                ValueReader.Read(ExactShape, written.Bytes, coding);
            }

            return written.Bytes;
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

    private void WarnOfLoss(T value, byte[] bytes, CodecContext context)
    {
        if (hasWarned || context.Warn is not { } warn)
        {
            return;
        }

        var count = Interlocked.Increment(ref encoded);
        var isEarly = count <= FirstSamples && (context.IsLegacy || usage != Usage.State || long.IsPow2(count));
        if (
            (isEarly || count % (usage == Usage.State ? FirstSamples : SamplePeriod) == 0)
            && LossOf(value, bytes, context) is { } member
        )
        {
            hasWarned = true;
            warn(member);
        }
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

    private string? LossOf(T value, byte[] bytes, CodecContext context)
    {
        try
        {
            return context.IsLegacy
                ? ObjectComparer.Difference(value, Decode(bytes), freezesQueries: usage != Usage.State)
                : Format2Losses.Find(
                    value,
                    bytes,
                    DecodeExact(bytes, usage == Usage.Command ? Usage.General : usage),
                    usage
                );
        }
        catch (Exception e) when (LegacyJson.IsRefusal(e))
        {
            return TypeNames.Short(typeof(T))
                + (e is UnsupportedValueException && !context.IsLegacy ? $" ({e.Message})" : "");
        }
    }
}
