using Xunit;

namespace Mommie.Cli.Tests.Commands.Running;

/// <summary>Tagged traces that other tools write, with their own order of keys and members.</summary>
public sealed class TaggedValueTests
{
    private const string Journal = """
        PROGRAM Journal
        ROLE Writer W;
        ROLE Reader R;
        RECORD Entry { Int term; Int index; String note; SET<Int> tags; }
        NODE Writer IN W {
          INPUT append(String note);
          TRANSITION Append ON append(note) @@{ PUBLISH [ME, R, NOONE] Entry(7, 1, note, { 1, 2 }); @@}
        }
        NODE Reader IN R {
          VAR Int latest <- 0;
          TRANSITION Read WHEN [_, ME, NOONE] Entry e WHERE e.term > 0 && e.note != "" @@{ latest <- e.term; @@}
        }
        INVARIANT Young : FORALL r IN R : r.latest < 5
        INVARIANT Natural : FORALL r IN R : r.latest >= 0
        MODEL one { W = { w }; R = { r }; }
        """;

    private const string Header =
        "{'format':'mommie-trace','version':1,'program':'Journal','file':'','sha256':'','model':'one','open':true,'start':{}}";
    private const string Fields = "'term':7,'index':1,'note':NOTE,'tags':{'set':[1,2]}";
    private const string Sorted = "'index':1,'note':NOTE,'tags':{'set':[2,1]},'term':7";
    private const string Read = "{'step':3,'kind':'transition','node':'r','transition':'Read'}";

    [Theory]
    [InlineData(Sorted, 0, "all valid")]
    [InlineData("'index':7,'term':1,'note':NOTE,'tags':{'set':[1,2]}", 1, "publishes Entry(1, 7, ")]
    [InlineData("'colour':7,'index':1,'note':NOTE,'tags':{'set':[1,2]}", 1, "Entry has no field 'colour'")]
    public void Fields_are_matched_by_name(string fields, int code, string message)
    {
        var result = Replay([
            [Header, Append(fields)],
        ]);
        Assert.Equal(code, (int)result.Code);
        Assert.Contains(message, result.Output);
    }

    [Fact]
    public void A_string_may_have_quotes_and_a_statement_may_be_published_again()
    {
        var append = Append(Fields, """'say \'hi\', twice'""");
        Assert.Equal(
            ExitCode.Ok,
            Replay([
                [Header, append, append],
            ]).Code
        );
    }

    [Fact]
    public void Nodes_may_write_a_statement_in_different_orders()
    {
        string Of(string node) => Header.Replace("'open'", $"'nodes':['{node}'],'open'");
        Assert.Equal(
            ExitCode.Ok,
            Replay(
                [
                    [Of("r"), Deliver(Sorted), Read],
                    [Of("w"), Append(Fields)],
                ],
                "--no-invariants"
            ).Code
        );
    }

    [Fact]
    public void A_step_without_bindings_is_refused_for_its_false_condition() =>
        Assert.Contains(
            "WHERE e.note != \"\" is false",
            Replay([
                [Header, Append(Fields, "''"), Deliver(Fields, "''"), Read],
            ]).Output
        );

    [Fact]
    public void A_real_run_without_steps_is_undecided() =>
        Assert.Equal(
            ExitCode.Undecided,
            Replay([
                [Header],
            ]).Code
        );

    [Fact]
    public void Invariants_are_checked_unless_an_option_turns_that_off()
    {
        string[] run = [Header, Append(Fields), Deliver(Fields), Read];
        Assert.Equal(ExitCode.Ok, Replay([run], "--no-invariants").Code);
        var (code, output) = Replay([run]);
        Assert.Equal(ExitCode.Refuted, code);
        Assert.Contains("(4,1,4,1): error MOM4108: Young is violated", output);
        Assert.Contains("holds in the runs that were tried: Natural", output);
    }

    private static string Statement(string fields, string note) =>
        "{'issuer':'w','verifiers':['r'],'record':'Entry','value':{'record':'Entry','fields':{"
        + fields.Replace("NOTE", note)
        + "}}}";

    private static string Append(string fields, string note = "'a'") =>
        $"{{'step':1,'kind':'transition','node':'w','transition':'Append','bindings':[{{'name':'note','value':{note}}}],'published':[{Statement(fields, note)}]}}";

    private static string Deliver(string fields, string note = "'a'") =>
        $"{{'step':2,'kind':'deliver','node':'r','transition':'','used':[{Statement(fields, note)}]}}";

    private static (ExitCode Code, string Output) Replay(string[][] traces, params string[] options)
    {
        using var place = new Scratch();
        var files = traces.Select((lines, i) => place.Write($"{i}.jsonl", string.Join('\n', lines).Replace('\'', '"')));
        var result = Tool.Run(["replay", place.Write("Journal.mommie", Journal), .. files, .. options]);
        return (result.Code, result.Output);
    }
}
