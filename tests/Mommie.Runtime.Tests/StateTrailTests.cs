using System.Globalization;
using Mommie.Runtime.Nodes;
using Xunit;

namespace Mommie.Runtime.Tests;

public sealed class StateTrailTests
{
    [Fact]
    public void A_rollback_takes_the_undone_calls_off_the_trail()
    {
        var (speculative, direct) = (new Application(), new Application());
        var saved = speculative.Execute(1);
        speculative.Execute(2);
        speculative.Restore(saved);
        speculative.Execute(3);
        direct.Execute(1);
        direct.Execute(3);
        Assert.Equal(direct.Trail.States, speculative.Trail.States);
        Assert.Equal(3, direct.Trail.States.Count);
    }

    [Fact]
    public void A_state_transfer_starts_a_new_trail()
    {
        var (receiver, sender) = (new Application(), new Application());
        receiver.Execute(2);
        receiver.Restore(sender.Execute(1));
        Assert.Equal([sender.Trail.States[^1]], receiver.Trail.States);
    }

    [Fact]
    public void A_long_run_keeps_only_its_latest_states()
    {
        var application = new Application();
        for (var call = 1; call <= 5 * StateTrail.Reach; call++)
        {
            application.Execute(call);
            Assert.InRange(application.Trail.States.Count, Math.Min(call, StateTrail.Reach), 2 * StateTrail.Reach);
        }

        Assert.Equal(
            application.State,
            "x" + application.Trail.States[^1].ToString("x16", CultureInfo.InvariantCulture)
        );
    }

    private sealed class Application : StandIn
    {
        public Snapshot Execute(long operation)
        {
            Call("execute", operation);
            return new(Read("snapshot").Name);
        }

        public void Restore(Snapshot snapshot) => Restore("restore", snapshot);
    }

    private sealed record Snapshot(string Name)
    {
        public override string ToString() => Name;
    }
}
