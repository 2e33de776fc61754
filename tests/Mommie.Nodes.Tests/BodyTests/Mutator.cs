using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Text;

namespace Mommie.Nodes.Tests.BodyTests;

/// <summary>Changes every operator and constant, and drops every statement, one at a time.</summary>
internal static class Mutator
{
    /// <summary>Each token is replaced by the others of its group.</summary>
    private static readonly string[][] Groups =
    [
        ["+", "-", "*", "/", "%"],
        ["<", "<=", ">", ">=", "==", "!="],
        ["&&", "||"],
        ["++", "--"],
        ["=", "+=", "-="],
        ["true", "false"],
        ["NoOne", "Anyone"],
        ["Add", "Remove"],
        ["Min", "Max"],
        ["A", "L", "P"],
        ["C", "R"],
    ];

    /// <summary>The mutants, each named by its line with the change marked.</summary>
    internal static IEnumerable<(string Name, SyntaxTree Tree)> Mutants(SyntaxTree tree)
    {
        var text = tree.GetText();
        foreach (var (span, replacement) in tree.GetRoot().DescendantNodes().SelectMany(Changes))
        {
            var line = text.Lines.GetLineFromPosition(span.Start);
            var before = text.ToString(TextSpan.FromBounds(line.Start, span.Start)).TrimStart();
            var replaced = text.ToString(span).Split('\n')[0];
            yield return (
                $"{before}[{replaced} to {replacement}]",
                tree.WithChangedText(text.Replace(span, replacement))
            );
        }
    }

    private static IEnumerable<(TextSpan Span, string Replacement)> Changes(SyntaxNode node) =>
        node switch
        {
            BinaryExpressionSyntax binary => Alternatives(binary.OperatorToken),
            AssignmentExpressionSyntax assignment => Alternatives(assignment.OperatorToken),
            PostfixUnaryExpressionSyntax postfix =>
            [
                .. Alternatives(postfix.OperatorToken),
                (postfix.OperatorToken.Span, ""),
                (postfix.Span, postfix.OperatorToken.Text + postfix.Operand),
            ],
            PrefixUnaryExpressionSyntax prefix =>
            [
                .. Alternatives(prefix.OperatorToken),
                (prefix.OperatorToken.Span, ""),
            ],
            LiteralExpressionSyntax { Token.Value: int number } =>
            [
                (node.Span, $"({number - 1})"),
                (node.Span, $"({number + 1})"),
            ],
            LiteralExpressionSyntax literal => Alternatives(literal.Token),
            MemberAccessExpressionSyntax access => Alternatives(access.Name.Identifier),
            IfStatementSyntax choice =>
            [
                (node.Span, ";"),
                (choice.Condition.Span, "true"),
                (choice.Condition.Span, "false"),
            ],
            StatementSyntax and not BlockSyntax => [(node.Span, ";")],
            MethodDeclarationSyntax { ExpressionBody: { } arrow } method =>
            [
                (TextSpan.FromBounds(arrow.SpanStart, method.Span.End), "{ }"),
            ],
            _ => [],
        };

    private static IEnumerable<(TextSpan Span, string Replacement)> Alternatives(SyntaxToken token) =>
        from others in Groups
        where others.Contains(token.Text)
        from other in others
        where other != token.Text
        select (token.Span, other);
}
