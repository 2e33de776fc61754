using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Modules.Tokens.Mechanisms;
using Mommie.Simulation.Costing;

namespace Mommie.Cluster.Optimizing;

/// <summary>Measures this machine's prices, in CPU time.</summary>
internal static class PriceProbe
{
    private const int Rounds = 7;
    private const double RoundMicroseconds = 2000;
    private const int SmallMessage = 128;
    private const int LargeMessage = 256 << 10;
    private const string SimulatedToken = "HMAC-SHA256";

    /// <summary>All prices but that of a step, which needs a simulation: see <see cref="WithStep"/>.</summary>
    /// <param name="plan">Its custom mechanisms are priced along with the built-in ones.</param>
    /// <param name="cancel">Stops between two mechanisms.</param>
    internal static Prices Measure(Plan plan, CancellationToken cancel)
    {
        var custom = plan.Authentication.Concat(plan.NonRepudiation).SelectMany(l => l.Mechanisms).Select(Mechanism.Of);
        var tokens = new SortedDictionary<string, TokenPrice>(StringComparer.Ordinal);
        foreach (var mechanism in Mechanism.All.Concat(custom.OfType<Mechanism>()).DistinctBy(m => m.Name))
        {
            cancel.ThrowIfCancellationRequested();
            if (mechanism.TokenSize > 0)
                tokens[mechanism.Name] = PriceOf(mechanism);
        }

        var (small, large) = (MessagePrice(SmallMessage), MessagePrice(LargeMessage));
        var (block, digest) = (new byte[LargeMessage], new byte[SHA256.HashSizeInBytes]);
        return new(
            tokens,
            Message: small,
            Byte: Math.Max(large - small, 0) / (LargeMessage - SmallMessage),
            HashedByte: PriceOf(() => SHA256.HashData(block, digest)) / LargeMessage,
            Step: small,
            Environment.ProcessorCount
        );
    }

    /// <summary>
    /// Prices a step: the CPU time that simulated nodes really take, without tokens and hashes. It is the best of
    /// repeated simulations, since the first ones run unoptimised code.
    /// </summary>
    /// <param name="prices">The other prices.</param>
    /// <param name="simulate">Runs the nodes, and returns all that they did.</param>
    /// <param name="budget">The CPU time to spend, in microseconds.</param>
    internal static Prices WithStep(Prices prices, Func<Estimate> simulate, double budget)
    {
        const int MostRuns = 40;
        var (best, spent, usage) = (double.MaxValue, 0.0, new Usage());
        for (var run = 0; run < MostRuns && (run < 2 || spent < budget); run++)
        {
            var estimate = simulate();
            (best, usage) = (Math.Min(best, estimate.SimulationTime), estimate.Usage);
            spent += estimate.SimulationTime;
        }

        var mac = prices.Tokens[SimulatedToken];
        var priced =
            usage.Tokens.Values.Sum(t => (t.Sealed * mac.Seal) + (t.Opened * mac.Open))
            + (usage.HashedBytes * prices.HashedByte);
        return prices with { Step = Math.Max(best - priced, best / 4) / Math.Max(usage.Steps, 1) };
    }

    /// <summary>The price of a mechanism that has tokens.</summary>
    internal static TokenPrice PriceOf(Mechanism mechanism)
    {
        var material = mechanism.NewKey();
        using var issuer = mechanism.Open(material);
        using var verifier = mechanism.Open(material.Public is null ? material : material with { Secret = null });
        var (context, text, token) = (new byte[64], new byte[64], new byte[mechanism.TokenSize]);
        return new(
            PriceOf(() => issuer.Make(context, text, token)),
            PriceOf(() => verifier.Check(context, text, token)),
            mechanism.TokenSize
        );
    }

    // The best of several rounds: the others were disturbed by the JIT compiler or a cold cache.
    private static double PriceOf(Action operation)
    {
        operation();
        var count = (int)Math.Clamp(RoundMicroseconds / Math.Max(ThreadClock.Time(operation), 1), 1, 1000);
        return Enumerable.Range(0, Rounds).Min(_ => ThreadClock.Time(() => Repeat(count, operation))) / count;
    }

    // In a round trip over loopback each end writes once, sleeps and reads once: the work of one message.
    private static double MessagePrice(int size)
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        using var near = new TcpClient(AddressFamily.InterNetwork) { NoDelay = true };
        near.Connect((IPEndPoint)listener.LocalEndpoint);
        using var far = listener.AcceptTcpClient();
        far.NoDelay = true;
        var echo = Task.Factory.StartNew(() => Echo(far.GetStream(), size), TaskCreationOptions.LongRunning);
        var (stream, message) = (near.GetStream(), new byte[size]);
        var price = PriceOf(() =>
        {
            stream.Write(message);
            stream.ReadExactly(message);
        });
        near.Client.Shutdown(SocketShutdown.Send);
        echo.GetAwaiter().GetResult();
        return price;
    }

    private static void Echo(NetworkStream stream, int size)
    {
        var message = new byte[size];
        while (stream.ReadAtLeast(message, size, throwOnEndOfStream: false) == size)
            stream.Write(message);
    }

    private static void Repeat(int count, Action operation)
    {
        for (var i = 0; i < count; i++)
            operation();
    }
}
