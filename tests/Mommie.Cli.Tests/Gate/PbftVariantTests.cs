using Xunit;

namespace Mommie.Cli.Tests.Gate;

/// <summary>
/// Each faulty variant of PBFT is Pbft.mommie with one planted bug. Comments, layout and MODELs may differ.
/// </summary>
public sealed class PbftVariantTests
{
    // The variants do not garbage-collect old checkpoint statements.
    private const string CheckpointRetirement = " RETIRE [_, ME, R] Checkpoint a {{ WHERE a.n < k.n; }};";

    private static readonly Dictionary<string, (string Correct, string Faulty)> Bugs = new()
    {
        ["PbftLowestView"] = ("o.v <= p.v", "o.v >= p.v"),
        ["PbftSmallQuorum"] = (">= 2 * f, ME, R] Prepare(view,", ">= 2 * f - 1, ME, R] Prepare(view,"),
        ["PbftUnboundPrimary"] = (" chosen == choose(certs, MAX({ stables[i] | i IN q }));", ""),
        ["PbftUncheckedCertificates"] = (
            " && KNOWN [primary(p.v), _, ME] PrePrepare(p.v, p.n, p.m)"
                + " && KNOWN [R MINUS { primary(p.v) } >= 2 * f, _, ME] Prepare(p.v, p.n, p.m)",
            ""
        ),
        ["PbftUncheckedSnapshot"] = ("Checkpoint(w.stable, w.d)", "Checkpoint {{ n == w.stable; d == *; }}"),
    };

    // PbftUncheckedSnapshot also lets a new primary catch up from the view changes, which is safe without its bug.
    private static readonly (string Without, string With) CatchUp = (
        "d == *; prepared == *certs; WHERE valid(w); }} WHERE !active && primary(view) == ME"
            + " @@{ Int lo <- MAX({ stables[i] | i IN q });",
        "d == *states; prepared == *certs; WHERE valid(w); }} FOR Replica source IN q"
            + " WHERE !active && primary(view) == ME && FORALL i IN q : stables[i] <= stables[source]"
            + " @@{ Int lo <- stables[source]; IF (lastExec < lo) { restore(states[source].app);"
            + " last <- states[source].last; answers <- states[source].answers; lastExec <- lo; }"
    );

    public static TheoryData<string> Variants =>
        new(
            Directory
                .GetFiles(Repository.PathOf("specs", "Pbft"), "*.mommie")
                .Select(path => Path.GetFileNameWithoutExtension(path))
                .Where(name => name != "Pbft")
                .Order(StringComparer.Ordinal)
        );

    [Theory]
    [MemberData(nameof(Variants))]
    public void A_variant_differs_only_where_intended(string variant)
    {
        Assert.True(Bugs.TryGetValue(variant, out var bug), $"add the bug of {variant} to {nameof(Bugs)}");
        var expected = ReplaceOnce(Protocol("Pbft"), "PROGRAM Pbft", $"PROGRAM {variant}");
        expected = ReplaceOnce(expected, CheckpointRetirement, "");
        if (variant == "PbftUncheckedSnapshot")
            expected = ReplaceOnce(expected, CatchUp.Without, CatchUp.With);
        Assert.Equal(ReplaceOnce(expected, bug.Correct, bug.Faulty), Protocol(variant));
    }

    private static string ReplaceOnce(string text, string old, string replacement)
    {
        var parts = text.Split(old);
        Assert.True(parts.Length == 2, $"expected `{old}` once in Pbft.mommie, found it {parts.Length - 1} times");
        return string.Join(replacement, parts);
    }

    // The program up to its first MODEL, on one line and without comments.
    private static string Protocol(string name) =>
        string.Join(
            ' ',
            File.ReadLines(Repository.PathOf("specs", "Pbft", name + ".mommie"))
                .TakeWhile(line => !line.StartsWith("MODEL ", StringComparison.Ordinal))
                .SelectMany(line => line.Split("//")[0].Split(' ', StringSplitOptions.RemoveEmptyEntries))
        );
}
