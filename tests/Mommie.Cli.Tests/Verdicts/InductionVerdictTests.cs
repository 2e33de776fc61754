using Mommie.Api;
using Mommie.Tooling.Input;
using Xunit;

namespace Mommie.Cli.Tests.Verdicts;

/// <summary>What the prover establishes of whole protocols.</summary>
[Long]
public sealed class InductionVerdictTests
{
    // Bosco's FallbackAgrees and ImbsRaynal's Agreement stay undecided, so those programs name their other invariant.
    private static readonly string[] Literature =
    [
        "BenOrRound",
        "Bosco Agreement",
        "Crusader",
        "DistributedLock",
        "FastPay",
        "ImbsRaynal Validity",
        "LeaderElection",
        "LockServer",
        "ShardedStore",
        "SignedEcho",
        "SrikanthToueg",
        "TicketLock",
    ];

    // The time limit only ends a search that would otherwise hang.
    private static IReadOnlyList<ClaimReport> Prove(string path, params string[] invariants)
    {
        var source = new Files(Stream.Null).ReadProgram(path);
        var options = new ProveOptions { Invariants = invariants, TimeLimit = TimeSpan.FromMinutes(20) };
        var report = Verifier.Prove(source, options, new Progress<Progress>(), TestContext.Current.CancellationToken);
        return report.Induction!.Invariants;
    }

    private static string Spec(string name) => Repository.PathOf("specs", name + ".mommie");

    [Theory]
    [InlineData("Bracha/Bracha", "Agreement Validity OneReady")]
    [InlineData("Bracha/BrachaAuthenticated", "Agreement Validity")]
    [InlineData("PrimaryBackup/PrimaryBackup", "Agreement Validity")]
    [InlineData("PrimaryBackup/PrimaryBackupRepaired", "Agreement Validity")]
    [InlineData("TwoPhase/TwoPhase", "Consistent OnlyIfAllYes")]
    [InlineData("Register/Register", "Genuine")]
    [InlineData("Register/RegisterCertified", "OneValue Genuine")]
    [InlineData("Register/RegisterMasking", "Genuine")]
    [InlineData("Raft/Raft", "ElectionSafety")]
    [InlineData("Paxos/Paxos", "Agreement Validity OneValuePerBallot VotesAreProposed")]
    [InlineData("Pbft/Pbft", "PreparedUnique")]
    public void The_invariants_of_the_library_are_proved(string program, string invariants) =>
        ExpectProved(Spec(program), invariants.Split(' '));

    [Fact]
    public void The_false_invariant_of_two_phase_commit_is_refuted() =>
        Assert.Equal(ProofVerdict.Refuted, Prove(Spec("TwoPhase/TwoPhase"), "SomebodyKnows").Single().Verdict);

    [Fact]
    [Campaign(Campaigns.Commands)]
    public void A_protocol_from_the_literature_is_proved() => Seeded.Sample(Literature, count: 4, entry =>
        {
            var words = entry.Split(' ');
            ExpectProved(
                Repository.PathOf("tests", "cases", "proving", "literature", words[0] + ".mommie"),
                words[1..]
            );
        });

    private static void ExpectProved(string path, string[] invariants)
    {
        var claims = Prove(path, invariants);
        Assert.NotEmpty(claims);
        Assert.All(claims, claim =>
            Assert.True(claim.Verdict == ProofVerdict.Proved, $"{claim.Invariant}: {claim.Obstacle?.Message}")
        );
    }
}
