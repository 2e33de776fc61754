using System.Runtime.CompilerServices;
using Microsoft.Extensions.Logging;
using Mommie.Replication.Clients;
using Mommie.Replication.Codecs;
using Mommie.Replication.Directories;
using Mommie.Replication.Epochs;
using Mommie.Replication.Execution;
using Mommie.Replication.Messages;
using Mommie.Runtime.Modules.Platform;

namespace Mommie.Replication.Operating;

/// <summary>Backs up or upgrades a service, as its operator's client.</summary>
internal sealed class OperatorClient(ReplicationOptions options, ILogger logger) : IAsyncDisposable
{
    public ServiceConnection Connection { get; } = ServiceConnection.OfOperator(options, logger);

    public Task UpgradeAsync(int version, CancellationToken cancellation) =>
        PingAndCallAsync(Call.Of(CallKind.Upgrade, version), cancellation);

    /// <exception cref="ReconfigurationException">A replica cannot run format 3, or the service has not reached it before format 4.</exception>
    public async Task RaiseFormatAsync(int format, bool isForced, CancellationToken cancellation)
    {
        await PingAsync(cancellation).NoContext();
        var step = (format, Connection.Sessions) switch
        {
            (> ServiceFormat.Sessions, null) => throw new ReconfigurationException(
                "the service has no sessions yet: run `mommie upgrade --service-format 3` first"
            ),
            (ServiceFormat.Sessions, null) => Adoption.RunAsync(
                Connection,
                ServiceDirectory.Read(options.Keys),
                isForced,
                cancellation
            ),
            (> ServiceFormat.Sessions, _) or (_, null) => Connection.CallAsync(
                ServiceFormat.Of(format).IsPortable
                    ? Call.ToPortableFormat(StaticTable.Empty)
                    : Call.Of(CallKind.RaiseFormat, format),
                cancellation
            ),
            _ => Task.CompletedTask,
        };
        await step.NoContext();
    }

    /// <summary>The service's format; null if it is below 3.</summary>
    public async Task<int?> FormatAsync(CancellationToken cancellation) =>
        Connection.Sessions is null
            ? null
            : Math.Max(ServiceFormat.Sessions, await Connection.AskFormatAsync(cancellation).NoContext());

    /// <exception cref="TimeoutException">The service does not answer.</exception>
    public async Task PingAsync(CancellationToken cancellation)
    {
        try
        {
            await Connection.CallAsync(Call.Of(CallKind.Ping), cancellation).NoContext();
        }
        catch (OutcomeUnknownException e) when (e is { InnerException: null, HasLostSession: false })
        {
            var connected = await Connection.ConnectedReplicasAsync().NoContext();
            throw new TimeoutException(
                $"the service does not answer, and nothing was changed: {connected} of {Connection.ReplicaCount} replicas are connected"
            );
        }
    }

    /// <summary>Writes a backup. Every part is the answer to an ordered call, so the protocol vouches for it.</summary>
    public async Task<(BackupHeader Header, string Hash)> BackupAsync(
        string path,
        bool isFinal,
        CancellationToken cancellation
    )
    {
        var begun = PingAndCallAsync(Call.Of(CallKind.BeginBackup, isFinal ? 1 : 0), cancellation);
        var header = BackupHeader.Decode(await begun.NoContext());
        return (header, await BackupFile.WriteAsync(path, header, ReadAsync(header, cancellation)).NoContext());
    }

    public ValueTask DisposeAsync() => Connection.DisposeAsync();

    // Before format 3, an unanswered call stays in this client's log, and runs at its next start. One that cannot be undone is
    // therefore only sent to a service that answers.
    private async Task<ReadOnlyMemory<byte>> PingAndCallAsync(Call call, CancellationToken cancellation)
    {
        await PingAsync(cancellation).NoContext();
        return await Connection.CallAsync(call, cancellation).NoContext();
    }

    private async IAsyncEnumerable<ReadOnlyMemory<byte>> ReadAsync(
        BackupHeader header,
        [EnumeratorCancellation] CancellationToken cancellation
    )
    {
        for (var offset = 0L; offset < header.Length; )
        {
            var read = Call.Of(CallKind.ReadBackup, header.Position, offset);
            var part = await Connection.CallAsync(read, cancellation).NoContext();
            offset += part.Length > 0 ? part.Length : throw new InvalidDataException("the replicas' backup ends early");
            yield return part;
        }

        await Connection.CallAsync(Call.Of(CallKind.EndBackup, header.Position), cancellation).NoContext();
    }
}
