using KeyValueStore;
using KeyValueStore.Protocol;
using Mommie.Runtime;

namespace Mommie.Benchmarks;

/// <summary>A whole system that answers requests, one way or the other.</summary>
internal sealed class Pbft
{
    private static readonly TimeSpan Length = TimeSpan.FromMilliseconds(250);

    private readonly Network network = new();
    private readonly List<Store> stores = [];

    /// <summary>Makes a system that has not begun.</summary>
    /// <param name="deployment">Who is there.</param>
    /// <param name="isGenerated">Whether it runs the generated nodes.</param>
    /// <param name="hasTokens">Whether tokens are made and checked.</param>
    public Pbft(Deployment deployment, bool isGenerated, bool hasTokens)
    {
        var program = new PbftProgram();
        var setting = deployment.Setting;
        foreach (var (set, members) in setting.Members)
        foreach (var me in members)
        {
            var store = new Store();
            if (set == "R")
            {
                stores.Add(store);
            }

            network.Add(me, hasTokens ? deployment.NotaryOf(me, program.RecordTypes) : null, port => isGenerated
                    ? new GeneratedNode(program, setting, me, store, port)
                : set == "R" ? new DirectReplica(new(setting, store), me, store, port)
                : new DirectClient(new(setting, store), me, port));
        }
    }

    /// <summary>How many signatures all nodes have checked for each request.</summary>
    public double SignatureChecks => (double)network.SignatureChecks / network.Answered;

    /// <summary>Answers requests for a while.</summary>
    /// <returns>The processor time of the process for each, in microseconds.</returns>
    public double Slice()
    {
        // What the other system has left behind is neither collected nor promoted at the expense of this one. A collection
        // moves survivors up by one generation, so it takes two.
        GC.Collect();
        GC.Collect();
        var (before, answered) = (Environment.CpuUsage.TotalTime, network.Answered);
        while (true)
        {
            var last = network.Answered + Deployment.Period;
            network.Run(Deployment.Period);
            var time = Environment.CpuUsage.TotalTime - before;
            if (network.Answered < last)
            {
                throw new InvalidOperationException($"nothing is answered after {network.Answered} requests");
            }

            if (time > Length)
            {
                return time.TotalMicroseconds / (network.Answered - answered);
            }
        }
    }

    /// <summary>Answers what was asked, and makes sure that all replicas have executed the same.</summary>
    /// <returns>How many requests were answered since the beginning.</returns>
    public long Finish()
    {
        network.IsOpen = false;
        network.Run(long.MaxValue / 2);
        var states = stores.Select(s => s.Snapshot()).Distinct().Count();
        return states == 1 ? network.Answered : throw new InvalidOperationException($"replicas have {states} states");
    }
}
