using System.Buffers.Binary;
using Mommie.Replication.Codecs;
using Mommie.Replication.Epochs;
using Mommie.Replication.Hosting;
using Mommie.Replication.Messages;
using Mommie.Replication.Sessions;
using Mommie.Replication.Testing.Judging;
using Mommie.Replication.Testing.Worlds;

namespace Mommie.Replication.Testing.Scenarios;

/// <summary>
/// A connection to a Byzantine host, which forges answers, messages, reports, chunks and links, and signs facts that are false. Its replica follows
/// the protocol: <c>mommie simulate</c> covers one that does not.
/// </summary>
internal sealed class LyingStream(Stream inner, ReplicaHost host, Cluster cluster) : UnseekableStream
{
    private const int HeaderBytes = 9;

    private static readonly Answer Forged = Answer.Ok(
        new Receipt(1L << 40, 1L << 47, [Answer.Ok(Tagged.Codec.Encode(new(-1, 0, default)))]).Encode()
    );

    private readonly Dictionary<int, Request> requests = [];
    private readonly List<byte> header = [];
    private int unread;

    // Under Raft no host may lie, so it stops before a handover to Raft.
    private bool Lies => host.Replicas.All(replica => replica.Epoch.Witnesses > 1) && cluster.Dice.Chance(0.5);

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        var count = await inner.ReadAsync(buffer, cancellationToken);
        Note(buffer.Span[..count]);
        return count;
    }

    /// <summary>Each write is a whole frame.</summary>
    public override void Write(ReadOnlySpan<byte> buffer)
    {
        requests.Remove(BinaryPrimitives.ReadInt32LittleEndian(buffer[sizeof(int)..]), out var request);
        var truth = new Answer((AnswerStatus)buffer[HeaderBytes - 1], buffer[HeaderBytes..].ToArray());
        var (status, payload) = Lies ? Lie(request, truth) : truth;
        inner.Write([
            .. BitConverter.GetBytes(payload.Length),
            .. buffer[sizeof(int)..(HeaderBytes - 1)],
            (byte)status,
            .. payload.Span,
        ]);
    }

    protected override void Dispose(bool disposing)
    {
        inner.Dispose();
        base.Dispose(disposing);
    }

    private void Note(ReadOnlySpan<byte> bytes)
    {
        foreach (var next in bytes)
        {
            if (unread > 0)
            {
                unread--;
                continue;
            }

            header.Add(next);
            if (header.Count == HeaderBytes)
            {
                var cursor = new ByteCursor(header.ToArray());
                unread = cursor.ReadInt32();
                requests[cursor.ReadInt32()] = (Request)cursor.ReadByte();
                header.Clear();
            }
        }
    }

    private Answer Lie(Request request, Answer truth) =>
        request switch
        {
            Request.Submit => cluster.Dice.Of([
                Forged,
                new(AnswerStatus.Moved, default),
                new(AnswerStatus.Expired, default),
            ]),
            Request.Vouch => Answer.Ok(Forged.Digest()),
            Request.Explain => Answer.Ok(Prose.Encode([Answer.Reject("forged").Withheld()])),
            Request.Chunks => Answer.Ok(new byte[] { 0, 1, 0, 0, 0, 42 }),
            Request.Chain => Answer.Ok(ServiceJson.Write(new Introduction([.. FalseLinks()]))),
            Request.Watch when ServiceJson.Read<HostStatus>(truth.Payload.Span) is var status => Answer.Ok(
                ServiceJson.Write(status with { Facts = [.. status.Facts, .. FalseFacts()], Build = FalseBuild() })
            ),
            _ => truth,
        };

    private BuildReport? FalseBuild() =>
        host.Current is { Epoch: { } epoch, Keys: { } keys }
            ? BuildReport.Sign(cluster.Dice.Of([.. epoch.Members]).Name, keys.Signing, epoch, 99, 99)
            : null;

    private IEnumerable<ChainLink> FalseLinks() =>
        from replica in host.Replicas
        let departure = replica.View.Current.Record.Departure
        where departure is not null
        let alone = Sign(replica, new(FactKind.Sealed, replica.Epoch.Id, departure.Proposal.Epoch.Id, departure.Step))
        select new ChainLink(
            departure.Proposal.Epoch,
            cluster.Dice.Chance(0.5) ? alone : alone with { Votes = [.. alone.Votes, .. alone.Votes] }
        );

    private IEnumerable<Certificate> FalseFacts() =>
        from replica in host.Replicas
        let record = replica.View.Current.Record
        let own = record.Own.Id
        from fact in (Fact[])(
            record switch
            {
                { Departure: { Proposal.Epoch.Id: var next, Step: var step } } =>
                [
                    new(FactKind.Sealed, own, next, step),
                    new(FactKind.Stalled, own, next, step),
                    new(FactKind.Frozen, own, next, step + 1, "00"),
                    new(FactKind.Superseded, own, "", record.Serial + 1),
                ],
                { Arrival.Step: var step } =>
                [
                    new(FactKind.Loaded, own, own, step + 1),
                    new(FactKind.Opened, own, own, 0),
                ],
                _ => [],
            }
        )
        select Sign(replica, fact);

    private Certificate Sign(EpochReplica replica, Fact fact) =>
        new(fact, [new(host.Name, replica.Keys.Signing.Sign(Purpose.Fact, fact.Encode()))]);
}
