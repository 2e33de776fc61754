using System.Text;
using System.Text.Json.Nodes;
using Mommie.Runtime.Modules.Plans;
using Xunit;

namespace Mommie.Cli.Tests.Parsing;

/// <summary>plan.json as editors save it, and damaged.</summary>
public sealed class PlanParsingTests
{
    private const string Sample = """
        { "format": 1, "program": "P", "programHash": "00", "deployment": "lán", "deploymentHash": "", "epoch": "", "verdict": "proved",
          "principals": [ { "name": "a", "role": "N", "address": "[::1]:7101" }, { "name": "b", "role": null, "address": null } ],
          "roles": [ { "name": "N", "set": "S", "members": ["a"] } ], "constants": { "f": "1" }, "timeouts": { "t": 5 },
          "channels": [ { "kind": "TLS", "from": ["a"], "to": ["b"] } ],
          "authentication": [ { "record": null, "from": ["a"], "to": ["b"], "anyone": false, "text": "a -> b", "mechanisms": [
            { "name": "GROUP-HMAC-SHA256", "keys": "Group", "group": ["a", "b"], "class": null, "covers": null } ] } ],
          "nonRepudiation": [ { "record": "R", "from": ["a"], "to": [], "anyone": true, "text": "a -> *", "mechanisms": [
            { "name": "TTP(b)", "keys": "Attested", "group": ["b"], "liars": 0 } ] } ],
          "dissemination": [ { "record": null, "from": ["a"], "to": ["b"], "stages": [ { "kind": "Relay", "time": 9, "sizes": { "R": 1 },
            "holders": { "N": { "operation": "list", "arguments": [ { "operation": "principal", "name": "a" } ] } } } ] } ],
          "batching": [ { "record": null, "from": ["a"], "to": ["b"], "count": 2, "delay": 7 } ],
          "digests": [ { "record": "R", "field": 0, "content": null, "hash": "SHA-256" } ] }
        """;

    private static readonly string[] Encodings = ["utf-8", "utf-16", "utf-16BE", "utf-32", "utf-32BE"];

    private static readonly string[] OddValues =
    [
        "null",
        "-1",
        "99",
        "1e999",
        "9223372036854775808",
        "true",
        "[]",
        "[null]",
        "{}",
        "\"\"",
        "\"b\"",
        "\"../a\"",
        "\"A, B\"",
        "\"A[[\"",
        "\"\\ud800\"",
        "\"\\u0000\"",
        "{\"constants\":1}",
        "{\"\\udc00\":1}",
        "{\"x\":null}",
        new string('[', 200),
    ];

    [Fact]
    public void Byte_order_marks_and_line_ends_do_not_change_a_plan()
    {
        var expected = PlanText.Write(Read(Encoding.UTF8.GetBytes(Sample)));
        Assert.All(Encodings, e =>
            Assert.Equal(expected, PlanText.Write(Read(Marked(Sample.ReplaceLineEndings("\r\n"), e))))
        );
    }

    [Fact]
    public void A_duration_may_be_named_constants() =>
        Assert.Equal(5, Read(Encoding.UTF8.GetBytes(Sample.Replace("\"t\"", "\"constants\""))).Timeouts["constants"]);

    [Theory]
    [InlineData("\"verdict\":", "\"verdict\": \"refuted\", \"verdict\":")]
    [InlineData("\"holders\": {", "\"holders\": { \"M\": null,")]
    [InlineData("\"Relay\"", "99")]
    [InlineData("Relay", "Quorum, Flood")]
    [InlineData("\"class\": null", "\"class\": \"\"")]
    [InlineData("[\"b\"], \"count\"", "[\"z\"], \"count\"")]
    public void An_ambiguous_or_inconsistent_plan_is_refused(string old, string changed) =>
        Assert.False(PlanText.TryRead(Encoding.UTF8.GetBytes(Sample.Replace(old, changed)), out _, out _));

    [Fact]
    [Campaign(Campaigns.Fuzz)]
    public void A_mutated_plan_is_refused_or_read_as_written() =>
        Fuzzer.Run(random =>
        {
            var bytes = random.Next(3) switch
            {
                0 => random.Mutate(Encoding.UTF8.GetBytes(Sample)),
                1 => random.Mutate(Marked(Sample, random.Pick(Encodings))),
                _ => Encoding.UTF8.GetBytes(WithOddValue(random)),
            };
            if (!PlanText.TryRead(bytes, out var plan, out var error))
            {
                Assert.NotEmpty(error);
                return false;
            }

            using var text = new StreamReader(new MemoryStream(bytes));
            var written = PlanText.Write(plan);
            Assert.Equal(Leaves(JsonNode.Parse(text.ReadToEnd())!), Leaves(JsonNode.Parse(written)!));
            Assert.Equal(PlanText.HashOf(plan), PlanText.HashOf(Read(written)));
            return true;
        });

    private static string WithOddValue(Random random)
    {
        var root = JsonNode.Parse(Sample.Replace("null", "\"NULL\""))!;
        random.Pick(Descendants(root).Skip(1).ToList()).ReplaceWith("HOLE");
        return root.ToJsonString().Replace("\"NULL\"", "null").Replace("\"HOLE\"", random.Pick(OddValues));
    }

    private static IEnumerable<JsonNode> Descendants(JsonNode? node) =>
        node switch
        {
            null => [],
            JsonObject map => map.SelectMany(p => Descendants(p.Value)).Prepend(node),
            JsonArray list => list.SelectMany(Descendants).Prepend(node),
            _ => [node],
        };

    // Names of enum members are read regardless of case.
    private static string[] Leaves(JsonNode root) =>
        [
            .. Descendants(root)
                .OfType<JsonValue>()
                .Select(v => $"{v.GetPath()}={v.ToString().ToUpperInvariant()}")
                .Order(StringComparer.Ordinal),
        ];

    private static byte[] Marked(string text, string encoding) =>
        Encoding.GetEncoding(encoding).GetBytes('\ufeff' + text);

    private static Plan Read(byte[] bytes)
    {
        Assert.True(PlanText.TryRead(bytes, out var plan, out var error), error);
        return plan;
    }
}
