using System.CommandLine;

namespace Mommie.Cli.Commands;

/// <summary><c>mommie upgrade --keys DIR --to VERSION</c>: switches all replicas of a service at one position.</summary>
internal static class UpgradeCommand
{
    /// <summary>The command.</summary>
    internal static Command Build(Session session)
    {
        var arguments = new OperatorArguments();
        var version = new Option<int>("--to")
        {
            Description = "The next version. Install it on every replica first: one that lacks it stops",
            HelpName = "VERSION",
            Required = true,
        };
        var command = new Command("upgrade", "Switch a running service to the next version of its state machine")
        {
            arguments.Keys,
            version,
        };
        command.SetAction(parse =>
            arguments.Run(
                session,
                parse,
                async (client, cancel) =>
                {
                    await client.UpgradeAsync(parse.GetValue(version), cancel);
                    return $"the service runs version {parse.GetValue(version)}";
                }
            )
        );
        return command;
    }
}
