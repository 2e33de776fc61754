using System.Text.Json;
using System.Text.RegularExpressions;
using Mommie.Cli.Tests.Executable;
using Xunit;

namespace Mommie.Cli.Tests.Simulating;

/// <summary>Simulated runs.</summary>
public sealed class SimulateTests
{
    private const double LeastShareOfRuns = 1.0 / 2;
    private const double LeastShareJudged = 1.0 / 4;

    private const string TwoProposers = "owner = MAP{ 0: p1, 1: p2, 2: p1, 3: p2 };|p1 : Proposer; p2 : Proposer;";

    private const string FourFounders = "founders = { s1, s2, s3, s4 };|s3 : Server; s4 : Server;";

    private const string Impatient = "voteTimeout = 2s; decisionTimeout = 5s;";

    private const string SmallPbft = "batchSize = 2;|period = 2;|window = 4;";

    private const string SmallRaft2 = "batch = 2;|period = 3;|keep = 0;|backlog = 1;|span = 2;";

    /// <summary>Programs under proved deployments.</summary>
    private static readonly Setup[] CorrectPrograms =
    [
        new("Paxos/Paxos", "hmac", TwoProposers, ""),
        new("Bracha/Bracha", "hmac", "", ""),
        new("PrimaryBackup/PrimaryBackup", "lan", "", ""),
        new("Bracha/BrachaAuthenticated", "signatures", "", ""),
        new("Pbft/Pbft", "mixed", "", ""),
        new("PrimaryBackup/PrimaryBackupRepaired", "audited", "", ""),
        new("Raft/Raft", "lan", "", "--members S=3"),
        new("Raft/RaftMembership", "membership", "", ""),
        new("Register/Register", "signed", "", ""),
        new("Register/RegisterCertified", "certificates", "", ""),
        new("Register/RegisterMasking", "hmac", "", "--check Genuine"),
        new("Services/PbftService", "pbft", SmallPbft, ""),
        new("Services/RaftService", "raft", "batch = 2;|keep = 0;|backlog = 1;", ""),
        new("Services/PbftService2", "pbft2", SmallPbft + "|span = 2;", "--log-mode group"),
        new("Services/RaftService2", "raft2", SmallRaft2, "--log-mode group"),
        new("TwoPhase/TwoPhase", "channels", "", "--members RM=3 --check Consistent --check OnlyIfAllYes"),
    ];

    /// <summary>Fields that travel by their hashes, attestations, stages, and certificates that cite evidence.</summary>
    private static readonly Setup[] LoggedDeployments =
    [
        new("PrimaryBackup/PrimaryBackupRepaired", "notaries", "", "--log-mode group"),
        new("PrimaryBackup/PrimaryBackupRepaired", "disseminated", "", "--log-mode group"),
        new("PrimaryBackup/PrimaryBackupRepaired", "preferred", "", "--log-mode group"),
        new("Register/RegisterMasking", "preferred", "", "--log-mode group --check Genuine"), // Fresh is false during a second write
        new("Pbft/Pbft", "mixed", "", "--log-mode group"),
        new("PrimaryBackup/PrimaryBackupRepaired", "referenced", "", "--log-mode group"),
        new("PrimaryBackup/PrimaryBackupRepaired", "referenced", "", "--log-mode none"),
    ];

    public static IEnumerable<TheoryDataRow> CorrectNames =>
        TestTier.Rows(CorrectPrograms.Select(setup => setup.Program), "Bracha/Bracha");

    // Each mistake of specs/ that violates an INVARIANT, and each INVARIANT that a program states because it is violated, with a seed that finds it, what the deployment says otherwise than that of specs/, and
    // how many members roles have.
    [Theory]
    [Integration]
    [LongData("Paxos/PaxosForgetful", "hmac", TwoProposers, "", 15, "Agreement")]
    [InlineData("Paxos/PaxosOwnValue", "hmac", TwoProposers, "", 270, "Agreement")]
    [LongData("Paxos/PaxosSmallQuorum", "hmac", TwoProposers, "", 15, "Agreement")]
    [LongData("Bracha/BrachaEquivocation", "hmac", "", "", 128, "Agreement")]
    [LongData("Bracha/BrachaFewEchoes", "hmac", "", "", 19, "OneReady")]
    [InlineData("Bracha/BrachaOneLiar", "hmac", "", "", 6, "Validity")]
    [LongData("Bracha/BrachaAuthenticatedFewEchoes", "signatures", "", "", 19, "Agreement")]
    [LongData("Bracha/BrachaAuthenticatedTrusting", "signatures", "", "", 6, "Validity")]
    [LongData("Pbft/PbftSmallQuorum", "mixed", "", "", 131, "PreparedUnique")]
    [LongData("Pbft/PbftUncheckedCertificates", "mixed", "", "", 645, "Validity")]
    [LongData("Pbft/PbftLowestView", "mixed", "", "", 8250, "Agreement")]
    [LongData("Pbft/PbftUnboundPrimary", "mixed", "", "", 6410, "Agreement")]
    [InlineData("PrimaryBackup/PrimaryBackupByzantine", "byzantine", "", "", 1394, "Agreement")]
    [InlineData("Raft/RaftCommitsOldTerm", "lan", "", "S=3", 4566, "LeaderCompleteness")]
    [LongData("Raft/RaftMembershipUncommitted", "membership", FourFounders, "", 33268, "LeaderCompleteness")]
    [LongData("Raft/RaftMembershipRival", "membership", "", "", 8130, "ElectionSafety")]
    [LongData("Register/RegisterLyingWriter", "signed", "", "W=1,D=2", 308, "OneValue")]
    [LongData("Register/RegisterSmallQuorum", "signed", "", "", 98, "Fresh")]
    [LongData("Register/RegisterUnchecked", "signed", "", "", 19, "Genuine")]
    [LongData("Register/RegisterMasking", "hmac", "", "W=1,D=1", 6856, "Fresh")]
    [InlineData("TwoPhase/TwoPhase", "channels", "", "", 2, "SomebodyKnows")]
    [LongData("TwoPhase/TwoPhaseImpatient", "channels", Impatient, "RM=3", 1371, "Consistent")]
    [LongData("TwoPhase/TwoPhaseMajority", "channels", "", "RM=3", 89, "OnlyIfAllYes")]
    public void A_mistake_is_found_and_its_run_replayed(
        string program,
        string deployment,
        string changes,
        string members,
        int seed,
        string invariant
    )
    {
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

    // The oracles for deployments make some runs longer, and --check turns them off. They must leave enough runs, and judge enough.
    [Theory]
    [Integration]
    [MemberData(nameof(CorrectNames))]
    public void A_correct_program_withstands_what_faults_allows(string program)
    {
        var setup = CorrectPrograms.Single(one => one.Program == program);
        var report = Withstand(setup, "--steps 10000");
        Assert.Equal(0, report.GetProperty("notChecked").GetArrayLength());
        if (setup.Options.Contains("--check"))
            return;

        var (settling, judged) = (
            report.GetProperty("settlingRuns").GetInt64(),
            report.GetProperty("judgedRuns").GetInt64()
        );
        Assert.True(
            judged > 0 && judged >= LeastShareJudged * settling,
            $"{judged} of {settling} settling runs were judged"
        );

        var invariants = report.GetProperty("checked").EnumerateArray().Select(name => $" --check {name}");
        var most = Withstand(setup, "--steps 10000" + string.Concat(invariants)).GetProperty("runs").GetInt64();
        var runs = report.GetProperty("runs").GetInt64();
        TestContext.Current.TestOutputHelper?.WriteLine($"{runs} runs, and {most} with --check");
        Assert.True(runs >= LeastShareOfRuns * most, $"{runs} runs, but {most} with --check");
    }

    [Fact]
    [Long]
    [Campaign(Campaigns.Simulate)]
    public void So_it_does_in_random_runs() => Seeded.Each(1, seed => Withstand(CorrectPrograms, seed), first: 0);

    // Fields that travel by their hashes are sent again out of their order, which a log has to remember.
    [Theory]
    [Long]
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
            $"--steps 20000 --log-mode {mode}"
        );
        Assert.True(run.Code == ExitCode.Ok, run.Output + run.Error);
        using var json = JsonDocument.Parse(run.Output);
        Assert.Equal(restarts, json.RootElement.GetProperty("restarts").GetInt64() > 0);
        Assert.Equal(restarts, json.RootElement.GetProperty("snapshots").GetInt64() > 0);
    }

    // In this run r4 collects a Checkpoint of r1, which then publishes it again.
    [Fact]
    [Long]
    public void A_statement_that_is_published_again_is_not_owed_again()
    {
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

    [Fact]
    [Integration]
    public void Snapshots_keep_what_the_deployment_relies_on() =>
        Assert.True(Withstand(LoggedDeployments[0], "--steps 5000").GetProperty("snapshots").GetInt64() > 0);

    [Fact]
    [Long]
    [Campaign(Campaigns.Simulate)]
    public void So_they_do_in_random_runs() => Seeded.Each(4, seed => Withstand(LoggedDeployments, seed), first: 0);

    [Fact]
    [Long]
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

    /// <summary>The simulator's seed for a seed of <see cref="Seeds"/>. Its runs take the following ones, so these are far apart.</summary>
    internal static long FirstRunOf(int seed) => 1 + (100_000L * seed);

    private static void Withstand(Setup[] setups, int seed) =>
        Withstand(Seeded.Pick(setups, seed), $"--steps {TestTier.Size(10_000, 30_000)} --seed {FirstRunOf(seed)}");

    private static JsonElement Withstand(Setup setup, string options)
    {
        using var scratch = new Scratch();
        var run = Simulate(scratch, setup.Program, setup.Deployment, setup.Changes, $"{options} {setup.Options}");
        Assert.True(run.Code == ExitCode.Ok, run.Output + run.Error);
        return JsonElement.Parse(run.Output);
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

    private sealed record Setup(string Program, string Deployment, string Changes, string Options);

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
