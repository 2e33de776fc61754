using Mommie.Api;
using Mommie.Cluster.Loads;
using Mommie.Cluster.Measuring;

namespace Mommie.Cluster.Optimizing;

/// <summary><c>--measure</c>: runs the best candidates as real clusters, in turns, and picks the winner.</summary>
internal sealed class Contest(RunContext context, OptimizationTask task, string scratch)
{
    private const int MostFinalists = 3;
    private const int Rounds = 2;

    // A run must win by more than runs vary before it overrules the simulation.
    private const double Margin = 0.05;

    private static readonly TimeSpan DefaultTime = TimeSpan.FromSeconds(5);

    /// <summary>The search's choice, and the best others whose estimates differ from it and from each other.</summary>
    internal static List<Trial> Finalists(Trial chosen, Search search, Objective objective)
    {
        List<Trial> finalists = [chosen];
        var others = search.Trials.Where(t => t is { Obstacle: null, Figures: not null });
        foreach (var trial in others.OrderBy(t => !search.IsEligible(t)).ThenBy(t => t.Figures!.For(objective)))
        {
            if (finalists.Count < MostFinalists && finalists.TrueForAll(f => Differ(f.Figures!, trial.Figures!)))
                finalists.Add(trial);
        }

        return finalists;

        static bool Differ(Figures one, Figures other) =>
            Enum.GetValues<Objective>().Any(o => Math.Abs(one.For(o) - other.For(o)) > 0.02 * one.For(o));
    }

    /// <summary>The best round of each finalist.</summary>
    /// <exception cref="Simulation.Costing.WorkloadException">A run fails.</exception>
    internal Dictionary<Trial, Figures> Run(List<Trial> finalists, Func<Trial, string> textOf)
    {
        var best = new Dictionary<Trial, Figures>();
        for (var run = 0; run < Rounds * finalists.Count; run++)
        {
            var trial = finalists[run % finalists.Count];
            var figures = Measure(textOf(trial), $"run {run + 1} of {Rounds * finalists.Count}", $"run{run}");
            if (!best.TryGetValue(trial, out var earlier) || figures.For(task.Objective) < earlier.For(task.Objective))
                best[trial] = figures;
        }

        return best;
    }

    /// <summary>The finalist to write.</summary>
    internal Trial Winner(Dictionary<Trial, Figures> measured, Trial favourite)
    {
        var throughput = measured.Values.Max(figures => figures.Throughput) * (1 - Margin);
        return measured
            .Where(m => m.Value.KeepsUpWith(throughput, task.Objective))
            .MinBy(m => m.Value.For(task.Objective) * (m.Key == favourite ? 1 - Margin : 1))
            .Key;
    }

    private Figures Measure(string deployment, string title, string directory)
    {
        var options = task.Workload with
        {
            Time = task.Workload.Time ?? DefaultTime,
            Mechanisms = task.Preparation.Mechanisms,
        };
        var silent = new Dialogue(Stream.Null, TextWriter.Null, _ => { }, _ => { });
        var titled = context with { Progress = new TitledProgress(context.Progress, title) };
        var (prepared, report) = new Runner(titled, options, silent, task.NodeHost!).Run(
            task.Program,
            new(task.Deployment.Path, deployment),
            task.Preparation,
            Directory.CreateDirectory(Path.Combine(scratch, directory)).FullName
        );
        context.Cancel.ThrowIfCancellationRequested();
        if (report is not { Code: ExitCode.Ok, Load: { } load } || Cost.Of(report) is not { } cost)
            throw new Simulation.Costing.WorkloadException(
                "a measured run failed: "
                    + string.Join("; ", (report?.Diagnostics ?? prepared.Diagnostics).Select(d => d.Message))
            );
        return new(
            report.Observed.CpuTime.TotalMicroseconds / load.Answered,
            cost.Bytes,
            cost.Messages,
            load.Clients.Count * 1e3 / load.Throughput,
            load.Throughput
        );
    }

    private sealed class TitledProgress(IProgressDisplay inner, string title) : IProgressDisplay
    {
        public void Begin(string item) { }

        public void Report(Progress value) { }

        public void Show(string text) => inner.Show($"measuring, {title}: {text}");
    }
}
