namespace Mommie.Runtime.Monitoring;

/// <summary>
/// Records what the nodes of an existing implementation receive and send, and checks that the program has such a run
/// (docs/monitor.md). <c>mommie emit-asserts</c> generates a subclass for each program. All members are thread-safe.
/// </summary>
public abstract class ClusterMonitor : IDisposable, IAsyncDisposable
{
    private const string BlindGap = "snapshots";

    private readonly MonitoredProgram program;
    private readonly Dictionary<Principal, NodeWatch> watches = [];
    private readonly List<string> allowed = [];
    private readonly Dictionary<string, string> gaps = [];

    // The length of the log that has passed. After a failure, nothing more is worth judging.
    private volatile int judged = -1;

    /// <summary>Begins a run.</summary>
    /// <param name="program">The program and its constants.</param>
    protected ClusterMonitor(MonitoredProgram program)
    {
        ArgumentNullException.ThrowIfNull(program);
        this.program = program;
        Log = new(program);
    }

    /// <summary>The tool that judges the run: a command, or a path to mommie.dll. By default, the one that Mommie.Build bundles, or else <c>mommie</c>.</summary>
    public string Tool { get; init; } = AppContext.GetData("Mommie.Tool") as string ?? "mommie";

    internal RunLog Log { get; }

    /// <summary>Judges the run so far, after a last snapshot of each node.</summary>
    /// <returns>The report, with the transitions that were never exercised and the count of each known deviation.</returns>
    /// <exception cref="ConformanceException">The run does not follow the program, violates an INVARIANT, or is undecided.</exception>
    public string AssertConforms()
    {
        judged = int.MaxValue;
        List<NodeWatch> all;
        lock (Log.Gate)
            all = [.. watches.Values];
        foreach (var watch in all)
            watch.Observe();

        (List<string> Lines, string[] Allowed, Dictionary<string, string> Gaps) run;
        int blind;
        int length;
        lock (Log.Gate)
        {
            if (Log.Fault is { } fault)
                throw new ConformanceException($"The run could not be recorded: {fault.Message}", cause: fault);
            run = (Log.Text(), [.. allowed], new(gaps));
            length = Log.Length;
            blind = all.Sum(watch => watch.BlindReceipts);
        }

        // The log omits unchanged states, so only the monitor can tell that a snapshot is missing.
        var isStated = run.Gaps.Remove(BlindGap);
        var report = ReplayProcess.Judge(Tool, program, run.Lines, run.Allowed, run.Gaps);
        var gap =
            $"the state or a part of it was null at {blind} of the receipts, so a short quorum could go unnoticed";
        if (blind > 0 && !isStated)
        {
            throw new ConformanceException(
                $"It is undecided whether the run follows the program: {gap}. Read the state without the lock and set mayTear, or pass \"{BlindGap}\" to Unchecked."
            );
        }

        judged = length;
        return blind == 0 ? report : $"{report}\nunchecked, as stated: {gap}";
    }

    /// <summary>Calls <see cref="AssertConforms"/>, unless that has failed or has seen every event, so that a test cannot forget it.</summary>
    public void Dispose()
    {
        GC.SuppressFinalize(this);
        if (judged < Log.Length)
            AssertConforms();
    }

    /// <inheritdoc cref="Dispose"/>
    public async ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        await Task.Run(Dispose).ConfigureAwait(false);
    }

    internal void Add(Principal node, NodeWatch watch)
    {
        if (!watches.TryAdd(node, watch))
            throw new ArgumentException($"{node} has a watch already; report a restart to that", nameof(node));
    }

    /// <summary>Adds known deviations.</summary>
    /// <param name="names">Each as <c>Transition.part</c>.</param>
    /// <exception cref="ArgumentException">The program has no such part.</exception>
    protected void AddAllowed(IEnumerable<string> names)
    {
        ArgumentNullException.ThrowIfNull(names);
        foreach (var name in names)
        {
            if (!program.Deviations.Select(Unspaced).Contains(Unspaced(name)))
                throw new ArgumentException(
                    $"'{name}' names no field, variable or conjunct of a transition. {Choices(name)}",
                    nameof(names)
                );
            lock (Log.Gate)
                allowed.Add(name);
        }
    }

    /// <summary>Accepts a gap.</summary>
    /// <param name="key">Its key in the report.</param>
    /// <param name="reason">Why it is acceptable.</param>
    protected void AddGap(string key, string reason)
    {
        lock (Log.Gate)
            gaps[key] = reason;
    }

    private static string Unspaced(string name) => name.Replace(" ", "", StringComparison.Ordinal);

    private string Choices(string name)
    {
        var byTransition = program.Deviations.ToLookup(known => known.Split('.')[0]);
        var own = byTransition[name.Split('.')[0]];
        return own.Any()
            ? $"Write one of: {string.Join("; ", own)}."
            : $"Write TRANSITION.PART, with one of the transitions {string.Join(", ", byTransition.Select(t => t.Key))}.";
    }
}
