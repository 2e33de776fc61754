using Mommie.Replication.Epochs;
using Mommie.Replication.Messages;
using Mommie.Replication.Network;
using Mommie.Runtime.Modules.Platform;

namespace Mommie.Replication.Hosting;

/// <summary>Reads the requests of one TLS connection and writes their answers, within the limits of its other end.</summary>
/// <param name="frames">The connection.</param>
/// <param name="accounts">The host's accounts.</param>
/// <param name="admitted">Called once the other end has authenticated.</param>
/// <param name="ended">Is cancelled when the connection is over.</param>
internal sealed class ServedConnection(
    FrameStream frames,
    CallerAccounts accounts,
    Action admitted,
    CancellationToken ended
)
{
    private const int StrangerBytes = 256 << 10;
    private const int MaxOpenRequests = 64;
    private const int MaxStrangerRequests = 2;

    private volatile CallerAccount? account;

    // What the frame that is being read has reserved.
    private (CallerAccount Account, int Length)? reserved;

    /// <summary>Ends with one of the exceptions that <see cref="FrameStream.IsLoss"/> describes.</summary>
    public async Task RunAsync(ReplicaHost host, EpochReplica? replica)
    {
        var (session, open) = (new HostSession(host, replica, Admit), new List<Task>());
        _ = CloseOnRevocationAsync(session);
        Func<int> limit = () => session.RequestBytes ?? StrangerBytes;
        Func<int, Task> reserve = ReserveAsync;
        try
        {
            while (true)
            {
                var frame = await frames.ReadAsync(limit, ended, reserve).NoContext();
                (var payer, reserved) = (reserved?.Account, null);
                open.RemoveAll(task => task.IsCompleted);
                open.Add(AnswerAsync(session, frame, payer));
                if (open.Count >= (session.RequestBytes is null ? MaxStrangerRequests : MaxOpenRequests))
                {
                    await Task.WhenAny(open).WaitAsync(ended).NoContext();
                }
            }
        }
        finally
        {
            reserved?.Account.Release(reserved.Value.Length);
        }
    }

    private bool Admit(string name)
    {
        var own = accounts.Of(name);
        if (!own.TryConnect(ended))
        {
            return false;
        }

        account = own;
        admitted();
        return true;
    }

    private async Task CloseOnRevocationAsync(HostSession session)
    {
        await session.RevokedAsync(ended).NoThrow();
        frames.Dispose();
    }

    private async Task ReserveAsync(int length)
    {
        if (account is { } own)
        {
            await own.ReserveAsync(length, ended).NoContext();
            reserved = (own, length);
        }
    }

    // An answer for which there is no room is asked for again: the session table has it, and a query changes nothing.
    private async Task AnswerAsync(HostSession session, Frame frame, CallerAccount? payer)
    {
        int? charged = null;
        try
        {
            var answer = await session.AnswerAsync((Request)frame.Code, frame.Payload, ended).NoContext();
            charged = payer?.TryReserveAnswer(answer.Payload.Length) == true ? answer.Payload.Length : null;
            answer = payer is null || charged is not null ? answer : new(AnswerStatus.Retry, default);
            await frames.WriteAsync(frame.Id, (byte)answer.Status, answer.Payload, ended).NoContext();
        }
        catch (Exception e) when (FrameStream.IsLoss(e))
        {
            frames.Dispose();
        }
        finally
        {
            payer?.Release(frame.Payload.Length);
            if (charged is { } length)
            {
                payer!.Release(length);
            }
        }
    }
}
