using Mommie.Replication.Epochs;
using Mommie.Replication.Handovers;
using Mommie.Replication.Messages;
using Mommie.Replication.Sessions;
using Mommie.Runtime.Wire;
using Xunit;
using static Mommie.Replication.Tests.Reconfiguring.DirectEpoch;

namespace Mommie.Replication.Tests.Reconfiguring;

/// <summary>The ordered steps of a handover. Each seeded bug of specs/Services/Handover.mommie has a counterpart here.</summary>
public sealed class HandoverStepTests
{
    private readonly DirectEpoch old = new();
    private readonly DirectEpoch next;

    public HandoverStepTests()
    {
        next = new(old);
        for (var i = 0; i < 20; i++)
        {
            old.Call(Command("put", $"key{i}", new('x', 5000)));
        }
    }

    [Fact]
    public void Sessions_the_position_and_writes_during_the_copy_carry_over()
    {
        old.Propose(next);
        next.Order(Call.Of(CallKind.Tick, 0));
        old.Present(next.Certify(FactKind.Loaded));
        var open = new Envelope("caller", Guid.NewGuid(), 1, old.State.Sessions.Executed, [Command("count")]);
        Assert.Equal("1", Text(old.Order(old.Enveloped(open))));
        next.Load(old);
        old.Present(next.Certify(FactKind.Loaded));
        var position = old.State.Position;
        Assert.Equal("Retry", old.Call(Command("count")));
        old.Finish(next);

        Assert.Equal("Moved", old.Call(Command("count")));
        Assert.Equal(["1", "2"], [Text(next.Order(next.Enveloped(open))), next.Call(Command("count"))]);
        Assert.Equal(5000, next.Call(Command("get", "key7")).Length);
        Assert.InRange(next.State.Position, position + 1, long.MaxValue);
    }

    [Fact]
    public void A_loaded_epoch_serves_only_once_the_old_one_is_sealed()
    {
        old.FreezeFor(next);
        next.Load(old);
        next.Present(old.Certify(FactKind.Frozen));
        next.Present(old.Certify(FactKind.Stalled));
        Assert.Equal("Retry", next.Call(Command("count")));
    }

    [Fact]
    public void A_thaw_resumes_the_service_and_outdates_what_was_loaded()
    {
        old.FreezeFor(next);
        next.Load(old);
        var stale = next.Certify(FactKind.Loaded);
        old.Present(old.Certify(FactKind.Stalled));
        Assert.Equal("1", old.Call(Command("count")));
        next.Load(old);
        old.Present(next.Certify(FactKind.Loaded));
        old.Present(stale);
        Assert.Equal(Phase.Frozen, old.Record.Phase);
        old.Finish(next);
        Assert.Equal("2", next.Call(Command("count")));
    }

    [Fact]
    public void A_sealed_epoch_never_thaws()
    {
        old.FreezeFor(next);
        var late = old.Certify(FactKind.Stalled);
        old.Finish(next);
        old.Present(late);
        Assert.Equal(("Moved", "Moved"), (old.Call(Command("count")), old.Operate(Call.Of(CallKind.Abandon))));
    }

    [Fact]
    public void A_successor_that_keeps_timing_out_is_abandoned()
    {
        old.FreezeFor(next);
        for (var thaws = 1; thaws < EpochState.MaxThaws; thaws++)
        {
            old.Present(old.Certify(FactKind.Stalled));
            next.Load(old);
            old.Present(next.Certify(FactKind.Loaded));
        }

        old.Present(old.Certify(FactKind.Stalled));
        Assert.Equal(new(FactKind.Superseded, old.Epoch.Id, "", 1), old.Record.Facts(isStalled: true).Single());
        Assert.Null(old.State.Epoch!.Pinned);
        Assert.Equal("Rejected", old.Propose(next));
    }

    [Fact]
    public void Of_two_successors_only_the_later_opens()
    {
        old.FreezeFor(next);
        next.Load(old);
        old.Present(old.Certify(FactKind.Stalled));
        var rival = new DirectEpoch(old, serial: 2);
        old.FreezeFor(rival);
        old.Present(next.Certify(FactKind.Loaded));
        Assert.Equal(Phase.Frozen, old.Record.Phase);
        old.Finish(rival);
        next.Present(old.Certify(FactKind.Sealed));
        Assert.Equal(Phase.Staging, next.Record.Phase);
    }

    [Fact]
    public void One_member_of_each_epoch_cannot_make_a_certificate()
    {
        old.FreezeFor(next);
        next.Load(old);
        var (before, staged) = (old.Record, next.Record);
        var frozen = old.Certify(FactKind.Frozen).Fact;
        Fact[] lies =
        [
            frozen with
            {
                Kind = FactKind.Sealed,
            },
            frozen with
            {
                Kind = FactKind.Stalled,
            },
            frozen with
            {
                Step = 9,
            },
            next.Certify(FactKind.Loaded).Fact,
        ];
        foreach (var lie in lies)
        {
            var (own, other) = lie.Epoch == old.Epoch.Id ? (old, next) : (next, old);
            var vote = own.Sign(lie, 0).Votes[0];
            Vote[][] forgeries =
            [
                [vote],
                [vote, vote],
                [vote, new("r1", vote.Signature)],
                [vote, other.Sign(lie, 1).Votes[0]],
                [vote, null!],
            ];
            foreach (var forged in forgeries.Select(votes => new Certificate(lie, votes)))
            {
                old.Present(forged);
                next.Present(forged);
                Assert.Empty(new Chain(old.Epoch, []).Extend([new(next.Epoch, forged)]).Links);
            }
        }

        Assert.Equal((before, staged), (old.Record, next.Record));
        old.Finish(next);
        Assert.Single(new Chain(old.Epoch, []).Extend([new(next.Epoch, old.Certify(FactKind.Sealed))]).Links);
    }

    [Fact]
    public void The_seal_needs_every_member_of_the_successor()
    {
        var old = new DirectEpoch();
        var next = new DirectEpoch(old);
        old.FreezeFor(next);
        next.Load(old);
        var loaded = next.Certify(FactKind.Loaded);
        old.Present(next.Sign(loaded.Fact, 0, 1));
        old.Present(next.Sign(loaded.Fact, 0, 1, 2));
        old.Present(next.Sign(loaded.Fact, 0, 1, 2, 2));
        Assert.Equal(Phase.Frozen, old.Record.Phase);
        old.Present(loaded);
        Assert.Equal(Phase.Sealed, old.Record.Phase);
    }

    [Fact]
    public void A_revocation_outlasts_a_rotation_that_was_proposed_before_it()
    {
        var old = new DirectEpoch();
        var next = new DirectEpoch(old, 1, new Caller("caller", DirectEpoch.CallerKey.Public));
        old.Propose(next);
        old.Operate(new(CallKind.Admit, ServiceJson.Write(new CallerChange([new("caller", null)]))));
        Assert.Equal("Denied", old.Call(DirectEpoch.Command("count")));
        old.FreezeFor(next);
        old.Finish(next);
        Assert.Equal("Denied", next.Call(DirectEpoch.Command("count")));
    }

    [Fact]
    public void Only_chunks_below_the_certified_root_are_imported()
    {
        old.FreezeFor(next);
        next.Present(old.Certify(FactKind.Frozen));
        var size = next.State.Snapshot().Length;
        Page[] junk =
        [
            new(new byte[45]),
            new(Enumerable.Repeat((byte)1, 45).ToArray()),
            new(Array.Empty<byte>()),
            new(new byte[1 << 20]),
        ];
        next.Order(Call.Of(CallKind.Import, 3), "lane3", junk);
        Assert.Equal((size, false), (next.State.Snapshot().Length, next.Record.Arrival!.IsLoaded));
    }

    [Fact]
    public void A_build_that_lacks_the_version_stops_before_the_freeze()
    {
        var snapshot = Mommie.Replication.Execution.ServiceSnapshot.Split(old.State.Snapshot());
        var newer = (snapshot with { Header = snapshot.Header with { Version = 2 } }).Combine();
        Assert.Throws<NotSupportedException>(() => ((IPortableState)next.State).Rehearse(newer, ""));
    }

    [Fact]
    public void A_revoked_credential_is_refused_by_the_successor()
    {
        var revoking = new DirectEpoch(old, 1, new Caller("caller", null));
        old.FreezeFor(revoking);
        old.Finish(revoking);
        Assert.Equal("Denied", revoking.Call(Command("count")));
    }
}
