using System.Text;
using System.Text.Json;
using Xunit;

namespace Mommie.Cli.Tests.Optimizing;

[Collection("runs")]
[Integration]
public sealed class OptimizeCommandTests : IDisposable
{
    private readonly Scratch scratch = new();

    private string Output => scratch.PathOf("fast.deploy");

    public void Dispose() => scratch.Dispose();

    [Fact]
    [Long]
    public void It_writes_a_proved_file_in_the_encoding_of_its_input()
    {
        var input = scratch.PathOf("open.deploy");
        File.WriteAllText(input, "// Grüße\r\n" + Shop.Authenticated.ReplaceLineEndings("\r\n"), Encoding.Unicode);
        var calls = scratch.Write("one.calls", "c1 buy x\nexpect c1 bought 1\n");
        var outcome = Tool.Run("optimize", Program(), "--deployment", input, "--calls", calls, "-o", Output);
        Assert.True(outcome.Code == ExitCode.Ok, outcome.Output + outcome.Error);
        Assert.Contains("MOM3141: no CITING uses Order", outcome.Output);
        Assert.Matches(@"SIMULATED, PER REQUEST\n.* chosen\n", outcome.Output);
        Assert.StartsWith("\uFEFF// Grüße\r\n", Encoding.Unicode.GetString(File.ReadAllBytes(Output)));
        Assert.Equal(
            ExitCode.Ok,
            Tool.Run("verify", Program(), "--no-models", "--no-advice", "--deployment", Output).Code
        );
    }

    [Fact]
    public void Without_a_solution_it_names_the_obligation_at_the_users_line()
    {
        var outcome = Optimize(Shop.Constants + "[Authentication] K -> * : ?;\n\n\n  S -> C : Plain;\n");
        Assert.Equal(ExitCode.Refuted, outcome.Code);
        Assert.Matches(
            @"open.deploy\(7,3,.*MOM3140: no choice of mechanisms proves AUTHENTIC for Sold",
            outcome.Output
        );
        Assert.False(File.Exists(Output));
    }

    [Theory]
    [InlineData(Shop.Open + "  X -> C : ?;", "(6,3,6,4): error MOM3002")]
    [LongData(Shop.Open, "error MOM6009", "--call", "sell x")]
    [InlineData(Shop.Open, "--seconds needs --measure", "--seconds", "1")]
    public void Bad_input_is_reported(string deployment, string message, params string[] options)
    {
        var outcome = Optimize(deployment, options);
        Assert.Equal(ExitCode.Input, outcome.Code);
        Assert.Contains(message, outcome.Output + outcome.Error);
        Assert.False(File.Exists(Output));
    }

    [Fact]
    public void It_never_overwrites_the_program()
    {
        var outcome = Tool.Run(
            "optimize",
            Program(),
            "--deployment",
            scratch.Write("a.deploy", Shop.Open),
            "-o",
            Program()
        );
        Assert.Equal(ExitCode.Input, outcome.Code);
        Assert.Equal(Shop.Program, File.ReadAllText(scratch.PathOf("Shop.mommie")));
    }

    [Theory]
    [InlineData(0)]
    [LongData(1500)]
    public void Interrupted_it_writes_nothing(int milliseconds)
    {
        using var interrupt = new CancellationTokenSource(TimeSpan.FromMilliseconds(milliseconds));
        var outcome = Tool.RunIn(
            new Terminal { Interrupted = interrupt.Token },
            [
                "optimize",
                Program(),
                "--deployment",
                scratch.Write("a.deploy", Shop.Open),
                "--clients",
                "500",
                "-o",
                Output,
            ]
        );
        Assert.Equal(ExitCode.Undecided, outcome.Code);
        Assert.False(File.Exists(Output));
    }

    [Fact]
    [Long]
    public void Measured_runs_send_what_the_simulation_predicts()
    {
        var outcome = Optimize(Shop.Open, "--clients", "1", "--measure", "--seconds", "1", "--format", "json");
        Assert.True(outcome.Code == ExitCode.Ok, outcome.Output + outcome.Error);
        using var json = JsonDocument.Parse(outcome.Output);
        var measured = json
            .RootElement.GetProperty("alternatives")
            .EnumerateArray()
            .Where(a => a.GetProperty("measured").ValueKind == JsonValueKind.Object)
            .ToList();
        Assert.InRange(measured.Count, 2, 3);
        Assert.True(measured[0].GetProperty("chosen").GetBoolean());
        foreach (var alternative in measured)
        {
            double Ratio(string name) =>
                alternative.GetProperty("measured").GetProperty(name).GetDouble()
                / alternative.GetProperty("simulated").GetProperty(name).GetDouble();
            Assert.InRange(Ratio("messages"), 0.98, 1.02);
            Assert.InRange(Ratio("bytes"), 0.85, 1.15);
        }
    }

    [Theory]
    [Long]
    [InlineData("", true)]
    [InlineData("[Batching] K -> S : 8 / 1us;", false)]
    public void Run_points_to_it_when_unbatched_tokens_dominate(string batching, bool advises)
    {
        var deployment = scratch.Write("slow.deploy", Shop.Open.Replace("?", "RSA-3072") + batching);
        var outcome = Tool.Run("run", Program(), "--deployment", deployment, "--requests", "300");
        Assert.True(outcome.Code == ExitCode.Ok, outcome.Output + outcome.Error);
        Assert.Equal(advises, outcome.Output.Contains("nothing is batched; `mommie optimize --clients 4`"));
    }

    private string Program() => scratch.Write("Shop.mommie", Shop.Program);

    private Outcome Optimize(string deployment, params string[] options) =>
        Tool.Run([
            "optimize",
            Program(),
            "--deployment",
            scratch.Write("open.deploy", deployment),
            "-o",
            Output,
            .. options,
        ]);
}
