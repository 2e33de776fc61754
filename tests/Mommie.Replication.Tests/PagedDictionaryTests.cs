using System.Numerics;
using Mommie.Replication.State;
using Mommie.Runtime.Wire;
using Xunit;

namespace Mommie.Replication.Tests;

public sealed class PagedDictionaryTests
{
    // On both sides of every size class and page size.
    private static readonly int[] Sizes = [0, 10, 200, 244, 245, 246, 1000, 4084, 4085, 4086, 9000, 20_000, 40_000];

    [Fact]
    public async Task A_reader_on_another_thread_sees_whole_values_and_damages_nothing()
    {
        var (paged, oracle, random) = (Empty(), new Dictionary<string, byte[]>(), new Random(1));
        using var done = new CancellationTokenSource();
        var rounds = 0;
        var reader = Task.Factory.StartNew(
            () =>
            {
                for (; !done.IsCancellationRequested; Interlocked.Increment(ref rounds))
                {
                    var values = paged.Values.Take(1).Append(paged.GetValueOrDefault($"{rounds % 50}") ?? []);
                    Assert.All(values, value => Assert.True(value.All(part => part == value[0])));
                }
            },
            TestContext.Current.CancellationToken,
            TaskCreationOptions.LongRunning,
            TaskScheduler.Default
        );
        try
        {
            for (var i = 0; (i < 100_000 || Volatile.Read(ref rounds) < 20_000) && !reader.IsCompleted; i++)
            {
                var key = $"{random.Next(50)}";
                paged[key] = oracle[key] = [.. Enumerable.Repeat((byte)i, random.Next(1, 200))];
            }
        }
        finally
        {
            await done.CancelAsync();
        }

        await reader;
        Assert.Equal(oracle.OrderBy(entry => entry.Key), paged.OrderBy(entry => entry.Key));
    }

    [Fact]
    [Campaign(Campaigns.Codec)]
    public void It_behaves_like_a_dictionary_and_its_pages_depend_only_on_its_contents() =>
        Seeded.Each(2, seed => CompareWithDictionary(seed, keys: seed % 2 == 1 ? 12 : 800));

    // A page then has more entries than its index has tags.
    [Fact]
    public void Tiny_entries_are_found_after_their_neighbours_change()
    {
        const int Keys = 600;
        var random = new Random(4);
        var (paged, oracle) = (Empty(), new Dictionary<string, byte[]>());
        for (var i = 0; i < 10 * Keys; i++)
        {
            var key = $"{random.Next(Keys)}";
            if (random.Next(4) == 0)
            {
                Assert.Equal(oracle.Remove(key), paged.Remove(key));
            }
            else
            {
                paged[key] = oracle[key] = Bytes(random, random.Next(3));
            }
        }

        Assert.Single(paged.Snapshot());
        AssertHolds(oracle, paged, Keys);
    }

    // Callers can choose such keys. Each then gets the hint of the one before it, which mostly leads to the wrong page.
    [Fact]
    public void Keys_that_share_a_hint_are_stored_as_if_there_were_none()
    {
        var (random, hints) = (new Random(5), new HashHints());
        var keys = Enumerable.Range(0, 200).Select(WithChecksumZero).ToList();
        hints.Note(keys[0], ulong.MaxValue, keys.Count);
        Assert.All(keys, key => Assert.NotNull(hints.Guess(key)));

        var paged = new PagedDictionary<byte[], byte[]>(Codec.Bytes, Codec.Bytes);
        var oracle = new Dictionary<byte[], byte[]>();
        for (var i = 0; i < 20 * keys.Count; i++)
        {
            var key = keys[random.Next(keys.Count)];
            Assert.Equal(oracle.GetValueOrDefault(key), paged.GetValueOrDefault(key));
            key = keys[random.Next(keys.Count)];
            paged[key] = oracle[key] = Bytes(random, 200 + (100 * random.Next(3)));
        }

        var fresh = new PagedDictionary<byte[], byte[]>(Codec.Bytes, Codec.Bytes);
        foreach (var (key, value) in oracle)
        {
            fresh[key] = value;
        }

        Assert.Equal(keys.Count, paged.Count);
        Assert.Equal(new PagedValue(fresh.Snapshot()), new PagedValue(paged.Snapshot()));

        static byte[] WithChecksumZero(int number) =>
            [
                .. BitConverter.GetBytes(number),
                .. BitConverter.GetBytes(BitOperations.Crc32C(sizeof(long), (uint)number)),
            ];
    }

    [Fact]
    public void A_small_write_replaces_one_small_page_and_leaves_earlier_snapshots_alone()
    {
        var random = new Random(3);
        var paged = Empty();
        for (var i = 0; i < 2000; i++)
        {
            paged[$"{i}"] = Bytes(random, i % 200 == 0 ? 1 << 20 : 50);
        }

        var before = paged.Snapshot();
        var old = paged["7"];
        paged["7"] = Bytes(random, 50);
        var changed = Assert.Single(paged.Snapshot().Except(before, ReferenceEqualityComparer.Instance).Cast<Page>());
        Assert.InRange(changed.Bytes.Length, 50, 8 << 10);

        paged.Restore(before);
        Assert.Equal(old, paged["7"]);
        Assert.Equal<object>(before, paged.Snapshot(), ReferenceEquals);
    }

    [Fact]
    public void Writes_in_place_never_reach_an_earlier_snapshot()
    {
        var random = new Random(4);
        var paged = Empty();
        var taken = new List<(Page Page, byte[] Bytes)>();
        for (var i = 1; i <= 20_000; i++)
        {
            var key = $"{random.Next(500)}";
            if (random.Next(5) == 0)
            {
                paged.Remove(key);
            }
            else
            {
                paged[key] = Bytes(random, 40 + random.Next(3));
            }

            if (i % 500 == 0)
            {
                taken.AddRange(paged.Snapshot().Select(page => (page, page.Bytes.ToArray())));
            }
        }

        Assert.All(taken, each => Assert.True(each.Page.Bytes.Span.SequenceEqual(each.Bytes)));
    }

    [Fact]
    public void An_oversized_value_is_refused_and_changes_nothing()
    {
        var paged = Empty();
        paged["a"] = [1];
        Assert.Throws<ArgumentException>(() => paged["a"] = new byte[Page.MaxLength]);
        Assert.Equal([1], paged["a"]);
        Assert.Throws<InvalidDataException>(() => paged.Restore([new(new byte[] { 9, 0, 0, 0 })]));
    }

    [Fact]
    public void Combined_snapshots_split_into_their_parts()
    {
        Page[][] parts =
        [
            [new(new byte[1]), new(new byte[2])],
            [],
            [new(new byte[3])],
        ];
        var combined = Pages.Combine(parts);
        Assert.Equal<IReadOnlyList<Page>>(parts, Pages.Split(combined), (a, b) => a.SequenceEqual(b));
        Assert.Throws<InvalidDataException>(() => Pages.Split([.. combined.SkipLast(1)]));
    }

    private static void CompareWithDictionary(int seed, int keys)
    {
        var random = new Random(seed);
        var (paged, oracle) = (Empty(), new Dictionary<string, byte[]>());
        for (var round = 0; round < TestTier.Size(6, 50); round++)
        {
            // Growth and shrinkage alternate, so that pages split and merge.
            var removals = round % 3 == 2 ? 90 : 15;
            for (var i = 0; i < keys * 2; i++)
            {
                var key = $"{random.Next(keys)}";
                if (random.Next(100) < removals)
                {
                    Assert.Equal(oracle.Remove(key), paged.Remove(key));
                }
                else
                {
                    paged[key] = oracle[key] = Bytes(random, Sizes[random.Next(Sizes.Length)]);
                }
            }

            AssertHolds(oracle, paged, keys);
            var fresh = Empty();
            foreach (var (key, value) in oracle.OrderBy(_ => random.Next()))
            {
                fresh[key] = value;
            }

            Assert.Equal(new PagedValue(fresh.Snapshot()), new PagedValue(paged.Snapshot()));
            if (round % 2 == 1)
            {
                fresh["discarded"] = [];
                fresh.Restore(paged.Snapshot());
                AssertHolds(oracle, paged = fresh, keys);
            }
        }
    }

    private static PagedDictionary<string, byte[]> Empty() => new(Codec.Utf8, Codec.Bytes);

    private static byte[] Bytes(Random random, int length)
    {
        var bytes = new byte[length];
        random.NextBytes(bytes);
        return bytes;
    }

    private static void AssertHolds(Dictionary<string, byte[]> oracle, PagedDictionary<string, byte[]> paged, int keys)
    {
        Assert.Equal(oracle.Count, paged.Count);
        Assert.Equal(oracle.Keys.Order(), paged.Select(entry => entry.Key).Order());
        Assert.Equal(paged.Snapshot().Sum(page => page.Bytes.Length), paged.ByteCount);
        foreach (var key in Enumerable.Range(0, keys).Select(i => $"{i}"))
        {
            Assert.Equal(oracle.ContainsKey(key), paged.TryGetValue(key, out var value));
            Assert.True(value.AsSpan().SequenceEqual(oracle.GetValueOrDefault(key)), key);
        }
    }
}
