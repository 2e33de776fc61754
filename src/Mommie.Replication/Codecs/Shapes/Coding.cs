namespace Mommie.Replication.Codecs.Shapes;

/// <summary>How one document is written or read.</summary>
/// <param name="Shapes">Those of its format.</param>
/// <param name="Usage">What it is.</param>
internal readonly record struct Coding(ShapeSet Shapes, Usage Usage)
{
    /// <summary>The objects that a state may share with fields outside it.</summary>
    public HeldObjects? Held { get; init; }

    /// <summary>Whether the document is hostile input to a service of format 4, which an older caller writes in format 2.</summary>
    public bool IsGuarded { get; init; }

    /// <summary>Whether static objects are written like any others. In format 5, constants keep their names.</summary>
    public bool IgnoresStatics { get; init; }

    /// <summary>An object that is written with its contents and without a name, whatever it is.</summary>
    public object? Unnamed { get; init; }

    /// <summary>Whether the whole document is written like the contents of an object with a hint.</summary>
    public bool IsHinted { get; init; }

    /// <summary>Whether the document is a command or a result, which another build may read.</summary>
    public bool IsForCall { get; init; }

    /// <inheritdoc cref="CodecContext.Table"/>
    public StaticTable? Table { get; init; }

    /// <summary>Whether the rules of format 5 apply, as they also do to an older encoding in a service of that format.</summary>
    public bool IsPortable => Shapes.IsPortable || Table is not null;
}
