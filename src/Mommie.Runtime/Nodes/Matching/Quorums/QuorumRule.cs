using System.ComponentModel;

namespace Mommie.Runtime.Nodes.Matching;

/// <summary>A necessary condition for a quorum to enable a transition. <see cref="QuorumRules{TRecord}"/> makes these.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class QuorumRule
{
    private readonly Func<QuorumCase, IReadOnlyList<QuorumCase>> split;

    internal QuorumRule(Func<QuorumCase, IReadOnlyList<QuorumCase>> split) => this.split = split;

    /// <summary>Cases that cover every quorum of a case that satisfies the rule. Returning the case itself is always right.</summary>
    internal IReadOnlyList<QuorumCase> Split(QuorumCase given)
    {
        given.Ballots.Charge(1);
        return given.Ballots.IsExhausted ? [given] : split(given);
    }
}
