using System.Runtime.InteropServices;
using System.Text.Json;
using Mommie.Api;
using Mommie.Tooling.Health;
using Xunit;

namespace Mommie.Cli.Tests.Commands.Helping;

public sealed class DoctorTests
{
    [Fact]
    public void Everything_that_is_used_is_named()
    {
        var outcome = Tool.Run("doctor");
        foreach (var name in new[] { ".NET runtime", "libz3", "z3", "cvc5", "java", "tla2tools.jar" })
            Assert.Contains($" {name} ", outcome.Output);
        using var json = JsonDocument.Parse(Tool.Run("doctor", "--format", "json").Output);
        Assert.Equal(6, json.RootElement.GetProperty("items").GetArrayLength());
    }

    [Fact]
    public void It_says_which_tlc_there_is_and_from_which_on_it_works()
    {
        var line = Tool.Run("doctor").Output.Split('\n').First(l => l.Contains(" tla2tools.jar "));
        Assert.Contains("2.19", line);
        if (TlcRunner.Needs() is { Works: true } tlc)
            Assert.Contains($"TLC {tlc.Version}, {tlc.Jar}", line);
    }

    [Theory]
    [InlineData("LINUX", Architecture.X64, "libz3", "sudo apt-get install -y libz3-4 z3 (or ")]
    [InlineData("LINUX", Architecture.Arm64, "libz3", "sudo apt-get install -y z3")]
    [InlineData("OSX", Architecture.Arm64, "libz3", "brew install z3")]
    [InlineData("OSX", Architecture.X64, "cvc5", "brew install --cask cvc5/cvc5/cvc5")]
    [InlineData("OSX", Architecture.Arm64, "java", "brew install --cask temurin")]
    [InlineData("WINDOWS", Architecture.Arm64, "libz3", "https://github.com/Z3Prover/z3/releases")]
    [InlineData("WINDOWS", Architecture.X64, "libz3", "Visual C++ Redistributable")]
    [InlineData("WINDOWS", Architecture.X64, "java", "winget install")]
    [InlineData("WINDOWS", Architecture.Arm64, "java", "Java for Arm64")]
    [InlineData("WINDOWS", Architecture.X64, "tla2tools.jar", @"%USERPROFILE%\.mommie")]
    [InlineData("OSX", Architecture.X64, "tla2tools.jar", "1.7.4 (TLC 2.19) from https://github.com/tlaplus/tlaplus/")]
    public void The_advice_fits_the_platform(string system, Architecture processor, string name, string advice)
    {
        var report = Examine(system, processor, z3: null);
        Assert.Contains(advice, report.Items.Single(item => item.Name == name).Mend);
        Assert.Equal(system == "LINUX", report.Items.Any(item => item.Mend?.Contains("apt-get") == true));
        Assert.Equal(ExitCode.Input, report.Code);
    }

    [Fact]
    public void On_Arm_the_executable_is_all_that_can_be_installed()
    {
        var report = Examine("OSX", Architecture.Arm64, z3: "4.15.4");
        Assert.Null(report.Items.Single(item => item.Name == "libz3").Mend);
        Assert.Equal(ExitCode.Ok, report.Code);
    }

    [Fact]
    public void Only_what_the_main_job_needs_makes_it_fail()
    {
        var there = new HealthItem("a", true, true, "1.0", null);
        var optional = new HealthItem("b", false, false, "for x", "install b");
        var needed = new HealthItem("c", false, true, "for y", "install c");
        Assert.Equal(ExitCode.Ok, new HealthReport([there, optional]).Code);
        var report = new HealthReport([there, optional, needed]);
        Assert.Equal(ExitCode.Input, report.Code);
        Assert.Equal(["install b", "install c"], report.Diagnostics.Select(d => d.Mend));
    }

    private static HealthReport Examine(string system, Architecture processor, string? z3) =>
        Probe.Report(
            new(OSPlatform.Create(system), processor, IsRoot: false),
            new(new(false, "", "", "not found"), z3, null, null, new("", "", "", false))
        );
}
