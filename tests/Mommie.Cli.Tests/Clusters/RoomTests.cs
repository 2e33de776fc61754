using Xunit;

namespace Mommie.Cli.Tests.Clusters;

/// <summary>A node holds so much of what one principal says, and a run names who had no room for more.</summary>
[Long]
public sealed class RoomTests
{
    [Theory]
    [InlineData("20K", true)]
    [InlineData("20M", false)]
    public void A_full_node_is_named(string room, bool isFull)
    {
        var run = Tool.Run(
            "run",
            Repository.PathOf("specs", "PrimaryBackup", "PrimaryBackup.mommie"),
            "--deployment",
            Repository.PathOf("specs", "PrimaryBackup", "lan.deploy"),
            "--clients",
            "2",
            "--requests",
            "200",
            "--room",
            room
        );
        Assert.True(run.Code == (isFull ? ExitCode.Undecided : ExitCode.Ok), run.Output + run.Error);
        Assert.Equal(isFull, (run.Output + run.Error).Contains("over an issuer's quota"));
    }
}
