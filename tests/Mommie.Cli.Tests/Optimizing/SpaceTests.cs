using System.Text.RegularExpressions;
using Mommie.Api;
using Mommie.Testing;
using Xunit;

namespace Mommie.Cli.Tests.Optimizing;

/// <summary>
/// Whatever the search picks, the result is proved, keeps the user's lines, and adds no trust, channel or weaker hash.
/// The inputs are the deployments of specs/ with random lines opened or deleted; <c>verify</c> is the oracle.
/// </summary>
[Integration]
public sealed partial class SpaceTests
{
    private static readonly string[] Strongest = ["HMAC-SHA512", "ED25519"];
    private static readonly string[] Trustless =
    [
        .. Strongest,
        "HMAC-SHA256",
        "KEYED-BLAKE2b",
        "RSA",
        "RSA-3072",
        "ECDSA-P256",
    ];

    private static IReadOnlyList<string> Deployments =>
        [
            .. Directory
                .GetFiles(Repository.PathOf("specs"), "*.deploy", SearchOption.AllDirectories)
                .Select(f => Path.GetRelativePath(Repository.PathOf("specs"), f).Replace('\\', '/'))
                .Order(StringComparer.Ordinal),
        ];

    [Fact]
    public void A_result_is_proved_and_adds_no_trust() => Search("TwoPhase/group.deploy", seed: 0, moves: 3);

    [Fact]
    [Long]
    [Campaign(Campaigns.Commands)]
    public void So_is_every_result_for_specs() =>
        Seeded.Each(3, seed => Search(Seeded.Pick(Deployments, seed), seed, moves: 10), first: 0);

    [Theory]
    [Long]
    [InlineData("[Authentication] * -> /* one */ * : ? // two\n[Batching] // three\n")]
    [InlineData(
        "[Authentication] C <-> K, S : ? /* one\n*/ K -> S : ?, ? /* two */ [Dissemination] C -> S : ? // three"
    )]
    [InlineData(
        "[Authentication] Sold: K -> * : ? // unused\n[Non-repudiation] K -> C : ?; [Dissemination] * -> K : ? 5ms; ?"
    )]
    public void Comments_stay_and_no_placeholder_does(string sections)
    {
        using var scratch = new Scratch();
        var program = scratch.Write("Shop.mommie", Shop.Program);
        using var space = Open(program, Shop.Constants + sections).Space!;
        var picks = Walk(space, new(1), moves: 10);
        var result = space.Write(picks, [.. picks.Select(_ => "a reason")]);
        Assert.DoesNotContain("?", result);
        Assert.All(Comment().Matches(sections), comment => Assert.Contains(comment.Value.Split('\n')[0], result));
        ExpectProved(program, result);
    }

    [Theory]
    [InlineData("S -> C : HMAC-SHA1", "HMAC-SHA256")]
    [InlineData("S -> C : HMAC-SHA512", "HMAC-SHA512")]
    public void No_candidate_has_a_weaker_hash_than_the_file(string line, string weakest)
    {
        using var scratch = new Scratch();
        using var space = Open(
            scratch.Write("Shop.mommie", Shop.Program),
            $"{Shop.Constants}[Authentication] {line}"
        ).Space!;
        var values = space.Choices.SelectMany(c => c.Candidates).Select(c => c.Value ?? "").ToList();
        Assert.Equal(weakest, values.Where(v => v.StartsWith("HMAC", StringComparison.Ordinal)).Order().First());
        Assert.Equal(
            weakest.EndsWith("256", StringComparison.Ordinal),
            values.Exists(v => v.Contains("256") || v == "RSA")
        );
    }

    private static string[] CannotRun => ["MOM6001", "MOM6002", "MOM6004"];

    private static void Search(string deployment, int seed, int moves)
    {
        var text = File.ReadAllText(Repository.PathOf("specs", deployment));
        var program = Repository.PathOf(
            "specs",
            deployment.Split('/')[0],
            Header().Match(text).Groups[1].Value + ".mommie"
        );
        var random = new Random(seed + deployment.Sum(c => c));
        var open = Opened(text, random);
        var found = Open(program, open);
        using var space = found.Space;
        if (space is null)
        {
            var codes = found.Diagnostics.Where(d => d.Severity == Severity.Error).Select(d => d.Code).ToList();
            // Opening a proved file leaves a solution, though nodes may be unable to run it.
            string[] allowed = deployment.Contains("/refuted/") ? ["MOM3140", .. CannotRun] : CannotRun;
            Assert.True(codes.Count > 0 && codes.TrueForAll(allowed.Contains), $"{string.Join(' ', codes)}\n{open}");
            return;
        }

        var picks = Walk(space, random, moves);
        var result = space.Write(picks, [.. picks.Select(_ => "a reason")]);
        ExpectOnlyHarmlessChanges(open, result);
        ExpectProved(program, result);
    }

    private static SpaceReport Open(string program, string deployment) =>
        DeploymentSpaces.Open(
            new(program, ProgramFile.text(program)),
            new("open.deploy", deployment),
            new PlanOptions(),
            4,
            TestContext.Current.CancellationToken
        );

    // Each line of mechanisms stays, becomes `?` or goes, and gets a comment of its own.
    private static string Opened(string text, Random random)
    {
        var section = "";
        return string.Join('\n', text.Split('\n').Select(Open));

        string Open(string line, int number)
        {
            section = line.StartsWith('[') ? line : section;
            if (
                section is not ("[Authentication]" or "[Non-repudiation]")
                || Line().Match(line) is not { Success: true } match
            )
                return line;
            return random.Next(3) switch
            {
                0 => $"  {match.Groups[1].Value} : ?;  // opened {number}",
                1 => $"  // deleted {number}",
                _ => line,
            };
        }
    }

    // Random moves, each kept if the search could have kept it.
    private static List<int> Walk(DeploymentSpace space, Random random, int moves)
    {
        var picks = space.Start.ToList();
        for (var move = 0; move < moves && picks.Count > 0; move++)
        {
            var (next, index) = (picks.ToList(), random.Next(picks.Count));
            next[index] = random.Next(space.Choices[index].Candidates.Count);
            picks = space.Try(next).Obstacle is null ? next : picks;
        }

        return picks;
    }

    private static void ExpectOnlyHarmlessChanges(string open, string result)
    {
        Assert.All(Comment().Matches(open), comment => Assert.Contains(comment.Value, result));
        var (before, after) = (Sections(open), Sections(result));
        var hasChannels = before["[Channels]"].Any();
        var named = string.Join(
            ' ',
            before["[Authentication]"].Concat(before["[Non-repudiation]"]).Concat(before["[References]"])
        );
        var isAllStrongest = Strongest.Any(named.Contains) && !WeakerHash().IsMatch(named);
        foreach (var section in before.Concat(after).Select(s => s.Key).Distinct())
        {
            var own = before[section].Where(line => !line.Contains('?')).ToList();
            var kept = 0;
            foreach (var line in after[section])
            {
                if (kept < own.Count && line == own[kept])
                {
                    kept++;
                    continue;
                }

                // Only a line that takes the place of a `?` may precede one of the user's.
                Assert.True(kept == own.Count || before[section].Any(l => l.Contains('?')), line);
                Assert.Matches($@"{Regex.Escape(line)} +// a reason", result);
                var value = Line().Match(line).Groups[2].Value;
                var isHarmless = section switch
                {
                    "[Authentication]" or "[Non-repudiation]" => (isAllStrongest ? Strongest : Trustless).Contains(
                        value
                    ) || (hasChannels && value == "Plain"),
                    "[References]" => line.EndsWith(
                        isAllStrongest ? "(SHA-512);" : "(SHA-256);",
                        StringComparison.Ordinal
                    ),
                    _ => section is "[Batching]" or "[Dissemination]",
                };
                Assert.True(isHarmless, $"{section} {line}\n{result}");
            }

            Assert.Equal(own.Count, kept);
        }
    }

    private static void ExpectProved(string program, string deployment)
    {
        using var scratch = new Scratch();
        var file = scratch.Write("result.deploy", deployment);
        var verified = Tool.Run("verify", program, "--no-models", "--no-advice", "--deployment", file);
        Assert.True(verified.Code == ExitCode.Ok, verified.Output + deployment);
        if (Regex.IsMatch(deployment, "UNTIL; +// a reason"))
            Assert.DoesNotContain("MOM3031", verified.Output);
        Assert.Equal(ExitCode.Ok, Tool.Run("fmt", "--check", file).Code);
    }

    // The lines of a formatted file without comments, by section; those before the first are under "".
    private static ILookup<string, string> Sections(string text)
    {
        var section = "";
        return Comment()
            .Replace(text, "")
            .Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
            .Select(line => (Section: section = line.StartsWith('[') ? line : section, Line: line))
            .Where(entry => entry.Line != entry.Section)
            .ToLookup(entry => entry.Section, entry => entry.Line);
    }

    [GeneratedRegex(@"DEPLOYMENT [\w-]+ FOR (\w+)")]
    private static partial Regex Header();

    [GeneratedRegex(@"^\s*([^/]*->.*?) : (.*);")]
    private static partial Regex Line();

    [GeneratedRegex(@"//[^\n]*|/\*.*?\*/", RegexOptions.Singleline)]
    private static partial Regex Comment();

    [GeneratedRegex("256|SHA-?1|RSA|MD5|BLAKE")]
    private static partial Regex WeakerHash();
}
