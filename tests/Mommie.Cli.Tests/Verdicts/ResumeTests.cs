using System.Text.RegularExpressions;
using Xunit;

namespace Mommie.Cli.Tests.Verdicts;

/// <summary>A checkpoint belongs to one search, and resuming it gives the report of a fresh one.</summary>
public sealed class ResumeTests
{
    // `Early` is exercised only before the checkpoint, `Late` only after it, and `Never` not at all.
    private const string Walk = """
        PROGRAM Walk
        ROLE Robot R;
        NODE Robot IN R {
          VAR Int north <- 0;
          VAR Int east <- 0;
          VAR Int marked <- 0;
          INPUT up();
          INPUT right();
          TRANSITION Up ON up() @@{ north <- north + 1; @@}
          TRANSITION Right ON right() @@{ east <- east + 1; @@}
        }
        INVARIANT Early : FORALL r IN R : r.north + r.east == 0 => r.marked == 0
        INVARIANT Late : FORALL r IN R : r.north + r.east == 200 => r.marked == 0
        INVARIANT Never : FORALL r IN R : r.north < 0 => r.marked == 0
        MODEL m { R = { r1 }; INPUT up AT MOST 100; INPUT right AT MOST 100; }
        """;

    [Fact]
    public void A_resumed_search_finds_the_same_vacuity()
    {
        using var scratch = new Scratch();
        string[] verify = ["verify", scratch.Write("Walk.mommie", Walk), "--model", "m", "--strict"];
        var fresh = Tool.Run(verify);
        var resumed = Tool.Run([.. verify, "--resume", Interrupted(scratch, verify)]);
        Assert.Contains("Never holds in MODEL m only vacuously", fresh.Output, StringComparison.Ordinal);
        Assert.Equal((fresh.Code, Untimed(fresh)), (resumed.Code, Untimed(resumed)));

        static string Untimed(Outcome run) => Regex.Replace(run.Output, @" +[\d.]+$", "", RegexOptions.Multiline);
    }

    [Fact]
    public void A_resumed_search_warns_of_an_integer_that_no_lie_has()
    {
        using var scratch = new Scratch();
        var program = Walk.Replace("NODE", "ROLE Liar L; FAULTS { L BYZANTINE; } RECORD Mark { Int n; } NODE")
            .Replace("TRANSITION Up", "TRANSITION Hear WHEN [_, ME, NOONE] Mark(7) @@{ marked <- 0; @@} TRANSITION Up")
            .Replace("R = {", "L = { l1 }; R = {");
        string[] verify = ["verify", scratch.Write("Walk.mommie", program), "--model", "m", "--budget", "wider=0"];
        Assert.Contains("MOM4034", Tool.Run([.. verify, "--resume", Interrupted(scratch, verify)]).Output);
    }

    [Fact]
    public void A_checkpoint_belongs_to_the_changed_model()
    {
        using var scratch = new Scratch();
        string[] verify = ["verify", scratch.Write("Walk.mommie", Walk), "--model", "m"];
        string[] changed = [.. verify, "--set", "INPUT up AT MOST 101"];
        var checkpoint = Interrupted(scratch, changed);

        Assert.Contains("MOM4030", Tool.Run([.. verify, "--resume", checkpoint]).Output);
        Assert.Contains("holds in changed MODEL m", Tool.Run([.. changed, "--resume", checkpoint]).Output);
    }

    [Fact]
    public void An_edit_of_the_proof_file_invalidates_the_checkpoint()
    {
        using var scratch = new Scratch();
        string[] verify = ["verify", scratch.Write("Walk.mommie", Walk), "--model", "m", "--lemmas"];
        scratch.Write("Walk.proof", "PROOF OF Walk\nLEMMA Far : FORALL r IN R : r.north != -1\n");
        var checkpoint = Interrupted(scratch, verify);
        Assert.Equal(ExitCode.Ok, Tool.Run([.. verify, "--resume", checkpoint]).Code);

        scratch.Write("Walk.proof", "PROOF OF Walk\nLEMMA Far : FORALL r IN R : r.north != 1\n");
        Assert.Contains("MOM4030", Tool.Run([.. verify, "--resume", checkpoint]).Output, StringComparison.Ordinal);
    }

    [Fact]
    [Integration]
    public void An_edit_of_an_imported_file_invalidates_the_checkpoint()
    {
        using var scratch = new Scratch();
        var imported = scratch.Write("Walk.mommie", Walk);
        var variant = scratch.Write(
            "Variant.mommie",
            "PROGRAM Variant\nIMPORT \"Walk.mommie\";\nEXPECT VACUOUS Never;"
        );
        string[] verify = ["verify", variant, "--model", "m"];
        var checkpoint = Interrupted(scratch, verify);
        Assert.Equal(ExitCode.Ok, Tool.Run([.. verify, "--resume", checkpoint]).Code);

        // A comment leaves the typed program as it was, so only the text can show this edit.
        File.WriteAllText(imported, "// moved down\n" + Walk);
        Assert.Contains("MOM4030", Tool.Run([.. verify, "--resume", checkpoint]).Output, StringComparison.Ordinal);
    }

    private static string Interrupted(Scratch scratch, string[] verify)
    {
        var checkpoint = scratch.PathOf("checkpoint");
        Assert.Equal(ExitCode.Undecided, Tool.Run([.. verify, "--checkpoint", checkpoint, "--memory", "1MB"]).Code);
        return checkpoint;
    }
}
