using System.Buffers;
using Mommie.Runtime.Hosting.Connections;
using Mommie.Runtime.Hosting.Loops;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Modules.Tokens;
using Mommie.Runtime.Nodes;

namespace Mommie.Runtime.Hosting.Delivery.Stages;

/// <summary>
/// Statements of this node that travel in stages. Who says that it has accepted one is served; whoever is left after the last
/// stage is sent it like everybody else.
/// </summary>
internal sealed class Staging(
    StageRules rules,
    INodeCore core,
    ILoop loop,
    ILoopMember node,
    INotary notary,
    Roster roster,
    Action<Publication> settle
)
{
    private readonly Dictionary<PlanDissemination, HashSet<Outbox>> beginning = [];
    private readonly Dictionary<Publication, List<Staged>> staged = [];
    private readonly Dictionary<StageId, Staged> byId = [];

    /// <summary>How many statements are owed, counted for each verifier.</summary>
    /// <remarks>A plain number, because metric listeners read it from other threads.</remarks>
    public long Owed { get; private set; }

    /// <summary>Takes a verifier of a statement that begins to travel; false where it is to be sent it at once.</summary>
    public bool Takes(Publication publication, Outbox verifier)
    {
        if (
            rules.Of(publication.Statement.RecordType, verifier.Verifier) is not { Stages.Count: > 0 } line
            || !verifier.TryReserve(publication)
        )
        {
            return false;
        }

        beginning.TryAdd(line, []);
        return beginning[line].Add(verifier);
    }

    /// <summary>Lets a statement travel to those that were taken for it.</summary>
    public void Begin(Publication publication)
    {
        foreach (var (line, verifiers) in beginning)
        {
            var each = new Staged(publication, line, verifiers);
            if (!staged.TryGetValue(publication, out var others))
            {
                staged.Add(publication, others = []);
            }

            others.Add(each);
            byId.Add(each.Id, each);
            Owed += verifiers.Count;
            Next(each);
        }

        beginning.Clear();
    }

    /// <summary>A verifier has accepted a message.</summary>
    /// <param name="verifier">The verifier.</param>
    /// <param name="name">What it acknowledges.</param>
    public void Accepted(Outbox verifier, string name)
    {
        if (
            byId.TryGetValue(StageId.Of(name), out var each)
            && name == AcknowledgementOf(each, verifier)
            && Remove(each, verifier)
        )
        {
            verifier.Unreserve(each.Publication);
            settle(each.Publication);
        }
    }

    /// <summary>The UNTIL of a publication holds: its stages stop for the verifiers that are no longer promised it.</summary>
    public void Stop(Publication publication)
    {
        foreach (var each in staged.GetValueOrDefault(publication)?.ToArray() ?? [])
        {
            foreach (var verifier in each.Left.Where(v => !v.IsPromised(publication)).ToList())
            {
                Remove(each, verifier);
                verifier.Unreserve(publication);
                settle(publication);
            }

            if (each.Left.Count == 0)
            {
                each.Envelopes = null;
                End(each);
            }
        }
    }

    /// <summary>A verifier asks for a statement that was announced.</summary>
    public void Asked(Outbox verifier, string name)
    {
        if (byId.TryGetValue(StageId.Of(name), out var each) && Remove(each, verifier))
        {
            verifier.Add(each.Publication, loop.Now);
        }
    }

    /// <summary>The number of the first publication that a verifier is to get by stages; null where there is none.</summary>
    public long? FirstFor(Outbox verifier) => PendingFor(verifier).Min(p => (long?)p.Number);

    /// <summary>The publications that a verifier is to get by stages.</summary>
    public IEnumerable<Publication> PendingFor(Outbox verifier) =>
        staged.Values.SelectMany(s => s).Where(s => s.Left.Contains(verifier)).Select(s => s.Publication);

    /// <summary>Everything that a verifier was to get by stages, which travels to it no more.</summary>
    public List<Publication> Release(Outbox verifier)
    {
        var released = staged.Values.SelectMany(s => s).Where(s => Remove(s, verifier)).ToList();
        released.Where(s => !s.Publication.IsLive).ToList().ForEach(s => verifier.Unreserve(s.Publication));
        return [.. released.Select(s => s.Publication).Where(p => p.IsLive)];
    }

    private string? AcknowledgementOf(Staged each, Outbox verifier) =>
        each.Envelopes?.Find(e => e.Receivers.Contains(roster.NumberOf(verifier.Verifier))) is { Message: { } message }
            ? each.Id.Acknowledgement(message)
            : null;

    private void Next(Staged each)
    {
        while (each.Left.Count > 0 && each.Publication.IsLive)
        {
            if (each.Stage == each.Line.Stages.Count)
            {
                foreach (var verifier in each.Left)
                {
                    verifier.Add(each.Publication, loop.Now);
                }

                loop.Ready(node);
                break;
            }

            var stage = each.Line.Stages[each.Stage++];
            if (Run(stage, each))
            {
                loop.Ready(node);
                loop.After(PlanTime.FromMicroseconds(stage.Time), () => Next(each));
                return;
            }
        }

        foreach (var verifier in each.Publication.IsLive ? [] : each.Left)
        {
            verifier.Unreserve(each.Publication);
        }

        End(each);
    }

    private bool Remove(Staged each, Outbox verifier)
    {
        var wasPending = each.Left.Remove(verifier);
        Owed -= wasPending ? 1 : 0;
        return wasPending;
    }

    private void End(Staged each)
    {
        Owed -= each.Left.Count;
        byId.Remove(each.Id);
        if (staged.TryGetValue(each.Publication, out var others) && others.Remove(each) && others.Count == 0)
        {
            staged.Remove(each.Publication);
        }
    }

    // False where nobody can be served in this way: the next stage begins at once.
    private bool Run(PlanStage stage, Staged each)
    {
        switch (stage.Kind)
        {
            case PlanStageKind.Relay:
                return Holder(stage) is { } relay && Send(relay, Passing.Relay, each);
            case PlanStageKind.Quorum:
                return Serve(each, stage.Sizes.GetValueOrDefault(roster.TypeOf(each.Publication.Statement)));
            case PlanStageKind.Flood:
                return each.Left.Count(v => Send(v, Passing.Flood, each)) > 0;
            default:
                var holder = Holder(stage);
                if (holder is not null && !Send(holder, Passing.Keep, each))
                {
                    return false;
                }

                foreach (var verifier in each.Left.Where(v => v != holder && v.Link is { Closed: null }))
                {
                    Notice.Write(
                        verifier.Link!.Output,
                        FrameKind.Announcement,
                        each.Id.Announcement,
                        roster.NumberOf(holder?.Verifier ?? core.Me)
                    );
                }

                return true;
        }
    }

    private Outbox? Holder(PlanStage stage) =>
        (stage.Holders.GetValueOrDefault("") ?? stage.Holders.GetValueOrDefault(core.Role))?.Evaluate(core)
            is Principal principal
            ? roster.OutboxOf(principal)
            : null;

    // The first ones in the order of the plan, for they are the same for every issuer: who orders requests is among them sooner.
    // Under UNTIL the others may never be served, so connected ones come first: a dead verifier costs no timeout.
    private bool Serve(Staged each, long count)
    {
        var first = each
            .Left.OrderBy(v => (each.Line.Until && v.Link is null, roster.NumberOf(v.Verifier)))
            .Take((int)Math.Min(count, int.MaxValue))
            .ToList();
        foreach (var verifier in first)
        {
            Remove(each, verifier);
            verifier.Add(each.Publication, loop.Now);
        }

        return first.Count > 0;
    }

    private bool Send(Outbox to, Passing passing, Staged each)
    {
        if (to.Link is not { Closed: null, HasRoom: true } link)
        {
            return false;
        }

        each.Envelopes ??=
        [
            .. Envelopes.Pack(each.Left.Select(v => (roster.NumberOf(v.Verifier), Seal(each.Publication, v)))),
            each.Id.Envelope,
        ];
        Envelopes.Write(link.Output, passing, each.Envelopes);
        return true;
    }

    private byte[] Seal(Publication publication, Outbox verifier)
    {
        var message = new ArrayBufferWriter<byte>();
        notary.Seal(publication.Statement, publication.Citing, verifier.Verifier, message);
        return message.WrittenSpan.ToArray();
    }

    private sealed class Staged(Publication publication, PlanDissemination line, HashSet<Outbox> left)
    {
        public Publication Publication => publication;

        public StageId Id { get; } = StageId.New();

        public PlanDissemination Line => line;

        public HashSet<Outbox> Left => left;

        public int Stage { get; set; }

        public List<Envelope>? Envelopes { get; set; }
    }
}
