using System.Text;
using System.Text.RegularExpressions;
using Mommie.Replication.Codecs;
using Mommie.Replication.Execution;
using Mommie.Replication.Messages;
using Mommie.Replication.Tests.Applications;
using Xunit;

namespace Mommie.Replication.Tests.Fuzzed;

/// <summary>Mutated commands, in each format that a service accepts, are answered and break no promise about input.</summary>
[Integration]
public sealed partial class CommandFuzzTests
{
    private const int BatchSize = 50;
    private const long MaxHeapBytes = 512 << 20;

    private static readonly int CommandsPerSeed = TestTier.Size(500, 5_000);

    private static readonly string[] Fragments =
    [
        "null",
        "{}",
        "[]",
        "-1",
        "2147483647",
        "1e999",
        "\"\"",
        "\"\\ud800\"",
        "\"-\"",
        "true",
        "[[2000000000,0],[]]",
        """{"$type":"Int64","$value":2000000000}""",
        """{"$type":"List<Mommie.Replication.Tests.Fuzzed.Wipe>","$value":[{}]}""",
        """{"$type":"Mommie.Replication.Tests.Fuzzed.Wipe[]","$value":[{}]}""",
        """{"$type":"Mommie.Replication.Tests.Fuzzed.Wipe"}""",
        """{"$type":"Mommie.Replication.Tests.Fuzzed.Tagged<Mommie.Replication.Tests.Fuzzed.Wipe>","Tag":{}}""",
        """{"$comparer":{"$type":"Mommie.Replication.Tests.Fuzzed.Backwards"},"$items":[]}""",
        """{"$comparer":"Reference","$items":[]}""",
        """{"$static":"High"}""",
        """{"$static":"Admin","Rights":[]}""",
        """{"$static":"Mommie.Replication.Tests.Fuzzed.ThisProcess.Owner"}""",
        """{"$static":"Mommie.Replication.Tests.Fuzzed.ThisProcess.Home"}""",
        """{"$like":"Mommie.Replication.Tests.Fuzzed.ThisProcess.Home","Id":1}""",
        """{"$like":"Mommie.Replication.Tests.Fuzzed.Sites.Main","Id":-1}""",
        """{"$like":"Mommie.Replication.Tests.Fuzzed.Role.Admin","Rights":[]}""",
        """{"$comparer":{"$type":"Mommie.Replication.Tests.Fuzzed.Signed","sign":0},"$items":[1,2]}""",
        """{"Id":3}""",
        "\"bob\"",
        """{"$held":"x","$initial":"","$value":{}}""",
        """{"$fields":{}}""",
        """{"$inner":null}""",
        """{"$utf16":"AA=="}""",
        """{"a":1,"a":2}""",
    ];

    [Theory]
    [Long]
    [Campaign(Campaigns.Codec)]
    [LongData(ServiceFormat.Verified)]
    [InlineData(ServiceFormat.Portable)]
    public void No_mutated_command_stops_a_replica_or_gets_past_the_checks(int format)
    {
        // Only format 5 promises that replicas with different statics agree.
        using var builds = new ApplicationBuilds();
        using var peer =
            format == ServiceFormat.Portable
                ? builds.Start(
                    "bob",
                    builds.Compile(ApplicationBuilds.SourceOf("FuzzedApplication.cs"), Library.Current),
                    Library.Current
                )
                : null;
        Seeded.Each(1, seed =>
        {
            var executed = Run(seed, format, peer);
            if (Seeds.AreFixed)
            {
                Assert.InRange(executed, CommandsPerSeed / 20, CommandsPerSeed * 9 / 10);
            }
        });
    }

    private static int Run(int seed, int format, ApplicationProcess? peer)
    {
        var (random, log, executed) = (new Random(seed), new TestLog(), 0);
        Machine? machine = null;
        var replica = DirectReplica.Of(() => machine = new(), log, ServiceFormat.Verified);
        if (peer is not null)
        {
            Upgrade(replica, peer);
        }

        var corpus = Corpus(format);

        // The process inspects each type once, at a cost that depends on this assembly and not on the input.
        DirectReplica.Execute(DirectReplica.Of(() => new Machine(), log, format), "c1", corpus);
        for (var sent = 0; sent < CommandsPerSeed; sent += BatchSize)
        {
            var batch = Array.ConvertAll(random.GetItems(corpus, BatchSize), call =>
                call with
                {
                    Payload = Mutate(random, call.Payload.ToArray()),
                }
            );
            var allocated = GC.GetAllocatedBytesForCurrentThread();
            var answers = DirectReplica.Execute(replica, "c1", batch);
            executed += answers.Count(answer => answer.Status == AnswerStatus.Ok);
            Assert.True(machine!.Breach is null, $"seed {seed}: {machine.Breach}");
            var restored = DirectReplica.Of(() => new Machine(), log, format);
            restored.Restore(replica.Snapshot());
            Assert.Equal(replica.Machine.Snapshot().Count, restored.Machine.Snapshot().Count);

            // The heap is shared with other tests. This includes a copy of the state, and so bounds all that the replica holds.
            Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - allocated, 0, MaxHeapBytes);
            if (peer is not null)
            {
                AssertAgrees(peer, batch, answers.Select(ApplicationProcess.TextOf), seed);
                Assert.All([peer.Snapshot(), restored.Snapshot()], pages =>
                    Assert.Equal(ApplicationProcess.TextOf(replica.Snapshot()), ApplicationProcess.TextOf(pages))
                );
                peer.Restore(replica.Snapshot());
            }
        }

        return executed;
    }

    // An upgraded service has a table of statics, which older callers' names reach.
    private static void Upgrade(ReplicatedState replica, ApplicationProcess peer)
    {
        peer.Select(typeof(Machine).Namespace!);
        peer.Start(ServiceFormat.Verified);
        var table = StaticTable.AgreedBy([
            replica.Machine.Inspect(ServiceFormat.Portable, 1).Statics,
            peer.Inspect().Entries,
        ]);
        replica.Machine.RaiseFormat(ServiceFormat.Portable, table);
        peer.RaiseFormat(table);
    }

    private static void AssertAgrees(ApplicationProcess peer, Call[] batch, IEnumerable<string> answers, int seed)
    {
        foreach (var (call, own, other) in batch.Zip(answers, peer.Execute(batch).Select(ApplicationProcess.TextOf)))
        {
            Assert.True(
                own == other,
                $"seed {seed}: {call.Kind} {Encoding.UTF8.GetString(call.Payload.Span)} gets\n{own}\nand\n{other}"
            );
        }
    }

    private static Call[] Corpus(int service)
    {
        int[] callers = [ServiceFormat.Exact, ServiceFormat.Verified, service];
        return
        [
            .. from order in Orders.Common().Concat(Orders.WithStatics())
            from format in callers
            select Encode(order, format),
            .. Orders.WithStatics().Select(order => Encode(order, ServiceFormat.Legacy)),
            .. Orders.Portable().Select(order => Call.Command(service, Encode(order, ServiceFormat.Portable).Payload)),
            .. Orders.Portable().Take(2).Select(order => Encode(order, ServiceFormat.Exact)),
        ];
    }

    private static Call Encode(Order order, int format)
    {
        using var scope = new CodecContext(format).Enter();
        var text = Encoding.UTF8.GetString(new JsonCodec<Order>(Usage.Command).Encode(order));

        // Most mutations would land on the many null members. References are offsets, so their documents must stay as they are.
        return Call.Command(
            format,
            Encoding.UTF8.GetBytes(
                text.Contains("$ref", StringComparison.Ordinal) ? text : NullMember().Replace(text, "")
            )
        );
    }

    [GeneratedRegex("\"[A-Z]\\w*\":null,")]
    private static partial Regex NullMember();

    // Most mutations replace a whole value, so that the result is still JSON.
    private static byte[] Mutate(Random random, byte[] bytes)
    {
        var text = Encoding.UTF8.GetString(bytes);
        for (var rounds = random.Next(1, 4); rounds > 0 && text.Length > 0; rounds--)
        {
            var starts = Enumerable.Range(1, text.Length - 1).Where(i => text[i - 1] is ':' or '[').Append(0).ToArray();
            var (at, other) = (random.GetItems(starts, 1)[0], random.GetItems(starts, 1)[0]);
            var (before, value, after) = (text[..at], text[at..EndOfValue(text, at)], text[EndOfValue(text, at)..]);
            var depth = random.Next(200);
            text = random.Next(10) switch
            {
                0 => text.Remove(random.Next(text.Length), 1),
                1 => text.Insert(random.Next(text.Length), $"{(char)random.Next(128)}"),
                2 or 3 => $"{before}{{\"$ref\":{other}}}{after}",
                4 => before + text[other..EndOfValue(text, other)] + after,
                5 =>
                    $"{before}{string.Concat(Enumerable.Repeat("{\"Left\":", depth))}{value}{new string('}', depth)}{after}",
                6 => $"{before}{value},{value}{after}",
                _ => before + random.GetItems(Fragments, 1)[0] + after,
            };
        }

        return Encoding.UTF8.GetBytes(text);
    }

    private static int EndOfValue(string text, int start)
    {
        var (end, depth) = (start, 0);
        for (; end < text.Length && (depth > 0 || text[end] is not (',' or '}' or ']')); end++)
        {
            depth +=
                text[end] is '{' or '[' ? 1
                : text[end] is '}' or ']' ? -1
                : 0;
        }

        return end;
    }
}
