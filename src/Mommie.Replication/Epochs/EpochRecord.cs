using System.Text.Json.Serialization;

namespace Mommie.Replication.Epochs;

internal enum Phase
{
    /// <summary>Imports its predecessor's state, and executes no calls.</summary>
    Staging,
    Serving,

    /// <summary>Executes no calls until it is sealed or thawed.</summary>
    Frozen,
    Sealed,
}

/// <summary>A handover as the new epoch sees it.</summary>
/// <param name="Predecessor">The old epoch.</param>
/// <param name="Target">The certified fact about the state that is being imported; null before the first.</param>
/// <param name="Bytes">How much has been imported for it.</param>
/// <param name="IsLoaded">Whether that state is complete. Without a target: whether a command has been ordered.</param>
internal sealed record Arrival(Epoch Predecessor, Fact? Target = null, long Bytes = 0, bool IsLoaded = false)
{
    [JsonIgnore]
    public long Step => Target?.Step ?? 0;
}

/// <summary>A handover as the old epoch sees it.</summary>
/// <param name="Proposal">The successor.</param>
/// <param name="Step">How many states have been pinned for it.</param>
/// <param name="Root">The root of the last.</param>
/// <param name="Rounds">How many of them have been loaded since the last thaw.</param>
/// <param name="Thaws">How many freezes have timed out.</param>
internal sealed record Departure(Proposal Proposal, long Step = 0, string Root = "", int Rounds = 0, int Thaws = 0);

/// <summary>The replicated state of an epoch's handovers, apart from pages.</summary>
/// <param name="Own">This epoch.</param>
/// <param name="Phase">Its phase.</param>
/// <param name="Serial">The serial number of the latest proposal.</param>
/// <param name="Arrival">Null once it has opened.</param>
/// <param name="Origin">The certificate with which it opened; null in the first epoch.</param>
/// <param name="Departure">Null if no successor is proposed.</param>
internal sealed record EpochRecord(
    Epoch Own,
    Phase Phase,
    long Serial,
    Arrival? Arrival = null,
    Certificate? Origin = null,
    Departure? Departure = null
)
{
    public static EpochRecord Initial(Epoch own, Epoch? predecessor) =>
        predecessor is null
            ? new(own, Phase.Serving, own.Configuration.Serial)
            : new(own, Phase.Staging, own.Configuration.Serial, new(predecessor));

    /// <summary>What a replica in this state may sign.</summary>
    public IEnumerable<Fact> Facts(bool isStalled)
    {
        if (Arrival is { IsLoaded: true })
        {
            yield return new(FactKind.Loaded, Own.Id, Own.Id, Arrival.Step, Arrival.Target?.Root ?? "", Arrival.Bytes);
        }

        if (Origin is not null)
        {
            yield return new(FactKind.Opened, Own.Id, Own.Id, 0);
        }

        var successor = Departure?.Proposal.Epoch.Id ?? "";
        if (Serial > Own.Configuration.Serial)
        {
            yield return new(FactKind.Superseded, Own.Id, successor, Serial);
        }

        if (Departure is { Step: > 0 })
        {
            var kind = Phase switch
            {
                Phase.Frozen => FactKind.Frozen,
                Phase.Sealed => FactKind.Sealed,
                _ => FactKind.Pinned,
            };
            yield return new(kind, Own.Id, successor, Departure.Step, Departure.Root);
        }

        if (Departure is not null && Phase != Phase.Sealed && isStalled)
        {
            yield return new(FactKind.Stalled, Own.Id, successor, Departure.Step);
        }
    }
}

/// <summary>What the operator is told about an epoch.</summary>
/// <param name="Epoch">Its id.</param>
/// <param name="Serial">See <see cref="EpochRecord.Serial"/>.</param>
/// <param name="Successor">The id of the proposed epoch, if there is one.</param>
/// <param name="Step">See <see cref="Departure.Step"/>.</param>
/// <param name="Thaws">See <see cref="Departure.Thaws"/>.</param>
/// <param name="Bytes">The size of the pinned state.</param>
/// <param name="Callers">All credentials but the operators'.</param>
/// <param name="Revoked">The names of those that ordered commands have revoked; null before format 4.</param>
internal sealed record HandoverProgress(
    string Epoch,
    long Serial,
    string? Successor,
    long Step,
    int Thaws,
    long Bytes,
    IReadOnlyList<Caller> Callers,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] IReadOnlyList<string>? Revoked = null
);
