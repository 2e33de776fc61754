using System.CommandLine;
using Mommie.LanguageServer;
using Mommie.LanguageServer.Documents;

namespace Mommie.Cli.Commands;

/// <summary><c>mommie lsp</c>: the language server that editors start.</summary>
internal static class LspCommand
{
    /// <summary>The command.</summary>
    internal static Command Build(Session session)
    {
        // Some editors say so, whatever the server is.
        var standard = new Option<bool>("--stdio") { Description = "Use standard input and output (always on)" };
        var command = new Command("lsp", "Start the language server (LSP over standard input and output)") { standard };
        command.SetAction(parse => session.Run(parse, _ =>
            {
                var world = session.Terminal;
                var ended = Server
                    .RunAsync(world.Input, world.OutputBytes, Runner(world), new Workspace(), world.Interrupted)
                    .GetAwaiter()
                    .GetResult();
                // The protocol's codes: an editor that says `exit` without `shutdown` has lost its way.
                return ended ? ExitCode.Ok : ExitCode.Refuted;
            }));
        return command;
    }

    /// <summary>Serves the <c>run</c> code lens with <c>mommie run</c>, in the terminal's environment.</summary>
    internal static DeploymentRunner Runner(Terminal terminal) =>
        (program, deployment, output, cancel) =>
            CommandLine.Run(
                ["run", program, "--deployment", deployment],
                new Terminal
                {
                    Output = output,
                    Error = output,
                    Interrupted = cancel,
                    Variable = terminal.Variable,
                }
            );
}
