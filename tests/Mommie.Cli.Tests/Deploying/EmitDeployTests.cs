using System.Diagnostics;
using System.Text;
using k8s;
using k8s.Models;
using Xunit;
using YamlDotNet.RepresentationModel;

namespace Mommie.Cli.Tests.Deploying;

/// <summary><c>mommie emit-deploy</c>: what is written for each target, and whether the target's own tools and types take it.</summary>
public sealed class EmitDeployTests
{
    // Whatever a target replaces in texts, and what would end a string.
    private const string Odd = "/opt/a b/100%n $HOME ${HOME} $(HOME) \"x\" \\ 'y'; #✓.dll";

    private static readonly string Program = Repository.PathOf("tests", "cases", "deploy", "Echo.mommie");
    private static readonly string Deployment = Repository.PathOf("tests", "cases", "deploy", "apart.deploy");

    /// <summary><c>./test.sh --update</c> rewrites the expected files; review them before committing.</summary>
    [Theory]
    [InlineData("systemd")]
    [InlineData("kubernetes")]
    [InlineData("compose")]
    [InlineData("aspire")]
    public void What_is_written_is_what_was_looked_at(string target)
    {
        using var scratch = new Scratch();
        Emit(scratch, target);
        var copies = new[] { Program, Deployment }.ToDictionary(f => Path.GetFileName(f), File.ReadAllText);
        var written = new StringBuilder();
        foreach (var path in Directory.GetFiles(scratch.Root).Order(StringComparer.Ordinal))
        {
            var (name, text) = (Path.GetFileName(path), File.ReadAllText(path));
            if (copies.TryGetValue(name, out var copied))
                Assert.Equal(copied, text);
            else
                written.Append($"======== {name}\n{text}");
        }

        var expected = Repository.PathOf("tests", "cases", "deploy", $"{target}.txt");
        if (TestTier.UpdatesExpected)
            File.WriteAllText(expected, written.ToString());
        Assert.Equal(File.ReadAllText(expected), written.ToString());
    }

    [Fact]
    public void Systemd_takes_the_units()
    {
        const string Analyze = "/usr/bin/systemd-analyze";
        Assert.SkipUnless(File.Exists(Analyze), "There is no systemd-analyze.");
        using var scratch = new Scratch();
        // It looks whether the tool is there.
        Emit(scratch, "systemd", "--tool", "/usr/bin/env", "--application", Odd);
        var units = Directory.GetFiles(scratch.Root, "*.service");
        Assert.Equal(4, units.Length);
        using var process = Process.Start(
            new ProcessStartInfo(Analyze, ["verify", .. units]) { RedirectStandardError = true }
        )!;
        var complaints = process.StandardError.ReadToEnd();
        process.WaitForExit();
        Assert.Equal((0, ""), (process.ExitCode, complaints));
        Assert.Contains(
            """--application "/opt/a b/100%%n $$HOME $${HOME} $$(HOME) \"x\" \\ 'y'; #✓.dll" """,
            File.ReadAllText(units[0])
        );
    }

    [Fact]
    [Long]
    public void Kubernetes_gives_each_pod_its_own_keys_and_keeps_enough_of_them()
    {
        using var scratch = new Scratch();
        var keys = scratch.PathOf("keys");
        Assert.Equal(ExitCode.Ok, Tool.Run("keys", Program, "--deployment", Deployment, "-o", keys).Code);
        using var made = new Scratch();
        Emit(made, "kubernetes", "--keys", keys, "--application", Odd);

        var objects = Load(made.PathOf("nodes.yaml"));
        var sets = objects.OfType<V1StatefulSet>().ToList();
        Assert.Equal(["echo-a-1", "echo-a-1-2", "echo-s3", "echo-w1"], sets.Select(s => s.Metadata.Name));
        foreach (var set in sets)
        {
            var pod = set.Spec.Template.Spec;
            var secret = Assert.Single(pod.Volumes, v => v.Secret is not null).Secret;
            Assert.Equal((set.Metadata.Name, 288), (secret.SecretName, secret.DefaultMode));
            // Kubernetes reads $$( as $(.
            Assert.Equal(Odd, pod.Containers[0].Args[2].Replace("$$(", "$("));
            Assert.Equal(
                set.Spec.Template.Metadata.Labels["mommie/principal"],
                set.Spec.Selector.MatchLabels["mommie/principal"]
            );
        }

        var budget = objects.OfType<V1PodDisruptionBudget>().Single(b => b.Metadata.Name == "echo-s");
        Assert.Equal("2", budget.Spec.MinAvailable.Value);
        Assert.Equal(
            3,
            sets.Count(s => budget.Spec.Selector.MatchLabels.All(s.Spec.Template.Metadata.Labels.Contains))
        );
        Assert.Equal("None", objects.OfType<V1Service>().Single().Spec.ClusterIP);

        Assert.Equal("/keys.yaml\n", File.ReadAllText(made.PathOf(".gitignore")));
        var held = Load(made.PathOf("keys.yaml"));
        var own = held.OfType<V1Secret>().Single(s => s.Metadata.Name == "echo-s3").StringData;
        var files = Directory.GetFiles(Path.Combine(keys, "s3", "secret"));
        Assert.Equal(files.Select(Path.GetFileName).Order(), own.Keys.Order());
        Assert.All(files, f => Assert.Equal(File.ReadAllText(f), own[Path.GetFileName(f)]));
        var plan = held.OfType<V1ConfigMap>().Single(c => c.Metadata.Name == "echo-s3").Data["plan.json"];
        Assert.Equal(File.ReadAllText(Path.Combine(keys, "s3", "plan.json")), plan);
        string[] others =
        [
            "emit-deploy",
            Program,
            "--deployment",
            Deployment,
            "--target",
            "kubernetes",
            "--keys",
            keys,
        ];
        var refused = Tool.Run([.. others, "-o", scratch.PathOf("to"), "--members", "C=2"]);
        Assert.Equal(ExitCode.Input, refused.Code);
        Assert.Contains("these keys were made for an earlier version of apart", refused.Output);
        Assert.False(Directory.Exists(scratch.PathOf("to")));

        if (!OperatingSystem.IsWindows())
            Assert.Equal(
                UnixFileMode.UserRead | UnixFileMode.UserWrite,
                File.GetUnixFileMode(made.PathOf("keys.yaml"))
            );
    }

    [Fact]
    public void Compose_reads_the_words_that_were_meant()
    {
        using var scratch = new Scratch();
        Emit(scratch, "compose", "--application", Odd, "--image", "registry.example/a$b:1");
        var yaml = new YamlStream();
        using (var text = File.OpenText(scratch.PathOf("compose.yaml")))
            yaml.Load(text);
        var services = (YamlMappingNode)yaml.Documents[0].RootNode["services"];
        Assert.Equal(["a-1", "a-1-2", "s3", "w1", "c1"], services.Children.Keys.Select(k => k.ToString()));
        var service = services["a-1-2"];
        Assert.Equal("registry.example/a$$b:1", service["image"].ToString());
        var words = ((YamlSequenceNode)service["command"]).Select(w => w.ToString().Replace("$$", "$")).ToArray();
        Assert.Equal(["node", "--application", Odd, "--keys", "/var/lib/mommie", "--self", "a_1"], words[..7]);
        Assert.Empty(CommandLine.Root(new Session(new Terminal())).Parse(words).Errors);
    }

    [Theory]
    [Long]
    [InlineData(
        "Pbft/Pbft",
        "Pbft/mixed",
        "R: 1 of 4 may be away. FAULTS says R BYZANTINE AT MOST f, and [Constants] f = 1."
    )]
    [InlineData(
        "TwoPhase/TwoPhase",
        "TwoPhase/group",
        "RM: 0 of 1 may be away. FAULTS says nothing of RM: everybody has to be there."
    )]
    [InlineData("TwoPhase/TwoPhase", "TwoPhase/group", "TM: 1 of 1 may be away. FAULTS says TM CRASH AT MOST 1.")]
    public void How_many_may_be_away_follows_from_FAULTS(string program, string deployment, string expected)
    {
        using var scratch = new Scratch();
        var outcome = Tool.Run(
            "emit-deploy",
            Repository.PathOf("specs", $"{program}.mommie"),
            "--deployment",
            Repository.PathOf("specs", $"{deployment}.deploy"),
            "--target",
            "compose",
            "-o",
            scratch.Root
        );
        Assert.True(outcome.Code == ExitCode.Ok, outcome.Output + outcome.Error);
        Assert.Contains($"# {expected}\n", File.ReadAllText(scratch.PathOf("compose.yaml")));
    }

    [Fact]
    public void Nothing_is_written_for_a_deployment_that_is_not_proved()
    {
        using var scratch = new Scratch();
        var program = scratch.Write("Counter.mommie", Programs.Counter(Programs.Holding));
        var deployment = scratch.Write("bare.deploy", Programs.Refuted);
        string[] words =
        [
            "emit-deploy",
            program,
            "--deployment",
            deployment,
            "--target",
            "compose",
            "-o",
            scratch.PathOf("to"),
        ];
        var refused = Tool.Run(words);
        Assert.Equal(ExitCode.Refuted, refused.Code);
        Assert.Contains("MOM6005", refused.Output);
        Assert.False(Directory.Exists(scratch.PathOf("to")));

        Assert.Equal(ExitCode.Ok, Tool.Run([.. words, "--allow-unproved"]).Code);
        var text = File.ReadAllText(scratch.PathOf("to", "compose.yaml"));
        Assert.StartsWith("# Counter under the deployment bare (refuted).\n", text);
        Assert.Contains("--allow-unproved", text);

        var odd = Tool.Run([.. words, "--name", "Big"]);
        Assert.Contains("--name expects at most 24 lower-case letters, digits and -, found 'Big'", odd.Error);
    }

    private static void Emit(Scratch scratch, string target, params string[] more)
    {
        string[] words = ["emit-deploy", Program, "--deployment", Deployment, "--target", target, "-o", scratch.Root];
        var outcome = Tool.Run([.. words, .. more]);
        Assert.True(outcome.Code == ExitCode.Ok, outcome.Output + outcome.Error);
    }

    // Unknown fields and fields of a wrong type are errors.
    private static List<object> Load(string path) =>
        KubernetesYaml.LoadAllFromString(File.ReadAllText(path, Encoding.UTF8), null, strict: true);
}
