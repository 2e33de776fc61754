using System.Collections.Concurrent;
using System.Text.RegularExpressions;
using Mommie.LanguageServer.Protocol;

namespace Mommie.LanguageServer.Documents;

/// <summary>The texts that the client has open, in their newest versions, and the files beside them.</summary>
internal sealed partial class Workspace
{
    private readonly ConcurrentDictionary<string, Document> open = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, (DateTime Written, Document Document)> files = new(
        StringComparer.Ordinal
    );

    /// <summary>The open texts.</summary>
    internal IEnumerable<Document> Open => open.Values;

    /// <summary>The newest version of an open text; null where it is not open.</summary>
    internal Document? Find(string uri) => open.GetValueOrDefault(uri);

    /// <summary>Takes a text that the client opened.</summary>
    internal Document Add(DocumentItem item)
    {
        var path = PathOf(item.Uri);
        var isDeployment = path.EndsWith(".deploy", StringComparison.Ordinal) || item.LanguageId == "mommie-deployment";
        return open[item.Uri] = new(item.Uri, path, item.Text, item.Version, isDeployment);
    }

    /// <summary>Takes changes of a text; null where it is not open.</summary>
    internal Document? Change(DidChangeParams change)
    {
        if (Find(change.TextDocument.Uri) is not { } old)
            return null;
        var text = old.Text;
        var lines = old.Lines;
        foreach (var part in change.ContentChanges)
        {
            text = lines.Apply(part);
            lines = new(text);
        }

        return open[old.Uri] = new(
            old.Uri,
            old.Path,
            text,
            change.TextDocument.Version ?? old.Version,
            old.IsDeployment
        );
    }

    /// <summary>Forgets a text that the client closed.</summary>
    internal void Remove(string uri) => open.TryRemove(uri, out _);

    /// <summary>
    /// The program of a deployment: the one that its header names, beside it or in the folder above, where refuted deployments are
    /// kept, say; the only one beside it where it names none.
    /// </summary>
    internal Document? ProgramOf(Document deployment)
    {
        var target = deployment.Target;
        var folder = Path.GetDirectoryName(deployment.Path);
        for (var up = 0; up < 2 && folder is { Length: > 0 }; up++, folder = Path.GetDirectoryName(folder))
        {
            var programs = In(folder, ".mommie").Where(p => target is null || p.ProgramName == target).Take(2).ToList();
            if (programs.Count == 1 || (programs.Count > 1 && target is not null))
                return programs[0];
        }

        return open.Values.FirstOrDefault(d => !d.IsDeployment && target is not null && d.ProgramName == target);
    }

    /// <summary>The file with the same base name and this extension, as it is open or on disk.</summary>
    internal Document? Beside(Document document, string extension)
    {
        var path = Path.ChangeExtension(document.Path, extension);
        return open.Values.FirstOrDefault(d => d.Path == path)
            ?? (Path.IsPathFullyQualified(path) ? OfFile(path) : null);
    }

    /// <summary>The deployments beside a program and below it that are for it.</summary>
    internal IEnumerable<Document> DeploymentsOf(Document program)
    {
        if (Path.GetDirectoryName(program.Path) is not { Length: > 0 } folder || !Directory.Exists(folder))
            return [];
        return new[] { folder }
            .Concat(Directory.EnumerateDirectories(folder).Order(StringComparer.Ordinal))
            .SelectMany(f => In(f, ".deploy"))
            .Where(d => ProgramOf(d)?.Path == program.Path);
    }

    /// <summary>The files of a folder with an ending, in the order of their names; what is open counts as it is there.</summary>
    private IEnumerable<Document> In(string folder, string ending)
    {
        var known = open.Values.Where(d => Path.GetDirectoryName(d.Path) == folder && d.Path.EndsWith(ending)).ToList();
        var others = Directory.Exists(folder)
            ? Directory
                .EnumerateFiles(folder, "*" + ending)
                .Where(f => known.TrueForAll(d => d.Path != f))
                .Select(OfFile)
                .OfType<Document>()
            : [];
        return known.Concat(others).OrderBy(d => d.Path, StringComparer.Ordinal);
    }

    private Document? OfFile(string path)
    {
        try
        {
            var written = File.GetLastWriteTimeUtc(path);
            if (files.TryGetValue(path, out var known) && known.Written == written)
                return known.Document;
            var document = new Document(
                new Uri(path).AbsoluteUri,
                path,
                File.ReadAllText(path),
                null,
                path.EndsWith(".deploy", StringComparison.Ordinal)
            );
            files[path] = (written, document);
            return document;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    // VS Code escapes the colon of a drive. Uri then sees no drive, and returns /c:/folder.
    private static string PathOf(string uri) =>
        Uri.TryCreate(EscapedDrive().Replace(uri, "$1:"), UriKind.Absolute, out var parsed) && parsed.IsFile
            ? parsed.LocalPath
            : uri;

    [GeneratedRegex(@"\A(file:///[a-z])%3A(?=/)", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex EscapedDrive();
}
