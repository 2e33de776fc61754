using Mommie.Runtime;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Hosting.Chunks;
using Mommie.Runtime.Nodes;

namespace Mommie.Simulation;

/// <summary>
/// Checks the duty QUOTA. A node may refuse what a correct sender gives it only if the statements that it holds of that issuer,
/// through that sender and on the same LINK or on none, fill the quota. It may block a call only for calls of the same INPUT, or
/// for unretired publications.
/// </summary>
/// <remarks>It adds up what the cores hold, and reads none of the runtime's accounts.</remarks>
internal sealed class QuotaOracle(
    SimulatedSystem system,
    Judge judge,
    HostLimits limits,
    Faults faults,
    StatementNames names
)
{
    // As docs/limits.md states them.
    private const int StatementOverhead = 512;
    private const int PublicationOverhead = 256;
    private const int FreeMembers = 16;
    private const int BytesPerMember = 32;

    // Statements that a node holds only because a Byzantine node has replayed them.
    private readonly HashSet<(WireStatement Statement, Principal Holder)> replayed = [];

    // What each node has refused of a correct sender, and not accepted since.
    private readonly HashSet<(Principal Holder, Principal Sender, WireStatement Statement)> deferred = [];

    /// <summary>What went wrong first; null while nothing did.</summary>
    internal Violation? Violation { get; private set; }

    /// <summary>How often a correct sender was refused.</summary>
    internal int Refusals { get; private set; }

    /// <summary>Whether the message that is being delivered is a replay.</summary>
    internal bool IsReplay { get; set; }

    /// <summary>Judges the delivery of a statement to a core.</summary>
    internal Intake Deliver(NodeCore core, Happening delivery)
    {
        var statement = delivery.Statement!;
        var sender = delivery.Forwarder ?? delivery.Citer ?? statement.Issuer;

        // A retired statement that the core has kept is revived on its old account.
        var before = IsReplay ? core.Counters.Held : 0;
        var intake = delivery.Deliver(core);
        if (intake != Intake.OverBudget && deferred.Count > 0)
        {
            deferred.Remove((core.Me, sender, statement));
        }

        if (intake == Intake.Held && (!IsReplay || core.Counters.Held > before))
        {
            _ = IsReplay ? replayed.Add((statement, core.Me)) : replayed.Remove((statement, core.Me));
        }
        else if (intake == Intake.OverBudget && !IsReplay && sender != core.Me && !faults.Lying.Contains(sender))
        {
            Refusals++;
            deferred.Add((core.Me, sender, statement));
            if (!IsFull(core, statement, sender))
            {
                Broken(
                    $"{core.Me} refuses {names.Of(statement)} from {sender}, although the statements that it holds from {statement.Issuer} "
                        + $"through {sender} do not fill the quota"
                );
            }
        }

        return intake;
    }

    /// <summary>A node has lost the end of its log, and may hold again what it had retired.</summary>
    internal void Restarted(Principal node) => replayed.RemoveWhere(entry => entry.Holder == node);

    /// <summary>Whether a node may refuse a statement from a sender.</summary>
    internal bool IsFull(NodeCore core, WireStatement statement, Principal sender)
    {
        var held = ((INodeCore)core)
            .Received.Where(each => each.Payer == sender && each.Statement.Issuer == statement.Issuer)
            .Select(each => each.Statement)
            .Where(each => LinkOf(each) == LinkOf(statement) && !replayed.Contains((each, core.Me)))
            .ToList();
        return held.Append(statement).Sum(each => CostOf(core, each)) + CostOfSets(held) > limits.IssuerBytes;
    }

    /// <summary>The refused statements for which a node still has no space. Later ones of the same quota may wait behind them.</summary>
    internal IEnumerable<WireStatement> DeferredAt(NodeCore core, Principal sender, Principal issuer) =>
        from each in deferred
        where (each.Holder, each.Sender, each.Statement.Issuer) == (core.Me, sender, issuer)
        where IsFull(core, each.Statement, sender)
        select each.Statement;

    /// <summary>The name of a statement's LINK; null if it is on none.</summary>
    internal string? LinkOf(WireStatement statement) => judge.Records.ElementAtOrDefault(statement.RecordType)?.Link;

    /// <summary>Judges a call that has had no slot for long, although the network is healthy.</summary>
    /// <param name="core">The node.</param>
    /// <param name="input">The call's INPUT.</param>
    /// <param name="backlog">The node's unretired publications that a correct verifier lacks, or that none is to get.</param>
    internal void Blocked(INodeCore core, string input, IEnumerable<WireStatement> backlog)
    {
        if (
            core.WaitingCalls.Count(call => call.Port == input) < limits.WaitingCalls
            && backlog.Sum(statement => PublicationOverhead + (long)statement.Record.Length) <= limits.OwedBytes / 4
        )
        {
            Broken($"{core.Me} accepts no call of {input}, although the correct verifiers have caught up with it");
        }
    }

    // A large set of verifiers or auditors is charged once, however many statements name it.
    private static long CostOfSets(IEnumerable<WireStatement> held) =>
        held.SelectMany(statement => new[] { statement.Verifiers, statement.Auditors.Members })
            .Where(set => set.Count > FreeMembers)
            .Distinct()
            .Sum(set => (long)set.Count * BytesPerMember);

    // An upper bound: a statement is charged once more in each view of it, and equal chunks only once.
    private long CostOf(NodeCore core, WireStatement statement)
    {
        var views = system.Program.RecordTypes.Count(type => type.Contains("_or_"));
        var content = core.Chunks?.RootsOf(statement).Sum(root => root.Id.Cost()) ?? 0;
        return ((1 + views) * (StatementOverhead + (long)statement.Record.Length)) + content;
    }

    private void Broken(string how) => Violation ??= new("duty", "QUOTA", 0, $"QUOTA is violated: {how}");
}
