using System.Text.RegularExpressions;
using Mommie.Cli.Commands;
using Xunit;

namespace Mommie.Cli.Tests.Rendering;

/// <summary>What people read of a run, in the text, on the page and in <c>explore</c>.</summary>
public sealed class StoryTests : IDisposable
{
    private const string Vault = """
        PROGRAM Vault
        ROLE Guard G; ROLE Door D;
        FAULTS { G BYZANTINE AT MOST 1; }
        RECORD Permit { Int shift; }
        RECORD Knock { Int times; }
        NODE Guard IN G {
          VAR Bool agreed <- FALSE;
          TRANSITION Agree @@{ agreed <- TRUE; PUBLISH [ME, D, NOONE] Permit(1); @@}
        }
        NODE Door IN D {
          VAR Bool open <- FALSE;
          VAR Int heard <- 0;
          FUNCTION Bool isAllowed() = KNOWN [G >= 2, ME, NOONE] Permit(1);
          PROCEDURE swing() @@{ open <- TRUE; @@}
          TRANSITION Open WHERE isAllowed() @@{ swing(); @@}
          TRANSITION Hear WHEN [_, ME, NOONE] Knock k WHERE open @@{ heard <- k.times; ASSERT heard < 5; @@}
        }
        MODEL m { G = { g1, g2, g3 }; D = { d1, d2 }; FAULTY = { g1 }; }

        """;

    private const string Shut = "INVARIANT Shut : FORALL d IN D : !d.open\n";

    private readonly Scratch scratch = new();

    public void Dispose() => scratch.Dispose();

    [Theory]
    [InlineData("!(d.open && d.heard == 0)", "`d.open && d.heard == 0` is true")]
    [InlineData("!!(!d.open)", "`d.open` is true")]
    [InlineData("!(EXISTS e IN D : e.open || e.heard < 0)", "`e.open` is true")]
    [InlineData("!(d.open && !(d.heard == 1))", "`d.open && !(d.heard == 1)` is true")]
    [InlineData("d.open => d.heard == 1", "`d.heard == 1` is false")]
    public void The_cause_has_the_truth_value_that_it_is_said_to(string claim, string cause) =>
        Assert.Contains($"\n  cause: {cause}\n", Verify($"{Vault}INVARIANT I : FORALL d IN D : {claim}"));

    [Fact]
    public void A_step_shows_the_statements_behind_its_KNOWN_and_the_run_the_state_that_is_read()
    {
        var text = Verify(Vault + Shut);
        Assert.Matches(@"error MOM4008: Shut is violated in MODEL m after 2 steps\n", text);
        Assert.Contains("fields    Permit(shift)\n", text);
        Assert.Matches(@"Open; knows Permit\(1\) from g[23]\n +lie +Permit\(1\) from g1\n", text);
        Assert.Matches(@"at the end: d1.open = \w+, d2.open = \w+\n\n", text);

        var full = Tool.RunWith(Vault + Shut, "verify", "-", "--verbose").Output;
        Assert.Matches(@"knows +\[g[23], \{d\d\}, NOONE\] Permit\(1\)\n", full);
        Assert.Matches(@"knows lie \[g1, \{d\d\}, NOONE\] Permit\(1\)\n", full);
        Assert.Matches(@"the state that the claim reads:\n +d1.open = \w+\n +d2.open = \w+\n\n", full);
    }

    [Fact]
    public void A_failed_ASSERT_ends_with_what_it_reads_at_its_node()
    {
        var text = Verify(Vault.Replace("FAULTY", "INT 1 .. 5; FAULTY") + "INVARIANT I : TRUE");
        Assert.Contains("an ASSERT of Hear fails in MODEL m after 3 steps\n", text);
        Assert.Matches(@"at the end: d\d.heard = 0\n\n", text);
    }

    [Fact]
    public void An_identical_run_is_printed_once()
    {
        var text = Verify(
            Vault + Shut + "MODEL n { G = { g1, g2, g3 }; D = { d1, d2 }; FAULTY = { g1 }; INT 0 .. 2; }"
        );
        Assert.Equal(2, Regex.Count(text, "error MOM4008"));
        Assert.Equal(1, Regex.Count(text, ": Open;"));
    }

    [Fact]
    public void Fairness_is_not_blamed_if_some_steps_suffice()
    {
        var text = Verify(Vault + "PROPERTY Stays : FORALL d IN D : ALWAYS (d.heard == 1 => ALWAYS d.heard == 1)");
        Assert.Contains("cause: these steps make the property false, whatever happens afterwards", text);
        Assert.DoesNotContain("never fires", text);
        Assert.Matches(@"heard: 1 -> 0\n  at the end", text);
    }

    [Fact]
    public void Each_digest_is_spelled_out_once()
    {
        var text = Verify(
            """
            PROGRAM Chain
            ROLE Miner M;
            RECORD Link { Int height; SET<DIGEST<Link>> below; }
            NODE Miner IN M {
              VAR Int height <- 0;
              VAR SET<DIGEST<Link>> top <- {};
              TRANSITION Mine FOR Int h IN { height + 1 }
              @@{ height <- h; top <- { DIGEST(Link(h, top)), DIGEST(Link(-h, top)) }; @@}
            }
            INVARIANT Low : FORALL m IN M : m.top == {} || m.height < 8
            MODEL m { M = { m1 }; }
            """
        );
        Assert.Equal(16, Regex.Count(text, @"where +#\d+ = DIGEST\(Link\("));
        Assert.InRange(text.Split('\n').Where(line => !line.Contains("MOM")).Max(line => line.Length), 0, 120);
    }

    [Fact]
    [Integration]
    public void A_green_report_is_short_and_verbose_has_the_rest()
    {
        var program = Repository.PathOf("specs", "PrimaryBackup", "PrimaryBackup.mommie");
        var lines = Tool.Run("verify", program).Output.TrimEnd().Split('\n');
        Assert.InRange(lines.Length, 1, 23);
        Assert.InRange(lines.Max(line => line.Length), 1, 120);
        Assert.Single(lines, line => line.StartsWith("assumes (vpn)") && line.Contains("R <-> R : VPN"));
        Assert.Single(lines, line => line.Contains("HMAC-SHA256"));

        var verbose = Tool.Run("verify", program, "--verbose").Output;
        Assert.All(["(KEYS)", "(INTAKE)", "cannot be forged", "liveness search", "MOM3023"], part =>
            Assert.Contains(part, verbose)
        );
    }

    [Fact]
    public void The_page_has_arrows_between_the_steps_and_the_source_of_what_is_called()
    {
        Tool.Run("verify", scratch.Write("V.mommie", Vault + Shut), "--html", scratch.Root);
        var page = File.ReadAllText(scratch.PathOf("Vault-m.html"));

        // The Permit goes to both doors, and only one uses it. The lie comes from no step.
        Assert.Equal(
            ["-1 2", "1 2"],
            Regex
                .Matches(page, "data-from=\"(-?\\d+)\" data-to=\"(\\d+)\"")
                .Select(m => $"{m.Groups[1]} {m.Groups[2]}")
                .Order(StringComparer.Ordinal)
        );
        Assert.All(["Permit(shift: 1)", "PROCEDURE swing()", "FUNCTION Bool isAllowed()", "<mark>TRUE</mark>"], part =>
            Assert.Contains(part, page)
        );
    }

    [Theory]
    [InlineData("d1.Open", 2, "d1.Open is not enabled: WHERE isAllowed() is false")]
    [InlineData("why d1.Hear", 0, "d1.Hear: WHERE open is false with open = FALSE\n")]
    [InlineData("why g1", 0, "g1.Agree: g1 is Byzantine\n")]
    [InlineData("why g2.Agree", 0, "g2.Agree is enabled\n")]
    [InlineData("g2.Agree\nd1.Open\nundo 2\nstate g2", 0, "\ng2.agreed = FALSE\n")]
    [InlineData("g2.Agree\nundo 2", 2, "from 1 to 1")]
    [InlineData("state d3", 2, "has no node d3")]
    [InlineData("g2.Agree\nundo\nhistory", 0, "\ng2.Agree\nundo\n")]
    public void Explore_answers(string commands, int code, string answer)
    {
        var run = Tool.RunWith(commands + "\n", "explore", scratch.Write("V.mommie", Vault + Shut));
        Assert.Contains(answer, run.Output + run.Error);
        Assert.Equal(code, (int)run.Code);
    }

    [Fact]
    public void The_arrow_keys_recall_and_edit_earlier_commands()
    {
        ConsoleKey[] moves = [ConsoleKey.UpArrow, ConsoleKey.UpArrow, ConsoleKey.LeftArrow, ConsoleKey.Backspace];
        var keys = new Queue<ConsoleKeyInfo>([
            .. moves.Select(key => Key('\0', key)),
            Key('2', ConsoleKey.D2),
            Key('\r', ConsoleKey.Enter),
            Key('\u0004', ConsoleKey.D),
        ]);
        var editor = new LineEditor(keys.Dequeue, TextWriter.Null, ["why d1.", "list"]);
        Assert.Equal("why d2.", editor.Read());
        Assert.Null(editor.Read());

        static ConsoleKeyInfo Key(char character, ConsoleKey key) => new(character, key, false, false, false);
    }

    private string Verify(string program)
    {
        var run = Tool.Run("verify", scratch.Write("V.mommie", program), "--workers", "1");
        Assert.True(run.Code == ExitCode.Refuted, run.Output + run.Error);
        return run.Output;
    }
}
