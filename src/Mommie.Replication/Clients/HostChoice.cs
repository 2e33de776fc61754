using Mommie.Runtime.Modules.Platform;

namespace Mommie.Replication.Clients;

/// <summary>The host that a caller tries first: the last that answered, but its own again after a while.</summary>
/// <param name="home">The index of its own host in the present epoch; negative if it has none.</param>
/// <param name="start">The index to begin with otherwise.</param>
internal sealed class HostChoice(Func<int> home, int start)
{
    /// <summary>How long a caller avoids its own host after that has failed it.</summary>
    public const long AwayMilliseconds = 5000;

    private int last = start;
    private long returnsAt;

    public int First => Clock.Milliseconds >= returnsAt && home() is >= 0 and var own ? own : last;

    /// <summary>A caller that gives up before it would try another host must not begin with this one again.</summary>
    public void Missed(int host) => Answered(host + 1);

    public void Answered(int host)
    {
        if (host != home() && Clock.Milliseconds >= returnsAt)
        {
            returnsAt = Clock.Milliseconds + AwayMilliseconds;
        }

        last = host;
    }
}
