using Xunit;

namespace Mommie.Cli.Tests.Commands.Running;

/// <summary>What the rules of a map leave of a line is judged as in a plain log, and a line that they nearly match is not skipped.</summary>
public sealed class MapGuardTests : IDisposable
{
    private const string Map = """
        [log]
        node = "p1"
        [restart]
        WHERE = 'msg == "boot"'
        [sent]
        WHERE = 'msg == "send" && id > 0'
        to = "peer"
        message = "rpc"
        [records]
        gap = "Gap()"
        ping = "NIL"
        [state]
        length = "disk.last - disk.first"
        """;

    private const string Columns = """
        [log]
        node = "prefix[0]"
        [sent]
        WHERE = 'prefix[1] == "send"'
        to = "prefix[2]"
        record = "Gap()"
        """;

    private const string Disk = "\"disk\":{\"first\":0,\"last\":0}";
    private const string Right = "{" + Disk + "}\n";
    private const string Misplaced = "it seems to have 'send' as 'msg'";

    private readonly Scratch scratch = new();

    public void Dispose() => scratch.Dispose();

    [Theory]
    [InlineData("{" + Disk + ""","sends":{"to":"p2","record":"Gap"}}""", "did you mean 'sent'?")]
    [InlineData("""{"sends":{"to":"p2"}}""", "did you mean 'sent'?")]
    [InlineData("""{"msg":"send","id":1,"peer":"p2","rpc":{"type":"ping"},"sends":{}}""", "did you mean 'sent'?")]
    [InlineData("{" + Disk + ""","state":{"Mode":"Busy"}}""", "did you mean 'mode'?")]
    [InlineData("{" + Disk + ""","transition":"Stoer"}""", "did you mean 'Store'?")]
    [InlineData("""{"event":{"sent":{"to":"p2","record":"Gap"}}}""", "seems to have one in it")]
    [InlineData("""{"state.mode":"Busy"}""", "seems to have one in it")]
    [InlineData("{'state':{'mode':'Busy'}}", "invalid JSON")]
    [InlineData("INFO {'state':{'mode':'Busy'}}", "seems to have an event in it")]
    [InlineData("\0\0\0{" + Disk + "}", "zero bytes")]
    [InlineData("""{"msg":"send","id":1,"peer":"p2","rpc":{"type":"gap"},"sent":{"to":"p2"}}""", "field 'sent'")]
    public void The_guards_of_a_plain_log_apply_to_what_the_rules_leave(string line, string message) =>
        ExpectError(Map, line, message);

    [Theory]
    [InlineData("{" + Disk + ""","mode":"Busy","msg":"synced"}""", "mode")]
    [InlineData("""{"msg":"changed","mode":"Busy"}""", "mode")]
    [InlineData("{" + Disk + ""","state.mode":"Busy"}""", "state.mode")]
    [InlineData("{" + Disk + ""","state":"leader"}""", "it.state")]
    [InlineData("""{"disk":{"first":0,"last":0,"mode":"Busy"}}""", "disk.mode")]
    public void A_field_that_no_rule_reads_is_listed(string line, string field) =>
        Assert.Contains($"ignored fields: {field}\n", Replay(Map, Right + line).Output);

    [Theory]
    [InlineData("""{"ctx":{"msg":"send"}}""", Misplaced)]
    [InlineData("""{"message":"{\"msg\":\"send\"}"}""", Misplaced)]
    [InlineData("""INFO "{\"msg\":\"send\"}" """, Misplaced)]
    [InlineData("INFO {'msg': 'send'}", Misplaced)]
    [InlineData("level=info msg=send peer=p2", Misplaced)]
    [InlineData("INFO {\n  \"msg\" : \"send\",\n  \"id\" : 1\n}", Misplaced)]
    [InlineData("INFO {\n  \"disk\": {\n  }\n}", "the field 'disk'")]
    [InlineData("""{"msg":"send","id":10276657743932975437}""", "expected a 64-bit integer")]
    [InlineData("""{"msg":"send","id":1,"peer":"p2","rpc":null}""", "add rpc != NIL")]
    [InlineData("""{"disk":{"last":3}}""", """GET(disk, "first", 0)""")]
    public void A_line_that_a_rule_nearly_matches_is_an_error(string line, string message) =>
        ExpectError(Map, line, message);

    [Fact]
    public void A_line_with_only_some_fields_of_a_variable_is_reported() =>
        Assert.Contains(
            "MOM4117: this rule has skipped 1 line with only some of its fields",
            Replay(Map, Right + """{"disk":{}}""").Output
        );

    [Fact]
    public void The_condition_of_the_log_leaves_out_other_lines_but_hides_no_event()
    {
        var map = Map.Replace("[log]", "[log]\nWHERE = 'logger == \"copies\"'");
        Assert.DoesNotContain("error", Replay(map, """{"logger":"http","body":{"msg":"send","sent":{}}}""").Output);
        Assert.Contains(Misplaced, Replay(map, """{"ctx":{"logger":"copies","msg":"send"}}""").Output);
    }

    [Theory]
    [InlineData("p1 \e[31msend\e[0m p2", "MOM4102")]
    [InlineData("p1 send p2 note=a\tb", "a tab has moved")]
    [InlineData("p1 send p2\t", "a tab has moved")]
    [InlineData("p1\tsend failed\tp2", "skipped 1 line|no event")]
    public void A_colour_or_a_tab_hides_no_column(string line, string pattern) =>
        Assert.Matches(pattern, Replay(Columns, line).Output);

    [Theory]
    [InlineData("""{"message":"voting","node":"p1","sent":{"to":"p2","record":"Gap"}}""")]
    [InlineData("""{"message":{"a":1},"node":"p1","state":{"length":3}}""")]
    public void An_event_beside_the_envelope_is_an_error(string line) =>
        ExpectError("[log]\nenvelope = 'message'", line, "beside the envelope 'message'");

    [Fact]
    public void A_condition_does_not_check_the_variable_that_it_mentions() =>
        ExpectError(
            "[state]\nWHERE = 'state != NIL'\nlength = 'last'",
            """{"node":"p1","last":0,"state":{"length":7}}""",
            "'state.length'"
        );

    [Theory]
    [InlineData("""INFO http request={"a":1} response={"b":2}""")]
    [InlineData("{p1 3 true}")]
    [InlineData("""{"msg":"send","id"{"msg":"boot"}""")]
    public void Other_lines_with_braces_are_no_errors(string line) =>
        Assert.Contains("all valid", Replay(Map, $"{Right}{line}\n{Right}").Output);

    [Fact]
    public void An_event_among_several_objects_is_an_error() =>
        ExpectError(Map, """INFO {"a":1} {"msg":"boot"} {"b":2}""", "'boot' as 'msg'");

    private void ExpectError(string map, string line, string message)
    {
        var outcome = Replay(map, $"ready\n{line}\n{Right}");
        Assert.Contains(message, outcome.Output);
        Assert.Equal(ExitCode.Input, outcome.Code);
    }

    private Outcome Replay(string map, string log) =>
        Tool.Run(
            "replay",
            scratch.Write("Copies.mommie", LoggerForms.Program),
            scratch.Write("run.log", log + "\n"),
            "--map",
            scratch.Write("run.map", map),
            "--model",
            "two"
        );
}
