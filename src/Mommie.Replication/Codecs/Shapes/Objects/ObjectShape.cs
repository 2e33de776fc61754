using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>A class or struct, stored field by field.</summary>
internal sealed class ObjectShape<T> : Shape<T>, IMemberwiseShape
{
    private static readonly bool HasCallbacks = typeof(T).IsAssignableTo(typeof(IJsonOnDeserialized));

    private ObjectLayout<T>? layout;

    public override IEnumerable<Shape> Parts =>
        Layout
            .Members.Select(member => member.Shape)
            .Concat(Layout.BaseCollection is { } collection ? [collection] : []);

    public override bool HasIdentity => Layout.HasIdentity;

    private ObjectLayout<T> Layout => layout ??= new();

    public override void Write(ValueWriter writer, T value)
    {
        writer.Json.WriteStartObject();
        WriteMembers(writer, ref value);
        writer.Json.WriteEndObject();
    }

    public override T Read(ref Utf8JsonReader json, ValueReader reader)
    {
        ValueReader.Expect(in json, JsonTokenType.StartObject);
        return ReadMembers(ref json, reader);
    }

    void IMemberwiseShape.WriteMembers(ValueWriter writer, object value)
    {
        var typed = (T)value;
        WriteMembers(writer, ref typed);
    }

    object IMemberwiseShape.ReadMembers(ref Utf8JsonReader json, ValueReader reader) => ReadMembers(ref json, reader)!;

    private void WriteMembers(ValueWriter writer, ref T value)
    {
        foreach (var singleton in Layout.Singletons)
        {
            if (ReferenceEquals(singleton.GetValue(null), value))
            {
                writer.Json.WriteString("$static"u8, singleton.Name);
                return;
            }
        }

        var outer = writer.Member;
        writer.Enter();
        if (Layout.BaseCollection is { } collection)
        {
            writer.Json.WritePropertyName("$base"u8);
            collection.WriteObject(writer, value!);
        }

        foreach (var member in Layout.Members)
        {
            member.Write(writer, ref value);
        }

        writer.Leave();
        writer.Member = outer;
    }

    private T ReadMembers(ref Utf8JsonReader json, ValueReader reader)
    {
        if (Layout.Singletons.Length > 0 && ValueReader.TryEnterProperty(ref json, "$static"u8))
        {
            return ReadSingleton(ref json);
        }

        var value = Allocate(ref json, reader);
        var members = Layout.Members;
        var (next, isMissing, properties) = (0, default(bool[]), default(object?[]));
        reader.Enter();
        while (json.Read() && json.TokenType != JsonTokenType.EndObject)
        {
            var index = next < members.Length && json.ValueTextEquals(members[next].Utf8Name) ? next : IndexOf(in json);
            if (index < 0)
            {
                SkipUnknown(ref json, reader);
                continue;
            }

            isMissing ??= index == next ? null : MissingFrom(next);
            isMissing?[index] = false;
            next = index + 1;
            json.Read();
            if (members[index].Member.Field is null)
            {
                (properties ??= new object?[members.Length])[index] = members[index].Shape.ReadObject(ref json, reader);
            }
            else
            {
                members[index].Read(ref json, reader, ref value);
            }
        }

        reader.Leave();
        isMissing ??= next == members.Length ? null : MissingFrom(next);
        var mustAccept = reader.Usage == Usage.Command && Layout.Validates;
        return isMissing is not null || mustAccept || HasCallbacks || Layout.HasIgnored
            ? Initialised(value!, isMissing, properties, mustAccept, reader)
            : value;
    }

    private T Allocate(ref Utf8JsonReader json, ValueReader reader)
    {
        if (typeof(T).IsValueType)
        {
            return default!;
        }

        var instance = RuntimeHelpers.GetUninitializedObject(typeof(T));
        reader.Register(reader.Start, instance);
        if (Layout.BaseCollection is IBaseClassShape collection)
        {
            if (!ValueReader.TryEnterProperty(ref json, "$base"u8))
            {
                throw new JsonException($"expected $base at offset {json.BytesConsumed}");
            }

            collection.ReadInto(ref json, reader, instance);
        }

        return (T)instance;
    }

    private T Initialised(
        object instance,
        bool[]? isMissing,
        object?[]? properties,
        bool mustAccept,
        ValueReader reader
    )
    {
        void Initialise(object target)
        {
            Layout.Initialise(target, isMissing, properties, mustAccept);
            (target as IJsonOnDeserialized)?.OnDeserialized();
        }

        if (typeof(T).IsValueType)
        {
            Initialise(instance);
        }
        else
        {
            reader.WhenComplete(instance, Initialise);
        }

        return (T)instance;
    }

    private T ReadSingleton(ref Utf8JsonReader json)
    {
        var name = json.GetString();
        ValueReader.ReadEndOfObject(ref json);
        return Array.Find(Layout.Singletons, field => field.Name == name)?.GetValue(null) is T value
            ? value
            : throw new UnsupportedValueException(
                $"{TypeNames.Short(typeof(T))} has no static instance '{name}': restore its old name"
            );
    }

    private bool[] MissingFrom(int first) => [.. Layout.Members.Select((_, index) => index >= first)];

    private int IndexOf(ref readonly Utf8JsonReader json)
    {
        var index = Layout.Members.Length - 1;
        while (index >= 0 && !json.ValueTextEquals(Layout.Members[index].Utf8Name))
        {
            index--;
        }

        return index;
    }

    private void SkipUnknown(ref Utf8JsonReader json, ValueReader reader)
    {
        var name = json.GetString()!;
        if (!Layout.Ignored.Contains(name) && (reader.IsStrict || Layout.Settable.Contains(name) || name == "$static"))
        {
            throw new UnsupportedValueException(
                $"the stored member '{name}' is no field of {TypeNames.Short(typeof(T))}, so its value would be lost: "
                    + $"mark a renamed member [JsonPropertyName(\"{name}\")], or keep a removed one as [JsonIgnore]"
            );
        }

        json.Skip();
    }
}
