using System.Net;
using System.Text;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Service1;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>How the service template reads a request. scripts/trials/try-packages.sh runs the whole template.</summary>
public sealed class TemplateRouteTests
{
    [Theory]
    [InlineData("/colour", "colour")]
    [InlineData("/a/b", "a/b")]
    [InlineData("/a/b/c?d/e", "a/b/c")]
    [InlineData("/a%2Fb", "a/b")]
    [InlineData("/a%252Fb", "a%2Fb")]
    [InlineData("/%25FF", "%FF")]
    [InlineData("/%C3%A4+%20", "ä+ ")]
    [InlineData("http://127.0.0.1/a/b%2Fc?d", "a/b/c")]
    public async Task The_path_is_the_key_and_the_body_is_the_value_as_in_the_sample_store(string target, string key)
    {
        Assert.Equal(new(key, null), await ReadAsync("GET", target));
        Assert.Equal(new(key, "r%65d+ä"), await ReadAsync("PUT", target, Encoding.UTF8.GetBytes("r%65d+ä")));
    }

    [Theory]
    [InlineData("/colour", "colour")]
    [InlineData("/a%2Fb", "a/b")]
    [InlineData("/a/b/c", "a/b/c")]
    public async Task A_value_may_be_empty(string target, string key) =>
        Assert.Equal(new(key, ""), await ReadAsync("PUT", target));

    [Theory]
    [InlineData("PUT", "/colour/red", "colour", "red")]
    [InlineData("PUT", "/colour/red/?query", "colour", "red")]
    [InlineData("PUT", "/a%2Fb/c%2Fd", "a/b", "c/d")]
    [InlineData("GET", "/colour/", "colour", null)]
    [InlineData("GET", "/100%", "100%", null)]
    public async Task The_routes_of_earlier_releases_still_work(
        string method,
        string target,
        string key,
        string? value
    ) => Assert.Equal(new(key, value), await ReadAsync(method, target));

    [Theory]
    [InlineData("GET", "/", new byte[0])]
    [InlineData("GET", "/%FF", new byte[0])]
    [InlineData("GET", "/%C3", new byte[0])]
    [InlineData("PUT", "/%FF/red", new byte[0])]
    [InlineData("PUT", "/colour/%FF", new byte[0])]
    [InlineData("PUT", "/colour", new byte[] { 0xFF })]
    public async Task A_missing_key_and_what_is_not_Utf8_are_refused(string method, string target, byte[] body)
    {
        var refusal = await Assert.ThrowsAsync<BadHttpRequestException>(() => ReadAsync(method, target, body));
        Assert.Equal(StatusCodes.Status400BadRequest, refusal.StatusCode);
    }

    [Theory]
    [InlineData("127.0.0.1", null, null, true)]
    [InlineData("::ffff:127.0.0.1", null, null, true)]
    [InlineData("192.0.2.1", null, null, false)]
    [InlineData("192.0.2.1", "", "Bearer ", false)]
    [InlineData("192.0.2.1", "secret", "Bearer secret", true)]
    [InlineData("192.0.2.1", "secret", "Bearer secre", false)]
    [InlineData("127.0.0.1", "secret", null, false)]
    public void A_request_needs_the_token_unless_there_is_none_and_it_is_local(
        string address,
        string? token,
        string? header,
        bool isAllowed
    )
    {
        var context = new DefaultHttpContext { Connection = { LocalIpAddress = IPAddress.Parse(address) } };
        context.Request.Headers.Authorization = header;
        Assert.Equal(isAllowed, Access.Allows(context, token));
    }

    private static async Task<KeyValueRequest> ReadAsync(string method, string target, byte[]? body = null)
    {
        using var stream = new MemoryStream(body ?? []);
        var context = new DefaultHttpContext { Request = { Method = method, Body = stream } };
        context.Features.GetRequiredFeature<IHttpRequestFeature>().RawTarget = target;
        return await KeyValueRequest.ReadAsync(context.Request, TestContext.Current.CancellationToken);
    }
}
