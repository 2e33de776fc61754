using System.CommandLine;
using System.Net;
using System.Net.Sockets;
using Mommie.Cli.Commands;
using Mommie.Cluster.Service;
using Mommie.Runtime.Modules.Plans;
using Mommie.Tooling.Input;

namespace Mommie.Cli.Options;

/// <summary>The options of <c>mommie node</c>.</summary>
internal sealed class ServiceArguments
{
    private const string OnlyConnects = "none";

    private readonly Option<string> keys = new("--keys")
    {
        Description = "The node's key directory from `mommie keys`, or its parent",
        HelpName = "DIR",
        Required = true,
    };

    private readonly Option<string> self = new("--self")
    {
        Description = "The principal to run as",
        HelpName = "NAME",
        Required = true,
    };

    private readonly Option<string[]> addresses = new("--address")
    {
        Description = "Override a principal's address in the plan; `none` if it accepts no connections (repeatable)",
        HelpName = "NAME=HOST:PORT,..",
        DefaultValueFactory = _ => [],
    };

    private readonly Option<string?> listen = new("--listen")
    {
        Description = "Address to listen on (default: the node's own address)",
        HelpName = "HOST:PORT",
    };

    private readonly Option<string?> monitor = new("--monitor")
    {
        Description =
            "Serve /health/live, /health/ready and Prometheus /metrics here, over HTTP without authentication",
        HelpName = "HOST:PORT",
    };

    private readonly Option<string?> ready = new("--ready")
    {
        Description = "Create this file once the node has started; remove it on exit",
        HelpName = "FILE",
    };

    private readonly Option<bool> shell = new("--shell")
    {
        Description = "Read calls from standard input and write OUTPUTs to standard output",
    };

    private readonly Option<string?> socket = new("--socket")
    {
        Description = "Accept calls from any number of clients on this Unix socket, in the format of --shell",
        HelpName = "PATH",
    };

    private readonly Option<string?> trace = new("--trace")
    {
        Description = "Write the node's trace to this file, for `trace` and `replay`",
        HelpName = "FILE",
    };

    private readonly Option<bool> isVolatile = new("--volatile")
    {
        Description = "Disable the write-ahead log: faster, but the keys are valid for one start only",
    };

    private readonly Option<bool> allowUnproved = new("--allow-unproved")
    {
        Description = "Run even if the deployment is refuted or undecided",
    };

    /// <summary>Makes the options.</summary>
    internal ServiceArguments()
    {
        Arguments.CheckItems(addresses, "addresses such as r1=192.0.2.1:7101", w => Place(w) is not null);
        foreach (var option in new[] { listen, monitor })
            option.Validators.Add(result =>
            {
                if (result.Tokens is [var token] && NodeAddress.Parse(token.Value) is not { Port: > 0 })
                    result.AddError(
                        $"{option.Name} expects a host and a port such as [::]:7101, found '{token.Value}'"
                    );
            });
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
            monitor,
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
            Addresses = Arguments
                .Items(parse.GetRequiredValue(addresses))
                .Select(w => Place(w)!.Value)
                .GroupBy(p => p.Name, p => p.Address)
                .ToDictionary(g => g.Key, g => g.Last()),
            Listen = Resolve(parse, listen),
            Monitor = Resolve(parse, monitor),
            Ready = parse.GetValue(ready),
            AllowUnproved = parse.GetValue(allowUnproved),
            IsVolatile = parse.GetValue(isVolatile),
            Trace = parse.GetValue(trace),
            Shell = parse.GetValue(shell),
            Socket = parse.GetValue(socket),
        };

    private static (string Name, string? Address)? Place(string word) =>
        Assignments.Split(word) switch
        {
            (var name, OnlyConnects) => (name, null),
            var (name, text) when NodeAddress.Parse(text) is { Port: > 0 } address => (name, address.ToString()),
            _ => null,
        };

    private static IPEndPoint? Resolve(ParseResult parse, Option<string?> option)
    {
        if (NodeAddress.Parse(parse.GetValue(option) ?? "") is not { } address)
            return null;
        if (IPAddress.TryParse(address.Host, out var literal))
            return new(literal, address.Port);
        try
        {
            // IPv4 first: localhost often resolves to ::1 even if IPv6 is disabled.
            var ip = Dns.GetHostAddresses(address.Host).MinBy(a => a.AddressFamily != AddressFamily.InterNetwork);
            return new(ip ?? throw new SocketException((int)SocketError.NoData), address.Port);
        }
        catch (SocketException e)
        {
            throw new InputException(
                "MOM8001",
                "",
                $"{option.Name}: {address.Host} cannot be resolved: {e.Message}",
                $"Give an IP address of this machine, or [::]:{address.Port} for all of them."
            );
        }
    }
}
