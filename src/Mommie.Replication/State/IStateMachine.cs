using Mommie.Runtime.Wire;

namespace Mommie.Replication;

/// <summary>
/// The application. Every replica has an instance, and applies the same commands to it in the same order, on one thread at a
/// time. It must be deterministic: no clocks, random numbers or other services.
/// </summary>
/// <typeparam name="TCommand">What clients send.</typeparam>
/// <typeparam name="TResult">What they get back.</typeparam>
public interface IStateMachine<in TCommand, out TResult>
{
    /// <summary>The newest version that this code implements. A new service starts in it.</summary>
    int LatestVersion => 1;

    /// <summary>Executes a command.</summary>
    /// <remarks>
    /// An exception fails the command at every replica, and undoes it: <see cref="Restore"/> returns to a recent
    /// <see cref="Snapshot"/>, and any commands since are applied again. An exception that reports a fault of
    /// this machine, such as <see cref="IOException"/>, or <see cref="OutOfMemoryException"/> on a full heap, stops this replica instead.
    /// </remarks>
    /// <param name="command">The command.</param>
    /// <returns>The result.</returns>
    /// <exception cref="CommandRejectedException">The command is invalid; the caller gets the message.</exception>
    TResult Apply(TCommand command);

    /// <summary>Answers a read-only command at one replica, outside the log. By default it is rejected.</summary>
    /// <remarks>
    /// It must not change the state, and must return what <see cref="Apply"/> would: a service that cannot read outside its log
    /// passes the query to <see cref="Apply"/> instead.
    /// </remarks>
    /// <param name="query">The command.</param>
    /// <returns>The result.</returns>
    /// <exception cref="CommandRejectedException">The command is invalid or would write; the caller gets the message.</exception>
    TResult Query(TCommand query) => throw CommandRejectedException.NoQuery(this);

    /// <summary>Captures the state. Equal states must give equal pages, whatever their history.</summary>
    /// <returns>The pages. One that is returned again is not hashed, stored or sent again.</returns>
    IReadOnlyList<Page> Snapshot();

    /// <summary>Replaces the whole state. It is also called on a running instance, to undo a command.</summary>
    /// <param name="pages">What <see cref="Snapshot"/> returned, perhaps at another replica.</param>
    void Restore(IReadOnlyList<Page> pages);

    /// <summary>
    /// Selects the behaviour of a version. It is called when <c>mommie upgrade</c> is executed, and before a
    /// <see cref="Restore"/> of another replica's or an earlier version's snapshot, with the version of that snapshot.
    /// </summary>
    /// <param name="version">From 1 to <see cref="LatestVersion"/>.</param>
    void UseVersion(int version) { }
}
