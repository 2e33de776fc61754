using Mommie.Api;
using Mommie.Tooling.Input;

namespace Mommie.Gate;

/// <summary><c>gate --update</c>.</summary>
/// <param name="run">Verifies the programs, and collects the report.</param>
/// <param name="toHashes">Whether every manifest is to keep hashes from now on.</param>
/// <param name="accepted">The losses that may be recorded, by name.</param>
/// <param name="options">The command's options other than <c>--update</c> and <c>--accept</c>, which a refusal repeats.</param>
internal sealed class GateUpdate(
    GateRun run,
    bool toHashes,
    IReadOnlyList<string> accepted,
    IReadOnlyList<string> options
)
{
    /// <summary>Writes manifests and generated files anew from what is found now.</summary>
    internal GateReport Update()
    {
        var files = new ProgramFiles(run);
        var programs = files.Programs.ToLookup(file => Path.GetDirectoryName(file) ?? "");
        if (programs.Count == 0)
            run.Find(
                "MOM8101",
                run.Root,
                "found no program in this directory or its subdirectories, so there is no manifest to write"
            );
        // What is not understood is not replaced: all manifests are read before anything is written.
        var manifests = programs.ToDictionary(g => g.Key, g => Old(Path.Combine(g.Key, Manifest.FileName)));
        files.FindDeploymentsOfNoProgram();
        if (run.Findings.Exists(f => f.Code != "MOM8101"))
            throw new InputException(run.Findings);
        foreach (
            var abandoned in ManifestReader.ReadableBelow(run.Disk, run.Root).Where(m => HasNoProgramLeft(files, m))
        )
            manifests.TryAdd(abandoned.Directory, abandoned);
        foreach (var folder in manifests.Keys)
            Files.ExpectWritable(Path.Combine(folder, Manifest.FileName));
        var proofFolders = new ProofFolders(run.Disk, run.Root, manifests.Values.OfType<Manifest>());
        // A new manifest follows the others if they all keep hashes.
        var existing = manifests.Values.OfType<Manifest>().ToList();
        var isCustomary = existing.Count > 0 && existing.TrueForAll(m => m.KeepsHashes);
        var acceptance = new Acceptance(run, accepted);
        run.UntilInterrupted(manifests, one =>
        {
            var proofs = one.Value?.Proofs is { Length: > 0 } kept ? kept : proofFolders.Choose(one.Key);
            var manifest = new Manifest(
                Path.Combine(one.Key, Manifest.FileName),
                proofs,
                [],
                Manifest.Present,
                toHashes || (one.Value?.KeepsHashes ?? isCustomary)
            );
            new ManifestUpdate(run, acceptance, AfterRenames(one.Value, programs[one.Key]), manifest).Apply(
                programs[one.Key]
            );
        });
        acceptance.Report(options);
        files.FindUnimportedModules();
        return run.Report();
    }

    private static bool HasNoProgramLeft(ProgramFiles files, Manifest manifest) =>
        !manifest.Programs.Any(p => files.HasProgram(Path.Combine(manifest.Directory, p.File)));

    // The entry of a file that is gone follows its PROGRAM, whose name is the shortest of its modules', to a file that has none.
    private Manifest? AfterRenames(Manifest? old, IEnumerable<string> programs)
    {
        var unlisted = programs
            .Where(path => old?.Programs.All(p => p.File != Path.GetFileName(path)) == true)
            .ToList();
        ProgramEntry Follow(ProgramEntry entry) =>
            !File.Exists(Path.Combine(old!.Directory, entry.File))
            && entry.Modules.MinBy(module => module.Length) is { } own
            && unlisted.FindAll(path => Verifier.ProgramName(run.Disk.Read(path)) == own) is [var renamed]
                ? entry with
                {
                    File = Path.GetFileName(renamed),
                }
                : entry;

        return old is null ? null : old with { Programs = [.. old.Programs.Select(Follow)] };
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
}
