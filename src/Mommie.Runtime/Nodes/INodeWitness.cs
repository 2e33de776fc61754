namespace Mommie.Runtime.Nodes;

/// <summary>Sees what a node takes in and every firing of it: for traces, which can be held against the program.</summary>
public interface INodeWitness
{
    /// <summary>A transition, or INIT, has fired.</summary>
    /// <param name="firing">What it did.</param>
    void Fired(NodeFiring firing);

    /// <summary>A node has taken in a statement. What it says to itself as an intended verifier it holds without this.</summary>
    /// <param name="node">The node.</param>
    /// <param name="statement">The statement.</param>
    void Held(Principal node, Statement statement);

    /// <summary>The application has called a node: the call waits for a transition that takes it.</summary>
    /// <param name="node">The node.</param>
    /// <param name="call">The call.</param>
    void Called(Principal node, NodeCall call) { }

    /// <summary>The first waiting call of an input was taken back.</summary>
    /// <param name="node">The node.</param>
    /// <param name="input">The input.</param>
    void Dropped(Principal node, string input) { }

    /// <summary>A node has taken the restart step, which only changes variables.</summary>
    internal void Restarted(NodeFiring step) { }

    /// <summary>A node has rolled back a firing whose body is undefined.</summary>
    internal void RolledBack(Principal node, UndoneFiring firing) { }

    /// <summary>A node has taken a transition as not enabled, because a condition of its trigger is undefined.</summary>
    internal void TriggerFailed(Principal node, UndoneFiring firing) { }
}

/// <summary>One firing of a node.</summary>
/// <param name="Node">The node.</param>
/// <param name="Transition">The name of the transition; <c>INIT</c>.</param>
/// <param name="Line">Its line in the program.</param>
/// <param name="Bindings">The names that the trigger bound.</param>
/// <param name="Before">The variables before it.</param>
/// <param name="After">The variables after it.</param>
/// <param name="Published">What it published, in order.</param>
/// <param name="Outputs">What it notified the application of, in order.</param>
public sealed record NodeFiring(
    Principal Node,
    string Transition,
    int Line,
    IReadOnlyList<(string Name, object Value)> Bindings,
    IReadOnlyList<(string Name, object Value)> Before,
    IReadOnlyList<(string Name, object Value)> After,
    IReadOnlyList<Statement> Published,
    IReadOnlyList<NodeCall> Outputs
);
