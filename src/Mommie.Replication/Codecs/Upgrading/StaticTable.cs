using System.Buffers;

namespace Mommie.Replication.Codecs;

/// <summary>
/// The contents of the static objects that formats 3 and 4 write by name, as all members had them when the service moved to format 5.
/// It is replicated state: a replica that resolved such a name by itself could reach another value than its peers.
/// </summary>
internal sealed class StaticTable
{
    private readonly SortedDictionary<string, string> entries = new(StringComparer.Ordinal);

    private StaticTable() { }

    public static StaticTable Empty { get; } = new();

    public IReadOnlyDictionary<string, string> Entries => entries;

    /// <summary>The entries that every member has, with equal contents.</summary>
    public static StaticTable AgreedBy(IEnumerable<IReadOnlyDictionary<string, string>> members)
    {
        var (all, table) = (members.ToList(), new StaticTable());
        foreach (var (name, contents) in all.Take(1).SelectMany(first => first))
        {
            if (all.TrueForAll(member => member.GetValueOrDefault(name) == contents))
            {
                table.entries[name] = contents;
            }
        }

        return table;
    }

    /// <exception cref="InvalidDataException">The bytes are not a table.</exception>
    public static StaticTable Decode(ReadOnlyMemory<byte> bytes)
    {
        var (cursor, table) = (new ByteCursor(bytes), new StaticTable());
        for (var count = cursor.ReadInt32(); count > 0; count--)
        {
            table.entries[cursor.ReadText()] = cursor.ReadText();
        }

        return cursor.IsAtEnd ? table : throw new InvalidDataException("the table of static objects is malformed");
    }

    public byte[] Encode()
    {
        var buffer = new ArrayBufferWriter<byte>();
        buffer.WriteInt32(entries.Count);
        foreach (var (name, contents) in entries)
        {
            buffer.WriteText(name);
            buffer.WriteText(contents);
        }

        return buffer.WrittenSpan.ToArray();
    }
}
