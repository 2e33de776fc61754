using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Xunit;

namespace Mommie.Cli.Tests.Sharding;

/// <summary>A merge has the report of the undivided command, or refuses.</summary>
public sealed class MergeTests : IDisposable
{
    private const string Claims = """
        FAULTS { N BYZANTINE AT MOST 1; }
        INVARIANT Small : FORALL n IN HONEST(N) : n.count <= 2
        PROPERTY Stays : FORALL n IN HONEST(N) : ALWAYS (n.count > 0 => ALWAYS n.count > 0)
        REACHABLE Twice : EXISTS n IN HONEST(N) : n.count == 2
        """;

    private readonly Scratch scratch = new();
    private readonly string program;

    public MergeTests()
    {
        program = scratch.Write("specs/Counter/Counter.mommie", Programs.Counter(Claims));
        scratch.Write("specs/Counter/lan.deploy", Programs.Proved);
    }

    private string Results => scratch.PathOf("results");

    private string Specs => scratch.PathOf("specs");

    private string Second => Path.Combine(Results, "2-of-3.shard.json");

    public void Dispose() => scratch.Dispose();

    [Theory]
    [InlineData("verify")]
    [InlineData("verify", "--cross-check")]
    [InlineData("verify", "--max-states", "3")]
    [InlineData("verify", "--depth-first")]
    [InlineData("verify", "--simulate", "200")]
    [InlineData("mutate")]
    public void It_has_the_usual_report(string verb, params string[] options)
    {
        scratch.Write("specs/Counter/bare.deploy", Programs.Refuted);
        string[] command = [verb, program, "--format", "json", .. options];
        string[] varying = options is ["--simulate", _]
            ? ["distinctStates", "uncounted", "reason", "collisionProbability"]
            : [];
        var (whole, merged) = (Tool.Run(command), Sharded.Run(3, command));
        Assert.Equal(Sharded.Without(whole, varying), Sharded.Without(merged, varying));
        Assert.Equal(whole.Code, merged.Code);
    }

    [Fact]
    public void Each_unit_is_computed_once()
    {
        Sharded.Compute(Results, 3, "verify", program, "--no-reduce", "placements");
        var names = Directory
            .GetFiles(Results)
            .SelectMany(file => JsonNode.Parse(File.ReadAllText(file))!["units"]!.AsArray())
            .Select(unit => unit!["name"]!.GetValue<string>()[(program.Length + 2)..]);
        Assert.Equal(
            [
                $"DEPLOYMENT {scratch.PathOf("specs", "Counter", "lan.deploy")}",
                "MODEL small, PROPERTY Stays",
                "MODEL small, REACHABLE Twice",
                "MODEL small, placement 1 of 2",
                "MODEL small, placement 2 of 2",
            ],
            names.Order(StringComparer.Ordinal)
        );
    }

    [Fact]
    public void A_violation_fails_the_merge_and_its_trace_replays()
    {
        File.WriteAllText(program, Programs.Counter(Claims.Replace("<= 2", "<= 1", StringComparison.Ordinal)));
        var trace = scratch.PathOf("run.jsonl");
        var merged = Sharded.Run(3, "verify", program, "--trace", trace);
        Assert.Equal(ExitCode.Refuted, merged.Code);
        Assert.Contains("Small is violated in MODEL small after 2 steps", merged.Output);
        Assert.Equal(ExitCode.Ok, Tool.Run("replay", program, trace).Code);
    }

    [Fact]
    [Integration]
    public void A_proof_is_a_unit()
    {
        var reports = scratch.Write("Reports.mommie", Programs.Reports(Programs.Truthful, Programs.ReportsAreTrue));
        var merged = Sharded.Run(2, "verify", reports, "--prove");
        Assert.Equal(ExitCode.Ok, merged.Code);
        Assert.Matches("Truthful +proved for every size", merged.Output);
    }

    [Fact]
    public void An_error_in_the_program_is_reported_by_the_merge()
    {
        File.AppendAllText(program, "INVARIANT Broken : missing");
        Assert.Equal(Tool.Run("verify", program), Sharded.Run(2, "verify", program));
        Assert.Contains("nothing to check", Tool.Run("verify", program, "--shard", "1/1", "--results", Results).Output);
    }

    private void RecordAsLong()
    {
        Assert.Equal(ExitCode.Ok, Tool.Run("gate", Specs, "--update").Code);
        var manifest = scratch.PathOf("specs", "Counter", "manifest.json");
        var entries = JsonNode.Parse(File.ReadAllText(manifest))!;
        entries["programs"]![0]!["models"]![0]!["long"] = true;
        File.WriteAllText(manifest, entries.ToJsonString());
    }

    [Fact]
    public void The_gate_does_not_pass_over_what_its_shards_have_checked()
    {
        File.Delete(scratch.PathOf("specs", "Counter", "lan.deploy"));
        RecordAsLong();
        Sharded.Compute(Results, 2, "gate", Specs, "--long");
        var merged = Tool.Run("gate", Specs, "--merge", Results);
        Assert.Equal(ExitCode.Refuted, merged.Code);
        Assert.Contains("but this command does not", merged.Output);
    }

    [Fact]
    public void The_gate_merges_to_its_usual_report()
    {
        RecordAsLong();
        Assert.Equal(Tool.Run("gate", Specs, "--long"), Sharded.Run(3, "gate", Specs, "--long"));

        File.WriteAllText(program, Programs.Counter(Claims.Replace("<= 2", "<= 1", StringComparison.Ordinal)));
        var red = Sharded.Run(3, "gate", Specs, "--long");
        Assert.Equal(ExitCode.Refuted, red.Code);
        Assert.Equal(Tool.Run("gate", Specs, "--long"), red);
    }

    [Theory]
    [InlineData("lost", "shard 2 of 3 is missing")]
    [InlineData("none", "has no shard's result")]
    [InlineData("truncated", "is damaged or incomplete")]
    [InlineData("altered", "its checksum does not match")]
    [InlineData("emptied", "its checksum does not match")]
    [InlineData("copied", "are results of the same shard")]
    [InlineData("twice", "are results of the same shard")]
    [InlineData("rebuilt", "another build of mommie")]
    [InlineData("mixed", "runs with 1 and 3 shards")]
    [InlineData("program", "is stale")]
    [InlineData("deployment", "is stale")]
    [InlineData("added", "no shard has a result for")]
    public void It_is_never_green_without_every_current_result(string fault, string message)
    {
        Assert.Equal(ExitCode.Ok, Tool.Run("gate", Specs, "--update").Code);
        foreach (
            var (command, code) in new[]
            {
                (new[] { "verify", program }, ExitCode.Input),
                (["gate", Specs], ExitCode.Refuted),
            }
        )
        {
            Sharded.Compute(Results, 3, command);
            Assert.Equal(ExitCode.Ok, Tool.Run([.. command, "--merge", Results]).Code);
            Inject(fault, command);
            var merged = Tool.Run([.. command, "--merge", Results]);
            Assert.Equal(code, merged.Code);
            Assert.Matches($"error MOM8017: .*{Regex.Escape(message)}", merged.Output);
            if (Directory.Exists(Results))
                Directory.Delete(Results, recursive: true);
        }
    }

    private void Inject(string fault, string[] command)
    {
        var text = File.ReadAllText(Second);
        Action inject = fault switch
        {
            "lost" => () => File.Delete(Second),
            "none" => () => Directory.Delete(Results, recursive: true),
            "truncated" => () => File.WriteAllText(Second, text[..(text.Length / 2)]),
            "altered" => () => Edit(file => file["units"]![0]!["result"] = "AAAA"),
            "emptied" => () => Edit(file => file["units"] = new JsonArray()),
            "copied" => () => File.Copy(Path.Combine(Results, "1-of-3.shard.json"), Second, overwrite: true),
            "twice" => () => scratch.Write("results/retry/2-of-3.shard.json", text),
            "rebuilt" => () => Edit(file => file["build"] = "0"),
            "mixed" => () => Sharded.Compute(Results, 1, command),
            "program" => () => File.AppendAllText(program, "// edited\n"),
            "deployment" => () => File.AppendAllText(scratch.PathOf("specs", "Counter", "lan.deploy"), "\n"),
            _ => () => AddDeployment(command[0]),
        };
        inject();
    }

    private void AddDeployment(string name)
    {
        scratch.Write($"specs/Counter/{name}.deploy", Programs.Proved.Replace("lan", name, StringComparison.Ordinal));
        Assert.Equal(ExitCode.Ok, Tool.Run("gate", Specs, "--update").Code);
    }

    private void Edit(Action<JsonNode> change)
    {
        var file = JsonNode.Parse(File.ReadAllText(Second))!;
        change(file);
        File.WriteAllText(Second, file.ToJsonString());
    }

    [Theory]
    [InlineData(false, "--no-reduce", "symmetry")]
    [InlineData(false, "--continue")]
    [InlineData(true, "--workers", "1", "--memory", "1G", "--strict", "--verbose")]
    public void Only_options_that_change_no_result_may_differ(bool isAccepted, params string[] options)
    {
        Sharded.Compute(Results, 2, "verify", program);
        var merged = Tool.Run(["verify", program, "--merge", Results, .. options]);
        Assert.Equal(isAccepted ? ExitCode.Ok : ExitCode.Input, merged.Code);
    }

    [Fact]
    public void Files_may_be_in_subdirectories_and_have_other_line_ends()
    {
        Sharded.Compute(Results, 3, "verify", program);
        scratch.Write("results/job 2/2-of-3.shard.json", File.ReadAllText(Second).ReplaceLineEndings("\r\n"));
        File.Delete(Second);
        Assert.Equal(ExitCode.Ok, Tool.Run("verify", program, "--merge", Results).Code);
    }

    [Theory]
    [InlineData("verify")]
    [InlineData("mutate")]
    public void An_interrupted_shard_writes_no_file(string verb)
    {
        var terminal = new Terminal { Interrupted = new CancellationToken(canceled: true) };
        var run = Tool.RunIn(terminal, verb, program, "--shard", "1/1", "--results", Results);
        Assert.Equal(ExitCode.Undecided, run.Code);
        Assert.Contains("shard 1 of 1 has written no result", run.Output + run.Error);
        Assert.False(File.Exists(Path.Combine(Results, "1-of-1.shard.json")));
    }

    [Theory]
    [InlineData("expects I/N", "--shard", "0/4")]
    [InlineData("expects I/N", "--shard", "5/4")]
    [InlineData("expects I/N", "--shard", "3")]
    [InlineData("--results requires --shard", "--results", "r")]
    [InlineData("--shard cannot be combined with --merge", "--shard", "1/2", "--merge", "r")]
    [InlineData("--merge cannot be combined with --resume", "--merge", "r", "--resume", "c")]
    public void Contradictory_options_are_refused(string message, params string[] options)
    {
        var outcome = Tool.Run(["verify", program, .. options]);
        Assert.Equal(ExitCode.Input, outcome.Code);
        Assert.Contains(message, outcome.Output + outcome.Error);
    }
}
