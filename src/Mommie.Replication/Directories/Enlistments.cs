using System.Buffers;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Mommie.Replication.Epochs;
using Mommie.Runtime;
using Mommie.Runtime.Hosting.Connections;
using Mommie.Runtime.Modules.Keys;
using Mommie.Runtime.Modules.Tokens;
using Mommie.Runtime.Nodes;

namespace Mommie.Replication.Directories;

/// <summary>
/// How the operator of an older service learns its replicas' new keys. Each replica proves them as it would prove its name in
/// a handshake with the operator's client: by a token, or by the certificate of their channel.
/// </summary>
internal static class Enlistments
{
    public static Enlistment Create(HostDirectory host, EnlistRequest request)
    {
        var (keys, member) = (ServiceDirectory.Read(host.Location), MemberKeys.LoadOrCreate(host.Location));
        var challenge = Challenge(keys, request, member.Signing.Public, member.TlsPin);
        using var own = Open(keys, host.Name);
        var proof = new ArrayBufferWriter<byte>();
        if (UsesChannel(keys, host.Name))
        {
            using var key = own.Channel!.Certificate.GetECDsaPrivateKey()!;
            proof.Write([.. key.SignHash(challenge), .. own.Channel.Certificate.RawData]);
        }
        else
        {
            using var notary = new Notary(own.Plan, keys.Protocol.Program.RecordTypes, own.Name, own.Keys);
            notary.Identify(challenge, new(keys.Operator), proof);
        }

        return new(member.Signing.Public, member.TlsPin, proof.WrittenSpan.ToArray());
    }

    public static bool IsAuthentic(ServiceDirectory keys, string replica, EnlistRequest request, Enlistment enlistment)
    {
        var challenge = Challenge(keys, request, enlistment.SigningKey, enlistment.TlsPin);
        using var own = Open(keys, keys.Operator);
        if (!UsesChannel(keys, replica))
        {
            using var notary = new Notary(own.Plan, keys.Protocol.Program.RecordTypes, own.Name, own.Keys);
            return notary.Recognise(challenge, new(replica), enlistment.Proof);
        }

        try
        {
            const int SignatureBytes = 64;
            using var certificate = X509CertificateLoader.LoadCertificate([.. enlistment.Proof.Skip(SignatureBytes)]);
            using var key = certificate.GetECDsaPublicKey();
            return own.Channel!.Recognise(certificate) == new Principal(replica)
                && key!.VerifyHash(challenge, enlistment.Proof.AsSpan(0, SignatureBytes));
        }
        catch (CryptographicException)
        {
            return false;
        }
    }

    private static bool UsesChannel(ServiceDirectory keys, string replica) =>
        new Identity(keys.Plan, new(replica)).NeedsChannel(new(keys.Operator));

    private static byte[] Challenge(ServiceDirectory keys, EnlistRequest request, byte[] signingKey, string pin) =>
        SHA256.HashData(
            Encoding.UTF8.GetBytes(
                $"mommie enlistment\n{keys.Plan.Epoch}\n{Convert.ToHexString(request.Nonce)}\n{Convert.ToHexString(signingKey)}\n{pin}"
            )
        );

    private static NodeDirectory Open(ServiceDirectory keys, string name) =>
        NodeDirectory.Open(keys.Root, name, out var directory, out var error)
            ? directory
            : throw new SettingException(error);
}
