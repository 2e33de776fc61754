using System.Diagnostics.CodeAnalysis;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Mommie.Replication.Clients;
using Mommie.Replication.Codecs;
using Mommie.Replication.Codecs.Shapes;
using Mommie.Replication.Messages;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Modules.Platform;
using Mommie.Runtime.Nodes;

namespace Mommie.Replication;

/// <summary>
/// Sends commands to a replicated state machine. Each is executed at most once, and the answered ones are linearizable.
/// Thread-safe: share one instance, which batches concurrent calls.
/// </summary>
/// <typeparam name="TCommand">What the state machine executes.</typeparam>
/// <typeparam name="TResult">What it returns.</typeparam>
public sealed class ReplicatedClient<TCommand, TResult> : IAsyncDisposable
{
    private readonly ICodec<TCommand> commands;
    private readonly ICodec<TResult> results;

    private readonly Action<int, string> warn;

    // The format that the service is believed to have, and whether an answer has shown that it has format 4.
    private volatile CodecContext format;
    private volatile bool isConfirmed;

    /// <summary>Reads a credential, and connects in the background.</summary>
    /// <param name="options">The keys, and which clients this process uses.</param>
    /// <param name="logger">The log.</param>
    /// <param name="commandCodec">Encodes commands; JSON by default.</param>
    /// <param name="resultCodec">Decodes results; JSON by default.</param>
    /// <exception cref="SettingException">A directory is missing or damaged. Before service format 3, also if another process uses it.</exception>
    [RequiresUnreferencedCode(ReflectionSupport.Requirement)]
    [RequiresDynamicCode(ReflectionSupport.Requirement)]
    public ReplicatedClient(
        ReplicationOptions options,
        ILogger? logger = null,
        ICodec<TCommand>? commandCodec = null,
        ICodec<TResult>? resultCodec = null
    )
    {
        ArgumentNullException.ThrowIfNull(options);

        // In this context the default codec inspects its type at once, and so fails now if the application was trimmed.
        using var scope = new CodecContext(ServiceFormat.Latest) { Verified = _ => { } }.Enter();
        (commands, results) = (
            JsonCodec<TCommand>.For(Usage.Command, commandCodec),
            resultCodec ?? Codec.Json<TResult>()
        );
        var log = logger ?? NullLogger.Instance;
        Connection = ServiceConnection.OfCaller(options, log);
        warn = (old, member) => ReplicationLog.Lossy(log, Clients[0], old, member);
        format = ContextOf(Connection.CodecFormat);
    }

    /// <summary>The name of the credential with which this process calls; before service format 3, its clients.</summary>
    public IReadOnlyList<string> Clients => Connection.Clients;

    /// <summary>The number of replicas in the latest epoch that this client knows of.</summary>
    public int ReplicaCount => Connection.ReplicaCount;

    internal ServiceConnection Connection { get; }

    /// <summary>Has the replicas execute a command.</summary>
    /// <param name="command">The command.</param>
    /// <param name="cancellation">Ends the wait. As after a timeout, the outcome is then unknown.</param>
    /// <returns>The state machine's result.</returns>
    /// <exception cref="CallRefusedException">The command cannot be serialised or is too large, or the credential is not valid; it was not sent.</exception>
    /// <exception cref="CommandRejectedException">The replicas rejected the command.</exception>
    /// <exception cref="CommandFailedException">The command was executed and has no usable result.</exception>
    /// <exception cref="ServiceClosedException">A final backup has closed the service.</exception>
    /// <exception cref="OutcomeUnknownException">No answer came within <see cref="ReplicationOptions.Timeout"/>.</exception>
    public Task<TResult> InvokeAsync(TCommand command, CancellationToken cancellation = default) =>
        CallAsync(command, isQuery: false, cancellation);

    /// <summary>
    /// Has one replica answer a read-only command, by <see cref="IStateMachine{TCommand, TResult}.Query"/>. The result reflects every
    /// command that was answered before. Where that needs the log, the query is sent as by <see cref="InvokeAsync"/>.
    /// </summary>
    /// <param name="query">A command that changes nothing.</param>
    /// <param name="cancellation">Ends the wait.</param>
    /// <returns>The state machine's result. The exceptions are those of <see cref="InvokeAsync"/>.</returns>
    public Task<TResult> QueryAsync(TCommand query, CancellationToken cancellation = default) =>
        CallAsync(query, isQuery: true, cancellation);

    /// <summary>Counts the replicas to which this process has a connection.</summary>
    /// <returns>The number.</returns>
    public Task<int> CountConnectedAsync() => Connection.ConnectedReplicasAsync();

    /// <summary>Stops the clients. Open calls end with an <see cref="OutcomeUnknownException"/>.</summary>
    /// <returns>When their logs are closed.</returns>
    public ValueTask DisposeAsync() => Connection.DisposeAsync();

    private async Task<TResult> CallAsync(TCommand command, bool isQuery, CancellationToken cancellation)
    {
        while (true)
        {
            var (context, wasConfirmed) = (format, isConfirmed);
            if (!TryEncode(command, context, out var call, out var refusal))
            {
                format = await OtherFormatAsync(command, context, cancellation).NoContext() ?? throw refusal;
                continue;
            }

            var answer = await (
                isQuery ? Connection.QueryAsync(call, cancellation) : Connection.SendAsync(call, cancellation)
            ).NoContext();
            if (answer.Status == AnswerStatus.Outdated && (isQuery || context.IsLegacy))
            {
                (format, isQuery) = (isQuery ? format : ContextOf(ServiceFormat.Latest), false);
            }
            else if (
                context.IsVerifying
                && !wasConfirmed
                && await LacksFormat4Async(answer, isQuery, cancellation).NoContext()
            )
            {
                format = ContextOf(ServiceFormat.Exact);
            }
            else
            {
                return Decode(answer.PayloadOrThrow(), context);
            }
        }
    }

    private CodecContext ContextOf(int number) => new(number, member => warn(number, member));

    // An older service rejects the kind of a command without executing it. It reads a query as format 2, which may fail.
    private async Task<bool> LacksFormat4Async(Answer answer, bool isQuery, CancellationToken cancellation)
    {
        if (isQuery ? answer.Status != AnswerStatus.Rejected : answer.RejectsKind)
        {
            return !isQuery;
        }

        isConfirmed |= isQuery
            ? await Connection.AskFormatAsync(cancellation).NoContext() == ServiceFormat.Latest
            : answer.Status == AnswerStatus.Ok;
        return isQuery && !isConfirmed;
    }

    // The service's real format, if the command is refused only because this client is wrong about that.
    private async Task<CodecContext?> OtherFormatAsync(
        TCommand command,
        CodecContext refusing,
        CancellationToken cancellation
    )
    {
        CodecContext[] others = [CodecContext.Exact, CodecContext.Latest];
        if (
            isConfirmed
            || !Array.Exists(
                others,
                other => other.Format != refusing.Format && TryEncode(command, other, out _, out _)
            )
        )
        {
            return null;
        }

        var actual = await Connection.AskFormatAsync(cancellation).NoContext();
        isConfirmed |= actual == refusing.Format && refusing.IsVerifying;
        return actual == refusing.Format ? null : ContextOf(actual);
    }

    private bool TryEncode(
        TCommand command,
        CodecContext context,
        out Call call,
        [NotNullWhen(false)] out CallRefusedException? refusal
    )
    {
        try
        {
            using var scope = context.Enter();
            (call, refusal) = (
                new(
                    context.IsLegacy ? CallKind.Command
                        : context.IsVerifying ? CallKind.VerifiedCommand
                        : CallKind.ExactCommand,
                    commands.Encode(command)
                ),
                null
            );
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            (call, refusal) = (default, new($"the command cannot be serialised: {e.Message}", e));
        }

        return refusal is null;
    }

    private TResult Decode(ReadOnlyMemory<byte> result, CodecContext context)
    {
        try
        {
            using var scope = context.Enter();
            return results.Decode(result.Span);
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            throw new CommandFailedException(
                $"the command was executed, but its result cannot be decoded: {e.Message}",
                e
            );
        }
    }
}
