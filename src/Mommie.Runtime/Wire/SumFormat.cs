using System.ComponentModel;
using System.Diagnostics.CodeAnalysis;

namespace Mommie.Runtime.Wire;

/// <summary>An ENUM whose cases have fields. A value is written as the index of its case, and then that case's own fields.</summary>
/// <typeparam name="T">The emitted type, whose values are <see cref="ICase"/>.</typeparam>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class SumFormat<T> : Format<T>
    where T : class
{
    private readonly string name;
    private readonly (string Label, Format<T> Fields)[] cases;

    /// <summary>Makes a format that has no cases yet. They are added in the order of their declaration.</summary>
    /// <param name="name">The name of the ENUM.</param>
    public SumFormat(string name)
        : this(name, []) { }

    private SumFormat(string name, (string, Format<T>)[] cases) => (this.name, this.cases) = (name, cases);

    /// <summary>Adds a case with fields.</summary>
    /// <typeparam name="TCase">Its class.</typeparam>
    /// <param name="label">Its name.</param>
    /// <param name="fields">Writes it as a record of that name.</param>
    /// <returns>The format with one more case.</returns>
    public SumFormat<T> With<TCase>(string label, Format<TCase> fields)
        where TCase : class, T => new(name, [.. cases, (label, new CaseWithFields<TCase>(fields))]);

    /// <summary>Adds a case without fields.</summary>
    /// <param name="label">Its name.</param>
    /// <param name="only">Its one value.</param>
    /// <returns>The format with one more case.</returns>
    public SumFormat<T> With(string label, T only) => new(name, [.. cases, (label, new BareCase(label, only))]);

    /// <inheritdoc/>
    public override void Write(WireWriter writer, T value)
    {
        ArgumentNullException.ThrowIfNull(writer);
        if (value is not ICase { Index: var index })
        {
            throw new SpecificationException($"{Show.Text(value)} is not a case of {name}");
        }

        writer.WriteNumber((ulong)index);
        cases[index].Fields.Write(writer, value);
    }

    /// <inheritdoc/>
    public override bool TryRead(ref WireReader reader, [MaybeNullWhen(false)] out T value)
    {
        var start = reader.Position;
        value = null;
        return reader.TryReadNumber(out var index)
            && (index < (ulong)cases.Length || reader.Fail($"the index of a case of {name}", start))
            && cases[index].Fields.TryRead(ref reader, out value);
    }

    /// <inheritdoc/>
    public override bool TryParse(ref ValueText text, [MaybeNullWhen(false)] out T value)
    {
        foreach (var (label, fields) in cases)
        {
            var ahead = text;
            if (ahead.TryTake(label))
            {
                return fields.TryParse(ref text, out value);
            }
        }

        value = null;
        return text.Fail("one of " + string.Join(", ", cases.Select(each => each.Label)));
    }

    private sealed class CaseWithFields<TCase>(Format<TCase> fields) : Format<T>
        where TCase : class, T
    {
        public override void Write(WireWriter writer, T value) => fields.Write(writer, (TCase)value);

        public override bool TryRead(ref WireReader reader, [MaybeNullWhen(false)] out T value)
        {
            value = fields.TryRead(ref reader, out var read) ? read : null;
            return value is not null;
        }

        public override bool TryParse(ref ValueText text, [MaybeNullWhen(false)] out T value)
        {
            value = fields.TryParse(ref text, out var read) ? read : null;
            return value is not null;
        }
    }

    private sealed class BareCase(string label, T only) : Format<T>
    {
        public override void Write(WireWriter writer, T value) { }

        public override bool TryRead(ref WireReader reader, out T value)
        {
            value = only;
            return true;
        }

        public override bool TryParse(ref ValueText text, out T value)
        {
            value = only;
            return text.TryTake(label);
        }
    }
}
