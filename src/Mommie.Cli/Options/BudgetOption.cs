using System.CommandLine;
using System.Globalization;

namespace Mommie.Cli.Options;

/// <summary><c>--budget NAME=N</c>, which sets a limit that a <c>left out</c> line has named.</summary>
internal sealed class BudgetOption : Option<string[]>
{
    // Far above any use, and low enough that no product with the size of an input overflows.
    private const long Most = 1_000_000_000;

    private readonly IReadOnlyDictionary<string, long> usual;

    internal BudgetOption(IReadOnlyDictionary<string, long> usual)
        : base("--budget")
    {
        this.usual = usual;
        var listed = string.Join(", ", usual.Select(budget => $"{budget.Key}={budget.Value}"));
        Description = $"Set a budget that has run out (repeatable; default: {listed})";
        HelpName = "NAME=N";
        Validators.Add(result =>
        {
            foreach (var token in result.Tokens.Where(token => Parse(token.Value) is null))
                result.AddError(
                    $"--budget expects NAME=N with N from 0 to {Most}, found '{token.Value}'; the names are {string.Join(", ", usual.Keys)}"
                );
        });
    }

    /// <summary>The amount of every budget.</summary>
    internal IReadOnlyDictionary<string, long> Read(ParseResult parse)
    {
        var amounts = new Dictionary<string, long>(usual);
        foreach (var (name, amount) in (parse.GetValue(this) ?? []).Select(text => Parse(text)!.Value))
            amounts[name] = amount;
        return amounts;
    }

    private (string Name, long Amount)? Parse(string text) =>
        text.Split('=') is [var name, var number]
        && usual.ContainsKey(name)
        && long.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out var amount)
        && amount <= Most
            ? (name, amount)
            : null;
}
