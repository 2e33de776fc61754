using System.Security.Cryptography;
using System.Text.Json.Serialization;
using Mommie.Runtime.Modules.Plans;

namespace Mommie.Replication.Epochs;

/// <summary>A replica of one epoch.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Address">Where its host listens.</param>
/// <param name="SigningKey">Signs its facts. It is null for a vacant seat: the member was down when the epoch got its keys.</param>
/// <param name="TlsPin">The hash of the key with which its host serves TLS.</param>
/// <param name="Lanes">The protocol's clients that its host runs.</param>
internal sealed record Member(
    string Name,
    string Address,
    [property: JsonConverter(typeof(OptionalKeyConverter))] byte[]? SigningKey,
    string? TlsPin,
    IReadOnlyList<string> Lanes
);

/// <summary>A credential, or the end of one.</summary>
internal sealed record Caller(string Name, byte[]? Key)
{
    /// <summary>A null key arrives as an empty one: see <see cref="OptionalKeyConverter"/>.</summary>
    [JsonIgnore]
    public bool IsRevocation => Key is null or [];

    /// <summary>The key that a rotation replaces. If an ordered command has changed that since, the command wins.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public byte[]? Replaces { get; init; }
}

/// <summary>Credentials that an ordered command adds, replaces or revokes.</summary>
internal sealed record CallerChange(IReadOnlyList<Caller> Callers);

/// <summary>What everybody needs to know of an epoch. It is public, and the chain keeps it for ever.</summary>
internal sealed record Configuration
{
    public const int LatestFormat = 1;

    public required int Format { get; init; }

    /// <summary>How many handovers precede it.</summary>
    public required int Number { get; init; }

    /// <summary>Counts proposals, the abandoned ones included.</summary>
    public required long Serial { get; init; }

    /// <summary>The id of the predecessor; in the first epoch, the epoch of its plan.</summary>
    public required string Predecessor { get; init; }

    public required string Program { get; init; }

    /// <summary>How many members may be Byzantine: 0 for Raft, f for PBFT.</summary>
    public required int MaxByzantine { get; init; }

    public required IReadOnlyList<Member> Members { get; init; }

    /// <summary>The caller that may back up and upgrade the service, and signs the next configuration.</summary>
    public required Caller Operator { get; init; }

    /// <summary>Others with the same rights.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<Caller>? MoreOperators { get; init; }

    /// <summary>The credentials that change when the epoch opens.</summary>
    public required IReadOnlyList<Caller> Callers { get; init; }

    /// <summary>The hash of its <see cref="Epochs.Blueprint"/>; null in the first epoch, whose keys a dealer made.</summary>
    public required string? Blueprint { get; init; }

    /// <summary>Whether this is an upgraded older service, whose callers run the protocol's clients themselves.</summary>
    [JsonIgnore]
    public bool HasClientLanes => Members.All(member => member.Lanes.Count == 0);

    [JsonIgnore]
    public IReadOnlyList<Caller> Operators => [Operator, .. MoreOperators ?? []];

    /// <summary>The members whose seats are not vacant.</summary>
    [JsonIgnore]
    public IEnumerable<Member> Seated => Members.Where(member => member.SigningKey is not null);

    /// <summary>How many of so many members must be up to order a command.</summary>
    public static int QuorumOf(int members, int maxByzantine) => Math.Max((members / 2) + 1, (2 * maxByzantine) + 1);

    /// <summary>The configuration of an epoch whose keys a dealer has made.</summary>
    public static Configuration First(
        Plan plan,
        int maxByzantine,
        IReadOnlyList<Member> members,
        Caller @operator,
        IReadOnlyList<Caller> callers
    ) =>
        new()
        {
            Format = LatestFormat,
            Number = 0,
            Serial = 0,
            Predecessor = plan.Epoch,
            Program = plan.Program,
            MaxByzantine = maxByzantine,
            Members = members,
            Operator = @operator,
            Callers = callers,
            Blueprint = null,
        };

    /// <summary>Whether a host's word replaces the signature on a caller's envelopes, which every replica would have to verify.</summary>
    public bool TrustsHostsFor(string caller) => MaxByzantine == 0 && !HasClientLanes && FindOperator(caller) is null;

    public Caller? FindOperator(string name) =>
        name == Operator.Name ? Operator : MoreOperators?.FirstOrDefault(other => other.Name == name);

    public bool IsSignedByOperator(Purpose purpose, byte[] text, byte[] signature) =>
        Operators.Any(signer => SigningKey.Verify(signer.Key, purpose, text, signature));

    public Member? Find(string name) => Members.FirstOrDefault(member => member.Name == name);
}

/// <summary>A text with its signature.</summary>
internal sealed record Signed(byte[] Text, byte[] Signature);

/// <summary>A configuration as its operator signed it. The hash of that text is its id.</summary>
internal sealed class Epoch
{
    private const int TagLength = 32;

    /// <exception cref="InvalidDataException">The text is not a configuration that this version can read.</exception>
    public Epoch(byte[] text, byte[] signature)
    {
        (Text, Signature, Id) = (text, signature, HashOf(text));
        Configuration = ServiceJson.Read<Configuration>(text);
        if (Configuration.Format != Configuration.LatestFormat)
        {
            throw new InvalidDataException("the configuration is for a newer version of Mommie.Replication");
        }
    }

    public byte[] Text { get; }

    public byte[] Signature { get; }

    [JsonIgnore]
    public string Id { get; }

    [JsonIgnore]
    public Configuration Configuration { get; }

    /// <summary>Names it in plans, directories and connections.</summary>
    [JsonIgnore]
    public string Tag => Id[..TagLength];

    [JsonIgnore]
    public int Number => Configuration.Number;

    [JsonIgnore]
    public IReadOnlyList<Member> Members => Configuration.Members;

    /// <summary>How many members include an honest one.</summary>
    [JsonIgnore]
    public int Witnesses => Configuration.MaxByzantine + 1;

    /// <inheritdoc cref="Configuration.QuorumOf"/>
    [JsonIgnore]
    public int Quorum => Configuration.QuorumOf(Members.Count, Configuration.MaxByzantine);

    public static Epoch Sign(Configuration configuration, SigningKey key)
    {
        var text = ServiceJson.Write(configuration);
        return new(text, key.Sign(Purpose.Configuration, text));
    }

    public static string HashOf(ReadOnlySpan<byte> text) => Convert.ToHexStringLower(SHA256.HashData(text));

    /// <summary>Whether an operator of <paramref name="predecessor"/> has signed this as its successor.</summary>
    public bool Follows(Epoch predecessor) =>
        Configuration.Predecessor == predecessor.Id
        && Number == predecessor.Number + 1
        && predecessor.Configuration.IsSignedByOperator(Purpose.Configuration, Text, Signature);
}
