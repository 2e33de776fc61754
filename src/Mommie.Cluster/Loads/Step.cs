using System.Text;

namespace Mommie.Cluster.Loads;

/// <summary>One line of a file of calls, or of <c>--shell</c>.</summary>
/// <param name="Verb">What is done.</param>
/// <param name="Principal">At which node.</param>
/// <param name="Text">The call, the name of an INPUT, or the OUTPUT.</param>
internal sealed record Step(StepVerb Verb, string Principal, string Text)
{
    private const string Forms = "`NODE INPUT ARGUMENTS`, `expect NODE OUTPUT ARGUMENTS` or `drop NODE INPUT`";

    /// <summary>Reads a line.</summary>
    /// <param name="line">The line.</param>
    /// <param name="error">What is wrong with it; null where nothing is.</param>
    /// <returns>The step; null for a blank line, a comment and a wrong line.</returns>
    internal static Step? Read(string line, out string? error)
    {
        error = null;
        var text = CallComments.Strip(line);
        if (text.Length == 0)
            return null;
        var (verb, rest) = Cut(text) switch
        {
            ("expect", var after) => (StepVerb.Expect, after),
            ("drop", var after) => (StepVerb.Drop, after),
            _ => (StepVerb.Call, text),
        };
        var (principal, what) = Cut(rest);
        if (what.Length > 0)
            return new(verb, principal, what);
        error = $"expected {Forms}, found `{text}`";
        return null;
    }

    /// <summary>The name and the arguments of a call as the language writes it: <c>done(a, b)</c> or <c>done a b</c>.</summary>
    internal static (string Port, IReadOnlyList<string> Arguments) Split(string call)
    {
        var end = call.AsSpan().IndexOfAny(" \t(");
        var port = end < 0 ? call : call[..end];
        var rest = end < 0 ? "" : call[end..].Trim();
        var inBrackets = rest.StartsWith('(') && rest.EndsWith(')');
        var arguments = new List<string>();
        var argument = new StringBuilder();
        var depth = 0;
        var quoted = false;
        foreach (var c in inBrackets ? rest[1..^1] : rest)
        {
            quoted ^= c == '"';
            if (!quoted)
                depth +=
                    c is '(' or '{' or '[' ? 1
                    : c is ')' or '}' or ']' ? -1
                    : 0;
            if (!quoted && depth == 0 && (c == ',' || (!inBrackets && char.IsWhiteSpace(c))))
                End();
            else
                argument.Append(c);
        }

        End();
        return (port, arguments);

        void End()
        {
            if (argument.ToString().Trim() is { Length: > 0 } whole)
                arguments.Add(whole);
            argument.Clear();
        }
    }

    private static (string First, string Others) Cut(string text)
    {
        var end = text.AsSpan().IndexOfAny(" \t");
        return end < 0 ? (text, "") : (text[..end], text[end..].Trim());
    }
}

/// <summary>What a line asks for.</summary>
internal enum StepVerb
{
    /// <summary>An INPUT is called.</summary>
    Call,

    /// <summary>The next OUTPUT is waited for.</summary>
    Expect,

    /// <summary>A call that waits is taken back.</summary>
    Drop,
}
