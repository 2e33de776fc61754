using Mommie.Api;

namespace Mommie.Cli.Exploring;

/// <summary>Replaces a run with a counterexample of its MODEL.</summary>
internal static class Counterexamples
{
    // The page waits for the search.
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(20);

    /// <summary>Checks the MODEL. The run stays as it is unless a violation is found.</summary>
    internal static ExplorationReply Load(WatchedRun run, CancellationToken interrupted)
    {
        var model = run.Current.Model;
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(interrupted);
        limit.CancelAfter(Patience);
        var options = new VerifyOptions { Models = [model] };
        var report = Verifier.Verify(run.Source, [], options, new Progress<Progress>(), limit.Token);
        return report.Models switch
        {
            [{ Violated: { IsRunKnown: true } violation }] => Open(run, violation, interrupted),
            [{ Verdict: ModelVerdict.Holds }] => Replies.Done($"MODEL {model} has no counterexample."),
            _ => Replies.Refused(
                limit.IsCancellationRequested
                    ? $"no counterexample was found in {Patience.TotalSeconds:0} s, so MODEL {model} is undecided"
                    : $"the check of MODEL {model} gave neither a pass nor a run",
                "Run `mommie verify` with --trace FILE, and give that option to `explore` too."
            ),
        };
    }

    private static ExplorationReply Open(WatchedRun run, Violation violation, CancellationToken interrupted)
    {
        var trace = new SourceText("counterexample", violation.Recorded);
        var (opened, problems) = Exploration.Open(run.Source, run.Current.Model, "", trace, interrupted);
        if (opened is null)
            return Replies.Refused(problems);
        run.Replace(opened);
        return Replies.Done($"{violation.Story.Value.Headline}.");
    }
}
