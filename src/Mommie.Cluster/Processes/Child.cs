using System.Collections.Concurrent;
using System.ComponentModel;
using System.Diagnostics;
using System.Runtime.InteropServices;
using Mommie.Cluster.Faults;
using Mommie.Runtime.Nodes;

namespace Mommie.Cluster.Processes;

/// <summary>A process of nodes, as the process sees it that started it.</summary>
internal sealed class Child : IAsyncDisposable
{
    private static readonly TimeSpan EndTime = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan ShortEndTime = TimeSpan.FromMilliseconds(200);

    private readonly Process process;
    private readonly Task reading;
    private readonly ConcurrentDictionary<long, TaskCompletionSource<Answer>> asked = new();
    private readonly CancellationToken interrupted;
    private readonly IReadOnlyList<string> before;
    private readonly string nodeHost;
    private long lastId;
    private Keeper? pause;
    private int pauses;

    /// <summary>Starts the process; it runs no node yet.</summary>
    /// <param name="principals">Whose nodes will run in it.</param>
    /// <param name="before">Words before its command: a program that runs it.</param>
    /// <param name="nodeHost">The executable assembly that node processes run.</param>
    /// <param name="interrupted">Leaves it little time to end by itself.</param>
    /// <exception cref="SettingException">It cannot be started.</exception>
    internal Child(
        IReadOnlyList<string> principals,
        IReadOnlyList<string> before,
        string nodeHost,
        CancellationToken interrupted
    )
    {
        this.interrupted = interrupted;
        this.before = before;
        this.nodeHost = nodeHost;
        Principals = principals;
        string[] command = [.. before, DotNet, "exec", nodeHost, NodeProcess.Word];
        var start = new ProcessStartInfo(command[0], command[1..])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            UseShellExecute = false,
        };
        // The tool collects with all processors, as one process: many that do so would take turns.
        start.Environment["DOTNET_gcServer"] = "0";

        // By default the JIT compiles hot methods three times, on cores that all the processes share.
        start.Environment.TryAdd("DOTNET_TieredPGO", "0");
        start.Environment.TryAdd("DOTNET_TC_QuickJit", "0");
        try
        {
            process = Process.Start(start)!;
        }
        catch (Win32Exception e)
        {
            throw new SettingException($"{DotNet} cannot be started: {e.Message}");
        }

        process.StandardInput.AutoFlush = true;
        reading = ReadAsync();
    }

    /// <summary>Whose nodes run in the process.</summary>
    internal IReadOnlyList<string> Principals { get; }

    /// <summary>Why its nodes run no more; null while they do.</summary>
    internal string? Ended { get; private set; }

    /// <summary>When it was ended on purpose, since the load began.</summary>
    internal TimeSpan? KilledAt { get; private set; }

    /// <summary>Whether it does nothing at present.</summary>
    internal bool IsPaused => pause is not null;

    /// <summary>The process whose place it took, on the same directories; null for the first one.</summary>
    internal Child? Earlier { get; private init; }

    /// <summary>How long that took until its nodes were connected with everybody; null before.</summary>
    internal TimeSpan? BackAfter { get; set; }

    /// <summary>Whether its nodes run.</summary>
    internal bool IsLive => Ended is null && KilledAt is null;

    /// <summary>How many bytes of memory it takes; 0 where it has ended.</summary>
    internal long Memory
    {
        get
        {
            try
            {
                process.Refresh();
                return process.WorkingSet64;
            }
            catch (InvalidOperationException)
            {
                return 0;
            }
        }
    }

    /// <summary>Takes the OUTPUTs of its nodes.</summary>
    internal Action<OutputMessage>? Output { get; set; }

    /// <summary>How far its load is.</summary>
    internal ProgressMessage? Progress { get; private set; }

    /// <summary>Asks something of it.</summary>
    /// <returns>Its answer; one with an error where the process ends before.</returns>
    internal async Task<Answer> AskAsync(Order order)
    {
        var id = Interlocked.Increment(ref lastId);
        var answer = asked.GetOrAdd(id, _ => new(TaskCreationOptions.RunContinuationsAsynchronously));
        try
        {
            var line = MessageContext.Line(order with { Id = id });
            lock (asked)
                process.StandardInput.WriteLine(line);
        }
        catch (IOException)
        {
            // It has ended; the end of its output says so.
        }

        if (reading.IsCompleted)
            Refuse(answer);
        return await answer.Task;
    }

    /// <summary>Ends the process as a failure would: it is told nothing and finishes nothing.</summary>
    /// <param name="at">The time since the load began.</param>
    internal void Kill(TimeSpan at)
    {
        KilledAt = at;
        process.Kill();
    }

    /// <summary>Lets the process do nothing until it is told to go on as often.</summary>
    internal void Pause()
    {
        if (pauses++ == 0)
            pause = new($"kill -STOP {process.Id}", $"kill -CONT {process.Id} 2>/dev/null");
    }

    /// <summary>Lets the process go on.</summary>
    internal void Continue()
    {
        if (--pauses > 0)
            return;
        pause?.Dispose();
        pause = null;
    }

    /// <summary>Starts a process for the same principals when this one, which was ended, is gone.</summary>
    internal async Task<Child> AgainAsync()
    {
        // Until then it holds its logs and its addresses.
        await reading;
        return new(Principals, before, nodeHost, interrupted) { Earlier = this };
    }

    /// <summary>Its nodes have not started.</summary>
    internal void Fail(string reason) => Ended ??= reason;

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        pause?.Dispose();
        try
        {
            process.StandardInput.Close();
        }
        catch (IOException)
        {
            // It has ended before.
        }

        using var patience = new CancellationTokenSource(interrupted.IsCancellationRequested ? ShortEndTime : EndTime);
        try
        {
            await process.WaitForExitAsync(patience.Token);
        }
        catch (OperationCanceledException)
        {
            process.Kill();
        }

        await reading;
        process.Dispose();
    }

    // The program that runs this very process, whether by its own name or that of a test.
    private static string DotNet { get; } =
        Path.GetFullPath(
            Path.Combine(
                RuntimeEnvironment.GetRuntimeDirectory(),
                "..",
                "..",
                "..",
                OperatingSystem.IsWindows() ? "dotnet.exe" : "dotnet"
            )
        );

    private async Task ReadAsync()
    {
        await Task.Yield();
        while (await process.StandardOutput.ReadLineAsync() is { } line)
        {
            switch (MessageContext.Read(line))
            {
                case Answer answer when asked.TryRemove(answer.To, out var waiting):
                    waiting.SetResult(answer);
                    break;
                case OutputMessage output:
                    Output?.Invoke(output);
                    break;
                case ProgressMessage progress:
                    Progress = progress;
                    break;
                case StoppedMessage stopped:
                    Ended ??= stopped.Reason;
                    break;
            }
        }

        await process.WaitForExitAsync();
        Ended ??= $"its process has ended with exit code {process.ExitCode}";
        foreach (var waiting in asked.Values)
            Refuse(waiting);
    }

    private void Refuse(TaskCompletionSource<Answer> waiting) =>
        waiting.TrySetResult(new Answer(0) { Error = Ended ?? "its process has ended" });
}
