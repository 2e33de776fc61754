using Mommie.Runtime.Nodes.Matching;
using Xunit;

namespace Mommie.Runtime.Tests;

/// <summary>The matcher's own containers agree with those of the framework.</summary>
public sealed class MatcherTableTests
{
    // Old logs depend on the order of a Dictionary.
    [Theory]
    [InlineData(3)]
    [InlineData(1_000)]
    public void A_hash_table_finds_and_orders_like_a_dictionary(int hashes)
    {
        var (random, table, model) = (new Random(hashes), new HashTable<int>(), new Dictionary<int, int>());
        for (var step = 0; step < 5_000; step++)
        {
            var key = random.Next(step / 1_000 % 2 == 0 ? 300 : 20);
            Assert.Equal(model.GetValueOrDefault(key, HashTable.None), PositionOf(table, key));
            if (model.Remove(key, out var position))
                table.RemoveAt(position);
            else
                model.Add(key, table.Add(key % hashes, key));
        }

        Assert.Equal(
            model.Keys,
            Enumerable.Range(0, table.Length).Where(at => table.IsInUse(at)).Select(at => table[at])
        );
        var trimmed = table.Trimmed();
        Assert.Equal(model.Count, trimmed.Length);
        Assert.All(model.Keys, key => Assert.NotEqual(HashTable.None, PositionOf(trimmed, key)));

        int PositionOf(HashTable<int> within, int key)
        {
            foreach (var at in within.Find(key % hashes))
            {
                if (within[at] == key)
                    return at;
            }

            return HashTable.None;
        }
    }

    [Fact]
    public void An_arrival_order_finds_each_element_whatever_was_removed()
    {
        var (random, order, model) = (new Random(0), new ArrivalOrder(), new List<object>());
        for (long arrival = 0; arrival < 5_000; arrival++)
        {
            if (model.Count == 0 || random.Next(10) < (arrival / 500 % 2 == 0 ? 8 : 2))
            {
                model.Add(arrival);
                order.Add(model[^1], arrival);
                continue;
            }

            var index = random.Next(2) == 0 ? 0 : random.Next(model.Count);
            order.Remove((long)model[index]);
            model.RemoveAt(index);
            Assert.True(model.SequenceEqual(order.As<object>()));
        }
    }

    [Fact]
    public void A_fifo_agrees_with_a_queue_while_it_wraps_and_grows()
    {
        var (random, fifo, model) = (new Random(0), new Fifo<string?>(), new Queue<string?>());
        for (var step = 0; step < 2_000; step++)
        {
            if (model.Count > 0 && random.Next(10) < (step / 200 % 2 == 0 ? 3 : 7))
            {
                Assert.Equal(model.Dequeue(), fifo.Dequeue());
                continue;
            }

            var element = step % 5 == 0 ? null : $"{step}";
            model.Enqueue(element);
            fifo.Enqueue(element);
            Assert.Equal(model, fifo.Copy());
        }
    }

    [Fact]
    public void A_principal_map_keeps_interned_and_other_names_apart()
    {
        var map = new PrincipalMap<int>();
        for (var i = 0; i < 200; i++)
        {
            Assert.False(map.TryGetValue(Named(i), out _));
            map.GetOrAdd(Named(i)) = i;
        }

        Assert.All(Enumerable.Range(0, 200), i => Assert.True(map.TryGetValue(Named(i), out var found) && found == i));

        static Principal Named(int i) =>
            new($"mapped{i}".PadRight(i % 3 == 0 ? PrincipalName.MaxInternedLength + 1 : 0, 'x'));
    }
}
