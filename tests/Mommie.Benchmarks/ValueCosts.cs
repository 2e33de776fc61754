using System.Diagnostics;
using System.Globalization;
using Mommie.Runtime;
using Mommie.Runtime.Tests.Wire;
using Mommie.Runtime.Wire;

namespace Mommie.Benchmarks;

/// <summary>Time and allocation per operation on sets, maps and sequences.</summary>
internal static class ValueCosts
{
    internal static void Print(int size)
    {
        var requests = Enumerable.Range(0, size).Select(i => new Request(Shop.C1, i, new Word("put"))).ToList();
        var grown = requests.Prepend(new Request(Shop.C2, -1, new Word("put"))).ToList();
        var (set, map, sequence) = (
            Grow(grown),
            Fill(grown),
            grown.Aggregate(ValueSeq<Request>.Empty, (s, r) => s.Append(r))
        );
        var same = Enumerable.Reverse(grown).ToValueSet();
        var next = new Request(Shop.C2, 0, new Word("put"));
        var (last, other) = (requests[^1], 0L);
        Measure("a set grows by UNION, each member", size, () => Grow(requests));
        Measure("a map grows by m[k] <- v, each key", size, () => Fill(requests));
        Measure("UNION with one member", 1, () => set.Union([next]));
        Measure("UNION, each time with another", 1, () => set.Union([next with { Stamp = ++other }]));
        Measure("MINUS with one member", 1, () => set.Minus([last]));
        Measure("two equal sets are compared", size, () => set.Equals(same));
        Measure("APPEND(s, x)", 1, () => sequence.Append(next));
        Measure("m[k] <- v, a new key", 1, () => map.Set(next, 1));
        Measure("m[k] <- v, each time another key", 1, () => map.Set(next with { Stamp = ++other }, 1));
        Measure("m[k] <- v, a key that is there", 1, () => map.Set(last, -1));
        Measure("a key is removed", 1, () => map.Remove(last));
        Measure("x IN S", 1, () => set.Contains(last));
        Measure("m[k]", 1, () => map[last]);
        var format = Formats.Set(Shop.Types.Request);
        var writer = new WireWriter(Shop.Principals);
        var bytes = writer.CopyOf(format, set);
        Measure("a set is written, each member", size, () => writer.CopyOf(format, set));
        Measure("a set is read, each member", size, () => format.TryReadWhole(bytes, Shop.Principals, out _, out _));
        bytes = writer.CopyOf(Shop.Types.Request, last);
        Measure("a record is written", 1, () =>
        {
            writer.Reset();
            Shop.Types.Request.Write(writer, last);
            return writer;
        });
        Measure("a record is read", 1, () => Shop.Types.Request.TryReadWhole(bytes, Shop.Principals, out _, out _));
    }

    private static ValueSet<Request> Grow(List<Request> requests) =>
        requests.Aggregate(ValueSet<Request>.Empty, (set, r) => set.Union([r]));

    private static ValueMap<Request, long> Fill(List<Request> requests) =>
        requests.Aggregate(ValueMap<Request, long>.Empty, (map, r) => map.Set(r, r.Stamp));

    private static void Measure<T>(string what, int each, Func<T> work)
    {
        var clock = Stopwatch.StartNew();
        for (; clock.ElapsedMilliseconds < 200; )
        {
            work();
        }

        // The best of several: others use the machine too.
        var best = double.MaxValue;
        var bytes = 0L;
        for (var round = 0; round < 200; round++)
        {
            var times = 0;
            var before = GC.GetAllocatedBytesForCurrentThread();
            clock.Restart();
            do
            {
                work();
                times++;
            } while (clock.Elapsed.TotalMilliseconds < 2);

            best = Math.Min(best, clock.Elapsed.TotalNanoseconds / times / each);
            bytes = (GC.GetAllocatedBytesForCurrentThread() - before) / times / each;
        }

        Console.WriteLine(
            string.Create(CultureInfo.InvariantCulture, $"{what, -40} {best, 10:F0} ns {bytes, 8} bytes")
        );
    }
}
