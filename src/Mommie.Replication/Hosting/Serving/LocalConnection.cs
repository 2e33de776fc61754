using Mommie.Replication.Epochs;
using Mommie.Replication.Messages;
using Mommie.Replication.Network;
using Mommie.Runtime.Modules.Platform;

namespace Mommie.Replication.Hosting;

/// <summary>A connection to a host in this process, which saves the encryption and two thread switches of each request.</summary>
/// <param name="session">Answers the requests.</param>
/// <param name="pin">The hash of the host's key.</param>
/// <param name="ended">Is cancelled when the host or its replica stops.</param>
internal sealed class LocalConnection(HostSession session, string pin, CancellationTokenSource ended)
    : HostConnection(pin)
{
    private readonly CancellationToken token = ended.Token;

    public override bool IsLocal => true;

    public override Task Closed { get; } = Task.WhenAny(session.RevokedAsync(ended.Token));

    public override async Task<Answer> AskAsync(
        Request request,
        ReadOnlyMemory<byte> payload,
        CancellationToken cancellation
    )
    {
        token.ThrowIfCancellationRequested();
        return payload.Length > session.RequestBytes
            ? throw new InvalidDataException(
                $"a message takes {payload.Length} bytes, and the limit is {session.RequestBytes}"
            )
            : await session.AnswerAsync(request, payload.ToArray(), token).NoContext();
    }

    public override void Dispose()
    {
        ended.Cancel();
        ended.Dispose();
    }
}
