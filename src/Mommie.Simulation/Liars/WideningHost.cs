using Mommie.Runtime;
using Mommie.Runtime.Nodes;

namespace Mommie.Simulation;

/// <summary>
/// Lets a Byzantine node name verifiers and auditors that no PUBLISH would. INTAKE does not test the other verifiers, so such
/// a statement brings in the lines of whomever it names.
/// </summary>
internal sealed class WideningHost(INodeHost host, IReadOnlyList<Principal> everybody, Dice random) : INodeHost
{
    private readonly double share = random.Next(2) == 0 ? 0 : random.Share();

    /// <inheritdoc/>
    public void Publish(WireStatement statement, IReadOnlyList<WireStatement> citing)
    {
        var (verifiers, auditors) = (statement.Verifiers, statement.Auditors);
        if (auditors != Auditors.NoOne && random.Chance(share))
        {
            verifiers = random.Next(2) == 0 ? Widen(verifiers) : verifiers;
            auditors = auditors.IsAnyone || random.Next(2) == 0 ? auditors : Auditors.Of(Widen(auditors.Members));
        }

        host.Publish(new(statement.Issuer, verifiers, auditors, statement.RecordType, statement.Record), citing);
    }

    /// <inheritdoc/>
    public void Emit(NodeCall output) => host.Emit(output);

    /// <inheritdoc/>
    public void Retire(WireStatement statement) => host.Retire(statement);

    private ValueSet<Principal> Widen(ValueSet<Principal> set) => set.Append(random.Of(everybody)).ToValueSet();
}
