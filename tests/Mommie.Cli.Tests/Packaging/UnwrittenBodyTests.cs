using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;
using Mommie.Analyzers;
using Mommie.Api;
using Xunit;
using Diagnostic = Microsoft.CodeAnalysis.Diagnostic;

namespace Mommie.Cli.Tests.Packaging;

/// <summary>What the compiler says of bodies that nobody wrote.</summary>
[Integration]
public sealed class UnwrittenBodyTests
{
    private const string Program = """
        PROGRAM Tally
        ROLE Clerk S;
        ROLE Reader L;
        RECORD Entry { Int n; }
        NODE Clerk IN S {
          VAR Int total <- 0;
          INPUT add(Int n);
          OUTPUT low();
          INIT @@{ total <- 1; @@}
          TRANSITION Add ON add(n) WHERE n > 0 @@{ total <- total + n; PUBLISH [ME, L, NOONE] Entry(total); @@}
          TRANSITION Look WHEN [ME, _, NOONE] Entry e @@{ ASSERT e.n > 0; IF (e.n > 5) { ASSERT total > 0; } @@}
          TRANSITION Warn WHERE total < 0 @@{ IF (total < 0) { EMIT low(); } @@}
        }
        NODE Reader IN L {
          VAR Int seen <- 0;
          TRANSITION Read WHEN [s S == 1, ME, NOONE] Entry e @@{ seen <- e.n; @@}
        }
        """;

    private static readonly Lazy<IReadOnlyList<MetadataReference>> References = new(() =>
        [
            .. ((string)AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES")!)
                .Split(Path.PathSeparator)
                .Select(path => MetadataReference.CreateFromFile(path)),
        ]
    );

    private const string Clerk = """
        public abstract class Office : Tally.IClerk
        {
            public abstract Mommie.Runtime.Principal Me { get; }
            public abstract Tally.TallyConstants Constants { get; }
            public abstract long Total { get; set; }
            public abstract void EmitLow();
            public abstract void Publish(Mommie.Runtime.Publication publication);
        }
        """;

    private const string Add = """
        namespace Tally
        {
            public partial class ClerkAdd { partial void Body(IClerk node, long n) { } }
        }
        """;

    [Theory]
    // Nothing is begun: all there is to write. Look has only conditions.
    [InlineData("", "Clerk.Add Clerk.INIT Clerk.Warn Reader.Read")]
    // A reader is somebody else's affair.
    [InlineData(Clerk, "Clerk.Add Clerk.INIT Clerk.Warn")]
    [InlineData(Clerk + Add, "Clerk.INIT Clerk.Warn")]
    // Existing code that is held against the program has bodies of its own.
    [InlineData("class Old { void F(Mommie.Runtime.Assertions a) => Tally.ClerkAdd.Check(a, null!, 1); }", "")]
    public async Task Bodies_are_told_that_the_code_needs(string code, string transitions)
    {
        var emitted = AssertionEmitter.Emit(new("Tally.mommie", Program), "Tally");
        var found = await Analyse(emitted, code);
        Assert.Equal(transitions, string.Join(' ', found.Select(TransitionOf).Order(StringComparer.Ordinal)));
        Assert.All(found, d => Assert.Equal(DiagnosticSeverity.Warning, d.Severity));
    }

    [Fact]
    public async Task A_generated_node_needs_the_bodies_that_it_leaves_out()
    {
        var generated = NodeGenerator.Generate(new("Tally.mommie", Program), "Tally", ["Clerk.Add", "Clerk.Warn"]);
        Assert.Equal(["Clerk.Warn"], (await Analyse(generated, Add)).Select(TransitionOf));
    }

    [Fact]
    public async Task The_message_has_what_to_write()
    {
        var emitted = AssertionEmitter.Emit(new("Tally.mommie", Program), "Tally");
        var part = "namespace Tally\n{\n    public partial class ClerkAdd { }\n}\n";
        var found = (await Analyse(emitted, Clerk + "\n" + part)).Single(d => TransitionOf(d) == "Clerk.Add");
        Assert.Equal(
            "Clerk.Add (Tally.mommie:10) has no Body method, so it does nothing: "
                + "implement 'partial void Body(IClerk node, long n)' in this partial class",
            found.GetMessage()
        );
        Assert.Equal("User.cs", found.Location.SourceTree!.FilePath);
    }

    [Theory]
    [InlineData(ReportDiagnostic.Error, DiagnosticSeverity.Error)]
    [InlineData(ReportDiagnostic.Warn, DiagnosticSeverity.Warning)]
    [InlineData(ReportDiagnostic.Suppress, null)]
    public async Task An_editorconfig_decides_although_the_package_forbids_errors(
        ReportDiagnostic configured,
        DiagnosticSeverity? severity
    )
    {
        var emitted = AssertionEmitter.Emit(new("Tally.mommie", Program), "Tally");
        var found = await Analyse(emitted, Clerk, new Configured(configured));
        Assert.Equal(severity is null ? 0 : 3, found.Count);
        Assert.All(found, d => Assert.Equal(severity, d.Severity));
    }

    private static string TransitionOf(Diagnostic found) => found.GetMessage().Split(' ')[0];

    private static async Task<IReadOnlyList<Diagnostic>> Analyse(
        EmitReport emitted,
        string code,
        SyntaxTreeOptionsProvider? configuration = null
    )
    {
        Assert.Empty(emitted.Diagnostics.Select(d => d.Message));
        var stop = TestContext.Current.CancellationToken;
        // As `WarningsNotAsErrors` of the package does.
        var options = new CSharpCompilationOptions(
            OutputKind.DynamicallyLinkedLibrary,
            generalDiagnosticOption: ReportDiagnostic.Error,
            specificDiagnosticOptions: [KeyValuePair.Create(UnwrittenBodies.Code, ReportDiagnostic.Default)],
            nullableContextOptions: NullableContextOptions.Enable
        ).WithSyntaxTreeOptionsProvider(configuration);
        var compilation = CSharpCompilation.Create(
            "Tally",
            [
                .. emitted.Files.Select(f => CSharpSyntaxTree.ParseText(f.Text, path: f.Name, cancellationToken: stop)),
                CSharpSyntaxTree.ParseText(code, path: "User.cs", cancellationToken: stop),
            ],
            References.Value,
            options
        );
        Assert.Empty(compilation.GetDiagnostics(stop).Where(d => d.Severity == DiagnosticSeverity.Error));
        return await compilation.WithAnalyzers([new UnwrittenBodies()]).GetAnalyzerDiagnosticsAsync(stop);
    }

    private sealed class Configured(ReportDiagnostic severity) : SyntaxTreeOptionsProvider
    {
        public override GeneratedKind IsGenerated(SyntaxTree tree, CancellationToken cancellationToken) =>
            GeneratedKind.Unknown;

        public override bool TryGetDiagnosticValue(
            SyntaxTree tree,
            string diagnosticId,
            CancellationToken cancellationToken,
            out ReportDiagnostic found
        )
        {
            found = severity;
            return diagnosticId == UnwrittenBodies.Code;
        }

        public override bool TryGetGlobalDiagnosticValue(
            string diagnosticId,
            CancellationToken cancellationToken,
            out ReportDiagnostic found
        )
        {
            found = ReportDiagnostic.Default;
            return false;
        }
    }
}
