using Mommie.Replication.Codecs;
using Mommie.Replication.Epochs;
using Mommie.Replication.Handovers;
using Mommie.Replication.Messages;
using Mommie.Replication.Network;
using Mommie.Runtime.Hosting.Chunks;
using Mommie.Runtime.Modules.Platform;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Hosting;

/// <summary>
/// Copies one pinned state into a staging epoch: it walks the Merkle tree, takes what is missing from the old epoch's hosts,
/// and has the new epoch order it.
/// </summary>
/// <param name="host">This host.</param>
/// <param name="replica">Its replica of the new epoch.</param>
/// <param name="offer">The old epoch's certificate of the state.</param>
/// <param name="isReversed">Whether it begins at the other end, so as not to repeat a slower host's work.</param>
internal sealed class Importer(ReplicaHost host, EpochReplica replica, Certificate offer, bool isReversed) : IDisposable
{
    public const int FetchBytes = 1 << 20;

    private const int FetchCount = 2048;

    // Buffers grow by doubling, so an op stays just below a power of two.
    private static int OpBytes => (int)Simulated.Limit("import", 960 << 10, 2 << 10);

    private static readonly TimeSpan FetchTime = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan LongestRest = TimeSpan.FromSeconds(1);

    private readonly Stack<TreeId> unvisited = new([StateChunk.Parse(offer.Fact.Root)]);
    private readonly List<StateChunk> op = [];
    private HostConnection? source;
    private Member? asked;
    private long opBytes;

    /// <summary>Throws what <see cref="FrameStream.IsLoss"/> describes if no old host has the state.</summary>
    public async Task RunAsync(CancellationToken cancellation)
    {
        while (
            replica.View.Current is { Staged: { } staged, Record.Arrival: { } arrival }
            && arrival.Step <= offer.Fact.Step
            && unvisited.Count > 0
        )
        {
            foreach (var chunk in await FetchAsync(Missing(staged), arrival.Predecessor, cancellation).NoContext())
            {
                if (opBytes > 0 && opBytes + chunk.Page.Bytes.Length > OpBytes)
                {
                    await FlushAsync(isLast: false, cancellation).NoContext();
                }

                op.Add(chunk);
                opBytes += chunk.Page.Bytes.Length + TreeId.Size;
                Descend(chunk.Children ?? []);
            }
        }

        await FlushAsync(isLast: true, cancellation).NoContext();
    }

    public void Dispose() => source?.Dispose();

    private static List<StateChunk> Verified(Answer answer, List<TreeId> ids)
    {
        var chunks = new List<StateChunk>();
        for (
            var cursor = new ByteCursor(answer.Status == AnswerStatus.Ok ? answer.Payload : default);
            !cursor.IsAtEnd;

        )
        {
            var (isBranch, bytes) = (cursor.ReadByte() != 0, cursor.ReadBlock());
            var chunk =
                bytes.Length > Page.MaxLength ? null
                : isBranch ? StateChunk.Branch(new(bytes))
                : StateChunk.Leaf(new(bytes));
            chunks.Add(
                chunk is not null && chunk.Id == ids.ElementAtOrDefault(chunks.Count)
                    ? chunk
                    : throw new InvalidDataException("a host has sent a chunk that was not requested")
            );
        }

        return chunks.Count == ids.Count
            ? chunks
            : throw new InvalidDataException("a host is missing a requested chunk of the service's state");
    }

    private void Descend(TreeId[] children)
    {
        foreach (var child in isReversed ? children : Enumerable.Reverse(children))
        {
            unvisited.Push(child);
        }
    }

    // An id does not say whether it is a branch, but one of several pages is.
    private List<TreeId> Missing(StagedState staged)
    {
        var missing = new List<TreeId>();
        for (var bytes = 0L; bytes < FetchBytes / 2 && missing.Count < FetchCount && unvisited.TryPop(out var id); )
        {
            if (staged.Below(id) is { } children)
            {
                Descend(children);
                continue;
            }

            missing.Add(id);
            bytes += (id.Pages == 1 ? id.Length : 0) + (Math.Min(id.Pages, TreeId.MaxChildren) * TreeId.Size);
        }

        return missing;
    }

    private async Task<List<StateChunk>> FetchAsync(List<TreeId> ids, Epoch old, CancellationToken cancellation)
    {
        var local = ids.ConvertAll(host.FindPinned);
        var remote = ids.Where((_, i) => local[i] is null).ToList();
        List<StateChunk> chunks = [.. local.OfType<TreeNode>().Select(StateChunk.Of)];

        // The signers of the certificate come early: an honest one is among them, and has the state.
        var sources = old
            .Members.OrderBy(member => replica.FailedSources.ContainsKey(member.Name))
            .ThenBy(member => !offer.Votes.Any(vote => vote.Signer == member.Name))
            .ToList();
        for (var attempts = 0; remote.Count > 0; )
        {
            using var deadline = new Deadline(FetchTime * (1 + (attempts / sources.Count)), cancellation);
            try
            {
                asked = source is null ? sources[attempts++ % sources.Count] : asked;
                source ??= await ConnectAsync(old, asked!, deadline.Token).NoContext();
                var answer = await source.AskAsync(Request.Chunks, TreeId.WriteAll(remote), deadline.Token).NoContext();
                return [.. chunks, .. Verified(answer, remote)];
            }
            catch (Exception e)
                when (FrameStream.IsLoss(e) && !cancellation.IsCancellationRequested && attempts < 3 * sources.Count)
            {
                source?.Dispose();
                source = null;
                replica.FailedSources[asked!.Name] = true;
            }
        }

        return chunks;
    }

    private async Task<HostConnection> ConnectAsync(Epoch old, Member member, CancellationToken cancellation)
    {
        var connection = await HostConnection.OpenAsync(host.AddressOf(old, member), old.Tag, cancellation).NoContext();
        try
        {
            var signature =
                connection.Pin == member.TlsPin
                    ? replica.Keys.Signing.Sign(Purpose.Hello, MemberKeys.HelloText(old, member.Name))
                    : throw new InvalidDataException(
                        $"{member.Name} presented a TLS key other than the one in the service's configuration"
                    );
            var hello = ServiceJson.Write(new Hello(host.Name, IsMember: true, [signature]));
            await connection.AskAsync(Request.Hello, hello, cancellation).NoContext();
            return connection;
        }
        catch
        {
            connection.Dispose();
            throw;
        }
    }

    // While the old epoch serves, the copy rests for as long as each op took: it shares disks and processors with the calls.
    private async Task FlushAsync(bool isLast, CancellationToken cancellation)
    {
        var (branches, leaves) = (
            op.FindAll(chunk => chunk.Children is not null),
            op.FindAll(chunk => chunk.Children is null)
        );
        List<Call> calls =
        [
            new(CallKind.Certificate, ServiceJson.Write(offer)),
            Call.Of(CallKind.Import, branches.Count),
        ];
        var batch = new CallBatch(CallBatch.NewNonce(), default, calls).Encode();
        op.Clear();
        opBytes = 0;
        var start = Clock.Timestamp;
        await replica
            .Lanes.SubmitAsync(new([.. batch.Pages, .. branches.Concat(leaves).Select(chunk => chunk.Page)]))
            .WaitAsync(cancellation)
            .NoContext();
        if (!isLast && offer.Fact.Kind == FactKind.Pinned)
        {
            await Clock
                .DelayAsync(TimeSpan.FromTicks(Math.Min(Clock.Since(start).Ticks, LongestRest.Ticks)), cancellation)
                .NoContext();
        }
    }
}
