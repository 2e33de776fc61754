using System.Net.Security;
using System.Security.Cryptography.X509Certificates;
using Mommie.Replication.Epochs;
using Mommie.Runtime.Hosting.Connections;
using Mommie.Runtime.Modules.Keys;
using Mommie.Runtime.Modules.Platform;

namespace Mommie.Replication.Network;

/// <summary>The handshake of a connection to a host. If it fails, its caller closes the stream.</summary>
internal interface ITls
{
    /// <returns>The secured stream, and the hash of the host's key.</returns>
    Task<(Stream Stream, string Pin)> ConnectAsync(Stream stream, string serverName, CancellationToken cancellation);

    /// <param name="stream">The accepted connection.</param>
    /// <param name="select">Chooses the keys for a server name.</param>
    /// <param name="cancellation">Ends the handshake.</param>
    Task<Stream> AcceptAsync(Stream stream, Func<string, MemberKeys> select, CancellationToken cancellation);
}

/// <summary>TLS with pinned keys.</summary>
internal sealed class Tls : ITls
{
    private static readonly Tls Real = new();

    /// <summary>A simulated process brings its own.</summary>
    public static ITls Current => Simulated.Process as ITls ?? Real;

    public async Task<(Stream Stream, string Pin)> ConnectAsync(
        Stream stream,
        string serverName,
        CancellationToken cancellation
    )
    {
        string? pin = null;
        var options = new SslClientAuthenticationOptions
        {
            TargetHost = serverName,
            AllowTlsResume = false,
            CertificateChainPolicy = ChannelOptions.Offline(),
            RemoteCertificateValidationCallback = (_, certificate, _, _) => (pin = PinOf(certificate)) is not null,
        };
        var secured = await SecureAsync(stream, tls => tls.AuthenticateAsClientAsync(options, cancellation))
            .NoContext();
        return (secured, pin!);
    }

    public Task<Stream> AcceptAsync(Stream stream, Func<string, MemberKeys> select, CancellationToken cancellation)
    {
        SslServerAuthenticationOptions OptionsFor(SslClientHelloInfo hello) =>
            new() { ServerCertificateContext = select(hello.ServerName).Server, AllowTlsResume = false };
        return SecureAsync(stream, tls =>
            tls.AuthenticateAsServerAsync((_, hello, _, _) => new(OptionsFor(hello)), null, cancellation)
        );
    }

    private static async Task<Stream> SecureAsync(Stream stream, Func<SslStream, Task> handshake)
    {
        var tls = new SslStream(stream);
        try
        {
            await handshake(tls).NoContext();
            return tls;
        }
        catch
        {
            await tls.DisposeAsync().NoContext();
            throw;
        }
    }

    private static string? PinOf(X509Certificate? certificate) =>
        certificate is X509Certificate2 known
            ? ChannelIdentity.PinOf(known.PublicKey.ExportSubjectPublicKeyInfo())
            : null;
}
