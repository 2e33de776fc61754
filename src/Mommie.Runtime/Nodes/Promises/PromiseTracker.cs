using Mommie.Runtime.Nodes.Matching;
using Mommie.Runtime.Wire;

namespace Mommie.Runtime.Nodes.Promises;

/// <summary>
/// The open promises of a node whose deployment ends delivery at UNTIL. It sits between the core and its host, and only
/// observes: it never changes what the node holds or fires.
/// </summary>
internal sealed class PromiseTracker(NodeCore core, INodeHost host) : INodeHost
{
    private readonly List<IUntilSite> sites = [];
    private readonly List<(int Original, int View, Func<WireStatement, WireStatement?> Of)> views = [];
    private readonly Dictionary<WireStatement, LinkedListNode<List<Promise>>> byStatement = [];
    private readonly LinkedList<List<Promise>> oldestFirst = [];
    private long bytes;

    /// <summary>The statement of the latest PUBLISH.</summary>
    internal WireStatement? LastPublished { get; private set; }

    /// <summary>How many statements have an open promise.</summary>
    internal int Count => byStatement.Count;

    /// <summary>How often a statement was tested against a promise.</summary>
    internal long Visits { get; set; }

    internal Format<Principal> PrincipalFormat => field ??= Formats.Principal(core.Setting.Everybody);

    private Format<ValueSet<Principal>> SetFormat => field ??= Formats.Set(PrincipalFormat);

    public void Publish(WireStatement statement, IReadOnlyList<WireStatement> citing)
    {
        LastPublished = statement;
        host.Publish(statement, citing);
        Observe(statement);
    }

    public void Emit(NodeCall output) => host.Emit(output);

    public void Retire(WireStatement statement)
    {
        Forget(statement);
        host.Retire(statement);
    }

    internal void Register(IUntilSite site) => sites.Add(site);

    /// <summary>Counts the statements of a type as those of a view too. No statement that arrives is one of the view.</summary>
    internal void AddView(int originalType, int viewType, Func<WireStatement, WireStatement?> viewOf) =>
        views.Add((originalType, viewType, viewOf));

    internal void Clear() => byStatement.Keys.ToList().ForEach(Forget);

    /// <summary>Counts a statement that was delivered to the core, and has been judged by it.</summary>
    internal Intake Observe(WireStatement statement, Intake intake) =>
        intake is Intake.Held or Intake.NotNeeded && Observe(statement) && intake == Intake.NotNeeded
            ? Intake.Counted
            : intake;

    /// <summary>Tracks the promise of the latest PUBLISH.</summary>
    /// <returns>False if an equal one is open.</returns>
    internal bool Open(Promise promise)
    {
        host.ChangePromise(promise.Statement, PromiseChange.Watched);
        if (byStatement.TryGetValue(promise.Statement, out var known) && known.Value.Exists(promise.Repeats))
        {
            return false;
        }

        Add(promise);
        return true;
    }

    /// <summary>Charges a promise for a vote that it keeps.</summary>
    internal void Charge(Promise promise, long size)
    {
        promise.Bytes += size;
        bytes += size;
    }

    /// <summary>The UNTIL of a promise holds.</summary>
    internal void End(Promise promise)
    {
        var promises = byStatement[promise.Statement].Value;
        if (promises.Count > 1)
        {
            Remove(promise);
            promises.Remove(promise);
        }
        else
        {
            Forget(promise.Statement);
            host.ChangePromise(promise.Statement, PromiseChange.Ended);
        }
    }

    internal void Write(WireWriter writer)
    {
        foreach (var promise in oldestFirst.SelectMany(promises => promises))
        {
            var statement = promise.Statement;
            writer.WriteNumber((ulong)sites.IndexOf(promise.Site));
            writer.WriteNumber((ulong)statement.RecordType);
            SetFormat.Write(writer, statement.Verifiers);
            Formats.Bool.Write(writer, statement.Auditors.IsAnyone);
            SetFormat.Write(writer, statement.Auditors.Members);
            writer.WriteBlock(statement.Record.Span);
            promise.Write(writer);
        }
    }

    /// <summary>Reads what <see cref="Write"/> wrote, up to the reader's end.</summary>
    internal bool TryLoad(ref WireReader reader)
    {
        while (!reader.Rest.IsEmpty)
        {
            if (
                !reader.TryReadNumber(out var site)
                || site >= (ulong)sites.Count
                || ReadStatement(ref reader) is not { } statement
                || sites[(int)site].Load(statement, ref reader) is not { } promise
            )
            {
                return false;
            }

            Add(promise);
        }

        return true;
    }

    private WireStatement? ReadStatement(ref WireReader reader) =>
        reader.TryReadNumber(out var type)
        && type <= int.MaxValue
        && SetFormat.TryRead(ref reader, out var verifiers)
        && Formats.Bool.TryRead(ref reader, out var isAnyone)
        && SetFormat.TryRead(ref reader, out var auditors)
        && reader.TryReadBlock(out var record)
            ? new(core.Me, verifiers, isAnyone ? Auditors.Anyone : Auditors.Of(auditors), (int)type, record.ToArray())
            : null;

    private bool Observe(WireStatement statement)
    {
        var isCounted = false;
        foreach (var (original, view, viewOf) in views)
        {
            if (view == statement.RecordType)
            {
                return false;
            }

            isCounted |= original == statement.RecordType && viewOf(statement) is { } seen && Offer(seen);
        }

        return Offer(statement) || isCounted;
    }

    private bool Offer(WireStatement statement)
    {
        var isCounted = false;
        foreach (var site in sites)
        {
            isCounted |= site.AwaitedType == statement.RecordType && site.Observe(statement);
        }

        EnforceQuota();
        return isCounted;
    }

    // An UNTIL need never hold. The host delivers an abandoned statement to every verifier.
    private void EnforceQuota()
    {
        while (bytes > core.Budgets.Limit && oldestFirst.First is { } oldest)
        {
            var statement = oldest.Value[0].Statement;
            Forget(statement);
            host.ChangePromise(statement, PromiseChange.Abandoned);
        }
    }

    private void Add(Promise promise)
    {
        if (!byStatement.TryGetValue(promise.Statement, out var entry))
        {
            byStatement.Add(promise.Statement, entry = oldestFirst.AddLast([]));
        }

        entry.Value.Add(promise);
        Charge(promise, Budgets.Cost(promise.Statement));
    }

    private void Remove(Promise promise)
    {
        promise.Remove();
        bytes -= promise.Bytes;
    }

    private void Forget(WireStatement statement)
    {
        if (byStatement.Remove(statement, out var entry))
        {
            entry.Value.ForEach(Remove);
            oldestFirst.Remove(entry);
        }
    }
}
