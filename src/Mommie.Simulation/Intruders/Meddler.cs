using Mommie.Runtime;
using Mommie.Runtime.Hosting.Connections;
using Mommie.Runtime.Hosting.Delivery.Stages;

namespace Mommie.Simulation;

/// <summary>
/// Byzantine nodes that forge no statement, and try to keep honest ones from arriving whole. They see every message as it is
/// sealed and can overtake it with a copy that lacks its citations or part of its evidence. They also connect under other names,
/// and attest selectively.
/// </summary>
internal sealed class Meddler : IDisposable
{
    private const int MaxCopies = 48;
    private const int MaxHandshakes = 24;
    private static readonly TimeSpan ShortestPause = TimeSpan.FromMilliseconds(0.1);
    private static readonly TimeSpan LongestPause = TimeSpan.FromMilliseconds(20);

    private readonly SimulatedSystem system;
    private readonly StatementWatch watch;
    private readonly Scheduler scheduler;
    private readonly Dice random;
    private readonly IReadOnlyList<Principal> byzantine;
    private readonly List<Seat> targets;
    private readonly Forger forger;
    private readonly double share;
    private int copiesLeft = MaxCopies;
    private int handshakesLeft = MaxHandshakes;

    internal Meddler(
        SimulatedSystem system,
        StatementWatch watch,
        Faults faults,
        Scheduler scheduler,
        Dice random,
        IReadOnlyList<Seat> seats
    )
    {
        (this.system, this.watch, this.scheduler, this.random) = (system, watch, scheduler, random);
        byzantine = faults.Lying;
        targets = [.. seats.Where(seat => !byzantine.Contains(seat.Me))];
        forger = new(system, null, random);
        share = random.Share();
        foreach (var (number, seat) in seats.Except(targets).Index())
        {
            seat.FrameFaults = new(random.Other(number), Strip);
        }

        if (byzantine.Count > 1 && targets.Exists(t => t.Node.Setup.Notary.Attestations is not null))
        {
            var own = random.Other(-1);
            scheduler.After(own.Between(ShortestPause, LongestPause), () => targets.ForEach(t => Favour(t, own)));
        }
    }

    /// <summary>An honest node has sealed a message.</summary>
    internal void Overhear(Heard heard)
    {
        // The node is in the middle of its turn.
        if (random.Chance(share) && copiesLeft-- > 0)
        {
            scheduler.At(scheduler.Now, () => Overtake(heard));
        }

        if (handshakesLeft-- > 0)
        {
            var (issuer, verifier) = (heard.Sender, heard.Receiver);
            scheduler.After(random.Between(ShortestPause, LongestPause) * random.Next(2), () => Pose(issuer, verifier));
        }
    }

    /// <inheritdoc/>
    public void Dispose() => forger.Dispose();

    private byte[] Strip(byte[] message)
    {
        if (message.Length == 0 || forger.Read(message) is not { } single)
        {
            return message;
        }

        watch.Stripped.Add(single.Statement);
        return forger.Message(single.Statement, single.Tokens);
    }

    private void Overtake(Heard heard)
    {
        if (forger.Read(heard.Message) is not { } single)
        {
            return;
        }

        watch.Stripped.Add(single.Statement);
        if (single.Statement.Auditors == Auditors.NoOne)
        {
            Relay(heard.Receiver, Strip(heard.Message));
        }
        else if (targets.FindAll(t => PromiseLedger.IsPromised(single.Statement, t.Me)) is { Count: > 0 } auditors)
        {
            Relay(random.Of(auditors).Me, forger.Message(single.Statement, forger.Spoil(single.Tokens)));
        }
    }

    private void Relay(Principal receiver, byte[] message)
    {
        var relay = random.Of(byzantine);
        if (Running(receiver) is not { } target || !target.Knows(relay))
        {
            return;
        }

        var link = new LooseLink(target.Loop, target.PeerOf(relay), target.Node.Setup.Limits);
        Envelopes.Write(link.Output, Passing.Last, [new([system.NumberOf(receiver)], message)]);
        watch.Sender = relay;
        if (target.Node.Receive(link, FrameKind.Envelopes, link.Output.TakeFrames()[0].Content) is not null)
        {
            // The deployment has no stages.
            target.Node.Receive(link, FrameKind.Statement, message);
        }
    }

    // Byzantine nodes issue and attest a statement to one verifier alone, which may then have to convince the others of it.
    private void Favour(Seat target, Dice own)
    {
        var statements = system
            .Sayings.Where(s => byzantine.Contains(s.Issuer) && s.Auditors != Auditors.NoOne)
            .Where(s => s.Verifiers.Contains(target.Me))
            .ToList();
        if (statements.Count == 0 || target.Loop.IsStopped)
        {
            return;
        }

        var statement = own.Of(statements);
        foreach (var liar in byzantine.Where(target.Knows).OrderBy(liar => liar == statement.Issuer))
        {
            using var sealer = new Forger(system, liar, own);
            var message =
                liar == statement.Issuer ? sealer.Seal(statement, [], target.Me) : sealer.Attest(statement, target.Me);
            if (message is not null)
            {
                watch.Sender = liar;
                var link = new LooseLink(target.Loop, target.PeerOf(liar), target.Node.Setup.Limits);
                target.Node.Receive(link, FrameKind.Statement, message);
            }
        }
    }

    private void Pose(Principal issuer, Principal verifier)
    {
        var impostor = random.Of(byzantine);
        if (
            Running(issuer) is { } target
            && targets.Find(seat => seat.Me == verifier) is { } victim
            && target.Knows(verifier)
            && !target.NeedsChannel(verifier)
            && system.Handshakes.Succeeds(impostor, verifier, issuer)
        )
        {
            var peer = target.PeerOf(verifier) with { Incarnation = victim.Incarnation };
            target.Node.Connected(
                new ImpostorLink(target.Node, target.Loop, peer, () => watch.Impostors[(issuer, verifier)] = impostor)
            );
        }
    }

    private Seat? Running(Principal principal) => targets.Find(seat => seat.Me == principal && !seat.Loop.IsStopped);
}
