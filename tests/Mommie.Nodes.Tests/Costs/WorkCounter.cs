using System.Reflection;
using System.Runtime.Loader;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Mommie.Api;
using Mommie.Cluster.Programs;
using Mommie.Runtime;
using Mommie.Testing;
using Xunit;
using static Microsoft.CodeAnalysis.CSharp.SyntaxFactory;

namespace Mommie.Nodes.Tests.Costs;

/// <summary>
/// Counts the work of generated nodes without a clock. They and Mommie.Runtime are recompiled so that every block and loop
/// body counts its executions. Allocated bytes stand for the copying that the framework does.
/// </summary>
internal sealed class WorkCounter
{
    private const string Driver = """
        global using System;
        global using System.Collections.Generic;
        global using System.IO;
        global using System.Linq;
        global using System.Threading;
        global using System.Threading.Tasks;
        using Mommie.Runtime;
        using Mommie.Runtime.Nodes;

        public sealed class Work : INodeHost
        {
            public static long Steps;
            private static long outputs;

            public void Emit(NodeCall output) => outputs++;
            public void Publish(WireStatement statement, IReadOnlyList<WireStatement> citing) { }
            public void Retire(WireStatement statement) { }

            public static Func<int, long[]> Start(NodeProgram program)
            {
                var me = new Principal("s1");
                var setting = new NodeSetting
                {
                    Principals = [me],
                    Members = new Dictionary<string, IReadOnlyList<Principal>> { ["S"] = [me] },
                    Constants = new Dictionary<string, string>(),
                    Durations = new Dictionary<string, TimeSpan> { ["d"] = TimeSpan.FromDays(1), ["soon"] = TimeSpan.FromSeconds(1) },
                };
                var core = (NodeCore)program.Create(setting, me, null, new Work());
                var now = TimeSpan.Zero;
                core.Start(now);
                return calls =>
                {
                    (Steps, outputs) = (0, 0);
                    var bytes = GC.GetAllocatedBytesForCurrentThread();
                    for (var i = 0; i < calls; i++)
                    {
                        core.Advance(now += TimeSpan.FromSeconds(1));
                        core.Call(new NodeCall("ask", []));
                        for (var turns = 0; core.Run(); turns++)
                            ArgumentOutOfRangeException.ThrowIfGreaterThan(turns, 1_000);
                    }

                    return [Steps, GC.GetAllocatedBytesForCurrentThread() - bytes, outputs];
                };
            }
        }
        """;

    private static readonly Lazy<byte[]> CountedRuntime = new(() =>
        Compile(
            "CountedRuntime",
            Directory
                .EnumerateFiles(Repository.PathOf("src", "Mommie.Runtime"), "*.cs", SearchOption.AllDirectories)
                .Where(path => !path.Split(Path.DirectorySeparatorChar).Contains("obj"))
                .Select(path => Counted(File.ReadAllText(path)))
                .Append(Driver)
        )
    );

    private readonly Assembly runtime;
    private readonly Assembly nodes;

    /// <param name="programs">Each has a name of its own, the role S, an INPUT <c>ask()</c>, and an OUTPUT for each call.</param>
    internal WorkCounter(IEnumerable<string> programs)
    {
        var reference = MetadataReference.CreateFromImage(CountedRuntime.Value);
        var context = new AssemblyLoadContext(nameof(WorkCounter));
        runtime = context.LoadFromStream(new MemoryStream(CountedRuntime.Value));
        nodes = context.LoadFromStream(
            new MemoryStream(Compile("Nodes", programs.SelectMany(Generate).Select(Counted), reference))
        );
    }

    /// <summary>The work of calls 1,025 to 2,048 over that of calls 129 to 256, per call: the larger of steps and bytes.</summary>
    internal double Growth(string name)
    {
        var program = Activator.CreateInstance(nodes.GetType($"{name}.{name}Program", throwOnError: true)!);
        var call =
            (Func<int, long[]>)
                runtime
                    .GetType("Work")!
                    .GetMethod("Start")!
                    .Invoke(null, BindingFlags.DoNotWrapExceptions, null, [program], null)!;
        call(128);
        var early = call(128);
        call(768);
        var late = call(1024);
        Assert.True(late[2] >= 1024, $"{name} answered {late[2]} of 1,024 calls");
        return Math.Max((double)late[0] / early[0], (double)late[1] / early[1]) / 8;
    }

    private static IEnumerable<string> Generate(string program)
    {
        var emitted = NodeGenerator.GenerateWhole(new("test.mommie", program));
        Assert.True(
            emitted.Files.Count > 0,
            $"{program}\n{string.Join('\n', emitted.Diagnostics.Select(d => d.Message))}"
        );
        return emitted.Files.Select(file => file.Text);
    }

    private static string Counted(string source) => new Counting().Visit(ParseCompilationUnit(source))!.ToFullString();

    private static byte[] Compile(string name, IEnumerable<string> sources, params MetadataReference[] others)
    {
        var compilation = CSharpCompilation.Create(
            name,
            sources.Select(source => CSharpSyntaxTree.ParseText(source)),
            [
                .. SharedReferences.Get().Where(shared => shared.Display != typeof(Principal).Assembly.Location),
                .. others,
            ],
            new(OutputKind.DynamicallyLinkedLibrary, optimizationLevel: OptimizationLevel.Release, allowUnsafe: true)
        );
        using var image = new MemoryStream();
        var result = compilation.Emit(image);
        Assert.True(
            result.Success,
            string.Join('\n', result.Diagnostics.Where(d => d.Severity == DiagnosticSeverity.Error).Take(5))
        );
        return image.ToArray();
    }

    private sealed class Counting : CSharpSyntaxRewriter
    {
        private static readonly StatementSyntax Count = ParseStatement("global::Work.Steps++;");

        public override SyntaxNode? Visit(SyntaxNode? node) =>
            base.Visit(node) switch
            {
                BlockSyntax block => block.WithStatements(block.Statements.Insert(0, Count)),
                StatementSyntax body when IsLoop(node!.Parent) => Block(Count, body),
                var other => other,
            };

        // No source generator runs, and the nodes under test use none of its output.
        public override SyntaxNode? VisitMethodDeclaration(MethodDeclarationSyntax node) =>
            node.Modifiers.FirstOrDefault(m => m.IsKind(SyntaxKind.PartialKeyword)) is { Parent: not null } partial
                ? node.WithModifiers(node.Modifiers.Remove(partial))
                    .WithExpressionBody(ArrowExpressionClause(ParseExpression("throw new NotSupportedException()")))
                : base.VisitMethodDeclaration(node);

        public override SyntaxNode? VisitPropertyDeclaration(PropertyDeclarationSyntax node) =>
            node.Modifiers.Any(SyntaxKind.PartialKeyword)
                ? ParseMemberDeclaration($"static {node.Type} {node.Identifier} => throw new NotSupportedException();")
                : base.VisitPropertyDeclaration(node);

        private static bool IsLoop(SyntaxNode? node) =>
            node is ForStatementSyntax or CommonForEachStatementSyntax or WhileStatementSyntax or DoStatementSyntax;
    }
}
