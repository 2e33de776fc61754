using Xunit;

namespace Mommie.Cli.Tests.Deploying;

/// <summary>The Mommie item under real MSBuild: no proof is skipped, and no stale output is used.</summary>
[Long]
public sealed class BuildItemTests : IDisposable
{
    private const string NotProved = "the deployment is not proved";

    private readonly Scratch scratch = new();

    public void Dispose() => scratch.Dispose();

    [Fact]
    public void Files_of_the_same_name_are_each_generated_and_proved()
    {
        Write("a/Spec.mommie", Programs.Counter(""));
        Write("a/lan.deploy", Programs.Proved);
        Write("b/Spec.mommie", Programs.Counter("").Replace("Counter", "Other"));
        Write("b/lan.deploy", Programs.Refuted.Replace("Counter", "Other"));
        WriteProject(
            """<Mommie Include="a/Spec.mommie" Deployment="a/lan.deploy" /><Mommie Include="b/Spec.mommie" Deployment="b/lan.deploy" />"""
        );
        Assert.Contains(NotProved, Build(1));

        Write("b/lan.deploy", Programs.Proved.Replace("Counter", "Other"));
        Assert.Contains("Set PlanName", Build(0));
        Assert.Contains("\"Counter\"", Plan("lan"));
        Assert.Contains("\"Other\"", Plan("Spec.lan"));
        Assert.Contains("namespace Counter", Compiled());
        Assert.Contains("namespace Other", Compiled());
    }

    [Fact]
    public void Outputs_follow_properties_and_content_rather_than_time_stamps()
    {
        Write("Counter.mommie", Programs.Counter(""));
        Write("dev/lan.deploy", Programs.Proved);
        Write("prod/lan.deploy", Programs.Refuted);
        WriteProject(
            """<Mommie Include="Counter.mommie" Deployment="$(Stage)/lan.deploy" Members="N = $(Size)" Namespace="Of$(Size)" />"""
        );
        Build(0, "-p:Stage=dev;Size=2");
        Assert.Contains(NotProved, Build(1, "-p:Stage=prod;Size=2"));

        Build(0, "-p:Stage=dev;Size=3");
        Assert.Contains("\"n3\"", Plan("lan"));
        Assert.Contains("namespace Of3", Compiled());

        Assert.Contains("Skipping target \"_MommieProve\"", Build(0, "-p:Stage=dev;Size=2"));
        Assert.DoesNotContain("\"n3\"", Plan("lan"));
        Assert.DoesNotContain("namespace Of3", Compiled());

        Write("dev/lan.deploy", Programs.Refuted);
        Assert.Contains(NotProved, Build(1, "-p:Stage=dev;Size=2"));
    }

    [Fact]
    public void An_edit_of_an_imported_file_is_generated_and_proved_again()
    {
        var module = Programs.Counter("").Replace("PROGRAM Counter", "MODULE Counting");
        Write("Counter.mommie", "PROGRAM Counter\nIMPORT \"my lib/All.mommie\";\n");
        Write("my lib/All.mommie", "MODULE All\nIMPORT \"Counting.mommie\";\n");
        Write("my lib/Counting.mommie", module);
        Write("lan.deploy", Programs.Proved);
        WriteProject("""<Mommie Include="Counter.mommie" Deployment="lan.deploy" />""");
        Build(0);
        var (plan, again) = (Plan("lan"), Build(0));
        Assert.Contains("Skipping target \"_MommieEmit\"", again);
        Assert.Contains("Skipping target \"_MommieProve\"", again);
        Assert.Contains("Counting.mommie", Build(0, "-t:_MommieCollectImports", "-getItem:Watch"));

        Write("my lib/Counting.mommie", module.Replace("count + 1", "count + 4711"));
        Build(0);
        Assert.Contains("4711", Compiled());
        Assert.NotEqual(plan, Plan("lan"));

        File.Delete(scratch.PathOf("my lib", "Counting.mommie"));
        Assert.Contains("MOM2020", Build(1));
    }

    [Fact]
    public void Imports_that_lead_elsewhere_are_generated_and_proved_again()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "symbolic links need a privilege");
        var module = Programs.Counter("").Replace("PROGRAM Counter", "MODULE Counting");
        foreach (var step in new[] { 4711, 4712 })
        {
            Write($"{step}/All.mommie", "MODULE All\nIMPORT \"Counting.mommie\";\n");
            Write($"{step}/Counting.mommie", module.Replace("count + 1", $"count + {step}"));
        }

        Write("Counter.mommie", "PROGRAM Counter\nIMPORT \"current/All.mommie\";\n");
        Write("lan.deploy", Programs.Proved);
        WriteProject("""<Mommie Include="Counter.mommie" Deployment="lan.deploy" />""");
        var link = scratch.PathOf("current");
        Directory.CreateSymbolicLink(link, "4711");
        Build(0);
        var plan = Plan("lan");

        File.Delete(link);
        Directory.CreateSymbolicLink(link, "4712");
        Build(0);
        Assert.Contains("4712", Compiled());
        Assert.NotEqual(plan, Plan("lan"));

        // A copy with its obj/, while the original stays as it is.
        using var copy = new Scratch();
        Assert.Equal(0, ExternalCommand.Run(scratch.Root, "cp", ["-RPp", ".", copy.Root]).Item1);
        File.Delete(copy.PathOf("4712", "Counting.mommie"));
        Assert.Contains("MOM2020", Build(1, copy.PathOf("App.csproj")));
    }

    // Every input is older than every output, as after unpacking an archive.
    private void Write(string name, string text) =>
        File.SetLastWriteTimeUtc(scratch.Write(name, text), DateTime.UnixEpoch.AddYears(30));

    // Try does what Build does with these items, but spares the restore and the C# compiler.
    private void WriteProject(string items) =>
        Write(
            "App.csproj",
            $"""
            <Project Sdk="Microsoft.NET.Sdk">
              <Import Project="{Repository.PathOf("src", "Mommie.Build", "build", "Mommie.Build.props")}" />
              <PropertyGroup>
                <TargetFramework>net11.0</TargetFramework>
                <OutDir>out/</OutDir>
                <SkipResolvePackageAssets>true</SkipResolvePackageAssets>
                <MommieTool>{ToolAssembly.Location}</MommieTool>
              </PropertyGroup>
              <ItemGroup>{items}</ItemGroup>
              <Import Project="{Repository.PathOf("src", "Mommie.Build", "build", "Mommie.Build.targets")}" />
              <Target Name="Try" DependsOnTargets="_CopySourceItemsToOutputDirectory">
                <WriteLinesToFile File="compiled.txt" Lines="@(Compile->'%(FullPath)')" Overwrite="true" />
              </Target>
            </Project>
            """
        );

    private string Build(int expected, params string[] options)
    {
        var (code, output) = ExternalCommand.Run(
            scratch.Root,
            "dotnet",
            ["msbuild", "-t:Try", "-v:n", "-tl:off", "-nodeReuse:false", .. options]
        );
        Assert.True(code == expected, output);
        return output;
    }

    private string Plan(string name) => File.ReadAllText(scratch.PathOf("out", name + ".plan.json"));

    private string Compiled() => string.Concat(File.ReadLines(scratch.PathOf("compiled.txt")).Select(File.ReadAllText));
}
