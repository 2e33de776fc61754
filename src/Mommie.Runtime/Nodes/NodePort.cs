using System.ComponentModel;
using System.Diagnostics.CodeAnalysis;
using Mommie.Runtime.Nodes.Snapshots;
using Mommie.Runtime.Wire;

namespace Mommie.Runtime.Nodes;

/// <summary>A call of an INPUT, or a notification by an OUTPUT.</summary>
/// <param name="Port">The name of the INPUT or OUTPUT.</param>
/// <param name="Arguments">Its arguments, each of the emitted type of its parameter.</param>
public sealed record NodeCall(string Port, IReadOnlyList<object> Arguments)
{
    /// <summary>The call as the language writes it.</summary>
    /// <returns><c>submit(a)</c>.</returns>
    public override string ToString() => Port + "(" + string.Join(", ", Arguments.Select(Show.Text)) + ")";
}

/// <summary>An INPUT or an OUTPUT of a node.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Parameters">The names of its parameters.</param>
public sealed record NodePort(string Name, IReadOnlyList<string> Parameters);

/// <summary>Reads one argument of a call from text.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public abstract class ArgumentReader
{
    /// <summary>A reader for values of one type.</summary>
    /// <typeparam name="T">The type.</typeparam>
    /// <param name="format">How its values are written.</param>
    /// <returns>The reader.</returns>
    public static ArgumentReader Of<T>(Format<T> format)
        where T : notnull => new Reader<T>(format);

    internal abstract bool TryParse(ref ValueText text, [NotNullWhen(true)] out object? value);

    internal abstract void Write(WireWriter writer, object value);

    internal abstract bool TryRead(ref WireReader reader, [NotNullWhen(true)] out object? value);

    internal virtual object Normalise(Normaliser normaliser, object value) => value;

    private sealed class Reader<T>(Format<T> format) : ArgumentReader
        where T : notnull
    {
        internal override bool TryParse(ref ValueText text, [NotNullWhen(true)] out object? value)
        {
            var found = format.TryParse(ref text, out var read);
            value = read;
            return found;
        }

        internal override void Write(WireWriter writer, object value) => format.Write(writer, (T)value);

        internal override object Normalise(Normaliser normaliser, object value) =>
            normaliser.Normalise(format, (T)value);

        internal override bool TryRead(ref WireReader reader, [NotNullWhen(true)] out object? value)
        {
            var found = format.TryRead(ref reader, out var read);
            value = read;
            return found;
        }
    }
}
