using Mommie.Analyzers;
using Xunit;

namespace Mommie.Cli.Tests.Packaging;

/// <summary>What the compiler says of a state machine that is not deterministic.</summary>
[Integration]
public sealed class NondeterministicApplyTests
{
    private const string Source = """
        using System; using System.Collections.Generic; using System.Collections.Immutable; using System.IO; using System.Linq;
        using Mommie.Replication;
        abstract record Command { public abstract void Run(); }
        record Save : Command { public override void Run() => File.Delete("x"); } // does I/O (File.Delete)
        class Order { public Guid Id { get; } = Guid.NewGuid(); } // Guid.NewGuid
        record Cart(ImmutableArray<int> Items);
        record Sale(Cart Cart, bool IsPaid);
        record Named(int Id, ImmutableArray<int> Items) { public virtual bool Equals(Named other) => other?.Id == Id; public override int GetHashCode() => Id; }
        class Unreached { public DateTime Time() => DateTime.Now; }
        class Shop() : StateMachine<Dictionary<string, int>, Command, int>([])
        {
            readonly HashSet<int> seen = [];
            readonly ImmutableDictionary<int, int> frozen = ImmutableDictionary<int, int>.Empty;
            static DateTime Now => DateTime.UtcNow; // Shop.Apply reads the clock
            public override int Apply(Command command)
            {
                command.Run();
                string last;
                _ = (new Order(), Now, new Random(1).Next(), State["a"], State.Count, seen.Contains(1));
                _ = new Random().Next(); // unseeded
                _ = "a".GetHashCode(); // random number
                foreach (var entry in State) last = entry.Key; // enumerates 'State' in hash order
                foreach (var key in frozen.Keys) return key; // hash order
                _ = State.Keys.Where(key => key != "").First(); // enumerates 'State.Keys'
                _ = string.Join(",", seen); // hash order
                List<int> copy = [.. seen]; // hash order
                foreach (var key in State.Keys.Order(StringComparer.Ordinal)) { }
                _ = (new SortedSet<int>(seen), seen.Where(n => n > 0).ToHashSet());
                var (sale, sales, named) = (new Sale(new([]), true), new List<Sale>(), new Named(1, []));
                _ = sale == sales[0]; // compares Cart.Items by reference
                _ = sales.Remove(sale); // compares Cart.Items by reference
                _ = sales.Distinct(); // compares Cart.Items by reference
                _ = (sale != null, named == new Named(2, []), sale.IsPaid == sales[0].IsPaid);
                _ = sale.IsPaid ? $"{sale}" : throw new CommandRejectedException($"{sale.IsPaid} {sale.Cart}"); // throws a Cart as text
                _ = sale.IsPaid ? 0 : throw new CommandRejectedException("no " + sale); // throws a Sale as text
                return State.Values.Where(n => n > 0).Sum();
            }
        }
        """;

    private const string Subtle = """
        using System; using System.Collections.Generic; using System.Linq; using Mommie.Replication;
        record Visit(string User);
        record struct Cell(int X, int Y);
        class Job { public int Id { get; set; } public int Priority { get; set; } public int OwnerId { get; set; } }
        class Queue() : StateMachine<Dictionary<string, Job>, DateTimeOffset, bool>([])
        {
            readonly Dictionary<string, int> counts = [];
            readonly HashSet<string> seen = [];
            public override bool Apply(DateTimeOffset now)
            {
                _ = new Visit("ann").GetHashCode(); // the hash code of a Visit
                _ = (1, 2).GetHashCode(); // random number
                _ = StringComparer.Ordinal.GetHashCode("ann"); // random number
                _ = (new Cell(1, 2).GetHashCode(), 7.GetHashCode(), Guid.Empty.GetHashCode(), DayOfWeek.Monday.GetHashCode());
                _ = new[] { 1, 2 }.Shuffle().First(); // Enumerable.Shuffle

                DateTimeOffset due = now.Date.AddDays(1); // reads the time zone
                var noon = new DateTime(2030, 1, 1, 12, 0, 0);
                due = new DateTimeOffset(noon); // reads the time zone
                due = now.UtcDateTime.Date.AddDays(1);
                due = new DateTimeOffset(now.Date, now.Offset).AddDays(1);
                due = DateTime.UnixEpoch + TimeSpan.FromDays(1);

                _ = State.OrderBy(job => job.Value.Priority).First(); // without ties
                _ = State.Values.OrderBy(job => job.Priority).ThenBy(job => job.OwnerId).First(); // hash order
                _ = State.Values.MinBy(job => job.Priority); // hash order
                _ = State.OrderBy(job => job.Value.Priority).ThenBy(job => job.Key, StringComparer.Ordinal).First();
                _ = (State.Values.OrderByDescending(job => job.Id).ToList(), State.Values.MinBy(job => (job.Priority, job.Id)));
                _ = (seen.OrderBy(name => name).ToList(), (from job in State orderby job.Value.Priority, job.Key select job).First());

                var (total, budget, rate, names) = (0, 10, 0.0, new List<string>());
                foreach (var (name, count) in counts) { if (count < 0) continue; total += count; seen.Add(name); }
                foreach (var job in State.Values) job.Priority++;
                foreach (var name in seen) counts[name] = counts[name] + 1;
                var idle = State.Where(job => job.Value.Priority == 0).Select(job => job.Key).ToList();
                foreach (var name in idle) State.Remove(name);
                total = idle.Count;
                var sorted = seen.ToList();
                sorted.Sort(StringComparer.Ordinal);
                names.AddRange(sorted);
                foreach (var job in State.Values) if (job.Priority > 9) return true;
                foreach (var job in State.Values) if (job.Priority < 0) throw new CommandRejectedException($"over {budget}");
                foreach (var count in counts.Values) total = Math.Max(total, count);
                foreach (var count in counts.Values) if (count < total) { total = count; }
                _ = State.Values.FirstOrDefault(job => job.Id == total);

                _ = State.Values.FirstOrDefault(job => job.OwnerId == total); // hash order
                _ = State.Values.First(job => job.Id == job.Priority); // hash order
                foreach (var job in State) if (job.Value.Id < 0) throw new CommandRejectedException(job.Key); // hash order
                foreach (var job in State.Values) if (job.Priority > total) total = job.Id; // hash order
                foreach (var name in seen) names.Add(name); // hash order
                foreach (var count in counts.Values) if (budget > 0) budget -= count; // hash order
                foreach (var count in counts.Values) rate += count / 3.0; // hash order
                foreach (var job in State.Values) job.Priority = total++; // hash order
                foreach (var job in State) counts["last"] = job.Value.Id; // hash order
                foreach (var job in State) { State.Remove(job.Key); return true; } // hash order
                var some = seen.ToList(); // hash order
                return some[0] == "";
            }
        }
        """;

    [Fact]
    public Task Hash_codes_ties_and_the_time_zone_are_errors_and_harmless_code_is_not() =>
        AnalyzedSource.ExpectFindingsAsync(Subtle, new NondeterministicApply(), NondeterministicApply.Code);

    [Fact]
    public Task Hazards_that_Apply_reaches_are_errors() =>
        AnalyzedSource.ExpectFindingsAsync(Source, new NondeterministicApply(), NondeterministicApply.Code);
}
