using System.Collections.Concurrent;
using Mommie.Replication.Epochs;

namespace Mommie.Replication.Network;

/// <summary>The hosts that run in this process, by address. Its callers reach them without a socket.</summary>
internal static class LocalHosts
{
    private static readonly ConcurrentDictionary<string, Func<Epoch, Member, HostConnection?>> ByAddress = new();

    /// <summary>Null unless that member's host runs in this process.</summary>
    public static HostConnection? Connect(string address, Epoch epoch, Member member) =>
        ByAddress.GetValueOrDefault(address)?.Invoke(epoch, member);

    /// <summary>Lists a host until <paramref name="closing"/> is cancelled.</summary>
    public static void Add(string address, Func<Epoch, Member, HostConnection?> connect, CancellationToken closing)
    {
        ByAddress[address] = connect;
        closing.Register(() => ByAddress.TryRemove(KeyValuePair.Create(address, connect)));
    }
}
