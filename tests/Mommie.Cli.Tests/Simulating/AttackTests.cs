using System.Text.Json;
using System.Text.RegularExpressions;
using Mommie.Testing;
using Xunit;

namespace Mommie.Cli.Tests.Simulating;

/// <summary>
/// The simulator does to a refuted deployment what <c>verify</c> says that can be done to it, and finds nothing to do to a proved
/// one. The quick tier attacks a sample of specs/, the long tier all of it.
/// </summary>
public sealed partial class AttackTests
{
    private static readonly string[] Always =
    [
        "PrimaryBackup/refuted/digest",
        "PrimaryBackup/refuted/group",
        "PrimaryBackup/refuted/plain",
        "PrimaryBackup/refuted/replay",
        "PrimaryBackup/refuted/signature-without-auditors",
        "TwoPhase/refuted/no-decision-line",
        "PrimaryBackup/batched",
        "PrimaryBackup/notaries",
        "PrimaryBackup/vpn",
        "Register/certificates",
    ];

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
    public static TheoryData<string> Refuted =>
        [.. Deployments().Where(d => d.Contains("/refuted/")).Except([.. Unexploitable, .. RunElsewhere])];

    /// <summary>Every deployment of specs/ that is proved.</summary>
    public static TheoryData<string> Proved => [.. Deployments().Where(d => !d.Contains("/refuted/"))];

    [Theory]
    [MemberData(nameof(Refuted))]
    public void A_refuted_deployment_fails_by_its_attack(string deployment)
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

    [Theory]
    [MemberData(nameof(Proved))]
    public void A_proved_deployment_withstands_every_attack(string deployment)
    {
        var run = Simulate(deployment, TestTier.Size("3000", "100000"));
        Assert.True(run.Code == ExitCode.Ok, run.Output + run.Error);
    }

    [Fact]
    public void Too_few_attesters_lose_a_citation()
    {
        TestTier.SkipUnlessLong("takes 20,000 steps");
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

    private static Outcome Simulate(string deployment, string steps)
    {
        TestTier.Sample(deployment, Always);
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
