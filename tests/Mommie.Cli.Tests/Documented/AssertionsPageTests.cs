using System.Diagnostics;
using System.Text.RegularExpressions;
using Mommie.Analyzers;
using Mommie.Testing;
using Xunit;

namespace Mommie.Cli.Tests.Documented;

/// <summary>The examples of docs/assertions.md are programs that run.</summary>
[Integration]
public sealed partial class AssertionsPageTests : IDisposable
{
    private const string Node = "A complete node";

    private static readonly string Page = File.ReadAllText(Repository.PathOf("docs", "assertions.md"));

    private readonly Scratch scratch = new();

    public void Dispose() => scratch.Dispose();

    [Fact]
    [Long]
    public void The_whole_node_compiles_and_says_what_the_page_says() => BuildAndRunTheNode();

    [Fact]
    [Long]
    public void The_existing_code_gets_the_summary_that_the_page_shows() =>
        BuildAndRun("Checking existing code", "Election.mommie");

    [Fact]
    [Long]
    public void Its_variants_write_a_trace_and_fail_on_unwritten_bodies()
    {
        BuildAndRunTheNode();

        // With the lines that write a trace.
        var program = Block("csharp");
        var snippet = Page[Page.IndexOf("using var file = ", StringComparison.Ordinal)..];
        scratch.Write(
            "Program.cs",
            program
                .Replace("var server", snippet[..snippet.IndexOf("```", StringComparison.Ordinal)] + "var server")
                .Replace("using Sums;", "using Mommie.Runtime.Nodes;\nusing Sums;")
                .Replace("Assertions.On());", "assertions, trace);")
                .Replace("Assertions assertions)", "Assertions assertions, RunTrace trace)")
                .Replace("        if (history.", "        trace.Held(me, statement);\n        if (history.")
        );
        var traced = Run("build", "--no-restore", "--nologo", "-tl:off", "-nodeReuse:false", "-o", "out");
        Assert.True(traced.Code == 0, traced.Output);
        Assert.Equal(Block("text"), Run("out/Sums.dll").Output);
        var replayed = Tool.Run("replay", scratch.PathOf("Sums.mommie"), scratch.PathOf("run.trace"));
        Assert.True(replayed.Code == ExitCode.Ok, replayed.Output);
        Assert.Contains("4 steps of MODEL live, all valid", replayed.Output);

        // The page shows the error, too.
        scratch.Write("Program.cs", program[..program.IndexOf("namespace Sums", StringComparison.Ordinal)]);
        var unwritten = Run("build", "--no-restore", "--nologo", "-tl:off", "-nodeReuse:false", "-o", "out");
        Assert.True(unwritten.Code == 1, unwritten.Output);
        Assert.Contains(Assert.Single(MissingBody().Matches(Page)).Value, unwritten.Output);
        var allowed = Run("build", "--no-restore", "--nologo", "-nodeReuse:false", "-p:MommieUnwrittenBodies=none");
        Assert.True(allowed.Code == 0, allowed.Output);

        var wrong = Run("build", "--no-restore", "--nologo", "-nodeReuse:false", "-p:MommieUnwrittenBodies=eror");
        Assert.Equal(1, wrong.Code);
        Assert.Contains("MommieUnwrittenBodies is 'eror': write error, warning or none", wrong.Output);
    }

    [Theory]
    [InlineData("Mommie.Build/build/Mommie.Build.targets")]
    [InlineData("Mommie.Runtime/buildTransitive/Mommie.Runtime.targets")]
    public void A_project_for_an_older_framework_gets_one_error(string targets)
    {
        scratch.Write(
            "Old.csproj",
            $"""
            <Project Sdk="Microsoft.NET.Sdk">
              <PropertyGroup><TargetFramework>net8.0</TargetFramework></PropertyGroup>
              <Import Project="{Repository.PathOf("src", targets)}" />
            </Project>
            """
        );

        // This step of the build needs no restore, and so no reference assemblies of that framework.
        var built = Run("msbuild", "-t:PrepareForBuild", "-nologo", "-tl:off", "-nodeReuse:false");
        Assert.Contains(
            "error MOM5120: MOMMIE's packages need .NET 11",
            Assert.Single(built.Output.Trim().Split('\n'))
        );
    }

    private void BuildAndRunTheNode() => BuildAndRun(Node, "Sums.mommie");

    private void BuildAndRun(string section, string program)
    {
        // As NuGet lays the packages out.
        foreach (var file in Directory.GetFiles(Repository.PathOf("src", "Mommie.Runtime", "buildTransitive")))
            scratch.Write($"runtime/buildTransitive/{Path.GetFileName(file)}", File.ReadAllText(file));
        Directory.CreateDirectory(scratch.PathOf("runtime/tools"));
        File.Copy(typeof(UnwrittenBodies).Assembly.Location, scratch.PathOf("runtime/tools/Mommie.Analyzers.dll"));
        scratch.Write(
            "Sums.csproj",
            $"""
            <Project Sdk="Microsoft.NET.Sdk">
              <Import Project="{Repository.PathOf("src", "Mommie.Build", "build", "Mommie.Build.props")}" />
              <PropertyGroup>
                <OutputType>Exe</OutputType>
                <TargetFramework>net11.0</TargetFramework>
                <ImplicitUsings>enable</ImplicitUsings>
                <Nullable>enable</Nullable>
                <TreatWarningsAsErrors>true</TreatWarningsAsErrors>
                <MommieTool>{ToolAssembly.Location}</MommieTool>
              </PropertyGroup>
              {Block("xml", section)}
              <ItemGroup><Reference Include="{typeof(Runtime.Principal).Assembly.Location}" /></ItemGroup>
              <Import Project="{Repository.PathOf("src", "Mommie.Build", "build", "Mommie.Build.targets")}" />
              <Import Project="runtime/buildTransitive/Mommie.Runtime.targets" />
            </Project>
            """
        );
        scratch.Write(program, Block("mommie", section));
        scratch.Write("Program.cs", Block("csharp", section));
        var built = Run("build", "--nologo", "-tl:off", "-nodeReuse:false", "-o", "out");
        Assert.True(built.Code == 0, built.Output);
        Assert.True(built.Output.Contains(" 0 Warning(s)", StringComparison.Ordinal), built.Output);
        Assert.Equal(Block("text", section), Run("out/Sums.dll").Output);
    }

    /// <summary>The first block of a language in a section.</summary>
    private static string Block(string language, string section = Node)
    {
        var heading = Page.IndexOf($"\n## {section}\n", StringComparison.Ordinal);
        var start = Page.IndexOf($"```{language}\n", heading, StringComparison.Ordinal) + language.Length + 4;
        return Page[start..Page.IndexOf("```", start, StringComparison.Ordinal)];
    }

    private (int Code, string Output) Run(params string[] arguments)
    {
        var start = new ProcessStartInfo("dotnet", arguments)
        {
            WorkingDirectory = scratch.Root,
            RedirectStandardOutput = true,
        };
        using var process = Process.Start(start)!;
        var output = process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        return (process.ExitCode, output);
    }

    [GeneratedRegex("(?m)^error MOM5106.*$")]
    private static partial Regex MissingBody();
}
