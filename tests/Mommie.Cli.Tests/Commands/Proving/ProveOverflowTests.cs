using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Xunit;

namespace Mommie.Cli.Tests.Commands.Proving;

public sealed class ProveOverflowTests
{
    private const string Meter = """
        PROGRAM Meter
        ROLE Sensor S;
        ROLE Hub H;
        FAULTS { S BYZANTINE; }
        RECORD Reading { Int level; }
        FUNCTION Int twice(Int x) = 2 * x;
        NODE Hub IN H {
          VAR Int peak <- 0;
          TRANSITION Note WHEN [s S == 1, ME, NOONE] Reading r WHERE r.level > peak @@{ peak <- r.level + 5; @@}
        }
        INVARIANT Plain : FORALL h IN H : h.peak > -1
        INVARIANT Doubled : FORALL h IN H : twice(h.peak) >= 0
        """;

    // Each line that is marked "warns" gets MOM3206, and no other.
    private const string Flows = """
        PROGRAM Flows
        ROLE User U;
        ROLE Peer P;
        ROLE Clock K;
        CONST Int f;
        CONST Int cap;
        ASSUME COUNT(P) == 3 * f + 1 && f >= 1000; // too large for the search for violations, which would take long
        FAULTS { U BYZANTINE; P BYZANTINE AT MOST f; }
        EXTERN PURE Int weigh(Int x);
        RECORD Bid { Int n; Int m; }
        RECORD Bids { SEQ<Int> list; MAP<Int, Int> table; SET<Int> bag; }
        RECORD Chain { Int n; OPTION<Chain> rest; }
        RECORD Relayed { Int raw; Int checked; }
        RECORD Vote { Int n; }
        RECORD Tick { Int n; }
        FUNCTION Int next(Int x) = x + 1; // warns
        FUNCTION Int following(Int x) = x + 1;
        FUNCTION Int same(Int x) = x;
        FUNCTION Bool isSane(Bid x) = x.n >= 0 && x.n <= cap;
        FUNCTION Int quorum() = 2 * f + 1;
        NODE Peer IN P {
          VAR Int out <- 0;
          VAR Int kept <- 0;
          VAR Int seen <- 0;
          VAR Int a <- 0;
          VAR Int z <- 0;
          VAR MAP<Int, Int> byValue <- MAP{};
          VAR MAP<Int, Int> byKey <- MAP{};
          VAR OPTION<Bid> saved <- NIL;
          VAR OPTION<Chain> chain <- NIL;
          PROCEDURE bump(Int x) @@{ out <- x + 2; @@} // warns
          TRANSITION Reuse FOR Int k IN { kept } @@{ out <- k + 1; @@} // warns
          TRANSITION Direct WHEN [u U == 1, ME, NOONE] Bid b @@{
            out <- b.n + 1; // warns
            out <- b.n - 1; // warns
            out <- 3 * b.n; // warns
            out <- -b.n; // warns
            out <- COUNT(0 .. b.n); // warns
            out <- next(b.n);
            out <- same(b.n) + 1; // warns
            out <- weigh(b.n) + 1; // warns
            bump(b.n);
            Int copy <- (b.n, 0).1;
            out <- copy + 1; // warns
            out <- (b.n, 0).2 + 1;
            out <- following(b.n % 7) + b.n % 2;
            out <- MIN({ b.n, cap }) + 1;
            out <- MAX({ b.n, cap }) + 1; // warns
            kept <- b.n;
            byValue[0] <- b.n;
            byKey[b.n] <- 0;
            PUBLISH [ME, P, NOONE] Relayed(b.n, IF b.m < cap THEN b.m ELSE 0);
          @@}
          TRANSITION Stored @@{
            out <- GET(byValue, 0, 0) + 1; // warns
            out <- GET(byKey, 0, 0) + 1;
            FOREACH (k IN DOMAIN(byKey)) { byValue[k + 1] <- 0; } // warns
            IF (saved != NIL) { out <- VALUE(saved).n + 1; }
            IF (saved != NIL) { out <- VALUE(saved).m + 1; } // warns
            IF (kept < cap) { out <- kept + 1; }
          @@}
          TRANSITION Guards WHEN [u U == 1, ME, NOONE] Bid b @@{
            IF (b.n < cap) { out <- b.n + 1; }
            IF (b.n < cap) { out <- b.n - 1; } // warns
            IF (b.n >= seen) { out <- b.n - seen; }
            IF (b.n >= cap) { out <- 0; } ELSE { out <- b.n + 1; }
            IF (b.n < b.m) { out <- b.n + 2; } // warns
            IF (b.n < b.m) { out <- b.n + 1; out <- b.m - 1; }
            IF (b.n <= b.m) { out <- b.n + 1; } // warns
            IF (b.n <= b.m && b.m <= cap) { out <- b.n + 1; }
            IF (b.n < cap || b.m < cap) { out <- b.n + 1; } // warns
            IF (b.n == 1 || b.n IN { 2, 3 }) { out <- b.n * 2; }
            IF (b.n + 1 > 0 && b.n < cap) { out <- 0; } // warns
            IF (b.n < cap && b.n + 1 > 0) { out <- 0; }
            IF (isSane(b)) { saved <- SOME(b); out <- b.n * b.n; }
            IF (KNOWN [P >= f + 1, ME, NOONE] Vote {{ n == b.n; }}) { out <- b.n + 1; }
            IF (b.n <= seen + 1 && b.n > seen) { seen <- b.n; }
          @@}
          TRANSITION Collections WHEN [u U == 1, ME, NOONE] Bids b @@{
            out <- LEN(b.list) + COUNT(b.bag);
            IF (FORALL i IN DOMAIN(b.list) : b.list[i] < cap) { FOREACH (x IN b.list) { out <- x + 1; } }
            IF (FORALL x IN b.bag : x < cap) { out <- COUNT({ y + 1 | y IN b.bag }); }
            IF (0 IN DOMAIN(b.table) && b.table[0] < cap) { out <- b.table[0] + 1; }
            IF (1 IN DOMAIN(b.table)) { out <- b.table[1] + 1; } // warns
            a <- 0;
            z <- 0;
            FOREACH (x IN b.list) { out <- z + 1; z <- a; a <- x; } // warns
          @@}
          TRANSITION Link WHEN [u U == 1, ME, NOONE] Bid b @@{ chain <- SOME(Chain(b.n, chain)); @@}
          TRANSITION Unlink WHERE chain != NIL @@{ out <- VALUE(chain).n + 1; @@} // warns
          TRANSITION Passed WHEN [P >= quorum(), ME, NOONE] Relayed r @@{
            out <- r.raw + 1; // warns
            out <- r.checked + 1;
          @@}
          TRANSITION Enough WHEN [P >= f + 1, ME, NOONE] Vote v @@{ out <- v.n + 1; @@}
          TRANSITION TooFew WHEN [P >= f, ME, NOONE] Vote v @@{ out <- v.n + 1; @@} // warns
          TRANSITION Filter WHEN [P >= f + 1, ME, NOONE] Vote v {{ WHERE v.n + 1 > 0; }} // warns
          TRANSITION Each WHEN [P >= f + 1, ME, NOONE] Vote {{ n == *ns; }} @@{
            out <- MIN({ ns[i] | i IN DOMAIN(ns) }) + 1;
            out <- MAX({ ns[i] | i IN DOMAIN(ns) }) + 1; // warns
          @@}
          TRANSITION Equal WHEN [u U == 1, ME, NOONE] Bid b {{ n == seen; }} @@{ out <- b.n + 1; @@}
          TRANSITION Joined WHEN [u U == 1, ME, NOONE] Bid b ANDWHEN [k K == 1, ME, NOONE] Tick(b.n) @@{ out <- b.n + 1; @@}
          TRANSITION Trusted WHEN [k K == 1, ME, NOONE] Tick t @@{ out <- t.n + 1; @@}
          TRANSITION Retiring @@{ RETIRE [_, _, _] Bid o {{ WHERE o.n + 1 < seen; }}; @@} // warns
        }
        INVARIANT Trivial : TRUE
        """;

    private static JsonNode Prove(string program, params string[] options)
    {
        var outcome = Tool.RunWith(program, ["prove", "-", "--no-infer", "--format", "json", .. options]);
        return JsonNode.Parse(outcome.Output)!;
    }

    private static IEnumerable<string?> Needs(JsonNode? claim) => claim!["needs"]!.AsArray().Select(n => (string?)n);

    [Fact]
    public void Only_claims_with_arithmetic_need_the_absence_of_overflow()
    {
        var report = Prove(Meter.Replace("BYZANTINE", "CRASH"));
        Assert.Equal(["no 64-bit integer overflow in any step"], Needs(report["noErrors"]));
        Assert.Empty(Needs(report["invariants"]![0]));
        Assert.Equal(["no 64-bit integer overflow in the invariant"], Needs(report["invariants"]![1]));
    }

    [Fact]
    public void A_lie_that_can_overflow_leaves_the_claims_that_it_would_break_undecided()
    {
        var outcome = Tool.RunWith(Meter, "prove", "-", "--no-infer");
        Assert.Equal(ExitCode.Undecided, outcome.Code);
        Assert.EndsWith("\nMeter: undecided; proved: Plain; not proved: Doubled, (no errors)\n", outcome.Output);
        Assert.Matches(@"\(9,\d+,9,\d+\): warning MOM3206: `r.level \+ 5` can overflow", outcome.Output);
        Assert.Contains("an upper bound, such as `r.level <= limit`", outcome.Output);
    }

    [Fact]
    public void A_bound_on_the_lie_restores_the_proofs()
    {
        var bounded = Meter.Replace("r.level > peak", "r.level > peak && r.level <= 100");
        var outcome = Tool.RunWith(bounded, "prove", "-", "--no-infer");
        Assert.Matches(@"\nneeds \(no errors\) +no 64-bit integer overflow in any step\n", outcome.Output);
        Assert.EndsWith("\nMeter: ok\n", outcome.Output);
    }

    [Theory]
    [InlineData("--invariant", "Plain", 0)]
    [InlineData("--invariant", "Doubled", 3)]
    [InlineData("--property", "Stays", 3)]
    public void A_step_that_overflows_can_break_a_property_but_no_invariant(string kind, string name, int code)
    {
        var program = Meter + "\nPROPERTY Stays : FORALL h IN H : h.peak > 0 LEADSTO h.peak > 0";
        var outcome = Tool.RunWith(program, "prove", "-", kind, name, "--no-infer");
        Assert.Equal((ExitCode)code, outcome.Code);
        Assert.Equal(code != 0, outcome.Output.Contains($"MOM3206: {name} is undecided"));
    }

    [Fact]
    public void A_range_is_assumed_to_be_small_and_crashes_cause_no_warning()
    {
        var report = Prove(Meter.Replace("BYZANTINE", "CRASH").Replace("r.level + 5", "COUNT(0 .. r.level)"));
        Assert.Equal(["no range of more than a million integers in any step"], Needs(report["noErrors"]));
        Assert.DoesNotContain("MOM3206", report.ToJsonString());
    }

    [Fact]
    [Long]
    public void Byzantine_values_are_followed_to_arithmetic_unless_a_guard_or_quorum_bounds_them()
    {
        var output = Tool.RunWith(
            Flows,
            "prove",
            "-",
            "--no-infer",
            "--time-limit",
            "1ms",
            "--format",
            "msbuild"
        ).Output;
        var lines = Flows.Split('\n');
        var warned = Regex
            .Matches(output, @"\((\d+),[\d,]+\): warning MOM3206")
            .Select(match => lines[int.Parse(match.Groups[1].Value, CultureInfo.InvariantCulture) - 1]);
        Assert.Equal(lines.Where(line => line.EndsWith("// warns", StringComparison.Ordinal)), warned);
    }
}
