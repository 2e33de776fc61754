using System.IO.Compression;

namespace Mommie.Tooling.Input;

/// <summary>Reads logs whose names end in .gz or .zst.</summary>
internal static class Compression
{
    // By default, .NET reads a truncated file as if it ended there, and the rest of the log would go unchecked.
    static Compression() => AppContext.SetSwitch("System.IO.Compression.UseStrictValidation", true);

    /// <summary>The content of a compressed file, in a temporary file that closing deletes; null for any other file.</summary>
    internal static Stream? Expand(string path, Stream file, CancellationToken cancel)
    {
        using Stream? content = Path.GetExtension(path).ToUpperInvariant() switch
        {
            ".GZ" => new GZipStream(file, CompressionMode.Decompress, leaveOpen: true),
            ".ZST" => new ZstandardStream(file, CompressionMode.Decompress, leaveOpen: true),
            _ => null,
        };
        if (content is null)
            return null;
        try
        {
            var copy = TemporaryFile.CopyOf(content, cancel);
            if (file.Position == file.Length)
                return copy;
            copy.Dispose();
            throw new InputException(
                "MOM8003",
                path,
                "this compressed file has other data after its end",
                "Put that data into a file of its own."
            );
        }
        catch (InvalidDataException)
        {
            throw new InputException(
                "MOM8003",
                path,
                "this file is damaged or incomplete, or is not compressed as its name says",
                "Copy it again, or correct its name."
            );
        }
    }
}
