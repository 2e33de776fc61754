using System.Collections;
using System.Collections.Concurrent;
using System.Reflection;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Mommie.Replication.Codecs.Shapes;

/// <summary>Compares an object with its decoded copy, field by field. Fields marked <c>[JsonIgnore]</c> may differ.</summary>
/// <param name="freezesQueries">Whether a list is a faithful copy of a query or a view.</param>
/// <param name="known">Decides for the inner objects whose copies are known already.</param>
internal sealed class ObjectComparer(bool freezesQueries, Func<object, object, bool?>? known = null)
{
    private const int MaxDepth = 2 * Nesting.Shallow;

    private static readonly ConcurrentDictionary<Type, (FieldInfo Field, string Path)[]> Fields = new();

    private readonly Dictionary<object, object> copies = new(ReferenceEqualityComparer.Instance);
    private int depth;

    /// <summary>The first member that differs, such as <c>Account.Balance</c>; null if none does.</summary>
    public static string? Difference<T>(T original, T copy, bool freezesQueries = false) =>
        (original is null && copy is null) || (typeof(T).IsEnum && EqualityComparer<T>.Default.Equals(original, copy))
            ? null
            : new ObjectComparer(freezesQueries).Compare(original, copy, TypeNames.Short(typeof(T)));

    public bool AreAlike(object? original, object? copy) => Compare(original, copy, "") is null;

    public static bool OverridesEquals(Type type) =>
        type.GetMethod(nameof(Equals), [typeof(object)])?.DeclaringType is { } owner
        && owner != typeof(object)
        && owner != typeof(ValueType);

    private static bool? AreEqualScalars(object a, object b) =>
        a switch
        {
            DateTime time => time.Equals(b) && time.Kind == ((DateTime)b).Kind,
            DateTimeOffset time => time.EqualsExact((DateTimeOffset)b),
            double or float or Half or decimal => a.Equals(b) && $"{a}" == $"{b}",
            JsonElement element => JsonElement.DeepEquals(element, (JsonElement)b),
            JsonDocument document => JsonElement.DeepEquals(document.RootElement, ((JsonDocument)b).RootElement),
            JsonNode node => JsonNode.DeepEquals(node, (JsonNode)b),
            StringBuilder text => text.Equals((StringBuilder)b),
            byte[] bytes => bytes.AsSpan().SequenceEqual((byte[])b),
            ReadOnlyMemory<byte> bytes => bytes.Span.SequenceEqual(((ReadOnlyMemory<byte>)b).Span),
            Memory<byte> bytes => bytes.Span.SequenceEqual(((Memory<byte>)b).Span),
            string or Enum or Pointer or MemberInfo => a.Equals(b),
            IEnumerable or Delegate => null,
            _ when a.GetType().IsPrimitive => a.Equals(b),
            _ when a.GetType() is { IsGenericType: false } type
                    && ApplicationTypes.IsFramework(type)
                    && OverridesEquals(type) => a.Equals(b),
            _ => null,
        };

    private static (FieldInfo, string)[] FieldsOf(Type type) =>
        [
            .. StoredMember
                .Of(type)
                .Where(member => !member.IsIgnored)
                .Select(member => (member.Field!, $"{TypeNames.Short(type)}.{member.SourceName}")),
        ];

    private static object? ComparerOf(object collection) =>
        (collection.GetType().GetProperty("Comparer") ?? collection.GetType().GetProperty("KeyComparer"))?.GetValue(
            collection
        );

    private static List<object?> ItemsOf(IEnumerable collection, bool isUnordered) =>
        isUnordered
            ?
            [
                .. collection
                    .Cast<object?>()
                    .OrderBy(item => Convert.ToHexString(LegacyJson.Portable.Encode(item)), StringComparer.Ordinal),
            ]
            : [.. collection.Cast<object?>()];

    private string? Compare(object? a, object? b, string path)
    {
        if (ReferenceEquals(a, b))
        {
            return null;
        }

        if (a is null || b is null || depth >= MaxDepth)
        {
            return path;
        }

        if (depth > 0 && known?.Invoke(a, b) is { } isItsCopy)
        {
            return isItsCopy ? null : path;
        }

        // A read-only sequence comes back as a list.
        var type = a.GetType();
        if (type != b.GetType())
        {
            var isSequence =
                a is IEnumerable and not string
                && (type.Name.StartsWith('<') || ApplicationTypes.IsFramework(type) || type.IsArray);
            return
                isSequence
                && (freezesQueries || CollectionShapes.IsList(type))
                && b is IList list
                && ComparerOf(a) is null
                ? CompareItems((IEnumerable)a, list, path)
                : path;
        }

        if (AreEqualScalars(a, b) is { } areEqual)
        {
            return areEqual ? null : path;
        }

        if (!type.IsValueType && !copies.TryAdd(a, b))
        {
            var mayBeCopied =
                a is Array { Length: 0 }
                || !ShapeSet.Format2.OfInstance(type).HasIdentity
                || StaticConstants.Contains(a);
            return ReferenceEquals(copies[a], b) || mayBeCopied ? null : path;
        }

        depth++;
        var difference = CompareParts(a, b, path);
        depth--;
        return difference;
    }

    private string? CompareParts(object a, object b, string path)
    {
        var type = a.GetType();
        if (a is Delegate callback)
        {
            var other = (Delegate)b;
            return
                callback.HasSingleTarget
                && callback.Method == other.Method
                && Compare(callback.Target, other.Target, path) is null
                ? null
                : path;
        }

        var root = type.IsArray ? type : TypeTraits.FrameworkBase(type);
        if (root.IsAssignableTo(typeof(IEnumerable)))
        {
            var difference = Compare(ComparerOf(a), ComparerOf(b), path)
                ?? CompareItems((IEnumerable)a, (IEnumerable)b, path);
            return difference ?? (root == type ? null : CompareFields(a, b));
        }

        if (root == type)
        {
            var fields = StoredMember.AllFieldsOf(type);
            return
                fields.Select(f => Compare(f.GetValue(a), f.GetValue(b), path)).FirstOrDefault(d => d is not null)
                    is { } inner
                ? (type.IsValueType ? inner : path)
                : null;
        }

        return TypeTraits.IsOpaque(type) || TypeTraits.IsForeign(type) ? path : CompareFields(a, b);
    }

    private string? CompareFields(object a, object b) =>
        Fields
            .GetOrAdd(a.GetType(), FieldsOf)
            .Select(member => Compare(member.Field.GetValue(a), member.Field.GetValue(b), member.Path))
            .FirstOrDefault(difference => difference is not null);

    private string? CompareItems(IEnumerable a, IEnumerable b, string path)
    {
        var isUnordered = a is not IList && (a is IDictionary || ComparerOf(a) is not null);
        var (originals, others) = (ItemsOf(a, isUnordered), ItemsOf(b, isUnordered));
        return originals.Count != others.Count
            ? path
            : originals.Zip(others, (x, y) => Compare(x, y, path)).FirstOrDefault(difference => difference is not null);
    }
}
