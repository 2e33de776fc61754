namespace Mommie.Simulation.Costing;

/// <summary>What a scripted step does at its principal.</summary>
internal enum ScriptAction
{
    /// <summary>Calls an INPUT.</summary>
    Call,

    /// <summary>Cancels a waiting call.</summary>
    Drop,

    /// <summary>Waits for the next OUTPUT.</summary>
    Await,
}

/// <summary>One line of a calls file.</summary>
internal sealed record ScriptStep(ScriptAction Action, string Principal, string Text);

/// <summary>Clients that share a process and have one call open each.</summary>
/// <param name="Role">Their role.</param>
/// <param name="Input">What they call.</param>
/// <param name="Call">The call, with <c>#</c> for its number; null for generated arguments.</param>
/// <param name="Requests">How many calls are measured.</param>
internal sealed record ClientLoad(string Role, string Input, string? Call, int Requests);

/// <summary>A script, then a load. The load is measured if there is one, and otherwise the script.</summary>
internal sealed record Workload(IReadOnlyList<ScriptStep> Script, ClientLoad? Load);

/// <summary>The nodes did not complete a workload.</summary>
/// <param name="reason">What is missing, or why a node stopped.</param>
/// <param name="isBadCall">Whether a call is malformed, so that no deployment would help.</param>
internal sealed class WorkloadException(string reason, bool isBadCall = false) : Exception(reason)
{
    /// <summary>Whether a call is malformed, so that no deployment would help.</summary>
    internal bool IsBadCall => isBadCall;
}
