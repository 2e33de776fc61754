using System.Diagnostics;

namespace Mommie.Cli;

/// <summary>Ends the process if a command has not ended by itself within a grace period after a signal.</summary>
internal sealed class ShutdownWatchdog
{
    private static readonly TimeSpan MessageLimit = TimeSpan.FromMilliseconds(300);
    private static readonly TimeSpan ExitLimit = TimeSpan.FromSeconds(3);

    /// <summary>The grace period, read when the signal arrives. A command that has much to save sets a longer one.</summary>
    internal TimeSpan Grace { get; set; } = TimeSpan.FromSeconds(4);

    /// <summary>Prints what can be printed without the work that is abandoned.</summary>
    internal Action? BeforeExit { get; set; }

    /// <summary>Waits for a signal on a thread of its own, since the thread pool may be what is stuck.</summary>
    internal void Start(TextWriter error, CancellationToken interrupted) =>
        InBackground(() =>
        {
            interrupted.WaitHandle.WaitOne();
            var grace = Grace;
            Thread.Sleep(grace);
            var message =
                $"mommie: warning MOM8009: interrupted: the work did not stop within {grace.TotalSeconds:0} s and was abandoned";
            // Each step can block: on a full pipe, or in an application's ProcessExit handler.
            InBackground(TryBeforeExit).Join(ExitLimit);
            InBackground(() => error.WriteLine(message)).Join(MessageLimit);
            InBackground(() => Environment.Exit((int)ExitCode.Undecided)).Join(ExitLimit);
            using var self = Process.GetCurrentProcess();
            self.Kill();
        });

    private void TryBeforeExit()
    {
        try
        {
            BeforeExit?.Invoke();
        }
        catch (OutputException)
        {
            // The exit code still says that the result is undecided.
        }
    }

    private static Thread InBackground(ThreadStart work)
    {
        var thread = new Thread(work) { IsBackground = true, Name = "Shutdown watchdog" };
        thread.Start();
        return thread;
    }
}
