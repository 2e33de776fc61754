using System.Text;
using Mommie.Replication.Clients;
using Mommie.Replication.Epochs;
using Mommie.Replication.Handovers;
using Mommie.Replication.Messages;
using Mommie.Replication.Network;
using Mommie.Replication.Protocols;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Modules.Platform;

namespace Mommie.Replication.Operating;

/// <summary>A member of the next epoch, and how its host is reached now.</summary>
/// <param name="Name">The replica.</param>
/// <param name="Address">Where its host listens.</param>
/// <param name="ServerName">The current epoch's tag, or <see cref="FrontDoor.Standby"/>.</param>
/// <param name="TlsPin">The key that the host has under that name.</param>
internal sealed record Candidate(string Name, string Address, string ServerName, string? TlsPin)
{
    private const int LaneCount = 2;

    /// <summary>Whether its host waits to become a member.</summary>
    public bool IsNew => ServerName == FrontDoor.Standby;

    /// <summary>Whether the request adds or replaces it. Such a member never counts as absent.</summary>
    public bool IsRequired
    {
        get => field || IsNew;
        init;
    }

    /// <summary>Whether its seat is to be vacant: nobody will hold its keys.</summary>
    public bool IsAbsent { get; init; }

    public IReadOnlyList<string> Lanes => [.. Enumerable.Range(1, LaneCount).Select(lane => $"{Name}_{lane}")];
}

/// <summary>What the next epoch is to be.</summary>
/// <param name="Plan">A proved plan whose replicas are the members, and whose clients are their lanes.</param>
/// <param name="Source">Its deployment.</param>
/// <param name="Members">The members.</param>
/// <param name="Callers">The credentials that change, but for the operators'.</param>
/// <param name="Operators">All operators.</param>
internal sealed record NextEpoch(
    Plan Plan,
    DeploymentSource Source,
    IReadOnlyList<Candidate> Members,
    IReadOnlyList<Caller> Callers,
    IReadOnlyList<Caller> Operators
)
{
    /// <summary>Signs it as the successor of an epoch.</summary>
    /// <param name="head">That epoch.</param>
    /// <param name="plan">The plan as the members have it.</param>
    /// <param name="cards">One for each member, and null for a vacant seat.</param>
    /// <param name="serial">See <see cref="Configuration.Serial"/>.</param>
    /// <param name="oldAddresses">See <see cref="Blueprint.PredecessorAddresses"/>.</param>
    /// <param name="key">An operator's key.</param>
    public Proposal Propose(
        Epoch head,
        Plan plan,
        Card?[] cards,
        long serial,
        IReadOnlyDictionary<string, string> oldAddresses,
        SigningKey key
    )
    {
        // The protocol needs public keys for a vacant seat too. Their secrets are dropped here.
        var all = Members.Zip(cards, (member, card) =>
            card ?? CardSecrets.Create(plan, member.Name, member.Lanes).Card
        );
        var blueprint = ServiceJson.Write(new Blueprint(Blueprint.TextOf(plan), Source, [.. all], oldAddresses));
        var configuration = new Configuration
        {
            Format = Configuration.LatestFormat,
            Number = head.Number + 1,
            Serial = serial,
            Predecessor = head.Id,
            Program = plan.Program,
            MaxByzantine = ServiceProtocol.Of(plan).MaxByzantine(cards.Length),
            Members =
            [
                .. Members.Zip(cards, (m, card) =>
                    new Member(m.Name, m.Address, card?.SigningKey, card?.TlsPin, m.Lanes)
                ),
            ],
            Operator = Operators[0],
            MoreOperators = Operators.Count > 1 ? [.. Operators.Skip(1)] : null,
            Callers =
            [
                .. Callers,
                .. cards
                    .Where(card => card?.CallerKey is not null)
                    .Select(card => new Caller(card!.Name, card.CallerKey)),
            ],
            Blueprint = Epoch.HashOf(blueprint),
        };
        return new(Epoch.Sign(configuration, key), blueprint);
    }
}

/// <summary>A reconfiguration did not happen. The service goes on in its epoch.</summary>
internal sealed class ReconfigurationException(string message) : Exception(message)
{
    public static ReconfigurationException Overtaken() => new("another reconfiguration has overtaken this one");
}

/// <summary>The operator's part in a handover: it collects cards, proposes an epoch, and then only watches.</summary>
/// <param name="connection">The operator's connection.</param>
/// <param name="host">Is told what is being waited for.</param>
internal sealed class Reconfiguration(ServiceConnection connection, IChangeHost host)
{
    private static readonly TimeSpan RetryPause = TimeSpan.FromMilliseconds(200);

    /// <summary>The epoch that it hands over: the latest when it began. A change that was worked out for it fits no other.</summary>
    public Epoch Head { get; } = connection.Sessions.Chain.Head;

    private SessionClient Client => connection.Sessions;

    /// <summary>What the service says of itself.</summary>
    public async Task<HandoverProgress> DescribeAsync(CancellationToken cancellation)
    {
        var answer = await connection.CallAsync(Call.Of(CallKind.Describe), cancellation).NoContext();
        return ServiceJson.Read<HandoverProgress>(answer.Span);
    }

    /// <summary>The current members, as candidates for the next epoch.</summary>
    public List<Candidate> Members() =>
        [
            .. Head.Members.Select(member => new Candidate(
                member.Name,
                Client.Directory.AddressOf(Head, member),
                Head.Tag,
                member.TlsPin
            )
            {
                IsAbsent = member.SigningKey is null,
            }),
        ];

    /// <summary>The blueprint of the current epoch; null in the first.</summary>
    public async Task<Blueprint?> BlueprintAsync(CancellationToken cancellation)
    {
        if (Head.Configuration.Blueprint is not { } hash)
        {
            return null;
        }

        foreach (var member in Members())
        {
            try
            {
                using var peer = await HostConnection
                    .OpenAsync(member.Address, member.ServerName, cancellation)
                    .NoContext();
                var answer = await peer.AskAsync(Request.Blueprint, default, cancellation).NoContext();
                if (Epoch.HashOf(answer.Payload.Span) == hash)
                {
                    return ServiceJson.Read<Blueprint>(answer.Payload.Span);
                }
            }
            catch (Exception e) when (FrameStream.IsLoss(e) && !cancellation.IsCancellationRequested)
            {
                // The next host has it too.
            }
        }

        await CurrentAsync(cancellation).NoContext();
        throw new TimeoutException("no replica's host answers");
    }

    /// <summary>Has the hosts make their keys, and proposes the epoch. The replicas do the rest, also if this process ends.</summary>
    /// <exception cref="ReconfigurationException">A host refuses, or does not answer.</exception>
    public async Task<Epoch> ProposeAsync(NextEpoch next, int format, CancellationToken cancellation)
    {
        await CurrentAsync(cancellation).NoContext();
        var key = Client.ReadCredential().KeyFor(Head.Configuration.FindOperator(Client.Directory.Name)?.Key)
            ?? throw ReconfigurationException.Overtaken();
        var plan = next.Plan with { Epoch = "", ServiceFormat = format, Backup = null, Revision = null };
        plan = plan with { DeploymentHash = PlanText.HashOf(plan) };
        var cards = await new CardCollector(Client, Head, plan, host)
            .CollectAsync(next.Members, key, cancellation)
            .NoContext();

        var serial = (await CurrentAsync(cancellation).NoContext()).Serial + 1;
        var proposal = next.Propose(
            Head,
            plan,
            cards,
            serial,
            Members().ToDictionary(m => m.Name, m => m.Address),
            key
        );
        var answer = await connection
            .SendAsync(new(CallKind.Propose, ServiceJson.Write(proposal)), cancellation)
            .NoContext();
        return answer.Status == AnswerStatus.Ok
            ? proposal.Epoch
            : throw new ReconfigurationException(Encoding.UTF8.GetString(answer.Payload.Span));
    }

    /// <summary>Waits until the proposed epoch serves.</summary>
    /// <exception cref="ReconfigurationException">It has been abandoned or replaced.</exception>
    public async Task FinishAsync(Epoch proposed, CancellationToken cancellation)
    {
        using var peers = new PeerWatch(() => Client.Chain.Links.Count, Client.Extend, () => { });
        peers.Track([
            .. Members().Select(member => member.Address).Concat(proposed.Members.Select(member => member.Address)),
        ]);
        await WatchAsync(proposed, peers, cancellation).NoContext();
    }

    private static string TextOf(HandoverProgress progress, RollCall roll)
    {
        var thaws =
            progress.Thaws > 0 ? $"; {progress.Thaws} of {EpochState.MaxThaws} attempts to switch have timed out" : "";
        var step =
            progress.Step == 0
                ? "waiting for the new replicas to start"
                : $"copying {progress.Bytes >> 20} MiB, round {progress.Step}{thaws}";
        return roll.IsBehind ? $"{step}: {string.Join("; ", roll.Waiting)}" : step;
    }

    private async Task<HandoverProgress> CurrentAsync(CancellationToken cancellation) =>
        await DescribeAsync(cancellation).NoContext() is var progress && progress.Epoch == Head.Id
            ? progress
            : throw ReconfigurationException.Overtaken();

    private async Task WatchAsync(Epoch proposed, PeerWatch peers, CancellationToken cancellation)
    {
        IReadOnlyList<string> reasons = [];
        for (var moved = Client.Moved.Next; ; moved = Client.Moved.Next)
        {
            var progress = await TryDescribeAsync(cancellation).NoContext();
            if (progress?.Successor == proposed.Id)
            {
                var roll = RollCall.Take(proposed, progress.Step, member => peers.StatusOf(member.Address));
                reasons = roll.IsBehind ? roll.Waiting : [];
                host.Wait(TextOf(progress, roll));
            }
            else if (progress is not null)
            {
                if (Client.Chain.Contains(proposed))
                {
                    return;
                }

                throw (progress.Serial, progress.Epoch) == (proposed.Configuration.Serial, Head.Id)
                    ? await AbandonedAsync(proposed, peers, reasons, cancellation).NoContext()
                    : ReconfigurationException.Overtaken();
            }

            await Signal.WaitAsync(moved, RetryPause, cancellation);
        }
    }

    // A host can give up, and the epoch be abandoned, before its status has arrived here.
    private async Task<ReconfigurationException> AbandonedAsync(
        Epoch proposed,
        PeerWatch peers,
        IReadOnlyList<string> last,
        CancellationToken cancellation
    )
    {
        await Clock.DelayAsync(RetryPause, cancellation).NoContext();
        var failures = RollCall.Take(proposed, 0, member => peers.LastStatusOf(member.Address)).Failures;
        var reasons = failures.Count > 0 ? failures : last;
        return new(
            $"the handover was abandoned, and epoch {Head.Number} goes on: "
                + (
                    reasons.Count > 0
                        ? string.Join("; ", reasons)
                        : "it was cancelled, or the new replicas did not load the state in time"
                )
        );
    }

    private async Task<HandoverProgress?> TryDescribeAsync(CancellationToken cancellation)
    {
        try
        {
            return await DescribeAsync(cancellation).NoContext();
        }
        catch (OutcomeUnknownException e) when (e.InnerException is null)
        {
            host.Wait(
                $"the service does not answer: {Client.Connected} of {Client.Chain.Head.Members.Count} replicas are connected"
            );
            return null;
        }
    }
}
