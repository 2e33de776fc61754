using System.CommandLine;
using System.CommandLine.Parsing;
using System.Net;
using Mommie.Cli.Commands;

namespace Mommie.Cli.Running.Service;

/// <summary>The options of <c>mommie node</c>.</summary>
internal sealed class ServiceArguments
{
    private const string OnlyConnects = "none";

    private readonly Option<string> keys = new("--keys")
    {
        Description = "The directory that `mommie keys` made for the node, or the one with those of all principals",
        HelpName = "DIR",
        Required = true,
    };

    private readonly Option<string> self = new("--self")
    {
        Description = "The principal whose node it is",
        HelpName = "NAME",
        Required = true,
    };

    private readonly Option<string[]> addresses = new("--address")
    {
        Description =
            "Where a principal is, in the place of its address in the plan (repeatable); `none` for one that only connects",
        HelpName = "NAME=HOST:PORT,..",
        DefaultValueFactory = _ => [],
    };

    private readonly Option<string?> listen = new("--listen")
    {
        Description = "Where the node listens (default: at its own address)",
        HelpName = "IP:PORT",
    };

    private readonly Option<string?> ready = new("--ready")
    {
        Description = "Make this file when the node has started, and remove it when it ends",
        HelpName = "FILE",
    };

    private readonly Option<bool> shell = new("--shell")
    {
        Description = "Read calls from standard input, and write OUTPUTs to standard output",
    };

    private readonly Option<string?> socket = new("--socket")
    {
        Description = "Take calls at this Unix socket, too: lines as for --shell, from any number of programs",
        HelpName = "PATH",
    };

    private readonly Option<string?> trace = new("--trace")
    {
        Description = "Write all steps of the node into this file, for trace and replay",
        HelpName = "FILE",
    };

    private readonly Option<bool> isVolatile = new("--volatile")
    {
        Description = "Keep no log on disk: faster, and the keys are good for one start",
    };

    private readonly Option<bool> allowUnproved = new("--allow-unproved")
    {
        Description = "Run a deployment that is refuted or undecided",
    };

    /// <summary>Makes the options.</summary>
    internal ServiceArguments()
    {
        addresses.Validators.Add(result => Check(result, "addresses such as r1=192.0.2.1:7101", w => Place(w) is null));
        listen.Validators.Add(result => Check(result, "an IP address and a port such as 0.0.0.0:7101", IsNoEndPoint));
    }

    /// <summary><c>--application</c>.</summary>
    internal Option<string?> Application { get; } = Arguments.Application();

    private readonly Option<string?> mechanisms = Arguments.Mechanisms();

    /// <summary>Adds the options to the verb.</summary>
    internal void AddTo(Command command)
    {
        Option[] all =
        [
            keys,
            self,
            Application,
            mechanisms,
            addresses,
            listen,
            ready,
            shell,
            socket,
            trace,
            isVolatile,
            allowUnproved,
        ];
        foreach (var option in all)
            command.Add(option);
    }

    /// <summary>What a command line says.</summary>
    internal ServiceOptions Read(ParseResult parse) =>
        new()
        {
            Keys = parse.GetRequiredValue(keys),
            Mechanisms = parse.GetValue(mechanisms),
            Self = parse.GetRequiredValue(self),
            Addresses = parse
                .GetRequiredValue(addresses)
                .SelectMany(Words)
                .Select(w => Place(w)!.Value)
                .GroupBy(p => p.Name, p => p.Address)
                .ToDictionary(g => g.Key, g => g.Last()),
            Listen = parse.GetValue(listen) is { } place ? IPEndPoint.Parse(place) : null,
            Ready = parse.GetValue(ready),
            AllowUnproved = parse.GetValue(allowUnproved),
            IsVolatile = parse.GetValue(isVolatile),
            Trace = parse.GetValue(trace),
            Shell = parse.GetValue(shell),
            Socket = parse.GetValue(socket),
        };

    private static string[] Words(string value) => value.Split(',');

    private static void Check(OptionResult result, string expected, Predicate<string> isWrong)
    {
        foreach (var word in result.Tokens.SelectMany(t => Words(t.Value)).Where(w => isWrong(w)))
            result.AddError($"{result.Option.Name} expects {expected}, found '{word}'");
    }

    private static (string Name, string? Address)? Place(string word)
    {
        var (name, address) = word.Split('=') is [{ Length: > 0 } n, var a] ? (n, a) : ("", "");
        var colon = address.LastIndexOf(':');
        return name.Length == 0 ? null
            : address == OnlyConnects ? (name, null)
            : colon > 0 && ushort.TryParse(address.AsSpan(colon + 1), out var port) && port > 0 ? (name, address)
            : null;
    }

    private static bool IsNoEndPoint(string text) =>
        !IPEndPoint.TryParse(text, out var place) || place.Port == 0 || !text.EndsWith($":{place.Port}");
}
