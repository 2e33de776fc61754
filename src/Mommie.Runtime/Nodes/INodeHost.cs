using Mommie.Runtime.Nodes.Promises;

namespace Mommie.Runtime.Nodes;

/// <summary>
/// What a <see cref="INodeCore"/> asks of its surroundings. It is called during <see cref="INodeCore.Run"/>, after the body
/// of a firing has come to its end, in the order of the body; it must not call the core.
/// </summary>
public interface INodeHost
{
    /// <summary>The node published a statement: it has to reach its verifiers. What is for the node itself, it has already.</summary>
    /// <param name="statement">The statement; published again, it is equal to the one before.</param>
    /// <param name="citing">Statements that the node holds and that have to arrive with it, as evidence.</param>
    void Publish(WireStatement statement, IReadOnlyList<WireStatement> citing);

    /// <summary>The node notifies its application.</summary>
    /// <param name="output">The OUTPUT and its arguments.</param>
    void Emit(NodeCall output);

    /// <summary>The node will not need a statement again: its evidence may go, and the duty to deliver one of its own ends.</summary>
    /// <param name="statement">The statement.</param>
    void Retire(WireStatement statement);

    /// <summary>Reports on an UNTIL, if the setting asks for that. It is also called while a statement is delivered.</summary>
    internal void ChangePromise(WireStatement statement, PromiseChange change) { }
}
