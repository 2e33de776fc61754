namespace Mommie.Runtime.Nodes.Matching;

/// <summary>
/// What a held statement says besides its record, and who pays for it. An issuer's statements of one type nearly always share
/// one envelope, so what follows from it is computed once, and a scan reads it from the processor's cache.
/// </summary>
internal sealed class Envelope(WireStatement statement, Quota? quota, Principal me)
{
    internal Principal Issuer { get; } = statement.Issuer;

    internal ValueSet<Principal> Verifiers { get; } = statement.Verifiers;

    internal Auditors Auditors { get; } = statement.Auditors;

    /// <summary>What its statements are charged to; null for what the node has published itself.</summary>
    internal Quota? Quota => quota;

    /// <summary>Whether the node is a verifier.</summary>
    internal bool IsForMe { get; } = statement.Verifiers.Contains(me);

    /// <summary>Whether the node is a verifier or an auditor.</summary>
    internal bool IsVisible { get; } = statement.Verifiers.Contains(me) || statement.Auditors.Contains(me);

    /// <summary>Set once some PUBLISH of the program is known to match it.</summary>
    internal bool CanBeSaid { get; set; }

    internal bool Fits(WireStatement other) =>
        Issuer == other.Issuer && Verifiers.Equals(other.Verifiers) && Auditors == other.Auditors;
}

/// <summary>The envelope that each issuer has used last for one record type.</summary>
/// <param name="core">The node.</param>
internal sealed class Envelopes(NodeCore core)
{
    private readonly Dictionary<Principal, Envelope> last = [];

    internal Envelope Of(WireStatement statement, Principal? payer)
    {
        // The node's own answers differ in their one verifier.
        var key = payer is null && statement.Verifiers.Count == 1 ? statement.Verifiers.MemberAt(0) : statement.Issuer;
        if (!last.TryGetValue(key, out var envelope) || envelope.Quota?.Payer != payer || !envelope.Fits(statement))
        {
            last[key] = envelope = new(statement, payer is { } known ? core.Budgets.Of(known) : null, core.Me);
        }

        return envelope;
    }
}
