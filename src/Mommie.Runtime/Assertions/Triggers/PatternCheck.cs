using System.ComponentModel;
using Mommie.Runtime.Nodes;

namespace Mommie.Runtime;

/// <summary>
/// A WHEN or a RETIRE of a body spec, applied to the statements that the node held before the firing. It does nothing unless
/// those are known in full: the knowledge is a <see cref="NodeHistory"/>, a <see cref="StatementPool"/> or a generated node.
/// </summary>
/// <typeparam name="TRecord">The pattern's record type.</typeparam>
/// <param name="node">What the body spec runs against.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class PatternCheck<TRecord>(NodeRecorder node)
    where TRecord : class, IRecord
{
    private readonly List<(Type Type, Func<IRecord, TRecord> Project)> originals = [];
    private (int Field, Func<TRecord, object> Read, object Value)? key;
    private bool countsRetired;

    private static bool IsLinked => typeof(TRecord).IsAssignableTo(typeof(IMessage));

    private IEnumerable<(Type Type, Func<IRecord, TRecord> Project)> Types =>
        originals.Count > 0 ? originals : [(typeof(TRecord), static record => (TRecord)record)];

    private StatementPool? Pool => node.Before?.History.Held ?? node.Host as StatementPool;

    /// <summary>Adds one of the types of a pattern over several.</summary>
    /// <typeparam name="TOriginal">The type.</typeparam>
    /// <param name="project">What the pattern sees of its records.</param>
    /// <returns>This check.</returns>
    public PatternCheck<TRecord> Seeing<TOriginal>(Func<TOriginal, TRecord> project)
        where TOriginal : IRecord
    {
        originals.Add((typeof(TOriginal), record => project((TOriginal)record)));
        return this;
    }

    /// <summary>Names a value that every match has, so that an index can find the matches.</summary>
    /// <typeparam name="TKey">The type of the field.</typeparam>
    /// <param name="field">The number of the field; -1 for the whole record.</param>
    /// <param name="read">Reads the field.</param>
    /// <param name="value">The value.</param>
    /// <returns>This check.</returns>
    public PatternCheck<TRecord> With<TKey>(int field, Func<TRecord, TKey> read, TKey value)
        where TKey : notnull
    {
        key = (field, record => read(record), value);
        return this;
    }

    /// <summary>For a quorum of a type whose absence the node tests. It keeps retired ones, and a generated node counts them.</summary>
    /// <returns>This check.</returns>
    public PatternCheck<TRecord> CountingRetired()
    {
        countsRetired = true;
        return this;
    }

    /// <summary>A WHEN with one issuer.</summary>
    /// <param name="text">The clause as the program writes it.</param>
    /// <param name="condition">The pattern with the firing's bindings, on one statement.</param>
    public void Require(string text, Func<Said<TRecord>, bool> condition)
    {
        if (IsLinked && node.Host is not NodeCore)
        {
            TakeMessage(text, condition);
        }
        else if (CanCheck() && !Matches(condition, areRetired: false).Any())
        {
            Fail(text, "no statement matches", condition);
        }
    }

    /// <summary>A WHEN with a quorum.</summary>
    /// <typeparam name="TPart">The univalent part.</typeparam>
    /// <param name="text">The clause as the program writes it.</param>
    /// <param name="condition">The pattern with the firing's bindings, on one statement.</param>
    /// <param name="part">The part of a record on which the issuers must agree.</param>
    /// <param name="size">How many issuers it needs, or what weight.</param>
    /// <param name="named">The issuers that the bindings name, if they do. Only their statements satisfy the condition.</param>
    /// <param name="weights">The weight of each issuer, for a quorum by weight.</param>
    public void Require<TPart>(
        string text,
        Func<Said<TRecord>, bool> condition,
        Func<TRecord, TPart> part,
        Func<long> size,
        ValueSet<Principal>? named,
        ValueMap<Principal, long>? weights
    )
        where TPart : notnull
    {
        ArgumentNullException.ThrowIfNull(part);
        ArgumentNullException.ThrowIfNull(size);
        if (!CanCheck())
        {
            return;
        }

        var needed = Patterns.Positive(size());
        var groups = new Dictionary<TPart, ValueSet<Principal>>();
        foreach (var said in Matches(condition, areRetired: false))
        {
            var agreed = part(said.Record);
            var issuers = groups[agreed] = (groups.GetValueOrDefault(agreed) ?? []).Add(said.Issuer);
            if (Measure(issuers) >= needed && named?.IsSubsetOf(issuers) != false)
            {
                return;
            }
        }

        var best = groups.Values.MaxBy(Measure) ?? [];
        var shortfall = named?.Minus(best) is { Count: > 0 } silent
            ? $"no statement of {ReportText.Of(silent)} matches"
            : $"{Measure(best)} of the {needed} {(weights is null ? "issuers" : "units of weight")} needed: {ReportText.Of(best)}";
        Fail(text, shortfall, condition);

        long Measure(ValueSet<Principal> issuers) => weights is null ? issuers.Size : Integers.Weight(issuers, weights);
    }

    /// <summary>A RETIRE. Its matches satisfy no later WHEN, unless they arrive again.</summary>
    /// <param name="condition">The pattern, on one statement.</param>
    public void NoteRetired(Func<Said<TRecord>, bool> condition)
    {
        if (node.Before is { } before)
        {
            var held = key is null ? before.History.Unretired(typeof(TRecord)) : Find(Pool!, Types.Single());
            node.Retired.AddRange(
                held.Where(s => before.Includes(s) && Test(condition, Seen(s, (TRecord)s.Record)) == true)
            );
        }
    }

    private static Said<TRecord> Seen(Statement statement, TRecord record) =>
        new(statement.Issuer, statement.Verifiers, statement.Auditors, record);

    // As in a generated node, a statement on which the pattern is undefined does not match. The result is null if the pattern
    // READS the application in a state that the body has already left.
    private static bool? Test(Func<Said<TRecord>, bool> condition, Said<TRecord> said)
    {
        try
        {
            return Patterns.IsDefinedAndTrue(() => condition(said));
        }
        catch (RunDiverged)
        {
            return null;
        }
    }

    private bool Satisfies(Func<Said<TRecord>, bool> condition, Said<TRecord> said)
    {
        var result = Test(condition, said);
        node.HasSkippedTrigger |= result is null;
        return result ?? true;
    }

    private bool CanCheck()
    {
        var isKnown = node.Host is NodeCore || Pool is not null;
        node.HasSkippedTrigger |= !isKnown;
        return isKnown;
    }

    private void TakeMessage(string text, Func<Said<TRecord>, bool> condition)
    {
        if (node.Before?.History.Links is not { } links)
        {
            node.HasSkippedTrigger = true;
            return;
        }

        node.HasSkippedOrder = links.IgnoresOrder;
        node.TakeMessage = links.Taking(IsMatch, mayOvertake: false);
        if (node.TakeMessage is null)
        {
            // A message that was taken too early is gone all the same, so that one mistake gives one report.
            node.TakeMessage = links.Taking(IsMatch, mayOvertake: true);
            node.NotEnabled(
                text,
                links.HeadBefore(IsMatch) is { } head
                    ? $"the message waits behind {ReportText.Of(head)}"
                    : "no waiting message matches"
            );
        }

        bool IsMatch(Statement message) =>
            message.Record is TRecord record && Satisfies(condition, Seen(message, record));
    }

    private IEnumerable<Said<TRecord>> Matches(Func<Said<TRecord>, bool> condition, bool areRetired) =>
        (node.Host is NodeCore core ? HeldBy(core) : InPool(areRetired)).Where(said => Satisfies(condition, said));

    // The index gets a number of its own. If it shared one with the node, its order could differ in the replay of an old log.
    private IEnumerable<Said<TRecord>> HeldBy(NodeCore core)
    {
        var table = core.Table<TRecord>()!;
        if (key is var (field, read, value))
        {
            foreach (var held in table.With(-3 - field, read, value))
            {
                yield return held.Said;
            }
        }
        else
        {
            foreach (var held in table.All)
            {
                yield return held.Said;
            }
        }
    }

    private IEnumerable<Said<TRecord>> InPool(bool areRetired) =>
        from type in Types
        from held in Find(Pool!, type)
        where
            node.Before is not { } before
            || (before.Includes(held) && (!countsRetired && before.History.IsRetired(held)) == areRetired)
        select Seen(held, type.Project(held.Record));

    // Newest first: a trigger is mostly satisfied by what has just arrived.
    private IEnumerable<Statement> Find(StatementPool pool, (Type Type, Func<IRecord, TRecord> Project) type)
    {
        var found = key is var (field, read, value)
            ? pool.With(type.Type, (typeof(TRecord), field), record => read(type.Project(record)), value)
            : pool.OfType(type.Type);
        for (var i = found.Count - 1; i >= 0; i--)
        {
            yield return found[i];
        }
    }

    private void Fail(string text, string shortfall, Func<Said<TRecord>, bool> condition)
    {
        var retired = node.Before is null
            ? []
            : Matches(condition, areRetired: true).Select(s => s.Issuer).ToValueSet();
        var latest = Types.Select(type => node.Held.Statements(type.Type).LastOrDefault()).OfType<Statement>().ToList();
        var hint =
            retired.Count > 0 ? $"\nthe node has retired the matches from {ReportText.Of(retired)}"
            : latest.Count > 0 && !Matches(condition, areRetired: false).Any()
                ? $"\nthe latest that the node holds: {string.Join(", ", latest.Select(ReportText.Of))}"
            : "";
        node.NotEnabled(text, shortfall + hint);
    }
}
