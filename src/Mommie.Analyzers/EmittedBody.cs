using System.Collections.Generic;
using System.Linq;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Mommie.Analyzers;

/// <summary>The class of a transition or of INIT, as <c>mommie</c> emits it: its body is to be written by hand.</summary>
internal sealed class EmittedBody
{
    private static readonly HashSet<string> Conditions = new() { "At", "Require", "Assert", "NoteRetired" };

    private static readonly SymbolDisplayFormat Signature = SymbolDisplayFormat
        .MinimallyQualifiedFormat.WithMemberOptions(
            SymbolDisplayMemberOptions.IncludeParameters | SymbolDisplayMemberOptions.IncludeType
        )
        .WithParameterOptions(SymbolDisplayParameterOptions.IncludeName | SymbolDisplayParameterOptions.IncludeType);

    private readonly IMethodSymbol body;
    private readonly IReadOnlyList<string> place;

    private EmittedBody(IMethodSymbol body, IReadOnlyList<string> place)
    {
        this.body = body;
        this.place = place;
    }

    /// <summary>The class.</summary>
    internal INamedTypeSymbol Type => body.ContainingType;

    /// <summary>What the body sees of its node; the application's node implements it.</summary>
    internal INamedTypeSymbol Node => (INamedTypeSymbol)body.Parameters[0].Type;

    /// <summary>Whether it is the body of INIT.</summary>
    internal bool IsInit => place[1] == "INIT";

    /// <summary>Whether somebody wrote the body.</summary>
    internal bool IsWritten => body.PartialImplementationPart is not null;

    /// <summary><c>Replica.Execute</c>.</summary>
    internal string Transition => place[0] + "." + place[1];

    /// <summary><c>PrimaryBackup.mommie:59</c>.</summary>
    internal string Place => place[2] + ":" + place[3];

    /// <summary>The method to write, without its block.</summary>
    internal string Declaration => "partial " + body.ToDisplayString(Signature);

    /// <summary>The name of the class, in the part that the user wrote if there is one.</summary>
    internal Location Location
    {
        get
        {
            var emitted = body.DeclaringSyntaxReferences[0].SyntaxTree;
            return Type.Locations.FirstOrDefault(l => l.SourceTree != emitted) ?? Type.Locations[0];
        }
    }

    /// <summary>Reads a class.</summary>
    /// <param name="type">The class.</param>
    /// <param name="transitionPlace">The type of its property that says where it is from.</param>
    /// <returns>The class, or null where it is another one.</returns>
    internal static EmittedBody? Of(INamedTypeSymbol type, INamedTypeSymbol transitionPlace)
    {
        var body = type.GetMembers("Body").OfType<IMethodSymbol>().FirstOrDefault(m => m.IsPartialDefinition);
        var place = type.GetMembers("Place").OfType<IPropertySymbol>().FirstOrDefault();
        if (
            body is null
            || place is null
            || !SymbolEqualityComparer.Default.Equals(place.Type, transitionPlace)
            || body.Parameters.FirstOrDefault()?.Type is not INamedTypeSymbol { TypeKind: TypeKind.Interface }
        )
        {
            return null;
        }

        var said = place
            .DeclaringSyntaxReferences.SelectMany(r => r.GetSyntax().DescendantNodes())
            .OfType<ObjectCreationExpressionSyntax>()
            .SelectMany(made => made.ArgumentList?.Arguments ?? default)
            .Select(a => (a.Expression as LiteralExpressionSyntax)?.Token.ValueText ?? "")
            .ToList();
        return said.Count < 4 ? null : new(body, said);
    }

    /// <summary>Whether the body spec does anything: otherwise there is nothing to write.</summary>
    /// <returns>Whether it assigns, publishes, emits or calls.</returns>
    internal bool HasEffects() =>
        Type.GetMembers("Spec")
            .SelectMany(m => m.DeclaringSyntaxReferences)
            .Select(r => (r.GetSyntax() as MethodDeclarationSyntax)?.Body)
            .Any(block => block is not null && block.Statements.Any(HasEffect));

    // Conditions have lambdas and calls of functions inside, which change nothing.
    private static bool HasEffect(StatementSyntax statement) =>
        statement switch
        {
            ExpressionStatementSyntax { Expression: InvocationExpressionSyntax call } => call.Expression
                is not MemberAccessExpressionSyntax member
                || !Conditions.Contains(member.Name.Identifier.ValueText),
            LocalDeclarationStatementSyntax local => local
                .DescendantNodes()
                .OfType<MemberAccessExpressionSyntax>()
                .Any(m => m.Name.Identifier.ValueText == "Externs"),
            ExpressionStatementSyntax => true,
            _ => statement
                .DescendantNodes(node => node == statement || node is not StatementSyntax)
                .OfType<StatementSyntax>()
                .Any(HasEffect),
        };
}
