using Mommie.Runtime.Modules.Keys;
using Mommie.Runtime.Modules.Plans;

namespace Mommie.Runtime.Hosting.Connections;

/// <summary>
/// Lets a running node follow a peer that <c>mommie keys --update</c> has moved. Otherwise the others would have to restart
/// while that peer is unreachable, which costs the quorum. Addresses are not trusted: the handshake authenticates the peer.
/// </summary>
internal sealed class PeerAddresses(NodeDirectory? directory)
{
    private DateTime written = LastWritten(directory);
    private Plan? latest;

    /// <summary>Where to try next, after a failed connection.</summary>
    /// <param name="peer">The peer.</param>
    /// <param name="configured">Its address at this node's start. If the host has overridden the plan's, it stays.</param>
    public string Of(Principal peer, string configured)
    {
        if (directory is null || AddressIn(directory.Plan, peer) != configured)
        {
            return configured;
        }

        Refresh(directory);
        return AddressIn(latest, peer) ?? configured;
    }

    private static string? AddressIn(Plan? plan, Principal peer) =>
        plan?.Principals.FirstOrDefault(p => p.Name == peer.Name)?.Address;

    private static string PlanPath(NodeDirectory directory) => Path.Combine(directory.KeysLocation, KeyFiles.Plan);

    private static DateTime LastWritten(NodeDirectory? directory) =>
        directory is not null && new FileInfo(PlanPath(directory)) is { Exists: true } file
            ? file.LastWriteTimeUtc
            : default;

    private void Refresh(NodeDirectory own)
    {
        var now = LastWritten(own);
        if (now == written)
        {
            return;
        }

        try
        {
            if (PlanFiles.TryRead(PlanPath(own), out var plan, out _) && plan.Epoch == own.Plan.Epoch)
            {
                latest = plan;
            }

            written = now;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // The next failed connection tries again.
        }
    }
}
