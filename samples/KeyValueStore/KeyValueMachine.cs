using Mommie.Replication;
using Mommie.Runtime.Wire;

namespace KeyValueStore;

/// <summary>Stores a value under a key, or reads the key if there is no value.</summary>
internal sealed record Command(string Key, byte[]? Value = null);

/// <summary>The value that a read found; null if it found none, and for a write.</summary>
internal sealed record Lookup(byte[]? Value);

/// <summary>The application: every replica has one, and applies the same commands to it.</summary>
internal sealed class KeyValueMachine : IStateMachine<Command, Lookup>
{
    // Replicas hold all data in memory.
    private const long Capacity = 512 << 20;

    private readonly PagedDictionary<string, byte[]> values = new(Codec.Utf8, Codec.Bytes);

    public Lookup Apply(Command command)
    {
        if (command.Value is not { } value)
        {
            return Query(command);
        }

        // A full store still accepts a value that is no longer than the one it replaces.
        if (
            values.ByteCount + value.Length > Capacity
            && !(values.GetValueOrDefault(command.Key)?.Length >= value.Length)
        )
        {
            throw new CommandRejectedException($"the store is full: it holds {Capacity} bytes at most");
        }

        values[command.Key] = value;
        return new(null);
    }

    public Lookup Query(Command query) => new(values.GetValueOrDefault(query.Key));

    public IReadOnlyList<Page> Snapshot() => values.Snapshot();

    public void Restore(IReadOnlyList<Page> pages) => values.Restore(pages);
}
