using System.IO.Compression;
using System.Text;
using System.Text.Json;
using Xunit;

namespace Mommie.Cli.Tests.Shortfalls;

/// <summary>Every file of a directory is read or named.</summary>
public sealed class LogDirectoryTests : IDisposable
{
    private readonly Scratch scratch = new();
    private readonly string program;

    public LogDirectoryTests() => program = scratch.Write("Terms.mommie", ElectionLogs.Program);

    private static string Header => ElectionLogs.Header + "\n";

    public void Dispose() => scratch.Dispose();

    [Theory]
    [InlineData("p1.ndjson.2027-01-04-9.zst", "p1.ndjson.2027-01-04-10")]
    [InlineData("p1.2027-01-04-23.ndjson", "p1.2027-01-05-08.ndjson")]
    [InlineData("p1.2027-01-04-23-10.ndjson", "p1.2027-01-04-23-59.ndjson")]
    [InlineData("p1.ndjson-20270101.gz", "p1.ndjson-20270102")]
    [InlineData("p1.ndjson.2027-01-01.GZ", "p1.ndjson.2027-01-02.gz")]
    public void Rotated_parts_are_read_from_the_oldest(string oldest, string older)
    {
        Write(oldest, Header + Stand(1));
        Write(older, Stand(2));
        Write("p1.ndjson", Stand(3));
        Assert.Contains("3 events, all valid", Replay().Output);

        Write(older, Stand(5));
        Assert.Contains($"{older}(1,1,1,1): error MOM4102", Replay().Output);
    }

    [Theory]
    [InlineData("utf-8")]
    [InlineData("utf-16")]
    [InlineData("utf-16BE")]
    [InlineData("utf-32")]
    public void A_log_may_begin_with_a_byte_order_mark(string encoding)
    {
        File.WriteAllText(Write("p1.ndjson", ""), Header + Stand(1) + Stand(2), Encoding.GetEncoding(encoding));
        Assert.Matches("2 events.*all valid", Replay().Output);
    }

    [Theory]
    [InlineData("\"loss\":NaN,\"range\":[-Infinity, Infinity],\"said\":\"x: NaN\"", "1", "all valid")]
    [InlineData("\"module\":\"peer\",\"nodeId\":\"a\",\"settings\":3", "1", "all valid")]
    [InlineData("\"loss\":0", "NaN", "expected a 64-bit integer")]
    [InlineData("\"byzantin\":[\"p2\"]", "1", "did you mean 'byzantine'?")]
    public void A_logger_may_add_its_own_fields_to_every_line(string fields, string term, string message)
    {
        var lines = (Header + Stand(1).Replace("\"term\":1", $"\"term\":{term}")).TrimEnd().Split('\n');
        Write("p1.ndjson", string.Concat(lines.Select(line => $"{{{fields},{line[1..]}\n")));
        Assert.Contains(message, Replay().Output);
        Assert.Contains(message, Replay("--map", scratch.Write("run.map", "[log]\nnode = 'node'")).Output);
    }

    [Fact]
    public void A_line_that_rotation_has_divided_is_refused()
    {
        var wrong = Stand(5);
        Write("p1.ndjson.1", Header + Stand(1) + wrong[..^4]);
        Write("p1.ndjson", wrong[^4..] + Stand(2));
        Assert.Matches(@"p1.ndjson.1\(3,.*error MOM4101: this line is incomplete", Replay().Output);

        Write("p1.ndjson", Header + Stand(2));
        Assert.Contains("2 events, all valid", Replay().Output);
    }

    [Theory]
    [InlineData("p1.ndjson.2.gz", "p1.ndjson.1")]
    [InlineData("p1.ndjson.1", "p1.ndjson.2")]
    [InlineData("p1.ndjson.12-31-2026", "p1.ndjson.01-01-2027")]
    [InlineData("p1-20270104_001.ndjson", "p1-20270104_002.ndjson")]
    public void Parts_whose_names_tell_no_order_must_be_listed(string oldest, string older)
    {
        static string Line(int term) => $$"""{"state":{"term":{{term}} },{{Stand(term)[1..]}}""";
        string[] parts = [Write(oldest, Header + Line(1)), Write(older, Line(2)), Write("p1.ndjson", Line(3))];
        var refused = Replay();
        Assert.Equal(ExitCode.Input, refused.Code);
        Assert.Contains("--parts OLDEST", refused.Output + refused.Error);

        Assert.Contains("3 events, all valid", Replay("--parts", string.Join(',', parts)).Output);
        Assert.Contains("3 events, all valid", Tool.Run("replay", program, "--parts", string.Join(',', parts)).Output);
        Assert.Contains("error MOM4102", Replay("--parts", $"{parts[0]},{parts[2]},{parts[1]}").Output);
        Assert.Equal(ExitCode.Input, Replay("--parts", $"{string.Join(',', parts)},{parts[2]}").Code);
    }

    [Fact]
    public void A_missing_part_is_refused()
    {
        Write("p1.ndjson.2", Header + Stand(1));
        Write("p1.ndjson", Stand(2));
        var outcome = Replay();
        Assert.Contains("a part of this log is missing", outcome.Output + outcome.Error);
    }

    [Fact]
    public void Other_entries_are_named_in_text_and_in_JSON()
    {
        Write("p1.ndjson", Header + Stand(1).Replace("\"to\"", "\"ts\":1,\"to\""));
        Write("p1.ndjson.gz", Header + Stand(1));
        Write("p2.log", Header);
        Write("old/p3.ndjson", Header);
        Assert.Matches(
            @"(?s)p1.ndjson.gz: warning MOM4140.*p2.log: warning MOM4140.*old: warning MOM4140",
            Replay().Output
        );

        var report = JsonElement.Parse(Replay("--format", "json").Output);
        string Listed(string key) => string.Join(' ', report.GetProperty(key).EnumerateArray());
        Assert.Equal(
            ["file p1.ndjson.gz", "file p2.log", "file old", "claim OneLeader"],
            report.GetProperty("gaps").EnumerateArray().Select(gap => gap.GetProperty("key").GetString())
        );
        Assert.Equal(
            ["p1", "p2 p3 p4 p5", "Grant Win", "sent.ts"],
            [Listed("covered"), Listed("trusted"), Listed("unexercised"), Listed("ignoredFields")]
        );
    }

    [Fact]
    public void Another_compression_is_refused()
    {
        Write("p1.ndjson", Header + Stand(1));
        File.WriteAllBytes(scratch.PathOf("logs", "p1.ndjson.1.xz"), [0xFD, .. "7zXZ"u8, 0, 0]);
        var outcome = Replay();
        Assert.Contains("must be named .gz or .zst", outcome.Output + outcome.Error);
    }

    [Theory]
    [InlineData("p1.ndjson.gz")]
    [InlineData("p1.ndjson.zst")]
    public void An_incomplete_compressed_file_is_refused(string name)
    {
        var path = Write(name, Header + string.Concat(Enumerable.Range(1, 50).Select(Stand)));
        File.WriteAllBytes(path, File.ReadAllBytes(path)[..^12]);
        var outcome = Replay();
        Assert.Contains("damaged or incomplete", outcome.Output + outcome.Error);
    }

    [Theory]
    [InlineData("p1.ndjson.gz")]
    [InlineData("p1.ndjson.zst")]
    public void Data_after_a_compressed_stream_is_read_or_refused(string name)
    {
        var second = File.ReadAllBytes(Write(name, Stand(2)));
        var path = Write(name, Header + Stand(1));
        File.AppendAllBytes(path, second);
        Assert.Matches("2 events.*all valid", Replay().Output);

        File.AppendAllText(path, Stand(3));
        var outcome = Replay();
        Assert.Contains("other data after its end", outcome.Output + outcome.Error);
    }

    private static string Stand(int term) =>
        $$$"""{"node":"p1","sent":{"value":{"term":{{{term}}} },"to":["p2"],"record":"Ask"}}""" + "\n";

    private string Write(string name, string text)
    {
        var path = scratch.Write($"logs/{name}", text);
        using Stream? compressed = Path.GetExtension(name).ToUpperInvariant() switch
        {
            ".GZ" => new GZipStream(File.Create(path), CompressionMode.Compress),
            ".ZST" => new ZstandardStream(File.Create(path), CompressionMode.Compress),
            _ => null,
        };
        compressed?.Write(Encoding.UTF8.GetBytes(text));
        return path;
    }

    private Outcome Replay(params string[] options) =>
        Tool.Run(["replay", program, scratch.PathOf("logs"), .. options]);
}
