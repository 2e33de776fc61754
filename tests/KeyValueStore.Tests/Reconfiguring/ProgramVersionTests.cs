using Mommie.Replication;
using Mommie.Replication.Protocols;
using Mommie.Runtime.Nodes;
using Xunit;

namespace KeyValueStore.Tests.Reconfiguring;

/// <summary>Stored services select their program by its hash.</summary>
public sealed class ProgramVersionTests
{
    [Theory]
    [InlineData("RaftService", "e61748b84f7c97f02058e9a4d93181cfec02a291f51689f7207cf56255efedc9")]
    [InlineData("PbftService", "7399123f422928a92832588068ce9d741155526fbf290dfde52b2545f9864228")]
    public void A_released_program_is_selected_by_its_hash_alone(string name, string hash)
    {
        var plan = ServiceProtocol.Of(ReplicationProtocol.Raft).DefaultPlan() with
        {
            Program = "Renamed",
            ProgramHash = hash,
        };
        Assert.Equal(name, ServiceProtocol.Of(plan).Program.Name);
        var edited = Assert.Throws<SettingException>(() =>
            ServiceProtocol.Of(plan with { Program = name, ProgramHash = "00" })
        );
        Assert.Contains($"another text of {name}", edited.Message);
    }
}
