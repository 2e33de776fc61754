using System.IO.Pipes;
using System.Net;
using System.Net.Http.Json;
using System.Text.RegularExpressions;
using Mommie.Cli.Exploring;
using Xunit;

namespace Mommie.Cli.Tests.Exploring;

/// <summary><c>explore --serve</c> in this process, and a client that does what the page's script does.</summary>
internal sealed partial class ServedPage : IAsyncDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);

    private readonly CancellationTokenSource interrupt = new();
    private readonly AnonymousPipeServerStream printed = new(PipeDirection.In);
    private readonly StringWriter errors = new();
    private readonly Dictionary<string, string> parts = [];
    private readonly Task<ExitCode> command;

    private ServedPage(string[] args) =>
        command = Task.Factory.StartNew(() => Run(args), TaskCreationOptions.LongRunning);

    internal HttpClient Client { get; } = new(new SocketsHttpHandler { UseProxy = false }) { Timeout = Patience };

    internal Uri Address { get; private set; } = new("about:blank");

    internal int Revision { get; set; } = -1;

    internal static async Task<ServedPage> Start(string program, params string[] options)
    {
        var page = new ServedPage(["explore", program, "--serve", .. options]);
        using var reader = new StreamReader(page.printed, leaveOpen: true);
        var line = await reader.ReadLineAsync().WaitAsync(Patience) ?? "";
        Assert.True(line.Contains(" at http://", StringComparison.Ordinal), line + page.errors);
        page.Address = new(line.Split(' ')[^1]);
        await page.Send("poll");
        return page;
    }

    /// <summary>A part of the page as it is now, without its tags.</summary>
    internal string Text(string part) => Plain(parts[part]);

    internal string Html(string part) => parts[part];

    /// <summary>Sends a request, and returns the text of the reply that the page shows afterwards.</summary>
    internal async Task<string> Send(string action, string argument = "", string filter = "", int step = -1)
    {
        var request = new PageRequest(Revision, action, argument, filter, step);
        using var response = await Client.PostAsJsonAsync(Address, request, PageJson.Default.PageRequest);
        Assert.True(response.IsSuccessStatusCode, errors.ToString());
        var update = await response.Content.ReadFromJsonAsync(PageJson.Default.PageUpdate);
        Assert.NotNull(update);
        Revision = update.Revision;
        foreach (var (id, html) in update.Parts)
            parts[id] = html;
        return Text("reply");
    }

    /// <summary>The id and the text of each step's button.</summary>
    internal List<(string Id, string Text)> Offers() =>
        [
            .. Button()
                .Matches(parts["offers"])
                .Select(button => (button.Groups[1].Value, Plain(button.Groups[2].Value))),
        ];

    /// <summary>Takes, for each text in turn, the first step whose button begins with it.</summary>
    internal async Task Take(params string[] steps)
    {
        foreach (var step in steps)
            Assert.Equal(
                "",
                await Send("take", Offers().First(o => o.Text.StartsWith(step, StringComparison.Ordinal)).Id)
            );
    }

    /// <summary>In the election: makes v1 Byzantine, and takes the first steps of <see cref="Explored.Equivocation"/>.</summary>
    internal async Task Equivocate(int steps = 4)
    {
        await Send("start", "2");
        await Take(Explored.Equivocation[..steps]);
    }

    /// <summary>The number of steps in the diagram, without the start.</summary>
    internal int Steps => parts["run"].Split("<g class=\"step\"").Length - 2;

    /// <summary>Ctrl-C.</summary>
    internal async Task<ExitCode> Stop()
    {
        await interrupt.CancelAsync();
        return await command.WaitAsync(Patience);
    }

    public async ValueTask DisposeAsync()
    {
        await Stop();
        Client.Dispose();
        interrupt.Dispose();
        await printed.DisposeAsync();
        Assert.Equal("", errors.ToString());
    }

    private ExitCode Run(string[] args)
    {
        using var output = new StreamWriter(
            new AnonymousPipeClientStream(PipeDirection.Out, printed.ClientSafePipeHandle)
        );
        return CommandLine.Run(
            args,
            new Terminal
            {
                Output = output,
                Error = errors,
                Interrupted = interrupt.Token,
            }
        );
    }

    private static string Plain(string html) => WebUtility.HtmlDecode(Tag().Replace(html, ""));

    [GeneratedRegex("<[^>]*>")]
    private static partial Regex Tag();

    [GeneratedRegex("data-argument=\"([^\"]*)\">(.*?)</button>")]
    private static partial Regex Button();
}
