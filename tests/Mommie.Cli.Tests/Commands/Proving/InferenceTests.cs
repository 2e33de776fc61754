using System.Diagnostics;
using Mommie.Api;
using Mommie.Tooling.Input;
using Xunit;

namespace Mommie.Cli.Tests.Commands.Proving;

/// <summary>Inference on programs that were not written for it, and what it leaves if it does not finish.</summary>
public sealed class InferenceTests : IDisposable
{
    private readonly Scratch scratch = new();

    public void Dispose() => scratch.Dispose();

    private string Copy(string name) =>
        scratch.Write(
            $"{Path.GetFileName(name)}.mommie",
            File.ReadAllText(Repository.PathOf(["tests", "cases", "proving", .. $"{name}.mommie".Split('/')]))
        );

    private static InductionReport Prove(
        string path,
        ProveOptions options,
        Action<string> onStatus,
        CancellationToken cancel
    ) => Verifier.Prove(new Files(Stream.Null).ReadProgram(path), options, new Statuses(onStatus), cancel).Induction!;

    private void Adopt(InductionReport report)
    {
        var file = Assert.Single(report.Certificate, f => f.Name.EndsWith(".proof", StringComparison.Ordinal));
        scratch.Write(file.Name, file.Text);
    }

    // Each program needs another kind of lemma.
    [Theory]
    [Integration]
    [InlineData("natural/studied/TermElection", "ElectionSafety")]
    [InlineData("natural/studied/TokenMutex", "MutualExclusion")]
    [InlineData("natural/studied/RicartAgrawala", "MutualExclusion")]
    [InlineData("inference/FencedLog", "NoInterleaving")]
    [InlineData("inference/NumberedShards", "OneOwner")]
    [InlineData("inference/CountedVotes", "OneLeader")]
    [InlineData("inference/Delegation", "OneHostPerKey")]
    [InlineData("inference/ChosenProposal", "OneValue")]
    [InlineData("inference/RunningMaximum", "Agreement")]
    [InlineData("inference/DecimalBallots", "SingleValue")]
    [InlineData("inference/LooseBallots", "Agreement")]
    [InlineData("inference/GatheredVotes", "Agreement")]
    [InlineData("inference/PeerBallots", "Agreement")]
    [InlineData("sums/Store", "WasWritten")]
    [InlineData("sums/Lock", "Exclusion")]
    public void The_invariant_is_proved_and_the_checker_accepts_its_lemmas_as_printed(string name, string invariant)
    {
        var path = Copy(name);
        var options = new ProveOptions { Invariants = [invariant], Workers = 1 };
        var report = Prove(path, options, _ => { }, TestContext.Current.CancellationToken);
        Assert.Equal(ProofVerdict.Proved, report.Invariants[0].Verdict);

        Adopt(report);
        // The lemmas are proved, so a search beyond the MODELs' default bounds would only take time.
        var outcome = Tool.Run("verify", path, "--lemmas", "--budget", "wider=0", "--budget", "integers=0");
        Assert.True(outcome.Code is ExitCode.Ok or ExitCode.Undecided, outcome.Output);
        Assert.DoesNotMatch("undecided: (?!a bound is not written)", outcome.Output);
    }

    [Fact]
    [Integration]
    public void An_interrupted_proof_leaves_a_counterexample_and_lemmas_that_a_proof_file_confirms()
    {
        var path = Copy("natural/studied/RaftElection");
        using var interrupt = new CancellationTokenSource();
        void StopAtFirstLemma(string status)
        {
            if (status.Contains("inductive so far", StringComparison.Ordinal))
                interrupt.Cancel();
        }

        var options = new ProveOptions { Invariants = ["ElectionSafety"], Workers = 1 };
        var report = Prove(path, options, StopAtFirstLemma, interrupt.Token);
        var claim = report.Invariants[0];
        Assert.Equal("MOM8009", claim.Obstacle?.Code);
        Assert.Equal("Server.BecomeLeader", claim.Counterexample?.Transition);
        Assert.NotEmpty(claim.Inductive);
        Assert.NotEmpty(claim.Conjectures);

        Adopt(report);
        foreach (var lemma in claim.Inductive)
            Assert.Equal(ExitCode.Ok, Tool.Run("prove", path, "--invariant", lemma.Name, "--no-cache").Code);
    }

    [Fact]
    [Long]
    public void The_absence_of_errors_waits_for_the_invariant()
    {
        var clock = new Stopwatch();
        void TimeInvariant(string status)
        {
            if (status.StartsWith("proving Consistency", StringComparison.Ordinal) && clock.Elapsed == TimeSpan.Zero)
                clock.Start();
            else if (status.StartsWith("proving the absence", StringComparison.Ordinal))
                clock.Stop();
        }

        var options = new ProveOptions { TimeLimit = TimeSpan.FromSeconds(5), Workers = 1 };
        Prove(Copy("natural/studied/PaxosWiki"), options, TimeInvariant, TestContext.Current.CancellationToken);
        Assert.False(clock.IsRunning);
        Assert.True(clock.Elapsed > TimeSpan.FromSeconds(3), $"{clock.Elapsed}");
    }
}
