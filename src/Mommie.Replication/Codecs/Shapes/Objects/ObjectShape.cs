using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>A class or struct, stored field by field.</summary>
internal sealed class ObjectShape<T>(ShapeSet shapes) : Shape<T>, IMemberwiseShape
{
    private static readonly bool HasCallbacks = typeof(T).IsAssignableTo(typeof(IJsonOnDeserialized));

    private static readonly bool HasFinalizer = TypeTraits.HasFinalizer(typeof(T));

    private static readonly bool IsProcessCache = TypeTraits.IsProcessCache(typeof(T));

    private StrongBox<Audit?>? audit;
    private bool? hasIdentity;
    private ConditionalWeakTable<CodecObserver, object?>? warned;

    public override IEnumerable<Shape> Parts =>
        Layout
            .Members.Select(member => member.Shape)
            .Concat(Layout.BaseCollection is { } collection ? [collection] : []);

    public override IEnumerable<(Shape Shape, string? Member)> DeclaredParts =>
        Layout.Members.Select(member => (member.Shape, ApplicationTypes.IsFramework(typeof(T)) ? null : member.Path));

    public override Audit? Audit => (audit ??= new(shapes.IsVerifying ? Layout.ChooseAudit() : null)).Value;

    public override bool HasIdentity =>
        hasIdentity ??= shapes.IsVerifying ? !typeof(T).IsValueType && !IsValue : Layout.HasIdentity;

    // A struct changes only as a part of its holder.
    public override bool IsMutable =>
        !typeof(T).IsValueType && (Layout.BaseCollection is not null || !TypeTraits.IsReadonly(typeof(T), shapes.View));

    public override bool HasLaterMembers => !Layout.Later.IsEmpty;

    public override bool ComparesParts => TypeTraits.HasValueEquality(typeof(T)) && !Layout.HasIgnored;

    bool IMemberwiseShape.IsConstant =>
        !IsMutable
        && Array.TrueForAll(Layout.Members, one => TypeTraits.IsCode(one.Member.Type) || one.Shape.IsImmutable);

    Constants IMemberwiseShape.Constants => Portable.Constants;

    IEnumerable<(string Name, StoredMember Member)> IMemberwiseShape.Members =>
        Layout.Members.Select(one => (System.Text.Encoding.UTF8.GetString(one.Utf8Name), one.Member));

    Shape? IMemberwiseShape.BaseCollection => Layout.BaseCollection;

    IEnumerable<string> IMemberwiseShape.StaticNames => typeof(T).IsValueType ? [] : Portable.Names;

    IEnumerable<string> IMemberwiseShape.ConstantNames => typeof(T).IsValueType ? [] : Portable.Constants.Names;

    // Nothing but ReferenceEquals tells such an object from a copy.
    private bool IsValue =>
        IsImmutable
        && ComparesParts
        && !Reaches(part => part.Audit is not null)
        && (TypeTraits.HasOwnEquals(typeof(T)) || !Reaches(part => !part.ComparesParts));

    private ObjectLayout<T> Layout => field ??= new(shapes);

    private StaticInstances<T> Statics => field ??= new(shapes, this, Layout);

    // One for all formats, so that a static object has one identity whichever caller mentions it.
    private PortableStatics<T> Portable => field ??= PortableStatics<T>.In(shapes.Portable);

    private InputConstructor<T> Input => field ??= new(shapes, Layout);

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

    bool IMemberwiseShape.HasName(object value) => !typeof(T).IsValueType && Portable.HasName(value);

    bool IMemberwiseShape.HasMember(ReadOnlySpan<byte> name) =>
        name.ToArray() is var wanted && Array.Exists(Layout.Members, one => one.Utf8Name.SequenceEqual(wanted));

    void IMemberwiseShape.SurveyStatics() => Portable.Survey();

    void IMemberwiseShape.InspectStatics(Inspector inspector, bool isDeclared) =>
        Statics.Inspect(inspector, isDeclared);

    void IMemberwiseShape.InspectVersion(Inspector inspector, bool isKey) =>
        PartialStatics<T>.Inspect(shapes.Portable, inspector, isKey);

    void IMemberwiseShape.InspectInput(Inspector inspector, string member) =>
        Input.Inspect(inspector, member, hasConstants: inspector.To.IsPortable && !Portable.Constants.IsEmpty);

    private void WriteMembers(ValueWriter writer, ref T value)
    {
        var mark =
            typeof(T).IsValueType || ReferenceEquals(value, writer.Coding.Unnamed) ? default
            : shapes.IsPortable ? Portable.MarkOf(value!, writer)
            : Statics.MarkOf(value!, writer);
        if (mark.Name is null)
        {
            WriteFields(writer, ref value);
        }
        else if (!mark.IsHint)
        {
            writer.Json.WriteString("$static"u8, mark.Name);
        }
        else
        {
            var (outer, audits) = (writer.IsHinted, writer.AuditCount);
            writer.Json.WriteString("$like"u8, mark.Name);
            writer.IsHinted = writer.Coding.IsPortable;
            WriteFields(writer, ref value);
            writer.AuditedHint ??= writer.IsHinted && writer.AuditCount > audits ? mark.Name : null;
            writer.IsHinted = outer;
        }
    }

    private void WriteFields(ValueWriter writer, ref T value)
    {
        if (Audit is { } needed)
        {
            if (IsProcessCache)
            {
                RefuseProcessCache(writer);
            }

            writer.Verify(value!, needed);
        }

        if (Layout.Absent.Count > 0 && !writer.Coding.IgnoresStatics)
        {
            WarnOfAbsentMembers();
        }

        if (!Layout.Later.IsEmpty && !writer.Coding.IgnoresStatics && !writer.IsHinted && !writer.IsSortKey)
        {
            NoteLaterMembers(writer, value!);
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

    private static void RefuseProcessCache(ValueWriter writer)
    {
        var refusal = writer.Refuse(
            "holds a time zone or calendar whose cache the whole process shares",
            "store its Id, or give the member a [JsonConverter]"
        );
        if (writer.Coding.IsPortable)
        {
            throw refusal;
        }

        if (!writer.Coding.IgnoresStatics)
        {
            CodecContext.Caution(refusal.Message);
        }
    }

    private void NoteLaterMembers(ValueWriter writer, object value)
    {
        if (writer.IsForAnyVersion && shapes.IsPortable)
        {
            writer.NeededVersion = Math.Max(writer.NeededVersion, Layout.Later.FindLost(value)?.Versions!.AddedIn ?? 0);
        }
        else if (CodecContext.Current is { Lost: { } lost } context && Layout.Later.FindAssigned(value) is { } member)
        {
            var (name, version) = ($"{TypeNames.Short(typeof(T))}.{member.SourceName}", member.Versions!.AddedIn);
            lost(
                new(
                    $"{name} has a value, which application version {context.Version} cannot store: "
                        + $"set it only from version {version} on, to which `mommie upgrade --to {version}` switches"
                )
                {
                    LaterMember = name,
                }
            );
        }
    }

    private void WarnOfAbsentMembers()
    {
        if (
            CodecContext.Current is { Observer: { } observer, Version: var version }
            && (warned ??= []).TryAdd(observer, null)
        )
        {
            PartialStatics<T>.Warnings(shapes.Portable).ToList().ForEach(observer.Caution);
            foreach (var member in Layout.Absent.Where(member => version < member.Versions!.AddedIn))
            {
                observer.Caution(
                    $"{TypeNames.Short(typeof(T))}.{member.SourceName} is neither stored nor returned before application version {member.Versions!.AddedIn}: once all replicas have this build, run `mommie upgrade --to {member.Versions.AddedIn}`"
                );
                if (
                    ComparesParts
                    && !TypeTraits.HasOwnEquals(typeof(T))
                    && shapes.OfVariable(member.Type).Parts.Any(part => part.HasIdentity && part.IsMutable)
                )
                {
                    observer.Caution(
                        $"the Equals of {TypeNames.Short(typeof(T))} compares its new member {member.SourceName} by reference, so this build may tell values apart that the old one does not: start it as null, or as an empty immutable collection"
                    );
                }
            }
        }
    }

    private T ReadMembers(ref Utf8JsonReader json, ValueReader reader)
    {
        if (typeof(T).IsValueType || (reader.Coding.IsPortable ? !reader.HasMarks : Statics.IsEmpty))
        {
            return Accepted(ReadFields(ref json, reader), reader);
        }

        if (ValueReader.TryEnterProperty(ref json, "$static"u8))
        {
            var name = json.GetString() ?? "";
            ValueReader.ReadEndOfObject(ref json);
            return Statics.Named(name, reader);
        }

        return shapes.IsVerifying && ValueReader.TryEnterProperty(ref json, "$like"u8) && json.GetString() is { } hint
            ? ReadHinted(ref json, reader, hint)
            : Accepted(ReadFields(ref json, reader), reader);
    }

    private T ReadHinted(ref Utf8JsonReader json, ValueReader reader, string hint)
    {
        if (!reader.Coding.IsPortable)
        {
            var value = ReadFields(ref json, reader);
            return Statics.TryFind(hint, ref value) ? value : Accepted(value, reader);
        }

        // The checks on input come first, so that they do not depend on whether this process has the static object.
        var outer = reader.BeginHinted();
        var copy = Accepted(ReadFields(ref json, reader), reader);
        return !reader.EndHinted(outer) ? copy
            : Portable.Constants.Named(hint, reader, isHint: true) is T constant ? constant
            : shapes.IsPortable ? Portable.Resolve(hint, copy, reader)
            : Portable.ResolveAgreed(hint, copy, reader);
    }

    private T Accepted(T value, ValueReader reader) =>
        reader.Coding.IsGuarded ? Input.Accept(value, reader.Coding.IsPortable) : value;

    private T ReadFields(ref Utf8JsonReader json, ValueReader reader)
    {
        var value = Allocate(ref json, reader);
        var members = Layout.Members;
        var firstRemoved = reader.RemovedCount;
        var (next, isMissing, properties) = (0, default(bool[]), default(object?[]));
        reader.Enter();
        while (json.Read() && json.TokenType != JsonTokenType.EndObject)
        {
            var index = next < members.Length && json.ValueTextEquals(members[next].Utf8Name) ? next : IndexOf(in json);
            if (index < 0)
            {
                SkipUnknown(ref json, reader, ref value);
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

        // An omitted default needs no constructor, which might change the objects that it is given.
        if (shapes.IsVerifying && isMissing is not null && !Layout.HasIgnored && Layout.LacksOnlyDefaults(isMissing))
        {
            isMissing = null;
        }

        var mustAccept = reader.Usage == Usage.Command && !reader.Coding.IsGuarded && Layout.Validates;
        var mayConvert = reader.Usage == Usage.Command && Layout.Converts;
        return
            isMissing is not null
            || mustAccept
            || mayConvert
            || HasCallbacks
            || Layout.HasIgnored
            || Layout.Absent.Count > 0
            ? Initialised(value!, isMissing, properties, mustAccept, reader, firstRemoved)
            : value;
    }

    private T Allocate(ref Utf8JsonReader json, ValueReader reader)
    {
        if (typeof(T).IsValueType)
        {
            return default!;
        }

        var instance = RuntimeHelpers.GetUninitializedObject(typeof(T));
        if (HasFinalizer && reader.Coding.IsGuarded)
        {
            // An exception in a finalizer ends the process, and input decides what the fields hold.
#pragma warning disable CA1816
            GC.SuppressFinalize(instance);
#pragma warning restore CA1816
        }

        reader.Register(reader.Start, instance);
        if (Layout.BaseCollection is IBaseClassShape collection)
        {
            ValueReader.EnterProperty(ref json, "$base"u8);
            collection.ReadInto(ref json, reader, instance);
            if ((shapes.IsVerifying && Layout.HasIgnored) || Layout.Absent.Count > 0)
            {
                Layout.CopyCaches(instance);
            }
        }

        return (T)instance;
    }

    private T Initialised(
        object instance,
        bool[]? isMissing,
        object?[]? properties,
        bool mustAccept,
        ValueReader reader,
        int firstRemoved
    )
    {
        void Initialise(object target)
        {
            Layout.Initialise(target, isMissing, properties, mustAccept, reader, firstRemoved);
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

    private void SkipUnknown(ref Utf8JsonReader json, ValueReader reader, ref T value)
    {
        var name = json.GetString()!;

        // A build that lacks the static instance still has its contents.
        var removed = Layout.Removed.GetValueOrDefault(name);
        if (removed?.Member.Field is not null)
        {
            // A later member may refer to an object in it, and an added one may be computed from it.
            json.Read();
            removed.Read(ref json, reader, ref value);
            return;
        }

        var isExpected =
            Layout.Ignored.Contains(name) || (shapes.IsVerifying && name == "$like") || removed is not null;
        if (!isExpected && (reader.IsStrict || Layout.Settable.Contains(name) || name == "$static"))
        {
            // Before format 5, this text can be an answer, on which replicas of different releases must agree.
            var removal = reader.Coding.IsPortable ? "[Versioned(RemovedIn = N)]" : "[JsonIgnore]";
            throw new UnsupportedValueException(
                $"the stored member '{name}' is no field of {TypeNames.Short(typeof(T))}, so its value would be lost: "
                    + $"mark a renamed member [JsonPropertyName(\"{name}\")], or keep a removed one as {removal}"
            );
        }

        if (!isExpected && reader.Usage == Usage.Command)
        {
            CodecContext.Caution(
                $"a command's member {Cautions.Quote(name)} is dropped, because {TypeNames.Short(typeof(T))} lacks it in this build or application version"
            );
        }

        json.Skip();
    }
}
