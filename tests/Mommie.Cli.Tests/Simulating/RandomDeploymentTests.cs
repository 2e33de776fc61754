using System.Text.Json;
using System.Text.RegularExpressions;
using Mommie.Testing.Random;
using Xunit;
using RandomPrograms = Mommie.Testing.Random.Programs;

namespace Mommie.Cli.Tests.Simulating;

/// <summary>Proves random deployments of random programs, and lets the simulator attack them.</summary>
public sealed class RandomDeploymentTests
{
    private const string Steps = "1500";

    // The test runner holds back Console.Error until a test ends.
    private static readonly StreamWriter Progress = new(Console.OpenStandardError()) { AutoFlush = true };

    [Fact]
    public void No_attack_breaks_a_proved_deployment()
    {
        var (first, size) = TestTier.Seeds ?? (17, TestTier.Size(7, 1_000));
        var results = new List<Result>();
        foreach (var seed in Enumerable.Range(first, size))
        {
            if (RandomPrograms.typed(RandomPrograms.generate(seed)) is not { IsOk: true } typed)
                continue;
            var pair = Deployments.generate(typed.ResultValue, seed);
            results.Add(Compare(pair));
            if (size == 1)
                Progress.WriteLine($"{pair.Program}\n{pair.Deployment}");
            if (TestTier.Seeds is not null || TestTier.IsLong || results[^1].Fault is not null)
                Progress.WriteLine($"seed {seed}: {results[^1].Kind} {results[^1].Fault}");
        }

        foreach (var (kind, count) in results.CountBy(r => r.Kind).OrderBy(c => c.Key, StringComparer.Ordinal))
            Progress.WriteLine($"{count, 8}  {kind}");
        Assert.Empty(results.Select(r => r.Fault).OfType<string>());
        if (TestTier.Seeds is null)
        {
            Assert.Contains(results, r => r.Kind == "proved, and withstood");
            Assert.Contains(results, r => r.Kind == "refuted, and broken");
        }
    }

    // What the simulator did to the deployment; null if nothing, or if the program itself failed.
    private static string? AttackOf(Outcome run)
    {
        using var json = JsonDocument.Parse(run.Output);
        return
            json.RootElement.TryGetProperty("failure", out var failure)
            && failure.ValueKind == JsonValueKind.Object
            && failure.GetProperty("kind").GetString() == "deployment"
            ? $"{failure.GetProperty("message").GetString()} {string.Join(' ', failure.GetProperty("attack").EnumerateArray())}"
            : null;
    }

    private static Result Compare(Deployments.Pair pair)
    {
        using var scratch = new Scratch();
        string[] files =
        [
            scratch.Write("T.mommie", pair.Program),
            "--deployment",
            scratch.Write("t.deploy", pair.Deployment),
        ];
        var proof = Tool.Run(["verify", .. files, "--no-models", "--no-advice"]);
        if (proof.Code is not (ExitCode.Ok or ExitCode.Refuted))
            return Inconclusive("verify", proof);

        var verdict = proof.Code == ExitCode.Ok ? "proved" : "refuted";
        string[] options = ["--members", pair.Members, "--allow-unproved", "--no-invariants", "--format", "json"];
        var run = Tool.Run(["simulate", .. files, .. options, "--steps", Steps]);
        if (run.Code is not (ExitCode.Ok or ExitCode.Refuted))
            return Inconclusive($"{verdict}, simulate", run);

        var attack = AttackOf(run);
        var ending =
            attack is not null ? "and broken"
            : run.Code == ExitCode.Ok ? "and withstood"
            : "but the program fails";
        return new($"{verdict}, {ending}", verdict == "proved" ? attack : null);
    }

    private static Result Inconclusive(string command, Outcome outcome)
    {
        var text = outcome.Error + outcome.Output;
        var code = Regex.Match(text, @"(?<=error |""code"": "")MOM\d+").Value;
        // A syntax error is the generator's fault.
        var isFault = outcome.Code == ExitCode.Internal || code.StartsWith("MOM1", StringComparison.Ordinal);
        return new($"{command} ends with exit code {(int)outcome.Code} {code}", isFault ? text : null);
    }

    private sealed record Result(string Kind, string? Fault);
}
