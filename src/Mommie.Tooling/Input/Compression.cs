using System.IO.Compression;

namespace Mommie.Tooling.Input;

/// <summary>Reads logs that gzip has compressed, and names other compressions. A file is recognised by its first bytes.</summary>
internal static class Compression
{
    // By default, .NET reads a truncated file as if it ended there, and the rest of the log would go unchecked.
    static Compression() => AppContext.SetSwitch("System.IO.Compression.UseStrictValidation", true);

    /// <summary>The content of a compressed file, in a temporary file that closing deletes; null for any other file.</summary>
    internal static Stream? Expand(string path, Stream file, CancellationToken cancel)
    {
        Span<byte> start = stackalloc byte[4];
        var format = FormatOf(start[..file.ReadAtLeast(start, start.Length, throwOnEndOfStream: false)]);
        file.Position = 0;
        if (format is null)
            return null;
        if (format != "gzip")
            throw new InputException(
                "MOM8003",
                path,
                $"this file is compressed with {format}",
                "Decompress it, or use gzip."
            );

        var copy = File.Create(Path.GetTempFileName(), 1 << 16, FileOptions.DeleteOnClose);
        try
        {
            using var gzip = new GZipStream(new LastByteApart(file), CompressionMode.Decompress, leaveOpen: true);
            var buffer = new byte[1 << 16];
            // CopyTo would read the file to its end, whatever it has used of it.
            for (int count; (count = gzip.Read(buffer)) > 0; cancel.ThrowIfCancellationRequested())
                copy.Write(buffer, 0, count);
            if (file.Position < file.Length)
                throw new InputException(
                    "MOM8003",
                    path,
                    "this gzip file has other data after its end",
                    "Put that data into a file of its own."
                );
            copy.Position = 0;
            return copy;
        }
        catch (Exception e)
        {
            copy.Dispose();
            if (e is InvalidDataException)
                throw new InputException("MOM8003", path, "this gzip file is damaged or incomplete", "Copy it again.");
            throw;
        }
    }

    private static string? FormatOf(ReadOnlySpan<byte> start) =>
        start switch
        {
            [0x1F, 0x8B, ..] => "gzip",
            [0x28, 0xB5, 0x2F, 0xFD] => "zstd",
            [0xFD, (byte)'7', (byte)'z', (byte)'X'] => "xz",
            [(byte)'B', (byte)'Z', (byte)'h', _] => "bzip2",
            [(byte)'P', (byte)'K', 3, 4] => "zip",
            _ => null,
        };
}
