using System.Text.Json;
using System.Text.RegularExpressions;
using Mommie.Testing;
using Xunit;

namespace Mommie.Cli.Tests.Simulating;

/// <summary>
/// The simulator does to a refuted deployment what <c>verify</c> says that can be done to it, and finds nothing to do to a proved
/// one. Tests attack a sample of specs/, and the campaign all of it.
/// </summary>
public sealed partial class AttackTests
{
    // What nobody may be trusted with shows in what others are made to believe, or never believe.
    private static readonly Dictionary<string, string> Shown = new()
    {
        ["PrimaryBackup/refuted/notary-circle"] = "LIVE",
    };

    // Their tokens fit a second statement, which refutes BIND, but INTAKE drops every such statement of these programs.
    // A_token_that_omits_a_part_turns_one_statement_into_another runs both attacks on a program that admits them.
    private static readonly string[] Unexploitable =
    [
        "Paxos/refuted/type-confusion",
        "PrimaryBackup/refuted/reflection",
        "PrimaryBackup/refuted/signature-without-type",
    ];

    // The first breaks an INVARIANT and no statement: see DriftingClockTests. The second needs a program that cites.
    private static readonly string[] RunElsewhere = ["Lease/refuted/tight", "Verdicts/refuted/few-attest"];

    /// <summary>The refuted deployments of specs/ whose programs admit the attack.</summary>
    private static IEnumerable<string> Refuted =>
        Deployments().Where(d => d.Contains("/refuted/")).Except([.. Unexploitable, .. RunElsewhere]);

    [Theory]
    [InlineData("PrimaryBackup/refuted/digest")]
    [InlineData("PrimaryBackup/refuted/group")]
    [InlineData("PrimaryBackup/refuted/plain")]
    [InlineData("PrimaryBackup/refuted/replay")]
    [InlineData("PrimaryBackup/refuted/signature-without-auditors")]
    [InlineData("TwoPhase/refuted/no-decision-line")]
    public void A_refuted_deployment_fails_by_its_attack(string deployment) => Break(deployment);

    [Fact]
    [Long]
    [Campaign(Campaigns.Simulate)]
    public void So_does_each_refuted_deployment_of_specs() => Seeded.Sample(Refuted, 4, Break);

    [Theory]
    [Integration]
    [InlineData("PrimaryBackup/batched")]
    [InlineData("PrimaryBackup/notaries")]
    [LongData("PrimaryBackup/vpn")]
    [LongData("Register/certificates")]
    public void A_proved_deployment_withstands_every_attack(string deployment)
    {
        var run = Simulate(deployment, "3000");
        Assert.True(run.Code == ExitCode.Ok, run.Output + run.Error);
    }

    // A run that uses up all the steps decides nothing, and one of a large cluster needs many.
    [Fact]
    [Long]
    [Campaign(Campaigns.Simulate)]
    public void So_does_each_proved_deployment_of_specs()
    {
        var proved = Deployments().Where(d => !d.Contains("/refuted/")).ToList();
        foreach (var seed in Seeds.Draw(2))
        {
            var deployment = Seeded.Pick(proved, seed);
            var isLarge = deployment.EndsWith("/large", StringComparison.Ordinal);
            if (isLarge && !Seeded.HasMinutes(3))
                continue;
            var run = Simulate(deployment, isLarge ? "100000" : "20000", SimulateTests.FirstRunOf(seed));
            Assert.True(
                run.Code == ExitCode.Ok || (run.Code == ExitCode.Undecided && !Seeds.AreFixed),
                $"seed {seed}, {deployment}: {run.Output}{run.Error}"
            );
            Seeds.Judged(run.Code == ExitCode.Ok ? 1 : 0);
        }
    }

    [Fact]
    [Long]
    public void Too_few_attesters_lose_a_citation()
    {
        using var scratch = new Scratch();
        var text = ProgramFile
            .text(Repository.PathOf("specs", "PrimaryBackup", "PrimaryBackupRepaired.mommie"))
            .Split("\nMODEL ")[0]
            .Replace("PROGRAM PrimaryBackupRepaired", "PROGRAM FewReplicas")
            .Replace("COUNT(R) == 3 * f + 1", "COUNT(R) == 2 * f + 1 && f >= 1");
        var run = Tool.Run(
            "simulate",
            scratch.Write("FewReplicas.mommie", text),
            "--deployment",
            Repository.PathOf("specs", "Verdicts", "refuted", "few-attest.deploy"),
            "--timeout",
            "orderTimeout=250ms",
            "--allow-unproved",
            "--no-invariants"
        );
        Assert.Equal(ExitCode.Refuted, run.Code);
        Assert.Matches("CITE is violated: .* Order.* never gets its citation", run.Output + run.Error);
    }

    // In this run an idle client with unflushed entries gets a reply whose hash it has forgotten.
    [Fact]
    public void An_idle_node_with_a_log_asks_for_the_content_behind_a_hash()
    {
        var source = Repository.PathOf("specs", "PrimaryBackup", "PrimaryBackupRepaired.mommie");
        var file = Repository.PathOf("specs", "PrimaryBackup", "referenced.deploy");
        var run = Tool.Run("simulate", source, "--deployment", file, "--no-invariants", "--seed", "158", "--runs", "1");
        Assert.True(run.Code == ExitCode.Ok, run.Output + run.Error);
        Assert.Contains("2 of 2 calls answered", run.Output);
    }

    [Theory]
    [Integration]
    [InlineData("issuer", "changes its record type")]
    [InlineData("type", "changes its issuer")]
    public void A_token_that_omits_a_part_turns_one_statement_into_another(string covered, string step)
    {
        using var scratch = new Scratch();
        var deployment = Regex.Replace(
            File.ReadAllText(Repository.PathOf("specs", "Bracha", "hmac.deploy")),
            "HMAC-SHA256",
            "PAIR"
        );
        var mechanism = $$"""
            MECHANISM PAIR {
              KEY k(issuer, verifier) HELD BY issuer, verifier;
              TOKEN MADE WITH k CHECKED WITH k COVERS (program, deployment, epoch, {{covered}}, V, A, content);
            }

            """;
        var run = Tool.Run(
            "simulate",
            Repository.PathOf("specs", "Bracha", "Bracha.mommie"),
            "--deployment",
            scratch.Write("untyped.deploy", mechanism + deployment),
            "--allow-unproved",
            "--no-invariants"
        );
        Assert.Equal(ExitCode.Refuted, run.Code);
        Assert.Contains(step, run.Output + run.Error);
    }

    // A run that ends while parties still attest has shown nothing, and neither has one that nobody attacks.
    [Theory]
    [Integration]
    [InlineData("PrimaryBackupRepaired", "notary", "8", "101")]
    [InlineData("PrimaryBackup", "lan", "1", "10")]
    public void Too_few_steps_decide_nothing(string program, string deployment, string seed, string steps)
    {
        var source = Repository.PathOf("specs", "PrimaryBackup", program + ".mommie");
        var file = Repository.PathOf("specs", "PrimaryBackup", deployment + ".deploy");
        string[] options = ["--no-invariants", "--seed", seed, "--steps", steps];
        var run = Tool.Run(["simulate", source, "--deployment", file, .. options]);
        Assert.True(run.Code == ExitCode.Undecided, run.Output + run.Error);
        Assert.DoesNotContain("nothing is violated", run.Output);
    }

    private static IEnumerable<string> Deployments() =>
        Directory
            .GetFiles(Repository.PathOf("specs"), "*.deploy", SearchOption.AllDirectories)
            .Select(f => Path.GetRelativePath(Repository.PathOf("specs"), f).Replace('\\', '/')[..^".deploy".Length])
            .Order(StringComparer.Ordinal);

    private static void Break(string deployment)
    {
        var run = Simulate(deployment, "100000");
        Assert.True(run.Code == ExitCode.Refuted, run.Output + run.Error);
        using var json = JsonDocument.Parse(run.Output);
        var failure = json.RootElement.GetProperty("failure");
        Assert.Equal("deployment", failure.GetProperty("kind").GetString());
        Assert.NotEqual(0, failure.GetProperty("attack").GetArrayLength());
        var broken = failure.GetProperty("invariant").GetString()!;
        Assert.Contains(broken, Shown.TryGetValue(deployment, out var shown) ? [shown] : RefutedCodes(deployment));
    }

    private static Outcome Simulate(string deployment, string steps, long seed = 1)
    {
        var file = Repository.PathOf(["specs", .. $"{deployment}.deploy".Split('/')]);
        var program = ProgramName().Match(File.ReadAllText(file)).Groups[1].Value + ".mommie";
        var source = Repository.PathOf("specs", deployment.Split('/')[0], program);
        return Tool.Run([
            "simulate",
            source,
            "--deployment",
            file,
            "--allow-unproved",
            "--no-invariants",
            "--format",
            "json",
            "--steps",
            steps,
            "--seed",
            $"{seed}",
        ]);
    }

    // What the gate holds `verify` to.
    private static List<string> RefutedCodes(string deployment)
    {
        var (folder, name) = (deployment.Split('/')[0], deployment[(deployment.IndexOf('/') + 1)..] + ".deploy");
        using var manifest = JsonDocument.Parse(File.ReadAllText(Repository.PathOf("specs", folder, "manifest.json")));
        return
        [
            .. from program in manifest.RootElement.GetProperty("programs").EnumerateArray()
            where program.TryGetProperty("deployments", out _)
            from entry in program.GetProperty("deployments").EnumerateArray()
            where entry.GetProperty("file").GetString() == name
            from code in entry.GetProperty("refuted").EnumerateObject()
            select code.Name,
        ];
    }

    [GeneratedRegex("DEPLOYMENT \\w+ FOR (\\w+)")]
    private static partial Regex ProgramName();
}
