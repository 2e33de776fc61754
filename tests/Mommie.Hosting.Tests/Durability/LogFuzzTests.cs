using Mommie.Modules.Tests.Logs;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Hosting.Durability;
using Mommie.Runtime.Modules.Logs;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Modules.Tokens;
using Xunit;

namespace Mommie.Hosting.Tests.Durability;

/// <summary>Whatever a write-ahead log holds, recovery refuses it or gives a right result, and can be interrupted.</summary>
public sealed class LogFuzzTests : IDisposable
{
    private const int Inputs = 300;

    private readonly string keys = Directory.CreateTempSubdirectory("mommie-hosting-").FullName;

    public void Dispose() => Directory.Delete(keys, recursive: true);

    [Fact]
    [Campaign(Campaigns.Fuzz)]
    public async Task A_mutated_file_is_refused_or_loses_only_a_torn_tail()
    {
        byte[][] groups =
        [
            [1, 2, 3],
            [],
            new byte[70],
            [4],
            [5, 6],
        ];
        var whole = new MemoryDisk();
        using var written = whole.Open();
        Assert.Empty(written.Read());
        foreach (var group in groups)
        {
            await written.WriteAsync(group);
        }

        var mark = whole.Written[^8..];
        var refused = 0;
        Seeded.Each(Inputs, seed =>
        {
            var bytes = Mutate(whole.Written, new(seed));
            var disk = new MemoryDisk(bytes);
            try
            {
                using var log = disk.Open(mayBegin: false);
                var read = log.Read().Select(g => g.ToArray()).ToList();
                Assert.Equal(groups.Take(read.Count), read);
                Assert.Equal(written.Incarnation, log.Incarnation);
                var cutOff = bytes.Skip((int)log.Length + 1).ToArray();
                Assert.True(cutOff.AsSpan().IndexOf(mark) < 0, "a flushed group is lost");
            }
            catch (LogException)
            {
                refused++;
                Assert.Equal(bytes, disk.Written);
            }
        });

        Assert.True(!Seeds.AreFixed || refused is > 0 and < Inputs, $"{refused} were refused");
    }

    [Fact]
    [Integration]
    [Campaign(Campaigns.Fuzz)]
    public async Task Mutated_entries_with_valid_checksums_are_refused_or_repeat_real_answers()
    {
        await using var cluster = new Cluster(replicas: 1);
        cluster.MakeKeys(keys, "HMAC-SHA256", PlanKeys.Pair, secure: false);
        var setup = cluster.SetupFrom(keys, cluster.Clients[0]);
        var entries = await RecordAsync(cluster, setup);
        var alone = setup with
        {
            Plan = setup.Plan with { Principals = [.. setup.Plan.Principals.Select(p => p with { Address = null })] },
            Directory = null,
            Logger = Microsoft.Extensions.Logging.Abstractions.NullLogger.Instance,
        };
        var refused = 0;
        await Seeded.EachAsync(Inputs, async seed =>
        {
            await using var node = new NodeHost(
                alone with
                {
                    Notary = new Notary(setup.Plan, setup.Program.RecordTypes, "c1", setup.Directory!.Keys),
                    Log = new GivenLog([Mutate(entries, new(seed))]),
                }
            );
            var answers = new List<object>();
            node.Output += output => answers.Add(output.Arguments[0]);
            var failure = await Record.ExceptionAsync(() => node.StartAsync().Soon());
            Assert.True(failure is null or LogException, $"{failure}");
            refused += failure is null ? 0 : 1;
            await node.DisposeAsync();
            await node.Completion;
            Assert.All(answers, answer => Assert.True(failure is null && answer is 2L or 4L or 6L));
        });

        Assert.True(!Seeds.AreFixed || refused is > 0 and < Inputs, $"{refused} were refused");
    }

    [Fact]
    public async Task A_newer_log_is_refused_by_its_version()
    {
        var disk = new MemoryDisk([.. "MOMMIE\0\u0007"u8]);
        Assert.Contains("file version 7", Assert.Throws<LogException>(() => disk.Open()).Message);

        await using var cluster = new Cluster(replicas: 1);
        var setup = cluster.Setup(cluster.Clients[0]) with
        {
            Log = new GivenLog([
                [(byte)EntryKind.Format, 4],
            ]),
        };
        Assert.Contains(
            "has format 4",
            (await Assert.ThrowsAsync<LogException>(() => cluster.StartAsync(setup))).Message
        );
    }

    [Fact]
    public async Task Disposing_interrupts_recovery()
    {
        await using var cluster = new Cluster(replicas: 1);
        var endless = new GivenLog(Enumerable.Repeat<byte[]>([(byte)EntryKind.Abandon], int.MaxValue));
        var node = new NodeHost(cluster.Setup(cluster.Clients[0]) with { Log = endless });
        var starting = node.StartAsync();
        await node.DisposeAsync().AsTask().Soon();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => starting);
    }

    // The log of a client with three answered calls, followed by the kinds of entries that it lacks.
    private async Task<byte[]> RecordAsync(Cluster cluster, NodeSetup setup)
    {
        var disk = new MemoryDisk();
        await cluster.StartAsync(cluster.SetupFrom(keys, cluster.Replicas[0]));
        var client = await cluster.StartAsync(setup with { Log = disk.Open() });
        for (var number = 1; number <= 3; number++)
        {
            await Cluster.AskAsync(client, number);
        }

        await cluster.StopAsync(client.Self);
        var more = new EntryWriter();
        more.Call("ask(9)"u8, expectsAnswer: false);
        more.Drop("ask");
        more.Abandon();
        more.Delivered(new(cluster.Replicas[0], Guid.Empty, 2));
        return [.. disk.Open().Read().Append(more.Written).SelectMany(g => g.ToArray())];
    }

    internal static byte[] Mutate(byte[] bytes, Random random)
    {
        for (var count = random.Next(1, 4); count > 0 && bytes.Length > 0; count--)
        {
            var start = random.Next(bytes.Length);
            var end = Math.Min(bytes.Length, start + random.Next(1, 40));
            var noise = new byte[end - start];
            random.NextBytes(noise);
            bytes = random.Next(7) switch
            {
                0 => bytes[..start],
                1 => [.. bytes[..start], .. bytes[end..]],
                2 => [.. bytes[..end], .. bytes[start..]],
                3 => [.. bytes[..start], .. noise, .. bytes[end..]],
                4 => [.. bytes[..start], .. Enumerable.Repeat((byte)0xFF, random.Next(1, 11)), .. bytes[start..]],
                5 => [.. bytes[..start], (byte)random.Next(17), .. bytes[(start + 1)..]],
                _ => [.. bytes[..start], (byte)(bytes[start] ^ (1 << random.Next(8))), .. bytes[(start + 1)..]],
            };
        }

        return bytes;
    }

    internal sealed class GivenLog(IEnumerable<byte[]> groups) : IStatementLog
    {
        public Guid Incarnation => Guid.Empty;

        public long Length => 0;

        public IEnumerable<ReadOnlyMemory<byte>> Read() => groups.Select(g => new ReadOnlyMemory<byte>(g));

        public Task WriteAsync(ReadOnlyMemory<byte> entries) => Task.CompletedTask;

        public void Dispose() { }
    }
}
