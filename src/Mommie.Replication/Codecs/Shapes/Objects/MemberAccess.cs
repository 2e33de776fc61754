using System.Reflection;
using System.Reflection.Emit;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>Writes and reads one member of a <typeparamref name="TOwner"/>.</summary>
internal abstract class MemberAccess<TOwner>(StoredMember member, string name)
{
    private Shape? shape;

    public StoredMember Member => member;

    public byte[] Utf8Name { get; } = Encoding.UTF8.GetBytes(name);

    public Shape Shape =>
        shape ??=
            member.Attribute<JsonConverterAttribute>() is { } converter
            && (member.Property?.PropertyType ?? member.Type) == member.Type
                ? ShapeFactory.OfConverted(member.Type, converter)
                : ShapeFactory.OfVariable(member.Type);

    protected JsonEncodedText JsonName { get; } = JsonEncodedText.Encode(name, LegacyJson.Format1.Options.Encoder);

    protected string Path { get; } = $"{TypeNames.Short(typeof(TOwner))}.{member.SourceName}";

    public static MemberAccess<TOwner> Of(StoredMember member, string name) =>
        (MemberAccess<TOwner>)
            Activator.CreateInstance(typeof(Typed<>).MakeGenericType(typeof(TOwner), member.Type), member, name)!;

    public abstract void Write(ValueWriter writer, ref TOwner owner);

    /// <summary>Reads into the field; not for a property.</summary>
    public abstract void Read(ref Utf8JsonReader json, ValueReader reader, ref TOwner owner);

    private sealed class Typed<TValue>(StoredMember member, string name) : MemberAccess<TOwner>(member, name)
    {
        private readonly FieldOf? field = member.Field is null ? null : Compile(member.Field);
        private readonly bool isOptional = member.IsOptional;
        private Shape<TValue>? typed;

        private delegate ref TValue FieldOf(ref TOwner owner);

        private Shape<TValue> TypedShape => typed ??= (Shape<TValue>)Shape;

        public override void Write(ValueWriter writer, ref TOwner owner)
        {
            if (writer.IsChecking && TypedShape.IsTotal)
            {
                return;
            }

            var value = field is null ? (TValue)Member.Property!.GetValue(owner)! : field(ref owner);
            if (!isOptional || ObjectComparer.Difference(value, default(TValue)) is not null)
            {
                writer.Member = Path;
                writer.Json.WritePropertyName(JsonName);
                TypedShape.Write(writer, value);
            }
        }

        public override void Read(ref Utf8JsonReader json, ValueReader reader, ref TOwner owner) =>
            field!(ref owner) = TypedShape.Read(ref json, reader);

        // C# has no way to take the address of a private readonly field.
        private static FieldOf Compile(FieldInfo field)
        {
            var method = new DynamicMethod(
                field.Name,
                typeof(TValue).MakeByRefType(),
                [typeof(object), typeof(TOwner).MakeByRefType()],
                typeof(Codec).Module,
                skipVisibility: true
            );
            var code = method.GetILGenerator();
            code.Emit(OpCodes.Ldarg_1);
            if (!typeof(TOwner).IsValueType)
            {
                code.Emit(OpCodes.Ldind_Ref);
            }

            code.Emit(OpCodes.Ldflda, field);
            code.Emit(OpCodes.Ret);
            return method.CreateDelegate<FieldOf>(null);
        }
    }
}
