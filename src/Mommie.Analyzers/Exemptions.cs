using Microsoft.CodeAnalysis;

namespace Mommie.Analyzers;

/// <summary>The types that <c>[assembly: PlainData]</c> exempts, with those nested in them.</summary>
internal sealed class Exemptions(Compilation compilation)
{
    private readonly HashSet<ISymbol> listed = new(
        from assembly in compilation.SourceModule.ReferencedAssemblySymbols.Append(compilation.Assembly)
        from attribute in assembly.GetAttributes()
        where attribute.AttributeClass?.ToDisplayString() == "Mommie.Replication.PlainDataAttribute"
        from argument in attribute.ConstructorArguments
        where argument is { Kind: TypedConstantKind.Array, IsNull: false }
        from type in argument.Values.Select(one => one.Value).OfType<INamedTypeSymbol>()
        select type.OriginalDefinition,
        SymbolEqualityComparer.Default
    );

    public bool Contains(ITypeSymbol? type) => Enclosing(type).Any(listed.Contains);

    /// <summary>How the attribute can name a type, or one around it; null if it cannot.</summary>
    public string? NameFor(ITypeSymbol? type) =>
        Enclosing(type)
            .Where(one =>
                !PlainTypes.IsFramework(one)
                && !one.IsFileLocal
                && compilation.IsSymbolAccessibleWithin(one, compilation.Assembly)
            )
            .Select(one => (one.IsGenericType ? one.ConstructUnboundGenericType() : one).ToDisplayString())
            .FirstOrDefault();

    private static IEnumerable<INamedTypeSymbol> Enclosing(ITypeSymbol? type)
    {
        for (var at = type as INamedTypeSymbol; at is not null; at = at.ContainingType)
        {
            yield return at.OriginalDefinition;
        }
    }
}
