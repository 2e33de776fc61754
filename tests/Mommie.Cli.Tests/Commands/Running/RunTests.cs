using System.Text.Json;
using System.Text.RegularExpressions;
using Mommie.Api;
using Mommie.Cluster.Programs;
using Xunit;

namespace Mommie.Cli.Tests.Commands.Running;

/// <summary>Runs with real processes, connected over loopback.</summary>
[Collection("runs")]
[Integration]
public sealed class RunTests
{
    private static string Spec(params string[] parts) => Repository.PathOf(["specs", .. parts]);

    private static string[] PrimaryBackup(params string[] more) =>
        [
            "run",
            Spec("PrimaryBackup", "PrimaryBackup.mommie"),
            "--deployment",
            Spec("PrimaryBackup", "lan.deploy"),
            .. more,
        ];

    [Fact]
    public void A_load_is_answered_and_the_replicas_agree()
    {
        var run = Tool.Run(
            PrimaryBackup("--clients", "3", "--requests", "300", "--call", "submit a#", "--format", "json")
        );
        Assert.True(run.Code == ExitCode.Ok, run.Output + run.Error);
        Assert.Contains("memory may grow: Client.Reply, Client.accepted, Client.Accept and 4 more;", run.Error);
        Assert.Contains("PrimaryBackup.mommie --explain` says why", run.Error);
        using var json = JsonDocument.Parse(run.Output);
        var report = json.RootElement;
        Assert.Equal(300, report.GetProperty("requests").GetInt64());
        Assert.Equal(300, report.GetProperty("answered").GetInt64());
        Assert.True(report.GetProperty("statesEqual").GetBoolean());
        Assert.True(report.GetProperty("throughput").GetDouble() > 0);
        var latency = report.GetProperty("latency");
        var (p50, p99) = (latency.GetProperty("p50").GetDouble(), latency.GetProperty("p99").GetDouble());
        Assert.True(0 < p50 && p50 <= p99, $"{p50}, {p99}");

        var principals = report.GetProperty("principals").EnumerateArray().ToList();
        Assert.Equal(
            ["c1", "c2", "c3", "r1", "r2", "r3", "r4"],
            principals.Select(p => p.GetProperty("name").GetString()).Order(StringComparer.Ordinal)
        );
        // Each of three clients tells four replicas, the primary tells three others, and each replica answers the client. Two answers
        // are enough: replicas that are behind send theirs when the load is over.
        var cost = report.GetProperty("cost");
        Assert.InRange(cost.GetProperty("messages").GetDouble(), 8.5, 11.2);
        var code = cost.GetProperty("tokens").EnumerateObject().First().Value;
        Assert.InRange(code.GetProperty("made").GetDouble(), 8.5, 11.2);
        Assert.InRange(code.GetProperty("checked").GetDouble(), 8.5, 11.2);
        Assert.Equal(
            300,
            report.GetProperty("timeline").EnumerateArray().Sum(i => i.GetProperty("answers").GetInt64())
        );
        Assert.Equal(5, report.GetProperty("memory").GetArrayLength());
        Assert.Equal(
            300,
            principals.Sum(p => p.TryGetProperty("answered", out var answered) ? answered.GetInt64() : 0)
        );

        var executed = principals
            .Where(p => p.GetProperty("role").GetString() == "Replica")
            .Select(p => p.GetProperty("variables").GetProperty("executeSeqNo").GetString())
            .Distinct();
        Assert.True(int.Parse(Assert.Single(executed)!) >= 300);
    }

    [Fact]
    [Long]
    public void A_page_shows_the_run_with_its_failures_and_needs_nothing_else()
    {
        using var scratch = new Scratch();
        var page = scratch.PathOf("run.html");
        var run = Tool.Run(PrimaryBackup("--seconds", "1", "--stop", "r4@200ms+300ms", "--html", page));
        Assert.True(run.Code == ExitCode.Ok, run.Output + run.Error);
        Assert.Contains($"wrote {page}", run.Output);
        var html = File.ReadAllText(page);
        Assert.Contains("default-src 'none'; style-src 'unsafe-inline'", html);
        Assert.DoesNotContain("<script", html);
        foreach (var text in new[] { run.Output, html })
        {
            Assert.Matches(@"throughput +[\d,.]+ requests/s \([\d,]+ of [\d,]+ in ", text);
            Assert.Matches(@"latency +p50 \S+ ms, p95 \S+ ms, p99 \S+ ms; longest stall \S+ ms", text);
        }

        Assert.Equal(3, Regex.Count(html, ">p(50|95|99)<"));
        Assert.Equal(3, Regex.Count(html, "<svg "));
        Assert.Equal(3, Regex.Count(html, ">stop r4<"));
        Assert.Contains("r4 was stopped from 0.", html);
        // Drawings on one page share their names.
        var names = Regex.Matches(html, " id=\"([^\"]+)\"").Select(m => m.Groups[1].Value).ToList();
        Assert.Equal(names.Distinct(), names);
        Assert.All(Regex.Matches(html, "url\\(#([^)]+)\\)"), m => Assert.Contains(m.Groups[1].Value, names));
    }

    [Fact]
    [Long]
    public void Without_the_primary_requests_are_lost()
    {
        var run = Tool.Run(
            PrimaryBackup("--seconds", "60", "--timeout", "orderTimeout=50ms", "--kill", "r1@300ms", "--format", "json")
        );
        Assert.True(run.Code == ExitCode.Refuted, run.Output + run.Error);
        using var json = JsonDocument.Parse(run.Output);
        // Where it was killed while it spoke, the others may also differ.
        Assert.Contains(json.RootElement.GetProperty("diagnostics").EnumerateArray(), d =>
            d.GetProperty("code").GetString() == "MOM6008"
        );
        Assert.Equal(
            "killed",
            json.RootElement.GetProperty("principals")
                .EnumerateArray()
                .Single(p => p.GetProperty("name").GetString() == "r1")
                .GetProperty("condition")
                .GetString()
        );
    }

    [Fact]
    [Long]
    public void Replicas_that_are_killed_under_load_go_on_from_their_logs()
    {
        var run = Tool.Run(
            PrimaryBackup(
                "--seconds",
                "4",
                "--kill",
                "r3@200ms",
                "--restart",
                "r3@500ms",
                "--restart",
                "r1@1s",
                "--restart",
                "r2@end",
                "--format",
                "json"
            )
        );
        Assert.True(run.Code == ExitCode.Ok, run.Output + run.Error);
        using var json = JsonDocument.Parse(run.Output);
        var report = json.RootElement;
        Assert.Equal(report.GetProperty("requests").GetInt64(), report.GetProperty("answered").GetInt64());
        Assert.True(report.GetProperty("statesEqual").GetBoolean());
        Assert.All(report.GetProperty("principals").EnumerateArray(), p =>
            Assert.Equal("live", p.GetProperty("condition").GetString())
        );
        var notes = report.GetProperty("notes").EnumerateArray().Select(n => n.GetString()!).ToList();
        Assert.Contains(notes, n => n.StartsWith("r1 was restarted 1"));
        Assert.Contains(notes, n => n.StartsWith("r3 was killed 0."));
        var processes = report
            .GetProperty("processes")
            .EnumerateArray()
            .ToDictionary(p => p.GetProperty("principals")[0].GetString()!);
        Assert.All(["liveHeapBytes", "directoryBytes", "recoverySeconds", "restartSeconds"], figure =>
            Assert.True(processes["r2"].GetProperty(figure).GetDouble() > 0, figure)
        );
        Assert.Equal(JsonValueKind.Null, processes["r4"].GetProperty("recoverySeconds").ValueKind);
    }

    [Fact]
    [Long]
    public void A_file_of_calls_beside_the_program_is_played()
    {
        var run = Tool.Run("run", Spec("Paxos", "Paxos.mommie"), "--deployment", Spec("Paxos", "hmac.deploy"));
        Assert.True(run.Code == ExitCode.Ok, run.Output + run.Error);
        Assert.Contains("l1 chosen(x)", run.Output);
        Assert.Contains("1 of 1 OUTPUT came as expected", run.Output);
    }

    [Fact]
    [Long]
    public void What_does_not_come_true_is_told_with_its_line()
    {
        using var scratch = new Scratch();
        var calls = scratch.Write("wrong.calls", "p1 propose x\np1 lead 0\nexpect l1 chosen y\n");
        var run = Tool.Run(
            "run",
            Spec("Paxos", "Paxos.mommie"),
            "--deployment",
            Spec("Paxos", "hmac.deploy"),
            "--calls",
            calls
        );
        Assert.Equal(ExitCode.Refuted, run.Code);
        Assert.Contains("wrong.calls(3,1,3,19): error MOM6008: expected chosen y at l1, found chosen(x)", run.Output);
    }

    [Fact]
    [Long]
    public void A_person_calls_and_sees_what_waits()
    {
        var input = "c1 submit a\nexpect c1 done a _\nc1 leave\nc9 submit a\nquit\n";
        var run = Tool.RunWith(input, PrimaryBackup("--shell", "--clients", "1"));
        Assert.True(run.Code == ExitCode.Ok, run.Output + run.Error);
        Assert.Contains("NODE INPUT ARGUMENTS", run.Output);
        Assert.Contains("c1 done(a, x", run.Output);
        Assert.Contains("Client has no INPUT leave; it has submit", run.Output);
        Assert.Contains("there is no principal c9; there are r1, r2, r3, r4 and c1", run.Output);
    }

    [Fact]
    [Long]
    public void An_application_answers_instead_of_the_stand_in()
    {
        using var scratch = new Scratch();
        var path = Spec("PrimaryBackup", "PrimaryBackup.mommie");
        var generated = NodeGenerator.GenerateWhole(new SourceText(path, File.ReadAllText(path))).Files;
        var echo = new EmittedFile(
            "Echo.cs",
            """
            namespace PrimaryBackup;
            public sealed class Echo : IPrimaryBackupExterns
            {
                public Result Execute(Request req) => new NamedResult("echo");
            }
            """
        );
        var world = new Terminal { Variable = name => name == "XDG_CACHE_HOME" ? scratch.Root : null };
        var dll = ProgramCompiler.Compile("Echo", [.. generated, echo], world.Variable, scratch.Root);
        var run = Tool.RunWith(
            "c1 submit a\nexpect c1 done a echo\n",
            PrimaryBackup("--shell", "--clients", "1", "--application", dll)
        );
        Assert.True(run.Code == ExitCode.Ok, run.Output + run.Error);
        Assert.Contains("c1 done(a, echo)", run.Output);

        var other = Tool.Run(
            "run",
            Spec("Pbft", "Pbft.mommie"),
            "--deployment",
            Spec("Pbft", "mixed.deploy"),
            "--application",
            dll
        );
        Assert.Equal(ExitCode.Input, other.Code);
        Assert.Contains("MOM6010: it was generated from another version of PrimaryBackup", other.Output);
    }
}

/// <summary>Command lines of <c>run</c> that start no process.</summary>
public sealed class RunOptionTests
{
    [Theory]
    [InlineData("--kill expects a principal and a time such as r4@5s, found 'r4'", "--kill", "r4")]
    [InlineData("--stop expects a principal, a time and a length such as r2@2s+3s, found 'r2@2s'", "--stop", "r2@2s")]
    [InlineData("--partition expects two sides", "--partition", "r1,r2@5s+3s")]
    [InlineData("--delay needs --netns", "--delay", "5ms")]
    [InlineData("--loss expects a number from 0 to 100, found '200'", "--netns", "--loss", "200")]
    [InlineData("--clients expects a number from 1 to 2147483647, found 0", "--clients", "0")]
    [InlineData("--seconds expects a number of seconds such as 10 or 0.5, found 'soon'", "--seconds", "soon")]
    [InlineData("--requests cannot be combined with --shell", "--shell", "--requests", "5")]
    public void What_is_not_understood_is_told(string message, params string[] options)
    {
        var run = Tool.Run(["run", "A.mommie", "--deployment", "a.deploy", .. options]);
        Assert.Equal(ExitCode.Input, run.Code);
        Assert.Contains(message, run.Error);
    }

    [Fact]
    public void Only_principals_that_are_there_can_be_killed()
    {
        var run = Tool.Run(
            "run",
            Repository.PathOf("specs", "PrimaryBackup", "PrimaryBackup.mommie"),
            "--deployment",
            Repository.PathOf("specs", "PrimaryBackup", "lan.deploy"),
            "--kill",
            "r9@1s"
        );
        Assert.Equal(ExitCode.Input, run.Code);
        Assert.Contains("there is no principal r9 to kill", run.Output);
        Assert.Contains("--kill takes r1, r2, r3 and r4.", run.Output);
    }

    [Fact]
    public void A_deployment_that_is_not_proved_does_not_start()
    {
        using var scratch = new Scratch();
        var program = scratch.Write("Counter.mommie", Programs.Counter(Programs.Holding));
        var deployment = scratch.Write("bare.deploy", Programs.Refuted);
        var calls = scratch.Write("Counter.calls", "n1 add\n");
        var run = Tool.Run("run", program, "--deployment", deployment, "--calls", calls);
        Assert.Equal(ExitCode.Refuted, run.Code);
        Assert.Contains("MOM6005: the deployment bare is refuted", run.Output);
    }

    [Fact]
    [Long]
    public void A_one_way_signature_connects_and_a_line_without_any_key_is_refused_before_any_node_starts()
    {
        using var scratch = new Scratch();
        var program = scratch.Write(
            "Notes.mommie",
            """
            PROGRAM Notes
            ROLE Writer W;
            ROLE Store S;
            RECORD Note { }
            NODE Writer IN W { INPUT note(); TRANSITION Send ON note() @@{ PUBLISH [ME, S, NOONE] Note(); @@} }
            NODE Store IN S { OUTPUT noted(); TRANSITION Keep WHEN [w W == 1, ME, NOONE] Note n @@{ EMIT noted(); @@} }
            """
        );
        var deployment = scratch.Write(
            "signed.deploy",
            "DEPLOYMENT signed FOR Notes\n[Authentication]\n  W -> S : ED25519;\n"
        );
        var calls = scratch.Write("Notes.calls", "w1 note\nexpect s1 noted\n");
        Assert.Equal(ExitCode.Ok, Tool.Run("run", program, "--deployment", deployment, "--calls", calls).Code);

        var plain = scratch.Write("plain.deploy", "[Authentication]\n  W -> S : Plain;\n");
        var run = Tool.Run("run", program, "--deployment", plain, "--calls", calls, "--allow-unproved");
        Assert.Equal(ExitCode.Input, run.Code);
        Assert.Contains("has no key to authenticate its connection", run.Output + run.Error);
    }

    [Fact]
    public void A_program_that_no_load_fits_needs_calls()
    {
        using var scratch = new Scratch();
        var program = scratch.Write("Counter.mommie", Programs.Counter(Programs.Holding));
        var deployment = scratch.Write("lan.deploy", Programs.Proved);
        var without = Tool.Run("run", program, "--deployment", deployment);
        Assert.Equal(ExitCode.Input, without.Code);
        Assert.Contains("MOM6009: cannot generate a load for Counter", without.Output);

        var calls = scratch.Write("Counter.calls", "// fine\nn1 add\nexpect n1\n  members N=none\n");
        var wrong = Tool.Run("run", program, "--deployment", deployment);
        Assert.Equal(ExitCode.Input, wrong.Code);
        Assert.Contains("Counter.calls(3,1,3,10): error MOM6009: expected `NODE INPUT ARGUMENTS`", wrong.Output);
        Assert.Contains("Counter.calls(4,3,4,17): error MOM6009: expected a size such as RM=3", wrong.Output);
    }
}
