using Mommie.Api;
using Mommie.Testing.Random;
using Xunit;

namespace Mommie.Nodes.Tests.Campaign;

/// <summary>The REACHABLEs of random programs, with and without reductions.</summary>
[Integration]
public sealed class ReachableCampaignTests
{
    private const string TimedOut = "timed out";

    /// <summary>One state can have exponentially many successors, so a limit on states does not bound the time.</summary>
    private static readonly TimeSpan TimePerProgram = TimeSpan.FromSeconds(TestTier.Size(60, 20));

    private readonly Tally tally = new();

    [Fact]
    [Long]
    [Campaign(Campaigns.Commands)]
    public void Reductions_keep_the_verdict_and_every_witness_replays()
    {
        const int Count = 25;
        var programs = Seeds
            .Draw(10 * Count)
            .Select(seed => (Seed: seed, Text: Programs.generate(seed)))
            .Where(p => p.Text.Contains("REACHABLE") && !p.Text.Contains("PROPERTY"));
        foreach (var (seed, text) in programs.Take(TestTier.Size(Count, int.MaxValue)))
            Seeded.CheckProgram(seed, text, Compare);

        tally.Conclude();
        if (!Seeds.AreFixed)
            return;
        Assert.InRange(Math.Min(tally["Reached"], tally["Unreachable"]), Count / 10, Count);
        Assert.InRange(tally[TimedOut], 0, 1);
    }

    private void Compare(string text)
    {
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);
        deadline.CancelAfter(TimePerProgram);
        ReachReport?[] both = [Search(text, [], deadline.Token), Search(text, Verifier.Reductions, deadline.Token)];
        Assert.False(
            both.Any(r => r?.Diagnostic.Message.Contains("does not replay") == true),
            "a witness does not replay"
        );
        if (both.Any(r => r is null or { Verdict: ReachVerdict.Undecided }))
        {
            tally.Count(deadline.IsCancellationRequested ? TimedOut : "violated or too large");
            return;
        }

        Assert.True(
            both[0]!.Verdict == both[1]!.Verdict,
            $"{both[0]!.Verdict} with reductions, {both[1]!.Verdict} without"
        );
        tally.Count($"{both[0]!.Verdict}");
        Seeds.Judged();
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
