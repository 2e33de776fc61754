using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;
using Mommie.Analyzers;
using Xunit;

namespace Mommie.Cli.Tests.Packaging;

/// <summary>What the compiler says of a state machine that is not deterministic.</summary>
public sealed class NondeterministicApplyTests
{
    // A line is expected to be reported exactly if it ends with a comment, whose text the message contains.
    private const string Source = """
        using System; using System.Collections.Generic; using System.Collections.Immutable; using System.IO; using System.Linq;
        using Mommie.Replication;
        abstract record Command { public abstract void Run(); }
        record Save : Command { public override void Run() => File.Delete("x"); } // does I/O (File.Delete)
        class Order { public Guid Id { get; } = Guid.NewGuid(); } // Guid.NewGuid
        class Unreached { public DateTime Time() => DateTime.Now; }
        class Shop() : StateMachine<Dictionary<string, int>, Command, int>([])
        {
            readonly HashSet<int> seen = [];
            readonly ImmutableDictionary<int, int> frozen = ImmutableDictionary<int, int>.Empty;
            static DateTime Now => DateTime.UtcNow; // Shop.Apply reads the clock
            public override int Apply(Command command)
            {
                command.Run();
                _ = (new Order(), Now, new Random(1).Next(), State["a"], State.Count, seen.Contains(1));
                _ = new Random().Next(); // unseeded
                _ = "a".GetHashCode(); // random number
                foreach (var entry in State) { } // enumerates 'State' in hash order
                foreach (var key in frozen.Keys) { } // hash order
                _ = State.Keys.Where(key => key != "").First(); // enumerates 'State.Keys'
                _ = string.Join(",", seen); // hash order
                List<int> copy = [.. seen]; // hash order
                foreach (var key in State.Keys.Order(StringComparer.Ordinal)) { }
                _ = (new SortedSet<int>(seen), seen.Where(n => n > 0).ToHashSet());
                return State.Values.Where(n => n > 0).Sum();
            }
        }
        """;

    [Fact]
    public async Task Hazards_that_Apply_reaches_are_warnings_even_if_warnings_are_errors()
    {
        var cancel = TestContext.Current.CancellationToken;
        var references = Directory
            .GetFiles(Path.GetDirectoryName(typeof(object).Assembly.Location)!, "System.*.dll")
            .Concat([typeof(Replication.Codec).Assembly.Location, typeof(Runtime.Principal).Assembly.Location]);
        var compilation = CSharpCompilation.Create(
            "Shop",
            [CSharpSyntaxTree.ParseText(Source, cancellationToken: cancel)],
            references.Select(path => MetadataReference.CreateFromFile(path)),
            new(
                OutputKind.DynamicallyLinkedLibrary,
                generalDiagnosticOption: ReportDiagnostic.Error,
                specificDiagnosticOptions: [KeyValuePair.Create(NondeterministicApply.Code, ReportDiagnostic.Default)]
            )
        );
        Assert.Empty(compilation.GetDiagnostics(cancel).Where(d => d.Severity == DiagnosticSeverity.Error));

        var found = await compilation.WithAnalyzers([new NondeterministicApply()]).GetAnalyzerDiagnosticsAsync(cancel);
        var byLine = found.ToLookup(d => d.Location.GetLineSpan().StartLinePosition.Line, d => d.GetMessage(null));
        foreach (var (index, line) in Source.Split('\n').Index())
        {
            if (line.Split(" // ") is [_, var expected])
                Assert.True(byLine[index].Any(message => message.Contains(expected)), line);
            else
                Assert.Empty(byLine[index]);
        }

        Assert.All(found, d => Assert.Equal(DiagnosticSeverity.Warning, d.Severity));
    }
}
