using System.Diagnostics.CodeAnalysis;

namespace Mommie.Runtime.Wire.Kinds;

/// <summary>What the formats of a TYPE share: the application parses the text of a value.</summary>
internal abstract class ApplicationFormat<T>(Func<string, T?> fromText) : Format<T>
    where T : class
{
    protected static readonly string Expected = "a value of " + typeof(T).Name;

    public override bool TryParse(ref ValueText text, [MaybeNullWhen(false)] out T value)
    {
        var start = text.Next;
        value = null;
        if (!text.TryReadOpaque(out var word))
        {
            return false;
        }

        try
        {
            value = fromText(word.ToString());
        }
        catch (Exception)
        {
            // A refusal, like null.
        }

        return value is not null || text.Fail(Expected, start);
    }
}
