using Mommie.Replication.Messages;
using Mommie.Replication.Sessions;
using Xunit;
using static Mommie.Replication.Tests.Reconfiguring.DirectEpoch;
using CallAnswer = Mommie.Replication.Messages.Answer;

namespace Mommie.Replication.Tests.Reconfiguring;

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
        Assert.Equal("Denied", Submit(epoch.Enveloped(envelope, CallerKey)));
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

    [Fact]
    public void A_report_that_was_delayed_does_not_take_the_time_back()
    {
        Tick(CallKind.Tick, 50_000, "lane0", "lane1");
        Tick(CallKind.Tick, 1000, "lane0", "lane1", "lane2");
        Assert.Equal("Late", epoch.Call(Command("count") with { Deadline = 2000 }));
    }

    [Fact]
    public void Only_a_quorum_rewinds_the_time_and_no_liar_chooses_how_far()
    {
        Tick(CallKind.Tick, 900_000, "lane0", "lane1");
        Tick(CallKind.Rewind, 0, "lane3", "lane3");
        Tick(CallKind.Rewind, 5000, "lane0");
        Assert.Equal(900_000, epoch.State.Sessions.Clock.Now);
        Tick(CallKind.Rewind, 6000, "lane1");
        Assert.Equal(5000, epoch.State.Sessions.Clock.Now);
    }

    [Fact]
    public void A_jump_of_the_time_ends_no_session()
    {
        var first = Count(Guid.NewGuid(), 1);
        Submit(first);
        Tick(CallKind.Tick, 100 * SessionTable.IdleMilliseconds, "lane1", "lane2");
        Assert.Equal(["2", "1"], [epoch.Call(Command("count")), Submit(first)]);
    }

    [Fact]
    public void A_signature_names_its_service_unless_its_key_is_older_than_format_4()
    {
        var upgraded = new DirectEpoch(maxByzantine: 1, format: 2);
        upgraded.Operate(Call.Of(CallKind.RaiseFormat, 4));
        Envelope Fresh() => new("caller", Guid.NewGuid(), 1, 0, [Command("count")]);
        Assert.Equal("Denied", Submit(upgraded.Enveloped(Fresh())));
        Assert.Equal("Denied", Submit(epoch.Enveloped(Fresh(), namesEpoch: false)));
        Assert.Equal("1", Text(upgraded.Order(upgraded.Enveloped(Fresh(), namesEpoch: false))));
        Assert.Equal("2", Text(upgraded.Order(upgraded.Enveloped(Fresh()))));
    }

    [Fact]
    public void A_credential_displaces_only_its_own_sessions_and_answers()
    {
        var table = new SessionTable();
        table.BecomeStrict([]);
        AnswerStatus Send(Envelope envelope, int size) =>
            table.Execute(envelope, () => [CallAnswer.Ok(new byte[size])]).Status;
        var sent = Enumerable
            .Range(0, SessionTable.MaxSessions + 10)
            .Select(i => new Envelope(i == 0 ? "victim" : "flood", Guid.NewGuid(), 1, i, [default]))
            .ToList();
        Assert.All(sent, envelope => Assert.Equal(AnswerStatus.Ok, Send(envelope, envelope.Since < 50 ? 1 << 20 : 1)));
        table = SessionTable.Restore(table.Snapshot());
        Assert.Equal([AnswerStatus.Ok, AnswerStatus.Expired], [Send(sent[0], 1), Send(sent[1], 1)]);
        Assert.Equal(AnswerStatus.Ok, Send(sent[0] with { Session = Guid.NewGuid() }, 1));
        Assert.Equal(sent.Count + 1, table.Executed);
    }

    [Fact]
    public void Nothing_is_executed_after_its_session_has_expired()
    {
        var session = Guid.NewGuid();
        var (executed, delayed) = (Count(session, 1), Count(session, 2));
        Submit(executed);
        for (var minute = 1; minute <= 11; minute++)
        {
            Tick(CallKind.Tick, minute * 60_000, "lane1", "lane2");
        }

        Assert.Equal("2", epoch.Call(Command("count")));
        Assert.Equal(["Expired", "Expired"], [Submit(executed), Submit(delayed)]);
        Assert.Equal("3", Submit(Count(session, 3)));
        Assert.Equal(["Expired", "Expired"], [Submit(executed), Submit(delayed)]);
    }

    [Fact]
    [Integration]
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
                var answer = table.Execute(envelope, () =>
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

    private void Tick(CallKind kind, long time, params string[] lanes) =>
        Array.ForEach(lanes, lane => epoch.Order(Call.Of(kind, time), lane));

    private Call Count(Guid session, long sequence) =>
        epoch.Enveloped(new("caller", session, sequence, epoch.State.Sessions.Executed, [Command("count")]));

    private string Submit(Call call, string lane = "lane0") => Text(epoch.Order(call, lane));
}
