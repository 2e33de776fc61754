using System.Net.Security;
using System.Security.Cryptography.X509Certificates;
using Mommie.Runtime.Modules.Keys;

namespace Mommie.Runtime.Hosting.Connections;

/// <summary>How TLS is spoken: both ends show a certificate, and the authority of the epoch says whose it is.</summary>
internal sealed class ChannelOptions(ChannelIdentity identity)
{
    private readonly SslStreamCertificateContext own = SslStreamCertificateContext.Create(
        identity.Certificate,
        null,
        offline: true
    );

    /// <summary>Whose certificate it is; null where it is nobody's.</summary>
    public Principal? OwnerOf(X509Certificate? certificate) =>
        certificate is X509Certificate2 known ? identity.Recognise(known) : null;

    /// <summary>For the connecting end.</summary>
    public SslClientAuthenticationOptions ForConnecting(Principal receiver) =>
        new()
        {
            TargetHost = receiver.Name,
            ClientCertificateContext = own,
            CertificateChainPolicy = Offline(),
            RemoteCertificateValidationCallback = (_, certificate, _, _) => OwnerOf(certificate) == receiver,
        };

    /// <summary>For the accepting end.</summary>
    public SslServerAuthenticationOptions ForAccepting() =>
        new()
        {
            ServerCertificateContext = own,
            ClientCertificateRequired = true,
            CertificateChainPolicy = Offline(),
            RemoteCertificateValidationCallback = (_, certificate, _, _) => OwnerOf(certificate) is not null,
        };

    // SslStream builds a chain before it calls back, and by default downloads whatever the peer's certificate points to.
    internal static X509ChainPolicy Offline() =>
        new()
        {
            DisableCertificateDownloads = true,
            RevocationMode = X509RevocationMode.NoCheck,
            TrustMode = X509ChainTrustMode.CustomRootTrust,
        };
}
