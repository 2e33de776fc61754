using Mommie.Runtime.Modules.Tokens;

namespace Mommie.Runtime.Hosting;

/// <summary>How much room and time the host of a node gives to others. Every queue and every wait has one of these limits.</summary>
public sealed record HostLimits
{
    /// <summary>The largest batch.</summary>
    public int FrameBytes { get; init; } = 16 << 20;

    /// <summary>How many connections may be open that have not yet proved who they are; a further one ends the oldest.</summary>
    public int UnauthenticatedConnections { get; init; } = 512;

    /// <summary>How long a connection may take to prove who it is.</summary>
    public TimeSpan HandshakeTime { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>The first pause before a lost connection is tried again; it doubles up to <see cref="LongestPause"/>.</summary>
    public TimeSpan ShortestPause { get; init; } = TimeSpan.FromMilliseconds(50);

    /// <summary>The longest pause before anything is tried again.</summary>
    public TimeSpan LongestPause { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>A connection on which nothing came for so long is closed.</summary>
    public TimeSpan SilenceTime { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>A verifier that was owed something for so long without a connection is given up.</summary>
    public TimeSpan GiveUpTime { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>A verifier with more pending is given up; four times as much is allowed while it keeps acknowledging.</summary>
    public long OwedBytes { get; init; } = 64L << 20;

    /// <summary>
    /// How much is kept of what every verifier has acknowledged and the node has not retired: a verifier that comes back
    /// without its memory gets it again.
    /// </summary>
    public long KeptBytes { get; init; } = 16L << 20;

    /// <summary>
    /// The size at which the write-ahead log is replaced by a snapshot, unless that is less than 1.5 times the last snapshot.
    /// </summary>
    public long LogBytes { get; init; } = 1L << 20;

    /// <summary>How much is remembered of what others may name by its hash; it is sent whole where it was forgotten.</summary>
    public long ContentBytes { get; init; } = 64L << 20;

    /// <summary>
    /// How much the node holds of one issuer through one sender. What the program does not RETIRE stays, and a full quota defers
    /// further statements.
    /// </summary>
    public long IssuerBytes { get; init; } = 64L << 20;

    /// <summary>
    /// The quota for the chunked values of each TYPE in one principal's unretired statements, each chunk counted once. A principal
    /// without an address gets <see cref="IssuerBytes"/> instead.
    /// </summary>
    public long ChunkBytes { get; init; } = 4L << 30;

    /// <summary>How many bytes wait in one connection before statements for it stay in their queue.</summary>
    public int ConnectionBytes { get; init; } = 1 << 20;

    /// <summary>How long an acknowledgement waits for something that it can travel with.</summary>
    public TimeSpan AcknowledgementTime { get; init; } = TimeSpan.FromMilliseconds(100);

    /// <summary>How many calls of one INPUT wait at a node before the application has to.</summary>
    public int WaitingCalls { get; init; } = 1024;

    /// <summary>The largest call, serialised. A larger one fails with a <see cref="CallRefusedException"/>.</summary>
    public int CallBytes { get; init; } = 2 << 20;

    /// <summary>The least time between two snapshots, unless the write-ahead log outgrows <see cref="LogBytes"/> many times over.</summary>
    internal TimeSpan SnapshotInterval { get; init; }

    /// <summary>The most entries of any cache. No promise depends on it, and simulations shrink it to show that.</summary>
    internal int CacheEntries { get; init; } = Notary.DefaultCacheEntries;

    /// <summary>Whether fields travel by their hash also where that saves nothing: the values of a simulation are all short.</summary>
    internal bool HashesShortFields { get; init; }

    /// <summary>
    /// The limits of one among several clients of a gateway. They share the sizes that a node fills in normal operation, down to a
    /// floor. Their logs differ in size, so that they are not all compacted, or all full, at once.
    /// </summary>
    internal HostLimits ShareOf(int index, int clients)
    {
        var logBytes = LogBytes / Math.Min(clients, 16);
        return this with
        {
            KeptBytes = KeptBytes / Math.Min(clients, 64),
            LogBytes = logBytes + (logBytes / clients * index),
        };
    }
}
