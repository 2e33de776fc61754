using System.Text.Json;
using System.Text.RegularExpressions;
using Mommie.Cli.Rendering;
using Xunit;

namespace Mommie.Cli.Tests.Rendering;

[Integration]
public sealed class VerificationTextTests
{
    private static readonly string Spec = Repository.PathOf("specs", "PrimaryBackup", "PrimaryBackup.mommie");
    private static readonly Lazy<string[]> Lines = new(() => Tool.Run("verify", Spec).Output.TrimEnd().Split('\n'));
    private static readonly Lazy<JsonElement> Report = new(() =>
        JsonSerializer.Deserialize<JsonElement>(Tool.Run("verify", Spec, "--format", "json").Output)
    );

    [Fact]
    public void Every_bound_that_limits_something_is_printed_once_with_its_scope() =>
        AssertScoped("bound", "models", model =>
            Items(model, "restrictions")
                .Concat(Items(model, "limits").Select(l => l.GetProperty("text")))
                .Where(bound => !Regex.IsMatch($"{bound}", "depends on .*: left out|liveness search"))
        );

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

    private static void AssertScoped(string label, string section, Func<JsonElement, IEnumerable<JsonElement>> factsOf)
    {
        var subjects = Items(Report.Value, section).ToList();
        var facts = subjects
            .SelectMany(factsOf, (subject, fact) =>
                (Name: subject.GetProperty("name").ToString(), Text: fact.ToString())
            )
            .Distinct()
            .ToLookup(x => x.Text, x => x.Name);
        Assert.NotEmpty(facts);
        foreach (var names in facts)
        {
            var scope = names.Count() == subjects.Count ? "all" : string.Join(", ", names);
            var line = Assert.Single(Lines.Value, l => l.Contains(" " + names.Key, StringComparison.Ordinal));
            Assert.Matches($@"^{label} \({scope}\) +{Regex.Escape(names.Key)}", line);
        }
    }
}
