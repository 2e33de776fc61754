using System.Buffers;
using System.Collections.Immutable;
using Mommie.Replication.Codecs;
using Mommie.Replication.Epochs;

namespace Mommie.Replication.Sessions;

/// <summary>The replicated credentials. Those of the operators are in the epoch's configuration instead.</summary>
/// <param name="Keys">The public keys, by name. Format 3 keeps an empty one for a credential that is revoked.</param>
/// <param name="OldKeys">Those from before format 4, the operator's included, whose signatures need not name the epoch.</param>
/// <param name="Revoked">The names that an ordered command has revoked, and none has admitted since.</param>
internal sealed record CallerRegistry(
    ImmutableSortedDictionary<string, byte[]> Keys,
    ImmutableSortedDictionary<string, byte[]> OldKeys,
    ImmutableSortedSet<string> Revoked
)
{
    private static readonly ImmutableSortedDictionary<string, byte[]> NoKeys = ImmutableSortedDictionary.Create<
        string,
        byte[]
    >(StringComparer.Ordinal);

    public static CallerRegistry Empty { get; } =
        new(NoKeys, NoKeys, ImmutableSortedSet.Create<string>(StringComparer.Ordinal));

    public IEnumerable<Caller> All => Keys.Select(caller => new Caller(caller.Key, caller.Value));

    /// <summary>Reads to the end.</summary>
    public static CallerRegistry Read(ref ByteCursor cursor, SessionRules rules)
    {
        var (keys, old, revoked) = Empty;
        for (var count = rules.HasMarkedSnapshot ? cursor.ReadInt32() : 0; count > 0; count--)
        {
            old = old.SetItem(cursor.ReadText(), cursor.ReadBlock().ToArray());
        }

        for (var count = rules.HasMarkedSnapshot ? cursor.ReadInt32() : 0; count > 0; count--)
        {
            revoked = revoked.Add(cursor.ReadText());
        }

        while (!cursor.IsAtEnd)
        {
            keys = keys.SetItem(cursor.ReadText(), cursor.ReadBlock().ToArray());
        }

        return new(keys, old, revoked);
    }

    /// <summary>The key of a caller or an operator; null if there is none of that name.</summary>
    public byte[]? KeyOf(string name, Configuration configuration) =>
        configuration.FindOperator(name)?.Key ?? Keys.GetValueOrDefault(name);

    public bool IsOld(string name, byte[]? key) =>
        OldKeys.TryGetValue(name, out var old) && old.AsSpan().SequenceEqual(key);

    /// <summary>Adds, replaces and revokes credentials.</summary>
    public CallerRegistry With(IEnumerable<Caller> callers) => this with { Keys = Apply(Keys, callers) };

    public CallerRegistry WithOld(IEnumerable<Caller> callers) => this with { OldKeys = Apply(OldKeys, callers) };

    /// <summary>Drops the empty keys, as format 4 does.</summary>
    public CallerRegistry Pruned() => this with { Keys = Prune(Keys), OldKeys = Prune(OldKeys) };

    /// <summary>The same for an ordered command, whose revocations outlast a configuration that was signed before.</summary>
    public CallerRegistry Ordered(IReadOnlyList<Caller> callers) =>
        With(callers).Pruned() with
        {
            Revoked = callers.Aggregate(Revoked, (names, caller) =>
                caller.IsRevocation ? names.Add(caller.Name) : names.Remove(caller.Name)
            ),
        };

    /// <summary>The credentials of an epoch that opens. A new member may have the name of a revoked caller.</summary>
    public CallerRegistry HandOver(Configuration configuration, SessionRules rules)
    {
        if (!rules.OrdersCredentials)
        {
            return With(configuration.Callers);
        }

        var revoked = Revoked.Except(configuration.Members.Select(member => member.Name));
        bool IsCurrent(Caller caller) =>
            !revoked.Contains(caller.Name)
            && caller.Replaces?.AsSpan().SequenceEqual(Keys.GetValueOrDefault(caller.Name)) != false;
        return With(configuration.Callers.Where(IsCurrent)).Pruned() with { Revoked = revoked };
    }

    public void WriteTo(ArrayBufferWriter<byte> buffer, SessionRules rules)
    {
        if (rules.HasMarkedSnapshot)
        {
            buffer.WriteInt32(OldKeys.Count);
            Write(buffer, OldKeys);
            buffer.WriteInt32(Revoked.Count);
            Revoked.ToList().ForEach(buffer.WriteText);
        }

        Write(buffer, Keys);
    }

    private static ImmutableSortedDictionary<string, byte[]> Apply(
        ImmutableSortedDictionary<string, byte[]> keys,
        IEnumerable<Caller> callers
    ) =>
        callers.Aggregate(keys, (all, caller) =>
            caller.Key is null ? all.Remove(caller.Name) : all.SetItem(caller.Name, caller.Key)
        );

    private static ImmutableSortedDictionary<string, byte[]> Prune(ImmutableSortedDictionary<string, byte[]> keys) =>
        keys.RemoveRange(keys.Where(entry => entry.Value.Length == 0).Select(entry => entry.Key));

    private static void Write(ArrayBufferWriter<byte> buffer, ImmutableSortedDictionary<string, byte[]> keys)
    {
        foreach (var (name, key) in keys)
        {
            buffer.WriteText(name);
            buffer.WriteBlock(key);
        }
    }
}
