using Mommie.Api;
using Mommie.Cluster.Faults;
using Mommie.Cluster.Measuring;
using Mommie.Cluster.Processes;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Modules.Plans;

namespace Mommie.Cluster;

/// <summary>What is found out during a run, and what follows from it.</summary>
/// <param name="plan">The deployment.</param>
/// <param name="options">What the command line says.</param>
/// <param name="cluster">The processes.</param>
internal sealed class RunResults(Plan plan, RunOptions options, LocalCluster cluster)
{
    private readonly List<Diagnostic> diagnostics = [];
    private ExitCode code = ExitCode.Ok;

    /// <summary>What a load has measured.</summary>
    internal Measurement? Load { get; set; }

    /// <summary>What was seen of the processes meanwhile.</summary>
    internal Observations Observed { get; set; } = new([], new Dictionary<string, Counts>());

    /// <summary>What has failed because it was asked for.</summary>
    internal IReadOnlyList<FaultRecord> Faults { get; set; } = [];

    /// <summary>How many OUTPUTs a file of calls expects.</summary>
    internal long Expected { get; set; }

    /// <summary>How many of them came.</summary>
    internal long Met { get; set; }

    /// <summary>The line of a file of calls that did not come true.</summary>
    internal Diagnostic? Failed { get; set; }

    /// <summary>Whether the replicas' states differ by more than injected faults explain.</summary>
    internal bool Differ(IReadOnlyList<NodeState> states) => Compare(states).Equal == false;

    /// <summary>Puts together what came of the run.</summary>
    /// <param name="states">How the nodes are that live.</param>
    /// <param name="isAtRest">Whether nothing is in flight.</param>
    /// <param name="isInterrupted">Whether the run was ended early.</param>
    internal RunReport Report(IReadOnlyList<NodeState> states, bool isAtRest, bool isInterrupted)
    {
        if (plan.Verdict != "proved")
            Find(
                "MOM6005",
                Severity.Warning,
                $"the deployment {plan.Deployment} is {plan.Verdict}, not proved",
                ExitCode.Ok
            );
        foreach (var child in cluster.Children.Where(c => c.Ended is not null && c.KilledAt is null))
            Find("MOM6006", Severity.Error, $"{Words.List(child.Principals)}: {child.Ended}", ExitCode.Refuted);
        if (Failed is not null)
        {
            diagnostics.Add(Failed);
            code = ExitCodes.Worst(code, ExitCode.Refuted);
        }

        var comparison = Compare(states);
        if (!isAtRest)
            Find("MOM6008", Severity.Warning, "nodes were still busy when the time ran out", ExitCode.Undecided);
        else if (comparison.Equal == false)
            ReportDifference(states, comparison);
        CountLost(isAtRest);
        ReportUndone(states);
        var full = states.Where(s => s.RefusedForRoom > 0).Select(s => s.Principal).ToList();
        if (full.Count > 0)
            Find(
                "MOM6008",
                Severity.Warning,
                $"{Words.List(full)} refused statements over an issuer's quota: RETIRE them in the program, or raise --limit IssuerBytes",
                ExitCode.Ok
            );
        if (isInterrupted)
            code = ExitCodes.Worst(code, ExitCode.Undecided);

        var byName = states.ToDictionary(s => s.Principal);
        return new()
        {
            Program = plan.Program,
            Deployment = plan.Deployment,
            Verdict = plan.Verdict,
            LogMode = options.LogMode,
            Requests = Expected + (Load?.Made ?? 0),
            Answered = Met + (Load?.Answered ?? 0),
            Load = Load,
            Observed = Observed,
            StatesEqual = isAtRest || comparison.Equal == true ? comparison.Equal : null,
            Compared = comparison.Compared,
            Principals =
            [
                .. plan.Principals.Select(p => new PrincipalReport(
                    p.Name,
                    p.Role ?? "",
                    ConditionOf(cluster.ProcessOf(p.Name)!),
                    byName.GetValueOrDefault(p.Name),
                    Observed.Counts.GetValueOrDefault(p.Name),
                    Load?.Clients.GetValueOrDefault(p.Name)
                )),
            ],
            Faults = Faults,
            Notes = [.. Notes(states, comparison)],
            Diagnostics = diagnostics,
            Code = code,
        };
    }

    // Whose process was killed has no state to compare.
    private static HashSet<string> Unsteady(IReadOnlyList<FaultRecord> faults) =>
        [.. faults.Where(f => f.Ended is not null).SelectMany(f => f.Fault.Principals)];

    private Comparison Compare(IReadOnlyList<NodeState> states) =>
        Comparison.Of(states, options.Compare, Unsteady(Faults));

    // PBFT may leave a correct replica behind until the next checkpoint, but a program may also have lost a statement for good.
    // So a lag neither refutes nor passes.
    private void ReportDifference(IReadOnlyList<NodeState> states, Comparison comparison)
    {
        var lags = Lag.Among(states);
        if (Differ([.. states.ExceptBy(lags.Select(lag => lag.Replica), state => state.Principal)]))
            Find("MOM6007", Severity.Error, Words.List(comparison.Compared), ExitCode.Refuted);
        else
            Find(
                "MOM6008",
                Severity.Warning,
                $"{Words.List([.. lags.Select(lag => lag.ToString())])}, with nothing in flight; no replica has diverged",
                ExitCode.Undecided
            );
    }

    private void CountLost(bool isAtRest)
    {
        if (Load is null || Load.Made == Load.Answered)
            return;
        var open = $"{Words.Count(Load.Made - Load.Answered, "call")} of {Words.Number(Load.Made)}";
        if (isAtRest)
            Find(
                "MOM6008",
                Severity.Error,
                $"{open} got no answer, and nothing is in flight any more",
                ExitCode.Refuted
            );
        else
            Find("MOM6008", Severity.Warning, $"{open} had no answer when the time ran out", ExitCode.Undecided);
    }

    private void ReportUndone(IReadOnlyList<NodeState> states)
    {
        var sites = states
            .Where(s => s.LastUndone is not null)
            .GroupBy(s => (s.LastUndone!.Transition, Line: ProgramLines.Of(s.LastUndone.Line, s.LastUndone.File)));
        foreach (var site in sites)
            Find(
                "MOM6024",
                Severity.Warning,
                $"{Words.List([.. site.Select(s => s.Principal)])} undid {Words.Count(site.Sum(s => s.Undone), "firing")}, "
                    + $"the last of {site.Key.Transition} at line {site.Key.Line}: {site.First().LastUndone!.Cause}",
                ExitCode.Ok
            );
    }

    private IEnumerable<string> Notes(IReadOnlyList<NodeState> states, Comparison comparison)
    {
        foreach (var fault in Faults)
            yield return fault.ToString();

        if (options.Compare.Count > 0 && comparison.Compared.Count == 0)
            yield return $"nothing was compared, since no two live members of a role have {Words.List(options.Compare)}";
        var logs = states.Sum(s => s.LogBytes);
        if (options.LogMode != LogMode.None)
            yield return $"the write-ahead logs of all nodes take {Words.Number(logs)} bytes";
        foreach (var state in states)
        foreach (var (verifier, reason) in state.GivenUp.Where(g => cluster.ProcessOf(g.Key) is { IsLive: true }))
            yield return $"{state.Principal} has stopped queueing statements for {verifier}, which {reason}";
    }

    private static string ConditionOf(Child child) =>
        child.KilledAt is not null ? "killed"
        : child.Ended is not null ? "stopped"
        : "live";

    private void Find(string id, Severity severity, string message, ExitCode end)
    {
        diagnostics.Add(Diagnostic.Create(id, severity, SourceSpan.WholeFile(""), message, null));
        code = ExitCodes.Worst(code, end);
    }
}
