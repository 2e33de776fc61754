using Xunit;

namespace Mommie.Cli.Tests.Clusters;

/// <summary>OUTPUTs that nodes emit while <c>run</c> is still starting the cluster.</summary>
[Collection("runs")]
[Integration]
public sealed class EarlyOutputTests : IDisposable
{
    private const string Expectations = "expect w1 awake 1\nexpect w2 awake 1\n";

    private readonly Scratch scratch = new();

    public void Dispose() => scratch.Dispose();

    [Fact]
    [Long]
    public void A_file_of_calls_can_expect_them()
    {
        var run = Run("", "--calls", scratch.Write("wake.calls", Expectations));
        Assert.True(run.Code == ExitCode.Ok, run.Output + run.Error);
        Assert.Contains("2 of 2 OUTPUTs", run.Output);
    }

    [Fact]
    [Long]
    public void The_shell_prints_them_and_can_expect_them()
    {
        var run = Run(Expectations, "--shell");
        Assert.Contains("w1 awake(1)\n", run.Output);
        Assert.DoesNotContain("nothing came", run.Output);
    }

    private Outcome Run(string input, params string[] options)
    {
        const string program = """
            PROGRAM Wake
            ROLE Worker W;
            NODE Worker IN W { OUTPUT awake(Int n); INIT @@{ EMIT awake(1); @@} }
            """;
        return Tool.RunWith(
            input,
            [
                "run",
                scratch.Write("Wake.mommie", program),
                "--deployment",
                scratch.Write("wake.deploy", "DEPLOYMENT wake FOR Wake\n[Authentication] * -> * : HMAC-SHA256;\n"),
                "--members",
                "W=2",
                "--allow-unproved",
                .. options,
            ]
        );
    }
}
