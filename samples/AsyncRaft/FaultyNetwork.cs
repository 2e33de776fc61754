using System.Collections.Concurrent;

namespace AsyncRaft;

/// <summary>A network in memory, which delays and loses messages, and can cut servers off.</summary>
internal sealed class FaultyNetwork
{
    private readonly ConcurrentDictionary<string, Func<string, Request, Task<Reply>>> handlers = [];
    private volatile string[] separated = [];

    /// <summary>Separates these servers from the others, and ends the previous partition.</summary>
    internal void Partition(string[] side) => separated = side;

    internal ITransport Connect(string id) => new Endpoint(this, id);

    private async Task<bool> CarryAsync(string from, string to)
    {
        await Task.Delay(Random.Shared.Next(20) == 0 ? Random.Shared.Next(40) : Random.Shared.Next(3));
        var side = separated;
        return side.Contains(from) == side.Contains(to) && Random.Shared.Next(20) > 0;
    }

    private sealed class Endpoint(FaultyNetwork network, string id) : ITransport
    {
        public async Task<Reply?> CallAsync(string target, Request request)
        {
            if (!await network.CarryAsync(id, target) || !network.handlers.TryGetValue(target, out var handler))
                return null;
            var reply = await handler(id, request);
            return await network.CarryAsync(target, id) ? reply : null;
        }

        public void Listen(Func<string, Request, Task<Reply>> handler) => network.handlers[id] = handler;
    }
}
