using Mommie.Runtime.Modules.Logs;
using Mommie.Runtime.Wire;
using Mommie.Runtime.Wire.Chunks;

namespace Mommie.Runtime.Hosting.Chunks.Storage;

/// <summary>What one round of disk work has achieved.</summary>
/// <param name="Stored">The roots that are now durable, each with one hold.</param>
/// <param name="Bytes">The bytes of new chunks.</param>
/// <param name="HasGarbage">Whether a further round would reclaim space.</param>
internal sealed record RoundResult(HashSet<ChunkId> Stored, long Bytes, bool HasGarbage);

/// <summary>
/// Reference-counted chunks in pack files. Nothing is overwritten, and there is no index on disk: recovery loads the roots that
/// the snapshot and the write-ahead log name, and all other records are garbage.
/// </summary>
/// <param name="directory">The files.</param>
/// <param name="packBytes">The size at which a new pack begins.</param>
internal sealed class PackStore(IPackDirectory directory, long packBytes) : IDisposable
{
    // A round is short, so that a small value never waits for the whole of a large one.
    private const int RoundsPerPack = 4;

    private readonly Lock gate = new();
    private readonly List<Pack> packs = [];
    private readonly Dictionary<ChunkId, StoredChunk> chunks = [];
    private ILookup<ChunkId, Extent>? unverified;
    private Pack? current;
    private long nextNumber;
    private long written;
    private bool isDisposed;

    private long RoundBytes => packBytes / RoundsPerPack;

    private Pack? MostlyGarbage => packs.Find(pack => pack.LiveBytes * 2 < pack.Length || pack.Length == 0);

    /// <summary>During recovery: reads and verifies a value, and gives it one more hold if asked to.</summary>
    /// <exception cref="LogException">A chunk is missing or corrupt.</exception>
    public IChunk Load(ChunkId root, ChunkStore memory, bool holds)
    {
        unverified ??= Open();
        var tree = Load(root, memory);
        chunks[root].References += holds ? 1 : 0;
        return tree;
    }

    /// <summary>Everything that recovery has not loaded becomes garbage.</summary>
    /// <returns>Whether a round would reclaim space.</returns>
    public bool EndRecovery()
    {
        if (unverified is null)
        {
            Open();
        }

        unverified = null;
        return MostlyGarbage is not null;
    }

    /// <summary>Stores values, releases holds and reclaims space, with one fsync for each pack that it writes to.</summary>
    /// <param name="roots">Values to store. A large one may need several rounds.</param>
    /// <param name="released">Roots that lose a hold.</param>
    public RoundResult Round(IEnumerable<IChunk> roots, IEnumerable<ChunkId> released)
    {
        lock (gate)
        {
            ObjectDisposedException.ThrowIf(isDisposed, this);
            written = 0;
            var stored = new HashSet<ChunkId>();
            var largeUntil = RoundBytes;
            foreach (var root in roots)
            {
                var before = written;
                var isLarge = root.Id.Cost() > RoundBytes;
                if (Store(root, isLarge ? largeUntil : long.MaxValue) is { } chunk)
                {
                    chunk.References++;
                    stored.Add(root.Id);
                }

                largeUntil += isLarge ? 0 : written - before;
            }

            foreach (var root in released)
            {
                Release(chunks[root]);
            }

            Compact();
            current?.Flush();
            DeleteEmptyPacks();
            return new(stored, written, MostlyGarbage is not null);
        }
    }

    /// <summary>Waits for a round that is under way.</summary>
    public void Dispose()
    {
        lock (gate)
        {
            isDisposed = true;
            packs.ForEach(pack => pack.Dispose());
        }
    }

    private ILookup<ChunkId, Extent> Open()
    {
        foreach (var number in directory.List().Order())
        {
            var file = directory.Open(number);
            packs.Add(new(number, file));
            nextNumber = number + 1;

            // A killed process may have left records that are readable but not durable.
            file.Flush();
        }

        return packs.SelectMany(pack => pack.Scan()).ToLookup(record => record.Id, record => record.Extent);
    }

    private IChunk Load(ChunkId id, ChunkStore memory)
    {
        var stored = chunks.GetValueOrDefault(id);
        if (stored is not null && memory.FindChunk(id) is { } loaded)
        {
            return loaded;
        }

        // A crash during compaction leaves two copies, of which one may be torn.
        foreach (var extent in stored is null ? unverified![id] : [stored.Extent])
        {
            if (Read(id, extent, memory) is { } chunk)
            {
                _ = stored ?? Index(id, Array.ConvertAll(chunk.Children, child => chunks[child.Id]), extent);
                return memory.Intern(chunk);
            }
        }

        throw new LogException(
            $"the chunk {id} in {directory.Name} is {(unverified!.Contains(id) ? "corrupt" : "missing")}, and the write-ahead "
                + $"log depends on it. {LogDamage.MissingChunk}"
        );
    }

    private IChunk? Read(ChunkId id, Extent extent, ChunkStore memory)
    {
        var (level, bytes) = extent.Pack.Read(extent);
        if (level == 0)
        {
            IChunk page = new Page(bytes);
            return page.Id == id ? page : null;
        }

        return Branch.Verify(id, level, bytes.Span) is { } children
            ? new Branch(level, Array.ConvertAll(children, child => Load(child, memory)))
            : null;
    }

    // Children come first. Returns null if the round has written enough; the next one finds what is there.
    private StoredChunk? Store(IChunk chunk, long until)
    {
        if (chunks.TryGetValue(chunk.Id, out var known))
        {
            return known;
        }

        var children = chunk.Level == 0 ? [] : new StoredChunk[chunk.Children.Length];
        for (var i = 0; i < children.Length; i++)
        {
            if (Store(chunk.Children[i], until) is not { } child)
            {
                return null;
            }

            children[i] = child;
        }

        if (written >= until)
        {
            return null;
        }

        var extent = Append(chunk.Id, chunk.Level, chunk.Bytes.Span);
        written += extent.Size;
        return Index(chunk.Id, children, extent);
    }

    private StoredChunk Index(ChunkId id, StoredChunk[] children, Extent extent)
    {
        var chunk = chunks[id] = new(id, children);
        chunk.MoveTo(extent);
        foreach (var child in children)
        {
            child.References++;
        }

        return chunk;
    }

    private Extent Append(ChunkId id, int level, ReadOnlySpan<byte> bytes)
    {
        if (current?.Length >= packBytes)
        {
            SealCurrent();
        }

        if (current is null)
        {
            current = new(nextNumber, directory.Open(nextNumber++));
            packs.Add(current);
        }

        return current.Append(id, level, bytes);
    }

    private void SealCurrent()
    {
        current!.Seal();
        current = null;
    }

    private void Release(StoredChunk chunk)
    {
        if (--chunk.References == 0)
        {
            chunks.Remove(chunk.Id);
            chunk.Discard();
            Array.ForEach(chunk.Children, Release);
        }
    }

    // It may move as much as the round wrote, so that garbage never outgrows it.
    private void Compact()
    {
        var budget = Math.Max(RoundBytes, written);
        foreach (var pack in packs.FindAll(pack => pack.LiveBytes * 2 < pack.Length))
        {
            if (pack == current)
            {
                SealCurrent();
            }

            foreach (var chunk in pack.Live.OrderBy(c => c.Extent.Offset).ToList().TakeWhile(_ => budget > 0))
            {
                var (level, bytes) = pack.Read(chunk.Extent);
                chunk.MoveTo(Append(chunk.Id, level, bytes.Span));
                budget -= chunk.Extent.Size;
            }
        }
    }

    private void DeleteEmptyPacks()
    {
        foreach (var pack in packs.FindAll(pack => pack.LiveBytes == 0))
        {
            packs.Remove(pack);
            pack.Dispose();
            directory.Delete(pack.Number);
        }
    }
}
