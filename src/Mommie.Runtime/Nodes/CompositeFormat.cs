using System.ComponentModel;
using System.Diagnostics.CodeAnalysis;
using Mommie.Runtime.Wire;

namespace Mommie.Runtime.Nodes;

/// <summary>Writes a value like a tuple of any length: the instance of a transition, or a tuple of more than seven.</summary>
/// <typeparam name="T">The type of the value.</typeparam>
/// <param name="split">The members of a value.</param>
/// <param name="combine">The value with given members.</param>
/// <param name="members">How each member is written.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class CompositeFormat<T>(
    Func<T, object[]> split,
    Func<object[], T> combine,
    params ArgumentReader[] members
) : Format<T>
    where T : notnull
{
    /// <inheritdoc/>
    public override void Write(WireWriter writer, T value)
    {
        var values = split(value);
        for (var i = 0; i < members.Length; i++)
        {
            members[i].Write(writer, values[i]);
        }
    }

    /// <inheritdoc/>
    public override bool TryRead(ref WireReader reader, [MaybeNullWhen(false)] out T value)
    {
        value = default;
        var values = new object[members.Length];
        for (var i = 0; i < members.Length; i++)
        {
            if (!members[i].TryRead(ref reader, out values[i]!))
            {
                return false;
            }
        }

        value = combine(values);
        return true;
    }

    /// <inheritdoc/>
    public override bool TryParse(ref ValueText text, [MaybeNullWhen(false)] out T value)
    {
        value = default;
        var values = new object[members.Length];
        for (var i = 0; i < members.Length; i++)
        {
            if (!(i == 0 ? text.TryOpenTuple() : text.TryComma()) || !members[i].TryParse(ref text, out values[i]!))
            {
                return false;
            }
        }

        value = combine(values);
        return text.TryClose();
    }
}
