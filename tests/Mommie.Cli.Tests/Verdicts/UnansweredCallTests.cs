using Mommie.Api;
using Xunit;

namespace Mommie.Cli.Tests.Verdicts;

/// <summary>UNKNOWN and REFUSED, on a counter whose client gives up on calls.</summary>
public sealed class UnansweredCallTests : IDisposable
{
    private const string Both = " FROM 0 UNKNOWN failed REFUSED busy";
    private const string Lan =
        "DEPLOYMENT lan FOR Counter\n[Principals]\n  c1 : Client;\n  s : Server;\n"
        + "[Authentication]\n  C <-> S : HMAC-SHA256;\n[Timeouts]\n  patience = 20ms;\n";

    private readonly Scratch scratch = new();

    public void Dispose() => scratch.Dispose();

    /// <summary>The server answers two requests of three. It applies the second anyway if it is careless.</summary>
    private static string Text(string clauses, string isCareless = "FALSE") =>
        $$$"""
            PROGRAM Counter
            ROLE Client C;
            ROLE Server S;
            ASSUME COUNT(S) == 1;
            DURATION patience;
            RECORD Ask { Int n; }
            RECORD Reply { Int n; OPTION<Int> v; }
            NODE Client IN C {
              VAR Int n <- 0;
              VAR Bool waits <- FALSE;
              INPUT call();
              OUTPUT answer(Int v);
              OUTPUT failed();
              OUTPUT busy();
              TRANSITION Call ON call() WHERE !waits @@{ n <- n + 1; waits <- TRUE; PUBLISH [ME, S, NOONE] Ask(n); @@}
              TRANSITION GiveUp FOR Int attempt IN { n } WHERE waits AFTER patience @@{ waits <- FALSE; EMIT failed(); @@}
              TRANSITION Hear WHEN [_, ME, NOONE] Reply r {{ n == n; }} WHERE waits
              @@{ waits <- FALSE; IF (r.v == NIL) { EMIT busy(); } ELSE { EMIT answer(VALUE(r.v)); } @@}
            }
            NODE Server IN S {
              VAR Int value <- 0;
              TRANSITION Serve WHEN [c C == 1, ME, NOONE] Ask a @@{
                IF (a.n % 3 != 2 || {{{isCareless}}}) { value <- value + 1; }
                PUBLISH [ME, c, NOONE] Reply(a.n, IF a.n % 3 == 2 THEN NIL ELSE SOME(value));
              @@}
            }
            FUNCTION (Int, Int) next(Int state) = (state + 1, state + 1);
            MODEL one { C = { c1 }; S = { s }; INPUT call AT MOST 3; }
            INVARIANT Atomic : LINEARIZABLE call TO answer BY next{{{clauses}}}
            """;

    private string Save(string text) => scratch.Write("Counter.mommie", text);

    private static void Expect(ExitCode code, string pattern, Outcome outcome)
    {
        Assert.Matches(pattern, outcome.Output + outcome.Error);
        Assert.Equal(code, outcome.Code);
    }

    private static Diagnostic? Proposal(string text) =>
        Verification.Verify(text).Diagnostics.SingleOrDefault(d => d.Code == "MOM4038");

    [Fact]
    public void A_call_that_timed_out_may_take_effect_later()
    {
        Expect(ExitCode.Ok, "holds in MODEL one", Tool.Run("verify", Save(Text(Both))));
        Expect(
            ExitCode.Refuted,
            @"call\(\) -> failed\(\), no effect",
            Tool.Run("verify", Save(Text(" FROM 0 REFUSED failed, busy")))
        );
    }

    [Fact]
    public void A_refused_call_must_have_no_effect()
    {
        Expect(ExitCode.Refuted, @"call\(\) -> busy\(\), no effect", Tool.Run("verify", Save(Text(Both, "TRUE"))));
        Expect(ExitCode.Ok, "holds", Tool.Run("verify", Save(Text(" FROM 0 UNKNOWN failed, busy", "TRUE"))));
    }

    [Fact]
    public void A_refusal_is_blamed_if_an_earlier_answer_needed_the_call()
    {
        var text = Text(" FROM 0 REFUSED failed, busy")
            .Replace("{ c1 }", "{ c1, c2 }")
            .Replace("AT MOST 3", "AT MOST 1");
        var late = text.Replace("WHERE waits AFTER patience", "WHERE waits && KNOWN [_, ME, NOONE] Done")
            .Replace("RECORD Ask", "RECORD Done { }\nRECORD Ask")
            .Replace("EMIT answer(VALUE(r.v));", "EMIT answer(VALUE(r.v)); PUBLISH [ME, C, NOONE] Done();");
        Expect(
            ExitCode.Refuted,
            @"(?s)explains failed\(\) for call\(\) at c\d \(it is REFUSED.*no effect[^\n]*<- no order explains this",
            Tool.Run("verify", Save(late))
        );
    }

    [Theory]
    [InlineData("waits <- FALSE; EMIT failed();", "EMIT failed();", "no open call.*not after a restart, an UNKNOWN")]
    [InlineData("EMIT busy();", "EMIT busy(); EMIT busy();", @"busy\(\), which ends no open call")]
    public void A_call_ends_once(string right, string wrong, string message) =>
        Expect(ExitCode.Refuted, message, Tool.Run("verify", Save(Text(Both).Replace(right, wrong))));

    [Fact]
    public void A_refusal_is_not_an_answer_for_vacuity() =>
        Expect(
            ExitCode.Undecided,
            "MOM4016",
            Tool.Run("verify", Save(Text(Both).Replace("IF (r.v == NIL)", "IF (r.n > 0)")))
        );

    [Theory]
    [InlineData(" FROM 0", "UNKNOWN failed, busy", "the claim is violated")]
    [InlineData(" FROM 0 REFUSED busy", "UNKNOWN failed", "the claim is violated")]
    [InlineData(" FROM 0 UNKNOWN failed", "UNKNOWN busy", "the claim holds with that")]
    public void A_missing_clause_is_proposed(string clauses, string proposed, string ifRefused)
    {
        var fix = Assert.Single(Proposal(Text(clauses))!.Fixes);
        Assert.Equal(Text($"{clauses} {proposed}"), Verification.Apply(Text(clauses), fix));
        Expect(
            ExitCode.Refuted,
            $"(?s)MOM4038.*`{proposed}` .tried.*{ifRefused}",
            Tool.Run("verify", Save(Text(clauses)))
        );
    }

    [Fact]
    public void A_clause_that_would_not_help_is_not_proposed()
    {
        var twice = Text(" FROM 0 REFUSED busy").Replace("EMIT failed();", "EMIT failed(); EMIT failed();");
        Assert.Null(Proposal(twice));
        Expect(ExitCode.Refuted, "list that after UNKNOWN or REFUSED", Tool.Run("verify", Save(twice)));
    }

    [Theory]
    [InlineData(" FROM 0 UNKNOWN faild", "(?s)found 'faild'.*failed")]
    [InlineData(" FROM 0 UNKNOWN answer", "answer answers a call, so it cannot also be UNKNOWN")]
    [InlineData(" FROM 0 UNKNOWN failed REFUSED failed", "failed is listed twice")]
    [InlineData(", call TO failed BY next FROM 0", "(?s)call is listed twice.*`UNKNOWN failed`")]
    public void A_clause_that_does_not_fit_is_refused(string clauses, string message) =>
        Expect(ExitCode.Input, $"MOM2505: .*{message}", Tool.Run("verify", Save(Text(clauses))));

    [Fact]
    [Integration]
    public void The_simulator_tells_unknown_from_refused_calls()
    {
        Outcome Simulate(string text) =>
            Tool.Run("simulate", Save(text), "--deployment", scratch.Write("lan.deploy", Lan), "--runs", "10");

        Expect(ExitCode.Ok, "", Simulate(Text(Both)));
        Expect(ExitCode.Ok, "", Simulate(Text(" FROM 0 UNKNOWN failed, busy", "TRUE")));
        Expect(ExitCode.Refuted, "Atomic is violated: no order of the calls explains", Simulate(Text(Both, "TRUE")));
    }
}
