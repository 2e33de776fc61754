namespace AsyncRaft;

/// <summary>The bugs that can be planted.</summary>
internal enum Bug
{
    None,
    ShortElection,
    ShortCommit,
    VotesTwice,
    VotesForStaleLog,
}

internal enum Role
{
    Follower,
    Candidate,
    Leader,
}

/// <summary>Raft as in figure 2 of the paper, with a task for each RPC. It has no reference to the monitor.</summary>
internal sealed class RaftServer(string id, string[] peers, ITransport transport, Bug bug)
{
    internal const int Batch = 4;

    private const int HeartbeatMilliseconds = 10;

    private readonly List<LogEntry> log = [];
    private readonly Dictionary<string, int> next = [];
    private readonly Dictionary<string, int> match = [];
    private long electionDue;

    internal Lock Gate { get; } = new();

    internal int Term { get; private set; }

    internal string? VotedFor { get; private set; }

    internal Role Role { get; private set; }

    internal int Commit { get; private set; }

    internal IReadOnlyList<LogEntry> Log => log;

    private int Majority => (peers.Length + 1) / 2 + 1;

    /// <summary>Appends a command, if this server is the leader.</summary>
    internal bool Propose(string command)
    {
        lock (Gate)
        {
            if (Role == Role.Leader)
                log.Add(new(Term, command));
            return Role == Role.Leader;
        }
    }

    internal async Task RunAsync(CancellationToken stop)
    {
        PostponeElection();
        transport.Listen(HandleAsync);
        while (!stop.IsCancellationRequested)
        {
            await Task.Delay(HeartbeatMilliseconds, CancellationToken.None);
            lock (Gate)
            {
                if (Role == Role.Leader)
                    Array.ForEach(peers, peer => _ = Task.Run(() => ReplicateAsync(peer), stop));
                else if (Environment.TickCount64 >= electionDue)
                    Campaign();
            }
        }
    }

    private int TermAt(int index) => index == 0 ? 0 : log[index - 1].Term;

    private void PostponeElection() =>
        electionDue = Environment.TickCount64 + Random.Shared.Next(3, 8) * HeartbeatMilliseconds;

    private void Adopt(int term)
    {
        if (term > Term)
            (Term, VotedFor, Role) = (term, null, Role.Follower);
    }

    private void Campaign()
    {
        (Term, VotedFor, Role) = (Term + 1, id, Role.Candidate);
        PostponeElection();
        var request = new VoteRequest(Term, log.Count, TermAt(log.Count));
        HashSet<string> voters = [id];
        Array.ForEach(peers, peer => _ = Task.Run(() => SolicitAsync(peer, request, voters)));
    }

    private async Task SolicitAsync(string peer, VoteRequest request, HashSet<string> voters)
    {
        if (await transport.CallAsync(peer, request) is not { } reply)
            return;
        lock (Gate)
        {
            Adopt(reply.Term);
            if (!reply.Success || Role != Role.Candidate || Term != request.Term)
                return;
            voters.Add(peer);
            if (voters.Count < (bug == Bug.ShortElection ? Majority - 1 : Majority))
                return;
            Role = Role.Leader;
            foreach (var follower in peers)
                (next[follower], match[follower]) = (log.Count, 0);
        }
    }

    private async Task ReplicateAsync(string peer)
    {
        AppendRequest request;
        lock (Gate)
        {
            if (Role != Role.Leader)
                return;
            request = new(Term, next[peer], TermAt(next[peer]), [.. log.Skip(next[peer]).Take(Batch)], Commit);
        }

        if (await transport.CallAsync(peer, request) is not { } reply)
            return;
        lock (Gate)
        {
            Adopt(reply.Term);
            if (Role != Role.Leader || Term != request.Term)
                return;
            if (reply.Success)
                next[peer] = match[peer] = Math.Max(match[peer], request.PrevIndex + request.Entries.Length);
            else
                next[peer] = Math.Max(match[peer], request.PrevIndex - Batch);
            var others = (bug == Bug.ShortCommit ? Majority - 1 : Majority) - 1;
            var stored = match.Values.OrderDescending().ElementAt(others - 1);
            if (stored > Commit && TermAt(stored) == Term)
                Commit = stored;
        }
    }

    private async Task<Reply> HandleAsync(string sender, Request request)
    {
        await Task.Yield();
        Reply reply;
        lock (Gate)
        {
            Adopt(request.Term);
            var isAccepted =
                request.Term == Term
                && (request is VoteRequest vote ? Vote(sender, vote) : Append((AppendRequest)request));
            reply = new(Term, isAccepted);
        }

        // A real server would flush its state here, while other handlers run.
        await Task.Yield();
        return reply;
    }

    private bool Vote(string candidate, VoteRequest request)
    {
        var isFree = VotedFor is null || VotedFor == candidate || bug == Bug.VotesTwice;
        var isUpToDate = (request.LastTerm, request.LastIndex).CompareTo((TermAt(log.Count), log.Count)) >= 0;
        if (!isFree || !(isUpToDate || bug == Bug.VotesForStaleLog))
            return false;
        VotedFor = candidate;
        PostponeElection();
        return true;
    }

    private bool Append(AppendRequest request)
    {
        Role = Role.Follower;
        PostponeElection();
        if (request.PrevIndex > log.Count || TermAt(request.PrevIndex) != request.PrevTerm)
            return false;
        foreach (var (offset, entry) in request.Entries.Index())
        {
            var at = request.PrevIndex + offset;
            if (at < log.Count && log[at].Term != entry.Term)
                log.RemoveRange(at, log.Count - at);
            if (at == log.Count)
                log.Add(entry);
        }

        Commit = Math.Max(Commit, Math.Min(request.Commit, request.PrevIndex + request.Entries.Length));
        return true;
    }
}
