using Xunit;

namespace Mommie.Runtime.Tests;

// Large values share what they have in common. None of it may show.
public sealed class ValueSharingTests
{
    [Theory]
    [InlineData(12)]
    [InlineData(200)]
    public void Every_version_of_a_set_keeps_its_members_and_their_order(int range)
    {
        var random = new Random(range);
        var versions = new List<(ValueSet<long> Set, List<long> Members)> { ([], []) };
        for (var step = 0; step < 3_000; step++)
        {
            // Mostly the newest version goes on; sometimes an older one branches.
            var (set, members) = versions[random.Next(4) == 0 ? random.Next(versions.Count) : versions.Count - 1];
            var some = Enumerable.Range(0, random.Next(1, 4)).Select(_ => (long)random.Next(range)).Distinct().ToList();
            versions.Add(
                random.Next(3) == 0
                    ? (set.Minus(some.ToValueSet()), [.. members.Except(some)])
                    : (set.Union(some.ToValueSet()), [.. members.Union(some)])
            );
        }

        foreach (var (set, members) in versions)
        {
            Assert.True(set.SequenceEqual(members), $"{set}");
            Assert.Equal(members.Count, set.Count);
            Assert.True(set.ToValueSeq().Append(-1).SequenceEqual([.. members, -1]), $"{set}");
            Assert.All(Enumerable.Range(0, range), i => Assert.Equal(members.Contains(i), set.Contains(i)));
            var anew = Enumerable.Reverse(members).ToValueSet();
            Assert.True(set == anew && anew == set && set.GetHashCode() == anew.GetHashCode());
            Assert.True(set != anew.Add(-1) && set.Add(-1) != anew && set.Add(-2) != anew.Add(-1));
        }
    }

    [Theory]
    [InlineData(12)]
    [InlineData(400)]
    public void Every_version_of_a_map_keeps_its_entries(int range)
    {
        var random = new Random(range);
        var versions = new List<(ValueMap<long, string> Map, Dictionary<long, string> Entries)>
        {
            (ValueMap<long, string>.Empty, []),
        };
        for (var step = 0; step < 2_000; step++)
        {
            var (map, entries) = versions[random.Next(4) == 0 ? random.Next(versions.Count) : versions.Count - 1];
            var (key, value) = ((long)random.Next(range), $"{step % 7}");
            var changed = new Dictionary<long, string>(entries);
            if (random.Next(3) == 0)
            {
                changed.Remove(key);
                versions.Add((map.Remove(key), changed));
            }
            else
            {
                changed[key] = value;
                versions.Add((map.Set(key, value), changed));
            }
        }

        foreach (var (map, entries) in versions)
        {
            var anew = entries.Reverse().ToValueMap();
            Assert.Equal(entries.Count, map.Count);
            Assert.Equal(entries.Count, map.Count());
            Assert.All(entries, e => Assert.Equal(e.Value, map[e.Key]));
            Assert.True(map == anew && anew == map && map.GetHashCode() == anew.GetHashCode());
            Assert.True(map != anew.Set(-1, "") && map.Set(-1, "a") != anew.Set(-1, "b"));
            Assert.Equal(entries.Keys.ToValueSet(), map.Domain);
            Assert.False(map.ContainsKey(-1));
        }
    }

    [Fact]
    public void Every_version_of_a_sequence_keeps_its_items()
    {
        var random = new Random(1);
        var versions = new List<(ValueSeq<long> Sequence, List<long> Items)> { ([], []) };
        for (var step = 0; step < 1_000; step++)
        {
            var (sequence, items) = versions[random.Next(4) == 0 ? random.Next(versions.Count) : versions.Count - 1];
            versions.Add((sequence.Append(step), [.. items, step]));
        }

        foreach (var (sequence, items) in versions)
        {
            Assert.True(sequence.SequenceEqual(items) && sequence == items.ToValueSeq());
            Assert.Equal(items.ToValueSeq().GetHashCode(), sequence.GetHashCode());
            Assert.Throws<SpecificationException>(() => sequence[items.Count]);
        }
    }

    [Fact]
    public void Concat_and_slice_agree_with_lists_and_leave_their_operands_unchanged()
    {
        var random = new Random(1);
        var versions = new List<(ValueSeq<long> Sequence, List<long> Items)> { ([], []) };
        for (var step = 0; step < 500; step++)
        {
            var (sequence, items) = versions[random.Next(4) == 0 ? random.Next(versions.Count) : versions.Count - 1];
            var (from, to) = (random.Next(-2, items.Count + 3), random.Next(-2, items.Count + 3));
            var added = Enumerable.Range(step, random.Next(12)).Select(i => (long)i).ToList();
            versions.Add((ValueSeq.Slice(sequence, from, to), [.. items.Where((_, i) => from <= i && i < to)]));
            versions.Add((ValueSeq.Concat(sequence, added.ToValueSeq()), [.. items, .. added]));
        }

        Assert.All(versions, version => Assert.Equal(version.Items, version.Sequence));
        Assert.Equal(versions[^1].Items, ValueSeq.Slice(versions[^1].Sequence, long.MinValue, long.MaxValue));
    }

    [Fact]
    public void Threads_may_grow_the_same_set_in_different_ways()
    {
        var start = Integers.Range(0, 99);
        var ends = new ValueSet<long>[4];
        Parallel.For(0, ends.Length, new ParallelOptions { MaxDegreeOfParallelism = ends.Length }, thread =>
        {
            for (var round = 0; round < 50; round++)
            {
                var set = start;
                for (var i = 0; i < 200; i++)
                {
                    set = set.Add(1_000 + (i * ends.Length) + thread);
                }

                ends[thread] = set;
            }
        });

        Assert.Equal(Integers.Range(0, 99), start);
        for (var thread = 0; thread < ends.Length; thread++)
        {
            var own = Enumerable.Range(0, 200).Select(i => 1_000L + (i * ends.Length) + thread);
            Assert.True(ends[thread].SequenceEqual(start.Concat(own)));
        }
    }

    [Fact]
    public void Threads_may_read_versions_while_later_ones_are_made()
    {
        var (set, map) = (Integers.Range(0, 9), ValueMap<long, long>.Empty);
        var published = (Set: set, Map: map);
        var latest = new StrongBox(published);
        var done = false;
        var wrong = 0;
        var readers = Enumerable
            .Range(0, 2)
            .Select(_ => new Thread(() =>
            {
                while (!Volatile.Read(ref done))
                {
                    var (seen, entries) = Volatile.Read(ref latest).Value;
                    var isWhole =
                        seen.Contains(seen.Count - 1)
                        && !seen.Contains(seen.Count)
                        && seen.Sum() == seen.Size * (seen.Size - 1) / 2
                        && entries.All(e => entries[e.Key] == e.Key)
                        && !entries.ContainsKey(entries.Count);
                    Interlocked.Add(ref wrong, isWhole ? 0 : 1);
                }
            }))
            .ToList();
        readers.ForEach(r => r.Start());
        for (var i = 10L; i < 3_000; i++)
        {
            set = set.Add(i);
            map = map.Set(map.Size, map.Size);
            Volatile.Write(ref latest, new StrongBox((set, map)));
        }

        Volatile.Write(ref done, true);
        readers.ForEach(r => r.Join());
        Assert.Equal(0, wrong);
        Assert.Equal(3_000, set.Count);
    }

    [Fact]
    public void A_member_more_costs_the_same_however_many_there_are()
    {
        var (set, map, sequence) = (ValueSet<long>.Empty, ValueMap<long, long>.Empty, ValueSeq<long>.Empty);
        const int Members = 20_000;
        var before = GC.GetAllocatedBytesForCurrentThread();
        for (var i = 0L; i < Members; i++)
        {
            set = set.Union([i]);
            map = map.Set(i, i);
            sequence = sequence.Append(i);
        }

        // A copy of 20,000 members would take 160,000 bytes each time.
        Assert.InRange((GC.GetAllocatedBytesForCurrentThread() - before) / Members, 1, 3_000);
        Assert.Equal((Members, Members, Members), (set.Count, map.Count, sequence.Count));
    }

    [Fact]
    public void A_step_that_is_made_again_does_not_copy()
    {
        var (set, map, sequence) = (
            Integers.Range(0, 9_999).Add(-1),
            Integers.Range(0, 9_999).Select(i => (i, i)).ToValueMap().Set(-1, 0),
            Integers.Range(0, 9_999).ToValueSeq().Append(-1)
        );
        var before = GC.GetAllocatedBytesForCurrentThread();
        for (var i = 0; i < 10; i++)
        {
            Assert.True(set.Add(-2).Contains(-2) && map.Set(-2, i)[-2] == i && sequence.Append(-2)[10_001] == -2);
        }

        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 1, 80_000);
        Assert.True(!set.Contains(-2) && !map.ContainsKey(-2) && sequence.Count == 10_001);
        Assert.True(set.Add(-3).Contains(-3) && !set.Add(-3).Contains(-2));
    }

    [Fact]
    public void Integers_cannot_be_chosen_to_have_the_same_hash()
    {
        // All of these have the hash 0 as long values; as members of one set they would take minutes.
        var chosen = Enumerable.Range(0, 200_000).Select(i => ((long)i << 32) | (uint)i).ToList();
        Assert.All(chosen, i => Assert.Equal(0, i.GetHashCode()));
        Assert.InRange(chosen.Select(i => Integers.Hash(i)).Distinct().Count(), 190_000, 200_000);
        Assert.Equal(200_000, chosen.ToValueSet().Count);
    }

    // Random numbers would take about 3,220 of the 8,192 slots.
    [Fact]
    public void Consecutive_integers_spread_over_a_table_under_every_key()
    {
        var random = new Random(1);
        Assert.All(Enumerable.Range(0, 300).Select(_ => (ulong)random.NextInt64() | 1).ToList(), key =>
            Assert.InRange(
                Enumerable.Range(1, 4096).DistinctBy(i => ((uint)Integers.Hash(i, key) * 2654435769u) >> 19).Count(),
                3000,
                4096
            )
        );
    }

    private sealed record StrongBox((ValueSet<long> Set, ValueMap<long, long> Map) Value);
}
