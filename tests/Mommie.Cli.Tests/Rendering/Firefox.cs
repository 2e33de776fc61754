using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Xunit;

namespace Mommie.Cli.Tests.Rendering;

/// <summary>Firefox, driven by WebDriver BiDi.</summary>
internal sealed partial class Firefox : Browser
{
    // Without DNS, it reaches only the addresses that a test gives it.
    private const string Preferences = """
        user_pref("network.dns.disabled", true);
        user_pref("network.trr.mode", 5);
        user_pref("network.proxy.type", 0);
        user_pref("network.captive-portal-service.enabled", false);
        user_pref("network.connectivity-service.enabled", false);
        user_pref("datareporting.policy.dataSubmissionEnabled", false);
        user_pref("app.normandy.enabled", false);
        user_pref("browser.chrome.site_icons", false);

        """;

    private string context = "";

    protected override string[] Programs => ["firefox-esr", "firefox"];

    internal override Task Resize(int width, int height) =>
        Tell(
            "browsingContext.setViewport",
            new()
            {
                ["viewport"] = new JsonObject { ["width"] = width, ["height"] = height },
            }
        );

    internal override async Task<JsonElement> Value(string expression)
    {
        var answer = await Ask(
            "script.evaluate",
            new()
            {
                ["expression"] = expression,
                ["target"] = new JsonObject { ["context"] = context },
                ["awaitPromise"] = false,
            }
        );
        Assert.False(answer.TryGetProperty("exceptionDetails", out var wrong), $"{expression}: {wrong}");
        return JsonSerializer.SerializeToElement(Untagged(answer.GetProperty("result")));
    }

    internal override Task Press(string key) =>
        Type(
            key switch
            {
                "Escape" => "\ue00c",
                "End" => "\ue010",
                "Home" => "\ue011",
                "ArrowLeft" => "\ue012",
                "ArrowUp" => "\ue013",
                "ArrowRight" => "\ue014",
                "ArrowDown" => "\ue015",
                _ => key,
            }
        );

    internal override Task Type(string text) =>
        Perform(
            "key",
            from key in text
            from type in (string[])["keyDown", "keyUp"]
            select new JsonObject { ["type"] = type, ["value"] = $"{key}" }
        );

    protected override string[] Prepare()
    {
        File.WriteAllText(Path.Combine(Profile, "user.js"), Preferences);
        return ["--headless", "--no-remote", "--profile", Profile, "--remote-debugging-port=0", "about:blank"];
    }

    protected override async Task Connect()
    {
        await Dial("WebDriverBiDiServer.json", text =>
            Port().Match(text) is { Success: true } port ? $"ws://127.0.0.1:{port.Groups[1]}/session" : null
        );
        await Ask("session.new", new() { ["capabilities"] = new JsonObject() });
        var tab = await Ask("browsingContext.create", new() { ["type"] = "tab" });
        context = tab.GetProperty("context").GetString() ?? "";
        await Ask(
            "session.subscribe",
            new()
            {
                ["events"] = new JsonArray("log.entryAdded", "network.beforeRequestSent"),
                ["contexts"] = new JsonArray(context),
            }
        );
    }

    protected override async Task Navigate(string address, string fragment)
    {
        await Tell("browsingContext.navigate", new() { ["url"] = address + fragment, ["wait"] = "complete" });
        // Firefox does not report that it reads a file.
        if (!Requests.Contains(address))
            Requests.Add(address);
    }

    protected override Task Mouse(int x, int y, int clicks)
    {
        List<JsonObject> actions =
        [
            new()
            {
                ["type"] = "pointerMove",
                ["x"] = x,
                ["y"] = y,
            },
        ];
        for (var click = 1; click <= clicks; click++)
        {
            // Firefox counts clicks by their times. A person's second one comes after the page has reacted to the first.
            actions.Add(new() { ["type"] = "pause", ["duration"] = click == 1 ? 0 : 150 });
            actions.Add(new() { ["type"] = "pointerDown", ["button"] = 0 });
            actions.Add(new() { ["type"] = "pointerUp", ["button"] = 0 });
        }

        return Perform("pointer", actions);
    }

    protected override async Task<byte[]> Picture() =>
        (await Tell("browsingContext.captureScreenshot", [])).GetProperty("data").GetBytesFromBase64();

    protected override void Note(string method, JsonElement told)
    {
        if (method == "log.entryAdded")
            Errors.Add(told.ToString());
        if (method != "network.beforeRequestSent")
            return;
        // Firefox draws its own controls with a font from such an address.
        var address = told.GetProperty("request").GetProperty("url").GetString() ?? "";
        if (!address.StartsWith("data:font/", StringComparison.Ordinal))
            Requests.Add(address);
    }

    private static JsonNode? Untagged(JsonElement tagged) =>
        tagged.GetProperty("type").GetString() switch
        {
            "array" => new JsonArray([.. tagged.GetProperty("value").EnumerateArray().Select(Untagged)]),
            "number" when tagged.GetProperty("value").ToString() == "-0" => 0,
            "string" or "number" or "boolean" => JsonValue.Create(tagged.GetProperty("value")),
            _ => null,
        };

    [GeneratedRegex(@"""ws_port"": *(\d+)\s*[,}]")]
    private static partial Regex Port();

    private Task<JsonElement> Perform(string device, IEnumerable<JsonObject> actions)
    {
        var source = new JsonObject
        {
            ["type"] = device,
            ["id"] = device,
            ["actions"] = new JsonArray([.. actions]),
        };
        return Tell("input.performActions", new() { ["actions"] = new JsonArray(source) });
    }

    private Task<JsonElement> Tell(string method, JsonObject parameters)
    {
        parameters["context"] = context;
        return Ask(method, parameters);
    }
}
