using Mommie.Replication.Testing.Scenarios;
using Mommie.Replication.Testing.Worlds;
using Xunit;
using static Mommie.Replication.Tests.Simulating.Script;

namespace Mommie.Replication.Tests.Simulating;

/// <summary>Calls go on while a host hangs, and while all are slow.</summary>
public sealed class FailingHostTests
{
    private const int Queries = 20;
    private const double Hung = 2_000_000;

    [Theory]
    [InlineData(ReplicationProtocol.Pbft, 10, 0)]
    [InlineData(ReplicationProtocol.Pbft, 0.4, 5)]
    [InlineData(ReplicationProtocol.Raft, 0.4, 5)]
    public void Queries_leave_their_own_host_if_its_disk_hangs(
        ReplicationProtocol protocol,
        double timeout,
        int mostLost
    ) => Run(protocol, async cluster =>
        {
            var writer = cluster.Callers.Probe();
            await writer.SendAsync("put", "a", "1");
            var host = cluster.Members.Last(member => member != cluster.Leader());
            var reader = cluster.CallerAt(host, timeout);
            await SecondsAsync(1);
            await reader.QueryAsync("a");
            host.Machine.Disk.Slowdown = Hung;
            var answers = new List<string>();
            while (answers.Count < Queries)
            {
                await writer.SendAsync("count");
                answers.Add(TextOf(await reader.QueryAsync("a")));
                await SecondsAsync(0.2);
            }

            host.Machine.Disk.Slowdown = 1;
            host.Process!.Kill(losesPower: false);
            Assert.InRange(answers.Count(answer => answer != "1"), 0, mostLost);
        });

    // Each call outlasts the last receipt, so the next begins with an empty envelope, which takes as long.
    [Fact]
    [Integration]
    public void A_patient_caller_is_answered_by_a_PBFT_service_whose_flushes_take_seconds() =>
        Run(ReplicationProtocol.Pbft, async cluster =>
        {
            var process = cluster.World.Spawn(new(cluster.World, "c3"));
            var caller = new SimulatedCaller(cluster, process, "c3", TimeSpan.FromSeconds(120));
            await caller.SendAsync("get");
            cluster.Members.ToList().ForEach(host => host.Machine.Disk.Slowdown = 1000);
            foreach (var count in Enumerable.Range(1, 8))
            {
                Assert.Equal($"{count}", await caller.SendAsync("count"));
            }

            cluster.Members.ToList().ForEach(host => host.Machine.Disk.Slowdown = 1);
            await SecondsAsync(20);
        });

    // The host answers before the caller would try another, but too late for it.
    [Theory]
    [InlineData(ReplicationProtocol.Raft, true)]
    [InlineData(ReplicationProtocol.Raft, false)]
    [InlineData(ReplicationProtocol.Pbft, false)]
    public void A_caller_leaves_a_host_whose_answers_come_after_its_timeout(ReplicationProtocol protocol, bool reads) =>
        Run(protocol, async cluster =>
        {
            await cluster.Callers.Probe("c2").SendAsync("count");
            var streams = Intercept(cluster);
            var process = cluster.World.Spawn(new(cluster.World, "c3"));
            var caller = new SimulatedCaller(cluster, process, "c3", TimeSpan.FromMilliseconds(300));
            async Task<int> LostAsync()
            {
                var lost = 0;
                for (var i = 0; i < Queries; i++)
                {
                    var text = reads ? TextOf(await caller.QueryAsync("")) : await caller.SendAsync("get");
                    lost += text == nameof(OutcomeUnknownException) ? 1 : 0;
                    await SecondsAsync(0.3);
                }

                return lost;
            }

            await LostAsync();
            streams.MaxBy(stream => stream.Bytes)!.Delay = TimeSpan.FromMilliseconds(400);
            Assert.InRange(await LostAsync(), 1, 3);
        });

    [Fact]
    public void Raft_answers_a_patient_reader_whose_round_trips_take_seconds() =>
        Run(ReplicationProtocol.Raft, async cluster =>
        {
            await cluster.Callers.Probe("c2").SendAsync("put", "a", "1");
            var streams = Intercept(cluster);
            var process = cluster.World.Spawn(new(cluster.World, "c3"));
            var caller = new SimulatedCaller(cluster, process, "c3", TimeSpan.FromSeconds(60));
            await caller.QueryAsync("a");
            await SecondsAsync(1);
            streams.ForEach(stream => stream.Delay = TimeSpan.FromSeconds(2.3));
            Assert.Equal("1", TextOf(await caller.QueryAsync("a")));
            streams.ForEach(stream => stream.Delay = TimeSpan.Zero);
        });

    [Theory]
    [InlineData(ReplicationProtocol.Raft, 1, 1)]
    [InlineData(ReplicationProtocol.Pbft, 1, 1)]
    [InlineData(ReplicationProtocol.Raft, 60, 2)]
    public void A_large_call_is_retransmitted_only_if_it_is_late_for_its_size(
        ReplicationProtocol protocol,
        double delay,
        int copies
    ) => Run(protocol, async cluster =>
        {
            const int Size = 1_500_000;
            await cluster.Callers.Probe("c2").SendAsync("count");
            var streams = Intercept(cluster);
            var process = cluster.World.Spawn(new(cluster.World, "c3"));
            var caller = new SimulatedCaller(cluster, process, "c3", TimeSpan.FromSeconds(10));
            await caller.SendAsync("count", "", new string('x', Size / 100));
            await SecondsAsync(1);
            streams.MaxBy(stream => stream.Bytes)!.Delay = TimeSpan.FromSeconds(delay);
            Assert.Equal("3", await caller.SendAsync("count", "", new string('x', Size)));
            Assert.Equal(copies, streams.Sum(stream => stream.Bytes) / Size);
        });

    [Fact]
    public void A_query_that_has_to_be_ordered_keeps_its_timeout() => Run(ReplicationProtocol.Pbft, async cluster =>
        {
            var process = cluster.World.Spawn(new(cluster.World, "c3"));
            var reader = new SimulatedCaller(cluster, process, "c3", TimeSpan.FromSeconds(2));
            await reader.SendAsync("count");
            await SecondsAsync(1);
            cluster.Members.ToList().ForEach(host => host.Process!.Pause(TimeSpan.FromSeconds(1.2)));
            var start = cluster.World.Now;
            var query = await reader.QueryAsync("", milliseconds: 1200);
            Assert.Equal(nameof(OutcomeUnknownException), TextOf(query));
            Assert.InRange((cluster.World.Now - start).TotalSeconds, 1.7, 2.1);
            await SecondsAsync(10);
        });

    /// <summary>Collects the connections that hosts accept from now on.</summary>
    private static List<DelayingStream> Intercept(Cluster cluster)
    {
        var streams = new List<DelayingStream>();
        foreach (var host in cluster.Members)
        {
            host.Process!.Tamper = stream =>
            {
                streams.Add(new(stream, cluster.World));
                return streams[^1];
            };
        }

        return streams;
    }

    /// <summary>A host's end of a connection. <see cref="Bytes"/> counts what it has read.</summary>
    private sealed class DelayingStream(Stream inner, World world) : UnseekableStream
    {
        public long Bytes { get; private set; }

        public TimeSpan Delay { get; set; }

        public override async ValueTask<int> ReadAsync(
            Memory<byte> buffer,
            CancellationToken cancellationToken = default
        )
        {
            var count = await inner.ReadAsync(buffer, cancellationToken);
            Bytes += count;
            return count;
        }

        public override void Write(ReadOnlySpan<byte> buffer)
        {
            var frame = buffer.ToArray();
            world.After(Delay, () => Forward(frame));
        }

        protected override void Dispose(bool disposing)
        {
            inner.Dispose();
            base.Dispose(disposing);
        }

        private void Forward(byte[] frame)
        {
            try
            {
                inner.Write(frame);
            }
            catch (Exception e) when (e is IOException or ObjectDisposedException)
            {
                // The connection has ended meanwhile.
            }
        }
    }
}
