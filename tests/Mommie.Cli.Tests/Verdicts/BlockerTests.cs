using Xunit;

namespace Mommie.Cli.Tests.Verdicts;

/// <summary>The <c>stuck</c> lines and <c>why</c> name what is in the way.</summary>
public sealed class BlockerTests
{
    // The client needs two rounds of replies, and a greeting that it takes only after the data.
    private static string Rounds(string next, string answer, string claim = "c.round == 2") =>
        $$"""
            PROGRAM Rounds
            ROLE Client C;
            ROLE Server S;
            CONST Bool legacy;
            RECORD Ask { Int r; }
            RECORD Reply { Int r; }
            RECORD Shortcut { }
            RECORD Hello { }
            RECORD Data { }
            LINK Hello, Data;
            NODE Client IN C {
              VAR Int round <- 0;
              VAR Bool got <- FALSE;
              VAR Bool ready <- FALSE;
              INPUT jump(Int to);
              INIT @@{ PUBLISH [ME, S, NOONE] Ask(0); @@}
              TRANSITION Next WHEN [S >= 2, ME, NOONE] {{next}} @@{ round <- round + 1; PUBLISH [ME, S, NOONE] Ask(round); @@}
              TRANSITION Legacy WHERE round == 1 && legacy @@{ round <- 2; @@}
              TRANSITION Cut WHEN [_, ME, NOONE] Shortcut @@{ round <- 2; @@}
              TRANSITION Jump ON jump(to) WHERE ready && to > round @@{ got <- FALSE; @@}
              TRANSITION Greet WHEN [_, ME, NOONE] Hello WHERE got @@{ ready <- TRUE; @@}
              TRANSITION Take WHEN [_, ME, NOONE] Data @@{ got <- TRUE; @@}
            }
            NODE Server IN S {
              VAR Bool busy <- FALSE;
              INIT @@{ IF (ME == ORDER(S)[0]) { PUBLISH [ME, C, NOONE] Hello(); PUBLISH [ME, C, NOONE] Data(); } @@}
              TRANSITION Answer WHEN [c C == 1, ME, NOONE] Ask a WHERE !busy && a.r < 2
              @@{ {{answer}} IF (legacy) { PUBLISH [ME, c, NOONE] Shortcut(); } @@}
            }
            PROPERTY Ends : FORALL c IN C : EVENTUALLY {{claim}}
            MODEL m { C = { c1 }; S = { s1, s2 }; legacy = FALSE; }
            """;

    private const string Reply = "PUBLISH [ME, c, NOONE] Reply(a.r);";
    private const string InPattern = "Reply m {{ r == round; }}";

    private static string[] Stuck(string program)
    {
        var run = Tool.RunWith(program, "verify", "-");
        Assert.True(run.Code == ExitCode.Refuted, run.Output);
        var lines = run.Output.Split('\n').SkipWhile(line => !line.StartsWith("  stuck:", StringComparison.Ordinal));
        return
        [
            .. lines
                .TakeWhile(line => !line.StartsWith("  the run", StringComparison.Ordinal))
                .Select(line => line[9..]),
        ];
    }

    [Theory]
    [InlineData(InPattern)]
    [InlineData("Reply m WHERE m.r == round")]
    public void A_transition_that_has_fired_is_named_with_the_issuer_that_it_lacks(string next)
    {
        var stuck = Stuck(Rounds(next, Reply + " busy <- ME == ORDER(S)[1];"));

        Assert.Equal(2, stuck.Length);
        Assert.Matches("^c1.Next never fires again: WHEN .* has 1 of 2 issuers: s1; it lacks s2$", stuck[0]);
        Assert.Equal("s2.Answer never fires again: WHERE !busy is false with busy = TRUE", stuck[1]);
    }

    [Fact]
    public void A_pattern_without_a_match_shows_what_was_published_instead() =>
        Assert.EndsWith(
            "matches nothing with round = 1; published to it: Reply(0) from s1 and s2",
            Stuck(Rounds(InPattern, "PUBLISH [ME, c, NOONE] Reply(0);"))[0]
        );

    [Fact]
    public void A_trigger_that_binds_nothing_new_is_the_cause() =>
        Assert.EndsWith(
            "its trigger holds, but binds nothing new",
            Assert.Single(Stuck(Rounds("Reply {{ r == round; }}", Reply)))
        );

    [Fact]
    public void A_message_is_named_with_the_one_that_it_waits_behind() =>
        Assert.Equal(
            [
                "c1.Greet never fires: WHERE got is false with got = FALSE",
                "c1.Take never fires: Data() from s1 waits behind Hello()",
            ],
            Stuck(Rounds(InPattern, Reply, "c.ready"))
        );

    // Three handlers refuse an old Note, and would fill the lines.
    [Theory]
    [InlineData("WHERE !held && round == 1 REPEATS")]
    [InlineData("WHERE !held AFTER patience")]
    public void A_transition_without_WHEN_that_has_an_occasion_comes_before_old_statements(string trigger)
    {
        var program = $$"""
            PROGRAM Held
            ROLE Node N;
            DURATION patience;
            RECORD Note { Int r; }
            NODE Node IN N {
              VAR Int round <- 1;
              VAR Bool held <- TRUE;
              INIT @@{ PUBLISH [ME, N, NOONE] Note(0); @@}
              TRANSITION A WHEN [_, ME, NOONE] Note m WHERE m.r > round @@{ round <- 2; @@}
              TRANSITION B WHEN [_, ME, NOONE] Note m WHERE m.r == round @@{ round <- 2; @@}
              TRANSITION C WHEN [_, ME, NOONE] Note m WHERE m.r >= round @@{ round <- 2; held <- FALSE; @@}
              TRANSITION Resume {{trigger}} @@{ round <- 2; @@}
            }
            PROPERTY Ends FAIR patience : FORALL n IN N : EVENTUALLY n.round == 2
            MODEL m { N = { n1 }; }
            """;

        Assert.Equal("n1.Resume never fires: WHERE !held is false with held = TRUE", Stuck(program)[0]);
    }

    private static string Door(string transition) =>
        $$"""
            PROGRAM Door
            ROLE Node N;
            CONST Bool manual;
            CONST SET<Node> keepers;
            RECORD Knock { Int times; }
            FUNCTION Bool permits(Bool flag, Int load) = flag && load < 9;
            NODE Node IN N {
              VAR Bool open <- FALSE;
              VAR SET<Int> loads <- { 1, 2 };
              INIT @@{ PUBLISH [ME, N, NOONE] Knock(1); @@}
              TRANSITION Force {{transition}} @@{ open <- TRUE; @@}
              TRANSITION Open WHEN [_, ME, NOONE] Knock k WHERE EXISTS load IN loads : load < k.times @@{ open <- TRUE; @@}
            }
            PROPERTY Opens : FORALL n IN N : EVENTUALLY n.open
            MODEL m { N = { n1 }; manual = FALSE; keepers = {}; }
            """;

    [Theory]
    [InlineData("WHERE permits(manual, COUNT(loads))")]
    [InlineData("WHERE IF manual THEN !open ELSE FALSE")]
    [InlineData("WHERE LET allowed = manual : allowed && !open")]
    [InlineData("WHEN [_, ME, NOONE] Knock k {{ WHERE manual; }}")]
    [InlineData("FOR Node keeper IN keepers")]
    [InlineData("WHEN [keeper keepers == 1, ME, NOONE] Knock")]
    [InlineData("WHEN [N >= 2, ME, NOONE] Knock")]
    public void A_transition_is_left_out_however_the_constants_switch_it_off(string trigger) =>
        Assert.StartsWith("n1.Open never fires", Assert.Single(Stuck(Door(trigger))));

    [Fact]
    public void A_false_condition_shows_no_value_for_a_name_that_it_binds() =>
        Assert.EndsWith("is false with loads = {1, 2}, k = Knock(1)", Assert.Single(Stuck(Door("WHERE manual"))));

    // Only the last of the 6,400 matches passes the first condition.
    [Fact]
    public void A_condition_is_not_called_false_for_matches_that_were_not_tried()
    {
        static string Pairs(int most) =>
            $"FOR Int a IN 1 .. {most} FOR Int b IN 1 .. {most} WHERE a + b == {2 * most} && a < COUNT(loads)";

        Assert.Contains(Stuck(Door(Pairs(80))), line =>
            line.EndsWith("; only the first 5,000 matches were tried", StringComparison.Ordinal)
        );
        Assert.Contains(Stuck(Door(Pairs(8))), line =>
            line.EndsWith("is false with a = 8, COUNT(loads) = 2, loads = {1, 2}", StringComparison.Ordinal)
        );
    }

    // Two issuers agree only on the last of the 6,400 matches, and each of the others has one.
    [Fact]
    public void A_count_of_issuers_says_if_matches_were_not_tried()
    {
        static string Count(int most) =>
            Stuck(
                $$"""
                PROGRAM Tally
                ROLE Client C;
                ROLE Server S;
                RECORD Vote { Int sum; }
                NODE Server IN S {
                  INIT @@{ PUBLISH [ME, C, NOONE] Vote(IF ME == ORDER(S)[0] THEN 0 ELSE 1); @@}
                }
                NODE Client IN C {
                  VAR Bool done <- FALSE;
                  TRANSITION Count WHEN [S >= 3, ME, NOONE] Vote v FOR Int a IN 1 .. {{most}} FOR Int b IN 1 .. {{most}}
                  WHERE v.sum == 0 || a + b == {{2 * most}} @@{ done <- TRUE; @@}
                }
                PROPERTY Ends : FORALL c IN C : EVENTUALLY c.done
                MODEL m { C = { c1 }; S = { s1, s2, s3 }; }
                """
            )[0];

        Assert.EndsWith("has 2 of 3 issuers: s2, s3; it lacks s1", Count(8));
        Assert.EndsWith("; only the first 5,000 matches were tried", Count(80));
    }

    [Fact]
    public void A_message_that_a_link_has_lost_comes_first()
    {
        const string Program = """
            PROGRAM Call
            ROLE Peer P;
            RECORD Ring { }
            RECORD Answer { }
            LINK Ring;
            NODE Peer IN P {
              VAR Bool rang <- FALSE;
              VAR Bool heard <- FALSE;
              INPUT dial();
              TRANSITION Dial ON dial() @@{ rang <- TRUE; PUBLISH [ME, P MINUS { ME }, NOONE] Ring(); @@}
              TRANSITION Lift WHEN [p P == 1, ME, NOONE] Ring @@{ PUBLISH [ME, p, NOONE] Answer(); @@}
              TRANSITION Hear WHEN [_, ME, NOONE] Answer @@{ heard <- TRUE; @@}
            }
            PROPERTY Heard : FORALL p IN P : p.rang LEADSTO p.heard
            MODEL m { P = { p1, p2 }; LOSSES AT MOST 1; INPUT dial AT MOST 1; }
            """;

        Assert.Equal("p2.Lift never fires: Ring() was lost, and p1 does not publish it again", Stuck(Program)[0]);
    }

    [Theory]
    [InlineData("RELAY [n, _, B] Deed {{ d; }} TO B;")]
    [InlineData("PUBLISH [ME, B, NOONE] Cover() CITING [n, _, B] Deed {{ d; }};")]
    public void The_transition_that_would_forward_a_statement_is_named(string forward)
    {
        var program = $$"""
            PROGRAM Sale
            ROLE Notary N;
            ROLE Agent A;
            ROLE Buyer B;
            RECORD Deed { }
            RECORD Cover { }
            NODE Notary IN N { INIT @@{ PUBLISH [ME, A, B] Deed(); @@} }
            NODE Agent IN A {
              VAR Bool paid <- FALSE;
              TRANSITION Pass WHEN [n N == 1, ME, B] Deed d WHERE paid @@{ {{forward}} @@}
            }
            NODE Buyer IN B {
              VAR Bool owns <- FALSE;
              TRANSITION Take WHEN [n N == 1, _, B] Deed @@{ owns <- TRUE; @@}
            }
            PROPERTY Sold : FORALL b IN B : EVENTUALLY b.owns
            MODEL m { N = { n1 }; A = { a1 }; B = { b1 }; }
            """;

        Assert.Contains("a1.Pass never fires: WHERE paid is false with paid = FALSE", Stuck(program));
    }

    [Fact]
    public void A_transition_that_has_fired_in_vain_is_named() =>
        Assert.Contains(Stuck(Rounds(InPattern, $"IF (a.r == 0 || ME == ORDER(S)[0]) {{ {Reply} }}")), line =>
            line.StartsWith("s2.Answer never fires again: it had no effect in step ", StringComparison.Ordinal)
        );

    // The servers have 2^25 subsets.
    [Fact]
    public void Why_does_not_list_the_parts_of_a_large_quorum()
    {
        string[] servers = [.. Enumerable.Range(1, 25).Select(i => $"s{i}")];
        using var scratch = new Scratch();
        var program = scratch.Write(
            "Crowd.mommie",
            $$"""
            PROGRAM Crowd
            ROLE Client C;
            ROLE Server S;
            RECORD Vote { }
            NODE Client IN C { VAR Int n <- 0; TRANSITION Count WHEN [S >= 25, ME, NOONE] Vote v @@{ n <- n + 1; @@} }
            NODE Server IN S { INIT @@{ PUBLISH [ME, C, NOONE] Vote(); @@} }
            MODEL m { C = { c1 }; S = { {{string.Join(", ", servers)}} }; }
            """
        );
        var commands = string.Concat(servers.Select(s => $"{s}.INIT\n")) + "c1.Count\nwhy c1.Count\n";

        Assert.Contains("c1.Count: Count has fired already", Tool.RunWith(commands, "explore", program).Output);
    }

    [Fact]
    public void Why_names_conditions_and_queues_and_what_is_switched_off_only_on_request()
    {
        using var scratch = new Scratch();
        var program = scratch.Write("Rounds.mommie", Rounds(InPattern, Reply));

        var all = Tool.RunWith("c1.INIT\ns1.INIT\nwhy c1\n", "explore", program).Output;

        Assert.Contains("c1.Take: Data() from s1 waits behind Hello()", all);
        Assert.Contains("c1.Jump: WHERE ready is false", all);
        Assert.DoesNotContain("Legacy", all);
        Assert.Contains(
            "c1.Legacy: WHERE legacy is false",
            Tool.RunWith("c1.INIT\nwhy c1.Legacy\n", "explore", program).Output
        );
    }
}
