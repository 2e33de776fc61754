using Mommie.Hosting.Tests.Echo;
using Mommie.Runtime.Hosting.Delivery;
using Mommie.Runtime.Nodes;
using Xunit;

namespace Mommie.Hosting.Tests.Delivery;

/// <summary>A statement that was retired and comes again as a citation keeps its evidence until it is retired again.</summary>
public sealed class EvidenceTests
{
    private static readonly WireStatement Said = EchoProgram.Statement(new("c1"), [new("r1")], EchoProgram.Request, 1);

    private readonly PairNotary notary = new(new("r1")) { Forgotten = [] };

    [Fact]
    public void Where_the_retirement_still_waits_for_the_disk()
    {
        var evidence = new Evidence(notary);
        List<Action> waiting = [() => evidence.Retire(Said)];
        evidence.Hold(Said, pinned => waiting.Add(() => evidence.Unpin(pinned)));
        waiting.ForEach(effect => effect());
        AssertKeptUntilRetired(evidence);
    }

    [Fact]
    public void Where_a_publication_that_cites_it_is_still_on_its_way()
    {
        var evidence = new Evidence(notary);
        evidence.Cite([Said]);
        evidence.Retire(Said);
        evidence.Hold(Said, null);
        evidence.Release([Said]);
        AssertKeptUntilRetired(evidence);
    }

    private void AssertKeptUntilRetired(Evidence evidence)
    {
        Assert.Empty(notary.Forgotten!);
        evidence.Retire(Said);
        Assert.Equal([Said], notary.Forgotten!);
    }
}
