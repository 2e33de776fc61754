using System.Buffers;
using System.Security.Cryptography;
using System.Text;
using Mommie.Replication.Codecs;
using Mommie.Replication.Directories;
using Mommie.Replication.Epochs;
using Mommie.Replication.Execution;
using Mommie.Replication.Handovers;
using Mommie.Replication.Messages;
using Mommie.Replication.Network;
using Mommie.Replication.Replicas;
using Mommie.Replication.Sessions;
using Mommie.Runtime.Hosting.Chunks;
using Mommie.Runtime.Modules.Platform;
using Mommie.Runtime.Nodes;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Hosting;

/// <summary>Answers the requests of one connection.</summary>
/// <param name="host">The host.</param>
/// <param name="replica">The replica of the epoch that the connection names; null if the host has none.</param>
/// <param name="admit">Is given the name under which the other end has authenticated, and says whether there is room for it.</param>
internal sealed class HostSession(ReplicaHost host, EpochReplica? replica, Func<string, bool> admit)
{
    // A caller of 0.7.0 needs both bits: the host has lanes, and its replicas accept signatures that name the epoch.
    private const byte HelloFlags = 0b11;

    private static readonly TimeSpan HoldTime = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan CatchUpTime = TimeSpan.FromMilliseconds(25);
    private static readonly TimeSpan ProseTime = TimeSpan.FromMilliseconds(100);
    private static readonly Answer Retry = new(AnswerStatus.Retry, default);
    private static readonly Answer Moved = new(AnswerStatus.Moved, default);
    private static readonly Answer Denied = new(AnswerStatus.Denied, default);

    private readonly TaskCompletionSource<Caller> greeted = new(Tasks.Asynchronous);
    private readonly HashSet<PendingRead> reads = [];
    private PendingInspection? inspection;
    private bool hasName;
    private volatile bool isCaller;
    private volatile string? successor;

    // The key that the caller has proved, if this host may attest its envelopes.
    private volatile byte[]? attested;

    /// <summary>The largest request; null until the other end has authenticated.</summary>
    public int? RequestBytes => isCaller || successor is not null ? replica!.MaxEnvelopeBytes : null;

    private EpochRecord? Record => replica?.View.Current.Record;

    private bool IsRevoked =>
        successor is null
        && greeted.Task is { IsCompleted: true, Result: var (name, key) }
        && !key.AsSpan().SequenceEqual(replica!.View.Current.KeyOf(name));

    // An operator is still answered, and so can take a backup or replace a member.
    private bool IsSilent =>
        replica?.View.Disputed > 0
        && greeted.Task is { IsCompleted: true, Result.Name: var name }
        && Record!.Own.Configuration.FindOperator(name) is null;

    private bool IsServing => Record?.Phase == Phase.Serving && !replica!.AwaitsFirstVersion && !IsSilent;

    private bool HasMoved => replica?.Epoch is not { } epoch || host.Number > epoch.Number;

    /// <summary>
    /// Sends a host an empty envelope, which replicas deny, and an empty batch of queries. Callers that fail over to it would
    /// otherwise wait while it JIT-compiles both paths.
    /// </summary>
    public static async Task WarmUpAsync(ReplicaHost host, EpochReplica replica)
    {
        var session = new HostSession(host, replica, _ => true) { isCaller = true };
        await session.AnswerAsync(Request.Submit, new byte[sizeof(long)], replica.Stopping).NoContext();
        await session.AnswerAsync(Request.Query, new byte[CallBatch.HeaderBytes], replica.Stopping).NoContext();
    }

    /// <summary>Completes when the credential that the other end has shown is revoked or replaced.</summary>
    public async Task RevokedAsync(CancellationToken ended)
    {
        await greeted.Task.WaitAsync(ended).NoContext();
        for (var pulse = replica!.View.CallersChanged.Next; !IsRevoked; pulse = replica.View.CallersChanged.Next)
        {
            await pulse.WaitAsync(ended).NoContext();
        }
    }

    public async Task<Answer> AnswerAsync(Request request, byte[] payload, CancellationToken ended)
    {
        try
        {
            return request switch
            {
                Request.Hello => await GreetAsync(ServiceJson.Read<Hello>(payload), ended).NoContext(),
                Request.Submit when isCaller => await SubmitAsync(payload, ended).NoContext(),
                Request.Query when isCaller => await QueryAsync(payload, ended).NoContext(),
                Request.Progress when isCaller => IsQuerying() ? Answer.Ok() : Retry,
                Request.Report when Verify(ServiceJson.Read<Hello>(payload)) is not null => await ReportAsync(ended)
                    .NoContext(),
                Request.Transfer when ServiceJson.Read<Hello>(payload) is var hello && IsOperator(hello) =>
                    await TransferAsync(ended).NoContext(),
                Request.Inspect
                    when ServiceJson.Read<InspectRequest>(payload) is var (hello, step) && IsOperator(hello) => await (
                    inspection ??= new(replica!, step, ended)
                )
                    .PollAsync()
                    .NoContext(),
                Request.Constants when IsPeer(ServiceJson.Read<Hello>(payload)) => host.Constants.Own,
                Request.Types => ServiceJson.Read<Hello>(payload) is var asker
                && (IsPeer(asker) || Verify(asker) is not null)
                    ? host.Machine.Types.Answer
                    : Retry,
                Request.Vouch when isCaller && payload.Length == SHA256.HashSizeInBytes => await VouchAsync(
                        payload,
                        ended
                    )
                    .NoContext(),
                Request.Explain when isCaller && payload.Length == Prose.RequestBytes => await LookUpAsync(
                        host.Prose,
                        Prose.KeyOf((await greeted.Task.NoContext()).Name, payload),
                        ProseTime,
                        ended
                    )
                    .NoContext(),
                Request.Chunks when successor is not null && successor == Record?.Departure?.Proposal.Epoch.Id =>
                    Chunks(payload),
                Request.Watch => await WatchAsync(payload, ended).NoContext(),
                Request.Chain => Answer.Ok(
                    ServiceJson.Write(new Introduction(host.Chain.After((int)new ByteCursor(payload).ReadInt64())))
                ),
                Request.Introduce => await host.IntroduceAsync(ServiceJson.Read<Introduction>(payload)).NoContext(),
                Request.Card => Answer.Ok(ServiceJson.Write(host.MakeCard(ServiceJson.Read<Signed>(payload)))),
                Request.Blueprint when replica?.Proposal is { } proposal => Answer.Ok(proposal.Blueprint),
                _ => Denied,
            };
        }
        catch (Exception e)
            when (e is InvalidDataException or SettingException or IOException or UnauthorizedAccessException)
        {
            return Answer.Reject(e.Message);
        }
    }

    // A caller is held rather than refused during the pause, so that it goes on the moment that the pause ends.
    private async Task<Answer?> DeferAsync(CancellationToken ended)
    {
        await host.Changed.UntilAsync(() => HasMoved || IsServing, HoldTime, ended).NoContext();
        return HasMoved ? Moved
            : IsServing ? null
            : Retry;
    }

    // A dispute may have begun while the request was being served.
    private async Task<Answer> HoldAsync(Answer answer, CancellationToken ended) =>
        await host.Changed.UntilAsync(() => !IsSilent, HoldTime, ended).NoContext() ? answer : Retry;

    private async Task<Answer> GreetAsync(Hello hello, CancellationToken ended)
    {
        if (!hello.IsMember && await DeferAsync(ended).NoContext() is { } deferral)
        {
            return deferral;
        }

        // An ordered command may just have added the credential, and this replica not know yet.
        var proof = Verify(hello);
        if (proof is null && !hello.IsMember && replica is not null)
        {
            await replica
                .View.CallersChanged.UntilAsync(() => (proof = Verify(hello)) is not null, HoldTime, ended)
                .NoContext();
        }

        // A connection keeps the name under which it was admitted.
        if (proof is not var (index, key, next) || Interlocked.Exchange(ref hasName, true))
        {
            return Denied;
        }

        if (!admit(hello.Name))
        {
            return Retry;
        }

        attested = !hello.IsMember && replica!.Epoch.Configuration.TrustsHostsFor(hello.Name) ? key : null;
        successor = next;
        greeted.SetResult(new(hello.Name, key));
        isCaller = !hello.IsMember;
        return Answer.Ok(new[] { (byte)index, HelloFlags });
    }

    // The index of the valid signature, its key and, for a member, the id of its epoch.
    private (int Index, byte[] Key, string? Successor)? Verify(Hello hello)
    {
        if (replica?.View.Current is not { } view)
        {
            return null;
        }

        var next = hello.IsMember ? view.Record.Departure?.Proposal.Epoch : null;
        var key = hello.IsMember ? next?.Configuration.Find(hello.Name)?.SigningKey : view.KeyOf(hello.Name);
        var text = MemberKeys.HelloText(view.Record.Own, host.Name);
        var index = hello
            .Signatures.Take(byte.MaxValue)
            .ToList()
            .FindIndex(signature => SigningKey.Verify(key, Purpose.Hello, text, signature));
        return index < 0 ? null : (index, key!, next?.Id);
    }

    private bool IsOperator(Hello hello) =>
        !hello.IsMember && Verify(hello) is not null && Record!.Own.Configuration.FindOperator(hello.Name) is not null;

    private bool IsPeer(Hello hello) =>
        Record?.Own is { } own
        && hello.Signatures is [var signature]
        && SigningKey.Verify(
            own.Configuration.Find(hello.Name)?.SigningKey,
            Purpose.Hello,
            MemberKeys.HelloText(own, host.Name),
            signature
        );

    // The figures are those that the event loop last published, so they mean nothing if it is stuck.
    private async Task<Answer> ReportAsync(CancellationToken ended)
    {
        var turn = replica!.Node.LeaderAsync();
        await Signal.WaitAsync(turn, HostConnection.AnswerTime / 2, ended);
        return turn.IsCompletedSuccessfully ? Answer.Ok(ServiceJson.Write(Report())) : Retry;
    }

    private HostReport Report()
    {
        var (figures, view) = (replica!.View, replica.View.Current);
        var handover = view.Record is { Departure: { } departure, Phase: var phase }
            ? new HandoverReport(
                phase,
                departure.Step,
                [.. departure.Proposal.Epoch.Members.Select(member => member.Name)],
                host.Waiting
            )
            : null;
        return new(
            host.Leader,
            figures.Position,
            figures.Peers,
            ServiceClock.Local,
            view.Format,
            figures.StateBytes - (view.Pinned?.Length ?? 0),
            host.FreeBytes,
            [.. view.Callers.Keys.Keys],
            handover,
            ServiceFormat.Latest,
            new ReplicaFiles(replica.Slot.Location).LatestVersion,
            figures.Disputed is > 0 and var disputed ? disputed : null
        );
    }

    private async Task<Answer> TransferAsync(CancellationToken ended) =>
        await host.TransferAsync(Leadership.TransferTime, ended).NoContext() && host.Leader is { } next
            ? Answer.Ok(Encoding.UTF8.GetBytes(next))
            : Retry;

    private async Task<Answer> SubmitAsync(byte[] envelope, CancellationToken ended)
    {
        if (await DeferAsync(ended).NoContext() is { } deferral)
        {
            return deferral;
        }

        var kind = Envelope.NamesKey(envelope, attested) ? CallKind.Attested : CallKind.Session;
        var caller = greeted.Task is { IsCompleted: true, Result.Name: var name } ? name : "";
        var answer = await replica!.SubmitAsync(caller, kind, envelope, ended).NoContext();
        if (answer.Status is not (AnswerStatus.Retry or AnswerStatus.Moved))
        {
            return IsSilent ? await HoldAsync(answer, ended).NoContext() : answer;
        }

        // A lane can learn of a freeze before its host's replica does.
        await host.Changed.UntilAsync(() => HasMoved || Record?.Phase != Phase.Serving, CatchUpTime, ended).NoContext();
        return await DeferAsync(ended).NoContext() ?? Retry;
    }

    // The replica shows a revocation before it answers queries that ran after it.
    private async Task<Answer> QueryAsync(byte[] batch, CancellationToken ended)
    {
        if (CallBatch.Decode([new(batch)]) is not { } queries)
        {
            return Denied;
        }

        var read = new PendingRead(queries.Calls);
        lock (reads)
        {
            reads.Add(read);
        }

        try
        {
            var answer = await DeferAsync(ended).NoContext() ?? await replica!.QueryAsync(read, ended).NoContext();
            return IsRevoked ? Denied
                : IsSilent ? await HoldAsync(answer, ended).NoContext()
                : answer;
        }
        finally
        {
            lock (reads)
            {
                reads.Remove(read);
            }
        }
    }

    private bool IsQuerying()
    {
        lock (reads)
        {
            return reads.Any(read => read.IsRunning);
        }
    }

    private async Task<Answer> VouchAsync(byte[] digest, CancellationToken ended) =>
        await LookUpAsync(replica!.View.Answers, digest, HostConnection.AnswerTime, ended).NoContext() is var vote
        && IsSilent
            ? Retry
            : vote;

    private static async Task<Answer> LookUpAsync(
        AnswerBoard board,
        byte[] key,
        TimeSpan patience,
        CancellationToken ended
    )
    {
        var answer = board.WaitAsync(key);
        await Signal.WaitAsync(answer, patience, ended);
        return answer.IsCompletedSuccessfully ? Answer.Ok(await answer.NoContext()) : Retry;
    }

    private async Task<Answer> WatchAsync(byte[] known, CancellationToken ended)
    {
        bool IsNew() => !SHA256.HashData(host.Status).AsSpan().SequenceEqual(known);
        await host.Changed.UntilAsync(IsNew, HostConnection.AnswerTime, ended).NoContext();
        return Answer.Ok(host.Status);
    }

    private Answer Chunks(byte[] ids)
    {
        var chunks = new ArrayBufferWriter<byte>();
        foreach (var id in TreeId.ReadAll(ids) ?? [])
        {
            if (replica!.Pinned.Find(id) is not { } chunk || chunks.WrittenCount > Importer.FetchBytes)
            {
                break;
            }

            chunks.WriteByte(chunk.Page is not null ? (byte)0 : (byte)1);
            chunks.WriteBlock(StateChunk.Of(chunk).Page.Bytes.Span);
        }

        return Answer.Ok(chunks.WrittenMemory);
    }
}
