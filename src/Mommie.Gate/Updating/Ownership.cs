using System.Text.RegularExpressions;
using Mommie.Tooling.Input;

namespace Mommie.Gate;

/// <summary>Tells the files that the gate wrote from the user's own, which an update must neither replace nor delete.</summary>
internal static partial class Ownership
{
    /// <summary>Whether the file begins as some release of the gate writes that kind of file. An empty one has nothing to lose.</summary>
    internal static bool IsGenerated(Files disk, string path)
    {
        var header = Path.GetExtension(path) switch
        {
            ".tla" or ".cfg" => TlaHeader(),
            ".smt2" => ObligationName().IsMatch(Path.GetFileName(path)) ? ObligationHeader() : ScriptHeader(),
            ".lemmas" => LemmaHeader(),
            _ => Path.GetFileName(path) == ProofFiles.List ? ListHeader() : null,
        };
        try
        {
            return header is not null && disk.Read(path).Text is var text && (text.Length == 0 || header.IsMatch(text));
        }
        catch (InputException)
        {
            return false;
        }
    }

    /// <summary>Whether the file is generated, and no copy of a module or configuration that was generated from something else.</summary>
    internal static bool IsVersionOf(Files disk, string path, string generated) =>
        IsGenerated(disk, path)
        && TlaHeader().Match(disk.Read(path).Text) is var own
        && (!own.Success || own.Value == TlaHeader().Match(generated).Value);

    /// <summary>Whether the path leads through a symbolic link below <paramref name="root"/>, and so out of the gate's directory.</summary>
    internal static bool IsBehindLink(string root, string path)
    {
        var top = Path.TrimEndingDirectorySeparator(Path.GetFullPath(root));
        for (
            var folder = new FileInfo(path).Directory;
            folder is not null && folder.FullName != top;
            folder = folder.Parent
        )
        {
            if (folder.LinkTarget is not null)
                return true;
        }

        return false;
    }

    [GeneratedRegex(@"\A(.*\n)?\\\* (Generated from|MODEL \S+ of) .*\.mommie[.:]")]
    private static partial Regex TlaHeader();

    // One obligation, as `verify --proofs` writes it.
    [GeneratedRegex(@"\A[A-Z-]+-[0-9a-f]{8}(-\d+)?\.smt2\z")]
    private static partial Regex ObligationName();

    [GeneratedRegex(@"\A; [A-Z-]+: ")]
    private static partial Regex ObligationHeader();

    [GeneratedRegex(
        @"\A; (fingerprint [0-9a-f]{64}|\S+, deployment .+: every (script|text) that the solver was given)"
    )]
    private static partial Regex ScriptHeader();

    [GeneratedRegex(@"\A; MOMMIE lemmas, ")]
    private static partial Regex LemmaHeader();

    [GeneratedRegex("""\A\{\s*"program": "[^"]*",\s*"(solver|deployment)": """)]
    private static partial Regex ListHeader();
}
