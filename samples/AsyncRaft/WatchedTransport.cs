using AsyncRaft.Spec;
using AsyncRaft.Spec.Monitoring;

namespace AsyncRaft;

/// <summary>Reports each request and each reply, at both ends.</summary>
internal sealed class WatchedTransport(ITransport inner, ServerWatch watch) : ITransport
{
    public async Task<Reply?> CallAsync(string target, Request request)
    {
        watch.Sent(new(target), Translation.Of(request));
        var reply = await inner.CallAsync(target, request);
        if (reply is not null)
            watch.Received(new(target), Translation.Of(request, reply));
        return reply;
    }

    public void Listen(Func<string, Request, Task<Reply>> handler) =>
        inner.Listen(
            async (sender, request) =>
            {
                watch.Received(new(sender), Translation.Of(request));
                var reply = await handler(sender, request);
                watch.Sent(new(sender), Translation.Of(request, reply));
                return reply;
            }
        );
}
