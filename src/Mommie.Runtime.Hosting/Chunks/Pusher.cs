using Mommie.Runtime.Hosting.Connections;
using Mommie.Runtime.Nodes;
using Mommie.Runtime.Wire;
using Mommie.Runtime.Wire.Chunks;

namespace Mommie.Runtime.Hosting.Chunks;

/// <summary>Sends a value ahead of the first statement that names it, which saves the verifier a round trip. Best effort.</summary>
internal sealed class Pusher(NodeSetup setup, ChunkStore store, Func<Principal, Link?> linkTo)
{
    private const int MaxBacklog = 2 * ChunkSizes.Large;

    private readonly HashSet<string> computed = [.. setup.Plan.Chunking!.Where(c => c.Computed).Select(c => c.Type)];
    private readonly HashSet<Principal> colleagues =
    [
        .. setup
            .Plan.Roles.Where(r => r.Members.Contains(setup.Self.Name))
            .SelectMany(r => r.Members)
            .Select(name => new Principal(name)),
    ];

    /// <summary>Whether this node and a peer are likely to compute the same value, as replicas do a checkpoint.</summary>
    public bool BothCompute(RootReference root, Principal peer) =>
        computed.Contains(root.Type) && colleagues.Contains(peer);

    public void Push(WireStatement statement)
    {
        foreach (var root in store.RootsOf(statement))
        {
            if (!root.Id.IsLarge() && store.Find(root.Id) is { } content)
            {
                foreach (var verifier in statement.Verifiers.Where(v => !BothCompute(root, v)))
                {
                    Push(content, verifier);
                }
            }
        }
    }

    private void Push(Content content, Principal verifier)
    {
        if (
            linkTo(verifier) is { Output: { Count: < MaxBacklog } output }
            && content.Holders.Add(verifier)
            && !TryHandOff(content, verifier)
        )
        {
            var start = output.Begin(FrameKind.Value);
            ChunkFrames.WritePages(output, content.Root);
            output.End(start);
        }
    }

    private bool TryHandOff(Content content, Principal verifier) =>
        content.Root is Page page
        && setup.Content?.Handoff is { } handoff
        && handoff.Receiver == verifier
        && handoff.TryAdd(setup.Self, page);
}
