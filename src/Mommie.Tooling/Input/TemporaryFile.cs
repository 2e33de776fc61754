namespace Mommie.Tooling.Input;

/// <summary>Files that closing deletes.</summary>
internal static class TemporaryFile
{
    private const int BufferBytes = 1 << 16;

    internal static FileStream Create() => File.Create(Path.GetTempFileName(), BufferBytes, FileOptions.DeleteOnClose);

    /// <summary>The rest of a stream, as a file that is positioned at its start.</summary>
    internal static FileStream CopyOf(Stream source, CancellationToken cancel)
    {
        var copy = Create();
        try
        {
            var buffer = new byte[BufferBytes];
            // A decompressor's CopyTo would read its file to the end, whatever it has used of it.
            for (int count; (count = source.Read(buffer)) > 0; cancel.ThrowIfCancellationRequested())
                copy.Write(buffer, 0, count);
            copy.Position = 0;
            return copy;
        }
        catch
        {
            copy.Dispose();
            throw;
        }
    }
}
