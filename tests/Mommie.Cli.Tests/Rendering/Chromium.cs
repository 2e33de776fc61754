using System.Text.Json;
using System.Text.Json.Nodes;
using Xunit;

namespace Mommie.Cli.Tests.Rendering;

/// <summary>Chromium, driven by the DevTools protocol.</summary>
internal sealed class Chromium : Browser
{
    private string session = "";
    private bool loaded;

    protected override string[] Programs => ["chromium", "chromium-browser", "google-chrome"];

    internal override Task Resize(int width, int height) =>
        Tell(
            "Emulation.setDeviceMetricsOverride",
            new()
            {
                ["width"] = width,
                ["height"] = height,
                ["deviceScaleFactor"] = 1,
                ["mobile"] = false,
            }
        );

    internal override async Task<JsonElement> Value(string expression)
    {
        var answer = await Tell("Runtime.evaluate", new() { ["expression"] = expression, ["returnByValue"] = true });
        Assert.False(answer.TryGetProperty("exceptionDetails", out var wrong), $"{expression}: {wrong}");
        return answer.GetProperty("result").TryGetProperty("value", out var value) ? value : default;
    }

    internal override async Task Press(string key)
    {
        foreach (var type in new[] { "keyDown", "keyUp" })
            await Tell(
                "Input.dispatchKeyEvent",
                new()
                {
                    ["type"] = type,
                    ["key"] = key,
                    ["code"] = key,
                }
            );
    }

    internal override Task Type(string text) => Tell("Input.insertText", new() { ["text"] = text });

    protected override string[] Prepare() =>
        [
            "--headless",
            "--no-sandbox",
            "--disable-gpu",
            "--disable-quic",
            "--no-first-run",
            "--disable-background-networking",
            "--disable-component-update",
            "--disable-sync",
            "--disable-dev-shm-usage",
            "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
            $"--user-data-dir={Profile}",
            "--remote-debugging-port=0",
            "about:blank",
        ];

    protected override async Task Connect()
    {
        await Dial("DevToolsActivePort", text =>
            text.Split('\n') is [var port, [_, ..] path, ..] ? $"ws://127.0.0.1:{port}{path}" : null
        );
        var target = await Ask("Target.createTarget", new() { ["url"] = "about:blank" });
        var attached = await Ask(
            "Target.attachToTarget",
            new() { ["targetId"] = target.GetProperty("targetId").GetString(), ["flatten"] = true }
        );
        session = attached.GetProperty("sessionId").GetString() ?? "";
        foreach (var domain in new[] { "Page", "Runtime", "Log", "Network" })
            await Tell($"{domain}.enable", []);
    }

    protected override async Task Navigate(string address, string fragment)
    {
        loaded = false;
        await Tell("Page.navigate", new() { ["url"] = address + fragment });
        while (!loaded)
            await Receive();
    }

    protected override async Task Mouse(int x, int y, int clicks)
    {
        await Send("mouseMoved", 0);
        for (var click = 1; click <= clicks; click++)
        {
            // A person's second click comes after the page has reacted to the first.
            await Task.Delay(click == 1 ? 0 : 150);
            await Send("mousePressed", click);
            await Send("mouseReleased", click);
        }

        Task Send(string type, int count) =>
            Tell(
                "Input.dispatchMouseEvent",
                new()
                {
                    ["type"] = type,
                    ["x"] = x,
                    ["y"] = y,
                    ["button"] = count == 0 ? "none" : "left",
                    ["clickCount"] = count,
                }
            );
    }

    protected override async Task<byte[]> Picture() =>
        (await Tell("Page.captureScreenshot", new() { ["format"] = "png" })).GetProperty("data").GetBytesFromBase64();

    protected override void Note(string method, JsonElement told)
    {
        switch (method)
        {
            case "Page.loadEventFired":
                loaded = true;
                break;
            case "Network.requestWillBeSent":
                Requests.Add(told.GetProperty("request").GetProperty("url").GetString() ?? "");
                break;
            case "Runtime.exceptionThrown":
                Errors.Add(told.GetProperty("exceptionDetails").ToString());
                break;
            case "Log.entryAdded" when told.GetProperty("entry").GetProperty("level").GetString() == "error":
                Errors.Add(told.GetProperty("entry").ToString());
                break;
            case "Runtime.consoleAPICalled":
                Errors.Add(told.ToString());
                break;
        }
    }

    private Task<JsonElement> Tell(string method, JsonObject parameters) => Ask(method, parameters, session);
}
