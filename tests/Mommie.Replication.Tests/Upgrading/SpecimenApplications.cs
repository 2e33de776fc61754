using System.Diagnostics;
using System.Text;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>Compiles and runs the applications that wrote the specimens. Each needs its own process, since they share type names.</summary>
/// <remarks>The specimens have fixed ports, so their tests share one collection.</remarks>
[CollectionDefinition(nameof(SpecimenApplications))]
public sealed class SpecimenApplications : ICollectionFixture<SpecimenApplications>, IDisposable
{
    private static readonly string Settings = Path.ChangeExtension(Tool.PathOf(Tool.TestAssembly), null);

    private readonly Scratch scratch = new();

    /// <summary>The assembly of an application, beside links to the libraries.</summary>
    public string this[string application] => Build(application, application, source => source);

    /// <summary>The same with one text of its source replaced.</summary>
    public string Edited(string application, string text, string replacement) =>
        Build(application, Path.GetRandomFileName(), source =>
            source.Replace(text, replacement, StringComparison.Ordinal)
        );

    public static string PathOf(string name) => Repository.PathOf("tests", "cases", "specimens", name);

    /// <summary>What <c>dotnet</c> needs to host a service.</summary>
    public static string[] ArgumentsOf(string assembly, string machine, string keys) =>
        [
            "exec",
            "--runtimeconfig",
            $"{Settings}.runtimeconfig.json",
            "--depsfile",
            $"{Settings}.deps.json",
            assembly,
            machine,
            keys,
        ];

    /// <summary>Hosts a service, makes the calls of a transcript, and kills it. Returns the transcript with the actual answers.</summary>
    public static async Task<List<string>> PlayAsync(string assembly, string machine, string keys, string[] transcript)
    {
        var start = new ProcessStartInfo("dotnet", ArgumentsOf(assembly, machine, keys))
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            StandardInputEncoding = new UTF8Encoding(false),
            StandardOutputEncoding = Encoding.UTF8,
        };
        using var patience = new CancellationTokenSource(TimeSpan.FromSeconds(LocalService.PatienceSeconds));
        using var host = Process.Start(start)!;
        var log = host.StandardError.ReadToEndAsync(CancellationToken.None);
        List<string> played = [];
        try
        {
            foreach (var call in transcript.Where((_, index) => index % 2 == 0))
            {
                await host.StandardInput.WriteLineAsync(call["> ".Length..]);
                played.AddRange(
                    call,
                    await host.StandardOutput.ReadLineAsync(patience.Token)
                        ?? throw new InvalidOperationException($"The host has exited: {await log}")
                );
            }

            return played;
        }
        finally
        {
            host.Kill();
            await host.WaitForExitAsync(CancellationToken.None);
            TestContext.Current.TestOutputHelper?.WriteLine(await log);
        }
    }

    public void Dispose() => scratch.Dispose();

    private string Build(string application, string folder, Func<string, string> edit)
    {
        // Stored data may name its assembly.
        var name = application == "Depot" ? "Values" : "Service";
        var assembly = Path.Combine(scratch[folder], $"{name}.dll");
        if (!File.Exists(assembly))
        {
            Directory.CreateDirectory(scratch[folder]);
            foreach (var entry in new DirectoryInfo(AppContext.BaseDirectory).GetFileSystemInfos())
            {
                File.CreateSymbolicLink(Path.Combine(scratch[folder], entry.Name), entry.FullName);
            }

            Compile(application, name, assembly, edit);
        }

        return assembly;
    }

    private static void Compile(string application, string name, string assembly, Func<string, string> edit)
    {
        string[] prefixes = ["System.", "Microsoft.Extensions.", "Mommie.Runtime.", "Mommie.Replication.dll"];
        var references = $"{AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES")}"
            .Split(Path.PathSeparator)
            .Where(file => prefixes.Any(prefix => Path.GetFileName(file).StartsWith(prefix, StringComparison.Ordinal)));
        var sources = Directory
            .GetFiles(PathOf($"applications/{application}"))
            .Order(StringComparer.Ordinal)
            .Prepend(PathOf("applications/Host.cs"));
        var result = CSharpCompilation
            .Create(
                name,
                sources.Select(file => CSharpSyntaxTree.ParseText(edit(File.ReadAllText(file)), path: file)),
                references.Select(file => MetadataReference.CreateFromFile(file)),
                new(OutputKind.ConsoleApplication, nullableContextOptions: NullableContextOptions.Enable)
            )
            .Emit(assembly);
        Assert.True(result.Success, string.Join('\n', result.Diagnostics));
    }
}
