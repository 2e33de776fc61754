using Microsoft.Extensions.Logging.Abstractions;
using Mommie.Replication.Execution;
using Mommie.Replication.Messages;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Testing.Judging;

/// <summary>A state machine that goes through a service's upgrades, and is restored only where one re-encodes the state, or a command fails.</summary>
/// <param name="create">Makes it.</param>
/// <param name="stages">The service's stages, in order.</param>
internal sealed class ReferenceMachine(Func<ICommandExecutor> create, List<Stage> stages)
{
    private readonly MachineRunner runner = new(create, stages[0].Format, "reference", NullLogger.Instance);
    private int reached;

    public Answer Apply(byte[] command, Stage stage) => Run(runner.Apply, command, stage);

    public Answer Query(byte[] query, Stage stage) => Run(runner.Query, query, stage);

    public IReadOnlyList<Page> FinalSnapshot()
    {
        Reach(stages[^1]);
        return Witness.OwnPages(runner.Snapshot());
    }

    private Answer Run(Func<Call, Answer> run, byte[] payload, Stage stage)
    {
        Reach(stage);
        using var scope = runner.Enter();
        return run(Witness.CallOf(payload));
    }

    private void Reach(Stage stage)
    {
        while (reached < stages.IndexOf(stage))
        {
            var next = stages[++reached];
            if (next.Version > runner.Version)
            {
                runner.RaiseVersion(next.Version);
            }
            else
            {
                runner.RaiseFormat(next.Format);
            }
        }
    }
}
