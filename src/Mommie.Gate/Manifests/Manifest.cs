namespace Mommie.Gate;

/// <summary>What a manifest.json says: every program beside it with the verdicts that are expected of it.</summary>
/// <param name="Path">Where it stands.</param>
/// <param name="Proofs">The directory of the committed proofs, relative to the manifest; null where none are kept.</param>
/// <param name="Programs">In the order of their files.</param>
/// <param name="Semantics">The <see cref="Present"/> of the mommie that wrote it; 1 where it does not say.</param>
/// <param name="KeepsHashes">Whether it records a hash of each generated file instead of relying on a committed copy.</param>
internal sealed record Manifest(
    string Path,
    string? Proofs,
    IReadOnlyList<ProgramEntry> Programs,
    int Semantics,
    bool KeepsHashes = false
)
{
    /// <summary>
    /// What counts and generated texts are compared under. Raise it with every change that gives an unchanged program or
    /// deployment another count, depth or generated text.
    /// </summary>
    internal const int Present = 13;

    /// <summary>The format that an update writes.</summary>
    internal const int Version = 4;

    /// <summary>The name that the gate looks for.</summary>
    internal const string FileName = "manifest.json";

    /// <summary>The directory that its paths are relative to.</summary>
    internal string Directory => System.IO.Path.GetDirectoryName(Path) ?? "";
}

/// <summary>One program.</summary>
/// <param name="File">Relative to the manifest.</param>
/// <param name="Tla">The committed TLA+ and configuration files, relative to the manifest.</param>
/// <param name="Models">Every MODEL of the program.</param>
/// <param name="Deployments">The deployments that are proved for it.</param>
/// <param name="Proved">The invariants whose proofs for every size are committed.</param>
internal sealed record ProgramEntry(
    string File,
    IReadOnlyList<string> Tla,
    IReadOnlyList<ModelEntry> Models,
    IReadOnlyList<DeploymentEntry> Deployments,
    IReadOnlyList<string> Proved
)
{
    /// <summary>The conditions on role sizes and constants under which <see cref="Proved"/> are proved. Set by hand.</summary>
    internal IReadOnlyList<string> Assume { get; init; } = [];

    /// <summary>If the manifest keeps hashes: patterns for the outputs whose text is committed too. Set by hand.</summary>
    internal IReadOnlyList<string> Keep { get; init; } = [];

    /// <summary>If the manifest keeps hashes: the SHA-256 of each output, by its name.</summary>
    internal IReadOnlyDictionary<string, string> Hashes { get; init; } = new Dictionary<string, string>();

    /// <summary>Each INVARIANT, PROPERTY, REACHABLE and SCENARIO, with its keyword; null before version 4.</summary>
    internal IReadOnlyList<string>? Claims { get; init; }

    /// <summary>The hash of the program's text for which unstated gaps are excused, since a manifest before version 4 recorded it.</summary>
    internal string? Inherited { get; init; }

    /// <summary>Whether it was recorded before entries had claims and hashes of MODELs, and before gaps had to be stated.</summary>
    internal bool IsBeforeVersion4 => Claims is null;

    /// <summary>The names of its TLA+ files without their extensions, committed or not.</summary>
    internal IEnumerable<string> Modules =>
        Tla.Concat(Hashes.Keys.Where(name => Path.GetExtension(name) == ".tla"))
            .Select(file => Path.GetFileNameWithoutExtension(file));
}

/// <summary>What is expected of a MODEL, searched to the end even when it is violated.</summary>
/// <param name="Name">The MODEL.</param>
/// <param name="Verdict"><c>holds</c> or <c>violated</c>.</param>
/// <param name="Violated">The invariant (or the transition) that fails first; null where it holds.</param>
/// <param name="DistinctStates">All of them.</param>
/// <param name="Depth">The length of the longest shortest run.</param>
/// <param name="NeverFired">Transitions that no run fires, by name.</param>
/// <param name="Long">Whether it takes longer than a gate may: only <c>gate --long</c> searches it.</param>
/// <param name="Semantics">Where it was not searched since: the number of the manifest that its counts come from.</param>
/// <param name="Walks">Where its violation is too deep for a search: the random walks that find it. Only the verdict and the property are held then.</param>
/// <param name="Vacuous">The parts of properties, and the LIES, that are vacuous in it; null if an earlier version wrote the entry.</param>
internal sealed record ModelEntry(
    string Name,
    string Verdict,
    string? Violated,
    long DistinctStates,
    int Depth,
    IReadOnlyList<string> NeverFired,
    bool Long = false,
    int? Semantics = null,
    long? Walks = null,
    IReadOnlyList<string>? Vacuous = null
)
{
    /// <summary>The hash of the text that has this verdict; null before version 4, and in an entry that was written by hand.</summary>
    internal string? Hash { get; init; }

    /// <summary>The claims that it checks; null in the same cases.</summary>
    internal IReadOnlyList<string>? Checks { get; init; }

    /// <summary>The lines that state the gaps of its own search; null if it was last searched before version 4, or is walked.</summary>
    internal IReadOnlyList<string>? Gaps { get; init; }
}

/// <summary>What is expected of a deployment.</summary>
/// <param name="File">Relative to the manifest.</param>
/// <param name="Verdict"><c>proved</c> or <c>refuted</c>.</param>
/// <param name="Proved">How many obligations are proved.</param>
/// <param name="Refuted">How many obligations of each code are refuted, in the order of the codes.</param>
internal sealed record DeploymentEntry(
    string File,
    string Verdict,
    int Proved,
    IReadOnlyList<KeyValuePair<string, int>> Refuted
);
