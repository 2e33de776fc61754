using Mommie.Api;
using Mommie.Cluster;
using Mommie.Nodes.Tests.Campaign;
using Mommie.Runtime.Nodes;
using Mommie.Simulation;
using Mommie.Testing.Random;
using Xunit;

namespace Mommie.Nodes.Tests.Quotas;

/// <summary>Programs that drive a node into its quotas or its backpressure, under the simulator's oracle.</summary>
public sealed class QuotaSimulationTests
{
    private const int Runs = 60;

    private static readonly Dictionary<string, string> Texts = new()
    {
        // A witness passes on all that an accused has said, and has something to say itself.
        ["Cited"] = """
            FAULTS { A BYZANTINE AT MOST 1; }
            RECORD Word { Int n; } RECORD Report { Alpha of; } RECORD Remark { Int n; }
            NODE Alpha IN A {
              INPUT say(Int n);
              TRANSITION Say ON say(n) @@{ FOREACH (i IN 0 .. n) { PUBLISH [ME, B, A] Word(i); } @@}
              TRANSITION Read WHEN [_, _, NOONE] Word w @@{ @@}
              TRANSITION Note WHEN [_, ME, NOONE] Report r @@{ @@}
              TRANSITION Hear WHEN [_, ME, NOONE] Remark r @@{ @@}
            }
            NODE Beta IN B {
              INPUT remark(Int n);
              TRANSITION Tell WHEN [a A == 1, ME, A] Word w @@{ PUBLISH [ME, A, NOONE] Report(a) CITING [a, _, A] Word; @@}
              TRANSITION Talk ON remark(n) @@{ PUBLISH [ME, A, NOONE] Remark(n); @@}
            }
            """,

        // Every Word is retired at once, but the Reports that cite them are retained.
        ["Retained"] = """
            RECORD Word { Int n; } RECORD Report { Alpha of; Int n; }
            NODE Alpha IN A {
              VAR Int next <- 0;
              INPUT say();
              TRANSITION Say ON say() @@{ next <- next + 1; PUBLISH [ME, B, A] Word(next); @@}
            }
            NODE Beta IN B {
              TRANSITION Tell WHEN [a A == 1, ME, A] Word w
              @@{ PUBLISH [ME, A, NOONE] Report(a, w.n) CITING [a, _, A] Word(w.n); RETIRE [a, _, _] Word(w.n); @@}
            }
            """,

        // Each Word replaces the last, and one receiver may hang.
        ["Replaced"] = """
            FAULTS { A CRASH AT MOST 1; }
            RECORD Word { Int n; }
            NODE Alpha IN A {
              VAR Int last <- 0;
              TRANSITION Hear WHEN [_, ME, NOONE] Word w WHERE w.n > last @@{ last <- w.n; @@}
            }
            NODE Beta IN B {
              VAR Int next <- 0;
              INPUT say();
              TRANSITION Say ON say() @@{ RETIRE [ME, _, _] Word; next <- next + 1; PUBLISH [ME, A, NOONE] Word(next); @@}
            }
            """,

        // Nobody ever takes a Word, which must hold up neither the other link nor the statements.
        ["Deferred"] = """
            RECORD Word { Int n; } RECORD Note { Int n; } RECORD Remark { Int n; }
            LINK Word; LINK Note;
            NODE Alpha IN A {
              TRANSITION Read WHEN [_, ME, NOONE] Word w WHERE w.n < 0 @@{ @@}
              TRANSITION Take WHEN [_, ME, NOONE] Note x @@{ @@}
              TRANSITION Hear WHEN [_, ME, NOONE] Remark r @@{ RETIRE [_, _, _] Remark; @@}
            }
            NODE Beta IN B {
              INPUT say(Int n);
              TRANSITION Say ON say(n) @@{
                FOREACH (i IN SORT k IN 0 .. 9 BY k) { PUBLISH [ME, A, NOONE] Word(i); }
                PUBLISH [ME, A, NOONE] Note(n);
                PUBLISH [ME, A, NOONE] Remark(n);
              @@}
            }
            """,
    };

    private static readonly Lazy<Dictionary<string, NodeProgram>> Code = new(() =>
        Texts
            .Keys.Zip(Batch.BuildSimulated(Texts.Keys.Select(name => (name, TextOf(name)))))
            .ToDictionary(
                each => each.First,
                each => each.Second.Program ?? throw new InvalidOperationException($"{each.Second}")
            )
    );

    [Theory]
    [Integration]
    [InlineData("Cited", "", true)]
    [InlineData("Cited", "[Dissemination] B -> A : OPTIMISTIC(a1) 50ms;", true)]
    [InlineData("Cited", "[Batching] * -> * : 4 / 5ms;", true)]
    [InlineData("Retained", "", false)]
    [InlineData("Replaced", "", false)]
    [InlineData("Deferred", "", true)]
    [InlineData("Deferred", "[Batching] * -> * : 4 / 5ms;", true)]
    public void No_run_breaks_the_rule_of_quotas(string name, string sections, bool fillsQuotas) =>
        Assert.InRange(RefusalsIn(name, sections, alphas: 3, Runs), fillsQuotas ? Runs : 0, long.MaxValue);

    [Fact]
    [Integration]
    public void A_large_set_of_auditors_counts_towards_a_quota() =>
        Assert.InRange(RefusalsIn("Cited", "", alphas: 17, runs: 1), 1, long.MaxValue);

    // Fails if a run has a violation.
    private static long RefusalsIn(string name, string sections, int alphas, int runs)
    {
        var deployment =
            $"[Principals] {string.Concat(Enumerable.Range(1, alphas).Select(i => $"a{i} : Alpha; "))}b : Beta; "
            + $"[Authentication] * <-> * : HMAC-SHA256; [Non-repudiation] A -> * : ED25519; {sections}";
        var (program, tree) = (
            Code.Value[name],
            Core.Syntax.Parser.parseDeployment("test.deploy", deployment).Item1!.Value
        );
        var typed = Programs.typed(TextOf(name)).ResultValue;
        var plan = Planner.OfProved(new("test.deploy", ""), typed, program.Hash, tree, new() { Simulated = true });
        var system = new SimulatedSystem(program, Preparation.HashedPlan(plan.ResultValue, []), new(null, []), null)
        {
            AlwaysShrinksQuotas = true,
            MostRuns = runs,
        };

        var result = Simulator.Run(system, seed: 1, long.MaxValue, _ => { }, TestContext.Current.CancellationToken);
        Assert.True(result.Failure is null, $"seed {result.Failure?.Seed}: {result.Failure?.Violation.Message}");
        return result.Refusals;
    }

    private static string TextOf(string name) => $"PROGRAM {name}\nROLE Alpha A; ROLE Beta B;\n{Texts[name]}";
}
