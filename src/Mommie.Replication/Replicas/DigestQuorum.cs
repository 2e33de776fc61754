using Mommie.Replication.Messages;

namespace Mommie.Replication.Replicas;

/// <summary>A position at which this replica's digest differs from those of some peers.</summary>
/// <param name="What">"answers" or "states".</param>
/// <param name="Position">The position.</param>
/// <param name="Peers">The largest group of peers that agree on another digest.</param>
/// <param name="IsOutvoted">Whether that group proves this replica wrong.</param>
internal sealed record Dissent(string What, long Position, IReadOnlyList<string> Peers, bool IsOutvoted);

/// <summary>The recent outcomes of every replica. A digest of 0 is unknown.</summary>
/// <param name="self">This replica.</param>
/// <param name="replicas">All replicas.</param>
/// <param name="quorum">How many must agree to outvote another: a majority, or f + 1.</param>
/// <param name="maxByzantine">How many may report any digest.</param>
internal sealed class DigestQuorum(string self, IReadOnlyList<string> replicas, int quorum, int maxByzantine = 0)
{
    private const int Window = 4096;

    private readonly Outcome[] own = new Outcome[Window];
    private readonly (string Name, Outcome[] Recent)[] peers =
    [
        .. replicas.Where(r => r != self).Select(r => (r, new Outcome[Window])),
    ];

    private long disputedAnswers;
    private long disputedState;
    private long confirmedState;

    /// <summary>A position at which this replica may be the one that is wrong, since no quorum has confirmed it; 0 if there is none.</summary>
    /// <remarks>
    /// More than f peers must differ, so Byzantine ones alone dispute nothing. Equal answers say little of the states behind them, so
    /// only a state's digest settles an earlier position.
    /// </remarks>
    public long Disputed => Math.Max(disputedAnswers, disputedState) is var last && last > confirmedState ? last : 0;

    /// <summary>Notes an outcome, and compares those at its position. Anybody but a replica is ignored.</summary>
    public Dissent? Add(string replica, Outcome outcome)
    {
        var recent = replica == self ? own : Array.Find(peers, peer => peer.Name == replica).Recent;
        if (recent is null || outcome.Position <= 0)
        {
            return null;
        }

        var (position, answers, state) = outcome;
        var known = At(recent, position);
        recent[position % Window] = new(
            position,
            answers == 0 ? known.Answers : answers,
            state == 0 ? known.State : state
        );
        NoteSupport(position);
        var (ofAnswers, ofStates) = (
            Compare("answers", position, o => o.Answers),
            Compare("states", position, o => o.State)
        );
        return ofAnswers is { IsOutvoted: true } || ofStates is not { IsOutvoted: true }
            ? ofAnswers ?? ofStates
            : ofStates;
    }

    /// <summary>What this replica knows of its own outcome at a position.</summary>
    public Outcome OwnAt(long position) => At(own, position);

    private static Outcome At(Outcome[] recent, long position) =>
        recent[position % Window] is var outcome && outcome.Position == position ? outcome : new(position, 0, 0);

    // Of disputed answers it keeps the earliest, so that a peer whose reports run ahead of the others' cannot prolong the dispute.
    private void NoteSupport(long position)
    {
        var (answers, state) = (IsConfirmed(position, o => o.Answers), IsConfirmed(position, o => o.State));
        confirmedState = state is true ? Math.Max(confirmedState, position) : confirmedState;
        disputedState = state is false ? Math.Max(disputedState, position) : disputedState;
        disputedAnswers = answers switch
        {
            true when position == disputedAnswers => 0,
            false when disputedAnswers <= confirmedState => position,
            _ => disputedAnswers,
        };
    }

    // Null if it is neither confirmed nor disputed.
    private bool? IsConfirmed(long position, Func<Outcome, long> digest)
    {
        var (mine, agreeing, differing) = (digest(At(own, position)), 1, 0);
        foreach (var (_, recent) in mine == 0 ? [] : peers)
        {
            var theirs = digest(At(recent, position));
            agreeing += theirs == mine ? 1 : 0;
            differing += theirs != mine && theirs != 0 ? 1 : 0;
        }

        return mine != 0 && agreeing >= Epochs.Configuration.QuorumOf(replicas.Count, maxByzantine) ? true
            : differing > maxByzantine ? false
            : null;
    }

    private Dissent? Compare(string what, long position, Func<Outcome, long> digest)
    {
        var mine = digest(At(own, position));
        var differs = false;
        foreach (var (_, recent) in peers)
        {
            differs |= digest(At(recent, position)) is not 0 and var theirs && theirs != mine;
        }

        return mine != 0 && differs ? Count(what, position, digest, mine) : null;
    }

    // An even split stops nobody, although it stays disputed.
    private Dissent Count(string what, long position, Func<Outcome, long> digest, long mine)
    {
        var groups = peers.ToLookup(peer => digest(At(peer.Recent, position)), peer => peer.Name);
        var largest = groups
            .Where(group => group.Key != 0 && group.Key != mine)
            .MaxBy(group => group.Count())!
            .ToList();
        return new(what, position, largest, largest.Count >= quorum && largest.Count > 1 + groups[mine].Count());
    }
}
