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

    /// <summary>Receives the warnings about an upgrade, before the switch. They hold text from untrusted members.</summary>
    public Action<string> Noted { private get; set; } = _ => { };

    /// <summary>Checks that every replica has an application version, and that the version breaks no commands or state.</summary>
    /// <exception cref="ChangeRefusedException">The switch is not safe.</exception>
    public async Task CheckVersionAsync(int version, CancellationToken cancellation)
    {
        var step = UpgradeStep.ToVersion(version);
        await RequireSupportAsync(step, cancellation).NoContext();
        await PingAsync(cancellation).NoContext();
        if (Connection.Sessions is not null)
        {
            await ReviewAsync(step, isForced: false, cancellation).NoContext();
            await MemberTypes.RequireEqualAsync(Connection.Sessions, version, cancellation).NoContext();
        }
    }

    /// <summary>Switches to an application version, without <see cref="CheckVersionAsync"/>.</summary>
    public Task UpgradeAsync(int version, CancellationToken cancellation) =>
        PingAndCallAsync(Call.Of(CallKind.Upgrade, version), cancellation);

    /// <summary>Checks the members, and raises the service format. It does nothing if the service has reached that format.</summary>
    /// <exception cref="ChangeRefusedException">The step is neither safe nor forced.</exception>
    /// <exception cref="ReconfigurationException">Too few members answer, or the service has to reach format 3 first.</exception>
    public async Task RaiseFormatAsync(int format, bool isForced, CancellationToken cancellation)
    {
        // Adoption asks the replicas by itself.
        if (!isForced && format != ServiceFormat.Sessions)
        {
            await RequireSupportAsync(UpgradeStep.ToFormat(format), cancellation).NoContext();
        }

        await PingAsync(cancellation).NoContext();
        var step = (format, await FormatAsync(cancellation).NoContext()) switch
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
            (_, null) => Connection.CallAsync(Call.Of(CallKind.RaiseFormat, format), cancellation),
            (_, var current) when Math.Min(format, ServiceFormat.Portable) is var encoding && current < encoding =>
                ReviewAndRaiseAsync(encoding, isForced, cancellation),
            _ => Task.CompletedTask,
        };
        await step.NoContext();

        // This step changes no encoding, so there is nothing to inspect.
        if (ServiceFormat.Of(format).IsAtomic)
        {
            await Connection.CallAsync(Call.Of(CallKind.RaiseFormat, format), cancellation).NoContext();
        }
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
        var types = Connection.Sessions is { } sessions
            ? await MemberTypes.AgreedAsync(sessions, header.Version, cancellation).NoContext()
            : null;
        var hash = await BackupFile.WriteAsync(path, header, ReadAsync(header, cancellation)).NoContext();
        TypeFile.Beside(path).Write(types);
        return (header, hash);
    }

    public ValueTask DisposeAsync() => Connection.DisposeAsync();

    private Task RequireSupportAsync(UpgradeStep step, CancellationToken cancellation) =>
        new UpgradeSupport(options.Keys, step).RequireAsync(Connection.Sessions, cancellation);

    private async Task ReviewAndRaiseAsync(int format, bool isForced, CancellationToken cancellation)
    {
        var needsTable = ServiceFormat.Of(format).IsPortable;
        var review =
            needsTable || !isForced
                ? await ReviewAsync(UpgradeStep.ToFormat(format), isForced, cancellation).NoContext()
                : null;
        var raise = needsTable ? Call.ToPortableFormat(review!.Table) : Call.Of(CallKind.RaiseFormat, format);
        await Connection.CallAsync(raise, cancellation).NoContext();
    }

    private async Task<UpgradeReview> ReviewAsync(UpgradeStep step, bool isForced, CancellationToken cancellation)
    {
        var (caller, epoch) = (Connection.Sessions!.Directory, Connection.Sessions.Chain.Head);
        var members = await MemberInspection.CollectAsync(caller, epoch, step, cancellation).NoContext();
        var review = new UpgradeReview(step, members, epoch.Quorum, epoch.Configuration.MaxByzantine);
        review.Approve(isForced, Noted);
        return review;
    }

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
            offset +=
                part.Length > 0
                    ? part.Length
                    : throw new InvalidDataException("the backup received from the replicas is truncated");
            yield return part;
        }

        await Connection.CallAsync(Call.Of(CallKind.EndBackup, header.Position), cancellation).NoContext();
    }
}
