using System.ComponentModel;
using System.Diagnostics;
using System.IO.Pipes;
using System.Runtime.InteropServices;
using System.Text;
using Microsoft.Win32.SafeHandles;

namespace Mommie.Cluster.Driving;

/// <summary>
/// A node's process and whatever it starts. They form a process group, so that one signal ends them all, even after the first has exited,
/// and so that Ctrl+C reaches only this tool. One thread polls the three pipes, and never blocks on any.
/// </summary>
internal sealed class ProcessGroup : INodeChannel
{
    /// <summary>The most that a node may print in one step.</summary>
    internal const int MostStepBytes = 16 << 20;

    private const int ErrorBytesKept = 8 << 10;
    private const int ErrorLinesShown = 40;
    private const int PollMilliseconds = 50;
    private const int SignalledExitCode = 128;
    private static readonly TimeSpan LastWords = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan LongestDeath = TimeSpan.FromSeconds(10);

    // A pipe that polls as writable takes PIPE_BUF bytes without blocking.
    private static readonly int AtomicBytes = OperatingSystem.IsLinux() ? 4096 : 512;

    private readonly AnonymousPipeServerStream input = new(PipeDirection.Out);
    private readonly AnonymousPipeServerStream output = new(PipeDirection.In);
    private readonly AnonymousPipeServerStream error = new(PipeDirection.In);
    private readonly Posix.Watch[] watches = new Posix.Watch[3];
    private readonly List<byte> errors = [];
    private readonly TimeSpan timeout;
    private readonly CancellationToken cancel;
    private readonly Process process;

    // The output from `start` to `end` is unread, and has no line feed before `scanned`.
    private byte[] buffer = new byte[16 << 10];
    private int start;
    private int scanned;
    private int end;
    private long stepBegan;
    private bool hasStepped;
    private bool isOutputOpen = true;
    private bool isErrorOpen = true;
    private bool isReaped;

    /// <summary>Starts the command.</summary>
    /// <param name="command">The program and its arguments.</param>
    /// <param name="timeout">How long a step may take.</param>
    /// <param name="cancel">Ends any wait.</param>
    internal ProcessGroup(IReadOnlyList<string> command, TimeSpan timeout, CancellationToken cancel)
    {
        this.timeout = timeout;
        this.cancel = cancel;
        process = new()
        {
            StartInfo = new(command[0], command.Skip(1))
            {
                StartDetached = true,
                StandardInputHandle = ChildEnd(input),
                StandardOutputHandle = ChildEnd(output),
                StandardErrorHandle = ChildEnd(error),
            },
        };
        if (OperatingSystem.IsLinux())
            process.StartInfo.KillOnParentExit = true;
        try
        {
            process.Start();
        }
        catch (Win32Exception e)
        {
            isReaped = true;
            Dispose();
            throw new NodeException(
                Misbehaviour.Protocol,
                $"cannot be started: {command[0]}: {(e.NativeErrorCode == 0 ? e.Message : Marshal.GetPInvokeErrorMessage(e.NativeErrorCode))}",
                command[0].Contains(' ', StringComparison.Ordinal)
                    ? "After --, give a program and its arguments as separate words. No shell reads them."
                    : "Check the program's path, that it is executable, and the #! line of a script. A name without a / is sought in PATH."
            );
        }
        finally
        {
            foreach (var pipe in Pipes)
                pipe.DisposeLocalCopyOfClientHandle();
        }
    }

    /// <inheritdoc/>
    public IReadOnlyList<string> LastErrors =>
        [
            .. Encoding
                .UTF8.GetString([.. errors.TakeLast(ErrorBytesKept)])
                .Split(['\n', '\r'], StringSplitOptions.RemoveEmptyEntries)
                .TakeLast(ErrorLinesShown),
        ];

    private AnonymousPipeServerStream[] Pipes => [input, output, error];

    private ReadOnlySpan<byte> Unread => buffer.AsSpan(start..end);

    /// <inheritdoc/>
    public void Send(ReadOnlySpan<byte> line)
    {
        stepBegan = Stopwatch.GetTimestamp();
        if (hasStepped)
            ExpectNothing();
        hasStepped = true;
        start = scanned = end = 0;
        try
        {
            while (!line.IsEmpty)
            {
                if (!Wait(isWriting: true))
                    continue;
                var count = Math.Min(line.Length, AtomicBytes);
                input.Write(line[..count]);
                line = line[count..];
            }
        }
        catch (IOException)
        {
            // Nobody reads the input. What the node has printed, or how it ends, says why.
        }
    }

    /// <inheritdoc/>
    public byte[] ReadLine()
    {
        while (true)
        {
            var at = buffer.AsSpan(scanned..end).IndexOf((byte)'\n');
            if (at >= 0)
            {
                var line = buffer[start..(scanned + at)];
                start = scanned = scanned + at + 1;
                return line;
            }

            scanned = end;
            if (!isOutputOpen)
                throw Ended();
            Wait(isWriting: false);
        }
    }

    /// <inheritdoc/>
    public void ExpectIdle()
    {
        // A thread that ends may wake one that was already looked at, so one quiet look is not enough.
        var began = Stopwatch.GetTimestamp();
        for (var quiet = 0; quiet < 2 && end <= MostStepBytes && Stopwatch.GetElapsedTime(began) < LastWords; )
        {
            cancel.ThrowIfCancellationRequested();
            quiet = Posix.IsGroupBusy(process.Id) ? 0 : quiet + 1;
            Poll(isWriting: false, milliseconds: quiet == 0 ? 1 : 0);
        }

        ExpectNothing();
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        Kill();
        process.Dispose();
        foreach (var pipe in Pipes)
            pipe.Dispose();
    }

    private static int Descriptor(SafeHandle handle) => (int)handle.DangerousGetHandle();

    private static SafeFileHandle ChildEnd(AnonymousPipeServerStream pipe) =>
        new(pipe.ClientSafePipeHandle.DangerousGetHandle(), ownsHandle: false);

    private void ExpectNothing()
    {
        Poll(isWriting: false, milliseconds: 0);
        // It would be lost, or taken for the answer to the next step.
        if (!Unread.Trim(" \t\r\n"u8).IsEmpty)
            throw new NodeException(
                Misbehaviour.Protocol,
                $"printed {Protocol.Excerpt(Unread)} after the `done` of its previous step",
                "Print exactly one `done` for each line of input, and nothing after it. Log to standard error."
            );
        if (!isOutputOpen)
            throw Ended();
    }

    /// <summary>Waits briefly within the step's limits. Returns whether the input takes more.</summary>
    private bool Wait(bool isWriting)
    {
        cancel.ThrowIfCancellationRequested();
        if (end > MostStepBytes)
            throw new NodeException(
                Misbehaviour.Protocol,
                $"printed more than {Words.Bytes(MostStepBytes)} in one step",
                "Look for a loop that prints. If the state is that large, report less of it."
            );
        if (Stopwatch.GetElapsedTime(stepBegan) > timeout)
            throw Exit()
                ?? new NodeException(
                    Misbehaviour.Hang,
                    $"did not finish within {Words.Seconds(timeout.TotalSeconds)} s{Unfinished()}",
                    "End each step with `done` and a line feed, and flush standard output. If the node is only slow, raise --step-timeout."
                );
        return Poll(isWriting, PollMilliseconds);
    }

    private bool Poll(bool isWriting, int milliseconds)
    {
        watches[0] = new(isWriting ? Descriptor(input.SafePipeHandle) : -1, Posix.Writable);
        watches[1] = new(isOutputOpen ? Descriptor(output.SafePipeHandle) : -1, Posix.Readable);
        watches[2] = new(isErrorOpen ? Descriptor(error.SafePipeHandle) : -1, Posix.Readable);
        if (Posix.Poll(watches, (nuint)watches.Length, milliseconds) <= 0)
            return false;
        if (watches[1].Happened != 0)
            ReadOutput();
        if (watches[2].Happened != 0)
            ReadErrors();
        return watches[0].Happened != 0;
    }

    private void ReadOutput()
    {
        if (end == buffer.Length)
            Array.Resize(ref buffer, 2 * end);
        var count = output.Read(buffer.AsSpan(end));
        isOutputOpen = count > 0;
        end += count;
    }

    private void ReadErrors()
    {
        Span<byte> chunk = stackalloc byte[64 << 10];
        var count = error.Read(chunk);
        isErrorOpen = count > 0;
        errors.AddRange(chunk[..count]);
        if (errors.Count > 2 * ErrorBytesKept)
            errors.RemoveRange(0, errors.Count - ErrorBytesKept);
    }

    private string Unfinished() => Unread.IsEmpty ? "" : $", after the unfinished line {Protocol.Excerpt(Unread)}";

    private NodeException Ended()
    {
        var began = Stopwatch.GetTimestamp();
        while (isErrorOpen && Stopwatch.GetElapsedTime(began) < LastWords)
            Poll(isWriting: false, PollMilliseconds);
        // An open standard error means that the process lives, so a SIGKILL that ends it is ours.
        return Exit(isOursIfKilled: isErrorOpen)
            ?? new NodeException(
                Misbehaviour.Protocol,
                "closed its standard output",
                "Keep standard input and output open until the input ends."
            );
    }

    /// <summary>Kills the group, and says how its leader ended if it did so by itself.</summary>
    private NodeException? Exit(bool isOursIfKilled = true)
    {
        var status = Kill();
        if (isOursIfKilled && status is null or { Signal: not null, ExitCode: SignalledExitCode + Posix.KillSignal })
            return null;
        var how = status switch
        {
            null => "exited",
            { Signal: null } => $"exited with code {status.ExitCode}",
            _ => $"was ended by signal {status.ExitCode - SignalledExitCode}",
        };
        return new(
            Misbehaviour.Exit,
            how + Unfinished(),
            "A node must answer each line of input, and run until the input ends."
        );
    }

    private ProcessExitStatus? Kill()
    {
        if (isReaped)
            return null;
        isReaped = true;
        _ = Posix.Kill(-process.Id, Posix.KillSignal);
        var status = process.WaitForExitStatus();
        // The other members hold their locks and files until they have ended, and a restarted node needs those.
        SpinWait.SpinUntil(() => !Posix.IsGroupRunning(process.Id), LongestDeath);
        return status;
    }
}
