using Mommie.Runtime.Hosting.Connections;

namespace Mommie.Runtime.Hosting.Nodes;

/// <summary>
/// Messages that wait until enough others attest what they say. Whoever sends too many pushes out what it sent itself.
/// </summary>
internal sealed class Unattested(HostLimits limits)
{
    private readonly Dictionary<string, List<Waiting>> byName = [];
    private readonly Dictionary<Principal, (Queue<(string Name, Waiting Message)> Order, long Size)> bySender = [];

    /// <summary>Lets a message wait for a statement.</summary>
    /// <returns>Whether there is room for it.</returns>
    public bool Add(string name, Peer peer, Principal? channel, ReadOnlySpan<byte> content)
    {
        if (content.Length > limits.ContentBytes)
        {
            return false;
        }

        var message = new Waiting(peer, channel, content.ToArray());
        byName.TryAdd(name, []);
        byName[name].Add(message);
        var (order, size) = bySender.GetValueOrDefault(peer.Principal, (new(), 0));
        order.Enqueue((name, message));
        size += content.Length;
        while (size > limits.ContentBytes)
        {
            var (oldest, dropped) = order.Dequeue();
            size -= dropped.Content.Length;
            if (byName.TryGetValue(oldest, out var others) && others.Remove(dropped) && others.Count == 0)
            {
                byName.Remove(oldest);
            }
        }

        bySender[peer.Principal] = (order, size);
        return true;
    }

    /// <summary>Takes the messages that have waited for a statement.</summary>
    public IReadOnlyList<Waiting> Take(string name) => byName.Remove(name, out var messages) ? messages : [];

    /// <summary>A message that waits.</summary>
    /// <param name="Peer">Who sent it.</param>
    /// <param name="Channel">Who an authenticated channel said that it came from; null where there was none.</param>
    /// <param name="Content">The message.</param>
    internal sealed record Waiting(Peer Peer, Principal? Channel, byte[] Content);
}
