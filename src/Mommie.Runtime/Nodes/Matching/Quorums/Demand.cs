namespace Mommie.Runtime.Nodes.Matching;

/// <summary>What the ways to complete a quorum make of a <see cref="Demand"/>.</summary>
internal enum Outlook
{
    /// <summary>None meets it.</summary>
    Impossible,

    /// <summary>Some may meet it. A complete quorum never has this outlook.</summary>
    Open,

    /// <summary>All meet it.</summary>
    Met,
}

/// <summary>A condition on the ballots that a quorum has yet to take.</summary>
internal abstract record Demand
{
    /// <summary>What remains of it once a ballot is taken.</summary>
    internal abstract Demand After(int ballot);

    /// <summary>Its outlook if exactly <paramref name="left"/> more ballots are taken, out of enough allowed ones.</summary>
    internal abstract Outlook Assess(Bits allowed, int left);

    /// <summary>The allowed ballots, without some that no such completion can have if it meets the demand.</summary>
    internal virtual Bits Narrow(Bits allowed, int left) => allowed;
}
