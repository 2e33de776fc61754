using System.Diagnostics;
using System.Net.WebSockets;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Xunit;

namespace Mommie.Cli.Tests.Rendering;

/// <summary>
/// A browser without a window: one page, what it asks of the network and what goes wrong in it. It is Chromium, or Firefox if
/// MOMMIE_BROWSER is <c>firefox</c>. Both take numbered JSON requests over a WebSocket, and send events between the answers.
/// </summary>
internal abstract class Browser : IAsyncDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);

    private readonly ClientWebSocket socket = new();
    private readonly CancellationTokenSource end = new(TimeSpan.FromMinutes(5));
    private Process? process;
    private int asked;

    /// <summary>The addresses that the page asked for, its own among them.</summary>
    internal List<string> Requests { get; } = [];

    /// <summary>Exceptions in scripts, what violates the page's policy, and everything else that the browser reports as an error.</summary>
    internal List<string> Errors { get; } = [];

    /// <summary>The directory of its profile.</summary>
    protected string Profile { get; } = Path.Combine(Path.GetTempPath(), $"mommie-browser-{Guid.NewGuid():N}");

    /// <summary>The names that its program may have.</summary>
    protected abstract string[] Programs { get; }

    /// <summary>Starts it with an empty profile, and room for a page of that size. Where there is none, the test is skipped.</summary>
    internal static async Task<Browser> Start(int width, int height)
    {
        Browser browser =
            Environment.GetEnvironmentVariable("MOMMIE_BROWSER") == "firefox" ? new Firefox() : new Chromium();
        try
        {
            browser.Launch();
            await browser.Connect();
            await browser.Resize(width, height);
            return browser;
        }
        catch
        {
            await browser.DisposeAsync();
            throw;
        }
    }

    /// <summary>Gives the page this much room.</summary>
    internal abstract Task Resize(int width, int height);

    /// <summary>Opens the file, at the fragment of it, and waits until it is loaded.</summary>
    internal Task Open(string file, string fragment = "") => Navigate(new Uri(file).AbsoluteUri, fragment);

    /// <summary>The value of an expression in the page, as JSON has it.</summary>
    internal abstract Task<JsonElement> Value(string expression);

    /// <summary>The same, of a string.</summary>
    internal async Task<string> Text(string expression) => (await Value(expression)).GetString() ?? "";

    /// <summary>The same, of a number.</summary>
    internal async Task<double> Number(string expression) => (await Value(expression)).GetDouble();

    /// <summary>Waits until the expression is true.</summary>
    internal async Task Until(string expression)
    {
        var clock = Stopwatch.StartNew();
        while ((await Value(expression)).ValueKind != JsonValueKind.True)
        {
            Assert.True(clock.Elapsed < Patience, $"never true: {expression}");
            await Task.Delay(20);
        }
    }

    /// <summary>Presses a key, as a person does.</summary>
    internal abstract Task Press(string key);

    /// <summary>Types into the field that has the focus.</summary>
    internal abstract Task Type(string text);

    /// <summary>Moves the pointer to the middle of the element, and clicks where that is asked for.</summary>
    internal async Task Point(string selector, bool click = false)
    {
        var (x, y) = await Locate(selector);
        // A pointer that only appears over an element has not moved within it.
        await Mouse(x - 1, y, clicks: 0);
        await Mouse(x, y, clicks: click ? 1 : 0);
    }

    /// <summary>Clicks twice at the middle of the element, whatever stands there the second time.</summary>
    internal async Task DoubleClick(string selector)
    {
        var (x, y) = await Locate(selector);
        await Mouse(x, y, clicks: 2);
    }

    /// <summary>Saves what is seen as a PNG, if MOMMIE_SCREENSHOTS names a directory.</summary>
    internal async Task Screenshot(string name)
    {
        if (Environment.GetEnvironmentVariable("MOMMIE_SCREENSHOTS") is { Length: > 0 } directory)
            await File.WriteAllBytesAsync(Path.Combine(directory, $"{name}.png"), await Picture(), end.Token);
    }

    public async ValueTask DisposeAsync()
    {
        socket.Dispose();
        end.Dispose();
        if (process is not null)
        {
            if (!process.HasExited)
                process.Kill(entireProcessTree: true);
            await process.WaitForExitAsync();
            process.Dispose();
        }

        // What its processes hold open goes a moment later.
        for (var i = 0; i < 50 && Directory.Exists(Profile); i++)
        {
            try
            {
                Directory.Delete(Profile, recursive: true);
            }
            catch (IOException)
            {
                await Task.Delay(50);
            }
        }
    }

    /// <summary>Prepares the profile, and returns the arguments of the program.</summary>
    protected abstract string[] Prepare();

    /// <summary>Connects to the running program, and attaches to a page.</summary>
    protected abstract Task Connect();

    protected abstract Task Navigate(string address, string fragment);

    /// <summary>Moves the pointer, and clicks so many times in quick succession.</summary>
    protected abstract Task Mouse(int x, int y, int clicks);

    protected abstract Task<byte[]> Picture();

    /// <summary>Records an event.</summary>
    protected abstract void Note(string method, JsonElement told);

    /// <summary>Waits for the file in which the browser says where it listens, and connects. <paramref name="address"/> gives null while it is incomplete.</summary>
    protected async Task Dial(string file, Func<string, string?> address)
    {
        var path = Path.Combine(Profile, file);
        var clock = Stopwatch.StartNew();
        string? found;
        while (!File.Exists(path) || (found = address(await File.ReadAllTextAsync(path, end.Token))) is null)
        {
            Assert.False(process is { HasExited: true }, "the browser has ended");
            Assert.True(clock.Elapsed < Patience, "the browser does not listen");
            await Task.Delay(20, end.Token);
        }

        await socket.ConnectAsync(new Uri(found), end.Token);
    }

    /// <summary>Asks, and notes what happens until the answer comes.</summary>
    protected async Task<JsonElement> Ask(string method, JsonObject parameters, string session = "")
    {
        var id = ++asked;
        var message = new JsonObject
        {
            ["id"] = id,
            ["method"] = method,
            ["params"] = parameters,
        };
        if (session.Length > 0)
            message["sessionId"] = session;
        await socket.SendAsync(
            Encoding.UTF8.GetBytes(message.ToJsonString()),
            WebSocketMessageType.Text,
            true,
            end.Token
        );
        while (true)
        {
            var told = await Receive();
            if (!told.TryGetProperty("id", out var answered) || answered.GetInt32() != id)
                continue;
            Assert.False(told.TryGetProperty("error", out _), $"{method}: {told}");
            return told.GetProperty("result");
        }
    }

    /// <summary>The next message, which has been noted if it is an event.</summary>
    protected async Task<JsonElement> Receive()
    {
        using var whole = new MemoryStream();
        var buffer = new byte[1 << 16];
        WebSocketReceiveResult part;
        do
        {
            part = await socket.ReceiveAsync(buffer, end.Token);
            whole.Write(buffer, 0, part.Count);
        } while (!part.EndOfMessage);
        var told = JsonSerializer.Deserialize<JsonElement>(whole.ToArray());
        if (told.TryGetProperty("method", out var method))
            Note(method.GetString() ?? "", told.GetProperty("params"));
        return told;
    }

    private void Launch()
    {
        var path = (Environment.GetEnvironmentVariable("PATH") ?? "")
            .Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries)
            .SelectMany(directory => Programs.Select(name => Path.Combine(directory, name)))
            .FirstOrDefault(File.Exists);
        if (path is null)
            Assert.Skip($"needs {string.Join(" or ", Programs)} on the path");
        Directory.CreateDirectory(Profile);
        var start = new ProcessStartInfo(path, Prepare())
        {
            RedirectStandardError = true,
            RedirectStandardOutput = true,
        };
        process = Process.Start(start) ?? throw new InvalidOperationException($"{path} does not start");
        // Nobody reads what it writes; unread, it would wait.
        process.OutputDataReceived += (_, _) => { };
        process.ErrorDataReceived += (_, _) => { };
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
    }

    private async Task<(int X, int Y)> Locate(string selector)
    {
        var box = await Value(
            $"(() => {{ const e = document.querySelector({JsonSerializer.Serialize(selector)}); e.scrollIntoView({{block: 'center', inline: 'center'}}); const b = e.getBoundingClientRect(); return [b.x + b.width / 2, b.y + b.height / 2]; }})()"
        );
        return ((int)box[0].GetDouble(), (int)box[1].GetDouble());
    }
}
