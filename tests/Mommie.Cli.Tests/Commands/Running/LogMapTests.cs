using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using Mommie.Api;
using Mommie.Seeding;
using Xunit;
using static Mommie.Cli.Tests.Commands.Running.LoggerForms;

namespace Mommie.Cli.Tests.Commands.Running;

/// <summary><c>replay --map</c> validates logs as loggers write them, and never skips an event in silence.</summary>
public sealed class LogMapTests : IDisposable
{
    private readonly Scratch scratch = new();

    public void Dispose() => scratch.Dispose();

    [Theory]
    [InlineData("zap", 6, 4, "\"match\":1", "\"match\":2", 9)]
    [InlineData("zap", 6, 4, "true,\"status\":{\"last\":1", "true,\"status\":{\"last\":0", 10)]
    [InlineData("zap", 6, 4, "\"match\":1", "\"reject\":true", 9)]
    [InlineData("console", 2, 1, "\"first\": 0", "\"first\": 1", 3)]
    [InlineData("tracing", 5, 1, "\"len\":1", "\"len\":2", 5)]
    [InlineData("docker", 4, 2, "\\\"source\\\":\\\"copies-1", "\\\"source\\\":\\\"copies-2", 7)]
    [InlineData("compose", 2, 1, "\"length\":1", "\"length\":2", 3)]
    public void A_log_is_valid_as_it_is_and_a_fault_is_refused_at_its_line(
        string form,
        int events,
        int skipped,
        string right,
        string wrong,
        int line
    )
    {
        var (map, log) = All[form];
        var valid = Replay(map, log);
        Assert.Contains($"{events} events of MODEL two, all valid", valid.Output);
        Assert.Matches($"skipped {skipped} lines? without an event", valid.Output);
        Assert.DoesNotContain("warning", valid.Output);

        var faulty = Replay(map, Changed(log, right, wrong));
        Assert.Contains($"run.log({line},1,{line},1): error MOM4102", faulty.Output);
    }

    [Theory]
    [InlineData("""{"node":"p1","state":{"size":0},"sent":{"to":"p2","record":"Gap"}}""", "p1 sends Gap")]
    [InlineData("""{"node":"p1","sent":{"to":"p2","record":"Gap"}}""", "p1 sends Gap")]
    [InlineData("""{"node":"p1","outputs":"{\"name\":\"stored\",\"arguments\":[1]}"}""", "MOM4102")]
    [InlineData("""{"node":"p1","state":{"size":0,"mode":"Busy"}}""", "p1.mode is Busy")]
    [InlineData("""{"node":"p1","state":{"lastIndex":3}}""", "MOM4102")]
    [InlineData("""{"node":"p1","transition":"Store","state":{"size":0}}""", "MOM4102")]
    public void Rules_leave_the_plain_parts_of_a_line_to_be_checked(string line, string message)
    {
        var outcome = Replay("[state]\nlength = \"state.size\"\n", line + "\n");
        Assert.Contains(message, outcome.Output);
        Assert.Equal(ExitCode.Refuted, outcome.Code);
    }

    [Theory]
    [InlineData("""{"sent":[{"to":"p2","record":"Gap"},{"to":"p2","record":"Stored"}]}""", "'sent' is already")]
    [InlineData("""{"received":{"form":"p2","recrd":"Gap"}}""", "reads the field 'received'")]
    [InlineData("""{"size":0,"state":{"length":1}}""", "reads the field 'state.length'")]
    [InlineData("""{"mode":"Busy"}""", "'mode' is a variable")]
    public void A_rule_cannot_replace_what_a_plain_log_would_check(string line, string message)
    {
        const string Map = """
            [log]
            node = "p1"
            [sent]
            WHERE = "sent != NIL"
            to = "sent[0].to"
            record = "Gap()"
            [state]
            length = "size"
            """;
        var outcome = Replay(Map, line + "\n");
        Assert.Contains(message, outcome.Output);
        Assert.Equal(ExitCode.Input, outcome.Code);
    }

    [Theory]
    [InlineData("IF role == \"leader\" THEN last ELSE copied", "\"role\":\"leader\",\"last\":3", "3")]
    [InlineData("IF role == \"leader\" THEN last ELSE LEN(copied)", "\"role\":\"leader\",\"last\":3", "3")]
    [InlineData("IF tail == NIL THEN 0 ELSE tail.index", "\"tail\":null", "0")]
    [InlineData("IF tail == NIL THEN 0 ELSE tail.index", "\"tail\":{\"index\":2}", "2")]
    [InlineData("IF leader == ME THEN last ELSE copied", "\"leader\":\"p1\",\"last\":3", "3")]
    public void A_variable_needs_only_the_fields_that_its_evaluation_reads(string rule, string fields, string value)
    {
        var map = $"[state]\nlength = '{rule}'";
        Assert.Equal(
            $$$"""{"node":"p1","state":{"length":{{{value}}}}}""" + "\n",
            Replay(
                map,
                $$"""{"node":"p1",{{fields}}}""" + "\nready\n{\"node\":\"p1\",\"a\":1}\n",
                "--translated"
            ).Output
        );
        Assert.Equal([$$"""{"length":{{value}}}"""], Read(map).State(JsonElement.Parse($"{{{fields}}}"), "p1").Objects);
    }

    [Theory]
    [InlineData("leader == ME", "MOM4102")]
    [InlineData("ME == leader", "MOM4102")]
    [InlineData("ME == p1", "MOM4102")]
    [InlineData("ME IN P", "MOM4102")]
    [InlineData("leader IN P", "MOM4102")]
    [InlineData("leader != ME", "MOM4117")]
    [InlineData("ok != FALSE", "depends on the field 'ok'")]
    [InlineData("!(ok == FALSE)", "depends on the field 'ok'")]
    [InlineData("ok == FALSE", "depends on the field 'ok'")]
    [InlineData("code == 0", "depends on the field 'code'")]
    [InlineData("failure == \"\"", "depends on the field 'failure'")]
    [InlineData("tries < 3", "depends on the field 'tries'")]
    [InlineData("(tries < 3 || last == 3)", "MOM4102")]
    [InlineData("tries < 3 && last == 4", "MOM4117")]
    [InlineData("GET(it, \"ok\", TRUE)", "MOM4102")]
    [InlineData("!retry", "MOM4102")]
    [InlineData("kind IN { \"a\", \"b\" }", "MOM4117")]
    public void A_rule_skips_a_line_only_if_its_condition_is_false(string test, string message) =>
        Assert.Contains(
            message,
            Replay(
                $"[nodes]\none = 'p1'\n[state]\nWHERE = '{test} && msg == \"status\"'\nlength = 'last'",
                "ready\n" + """{"node":"one","msg":"status","leader":"one","last":3}"""
            ).Output
        );

    [Theory]
    [InlineData("""{"status":{}}""")]
    [InlineData("""{"status":null}""")]
    [InlineData("""{"status":{"log":null}}""")]
    public void A_reported_state_may_have_an_empty_parent(string state) =>
        Assert.Null(Read("[state]\nlength = 'status.log.last'").State(JsonElement.Parse(state), "p1").Problem);

    [Theory]
    [InlineData("p1.2027-01-04.9.log", "p1.2027-01-04.10.log")]
    [InlineData("p1-2027-01-04-2.log", "p1-2027-01-05-1.log")]
    [InlineData("p1.2027-01-04.log", "p1.2027-01-05.log")]
    [InlineData("p1.log.2027-01-04.9", "p1.log.2027-01-04.10")]
    public void Rotated_parts_are_one_log_also_without_their_last_line_ends(string oldest, string older)
    {
        foreach (var (i, name) in new[] { oldest, older, "p1.log" }.Index())
            scratch.Write($"logs/{name}", $$"""{"data":"a","last":{{i + 1}}}""" + "\n{\"msg\":\"rotating\"}");
        Assert.Contains("3 events, all valid", ReplayDirectory().Output);
    }

    [Theory]
    [InlineData("p1.log.2", "p1.log.1")]
    [InlineData("p1.1.log", "p1.2.log")]
    [InlineData("p1-2.log", "p1-1.log")]
    [InlineData("old.txt", "p1-12-31-2026-1.log")]
    public void Listed_parts_are_translated_as_one_log(string oldest, string older)
    {
        var parts = new[] { oldest, older, "p1.log" }
            .Select((name, i) => scratch.Write($"logs/{name}", $$"""{"data":"a","last":{{i + 1}}}"""))
            .ToList();
        Assert.Equal(ExitCode.Input, ReplayDirectory().Code);
        Assert.Contains("3 events, all valid", ReplayDirectory("--parts", string.Join(',', parts)).Output);
    }

    [Fact]
    public void Numbered_files_may_be_of_different_nodes_and_parts_may_have_no_gap()
    {
        const string Line = """{"data":"a","last":1}""" + "\n";
        scratch.Write("logs/node-1.log", Line);
        scratch.Write("logs/node-2.log", Line);
        scratch.Write("logs/node.log", "ready\n");
        scratch.Write("logs/notes.txt", "");
        Assert.Matches(@"(?s)notes.txt: .*\.log and \.json files.*2 events, all valid", ReplayDirectory().Output);

        scratch.Write("logs/a.2027-01-04.0.log", "ready\n");
        scratch.Write("logs/a.2027-01-04.2.log", "ready\n");
        var outcome = ReplayDirectory();
        Assert.Contains("a part of this log is missing", outcome.Output + outcome.Error);
    }

    [Theory]
    [InlineData("a.log.2027-01-04.0", "a.log.2027-01-04.2")]
    [InlineData("a.2027-01-04.0.log", "a.2027-01-05.1.log")]
    [InlineData("a-2027-01-04-3.log", "a-2027-01-05-2.log")]
    public void A_gap_in_the_numbers_of_a_date_is_refused(string older, string newer)
    {
        scratch.Write($"logs/{older}", "ready\n");
        scratch.Write($"logs/{newer}", "ready\n");
        var outcome = ReplayDirectory();
        Assert.Contains("a part of this log is missing", outcome.Output + outcome.Error);
    }

    [Fact]
    public void A_refusal_in_a_rotated_log_gives_the_order_of_its_parts()
    {
        scratch.Write("logs/p1.2027-01-04.3.log", """{"data":"a","last":7}""");
        scratch.Write("logs/p1.log", "ready\n");
        Assert.Matches(
            "(?s)MOM4102.*in the order p1.2027-01-04.3.log, p1.log;.*no older part",
            ReplayDirectory().Output
        );
    }

    [Fact]
    public void The_name_of_the_file_names_the_node_although_a_line_has_a_field_of_that_name()
    {
        scratch.Write("logs/p1.log", """{"data":"a","last":1,"file":"raft.go:12"}""");
        Assert.Contains("all valid", ReplayDirectory().Output);
    }

    [Fact]
    public void Lines_that_Kubernetes_has_divided_are_joined()
    {
        const string Log = """
            2027-01-04T10:00:00.1Z stdout P {"node":"p1","sta
            2027-01-04T10:00:00.2Z stderr F ready
            2027-01-04T10:00:00.3Z stdout P te":{"len
            2027-01-04T10:00:00.4Z stdout F gth":7}}
            """;
        Assert.Matches(@"run.log\(4,.*MOM4102.*7", Replay("[log]\nnode = 'node'", Log).Output);
    }

    [Theory]
    [InlineData("é", "é", "all valid")]
    [InlineData("\uFFFD", "\uFFFD", "the line is damaged")]
    public void A_character_that_Docker_has_divided_is_not_compared(string end, string start, string message)
    {
        static string Piece(string log) => JsonSerializer.Serialize(new { log, stream = "stdout" }) + "\n";
        var first = """{"node":"p1","state":{"length":1},"called":{"name":"propose","arguments":[""";
        var log = Piece($"{first}\"{new string('a', 16_000)}{end}") + Piece(start + "\"]}}\n");
        Assert.Contains(message, Replay("[log]\nenvelope = 'log'", log).Output);
    }

    [Fact]
    public void The_translation_is_a_plain_log()
    {
        var plain = Replay(ZapMap, Zap, "--translated").Output;
        Assert.Equal(
            """{"node":"p1","sent":[{"to":["p2"],"record":"Ship","value":{"first":0,"entries":[{"index":0,"command":"é=1"}]}}],"state":{"length":1,"mode":"Busy","source":null},"level":"info","ts":1.5}""",
            plain.Split('\n')[2]
        );
        var again = Tool.RunWith(plain, "replay", scratch.PathOf("Copies.mommie"), "-", "--model", "two");
        Assert.Contains("6 events of MODEL two, all valid", again.Output);
    }

    [Theory]
    [InlineData("\"match\":1", "\"matched\":1", 9, 17, "the field 'match' is missing")]
    [InlineData("\"match\":1", "\"match\":1.5", 9, 17, "in match: expected a 64-bit integer, found 1.5")]
    [InlineData("\"match\":1", "\"match\":1,\"match\":2", 9, 17, "the key 'match' occurs twice")]
    [InlineData("\"match\":1", "\"match\":1,\"reject\":\"no\"", 9, 16, "in reject: expected true or false")]
    [InlineData("\"ping\"", "\"pong\"", 5, 14, "[records] has no key 'pong'")]
    [InlineData("StateBusy", "StateLost", 6, 12, "StateLost")]
    [InlineData("\"lead\":\"10.0.0.1:4321\"", "\"lead\":\"10.0.0.9\"", 8, 44, "rename it in [nodes]")]
    [InlineData("\"prev\":1", "\"prev\":-9223372036854775808", 6, 15, "")]
    public void A_line_that_cannot_be_translated_names_both_files(
        string right,
        string wrong,
        int logLine,
        int mapLine,
        string message
    )
    {
        var outcome = Replay(ZapMap, Changed(Zap, right, wrong));
        Assert.Equal(ExitCode.Input, outcome.Code);
        Assert.Matches($@"run.log\({logLine},.*error MOM4116.*{Regex.Escape(message)}", outcome.Output);
        Assert.Contains($"run.map({mapLine},", outcome.Output);
    }

    [Theory]
    [InlineData("[received]", "[sent]", 32, "begin each with [[sent]]")]
    [InlineData("\"NIL\"", "7", 18, "expected a value in quotes")]
    [InlineData("ping =", "ping.v1 =", 18, "write \"ping.v1\" in quotes")]
    [InlineData("[records]", "[record]", 14, "did you mean 'records'?")]
    [InlineData("\"NIL\"", "NIL", 18, "its value in straight quotes")]
    [InlineData("\"NIL\"", "\"NIL", 18, "Invalid newline in a string")]
    [InlineData("\"NIL\"", "\"1 + 2\"", 18, "expected a RECORD")]
    [InlineData("ping =", "ship =", 18, "`records.ship` is already defined")]
    [InlineData("Ship(prev", "Shop(prev", 15, "Shop")]
    [InlineData("prev - 1, entries", "prev - 1", 15, "expected 2 arguments")]
    [InlineData("prev - 1,", "TRUE,", 15, "expected Int")]
    [InlineData("prev - 1,", "prev - ,", 15, "error MOM1")]
    [InlineData("= \"p2\"", "= \"p3\"", 8, "MODEL two has no principal 'p3'")]
    [InlineData("to = \"peer\"", "too = \"peer\"", 29, "[sent] has no key 'too'")]
    [InlineData("WHERE = 'msg == \"step\"'", "", 32, "[received] needs the key 'WHERE'")]
    [InlineData("propose(data)", "propose()", 25, "expected propose(c)")]
    [InlineData("propose(data)", "IF a THEN propose(a) ELSE propose(b)", 25, "write [[called]]")]
    [InlineData("length =", "lenght =", 42, "did you mean 'length'?")]
    public void An_error_in_the_map_names_its_line(string right, string wrong, int line, string message)
    {
        var outcome = Replay(Changed(ZapMap, right, wrong), Zap);
        Assert.Equal(ExitCode.Input, outcome.Code);
        Assert.Matches($@"(?s)run.map\({line},.*{Regex.Escape(message)}", outcome.Output);
    }

    [Theory]
    [InlineData("state.length = 'last'")]
    [InlineData("state = { length = 'last' }")]
    [InlineData("state = [{ mode = 'phase' }, { length = 'last' }]")]
    [InlineData("[[state]]\nmode = 'phase'\n[[state]]\nlength = 'last'")]
    [InlineData("[state]\nlength = \"\"\"\nla\\\n  st\"\"\"")]
    public void A_map_may_have_any_form_of_TOML(string map) =>
        Assert.Equal(["""{"length":3}"""], Read(map).State(JsonElement.Parse("""{"last":3}"""), "p1").Objects);

    [Theory]
    [InlineData("[state]\nlength = '1 + )'", 2, 15)]
    [InlineData("[state]\nlength = '''\n1 + )'''", 3, 5)]
    public void An_error_in_an_expression_has_its_column(string map, int line, int column)
    {
        var span = Assert.Single(Read(map).Diagnostics).Span;
        Assert.Equal((line, column), (span.StartLine, span.StartColumn));
    }

    [Fact]
    public void A_rule_that_never_applies_is_reported() =>
        Assert.Matches(
            @"run.map\(42,.*warning MOM4117",
            Replay(Changed(ZapMap, "status.last", "status.lats"), Zap).Output
        );

    [Theory]
    [InlineData("copied", false)]
    [InlineData("coiped", true)]
    public void A_branch_whose_field_no_line_has_is_reported(string field, bool isReported)
    {
        const string Log = """
            {"node":"p1","leads":true,"last":0}
            {"node":"p2","leads":false}
            {"node":"p2","leads":false,"copied":0}
            """;
        var output = Replay($"[state]\nlength = 'IF leads THEN last ELSE {field}'", Log).Output;
        Assert.Equal(
            isReported,
            output.Contains($"MOM4117: this rule needs the field '{field}'", StringComparison.Ordinal)
        );
    }

    [Fact]
    public void A_field_named_like_a_constant_is_not_taken_for_it()
    {
        var log = Changed(Zap, "\"match\":1", "\"batch\":1");
        Assert.Contains("both a field and a constant", Replay(Changed(ZapMap, "(match)", "(batch)"), log).Output);
        Assert.Equal(ExitCode.Ok, Replay(Changed(ZapMap, "(match)", "(it.batch)"), log).Code);
    }

    [Theory]
    [InlineData("zap", "\"match\":1}}", "\"match\":1}}{\"logger\":\"copies\"}", "invalid JSON")]
    [InlineData("zap", "\"match\":1}}", "\"mat{\"logger\":\"copies\",\"msg\":\"send\"}", "invalid JSON")]
    [InlineData("zap", "\"data\":\"é=1\"}", "\"data\":\"é", "invalid JSON")]
    [InlineData("docker", "[\\\"a\\\"]}}\\n", "[", "run.log(2,1,2,1): error MOM4101: invalid JSON")]
    [InlineData("compose", "\"state\"", "\"stat\"", "did you mean 'state'?")]
    [InlineData("compose", "{\"state\":{\"length\":1}}", "{\"e\":{\"state\":{}}}", "seems to have one in it")]
    [InlineData("compose", "{\"state\":{\"length\":1}}", "{'state':{'length':1}}", "not a JSON object")]
    public void A_damaged_event_is_not_skipped(string form, string right, string wrong, string message)
    {
        var outcome = Replay(All[form].Map, Changed(All[form].Log, right, wrong));
        Assert.Equal(ExitCode.Input, outcome.Code);
        Assert.Contains(message, outcome.Output);
    }

    [Theory]
    [InlineData("logger != \"http\"", "MOM4102")]
    [InlineData("!(logger == \"http\")", "MOM4102")]
    [InlineData("!retry", "MOM4102")]
    [InlineData("retry == FALSE", "MOM4102")]
    [InlineData("logger == \"http\" => level > 2", "MOM4102")]
    [InlineData("IF retry THEN FALSE ELSE TRUE", "MOM4102")]
    [InlineData("LET name = logger : name != \"http\"", "MOM4116")]
    public void A_negation_does_not_skip_a_line_that_lacks_its_field(string where, string code) =>
        Assert.Contains(
            $"error {code}",
            Replay($"[log]\nWHERE = '{where}'", """{"node":"p1","state":{"length":-1}}""").Output
        );

    [Theory]
    [InlineData("[log]\nnode = 'prefix[0]'", "p2 | ready")]
    [InlineData("[log]\nnode = 'prefix[0]'", "p2 | {\"msg\":\"ready\"}")]
    [InlineData("[log]\nnode = 'prefix[0]'\nWHERE = 'msg == NIL'", "p2 | {\"msg\":\"ready\"}")]
    [InlineData("[log]\nnode = 'prefix[0]'\n[state]\nlength = 'state.length'", "p2 | ready")]
    public void A_node_that_only_other_lines_name_is_not_trusted(string map, string line)
    {
        const string Receipt = """p1 | {"received":{"from":"p2","record":"Gap"},"state":{"length":0}}""";
        Assert.Equal(ExitCode.Ok, Replay(map, $"database | ready\n{Receipt}\n").Code);
        Assert.Contains("no such send", Replay(map, $"{line}\n{Receipt}\n").Output);
    }

    [Theory]
    [InlineData("length = 'status.last'", """{"last":3}""", "'last'")]
    [InlineData("length = 'status.last'", """{"status":{"last":3,"mode":"Busy"}}""", "'status.mode'")]
    [InlineData("length = 'GET(it, \"lats\", 0)'", """{"last":3}""", "'last'")]
    [InlineData("WHERE = 'msg == \"status\"'\nlength = 'last'", """{"last":3}""", "'last'")]
    [InlineData("WHERE = 'status != NIL'\nlength = 'status.last'", """{"status":{"last":3,"a":1}}""", "'status.a'")]
    [InlineData("length = 'IF status == NIL THEN 0 ELSE status.last'", """{"status":{"last":3,"a":1}}""", "'status.a'")]
    [InlineData("WHERE = 'length != NIL'\nlength = 'last'", """{"last":3,"length":4}""", "'length'")]
    [InlineData(
        "length = 'last'\nmode = 'IF length > 0 THEN Busy ELSE Quiet'",
        """{"last":3,"length":4}""",
        "'length'"
    )]
    [InlineData("length = 'last'", "\"last=3\"", "expected an object")]
    [InlineData("length = 'last'", """{"last":3,"length":4}""", "'length'")]
    public void A_reported_field_that_no_rule_reads_is_an_error(string rules, string state, string field) =>
        Assert.Contains(field, Read($"[state]\n{rules}").State(JsonElement.Parse(state), "p1").Problem?.Message);

    [Fact]
    public void A_reported_variable_is_checked_although_another_rule_reads_it() =>
        Assert.Equal(
            ["""{"length":4,"mode":"Busy"}"""],
            Read("[state]\nlength = 'IF mode == Busy THEN 4 ELSE 0'")
                .State(JsonElement.Parse("""{"mode":"Busy"}"""), "p1")
                .Objects
        );

    [Fact]
    public void A_default_needs_a_reported_field_of_its_section() =>
        Assert.Equal(
            ["""{"mode":"Busy"}"""],
            Read("[state]\nlength = 'GET(it, \"last\", 0)'")
                .State(JsonElement.Parse("""{"mode":"Busy"}"""), "p1")
                .Objects
        );

    [Fact]
    public void A_reported_variable_needs_no_rule() =>
        Assert.Equal(
            ["""{"length":3,"mode":"Busy"}"""],
            Read("[state]\nlength = 'last'").State(JsonElement.Parse("""{"last":3,"mode":"Busy"}"""), "p1").Objects
        );

    [Fact]
    public void Files_name_their_nodes_and_a_header_in_an_envelope_names_the_model()
    {
        const string Header =
            """{"format":"mommie-trace","version":1,"plain":true,"setting":"MODEL own { P = { a, b }; Command = { x }; batch = 1; }"}""";
        static string Wrapped(params string[] lines) =>
            string.Concat(lines.Select(line => JsonSerializer.Serialize(new { log = line + "\n" }) + "\n"));
        scratch.Write(
            "logs/a-2027-01-02T10-00-00.000.log",
            Wrapped(Header, """{"called":{"name":"propose","arguments":["a"]}}""")
        );
        scratch.Write("logs/a.log", Wrapped("""{"state":{"length":1}}"""));
        scratch.Write("logs/b.log", Wrapped("""{"state":{"length":0}}"""));
        var map = scratch.Write("run.map", "[log]\nenvelope = 'log'\nnode = 'file'");

        var outcome = Tool.Run(
            "replay",
            scratch.Write("Copies.mommie", LoggerForms.Program),
            scratch.PathOf("logs"),
            "--map",
            map
        );
        Assert.Contains("3 logs merged: 3 events, all valid\n", outcome.Output);
    }

    [Fact]
    public void A_caller_gets_the_records_of_a_message_and_the_state_of_a_node()
    {
        var map = Read(Changed(ZapMap, "\"NIL\"", "\"(Gap(), Stored(batch + COUNT(P MINUS { ME })))\""));
        Assert.Equal(
            ["""{"record":"Gap","value":{}}""", """{"record":"Stored","value":{"count":101}}"""],
            map.Records(JsonElement.Parse("""{"type":"ping"}"""), "p1").Objects
        );
        Assert.Equal(["""{"length":3}"""], map.State(JsonElement.Parse("""{"status":{"last":3}}"""), "p1").Objects);
        Assert.Equal("MOM4116", map.Records(JsonElement.Parse("7"), "p1").Problem?.Code);
    }

    [Fact]
    public void A_rule_for_a_type_may_read_the_value_as_that_type()
    {
        var map = Read("[types]\nEntry = 'IF TRUE THEN it ELSE Entry(0, NIL)'\n[records]\nship = 'Ship(0, entries)'");
        var mapped = map.Records(JsonElement.Parse("""{"type":"ship","entries":[{"index":4,"command":null}]}"""), "p1");
        Assert.Contains("\"index\":4", Assert.Single(mapped.Objects));
    }

    [Fact, Campaign(Campaigns.Fuzz)]
    public void Mutated_maps_and_logs_get_an_error_or_a_translation()
    {
        var forms = All.Values.ToList();
        foreach (var seed in Seeds.Draw(150))
        {
            var random = new Random(seed);
            var (text, log) = forms[random.Next(forms.Count)];
            var map = Read(random.Next(3) == 0 ? text : Mutated(random, text));
            if (map.Diagnostics.Count > 0)
            {
                Assert.All(map.Diagnostics, d =>
                    Assert.True(d.Span is { File: "run.map", StartLine: > 0 }, $"seed {seed}: {d}")
                );
            }
            else
            {
                for (var round = 0; round < 10; round++)
                    ExpectLineForLine(map, round == 0 ? log : Mutated(random, log), seed);
            }

            Seeds.Judged();
        }
    }

    private static void ExpectLineForLine(LogMap map, string log, int seed)
    {
        using var source = new MemoryStream(Encoding.UTF8.GetBytes(log));
        using var target = new MemoryStream();
        if (map.Translate([new("run.log", source)], [target], (_, _) => { }).Any(d => d.Severity == Severity.Error))
            return;
        static int Lines(string text) => Regex.Split(text.TrimEnd(' ', '\t', '\r', '\n'), "\r\n|\r|\n").Length;
        Assert.True(Lines(Encoding.UTF8.GetString(target.ToArray())) <= Lines(log), $"seed {seed}");
        var report = Traces.ReplayLogs(Source, [new("run.log", target)], new() { Model = "two", IsMapped = true });
        Assert.True(report.Accepted || report.Diagnostics.Count > 0, $"seed {seed}");
    }

    private static SourceText Source { get; } = new("Copies.mommie", LoggerForms.Program);

    private static readonly string[] Pieces =
    [
        .. "\" ' ''' \\ \\u \\ud800 \n \r [ ] [[ { } ( ) = # , . : - \0 é 😀 0 -1 1e400 9223372036854775807 null [] {} \"\"".Split(
            ' '
        ),
        .. "it ME NIL P batch WHERE BY Quiet p1 LEN( GET( VALUE( SOME( DIGEST( DOMAIN( Entry( SEQ{} MAP{} || && / .. ==".Split(
            ' '
        ),
        " IN ",
        " WITH { index = it }",
        "LET v = it : ",
        "FORALL v IN 0 .. 3 : ",
        "KNOWN [_, ME, NOONE] Gap",
    ];

    /// <summary>Deletes, repeats, swaps or inserts a few tokens.</summary>
    private static string Mutated(Random random, string text)
    {
        var tokens = Regex.Matches(text, @"\w+|\W").Select(m => m.Value).ToList();
        for (var left = 1 + random.Next(3); left > 0; left--)
        {
            var at = random.Next(tokens.Count);
            var piece = Pieces[random.Next(Pieces.Length)];
            tokens[at] = random.Next(6) switch
            {
                0 => "",
                1 => tokens[random.Next(tokens.Count)],
                2 => string.Concat(Enumerable.Repeat(tokens[at], random.Next(2, 3000))),
                3 => piece + tokens[at],
                _ => piece,
            };
        }

        return string.Concat(tokens);
    }

    private static LogMap Read(string map) => LogMap.Read(Source, new("run.map", map), "two");

    private static string Changed(string text, string old, string replacement)
    {
        Assert.Contains(old, text);
        return text.Replace(old, replacement);
    }

    private Outcome ReplayDirectory(params string[] options) =>
        Tool.Run([
            "replay",
            scratch.Write("Copies.mommie", LoggerForms.Program),
            scratch.PathOf("logs"),
            "--model",
            "two",
            "--map",
            scratch.Write(
                "run.map",
                """
                [log]
                node = "file"
                [nodes]
                node-1 = "p1"
                node-2 = "p2"
                [called]
                WHERE = "data != NIL"
                call = "propose(data)"
                [state]
                length = "last"
                """
            ),
            .. options,
        ]);

    private Outcome Replay(string map, string log, params string[] options) =>
        Tool.Run([
            "replay",
            scratch.Write("Copies.mommie", LoggerForms.Program),
            scratch.Write("run.log", log),
            "--map",
            scratch.Write("run.map", map),
            "--model",
            "two",
            .. options,
        ]);
}
