using Mommie.Api;
using Mommie.Tooling.Input;

namespace Mommie.Gate;

/// <summary><c>gate --update</c>.</summary>
internal sealed class GateUpdate(GateRun run)
{
    /// <summary>Writes manifests and generated files anew from what is found now.</summary>
    internal GateReport Update()
    {
        var groups = Files
            .In(run.Root, ".mommie", below: true)
            .GroupBy(file => Path.GetDirectoryName(file) ?? "")
            .ToList();
        if (groups.Count == 0)
            run.Find(
                "MOM8101",
                run.Root,
                "expected programs here or below, found none: nothing to write a manifest for"
            );
        // What is not understood is not replaced: all manifests are read before anything is written.
        var manifests = groups.ToDictionary(g => g.Key, g => Old(Path.Combine(g.Key, Manifest.FileName)));
        if (run.Findings.Exists(f => f.Code != "MOM8101"))
            throw new InputException(run.Findings);
        foreach (var group in groups)
            Files.ExpectWritable(Path.Combine(group.Key, Manifest.FileName));
        var folders = new ProofFolders(run.Root, manifests.Values.OfType<Manifest>());
        run.UntilInterrupted(groups, group => Update(group.Key, manifests[group.Key], [.. group], folders));
        return run.Report();
    }

    private void Update(string folder, Manifest? old, IReadOnlyList<string> programFiles, ProofFolders folders)
    {
        var path = Path.Combine(folder, Manifest.FileName);
        var proofFolder = old?.Proofs is { Length: > 0 } kept ? kept : folders.Choose(folder);
        var manifest = new Manifest(path, proofFolder, [], Manifest.Present);
        var layout = TlaLayout.ForUpdate(manifest.Directory, old);
        var generated = new Dictionary<string, string>(StringComparer.Ordinal);
        var entries = new List<ProgramEntry>();
        foreach (var program in programFiles)
        {
            var found = DeploymentSearch.Below(run.Disk, run.Disk.Read(program)).Select(d => Relative(folder, d.Path));
            var entry = old?.Programs.FirstOrDefault(p => p.File == Path.GetFileName(program));
            var observed = run.Observe(
                manifest,
                layout,
                Path.GetFileName(program),
                entry,
                found,
                generated,
                proofsAsFound: false
            );
            entries.Add(
                new ProgramEntry(
                    Path.GetFileName(program),
                    observed.Tla,
                    Models(entry, old?.Semantics, observed.Report.Models, observed.Names).ToList(),
                    observed.Report.Deployments.Select(d => Expectations.Of(d, Relative(folder, d.File))).ToList(),
                    entry?.Proved ?? []
                )
            );
            if (run.ProofsOfInvariants(manifest, entry, observed.Report, generated) is { } proofs)
            {
                foreach (var (file, text) in proofs.Update())
                    generated[file] = text;
                run.Record(proofs);
            }

            foreach (var model in observed.Report.Models.Where(m => m.Verdict == ModelVerdict.Undecided))
                run.Find(
                    "MOM8103",
                    program,
                    $"MODEL {model.Name} is undecided, which no manifest can expect: {model.Reason}"
                );
            foreach (var missed in observed.Report.Models.SelectMany(m => m.Reachable).Where(r => r.Witness is null))
                run.Find(missed.Diagnostic.Code, program, missed.Diagnostic.Message, missed.Diagnostic.Span);
        }

        foreach (var (file, text) in generated)
        {
            run.GeneratedFiles++;
            if (run.Disk.Write(file, text))
                run.Lines.Add($"wrote {file}");
        }

        foreach (var stale in run.Generatable(manifest, layout).Where(file => !generated.ContainsKey(file)).ToList())
        {
            Files.Delete(stale);
            run.Lines.Add($"removed {stale}");
        }

        if (run.Disk.Write(path, ManifestWriter.Text(manifest with { Programs = entries })))
            run.Lines.Add($"wrote {path}");
        if (old is not null)
            run.Changes.AddRange(VerdictChanges.Between(old, entries));
    }

    // What is expected of the MODELs, in the order of the program: of those left out, what was.
    private static IEnumerable<ModelEntry> Models(
        ProgramEntry? old,
        int? semantics,
        IReadOnlyList<ModelReport> found,
        IReadOnlyList<string> names
    )
    {
        foreach (var name in names)
        {
            var before = old?.Models.FirstOrDefault(m => m.Name == name);
            if (found.FirstOrDefault(m => m.Name == name) is { } report)
                yield return Expectations.Of(report) with
                {
                    Long = before?.Long ?? false,
                };
            else if (before is not null)
                yield return before with
                {
                    Semantics = before.Walks is null
                        ? before.Semantics ?? (semantics < Manifest.Present ? semantics : null)
                        : null,
                };
        }
    }

    // The manifest that is replaced, if there is one.
    private Manifest? Old(string path)
    {
        try
        {
            return run.Disk.TryRead(path) is { } old ? ManifestReader.Read(old) : null;
        }
        catch (InputException bad)
        {
            run.Findings.AddRange(bad.Diagnostics);
            return null;
        }
    }

    private static string Relative(string folder, string path) =>
        Path.GetRelativePath(GateRun.Own(folder), path).Replace('\\', '/');
}
