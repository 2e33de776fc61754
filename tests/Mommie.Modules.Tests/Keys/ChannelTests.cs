using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using Mommie.Modules.Tests.Tokens;
using Mommie.Runtime;
using Mommie.Runtime.Modules.Keys;
using Mommie.Runtime.Modules.Plans;
using Xunit;
using static Mommie.Modules.Tests.Tokens.Deployments;

namespace Mommie.Modules.Tests.Keys;

/// <summary>The certificates of a deployment carry a TLS connection, and tell each end who the other one is.</summary>
public sealed class ChannelTests
{
    private static readonly Plan Channels = PlanOf([Line(Everybody, Everybody, "Plain")], []) with
    {
        Channels = [new("TLS", ["c"], ["r1"])],
    };

    [Fact]
    public async Task Both_ends_of_a_connection_know_each_other()
    {
        var place = Directory.CreateTempSubdirectory("mommie-channel-").FullName;
        try
        {
            Assert.Null(KeyDirectories.Create(Channels, place));
            Assert.True(NodeDirectory.Open(place, "c", out var client, out _));
            Assert.True(NodeDirectory.Open(place, "r1", out var server, out _));
            using (client)
            using (server)
            {
                var (atServer, atClient) = await Connect(server.Channel!, client.Channel!);
                Assert.Equal(new Principal("c"), atServer);
                Assert.Equal(new Principal("r1"), atClient);

                var end = new DateTimeOffset(server.Channel!.Certificate.NotAfter);
                Assert.Null(server.Channel.Lapse(end.AddDays(-1)));
                Assert.Contains("has expired on", server.Channel.Lapse(end.AddDays(1)), StringComparison.Ordinal);
            }
        }
        finally
        {
            Directory.Delete(place, true);
        }
    }

    private static async Task<(Principal? AtServer, Principal? AtClient)> Connect(
        ChannelIdentity server,
        ChannelIdentity client
    )
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        using var calling = new TcpClient();
        var accepting = listener.AcceptTcpClientAsync();
        await calling.ConnectAsync((IPEndPoint)listener.LocalEndpoint);
        using var accepted = await accepting;

        Principal? atServer = null;
        Principal? atClient = null;
        await using var serving = new SslStream(accepted.GetStream(), false, (_, shown, _, _) =>
            (atServer = server.Recognise((X509Certificate2)shown!)) is not null
        );
        await using var asking = new SslStream(calling.GetStream(), false, (_, shown, _, _) =>
            (atClient = client.Recognise((X509Certificate2)shown!)) is not null
        );
        await Task.WhenAll(
            serving.AuthenticateAsServerAsync(
                new SslServerAuthenticationOptions
                {
                    ServerCertificate = server.Certificate,
                    ClientCertificateRequired = true,
                }
            ),
            asking.AuthenticateAsClientAsync(
                new SslClientAuthenticationOptions { TargetHost = "r1", ClientCertificates = [client.Certificate] }
            )
        );
        await asking.WriteAsync(new byte[] { 7 });
        var read = new byte[1];
        await serving.ReadExactlyAsync(read);
        Assert.Equal(7, read[0]);
        return (atServer, atClient);
    }
}
