using System.Text.RegularExpressions;
using Xunit;

namespace Mommie.Cli.Tests.Commands.Running;

public sealed class OpenTraceTests
{
    private const string Program = """
        PROGRAM Ping
        ROLE Caller C;
        ROLE Server S;
        RECORD Ask { Int n; }
        NODE Caller IN C {
          INPUT call();
          TRANSITION Ask
          ON call()
          @@{ PUBLISH [ME, S, NOONE] Ask(1); @@}
        }
        NODE Server IN S {
          VAR Int heard <- 0;
          TRANSITION Hear
          WHEN [c C == 1, ME, NOONE] Ask a
          @@{ heard <- heard + a.n; @@}
        }
        INVARIANT Silent : FORALL s IN S : s.heard == 0
        MODEL small { C = { c1 }; S = { s1 }; CHECK Silent; }
        """;

    private const string Deployment = """
        DEPLOYMENT lan FOR Ping
        [Authentication]
          C -> S : HMAC-SHA256;
        """;

    [Fact]
    public void A_node_without_variables_does_not_publish_behind_the_trace()
    {
        using var place = new Scratch();
        var program = place.Write("Ping.mommie", Program);
        var whole = place.PathOf("whole.jsonl");
        string[] simulate = ["simulate", program, "--deployment", place.Write("lan.deploy", Deployment)];
        Assert.Equal(ExitCode.Refuted, Tool.Run([.. simulate, "--steps", "2000", "--trace", whole]).Code);
        Assert.Equal(ExitCode.Ok, Tool.Run("replay", program, whole).Code);

        var lines = File.ReadAllLines(whole).Where(l => !l.Contains("\"node\":\"c1\"", StringComparison.Ordinal));
        var replayed = Tool.Run("replay", program, place.Write("cut.jsonl", string.Join('\n', lines)));
        Assert.Equal(ExitCode.Refuted, replayed.Code);
        Assert.Contains("c1 has not published Ask(1) with these slots, and it is not Byzantine", replayed.Output);
    }

    [Fact]
    public void An_application_is_believed_unless_a_PURE_function_contradicts_itself()
    {
        const string Halves = """
            PROGRAM Half
            ROLE Caller C;
            RECORD Did { Int n; }
            EXTERN PURE Int half(Int n);
            NODE Caller IN C {
              VAR Int last <- 0;
              VAR Int calls <- 0;
              INPUT call();
              TRANSITION Ask
              ON call()
              @@{ PUBLISH [ME, C, NOONE] Did(calls); last <- half(4); calls <- calls + 1; @@}
            }
            INVARIANT Few : FORALL c IN C : c.calls <= 1
            MODEL small { C = { c1, c2 }; INPUT call AT MOST 2; CHECK Few; }
            """;
        using var place = new Scratch();
        var program = place.Write("Half.mommie", Halves);
        var deployment = place.Write(
            "lan.deploy",
            "DEPLOYMENT lan FOR Half\n[Authentication]\n  C <-> C : HMAC-SHA256;\n"
        );
        var run = place.PathOf("run.jsonl");
        string[] simulate = ["simulate", program, "--deployment", deployment];
        Assert.Equal(ExitCode.Refuted, Tool.Run([.. simulate, "--steps", "2000", "--trace", run]).Code);
        Assert.Equal(ExitCode.Ok, Tool.Run("replay", program, run).Code);

        // The last firing is told another answer.
        var text = File.ReadAllText(run);
        var half = Regex.Match(text, "\"half\".*?\"value\":{\"text\":\"([0-9]+)\"").Groups[1].Value;
        var last = text.LastIndexOf($"\"value\":{{\"text\":\"{half}\"", StringComparison.Ordinal);
        var changed =
            text[..last] + text[last..].Replace($"\"value\":{{\"text\":\"{half}\"", "\"value\":{\"text\":\"3\"");
        var other = Tool.Run("replay", program, place.Write("other.jsonl", changed));
        Assert.Equal(ExitCode.Refuted, other.Code);
        Assert.Contains($"half(4) is 3, and was {half} before: it is PURE", other.Output);
    }

    /// <summary>Answers that no MODEL knows: of PURE functions in bodies, conditions and INVARIANTs, and of others.</summary>
    [Fact]
    public void A_simulated_run_tells_what_the_application_answered()
    {
        const string Asking = """
            PROGRAM Asking
            ROLE Caller C;
            TYPE Op;
            RECORD Did { Int n; }
            EXTERN PURE Int half(Int n);
            EXTERN PURE Bool valid(Op op, Int n);
            EXTERN OPTION<Int> next(Int n);
            NODE Caller IN C {
              VAR Int last <- 0;
              VAR OPTION<Int> given <- NIL;
              VAR Int calls <- 0;
              INPUT call(Op op);
              TRANSITION Ask
              ON call(op)
              WHERE valid(op, calls + 50) || calls >= 0
              @@{
                OPTION<Int> n <- next(calls + 60);
                PUBLISH [ME, C, NOONE] Did(half(calls + 70));
                last <- half(calls + 40);
                given <- n;
                calls <- calls + 1;
              @@}
            }
            INVARIANT Few : FORALL c IN C : c.calls <= 1 || half(c.calls + 80) == 0 - 1
            MODEL small { C = { c1, c2 }; Op = { a }; INT 0 .. 90; CHECK Few; }
            """;
        using var place = new Scratch();
        var program = place.Write("Asking.mommie", Asking);
        var deployment = place.Write(
            "lan.deploy",
            "DEPLOYMENT lan FOR Asking\n[Authentication]\n  C <-> C : HMAC-SHA256;\n"
        );
        var run = place.PathOf("run.jsonl");
        string[] simulate = ["simulate", program, "--deployment", deployment];
        var simulated = Tool.Run([.. simulate, "--steps", "2000", "--trace", run]);
        Assert.True(simulated.Code == ExitCode.Refuted, simulated.Output);
        var replayed = Tool.Run("replay", program, run);
        Assert.True(replayed.Code == ExitCode.Ok, replayed.Output);

        // What is missing is named, and where it belongs.
        var told = File.ReadAllText(run);
        Assert.Contains(
            "the trace does not record what half(70) is: write it into 'answers' of a step",
            Without("half").Output
        );
        Assert.Contains(
            "the trace does not record what next(60) answered: write it into 'answers' of the step",
            Without("next").Output
        );

        Outcome Without(string function) =>
            Tool.Run(
                "replay",
                program,
                place.Write("cut.jsonl", Regex.Replace(told, Answer(function), "").Replace(",]", "]"))
            );

        static string Answer(string function) =>
            $$"""\{"call":"{{function}}","arguments":\[[^]]*\],"value":\{"text":"[^"]*"\}\},?""";
    }
}
