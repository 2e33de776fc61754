using Microsoft.Extensions.Logging;
using Mommie.Replication.Messages;
using Mommie.Runtime.Hosting.Observing;
using Mommie.Runtime.Modules.Platform;

namespace Mommie.Replication.Execution;

/// <summary>Logs when two replies to a lane give different outcomes for one position. It never stops a node.</summary>
internal sealed class DivergenceDetector(string node, ILogger logger)
{
    private const int Window = 1024;

    private readonly Outcome[] recent = new Outcome[Window];
    private readonly LogLimiter limiter = new();
    private readonly Lock gate = new();

    public void Observe(Outcome outcome)
    {
        if (outcome.Position <= 0)
        {
            return;
        }

        lock (gate)
        {
            ref var known = ref recent[outcome.Position % Window];
            if (known.Position != outcome.Position)
            {
                known = outcome;
            }
            else if (known != outcome && limiter.Allows(TimeSpan.FromMilliseconds(Clock.Milliseconds)))
            {
                var what = known.Answers != outcome.Answers ? "answers" : "states";
                ReplicationLog.Diverged(logger, node, what, outcome.Position, "");
            }
        }
    }
}
