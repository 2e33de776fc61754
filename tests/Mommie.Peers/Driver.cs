using System.Buffers.Binary;
using System.Diagnostics;
using System.Globalization;
using System.Numerics;
using System.Text.Json;

namespace Mommie.Peers;

/// <summary>One replica of either system. A command is a 4-byte key, followed by a 64-byte value if it is a write.</summary>
internal interface INode
{
    bool IsLeader { get; }

    /// <summary>The local state; asked for only while no call is open.</summary>
    IEnumerable<KeyValuePair<int, byte[]>> Contents { get; }

    ValueTask WriteAsync(byte[] command);

    /// <summary>A linearizable read that does not trust clocks.</summary>
    ValueTask<byte[]> ReadAsync(int key);
}

/// <summary>Generates a closed-loop load. It reads one order per line, and answers each with one line of JSON.</summary>
internal static class Driver
{
    public const int Keys = 10_000;
    public const int ValueBytes = 64;

    public static int KeyOf(ReadOnlySpan<byte> command) => BinaryPrimitives.ReadInt32LittleEndian(command);

    public static async Task ServeAsync(INode node)
    {
        Console.WriteLine("{}");
        while (Console.ReadLine() is { } line)
        {
            Console.WriteLine(JsonSerializer.Serialize(await ObeyAsync(node, line.Split(' '))));
        }
    }

    private static async Task<object> ObeyAsync(INode node, string[] words)
    {
        try
        {
            return words switch
            {
                ["leads"] => new { leads = node.IsLeader },
                ["fill"] => await FillAsync(node),
                ["load", var kind, var open, var seconds] => await LoadAsync(
                    node,
                    kind == "write",
                    int.Parse(open, CultureInfo.InvariantCulture),
                    TimeSpan.FromSeconds(double.Parse(seconds, CultureInfo.InvariantCulture))
                ),
                ["digest"] => new
                {
                    digest = node.Contents.Aggregate(0L, (sum, e) => sum ^ BitConverter.ToInt64(e.Value, 8)),
                },
                _ => new { error = $"unknown order {words[0]}" },
            };
        }
        catch (Exception e)
        {
            return new { error = $"{e.GetType().Name}: {e.Message}" };
        }
    }

    // A value begins with its key, so that a read can be checked.
    private static byte[] NewWrite(int key)
    {
        var command = new byte[sizeof(int) + ValueBytes];
        BinaryPrimitives.WriteInt32LittleEndian(command, key);
        BinaryPrimitives.WriteInt32LittleEndian(command.AsSpan(sizeof(int)), key);
        Random.Shared.NextBytes(command.AsSpan(2 * sizeof(int)));
        return command;
    }

    private static async Task<object> FillAsync(INode node)
    {
        var options = new ParallelOptions { MaxDegreeOfParallelism = 256 };
        await Parallel.ForAsync(0, Keys, options, (key, _) => node.WriteAsync(NewWrite(key)));
        return new { };
    }

    private static async Task<object> LoadAsync(INode node, bool isWrite, int open, TimeSpan duration)
    {
        var (latencies, start) = (new Histogram(), Stopwatch.GetTimestamp());
        var end = start + (long)(duration.TotalSeconds * Stopwatch.Frequency);
        await Task.WhenAll(Enumerable.Range(0, open).Select(_ => Task.Run(CallInTurnAsync)));
        return new { seconds = Stopwatch.GetElapsedTime(start).TotalSeconds, latencies = latencies.Counts() };

        async Task CallInTurnAsync()
        {
            for (var begun = Stopwatch.GetTimestamp(); begun < end; begun = Stopwatch.GetTimestamp())
            {
                var key = Random.Shared.Next(Keys);
                if (isWrite)
                {
                    await node.WriteAsync(NewWrite(key));
                }
                else if (await node.ReadAsync(key) is var value && (value.Length != ValueBytes || KeyOf(value) != key))
                {
                    throw new InvalidDataException($"a wrong value for key {key}");
                }

                latencies.Add((long)Stopwatch.GetElapsedTime(begun).TotalNanoseconds);
            }
        }
    }

    /// <summary>Counts nanoseconds, rounded down to seven significant bits.</summary>
    private sealed class Histogram
    {
        private readonly int[] counts = new int[64 << 7];

        public void Add(long nanoseconds)
        {
            var shift = Math.Max(0, BitOperations.Log2((ulong)nanoseconds) - 6);
            Interlocked.Increment(ref counts[(shift << 7) + (nanoseconds >> shift)]);
        }

        public Dictionary<long, int> Counts() =>
            counts
                .Index()
                .Where(b => b.Item > 0)
                .ToDictionary(b => (long)(b.Index & 127) << (b.Index >> 7), b => b.Item);
    }
}
