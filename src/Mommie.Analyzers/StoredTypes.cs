using System.Collections.Concurrent;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;
using Microsoft.CodeAnalysis.Operations;

namespace Mommie.Analyzers;

/// <summary>The types that a compilation has the default codec store. It is complete at the end of the compilation.</summary>
internal sealed class StoredTypes
{
    // A generic type can refer to ever larger instances of itself.
    private const int MaxTypes = 2_000;

    private readonly ConcurrentBag<TypeUse> roots = [];
    private readonly ConcurrentBag<INamedTypeSymbol> declared = [];

    private StoredTypes(CompilationStartAnalysisContext context, INamedTypeSymbol machine)
    {
        var dictionary = context.Compilation.GetTypeByMetadataName("Mommie.Replication.PagedDictionary`2");
        context.RegisterSymbolAction(
            one =>
            {
                var type = (INamedTypeSymbol)one.Symbol;
                declared.Add(type);
                if (Is(type.BaseType, machine))
                {
                    roots.Add(
                        new(
                            type.BaseType!.TypeArguments[0],
                            $"The state of {type.Name}",
                            type.Locations[0],
                            isState: true
                        )
                        {
                            Owner = type,
                        }
                    );
                }
            },
            SymbolKind.NamedType
        );
        context.RegisterOperationAction(
            one =>
            {
                if (
                    one.Operation is IObjectCreationOperation { Type: INamedTypeSymbol type } creation
                    && Is(type, dictionary)
                )
                {
                    foreach (
                        var codec in creation.Arguments.Where(argument =>
                            argument.Value.ConstantValue is { HasValue: true, Value: null }
                        )
                    )
                    {
                        var index = codec.Parameter!.Ordinal;
                        roots.Add(
                            new(
                                type.TypeArguments[index],
                                index == 0 ? "This dictionary's key" : "This dictionary's value",
                                creation.Syntax.GetLocation(),
                                isState: false
                            )
                            {
                                Owner = one.ContainingSymbol.ContainingType,
                            }
                        );
                    }
                }
            },
            OperationKind.ObjectCreation
        );
    }

    /// <summary>The states, and the keys and values of dictionaries.</summary>
    public IEnumerable<TypeUse> Roots => roots;

    /// <summary>Every type that the compilation declares.</summary>
    public IEnumerable<INamedTypeSymbol> Declared => declared;

    /// <summary>Starts collecting; null if the compilation does not use Mommie.Replication.</summary>
    public static StoredTypes? Collect(CompilationStartAnalysisContext context) =>
        context.Compilation.GetTypeByMetadataName("Mommie.Replication.StateMachine`3") is { } machine
            ? new(context, machine)
            : null;

    public static bool Is(INamedTypeSymbol? type, INamedTypeSymbol? definition) =>
        type is not null && SymbolEqualityComparer.Default.Equals(type.OriginalDefinition, definition);

    /// <summary>Lists a root with its members, items and subclasses, transitively. It does not look inside a leaf.</summary>
    public IEnumerable<TypeUse> Reach(TypeUse root, Func<ITypeSymbol, bool> isLeaf)
    {
        var seen = new HashSet<ITypeSymbol>(SymbolEqualityComparer.Default);
        var pending = new Stack<TypeUse>([root]);
        while (pending.Count > 0 && seen.Count < MaxTypes)
        {
            var next = pending.Pop();
            yield return next;
            if (!isLeaf(next.Type) && seen.Add(next.Type))
            {
                PartsOf(next).ToList().ForEach(pending.Push);
            }
        }
    }

    private IEnumerable<TypeUse> PartsOf(TypeUse whole)
    {
        if (whole.Type is IArrayTypeSymbol array)
        {
            return [whole.With(array.ElementType)];
        }

        if (whole.Type is not INamedTypeSymbol type || PlainTypes.IsFramework(type))
        {
            return (whole.Type as INamedTypeSymbol)?.TypeArguments.Select(whole.With) ?? [];
        }

        var members = PlainTypes
            .StoredFields(type)
            .Select(field => (field.Type, Symbol: field.AssociatedSymbol ?? field))
            .Where(member => !PlainTypes.HasConverter(member.Symbol))
            .Select(member => new TypeUse(
                member.Type,
                $"{type.Name}.{member.Symbol.Name}",
                member.Symbol.Locations.FirstOrDefault(at => at.IsInSource) ?? whole.Location,
                whole.IsState
            ));
        var subclasses = declared.Where(other =>
            Is(other.BaseType, type.OriginalDefinition)
            || other.Interfaces.Any(face => Is(face, type.OriginalDefinition))
        );
        return members.Concat(subclasses.Select(whole.With));
    }
}

/// <summary>A type, with the member or declaration through which it is stored.</summary>
internal sealed class TypeUse(ITypeSymbol type, string name, Location location, bool isState)
{
    public ITypeSymbol Type => type;

    public string Name => name;

    public Location Location => location;

    public bool IsState => isState;

    /// <summary>The innermost type whose exemption from plain data covers this use.</summary>
    public ITypeSymbol? Owner { get; set; }

    public TypeUse With(ITypeSymbol part) => new(part, name, location, isState) { Owner = Owner };
}
