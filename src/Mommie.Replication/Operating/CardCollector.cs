using System.Text;
using Mommie.Replication.Clients;
using Mommie.Replication.Epochs;
using Mommie.Replication.Messages;
using Mommie.Replication.Network;
using Mommie.Replication.Protocols;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Modules.Platform;

namespace Mommie.Replication.Operating;

/// <summary>Has each member of the next epoch make its keys, and decides which may be absent.</summary>
/// <param name="client">The operator's client.</param>
/// <param name="head">The epoch that is to be handed over.</param>
/// <param name="plan">The plan of the next.</param>
/// <param name="host">Is told what is being waited for.</param>
internal sealed class CardCollector(SessionClient client, Epoch head, Plan plan, IChangeHost host)
{
    private static readonly TimeSpan RetryPause = TimeSpan.FromMilliseconds(200);

    // How long a host may take to come up and make its card.
    private static TimeSpan Patience => Simulated.Wait(TimeSpan.FromMinutes(5));

    private static TimeSpan AbsenceTime => Simulated.Wait(TimeSpan.FromSeconds(30));

    // Under PBFT whoever can delay a correct member's answer could otherwise take its seat away.
    private bool NoticesAbsence => head.Witnesses == 1 && !ServiceProtocol.Of(plan).HasByzantineClients;

    /// <summary>One card for each member, and null for each that is absent.</summary>
    /// <exception cref="ReconfigurationException">A host refuses or does not answer, or too many are absent.</exception>
    public async Task<Card?[]> CollectAsync(
        IReadOnlyList<Candidate> members,
        SigningKey key,
        CancellationToken cancellation
    )
    {
        var survey = await SurveyAsync(cancellation).NoContext();
        var stateBytes = survey
            .Reports.Select(report => report.StateBytes)
            .OrderDescending()
            .ElementAtOrDefault(head.Witnesses - 1);
        byte[] RequestFor(Candidate member)
        {
            var text = ServiceJson.Write(
                new CardRequest(head.Id, member.Name, member.Lanes, Blueprint.TextOf(plan), stateBytes)
            );
            return ServiceJson.Write(new Signed(text, key.Sign(Purpose.CardRequest, text)));
        }

        using var over = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        var cards = await AllAsync(
                [.. members.Select(member => CardAsync(member, RequestFor(member), over.Token))],
                over
            )
            .NoContext();
        if (members.Where((_, i) => cards[i] is null).Select(member => member.Name).ToList() is { Count: > 0 } absent)
        {
            CheckSpare(members.Count, absent, await SurveyAsync(cancellation).NoContext());
        }

        return cards;
    }

    // The first refusal ends the wait for the other hosts.
    private static async Task<Card?[]> AllAsync(List<Task<Card?>> cards, CancellationTokenSource over)
    {
        for (var pending = cards.ToList(); pending.Count > 0; )
        {
            var card = await Task.WhenAny(pending).NoContext();
            pending.Remove(card);
            if (!card.IsCompletedSuccessfully)
            {
                await Tasks.CancelAsync(over).NoContext();
                await card.NoContext();
            }
        }

        return await Task.WhenAll(cards).NoContext();
    }

    private static bool IsUp(string name, Survey survey) =>
        survey.Members.Any(found =>
            found.Report is { } report && (found.Member.Name == name || report.Peers.Contains(name))
        );

    private async Task<Survey> SurveyAsync(CancellationToken cancellation)
    {
        var survey = await Survey.TakeAsync(client.Directory, client.Chain, cancellation).NoContext();
        return survey.Chain.Head.Id == head.Id ? survey : throw ReconfigurationException.Overtaken();
    }

    // A smaller service may have fewer failures to spare because it is smaller, but not because of a vacant seat.
    private void CheckSpare(int count, List<string> absent, Survey survey)
    {
        // A Byzantine member may well be up.
        var down = head.Members.Count(member =>
            member.SigningKey is null
            || (head.Witnesses > 1 && absent.Contains(member.Name))
            || (survey.Reports.Any() && !IsUp(member.Name, survey))
        );
        var most = count - Configuration.QuorumOf(count, ServiceProtocol.Of(plan).MaxByzantine(count));
        var (before, after) = (head.Members.Count - down - head.Quorum, most - absent.Count);
        if (after < Math.Clamp(before, 0, most))
        {
            var outcome =
                after < 0 ? "have no quorum" : $"survive fewer failures than this one: {after} instead of {before}";
            throw new ReconfigurationException(
                $"without {string.Join(", ", absent)}, the next epoch would {outcome}. Start, replace or remove the absent members"
            );
        }
    }

    private async Task<Card?> CardAsync(Candidate member, byte[] request, CancellationToken cancellation)
    {
        for (var (start, failures) = (Clock.Timestamp, 0); !member.IsAbsent; failures++)
        {
            try
            {
                return CardOf(member, await AskAsync(member, request, cancellation).NoContext());
            }
            catch (Exception e) when (FrameStream.IsLoss(e) && !cancellation.IsCancellationRequested)
            {
                if (await IsAbsentAsync(member, Clock.Since(start), cancellation).NoContext())
                {
                    break;
                }

                if (Clock.Since(start) > Patience)
                {
                    throw new ReconfigurationException(
                        $"the host of {member.Name} does not answer at {member.Address} ({e.Message}): {AdviceFor(member)}"
                    );
                }

                if (failures == 0 && !member.IsNew)
                {
                    host.Say($"waiting for the host of {member.Name} at {member.Address}: {AdviceFor(member)}");
                }

                host.Wait($"waiting for the host of {member.Name} at {member.Address}: {e.Message}");
                await Clock.DelayAsync(RetryPause, cancellation).NoContext();
            }
        }

        return null;
    }

    private string AdviceFor(Candidate member) =>
        member.IsNew ? "start it"
        : member.IsRequired ? "start it, or delete its directory and run this command again"
        : NoticesAbsence
            ? $"start it, or it counts as absent once no replica has heard from it and {AbsenceTime.TotalSeconds:0} s have passed"
        : $"start it, or go on without it with --absent {member.Name}";

    // A member that only the operator cannot reach is not absent: taking its seat would cost a failure to spare.
    private async Task<bool> IsAbsentAsync(Candidate member, TimeSpan silence, CancellationToken cancellation)
    {
        if (client.Chain.Head.Id != head.Id)
        {
            throw ReconfigurationException.Overtaken();
        }

        return NoticesAbsence
            && !member.IsRequired
            && silence > AbsenceTime
            && await SurveyAsync(cancellation).NoContext() is var survey
            && survey.Reports.Count() >= head.Quorum
            && !IsUp(member.Name, survey);
    }

    private Card CardOf(Candidate member, Answer answer)
    {
        var card =
            answer.Status == AnswerStatus.Ok
                ? ServiceJson.Read<Card>(answer.Payload.Span)
                : throw new ReconfigurationException(
                    $"the host of {member.Name} refuses: {Encoding.UTF8.GetString(answer.Payload.Span)}"
                );
        return CardSecrets.Problem(card, plan, [member.Name, .. member.Lanes]) is { } problem
            ? throw new ReconfigurationException($"the card of {member.Name} cannot be used: {problem}")
            : card with
            {
                Name = member.Name,
            };
    }

    private async Task<Answer> AskAsync(Candidate member, byte[] request, CancellationToken cancellation)
    {
        using var connection = await HostConnection
            .OpenAsync(member.Address, member.ServerName, cancellation)
            .NoContext();
        if (connection.Pin != member.TlsPin)
        {
            throw new InvalidDataException("it does not have the expected key");
        }

        var known = PeerWatch.Read(await connection.AskAsync(Request.Watch, default, cancellation).NoContext()).Number;
        if (known > head.Number)
        {
            await SurveyAsync(cancellation).NoContext();
        }

        for (var number = Math.Max(known, 0); client.Chain.After(number) is { Count: > 0 } links; number += links.Count)
        {
            await connection
                .AskAsync(Request.Introduce, ServiceJson.Write(new Introduction(links)), cancellation)
                .NoContext();
        }

        return await connection.AskAsync(Request.Card, request, cancellation).NoContext();
    }
}
