using System.CommandLine;
using System.Net;
using Mommie.Cli.Commands;
using Mommie.Cli.Options;
using Mommie.Cluster;
using Mommie.Cluster.Service;
using Xunit;

namespace Mommie.Cli.Tests.Parsing;

/// <summary>Sizes, times and addresses mean the same in every option.</summary>
public sealed class OptionValueTests
{
    private readonly PlanArguments plan = new();
    private readonly RunArguments run = new();
    private readonly ServiceArguments node = new();

    [Theory]
    [InlineData("8GB", 8L << 30)]
    [InlineData("8 GiB", 8L << 30)]
    [InlineData("512Mi", 1L << 29)]
    [InlineData("1.5g", 3L << 29)]
    public void Sizes(string text, long bytes)
    {
        Assert.Equal(bytes, run.Read(Parse(run.AddTo, "--room", text)).IssuerBytes);
        Assert.Equal(bytes, run.Read(Parse(run.AddTo, "--limit", $"issuerbytes={text}")).IssuerBytes);
    }

    [Theory]
    [InlineData("0.5s", 500)]
    [InlineData("5 s", 5_000)]
    [InlineData("2000us", 2)]
    [InlineData("1.5min", 90_000)]
    [InlineData("1h", 3_600_000)]
    public void Times(string text, long milliseconds)
    {
        var options = run.Read(Parse(run.AddTo, "--seconds", text, "--partition", $"r1, r2/r3@{text}+{text}"));
        var fault = Assert.Single(options.Faults);
        Assert.Equal(["r1", "r2", "r3"], fault.Principals);
        Assert.All([options.Time, fault.At, fault.For], time =>
            Assert.Equal(TimeSpan.FromMilliseconds(milliseconds), time)
        );
        Assert.Equal(milliseconds * 1000, plan.Read(ParsePlan("--timeout", $"a=1s, d = {text}")).Plan.Timeouts["d"]);
        var whole = Arguments.Duration("--limit", "", "s", mayBeZero: false);
        Assert.Equal((milliseconds + 999) / 1000, Parse(c => c.Add(whole), "--limit", text).GetValue(whole));
    }

    [Fact]
    public void Lists_may_have_blanks() =>
        Assert.Equal(3, plan.Read(ParsePlan("--members", "C=2, R=3")).Plan.Members["R"]);

    [Theory]
    [InlineData(" localhost:7101 ", "localhost:7101")]
    [InlineData("127.0.0.1:7101", "127.0.0.1:7101")]
    [InlineData("[::1]:7101", "[::1]:7101")]
    [InlineData("::1:7101", "[::1]:7101")]
    public void Addresses(string text, string canonical)
    {
        Assert.Empty(ParsePlan("--addresses", text).Errors);
        var options = node.Read(ParseNode("--listen", text, "--address", $"c1 = none, r1={text}"));
        Assert.Equal((null, canonical), (options.Addresses["c1"], options.Addresses["r1"]));
        Assert.Equal((true, 7101), (IPAddress.IsLoopback(options.Listen!.Address), options.Listen.Port));
    }

    [Theory]
    [InlineData("http://localhost:7101")]
    [InlineData("me@localhost:7101")]
    [InlineData("localhost")]
    [InlineData("localhost:0")]
    [InlineData("localhost:65536")]
    [InlineData("localhost:1:2")]
    [InlineData("127.0.0.256:7101")]
    [InlineData("[::1]:1:2")]
    public void A_malformed_address_is_refused_everywhere(string text)
    {
        Assert.Single(ParsePlan("--addresses", text).Errors);
        Assert.Equal(2, ParseNode("--listen", text, "--address", $"r1={text}").Errors.Count);

        using var scratch = new Scratch();
        var deployment = scratch.Write("lan.deploy", $"{Programs.Proved}[Principals]\nn1 : Node @ {text};\n");
        var keys = Tool.RunWith(
            Programs.Counter(""),
            "keys",
            "-",
            "--deployment",
            deployment,
            "-o",
            scratch.PathOf("keys")
        );
        Assert.Equal(ExitCode.Input, keys.Code);
        Assert.Matches(@"lan\.deploy\(5,.*error", keys.Output);
    }

    private ParseResult ParsePlan(params string[] words) => Parse(c => plan.AddTo(c), ["--deployment", "d", .. words]);

    private ParseResult ParseNode(params string[] words) =>
        Parse(node.AddTo, ["--keys", "k", "--self", "r1", .. words]);

    private static ParseResult Parse(Action<Command> addOptions, params string[] words)
    {
        var command = new Command("test");
        addOptions(command);
        return command.Parse(words);
    }
}
