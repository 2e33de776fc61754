using System.Text.Json;
using Mommie.Runtime.Modules.Plans;
using Xunit;

namespace Mommie.Cli.Tests.Commands.Emitting;

/// <summary><c>verify --plan</c>.</summary>
public sealed class PlanOutputTests
{
    private static string Spec(string name) => Repository.PathOf("specs", "PrimaryBackup", name);

    [Fact]
    public void A_proved_deployment_is_written_as_nodes_read_it()
    {
        using var scratch = new Scratch();
        var file = scratch.PathOf("made", "plan.json");
        string[] sizes = ["--members", "C=2", "--timeout", "orderTimeout=1s", "--addresses", "192.0.2.1:7000"];
        var outcome = Verify("PrimaryBackup.mommie", "lan.deploy", file, sizes);
        Assert.Equal(ExitCode.Ok, outcome.Code);
        Assert.EndsWith($"wrote {file}\n", outcome.Output);

        var plan = Read(file);
        Assert.Equal("proved", plan.Verdict);
        Assert.Equal(1_000_000, plan.Timeouts["orderTimeout"]);
        Assert.Equal(new PlanPrincipal("c2", "Client", "192.0.2.1:7001"), plan.Principals[1]);
        Assert.Equal(PlanText.HashOf(plan), plan.DeploymentHash);

        var keys = scratch.PathOf("keys");
        Tool.Run(["keys", Spec("PrimaryBackup.mommie"), "--deployment", Spec("lan.deploy"), .. sizes, "-o", keys]);
        var made = Read(Path.Combine(keys, "r2", "plan.json")) with { Epoch = "" };
        Assert.Equal(File.ReadAllBytes(file), PlanText.Write(made));
    }

    [Fact]
    [Long]
    public void What_is_not_proved_is_written_only_where_that_is_allowed()
    {
        using var scratch = new Scratch();
        var file = scratch.PathOf("plan.json");
        var refused = Verify("PrimaryBackupByzantine.mommie", "refuted/plain.deploy", file);
        Assert.Equal(ExitCode.Refuted, refused.Code);
        Assert.Contains($"{file} was not written", refused.Output);
        Assert.False(File.Exists(file));

        var allowed = Verify("PrimaryBackupByzantine.mommie", "refuted/plain.deploy", file, "--allow-unproved");
        Assert.Equal(ExitCode.Refuted, allowed.Code);
        Assert.Equal("refuted", Read(file).Verdict);
    }

    [Fact]
    public void What_nodes_cannot_run_is_an_error_after_the_report()
    {
        using var scratch = new Scratch();
        var file = scratch.PathOf("plan.json");
        var whole = File.ReadAllText(Spec("lan.deploy"));
        var timeless = scratch.Write("lan.deploy", whole.Replace("orderTimeout = 250ms;", ""));
        var outcome = Verify("PrimaryBackup.mommie", timeless, file, "--format", "json");
        Assert.Equal(ExitCode.Input, outcome.Code);
        Assert.Equal("ok", JsonDocument.Parse(outcome.Output).RootElement.GetProperty("verdict").GetString());
        Assert.Contains("MOM6004", outcome.Error);
        Assert.False(File.Exists(file));
    }

    [Fact]
    public void A_plan_is_made_of_one_deployment()
    {
        using var scratch = new Scratch();
        var outcome = Tool.Run("verify", Spec("PrimaryBackup.mommie"), "--plan", scratch.PathOf("plan.json"));
        Assert.Equal(ExitCode.Input, outcome.Code);
        Assert.Contains("--plan needs exactly one deployment, but there are 4", outcome.Output);

        var alone = Tool.Run("verify", Spec("PrimaryBackup.mommie"), "--members", "R=4");
        Assert.Equal(ExitCode.Input, alone.Code);
        Assert.Contains("--members requires --plan", alone.Error);
    }

    private static Outcome Verify(string program, string deployment, string file, params string[] options) =>
        Tool.Run([
            "verify",
            Spec(program),
            "--no-models",
            "--no-advice",
            "--deployment",
            Spec(deployment),
            "--plan",
            file,
            .. options,
        ]);

    private static Plan Read(string file)
    {
        Assert.True(PlanText.TryRead(File.ReadAllBytes(file), out var plan, out var error), error);
        return plan!;
    }
}
