using System.CommandLine;
using Mommie.Replication.Codecs;
using Mommie.Replication.Directories;
using Mommie.Replication.Execution;
using Mommie.Replication.Operating;
using Mommie.Runtime.Modules.Keys;
using Mommie.Tooling.Input;

namespace Mommie.Cli.Commands;

/// <summary><c>mommie upgrade</c>: switches all replicas of a service to a new version or format at one position.</summary>
internal static class UpgradeCommand
{
    /// <summary>The command.</summary>
    internal static Command Build(Session session)
    {
        var arguments = new OperatorArguments();
        var version = new Option<int?>("--to") { Description = "The next version", HelpName = "VERSION" };
        var format = new Option<int?>("--service-format")
        {
            Description = "Instead of --to: re-encode the state in this format of Mommie.Replication",
            HelpName = "N",
        };
        var force = new Option<bool>("--force")
        {
            Description = "Do not check in DIR that every replica can follow; one that cannot drops out",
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
        {
            var step = parse.GetValue(version) is { } next
                ? ToVersion(next)
                : ToFormat(parse.GetValue(format) ?? 0, parse.GetValue(force));
            return arguments.Run(
                session,
                parse,
                keys => Validate(keys, step, parse.GetValue(force)),
                async (client, cancel) =>
                {
                    await step.Take(client, cancel);
                    var reached = parse.GetValue(format) is null ? null : await client.FormatAsync(cancel);
                    return $"the service runs {step.Kind} {Math.Max(step.Target, reached ?? 0)}";
                }
            );
        });
        return command;
    }

    private static Step ToVersion(int version) =>
        new(
            "version",
            version,
            files => files.LatestVersion,
            $"an application whose LatestVersion is at least {version}",
            (client, cancel) => client.UpgradeAsync(version, cancel)
        );

    private static Step ToFormat(int format, bool isForced) =>
        new(
            "format",
            format,
            files => files.LatestFormat,
            "this version of Mommie.Replication",
            (client, cancel) => client.RaiseFormatAsync(format, isForced, cancel)
        );

    private static void Validate(string root, Step step, bool isForced)
    {
        var (kind, target) = (step.Kind, step.Target);
        if (kind == "format" && target is < ServiceFormat.Exact or > ServiceFormat.Latest)
            throw new InputException(
                "MOM8001",
                "",
                $"a service cannot move to format {target}",
                $"The latest format is {ServiceFormat.Latest}."
            );
        // For format 3 the replicas themselves are asked.
        var replicas = isForced || (kind, target) is ("format", ServiceFormat.Sessions) ? [] : ReplicasOf(root);
        var installed = replicas.ToLookup(name =>
            step.Installed(new(PlanFiles.Current(Path.Combine(root, name)))) is { } latest
                ? latest >= target
                : (bool?)null
        );
        if (installed[false].ToList() is { Count: > 0 } older)
            throw new InputException(
                "MOM8001",
                root,
                $"{kind} {target} is not installed on {Words.List(older)}, which the upgrade would stop",
                $"Restart each replica with {step.Requirement}."
            );
        if (installed[null].ToList() is { Count: > 0 } unknown)
            throw new InputException(
                "MOM8001",
                root,
                $"this directory does not show which {kind} is installed on {Words.List(unknown)}",
                $"Check that the file latest-{kind} in each replica's own directory says at least {target}, then pass --force."
            );
    }

    private static IEnumerable<string> ReplicasOf(string root) =>
        CallerDirectory.OfOperator(root)?.ReadChain().Head.Members.Select(member => member.Name)
        ?? ServiceDirectory.Read(root).Replicas;

    private sealed record Step(
        string Kind,
        int Target,
        Func<ReplicaFiles, long?> Installed,
        string Requirement,
        Func<OperatorClient, CancellationToken, Task> Take
    );
}
