using System.Text.RegularExpressions;
using Xunit;

namespace Mommie.Cli.Tests.Clusters;

/// <summary>
/// Every proved deployment of specs/ runs, everybody is answered, and the reference semantics has every step.
/// The integration tier runs one with relays and quorums; it simulates batches and notaries in AttackTests.
/// </summary>
[Collection("runs")]
[Integration]
public sealed partial class DeploymentRunTests
{
    private static IReadOnlyList<string> Proved =>
        [
            .. Directory
                .GetFiles(Repository.PathOf("specs"), "*.deploy", SearchOption.AllDirectories)
                .Select(f => Path.GetRelativePath(Repository.PathOf("specs"), f).Replace('\\', '/'))
                .Where(f => !f.Contains("/refuted/", StringComparison.Ordinal))
                .Select(f => f[..^".deploy".Length])
                .Order(StringComparer.Ordinal),
        ];

    [Fact]
    public void A_deployment_with_relays_and_quorums_runs() => Run("PrimaryBackup/disseminated");

    [Fact]
    [Long]
    [Campaign(Campaigns.Commands)]
    public void A_proved_deployment_runs() =>
        Seeded.Sample(Proved, count: 3, Run, fits: deployment =>
            !deployment.EndsWith("/large", StringComparison.Ordinal) || Seeded.HasMinutes(2)
        );

    private static void Run(string deployment)
    {
        var file = Repository.PathOf(["specs", .. $"{deployment}.deploy".Split('/')]);
        var program = ProgramName().Match(File.ReadAllText(file)).Groups[1].Value;
        var source = Path.Combine(Path.GetDirectoryName(file)!, program + ".mommie");
        string[] load = File.Exists(Path.ChangeExtension(source, ".calls")) ? [] : ["--requests", "60"];
        string[] patience = TimeoutsOf(program, deployment) is { } timeouts ? ["--timeout", timeouts] : [];
        using var scratch = new Scratch();
        var traces = scratch.PathOf("traces");
        var run = Tool.Run(["run", source, "--deployment", file, "--trace", traces, .. load, .. patience]);
        Assert.True(run.Code == ExitCode.Ok, run.Output + run.Error);
        Assert.Matches("(requests/s \\(60 of 60 in|([0-9]+) of \\2 OUTPUTs? came)", run.Output);
        var replay = Tool.Run("replay", source, traces);
        Assert.True(replay.Code == ExitCode.Ok, replay.Output + replay.Error);
        Assert.DoesNotContain("trusts the statements", replay.Output);
    }

    // Signatures take long on a busy machine, as do 26 processes, and a change of leader is no part of this.
    private static string? TimeoutsOf(string program, string deployment) =>
        program.StartsWith("Pbft", StringComparison.Ordinal) ? "requestTimeout=20s,newViewTimeout=40s"
        : program == "Raft" ? "electionTimeout=3s"
        : program == "Tendermint" ? "timeoutPropose=60s"
        : program == "TwoPhase" ? "voteTimeout=60s"
        : deployment.EndsWith("/large", StringComparison.Ordinal) ? "patience=30s"
        : deployment is "HotStuff/signed" or "Simplex/signed" or "Zyzzyva/signed" ? "patience=60s"
        : null;

    [GeneratedRegex("DEPLOYMENT \\w+ FOR (\\w+)")]
    private static partial Regex ProgramName();
}
