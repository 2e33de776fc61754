using Mommie.Replication.Protocols;
using Mommie.Runtime.Nodes;
using Xunit;

namespace Mommie.Replication.Tests.Reconfiguring;

/// <summary>Stored services select their program by its hash.</summary>
public sealed class ProgramVersionTests
{
    [Theory]
    [InlineData("RaftService2", "a7ddb46a0c6943cd850f46c9be0da19a03d033f71e32f910c4f2c4a9cf0cede1")]
    [InlineData("PbftService2", "20fe18471a10813b99754f1c1bd020bee2a84f0abffe85fddee4b02360e65887")]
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
        Assert.Contains($"another version of {name}", edited.Message);
    }
}
