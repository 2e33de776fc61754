using Mommie.Replication.Codecs.Shapes;

namespace Mommie.Replication.Codecs;

/// <summary>A store that holds its values encoded, so that the application only ever has copies.</summary>
internal interface ICopySource
{
    /// <summary>Whether an object no longer has the contents that are stored under a key.</summary>
    bool HasChanged(ReadOnlyMemory<byte> key, object value);

    /// <summary>Encodes a value, and discards the bytes.</summary>
    void Visit(object value);
}

/// <summary>Finds a change that a command has made to the copy of a stored value, and that would therefore be lost (ADR 0115).</summary>
/// <remarks>Its verdict decides an answer, so it looks only at what all replicas share: the command's accesses, and the state.</remarks>
internal sealed class CopyWatch
{
    private const int KeptAccesses = 256;

    private List<Access> accesses = [];
    private HashSet<Access> overwritten = [];

    /// <summary>Notes a mutable value that was decoded.</summary>
    public void Read(ICopySource source, ReadOnlyMemory<byte> key, object value) =>
        accesses.Add(new(source, key, value, IsWrite: false));

    /// <summary>Notes an assignment, or with null a removal.</summary>
    public void Wrote(ICopySource source, ReadOnlyMemory<byte> key, object? value) =>
        accesses.Add(new(source, key, value, IsWrite: true));

    /// <summary>Notes that all of a store's contents were replaced.</summary>
    public void Forget(ICopySource source) => accesses.RemoveAll(access => access.Source == source);

    public void Clear()
    {
        if (accesses.Count > KeptAccesses)
        {
            (accesses, overwritten) = ([], []);
        }

        accesses.Clear();
        overwritten.Clear();
    }

    /// <summary>
    /// A copy is harmless if its key is written later, if it is unchanged, or if one of its mutable objects is part of something that
    /// is stored: a value that is assigned later, or the rest of the state.
    /// </summary>
    /// <param name="snapshot">Takes a snapshot of the state machine.</param>
    /// <exception cref="UnsupportedValueException">Some copy is not harmless.</exception>
    public void RequireStored(Func<object> snapshot)
    {
        HashSet<object>? stored = null;
        var (surveyed, hasState) = (accesses.Count, false);
        for (var i = accesses.Count - 1; i >= 0; i--)
        {
            var access = accesses[i];
            var isLast = access.IsWrite ? overwritten.Add(access) : !overwritten.Contains(access);
            if (!isLast || access.Value is not { } value || !access.Source.HasChanged(access.Key, value))
            {
                continue;
            }

            stored ??= new(ReferenceEqualityComparer.Instance);
            for (; surveyed > i + 1; surveyed--)
            {
                stored.UnionWith(accesses[surveyed - 1] is { IsWrite: true } later ? PartsOf(later) : []);
            }

            var parts = PartsOf(access);
            if (!stored.Overlaps(parts) && !hasState)
            {
                stored.UnionWith(PartsIn(() => snapshot()));
                hasState = true;
            }

            if (!stored.Overlaps(parts))
            {
                throw new UnsupportedValueException(
                    $"it changed a {TypeNames.Short(value.GetType())} of a PagedDictionary, which holds its own copy, so the change would be lost: "
                        + "assign the value after the change, as in `values[key] = value`"
                );
            }
        }
    }

    private static HashSet<object> PartsOf(Access access)
    {
        var parts = PartsIn(() => access.Source.Visit(access.Value!), isAbsent: access.Value is null);
        parts.UnionWith(access.Value is null ? [] : [access.Value]);
        return parts;
    }

    private static HashSet<object> PartsIn(Action encode, bool isAbsent = false)
    {
        var context = CodecContext.Current!;
        var parts = context.Encoded = new(ReferenceEqualityComparer.Instance);
        try
        {
            if (!isAbsent)
            {
                encode();
            }
        }
        catch (Exception e) when (!LocalFaults.Includes(e))
        {
            // What cannot be encoded stores nothing.
        }
        finally
        {
            context.Encoded = null;
        }

        return parts;
    }

    /// <summary>Two accesses are equal if they have the same key in the same store.</summary>
    private readonly record struct Access(ICopySource Source, ReadOnlyMemory<byte> Key, object? Value, bool IsWrite)
    {
        public bool Equals(Access other) => Source == other.Source && Key.Span.SequenceEqual(other.Key.Span);

        public override int GetHashCode()
        {
            var hash = new HashCode();
            hash.AddBytes(Key.Span);
            return hash.ToHashCode();
        }
    }
}
