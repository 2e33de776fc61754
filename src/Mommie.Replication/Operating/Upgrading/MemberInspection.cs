using System.Text;
using Mommie.Replication.Codecs;
using Mommie.Replication.Directories;
using Mommie.Replication.Epochs;
using Mommie.Replication.Messages;
using Mommie.Replication.Network;
using Mommie.Runtime.Modules.Platform;

namespace Mommie.Replication.Operating;

/// <summary>One member's answer to <see cref="Request.Inspect"/>.</summary>
/// <param name="Name">The member.</param>
/// <param name="Result">Null if it gave none.</param>
/// <param name="Problem">Why it gave none.</param>
internal sealed record MemberInspection(string Name, Inspection? Result, string? Problem = null)
{
    private static readonly TimeSpan MaxTime = TimeSpan.FromMinutes(30);
    private static readonly TimeSpan GraceTime = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan PollPause = TimeSpan.FromMilliseconds(100);

    /// <summary>Asks every seated member. Once a quorum has finished, the others get as long again, so none can stall the command.</summary>
    public static async Task<MemberInspection[]> CollectAsync(
        CallerDirectory caller,
        Epoch epoch,
        UpgradeStep step,
        CancellationToken cancellation
    )
    {
        using var deadline = new Deadline(MaxTime, cancellation);
        var start = Clock.Timestamp;
        var asked = epoch
            .Configuration.Seated.Select(member => AskAsync(caller, epoch, member, step, deadline.Token))
            .ToList();
        for (var open = asked.ToList(); open.Count > Math.Max(0, asked.Count - epoch.Quorum); )
        {
            open.Remove(await Task.WhenAny(open).NoContext());
        }

        var all = Task.WhenAll(asked);
        await Signal.WaitAsync(all, Clock.Since(start) + GraceTime, cancellation);
        await Tasks.CancelAsync(deadline).NoContext();
        cancellation.ThrowIfCancellationRequested();
        return await all.NoContext();
    }

    /// <summary>Reads the final answer of an untrusted member.</summary>
    /// <exception cref="InvalidDataException">The answer is malformed.</exception>
    public static MemberInspection Read(string name, Answer answer) =>
        answer.Status switch
        {
            AnswerStatus.Ok => ServiceJson.Read<Inspection>(answer.Payload.Span) is var result
            && result.Obstacles.Concat(result.Notes).Concat(result.Statics.Values).All(text => text is not null)
                ? new(name, result)
                : throw new InvalidDataException("its answer is malformed"),
            AnswerStatus.Denied => new(name, null, "it does not accept the credential"),
            _ => new(name, null, Encoding.UTF8.GetString(answer.Payload.Span)),
        };

    private static async Task<MemberInspection> AskAsync(
        CallerDirectory caller,
        Epoch epoch,
        Member member,
        UpgradeStep step,
        CancellationToken deadline
    )
    {
        var address = caller.AddressOf(epoch, member);
        var request = ServiceJson.Write(
            new InspectRequest(Hello.Sign(caller.ReadCredential(), epoch, member.Name), step)
        );
        try
        {
            using var host = await HostConnection.OpenAsync(address, epoch.Tag, deadline).NoContext();
            while (true)
            {
                var answer = await host.AskMemberAsync(member, Request.Inspect, request, deadline).NoContext();
                if (answer.Status != AnswerStatus.Retry)
                {
                    return Read(member.Name, answer);
                }

                await Clock.DelayAsync(PollPause, deadline).NoContext();
            }
        }
        catch (Exception e) when (FrameStream.IsLoss(e) || e is FormatException)
        {
            var problem =
                e is InvalidDataException ? e.Message
                : deadline.IsCancellationRequested ? "it did not finish in time"
                : $"it does not answer at {address}";
            return new(member.Name, null, problem);
        }
    }
}
