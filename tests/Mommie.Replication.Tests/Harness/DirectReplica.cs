using Mommie.Replication.Codecs;
using Mommie.Replication.Execution;
using Mommie.Replication.Messages;
using CallAnswer = Mommie.Replication.Messages.Answer;

namespace Mommie.Replication.Tests;

/// <summary>A replica's state without a protocol: the test orders the batches.</summary>
internal static class DirectReplica
{
    public const string Operator = "c5";

    public static ReplicatedState Of<TCommand, TResult>(
        Func<IStateMachine<TCommand, TResult>> create,
        TestLog log,
        int format = ServiceFormat.Latest
    ) =>
        new(
            new(() => new CommandExecutor<TCommand, TResult>(create(), null, null, "r1", log), format, "r1", log),
            "r1",
            Operator,
            log
        );

    /// <summary>The kind of command that a client of this release sends to the replica.</summary>
    public static CallKind KindOfCommands(ReplicatedState replica) =>
        Call.Command(replica.Machine.Format, default).Kind;

    /// <summary>Executes a batch of a client of the first release.</summary>
    public static IReadOnlyList<CallAnswer> Execute(ReplicatedState replica, string client, params Call[] calls) =>
        AnswerBatch.Decode(replica.Execute(client, new CallBatch(0, default, [.. calls]).Encode())).Answers;
}
