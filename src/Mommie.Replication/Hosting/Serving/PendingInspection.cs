using Mommie.Replication.Codecs;
using Mommie.Replication.Epochs;
using Mommie.Replication.Execution;
using Mommie.Replication.Messages;
using Mommie.Replication.Network;
using Mommie.Runtime.Modules.Platform;

namespace Mommie.Replication.Hosting;

/// <summary>The one inspection of an operator's connection. A large state takes longer than a request may, so the operator polls.</summary>
internal sealed class PendingInspection(EpochReplica replica, UpgradeStep step, CancellationToken ended)
{
    private readonly Task<Inspection> result = replica.InspectAsync(machine => Inspect(machine, step), ended);

    public async Task<Answer> PollAsync()
    {
        await Signal.WaitAsync(result, HostConnection.AnswerTime / 2, ended);
        return result.IsCompletedSuccessfully ? Answer.Ok(ServiceJson.Write(await result.NoContext()))
            : result.Exception?.InnerException is { } failure ? Answer.Reject(failure.Message)
            : new(AnswerStatus.Retry, default);
    }

    // The step to format 6 changes no encoding, so only a version can break anything.
    private static Inspection Inspect(MachineRunner machine, UpgradeStep step) =>
        step.IsFormat || step.Target <= machine.Version ? new([], [], new Dictionary<string, string>())
        : step.Target > machine.LatestVersion ? throw new NotSupportedException($"its build lacks {step}")
        : machine.Inspect(machine.Format, step.Target);
}
