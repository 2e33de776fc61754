using System.Net;
using System.Net.NetworkInformation;
using Xunit;

namespace Mommie.Cli.Tests.Exploring;

/// <summary>What the server of <c>explore --serve</c> refuses, and how it ends.</summary>
public sealed class PageAccessTests
{
    private const string Step = """{"revision":0,"action":"take","argument":"0.0"}""";

    private static async Task<HttpStatusCode> Status(
        ServedPage page,
        string target,
        string? body = null,
        (string Name, string Value)? header = null
    )
    {
        using var request = new HttpRequestMessage(
            body is null ? HttpMethod.Get : HttpMethod.Post,
            new Uri(page.Address, target)
        );
        request.Content = body is null ? null : new StringContent(body);
        if (header is var (name, value))
            request.Headers.Add(name, value);
        using var response = await page.Client.SendAsync(request);
        return response.StatusCode;
    }

    [Fact]
    public async Task A_request_needs_the_token_the_host_and_the_origin()
    {
        using var scratch = new Scratch();
        await using var page = await ServedPage.Start(scratch.Write("Election.mommie", Explored.Election));
        var (own, port) = (page.Address.PathAndQuery, page.Address.Port);
        (string, string)[] foreign =
        [
            ("Host", $"other.invalid:{port}"),
            ("Host", "127.0.0.1"),
            ("Origin", "http://other.invalid"),
            ("Origin", $"http://127.0.0.1:{port ^ 1}"),
            ("Origin", "null"),
        ];
        foreach (var body in new[] { null, Step })
        {
            foreach (var target in new[] { "/", "/?token=", own[..^1], own + "0", $"/?token={new string('0', 32)}" })
                Assert.Equal(HttpStatusCode.Forbidden, await Status(page, target, body));
            foreach (var header in foreign)
                Assert.Equal(HttpStatusCode.Forbidden, await Status(page, own, body, header));
        }

        await page.Send("poll");
        Assert.Equal(0, page.Steps);
        Assert.Equal(HttpStatusCode.OK, await Status(page, own));
        Assert.Equal(HttpStatusCode.OK, await Status(page, own, Step, ("Origin", $"http://127.0.0.1:{port}")));
        await page.Send("poll");
        Assert.Equal(1, page.Steps);
    }

    [Fact]
    public async Task No_file_is_served_and_bad_requests_are_refused()
    {
        using var scratch = new Scratch();
        var program = scratch.Write("Election.mommie", Explored.Election);
        await using var page = await ServedPage.Start(program);
        foreach (var path in new[] { "/Election.mommie", program, "/explore.js" })
            Assert.Equal(HttpStatusCode.NotFound, await Status(page, path + page.Address.Query));
        var tooLong = $$"""{"revision":0,"action":"eval","argument":"{{new string('1', 70_000)}}"}""";
        foreach (var body in new[] { "", "null", "{}", """{"revision":0,"action":"eval","argument":null}""", tooLong })
            Assert.Equal(HttpStatusCode.BadRequest, await Status(page, page.Address.PathAndQuery, body));
        foreach (var action in new[] { "take", "back", "return", "restore", "start", "why", "dance" })
            Assert.StartsWith("error MOM4031", await page.Send(action, "99.9"));
    }

    [Fact]
    public async Task It_listens_on_loopback_until_it_is_interrupted()
    {
        using var scratch = new Scratch();
        await using var page = await ServedPage.Start(scratch.Write("Election.mommie", Explored.Election));
        IEnumerable<IPAddress> Listening() =>
            from listener in IPGlobalProperties.GetIPGlobalProperties().GetActiveTcpListeners()
            where listener.Port == page.Address.Port
            select listener.Address;
        Assert.Equal([IPAddress.Loopback], Listening());
        Assert.Equal(ExitCode.Ok, await page.Stop());
        Assert.Empty(Listening());
    }

    [Fact]
    public void A_program_from_a_pipe_is_refused()
    {
        using var patience = new CancellationTokenSource(TimeSpan.FromSeconds(20));
        var input = new MemoryStream(System.Text.Encoding.UTF8.GetBytes(Explored.Election));
        var outcome = Tool.RunIn(
            new Terminal { Input = input, Interrupted = patience.Token },
            "explore",
            "-",
            "--serve"
        );
        Assert.Equal(ExitCode.Input, outcome.Code);
        Assert.Contains("MOM8002", outcome.Output);
    }
}
