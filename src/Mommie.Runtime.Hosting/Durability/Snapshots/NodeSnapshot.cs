using System.Buffers.Binary;
using Mommie.Runtime.Modules.Logs;
using Mommie.Runtime.Nodes;

namespace Mommie.Runtime.Hosting.Durability;

/// <summary>The layout of a snapshot: all that replaying the WAL up to one point would restore.</summary>
internal sealed class NodeSnapshot(
    NodeSetup setup,
    INodeCore core,
    Outbound outbound,
    RollbackGuard guard,
    OpenCalls calls,
    IReadOnlyList<IDurablePart> parts
)
{
    private const int InitialCapacity = 256;

    private readonly Principal[] principals =
    [
        .. setup.Plan.Principals.Select(p => new Principal(string.Intern(p.Name))),
    ];
    private int lastHostBytes;

    /// <summary>Writes a snapshot as the first group of a WAL.</summary>
    /// <param name="coreState">What <see cref="INodeCore.SaveSnapshot"/> has just returned.</param>
    /// <param name="unflushedGroups">How many groups that it covers are still to be flushed.</param>
    public SnapshotWriter Save(byte[] coreState, int unflushedGroups)
    {
        var writer = new SnapshotWriter(
            principals,
            checked(coreState.Length + lastHostBytes + (lastHostBytes / 4) + InitialCapacity)
        );
        writer.Bytes([(byte)EntryKind.Format, EntryWriter.CurrentFormat, (byte)EntryKind.Snapshot]);
        writer.Section(SectionKind.Core, w => w.Block(coreState));
        writer.Section(SectionKind.Rollback, w => guard.Save(w, unflushedGroups));
        writer.Section(SectionKind.Calls, SaveCalls);
        writer.Section(SectionKind.Delivery, SaveDelivery);
        foreach (var part in parts.Where(p => p.Section is not null))
        {
            writer.Section(part.Section!.Value, part.Save);
        }

        lastHostBytes = writer.Written.Length - coreState.Length;
        return writer;
    }

    /// <summary>Loads the sections of a snapshot, in place of starting the core.</summary>
    /// <returns>The core's clock.</returns>
    /// <exception cref="LogException">They are malformed, or the core or its application refuses them.</exception>
    public TimeSpan Load(EntryReader entry)
    {
        var sections = ReadSections(entry);
        foreach (var part in parts.Where(p => p.Section is { } kind && sections.ContainsKey(kind)))
        {
            Read(part.Section!.Value, part.Load);
        }

        var time = TimeSpan.Zero;
        Read(SectionKind.Core, reader => time = LoadCore(reader));
        Read(SectionKind.Rollback, guard.Load);
        Read(SectionKind.Calls, LoadCalls);
        Read(SectionKind.Delivery, LoadDelivery);
        return sections.Count == 0
            ? time
            : throw entry.Malformed($"a snapshot with the unknown section {(byte)sections.Keys.First()}");

        void Read(SectionKind kind, Action<SnapshotReader> load)
        {
            var reader = sections.Remove(kind, out var bytes)
                ? new SnapshotReader(bytes, setup.Self, principals, setup.Program.RecordTypes.Count)
                : throw entry.Malformed($"a snapshot without section {(byte)kind}");
            load(reader);
            if (!reader.IsAtEnd)
            {
                throw entry.Malformed($"a snapshot with excess bytes in section {(byte)kind}");
            }
        }
    }

    private static Dictionary<SectionKind, ReadOnlyMemory<byte>> ReadSections(EntryReader entry)
    {
        var sections = new Dictionary<SectionKind, ReadOnlyMemory<byte>>();
        while (!entry.IsAtEnd)
        {
            var kind = (SectionKind)entry.Bytes(1)[0];
            if (!sections.TryAdd(kind, entry.Memory(BinaryPrimitives.ReadInt32LittleEndian(entry.Bytes(sizeof(int))))))
            {
                throw entry.Malformed($"a snapshot with two sections {(byte)kind}");
            }
        }

        return sections;
    }

    private TimeSpan LoadCore(SnapshotReader reader)
    {
        var obstacle = core.SnapshotObstacle ?? Compactor.ObstacleOf(setup.Notary);
        if (obstacle is not null)
        {
            throw new LogException($"the log of {setup.Self} begins with a snapshot, which it cannot load: {obstacle}");
        }

        try
        {
            return core.LoadSnapshot(reader.Block());
        }
        catch (SnapshotException e)
        {
            throw new LogException($"{setup.Self} cannot load the snapshot in its log: {e.Message}", e);
        }
    }

    private void SaveCalls(SnapshotWriter writer)
    {
        calls.Save(writer);
        outbound.SaveOutputs(writer, core);
    }

    private void LoadCalls(SnapshotReader reader)
    {
        calls.Load(reader);
        outbound.LoadOutputs(reader, core);
    }

    private void SaveDelivery(SnapshotWriter writer)
    {
        NotarySnapshot.Save(setup.Notary, writer);
        outbound.Courier!.Save(writer);
        outbound.SaveEffects(writer);
        outbound.Courier.Evidence.SaveRetired(writer);
        outbound.Courier.SavePromises(writer);
    }

    private void LoadDelivery(SnapshotReader reader)
    {
        var held = core.HeldStatements.ToList();
        reader.Shared = [.. held];
        NotarySnapshot.Load(setup.Notary, reader);
        outbound.Courier!.Load(reader, held);
        outbound.LoadEffects(reader, setup.Self);
    }
}
