using System.Collections.Concurrent;
using Mommie.Replication.Epochs;
using Mommie.Runtime.Modules.Platform;

namespace Mommie.Replication.Network;

/// <summary>The hosts that run in this process, by address. Its callers reach them without a socket.</summary>
internal static class LocalHosts
{
    private static readonly ConcurrentDictionary<
        (ISimulatedProcess?, string),
        Func<Epoch, Member, HostConnection?>
    > ByAddress = new();

    /// <summary>Null unless that member's host runs in this process.</summary>
    public static HostConnection? Connect(string address, Epoch epoch, Member member) =>
        ByAddress.GetValueOrDefault((Simulated.Process, address))?.Invoke(epoch, member);

    /// <summary>Lists a host until <paramref name="closing"/> is cancelled.</summary>
    public static void Add(string address, Func<Epoch, Member, HostConnection?> connect, CancellationToken closing)
    {
        var key = (Simulated.Process, address);
        ByAddress[key] = connect;
        closing.Register(() => ByAddress.TryRemove(KeyValuePair.Create(key, connect)));
    }
}
