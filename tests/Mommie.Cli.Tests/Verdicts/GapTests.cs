using System.Text.Json;
using System.Text.RegularExpressions;
using Mommie.Api;
using Mommie.Cli.Tests.Commands.Proving;
using Xunit;

namespace Mommie.Cli.Tests.Verdicts;

/// <summary>A gap leaves a program undecided until the line that the report prints is in the program.</summary>
public sealed partial class GapTests
{
    private const string Model = "MODEL m { D = { d1 }; }";

    private static string Door(string members, string claims = "", string models = Model) =>
        $$"""
            PROGRAM Doors
            ROLE Door D;
            NODE Door IN D {
              VAR Bool open <- FALSE;
              VAR Bool jammed <- FALSE;
              INPUT push();
              TRANSITION Push ON push() @@{ open <- TRUE; @@}
              {{members}}
            }
            INVARIANT Free : FORALL d IN D : !(d.open && d.jammed)
            {{claims}}
            {{models}}

            """;

    private static string Chain(string guard, string items) =>
        $$"""
            PROGRAM Chain
            ROLE Writer W;
            ROLE Reader R;
            FAULTS { W BYZANTINE AT MOST 1; }
            TYPE Op;
            TYPE Hash;
            EXTERN PURE Hash first();
            EXTERN PURE Hash next(Hash previous, Op op);
            RECORD Entry { Hash previous; Op op; Hash hash; }
            NODE Writer IN W { INPUT write(Op op); TRANSITION Write ON write(op) @@{ PUBLISH [ME, R, NOONE] Entry(first(), op, next(first(), op)); @@} }
            NODE Reader IN R {
              VAR SET<Op> seen <- {};
              TRANSITION Take WHEN [w W == 1, ME, NOONE] Entry e WHERE {{guard}} @@{ seen <- { e.op }; @@}
            }
            INVARIANT Few : FORALL r IN R : COUNT(r.seen) <= 1
            MODEL m { W = { w1 }; R = { r1 }; Op = { x }; {{items}} }

            """;

    private const string Stream = """
        PROGRAM Stream
        ROLE Sender S;
        ROLE Receiver R;
        RECORD Item { Bool good; }
        LINK Item;
        NODE Sender IN S { INPUT send(Bool b); TRANSITION Send ON send(b) @@{ PUBLISH [ME, R, NOONE] Item(b); @@} }
        NODE Receiver IN R {
          VAR Bool fine <- TRUE;
          TRANSITION Take WHEN [s S == 1, ME, NOONE] Item i WHERE i.good @@{ fine <- i.good; @@}
        }
        INVARIANT Fine : FORALL r IN R : r.fine
        MODEL m { S = { s1 }; R = { r1 }; INPUT send AT MOST 2; }

        """;

    private const string Alarm = "TRANSITION Alarm WHERE jammed @@{ jammed <- open; @@}";

    private static readonly string Named = Door(
        "VAR String name <- \"\"; INPUT paint(String s); TRANSITION Paint ON paint(s) @@{ name <- s; @@}",
        "INVARIANT Plain : FORALL d IN D : d.name == \"\""
    );

    private static readonly Dictionary<string, string> Programs = new()
    {
        ["EXPECT UNFIRED Door.Alarm;"] = Door(Alarm),
        ["EXPECT VACUOUS Safe;"] = Door("", "INVARIANT Safe : FORALL d IN D : d.jammed => d.open"),
        ["EXPECT UNCHECKED Shut;"] = Door(
            "",
            "INVARIANT Shut : FORALL d IN D : !d.open",
            "MODEL m { D = { d1 }; CHECK Free; }"
        ),
        ["EXPECT UNCHECKED Jams;"] = Door(
            "",
            "REACHABLE Jams : EXISTS d IN D : d.jammed",
            "MODEL m { D = { d1 }; CHECK Free; }"
        ),
        ["EXPECT UNSEARCHED Reader.Take;"] = Chain("e.hash == next(e.previous, e.op)", "EXTERN FREE;"),
        ["EXPECT UNSEARCHED Entry;"] = Chain("TRUE", "LIES Entry e {{ WHERE e.op != e.op; }}"),
        ["EXPECT BLOCKED Receiver.Take;"] = Stream,
        // Only the wider search has a second Item to block.
        ["EXPECT BLOCKED Receiver.Accept;"] = Stream.Replace("Take", "Accept").Replace("INPUT send AT MOST 2;", ""),
        ["EXPECT UNSEARCHED m;"] = Named,
    };

    public static TheoryData<string> Lines => [.. Programs.Keys];

    [GeneratedRegex("add this line to the program: (.*)")]
    private static partial Regex Advice();

    private static Outcome Verify(string program, params string[] options) =>
        Tool.RunWith(program, ["verify", "-", .. options]);

    private static string Advised(Outcome outcome)
    {
        Assert.True(outcome.Code == ExitCode.Undecided, outcome.Output);
        return Assert.Single(Advice().Matches(outcome.Output).Select(m => m.Groups[1].Value).Distinct());
    }

    private static void AssertQuiet(Outcome outcome)
    {
        Assert.True(outcome.Code == ExitCode.Ok, outcome.Output);
        Assert.DoesNotContain("warning", outcome.Output);
    }

    [Theory]
    [MemberData(nameof(Lines))]
    public void Pasting_the_printed_line_decides_a_gap_unless_the_check_is_strict(string line)
    {
        var program = Programs[line];

        Assert.Equal(line, Advised(Verify(program)));
        AssertQuiet(Verify(program + line));
        Assert.Equal(ExitCode.Undecided, Verify(program + line, "--strict").Code);
    }

    [Theory]
    [Integration]
    [MemberData(nameof(Lines))]
    public void Tlc_has_the_same_gaps(string line)
    {
        TlcTests.NeedsTlc();

        Assert.Equal(line, Advised(Tool.RunWith(Programs[line], "tlc", "-", "--workers", "1")));
    }

    [Fact]
    public void A_transition_without_a_name_can_be_stated_too()
    {
        var program = Door("INPUT kick(); ON kick() WHERE jammed @@{ jammed <- open; @@}");

        AssertQuiet(Verify(program + Advised(Verify(program))));
    }

    [Fact]
    public void A_captured_name_is_a_gap()
    {
        using var scratch = new Scratch();
        scratch.Write(
            "Base.mommie",
            """
            MODULE Base
            ROLE Peer P;
            RECORD Vote { Bool yes; }
            NODE Peer IN P { INIT @@{ PUBLISH [ME, P, NOONE] Vote(TRUE); @@} }
            INVARIANT Agreed : FORALL [voter, _, _] Vote v : v.yes
            """
        );
        const string Program = """
            PROGRAM Variant
            IMPORT "Base.mommie";
            CONST Peer voter;
            MODEL m { P = { p1, p2 }; voter = p1; }

            """;

        var line = Advised(Tool.Run("verify", scratch.Write("Variant.mommie", Program)));

        Assert.Equal("EXPECT CAPTURED voter;", line);
        AssertQuiet(Tool.Run("verify", scratch.Write("Variant.mommie", Program + line)));
    }

    [Fact]
    public void The_fix_for_a_single_string_gives_inputs_others()
    {
        const string Item = "BOUND \"a\" != \"b\";";

        Assert.Contains(Item, Verify(Named).Output);
        Assert.Equal(ExitCode.Refuted, Verify(Named.Replace("d1 };", $"d1 }}; {Item}")).Code);
    }

    [Fact]
    public void A_model_with_a_seeded_bug_checks_no_other_claim()
    {
        var program = Door(
            "",
            "INVARIANT Shut : FORALL d IN D : !d.open\nREACHABLE Jams : EXISTS d IN D : d.jammed",
            "MODEL good { D = { d1 }; CHECK Free; } MODEL bug { D = { d1 }; }\nEXPECT VIOLATED Shut IN bug;"
        );

        Assert.Equal("EXPECT UNCHECKED Jams;", Advised(Verify(program, "--model", "good")));
    }

    [Fact]
    public void A_premise_is_no_gap_while_an_unexpected_violation_cuts_another_search_short()
    {
        var program = Door(
            "",
            "INVARIANT Shut : FORALL d IN D : !d.open\nINVARIANT Safe : FORALL d IN D : d.open => !d.jammed",
            Model + "MODEL idle { D = { d1 }; INPUT push AT MOST 0; }"
        );

        Assert.DoesNotContain("EXPECT VACUOUS", Verify(program).Output);
        Assert.Contains("EXPECT VACUOUS Safe;", Verify(program + "EXPECT VIOLATED Shut IN m;").Output);
    }

    [Fact]
    public void An_input_without_any_string_is_a_gap()
    {
        static string Tagged(string items) =>
            Door(
                "VAR SET<String> tags <- {}; INPUT tag(SET<String> all); TRANSITION Tag ON tag(all) @@{ tags <- all; @@}",
                "INVARIANT Few : FORALL d IN D : COUNT(d.tags) <= 1",
                $"MODEL m {{ D = {{ d1 }}; {items} }}"
            );

        AssertQuiet(Verify(Tagged("") + Advised(Verify(Tagged("")))));
        Assert.Equal(ExitCode.Refuted, Verify(Tagged("BOUND \"a\" != \"b\";")).Code);
    }

    [Fact]
    public void A_line_about_a_transition_that_no_search_runs_is_not_stale() =>
        AssertQuiet(
            Verify(
                Door("OUTPUT rang(); TRANSITION Bell WHERE jammed @@{ EMIT rang(); @@}", "EXPECT UNFIRED Door.Bell;")
            )
        );

    [Fact]
    public void A_stale_line_fails_the_gate()
    {
        using var scratch = new Scratch();
        scratch.Write("Doors.mommie", Door("", "EXPECT VIOLATED Free IN m;"));

        var outcome = Tool.Run("gate", scratch.Root, "--update", "--hashes");

        Assert.Equal(ExitCode.Refuted, outcome.Code);
        Assert.Contains("error MOM4064", outcome.Output);
    }

    [Fact]
    public void A_line_states_only_its_own_gap()
    {
        var program = Door($"{Alarm} TRANSITION Siren WHERE jammed && open @@{{ jammed <- FALSE; @@}}");

        Assert.Equal("EXPECT UNFIRED Door.Siren;", Advised(Verify(program + "EXPECT UNFIRED Door.Alarm;")));
        AssertQuiet(Verify(program + "EXPECT UNFIRED Door.Alarm, Door.Siren;"));
    }

    [Theory]
    [InlineData("EXPECT UNFIRED Door.Push;")]
    [InlineData("EXPECT UNFIRED Door.Misspelt;")]
    [InlineData("EXPECT UNCHECKED Free;")]
    [InlineData("EXPECT VACUOUS Free;")]
    [InlineData("EXPECT VIOLATED Free IN m;")]
    [InlineData("EXPECT VIOLATED Free IN other;")]
    public void A_line_that_does_not_apply_is_reported(string line) =>
        Assert.Contains($"warning MOM4064: `{line}` does not apply", Verify(Door("") + line).Output);

    [Fact]
    public void An_expected_violation_is_still_a_violation()
    {
        var program = Door("", "INVARIANT Shut : FORALL d IN D : !d.open");

        Assert.False(Verification.Verify(program).Models[0].IsViolationExpected);
        Assert.False(Verification.Verify(program + "EXPECT VIOLATED Free IN m;").Models[0].IsViolationExpected);
        var report = Verification.Verify(program + "EXPECT VIOLATED Shut IN m;");
        Assert.True(report.Models[0].IsViolationExpected);
        Assert.Equal(Verdict.Refuted, report.Verdict);
        Assert.Equal("EXPECT UNCHECKED Free;", Assert.Single(report.Gaps).Line);
    }

    [Fact]
    public void A_program_of_seeded_bugs_alone_answers_for_its_own_claims_only()
    {
        using var scratch = new Scratch();
        const string Bug = "INVARIANT Shut : FORALL d IN D : !d.open\nEXPECT VIOLATED Shut IN m;";
        scratch.Write("Doors.mommie", Door(""));

        var variant = Tool.Run("verify", scratch.Write("Bug.mommie", $"PROGRAM Bug\nIMPORT \"Doors.mommie\";\n{Bug}"));

        Assert.DoesNotContain("MOM4013", variant.Output);
        Assert.Contains("as expected", variant.Output);
        Assert.Contains("no MODEL checks Free", Verify(Door("", Bug)).Output);
    }

    [Fact]
    public void An_importer_inherits_stated_gaps_but_no_expected_violation()
    {
        using var scratch = new Scratch();
        scratch.Write("Gap.mommie", Door(Alarm) + "EXPECT UNFIRED Door.Alarm; EXPECT VACUOUS Free;");
        scratch.Write(
            "Bug.mommie",
            Door("", "INVARIANT Shut : FORALL d IN D : !d.open") + "EXPECT VIOLATED Shut IN m;"
        );

        AssertQuiet(Tool.Run("verify", scratch.Write("A.mommie", "PROGRAM A\nIMPORT \"Gap.mommie\";")));
        Assert.Contains("as expected", Tool.Run("verify", scratch.PathOf("Bug.mommie")).Output);
        Assert.DoesNotContain(
            "as expected",
            Tool.Run("verify", scratch.Write("B.mommie", "PROGRAM B\nIMPORT \"Bug.mommie\";")).Output
        );
    }

    [Fact]
    public void What_another_model_exercises_is_no_gap_even_if_that_is_not_selected()
    {
        var program = Door("", models: Model + "MODEL idle { D = { d1 }; INPUT push AT MOST 0; }");

        AssertQuiet(Verify(program));
        AssertQuiet(Verify(program, "--model", "idle"));
        AssertQuiet(Verify(program, "--model", "m", "--set", "INPUT push AT MOST 0"));
        Assert.Equal(ExitCode.Undecided, Verify(program, "--model", "idle", "--strict").Code);
    }

    [Fact]
    public void Selecting_the_only_model_hides_no_gap() =>
        Assert.Equal("EXPECT UNFIRED Door.Alarm;", Advised(Verify(Door(Alarm), "--model", "m")));

    [Fact]
    public void The_table_and_json_name_the_gap()
    {
        Assert.Matches(@"m +undecided: a message may block its link", Verify(Stream).Output);
        var report = JsonElement.Parse(Verify(Stream, "--format", "json").Output);

        var gap = Assert.Single(report.GetProperty("gaps").EnumerateArray());
        Assert.Equal("EXPECT BLOCKED Receiver.Take;", gap.GetProperty("statement").GetString());
        Assert.Equal("m", gap.GetProperty("model").GetString());
        Assert.False(gap.GetProperty("stated").GetBoolean());
    }

    [Fact]
    public void Stating_a_gap_or_a_bound_changes_no_hash_and_stating_a_gap_no_tla()
    {
        static string Hash(string text) =>
            Core.Typing.Typing.programHash(Core.Syntax.Parser.parseProgram("P", text).Item1!.Value);
        static IEnumerable<string> Tla(string text) =>
            TlaEmitter.EmitCanonical(new SourceText("P.mommie", text)).Files.Select(f => f.Text);
        var stated = Door(Alarm, "EXPECT UNFIRED Door.Alarm;");

        Assert.Equal(Hash(Door(Alarm)), Hash(stated.Replace("d1 };", "d1 }; INPUT push AT MOST 1;")));
        Assert.Equal(Tla(Door(Alarm)), Tla(stated));
    }
}
