using System.IO.Compression;
using System.Text.Json;
using Xunit;

namespace Mommie.Cli.Tests.Commands.Proving;

public sealed class TlcTests
{
    internal static void NeedsTlc()
    {
        if (Tool.Run("doctor", "--format", "json").Output is var health)
        {
            using var json = JsonDocument.Parse(health);
            var missing = json
                .RootElement.GetProperty("items")
                .EnumerateArray()
                .Where(i =>
                    i.GetProperty("name").GetString() is "java" or "tla2tools.jar"
                    && !i.GetProperty("found").GetBoolean()
                )
                .Select(i => i.GetProperty("name").GetString());
            if (missing.Any())
                Assert.Skip($"needs {string.Join(" and ", missing)}");
        }
    }

    [Fact]
    public void Tlc_and_the_embedded_checker_give_one_answer()
    {
        NeedsTlc();
        var program = Programs.Counter(Programs.Failing);
        var tlc = Tool.RunWith(program, "tlc", "-", "--workers", "1", "--continue", "--format", "json");
        // What the checker alone leaves out is searched, so that both count the same states.
        var own = Tool.RunWith(
            program,
            [
                "verify",
                "-",
                "--continue",
                "--format",
                "json",
                "--no-reduce",
                "placements",
                "--no-reduce",
                "symmetry",
                "--no-reduce",
                "lazy",
                "--no-reduce",
                "dead",
            ]
        );
        Assert.Equal((ExitCode.Refuted, ExitCode.Refuted), (tlc.Code, own.Code));
        using var a = JsonDocument.Parse(tlc.Output);
        using var b = JsonDocument.Parse(own.Output);
        Assert.Equal(
            Model(b).GetProperty("distinctStates").GetInt64(),
            Model(a).GetProperty("distinctStates").GetInt64()
        );
        Assert.Equal("Small", Model(a).GetProperty("violated").GetProperty("property").GetString());

        static JsonElement Model(JsonDocument report) => report.RootElement.GetProperty("models")[0];
    }

    [Fact]
    public void A_missing_jar_ends_with_2_and_says_where_to_get_it()
    {
        var outcome = Tool.RunWith(Programs.Counter(Programs.Holding), "tlc", "-", "--tla2tools", "no-such.jar");
        Assert.Equal(ExitCode.Input, outcome.Code);
        Assert.Contains("MOM5201", outcome.Output);
        Assert.Contains("no-such.jar", outcome.Output);
    }

    [Fact]
    public void An_unknown_model_ends_with_2()
    {
        var outcome = Tool.RunWith(Programs.Counter(Programs.Holding), "tlc", "-", "--model", "none");
        Assert.Equal(ExitCode.Input, outcome.Code);
        Assert.Contains("MOM8006", outcome.Output);
    }

    [Fact]
    public void A_mistyped_option_does_not_reach_tlc()
    {
        var outcome = Tool.RunWith(Programs.Counter(Programs.Holding), "tlc", "-", "--modle", "small");
        Assert.Equal(ExitCode.Input, outcome.Code);
        Assert.Contains("MOM8001: Unrecognized command or argument '--modle'", outcome.Output);
    }

    [Theory]
    [InlineData("--depth requires --simulate", "--depth", "5")]
    [InlineData("--seed requires --simulate", "--seed", "5")]
    [InlineData("--host requires --distributed", "--host", "h")]
    [InlineData("--port requires --distributed", "--port", "9")]
    [InlineData("--states requires --checkpoint", "--states", "d")]
    [InlineData("--checkpoint needs a directory", "--checkpoint", "5", "--model", "small")]
    [InlineData("a checkpoint saves the search of a single MODEL", "--checkpoint", "5", "--states", "d")]
    [InlineData("a checkpoint saves the search of a single MODEL", "--recover", "d")]
    [InlineData("--simulate cannot be combined with --continue", "--simulate", "5", "--continue")]
    [InlineData("--simulate cannot be combined with --distributed", "--simulate", "5", "--distributed", "2")]
    [InlineData("--distributed cannot be combined with --workers", "--distributed", "2", "--workers", "1")]
    [InlineData("--export cannot be combined with --simulate", "--export", "d", "--simulate", "5")]
    [InlineData("--simulate expects a number of at least 1, found 0", "--simulate", "0")]
    [InlineData("'-recover' cannot be passed directly to TLC", "--", "-recover", "d")]
    [InlineData("'-dfid' cannot be passed directly to TLC", "--", "-dfid", "3")]
    [InlineData("'-lncheck off' is not passed on to TLC", "--", "-gzip", "-lncheck", "off")]
    [InlineData("'-userFile' is not passed on to TLC", "--", "-userFile", "said.txt")]
    public void Options_that_do_not_go_together_end_with_2(string message, params string[] options)
    {
        var outcome = Tool.RunWith(Programs.Counter(Programs.Holding), ["tlc", "-", .. options]);
        Assert.Equal(ExitCode.Input, outcome.Code);
        Assert.Contains($"MOM8001: {message}", outcome.Output + outcome.Error);
    }

    [Theory]
    [InlineData(2, "", "")]
    [InlineData(2, "big.example", "MOM5209")]
    [InlineData(-1, "", "")]
    public void Open_ports_are_announced_if_a_host_is_given(int workers, string host, string code) =>
        Assert.Equal(
            code,
            string.Concat(Api.TlcRunner.Warnings(new() { Distributed = workers, Host = host }).Select(d => d.Code))
        );

    [Fact]
    public void A_jar_without_a_distributed_mode_is_refused_before_anything_is_started()
    {
        NeedsTlc();
        using var scratch = new Scratch();
        var jar = scratch.PathOf("tla2tools.jar");
        using (var archive = ZipFile.Open(jar, ZipArchiveMode.Create))
        using (var entry = archive.CreateEntry("tlc2/tool/fp/FPSet.class").Open())
            entry.Write("tlc2/tool/fp/FPSet java/lang/Object"u8);
        var outcome = Tool.RunWith(
            Programs.Counter(Programs.Holding),
            "tlc",
            "-",
            "--distributed",
            "2",
            "--tla2tools",
            jar
        );
        Assert.Equal(ExitCode.Input, outcome.Code);
        Assert.Contains("MOM5206", outcome.Output);
    }

    [Fact]
    [Long]
    public void A_simulation_that_finds_nothing_ends_with_3()
    {
        NeedsTlc();
        var outcome = Tool.RunWith(
            Programs.Counter(Programs.Holding),
            ["tlc", "-", "--simulate", "5", "--depth", "4", "--seed", "3"]
        );
        Assert.Equal(ExitCode.Undecided, outcome.Code);
        Assert.Contains("(seed 3)", outcome.Output);
    }

    [Fact]
    [Long]
    public void Options_of_tlc_that_change_no_answer_are_passed_on()
    {
        NeedsTlc();
        using var scratch = new Scratch();
        var states = scratch.PathOf("states");
        var outcome = Tool.RunWith(
            Programs.Counter(Programs.Holding),
            ["tlc", "-", "--workers", "1", "--", "-fp", "2", "-gzip", "-nowarning", "-dump", states]
        );
        Assert.Equal(ExitCode.Ok, outcome.Code);
        Assert.True(File.Exists(states + ".dump"));
    }

    [Fact]
    public void An_export_is_a_directory_with_a_script()
    {
        using var scratch = new Scratch();
        var target = scratch.PathOf("ci");
        var outcome = Tool.RunWith(Programs.Counter(Programs.Failing), "tlc", "-", "--export", target);
        Assert.Equal(ExitCode.Ok, outcome.Code);
        Assert.Contains(" violated Small ", File.ReadAllText(Path.Combine(target, "expected.txt")));
        if (!OperatingSystem.IsWindows())
            Assert.True(File.GetUnixFileMode(Path.Combine(target, "check.sh")).HasFlag(UnixFileMode.UserExecute));
    }
}
