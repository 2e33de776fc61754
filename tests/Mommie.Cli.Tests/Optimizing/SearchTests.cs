using Mommie.Api;
using Mommie.Cluster;
using Mommie.Cluster.Optimizing;
using Mommie.Simulation.Costing;
using Mommie.Tooling.Input;
using Xunit;

namespace Mommie.Cli.Tests.Optimizing;

/// <summary>What the optimizer chooses at fixed prices, which make it deterministic.</summary>
[Long]
public sealed class SearchTests
{
    private static readonly Prices Usual = new(
        new Dictionary<string, TokenPrice>
        {
            ["HMAC-SHA256"] = new(1, 1, 32),
            ["HMAC-SHA512"] = new(2, 2, 64),
            ["KEYED-BLAKE2b"] = new(1, 1, 32),
            ["ED25519"] = new(50, 150, 64),
            ["ECDSA-P256"] = new(60, 200, 64),
            ["RSA"] = new(2000, 150, 256),
            ["RSA-3072"] = new(5000, 300, 384),
        },
        Message: 10,
        Byte: 0.001,
        HashedByte: 0.001,
        Step: 5,
        Cores: 2
    );

    [Theory]
    [InlineData(Shop.Authenticated)]
    [InlineData(Shop.Open)]
    public void Many_clients_get_batches_that_share_a_signature(string deployment)
    {
        var report = Optimize(Objective.Cpu, clients: 16, input: (Shop.Program, deployment));
        Assert.Matches(@"\[Batching\]\n  K -> S : 64 / \w+;  // .*without it, CPU \+\d\d+%\n\z", report.Text);
        var start = report.Alternatives.Single(a => a.IsBaseline).Estimated!;
        Assert.Equal(4, start.Messages);
        Assert.True(report.Alternatives[0].Estimated!.Cpu < 0.6 * start.Cpu);
        Assert.Contains(report.Alternatives, a =>
            a.Obstacle?.EndsWith("of Order is refuted", StringComparison.Ordinal) == true
        );
    }

    [Fact]
    public void One_client_never_waits_for_a_batch_and_gets_the_mechanism_that_is_cheap_here()
    {
        var tokens = new Dictionary<string, TokenPrice>(Usual.Tokens) { ["RSA"] = new(20, 10, 256) };
        var report = Optimize(Objective.Cpu, clients: 1, prices: Usual with { Tokens = tokens });
        Assert.DoesNotContain("[Batching]", report.Text);
        Assert.Contains("K -> * : RSA;", report.Text);
        // That signature alone is proved too, and its nodes connect, but it saves less than the 2% that a change needs.
        var signedOnly = report.Alternatives.Single(a => a.Changes is [{ Subject: "K -> S", Value: "RSA" }]);
        Assert.Null(signedOnly.Obstacle);
        Assert.InRange(signedOnly.Estimated!.Cpu / report.Alternatives[0].Estimated!.Cpu, 0.98, 1);
    }

    [Fact]
    public void Large_fields_become_digests_for_bytes()
    {
        var report = Optimize(Objective.Bytes, clients: 1, call: $"buy {new string('x', 1000)}#");
        Assert.Contains("Order.ask : Digest(SHA-256);", report.Text);
        Assert.DoesNotContain("Ask.item", report.Text);
    }

    [Theory]
    [InlineData(2, "c.answered == 2", null)]
    [InlineData(1, "c.answered == 1", "MOM3031: no MODEL checks a PROPERTY with a second call of `ask`")]
    [InlineData(2, "c.answered == 3", "MOM3031: no PROPERTY was shown to hold with a second call")]
    public void Delivery_ends_at_UNTIL_only_if_a_PROPERTY_holds_with_a_second_call(
        int calls,
        string goal,
        string? obstacle
    )
    {
        var program = $$$"""
            PROGRAM Echo
            ROLE Client C; ROLE Server S;
            ASSUME COUNT(S) == 3;
            RECORD Ask { Int n; } RECORD Answer { Int n; }
            NODE Client IN C {
              VAR Int asked <- 0; VAR Int answered <- 0;
              INPUT ask(); OUTPUT done(Int n);
              ON ask() @@{
                asked <- asked + 1;
                PUBLISH [ME, S, NOONE] Ask(asked) UNTIL [S >= 2, ME, NOONE] Answer {{ n == asked; }};
              @@}
              WHEN [S >= 2, ME, NOONE] Answer a @@{ answered <- answered + 1; EMIT done(a.n); @@}
            }
            NODE Server IN S { WHEN [c C == 1, ME, NOONE] Ask a @@{ PUBLISH [ME, c, NOONE] Answer(a.n); @@} }
            PROPERTY Answered : FORALL c IN C : c.asked == {{{calls}}} LEADSTO {{{goal}}}
            MODEL m { C = {c1}; S = {s1, s2, s3}; INPUT ask AT MOST {{{calls}}}; }
            """;
        var report = Optimize(Objective.Cpu, clients: 1, input: (program, ""));
        Assert.Equal(obstacle is null, report.Text!.Contains("Ask: C -> S : OPTIMISTIC(QUORUM) 500ms; UNTIL;"));
        var cheapest = report.Alternatives.MinBy(a => a.Estimated?.Messages ?? double.MaxValue)!;
        Assert.Equal((4, obstacle), (cheapest.Estimated!.Messages, cheapest.Obstacle));
    }

    [Fact]
    public void Equal_prices_give_equal_files()
    {
        Assert.Equal(Optimize(Objective.Latency, clients: 8).Text, Optimize(Objective.Latency, clients: 8).Text);
    }

    [Fact]
    public void An_interrupt_leaves_the_candidates_so_far_and_no_deployment()
    {
        using var scratch = new Scratch();
        using var interrupt = new CancellationTokenSource();
        var task = new OptimizationTask(
            new(scratch.PathOf("Shop.mommie"), Shop.Program),
            new("open.deploy", Shop.Open),
            "fast.deploy",
            Objective.Cpu,
            new() { Plan = new PlanOptions(), FirstAddress = null },
            new() { Clients = 4 }
        )
        {
            Prices = Usual,
        };
        var progress = new Interrupter("candidate 3", interrupt);
        var context = new RunContext(new Files(Stream.Null), new Terminal().Variable, progress, interrupt.Token);
        var (report, _, code) = new Optimizer(context, task, scratch.Root).Run();
        Assert.Equal((ExitCode.Undecided, null, 3), (code, report!.Text, report.Alternatives.Count));
    }

    private static OptimizationReport Optimize(
        Objective objective,
        int clients,
        string? call = null,
        Prices? prices = null,
        (string Program, string Deployment)? input = null
    )
    {
        using var scratch = new Scratch();
        using var progress = new Cli.Rendering.ProgressLine(new Terminal());
        var task = new OptimizationTask(
            new(scratch.PathOf("Shop.mommie"), input?.Program ?? Shop.Program),
            new("open.deploy", input?.Deployment ?? Shop.Open),
            "fast.deploy",
            objective,
            new() { Plan = new PlanOptions(), FirstAddress = null },
            new() { Clients = clients, Call = call }
        )
        {
            Prices = prices ?? Usual,
        };
        var cancel = TestContext.Current.CancellationToken;
        var context = new RunContext(new Files(Stream.Null), new Terminal().Variable, progress, cancel);
        var (report, diagnostics, _) = new Optimizer(context, task, scratch.Root).Run();
        Assert.Empty(diagnostics);
        return report!;
    }

    private sealed class Interrupter(string status, CancellationTokenSource interrupt) : IProgressDisplay
    {
        public void Begin(string item) { }

        public void Report(Progress value) { }

        public void Show(string text)
        {
            if (text.EndsWith(status, StringComparison.Ordinal))
                interrupt.Cancel();
        }
    }
}
