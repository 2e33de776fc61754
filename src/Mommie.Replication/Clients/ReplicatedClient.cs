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
    private const long QuestionMilliseconds = 1_000;

    private readonly ICodec<TCommand> commands;
    private readonly ICodec<TResult> results;

    private readonly Action<int, string> warn;
    private readonly CodecObserver observer;

    // The format that the service is believed to have, and the latest one that an answer has shown it to accept.
    private volatile CodecContext format;
    private volatile int confirmed;
    private long nextQuestion;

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

        var log = logger ?? NullLogger.Instance;
        observer = new(
            _ => { },
            caution => ReplicationLog.Caution(log, Connection?.Clients[0] ?? "the client", caution)
        );

        // In this context the default codec inspects its type at once, and so fails now if the application was trimmed.
        using var scope = new CodecContext(ServiceFormat.Latest) { Observer = observer }.Enter();
        (commands, results) = (
            JsonCodec<TCommand>.For(Usage.Command, commandCodec),
            resultCodec ?? Codec.Json<TResult>()
        );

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
    /// <exception cref="CommandFailedException">The command has failed, or this client cannot decode its result.</exception>
    /// <exception cref="ServiceClosedException">A final backup has closed the service.</exception>
    /// <exception cref="OutcomeUnknownException">No answer came within <see cref="ReplicationOptions.Timeout"/>, or a replica ran out of memory.</exception>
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

    // One method for both, since each further async frame costs every call an allocation.
    private async Task<TResult> CallAsync(TCommand command, bool isQuery, CancellationToken cancellation)
    {
        var (context, isReadOnly) = (format, isQuery);
        long? askedAt = null;
        try
        {
            while (true)
            {
                var wasConfirmed = context.Format <= confirmed;
                if (!TryEncode(command, context, out var call, out var refusal))
                {
                    context = await OtherFormatAsync(command, context, cancellation).NoContext() ?? throw refusal;
                    continue;
                }

                // A running caller keeps its encoding when the service is upgraded, unless that encoding gets one of its values wrong.
                if (
                    observer.NeedsPortableFormat
                    && !context.IsPortable
                    && Clock.Milliseconds >= nextQuestion
                    && await AskFormatAsync(cancellation).NoContext() is { IsPortable: true } raised
                )
                {
                    context = raised;
                    continue;
                }

                // A query that has to be ordered keeps the timeout that has begun.
                var start = askedAt ?? Clock.Milliseconds;
                var answer = await (
                    isQuery
                        ? Connection.QueryAsync(call, cancellation)
                        : Connection.SendAsync(call, start, cancellation)
                ).NoContext();
                if (answer.Status == AnswerStatus.Outdated && isQuery)
                {
                    (isQuery, askedAt) = (false, start);
                }
                else if (answer.Status == AnswerStatus.Outdated && !context.IsPortable)
                {
                    context = format = ContextOf(ServiceFormat.Latest);
                }
                else if (
                    context.IsVerifying
                    && !wasConfirmed
                    && await OlderFormatAsync(answer, context, isQuery, cancellation).NoContext() is { } older
                )
                {
                    context = older;
                }
                else
                {
                    return answer.IsOutOfMemory && !isReadOnly
                        ? throw new OutcomeUnknownException(
                            "a replica ran out of memory while it executed the command, and the others may have completed it"
                        )
                        : Decode(answer.PayloadOrThrow(), context);
                }
            }
        }
        catch (OutcomeUnknownException e) when (isReadOnly)
        {
            throw Connection.UnansweredQuery(e);
        }
    }

    private CodecContext ContextOf(int number) =>
        new CodecContext(number, member => warn(number, member)) { Observer = observer }.ForCall(
            number,
            isInput: false
        );

    private async Task<CodecContext> AskFormatAsync(CancellationToken cancellation)
    {
        var actual = Math.Min(await Connection.AskFormatAsync(cancellation).NoContext(), ServiceFormat.Latest);
        confirmed = actual;
        nextQuestion = Clock.Milliseconds + QuestionMilliseconds;
        return format = ContextOf(actual);
    }

    // An older service rejects the kind of a command without executing it. It reads a query in its own format, which may fail.
    private async Task<CodecContext?> OlderFormatAsync(
        Answer answer,
        CodecContext tried,
        bool isQuery,
        CancellationToken cancellation
    )
    {
        if (isQuery)
        {
            return
                answer.Status == AnswerStatus.Rejected
                && await AskFormatAsync(cancellation).NoContext() is var actual
                && actual.Format < tried.Format
                ? actual
                : null;
        }

        if (answer.Status == AnswerStatus.Ok)
        {
            confirmed = tried.Format;
        }

        return answer.RejectsKind ? format = ContextOf(ServiceFormat.Of(tried.Format - 1).Encoding) : null;
    }

    // The service's real format, if the command is refused only because this client is wrong about that.
    private async Task<CodecContext?> OtherFormatAsync(
        TCommand command,
        CodecContext refusing,
        CancellationToken cancellation
    )
    {
        int[] encodings = [ServiceFormat.Exact, ServiceFormat.Verified, ServiceFormat.Portable];
        return
            Array.Exists(encodings, other =>
                other >= confirmed
                && other != refusing.Format
                && TryEncode(command, new CodecContext(other).ForCall(other, isInput: false), out _, out _)
            )
            && await AskFormatAsync(cancellation).NoContext() is var actual
            && actual.Format != refusing.Format
            ? actual
            : null;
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
            (call, refusal) = (Call.Command(context.Format, commands.Encode(command)), null);
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            (call, refusal) = (default, new($"the command cannot be serialised: {Cautions.Corrected(e.Message)}", e));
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
