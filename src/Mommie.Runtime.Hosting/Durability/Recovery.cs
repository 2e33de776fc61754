using System.Buffers.Binary;
using Mommie.Runtime.Hosting.Delivery;
using Mommie.Runtime.Modules.Logs;
using Mommie.Runtime.Nodes;

namespace Mommie.Runtime.Hosting.Durability;

/// <summary>Plays the log of a node to its core, which so becomes what it was.</summary>
/// <param name="core">The core, not started.</param>
/// <param name="outbound">Takes what the core does to others.</param>
/// <param name="guard">Recovers the history of runs and the watermarks of peers.</param>
/// <param name="calls">Recovers which calls are open.</param>
/// <param name="snapshot">Loads the snapshot with which the log may begin.</param>
/// <param name="parts">Replay their own entries.</param>
/// <param name="take">Takes a message again, with the principal that an authenticated channel had named.</param>
/// <param name="delivered">Is told what verifiers have acknowledged.</param>
internal sealed class Recovery(
    INodeCore core,
    Outbound outbound,
    RollbackGuard guard,
    OpenCalls calls,
    NodeSnapshot snapshot,
    IReadOnlyList<IDurablePart> parts,
    Action<Principal?, byte[]> take,
    Action<DeliveryMark> delivered
)
{
    /// <summary>Thousands of years, and far from an overflow when a delay is added.</summary>
    public const long MaxTicks = long.MaxValue / 4;

    private ulong? effects;
    private EntryKind last;
    private bool isAtRest;

    /// <summary>Whether recovery fails if the node does not repeat the effects in its log.</summary>
    public bool ChecksEffects { private get; init; } = true;

    /// <summary>The format of the last entries.</summary>
    public int Format { get; private set; } = 1;

    /// <summary>The last time that the node was told; null where the log is empty.</summary>
    public TimeSpan? Time { get; private set; }

    /// <summary>Plays a log.</summary>
    /// <exception cref="LogException">The log is damaged, or leads to something else than it did.</exception>
    public void Play(IStatementLog log, CancellationToken cancellation)
    {
        foreach (var entries in log.Read())
        {
            var reader = new EntryReader(entries, core.Me);
            while (!reader.IsAtEnd)
            {
                cancellation.ThrowIfCancellationRequested();
                var kind = (EntryKind)reader.Bytes(1)[0];
                Play(kind, reader);
                last = kind;
            }

            // A snapshot brings the count of the groups that it replaces.
            if (last != EntryKind.Snapshot)
            {
                guard.CountGroup();
            }
        }

        Compare(null);
        UseRulesOf(EntryWriter.CurrentFormat);
    }

    private void Play(EntryKind kind, EntryReader reader)
    {
        if (kind != EntryKind.Effects)
        {
            Compare(null);
            isAtRest &= kind == EntryKind.Rebuild;
        }

        switch (kind)
        {
            case EntryKind.Start when Time is not null:
            case EntryKind.Snapshot when Time is not null || last != EntryKind.Format || Format < 3:
            case EntryKind.Message or EntryKind.Time or EntryKind.Run when Time is null:
            case EntryKind.Rebuild when !isAtRest || last == EntryKind.Rebuild:
                throw reader.Malformed("entries out of order");
            case EntryKind.Format:
                SwitchFormat(reader);
                break;
            case EntryKind.Start:
                UseRulesOf(Format);
                core.Start(AddTime(reader.Number(), reader));
                break;
            case EntryKind.Snapshot:
                AddTime(snapshot.Load(reader).Ticks, reader);
                break;
            case EntryKind.Rebuild when core.SnapshotObstacle is { } obstacle:
                throw new LogException(
                    $"the log of {core.Me} was written with snapshots, but the node can no longer take snapshots: {obstacle}"
                );
            case EntryKind.Rebuild:
                core.Rebuild();
                break;
            case EntryKind.Message:
                var channel = reader.Text();
                take(channel.Length > 0 ? new(channel) : null, reader.Block().ToArray());
                break;
            case EntryKind.Call or EntryKind.Post:
                var call = core.Decode(reader.Block()) ?? throw reader.Malformed("a call that cannot be decoded");
                core.Call(call);
                calls.Add(call, expectsAnswer: kind == EntryKind.Call);
                break;
            case EntryKind.Abandon:
                calls.Abandon();
                break;
            case EntryKind.Drop:
                var input = reader.Text();
                core.Drop(input);
                calls.Drop(input);
                break;
            case EntryKind.Time:
                core.Advance(AddTime(reader.Number(), reader));
                break;
            case EntryKind.Told:
                ReadTold(reader);
                break;
            case EntryKind.Run:
                ReadTold(reader);
                Run();
                break;
            case EntryKind.Effects:
                Compare(BinaryPrimitives.ReadUInt64LittleEndian(reader.Bytes(sizeof(ulong))));
                break;
            case EntryKind.Delivered:
                delivered(new(new(reader.Text()), new(reader.Bytes(16)), reader.Number()));
                break;
            case EntryKind.RunId:
                guard.RecoverRun(BinaryPrimitives.ReadInt64LittleEndian(reader.Bytes(sizeof(long))));
                break;
            case EntryKind.Watermark:
                guard.RecoverWatermark(new(reader.Text()), reader.Bytes(RollbackGuard.WatermarkSize).ToArray());
                break;
            default:
                ReplayAtPart(kind, reader);
                break;
        }
    }

    private void ReplayAtPart(EntryKind kind, EntryReader reader)
    {
        if ((byte)kind >= EntryWriter.FirstKindOfParts)
        {
            var payload = reader.Block();
            foreach (var part in parts)
            {
                if (part.Replay(kind, payload))
                {
                    return;
                }
            }
        }

        if (kind != EntryKind.Extension || ChecksEffects)
        {
            throw reader.Malformed($"an entry of unknown kind {(byte)kind}");
        }
    }

    private void SwitchFormat(EntryReader reader)
    {
        var format = reader.Count();
        if (format > EntryWriter.CurrentFormat)
        {
            throw new LogException(
                $"the log of {core.Me} has format {format}, and this runtime reads formats 1 to {EntryWriter.CurrentFormat}: "
                    + "run the version of MOMMIE that wrote it"
            );
        }

        Format = format > Format ? format : throw reader.Malformed($"format {format} after format {Format}");
        UseRulesOf(Format);
    }

    private void UseRulesOf(int format)
    {
        outbound.FingerprintsRetire = format <= 2;
        if (core is NodeCore generated)
        {
            generated.Rules = new(format);
        }
    }

    private TimeSpan AddTime(long elapsed, EntryReader reader)
    {
        var ticks = (Int128)elapsed + (Time?.Ticks ?? 0);
        Time =
            Int128.Abs(ticks) <= MaxTicks
                ? new TimeSpan((long)ticks)
                : throw reader.Malformed("a timestamp out of range");
        return Time.Value;
    }

    private void ReadTold(EntryReader reader)
    {
        if (!outbound.Told(reader.Count()))
        {
            throw reader.Malformed("more delivered OUTPUTs than the node has emitted");
        }
    }

    private void Run()
    {
        var before = outbound.Emitted;
        isAtRest = !core.Run();
        effects = outbound.Fingerprint.Take();
        calls.Ran(outbound.Emitted - before);
    }

    private void Compare(ulong? before)
    {
        if (effects != before && ChecksEffects)
        {
            throw new LogException(
                $"{core.Me} cannot reproduce what its log says that it did: its application is not deterministic, or has been "
                    + "replaced. The node refuses to start, because it could contradict its earlier statements"
            );
        }

        effects = null;
    }
}
