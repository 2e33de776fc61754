using Mommie.Runtime;
using Mommie.Runtime.Nodes;

namespace Mommie.Simulation;

/// <summary>A core that says, besides what its program makes it say, what comes to its mind, and never has to stop.</summary>
internal sealed class LyingCore(INodeCore core, INodeHost host, Lies lies, Dice dice) : CoreAround(core)
{
    private const int MostCited = 32;
    private const int MostWhims = 30;
    private static readonly TimeSpan ShortestPause = TimeSpan.FromMicroseconds(100);
    private static readonly TimeSpan LongestPause = TimeSpan.FromMilliseconds(100);

    private readonly List<WireStatement> evidence = [];
    private bool isBroken;
    private int whims = MostWhims;
    private TimeSpan? whim;
    private TimeSpan now;

    /// <inheritdoc/>
    public override TimeSpan? NextDeadline => whim is { } own && !(base.NextDeadline < own) ? own : base.NextDeadline;

    /// <inheritdoc/>
    public override Intake Deliver(WireStatement statement, bool cited)
    {
        var intake = base.Deliver(statement, cited);
        if (intake == Intake.Held)
        {
            evidence.Add(statement);
            if (evidence.Count > MostCited)
            {
                evidence.RemoveAt(0);
            }
        }

        return intake;
    }

    /// <inheritdoc/>
    public override Intake DeliverCited(WireStatement statement, Principal citer) => Deliver(statement, cited: true);

    /// <inheritdoc/>
    public override void Advance(TimeSpan time)
    {
        now = time;
        base.Advance(time);
    }

    /// <inheritdoc/>
    public override bool Run()
    {
        if (whim is null || whim <= now)
        {
            // It speaks also when nobody has spoken to it.
            whim = lies.Inventions > 0 && whims-- > 0 ? now + dice.Between(ShortestPause, LongestPause) : null;
        }

        if (dice.Chance(lies.Inventions) && lies.TryCountInvention() && lies.Invented() is { } lie)
        {
            var citing = dice.Next(3) == 0 ? evidence.Where(_ => dice.Next(2) == 0).ToList() : [];
            host.Publish(lie, citing);
        }

        try
        {
            return !isBroken && base.Run();
        }
        catch (NodeStoppedException)
        {
            // An ASSERT is for honest nodes.
            isBroken = true;
            return false;
        }
    }
}
