using System.Text;
using Mommie.Replication.Codecs;
using Mommie.Replication.Messages;
using Mommie.Replication.Testing.Worlds;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Testing.Judging;

/// <summary>A call as its caller saw it. Its id counts the calls, and orders their beginnings.</summary>
internal sealed class Operation(long id, object client, string caller, bool isQuery, byte[] payload)
{
    public long Id => id;

    public object Client => client;

    public bool IsQuery => isQuery;

    public byte[] Payload => payload;

    /// <summary>The id of the last call that began before this one ended; none while it is open.</summary>
    public long Ended { get; set; } = long.MaxValue;

    public Tagged? Result { get; set; }

    public Exception? Error { get; set; }

    /// <summary>Whether the manual promises that anyone's later read settles it.</summary>
    public bool IsSettledByReads { get; set; }

    /// <summary>How often a replica has run it as a query.</summary>
    public int QueryRuns { get; set; }

    public override string ToString() =>
        $"{caller}'s {(isQuery ? "query" : "command")} {id} ({CallLedger.Show(payload)})";
}

/// <summary>Records every call, and checks in the end what replication.md promises of calls.</summary>
internal sealed class CallLedger(World world, Lineage lineage)
{
    private readonly List<Operation> operations = [];
    private readonly Dictionary<History, (string Host, Answer Answer)> firstAnswers = [];

    // The commands that have failed in format 6, by id. Like a query, each has a position in the history, but is no part of it.
    private Dictionary<long, History> undone = [];

    public int Answered => operations.Count(operation => operation.Result is not null);

    /// <summary>Whether clocks have been wrong in another way than one machine's being far ahead, which must unsettle only its own calls.</summary>
    public bool HasClockJumps { get; set; }

    public Operation this[long id] => operations[(int)id];

    public static string Show(ReadOnlySpan<byte> bytes)
    {
        const int Most = 120;
        var text = Encoding.UTF8.GetString(bytes[..Math.Min(bytes.Length, Most)]);
        return string.Concat(text.Select(c => char.IsControl(c) ? '?' : c)) + (bytes.Length > Most ? "..." : "");
    }

    public Operation Begin(object client, string caller, bool isQuery, byte[] payload)
    {
        operations.Add(new(operations.Count, client, caller, isQuery, payload));
        return operations[^1];
    }

    public void End(Operation operation)
    {
        operation.Ended = operations.Count - 1;
        ReportIfUndone(operation, (operation.Error as CommandFailedException)?.Message);
    }

    /// <summary>Compares a replica's answer to a command with the first that any gave after the same history.</summary>
    public void NoteAnswer(string host, History history, Answer answer)
    {
        ReportIfUndone(
            this[history.Call],
            answer.Status == AnswerStatus.Failed ? Encoding.UTF8.GetString(answer.Payload.Span) : null
        );
        firstAnswers.TryAdd(history, (host, answer));
        var (other, first) = firstAnswers[history];
        var (expected, found) = IsAtomic(history) ? (first.Withheld(), answer.Withheld()) : (first, answer);
        if (expected.Status != found.Status || !expected.Payload.Span.SequenceEqual(found.Payload.Span))
        {
            ReportDifference(
                this[history.Call],
                history.Stage,
                (other, first),
                (host == other ? $"{host}, on replay" : host, answer)
            );
        }
    }

    /// <param name="final">The history of the closed service.</param>
    /// <param name="pages">Its state machine's pages.</param>
    /// <param name="reference">Runs the history again.</param>
    public void Check(History final, IReadOnlyList<Page> pages, ReferenceMachine reference)
    {
        var prefixes = final.Prefixes();
        var executed = new Dictionary<long, int>();
        foreach (var step in prefixes.Skip(1).Where(step => !executed.TryAdd(step.Call, step.Length)))
        {
            world.Report(
                "twice",
                $"{this[step.Call]} was executed at positions {executed[step.Call]} and {step.Length}"
            );
        }

        undone = firstAnswers
            .Where(one => IsAtomic(one.Key) && one.Value.Answer.Status != AnswerStatus.Ok)
            .Select(one => one.Key)
            .Where(step => prefixes.ElementAtOrDefault(step.Length - 1) == step.Parent)
            .DistinctBy(step => step.Call)
            .ToDictionary(step => step.Call);
        var seen = operations.ConvertAll(operation => PositionOf(operation, prefixes, executed));
        CheckOrder(seen);
        CheckSettled(seen, executed);
        CheckValues(prefixes, seen, pages, reference);
    }

    private static bool IsAtomic(History history) => ServiceFormat.Of(history.Stage.Format).IsAtomic;

    private static bool IsSame(Operation operation, Answer expected) =>
        (expected.Status, operation.Result, operation.Error) switch
        {
            (AnswerStatus.Ok, { } result, _) => result.Payload.Span.SequenceEqual(expected.Payload.Span),
            (AnswerStatus.Rejected, _, CommandRejectedException e) => Answer.Reject(e.Message) is var found
                && (found.IsWithheld || found.Payload.Span.SequenceEqual(expected.Payload.Span)),
            (AnswerStatus.Failed, _, CommandFailedException) => true,
            _ => false,
        };

    // The library has saved the service from a loss, but no application means its command to end so.
    private void ReportIfUndone(Operation operation, string? failure)
    {
        if (failure?.StartsWith(Answer.Undone, StringComparison.Ordinal) == true)
        {
            world.Report("failed", $"{operation} ended with: {failure}");
        }
    }

    // The length of the history that an answer reflects; null if the call has no answer that shows one.
    private int? PositionOf(Operation operation, List<History> prefixes, Dictionary<long, int> executed)
    {
        int? position = executed.TryGetValue(operation.Id, out var known) ? known : null;
        switch (operation.Result, operation.Error)
        {
            case ({ } result, _) when result.Call != operation.Id || lineage.Find(result.Number) is null:
                world.Report("forged", $"{operation} received another call's answer");
                return null;
            case ({ } result, _):
                var history = lineage.Find(result.Number)!;
                if (prefixes.ElementAtOrDefault(history.Length) == history)
                {
                    return history.Length;
                }

                world.Report("lost", $"{operation} was answered after {history}, which the service has since lost");
                return null;
            case (_, CallRefusedException or ServiceClosedException) when position is not null:
                world.Report("refused", $"{operation} was refused, but was executed anyway");
                return null;
            case (_, CommandRejectedException or CommandFailedException)
                when position is null && undone.TryGetValue(operation.Id, out var step):
                return step.Length - 1;
            case (_, CommandRejectedException or CommandFailedException) when !operation.IsQuery && position is null:
                world.Report("failed", $"{operation} was never executed, but ended with: {operation.Error!.Message}");
                return null;
            case (_, CommandRejectedException or CommandFailedException):
                return position;
            case (
                _,
                null
                    or CallRefusedException
                    or ServiceClosedException
                    or OutcomeUnknownException
                    or OperationCanceledException
            ):
                return null;
            default:
                world.Report("exception", $"{operation} ended with {operation.Error}");
                return null;
        }
    }

    // With all answers on one history, this is linearizability.
    private void CheckOrder(List<int?> seen)
    {
        var byEnd = new Queue<Operation>(operations.Where(o => seen[(int)o.Id] is not null).OrderBy(o => o.Ended));
        Operation? latest = null;
        int At(Operation? operation) => operation is null ? 0 : seen[(int)operation.Id]!.Value;
        foreach (var operation in operations.Where(o => seen[(int)o.Id] is not null))
        {
            while (byEnd.TryPeek(out var earlier) && earlier.Ended < operation.Id)
            {
                latest = At(byEnd.Dequeue()) >= At(latest) ? earlier : latest;
            }

            if (At(operation) < At(latest) + (operation.IsQuery || undone.ContainsKey(operation.Id) ? 0 : 1))
            {
                world.Report(
                    "stale",
                    $"{operation} is at position {At(operation)}, but began after {latest} had been answered at {At(latest)}"
                );
            }
        }
    }

    private void CheckSettled(List<int?> seen, Dictionary<long, int> executed)
    {
        foreach (
            var unknown in operations.Where(o =>
                o is { IsQuery: false, Error: OutcomeUnknownException or OperationCanceledException }
            )
        )
        {
            if (
                executed.TryGetValue(unknown.Id, out var position)
                && operations.Find(later =>
                    later.Id > unknown.Ended
                    && seen[(int)later.Id] < position
                    && (later.Client == unknown.Client || (later.IsQuery && unknown.IsSettledByReads && !HasClockJumps))
                )
                    is { } settling
            )
            {
                world.Report(
                    settling.Client == unknown.Client ? "unsettled" : "late",
                    $"{unknown} was abandoned, and the later {settling} did not see its effect, yet it was executed afterwards"
                );
            }
        }
    }

    private void CheckValues(
        List<History> prefixes,
        List<int?> seen,
        IReadOnlyList<Page> pages,
        ReferenceMachine reference
    )
    {
        var answered = operations.Where(o => seen[(int)o.Id] is not null).ToLookup(o => seen[(int)o.Id]);
        foreach (var step in prefixes)
        {
            Stage StageOf(Operation operation) =>
                operation.Result?.Stage ?? undone.GetValueOrDefault(operation.Id, step).Stage;
            var applied = step.Parent is null ? default : reference.Apply(this[step.Call].Payload, step.Stage);
            foreach (var operation in answered[step.Length].OrderBy(o => (StageOf(o).Format, StageOf(o).Version)))
            {
                var expected =
                    step.Parent is not null && operation.Id == step.Call ? applied
                    : undone.ContainsKey(operation.Id) ? reference.Apply(operation.Payload, StageOf(operation))
                    : reference.Query(operation.Payload, StageOf(operation));
                if (!IsSame(operation, expected))
                {
                    var found = operation.Result is { } result
                        ? Answer.Ok(result.Payload)
                        : Answer.Reject(operation.Error!.Message);
                    ReportDifference(
                        operation,
                        StageOf(operation),
                        ("the service", found),
                        ("a state machine that was never restored", expected)
                    );
                }
            }
        }

        if (!new PagedValue(reference.FinalSnapshot()).Equals(new PagedValue(pages)))
        {
            world.Report(
                Advice.States,
                $"after {prefixes[^1]}, the snapshot differs from that of a state machine that was never restored"
            );
        }
    }

    // Long answers are shown from just before their first difference.
    private void ReportDifference(
        Operation operation,
        Stage stage,
        (string Source, Answer Answer) one,
        (string Source, Answer Answer) other
    )
    {
        const int Context = 60;
        var start = Math.Max(0, one.Answer.Payload.Span.CommonPrefixLength(other.Answer.Payload.Span) - Context);
        string Line((string Source, Answer Answer) side) =>
            $"\n  {side.Source}: {(side.Answer.Status == AnswerStatus.Ok ? "" : "error: ")}{(start > 0 ? "..." : "")}{Show(side.Answer.Payload.Span[start..])}";
        world.Report(
            Advice.Answers,
            $"{operation} is the first call whose answers differ, in application version {stage.Version}:{Line(one)}{Line(other)}"
        );
    }
}
