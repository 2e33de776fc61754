using System.Security.Cryptography;

namespace Mommie.Runtime.Hosting.Delivery.Stages;

/// <summary>
/// Identifies one publication on its way through stages, and names it in notices. A statement's own name would not do: a relay
/// can strip its citations, and the issuer may publish it again after the verifier has retired it. So a verifier acknowledges the
/// exact message that it has accepted, with an id that no relay could know before the publication.
/// </summary>
/// <param name="Hex">Its bytes, in hexadecimal.</param>
internal readonly record struct StageId(string Hex)
{
    private const int Size = 16;

    /// <summary>The name under which the publication is announced and asked for.</summary>
    public string Announcement => Hex.PadRight(2 * SHA256.HashSizeInBytes, '0');

    /// <summary>The envelope in which it travels, which has no receivers.</summary>
    public Envelope Envelope => new([], Convert.FromHexString(Hex));

    public static StageId New() => new(RandomNumberGenerator.GetHexString(2 * Size));

    /// <summary>The id among some envelopes; null if a faulty issuer or relay has left it out.</summary>
    public static StageId? In(List<Envelope> envelopes) =>
        envelopes.Find(e => e is { Receivers: [], Message.Length: Size }) is { Message: { } bytes }
            ? new(Convert.ToHexString(bytes))
            : null;

    /// <summary>The id with which a notice's name begins, if it has one.</summary>
    public static StageId Of(string name) => new(name[..(2 * Size)]);

    /// <summary>The name with which a verifier acknowledges a message.</summary>
    public string Acknowledgement(byte[] message) => Hex + Convert.ToHexString(SHA256.HashData(message), 0, Size);
}
