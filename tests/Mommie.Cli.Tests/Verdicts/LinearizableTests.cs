using Mommie.Cli.Tests.LanguageServer;
using Xunit;

namespace Mommie.Cli.Tests.Verdicts;

/// <summary>LINEARIZABLE, on a register at a server whose clients may answer a read from a cache.</summary>
public sealed class LinearizableTests : IDisposable
{
    private const string Register =
        "FUNCTION (Int, Int) register(Int state, Int put) = IF put == 0 THEN (state, state) ELSE (put, put);";
    private const string Atomic =
        $"{Register}\nINVARIANT Atomic : LINEARIZABLE call TO answer BY register KEY id FROM 0";
    private const string Cached = "put == 0 && seen != NIL";

    private readonly Scratch scratch = new();

    public void Dispose() => scratch.Dispose();

    private static string Text(string claims = Atomic, string isCached = "FALSE") =>
        $$$"""
            PROGRAM Store
            ROLE Client C;
            ROLE Server S;
            ASSUME COUNT(S) == 1;
            RECORD Ask { Int id; Int put; }
            RECORD Reply { Int id; Int v; }
            NODE Client IN C {
              VAR SET<Int> used <- {};
              VAR OPTION<Int> seen <- NIL;
              INPUT call(Int id, Int put);
              OUTPUT answer(Int id, Int v);
              TRANSITION Call ON call(id, put) WHERE !(id IN used)
              @@{
                used <- used UNION { id };
                IF ({{{isCached}}}) { EMIT answer(id, VALUE(seen)); } ELSE { PUBLISH [ME, S, NOONE] Ask(id, put); }
              @@}
              TRANSITION Answer WHEN [_, ME, NOONE] Reply r @@{ seen <- SOME(r.v); EMIT answer(r.id, r.v); @@}
            }
            NODE Server IN S {
              VAR Int value <- 0;
              TRANSITION Serve WHEN [c C == 1, ME, NOONE] Ask a
              @@{ IF (a.put != 0) { value <- a.put; } PUBLISH [ME, c, NOONE] Reply(a.id, value); @@}
            }
            MODEL two { C = { c1, c2 }; S = { s }; INT 0 .. 1; INPUT call AT MOST 2; }
            {{{claims}}}
            """;

    private string Save(string text) => scratch.Write("Store.mommie", text);

    private static void Expect(ExitCode code, string pattern, Outcome outcome)
    {
        Assert.Matches(pattern, outcome.Output + outcome.Error);
        Assert.Equal(code, outcome.Code);
    }

    [Fact]
    public void A_stale_read_is_shown_with_the_history()
    {
        var pages = scratch.PathOf("pages");
        Expect(ExitCode.Ok, "holds in MODEL two", Tool.Run("verify", Save(Text())));
        Expect(
            ExitCode.Refuted,
            @"(?s)no order of the calls explains answer\(\d, 0\).*-> answer\(\d, 1\).*\(step 7\)  <- no order explains this",
            Tool.Run("verify", Save(Text(isCached: Cached)), "--html", pages)
        );
        Assert.Contains("no order explains this", File.ReadAllText(Directory.GetFiles(pages).Single()));
    }

    [Fact]
    public void A_MODEL_in_which_no_call_follows_an_answer_gets_a_warning()
    {
        var alone = Text(isCached: Cached).Replace("c1, c2", "c1").Replace("AT MOST 2", "AT MOST 1");
        Expect(ExitCode.Undecided, "MOM4016.*stale result would go unnoticed", Tool.Run("verify", Save(alone)));
        Assert.DoesNotContain("MOM4016", Tool.Run("verify", Save(Text())).Output);
    }

    [Theory]
    [InlineData(" WHERE !(id IN used)", "", "is answered")]
    [InlineData("answer(r.id, r.v)", "answer(r.id + 1, r.v)", "no open call")]
    public void A_call_or_answer_that_cannot_be_paired_is_an_error(string right, string wrong, string message) =>
        Expect(ExitCode.Refuted, message, Tool.Run("verify", Save(Text().Replace(right, wrong))));

    [Theory]
    [InlineData("call TO answer", "cal TO answer", "expected an INPUT, found 'cal'")]
    [InlineData("TO answer", "TO call", "expected an OUTPUT of NODE Client")]
    [InlineData("KEY id", "KEY key", "call has no parameter 'key'")]
    [InlineData(" KEY id", "", "must take the abstract state, and then the call's arguments")]
    [InlineData("BY register", "BY register, call TO answer BY register", "call is listed twice")]
    [InlineData(Register, "FUNCTION Int register(Int state, Int put) = put;", "the next state and the result")]
    [InlineData("ASSUME", "FAULTS { C BYZANTINE AT MOST 1; }\nASSUME", "a Client may be Byzantine")]
    public void A_claim_that_does_not_fit_the_program_is_refused(string right, string wrong, string message) =>
        Expect(ExitCode.Input, $"MOM2505: .*{message}", Tool.Run("verify", Save(Text().Replace(right, wrong))));

    [Fact]
    [Integration]
    public void The_prover_never_calls_it_proved() =>
        Expect(ExitCode.Undecided, "(?s)Atomic +undecided.*linearization point", Tool.Run("prove", Save(Text())));

    [Fact]
    [Integration]
    public void The_simulator_watches_the_calls_of_real_nodes()
    {
        var deployment = scratch.Write(
            "lan.deploy",
            "DEPLOYMENT lan FOR Store\n[Principals]\n  c1 : Client;\n  c2 : Client;\n  s : Server;\n[Authentication]\n  C <-> S : HMAC-SHA256;\n"
        );
        var trace = scratch.PathOf("run.jsonl");
        Expect(ExitCode.Ok, "", Tool.Run("simulate", Save(Text()), "--deployment", deployment, "--runs", "10"));
        var program = Save(Text(isCached: "seen != NIL"));
        Expect(
            ExitCode.Refuted,
            "Atomic is violated: no order of the calls explains",
            Tool.Run("simulate", program, "--deployment", deployment, "--trace", trace)
        );
        Expect(ExitCode.Ok, "all valid", Tool.Run("replay", program, trace));
    }

    [Fact]
    [Integration]
    public void The_simulator_calls_every_operation()
    {
        var program = Save(
            """
            PROGRAM Store
            ROLE Client C;
            NODE Client IN C {
              INPUT write(Int v);
              INPUT read();
              OUTPUT written();
              OUTPUT got(Int v);
              TRANSITION Write ON write(v) @@{ EMIT written(); @@}
              TRANSITION Read ON read() @@{ EMIT got(-1); @@}
            }
            FUNCTION Int put(Int state, Int v) = v;
            FUNCTION (Int, Int) get(Int state) = (state, state);
            INVARIANT Atomic : LINEARIZABLE write TO written BY put, read TO got BY get FROM 0
            """
        );
        var deployment = scratch.Write("lan.deploy", "DEPLOYMENT lan FOR Store\n[Principals]\n  c1 : Client;\n");
        Expect(
            ExitCode.Refuted,
            @"explains got\(-1\)",
            Tool.Run("simulate", program, "--deployment", deployment, "--allow-unproved")
        );
    }

    [Fact]
    public void An_undefined_FUNCTION_is_blamed_on_the_claim() =>
        Expect(
            ExitCode.Refuted,
            "Atomic tries the calls in every order, so register must be defined",
            Tool.Run("verify", Save(Text().Replace("THEN (state, state)", "THEN (state / state, state)")))
        );

    [Fact]
    [Integration]
    public void A_proof_file_may_use_a_FUNCTION_of_the_claim()
    {
        var program = Save(Text(Atomic.Replace("FROM 0", "FROM empty()") + "\nFUNCTION Int empty() = 0;"));
        scratch.Write("Store.proof", "PROOF OF Store\nGHOST VAR Int first <- empty();\nLEMMA Zero : first == 0\n");
        Expect(ExitCode.Undecided, @"\(no errors\) +proved", Tool.Run("prove", program));
    }

    [Fact]
    public void Neither_the_claim_nor_its_FUNCTION_changes_the_generated_nodes()
    {
        string Generated(string claims, string folder)
        {
            Assert.Equal(ExitCode.Ok, Tool.Run("generate", Save(Text(claims)), "-o", scratch.PathOf(folder)).Code);
            return string.Concat(Directory.GetFiles(scratch.PathOf(folder)).Order().Select(File.ReadAllText));
        }

        Assert.Equal(Generated("", "plain"), Generated(Atomic, "claimed"));
    }

    [Fact]
    public async Task Renaming_an_INPUT_an_OUTPUT_or_the_FUNCTION_follows_into_the_claim()
    {
        await using var editor = await Editor.StartAsync();
        const string Uri = "untitled:1";
        await editor.OpenAsync(Uri, Text());
        foreach (var (word, newName) in new[] { ("call(Int", "ask"), ("answer(Int", "got"), ("register(", "cell") })
        {
            var position = editor.At(Uri, word);
            var edits = await editor.AskAsync(
                "textDocument/rename",
                new
                {
                    textDocument = new { uri = Uri },
                    position,
                    newName,
                }
            );
            await editor.ApplyAsync(Uri, edits!["changes"]![Uri]!);
        }

        Assert.Contains("LINEARIZABLE ask TO got BY cell KEY id", editor.TextOf(Uri));
    }
}
