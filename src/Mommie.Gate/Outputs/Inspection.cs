namespace Mommie.Gate;

/// <summary><c>gate --emit DIR</c>: writes the full text of every output, committed or not.</summary>
internal static class Inspection
{
    // Committed copies begin like emitted ones. Replacing them would turn a red gate green, so only a marked folder is reused.
    private const string Marker = ".emitted";

    /// <summary>Writes a program's outputs to a folder named like its file, below <see cref="GateRun.EmitDirectory"/>.</summary>
    internal static void Write(GateRun run, Manifest manifest, string program, ProgramOutputs outputs)
    {
        if (run.EmitDirectory is not { } root || outputs.Files.Count == 0)
            return;
        var folder = Below(root, Path.GetRelativePath(GateRun.Own(run.Root), Path.ChangeExtension(program, null)));
        var files = outputs.Files.Select(file => (Path: Below(folder, file.Name), file.Text)).ToList();
        var isMarked = File.Exists(Path.Combine(folder, Marker));
        var isForeign = isMarked
            ? files.Exists(file => File.Exists(file.Path) && !Ownership.IsGenerated(run.Disk, file.Path))
            : Directory.Exists(folder)
                && (Directory.EnumerateFiles(folder).Any() || files.Exists(file => File.Exists(file.Path)));
        if (
            isForeign
            || (manifest.Proofs is { } proofs && ProofFolders.Contains(GateRun.Proofs(manifest, proofs), folder))
        )
        {
            run.Refuse(
                "MOM8004",
                folder,
                "--emit cannot write to this directory, because it contains other files or belongs to a manifest",
                "Name a new directory."
            );
            return;
        }

        run.Disk.Write(Path.Combine(folder, Marker), "");
        foreach (var (path, text) in files)
            run.Disk.Write(path, text);
        run.Lines.Add($"  emitted {Words.Count(files.Count, "file")} to {folder}");
    }

    // A manifest may list files outside its directory.
    private static string Below(string directory, string relative) =>
        Path.Combine([directory, .. relative.Replace('\\', '/').Split('/').Where(part => part != "..")]);
}
