using Mommie.Api;
using Mommie.Cluster;
using Mommie.Core.Syntax;
using Mommie.Proof;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Nodes;
using Mommie.Simulation;
using Mommie.Testing.Random;
using Xunit;
using Deployments = Mommie.Testing.Random.Deployments;
using Violation = Mommie.Simulation.Violation;

namespace Mommie.Nodes.Tests.Campaign;

/// <summary>
/// Compares the prover's verdicts on a program's deployments with simulated attacks. A proved deployment must withstand
/// them and deliver every honest statement; a refuted one must break.
/// </summary>
internal sealed class DeploymentOracle(
    Deployments.Case one,
    NodeProgram program,
    Proof.Proof.Prover prover,
    Tally tally
)
{
    private const string File = "test.deploy";

    /// <summary>How many runs a proved deployment must withstand.</summary>
    private const int Runs = 30;

    /// <summary>How many runs may pass before a refuted deployment breaks.</summary>
    private const int MaxRuns = 300;

    /// <summary>Every run ends with forgeries, however short it is.</summary>
    private const int StepsPerShortRun = 2;

    /// <summary>Enough to fill tiny quotas, and to see delivery stand still.</summary>
    private const int StepsPerPressedRun = 4_000;

    /// <summary>How many unnamed members to add to the open roles, in the order in which that is tried.</summary>
    private static readonly int[] Unnamed = [1, 2, 0, 3];

    private readonly Core.Model.Tree.Program typed = Programs.typed(one.Program).ResultValue;

    private int StepsPerRun => one.Family.IsCitations ? 4_000 : 1_000;

    /// <summary>The average work of a run, in steps and firings, beyond which the remaining runs are short.</summary>
    private int WorkPerRun => one.Family.IsCitations ? 600 : 100;

    /// <summary>A prover, which solves an obligation only once however often it recurs. Skips the test without a solver.</summary>
    internal static Proof.Proof.Prover NewProver()
    {
        if (Solver.find(Solver.Choice.InProcess) is { IsError: true } missing)
            Assert.Skip(missing.ErrorValue);
        return new(Results.defaults);
    }

    /// <summary>The generated programs of <see cref="Seeds"/> with their deployments, their C# and a prover.</summary>
    internal static IEnumerable<(Deployments.Case Case, Built Built, Proof.Proof.Prover Prover)> Cases(
        int count,
        int deploymentsPerProgram
    )
    {
        // One program can take several seconds, so a campaign has shorter batches than for nodes.
        foreach (var seeds in Seeds.Draw(count).Chunk(TestTier.Size(count, 2)))
        {
            var cases = seeds
                .Select(seed => Deployments.generate(seed, deploymentsPerProgram)?.Value)
                .OfType<Deployments.Case>()
                .ToList();
            using var prover = NewProver();
            foreach (var (one, built) in cases.Zip(Batch.BuildSimulated(cases.Select(c => (c.Name, c.Program)))))
                yield return (one, built, prover);
        }
    }

    /// <summary>A disagreement, or null.</summary>
    internal string? Compare(string deployment)
    {
        try
        {
            var tree = Parser.parseDeployment(File, deployment).Item1!.Value;
            Results.DeploymentResult proof;
            using (tally.Time("proving"))
                proof = prover.Judge(typed, File, tree);
            var error = proof.Diagnostics.FirstOrDefault(Core.Text.DiagnosticModule.isError);
            if (error is not null || SystemOf(tree, Unnamed[0]) is not { } system)
            {
                tally.Count($"deployments refused {(error is null ? "by the planner" : $"with {error.Code}")}");
                return null;
            }

            if (StopsAsTheSemanticsDoes(system))
            {
                tally.Count("deployments of a program with an undefined initial value");
                return null;
            }

            tally.Count("pairs");
            tally.Count(Results.deploymentVerdictText(proof.Verdict));
            if (proof.Verdict.IsRefuted)
                return Confirm(
                    tree,
                    system,
                    [.. proof.Obligations.Where(o => o.Verdict.IsRefuted).Select(o => o.Code)]
                );
            return proof.Verdict.IsProved && Attack(system, Runs) is var (violation, run)
                ? $"proved, but in run {run} {violation.Message}\n{string.Join('\n', violation.Attack)}"
                : null;
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            return $"internal error: {error}";
        }
    }

    /// <summary>If the deployment is proved: a disagreement in runs that all have tiny quotas, or null.</summary>
    internal string? CompareUnderPressure(string deployment, int runs)
    {
        var tree = Parser.parseDeployment(File, deployment).Item1!.Value;
        if (!prover.Judge(typed, File, tree).Verdict.IsProved || SystemOf(tree, Unnamed[0]) is not { Plan: var plan })
            return null;
        tally.Count("pairs");
        var system = new SimulatedSystem(program, plan, new(null, []), null) { AlwaysShrinksQuotas = true };
        for (var seed = 0; seed < runs; seed++)
        {
            var run = Run(system, (one.Seed * runs) + seed, StepsPerPressedRun);
            tally.Count("runs");
            if (run.Refusals > 0)
                tally.Count("runs with a full quota");
            if (run.Violation is { IsOfProgram: false } violation)
                return $"proved, but {violation.Message}\n{string.Join('\n', violation.Attack)}";
        }

        return null;
    }

    private static bool IsOneWay(Plan plan, PlanChannel channel) =>
        !plan.Channels.Any(back => back.From.SequenceEqual(channel.To) && back.To.SequenceEqual(channel.From));

    private static SimulatedRun Run(SimulatedSystem system, int seed, int steps)
    {
        var run = new SimulatedRun(system, (ulong)seed);
        run.Run(steps, mostToSettle: steps, default);
        return run;
    }

    // The generator plants evaluation errors, and nothing can attack a node that never starts. The reference semantics must
    // fail on the same line: any other stop is a disagreement.
    private bool StopsAsTheSemanticsDoes(SimulatedSystem system)
    {
        try
        {
            Run(system, seed: 0, steps: 0);
            return false;
        }
        catch (NodeStoppedException stop) when (one.UndefinedLine.Value is { Value: var text })
        {
            var line = Array.IndexOf(one.Program.Split('\n'), text) + 1;
            Assert.Matches($@"^an initial value of \w+ is undefined \(line {line}\)", stop.Message);
            return true;
        }
    }

    private string? Confirm(DeploymentTree.Deployment tree, SimulatedSystem system, SortedSet<string> codes)
    {
        var excuse = Excuse(system, codes);
        foreach (var variant in excuse is null ? Variants(tree).Prepend(system) : [system])
        {
            if (Attack(variant, excuse is null ? MaxRuns : Runs) is not var (_, run))
                continue;
            tally.Count("refuted, and broken");
            if (variant != system || run >= Runs)
                tally.Count($"refuted, and broken, but not within {Runs} runs");
            return null;
        }

        var refuted = excuse is null
            ? prover.Verify(typed, File, tree).Obligations.Where(o => o.Verdict.IsRefuted)
            : [];
        var attacks = refuted.DistinctBy(o => o.Code).Select(o => $"{o.Code}: {string.Join(' ', o.Attack)}");
        SortedSet<string> byInsiders =
        [
            .. refuted.Where(o => !o.Attack.Any(step => step.Contains("outsider"))).Select(o => o.Code),
        ];
        excuse ??=
            refuted.Any() && (byInsiders.Count == 0 || Excuse(system, byInsiders) is not null)
                ? "the simulator has no outsider"
            : refuted.Any() && refuted.All(o => o.Attack.Any(step => step.Contains("drops the real connection")))
                ? "an impostor of the issuer has to reconnect for ever"
            : system.Plan.Channels.Any(c => IsOneWay(system.Plan, c))
                ? "nodes secure both directions of a one-way channel"
            : null;
        if (excuse is null)
            return $"refuted, but no attack runs: {string.Join(", ", codes)}\n{string.Join('\n', attacks)}";
        tally.Count($"refuted, and excused: {excuse}");
        return null;
    }

    // A forgery needs no honest PUBLISH, only a line to its victim. Any other attack needs a statement that a PUBLISH allows.
    private string? Excuse(SimulatedSystem system, SortedSet<string> codes)
    {
        if (one.Family.IsPublishers)
            return null;
        if (one.Family.IsCitations)
            return "its family only tests proved deployments";
        if (!codes.Overlaps(["AUTHENTIC", "AUDIT-SOUND"]) || codes.Contains("COVER"))
            return "the statement may never be published";
        return Enumerable.Range(0, 3).Any(seed => Run(system, seed, StepsPerRun).Violation is { IsOfProgram: true })
            ? "the program fails first"
            : null;
    }

    // An attack may need senders that prefer another alternative of a line, or a cluster of another size.
    private IEnumerable<SimulatedSystem> Variants(DeploymentTree.Deployment tree)
    {
        static List<PlanLine> Reversed(IEnumerable<PlanLine> lines) =>
            [.. lines.Select(l => l with { Mechanisms = [.. l.Mechanisms.Reverse()] })];

        foreach (var unnamed in one.Roles.Any(r => r.IsOpen) ? Unnamed : Unnamed[..1])
        {
            if (SystemOf(tree, unnamed) is not { Plan: var plan } system)
                continue;
            if (plan.Authentication.Concat(plan.NonRepudiation).Any(l => l.Mechanisms.Count > 1))
                yield return SystemOf(
                    plan with
                    {
                        Authentication = Reversed(plan.Authentication),
                        NonRepudiation = Reversed(plan.NonRepudiation),
                    }
                );
            if (unnamed != Unnamed[0])
                yield return system;
        }

        if (one.Roles.Any(r => r.IsOpen) && SystemOf(tree, Unnamed[0], addsChiefs: false) is { } withoutChiefs)
            yield return withoutChiefs;

        // An impostor succeeds only with the right placement of faults, and at the right moment.
        yield return new(program, SystemOf(tree, Unnamed[0])!.Plan, new(null, []), null) { AlwaysMeddles = true };
    }

    private SimulatedSystem SystemOf(Plan plan) => new(program, plan, new(null, []), null);

    private SimulatedSystem? SystemOf(DeploymentTree.Deployment tree, int unnamed, bool addsChiefs = true)
    {
        var options = new PlanOptions { Members = Deployments.members(one, unnamed, addsChiefs), Simulated = true };
        return Planner.OfProved(new(File, ""), typed, program.Hash, tree, options) is { IsOk: true } plan
            ? SystemOf(Preparation.HashedPlan(plan.ResultValue, []))
            : null;
    }

    // The first violation that is not the program's own, and its run.
    private (Violation Violation, int Run)? Attack(SimulatedSystem system, int runs)
    {
        using var timing = tally.Time("attacking");
        var work = 0L;
        for (var seed = 0; seed < runs; seed++)
        {
            var run = Run(system, seed, work < runs * WorkPerRun ? StepsPerRun : StepsPerShortRun);
            work += run.Steps + run.Firings;
            tally.Count("runs");
            if (run.Violation is { } violation && (!violation.IsOfProgram || one.Family.IsCitations))
                return (violation, seed);
        }

        return null;
    }
}
