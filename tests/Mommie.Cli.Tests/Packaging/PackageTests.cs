using System.Diagnostics;
using Xunit;

namespace Mommie.Cli.Tests.Packaging;

/// <summary>What users install.</summary>
[Long]
public sealed class PackageTests : IDisposable
{
    private readonly Scratch scratch = new();

    public void Dispose() => scratch.Dispose();

    [Fact]
    public void A_build_makes_assertions_once_and_tells_errors_at_their_line()
    {
        var program = File.ReadAllText(Repository.PathOf("specs", "PrimaryBackup", "PrimaryBackup.mommie"));
        scratch.Write("Backup.mommie", program);
        scratch.Write("Uses.cs", "System.Console.WriteLine(new Backed.Up.ReplicaExecute());");
        scratch.Write(
            "Library.csproj",
            $"""
            <Project Sdk="Microsoft.NET.Sdk">
              <Import Project="{Repository.PathOf("src", "Mommie.Build", "build", "Mommie.Build.props")}" />
              <PropertyGroup>
                <OutputType>Exe</OutputType>
                <TargetFramework>net11.0</TargetFramework>
                <TreatWarningsAsErrors>true</TreatWarningsAsErrors>
                <MommieTool>{ToolAssembly.Location}</MommieTool>
              </PropertyGroup>
              <ItemGroup>
                <Mommie Include="Backup.mommie" Assertions="true" Namespace="Backed.Up" />
                <Reference Include="{typeof(Runtime.Principal).Assembly.Location}" />
              </ItemGroup>
              <Import Project="{Repository.PathOf("src", "Mommie.Build", "build", "Mommie.Build.targets")}" />
            </Project>
            """
        );
        var first = Run("dotnet", "build", "--nologo", "-tl:off", "-nodeReuse:false");
        Assert.True(first.Code == 0, first.Output);

        var second = Run("dotnet", "build", "--no-restore", "--nologo", "-tl:off", "-nodeReuse:false", "-v:n");
        Assert.True(second.Code == 0, second.Output);
        Assert.Contains("Skipping target \"_MommieEmit\"", second.Output);
        Assert.Contains("Skipping target \"CoreCompile\"", second.Output);

        scratch.Write("Backup.mommie", program.Replace("stamp <- stamp + 1", "stamp <- stomp + 1"));
        var wrong = Run("dotnet", "build", "--no-restore", "--nologo", "-tl:off", "-nodeReuse:false");
        Assert.Equal(1, wrong.Code);
        Assert.Matches(@"Backup\.mommie\(32,14,32,19\): error MOM2003: unknown name 'stomp'", wrong.Output);
    }

    [Fact]
    public void An_empty_home_installs_and_uses_every_package()
    {
        var packed = Run(Repository.PathOf("scripts", "pack.sh"));
        Assert.True(packed.Code == 0, packed.Output);
        var used = Run(Repository.PathOf("scripts", "trials", "try-packages.sh"));
        Assert.True(used.Code == 0, used.Output);
    }

    private (int Code, string Output) Run(string program, params string[] arguments)
    {
        var start = new ProcessStartInfo(program, arguments)
        {
            WorkingDirectory = scratch.Root,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        using var process = Process.Start(start)!;
        var error = process.StandardError.ReadToEndAsync(TestContext.Current.CancellationToken);
        var output = process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        return (process.ExitCode, output + error.Result);
    }
}
