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

    /// <summary>Whether static objects are written like any others.</summary>
    public bool IgnoresStatics { get; init; }
}
