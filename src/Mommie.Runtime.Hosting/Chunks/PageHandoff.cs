using System.Collections.Concurrent;
using Mommie.Runtime.Wire;

namespace Mommie.Runtime.Hosting.Chunks;

/// <summary>
/// Passes values of one page to a node from others in its process, in place of a push. The receiver then neither copies nor hashes
/// them, and no MAC covers them. Thread-safe.
/// </summary>
/// <remarks>
/// It carries no statement, and so needs no authentication: a page is immutable, is found only by the hash of its bytes, and has no
/// effect until a statement that arrives on a link names it. Like a push, it may be lost, and the receiver then fetches the value.
/// </remarks>
/// <param name="receiver">The node.</param>
internal sealed class PageHandoff(Principal receiver)
{
    // A receiver that hangs or has stopped pins no more than this, give or take one for each sending thread.
    private const int MaxWaiting = 8;

    private readonly ConcurrentQueue<(Principal Sender, Page Page)> waiting = new();

    public Principal Receiver => receiver;

    /// <returns>False if too many wait, and the page has to be pushed.</returns>
    public bool TryAdd(Principal sender, Page page)
    {
        var hasRoom = waiting.Count < MaxWaiting;
        if (hasRoom)
        {
            waiting.Enqueue((sender, page));
        }

        return hasRoom;
    }

    public bool TryTake(out (Principal Sender, Page Page) next) => waiting.TryDequeue(out next);
}
