namespace Mommie.Gate;

/// <summary><c>gate --emit DIR</c>: writes the full text of every output, committed or not.</summary>
internal static class Inspection
{
    /// <summary>Writes a program's outputs to a directory named like its file, below <see cref="GateRun.EmitDirectory"/>.</summary>
    internal static void Write(GateRun run, string program, ProgramOutputs outputs)
    {
        if (run.EmitDirectory is not { } root || outputs.Files.Count == 0)
            return;
        var relative = Path.GetRelativePath(GateRun.Own(run.Root), Path.ChangeExtension(program, null));
        // A manifest may list a program outside the gate's directory.
        var folder = Path.Combine([root, .. relative.Replace('\\', '/').Split('/').Where(part => part != "..")]);
        var written = 0;
        foreach (var file in outputs.Files)
        {
            var path = Path.Combine(folder, file.Name);
            if (!ProofFolders.Contains(folder, path) || (File.Exists(path) && !Ownership.IsGenerated(run.Disk, path)))
            {
                run.Refuse(
                    "MOM8004",
                    path,
                    "--emit would replace a file that is not its own",
                    "Name another directory."
                );
                continue;
            }

            run.Disk.Write(path, file.Text);
            written++;
        }

        run.Lines.Add($"  emitted {Words.Count(written, "file")} to {folder}");
    }
}
