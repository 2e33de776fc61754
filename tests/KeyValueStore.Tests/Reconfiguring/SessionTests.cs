using Mommie.Replication;
using Mommie.Replication.Messages;
using Mommie.Replication.Sessions;
using Xunit;
using static KeyValueStore.Tests.Reconfiguring.DirectEpoch;
using CallAnswer = Mommie.Replication.Messages.Answer;

namespace KeyValueStore.Tests.Reconfiguring;

/// <summary>The session table and the service's clock.</summary>
public sealed class SessionTests
{
    private readonly DirectEpoch epoch = new();

    [Fact]
    public void An_envelope_is_executed_once_whoever_submits_it()
    {
        var session = Guid.NewGuid();
        var (first, second) = (Count(session, 1), Count(session, 2));
        Assert.Equal(
            ["1", "1", "2", "Expired"],
            [Submit(first), Submit(first, "lane3"), Submit(second), Submit(first)]
        );
        Assert.Equal("2", epoch.Call(Command("get")));
    }

    [Fact]
    public void A_lane_has_no_authority()
    {
        var envelope = new Envelope("operator", Guid.NewGuid(), 1, 0, [Call.Of(CallKind.BeginBackup, 1)]);
        var altered = Count(Guid.NewGuid(), 1).Payload.ToArray();
        altered[^80] ^= 1;
        Assert.Equal("Denied", Submit(Enveloped(envelope, CallerKey)));
        Assert.Equal("Denied", Submit(new(CallKind.Session, altered)));
        Assert.Equal("Outdated", Submit(Command("count")));
        Assert.Equal("Outdated", Submit(Call.Of(CallKind.BeginBackup, 1), DirectReplica.Operator));
        Assert.Equal("Outdated", Submit(new(CallKind.Enrol, CallerKey.Public)));
        Assert.Equal("Rejected", epoch.Call(Call.Of(CallKind.BeginBackup, 1)));
        Assert.Equal("Rejected", epoch.Call(Call.Of(CallKind.Abandon)));
        Assert.Equal("1", epoch.Call(Command("count")));
    }

    [Fact]
    public void One_host_cannot_make_a_deadline_pass_and_two_can()
    {
        var call = Command("count") with { Deadline = 1000 };
        epoch.Order(Call.Of(CallKind.Tick, long.MaxValue), "lane1");
        Assert.Equal("1", epoch.Call(call));
        epoch.Order(Call.Of(CallKind.Tick, 1001), "lane2");
        Assert.Equal("Late", epoch.Call(call));
        Assert.Equal("1", epoch.Call(Command("get")));
    }

    // Otherwise the next tick would end a session that has only just begun.
    [Fact]
    public async Task The_clock_of_an_idle_PBFT_service_is_set_before_the_first_call()
    {
        using var scratch = new Scratch();
        await using var service = LocalService.Create(scratch["keys"], ReplicationProtocol.Pbft);
        await service.StartAsync<TestMachine>();
        await using var client = service.Connect();
        foreach (var replica in service.Replicas.Select(name => service.HostOf(name).Current!))
        {
            // No host ticks by itself, and each is ready, so that the caller has no other reason to use a second one.
            replica.View.Answers.Added = null;
            await replica.OrderAsync(new(CallKind.Session, Count(Guid.NewGuid(), 1).Payload), replica.Stopping);
        }

        var overdue = Command("count") with { Deadline = Environment.TickCount64 - SessionTable.IdleMilliseconds };
        var answer = await client.Connection.Sessions!.Batcher.SubmitAsync(
            overdue,
            TimeSpan.FromSeconds(90),
            TestContext.Current.CancellationToken
        );
        Assert.Equal(AnswerStatus.Late, answer.Status);
    }

    [Fact]
    public void Nothing_is_executed_after_its_session_has_expired()
    {
        var session = Guid.NewGuid();
        var (executed, delayed) = (Count(session, 1), Count(session, 2));
        Submit(executed);
        epoch.Order(Call.Of(CallKind.Tick, SessionTable.IdleMilliseconds + 1), "lane1");
        epoch.Order(Call.Of(CallKind.Tick, SessionTable.IdleMilliseconds + 1), "lane2");
        Assert.Equal("2", epoch.Call(Command("count")));
        Assert.Equal(["Expired", "Expired"], [Submit(executed), Submit(delayed)]);
        Assert.Equal("3", Submit(Count(session, 3)));
        Assert.Equal(["Expired", "Expired"], [Submit(executed), Submit(delayed)]);
    }

    [Fact]
    public void Replays_never_execute_twice_and_the_table_stays_bounded()
    {
        var (table, random) = (new SessionTable(), new Random(1));
        var (sent, runs) = (new List<Envelope>(), new HashSet<Envelope>(ReferenceEqualityComparer.Instance));
        var (regulars, refused) = (Enumerable.Range(0, 3000).Select(_ => Guid.NewGuid()).ToArray(), 0);
        for (var step = 1; step <= 60_000; step++)
        {
            var isReplay = step > 1 && random.Next(3) == 0;
            var session = random.Next(2) == 0 ? regulars[random.Next(regulars.Length)] : Guid.NewGuid();
            var envelope = isReplay
                ? sent[random.Next(sent.Count)]
                : new("caller", session, step, table.Executed, [default]);
            sent.Add(envelope);

            // A tenth is lost on the way, and may turn up as a replay.
            if (isReplay || random.Next(10) > 0)
            {
                var size = random.Next(500) == 0 ? 2 << 20 : 1;
                var answer = table.Execute(
                    envelope,
                    () =>
                        runs.Add(envelope)
                            ? [CallAnswer.Ok(new byte[size])]
                            : throw new InvalidOperationException($"twice at step {step}")
                );
                Assert.True(
                    isReplay || answer.Status == AnswerStatus.Ok,
                    $"a fresh envelope is refused at step {step}"
                );
                refused += answer.Status == AnswerStatus.Expired ? 1 : 0;
            }
        }

        Assert.InRange(refused, 1000, int.MaxValue);
        Assert.Equal(SessionTable.MaxSessions, table.Count);
        Assert.InRange(
            table.Snapshot().Sum(page => (long)page.Bytes.Length),
            1,
            SessionTable.MaxAnswerBytes + (1 << 20)
        );
    }

    [Fact]
    public void Large_answers_are_dropped_before_any_session()
    {
        var table = new SessionTable();
        var envelopes = Enumerable
            .Range(0, 40)
            .Select(_ => new Envelope("caller", Guid.NewGuid(), 1, 0, [default]))
            .ToList();
        var statuses = envelopes
            .Concat(envelopes)
            .Select(e => table.Execute(e, () => [CallAnswer.Ok(new byte[1 << 20])]).Status)
            .ToList();
        Assert.Equal((40, 40), (table.Count, table.Executed));
        Assert.Equal([AnswerStatus.Expired, AnswerStatus.Ok], [statuses[40], statuses[79]]);
    }

    private Call Count(Guid session, long sequence) =>
        Enveloped(new("caller", session, sequence, epoch.State.Sessions.Executed, [Command("count")]));

    private string Submit(Call call, string lane = "lane0") => Text(epoch.Order(call, lane));
}
