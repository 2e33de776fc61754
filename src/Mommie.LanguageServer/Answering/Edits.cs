using DiffPlex;
using DiffPlex.Chunkers;
using Mommie.Api;
using Mommie.LanguageServer.Documents;
using Mommie.LanguageServer.Protocol;
using Mommie.LanguageServer.Talking;

namespace Mommie.LanguageServer.Answering;

/// <summary>Changes of texts as the protocol has them.</summary>
internal static class Edits
{
    /// <summary>One change of a text.</summary>
    internal static TextEdit Of(Document document, TextFix fix) => new(document.Lines.RangeOf(fix.Span), fix.Text);

    /// <summary>Changes of several texts, with their versions where the editor looks at them.</summary>
    internal static WorkspaceEdit Together(
        Client client,
        IReadOnlyList<(Document Document, IReadOnlyList<TextEdit> Edits)> changes
    ) =>
        client.Capabilities?.Workspace?.WorkspaceEdit?.DocumentChanges == true
            ? new(
                null,
                changes.Select(c => new TextDocumentEdit(new(c.Document.Uri, c.Document.Version), c.Edits)).ToList()
            )
            : new(changes.ToDictionary(c => c.Document.Uri, c => c.Edits, StringComparer.Ordinal), null);

    /// <summary>What turns one text into another: the lines that differ, so that a cursor elsewhere stays where it is.</summary>
    internal static IReadOnlyList<TextEdit> Between(Document document, string text)
    {
        var diff = Differ.Instance.CreateDiffs(
            document.Text,
            text,
            ignoreWhiteSpace: false,
            ignoreCase: false,
            LineEndingsPreservingChunker.Instance
        );
        return
        [
            .. diff.DiffBlocks.Select(block => new TextEdit(
                new(Place(block.DeleteStartA), Place(block.DeleteStartA + block.DeleteCountA)),
                string.Concat(diff.PiecesNew.Skip(block.InsertStartB).Take(block.InsertCountB))
            )),
        ];

        Position Place(int line) =>
            line < diff.PiecesOld.Count ? new(line, 0) : document.Lines.PlaceOf(document.Text.Length);
    }
}
