using System.Reflection;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>A readonly field with a <see cref="Lazy{T}"/>. No value can refer to its objects before its factory has run, so it is not forced.</summary>
internal abstract class LazyField(string name)
{
    public string Name => name;

    /// <summary>Its objects; null while it has no value.</summary>
    public abstract HeldObjects? Objects { get; }

    /// <summary>What they contained when they were made.</summary>
    public InitialContents? Initial { get; private set; }

    /// <summary>Null if the field is null, or cannot be read.</summary>
    public static LazyField? Of(ShapeSet shapes, string name, FieldInfo field, object? owner) =>
        HeldObjects.ValueOf(() => field.GetValue(owner)) is { } lazy
            ? ReflectionSupport.Instantiate<LazyField>(
                typeof(Typed<>),
                field.FieldType.GenericTypeArguments,
                shapes,
                name,
                field,
                lazy
            )
            : null;

    /// <summary>Its objects, for a document that names one of them; null if the factory fails.</summary>
    public abstract HeldObjects? Force();

    private sealed class Typed<T> : LazyField
    {
        private static readonly FieldInfo? Factory = typeof(Lazy<T>).GetField(
            "_factory",
            BindingFlags.Instance | BindingFlags.NonPublic
        );

        private readonly ShapeSet shapes;
        private readonly FieldInfo holder;
        private readonly Lazy<T> lazy;
        private HeldObjects? objects;

        public Typed(ShapeSet shapes, string name, FieldInfo holder, Lazy<T> lazy)
            : base(name)
        {
            (this.shapes, this.holder, this.lazy) = (shapes, holder, lazy);

            // The command that creates the value may also change it, and objects are labelled by their initial contents. Lazy<T> has
            // no event, so its factory is wrapped. Without a factory to wrap, forcing it is the only way to see those contents.
            lock (lazy)
            {
                if (Factory?.GetValue(lazy) is Func<T> create)
                {
                    Factory.SetValue(lazy, () => Record(create()));
                    return;
                }
            }

            Force();
        }

        public override HeldObjects? Objects => objects ?? (lazy.IsValueCreated ? Force() : null);

        public override HeldObjects? Force()
        {
            if (objects is null)
            {
                HeldObjects.ValueOf(() => Record(lazy.Value));
            }

            return objects;
        }

        private T Record(T value)
        {
            if (objects is null)
            {
                objects = new(
                    HeldObjects.In(shapes, Name, typeof(T), value).Select(held => held with { Field = holder })
                );
                Initial = new(shapes, objects);
            }

            return value;
        }
    }
}
