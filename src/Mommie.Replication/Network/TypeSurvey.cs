using Mommie.Replication.Codecs;
using Mommie.Replication.Epochs;
using Mommie.Replication.Messages;
using Mommie.Runtime.Modules.Platform;

namespace Mommie.Replication.Network;

/// <summary>Asks the members of an epoch how they describe their stored types.</summary>
/// <param name="epoch">The epoch.</param>
/// <param name="addressOf">Where a member listens.</param>
/// <param name="helloFor">Authenticates the asker to a member.</param>
internal sealed class TypeSurvey(Epoch epoch, Func<Member, string> addressOf, Func<Member, Hello> helloFor)
{
    private static readonly TimeSpan RetryPause = TimeSpan.FromMilliseconds(100);

    /// <summary>How many members include one that is not faulty: f + 1.</summary>
    public int Witnesses => epoch.Witnesses > 1 ? epoch.Witnesses : epoch.Quorum;

    /// <summary>The answers that come in time. A member gives none if it is down, or has no description.</summary>
    public async Task<List<(string Member, TypeDescription Types)>> TakeAsync(
        string? except,
        TimeSpan patience,
        CancellationToken cancellation
    )
    {
        using var deadline = new Deadline(patience, cancellation);
        var members = epoch.Configuration.Seated.Where(member => member.Name != except).ToList();
        var answers = await Task.WhenAll(members.Select(member => AskAsync(member, deadline.Token))).NoContext();
        return
        [
            .. members.Zip(answers).Where(one => one.Second is not null).Select(one => (one.First.Name, one.Second!)),
        ];
    }

    // A member says Retry until it has executed the proposal that names a joining asker.
    private async Task<TypeDescription?> AskAsync(Member member, CancellationToken deadline)
    {
        try
        {
            using var host = await HostConnection.OpenAsync(addressOf(member), epoch.Tag, deadline).NoContext();
            var hello = ServiceJson.Write(helloFor(member));
            while (true)
            {
                var answer = await host.AskMemberAsync(member, Request.Types, hello, deadline).NoContext();
                if (answer.Status != AnswerStatus.Retry)
                {
                    return answer.Status == AnswerStatus.Ok ? TypeDescription.Read(answer.Payload.Span) : null;
                }

                await Clock.DelayAsync(RetryPause, deadline).NoContext();
            }
        }
        catch (Exception e) when (FrameStream.IsLoss(e) || e is FormatException)
        {
            return null;
        }
    }
}
