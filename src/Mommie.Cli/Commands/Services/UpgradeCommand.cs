using System.CommandLine;
using Mommie.Replication.Codecs;
using Mommie.Replication.Operating;
using Mommie.Tooling.Input;

namespace Mommie.Cli.Commands;

/// <summary><c>mommie upgrade</c>: switches all replicas of a service to a new version or format at one position.</summary>
internal static class UpgradeCommand
{
    /// <summary>The command.</summary>
    internal static Command Build(Session session)
    {
        var arguments = new OperatorArguments();
        var version = new Option<int?>("--to")
        {
            Description = "The application version to switch to",
            HelpName = "VERSION",
        };
        var format = new Option<int?>("--service-format")
        {
            Description = "Instead of --to: raise the service to this service format, if it has a lower one",
            HelpName = "N",
        };
        var force = new Option<bool>("--force")
        {
            Description =
                "Switch even if a replica does not support the new version or format, or commands or state are incompatible with it",
        };
        var command = new Command("upgrade", "Switch a running service to its next version or format")
        {
            arguments.Keys,
            version,
            format,
            force,
        };
        command.Validators.Add(result =>
        {
            if (result.GetResult(version) is null == result.GetResult(format) is null)
                result.AddError("give either --to or --service-format");
        });
        command.SetAction(parse =>
            arguments.Run(
                session,
                parse,
                _ => Validate(parse.GetValue(format)),
                async (client, renderer, cancel) =>
                {
                    client.Noted = note => renderer.Line($"note: {Words.Printable(note)}");
                    var reached = parse.GetValue(version) is { } next
                        ? await ToVersionAsync(client, next, parse.GetValue(force), cancel)
                        : await ToFormatAsync(client, parse.GetValue(format) ?? 0, parse.GetValue(force), cancel);
                    return OperatorArguments.Done(renderer, $"the service runs {reached}");
                }
            )
        );
        return command;
    }

    private static void Validate(int? format)
    {
        if (format is < 1 or > ServiceFormat.Latest)
            throw new InputException(
                "MOM8001",
                "",
                $"a service cannot move to format {format}",
                $"The latest format is {ServiceFormat.Latest}."
            );
    }

    private static async Task<string> ToVersionAsync(
        OperatorClient client,
        int version,
        bool isForced,
        CancellationToken cancel
    )
    {
        if (!isForced)
            await client.CheckVersionAsync(version, cancel);
        await client.UpgradeAsync(version, cancel);
        return $"version {version}";
    }

    private static async Task<string> ToFormatAsync(
        OperatorClient client,
        int format,
        bool isForced,
        CancellationToken cancel
    )
    {
        await (format == ServiceFormat.Latest ? client.RaiseFormatAsync(isForced, cancel) : client.PingAsync(cancel));
        return $"format {await client.FormatAsync(cancel)}";
    }
}
