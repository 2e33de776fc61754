using System.Diagnostics.CodeAnalysis;

namespace Mommie.Runtime.Wire.Kinds;

/// <summary>The members of a tuple in two parts, without its parentheses. Each part is one member, or such a pair.</summary>
internal sealed class MembersFormat<TFirst, TRest>(Format<TFirst> first, Format<TRest> rest) : Format<(TFirst, TRest)>
    where TFirst : notnull
    where TRest : notnull
{
    public override void Write(WireWriter writer, (TFirst, TRest) value)
    {
        first.Write(writer, value.Item1);
        rest.Write(writer, value.Item2);
    }

    public override bool TryRead(ref WireReader reader, out (TFirst, TRest) value)
    {
        if (first.TryRead(ref reader, out var x) && rest.TryRead(ref reader, out var others))
        {
            value = (x, others);
            return true;
        }

        value = default;
        return false;
    }

    public override bool TryParse(ref ValueText text, out (TFirst, TRest) value)
    {
        if (first.TryParse(ref text, out var x) && text.TryComma() && rest.TryParse(ref text, out var others))
        {
            value = (x, others);
            return true;
        }

        value = default;
        return false;
    }
}

/// <summary>A tuple of any length, whose members are read and written as nested pairs.</summary>
internal sealed class TupleFormat<T, TPairs>(Format<TPairs> members, Func<T, TPairs> nest, Func<TPairs, T> flatten)
    : Format<T>
    where T : notnull
    where TPairs : notnull
{
    public override void Write(WireWriter writer, T value) => members.Write(writer, nest(value));

    public override bool TryRead(ref WireReader reader, [MaybeNullWhen(false)] out T value)
    {
        if (members.TryRead(ref reader, out var pairs))
        {
            value = flatten(pairs);
            return true;
        }

        value = default;
        return false;
    }

    public override bool TryParse(ref ValueText text, [MaybeNullWhen(false)] out T value)
    {
        if (text.TryOpenTuple() && members.TryParse(ref text, out var pairs) && text.TryClose())
        {
            value = flatten(pairs);
            return true;
        }

        value = default;
        return false;
    }
}
