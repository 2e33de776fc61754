using System.Collections.Concurrent;
using System.Threading.Channels;
using Mommie.Cluster.Processes;

namespace Mommie.Cluster.Loads;

/// <summary>Prints the OUTPUTs of a run and queues them for <c>expect</c>. It exists before any node starts.</summary>
/// <param name="say">Prints a line.</param>
internal sealed class OutputQueues(Action<string> say)
{
    private readonly ConcurrentDictionary<string, Channel<OutputMessage>> queues = new();

    /// <summary>Takes an OUTPUT, on any thread.</summary>
    internal void Add(OutputMessage output)
    {
        // Printed first: the run may end as soon as it is queued.
        say($"{output.Principal} {Player.Text(output)}");
        QueueOf(output.Principal).Writer.TryWrite(output);
    }

    /// <summary>The OUTPUTs of a principal that no step has consumed.</summary>
    internal ChannelReader<OutputMessage> Of(string principal) => QueueOf(principal).Reader;

    private Channel<OutputMessage> QueueOf(string principal) =>
        queues.GetOrAdd(principal, _ => Channel.CreateUnbounded<OutputMessage>());
}
