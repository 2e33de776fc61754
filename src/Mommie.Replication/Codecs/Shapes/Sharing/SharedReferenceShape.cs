using System.Text.Json;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>
/// A variable of a reference type from format 4 on. A restored replica must write the bytes of one that never stopped, so nothing that it
/// writes may depend on sharing that a restore loses: an object keeps its identity, also with a static field, and a value has none.
/// </summary>
internal sealed class SharedReferenceShape<T>(ShapeSet shapes, Type[] further) : ReferenceShape<T>(shapes, further)
    where T : class
{
    protected override void WriteInstance(ValueWriter writer, Variant variant, T value)
    {
        if (writer.IsChecking)
        {
            Check(writer, variant, value);
        }
        else if (writer.IsSortKey || writer.Usage == Usage.Key)
        {
            if (!writer.TryCut(variant.Shape))
            {
                WriteAudited(writer, variant, value);
            }
        }
        else if (variant.HasIdentity && value is not Array { Length: 0 } && !IsPartOfHinted(writer, variant, value))
        {
            WriteObject(writer, variant, value);
        }
        else
        {
            WriteValue(writer, variant, value);
        }
    }

    protected override object? ReadInstance(ref Utf8JsonReader json, ValueReader reader)
    {
        if (
            reader.Usage != Usage.State
            || json.TokenType != JsonTokenType.StartObject
            || !ValueReader.TryEnterProperty(ref json, "$held"u8)
        )
        {
            return base.ReadInstance(ref json, reader);
        }

        var name = json.GetString()!;
        ValueReader.EnterProperty(ref json, "$initial"u8);
        var digest = json.GetString()!;
        var held = reader.Coding.Held?.Find(name, digest) as T;
        ValueReader.EnterProperty(ref json, "$value"u8);
        if (held is not null)
        {
            reader.Pin(reader.Start, held);
        }

        var copy = base.ReadInstance(ref json, reader)!;
        ValueReader.ReadEndOfObject(ref json);
        if (held is not null)
        {
            reader.WhenComplete((Shapes, held, copy), static found =>
                HeldObjects.Restore(found.Shapes, found.held, found.copy)
            );
        }
        else if (Shapes.IsPortable)
        {
            ForeignLabels.Add(new(copy, name, digest, IsDirect: false));
        }

        return held ?? copy;
    }

    private static bool HasName(ValueWriter writer, Variant variant, T value) =>
        (variant.Shape.Unconverted ?? variant.Shape) is IMemberwiseShape members
        && (writer.Coding.IgnoresStatics ? members.Constants.Contains(value) : members.HasName(value));

    // An interned copy shares no parts with other objects, so the static object that it stands for must not show any sharing either.
    private static bool IsPartOfHinted(ValueWriter writer, Variant variant, T value) =>
        writer.IsHinted && !HasName(writer, variant, value);

    private HeldObject? LabelOf(ValueWriter writer, Variant variant, T value) =>
        writer.Coding.Held is not { } held ? null
        : !Shapes.IsPortable ? held.Find(value)
        : (held.Find(value) ?? ForeignLabels.Of(value)) is { } label
        && !writer.IsHinted
        && (variant.Shape.Unconverted is not null || !HasName(writer, variant, value))
            ? label
        : null;

    private static void Check(ValueWriter writer, Variant variant, T value)
    {
        if (
            variant.Audit is not null
            || (!variant.Shape.IsTotal && (!variant.Shape.IsRecursive || writer.FirstOffsetOf(value) is null))
        )
        {
            WriteChecked(writer, variant, value);
        }
    }

    // An audit is enough to have the whole document verified.
    private static void WriteChecked(ValueWriter writer, Variant variant, T value)
    {
        if (!writer.Verify(value, variant.Audit))
        {
            variant.Shape.WriteObject(writer, value);
        }
    }

    private void WriteAudited(ValueWriter writer, Variant variant, T value)
    {
        writer.Verify(value, variant.Audit);
        WriteTagged(writer, variant, value);
    }

    private void WriteObject(ValueWriter writer, Variant variant, T value)
    {
        var (json, mark) = (writer.Json, writer.Repeats.Here);
        var held = LabelOf(writer, variant, value);
        var earlier = writer.FirstOffsetOf(
            held is not null && Shapes.IsPortable ? writer.FirstWith(held, value) : value
        );
        if (earlier is { } offset)
        {
            writer.WriteReference(offset);
        }
        else if (held is not null)
        {
            if (Shapes.IsPortable)
            {
                CodecContext.Current?.Observer?.WroteNameOf(held);
            }

            json.WriteStartObject();
            json.WriteString("$held"u8, held.Name);
            json.WriteString("$initial"u8, held.Digest);
            json.WritePropertyName("$value"u8);
            WriteAudited(writer, variant, value);
            json.WriteEndObject();
        }
        else
        {
            WriteAudited(writer, variant, value);
        }

        writer.Repeats.EndPart(mark, earlier ?? mark.Start);
    }

    private void WriteValue(ValueWriter writer, Variant variant, T value)
    {
        var repeats = writer.Repeats;
        if (writer.IsAtRoot)
        {
            WriteAudited(writer, variant, value);
        }
        else if (repeats.Find(this, value) is { } offset)
        {
            var here = repeats.Here;
            writer.WriteReference(offset);
            repeats.EndPart(here, offset);
        }
        else
        {
            var (mark, audits) = (repeats.BeginValue(), writer.AuditCount);
            WriteAudited(writer, variant, value);
            writer.HasReferences |= repeats.EndValue(mark, this, writer.AuditCount == audits ? value : null);
        }
    }
}
