using Mommie.Api;
using Mommie.Testing;
using Xunit;

namespace Mommie.Nodes.Tests.Costs;

/// <summary>The scans that <c>generate --explain</c> names, against the work that generated nodes really do.</summary>
public sealed class MatchingPlanTests
{
    private const int CaseLine = 14;
    private const string Entry = "WHEN [s S == 1, ME, NOONE] Entry e";
    private const string Mark = "[_, ME, NOONE] Mark k";

    // A bound that rests on a RETIRE holds only while that runs, so this one has no guard.
    private const string Clean =
        " TRANSITION Clean WHEN [ME, ME, NOONE] Mark k @@{ RETIRE [_, _, _] Entry o {{ WHERE o.slot < k.slot - 8; }}; @@}";
    private const string Nothing = "@@{ EMIT done(); @@}";

    // A transition, and part of the method of the scan that makes its cost grow; null if its cost is flat.
    private static readonly (string Transition, string? Scan)[] Cases =
    [
        ($"{Entry} {Nothing}", null),
        ($"{Entry} WHERE term > 0 || e.slot > next @@{{ term <- e.slot; @@}}", "retries every waiting match"),
        (
            $"{Entry} WHERE e.slot > next && term <= 0 @@{{ term <- e.slot; @@}} TRANSITION U {Entry} WHERE term > 0 {Nothing}",
            null
        ),
        ($"{Entry} WHERE e.slot == -odd {Nothing}", "retries every waiting match"),
        ($"{Entry} WHERE e.slot >= -odd && e.slot <= -odd {Nothing}", null),
        ($"{Entry} WHERE e.slot == -next {Nothing}", null),
        ($"{Entry} WHERE e.slot + odd < 0 {Nothing}", "recomputes the bound"),
        ($"{Entry} WHERE e.slot < -odd {Nothing}", null),
        ($"{Entry} WHERE 0 > GET(counts, e.slot, 0) + odd {Nothing}", "recomputes the bound of every waiting e"),
        ($"{Entry} WHERE KNOWN {Mark} {{{{ slot == -1; tag == e.slot; }}}} {Nothing}", "the Mark table"),
        ($"{Entry} WHERE !KNOWN {Mark} {{{{ WHERE k.slot > e.slot + 1000; }}}} {Nothing}", "visits every Mark"),
        (
            $"{Entry} UNLESS {Mark} {{{{ tag == 0; WHERE k.slot < 0; }}}} WITHIN d {Nothing}",
            "index on tag; visits every Mark"
        ),
        ($"{Entry} UNLESS {Mark} {{{{ slot == e.slot; tag == 1; }}}} WITHIN d {Nothing}", null),
        ($"{Entry} ANDWHEN {Mark} WHERE k.slot == e.slot {Nothing}", "visits every Mark"),
        ($"{Entry} ANDWHEN {Mark} {{{{ slot == e.slot; }}}} {Nothing}", null),
        ($"WHEN [S >= 1, ME, NOONE] Mark k {Nothing}", null),
        (
            $"WHEN [S >= 1, ME, NOONE] Mark k {{{{ slot == *; WHERE k.slot < 0; }}}} {Nothing}",
            "every Mark of the group"
        ),
        ($"FOR Int n IN DOMAIN(counts) {Nothing}", "visits every item"),
        ($"FOR Int n IN {{ term + 1 }} WHERE n IN DOMAIN(counts) @@{{ term <- n; @@}}", null),
        ($"{Entry} WHERE e.slot > term AFTER d {Nothing}", null),
        ($"{Entry} WHERE e.slot != -next AFTER d {Nothing}", "retries every waiting match"),
        (Body("counts[MAX(DOMAIN(counts)) + 1] <- 1;"), null),
        (Body("term <- MAX(seen) - MIN(seen);"), null),
        (Body("IF (e.slot == 20) { seen <- seen MINUS { 1 }; } term <- MIN(seen);"), "visits seen"),
        (Body("term <- MAX({ term, e.slot, COUNT(DOMAIN(counts)), LEN(log) });"), null),
        (Body("term <- positives(seen);"), "visits every item"),
        (Body("term <- positives({ 1, e.slot });"), null),
        (Body("IF (FORALL n IN seen : n > 0) { term <- 1; }"), "visits every item"),
        (Body("FOREACH (n IN log) { term <- n; }"), "visits every item"),
        (Body("FOREACH (n IN log) { ghost <- n; }"), null),
        (Body("IF (0 IN seen) { term <- 1; }"), null),
        (Body("IF (e.slot IN DOMAIN(log)) { term <- 1; }"), "builds the indices of log"),
        (Body("IF (0 IN 1 .. next) { term <- 1; }"), "builds 1 .. next"),
        (Body("term <- LEN(SLICE(log, 1, LEN(log)));"), "copies SLICE"),
        (Body("term <- LEN(SLICE(log, next - 2, next));"), null),
        (Body("term <- COUNT(seen UNION { 0 });"), "may copy seen"),
        (Body("seen <- { 0 } UNION seen;"), "visits seen"),
        (Body("term <- COUNT(seen INTERSECT { 1 });"), "visits seen"),
        (Body("term <- COUNT({ 1 } INTERSECT seen);"), null),
        (Body("PUBLISH [ME, S, NOONE] Report(log);"), "encodes the whole value"),
        (Body($"RETIRE {Mark} {{{{ WHERE k.slot < 0; }}}};"), "visits every Mark"),
        (Body($"RETIRE {Mark} {{{{ slot == -e.slot; }}}};"), "visits every Mark"),
        (Body($"Int gone <- -e.slot; RETIRE {Mark} {{{{ slot == gone; }}}};"), null),
        (Body($"PUBLISH [ME, S, NOONE] Report(SEQ{{}}) CITING [ME, _, ME] Entry {{{{ e; }}}};"), null),
    ];

    private static readonly string[] Patterns =
    [
        Entry,
        "WHEN [S >= 1, ME, NOONE] Entry e",
        "WHEN [S >= 2, ME, NOONE] Entry e",
        $"{Entry} {{{{ slot == next; }}}}",
        $"{Entry} ANDWHEN {Mark} {{{{ slot == e.slot; }}}}",
        $"{Entry} ANDWHEN {Mark} {{{{ tag == e.slot; }}}}",
        $"{Entry} FOR Int t IN {{ odd }}",
        $"{Entry} FOR Server p IN S",
    ];

    private static readonly string[] Guards =
    [
        "e.slot > term",
        "e.slot <= term + 1",
        "e.slot == term + 1",
        "e.slot > next",
        "e.slot < next - 3",
        "e.slot + 5 >= next",
        "e.slot % 2 == 0",
        "term > 7",
        "e.slot IN seen",
        "!(e.slot + 1 IN DOMAIN(counts))",
        "!KNOWN [_, ME, NOONE] Mark {{ slot == e.slot; tag == 1; }}",
    ];

    private static readonly string[] Statements =
    [
        "EMIT done();",
        "term <- MAX({ term, e.slot });",
        "term <- term + 1;",
        "term <- e.slot % 16;",
        "seen <- seen UNION { -e.slot };",
    ];

    [Fact]
    public void A_scan_that_may_grow_is_named_at_its_line_and_a_flat_transition_has_none() => Assert.All(Cases, each =>
        {
            var scans = GrowingScans(each.Transition);
            if (each.Scan is null)
                Assert.Empty(scans);
            else
                Assert.Contains(scans, s => s.Method.Contains(each.Scan) && s.Span.StartLine is CaseLine or 4);
        });

    [Fact]
    [Long]
    public void Those_verdicts_agree_with_the_work_done()
    {
        var counter = new WorkCounter(Cases.Select((each, i) => Program($"P{i}", each.Transition)));
        Assert.All(Cases, (each, i) =>
            Assert.InRange(counter.Growth($"P{i}"), each.Scan is null ? 0.5 : 1.5, each.Scan is null ? 1.25 : 100)
        );
    }

    [Fact]
    [Long]
    public void Random_transitions_without_a_scan_that_may_grow_do_constant_work()
    {
        var random = new Random(33);
        string Some(string[] parts, string separator) =>
            string.Join(separator, random.GetItems(parts, random.Next(1, 4)).Distinct());
        var flat = Enumerable
            .Range(0, 200)
            .Select(_ =>
                $"{random.GetItems(Patterns, 1)[0]} WHERE {Some(Guards, " && ")} "
                + $"{(random.Next(3) == 0 ? "AFTER soon" : "")} @@{{ {Some(Statements, " ")} @@}}"
                + (random.Next(3) == 0 ? Clean : "")
            )
            .Where(transition => GrowingScans(transition).Count == 0)
            .ToList();
        Assert.InRange(flat.Count, 40, 180);
        var counter = new WorkCounter(flat.Select((transition, i) => Program($"P{i}", transition)));
        Assert.All(flat, (transition, i) => Assert.True(counter.Growth($"P{i}") < 1.25, transition));
    }

    [Fact]
    public void A_hand_written_body_is_not_called_flat()
    {
        var plans = NodeGenerator.ExplainMatching(
            new("test.mommie", Program("P", Body("term <- positives(seen);"))),
            ["Server.T"]
        );
        Assert.Equal(["arrival", "hand-written"], plans[^1].Steps.Select(step => step.Kind));
    }

    private static string Body(string statements) => $"{Entry} @@{{ {statements} @@}}";

    // Each call adds a statement of two types, and an item to a set, a map and a sequence.
    private static string Program(string name, string transition) =>
        $$"""
            PROGRAM {{name}}
            ROLE Server S; DURATION d; DURATION soon;
            RECORD Entry { Int slot; } RECORD Mark { Int slot; Int tag; } RECORD Report { SEQ<Int> items; }
            FUNCTION Int positives(SET<Int> numbers) = COUNT({ n | n IN numbers, n > 0 });
            NODE Server IN S {
              VAR Int next <- 0; VAR Int odd <- 0; VAR Int term <- 0; GHOST VAR Int ghost <- 0;
              VAR SET<Int> seen <- {}; VAR MAP<Int, Int> counts <- MAP{}; VAR SEQ<Int> log <- SEQ{};
              INPUT ask(); OUTPUT done();
              TRANSITION Send ON ask() @@{
                next <- next + 1; odd <- next % 2; EMIT done();
                seen <- seen UNION { next }; counts[next] <- 1; log <- APPEND(log, next);
                PUBLISH [ME, S, S] Entry(next); PUBLISH [ME, S, NOONE] Mark(next, 0);
              @@}
              TRANSITION T {{transition}}
            }
            """;

    private static List<MatchingStep> GrowingScans(string transition)
    {
        var source = new SourceText("test.mommie", Program("P", transition));
        var plans = NodeGenerator.ExplainMatching(source, []);
        if (plans.Count == 0)
            Assert.Fail(
                $"{transition}: {NodeGenerator.GenerateWhole(source).Diagnostics.First(d => d.Severity == Severity.Error).Message}"
            );
        return [.. plans.SelectMany(plan => plan.Steps).Where(step => step.MayGrow)];
    }
}
