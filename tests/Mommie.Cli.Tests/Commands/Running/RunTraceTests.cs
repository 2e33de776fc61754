using System.Diagnostics;
using Mommie.Testing;
using Xunit;

namespace Mommie.Cli.Tests.Commands.Running;

/// <summary>What hand-written nodes write is a trace for the tool. The nodes are those of samples/PrimaryBackup.</summary>
public sealed class RunTraceTests : IDisposable
{
    private static readonly string Program = Repository.PathOf("specs", "PrimaryBackup", "PrimaryBackup.mommie");

    private readonly Scratch scratch = new();

    public void Dispose() => scratch.Dispose();

    [Fact]
    public void A_run_is_replayed_and_shown()
    {
        var trace = Record();
        var replayed = Tool.Run("replay", Program, trace);
        Assert.True(replayed.Code == ExitCode.Ok, replayed.Output);
        Assert.Contains("all valid", replayed.Output);

        var page = scratch.PathOf("run.html");
        Assert.Equal(ExitCode.Ok, Tool.Run("trace", trace, "--html", page).Code);
        Assert.Contains("put&#160;colour=red", File.ReadAllText(page));
    }

    [Fact]
    public void One_node_is_enough()
    {
        var lines = File.ReadAllLines(Record("r2"));
        Assert.All(lines.Skip(1), line => Assert.Contains("\"node\":\"r2\"", line));
        var replayed = Tool.Run("replay", Program, scratch.PathOf("run.trace"), "--no-invariants");
        Assert.True(replayed.Code == ExitCode.Ok, replayed.Output);
        Assert.Contains("covers r2, and trusts the statements of other nodes", replayed.Output);

        // What it does not get it cannot have used.
        var order = lines.First(l => l.Contains("\"deliver\"") && l.Contains("\"Order\""));
        var altered = scratch.Write("altered.trace", string.Join('\n', lines.Where(l => l != order)));
        Assert.Equal(ExitCode.Refuted, Tool.Run("replay", Program, altered).Code);
    }

    [Fact]
    public void A_wrong_body_is_found_in_its_trace()
    {
        var replayed = Tool.Run("replay", Program, Record("--off-by-one"));
        Assert.Equal(ExitCode.Refuted, replayed.Code);
        Assert.Contains("executeSeqNo", replayed.Output);
        Assert.Contains("becomes 1, the trace says 2", replayed.Output);
    }

    private string Record(params string[] more)
    {
        var sample = Repository.PathOf("samples", "PrimaryBackup", "bin", "Release", "net11.0", "PrimaryBackup.dll");
        var trace = scratch.PathOf("run.trace");
        var start = new ProcessStartInfo("dotnet", [sample, "--record", trace, .. more])
        {
            RedirectStandardOutput = true,
        };
        using var process = Process.Start(start)!;
        var output = process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        Assert.True(process.ExitCode == (more.Contains("--off-by-one") ? 1 : 0), output);
        return trace;
    }
}
