namespace Mommie.Runtime.Modules.Logs;

/// <summary>A log file on disk, with <c>.new</c> and <c>.lock</c> beside it.</summary>
internal sealed class LogDirectory : ILogDirectory
{
    private readonly string path;

    // A lock on the log itself would not do: another process could open it before a rename, and lock it afterwards.
    private readonly LogFile lockFile;

    /// <summary>Takes the lock.</summary>
    /// <param name="path">The log file. If it is a symbolic link, its target is the one to be replaced.</param>
    /// <exception cref="IOException">Another process holds the lock.</exception>
    public LogDirectory(string path)
    {
        this.path = new FileInfo(path).LinkTarget is null ? path : File.ResolveLinkTarget(path, true)!.FullName;
        lockFile = Open(this.path + ".lock");
    }

    public bool HasReplacement => File.Exists(Replacement);

    private string Replacement => path + ".new";

    public ILogStorage OpenLog() => Open(path);

    public ILogStorage OpenReplacement() => Open(Replacement);

    public void DeleteReplacement() => Translate(() => File.Delete(Replacement));

    public void Rename() => Translate(() => File.Move(Replacement, path, overwrite: true));

    public void Sync() => Disk.SyncDirectory(Path.GetDirectoryName(Path.GetFullPath(path))!);

    public void Dispose() => lockFile.Dispose();

    private static LogFile Open(string file)
    {
        LogFile? opened = null;
        Translate(() => opened = new(file, syncsDirectory: false));
        return opened!;
    }

    private static void Translate(Action action)
    {
        try
        {
            action();
        }
        catch (UnauthorizedAccessException e)
        {
            throw new IOException(e.Message, e);
        }
    }
}
