using System.CommandLine;
using Mommie.Replication.Hosting;
using Mommie.Replication.Replicas;
using Mommie.Tooling.Input;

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
            Description = "The next version",
            HelpName = "VERSION",
            Required = true,
        };
        var force = new Option<bool>("--force")
        {
            Description = "Do not check in DIR that every replica implements VERSION; one that does not stops",
        };
        var command = new Command("upgrade", "Switch a running service to the next version of its state machine")
        {
            arguments.Keys,
            version,
            force,
        };
        command.SetAction(parse =>
            arguments.Run(
                session,
                parse,
                keys =>
                {
                    if (!parse.GetValue(force))
                        ExpectInstalled(keys, parse.GetValue(version));
                },
                async (client, cancel) =>
                {
                    await client.UpgradeAsync(parse.GetValue(version), cancel);
                    return $"the service runs version {parse.GetValue(version)}";
                }
            )
        );
        return command;
    }

    private static void ExpectInstalled(ServiceDirectory keys, int version)
    {
        var installed = keys.Replicas.ToLookup(name =>
            InstalledVersion.Read(Path.Combine(keys.Root, name)) switch
            {
                null => (bool?)null,
                var latest => latest >= version,
            }
        );
        if (installed[false].ToList() is { Count: > 0 } older)
            throw new InputException(
                "MOM8001",
                keys.Root,
                $"version {version} is not installed on {Words.List(older)}, which the upgrade would stop",
                $"Restart each replica with an application whose LatestVersion is at least {version}."
            );
        if (installed[null].ToList() is { Count: > 0 } unknown)
            throw new InputException(
                "MOM8001",
                keys.Root,
                $"this directory does not show which version is installed on {Words.List(unknown)}",
                $"Check that the file latest-version in each replica's own directory says at least {version}, then pass --force."
            );
    }
}
