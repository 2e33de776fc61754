using Xunit;

namespace Mommie.Cli.Tests.Clusters;

/// <summary>The replicas of the second-version programs have INPUTs, and are still not taken for clients.</summary>
[Long]
public sealed class SecondServiceRunTests
{
    [Fact]
    public void Run_loads_the_role_whose_input_takes_requests()
    {
        var run = Tool.Run(["run", .. Source("Raft"), "--requests", "50"]);
        Assert.True(run.Code == ExitCode.Ok, run.Output + run.Error);
        Assert.Contains("(50 of 50 in", run.Output);
    }

    [Theory]
    [InlineData("Raft", 3)]
    [InlineData("Pbft", 4)]
    public void A_service_host_is_deployed_for_the_replicas_alone(string protocol, int replicas)
    {
        using var scratch = new Scratch();
        var units = scratch.PathOf("units");
        var run = Tool.Run([
            "emit-deploy",
            .. Source(protocol),
            "--members",
            "C=5",
            "--target",
            "systemd",
            "--service-host",
            "/opt/shop",
            "-o",
            units,
        ]);
        Assert.True(run.Code == ExitCode.Ok, run.Output + run.Error);
        Assert.Equal(replicas, Directory.GetFiles(units, "*.service").Length);
    }

    private static string[] Source(string protocol) =>
        [
            Repository.PathOf("specs", "Services", $"{protocol}Service2.mommie"),
            "--deployment",
            Repository.PathOf("specs", "Services", $"{protocol.ToLowerInvariant()}2.deploy"),
        ];
}
