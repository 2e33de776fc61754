using System.ComponentModel;
using System.Diagnostics.CodeAnalysis;
using Mommie.Runtime.Nodes.Matching;
using Mommie.Runtime.Wire;

namespace Mommie.Runtime.Nodes.Promises;

/// <summary>
/// The UNTIL of one PUBLISH, with its open promises. They are indexed by the fields that the pattern fixes and ordered by its
/// lower bound, so a statement visits only those that it can match.
/// </summary>
/// <typeparam name="TRecord">The record type that it waits for.</typeparam>
/// <typeparam name="TCaptured">What the pattern reads of the firing and of the node's variables.</typeparam>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class UntilSite<TRecord, TCaptured> : IUntilSite
    where TRecord : class, IRecord
    where TCaptured : notnull
{
    // A Byzantine issuer could match one promise with any number of different records.
    private const int MaxVotesPerIssuer = 8;

    private static readonly object NoKey = new();
    private static readonly Comparer<Open> ByBound = Comparer<Open>.Create(
        (x, y) => (x.Bound, x.Number).CompareTo((y.Bound, y.Number))
    );

    private readonly NodeCore core;
    private readonly int awaitedType;
    private readonly Format<TRecord> recordFormat;
    private readonly Format<TCaptured> capturedFormat;
    private readonly Func<Said<TRecord>, TCaptured, bool> matches;
    private readonly Dictionary<object, SortedSet<Open>> open = [];
    private readonly List<Open> fulfilled = [];
    private Func<TRecord, object> partOf = _ => NoKey;
    private Func<object, TCaptured, long> sizeOf = (_, _) => 1;
    private Func<TRecord, object>? keyOfRecord;
    private Func<TCaptured, object> keyOfPromise = _ => NoKey;
    private Func<TRecord, long> rankOf = _ => 0;
    private Func<TCaptured, long> boundOf = _ => 0;
    private ValueMap<Principal, long>? weights;
    private long promises;

    // What a new promise is tested against: with a key, the statements that the node holds; otherwise each issuer's highest.
    private Index<Held<TRecord>, object>? held;
    private Dictionary<Principal, (Said<TRecord> Said, ReadOnlyMemory<byte> Bytes)>? highest;

    /// <summary>Declares an UNTIL that one matching statement satisfies.</summary>
    /// <param name="core">The node.</param>
    /// <param name="publishedType">The number of the record type that is published.</param>
    /// <param name="awaitedType">The number of <typeparamref name="TRecord"/>.</param>
    /// <param name="recordFormat">How its records are written.</param>
    /// <param name="capturedFormat">How captured values are written to snapshots.</param>
    /// <param name="matches">The pattern, on one statement. Once true, it must stay true.</param>
    public UntilSite(
        NodeCore core,
        int publishedType,
        int awaitedType,
        Format<TRecord> recordFormat,
        Format<TCaptured> capturedFormat,
        Func<Said<TRecord>, TCaptured, bool> matches
    )
    {
        ArgumentNullException.ThrowIfNull(core);
        (this.core, this.awaitedType, this.matches) = (core, awaitedType, matches);
        (this.recordFormat, this.capturedFormat) = (recordFormat, capturedFormat);
        IsEnabled = core.Setting.UntilTypes?.Contains(publishedType) == true;
        core.Promises?.Register(this);
    }

    /// <summary>Whether the deployment ends the delivery of the published type at UNTIL.</summary>
    public bool IsEnabled { get; }

    int IUntilSite.AwaitedType => awaitedType;

    private PromiseTracker Tracker => core.Promises!;

    private Dictionary<Principal, (Said<TRecord> Said, ReadOnlyMemory<byte> Bytes)> Highest
    {
        get
        {
            if (highest is null)
            {
                highest = [];
                foreach (var statement in core.Table<TRecord>()?.All ?? [])
                {
                    Remember(statement.Said, statement.Wire.Record);
                }
            }

            return highest;
        }
    }

    /// <summary>Requires several issuers that agree.</summary>
    /// <typeparam name="TPart">What they agree on.</typeparam>
    /// <param name="part">That part of a record.</param>
    /// <param name="size">How many issuers, for a promise and a part.</param>
    /// <returns>This site.</returns>
    public UntilSite<TRecord, TCaptured> WithQuorum<TPart>(
        Func<TRecord, TPart> part,
        Func<TCaptured, Func<TPart, long>> size
    )
        where TPart : notnull
    {
        (partOf, sizeOf) = (record => part(record), (agreed, captured) => size(captured)((TPart)agreed));
        return this;
    }

    /// <summary>Requires issuers of enough weight that agree.</summary>
    /// <typeparam name="TPart">What they agree on.</typeparam>
    /// <param name="part">That part of a record.</param>
    /// <param name="size">Their total weight, for a promise and a part.</param>
    /// <param name="weights">The weight of each issuer.</param>
    /// <returns>This site.</returns>
    public UntilSite<TRecord, TCaptured> WithQuorum<TPart>(
        Func<TRecord, TPart> part,
        Func<TCaptured, Func<TPart, long>> size,
        ValueMap<Principal, long> weights
    )
        where TPart : notnull
    {
        this.weights = weights;
        return WithQuorum(part, size);
    }

    /// <summary>Indexes promises by the fields that the pattern fixes.</summary>
    /// <typeparam name="TKey">The type of those fields.</typeparam>
    /// <param name="ofRecord">Their values in a record.</param>
    /// <param name="ofPromise">The values that a promise waits for.</param>
    /// <returns>This site.</returns>
    public UntilSite<TRecord, TCaptured> WithKey<TKey>(Func<TRecord, TKey> ofRecord, Func<TCaptured, TKey> ofPromise)
        where TKey : notnull
    {
        (keyOfRecord, keyOfPromise) = (record => ofRecord(record), captured => ofPromise(captured));
        return this;
    }

    /// <summary>Orders promises by a lower bound on a field.</summary>
    /// <param name="rank">The field of a record.</param>
    /// <param name="bound">No record with a lower one matches the promise.</param>
    /// <returns>This site.</returns>
    public UntilSite<TRecord, TCaptured> WithBound(Func<TRecord, long> rank, Func<TCaptured, long> bound)
    {
        (rankOf, boundOf) = (rank, bound);
        return this;
    }

    /// <summary>Starts evaluating the UNTIL of the PUBLISH that the body has just run, unless the firing is undone.</summary>
    /// <param name="captured">What the pattern reads.</param>
    public void Watch(TCaptured captured) => core.Then(() => Start(Tracker.LastPublished!, captured));

    bool IUntilSite.Observe(WireStatement statement)
    {
        var remembers = IsEnabled && keyOfRecord is null;
        if (
            (open.Count == 0 && !remembers) || !TryDecode(statement.Record, statement.Issuer == core.Me, out var record)
        )
        {
            return false;
        }

        var said = new Said<TRecord>(statement.Issuer, statement.Verifiers, statement.Auditors, record);
        if (remembers)
        {
            Remember(said, statement.Record);
        }

        return open.TryGetValue(keyOfRecord?.Invoke(record) ?? NoKey, out var candidates)
            && Offer(candidates, said, statement.Record);
    }

    Promise? IUntilSite.Load(WireStatement statement, ref WireReader reader)
    {
        if (
            !capturedFormat.TryRead(ref reader, out var captured)
            || !reader.TryReadCount(out var votes)
            || Create(statement, captured) is not { } promise
        )
        {
            return null;
        }

        for (; votes > 0; votes--)
        {
            if (!Tracker.PrincipalFormat.TryRead(ref reader, out var issuer) || !reader.TryReadBlock(out var block))
            {
                return null;
            }

            // A snapshot keeps no chunks for a statement that the node does not hold. Without the vote, delivery only goes on.
            var bytes = block.ToArray();
            if (TryDecode(bytes, isStored: true, out var record))
            {
                promise.Add(new(issuer, partOf(record), bytes));
            }
        }

        Index(promise);
        return promise;
    }

    // Whatever an UNTIL throws, the node must behave as it does in a deployment that never evaluates it.
    private static bool IsUndefined(Exception e) => e is not OutOfMemoryException;

    private long WeightOf(Principal issuer) => weights?.GetValueOrDefault(issuer, 0) ?? 1;

    private bool TryDecode(ReadOnlyMemory<byte> bytes, bool isStored, [NotNullWhen(true)] out TRecord? record)
    {
        var reader = new WireReader(bytes.Span, core.Principals) { IsStored = isStored };
        return recordFormat.TryRead(ref reader, out record)
            && reader.Rest.IsEmpty
            && (isStored || core.Outsiders?.Objection(record) is null);
    }

    private void Remember(Said<TRecord> said, ReadOnlyMemory<byte> bytes)
    {
        if (!Highest.TryGetValue(said.Issuer, out var known) || rankOf(known.Said.Record) <= rankOf(said.Record))
        {
            Highest[said.Issuer] = (said, bytes);
        }
    }

    private Open? Create(WireStatement statement, TCaptured captured)
    {
        try
        {
            return new(this, statement, captured, keyOfPromise(captured), boundOf(captured), promises++);
        }
        catch (Exception e) when (IsUndefined(e))
        {
            return null;
        }
    }

    private void Index(Open promise)
    {
        if (!open.TryGetValue(promise.Key, out var others))
        {
            open.Add(promise.Key, others = new(ByBound));
        }

        others.Add(promise);
    }

    private void Start(WireStatement statement, TCaptured captured)
    {
        if (Create(statement, captured) is not { } promise || !Tracker.Open(promise))
        {
            return;
        }

        Index(promise);
        foreach (var (said, bytes) in Earlier(promise.Key))
        {
            if (Count(promise, said, bytes) == Tally.Fulfilled)
            {
                Tracker.End(promise);
                return;
            }
        }
    }

    private IEnumerable<(Said<TRecord> Said, ReadOnlyMemory<byte> Bytes)> Earlier(object key)
    {
        if (keyOfRecord is null)
        {
            return Highest.Values;
        }

        held ??= core.Table<TRecord>()?.IndexBy(statement => keyOfRecord(statement.Record));
        return held?.Find(key).ToArray().Select(statement => (statement.Said, statement.Wire.Record)) ?? [];
    }

    private bool Offer(SortedSet<Open> candidates, Said<TRecord> said, ReadOnlyMemory<byte> bytes)
    {
        var (rank, isCounted) = (rankOf(said.Record), false);
        foreach (var promise in candidates)
        {
            if (promise.Bound > rank)
            {
                break;
            }

            var tally = Count(promise, said, bytes);
            isCounted |= tally != Tally.Ignored;
            if (tally == Tally.Fulfilled)
            {
                fulfilled.Add(promise);
            }
        }

        foreach (var promise in fulfilled)
        {
            Tracker.End(promise);
        }

        fulfilled.Clear();
        return isCounted;
    }

    private Tally Count(Open promise, Said<TRecord> said, ReadOnlyMemory<byte> bytes)
    {
        Tracker.Visits++;
        try
        {
            if (!matches(said, promise.Captured))
            {
                return Tally.Ignored;
            }

            var part = partOf(said.Record);
            var size = sizeOf(part, promise.Captured);
            var agreeing = size > 0 && WeightOf(said.Issuer) > 0 ? promise.Add(new(said.Issuer, part, bytes)) : 0;
            return agreeing == 0 ? Tally.Ignored
                : agreeing < size ? Tally.Counted
                : Tally.Fulfilled;
        }
        catch (Exception e) when (IsUndefined(e))
        {
            return Tally.Ignored;
        }
    }

    private enum Tally
    {
        Ignored,
        Counted,
        Fulfilled,
    }

    private readonly record struct Vote(Principal Issuer, object Part, ReadOnlyMemory<byte> Bytes);

    private sealed class Open(
        UntilSite<TRecord, TCaptured> site,
        WireStatement statement,
        TCaptured captured,
        object key,
        long bound,
        long number
    ) : Promise(statement)
    {
        internal TCaptured Captured => captured;

        internal object Key => key;

        internal long Bound => bound;

        internal long Number => number;

        internal List<Vote> Votes { get; } = [];

        internal override IUntilSite Site => site;

        /// <returns>The number or weight of the issuers that now agree with the vote; 0 if it is not new, or one too many of its issuer.</returns>
        internal long Add(Vote vote)
        {
            var (agreeing, ofIssuer) = (site.WeightOf(vote.Issuer), 0);
            foreach (var earlier in Votes)
            {
                var agrees = earlier.Part.Equals(vote.Part);
                if (earlier.Issuer == vote.Issuer && (agrees || ++ofIssuer == MaxVotesPerIssuer))
                {
                    return 0;
                }

                agreeing += agrees ? site.WeightOf(earlier.Issuer) : 0;
            }

            Votes.Add(vote);
            site.Tracker.Charge(this, vote.Bytes.Length);
            return agreeing;
        }

        internal override bool Repeats(Promise other) =>
            other is Open same && same.Site == site && same.Captured.Equals(captured);

        internal override void Remove()
        {
            var others = site.open[key];
            others.Remove(this);
            if (others.Count == 0)
            {
                site.open.Remove(key);
            }
        }

        internal override void Write(WireWriter writer)
        {
            site.capturedFormat.Write(writer, captured);
            writer.WriteNumber((ulong)Votes.Count);
            foreach (var vote in Votes)
            {
                site.Tracker.PrincipalFormat.Write(writer, vote.Issuer);
                writer.WriteBlock(vote.Bytes.Span);
            }
        }
    }
}
