using Mommie.Replication.Messages;
using Mommie.Replication.State;

namespace Mommie.Replication.Execution;

/// <summary>The user's state machine, over encoded commands.</summary>
internal interface ICommandExecutor : IStateMachine<Call, Answer>
{
    /// <summary>Null if no command can make a later snapshot fail, as far as the library knows.</summary>
    ICheckedState? Checked { get; }

    /// <summary>The user's state machine.</summary>
    object Instance => this;

    /// <summary>Null if it has no fields of an application's.</summary>
    InitialFields? Fields => null;

    /// <summary>The first <see cref="OutOfMemoryException"/> that has failed a command since the last call.</summary>
    OutOfMemoryException? TakeOutOfMemory() => null;
}
