using System.Text.RegularExpressions;
using Mommie.Runtime.Nodes;
using Mommie.Testing;
using Xunit;
using Xunit.Sdk;

namespace Mommie.Nodes.Tests;

/// <summary>On random programs, collecting dead state changes nothing that a node does.</summary>
[Integration]
public sealed class CollectionOracleTests
{
    private const int Steps = 300;

    [Fact]
    [Campaign(Campaigns.Nodes)]
    public void A_node_that_collects_does_exactly_what_one_that_keeps_everything_does()
    {
        var (runs, refused, statements, instances) = (0, 0, 0, 0);
        Generated.Each(12, seed => new MonotonePrograms(seed, retires: true).Text(), Check);
        if (Seeds.AreFixed)
            Assert.All([refused, statements, instances], count => Assert.InRange(count, runs / 4, runs));

        void Check(Modelled model, Generated program)
        {
            for (var seed = 0; seed < 3; seed++)
            {
                var collecting = new ObservedNode(program, "n1");
                var keeping = new ObservedNode(program, "n1", keepsDeadState: true);
                var refusals = Compare(model, program, new Inputs(program, seed), collecting, keeping);
                runs++;
                refused += refusals > 0 ? 1 : 0;
                statements += collecting.Core.Counters.Held + refusals < keeping.Core.Counters.Held ? 1 : 0;
                instances += collecting.Instances < keeping.Instances ? 1 : 0;
            }
        }
    }

    [Theory]
    [Long]
    [InlineData(@"Statements\.CollectWhen\([^;]*")]
    [InlineData(@"(?<!Statements)\.CollectWhen\([^;]*")]
    public void The_oracle_catches_a_condition_that_is_off_by_one(string condition)
    {
        var models = Enumerable
            .Range(0, 24)
            .Select(seed => Modelled.Of(new MonotonePrograms(seed, retires: true).Text()).Single())
            .ToList();
        var caught = models
            .Zip(Generated.All(models, code => Regex.Replace(code, condition, OffByOne)))
            .Count(IsCaught);
        TestContext.Current.TestOutputHelper!.WriteLine($"caught in {caught} of 24 programs");
        Assert.NotEqual(0, caught);

        static string OffByOne(Match match) => match.Value.Replace(" <= ", " - 1 <= ").Replace(" < ", " <= ");

        static bool IsCaught((Modelled, Generated) mutant)
        {
            var (model, program) = mutant;
            ObservedNode[] nodes = [new(program, "n1"), new(program, "n1", keepsDeadState: true)];
            return Record.Exception(() => Compare(model, program, new(program, 0), nodes[0], nodes[1]))
                is XunitException;
        }
    }

    // The reference semantics shares nothing with the analysis. It counts a refused statement as delivered.
    [Fact]
    [Campaign(Campaigns.Nodes)]
    public void The_reference_semantics_enables_nothing_that_a_collecting_node_left_out()
    {
        Generated.Each(6, seed => new MonotonePrograms(seed, retires: false).Text(), Check);

        static void Check(Modelled model, Generated program)
        {
            var run = new Schedule(program, model, seed: 0).Run(150);
            var report = run.Replay();
            Assert.True(
                !Schedule.IsRefused(report),
                $"{string.Join("\n", report.Diagnostics.Select(d => d.Message))}\n{model.Text}"
            );
            Assert.True(run.IsRestless || run.LeftOut(report) is null, $"{run.LeftOut(report)}\n{model.Text}");
        }
    }

    // Returns how many different statements the collecting node refused that it had never held.
    private static int Compare(
        Modelled model,
        Generated program,
        Inputs inputs,
        ObservedNode collecting,
        ObservedNode keeping
    )
    {
        var refused = 0;
        ObservedNode? loaded = null;
        for (var step = 0; step < Steps; step++)
        {
            var input = inputs.Next(step, collecting.Core);
            var intake = input(collecting.Core);
            refused += (intake, input(keeping.Core)) == (Intake.NotNeeded, Intake.Held) ? 1 : 0;
            var isAtRest = collecting.Run() & keeping.Run();
            AssertSame(keeping, collecting, model, step);
            if (!isAtRest)
                break;
            if (loaded is not null)
            {
                Assert.Equal(intake, input(loaded.Core));
                loaded.Run();
                AssertSame(collecting, loaded, model, step);
                Assert.Equal(collecting.Core.HeldStatements, loaded.Core.HeldStatements);
                Assert.Equal(collecting.Instances, loaded.Instances);
            }

            if (step == Steps / 2)
            {
                loaded = new(program, "n1", snapshot: collecting.Core.SaveSnapshot());
                keeping.Core.Rebuild();
            }

            foreach (var node in new[] { collecting, keeping, loaded })
                node?.Transcript.Clear();
        }

        return refused;
    }

    private static void AssertSame(ObservedNode expected, ObservedNode actual, Modelled model, int step)
    {
        if (!expected.Transcript.SequenceEqual(actual.Transcript))
        {
            Assert.Fail(
                $"step {step}: expected\n{string.Join("\n", expected.Transcript.Take(12))}\n"
                    + $"but found\n{string.Join("\n", actual.Transcript.Take(12))}\n{model.Text}"
            );
        }

        Assert.Equal(expected.Core.Variables(), actual.Core.Variables());
    }

    /// <summary>Statements with numbers around the node's own, resent and cited ones of any age, calls and time.</summary>
    private sealed class Inputs(Generated program, int seed)
    {
        private readonly Random random = new(seed);
        private readonly List<WireStatement> sent = [];
        private TimeSpan now;

        internal Func<NodeCore, Intake?> Next(int step, NodeCore node)
        {
            switch (random.Next(20))
            {
                case 0:
                    return core => Nothing(() => core.Call(new("go", [])));
                case 1 or 2:
                    var time = now += TimeSpan.FromSeconds(0.6);
                    return core => Nothing(() => core.Advance(time));
                case < 9 when sent.Count > 0:
                    var (old, isCited) = (sent[random.Next(sent.Count)], random.Next(4) == 0);
                    return core => core.Deliver(old, isCited);
                default:
                    var statement = Fresh(step, node);
                    sent.Add(statement);
                    return core => core.Deliver(statement, cited: false);
            }
        }

        private static Intake? Nothing(Action action)
        {
            action();
            return null;
        }

        private WireStatement Fresh(int step, NodeCore node)
        {
            var near = random.Next(3) switch
            {
                0 => (long)node.Value("x")!,
                1 => (long)node.Value("y")!,
                _ => step / 12,
            };
            var term = (long)node.Value("term")! + (random.Next(8) == 0 ? random.Next(-1, 2) : 0);
            var type = MonotonePrograms.Records[random.Next(MonotonePrograms.Records.Length)];
            var record = $"{type}({term}, {near + random.Next(-2, 3)}, {(random.Next(3) > 0 ? "TRUE" : "FALSE")})";
            return program.Say($"n{random.Next(2, 4)}", "n1 n2 n3", record, "n1 n2 n3");
        }
    }
}
