using System.Text;
using System.Text.Json;
using Xunit;

namespace Mommie.Cli.Tests.Commands.Running;

/// <summary>What <c>replay</c> accepts in an implementation's logs, and what it says when it does not.</summary>
public sealed class PlainLogTests
{
    private const string Bank = """
        PROGRAM Bank
        ROLE Client C;
        ROLE Server S;
        FAULTS { S RESTART; C BYZANTINE AT MOST 1; }
        DURATION wait;
        RECORD Pay { Int id; Int amount; }
        RECORD Paid { Int id; }
        RECORD Idle { }
        NODE Client IN C {
          VAR Int next <- 0;
          INPUT pay(Int amount);
          OUTPUT done(Int id);
          TRANSITION Ask ON pay(amount) @@{ next <- next + 1; PUBLISH [ME, S, NOONE] Pay(next, amount); @@}
          TRANSITION Hear WHEN [_, ME, NOONE] Paid p @@{ EMIT done(p.id); @@}
        }
        NODE Server IN S {
          STABLE VAR Int total <- 0;
          TRANSITION Book
          WHEN [c C == 1, ME, NOONE] Pay p
          WHERE p.amount > 0
          @@{
            total <- total + p.amount;
            IF (p.amount < 100) { PUBLISH [ME, c, NOONE] Paid(p.id); }
          @@}
          TRANSITION Wait UNLESS [_, ME, NOONE] Pay WITHIN wait @@{ PUBLISH [ME, C, NOONE] Idle(); @@}
        }
        INVARIANT Small : FORALL s IN S : s.total < 200
        INVARIANT Counted : FORALL c IN HONEST(C) : c.next >= 0
        MODEL one { C = { c }; S = { s, t }; }
        """;

    private const string Header = "{'format':'mommie-trace','version':1,'plain':true}";
    private const string Call = "{'node':'c','called':{'name':'pay','arguments':{'amount':5}}}";
    private const string Ask = "{'node':'c','sent':{'to':'s','record':'Pay','value':{'amount':5,'id':1}}}";
    private const string Receipt = "{'node':'s','received':{'from':'c','record':'Pay','value':{'id':1,'amount':5}}}";
    private const string Reply = "{'node':'s','sent':{'to':'c','record':'Paid','value':{'id':1}}}";
    private const string Replied = "{'node':'c','received':{'from':'s','record':'Paid','value':{'id':1}}}";
    private const string Done = "{'node':'c','outputs':{'name':'done','arguments':[1]}}";
    private const string Total = "{'node':'s','state':{'total':5}}";
    private const string Idle = "{'node':'s','sent':{'to':'c','record':'Idle'}}";

    public static TheoryData<string[]> Valid =>
        new()
        {
            new[] { Call, Ask, Receipt, Reply, Replied, Done },
            new[] { Receipt, Total, Reply, Reply, Receipt, Total },
            new[] { Receipt, Reply, Call, Ask, Ask },
            new[] { Idle, Receipt, Idle },
            new[] { Receipt, Total, "{'node':'s','restart':true}", Receipt, Total, Receipt, Reply, Total },
            new[] { Receipt, Reply, "{'node':'s','sta" + Header, "{'node':'s','restart':tr", Header, Total },
            new[]
            {
                Receipt,
                Total,
                "{'node':'s','restart':true}",
                Total,
                Reply,
                Header,
                Receipt,
                "{'node':'s','state':{'total':10}}",
            },
            new[]
            {
                Receipt,
                "{'node':'s','transition':'Book','bindings':{'c':'c'},'state':{'total':'5'},'time':1.5}",
                Reply,
            },
            new[] { Call, "{'node':'c','dropped':{'name':'pay'}}", Call.Replace("5", "6"), Ask.Replace("5", "6") },
        };

    public static TheoryData<string[], string, string> Invalid =>
        new()
        {
            { [Reply], "(2,1,2,1): error MOM4102: s sends Paid(id = 1) to c", "s holds no such statement" },
            { [Ask], "(2,", "nearest transition is Ask: no call of pay is waiting" },
            {
                [Call, Ask.Replace("'amount':5,'id':1", "'id':5,'amount':1")],
                "(3,",
                "id = 1, but the log has 5; amount = 5, but the log has 1"
            },
            { [Receipt.Replace("5", "0"), Reply], "(3,", "WHERE p.amount > 0 is false with p.amount = 0" },
            { [Receipt.Replace("5", "100"), Reply], "(3,", "IF p.amount < 100 is false with p.amount = 100" },
            { [Receipt, Reply.Replace("'c'", "'t'")], "(3,", "it publishes that to {c}, not to t" },
            {
                [Receipt, Reply, Receipt, Total.Replace("5", "10"), Receipt],
                "(5,",
                "Book: it has fired already for c = c, p = Pay(id = 1, amount = 5)"
            },
            { [Receipt, Reply, Receipt, Reply.Replace("1", "9")], "(5,", "none of those firings does that" },
            { [Receipt, Reply, Total.Replace("5", "6")], "(4,", "s.total is 6 instead of 5" },
            {
                [Receipt, Total, Receipt],
                "(3,",
                "Paid(id = 1) to {c}, which the log does not send before the next receipt, call or restart of s, on line 4"
            },
            {
                [Receipt, Reply, "{'node':'s','restart':true,'state':{'total':0}}"],
                "(4,",
                "total is STABLE, so a restart keeps it"
            },
            { [Receipt, Idle], "(3,", "UNLESS [_, ME, NOONE] Pay matches" },
            {
                [Reply.Replace("'to'", "'from':'t','to'")],
                "(2,",
                "s forwards Paid(id = 1) of t, which it has not received"
            },
            { [Replied, Done, Done], "(4,", "c emits done(1)" },
            { [Call, Receipt], "(3,", "from c, whose log has no such send" },
            { [Call, Ask, Receipt.Replace("'s'", "'t'")], "(4,", "which has sent that only to {s}" },
            { [Replied, Call, Ask, Receipt, Reply], "error MOM4102", "waits for a send that comes later" },
            { ["{'node':'c','restart':true}"], "(2,", "c restarts, which FAULTS does not allow" },
            { [Receipt, "{'node':'s','transition':'Wait'}"], "(3,", "s fires Wait" },
        };

    public static TheoryData<string, string> Malformed =>
        new()
        {
            { Reply.Replace("'id'", "'idd'"), "in sent.value: Paid has no field 'idd'; did you mean 'id'?" },
            { Reply.Replace("'id':1", ""), "the field 'id' of Paid is missing" },
            { Reply.Replace("'id':1", "'id':1,'id':2"), "the key 'id' occurs twice" },
            { Reply.Replace("1", "1.5"), "in sent.value.id: expected a 64-bit integer, found 1.5" },
            { Reply.Replace("sent", "send"), "an event has no field 'send'; did you mean 'sent'?" },
            { Reply.Replace("sent", "published"), "did you mean 'sent'?" },
            { Reply.Replace("'s'", "'S'"), "MODEL one has no principal 'S'" },
            { Total.Replace("total", "sum"), "NODE Server has no variable 'sum'; it has total" },
            { "{'state':{}}", "the field 'node' is missing" },
            { Reply.Replace("'to'", "'state':{},'to'"), "'state' is a field of the event" },
            { "{listening on port 80", "invalid JSON" },
        };

    [Theory]
    [MemberData(nameof(Valid))]
    public void Steps_need_not_match_events(string[] events)
    {
        var (code, output) = Replay(Bank, events);
        Assert.True(code == ExitCode.Ok, output);
    }

    [Theory]
    [MemberData(nameof(Invalid))]
    public void A_refusal_names_the_line_and_the_cause(string[] events, string place, string cause)
    {
        var (code, output) = Replay(Bank, events);
        Assert.True(code == ExitCode.Refuted, output);
        Assert.Contains(place, output.Split('\n')[0]);
        Assert.Contains(cause, output);
    }

    [Theory]
    [MemberData(nameof(Malformed))]
    public void A_malformed_event_is_an_input_error(string line, string message)
    {
        var (code, output) = Replay(Bank, [line]);
        Assert.Equal(ExitCode.Input, code);
        Assert.Contains("run.ndjson(2,", output);
        Assert.Contains(message, output);
    }

    [Fact]
    public void The_summary_says_what_was_not_checked()
    {
        var (_, output) = Replay(Bank, [Receipt, Reply.Replace("{'node'", "{'time':3,'node'")]);
        Assert.EndsWith(
            "2 events of MODEL one, all valid; covers s, and trusts the statements of other nodes\n"
                + "never exercised: Server.Wait\nignored fields: time\n",
            output
        );
        Assert.Equal(ExitCode.Undecided, Replay(Bank, []).Code);
        Assert.Equal(ExitCode.Undecided, Replay(Bank, [Receipt]).Code);
    }

    [Fact]
    public void Only_a_Byzantine_node_may_send_what_its_log_lacks()
    {
        string[] events = [Call, Receipt, Reply];
        Assert.Equal(ExitCode.Refuted, Replay(Bank, events).Code);
        Assert.Equal(ExitCode.Ok, Replay(Bank, [Header.Replace("}", ",'byzantine':['c']}"), .. events]).Code);
        Assert.Equal(ExitCode.Input, Replay(Bank, [Header.Replace("}", ",'byzantine':['t']}"), .. events]).Code);
    }

    [Fact]
    public void An_old_statement_explains_an_event_however_many_have_come_since()
    {
        var ignored = Enumerable
            .Range(2, 400)
            .Select(id => Receipt.Replace("'id':1,'amount':5", $"'id':{id},'amount':7"));
        var windowed = Bank.Replace("UNLESS [_, ME, NOONE] Pay WITHIN", "AFTER");
        Assert.Equal(ExitCode.Ok, Replay(windowed, [Receipt, .. ignored, Reply, Total]).Code);
    }

    [Fact]
    public void A_search_without_end_is_undecided_until_the_transitions_are_named()
    {
        var ticking = Bank.Replace(
            "TRANSITION Wait",
            "TRANSITION Tick EVERY wait @@{ total <- total + 2; @@} TRANSITION Wait"
        );
        var (code, output) = Replay(ticking, [Total], "--max-states", "500");
        Assert.Equal(ExitCode.Undecided, code);
        Assert.Contains("warning MOM4107: s.total is 5", output);
        Assert.Equal(ExitCode.Ok, Replay(ticking, [Total.Replace("5", "40")]).Code);
        Assert.Equal(ExitCode.Refuted, Replay(ticking, [Total.Replace("'state'", "'transition':'Tick','state'")]).Code);
    }

    [Fact]
    public void An_invariant_is_violated_only_in_every_candidate_run()
    {
        const string Coin = """
            PROGRAM Coin
            ROLE Peer P;
            RECORD Tossed { }
            NODE Peer IN P {
              VAR Int side <- 0;
              INPUT toss();
              TRANSITION Toss ON toss() FOR Int s IN { 1, 2 } @@{ side <- s; PUBLISH [ME, P, NOONE] Tossed(); @@}
            }
            INVARIANT NeverOne : FORALL p IN P : p.side != 1
            INVARIANT NeverTwo : FORALL p IN P : p.side != 2
            INVARIANT Never : FORALL p IN P : p.side == 0
            MODEL two { P = { p, q }; }
            """;
        string[] toss =
        [
            "{'node':'q','state':{'side':0}}",
            "{'node':'p','called':{'name':'toss'},'sent':{'to':'q','record':'Tossed'}}",
        ];

        var (code, output) = Replay(Coin, toss, "--invariants");
        Assert.Equal(ExitCode.Refuted, code);
        Assert.Contains("(3,1,3,1): error MOM4108: Never is violated", output);
        Assert.Matches("MOM4109: Never(One|Two) is unchecked: it is false after line 3", output);
        Assert.DoesNotMatch("Never(One|Two) is violated", output);

        // A later event rules the other side out.
        (_, output) = Replay(Coin, [.. toss, "{'node':'p','state':{'side':2}}"], "--invariants");
        Assert.Contains("(3,1,3,1): error MOM4108: NeverTwo is violated", output);
        Assert.Contains("NeverOne", output.Split("holds in")[1]);

        (code, output) = Replay(Coin, toss[1..], "--invariants");
        Assert.Equal(ExitCode.Undecided, code);
        Assert.Contains("Never is unchecked: it reads q, which has no log", output);
        Assert.Equal(ExitCode.Ok, Replay(Coin, toss).Code);
    }

    [Fact]
    public void A_claim_that_may_depend_on_the_order_of_deadlines_is_unchecked()
    {
        const string Timed = """
            PROGRAM Timed
            ROLE Peer P;
            DURATION brief;
            DURATION long;
            ASSUME brief < long;
            NODE Peer IN P {
              DEADLINE first;
              DEADLINE second;
              VAR Bool early <- FALSE;
              INIT @@{ first <- brief; second <- long; @@}
              TRANSITION Notice WHERE PASSED(second) && !PASSED(first) @@{ early <- TRUE; @@}
            }
            INVARIANT InOrder : FORALL p IN P : !p.early
            MODEL one { P = { p }; }
            """;
        var (code, output) = Replay(Timed, ["{'node':'p','state':{'early':true}}"], "--invariants");
        Assert.Equal(ExitCode.Undecided, code);
        Assert.Contains("InOrder is unchecked: it may depend on the order in which deadlines pass", output);
    }

    [Fact]
    public void A_claim_is_judged_in_every_order_that_the_logs_allow()
    {
        const string Turns = """
            PROGRAM Turns
            ROLE Peer P;
            DURATION wait;
            RECORD Free { }
            NODE Peer IN P {
              VAR Bool inside <- FALSE;
              TRANSITION Enter AFTER wait @@{ inside <- TRUE; @@}
              TRANSITION Leave WHERE inside @@{ inside <- FALSE; PUBLISH [ME, P MINUS { ME }, NOONE] Free(); @@}
            }
            INVARIANT Mutex : FORALL a IN P, b IN P : a.inside && b.inside => a == b
            MODEL two { P = { p, q }; }
            """;
        string[] first =
        [
            "{'node':'p','state':{'inside':true}}",
            "{'node':'p','sent':{'to':'q','record':'Free'},'state':{'inside':false}}",
        ];
        const string Second = "{'node':'q','state':{'inside':true}}";
        const string Freed = "{'node':'q','received':{'from':'p','record':'Free'},'state':{'inside':false}}";

        Assert.Contains("MOM4108: Mutex is violated", Replay(Turns, [.. first, Second], "--invariants").Output);
        Assert.Contains(
            "holds in the runs that were tried: Mutex",
            Replay(Turns, [Freed, Second, .. first], "--invariants").Output
        );
    }

    [Fact]
    public void A_state_between_two_firings_of_one_event_counts_in_every_order()
    {
        const string Visits = """
            PROGRAM Visits
            ROLE Peer P;
            DURATION wait;
            RECORD Left { }
            NODE Peer IN P {
              VAR Bool inside <- FALSE;
              TRANSITION Enter AFTER wait @@{ inside <- TRUE; @@}
              TRANSITION Leave WHERE inside @@{ inside <- FALSE; PUBLISH [ME, P, NOONE] Left(); @@}
            }
            INVARIANT Mutex : FORALL a IN P, b IN P : a.inside && b.inside => a == b
            MODEL two { P = { p, q }; }
            """;
        string[] events =
        [
            "{'node':'p','sent':{'to':'q','record':'Left'}}",
            "{'node':'q','sent':{'to':'p','record':'Left'}}",
        ];
        Assert.Contains(
            "Mutex is unchecked: it is false between two firings",
            Replay(Visits, events, "--invariants").Output
        );
    }

    [Theory]
    [InlineData("execute snapshot", 0)]
    [InlineData("snapshot execute", 1)]
    [InlineData("snapshot", 3)]
    [InlineData("", 3)]
    public void No_result_of_an_EXTERN_is_guessed_or_taken_from_another_moment(string calls, int code)
    {
        const string Checkpoints = """
            PROGRAM Checkpoints
            ROLE Server S;
            DURATION wait;
            EXTERN Int execute();
            EXTERN READS Int snapshot();
            NODE Server IN S {
              VAR Int result <- 0;
              VAR Int saved <- -1;
              INPUT idle();
              TRANSITION Run AFTER wait @@{ Int r <- execute(); result <- r; saved <- snapshot(); @@}
            }
            INVARIANT Natural : FORALL s IN S : s.result >= 0
            MODEL one { S = { s }; }
            """;
        var answers = calls
            .Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .Select(f => $"{{'node':'s','answers':{{'call':'{f}','value':1}}}}");
        string[] rest = ["{'node':'s','state':{'saved':1}}", "{'node':'s','called':{'name':'idle'}}"];
        Assert.Equal(code, (int)Replay(Checkpoints, [.. answers, .. rest], "--invariants").Code);
    }

    [Theory]
    [InlineData("restore(9) execute=2", "all valid")]
    [InlineData(
        "restore(9) execute=7",
        "at q, execute() returns 7, but it has returned 2 after the same stateful calls"
    )]
    [InlineData("execute=2", "it calls restore(9)")]
    public void Replicas_with_one_history_have_the_same_results(string calls, string expected)
    {
        const string Transfer = """
            PROGRAM Transfer
            ROLE Peer P;
            TYPE Image;
            EXTERN Int execute();
            EXTERN READS Image snapshot();
            EXTERN RESTORES restore(Image s);
            RECORD State { Image s; }
            NODE Peer IN P {
              INPUT lead();
              TRANSITION Lead ON lead() @@{ execute(); PUBLISH [ME, P MINUS { ME }, NOONE] State(snapshot()); execute(); @@}
              TRANSITION Follow WHEN [_, ME, NOONE] State m @@{ restore(m.s); execute(); @@}
            }
            MODEL two { P = { p, q }; }
            """;
        static string Answer(string call) =>
            call == "restore(9)"
                ? "{'call':'restore','arguments':[9]}"
                : $"{{'call':'{call.Split('=')[0]}','value':{call.Split('=')[1]}}}";
        static string Answers(string all) => $"'answers':[{string.Join(',', all.Split(' ').Select(Answer))}]";
        string[] events =
        [
            "{'node':'p','called':{'name':'lead'},"
                + Answers("execute=1 snapshot=9 execute=2")
                + ",'sent':{'to':'q','record':'State','value':{'s':9}}}",
            "{'node':'q','received':{'from':'p','record':'State','value':{'s':9}}," + Answers(calls) + "}",
        ];
        Assert.Contains(expected, Replay(Transfer, events).Output);
        Assert.Contains(
            expected,
            Replay(Transfer.Replace("TYPE Image;", "TYPE Image; EXTERN Int spare();"), events).Output
        );
    }

    [Fact]
    public void A_claim_holds_in_the_runs_that_were_tried_unless_it_needs_the_crashes()
    {
        string[] events = [Call, Ask, Receipt, Reply, Total, Total.Replace("'s'", "'t'").Replace("5", "0")];
        Assert.Contains(
            "holds in the runs that were tried: Small, Counted\n",
            Replay(Bank, events, "--invariants").Output
        );
        var crashing = Bank.Replace("S RESTART;", "S CRASH;").Replace("FORALL s IN S", "FORALL s IN CORRECT(S)");
        Assert.Contains("Small is unchecked: it uses CORRECT", Replay(crashing, events, "--invariants").Output);
    }

    [Fact]
    public void A_violation_that_rests_on_a_trusted_statement_is_unchecked()
    {
        string[] servers =
        [
            Receipt.Replace("5", "500"),
            Total.Replace("5", "500"),
            Total.Replace("'s'", "'t'").Replace("5", "0"),
        ];
        Assert.Contains(
            "Small is unchecked: it is false in this run, which trusts the statements of c",
            Replay(Bank, servers, "--invariants").Output
        );
        Assert.Contains(
            "Small is violated",
            Replay(Bank, [Header.Replace("}", ",'byzantine':['c']}"), .. servers], "--invariants").Output
        );
    }

    [Theory]
    [InlineData("1 2", 0)]
    [InlineData("1 1 2", 1)]
    [InlineData("2 1", 1)]
    [InlineData("1", 1)]
    public void Stateful_calls_happen_once_and_in_order(string executed, int code)
    {
        const string Machine = """
            PROGRAM Machine
            ROLE Server S;
            DURATION wait;
            EXTERN Bool execute(Int n);
            NODE Server IN S {
              VAR Int last <- 0;
              INPUT idle();
              TRANSITION Run WHERE last < 2 EVERY wait @@{ last <- last + 1; execute(last); @@}
            }
            MODEL one { S = { s }; }
            """;
        var answers = executed
            .Split(' ')
            .Select(n => $"{{'node':'s','answers':{{'call':'execute','arguments':[{n}],'value':true}}}}");
        Assert.Equal(
            code,
            (int)
                Replay(
                    Machine,
                    [.. answers, "{'node':'s','state':{'last':2}}", "{'node':'s','called':{'name':'idle'}}"]
                ).Code
        );
    }

    [Fact]
    public void A_receipt_follows_the_send_to_its_own_receiver()
    {
        const string Cast = """
            PROGRAM Cast
            ROLE Peer P;
            RECORD Go { }
            NODE Peer IN P {
              VAR SET<Peer> told <- {};
              VAR Bool going <- FALSE;
              INPUT tell(SET<Peer> them);
              INPUT idle();
              TRANSITION Tell ON tell(them) @@{ told <- told UNION them; PUBLISH [ME, them, NOONE] Go(); @@}
              TRANSITION Start WHEN [_, ME, NOONE] Go @@{ going <- TRUE; @@}
            }
            INVARIANT Told : FORALL a IN P : a.going => EXISTS b IN P : a IN b.told
            MODEL three { P = { p, q, r }; }
            """;
        static string Tell(string to, string told) =>
            $"{{'node':'p','called':{{'name':'tell','arguments':[{to}]}},'sent':{{'to':{to},'record':'Go'}},'state':{{'told':{told},'going':false}}}}";
        static string Hear(string node) =>
            $"{{'node':'{node}','received':{{'from':'p','record':'Go'}},'state':{{'told':[],'going':true}}}}";
        string[] events = [Tell("['q']", "['q']"), Tell("['q','r']", "['q','r']"), Hear("q"), Hear("r")];
        var (code, output) = Replay(Cast, events, "--invariants");
        Assert.Equal(ExitCode.Ok, code);
        Assert.Contains("holds in the runs that were tried", output);
    }

    [Fact]
    public void A_record_that_does_not_name_its_receiver_is_sent_to_the_right_one()
    {
        const string Acks = """
            PROGRAM Acks
            ROLE Peer P;
            DURATION wait;
            RECORD Query { }
            RECORD Done { }
            NODE Peer IN P {
              VAR Int served <- 0;
              VAR Bool closed <- FALSE;
              TRANSITION Answer WHEN [x P == 1, ME, NOONE] Query @@{ served <- served + 1; PUBLISH [ME, x, NOONE] Done(); @@}
              TRANSITION Close AFTER wait @@{ closed <- TRUE; PUBLISH [ME, P MINUS { ME }, NOONE] Done(); @@}
            }
            MODEL three { P = { p, q, r }; }
            """;
        static string Query(string from) => $"{{'node':'p','received':{{'from':'{from}','record':'Query'}}}}";
        static string Send(string to, int served) =>
            $"{{'node':'p','sent':{{'to':{to},'record':'Done'}},'state':{{'served':{served},'closed':false}}}}";
        string[] first = [Query("q"), Send("'q'", 1), Query("r")];

        Assert.Equal(ExitCode.Refuted, Replay(Acks, [.. first, Send("'q'", 2), Query("q")]).Code);

        // The broadcast looks like a retransmission, until a later event shows that it was not.
        string[] closing =
        [
            Send("'r'", 2),
            "{'node':'p','sent':{'to':['q','r'],'record':'Done'}}",
            Query("q"),
            "{'node':'p','state':{'closed':true}}",
        ];
        Assert.Equal(ExitCode.Ok, Replay(Acks, [.. first, .. closing, Query("r")]).Code);
    }

    [Theory]
    [InlineData("OPTION<OPTION<Int>>", "SOME(NIL)", "[null]", "null")]
    [InlineData("OPTION<OPTION<Int>>", "SOME(SOME(7))", "[7]", "[null]")]
    [InlineData("OPTION<SEQ<Int>>", "SOME(SEQ{})", "[]", "null")]
    [InlineData("SET<Int>", "{ 1, 2 }", "[2,1]", "null")]
    [InlineData("SEQ<Int>", "SEQ{ 1, 2 }", "[1,2]", "[2,1]")]
    [InlineData("(Int, Peer)", "(1, ME)", "[1,'p']", "[1,'q']")]
    [InlineData("MAP<Int, Colour>", "MAP{ 1: Red, 2: Blue }", "{'2':'Blue','1':'Red'}", "[[1,'Blue'],[2,'Red']]")]
    [InlineData("MAP<Pair, Bool>", "MAP{ Pair(1, 2): TRUE }", "[[{'b':2,'a':1},true]]", "[[{'b':1,'a':2},true]]")]
    [InlineData("DIGEST<Pair>", "DIGEST(Pair(1, 2))", "{'of':{'a':1,'b':2}}", "'9f86'")]
    [InlineData("Int", "9007199254740993", "9007199254740993", "9007199254740992")]
    public void Values_are_decoded_by_type(string type, string value, string right, string wrong)
    {
        var program = $$"""
            PROGRAM Values
            ROLE Peer P;
            ENUM Colour { Red, Blue }
            RECORD Pair { Int a; Int b; }
            NODE Peer IN P { VAR {{type}} v <- {{value}}; }
            MODEL two { P = { p, q }; }
            """;
        Assert.Equal(ExitCode.Ok, Replay(program, ["{'node':'p','state':{'v':" + right + "}}"]).Code);
        Assert.Equal(ExitCode.Refuted, Replay(program, ["{'node':'p','state':{'v':" + wrong + "}}"]).Code);
    }

    [Theory]
    [InlineData("\r\n", "utf-8")]
    [InlineData("\r", "utf-8")]
    [InlineData("\r\n", "utf-16")]
    public void Line_ends_and_encodings_keep_the_verdict_and_the_line(string lineEnd, string encoding)
    {
        using var place = new Scratch();
        var padded = Total.Replace("5", "0").Replace("{'node'", $"{{'padding':'{new string('é', 777)}','node'");
        string[] lines =
        [
            Header,
            .. Enumerable.Repeat(padded, 200),
            padded.Replace("é", new string('x', 300)),
            "",
            Reply,
        ];
        File.WriteAllText(
            place.PathOf("run.NDJSON"),
            string.Join(lineEnd, lines).Replace('\'', '"'),
            Encoding.GetEncoding(encoding)
        );
        var result = Tool.Run("replay", place.Write("Bank.mommie", Bank), place.Root, "--no-invariants");
        Assert.Contains("run.NDJSON(204,1,204,1): error MOM4102: s sends Paid", result.Output);
    }

    [Fact]
    public void Logs_of_single_nodes_are_merged_and_may_end_within_a_line()
    {
        using var place = new Scratch();
        var program = place.Write("Bank.mommie", Bank);
        place.Write(
            "c.ndjson",
            Json([
                Header.Replace("}", ",'node':'c'}"),
                .. new[] { Call, Ask, Replied, Done }.Select(e => e.Replace("'node':'c',", "")),
            ])
        );
        place.Write("s.jsonl", Json([Header, Receipt, Reply]) + "{\"node\":\"s\",\"sta");
        var result = Tool.Run("replay", program, place.Root, "--no-invariants");
        Assert.Equal(ExitCode.Ok, result.Code);
        Assert.Contains("s.jsonl(4,1,4,1): warning MOM4106", result.Output);
        Assert.Contains("2 logs merged: 6 events, all valid", result.Output);

        place.Write("old.ndjson", Json([Header, Total]));
        Assert.Contains("error MOM4105", Tool.Run("replay", program, place.Root).Output);
    }

    [Fact]
    public void The_page_shows_the_run_up_to_the_refusal()
    {
        using var place = new Scratch();
        var page = place.PathOf("run.html");
        Replay(Bank, [Call, Ask, Receipt, Reply, Total.Replace("5", "6"), Replied, Done], "--html", page);
        var html = File.ReadAllText(page);
        Assert.Contains("replay stops at line 6", html);
        Assert.Contains("s.total is 6 instead of 5", html);
        Assert.Contains("Paid(id: 1)", html);
        Assert.DoesNotContain("done(1)", html);
    }

    [Fact]
    public void The_schema_has_the_fields_that_replay_reads()
    {
        using var schema = JsonDocument.Parse(File.ReadAllText(Repository.PathOf("docs/log.schema.json")));
        var fields = schema
            .RootElement.GetProperty("$defs")
            .GetProperty("event")
            .GetProperty("properties")
            .EnumerateObject()
            .Select(p => p.Name)
            .ToList();
        var empty = string.Concat(fields.Where(f => f != "node").Select(f => $",'{f}':null"));
        var (code, output) = Replay(Bank, [Receipt, Reply, $"{{'node':'s'{empty}}}"]);
        Assert.Equal(ExitCode.Ok, code);
        Assert.DoesNotContain("ignored", output);
        Assert.Equal(11, fields.Count);
    }

    private static string Json(string[] lines) => string.Concat(lines.Select(line => line.Replace('\'', '"') + "\n"));

    /// <summary>Most tests log only some nodes, so the claims are left out unless a test asks for them.</summary>
    private static (ExitCode Code, string Output) Replay(string program, string[] events, params string[] options)
    {
        using var place = new Scratch();
        var result = Tool.Run([
            "replay",
            place.Write("P.mommie", program),
            place.Write("run.ndjson", Json([Header, .. events])),
            .. options.Contains("--invariants") ? options : ["--no-invariants", .. options],
        ]);
        return (result.Code, result.Output);
    }
}
