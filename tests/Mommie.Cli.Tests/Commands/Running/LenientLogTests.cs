using Xunit;

namespace Mommie.Cli.Tests.Commands.Running;

/// <summary>What <c>replay</c> accepts in a concurrent log or with known deviations, and what it still refuses.</summary>
public sealed class LenientLogTests
{
    private const string Program = """
        PROGRAM Board
        ROLE Peer P;
        FAULTS { P RESTART; }
        DURATION tick;
        RECORD Aye { Int round; }
        RECORD Nay { Int round; }
        RECORD News { Int round; SEQ<Int> items; }
        RECORD Idle { }
        NODE Peer IN P {
          VAR Int round <- 0;
          VAR Bool won <- FALSE;
          VAR SEQ<Int> items <- SEQ{};
          INPUT add(Int item);
          OUTPUT added(Int item, Int count);
          FUNCTION Bool isSmall(Int item) = item < 10;
          TRANSITION Add ON add(item) WHERE isSmall(item) && item != 0
          @@{ items <- APPEND(items, item); EMIT added(item, LEN(items)); @@}
          TRANSITION Tell EVERY tick @@{ PUBLISH [ME, P MINUS { ME }, NOONE] News(round, items); @@}
          TRANSITION Begin EVERY tick @@{ round <- round + 1; PUBLISH [ME, P MINUS { ME }, NOONE] Nay(round); @@}
          TRANSITION Follow WHEN [_, ME, NOONE] (Aye | Nay) m WHERE m.round > round @@{ round <- m.round; @@}
          TRANSITION Win WHEN [P >= 2, ME, NOONE] Aye a @@{ won <- TRUE; @@}
          TRANSITION Wait UNLESS [_, ME, NOONE] News WITHIN tick @@{ PUBLISH [ME, P MINUS { ME }, NOONE] Idle(); items <- SEQ{ 0 }; @@}
        }
        MODEL three { P = { p1, p2, p3 }; }
        """;

    private const string Sequential = "{'format':'mommie-trace','version':1,'plain':true,'node':'p1'}";
    private const string Concurrent =
        "{'format':'mommie-trace','version':1,'plain':true,'node':'p1','concurrent':true}";
    private const string Whole = "'round':0,'won':false,'items':[]";
    private const string Lost = "{'state':{" + Whole + "}}";

    public static TheoryData<string[]> Overlapping =>
        new()
        {
            // A send after the state has moved on, soon and much later.
            new[] { Got("Aye", 4), State("'round':4"), Got("Aye", 0), News(0, "") },
            ([Got("Aye", 4), State("'round':4"), Got("Aye", 0), .. Enumerable.Repeat(News(4, ""), 300), News(0, "")]),
            new[] { Add(1), Add(2), Add(3), State("'items':[3,1]"), News(0, "3") },
            new[] { Add(1), State("'items':[1]"), Got("Aye", 1), Added(1, 1) },
            // A round in which the node never got to send.
            new[] { State("'round':1"), Got("Aye", 0), State("'round':1") },
            // A firing that had not yet seen the receipt.
            new[]
            {
                "{'received':{'from':'p2','record':'News','value':{'round':0,'items':[]}}}",
                State("'items':[]"),
                State("'items':[0]"),
            },
            new[]
            {
                Got("Aye", 4),
                State("'round':4"),
                Got("Aye", 5),
                State("'round':5"),
                "{'restart':true,'state':{'round':0}}",
                News(4, ""),
            },
            new[]
            {
                Add(1),
                Add(2),
                State("'items':[1]"),
                State("'items':{'$keep':1,'$append':[2]}"),
                State("'items':{'$keep':2}"),
            },
        };

    public static TheoryData<string[], string> Refused =>
        new()
        {
            { [Got("Aye", 1), State("'won':true"), Got("Aye", 1, "p3")], "the nearest transition is Win" },
            { [Got("Aye", 4), State("'round':4"), News(3, "")], "p1 sends News" },
            { [Add(1), Add(2), State("'items':[2,1]"), Added(1, 1)], "p1.items" },
            { [Add(1), State("'items':[1]"), State("'items':{'$keep':1,'$append':[1]}")], "p1.items" },
        };

    public static TheoryData<string, string[], string> Deviations =>
        new()
        {
            {
                "Tell.items",
                [News(0, "7"), News(0, "8"), News(0, "")],
                "2 times; leaves unchecked the field items of News"
            },
            {
                "Begin.round",
                ["{'sent':{'to':'p2','record':'Nay','value':{'round':7}},'state':{'round':1}}"],
                "1 time"
            },
            { "Add.count", [Add(1), Added(1, 5)], "1 time; leaves unchecked count in the OUTPUT added" },
            {
                "Add.isSmall",
                [Add(11), Added(11, 1), Add(1), Added(1, 2)],
                "1 time; leaves unchecked WHERE isSmall(item)"
            },
            { "Add.item!=0", [Add(0), Added(0, 1)], "1 time" },
            {
                "Follow.round",
                [Got("Aye", 4), State("'round':9"), News(9, ""), Got("Aye", 5), State("'round':9")],
                "1 time"
            },
        };

    [Theory]
    [MemberData(nameof(Overlapping))]
    public void Handlers_may_overlap_only_in_a_concurrent_log(string[] events)
    {
        AssertEnds(ExitCode.Ok, "all valid", Replay([Concurrent, Lost, .. events]));
        Assert.NotEqual(ExitCode.Ok, Replay([Sequential, Lost, .. events]).Code);
    }

    [Theory]
    [MemberData(nameof(Refused))]
    public void A_concurrent_log_still_needs_a_run_of_the_program(string[] events, string expected) =>
        AssertEnds(ExitCode.Refuted, expected, Replay([Concurrent, .. events]));

    [Theory]
    [InlineData("'round':0,'items':[]", "", "", "'variable won'")]
    [InlineData(
        "'round':0,'won':false,'size':0",
        "INPUT",
        "FUNCTION Int size() = LEN(items); INPUT",
        "'variable items'"
    )]
    [InlineData(Whole, "won <- TRUE; @@}", "lease <- tick; @@} DEADLINE lease;", "'deadline lease'")]
    [InlineData(Whole, "won <- TRUE;", "EMIT added(0, 0);", "'output added'")]
    [InlineData(Whole, "MODEL", "INVARIANT Few : FORALL p IN P : COUNT(p.added) < 3 MODEL", "'output added'")]
    public void What_a_concurrent_log_never_shows_is_a_gap(string state, string old, string changed, string gap)
    {
        var program = old == "" ? Program : Program.Replace(old, changed);
        AssertEnds(ExitCode.Undecided, gap, ReplayOf(program, [Concurrent, State(state)], []));
        AssertEnds(ExitCode.Ok, "all valid", Replay([Concurrent, Lost]));
    }

    [Fact]
    public void An_allowed_flag_may_stay_or_be_reset_but_is_never_set()
    {
        string[] wins = [Sequential, Got("Aye", 0), Got("Aye", 0, "p3"), State("'won':true"), Got("Aye", 4)];
        AssertEnds(ExitCode.Ok, "1 time", Replay([.. wins, State("'round':4,'won':false")], "Follow.won"));
        AssertEnds(
            ExitCode.Refuted,
            "p1.won",
            Replay([Sequential, Got("Aye", 4), State("'round':4,'won':true")], "Follow.won")
        );
    }

    [Fact]
    public void A_concurrent_log_may_have_none_of_the_outputs_of_a_loop()
    {
        var program = Program.Replace(
            "TRANSITION Win",
            "VAR Int done <- 0; TRANSITION Apply WHERE done < round REPEATS @@{ done <- done + 1; EMIT added(0, done); @@} TRANSITION Win"
        );
        string[] events = [Concurrent, Lost, Got("Aye", 3), State("'round':3,'done':3")];
        AssertEnds(ExitCode.Ok, "all valid", ReplayOf(program, events, []));

        // Or only the first.
        events = [Concurrent, Lost, Got("Aye", 5), State("'round':5,'done':5"), Added(0, 1)];
        AssertEnds(ExitCode.Ok, "all valid", ReplayOf(program, events, []));
    }

    [Fact]
    public void A_deviation_is_counted_even_if_repeated_firings_stand_in_for_it()
    {
        const string skips = "{'sent':{'to':'p2','record':'Nay','value':{'round':2}},'state':{'round':2}}";
        Assert.DoesNotContain("never occurred", Replay([Sequential, skips], "Begin.round").Output);
    }

    [Fact]
    public void An_allowed_conjunct_is_not_evaluated_after_one_that_is_false()
    {
        var program = Program.Replace("isSmall(item) && item != 0", "item != 0 && 1 / item == 0");
        string[] events = [Sequential, Add(0), Added(0, 1)];
        AssertEnds(ExitCode.Ok, "all valid", ReplayOf(program, events, ["Add.item != 0", "Add.1 / item == 0"]));
    }

    [Theory]
    [MemberData(nameof(Deviations))]
    public void A_known_deviation_is_accepted_and_counted(string name, string[] events, string expected)
    {
        foreach (var header in new[] { Sequential, Concurrent })
        {
            Assert.NotEqual(ExitCode.Ok, Replay([header, Lost, .. events]).Code);
            var outcome = Replay([header, Lost, .. events], name, "Wait.round");
            AssertEnds(ExitCode.Ok, expected, outcome);
            Assert.Contains("allowed Wait.round: never occurred", outcome.Output);
        }
    }

    [Fact]
    public void A_deviation_allows_nothing_else()
    {
        AssertEnds(
            ExitCode.Refuted,
            "round = 0, but the log has 3\n",
            Replay([Sequential, News(3, "7")], "Tell.items")
        );
        AssertEnds(ExitCode.Refuted, "item != 0", Replay([Sequential, Add(0), Added(0, 1)], "Add.isSmall"));

        // A conjunct does not stand for the variable that it reads.
        var guarded = Program
            .Replace("VAR Bool won", "VAR Bool open <- TRUE; VAR Bool won")
            .Replace("Tell EVERY", "Tell WHERE open EVERY");
        AssertEnds(
            ExitCode.Refuted,
            "p1.open",
            ReplayOf(guarded, [Sequential, News(0, ""), State("'open':false")], ["Tell.open"])
        );

        // Tell does not assign the variable that has this field's name.
        AssertEnds(
            ExitCode.Refuted,
            "p1.items",
            Replay([Sequential, News(0, "7"), State("'items':[7]")], "Tell.items")
        );
    }

    [Theory]
    [InlineData("Add.isTiny", "Add.isSmall")]
    [InlineData("Plus.item", "Add, Tell")]
    public void An_unknown_name_is_an_error_that_lists_the_right_ones(string name, string expected) =>
        AssertEnds(ExitCode.Input, expected, Replay([Sequential, Lost], name));

    [Fact]
    public void A_change_cannot_keep_more_than_there_was() =>
        AssertEnds(ExitCode.Input, "between 0 and 0", Replay([Concurrent, State("'items':{'$keep':1}")]));

    [Fact]
    public void A_refusal_names_the_latest_statement_by_its_own_type() =>
        AssertEnds(
            ExitCode.Refuted,
            "m.round = 5, round = 9, m = Nay { round = 5 }",
            Replay([Sequential, Got("Aye", 9), State("'round':9"), Got("Aye", 2), Got("Nay", 5), State("'round':5")])
        );

    private static string Got(string record, int round, string from = "p2") =>
        $"{{'received':{{'from':'{from}','record':'{record}','value':{{'round':{round}}}}}}}";

    private static string News(int round, string items) =>
        $"{{'sent':{{'to':'p2','record':'News','value':{{'round':{round},'items':[{items}]}}}}}}";

    private static string State(string variables) => $"{{'state':{{{variables}}}}}";

    private static string Add(int item) => $"{{'called':{{'name':'add','arguments':[{item}]}}}}";

    private static string Added(int item, int count) =>
        $"{{'outputs':{{'name':'added','arguments':[{item},{count}]}}}}";

    private static void AssertEnds(ExitCode code, string expected, Outcome outcome)
    {
        var text = outcome.Output + outcome.Error;
        Assert.True(
            outcome.Code == code && text.Contains(expected, StringComparison.Ordinal),
            $"{outcome.Code}: {text}"
        );
    }

    private static Outcome Replay(string[] lines, params string[] allowed) => ReplayOf(Program, lines, allowed);

    private static Outcome ReplayOf(string program, string[] lines, string[] allowed)
    {
        using var scratch = new Scratch();
        return Tool.Run([
            "replay",
            scratch.Write("Board.mommie", program),
            scratch.Write("run.ndjson", string.Join('\n', lines).Replace('\'', '"') + "\n"),
            .. allowed.SelectMany(name => new[] { "--allow", name }),
        ]);
    }
}
