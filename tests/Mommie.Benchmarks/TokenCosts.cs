using System.Buffers;
using System.Diagnostics;
using Mommie.Runtime;
using Mommie.Runtime.Modules.Tokens;
using static Mommie.Modules.Tests.Tokens.Deployments;

namespace Mommie.Benchmarks;

/// <summary>Time and allocation to seal and open a statement under each mechanism.</summary>
internal static class TokenCosts
{
    internal static void Print(int count)
    {
        foreach (var (authentication, evidence) in Combinations)
            Print(authentication, evidence, Math.Max(1, count / 10) * 10, 1);
        Print("HMAC-SHA256", "", Math.Max(1, count / 200) * 10, 64);
        Print("HMAC-SHA256", "ED25519", Math.Max(1, count / 200) * 10, 64);
    }

    /// <summary>Figures are per statement, for <paramref name="count"/> messages of <paramref name="batch"/> statements.</summary>
    private static void Print(string authentication, string evidence, int count, int batch)
    {
        var lines = evidence == "" ? [] : new[] { Line("c", "r1 r2 r3", evidence) };
        var deployment = Of([Line("c", "r1 r2 r3", authentication)], lines);
        var auditors = evidence == "" ? Auditors.NoOne : Auditors.Of(Set("r1 r2 r3"));
        var verifiers = Set("r1 r2 r3");
        var statements = Enumerable
            .Range(0, (count + 1) * batch)
            .Select(i => new Runtime.Nodes.WireStatement(
                new("c"),
                verifiers,
                auditors,
                0,
                new byte[60]
                    .Append((byte)i)
                    .Concat(BitConverter.GetBytes(i))
                    .ToArray()
            ))
            .Select(statement => new Sealing(statement, []))
            .Chunk(batch)
            .ToArray();
        var messages = new byte[count + 1][];
        var opened = new List<OpenedStatement>((count + 1) * batch);

        // The first one makes keys ready, and is not counted.
        Seal(0, 1);
        Open(0, 1);
        var sealing = Measure(Seal);
        var opening = Measure(Open);
        Console.WriteLine(
            $"{authentication, -18}{evidence, -8} x{batch, -2} seal {sealing.Time, 8:F2} us {sealing.Bytes, 5} B  open {opening.Time, 8:F2} us {opening.Bytes, 5} B  message {messages[1].Length / batch} B"
        );

        void Seal(int from, int to)
        {
            var message = new ArrayBufferWriter<byte>(1024);
            var notary = deployment["c"];
            for (var i = from; i < to; i++)
            {
                message.ResetWrittenCount();
                if (batch == 1)
                    notary.Seal(statements[i][0].Statement, [], new("r1"), message);
                else
                    notary.Seal(statements[i], new("r1"), message);
                messages[i] = message.WrittenSpan.ToArray();
            }
        }

        void Open(int from, int to)
        {
            var notary = deployment["r1"];
            for (var i = from; i < to; i++)
            {
                if (notary.Open(messages[i], authentication == "Plain" ? new("c") : null, opened) is { } refusal)
                    throw new InvalidOperationException(refusal);
            }
        }

        // The best of ten parts: others may be using the machine.
        (double Time, long Bytes) Measure(Action<int, int> action)
        {
            var bytes = GC.GetAllocatedBytesForCurrentThread();
            var best = double.MaxValue;
            var part = count / 10;
            for (var i = 0; i < 10; i++)
            {
                var start = Stopwatch.GetTimestamp();
                action(1 + (i * part), 1 + ((i + 1) * part));
                best = Math.Min(best, Stopwatch.GetElapsedTime(start).TotalMicroseconds / part);
            }

            return (best / batch, (GC.GetAllocatedBytesForCurrentThread() - bytes) / count / batch);
        }
    }
}
