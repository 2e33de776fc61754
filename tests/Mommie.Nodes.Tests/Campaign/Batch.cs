using System.Reflection;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Mommie.Api;
using Mommie.Cluster.Programs;
using Mommie.Runtime.Nodes;
using Mommie.Simulation;
using SourceText = Mommie.Api.SourceText;

namespace Mommie.Nodes.Tests.Campaign;

/// <summary>What became of a program's C#. Exactly one property is set.</summary>
/// <param name="Program">The loaded code.</param>
/// <param name="Refusal">The code of the diagnostic with which an emitter refused the program.</param>
/// <param name="Fault">An emitter's exception, or the C# compiler's first error.</param>
internal sealed record Built(NodeProgram? Program = null, string? Refusal = null, string? Fault = null);

/// <summary>Compiles the generated C# of many programs, which must have different names, into one assembly.</summary>
internal static class Batch
{
    private static readonly MetadataReference[] References =
    [
        .. SharedReferences.Get(),
        MetadataReference.CreateFromFile(typeof(Judge).Assembly.Location),
    ];

    // Nullable analysis yields only warnings, and takes much of the compiler's time.
    private static readonly CSharpParseOptions Options = new CSharpParseOptions(
        documentationMode: DocumentationMode.None
    ).WithFeatures([new("run-nullable-analysis", "never")]);

    /// <summary>Compiles nodes and assertions.</summary>
    internal static Built[] Build(IEnumerable<Modelled> models) =>
        Build([.. models.Select(m => (m.Tree.Name, m.Text))], source =>
            [NodeGenerator.GenerateWhole(source), AssertionEmitter.Emit(source, null)]
        );

    /// <summary>Compiles the nodes of each text with the assertions of another program, which has the same names.</summary>
    internal static Built[] BuildMismatched(IReadOnlyList<(string Nodes, Modelled Assertions)> pairs) =>
        Build([.. pairs.Select(p => (p.Assertions.Tree.Name, p.Assertions.Text))], source =>
            [
                NodeGenerator.GenerateWhole(new(source.Path, pairs.First(p => p.Assertions.Text == source.Text).Nodes)),
                AssertionEmitter.Emit(source, null),
            ]
        );

    /// <summary>Compiles nodes for the simulator.</summary>
    internal static Built[] BuildSimulated(IEnumerable<(string Name, string Text)> programs) =>
        Build([.. programs], source => [NodeGenerator.GenerateSimulated(source)]);

    private static Built[] Build(List<(string Name, string Text)> programs, Func<SourceText, EmitReport[]> emit)
    {
        var built = new Built[programs.Count];
        var sources = new Dictionary<int, List<SyntaxTree>>();
        for (var i = 0; i < programs.Count; i++)
        {
            (var trees, built[i]) = Emit(new("test.mommie", programs[i].Text), emit);
            if (trees is not null)
                sources[i] = trees;
        }

        var assembly = Compile(sources, built);
        foreach (var i in sources.Keys)
        {
            var name = programs[i].Name;
            built[i] = new((NodeProgram)Activator.CreateInstance(assembly.GetType($"{name}.{name}Program")!)!);
        }

        return built;
    }

    private static (List<SyntaxTree>? Trees, Built Outcome) Emit(SourceText source, Func<SourceText, EmitReport[]> emit)
    {
        try
        {
            var reports = emit(source);
            return reports.SelectMany(r => r.Diagnostics).FirstOrDefault(d => d.Severity == Severity.Error) is { } error
                ? (null, new(Refusal: error.Code))
                : (Merge(reports[0].Files, reports.Skip(1).SelectMany(r => r.Files)), new());
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            return (null, new(Fault: $"internal error: {error}"));
        }
    }

    // Both emitters declare the records, constants and interfaces. Sharing them lets assertions check a node's values.
    private static List<SyntaxTree> Merge(IEnumerable<EmittedFile> nodes, IEnumerable<EmittedFile> assertions)
    {
        var trees = nodes.Select(Parse).ToList();
        var declared = trees.SelectMany(tree => TypesOf(tree.GetRoot())).Select(NameOf).ToHashSet();
        foreach (var root in assertions.Select(file => Parse(file).GetRoot()))
        {
            var own = root.RemoveNodes(
                TypesOf(root).Where(type => declared.Contains(NameOf(type))),
                SyntaxRemoveOptions.KeepNoTrivia
            );
            trees.Add(CSharpSyntaxTree.Create((CSharpSyntaxNode)own!, Options));
        }

        return trees;
    }

    private static SyntaxTree Parse(EmittedFile file) => CSharpSyntaxTree.ParseText(file.Text, Options);

    private static string NameOf(BaseTypeDeclarationSyntax type) => type.Identifier.Text;

    private static IEnumerable<BaseTypeDeclarationSyntax> TypesOf(SyntaxNode root) =>
        root.DescendantNodes(node => node is not BaseTypeDeclarationSyntax).OfType<BaseTypeDeclarationSyntax>();

    // Removes the programs that do not compile from `sources`.
    private static Assembly Compile(Dictionary<int, List<SyntaxTree>> sources, Built[] built)
    {
        while (true)
        {
            using var image = new MemoryStream();
            var result = CSharpCompilation
                .Create(
                    "Batch" + Guid.NewGuid().ToString("N"),
                    sources.Values.SelectMany(trees => trees),
                    References,
                    new(OutputKind.DynamicallyLinkedLibrary, nullableContextOptions: NullableContextOptions.Enable)
                )
                .Emit(image);
            if (result.Success)
                return Assembly.Load(image.ToArray());

            var owners = sources.SelectMany(s => s.Value.Select(tree => (tree, s.Key))).ToDictionary();
            foreach (var error in result.Diagnostics.Where(d => d.Severity == DiagnosticSeverity.Error))
            {
                var tree = error.Location.SourceTree!;
                var line = tree.GetText().Lines[error.Location.GetLineSpan().StartLinePosition.Line];
                if (sources.Remove(owners[tree]))
                    built[owners[tree]] = new(Fault: $"does not compile: {error.Id} {error.GetMessage(null)}\n{line}");
            }
        }
    }
}
