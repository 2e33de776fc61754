using System.CommandLine;
using Mommie.Api;
using Mommie.Cli.Commands;
using Mommie.Cluster;
using Mommie.Runtime.Modules.Plans;

namespace Mommie.Cli.Options;

/// <summary>The options of the verbs that make a deployment run.</summary>
internal sealed class PlanArguments
{
    private const string Any = "127.0.0.1:7101";

    /// <summary>Makes the options.</summary>
    internal PlanArguments()
    {
        Arguments.CheckItems(Members, "sizes such as R=4,C=2", w => Assignments.Size(w) is not null);
        Arguments.CheckItems(Timeouts, "times such as requestTimeout=500ms", w => Time(w) is not null);
        Arguments.CheckItems(Timeouts, "times of at most about 29,000 years", w =>
            Time(w) is not { } time || time.Microseconds <= Quantities.MaxMicroseconds
        );
        Addresses.Validators.Add(result =>
        {
            if (result.Tokens.Count == 1 && NodeAddress.Parse(result.Tokens[0].Value) is not { Port: > 0 })
                result.AddError(
                    $"--addresses expects a host and a port such as 127.0.0.1:7101, found '{result.Tokens[0].Value}'"
                );
        });
    }

    /// <summary><c>--deployment</c>.</summary>
    internal Option<string> Deployment { get; } =
        new("--deployment")
        {
            Description = "The .deploy file",
            HelpName = "FILE",
            Required = true,
        };

    /// <summary><c>--members</c>.</summary>
    internal Option<string[]> Members { get; } =
        new("--members")
        {
            Description = "Role sizes (default: the smallest that satisfy every ASSUME)",
            HelpName = "SET=N,..",
            DefaultValueFactory = _ => [],
        };

    /// <summary><c>--timeout</c>.</summary>
    internal Option<string[]> Timeouts { get; } =
        new("--timeout")
        {
            Description = "Override DURATION values (default: the deployment's [Timeouts])",
            HelpName = "NAME=TIME,..",
            DefaultValueFactory = _ => [],
        };

    /// <summary><c>--addresses</c>.</summary>
    internal Option<string> Addresses { get; } =
        new("--addresses")
        {
            Description = "Base address for principals that have none in the deployment; ports are consecutive",
            HelpName = "HOST:PORT",
            DefaultValueFactory = _ => Any,
        };

    /// <summary><c>--allow-unproved</c>.</summary>
    internal Option<bool> AllowUnproved { get; } =
        new("--allow-unproved") { Description = "Continue even if the deployment is refuted or undecided" };

    /// <summary><c>--solver</c>.</summary>
    internal Option<string?> Solver { get; } = Arguments.Solver();

    /// <summary><c>--mechanisms</c>.</summary>
    internal Option<string?> Mechanisms { get; } = Arguments.Mechanisms();

    /// <summary>Adds the options to a verb.</summary>
    /// <param name="command">The verb.</param>
    /// <param name="withAddresses">Whether principals get addresses that others can be told.</param>
    /// <param name="withUnproved">Whether the user may go on without a proof.</param>
    internal void AddTo(Command command, bool withAddresses = true, bool withUnproved = true)
    {
        command.Add(Deployment);
        command.Add(Members);
        command.Add(Timeouts);
        if (withAddresses)
            command.Add(Addresses);
        if (withUnproved)
            command.Add(AllowUnproved);
        command.Add(Mechanisms);
        command.Add(Solver);
    }

    /// <summary>What a command line says.</summary>
    internal PreparationOptions Read(ParseResult parse) =>
        new()
        {
            Plan = new PlanOptions
            {
                // Of two sizes for one set the last counts, as with other options.
                Members = Arguments
                    .Items(parse.GetRequiredValue(Members))
                    .Select(w => Assignments.Size(w)!.Value)
                    .GroupBy(p => p.Name, p => p.Count)
                    .ToDictionary(g => g.Key, g => g.Last()),
                Timeouts = ReadTimeouts(parse),
                AllowUnproved = parse.GetValue(AllowUnproved),
                Solver = parse.GetValue(Solver) ?? "",
            },
            Mechanisms = parse.GetValue(Mechanisms),
            FirstAddress = NodeAddress.Parse(
                parse.GetResult(Addresses) is null ? Any : parse.GetRequiredValue(Addresses)
            )!,
            UsesAddresses = parse.GetResult(Addresses) is not null,
        };

    /// <summary>What a command line with only <see cref="Timeouts"/>, <see cref="Mechanisms"/> and <see cref="Solver"/> says.</summary>
    internal PreparationOptions ReadSettings(ParseResult parse) =>
        new()
        {
            Plan = new PlanOptions { Timeouts = ReadTimeouts(parse), Solver = parse.GetValue(Solver) ?? "" },
            Mechanisms = parse.GetValue(Mechanisms),
            FirstAddress = null,
        };

    private Dictionary<string, long> ReadTimeouts(ParseResult parse) =>
        Arguments
            .Items(parse.GetRequiredValue(Timeouts))
            .Select(w => Time(w)!.Value)
            .GroupBy(p => p.Name, p => p.Microseconds)
            .ToDictionary(g => g.Key, g => g.Last());

    private static (string Name, long Microseconds)? Time(string word) =>
        Assignments.Split(word) is var (name, value) && Quantities.Microseconds(value) is > 0 and var time
            ? (name, time)
            : null;
}
