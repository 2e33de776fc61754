using Microsoft.Extensions.Logging;
using Mommie.Runtime.Hosting.Attesting;
using Mommie.Runtime.Hosting.Chunks;
using Mommie.Runtime.Hosting.Connections;
using Mommie.Runtime.Hosting.Delivery;
using Mommie.Runtime.Hosting.Delivery.Stages;
using Mommie.Runtime.Hosting.Durability;
using Mommie.Runtime.Hosting.Loops;
using Mommie.Runtime.Hosting.Observing;
using Mommie.Runtime.Modules.Tokens;
using Mommie.Runtime.Nodes;
using Mommie.Runtime.Nodes.Matching;

namespace Mommie.Runtime.Hosting.Nodes;

/// <summary>What others say: opened by the notary, given to the core, and acknowledged or refused.</summary>
/// <param name="setup">What the node is made of.</param>
/// <param name="loop">What gives it its turns.</param>
/// <param name="node">The node.</param>
/// <param name="core">Its core.</param>
/// <param name="durable">The core where it remembers; null where it does not.</param>
/// <param name="courier">What brings answers to others.</param>
/// <param name="counters">What is counted.</param>
/// <param name="chunks">Defers statements whose content is missing; null if the deployment chunks nothing.</param>
/// <param name="attesting">Defers messages that lack attestations; null if the deployment relies on no party.</param>
internal sealed class Inbox(
    NodeSetup setup,
    ILoop loop,
    ILoopMember node,
    INodeCore core,
    DurableCore? durable,
    Courier courier,
    HostCounters counters,
    ChunkHost? chunks,
    AttestationHost? attesting
)
{
    private readonly LogLimiter refusals = new();
    private readonly List<OpenedStatement> opened = [];

    // Each statement that the last message was about, what became of it, and why it was refused.
    private readonly List<(WireStatement Statement, Intake Intake, Refusal? Refusal)> answers = [];
    private readonly bool hasStages = setup.HasStages;
    private DelayedReceipts? delayed;
    private Ledger? ledger;

    // Which statements of the last message lack their content; null if it had no Merkle root.
    private Admission? admission;

    private DelayedReceipts Receipts => delayed ??= new(loop, Receipt);

    private Ledger Ledger => ledger ??= setup.LedgerOf(core);

    // The last statement of a message has the issuer that cites the others.
    private Principal Issuer => opened[^1].Statement.Issuer;

    /// <summary>Takes a message; each statement that it is about is acknowledged or refused by itself.</summary>
    /// <param name="link">From whom.</param>
    /// <param name="channel">Who an authenticated channel says that it comes from; null where there is none.</param>
    /// <param name="content">What their notary wrote.</param>
    /// <param name="count">How many statements it is about.</param>
    public void Take(Link link, Principal? channel, ReadOnlySpan<byte> content, int count)
    {
        counters.Received += count;
        link.Receipts.Bytes += content.Length + (count * Budgets.Cost(0));
        var refusal = Open(link.Peer, channel, content);
        var waiting = attesting?.Waiting?.Receipts ?? admission?.Waiting?.Key;
        for (var i = 0; i < count; i++)
        {
            Receipts.Add(link, VerdictOf(i, count, refusal), waiting);
        }

        if (attesting?.Waiting is { } unattested)
        {
            attesting.AskLater(link, unattested);
        }

        loop.Ready(node);
    }

    /// <summary>
    /// Takes a message that came in an envelope. Nobody counts these: the issuer is told what was accepted, and sends the rest
    /// itself.
    /// </summary>
    public Taken Take(Link link, Principal? channel, byte[] content)
    {
        counters.Received++;
        Open(link.Peer, channel, content);
        return answers is [.., (var statement, var intake, null)] ? new(statement, intake == Intake.Held) : default;
    }

    /// <summary>Puts the fields back into a frame that came with hashes in their place; what cannot be restored is refused.</summary>
    /// <returns>Null, or why the link has to be closed.</returns>
    public string? Restore(Link link, ReadOnlySpan<byte> content, out byte[]? frame)
    {
        if (!courier.TryRestore(content, out frame, out var count))
        {
            return "malformed digest frame";
        }

        for (; frame is null && count > 0; count--)
        {
            Receipts.Add(link, Refusal.NotWhole, waiting: null);
        }

        return null;
    }

    /// <summary>Takes the messages whose content or attestations have arrived, and publishes what the node attests.</summary>
    public void Resume()
    {
        while (chunks?.TakeReady() is { } message)
        {
            OpenAgain(message.Peer, message.Channel, message.Bytes, message.Key);
        }

        attesting?.Turn(message => OpenAgain(message.Peer, message.Channel, message.Content, message.Receipts));
        admission = null;
        opened.Clear();
        answers.Clear();
    }

    /// <summary>Takes again what the node had taken before it ended.</summary>
    /// <param name="channel">As <see cref="Take(Link, Principal?, ReadOnlySpan{byte}, int)"/>.</param>
    /// <param name="content">The message.</param>
    public void Recall(Principal? channel, byte[] content)
    {
        opened.Clear();
        setup.Notary.Recall(content, channel, opened);
        admission = chunks?.Recall(opened);
        var forwarder = durable!.Accounts.TakeSender();
        for (var i = 0; i < opened.Count; i++)
        {
            Keep(opened[i].Statement, Deliver(i, forwarder));
        }
    }

    private void Receipt(Link link, Refusal? refusal)
    {
        if (durable is null or { IsRelaxed: true })
        {
            courier.Receipt(link, refusal);
        }
        else if (refusal is null)
        {
            durable.Later(link.Receipts.Accept ??= ReceiptOf(link, null));
        }
        else
        {
            // Only a turn starts a flush, and the sender waits for this refusal, so nothing else may come to cause one.
            durable.Then(ReceiptOf(link, refusal));
            loop.Ready(node);
        }
    }

    private Action ReceiptOf(Link link, Refusal? refusal) => () => courier.Receipt(link, refusal);

    // True if the message is acknowledged by this, and so will not come again.
    private bool OpenAgain(Peer peer, Principal? channel, byte[] content, object receipts)
    {
        var (refusal, isInTime) = (Open(peer, channel, content), Receipts.IsOpen(receipts));
        Receipts.Close(receipts, (index, count) => VerdictOf(index, count, refusal));
        return isInTime && refusal is null && answers.TrueForAll(answer => answer.Refusal is null);
    }

    // A statement that the node only attests has no answer. The others' places in the batch are unknown then, so none is
    // acknowledged while one has to come again.
    private Refusal? VerdictOf(int index, int count, Refusal? ofMessage) =>
        ofMessage
        ?? (
            answers.Count == count ? answers[index].Refusal
            : answers.Exists(answer => answer.Refusal is Refusal.NoRoom or Refusal.NoRoomForCarrier) ? Refusal.NoRoom
            : null
        );

    private Refusal? Open(Peer peer, Principal? channel, ReadOnlySpan<byte> content)
    {
        try
        {
            opened.Clear();
            answers.Clear();
            admission = null;
            var (refusal, isAttested) = attesting?.Open(peer, channel, content, opened)
                ?? (NotaryRefusal.Open(setup.Notary, content, channel, opened), false);
            if (refusal is var (cause, reason))
            {
                // Neither a wait nor a full quota is a verdict on the statement, so the sender has to retransmit it.
                return attesting?.Waiting is not null ? Refusal.NoRoom
                    : cause == RefusalReason.EvidenceQuotaFull
                        ? Refuse(peer, Refusal.NoRoom, reason, ++counters.RefusedForRoom)
                    : Refuse(peer, Refusal.Invalid, reason, ++counters.RefusedByNotary);
            }

            var forwarder = ForwarderOf(peer);
            admission = chunks?.Admit(peer, channel, content, opened, forwarder);
            Deliver(peer, channel, content, forwarder, isAttested);
            return null;
        }
        catch (Exception e)
        {
            // Neither notary nor core may throw here. If one does, others still have no way to stop the node.
            if (refusals.Allows(loop.Now))
            {
                HostLog.Fault(setup.Logger, setup.Self, e);
            }

            return Refusal.Invalid;
        }
    }

    // Who is charged for the open message in place of its issuer; see Ledger.AccountOf. Without stages, only a replay has one.
    private Principal? ForwarderOf(Peer peer) =>
        opened.Count == 0 || peer.Principal == Issuer ? null
        : hasStages ? setup.Self
        : peer.Principal;

    // An issuer counts on being attested, so such a message is logged even if the node has no other use for it.
    private void Deliver(
        Peer peer,
        Principal? channel,
        ReadOnlySpan<byte> content,
        Principal? forwarder,
        bool isAttested
    )
    {
        Refusal? refusal = null;
        var isNeeded = isAttested;
        try
        {
            for (var i = 0; i < opened.Count; i++)
            {
                var (item, intake) = (opened[i], Deliver(i, forwarder));
                isNeeded |= intake is Intake.Held or Intake.Counted || (intake == Intake.Known && item.HasNewEvidence);
                Keep(item.Statement, intake);
                var own = IsDeferred(i) ? Refusal.NoRoom : Judge(peer, item.Statement, forwarder ?? Issuer, intake);
                var hasAllCitations = !item.Cited && i > 0 && opened[i - 1].Cited && refusal is null;
                refusal = own == Refusal.NoRoom && hasAllCitations ? Refusal.NoRoomForCarrier : own ?? refusal;
                if (!item.Cited)
                {
                    answers.Add((item.Statement, intake, refusal));
                    refusal = null;
                }
            }
        }
        finally
        {
            // Last, since taking a statement in may log the rule under which it is to be replayed.
            if (isNeeded)
            {
                Log(channel, content, forwarder);
            }
        }
    }

    private void Log(Principal? channel, ReadOnlySpan<byte> content, Principal? forwarder)
    {
        if (admission is not null)
        {
            chunks!.Log(admission);
        }

        if (forwarder is { } sender)
        {
            durable?.Accounts.LogSender(sender);
        }

        durable?.Took(channel, content);
    }

    private bool IsDeferred(int index) => admission?.Deferred.Contains(index) == true;

    // Attestations are for the notary alone.
    private Intake Deliver(int index, Principal? forwarder)
    {
        var (statement, isCited) = opened[index];
        var intake =
            IsDeferred(index) ? Intake.NotNeeded
            : statement.RecordType >= setup.Program.RecordTypes.Count ? Intake.Known
            : forwarder is { } sender ? core.DeliverForwarded(statement, isCited, Issuer, sender)
            : isCited ? core.DeliverCited(statement, Issuer)
            : core.Deliver(statement, cited: false);
        if (admission is not null && intake == Intake.Held)
        {
            chunks!.Charge(statement, forwarder ?? Issuer);
        }

        return intake;
    }

    private void Keep(WireStatement statement, Intake intake)
    {
        if (intake is Intake.Held)
        {
            courier.Hold(statement, durable is { IsRetiring: true } ? durable.Unpin : null);
        }
        else if (intake is not Intake.Known)
        {
            // The notary has kept its evidence, which no quota would count.
            if (durable is null)
            {
                courier.Retire(statement);
            }
            else
            {
                durable.LetGo(statement);
            }
        }
    }

    private Refusal? Judge(Peer peer, WireStatement statement, Principal sender, Intake intake) =>
        intake switch
        {
            Intake.Malformed => Refuse(
                peer,
                Refusal.Invalid,
                "its record is not a value of its type",
                ++counters.RefusedAsMalformed
            ),
            Intake.OverBudget => Defer(peer, statement, sender),
            _ => null,
        };

    private Refusal Defer(Peer peer, WireStatement statement, Principal sender)
    {
        courier.Backpressure.NoteDeferral();
        var reason =
            Budgets.Cost(statement) > setup.Limits.IssuerBytes
                ? $"it takes {Budgets.Cost(statement)} bytes, more than the whole quota (HostLimits.IssuerBytes)"
                : $"the quota of {Ledger.NameOf(Ledger.AccountOf(sender, statement))} is full";
        return Refuse(peer, Refusal.NoRoom, reason, ++counters.RefusedForRoom);
    }

    private Refusal Refuse(Peer peer, Refusal refusal, string reason, long count)
    {
        if (refusals.Allows(loop.Now))
        {
            HostLog.StatementRefused(setup.Logger, setup.Self, peer.Principal, reason, count);
        }

        return refusal;
    }
}
