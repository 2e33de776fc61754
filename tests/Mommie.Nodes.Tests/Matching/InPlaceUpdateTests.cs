using Mommie.Runtime;
using Mommie.Runtime.Nodes;
using Mommie.Runtime.Nodes.Matching;
using Mommie.Testing;
using Xunit;

namespace Mommie.Nodes.Tests.Matching;

/// <summary>A variable that is updated in place behaves like an immutable value: under aliasing, undo and snapshots.</summary>
public sealed class InPlaceUpdateTests
{
    private const int Steps = 1_500;

    private static readonly Generated Program = Generated.Of(
        """
        PROGRAM InPlace
        ROLE Server S;
        NODE Server IN S {
          VAR MAP<Int, Int> m <- MAP{};
          VAR MAP<Int, Int> copy <- MAP{};
          VAR SET<Int> s <- {};
          INPUT put(Int k, Int v, Int divisor);
          INPUT save();
          INPUT trim(Int k);
          INPUT find(Int v);
          OUTPUT found(Bool here, Bool before);
          TRANSITION Put ON put(k, v, divisor) @@{
            m[k] <- v + 1;
            s <- s UNION { v };
            s <- s MINUS { k };
            m[k] <- m[k] - 1 / divisor;
          @@}
          TRANSITION Save ON save() @@{ copy <- m; @@}
          TRANSITION Trim ON trim(k) @@{
            m <- MAP{ x: m[x] | x IN DOMAIN(m), x > k };
            s <- { x | x IN s, x > k };
          @@}
          TRANSITION Find ON find(v) @@{
            EMIT found(EXISTS k IN DOMAIN(m) : k > 3 && m[k] == v, EXISTS k IN DOMAIN(copy) : v == copy[k]);
          @@}
        }
        """,
        "S=s1"
    );

    private readonly NodeCore core = new SingleNode(Program, "s1").Core;

    [Theory]
    [InlineData(6)]
    [LongData(300)]
    public void A_map_agrees_with_a_list_of_entries_and_no_escaped_value_changes(int seeds) =>
        Seeded.Each(seeds, CompareMaps, first: 0);

    [Theory]
    [InlineData(6)]
    [LongData(300)]
    public void A_set_agrees_with_a_list_of_members_and_no_escaped_value_changes(int seeds) =>
        Seeded.Each(seeds, CompareSets, first: 0);

    [Fact]
    public void A_generated_node_agrees_with_dictionaries_across_undone_firings_and_restarts()
    {
        var (random, node) = (new Random(0), new SingleNode(Program, "s1"));
        var (m, copy, s) = (new Dictionary<long, long>(), new Dictionary<long, long>(), new HashSet<long>());
        for (var step = 0; step < Steps; step++)
        {
            var (k, v) = (random.Next(80), random.Next(80));
            switch (random.Next(100))
            {
                case < 2:
                    node.Call("save()");
                    copy = new(m);
                    break;
                case 2:
                    node.Call($"trim({k / 4})");
                    m = m.Where(entry => entry.Key > k / 4).ToDictionary();
                    s.RemoveWhere(x => x <= k / 4);
                    break;
                case 3:
                    node = node.Restarted();
                    break;
                case < 20:
                    Assert.True(node.Call($"put({k}, {v}, 0)").Core.Drop("put"));
                    break;
                case < 50:
                    var (here, before) = (m.Any(entry => entry.Key > 3 && entry.Value == v), copy.ContainsValue(v));
                    Assert.Equal($"found({Show.Text(here)}, {Show.Text(before)})", node.Call($"find({v})").Outputs[^1]);
                    break;
                default:
                    node.Call($"put({k}, {v}, 1)");
                    m[k] = v;
                    s.Add(v);
                    s.Remove(k);
                    break;
            }
        }

        Assert.Equal(Show.Text(m.ToValueMap()), Show.Text(node.Core.Value("m")));
        Assert.Equal(Show.Text(copy.ToValueMap()), Show.Text(node.Core.Value("copy")));
        Assert.Equal(Show.Text(s.ToValueSet()), Show.Text(node.Core.Value("s")));
    }

    [Fact]
    public void Overwriting_an_entry_allocates_nothing()
    {
        var variable = new MapVariable<long, long>(core, new(core));
        Fill();
        Fill();
        var before = GC.GetAllocatedBytesForCurrentThread();
        Fill();
        Assert.Equal(before, GC.GetAllocatedBytesForCurrentThread());
        Assert.False(variable.MayHold(-1));

        void Fill()
        {
            for (var key = 0; key < 1_000; key++, core.Attempt++)
                variable.Set(key, core.Attempt);
        }
    }

    private void CompareSets(int seed)
    {
        var (random, members) = (new Random(seed), 16 << (2 * (seed % 3)));
        var variable = new SetVariable<long>(core, new(core));
        List<long> model = [];
        var saved = model;
        List<(ValueSet<long> Value, List<long> Model)> escaped = [];
        for (var step = 0; step < Steps; step++)
        {
            long member = random.Next(members);
            switch (random.Next(60))
            {
                case < 8:
                    (core.Attempt, saved) = (core.Attempt + 1, model);
                    break;
                case < 11:
                    variable.Undo();
                    (core.Attempt, model) = (core.Attempt + 1, saved);
                    break;
                case < 13:
                    escaped.Add((variable.Value, model));
                    Assert.Equal(model.ToValueSet().GetHashCode(), escaped[^1].Value.GetHashCode());
                    break;
                case 13 when escaped.Count > 0:
                    (variable.Value, model) = escaped[^random.Next(1, Math.Min(4, escaped.Count + 1))];
                    break;
                case 14 when escaped.Count > 0:
                    escaped.Add((escaped[^1].Value.Add(member), [.. escaped[^1].Model.Union([member])]));
                    break;
                case 15 when step % 3 == 0:
                    variable.Retain(x => x % 7 != member % 7);
                    model = model.FindAll(x => x % 7 != member % 7);
                    break;
                case < 32:
                    member = model.Count > 0 && step % 3 == 0 ? model[^1] : member;
                    variable.Remove(member);
                    model = model.FindAll(x => x != member);
                    break;
                default:
                    variable.Add(member);
                    model = [.. model.Union([member])];
                    break;
            }

            Assert.True(model.SequenceEqual(variable.Borrowed), $"step {step}");
            Assert.Equal(model.Count, variable.Borrowed.Count);
            Assert.Equal(model.Contains(member), variable.Borrowed.Contains(member));
        }

        Assert.All(escaped, old => Assert.True(old.Model.SequenceEqual(old.Value)));
    }

    private void CompareMaps(int seed)
    {
        var (random, keys) = (new Random(seed), 12 << (2 * (seed % 3)));
        var variable = new MapVariable<long, long>(core, new(core));
        var changes = new EntryChanges<long>(variable);
        List<KeyValuePair<long, long>> model = [];
        var (saved, seen) = (model, model);
        List<(ValueMap<long, long> Value, List<KeyValuePair<long, long>> Model)> escaped = [];
        for (var step = 0; step < Steps; step++)
        {
            long key = random.Next(keys);
            switch (random.Next(60))
            {
                case < 8:
                    (core.Attempt, saved) = (core.Attempt + 1, model);
                    break;
                case < 11:
                    variable.Undo();
                    (core.Attempt, model) = (core.Attempt + 1, saved);
                    break;
                case < 13:
                    escaped.Add((variable.Value, model));
                    Assert.Equal(model.ToValueMap().GetHashCode(), escaped[^1].Value.GetHashCode());
                    break;
                case 13 when escaped.Count > 0:
                    (variable.Value, model) = escaped[^random.Next(1, Math.Min(4, escaped.Count + 1))];
                    break;
                case 14 when escaped.Count > 0:
                    escaped.Add((escaped[^1].Value.Set(key, -1), With(escaped[^1].Model, key, -1)));
                    break;
                case 15 when step % 3 == 0:
                    variable.Retain(k => k % 7 != key % 7);
                    model = model.FindAll(entry => entry.Key % 7 != key % 7);
                    break;
                case 16:
                    var changed = seen.Except(model).Concat(model.Except(seen)).Select(entry => entry.Key);
                    Assert.True(!changes.AreKnown || !changed.Except(changes.Keys.ToArray()).Any());
                    changes.Clear();
                    seen = model;
                    break;
                default:
                    variable.Set(key, step % 100);
                    model = With(model, key, step % 100);
                    break;
            }

            Assert.True(model.SequenceEqual(variable.Borrowed), $"step {step}");
            Assert.Equal(model.Count, variable.Borrowed.Count);
            Assert.Equal(model.Exists(entry => entry.Key == key), variable.Borrowed.AnyEntry((k, _) => k == key));
            Assert.True(model.Count == 0 || variable.MayHold(model[random.Next(model.Count)].Value));
        }

        Assert.All(escaped, old => Assert.True(old.Model.SequenceEqual(old.Value)));
    }

    private static List<KeyValuePair<long, long>> With(List<KeyValuePair<long, long>> entries, long key, long value) =>
        entries.Exists(entry => entry.Key == key)
            ? entries.ConvertAll(entry => entry.Key == key ? new(key, value) : entry)
            : [.. entries, new(key, value)];
}
