using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace Mommie.Analyzers;

/// <summary>Small queries that several analyzers share.</summary>
internal static class Syntax
{
    /// <summary>The words of some lines.</summary>
    public static HashSet<string> Names(params string[] lines) => [.. lines.SelectMany(line => line.Split(' '))];

    /// <summary>The whole body of the member that contains an operation.</summary>
    public static IEnumerable<IOperation> BodyAround(IOperation operation) =>
        operation.Parent is { } parent ? BodyAround(parent) : operation.DescendantsAndSelf();

    /// <summary>The references to a local variable, in the order of the source.</summary>
    public static IEnumerable<ILocalReferenceOperation> UsesOf(ILocalSymbol local, IOperation near) =>
        BodyAround(near)
            .OfType<ILocalReferenceOperation>()
            .Where(use => !use.IsDeclaration && SymbolEqualityComparer.Default.Equals(use.Local, local));

    /// <summary>The expression that initialises a local variable; null if it has none.</summary>
    public static IOperation? InitialValueOf(ILocalReferenceOperation use) =>
        BodyAround(use)
            .OfType<IVariableDeclaratorOperation>()
            .FirstOrDefault(variable => SymbolEqualityComparer.Default.Equals(variable.Symbol, use.Local))
            ?.Initializer?.Value;
}
