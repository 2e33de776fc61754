using System.Globalization;
using Mommie.Runtime.Nodes;

namespace Mommie.Runtime;

/// <summary>When bodies are held against their body specs.</summary>
public enum AssertionMode
{
    /// <summary>Never; the body runs as if there were no assertions, without an allocation.</summary>
    Off,

    /// <summary>A given share of the time.</summary>
    Sampled,

    /// <summary>Always.</summary>
    On,
}

/// <summary>Holds hand-written bodies against the body specs of their transitions. Safe for use from several threads.</summary>
public sealed class Assertions
{
    private const int DefaultAlternatives = 1000;

    private readonly ulong threshold;
    private readonly ulong seed;
    private readonly Action<BodyAssertionException>? report;
    private readonly IReadOnlyList<KnownDeviation> deviations;
    private readonly Findings findings;
    private long draws;
    private long steps;
    private long differing;

    private Assertions(
        AssertionMode mode,
        double rate,
        ulong seed,
        ITraceSink? trace,
        int maxAlternatives,
        Action<BodyAssertionException>? report = null,
        IReadOnlyList<KnownDeviation>? deviations = null
    )
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(maxAlternatives, 1);
        Mode = mode;
        Rate = rate;
        Trace = trace;
        MaxAlternatives = maxAlternatives;
        this.seed = seed;
        this.report = report;
        this.deviations = deviations ?? [];
        findings = new(this.deviations);
        threshold = rate >= 1 ? ulong.MaxValue : (ulong)(rate * ulong.MaxValue);
    }

    /// <summary>Nothing is checked.</summary>
    public static Assertions Off { get; } = new(AssertionMode.Off, 0, 0, null, DefaultAlternatives);

    /// <summary>When bodies are checked.</summary>
    public AssertionMode Mode { get; }

    /// <summary>The share of runs that are checked, from 0 to 1.</summary>
    public double Rate { get; }

    /// <summary>Where checked transitions are written; nowhere by default.</summary>
    public ITraceSink? Trace { get; }

    /// <summary>
    /// How many ways to take what a body spec leaves open (CHOOSE, the order of a FOREACH) are tried before a difference
    /// is reported. The report says when the limit was reached.
    /// </summary>
    public int MaxAlternatives { get; }

    /// <summary>Whether a body must cite all that its body spec cites; see <see cref="WithAllCitations"/>.</summary>
    public bool RequiresAllCitations { get; private init; } = true;

    /// <summary>How many runs have been checked.</summary>
    public long Checked => Interlocked.Read(ref steps);

    /// <summary>In how many of them the body did something else than its body spec.</summary>
    public long Differing => Interlocked.Read(ref differing);

    internal bool HasHandler => report is not null;

    internal bool ChecksEveryFiring => Rate >= 1;

    /// <summary>Every run is checked.</summary>
    /// <param name="trace">Where checked transitions are written; nowhere by default.</param>
    /// <param name="maxAlternatives">See <see cref="MaxAlternatives"/>.</param>
    /// <returns>The assertions.</returns>
    public static Assertions On(ITraceSink? trace = null, int maxAlternatives = DefaultAlternatives) =>
        new(AssertionMode.On, 1, 0, trace, maxAlternatives);

    /// <summary>A share of the runs is checked, the same ones for the same seed and order of runs.</summary>
    /// <param name="rate">The share, from 0 to 1.</param>
    /// <param name="seed">Decides which.</param>
    /// <param name="trace">Where checked transitions are written; nowhere by default.</param>
    /// <param name="maxAlternatives">See <see cref="MaxAlternatives"/>.</param>
    /// <returns>The assertions.</returns>
    /// <exception cref="ArgumentOutOfRangeException">The rate is not between 0 and 1.</exception>
    public static Assertions Sampled(
        double rate,
        ulong seed,
        ITraceSink? trace = null,
        int maxAlternatives = DefaultAlternatives
    )
    {
        CheckRate(rate);
        return new(AssertionMode.Sampled, rate, seed, trace, maxAlternatives);
    }

    /// <summary>
    /// Differences are reported, and what the body did happens to the node as if nothing were checked. A handler that throws
    /// keeps it from happening.
    /// </summary>
    /// <param name="handler">Takes each difference: an exception that is not thrown. It may be called from several threads.</param>
    /// <param name="rate">The share of the runs that are checked, from 0 to 1; all of them by default.</param>
    /// <param name="seed">Decides which, as with <see cref="Sampled"/>.</param>
    /// <param name="trace">Where checked transitions are written; nowhere by default.</param>
    /// <param name="maxAlternatives">See <see cref="MaxAlternatives"/>.</param>
    /// <returns>The assertions.</returns>
    /// <exception cref="ArgumentOutOfRangeException">The rate is not between 0 and 1.</exception>
    public static Assertions Report(
        Action<BodyAssertionException> handler,
        double rate = 1,
        ulong seed = 0,
        ITraceSink? trace = null,
        int maxAlternatives = DefaultAlternatives
    )
    {
        ArgumentNullException.ThrowIfNull(handler);
        CheckRate(rate);
        var mode = rate < 1 ? AssertionMode.Sampled : AssertionMode.On;
        return new(mode, rate, seed, trace, maxAlternatives, handler);
    }

    /// <summary>
    /// Assertions with the same settings, under which a body must cite every match of a CITING pattern that a receiver may
    /// audit, as <c>verify</c> assumes. That is the default.
    /// </summary>
    /// <returns>The assertions, with counters of their own.</returns>
    public Assertions WithAllCitations() =>
        new(Mode, Rate, seed, Trace, MaxAlternatives, report, deviations) { RequiresAllCitations = true };

    /// <summary>Assertions with the same settings, under which one match, or one quorum, of a CITING pattern is enough.</summary>
    /// <returns>The assertions, with counters of their own.</returns>
    public Assertions WithSufficientCitations() =>
        new(Mode, Rate, seed, Trace, MaxAlternatives, report, deviations) { RequiresAllCitations = false };

    /// <summary>
    /// A report on all firings so far: the differences by kind, how often each known deviation occurred, and what was not checked.
    /// </summary>
    /// <returns>The report, for people.</returns>
    public string Summary() => findings.Describe(Checked, Differing);

    /// <summary>Decides whether the next run is checked. Allocates nothing.</summary>
    /// <returns>Whether it is.</returns>
    public bool Next() =>
        Mode switch
        {
            AssertionMode.Off => false,
            AssertionMode.On => true,
            _ => SplitMix64.Mix(seed + ((ulong)Interlocked.Increment(ref draws) * SplitMix64.Step)) < threshold,
        };

    /// <summary>Holds what a body did against its body spec.</summary>
    /// <typeparam name="TNode">The recorder of the NODE.</typeparam>
    /// <param name="place">The transition.</param>
    /// <param name="body">What the body ran against.</param>
    /// <param name="spec">Runs the body spec.</param>
    /// <param name="bindings">What the trigger bound.</param>
    /// <exception cref="BodyAssertionException">
    /// The body did something its body spec does not allow, and no handler takes the report.
    /// </exception>
    public void Check<TNode>(TransitionPlace place, TNode body, Action<TNode> spec, params Binding[] bindings)
        where TNode : NodeRecorder
    {
        var step = Interlocked.Increment(ref steps);
        var history = ChecksEveryFiring ? body.Host as NodeHistory : null;
        var (differences, note, run) = history is null ? Judge(place, body, spec) : Judge(place, body, spec, history);
        var continuity = (body.Host as NodeCore)?.Continuity;
        differences.InsertRange(0, continuity?.TakeChanges(place) ?? []);
        findings.AddFiring(place, run, isContinuous: history is not null || continuity is not null);
        Trace?.Write(
            new(step, body.Me, place, bindings, body.Variables(), [.. body.Published], [.. body.Outputs], differences)
            {
                Emitted = [.. body.Emitted],
                Answers = [.. body.Calls.Answered],
            }
        );
        if (differences.Count == 0)
        {
            return;
        }

        try
        {
            Fail(new(place, body.Me, bindings, differences, note));
        }
        catch when (history is not null)
        {
            // A body's effects are discarded now, while those of existing code have happened. Either state may follow.
            lock (history.Gate)
            {
                history.Continuity.Forget();
            }

            throw;
        }
    }

    internal Assertions WithDeviations(IEnumerable<KnownDeviation> more) =>
        new(Mode, Rate, seed, Trace, MaxAlternatives, report, [.. deviations.Union(more)])
        {
            RequiresAllCitations = RequiresAllCitations,
        };

    /// <summary>Passes a difference to the handler, or throws it if there is none.</summary>
    internal void Fail(BodyAssertionException found)
    {
        Interlocked.Increment(ref differing);
        findings.AddDifferences(found);
        if (report is null)
        {
            throw found;
        }

        report(found);
    }

    private static void CheckRate(double rate)
    {
        if (!(rate >= 0 && rate <= 1))
        {
            throw new ArgumentOutOfRangeException(nameof(rate), rate, "a rate must be between 0 and 1");
        }
    }

    // The history goes on from what the body did, whether or not that was right.
    private Verdict Judge<TNode>(TransitionPlace place, TNode body, Action<TNode> spec, NodeHistory history)
        where TNode : NodeRecorder
    {
        if (history.Me != body.Me)
        {
            throw new ArgumentException($"{body.Me} has the history of {history.Me}: give each node its own");
        }

        lock (history.Gate)
        {
            body.Before = new(history, body);
            var verdict = Judge(place, body, spec);
            var variables = body.Variables();
            if (place.Transition == "INIT")
            {
                history.Continuity.Restart();
            }

            history.Continuity.Enter([.. variables.Select(v => (v.Name, v.Before!))]);
            history.Continuity.Leave(place.Transition, [.. variables.Select(v => (v.Name, v.After!))]);
            verdict.Differences.InsertRange(0, history.Continuity.TakeChanges(place));
            verdict.Run.TakeMessage?.Invoke();
            history.Apply(verdict.Run.Retired, body.Published);
            return verdict;
        }
    }

    private Verdict Judge<TNode>(TransitionPlace place, TNode body, Action<TNode> spec)
        where TNode : NodeRecorder
    {
        List<string> allowed = [.. deviations.Where(d => d.Concerns(place)).Select(d => d.Name)];
        if (allowed.Count == 0)
        {
            return Explore(place, body, spec, static () => null);
        }

        var unassigned = place.Program?.TransitionOf(place)?.Unassigned ?? [];
        Verdict? nearest = null;
        foreach (var leniency in Enum.GetValues<Leniency>())
        {
            var verdict = Explore(place, body, spec, () => new(allowed, unassigned, leniency));
            if (verdict.Differences.Count == 0)
            {
                return verdict;
            }

            // The strictest run shows allowed differences too, so it is never the one reported.
            if (leniency == Leniency.Values || verdict.Differences.Count < nearest?.Differences.Count)
            {
                nearest = verdict;
            }
        }

        return nearest!;
    }

    private Verdict Explore<TNode>(TransitionPlace place, TNode body, Action<TNode> spec, Func<Tolerance?> tolerance)
        where TNode : NodeRecorder
    {
        var choices = new Choices();
        Verdict? nearest = null;
        for (var tried = 1; ; tried++)
        {
            var run = (TNode)body.Replay(choices);
            (run.RequiresAllCitations, run.Place, run.Tolerance) = (RequiresAllCitations, place, tolerance());
            var (differences, whole) = RunOnce(place, body, spec, run);
            if (differences.Count == 0)
            {
                return new(differences, null, run);
            }

            // A run that was cut short shows fewer differences only because it ended early.
            if (nearest is null || (whole && differences.Count < nearest.Differences.Count))
            {
                nearest = new(differences, null, run);
            }

            if (!choices.Advance())
            {
                var text = string.Create(
                    CultureInfo.InvariantCulture,
                    $"The body spec is nondeterministic, and none of its {tried} outcomes matches the body; the closest is shown."
                );
                return nearest with { Note = tried == 1 ? null : text };
            }

            if (tried >= MaxAlternatives)
            {
                var text = string.Create(
                    CultureInfo.InvariantCulture,
                    $"The body spec is nondeterministic; none of its first {tried} outcomes matches the body, and there are more (see MaxAlternatives)."
                );
                return nearest with { Note = text };
            }
        }
    }

    private static (List<Difference> Differences, bool Whole) RunOnce<TNode>(
        TransitionPlace place,
        TNode body,
        Action<TNode> spec,
        TNode run
    )
        where TNode : NodeRecorder
    {
        run.At(place.Start);
        try
        {
            spec(run);
            return (Comparison.Compare(run, body, place.Start), true);
        }
        catch (RunDiverged end)
        {
            return (
                [.. run.Violations, end.Difference with { Line = run.CurrentLine.Number, File = run.CurrentLine.File }],
                false
            );
        }
        catch (Exception error) when (error is SpecificationException or OverflowException)
        {
            var undefined = new Difference(
                DifferenceKind.Undefined,
                place.Transition,
                "a value",
                ReportText.Cut(error.Message),
                run.CurrentLine
            );
            return ([.. run.Violations, undefined], false);
        }
    }

    /// <summary>The run of the body spec that agrees with the body, or comes closest, and how it differs.</summary>
    private sealed record Verdict(List<Difference> Differences, string? Note, NodeRecorder Run);
}
