using Xunit;

namespace Mommie.Cli.Tests.Verdicts;

/// <summary>INVARIANTs with OLD and RESTARTING, in every command that judges claims.</summary>
public sealed class StepClaimTests : IDisposable
{
    private const string TermRises = "INVARIANT TermRises : FORALL s IN S : s.term >= OLD(s.term)";
    private const string CommitRises = "INVARIANT CommitRises : FORALL s IN S : s.commit >= OLD(s.commit)";
    private const string Exempt = "INVARIANT Exempt : RESTARTING || FORALL s IN S : s.commit >= OLD(s.commit)";
    private const string Forgets = "INVARIANT Forgets : RESTARTING => FORALL s IN S : s.term == 0";
    private const string Announced =
        "INVARIANT Announced : FORALL s IN S : s.term != OLD(s.term) => "
        + "PUBLISHED [s, _, _] Term(s.term) && LET t = s.term : !OLD(PUBLISHED [s, _, _] Term(t))";
    private const string Header = "{'format':'mommie-trace','version':1,'plain':true}";

    private readonly Scratch scratch = new();

    public void Dispose() => scratch.Dispose();

    private string Save(string claims, string guard = "t > term") =>
        scratch.Write(
            "Terms.mommie",
            $$"""
            PROGRAM Terms
            ROLE Server S;
            FAULTS { S RESTART; }
            RECORD Term { Int t; }
            NODE Server IN S {
              STABLE VAR Int term <- 0;
              VAR Int commit <- 0;
              VAR Int idle <- 0;
              INPUT hear(Int t);
              TRANSITION Hear ON hear(t) WHERE {{guard}}
              @@{ term <- t; commit <- commit + 1; PUBLISH [ME, S, NOONE] Term(t); @@}
            }
            MODEL two { S = { s1, s2 }; INPUT hear AT MOST 2; }
            {{claims}}
            """
        );

    private string SaveLog(params string[] events) =>
        scratch.Write("run.ndjson", string.Join('\n', events.Prepend(Header)).Replace('\'', '"') + "\n");

    private static void Expect(ExitCode code, string pattern, Outcome outcome)
    {
        Assert.Matches(pattern, outcome.Output + outcome.Error);
        Assert.Equal(code, outcome.Code);
    }

    private Outcome Simulate(string program, params string[] options)
    {
        var deployment = scratch.Write(
            "lan.deploy",
            "DEPLOYMENT lan FOR Terms\n[Principals]\n  s1 : Server;\n  s2 : Server;\n[Authentication]\n  S <-> S : HMAC-SHA256;\n"
        );
        return Tool.Run(["simulate", program, "--deployment", deployment, .. options]);
    }

    [Theory]
    [InlineData("verify", "holds in MODEL two")]
    [InlineData("prove", "TermRises +proved for every size")]
    public void A_restart_is_a_step_unless_it_is_exempt(string command, string verdict)
    {
        Expect(ExitCode.Ok, verdict, Tool.Run(command, Save($"{TermRises}\n{Exempt}")));
        Expect(ExitCode.Refuted, @"(?s)CommitRises is violated.*s\d: restarts", Tool.Run(command, Save(CommitRises)));
        Expect(
            ExitCode.Refuted,
            @"(?s)Exempt is violated.*OLD\(s.commit\) = 0",
            Tool.Run(command, Save(Exempt.Replace(">=", "==")))
        );
        Expect(ExitCode.Refuted, "Forgets is violated", Tool.Run(command, Save(Forgets)));
    }

    [Fact]
    public void The_search_for_overflows_passes_over_RESTARTING() =>
        Expect(
            ExitCode.Ok,
            "Exempt +proved",
            Tool.Run("prove", Save(Exempt.Replace("IN S", "IN HONEST(S)") + "\nFAULTS { S BYZANTINE AT MOST 1; }"))
        );

    [Fact]
    public void A_step_back_to_a_visited_state_is_judged() =>
        Expect(
            ExitCode.Refuted,
            @"(?s)TermRises is violated.*after 2 steps.*OLD\(s.term\) = \d",
            Tool.Run("verify", Save(TermRises, "t != term"))
        );

    [Fact]
    public void The_statements_before_a_step_can_be_read()
    {
        Expect(ExitCode.Ok, "holds", Tool.Run("verify", Save(Announced)));
        Expect(ExitCode.Refuted, "Announced is violated", Tool.Run("verify", Save(Announced.Replace("!OLD", "OLD"))));
    }

    [Fact]
    public void A_claim_whose_variables_never_change_gets_a_warning() =>
        Expect(
            ExitCode.Undecided,
            "MOM4016: Idle holds",
            Tool.Run("verify", Save("INVARIANT Idle : FORALL s IN S : s.idle > OLD(s.idle)"))
        );

    [Theory]
    [InlineData("INVARIANT A : FORALL s IN S : OLD(OLD(s.term)) == 0", "MOM2218: OLD is inside OLD")]
    [InlineData("INVARIANT A : OLD(RESTARTING)", "MOM2218: RESTARTING is inside OLD")]
    [InlineData("INVARIANT A : FORALL s IN S : LET x = s.term : x >= OLD(x)", "MOM2218: this OLD reads no variable")]
    [InlineData("INVARIANT A : FORALL s IN S : OLD(s.term, s.commit) == 0", "MOM2218: expected 1 argument")]
    [InlineData("REACHABLE A : EXISTS s IN S : s.term > OLD(s.term)", "MOM2218: OLD is allowed only")]
    [InlineData("FUNCTION Bool down() = RESTARTING;\nREACHABLE A : down()", "MOM2218: RESTARTING is allowed only")]
    [InlineData("INVARIANT A : FORALL s IN S : s.term' >= s.term", @"(?s)term'.*OLD\(")]
    public void A_misplaced_operator_is_refused(string claim, string message) =>
        Expect(ExitCode.Input, message, Tool.Run("verify", Save(claim)));

    [Fact]
    public void A_declaration_hides_the_operators() =>
        Expect(
            ExitCode.Ok,
            "holds",
            Tool.Run(
                "verify",
                Save(
                    "FUNCTION Int OLD(Int n) = n - 1;\nFUNCTION Bool below(Int n, Int RESTARTING) = RESTARTING < n;\n"
                        + "INVARIANT A : FORALL s IN S : below(s.term, OLD(s.term))"
                )
            )
        );

    [Fact]
    public void Such_a_claim_changes_neither_the_hash_nor_the_generated_nodes()
    {
        string Generated(string claims, string folder)
        {
            Assert.Equal(ExitCode.Ok, Tool.Run("generate", Save(claims), "-o", scratch.PathOf(folder)).Code);
            return string.Concat(Directory.GetFiles(scratch.PathOf(folder)).Order().Select(File.ReadAllText));
        }

        Assert.Equal(Generated("", "plain"), Generated($"{Exempt}\n{Announced}", "claimed"));
    }

    [Fact]
    [Integration]
    public void The_simulator_compares_the_states_of_real_nodes()
    {
        var trace = scratch.PathOf("run.jsonl");
        Expect(ExitCode.Ok, "", Simulate(Save($"{TermRises}\n{Exempt}\n{Announced}"), "--runs", "5"));
        Expect(ExitCode.Refuted, "Announced is false", Simulate(Save(Announced.Replace("!OLD", "OLD"))));
        Expect(ExitCode.Refuted, "Forgets is false", Simulate(Save(Forgets)));
        var program = Save($"{TermRises}\n{CommitRises}");
        Expect(ExitCode.Refuted, "CommitRises is false", Simulate(program, "--trace", trace));
        Expect(ExitCode.Ok, "all valid", Tool.Run("replay", program, trace));
    }

    [Fact]
    public void A_counterexample_replays_only_against_a_claim_that_its_last_step_breaks()
    {
        var trace = scratch.PathOf("run.jsonl");
        Assert.Equal(ExitCode.Refuted, Tool.Run("verify", Save(CommitRises), "--trace", trace).Code);
        Assert.Equal(ExitCode.Ok, Tool.Run("replay", Save(CommitRises), trace).Code);
        Assert.Equal(ExitCode.Refuted, Tool.Run("replay", Save(Exempt.Replace("Exempt", "CommitRises")), trace).Code);
    }

    [Fact]
    public void The_logs_of_an_implementation_are_judged()
    {
        string[] lines =
        [
            "{'node':'s1','called':{'name':'hear','arguments':[2]}}",
            "{'node':'s1','sent':{'to':['s1','s2'],'record':'Term','value':{'t':2}},'state':{'term':2,'commit':1}}",
            "{'node':'s1','restart':true,'state':{'term':2,'commit':0}}",
            "{'node':'s2','state':{'term':0,'commit':0}}",
        ];
        var log = SaveLog(lines);
        Expect(ExitCode.Ok, "TermRises", Tool.Run("replay", Save($"{TermRises}\n{Exempt}"), log, "--invariants"));
        Expect(
            ExitCode.Refuted,
            @"run.ndjson\(4,.*CommitRises is violated",
            Tool.Run("replay", Save(CommitRises), log, "--invariants")
        );
        Expect(ExitCode.Refuted, "Forgets is violated", Tool.Run("replay", Save(Forgets), log, "--invariants"));
    }

    [Fact]
    public void Verify_mentions_the_claims_of_a_proof_file_that_it_leaves_out()
    {
        var program = Save(TermRises);
        scratch.Write("Terms.proof", "PROOF OF Terms\nLEMMA Counted : FORALL s IN S : s.commit >= 0\n");
        Expect(ExitCode.Ok, "Counted", Tool.Run("verify", program));
        Expect(ExitCode.Ok, "TermRises +proved", Tool.Run("prove", program));
    }
}
