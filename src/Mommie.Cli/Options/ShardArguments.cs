using System.CommandLine;
using System.Globalization;
using Mommie.Api;
using Mommie.Cli.Commands;

namespace Mommie.Cli.Options;

/// <summary><c>--shard</c>, <c>--results</c> and <c>--merge</c>.</summary>
internal sealed class ShardArguments
{
    private const string DefaultResults = "mommie-shards";

    private readonly Option<string?> shard = new("--shard")
    {
        Description = "Do only share I of N of the work, counted from 1, and write a result file instead of a report",
        HelpName = "I/N",
    };

    private readonly Option<string?> results = new("--results")
    {
        Description = $"With --shard: the directory for the result file (default: {DefaultResults})",
        HelpName = "DIR",
    };

    private readonly Option<string?> merge = new("--merge")
    {
        Description = "Report on the results that all shards of the same command have written to this directory",
        HelpName = "DIR",
    };

    /// <summary>Adds the options to a command. <paramref name="excluded"/> are those that cannot be divided.</summary>
    internal void AddTo(Command command, params Option[] excluded)
    {
        command.Add(shard);
        command.Add(results);
        command.Add(merge);
        command.Validators.Add(result =>
        {
            bool IsGiven(Option option) => result.GetResult(option) is { Implicit: false };

            if (result.GetResult(shard) is { Tokens: [var token] } && Parse(token.Value) is null)
                result.AddError(
                    $"--shard expects I/N with 1 <= I <= N <= {Shards.MaxCount}, such as 3/8, found '{token.Value}'"
                );
            if (IsGiven(results) && !IsGiven(shard))
                result.AddError("--results requires --shard; a merge takes its directory as --merge DIR");
            if (
                new Option[] { shard, merge }.FirstOrDefault(IsGiven) is { } own
                && excluded.Append(merge).FirstOrDefault(option => option != own && IsGiven(option)) is { } other
            )
                result.AddError($"{own.Name} cannot be combined with {other.Name}");
        });
    }

    /// <summary>What the command line asks for. A merge reads its files now.</summary>
    /// <exception cref="ShardException">A file is missing or damaged.</exception>
    internal Sharding Open(ParseResult parse, Session session) =>
        (Parse(parse.GetValue(shard) ?? ""), parse.GetValue(merge)) switch
        {
            (null, null) => Sharding.None,
            _ when !Jit.IsPresent => throw Jit.TakeOver(),
            ({ } share, _) => Sharding.OneShard(share.Index, share.Count, parse.GetValue(results) ?? DefaultResults),
            (_, { } directory) => Sharding.Merge(session.Files, directory),
        };

    private static (int Index, int Count)? Parse(string text) =>
        text.Split('/') is [var left, var right]
        && int.TryParse(left, NumberStyles.None, CultureInfo.InvariantCulture, out var index)
        && int.TryParse(right, NumberStyles.None, CultureInfo.InvariantCulture, out var count)
        && index >= 1
        && index <= count
        && count <= Shards.MaxCount
            ? (index, count)
            : null;
}
