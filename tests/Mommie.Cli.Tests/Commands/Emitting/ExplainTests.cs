using System.Text.Json;
using Mommie.Testing;
using Xunit;

namespace Mommie.Cli.Tests.Commands.Emitting;

/// <summary><c>generate --explain</c>.</summary>
public sealed class ExplainTests : IDisposable
{
    private static readonly string Program = Repository.PathOf("specs", "PrimaryBackup", "PrimaryBackup.mommie");

    private readonly Scratch scratch = new();

    public void Dispose() => scratch.Dispose();

    [Fact]
    public void Growth_is_information_with_a_place_and_a_fix_and_the_files_are_still_written()
    {
        var outcome = Tool.Run("generate", Program, "--explain", "-o", scratch.PathOf("out"), "--format", "json");
        Assert.Equal(ExitCode.Ok, outcome.Code);
        Assert.NotEmpty(Directory.GetFiles(scratch.PathOf("out")));
        using var json = JsonDocument.Parse(outcome.Output);
        var accepted = json
            .RootElement.GetProperty("growth")
            .EnumerateArray()
            .Single(finding => finding.GetProperty("name").GetString() == "accepted");
        Assert.False(accepted.GetProperty("bounded").GetBoolean());
        Assert.Equal("variable", accepted.GetProperty("kind").GetString());
        Assert.Contains("accepted <- {}", File.ReadAllLines(Program)[accepted.GetProperty("line").GetInt32() - 1]);
        Assert.Contains("GHOST", accepted.GetProperty("mend").GetString());
    }

    [Fact]
    public void A_scan_has_its_line_and_a_rewrite_in_every_format()
    {
        const string Stale = """
            PROGRAM Stale
            ROLE Server S;
            RECORD Entry { Int slot; }
            NODE Server IN S {
              VAR Int odd <- 0;
              INPUT ask(Int n);
              TRANSITION Send ON ask(n) @@{ odd <- n % 2; PUBLISH [ME, S, NOONE] Entry(n); @@}
              TRANSITION Take WHEN [S >= 1, ME, NOONE] Entry e
              WHERE e.slot == odd @@{ odd <- 0; @@}
            }
            """;
        string Explain(string format) => Tool.RunWith(Stale, "generate", "-", "--explain", "--format", format).Output;

        using var json = JsonDocument.Parse(Explain("json"));
        var take = json.RootElement.GetProperty("matching")[1];
        var scan = take.GetProperty("steps").EnumerateArray().Single(s => s.GetProperty("kind").GetString() == "scan");
        Assert.Equal("Take", take.GetProperty("transition").GetString());
        Assert.Equal(9, scan.GetProperty("line").GetInt32());
        Assert.Equal("may grow", scan.GetProperty("extent").GetString());
        Assert.Contains("e.slot >= odd && e.slot <= odd", scan.GetProperty("mend").GetString());
        Assert.EndsWith("1 scan, of which 1 may grow: line 9", Explain("text").TrimEnd());
        Assert.Matches(@"\(9,.*info : Server\.Take: e\.slot == odd: SCAN", Explain("msbuild"));
    }

    [Theory]
    [InlineData("C", "acknowledgements")]
    [InlineData("S", "a verifier may restart")]
    public void Acknowledgements_bound_nothing_for_a_verifier_that_restarts(string restarting, string expected)
    {
        var program = $$"""
            PROGRAM Feed ROLE Client C; ROLE Server S; FAULTS { {{restarting}} RESTART; } RECORD Item { Int n; }
            NODE Client IN C { INPUT send(Int n); ON send(n) @@{ PUBLISH [ME, S, NOONE] Item(n); @@} }
            """;
        Assert.Contains(expected, Tool.RunWith(program, "generate", "-", "--explain").Output);
    }

    [Fact]
    public void Without_it_an_output_directory_is_required() =>
        Assert.Equal(ExitCode.Input, Tool.Run("generate", Program).Code);

    [Fact]
    public void A_program_with_errors_is_not_explained()
    {
        var outcome = Tool.RunWith("PROGRAM P\nNODE", "generate", "-", "--explain");
        Assert.Equal(ExitCode.Input, outcome.Code);
        Assert.DoesNotContain("bounded", outcome.Output);
    }
}
