using Mommie.Runtime.Hosting.Durability;
using Mommie.Runtime.Modules.Tokens;
using Mommie.Runtime.Nodes;

namespace Mommie.Runtime.Hosting.Delivery;

/// <summary>
/// Lets the notary forget what the node has retired, but not before the last publication is delivered that cites it: its
/// evidence has to travel along.
/// </summary>
internal sealed class Evidence(INotary notary)
{
    private readonly Dictionary<WireStatement, int> citations = [];
    private readonly HashSet<WireStatement> retired = [];

    /// <summary>Whether some publication needs the evidence for a statement.</summary>
    public bool IsCited(WireStatement statement) => citations.ContainsKey(statement);

    /// <summary>A publication needs the evidence.</summary>
    public void Cite(IReadOnlyList<WireStatement> statements)
    {
        for (var i = 0; i < statements.Count; i++)
        {
            var statement = statements[i];
            citations[statement] = citations.GetValueOrDefault(statement) + 1;
        }
    }

    /// <summary>A publication needs the evidence no more.</summary>
    public void Release(IReadOnlyList<WireStatement> statements)
    {
        for (var i = 0; i < statements.Count; i++)
        {
            var statement = statements[i];
            if (--citations[statement] == 0)
            {
                citations.Remove(statement);
                if (retired.Remove(statement))
                {
                    notary.Forget(statement);
                }
            }
        }
    }

    /// <summary>The node holds a statement, which it may have retired before: that is void, also where it still waits for the disk.</summary>
    /// <param name="statement">The statement.</param>
    /// <param name="unpinLater">Calls <see cref="Unpin"/> after all that waits for the disk; null where no retirement does.</param>
    public void Hold(WireStatement statement, Action<WireStatement>? unpinLater)
    {
        if (unpinLater is null)
        {
            retired.Remove(statement);
            return;
        }

        Cite([statement]);
        unpinLater(statement);
    }

    /// <summary>The retirements that <see cref="Hold"/> has voided are over.</summary>
    public void Unpin(WireStatement statement)
    {
        retired.Remove(statement);
        Release([statement]);
    }

    /// <summary>Saves which cited statements are retired.</summary>
    public void SaveRetired(SnapshotWriter writer) => writer.StatementList(retired);

    /// <summary>Loads what <see cref="SaveRetired"/> wrote, after all citations are back.</summary>
    public void LoadRetired(SnapshotReader reader) => reader.Each(() => Retire(reader.Statement()));

    /// <summary>The node needs the evidence no more.</summary>
    public void Retire(WireStatement statement)
    {
        if (citations.ContainsKey(statement))
        {
            retired.Add(statement);
        }
        else
        {
            notary.Forget(statement);
        }
    }
}
