using System.CommandLine;
using Mommie.Cli.Rendering;
using Mommie.Replication.Epochs;
using Mommie.Replication.Operating;
using Mommie.Runtime.Nodes;
using Mommie.Tooling;
using Mommie.Tooling.Input;

namespace Mommie.Cli.Commands;

/// <summary><c>mommie card NAME</c>: makes the keys of a new replica or caller on the machine that will use them.</summary>
internal static class CardCommand
{
    /// <summary>The command.</summary>
    internal static Command Build(Session session)
    {
        var name = Arguments.NoOption(
            new Argument<string>("NAME") { Description = "Name of the new replica or caller" }
        );
        var address = new Option<string?>("--address")
        {
            Description = "Address at which the replica will listen; omit it to make a caller's card",
            HelpName = "HOST:PORT",
        };
        var service = new Option<string>("--service")
        {
            Description = "The public service.json from any of the service's directories",
            HelpName = "FILE",
            Required = true,
        };
        var keys = new Option<string>("--keys")
        {
            Description = "The key directory on this machine; the new one is its subdirectory NAME",
            HelpName = "DIR",
            Required = true,
        };
        var command = new Command("card", "Make the keys of a service's new replica or caller, and its public card")
        {
            name,
            address,
            service,
            keys,
        };
        command.SetAction(parse =>
            session.Run(parse, renderer =>
                Run(
                    renderer,
                    parse.GetRequiredValue(keys),
                    parse.GetRequiredValue(name),
                    parse.GetValue(address),
                    parse.GetRequiredValue(service)
                )
            )
        );
        return command;
    }

    private static ExitCode Run(IRenderer renderer, string root, string name, string? address, string service)
    {
        var card = OperatorArguments.Checked(() => Cards.Join(root, name, address, ReadChain(service)));
        var path = Path.Combine(root, name, IdentityCard.FileName);
        ServiceJson.Save(path, card);
        renderer.Line($"wrote {path}, which holds no secret");
        renderer.Line(
            (address is null ? "next: " : $"next: start the host of {name}; then, ")
                + $"on the machine with the operator's keys, run: mommie reconfigure --keys DIR --add {IdentityCard.FileName}"
                + (address is null ? "" : $" (use --replace if the service has a member {name} already)")
        );
        renderer.Diagnostics([], ExitCode.Ok);
        return ExitCode.Ok;
    }

    private static Chain ReadChain(string path)
    {
        const string Fix = "Copy service.json from a replica's or a caller's directory.";
        try
        {
            return (Directory.Exists(path) ? Chain.Load(path) : ServiceJson.Load<Chain>(path))
                ?? throw new InputException("MOM8002", path, "there is no such file", Fix);
        }
        catch (SettingException e)
        {
            throw new InputException("MOM8002", "", e.Message, Fix);
        }
    }
}
