using System.Net.Security;
using System.Net.Sockets;
using Mommie.Replication.Epochs;
using Mommie.Replication.Messages;
using Mommie.Replication.Network;
using Mommie.Replication.Sessions;
using CallAnswer = Mommie.Replication.Messages.Answer;

namespace KeyValueStore.Tests.Reconfiguring;

/// <summary>
/// Takes the place of a member, with its keys, in its epoch and the next. Its replica is silent. It forges answers, chunks, links
/// and facts, and claims to be the host that imports the state.
/// </summary>
internal sealed class ByzantineHost : IDisposable
{
    private readonly string name;
    private readonly Epoch first;
    private readonly MemberKeys keys;
    private readonly FrontDoor door;
    private readonly CancellationTokenSource closing = new();
    private volatile MemberKeys? nextKeys;
    private volatile Epoch? next;
    private int lies;

    public ByzantineHost(string directory, string name)
    {
        (this.name, first, keys) = (name, Chain.Load(directory)!.First, MemberKeys.Load(directory)!);
        door = new(new(), socket => Task.Run(() => ServeAsync((Socket)socket)), () => true);
        door.Open(first.Configuration.Find(name)!.Address);
    }

    /// <summary>How many forged answers callers have been sent.</summary>
    public int Lies => lies;

    private static CallAnswer Forged { get; } =
        CallAnswer.Ok(new Receipt(1L << 40, 1L << 47, [CallAnswer.Ok("\"-1\""u8.ToArray())]).Encode());

    public void Dispose()
    {
        closing.Cancel();
        closing.Dispose();
        door.Dispose();
    }

    private async Task ServeAsync(Socket socket)
    {
        using var stream = new SslStream(new NetworkStream(socket, ownsSocket: true));
        using var frames = new FrameStream(stream);
        try
        {
            var stop = closing.Token;
            await stream.AuthenticateAsServerAsync(
                (_, hello, _, _) =>
                    new(
                        new SslServerAuthenticationOptions
                        {
                            ServerCertificateContext = (hello.ServerName == first.Tag ? keys : nextKeys ?? keys).Server,
                        }
                    ),
                null,
                stop
            );
            while (true)
            {
                var frame = await frames.ReadAsync(() => 1 << 22, stop);
                await Task.Delay((Request)frame.Code == Request.Watch ? 30 : 0, stop);
                var answer = Answer((Request)frame.Code, frame.Payload);
                await frames.WriteAsync(frame.Id, (byte)answer.Status, answer.Payload, stop);
            }
        }
        catch (Exception e) when (FrameStream.IsLoss(e))
        {
            // The other end has gone.
        }
    }

    private CallAnswer Answer(Request request, byte[] payload)
    {
        switch (request)
        {
            case Request.Hello:
                return CallAnswer.Ok(new byte[] { 0, 1 });
            case Request.Submit:
                return Interlocked.Increment(ref lies) % 3 == 0 ? new(AnswerStatus.Moved, default) : Forged;
            case Request.Vouch:
                Interlocked.Increment(ref lies);
                return CallAnswer.Ok(Forged.Digest());
            case Request.Watch:
                return CallAnswer.Ok(ServiceJson.Write(new HostStatus(7, next is null ? [] : [next.Id], [.. Facts()])));
            case Request.Chain when next is not null:
                var sealedAlone = Sign(keys, new(FactKind.Sealed, first.Id, next.Id, 2));
                return CallAnswer.Ok(
                    ServiceJson.Write(
                        new Introduction([
                            new(next, sealedAlone with { Votes = [.. sealedAlone.Votes, .. sealedAlone.Votes] }),
                        ])
                    )
                );
            case Request.Introduce:
                next ??= ServiceJson.Read<Introduction>(payload).Proposal?.Epoch;
                return CallAnswer.Ok();
            case Request.Card:
                var asked = ServiceJson.Read<CardRequest>(ServiceJson.Read<Signed>(payload).Text);
                var secrets = CardSecrets.Create(Blueprint.PlanOf(asked.Plan), name, asked.Lanes);
                nextKeys = new(secrets.Member);
                return CallAnswer.Ok(ServiceJson.Write(secrets.Card));
            default:
                return CallAnswer.Ok(new byte[] { 0, 1, 0, 0, 0, 42 });
        }
    }

    private IEnumerable<Certificate> Facts()
    {
        if (next is null || nextKeys is null)
        {
            yield break;
        }

        yield return Sign(keys, new(FactKind.Superseded, first.Id, "", 99));
        yield return Sign(nextKeys, new(FactKind.Opened, next.Id, next.Id, 0));
        for (var step = 1; step <= 3; step++)
        {
            yield return Sign(keys, new(FactKind.Stalled, first.Id, next.Id, step));
            yield return Sign(keys, new(FactKind.Sealed, first.Id, next.Id, step));
            yield return Sign(keys, new(FactKind.Frozen, first.Id, next.Id, step, "00"));
            yield return Sign(nextKeys, new(FactKind.Loaded, next.Id, next.Id, step));
        }
    }

    private Certificate Sign(MemberKeys with, Fact fact) =>
        new(fact, [new(name, with.Signing.Sign(Purpose.Fact, fact.Encode()))]);
}
