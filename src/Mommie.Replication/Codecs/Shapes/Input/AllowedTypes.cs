using System.Collections.Concurrent;
using System.Drawing;
using System.Reflection;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>The library types whose private fields a command may set in format 5, and the comparer classes that it may name.</summary>
internal sealed class AllowedTypes
{
    private readonly HashSet<Type> types = [typeof(Color)];
    private readonly HashSet<Assembly> assemblies = [];
    private readonly ConcurrentDictionary<Type, bool> comparers = new();

    public AllowedTypes(ShapeSet shapes)
    {
        var attributes = ApplicationTypes
            .AssembliesNear([])
            .Where(shapes.IsAtHome)
            .SelectMany(assembly => assembly.GetCustomAttributes<AllowInCommandsAttribute>());
        foreach (var allowed in attributes.Where(one => one.AddedIn <= shapes.View.Version))
        {
            assemblies.UnionWith(allowed.WholeAssembly ? [allowed.Type.Assembly] : []);
            Add(allowed.Type);
        }
    }

    public static string FixFor(Type type) =>
        !type.IsVisible && !ApplicationTypes.IsOwned(type)
            ? $"give the member that holds this part of {type.Assembly.GetName().Name} a [JsonConverter]"
            : $"add [assembly: AllowInCommands(typeof({TypeNames.Short(type)}))]";

    public bool Contains(Type type) =>
        types.Contains(TypeNames.DefinitionOf(type)) || assemblies.Contains(type.Assembly) || IsPlainValue(type);

    public bool IsComparer(Type type) =>
        comparers.GetOrAdd(
            type,
            static (one, self) =>
                self.Contains(one) || (ApplicationTypes.IsOwned(one) && !StoredMember.AllFieldsOf(one).Any()),
            this
        );

    /// <summary>These are managed data. Fields that break their invariants give a wrong value or an exception, at every replica alike.</summary>
    public static bool IsPlainValue(Type type) =>
        type.Assembly.GetName().Name switch
        {
            "NodaTime" => type.IsValueType
                || type.Name is "Period" or "DateInterval" or "FixedDateTimeZone" or "ZoneInterval",
            "Google.Protobuf" => type.Namespace is "Google.Protobuf.WellKnownTypes" or "Google.Protobuf.Collections"
                || type.Name is "ByteString" or "UnknownFieldSet" or "UnknownField",
            _ => false,
        };

    // The application cannot name a library's internal types.
    private void Add(Type type)
    {
        var parts = types.Add(TypeNames.DefinitionOf(type)) ? StoredMember.AllFieldsOf(type) : [];
        foreach (
            var part in parts
                .SelectMany(field => ApplicationTypes.Mentioned(field.FieldType))
                .Where(part => part.Assembly == type.Assembly)
        )
        {
            Add(part);
        }
    }
}
