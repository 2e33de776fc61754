using System.Collections;
using System.Reflection;
using Mommie.Replication.Codecs.Shapes;

namespace Mommie.Replication.State;

/// <summary>A store that knows whether snapshots cover it.</summary>
internal interface IResettable
{
    /// <summary>How many entries it has; 0 if it is part of the state machine's snapshots.</summary>
    int DerivedCount { get; }

    /// <summary>Empties it, unless it is part of the state machine's snapshots.</summary>
    void ResetIfDerived();
}

/// <summary>Gives the fields that a state machine's <c>Restore</c> neglects the values that its constructor gave them, as a restart would.</summary>
/// <remarks>
/// Otherwise a lazy index would go on changing the objects of the replaced state, and a total that <c>Restore</c> adds up would grow with
/// each failed command. A field is reset only once a restore has shown it to be neglected, because a careful <c>Restore</c> may rely on
/// what it finds. Injected objects and the fields of <c>UseVersion</c>, which is not called again, are never reset.
/// </remarks>
internal sealed class InitialFields
{
    private const BindingFlags Declared =
        BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    private readonly HashSet<object> seen = new(ReferenceEqualityComparer.Instance);
    private readonly HashSet<string> made;
    private readonly HashSet<string> versioned;
    private readonly Type[] injected;
    private List<Part> parts = [];

    /// <param name="machine">A state machine that has just been constructed.</param>
    public InitialFields(object machine)
    {
        var types = OwnTypes(machine).ToList();
        var constructors = types.SelectMany(type => type.GetConstructors(Declared)).ToList();
        injected = [.. constructors.SelectMany(one => one.GetParameters()).Select(one => one.ParameterType)];
        made = [.. UsedBy(constructors).OfType<ConstructorInfo>().Select(one => $"{one.DeclaringType}")];
        var switches = types
            .SelectMany(type => type.GetMethods(Declared))
            .Where(method => method.Name.EndsWith("UseVersion", StringComparison.Ordinal));
        versioned = [.. UsedBy(switches).OfType<FieldInfo>().Select(NameOf)];
        Capture(machine);

        // The library's own Restore replaces the objects of the state, and nothing else.
        if (machine is ICheckedState)
        {
            NeglectAll();
        }
    }

    /// <summary>Whether some field has left its initial value, and would not be reset.</summary>
    public bool AreInDoubt => parts.Exists(part => !part.IsNeglected && !Equals(part.Observe(), part.Initial));

    /// <summary>The value of each field, and the size of each collection.</summary>
    public object?[] Observe() => parts.Count == 0 ? [] : [.. parts.Select(part => part.Observe())];

    /// <summary>Resets what is known to be neglected.</summary>
    public void Reset()
    {
        foreach (var part in parts)
        {
            if (part.IsNeglected)
            {
                part.Reset();
            }
        }
    }

    /// <summary>Notes what <c>Restore</c> has left otherwise than it was at the snapshot, and returns whether there is anything new.</summary>
    /// <param name="before">The result of <see cref="Observe"/> at that snapshot.</param>
    public bool FindNeglected(object?[] before)
    {
        var isFound = false;
        for (var i = 0; i < parts.Count && before.Length == parts.Count; i++)
        {
            if (parts[i] is { IsNeglected: false } part && part.Observe() is var now && !Equals(now, part.Initial))
            {
                // An object that is made on first use, and that Restore has not replaced, may refer to the state that it has.
                part.IsNeglected = now is null or ValueType or string
                    ? !Equals(now, before[i])
                    : part.Initial is null && ReferenceEquals(now, before[i]);
                isFound |= part.IsNeglected;
            }
        }

        return isFound;
    }

    /// <summary>Takes everything to be neglected, and returns whether that is news.</summary>
    public bool NeglectAll()
    {
        var isNews = parts.Exists(part => !part.IsNeglected);
        parts.ForEach(part => part.IsNeglected = true);
        return isNews;
    }

    /// <summary>Runs <c>UseVersion</c>. What it changes by virtual calls, which its code does not show, is never reset again.</summary>
    public void Exempt(Action useVersion)
    {
        var before = Observe();
        useVersion();
        parts = [.. parts.Where((part, i) => Equals(before[i], part.Observe()))];
    }

    private static IEnumerable<Type> OwnTypes(object value) =>
        ApplicationTypes
            .Bases(value.GetType())
            .Where(type => ApplicationTypes.IsOwned(type) && type.Assembly != typeof(InitialFields).Assembly);

    private static IEnumerable<MemberInfo> UsedBy(IEnumerable<MethodBase> methods) =>
        methods.SelectMany(MethodBodies.UsedBy);

    private static string NameOf(FieldInfo field) => $"{field.DeclaringType}.{field.Name}";

    private static bool IsUnchanging(object? value) =>
        value is null or ValueType or string or Array { Length: 0 }
        || value.GetType().Namespace == "System.Collections.Immutable";

    private static bool HoldsWatchers(Type collection) =>
        ApplicationTypes
            .Mentioned(collection)
            .Any(type =>
                type.IsAssignableTo(typeof(Delegate))
                || type.Namespace?.StartsWith("System.Threading", StringComparison.Ordinal) == true
            );

    // Others subscribe to an event, and set a property.
    private static bool IsSetByOthers(FieldInfo field) =>
        field.DeclaringType!.GetEvent(field.Name, Declared) is not null
        || (
            (field.FieldType.IsInterface || field.FieldType.IsAssignableTo(typeof(Delegate)))
            && (
                field.IsPublic
                || TypeNames.IsGenerated(field.DeclaringType)
                || field.Name.EndsWith("BackingField", StringComparison.Ordinal)
            )
        );

    private void Capture(object owner)
    {
        var fields = seen.Add(owner) ? OwnTypes(owner).SelectMany(type => type.GetFields(Declared)) : [];
        foreach (var field in fields.Where(field => !versioned.Contains(NameOf(field)) && !IsSetByOthers(field)))
        {
            var value = field.GetValue(owner);
            var known = parts.Count;
            if (
                value is not (null or ValueType)
                && made.Contains($"{value.GetType()}")
                && !Array.Exists(injected, type => type.IsInstanceOfType(value))
            )
            {
                CaptureContents(value);
            }

            // Any other object that the constructor made may be used up, as a completed task is.
            if (!field.IsInitOnly && (parts.Count > known || IsUnchanging(value)))
            {
                parts.Add(new(() => field.GetValue(owner), () => field.SetValue(owner, value)));
            }
        }
    }

    // A collection that the constructor has filled is a table of constants, or state that Restore replaces.
    private void CaptureContents(object value)
    {
        var type = value.GetType();
        if (value is IResettable store)
        {
            parts.AddRange(store.DerivedCount == 0 ? [new(() => store.DerivedCount, store.ResetIfDerived)] : []);
        }
        else if (type.Namespace?.StartsWith("System.Collections", StringComparison.Ordinal) == true)
        {
            if (
                type.GetProperty(nameof(ICollection.Count))?.GetMethod?.CreateDelegate<Func<int>>(value) is { } count
                && count() == 0
                && !HoldsWatchers(type)
                && type.GetMethod(nameof(IList.Clear), []) is { } clear
                && clear.ReturnType == typeof(void)
            )
            {
                parts.Add(new(() => count(), clear.CreateDelegate<Action>(value)));
            }
        }
        else if (TypeNames.DefinitionOf(type) == typeof(Lazy<>))
        {
            var initial = type.GetFields(Declared).ToDictionary(field => field, field => field.GetValue(value));
            var isCreated = type.GetProperty(nameof(Lazy<>.IsValueCreated))!;
            parts.Add(
                new(
                    () => isCreated.GetValue(value) is true ? value : null,
                    () => initial.ToList().ForEach(one => one.Key.SetValue(value, one.Value))
                )
            );
        }
        else
        {
            Capture(value);
        }
    }

    /// <summary>A field, or the contents of the object in it.</summary>
    private sealed record Part(Func<object?> Observe, Action Reset)
    {
        public object? Initial { get; } = Observe();

        public bool IsNeglected { get; set; }
    }
}
