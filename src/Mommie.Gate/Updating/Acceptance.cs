using Mommie.Api;

namespace Mommie.Gate;

/// <summary>Lets an update record a loss only if <c>--accept</c> names it.</summary>
/// <param name="run">Collects the report.</param>
/// <param name="accepted">The arguments of <c>--accept</c>.</param>
internal sealed class Acceptance(GateRun run, IReadOnlyList<string> accepted)
{
    private readonly HashSet<string> used = new(StringComparer.Ordinal);
    private readonly List<Change> refused = [];

    // What the manifests that were left unchanged need, including the names that were given.
    private readonly List<string> needed = [];

    /// <summary>The name of a loss on the command line. It begins with a path from the gate's directory, so it fits one program only.</summary>
    internal static string NameOf(GateRun run, Manifest manifest, string loss) =>
        Path.GetRelativePath(GateRun.Own(run.Root), GateRun.Own(manifest.Directory)) is var folder && folder != "."
            ? $"{folder.Replace('\\', '/')}/{loss}"
            : loss;

    /// <summary>The update that accepts these names, for a shell.</summary>
    internal static string Command(GateRun run, IEnumerable<string> options, IEnumerable<string> names)
    {
        string[] words =
        [
            "gate",
            run.Root,
            "--update",
            .. options,
            .. names.Distinct().SelectMany(name => new[] { "--accept", name }),
        ];
        return $"mommie {string.Join(' ', words.Select(Quoted))}";
    }

    /// <summary>Whether every loss among a manifest's changes is accepted.</summary>
    internal bool Admits(Manifest manifest, IReadOnlyList<Change> changes)
    {
        var losses = changes
            .Where(c => c.Loss is not null)
            .Select(c => (Change: c, Name: NameOf(run, manifest, c.Loss!)))
            .ToList();
        used.UnionWith(losses.Select(loss => loss.Name));
        var unnamed = losses.FindAll(loss => !accepted.Contains(loss.Name));
        if (unnamed.Count == 0)
            return true;
        refused.AddRange(unnamed.Select(loss => loss.Change));
        needed.AddRange(losses.Select(loss => loss.Name));
        return false;
    }

    /// <summary>Reports each refusal with the one command that accepts them all, and each name that accepted nothing.</summary>
    /// <param name="options">The other options of this update.</param>
    internal void Report(IEnumerable<string> options)
    {
        var fix = $"Fix it. If it is intended, record it with `{Command(run, options, needed)}`.";
        foreach (var change in refused)
        {
            var guilty = change.Refuted is null ? null : Expectations.Guilty(change.Refuted);
            var span = (change.Run?.Span ?? guilty?.Line) is { StartLine: > 0 } place
                ? place
                : SourceSpan.WholeFile(change.File);
            run.Lose(
                new(Diagnostic.Create("MOM8103", Severity.Error, span, change.Message, fix))
                {
                    Run = change.Run,
                    Attack = guilty is null ? null : (change.Refuted!, guilty),
                }
            );
        }

        // After an error or an interrupt, some losses are unknown.
        if (run.Cancel.IsCancellationRequested || run.Findings.Exists(f => f.Severity == Severity.Error))
            return;
        foreach (var name in accepted.Except(used))
            run.Findings.Add(
                Diagnostic.Create(
                    "MOM8103",
                    Severity.Warning,
                    SourceSpan.WholeFile(run.Root),
                    $"--accept {name} names nothing that this update would lose",
                    "Leave it out. A refused update prints the names that it needs."
                )
            );
    }

    /// <summary>The word as a shell needs it.</summary>
    internal static string Quoted(string word) =>
        word.Length > 0 && word.All(c => char.IsLetterOrDigit(c) || "-_./:".Contains(c, StringComparison.Ordinal))
            ? word
            : $"'{word.Replace("'", @"'\''", StringComparison.Ordinal)}'";
}
