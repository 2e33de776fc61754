using System.CommandLine;
using System.CommandLine.Help;
using System.Globalization;
using System.Text.RegularExpressions;
using Mommie.Cli.Commands;
using CliCommand = System.CommandLine.Command;

namespace Mommie.Cli.Tests.Documented;

/// <summary>Writes docs/options.md from the definitions that <c>--help</c> prints.</summary>
internal static partial class OptionsPage
{
    private const string Introduction = """
        # Options

        <!-- Generated from the commands' definitions. CONTRIBUTING.md says how, under "Add an option". -->

        This page lists the arguments and options of every command, as `mommie COMMAND --help` does. The [command reference](commands.md) says what each command is for, with examples, exit codes and the way to write [sizes and times](commands.md#sizes-times-and-addresses).
        """;

    /// <summary>The page for a root command and all commands below it.</summary>
    internal static string Of(CliCommand root)
    {
        var common = root.Options.Where(option => option is not (HelpOption or VersionOption));
        string[] blocks =
        [
            Introduction,
            .. Table("Every command", common.Select(Row)),
            .. root.Subcommands.SelectMany(command => Sections(command, command.Name)),
        ];
        return string.Join("\n\n", blocks) + "\n";
    }

    private static IEnumerable<string> Sections(CliCommand command, string path) =>
        command.Hidden ? []
        : command.Subcommands.Count > 0 ? command.Subcommands.SelectMany(c => Sections(c, $"{path} {c.Name}"))
        :
        [
            $"## {path}",
            $"{Prose(command.Description)}. [More](commands.md#{path.Replace(' ', '-')}).",
            .. Table("Argument", command.Arguments.Where(argument => !argument.Hidden).Select(Row)),
            .. OptionTables(command),
        ];

    private static IEnumerable<string> OptionTables(CliCommand command)
    {
        var remaining = command.Options.Where(option => !option.Hidden).ToList();
        var groups = HelpPage.Of(command.Name)?.Groups ?? [];
        var tables = new List<string>();
        foreach (var (heading, names) in groups)
        {
            var options = names.Split(' ').SelectMany(name => remaining.Where(o => o.Name == name)).ToList();
            remaining.RemoveAll(options.Contains);
            tables.AddRange(Table(heading, options.Select(Row)));
        }

        return [.. tables, .. Table(groups.Length > 0 ? "Other options" : "Option", remaining.Select(Row))];
    }

    // One table, or none if there are no rows.
    private static IEnumerable<string> Table(string heading, IEnumerable<string> rows) =>
        string.Join('\n', rows) is { Length: > 0 } body ? [$"| {heading} | Meaning |\n|---|---|\n{body}"] : [];

    private static string Row(Argument argument) =>
        Row(
            (argument.HelpName ?? argument.Name) + (argument.Arity.MaximumNumberOfValues > 1 ? "..." : ""),
            argument.Description + Default(argument.HasDefaultValue ? argument.GetDefaultValue() : null)
        );

    private static string Row(Option option) =>
        Row(
            string.Join(", ", option.Aliases.Append(option.Name)) + (option.HelpName is { } value ? $" {value}" : ""),
            option.Description
                + (option.Required ? " (required)" : "")
                + Default(option.HasDefaultValue ? option.GetDefaultValue() : null)
        );

    private static string Row(string usage, string meaning) =>
        $"| `{usage.Replace("|", "\\|")}` | {Prose(meaning).Replace("|", "\\|")} |";

    // A flag is off and a list is empty by default, which goes without saying.
    private static string Default(object? value) =>
        value is IFormattable or string { Length: > 0 }
            ? string.Create(CultureInfo.InvariantCulture, $" (default: {value})")
            : "";

    // Help is plain text, so an option that it mentions has no backquotes yet.
    private static string Prose(string? text) =>
        CodeOrOption().Replace(text ?? "", found => found.Value.StartsWith('`') ? found.Value : $"`{found.Value}`");

    [GeneratedRegex(@"`[^`]*`|(?<![\w-])--([a-z][a-z0-9-]*)?")]
    private static partial Regex CodeOrOption();
}
