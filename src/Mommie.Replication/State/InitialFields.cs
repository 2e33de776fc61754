using System.Collections;
using System.Reflection;
using Mommie.Replication.Codecs.Shapes;

namespace Mommie.Replication.State;

/// <summary>A store that knows whether snapshots cover it.</summary>
internal interface IResettable
{
    bool IsEmpty { get; }

    /// <summary>Empties it, unless it is part of the state machine's snapshots.</summary>
    void ResetIfDerived();
}

/// <summary>Gives a state machine's fields the values that its constructor gave them, so that <c>Restore</c> finds what it finds at a restart.</summary>
/// <remarks>
/// Otherwise a lazy index would go on changing the objects of the replaced state, and a total that <c>Restore</c> adds up would grow with
/// each failed command. A machine that survives a restart cannot depend on what this discards. It leaves alone what others may own or
/// set: injected objects, delegates and services, and the fields of <c>UseVersion</c>, which is not called again.
/// </remarks>
internal sealed class InitialFields
{
    private const BindingFlags Declared =
        BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    private readonly List<Action> resets = [];
    private List<(object Owner, FieldInfo Field, object? Value)> fields = [];
    private readonly HashSet<object> seen = new(ReferenceEqualityComparer.Instance);
    private readonly HashSet<string> made;
    private readonly HashSet<string> versioned;

    /// <param name="machine">A state machine that has just been constructed.</param>
    public InitialFields(object machine)
    {
        var types = OwnTypes(machine).ToList();
        made =
        [
            .. UsedBy(types.SelectMany(type => type.GetConstructors(Declared)))
                .OfType<ConstructorInfo>()
                .Select(one => NameOf(one.DeclaringType!)),
        ];
        var switches = types
            .SelectMany(type => type.GetMethods(Declared))
            .Where(method => method.Name.EndsWith("UseVersion", StringComparison.Ordinal));
        versioned = [.. UsedBy(switches).OfType<FieldInfo>().Select(NameOf)];
        Capture(machine);
    }

    public void Reset()
    {
        fields.ForEach(one => one.Field.SetValue(one.Owner, one.Value));
        resets.ForEach(reset => reset());
    }

    /// <summary>Runs <c>UseVersion</c>. The fields that it changes by virtual calls, which its code does not show, are never reset again.</summary>
    public void Exempt(Action useVersion)
    {
        var before = fields.ConvertAll(one => one.Field.GetValue(one.Owner));
        useVersion();
        fields = [.. fields.Where((one, i) => Equals(before[i], one.Field.GetValue(one.Owner)))];
    }

    private static IEnumerable<Type> OwnTypes(object value) =>
        ApplicationTypes
            .Bases(value.GetType())
            .Where(type => ApplicationTypes.IsOwned(type) && type.Assembly != typeof(InitialFields).Assembly);

    private static IEnumerable<MemberInfo> UsedBy(IEnumerable<MethodBase> methods) =>
        methods.SelectMany(MethodBodies.UsedBy);

    private static string NameOf(Type type) => type.ToString();

    private static string NameOf(FieldInfo field) => $"{field.DeclaringType}.{field.Name}";

    private static bool IsCollection(Type type) =>
        type.Namespace?.StartsWith("System.Collections", StringComparison.Ordinal) == true;

    private static bool IsData(Type type) =>
        type.IsValueType
        || type == typeof(string)
        || type.IsArray
        || IsCollection(type)
        || type.Namespace == "System.Linq"
        || (ApplicationTypes.IsOwned(type) && !type.IsInterface && !type.IsAssignableTo(typeof(Delegate)));

    private void Capture(object owner)
    {
        foreach (var field in seen.Add(owner) ? OwnTypes(owner).SelectMany(type => type.GetFields(Declared)) : [])
        {
            if (versioned.Contains(NameOf(field)))
            {
                continue;
            }

            var value = field.GetValue(owner);
            if (!field.IsInitOnly && (IsData(field.FieldType) || made.Contains(NameOf(field.FieldType))))
            {
                fields.Add((owner, field, value));
            }

            if (value is not (null or ValueType) && made.Contains(NameOf(value.GetType())))
            {
                CaptureContents(value);
            }
        }
    }

    // A collection that the constructor has filled is a table of constants, or state that Restore replaces.
    private void CaptureContents(object value)
    {
        var type = value.GetType();
        if (value is IResettable store)
        {
            resets.AddRange(store.IsEmpty ? [store.ResetIfDerived] : []);
        }
        else if (IsCollection(type))
        {
            if (
                type.GetProperty(nameof(ICollection.Count))?.GetValue(value) is 0
                && type.GetMethod(nameof(IList.Clear), []) is { } clear
                && clear.ReturnType == typeof(void)
            )
            {
                resets.Add(clear.CreateDelegate<Action>(value));
            }
        }
        else if (TypeNames.DefinitionOf(type) == typeof(Lazy<>))
        {
            fields.AddRange(type.GetFields(Declared).Select(field => (value, field, field.GetValue(value))));
        }
        else
        {
            Capture(value);
        }
    }
}
