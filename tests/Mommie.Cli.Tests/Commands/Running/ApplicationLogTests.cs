using System.Text.Json;
using Mommie.Api;
using Mommie.Cli.Commands;
using Xunit;

namespace Mommie.Cli.Tests.Commands.Running;

/// <summary>Plain logs among an application's own lines, without a header, and with FUNCTIONs in their state.</summary>
public sealed class ApplicationLogTests : IDisposable
{
    private const string Header = "{'format':'mommie-trace','version':1,'plain':true,'model':'two'}";
    private const string Call = "{'node':'p1','called':{'name':'propose','arguments':['a']}}";
    private const string Length = "{'node':'p1','state':{'length':1}}";

    private readonly Scratch scratch = new();

    public void Dispose() => scratch.Dispose();

    [Theory]
    [InlineData("listening on port 80")]
    [InlineData("{1 2 3}")]
    [InlineData("[INFO] state: running, with {1 2}")]
    [InlineData("{'level':'info','msg':'listening'}")]
    [InlineData("{'level':'info','sent':512,'state':'running'}")]
    [InlineData("{'node':'p1','msg':'ready','stage':'init','input':'a.txt'}")]
    [InlineData("{'present':['p1'],'hard_state':{'term':0},'auto-restart':false,'srv_record':'peers'}")]
    public void The_applications_lines_are_skipped_and_counted(string line)
    {
        var report = JsonElement.Parse(Replay([line, Header, Call, line, Length], "--format", "json").Output);
        Assert.Equal(
            ("ok", 2, 2),
            (
                report.GetProperty("verdict").GetString(),
                report.GetProperty("steps").GetInt32(),
                report.GetProperty("skippedLines").GetInt32()
            )
        );
    }

    [Theory]
    [InlineData("p1 | " + Length, "use --map")]
    [InlineData("[" + Length + "]", "not a JSON object")]
    [InlineData("{'level':'info','event':" + Length + "}", "seems to have one in it")]
    [InlineData(@"{'log':'{\'state\':{\'length\':1}}\n'}", "seems to have one in it")]
    [InlineData(@"{'log':'{\u0022state\u0022:{}}'}", "seems to have one in it")]
    [InlineData("{'node':'p1','event':'sent','to':'p2','record':'Gap'}", "seems to have one in it")]
    [InlineData("{'node':'p1','event':'called','name':'propose','arguments':['a']}", "seems to have one in it")]
    [InlineData("{'node':'p1','state.length':1}", "seems to have one in it")]
    [InlineData("{'level':'info','event.sent':{}}", "at the key 'sent'")]
    [InlineData("{'node':'p1','length':2,'mode':'Busy'}", "'length' is a variable")]
    [InlineData("{'ts':1,'level':'info','node':'p1','mode':'Busy'}", "'mode' is a variable")]
    [InlineData("{node: p1, state: {length: 1}}", "invalid JSON")]
    [InlineData("{'state':{'length':1}}", "the field 'node' is missing")]
    [InlineData("{'node':'p1','stat':{'length':1}}", "did you mean 'state'?")]
    [InlineData("{'node':'p1','state':'{}'}", "expected an object")]
    [InlineData("\0\0\0\0", "invalid JSON")]
    [InlineData("{'node':'p1','state':{'indexAt':0}}", "the FUNCTION indexAt has parameters")]
    [InlineData("{'node':'p1','state':{'isAcknowledged':false}}", "reads statements or an EXTERN")]
    public void A_line_that_resembles_an_event_is_an_error(string line, string message)
    {
        var outcome = Replay([Header, Call, line, Length]);
        Assert.Equal(ExitCode.Input, outcome.Code);
        Assert.Contains("(3,1,3,1): error MOM4101", outcome.Output);
        Assert.Contains(message, outcome.Output);
    }

    [Fact]
    public void A_variable_in_a_skipped_line_is_listed_as_ignored() =>
        Assert.Contains(
            "ignored fields: mode\n",
            Replay([Header, Call, "{'node':'p1','msg':'working','mode':'Busy'}", Length]).Output
        );

    [Fact]
    public void A_field_is_not_a_misspelling_of_one_that_the_line_has() =>
        Assert.Contains(
            "ignored fields: @version, states",
            Replay([
                Header.Replace("{", "{'@version':'1',"),
                Call,
                Length.Replace("'node'", "'states':[],'node'"),
            ]).Output
        );

    [Fact]
    public void A_node_that_only_other_lines_name_is_not_trusted()
    {
        const string Receipt = "{'node':'p1','received':{'from':'p2','record':'Gap'},'state':{'length':0}}";
        Assert.Equal(ExitCode.Ok, Replay([Header, Receipt]).Code);
        Assert.Contains("no such send", Replay([Header, "{'node':'p2','msg':'ready'}", Receipt]).Output);
    }

    [Fact]
    public void With_a_model_the_header_is_optional()
    {
        Assert.Contains("--model", Replay([Call, Length]).Output);
        Assert.Contains("2 events of MODEL three, all valid", Replay([Call, Length], "--model", "three").Output);
        Assert.Contains("but --model names three", Replay([Header, Call, Length], "--model", "three").Output);
        Assert.Contains("did you mean 'two'?", Replay([Call, Length], "--model", "twoo").Output);
        Assert.Matches("(?s)MOM4107.*no event.*--map", Replay(["{'log':'ready'}"], "--model", "two").Output);
    }

    [Fact]
    public void Only_a_restart_excuses_a_line_that_was_cut_off()
    {
        string[] killed = [Call, Length, "{'node':'p1','sta", "starting"];
        var restarted = Replay([.. killed, "{'node':'p1','restart':true}", Length], "--model", "two");
        Assert.Matches("(?s)warning MOM4106.*all valid", restarted.Output);
        Assert.Equal(ExitCode.Input, Replay([.. killed, Length], "--model", "two").Code);
    }

    [Theory]
    [InlineData("{'node':'p1','sta{'node':'p1','restart':true}", true)]
    [InlineData("{'node':'p1','sta{'msg':'starting'}\n{'node':'p1','restart':true}", true)]
    [InlineData("{'node':'p1','sta{'msg':'starting'}", false)]
    [InlineData("{'node':'p1','sta" + Length + "\n{'node':'p1','restart':true}", false)]
    [InlineData("{'node':'p1','state':{'node':'p1','restart':true}", false)]
    public void A_restart_excuses_a_cut_line_to_which_the_next_process_has_appended(string lines, bool isExcused) =>
        Assert.Equal(isExcused ? ExitCode.Ok : ExitCode.Input, Replay([Header, Call, Length, lines, Length]).Code);

    [Theory]
    [InlineData("'length':2", "p1.length is 2 instead of")]
    [InlineData("'lastIndex':1", "p1.lastIndex is 1 instead of")]
    [InlineData("'lastIndex':0,'mode':'Quiet'", "MOM4102")]
    public void A_function_must_have_its_logged_value(string state, string message)
    {
        Assert.Equal(ExitCode.Ok, Replay([Header, Call, "{'node':'p1','state':{'length':1,'lastIndex':0}}"]).Code);
        var outcome = Replay([Header, Call, "{'node':'p1','state':{" + state + "}}"]);
        Assert.Equal(ExitCode.Refuted, outcome.Code);
        Assert.Contains(message, outcome.Output);
    }

    [Fact]
    public void A_quorum_that_does_not_match_lists_all_that_the_node_holds()
    {
        const string Program = """
            PROGRAM Learning
            ROLE Peer P;
            RECORD Vote { Int term; }
            NODE Peer IN P {
              OUTPUT won(Int term);
              TRANSITION Win WHEN [P >= 2, ME, NOONE] Vote v @@{ EMIT won(v.term); @@}
            }
            MODEL two { P = { p1, p2, p3 }; }
            """;
        var log = Write([
            Header,
            "{'node':'p1','received':{'from':'p2','record':'Vote','value':{'term':3}}}",
            "{'node':'p1','received':{'from':'p3','record':'Vote','value':{'term':4}}}",
            "{'node':'p1','outputs':{'name':'won','arguments':[4]}}",
        ]);
        Assert.Contains(
            "p1 holds Vote(4) from p3, Vote(3) from p2",
            Tool.Run("replay", scratch.Write("Learning.mommie", Program), log).Output
        );
    }

    [Fact]
    public void An_interrupt_reports_the_valid_prefix()
    {
        using var interrupt = new CancellationTokenSource();
        using var progress = new ReplayProgress(new Terminal { Interrupted = interrupt.Token });
        using var log = File.OpenRead(Write([Header, Call, "ready", Length, Length, Length]));
        var options = new ReplayOptions
        {
            Progress = progress.Show,
            OnValid = (count, total, next) =>
            {
                progress.OnValid(count, total, next);
                if (count == 2)
                    interrupt.Cancel();
            },
        };

        Assert.Throws<OperationCanceledException>(() =>
            Traces.ReplayLogs(new("Copies.mommie", LoggerForms.Program), [new("run.ndjson", log)], options)
        );
        Assert.Contains("the first 2 of 4 events are valid", progress.Interrupted.Message);
        Assert.Equal(5, progress.Interrupted.Span.StartLine);
    }

    private string Write(string[] lines) =>
        scratch.Write("run.ndjson", string.Join('\n', lines).Replace('\'', '"') + "\n");

    private Outcome Replay(string[] lines, params string[] options) =>
        Tool.Run(["replay", scratch.Write("Copies.mommie", LoggerForms.Program), Write(lines), .. options]);
}
