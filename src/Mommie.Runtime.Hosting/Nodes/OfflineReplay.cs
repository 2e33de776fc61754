using Mommie.Runtime.Hosting.Chunks.Storage;
using Mommie.Runtime.Hosting.Connections;
using Mommie.Runtime.Hosting.Loops;
using Mommie.Runtime.Modules.Keys;
using Mommie.Runtime.Modules.Logs;
using Mommie.Runtime.Modules.Tokens;
using Mommie.Runtime.Nodes;

namespace Mommie.Runtime.Hosting.Nodes;

/// <summary>Recovers a stopped node without a network and without changing its directory.</summary>
internal static class OfflineReplay
{
    /// <summary>Replays the write-ahead log, and reads the recovered core.</summary>
    /// <param name="program">The generated program.</param>
    /// <param name="directory">The node's directory.</param>
    /// <param name="application">Takes the EXTERN calls.</param>
    /// <param name="extension">If there is none, the application's results need not be those that the log has seen.</param>
    /// <param name="captureReset">As <see cref="NodeSetup.CaptureReset"/>.</param>
    /// <param name="scratch">An empty directory for a copy of the log, which recovery repairs and compacts.</param>
    /// <param name="read">Reads the core.</param>
    /// <param name="cancellation">Ends the replay early.</param>
    /// <exception cref="LogException">The log is in use, missing or damaged.</exception>
    public static T Run<T>(
        NodeProgram program,
        NodeDirectory directory,
        object application,
        INodeExtension? extension,
        Func<Action> captureReset,
        string scratch,
        Func<NodeCore, T> read,
        CancellationToken cancellation
    )
    {
        var plan = directory.Plan;
        var (log, chunks) = (Path.Combine(scratch, KeyFiles.Log), Path.Combine(scratch, "chunks"));
        Copy(directory, log, chunks, cancellation);
        PlanLimits.TryApply(plan, new(), out var limits, out _);
        var owner = new LogOwner(plan.ProgramHash, plan.DeploymentHash, plan.Epoch, directory.Name);
        var setup = new NodeSetup
        {
            Plan = plan,
            Program = program,
            Self = new(string.Intern(directory.Name)),
            Notary = new Notary(plan, program.RecordTypes, directory.Name, directory.Keys, long.MaxValue / 2),
            Application = application,
            CaptureReset = captureReset,
            Log = StatementLog.Open(new LogDirectory(log), owner, mayBegin: false, out var opened, out var error)
                ? opened
                : throw new LogException(error),
            Packs = new PackDirectory(chunks),
            Limits = limits,
            IsOffline = true,
            Extension = extension,
        };
        var node = new Node(setup, new Detached(), (_, _) => new Detached());
        try
        {
            node.Start(cancellation);
            return read((NodeCore)node.Core);
        }
        finally
        {
            node.Stop();
            node.Release();
        }
    }

    private static void Copy(NodeDirectory directory, string log, string chunks, CancellationToken cancellation)
    {
        var source = Path.Combine(directory.Location, KeyFiles.Log);
        source = File.Exists(source)
            ? File.ResolveLinkTarget(source, returnFinalTarget: true)?.FullName ?? source
            : throw new LogException($"{directory.Name} has no write-ahead log in {directory.Location}");
        using var held = Lock(source + ".lock", directory.Name);
        string[] suffixes = ["", ".new"];
        foreach (var suffix in suffixes.Where(suffix => File.Exists(source + suffix)))
        {
            CopyFile(source + suffix, log + suffix);
        }

        Directory.CreateDirectory(chunks);
        foreach (var pack in Directory.Exists(directory.ChunksPath) ? Directory.GetFiles(directory.ChunksPath) : [])
        {
            cancellation.ThrowIfCancellationRequested();
            CopyFile(pack, Path.Combine(chunks, Path.GetFileName(pack)));
        }
    }

    // File.Copy would keep the mode of a read-only original.
    private static void CopyFile(string from, string to)
    {
        using var source = File.OpenRead(from);
        using var copy = Disk.OpenPrivate(to, FileMode.CreateNew, FileAccess.Write, FileShare.None);
        source.CopyTo(copy);
    }

    private static FileStream? Lock(string path, string name)
    {
        try
        {
            return File.Exists(path) ? File.OpenRead(path) : null;
        }
        catch (IOException e)
        {
            throw new LogException($"{name} is still running: stop it first", e);
        }
    }

    /// <summary>A loop that gives no turns, and a network without peers.</summary>
    private sealed class Detached : ILoop, INetwork
    {
        public TimeSpan Now => TimeSpan.Zero;

        public IEnumerable<Principal> Servers => [];

        public void Ready(ILoopMember member) { }

        public void At(TimeSpan due, Action action) { }

        public bool Authenticates(Principal other) => false;

        public void Open() { }

        public void Close() { }
    }
}
