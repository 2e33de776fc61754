using Microsoft.Extensions.Logging.Abstractions;
using Mommie.Replication.Codecs;
using Mommie.Replication.Converting;
using Mommie.Replication.Epochs;
using Mommie.Replication.Execution;
using Mommie.Replication.Messages;
using Mommie.Replication.Migrating;
using Mommie.Replication.Protocols;
using Mommie.Replication.Sessions;
using Mommie.Replication.Tests.Reconfiguring;
using Mommie.Runtime.Wire;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>The decisions of a migration. A log is written as its slots, such as <c>1a</c> for the batch a in term or view 1.</summary>
public sealed class MigrationStepTests : IDisposable
{
    private readonly Scratch scratch = new();

    public void Dispose() => scratch.Dispose();

    // A bar follows the executed slots.
    [Theory]
    [InlineData("abc", "1a 1b 1c |", "1a 1b | 1c", "1a |")]
    [InlineData("abc", "1a | 1b 1c", "1a |")]
    [InlineData("ad", "1a | 1b 1c", "1a | 2d", "1a |")]
    [InlineData("abc", "1a 1b 1c |", "1a |")]
    [InlineData("r1 has executed entries that r2 and r3 never logged", "1a 1b 1x |", "1a 1b |", "1a 1b |")]
    [InlineData("r2 has executed entries that r1 lacks", "1a | 9x", "1a 1b |", "1a | 1b")]
    public void Raft_takes_the_latest_log_unless_the_logs_contradict_each_other(string expected, params string[] logs)
    {
        var all = logs.Index().ToDictionary(log => $"r{log.Index + 1}", log => Log(log.Item));
        string outcome;
        try
        {
            outcome = Text(History.OfRaft(all, 3));
        }
        catch (InvalidDataException e)
        {
            outcome = e.Message.Split(',')[0];
        }

        Assert.Equal(expected, outcome);
    }

    [Theory]
    [InlineData("ab", "0a 0b |", "0a | 0b", "0a | 0b", "0a |")]
    [InlineData("a", "0a 0x 0y |", "0a |", "0a |", "0a |")]
    [InlineData("ab", "0a | 9x", "0a | 0x", "0a 1b |", "0a | 1b")]
    [InlineData("ab", "|", "0a 0b |", "0a | 0b", "0a |")]
    public void Pbft_takes_what_an_honest_replica_has_prepared_in_the_latest_view(
        string expected,
        params string[] logs
    ) => Assert.Equal(expected, Text(History.OfPbft([.. logs.Select(Log)], 2)));

    [Fact]
    public void A_replica_skips_a_repeated_request_and_cannot_cross_a_gap()
    {
        var history = new History(3, Log("1a 1b 1b |").Slots.Where(slot => slot.Key > 1).ToDictionary());

        Assert.Single(history.After(Log("1a |"))!);
        Assert.Null(history.After(Log("|")));
    }

    [Theory]
    [InlineData(ServiceFormat.Exact)]
    [InlineData(ServiceFormat.Verified)]
    public void A_call_that_is_sent_again_after_a_migration_is_not_executed_again(int format)
    {
        var old = new DirectEpoch(maxByzantine: 1, format);
        var envelope = new Envelope("caller", Guid.NewGuid(), 1, 0, [DirectEpoch.Command("put", "k", "first")]);
        var answer = old.Order(old.Enveloped(envelope));
        old.Call(DirectEpoch.Command("put", "k", "second"));
        StateConversion.Run(old.State.Machine);
        var pages = new Rescue(null, old.State.Carry(), [], null).ToPages();

        var next = new DirectEpoch(old);
        next.State.Begin(EpochRecord.Initial(next.Epoch, null));
        next.State.Origin = () => new(new(0, 1, false, 0, ServiceFormat.Latest, IsRescue: true), "", pages);

        Assert.Equal(answer.Digest(), next.Order(next.Enveloped(envelope)).Digest());
        Assert.Equal("second", next.Call(DirectEpoch.Command("get", "k")));
    }

    [Theory]
    [InlineData(ServiceFormat.Legacy)]
    [InlineData(ServiceFormat.Verified)]
    public void A_restore_that_adds_to_the_state_is_refused(int format)
    {
        var machine = new MachineRunner(() => new Appending(), format, "", NullLogger.Instance);

        Assert.Contains(
            "adds to the present state",
            Assert.Throws<InvalidDataException>(() => StateConversion.Run(machine)).Message
        );
    }

    [Fact]
    public void A_constant_that_format_1_has_copied_into_a_key_is_an_obstacle()
    {
        var machine = new MachineRunner(
            () => new CommandExecutor<int, int>(new Stock(), null, null, "", NullLogger.Instance),
            ServiceFormat.Legacy,
            "",
            NullLogger.Instance
        );
        machine.Apply(new(CallKind.Command, "100"u8.ToArray()));

        Assert.Contains("Warehouse.Main as keys", Assert.Single(StateConversion.Run(machine).Obstacles));
    }

    // Each row is what a kill leaves between two renames.
    [Theory]
    [InlineData(false, "r1 r2", "r1 r2", "", "")]
    [InlineData(false, "r2", "r1 r2", "r1", "")]
    [InlineData(false, "", "r1 r2", "r1 r2", "")]
    [InlineData(true, "", "r1 r2", "", "r1 r2")]
    [InlineData(true, "r1", "r2", "", "r1 r2")]
    public void An_interrupted_exchange_ends_with_all_old_directories_or_all_new_ones(
        bool isNew,
        string placed,
        string arriving,
        string leaving,
        string kept
    )
    {
        var swap = new DirectorySwap(scratch["keys"]);
        Make(scratch["keys"], placed, isNew ? "new" : "old");
        Make(swap.Arriving, arriving, "new");
        Make(Path.Combine(scratch["keys"], ".migration-old"), leaving, "old");
        Make(swap.Kept, kept, "old");

        Assert.Equal(isNew, swap.Recover());

        Assert.Equal(
            isNew ? ["before-migration/r1/old", "before-migration/r2/old", "r1/new", "r2/new"] : ["r1/old", "r2/old"],
            Directory
                .GetFiles(scratch["keys"], "*", SearchOption.AllDirectories)
                .Select(file => Path.GetRelativePath(scratch["keys"], file).Replace('\\', '/'))
                .Order(StringComparer.Ordinal)
        );
    }

    private static void Make(string parent, string names, string file)
    {
        foreach (var name in names.Split(' ', StringSplitOptions.RemoveEmptyEntries))
        {
            File.WriteAllText(Path.Combine(Directory.CreateDirectory(Path.Combine(parent, name)).FullName, file), "");
        }
    }

    private static ReplicaLog Log(string text)
    {
        var words = text.Split(' ');
        var slots = words
            .Where(word => word != "|")
            .Select(
                (word, i) =>
                    new LoggedSlot(
                        i + 1,
                        word[0] - '0',
                        [new(new("c1"), word[1], new Op(new([new(new[] { (byte)word[1] })])))]
                    )
            )
            .ToList();
        return ReplicaLog.Empty with
        {
            Applied = Array.IndexOf(words, "|"),
            Term = slots.LastOrDefault()?.Term ?? 0,
            Slots = slots.ToDictionary(slot => slot.Number),
        };
    }

    private static string Text(History history) =>
        string.Concat(history.After(ReplicaLog.Empty)!.Select(batch => (char)batch.Op.Pages[0].Bytes.Span[0]));

    public sealed class Warehouse(string name)
    {
        public static readonly Warehouse Main = new("main");

        public string Name { get; } = name;
    }

    private sealed class Stock : IStateMachine<int, int>
    {
        private readonly PagedDictionary<(int, Warehouse), int> items = new();

        public int Apply(int command) => items[(1, Warehouse.Main)] = command;

        public IReadOnlyList<Page> Snapshot() => items.Snapshot();

        public void Restore(IReadOnlyList<Page> pages) => items.Restore(pages);
    }

    private sealed class Appending : ICommandExecutor
    {
        private readonly List<Page> all = [new(new byte[] { 1 })];

        public State.ICheckedState? Checked => null;

        public Answer Apply(Call command) => Answer.Ok();

        public IReadOnlyList<Page> Snapshot() => [.. all];

        public void Restore(IReadOnlyList<Page> pages) => all.AddRange(pages);
    }

    private sealed record Op(PagedValue Value) : IPaged;
}
