using System.Diagnostics.CodeAnalysis;
using Mommie.Replication.Codecs;
using Mommie.Replication.Codecs.Shapes;
using Mommie.Replication.Execution;
using Mommie.Replication.Testing.Scenarios;

namespace Mommie.Replication.Testing;

/// <summary>How much <see cref="ServiceSimulation"/> tries.</summary>
public sealed record SimulationOptions
{
    /// <summary>The seed of the first run. A seed repeats its run, as long as the application and the library stay the same.</summary>
    public int Seed { get; init; } = 1;

    /// <summary>How many runs there are, with consecutive seeds.</summary>
    public int Runs { get; init; } = 3;

    /// <summary>How many calls each run has answered, at least.</summary>
    public int Calls { get; init; } = 200;

    /// <summary>The protocol; by default each seed chooses one.</summary>
    public ReplicationProtocol? Protocol { get; init; }

    /// <summary>Ends the simulation, with an <see cref="OperationCanceledException"/>.</summary>
    public CancellationToken Cancellation { get; init; }
}

/// <summary>A simulated service has done something wrong. The message has the seed, what to check, and the last events.</summary>
/// <param name="message">What happened.</param>
public sealed class SimulationFailedException(string message) : Exception(message);

/// <summary>Tests a state machine on a simulated cluster: the library's real hosts and clients, on the calling thread and in virtual time.</summary>
public static class ServiceSimulation
{
    private const Troubles Usual = Troubles.Restarts | Troubles.Crashes | Troubles.SmallLimits;

    /// <summary>
    /// Sends calls while replicas restart, crash, exchange snapshots and are handed over to new keys. Every answer, and the final
    /// snapshot, must equal that of a state machine that has executed the same commands and was never restored. The service starts in
    /// application version 1, and is raised step by step to the latest.
    /// </summary>
    /// <typeparam name="TCommand">What the state machine executes.</typeparam>
    /// <typeparam name="TResult">What it returns.</typeparam>
    /// <param name="create">Makes a state machine in its initial state. It is called for each start of each replica.</param>
    /// <param name="command">Draws a command. It must take all its randomness from its argument.</param>
    /// <param name="query">Draws a query; null if the state machine has none.</param>
    /// <param name="options">The seeds, and the length of each run.</param>
    /// <param name="commandCodec">Encodes commands; JSON by default.</param>
    /// <param name="resultCodec">Encodes results; JSON by default.</param>
    /// <exception cref="SimulationFailedException">Replicas have diverged or stopped, or a value was lost or refused.</exception>
    [RequiresUnreferencedCode(ReflectionSupport.Requirement)]
    [RequiresDynamicCode(ReflectionSupport.Requirement)]
    public static void Run<TCommand, TResult>(
        Func<IStateMachine<TCommand, TResult>> create,
        Func<Random, TCommand> command,
        Func<Random, TCommand>? query = null,
        SimulationOptions? options = null,
        ICodec<TCommand>? commandCodec = null,
        ICodec<TResult>? resultCodec = null
    )
    {
        ArgumentNullException.ThrowIfNull(create);
        ArgumentNullException.ThrowIfNull(command);
        options ??= new();
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(options.Runs);
        var setting = SettingOf(create, command, query, commandCodec, resultCodec) with
        {
            Protocol = options.Protocol,
            Possible = Usual | Troubles.Pauses | Troubles.Partitions | Troubles.Changes,
            Certain = Usual,
            Rounds = 2,
            Calls = options.Calls,
        };
        for (var run = 0; run < options.Runs; run++)
        {
            if (
                Scenario.Run(setting, unchecked((uint)(options.Seed + run)), options.Cancellation) is
                { Violations.Count: > 0 } failed
            )
            {
                throw new SimulationFailedException(failed.Describe());
            }
        }
    }

    internal static Setting SettingOf<TCommand, TResult>(
        Func<IStateMachine<TCommand, TResult>> create,
        Func<Random, TCommand> command,
        Func<Random, TCommand>? query,
        ICodec<TCommand>? commandCodec = null,
        ICodec<TResult>? resultCodec = null
    )
    {
        (byte[], bool) NextCall(Random random)
        {
            var isQuery = query is not null && random.Next(3) == 0;
            var call = (isQuery ? query! : command)(random);
            using var scope = CodecContext.Latest.ForCall(ServiceFormat.Latest, isInput: false).Enter();
            return (JsonCodec<TCommand>.For(Usage.Command, commandCodec).Encode(call), isQuery);
        }

        return new(
            (node, logger) => new CommandExecutor<TCommand, TResult>(create(), commandCodec, resultCodec, node, logger),
            NextCall
        );
    }
}
