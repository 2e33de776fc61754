using Mommie.Runtime;
using Mommie.Runtime.Nodes;
using Xunit;

namespace Mommie.Nodes.Tests.Delivery;

/// <summary>
/// A Byzantine author names the auditor j2 as a verifier, so j2 drops the Draft. No correct node may hold it, since its
/// citation would never arrive.
/// </summary>
public sealed class MisaddressedTests : IDisposable
{
    private readonly Court court = new("[Authentication] * <-> * : ED25519;");

    [Theory]
    [InlineData("j2", 1)]
    [InlineData("w1", 2)]
    public void A_verifier_drops_what_an_auditor_would(string named, int held)
    {
        Misaddress(named);
        Assert.Equal(held, Held("k"));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Logs_replay_under_the_rule_that_they_were_written_with(bool fromSnapshots)
    {
        var earlier = (NodeCore)court.Peers["k"].Core;
        (earlier.TestsOnlyItself, earlier.DroppedForOthers) = (true, null);
        Misaddress("j2");

        // j1 logs the message for the Appeal and the proper Draft, and drops the other one.
        court.Call("k", "file 1 1");
        foreach (var name in (string[])["k", "j1"])
        {
            court.Stop(name, fromSnapshots);
            court.Start(name);
        }

        Assert.Equal(3, Held("k"));
        Assert.Equal(2, Held("j1"));
    }

    public void Dispose() => court.Dispose();

    private void Misaddress(string named)
    {
        court.Call("a", "write 1");
        var proper = court.Peers["k"].Core.HeldStatements.Single();
        var verifiers = ValueSet.Of(new Principal("k"), new Principal(named));
        court.Peers["a"].Publish(new(proper.Issuer, verifiers, proper.Auditors, proper.RecordType, proper.Record), []);
        court.Peers.Ready(court.Peers["a"]);
        court.Peers.Run(1_000);
    }

    private int Held(string name) => court.Peers[name].Core.HeldStatements.Count();
}
