using Mommie.Runtime.Nodes.Matching;
using Mommie.Runtime.Wire;

namespace Mommie.Runtime.Nodes.Snapshots;

/// <summary>A transition in a snapshot: its fired instances, and the deadlines of those whose timer is armed.</summary>
internal abstract class TransitionPart
{
    internal abstract TransitionState Transition { get; }

    internal abstract void Write(WireWriter writer);

    internal abstract bool TryLoad(ref WireReader reader);
}

internal sealed class TransitionPart<TInstance>(Transition<TInstance> transition, Format<TInstance> format)
    : TransitionPart
    where TInstance : notnull
{
    internal override TransitionState Transition => transition;

    internal override void Write(WireWriter writer)
    {
        WriteSorted(writer, transition.Fired, instance => writer.WriteMember(format, instance));
        WriteSorted(writer, transition.Deadlines ?? [], deadline =>
        {
            format.Write(writer, deadline.Key);
            writer.WriteInteger(deadline.Value.Ticks);
        });
    }

    internal override bool TryLoad(ref WireReader reader) => TryLoadFired(ref reader) && TryLoadDeadlines(ref reader);

    // Sorted, so that equal states give equal snapshots.
    private static void WriteSorted<T>(WireWriter writer, IReadOnlyCollection<T> items, Action<T> write)
    {
        writer.WriteNumber((ulong)items.Count);
        var first = writer.BeginSorted();
        foreach (var item in items)
        {
            var start = writer.Length;
            write(item);
            writer.AddSorted(start, writer.Length);
        }

        writer.EndSorted(first);
    }

    private bool TryLoadFired(ref WireReader reader)
    {
        var isRead = reader.TryReadCount(out var count);
        for (; isRead && count > 0; count--)
        {
            isRead = reader.TryReadMember(format, out var instance);
            if (isRead)
            {
                transition.Fired.Add(instance!, FiredSet<TInstance>.HashOf(instance!));
            }
        }

        return isRead;
    }

    private bool TryLoadDeadlines(ref WireReader reader)
    {
        var isRead = reader.TryReadCount(out var count);
        for (; isRead && count > 0; count--)
        {
            if (!format.TryRead(ref reader, out var instance) || !reader.TryReadInteger(out var ticks))
            {
                return false;
            }

            transition.KeepDeadline(instance, new(ticks));
        }

        return isRead;
    }
}
