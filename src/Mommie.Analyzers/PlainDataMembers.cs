using Microsoft.CodeAnalysis;

namespace Mommie.Analyzers;

/// <summary>
/// Finds the members of states, commands and results that are not plain data. A replica makes the same check when it starts, and
/// also sees the private fields of other assemblies.
/// </summary>
internal sealed class PlainDataMembers(StoredTypes stored, Exemptions exempt)
{
    // A generic type can refer to ever larger instances of itself.
    private const int MaxTypes = 2_000;

    private readonly HashSet<ITypeSymbol> entered = new(SymbolEqualityComparer.Default);
    private readonly Queue<TypeUse> pending = new();
    private readonly List<(TypeUse Use, string Objection, string? Owner)> found = [];

    /// <summary>Each member, with a predicate that says what is wrong with it and how to fix that, and the type that would exempt it.</summary>
    public List<(TypeUse Use, string Objection, string? Owner)> Find()
    {
        foreach (
            var root in stored
                .Roots.Concat(stored.Declared.SelectMany(CallsOf))
                .Where(root => !exempt.Contains(root.Owner))
        )
        {
            pending.Enqueue(root);
        }

        while (pending.Count > 0 && entered.Count < MaxTypes)
        {
            var use = pending.Dequeue();
            if (!exempt.Contains(use.Type) && ObjectionTo(Entering(use, use.Type)) is { } objection)
            {
                Object(Entering(use, use.Type), objection);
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

    private static bool IsUnion(INamedTypeSymbol type) =>
        type.AllInterfaces.Any(face => face.ToDisplayString() == "System.Runtime.CompilerServices.IUnion");

    // Nor does it have a property for this modifier.
    private static bool IsClosed(INamedTypeSymbol type) =>
        type.DeclaringSyntaxReferences.Any(reference =>
            reference.GetSyntax().ChildTokens().Any(token => token.Text == "closed")
        );

    private static bool Derives(INamedTypeSymbol subclass, INamedTypeSymbol type) =>
        PlainTypes
            .Bases(subclass)
            .Skip(1)
            .Concat(subclass.AllInterfaces)
            .Any(one =>
                subclass.IsGenericType
                    ? StoredTypes.Is(one, type.OriginalDefinition)
                    : SymbolEqualityComparer.Default.Equals(one, type)
            );

    private static bool IsClosedUpTo(INamedTypeSymbol subclass, INamedTypeSymbol type) =>
        IsClosed(type)
        && subclass.Arity <= type.Arity
        && PlainTypes
            .Bases(subclass)
            .Skip(1)
            .TakeWhile(one => !StoredTypes.Is(one, type.OriginalDefinition))
            .All(IsClosed);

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
        )
        {
            Owner = machine,
        };

    private TypeUse Entering(TypeUse use, ITypeSymbol type) =>
        new(type, use.Name, use.Location, use.IsState) { Owner = exempt.NameFor(type) is null ? use.Owner : type };

    private void Object(TypeUse use, string objection) => found.Add((use, objection, exempt.NameFor(use.Owner)));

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
            case INamedTypeSymbol type when PlainTypes.IsFramework(type) && !PlainTypes.IsPlainFramework(type):
                return $"is of type {type.Name}, which has another library's private fields: give the member a [JsonConverter]";
            case INamedTypeSymbol type
                when !PlainTypes.IsFramework(type)
                    && PlainTypes.Objection(type, use.IsState) is var (why, how)
                    && !IsLibraryValue(type):
                return $"{why}: {how}";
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
        var others = stored
            .Declared.Where(other =>
                !other.IsAbstract && Derives(other, type) && !listed.Exists(subclass => StoredTypes.Is(subclass, other))
            )
            .ToList();
        var isClosed = listed.Count == 0 && others.TrueForAll(other => IsClosedUpTo(other, type));
        foreach (var subclass in isClosed ? others : listed)
        {
            Enter(subclass.IsUnboundGenericType ? subclass.OriginalDefinition : subclass, Entering(use, subclass));
            if (subclass.IsGenericType)
            {
                type.TypeArguments.Select(use.With).ToList().ForEach(pending.Enqueue);
            }
        }

        var unlisted = isClosed ? null : others.OrderBy(other => other.Name, StringComparer.Ordinal).FirstOrDefault();
        return unlisted is null
            ? null
            : $"can hold a {unlisted.Name}, which {type.Name} does not list: add [JsonDerivedType(typeof({unlisted.Name}))] to {type.Name}";
    }

    // Google.Protobuf's messages are plain by their contract, although their fields are private.
    private static bool IsLibraryValue(INamedTypeSymbol type) =>
        type.AllInterfaces.Any(face => face.ToDisplayString() == "Google.Protobuf.IMessage");

    private void Enter(INamedTypeSymbol type, TypeUse holder)
    {
        if (PlainTypes.HasConverter(type) || IsLibraryValue(type) || exempt.Contains(type) || !entered.Add(type))
        {
            return;
        }

        if (IsUnion(type))
        {
            foreach (var one in type.InstanceConstructors.Where(constructor => constructor.Parameters.Length == 1))
            {
                pending.Enqueue(holder.With(one.Parameters[0].Type));
            }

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
        var use = new TypeUse(type, $"{member.ContainingType.Name}.{name}", location, holder.IsState)
        {
            Owner = holder.Owner,
        };
        if (PlainTypes.IsIgnored(member))
        {
            Object(
                use,
                "has [JsonIgnore], so a restart loses it: remove the attribute, or compute the value each time"
            );
        }
        else if (!IsVisible(member))
        {
            Object(
                use,
                "is a hidden field, which may mean something else in another process: make it a public auto-property, or compute the value each time"
            );
        }
        else if (!PlainTypes.HasConverter(member))
        {
            pending.Enqueue(use);
        }
    }
}
