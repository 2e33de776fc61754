using Mommie.Tooling.Input;

namespace Mommie.Gate;

/// <summary>Where generated TLA+ is kept: beside the manifest, or in its subdirectory <c>tla</c>.</summary>
internal readonly record struct TlaLayout(string Root, bool IsNested)
{
    private const string Subdirectory = "tla";

    /// <summary>The layout of the files that a manifest lists.</summary>
    internal static TlaLayout Of(Manifest manifest) =>
        new(
            manifest.Directory,
            manifest
                .Programs.SelectMany(p => p.Tla)
                .Any(file => file.StartsWith(Subdirectory + "/", StringComparison.Ordinal))
        );

    /// <summary>
    /// The layout that an update writes: that of the old manifest, or nested if there is an empty <c>tla</c> directory.
    /// One that already holds files may be the user's own.
    /// </summary>
    internal static TlaLayout ForUpdate(string root, Manifest? old)
    {
        var nested = Path.Combine(root, Subdirectory);
        return new(root, (old is not null && Of(old).IsNested) || IsEmptyDirectory(nested));
    }

    /// <summary>An emitted file as the manifest lists it.</summary>
    internal string Listed(string name) => IsNested ? $"{Subdirectory}/{name}" : name;

    /// <summary>The path of an emitted file.</summary>
    internal string PathOf(string name) => Path.Combine(Root, IsNested ? Subdirectory : "", name);

    /// <summary>The modules and configurations on disk. Those beside the manifest count in either layout.</summary>
    internal IEnumerable<string> Existing()
    {
        var nested = Path.Combine(Root, Subdirectory);
        string[] folders = IsNested && Directory.Exists(nested) ? [Root, nested] : [Root];
        return folders.SelectMany(folder => Files.In(folder, ".tla").Concat(Files.In(folder, ".cfg")));
    }

    private static bool IsEmptyDirectory(string path)
    {
        try
        {
            return Directory.Exists(path) && !Directory.EnumerateFileSystemEntries(path).Any();
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }
}
