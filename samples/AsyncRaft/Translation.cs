using AsyncRaft.Spec;
using AsyncRaft.Spec.Monitoring;
using Mommie.Runtime;

namespace AsyncRaft;

/// <summary>A value of the program's TYPE Command.</summary>
internal sealed record Text(string Value) : Command;

/// <summary>The implementation's messages and state, in the terms of the program.</summary>
internal static class Translation
{
    internal static IRecord Of(Request request) =>
        request switch
        {
            VoteRequest r => new RequestVote(r.Term, r.LastIndex, r.LastTerm),
            AppendRequest r => new Append(r.Term, r.PrevIndex, r.PrevTerm, [.. r.Entries.Select(Of)], r.Commit),
            _ => throw new ArgumentOutOfRangeException(nameof(request)),
        };

    internal static IRecord Of(Request request, Reply reply) =>
        (request, reply.Success) switch
        {
            (VoteRequest, true) => new Vote(reply.Term),
            (AppendRequest r, true) => new Appended(reply.Term, r.PrevIndex + r.Entries.Length),
            _ => new Notice(reply.Term),
        };

    internal static ServerSnapshot Of(RaftServer server)
    {
        lock (server.Gate)
            return new()
            {
                Term = server.Term,
                VotedFor = server.VotedFor is { } id ? Option.Some(new Principal(id)) : Option<Principal>.Nil,
                Role = Enum.Parse<Spec.Role>(server.Role.ToString()),
                Log = [.. server.Log.Select(Of)],
                Commit = server.Commit,
                Compacted = 0,
            };
    }

    private static Entry Of(LogEntry entry) => new(entry.Term, Option.Some<Command>(new Text(entry.Command)));
}
