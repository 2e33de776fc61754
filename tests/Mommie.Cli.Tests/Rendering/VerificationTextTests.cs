using System.Text.Json;
using System.Text.RegularExpressions;
using Mommie.Cli.Rendering;
using Xunit;

namespace Mommie.Cli.Tests.Rendering;

[Integration]
public sealed class VerificationTextTests
{
    private static readonly string Spec = Repository.PathOf("specs", "PrimaryBackup", "PrimaryBackup.mommie");
    private static readonly Lazy<JsonElement> Report = new(() =>
        JsonSerializer.Deserialize<JsonElement>(Tool.Run("verify", Spec, "--format", "json").Output)
    );

    [Fact]
    public void Verbose_prints_every_bound_of_the_json_report()
    {
        var verbose = Tool.Run("verify", Spec, "--verbose").Output;
        var bounds = Items(Report.Value, "models").SelectMany(model => Items(model, "restrictions")).ToList();

        Assert.NotEmpty(bounds);
        Assert.All(bounds, bound => Assert.Contains($"{bound}", verbose));
    }

    [Fact]
    public void Verbose_prints_an_assumption_for_each_in_the_json_report()
    {
        var sections = Tool.Run("verify", Spec, "--verbose").Output.Split("\nDEPLOYMENT ").TakeLast(4);
        Assert.Equal(
            Items(Report.Value, "deployments")
                .Select(d =>
                    Items(d, "obligations")
                        .SelectMany(o => Items(o, "assumes"))
                        .Select(a => Regex.Replace($"{a}", ".*INTAKE.*", ""))
                        .Distinct()
                        .Count()
                ),
            sections.Select(section => Regex.Count(section, "\n  assumes "))
        );
    }

    [Fact]
    public void A_repeated_note_is_printed_once_with_all_its_locations()
    {
        using var output = new StringWriter();
        var notes = Enumerable
            .Range(1, 3)
            .Select(line =>
                Api.Diagnostic.Create("MOM4007", Api.Severity.Info, new("p.mommie", line, 1, line, 2), "a note", null)
            );
        new DiagnosticText(output, new(false), null!).WriteMerged(notes);
        Assert.Matches(@"^p\.mommie\(1,.*: a note\s+also at p\.mommie\(2,.*, p\.mommie\(3,.*\s$", output.ToString());
    }

    [Theory]
    [InlineData("one", "one", "one")]
    [InlineData("one two", "one two", "all")]
    [InlineData("one two three", "one two three four", "one, two, three")]
    [InlineData("one two four five", "one two three four five", "all but three")]
    [InlineData("all two", "all two", "all, two")]
    public void A_scope_is_short_and_unambiguous(string names, string all, string expected) =>
        Assert.Equal(expected, ScopedFacts.Scope(names.Split(' '), all.Split(' ')));

    private static JsonElement.ArrayEnumerator Items(JsonElement json, string name) =>
        json.GetProperty(name).EnumerateArray();
}
