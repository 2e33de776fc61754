using Mommie.Runtime.Nodes;
using Mommie.Runtime.Wire.Kinds;

namespace Mommie.Runtime.Wire.Chunks;

/// <summary>
/// The chunks in a node's memory, by id. It holds them weakly: values and statements pin what they name, and the garbage
/// collector reclaims the rest. One thread at a time may use it.
/// </summary>
/// <param name="types">The TYPEs that the deployment chunks.</param>
/// <param name="isSimulated">Chunks short values too, since a simulation has no others, and forgets nothing.</param>
/// <param name="keepsAll">Only forgets nothing, so that the garbage collector cannot influence a run.</param>
internal sealed class ChunkStore(IReadOnlyCollection<string> types, bool isSimulated = false, bool keepsAll = false)
{
    private readonly WeakIndex<IChunk> chunks = new(isSimulated || keepsAll);
    private readonly WeakIndex<Content> contents = new(isSimulated || keepsAll);
    private readonly Dictionary<int, Scanner> scanners = [];

    private delegate bool Scanner(ReadOnlySpan<byte> record, List<RootReference> roots);

    /// <summary>Precedes each root in a record.</summary>
    public static ReadOnlySpan<byte> RootTag => [0xFF, (byte)'M', (byte)'R', 1];

    /// <summary>The longest value that stays inline.</summary>
    public int InlineBytes => isSimulated ? 8 : 4 << 10;

    /// <summary>The size at which a value without pages of its own is cut.</summary>
    public int PageBytes => isSimulated ? 7 : 64 << 10;

    /// <summary>Called each time a root is written.</summary>
    public Action<Content>? Written { get; set; }

    /// <summary>Supplies values that this store lacks; for simulations.</summary>
    public ChunkStore? Fallback { get; set; }

    /// <summary>Finds pages that another node of this process holds, so that they are neither fetched nor held twice.</summary>
    public Func<ChunkId, Page?>? SharedPages { get; set; }

    /// <summary>False if the bytes certainly contain no root.</summary>
    public static bool MayContainRoot(ReadOnlySpan<byte> bytes) =>
        bytes.Contains(RootTag[0]) && bytes.IndexOf(RootTag) >= 0;

    /// <summary>The format of a TYPE under the deployment.</summary>
    public Format<T> FormatOf<T>(string type, Format<T> plain)
        where T : class => types.Contains(type) ? new ChunkedFormat<T>(type, plain, this) : plain;

    /// <summary>Registers a record type that the node receives or publishes.</summary>
    public void Register<TRecord>(int recordType, Format<TRecord> format, PrincipalTable principals)
        where TRecord : notnull =>
        scanners[recordType] = (record, roots) =>
        {
            var reader = new WireReader(record, principals) { Roots = roots };
            return format.TryRead(ref reader, out _) && reader.TryEnd();
        };

    /// <summary>The roots in a statement; none if its record is malformed, or of no registered type.</summary>
    public IReadOnlyList<RootReference> RootsOf(WireStatement statement)
    {
        if (!MayContainRoot(statement.Record.Span) || !scanners.TryGetValue(statement.RecordType, out var scan))
        {
            return [];
        }

        var roots = new List<RootReference>();
        return !scan(statement.Record.Span, roots) ? []
            : roots.Count == 1 ? roots
            : [.. roots.DistinctBy(root => root.Id)];
    }

    public Content? Find(ChunkId root) =>
        contents.Find(root) ?? (Fallback?.Find(root) is { } other ? Add(other.Root) : null);

    public IChunk? FindChunk(ChunkId id) =>
        chunks.Find(id) ?? (SharedPages?.Invoke(id) is { } page ? chunks.Add(id, page) : null);

    /// <summary>Adds a complete value, whose tree must be the canonical one.</summary>
    public Content Add(IChunk root) => contents.Find(root.Id) ?? contents.Add(root.Id, new(Intern(root)));

    /// <summary>Adds a subtree, visiting only the chunks that are new.</summary>
    /// <returns>An equal subtree that consists of indexed objects, so that pinning it keeps all its chunks findable.</returns>
    public IChunk Intern(IChunk chunk)
    {
        if (FindChunk(chunk.Id) is { } known)
        {
            return known;
        }

        var children = chunk.Level == 0 ? [] : Array.ConvertAll(chunk.Children, Intern);
        return chunks.Add(chunk.Id, children.SequenceEqual(chunk.Children) ? chunk : new Branch(chunk.Level, children));
    }
}
