using Microsoft.CodeAnalysis;

namespace Mommie.Analyzers;

/// <summary>
/// Finds the members of states, commands and results that are not plain data. A replica makes the same check when it starts, and
/// also sees the private fields of other assemblies.
/// </summary>
internal sealed class PlainDataMembers(StoredTypes stored)
{
    // A generic type can refer to ever larger instances of itself.
    private const int MaxTypes = 2_000;

    private readonly HashSet<ITypeSymbol> entered = new(SymbolEqualityComparer.Default);
    private readonly Queue<TypeUse> pending = new();
    private readonly List<(TypeUse Use, string Objection)> found = [];

    /// <summary>Each member, with a predicate that says what is wrong with it and how to fix that.</summary>
    public List<(TypeUse Use, string Objection)> Find()
    {
        foreach (var root in stored.Roots.Concat(stored.Declared.SelectMany(CallsOf)))
        {
            pending.Enqueue(root);
        }

        while (pending.Count > 0 && entered.Count < MaxTypes)
        {
            var use = pending.Dequeue();
            if (ObjectionTo(use) is { } objection)
            {
                found.Add((use, objection));
            }
        }

        return found;
    }

    private static bool IsOfLibrary(INamedTypeSymbol type, string name) =>
        type.Name == name && type.ContainingNamespace.ToDisplayString() == "Mommie.Replication";

    private static bool IsRemoved(ISymbol member) =>
        member
            .GetAttributes()
            .Any(attribute =>
                attribute.AttributeClass is { } type
                && IsOfLibrary(type, "VersionedAttribute")
                && attribute.NamedArguments.Any(argument => argument.Key == "RemovedIn")
            );

    // This version of the compiler's API has no C# syntax types.
    private static bool HasBody(IMethodSymbol? accessor) =>
        accessor?.DeclaringSyntaxReferences.Any(reference =>
            reference
                .GetSyntax()
                .DescendantNodesAndSelf()
                .Any(node => node.GetType().Name is "BlockSyntax" or "ArrowExpressionClauseSyntax")
        ) == true;

    private static bool IsVisible(ISymbol member) =>
        member.DeclaredAccessibility == Accessibility.Public
        && (
            member is not IPropertySymbol property
            || (
                property.GetMethod?.DeclaredAccessibility == Accessibility.Public
                && !HasBody(property.GetMethod)
                && !HasBody(property.SetMethod)
            )
        );

    private IEnumerable<TypeUse> CallsOf(INamedTypeSymbol machine) =>
        from face in machine.AllInterfaces
        where IsOfLibrary(face, "IStateMachine")
        from index in Enumerable.Range(0, 2)
        where !HasOwnCodec(face.TypeArguments[index])
        select new TypeUse(
            face.TypeArguments[index],
            $"The {(index == 0 ? "command" : "result")} of {machine.Name}",
            machine.Locations[0],
            isState: false
        );

    private bool HasOwnCodec(ITypeSymbol type) =>
        stored
            .Declared.SelectMany(codec => codec.AllInterfaces)
            .Any(face =>
                IsOfLibrary(face, "ICodec")
                && (
                    face.TypeArguments[0] is ITypeParameterSymbol
                    || SymbolEqualityComparer.Default.Equals(face.TypeArguments[0], type)
                )
            );

    private string? ObjectionTo(TypeUse use)
    {
        switch (use.Type)
        {
            case IArrayTypeSymbol array:
                pending.Enqueue(use.With(array.ElementType));
                return null;
            case { SpecialType: SpecialType.System_Object } or IDynamicTypeSymbol:
                return "can hold any object: declare the value's own type";
            case { TypeKind: TypeKind.Delegate }:
                return "holds a delegate: store an enum or a record that says what to do";
            case INamedTypeSymbol { TypeKind: TypeKind.Interface } face when PlainTypes.IsFramework(face):
                return $"is an {face.Name}, so the stored bytes depend on the class behind it: declare that class, such as List or ImmutableArray";
            case INamedTypeSymbol type when PlainTypes.IsFramework(type):
                type.TypeArguments.Select(use.With).ToList().ForEach(pending.Enqueue);
                return PlainTypes.KeyObjection(type) is var (reason, fix) ? $"{reason}: {fix}" : null;
            case INamedTypeSymbol { TypeKind: not (TypeKind.Enum or TypeKind.Error) } type:
                Enter(type, use);
                return ObjectionToHierarchy(type, use);
            default:
                return null;
        }
    }

    private string? ObjectionToHierarchy(INamedTypeSymbol type, TypeUse use)
    {
        var listed = type.GetAttributes()
            .Where(attribute => attribute.AttributeClass?.Name == "JsonDerivedTypeAttribute")
            .Select(attribute => attribute.ConstructorArguments.FirstOrDefault().Value)
            .OfType<INamedTypeSymbol>()
            .ToList();
        listed.ForEach(subclass => Enter(subclass, use));
        var unlisted = stored
            .Declared.Where(other =>
                !other.IsAbstract
                && PlainTypes
                    .Bases(other)
                    .Skip(1)
                    .Concat(other.AllInterfaces)
                    .Contains(type, SymbolEqualityComparer.Default)
                && !listed.Exists(subclass => StoredTypes.Is(subclass, other))
            )
            .OrderBy(other => other.Name, StringComparer.Ordinal)
            .FirstOrDefault();
        return unlisted is null
            ? null
            : $"can hold a {unlisted.Name}, which {type.Name} does not list: add [JsonDerivedType(typeof({unlisted.Name}))] to {type.Name}";
    }

    // Google.Protobuf's messages are plain by their contract, although their fields are private.
    private void Enter(INamedTypeSymbol type, TypeUse holder)
    {
        if (
            PlainTypes.HasConverter(type)
            || type.AllInterfaces.Any(face => face.ToDisplayString() == "Google.Protobuf.IMessage")
            || !entered.Add(type)
        )
        {
            return;
        }

        var fields = PlainTypes
            .Bases(type)
            .Where(owner => owner.Locations.Any(at => at.IsInSource))
            .SelectMany(owner => owner.GetMembers().OfType<IFieldSymbol>())
            .Where(field => !field.IsStatic && !IsRemoved(field.AssociatedSymbol ?? field));
        foreach (var field in fields)
        {
            CheckMember(field.AssociatedSymbol ?? field, field.Type, holder);
        }
    }

    private void CheckMember(ISymbol member, ITypeSymbol type, TypeUse holder)
    {
        // The compiler names the field of a captured parameter <name>P.
        var name = member.Name.StartsWith("<", StringComparison.Ordinal) ? member.Name.Split('<', '>')[1] : member.Name;
        var location = member.Locations.FirstOrDefault(at => at.IsInSource) ?? holder.Location;
        var use = new TypeUse(type, $"{member.ContainingType.Name}.{name}", location, holder.IsState);
        if (PlainTypes.IsIgnored(member))
        {
            found.Add(
                (use, "has [JsonIgnore], so a restart loses it: remove the attribute, or compute the value each time")
            );
        }
        else if (!IsVisible(member))
        {
            found.Add(
                (
                    use,
                    "is a hidden field, which may mean something else in another process: make it a public auto-property, or compute the value each time"
                )
            );
        }
        else if (!PlainTypes.HasConverter(member))
        {
            pending.Enqueue(use);
        }
    }
}
