using Mommie.Runtime;
using Mommie.Runtime.Nodes;
using Mommie.Simulation;
using Xunit;

namespace Mommie.Cli.Tests.Simulating;

/// <summary>The simulator's monitor, against a search over the permutations of the calls.</summary>
public sealed class HistoryMonitorTests
{
    private const int Nodes = 3;

    /// <summary>A read, a write, a swap and an increment modulo 3: results tell orders apart, but not always.</summary>
    private static (int State, int Result) Apply(int state, int operation) =>
        operation switch
        {
            0 => (state, state),
            1 => (1, 0),
            2 => (2, state),
            _ => ((state + 1) % 3, state),
        };

    /// <summary>Whether some order of the calls, which may omit the unanswered ones, gives the results and respects real time.</summary>
    private static bool IsLinearizable(int state, List<Call> calls) =>
        calls.TrueForAll(call => call.Result is null)
        || calls.Exists(first =>
            !calls.Exists(other => other.End < first.Start)
            && Apply(state, first.Operation) is var (next, result)
            && (first.Result ?? result) == result
            && IsLinearizable(next, calls.FindAll(other => other != first))
        );

    private static HistoryMonitor NewMonitor()
    {
        var monitor = new HistoryMonitor(() => 0);
        monitor.Operations.Add(
            new(
                ("Client", "call", 2, 0),
                ["Call"],
                ("answer", 0),
                (state, arguments) => Apply((int)state, (int)arguments[0]).State,
                (state, arguments) => [Apply((int)state, (int)arguments[0]).Result]
            )
        );
        monitor.Dismissals.Add(new("Client", "failed", 0, IsRefusal: false));
        monitor.Dismissals.Add(new("Client", "busy", 0, IsRefusal: true));
        return monitor;
    }

    /// <summary>Ends a call. One whose outcome is unknown stays unanswered, and a refused one leaves the history.</summary>
    private static NodeCall End(List<Call> calls, Call call, int key, int time, Random random)
    {
        switch (random.Next(5))
        {
            case 0:
                return new("failed", [key]);
            case 1:
                calls.Remove(call);
                return new("busy", [key]);
            default:
                (call.End, call.Result) = (time, call.Operation == 1 ? 0 : random.Next(3));
                return new("answer", [key, call.Result]);
        }
    }

    /// <summary>Feeds random calls, answers, timeouts, refusals and restarts, and compares the verdicts after each. Returns the last.</summary>
    private static bool Compare(int seed)
    {
        var (random, monitor, calls) = (new Random(seed), NewMonitor(), new List<Call>());
        var open = new Dictionary<(Principal Node, int Key), Call>();
        for (var time = 0; time < 14 && monitor.Objection is null; time++)
        {
            var (node, key) = (new Principal($"c{random.Next(Nodes)}"), random.Next(2));
            if (random.Next(10) == 0)
            {
                monitor.Restarted(node);
                open.Remove((node, 0));
                open.Remove((node, 1));
                continue;
            }

            var isCall = !open.TryGetValue((node, key), out var call);
            if (call is null)
            {
                calls.Add(open[(node, key)] = call = new(time, random.Next(4)));
            }

            List<NodeCall> outputs = [];
            if (!isCall || random.Next(4) == 0)
            {
                outputs.Add(End(calls, call, key, time, random));
                open.Remove((node, key));
            }

            (string, object)[] bindings = [("id", key), ("operation", call.Operation)];
            monitor.Take("Client", new(node, isCall ? "Call" : "Answer", 0, bindings, [], [], [], outputs));
            Assert.True(IsLinearizable(0, calls) == monitor.Objection is null, $"event {time}");
        }

        Assert.False(monitor.HasGivenUp);
        return monitor.Objection is null;
    }

    [Fact]
    [Campaign(Campaigns.Simulate)]
    public void It_agrees_with_a_search_over_permutations()
    {
        const int Histories = 10_000;
        var linearizable = 0;
        Seeded.Each(Histories, seed => linearizable += Compare(seed) ? 1 : 0, first: 0);
        if (Seeds.AreFixed)
            Assert.InRange(linearizable, Histories / 10, Histories * 9 / 10);
    }

    private sealed class Call(int start, int operation)
    {
        internal int Start => start;

        internal int Operation => operation;

        internal int End { get; set; } = int.MaxValue;

        internal int? Result { get; set; }
    }
}
