using System.Reflection;
using System.Text.Json;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>The static instances of a class that are compared by reference, as an enum's members are, and so are stored by name.</summary>
internal sealed class StaticInstances<T>
{
    private readonly ShapeSet shapes;
    private readonly FieldInfo[] format2Fields;
    private readonly HeldObjects? held;
    private readonly bool isConstant;
    private readonly bool isEnumeration;

    public StaticInstances(ShapeSet shapes, Shape shape, ObjectLayout<T> layout)
    {
        this.shapes = shapes;
        format2Fields = layout.Singletons;
        if (shapes.IsVerifying && shape.HasIdentity && !shape.IsMutable)
        {
            (isConstant, isEnumeration) = (((IMemberwiseShape)shape).IsConstant, IsEnumeration(layout));
            held =
                (isConstant || isEnumeration) && shapes.Statics.InstancesOf(typeof(T)) is { IsEmpty: false } found
                    ? found
                    : null;
        }
    }

    public bool IsEmpty => format2Fields.Length == 0 && held is null;

    /// <summary>Writes the name of a static instance.</summary>
    /// <returns>Whether the name is enough. If the contents could change, they must follow.</returns>
    public bool TryWrite(ValueWriter writer, object value)
    {
        // Keys keep the rule of format 2: an upgrade re-encodes their copies, which lookups by a static instance must still find.
        var isFormat2 = !shapes.IsVerifying || writer.Usage == Usage.Key;
        var name = isFormat2
            ? Array.Find(format2Fields, field => ReferenceEquals(field.GetValue(null), value))?.Name
            : null;
        if (!isFormat2 && held?.Find(value) is { } one)
        {
            if (one.IsDirect && isConstant)
            {
                name = one.Name;
            }
            else if (writer.Usage != Usage.State)
            {
                // A state has its own way to name these, which also restores their changes.
                writer.Json.WriteString("$like"u8, one.Name);
            }
        }

        if (name is not null)
        {
            writer.Json.WriteString("$static"u8, name);
        }

        return name is not null;
    }

    /// <summary>Reads the rest of an object that is only a name.</summary>
    public T Read(ref Utf8JsonReader json)
    {
        var name = json.GetString() ?? "";
        ValueReader.ReadEndOfObject(ref json);
        var found = held?.Named(name) is { IsDirect: true } one
            ? one.Value
            : Array.Find(format2Fields, field => field.Name == name)?.GetValue(null);
        return found is T value
            ? value
            : throw new UnsupportedValueException(
                $"{TypeNames.Short(typeof(T))} has no static instance '{name}': restore its old name"
            );
    }

    /// <summary>The named instance, if it still has the contents that were read.</summary>
    public bool TryFind(string name, ref T value)
    {
        if (held?.Named(name) is { Value: T found } && HeldObjects.HaveEqualContents(shapes, found, value!))
        {
            value = found;
            return true;
        }

        return false;
    }

    // Outside a state, a template such as `Ledger.Initial` must come back as a copy: its reader is about to change it.
    private static bool IsEnumeration(ObjectLayout<T> layout) =>
        Array.TrueForAll(
            layout.Members,
            one =>
                one.Shape.IsImmutable
                || one.Member.Type.Name.StartsWith("IReadOnly", StringComparison.Ordinal)
                || (one.Member.Type.IsArray && typeof(T).GetConstructors().Length == 0)
        );
}
