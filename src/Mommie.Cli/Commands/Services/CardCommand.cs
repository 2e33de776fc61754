using System.CommandLine;
using System.Text.RegularExpressions;
using Mommie.Cli.Rendering;
using Mommie.Replication.Directories;
using Mommie.Replication.Epochs;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Nodes;
using Mommie.Tooling;
using Mommie.Tooling.Input;

namespace Mommie.Cli.Commands;

/// <summary><c>mommie card NAME</c>: makes the keys of a new replica or caller on the machine that will use them.</summary>
internal static partial class CardCommand
{
    /// <summary>The command.</summary>
    internal static Command Build(Session session)
    {
        var name = Arguments.NoOption(new Argument<string>("NAME") { Description = "The new replica or caller" });
        var address = new Option<string?>("--address")
        {
            Description = "Where the replica will listen; without it, the card is a caller's",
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
            session.Run(
                parse,
                renderer =>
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

    /// <summary>Prepares a subdirectory of <paramref name="root"/>.</summary>
    internal static IdentityCard Join(string root, string name, string? address, Chain chain)
    {
        Check(name, address);
        var directory = Path.Combine(root, name);
        try
        {
            return address is null
                ? CallerDirectory.Join(directory, name, chain)
                : HostDirectory.Join(directory, name, NodeAddress.Parse(address)!.ToString(), chain);
        }
        catch (Exception e) when (e is SettingException or IOException or UnauthorizedAccessException)
        {
            throw new InputException("MOM8004", directory, e.Message, null);
        }
    }

    /// <summary>Both become text of a deployment, and the name that of a directory.</summary>
    internal static void Check(string name, string? address)
    {
        if (!Name().IsMatch(name))
            throw new InputException(
                "MOM8001",
                "",
                $"'{name}' cannot be a name",
                "Use up to 40 letters and digits, the first a letter, such as r4 or web1."
            );
        if (address is not null && NodeAddress.Parse(address) is not { Port: > 0 })
            throw new InputException(
                "MOM8001",
                "",
                $"expected a host and a port as the address of {name}, found '{address}'",
                "Write HOST:PORT, such as 192.0.2.4:7101."
            );
    }

    private static ExitCode Run(IRenderer renderer, string root, string name, string? address, string service)
    {
        var card = Join(root, name, address, ReadChain(service));
        var path = Path.Combine(root, name, IdentityCard.FileName);
        ServiceJson.Save(path, card);
        renderer.Line($"wrote {path}, which holds no secret");
        renderer.Line(
            (address is null ? "next: " : $"next: start the host of {name}; then, ")
                + $"where the operator's keys are: mommie reconfigure --keys DIR --add {IdentityCard.FileName}"
        );
        renderer.Diagnostics([], ExitCode.Ok);
        return ExitCode.Ok;
    }

    private static Chain ReadChain(string path)
    {
        const string Fix =
            "Copy service.json from a replica's or a caller's directory. A service has one from format 3 on.";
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

    [GeneratedRegex(@"\A[A-Za-z][A-Za-z0-9]{0,39}\z")]
    private static partial Regex Name();
}
