using System.Numerics;
using System.Text;
using Mommie.Replication.Codecs;
using Mommie.Replication.Epochs;
using Mommie.Replication.Execution;
using Mommie.Replication.Messages;
using Mommie.Replication.Sessions;
using Mommie.Replication.Tests.Reconfiguring;
using Mommie.Runtime.Wire;
using Xunit;
using static Mommie.Replication.Tests.DirectReplica;

namespace Mommie.Replication.Tests;

/// <summary>Service formats 1 and 2, and the moves from them.</summary>
public sealed class FormatTests
{
    private readonly TestLog log = new();

    [Fact]
    public void Format_1_loses_what_it_lost_and_warns_and_raising_it_recovers_what_was_written()
    {
        var replica = Of(() => new Bank(), log, ServiceFormat.Legacy);
        Assert.Equal(["100", "0"], Send(replica, "deposit", "read"));
        Assert.Contains("does not preserve Account.Balance", $"{log}");
        Raise(replica);
        Assert.Equal(["100", "200"], Send(replica, "read", "deposit"));

        var other = Of(() => new Bank(), log, ServiceFormat.Legacy);
        other.Restore(replica.Snapshot());
        Assert.Equal(["200"], Send(other, "read"));
    }

    [Fact]
    public void Adoption_keeps_the_values_of_format_1_and_a_client_enrols_to_call_in_sessions()
    {
        var replica = Of(() => new Undo(), log, ServiceFormat.Legacy);
        Send(replica, "a", "b");
        var dealt = new DirectEpoch().Epoch.Configuration;
        var first = Epoch.Sign(
            dealt with
            {
                Members = [.. dealt.Members.Select(member => member with { Lanes = [] })],
                Callers = [],
            },
            DirectEpoch.OperatorKey
        );
        Execute(replica, Operator, new Call(CallKind.Adopt, ServiceJson.Write(first)))[0].PayloadOrThrow();
        Assert.Equal(ServiceFormat.Sessions, replica.Format);

        Call command = new(CallKind.ExactCommand, Codec.Json<string>().Encode("c"));
        var envelope = new Envelope("c1", Guid.Empty, 1, 0, [command]).Encode();
        Envelope.Sign(envelope, Envelope.DigestOf(envelope), DirectEpoch.CallerKey, epoch: null);
        Call[] calls =
        [
            new(CallKind.Session, envelope),
            new(CallKind.Enrol, DirectEpoch.CallerKey.Public),
            new(CallKind.Session, envelope),
        ];
        var answers = AnswerBatch
            .Decode(replica.Execute("c1", new CallBatch(-1, default, [.. calls]).Encode()))
            .Answers;
        Assert.Equal(["Denied", "cba"], [DirectEpoch.Text(answers[0]), DirectEpoch.Text(answers[2])]);
    }

    [Fact]
    public void Format_1_gives_the_first_releases_answers_to_the_new_kinds_of_call() =>
        Assert.All(
            Execute(
                Of(() => new Bank(), log, ServiceFormat.Legacy),
                "c1",
                Call.Of(CallKind.AskFormat),
                Call.Of(CallKind.ExactCommand),
                Call.Of(CallKind.RaiseFormat, 2)
            ),
            answer =>
                Assert.Equal(
                    "only the operator's client, c5, may upgrade or back up the service",
                    Encoding.UTF8.GetString(answer.Payload.Span)
                )
        );

    [Fact]
    public void A_state_that_stopped_the_first_release_goes_on_whole()
    {
        var (replica, other) = (
            Of(() => new Undo(), log, ServiceFormat.Legacy),
            Of(() => new Undo(), log, ServiceFormat.Legacy)
        );
        Send(replica, "a", "b", "c");
        other.Restore(replica.Snapshot());
        Raise(other);
        Assert.Equal(["dcba"], Send(other, "d"));
    }

    [Fact]
    public void Keys_that_would_merge_keep_the_format()
    {
        var replica = Of(() => new Serials(), log, ServiceFormat.Legacy);
        Assert.Equal(["1", "2"], Send(replica, "5", "6"));
        var answer = Execute(replica, Operator, Call.Of(CallKind.RaiseFormat, 2))[0];
        Assert.Contains("two stored keys of type BigInteger", Encoding.UTF8.GetString(answer.Payload.Span));
        Assert.Equal(["2"], Send(replica, "5"));
        Assert.True(replica.Machine.IsLegacy);
    }

    [Fact]
    public void A_command_that_makes_the_state_unstorable_is_undone_alone()
    {
        var (replica, restored) = (Of(() => new Groups(), log), Of(() => new Groups(), log));
        Array.ForEach(["a", "b", "c"], name => Send(replica, name));
        restored.Restore(replica.Snapshot());
        Send(replica, "d");
        Send(restored, "d");
        var answers = Send(replica, "e", "lambda", "f");
        Assert.Equal(["5", "6"], [answers[0], answers[2]]);
        Assert.Contains("the command was undone", answers[1]);
        Assert.Equal(answers, Send(restored, "e", "lambda", "f"));
        Assert.Equal(replica.Snapshot(), restored.Snapshot());
    }

    private static void Raise(ReplicatedState replica) =>
        Execute(replica, Operator, Call.Of(CallKind.RaiseFormat, 2))[0].PayloadOrThrow();

    private static string[] Send(ReplicatedState replica, params string[] commands)
    {
        var kind = KindOfCommands(replica);
        var answers = Execute(
            replica,
            "c1",
            [.. commands.Select(command => new Call(kind, Codec.Json<string>().Encode(command)))]
        );
        return [.. answers.Select(answer => Encoding.UTF8.GetString(answer.Payload.Span).Trim('"'))];
    }

    private sealed class Account
    {
        public long Balance { get; private set; }

        public void Deposit() => Balance += 100;
    }

    // Its encoding changes with the format.
    private sealed record Owner(string Name)
    {
        public int Length => Name.Length;
    }

    private sealed class Bank : IStateMachine<string, long>
    {
        private readonly PagedDictionary<Owner, Account> accounts = new();

        public long Apply(string command)
        {
            var account = accounts.GetValueOrDefault(new("ann")) ?? new();
            if (command == "deposit")
            {
                account.Deposit();
                accounts[new("ann")] = account;
            }

            return account.Balance;
        }

        public IReadOnlyList<Page> Snapshot() => accounts.Snapshot();

        public void Restore(IReadOnlyList<Page> pages) => accounts.Restore(pages);
    }

    private sealed class Serials : IStateMachine<string, int>
    {
        private readonly PagedDictionary<BigInteger, bool> seen = new();

        public int Apply(string command)
        {
            seen[BigInteger.Parse(command, null)] = true;
            return seen.Count;
        }

        public IReadOnlyList<Page> Snapshot() => seen.Snapshot();

        public void Restore(IReadOnlyList<Page> pages) => seen.Restore(pages);
    }

    private sealed class Undo() : StateMachine<Stack<string>, string, string>([])
    {
        public override string Apply(string command)
        {
            State.Push(command);
            return string.Concat(State);
        }
    }

    private sealed class Groups() : StateMachine<Dictionary<string, SortedSet<int>>, string, int>([])
    {
        public override int Apply(string command)
        {
            State[command] = command == "lambda" ? new(Comparer<int>.Create((a, b) => b - a)) : [];
            return State.Count;
        }
    }
}
