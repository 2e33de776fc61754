namespace Mommie.Runtime.Nodes;

/// <summary>
/// The firing rules under which a write-ahead log was written. Replay must repeat a node's firings in their order, so each
/// change to that order stays off for the formats before it.
/// </summary>
/// <param name="Format">The format of the log's entries.</param>
internal readonly record struct ReplayRules(int Format)
{
    /// <summary>The rules of a running node.</summary>
    public static ReplayRules Current => new(3);

    /// <summary>A RETIRE whose pattern reads no state also filters later arrivals.</summary>
    public bool RetireFiltersArrivals => Format < 2;

    /// <summary>An undone firing wakes no other match, counts towards the limit of a run, and lets another instance fire.</summary>
    public bool SkipsUndoneFirings => Format >= 2;

    /// <summary>RETIRE uses indices and covers the node's invisible publications, and a retired statement can arrive again.</summary>
    public bool IndexesRetire => Format >= 3;

    /// <summary>Waiting joins count towards quotas, and a cited statement towards that of its citer.</summary>
    public bool ChargesJoinsAndCiters => Format >= 3;

    /// <summary>Dead statements, fired instances, unused indices and the timers and places of gone matches are dropped.</summary>
    public bool DropsDeadState => Format >= 3;

    /// <summary>Statements, groups and thresholds are visited in arrival order, not in that of their hash tables.</summary>
    public bool KeepsArrivalOrder => Format >= 3;

    /// <summary>Equal records are tallied, and a match that has fired for good is not tried again.</summary>
    public bool CompactsMatches => Format >= 3;
}
