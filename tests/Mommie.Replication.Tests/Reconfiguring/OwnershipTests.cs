using Mommie.Replication.Codecs;
using Mommie.Replication.Epochs;
using Mommie.Replication.Execution;
using Xunit;
using static Mommie.Replication.Tests.Reconfiguring.DirectEpoch;

namespace Mommie.Replication.Tests.Reconfiguring;

/// <summary>Epochs that share a host's one state machine: the examples of ADR 0073, step by step.</summary>
public sealed class OwnershipTests
{
    [Theory]
    [InlineData(ServiceFormat.Exact)]
    [InlineData(ServiceFormat.Verified)]
    public void A_continuing_member_restores_nothing(int format)
    {
        var (host, old, next) = Frozen(format);
        next.Load(old);
        Assert.Empty(host.Links);
        old.Finish(next);
        Assert.Equal(("2", 0), (next.Call(Command("count")), host.Machine.Restores));
        Assert.Equal(next.Epoch.Id, host.Links.Single().Epoch.Id);
        Assert.Throws<MachineTakenException>(old.State.Snapshot);
    }

    [Fact]
    public void A_load_after_a_thaw_keeps_the_writes_since()
    {
        var (_, old, next) = Frozen();
        var (offer, pinned) = (old.Certify(FactKind.Frozen), old.State.Epoch!.Pinned!);
        old.Present(old.Certify(FactKind.Stalled));
        Assert.Equal("2", old.Call(Command("count")));
        next.Load(offer, pinned);
        Assert.True(next.Record.Arrival!.IsLoaded);
        Assert.Equal("3", old.Call(Command("count")));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void An_old_replica_that_lags_is_cut_off(bool isAtEarlierFreeze)
    {
        var (host, old, next) = Frozen();
        var frozen = old.State.Snapshot();
        old.Present(old.Certify(FactKind.Stalled));
        var behind = isAtEarlierFreeze ? frozen : old.State.Snapshot();
        old.Call(Command("count"));
        next.Load(old);
        old.Present(next.Certify(FactKind.Loaded));
        var seal = Seal(old, next);
        old.State.Restore(behind);

        next.Present(seal);
        Assert.Throws<MachineTakenException>(() => old.Call(Command("count")));
        Assert.Throws<MachineTakenException>(() => old.State.Restore(behind));
        Assert.Throws<MachineTakenException>(() => old.State.Query([Command("get")]));
        Assert.Equal(("3", 2), (next.Call(Command("count")), host.Machine.Restores));
    }

    [Fact]
    public void A_snapshot_from_after_the_opening_transfers_the_machine()
    {
        var (_, old, next) = Frozen();
        var staged = next.State.Snapshot();
        old.Finish(next);
        next.Call(Command("count"));
        var lagging = new Host();
        var (first, second) = (lagging.StateOf(0, isOwner: true), lagging.StateOf(1, isOwner: false));
        second.Begin(EpochRecord.Initial(next.Epoch, old.Epoch));
        second.Restore(staged);
        Assert.False(first.Lease.IsRevoked);

        second.Restore(next.State.Snapshot());
        Assert.True(first.Lease.IsRevoked);
        Assert.Equal((next.Epoch.Id, "2"), (lagging.Links.Single().Epoch.Id, lagging.Machine.Query(new("get"))));
    }

    [Fact]
    public void A_transfer_that_cannot_be_recorded_does_not_happen()
    {
        var (host, old, next) = Frozen();
        host.IsDiskFull = true;
        Assert.Throws<IOException>(() => old.Finish(next));
        Assert.Equal("Moved", old.Call(Command("count")));
    }

    [Theory]
    [InlineData(false, 2)]
    [InlineData(true, 5)]
    public void A_new_member_rehearses_and_restores_again_after_a_rival(bool hasRival, int restores)
    {
        var (host, old) = (new Host(), new DirectEpoch());
        var (rival, next) = (hasRival ? host.Join(old) : new(old), host.Join(old, serial: 2));
        old.FreezeFor(rival);
        var (offer, pinned) = (old.Certify(FactKind.Frozen), old.State.Epoch!.Pinned!);
        old.Present(old.Certify(FactKind.Stalled));
        old.Call(Command("count"));
        old.FreezeFor(next);
        var seal = Seal(old, next);
        rival.Load(offer, pinned);
        next.Present(seal);
        Assert.Equal(("2", restores), (next.Call(Command("count")), host.Machine.Restores));
    }

    [Fact]
    public void An_inspection_sees_only_the_state_of_its_own_epoch()
    {
        var (_, old, next) = Frozen();
        Assert.Equal(1, old.State.Inspect(machine => machine.Version));
        Assert.Throws<InvalidDataException>(() => next.State.Inspect(machine => machine.Version));
        old.State.Origin = () => throw new IOException("the backup was read");
        Assert.Throws<InvalidDataException>(() => old.State.Inspect(machine => machine.Version));
    }

    private static (Host Host, DirectEpoch Old, DirectEpoch Next) Frozen(int format = ServiceFormat.Latest)
    {
        var host = new Host(format);
        var old = host.Join(null);
        var next = host.Join(old);
        old.Call(Command("count"));
        old.FreezeFor(next);
        return (host, old, next);
    }

    private static Certificate Seal(DirectEpoch old, DirectEpoch next)
    {
        next.Load(old);
        old.Present(next.Certify(FactKind.Loaded));
        return old.Certify(FactKind.Sealed);
    }

    private sealed class Host
    {
        private readonly TestLog log = new();
        private readonly MachineRunner runner;
        private readonly MachineOwnership ownership;

        public Host(int format = ServiceFormat.Latest)
        {
            runner = DirectReplica.Of(() => Machine, log, format).Machine;
            ownership = new(link => Links.Add(IsDiskFull ? throw new IOException("no space left") : link));
        }

        public TestMachine Machine { get; } = new();

        public List<ChainLink> Links { get; } = [];

        public bool IsDiskFull { get; set; }

        public ReplicatedState StateOf(int epoch, bool isOwner) =>
            new(runner, "r1", "", log) { Lease = ownership.LeaseFor(epoch, isOwner) };

        public DirectEpoch Join(DirectEpoch? predecessor, long serial = 1) =>
            new(StateOf(predecessor is null ? 0 : 1, predecessor is null), 1, predecessor, serial)
            {
                ChecksRestarts = false,
            };
    }
}
