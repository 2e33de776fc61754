using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;
using Xunit;

namespace Mommie.Cli.Tests.Packaging;

/// <summary>Runs an analyzer on a state machine, in a project whose warnings are errors.</summary>
internal static class AnalyzedSource
{
    /// <summary>A line must get a finding exactly if it ends with a comment, whose text the message contains.</summary>
    public static async Task ExpectFindingsAsync(
        string source,
        DiagnosticAnalyzer analyzer,
        string code,
        DiagnosticSeverity severity = DiagnosticSeverity.Error
    )
    {
        var cancel = TestContext.Current.CancellationToken;
        var references = Directory
            .GetFiles(Path.GetDirectoryName(typeof(object).Assembly.Location)!, "System.*.dll")
            .Concat([typeof(Replication.Codec).Assembly.Location, typeof(Runtime.Principal).Assembly.Location]);
        var compilation = CSharpCompilation.Create(
            "Shop",
            [CSharpSyntaxTree.ParseText(source, cancellationToken: cancel)],
            references.Select(path => MetadataReference.CreateFromFile(path)),
            new(
                OutputKind.DynamicallyLinkedLibrary,
                generalDiagnosticOption: ReportDiagnostic.Error,
                specificDiagnosticOptions: [KeyValuePair.Create(code, ReportDiagnostic.Default)]
            )
        );
        Assert.Empty(compilation.GetDiagnostics(cancel).Where(d => d.Severity == DiagnosticSeverity.Error));

        var found = (await compilation.WithAnalyzers([analyzer]).GetAnalyzerDiagnosticsAsync(cancel))
            .Where(d => d.Id == code)
            .ToList();
        var byLine = found.ToLookup(d => d.Location.GetLineSpan().StartLinePosition.Line, d => d.GetMessage(null));
        foreach (var (index, line) in source.Split('\n').Index())
        {
            if (line.Split(" // ") is [_, var expected])
                Assert.True(byLine[index].Any(message => message.Contains(expected)), line);
            else
                Assert.Empty(byLine[index]);
        }

        Assert.All(found, d => Assert.Equal(severity, d.Severity));
    }
}
