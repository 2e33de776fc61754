using System.Text.Json;
using System.Text.RegularExpressions;
using Xunit;
using YamlDotNet.RepresentationModel;

namespace Mommie.Cli.Tests.Documented;

/// <summary>The CI workflow that docs/gate.md shows.</summary>
public sealed partial class WorkflowPageTests : IDisposable
{
    private readonly Scratch scratch = new();

    private readonly IReadOnlyList<YamlMappingNode> steps;

    public WorkflowPageTests()
    {
        var page = File.ReadAllText(Repository.PathOf("docs", "gate.md"));
        var yaml = new YamlStream();
        yaml.Load(new StringReader(Workflow().Match(page).Groups["text"].Value));
        var job = (YamlMappingNode)yaml.Documents.Single().RootNode["jobs"]["gate"];
        Assert.Equal("write", job["permissions"]["security-events"].ToString());
        steps = [.. ((YamlSequenceNode)job["steps"]).Cast<YamlMappingNode>()];
    }

    public void Dispose() => scratch.Dispose();

    [Fact]
    public void What_the_gate_writes_is_what_is_uploaded()
    {
        var upload = steps.Single(s =>
            Text(s, "uses").StartsWith("github/codeql-action/upload-sarif@", StringComparison.Ordinal)
        );
        Assert.EndsWith($" > {upload["with"]["sarif_file"]}", Gate());
        // Otherwise nothing is uploaded where the gate is red.
        Assert.Equal("success() || failure()", Text(upload, "if"));
    }

    [Fact]
    public void The_upload_accepts_what_a_red_gate_says()
    {
        scratch.Write("specs/Counter/Counter.mommie", Programs.Counter(Programs.Holding));
        var deployment = scratch.Write("specs/Counter/lan.deploy", Programs.Proved);
        var specs = scratch.PathOf("specs");
        string[] words = [.. Gate().Split(" > ")[0].Split(' ').Skip(1).Select(w => w == "specs" ? specs : w)];
        Assert.Contains(specs, words);
        Assert.Equal(ExitCode.Refuted, Tool.Run(words).Code);
        Assert.Equal(ExitCode.Ok, Tool.Run("gate", specs, "--update").Code);
        Assert.Equal(ExitCode.Ok, Tool.Run(words).Code);

        File.WriteAllText(deployment, Programs.Refuted);
        var red = Tool.Run(words);
        Assert.Equal(ExitCode.Refuted, red.Code);
        using var json = JsonDocument.Parse(red.Output);
        var results = json.RootElement.GetProperty("runs")[0].GetProperty("results").EnumerateArray().ToList();
        Assert.NotEmpty(results);
        // GitHub requires a file and a whole region of each result.
        foreach (var result in results)
        {
            var place = result.GetProperty("locations")[0].GetProperty("physicalLocation");
            Assert.NotEmpty(place.GetProperty("artifactLocation").GetProperty("uri").GetString()!);
            foreach (var edge in (string[])["startLine", "startColumn", "endLine", "endColumn"])
                Assert.True(place.GetProperty("region").GetProperty(edge).GetInt32() >= 1);
        }
    }

    [Fact]
    public void The_log_of_a_failed_job_has_the_file_and_the_counterexample()
    {
        var program = scratch.Write("specs/Counter/Counter.mommie", Programs.Counter(Programs.Holding));
        var specs = scratch.PathOf("specs");
        Assert.Equal(ExitCode.Ok, Tool.Run("gate", specs, "--update").Code);
        File.WriteAllText(program, Programs.Counter(Programs.Failing));
        var words = Text(steps.Single(step => Text(step, "if") == "failure()"), "run").Split(' ');
        Assert.Equal("mommie", words[0]);
        var log = Tool.Run([.. words.Skip(1).Select(w => w == "specs" ? specs : w)]).Output;
        Assert.Matches($@"(?s){Regex.Escape(program)}\(14,.*the run, 2 steps.*count: 1 -> 2", log);
    }

    private string Gate() =>
        steps.Select(s => Text(s, "run")).Single(run => run.Contains("--format sarif", StringComparison.Ordinal));

    private static string Text(YamlMappingNode step, string key) =>
        step.Children.TryGetValue(key, out var value) ? value.ToString() : "";

    [GeneratedRegex("```yaml\n(?<text>.*?)```", RegexOptions.Singleline)]
    private static partial Regex Workflow();
}
