using System.Buffers;
using Mommie.Replication.Epochs;
using Mommie.Replication.Sessions;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>The replicated time of four hosts with two lanes each.</summary>
public sealed class ServiceClockTests
{
    private static readonly Configuration Four = new()
    {
        Format = Configuration.LatestFormat,
        Number = 0,
        Serial = 0,
        Predecessor = "",
        Program = "",
        MaxByzantine = 1,
        Members = [.. "abcd".Select(host => new Member($"{host}", "", null, null, [$"{host}1", $"{host}2"]))],
        Operator = new("operator", null),
        Callers = [],
        Blueprint = null,
    };

    [Fact]
    public void The_time_is_the_highest_that_two_hosts_have_reached_on_any_lane()
    {
        Assert.Equal(0, After(("a1", 900), ("a2", 800)).Now);
        Assert.Equal(70, After(("a1", 900), ("a2", 800), ("d1", 70), ("d2", 50), ("b2", 60)).Now);
    }

    // Replicas compare the hashes of their snapshots, and one that has restored a snapshot has seen the lanes in another order.
    [Fact]
    public void A_snapshot_does_not_depend_on_the_order_of_the_first_reports() =>
        Assert.Equal(BytesOf(After(("a1", 5), ("c2", 7))), BytesOf(After(("c2", 7), ("a1", 5))));

    private static ServiceClock After(params (string Lane, long Time)[] reports)
    {
        var clock = new ServiceClock { Rules = Codecs.SessionRules.Strict };
        foreach (var (lane, time) in reports)
        {
            clock.Tick(lane, time, Four);
        }

        return clock;
    }

    private static byte[] BytesOf(ServiceClock clock)
    {
        var buffer = new ArrayBufferWriter<byte>();
        clock.WriteTo(buffer);
        return buffer.WrittenSpan.ToArray();
    }
}
