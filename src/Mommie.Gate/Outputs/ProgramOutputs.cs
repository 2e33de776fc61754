using System.IO.Enumeration;
using System.Security.Cryptography;
using System.Text;
using Mommie.Api;

namespace Mommie.Gate;

/// <summary>What one program generates, divided into the text that is committed and the hashes that its manifest records.</summary>
/// <param name="manifest">Says whether hashes are kept.</param>
/// <param name="keep">Patterns for the outputs that are committed although hashes are kept.</param>
/// <param name="committed">Receives the path and text of each output that is committed.</param>
internal sealed class ProgramOutputs(
    Manifest manifest,
    IReadOnlyList<string> keep,
    Dictionary<string, string> committed
)
{
    private readonly SortedDictionary<string, string> hashes = new(StringComparer.Ordinal);
    private readonly List<EmittedFile> files = [];
    private readonly List<string> tla = [];

    /// <summary>The hash of each output by its name; empty if the manifest keeps text.</summary>
    internal IReadOnlyDictionary<string, string> Hashes => hashes;

    /// <summary>The outputs whose text was generated, committed or not.</summary>
    internal IReadOnlyList<EmittedFile> Files => files;

    /// <summary>The committed TLA+ files, as the manifest lists them.</summary>
    internal IReadOnlyList<string> Tla => tla;

    /// <summary>The patterns of <c>keep</c> that match no output.</summary>
    internal IEnumerable<string> UnmatchedPatterns =>
        keep.Where(pattern => !files.Select(f => f.Name).Concat(hashes.Keys).Any(name => Matches(pattern, name)));

    /// <summary>Whether the output's text is committed.</summary>
    internal bool Keeps(string name) => !manifest.KeepsHashes || keep.Any(pattern => Matches(pattern, name));

    /// <summary>Adds TLA+ modules and configurations.</summary>
    internal void AddTla(IEnumerable<EmittedFile> emitted, TlaLayout layout)
    {
        foreach (var file in emitted)
        {
            files.Add(file);
            if (!Keeps(file.Name))
                continue;
            committed[layout.PathOf(file.Name)] = file.Text;
            tla.Add(layout.Listed(file.Name));
        }
    }

    /// <summary>Adds the proofs of deployments. Without a folder, none is committed.</summary>
    internal void AddProofs(
        string? folder,
        IReadOnlyList<(string Name, DeploymentReport Report)> deployments,
        bool asFound
    )
    {
        foreach (var file in ProofFiles.Of(deployments, asFound && !manifest.KeepsHashes ? folder : null))
        {
            files.Add(file);
            if (folder is not null && Keeps(file.Name))
                committed[Path.Combine(folder, file.Name)] = file.Text;
        }

        if (manifest.KeepsHashes)
            AddHashes(ProofFiles.Canonical(deployments));
    }

    /// <summary>Adds the proof of the invariants. <see cref="StoredProofs"/> decides about its files.</summary>
    internal void AddInvariants(StoredProofs proofs)
    {
        if (proofs.Script is { } script)
            files.Add(script);
        // The script varies with the solver's models, so its hash is that of what it is a proof of.
        if (manifest.KeepsHashes)
            AddHashes([new(InvariantCertificate.ScriptFile, proofs.Inputs)]);
    }

    /// <summary>Records the hashes of texts that depend on no comment, line number or choice of a solver.</summary>
    internal void AddHashes(IEnumerable<EmittedFile> canonical)
    {
        foreach (var file in canonical)
            hashes[file.Name] = Hash(file.Text);
    }

    /// <summary>What a manifest records of a canonical text.</summary>
    internal static string Hash(string text) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)));

    private static bool Matches(string pattern, string name) =>
        FileSystemName.MatchesSimpleExpression(pattern, name, ignoreCase: false);
}
