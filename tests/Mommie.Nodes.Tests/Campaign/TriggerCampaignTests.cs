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

    // All spans are equal as values.
    private static (int, int) StartOf(Tree.Pattern p) => (p.Span.StartLine, p.Span.StartColumn);

    // The program with one quorum of a WHEN raised, for each such quorum.
    private static IEnumerable<Modelled> WithRaisedQuorum(Modelled model) =>
        from quorum in model.Tree.Nodes.SelectMany(n => n.Transitions).SelectMany(t => t.When)
        where (quorum.Issuer.IsAtLeast || quorum.Issuer.IsExactlyMany) && Source.isReadable(model.Tree)
        let raise = FuncConvert.FromFunc((Tree.Pattern p) => StartOf(p) == StartOf(quorum) ? Raised(p) : p)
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
        var lowered = new List<(Modelled Nodes, Modelled Raised, List<int> Runs)>();
        foreach (var (model, built) in models.Zip(Batch.Build(models)))
        {
            var fired = new HashSet<string>();
            var correct = Examine(model, built, Enumerable.Range(0, RunsPerProgram), fired);

            // Only a quorum that fires can fire short. The runs were correct, so only that quorum can make `replay` refuse them.
            if (WithRaisedQuorum(model).FirstOrDefault(raised => Changes(model, raised, fired)) is { } raised)
                lowered.Add((model, raised, correct));
        }

        var mismatched = Batch.BuildMismatched([.. lowered.Select(l => (l.Nodes.Text, l.Raised))]);
        foreach (var ((_, raised, runs), built) in lowered.Zip(mismatched))
            Examine(raised, built, runs, fired: null);

        static bool Changes(Modelled model, Modelled raised, HashSet<string> fired) =>
            Triggers(model).Zip(Triggers(raised)).Any(t => t.First != t.Second && fired.Contains(t.First.Name));

        static IEnumerable<(string Name, string When)> Triggers(Modelled model) =>
            from t in model.Tree.Nodes.SelectMany(n => n.Transitions)
            select (t.Name, string.Concat(t.When.Select(p => Core.Semantics.Show.pattern(model.Tree, p))));
    }

    // Returns the runs that are correct. `fired` collects the transitions of a program's own nodes, and is null for short ones.
    private List<int> Examine(Modelled model, Built built, IEnumerable<int> runs, HashSet<string>? fired)
    {
        var correct = new List<int>();
        if (built.Fault is not null)
            tally.Find($"seed {model.Tree.Name[1..]}: {built.Fault}");
        if (built.Program is null)
            return correct;
        tally.Count(fired is null ? "programs with a short quorum" : "programs");
        Seeds.Judged();
        var program = new Generated(built.Program, model.Setting);
        foreach (var seed in runs)
        {
            var (outcome, isWrong) = Compare(model, program, seed, fired);
            if (isWrong)
            {
                tally.Find($"seed {model.Tree.Name[1..]}, run {seed}: {outcome}\n{model.Text}");
                break;
            }

            tally.Count(outcome);
            if (outcome == Correct)
                correct.Add(seed);
        }

        return correct;
    }

    private (string Outcome, bool IsWrong) Compare(Modelled model, Generated program, int seed, HashSet<string>? fired)
    {
        var (oracle, isShort) = (new AssertionOracle(model, program, tally.Count), fired is null);
        Difference? atNode = null;
        var run = new Schedule(program, model, seed)
        {
            KeepsKnowledge = true,
            Firing = (core, firing) => atNode ??= oracle.UnmatchedWhen(core, firing),
        }.Run(StepsPerRun);
        fired?.UnionWith(run.Observed.Select(o => o.Firing.Transition));
        if (!isShort && atNode is not null)
            return ($"a generated node is reported: {atNode}", true);
        if (run.IsOversized || run.IsRestless)
            return ("runs excused: they do not come to rest", false);

        var replay = run.Replay();
        var refusal = Schedule.IsRefused(replay) ? replay.Diagnostics[^1].Message : null;
        if (refusal is not null && !isShort)
            return ("runs excused: replay refuses the program's own nodes", false);

        var found = oracle.Follow(run);
        if (
            found is { Report: { Differences: [.., { Kind: DifferenceKind.Undefined }] } undefined }
            && oracle.MayHaveUndefinedPattern(run.Cores.Single(c => c.Me == undefined.Node), undefined.Place.Transition)
        )
            return ("runs excused: a pattern is undefined", false);
        if (refusal is null)
            return found is null ? (Correct, false) : ($"false report: {found}\n{run.Describe()}", true);

        var step = int.Parse(StepNumber().Match(refusal).Groups[1].Value);
        return found is not { Report.Differences: [{ Kind: DifferenceKind.NotEnabled }] } || found.Value.Step != step
                ? ($"replay refuses {refusal}, but the assertions say {found}\n{run.Describe()}", true)
            : atNode is null ? ($"replay refuses {refusal}, but the node's own tables satisfy the WHEN", true)
            : (Short, false);
    }
}
