using System.Buffers;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.Json;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>
/// Replaces a large value without identity by a reference, if an equal one has been written. Contents decide that, so the bytes do not
/// show which copies were shared, and yet a heavily shared value does not grow exponentially.
/// </summary>
/// <remarks>
/// A value's contents are its bytes, with each large part and each object replaced by the offset where that was first written. They are
/// the same at every occurrence, so a value that was seen before need not be written to be recognised.
/// </remarks>
internal sealed class Repeats(ArrayBufferWriter<byte> buffer, Utf8JsonWriter json)
{
    // Both are part of format 4.
    private const int LargeBytes = 512;
    private const int PartBytes = 1 + sizeof(long);

    private readonly Dictionary<Instance, long> byInstance = [];
    private readonly Dictionary<Contents, long> byContents = [];
    private readonly List<Part> parts = [];
    private readonly List<long> hiddenBounds = [];
    private int open;

    public long Position => buffer.WrittenCount + json.BytesPending;

    /// <summary>The point at which a value or object is about to be written.</summary>
    public Mark Here => new(Position, parts.Count);

    /// <summary>The offset of a large value that has been written for a variable of the same type; null if there is none.</summary>
    public long? Find(Shape variable, object value) =>
        byInstance.Count > 0 && byInstance.TryGetValue(new(variable, value), out var offset) && !IsHidden(offset)
            ? offset
            : null;

    /// <summary>Notes that what was written since the mark stands for the object or large value at an offset.</summary>
    public void EndPart(Mark mark, long offset)
    {
        if (open > 0)
        {
            CollectionsMarshal.SetCount(parts, mark.Parts);
            parts.Add(new(mark.Start, Position, offset));
        }
    }

    /// <summary>Keeps later references out of what was written since an offset, because a reader may skip it.</summary>
    public void Hide(long start)
    {
        ForgetHiddenFrom(start);
        hiddenBounds.AddRange(start, Position);
    }

    // The bounds are ascending, and each range includes its start but not its end.
    public bool IsHidden(long offset) =>
        hiddenBounds.Count > 0 && hiddenBounds.BinarySearch(offset) is var at && (at >= 0 ? at + 1 : ~at) % 2 == 1;

    public Mark BeginValue()
    {
        open++;
        return Here;
    }

    /// <summary>Ends a value, which is null if equal bytes do not make it equal to another.</summary>
    /// <returns>Whether it was replaced by a reference.</returns>
    public bool EndValue(Mark mark, Shape variable, object? value)
    {
        var isReplaced = false;
        open--;
        if (value is not null && ContentsSince(mark) is { } bytes)
        {
            var key = new Contents(variable, bytes);
            var first =
                byContents.TryGetValue(key, out var earlier) && !IsHidden(earlier)
                    ? earlier
                    : byContents[key] = mark.Start;
            byInstance[new(variable, value)] = first;

            // In a cycle, the equal value may lie inside this one.
            if (isReplaced = first < mark.Start)
            {
                Replace(mark.Start, first);
            }

            EndPart(mark, first);
        }

        CollectionsMarshal.SetCount(
            parts,
            open == 0 ? 0
                : value is null ? mark.Parts
                : parts.Count
        );
        return isReplaced;
    }

    public void Clear()
    {
        byInstance.Clear();
        byContents.Clear();
        parts.Clear();
        hiddenBounds.Clear();
        open = 0;
    }

    // Null if they are small. The comma before an array's item is not part of it.
    private byte[]? ContentsSince(Mark mark)
    {
        var inner = CollectionsMarshal.AsSpan(parts)[mark.Parts..];
        var length = Position - mark.Start;
        foreach (var part in inner)
        {
            length += PartBytes - (part.End - part.Start);
        }

        if (length < LargeBytes)
        {
            return null;
        }

        json.Flush();
        var written = buffer.WrittenSpan;
        var from = AfterComma(mark.Start);
        length -= from - mark.Start;
        if (length < LargeBytes)
        {
            return null;
        }

        var contents = new byte[length];
        var rest = contents.AsSpan();
        foreach (var part in inner)
        {
            var between = written[from..(int)part.Start];
            between.CopyTo(rest);

            // No JSON text contains a zero byte.
            MemoryMarshal.Write(rest[(between.Length + 1)..], part.Offset);
            rest = rest[(between.Length + PartBytes)..];
            from = (int)part.End;
        }

        written[from..].CopyTo(rest);
        return contents;
    }

    private void ForgetHiddenFrom(long start)
    {
        while (hiddenBounds is [.., var last, _] && last >= start)
        {
            hiddenBounds.RemoveRange(hiddenBounds.Count - 2, 2);
        }
    }

    private int AfterComma(long start) => (int)start + (buffer.WrittenSpan[(int)start] == ',' ? 1 : 0);

    // The JSON writer has been flushed, and goes on as after any other value.
    private void Replace(long start, long offset)
    {
        var kept = AfterComma(start);
        ForgetHiddenFrom(start);
        buffer.ResetWrittenCount();
        buffer.Advance(kept);
        Encoding.ASCII.GetBytes(FormattableString.Invariant($"{{\"$ref\":{offset}}}"), buffer);
    }

    internal readonly record struct Mark(long Start, int Parts);

    private readonly record struct Part(long Start, long End, long Offset);

    private readonly record struct Instance(Shape Variable, object Value)
    {
        public bool Equals(Instance other) => Variable == other.Variable && ReferenceEquals(Value, other.Value);

        public override int GetHashCode() => RuntimeHelpers.GetHashCode(Value);
    }

    private readonly record struct Contents(Shape Variable, byte[] Bytes)
    {
        public bool Equals(Contents other) => Variable == other.Variable && Bytes.AsSpan().SequenceEqual(other.Bytes);

        public override int GetHashCode()
        {
            var hash = default(HashCode);
            hash.AddBytes(Bytes);
            return hash.ToHashCode();
        }
    }
}
