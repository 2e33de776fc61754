using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.Json.Serialization;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>What is stored of a class or struct, and how the rest is initialised.</summary>
internal sealed class ObjectLayout<T>
{
    private const BindingFlags Any = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic;

    // A constructor rarely changes anything far from its arguments.
    private const int MaxGuardedObjects = 256;

    private readonly (int Member, object? Default)[] parameters;
    private readonly FieldInfo[] unstored;
    private readonly (int Parameter, FieldInfo Field)[] removedFields;
    private readonly bool inventsArguments;
    private readonly VersionedMembers versioned;
    private readonly MemberConversions conversions;

    public ObjectLayout(ShapeSet shapes)
    {
        var fields = StoredMember.Of(typeof(T)).ToList();
        var computed = StoredMember.ComputedOf(typeof(T)).ToList();
        Absent = [.. fields.Concat(computed).Where(member => !shapes.View.Has(member.Versions))];
        unstored =
        [
            .. fields.Where(member => member.IsIgnored || Absent.Contains(member)).Select(member => member.Field!),
        ];
        Removed = Absent
            .Where(member => !shapes.View.IsBefore(member.Versions))
            .DistinctBy(member => member.Name)
            .ToDictionary(member => member.Name, member => MemberAccess<T>.Of(shapes, member, member.Name));

        var root = TypeTraits.FrameworkBase(typeof(T));
        BaseCollection = root == typeof(T) ? null : shapes.Collections.Find(root);
        Constructor = BaseCollection is null ? ChooseConstructor([.. fields, .. computed]) : null;
        versioned = new(typeof(T), Constructor ?? typeof(T).GetConstructor(Any, []));
        versioned.RequireDistinctFields(fields, computed);
        conversions = new(fields, shapes, Fresh);
        Later = new(shapes, Fresh);
        var bound = Constructor?.GetParameters() ?? [];
        fields.RemoveAll(Absent.Contains);
        computed.RemoveAll(Absent.Contains);

        // An ignored field may be stored in another form, by a property that converts it.
        HasIgnored = fields.Exists(member => member.IsIgnored);
        var settable = computed
            .Where(m => !m.IsIgnored)
            .Where(m => m.Property!.CanWrite || bound.Any(p => StoredMember.AreAlike(p.Name ?? "", m.SourceName)))
            .ToList();
        var stored = fields.Where(member => !member.IsIgnored).Concat(HasIgnored ? settable : []).ToList();
        var taken = new HashSet<string>();
        Members = [.. stored.Select(member => MemberAccess<T>.Of(shapes, member, UniqueName(member, taken)))];
        Ignored = [.. fields.Concat(computed).Where(member => member.IsIgnored).Select(member => member.Name)];
        Settable = [.. settable.Select(member => member.Name)];
        parameters =
        [
            .. bound.Select(p =>
                (
                    stored.FindIndex(m => Binds(p, m)),
                    !p.HasDefaultValue ? null
                    : shapes.IsPortable || shapes.Versions.Count > 1 ? DefaultOf(p)
                    : p.DefaultValue
                )
            ),
        ];
        removedFields =
        [
            .. Removed
                .Values.Select(one => one.Member)
                .Where(one => one.Field is not null)
                .Select(one => (Array.FindIndex(bound, p => Binds(p, one)), one.Field!)),
        ];
        inventsArguments = bound.Any(p => !p.HasDefaultValue && !stored.Concat(Absent).Any(member => Binds(p, member)));
        Validates =
            Constructor is { IsPublic: true }
            && bound.Length > 0
            && parameters.Zip(bound).All(p => p.First.Member >= 0 || IsAbsent(p.Second));

        var isImmutable = BaseCollection is null && stored.TrueForAll(member => member.Field?.IsInitOnly != false);
        var hasValueEquality = typeof(T).IsValueType || ObjectComparer.OverridesEquals(typeof(T));
        HasIdentity =
            !typeof(T).IsValueType
            && (typeof(T) == typeof(object) || !isImmutable || (!hasValueEquality && fields.Count > 0));
        Singletons = isImmutable && !hasValueEquality ? [.. StaticConstants.InstancesOf(typeof(T))] : [];
    }

    public MemberAccess<T>[] Members { get; }

    /// <summary>The one that initialises the members that are not stored.</summary>
    public ConstructorInfo? Constructor { get; }

    /// <summary>The shape of the framework collection from which the class derives, if it does.</summary>
    public Shape? BaseCollection { get; }

    public HashSet<string> Ignored { get; }

    /// <summary>The members that only other application versions have.</summary>
    public List<StoredMember> Absent { get; }

    public LaterMembers<T> Later { get; }

    /// <summary>Those of earlier versions, by name.</summary>
    public Dictionary<string, MemberAccess<T>> Removed { get; }

    /// <summary>The properties that format 1 stored instead of their fields.</summary>
    public HashSet<string> Settable { get; }

    public bool HasIgnored { get; }

    /// <summary>Whether a public constructor takes the members, and so may check a command.</summary>
    public bool Validates { get; }

    /// <summary>Format 2's guess whether a program can tell a shared instance from two equal ones.</summary>
    public bool HasIdentity { get; }

    /// <summary>In format 2, the static instances of a class with readonly fields that is compared by reference, as an enum's members are.</summary>
    public FieldInfo[] Singletons { get; }

    /// <summary>The default of an optional parameter. Reflection gives that of a nullable enum as a number.</summary>
    public static object? DefaultOf(ParameterInfo parameter) =>
        Nullable.GetUnderlyingType(parameter.ParameterType) is { IsEnum: true } type
        && parameter.DefaultValue is { } number
            ? Enum.ToObject(type, number)
            : parameter.DefaultValue;

    /// <summary>Whether a parameter belongs to an absent member, and can be left at its default.</summary>
    public bool IsAbsent(ParameterInfo parameter) =>
        parameter.HasDefaultValue && Absent.Exists(member => Binds(parameter, member));

    /// <summary>Whether a member has <see cref="VersionedAttribute.From"/>.</summary>
    public bool Converts => conversions.IsNeeded;

    public bool LacksOnlyDefaults(bool[] isMissing) =>
        Members.Where((_, index) => isMissing[index]).All(one => one.Member.IsOptional);

    /// <summary>Why format 4 verifies an instance; null if it is plain.</summary>
    public Audit? ChooseAudit() =>
        BaseCollection is { } collection ? Audits.CollectionSubclass(collection.Type)
        : Array.Exists(Members, one => TypeTraits.IsLibraryInternal(one.Member)) ? Audits.Library(typeof(T))
        : typeof(T).IsExplicitLayout ? Audits.Overlaid
        : typeof(T).IsAssignableTo(typeof(IJsonOnDeserialized))
        || Array.Exists(Members, one => one.Member.Field is null)
        || (HasIgnored && Array.Exists(parameters, p => p.Member >= 0 && !Members[p.Member].Shape.IsImmutable))
            ? Audits.Callbacks
        : HasIgnored && parameters.Length > 0
            ? Audits.ConstructedCache((original, copy) => !LacksCache(original, copy) || Constructs(copy))
        : null;

    /// <summary>Runs the constructor on an object that has been read, so that it initialises the fields that were not.</summary>
    /// <param name="instance">The object, or the boxed struct.</param>
    /// <param name="isMissing">By member, whether the input lacked it; null if it lacked none.</param>
    /// <param name="properties">By member, the values that were read for properties.</param>
    /// <param name="mustAccept">Whether the constructor's exceptions reject the input.</param>
    /// <param name="reader">That of its document.</param>
    /// <param name="firstRemoved">Where the values of its parts begin in <see cref="ValueReader.Removed"/>.</param>
    public void Initialise(
        object instance,
        bool[]? isMissing,
        object?[]? properties,
        bool mustAccept,
        ValueReader reader,
        int firstRemoved
    )
    {
        var coding = reader.Coding;
        var old =
            conversions.IsNeeded || coding.Usage == Usage.Command
                ? Array.ConvertAll(removedFields, one => new RemovedValue(
                    instance,
                    one.Field,
                    one.Field.GetValue(instance)
                ))
                : [];
        var values = new object?[Members.Length];
        for (var i = 0; i < values.Length; i++)
        {
            values[i] = Members[i].Member.Field is { } field ? field.GetValue(instance) : properties?[i];
        }

        var arguments = Array.ConvertAll(parameters, p =>
            p.Member >= 0 && IsRead(p.Member) ? values[p.Member] : p.Default
        );

        TakeRemoved(instance, isMissing is null ? null : arguments);

        // The constructor gets the stored objects, since a new member may keep one. They already show what it did to them the first time.
        var given =
            isMissing is not null || (Absent.Count > 0 && !mustAccept)
                ? new Memento(arguments, MaxGuardedObjects, instance)
                : null;
        var hasThrown = false;
        try
        {
            Constructor?.Invoke(instance, BindingFlags.DoNotWrapExceptions, null, arguments, null);
        }
        catch (Exception e) when (!mustAccept && LegacyJson.IsRefusal(e))
        {
            // A stored object may have moved beyond what its constructor allows.
            hasThrown = true;
        }

        foreach (var (parameter, field) in removedFields.Where(one => one.Parameter >= 0 && isMissing is not null))
        {
            field.SetValue(instance, parameters[parameter].Default);
        }

        if (coding.Usage != Usage.General && given is not null)
        {
            versioned.RequireInitialised(
                instance,
                Lacking(coding.IsPortable ? isMissing : null),
                hasThrown || inventsArguments
            );
        }

        if (coding.IsPortable || Absent.Count > 0)
        {
            given?.Revert();
        }
        else if (given is { IsIntact: false })
        {
            CodecContext.Caution(
                $"the constructor of {TypeNames.Short(typeof(T))} changes a stored member when it initialises a new one: {Cautions.RaiseFormat}"
            );
        }

        var made = isMissing is null
            ? unstored
            : [.. unstored, .. Members.Where((_, i) => !IsRead(i)).Select(one => one.Member.Field).OfType<FieldInfo>()];
        for (var i = values.Length - 1; i >= 0; i--)
        {
            if (Members[i].Member is { Field: { } field } && IsRead(i))
            {
                RedirectViews(instance, Members[i], values[i], made, coding.IsPortable || Absent.Count > 0);
                field.SetValue(instance, values[i]);
            }
            else if (Members[i].Member.Property is { CanWrite: true } property && IsRead(i))
            {
                property.SetValue(instance, values[i]);
            }
        }

        Convert(
            instance,
            old,
            member => Array.FindIndex(Members, one => one.Member == member) is >= 0 and var index && !IsRead(index),
            reader,
            firstRemoved
        );

        bool IsRead(int member) => isMissing?[member] != true || Members[member].Member.IsOptional;
    }

    /// <summary>Gives an instance of a collection's subclass its declared caches. Its constructor cannot run on it, since that would empty it.</summary>
    public void CopyCaches(object instance)
    {
        if (typeof(T).GetConstructor(Any, [])?.Invoke(null) is { } fresh)
        {
            Array.ForEach(unstored, field => field.SetValue(instance, field.GetValue(fresh)));
        }
    }

    private static List<FieldInfo> Caches() =>
        [.. StoredMember.Of(typeof(T)).Where(member => member.IsIgnored).Select(member => member.Field!)];

    private static bool LacksCache(object original, object copy) =>
        Caches().Exists(field => field.GetValue(original) is not null && field.GetValue(copy) is null);

    private object Fresh()
    {
        var instance = System.Runtime.CompilerServices.RuntimeHelpers.GetUninitializedObject(typeof(T));
        Constructor?.Invoke(
            instance,
            BindingFlags.DoNotWrapExceptions,
            null,
            Array.ConvertAll(parameters, p => p.Default),
            null
        );
        return instance;
    }

    // An older caller sends a removed member instead of its successor. The constructor converts it, as it did for the stored values.
    private void TakeRemoved(object instance, object?[]? arguments)
    {
        foreach (var (parameter, field) in BaseCollection is null ? removedFields : [])
        {
            if (parameter >= 0)
            {
                arguments?[parameter] = field.GetValue(instance);
            }

            field.SetValue(instance, null);
        }
    }

    // It comes last, so that a conversion sees the initial values of other new members. The removed members of the object and of its
    // parts get their values back meanwhile.
    private void Convert(
        object instance,
        RemovedValue[] old,
        Func<StoredMember, bool> isMissing,
        ValueReader reader,
        int firstRemoved
    )
    {
        var isCommand = reader.Usage == Usage.Command;
        if (conversions.IsNeeded)
        {
            var ofParts = isCommand ? reader.Removed[firstRemoved..] : [];
            List<RemovedValue> others = [.. old, .. ofParts];
            void Swap() => others = others.ConvertAll(one => one.Swap());
            Swap();
            conversions.Apply(instance, isMissing, reader.Usage, new(ofParts, Swap));
            Swap();
            old = [.. others.Take(old.Length)];
        }

        if (isCommand && !typeof(T).IsValueType)
        {
            Array.ForEach(old, reader.Removed.Add);
        }
    }

    // The members whose initial values become state: those that a document lacks, and those that the present switch adds.
    private IEnumerable<StoredMember> Lacking(bool[]? isMissing) =>
        Members
            .Where((one, i) => isMissing?[i] == true && !one.Member.IsOptional)
            .Select(one => one.Member)
            .Concat(Absent.Where(one => one.Versions!.AddedIn == CodecContext.Current?.NextVersion));

    // Makes the members that the constructor has just made show the stored object, instead of the one that it replaces.
    private void RedirectViews(
        object instance,
        MemberAccess<T> member,
        object? stored,
        FieldInfo[] made,
        bool isEnabled
    )
    {
        var field = member.Member.Field!;
        if (
            made.Length == 0
            || stored is null or ValueType
            || member.Shape.IsImmutable
            || field.GetValue(instance) is not { } replaced
            || ReferenceEquals(replaced, stored)
            || replaced.GetType() != stored.GetType()
            || Views.Of(replaced, instance, made) is not { Count: > 0 } views
            || IsShared(field, replaced)
        )
        {
            return;
        }

        if (isEnabled)
        {
            views.ForEach(view => view.Field.SetValue(view.Holder, stored));
        }
        else
        {
            CodecContext.Caution(
                $"after a restore, a collection that wraps {member.Path} no longer reflects changes to it: {Cautions.RaiseFormat}"
            );
        }
    }

    // Whether every instance starts with this same object, such as a static default. Its other holders are not ours to change.
    private bool IsShared(FieldInfo field, object initial)
    {
        var other = RuntimeHelpers.GetUninitializedObject(typeof(T));
#pragma warning disable CA1816 // It may never be fully constructed.
        GC.SuppressFinalize(other);
#pragma warning restore CA1816
        try
        {
            Constructor?.Invoke(other, Array.ConvertAll(parameters, p => p.Default));
        }
        catch (TargetInvocationException)
        {
            // Field initialisers run before the constructor checks its arguments.
        }

        return ReferenceEquals(field.GetValue(other), initial);
    }

    // A cache may be missing because it is filled on first use, or because the constructor has refused the stored members.
    private bool Constructs(object value)
    {
        try
        {
            Constructor!.Invoke(
                Array.ConvertAll(parameters, p =>
                    p.Member >= 0 ? Members[p.Member].Member.Field!.GetValue(value) : p.Default
                )
            );
            return true;
        }
        catch (TargetInvocationException)
        {
            return false;
        }
    }

    private static bool Binds(ParameterInfo parameter, StoredMember member) =>
        StoredMember.AreAlike(parameter.Name ?? "", member.SourceName)
        && parameter.ParameterType.IsAssignableFrom(member.Type);

    // A leading $ is doubled, since the codec's own properties have one.
    private static string UniqueName(StoredMember member, HashSet<string> taken)
    {
        var name = member.Name.StartsWith('$') ? "$" + member.Name : member.Name;
        while (!taken.Add(name))
        {
            name = "base." + name;
        }

        return name;
    }

    private static ConstructorInfo? ChooseConstructor(List<StoredMember> members) =>
        typeof(T)
            .GetConstructors(Any)
            .Where(c => c.GetParameters().All(p => !p.ParameterType.IsByRefLike && !p.ParameterType.IsPointer))
            .Where(c => c.GetParameters() is not [var only] || only.ParameterType != typeof(T))
            .OrderByDescending(c => c.IsDefined(typeof(JsonConstructorAttribute)))
            .ThenByDescending(c => c.GetParameters().Length == 0)
            .ThenBy(c => c.GetParameters().Count(p => !members.Exists(member => Binds(p, member))))
            .ThenByDescending(c => c.GetParameters().Length)
            .ThenBy(c => c.MetadataToken)
            .FirstOrDefault();
}
