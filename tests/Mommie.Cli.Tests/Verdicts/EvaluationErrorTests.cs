using System.Text.Json;
using Mommie.Cli.Tests.Commands.Proving;
using Xunit;

namespace Mommie.Cli.Tests.Verdicts;

/// <summary>Evaluation errors: how they are reported, and that TLC raises exactly those that `verify` does.</summary>
public sealed class EvaluationErrorTests
{
    private static string Program(string transition) =>
        $$$"""
            PROGRAM Partial
            ROLE Peer P;
            ENUM Colour { Red, Green, Blue }
            RECORD Note { Int n; Int k; }
            EXTERN PURE Int pure(Int x);
            EXTERN Int ratio(Int x);
            FUNCTION Int Second(Int a, Int b) = b;
            FUNCTION Int Max(Int a) = 1;
            FUNCTION Int Inverse(Int a) = 1 / a;
            NODE Peer IN P {
              VAR Int zero <- 0;
              VAR Int one <- 1;
              VAR Int out <- 0;
              VAR Bool done <- FALSE;
              VAR SET<Int> seen <- {};
              VAR OPTION<Int> nothing <- NIL;
              VAR MAP<Peer, Int> marks <- MAP{};
              VAR MAP<Colour, Int> hue <- MAP{ Blue: 1 };
              OUTPUT tell(Int x);
              FUNCTION Int Ignore(Int a) = one;
              INIT @@{ PUBLISH [ME, P, NOONE] Note(0, 0); PUBLISH [ME, {}, NOONE] Note(7, 7); @@}
              TRANSITION Step {{{transition}}}
            }
            INVARIANT Sane : FORALL p IN P : p.out + p.zero + p.one >= 0 || p.done || p.seen == {}
            INVARIANT NoNine : !(PUBLISHED [_, _, _] Note {{ n == 9; }})
            MODEL m { P = {a}; pure(x) = 1; ratio(x) = 1 / x; }
            """;

    private static string Body(string statements) => $"WHERE !done @@{{ {statements} done <- TRUE; @@}}";

    private static string Trigger(string clauses) => $"{clauses} && !done @@{{ done <- TRUE; @@}}";

    public static TheoryData<string> Undefined =>
        [
            Body("MAP<Int, Int> unused <- MAP{ zero: 1, out: 2 };"),
            Body("EMIT tell(COUNT(DOMAIN(MAP{ x * 0: x | x IN {1, 2} })));"),
            Body("Bool unused <- KNOWN [P >= zero, ME, NOONE] Note;"),
            Body("out <- Second(1 / zero, 1);"),
            Body("out <- Ignore(VALUE(nothing));"),
            Body("out <- pure(1 / zero);"),
            Body("out <- LET unused = 1 / zero : 1;"),
            Body("Int x <- 1 / zero; out <- Max(x);"),
            Body("out <- MAP{ x: 1 / x | x IN {0, 1} }[1];"),
            Body("out <- MAP{ zero: 1, out: 2, one: 3 }[1];"),
            Body("Int unused <- ratio(zero);"),
            Body("FOREACH (x IN {0, 1}) { seen <- seen UNION {1 / x}; } seen <- {};"),
            Body("RETIRE [_, ME, NOONE] Note x {{ WHERE 1 / x.n > 0; }};"),
            Body("RETIRE [_, _, NOONE] Note x {{ WHERE 1 / (7 - x.n) > 5; }};"),
            Trigger("FOR Int x IN {1, 2} WHERE !done && 1 / (2 - x) > 0"),
            Trigger("WHERE (EXISTS c IN {Blue, Red} : hue[c] == 1)"),
            Trigger("WHERE (EXISTS s IN {\"zz\", \"aa\"} : s == \"zz\" || 1 / zero == 1)"),
            Trigger("WHERE (EXISTS r IN {Note(1, 0), Note(0, 1)} : 1 / r.n == 1)"),
            Trigger("WHERE (EXISTS t IN {(SOME(Blue), {1}), (SOME(Red), {1})} : hue[VALUE(t.1)] == 1)"),
            Trigger("FOR Int x IN {1} WHERE 1 / zero > 0 && 1 / one > 0"),
        ];

    public static TheoryData<string> Defined =>
        [
            "WHERE MAP{ zero: 1, one: 2 } != MAP{} && !done @@{ done <- TRUE; one <- 0; @@}",
            Trigger("FOR Int x IN {VALUE(nothing)} WHERE Inverse(one) == 0"),
            Trigger("WHERE 1 / zero > 0 && (FORALL x IN {1} : MIN({x, one}) == 0)"),
            Trigger("WHERE (FORALL x IN seen, y IN {1 / zero} : x == y)"),
            Trigger("WHERE (EXISTS x IN seen : EXISTS y IN {1 / zero} : x == y)"),
            Trigger("WHERE (FORALL c IN {Blue, Red} : c != Red && 1 / zero == 1)"),
            Trigger("WHERE (EXISTS r IN {Note(1, 0), Note(0, 1)} : 1 / r.k == 1)"),
            Trigger("WHEN [q P == 1, ME, NOONE] Note {{ n == marks[q]; k == 5; }} WHERE out == 0"),
        ];

    [Theory]
    [Long]
    [MemberData(nameof(Undefined))]
    public void Tlc_raises_the_error_in_every_position(string transition) => Agree(transition, ExitCode.Refuted);

    [Theory]
    [Long]
    [MemberData(nameof(Defined))]
    public void Tlc_raises_no_other_error(string transition) => Agree(transition, ExitCode.Ok);

    private static void Agree(string transition, ExitCode expected)
    {
        // Some of the triggers are false.
        var program = Program(transition) + "\nEXPECT UNFIRED Peer.Step;";
        Assert.Equal(expected, Tool.RunWith(program, "verify", "-").Code);
        TlcTests.NeedsTlc();
        var tlc = Tool.RunWith(program, "tlc", "-", "--workers", "1");
        Assert.True(tlc.Code == expected, tlc.Output);
        Assert.Equal(expected == ExitCode.Refuted, tlc.Output.Contains("MOM4009", StringComparison.Ordinal));
    }

    [Fact]
    [Long]
    public void An_error_of_tlc_alone_is_one_line_without_a_stack_trace()
    {
        TlcTests.NeedsTlc();
        var overflow = Program(Body("out <- MAP{ x: x * 2000000000 | x IN {one + 1} }[2];"));
        using var report = JsonDocument.Parse(Tool.RunWith(overflow, "tlc", "-", "--format", "json").Output);
        var error = report
            .RootElement.GetProperty("diagnostics")
            .EnumerateArray()
            .Single(d => d.GetProperty("code").GetString() == "MOM5203");
        var message = error.GetProperty("message").GetString()!;
        Assert.Contains("Overflow", message);
        Assert.DoesNotContain(message, char.IsControl);
        Assert.DoesNotMatch(@"@!@|Stack Trace|Line \d+, column|java\.", message);
    }

    [Theory]
    [InlineData("out <- 1 / zero;", "Guard it with `divisor != 0`")]
    [InlineData("out <- marks[ME];", "GET(map, key, default)")]
    [InlineData("out <- VALUE(nothing);", "Guard it with `x != NIL`")]
    [InlineData("out <- 9223372036854775807 + one;", "Integers have 64 bits")]
    [InlineData("FOREACH (x IN {1, 2}) { out <- x; }", "iterate over a sequence")]
    public void The_fix_is_shown_in_every_format(string statement, string fix)
    {
        string Output(string format) =>
            Tool.RunWith(Program(Body(statement)), "verify", "-", "--format", format).Output;

        var text = Output("text");
        Assert.Contains("MOM4009: evaluation error in Step,", text);
        Assert.Contains(fix, text);

        using var json = JsonDocument.Parse(Output("json"));
        var violated = json.RootElement.GetProperty("models")[0].GetProperty("violated");
        Assert.Contains(fix, violated.GetProperty("mend").GetString());

        using var sarif = JsonDocument.Parse(Output("sarif"));
        var result = sarif
            .RootElement.GetProperty("runs")[0]
            .GetProperty("results")
            .EnumerateArray()
            .Single(r => r.GetProperty("ruleId").GetString() == "MOM4009");
        Assert.Contains(fix, result.GetProperty("message").GetProperty("text").GetString());
    }
}
