using Mommie.Runtime;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Hosting.Delivery.Stages;
using Mommie.Runtime.Nodes;

namespace Mommie.Simulation;

/// <summary>How a statement was made that nobody published.</summary>
/// <param name="Steps">What was done.</param>
/// <param name="IsFromElsewhere">Whether it was published, in another deployment.</param>
internal sealed record Forgery(IReadOnlyList<string> Steps, bool IsFromElsewhere = false);

/// <summary>
/// Holds what honest nodes are made to believe against what was published: that is what a deployment has to keep, whatever the
/// program says. The kinds of violations are the codes of the obligations that <c>verify</c> proves.
/// </summary>
internal sealed class StatementWatch
{
    private readonly SimulatedSystem system;
    private readonly Judge judge;
    private readonly Faults faults;

    // By statement: what each of its publications cited.
    private readonly Dictionary<WireStatement, List<IReadOnlyList<WireStatement>>> published = [];
    private readonly HashSet<(WireStatement, Principal)> believed = [];

    // Statements that their issuer has sent with only a part of their citations. The promises cover the rest.
    private readonly HashSet<WireStatement> split = [];
    private readonly Dictionary<Principal, StageRules> rules = [];
    private readonly PromiseLedger promises;
    private readonly StatementNames names;
    private readonly int attestation;

    internal StatementWatch(SimulatedSystem system, Judge judge, Faults faults, HostLimits limits)
    {
        (this.system, this.judge, this.faults) = (system, judge, faults);
        var receivers = system.Nodes.Select(node => node.Principal).Where(IsHonest).ToHashSet();
        promises = new(receivers.Contains, HasBelieved);
        names = new(system, judge);
        Quotas = new(system, judge, limits, faults, names);
        attestation = system.Program.RecordTypes.Count;
    }

    /// <summary>What went wrong first; null while nothing did.</summary>
    internal Violation? Violation { get; private set; }

    /// <summary>Judges refusals and backpressure.</summary>
    internal QuotaOracle Quotas { get; }

    /// <summary>How statements that nobody published were made.</summary>
    internal Dictionary<WireStatement, Forgery> Forged { get; } = [];

    /// <summary>Statements that a Byzantine node has passed on without their citations.</summary>
    internal HashSet<WireStatement> Stripped { get; } = [];

    /// <summary>By issuer and verifier: the Byzantine node that has acknowledged in the verifier's name.</summary>
    internal Dictionary<(Principal Issuer, Principal Verifier), Principal> Impostors { get; } = [];

    /// <inheritdoc cref="PromiseLedger.Kept"/>
    internal int KeptPromises => promises.Kept;

    /// <summary>Who sent the message that is being read.</summary>
    internal Principal? Sender { get; set; }

    /// <summary>Whether an honest node has published a statement.</summary>
    internal bool IsPublished(WireStatement statement) => published.ContainsKey(statement);

    /// <summary>An honest node publishes a statement.</summary>
    internal void Publish(WireStatement statement, IReadOnlyList<WireStatement> citing)
    {
        if (!published.TryGetValue(statement, out var citations))
        {
            published[statement] = citations = [];
        }

        if (!citations.Exists(earlier => earlier.SequenceEqual(citing)))
        {
            citations.Add(citing);
        }

        promises.Publish(statement, citing);
    }

    /// <summary>An honest node seals a message.</summary>
    internal void Seal(WireStatement statement, IReadOnlyList<WireStatement> citing)
    {
        if (published.GetValueOrDefault(statement)?.Exists(whole => whole.SequenceEqual(citing)) == false)
        {
            split.Add(statement);
        }
    }

    /// <inheritdoc cref="PromiseLedger.Close"/>
    internal void StopPublishing() => promises.Close();

    /// <inheritdoc cref="PromiseLedger.Retire"/>
    internal void Retire(WireStatement statement) => promises.Retire(statement);

    /// <summary>The UNTIL of a statement holds: the verifiers whose line ends there are no longer owed it.</summary>
    internal void EndPromise(WireStatement statement)
    {
        if (!rules.TryGetValue(statement.Issuer, out var lines))
        {
            rules[statement.Issuer] = lines = new(system.Plan, system.Program.RecordTypes, statement.Issuer);
        }

        promises.End(statement, verifier => lines.EndsAtUntil(statement, verifier));
    }

    /// <summary>The core of an honest node is given a statement, which includes its chunked content.</summary>
    /// <returns>The promises that this keeps.</returns>
    internal List<Promise> Deliver(Principal me, WireStatement statement) => promises.Deliver(statement, me);

    /// <summary>An honest node has crashed: it believes nothing until it plays its log, and is owed again what is not in there.</summary>
    internal void Lose(Principal me, IEnumerable<Promise> lost)
    {
        Quotas.Restarted(me);
        believed.RemoveWhere(b => b.Item2 == me);
        foreach (var promise in lost)
        {
            promise.IsKept = false;
        }
    }

    /// <inheritdoc cref="PromiseLedger.Restart"/>
    internal void Restart(Principal me) => promises.Restart(me);

    /// <summary>What a node believes now.</summary>
    internal List<WireStatement> BelievedBy(Principal me) =>
        [.. believed.Where(b => b.Item2 == me).Select(b => b.Item1)];

    /// <summary>A node loads a snapshot, and believes again what it did when that was taken.</summary>
    internal void Recover(Principal me, IEnumerable<WireStatement> statements) =>
        believed.UnionWith(statements.Select(s => (s, me)));

    /// <summary>An honest node has been convinced of a statement.</summary>
    internal void Believe(Principal me, WireStatement statement, bool isCited)
    {
        if (!judge.PassesIntake(statement, me))
        {
            Violation ??= IsPublished(statement)
                ? Broken(
                    "INTAKE",
                    $"{statement.Issuer} published {names.Of(statement)}, but {me} drops it",
                    [$"{me} finds no PUBLISH in the program that could have produced it."]
                )
                : null;
            return;
        }

        believed.Add((statement, me));
        if (Violation is not null || statement.RecordType >= attestation || !IsHonest(statement.Issuer))
        {
            return;
        }

        if (!published.TryGetValue(statement, out var cited))
        {
            var forgery = Forged.GetValueOrDefault(statement);
            Violation = Broken(
                forgery?.IsFromElsewhere == true ? "BIND"
                    : isCited ? "AUDIT-SOUND"
                    : "AUTHENTIC",
                $"{me} believes that {statement.Issuer} published {names.Of(statement)}, but {statement.Issuer} never did",
                forgery?.Steps ?? [$"{Sender} sends it to {me}."]
            );
            return;
        }

        // What its issuer could show to nobody does not come at all.
        // The copy that arrives may be that of any publication, and has to bring only what that one cited.
        bool IsMissing(WireStatement c) => c.Issuer != me && system.IsAuditor(c, me) && !believed.Contains((c, me));
        // Another copy may come first: one that was stripped, or made up before it was published and attested.
        var isOriginal = !Stripped.Contains(statement) && !split.Contains(statement) && !Forged.ContainsKey(statement);
        if (!isCited && isOriginal && cited.TrueForAll(citing => citing.Any(IsMissing)))
        {
            var missing = cited[^1].First(IsMissing);
            Violation = Broken(
                "AUDIT-TRANSFER",
                $"{statement.Issuer} accepted {names.Of(missing)} as auditable, and cannot convince {me} of it",
                [$"{statement.Issuer} publishes {names.Of(statement)}, and cites it.", $"{me} has no evidence for it."]
            );
        }
    }

    /// <summary>An honest node has refused what is said to come from an honest one.</summary>
    internal void Refuse(Principal me, WireStatement statement, string reason)
    {
        if (promises.Find(statement, me) is not { } promise)
        {
            return;
        }

        if (faults.Lying.Count == 0 && Sender is { } relay && relay != statement.Issuer)
        {
            Violation ??= Broken(
                "VERIFY",
                $"{statement.Issuer} published {names.Of(statement)}, {relay} passes it on to {me}, and {me} does not accept it",
                [$"{me} refuses it: {reason}."]
            );
        }

        if (Sender == statement.Issuer)
        {
            promise.Refusal = reason;
        }
    }

    /// <summary>
    /// The network has been whole for long: whoever lives has to have been convinced of what those who live have published,
    /// unless its quota for that issuer, sender and LINK is full, or that for the sender's own statements, which carry the citations.
    /// </summary>
    internal void LookAtDelivery(IReadOnlySet<Principal> living, Func<Principal, NodeCore> coreOf)
    {
        var accounts = promises
            .OpenAmong(living)
            .ToLookup(promise =>
                (
                    promise.Receiver,
                    Sender: promise.Carrier.Issuer,
                    promise.Statement.Issuer,
                    Link: Quotas.LinkOf(promise.Statement)
                )
            );
        var due = accounts.Where(account =>
            !IsFull(account.Key.Receiver, account.Key.Sender, account.Key.Issuer, account.Key.Link)
            && !IsFull(account.Key.Receiver, account.Key.Sender, account.Key.Sender, account.Key.Link)
        );
        if (due.SelectMany(account => account).MinBy(promise => promise.IsCitation) is { } open)
        {
            Violation ??= Undelivered(open);
        }

        bool IsFull(Principal receiver, Principal sender, Principal issuer, string? link) =>
            Quotas.DeferredAt(coreOf(receiver), sender, issuer).Any(statement => Quotas.LinkOf(statement) == link)
            || accounts[(receiver, sender, issuer, link)]
                .Any(p => Quotas.IsFull(coreOf(receiver), p.Statement, sender));
    }

    /// <inheritdoc cref="PromiseLedger.BacklogOf"/>
    internal IEnumerable<WireStatement> BacklogOf(Principal issuer, IReadOnlySet<Principal> living) =>
        promises.BacklogOf(issuer, living);

    /// <summary>Somebody was shown evidence by one who accepted a statement as auditable, and is not convinced.</summary>
    internal void NotConvinced(Principal holder, Principal auditor, WireStatement statement, string? reason) =>
        Violation ??= Broken(
            "AUDIT-TRANSFER",
            $"{holder} accepted {names.Of(statement)} as auditable, and cannot convince {auditor} of it",
            [
                reason is null
                    ? $"{holder} has no evidence for {auditor}."
                    : $"{auditor} refuses the evidence that {holder} shows: {reason}.",
            ]
        );

    /// <summary>What honest verifiers have accepted that others may audit, with the verifier; not what they have issued.</summary>
    internal IEnumerable<(WireStatement Statement, Principal Holder)> Auditable =>
        believed.Where(b => b.Item1.Auditors != Auditors.NoOne && b.Item1.Verifiers.Contains(b.Item2));

    /// <summary>Whether a node has been convinced of a statement.</summary>
    internal bool HasBelieved(WireStatement statement, Principal me) => believed.Contains((statement, me));

    /// <summary>A node needs the evidence for a statement no more.</summary>
    internal void Forget(Principal me, WireStatement statement) => believed.Remove((statement, me));

    /// <summary>Whether somebody who lives is owed something.</summary>
    internal bool IsOwing(IReadOnlySet<Principal> living) => promises.OpenAmong(living).Any();

    private static Violation Broken(string code, string message, IReadOnlyList<string> attack) =>
        new("deployment", code, 0, $"{code} is violated: {message}") { Attack = attack };

    private Violation Undelivered(Promise promise)
    {
        var (issuer, carrier, receiver) = (promise.Carrier.Issuer, promise.Carrier, promise.Receiver);
        var lost = promise.IsCitation
            ? $"{issuer} published {names.Of(carrier)}, and {receiver} never gets its citation {names.Of(promise.Statement)}"
            : $"{issuer} published {names.Of(carrier)}, and {receiver} never accepts it";
        return Impostors.TryGetValue((issuer, receiver), out var impostor)
                ? Broken(
                    "HANDSHAKE",
                    lost,
                    [
                        $"{impostor} is Byzantine, and holds the key with which {receiver} authenticates its connections to {issuer}.",
                        $"{impostor} connects as {receiver} and acknowledges the statement, so {issuer} stops sending it.",
                    ]
                )
            : !promise.IsCitation
                ? Broken(CodeOf(carrier, receiver, promise.Refusal), lost, [Why(carrier, receiver, promise.Refusal)])
            : Stripped.Contains(carrier)
                ? Broken("CITE", lost, [$"A Byzantine node passes it on to {receiver} without its citations."])
            : Broken("AUDIT-TRANSFER", lost, [$"{issuer} has no evidence for {receiver}, or does not send it."]);
    }

    private string Why(WireStatement statement, Principal verifier, string? reason) =>
        !system.IsCovered(statement, verifier) ? $"No [Authentication] line lets {verifier} authenticate its issuer."
        : system.IsAmbiguous(statement)
            ? $"It refers to a record by its hash, and {verifier} resolves that hash to the wrong record."
        : reason is not null ? $"{verifier} refuses it: {reason}."
        : believed.Contains((statement, verifier)) ? $"{verifier} accepts its token, and never gets its content."
        : $"Either it is never sent, or {verifier} waits forever for the tokens that authenticate it.";

    private string CodeOf(WireStatement statement, Principal verifier, string? reason) =>
        !system.IsCovered(statement, verifier) ? "COVER"
        : system.IsAmbiguous(statement) ? "REFERENCE"
        : reason is null ? "LIVE"
        : "VERIFY";

    private bool IsHonest(Principal principal) => !faults.Lying.Contains(principal);
}
