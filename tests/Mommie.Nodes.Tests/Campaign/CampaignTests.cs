using Microsoft.FSharp.Core;
using Mommie.Core.Model;
using Mommie.Testing.Random;
using Xunit;

namespace Mommie.Nodes.Tests.Campaign;

/// <summary>Puts the checker's random programs through generated nodes and assertions.</summary>
public sealed class CampaignTests
{
    /// <summary>The report names the pairs that were not evaluated in one of so many programs.</summary>
    private const int ProgramsPerPair = 1_200;

    private readonly Tally tally = new();
    private readonly Dictionary<Tuple<Constructs.Construct, Constructs.Position>, int> evaluated = [];

    [Fact]
    [Integration]
    [Campaign(Campaigns.Nodes)]
    public void Nodes_and_assertions_agree_with_the_reference_semantics()
    {
        Run(20, first: 1);
        if (Seeds.AreFixed)
            Assert.InRange(Coverage.nodePairs.Count(evaluated.ContainsKey), 250, int.MaxValue);
    }

    [Fact]
    [Integration]
    [Campaign(Campaigns.Nodes)]
    public void So_they_do_with_digests_weights_and_derived_records() => Run(10, Programs.firstFeatured);

    [Fact]
    [Integration]
    [Campaign(Campaigns.Nodes)]
    public void So_they_do_with_deadlines()
    {
        const int Count = 15;
        Run(Count, Programs.firstTimed);
        if (!Seeds.AreFixed)
            return;
        Assert.InRange(tally["deadlines that pass"], Count, int.MaxValue);
        Assert.InRange(tally["deadlines set while running"], Count / 2, int.MaxValue);
    }

    [Fact]
    [Integration]
    [Campaign(Campaigns.Nodes)]
    public void So_they_do_with_links() => Run(15, Programs.firstLinked);

    [Fact]
    [Integration]
    [Campaign(Campaigns.Nodes)]
    public void So_they_do_with_sums_and_orders() => Run(15, Programs.firstAlgebraic);

    private void Run(int count, int first)
    {
        foreach (var seeds in Seeds.Draw(count, first).Chunk(Seeded.BatchSize))
            Examine([.. seeds.Select(seed => ModelOf(TextOf(seed))).OfType<Modelled>()]);

        ReportCoverage(tally["programs"] / ProgramsPerPair);
        tally.Conclude();
        if (!Seeds.AreFixed)
            return;
        Assert.InRange(tally["programs"], count * (first == Programs.firstLinked ? 2 : 3) / 4, count);
        Assert.InRange(tally["mutants that assertions reject"], count, int.MaxValue);
    }

    internal static string TextOf(int seed) => $"PROGRAM T{seed}" + Programs.generate(seed)["PROGRAM T".Length..];

    // Null if the text is ill-typed or its MODEL cannot be started. Traces omit the READS calls of initial values.
    private static Modelled? ModelOf(string written) => Startable(DeadlineOracle.WithCounters(written));

    internal static Modelled? Startable(string text) =>
        Programs.typed(text) is { IsOk: true } typed
        && Modelled.CanStart(typed.ResultValue)
        && !typed
            .ResultValue.Nodes.SelectMany(n => n.Variables)
            .SelectMany(v => Walk.all(v.Initial))
            .Any(e => e.Node.IsCallReads)
            ? Modelled.Of(text).First()
            : null;

    private static string SeedOf(Modelled model) => model.Tree.Name[1..];

    private void Examine(Modelled[] batch)
    {
        foreach (var (model, built) in batch.Zip(Batch.Build(batch)))
        {
            tally.Count(built.Refusal is null ? "programs" : $"programs refused with {built.Refusal}");
            var recorder = new Coverage.Recorder();
            if (Oracles.Compare(model, built, tally.Count, recorder) is { } difference)
                tally.Find(
                    $"seed {SeedOf(model)}: {difference}\n{(tally.HasFindings ? "" : Shrunk(model, difference))}"
                );
            if (built.Refusal is null)
                Seeds.Judged();

            foreach (var pair in Coverage.pairsOf(recorder, model.Tree))
                evaluated[pair] = evaluated.GetValueOrDefault(pair) + 1;
        }
    }

    private void ReportCoverage(int least)
    {
        var count = FuncConvert.FromFunc(
            (Tuple<Constructs.Construct, Constructs.Position> pair) => evaluated.GetValueOrDefault(pair)
        );
        Coverage.export(Coverage.nodePairs, count);
        if (least > 0)
            Tally.Say(string.Join('\n', Coverage.summary(Coverage.nodePairs, least, count)));
    }

    private static string Shrunk(Modelled model, string difference)
    {
        var small = Seeded.Shrunk(model.Text, text => Seeded.KindOf(DifferenceOf(text)) == Seeded.KindOf(difference));
        return $"{small}\n{DifferenceOf(small)}";

        static string? DifferenceOf(string text) =>
            ModelOf(text) is { } smaller ? Oracles.Compare(smaller, Batch.Build([smaller])[0], _ => { }) : null;
    }
}
