using Mommie.Simulation;

namespace Mommie.Cluster.Driving;

/// <summary>
/// Removes moves from a failing run for as long as it fails with the same code. Every candidate runs on fresh processes and is validated
/// in full, so the result is a failure that has happened, whatever the heuristics here do.
/// </summary>
/// <param name="subject">The implementation.</param>
/// <param name="judge">Validates candidates.</param>
/// <param name="found">The failing run.</param>
/// <param name="mostAttempts">The most candidates to run.</param>
/// <param name="progress">Is called before each.</param>
internal sealed class Shrinker(
    Subject subject,
    Judge judge,
    JudgedRun found,
    int mostAttempts,
    Action<Shrinker> progress
)
{
    private const string Violation = "MOM4108";

    /// <summary>The shortest failing run so far.</summary>
    internal JudgedRun Best { get; private set; } = found;

    internal int Attempts { get; private set; }

    /// <summary>Whether a candidate was left untried.</summary>
    internal bool IsCutShort { get; private set; }

    private IReadOnlyList<Move> Moves => Best.Run.Schedule.Moves;

    internal void Shrink()
    {
        CutAtError();
        var shrinking = new Shrinking(() => Moves.Count, () => IsCutShort);
        shrinking.Repeat(() =>
        {
            RemoveGroups(move => move.Node);
            RemoveGroups(move => $"{move.Kind} {move.Name}");
            RemoveRanges(shrinking, substitutes: true);
            RemoveRanges(shrinking, substitutes: false);
        });
    }

    /// <summary>The move that the error is in, if it is in one. The header and the nodes' starts precede the moves in the log.</summary>
    private int? MoveOfError() => Best.Error?.Span.StartLine - 1 - subject.Model.Nodes.Count;

    private void CutAtError()
    {
        if (MoveOfError() is { } last && last < Moves.Count)
            TryWithout(i => i >= last, substitutes: false);
    }

    private void RemoveGroups(Func<Move, string> groupOf)
    {
        foreach (var group in Moves.Select(groupOf).Distinct().ToList())
            TryWithout(i => groupOf(Moves[i]) == group, substitutes: true);
    }

    private void RemoveRanges(Shrinking shrinking, bool substitutes)
    {
        for (var size = Math.Max(1, Moves.Count / 2); size > 0; size = size > 4 ? size / 2 : size - 1)
            shrinking.RemoveRanges(size, (start, end) => TryWithout(i => i >= start && i < end, substitutes));
    }

    private void TryWithout(Func<int, bool> isRemoved, bool substitutes)
    {
        var kept = Enumerable.Range(0, Moves.Count).Where(i => !isRemoved(i)).ToList();
        if (kept.Count == Moves.Count)
            return;
        if (Attempts == mostAttempts)
        {
            IsCutShort = true;
            return;
        }

        Attempts++;
        progress(this);
        var recording = DrivenRun.Record(subject, Best.Run.Schedule.Seed, run => Play(run, kept, substitutes));
        var judged = judge.Of(recording, checksInvariants: Best.Failure == Violation);
        if (
            (judged.Failure, judged.Code, judged.Mishap?.Cause.Kind)
            != (Best.Failure, Best.Code, Best.Mishap?.Cause.Kind)
        )
            return;
        Best = judged;
        CutAtError();
    }

    /// <summary>
    /// Makes those of the kept moves that are still possible. If a message is no longer sent, its delivery goes too, which removes whole
    /// exchanges. With <paramref name="substitutes"/>, the latest of its kind on that link takes its place, which removes a repetition.
    /// </summary>
    private void Play(DrivenRun run, List<int> kept, bool substitutes)
    {
        var renumbered = new Dictionary<int, int> { [0] = 0 };
        foreach (var i in kept)
        {
            var move = Moves[i];
            if (move.Kind == MoveKind.Deliver)
                move = move with
                {
                    Message = move.Message with { Move = renumbered.GetValueOrDefault(move.Message.Move, -1) },
                };
            if (run.TryMake(move) || (substitutes && Substitute(run, move) is { } other && run.TryMake(other)))
                renumbered[i + 1] = run.Count;
        }
    }

    private static Move? Substitute(DrivenRun run, Move move) =>
        move.Kind == MoveKind.Deliver
        && run.Network.Ready().FindLast(m => m.From == move.Message.From && m.To == move.Node && m.Kind == move.Name)
            is { } message
            ? Move.Delivering(message)
            : null;
}
