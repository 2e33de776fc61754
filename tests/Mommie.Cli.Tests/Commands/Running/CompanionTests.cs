using Mommie.Api;
using Mommie.Cluster;
using Mommie.Runtime.Modules.Keys;
using Mommie.Runtime.Modules.Plans;
using Xunit;

namespace Mommie.Cli.Tests.Commands.Running;

/// <summary>Patterns over several types have companions only under the plans and in the traces of release 0.5.0.</summary>
public sealed class CompanionTests : IDisposable
{
    private const string Program = """
        PROGRAM Voting
        ROLE Voter V;
        RECORD Vote { Int view; Int slot; }
        RECORD Ack { Int slot; Int view; }
        NODE Voter IN V {
          VAR Bool heard <- FALSE;
          INIT @@{ PUBLISH [ME, V, NOONE] Vote(1, 0); PUBLISH [ME, V, NOONE] Ack(1, 1); @@}
          TRANSITION Hear WHEN [V >= 2, ME, NOONE] (Vote | Ack) {{ view == 1; }} @@{ heard <- TRUE; @@}
        }
        """;

    private const string Deployment = """
        [Principals] a : Voter; b : Voter;
        [Authentication] V <-> V : HMAC-SHA256;
        """;

    private readonly Scratch scratch = new();

    public void Dispose() => scratch.Dispose();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void An_update_keeps_the_meaning_of_the_keys(bool hasCompanions)
    {
        StoreKeys(Program, hasCompanions);
        var update = Keys(Program, Deployment, "--update", "--limit", "IssuerBytes=1G");
        Assert.True(update.Code == ExitCode.Ok, update.Output + update.Error);
        Assert.Equal(hasCompanions, (update.Output + update.Error).Contains("MOM3042", StringComparison.Ordinal));
        var plan = File.ReadAllText(scratch.PathOf("keys", "a", "plan.json"));
        Assert.Equal(!hasCompanions, plan.Contains("\"views\": true", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_line_for_the_companion_is_proved_only_if_that_is_sent(bool hasCompanions)
    {
        var weak = Deployment.Replace("V <-> V", "Ack_or_Vote: V <-> V : Plain; V <-> V", StringComparison.Ordinal);
        Assert.Equal(hasCompanions, PlanOf(Program, weak, hasCompanions) is not { Verdict: "proved" });
    }

    [Fact]
    public void Ambiguous_positions_need_keys_with_companions()
    {
        var positional = Program.Replace(" {{ view == 1; }}", "(0, 1)", StringComparison.Ordinal);
        var refused = Keys(positional, Deployment);
        Assert.Equal(ExitCode.Input, refused.Code);
        Assert.Contains("MOM2317", refused.Output + refused.Error);
        StoreKeys(positional, hasCompanions: true);
        Assert.Equal(ExitCode.Ok, Keys(positional, Deployment, "--update", "--limit", "IssuerBytes=1G").Code);
    }

    [Fact]
    public void Ambiguous_positions_are_an_error_for_plain_logs()
    {
        var program = Repository.PathOf("tests", "cases", "typing", "error", "AmbiguousPositions.mommie");
        const string Log = """{"format":"mommie-trace","version":1,"plain":true}""";
        var outcome = Tool.RunWith(Log, "replay", program, "-");
        Assert.Contains("error MOM2317", outcome.Output + outcome.Error);
    }

    // Its last step uses a companion whose original has not arrived.
    [Fact]
    public void A_trace_with_companions_replays_with_them()
    {
        var replay = Tool.Run(
            "replay",
            Repository.PathOf("tests", "cases", "meaning", "ViewHeld.mommie"),
            Repository.PathOf("tests", "cases", "traces", "ViewHeldWithCompanions.jsonl")
        );
        Assert.True(replay.Code == ExitCode.Ok, replay.Output + replay.Error);
    }

    private static Plan? PlanOf(string program, string deployment, bool hasCompanions) =>
        Preparation
            .Prepare(
                new("Voting.mommie", program),
                new("voting.deploy", deployment),
                new()
                {
                    FirstAddress = null,
                    Plan = new() { Companions = hasCompanions },
                },
                new Progress<Progress>(),
                CancellationToken.None
            )
            .Plan;

    // No command makes new keys with companions.
    private void StoreKeys(string program, bool hasCompanions) =>
        Assert.Null(KeyDirectories.Create(PlanOf(program, Deployment, hasCompanions)!, scratch.PathOf("keys")));

    private Outcome Keys(string program, string deployment, params string[] options) =>
        Tool.Run([
            "keys",
            scratch.Write("Voting.mommie", program),
            "--deployment",
            scratch.Write("voting.deploy", deployment),
            "-o",
            scratch.PathOf("keys"),
            .. options,
        ]);
}
