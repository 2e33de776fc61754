using Mommie.Replication.Tests.Linearizability;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>Calls to the store that are repeated if they time out, as on a busy machine. Any other failure fails the test.</summary>
internal static class GatewayCalls
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(3);

    public static Task WriteAsync(this HttpClient http, string key, string value) =>
        SendAsync(http, HttpMethod.Put, key, value);

    public static Task<string> ReadAsync(this HttpClient http, string key) =>
        SendAsync(http, HttpMethod.Get, key, null);

    private static async Task<string> SendAsync(HttpClient http, HttpMethod method, string key, string? value)
    {
        using var deadline = new CancellationTokenSource(Patience);
        while (true)
        {
            using var request = new HttpRequestMessage(method, key);
            request.Content = value is null ? null : new StringContent(value);
            using var response = await http.SendAsync(request, deadline.Token);
            var body = await response.Content.ReadAsStringAsync(deadline.Token);
            if (!Workload.IsTimeout(response.StatusCode, body))
            {
                Assert.True(response.IsSuccessStatusCode, $"{method} {key}: {body}");
                return body;
            }
        }
    }
}
