namespace Mommie.Replication.Codecs.Shapes;

/// <summary>The shape of whole documents of a type, in one format and version.</summary>
internal sealed class RootShape<T>
{
    private static RootShape<T>[] known = [];

    private readonly (int Format, int Version, int Converters) key;

    private RootShape((int Format, int Version, int Converters) key)
    {
        this.key = key;
        Shapes = ShapeSet.For(typeof(T), key.Format, key.Version, key.Converters);
        Shape = Shapes.Of<T>();
    }

    public ShapeSet Shapes { get; }

    public Shape<T> Shape { get; }

    /// <summary>The shape for a context's version. A call starts from the converters of version 1.</summary>
    public static RootShape<T> In(int format, CodecContext context, int? converters = null)
    {
        var key = (format, context.Version, converters ?? (context.IsForCall ? 1 : context.Version));
        foreach (var root in known)
        {
            if (root.key == key)
            {
                return root;
            }
        }

        // If threads race here, an entry is made again later.
        var added = new RootShape<T>(key);
        known = [.. known, added];
        return added;
    }
}
