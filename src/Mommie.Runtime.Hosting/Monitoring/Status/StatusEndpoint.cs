using System.Net.Sockets;
using System.Security.Cryptography;
using System.Text;
using Mommie.Runtime.Modules.Logs;

namespace Mommie.Runtime.Hosting.Monitoring.Status;

/// <summary>
/// The Unix socket at which a host answers <c>mommie status</c>. On Linux it is abstract, so it has no path that could be too
/// long or be left behind, and no permissions either: each side proves that it can read the node's <see cref="StatusFile"/>.
/// </summary>
/// <param name="Place">The host name and network namespace in which the socket can be reached.</param>
/// <param name="Folder">The directory of the socket; empty if it is abstract.</param>
/// <param name="Id">Names the socket.</param>
/// <param name="ClientSecret">Sent by the client.</param>
/// <param name="ServerSecret">Returned by the server, so that nobody else can answer for a node that was killed.</param>
internal sealed record StatusEndpoint(string Place, string Folder, string Id, string ClientSecret, string ServerSecret)
{
    /// <summary>The length of the id and of each secret.</summary>
    public const int Digits = 32;

    /// <summary>The place of this process.</summary>
    public static string Here => $"{Environment.MachineName} {NetworkNamespace()}".TrimEnd();

    public UnixDomainSocketEndPoint Address =>
        new(Folder.Length == 0 ? $"\0mommie-{Id}" : Path.Combine(Folder, $"mommie-{Id}"));

    public static StatusEndpoint Create() =>
        new(Here, OperatingSystem.IsLinux() ? "" : Path.GetTempPath(), Random(), Random(), Random());

    /// <summary>Reads a secret from a connection and compares it in constant time.</summary>
    public static async Task<bool> ExpectAsync(Stream stream, string secret, CancellationToken cancellation)
    {
        var received = new byte[Digits];
        await stream.ReadExactlyAsync(received, cancellation).ConfigureAwait(false);
        return CryptographicOperations.FixedTimeEquals(received, Encoding.ASCII.GetBytes(secret));
    }

    private static string Random() => RandomNumberGenerator.GetHexString(Digits, lowercase: true);

    private static string? NetworkNamespace() =>
        OperatingSystem.IsLinux() ? new FileInfo("/proc/self/ns/net").LinkTarget : null;
}

/// <summary>The owner-only file in the directory of a running node. A node that is killed leaves it behind.</summary>
/// <param name="Principal">The node.</param>
/// <param name="Endpoint">Where its host answers.</param>
internal sealed record StatusFile(string Principal, StatusEndpoint Endpoint)
{
    private const string Name = "running";
    private const string Header = "mommie status 1";

    public static string PathIn(string directory) => Path.Combine(directory, Name);

    /// <summary>Null if the text is malformed, as it may be after a power failure.</summary>
    public static StatusFile? Parse(string text) =>
        text.Split('\n') is [Header, var principal, var place, var folder, var id, var client, var server, ""]
        && IsHex(id)
        && IsHex(client)
        && IsHex(server)
            ? new(principal, new(place, folder, id, client, server))
            : null;

    /// <summary>Replaces the file atomically. It need not be durable, since it means nothing after a reboot.</summary>
    public void Write(string directory)
    {
        var (place, folder, id, client, server) = Endpoint;
        var text = string.Join('\n', Header, Principal, place, folder, id, client, server, "");
        var temporary = PathIn(directory) + ".new";
        File.Delete(temporary);
        using (var file = Disk.OpenPrivate(temporary, FileMode.CreateNew, FileAccess.Write, FileShare.Read))
        {
            Disk.Write(file.SafeFileHandle, temporary, 0, Encoding.UTF8.GetBytes(text));
        }

        File.Move(temporary, PathIn(directory), overwrite: true);
    }

    private static bool IsHex(string text) =>
        text.Length == StatusEndpoint.Digits && text.All(char.IsAsciiHexDigitLower);
}
