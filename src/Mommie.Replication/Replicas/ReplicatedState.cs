using System.Buffers;
using System.Buffers.Binary;
using Microsoft.Extensions.Logging;
using Mommie.Replication.Backups;
using Mommie.Replication.Messages;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Replicas;

/// <summary>
/// The application that the protocol replicates: the user's state machine, its version, and the backup in progress. It
/// executes batches of calls.
/// </summary>
/// <param name="machine">The user's state machine.</param>
/// <param name="node">The name of this replica.</param>
/// <param name="operatorName">The only client that may upgrade or back up.</param>
/// <param name="logger">The log.</param>
internal sealed class ReplicatedState(
    IStateMachine<ReadOnlyMemory<byte>, Answer> machine,
    string node,
    string operatorName,
    ILogger logger
)
{
    private const byte Format = 1;

    // Execution of a batch ends once its answers take this much.
    private const int AnswerBudget = 256 << 10;
    private const int StateDigestPeriod = 1024;

    private readonly DivergenceDetector divergence = new(node, logger);
    private long position;
    private int version = 1;
    private bool isClosed;
    private PinnedSnapshot? pinned;

    /// <summary>The initial state of a restored epoch. It is read on first use, unless a snapshot has replaced it by then.</summary>
    public Func<Backup>? Origin { private get; set; }

    public int LatestVersion => machine.LatestVersion;

    public PagedValue Execute(string client, PagedValue op)
    {
        LoadOrigin();
        position++;
        var answers = new List<Answer>();
        if (CallBatch.Decode(op) is { } batch)
        {
            divergence.Observe(batch.Seen);
            for (var bytes = 0; answers.Count < batch.Calls.Count && bytes < AnswerBudget; bytes += answers[^1].Size)
            {
                answers.Add(Execute(client, batch.Calls[answers.Count]));
            }
        }

        var result = AnswerBatch.Of(position, StateDigest(), answers);
        divergence.Observe(result.Outcome);
        return result.Encode();
    }

    public PagedValue Snapshot()
    {
        LoadOrigin();
        var header = new ArrayBufferWriter<byte>();
        header.WriteByte(Format);
        header.WriteInt64(position);
        header.WriteInt32(version);
        header.WriteByte(isClosed ? (byte)1 : (byte)0);
        header.WriteInt64(pinned?.Position ?? 0);
        return new(Pages.Combine([new(header.WrittenSpan.ToArray())], machine.Snapshot(), pinned?.Pages ?? []));
    }

    public void Restore(PagedValue snapshot)
    {
        if (Pages.Split(snapshot.Pages) is not [[{ Bytes.Span: [Format, ..] } first], var pages, var pinnedPages])
        {
            throw new InvalidDataException("the snapshot was not written by this version of Mommie.Replication");
        }

        Origin = null;
        var header = new ByteCursor(first.Bytes[1..]);
        position = header.ReadInt64();
        UseVersion(header.ReadInt32());
        isClosed = header.ReadByte() != 0;
        pinned = header.ReadInt64() is > 0 and var at ? new(at, pinnedPages) : null;
        machine.Restore(pages);
    }

    public void LoadOrigin()
    {
        if (Origin?.Invoke() is { } backup)
        {
            Origin = null;
            UseVersion(backup.Header.Version);
            machine.Restore(backup.Pages);
        }
    }

    private static Answer Reject(string reason) => Answer.Error(AnswerStatus.Rejected, reason);

    private static long[] ArgumentsOf(Call call) =>
        call.Payload.Length is sizeof(long) or 2 * sizeof(long)
            ? [.. call.Payload.ToArray().Chunk(sizeof(long)).Select(b => BinaryPrimitives.ReadInt64LittleEndian(b))]
            : [];

    private Answer Execute(string client, Call call) =>
        isClosed && call.Kind is (CallKind.Command or CallKind.Upgrade)
            ? Answer.Error(AnswerStatus.Closed, "a final backup has closed this service; use the one restored from it")
        : call.Kind == CallKind.Command ? machine.Apply(call.Payload)
        : client == operatorName ? Operate(call)
        : Reject($"only the operator's client, {operatorName}, may upgrade or back up the service");

    private Answer Operate(Call call) =>
        (call.Kind, ArgumentsOf(call)) switch
        {
            (CallKind.Ping, _) => Answer.Ok(),
            (CallKind.Upgrade, [var target]) => Upgrade(target),
            (CallKind.BeginBackup, [var isFinal]) => BeginBackup(isFinal != 0),
            (CallKind.ReadBackup or CallKind.EndBackup, [var at, ..]) when at != pinned?.Position => Reject(
                "another backup has replaced this one"
            ),
            (CallKind.ReadBackup, [_, >= 0 and var offset]) => Answer.Ok(pinned!.Read(offset)),
            (CallKind.EndBackup, [_]) => EndBackup(),
            _ => Reject("the replicas do not know this kind of call"),
        };

    // One step at a time, so that a mistyped version cannot stop every replica for good.
    private Answer Upgrade(long target)
    {
        if (target == version + 1L)
        {
            UseVersion(version + 1);
            ReplicationLog.Upgraded(logger, node, version, position);
        }

        return target == version
            ? Answer.Ok()
            : Reject($"the service runs version {version}, and can only move to version {version + 1}");
    }

    private void UseVersion(int target)
    {
        if (target > machine.LatestVersion)
        {
            throw new NotSupportedException(
                $"the service runs version {target} of the state machine, and this replica implements only up to "
                    + $"{machine.LatestVersion}: install an application whose LatestVersion is at least {target}"
            );
        }

        version = target;
        machine.UseVersion(target);
    }

    private Answer BeginBackup(bool isFinal)
    {
        if (isFinal && !isClosed)
        {
            isClosed = true;
            ReplicationLog.Closed(logger, node, position);
        }

        pinned = new(position, machine.Snapshot());
        return Answer.Ok(new BackupHeader(position, version, isClosed, pinned.Length).Encode());
    }

    private Answer EndBackup()
    {
        pinned = null;
        return Answer.Ok();
    }

    // Often at first, so that a non-deterministic state machine shows in development; rarely later, when it costs more.
    private long StateDigest() =>
        long.IsPow2(position) || position % StateDigestPeriod == 0
            ? BinaryPrimitives.ReadInt64LittleEndian(Snapshot().Root.Span)
            : 0;
}
