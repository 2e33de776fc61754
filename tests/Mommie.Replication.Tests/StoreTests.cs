using System.Net;
using Xunit;

namespace KeyValueStore.Tests;

/// <summary>The sample, as processes.</summary>
[Integration]
public sealed class StoreTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("raft")]
    [LongData("pbft")]
    public async Task A_store_makes_its_keys_and_keeps_its_data_when_every_process_is_killed(string protocol)
    {
        await using var store = new RunningStore();
        var monitor = Scratch.FreeAddress();
        await store.StartAsync("--protocol", protocol, "--addresses", Scratch.FreeAddress(), "--monitor", monitor);
        await AssertRoutesAsync(store.Http, largest: 1 << 20);
        Assert.StartsWith("Healthy", await store.Http.GetStringAsync($"http://{monitor}/health/live", Cancel));
        Assert.Contains("mommie_", await store.Http.GetStringAsync($"http://{monitor}/metrics", Cancel));
        store.Kill("r1");
        await PutUntilStoredAsync(store.Http, "colour", "blue");

        await store.KillAllAsync();
        store.Token = "secret";
        await store.StartAsync();
        Assert.Equal(HttpStatusCode.Unauthorized, (await PutAsync(store.Http, "colour", "green")).Status);
        Assert.Equal(HttpStatusCode.Unauthorized, (await GetAsync(store.Http, "colour")).Status);
        using var get = Tool.StartWithToken(
            "secret",
            store.Assembly,
            "get",
            "colour",
            "--http",
            $"{store.Http.BaseAddress}"
        );
        Assert.Equal("blue\n", await get.StandardOutput.ReadToEndAsync(Cancel));

        store.Http.DefaultRequestHeaders.Authorization = new("Bearer", "secret");
        Assert.Equal((HttpStatusCode.OK, "blue"), await GetAsync(store.Http, "colour"));
        Assert.Equal(1 << 20, (await GetAsync(store.Http, "long")).Text.Length);
    }

    // The first primary is r1.
    [Theory]
    [Long]
    [InlineData("r4")]
    [InlineData("r1")]
    public async Task A_store_answers_until_two_of_four_replicas_are_gone(string killed)
    {
        await using var store = new RunningStore();
        await store.StartAsync("--protocol", "pbft", "--addresses", Scratch.FreeAddress());

        await PutUntilStoredAsync(store.Http, "colour", "red");
        store.Kill(killed);
        await PutUntilStoredAsync(store.Http, "colour", "green");
        Assert.Equal((HttpStatusCode.OK, "green"), await GetAsync(store.Http, "colour"));

        store.Kill("r3");
        var (status, reason) = await PutAsync(store.Http, "colour", "blue");
        Assert.Equal(HttpStatusCode.ServiceUnavailable, status);
        Assert.Contains("2 of 4 are connected", reason, StringComparison.Ordinal);
    }

    private static async Task AssertRoutesAsync(HttpClient http, int largest)
    {
        Assert.Equal((HttpStatusCode.NotFound, "there is nothing under this key\n"), await GetAsync(http, "colour"));
        Assert.Equal((HttpStatusCode.OK, "stored\n"), await PutAsync(http, "colour", "red"));
        Assert.Equal((HttpStatusCode.OK, "red"), await GetAsync(http, "colour"));
        using var conditional = new HttpRequestMessage(HttpMethod.Put, "colour")
        {
            Headers = { { "If-None-Match", "*" } },
        };
        Assert.Equal(HttpStatusCode.NotImplemented, (await http.SendAsync(conditional, Cancel)).StatusCode);
        Assert.Equal(HttpStatusCode.OK, (await PutAsync(http, new('ä', 1400), "x")).Status);
        await PutAsync(http, "empty", "");
        Assert.Equal((HttpStatusCode.OK, ""), await GetAsync(http, "empty"));
        await PutUntilStoredAsync(http, "long", new('x', largest));
        Assert.Equal(
            HttpStatusCode.RequestEntityTooLarge,
            (await PutAsync(http, "long", new('x', largest + 1))).Status
        );
        Assert.Equal(HttpStatusCode.BadRequest, (await PutAsync(http, "", "red")).Status);

        // A key is decoded exactly once.
        await PutAsync(http, "a%2Fb", "slash");
        await PutAsync(http, "a%252Fb", "percent");
        Assert.Equal("slash", (await GetAsync(http, "a/b")).Text);
        Assert.Equal("slash", (await GetAsync(http, "a%2Fb?query")).Text);
        Assert.Equal("percent", (await GetAsync(http, "a%252Fb")).Text);
        Assert.Equal(HttpStatusCode.BadRequest, (await GetAsync(http, "%FF")).Status);
    }

    // On a busy machine an election may outlast the gateway's timeout.
    private static async Task PutUntilStoredAsync(HttpClient http, string key, string value)
    {
        var status = HttpStatusCode.ServiceUnavailable;
        for (var attempt = 0; attempt < 6 && status == HttpStatusCode.ServiceUnavailable; attempt++)
        {
            (status, _) = await PutAsync(http, key, value);
        }

        Assert.Equal(HttpStatusCode.OK, status);
    }

    private static async Task<(HttpStatusCode Status, string Text)> PutAsync(HttpClient http, string key, string value)
    {
        using var content = new StringContent(value);
        using var response = await http.PutAsync(new Uri(key, UriKind.Relative), content, Cancel);
        return (response.StatusCode, await response.Content.ReadAsStringAsync(Cancel));
    }

    private static async Task<(HttpStatusCode Status, string Text)> GetAsync(HttpClient http, string key)
    {
        using var response = await http.GetAsync(new Uri(key, UriKind.Relative), Cancel);
        return (response.StatusCode, await response.Content.ReadAsStringAsync(Cancel));
    }
}
