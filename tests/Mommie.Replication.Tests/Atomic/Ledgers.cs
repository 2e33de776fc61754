using System.Collections.Immutable;
using Mommie.Replication.Codecs;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Tests.Atomic;

internal enum Verb
{
    Open,
    Deposit,
    Annotate,
    Close,
    Clear,
    Count,
    Note,
    Reject,
    Crash,
}

internal sealed record Step(Verb Verb, int Key, int Amount);

internal sealed class Account
{
    public int Balance { get; set; }

    public List<string> Notes { get; set; } = [];

    public override string ToString() => $"{Balance}:{string.Join('+', Notes.Select(note => note.Length))}";
}

/// <summary>What the steps of a command work on. Each implementation keeps it in another way.</summary>
internal interface ILedger
{
    int Counter { get; set; }

    IEnumerable<int> Keys { get; }

    IEnumerable<int> Notes { get; }

    /// <summary>The sum of all balances, which some implementations cache outside their snapshots.</summary>
    int Total { get; }

    Account Get(int key);

    void Put(int key, Account? account);

    void Clear();

    void Note(int number);
}

internal static class Ledgers
{
    public static string Run(ILedger ledger, Step[] steps, int version, bool isNextBuild)
    {
        foreach (var (verb, key, amount) in steps)
        {
            switch (verb)
            {
                case Verb.Open:
                    ledger.Put(key, new() { Balance = amount });
                    break;
                case Verb.Deposit or Verb.Annotate:
                    var account = ledger.Get(key);
                    account.Balance += amount * version;
                    account.Notes.AddRange(verb == Verb.Annotate ? [new('x', amount * amount)] : []);
                    ledger.Put(key, account);
                    break;
                case Verb.Close:
                    ledger.Put(key, null);
                    break;
                case Verb.Clear:
                    ledger.Clear();
                    break;
                case Verb.Count:
                    ledger.Counter += amount;
                    break;
                case Verb.Note:
                    ledger.Note(amount);
                    break;
                case Verb.Reject:
                    throw new CommandRejectedException(isNextBuild ? "Declined." : "decliend");
                default:
                    throw isNextBuild ? new ArgumentException("bug") : new InvalidOperationException();
            }
        }

        return $"{ledger.Counter} {ledger.Total}";
    }

    public static string Show(ILedger ledger) =>
        $"{ledger.Counter} {ledger.Total} {string.Join(',', ledger.Notes)} "
        + string.Join(' ', ledger.Keys.Order().Select(key => $"{key}={ledger.Get(key)}"));
}

/// <summary>Plain objects that change in place. It is also the reference.</summary>
internal sealed class MutableLedger : ILedger
{
    public int Counter { get; set; }

    public Dictionary<int, Account> Accounts { get; init; } = [];

    public List<int> Numbers { get; init; } = [];

    public IEnumerable<int> Keys => Accounts.Keys;

    public IEnumerable<int> Notes => Numbers;

    public int Total => Accounts.Values.Sum(account => account.Balance);

    public Account Get(int key) => Accounts[key];

    public void Put(int key, Account? account) =>
        _ = account is null ? Accounts.Remove(key) : (Accounts[key] = account) is null;

    public void Clear() => Accounts.Clear();

    public void Note(int number) => Numbers.Add(number);

    public MutableLedger Copy() =>
        new()
        {
            Counter = Counter,
            Numbers = [.. Numbers],
            Accounts = Accounts.ToDictionary(
                one => one.Key,
                one => new Account { Balance = one.Value.Balance, Notes = [.. one.Value.Notes] }
            ),
        };
}

internal sealed class MutableMachine(bool isNextBuild) : StateMachine<MutableLedger, Step[], string>(new())
{
    public override int LatestVersion => isNextBuild ? 2 : 1;

    public override string Apply(Step[] command) => Ledgers.Run(State, command, Version, isNextBuild);

    public override string Query(Step[] query) => Ledgers.Show(State);
}

internal sealed record FrozenAccount(int Balance, ImmutableList<string> Notes);

internal sealed record FrozenLedger(
    int Counter,
    ImmutableSortedDictionary<int, FrozenAccount> Accounts,
    ImmutableList<int> Notes
);

internal sealed class ImmutableMachine(bool isNextBuild)
    : StateMachine<FrozenLedger, Step[], string>(new(0, ImmutableSortedDictionary<int, FrozenAccount>.Empty, [])),
        ILedger
{
    public override int LatestVersion => isNextBuild ? 2 : 1;

    public int Counter
    {
        get => State.Counter;
        set => State = State with { Counter = value };
    }

    public IEnumerable<int> Keys => State.Accounts.Keys;

    public IEnumerable<int> Notes => State.Notes;

    public int Total => State.Accounts.Values.Sum(account => account.Balance);

    public override string Apply(Step[] command) => Ledgers.Run(this, command, Version, isNextBuild);

    public override string Query(Step[] query) => Ledgers.Show(this);

    public Account Get(int key) =>
        new() { Balance = State.Accounts[key].Balance, Notes = [.. State.Accounts[key].Notes] };

    public void Put(int key, Account? account) =>
        State = State with
        {
            Accounts = account is null
                ? State.Accounts.Remove(key)
                : State.Accounts.SetItem(key, new(account.Balance, [.. account.Notes])),
        };

    public void Clear() => State = State with { Accounts = State.Accounts.Clear() };

    public void Note(int number) => State = State with { Notes = State.Notes.Add(number) };
}

/// <summary>The ways in which people write <c>Snapshot</c> and <c>Restore</c> around a dictionary. A seed combines them.</summary>
[Flags]
internal enum Habits
{
    None = 0,

    /// <summary>The counter and the notes are fields, and not a second dictionary.</summary>
    Fields = 1,

    /// <summary>It copies the dictionary's pages into a list of its own.</summary>
    Spreads = 2,
    CachesSnapshot = 4,
    RestoresIntoNew = 8,
    CachesTotal = 16,
    ClearsByReplacing = 32,

    /// <summary>Its <c>Restore</c> adds to the total, which is right only on a new instance. Format 5 would not survive that.</summary>
    Accumulates = 64,
    All = 127,
}

internal sealed class PagedMachine(Habits habits, bool isNextBuild, Action? applied = null)
    : IStateMachine<Step[], string>,
        ILedger
{
    private const int CounterKey = -1;

    private static readonly ICodec<List<int>> Numbers = Codec.Json<List<int>>();

    private readonly PagedDictionary<int, int> numbers = new();
    private PagedDictionary<int, Account> accounts = new();
    private List<int> notes = [];
    private int counter;
    private IReadOnlyList<Page>? cached;
    private int total;
    private int version = 1;

    public int LatestVersion => isNextBuild ? 2 : 1;

    public int Counter
    {
        get => Has(Habits.Fields) ? counter : numbers.GetValueOrDefault(CounterKey);
        set => _ = Has(Habits.Fields) ? counter = value : numbers[CounterKey] = value;
    }

    public IEnumerable<int> Keys => accounts.Keys;

    public IEnumerable<int> Notes =>
        Has(Habits.Fields)
            ? notes
            : numbers.Where(one => one.Key >= 0).OrderBy(one => one.Key).Select(one => one.Value);

    public int Total => Has(Habits.CachesTotal) ? total : accounts.Values.Sum(account => account.Balance);

    public string Apply(Step[] command)
    {
        cached = null;
        applied?.Invoke();
        return Ledgers.Run(this, command, version, isNextBuild);
    }

    public string Query(Step[] query) => Ledgers.Show(this);

    public Account Get(int key) => accounts[key];

    public void Put(int key, Account? account)
    {
        total += (account?.Balance ?? 0) - (accounts.GetValueOrDefault(key)?.Balance ?? 0);
        _ = account is null ? accounts.Remove(key) : (accounts[key] = account) is null;
    }

    public void Clear()
    {
        (accounts, total) = (Has(Habits.ClearsByReplacing) ? new() : accounts, 0);
        accounts.Restore([]);
    }

    public void Note(int number)
    {
        if (Has(Habits.Fields))
        {
            notes.Add(number);
        }
        else
        {
            numbers[numbers.Count] = number;
        }
    }

    public IReadOnlyList<Page> Snapshot()
    {
        if (cached is null || !Has(Habits.CachesSnapshot))
        {
            var rest = Has(Habits.Fields) ? [new(Numbers.Encode([counter, .. notes]))] : numbers.Snapshot();
            cached = Pages.Combine(Has(Habits.Spreads) ? [.. accounts.Snapshot()] : accounts.Snapshot(), rest);
        }

        return cached;
    }

    public void Restore(IReadOnlyList<Page> pages)
    {
        var parts = Pages.Split(cached = pages);
        accounts = Has(Habits.RestoresIntoNew) ? new() : accounts;
        accounts.Restore(parts[0]);
        total =
            (Has(Habits.Accumulates) && CodecContext.Current!.Settled.Rules.IsAtomic ? total : 0)
            + (Has(Habits.CachesTotal) ? accounts.Values.Sum(account => account.Balance) : 0);
        if (Has(Habits.Fields))
        {
            var all = Numbers.Decode(parts[1][0].Bytes.Span);
            (counter, notes) = (all[0], all[1..]);
        }
        else
        {
            numbers.Restore(parts[1]);
        }
    }

    public void UseVersion(int version) => this.version = version;

    private bool Has(Habits habit) => habits.HasFlag(habit);
}
