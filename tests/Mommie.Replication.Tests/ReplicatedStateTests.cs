using System.Buffers.Binary;
using System.Text;
using System.Threading.Channels;
using Mommie.Replication.Clients;
using Mommie.Replication.Codecs;
using Mommie.Replication.Directories;
using Mommie.Replication.Epochs;
using Mommie.Replication.Execution;
using Mommie.Replication.Messages;
using Mommie.Replication.Sessions;
using Mommie.Runtime.Wire;
using Xunit;
using static Mommie.Replication.Tests.DirectReplica;
using CallAnswer = Mommie.Replication.Messages.Answer;

namespace Mommie.Replication.Tests;

/// <summary>The library without a protocol: a test orders the batches.</summary>
public sealed class ReplicatedStateTests
{
    private static readonly TimeSpan Forever = Timeout.InfiniteTimeSpan;

    private readonly TestLog log = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public void A_bad_command_gets_the_same_error_at_every_replica_and_fails_alone()
    {
        Call[] calls =
        [
            Command("nonsense"),
            Command("bug"),
            new(CallKind.Command, "{"u8.ToArray()),
            Command("huge"),
            Command("count"),
        ];
        var answers = Execute(NewReplica(), "c1", calls);
        Assert.Equal(Texts(answers), Texts(Execute(NewReplica(), "c1", calls)));
        Assert.Equal(
            [AnswerStatus.Rejected, AnswerStatus.Failed, AnswerStatus.Rejected, AnswerStatus.Failed, AnswerStatus.Ok],
            answers.Select(answer => answer.Status)
        );
        Assert.Equal("no verb nonsense", Texts(answers)[0]);
        Assert.Contains("the state machine threw InvalidOperationException", $"{log}");
    }

    [Theory]
    [InlineData("pad", "OutOfMemoryException")]
    [InlineData("forbid", "UnauthorizedAccessException")]
    public void An_exception_that_every_replica_gets_fails_the_command(string verb, string exception) =>
        Assert.Contains(exception, Texts(Execute(NewReplica(), "c1", Command(verb)))[0]);

    [Fact]
    public void A_fault_of_the_machine_is_not_answered() =>
        Assert.Throws<InvalidOperationException>(() => Execute(NewReplica(), "c1", Command("disk")));

    [Theory]
    [InlineData(300)]
    [LongData(100_000)]
    public void No_batch_of_a_Byzantine_client_stops_or_changes_a_replica(int batches)
    {
        var (random, replica) = (new Random(1), NewReplica());
        Call[] calls = [Call.Of(CallKind.Upgrade, 2), Call.Of(CallKind.BeginBackup, 1), Command("get")];
        var valid = new CallBatch(1, default, [.. calls]).Encode().Pages[0].Bytes;
        for (var i = 0; i < batches; i++)
        {
            var bytes = valid[..(random.Next(3) == 0 ? random.Next(1, valid.Length) : valid.Length)].ToArray();
            bytes[random.Next(bytes.Length)] = (byte)random.Next(256);
            replica.Execute("c1", new([new(bytes)]));
        }

        Assert.Equal(["\"1\""], Texts(Execute(replica, "c1", Command("version"))));
    }

    [Fact]
    public void An_upgrade_is_the_operators_goes_one_step_and_survives_a_restore()
    {
        var replica = NewReplica(new NewerTestMachine());
        var upgrade = Call.Of(CallKind.Upgrade, 2);
        Assert.Equal(AnswerStatus.Rejected, Execute(replica, "c1", upgrade)[0].Status);
        Assert.Equal(AnswerStatus.Rejected, Execute(replica, Operator, Call.Of(CallKind.Upgrade, 20))[0].Status);
        Assert.Equal(
            ["\"1\"", "", "", "\"2\""],
            Texts(Execute(replica, Operator, Command("version"), upgrade, upgrade, Command("version")))
        );

        var other = NewReplica(new NewerTestMachine());
        other.Restore(replica.Snapshot());
        Assert.Equal(["\"2\""], Texts(Execute(other, "c1", Command("version"))));
        Assert.Throws<NotSupportedException>(() => NewReplica().Restore(replica.Snapshot()));
        Assert.Throws<NotSupportedException>(() => Execute(NewReplica(), Operator, upgrade));
    }

    [Fact]
    public void An_envelope_is_sized_exactly_and_a_false_length_only_makes_it_malformed()
    {
        var calls = Enumerable.Range(0, 11).Select(size => new Call(CallKind.Command, new byte[size])).ToList();
        var envelope = new Envelope("cällér", Guid.NewGuid(), 1, 2, calls);
        var bytes = envelope.Encode();
        var decoded = Envelope.Decode(bytes)!;
        Assert.Equal(bytes, decoded.Encode());
        Assert.Equal((calls.Count, calls.Count), (decoded.Calls.Count, decoded.Calls.Capacity));

        // The first call's length follows its kind, where an empty envelope has its signature.
        var at = (envelope with { Calls = [] }).Encode().Length - SigningKey.SignatureBytes + 1;
        foreach (var length in new[] { -1, int.MinValue, int.MaxValue, bytes.Length })
        {
            BinaryPrimitives.WriteInt32LittleEndian(bytes.AsSpan(at), length);
            Assert.Null(Envelope.Decode(bytes));
        }
    }

    [Fact]
    public async Task Waiting_calls_share_batches_and_those_behind_a_large_answer_run_exactly_once()
    {
        var replica = NewReplica();
        Execute(replica, "c1", Command("put", "large", new('x', 1 << 20)));
        var (open, batches) = (new TaskCompletionSource(), new List<long>());
        var batcher = CallBatcher.Over([Lane], 64 << 10);
        var calls = Enumerable.Range(0, 100).Select(i => i % 25 == 10 ? Command("get", "large") : Command("count"));
        var answers = calls.Select(call => batcher.SubmitAsync(call, Forever, Cancel)).ToList();
        var withdrawn = batcher.SubmitAsync(Command("count"), TimeSpan.Zero, Cancel);
        Assert.Contains(
            "outcome is unknown",
            (await Assert.ThrowsAsync<OutcomeUnknownException>(() => withdrawn)).Message
        );
        open.SetResult();

        var texts = Texts(await Task.WhenAll(answers));
        Assert.Equal(Enumerable.Range(1, 96).Select(i => $"\"{i}\""), texts.Where(text => text.Length < 10));
        Assert.Equal(["\"96\""], Texts(Execute(replica, "c1", Command("get"))));
        Assert.Equal(6, batches.Count);
        Assert.All(batches, bytes => Assert.InRange(bytes, 1, 2 << 20));

        async Task<PagedValue> Lane(PagedValue op)
        {
            await open.Task;
            var result = replica.Execute("c1", op);
            batches.Add(result.Length);
            return result;
        }
    }

    [Fact]
    public async Task Under_load_a_free_lane_waits_for_a_batch_as_large_as_those_in_flight()
    {
        var replica = NewReplica();
        var sent = Channel.CreateUnbounded<(int Calls, Action Answer)>();
        var batcher = CallBatcher.Over([Lane, Lane], 64 << 10);
        var calls = Submit(22);
        var (first, second) = (await NextAsync(), await NextAsync());
        Assert.Equal((1, 1), (first.Calls, second.Calls));
        first.Answer();
        var large = await NextAsync();
        Assert.Equal(20, large.Calls);

        second.Answer();
        await calls[1];
        calls.AddRange(Submit(19));
        Assert.Equal(0, sent.Reader.Count);
        calls.AddRange(Submit(4));
        var matching = await NextAsync();
        Assert.Equal(20, matching.Calls);

        // The last three never make a batch as large, and leave when nothing is in flight.
        large.Answer();
        matching.Answer();
        (await NextAsync()).Answer();
        Assert.Equal(45, Texts(await Task.WhenAll(calls)).Distinct().Count());

        List<Task<CallAnswer>> Submit(int count) =>
            [.. Enumerable.Range(0, count).Select(_ => batcher.SubmitAsync(Command("count"), Forever, Cancel))];

        ValueTask<(int Calls, Action Answer)> NextAsync() => sent.Reader.ReadAsync(Cancel);

        Task<PagedValue> Lane(PagedValue op)
        {
            var result = new TaskCompletionSource<PagedValue>();
            sent.Writer.TryWrite(
                (CallBatch.Decode(op.Pages)!.Calls.Count, () => result.SetResult(replica.Execute("c1", op)))
            );
            return result.Task;
        }
    }

    [Theory]
    [InlineData(19, 9)]
    [InlineData(20, 19)]
    public async Task Idle_lanes_share_a_queue_only_if_it_has_reached_the_split_load(int splitLoad, int expected)
    {
        var sent = Channel.CreateUnbounded<(int Calls, Action Answer)>();
        var batcher = new CallBatcher([Lane, Lane], 64 << 10) { SplitLoad = () => splitLoad };
        var calls = Submit(22);
        var (first, second) = (await NextAsync(), await NextAsync());
        first.Answer();
        var large = await NextAsync();
        second.Answer();
        await calls[1];

        // They are fewer than those in flight, so they wait until both lanes are idle.
        Submit(19);
        large.Answer();
        Assert.Equal(expected, (await NextAsync()).Calls);

        List<Task<CallAnswer>> Submit(int count) =>
            [.. Enumerable.Range(0, count).Select(_ => batcher.SubmitAsync(Command("count"), Forever, Cancel))];

        ValueTask<(int Calls, Action Answer)> NextAsync() => sent.Reader.ReadAsync(Cancel);

        Task<AnswerBatch> Lane(CallBatch batch, Func<bool> isAbandoned)
        {
            var result = new TaskCompletionSource<AnswerBatch>();
            var answers = new AnswerBatch(default, batch.Calls.ConvertAll(_ => CallAnswer.Ok()));
            sent.Writer.TryWrite((batch.Calls.Count, () => result.SetResult(answers)));
            return result.Task;
        }
    }

    [Fact]
    public async Task Callers_that_time_out_or_call_again_never_strand_a_queued_call()
    {
        var replica = NewReplica();
        var batcher = CallBatcher.Over([Lane, Lane, Lane], 2 << 10);
        var answered = await Task.WhenAll(Enumerable.Range(0, 40).Select(CallAsync));
        var counts = answered.SelectMany(Texts).ToList();
        Assert.Equal(counts.Count, counts.Distinct().Count());

        async Task<List<CallAnswer>> CallAsync(int seed)
        {
            var (random, answers) = (new Random(seed), new List<CallAnswer>());
            while (answers.Count < 10 + seed)
            {
                var isPatient = random.Next(4) > 0;
                try
                {
                    var timeout = isPatient ? TimeSpan.FromSeconds(30) : TimeSpan.Zero;
                    answers.Add(await batcher.SubmitAsync(Command("count"), timeout, Cancel));
                }
                catch (OutcomeUnknownException) when (!isPatient) { }
            }

            return answers;
        }

        Task<PagedValue> Lane(PagedValue op) =>
            Task.Run(() =>
            {
                lock (replica)
                {
                    return replica.Execute("c1", op);
                }
            });
    }

    [Fact]
    public async Task A_failed_lane_loses_only_its_own_batch()
    {
        var replica = NewReplica();
        var batcher = CallBatcher.Over(
            [_ => throw new IOException("disk"), op => Task.FromResult(replica.Execute("c1", op))],
            1024
        );
        await Assert.ThrowsAsync<OutcomeUnknownException>(() => batcher.SubmitAsync(Command("count"), Forever, Cancel));
        Assert.Equal(["\"1\""], Texts([await batcher.SubmitAsync(Command("count"), Forever, Cancel)]));
    }

    [Fact]
    public async Task A_backup_holds_one_position_while_writes_and_state_transfers_go_on()
    {
        var (machine, random) = (new TestMachine(), new Random(2));
        var replica = NewReplica(machine);
        for (var i = 0; i < 40; i++)
        {
            Execute(replica, "c1", Command("put", $"{i}", new('x', random.Next(i % 4 == 0 ? 600_000 : 300))));
        }

        var expected = new PagedValue(machine.Snapshot());
        var header = BackupHeader.Decode(Execute(replica, Operator, Call.Of(CallKind.BeginBackup, 0))[0].Payload);
        using var scratch = new Scratch();
        var hash = await BackupFile.WriteAsync(scratch["backup"], header, Parts().ToAsyncEnumerable());
        var backup = BackupFile.Read(scratch["backup"]);
        Assert.Equal((hash, expected), (backup.Hash, new PagedValue(backup.Pages)));

        var bytes = await File.ReadAllBytesAsync(scratch["backup"], Cancel);
        foreach (var at in new[] { 0, 14, 27, 38, bytes.Length / 2, bytes.Length - 1 })
        {
            byte[][] damaged = [bytes[..at], [.. bytes[..at], (byte)~bytes[at], .. bytes[(at + 1)..]]];
            foreach (var content in damaged)
            {
                await File.WriteAllBytesAsync(scratch["damaged"], content, Cancel);
                Assert.Throws<InvalidDataException>(() => BackupFile.Read(scratch["damaged"]));
            }
        }

        IEnumerable<ReadOnlyMemory<byte>> Parts()
        {
            for (var offset = 0L; offset < header.Length; )
            {
                Execute(replica, "c1", Command("put", $"{random.Next(40)}", "later"));
                var snapshot = replica.Snapshot();
                (replica = NewReplica()).Restore(snapshot);
                var part = Execute(replica, Operator, Call.Of(CallKind.ReadBackup, header.Position, offset))[0]
                    .PayloadOrThrow();
                offset += part.Length;
                yield return part;
            }
        }
    }

    [Fact]
    public void The_simple_form_is_history_independent()
    {
        var (one, other) = (new Tags(), new Tags());
        Array.ForEach(["a", "b", "c"], tag => one.Apply(tag));
        Array.ForEach(["c", "a", "b"], tag => other.Apply(tag));
        Assert.Equal(new PagedValue(one.Snapshot()), new PagedValue(other.Snapshot()));

        var restored = new Tags();
        restored.Restore(one.Snapshot());
        Assert.Equal(4, restored.Apply("d"));
    }

    private static Call Command(string verb, string key = "", string value = "") =>
        new(CallKind.Command, Codec.Json<TestCommand>().Encode(new(verb, key, value)));

    private static string[] Texts(IEnumerable<CallAnswer> answers) =>
        [.. answers.Select(a => Encoding.UTF8.GetString(a.Payload.Span))];

    private ReplicatedState NewReplica(TestMachine? machine = null) =>
        Of(() => machine ?? new(), log, ServiceFormat.Legacy);

    private sealed class Tags()
        : StateMachine<(Dictionary<string, int> Lengths, HashSet<string> All), string, int>(([], []))
    {
        public override int Apply(string command)
        {
            State.Lengths[command] = command.Length;
            State.All.Add(command);
            return Math.Min(State.Lengths.Count, State.All.Count);
        }
    }
}
