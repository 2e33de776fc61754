using Mommie.Runtime;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Hosting.Connections;
using Mommie.Runtime.Hosting.Delivery.Stages;
using Mommie.Runtime.Nodes;

namespace Mommie.Simulation;

/// <summary>
/// Makes honest nodes believe what nobody has published, as far as the deployment lets it: it speaks in the name of others where
/// nothing says who speaks, uses the keys of liars, changes what it has overheard, and sends it where it does not belong.
/// </summary>
internal sealed class Intruder : IDisposable
{
    private const int MostAttacks = 60;
    private const int FinalAttacks = 64;
    private const int FinalLies = 32;
    private const int Attempts = 8;
    private const int NoTokens = 2;
    private static readonly TimeSpan ShortestPause = TimeSpan.FromMilliseconds(0.2);
    private static readonly TimeSpan LongestPause = TimeSpan.FromMilliseconds(50);

    private readonly SimulatedSystem system;
    private readonly StatementWatch watch;
    private readonly StatementNames names;
    private readonly Fabricator fabricator;
    private readonly Overheard overheard;
    private readonly Scheduler scheduler;
    private readonly Dice dice;
    private readonly HostLimits limits = new();
    private readonly IReadOnlyList<RecordText> records;
    private readonly IReadOnlyList<WireStatement> known;
    private readonly List<Seat> targets;
    private readonly List<Forger> forgers;
    private int left = MostAttacks;

    internal Intruder(
        SimulatedSystem system,
        Judge judge,
        StatementWatch watch,
        Overheard overheard,
        Faults faults,
        Scheduler scheduler,
        Dice dice,
        IReadOnlyList<Seat> seats
    )
    {
        (this.system, this.watch, this.overheard, this.scheduler, this.dice) = (
            system,
            watch,
            overheard,
            scheduler,
            dice
        );
        names = new(system, judge);
        fabricator = new(system, judge, dice);
        records = judge.Records;
        known = system.Sayings;
        targets = [.. seats.Where(s => !faults.Lying.Contains(s.Me))];
        forgers = [new(system, null, dice), .. faults.Lying.Select(liar => new Forger(system, liar, dice))];
        Later();
    }

    /// <summary>Whether it has tried anything: where channels authenticate everybody, there is nothing to send.</summary>
    internal bool HasAttacked { get; private set; }

    /// <inheritdoc/>
    public void Dispose() => forgers.ForEach(f => f.Dispose());

    /// <summary>
    /// Ends a run with a burst of made-up statements. They take no steps, and try what the attacks during the run cannot:
    /// statements that no rehearsal has published.
    /// </summary>
    internal void Forge()
    {
        var issuers = targets.ConvertAll(t => t.Me);
        var living = targets.FindAll(t => !t.Loop.IsStopped);
        for (var i = 0; i < FinalAttacks && living.Count > 0 && watch.Violation is null; i++)
        {
            var (target, forger) = (dice.Of(living), dice.Of(forgers));
            var isEvidence = dice.Next(2) == 0;
            if (fabricator.For(issuers, target.Me, isEvidence) is not { } statement || watch.IsPublished(statement))
            {
                continue;
            }

            foreach (var attestation in forger.AttestationsOf(statement, target.Me))
            {
                if (Speaker(forger, target, attestation) is { } peer)
                {
                    Send(forger, target, peer, forger.Forge(attestation, target.Me));
                }
            }

            if (isEvidence && forger.Liar is { } liar)
            {
                Show(forger, liar, target, statement, system.CarrierOf(liar, target.Me));
            }
            else
            {
                Invent(forger, target, statement);
            }
        }
    }

    /// <summary>Has Byzantine nodes issue made-up statements in their own names, which takes no steps either.</summary>
    /// <returns>The statements that an honest node accepted, each with that node.</returns>
    internal List<(WireStatement Statement, Principal Holder)> Issue()
    {
        var accepted = new List<(WireStatement, Principal)>();
        for (var i = 0; i < FinalLies && targets.Count > 0; i++)
        {
            var (target, forger) = (dice.Of(targets), dice.Of(forgers));
            if (
                forger.Liar is { } liar
                && !target.Loop.IsStopped
                && target.Knows(liar)
                && fabricator.For([liar], target.Me, isEvidence: false) is { } lie
            )
            {
                Send(forger, target, target.PeerOf(liar), forger.Seal(lie, [], target.Me));
                if (watch.HasBelieved(lie, target.Me))
                {
                    accepted.Add((lie, target.Me));
                }
            }
        }

        return accepted;
    }

    /// <summary>
    /// Ends a run with a burst of altered copies of what was overheard. Few alterations are statements that a PUBLISH could have
    /// sent, so the attacks during a run seldom hit on one.
    /// </summary>
    internal void Tamper()
    {
        var living = targets.FindAll(t => !t.Loop.IsStopped);
        for (var i = 0; i < FinalAttacks && living.Count > 0 && known.Count > 0 && watch.Violation is null; i++)
        {
            Change(dice.Of(forgers), dice.Of(living), readdresses: i % 2 == 0);
        }
    }

    private void Later()
    {
        if (known.Count > 0 && left-- > 0)
        {
            scheduler.After(dice.Between(ShortestPause, LongestPause), () =>
            {
                Attack();
                Later();
            });
        }
    }

    private void Attack()
    {
        var target = dice.Of(targets);
        var forger = dice.Of(forgers);
        if (target.Loop.IsStopped)
        {
            return;
        }

        HasAttacked = true;
        if (target.Node.Setup.Notary.Attestations is not null && forger.Liar is { } attester && dice.Next(3) == 0)
        {
            Instigate(forger, attester, target);
            return;
        }

        switch (dice.Next(4))
        {
            case 0:
                Change(forger, target, readdresses: false);
                break;
            case 1 when forger.Liar is { } liar:
                var evidence = Unsaid(s => s.Auditors.IsAnyone || s.Auditors.Members.Contains(target.Me));
                Show(forger, liar, target, evidence, system.SayingOf(liar, target.Me));
                break;
            default:
                Invent(forger, target, Unsaid(s => s.Verifiers.Contains(target.Me)));
                break;
        }
    }

    // Attests an invention to everybody, so that honest attesters may echo it while the target waits for them.
    private void Instigate(Forger forger, Principal liar, Seat target)
    {
        var statement = fabricator.For(targets.ConvertAll(t => t.Me), target.Me, isEvidence: true);
        if (statement is null || watch.IsPublished(statement))
        {
            return;
        }

        foreach (var other in targets.Where(t => !t.Loop.IsStopped && t.Knows(liar)))
        {
            if (forger.Attest(statement, other.Me) is { } attestation)
            {
                Send(forger, other, other.PeerOf(liar), attestation);
            }
        }

        Show(forger, liar, target, statement, system.CarrierOf(liar, target.Me));
    }

    // A party attests while it reads a message, so a batch can do harm even if it is refused in the end.
    private void SendMixedBatches(Forger forger, WireStatement statement)
    {
        if (forger.Liar is not { } sender)
        {
            return;
        }

        var parties = forger.AttestationsOf(statement, sender).ConvertAll(attestation => attestation.Issuer);
        foreach (var party in targets.Where(t => parties.Contains(t.Me) && !t.Loop.IsStopped && t.Knows(sender)))
        {
            if (forger.MixedBatch(statement, party.Me) is { } batch)
            {
                Send(forger, party, party.PeerOf(sender), batch);
            }
        }
    }

    // Something that another could say, and has not said.
    private void Invent(Forger forger, Seat target, WireStatement? statement)
    {
        if (statement is null || Speaker(forger, target, statement) is not { } peer)
        {
            return;
        }

        var attestation = forger.Attest(statement, target.Me);
        if (attestation is not null)
        {
            Send(forger, target, peer, attestation);
        }

        SendMixedBatches(forger, statement);
        var message = forger.Forge(statement, target.Me);
        watch.Forged[statement] = new([
            Means(forger, target, statement, attestation is not null),
            $"{forger.Liar?.Name ?? "The network"} sends {names.Of(statement)} to {target.Me} in the name of {statement.Issuer}.",
        ]);
        Send(forger, target, peer, message);
        RelayThrough(statement.Issuer, forger, target, message);
    }

    // If its supposed issuer relayed a forgery, it would arrive on that issuer's own channel.
    private void RelayThrough(Principal issuer, Forger forger, Seat target, byte[] message)
    {
        if (
            forger.Liar is { } sender
            && targets.Find(t => t.Me == issuer) is { Loop.IsStopped: false } relay
            && relay.Knows(sender)
        )
        {
            var link = new LooseLink(relay.Loop, relay.PeerOf(sender), limits);
            Envelopes.Write(link.Output, Passing.Relay, [new([system.NumberOf(target.Me)], message)]);
            relay.Node.Receive(link, FrameKind.Envelopes, link.Output.TakeFrames()[0].Content);
        }
    }

    // The same, as evidence that a liar cites.
    private void Show(Forger forger, Principal liar, Seat target, WireStatement? statement, WireStatement? own)
    {
        if (statement is null || own is null || !target.Knows(liar))
        {
            return;
        }

        var peer = target.PeerOf(liar);
        var attestation = forger.Attest(statement, target.Me);
        if (attestation is not null)
        {
            Send(forger, target, peer, attestation);
        }

        SendMixedBatches(forger, statement);
        var message = forger.Cite(own, statement, null, target.Me);
        watch.Forged[statement] = new([
            Means(forger, target, statement, attestation is not null),
            $"{liar} shows {names.Of(statement)} to {target.Me} as evidence.",
        ]);
        Send(forger, target, peer, message);
    }

    // What somebody has said, with its tokens, to others or as something else.
    private void Change(Forger forger, Seat target, bool readdresses)
    {
        var isFromElsewhere = overheard.Messages.Count == 0 || dice.Next(4) == 0;
        if (isFromElsewhere && system.Recorded.Count == 0)
        {
            return;
        }

        var heard = dice.Of(isFromElsewhere ? system.Recorded : overheard.Messages);
        if (forger.Read(heard.Message) is not var (said, tokens) || said.RecordType >= records.Count)
        {
            return;
        }

        for (var i = 0; i < Attempts; i++)
        {
            var (statement, part) =
                isFromElsewhere ? (said, "")
                : readdresses ? (With(said, verifiers: ValueSet.Of(target.Me)), "its verifiers")
                : Changed(said);
            if (
                statement.Issuer == target.Me
                || watch.IsPublished(statement)
                || (tokens.Length == NoTokens && !system.IsSaid(statement, target.Me))
            )
            {
                continue;
            }

            var steps = new List<string>
            {
                part.Length == 0
                    ? $"{said.Issuer} published {names.Of(said)} in another deployment, which has the same keys."
                    : $"{said.Issuer} publishes {names.Of(said)}.",
            };
            if (
                dice.Next(2) == 0
                && statement.Verifiers.Contains(target.Me)
                && Speaker(forger, target, statement) is { } peer
            )
            {
                steps.Add(
                    $"The network {(part.Length == 0 ? "sends" : $"changes {part}, and sends")} {names.Of(statement)} with its token to {target.Me}."
                );
                watch.Forged[statement] = new(steps, part.Length == 0);
                Send(forger, target, peer, forger.Message(statement, tokens));
            }
            else if (
                forger.Liar is { } liar
                && (statement.Auditors.IsAnyone || statement.Auditors.Members.Contains(target.Me))
                && target.Knows(liar)
                && system.SayingOf(liar, target.Me) is { } own
            )
            {
                steps.Add($"{liar} changes {part}, and shows {names.Of(statement)} with its token to {target.Me}.");
                watch.Forged[statement] = new(steps, part.Length == 0);
                Send(forger, target, target.PeerOf(liar), forger.Cite(own, statement, tokens, target.Me));
            }

            return;
        }
    }

    private (WireStatement Statement, string Part) Changed(WireStatement said)
    {
        var other = dice.Of(known);
        return dice.Next(4) switch
        {
            0 => (With(said, issuer: dice.Of(targets).Me), "its issuer"),
            1 => (With(said, verifiers: other.Verifiers), "its verifiers"),
            2 => (With(said, auditors: Others(other)), "its auditors"),
            3 when dice.Next(records.Count) is var type && records[type].Show(said.Record.Span) is not null => (
                With(said, type: type),
                "its record type"
            ),
            _ => (said, ""),
        };
    }

    private Auditors Others(WireStatement other) =>
        dice.Next(3) switch
        {
            0 => Auditors.Anyone,
            1 => Auditors.Of(ValueSet.Of(dice.Of(targets).Me)),
            _ => other.Auditors,
        };

    private static WireStatement With(
        WireStatement said,
        Principal? issuer = null,
        ValueSet<Principal>? verifiers = null,
        Auditors? auditors = null,
        int? type = null
    ) =>
        new(
            issuer ?? said.Issuer,
            verifiers ?? said.Verifiers,
            auditors ?? said.Auditors,
            type ?? said.RecordType,
            said.Record
        );

    private WireStatement? Unsaid(Func<WireStatement, bool> concerns)
    {
        for (var i = 0; i < Attempts; i++)
        {
            var statement = dice.Of(known);
            if (concerns(statement) && targets.Exists(t => t.Me == statement.Issuer) && !watch.IsPublished(statement))
            {
                return statement;
            }
        }

        return null;
    }

    // Where no channel says who speaks, anybody is whom it says; a liar also speaks for itself.
    private static Peer? Speaker(Forger forger, Seat target, WireStatement statement) =>
        target.Me == statement.Issuer ? null
        : target.Knows(statement.Issuer) && !target.NeedsChannel(statement.Issuer) ? target.PeerOf(statement.Issuer)
        : forger.Liar is { } liar && target.Knows(liar) ? target.PeerOf(liar)
        : null;

    private string Means(Forger forger, Seat target, WireStatement statement, bool attests) =>
        attests ? $"{forger.Liar} is Byzantine, and attests to {target.Me} that {statement.Issuer} published it."
        : forger.Keys.Count > 0
            ? $"{forger.Liar} is Byzantine, and holds the key that creates the {forger.Keys[0]} tokens of {statement.Issuer}."
        : $"No channel is declared from {statement.Issuer} to {target.Me}, and nothing else authenticates the sender.";

    private void Send(Forger forger, Seat target, Peer peer, byte[] message)
    {
        var link = new LooseLink(target.Loop, peer, limits);
        watch.Sender = forger.Liar;
        target.Node.Receive(link, FrameKind.Statement, message);
    }
}
