using System.Collections.Immutable;
using System.Reflection;
using System.Reflection.Emit;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>Writes and reads one member of a <typeparamref name="TOwner"/>.</summary>
internal abstract class MemberAccess<TOwner>(ShapeSet shapes, StoredMember member, string name)
{
    private Shape? shape;

    public StoredMember Member => member;

    public byte[] Utf8Name { get; } = Encoding.UTF8.GetBytes(name);

    public Shape Shape =>
        shape ??=
            member.Attribute<JsonConverterAttribute>() is { } converter
            && shapes.View.HasConverter(member.Versions)
            && (member.Property?.PropertyType ?? member.Type) == member.Type
                ? shapes.OfConverted(member.Type, converter)
                : ProtobufMessages.FindOneof(shapes, member)
                    ?? Unions.FindValue(shapes, member)
                    ?? shapes.OfVariable(member.Type);

    protected JsonEncodedText JsonName { get; } = JsonEncodedText.Encode(name, LegacyJson.Format1.Options.Encoder);

    public string Path { get; } = $"{TypeNames.Short(typeof(TOwner))}.{member.SourceName}";

    public static MemberAccess<TOwner> Of(ShapeSet shapes, StoredMember member, string name) =>
        ReflectionSupport.Instantiate<MemberAccess<TOwner>>(
            typeof(Typed<>),
            [typeof(TOwner), member.Type],
            shapes,
            member,
            name
        );

    public abstract void Write(ValueWriter writer, ref TOwner owner);

    /// <summary>Reads into the field; not for a property.</summary>
    public abstract void Read(ref Utf8JsonReader json, ValueReader reader, ref TOwner owner);

    private sealed class Typed<TValue>(ShapeSet shapes, StoredMember member, string name)
        : MemberAccess<TOwner>(shapes, member, name)
    {
        private readonly FieldOf? field = member.Field is null ? null : Compile(member.Field);
        private readonly bool isOptional = member.IsOptional;
        private readonly bool isAdded = member.Versions?.AddedIn > 1;
        private readonly bool mayBeOmitted =
            shapes.IsVerifying && ApplicationTypes.Mentioned(member.Type).Any(IsBehaviour);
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
            if (!isOptional || !IsDefault(writer, value))
            {
                writer.Member = Path;
                if (!mayBeOmitted || value is null || !TryOmit(writer, value))
                {
                    writer.Json.WritePropertyName(JsonName);
                    var start = writer.Repeats.Position;
                    TypedShape.Write(writer, value);
                    if (isAdded && writer.Coding.IsForCall)
                    {
                        writer.Repeats.Hide(start);
                    }
                }
            }
        }

        public override void Read(ref Utf8JsonReader json, ValueReader reader, ref TOwner owner) =>
            field!(ref owner) = TypedShape.Read(ref json, reader);

        // A default ImmutableArray cannot be enumerated.
        private static bool IsDefault(ValueWriter writer, TValue value) =>
            writer.Coding.Shapes.IsVerifying
            && (
                !EqualityComparer<TValue>.Default.Equals(value, default)
                || TypeNames.DefinitionOf(typeof(TValue)) == typeof(ImmutableArray<>)
            )
                ? EqualityComparer<TValue>.Default.Equals(value, default)
                : ObjectComparer.Difference(value, default(TValue)) is null;

        private static bool IsBehaviour(Type type) =>
            TypeTraits.IsForeign(type)
            || (!type.IsPrimitive && type.IsValueType && TypeTraits.IsOpaque(type))
            || (type.IsInterface && ApplicationTypes.IsFramework(type) && CollectionShapes.DefaultOf(type) is null);

        // The owner's constructor runs if a member is missing, and may well make the same delegate or Regex again.
        private bool TryOmit(ValueWriter writer, TValue value)
        {
            var audit =
                value is Delegate || writer.IsProbe ? Audits.Delegate
                : writer.Probe(TypedShape, value)?.Fault is var (reason, fix) ? Audits.Omitted(reason, fix)
                : null;
            return writer.Verify(value!, audit);
        }

        // C# has no way to take the address of a private readonly field.
        private static FieldOf Compile(FieldInfo field)
        {
            ReflectionSupport.RequireEmit();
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
