using Mommie.Replication.Codecs;
using Mommie.Replication.Epochs;
using Mommie.Replication.Execution;
using Mommie.Replication.Messages;
using Mommie.Replication.Sessions;
using Mommie.Runtime.Wire;
using Xunit;
using CallAnswer = Mommie.Replication.Messages.Answer;

namespace Mommie.Replication.Tests.Atomic;

/// <summary>
/// Commands change a state in place, and throw at random points. Three replicas must equal a reference that copies its state before
/// each command, through restarts, the raise to format 6, a rolling upgrade that rewords the errors, and a new application version.
/// </summary>
public sealed class UndoCampaignTests
{
    private const int Batches = 40;

    [Fact]
    [Campaign(Campaigns.Codec)]
    public void Every_replica_equals_a_reference_that_copies_its_state() =>
        Seeded.Each(TestTier.Size(24, 400), seed => new Trial(seed).Run());

    private sealed class Trial
    {
        private readonly Random random;
        private readonly Func<bool, IStateMachine<Step[], string>> create;
        private readonly SigningKey[] keys =
        [
            .. Enumerable.Range(0, 4).Select(_ => new SigningKey(SigningKey.NewSeed())),
        ];
        private readonly Epoch epoch;
        private readonly int firstFormat;
        private readonly int keyCount;
        private readonly double failureShare;
        private readonly Replica[] replicas;
        private MutableLedger reference = new();
        private bool isAtomic;
        private int version = 1;
        private long sequence;

        public Trial(int seed)
        {
            random = new(seed);
            var habits = (Habits)random.Next((int)Habits.All + 1) & (Habits)random.Next((int)Habits.All + 1);
            create = random.Next(6) switch
            {
                0 => isNext => new MutableMachine(isNext),
                1 => isNext => new ImmutableMachine(isNext),
                _ => isNext => new PagedMachine(habits, isNext),
            };
            (keyCount, failureShare) = (random.GetItems([3, 12, 150], 1)[0], random.GetItems([0.01, 0.1, 0.3], 1)[0]);
            isAtomic = random.Next(2) == 0;
            firstFormat = isAtomic ? ServiceFormat.Atomic : ServiceFormat.Portable;
            epoch = Epoch.Sign(
                new()
                {
                    Format = Configuration.LatestFormat,
                    Number = 0,
                    Serial = 0,
                    Predecessor = "",
                    Program = "RaftService2",
                    MaxByzantine = 0,
                    Members = [.. keys[..3].Select((key, i) => new Member($"r{i}", "", key.Public, "", [$"lane{i}"]))],
                    Operator = new("operator", keys[3].Public),
                    Callers = [new("caller", keys[3].Public)],
                    Blueprint = null,
                },
                keys[3]
            );
            replicas = [Start(isNextBuild: false), Start(isNextBuild: false), Start(isNextBuild: false)];
        }

        public void Run()
        {
            for (var batch = 0; batch < Batches; batch++)
            {
                Disturb();
                var commands = Enumerable
                    .Range(0, 1 + random.Next(random.Next(2) == 0 ? 3 : 30))
                    .Select(_ => Command())
                    .ToList();
                var answers = Order(Enveloped("caller", commands.ConvertAll(Encode)));
                Assert.Equal(commands.Select(Expected), Receipt.Decode(answers.Payload).Answers.Select(TextOf));
                Assert.All(replicas, replica =>
                    Assert.Equal(Ledgers.Show(reference), TextOf(replica.State.Query([Encode([])])[0]))
                );
            }

            Assert.Single(replicas.Select(replica => replica.State.Snapshot()).Distinct());
        }

        private static Call Encode(Step[] command) =>
            new(CallKind.PortableCommand, Codec.Json<Step[]>().Encode(command));

        private static string TextOf(CallAnswer answer) =>
            answer.Status == AnswerStatus.Ok ? Codec.Json<string>().Decode(answer.Payload.Span) : $"{answer.Status}";

        private Replica Start(bool isNextBuild)
        {
            var state = DirectReplica.Of(() => create(isNextBuild), new(), firstFormat);
            state.Begin(EpochRecord.Initial(epoch, null));
            return new(state, isNextBuild);
        }

        private void Disturb()
        {
            var index = random.Next(replicas.Length);
            var replica = replicas[index];
            switch (random.Next(8))
            {
                case 0:
                    (replica.Snapshot, replica.Log) = (replica.State.Snapshot(), []);
                    break;
                case 1 or 2:
                    // A build that words its errors differently cannot replay a log of format 5, so that is replaced by a snapshot.
                    var isNextBuild = replica.IsNextBuild || (isAtomic && random.Next(2) == 0);
                    if (isNextBuild && replica.HasOldLog)
                    {
                        (replica.Snapshot, replica.Log) = (replica.State.Snapshot(), []);
                    }

                    replicas[index] = Restart(replica, isNextBuild);
                    break;
                case 3 when !isAtomic:
                    IReadOnlyList<BuildReport> reports =
                    [
                        .. keys[..3].Select((key, i) => BuildReport.Sign($"r{i}", key, epoch, ServiceFormat.Latest, 1)),
                    ];
                    Assert.Equal(AnswerStatus.Ok, Order(new(CallKind.Switch, ServiceJson.Write(reports))).Status);
                    isAtomic = true;
                    break;
                case 4 when version == 1 && Array.TrueForAll(replicas, one => one.IsNextBuild):
                    Order(Enveloped("operator", [Call.Of(CallKind.Upgrade, version = 2)]));
                    break;
                case 5:
                    // As in a state transfer.
                    replica.State.Restore(replica.Snapshot = replicas[0].State.Snapshot());
                    replica.Log = [];
                    break;
            }
        }

        private Replica Restart(Replica old, bool isNextBuild)
        {
            var replica = Start(isNextBuild);
            (replica.Snapshot, replica.Log) = (old.Snapshot, old.Log);
            if (old.Snapshot is { } snapshot)
            {
                replica.State.Restore(snapshot);
            }

            old.Log.ForEach(entry => Assert.Equal(entry.Result, replica.State.Execute("lane0", entry.Op)));
            return replica;
        }

        private Step[] Command() =>
            [
                .. Enumerable
                    .Range(0, 1 + random.Next(5))
                    .Select(_ => new Step(NextVerb(), random.Next(keyCount), random.Next(80))),
            ];

        private Verb NextVerb() =>
            random.NextDouble() < failureShare ? random.GetItems([Verb.Reject, Verb.Crash], 1)[0]
            : random.Next(300) == 0 ? Verb.Clear
            : random.GetItems(
                [Verb.Open, Verb.Open, Verb.Open, Verb.Deposit, Verb.Annotate, Verb.Close, Verb.Count, Verb.Note],
                1
            )[0];

        private string Expected(Step[] command)
        {
            var before = reference.Copy();
            try
            {
                return Ledgers.Run(reference, command, version, isNextBuild: false);
            }
            catch (Exception e)
            {
                reference = isAtomic ? before : reference;
                return e is CommandRejectedException ? "Rejected" : "Failed";
            }
        }

        private Call Enveloped(string caller, List<Call> calls)
        {
            var bytes = new Envelope(caller, Guid.Empty, ++sequence, 0, calls).Encode();
            Envelope.Sign(bytes, Envelope.DigestOf(bytes), keys[3], epoch);
            return new(CallKind.Session, bytes);
        }

        // A result includes the digests that replicas compare.
        private CallAnswer Order(Call call)
        {
            var op = new CallBatch(-1, default, [call]).Encode();
            var results = Array.ConvertAll(replicas, replica => replica.State.Execute("lane0", op));
            Array.ForEach(replicas, replica => replica.Log.Add((op, results[0], isAtomic)));
            return AnswerBatch.Decode(Assert.Single(results.Distinct())).Answers.Single();
        }
    }

    private sealed record Replica(ReplicatedState State, bool IsNextBuild)
    {
        public PagedValue? Snapshot { get; set; }

        public List<(PagedValue Op, PagedValue Result, bool IsAtomic)> Log { get; set; } = [];

        public bool HasOldLog => Log.Exists(entry => !entry.IsAtomic);
    }
}
