using System.Diagnostics.CodeAnalysis;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Mommie.Replication.Clients;
using Mommie.Replication.Codecs;
using Mommie.Replication.Codecs.Shapes;
using Mommie.Replication.Directories;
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
    private readonly CodecContext context;

    /// <summary>Reads a credential, and connects in the background.</summary>
    /// <param name="options">The keys, and the credential that this process uses.</param>
    /// <param name="logger">The log.</param>
    /// <param name="commandCodec">Encodes commands; JSON by default.</param>
    /// <param name="resultCodec">Decodes results; JSON by default.</param>
    /// <exception cref="SettingException">A directory is missing or damaged.</exception>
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
        var observer = new CodecObserver(
            _ => { },
            caution => ReplicationLog.Caution(log, Clients?[0] ?? "the client", caution)
        );
        var outer = new CodecContext(ServiceFormat.Latest) { Observer = observer };
        context = outer.ForCall(ServiceFormat.Latest, isInput: false);

        // In this context the default codec inspects its type at once, and so fails now if the application was trimmed.
        using var scope = outer.Enter();
        (commands, results) = (
            JsonCodec<TCommand>.For(Usage.Command, commandCodec),
            resultCodec ?? Codec.Json<TResult>()
        );

        Connection = new(CallerDirectory.For(options) ?? throw CallerDirectory.Missing(options), options);
        Clients = options.Clients.Count > 0 ? [.. options.Clients.Distinct()] : [Connection.Sessions.Directory.Name];
    }

    /// <summary>The name of the credential with which this process calls.</summary>
    public IReadOnlyList<string> Clients { get; }

    /// <summary>The number of replicas in the latest epoch that this client knows of.</summary>
    public int ReplicaCount => Connection.Sessions.Chain.Head.Members.Count;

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
    public Task<int> CountConnectedAsync() => Task.FromResult(Connection.Sessions.Connected);

    /// <summary>Stops the client. Open calls end with an <see cref="OutcomeUnknownException"/>.</summary>
    /// <returns>When it has stopped.</returns>
    public ValueTask DisposeAsync() => Connection.DisposeAsync();

    // One method for both, since each further async frame costs every call an allocation.
    private async Task<TResult> CallAsync(TCommand command, bool isQuery, CancellationToken cancellation)
    {
        var (call, start) = (Encode(command), Clock.Milliseconds);
        try
        {
            var answer = await (
                isQuery ? Connection.QueryAsync(call, cancellation) : Connection.SendAsync(call, start, cancellation)
            ).NoContext();
            if (isQuery && answer.Status == AnswerStatus.Outdated)
            {
                // A query that has to be ordered keeps the timeout that has begun.
                answer = await Connection.SendAsync(call, start, cancellation).NoContext();
            }

            return answer.IsOutOfMemory && !isQuery
                ? throw new OutcomeUnknownException(
                    "a replica ran out of memory while it executed the command, and the others may have completed it"
                )
                : Decode(answer.PayloadOrThrow());
        }
        catch (OutcomeUnknownException e) when (isQuery)
        {
            throw Connection.UnansweredQuery(e);
        }
    }

    private Call Encode(TCommand command)
    {
        try
        {
            using var scope = context.Enter();
            return new(CallKind.PortableCommand, commands.Encode(command));
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            throw new CallRefusedException($"the command cannot be serialised: {Cautions.Corrected(e.Message)}", e);
        }
    }

    private TResult Decode(ReadOnlyMemory<byte> result)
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
