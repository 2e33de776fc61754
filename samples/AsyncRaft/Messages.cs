namespace AsyncRaft;

internal sealed record LogEntry(int Term, string Command);

internal abstract record Request(int Term);

internal sealed record VoteRequest(int Term, int LastIndex, int LastTerm) : Request(Term);

internal sealed record AppendRequest(int Term, int PrevIndex, int PrevTerm, LogEntry[] Entries, int Commit)
    : Request(Term);

internal sealed record Reply(int Term, bool Success);

/// <summary>Carries the RPCs between servers.</summary>
internal interface ITransport
{
    /// <summary>Calls another server. The result is null if the request or its reply is lost.</summary>
    Task<Reply?> CallAsync(string target, Request request);

    /// <summary>Sets what answers the calls of other servers.</summary>
    void Listen(Func<string, Request, Task<Reply>> handler);
}
