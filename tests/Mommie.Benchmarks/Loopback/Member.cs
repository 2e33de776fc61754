using System.Diagnostics;
using System.Globalization;

namespace Mommie.Benchmarks.Loopback;

/// <summary>
/// A process of a system: one replica, or all clients. Orders come on standard input, a word a line, and it ends with it.
/// </summary>
internal static class Member
{
    /// <summary>The word that makes a process one of these.</summary>
    public const string Word = "member";

    /// <summary>The order to ask, and to ask again with each answer.</summary>
    public const string Go = "go";

    /// <summary>The order to ask no more, and to say how many requests were answered since the beginning.</summary>
    public const string Stop = "stop";

    /// <summary>The order to say what the application holds.</summary>
    public const string State = "state";

    /// <summary>The name of the process that has all clients.</summary>
    public const string Clients = "clients";

    /// <summary>Waits for the next line of a process.</summary>
    public static string Listen(Process process) =>
        process.StandardOutput.ReadLine() ?? throw new InvalidOperationException("a process has ended");

    /// <summary>Serves until standard input ends.</summary>
    /// <param name="arguments">The system, the directory of all keys, the name, <c>log</c> or <c>none</c>, and the system's own.</param>
    public static async Task ServeAsync(string[] arguments)
    {
        var (directory, name, hasLog) = (arguments[1], arguments[2], arguments[3] == "log");
        await using IMember member =
            arguments[0] == "direct" ? new DirectMember(directory, name, hasLog)
            : arguments[0] == "service" ? ServiceMember.Create(directory, name, hasLog, arguments[4..])
            : name == Clients ? new GeneratedClients(directory)
            : new GeneratedReplica(directory, name, hasLog);
        await member.StartAsync();
        Console.WriteLine("ready");
        while (await Console.In.ReadLineAsync() is { } order)
        {
            if (order == Go)
            {
                member.Go();
            }
            else
            {
                Console.WriteLine(
                    order == Stop
                        ? (await member.StopAsync()).ToString(CultureInfo.InvariantCulture)
                        : await member.StateAsync()
                );
            }
        }
    }
}
