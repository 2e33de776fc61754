using Mommie.Api;
using Mommie.Tooling.Input;

namespace Mommie.Gate;

/// <summary>
/// Holds every program below a directory against its manifest. Whatever the manifest names must be there and must come
/// out as it says; whatever is there must be named.
/// </summary>
internal sealed class GateRun(
    Files disk,
    string directory,
    string solver,
    bool searchLong,
    bool strict,
    IProgressDisplay progress,
    CancellationToken cancel
)
{
    private readonly List<string> lines = [];
    private readonly List<Diagnostic> findings = [];

    // Z3 runs in process, so cvc5 is the more independent opinion.
    private readonly Lazy<string?> second = new(() => SecondOpinion.Find("cvc5", "z3"));

    // The files of invariant proofs. They are not regenerated, because they depend on the solver's models.
    private readonly HashSet<string> stored = new(StringComparer.Ordinal);
    private int programs;
    private int models;
    private int deployments;
    private int obligations;
    private int invariants;
    private int left;
    private int files;
    private bool interrupted;

    /// <summary>Looks at everything; changes nothing.</summary>
    internal GateReport Check()
    {
        var manifests = ReadManifests();
        if (manifests.Count == 0 && findings.Count == 0)
            Find("MOM8101", directory, $"expected a {Manifest.FileName} here or below, found none: nothing is guarded");
        // Where a manifest cannot be read, what it lists is not known.
        if (findings.All(f => f.Code != "MOM8102"))
            CheckListed(manifests);
        UntilInterrupted(manifests, Check);
        return Report();
    }

    /// <summary>Writes manifests and generated files anew from what is found now.</summary>
    internal GateReport Update()
    {
        var groups = Files
            .In(directory, ".mommie", below: true)
            .GroupBy(file => Path.GetDirectoryName(file) ?? "")
            .ToList();
        if (groups.Count == 0)
            Find("MOM8101", directory, "expected programs here or below, found none: nothing to write a manifest for");
        // What is not understood is not replaced: all manifests are read before anything is written.
        var manifests = groups.ToDictionary(g => g.Key, g => Old(Path.Combine(g.Key, Manifest.FileName)));
        if (findings.Exists(f => f.Code != "MOM8101"))
            throw new InputException(findings);
        foreach (var group in groups)
            Files.ExpectWritable(Path.Combine(group.Key, Manifest.FileName));
        UntilInterrupted(groups, group => Update(group.Key, manifests[group.Key], [.. group]));
        return Report();
    }

    // What was found until then is told.
    private void UntilInterrupted<T>(IEnumerable<T> all, Action<T> work)
    {
        try
        {
            foreach (var one in all)
                work(one);
        }
        catch (OperationCanceledException) when (cancel.IsCancellationRequested)
        {
            interrupted = true;
            findings.Add(Interruption.Warning());
        }
    }

    private GateReport Report()
    {
        var summary =
            $"{Words.Count(programs, "program")}, {Words.Count(models, "model")}, {Words.Count(deployments, "deployment")}, "
            + $"{Words.Count(obligations, "obligation")}, {Words.Count(files, "generated file")}"
            + (invariants == 0 ? "" : $", {Words.Count(invariants, "invariant proof")}")
            + (left == 0 ? "" : $"; {Words.Count(left, "long MODEL")} not searched: --long does");
        var errors = findings.Count(f => f.Severity == Severity.Error);
        return new GateReport(lines, findings, errors == 0 ? summary : $"{Words.Count(errors, "finding")} in {summary}")
        {
            Interrupted = interrupted,
        };
    }

    private IReadOnlyList<Manifest> ReadManifests()
    {
        var manifests = new List<Manifest>();
        foreach (
            var path in Files
                .In(directory, Manifest.FileName, below: true)
                .Where(p => Path.GetFileName(p) == Manifest.FileName)
        )
        {
            try
            {
                manifests.Add(ManifestReader.Read(disk.Read(path)));
            }
            catch (InputException bad)
            {
                findings.AddRange(bad.Diagnostics);
            }
        }

        return manifests;
    }

    // A deleted entry must not turn the gate green.
    private void CheckListed(IReadOnlyList<Manifest> manifests)
    {
        var listed = manifests
            .SelectMany(m =>
                m.Programs.SelectMany(p => p.Deployments.Select(d => d.File).Prepend(p.File))
                    .Select(f => Path.Combine(m.Directory, f))
            )
            .Select(Path.GetFullPath)
            .ToHashSet(StringComparer.Ordinal);
        var there = Files.In(directory, ".mommie", below: true).Concat(Files.In(directory, ".deploy", below: true));
        foreach (var file in there.Where(file => !listed.Contains(Path.GetFullPath(file))))
            Find("MOM8108", file, "no manifest lists this file, so nothing guards it");
    }

    private void Check(Manifest manifest)
    {
        var generated = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var twice in manifest.Programs.GroupBy(p => p.File).Where(g => g.Count() > 1))
            Find("MOM8102", manifest.Path, $"the program {twice.Key} is listed twice");
        foreach (var entry in manifest.Programs)
            Check(manifest, entry, generated);
        CheckGenerated(manifest, generated);
    }

    private void Check(Manifest manifest, ProgramEntry entry, Dictionary<string, string> generated)
    {
        var path = Path.Combine(manifest.Directory, entry.File);
        var missing = entry
            .Deployments.Select(d => Path.Combine(manifest.Directory, d.File))
            .Prepend(path)
            .Where(file => !File.Exists(file))
            .ToList();
        foreach (var file in missing)
            Find("MOM8106", file, $"{manifest.Path} lists this file, but it is not there");
        if (missing.Contains(path))
            return;

        var observed = Observe(
            manifest,
            TlaLayout.Of(manifest),
            entry.File,
            entry,
            entry.Deployments.Select(d => d.File).Where(f => !missing.Contains(Path.Combine(manifest.Directory, f))),
            generated,
            proofsAsFound: true
        );
        foreach (var deep in entry.Models.Where(m => m.Walks is not null && observed.Names.Contains(m.Name)))
            Walk(path, deep);
        foreach (var model in observed.Report.Models)
        {
            if (entry.Models.FirstOrDefault(m => m.Name == model.Name) is { } expected)
                Compare(path, expected.Semantics ?? manifest.Semantics, expected, model);
            else
                Find("MOM8108", manifest.Path, $"{entry.File}: MODEL {model.Name} is not listed, so nothing guards it");
        }

        if (observed.Report.Verdict != Verdict.Error)
        {
            foreach (var gone in entry.Models.Where(m => !observed.Names.Contains(m.Name)))
                Find("MOM8106", path, $"{manifest.Path} lists a MODEL {gone.Name}, but the program has none");
            CheckTlaList(manifest, entry, observed.Tla);
        }

        foreach (var deployment in observed.Report.Deployments)
        {
            var file = Path.GetFullPath(deployment.File);
            var expected = entry.Deployments.First(d =>
                Path.GetFullPath(Path.Combine(manifest.Directory, d.File)) == file
            );
            Add(deployment.File, manifest.Semantics, Expectations.Differences(expected, deployment));
        }

        if (ProofsOfInvariants(manifest, entry, observed.Report, generated) is { } proofs)
        {
            proofs.Check();
            Record(proofs);
        }

        if (second.Value is { } other)
        {
            foreach (var deployment in observed.Report.Deployments)
                findings.AddRange(SecondOpinion.On(other, deployment, cancel));
        }
    }

    private void Compare(string path, int semantics, ModelEntry expected, ModelReport found)
    {
        Add(path, semantics, Expectations.Differences(expected, found));
        if (expected.Vacuous is null && found.Vacuous.Count > 0)
            Older(path, $"MODEL {found.Name}: the manifest does not record that `{found.Vacuous[0]}` is vacuous");
    }

    private void RefuseVacuity(VerifyReport report, bool skipsLongModels) =>
        findings.AddRange(
            report.Vacuous.Select(part =>
                Diagnostic.Create(
                    "MOM4019",
                    Severity.Error,
                    SourceSpan.WholeFile(report.Program),
                    $"no searched MODEL exercises `{part}`",
                    skipsLongModels
                        ? "Add a MODEL that does, remove it from the program, or search the long MODELs too with --long."
                        : "Add a MODEL that does, or remove it from the program."
                )
            )
        );

    // Null if the entry lists no proved invariants, or they cannot be checked; a finding then says why.
    private StoredProofs? ProofsOfInvariants(
        Manifest manifest,
        ProgramEntry? entry,
        VerifyReport report,
        Dictionary<string, string> generated
    )
    {
        if (entry is not { Proved.Count: > 0 })
            return null;
        if (manifest.Proofs is not { } root)
        {
            Find("MOM8106", manifest.Path, $"{entry.File} has proved invariants, but no \"proofs\" directory is named");
            return null;
        }

        var source = disk.Read(Path.Combine(manifest.Directory, entry.File));
        // A syntax error may hide the program's name, and must not cost it its lemmas.
        var name = report.ProgramName.Length > 0 ? report.ProgramName : Path.GetFileNameWithoutExtension(entry.File);
        var folder = Path.Combine(Proofs(manifest, root), name);
        var proofs = new StoredProofs(disk, source, entry.Proved, folder, options => Prove(source, options));
        stored.UnionWith(proofs.Paths);
        invariants += entry.Proved.Count;
        if (proofs.Paths.FirstOrDefault(generated.ContainsKey) is { } taken)
        {
            Find(
                "MOM8004",
                taken,
                "the proofs of a deployment and of the invariants share this name; rename the deployment"
            );
            return null;
        }

        foreach (
            var model in report.Models.Where(m =>
                m.Violated is { Code: "MOM4008" } v && entry.Proved.Contains(v.Property)
            )
        )
            Find(
                "MOM8114",
                source.Path,
                $"{model.Violated!.Property} is listed as proved, but MODEL {model.Name} violates it",
                model.Violated.Span
            );
        return report.Verdict == Verdict.Error ? null : proofs;
    }

    private VerifyReport Prove(SourceText source, ProveOptions options)
    {
        options.Solver = solver;
        var report = Verifier.Prove(source, options, progress, cancel);
        cancel.ThrowIfCancellationRequested();
        return report;
    }

    private void Record(StoredProofs proofs)
    {
        lines.AddRange(proofs.Lines);
        findings.AddRange(proofs.Findings);
    }

    // A violation too deep for a search is looked for by walks: they hold the verdict and the property.
    private void Walk(string path, ModelEntry expected)
    {
        var options = new VerifyOptions
        {
            Models = [expected.Name],
            Simulate = expected.Walks ?? 1,
            Advice = false,
        };
        var report = Verifier.Verify(disk.Read(path), [], options, progress, cancel);
        cancel.ThrowIfCancellationRequested();
        models++;
        var found = report.Models.FirstOrDefault()?.Violated?.Property;
        lines.Add($"  MODEL {expected.Name}: {(found is null ? "no violation" : $"{found} is violated")}, by walks");
        if (found != expected.Violated)
            Find(
                "MOM8103",
                path,
                $"MODEL {expected.Name}: expected {expected.Violated} to be violated within {Words.Count(expected.Walks ?? 1, "walk")}, found {found ?? "no violation"}"
            );
    }

    private void CheckTlaList(Manifest manifest, ProgramEntry entry, IReadOnlyList<string> tla)
    {
        // What is emitted is compared as a whole there.
        if (manifest.Semantics < Manifest.Present)
            return;
        foreach (var file in tla.Where(f => !entry.Tla.Contains(f)))
            Find("MOM8108", manifest.Path, $"{entry.File}: the emitted file {file} is not listed");
        foreach (var name in entry.Tla.Where(name => !tla.Contains(name)))
            Find("MOM8107", manifest.Path, $"{entry.File}: {name} is listed, but nothing emits it");
    }

    private void CheckGenerated(Manifest manifest, Dictionary<string, string> generated)
    {
        var layout = TlaLayout.Of(manifest);
        if (manifest.Semantics < Manifest.Present)
        {
            files += generated.Count;
            var others = generated
                .Where(g => disk.TryRead(g.Key)?.Text != g.Value)
                .Select(g => g.Key)
                .Concat(Generatable(manifest, layout).Where(path => !generated.ContainsKey(path)))
                .Order(StringComparer.Ordinal)
                .ToList();
            if (others.Count > 0)
                Older(
                    manifest.Path,
                    $"{Words.Count(others.Count, "generated file")} not as this version writes them, {others[0]} first"
                );
            return;
        }

        foreach (var (path, text) in generated)
        {
            files++;
            if (disk.TryRead(path) is not { } committed)
                Find("MOM8106", path, "this generated file is missing");
            else if (committed.Text == text)
                continue;
            else if (
                Path.GetFileName(path) == ProofFiles.List
                && CertificateComparison.OtherSolver(committed.Text, text) is { } other
            )
                Remark("MOM8112", path, $"written by {other}: cores were not compared");
            else
                Differs(path, committed.Text, text);
        }

        foreach (var path in Generatable(manifest, layout).Where(path => !generated.ContainsKey(path)))
            Find("MOM8107", path, "nothing generates this file");
    }

    private void Differs(string path, string found, string expected)
    {
        var a = found.Split('\n');
        var b = expected.Split('\n');
        var line = a.Zip(b).TakeWhile(pair => pair.First == pair.Second).Count();
        var span = new SourceSpan(path, line + 1, 1, line + 1, line < a.Length ? a[line].Length + 1 : 1);
        findings.Add(
            Diagnostic.Create(
                "MOM8105",
                Severity.Error,
                span,
                $"expected `{Clip(b, line)}`, found `{Clip(a, line)}`: the committed file is not what is generated",
                "`mommie gate --update` writes it anew."
            )
        );

        static string Clip(string[] lines, int line)
        {
            var text = line < lines.Length ? lines[line].Trim() : "the end of the file";
            return text.Length <= 80 ? text : text[..80] + "...";
        }
    }

    // What could have been generated: proofs and TLA+ that nothing accounts for are stale or forged. A hand-written
    // TLA+ proof (`X_proof.tla`) and a README are the only other files that may stand there.
    private IEnumerable<string> Generatable(Manifest manifest, TlaLayout layout)
    {
        var tla = layout.Existing();
        var proofs =
            manifest.Proofs is { } relative && Proofs(manifest, relative) is var root && Directory.Exists(root)
                ? Files.In(root, "", below: true)
                : [];
        return tla.Concat(proofs)
            .Except(stored)
            .Where(path =>
                !path.EndsWith("_proof.tla", StringComparison.Ordinal) && Path.GetFileName(path) != "README.md"
            );
    }

    // The MODELs that take too long for a gate, unless they are asked for.
    private IReadOnlySet<string> LeftOut(ProgramEntry? entry) =>
        entry is null || searchLong
            ? new HashSet<string>()
            : entry.Models.Where(m => m.Long).Select(m => m.Name).ToHashSet(StringComparer.Ordinal);

    private (VerifyReport Report, IReadOnlyList<string> Tla, IReadOnlyList<string> Names) Observe(
        Manifest manifest,
        TlaLayout layout,
        string file,
        ProgramEntry? entry,
        IEnumerable<string> deploymentFiles,
        Dictionary<string, string> generated,
        bool proofsAsFound
    )
    {
        var source = disk.Read(Path.Combine(manifest.Directory, file));
        var texts = deploymentFiles.Select(f => disk.Read(Path.Combine(manifest.Directory, f))).ToList();
        var names = Verifier.ModelNames(source);
        var leftOut = LeftOut(entry);
        var walked = (entry?.Models ?? [])
            .Where(m => m.Walks is not null)
            .Select(m => m.Name)
            .ToHashSet(StringComparer.Ordinal);
        var searched = names.Where(name => !leftOut.Contains(name) && !walked.Contains(name)).ToList();
        var options = new VerifyOptions
        {
            Models = searched,
            CheckModels = searched.Count > 0 || names.Count == 0,
            ContinueAfterViolation = true,
            Solver = solver,
            Advice = false,
        };
        progress.Begin(Path.GetFileName(source.Path));
        var report = Verifier.Verify(source, texts, options, progress, cancel);
        if (cancel.IsCancellationRequested)
            Count(report);
        cancel.ThrowIfCancellationRequested();
        // That nothing was checked is said where MODELs are left out.
        findings.AddRange(
            report.Diagnostics.Where(d =>
                d.Severity != Severity.Info && (d.Code != "MOM8005" || searched.Count == names.Count)
            )
        );
        if (strict)
            RefuseVacuity(report, leftOut.Count > 0);

        var tla = Work.Until(cancel, () => TlaEmitter.Emit(source, []));
        findings.AddRange(tla.Diagnostics.Where(d => d.Severity == Severity.Error && !report.Diagnostics.Contains(d)));
        foreach (var emitted in tla.Files)
            generated[layout.PathOf(emitted.Name)] = emitted.Text;
        if (manifest.Proofs is { } proofs)
        {
            var folder = Path.Combine(Proofs(manifest, proofs), report.ProgramName);
            var proved = report
                .Deployments.Select(d =>
                    (Path.ChangeExtension(Path.GetRelativePath(Own(manifest.Directory), d.File), null), d)
                )
                .ToList();
            foreach (var (path, text) in ProofFiles.Of(folder, proved, proofsAsFound))
                generated[path] = text;
        }

        Count(report);
        foreach (var name in names.Where(leftOut.Contains))
        {
            left++;
            lines.Add($"  MODEL {name}: long, not searched");
        }

        return (report, tla.Files.Select(f => layout.Listed(f.Name)).ToList(), names);
    }

    private void Count(VerifyReport report)
    {
        programs++;
        models += report.Models.Count;
        deployments += report.Deployments.Count;
        obligations += report.Deployments.Sum(d => d.Obligations.Count);
        lines.Add(report.Program);
        lines.AddRange(
            report.Models.Select(m =>
                m.Verdict == ModelVerdict.Violated
                    ? $"  MODEL {m.Name}: {m.Violated!.Property} is violated, {Words.Count(m.DistinctStates, "state")}"
                    : $"  MODEL {m.Name}: {Words.Of(m.Verdict)}, {Words.Count(m.DistinctStates, "state")}"
            )
        );
        lines.AddRange(
            report.Deployments.Select(d =>
                $"  DEPLOYMENT {d.Name}: {Words.Of(d.Verdict)}, {Words.Count(d.Obligations.Count, "obligation")}"
            )
        );
    }

    private void Update(string folder, Manifest? old, IReadOnlyList<string> programFiles)
    {
        var path = Path.Combine(folder, Manifest.FileName);
        var manifest = new Manifest(path, OldProofs(path, old), [], Manifest.Present);
        var layout = TlaLayout.ForUpdate(manifest.Directory, old);
        var generated = new Dictionary<string, string>(StringComparer.Ordinal);
        var entries = new List<ProgramEntry>();
        foreach (var program in programFiles)
        {
            var found = DeploymentSearch.Below(disk, disk.Read(program)).Select(d => Relative(folder, d.Path));
            var entry = old?.Programs.FirstOrDefault(p => p.File == Path.GetFileName(program));
            var observed = Observe(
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
            if (ProofsOfInvariants(manifest, entry, observed.Report, generated) is { } proofs)
            {
                foreach (var (file, text) in proofs.Update())
                    generated[file] = text;
                Record(proofs);
            }

            foreach (var model in observed.Report.Models.Where(m => m.Verdict == ModelVerdict.Undecided))
                Find(
                    "MOM8103",
                    program,
                    $"MODEL {model.Name} is undecided, which no manifest can expect: {model.Reason}"
                );
            foreach (var missed in observed.Report.Models.SelectMany(m => m.Reachable).Where(r => r.Witness is null))
                Find(missed.Diagnostic.Code, program, missed.Diagnostic.Message, missed.Diagnostic.Span);
        }

        foreach (var (file, text) in generated)
        {
            files++;
            if (disk.Write(file, text))
                lines.Add($"wrote {file}");
        }

        foreach (var stale in Generatable(manifest, layout).Where(file => !generated.ContainsKey(file)).ToList())
        {
            Files.Delete(stale);
            lines.Add($"removed {stale}");
        }

        if (disk.Write(path, ManifestWriter.Text(manifest with { Programs = entries })))
            lines.Add($"wrote {path}");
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
            return disk.TryRead(path) is { } old ? ManifestReader.Read(old) : null;
        }
        catch (InputException bad)
        {
            findings.AddRange(bad.Diagnostics);
            return null;
        }
    }

    // The manifest that is replaced says where its proofs are kept; a new one keeps them in a directory of the
    // protocol's name below `proofs`, beside the directory that the gate was asked for.
    private string OldProofs(string path, Manifest? old)
    {
        if (old?.Proofs is { Length: > 0 } proofs)
            return proofs;

        var folder = Path.GetFullPath(Path.GetDirectoryName(path) is { Length: > 0 } own ? own : ".");
        var root = Path.GetDirectoryName(Path.GetFullPath(directory)) ?? folder;
        return Path.GetRelativePath(folder, Path.Combine(root, "proofs", Path.GetFileName(folder))).Replace('\\', '/');
    }

    private static string Own(string directory) => directory.Length == 0 ? "." : directory;

    private static string Relative(string folder, string path) =>
        Path.GetRelativePath(Own(folder), path).Replace('\\', '/');

    private static string Proofs(Manifest manifest, string relative) =>
        Path.GetRelativePath(".", Path.Combine(manifest.Directory, relative)) is var path
        && Path.IsPathRooted(manifest.Directory)
            ? Path.GetFullPath(Path.Combine(manifest.Directory, relative))
            : path;

    private void Add(string file, int semantics, IEnumerable<Difference> differences)
    {
        foreach (var difference in differences)
        {
            if (difference.IsCount && semantics < Manifest.Present)
                Older(file, difference.Message);
            else
                Find(difference.Code, file, difference.Message, difference.Place);
        }
    }

    // An earlier version counted and wrote otherwise, and the verdicts are the same.
    private void Older(string file, string message) =>
        findings.Add(
            Diagnostic.Create(
                "MOM8113",
                Severity.Info,
                SourceSpan.WholeFile(file),
                message,
                "`mommie gate --update` records what this version finds."
            )
        );

    private void Remark(string code, string file, string message) =>
        findings.Add(Diagnostic.Create(code, Severity.Info, SourceSpan.WholeFile(file), message, null));

    private void Find(string code, string file, string message, SourceSpan? place = null) =>
        findings.Add(
            Diagnostic.Create(
                code,
                Severity.Error,
                place is { StartLine: > 0 } ? place : SourceSpan.WholeFile(file),
                message,
                code is "MOM8103" or "MOM8104" or "MOM8106" or "MOM8107" or "MOM8108" or "MOM8115"
                    ? "If it is meant so, `mommie gate --update` records it."
                    : null
            )
        );
}
