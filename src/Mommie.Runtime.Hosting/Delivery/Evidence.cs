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
    /// <param name="then">Does something after all that waits for the disk; null where no retirement does.</param>
    public void Hold(WireStatement statement, Action<Action>? then)
    {
        if (then is null)
        {
            retired.Remove(statement);
            return;
        }

        then(Pin([statement]));

        Action Pin(WireStatement[] held)
        {
            Cite(held);
            return () =>
            {
                retired.ExceptWith(held);
                Release(held);
            };
        }
    }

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
