using Mommie.Runtime.Nodes;
using Mommie.Runtime.Wire.Chunks;

namespace Mommie.Runtime.Hosting.Chunks;

/// <summary>Decides which peers may fetch a value: the verifiers and auditors of a statement that names it.</summary>
/// <remarks>
/// No delivery starves. A receiver asks the issuer of a statement and the node that cites it, one of which has promised the
/// delivery. That node grants access before it sends the statement, and again for all its publications after a restart. The grant
/// is stored with the value, so it lasts as long as there is anything to fetch.
/// </remarks>
internal static class ChunkAccess
{
    /// <summary>Grants access for a publication of this node.</summary>
    public static void Grant(ChunkStore store, WireStatement statement, IReadOnlyList<WireStatement> citing)
    {
        foreach (var value in ValuesOf(store, statement))
        {
            GrantAudience(value, statement);
        }

        // A Byzantine issuer chooses its auditors, so only those count that this node sends the citation to.
        foreach (var cited in citing)
        {
            foreach (var value in ValuesOf(store, cited))
            {
                value.Readers.UnionWith(statement.Verifiers.Where(cited.Auditors.Contains));
            }
        }
    }

    /// <summary>Grants access for another node's statement, which this one may relay.</summary>
    /// <remarks>Anyone can name a hash in a statement, so the issuer must itself have access, as it does after a push.</remarks>
    public static void GrantRelayed(Content value, WireStatement statement)
    {
        if (value.Readers.Contains(statement.Issuer))
        {
            GrantAudience(value, statement);
        }
    }

    public static bool Allows(Content value, Principal peer) => value.IsPublic || value.Readers.Contains(peer);

    private static void GrantAudience(Content value, WireStatement statement)
    {
        value.Readers.UnionWith(statement.Verifiers);
        value.Readers.UnionWith(statement.Auditors.Members);
        value.IsPublic |= statement.Auditors.IsAnyone;
    }

    private static IEnumerable<Content> ValuesOf(ChunkStore store, WireStatement statement) =>
        store.RootsOf(statement) is { Count: > 0 } roots
            ? roots.Select(root => store.Find(root.Id)).OfType<Content>()
            : [];
}
