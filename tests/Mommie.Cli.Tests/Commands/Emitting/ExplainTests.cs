using System.Text.Json;
using Mommie.Testing;
using Xunit;

namespace Mommie.Cli.Tests.Commands.Emitting;

/// <summary><c>generate --explain</c>.</summary>
public sealed class ExplainTests : IDisposable
{
    private static readonly string Program = Repository.PathOf("specs", "PrimaryBackup", "PrimaryBackup.mommie");

    private readonly Scratch scratch = new();

    public void Dispose() => scratch.Dispose();

    [Fact]
    public void Growth_is_information_with_a_place_and_a_fix_and_the_files_are_still_written()
    {
        var outcome = Tool.Run("generate", Program, "--explain", "-o", scratch.PathOf("out"), "--format", "json");
        Assert.Equal(ExitCode.Ok, outcome.Code);
        Assert.NotEmpty(Directory.GetFiles(scratch.PathOf("out")));
        using var json = JsonDocument.Parse(outcome.Output);
        var accepted = json
            .RootElement.GetProperty("growth")
            .EnumerateArray()
            .Single(finding => finding.GetProperty("name").GetString() == "accepted");
        Assert.False(accepted.GetProperty("bounded").GetBoolean());
        Assert.Equal("variable", accepted.GetProperty("kind").GetString());
        Assert.Contains("accepted <- {}", File.ReadAllLines(Program)[accepted.GetProperty("line").GetInt32() - 1]);
        Assert.Contains("GHOST", accepted.GetProperty("mend").GetString());
    }

    [Fact]
    public void Without_it_an_output_directory_is_required() =>
        Assert.Equal(ExitCode.Input, Tool.Run("generate", Program).Code);

    [Fact]
    public void A_program_with_errors_is_not_explained()
    {
        var outcome = Tool.RunWith("PROGRAM P\nNODE", "generate", "-", "--explain");
        Assert.Equal(ExitCode.Input, outcome.Code);
        Assert.DoesNotContain("bounded", outcome.Output);
    }
}
