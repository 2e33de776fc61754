using Mommie.Cluster;
using Mommie.Cluster.Faults;
using Mommie.Cluster.Processes;
using Xunit;

namespace Mommie.Cli.Tests.Clusters;

[Integration]
public sealed class FaultTests
{
    [Theory]
    [InlineData("Kill", "r1@500ms", "r1 was killed 0.50 s after the load began")]
    [InlineData("Restart", "r1@2s", "r1 was restarted 2.0 s after the load began")]
    [InlineData("Stop", "r2@2s+0.5s", "r2 was stopped from 2.0 s to 2.5 s")]
    [InlineData("Partition", "r1,r2/r3@5s+3s", "r1 and r2 were cut off from r3 from 5.0 s to 8.0 s")]
    [InlineData("Partition", "r1/r2/r3@5s+3s", "r1 was cut off from r2 from r3 from 5.0 s to 8.0 s")]
    public void A_failure_is_told_as_it_was_asked_for(string kind, string text, string told)
    {
        var fault = FaultText.Read(Enum.Parse<FaultKind>(kind), text);
        Assert.NotNull(fault);
        Assert.Equal(
            told,
            new FaultRecord(fault, fault.At.TotalSeconds, (fault.At + fault.For)?.TotalSeconds).ToString()
        );
    }

    [Theory]
    [InlineData("Restart", "r1@2s+3s")]
    [InlineData("Kill", "r1@2s+3s")]
    [InlineData("Kill", "r1,r2@2s")]
    [InlineData("Stop", "r1@2s")]
    [InlineData("Stop", "r1@2s+3")]
    [InlineData("Stop", "r1@2..5s+3s")]
    [InlineData("Partition", "r1,r2@5s+3s")]
    [InlineData("Partition", "r1,r2/r2@5s+3s")]
    [InlineData("Partition", "r1,r2/r3@5s")]
    public void What_is_no_failure_is_refused(string kind, string text) =>
        Assert.Null(FaultText.Read(Enum.Parse<FaultKind>(kind), text));

    [Fact]
    public void A_partition_cuts_each_side_off_from_the_others_and_nobody_else()
    {
        var fault = FaultText.Read(FaultKind.Partition, "r1,r2/r3/r4@1s+1s")!;
        Assert.Equal(["r3", "r4"], fault.CutsOff("r1"));
        Assert.Equal(["r1", "r2", "r4"], fault.CutsOff("r3"));
        Assert.Empty(fault.CutsOff("c1"));
    }

    [Theory]
    [InlineData("aaaa", "", true)]
    [InlineData("aaab", "", false)]
    [InlineData("aaab", "r4", true)]
    [InlineData("aaab", "r3", false)]
    [InlineData("aabb", "r1 r2 r3 r4", false)]
    [InlineData("aabc", "r1 r2 r3 r4", false)]
    public void Only_a_minority_that_had_failed_may_be_behind(string values, string failed, bool isEqual)
    {
        var states = values.Select((v, i) => State($"r{i + 1}", v.ToString())).ToList();
        var comparison = Comparison.Of(states, [], failed.Split(' ').ToHashSet());
        Assert.Equal(isEqual, comparison.Equal);
        Assert.Equal(
            isEqual && failed.Length > 0,
            comparison.Compared[0].EndsWith("r4, which had failed, may be behind")
        );
    }

    private static NodeState State(string name, string application) =>
        new(
            name,
            "Replica",
            0,
            0,
            0,
            [],
            new Dictionary<string, string>(),
            new Dictionary<string, string>(),
            application
        );
}
