using System.Text.RegularExpressions;
using Microsoft.FSharp.Core;
using Mommie.Core.Model;
using Mommie.Runtime;
using Mommie.Testing.Random;
using Xunit;

namespace Mommie.Nodes.Tests.Campaign;

/// <summary>
/// Runs the nodes of random programs under assertions that check triggers and continuity, and lets <c>replay</c> judge the same
/// runs. To give a node a short quorum, the program that both judge by asks for one issuer more than the node does.
/// </summary>
public sealed partial class TriggerCampaignTests
{
    private const int RunsPerProgram = 6;
    private const int StepsPerRun = 40;
    private const string Correct = "correct runs without a report";
    private const string Short = "runs reported at their first short quorum";

    private static readonly int[] Families = [0, Programs.firstFeatured, Programs.firstTimed, Programs.firstLinked];

    private readonly Tally tally = new();

    [Fact]
    public void A_correct_node_gets_no_report_and_a_short_quorum_gets_one() => Run(3, first: 10);

    [Fact]
    [Integration]
    [Campaign(Campaigns.Nodes)]
    public void So_it_is_for_every_family_of_programs() => Run(24, first: 1);

    [Theory]
    [Integration]
    [InlineData(5324)] // A quorum counts retired statements that the node keeps.
    [InlineData(5498)] // A RETIRE reads the application before a stateful call.
    public void So_it_is_for_rare_programs(int seed)
    {
        Examine([seed]);
        tally.Conclude();
        Assert.InRange(tally[Correct], RunsPerProgram, int.MaxValue);
    }

    private static Tree.Pattern Raised(Tree.Pattern p)
    {
        var issuer = p.Issuer switch
        {
            Tree.IssuerSlot.AtLeast { threshold: Tree.Threshold.Members size } slot => Tree.IssuerSlot.NewAtLeast(
                slot.Item1,
                slot.set,
                Tree.Threshold.NewMembers(Next(size.count))
            ),
            Tree.IssuerSlot.AtLeast { threshold: Tree.Threshold.Weight size } slot => Tree.IssuerSlot.NewAtLeast(
                slot.Item1,
                slot.set,
                Tree.Threshold.NewWeight(Next(size.total), size.weights)
            ),
            Tree.IssuerSlot.ExactlyMany slot => Tree.IssuerSlot.NewExactlyMany(slot.Item1, slot.set, Next(slot.count)),
            var other => other,
        };
        return new(issuer, p.Verifier, p.Auditor, p.Record, p.Originals, p.Binder, p.Fields, p.Is, p.Where, p.Span);

        static Tree.Expr Next(Tree.Expr size) =>
            Build.make(size.Type, Tree.ExprNode.NewBinary(Core.Syntax.Tree.BinaryOp.Add, size, Build.integer(1)));
    }

    // The program with one quorum of a WHEN raised, for each such quorum.
    private static IEnumerable<Modelled> WithRaisedQuorum(Modelled model) =>
        from quorum in model.Tree.Nodes.SelectMany(n => n.Transitions).SelectMany(t => t.When)
        where (quorum.Issuer.IsAtLeast || quorum.Issuer.IsExactlyMany) && Source.isReadable(model.Tree)
        let raise = FuncConvert.FromFunc((Tree.Pattern p) => p.Span.Equals(quorum.Span) ? Raised(p) : p)
        let edit = new Editing.Edit(Editing.keep.Expr, raise, Editing.keep.Statement, Editing.keep.Transition)
        let raised = CampaignTests.Startable(Source.print(Editing.program(edit, model.Tree)))
        where raised is not null
        select raised;

    [GeneratedRegex(@"^step (\d+), ")]
    private static partial Regex StepNumber();

    private void Run(int count, int first)
    {
        foreach (var seeds in Seeds.Draw(count, first).Chunk(Seeded.BatchSize))
            Examine(seeds);

        tally.Conclude();
        if (Seeds.AreFixed)
            Assert.True(tally[Correct] >= count && tally[Short] > 0, "too few runs were judged");
    }

    private void Examine(int[] seeds)
    {
        var texts = seeds.Select(seed => CampaignTests.TextOf(seed + Families[seed % Families.Length]));
        var models = texts
            .Select(DeadlineOracle.WithCounters)
            .Select(CampaignTests.Startable)
            .OfType<Modelled>()
            .ToList();
        var fired = models.Zip(Batch.Build(models), (model, built) => Examine(model, built, isShort: false)).ToList();
        var pairs = models
            .Zip(fired, (model, names) =>
                (model.Text, WithRaisedQuorum(model).FirstOrDefault(m => Changes(model, m, names)))
            )
            .Where(pair => pair.Item2 is not null)
            .ToList();
        foreach (var ((_, raised), built) in pairs.Zip(Batch.BuildMismatched(pairs!)))
            Examine(raised!, built, isShort: true);

        // Only a quorum that fires can fire short.
        static bool Changes(Modelled model, Modelled raised, HashSet<string> fired) =>
            Triggers(model).Zip(Triggers(raised)).Any(t => t.First != t.Second && fired.Contains(t.First.Name));

        static IEnumerable<(string Name, string When)> Triggers(Modelled model) =>
            from t in model.Tree.Nodes.SelectMany(n => n.Transitions)
            select (t.Name, string.Concat(t.When.Select(p => Core.Semantics.Show.pattern(model.Tree, p))));
    }

    // Returns the transitions that have fired.
    private HashSet<string> Examine(Modelled model, Built built, bool isShort)
    {
        var fired = new HashSet<string>();
        if (built.Fault is not null)
            tally.Find($"seed {model.Tree.Name[1..]}: {built.Fault}");
        if (built.Program is null)
            return fired;
        tally.Count(isShort ? "programs with a short quorum" : "programs");
        Seeds.Judged();
        var program = new Generated(built.Program, model.Setting);
        for (var seed = 0; seed < RunsPerProgram; seed++)
        {
            if (Compare(model, program, seed, isShort, fired) is { } difference)
            {
                tally.Find($"seed {model.Tree.Name[1..]}, run {seed}: {difference}\n{model.Text}");
                break;
            }
        }

        return fired;
    }

    private string? Compare(Modelled model, Generated program, int seed, bool isShort, HashSet<string> fired)
    {
        var oracle = new AssertionOracle(model, program, tally.Count);
        Difference? atNode = null;
        var run = new Schedule(program, model, seed)
        {
            KeepsKnowledge = true,
            Firing = (core, firing) => atNode ??= oracle.UnmatchedWhen(core, firing),
        }.Run(StepsPerRun);
        fired.UnionWith(run.Observed.Select(o => o.Firing.Transition));
        if (!isShort && atNode is not null)
            return $"a generated node is reported: {atNode}";
        if (run.IsOversized || run.IsRestless)
            return Count("runs excused: they do not come to rest");

        var replay = run.Replay();
        var refusal = Schedule.IsRefused(replay) ? replay.Diagnostics[^1].Message : null;
        if (refusal is not null && !(isShort && refusal.Contains("WHEN ")))
            return Count("runs excused: replay refuses them for another reason");

        var found = oracle.Follow(run);
        if (
            found is { Report: { Differences: [.., { Kind: DifferenceKind.Undefined }] } undefined }
            && oracle.MayHaveUndefinedPattern(run.Cores.Single(c => c.Me == undefined.Node), undefined.Place.Transition)
        )
            return Count("runs excused: a pattern is undefined");
        if (refusal is null)
            return found is null ? Count(Correct) : $"false report: {found}\n{run.Describe()}";

        var step = int.Parse(StepNumber().Match(refusal).Groups[1].Value);
        return found is not { Report.Differences: [{ Kind: DifferenceKind.NotEnabled }] } || found.Value.Step != step
            ? $"replay refuses {refusal}, but the assertions say {found}\n{run.Describe()}"
            : Count(atNode is null ? $"{Short}, but not by the node itself" : Short);
    }

    private string? Count(string outcome)
    {
        tally.Count(outcome);
        return null;
    }
}
