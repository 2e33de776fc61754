using System.ComponentModel;
using Mommie.Runtime.Sharing;

namespace Mommie.Runtime.Nodes.Matching;

/// <summary>
/// A SET variable that is updated in place. An addition appends to the array that the set's versions share, so it needs no owner.
/// What the variable owns is the bitset of the removed members.
/// </summary>
/// <typeparam name="T">The type of the members.</typeparam>
/// <param name="core">The node.</param>
/// <param name="changes">The matches that wait for the variable.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class SetVariable<T>(NodeCore core, Waits changes) : CollectionVariable(core, changes)
    where T : notnull
{
    private ValueSet<T> set = ValueSet<T>.Empty;
    private bool ownsRemoved;

    // The set before the firing, but for the removals in the journal. Those after an assignment cannot reach it.
    private ValueSet<T> saved = ValueSet<T>.Empty;
    private List<int>? journal;
    private bool wasAssigned;

    /// <summary>The set as an immutable value.</summary>
    public ValueSet<T> Value
    {
        get
        {
            ownsRemoved = false;
            return set;
        }
        set
        {
            BeginJournal();
            (set, ownsRemoved, wasAssigned) = (value, false, true);
        }
    }

    /// <summary>The set for one lookup or quantifier. It must not be kept, compared or hashed.</summary>
    public ValueSet<T> Borrowed => set;

    /// <summary><c>S &lt;- S UNION { x }</c>.</summary>
    /// <param name="item">The new member.</param>
    public void Add(T item)
    {
        BeginJournal();
        set = set.Add(item);
    }

    /// <summary><c>S &lt;- S MINUS { x }</c>.</summary>
    /// <param name="item">The member to leave out.</param>
    public void Remove(T item)
    {
        BeginJournal();
        if (set.IsRebuiltByRemoval)
        {
            Value = Value.Remove(item);
        }
        else if (set.IndexOf(item) is var position and >= 0)
        {
            if (!wasAssigned)
            {
                (journal ??= []).Add(position);
            }

            (set, ownsRemoved) = (set.RemoveAt(position, ownsRemoved), true);
        }
    }

    /// <summary><c>S &lt;- { x | x IN S, c }</c>. The set has room to grow back to its present size.</summary>
    /// <param name="condition">Which members stay.</param>
    public void Retain(Func<T, bool> condition)
    {
        ArgumentNullException.ThrowIfNull(condition);
        var kept = new SetBuilder<T>(SetParts<T>.WithRoom(set.Count), set.Count);
        foreach (var member in set.Members)
        {
            if (condition(member))
            {
                kept.Add(member);
            }
        }

        Value = new(kept.Parts);
    }

    private protected override void Restore() =>
        (set, ownsRemoved) = (journal is { Count: > 0 } ? saved.Restore(journal) : saved, false);

    private void BeginJournal()
    {
        if (BeginChange())
        {
            journal?.Clear();
            (saved, wasAssigned) = (set, false);
        }
    }
}
