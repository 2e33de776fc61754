using Mommie.Runtime.Hosting.Delivery;
using Mommie.Runtime.Nodes;
using Mommie.Runtime.Nodes.Promises;

namespace Mommie.Runtime.Hosting.Durability;

/// <summary>The effects of a node, from when they happen until they may be seen. They are data, so that a snapshot can hold them.</summary>
/// <param name="node">What carries them out.</param>
/// <param name="commit">Says when.</param>
internal sealed class Outbound(INodeHost node, GroupCommit commit) : INodeHost
{
    private readonly Queue<Effect> pending = new();
    private readonly Queue<NodeCall> undelivered = new();
    private Action? applyNext;
    private int retiring;
    private bool isLive;

    private enum EffectKind
    {
        Publish,
        Retire,
        Attest,
        Unpin,

        // In the order of PromiseChange.
        Watched,
        Ended,
        Abandoned,
    }

    /// <summary>Delivers attestations and keeps evidence; set before the node starts.</summary>
    public Courier? Courier { get; set; }

    /// <summary>How many OUTPUTs were emitted, without those that an earlier start has delivered.</summary>
    public long Emitted { get; private set; }

    /// <summary>What was done.</summary>
    public Fingerprint Fingerprint { get; } = new();

    /// <summary>Whether the fingerprint covers retirements, as in formats 1 and 2.</summary>
    public bool FingerprintsRetire { get; set; }

    /// <summary>Whether a statement waits to be let go of.</summary>
    public bool IsRetiring => retiring > 0;

    /// <inheritdoc/>
    public void Publish(WireStatement statement, IReadOnlyList<WireStatement> citing)
    {
        Fingerprint.Add('P', statement);
        commit.Then(Enqueue(new(EffectKind.Publish, statement, citing)));
    }

    /// <inheritdoc/>
    public void Retire(WireStatement statement)
    {
        if (FingerprintsRetire)
        {
            Fingerprint.Add('R', statement);
        }

        LetGo(statement);
    }

    // Stopping need not wait for the disk: if a crash loses the reason, replay resumes delivery. It only follows the PUBLISH.
    void INodeHost.ChangePromise(WireStatement statement, PromiseChange change)
    {
        if (pending.Count == 0)
        {
            node.ChangePromise(statement, change);
        }
        else
        {
            commit.Then(Enqueue(new(EffectKind.Watched + (int)change, statement, [])));
        }
    }

    /// <summary>Lets go of a statement after all that waits for the disk, which may cite it.</summary>
    public void LetGo(WireStatement statement) => commit.Later(Enqueue(new(EffectKind.Retire, statement, [])));

    /// <summary>At the restart step: stops delivering what the node has published.</summary>
    public void EndPromises() => Courier!.EndPromises();

    /// <summary>Publishes an attestation once its cause is durable.</summary>
    public void Attest(WireStatement attestation) => commit.Then(Enqueue(new(EffectKind.Attest, attestation, [])));

    /// <summary>Calls <see cref="Evidence.Unpin"/> after the retirements that wait for the disk.</summary>
    public void Unpin(WireStatement statement) => commit.Then(Enqueue(new(EffectKind.Unpin, statement, [])));

    /// <inheritdoc/>
    public void Emit(NodeCall output)
    {
        Fingerprint.Add(output);
        Emitted++;
        undelivered.Enqueue(output);
        if (isLive)
        {
            commit.Then(() => node.Emit(output));
        }
    }

    /// <summary>So many further OUTPUTs have reached the application, in this start or, during recovery, in an earlier one.</summary>
    /// <returns>False if there are fewer.</returns>
    public bool Told(int count)
    {
        for (; count > 0 && undelivered.TryDequeue(out _); count--)
        {
            Emitted -= isLive ? 0 : 1;
        }

        return count == 0;
    }

    /// <summary>The log has come to its end: the application is notified of what it may not have heard.</summary>
    public void GoLive()
    {
        isLive = true;
        foreach (var output in undelivered)
        {
            node.Emit(output);
        }
    }

    public void SaveOutputs(SnapshotWriter writer, INodeCore core) =>
        writer.List(undelivered, output => writer.Block(core.EncodeOutput(output).Span));

    public void LoadOutputs(SnapshotReader reader, INodeCore core)
    {
        reader.Each(() =>
            undelivered.Enqueue(
                core.DecodeOutput(reader.Block()) ?? throw reader.Malformed("an OUTPUT that cannot be decoded")
            )
        );
        Emitted = undelivered.Count;
    }

    public void SaveEffects(SnapshotWriter writer) => writer.List(pending, effect =>
        {
            writer.Number((int)effect.Kind);
            writer.Statement(effect.Statement);
            writer.StatementList(effect.Citing);
        });

    /// <summary>Carries out the effects that waited for the disk when a snapshot was taken. Their causes are durable with it.</summary>
    public void LoadEffects(SnapshotReader reader, Principal me)
    {
        var effects = reader.List(() =>
            new Effect(
                (EffectKind)reader.Below((int)EffectKind.Abandoned + 1),
                reader.Statement(),
                reader.StatementList()
            )
        );
        if (effects.Exists(e => e.Kind is EffectKind.Publish or EffectKind.Attest && e.Statement.Issuer != me))
        {
            throw reader.Malformed("a publication by another issuer");
        }

        Courier!.Evidence.Cite([.. effects.Where(e => e.Kind == EffectKind.Unpin).Select(e => e.Statement)]);
        Courier.Evidence.LoadRetired(reader);
        Courier.LoadPromises(reader);
        effects.ForEach(Apply);
    }

    private Action Enqueue(Effect effect)
    {
        pending.Enqueue(effect);
        retiring += effect.Kind == EffectKind.Retire ? 1 : 0;
        return applyNext ??= ApplyNext;
    }

    private void ApplyNext()
    {
        var effect = pending.Dequeue();
        retiring -= effect.Kind == EffectKind.Retire ? 1 : 0;
        Apply(effect);
    }

    private void Apply(Effect effect)
    {
        switch (effect.Kind)
        {
            case EffectKind.Publish:
                node.Publish(effect.Statement, effect.Citing);
                break;
            case EffectKind.Retire:
                node.Retire(effect.Statement);
                break;
            case EffectKind.Attest:
                Courier!.Attest(effect.Statement);
                break;
            case EffectKind.Unpin:
                Courier!.Evidence.Unpin(effect.Statement);
                break;
            default:
                node.ChangePromise(effect.Statement, (PromiseChange)(effect.Kind - EffectKind.Watched));
                break;
        }
    }

    private readonly record struct Effect(
        EffectKind Kind,
        WireStatement Statement,
        IReadOnlyList<WireStatement> Citing
    );
}
