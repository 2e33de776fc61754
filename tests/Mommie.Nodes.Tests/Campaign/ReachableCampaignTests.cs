using Mommie.Api;
using Mommie.Testing.Random;
using Xunit;

namespace Mommie.Nodes.Tests.Campaign;

/// <summary>The REACHABLEs of random programs, with and without reductions.</summary>
public sealed class ReachableCampaignTests
{
    private const string TimedOut = "timed out";

    /// <summary>One state can have exponentially many successors, so a limit on states does not bound the time.</summary>
    private static readonly TimeSpan TimePerProgram = TimeSpan.FromSeconds(TestTier.Size(60, 20));

    [Fact]
    public void Reductions_keep_the_verdict_and_every_witness_replays()
    {
        var (first, size) = TestTier.Seeds ?? (1, TestTier.Size(25, 400));
        var tally = new Tally();
        var programs = Enumerable
            .Range(first, 10 * size)
            .Select(seed => (Seed: seed, Text: Programs.generate(seed)))
            .Where(p => p.Text.Contains("REACHABLE") && !p.Text.Contains("PROPERTY"));
        foreach (var (seed, text) in programs.Take(size))
        {
            using var deadline = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);
            deadline.CancelAfter(TimePerProgram);
            ReachReport?[] both = [Search(text, [], deadline.Token), Search(text, Verifier.Reductions, deadline.Token)];
            if (both.Any(r => r?.Diagnostic.Message.Contains("does not replay") == true))
                tally.Find($"seed {seed}: a witness does not replay");
            else if (both.Any(r => r is null or { Verdict: ReachVerdict.Undecided }))
                tally.Count(deadline.IsCancellationRequested ? TimedOut : "violated or too large");
            else if (both[0]!.Verdict != both[1]!.Verdict)
                tally.Find($"seed {seed}: {both[0]!.Verdict} with reductions, {both[1]!.Verdict} without");
            else
                tally.Count($"{both[0]!.Verdict}");
        }

        tally.Conclude();
        Assert.InRange(Math.Min(tally["Reached"], tally["Unreachable"]), size / 10, size);
        Assert.InRange(tally[TimedOut], 0, 1 + size / 40);
    }

    private static ReachReport? Search(string text, IReadOnlyList<string> off, CancellationToken cancel) =>
        Verifier
            .Verify(
                new("T.mommie", text),
                [],
                new()
                {
                    NoReduce = off,
                    MaxStates = 2_000,
                    Workers = 1,
                    Advice = false,
                },
                new Progress<Api.Progress>(),
                cancel
            )
            .Models.SelectMany(m => m.Reachable)
            .FirstOrDefault();
}
