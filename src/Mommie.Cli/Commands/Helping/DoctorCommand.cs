using System.CommandLine;
using Mommie.Tooling.Health;

namespace Mommie.Cli.Commands;

/// <summary><c>mommie doctor</c>: what this machine has of what the tool uses.</summary>
internal static class DoctorCommand
{
    /// <summary>The command.</summary>
    internal static Command Build(Session session)
    {
        var command = new Command("doctor", "Check dependencies and show how to install missing ones");
        command.SetAction(parse => session.Run(parse, renderer =>
            {
                var report = Probe.Run(session.Terminal.Variable);
                renderer.Health(report);
                return report.Code;
            }));
        return command;
    }
}
