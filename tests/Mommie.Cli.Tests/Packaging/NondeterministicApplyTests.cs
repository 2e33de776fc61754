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
                _ = (new Order(), Now, new Random(1).Next(), State["a"], State.Count, seen.Contains(1));
                _ = new Random().Next(); // unseeded
                _ = "a".GetHashCode(); // random number
                foreach (var entry in State) { } // enumerates 'State' in hash order
                foreach (var key in frozen.Keys) { } // hash order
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

    [Fact]
    public Task Hazards_that_Apply_reaches_are_warnings_even_if_warnings_are_errors() =>
        AnalyzedSource.ExpectWarningsAsync(Source, new NondeterministicApply(), NondeterministicApply.Code);
}
