using System.Diagnostics;
using k8s;
using k8s.Models;
using Xunit;

namespace Mommie.Cli.Tests.Deploying;

/// <summary><c>mommie emit-deploy --service-host</c>.</summary>
[Integration]
public sealed class ServiceHostTests : IDisposable
{
    private const string Host = "/opt/shop/Shop";

    private static readonly string Program = Repository.PathOf("specs", "Services", "RaftService2.mommie");

    private readonly Scratch scratch = new();

    [Fact]
    [Long]
    public void A_pod_unpacks_its_keys_once_and_runs_the_application()
    {
        var deployment = Deployment("shop-$1-0.shop:7100");
        Assert.Equal(
            ExitCode.Ok,
            Tool.Run("keys", Program, "--deployment", deployment, "--members", "C=5", "-o", scratch.PathOf("keys")).Code
        );
        Assert.Equal(ExitCode.Ok, Emit(deployment, "kubernetes", "--keys", scratch.PathOf("keys")).Code);
        Assert.False(File.Exists(scratch.PathOf("out", "clients.yaml")));
        var pod = Load("nodes.yaml").OfType<V1StatefulSet>().First().Spec.Template.Spec;
        var container = Assert.Single(pod.Containers);
        Assert.Equal(
            $"{Host} --keys /var/lib/mommie --replica r1 --urls http://[::]:8080 --listen [::]:7100 --monitor [::]:9464",
            string.Join(' ', container.Command.Concat(container.Args))
        );
        Assert.All(container.VolumeMounts.Concat(pod.InitContainers[0].VolumeMounts), mount =>
            Assert.Contains(mount.Name, pod.Volumes.Select(v => v.Name).Append("state"))
        );

        var archive = Load("keys.yaml").OfType<V1Secret>().First().Data["keys.tar"];
        var volume = Directory.CreateDirectory(scratch.PathOf("volume")).FullName;
        var script = pod.InitContainers[0]
            .Command[2]
            .Replace("/var/lib/mommie", volume)
            .Replace("/etc/mommie", scratch.Root);
        File.WriteAllBytes(scratch.PathOf("keys.tar"), archive);
        Assert.Equal(0, Shell($"({script}) && diff -r -x installed {volume} {scratch.PathOf("keys", "r1")}"));
        Assert.Equal(
            0,
            Shell($"rm -r {volume}/secret {scratch.PathOf("keys.tar")} && ({script}) && test ! -e {volume}/secret")
        );
    }

    [Theory]
    [Long]
    [InlineData(
        "systemd",
        "192.0.2.1:710$2",
        "shop-r2.service",
        $"Type=exec\nExecStart={Host} --keys /var/lib/mommie/shop/r2 --replica r2 --urls http://192.0.2.1:8081\n"
    )]
    [InlineData("compose", "$1:7100", "compose.yaml", Host)]
    [InlineData(
        "aspire",
        "192.0.2.1:710$2",
        "AppHost.cs",
        "Node(\"r3\", \"--keys\", keys, \"--replica\", \"r3\", \"--urls\", \"http://127.0.0.1:8082\")"
    )]
    public void Other_targets_run_the_application(string target, string address, string file, string expected)
    {
        Assert.Equal(ExitCode.Ok, Emit(Deployment(address), target).Code);
        var text = File.ReadAllText(scratch.PathOf("out", file));
        Assert.Contains(expected, text, StringComparison.Ordinal);
        Assert.DoesNotContain("--self", text, StringComparison.Ordinal);
    }

    [Fact]
    [Long]
    public void Addresses_that_containers_cannot_use_are_refused_with_the_right_ones()
    {
        var refused = Emit(Deployment("192.0.2.1:710$2"), "compose");
        Assert.Equal(ExitCode.Input, refused.Code);
        Assert.Contains("r1 : Replica @ r1:7100;", refused.Output + refused.Error, StringComparison.Ordinal);
    }

    public void Dispose() => scratch.Dispose();

    private static int Shell(string script)
    {
        using var process = Process.Start("sh", ["-c", script]);
        process.WaitForExit();
        return process.ExitCode;
    }

    // In the address, $1 is the replica's name and $2 its number.
    private string Deployment(string address) =>
        scratch.Write(
            "shop.deploy",
            System.Text.RegularExpressions.Regex.Replace(
                File.ReadAllText(Repository.PathOf("specs", "Services", "raft2.deploy")),
                @"(r(\d)) : Replica;",
                $"$1 : Replica @ {address};"
            )
        );

    private Outcome Emit(string deployment, string target, params string[] more) =>
        Tool.Run([
            "emit-deploy",
            Program,
            "--deployment",
            deployment,
            "--target",
            target,
            "--name",
            "shop",
            "--service-host",
            Host,
            "-o",
            scratch.PathOf("out"),
            .. more,
        ]);

    private List<object> Load(string file) =>
        KubernetesYaml.LoadAllFromString(File.ReadAllText(scratch.PathOf("out", file)), null, strict: true);
}
