using System.Collections.Concurrent;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.Extensions.Logging;
using Xunit;

namespace Mommie.Replication.Tests.Applications;

/// <summary>A build of Mommie.Replication.</summary>
/// <param name="Symbol">Is defined in code that is compiled against it.</param>
/// <param name="Directory">Has its assemblies.</param>
internal sealed record Library(string Symbol, string Directory)
{
    public static Library Current { get; } = new("CURRENT", AppContext.BaseDirectory);
}

/// <summary>Compiles applications into a temporary directory, and starts their processes.</summary>
internal sealed class ApplicationBuilds : IDisposable
{
    private const string Usings = """
        global using System;
        global using System.Collections.Generic;
        global using System.IO;
        global using System.Linq;
        """;

    private const string Main = """
        var context = System.Runtime.Loader.AssemblyLoadContext.Default;
        context.Resolving += (_, name) =>
            args[1..].Select(folder => Path.Combine(folder, name.Name + ".dll")).Where(File.Exists).Select(context.LoadFromAssemblyPath).FirstOrDefault();
        context.ResolvingUnmanagedDll += (_, name) =>
            args[1..].Where(Directory.Exists).SelectMany(folder => Directory.GetFiles(folder, name + ".*")).Select(System.Runtime.InteropServices.NativeLibrary.Load).FirstOrDefault();
        Mommie.Replication.Tests.Applications.Driver.Run(context.LoadFromAssemblyPath(args[0]));
        """;

    private static readonly ConcurrentDictionary<string, MetadataReference> References = new();

    private readonly DirectoryInfo directory = Directory.CreateTempSubdirectory("mommie-applications-");
    private readonly Dictionary<Library, string> drivers = [];
    private int builds;

    /// <summary>The text of a file in this folder.</summary>
    public static string SourceOf(string file) =>
        File.ReadAllText(Repository.PathOf($"tests/Mommie.Replication.Tests/Codecs/Applications/{file}"));

    /// <summary>Returns the path of an application, which runs on the given library and on later ones.</summary>
    public string Compile(string source, Library library, params string[] symbols) =>
        Compile("Application", OutputKind.DynamicallyLinkedLibrary, [source], library, symbols);

    public ApplicationProcess Start(string name, string application, Library library)
    {
        if (!drivers.TryGetValue(library, out var driver))
        {
            // Every release shows its internals to an assembly of this name.
            drivers[library] = driver = Compile(
                "mommie",
                OutputKind.ConsoleApplication,
                [Main, SourceOf("Driver.cs")],
                library,
                []
            );
        }

        var settings = Path.ChangeExtension(typeof(ApplicationBuilds).Assembly.Location, "runtimeconfig.json");
        var native = $"{AppContext.GetData("NATIVE_DLL_SEARCH_DIRECTORIES")}".Split(Path.PathSeparator);
        return new(
            name,
            [
                "exec",
                "--runtimeconfig",
                settings,
                driver,
                application,
                library.Directory,
                Library.Current.Directory,
                .. native,
            ]
        );
    }

    public void Dispose() => directory.Delete(recursive: true);

    private string Compile(string name, OutputKind kind, string[] sources, Library library, string[] symbols)
    {
        string[] references =
        [
            .. Directory.GetFiles(Path.GetDirectoryName(typeof(object).Assembly.Location)!, "System.*.dll"),
            typeof(ILogger).Assembly.Location,
            typeof(Microsoft.Extensions.Primitives.StringValues).Assembly.Location,
            typeof(NodaTime.Instant).Assembly.Location,
            typeof(Google.Protobuf.ByteString).Assembly.Location,
            Path.Combine(library.Directory, "Mommie.Replication.dll"),
            .. Directory.GetFiles(library.Directory, "Mommie.Runtime*.dll"),
        ];
        var options = new CSharpParseOptions(preprocessorSymbols: [library.Symbol, .. symbols]);
        var compilation = CSharpCompilation.Create(
            name,
            sources.Append(Usings).Select((source, i) => CSharpSyntaxTree.ParseText(source, options, $"{name}{i}.cs")),
            references.Select(file => References.GetOrAdd(file, static path => MetadataReference.CreateFromFile(path))),
            new(kind)
        );
        var output = Path.Combine(directory.CreateSubdirectory($"{builds++}").FullName, $"{name}.dll");
        var errors = compilation.Emit(output).Diagnostics.Where(d => d.Severity == DiagnosticSeverity.Error).ToList();
        Assert.True(errors.Count == 0, string.Join('\n', errors.Take(20)));
        return output;
    }
}
