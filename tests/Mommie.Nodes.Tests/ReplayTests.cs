using System.Text.RegularExpressions;
using Mommie.Api;
using Mommie.Nodes.Tests.Snapshots;
using Mommie.Testing;
using Xunit;

namespace Mommie.Nodes.Tests;

/// <summary>What generated nodes do is what the program means: the reference semantics has every step of their runs.</summary>
public sealed partial class ReplayTests
{
    private static readonly Lazy<(Modelled, Schedule)> Backup = new(() =>
    {
        var path = Repository.PathOf("specs", "PrimaryBackup", "PrimaryBackup.mommie");
        var model = Modelled.Of(File.ReadAllText(path)).First();
        return (model, new Schedule(Generated.All([model])[0], model, seed: 0).Run(100));
    });

    private long fired;

    [Fact]
    [Integration]
    [Campaign(Campaigns.Nodes)]
    public void Programs_of_specs_do_what_they_say() => Seeded.Sample(Generated.SpecPaths, 3, CheckSpec);

    [Fact]
    [Long]
    public void Each_protocol_does_what_it_says() =>
        Assert.All(SpecCorpus.Protocols.Intersect(Generated.SpecPaths), CheckSpec);

    [Fact]
    [Integration]
    [Campaign(Campaigns.Nodes)]
    public void Random_programs_do_what_they_say() => CheckRandom(30, Varied, runs: 4);

    // Some transitions wait for a delay, and some conditions have no value for some choices.
    private static string Varied(int seed)
    {
        var text = Generator.generate(seed).Replace("PROGRAM T", $"PROGRAM T{seed}");
        var random = new Random(seed);
        string Sometimes(Match match, string replacement) =>
            random.Next(2) == 0 ? match.Value : match.Result(replacement);
        text = Bodies().Replace(text, m => random.Next(5) > 0 ? m.Value : m.Result("$1  AFTER d\n  @@{"));
        text = Members().Replace(text, m => Sometimes(m, "$1[ME]"));
        return Bounds().Replace(text, m => Sometimes(m, ">= 2 / n"));
    }

    private const string Queue = """
        PROGRAM Queue
        ROLE T N;
        DURATION d;
        NODE T IN N {
          VAR Int ballot <- 0;
          INPUT lead(Int b);
          TRANSITION Lead ON lead(b) WHERE 6 / b > ballot AFTER d @@{ ballot <- b; @@}
        }
        MODEL m { N = {n1}; }
        """;

    [Theory]
    [InlineData("", "")]
    [InlineData("call 1, call 2", "n1: Lead(b = 1)")]
    [InlineData("call 1, call 2, fire 1", "n1: Lead(b = 2)")]
    [InlineData("call 1, drop, call 2", "n1: Lead(b = 2)")]
    [InlineData("call 0, call 2", "")]
    [InlineData("call 1, call 2, fire 1, fire 2, call 6", "")]
    [InlineData("fire 1, fire 2", "")]
    [InlineData("call 1, call 2, fire 2", "lead(1) waits first at n1")]
    [InlineData("call 1, fire 1, fire 2", "no call of lead waits at n1")]
    [InlineData("call 0, fire 0", "6 / b > ballot")]
    [InlineData("call 6, fire 6, call 6, fire 6", "is false")]
    [InlineData("drop", "no call of lead waits at n1")]
    public void Calls_wait_in_their_order(string steps, string outcome)
    {
        var ballot = 0;
        var lines = steps
            .Split(", ", StringSplitOptions.RemoveEmptyEntries)
            .Select(step => step.Split(' '))
            .Select(step =>
                step[0] switch
                {
                    "call" => $"\"kind\":\"call\",\"transition\":\"lead\",\"arguments\":[{step[1]}]",
                    "drop" => "\"kind\":\"drop\",\"transition\":\"lead\"",
                    _ => "\"kind\":\"transition\",\"transition\":\"Lead\",\"bindings\":[{\"name\":\"b\",\"value\":"
                        + $"{step[1]}}}],\"changed\":[{{\"node\":\"n1\",\"name\":\"ballot\",\"before\":{ballot},\"after\":{ballot = int.Parse(step[1])}}}]",
                }
            )
            .Select((step, i) => $"{{\"step\":{i + 1},\"node\":\"n1\",{step}}}\n");
        var trace =
            """{"format":"mommie-trace","version":1,"program":"Queue","file":"","sha256":"","model":"m","open":true,"start":{},"initial":[{"node":"n1","name":"ballot","value":0}]}"""
            + "\n"
            + string.Concat(lines);
        var report = Traces.Replay(new("test.mommie", Queue), new("test.trace", trace));
        if (!Schedule.IsRefused(report))
            Assert.Equal(outcome, string.Join(", ", report.Enabled));
        else
            Assert.Contains(outcome == "" ? "accepted" : outcome, report.Diagnostics[^1].Message);
    }

    [Theory]
    [InlineData("x y", "x", "y", "")]
    [InlineData("x y", "y", "x", "")]
    [InlineData("x", "x", "x", "")]
    [InlineData("x", "x", "y", "becomes SOME(x), the trace says SOME(y)")]
    [InlineData("", "x", "y", "becomes SOME(")]
    public void What_the_application_answered_is_believed(string answers, string first, string second, string reason)
    {
        const string text = """
            PROGRAM Twice
            ROLE T N;
            TYPE V;
            EXTERN V next(Int i);
            NODE T IN N {
              VAR OPTION<V> a <- NIL;
              VAR OPTION<V> b <- NIL;
              INPUT go();
              TRANSITION Go ON go() @@{ V x <- next(1); V y <- next(1); a <- SOME(x); b <- SOME(y); @@}
            }
            MODEL m { N = {n1}; }
            """;
        static string Text(string value) => $"{{\"text\":\"{value}\"}}";
        static string Changed(string name, string value) =>
            $"{{\"node\":\"n1\",\"name\":\"{name}\",\"before\":null,\"after\":{Text($"SOME({value})")}}}";
        var told = answers
            .Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .Select(value => $"{{\"call\":\"next\",\"arguments\":[1],\"value\":{Text(value)}}}");
        var trace =
            """{"format":"mommie-trace","version":1,"program":"Twice","file":"","sha256":"","model":"m","open":true,"start":{},"initial":[{"node":"n1","name":"a","value":null},{"node":"n1","name":"b","value":null}]}"""
            + "\n{\"step\":1,\"kind\":\"transition\",\"node\":\"n1\",\"transition\":\"Go\","
            + $"\"answers\":[{string.Join(',', told)}],\"changed\":[{Changed("a", first)},{Changed("b", second)}]}}\n";
        var report = Traces.Replay(new("test.mommie", text), new("test.trace", trace));
        Assert.Equal(reason == "", report.Accepted);
        Assert.Contains(reason, report.Diagnostics.LastOrDefault()?.Message ?? "");
    }

    [Theory]
    [InlineData("[0-9]+(?=\"},\"after\")", "7", "before the step, the trace says 7")]
    [InlineData("Reply\\(", "Reply(((", "expected")]
    [InlineData(
        "\"name\":\"executeSeqNo\",\"before\":{\"text\":\"0\"},\"after\":{\"text\":\"1\"}",
        "\"name\":\"executeSeqNo\",\"before\":{\"text\":\"0\"},\"after\":{\"text\":\"2\"}",
        "becomes 1, the trace says 2"
    )]
    [InlineData("\"kind\":\"deliver\",\"node\":\"r2\"", "\"kind\":\"deliver\",\"node\":\"r3\"", "r2")]
    [InlineData("\"verifiers\":\\[\"c1\"\\]", "\"verifiers\":[\"c1\",\"r1\"]", "publishes")]
    public void A_run_told_otherwise_is_refused(string pattern, string replacement, string reason)
    {
        var (model, run) = Backup.Value;
        Assert.True(run.Replay().Accepted);
        var altered = new Regex(pattern).Replace(run.Trace(), replacement, 1);
        Assert.NotEqual(run.Trace(), altered);
        var report = Traces.Replay(new("test.mommie", model.Text), new("test.trace", altered));
        Assert.False(report.Accepted);
        Assert.Contains(reason, report.Diagnostics[^1].Message);
    }

    [GeneratedRegex(@"(TRANSITION T[^@]*)(?<!WITHIN d\n)  @@\{")]
    private static partial Regex Bodies();

    [GeneratedRegex(@"EXISTS j IN DOMAIN\((\w+'?)\) : \1\[j\]")]
    private static partial Regex Members();

    [GeneratedRegex(@">= n\b")]
    private static partial Regex Bounds();

    // Of three runs, one takes no snapshot, one takes them at every quiescent point, and one at every fifth.
    private static Schedule WithSnapshots(Generated program, Modelled model, int seed) =>
        seed % 3 == 0
            ? new(program, model, seed)
            : new(program, model, seed, (_, create, host) => new TwinnedCore(create, host, seed % 3 == 1 ? 1 : 5));

    private void CheckSpec(string path)
    {
        var (model, program) = Generated.OfSpec(path);
        var before = fired;
        Check(model, program, runs: 3, steps: 120);
        Assert.True(fired > before || !Seeds.AreFixed, "nothing fires");
    }

    private void CheckRandom(int count, Func<int, string> textOf, int runs)
    {
        Generated.Each(count, textOf, (model, program) => Check(model, program, runs, steps: 60));
        if (Seeds.AreFixed)
            Assert.True(fired > 2 * count, $"{count} programs, {fired} firings");
    }

    private void Check(Modelled model, Generated program, int runs, int steps)
    {
        for (var seed = 0; seed < runs; seed++)
        {
            var run = WithSnapshots(program, model, seed).Run(steps);
            var report = run.Replay();
            fired += run.Firings;
            if (Schedule.IsRefused(report))
                Assert.Fail($"refused: run {seed}: {report.Diagnostics[^1].Message}");
            else if (run.Stopped is { } reason)
                Assert.Fail($"stopped: run {seed}: {reason}");
            // Some programs never rest: then there is always more to fire.
            else if (run.IsRestless)
                Assert.True(report.Enabled.Count > 0, $"restless: nothing is enabled after run {seed}");
            else if (run.LeftOut(report) is { } left)
                Assert.Fail($"incomplete: run {seed} rests before {left}");
        }
    }
}
