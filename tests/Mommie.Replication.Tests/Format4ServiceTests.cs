using System.Collections.ObjectModel;
using System.Text;
using Microsoft.Extensions.Logging;
using Mommie.Replication.Codecs;
using Mommie.Replication.Epochs;
using Mommie.Replication.Execution;
using Mommie.Replication.Messages;
using Mommie.Replication.Sessions;
using Mommie.Replication.Tests.Reconfiguring;
using Mommie.Runtime.Wire;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>A replica of service format 4, and the move to it.</summary>
public sealed class Format4ServiceTests
{
    private readonly TestLog log = new() { Level = LogLevel.Information };
    private readonly DirectEpoch first = new();
    private long sequence;

    [Fact]
    public void Format_3_warns_of_a_static_initial_state_and_the_upgrade_stores_it()
    {
        var replica = WithSessions(() => new Bank());
        Assert.Equal("1", Send(replica, CallKind.ExactCommand, "\"a\""));
        Assert.Contains("does not preserve the contents of a static object in Ledger", $"{log}");
        Assert.Equal(
            Answer(replica, Call.Of(CallKind.RaiseFormat, 5)),
            Send(replica, CallKind.VerifiedCommand, "\"b\"")
        );
        Assert.Equal("", Answer(replica, Call.Of(CallKind.RaiseFormat, 4)));
        Ledger.Initial.Names.Clear();

        var restarted = WithSessions(() => new Bank());
        restarted.Restore(replica.Snapshot());
        Assert.Equal(4, restarted.Format);
        Assert.Equal("2", Send(restarted, CallKind.ExactCommand, "\"b\""));
        Assert.Equal("3", Send(restarted, CallKind.VerifiedCommand, "\"c\""));
    }

    [Fact]
    public void The_upgrade_reads_a_state_that_format_3_could_only_write()
    {
        var replica = WithSessions(() => new Shop());
        Send(replica, CallKind.ExactCommand, "\"a\"");
        Assert.Equal("", Answer(replica, Call.Of(CallKind.RaiseFormat, 4)));
        Assert.Equal(
            ("1", "2"),
            (Send(replica, CallKind.VerifiedCommand, "\"a\""), Send(replica, CallKind.VerifiedCommand, "\"b\""))
        );
    }

    [Fact]
    public void The_start_names_the_member_that_is_verified()
    {
        DirectReplica.Of(() => new Shop(), log);
        Assert.Contains(
            "DistinctLines holds a subclass of Collection<String>; keep the collection in a field instead",
            $"{log}"
        );
    }

    [Fact]
    public void A_snapshot_that_fails_is_the_last_good_one_and_the_commands_since()
    {
        var (steady, restarted) = (
            DirectReplica.Of(() => new Brittle(), log),
            DirectReplica.Of(() => new Brittle(), log)
        );
        var total = 0;
        foreach (var command in (int[])[1, 2, 3, 4, 5, 6, 1000, 6, 7, 8, 9, -1000, 10])
        {
            Call call = new(CallKind.PortableCommand, Codec.Json<int>().Encode(command));
            var expected = $"{total += command}";
            Assert.All([steady, restarted], replica =>
                Assert.Equal(expected, Text(DirectReplica.Execute(replica, "c1", call)[0]))
            );
            var snapshot = restarted.Snapshot();

            // The steady replica's journal begins earlier, but PBFT needs equal checkpoints.
            Assert.True(command < 8 || snapshot.Equals(steady.Snapshot()));
            restarted = DirectReplica.Of(() => new Brittle(), log);
            restarted.Restore(snapshot);
        }

        Assert.Contains("stores the last one with all commands since", $"{log}");
        Assert.Equal(steady.Snapshot(), restarted.Snapshot());
    }

    [Theory]
    [InlineData(ServiceFormat.Exact, true)]
    [InlineData(ServiceFormat.Latest, false)]
    public void An_IOException_of_the_codec_stops_only_an_older_service(int format, bool stops)
    {
        var runner = new MachineRunner(
            () => new CommandExecutor<string, int>(new Shop(), new LengthPrefixed(), null, "r1", log),
            format,
            "r1",
            log
        );
        using var scope = runner.Enter();
        Call call = new(CallKind.ExactCommand, new byte[] { 0xff, 0xff, 0xff, 0xff, 0x0f });
        Assert.Equal(
            stops,
            Record.Exception(() => Assert.Equal(AnswerStatus.Rejected, runner.Apply(call).Status)) is IOException
        );
    }

    private static string Text(Mommie.Replication.Messages.Answer answer) =>
        Encoding.UTF8.GetString(answer.Payload.Span);

    private ReplicatedState WithSessions(Func<IStateMachine<string, int>> create)
    {
        var replica = DirectReplica.Of(create, log, ServiceFormat.Exact);
        replica.Begin(EpochRecord.Initial(first.Epoch, null));
        return replica;
    }

    private string Send(ReplicatedState replica, CallKind kind, string command) =>
        Answer(replica, new(kind, Encoding.UTF8.GetBytes(command)));

    private string Answer(ReplicatedState replica, Call call)
    {
        var envelope = first.Enveloped(
            new("operator", Guid.Empty, ++sequence, replica.Sessions.Executed, [call]),
            DirectEpoch.OperatorKey,
            namesEpoch: false
        );
        var result = replica.Execute("lane0", new CallBatch(-1, default, [envelope]).Encode());
        return Text(Receipt.Decode(AnswerBatch.Decode(result).Answers.Single().Payload).Answers[0]);
    }

    private sealed class Ledger
    {
        public static readonly Ledger Initial = new();

        public List<string> Names { get; } = [];
    }

    private sealed class Bank() : StateMachine<Ledger, string, int>(Ledger.Initial)
    {
        public override int Apply(string command)
        {
            State.Names.Add(command);
            return State.Names.Count;
        }
    }

    private sealed class DistinctLines : Collection<string>
    {
        private readonly HashSet<string> seen = [];

        protected override void InsertItem(int index, string item)
        {
            if (seen.Add(item))
            {
                base.InsertItem(index, item);
            }
        }
    }

    private sealed class Shop() : StateMachine<DistinctLines, string, int>([])
    {
        public override int Apply(string command)
        {
            State.Add(command);
            return State.Count;
        }
    }

    private sealed class Brittle : IStateMachine<int, int>
    {
        private int total;

        public int Apply(int command) => total += command;

        public IReadOnlyList<Page> Snapshot() => [new(new[] { checked((byte)total) })];

        public void Restore(IReadOnlyList<Page> pages) => total = pages[0].Bytes.Span[0];
    }

    private sealed class LengthPrefixed : ICodec<string>
    {
        public byte[] Encode(string value) => [(byte)value.Length, .. Encoding.ASCII.GetBytes(value)];

        public string Decode(ReadOnlySpan<byte> bytes) =>
            bytes[0] == bytes.Length - 1 ? Encoding.ASCII.GetString(bytes[1..]) : throw new IOException("wrong length");
    }
}
