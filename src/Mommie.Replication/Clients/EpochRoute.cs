using Mommie.Replication.Epochs;
using Mommie.Replication.Messages;
using Mommie.Replication.Network;
using Mommie.Replication.Sessions;
using Mommie.Runtime.Modules.Platform;
using Mommie.Runtime.Nodes;

namespace Mommie.Replication.Clients;

/// <summary>One envelope on its way, through any number of hosts and epochs.</summary>
internal sealed class Delivery(Envelope envelope, int host, Func<bool> isAbandoned)
{
    private readonly byte[] bytes = envelope.Encode();

    public byte[] Digest => field ??= Envelope.DigestOf(bytes);

    public int Length => bytes.Length;

    public Func<bool> IsAbandoned => isAbandoned;

    /// <summary>Whether it only asks for a receipt. It is then executed as often as it is ordered, each time with another answer.</summary>
    public bool IsEmpty => envelope.Calls.Count == 0;

    /// <summary>The index of the host to try first; afterwards, of the one that answered.</summary>
    public int Host { get; set; } = host;

    /// <summary>On <see cref="Clock.Milliseconds"/>.</summary>
    public long Created { get; } = Clock.Milliseconds;

    public bool WasSent { get; private set; }

    /// <summary>Whether its answer came while somebody still waited for it.</summary>
    public bool WasInTime { get; set; }

    /// <summary>The envelope, signed unless the epoch trusts its hosts to authenticate the caller.</summary>
    public byte[] SealFor(Epoch epoch, SigningKey key)
    {
        if (epoch.Configuration.TrustsHostsFor(envelope.Caller))
        {
            Envelope.NameKey(bytes, key.Public);
        }
        else
        {
            Envelope.Sign(bytes, Digest, key, epoch);
        }

        WasSent = true;
        return bytes;
    }
}

/// <summary>
/// A caller's connections to the hosts of one epoch. It submits an envelope through one host, tries further ones while no answer
/// comes, and accepts an answer that t + 1 hosts vouch for.
/// </summary>
/// <remarks>
/// The first attempt asks only t further hosts to vouch. The rest are asked once one of those fails, disagrees or is late, and
/// every later attempt asks all. So does an empty envelope, whose first answer a replay could displace. Who is asked affects only latency: <see cref="Tally"/> alone decides what is accepted.
/// </remarks>
internal sealed class EpochRoute : IDisposable
{
    private const long FirstHedgeMilliseconds = 500;
    private const long LongestHedgeMilliseconds = 2000;
    private const long HedgeBytesPerMillisecond = 1024;
    private const long ShortestGraceMilliseconds = 2;
    private const long RollCallMilliseconds = 1000;

    // Queries that no host has answered for so long are ordered. Only that path lets a retry use the work of an earlier attempt.
    // It is the default timeout, so that an ordinary election sends no query to Apply.
    private const long LongestQueryMilliseconds = 10_000;

    private static readonly TimeSpan ProseTime = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan CheckPeriod = TimeSpan.FromMilliseconds(250);

    private readonly SessionClient owner;
    private readonly Gateway[] gateways;
    private readonly Signal changed = new();
    private readonly CancellationTokenSource closing = new();

    // The hosts that vouched for the last accepted answer. They are asked first, so a silent or lying host does not delay every call.
    private volatile int[] lastVoters = [];
    private long nextRollCall;

    // Under PBFT, queries are ordered until then, because this process's own host has left one unanswered.
    private long avoidsOwnHostUntil;

    public EpochRoute(SessionClient owner, Epoch epoch)
    {
        (this.owner, Epoch) = (owner, epoch);
        gateways = [.. epoch.Members.Select((member, index) => new Gateway(member, index))];
        HomeIndex = Array.FindIndex(gateways, gateway => gateway.Member.Name == owner.OwnReplica);
        foreach (var gateway in gateways)
        {
            _ = Tasks.Run(() => MaintainAsync(gateway));
        }
    }

    public Epoch Epoch { get; }

    /// <summary>The index of the host that this process may run; negative if it is no member.</summary>
    public int HomeIndex { get; }

    /// <summary>The connections to hosts that have admitted this caller.</summary>
    public IEnumerable<HostConnection> Connections =>
        gateways.Select(gateway => gateway.Admission?.Connection).OfType<HostConnection>();

    /// <summary>Fewer hosts could be ones that have not yet executed the command that added the credential.</summary>
    public bool IsDenied => gateways.Count(gateway => gateway.IsDenied) >= Epoch.Quorum;

    private CancellationToken Closing => closing.Token;

    /// <summary>The final answer; null if the delivery was abandoned or the epoch has ended.</summary>
    public async Task<Answer?> SubmitAsync(Delivery delivery)
    {
        using var over = CancellationTokenSource.CreateLinkedTokenSource(Closing);
        var (pending, tally) = (new List<Task<Reply>>(), new Tally(Epoch.Witnesses));
        var (next, due, hedge) = (delivery.Host, 0L, FirstHedgeOf(delivery));
        Reserve? reserve = null;
        try
        {
            for (
                var pulse = changed.Next;
                !over.IsCancellationRequested && !delivery.IsAbandoned();
                pulse = changed.Next
            )
            {
                if (IsDenied)
                {
                    return new(AnswerStatus.Denied, default);
                }

                var now = Clock.Milliseconds;
                if (now >= due && Send(delivery, next, pending, over.Token) is var (used, others))
                {
                    (next, due, hedge) = (used + 1, now + hedge, Math.Min(2 * hedge, LongestHedgeMilliseconds));
                    var count =
                        reserve is not null || delivery.IsEmpty || IsRollCall(now) ? others.Count : Epoch.Witnesses - 1;
                    AskToVouch(delivery, others, count, pending);
                    reserve = new(others, now);
                }

                if (now >= reserve?.Due)
                {
                    AskToVouch(delivery, reserve.Hosts, reserve.Hosts.Count, pending);
                }

                var wait =
                    Math.Min(due, reserve?.Due ?? long.MaxValue) - now is > 0 and var left
                    && left < CheckPeriod.TotalMilliseconds
                        ? TimeSpan.FromMilliseconds(left)
                        : CheckPeriod;
                await Signal.WaitAsync(Task.WhenAny([.. pending, pulse]), wait, over.Token);
                foreach (var task in pending.FindAll(task => task.IsCompleted))
                {
                    pending.Remove(task);
                    var reply = await task.NoContext();
                    if (tally.Add(reply) is { } accepted)
                    {
                        (delivery.Host, lastVoters) = (accepted.Host, tally.Voters);
                        delivery.WasInTime = !delivery.IsAbandoned();
                        return accepted.Answer;
                    }

                    reserve!.Note(reply, tally.IsDisputed);

                    if (reply is { IsVote: false, IsFinal: false })
                    {
                        (due, hedge) = (Math.Min(due, Clock.Milliseconds + 2), FirstHedgeOf(delivery));
                    }
                }
            }

            return null;
        }
        finally
        {
            over.Cancel();
        }
    }

    /// <summary>
    /// One host's answers to a batch of queries; null if they were abandoned or the epoch has ended. Under PBFT only this process's
    /// own host is trusted. The status is <see cref="AnswerStatus.Outdated"/> if the queries have to be ordered instead, and
    /// <see cref="AnswerStatus.Late"/> if the service's time has to be advanced first.
    /// </summary>
    public async Task<Answer?> QueryAsync(ReadOnlyMemory<byte> batch, HostChoice choice, Func<bool> isAbandoned)
    {
        var (next, patience, start) = (choice.First, FirstHedgeMilliseconds, Clock.Milliseconds);
        for (var pulse = changed.Next; !Closing.IsCancellationRequested && !isAbandoned(); pulse = changed.Next)
        {
            var host = AdmittedFrom(next).Find(h => Epoch.Witnesses == 1 || h.Admission.Connection.IsLocal);
            var isAvoided = host.Admission is null || Clock.Milliseconds < Volatile.Read(ref avoidsOwnHostUntil);
            if (IsDenied || (isAvoided && Epoch.Witnesses > 1))
            {
                return new(AnswerStatus.Outdated, default);
            }

            if (host.Admission is null)
            {
                await Signal.WaitAsync(pulse, CheckPeriod, Closing);
                continue;
            }

            var asking = AskAsync(host.Index, host.Admission.Connection, Request.Query, batch, Closing);
            if (await OutlivesCallersAsync(host, asking, patience, isAbandoned).NoContext())
            {
                return null;
            }

            var answer = asking.IsCompleted ? (await asking.NoContext()).Answer : (Answer?)null;
            var isMissed = answer is null || isAbandoned();
            if (isMissed)
            {
                choice.Missed(host.Index);
                Volatile.Write(ref avoidsOwnHostUntil, Clock.Milliseconds + HostChoice.AwayMilliseconds);
            }

            if (
                answer?.Status is AnswerStatus.Ok or AnswerStatus.Outdated
                || (answer?.Status == AnswerStatus.Late && Epoch.Witnesses > 1)
            )
            {
                if (!isMissed)
                {
                    choice.Answered(host.Index);
                }

                return answer;
            }

            if ((answer is null && Epoch.Witnesses > 1) || Clock.Milliseconds - start > LongestQueryMilliseconds)
            {
                return new(AnswerStatus.Outdated, default);
            }

            (next, patience) = (
                host.Index + 1,
                answer is null ? Math.Min(2 * patience, LongestHedgeMilliseconds) : patience
            );
            await Signal.PauseAsync(TimeSpan.FromMilliseconds(2), Closing).NoContext();
        }

        return null;
    }

    /// <summary>
    /// Puts the withheld messages into a receipt's answers, as far as t + 1 hosts agree on them in time. The replicas that have
    /// answered or vouched have them already, so it waits only if one of those has failed or words them differently.
    /// </summary>
    public async Task ExplainAsync(Guid session, long sequence, List<Answer> answers)
    {
        var (request, tally) = (Prose.RequestFor(session, sequence), new Prose.Tally(answers, Epoch.Witnesses));
        var pending = AdmittedFrom(0)
            .ConvertAll(host => AskAsync(host.Index, host.Admission.Connection, Request.Explain, request, default));
        for (var start = Clock.Timestamp; pending.Count > 0 && !tally.IsComplete && Clock.Since(start) < ProseTime; )
        {
            await Signal.WaitAsync(Task.WhenAny(pending), ProseTime, default);
            foreach (var task in pending.FindAll(task => task.IsCompleted))
            {
                pending.Remove(task);
                if (await task.NoContext() is { Answer: { Status: AnswerStatus.Ok, Payload: var prose } })
                {
                    tally.Add(prose);
                }
            }
        }
    }

    public void Dispose() => closing.Cancel();

    // Every copy of an envelope is replicated and flushed. If large ones were hedged as soon as small ones, the copies of a burst would
    // delay its answers, and so cause further copies.
    private static long FirstHedgeOf(Delivery delivery) =>
        Math.Clamp(delivery.Length / HedgeBytesPerMillisecond, FirstHedgeMilliseconds, LongestHedgeMilliseconds);

    private List<(int Index, Admission Admission)> AdmittedFrom(int first)
    {
        var admitted = new List<(int, Admission)>(gateways.Length);
        for (var i = 0; i < gateways.Length; i++)
        {
            if (gateways[(first + i) % gateways.Length] is { Admission: { } admission, Index: var index })
            {
                admitted.Add((index, admission));
            }
        }

        return admitted;
    }

    // A slow query would block one replica after another, so this waits for as long as the host is running it. Returns true if its
    // callers have given up meanwhile, which is not the host's fault.
    private async Task<bool> OutlivesCallersAsync(
        (int Index, Admission Admission) host,
        Task asking,
        long patience,
        Func<bool> isAbandoned
    )
    {
        do
        {
            await Signal.WaitAsync(asking, TimeSpan.FromMilliseconds(patience), Closing);
            if (asking.IsCompleted || !await IsQueryingAsync(host, asking).NoContext())
            {
                return false;
            }
        } while (!isAbandoned());

        return true;
    }

    private async Task<bool> IsQueryingAsync((int Index, Admission Admission) host, Task asking)
    {
        var progress = AskAsync(host.Index, host.Admission.Connection, Request.Progress, default, Closing);
        await Signal.WaitAsync(Task.WhenAny(progress, asking), CheckPeriod, Closing);
        return !Closing.IsCancellationRequested
            && progress is { IsCompleted: true, Result.Answer.Status: AnswerStatus.Ok };
    }

    // Returns the index of the gateway and the hosts that could vouch for its answer, best first; null if too few are connected.
    private (int Gateway, List<(int Index, Admission Admission)> Others)? Send(
        Delivery delivery,
        int first,
        List<Task<Reply>> pending,
        CancellationToken over
    )
    {
        var admitted = AdmittedFrom(first);
        if (admitted.Count < Epoch.Witnesses)
        {
            return null;
        }

        var (index, gateway) = admitted[0];
        pending.Add(AskAsync(index, gateway.Connection, Request.Submit, delivery.SealFor(Epoch, gateway.Key), over));
        admitted.RemoveAll(host => Epoch.Witnesses == 1 || host.Index == index);
        var preferred = lastVoters;
        return (index, admitted.Count == 0 ? admitted : [.. admitted.OrderBy(host => !preferred.Contains(host.Index))]);
    }

    // A connection notices a hung host only by a request, and a slow voter loses its place only to one that is asked too.
    private bool IsRollCall(long now)
    {
        if (now < Volatile.Read(ref nextRollCall))
        {
            return false;
        }

        Volatile.Write(ref nextRollCall, now + RollCallMilliseconds);
        return true;
    }

    // Asks the first hosts of the list, and removes them. A request outlives its delivery, since cancelling it would throw. The
    // connection ends it in any case: a host answers within AnswerTime, or is disconnected.
    private void AskToVouch(
        Delivery delivery,
        List<(int Index, Admission Admission)> hosts,
        int count,
        List<Task<Reply>> pending
    )
    {
        for (var i = 0; i < count; i++)
        {
            pending.Add(
                AskAsync(hosts[i].Index, hosts[i].Admission.Connection, Request.Vouch, delivery.Digest, Closing)
            );
        }

        hosts.RemoveRange(0, count);
    }

    private async Task<Reply> AskAsync(
        int host,
        HostConnection connection,
        Request request,
        ReadOnlyMemory<byte> payload,
        CancellationToken over
    )
    {
        try
        {
            var answer = await connection.AskAsync(request, payload, over).NoContext();
            if (answer.Status == AnswerStatus.Moved)
            {
                await owner.FollowAsync(connection, over).NoContext();
            }

            return new(host, request == Request.Vouch, answer);
        }
        catch (Exception e) when (FrameStream.IsLoss(e))
        {
            return new(host, request == Request.Vouch, new(AnswerStatus.Retry, default));
        }
    }

    private async Task MaintainAsync(Gateway gateway)
    {
        for (var pause = 10; !Closing.IsCancellationRequested; pause = Math.Min(2 * pause, 500))
        {
            try
            {
                var address = owner.Directory.AddressOf(Epoch, gateway.Member);
                using var connection = await ConnectAsync(address, gateway.Member).NoContext();
                if (
                    connection.Pin == gateway.Member.TlsPin
                    && await GreetAsync(gateway, connection).NoContext() is { } admission
                )
                {
                    (gateway.Admission, pause) = (admission, 5);
                    changed.Pulse();
                    await connection.Closed.WaitAsync(Closing).NoContext();
                }
                else
                {
                    await owner.FollowAsync(connection, Closing).NoContext();
                }
            }
            catch (Exception e) when (FrameStream.IsLoss(e) || e is SettingException or FormatException)
            {
                // The host is down, or the credential is being replaced.
            }

            gateway.Admission = null;
            changed.Pulse();
            await Signal.PauseAsync(TimeSpan.FromMilliseconds(pause), Closing).NoContext();
        }
    }

    // TLS comes first, since this process's own host may still be starting.
    private async Task<HostConnection> ConnectAsync(string address, Member member)
    {
        var remote = await HostConnection.OpenAsync(address, Epoch.Tag, Closing).NoContext();
        if (member.Name != owner.OwnReplica || LocalHosts.Connect(address, Epoch, member) is not { } local)
        {
            return remote;
        }

        remote.Dispose();
        return local;
    }

    private async Task<Admission?> GreetAsync(Gateway gateway, HostConnection connection)
    {
        var credential = owner.ReadCredential();
        var hello = Hello.Of(credential, Epoch, gateway.Member.Name);
        var answer = await connection.AskAsync(Request.Hello, hello, Closing).NoContext();
        gateway.IsDenied = answer.Status == AnswerStatus.Denied;
        return answer is { Status: AnswerStatus.Ok, Payload.Span: [var key, _] } && key < credential.Keys.Count
            ? new(connection, credential.Keys[key])
            : null;
    }

    private sealed record Admission(HostConnection Connection, SigningKey Key);

    private sealed record Gateway(Member Member, int Index)
    {
        public volatile Admission? Admission;
        public volatile bool IsDenied;
    }

    private readonly record struct Reply(int Host, bool IsVote, Answer Answer)
    {
        public bool IsFinal => !IsVote && Answer.Status is AnswerStatus.Ok or AnswerStatus.Expired;
    }

    /// <summary>The hosts that an attempt has not yet asked to vouch.</summary>
    /// <param name="hosts">The hosts. Whoever asks one removes it.</param>
    /// <param name="sent">When the attempt began, on <see cref="Clock.Milliseconds"/>.</param>
    private sealed class Reserve(List<(int Index, Admission Admission)> hosts, long sent)
    {
        private long due = long.MaxValue;

        public List<(int Index, Admission Admission)> Hosts => hosts;

        /// <summary>When to ask them.</summary>
        public long Due => hosts.Count > 0 ? due : long.MaxValue;

        /// <summary>
        /// Takes a reply that has not completed the tally. Correct replicas execute an envelope at about the same time, so a vote
        /// is late only in relation to the gateway's answer. It gets half as long again as that took, which adapts to the network
        /// and the load, and bounds what a slow host can add to a call.
        /// </summary>
        public void Note(Reply reply, bool isDisputed)
        {
            var now = Clock.Milliseconds;
            if (isDisputed || reply is { IsVote: true, Answer.Status: not AnswerStatus.Ok })
            {
                due = now;
            }
            else if (reply.IsFinal)
            {
                due = Math.Min(due, now + Math.Max(ShortestGraceMilliseconds, (now - sent) / 2));
            }
        }
    }

    /// <summary>The answers to one envelope, and the hosts that vouch for each.</summary>
    private sealed class Tally(int witnesses)
    {
        private readonly List<(byte[] Digest, Reply Reply)> replies = [];

        /// <summary>Whether two replies differ.</summary>
        public bool IsDisputed { get; private set; }

        /// <summary>The hosts whose votes agree with the last reply that counted.</summary>
        public int[] Voters { get; private set; } = [];

        public Reply? Add(Reply reply)
        {
            if (witnesses == 1 || !(reply.IsFinal || reply is { IsVote: true, Answer.Status: AnswerStatus.Ok }))
            {
                return reply.IsFinal ? reply : null;
            }

            var digest = reply.IsVote ? reply.Answer.Payload.ToArray() : reply.Answer.Digest();
            replies.Add((digest, reply));
            var same = replies
                .Where(other => other.Digest.AsSpan().SequenceEqual(digest))
                .Select(other => other.Reply)
                .ToList();
            IsDisputed |= same.Count < replies.Count;
            Voters = [.. same.Where(other => other.IsVote).Select(other => other.Host)];
            return
                same.DistinctBy(other => other.Host).Count() >= witnesses
                && same.FindIndex(other => other.IsFinal) is >= 0 and var whole
                ? same[whole]
                : null;
        }
    }
}
