using System.Text.Json;
using Mommie.Api;
using Mommie.Cluster;
using Mommie.Core.Syntax;
using Mommie.Nodes.Tests.Campaign;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Nodes;
using Mommie.Testing;
using Mommie.Testing.Random;
using Xunit;
using Deployments = Mommie.Testing.Random.Deployments;
using TypedProgram = Mommie.Core.Model.Tree.Program;

namespace Mommie.Nodes.Tests.Acceptance;

/// <summary>Checks the acceptance rules against the refinement theorem, on all inputs that a proved deployment allows.</summary>
public sealed class ExhaustiveDecisionTests
{
    private const string FileName = "test.deploy";
    private const int DeploymentsPerProgram = 3;

    private readonly Tally tally = new();

    [Theory]
    [Integration]
    [InlineData("Register")]
    [InlineData("Bracha")]
    public void The_rules_keep_the_theorem_in_the_proved_deployments_of_a_protocol(string protocol)
    {
        foreach (var files in ProvedIn(Repository.PathOf("specs", protocol)))
            ExamineSpec(files.Key, files);
        tally.Conclude();
    }

    [Fact]
    [Long]
    [Campaign(Campaigns.Deployments)]
    public void They_keep_it_in_the_proved_deployments_of_specs()
    {
        var proved =
            from manifest in Directory
                .EnumerateFiles(Repository.PathOf("specs"), "manifest.json", SearchOption.AllDirectories)
                .Order(StringComparer.Ordinal)
            from files in ProvedIn(Path.GetDirectoryName(manifest)!)
            from file in files
            select (Program: files.Key, Deployment: file);
        Seeded.Sample(
            proved,
            count: 10,
            pair => ExamineSpec(pair.Program, [pair.Deployment]),
            fits: pair => Path.GetFileName(pair.Deployment) != "large.deploy" || Seeded.HasMinutes(2)
        );
        tally.Conclude();
    }

    [Fact]
    [Long]
    [Campaign(Campaigns.Deployments)]
    public void They_keep_it_in_generated_deployments()
    {
        foreach (var (one, built, prover) in DeploymentOracle.Cases(3, DeploymentsPerProgram))
        {
            if (built.Program is { } program)
                Seeded.Check(one.Seed, () => ExamineProved(one, program, prover));
        }

        tally.Conclude();
        if (Seeds.AreFixed)
            Assert.InRange(tally["deployments"], 2, int.MaxValue);
    }

    // The deployments that a manifest records as proved, by their program.
    private static ILookup<string, string> ProvedIn(string directory)
    {
        using var manifest = JsonDocument.Parse(File.ReadAllText(Path.Combine(directory, "manifest.json")));
        string PathOf(JsonElement entry) => Path.Combine(directory, entry.GetProperty("file").GetString()!);
        return (
            from program in manifest.RootElement.GetProperty("programs").EnumerateArray()
            from deployment in program.GetProperty("deployments").EnumerateArray()
            where deployment.GetProperty("verdict").GetString() == "proved"
            select (Program: PathOf(program), Deployment: PathOf(deployment))
        ).ToLookup(pair => pair.Program, pair => pair.Deployment);
    }

    private static DeploymentTree.Deployment Parse(string deployment) =>
        Parser.parseDeployment(FileName, deployment).Item1!.Value;

    private static Plan? PlanOf(
        TypedProgram typed,
        NodeProgram program,
        string deployment,
        IReadOnlyDictionary<string, int> members
    )
    {
        var options = new PlanOptions { Members = members, Simulated = true };
        var plan = Planner.OfProved(new(FileName, ""), typed, program.Hash, Parse(deployment), options);
        return plan.IsOk ? Preparation.HashedPlan(plan.ResultValue, []) : null;
    }

    // The smallest cluster often has a single client, which nobody of its own role could impersonate.
    private static Plan LargerPlan(TypedProgram typed, NodeProgram program, string deployment)
    {
        var smallest = PlanOf(typed, program, deployment, new Dictionary<string, int>())!;
        var doubled = smallest.Roles.Where(role => role.Members.Count == 1).ToDictionary(role => role.Set, _ => 2);
        return PlanOf(typed, program, deployment, doubled) ?? smallest;
    }

    private void ExamineSpec(string path, IEnumerable<string> deployments)
    {
        var text = ProgramFile.text(path);
        var typed = Programs.typed(text).ResultValue;
        var program = Batch.BuildSimulated([(typed.Name, text)])[0].Program!;
        foreach (var file in deployments)
        {
            if (Examine(typed, program, LargerPlan(typed, program, File.ReadAllText(file))) is { } violation)
                Assert.Fail($"{Path.GetFileName(file)}: {violation}");
        }
    }

    private void ExamineProved(Deployments.Case one, NodeProgram program, Proof.Proof.Prover prover)
    {
        var typed = Programs.typed(one.Program).ResultValue;
        foreach (var (index, deployment) in one.Deployments.Index())
        {
            if (
                !prover.Judge(typed, FileName, Parse(deployment)).Verdict.IsProved
                || PlanOf(typed, program, deployment, Deployments.members(one, 1, true)) is not { } plan
            )
                continue;
            if (Examine(typed, program, plan) is { } violation)
                tally.Find($"seed {one.Seed}, deployment {index}: {violation}\n{one.Program}\n{deployment}");
            Seeds.Judged();
        }
    }

    private string? Examine(TypedProgram typed, NodeProgram program, Plan plan)
    {
        using var timing = tally.Time("checking");
        using var world = new World(typed, program, plan);
        using var check = new DeploymentCheck(world);
        var violation = check.Violation();
        check.Report(tally);
        return violation;
    }
}
