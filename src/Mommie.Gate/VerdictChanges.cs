using Mommie.Api;

namespace Mommie.Gate;

/// <summary>The verdicts that <c>gate --update</c> replaces, each beside the new one.</summary>
internal static class VerdictChanges
{
    private const string Gone = "gone";

    /// <summary>A warning for each verdict that was lost, and a note for each other change.</summary>
    /// <param name="old">The manifest that is replaced.</param>
    /// <param name="now">The entries that replace its own.</param>
    internal static IEnumerable<Diagnostic> Between(Manifest old, IReadOnlyList<ProgramEntry> now)
    {
        foreach (var before in old.Programs)
        {
            var after = now.FirstOrDefault(p => p.File == before.File);
            var program = after is null ? old.Path : Path.Combine(old.Directory, before.File);
            var owner = after is null ? $" of {before.File}" : "";
            foreach (var model in before.Models)
            {
                var found = after?.Models.FirstOrDefault(m => m.Name == model.Name);
                if (Verdict(model) != Verdict(found))
                    yield return Change(program, $"MODEL {model.Name}{owner}", Verdict(model), Verdict(found));
            }

            foreach (var deployment in before.Deployments)
            {
                var found = after?.Deployments.FirstOrDefault(d => d.File == deployment.File)?.Verdict ?? Gone;
                if (deployment.Verdict != found)
                    yield return Change(program, $"{deployment.File}{owner}", deployment.Verdict, found);
            }

            foreach (var invariant in after is null ? before.Proved : [])
                yield return Change(program, $"INVARIANT {invariant}{owner}", "proved", Gone);
        }
    }

    private static string Verdict(ModelEntry? model) =>
        model is null ? Gone
        : model.Violated is { } property ? $"{model.Verdict} ({property})"
        : model.Verdict;

    private static Diagnostic Change(string file, string subject, string before, string after)
    {
        var isLoss = before is "holds" or "proved";
        return Diagnostic.Create(
            "MOM8103",
            isLoss ? Severity.Warning : Severity.Info,
            SourceSpan.WholeFile(file),
            $"{subject}: {before}, now {after}",
            isLoss && after != Gone
                ? "The manifest now expects this. If that is not intended, `mommie verify` shows why: fix it and update again."
                : null
        );
    }
}
