using Mommie.Api;
using Mommie.Tooling.Input;

namespace Mommie.Gate;

/// <summary>
/// Updates one manifest with its generated files. It writes all of them or none: a program with an error has no MODELs and no
/// proofs, and recording that would erase its expectations, the marks set by hand and its inferred lemmas.
/// </summary>
/// <param name="run">Verifies the programs, and collects the report.</param>
/// <param name="acceptance">Decides whether a loss may be recorded.</param>
/// <param name="old">The manifest that is replaced, if any.</param>
/// <param name="manifest">The new one, still without programs.</param>
internal sealed class ManifestUpdate(GateRun run, Acceptance acceptance, Manifest? old, Manifest manifest)
{
    private readonly TlaLayout layout = TlaLayout.ForUpdate(manifest.Directory, old);
    private readonly Dictionary<string, string> generated = new(StringComparer.Ordinal);
    private readonly List<ProgramEntry> entries = [];
    private readonly List<Change> changes = [];

    // The subdirectories of PROOFS that belong to this manifest's programs, past and present. Another manifest may use others.
    private readonly HashSet<string> programNames = new(StringComparer.Ordinal);

    // Files that the old manifest accounts for are replaced however damaged they are.
    private readonly HashSet<string> accounted = new(StringComparer.Ordinal);

    // The text of every output, committed or not.
    private readonly HashSet<string> texts = new(StringComparer.Ordinal);

    private string ProofRoot => GateRun.Proofs(manifest, manifest.Proofs!);

    /// <summary>Verifies the programs, and records what it finds if a manifest can expect all of it.</summary>
    internal void Apply(IEnumerable<string> programs)
    {
        foreach (var entry in old?.Programs ?? [])
        {
            accounted.UnionWith(entry.Tla.Select(file => Path.Combine(manifest.Directory, file)));
            programNames.UnionWith(entry.Modules.Append(Path.GetFileNameWithoutExtension(entry.File)));
        }

        var recordable = programs.Select(Observe).ToList();
        foreach (var deleted in (old?.Programs ?? []).Where(p => entries.TrueForAll(entry => entry.File != p.File)))
            changes.AddRange(VerdictChanges.OfDeleted(old!, deleted));
        if (
            !ListsOnlyOwnPrograms()
            || !acceptance.Admits(manifest, changes)
            || recordable.Contains(false)
            || !SparesForeignFiles()
        )
        {
            run.Lines.Add($"left {manifest.Path} and its generated files unchanged");
            return;
        }

        foreach (var (file, text) in generated)
        {
            run.GeneratedFiles += Path.GetExtension(file) == ".uses" ? 0 : 1;
            if (run.Disk.WriteCommitted(file, text))
                run.Lines.Add($"wrote {file}");
        }

        RemoveStaleFiles();
        if (entries.Count == 0)
            Remove(manifest.Path);
        else if (run.Disk.WriteCommitted(manifest.Path, ManifestWriter.Text(manifest with { Programs = entries })))
            run.Lines.Add($"wrote {manifest.Path}");
        run.Changes.AddRange(
            from change in changes
            where change.ReplacesVerdict
            let severity = change.Loss is null ? Severity.Info : Severity.Warning
            select Diagnostic.Create("MOM8103", severity, SourceSpan.WholeFile(change.File), change.Message, null)
        );
    }

    // False if the program cannot be recorded; a finding then says why.
    private bool Observe(string program)
    {
        var file = Path.GetFileName(program);
        var deployments = DeploymentSearch.Below(run.Disk, run.Disk.Read(program)).Select(d => Relative(d.Path));
        var entry = old?.Programs.FirstOrDefault(p => p.File == file);
        var firstFinding = run.Findings.Count;
        var baseline = run.BaselineOf(program, old, entry);
        var observed = run.Observe(manifest, layout, baseline, deployments, generated, isUpdate: true);
        var (report, outputs) = (observed.Report, observed.Outputs);
        programNames.Add(report.ProgramName);
        if (entry is not null && !HasHashes(entry))
        {
            var folder = Path.Combine(ProofRoot, report.ProgramName);
            accounted.UnionWith(
                entry.Deployments.Select(d => Path.Combine(folder, Path.ChangeExtension(d.File, ".smt2")))
            );
            accounted.Add(Path.Combine(folder, ProofFiles.List));
        }

        foreach (var missed in report.Models.SelectMany(m => m.Reachable).Where(r => r.Witness is null))
            run.Find(missed.Diagnostic.Code, program, missed.Diagnostic.Message, missed.Diagnostic.Span);
        var isProved = ProveInvariants(entry, report, outputs);
        texts.UnionWith(outputs.Files.Select(output => output.Text));
        entries.Add(
            new ProgramEntry(
                file,
                outputs.Tla,
                [.. Models(entry, report, baseline.Now)],
                [.. report.Deployments.Select(d => Expectations.Of(d, Relative(d.File)))],
                entry?.Proved ?? []
            )
            {
                Keep = entry?.Keep ?? [],
                Assume = entry?.Assume ?? [],
                Hashes = outputs.Hashes,
                Claims = baseline.Now.Claims,
                Inherited = run.Review(observed).NeedsInheritance ? baseline.Now.Hash : null,
            }
        );
        var isValid = report.Verdict != Verdict.Error && run.Conclude(manifest, program, outputs);
        var isDecided = IsDecided(program, report);
        if (isValid && isDecided)
            changes.AddRange(VerdictChanges.Of(observed, entries[^1]));
        // A later gate may skip the MODEL that has an error now, such as a REACHABLE without a run.
        var errors = run.Findings.Skip(firstFinding).Where(finding => finding.Severity == Severity.Error);
        return isDecided && isProved && isValid && errors.All(GapReview.IsRecordable);
    }

    // Its scripts were not committed, so a file under such a name may be the user's. The key "hashes" is changed by hand.
    private static bool HasHashes(ProgramEntry entry) => entry.Hashes.Count > 0;

    private bool ProveInvariants(ProgramEntry? entry, VerifyReport report, ProgramOutputs outputs)
    {
        if (run.ProofsOfInvariants(manifest, entry, report, outputs) is not { } proofs)
            return entry is not { Proved.Count: > 0 };
        var files = proofs.Update();
        foreach (var (file, text) in files ?? [])
            generated[file] = text;

        // If either file of a proof is the gate's, the other is a damaged one of its own. It also rewrites the record beside a proof file.
        var isStored = !HasHashes(entry!) && proofs.Paths.Any(path => Ownership.IsGenerated(run.Disk, path));
        accounted.UnionWith(
            (files ?? []).Select(file => file.Path).Where(path => isStored || !proofs.Paths.Contains(path))
        );
        run.Record(proofs);
        outputs.AddInvariants(proofs);
        return files is not null;
    }

    private bool IsDecided(string program, VerifyReport report)
    {
        List<string> undecided =
        [
            .. report
                .Models.Where(m => m is { Verdict: ModelVerdict.Undecided, HasGap: false })
                .Select(m => $"MODEL {m.Name} is undecided, and a manifest cannot record that verdict: {m.Reason}"),
            .. report
                .Deployments.Where(d => d.Verdict is not (ProofVerdict.Proved or ProofVerdict.Refuted))
                .Select(d => $"DEPLOYMENT {d.Name} is undecided, and a manifest cannot record that verdict"),
        ];
        foreach (var message in undecided)
            run.Refuse("MOM8103", program, message, $"`mommie verify {program}` shows why.");
        return undecided.Count == 0 && !report.Models.Any(m => m.HasGap);
    }

    // Such an entry would be dropped, with all that was set by hand.
    private bool ListsOnlyOwnPrograms()
    {
        var elsewhere = (old?.Programs ?? [])
            .Where(p => p.File != Path.GetFileName(p.File) && File.Exists(Path.Combine(manifest.Directory, p.File)))
            .ToList();
        foreach (var entry in elsewhere)
            run.Refuse(
                "MOM8102",
                manifest.Path,
                $"--update requires each program to be listed by its file name in the manifest of its own directory, but this manifest lists {entry.File}",
                $"Move the entry to that manifest, with \"file\": \"{Path.GetFileName(entry.File)}\"."
            );
        return elsewhere.Count == 0;
    }

    private bool SparesForeignFiles()
    {
        if (ProofFolders.Contains(ProofRoot, manifest.Directory))
        {
            run.Refuse(
                "MOM8102",
                manifest.Path,
                $"the \"proofs\" directory, {manifest.Proofs}, contains the programs",
                "Name a directory that holds nothing but generated proofs."
            );
            return false;
        }

        var foreign = generated
            .Keys.Where(file =>
                File.Exists(file)
                && !accounted.Contains(file)
                && !Ownership.IsVersionOf(run.Disk, file, generated[file])
            )
            .ToList();
        foreach (var file in foreign)
            run.Refuse(
                "MOM8004",
                file,
                "the gate would overwrite this file, which it did not generate",
                "Move or rename it."
            );
        return foreign.Count == 0;
    }

    private void RemoveStaleFiles()
    {
        foreach (var stale in run.Generatable(manifest, layout).Where(file => !generated.ContainsKey(file)).ToList())
        {
            if (Ownership.IsGenerated(run.Disk, stale) && IsOurs(stale))
                Remove(stale);
            else
                run.FindForeign(stale);
        }
    }

    // A header is not enough: a hand-written module often begins as a copy of a generated one.
    private bool IsOurs(string file)
    {
        if (!ProofFolders.Contains(ProofRoot, file))
            return accounted.Contains(file) || new FileInfo(file).Length == 0;
        return Path.GetRelativePath(ProofRoot, file).Replace('\\', '/').Split('/', 2) is [var program, var name]
            && programNames.Contains(program)
            && !Ownership.IsBehindLink(ProofRoot, file)
            && (name == InvariantCertificate.LemmaFile || !HadHashes || texts.Contains(run.Disk.Read(file).Text))
            && (name == ProofFiles.List || (StoredProofs.HasTheirName(name) && MayHaveProved) || WasDeployment(name));
    }

    // Then no record says which scripts were committed, and one that cannot be generated again may hold the user's edits.
    private bool HadHashes => old is not null && old.Programs.Any(HasHashes);

    // Hashes still show a "proved" list that was just removed. If they show none, the lemmas are another manifest's.
    private bool MayHaveProved =>
        old is null
        || !old.KeepsHashes
        || old.Programs.Any(p => !HasHashes(p) || p.Hashes.Keys.Any(HashChanges.IsInvariantProof));

    private bool WasDeployment(string proof) =>
        (old?.Programs ?? [])
            .SelectMany(program => program.Deployments)
            .Select(deployment => Path.ChangeExtension(deployment.File, null))
            .Any(name => proof == $"{name}.smt2" || proof.StartsWith($"{name}/", StringComparison.Ordinal));

    private void Remove(string file)
    {
        Files.Delete(file);
        run.Lines.Add($"removed {file}");
    }

    // What is expected of the MODELs, in the order of the program: of those left out, what was.
    private IEnumerable<ModelEntry> Models(ProgramEntry? entry, VerifyReport found, Inventory declared)
    {
        foreach (var model in declared.Models)
        {
            var before = entry?.Models.FirstOrDefault(m => m.Name == model.Name);
            var results = found.Models.FirstOrDefault(m => m.Name == model.Name) is { } report
                ? Expectations.Of(report) with
                {
                    Long = before?.Long ?? false,
                    Gaps = [.. found.Gaps.Where(gap => gap.Model == model.Name).Select(gap => gap.Line)],
                }
                : Kept(before);
            if (results is not null)
                yield return results with
                {
                    Hash = model.Hash,
                    Checks = model.Checks,
                };
        }
    }

    private ModelEntry? Kept(ModelEntry? before) =>
        before is { Walks: null, Semantics: null } && old!.Semantics < Manifest.Present
            ? before with
            {
                Semantics = old.Semantics,
            }
            : before;

    private string Relative(string path) =>
        Path.GetRelativePath(GateRun.Own(manifest.Directory), path).Replace('\\', '/');
}
