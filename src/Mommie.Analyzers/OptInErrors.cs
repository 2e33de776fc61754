using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace Mommie.Analyzers;

/// <summary>
/// Reports warnings that become errors only on request. The package exempts them from warnings-as-errors, which also overrules
/// .editorconfig, so that setting is looked up here.
/// </summary>
internal static class OptInErrors
{
    public static void Report(
        CompilationAnalysisContext context,
        DiagnosticDescriptor rule,
        Location location,
        params object[] arguments
    )
    {
        var configured = Configured(context, rule.Id, location.SourceTree!);
        if (configured != ReportDiagnostic.Suppress)
        {
            var severity = configured == ReportDiagnostic.Error ? DiagnosticSeverity.Error : DiagnosticSeverity.Warning;
            context.ReportDiagnostic(
                Diagnostic.Create(rule, location, severity, additionalLocations: null, properties: null, arguments)
            );
        }
    }

    private static ReportDiagnostic Configured(CompilationAnalysisContext context, string code, SyntaxTree file)
    {
        var options = context.Compilation.Options.SyntaxTreeOptionsProvider;
        var stop = context.CancellationToken;
        return options is null ? ReportDiagnostic.Default
            : options.TryGetDiagnosticValue(file, code, stop, out var ofFile) ? ofFile
            : options.TryGetGlobalDiagnosticValue(code, stop, out var ofAll) ? ofAll
            : ReportDiagnostic.Default;
    }
}
