using System.Reflection;
using Microsoft.Extensions.Logging;
using Mommie.Replication.Messages;
using Mommie.Runtime.Hosting.Observing;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Replicas;

/// <summary>Turns a typed state machine into one over bytes, and a command's exceptions into error answers.</summary>
internal sealed class CommandExecutor<TCommand, TResult>(
    IStateMachine<TCommand, TResult> machine,
    ICodec<TCommand> commands,
    ICodec<TResult> results,
    string node,
    ILogger logger
) : IStateMachine<ReadOnlyMemory<byte>, Answer>
{
    // Not a setting: replicas must agree on it.
    private const int MaxResultBytes = 2 << 20;

    private readonly LogLimiter limiter = new();

    public int LatestVersion => machine.LatestVersion;

    public Answer Apply(ReadOnlyMemory<byte> command)
    {
        // An exception's own message may vary with the runtime and the locale, so answers do not include it.
        TCommand decoded;
        try
        {
            decoded = commands.Decode(command.Span);
        }
        catch (Exception e) when (!IsMachineFault(e))
        {
            return Error(AnswerStatus.Rejected, "the replicas cannot decode the command", e);
        }

        try
        {
            return Encode(machine.Apply(decoded));
        }
        catch (CommandRejectedException e)
        {
            return Answer.Error(AnswerStatus.Rejected, e.Message);
        }
        catch (Exception e) when (!IsMachineFault(e))
        {
            return Error(AnswerStatus.Failed, $"the state machine threw {e.GetType().Name}", e);
        }
    }

    public IReadOnlyList<Page> Snapshot() => machine.Snapshot();

    public void Restore(IReadOnlyList<Page> pages) => machine.Restore(pages);

    public void UseVersion(int version) => machine.UseVersion(version);

    // Other replicas would not get such an exception, so answering it would make this one diverge.
    private static bool IsMachineFault(Exception e) =>
        e switch
        {
            // BinaryReader's response to a truncated command.
            EndOfStreamException => false,
            OutOfMemoryException or InsufficientExecutionStackException or ThreadInterruptedException => true,
            IOException or UnauthorizedAccessException or TimeoutException or OperationCanceledException => true,
            TypeLoadException or MissingMemberException or BadImageFormatException or ReflectionTypeLoadException =>
                true,
            AggregateException all => all.InnerExceptions.Any(IsMachineFault),
            _ => e.InnerException is { } cause && IsMachineFault(cause),
        };

    private Answer Encode(TResult result)
    {
        try
        {
            var bytes = results.Encode(result);
            return bytes.Length <= MaxResultBytes
                ? Answer.Ok(bytes)
                : Answer.Error(
                    AnswerStatus.Failed,
                    $"the command was executed, but its result takes {bytes.Length} bytes and the limit is {MaxResultBytes}"
                );
        }
        catch (Exception e) when (!IsMachineFault(e))
        {
            return Error(AnswerStatus.Failed, "the command was executed, but its result cannot be serialised", e);
        }
    }

    private Answer Error(AnswerStatus status, string reason, Exception cause)
    {
        if (limiter.Allows(TimeSpan.FromMilliseconds(Environment.TickCount64)))
        {
            ReplicationLog.CommandFailed(logger, node, reason, cause);
        }

        return Answer.Error(status, $"{reason}; the replicas' logs have the details");
    }
}
