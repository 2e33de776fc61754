using System.Diagnostics;
using System.Globalization;

namespace Mommie.Benchmarks.Loopback;

/// <summary>
/// Another replicated system, behind a program that starts it. That program prints the ids of the system's processes in one line,
/// the clients last. Then it takes the orders of a <see cref="Member"/> with clients, and ends the system when its input ends.
/// </summary>
internal sealed class Peer : IDisposable
{
    private readonly Process driver;
    private readonly List<Process> processes;
    private long answered;

    /// <summary>Starts the program, with the argument <c>log</c> or <c>none</c>.</summary>
    public Peer(string program, bool hasLog)
    {
        driver = Process.Start(
            new ProcessStartInfo(program, [hasLog ? "log" : "none"])
            {
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
            }
        )!;
        processes =
        [
            .. Member
                .Listen(driver)
                .Split(' ')
                .Select(id => Process.GetProcessById(int.Parse(id, CultureInfo.InvariantCulture))),
        ];
    }

    /// <summary>The name of the program.</summary>
    public string Name => Path.GetFileNameWithoutExtension(driver.StartInfo.FileName);

    /// <summary>Answers requests for a while.</summary>
    public Slice Slice(TimeSpan length) => Loopback.Slice.Of(driver, processes, length, ref answered);

    /// <inheritdoc/>
    public void Dispose()
    {
        driver.StandardInput.Close();
        if (!driver.WaitForExit(5000))
        {
            driver.Kill(entireProcessTree: true);
        }

        processes.ForEach(process => process.Dispose());
        driver.Dispose();
    }
}
