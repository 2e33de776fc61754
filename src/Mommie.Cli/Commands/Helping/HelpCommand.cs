using System.CommandLine;
using Mommie.Cli.Rendering;

namespace Mommie.Cli.Commands;

/// <summary><c>mommie help [COMMAND]</c>: the same as <c>--help</c>. <c>help language</c> prints the language on one page.</summary>
internal static class HelpCommand
{
    /// <summary>The command.</summary>
    internal static Command Build(Session session)
    {
        var words = Arguments.NoOption(
            new Argument<string[]>("COMMAND")
            {
                Description =
                    "The command to describe, or `language` for the language on one page; omit it to list the commands",
            }
        );
        var command = new Command("help", "List the commands, or show the options of one") { words };
        command.SetAction(parse =>
        {
            var path = parse.GetValue(words) ?? [];
            if (path is ["language"])
            {
                session.Terminal.Output.Write(Page.Resource("language-card.md"));
                return (int)ExitCode.Ok;
            }

            // `--help` would hide the error about an unknown command.
            string[] args = path is [var verb, ..] && !CommandLine.IsVerb(verb) ? [verb] : [.. path, "--help"];
            return (int)CommandLine.Run(args, session.Terminal);
        });
        return command;
    }
}
