using Microsoft.Extensions.Logging;
using Mommie.Replication.Codecs;
using Mommie.Replication.Codecs.Shapes;
using Mommie.Replication.Messages;
using Mommie.Replication.State;
using Mommie.Runtime.Hosting.Observing;
using Mommie.Runtime.Modules.Platform;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Execution;

/// <summary>Turns a typed state machine into one over bytes, and a command's exceptions into error answers.</summary>
internal sealed class CommandExecutor<TCommand, TResult>(
    IStateMachine<TCommand, TResult> machine,
    ICodec<TCommand>? commandCodec,
    ICodec<TResult>? resultCodec,
    string node,
    ILogger logger
) : ICommandExecutor
{
    // Not a setting: replicas must agree on it.
    private const int MaxResultBytes = 2 << 20;

    private readonly ICodec<TCommand> commands = JsonCodec<TCommand>.For(Usage.Command, commandCodec);
    private readonly ICodec<TResult> results = JsonCodec<TResult>.For(Usage.General, resultCodec);
    private readonly LogLimiter limiter = new();
    private Func<object>? snapshot;
    private readonly CopyWatch copies = new();
    private readonly InitialFields initial = new(machine);
    private OutOfMemoryException? outOfMemory;

    public int LatestVersion => machine.LatestVersion;

    public ICheckedState? Checked => machine is ICheckedState { NeedsCheck: true } state ? state : null;

    public object Instance => machine;

    public InitialFields Fields => initial;

    private static bool IsAtomic => CodecContext.Current is { Settled.Rules.IsAtomic: true };

    private static string Outcome =>
        IsAtomic ? "the command has no effect, because " : "the command was executed, but ";

    public OutOfMemoryException? TakeOutOfMemory() => Interlocked.Exchange(ref outOfMemory, null);

    public Answer Apply(Call call) => Run(call, isQuery: false);

    public Answer Query(Call query) => Run(query, isQuery: true);

    // The application may return a list that it goes on changing.
    public IReadOnlyList<Page> Snapshot() =>
        machine.Snapshot() is var pages && pages is DeferredPages ? pages : [.. pages];

    public void Restore(IReadOnlyList<Page> pages)
    {
        if (!IsAtomic)
        {
            machine.Restore(pages);
            return;
        }

        // An undo compares the fields with those at its checkpoint. Any other snapshot has none, so a second Restore must change nothing.
        var isInDoubt = CodecContext.Current is { IsCheckpoint: false } && initial.AreInDoubt;
        ResetAndRestore(pages);
        if (isInDoubt)
        {
            var once = initial.Observe();
            ResetAndRestore(pages);
            if (initial.FindNeglected(once))
            {
                ResetAndRestore(pages);
            }
        }
    }

    public void UseVersion(int version) => initial.Exempt(() => machine.UseVersion(version));

    // Exceptions are classified after the stack has unwound, when what the command allocated can be collected.
    private Answer Run(Call call, bool isQuery)
    {
        var (status, step) = (AnswerStatus.Rejected, "the replicas cannot decode the command");
        try
        {
            Constants.BeginCommand();
            var command = Decode(call);
            (status, step) = (AnswerStatus.Failed, null);
            var result = isQuery ? machine.Query(command) : Execute(command);
            step = $"{Outcome}its result cannot be serialised";
            return Encode(call, result);
        }
        catch (CommandRejectedException e) when (step is null)
        {
            return Answer.Reject(e.Message);
        }
        catch (Exception e)
        {
            // A caller chooses the bytes, and so any exception that the application's codec can throw.
            var isInput = status == AnswerStatus.Rejected && CodecContext.Current is { IsVerifying: true };
            if (!isQuery && (isInput ? LocalFaults.Includes(e) : MachineFaults.Includes(e)))
            {
                throw;
            }

            outOfMemory ??= isQuery ? null : MachineFaults.OutOfMemoryIn(e);
            var isRefusal = IsAtomic && e is UnsupportedValueException;
            return Error(status, step ?? (isRefusal ? Answer.Undone : $"{Answer.Threw} {e.GetType().Name}"), e);
        }
        finally
        {
            Constants.EndCommand();
        }
    }

    // An index that is not cleared refuses its keys. A migration has other reasons to throw.
    private void ResetAndRestore(IReadOnlyList<Page> pages)
    {
        try
        {
            initial.Reset();
            machine.Restore(pages);
        }
        catch (ArgumentException) when (CodecContext.Current is { IsMigrating: false } && initial.NeglectAll())
        {
            ResetAndRestore(pages);
        }
    }

    // From format 6 on, a command fails rather than lose a value. A simulation runs one executor inside another.
    private TResult Execute(TCommand command)
    {
        if (CodecContext.Current is not { Rules.IsAtomic: true } context)
        {
            return machine.Apply(command);
        }

        var outer = (context.Copies, context.Lost);
        try
        {
            (context.Copies, context.Lost) = (copies, static refusal => throw refusal);
            var result = machine.Apply(command);
            (context.Copies, context.Lost) = (null, null);
            copies.RequireStored(snapshot ??= machine.Snapshot);
            return result;
        }
        finally
        {
            (context.Copies, context.Lost) = outer;
            copies.Clear();
        }
    }

    // Clients of earlier releases still call in their own formats. A query in a later one is read in the service's.
    private static CodecContext? FormatOf(Call call, bool isInput) =>
        CodecContext.Current?.Settled is { } service
            ? service.ForCall(Math.Min(call.CommandFormat, service.Format), isInput)
            : null;

    private TCommand Decode(Call call)
    {
        using var scope = FormatOf(call, isInput: true)?.Enter();
        return commands.Decode(call.Payload.Span);
    }

    private Answer Encode(Call call, TResult result)
    {
        using var scope = FormatOf(call, isInput: false)?.Enter();
        var bytes = results.Encode(result);
        return bytes.Length <= MaxResultBytes
            ? Answer.Ok(bytes)
            : Answer.Error(
                AnswerStatus.Failed,
                $"{Outcome}its result takes {bytes.Length} bytes and the limit is {MaxResultBytes}"
            );
    }

    // An exception's own message may vary with the runtime and the locale, so answers include only the codec's.
    private Answer Error(AnswerStatus status, string reason, Exception cause)
    {
        if (limiter.Allows(TimeSpan.FromMilliseconds(Clock.Milliseconds)))
        {
            var shown = cause is UnsupportedValueException refusal ? refusal.Corrected() : cause;
            ReplicationLog.CommandFailed(logger, node, reason, shown);
        }

        // Two builds may fail to decode a command for different reasons, and before format 6 they must give the same answer.
        var hasFixedText =
            CodecContext.Current is { } context
            && (context.IsLegacy || (context.IsPortable && status == AnswerStatus.Rejected))
            && !(IsAtomic && cause is UnsupportedValueException { IsEarly: true });
        return Answer.Error(
            status,
            cause is UnsupportedValueException && !hasFixedText
                ? $"{reason}: {cause.Message}"
                : $"{reason}; the replicas' logs have the details"
        );
    }
}
