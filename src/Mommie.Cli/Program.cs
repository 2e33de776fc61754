using Mommie.Api;
using Mommie.Cluster.Processes;

namespace Mommie.Cli;

/// <summary>The command <c>mommie</c>: verifies distributed algorithms.</summary>
internal static class Program
{
    /// <summary>Runs one command line.</summary>
    /// <param name="args">The words after the program's name.</param>
    /// <returns>The exit code.</returns>
    internal static int Main(string[] args)
    {
        // Returning would wait for an application's foreground threads.
        if (args is [NodeProcess.Word])
            Environment.Exit(Jit.IsPresent ? NodeProcess.Run() : throw Jit.TakeOver());

        var profile = Jit.IsPresent && args is ["verify", ..] ? StartProfile.Begin() : null;

        // It is never disposed of: a signal may come until the very end.
        var interrupt = new Interrupt();
        interrupt.Listen(takesQuit: args is ["drive", ..]);

        var terminal = Terminal.OfProcess(interrupt.Token);
        terminal.Watchdog.Start(terminal.Error, interrupt.Token);
        var code = ExitCode.Internal;
        var work = new Thread(() => code = CommandLine.Run(args, terminal), Work.StackBytes);
        work.Start();
        work.Join();
        if (code is ExitCode.Ok or ExitCode.Refuted && !args.Contains("--help"))
            profile?.End();
        // Work that was given up is not waited for.
        Environment.Exit((int)code);
        GC.KeepAlive(interrupt);
        return (int)code;
    }
}
