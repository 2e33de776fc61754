using System.Runtime.CompilerServices;
using Mommie.Runtime.Nodes;
using Xunit;

namespace Mommie.Nodes.Tests;

/// <summary>The work and the memory of one call do not depend on how many other matches wait.</summary>
public sealed class MatcherCostTests
{
    private const int Clients = 100;

    // Each evaluation of `cost` is counted by the application.
    private static readonly Generated Program = Generated.Of(
        """
        PROGRAM Cost
        ROLE Server S;
        ROLE Client C;
        EXTERN PURE Int cost();
        RECORD Ask { Int n; }
        RECORD Job { Int n; }
        RECORD Blob { String text; }
        NODE Client IN C {
          INPUT go();
          TRANSITION Go ON go() @@{ PUBLISH [ME, S, NOONE] Ask(0); PUBLISH [ME, S, NOONE] Job(0); PUBLISH [ME, S, NOONE] Blob(""); @@}
        }
        NODE Server IN S {
          VAR Int term <- 0;
          VAR Int load <- 0;
          VAR MAP<Client, Int> last <- MAP{ c: 0 | c IN C };
          INPUT allow(Client a, Client b);
          INPUT elect();
          INPUT forget();
          OUTPUT served(Client c);
          TRANSITION Allow ON allow(a, b) @@{ last[a] <- last[a] + 1; last[b] <- last[b] + 1; @@}
          TRANSITION Elect ON elect() @@{ term <- term + 1; @@}
          TRANSITION Forget ON forget() @@{ RETIRE [_, ME, NOONE] Blob; @@}
          TRANSITION Serve WHEN [c C == 1, ME, NOONE] Ask a WHERE a.n <= GET(last, c, 0) + cost() @@{ EMIT served(c); @@}
          TRANSITION Assign WHEN [c C == 1, ME, NOONE] Job j FOR Int t IN { term } WHERE load + cost() >= 0
            @@{ load <- load + 1; EMIT served(c); @@}
          TRANSITION Store WHEN [C >= 1, ME, NOONE] Blob b WHERE term == 7 @@{ load <- load + 1; @@}
        }
        """,
        "S=s1;C=" + string.Join(' ', Enumerable.Range(0, Clients).Select(i => $"c{i}")),
        bodies: """
        namespace Cost;
        public sealed class Counting : System.Runtime.CompilerServices.StrongBox<int>, ICostExterns
        {
            public long Cost() => 0 * Value++;
        }
        """
    );

    private readonly object application = Activator.CreateInstance(
        Program.Program.GetType().Assembly.GetType("Cost.Counting", throwOnError: true)!
    )!;

    private readonly SingleNode node;

    public MatcherCostTests() => node = new(Program, "s1", application);

    [Fact]
    public void A_change_of_some_entries_of_a_map_examines_only_their_matches()
    {
        for (var i = 0; i < Clients; i++)
            node.Hear($"c{i}", "Ask(2)");
        node.Call("allow(c70, c3)");
        TakeEvaluations();
        Assert.Equal(["served(c3)", "served(c70)"], node.Call("allow(c70, c3)").Outputs);
        Assert.InRange(TakeEvaluations(), 2, 6);
    }

    [Fact]
    public void A_match_that_has_fired_waits_only_for_another_instance()
    {
        for (var i = 0; i < Clients; i++)
            node.Hear($"c{i}", "Job(1)");
        Assert.InRange(TakeEvaluations(), Clients, 2 * Clients);
        Assert.Equal(2 * Clients, node.Call("elect()").Outputs.Count);
    }

    [Fact]
    public void A_large_retired_statement_is_freed_although_its_match_was_waiting()
    {
        var blob = HearBlob();
        node.Call("forget()").Retired.Clear();
        GC.Collect();
        Assert.False(blob.IsAlive);
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private WeakReference HearBlob()
    {
        var record = $"Blob(\"{new string('x', 300_000)}\")";
        Assert.Equal(Intake.Held, node.Hear("c1", record));
        Assert.Equal(Intake.Held, node.Hear("c2", record));
        var type = Program.Program.GetType().Assembly.GetType("Cost.Blob", throwOnError: true)!;
        var records = node.Core.Statements(type).Select(statement => statement.Record).ToList();
        Assert.Same(records[0], records[1]);
        return new(records[0]);
    }

    private int TakeEvaluations() => Interlocked.Exchange(ref ((StrongBox<int>)application).Value, 0);
}
