using System.Net;
using System.Net.Sockets;

namespace Mommie.Replication.Tests;

/// <summary>A temporary directory, and free loopback ports.</summary>
internal sealed class Scratch : IDisposable
{
    private const int PortsPerCluster = 12;

    // Below the ephemeral range, so that a port found free stays free until a replica listens.
    private static int nextPort = Random.Shared.Next(16_384, 30_000);

    private readonly string directory = Directory.CreateTempSubdirectory("mommie-store-").FullName;

    public string this[string name] => Path.Combine(directory, name);

    /// <summary>The first of consecutive free addresses that no other test gets.</summary>
    public static string FreeAddress()
    {
        while (true)
        {
            var first = Interlocked.Add(ref nextPort, PortsPerCluster);

            // The stored services of SpecimenTests listen in between.
            if (
                first is < 23_000 - PortsPerCluster or >= 25_000
                && Enumerable.Range(first, PortsPerCluster).All(IsFree)
            )
            {
                return $"127.0.0.1:{first}";
            }
        }
    }

    /// <summary>Copies a directory here, as if to another machine, and returns the copy's path.</summary>
    public string CopyOf(string source)
    {
        var copy = this[Path.GetFileName(source)];
        foreach (var file in Directory.GetFiles(source, "*", SearchOption.AllDirectories))
        {
            var target = Path.Combine(copy, Path.GetRelativePath(source, file));
            Directory.CreateDirectory(Path.GetDirectoryName(target)!);
            File.Copy(file, target);
        }

        return copy;
    }

    public void Dispose() => Directory.Delete(directory, true);

    private static bool IsFree(int port)
    {
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        try
        {
            socket.Bind(new IPEndPoint(IPAddress.Loopback, port));
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }
}
