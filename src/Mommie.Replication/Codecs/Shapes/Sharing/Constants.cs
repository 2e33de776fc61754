using System.Reflection;
using System.Runtime.CompilerServices;
using System.Security.Cryptography;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>The instances of one class that format 5 stores by name, like the members of an enum.</summary>
internal sealed class Constants
{
    // Shared by all formats and versions, because it must be taken before the first command.
    private static readonly ConditionalWeakTable<object, Memento> Initial = [];

    // The constants with mutable parts that the present command holds, or has read from a dictionary.
    [ThreadStatic]
    private static HashSet<(Candidate Constant, bool IsStored)>? lent;

    [ThreadStatic]
    private static bool isExecuting;

    private readonly ShapeSet shapes;
    private readonly Shape shape;
    private readonly Candidate[] candidates;
    private readonly Candidate[] constants;
    private readonly Candidate[] undecided;
    private readonly bool mayChange;
    private readonly Func<string, StaticTable, object?> agreed;
    private readonly ConditionalWeakTable<StaticTable, ILookup<string?, Candidate>> byContents = [];

    /// <param name="shapes">Those of format 5.</param>
    /// <param name="shape">The class, field by field.</param>
    /// <param name="first">The class in version 1, and whether nothing in it can change there. A later member neither makes nor ends a constant.</param>
    /// <param name="agreed">Reads an entry of a service's table.</param>
    public Constants(
        ShapeSet shapes,
        Shape shape,
        (Shape Shape, bool IsFrozen) first,
        Func<string, StaticTable, object?> agreed
    )
    {
        (this.shapes, this.shape, this.agreed) = (shapes, shape, agreed);
        var (type, isFrozen, isImmutable) = (
            shape.Type,
            first.IsFrozen,
            first.Shape is IMemberwiseShape { IsConstant: true }
        );
        var isByReference = !type.IsValueType && !first.Shape.IsMutable && !ObjectComparer.OverridesEquals(type);
        var isDefault = isByReference
            ? isFrozen || isImmutable || !TypeTraits.HasPublicConstructor(type)
            : isFrozen && ApplicationTypes.IsOwned(type) && NeedsName(type);
        var own = type.IsValueType
            ? []
            : StaticConstants
                .InstancesOf(type)
                .GroupBy(field => field.DeclaringType)
                .SelectMany(owner => owner.OrderBy(field => field.MetadataToken))
                .ToList();
        var taken = new HashSet<string>();
        candidates =
        [
            .. from field in own.Union(
                type.IsValueType ? [] : shapes.Statics.Marked.Where(field => field.FieldType.IsAssignableFrom(type))
            )
            let member = StoredMember.OfStatic(field)
            let choice = shapes.Statics.ChoiceFor(member)
            let brief = member.Property is null ? member.Name : $"<{member.Name}>k__BackingField"
            let full = StaticObjects.NameOf(member)
            select new Candidate(
                member,
                isByReference && own.Contains(field) && taken.Add(brief) ? brief : full,
                full,
                choice ?? (isDefault && own.Contains(field)),
                choice is not null
            ),
        ];
        constants = Array.FindAll(candidates, one => one.IsConstant);
        undecided =
            isByReference
            || (
                !TypeTraits.HasValueEquality(type)
                && !type.GetProperties().Any(property => property.SetMethod?.IsPublic == true)
            )
                ? Array.FindAll(candidates, one => !one.IsChosen && !one.IsConstant && ApplicationTypes.IsOwned(type))
                : [];
        mayChange = shape is not IMemberwiseShape { IsConstant: true } && ApplicationTypes.IsOwned(type);
        HasCopies =
            !isByReference
            || !isImmutable
            || Array.Exists(constants, one => one.IsChosen && !own.Contains(one.Member.Field!));
    }

    public bool IsEmpty => constants.Length == 0;

    /// <summary>The stored names of those that this version has.</summary>
    public IEnumerable<string> Names =>
        from one in Instances
        where !shapes.View.IsBefore(one.Member.Versions)
        select one.Name;

    /// <summary>Whether an earlier format or version wrote their contents, so that stored values and old callers have copies.</summary>
    public bool HasCopies { get; }

    private IEnumerable<Candidate> Instances =>
        constants.Where(one => one.Value is { } value && value.GetType() == shape.Type && Find(value) == one);

    public static void BeginCommand() => isExecuting = true;

    /// <summary>
    /// Ends a command. Changing a value that was read from a dictionary must not change any entry, so a change to a constant is undone.
    /// Otherwise every entry with its name would show that change, until this replica restarts.
    /// </summary>
    public static void EndCommand()
    {
        isExecuting = false;
        if (lent is not { Count: > 0 } constants)
        {
            return;
        }

        lent = null;
        foreach (var (one, isStored) in constants.Where(one => !InitialOf(one.Constant.Value!).IsIntact))
        {
            // One that came in the command may be part of a small state by now, which stores its changes.
            if (isStored)
            {
                InitialOf(one.Value!).Revert();
            }

            CodecContext.Caution(Changed(one));
        }
    }

    /// <summary>Records the contents of those that could change.</summary>
    public void Survey()
    {
        foreach (var one in mayChange ? Instances : [])
        {
            IsIntact(one);
        }
    }

    /// <summary>Whether an object is a constant, and still has its initial contents.</summary>
    public bool Contains(object value) => Find(value) is { } one && IsIntact(one);

    /// <summary>The hint for an object that only a later version makes a constant. A caller sends that, which every version reads rightly.</summary>
    public string? EarlyHint(object value, VersionView view) =>
        view.Version == VersionView.Any
        && Find(value) is { } one
        && view.Converters < StaticObjects.AttributeOf(one.Member)?.AddedIn
            ? one.FullName
            : null;

    /// <summary>The name to write in place of an object; null if its contents have to be written.</summary>
    /// <exception cref="UnsupportedValueException">A dictionary is given a constant that has changed.</exception>
    public string? NameOf(object value, ValueWriter writer)
    {
        if (Find(value) is not { } one)
        {
            // As a key, a copy must find the same entries as the constant.
            return
                writer.Usage == Usage.Key
                && HasCopies
                && !IsEmpty
                && DigestOf(value) is { } digest
                && ByContents(writer.Coding.Table ?? StaticTable.Empty)[digest].ToList() is [var only]
                ? only.Name
                : null;
        }

        if (IsIntact(one))
        {
            return one.Name;
        }

        if (writer.Usage is not (Usage.Key or Usage.Value) || writer.Coding.IgnoresStatics)
        {
            CodecContext.Caution(
                $"a command has changed the constant {one.FullName}, and with it every value that holds it: change a copy, or mark it [StoredByName(false)]{Cautions.WithVersion}"
            );
            return null;
        }

        // Other entries hold only its name. They would show the change at this replica, and lose it at the next restart.
        InitialOf(value).Revert();
        throw new UnsupportedValueException(Changed(one));
    }

    /// <summary>The constant that a name of any format stands for; null if there is none.</summary>
    public object? Named(string name, ValueReader reader, bool isHint = false)
    {
        if (
            Array.Find(constants, one => one.Has(name)) is not { Value: not null } found
            || (isHint && shapes.View.IsBefore(found.Member.Versions))
            || (reader.Usage == Usage.Command && !shapes.View.Has(found.Member.Versions))
        )
        {
            return null;
        }

        if (mayChange && isExecuting && reader.Usage is Usage.Key or Usage.Value or Usage.Command && IsIntact(found))
        {
            (lent ??= []).Add((found, reader.Usage != Usage.Command));
        }

        return found.Value;
    }

    /// <summary>The static field of the class itself that has a name, whether or not it is a constant.</summary>
    public (string FullName, object? Value)? Declared(string name) =>
        Array.Find(candidates, one => one.Has(name)) is { } found ? (found.FullName, found.Value) : null;

    /// <summary>The name of a static object that looks like a constant but is none, unless an attribute says so.</summary>
    public string? UndecidedName(object value) => Find(undecided, value)?.FullName;

    /// <summary>A digest of the contents of each of the application's constants, by name.</summary>
    public IEnumerable<KeyValuePair<string, string>> Digests() =>
        from one in ApplicationTypes.IsOwned(shape.Type) ? Instances : []
        let digest = IsIntact(one) ? DigestOf(one.Value!) : null
        where digest is not null
        select KeyValuePair.Create(one.FullName, digest);

    private static string Changed(Candidate one) =>
        $"{one.FullName} is stored by name, so a change to it would be lost: change a copy, or mark it [StoredByName(false)]{Cautions.WithVersion}";

    // Its contents could not be stored, or not be sent in a command.
    private static bool NeedsName(Type type) =>
        StoredMember
            .Of(type)
            .Any(member =>
                !member.IsIgnored
                && member.Versions is not { AddedIn: > 1 }
                && (TypeTraits.IsCode(member.Type) || TypeTraits.IsLibraryInternal(member))
            );

    private static Memento InitialOf(object value) => Initial.GetValue(value, one => new([one]));

    // An alias is initialised after the field that it repeats, so the first match is the original.
    private static Candidate? Find(Candidate[] among, object value)
    {
        foreach (var one in among)
        {
            if (ReferenceEquals(one.Value, value))
            {
                return one;
            }
        }

        return null;
    }

    private Candidate? Find(object value) => Find(constants, value);

    private bool IsIntact(Candidate one) => !mayChange || InitialOf(one.Value!).IsIntact;

    // The copies keep the contents on which the members agreed at the upgrade, even if a later build changes the constant.
    private ILookup<string?, Candidate> ByContents(StaticTable table) =>
        byContents.GetValue(table, _ =>
            Instances
                .Where(one => !shapes.View.IsBefore(one.Member.Versions))
                .ToLookup(one => DigestOf(agreed(one.FullName, table) ?? one.Value!))
        );

    private string? DigestOf(object value)
    {
        try
        {
            return Convert.ToHexStringLower(SHA256.HashData(ValueWriter.Survey(shapes, shape, value).Bytes));
        }
        catch (Exception e) when (!LocalFaults.Includes(e))
        {
            return null;
        }
    }

    /// <param name="member">A static field that may hold an instance.</param>
    /// <param name="name">What is written for it. If format 3 has a name for it, that is kept, and so are the pages of its keys.</param>
    /// <param name="fullName">Its name with that of its class.</param>
    /// <param name="isConstant">Whether it travels by name.</param>
    /// <param name="isChosen">Whether an attribute says so.</param>
    private sealed class Candidate(StoredMember member, string name, string fullName, bool isConstant, bool isChosen)
    {
        public StoredMember Member => member;

        public string Name => name;

        public string FullName => fullName;

        public bool IsConstant => isConstant;

        public bool IsChosen => isChosen;

        // Null while its class is still being initialised.
        public object? Value => field ??= member.Field!.GetValue(null);

        public bool Has(string written) => written == name || written == fullName;
    }
}
