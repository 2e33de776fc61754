using System.Text.RegularExpressions;
using k8s;
using k8s.Models;
using Xunit;
using YamlDotNet.RepresentationModel;

namespace Mommie.Cli.Tests.Deploying;

/// <summary>What <c>emit-deploy</c> writes keeps each node's state, and keeps nodes apart.</summary>
[Integration]
public sealed class EmittedStateTests : IDisposable
{
    private static readonly string[] Inputs =
    [
        Repository.PathOf("tests", "cases", "deploy", "Echo.mommie"),
        "--deployment",
        Repository.PathOf("tests", "cases", "deploy", "apart.deploy"),
    ];

    private readonly Scratch scratch = new();

    public void Dispose() => scratch.Dispose();

    [Fact]
    public void Repeating_the_installation_keeps_the_log()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "The steps are for Linux.");
        Emit("systemd");
        var steps = Read("README.md").Split('\n').Where(line => line.Contains("/var/lib/"));
        var script = string.Join('\n', steps).Replace("/var/lib/", "./lib/");
        scratch.Write("keys/A_1/plan.json", "plan");
        Assert.Equal((0, ""), ExternalCommand.Run(scratch.Root, "sh", "-ec", script));
        var log = scratch.Write("lib/mommie/echo/a-1/log", "entries");
        Assert.Equal((0, ""), ExternalCommand.Run(scratch.Root, "sh", "-ec", script));
        Assert.Equal(
            ["entries", "plan"],
            Directory.GetFileSystemEntries(Path.GetDirectoryName(log)!).Order().Select(File.ReadAllText)
        );
    }

    [Fact]
    public void Each_unit_has_its_own_user_and_cache_even_with_the_longest_name()
    {
        Emit("systemd", "--name", new string('a', 24));
        var settings = Directory
            .GetFiles(scratch.PathOf("out"), "*.service")
            .SelectMany(File.ReadLines)
            .Distinct()
            .Select(line => line.Split('='))
            .ToLookup(p => p[0], p => p[^1]);
        Assert.Equal((4, 4), (settings["User"].Count(), settings["CacheDirectory"].Count()));
        Assert.All(settings["User"], user => Assert.Matches("^[a-z][a-z0-9-]{0,30}$", user));
        Assert.All(settings["User"], user => Assert.Contains($"\nu {user} ", Read("mommie.sysusers.conf")));
    }

    [Theory]
    [InlineData("nodes.yaml", 4)]
    [InlineData("clients.yaml", 1)]
    public void Every_pod_has_a_claim_and_is_updated_only_when_deleted(string file, int count)
    {
        Emit("kubernetes", "--storage", "1.5GB");
        var sets = KubernetesYaml.LoadAllFromString(Read(file), null, strict: true).OfType<V1StatefulSet>().ToList();
        Assert.Equal(count, sets.Count);
        foreach (var spec in sets.Select(s => s.Spec))
        {
            var claim = Assert.Single(spec.VolumeClaimTemplates);
            var home = spec.Template.Spec.Containers[0].VolumeMounts.Single(m => m.MountPath == "/var/lib/mommie");
            Assert.Equal(claim.Metadata.Name, home.Name);
            Assert.Equal(3L << 29, claim.Spec.Resources.Requests["storage"].ToInt64());
            Assert.Equal("OnDelete", spec.UpdateStrategy.Type);
        }
    }

    [Fact]
    public void Secrets_made_of_used_keys_come_with_a_warning()
    {
        var keys = scratch.PathOf("keys");
        Assert.Equal(ExitCode.Ok, Tool.Run(["keys", .. Inputs, "-o", keys]).Code);
        scratch.Write("keys/s3/started", "");
        var warning = Assert.Single(Emit("kubernetes", "--keys", keys).Split('\n'), line =>
            line.Contains("warning MOM8015")
        );
        Assert.Contains("s3 has already run", warning);
    }

    [Fact]
    public void Compose_mounts_the_directory_that_the_command_line_names()
    {
        Emit("compose", "--keys", "k4");
        var yaml = new YamlStream();
        yaml.Load(new StringReader(Read("compose.yaml")));
        var mount = yaml.Documents[0].RootNode["services"]["s3"]["volumes"][0];
        Assert.Equal("bind", mount["type"].ToString());
        Assert.Equal(Path.GetFullPath("k4/s3"), Path.GetFullPath(mount["source"].ToString(), scratch.PathOf("out")));
    }

    [Theory]
    [InlineData("systemd", "echo-s3.service")]
    [InlineData("kubernetes", "nodes.yaml")]
    [InlineData("compose", "compose.yaml")]
    [InlineData("aspire", "AppHost.cs")]
    public void Every_command_gets_the_mechanisms(string target, string file)
    {
        Emit(
            target,
            "--mechanisms",
            typeof(OwnMechanism.ShortCode).Assembly.Location,
            "--mechanisms-at",
            "/opt/Own.dll"
        );

        // YAML has a line for each word of a command.
        var commands = Regex
            .Replace(Read(file), "\n +- ", " ")
            .Split('\n')
            .Where(line => line.Contains("--self") || line.Contains("--deployment"))
            .ToList();
        Assert.NotEmpty(commands);
        Assert.All(commands, line => Assert.Matches("--mechanisms[\", ]+/opt/Own.dll", line));
    }

    [Theory]
    [InlineData("nodes.yaml")]
    [InlineData("clients.yaml")]
    public void Probes_and_scrapers_use_the_port_that_the_node_serves(string file)
    {
        Emit("kubernetes", "--monitor-port", "9000");
        var pod = KubernetesYaml
            .LoadAllFromString(Read(file), null, strict: true)
            .OfType<V1StatefulSet>()
            .First()
            .Spec.Template;
        var node = pod.Spec.Containers[0];
        var port = node.Ports.Single(p => p.ContainerPort == 9000).Name;
        Assert.Equal("[::]:9000", node.Args[node.Args.IndexOf("--monitor") + 1]);
        Assert.Equal(("/health/live", port), (node.LivenessProbe.HttpGet.Path, node.LivenessProbe.HttpGet.Port.Value));
        Assert.Equal(
            ("/health/ready", port),
            (node.ReadinessProbe.HttpGet.Path, node.ReadinessProbe.HttpGet.Port.Value)
        );
        Assert.Equal("9000", pod.Metadata.Annotations["prometheus.io/port"]);
    }

    [Theory]
    [Long]
    [InlineData("systemd", "echo-s3.service")]
    [InlineData("kubernetes", "nodes.yaml")]
    [InlineData("compose", "compose.yaml")]
    [InlineData("aspire", "AppHost.cs")]
    public void Monitoring_can_be_turned_on_and_off(string target, string file)
    {
        Emit(target, "--monitor-port", "9000");
        Assert.Matches(@"--monitor["",\s-]+\S+:900", Read(file));
        Emit(target, "--monitor-port", "0");
        Assert.DoesNotMatch("monitor|/health/|prometheus", Read(file));
    }

    private string Emit(string target, params string[] more)
    {
        var outcome = Tool.Run(["emit-deploy", .. Inputs, "--target", target, "-o", scratch.PathOf("out"), .. more]);
        Assert.True(outcome.Code == ExitCode.Ok, outcome.Output + outcome.Error);
        return outcome.Output;
    }

    private string Read(string name) => File.ReadAllText(scratch.PathOf("out", name));
}
