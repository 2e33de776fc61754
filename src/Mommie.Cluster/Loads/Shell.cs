using System.Text;
using Mommie.Cluster.Processes;

namespace Mommie.Cluster.Loads;

/// <summary>A person calls INPUTs and sees OUTPUTs and the calls that wait.</summary>
/// <param name="cluster">The cluster.</param>
/// <param name="player">Carries out the lines.</param>
/// <param name="user">Where the person is.</param>
/// <param name="cancel">Ends the shell.</param>
internal sealed class Shell(LocalCluster cluster, Player player, Dialogue user, CancellationToken cancel)
{
    private const string Help = """
        NODE INPUT ARGUMENTS          calls the INPUT at that node
        expect NODE OUTPUT ARGUMENTS  waits for the node's next OUTPUT; _ matches any argument
        drop NODE INPUT               cancels the first pending call of the INPUT
        quit                          ends the run
        """;

    private static readonly TimeSpan ShowTime = TimeSpan.FromSeconds(2);

    /// <summary>Carries out lines until there are no more, or one says <c>quit</c>.</summary>
    internal async Task RunAsync()
    {
        var rest = new Rest(cluster);
        using var lines = new StreamReader(user.Input, Encoding.UTF8, leaveOpen: true);
        user.Say(Help);
        while (true)
        {
            user.Prompt.Write("> ");
            // A terminal cannot be asked to stop reading: whoever is interrupted leaves the reader behind.
            var line = await Task.Run(lines.ReadLine).WaitAsync(cancel);
            if (line is null || line.Trim() == "quit")
                return;
            var step = Step.Read(line, out var error);
            if (step is not null)
                error = await player.CarryOutAsync(step, cancel);
            if (error is not null)
                user.Say(error);
            if (step is null || error is not null)
                continue;
            await rest.WaitAsync(Rest.Short, ShowTime, cancel);
            foreach (var state in rest.States)
            foreach (var call in state.Waiting)
                user.Say($"{state.Principal} {call} waits");
        }
    }
}
