using System.Security.Cryptography;

namespace Mommie.Runtime.Modules.Tokens.Attesting;

/// <summary>
/// Lets a party attest again what it has long forgotten. A ticket is a MAC over the statement's name, under a key that only the
/// party holds. It hands one out with each attestation, and whoever keeps the statement keeps the ticket.
/// </summary>
/// <param name="secret">A secret of the party that lasts as long as its other keys.</param>
internal sealed class TicketKey(byte[] secret)
{
    /// <summary>The bytes of a ticket.</summary>
    public const int TicketSize = 16;

    private readonly byte[] key = HMACSHA256.HashData(secret, "MOMMIE key for attestation tickets 1"u8);

    public byte[] Issue(string name) => HMACSHA256.HashData(key, Convert.FromHexString(name))[..TicketSize];

    public bool IsValid(string name, ReadOnlySpan<byte> ticket) =>
        CryptographicOperations.FixedTimeEquals(Issue(name), ticket);
}
