using Mommie.Replication.Codecs;
using Mommie.Replication.Execution;
using Mommie.Replication.Messages;
using Mommie.Runtime.Hosting.Nodes;
using Mommie.Runtime.Modules.Logs;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Converting;

/// <summary>Compares a replay with the digests that the replica logged. Those of format 1 are only in its replies.</summary>
internal sealed class ReplayCheck(ReplicatedState state) : IReplicatedState, INodeExtension
{
    private ExtensionHost? host;

    public void Attach(ExtensionHost host) => this.host = host;

    public PagedValue Execute(string client, PagedValue op)
    {
        var result = state.Execute(client, op);
        if ((state.IsStaging || !state.Machine.IsLegacy) && AnswerBatch.OutcomeOf(result) is { } outcome)
        {
            host!.Witness(outcome.Answers ^ outcome.State);
        }

        return result;
    }

    public void Replay(ReadOnlySpan<byte> entry)
    {
        var cursor = new ByteCursor(entry.ToArray());
        state.LoadOrigin();
        if (Outcome.Read(ref cursor) != new Outcome(state.Position, 0, state.StateDigest()))
        {
            throw new LogException("the state differs from the logged one");
        }
    }

    public PagedValue Snapshot() => state.Snapshot();

    public void Restore(PagedValue snapshot) => state.Restore(snapshot);

    public void Dispose() { }
}
