using System.Text.Json;
using Mommie.Cli.Tests.Executable;
using Xunit;

namespace Mommie.Cli.Tests.Driving;

/// <summary><c>drive</c> with real processes, which are shell scripts.</summary>
public sealed class DriveCommandTests : IDisposable
{
    // Each script records the processes that it consists of.
    private const string Prelude = """
        cd "$(dirname "$0")"
        echo $$ >>pids
        child() { sleep 600 & echo $! >>pids; }
        finish() { echo '{"dest":"mommie","body":{"type":"done","state":{"term":'"${1:-0}"'}}}'; }
        """;

    private const string Idle = "while read -r line; do finish; done";
    private const string Wrong = "read -r line; finish; while read -r line; do finish -1; done";

    private readonly Scratch place = new();

    public DriveCommandTests() => Assert.SkipUnless(OperatingSystem.IsLinux(), "the tests look for processes in /proc");

    public void Dispose() => place.Dispose();

    [Theory]
    [InlineData("echo oops >&2; exit 7", 2, "MOM8202: at the start, p1 exited with code 7")]
    [InlineData("read -r line; finish; read -r line; kill -SEGV $$", 1, "was ended by signal 11")]
    [InlineData("read -r line; finish; read -r line; kill -KILL $$", 1, "was ended by signal 9")]
    [InlineData("exec >&-; sleep 600", 2, "MOM8201: at the start, p1 closed its standard output")]
    [InlineData(
        "child; echo listening on port 80; wait",
        2,
        "printed 'listening on port 80', which is not a JSON object"
    )]
    [InlineData("printf '\\033[2J\\377\\n'; sleep 600", 2, "printed '\uFFFD[2J\uFFFD'")]
    [InlineData("echo '{\"level\":\"info\"}'; sleep 600", 2, "lacks a string `dest` or a `body`")]
    [InlineData("echo '{\"dest\":\"p9\",\"body\":1}'; sleep 600", 2, "'p9', which is no principal of MODEL three")]
    [InlineData("finish | sed s/state/stat/; sleep 600", 2, "a `done` with the field `stat`")]
    [InlineData("child; exec cat /dev/zero", 2, "printed more than 16 MiB in one step")]
    [InlineData("exec yes '{\"dest\":\"p2\",\"body\":1}'", 2, "sent more than 10,000 messages in one step")]
    [InlineData("while read -r line; do finish | sed p; done", 2, "after the `done` of its previous step")]
    public void A_node_that_misbehaves_gets_a_clear_message(string script, int code, string message)
    {
        var result = Drive(script);
        Assert.Contains(message, result.Output);
        Assert.Equal(code, (int)result.Code);
        AssertNoneIsLeft();
    }

    [Theory]
    [InlineData("child; wait", "p1 did not finish within 1.0 s")]
    [InlineData("printf '{\"dest\"'; sleep 600", "after the unfinished line '{\"dest\"'")]
    [InlineData("yes again >&2", "  again")]
    [InlineData("child; exit 3", "p1 exited with code 3")]
    [Integration]
    public void A_node_that_does_not_answer_is_given_up(string script, string message)
    {
        Assert.Contains(message, Drive(script, "--step-timeout", "1s").Output);
        AssertNoneIsLeft();
    }

    [Fact]
    public void A_crash_shows_the_end_of_standard_error()
    {
        var result = Drive("read -r line; finish; read -r line; seq 100000 >&2; exit 2");
        Assert.Contains("  99999\n  100000\nseed 1 fails in 1 move:\n", result.Output);
        Assert.DoesNotContain("  99960\n", result.Output);
    }

    [Fact]
    public void A_run_that_passes_leaves_no_process_and_its_log_is_valid()
    {
        var result = Drive($"child; {Idle}", "--runs", "2", "--moves", "5");
        Assert.Equal(ExitCode.Ok, result.Code);
        Assert.Contains("2 runs of MODEL three, 16 events: all valid\n", result.Output);
        Assert.Contains("never exercised: Stand, Grant, Win\n", result.Output);
        Assert.Equal(ExitCode.Ok, Tool.Run("replay", Program, place.PathOf("out", "run.ndjson")).Code);
        AssertNoneIsLeft();
    }

    [Fact]
    public void Blank_lines_a_byte_order_mark_and_carriage_returns_are_accepted() =>
        Assert.Equal(
            ExitCode.Ok,
            Drive(
                "printf '\\357\\273\\277'; while read -r line; do printf '%s\\r\\n\\r\\n' \"$(finish)\"; done",
                "--runs",
                "1",
                "--moves",
                "5"
            ).Code
        );

    [Fact]
    public async Task An_interrupt_ends_the_nodes_and_their_children()
    {
        using var interrupt = new CancellationTokenSource();
        var words = Words("child; touch started; wait", "--step-timeout", "10min");
        var running = Task.Run(() => Tool.RunIn(new() { Interrupted = interrupt.Token }, words));
        while (!File.Exists(place.PathOf("started")) && !running.IsCompleted)
            await Task.Delay(10, TestContext.Current.CancellationToken);
        await interrupt.CancelAsync();
        var result = await running;
        Assert.Equal(ExitCode.Undecided, result.Code);
        Assert.Contains("MOM8009", result.Output);
        AssertNoneIsLeft();
    }

    [Fact]
    [Integration]
    public void SIGQUIT_ends_the_nodes_too()
    {
        var words = Words("child; touch started; wait", "--step-timeout", "10min");
        using var process = MomentTests.Start(words);
        Assert.True(SpinWait.SpinUntil(() => File.Exists(place.PathOf("started")), TimeSpan.FromMinutes(1)));
        var isIgnored = MomentTests.Ignores(process.Id, 3);
        Assert.Equal(0, MomentTests.Send(process.Id, isIgnored ? 15 : 3));
        process.WaitForExit();
        Assert.SkipWhen(isIgnored, "The tests were started with this signal ignored.");
        Assert.Equal((int)ExitCode.Undecided, process.ExitCode);
        AssertNoneIsLeft();
    }

    [Fact]
    public void Arguments_reach_the_node_unchanged_and_are_quoted_in_the_command_that_repeats()
    {
        string[] arguments = ["two words", "$HOME;*", "--seed", "it's", ""];
        var result = Tool.Run([
            .. Words($"printf '%s\\n' \"$@\" >arguments.$$; mv arguments.$$ arguments; {Wrong}"),
            .. arguments,
        ]);
        Assert.Equal(arguments, File.ReadAllLines(place.PathOf("arguments")));
        Assert.Contains("node.sh 'two words' '$HOME;*' --seed 'it'\\''s' ''\n", result.Output);
    }

    [Fact]
    public void A_failure_is_reported_as_JSON_drawn_and_repeated()
    {
        var found = Drive(Wrong, "--format", "json", "--html", place.PathOf("bug.html"));
        var report = JsonElement.Parse(found.Output);
        Assert.Equal("refuted", report.GetProperty("verdict").GetString());
        Assert.Equal(1, report.GetProperty("failure").GetProperty("moves").GetArrayLength());
        Assert.Contains("<html", File.ReadAllText(place.PathOf("bug.html")));
        var repeated = Drive(Wrong, "--schedule", report.GetProperty("schedule").GetString()!);
        Assert.Contains(report.GetProperty("diagnostics")[0].GetProperty("message").GetString()!, repeated.Output);
    }

    [Theory]
    [InlineData("has no MODEL four, only three", "--model", "four")]
    [InlineData("in --setting: ", "--setting", "MODEL m { Q = { a }; }")]
    [InlineData("stands for the driver itself", "--setting", "MODEL m { P = { mommie }; }")]
    [InlineData("--without expects losses, duplicates, partitions or restarts", "--without", "crashes")]
    [InlineData("--moves expects a whole number from 1 to 1,000,000", "--moves", "0")]
    [InlineData("--schedule and --seed exclude each other", "--schedule", "s", "--seed", "2")]
    public void Bad_options_are_refused_before_a_node_starts(string message, params string[] options)
    {
        var result = Drive(Idle, options);
        Assert.Contains(message, result.Output + result.Error);
        Assert.Equal((ExitCode.Input, false), (result.Code, File.Exists(place.PathOf("pids"))));
    }

    [Theory]
    [InlineData("ask", 1, ExitCode.Ok, "all valid")]
    [InlineData("ask", 2, ExitCode.Refuted, "p1 sends Ask(term = 2) to p2")]
    [InlineData("other", 1, ExitCode.Input, "p1 printed a message that the map cannot translate")]
    public void A_map_translates_messages_receivers_and_state(string type, int round, object code, string message)
    {
        var map = place.Write(
            "node.map",
            """
            [nodes]
            "node-two" = "p2"
            [records]
            ask = "Ask(round)"
            [state]
            term = "epoch"
            """
        );
        var script = $$$"""
            read -r line
            epoch=0
            case $line in *'"dest":"p1"'*)
                epoch=1
                echo '{"dest":"node-two","body":{"type":"{{{type}}}","round":{{{round}}} }}'
                echo '{"dest":"p3","body":{"type":"ask","round":1}}'
            esac
            finish $epoch | sed s/term/epoch/
            while read -r line; do echo '{"dest":"mommie","body":{"type":"done"}}'; done
            """;
        var result = Drive(script, "--map", map, "--runs", "1", "--moves", "3");
        Assert.Contains(message, result.Output);
        Assert.Equal(code, result.Code);
    }

    [Fact]
    public void Output_after_the_last_step_is_refused() =>
        Assert.Contains(
            "printed 'late' after the `done`",
            Drive(
                "read -r line; finish; read -r line; printf '%s\\nlate' \"$(finish)\"; read -r line",
                "--runs",
                "1",
                "--moves",
                "1"
            ).Output
        );

    [Theory]
    [InlineData("exit 7", "exited with code 7")]
    [InlineData("""echo '{"dest":"p2","body":1}'""", "after the `done` of its previous step")]
    public void What_a_node_does_just_after_its_last_step_is_noticed(string action, string message) =>
        Assert.Contains(
            message,
            Drive(
                $"read -r line; finish; read -r line; finish; i=0; while [ $i != 9000 ]; do i=$((i + 1)); done; {action}; {Idle}",
                "--runs",
                "1",
                "--moves",
                "1"
            ).Output
        );

    [Fact]
    [Integration]
    public void A_restart_waits_until_the_whole_group_has_released_its_locks()
    {
        // A process releases its memory before its files, so a large one keeps its lock for a while.
        const string Script = """
            read -r line; dir=${line#*\"dir\":\"}
            exec 9>"${dir%%\"*}/lock"; flock -n 9 || exit 1
            dd if=/dev/zero bs=200M count=1 | { head -c 1 >/dev/null; finish; sleep 600; }
            """;
        var program = place.Write("R.mommie", FakeNode.Terms.Replace("DURATION", "FAULTS { P RESTART; }\nDURATION"));
        var schedule = place.Write(
            "restarts",
            """{"format":"mommie-schedule","version":1,"seed":1}"""
                + string.Concat(Enumerable.Repeat("\n" + """{"node":"p1","move":"restart"}""", 5))
        );
        var words = Words(Script, "--schedule", schedule);
        words[1] = program;
        Assert.Contains("all valid", Tool.Run(words).Output);
    }

    [Fact]
    public void A_missing_program_is_named()
    {
        var result = Tool.Run("drive", Program, "-o", place.PathOf("out"), "--", place.PathOf("missing"));
        Assert.Contains($"p1 cannot be started: {place.PathOf("missing")}: No such file", result.Output);
        Assert.Contains("fix: Check the program's path", result.Output);
        Assert.Equal(ExitCode.Input, result.Code);
    }

    [Fact]
    public void The_sample_is_the_example_of_the_manual()
    {
        Assert.Contains(FakeNode.Terms, Read("docs/implementations.md"));
        Assert.Contains(Read("samples/Election/peer.py"), Read("docs/driving.md"));
    }

    [Fact]
    public void The_schema_and_the_page_have_the_fields_of_the_protocol()
    {
        var definitions = JsonElement.Parse(Read("docs/drive.schema.json")).GetProperty("$defs");
        List<string> Fields(string name) =>
            [.. definitions.GetProperty(name).GetProperty("properties").EnumerateObject().Select(field => field.Name)];

        var refusal = Drive("read -r line; echo \"$line\" >init; finish | sed s/state/other/; sleep 600").Output;
        var init = JsonElement.Parse(File.ReadAllText(place.PathOf("init"))).GetProperty("body");
        Assert.Equal(Fields("init"), init.EnumerateObject().Select(field => field.Name));
        Assert.Contains($"none of {Mommie.Tooling.Words.List(Fields("done"))}\n", refusal);
        Assert.All([.. Fields("init"), .. Fields("done")], field =>
            Assert.Contains($"`{field}`", Read("docs/driving.md"))
        );
    }

    private static string Program => Repository.PathOf("samples/Election/Terms.mommie");

    private static string Read(string path) => File.ReadAllText(Repository.PathOf(path));

    private static bool IsRunning(string process)
    {
        try
        {
            // An orphan stays a zombie where the first process of a container reaps nothing.
            return !File.ReadAllText($"/proc/{process}/stat").Contains(") Z ", StringComparison.Ordinal);
        }
        catch (IOException)
        {
            return false;
        }
    }

    private string[] Words(string script, params string[] options) =>
        [
            "drive",
            Program,
            "-o",
            place.PathOf("out"),
            .. options,
            "--",
            "sh",
            place.Write("node.sh", $"{Prelude}\n{script}\n"),
        ];

    private Outcome Drive(string script, params string[] options) => Tool.Run(Words(script, options));

    // SIGKILL takes a moment to end a process that is not the driver's own child.
    private void AssertNoneIsLeft()
    {
        var processes = File.ReadAllLines(place.PathOf("pids"));
        Assert.NotEmpty(processes);
        Assert.True(SpinWait.SpinUntil(() => !processes.Any(IsRunning), TimeSpan.FromMinutes(1)));
    }
}
