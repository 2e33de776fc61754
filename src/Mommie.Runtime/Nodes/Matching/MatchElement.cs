using System.ComponentModel;

namespace Mommie.Runtime.Nodes.Matching;

/// <summary>What a match is made of: a statement, a group of agreeing statements, or a call.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public abstract class MatchElement
{
    private Bucket<Match> chargedJoins;
    private IndexPositions indexPositions;

    private protected MatchElement() { }

    /// <summary>Whether it was retired or taken, so that its matches cannot fire.</summary>
    internal bool IsGone { get; private protected set; }

    /// <summary>How many principals can pay for a join with it; none if the node made it itself.</summary>
    internal virtual int PayerCount => 0;

    /// <summary>Orders the statements and groups of all tables by their arrival.</summary>
    internal long Arrival { get; set; }

    internal ref IndexPositions IndexPositions => ref indexPositions;

    /// <summary>The joins with it that have been charged to a quota. Some may have been refunded since.</summary>
    internal ref Bucket<Match> ChargedJoins => ref chargedJoins;

    /// <summary>Whether a join with it was dropped for lack of quota.</summary>
    internal bool HasCutJoins { get; set; }

    /// <summary>Whether it is a <see cref="Tally"/>. This is faster to test than its type.</summary>
    internal bool IsGroup { get; private protected init; }

    /// <summary>Whether it is gone, and neither a citation nor a PUBLISH can revive it.</summary>
    internal virtual bool IsGoneForGood => IsGone;

    /// <summary>Null unless it is a statement of a linked type.</summary>
    internal virtual IHeldMessage? AsMessage => null;

    /// <summary>Frees the decoded record of a statement that is unlikely to be read soon.</summary>
    internal virtual void DropRecord() { }

    internal virtual Principal PayerAt(int index) => throw new ArgumentOutOfRangeException(nameof(index));
}
