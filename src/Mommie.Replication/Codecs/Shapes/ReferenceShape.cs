using System.Text.Json;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>A variable of a reference type: null, a reference to an earlier object, or an instance of any allowed type.</summary>
/// <param name="shapes">Those of its format.</param>
/// <param name="further">The types that it may hold beyond those that its declaration allows.</param>
internal class ReferenceShape<T>(ShapeSet shapes, Type[] further) : Shape<T?>
    where T : class
{
    private readonly Variants variants = new(shapes, typeof(T)) { Further = further };

    public override IEnumerable<Shape> Parts => variants.All.Select(variant => variant.Shape);

    public override IEnumerable<(Shape Shape, string? Member)> DeclaredParts =>
        variants
            .All.Where(variant => variant.Discriminator is null || !ApplicationTypes.IsFramework(typeof(T)))
            .Select(variant => (variant.Shape, (string?)null));

    public override bool HasUnknownParts => variants.HasGenerics;

    public override bool NeedsVisit => variants.IsOpen || variants.All.Any(variant => variant.Audit is not null);

    public override bool IsMutable => NeedsVisit;

    protected ShapeSet Shapes => shapes;

    public override void Write(ValueWriter writer, T? value)
    {
        if (value is null || (writer.IsChecking && IsTotal))
        {
            writer.Json.WriteNullValue();
            return;
        }

        WriteInstance(writer, variants.Of(value, writer), value);
    }

    public override T? Read(ref Utf8JsonReader json, ValueReader reader)
    {
        if (json.TokenType == JsonTokenType.Null)
        {
            return null;
        }

        if (!reader.HasReferences)
        {
            return (T?)ReadInstance(ref json, reader);
        }

        var start = reader.Start = reader.Origin + json.TokenStartIndex;
        if (reader.Origin > 0 && reader.Find(start) is T known && !IsValue(known))
        {
            json.Skip();
            return known;
        }

        if (json.TokenType == JsonTokenType.StartObject && ValueReader.TryEnterProperty(ref json, "$ref"u8))
        {
            var offset = json.GetInt64();
            var shared = reader.Resolve<T>(offset);
            ValueReader.ReadEndOfObject(ref json);
            if (reader.Coding.IsGuarded)
            {
                variants.RequireInput(shared.GetType());
            }

            // Equal values are stored once. If the next version lets them change, each must become an object of its own.
            return CodecContext.Current?.NextVersion is { } next && IsValue(shared) && GainsIdentity(shapes.In(next))
                ? reader.Reread(this, offset)
                : shared;
        }

        var outer = reader.BeginExtent();
        var value = ReadInstance(ref json, reader);
        reader.EndExtent(outer, start, reader.Origin + json.BytesConsumed, value);
        return (T?)value;
    }

    protected virtual void WriteInstance(ValueWriter writer, Variant variant, T value)
    {
        if (value is Array { Length: 0 } || !writer.TryAbbreviate(value, variant.Shape))
        {
            WriteTagged(writer, variant, value);
        }
    }

    protected virtual object? ReadInstance(ref Utf8JsonReader json, ValueReader reader) =>
        json.TokenType == JsonTokenType.StartObject
        && !(variants.IsAmbiguous && BeginsWithMember(json, reader))
        && ValueReader.TryEnterProperty(ref json, variants.DiscriminatorName)
            ? ReadTagged(ref json, reader)
            : variants.Untagged.ReadObject(ref json, reader);

    protected void WriteTagged(ValueWriter writer, Variant variant, T value)
    {
        var json = writer.Json;
        if (variant.Discriminator is null && !(variants.IsAmbiguous && TagsDefault()))
        {
            variant.Shape.WriteObject(writer, value);
            return;
        }

        json.WriteStartObject();
        if (variant.Discriminator is int number)
        {
            json.WriteNumber(variants.DiscriminatorName, number);
        }
        else
        {
            json.WriteString(variants.DiscriminatorName, (string?)variant.Discriminator);
        }

        if (variant.Shape is IMemberwiseShape memberwise)
        {
            memberwise.WriteMembers(writer, value);
        }
        else
        {
            json.WritePropertyName("$value"u8);
            variant.Shape.WriteObject(writer, value);
        }

        json.WriteEndObject();
    }

    private static object DiscriminatorAt(in Utf8JsonReader json) =>
        json.TokenType == JsonTokenType.Number ? json.GetInt32() : json.GetString() ?? "";

    private bool IsValue(T value) =>
        CollectionShapes.IsFixedList(value.GetType()) || variants.Find(value.GetType()) is { HasIdentity: false };

    private bool GainsIdentity(ShapeSet next) =>
        Reaches(part =>
            part is IMemberwiseShape
            && !part.HasIdentity
            && next.OfInstance(part.Type).Reaches(later => later.HasIdentity)
        );

    // If a member could be taken for the discriminator, format 5 writes a null one before it.
    private bool TagsDefault()
    {
        if (!shapes.IsPortable)
        {
            CodecContext.Caution(
                $"{TypeNames.Short(typeof(T))} has a member that is named like its type discriminator, and may be read as another type: {Cautions.RaiseFormat}"
            );
        }

        return shapes.IsPortable;
    }

    // Earlier formats wrote no discriminator before such a member.
    private bool BeginsWithMember(Utf8JsonReader ahead, ValueReader reader) =>
        (reader.Coding.IsPortable || CodecContext.Current is { IsRestoring: true })
        && ValueReader.TryEnterProperty(ref ahead, variants.DiscriminatorName)
        && (
            ahead.TokenType == JsonTokenType.Null
                ? !shapes.IsPortable
                : !variants.HasName(DiscriminatorAt(ahead)) && !HasDiscriminatorName(ahead)
        );

    // A subclass inherits the member, so its objects have the name twice.
    private bool HasDiscriminatorName(Utf8JsonReader rest)
    {
        while (
            rest.Read()
            && rest.TokenType == JsonTokenType.PropertyName
            && !rest.ValueTextEquals(variants.DiscriminatorName)
        )
        {
            rest.Skip();
        }

        return rest.TokenType == JsonTokenType.PropertyName;
    }

    private object? ReadTagged(ref Utf8JsonReader json, ValueReader reader)
    {
        var shape =
            json.TokenType == JsonTokenType.Null && shapes.IsPortable
                ? variants.Untagged
                : variants.Named(DiscriminatorAt(json), reader);
        if (shape is IMemberwiseShape memberwise)
        {
            return memberwise.ReadMembers(ref json, reader);
        }

        if (!ValueReader.TryEnterProperty(ref json, "$value"u8))
        {
            // It was stored before its class had a converter.
            return reader.IsStrict && shape.Unconverted is IMemberwiseShape fields
                ? fields.ReadMembers(ref json, reader)
                : throw new JsonException($"expected $value at offset {json.BytesConsumed}");
        }

        var value = shape.ReadObject(ref json, reader);
        ValueReader.ReadEndOfObject(ref json);
        return value;
    }
}
