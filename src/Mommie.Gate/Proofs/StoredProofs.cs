using Mommie.Api;
using Mommie.Tooling.Input;

namespace Mommie.Gate;

/// <summary>The committed proofs of one program's invariants: rechecked from its proof file or stored lemmas, or inferred again.</summary>
/// <param name="disk">Reads the committed files.</param>
/// <param name="program">The program; it has no errors.</param>
/// <param name="invariants">The INVARIANTs and PROPERTYs that the manifest lists as proved.</param>
/// <param name="conditions">What their proofs may assume.</param>
/// <param name="folder">Where the program's proofs are kept.</param>
/// <param name="keepsScript">Whether the solver's script is committed. Inferred lemmas always are.</param>
/// <param name="prove">Runs the prover on the program.</param>
internal sealed class StoredProofs(
    Files disk,
    SourceText program,
    IReadOnlyList<string> invariants,
    ProofConditions conditions,
    string folder,
    bool keepsScript,
    Func<ProveOptions, VerifyReport> prove
)
{
    private const string Refresh = "`mommie gate --update` infers the lemmas again and rewrites the proof.";

    private readonly SourceText? written = WrittenProof.Beside(disk, program);
    private readonly List<Diagnostic> findings = [];
    private readonly List<Regression> regressions = [];
    private readonly List<string> lines = [];

    /// <summary>What differs from the manifest.</summary>
    internal IReadOnlyList<Diagnostic> Findings => findings;

    /// <summary>The listed invariants that are not proved.</summary>
    internal IReadOnlyList<Regression> Regressions => regressions;

    /// <summary>One line per invariant.</summary>
    internal IReadOnlyList<string> Lines => lines;

    /// <summary>The files that hold the proofs.</summary>
    internal IReadOnlyList<string> Paths =>
        (written is null, keepsScript) switch
        {
            (true, true) => [LemmaPath, ScriptPath],
            (true, false) => [LemmaPath],
            (false, true) => [ScriptPath],
            (false, false) => [],
        };

    /// <summary>The script of the last proof; null until <see cref="Check"/> or <see cref="Update"/> has found one.</summary>
    internal EmittedFile? Script { get; private set; }

    /// <summary>What that proof was about and rested on, without layout and comments.</summary>
    internal string Inputs { get; private set; } = "";

    private string LemmaPath => Path.Combine(folder, InvariantCertificate.LemmaFile);

    private string ScriptPath => Path.Combine(folder, InvariantCertificate.ScriptFile);

    /// <summary>Whether a file is named like one that holds proofs of invariants.</summary>
    internal static bool HasTheirName(string path) =>
        Path.GetFileName(path) is var name
        && (name == InvariantCertificate.LemmaFile || name == InvariantCertificate.ScriptFile);

    /// <summary>Proves the invariants from the committed lemmas. Never infers.</summary>
    /// <param name="acceptsOverflow">Whether a proof stands beside a lie that can overflow, as it did when it was recorded.</param>
    internal void Check(bool acceptsOverflow)
    {
        foreach (var path in Paths.Where(path => !File.Exists(path)))
            Fail(
                "MOM8106",
                SourceSpan.WholeFile(path),
                "the manifest lists proved invariants, but this file is missing",
                "If it exists in your working copy, commit it. Otherwise " + Refresh
            );
        if (Lemmas() is not { } lemmas)
            return;
        var report = Prove(lemmas, infers: false, acceptsOverflow);
        Remember(report, lemmas);
        Record(report, claim =>
            written is null
                ? (
                    "MOM8114",
                    $"the stored lemmas no longer prove {claim.Invariant}",
                    $"{Command(claim)} looks for {(claim.IsProperty ? "" : "a run that violates it, and for ")}other lemmas. If it finds those, `mommie gate --update` stores them."
                )
                : (
                    "MOM8114",
                    $"the proof file no longer proves {claim.Invariant}",
                    $"Fix the program or its proof; {Command(claim)} {(claim.IsProperty ? "shows why" : "also looks for a run that violates it")}."
                )
        );
        if (IsProved(report) && keepsScript && File.Exists(ScriptPath) && !IsScriptCurrent(lemmas))
            Fail(
                "MOM8105",
                SourceSpan.WholeFile(ScriptPath),
                "this proof was edited, or written for another version of the program, other invariants or other lemmas",
                "`mommie gate --update` rewrites it."
            );
    }

    /// <summary>
    /// The files to write. Lemmas that still suffice are kept, and so is a current script. Null if an invariant cannot be
    /// proved.
    /// </summary>
    internal IReadOnlyList<(string Path, string Text)>? Update()
    {
        var lemmas = Lemmas();
        var report = lemmas is null ? null : Prove(lemmas, infers: true);
        if (report is null || (written is null && !IsProved(report)))
        {
            report = Prove(null, infers: true);
            lemmas = report.Induction?.Certificate.FirstOrDefault(f => f.Name == InvariantCertificate.LemmaFile)?.Text;
            // The gate will have only the file.
            if (IsProved(report))
                report = Prove(lemmas, infers: false);
        }

        Record(report, claim =>
            (
                "MOM8103",
                $"the manifest lists {claim.Invariant} as proved, but it is {Words.Of(claim.Verdict)}",
                "`mommie prove` shows why. To stop guarding it, remove it from \"proved\"."
            )
        );
        if (!IsProved(report) || lemmas is null)
            return null;
        Remember(report, lemmas);
        return
        [
            .. written is null
                ? Array.Empty<(string, string)>()
                : [(WrittenProof.UsesPath(written), report.Induction!.Uses)],
            .. report
                .Induction!.Certificate.Select(file => (Path: Path.Combine(folder, file.Name), file.Text))
                .Where(file => Paths.Contains(file.Path) && (file.Path != ScriptPath || !IsScriptCurrent(lemmas))),
        ];
    }

    private static bool IsProved(VerifyReport report) =>
        report.Induction is { } induction && induction.Invariants.All(c => c.Verdict == ProofVerdict.Proved);

    private void Remember(VerifyReport report, string lemmas)
    {
        Script = report.Induction?.Certificate.FirstOrDefault(f => f.Name == InvariantCertificate.ScriptFile);
        Inputs = InvariantCertificate.Inputs(program, invariants, conditions.Assume, lemmas);
    }

    private string? Lemmas() =>
        written is null ? disk.TryRead(LemmaPath)?.Text : InvariantCertificate.LemmasOf(written);

    private VerifyReport Prove(string? lemmas, bool infers, bool acceptsOverflow = false)
    {
        var temporal = InvariantCertificate.PropertiesOf(program);
        var options = new ProveOptions
        {
            Invariants = [.. invariants.Except(temporal)],
            Properties = [.. invariants.Intersect(temporal)],
            Assume = conditions.Assume,
            Deployments = conditions.Deployments,
            AcceptOverflow = acceptsOverflow,
        };
        if (written is null)
        {
            options.StoredLemmas = lemmas;
            return prove(options);
        }

        options.Refute = false;
        options.Infer = infers;
        return prove(WrittenProof.Attach(disk, program, options));
    }

    private string Command(ClaimReport claim) =>
        $"`mommie prove {program.Path} --{(claim.IsProperty ? "property" : "invariant")} {claim.Invariant}{conditions.Options}`";

    private bool IsScriptCurrent(string lemmas) =>
        disk.TryRead(ScriptPath) is { } script
        && new[] { lemmas, written is null ? lemmas : InvariantCertificate.DocumentedLemmasOf(written) }.Any(text =>
            InvariantCertificate.IsCurrent(program, invariants, conditions.Assume, text, script.Text)
        );

    private void Record(VerifyReport report, Func<ClaimReport, (string Code, string Message, string Fix)> failure)
    {
        findings.AddRange(Remarks(report).Select(conditions.Located));
        findings.AddRange(ClaimFindings.Conditions(report));
        foreach (var claim in report.Induction?.Invariants ?? [])
        {
            var isProved = claim.Verdict == ProofVerdict.Proved;
            lines.Add(
                $"  {(claim.IsProperty ? "PROPERTY" : "INVARIANT")} {claim.Invariant}: {Words.Of(claim.Verdict)}"
                    + (
                        isProved
                            ? $"{ClaimFindings.Given(claim.Assumed)}, {Words.Count(claim.Lemmas.Count, "lemma")}"
                            : ""
                    )
            );
            // An edit can add such a premise without a word in the PROPERTY.
            foreach (var need in claim.Needs.Where(need => need.StartsWith("finitely many ", StringComparison.Ordinal)))
                lines.Add($"    needs {need}");
            if (isProved)
                continue;
            var (code, message, fix) = failure(claim);
            var text = claim.Obstacle is { } why ? $"{message} ({why.Message})" : message;
            regressions.Add(
                new(Diagnostic.Create(code, Severity.Error, claim.Span, text, fix))
                {
                    Run = claim.Run?.Violation,
                    OpenClaims = [.. Unexplained(claim, report.Induction!)],
                }
            );
        }
    }

    // The program's own warnings came with its MODELs.
    private IEnumerable<Diagnostic> Remarks(VerifyReport report)
    {
        foreach (var d in report.Diagnostics)
        {
            // If the assumptions have no known instance, no claim is attempted, and so none is reported as lost.
            if (d.Code == "MOM3204" && report.Induction is null)
                yield return d.AsError();
            // An assumption may be meant to disable a transition. One that no MODEL fires is a gap in any case.
            else if (
                d.Severity == Severity.Error
                || d.Code == "MOM8111"
                || (d.Code == "MOM3205" && conditions.Assume.Count == 0)
            )
                yield return d;
        }
    }

    // Several claims may wait for one lemma, whose counterexample is shown with the first.
    private IEnumerable<ClaimReport> Unexplained(ClaimReport claim, InductionReport report) =>
        report
            .Claims.Where(c => c.Invariant == claim.Invariant || claim.WaitsFor.Contains(c.Invariant))
            .Where(c => c.Obstacle is not null && c.WaitsFor.Count == 0)
            .Where(c => !regressions.Exists(r => r.OpenClaims.Any(shown => shown.Invariant == c.Invariant)));

    private void Fail(string code, SourceSpan span, string message, string fix) =>
        findings.Add(Diagnostic.Create(code, Severity.Error, span, message, fix));
}
