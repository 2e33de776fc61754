using Mommie.Runtime.Nodes;
using Mommie.Runtime.Nodes.Promises;

namespace Mommie.Simulation;

/// <summary>Records the effects of a core in a form that can be compared with those of another.</summary>
/// <param name="host">Carries them out; null if nobody does.</param>
internal sealed class EffectRecorder(INodeHost? host) : INodeHost
{
    /// <summary>Takes the effects; null while they are not recorded.</summary>
    internal List<object>? Effects { get; set; }

    /// <summary>Takes each OUTPUT, as the language writes it.</summary>
    internal Action<string>? Emitted { get; init; }

    /// <inheritdoc/>
    public void Publish(WireStatement statement, IReadOnlyList<WireStatement> citing)
    {
        Effects?.AddRange(["PUBLISH", statement, .. citing]);
        host?.Publish(statement, citing);
    }

    /// <inheritdoc/>
    public void Emit(NodeCall output)
    {
        var text = output.ToString();
        Effects?.AddRange(["EMIT", text]);
        Emitted?.Invoke(text);
        host?.Emit(output);
    }

    /// <inheritdoc/>
    public void Retire(WireStatement statement)
    {
        Effects?.AddRange(["RETIRE", statement]);
        host?.Retire(statement);
    }

    // Not compared: after a restart a promise may end later than it would have.
    void INodeHost.ChangePromise(WireStatement statement, PromiseChange change) =>
        host?.ChangePromise(statement, change);
}
