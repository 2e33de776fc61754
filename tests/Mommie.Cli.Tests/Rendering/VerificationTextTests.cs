using System.Text.Json;
using System.Text.RegularExpressions;
using Mommie.Cli.Rendering;
using Xunit;

namespace Mommie.Cli.Tests.Rendering;

public sealed class VerificationTextTests
{
    private static readonly string Spec = Repository.PathOf("specs", "PrimaryBackup", "PrimaryBackup.mommie");
    private static readonly Lazy<string[]> Lines = new(() => Tool.Run("verify", Spec).Output.TrimEnd().Split('\n'));
    private static readonly Lazy<JsonElement> Report = new(() =>
        JsonSerializer.Deserialize<JsonElement>(Tool.Run("verify", Spec, "--format", "json").Output)
    );

    [Fact]
    public void A_passing_verification_fits_in_40_lines()
    {
        Assert.StartsWith("MODEL ", Lines.Value[0], StringComparison.Ordinal);
        Assert.Equal("PrimaryBackup: ok", Lines.Value[^1]);
        Assert.InRange(Lines.Value.Length, 1, 40);
    }

    [Fact]
    public void Every_bound_in_the_json_report_is_printed_once_with_its_scope() =>
        AssertScoped(
            "bound",
            "models",
            model => Items(model, "restrictions").Concat(Items(model, "limits").Select(l => l.GetProperty("text")))
        );

    [Fact]
    public void Every_assumption_in_the_json_report_is_printed_once_with_its_scope() =>
        AssertScoped("assumes", "deployments", d => Items(d, "obligations").SelectMany(o => Items(o, "assumes")));

    [Fact]
    public void A_repeated_note_is_printed_once_with_all_its_locations()
    {
        var note = Assert.Single(Lines.Value.Index(), line => line.Item.Contains("MOM3023", StringComparison.Ordinal));
        Assert.Matches(@"group\.deploy\(", note.Item);
        Assert.Matches(@"^  also at .*lan\.deploy\(.*relay\.deploy\(.*vpn\.deploy\(", Lines.Value[note.Index + 1]);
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
            .SelectMany(
                factsOf,
                (subject, fact) => (Name: subject.GetProperty("name").ToString(), Text: fact.ToString())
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
