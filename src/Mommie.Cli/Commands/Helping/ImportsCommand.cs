using System.CommandLine;

namespace Mommie.Cli.Commands;

/// <summary><c>mommie imports PROGRAM -o FILE</c>: what <c>--list-imports</c> would write now, without checking the program.</summary>
internal static class ImportsCommand
{
    /// <summary>The command.</summary>
    internal static Command Build(Session session)
    {
        var program = Arguments.Program();
        var output = new Option<string>("--output", "-o")
        {
            Description = "Write the SHA-256 and path of each imported file here",
            HelpName = "FILE",
            Required = true,
        };
        var command = new Command("imports", "List a program's imported files, for incremental builds")
        {
            program,
            output,
        };
        command.SetAction(parse => session.Run(parse, renderer =>
            {
                session.Files.ReadProgram(parse.GetRequiredValue(program));
                session.Files.Write(parse.GetRequiredValue(output), session.Files.ImportList());
                renderer.Diagnostics([], ExitCode.Ok);
                return ExitCode.Ok;
            }));
        return command;
    }
}
