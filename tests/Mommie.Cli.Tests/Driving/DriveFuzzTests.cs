using System.Text;
using System.Text.Json.Nodes;
using Mommie.Api;
using Mommie.Cluster.Driving;
using Mommie.Tooling.Input;
using Xunit;
using static Mommie.Cli.Tests.Driving.FakeNode;

namespace Mommie.Cli.Tests.Driving;

/// <summary>Whatever a node prints or a schedule says, <c>drive</c> ends with a verdict or a diagnostic.</summary>
public sealed class DriveFuzzTests
{
    private static readonly string[] Keys =
    [
        .. "src dest body type statement record value from auditors audited state timers rejected".Split(' '),
        .. "outputs answers dropped name arguments call term node move seed sentIn index".Split(' '),
    ];

    private static readonly string[] Values =
    [
        .. "null true -1 0 1e400 0.5 99999999999999999999 9223372036854775807 [] {} [[]] [null] [{}]".Split(' '),
        .. "'' 'p1' 'p2' 'mommie' 'done' 'Ask' 'Vote' 'ANYONE' 'call' 'restart' '\\ud800' '\\u0000' ['p3']".Split(' '),
        "{'record':'Ask','value':{'term':1}}",
        "{'name':'x','arguments':[]}",
        "{'a':1,'a':2}",
        new string('[', 62) + new string(']', 62),
        new string('[', 5000),
    ];

    [Fact]
    [Campaign(Campaigns.Commands)]
    public void Damaged_output_of_a_node_gets_a_diagnostic()
    {
        var codes = new HashSet<string>();
        var map = LogMap.Read(
            new("P.mommie", Terms),
            new("m", "[records]\nAsk = 'Ask(term)'\n[state]\nled = 'led + 0'\n"),
            null
        );
        Assert.Empty(map.Diagnostics);
        foreach (var seed in Seeds.Draw(150))
        {
            var random = new Random(seed);
            Func<JsonNode, IEnumerable<byte[]>> Start()
            {
                var peer = Peer();
                return line => peer(line).Select(reply => random.Next(20) == 0 ? Damaged(reply, random) : reply);
            }

            var options = new DriveOptions
            {
                Seed = seed,
                Runs = 1,
                Moves = 15,
                ShrinkRuns = 2,
                StepsShown = 5,
            };
            var report = Guarded(seed, () =>
                Drive(Terms, Start, options, _ => seed % 2 == 0, seed % 3 == 0 ? map : null)
            );
            Assert.True(report.Code == ExitCode.Ok || report.Diagnostics.Count > 0, $"seed {seed}: no diagnostic");
            codes.UnionWith(report.Diagnostics.Select(d => d.Code));
            Seeds.Judged();
        }

        if (Seeds.AreFixed)
            Assert.Superset(new HashSet<string> { "MOM4101", "MOM8201" }, codes);
    }

    [Fact]
    [Campaign(Campaigns.Commands)]
    public void A_damaged_schedule_is_refused_or_followed()
    {
        var model = Model(Terms);
        var original = Drive(Terms, () => Peer(), new() { Runs = 1, Moves = 8 }).Shown!.Run.Schedule;
        var refusals = 0;
        foreach (var seed in Seeds.Draw(100))
        {
            var random = new Random(seed);
            var lines = original.ToText().Split('\n', StringSplitOptions.RemoveEmptyEntries);
            var at = random.Next(lines.Length);
            lines[at] = Encoding.UTF8.GetString(Damaged(Encoding.UTF8.GetBytes(lines[at]), random));
            try
            {
                var schedule = Schedule.Read(new("s", string.Join('\n', lines)), model);
                var report = Guarded(seed, () => Drive(Terms, () => Peer(), new() { Schedule = schedule }));
                Assert.True(report.Code is ExitCode.Ok or ExitCode.Undecided, $"seed {seed}: a correct peer fails");
            }
            catch (InputException refusal)
            {
                Assert.Equal("MOM8204", Assert.Single(refusal.Diagnostics).Code);
                refusals++;
            }

            Seeds.Judged();
        }

        if (Seeds.AreFixed)
            Assert.InRange(refusals, 10, 90);
    }

    private static DriveReport Guarded(int seed, Func<DriveReport> drive)
    {
        try
        {
            return drive();
        }
        catch (Exception e)
        {
            throw new InvalidOperationException($"seed {seed}", e);
        }
    }

    /// <summary>Changes a field of any object in the line, or else its bytes.</summary>
    private static byte[] Damaged(byte[] line, Random random)
    {
        var at = random.Next(line.Length);
        switch (random.Next(8))
        {
            case 0:
                return line[..at];
            case 1:
                return [.. line[..at], (byte)random.Next(11, 256), .. line[(at + 1)..]];
        }

        var root = JsonNode.Parse(line)!.AsObject();
        var objects = ObjectsIn(root).ToList();
        var target = objects[random.Next(objects.Count)];
        var key = random.Next(2) == 0 ? target.GetAt(random.Next(target.Count)).Key : Keys[random.Next(Keys.Length)];
        target[key] = "HOLE";
        if (random.Next(6) == 0)
            target.Remove(key);
        return Line(
            root.ToJsonString().Replace("\"HOLE\"", Values[random.Next(Values.Length)], StringComparison.Ordinal)
        );
    }

    private static IEnumerable<JsonObject> ObjectsIn(JsonObject root) =>
        root.Select(field => field.Value).OfType<JsonObject>().SelectMany(ObjectsIn).Prepend(root);
}
