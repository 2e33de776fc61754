using Mommie.Runtime;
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
internal sealed class StatementWatch(SimulatedSystem system, Judge judge, Faults faults)
{
    // By statement: what each of its publications cited.
    private readonly Dictionary<WireStatement, List<IReadOnlyList<WireStatement>>> published = [];
    private readonly HashSet<(WireStatement, Principal)> believed = [];
    private readonly Dictionary<(WireStatement Statement, Principal Verifier), string?> owed = [];
    private readonly HashSet<WireStatement> retired = [];
    private readonly HashSet<(WireStatement Statement, Principal Verifier)> unpromised = [];
    private readonly Dictionary<Principal, StageRules> rules = [];
    private readonly StatementNames names = new(system, judge);
    private bool isOver;
    private readonly int attestation = system.Program.RecordTypes.Count;

    /// <summary>What went wrong first; null while nothing did.</summary>
    internal Violation? Violation { get; private set; }

    /// <summary>How statements that nobody published were made.</summary>
    internal Dictionary<WireStatement, Forgery> Forged { get; } = [];

    /// <summary>Who sent the message that is being read.</summary>
    internal Principal? Sender { get; set; }

    /// <summary>Whether an honest node has published a statement.</summary>
    internal bool IsPublished(WireStatement statement) => published.ContainsKey(statement);

    /// <summary>An honest node publishes a statement.</summary>
    internal void Publish(WireStatement statement, IReadOnlyList<WireStatement> citing)
    {
        // Publishing a statement again sends nothing, also to a verifier that has dropped it since.
        var isRepeated = IsPublished(statement) && !retired.Contains(statement);
        if (!published.TryGetValue(statement, out var citations))
        {
            published[statement] = citations = [];
        }

        if (!citations.Exists(earlier => earlier.SequenceEqual(citing)))
        {
            citations.Add(citing);
        }

        retired.Remove(statement);
        if (isOver || isRepeated)
        {
            return;
        }

        foreach (var verifier in statement.Verifiers.Where(v => v != statement.Issuer && IsHonest(v)))
        {
            if (!believed.Contains((statement, verifier)))
            {
                owed.TryAdd((statement, verifier), null);
            }
        }
    }

    /// <summary>Nobody is owed what is published from now on.</summary>
    internal void StopPublishing() => isOver = true;

    /// <summary>An honest node needs a statement of its own no more: nobody is owed it.</summary>
    internal void Retire(WireStatement statement)
    {
        retired.Add(statement);
        foreach (var verifier in statement.Verifiers)
        {
            owed.Remove((statement, verifier));
        }
    }

    /// <summary>The UNTIL of a statement holds: the verifiers whose line ends there are no longer owed it.</summary>
    internal void EndPromise(WireStatement statement)
    {
        if (!rules.TryGetValue(statement.Issuer, out var lines))
        {
            rules[statement.Issuer] = lines = new(system.Plan, system.Program.RecordTypes, statement.Issuer);
        }

        foreach (var verifier in statement.Verifiers.Where(v => lines.EndsAtUntil(statement, v)))
        {
            owed.Remove((statement, verifier));
            unpromised.Add((statement, verifier));
        }
    }

    /// <summary>The core of an honest node is given a statement, which includes its chunked content.</summary>
    /// <returns>Whether the node was owed it until now.</returns>
    internal bool Deliver(Principal me, WireStatement statement) => owed.Remove((statement, me));

    /// <summary>An honest node has crashed: it believes nothing until it plays its log, and is owed again what is not in there.</summary>
    internal void Lose(Principal me, IEnumerable<WireStatement> lost)
    {
        believed.RemoveWhere(b => b.Item2 == me);
        foreach (var statement in lost.Where(s => !retired.Contains(s) && !unpromised.Contains((s, me))))
        {
            owed.TryAdd((statement, me), null);
        }
    }

    /// <summary>An honest node takes the restart step: its promises end, and those of others to it are renewed.</summary>
    internal void Restart(Principal me)
    {
        foreach (var statement in published.Keys.Where(s => !retired.Contains(s)))
        {
            if (statement.Issuer == me)
            {
                Retire(statement);
            }
            else if (!isOver && statement.Verifiers.Contains(me) && !unpromised.Contains((statement, me)))
            {
                owed.TryAdd((statement, me), null);
            }
        }
    }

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
                    $"{statement.Issuer} published {names.Of(statement)}, and {me} drops it",
                    [$"{me} finds no PUBLISH that can have sent it."]
                )
                : null;
            return;
        }

        believed.Add((statement, me));
        if (Violation is not null || statement.RecordType >= attestation || !IsHonest(statement.Issuer))
        {
            return;
        }

        var name = names.Of(statement);
        if (!published.TryGetValue(statement, out var cited))
        {
            var forgery = Forged.GetValueOrDefault(statement);
            Violation = Broken(
                forgery?.IsFromElsewhere == true ? "BIND"
                    : isCited ? "AUDIT-SOUND"
                    : "AUTHENTIC",
                $"{me} believes that {statement.Issuer} published {name}, and {statement.Issuer} never did",
                forgery?.Steps ?? [$"{Sender} sends it to {me}."]
            );
            return;
        }

        // What its issuer could show to nobody does not come at all.
        // The copy that arrives may be that of any publication, and has to bring only what that one cited.
        bool IsMissing(WireStatement c) => c.Issuer != me && IsAuditor(c, me) && !believed.Contains((c, me));
        if (!isCited && cited.TrueForAll(citing => citing.Any(IsMissing)))
        {
            var missing = cited[^1].First(IsMissing);
            Violation = Broken(
                "AUDIT-TRANSFER",
                $"{statement.Issuer} accepted {names.Of(missing)} as auditable, and cannot convince {me} of it",
                [$"{statement.Issuer} publishes {name}, and cites it.", $"{me} has no evidence for it."]
            );
        }
    }

    /// <summary>An honest node has refused what is said to come from an honest one.</summary>
    internal void Refuse(Principal me, WireStatement statement, string reason)
    {
        if (
            faults.Lying.Count == 0
            && Sender is { } relay
            && relay != statement.Issuer
            && owed.ContainsKey((statement, me))
        )
        {
            Violation ??= Broken(
                "VERIFY",
                $"{statement.Issuer} published {names.Of(statement)}, {relay} passes it on to {me}, and {me} does not accept it",
                [$"{me} refuses it: {reason}."]
            );
        }

        if (Violation is null && Sender == statement.Issuer && owed.ContainsKey((statement, me)))
        {
            owed[(statement, me)] = reason;
        }
    }

    /// <summary>
    /// The network has been whole for long: whoever lives has to have been convinced of what those who live have published.
    /// </summary>
    internal void LookAtDelivery(IReadOnlySet<Principal> living)
    {
        foreach (var ((statement, verifier), reason) in owed)
        {
            if (Violation is null && living.Contains(statement.Issuer) && living.Contains(verifier))
            {
                Violation = Broken(
                    CodeOf(statement, verifier, reason),
                    $"{statement.Issuer} published {names.Of(statement)}, and {verifier} is never convinced of it",
                    [Why(statement, verifier, reason)]
                );
            }
        }
    }

    /// <summary>Somebody was shown evidence by one who accepted a statement as auditable, and is not convinced.</summary>
    internal void NotConvinced(Principal holder, Principal auditor, WireStatement statement, string? reason) =>
        Violation ??= Broken(
            "AUDIT-TRANSFER",
            $"{holder} accepted {names.Of(statement)} as auditable, and cannot convince {auditor} of it",
            [
                reason is null
                    ? $"{holder} has no evidence for {auditor}."
                    : $"{auditor} is shown what {holder} has: {reason}.",
            ]
        );

    /// <summary>What honest nodes have accepted that others may audit, with the node; not what they have issued.</summary>
    internal IEnumerable<(WireStatement Statement, Principal Holder)> Auditable =>
        believed.Where(b => b.Item1.Auditors.IsAnyone || b.Item1.Auditors.Members.Count > 0);

    /// <summary>Whether a node has been convinced of a statement.</summary>
    internal bool HasBelieved(WireStatement statement, Principal me) => believed.Contains((statement, me));

    /// <summary>A node needs the evidence for a statement no more.</summary>
    internal void Forget(Principal me, WireStatement statement) => believed.Remove((statement, me));

    /// <summary>Whether somebody who lives is owed something.</summary>
    internal bool IsOwing(IReadOnlySet<Principal> living) =>
        owed.Keys.Any(o => living.Contains(o.Statement.Issuer) && living.Contains(o.Verifier));

    private static Violation Broken(string code, string message, IReadOnlyList<string> attack) =>
        new("deployment", code, 0, $"{code} is broken, for {message}") { Attack = attack };

    private string Why(WireStatement statement, Principal verifier, string? reason) =>
        !system.IsCovered(statement, verifier) ? $"Nothing says how {verifier} could know who published it."
        : system.IsAmbiguous(statement)
            ? $"It comes with a hash in it, which for {verifier} stands for another record: that one was not meant."
        : reason is not null ? $"{verifier} refuses it: {reason}."
        : believed.Contains((statement, verifier)) ? $"{verifier} accepts its token, and never gets its content."
        : $"It waits for ever, or {verifier} for what would convince it.";

    private string CodeOf(WireStatement statement, Principal verifier, string? reason) =>
        !system.IsCovered(statement, verifier) ? "COVER"
        : system.IsAmbiguous(statement) ? "REFERENCE"
        : reason is null ? "LIVE"
        : "VERIFY";

    private bool IsHonest(Principal principal) => !faults.Lying.Contains(principal);

    private static bool IsAuditor(WireStatement statement, Principal principal) =>
        statement.Auditors.IsAnyone || statement.Auditors.Members.Contains(principal);
}
