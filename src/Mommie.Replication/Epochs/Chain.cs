using System.Text.Json.Serialization;
using Mommie.Runtime.Modules.Keys;

namespace Mommie.Replication.Epochs;

/// <summary>An epoch, and its predecessor's certificate that it was chosen.</summary>
internal sealed record ChainLink(Epoch Epoch, Certificate Sealed)
{
    public bool Follows(Epoch predecessor) =>
        Sealed.Fact.Kind == FactKind.Sealed
        && Sealed.Fact.Successor == Epoch.Id
        && Epoch.Follows(predecessor)
        && Sealed.IsValid(predecessor);
}

/// <summary>A service's epochs so far. Whoever trusts a prefix can verify the rest, wherever it comes from.</summary>
internal sealed record Chain(Epoch First, IReadOnlyList<ChainLink> Links)
{
    public const string FileName = "service.json";

    private const int LinksPerMessage = 32;

    [JsonIgnore]
    public Epoch Head => At(Links.Count);

    /// <summary>The chain in a principal's directory; null if it has none. The copy among the public keys may be read-only.</summary>
    public static Chain? Load(string directory) =>
        ServiceJson.Load<Chain>(Path.Combine(directory, FileName))
        ?? ServiceJson.Load<Chain>(Path.Combine(directory, KeyFiles.Public, FileName));

    public Epoch At(int number) => number == 0 ? First : Links[number - 1].Epoch;

    public bool Contains(Epoch epoch) => epoch.Number <= Links.Count && At(epoch.Number).Id == epoch.Id;

    /// <summary>As many links after an epoch as fit a message.</summary>
    public IReadOnlyList<ChainLink> After(int number) => [.. Links.Skip(number).Take(LinksPerMessage)];

    /// <summary>Appends the links that follow, and ignores all others. Returns this object if none does.</summary>
    public Chain Extend(IEnumerable<ChainLink?> links) =>
        links.Aggregate(this, (chain, link) =>
            link?.Follows(chain.Head) == true ? new(First, [.. chain.Links, link]) : chain
        );

    public void Save(string directory) => ServiceJson.Save(Path.Combine(directory, FileName), this);
}
