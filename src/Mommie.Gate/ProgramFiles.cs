using Mommie.Api;
using Mommie.Tooling.Input;

namespace Mommie.Gate;

/// <summary>The .mommie files below the gate's directory. A MODULE has no entry in a manifest: the programs that import it guard it.</summary>
internal sealed class ProgramFiles
{
    private readonly GateRun run;
    private readonly ILookup<bool, string> byIsModule;

    /// <summary>Finds the files.</summary>
    internal ProgramFiles(GateRun run)
    {
        this.run = run;
        byIsModule = Files.In(run.Root, ".mommie", below: true).ToLookup(IsModule);
    }

    /// <summary>All but the MODULEs.</summary>
    internal IEnumerable<string> Programs => byIsModule[false];

    /// <summary>Whether there is a file at the path, and it is not a MODULE.</summary>
    internal bool HasProgram(string path) => File.Exists(path) && !IsModule(path);

    /// <summary>Reports each MODULE that no program imports, directly or not.</summary>
    internal void FindUnimportedModules()
    {
        if (!byIsModule.Contains(true))
            return;
        var imported = Programs.SelectMany(FilesOf).Select(RealPath.Of).ToHashSet(StringComparer.Ordinal);
        foreach (var module in byIsModule[true].Where(path => !imported.Contains(RealPath.Of(path))))
            run.Refuse(
                "MOM8108",
                module,
                "no program here imports this MODULE, so the gate does not check it",
                "Import it into a program, or move it out of the gate's directory."
            );
    }

    /// <summary>Reports each deployment whose header names none of the programs, since an update would leave it out.</summary>
    internal void FindDeploymentsOfNoProgram()
    {
        var names = Programs.Select(NameOf).ToList();
        // A syntax error may hide a program's name, and is reported instead.
        if (names.Count == 0 || names.Contains(null))
            return;
        foreach (var path in Files.In(run.Root, ".deploy", below: true))
        {
            if (Verifier.DeploymentTarget(run.Disk.Read(path)) is { } target && !names.Contains(target))
                run.Refuse(
                    "MOM8007",
                    path,
                    $"this deployment is for {target}, but no program in the gate's directory has that name",
                    "Correct the name after FOR, or move the file out of that directory."
                );
        }
    }

    private string? NameOf(string program)
    {
        try
        {
            return Verifier.ProgramName(run.Disk.Read(program));
        }
        catch (InputException)
        {
            return null;
        }
    }

    // A file that cannot be read counts as a program, and is reported as one.
    private bool IsModule(string path)
    {
        try
        {
            return run.Disk.Read(path).IsModule;
        }
        catch (InputException)
        {
            return false;
        }
    }

    private IEnumerable<string> FilesOf(string program)
    {
        try
        {
            return run.Disk.ReadProgram(program).Files.Select(file => file.Path);
        }
        catch (InputException)
        {
            return [];
        }
    }
}
