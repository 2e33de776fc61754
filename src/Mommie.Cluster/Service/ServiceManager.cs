using System.Net.Sockets;
using System.Text;

namespace Mommie.Cluster.Service;

/// <summary>
/// Tells systemd how a service is, by the protocol of sd_notify(3): a datagram to the socket that NOTIFY_SOCKET names. Other
/// managers see the file that <c>--ready</c> names.
/// </summary>
/// <param name="environment">The environment.</param>
/// <param name="ready">The file; null where nobody looks at one.</param>
internal sealed class ServiceManager(ServiceEnvironment environment, string? ready) : IDisposable
{
    private readonly string? socket = environment.Variable("NOTIFY_SOCKET");
    private ReadyFile? file;

    /// <summary>Whether standard error is the journal: systemd started this very process.</summary>
    internal static bool HasJournal(ServiceEnvironment environment) =>
        environment.Variable("NOTIFY_SOCKET") is { Length: > 0 }
        && environment.Variable("JOURNAL_STREAM") is { Length: > 0 };

    /// <summary>The service does its work from now on.</summary>
    internal void Ready()
    {
        file = ready is null ? null : new(ready);
        Notify("READY=1");
    }

    /// <summary>A line about the service, which <c>systemctl status</c> shows.</summary>
    internal void Status(string text) => Notify($"STATUS={text.ReplaceLineEndings(" ")}");

    /// <summary>The service ends.</summary>
    public void Dispose()
    {
        Notify("STOPPING=1");
        file?.Dispose();
    }

    private void Notify(string state)
    {
        if (socket is not { Length: > 0 })
            return;
        // `@` begins the name of a socket that is no file.
        var address = new UnixDomainSocketEndPoint(socket[0] == '@' ? $"\0{socket[1..]}" : socket);
        try
        {
            using var sender = new Socket(AddressFamily.Unix, SocketType.Dgram, ProtocolType.Unspecified);
            sender.Connect(address);
            sender.Send(Encoding.UTF8.GetBytes(state));
        }
        catch (SocketException e)
        {
            environment.Error.WriteLine($"warning: {state} cannot be reported to the service manager: {e.Message}");
        }
    }
}
