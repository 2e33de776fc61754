using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Mommie.Runtime.Modules.Keys;

/// <summary>What a principal authenticates channels with: its certificate, and the authority that signed everybody's or their pinned keys.</summary>
public sealed class ChannelIdentity : IDisposable
{
    private readonly X509Certificate2? authority;
    private readonly string[] pins;

    internal ChannelIdentity(X509Certificate2 certificate, X509Certificate2? authority, string[] pins)
    {
        Certificate = certificate;
        (this.authority, this.pins) = (authority, pins);
    }

    /// <summary>The principal's certificate, with its private key.</summary>
    public X509Certificate2 Certificate { get; }

    /// <summary>Says whose certificate the other end of a channel has shown.</summary>
    /// <param name="certificate">The certificate.</param>
    /// <returns>The principal; null where the authority of this epoch has not signed it.</returns>
    public Principal? Recognise(X509Certificate2 certificate)
    {
        if (authority is null)
        {
            var pin = PinOf(certificate.PublicKey.ExportSubjectPublicKeyInfo());
            var name = certificate.GetNameInfo(X509NameType.SimpleName, false);
            return pins.Contains($"{name} {pin}") ? new Principal(name) : null;
        }

        using var chain = new X509Chain();
        chain.ChainPolicy.TrustMode = X509ChainTrustMode.CustomRootTrust;
        chain.ChainPolicy.CustomTrustStore.Add(authority);
        chain.ChainPolicy.RevocationMode = X509RevocationMode.NoCheck;
        chain.ChainPolicy.DisableCertificateDownloads = true;
        return chain.Build(certificate) && certificate.Subject != authority.Subject
            ? new Principal(certificate.GetNameInfo(X509NameType.SimpleName, false))
            : null;
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        Certificate.Dispose();
        authority?.Dispose();
    }

    /// <summary>Why the certificate is not valid at a time; null if it is. The dates of a pinned key do not matter.</summary>
    internal string? Lapse(DateTimeOffset now)
    {
        var (from, until) = (new DateTimeOffset(Certificate.NotBefore), new DateTimeOffset(Certificate.NotAfter));
        var name = Certificate.GetNameInfo(X509NameType.SimpleName, false);
        return authority is null ? null
            : now > until
                ? $"the certificate of {name} has expired on {until:u}: make new keys, or correct this machine's clock"
            : now < from ? $"the certificate of {name} is not valid before {from:u}: correct this machine's clock"
            : null;
    }

    /// <summary>The SHA-256 of a SubjectPublicKeyInfo, in hexadecimal.</summary>
    internal static string PinOf(byte[] publicKey) => Convert.ToHexStringLower(SHA256.HashData(publicKey));
}
