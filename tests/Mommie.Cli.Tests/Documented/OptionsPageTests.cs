using System.CommandLine;
using Xunit;
using CliCommand = System.CommandLine.Command;

namespace Mommie.Cli.Tests.Documented;

/// <summary>docs/options.md lists the options that the commands have.</summary>
public sealed class OptionsPageTests
{
    [Fact]
    public void The_page_of_options_has_the_definitions_of_the_commands()
    {
        var page = Repository.PathOf("docs", "options.md");
        var written = OptionsPage.Of(CommandLine.Root(new Session(new Terminal())));
        if (TestTier.UpdatesExpected)
            File.WriteAllText(page, written);
        Assert.True(
            File.Exists(page) && File.ReadAllText(page) == written,
            "docs/options.md is stale: ./test.sh --update Cli --filter-class '*OptionsPageTests'"
        );
    }

    [Fact]
    public void A_row_has_the_aliases_and_the_default_and_hidden_options_have_none()
    {
        var command = new CliCommand("sort", "Sort the lines")
        {
            new Option<int>("--key", "-k")
            {
                HelpName = "N|M",
                Description = "The column, unless --all or `--all false` is given",
                DefaultValueFactory = _ => 1,
            },
            new Option<bool>("--all") { Description = "Compare whole lines", Required = true },
            new Option<bool>("--secret") { Hidden = true },
        };
        Assert.EndsWith(
            """
            ## sort

            Sort the lines. [More](commands.md#sort).

            | Option | Meaning |
            |---|---|
            | `-k, --key N\|M` | The column, unless `--all` or `--all false` is given (default: 1) |
            | `--all` | Compare whole lines (required) |

            """,
            OptionsPage.Of(new CliCommand("tool") { command })
        );
    }
}
