using System.Security.Cryptography;
using System.Text;
using Mommie.Api;

namespace Mommie.Tooling.Input;

/// <summary>
/// Files as commands see them. Every failure of the file system becomes an <see cref="InputException"/> that names the
/// file and says what to do; what was read is remembered, so that a message can show the line it is about.
/// </summary>
internal sealed class Files(Stream standardInput)
{
    /// <summary>What precedes the reason in the message about a file that cannot be read.</summary>
    internal const string Unreadable = "the file cannot be read: ";

    private readonly Dictionary<string, SourceText> read = new(StringComparer.Ordinal);
    private readonly Dictionary<string, TextForm> forms = new(StringComparer.Ordinal);

    // The SHA-256 of each source file as it was read.
    private readonly Dictionary<string, string> hashes = new(StringComparer.Ordinal);

    // Where each IMPORT of the last program led.
    private readonly List<ImportedText> imports = [];

    /// <summary>Whether texts are read with LF in place of CR LF, so that no result depends on how git checked them out.</summary>
    internal bool IgnoresLineEnds { get; set; }

    /// <summary>The texts read so far, by the name that messages give them.</summary>
    internal SourceText? Remembered(string path) => read.GetValueOrDefault(path);

    /// <summary>Lets messages show the lines of a text that comes from no file.</summary>
    internal void Remember(SourceText text) => read[text.Path] = text;

    /// <summary>Reads a text; <c>-</c> is standard input.</summary>
    /// <param name="path">As the user wrote it; messages repeat it.</param>
    internal SourceText Read(string path) =>
        Read(path, isSource: Path.GetExtension(path) is ".mommie" or ".proof" or ".deploy" or ".mechanisms");

    /// <summary>Reads a program with all the files that it imports. Those of standard input are found from the current directory.</summary>
    internal SourceText ReadProgram(string path)
    {
        imports.Clear();
        return ImportReader.Complete(Read(path, isSource: true), ReadImport, imports.Add);
    }

    /// <summary>The text of an imported file, which is source code whatever its name.</summary>
    internal string ReadImport(string path) => Read(path, isSource: true).Text;

    /// <summary>
    /// A line for each IMPORT of the last program: the SHA-256 of the bytes that were used and the real path, or <c>-</c> if it
    /// was refused. Repeats and the order are kept, so equal lists for one text mean that every IMPORT led to the same file.
    /// </summary>
    internal string ImportList() =>
        string.Concat(
            imports.Select(import =>
                import.Refusal is null ? $"{hashes[import.Name]} {RealPath.Of(import.Name)}\n" : "-\n"
            )
        );

    private SourceText Read(string path, bool isSource)
    {
        if (read.TryGetValue(path, out var known) && (!isSource || path == "-" || hashes.ContainsKey(path)))
            return known;
        var bytes = Bytes(path, isSource);
        var (text, form) = Decode(path, bytes);
        if (isSource)
            hashes[path] = Convert.ToHexString(SHA256.HashData(bytes));
        var source = new SourceText(path, IgnoresLineEnds ? WithLineFeeds(text) : text);
        read[path] = source;
        forms[path] = form;
        return source;
    }

    /// <summary>
    /// A log as a seekable stream of UTF-8 without a byte order mark. A regular file is not loaded, so it may have any size, and may
    /// be compressed.
    /// </summary>
    internal Stream OpenUtf8(string path, CancellationToken cancel)
    {
        if (OpenLog(path, cancel) is not { } file)
            return new MemoryStream(Encoding.UTF8.GetBytes(Read(path).Text));
        return Reading(path, () =>
        {
            // The bytes of UTF-8 stay as they are, since a killed process may have written half a character.
            using var reader = new StreamReader(file, new UTF8Encoding(false), leaveOpen: true);
            reader.Peek();
            var encoding = reader.CurrentEncoding;
            file.Position = encoding.Preamble.Length;
            if (file.Position == 0)
                return file;
            using var text =
                encoding is UTF8Encoding ? file : Encoding.CreateTranscodingStream(file, encoding, Encoding.UTF8);
            return TemporaryFile.CopyOf(text, cancel);
        });
    }

    /// <summary>Reads a trace, which may be compressed.</summary>
    internal SourceText ReadLog(string path)
    {
        using var file = OpenLog(path, CancellationToken.None);
        if (file is null)
            return Read(path);
        ExpectFitting(path, file.Length, isSource: false);
        var bytes = new byte[file.Length];
        file.ReadExactly(bytes);
        return read[path] = new(path, Decode(path, bytes).Text);
    }

    // Null unless it is a regular file.
    private static Stream? OpenLog(string path, CancellationToken cancel)
    {
        if (path == "-" || !File.Exists(path) || WholeFile.IsStream(path))
            return null;
        return Reading(path, () =>
        {
            FileStream Open() => new(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
            using var file = Open();
            return Compression.Expand(path, file, cancel) ?? Open();
        });
    }

    private static Stream Reading(string path, Func<Stream> open)
    {
        try
        {
            return open();
        }
        catch (Exception e) when (IsSystem(e))
        {
            throw new InputException("MOM8002", path, Unreadable + Reason(e), FixForReading(e));
        }
    }

    /// <summary>How a file that was read holds its text.</summary>
    internal TextForm FormOf(string path) => forms.GetValueOrDefault(path, TextForm.Plain);

    /// <summary>Reads a text that may be missing; null where it is.</summary>
    internal SourceText? TryRead(string path) => File.Exists(path) ? Read(path) : null;

    /// <summary>
    /// Writes a text as UTF-8, making its directory: the whole of it or nothing. Leaves a file alone that has the same bytes
    /// already.
    /// </summary>
    /// <returns>Whether anything changed.</returns>
    internal bool Write(string path, string text) => Write(path, TextForm.Plain.Encoding.GetBytes(text));

    /// <summary>Writes a text that a user's file holds, in the encoding and with the line ends that it has.</summary>
    /// <returns>Whether anything changed.</returns>
    internal bool Rewrite(string path, string text) => WriteLike(path, path, text);

    /// <summary>Writes a text derived from a user's file, in that file's encoding and with its line ends.</summary>
    /// <returns>Whether anything changed.</returns>
    internal bool WriteLike(string original, string path, string text) => Write(path, FormOf(original).Bytes(text));

    /// <summary>Writes a generated text that is kept under version control. A file that was checked out with CR LF keeps them.</summary>
    /// <returns>Whether anything changed.</returns>
    internal bool WriteCommitted(string path, string text) =>
        Write(path, (HasCrLf(path) ? TextForm.Plain with { LineEnd = "\r\n" } : TextForm.Plain).Bytes(text));

    private static string WithLineFeeds(string text) => text.Replace("\r\n", "\n", StringComparison.Ordinal);

    // By bytes, since a damaged file is replaced too.
    private static bool HasCrLf(string path)
    {
        try
        {
            var bytes = File.Exists(path) && !WholeFile.IsStream(path) ? File.ReadAllBytes(path).AsSpan() : [];
            return 2 * bytes.Count("\r\n"u8) > bytes.Count((byte)'\n');
        }
        catch (Exception e) when (IsSystem(e))
        {
            return false;
        }
    }

    private bool Write(string path, byte[] bytes)
    {
        try
        {
            if (IsSame(path, bytes))
                return false;
            if (Path.GetDirectoryName(path) is { Length: > 0 } directory)
            {
                if (File.Exists(directory))
                    throw new IOException("its directory is a file");
                WholeFile.CreateDirectory(directory);
            }

            WholeFile.Write(path, bytes);
            read.Remove(path);
            return true;
        }
        catch (Exception e) when (IsSystem(e))
        {
            throw Unwritable(path, e);
        }
    }

    /// <summary>Makes a folder with texts in it: the whole of it or nothing.</summary>
    /// <param name="path">The folder; it is missing or empty.</param>
    /// <param name="files">The texts by the names of their files.</param>
    internal static void WriteFolder(string path, IReadOnlyDictionary<string, string> files)
    {
        try
        {
            WholeFolder.Write(path, files);
        }
        catch (Exception e) when (IsSystem(e))
        {
            throw new InputException(
                "MOM8004",
                path,
                $"the directory cannot be created: {Reason(e)}",
                "Choose another name, or go to a directory that you may write to."
            );
        }
    }

    /// <summary>Refuses a file that cannot be written, before work begins whose result goes there.</summary>
    /// <param name="path">The file; null where none was asked for.</param>
    internal static void ExpectWritable(string? path)
    {
        if (path is null)
            return;
        try
        {
            WholeFile.Try(path);
        }
        catch (Exception e) when (IsSystem(e))
        {
            throw Unwritable(path, e);
        }
    }

    /// <summary>Refuses a directory in which no file can be written, before work begins whose results go there.</summary>
    /// <param name="path">The directory, which may be missing; null where none was asked for.</param>
    internal static void ExpectWritableDirectory(string? path)
    {
        if (path is null)
            return;
        try
        {
            if (File.Exists(path))
                throw new IOException("it is a file, not a directory");
            // No file that somebody has is named so.
            WholeFile.Try(Path.Combine(path, ".mommie"));
        }
        catch (Exception e) when (IsSystem(e))
        {
            throw new InputException(
                "MOM8004",
                path,
                $"no file can be written in this directory: {Reason(e)}",
                "Choose a directory that you may write to."
            );
        }
    }

    /// <summary>Lets a file be run as a program, where the system has a mark for that.</summary>
    internal static void MakeExecutable(string path)
    {
        if (OperatingSystem.IsWindows())
            return;
        try
        {
            File.SetUnixFileMode(
                path,
                File.GetUnixFileMode(path)
                    | UnixFileMode.UserExecute
                    | UnixFileMode.GroupExecute
                    | UnixFileMode.OtherExecute
            );
        }
        catch (Exception e) when (IsSystem(e))
        {
            throw new InputException("MOM8004", path, $"the file cannot be made executable: {Reason(e)}", null);
        }
    }

    /// <summary>Makes an empty file that its owner alone may read, or takes a file from all others: what is written there stays so.</summary>
    internal static void Protect(string path)
    {
        const UnixFileMode Owner = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        if (OperatingSystem.IsWindows())
            return;
        try
        {
            WholeFile.CreateDirectory(Path.GetDirectoryName(Path.GetFullPath(path))!);
            var options = new FileStreamOptions
            {
                Mode = FileMode.OpenOrCreate,
                Access = FileAccess.Write,
                UnixCreateMode = Owner,
            };
            using var file = new FileStream(path, options);
            File.SetUnixFileMode(file.SafeFileHandle, Owner);
        }
        catch (Exception e) when (IsSystem(e))
        {
            throw Unwritable(path, e);
        }
    }

    /// <summary>Removes a file.</summary>
    internal static void Delete(string path)
    {
        try
        {
            File.Delete(path);
        }
        catch (Exception e) when (IsSystem(e))
        {
            throw new InputException("MOM8004", path, $"the file cannot be removed: {Reason(e)}", null);
        }
    }

    /// <summary>The files below or in a directory whose names end in <paramref name="suffix"/>, in ordinal order.</summary>
    internal static IReadOnlyList<string> In(string directory, string suffix, bool below = false)
    {
        var options = new EnumerationOptions
        {
            RecurseSubdirectories = below,
            MatchCasing = MatchCasing.CaseSensitive,
            IgnoreInaccessible = false,
        };
        try
        {
            return Directory
                .EnumerateFiles(directory.Length == 0 ? "." : directory, "*" + suffix, options)
                .Select(file => directory.Length == 0 ? Path.GetRelativePath(".", file) : file)
                .Where(file => file.EndsWith(suffix, StringComparison.Ordinal))
                .Order(StringComparer.Ordinal)
                .ToList();
        }
        catch (Exception e) when (IsSystem(e))
        {
            throw new InputException("MOM8002", directory, $"the directory cannot be read: {Reason(e)}", null);
        }
    }

    // What is no regular file (a pipe, a terminal) would be waited for.
    private static bool IsSame(string path, byte[] bytes) =>
        File.Exists(path)
        && !WholeFile.IsStream(path)
        && new FileInfo(WholeFile.TargetOf(path)).Length == bytes.Length
        && File.ReadAllBytes(path).AsSpan().SequenceEqual(bytes);

    private static InputException Unwritable(string path, Exception e) =>
        e is NoRoomBesideException beside
            ? new InputException(
                "MOM8004",
                path,
                $"the file cannot be written: a temporary file cannot be created in its directory: {Reason(beside.InnerException!)}",
                "Files are replaced atomically through a temporary file. Make the directory writable, or choose another one."
            )
            : new InputException(
                "MOM8004",
                path,
                $"the file cannot be written: {Reason(e)}",
                "Choose a directory that you may write to."
            );

    private byte[] Bytes(string path, bool isSource)
    {
        if (path.Length == 0)
            throw new InputException(
                "MOM8002",
                "",
                "expected the name of a file, found an empty string",
                "Name the file."
            );
        try
        {
            if (path != "-")
            {
                if (Directory.Exists(path))
                    throw new InputException(
                        "MOM8002",
                        path,
                        "expected a file, found a directory",
                        "Name a file in that directory."
                    );
                if (File.Exists(path) && !WholeFile.IsStream(path))
                    ExpectFitting(path, new FileInfo(WholeFile.TargetOf(path)).Length, isSource);
                return File.ReadAllBytes(path);
            }

            using var all = new MemoryStream();
            standardInput.CopyTo(all);
            return all.ToArray();
        }
        catch (Exception e) when (IsSystem(e))
        {
            throw new InputException("MOM8002", path, Unreadable + Reason(e), FixForReading(e));
        }
    }

    /// <summary>The most that is read of a program or a deployment, in bytes: a hundred times what people have written.</summary>
    private const long MostSource = 16_000_000;

    /// <summary>The most that is read of any other file: long runs of nodes write traces of this size.</summary>
    private const long MostText = 1_000_000_000;

    private static void ExpectFitting(string path, long length, bool isSource)
    {
        var most = isSource ? MostSource : MostText;
        if (length > most)
            throw new InputException(
                "MOM8003",
                path,
                $"expected a file of at most {most / 1_000_000} MB, found one of {length / 1_000_000} MB",
                isSource ? "Is this the right file?" : "Split the file, or record a shorter run."
            );
    }

    private static (string Text, TextForm Form) Decode(string path, byte[] bytes)
    {
        try
        {
            return TextForm.Read(bytes);
        }
        catch (DecoderFallbackException)
        {
            var offset = System.Text.Unicode.Utf8.IndexOfInvalidSubsequence(bytes);
            var line = bytes.AsSpan(0, offset).Count((byte)'\n') + 1;
            throw new InputException(
                "MOM8003",
                path,
                $"expected UTF-8 text, found the byte 0x{bytes[offset]:X2} at offset {offset}, on line {line}",
                "Save the file as UTF-8: it was saved in an older encoding, such as Windows-1252, or it is not a text file."
            );
        }
    }

    /// <summary>Whether the exception is a failure of the file system.</summary>
    internal static bool IsSystem(Exception e) =>
        e
            is IOException
                or UnauthorizedAccessException
                or System.Security.SecurityException
                or NotSupportedException
                or ArgumentException;

    /// <summary>The failure in a few words. The system's sentences repeat the path, which the message has already.</summary>
    internal static string Reason(Exception e) =>
        e switch
        {
            FileNotFoundException => "there is no such file",
            DirectoryNotFoundException => "there is no such directory",
            UnauthorizedAccessException => "access is denied",
            PathTooLongException => "the path is too long",
            _ => WithoutPath(e.Message.ReplaceLineEndings(" ")).TrimEnd('.', ' '),
        };

    /// <summary>What to do about a failure to read a file; null if there is no general advice.</summary>
    internal static string? FixForReading(Exception e) =>
        e switch
        {
            FileNotFoundException or DirectoryNotFoundException => "Check the path.",
            UnauthorizedAccessException => "Give your user permission to read the file and to enter its directories.",
            _ => null,
        };

    // "No space left on device : 'FILE'"
    private static string WithoutPath(string message) =>
        message.IndexOf(" : '", StringComparison.Ordinal) is > 0 and var end ? message[..end] : message;
}
