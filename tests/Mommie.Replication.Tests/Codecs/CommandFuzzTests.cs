using System.Collections.Immutable;
using System.Collections.ObjectModel;
using System.Numerics;
using System.Text;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Microsoft.Extensions.Primitives;
using Mommie.Replication;
using Mommie.Replication.Codecs;
using Mommie.Replication.Messages;
using Xunit;

namespace KeyValueStore.Tests;

/// <summary>Mutated commands, in each format that a service of format 4 accepts, are answered and break no promise about input.</summary>
public sealed class CommandFuzzTests
{
    private const int CommandsPerSeed = 10_000;
    private const int BatchSize = 50;
    private const long MaxHeapBytes = 512 << 20;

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
        """{"$type":"List<KeyValueStore.Tests.CommandFuzzTests+Wipe>","$value":[{}]}""",
        """{"$type":"KeyValueStore.Tests.CommandFuzzTests+Wipe[]","$value":[{}]}""",
        """{"$type":"KeyValueStore.Tests.CommandFuzzTests+Wipe"}""",
        """{"$type":"KeyValueStore.Tests.CommandFuzzTests+Tagged<KeyValueStore.Tests.CommandFuzzTests+Wipe>","Tag":{}}""",
        """{"$comparer":{"$type":"KeyValueStore.Tests.CommandFuzzTests+Backwards"},"$items":[]}""",
        """{"$comparer":"Reference","$items":[]}""",
        """{"$static":"High"}""",
        """{"$held":"x","$initial":"","$value":{}}""",
        """{"$fields":{}}""",
        """{"$inner":null}""",
        """{"$utf16":"AA=="}""",
        """{"a":1,"a":2}""",
    ];

    [Fact]
    public void No_mutated_command_stops_a_replica_or_gets_past_the_checks()
    {
        var (first, count) = TestTier.Seeds ?? (1, TestTier.Size(1, 100));
        var executed = Enumerable.Range(first, count).Sum(Run);
        TestContext.Current.TestOutputHelper?.WriteLine(
            $"{executed:N0} of {count * CommandsPerSeed:N0} commands were executed"
        );
        Assert.InRange(executed, count * CommandsPerSeed / 20, count * CommandsPerSeed * 9 / 10);
    }

    private static int Run(int seed)
    {
        var (random, log, executed) = (new Random(seed), new TestLog(), 0);
        Keeper? machine = null;
        var replica = DirectReplica.Of(() => machine = new(), log);
        var corpus = Corpus();
        for (var sent = 0; sent < CommandsPerSeed; sent += BatchSize)
        {
            Call[] batch =
            [
                .. random
                    .GetItems(corpus, BatchSize)
                    .Select(call => call with { Payload = Mutate(random, call.Payload.ToArray()) }),
            ];
            var allocated = GC.GetAllocatedBytesForCurrentThread();
            executed += DirectReplica.Execute(replica, "c1", batch).Count(answer => answer.Status == AnswerStatus.Ok);
            Assert.True(machine!.Breach is null, $"seed {seed}: {machine.Breach}");
            var restored = DirectReplica.Of(() => new Keeper(), log);
            restored.Restore(replica.Snapshot());
            Assert.Equal(replica.Machine.Snapshot().Count, restored.Machine.Snapshot().Count);

            // The heap is shared with other tests. This includes a copy of the state, and so bounds all that the replica holds.
            Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - allocated, 0, MaxHeapBytes);
        }

        return executed;
    }

    private static Call[] Corpus()
    {
        var shared = new Term { Left = new() };
        Order[] orders =
        [
            new()
            {
                Steps = [new Note("a")],
                Terms = [shared, new() { Left = shared }],
                Level = Level.High,
            },
            new()
            {
                Tags = "a",
                Point = new(1, 2),
                Names = new(StringComparer.OrdinalIgnoreCase) { "a", "b" },
            },
            new()
            {
                Counts = ImmutableSortedDictionary<int, decimal>.Empty.Add(1, 2),
                Grid = new int[1, 2],
                Anything = new List<object> { 1, "a" },
            },
            new()
            {
                Json = JsonNode.Parse("""{"a":[1,"b"]}"""),
                Link = new("https://example.org/"),
                Big = 7,
                Amount = new(5),
            },
            new()
            {
                Lines = ["a"],
                View = new List<int> { 1 }.AsReadOnly(),
                Mail = new("a@b"),
                Event = new Started(),
            },
        ];
        return
        [
            .. from order in orders
            from format in new[] { new CodecContext(ServiceFormat.Exact), CodecContext.Latest }
            select Encode(order, format),
        ];
    }

    private static Call Encode(Order order, CodecContext format)
    {
        using var scope = format.Enter();
        return new(
            format.IsVerifying ? CallKind.VerifiedCommand : CallKind.ExactCommand,
            new JsonCodec<Order>(Usage.Command).Encode(order)
        );
    }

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

    /// <summary>Keeps the last command, and notes one that the decoder should have rejected.</summary>
    private sealed class Keeper() : StateMachine<Order?, Order, int>(null)
    {
        public string? Breach { get; private set; }

        public override int Apply(Order order)
        {
            Breach ??=
                order.Steps?.Any(step => step is Wipe) == true ? "an unlisted class"
                : order.Event is Tagged<Wipe> ? "a chosen type argument"
                : order.Terms?.Any(term => Depth(term) > 128) == true ? "a deep value"
                : order.Names?.Comparer is Backwards or ReferenceEqualityComparer ? "a chosen comparer"
                : order.Tags.Count > 1000 ? "a forged private field"
                : order.Amount?.Cents < 0 || order.Mail?.Address.Contains('@') == false
                    ? "a value that its constructor refuses"
                : null;
            State = order;
            return 0;
        }

        private static int Depth(Term? term) => term is null ? 0 : 1 + Depth(term.Left);
    }

    [JsonDerivedType(typeof(Note), "note")]
    private abstract record Step;

    private sealed record Note(string Text) : Step;

    private sealed record Wipe : Step;

    private abstract record Event;

    private sealed record Started : Event;

    private sealed record Tagged<T>(T Tag) : Event;

    private sealed class Term
    {
        public Term? Left { get; set; }
    }

    private sealed class Level
    {
        public static readonly Level High = new();
    }

    private sealed class Amount
    {
        public Amount(long value) => Cents = value >= 0 ? value : throw new ArgumentOutOfRangeException(nameof(value));

        public long Cents { get; }
    }

    private sealed class Mail(string text)
    {
        public string Address { get; } = text.Contains('@') ? text.Trim() : throw new FormatException();
    }

    private sealed class Lines : Collection<string>;

    private sealed class Backwards : IEqualityComparer<string>
    {
        public bool Equals(string? x, string? y) => x != y;

        public int GetHashCode(string obj) => 0;
    }

    private sealed record Order
    {
        public IReadOnlyList<Step>? Steps { get; init; }

        public List<Term>? Terms { get; init; }

        public Level? Level { get; init; }

        public StringValues Tags { get; init; }

        public Complex Point { get; init; }

        public HashSet<string>? Names { get; init; }

        public ImmutableSortedDictionary<int, decimal>? Counts { get; init; }

        public int[,]? Grid { get; init; }

        public object? Anything { get; init; }

        public JsonNode? Json { get; init; }

        public Uri? Link { get; init; }

        public BigInteger Big { get; init; }

        public Amount? Amount { get; init; }

        public Mail? Mail { get; init; }

        public Lines? Lines { get; init; }

        public ReadOnlyCollection<int>? View { get; init; }

        public Event? Event { get; init; }
    }
}
