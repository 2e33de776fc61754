using System.Text;
using Mommie.Replication.Codecs;
using Mommie.Replication.Epochs;
using Mommie.Replication.Execution;
using Mommie.Replication.Handovers;
using Mommie.Replication.Messages;
using Mommie.Replication.Sessions;
using Mommie.Runtime.Hosting.Chunks;
using Mommie.Runtime.Wire;
using Xunit;
using CallAnswer = Mommie.Replication.Messages.Answer;

namespace Mommie.Replication.Tests.Reconfiguring;

/// <summary>
/// An epoch of four members without a protocol. Its second replica restarts from a snapshot before every op, and must give the
/// same results and snapshots as the first.
/// </summary>
internal sealed class DirectEpoch
{
    public static readonly SigningKey OperatorKey = new(SigningKey.NewSeed());
    public static readonly SigningKey CallerKey = new(SigningKey.NewSeed());

    private readonly SigningKey[] keys = [.. Enumerable.Range(0, 4).Select(_ => new SigningKey(SigningKey.NewSeed()))];
    private readonly ReplicatedState state;
    private long operatorSequence;

    public DirectEpoch(DirectEpoch? predecessor = null, long serial = 1, params Caller[] callers)
        : this(maxByzantine: 1, ServiceFormat.Latest, predecessor, serial, callers) { }

    public DirectEpoch(
        int maxByzantine,
        int format = ServiceFormat.Latest,
        DirectEpoch? predecessor = null,
        long serial = 1,
        params Caller[] callers
    )
        : this(NewState(format), maxByzantine, predecessor, serial, callers) { }

    public DirectEpoch(
        ReplicatedState state,
        int maxByzantine,
        DirectEpoch? predecessor,
        long serial,
        params Caller[] callers
    )
    {
        this.state = state;
        var configuration = new Configuration
        {
            Format = Configuration.LatestFormat,
            Number = predecessor?.Epoch.Number + 1 ?? 0,
            Serial = predecessor is null ? 0 : serial,
            Predecessor = predecessor?.Epoch.Id ?? "",
            Program = "PbftService",
            MaxByzantine = maxByzantine,
            Members = [.. keys.Select((key, i) => new Member($"r{i}", "", key.Public, "", [$"lane{i}"]))],
            Operator = new("operator", OperatorKey.Public),
            Callers = predecessor is null ? [new("caller", CallerKey.Public)] : callers,
            Blueprint = Epoch.HashOf([]),
        };
        Epoch = Epoch.Sign(configuration, OperatorKey);
        state.Begin(EpochRecord.Initial(Epoch, predecessor?.Epoch));
    }

    public Epoch Epoch { get; }

    public bool ChecksRestarts { get; init; } = true;

    public EpochRecord Record => state.Epoch!.Record;

    public ReplicatedState State => state;

    public static Call Command(string verb, string key = "", string value = "") =>
        new(CallKind.PortableCommand, Codec.Json<TestCommand>().Encode(new(verb, key, value)));

    public Call Enveloped(Envelope envelope, SigningKey? key = null, bool namesEpoch = true)
    {
        var kind = DirectReplica.KindOfCommands(state);
        var calls = envelope.Calls.ConvertAll(call =>
            call.Kind == CallKind.PortableCommand ? call with { Kind = kind } : call
        );
        var bytes = (envelope with { Calls = calls }).Encode();
        Envelope.Sign(
            bytes,
            Envelope.DigestOf(bytes),
            key ?? CallerKey,
            namesEpoch && state.Sessions.Rules.SignsEpoch ? Epoch : null
        );
        return new(CallKind.Session, bytes);
    }

    /// <summary>The first result in the answer to an envelope, or else the status that says why there is none.</summary>
    public static string Text(CallAnswer answer) =>
        answer.Status != AnswerStatus.Ok ? $"{answer.Status}"
        : Receipt.Decode(answer.Payload).Answers[0] is { Status: AnswerStatus.Ok } first
            ? Encoding.UTF8.GetString(first.Payload.Span).Trim('"')
        : $"{Receipt.Decode(answer.Payload).Answers[0].Status}";

    public CallAnswer Order(Call call, string lane = "lane0", params IEnumerable<Page> attached)
    {
        var op = new PagedValue([.. new CallBatch(-1, default, [call]).Encode().Pages, .. attached]);
        var restarted = ChecksRestarts ? NewState(state.Machine.Format) : null;
        restarted?.Restore(state.Snapshot());
        var result = state.Execute(lane, op);
        if (restarted is not null)
        {
            Assert.Equal(result, restarted.Execute(lane, op));
            Assert.Equal(state.Snapshot(), restarted.Snapshot());
        }

        return AnswerBatch.Decode(result).Answers.Single();
    }

    /// <summary>Executes one call in a new session.</summary>
    public string Call(Call call) =>
        Text(Order(Enveloped(new("caller", Guid.NewGuid(), 1, state.Sessions.Executed, [call]))));

    public string Operate(Call call) =>
        Text(
            Order(
                Enveloped(new("operator", Guid.Empty, ++operatorSequence, state.Sessions.Executed, [call]), OperatorKey)
            )
        );

    public string Propose(DirectEpoch successor) =>
        Operate(new(CallKind.Propose, ServiceJson.Write(new Proposal(successor.Epoch, []))));

    public Certificate Sign(Fact fact, params int[] signers) =>
        new(fact, [.. signers.Select(i => new Vote($"r{i}", keys[i].Sign(Purpose.Fact, fact.Encode())))]);

    /// <summary>A report in one member's name, with the signature of any.</summary>
    public BuildReport Report(int member, int format, int firstVersion, int? signer = null) =>
        BuildReport.Sign($"r{member}", keys[signer ?? member], Epoch, format, firstVersion);

    public CallAnswer Switch(params BuildReport[] reports) =>
        Order(new(CallKind.Switch, ServiceJson.Write<IReadOnlyList<BuildReport>>(reports)));

    /// <summary>What two honest members vouch for now; for a load from format 4 on, all four.</summary>
    public Certificate Certify(params FactKind[] kinds) =>
        Sign(
            Record.Facts(isStalled: true).Single(fact => kinds.Contains(fact.Kind)),
            kinds is [FactKind.Loaded] && ServiceFormat.Of(state.Machine.Format).IsVerifying ? [0, 1, 2, 3] : [1, 2]
        );

    public void Present(Certificate certificate) => Order(new(CallKind.Certificate, ServiceJson.Write(certificate)));

    /// <summary>Imports the state that an old epoch has pinned, a few chunks at a time.</summary>
    public void Load(DirectEpoch old) => Load(old.Certify(FactKind.Pinned, FactKind.Frozen), old.state.Epoch!.Pinned!);

    public void Load(Certificate offer, PagedValue pinned)
    {
        Present(offer);
        for (
            TreeNode[] level = [TreeNode.RootOf(pinned)];
            level.Length > 0;
            level = [.. level.SelectMany(node => node.Children)]
        )
        {
            foreach (var part in level.Chunk(16))
            {
                Order(
                    Mommie.Replication.Messages.Call.Of(CallKind.Import, part[0].Page is null ? part.Length : 0),
                    "lane1",
                    part.Select(node => StateChunk.Of(node).Page)
                );
            }
        }
    }

    /// <summary>Takes a handover as far as the freeze.</summary>
    public void FreezeFor(DirectEpoch next)
    {
        Propose(next);
        next.Order(Mommie.Replication.Messages.Call.Of(CallKind.Tick, 0));
        Present(next.Certify(FactKind.Loaded));
        next.Load(this);
        Present(next.Certify(FactKind.Loaded));
        Assert.Equal(Phase.Frozen, Record.Phase);
    }

    /// <summary>Takes a frozen handover to its end.</summary>
    public void Finish(DirectEpoch next)
    {
        next.Load(this);
        Present(next.Certify(FactKind.Loaded));
        next.Present(Certify(FactKind.Sealed));
        Assert.Equal((Phase.Sealed, Phase.Serving), (Record.Phase, next.Record.Phase));
    }

    private static ReplicatedState NewState(int format) => DirectReplica.Of(() => new TestMachine(), new(), format);
}
