using Mommie.Api;
using Mommie.Tooling.Input;

namespace Mommie.Gate;

/// <summary>One run of the gate: verifies programs and collects the report, for <see cref="GateCheck"/> or <see cref="GateUpdate"/>.</summary>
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
    private const long StatesOfLongModel = 1_000_000;

    // The files of invariant proofs. They are not regenerated, because they depend on the solver's models.
    private readonly HashSet<string> stored = new(StringComparer.Ordinal);

    // The paths of all TLA+ files so far, committed or not.
    private readonly HashSet<string> modules = new(StringComparer.Ordinal);
    private readonly List<Regression> regressions = [];
    private int programs;
    private int deployments;
    private int obligations;
    private int invariants;
    private int properties;
    private int conditional;
    private int left;
    private bool interrupted;

    internal Files Disk => disk;

    internal string Root => directory;

    internal IProgressDisplay Progress => progress;

    internal CancellationToken Cancel => cancel;

    /// <summary>Where the full text of every output is written for inspection, if anywhere.</summary>
    internal string? EmitDirectory { get; init; }

    /// <summary>Null unless this is a shard or a merge. A shard makes the same check, only to declare its units.</summary>
    internal Shards? Shards { get; init; }

    internal List<string> Lines { get; } = [];

    internal List<Diagnostic> Findings { get; } = [];

    // The verdicts that an update has replaced.
    internal List<Diagnostic> Changes { get; } = [];

    internal int Models { get; set; }

    internal int GeneratedFiles { get; set; }

    // What was found until then is told.
    internal void UntilInterrupted<T>(IEnumerable<T> all, Action<T> work)
    {
        try
        {
            foreach (var one in all)
                work(one);
        }
        catch (OperationCanceledException) when (cancel.IsCancellationRequested)
        {
            interrupted = true;
            Findings.Add(Interruption.Warning());
        }
    }

    internal GateReport Report()
    {
        var summary =
            $"{Words.Count(programs, "program")}, {Words.Count(Models, "model")}, {Words.Count(deployments, "deployment")}, "
            + $"{Words.Count(obligations, "obligation")}, {Words.Count(GeneratedFiles, "generated file")}"
            + (invariants == 0 ? "" : $", {Words.Count(invariants, "invariant proof")}")
            + (properties == 0 ? "" : $", {Words.Count(properties, "liveness proof")}")
            + (conditional == 0 ? "" : $", {Words.Count(conditional, "conditional proof")}")
            + (left == 0 ? "" : $"; {Words.Count(left, "long MODEL")} not searched (use --long)");
        if (Changes.Count > 0)
            summary += $"; {Words.Count(Changes.Count, "verdict")} changed";
        List<Diagnostic> all = [.. regressions.Select(r => r.Finding), .. Findings.Select(Deferred), .. Changes];
        var errors = all.Count(f => f.Severity == Severity.Error);
        return new GateReport(Lines, all, errors == 0 ? summary : $"{Words.Count(errors, "finding")} in {summary}")
        {
            Interrupted = interrupted,
            Regressions = regressions,
        };
    }

    // An update refuses a lost verdict, so it cannot fix a stale file either.
    private Diagnostic Deferred(Diagnostic finding) =>
        regressions.Count > 0 && finding.Mend?.Contains("gate --update", StringComparison.Ordinal) == true
            ? Diagnostic.Create(
                finding.Code,
                finding.Severity,
                finding.Span,
                finding.Message,
                "Fix the regression first."
            )
            : finding;

    internal int Errors => regressions.Count + Findings.Count(f => f.Severity == Severity.Error);

    internal void Lose(Regression regression) => regressions.Add(regression);

    // Null if the entry lists no proved invariants, or they cannot be checked; a finding then says why.
    internal StoredProofs? ProofsOfInvariants(
        Manifest manifest,
        ProgramEntry? entry,
        VerifyReport report,
        ProgramOutputs outputs
    )
    {
        if (entry is not { Proved.Count: > 0 })
            return null;
        if (manifest.Proofs is not { } root)
        {
            Find("MOM8106", manifest.Path, $"{entry.File} has proved invariants, but no \"proofs\" directory is named");
            return null;
        }

        var source = disk.ReadProgram(Path.Combine(manifest.Directory, entry.File));
        // A syntax error may hide the program's name, and must not cost it its lemmas.
        var name = report.ProgramName.Length > 0 ? report.ProgramName : Path.GetFileNameWithoutExtension(entry.File);
        var folder = Path.Combine(Proofs(manifest, root), name);
        var conditions = new ProofConditions(
            manifest.Path,
            [.. entry.Assume.Select(SourceText.OfAssumption)],
            entry.Assume.Count == 0 ? [] : [.. report.Deployments.Select(d => disk.Read(d.File))]
        );
        var proofs = new StoredProofs(
            disk,
            source,
            entry.Proved,
            conditions,
            folder,
            outputs.Keeps(InvariantCertificate.ScriptFile),
            options => Prove(source, options)
        );
        stored.UnionWith(proofs.Paths);
        CountProofs(entry, source);
        if (outputs.Files.Any(file => file.Name == InvariantCertificate.ScriptFile))
        {
            Find(
                "MOM8004",
                Path.Combine(folder, InvariantCertificate.ScriptFile),
                "the proofs of a deployment and of the invariants share this name; rename the deployment"
            );
            return null;
        }

        var excluded = ProgramProver.Excluded(source, conditions.Assume);
        foreach (
            var model in report.Models.Where(m =>
                m.Violated is { Code: "MOM4008" } v && entry.Proved.Contains(v.Property) && !excluded.Contains(m.Name)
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

    private void CountProofs(ProgramEntry entry, SourceText source)
    {
        if (entry.Assume.Count > 0)
        {
            conditional += entry.Proved.Count;
            return;
        }

        var temporal = entry.Proved.Intersect(InvariantCertificate.PropertiesOf(source)).Count();
        invariants += entry.Proved.Count - temporal;
        properties += temporal;
    }

    private VerifyReport Prove(SourceText source, ProveOptions options)
    {
        options.Solver = solver;
        options.Shards = Shards;
        var report = Verifier.Prove(source, options, progress, cancel);
        cancel.ThrowIfCancellationRequested();
        return report;
    }

    internal void Record(StoredProofs proofs)
    {
        Lines.AddRange(proofs.Lines);
        Findings.AddRange(proofs.Findings);
        regressions.AddRange(proofs.Regressions);
    }

    // What could have been generated: proofs and TLA+ that nothing accounts for are stale or forged. A hand-written
    // TLA+ proof (`X_proof.tla`) and a README are the only other files that may stand there.
    internal IEnumerable<string> Generatable(Manifest manifest, TlaLayout layout)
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

    // An update searches an edited long MODEL, since it would otherwise record the old verdict for the new text.
    private IReadOnlySet<string> LeftOut(Baseline baseline, bool isUpdate) =>
        (baseline.Entry?.Models ?? [])
            .Where(m => m.Long && !searchLong && (!isUpdate || baseline.CanSkip(m)))
            .Select(m => m.Name)
            .ToHashSet(StringComparer.Ordinal);

    // A violation makes the properties' searches needless, and makes every placement start again with fewer reductions.
    private static bool IsWorthDividing(ProgramEntry? entry, string model) =>
        entry?.Models.Any(m => m.Name == model && m is { Long: true, Verdict: "holds" }) == true;

    // A MODEL may be long because of its properties, whose states the manifest does not count.
    private static Dictionary<string, long> ExpectedStates(ProgramEntry? entry) =>
        (entry?.Models ?? [])
            .DistinctBy(m => m.Name)
            .ToDictionary(m => m.Name, m => m.DistinctStates + (m.Long ? StatesOfLongModel : 0));

    internal Baseline BaselineOf(string program, Manifest? recorded, ProgramEntry? entry) =>
        new(disk, recorded, entry, disk.ReadProgram(program), cancel);

    internal Observation Observe(
        Manifest manifest,
        TlaLayout layout,
        Baseline baseline,
        IEnumerable<string> deploymentFiles,
        Dictionary<string, string> generated,
        bool isUpdate
    )
    {
        var (source, entry) = (baseline.Source, baseline.Entry);
        var texts = deploymentFiles.Select(f => disk.Read(Path.Combine(manifest.Directory, f))).ToList();
        var names = baseline.Now.Models.Select(m => m.Name).ToList();
        var leftOut = LeftOut(baseline, isUpdate);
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
            AcceptGaps = baseline.InheritsGaps,
            // A strict check of some MODELs would also fail on what only the others exercise.
            Strict = strict && searched.Count == names.Count,
            Shards = Shards,
            Undivided = [.. names.Where(name => !IsWorthDividing(entry, name))],
            ExpectedStates = ExpectedStates(entry),
        };
        progress.Begin(Path.GetFileName(source.Path));
        var report = Verifier.Verify(source, texts, options, progress, cancel);
        if (cancel.IsCancellationRequested)
            Count(report);
        cancel.ThrowIfCancellationRequested();
        var firstFinding = Findings.Count;
        var outputs = new ProgramOutputs(manifest, entry?.Keep ?? [], generated);
        if (Shards is not { IsMerge: false })
            EmitTla(manifest, layout, baseline, report, outputs, needsText: entry is { Keep.Count: > 0 });
        var folder = manifest.Proofs is { } proofs ? Path.Combine(Proofs(manifest, proofs), report.ProgramName) : null;
        string NameOf(DeploymentReport d) =>
            Path.ChangeExtension(Path.GetRelativePath(Own(manifest.Directory), d.File), null).Replace('\\', '/');
        outputs.AddProofs(folder, [.. report.Deployments.Select(d => (NameOf(d), d))], asFound: !isUpdate);

        Count(report);
        foreach (var name in names.Where(leftOut.Contains))
        {
            left++;
            Lines.Add($"  MODEL {name}: long, not searched");
        }

        var observed = new Observation(baseline, report, outputs, [.. Walk(source.Path, entry, names)]);
        Findings.InsertRange(firstFinding, Review(observed).Findings());
        return observed;
    }

    internal GapReview Review(Observation observed) => new(observed, strict);

    private void EmitTla(
        Manifest manifest,
        TlaLayout layout,
        Baseline baseline,
        VerifyReport report,
        ProgramOutputs outputs,
        bool needsText
    )
    {
        var canonical = manifest.KeepsHashes ? baseline.CanonicalTla : null;
        // The canonical text has other line numbers, so errors are reported from the program as it is written.
        var tla =
            canonical is null || canonical.Diagnostics.Any(IsError) || needsText || EmitDirectory is not null
                ? baseline.Tla
                : null;
        if (tla is not null)
        {
            Findings.AddRange(tla.Diagnostics.Where(d => IsError(d) && !report.Diagnostics.Contains(d)));
            outputs.AddTla(tla.Files, layout);
        }

        // If only the canonical text were refused, the modules must not go unguarded.
        if (canonical is not null)
            outputs.AddHashes(canonical.Diagnostics.Any(IsError) ? tla!.Files : canonical.Files);
        var paths = (tla ?? canonical)!.Files.Select(f => layout.PathOf(f.Name)).ToList();
        if (paths.Find(modules.Contains) is { } shared)
            Findings.Add(
                Diagnostic.Create(
                    "MOM8004",
                    Severity.Warning,
                    SourceSpan.WholeFile(baseline.Source.Path),
                    $"another program in this directory also generates {shared}, and this program's file overwrites it",
                    "Give the PROGRAMs different names."
                )
            );
        modules.UnionWith(paths);

        static bool IsError(Diagnostic diagnostic) => diagnostic.Severity == Severity.Error;
    }

    /// <summary>Completes a program that has no errors: counts its outputs, checks <c>keep</c>, and serves <c>--emit</c>.</summary>
    /// <returns>Whether each pattern of <c>keep</c> matches an output.</returns>
    internal bool Conclude(Manifest manifest, string program, ProgramOutputs outputs)
    {
        GeneratedFiles += outputs.Hashes.Keys.Count(name => !outputs.Keeps(name));
        foreach (var pattern in outputs.UnmatchedPatterns)
            Refuse(
                "MOM8106",
                manifest.Path,
                $"{Path.GetFileName(program)}: \"keep\" lists {pattern}, which matches none of its TLA+ or SMT files",
                "Correct or remove the name; `mommie gate --emit DIR` writes every file that can be kept."
            );
        Inspection.Write(this, manifest, program, outputs);
        return !outputs.UnmatchedPatterns.Any();
    }

    // A violation too deep for a search is looked for by walks: they hold the verdict and the property.
    private IEnumerable<ModelReport> Walk(string program, ProgramEntry? entry, List<string> names)
    {
        foreach (var expected in (entry?.Models ?? []).Where(m => m.Walks is not null && names.Contains(m.Name)))
        {
            var report = TakeWalks(program, expected, isUniform: false);
            if (ViolatedIn(report) != expected.Violated)
                report = TakeWalks(program, expected, isUniform: true);
            Models++;
            var found = ViolatedIn(report);
            Lines.Add(
                $"  MODEL {expected.Name}: {(found is null ? "no violation" : $"{found} is violated")}, by walks"
            );
            foreach (var missed in report.Models.SelectMany(Expectations.Missed))
                Find(missed.Code, program, missed.Message, missed.Place);
            if (found != expected.Violated)
                Refuse(
                    "MOM8103",
                    program,
                    $"MODEL {expected.Name}: expected {expected.Violated} to be violated within {Words.Count(expected.Walks ?? 1, "walk")}, found {found ?? "no violation"}",
                    "If this is intended, edit the MODEL's entry in the manifest: an update keeps the verdict of an entry with \"walks\"."
                );
            foreach (var model in report.Models)
                yield return model;
        }
    }

    private static string? ViolatedIn(VerifyReport report) =>
        report.Models is [var model, ..] ? model.Violated?.Property : null;

    // The entry may have been recorded with either scheduler, and the uniform one never changes.
    private VerifyReport TakeWalks(string program, ModelEntry expected, bool isUniform)
    {
        var options = new VerifyOptions
        {
            Models = [expected.Name],
            Simulate = expected.Walks ?? 1,
            UniformWalks = isUniform,
            Advice = false,
            Shards = Shards,
            Undivided = [expected.Name],
        };
        var report = Verifier.Verify(disk.ReadProgram(program), [], options, progress, cancel);
        cancel.ThrowIfCancellationRequested();
        return report;
    }

    private void Count(VerifyReport report)
    {
        programs++;
        Models += report.Models.Count;
        deployments += report.Deployments.Count;
        obligations += report.Deployments.Sum(d => d.Obligations.Count);
        Lines.Add(report.Program);
        Lines.AddRange(
            report.Models.Select(m =>
                m.Verdict == ModelVerdict.Violated
                    ? $"  MODEL {m.Name}: {m.Violated!.Property} is violated, {Words.Count(m.DistinctStates, "state")}"
                    : $"  MODEL {m.Name}: {Words.Of(m.Verdict)}, {Words.Count(m.DistinctStates, "state")}"
            )
        );
        Lines.AddRange(
            report.Deployments.Select(d =>
                $"  DEPLOYMENT {d.Name}: {Words.Of(d.Verdict)}, {Words.Count(d.Obligations.Count, "obligation")}"
            )
        );
    }

    internal static string Own(string directory) => directory.Length == 0 ? "." : directory;

    internal static string Proofs(Manifest manifest, string relative) =>
        Path.GetRelativePath(".", Path.Combine(manifest.Directory, relative)) is var path
        && Path.IsPathRooted(manifest.Directory)
            ? Path.GetFullPath(Path.Combine(manifest.Directory, relative))
            : path;

    internal void Refuse(string code, string file, string message, string fix) =>
        Findings.Add(Diagnostic.Create(code, Severity.Error, SourceSpan.WholeFile(file), message, fix));

    internal void FindForeign(string file) =>
        Refuse(
            "MOM8107",
            file,
            "this file is in a directory of generated files, but no program generates it",
            "Move it elsewhere, or delete it: the gate removes only what it wrote for this manifest's programs."
        );

    internal void Find(string code, string file, string message, SourceSpan? place = null) =>
        Findings.Add(
            Diagnostic.Create(
                code,
                Severity.Error,
                place is { StartLine: > 0 } ? place : SourceSpan.WholeFile(file),
                message,
                code is "MOM8103" or "MOM8104" or "MOM8106" or "MOM8107" or "MOM8108" or "MOM8115"
                    ? "If this is intended, `mommie gate --update` records it."
                    : null
            )
        );
}
