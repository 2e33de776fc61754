using Mommie.Api;
using Mommie.Tooling.Input;

namespace Mommie.Gate;

/// <summary>Checks every program against its manifest. What a manifest lists must exist and agree, and what exists must be listed.</summary>
internal sealed class GateCheck(GateRun run)
{
    // Z3 runs in process, so cvc5 is the more independent opinion.
    private readonly Lazy<string?> second = new(() => SecondOpinion.Find("cvc5", "z3"));

    /// <summary>Checks everything, and changes nothing.</summary>
    internal GateReport Check()
    {
        var manifests = ReadManifests();
        if (manifests.Count == 0 && run.Findings.Count == 0)
            run.Find(
                "MOM8101",
                run.Root,
                $"found no {Manifest.FileName} in this directory or its subdirectories, so the gate has nothing to check"
            );
        // Where a manifest cannot be read, what it lists is not known.
        if (run.Findings.All(f => f.Code != "MOM8102"))
            CheckListed(manifests);
        run.UntilInterrupted(manifests, Check);
        return run.Report();
    }

    private List<Manifest> ReadManifests()
    {
        var manifests = new List<Manifest>();
        foreach (
            var path in Files
                .In(run.Root, Manifest.FileName, below: true)
                .Where(p => Path.GetFileName(p) == Manifest.FileName)
        )
        {
            try
            {
                manifests.Add(ManifestReader.Read(run.Disk.Read(path)));
            }
            catch (InputException bad)
            {
                run.Findings.AddRange(bad.Diagnostics);
            }
        }

        return manifests;
    }

    // A deleted entry must not turn the gate green.
    private void CheckListed(List<Manifest> manifests)
    {
        var listed = manifests
            .SelectMany(m =>
                m.Programs.SelectMany(p => p.Deployments.Select(d => d.File).Prepend(p.File))
                    .Select(f => Path.Combine(m.Directory, f))
            )
            .Select(Path.GetFullPath)
            .ToHashSet(StringComparer.Ordinal);
        var files = new ProgramFiles(run);
        files.FindUnimportedModules();
        var there = files.Programs.Concat(Files.In(run.Root, ".deploy", below: true));
        foreach (var file in there.Where(file => !listed.Contains(Path.GetFullPath(file))))
            run.Find("MOM8108", file, "no manifest lists this file, so the gate does not check it");
    }

    private void Check(Manifest manifest)
    {
        var generated = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var twice in manifest.Programs.GroupBy(p => p.File).Where(g => g.Count() > 1))
            run.Find("MOM8102", manifest.Path, $"the program {twice.Key} is listed twice");
        foreach (var entry in manifest.Programs)
            Check(manifest, entry, generated);
        CheckGenerated(manifest, generated);
    }

    private void Check(Manifest manifest, ProgramEntry entry, Dictionary<string, string> generated)
    {
        var path = Path.Combine(manifest.Directory, entry.File);
        foreach (var twice in entry.Models.GroupBy(m => m.Name).Where(g => g.Count() > 1))
            run.Find("MOM8102", manifest.Path, $"{entry.File}: MODEL {twice.Key} is listed twice");
        var missing = entry
            .Deployments.Select(d => Path.Combine(manifest.Directory, d.File))
            .Prepend(path)
            .Where(file => !File.Exists(file))
            .ToList();
        foreach (var file in missing)
            run.Find("MOM8106", file, $"{manifest.Path} lists this file, but it does not exist");
        if (missing.Contains(path))
            return;

        var errorsBefore = run.Errors;
        var baseline = run.BaselineOf(path, manifest, entry);
        var observed = run.Observe(
            manifest,
            TlaLayout.Of(manifest),
            baseline,
            entry.Deployments.Select(d => d.File).Where(f => !missing.Contains(Path.Combine(manifest.Directory, f))),
            generated,
            isUpdate: false
        );
        foreach (var model in observed.Report.Models)
        {
            if (entry.Models.FirstOrDefault(m => m.Name == model.Name) is { } expected)
                Compare(path, expected.Semantics ?? manifest.Semantics, expected, model);
            else
                run.Find(
                    "MOM8108",
                    manifest.Path,
                    $"{entry.File}: MODEL {model.Name} is not listed in the manifest, so the gate does not check it"
                );
        }

        if (observed.Report.Verdict != Verdict.Error)
        {
            foreach (var gone in entry.Models.Where(m => baseline.Model(m.Name) is null))
                run.Find(
                    "MOM8106",
                    path,
                    $"{manifest.Path} lists a MODEL {gone.Name}, but the program does not declare it"
                );
            CheckClaims(manifest, entry, baseline);
            CheckTlaList(manifest, entry, observed.Outputs.Tla);
        }

        foreach (var deployment in observed.Report.Deployments)
        {
            var file = Path.GetFullPath(deployment.File);
            var expected = entry.Deployments.First(d =>
                Path.GetFullPath(Path.Combine(manifest.Directory, d.File)) == file
            );
            Compare(path, manifest.Semantics, expected, deployment);
        }

        if (run.ProofsOfInvariants(manifest, entry, observed.Report, observed.Outputs) is { } proofs)
        {
            proofs.Check(acceptsOverflow: baseline.InheritsGaps);
            run.Record(proofs);
            observed.Outputs.AddInvariants(proofs);
        }

        if (observed.Report.Verdict != Verdict.Error)
        {
            run.Conclude(manifest, path, observed.Outputs);
            if (manifest.KeepsHashes)
                CheckHashes(manifest, path, entry.Hashes, observed.Outputs.Hashes);
            if (!entry.IsBeforeVersion4)
                CheckModelHashes(entry, observed, isExplained: run.Errors > errorsBefore);
        }

        if (second.Value is { } other)
        {
            foreach (var deployment in observed.Report.Deployments)
                run.Findings.AddRange(SecondOpinion.On(other, deployment, run.Cancel));
        }
    }

    private void CheckClaims(Manifest manifest, ProgramEntry entry, Baseline baseline)
    {
        var program = baseline.Source.Path;
        if (entry.Claims is null)
        {
            if (entry == manifest.Programs[0])
                Older(manifest.Path, "this manifest lists no claims, so the gate may miss a deleted one");
            return;
        }

        foreach (var lost in VerdictChanges.LostClaims(baseline, entry))
            run.Refuse(
                "MOM8106",
                program,
                lost.Message,
                $"Restore it. If this is intended, record it with `{Acceptance.Command(run, [], [Acceptance.NameOf(run, manifest, lost.Loss!)])}`."
            );
        foreach (var claim in baseline.Now.Claims.Except(entry.Claims))
            run.Find("MOM8108", program, $"{claim} is not listed in the manifest");
    }

    // An edit of a REACHABLE, say, changes no count and no generated file. If the MODEL was skipped, any edit may change its verdict.
    private void CheckModelHashes(ProgramEntry entry, Observation observed, bool isExplained)
    {
        var program = observed.Baseline.Source.Path;
        foreach (var skipped in observed.Skipped.Where(m => !observed.Baseline.CanSkip(m)))
            run.Refuse(
                "MOM8103",
                program,
                $"MODEL {skipped.Name}: undecided: it is long, and its verdict was recorded for another text of the program",
                "`mommie gate --update` searches it again."
            );
        var edited = entry
            .Models.Where(m => observed.Model(m.Name) is not null && !observed.Baseline.IsCurrent(m))
            .Select(m => $"MODEL {m.Name}")
            .ToList();
        if (edited.Count > 0 && !isExplained && observed.Skipped.All(observed.Baseline.CanSkip))
            run.Find("MOM8104", program, $"the program has changed since the manifest recorded {Words.List(edited)}");
    }

    private void Compare(string path, int semantics, ModelEntry expected, ModelReport found)
    {
        // The gap has a finding of its own, with the line that states it.
        if (found.HasGap)
            return;
        var differences = Expectations.Differences(expected, found).ToLookup(d => d.IsLoss);
        var fix = found.Violated is null
            ? Findings.Undecided(found).Mend
            : $"Fix what this run shows; `mommie verify {path} --model {found.Name}` repeats it.";
        foreach (var loss in differences[true])
            run.Lose(new(Error(path, loss, fix)) { Run = found.Violated });
        Add(path, semantics, differences[false]);
        if (expected.Vacuous is null && found.Vacuous.Count > 0)
            Older(path, $"MODEL {found.Name}: the manifest does not record that `{found.Vacuous[0]}` is vacuous");
    }

    private void Compare(string program, int semantics, DeploymentEntry expected, DeploymentReport found)
    {
        var differences = Expectations.Differences(expected, found).ToLookup(d => d.IsLoss);
        var fix = $"`mommie verify {program} --no-models --deployment {found.File}` proposes a fix.";
        foreach (var loss in differences[true])
            run.Lose(
                new(Error(found.File, loss, fix))
                {
                    Attack = Expectations.Guilty(found) is { } guilty ? (found, guilty) : null,
                }
            );
        Add(found.File, semantics, differences[false]);
    }

    private static Diagnostic Error(string file, Difference difference, string? fix) =>
        Diagnostic.Create(
            difference.Code,
            Severity.Error,
            difference.Place is { StartLine: > 0 } place ? place : SourceSpan.WholeFile(file),
            difference.Message,
            fix
        );

    private void CheckHashes(
        Manifest manifest,
        string program,
        IReadOnlyDictionary<string, string> recorded,
        IReadOnlyDictionary<string, string> found
    )
    {
        var changed = HashChanges.Between(recorded, found);
        if (changed.Count == 0)
            return;
        var message = HashChanges.Describe(changed, recorded, found);
        // An older release generated other text, but a shortened "proved" list or a weakened claim is never excused.
        if (manifest.Semantics < Manifest.Present && !changed.Any(HashChanges.IsInvariantProof))
            Older(program, message);
        else
            run.Refuse(
                "MOM8105",
                program,
                message,
                "If you meant to change it, `mommie gate --update` records the new hashes. To see what changed, compare the output of `mommie gate --emit DIR` for both revisions."
            );
    }

    private void CheckTlaList(Manifest manifest, ProgramEntry entry, IReadOnlyList<string> tla)
    {
        // What is emitted is compared as a whole there.
        if (manifest.Semantics < Manifest.Present)
            return;
        foreach (var file in tla.Where(f => !entry.Tla.Contains(f)))
            run.Find("MOM8108", manifest.Path, $"{entry.File}: the emitted file {file} is not listed in the manifest");
        foreach (var name in entry.Tla.Where(name => !tla.Contains(name)))
            run.Find(
                "MOM8107",
                manifest.Path,
                $"{entry.File}: {name} is listed in the manifest, but the program does not generate it"
            );
    }

    private void CheckGenerated(Manifest manifest, Dictionary<string, string> generated)
    {
        var orphans = run.Generatable(manifest, TlaLayout.Of(manifest))
            .Where(path => !generated.ContainsKey(path))
            .ToList();
        if (manifest.Semantics < Manifest.Present)
        {
            // Every version has kept proofs of invariants under these names, so theirs is an entry that was deleted.
            foreach (var path in orphans.Where(StoredProofs.HasTheirName))
                Orphaned(path);
            run.GeneratedFiles += generated.Count;
            var others = generated
                .Where(g => run.Disk.TryRead(g.Key)?.Text != g.Value)
                .Select(g => g.Key)
                .Concat(orphans.Where(path => !StoredProofs.HasTheirName(path)))
                .Order(StringComparer.Ordinal)
                .ToList();
            if (others.Count > 0)
                Older(
                    manifest.Path,
                    $"this version of mommie would change {Words.Count(others.Count, "generated file")}, starting with {others[0]}"
                );
            return;
        }

        foreach (var (path, text) in generated)
        {
            run.GeneratedFiles++;
            if (run.Disk.TryRead(path) is not { } committed)
                run.Find("MOM8106", path, "this generated file is missing");
            else if (
                committed.Text == text
                || (manifest.KeepsHashes && KeptCopy.IsEquivalent(path, committed.Text, text))
            )
                continue;
            else if (
                Path.GetFileName(path) == ProofFiles.List
                && CertificateComparison.OtherSolver(committed.Text, text) is { } other
            )
                Remark(
                    "MOM8112",
                    path,
                    $"this file was written by a different solver, {other}, so its unsat cores were not compared"
                );
            else if (manifest.KeepsHashes)
                run.Refuse(
                    "MOM8105",
                    path,
                    "this copy differs from what its program generates",
                    "`mommie gate --update` rewrites it."
                );
            else
                Differs(path, committed.Text, text);
        }

        orphans.ForEach(Orphaned);
    }

    private void Orphaned(string path)
    {
        if (Ownership.IsGenerated(run.Disk, path))
            run.Find("MOM8107", path, "no program in the manifest generates this file any more");
        else
            run.FindForeign(path);
    }

    private void Differs(string path, string found, string expected)
    {
        var a = found.Split('\n');
        var b = expected.Split('\n');
        var line = a.Zip(b).TakeWhile(pair => pair.First == pair.Second).Count();
        var span = new SourceSpan(path, line + 1, 1, line + 1, line < a.Length ? a[line].Length + 1 : 1);
        run.Findings.Add(
            Diagnostic.Create(
                "MOM8105",
                Severity.Error,
                span,
                $"expected `{Clip(b, line)}`, found `{Clip(a, line)}`: the committed file differs from the generated text",
                "`mommie gate --update` rewrites it."
            )
        );

        static string Clip(string[] lines, int line)
        {
            var text = line < lines.Length ? lines[line].Trim() : "the end of the file";
            return text.Length <= 80 ? text : text[..80] + "...";
        }
    }

    private void Add(string file, int semantics, IEnumerable<Difference> differences)
    {
        foreach (var difference in differences)
        {
            if (difference.IsCount && semantics < Manifest.Present)
                Older(file, difference.Message);
            else
                run.Find(difference.Code, file, difference.Message, difference.Place);
        }
    }

    // An earlier version counted and wrote otherwise, and the verdicts are the same.
    private void Older(string file, string message) =>
        run.Findings.Add(
            Diagnostic.Create(
                "MOM8113",
                Severity.Info,
                SourceSpan.WholeFile(file),
                message,
                "`mommie gate --update` records what this version finds."
            )
        );

    private void Remark(string code, string file, string message) =>
        run.Findings.Add(Diagnostic.Create(code, Severity.Info, SourceSpan.WholeFile(file), message, null));
}
