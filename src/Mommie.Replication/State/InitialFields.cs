using System.Collections;
using System.Reflection;
using Mommie.Replication.Codecs;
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

/// <summary>Makes a state machine as good as new before <c>Restore</c>, if that neglects some of its fields.</summary>
/// <remarks>
/// Otherwise a lazy index would go on changing the objects of the replaced state, and a total that <c>Restore</c> adds up would grow with
/// each failed command. It resets all fields or none: a flag that is reset without what it guards gives a state that no restart does,
/// and breaks a correct machine. The fields of <c>UseVersion</c> stay, since that is not called again.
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
    private bool isNeglected;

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
        if (!TryCaptureFields(machine))
        {
            parts.Clear();
        }

        // The library's own Restore replaces the objects of the state, and nothing else.
        isNeglected = machine is ICheckedState;
    }

    /// <summary>Whether some field has left its initial value, and would not be reset.</summary>
    public bool AreInDoubt => !isNeglected && parts.Exists(part => !Equals(part.Observe(), part.Initial));

    /// <summary>The value of each field, and the size of each collection.</summary>
    public object?[] Observe() => parts.Count == 0 ? [] : [.. parts.Select(part => part.Observe())];

    /// <summary>Resets all fields, once one is known to be neglected. A careful <c>Restore</c> may rely on what it finds.</summary>
    public void Reset()
    {
        if (isNeglected)
        {
            parts.ForEach(part => part.Reset());
        }
    }

    /// <summary>Whether <c>Restore</c> has just been found to leave a field otherwise than it was at the snapshot.</summary>
    /// <param name="before">The result of <see cref="Observe"/> at that snapshot.</param>
    public bool FindNeglected(object?[] before) =>
        !isNeglected
        && before.Length == parts.Count
        && parts.Where((part, i) => part.IsNeglected(before[i])).Any()
        && NeglectAll();

    /// <summary>Has all later restores begin with a reset, and returns whether that changes anything.</summary>
    public bool NeglectAll()
    {
        (var isNews, isNeglected) = (!isNeglected && parts.Count > 0, true);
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

    private static bool IsIn(Type type, params string[] namespaces) =>
        Array.Exists(namespaces, name => type.Namespace?.StartsWith(name, StringComparison.Ordinal) == true);

    // Objects in which a state machine keeps nothing: constants, codecs, locks, loggers, options and metrics.
    private static bool IsStateless(object? value) =>
        value
            is null
                or ValueType
                or string
                or Delegate
                or Lock
                or Array { Length: 0 }
                or Microsoft.Extensions.Logging.ILogger
        || value.GetType() is var type
            && (
                type == typeof(object)
                || IsIn(
                    type,
                    "System.Collections.Immutable",
                    "System.Collections.Frozen",
                    "System.Diagnostics",
                    "Microsoft.Extensions.Options"
                )
                || (value is not IResettable && type.Assembly == typeof(InitialFields).Assembly)
                || (
                    ApplicationTypes.IsOwned(type)
                    && HeldObjects.ValueOf(() =>
                        ShapeSet.For(type, ServiceFormat.Portable, 1).OfInstance(type).IsImmutable
                    )
                        is true
                )
            );

    private bool TryCaptureFields(object owner)
    {
        var fields = seen.Add(owner) ? OwnTypes(owner).SelectMany(type => type.GetFields(Declared)) : [];
        foreach (var field in fields.Where(field => !versioned.Contains(NameOf(field))))
        {
            var value = field.GetValue(owner);
            if (
                field.DeclaringType!.GetEvent(field.Name, Declared) is not null
                || !(IsStateless(value) || TryCapture(value!))
            )
            {
                return false;
            }

            if (!field.IsInitOnly)
            {
                parts.Add(new(() => field.GetValue(owner), () => field.SetValue(owner, value)));
            }
        }

        return true;
    }

    private bool TryCapture(object value)
    {
        var type = value.GetType();
        if (!made.Contains($"{type}") || Array.Exists(injected, one => one.IsInstanceOfType(value)))
        {
            return false;
        }

        if (value is IResettable store)
        {
            parts.AddRange(store.DerivedCount == 0 ? [new(() => store.DerivedCount, store.ResetIfDerived)] : []);
            return true;
        }

        if (TypeNames.DefinitionOf(type) == typeof(Lazy<>))
        {
            var initial = type.GetFields(Declared).ToDictionary(field => field, field => field.GetValue(value));
            var isCreated = type.GetProperty(nameof(Lazy<>.IsValueCreated))!;
            parts.Add(
                new(
                    () => isCreated.GetValue(value) is true ? value : null,
                    () => initial.ToList().ForEach(one => one.Key.SetValue(value, one.Value))
                )
            );
            return true;
        }

        return IsIn(type, "System.Collections")
            ? TryCaptureEmpty(value)
            : ApplicationTypes.IsOwned(type) && TryCaptureFields(value);
    }

    // Others add to a list of watchers, which must not be emptied.
    private bool TryCaptureEmpty(object collection)
    {
        var type = collection.GetType();
        if (
            type.GetProperty(nameof(ICollection.Count))?.GetMethod?.CreateDelegate<Func<int>>(collection)
                is not { } count
            || count() > 0
            || ApplicationTypes
                .Mentioned(type)
                .Any(item => item.IsAssignableTo(typeof(Delegate)) || IsIn(item, "System.Threading"))
            || type.GetMethod(nameof(IList.Clear), []) is not { ReturnType.Name: "Void" } clear
        )
        {
            return false;
        }

        parts.Add(new(() => count(), clear.CreateDelegate<Action>(collection)));
        return true;
    }

    /// <summary>A field, or the contents of the object in it.</summary>
    private sealed record Part(Func<object?> Observe, Action Reset)
    {
        public object? Initial { get; } = Observe();

        // An object that is made on first use, and that Restore has not replaced, may refer to the state that it has.
        public bool IsNeglected(object? before) =>
            Observe() is var now
            && !Equals(now, Initial)
            && (
                now is null or ValueType or string
                    ? !Equals(now, before)
                    : Initial is null && ReferenceEquals(now, before)
            );
    }
}
