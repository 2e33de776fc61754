using System.Text;
using Mommie.Replication.Codecs;
using Mommie.Replication.Execution;
using Mommie.Replication.Messages;
using Mommie.Runtime.Wire;
using Xunit;

namespace Mommie.Replication.Tests.Atomic;

/// <summary>In format 6, a command stores all that it has changed, or fails and changes nothing.</summary>
public sealed class AtomicCommandTests
{
    private const int Next = 71;

    private static readonly Dictionary<string, Action<Bank>> Commands = new()
    {
        ["change in place"] = bank => bank.Accounts["ann"].Balance += 100,
        ["change a part"] = bank => bank.Accounts["ann"].Notes.Add("late"),
        ["change while enumerating"] = bank => bank.Accounts.Values.ToList().ForEach(account => account.Balance++),
        ["change a pair's value"] = bank => bank.Accounts.First().Value.Balance++,
        ["change after assigning"] = bank =>
            (bank.Accounts.GetValueOrDefault("eve") ?? (bank.Accounts["eve"] = new())).Balance = 5,
        ["reuse a buffer"] = bank =>
        {
            List<Account> buffer = [new()];
            bank.History[0] = buffer;
            buffer.Clear();
        },
        ["assign one of two that end alike"] = bank =>
        {
            var (from, to) = (bank.Accounts["ann"], bank.Accounts["bob"]);
            (from.Balance, to.Balance) = (50, 50);
            bank.Accounts["ann"] = from;
        },
        ["assign, then change again"] = bank =>
        {
            var account = bank.Accounts["ann"];
            bank.Accounts["ann"] = account;
            account.Balance = 1;
        },
        ["change, and store only a part"] = bank =>
            bank.History[0] = [new() { Notes = Changed(bank.Accounts["ann"]).Notes }],
        ["change one copy, and assign another"] = bank =>
        {
            Changed(bank.Accounts["ann"]);
            bank.Accounts["ann"] = Changed(bank.Accounts["ann"]);
        },
        ["transfer to the same account"] = bank =>
        {
            var (from, to) = (bank.Accounts["ann"], bank.Accounts["ann"]);
            (from.Balance, to.Balance) = (from.Balance - 30, to.Balance + 30);
            (bank.Accounts["ann"], bank.Accounts["ann"]) = (from, to);
        },
        ["change a part, and store that"] = bank =>
        {
            var notes = bank.Accounts["ann"].Notes;
            notes.Add("x");
            bank.Accounts["bob"] = new() { Notes = notes };
        },
        ["change twice in turn"] = bank =>
        {
            bank.Accounts["ann"] = Changed(bank.Accounts["ann"]);
            bank.Accounts["ann"] = Changed(bank.Accounts["ann"]);
        },
        ["assign, and put the old copy back"] = bank =>
        {
            var old = bank.Accounts["ann"];
            bank.Accounts["ann"] = Changed(bank.Accounts["ann"]);
            bank.Accounts["ann"] = old;
        },
        ["read"] = bank => _ = bank.Accounts["ann"].Balance,
        ["change and change back"] = bank => bank.Accounts["ann"].Balance += 0,
        ["assign under another key"] = bank => bank.Accounts["bob"] = Changed(bank.Accounts["ann"]),
        ["assign a clone"] = bank => bank.Accounts["ann"] = new() { Balance = Changed(bank.Accounts["ann"]).Balance },
        ["assign inside another value"] = bank => bank.History[0] = [Changed(bank.Accounts["ann"])],
        ["change and remove"] = bank =>
        {
            Changed(bank.Accounts["ann"]);
            bank.Accounts.Remove("ann");
        },
        ["archive, then change and assign"] = bank =>
        {
            var account = bank.Accounts["ann"];
            bank.History[0] = [account];
            bank.Accounts["ann"] = Changed(account);
        },
        ["keep in a field"] = bank => bank.Recent.Add(Changed(bank.Accounts["ann"])),
        ["flush a buffer"] = bank =>
        {
            bank.Recent.Add(new());
            bank.History[0] = bank.Recent;
            bank.Recent.Clear();
        },
    };

    private readonly TestLog log = new();

    [Theory]
    [InlineData("change in place")]
    [InlineData("change a part")]
    [InlineData("change while enumerating")]
    [InlineData("change a pair's value")]
    [InlineData("change after assigning")]
    [InlineData("assign one of two that end alike")]
    [InlineData("assign, then change again")]
    [InlineData("change, and store only a part")]
    [InlineData("change one copy, and assign another")]
    [InlineData("transfer to the same account")]
    public void A_change_to_a_copy_that_is_stored_nowhere_fails_its_command(string command)
    {
        var (replica, older) = (Of(() => new Bank()), Of(() => new Bank(), ServiceFormat.Portable));
        var before = replica.Machine.Snapshot();
        Assert.StartsWith("Failed: the command was undone: it changed ", Send(replica, command));
        Assert.Equal(new PagedValue(before), new(replica.Machine.Snapshot()));
        Assert.StartsWith("Ok", Send(older, command));
    }

    [Theory]
    [InlineData("change a part, and store that", "100:", "0:1")]
    [InlineData("change twice in turn", "114:", "0:")]
    [InlineData("assign, and put the old copy back", "100:", "0:")]
    [InlineData("reuse a buffer", "100:", "0:")]
    [InlineData("read", "100:", "0:")]
    [InlineData("change and change back", "100:", "0:")]
    [InlineData("assign under another key", "100:", "107:")]
    [InlineData("assign a clone", "107:", "0:")]
    [InlineData("assign inside another value", "100:", "0:")]
    [InlineData("change and remove", "", "0:")]
    [InlineData("archive, then change and assign", "107:", "0:")]
    [InlineData("keep in a field", "100:", "0:")]
    [InlineData("flush a buffer", "100:", "0:")]
    public void A_copy_may_change_if_the_change_is_stored(string command, string ann, string bob) =>
        Assert.Equal($"Ok: \"{ann} {bob}\"", Send(Of(() => new Bank()), command));

    [Fact]
    public void A_result_that_cannot_be_sent_undoes_its_command()
    {
        var replica = Of(() => new Scripted(values => (values["a"] = "1").PadRight(3 << 20)));
        Assert.StartsWith("Failed: the command has no effect, because its result takes", Send(replica, ""));
        Assert.Empty(((Scripted)replica.Machine.Instance).Values);
    }

    [Theory]
    [InlineData((int)Habits.None, 0)]
    [InlineData((int)Habits.Fields, 0)]
    [InlineData((int)(Habits.Fields | Habits.Spreads), 1000)]
    public void A_failure_applies_no_command_again_if_snapshots_are_cheap_and_none_a_third_time(
        int habits,
        int mostReplays
    )
    {
        var applied = 0;
        var machine = new PagedMachine((Habits)habits | Habits.CachesTotal, isNextBuild: false, () => applied++);
        var replica = Of(() => machine);
        var commands = Enumerable
            .Range(0, 1100)
            .Select(i => (Step[])[new(Verb.Open, i % 50, 1), new(i % 11 == 10 ? Verb.Reject : Verb.Count, 0, 1)]);
        var answers = DirectReplica.Execute(replica, "c1", [.. commands.Select(CallOf)]);
        Assert.Equal((1100, 1000), (answers.Count, machine.Counter));
        Assert.InRange(applied, 1100, 1100 + mostReplays);
    }

    [Fact]
    public void An_immutable_state_returns_to_its_reference()
    {
        var machine = new ImmutableMachine(isNextBuild: false);
        var replica = Of(() => machine);
        Send<Step[]>(replica, [new(Verb.Note, 0, 1)]);
        var notes = machine.Notes;
        Assert.StartsWith("Rejected", Send<Step[]>(replica, [new(Verb.Note, 0, 2), new(Verb.Reject, 0, 0)]));
        Assert.Same(notes, machine.Notes);
    }

    [Fact]
    public void A_command_that_rewrites_more_than_the_dictionary_holds_is_undone_too()
    {
        var replica = Of(() =>
            new Scripted(values =>
            {
                var isFirst = values.Count == 0;
                Enumerable
                    .Range(0, 100)
                    .ToList()
                    .ForEach(i => values["a"] = $"{i}".PadRight(isFirst ? 100_000 : 100_001));
                return isFirst ? "" : throw new CommandRejectedException("no");
            })
        );
        Assert.Equal(["Ok: \"\"", "Rejected: no"], [Send(replica, ""), Send(replica, "")]);
        Assert.Equal("99".PadRight(100_000), ((Scripted)replica.Machine.Instance).Values["a"]);
    }

    [Fact]
    public void A_Restore_that_does_not_replace_an_injected_state_stops_the_replica()
    {
        var replica = Of(() => new Appending(new()));
        Assert.StartsWith("Ok", Send(replica, "a"));
        Assert.Contains(
            "Appending.Restore has not returned",
            Assert.Throws<InvalidOperationException>(() => Send(replica, "")).Message
        );
    }

    [Theory]
    [InlineData(nameof(PagedProfiles))]
    [InlineData(nameof(SmallProfiles))]
    [InlineData(nameof(OwnProfiles))]
    public void A_member_that_the_version_lacks_fails_only_the_command_that_gives_it_a_value(string store)
    {
        var replica = Of(() =>
            store switch
            {
                nameof(PagedProfiles) => new PagedProfiles(),
                nameof(SmallProfiles) => new SmallProfiles(),
                _ => (IStateMachine<string, string>)new OwnProfiles(),
            }
        );
        var answers = DirectReplica.Execute(
            replica,
            "c1",
            CallOf("ann"),
            CallOf("bob 555"),
            CallOf("x"),
            CallOf("eve")
        );
        Assert.Equal(["Ok: \"1\"", "Ok: \"2\""], [TextOf(answers[0]), TextOf(answers[3])]);
        Assert.Contains("Profile.Phone has a value, which application version 1 cannot store", TextOf(answers[1]));
        Enumerable.Range(2, Next - 1).ToList().ForEach(replica.Machine.RaiseVersion);
        Assert.Equal("Ok: \"3\"", Send(replica, "bob 555"));
    }

    [Fact]
    public void A_callers_value_for_such_a_member_is_rejected_unless_the_switch_would_give_it_anyway()
    {
        var replica = Of(() => new Echo());
        Assert.StartsWith(
            $"Rejected: the replicas cannot decode the command: it needs application version {Next}",
            Send(replica, new Profile("ann") { Phone = "555" })
        );
        Assert.StartsWith("Rejected", Send(replica, new Profile("ann") { Initial = 'x' }));
        Assert.StartsWith("Rejected", Send(replica, new Profile("ann") { Initial = ' ' }));
        Assert.Equal("Ok: \"ann\"", Send(replica, new Profile("ann")));
        Enumerable.Range(2, Next - 1).ToList().ForEach(replica.Machine.RaiseVersion);
        Assert.Equal("Ok: \"ann555\"", Send(replica, new Profile("ann") { Phone = "555" }));
    }

    [Fact]
    public void Code_that_never_names_such_a_member_behaves_as_in_the_old_build()
    {
        PagedDictionary<int, (Profile, Limit, Rate)> values = null!;
        var replica = Of(() =>
            new Scripted(_ =>
            {
                values[0] = (
                    new Profile("ann") with
                    {
                        Name = "bob",
                    },
                    default(Limit) with
                    {
                        Amount = 1,
                    },
                    Rate.Usual with
                    {
                        Percent = 2,
                    }
                );
                return values[0].Item1.Name;
            })
        );
        values = new();
        Assert.Equal("Ok: \"bob\"", Send(replica, ""));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_lazy_index_follows_the_state_that_an_undo_restores(bool usesLazy)
    {
        var replica = Of(() => new Logins(usesLazy));
        string[] commands = ["ann", "ann", "", "ann", "ann"];
        Assert.Equal("Ok: \"4 4\"", commands.Select(command => Send(replica, command)).ToList()[^1]);
    }

    [Fact]
    public void What_Restore_rebuilds_starts_empty_as_at_a_restart()
    {
        List<string> heard = [];
        var replica = Of(() => new Directory(heard.Add));
        replica.Machine.RaiseVersion(2);
        string[] commands = ["ann", "bob!", "eve!", "bob"];
        Assert.Equal("Ok: \"2 2 2 2 in 2\"", commands.Select(command => Send(replica, command)).ToList()[^1]);
        Assert.Equal(commands, heard);
    }

    [Fact]
    public void An_undo_keeps_a_list_that_is_its_own_snapshot_and_the_version_of_a_part()
    {
        var replica = Of(() => new Composite());
        replica.Machine.RaiseVersion(2);
        string[] commands = ["a", "b!", "c"];
        Assert.Equal("Ok: \"2 in 2\"", commands.Select(command => Send(replica, command)).ToList()[^1]);
    }

    [Fact]
    public void A_Restore_that_relies_on_the_present_state_finds_it()
    {
        var replica = Of(() => new Seats());
        int[] commands = [1, 2, -1, 3, -1, -1, 0];
        Assert.Equal("Ok: \"4 4\"", commands.Select(command => Send(replica, command)).ToList()[^1]);
    }

    [Theory]
    [InlineData("a collection expression")]
    [InlineData("a parameter with another name")]
    public void A_later_member_is_checked_whatever_its_constructor_looks_like(string member)
    {
        var replica = Of(() =>
            new Scripted(_ =>
                $"{Codec.Json<Guarded>().Encode(member == "a collection expression" ? new("a") { Roles = ["admin"] } : new("a", "EUR")).Length}"
            )
        );
        Assert.Contains("which application version 1 cannot store", Send(replica, ""));
    }

    [Fact]
    public void An_undo_leaves_signals_and_watchers_alone()
    {
        var (machine, heard) = (new Signalling(), 0);
        var replica = Of(() => machine);
        machine.Watchers.Add(() => heard++);
        string[] commands = ["a", "", "b"];
        Assert.Equal("Ok: \"2\"", commands.Select(command => Send(replica, command)).ToList()[^1]);
        Assert.Equal(2, heard);
    }

    [Fact]
    public void A_cursor_is_not_reset_without_the_array_that_it_guards()
    {
        var replica = Of(() => new Histogram());
        string[] commands = ["a", "a", "", "a"];
        Assert.Equal("Ok: \"3\"", commands.Select(command => Send(replica, command)).ToList()[^1]);
    }

    [Fact]
    public void Reading_a_value_that_fills_a_hidden_field_changes_nothing()
    {
        PagedDictionary<int, Tagging> values = null!;
        var replica = Of(() =>
            new Scripted(_ => $"{(values.ContainsKey(0) ? values[0].Tags.Count : (values[0] = new()).Name.Length)}")
        );
        values = new();
        Assert.Equal(["Ok: \"0\"", "Ok: \"0\""], [Send(replica, ""), Send(replica, "")]);
    }

    [Fact]
    public void The_raise_to_format_6_does_not_depend_on_Restore()
    {
        var replica = Of(() => new Appending(new()), ServiceFormat.Portable);
        Send(replica, "a");
        replica.Machine.RaiseFormat(ServiceFormat.Atomic);
        Assert.Equal("Ok: \"ab\"", Send(replica, "b"));
    }

    [Fact]
    public void The_initial_entries_of_a_later_dictionary_are_noted() =>
        Assert.Equal(
            ("the entries of a PagedDictionary", null),
            (
                Of(() => new Roles(isLater: true)).Machine.InitialLoss,
                Of(() => new Roles(isLater: false)).Machine.InitialLoss
            )
        );

    [Fact]
    public void An_initial_state_with_such_a_member_is_noted_and_fails_no_command()
    {
        var replica = Of(() => new SmallProfiles(new("root") { Phone = "1" }));
        Assert.Contains("Profile.Phone", replica.Machine.InitialLoss);
        Assert.Equal("Ok: \"2\"", Send(replica, "ann"));
        Assert.Null(Of(() => new SmallProfiles(new("root"))).Machine.InitialLoss);
    }

    [Theory]
    [InlineData((byte)CallKind.Command)]
    [InlineData((byte)CallKind.ExactCommand)]
    [InlineData((byte)CallKind.VerifiedCommand)]
    public void A_command_in_an_older_encoding_is_not_executed(byte kind)
    {
        var call = CallOf("ann") with { Kind = (CallKind)kind };
        Assert.Equal(AnswerStatus.Outdated, DirectReplica.Execute(Of(() => new SmallProfiles()), "c1", call)[0].Status);
        Assert.Equal(
            AnswerStatus.Ok,
            DirectReplica.Execute(Of(() => new SmallProfiles(), ServiceFormat.Portable), "c1", call)[0].Status
        );
    }

    private static Account Changed(Account account)
    {
        account.Balance += 7;
        return account;
    }

    private static Call CallOf<T>(T command)
    {
        using var caller = CodecContext.Latest.ForCall(ServiceFormat.Portable, isInput: false).Enter();
        return new(CallKind.PortableCommand, new JsonCodec<T>(Usage.Command).Encode(command));
    }

    private static string TextOf(Messages.Answer answer) =>
        $"{answer.Status}: {Encoding.UTF8.GetString(answer.Payload.Span)}";

    private static string Send<T>(ReplicatedState replica, T command) =>
        TextOf(DirectReplica.Execute(replica, "c1", CallOf(command))[0]);

    private static Profile ProfileOf(string command) =>
        new(command[..3]) { Phone = command.Length > 3 ? command[4..] : null };

    private ReplicatedState Of<T>(Func<IStateMachine<T, string>> create, int format = ServiceFormat.Atomic) =>
        DirectReplica.Of(create, log, format);

    private sealed class Bank : IStateMachine<string, string>
    {
        private static readonly ICodec<List<Account>> Lists = Codec.Json<List<Account>>();

        public PagedDictionary<string, Account> Accounts { get; } =
            new()
            {
                ["ann"] = new() { Balance = 100 },
                ["bob"] = new(),
            };

        public PagedDictionary<int, List<Account>> History { get; } = new();

        public List<Account> Recent { get; private set; } = [];

        public string Apply(string command)
        {
            Commands[command](this);
            return $"{Accounts.GetValueOrDefault("ann")} {Accounts["bob"]}";
        }

        public IReadOnlyList<Page> Snapshot() =>
            Pages.Combine(Accounts.Snapshot(), History.Snapshot(), [new(Lists.Encode(Recent))]);

        public void Restore(IReadOnlyList<Page> pages)
        {
            var parts = Pages.Split(pages);
            Accounts.Restore(parts[0]);
            History.Restore(parts[1]);
            Recent = Lists.Decode(parts[2][0].Bytes.Span);
        }
    }

    private sealed class Scripted(Func<PagedDictionary<string, string>, string> apply) : IStateMachine<string, string>
    {
        public PagedDictionary<string, string> Values { get; } = new();

        public string Apply(string command) => apply(Values);

        public IReadOnlyList<Page> Snapshot() => Values.Snapshot();

        public void Restore(IReadOnlyList<Page> pages) => Values.Restore(pages);
    }

    private sealed class Appending(StringBuilder text) : IStateMachine<string, string>
    {
        public string Apply(string command) =>
            $"{text.Append(command.Length > 0 ? command : throw new CommandRejectedException("empty"))}";

        public IReadOnlyList<Page> Snapshot() => [new(Encoding.UTF8.GetBytes($"[{text}]"))];

        public void Restore(IReadOnlyList<Page> pages) =>
            text.Append(Encoding.UTF8.GetString(pages[0].Bytes.Span[1..^1]));
    }

    private sealed record Profile(string Name)
    {
        [Versioned(AddedIn = Next)]
        public string? Phone { get; init; }

        [Versioned(AddedIn = Next)]
        public char Initial { get; init; } = Name is [var first, ..] ? first : ' ';
    }

    private record struct Limit(int Amount)
    {
        [Versioned(AddedIn = Next)]
        public int Days { get; init; } = 30;
    }

    private sealed record Rate(int Percent, [property: Versioned(AddedIn = Next)] int Years = 0)
    {
        public static readonly Rate Usual = new(1, 5);
    }

    private sealed class Roles(bool isLater) : IStateMachine<string, string>
    {
        private readonly PagedDictionary<string, int> roles = new() { ["admin"] = 1 };

        public int LatestVersion => 2;

        public string Apply(string command) => "";

        public IReadOnlyList<Page> Snapshot() => isLater ? [] : roles.Snapshot();

        public void Restore(IReadOnlyList<Page> pages) => roles.Restore(pages);
    }

    private sealed class Logins : StateMachine<List<Account>, string, string>
    {
        private readonly bool usesLazy;
        private readonly Lazy<Account> lazy;
        private Dictionary<string, Account>? index;

        public Logins(bool usesLazy)
            : base([new()]) => (this.usesLazy, lazy) = (usesLazy, new(() => State[0]));

        public override string Apply(string command) =>
            command.Length == 0
                ? throw new CommandRejectedException("no name")
                : $"{++(usesLazy ? lazy.Value : (index ??= State.ToDictionary(_ => "ann"))[command]).Balance} {State[0].Balance}";
    }

    private sealed class Directory(Action<string> hear) : IStateMachine<string, string>
    {
        private readonly PagedDictionary<int, string> names = new();
        private readonly PagedDictionary<string, int> pagedIndex = new();
        private readonly Dictionary<string, int> index = [];
        private readonly Figures figures = new();
        private int version = 1;

        public int LatestVersion => 2;

        public string Apply(string command)
        {
            hear(command);
            Index(names.Count, names[names.Count] = command.TrimEnd('!'));
            return command.EndsWith('!')
                ? throw new CommandRejectedException("late")
                : $"{names.Count} {index.Count} {pagedIndex.Count} {figures.Total} in {version}";
        }

        public IReadOnlyList<Page> Snapshot() => names.Snapshot();

        public void Restore(IReadOnlyList<Page> pages)
        {
            names.Restore(pages);
            names.ToList().ForEach(one => Index(one.Key, one.Value));
        }

        public void UseVersion(int version) => this.version = version;

        private void Index(int id, string name)
        {
            index.Add(name, pagedIndex[name] = id);
            figures.Total++;
        }

        private sealed class Figures
        {
            public int Total { get; set; }
        }
    }

    private sealed class Composite : IStateMachine<string, string>
    {
        private readonly IStateMachine<string, string> part = new Part();

        public int LatestVersion => 2;

        public string Apply(string command) => part.Apply(command);

        public IReadOnlyList<Page> Snapshot() => part.Snapshot();

        public void Restore(IReadOnlyList<Page> pages) => part.Restore(pages);

        public void UseVersion(int version) => part.UseVersion(version);

        private sealed class Part : IStateMachine<string, string>
        {
            private readonly List<Page> lines = [];
            private int version = 1;

            public string Apply(string command)
            {
                lines.Add(new(Encoding.UTF8.GetBytes(command)));
                return command.EndsWith('!')
                    ? throw new CommandRejectedException("late")
                    : $"{lines.Count} in {version}";
            }

            public IReadOnlyList<Page> Snapshot() => lines;

            public void Restore(IReadOnlyList<Page> pages)
            {
                lines.Clear();
                lines.AddRange(pages);
            }

            void IStateMachine<string, string>.UseVersion(int version) => this.version = version;
        }
    }

    private sealed class Guarded
    {
        public Guarded(string id, string currency = "USD")
        {
            Id = id;
            ArgumentException.ThrowIfNullOrEmpty(id);
            Code = currency;
        }

        public string Id { get; }

        [Versioned(AddedIn = Next)]
        public string Code { get; }

        [Versioned(AddedIn = Next)]
        public List<string> Roles { get; init; } = ["user"];
    }

    private sealed class Seats : IStateMachine<int, string>
    {
        private readonly SortedSet<int> sold = [];
        private readonly bool[] taken = new bool[4];

        public string Apply(int command)
        {
            Sell(command >= 0 ? command : throw new CommandRejectedException("no seat"));
            return $"{sold.Count} {taken.Count(seat => seat)}";
        }

        public IReadOnlyList<Page> Snapshot() => [new((byte[])[0, .. sold.Select(seat => (byte)seat)])];

        public void Restore(IReadOnlyList<Page> pages)
        {
            sold.ToList().ForEach(seat => taken[seat] = false);
            sold.Clear();
            Array.ForEach(pages[0].Bytes[1..].ToArray(), seat => Sell(seat));
        }

        private void Sell(int seat) => taken[seat] = taken[seat] || sold.Add(seat);
    }

    private sealed class Signalling() : StateMachine<int, string, string>(0)
    {
        private TaskCompletionSource changed = new();

        public List<Action> Watchers { get; } = [];

        public override string Apply(string command)
        {
            State += command.Length > 0 ? 1 : throw new CommandRejectedException("empty");
            changed.SetResult();
            changed = new();
            Watchers.ForEach(watcher => watcher());
            return $"{State}";
        }
    }

    private sealed class Tagging
    {
        private List<string>? tags;

        public string Name { get; set; } = "";

        public List<string> Tags => tags ??= [];
    }

    private sealed class Histogram() : StateMachine<List<int>, string, string>([])
    {
        private readonly int[] counts = new int[2];
        private int seen;

        public override string Apply(string command)
        {
            State.Add(command.Length > 0 ? command.Length : throw new CommandRejectedException("empty"));
            for (; seen < State.Count; seen++)
            {
                counts[State[seen]]++;
            }

            return $"{counts[1]}";
        }
    }

    private sealed class Echo() : StateMachine<int, Profile, string>(0)
    {
        public override int LatestVersion => Next;

        public override string Apply(Profile command) => command.Name + command.Phone;
    }

    private sealed class SmallProfiles(Profile? first = null)
        : StateMachine<List<Profile>, string, string>(first is null ? [] : [first])
    {
        public override int LatestVersion => Next;

        public override string Apply(string command)
        {
            State.Add(ProfileOf(command));
            return $"{State.Count}";
        }
    }

    private sealed class PagedProfiles : IStateMachine<string, string>
    {
        private readonly PagedDictionary<int, Profile> profiles = new();

        public int LatestVersion => Next;

        public string Apply(string command)
        {
            profiles[profiles.Count] = ProfileOf(command);
            return $"{profiles.Count}";
        }

        public IReadOnlyList<Page> Snapshot() => profiles.Snapshot();

        public void Restore(IReadOnlyList<Page> pages) => profiles.Restore(pages);
    }

    private sealed class OwnProfiles : IStateMachine<string, string>
    {
        private readonly ICodec<List<Profile>> codec = Codec.Json<List<Profile>>();
        private List<Profile> profiles = [];

        public int LatestVersion => Next;

        public string Apply(string command)
        {
            profiles.Add(ProfileOf(command));
            return $"{profiles.Count}";
        }

        public IReadOnlyList<Page> Snapshot() => [new(codec.Encode(profiles))];

        public void Restore(IReadOnlyList<Page> pages) => profiles = codec.Decode(pages[0].Bytes.Span);
    }
}
