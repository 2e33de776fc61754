using System.Diagnostics;
using k8s;
using k8s.Models;
using Xunit;
using YamlDotNet.RepresentationModel;

namespace Mommie.Cli.Tests.Sharding;

/// <summary>Runs the commands of samples/Shards as their schedulers would.</summary>
public sealed class RecipeTests : IDisposable
{
    private readonly Scratch scratch = new();

    public RecipeTests()
    {
        scratch.Write("specs/Counter/Counter.mommie", Programs.Counter(Programs.Holding));
        scratch.Write("specs/Counter/lan.deploy", Programs.Proved);
        Assert.Equal(ExitCode.Ok, Tool.Run("gate", scratch.PathOf("specs"), "--update").Code);
    }

    public void Dispose() => scratch.Dispose();

    private static string Read(string name) => File.ReadAllText(Repository.PathOf("samples", "Shards", name));

    // The shell only expands the command; the tool runs in this process.
    private ExitCode Run(string command, int index = 0)
    {
        var start = new ProcessStartInfo(
            "sh",
            ["-c", "printf '%s\\n' " + command[(command.IndexOf("mommie ", StringComparison.Ordinal) + 7)..]]
        )
        {
            RedirectStandardOutput = true,
            Environment = { ["JOB_COMPLETION_INDEX"] = $"{index}" },
        };
        using var shell = Process.Start(start)!;
        var words = shell.StandardOutput.ReadToEnd().Split('\n', StringSplitOptions.RemoveEmptyEntries);
        return Tool.Run([.. words.Select(word => word is "specs" or "results" ? scratch.PathOf(word) : word)]).Code;
    }

    private void ExpectGreenOnlyAfter(IEnumerable<Func<ExitCode>> shards, string merge)
    {
        foreach (var shard in shards)
        {
            Assert.Equal(ExitCode.Refuted, Run(merge));
            Assert.Equal(ExitCode.Ok, shard());
        }

        Assert.Equal(ExitCode.Ok, Run(merge));
    }

    [Fact]
    public void The_Indexed_Job_has_every_shard()
    {
        var jobs = KubernetesYaml.LoadAllFromString(Read("kubernetes.yaml"), null, strict: true).Cast<V1Job>().ToList();
        var commands = jobs.ConvertAll(job =>
            job.Spec.Template.Spec.Containers.Single().Command[^1].Replace("$$", "$", StringComparison.Ordinal)
        );
        Assert.Equal("Indexed", jobs[0].Spec.CompletionMode);
        Assert.NotNull(jobs[0].Spec.BackoffLimitPerIndex);
        ExpectGreenOnlyAfter(
            Enumerable
                .Range(0, jobs[0].Spec.Completions!.Value)
                .Select(index => new Func<ExitCode>(() => Run(commands[0], index))),
            commands[1]
        );
    }

    [Theory]
    [InlineData("exit 0", 0)]
    [InlineData("exit 1", 1)]
    [InlineData("kill -KILL $$", 3)]
    [InlineData("kill -KILL $PPID", 3)]
    public void The_Slurm_recipe_exits_with_the_verdict_or_3(string merge, int code)
    {
        // This sbatch requires the option, runs only the merge, and gives 1 if that is killed.
        const string Script = """
            sbatch() {
                [[ $* == *--cpus-per-task=2* ]] || return 1
                if [[ $* == *--wait* ]]; then bash >/dev/null 2>&1 || return 1; else echo 7; fi
            }
            export -f sbatch
            MOMMIE=sh "$0" --cpus-per-task=2 4 "$1" -c "$2" 2>/dev/null
            """;
        var recipe = Repository.PathOf("samples", "Shards", "slurm.sh");
        using var shell = Process.Start("bash", ["-c", Script, recipe, scratch.PathOf("results"), merge]);
        shell.WaitForExit();
        Assert.Equal(code, shell.ExitCode);
    }

    [Fact]
    public void The_CI_matrix_has_every_shard()
    {
        var yaml = new YamlStream();
        yaml.Load(new StringReader(Read("github.yml")));
        var jobs = yaml.Documents.Single().RootNode["jobs"];

        string CommandOf(string job) =>
            ((YamlSequenceNode)jobs[job]["steps"])
                .Cast<YamlMappingNode>()
                .Select(step => step.Children.TryGetValue("run", out var run) ? run.ToString() : "")
                .Single(run => run.StartsWith("mommie ", StringComparison.Ordinal));

        Assert.Equal("always()", jobs["merge"]["if"].ToString());
        ExpectGreenOnlyAfter(
            ((YamlSequenceNode)jobs["shard"]["strategy"]["matrix"]["shard"]).Select(index => new Func<ExitCode>(() =>
                Run(CommandOf("shard").Replace("${{ matrix.shard }}", index.ToString(), StringComparison.Ordinal))
            )),
            CommandOf("merge")
        );
    }
}
