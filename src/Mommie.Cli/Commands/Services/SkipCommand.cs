using System.CommandLine;
using Mommie.Api;
using Mommie.Cli.Rendering;
using Mommie.Replication.Directories;
using Mommie.Runtime.Modules.Keys;
using Mommie.Runtime.Nodes;
using Mommie.Tooling.Input;

namespace Mommie.Cli.Commands;

/// <summary><c>mommie skip</c>: has replicas reject, from their next start on, a batch of calls that stops them.</summary>
internal static class SkipCommand
{
    /// <summary>The command.</summary>
    internal static Command Build(Session session)
    {
        var keys = new Option<string>("--keys")
        {
            Description = "The service's key directory, or that of one replica",
            HelpName = "DIR",
            Required = true,
        };
        var position = new Option<long?>("--position")
        {
            Description =
                "Position of the batch, as shown in the replicas' logs (default: the batch that the replicas in DIR crashed executing)",
            HelpName = "N",
        };
        var undo = new Option<bool>("--undo") { Description = "Cancel an earlier skip of the batch at --position" };
        var command = new Command("skip", "Skip a batch of calls that crashes every replica of a service")
        {
            keys,
            position,
            undo,
        };
        command.Validators.Add(result =>
        {
            if (result.GetResult(undo) is { Implicit: false } && result.GetResult(position) is null)
                result.AddError("--undo needs --position");
        });
        command.SetAction(parse =>
            session.Run(parse, renderer =>
                Run(renderer, parse.GetRequiredValue(keys), parse.GetValue(position), parse.GetValue(undo))
            )
        );
        return command;
    }

    private static ExitCode Run(IRenderer renderer, string root, long? given, bool isUndone)
    {
        try
        {
            var directories = PlanFiles.DirectoriesAt(Directory.Exists(root) ? root : ServiceDirectory.Read(root).Root);
            var replicas = directories
                .Select(directory => new ReplicaFiles(directory))
                .Where(files => files.LatestVersion is not null)
                .ToList();
            if (replicas.Count == 0)
                throw new InputException(
                    "MOM8002",
                    root,
                    "no replica has run from this directory",
                    "Run the command on the replicas' machines, with their key directories."
                );
            var position = given ?? FatalPosition(root, replicas);
            if (position <= 0)
                throw new InputException("MOM8001", "", "--position must be at least 1", null);
            foreach (var replica in replicas)
            {
                replica.SetSkipped(position, !isUndone);
                renderer.Line(
                    $"{replica.Directory} will {(isUndone ? "not " : "")}skip the batch at position {position}"
                );
            }

            if (replicas.Count < ServiceDirectory.Read(replicas[0].Directory).Replicas.Count)
                renderer.Line(
                    $"next, for every other replica: mommie skip --keys DIR --position {position}{(isUndone ? " --undo" : "")}"
                );
            renderer.Line("then restart all replicas");
            renderer.Diagnostics([], ExitCode.Ok);
            return ExitCode.Ok;
        }
        catch (Exception e) when (e is SettingException or IOException or UnauthorizedAccessException)
        {
            throw new InputException("MOM8002", root, e.Message, null);
        }
    }

    // One replica alone may have been killed in an innocent batch, which the others have answered.
    private static long FatalPosition(string root, List<ReplicaFiles> replicas) =>
        replicas.Select(replica => replica.Executing).OfType<long>().ToList() is [var first, _, ..] all
        && all.TrueForAll(p => p == first)
            ? first
            : throw new InputException(
                "MOM8001",
                root,
                "cannot determine which batch to skip: this directory does not show several replicas that crashed executing the same batch",
                "Pass --position with the position in the replicas' logs (event 95 or 97). After a stack overflow, they name it at their second restart."
            );
}
