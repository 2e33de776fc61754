using Mommie.Runtime.Hosting.Chunks.Storage;
using Mommie.Runtime.Modules.Logs;

namespace Mommie.Simulation;

/// <summary>The pack files of a node on its simulated disk. Their work takes virtual time, and a crash can interrupt it.</summary>
internal sealed class SimulatedPacks(SimulatedDisk disk, Dice dice) : IPackDirectory
{
    private readonly SortedDictionary<long, SimulatedFile> files = [];

    // Deleted since the directory was last synced, which opening a pack does.
    private readonly List<(long Number, SimulatedFile File)> deleted = [];
    private Action? pending;

    public string Name => disk.Name + " chunks";

    /// <summary>Does something when the time of a flush has passed, unless the node has ended.</summary>
    internal Action<Action> Later { get; set; } = _ => { };

    public IEnumerable<long> List() => [.. files.Keys];

    public ILogStorage Open(long number)
    {
        disk.Step();
        deleted.Clear();
        return files.TryGetValue(number, out var file) ? file : files[number] = new(disk, dice);
    }

    public void Delete(long number)
    {
        disk.Step();
        deleted.Add((number, files[number]));
        files.Remove(number);
    }

    public Task Run(Action work)
    {
        var done = new TaskCompletionSource();
        pending = work;
        Later(() => Finish(work, done));
        return done.Task;
    }

    public void Dispose() => pending = null;

    /// <summary>The process is about to end, somewhere in the work that is under way.</summary>
    internal void Interrupt()
    {
        disk.StepsLeft = dice.Next(4);
        try
        {
            pending?.Invoke();
        }
        catch (Exception e) when (e is OperationCanceledException or IOException)
        {
            // Nobody is left to be told.
        }

        (disk.StepsLeft, pending) = (null, null);
    }

    /// <summary>Unflushed writes are lost or torn, and deleted files may return.</summary>
    internal void LosePower()
    {
        foreach (var (number, file) in deleted.Where(_ => dice.Next(2) == 0))
        {
            files[number] = file;
        }

        deleted.Clear();
        foreach (var file in files.Values)
        {
            file.LosePower();
        }
    }

    private void Finish(Action work, TaskCompletionSource done)
    {
        pending = null;
        try
        {
            work();
        }
        catch (IOException e)
        {
            done.SetException(e);
            return;
        }

        done.SetResult();
    }
}
