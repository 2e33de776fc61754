using System.Text;
using Mommie.Replication.Directories;
using Mommie.Replication.Epochs;
using Mommie.Replication.Messages;
using Mommie.Replication.Network;
using Mommie.Runtime.Modules.Platform;
using Mommie.Runtime.Nodes;

namespace Mommie.Replication.Operating;

/// <summary>What one member's host has said.</summary>
/// <param name="Member">The member.</param>
/// <param name="Address">Where it was asked.</param>
/// <param name="Report">Null if it has given none.</param>
/// <param name="Problem">Why not.</param>
/// <param name="Skew">How far its clock is ahead of this machine's.</param>
internal sealed record MemberFinding(
    Member Member,
    string Address,
    HostReport? Report,
    string? Problem,
    TimeSpan Skew = default
)
{
    /// <summary>Whether its replica runs, but does not accept the credential.</summary>
    public bool HasRefused { get; init; }

    public bool HasAnswered => Report is not null || HasRefused;
}

/// <summary>Asks every member of a service how it is. That needs a credential, and no quorum.</summary>
/// <param name="Chain">The chain, as far as any host knows it.</param>
/// <param name="Members">One finding for each member of its last epoch.</param>
internal sealed record Survey(Chain Chain, IReadOnlyList<MemberFinding> Members)
{
    private static readonly TimeSpan UsualPatience = TimeSpan.FromSeconds(3);

    public IEnumerable<HostReport> Reports => Members.Select(member => member.Report).OfType<HostReport>();

    /// <summary>The replica that most members follow, if it has answered.</summary>
    public MemberFinding? Leader =>
        Members
            .Where(member => member.Report is { Leader: var leader } && leader == member.Member.Name)
            .MaxBy(member => Reports.Count(report => report.Leader == member.Member.Name));

    /// <summary>The report with the highest position that t + 1 members have reached; null if fewer have answered.</summary>
    public HostReport? Latest =>
        Reports.OrderByDescending(report => report.Position).ElementAtOrDefault(Chain.Head.Witnesses - 1);

    public static Task<Survey> TakeAsync(CallerDirectory caller, Chain chain, CancellationToken cancellation) =>
        TakeAsync(caller, chain, UsualPatience, cancellation);

    /// <param name="caller">The credential.</param>
    /// <param name="chain">The chain so far. Hosts that know a longer one extend it.</param>
    /// <param name="patience">How long each host has to answer.</param>
    /// <param name="cancellation">Ends the wait.</param>
    public static async Task<Survey> TakeAsync(
        CallerDirectory caller,
        Chain chain,
        TimeSpan patience,
        CancellationToken cancellation
    )
    {
        while (true)
        {
            var asked = await Task.WhenAll(
                    chain.Head.Members.Select(member => AskAsync(caller, chain, member, patience, cancellation))
                )
                .NoContext();
            var longest = asked.Select(each => each.Chain).MaxBy(each => each.Links.Count)!;
            if (longest.Links.Count == chain.Links.Count)
            {
                return new(chain, [.. asked.Select(each => each.Finding)]);
            }

            chain = longest;
        }
    }

    /// <summary>The chain in a card's directory is older than the epoch that made it an operator, so the hosts are asked.</summary>
    /// <param name="root">A key directory.</param>
    /// <param name="patience">How long to wait for slow hosts, if the others know of no operator in it.</param>
    /// <param name="cancellation">Ends the wait.</param>
    /// <exception cref="SettingException">No host answers, so the directory's own chain may be out of date.</exception>
    public static async Task LearnOperatorsAsync(string root, TimeSpan patience, CancellationToken cancellation)
    {
        var callers = CallerDirectory.OfOperator(root) is null ? CallerDirectory.All(root) : [];
        if (callers is not [var first, ..])
        {
            return;
        }

        bool IsSettled(Survey survey) =>
            callers.Exists(caller => survey.Chain.Head.Configuration.FindOperator(caller.Name) is not null);

        var survey = await TakeAsync(first, first.ReadChain(), cancellation).NoContext();
        if (!IsSettled(survey) && survey.Members.Count(member => member.HasAnswered) < survey.Chain.Head.Quorum)
        {
            survey = await TakeAsync(first, survey.Chain, patience, cancellation).NoContext();
        }

        callers.ForEach(caller => caller.Remember(survey.Chain));
        if (!IsSettled(survey) && !survey.Members.Any(member => member.HasAnswered))
        {
            var head = survey.Chain.Head;
            throw new SettingException(
                $"no host answers, so it is unknown whether {first.Name} has become an operator since epoch {head.Number}: "
                    + $"check the hosts, or name the directory of {string.Join(" or ", head.Configuration.Operators.Select(known => known.Name))}"
            );
        }
    }

    /// <summary>Has the leader hand over. Its host waits for the next one for two seconds.</summary>
    /// <returns>The next leader; null if none has taken over.</returns>
    public async Task<string?> TransferAsync(
        CallerDirectory caller,
        MemberFinding leader,
        CancellationToken cancellation
    )
    {
        try
        {
            using var host = await HostConnection.OpenAsync(leader.Address, Chain.Head.Tag, cancellation).NoContext();
            var answer = await AskAsync(host, Request.Transfer, caller, Chain.Head, leader.Member, cancellation)
                .NoContext();
            return answer.Status == AnswerStatus.Ok
                ? Chain.Head.Configuration.Find(Encoding.UTF8.GetString(answer.Payload.Span))?.Name
                : null;
        }
        catch (Exception e) when (FrameStream.IsLoss(e) && !cancellation.IsCancellationRequested)
        {
            return null;
        }
    }

    private static Task<Answer> AskAsync(
        HostConnection host,
        Request request,
        CallerDirectory caller,
        Epoch epoch,
        Member member,
        CancellationToken cancellation
    ) => host.AskMemberAsync(member, request, Hello.Of(caller.ReadCredential(), epoch, member.Name), cancellation);

    private static async Task<(MemberFinding Finding, Chain Chain)> AskAsync(
        CallerDirectory caller,
        Chain chain,
        Member member,
        TimeSpan patience,
        CancellationToken cancellation
    )
    {
        var (epoch, address) = (chain.Head, caller.AddressOf(chain.Head, member));
        var silent = new MemberFinding(member, address, null, member.SigningKey is null ? "its seat is vacant" : null);
        using var deadline = new Deadline(patience, cancellation);
        try
        {
            using var host = await HostConnection.OpenAsync(address, epoch.Tag, patience, deadline.Token).NoContext();
            await host.FollowAsync(() => chain.Links.Count, links => chain = chain.Extend(links), deadline.Token)
                .NoContext();
            var answer = await AskAsync(host, Request.Report, caller, epoch, member, deadline.Token).NoContext();
            silent = silent with { HasRefused = answer.Status is not (AnswerStatus.Ok or AnswerStatus.Retry) };
            var report =
                answer.Status == AnswerStatus.Ok
                    ? ServiceJson.Read<HostReport>(answer.Payload.Span)
                    : throw new InvalidDataException(
                        answer.Status == AnswerStatus.Retry
                            ? "its replica is unresponsive; a command may be running without end"
                            : $"it does not accept the credential of {caller.Name}"
                    );
            const long MaxSkew = 1L << 42;
            var skew = Math.Clamp(
                Math.Clamp(report.Clock, 0, MaxSkew << 4) - Sessions.ServiceClock.Local,
                -MaxSkew,
                MaxSkew
            );
            return (silent with { Report = report, Skew = TimeSpan.FromMilliseconds(skew) }, chain);
        }
        catch (Exception e)
            when ((FrameStream.IsLoss(e) || e is FormatException) && !cancellation.IsCancellationRequested)
        {
            var problem = e is InvalidDataException ? e.Message : $"it does not answer at {address}";
            return (silent with { Problem = silent.Problem ?? problem }, chain);
        }
    }
}
