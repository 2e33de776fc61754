using Mommie.Hosting.Tests.Echo;
using Mommie.Runtime;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Hosting.Delivery;
using Mommie.Runtime.Hosting.Durability;
using Mommie.Runtime.Nodes;
using Xunit;

namespace Mommie.Hosting.Tests.Delivery;

/// <summary>What an issuer keeps for a verifier that it has given up.</summary>
public sealed class JournalTests : IAsyncDisposable
{
    private static readonly Principal Me = new("c1");
    private static readonly Principal Absent = new("r1");

    private readonly Cluster cluster = new(replicas: 1);
    private readonly PairNotary notary = new(Me) { Forgotten = [] };

    public ValueTask DisposeAsync() => cluster.DisposeAsync();

    [Fact]
    public void A_statement_stays_owed_beyond_the_retention_buffer_and_across_a_snapshot()
    {
        var journal = NewJournal();
        var statements = Enumerable.Range(1, 100).Select(Statement).ToList();
        foreach (var statement in statements)
        {
            journal.Publish(statement, [], [], TimeSpan.Zero, isCounted: true);
            journal.Outboxes[Absent].GiveUp("is away", []);
        }

        var writer = new SnapshotWriter([Me, Absent], 0);
        journal.Save(writer);
        var loaded = NewJournal();
        loaded.Load(new(writer.Written, Me, [Me, Absent], 2), _ => [], TimeSpan.Zero);
        Assert.Equal(statements, loaded.Outboxes[Absent].All.Select(p => p.Statement));
    }

    [Fact]
    public void Retired_statements_and_the_evidence_that_they_cite_do_not_accumulate()
    {
        const int Count = 10_000;
        var journal = NewJournal();
        var outbox = journal.Outboxes[Absent];
        outbox.GiveUp("is away", []);
        for (var number = 1; number <= Count; number++)
        {
            var cited = EchoProgram.Statement(Absent, [Me], EchoProgram.Reply, number);
            journal.Publish(Statement(number), [cited], [], TimeSpan.Zero, isCounted: true);
            journal.Retire(cited);
            journal.Retire(Statement(number));
            Assert.InRange(outbox.All.Count(), 0, 20);
        }

        Assert.Empty(journal.Statements);
        Assert.Equal(Count, notary.Forgotten!.Count(s => s.Issuer == Absent));
    }

    [Fact]
    public void Attestations_do_not_accumulate_for_a_verifier_that_may_restart()
    {
        var journal = NewJournal();
        var attestationType = new EchoProgram().RecordTypes.Count;
        journal.Outboxes[Absent].MayRestart = true;
        journal.Outboxes[Absent].GiveUp("is away", []);
        for (var number = 1; number <= 100; number++)
        {
            var attestation = EchoProgram.Statement(Me, [Absent], attestationType, number);
            journal.Publish(attestation, [], [], TimeSpan.Zero, isCounted: false);
        }

        Assert.InRange(journal.Statements.Count(), 1, 4);
    }

    [Fact]
    public void A_long_queue_is_not_searched_for_its_mark_at_every_beat()
    {
        var journal = NewJournal();
        journal.Recall(new(Absent, Guid.NewGuid(), 0));
        for (var number = 1; number <= 50_000; number++)
            journal.Publish(Statement(number), [], [], TimeSpan.Zero, isCounted: true);
        var first = Assert.Single(journal.Marks(TimeSpan.FromSeconds(1)));

        journal.Retire(Statement(1));
        journal.Outboxes[Absent].Compact();
        Assert.Empty(journal.Marks(TimeSpan.FromSeconds(1.25)));
        Assert.Equal(first.Below + 1, Assert.Single(journal.Marks(TimeSpan.FromSeconds(2))).Below);
    }

    private static WireStatement Statement(int number) =>
        EchoProgram.Statement(Me, [Absent], EchoProgram.Request, number);

    private Journal NewJournal()
    {
        var (limits, types) = (new HostLimits { KeptBytes = 1000, OwedBytes = 1000 }, new EchoProgram().RecordTypes);
        return new(
            Me,
            [Absent],
            types.Count,
            notary,
            limits,
            other => new(cluster.Plan, types, Me, other),
            new(cluster.Plan, types, null!, limits),
            new(notary),
            new(cluster.Plan, types, Me),
            new(limits, null, _ => limits.ChunkBytes, _ => null, mayAwaitParties: false)
        );
    }
}
