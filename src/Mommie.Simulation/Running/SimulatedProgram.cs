using Mommie.Runtime;
using Mommie.Runtime.Nodes;

namespace Mommie.Simulation;

/// <summary>A program whose nodes have something around them.</summary>
/// <param name="program">The program.</param>
/// <param name="around">Takes what makes a core for its surroundings, and the surroundings.</param>
internal sealed class SimulatedProgram(
    NodeProgram program,
    Func<Func<INodeHost, INodeCore>, INodeHost, INodeCore> around
) : NodeProgram
{
    /// <inheritdoc/>
    public override string Name => program.Name;

    /// <inheritdoc/>
    public override string Hash => program.Hash;

    /// <inheritdoc/>
    public override IReadOnlyList<string> RecordTypes => program.RecordTypes;

    /// <inheritdoc/>
    public override IReadOnlyList<NodeRole> Roles => program.Roles;

    /// <inheritdoc/>
    public override int CodeVersion => program.CodeVersion;

    /// <inheritdoc/>
    public override IReadOnlyList<(string Set, string RecordType)> CitedTypes => program.CitedTypes;

    /// <inheritdoc/>
    public override IReadOnlyList<string> DeadlineDurations => program.DeadlineDurations;

    /// <inheritdoc/>
    public override IReadOnlyList<string> RestartingRoles => program.RestartingRoles;

    /// <inheritdoc/>
    public override IReadOnlyList<string> ExemptSets => program.ExemptSets;

    /// <inheritdoc/>
    public override INodeCore Create(NodeSetting setting, Principal me, object? application, INodeHost host) =>
        around(own => program.Create(setting, me, application, own), host);
}
