using Mommie.Runtime.Hosting.Chunks.Fetching;
using Mommie.Runtime.Hosting.Connections;
using Mommie.Runtime.Wire.Chunks;

namespace Mommie.Runtime.Hosting.Chunks;

/// <summary>Answers chunk requests in order, in the room that statements leave on a link.</summary>
internal sealed class ChunkServer(NodeContent content, Leases leases)
{
    private readonly Dictionary<Link, Queue<IChunk?>> answers = [];

    /// <summary>Takes a request.</summary>
    /// <returns>Null, or why the link has to be closed.</returns>
    public string? Requested(Link link, ReadOnlySpan<byte> request)
    {
        var queue = answers.TryGetValue(link, out var known) ? known : answers[link] = new();
        if (queue.Count + (request.Length / ChunkId.Size) > Source.MaxRequests + 1)
        {
            return $"the peer has more than {Source.MaxRequests} outstanding chunk requests";
        }

        if (ChunkId.ReadAll(request) is not [var root, .. var wanted])
        {
            return "a chunk request is malformed";
        }

        // A peer without access gets the same answers as if the value were not here.
        var peer = link.Peer.Principal;
        var value =
            content.Store.Find(root) is { } found && (content.ServesAnyone || ChunkAccess.Allows(found, peer))
                ? found
                : null;

        // A long transfer has to outlast the statement, which the next checkpoint retires.
        if (value is not null && root.IsLarge())
        {
            leases.Grant(peer, value);
        }

        foreach (var id in wanted)
        {
            queue.Enqueue(value?.Contains(id) == true ? content.Store.FindChunk(id) : null);
        }

        return null;
    }

    /// <summary>Sends what there is room for. A link that fills up gives the node a turn when it has drained.</summary>
    public void Send()
    {
        foreach (var (link, queue) in answers)
        {
            while (link is { Closed: null, HasRoom: true } && queue.TryDequeue(out var chunk))
            {
                ChunkFrames.WriteChunk(link.Output, chunk);
            }

            link.Flush();
            if (queue.Count == 0 || link.Closed is not null)
            {
                answers.Remove(link);
            }
        }
    }
}
