using System.Text;
using System.Text.Json.Serialization;
using Mommie.Runtime.Modules.Plans;

namespace Mommie.Replication.Epochs;

/// <summary>The public keys that one host has made for one epoch.</summary>
/// <param name="Name">Its replica.</param>
/// <param name="SigningKey">See <see cref="Member.SigningKey"/>.</param>
/// <param name="TlsPin">See <see cref="Member.TlsPin"/>.</param>
/// <param name="AgreementKey">The X25519 key from which its pairwise MAC keys are derived.</param>
/// <param name="Issuers">The signature keys of its replica and lanes, by their names in the plan.</param>
/// <param name="Channels">The pins of their TLS channels, by principal.</param>
/// <param name="CallerKey">The next key of the credential with which the host's own application calls.</param>
internal sealed record Card(
    string Name,
    byte[] SigningKey,
    string TlsPin,
    byte[] AgreementKey,
    IReadOnlyDictionary<string, byte[]> Issuers,
    IReadOnlyDictionary<string, string> Channels,
    [property: JsonConverter(typeof(OptionalKeyConverter))] byte[]? CallerKey = null
);

/// <summary>A deployment as its operator wrote it, from which the next one is derived.</summary>
internal sealed record DeploymentSource(string Text, bool IsEncrypted);

/// <summary>What only the hosts of an epoch need. It is deleted with the epoch.</summary>
/// <param name="Plan">The proved plan.</param>
/// <param name="Source">Its deployment.</param>
/// <param name="Cards">One for each member.</param>
/// <param name="PredecessorAddresses">Where the old hosts listen now, by name.</param>
internal sealed record Blueprint(
    string Plan,
    DeploymentSource Source,
    IReadOnlyList<Card> Cards,
    IReadOnlyDictionary<string, string> PredecessorAddresses
)
{
    public static string TextOf(Plan plan) => Encoding.UTF8.GetString(PlanText.Write(plan));

    /// <exception cref="InvalidDataException">The text is no plan that this version can run.</exception>
    public static Plan PlanOf(string text) =>
        PlanText.TryRead(Encoding.UTF8.GetBytes(text), out var plan, out var error)
            ? plan
            : throw new InvalidDataException($"the plan cannot be used: {error}");
}

/// <summary>A configuration with the text of its blueprint.</summary>
internal sealed record Proposal(Epoch Epoch, byte[] Blueprint)
{
    public bool Follows(Epoch predecessor) =>
        Epoch.Follows(predecessor) && Epoch.Configuration.Blueprint == Epoch.HashOf(Blueprint);

    public Blueprint ReadBlueprint() => ServiceJson.Read<Blueprint>(Blueprint);
}
