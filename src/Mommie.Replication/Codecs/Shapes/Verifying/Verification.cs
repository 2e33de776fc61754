namespace Mommie.Replication.Codecs.Shapes;

/// <summary>Reads a document back and compares the copy with the original. The verdict depends on the value alone.</summary>
internal static class Verification
{
    /// <summary>The copy of a document that has audited values.</summary>
    /// <exception cref="UnsupportedValueException">The copy differs, or cannot be made.</exception>
    public static T Copy<T>(Shape<T> shape, Written original, Coding coding)
    {
        var suspect = original.Audited![0];
        try
        {
            var copy = ValueReader.Read(shape, original.Bytes, coding);
            var again = ValueWriter.Write(shape, copy, coding);
            var comparer = new CopyComparer(original.Offsets!, again.Offsets ?? []);
            var copies = new Queue<AuditedValue>(again.Audited ?? []);
            foreach (var one in original.Audited)
            {
                suspect = one;
                var other =
                    one.Audit.HasPlainCopy ? one
                    : copies.TryDequeue(out var next) ? next
                    : default;
                if (
                    other.Member != one.Member
                    || other.Audit.Reason != one.Audit.Reason
                    || one.Audit.Agrees?.Invoke(comparer, one.Value, other.Value) == false
                )
                {
                    throw one.Refusal();
                }
            }

            return again.Bytes.AsSpan().SequenceEqual(original.Bytes) ? copy : throw suspect.Refusal();
        }
        catch (Exception e) when (e is not UnsupportedValueException)
        {
            if (LocalFaults.Includes(e))
            {
                throw;
            }

            throw suspect.Refusal(e);
        }
    }

    /// <summary>The first member that its declaration makes verified, with the reason and the fix; null if there is none.</summary>
    public static string? CostOf(Shape root, Usage usage) =>
        root.Declared(_ => true)
            .Where(part => part.Shape.Audit?.AppliesTo(usage) == true)
            .Select(part => CostOf(new(root, part.Shape.Audit!, part.Member)))
            .FirstOrDefault();

    public static string CostOf(AuditedValue value) => $"{value.Member} {value.Audit.Reason}; {value.Audit.Fix}";
}
