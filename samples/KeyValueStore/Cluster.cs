using System.Diagnostics;
using System.Net;
using System.Runtime.InteropServices;
using Mommie.Replication;

namespace KeyValueStore;

/// <summary>All replicas and a gateway on this machine, each a process.</summary>
internal static class Cluster
{
    private static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(30);

    public static async Task<int> RunAsync(Line line)
    {
        if (!StoreKeys.Exist(line.Keys))
        {
            StoreKeys.Create(line);
        }

        StoreKeys.Check(line);
        var replicas = ServiceKeys.ReplicasIn(line.Keys);
        var signalled = new TaskCompletionSource();
        using var interrupt = PosixSignalRegistration.Create(PosixSignal.SIGINT, OnSignal);
        using var terminate = PosixSignalRegistration.Create(PosixSignal.SIGTERM, OnSignal);
        string[] clients = line.Clients.Length > 0 ? ["--clients", string.Join(',', line.Clients)] : [];
        List<Process> processes =
        [
            .. replicas.Select((name, i) => Start(name, ["replica", name, .. Monitor(line, i + 1)], line)),
            Start("the gateway", ["gateway", "--http", line.Http, .. clients, .. Monitor(line, 0)], line),
        ];
        await Task.WhenAny(signalled.Task, Task.WhenAll(processes.Select(p => p.WaitForExitAsync())));
        var exitCodes = await Task.WhenAll(processes.Select(StopAsync));
        return signalled.Task.IsCompleted ? 0 : exitCodes.Max();

        void OnSignal(PosixSignalContext signal)
        {
            signal.Cancel = true;
            signalled.TrySetResult();
        }
    }

    private static string[] Monitor(Line line, int offset) =>
        line.Monitor is { } first ? ["--monitor", $"{new IPEndPoint(first.Address, first.Port + offset)}"] : [];

    private static Process Start(string what, string[] arguments, Line line)
    {
        string[] all = [typeof(Cluster).Assembly.Location, .. arguments, "--keys", line.Keys, Line.SupervisedOption];
        var process = Process.Start(new ProcessStartInfo("dotnet", all) { RedirectStandardInput = true })!;
        process.EnableRaisingEvents = true;
        process.Exited += (_, _) => Console.WriteLine($"{what} has exited");
        Console.WriteLine($"{what} is process {process.Id}");
        return process;
    }

    private static async Task<int> StopAsync(Process process)
    {
        using (process)
        {
            process.StandardInput.Close();
            await process
                .WaitForExitAsync()
                .WaitAsync(StopTimeout)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            process.Kill();
            await process.WaitForExitAsync();
            return process.ExitCode;
        }
    }
}
