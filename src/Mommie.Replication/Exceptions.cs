namespace Mommie.Replication;

/// <summary>
/// The replicas rejected a command, because the state machine threw this exception or because they cannot decode the command.
/// </summary>
/// <param name="message">The reason, for the caller. Builds may word it differently.</param>
public sealed class CommandRejectedException(string message) : Exception(message)
{
    internal static CommandRejectedException NoQuery(object machine) =>
        new($"{machine.GetType().Name} does not implement Query: add it, or send the command with InvokeAsync");
}

/// <summary>
/// A command has failed, and was undone: the state machine threw an unexpected exception, or the result is too large or cannot be
/// serialised. With an inner exception, the command has taken effect, and only this client cannot decode its result.
/// </summary>
/// <param name="message">What happened.</param>
/// <param name="cause">The exception at the client, if there was one.</param>
public sealed class CommandFailedException(string message, Exception? cause = null) : Exception(message, cause);

/// <summary>A final backup has closed the service. The command was not executed.</summary>
/// <param name="message">The reason.</param>
public sealed class ServiceClosedException(string message) : Exception(message);

/// <summary>
/// No answer came in time, the client stopped while it waited, or a replica ran out of memory. The command may have been executed,
/// at most once. The answer to any later call of the same client settles that: from then on it has been executed, or never will be.
/// </summary>
/// <param name="message">What happened.</param>
/// <param name="cause">What stopped the client, if anything did.</param>
public sealed class OutcomeUnknownException(string message, Exception? cause = null) : TimeoutException(message, cause)
{
    /// <summary>Whether the service answered that it had evicted the call's session, as opposed to not answering.</summary>
    internal bool HasLostSession { get; init; }
}
