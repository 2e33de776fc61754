using System.Buffers.Binary;
using Mommie.Replication.Codecs;
using Mommie.Replication.Epochs;
using Mommie.Replication.Messages;
using Mommie.Replication.Sessions;

namespace Mommie.Replication.Execution;

/// <summary>Executes the calls of a batch: callers' commands, and the operator's upgrades and backups.</summary>
internal sealed partial class ReplicatedState
{
    // Execution of a batch ends once its answers take this much.
    private const int AnswerBudget = 256 << 10;

    private static readonly Answer ClosedAnswer = Answer.Error(
        AnswerStatus.Closed,
        "a final backup has closed this service; use the one restored from it"
    );

    private static readonly Answer OldEncodingAnswer = Answer.Error(
        AnswerStatus.Outdated,
        "the command was not executed, because its encoding is older than service format 5: upgrade this caller, or restart it"
    );

    List<Answer> ISessionApplication.Run(bool isOperator, Envelope envelope, Func<Call, Answer?> intercept)
    {
        var answers = RunChecked(isOperator, envelope.Calls, call =>
            intercept(call) ?? Execute(isOperator, knowsFormat2: true, call)
        );
        if (answers.Exists(answer => answer.IsWithheld))
        {
            Explained?.Invoke(envelope, answers);
        }

        return answers;
    }

    bool ISessionApplication.Switch(int format, int firstVersion)
    {
        if (machine.Format == ServiceFormat.Portable && format >= ServiceFormat.Atomic)
        {
            return RaiseToAtomic().Status == AnswerStatus.Ok;
        }

        if (!IsNew || firstVersion == 0)
        {
            return false;
        }

        // Step by step, as an operator would. The choice is final even if a step is refused, since hosts hold their callers until then.
        Sessions.SkipNumber();
        while (machine.Version < firstVersion && Upgrade(machine.Version + 1L).Status == AnswerStatus.Ok) { }

        return true;
    }

    private static long[] ArgumentsOf(Call call) =>
        call.Payload.Length is sizeof(long) or 2 * sizeof(long)
            ? [.. call.Payload.ToArray().Chunk(sizeof(long)).Select(b => BinaryPrimitives.ReadInt64LittleEndian(b))]
            : [];

    private List<Answer> Run(LoggedBatch logged)
    {
        Position++;
        var (client, isOperator, isSkipped, op) = logged;
        if (CallBatch.Decode(Epoch is null ? op.Pages : [.. op.Pages.Take(1)]) is not { } batch)
        {
            return [];
        }

        // A client of the first release has no session. It sends unanswered calls again.
        if (Epoch is { } epoch && (batch.KnowsFormat2 || !epoch.Record.Own.Configuration.HasClientLanes))
        {
            var executor = new SessionExecutor(this, epoch, client, isSkipped, Observer);
            return RunCalls(batch.Calls, call => executor.Execute(call, op.Pages.Skip(1)));
        }

        return (Epoch?.Record.Phase, isSkipped) switch
        {
            (Phase.Frozen, _) => [],
            (Phase.Sealed, _) => RunCalls(batch.Calls, _ =>
                Answer.Error(
                    AnswerStatus.Closed,
                    "the service has been reconfigured, and this client is too old to follow it"
                )
            ),
            (_, true) => RunCalls(batch.Calls, _ => Answer.Skipped),
            _ => RunChecked(isOperator, batch.Calls, call => Execute(isOperator, batch.KnowsFormat2, call)),
        };
    }

    private List<Answer> RunChecked(bool isOperator, List<Call> calls, Func<Call, Answer> execute)
    {
        using var scope = machine.Enter();
        var answers = RunCalls(calls, isOperator ? Checked : execute);
        return machine.Commit() is null ? answers : RunCalls(calls, Checked);

        Answer Checked(Call call) =>
            execute(call) is var answer && machine.Commit() is { } reason
                ? Worded(Answer.Error(AnswerStatus.Failed, $"{Answer.Undone}: {reason}"))
                : answer;
    }

    private List<Answer> RunCalls(List<Call> calls, Func<Call, Answer> execute)
    {
        var (answers, format) = (new List<Answer>(calls.Count), Format);
        for (var bytes = 0; answers.Count < calls.Count && bytes < AnswerBudget && format == Format; )
        {
            answers.Add(execute(calls[answers.Count]));
            bytes += answers[^1].Size;
        }

        return answers;
    }

    private Answer Worded(Answer answer) => machine.Rules.IsAtomic && Epoch is not null ? answer.Withheld() : answer;

    private Answer? Refusal(Call command) =>
        isClosed ? ClosedAnswer
        : machine.Rules.IsAtomic && command.Kind != CallKind.PortableCommand ? OldEncodingAnswer
        : null;

    // In format 1, a kind that the first release lacks gets that release's answer.
    private Answer Execute(bool isOperator, bool knowsFormat2, Call call) =>
        (call.Kind, machine.IsLegacy) switch
        {
            (CallKind.VerifiedCommand or CallKind.PortableCommand, _) when call.CommandFormat <= machine.Format =>
                Refusal(call) ?? Worded(machine.Apply(call)),
            (CallKind.Command or CallKind.Upgrade, _) or (CallKind.ExactCommand, false) when isClosed => ClosedAnswer,
            (CallKind.Command, false) when knowsFormat2 => new(AnswerStatus.Outdated, default),
            (CallKind.Command, _) or (CallKind.ExactCommand, false) => Refusal(call) ?? machine.Apply(call),
            (CallKind.AskFormat, false) => Answer.Ok(machine.Rules.IsVerifying ? new[] { (byte)Format } : default),
            _ when !isOperator => Answer.Reject(
                $"{Answer.OperatorOnly}, {Epoch?.Record.Own.Configuration.Operator.Name ?? operatorName}, may upgrade or back up the service"
            ),
            (CallKind.BeginBackup, false) when !knowsFormat2 => Answer.Reject(
                "the service has format 2, which this version of mommie cannot back up"
            ),
            _ => Operate(call),
        };

    private Answer Operate(Call call) =>
        (call.Kind, ArgumentsOf(call)) switch
        {
            (CallKind.Ping, _) => Answer.Ok(),
            (CallKind.Upgrade, [var target]) => Upgrade(target),
            (CallKind.RaiseFormat, [ServiceFormat.Exact]) => Attempt("the format stays 1", () =>
                RaiseFormat(ServiceFormat.Exact)
            ),
            (CallKind.RaiseFormat, [ServiceFormat.Verified]) when Epoch is not null => Attempt(
                "the format stays 3",
                () => RaiseFormat(ServiceFormat.Verified)
            ),
            _ when call.RaisesToPortable && Epoch is not null => Attempt($"the format stays {Format}", () =>
                RaiseFormat(ServiceFormat.Portable, StaticTable.Decode(call.Payload[sizeof(long)..]))
            ),
            (CallKind.RaiseFormat, [ServiceFormat.Atomic]) when machine.Rules.IsPortable => RaiseToAtomic(),
            (CallKind.Adopt, _) when Epoch is null => Attempt($"the format stays {Format}", () => Adopt(call)),
            (CallKind.BeginBackup, [var isFinal]) => Attempt("there is no snapshot", () => BeginBackup(isFinal != 0)),
            (CallKind.ReadBackup or CallKind.EndBackup, [var at, ..]) when at != pinned?.Position => Answer.Reject(
                "another backup has replaced this one"
            ),
            (CallKind.ReadBackup, [_, >= 0 and var offset]) => Answer.Ok(pinned!.Read(offset)),
            (CallKind.EndBackup, [_]) => EndBackup(),
            _ => Answer.Reject(Answer.UnknownKind),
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
            return Worded(
                Answer.Reject(
                    $"{failure}: {(e is UnsupportedValueException ? e.Message : "the replicas' logs have the details")}"
                )
            );
        }
    }

    // One step at a time, so that a mistyped version cannot stop every replica for good.
    private Answer Upgrade(long target)
    {
        if (target == machine.Version + 1L)
        {
            // A build that lacks the version must stop. To answer would make it diverge.
            machine.RequireVersion((int)target);
            return machine.Reencodes((int)target)
                ? Attempt($"the version stays {machine.Version}", RaiseVersion)
                : RaiseVersion();
        }

        return target == machine.Version
            ? Answer.Ok()
            : Answer.Reject(
                $"the service runs version {machine.Version}, and can only move to version {machine.Version + 1}"
            );
    }

    private Answer RaiseVersion()
    {
        machine.RaiseVersion(machine.Version + 1);
        ReplicationLog.Upgraded(logger, node, machine.Version, Position);
        return Answer.Ok();
    }

    private Answer RaiseToAtomic() => Attempt("the format stays 5", () => RaiseFormat(ServiceFormat.Atomic));

    private Answer RaiseFormat(int target, StaticTable? table = null)
    {
        if (machine.Format < target)
        {
            machine.RaiseFormat(target, table);
            if (Sessions.Rules != machine.Rules.SessionRules)
            {
                RaiseSessions(hasOldCallers: true);
            }

            ReplicationLog.FormatRaised(logger, node, machine.Format, Position);
        }

        return Answer.Ok();
    }

    private void RaiseSessions(bool hasOldCallers)
    {
        if (machine.Rules.SessionRules == SessionRules.Strict && Epoch?.Record.Own.Configuration is { } configuration)
        {
            Sessions.BecomeStrict(hasOldCallers ? Sessions.Callers.All.Append(configuration.Operator) : []);
        }
    }

    private Answer Adopt(Call call)
    {
        var first = ServiceJson.Read<Epoch>(call.Payload.Span);
        if (machine.IsLegacy)
        {
            machine.RaiseFormat(ServiceFormat.Exact);
        }

        Begin(EpochRecord.Initial(first, null));
        ReplicationLog.FormatRaised(logger, node, Format, Position);
        return Answer.Ok(ServiceJson.Write(first));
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
