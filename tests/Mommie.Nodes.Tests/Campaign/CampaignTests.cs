using Microsoft.FSharp.Core;
using Mommie.Core.Model;
using Mommie.Testing.Random;
using Xunit;

namespace Mommie.Nodes.Tests.Campaign;

/// <summary>Puts the checker's random programs through generated nodes and assertions.</summary>
public sealed class CampaignTests
{
    private const int BatchSize = 50;

    // The test runner holds back Console.Error until a test ends.
    private static readonly StreamWriter Progress = new(Console.OpenStandardError()) { AutoFlush = true };

    private readonly SortedDictionary<string, int> counts = new(StringComparer.Ordinal);

    [Fact]
    public void Nodes_and_assertions_agree_with_the_reference_semantics()
    {
        var (first, size) = TestTier.Seeds ?? (1, TestTier.Size(40, 5_000));
        var findings = new List<string>();
        var models = Enumerable.Range(first, 2 * size + 10).Select(seed => ModelOf(TextOf(seed))).OfType<Modelled>();
        foreach (var batch in models.Take(size).Chunk(BatchSize))
        {
            findings.AddRange(Examine(batch, shrinks: size == 1));
            if (size > BatchSize * 2)
                Progress.WriteLine(
                    $"up to seed {SeedOf(batch[^1])}: {counts.GetValueOrDefault("programs")} of {size} programs"
                );
        }

        foreach (var (name, count) in counts)
            Progress.WriteLine($"{count, 8}  {name}");
        Assert.True(findings.Count == 0, $"{findings.Count} disagreements, such as {findings.FirstOrDefault()}");
        if (TestTier.Seeds is not null)
            return;
        Assert.InRange(counts["programs"], size * 9 / 10, size);
        Assert.InRange(counts["mutants that assertions reject"], size, int.MaxValue);
    }

    private static string TextOf(int seed) => $"PROGRAM T{seed}" + Programs.generate(seed)["PROGRAM T".Length..];

    // Null if the text is ill-typed or its MODEL cannot be started. Traces omit the READS calls of initial values.
    private static Modelled? ModelOf(string text) =>
        Programs.typed(text) is { IsOk: true } typed
        && Modelled.CanStart(typed.ResultValue)
        && !typed
            .ResultValue.Nodes.SelectMany(n => n.Variables)
            .SelectMany(v => Walk.all(v.Initial))
            .Any(e => e.Node.IsCallReads)
            ? Modelled.Of(text).Single()
            : null;

    private static string SeedOf(Modelled model) => model.Tree.Name[1..];

    private IEnumerable<string> Examine(Modelled[] batch, bool shrinks)
    {
        foreach (var (model, built) in batch.Zip(Batch.Build(batch)))
        {
            Count(built.Refusal is null ? "programs" : $"programs refused with {built.Refusal}");
            if (Oracles.Compare(model, built, Count) is not { } difference)
                continue;
            var finding = $"seed {SeedOf(model)}: {difference.Split('\n')[0]}";
            Progress.WriteLine(finding);
            if (shrinks)
                Progress.WriteLine(Shrunk(model, difference));
            yield return finding;
        }
    }

    private string Shrunk(Modelled model, string difference)
    {
        static string Kind(string? text) =>
            string.Concat((text ?? "").TakeWhile(c => c != ':').Where(char.IsLetter).Take(11));
        string? DifferenceOf(Tree.Program tree) =>
            ModelOf(Source.print(tree)) is { } smaller
                ? Oracles.Compare(smaller, Batch.Build([smaller])[0], Count)
                : null;

        using var deadline = new CancellationTokenSource(TimeSpan.FromSeconds(15));
        var small = Shrink.shrink(
            deadline.Token,
            FuncConvert.FromFunc((Tree.Program tree) => Kind(DifferenceOf(tree)) == Kind(difference)),
            model.Tree
        );
        return $"{Source.print(small)}\n{DifferenceOf(small)}";
    }

    private void Count(string name) => counts[name] = counts.GetValueOrDefault(name) + 1;
}
