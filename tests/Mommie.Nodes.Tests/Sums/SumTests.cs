using Mommie.Api;
using Mommie.Runtime.Monitoring;
using Mommie.Runtime.Nodes;
using Xunit;

namespace Mommie.Nodes.Tests.Sums;

/// <summary>ENUMs with fields, MATCH and orders of tuples, in nodes.</summary>
public sealed class SumTests
{
    private static readonly Modelled Model = Modelled
        .Of(File.ReadAllText(Repository.PathOf("tests", "cases", "sums", "Awkward.mommie")))
        .Single();

    private static readonly Generated Program = Generated.All([Model])[0];
    private static readonly RecordBytes Ops = Program.BytesOf("Op");

    private readonly SingleNode node = new(Program, "n2");

    [Theory]
    [InlineData("Equals(3, TRUE)", "took(Deconstruct, 6, 3)")]
    [InlineData("Instance", "took(Instance, 0, 1)")]
    [InlineData("class(4, \"x\")", "took(class(4, \"x\"), 5, 2)")]
    [InlineData("Principal(n1, One(7, 2))", "took(Principal(n1, One(7, 2)), 12, 2)")]
    public void A_match_takes_the_arm_of_its_case(string op, string output) =>
        Assert.Equal([output], node.Call($"take({op})").Outputs);

    [Theory]
    [InlineData("Equals(1, TRUE)", "000201")]
    [InlineData("Instance", "01")]
    [InlineData("Principal(n2, One(1, 0))", "0301000200")]
    [InlineData("Show(Tree(0, SEQ{Tree(1, SEQ{})}))", "0400010200")]
    [InlineData("Deconstruct", "05")]
    public void A_value_is_its_case_and_then_its_own_fields(string text, string hex)
    {
        var bytes = Ops.TryParse(text)!;
        Assert.Equal(hex, System.Convert.ToHexString(bytes));
        Assert.Equal(text, Ops.Read(bytes).ToString());
        Assert.Single(new HashSet<object> { Ops.Read(bytes), Ops.Read(bytes) });
    }

    [Theory]
    [InlineData("06")]
    [InlineData("8100")]
    [InlineData("0100")]
    [InlineData("0002")]
    [InlineData("FFFFFFFFFFFFFFFFFF01")]
    public void Other_bytes_are_refused(string hex) =>
        Assert.Throws<ArgumentException>(() => Ops.Read(System.Convert.FromHexString(hex)));

    [Theory]
    [InlineData("Equals")]
    [InlineData("Equals(1)")]
    [InlineData("Instance()")]
    [InlineData("Instance_")]
    [InlineData("One(1, 2)")]
    public void Other_texts_are_refused(string text) => Assert.Null(Ops.TryParse(text));

    [Fact]
    public void A_statement_with_an_unknown_case_is_malformed()
    {
        var good = Program.Say("n1", "n2", "Msg(Deconstruct, NIL)");
        var bad = new WireStatement(good.Issuer, good.Verifiers, good.Auditors, good.RecordType, new byte[] { 6, 0 });
        Assert.Equal(Intake.Malformed, node.Core.Deliver(bad, cited: false));
    }

    [Theory]
    [InlineData("Instance", "\"Instance\"")]
    [InlineData("Equals(1, TRUE)", """{"Equals":{"equals":1,"op":true}}""")]
    public void The_monitor_logs_a_case_under_its_name(string text, string json)
    {
        var nothing = new MonitoredProgram
        {
            Files = [],
            Deviations = [],
            Parts = new Dictionary<Type, string[]>(),
            Types = [],
            Roles = [],
            Constants = [],
        };
        Assert.Equal(json, new PlainValues(nothing).Json(Ops.Read(Ops.TryParse(text))));
    }

    [Theory]
    [InlineData("greatest({(1, 5), (1, 6), (2, 0)})", "chose((2, 0))")]
    [InlineData("greatest({(2, 0), (1, 5), (1, 6)})", "chose((2, 0))")]
    [InlineData("greatest({(2, 0), (1, 5), (2, 1)})", null)]
    [InlineData("greatest({})", null)]
    [InlineData("least({n1, n3, n2})", "ranked(n3)")]
    [InlineData("compare(2, n3, 3, n1)", "compared(TRUE, FALSE)")]
    [InlineData("compare(3, n1, 3, n3)", "compared(FALSE, TRUE)")]
    [InlineData("compare(1, n1, 2, n3)", "compared(TRUE, FALSE)")]
    [InlineData("compare(9, n1, 0, n1)", null)]
    public void Keys_are_lexicographic_and_a_choice_needs_one_extreme(string call, string? output) =>
        Assert.Equal(output, node.Call(call).Outputs.SingleOrDefault());

    [Fact]
    public void A_quorum_is_chosen_by_the_cases_of_its_members()
    {
        node.Hear("n1", "Msg(Instance, NIL)");
        node.Hear("n2", "Msg(Equals(1, TRUE), NIL)");
        Assert.Empty(node.Outputs);
        var restarted = node.Restarted();
        restarted.Hear("n3", "Msg(Equals(2, TRUE), NIL)");
        Assert.Equal(["agreed(2)"], restarted.Outputs);
    }

    [Theory]
    [InlineData("Equals(1, TRUE)", 0, 2, "agreed(1)")]
    [InlineData("Equals(2, TRUE)", 0, 2, null)]
    [InlineData("class(1, \"x\")", 2, 2, "agreed(2)")]
    [InlineData("class(1, \"x\")", 0, 2, null)]
    [InlineData("Instance", 2, 2, null)]
    public void The_search_for_a_quorum_is_pruned_by_the_right_arm(string op, int first, int second, string? output)
    {
        node.Hear("n1", $"Bid({op}, {first})");
        node.Hear("n3", $"Bid({op}, {second})");
        Assert.Equal(output, node.Outputs.SingleOrDefault());
    }

    [Fact]
    public void Traces_replay()
    {
        for (var seed = 0; seed < 5; seed++)
        {
            var run = new Schedule(Program, Model, seed).Run(60);
            Assert.Empty(run.Replay().Diagnostics.Where(d => d.Severity == Severity.Error).Select(d => d.Message));
        }
    }

    [Theory]
    [InlineData("n <- MATCH m.op { Add(k): k, Noop: 0 };", null)]
    [InlineData("MATCH m.op { Add(k) { n <- k; } Noop { } }", null)]
    [InlineData("n <- GREATEST k IN { n, 1 } BY k;", null)]
    [InlineData("n <- GREATEST k IN m.all BY k;", "m.all may be empty")]
    [InlineData("n <- LEAST k IN { n, 1 } BY k % 2;", "may tie")]
    [InlineData("n <- MATCH m.op { Add(k): k + 1, Noop: 0 };", "k can be any 64-bit integer")]
    [InlineData("MATCH m.op { Add(k) { n <- k + 1; } Noop { } }", "k can be any 64-bit integer")]
    public void Only_what_may_be_undefined_after_a_call_is_a_warning(string statement, string? reason)
    {
        var text = $$"""
            PROGRAM Late
            ROLE T N;
            FAULTS { N BYZANTINE AT MOST 1; }
            ENUM Op { Add(Int k), Noop }
            RECORD Msg { Op op; SET<Int> all; }
            EXTERN Int tick();
            NODE T IN N {
              VAR Int n <- 0;
              TRANSITION Take WHEN [_, ME, NOONE] Msg m @@{ Int ticks <- tick(); {{statement}} PUBLISH [ME, N, NOONE] m; @@}
            }
            """;
        var report = NodeGenerator.Generate(new SourceText("test.mommie", text), null, []);
        Assert.NotEmpty(report.Files);
        var warnings = report.Diagnostics.Where(d => d.Code == "MOM5105").Select(d => d.Message);
        if (reason is null)
            Assert.Empty(warnings);
        else
            Assert.Contains(reason, Assert.Single(warnings));
    }
}
