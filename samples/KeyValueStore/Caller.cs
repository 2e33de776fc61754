namespace KeyValueStore;

/// <summary>Calls the gateway for a command line.</summary>
internal static class Caller
{
    public static Task<int> PutAsync(Line line, string key, string value) =>
        CallAsync(line, key, HttpMethod.Put, new StringContent(value));

    public static Task<int> GetAsync(Line line, string key) => CallAsync(line, key, HttpMethod.Get, null);

    private static async Task<int> CallAsync(Line line, string key, HttpMethod method, HttpContent? content)
    {
        using var client = new HttpClient();
        using var request = new HttpRequestMessage(method, $"{line.Http}/{Uri.EscapeDataString(key)}")
        {
            Content = content,
        };
        request.Headers.Authorization = string.IsNullOrEmpty(line.Token) ? null : new("Bearer", line.Token);
        using var response = await client.SendAsync(request);
        var text = (await response.Content.ReadAsStringAsync()).TrimEnd('\n');
        (response.IsSuccessStatusCode ? Console.Out : Console.Error).WriteLine(text);
        return response.IsSuccessStatusCode ? 0 : 1;
    }
}
