using System.CommandLine;
using System.CommandLine.Parsing;
using System.Globalization;
using Mommie.Api;

namespace Mommie.Cli.Commands;

/// <summary>The options of <c>verify</c> that say how states are visited, other than all of them level by level.</summary>
internal sealed class SearchOptions
{
    /// <summary><c>--simulate</c>.</summary>
    internal Option<(long Walks, TimeSpan Time)> Simulate { get; } =
        new("--simulate")
        {
            Description =
                "Take N random walks through each MODEL, or walk for a time such as 60s, instead of searching exhaustively; can find violations but cannot rule them out",
            HelpName = "N|TIME",
            CustomParser = ParseAmount,
        };

    /// <summary><c>--seed</c>.</summary>
    internal Option<long> Seed { get; } = Number("--seed", "S", "Seed for the random walks (default: 0)", 0);

    /// <summary><c>--depth</c>.</summary>
    internal Option<long> Depth { get; } =
        Number("--depth", "D", "Maximum steps per random walk", 1, VerifyOptions.DefaultDepth);

    /// <summary><c>--keep</c>.</summary>
    internal Option<long> Keep { get; } =
        Number("--keep", "N", "If no random walk has a violation, write N of them to --trace and --html", 1);

    /// <summary><c>--depth-first</c>.</summary>
    internal Option<bool> DepthFirst { get; } =
        new("--depth-first")
        {
            Description =
                "Search depth-first on one thread: same verdict and state count, but counterexamples may be longer",
        };

    /// <summary><c>--max-depth</c>.</summary>
    internal Option<long> MaxDepth { get; } =
        Number("--max-depth", "D", "Depth limit for --depth-first; a MODEL that reaches it is undecided", 1);

    /// <summary>Refuses what does not go together; <paramref name="searching"/>: what only a search has, level by level.</summary>
    internal void Exclude(Command command, params Option[] searching) =>
        command.Validators.Add(result =>
        {
            bool Given(Option option) => result.GetResult(option) is { Implicit: false };

            void Together(Option one, Option other)
            {
                if (Given(one) && Given(other))
                    result.AddError($"{one.Name} cannot be combined with {other.Name}");
            }

            void Needs(Option one, Option other)
            {
                if (Given(one) && !Given(other))
                    result.AddError($"{one.Name} requires {other.Name}");
            }

            Together(Simulate, DepthFirst);
            Needs(Seed, Simulate);
            Needs(Depth, Simulate);
            Needs(Keep, Simulate);
            Needs(MaxDepth, DepthFirst);
            foreach (var option in searching)
            {
                Together(Simulate, option);
                // What a depth-first search has found can be bounded, and not be kept.
                if (option.Name != "--max-states")
                    Together(DepthFirst, option);
            }
        });

    private static (long Walks, TimeSpan Time) ParseAmount(ArgumentResult result)
    {
        var text = result.Tokens[0].Value;
        if (long.TryParse(text, CultureInfo.InvariantCulture, out var walks))
        {
            if (walks < 1)
                result.AddError($"--simulate expects a number of at least 1, found {walks}");
            return (walks, default);
        }

        if (text is [.., >= 'a'] && Quantities.Microseconds(text, "s") is > 0 and var time)
            return (0, TimeSpan.FromMicroseconds(Math.Min(time, TimeSpan.FromDays(365).TotalMicroseconds)));
        result.AddError($"--simulate expects a number of walks, or a time such as 90s or 5min, found '{text}'");
        return default;
    }

    private static Option<long> Number(string name, string help, string description, long least, long? otherwise = null)
    {
        var option = new Option<long>(name) { Description = description, HelpName = help };
        if (otherwise is { } value)
            option.DefaultValueFactory = _ => value;
        Arguments.AtLeast(option, least);
        return option;
    }
}
