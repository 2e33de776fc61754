using System.Text;
using Mommie.Replication.Clients;
using Mommie.Replication.Epochs;
using Mommie.Replication.Execution;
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

    public IReadOnlyList<string> Lanes => [.. Enumerable.Range(1, LaneCount).Select(lane => $"{Name}_{lane}")];
}

/// <summary>What the next epoch is to be.</summary>
/// <param name="Plan">A proved plan whose replicas are the members, and whose clients are their lanes.</param>
/// <param name="Source">Its deployment.</param>
/// <param name="Members">The members.</param>
/// <param name="Callers">The credentials that change, the operator's included.</param>
internal sealed record NextEpoch(
    Plan Plan,
    DeploymentSource Source,
    IReadOnlyList<Candidate> Members,
    IReadOnlyList<Caller> Callers
);

/// <summary>A reconfiguration did not happen. The service goes on in its epoch.</summary>
internal sealed class ReconfigurationException(string message) : Exception(message);

/// <summary>The operator's part in a handover: it collects cards, proposes an epoch, and then only watches.</summary>
/// <param name="connection">The operator's connection to a service of format 3.</param>
/// <param name="report">Is told what is being waited for.</param>
internal sealed class Reconfiguration(ServiceConnection connection, Action<string> report)
{
    private static readonly TimeSpan RetryPause = TimeSpan.FromMilliseconds(200);

    private SessionClient Client => connection.Sessions!;

    /// <summary>How long a host may take to come up and make its card.</summary>
    public TimeSpan Patience { get; init; } = TimeSpan.FromMinutes(5);

    /// <summary>The latest epoch, after <see cref="DescribeAsync"/>.</summary>
    public Epoch Head => Client.Chain.Head;

    public async Task<HandoverProgress> DescribeAsync(CancellationToken cancellation) =>
        ServiceJson.Read<HandoverProgress>(
            (await connection.CallAsync(Call.Of(CallKind.Describe), cancellation).NoContext()).Span
        );

    /// <summary>Drops a proposal that has not been sealed.</summary>
    public Task AbandonAsync(CancellationToken cancellation) =>
        connection.CallAsync(Call.Of(CallKind.Abandon), cancellation);

    /// <summary>The current members, as candidates for the next epoch.</summary>
    public List<Candidate> Members() =>
        [
            .. Head.Members.Select(member => new Candidate(
                member.Name,
                Client.Directory.AddressOf(Head, member),
                Head.Tag,
                member.TlsPin
            )),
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
                using var host = await HostConnection
                    .OpenAsync(member.Address, member.ServerName, cancellation)
                    .NoContext();
                var answer = await host.AskAsync(Request.Blueprint, default, cancellation).NoContext();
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

        throw new TimeoutException("no replica's host answers");
    }

    /// <summary>Has the hosts make their keys, and proposes the epoch. The replicas do the rest, also if this process ends.</summary>
    /// <exception cref="ReconfigurationException">A host refuses, or does not answer.</exception>
    public async Task<Epoch> ProposeAsync(NextEpoch next, CancellationToken cancellation)
    {
        var (head, old) = (Head, Members());
        var key = Client.ReadCredential().KeyFor(head.Configuration.Operator.Key)!;
        var plan = next.Plan with
        {
            Epoch = "",
            ServiceFormat = Math.Max(
                ServiceHeader.SessionFormat,
                await connection.AskFormatAsync(cancellation).NoContext()
            ),
            Backup = null,
            Revision = null,
        };
        plan = plan with { DeploymentHash = PlanText.HashOf(plan) };
        var cards = await CardsAsync(next, plan, key, cancellation).NoContext();
        var blueprint = ServiceJson.Write(
            new Blueprint(Blueprint.TextOf(plan), next.Source, cards, old.ToDictionary(m => m.Name, m => m.Address))
        );
        var isOperator = next.Callers.ToLookup(caller => caller.Name == head.Configuration.Operator.Name);
        var configuration = new Configuration
        {
            Format = Configuration.LatestFormat,
            Number = head.Number + 1,
            Serial = (await DescribeAsync(cancellation).NoContext()).Serial + 1,
            Predecessor = head.Id,
            Program = plan.Program,
            MaxByzantine = ServiceProtocol.Of(plan).MaxByzantine(cards.Length),
            Members =
            [
                .. next.Members.Zip(
                    cards,
                    (m, card) => new Member(m.Name, m.Address, card.SigningKey, card.TlsPin, m.Lanes)
                ),
            ],
            Operator = isOperator[true].LastOrDefault() ?? head.Configuration.Operator,
            Callers =
            [
                .. isOperator[false],
                .. cards
                    .Where(card => card.CallerKey is not null)
                    .Select(card => new Caller(card.Name, card.CallerKey)),
            ],
            Blueprint = Epoch.HashOf(blueprint),
        };
        var epoch = Epoch.Sign(configuration, key);
        await connection
            .CallAsync(new(CallKind.Propose, ServiceJson.Write(new Proposal(epoch, blueprint))), cancellation)
            .NoContext();
        return epoch;
    }

    /// <summary>Waits until the proposed epoch serves.</summary>
    /// <exception cref="ReconfigurationException">It has been abandoned or replaced.</exception>
    public async Task FinishAsync(Epoch proposed, CancellationToken cancellation)
    {
        using var done = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        var relay = Client.UsesLanes ? RelayAsync(Head, proposed, done.Token) : Task.CompletedTask;
        try
        {
            for (
                var moved = Client.Moved.Next;
                !await IsOpenAsync(proposed, cancellation).NoContext();
                moved = Client.Moved.Next
            )
            {
                await Signal.WaitAsync(moved, RetryPause, cancellation);
            }
        }
        finally
        {
            await Tasks.CancelAsync(done).NoContext();
            await relay.NoContext();
        }
    }

    private async Task<bool> IsOpenAsync(Epoch proposed, CancellationToken cancellation)
    {
        HandoverProgress progress;
        try
        {
            progress = await DescribeAsync(cancellation).NoContext();
        }
        catch (OutcomeUnknownException e) when (e.InnerException is null)
        {
            report($"the service does not answer: {Client.Connected} of {Head.Members.Count} replicas are connected");
            return false;
        }

        if (progress.Successor == proposed.Id)
        {
            var thaws =
                progress.Thaws > 0
                    ? $"; {progress.Thaws} of {EpochState.MaxThaws} attempts to switch have timed out"
                    : "";
            report(
                progress.Step == 0
                    ? "waiting for the new replicas to start"
                    : $"copying {progress.Bytes >> 20} MiB, round {progress.Step}{thaws}"
            );
            return false;
        }

        return Client.Chain.Contains(proposed)
            ? true
            : throw new ReconfigurationException(
                progress.Serial == proposed.Configuration.Serial && progress.Epoch == proposed.Configuration.Predecessor
                    ? "the handover was abandoned: it was cancelled, or the new replicas did not load the state in time"
                    : "another reconfiguration has overtaken this one"
            );
    }

    // In the first epoch of an upgraded service, hosts have no lanes, so the operator presents the certificates.
    private async Task RelayAsync(Epoch old, Epoch proposed, CancellationToken done)
    {
        var changed = new Signal();
        using var peers = new PeerWatch(() => Client.Chain.Links.Count, Client.Extend, changed.Pulse);
        peers.Track([
            .. Members().Select(member => member.Address).Concat(proposed.Members.Select(member => member.Address)),
        ]);
        var presented = new HashSet<Fact>();
        for (var pulse = changed.Next; !done.IsCancellationRequested && Client.UsesLanes; pulse = changed.Next)
        {
            var certificates = Certificate
                .Collect(peers.Facts, proposed, fact => fact.Kind == FactKind.Loaded)
                .Concat(Certificate.Collect(peers.Facts, old, fact => fact.Kind == FactKind.Stalled));
            foreach (var certificate in certificates.Where(c => !presented.Contains(c.Fact)).ToList())
            {
                var presenting = Client.PresentAsync(certificate, done);
                await presenting.NoThrow();
                presented.UnionWith(presenting.IsCompletedSuccessfully ? [certificate.Fact] : []);
            }

            await Signal.WaitAsync(pulse, RetryPause, done);
        }
    }

    // The first refusal ends the wait for the other hosts.
    private async Task<Card[]> CardsAsync(NextEpoch next, Plan plan, SigningKey key, CancellationToken cancellation)
    {
        using var over = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        var cards = next.Members.Select(member => CardAsync(member, plan, key, over.Token)).ToList();
        for (var pending = cards.ToList(); pending.Count > 0; )
        {
            var card = await Task.WhenAny(pending).NoContext();
            pending.Remove(card);
            if (!card.IsCompletedSuccessfully)
            {
                await Tasks.CancelAsync(over).NoContext();
                await card.NoContext();
            }
        }

        return await Task.WhenAll(cards).NoContext();
    }

    private async Task<Card> CardAsync(Candidate member, Plan plan, SigningKey key, CancellationToken cancellation)
    {
        var text = ServiceJson.Write(new CardRequest(Head.Id, member.Name, member.Lanes, Blueprint.TextOf(plan)));
        var request = ServiceJson.Write(new Signed(text, key.Sign(Purpose.CardRequest, text)));
        for (var deadline = Clock.Milliseconds + (long)Patience.TotalMilliseconds; ; )
        {
            try
            {
                var answer = await AskAsync(member, request, cancellation).NoContext();
                var card =
                    answer.Status == AnswerStatus.Ok
                        ? ServiceJson.Read<Card>(answer.Payload.Span)
                        : throw new ReconfigurationException(
                            $"the host of {member.Name} refuses: {Encoding.UTF8.GetString(answer.Payload.Span)}"
                        );
                return CardSecrets.Problem(card, plan, [member.Name, .. member.Lanes]) is { } problem
                    ? throw new ReconfigurationException($"the card of {member.Name} cannot be used: {problem}")
                    : card with
                    {
                        Name = member.Name,
                    };
            }
            catch (Exception e) when (FrameStream.IsLoss(e) && !cancellation.IsCancellationRequested)
            {
                if (Clock.Milliseconds > deadline)
                {
                    throw new ReconfigurationException(
                        $"the host of {member.Name} does not answer at {member.Address} ({e.Message}): start it, or replace or remove it"
                    );
                }

                report($"waiting for the host of {member.Name} at {member.Address}: {e.Message}");
                await Clock.DelayAsync(RetryPause, cancellation).NoContext();
            }
        }
    }

    private async Task<Answer> AskAsync(Candidate member, byte[] request, CancellationToken cancellation)
    {
        using var host = await HostConnection.OpenAsync(member.Address, member.ServerName, cancellation).NoContext();
        if (host.Pin != member.TlsPin)
        {
            throw new InvalidDataException("it does not have the expected key");
        }

        var known = PeerWatch.Read(await host.AskAsync(Request.Watch, default, cancellation).NoContext()).Number;
        for (var number = Math.Max(known, 0); Client.Chain.After(number) is { Count: > 0 } links; number += links.Count)
        {
            await host.AskAsync(Request.Introduce, ServiceJson.Write(new Introduction(links)), cancellation)
                .NoContext();
        }

        return await host.AskAsync(Request.Card, request, cancellation).NoContext();
    }
}
