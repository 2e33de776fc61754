using Mommie.Api;
using Mommie.Testing;
using Xunit;

namespace Mommie.Nodes.Tests;

/// <summary>What <c>generate --explain</c> says is bounded, and what it refuses to.</summary>
public sealed class GrowthReportTests
{
    private const string Enter = "IF (a.t > term) { term <- a.t; x <- 0; open <- TRUE; }";

    [Theory]
    [InlineData("WHERE a.n > x @@{ x <- a.n; @@}", "", "by its body")]
    [InlineData("{{ n == x + 1; }} @@{ x <- a.n; @@}", "", "by its body")]
    [InlineData("WHERE a.n > x", "x <- MAX({ x, k });", "by the progress of x")]
    [InlineData("WHERE a.n > x", "IF (k >= x) { x <- k; }", "by the progress of x")]
    [InlineData("WHERE a.n > x", "x <- x + step;", "by the progress of x")]
    [InlineData("WHERE a.n > x", "FOREACH (i IN 1 .. k) { x <- x + i; }", "by the progress of x")]
    [InlineData("WHERE a.n > x", "x <- k;", "Other (line 16) may lower x")]
    [InlineData("WHERE a.n > x", "x <- x + k;", "may lower x")]
    [InlineData("WHERE a.n > x", "IF (k >= x) { x <- x + 2; x <- k - 1; }", "may lower x")]
    [InlineData("WHERE a.n > x", "FOREACH (i IN 1 .. k) { x <- i; }", "may lower x")]
    [InlineData("WHERE a.n > x", "", "no condition on it stays false")]
    [InlineData("WHERE a.n < x", "x <- x + 1;", "no condition on it stays false")]
    [InlineData("WHERE a.n > x || open", "x <- x + 1;", "no condition on it stays false")]
    [InlineData("WHERE a.n > m[p] @@{ m[p] <- a.n; @@}", "m <- MAP{ i: MAX({ m[i], k }) | i IN N };", "by its body")]
    [InlineData("WHERE a.n > m[p] @@{ m[p] <- a.n; @@}", "m <- MAP{ i: k | i IN N };", "may lower m")]
    [InlineData("WHERE a.n > m[p] @@{ m[ME] <- a.n; @@}", "", "may lower m")]
    [InlineData("WHERE a.n > GET(m, p, 0) @@{ m[p] <- a.n; @@}", "", "by its body")]
    [InlineData("WHERE a.n > GET(m, p, 0) @@{ m[p] <- a.n; @@}", "m <- MAP{};", "may lower m")]
    [InlineData("WHERE a.t == term && a.n > x @@{ x <- a.n; @@}", "term <- term + 1; x <- 0;", "by its body")]
    [InlineData("WHERE a.t == term && a.n > x @@{ x <- a.n; @@}", "term <- MAX({ term, k }); x <- 0;", "may lower x")]
    [InlineData("WHERE a.n > x @@{ x <- a.n; @@}", "term <- term + 1; x <- 0;", "may lower x")]
    [InlineData("{{ t == term; }}", "term <- term + 1;", "for each a.n until term rises")]
    [InlineData("WHERE a.t >= term @@{ " + Enter + " @@}", "", "for each a.n until term rises")]
    [InlineData("WHERE a.t > term || a.t == term && open @@{ " + Enter + " open <- FALSE; @@}", "", "by its body")]
    [InlineData("WHERE open @@{ open <- FALSE; @@}", "", "by its body")]
    [InlineData("WHERE open @@{ open <- FALSE; @@}", "open <- k > 0;", "no condition on it stays false")]
    public void Fired_instances(string rest, string other, string verdict) =>
        Assert.Contains(verdict, Verdict("Take", $"WHEN [p N == 1, ME, NOONE] A a {rest}", other));

    [Theory]
    [InlineData("WHERE a.n > x @@{ x <- a.n; @@}", "", "by the progress of x")]
    [InlineData(
        "WHERE a.n > x @@{ x <- a.n; @@}",
        "IF (KNOWN [_, _, _] A(_, k)) { open <- FALSE; }",
        "line 16 can match old"
    )]
    [InlineData(
        "WHERE a.n > x @@{ x <- a.n; @@}",
        "IF (k > x && KNOWN [_, _, _] A(_, k)) { open <- FALSE; }",
        "by the progress of x"
    )]
    [InlineData(
        "WHERE a.n > x @@{ x <- a.n; @@}",
        "PUBLISH [ME, N, N] B(k) CITING [_, _, _] A(_, k);",
        "line 16 can match old"
    )]
    [InlineData("WHERE a.n > x UNLESS [_, _, _] A(a.t, _) WITHIN d @@{ x <- a.n; @@}", "", "whose absence is tested")]
    [InlineData("ANDWHEN [_, ME, _] A o {{ n == a.n; }} WHERE a.n > x @@{ x <- a.n; @@}", "", "by the progress of x")]
    [InlineData("", "", "no RETIRE covers them")]
    [InlineData("@@{ RETIRE [p, ME, _] A o {{ WHERE o.n <= a.n; }}; @@}", "", "by the RETIRE at line 15")]
    [InlineData("@@{ RETIRE [p, ME, _] A o {{ n == a.n; }}; @@}", "", "can miss some")]
    [InlineData("@@{ RETIRE [p, ME, _] A o {{ WHERE o.n <= 5; }}; @@}", "", "can miss some")]
    [InlineData("{{ t == term; }}", "term <- term + 1; RETIRE [_, _, _] A o {{ WHERE o.t < term; }};", "can miss some")]
    public void Statements(string rest, string other, string verdict) =>
        Assert.Contains(verdict, Verdict("A", $"WHEN [p N == 1, ME, NOONE] A a {rest}", other));

    [Theory]
    [InlineData("log <- APPEND(log, k);", "adds to it and nothing truncates it")]
    [InlineData("log <- SLICE(APPEND(log, k), 0, k);", "nothing truncates it")]
    [InlineData("SEQ<Int> longer <- APPEND(log, k); log <- longer;", "nothing truncates it")]
    [InlineData("log <- SLICE(APPEND(log, k), x, k);", "by Other, as long as it keeps truncating it (line 16)")]
    [InlineData("log <- SEQ{ k, k };", "none of which accumulates")]
    public void Variables(string other, string verdict) =>
        Assert.Contains(verdict, Verdict("log", "ON never()", other));

    [Fact]
    public void A_hand_written_body_is_trusted_only_with_what_the_node_can_check()
    {
        const string trigger = "WHEN [p N == 1, ME, NOONE] A a WHERE a.t == term && a.n > x @@{ x <- a.n; @@}";
        Assert.Contains("by its body", Verdict("Take", trigger, "term <- term + 1;", "T.Take"));
        Assert.Contains("hand-written body of Other", Verdict("Take", trigger, "term <- term + 1; x <- 0;", "T.Other"));
    }

    [Fact]
    [Long]
    public void The_service_protocols_are_entirely_bounded()
    {
        foreach (var path in Directory.GetFiles(Repository.PathOf("specs", "Services"), "*Service.mommie"))
        {
            var findings = NodeGenerator.ExplainGrowth(new(path, File.ReadAllText(path)), []);
            Assert.NotEmpty(findings);
            Assert.Empty(findings.Where(f => !f.IsBounded).Select(f => $"{f.Name}: {f.Reason}"));
        }
    }

    private static string Verdict(string name, string take, string other, params string[] byHand)
    {
        var text = $$"""
            PROGRAM Growth
            ROLE T N;
            ROLE U M;
            CONST Int step; ASSUME step >= 1;
            DURATION d;
            RECORD A { Int t; Int n; }
            RECORD B { Int n; }
            NODE U IN M { INPUT send(Int t, Int n); ON send(t, n) @@{ PUBLISH [ME, N, NOONE] A(t, n); @@} }
            NODE T IN N {
              VAR Int term <- 0; VAR Int x <- 0; VAR Bool open <- TRUE;
              VAR MAP<T, Int> m <- MAP{ i: 0 | i IN N };
              VAR SEQ<Int> log <- SEQ{};
              INPUT other(Int k);
              INPUT never();
              TRANSITION Take {{take}}
              TRANSITION Other ON other(k) @@{ {{other}} @@}
            }
            """;
        var finding = NodeGenerator
            .ExplainGrowth(new("test.mommie", text), byHand)
            .Single(f => f.Node == "T" && f.Name == name);
        Assert.Equal(finding.IsBounded, finding.Fix is null);
        return (finding.IsBounded ? "by " : "because ") + finding.Reason;
    }
}
