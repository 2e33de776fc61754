namespace Mommie.Replication.Codecs;

/// <summary>How a service format keeps its sessions, credentials and time, and hands them over. The default is that of format 3.</summary>
internal readonly record struct SessionRules
{
    private readonly bool isStrict;

    private SessionRules(bool isStrict) => this.isStrict = isStrict;

    /// <summary>Those that format 4 introduced.</summary>
    public static SessionRules Strict { get; } = new(isStrict: true);

    /// <summary>Whether the snapshot of the session table begins with a mark, and holds the state that the other rules need.</summary>
    public bool HasMarkedSnapshot => isStrict;

    /// <summary>Whether each credential has its own quota of sessions, so that no caller can evict another's.</summary>
    public bool EvictsPerCaller => isStrict;

    /// <summary>Whether only a quorum can take the time back, a jump evicts no session, and reads wait for a recent time.</summary>
    public bool GuardsTime => isStrict;

    /// <summary>Whether a caller's signature names the epoch, so that no other service accepts it.</summary>
    public bool SignsEpoch => isStrict;

    /// <summary>Whether an ordered command can admit or revoke a credential, without a handover.</summary>
    public bool OrdersCredentials => isStrict;

    /// <summary>Whether each step of a handover needs every member of the successor.</summary>
    public bool NeedsUnanimity => isStrict;
}
