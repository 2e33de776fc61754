using Mommie.Replication.Codecs;
using Mommie.Replication.Execution;
using Mommie.Replication.Messages;
using Mommie.Runtime.Hosting.Nodes;
using Mommie.Runtime.Modules.Logs;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Converting;

/// <summary>Compares a replay with the digests that the replica logged.</summary>
/// <param name="state">The state.</param>
/// <param name="trustsClients">Whether to believe the previous outcome that a batch quotes. A follower of format 1 logs no other.</param>
internal sealed class ReplayCheck(ReplicatedState state, bool trustsClients) : IReplicatedState, INodeExtension
{
    private readonly Dictionary<long, Outcome> outcomes = [];
    private ExtensionHost? host;

    /// <summary>How many commands had been applied when the state last was one that the directory holds, or has a digest of.</summary>
    public long Confirmed { get; private set; }

    public void Attach(ExtensionHost host) => this.host = host;

    public PagedValue Execute(string client, PagedValue op)
    {
        var result = ExecuteUnlogged(client, op);
        if ((state.IsStaging || !state.Machine.IsLegacy) && AnswerBatch.OutcomeOf(result) is { } outcome)
        {
            host!.Witness(outcome.Answers ^ outcome.State);
            Confirmed = outcome.State == 0 ? Confirmed : state.Machine.Applied;
        }

        return result;
    }

    /// <summary>Executes a batch for which this replica has logged no result.</summary>
    public PagedValue ExecuteUnlogged(string client, PagedValue op)
    {
        if (!trustsClients || state.Epoch is not null)
        {
            return state.Execute(client, op);
        }

        if (CallBatch.Decode(op.Pages)?.Seen is { } seen && outcomes.GetValueOrDefault(seen.Position, seen) != seen)
        {
            throw new LogException("a client has seen another outcome");
        }

        var result = state.Execute(client, op);
        outcomes[state.Position] = AnswerBatch.OutcomeOf(result)!.Value;
        return result;
    }

    public void Replay(ReadOnlySpan<byte> entry)
    {
        var cursor = new ByteCursor(entry.ToArray());
        state.LoadOrigin();
        Confirmed =
            Outcome.Read(ref cursor) == new Outcome(state.Position, 0, state.StateDigest())
                ? state.Machine.Applied
                : throw new LogException("the state differs from the logged one");
    }

    public PagedValue Snapshot() => state.Snapshot();

    // A restart returns to an earlier snapshot, which this replay may have taken itself.
    public void Restore(PagedValue snapshot)
    {
        var before = state.Position;
        state.Restore(snapshot);
        Confirmed = state.Position > before ? state.Machine.Applied : Confirmed;
    }

    public void Dispose() { }
}
