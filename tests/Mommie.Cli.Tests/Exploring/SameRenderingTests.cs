using System.Text.Json;
using Mommie.Api;
using Mommie.Tooling.Input;
using Xunit;

namespace Mommie.Cli.Tests.Exploring;

/// <summary>A counterexample looks in the explorer exactly as on its own page: the verdict, its cause, the loop and every step.</summary>
public sealed class SameRenderingTests
{
    /// <summary>Each violated MODEL of the manifests, with the number of walks that find its violation, or 0 for a search.</summary>
    public static TheoryData<string, string, int> Violated()
    {
        var all = new TheoryData<string, string, int>();
        foreach (
            var manifest in Directory.GetFiles(Repository.PathOf("specs"), "manifest.json", SearchOption.AllDirectories)
        )
        {
            var protocol = Path.GetRelativePath(Repository.PathOf("specs"), Path.GetDirectoryName(manifest)!);
            using var json = JsonDocument.Parse(File.ReadAllText(manifest));
            foreach (var program in json.RootElement.GetProperty("programs").EnumerateArray())
            foreach (
                var model in program.TryGetProperty("models", out var models) ? models.EnumerateArray().ToList() : []
            )
                if (model.GetProperty("verdict").ValueEquals("violated"))
                    all.Add(
                        $"{protocol}/{program.GetProperty("file").GetString()}",
                        model.GetProperty("name").GetString() ?? "",
                        model.TryGetProperty("walks", out var walks) ? walks.GetInt32() : 0
                    );
        }

        return all;
    }

    [Theory]
    [Long]
    [MemberData(nameof(Violated))]
    public Task Every_counterexample_of_the_specs_opens(string program, string model, int walks) =>
        Compare(Explored.Spec(program), model, walks);

    [Theory]
    [Integration]
    [InlineData("Bracha/BrachaAuthenticated.mommie", "totality", "nothing more happens")]
    [InlineData("PrimaryBackup/PrimaryBackupUntil.mommie", "forgotten", ": receives")]
    [InlineData("Pbft/PbftUncheckedCertificates.mommie", "one", "evaluation error in EnterNewView")]
    [InlineData("Raft/RaftRestarts.mommie", "forgets", "CommitRises is violated")]
    [InlineData("AlternatingBit/AlternatingBitIgnored.mommie", "lossy", "class=\"links queued\"")]
    public async Task Each_kind_of_counterexample_opens(string program, string model, string shown) =>
        Assert.Contains(shown, await Compare(Explored.Spec(program), model));

    [Fact]
    public async Task A_loop_with_a_lost_statement_opens()
    {
        using var scratch = new Scratch();
        var run = await Compare(scratch.Write("Lookup.mommie", Explored.Lookup), "lossy");
        Assert.All(["repeated for ever", "class=\"said lost\"", "Reply() at step 3"], part =>
            Assert.Contains(part, run)
        );
    }

    private static string? Refute(string program, string model, int walks, bool isUniform)
    {
        var options = new VerifyOptions
        {
            Models = [model],
            Simulate = walks,
            UniformWalks = isUniform,
            Workers = 1,
            Advice = false,
        };
        var source = new Files(Stream.Null).ReadProgram(program);
        var report = Verifier.Verify(
            source,
            [],
            options,
            new Progress<Api.Progress>(),
            TestContext.Current.CancellationToken
        );
        return Assert.Single(report.Models).Violated?.Recorded;
    }

    private static async Task<string> Compare(string program, string model, int walks = 0)
    {
        // As in the gate, walks may have been recorded with either scheduler.
        var recorded = Refute(program, model, walks, isUniform: false)
            ?? Refute(program, model, walks, isUniform: true);
        Assert.NotNull(recorded);
        using var scratch = new Scratch();
        var trace = scratch.Write("run.jsonl", recorded);
        Assert.Equal(ExitCode.Ok, Tool.Run("trace", trace, "--html", scratch.PathOf("run.html")).Code);
        var own = File.ReadAllText(scratch.PathOf("run.html"));

        await using var page = await ServedPage.Start(program, "--trace", trace);
        var run = page.Html("run");
        Assert.Matches("<h1><b>.* in MODEL .*\n<div class=\"why\">(.|\n)*class=\"conjunct\"", run);
        Assert.Equal(
            own[own.IndexOf("<header", StringComparison.Ordinal)..own.LastIndexOf("</div>", StringComparison.Ordinal)],
            run
        );
        // The run is not just a picture: it can be changed.
        Assert.Equal("", await page.Send("back"));
        Assert.DoesNotContain("<g class=\"cycle\"", page.Html("run"));
        return run;
    }
}
