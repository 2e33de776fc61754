using System.Runtime.CompilerServices;
using Mommie.Replication.Clients;
using Mommie.Replication.Codecs;
using Mommie.Replication.Directories;
using Mommie.Replication.Epochs;
using Mommie.Replication.Execution;
using Mommie.Replication.Messages;
using Mommie.Runtime.Modules.Platform;
using Mommie.Runtime.Nodes;

namespace Mommie.Replication.Operating;

/// <summary>Backs up or upgrades a service, with an operator's credential.</summary>
internal sealed class OperatorClient(ReplicationOptions options) : IAsyncDisposable
{
    public ServiceConnection Connection { get; } = new(CredentialIn(options), options);

    public SessionClient Sessions => Connection.Sessions;

    /// <summary>Receives the warnings about an upgrade, before the switch. They hold text from untrusted members.</summary>
    public Action<string> Noted { private get; set; } = _ => { };

    /// <summary>Checks that every replica has an application version, and that the version breaks no commands or state.</summary>
    /// <exception cref="ChangeRefusedException">The switch is not safe.</exception>
    public async Task CheckVersionAsync(int version, CancellationToken cancellation)
    {
        var step = UpgradeStep.ToVersion(version);
        await RequireSupportAsync(step, cancellation).NoContext();
        await PingAsync(cancellation).NoContext();
        var epoch = Sessions.Chain.Head;
        var members = await MemberInspection.CollectAsync(Sessions.Directory, epoch, step, cancellation).NoContext();
        new UpgradeReview(version, members, epoch.Witnesses).Approve(Noted);
        await MemberTypes.RequireEqualAsync(Sessions, version, cancellation).NoContext();
    }

    /// <summary>Switches to an application version, without <see cref="CheckVersionAsync"/>.</summary>
    public Task UpgradeAsync(int version, CancellationToken cancellation) =>
        PingAndCallAsync(Call.Of(CallKind.Upgrade, version), cancellation);

    /// <summary>Checks the members, and raises the service to the latest format. That changes no encoding, so nothing is inspected.</summary>
    /// <exception cref="ChangeRefusedException">A member may lack the format, and the step is not forced.</exception>
    public async Task RaiseFormatAsync(bool isForced, CancellationToken cancellation)
    {
        if (!isForced)
        {
            await RequireSupportAsync(UpgradeStep.ToFormat(ServiceFormat.Latest), cancellation).NoContext();
        }

        await PingAndCallAsync(Call.Of(CallKind.RaiseFormat, ServiceFormat.Latest), cancellation).NoContext();
    }

    /// <summary>Asks for the service's format.</summary>
    public async Task<int> FormatAsync(CancellationToken cancellation) =>
        (await Connection.CallAsync(Call.Of(CallKind.AskFormat), cancellation).NoContext()).Span[0];

    /// <exception cref="TimeoutException">The service does not answer.</exception>
    public async Task PingAsync(CancellationToken cancellation)
    {
        try
        {
            await Connection.CallAsync(Call.Of(CallKind.Ping), cancellation).NoContext();
        }
        catch (OutcomeUnknownException e) when (e is { InnerException: null, HasLostSession: false })
        {
            throw new TimeoutException(
                $"the service does not answer, and nothing was changed: {Sessions.Connected} of {Sessions.Chain.Head.Members.Count} replicas are connected"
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
        var types = await MemberTypes.AgreedAsync(Sessions, header.Version, cancellation).NoContext();
        var hash = await BackupFile.WriteAsync(path, header, ReadAsync(header, cancellation)).NoContext();
        TypeFile.Beside(path).Write(types);
        return (header, hash);
    }

    public ValueTask DisposeAsync() => Connection.DisposeAsync();

    private static CallerDirectory CredentialIn(ReplicationOptions options) =>
        CallerDirectory.OfOperator(options.Keys)
        ?? throw (
            CallerDirectory.All(options.Keys) is [var other, ..]
                ? new SettingException(
                    $"{options.Keys} has no operator's credential: name the directory of {string.Join(" or ", other.ReadChain().Head.Configuration.Operators.Select(known => known.Name))}"
                )
                : CallerDirectory.Missing(options)
        );

    private Task RequireSupportAsync(UpgradeStep step, CancellationToken cancellation) =>
        new UpgradeSupport(options.Keys, step).RequireAsync(Sessions, cancellation);

    // The outcome of an unanswered call is unknown. One that cannot be undone is therefore only sent to a service that answers.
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
