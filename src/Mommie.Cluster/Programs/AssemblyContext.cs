using System.Reflection;
using System.Runtime.Loader;
using Mommie.Tooling.Input;

namespace Mommie.Cluster.Programs;

/// <summary>Finds what an assembly needs beside it; the runtime is that of this tool.</summary>
internal sealed class AssemblyContext : AssemblyLoadContext
{
    private readonly string path;
    private readonly AssemblyDependencyResolver? resolver;

    private AssemblyContext(string path)
        : base(Path.GetFileName(path))
    {
        this.path = path;
        resolver = File.Exists(Path.ChangeExtension(path, ".deps.json")) ? new(path) : null;
    }

    /// <summary>Loads an assembly.</summary>
    internal static Assembly Load(string path)
    {
        var whole = Path.GetFullPath(path);
        return new AssemblyContext(whole).LoadFromAssemblyPath(whole);
    }

    /// <summary>Loads the assembly with the classes of a deployment's own mechanisms.</summary>
    /// <param name="path">Its file; null where there is none.</param>
    /// <exception cref="InputException">It cannot be loaded.</exception>
    internal static void LoadMechanisms(string? path)
    {
        if (path is null)
            return;
        try
        {
            Load(path);
        }
        catch (Exception e) when (e is IOException or BadImageFormatException or UnauthorizedAccessException)
        {
            throw new InputException(
                "MOM6010",
                path,
                $"it cannot be loaded: {e.Message.ReplaceLineEndings(" ")}",
                "--mechanisms expects a compiled .NET assembly (.dll)."
            );
        }
    }

    /// <inheritdoc/>
    protected override Assembly? Load(AssemblyName assemblyName)
    {
        if (assemblyName.Name?.StartsWith("Mommie.Runtime", StringComparison.Ordinal) == true)
            return null;
        var file = resolver?.ResolveAssemblyToPath(assemblyName)
            ?? Path.Combine(Path.GetDirectoryName(path) ?? "", assemblyName.Name + ".dll");
        return File.Exists(file) ? LoadFromAssemblyPath(file) : null;
    }
}
