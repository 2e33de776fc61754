using System.Security.Cryptography;
using System.Text;
using Mommie.Api;

namespace Mommie.Tooling.Input;

/// <summary>The files of a program's written proof: <c>NAME.proof</c> and <c>NAME.uses</c> beside it, and the user's cache.</summary>
internal static class WrittenProof
{
    /// <summary>The proof file beside the program, or null.</summary>
    internal static SourceText? Beside(Files files, SourceText program) =>
        program.Path.EndsWith(".mommie", StringComparison.OrdinalIgnoreCase)
            ? files.TryRead(Path.ChangeExtension(program.Path, ".proof"))
            : null;

    /// <summary>The same for a command that only mentions it, and so must not fail because of it.</summary>
    internal static SourceText? BesideIfReadable(Files files, SourceText program)
    {
        try
        {
            return Beside(files, program);
        }
        catch (InputException)
        {
            return null;
        }
    }

    /// <summary>Where the lemmas that each obligation used are recorded.</summary>
    internal static string UsesPath(SourceText proof) => Path.ChangeExtension(proof.Path, ".uses");

    /// <summary>Gives the options the program's proof file and its recorded uses, if it has one.</summary>
    internal static ProveOptions Attach(Files files, SourceText program, ProveOptions options)
    {
        options.Proof = Beside(files, program);
        if (options.Proof is { } proof)
            options.Uses = files.TryRead(UsesPath(proof))?.Text ?? "";
        return options;
    }

    /// <summary>The cache of this proof's obligations under these assumptions; null if the user has no cache folder.</summary>
    internal static string? CachePath(SourceText proof, IEnumerable<SourceText> assume, Func<string, string?> variable)
    {
        var key = string.Join('\0', assume.Select(condition => condition.Text).Prepend(Path.GetFullPath(proof.Path)));
        var name = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(key)), 0, 16);
        return CacheFolder.Of(variable) is { } folder ? Path.Combine(folder, "obligations", name) : null;
    }

    /// <summary>The text of a cache. One that cannot be read is empty.</summary>
    internal static string ReadCache(string? path)
    {
        try
        {
            return File.Exists(path) ? File.ReadAllText(path) : "";
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return "";
        }
    }

    /// <summary>Writes a file that only saves time later, if it can. Returns whether it has changed.</summary>
    internal static bool TryWrite(Files files, string path, string text)
    {
        try
        {
            return files.WriteCommitted(path, text);
        }
        catch (InputException)
        {
            return false;
        }
    }
}
