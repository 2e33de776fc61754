using Mommie.Replication.Epochs;
using Mommie.Replication.Messages;
using Mommie.Runtime.Hosting.Chunks;
using Mommie.Runtime.Modules.Platform;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Handovers;

/// <summary>The state that a handover moves.</summary>
internal interface IPortableState
{
    /// <summary>Whether each step needs every member of the successor, as in format 4, and not only an honest one.</summary>
    bool NeedsUnanimity { get; }

    PagedValue Export();

    /// <summary>
    /// Throws if this build cannot run the state. It changes neither a snapshot of the staging epoch, nor a state machine that
    /// another epoch owns.
    /// </summary>
    void Rehearse(PagedValue state, string root);

    void Open(PagedValue state, ChainLink link);
}

/// <summary>
/// The steps of a handover, as ordered commands of either epoch. Every step needs a certificate or the operator, and
/// repeating one has no effect. specs/Services/Handover.mommie is the specification.
/// </summary>
internal sealed class EpochState(EpochRecord initial)
{
    // These three are part of the format: replicas must decide alike.
    public const int MaxThaws = 3;

    public static long FreezeBytes => Simulated.Limit("freeze", 3 << 19, 256);

    public static int MaxRounds => (int)Simulated.Limit("rounds", 12, 2);

    private (EpochRecord Record, Page Page)? encoded;

    public EpochRecord Record { get; private set; } = initial;

    /// <summary>The state that the successor imports.</summary>
    public PagedValue? Pinned { get; private set; }

    /// <summary>Null once the epoch has opened.</summary>
    public StagedState? Staged { get; private set; } = initial.Phase == Phase.Staging ? new() : null;

    public static EpochState Restore(IReadOnlyList<Page> pages)
    {
        if (Pages.Split(pages) is not [[var first], var pinned, var branches, var leaves])
        {
            throw new InvalidDataException("the snapshot was not written by this version of Mommie.Replication");
        }

        var record = ServiceJson.Read<EpochRecord>(first.Bytes.Span);
        var root = record.Arrival?.Target?.Root;
        return new(record)
        {
            Pinned = pinned.Count > 0 ? new(pinned) : null,
            Staged = record.Arrival is null
                ? null
                : StagedState.Restore(branches, leaves, root is null ? null : StateChunk.Parse(root)),
        };
    }

    public IReadOnlyList<Page> Snapshot()
    {
        if (!ReferenceEquals(encoded?.Record, Record))
        {
            encoded = (Record, new(ServiceJson.Write(Record)));
        }

        return Pages.Combine(
            [encoded!.Value.Page],
            Pinned?.Pages ?? [],
            Staged?.PagesOf(areBranches: true) ?? [],
            Staged?.PagesOf(areBranches: false) ?? []
        );
    }

    /// <summary>Replaces any earlier proposal. The epoch must be serving.</summary>
    public Answer Propose(Proposal proposal)
    {
        if (!proposal.Follows(Record.Own) || proposal.Epoch.Configuration.Serial <= Record.Serial)
        {
            return Answer.Reject("another reconfiguration has overtaken this one");
        }

        (Record, Pinned) = (
            Record with
            {
                Serial = proposal.Epoch.Configuration.Serial,
                Departure = new(proposal),
            },
            null
        );
        return Answer.Ok();
    }

    /// <summary>Drops the proposal. The epoch must not be sealed.</summary>
    public void Abandon() => (Record, Pinned) = (Record with { Phase = Phase.Serving, Departure = null }, null);

    /// <summary>Notes that a staging epoch orders commands.</summary>
    public void Tick()
    {
        if (Record.Arrival is { Target: null, IsLoaded: false } arrival)
        {
            Record = Record with { Arrival = arrival with { IsLoaded = true } };
        }
    }

    /// <summary>Takes the step that a certificate calls for, if it is valid and current.</summary>
    public void Present(Certificate certificate, IPortableState state)
    {
        if (Record.Arrival is { } arrival)
        {
            Arrive(arrival, certificate, state);
        }
        else if (Record is { Departure: { } departure, Phase: not Phase.Sealed })
        {
            Depart(departure, certificate, state);
        }
    }

    public void Import(IEnumerable<StateChunk> chunks, IPortableState state)
    {
        if (Record.Arrival is not { Target: { } target, IsLoaded: false } arrival)
        {
            return;
        }

        var bytes = arrival.Bytes + chunks.Sum(chunk => (long)Staged!.Import(chunk));
        if (Staged!.IsComplete && target.Kind != FactKind.Frozen)
        {
            Staged.Prune();
        }

        // A build that cannot run the state must fail before the old epoch is sealed, and best before it freezes.
        if (Staged.IsComplete && (target.Kind == FactKind.Frozen || target.Step == 1))
        {
            state.Rehearse(Staged.Assemble(), target.Root);
        }

        Record = Record with { Arrival = arrival with { Bytes = bytes, IsLoaded = Staged.IsComplete } };
    }

    private void Arrive(Arrival arrival, Certificate certificate, IPortableState state)
    {
        var fact = certificate.Fact;
        bool IsCertified() => fact.Successor == Record.Own.Id && certificate.IsValid(arrival.Predecessor);
        if (fact.Kind is FactKind.Pinned or FactKind.Frozen && fact.Step > arrival.Step && IsCertified())
        {
            Staged!.Target(StateChunk.Parse(fact.Root));
            Record = Record with { Arrival = new(arrival.Predecessor, fact) };
            Import([], state);
        }
        else if (fact.Kind == FactKind.Sealed && arrival.IsLoaded && fact.Step == arrival.Step && IsCertified())
        {
            state.Open(Staged!.Assemble(), new(Record.Own, certificate));
            (Record, Staged) = (Record with { Phase = Phase.Serving, Arrival = null, Origin = certificate }, null);
        }
    }

    private void Depart(Departure departure, Certificate certificate, IPortableState state)
    {
        var (fact, successor, isFrozen) = (certificate.Fact, departure.Proposal.Epoch, Record.Phase == Phase.Frozen);
        if (fact.Successor != successor.Id || fact.Step != departure.Step)
        {
            return;
        }

        if (
            fact.Kind == FactKind.Loaded
            && (state.NeedsUnanimity ? certificate.IsUnanimous(successor) : certificate.IsValid(successor))
        )
        {
            if (isFrozen)
            {
                Record = Record with { Phase = Phase.Sealed };
                return;
            }

            var freezes = departure.Step > 0 && (fact.Bytes <= FreezeBytes || departure.Rounds >= MaxRounds);
            Pin(departure with { Rounds = departure.Rounds + 1 }, freezes ? Phase.Frozen : Phase.Serving, state);
        }
        else if (fact.Kind == FactKind.Stalled && certificate.IsValid(Record.Own))
        {
            if (isFrozen && departure.Thaws + 1 < MaxThaws)
            {
                Pin(departure with { Rounds = 0, Thaws = departure.Thaws + 1 }, Phase.Serving, state);
            }
            else
            {
                Abandon();
            }
        }
    }

    private void Pin(Departure departure, Phase phase, IPortableState state)
    {
        Pinned = state.Export();
        Record = Record with
        {
            Phase = phase,
            Departure = departure with
            {
                Step = departure.Step + 1,
                Root = StateChunk.Name(TreeNode.RootOf(Pinned).Id),
            },
        };
    }
}
