using System.Diagnostics;
using Xunit;

namespace Mommie.Cli.Tests.Commands.Emitting;

/// <summary><c>mommie new</c> writes below the current directory, so these run the tool as a process.</summary>
public sealed class NewTests
{
    [Fact]
    [Integration]
    public void What_it_writes_verifies_and_is_formatted()
    {
        using var scratch = new Scratch();
        var made = In(scratch.Root, "new", "Pigeons");
        Assert.Equal(0, made.Code);
        Assert.Contains("next: mommie verify ", made.Output);

        var program = scratch.PathOf("Pigeons", "Pigeons.mommie");
        var deployment = scratch.PathOf("Pigeons", "lan.deploy");
        var verified = Tool.Run("verify", program, "--strict");
        Assert.Equal(ExitCode.Ok, verified.Code);
        Assert.Contains("holds in MODEL small", verified.Output);
        Assert.Matches("lan +proved +[1-9]", verified.Output);
        Assert.Equal(ExitCode.Ok, Tool.Run("fmt", "--check", program, deployment).Code);
        Assert.All(Directory.GetFiles(scratch.PathOf("Pigeons")), file =>
            Assert.DoesNotContain("Protocol1", File.ReadAllText(file))
        );
    }

    [Fact]
    [Long]
    public void What_its_readme_says_comes_true()
    {
        using var scratch = new Scratch();
        Assert.Equal(0, In(scratch.Root, "new", "Pigeons").Code);
        var program = File.ReadAllText(scratch.PathOf("Pigeons", "Pigeons.mommie"));
        var hasty = scratch.Write(
            "Pigeons/Pigeons.mommie",
            program.Replace("WHEN [R >= f + 1,", "WHEN [R >= f,", StringComparison.Ordinal)
        );
        var lost = Tool.Run("verify", hasty, "--no-advice");
        Assert.Equal(ExitCode.Refuted, lost.Code);
        Assert.Contains("Survives is violated in MODEL small after 3 steps", lost.Output);

        var deployment = File.ReadAllText(scratch.PathOf("Pigeons", "lan.deploy"));
        var open = scratch.Write(
            "Pigeons/lan.deploy",
            deployment.Replace("HMAC-SHA256", "Plain", StringComparison.Ordinal)
        );
        var attacked = Tool.Run("verify", hasty, "--no-models", "--deployment", open, "--no-advice");
        Assert.Equal(ExitCode.Refuted, attacked.Code);
        Assert.Contains("attack:", attacked.Output);
    }

    [Theory]
    [InlineData("my-protocol", "mommie new MyProtocol")]
    [InlineData("a/b", "mommie new AB")]
    [InlineData("../up", "mommie new Up")]
    [InlineData("4ever", "mommie new ever")]
    [InlineData("ALL", "mommie new Counter")]
    [InlineData("", "mommie new Counter")]
    [InlineData("x // y", "mommie new XY")]
    public void A_name_that_no_program_can_have_is_told_with_one_that_it_can(string name, string mend)
    {
        var refused = Tool.Run("new", name);
        Assert.Equal(ExitCode.Input, refused.Code);
        Assert.Contains("MOM8001", refused.Output);
        Assert.Contains(mend, refused.Output);
    }

    [Fact]
    public void A_folder_that_holds_something_stays_as_it_is()
    {
        using var scratch = new Scratch();
        var own = scratch.Write("Pigeons/own.txt", "mine");
        var refused = In(scratch.Root, "new", "Pigeons");
        Assert.Equal(2, refused.Code);
        Assert.Contains("MOM8004", refused.Output);
        Assert.Contains("is not empty", refused.Output);
        Assert.Equal([own], Directory.GetFiles(scratch.Root, "*", SearchOption.AllDirectories));
    }

    [Fact]
    [Integration]
    public void An_empty_folder_is_filled()
    {
        using var scratch = new Scratch();
        Directory.CreateDirectory(scratch.PathOf("Pigeons"));
        Assert.Equal(0, In(scratch.Root, "new", "Pigeons").Code);
        Assert.True(File.Exists(scratch.PathOf("Pigeons", "README.md")));
    }

    [Fact]
    public void A_name_that_a_file_has_leaves_nothing_half_written()
    {
        using var scratch = new Scratch();
        scratch.Write("Pigeons", "a file");
        var refused = In(scratch.Root, "new", "Pigeons");
        Assert.Equal(2, refused.Code);
        Assert.Contains("MOM8004", refused.Output);
        Assert.Equal([scratch.PathOf("Pigeons")], Directory.GetFileSystemEntries(scratch.Root));
    }

    private static (int Code, string Output) In(string directory, params string[] args)
    {
        var start = new ProcessStartInfo("dotnet", [ToolAssembly.Location, .. args])
        {
            WorkingDirectory = directory,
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
