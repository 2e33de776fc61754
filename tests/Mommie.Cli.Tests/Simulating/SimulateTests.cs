using System.Text.Json;
using System.Text.RegularExpressions;
using Mommie.Cli.Tests.Executable;
using Xunit;

namespace Mommie.Cli.Tests.Simulating;

/// <summary>Simulated runs.</summary>
public sealed class SimulateTests
{
    private const string TwoProposers = "owner = MAP{ 0: p1, 1: p2, 2: p1, 3: p2 };|p1 : Proposer; p2 : Proposer;";

    private const string FourFounders = "founders = { s1, s2, s3, s4 };|s3 : Server; s4 : Server;";

    private const string Impatient = "voteTimeout = 2s; decisionTimeout = 5s;";

    private const string SmallPbft = "batchSize = 2;|period = 2;|window = 4;";

    private const string SmallRaft2 = "batch = 2;|period = 3;|keep = 0;|backlog = 1;|span = 2;";

    private static string Steps => TestTier.Size("3000", "500000");

    /// <summary>Programs under proved deployments.</summary>
    public static TheoryData<string, string, string, string> CorrectPrograms =>
        new()
        {
            { "Paxos/Paxos", "hmac", TwoProposers, "" },
            { "Bracha/Bracha", "hmac", "", "" },
            { "PrimaryBackup/PrimaryBackup", "lan", "", "" },
            { "Bracha/BrachaAuthenticated", "signatures", "", "" },
            { "Pbft/Pbft", "mixed", "", "" },
            { "PrimaryBackup/PrimaryBackupRepaired", "audited", "", "" },
            { "Raft/Raft", "lan", "", "--members S=3" },
            { "Raft/RaftMembership", "membership", "", "" },
            { "Register/Register", "signed", "", "" },
            { "Register/RegisterCertified", "certificates", "", "" },
            { "Register/RegisterMasking", "hmac", "", "--check Genuine" },
            { "Services/PbftService", "pbft", SmallPbft, "" },
            { "Services/RaftService", "raft", "batch = 2;|keep = 0;|backlog = 1;", "" },
            { "Services/PbftService2", "pbft2", SmallPbft + "|span = 2;", "--log-mode group" },
            { "Services/RaftService2", "raft2", SmallRaft2, "--log-mode group" },
            { "TwoPhase/TwoPhase", "channels", "", "--members RM=3 --check Consistent --check OnlyIfAllYes" },
        };

    // Each mistake of specs/ that violates an INVARIANT, and each INVARIANT that a program states because it is violated, with a seed that finds it, what the deployment says otherwise than that of specs/, and
    // how many members roles have.
    [Theory]
    [InlineData("Paxos/PaxosForgetful", "hmac", TwoProposers, "", 15, "Agreement")]
    [InlineData("Paxos/PaxosOwnValue", "hmac", TwoProposers, "", 270, "Agreement")]
    [InlineData("Paxos/PaxosSmallQuorum", "hmac", TwoProposers, "", 15, "Agreement")]
    [InlineData("Bracha/BrachaEquivocation", "hmac", "", "", 128, "Agreement")]
    [InlineData("Bracha/BrachaFewEchoes", "hmac", "", "", 19, "OneReady")]
    [InlineData("Bracha/BrachaOneLiar", "hmac", "", "", 6, "Validity")]
    [InlineData("Bracha/BrachaAuthenticatedFewEchoes", "signatures", "", "", 19, "Agreement")]
    [InlineData("Bracha/BrachaAuthenticatedTrusting", "signatures", "", "", 6, "Validity")]
    [InlineData("Pbft/PbftSmallQuorum", "mixed", "", "", 131, "PreparedUnique")]
    [InlineData("Pbft/PbftUncheckedCertificates", "mixed", "", "", 645, "Validity")]
    [InlineData("Pbft/PbftLowestView", "mixed", "", "", 8250, "Agreement")]
    [InlineData("Pbft/PbftUnboundPrimary", "mixed", "", "", 6410, "Agreement")]
    [InlineData("PrimaryBackup/PrimaryBackupByzantine", "byzantine", "", "", 1394, "Agreement")]
    [InlineData("Raft/RaftCommitsOldTerm", "lan", "", "S=3", 4566, "LeaderCompleteness")]
    [InlineData("Raft/RaftMembershipUncommitted", "membership", FourFounders, "", 33268, "LeaderCompleteness")]
    [InlineData("Raft/RaftMembershipRival", "membership", "", "", 8130, "ElectionSafety")]
    [InlineData("Register/RegisterLyingWriter", "signed", "", "D=2", 308, "OneValue")]
    [InlineData("Register/RegisterSmallQuorum", "signed", "", "", 98, "Fresh")]
    [InlineData("Register/RegisterUnchecked", "signed", "", "", 19, "Genuine")]
    [InlineData("Register/RegisterMasking", "hmac", "", "", 6856, "Fresh")]
    [InlineData("TwoPhase/TwoPhase", "channels", "", "", 2, "SomebodyKnows")]
    [InlineData("TwoPhase/TwoPhaseImpatient", "channels", Impatient, "RM=3", 1371, "Consistent")]
    [InlineData("TwoPhase/TwoPhaseMajority", "channels", "", "RM=3", 89, "OnlyIfAllYes")]
    public void A_mistake_is_found_and_its_run_replayed(
        string program,
        string deployment,
        string changes,
        string members,
        int seed,
        string invariant
    )
    {
        TestTier.Sample(
            program,
            "Bracha/BrachaOneLiar",
            "Paxos/PaxosOwnValue",
            "PrimaryBackup/PrimaryBackupByzantine",
            "Raft/RaftCommitsOldTerm",
            "TwoPhase/TwoPhase"
        );
        using var scratch = new Scratch();
        var trace = scratch.PathOf("run.jsonl");
        var options = $"--seed {seed} --steps 60000 --check {invariant} --trace {trace}";
        if (members != "")
            options += " --members " + members;
        var run = Simulate(scratch, program, deployment, changes, options);
        Assert.True(run.Code == ExitCode.Refuted, run.Output + run.Error);
        using var json = JsonDocument.Parse(run.Output);
        Assert.Equal(invariant, json.RootElement.GetProperty("failure").GetProperty("invariant").GetString());

        // The reference semantics has every step of the run, and finds the same INVARIANT violated at its end.
        var replay = Tool.Run("replay", SpecOf(program), trace);
        Assert.True(replay.Code == ExitCode.Ok, replay.Output + replay.Error);
        var otherwise = scratch.Write("other.jsonl", WithoutLastStep(File.ReadAllText(trace)));
        Assert.Equal(ExitCode.Refuted, Tool.Run("replay", SpecOf(program), otherwise).Code);
    }

    [Theory]
    [MemberData(nameof(CorrectPrograms))]
    public void A_correct_program_withstands_what_faults_allows(
        string program,
        string deployment,
        string changes,
        string options
    )
    {
        TestTier.Sample(program, "Paxos/Paxos", "Bracha/Bracha", "PrimaryBackup/PrimaryBackup");
        using var scratch = new Scratch();
        // Bracha's runs are so short that two floods would take up a small sample.
        var steps = Math.Max(long.Parse(Steps), program == "Bracha/Bracha" ? 30_000 : 0);
        var run = Simulate(scratch, program, deployment, changes, $"--steps {steps} {options}");
        Assert.True(run.Code == ExitCode.Ok, run.Output + run.Error);
        using var json = JsonDocument.Parse(run.Output);
        // Nodes with a WAL also spend steps on flushes and recovery, PbftService on fetching chunks, and Bracha on floods.
        var stepsPerFiring =
            options.Contains("--log-mode") || program is "Services/PbftService" or "Bracha/Bracha" ? 20 : 10;
        var firings = json.RootElement.GetProperty("firings").GetInt64();
        Assert.InRange(firings, (steps / stepsPerFiring) + 1, long.MaxValue);
        Assert.Equal(0, json.RootElement.GetProperty("notChecked").GetArrayLength());
    }

    // Fields that travel by their hashes are sent again out of their order, which a log has to remember.
    [Theory]
    [InlineData("group", true)]
    [InlineData("none", false)]
    public void Nodes_with_logs_start_again_and_lose_nothing(string mode, bool restarts)
    {
        using var scratch = new Scratch();
        var run = Simulate(
            scratch,
            "PrimaryBackup/PrimaryBackupRepaired",
            "referenced",
            "",
            $"--steps {TestTier.Size("20000", Steps)} --log-mode {mode}"
        );
        Assert.True(run.Code == ExitCode.Ok, run.Output + run.Error);
        using var json = JsonDocument.Parse(run.Output);
        Assert.Equal(restarts, json.RootElement.GetProperty("restarts").GetInt64() > 0);
        Assert.Equal(restarts, json.RootElement.GetProperty("snapshots").GetInt64() > 0);
    }

    // In this run r4 collects a Checkpoint of r1, which then publishes it again.
    [Fact]
    public void A_statement_that_is_published_again_is_not_owed_again()
    {
        TestTier.SkipUnlessLong("compiles PbftService");
        using var scratch = new Scratch();
        var run = Simulate(
            scratch,
            "Services/PbftService",
            "pbft",
            SmallPbft,
            "--seed 858 --steps 5000 --log-mode group"
        );
        Assert.True(run.Code == ExitCode.Ok, run.Output + run.Error);
    }

    // Attestations, stages, and certificates that cite evidence.
    [Theory]
    [InlineData("PrimaryBackup/PrimaryBackupRepaired", "notaries")]
    [InlineData("PrimaryBackup/PrimaryBackupRepaired", "disseminated")]
    [InlineData("PrimaryBackup/PrimaryBackupRepaired", "preferred")]
    [InlineData("Register/RegisterMasking", "preferred", "--check Genuine")] // Fresh is false during a second write
    [InlineData("Pbft/Pbft", "mixed")]
    public void Snapshots_keep_what_the_deployment_relies_on(string program, string deployment, string options = "")
    {
        TestTier.Sample(deployment, "notaries");
        using var scratch = new Scratch();
        var run = Simulate(
            scratch,
            program,
            deployment,
            "",
            $"--steps {TestTier.Size("5000", "200000")} --log-mode group {options}"
        );
        Assert.True(run.Code == ExitCode.Ok, run.Output + run.Error);
        using var json = JsonDocument.Parse(run.Output);
        Assert.True(json.RootElement.GetProperty("snapshots").GetInt64() > 0);
    }

    [Fact]
    public async Task One_seed_is_one_run_in_every_process()
    {
        using var scratch = new Scratch();
        var deployment = File.ReadAllText(Repository.PathOf("specs", "Bracha", "hmac.deploy"));
        var path = scratch.Write("d.deploy", deployment.Replace("FOR Bracha", "FOR BrachaOneLiar"));
        var trace = scratch.PathOf("run.jsonl");
        string[] words =
        [
            "simulate",
            SpecOf("Bracha/BrachaOneLiar"),
            "--deployment",
            path,
            "--allow-unproved",
            "--trace",
            trace,
        ];
        // This process goes first, so the other one finds the compiled program in the cache.
        var expected = Tool.Run(words).Output + File.ReadAllText(trace);
        File.Delete(trace);

        using var process = MomentTests.Start(words);
        var output = await process.StandardOutput.ReadToEndAsync(TestContext.Current.CancellationToken);
        await process.WaitForExitAsync(TestContext.Current.CancellationToken);
        Assert.Equal(expected, output + File.ReadAllText(trace));
    }

    [Fact]
    public void An_interrupted_simulation_says_what_it_has()
    {
        using var interrupt = new CancellationTokenSource(TimeSpan.FromMinutes(2));
        using var output = new StringWriter();
        using var progress = new Interrupter(interrupt);
        var code = CommandLine.Run(
            [
                "simulate",
                SpecOf("PrimaryBackup/PrimaryBackup"),
                "--deployment",
                Repository.PathOf("specs", "PrimaryBackup", "lan.deploy"),
                "--steps",
                "1000000000000",
            ],
            new Terminal
            {
                Output = output,
                Error = progress,
                ShowsProgress = true,
                Interrupted = interrupt.Token,
            }
        );
        Assert.Equal(ExitCode.Undecided, code);
        Assert.Contains(" steps", progress.ToString());
        Assert.Contains("MOM8009", output.ToString());
        Assert.Contains(" firings", output.ToString());
    }

    [Fact]
    public void A_program_of_which_nothing_is_looked_at_is_undecided()
    {
        var program = Repository.PathOf("tests", "cases", "deploy", "Echo.mommie");
        var deployment = Repository.PathOf("tests", "cases", "deploy", "apart.deploy");
        var run = Tool.Run("simulate", program, "--deployment", deployment, "--steps", "300");
        Assert.Equal(ExitCode.Undecided, run.Code);
        Assert.Contains("no INVARIANT was checked", run.Output);
        Assert.DoesNotContain("nothing is violated", run.Output);
    }

    [Theory]
    [InlineData("--check Nothing", "has no INVARIANT Nothing")]
    [InlineData("--steps 0", "--steps expects a number of at least 1")]
    [InlineData("--runs 0", "--runs expects a number of at least 1")]
    [InlineData("--no-faults --log-mode group", "--log-mode and --no-faults exclude each other")]
    [InlineData("--no-faults --no-invariants", "the second disables attacks")]
    public void Wrong_options_are_named(string options, string message)
    {
        using var scratch = new Scratch();
        var run = Simulate(scratch, "Bracha/Bracha", "hmac", "", options);
        Assert.Equal(ExitCode.Input, run.Code);
        Assert.Contains(message, run.Output + run.Error);
    }

    private static string WithoutLastStep(string trace) => trace[..(trace.TrimEnd().LastIndexOf('\n') + 1)];

    private static string SpecOf(string program) => Repository.PathOf("specs", program + ".mommie");

    private static Outcome Simulate(Scratch scratch, string program, string deployment, string changes, string options)
    {
        var (folder, name) = (program.Split('/')[0], program.Split('/')[1]);
        var text = File.ReadAllText(Repository.PathOf("specs", folder, deployment + ".deploy"));
        text = Regex.Replace(text, @"FOR \w+", $"FOR {name}");
        foreach (var line in changes.Split('|', StringSplitOptions.RemoveEmptyEntries))
            text = Regex.Replace(text, Regex.Escape(line.Split(' ')[0]) + " [^;]*;", line);
        return Tool.Run([
            "simulate",
            SpecOf(program),
            "--deployment",
            scratch.Write("d.deploy", text),
            "--allow-unproved",
            "--format",
            "json",
            .. options.Split(' ', StringSplitOptions.RemoveEmptyEntries),
        ]);
    }

    // Ctrl-C as soon as steps are counted.
    private sealed class Interrupter(CancellationTokenSource interrupt) : StringWriter
    {
        public override void Write(string? value)
        {
            if (value?.Contains(" steps", StringComparison.Ordinal) == true)
                interrupt.Cancel();
            base.Write(value);
        }
    }
}
