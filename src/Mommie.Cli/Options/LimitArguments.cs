using System.CommandLine;
using System.CommandLine.Parsing;
using System.Globalization;
using Mommie.Api;
using Mommie.Cli.Commands;
using Mommie.Runtime.Hosting.Nodes;

namespace Mommie.Cli.Options;

/// <summary><c>--limit</c>.</summary>
internal sealed class LimitArguments
{
    private const string Default = "default";

    internal LimitArguments(
        string description =
            "Override HostLimits on every node, such as IssuerBytes=256M; `default` removes an override"
    )
    {
        Option = new("--limit")
        {
            Description = description,
            HelpName = "NAME=VALUE,..",
            DefaultValueFactory = _ => [],
        };
        Option.Validators.Add(result =>
        {
            foreach (var error in Arguments.Items(result.Tokens.Select(t => t.Value)).Select(ErrorIn).OfType<string>())
                result.AddError(error);
        });
    }

    internal Option<string[]> Option { get; }

    /// <summary>The canonical names of the valid limits that a command line sets.</summary>
    internal IEnumerable<string> NamesIn(CommandResult result) =>
        Arguments
            .Items(result.GetResult(Option)?.Tokens.Select(t => t.Value) ?? [])
            .Where(item => ErrorIn(item) is null)
            .Select(item => PlanLimits.Find(Assignments.Split(item)!.Value.Item1)!.Name);

    /// <summary>The values by canonical name; null for <c>default</c>.</summary>
    internal Dictionary<string, long?> Read(ParseResult parse)
    {
        var limits = new Dictionary<string, long?>();
        foreach (var item in Arguments.Items(parse.GetRequiredValue(Option)))
        {
            var (name, text) = Assignments.Split(item)!.Value;
            var limit = PlanLimits.Find(name)!;
            limits[limit.Name] = ValueOf(limit, text);
        }

        return limits;
    }

    /// <summary>A limit's value with its unit.</summary>
    internal static string Show(PlanLimit? limit, long value) =>
        limit?.Unit switch
        {
            LimitUnit.Bytes => Words.Bytes(value),
            LimitUnit.Microseconds => Words.Duration(value),
            _ => Words.Number(value),
        };

    private static string? ErrorIn(string item)
    {
        if (Assignments.Split(item) is not var (name, text))
            return $"--limit expects limits such as IssuerBytes=256M, found '{item}'";
        if (PlanLimits.Find(name) is not { } limit)
            return $"--limit expects one of {string.Join(", ", PlanLimits.All.Select(l => l.Name))}, found '{name}'";
        return text == Default || (ValueOf(limit, text) is > 0 and var value && value <= limit.Max)
            ? null
            : $"--limit expects {limit.Name} from {Show(limit, 1)} to {Show(limit, limit.Max)} or `{Default}`, found '{text}'";
    }

    private static long? ValueOf(PlanLimit limit, string text) =>
        limit.Unit switch
        {
            LimitUnit.Bytes => Quantities.Bytes(text),
            LimitUnit.Microseconds => Quantities.Microseconds(text),
            _ => long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var count) ? count : null,
        };
}
