using System.ComponentModel;

namespace Mommie.Runtime.Nodes.Matching;

/// <summary>A term of a linear inequality: a number, or a number times a sum over the quorum.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class QuorumTerm
{
    internal QuorumTerm(int sign, Func<long> factor, Func<int, long>? weight) =>
        (Sign, Factor, Weight) = (sign, factor, weight);

    internal int Sign { get; }

    internal Func<long> Factor { get; }

    /// <summary>What a ballot adds to the sum; null if there is no sum.</summary>
    internal Func<int, long>? Weight { get; }
}
