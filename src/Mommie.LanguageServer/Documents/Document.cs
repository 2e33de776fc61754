using System.Text.RegularExpressions;
using Mommie.Api;
using Mommie.Api.Editing;

namespace Mommie.LanguageServer.Documents;

/// <summary>One version of a text. What is found out about it is found out once, by those who ask first.</summary>
internal sealed partial class Document
{
    private readonly Lazy<ProgramDraft> program;
    private readonly Lazy<string?> target;
    private readonly Lock gate = new();
    private (Document? Program, DeploymentDraft Draft)? deployment;

    /// <param name="uri">The name that the client gives it.</param>
    /// <param name="path">Its file, or the name where it has none.</param>
    /// <param name="text">All of it.</param>
    /// <param name="version">The client's number; null for a file that is not open.</param>
    /// <param name="isDeployment">Whether it is a deployment, not a program.</param>
    internal Document(string uri, string path, string text, int? version, bool isDeployment)
    {
        (Uri, Path, Text, Version, IsDeployment) = (uri, path, text, version, isDeployment);
        Lines = new(text);
        Source = new(path, text);
        program = new(() => new(Source));
        target = new(() => Verifier.DeploymentTarget(Source));
    }

    internal string Uri { get; }
    internal string Path { get; }
    internal string Text { get; }
    internal int? Version { get; }
    internal bool IsDeployment { get; }
    internal bool IsProof => Path.EndsWith(".proof", StringComparison.OrdinalIgnoreCase);
    internal TextLines Lines { get; }
    internal SourceText Source { get; }

    /// <summary>The text as a program. Ask on a deep stack.</summary>
    internal ProgramDraft Program => program.Value;

    /// <summary>The name after PROGRAM, also of a text that is wrong.</summary>
    internal string? ProgramName => Header().Match(Text) is { Success: true } found ? found.Groups[1].Value : null;

    /// <summary>The program that the deployment's header names; null where it names none.</summary>
    internal string? Target => target.Value;

    /// <summary>The text as a deployment of a program. Ask on a deep stack.</summary>
    internal DeploymentDraft DeploymentOf(Document? program)
    {
        lock (gate)
        {
            if (deployment is { } known && known.Program == program)
                return known.Draft;
            var draft = new DeploymentDraft(Source, program?.Program);
            deployment = (program, draft);
            return draft;
        }
    }

    [GeneratedRegex(@"^\s*PROGRAM\s+([A-Za-z_][A-Za-z0-9_']*)", RegexOptions.Multiline)]
    private static partial Regex Header();
}
