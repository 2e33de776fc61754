using System.Globalization;
using Mommie.Runtime.Modules.Logs;

namespace Mommie.Runtime.Hosting.Chunks.Storage;

/// <summary>Numbered pack files: in a directory, or on a simulated disk. Faults are <see cref="IOException"/>s.</summary>
internal interface IPackDirectory : IDisposable
{
    /// <summary>Where it is, for messages.</summary>
    string Name { get; }

    IEnumerable<long> List();

    /// <summary>Opens a pack, or creates it with a durable name.</summary>
    ILogStorage Open(long number);

    void Delete(long number);

    /// <summary>Does disk work off the event loop.</summary>
    Task Run(Action work);
}

/// <summary>The pack files of a node. The lock on its write-ahead log covers them.</summary>
internal sealed class PackDirectory(string path) : IPackDirectory
{
    private const string Extension = ".pack";

    private readonly FlushThread thread = new();

    public string Name => path;

    public IEnumerable<long> List()
    {
        foreach (var file in Directory.Exists(path) ? Directory.GetFiles(path, "*" + Extension) : [])
        {
            var name = Path.GetFileNameWithoutExtension(file);
            if (long.TryParse(name, NumberStyles.None, CultureInfo.InvariantCulture, out var n) && file == PathOf(n))
            {
                yield return n;
            }
        }
    }

    public ILogStorage Open(long number)
    {
        Directory.CreateDirectory(path);

        // Also if an earlier start created the directory: it may have crashed before this.
        Disk.SyncDirectory(Path.GetDirectoryName(Path.GetFullPath(path))!);
        return new LogFile(PathOf(number));
    }

    public void Delete(long number) => File.Delete(PathOf(number));

    public Task Run(Action work) => thread.Run(work);

    public void Dispose() => thread.Dispose();

    private string PathOf(long number) =>
        Path.Combine(path, number.ToString("D8", CultureInfo.InvariantCulture) + Extension);
}
