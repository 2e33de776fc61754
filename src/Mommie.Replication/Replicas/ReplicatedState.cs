using System.Buffers.Binary;
using Microsoft.Extensions.Logging;
using Mommie.Replication.Backups;
using Mommie.Replication.Codecs;
using Mommie.Replication.Messages;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Replicas;

/// <summary>
/// The application that the protocol replicates: the user's state machine, its format and version, and the backup in progress.
/// It executes batches of calls.
/// </summary>
/// <param name="machine">The user's state machine.</param>
/// <param name="node">The name of this replica.</param>
/// <param name="operatorName">The only client that may upgrade or back up.</param>
/// <param name="logger">The log.</param>
internal sealed class ReplicatedState(MachineRunner machine, string node, string operatorName, ILogger logger)
    : IReplicatedState
{
    // Execution of a batch ends once its answers take this much.
    private const int AnswerBudget = 256 << 10;
    private const int StateDigestPeriod = 1024;

    private readonly DivergenceDetector reports = new(node, logger);
    private bool isClosed;
    private PinnedSnapshot? pinned;

    /// <summary>The initial state of a restored epoch. It is read on first use, unless a snapshot has replaced it by then.</summary>
    public Func<Backup>? Origin { private get; set; }

    /// <summary>The positions of the batches that the operator has skipped.</summary>
    public HashSet<long> Skipped { private get; set; } = new HashSet<long>();

    public MachineRunner Machine => machine;

    /// <summary>How many batches have been executed.</summary>
    public long Position { get; private set; }

    public PagedValue Execute(string client, PagedValue op)
    {
        LoadOrigin();
        var answers = Run(client == operatorName, CallBatch.Decode(op), Skipped.Contains(Position + 1));

        // Often at first, so that a non-deterministic state machine shows in development; rarely later, when it costs more.
        var isSampled = long.IsPow2(Position) || Position % StateDigestPeriod == 0;
        var result = AnswerBatch.Of(Position, isSampled ? StateDigest() : 0, answers);
        reports.Observe(machine.IsLegacy ? result.Outcome : default);
        return result.Encode();
    }

    public PagedValue Snapshot()
    {
        LoadOrigin();
        var header = new ServiceHeader(machine.Format, Position, machine.Version, isClosed, pinned?.Position ?? 0);
        return header.Combine(machine.Snapshot(), pinned?.Pages ?? []);
    }

    public void Restore(PagedValue snapshot)
    {
        var (header, pages, pinnedPages) = ServiceHeader.Split(snapshot);
        (Origin, Position, isClosed) = (null, header.Position, header.IsClosed);
        pinned = header.PinnedAt > 0 ? new(header.PinnedAt, pinnedPages) : null;
        machine.Restore(pages, header.Format, header.Version);
    }

    public void LoadOrigin()
    {
        if (Origin?.Invoke() is { } backup)
        {
            Origin = null;
            Load(backup.Header, backup.Pages);
        }
    }

    /// <summary>A digest of the whole state; 0 if the state machine cannot take a snapshot.</summary>
    public long StateDigest()
    {
        try
        {
            return BinaryPrimitives.ReadInt64LittleEndian(Snapshot().Root.Span);
        }
        catch (Exception e) when (!MachineFaults.Includes(e))
        {
            ReplicationLog.NoSnapshot(logger, node, e.Message, e);
            return 0;
        }
    }

    private static long[] ArgumentsOf(Call call) =>
        call.Payload.Length is sizeof(long) or 2 * sizeof(long)
            ? [.. call.Payload.ToArray().Chunk(sizeof(long)).Select(b => BinaryPrimitives.ReadInt64LittleEndian(b))]
            : [];

    private void Load(BackupHeader header, IReadOnlyList<Page> pages)
    {
        if (!header.IsRescue)
        {
            machine.Restore(pages, header.Format, header.Version);
            return;
        }

        var rescue = Rescue.Of(pages);
        if (rescue.Snapshot is { } snapshot)
        {
            Restore(snapshot);
        }
        else if (rescue.Origin is var (first, firstPages))
        {
            Load(first, firstPages);
        }

        rescue.Batches.ForEach(batch => Run(batch.IsOperators, CallBatch.Decode(batch.Op), isSkipped: false));
        (Position, isClosed, pinned) = (0, false, null);
    }

    private List<Answer> Run(bool isOperator, CallBatch? batch, bool isSkipped)
    {
        Position++;
        if (batch is null || isSkipped)
        {
            var skipped = Answer.Reject("the operator has skipped this call's batch, so it was not executed");
            return [.. Enumerable.Repeat(skipped, Math.Min(batch?.Calls.Count ?? 0, AnswerBudget / skipped.Size))];
        }

        // Clients' reports are not authenticated. Format 2 has the replicas' own.
        reports.Observe(machine.IsLegacy ? batch.Seen : default);
        using var scope = machine.Enter();
        var answers = RunCalls(isOperator, batch, checksEach: isOperator);
        return machine.Commit() is null ? answers : RunCalls(isOperator, batch, checksEach: true);
    }

    private List<Answer> RunCalls(bool isOperator, CallBatch batch, bool checksEach)
    {
        var (answers, format) = (new List<Answer>(), machine.Format);
        for (var bytes = 0; answers.Count < batch.Calls.Count && bytes < AnswerBudget && format == machine.Format; )
        {
            var answer = Execute(isOperator, batch, batch.Calls[answers.Count]);
            if (checksEach && machine.Commit() is { } reason)
            {
                answer = Answer.Error(AnswerStatus.Failed, $"the command was undone: {reason}");
            }

            answers.Add(answer);
            bytes += answer.Size;
        }

        return answers;
    }

    // In format 1, a kind that the first release lacks gets that release's answer.
    private Answer Execute(bool isOperator, CallBatch batch, Call call) =>
        (call.Kind, machine.IsLegacy) switch
        {
            (CallKind.Command or CallKind.Upgrade, _) or (CallKind.ExactCommand, false) when isClosed => Answer.Error(
                AnswerStatus.Closed,
                "a final backup has closed this service; use the one restored from it"
            ),
            (CallKind.Command, false) when batch.KnowsFormat2 => new(AnswerStatus.Outdated, default),
            (CallKind.Command, _) or (CallKind.ExactCommand, false) => machine.Apply(call),
            (CallKind.AskFormat, false) => Answer.Ok(),
            _ when !isOperator => Answer.Reject(
                $"only the operator's client, {operatorName}, may upgrade or back up the service"
            ),
            (CallKind.BeginBackup, false) when !batch.KnowsFormat2 => Answer.Reject(
                "the service has format 2, which this version of mommie cannot back up"
            ),
            _ => Operate(call),
        };

    private Answer Operate(Call call) =>
        (call.Kind, ArgumentsOf(call)) switch
        {
            (CallKind.Ping, _) => Answer.Ok(),
            (CallKind.Upgrade, [var target]) => Upgrade(target),
            (CallKind.RaiseFormat, [CodecContext.LatestFormat]) => Attempt("the format stays 1", RaiseFormat),
            (CallKind.BeginBackup, [var isFinal]) => Attempt("there is no snapshot", () => BeginBackup(isFinal != 0)),
            (CallKind.ReadBackup or CallKind.EndBackup, [var at, ..]) when at != pinned?.Position => Answer.Reject(
                "another backup has replaced this one"
            ),
            (CallKind.ReadBackup, [_, >= 0 and var offset]) => Answer.Ok(pinned!.Read(offset)),
            (CallKind.EndBackup, [_]) => EndBackup(),
            _ => Answer.Reject("the replicas do not know this kind of call"),
        };

    private Answer Attempt(string failure, Func<Answer> operation)
    {
        try
        {
            return operation();
        }
        catch (Exception e) when (!MachineFaults.Includes(e))
        {
            ReplicationLog.CommandFailed(logger, node, failure, e);
            return Answer.Reject(
                $"{failure}: {(e is UnsupportedValueException ? e.Message : "the replicas' logs have the details")}"
            );
        }
    }

    // One step at a time, so that a mistyped version cannot stop every replica for good.
    private Answer Upgrade(long target)
    {
        if (target == machine.Version + 1L)
        {
            machine.UseVersion(machine.Version + 1);
            ReplicationLog.Upgraded(logger, node, machine.Version, Position);
        }

        return target == machine.Version
            ? Answer.Ok()
            : Answer.Reject(
                $"the service runs version {machine.Version}, and can only move to version {machine.Version + 1}"
            );
    }

    private Answer RaiseFormat()
    {
        if (machine.IsLegacy)
        {
            machine.RaiseFormat();
            ReplicationLog.FormatRaised(logger, node, machine.Format, Position);
        }

        return Answer.Ok();
    }

    private Answer BeginBackup(bool isFinal)
    {
        pinned = new(Position, machine.Snapshot());
        if (isFinal && !isClosed)
        {
            isClosed = true;
            ReplicationLog.Closed(logger, node, Position);
        }

        return Answer.Ok(new BackupHeader(Position, machine.Version, isClosed, pinned.Length, machine.Format).Encode());
    }

    private Answer EndBackup()
    {
        pinned = null;
        return Answer.Ok();
    }
}
