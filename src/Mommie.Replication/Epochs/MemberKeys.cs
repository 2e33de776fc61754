using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Mommie.Runtime.Modules.Keys;
using Mommie.Runtime.Modules.Platform;

namespace Mommie.Replication.Epochs;

/// <summary>The stored form of <see cref="MemberKeys"/>.</summary>
/// <param name="Signing">The seed of the Ed25519 key.</param>
/// <param name="Tls">The ECDSA key, as PKCS #8.</param>
internal sealed record MemberSecrets(byte[] Signing, byte[] Tls)
{
    public static MemberSecrets Create() => new(SigningKey.NewSeed(), MemberKeys.NewTlsKey());
}

/// <summary>The keys with which a host signs facts and serves TLS in one epoch.</summary>
internal sealed class MemberKeys
{
    public const string FileName = "member.key";

    private readonly Lazy<SslStreamCertificateContext> server;

    public MemberKeys(MemberSecrets secrets)
    {
        Signing = new(secrets.Signing);
        TlsPin = PinOf(secrets.Tls);
        server = new(() => SslStreamCertificateContext.Create(SelfSigned("mommie", secrets.Tls), null, offline: true));
    }

    public SigningKey Signing { get; }

    public string TlsPin { get; }

    public SslStreamCertificateContext Server => server.Value;

    /// <summary>Null if the directory has none. Keys that a host has made itself are beside its secrets, which may be read-only.</summary>
    public static MemberKeys? Load(string directory) =>
        (
            ServiceJson.Load<MemberSecrets>(Path.Combine(directory, KeyFiles.Secrets, FileName))
            ?? ServiceJson.Load<MemberSecrets>(Path.Combine(directory, FileName))
        )
            is { } secrets
            ? new(secrets)
            : null;

    public static MemberKeys LoadOrCreate(string directory)
    {
        if (Load(directory) is { } existing)
        {
            return existing;
        }

        var secrets = MemberSecrets.Create();
        KeyDirectories.CreateDurably(Path.GetFullPath(directory));
        KeyDirectories.HideFromGit(directory);
        ServiceJson.Save(Path.Combine(directory, FileName), secrets);
        return new(secrets);
    }

    /// <summary>A simulation has no TLS, and its seed cannot decide an ECDSA key.</summary>
    public static byte[] NewTlsKey()
    {
        if (Simulated.IsRunning)
        {
            return Entropy.Bytes(32);
        }

        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        return key.ExportPkcs8PrivateKey();
    }

    public static string PinOf(byte[] tlsKey)
    {
        if (Simulated.IsRunning)
        {
            return ChannelIdentity.PinOf(tlsKey);
        }

        using var key = ECDsa.Create();
        key.ImportPkcs8PrivateKey(tlsKey, out _);
        return ChannelIdentity.PinOf(key.ExportSubjectPublicKeyInfo());
    }

    /// <summary>Peers pin the key, so nothing else in the certificate matters.</summary>
    public static X509Certificate2 SelfSigned(string name, byte[] tlsKey)
    {
        using var key = ECDsa.Create();
        key.ImportPkcs8PrivateKey(tlsKey, out _);
        var subject = new X500DistinguishedNameBuilder();
        subject.AddCommonName(name);
        var certificate = new CertificateRequest(subject.Build(), key, HashAlgorithmName.SHA256).CreateSelfSigned(
            DateTimeOffset.UnixEpoch,
            DateTimeOffset.UnixEpoch.AddYears(1000)
        );
        if (!OperatingSystem.IsWindows())
        {
            return certificate;
        }

        // Schannel cannot use an ephemeral key.
        using var ephemeral = certificate;
        return X509CertificateLoader.LoadPkcs12(ephemeral.Export(X509ContentType.Pkcs12), password: null);
    }

    /// <summary>What a caller or a member signs to be admitted by one host in one epoch. Only that host sees it.</summary>
    public static byte[] HelloText(Epoch epoch, string host) => Encoding.UTF8.GetBytes($"{epoch.Id}\n{host}");
}
