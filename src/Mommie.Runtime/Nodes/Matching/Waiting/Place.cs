using System.Runtime.CompilerServices;

namespace Mommie.Runtime.Nodes.Matching;

/// <summary>
/// A match in a wait list, with the ticket under which it waits there. A match of one statement that has waited long, and only
/// here, is dormant: the place keeps just the statement and the transition, and the match is made anew when it is woken.
/// </summary>
internal readonly struct Place
{
    /// <summary>How many places ahead a sweep prefetches.</summary>
    internal const int Lookahead = 16;

    /// <summary>A match may become dormant when so many have entered its list after it.</summary>
    internal const int DormantAfter = 256;

    // The match; or the statement, and the number of its transition in place of the ticket.
    private readonly object? subject;
    private readonly int ticket;
    private readonly bool isDormant;

    /// <summary>Enlists a match.</summary>
    internal Place(Match match) => (subject, ticket) = (match, match.Enlist());

    private Place(MatchElement statement, int transition) =>
        (subject, ticket, isDormant) = (statement, transition, true);

    internal bool IsEmpty => subject is null;

    /// <summary>False once the match has been tried again. It may wait at several places, and be woken at another one.</summary>
    internal bool IsCurrent => isDormant || Match.Ticket == ticket;

    private Match Match => Unsafe.As<Match>(subject!);

    private MatchElement Statement => Unsafe.As<MatchElement>(subject!);

    /// <summary>Starts loading the subject of a far place, and the elements of a nearer one.</summary>
    internal static void PrefetchAhead(in Place far, in Place near)
    {
        far.PrefetchSubject();
        if (!near.isDormant)
        {
            near.Match.PrefetchElements();
        }
    }

    internal void PrefetchSubject() => Prefetch.Object(subject);

    /// <summary>Whether the place can be dropped: the match was tried since, or can never fire.</summary>
    internal bool IsStale(NodeCore core) =>
        !IsCurrent || ((isDormant ? Statement.IsGone : Match.IsGone) && core.Rules.DropsDeadState);

    /// <summary>Lets the match be tried again, unless it has been since.</summary>
    internal void Wake(NodeCore core)
    {
        if (IsCurrent)
        {
            var match = isDormant ? core.WaitLists.Recreate(ticket, Statement) : Match;
            match.PrefetchElements();
            core.Consider(match);
        }
    }

    /// <summary>Makes a current place dormant, if nothing else refers to its match.</summary>
    internal static void Sleep(ref Place place, NodeCore core)
    {
        if (!place.isDormant && place.Match.SleepingElement is { } statement && !core.HoldsOneByOne)
        {
            statement.DropRecord();
            place = new(statement, place.Match.Transition.Number);
        }
    }
}
