using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace Mommie.Analyzers;

/// <summary>The two ends of an edge in the call graph.</summary>
internal static class Calls
{
    /// <summary>The methods that run a symbol's code. An instance initialiser runs in each constructor, and a static one in none.</summary>
    public static IEnumerable<ISymbol> Callers(ISymbol owner) =>
        owner is IMethodSymbol ? new[] { owner }
        : owner is IFieldSymbol or IPropertySymbol && !owner.IsStatic ? owner.ContainingType.InstanceConstructors
        : Enumerable.Empty<ISymbol>();

    public static IMethodSymbol? CalleeOf(IOperation operation) =>
        operation switch
        {
            IInvocationOperation call => call.TargetMethod,
            IObjectCreationOperation creation => creation.Constructor,
            IMethodReferenceOperation reference => reference.Method,
            IPropertyReferenceOperation use => use.Parent is IAssignmentOperation assignment && assignment.Target == use
                ? use.Property.SetMethod
                : use.Property.GetMethod,
            _ => null,
        };
}
