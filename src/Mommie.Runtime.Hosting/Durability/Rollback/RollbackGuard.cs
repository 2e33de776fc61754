using System.Buffers.Binary;
using System.Security.Cryptography;
using Mommie.Runtime.Modules.Platform;

namespace Mommie.Runtime.Hosting.Durability;

/// <summary>What a watermark that a peer returns says about this node.</summary>
internal enum WatermarkCheck
{
    /// <summary>The node remembers all that the watermark covers.</summary>
    Consistent,

    /// <summary>The MAC is not this node's, so it proves nothing.</summary>
    Unverifiable,

    /// <summary>It comes from a run that the node does not remember.</summary>
    UnknownRun,

    /// <summary>It covers more of a run than the write-ahead log holds.</summary>
    Truncated,
}

/// <summary>
/// Detects that a node has lost state. A watermark names a run of the node and the number of groups that run has flushed,
/// under a MAC key that only the node holds. Peers log the latest one and return it in each handshake.
/// </summary>
/// <remarks>
/// A peer cannot forge a watermark, and replaying an old one is harmless. Runs have random ids because a restored node
/// would catch up with a bare counter. The upper half of an id counts the runs, so that one too old to be remembered is recognised.
/// </remarks>
internal sealed class RollbackGuard
{
    /// <summary>The length of a watermark: run, groups and MAC.</summary>
    public const int WatermarkSize = BodySize + TagSize;

    private const int BodySize = 2 * sizeof(long);
    private const int TagSize = 16;
    private const int RememberedRuns = 256;

    private readonly Dictionary<long, long> groupsByRun = [];
    private readonly Dictionary<Principal, byte[]> ofPeers = [];
    private readonly HashSet<Principal> unlogged = [];
    private long runCount;
    private bool hasBegunRun;
    private long? lastRun;
    private byte[]? key;
    private byte[]? current;

    /// <summary>The watermark of all that is durable, as the same array until the next flush; null if there is none.</summary>
    public byte[]? Current =>
        current ??=
            key is not null && lastRun is { } run && groupsByRun.TryGetValue(run, out var groups)
                ? Issue(run, groups)
                : null;

    /// <summary>Starts issuing watermarks. Without a key, a node only stores those of its peers.</summary>
    public void Arm(byte[] secret, bool hasLog)
    {
        key = secret;
        if (!hasLog)
        {
            groupsByRun[BeginRun()] = 0;
        }
    }

    /// <summary>Checks a watermark that a peer has returned.</summary>
    public WatermarkCheck Check(ReadOnlySpan<byte> watermark)
    {
        if (watermark.IsEmpty)
        {
            return WatermarkCheck.Consistent;
        }

        if (key is null || watermark.Length != WatermarkSize)
        {
            return WatermarkCheck.Unverifiable;
        }

        var run = BinaryPrimitives.ReadInt64LittleEndian(watermark);
        var groups = BinaryPrimitives.ReadInt64LittleEndian(watermark[sizeof(long)..]);
        return !CryptographicOperations.FixedTimeEquals(watermark, Issue(run, groups)) ? WatermarkCheck.Unverifiable
            : IsForgotten(run) ? WatermarkCheck.Consistent
            : !groupsByRun.TryGetValue(run, out var known) ? WatermarkCheck.UnknownRun
            : known < groups ? WatermarkCheck.Truncated
            : WatermarkCheck.Consistent;
    }

    /// <summary>The latest watermark of a peer; empty if there is none.</summary>
    public byte[] Of(Principal peer) => ofPeers.GetValueOrDefault(peer, []);

    /// <summary>Stores the watermark that a peer has sent.</summary>
    public void Store(Principal peer, ReadOnlySpan<byte> watermark)
    {
        ofPeers[peer] = watermark.ToArray();
        unlogged.Add(peer);
    }

    /// <summary>
    /// Adds to a group that is about to be flushed. Watermarks never cause a flush, or two idle nodes would keep each other
    /// writing.
    /// </summary>
    public void AppendTo(EntryWriter group)
    {
        if (key is not null && !hasBegunRun)
        {
            // The previous run's watermark stays current until this group is durable.
            current = Current;
            group.RunId(BeginRun());
        }

        foreach (var peer in unlogged)
        {
            group.Watermark(peer, ofPeers[peer]);
        }

        unlogged.Clear();
    }

    /// <summary>Counts a group that was flushed or recovered.</summary>
    public void CountGroup()
    {
        if (lastRun is { } run)
        {
            groupsByRun[run] = groupsByRun.GetValueOrDefault(run) + 1;
            current = null;
        }
    }

    /// <summary>Recovers the id of the run that wrote this group and the following ones.</summary>
    public void RecoverRun(long run) => (lastRun, runCount) = (run, runCount + 1);

    /// <summary>Recovers the watermark of a peer.</summary>
    public void RecoverWatermark(Principal peer, byte[] watermark) => ofPeers[peer] = watermark;

    /// <summary>Writes a section of a snapshot.</summary>
    /// <param name="writer">Where to.</param>
    /// <param name="unflushedGroups">Groups that the snapshot covers, and that were not counted yet.</param>
    public void Save(SnapshotWriter writer, int unflushedGroups)
    {
        var runs = groupsByRun.Where(r => !IsForgotten(r.Key) && r.Key != lastRun).ToList();
        if (lastRun is { } last)
        {
            runs.Add(new(last, groupsByRun.GetValueOrDefault(last) + unflushedGroups));
        }

        writer.Number(runCount);
        writer.List(runs, run =>
        {
            writer.Number(run.Key);
            writer.Number(run.Value);
        });
        writer.List(ofPeers, peer =>
        {
            writer.Text(peer.Key.Name);
            writer.Block(peer.Value);
        });
    }

    /// <summary>Reads what <see cref="Save"/> wrote.</summary>
    public void Load(SnapshotReader reader)
    {
        runCount = reader.Count();
        reader.Each(() =>
        {
            lastRun = reader.Number();
            groupsByRun[lastRun.Value] = reader.Number();
        });
        reader.Each(() => ofPeers[new(reader.Text())] = reader.Block().ToArray());
    }

    private long BeginRun()
    {
        var run = (runCount << 32) | BitConverter.ToUInt32(Entropy.Bytes(sizeof(uint)));
        hasBegunRun = true;
        RecoverRun(run);
        return run;
    }

    // A peer that has been away for so many restarts proves nothing. Ids of format 2 are all random, and almost never match this.
    private bool IsForgotten(long run) => run >= 0 && run >> 32 < runCount - RememberedRuns;

    private byte[] Issue(long run, long groups)
    {
        Span<byte> bytes = stackalloc byte[BodySize + HMACSHA256.HashSizeInBytes];
        BinaryPrimitives.WriteInt64LittleEndian(bytes, run);
        BinaryPrimitives.WriteInt64LittleEndian(bytes[sizeof(long)..], groups);
        HMACSHA256.HashData(key, bytes[..BodySize], bytes[BodySize..]);
        return bytes[..WatermarkSize].ToArray();
    }
}
