using System.Collections.Concurrent;
using System.Globalization;
using System.IO.Pipelines;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Mommie.Cli.Commands;
using Mommie.LanguageServer;
using Mommie.LanguageServer.Documents;
using Xunit;

namespace Mommie.Cli.Tests.LanguageServer;

/// <summary>
/// An editor without a window: it speaks the protocol to the server by its own code, byte by byte, and keeps texts of its own.
/// </summary>
internal sealed class Editor : IAsyncDisposable
{
    private const string AllCapabilities = """
        { "window": { "workDoneProgress": true },
          "textDocument": {
            "hover": { "contentFormat": ["markdown", "plaintext"] },
            "completion": { "completionItem": { "documentationFormat": ["markdown"] }, "completionItemKind": { "valueSet": [] } },
            "documentSymbol": { "hierarchicalDocumentSymbolSupport": true, "symbolKind": { "valueSet": [] } },
            "codeAction": { "codeActionLiteralSupport": { "codeActionKind": { "valueSet": ["quickfix"] } }, "isPreferredSupport": true },
            "rename": { "prepareSupport": true },
            "publishDiagnostics": { "relatedInformation": true, "codeDescriptionSupport": true } } }
        """;

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);

    private readonly Pipe toServer = new();
    private readonly Pipe toEditor = new();
    private readonly ConcurrentDictionary<int, TaskCompletionSource<JsonObject>> asked = new();
    private readonly Dictionary<string, (string Text, int Version)> texts = new(StringComparer.Ordinal);
    private readonly List<JsonObject> heard = [];
    private readonly SemaphoreSlim writing = new(1);
    private readonly SemaphoreSlim arrived = new(0);
    private readonly CancellationTokenSource stop = new();
    private readonly Task<bool> server;
    private readonly Task listening;
    private int number;

    private Editor()
    {
        server = Server.RunAsync(
            toServer.Reader.AsStream(),
            toEditor.Writer.AsStream(),
            LspCommand.Runner(new Terminal()),
            Workspace,
            stop.Token
        );
        listening = Task.Run(ListenAsync);
    }

    /// <summary>What the server has.</summary>
    internal Workspace Workspace { get; } = new();

    /// <summary>Everything that the server told so far, in its order.</summary>
    internal IReadOnlyList<JsonObject> Heard
    {
        get
        {
            lock (heard)
                return heard.ToList();
        }
    }

    /// <summary>An editor that has not said anything.</summary>
    internal static Editor Silent() => new();

    /// <summary>An editor whose session has begun.</summary>
    internal static async Task<Editor> StartAsync(string capabilities = AllCapabilities)
    {
        var editor = new Editor();
        await editor.AskAsync(
            "initialize",
            new
            {
                processId = (int?)null,
                rootUri = (string?)null,
                capabilities = JsonNode.Parse(capabilities),
            }
        );
        await editor.TellAsync("initialized", new { });
        return editor;
    }

    /// <summary>The text as the editor has it.</summary>
    internal string TextOf(string uri) => texts[uri].Text;

    /// <summary>Opens a text.</summary>
    internal Task OpenAsync(string uri, string text, string language = "mommie")
    {
        texts[uri] = (text, 1);
        return TellAsync(
            "textDocument/didOpen",
            new
            {
                textDocument = new
                {
                    uri,
                    languageId = language,
                    version = 1,
                    text,
                },
            }
        );
    }

    /// <summary>Opens a file of specs/.</summary>
    internal async Task<string> OpenFileAsync(params string[] parts)
    {
        var path = Repository.PathOf(["specs", .. parts]);
        var uri = new Uri(path).AbsoluteUri;
        await OpenAsync(uri, File.ReadAllText(path), path.EndsWith(".deploy") ? "mommie-deployment" : "mommie");
        return uri;
    }

    /// <summary>Changes parts of a text, one after the other, and tells it as one version.</summary>
    /// <returns>The new version.</returns>
    internal async Task<int> EditAsync(string uri, params (int Start, int End, string Text)[] edits)
    {
        var (text, version) = texts[uri];
        var changes = new List<object>();
        foreach (var (start, end, replacement) in edits)
        {
            changes.Add(new { range = Range(text, start, end), text = replacement });
            text = text[..start] + replacement + text[end..];
        }

        texts[uri] = (text, ++version);
        await TellAsync(
            "textDocument/didChange",
            new { textDocument = new { uri, version }, contentChanges = changes }
        );
        return version;
    }

    /// <summary>Applies what the server answered to one open text.</summary>
    internal Task<int> ApplyAsync(string uri, JsonNode edits)
    {
        var text = TextOf(uri);
        // The places are those of the text before all of them.
        var offsets = edits
            .AsArray()
            .Select(e =>
                (
                    Offset(text, e!["range"]!["start"]!),
                    Offset(text, e["range"]!["end"]!),
                    e["newText"]!.GetValue<string>()
                )
            )
            .OrderByDescending(e => e.Item1)
            .ToArray();
        return EditAsync(uri, offsets);
    }

    /// <summary>The place of the `nth` occurrence of a word in a text, from 0, and some characters further.</summary>
    internal object At(string uri, string word, int nth = 0, int further = 0)
    {
        var text = TextOf(uri);
        var at = -1;
        for (var i = 0; i <= nth; i++)
            at = text.IndexOf(word, at + 1, StringComparison.Ordinal);
        Assert.True(at >= 0, $"'{word}' is not there {nth + 1} times");
        return Place(text, at + further);
    }

    /// <summary>A question about a place of a text.</summary>
    internal Task<JsonNode?> AskAtAsync(string method, string uri, string word, int nth = 0, int further = 0) =>
        AskAsync(method, new { textDocument = new { uri }, position = At(uri, word, nth, further) });

    /// <summary>A question about a text.</summary>
    internal Task<JsonNode?> AskAboutAsync(string method, string uri) =>
        AskAsync(method, new { textDocument = new { uri } });

    /// <summary>The result of a request; an error is an exception.</summary>
    internal async Task<JsonNode?> AskAsync(string method, object? parameters)
    {
        var answer = await AnswerAsync(method, parameters);
        return answer["error"] is { } error ? throw new RefusedException(error) : answer["result"];
    }

    /// <summary>The whole answer to a request.</summary>
    internal async Task<JsonObject> AnswerAsync(string method, object? parameters)
    {
        var (_, answer) = await BeginAsync(method, parameters);
        return await answer.WaitAsync(Patience);
    }

    /// <summary>Begins a request: its number, and the answer that comes.</summary>
    internal async Task<(int Id, Task<JsonObject> Answer)> BeginAsync(string method, object? parameters)
    {
        var id = Interlocked.Increment(ref number);
        var source = new TaskCompletionSource<JsonObject>(TaskCreationOptions.RunContinuationsAsynchronously);
        asked[id] = source;
        await SendAsync(new JsonObject { ["id"] = id }, method, parameters);
        return (id, source.Task);
    }

    /// <summary>Tells something that has no answer.</summary>
    internal Task TellAsync(string method, object? parameters) => SendAsync([], method, parameters);

    /// <summary>The parameters of the first message of a kind for which `wanted` holds, also one that came before.</summary>
    internal async Task<JsonNode> HearAsync(string method, Func<JsonNode, bool> wanted)
    {
        using var late = new CancellationTokenSource(Patience);
        while (true)
        {
            var found = Heard.FirstOrDefault(m => (string?)m["method"] == method && wanted(m["params"]!));
            if (found is not null)
                return found["params"]!;
            await arrived.WaitAsync(late.Token);
        }
    }

    /// <summary>The diagnostics of a version of a text.</summary>
    internal async Task<JsonArray> DiagnosticsAsync(string uri, int version)
    {
        var told = await HearAsync("textDocument/publishDiagnostics", p =>
            (string?)p["uri"] == uri && (int?)p["version"] == version
        );
        return told["diagnostics"]!.AsArray();
    }

    /// <summary>Ends the session as the protocol asks.</summary>
    /// <returns>Whether the server took it so.</returns>
    internal async Task<bool> EndAsync()
    {
        await AskAsync("shutdown", null);
        await TellAsync("exit", null);
        return await server.WaitAsync(Patience);
    }

    /// <summary>The editor goes away.</summary>
    internal async Task<bool> LeaveAsync()
    {
        await toServer.Writer.CompleteAsync();
        return await server.WaitAsync(Patience);
    }

    public async ValueTask DisposeAsync()
    {
        await stop.CancelAsync();
        await toServer.Writer.CompleteAsync();
        await server.WaitAsync(Patience);
        await toEditor.Writer.CompleteAsync();
        await listening.WaitAsync(Patience);
        stop.Dispose();
        writing.Dispose();
        arrived.Dispose();
    }

    private static object Range(string text, int start, int end) =>
        new { start = Place(text, start), end = Place(text, end) };

    // Written again on purpose: the server's own way to count is what is tested.
    private static object Place(string text, int offset)
    {
        var (line, start) = (0, 0);
        for (var i = 0; i < offset; i++)
        {
            if (text[i] == '\n' || (text[i] == '\r' && (i + 1 == text.Length || text[i + 1] != '\n')))
                (line, start) = (line + 1, i + 1);
        }

        return new { line, character = offset - start };
    }

    private static int Offset(string text, JsonNode place)
    {
        for (var offset = 0; offset <= text.Length; offset++)
        {
            var isInside = offset > 0 && offset < text.Length && text[offset - 1] == '\r' && text[offset] == '\n';
            if (!isInside && JsonNode.DeepEquals(JsonSerializer.SerializeToNode(Place(text, offset)), place))
                return offset;
        }

        throw new InvalidOperationException($"the text has no place {place.ToJsonString()}");
    }

    private async Task SendAsync(JsonObject message, string method, object? parameters)
    {
        message["jsonrpc"] = "2.0";
        message["method"] = method;
        if (parameters is not null)
            message["params"] = JsonSerializer.SerializeToNode(parameters);
        await WriteAsync(message);
    }

    private async Task WriteAsync(JsonObject message)
    {
        var body = Encoding.UTF8.GetBytes(message.ToJsonString());
        await writing.WaitAsync();
        try
        {
            await toServer.Writer.WriteAsync(
                Encoding.ASCII.GetBytes(
                    string.Create(CultureInfo.InvariantCulture, $"Content-Length: {body.Length}\r\n\r\n")
                )
            );
            await toServer.Writer.WriteAsync(body);
        }
        finally
        {
            writing.Release();
        }
    }

    private async Task ListenAsync()
    {
        using var stream = toEditor.Reader.AsStream();
        while (await ReadAsync(stream) is { } message)
        {
            if (message["method"] is null)
            {
                if (asked.TryRemove((int)message["id"]!, out var answer))
                    answer.SetResult(message);
                continue;
            }

            if (message["id"] is { } id)
                await WriteAsync(
                    new JsonObject
                    {
                        ["jsonrpc"] = "2.0",
                        ["id"] = id.DeepClone(),
                        ["result"] = null,
                    }
                );
            lock (heard)
                heard.Add(message);
            arrived.Release();
        }
    }

    private static async Task<JsonObject?> ReadAsync(Stream stream)
    {
        var header = new StringBuilder();
        var one = new byte[1];
        while (!header.ToString().EndsWith("\r\n\r\n", StringComparison.Ordinal))
        {
            if (await stream.ReadAsync(one) == 0)
                return null;
            header.Append((char)one[0]);
        }

        var length = header
            .ToString()
            .Split("\r\n")
            .Single(l => l.StartsWith("Content-Length: ", StringComparison.Ordinal));
        var body = new byte[int.Parse(length.AsSpan("Content-Length: ".Length), CultureInfo.InvariantCulture)];
        await stream.ReadExactlyAsync(body);
        return JsonNode.Parse(body)!.AsObject();
    }
}

/// <summary>The server answered with an error.</summary>
internal sealed class RefusedException(JsonNode error) : Exception(error.ToJsonString())
{
    /// <summary>The protocol's number.</summary>
    internal int Code { get; } = (int)error["code"]!;
}
