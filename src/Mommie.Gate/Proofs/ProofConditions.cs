using Mommie.Api;

namespace Mommie.Gate;

/// <summary>What the proofs of one program may assume. Its lists are empty if they are unconditional.</summary>
/// <param name="ManifestPath">The manifest that states the assumptions.</param>
/// <param name="Assume">The conditions under <c>assume</c>.</param>
/// <param name="Deployments">The deployments that have to imply them.</param>
internal sealed record ProofConditions(
    string ManifestPath,
    IReadOnlyList<SourceText> Assume,
    IReadOnlyList<SourceText> Deployments
)
{
    /// <summary>The options that give <c>mommie prove</c> the same assumptions, each after a space.</summary>
    internal string Options => string.Concat(Assume.Select(a => $" --assume {Acceptance.Quoted(a.Text)}"));

    /// <summary>The diagnostic, moved to the manifest if it is about an assumption.</summary>
    internal Diagnostic Located(Diagnostic d)
    {
        var files = d.Related.Select(r => r.Span.File).Append(d.Span.File).ToList();
        var about = Assume.Where(a => files.Contains(a.Path)).Select(a => $"`{a.Text}`").ToList();
        return about.Count == 0
            ? d
            : Diagnostic.Create(
                d.Code,
                d.Severity,
                SourceSpan.WholeFile(ManifestPath),
                $"\"assume\" has {Words.List(about)}: {d.Message}",
                d.Mend
            );
    }
}
