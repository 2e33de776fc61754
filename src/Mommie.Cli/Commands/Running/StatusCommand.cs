using System.CommandLine;
using Mommie.Cluster.Status;

namespace Mommie.Cli.Commands;

/// <summary><c>mommie status DIR</c>: how the nodes of a key directory are doing on this machine.</summary>
internal static class StatusCommand
{
    /// <summary>The command.</summary>
    internal static Command Build(Session session)
    {
        var directory = Arguments.NoOption(
            new Argument<string?>("DIR")
            {
                Description = "The key directory from `mommie keys`, or one node's subdirectory",
                HelpName = "DIR",
                Arity = ArgumentArity.ZeroOrOne,
            }
        );
        var keys = new Option<string?>("--keys") { Description = "The same as DIR, as for `node`", HelpName = "DIR" };
        var self = new Option<string[]>("--self")
        {
            Description = "Report only these principals (default: all in DIR)",
            HelpName = "NAME,..",
            DefaultValueFactory = _ => [],
        };
        var verbose = new Option<bool>("--verbose")
        {
            Description = "List each node's peers (default for a single node)",
        };
        var service = new Option<bool>("--service")
        {
            Description = "Query every member of a replicated service over the network, using a credential in DIR",
        };
        var command = new Command("status", "Show the peers, lag, quotas and storage of running nodes")
        {
            directory,
            keys,
            self,
            verbose,
            service,
        };
        command.Validators.Add(result =>
        {
            if (result.GetResult(directory) is { Tokens.Count: > 0 } == result.GetResult(keys) is not null)
                result.AddError("status expects one key directory: DIR or --keys DIR");
            else if (result.GetResult(service) is { Implicit: false } && result.GetResult(self) is { Implicit: false })
                result.AddError("--service asks all members, so it cannot be combined with --self");
        });
        command.SetAction(parse => session.Run(parse, renderer =>
            {
                var root = parse.GetValue(directory) ?? parse.GetRequiredValue(keys)!;
                if (
                    parse.GetValue(service)
                    || (parse.GetRequiredValue(self).Length == 0 && ServiceStatus.IsOnlyCallers(root))
                )
                {
                    var status = ServiceStatus.Take(root, session.Terminal.Error, session.Terminal.Interrupted);
                    renderer.Service(status);
                    return status.Code;
                }

                var report = new StatusSurvey(session.Terminal.Interrupted)
                    .RunAsync(NodeDirectories.At(root), [.. Arguments.Items(parse.GetRequiredValue(self))])
                    .GetAwaiter()
                    .GetResult();
                report = report with { Nodes = [.. report.Nodes.Select(MarkCredential)] };
                renderer.Status(report, parse.GetValue(verbose) || report.Nodes.Count == 1);
                return report.Code;
            }));
        return command;
    }

    private static NodeFinding MarkCredential(NodeFinding node) =>
        node with
        {
            IsCredential = node.Condition == NodeCondition.Unused && ServiceStatus.IsCredential(node.Directory),
        };
}
