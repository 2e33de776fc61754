using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using Mommie.Runtime.Modules.Keys;

namespace Mommie.Benchmarks.Loopback;

/// <summary>A system of five processes on this machine: four replicas, and one with all clients.</summary>
internal sealed class Run : IDisposable
{
    private readonly string directory = Directory.CreateTempSubdirectory("mommie-benchmark").FullName;
    private readonly List<Process> processes = [];
    private long answered;

    /// <summary>Starts the processes.</summary>
    /// <param name="system"><c>generated</c> or <c>direct</c>.</param>
    /// <param name="hasLog">Whether replicas keep a log.</param>
    public Run(string system, bool hasLog)
    {
        var keys = Path.Combine(directory, "keys");
        if (KeyDirectories.Create(new Deployment(Addresses()).Plan, keys) is { } error)
        {
            throw new InvalidOperationException(error);
        }

        foreach (var name in Deployment.Replicas.Append(Member.Clients))
        {
            processes.Add(
                Process.Start(
                    new ProcessStartInfo(
                        Environment.ProcessPath!,
                        [Member.Word, system, keys, name, hasLog ? "log" : "none"]
                    )
                    {
                        RedirectStandardInput = true,
                        RedirectStandardOutput = true,
                    }
                )!
            );
        }

        foreach (var process in processes)
        {
            Member.Listen(process);
        }
    }

    /// <summary>Answers requests for a while.</summary>
    /// <returns>What was measured.</returns>
    public Slice Slice(TimeSpan length) => Loopback.Slice.Of(processes[^1], processes, length, ref answered);

    /// <summary>Makes sure that all replicas have executed the same.</summary>
    public void Finish()
    {
        var states = new List<string>();
        for (var attempt = 0; attempt < 50; attempt++)
        {
            states.Clear();
            foreach (var process in processes.SkipLast(1))
            {
                process.StandardInput.WriteLine(Member.State);
                states.Add(Member.Listen(process));
            }

            if (states.Distinct().Count() == 1 && states[0].Length > 0)
            {
                return;
            }

            Thread.Sleep(100);
        }

        throw new InvalidOperationException($"replicas have {states.Distinct().Count()} states");
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        foreach (var process in processes)
        {
            process.StandardInput.Close();
            if (!process.WaitForExit(5000))
            {
                process.Kill();
            }

            process.Dispose();
        }

        Directory.Delete(directory, recursive: true);
    }

    private static string[] Addresses()
    {
        var listeners = Deployment.Replicas.Select(_ => new TcpListener(IPAddress.Loopback, 0)).ToList();
        listeners.ForEach(l => l.Start());
        var addresses = listeners.Select(l => l.LocalEndpoint.ToString()!).ToArray();
        listeners.ForEach(l => l.Stop());
        return addresses;
    }
}
