using System.CommandLine;
using Mommie.Replication.Operating;

namespace Mommie.Cli.Commands;

/// <summary><c>mommie transfer</c>: has a service's leader hand over to another replica.</summary>
internal static class TransferCommand
{
    /// <summary>The command.</summary>
    internal static Command Build(Session session)
    {
        var arguments = new OperatorArguments();
        var command = new Command("transfer", "Move the leadership of a running service to another replica")
        {
            arguments.Keys,
        };
        command.SetAction(parse => arguments.Run(session, parse, _ => { }, TransferAsync));
        return command;
    }

    private static async Task<string> TransferAsync(OperatorClient client, CancellationToken stop)
    {
        await client.PingAsync(stop);
        var sessions = client.Sessions;
        var survey = await Survey.TakeAsync(sessions.Directory, sessions.Chain, stop);
        var leader = survey.Leader ?? throw new TimeoutException("none of the reachable replicas is the leader");
        return await survey.TransferAsync(sessions.Directory, leader, stop) is { } next
            ? $"{next} leads instead of {leader.Member.Name}"
            : throw new TimeoutException(
                $"no replica has taken over from {leader.Member.Name}: its successor is down or behind"
            );
    }
}
