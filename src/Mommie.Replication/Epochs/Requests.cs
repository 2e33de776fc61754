namespace Mommie.Replication.Epochs;

/// <summary>What a replica's host is asked over TLS. The server name of the connection selects the epoch.</summary>
internal enum Request : byte
{
    /// <summary>A <see cref="Epochs.Hello"/>. Answer: the index of the valid signature, and a byte of flags.</summary>
    Hello,

    /// <summary>An envelope, from an admitted caller. Answer: the replicas'.</summary>
    Submit,

    /// <summary>The digest of an envelope, from an admitted caller. Answer: the digest of this replica's answer.</summary>
    Vouch,

    /// <summary>Chunk ids, from an admitted member of the successor. Answer: for each, whether it is a branch, and its page.</summary>
    Chunks,

    /// <summary>The hash of the last <see cref="HostStatus"/>. Answer: the status, once it differs or after a while.</summary>
    Watch,

    /// <summary>The number of an epoch. Answer: an <see cref="Introduction"/> with the links after it.</summary>
    Chain,

    /// <summary>An <see cref="Introduction"/>.</summary>
    Introduce,

    /// <summary>A signed <see cref="CardRequest"/>. Answer: a <see cref="Epochs.Card"/>.</summary>
    Card,

    /// <summary>Answer: the epoch's <see cref="Epochs.Blueprint"/>.</summary>
    Blueprint,

    /// <summary>A <see cref="Messages.CallBatch"/> of queries, from an admitted caller. Answer: this replica's answers.</summary>
    Query = 10,

    /// <summary>Answer: <c>Ok</c> if the replica has begun to run queries of this connection, and has not answered them yet.</summary>
    Progress,

    /// <summary>A <see cref="Epochs.Hello"/> of any caller. Answer: a <see cref="HostReport"/>.</summary>
    Report,

    /// <summary>A <see cref="Epochs.Hello"/> of an operator. Answer: the name of the next leader, if one has taken over.</summary>
    Transfer,

    /// <summary>An <see cref="InspectRequest"/>. Answer: a <see cref="Codecs.Inspection"/>, or <c>Retry</c> while that is under way.</summary>
    Inspect,

    /// <summary>A <see cref="Epochs.Hello"/> of a member of this epoch. Answer: a <see cref="ConstantDigests"/>.</summary>
    Constants,

    /// <summary>A <see cref="Epochs.Hello"/> of a caller, a member or a proposed member. Answer: a <see cref="Codecs.TypeDescription"/>.</summary>
    Types,

    /// <summary>A session and a sequence number, from an admitted caller. Answer: this replica's <see cref="Messages.Prose"/>.</summary>
    Explain,
}

/// <summary>Authenticates a connection.</summary>
/// <param name="Name">A caller, or a member of the proposed successor or, for <see cref="Request.Constants"/>, of this epoch.</param>
/// <param name="IsMember">Which of the two.</param>
/// <param name="Signatures">Of <see cref="MemberKeys.HelloText"/>, one for each key.</param>
internal sealed record Hello(string Name, bool IsMember, IReadOnlyList<byte[]> Signatures)
{
    public static byte[] Of(Credential credential, Epoch epoch, string host) =>
        ServiceJson.Write(Sign(credential, epoch, host));

    public static Hello OfMember(string name, MemberKeys keys, Epoch epoch, string host) =>
        new(name, IsMember: true, [keys.Signing.Sign(Purpose.Hello, MemberKeys.HelloText(epoch, host))]);

    public static Hello Sign(Credential credential, Epoch epoch, string host)
    {
        var text = MemberKeys.HelloText(epoch, host);
        return new(credential.Name, IsMember: false, [.. credential.Keys.Select(key => key.Sign(Purpose.Hello, text))]);
    }
}

/// <summary>What a host tells anybody. Only its facts are signed, and only those are relied on for safety.</summary>
/// <param name="Number">The number of the latest epoch in its chain.</param>
/// <param name="Epochs">The ids of the epochs in which it runs a replica.</param>
/// <param name="Facts">Each with its own vote.</param>
/// <param name="Hitches">What keeps it from being ready in proposed epochs.</param>
/// <param name="Build">Its report for the latest epoch in which it has a replica.</param>
internal sealed record HostStatus(
    int Number,
    IReadOnlyList<string> Epochs,
    IReadOnlyList<Certificate> Facts,
    IReadOnlyList<Hitch> Hitches,
    BuildReport? Build = null
);

/// <summary>Why a member is not ready for a proposed epoch. Anybody can read it, so it holds no path or exception message.</summary>
/// <param name="Epoch">The id of that epoch.</param>
/// <param name="Reason">A sentence without its subject, such as "is not connected to r2".</param>
/// <param name="IsFinal">Whether the member has given up.</param>
internal sealed record Hitch(string Epoch, string Reason, bool IsFinal);

/// <summary>How one host sees the service. It is not ordered, so it is there without a quorum too.</summary>
/// <param name="Leader">The replica that it follows.</param>
/// <param name="Position">How many batches its replica has executed.</param>
/// <param name="Peers">The replicas that it has just heard from.</param>
/// <param name="Clock">Its wall clock, in Unix milliseconds.</param>
/// <param name="Format">The service format.</param>
/// <param name="StateBytes">The size of its last snapshot.</param>
/// <param name="FreeBytes">The space on its disk.</param>
/// <param name="Callers">The credentials, but for the operators'.</param>
/// <param name="Handover">Null if no successor is proposed.</param>
/// <param name="LatestFormat">The highest service format that it can run.</param>
/// <param name="LatestVersion">The highest application version that it can run.</param>
/// <param name="Disputed">The position of a digest that it waits to have confirmed, and until then it answers no caller.</param>
internal sealed record HostReport(
    string? Leader,
    long Position,
    IReadOnlyList<string> Peers,
    long Clock,
    int Format,
    long StateBytes,
    long FreeBytes,
    IReadOnlyList<string> Callers,
    HandoverReport? Handover,
    int LatestFormat,
    long? LatestVersion,
    long? Disputed = null
);

/// <summary>The application version or the service format that an upgrade switches to.</summary>
internal sealed record UpgradeStep(bool IsFormat, int Target)
{
    public static UpgradeStep ToFormat(int format) => new(IsFormat: true, format);

    public static UpgradeStep ToVersion(int version) => new(IsFormat: false, version);

    public override string ToString() => $"{(IsFormat ? "format" : "version")} {Target}";
}

/// <summary>Asks what a step would break. The answer holds application data, so the hello must be an operator's.</summary>
internal sealed record InspectRequest(Hello Hello, UpgradeStep Step);

/// <summary>A digest of the contents of each of a replica's constants.</summary>
internal sealed record ConstantDigests(IReadOnlyDictionary<string, string> ByName);

/// <summary>A handover as a member of the old epoch sees it.</summary>
/// <param name="Phase">That of the old epoch.</param>
/// <param name="Step">See <see cref="Departure.Step"/>.</param>
/// <param name="Members">Those of the successor.</param>
/// <param name="Waiting">What it waits for.</param>
internal sealed record HandoverReport(
    Phase Phase,
    long Step,
    IReadOnlyList<string> Members,
    IReadOnlyList<string> Waiting
);

/// <summary>Links of the chain, and perhaps an epoch that the receiver has made a card for.</summary>
internal sealed record Introduction(IReadOnlyList<ChainLink> Links, Proposal? Proposal = null);
