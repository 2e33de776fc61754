using System.ComponentModel;

namespace Mommie.Runtime.Nodes.Matching;

/// <summary>
/// A SET or MAP variable that is updated in place. It owns the parts of its value that it has copied since the value last
/// escaped, and writes only to those. A journal of the present firing's writes lets the node undo it.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public abstract class CollectionVariable
{
    private readonly NodeCore core;
    private readonly Waits changes;

    // The attempt to fire that the journal belongs to.
    private long attempt = -1;

    private protected CollectionVariable(NodeCore core, Waits changes) => (this.core, this.changes) = (core, changes);

    /// <summary>Whether the present firing has written to the variable.</summary>
    public bool WasWritten => HasJournal;

    private protected bool HasJournal => attempt == core.Attempt;

    /// <summary>Gives the variable the value that it had before the firing. Values that have escaped stay as they are.</summary>
    public void Undo()
    {
        if (HasJournal)
        {
            Restore();
            attempt = -1;
        }

        changes.Changed();
    }

    /// <summary>Says that the value is about to change.</summary>
    /// <returns>Whether this is the firing's first change, which begins a new journal.</returns>
    private protected bool BeginChange()
    {
        changes.Changed();
        var isFirst = !HasJournal;
        attempt = core.Attempt;
        return isFirst;
    }

    private protected abstract void Restore();
}
