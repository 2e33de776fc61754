namespace Mommie.Runtime.Monitoring;

/// <summary>A call of an INPUT that a node has been given.</summary>
public sealed class WatchedCall
{
    private readonly Action reject;

    internal WatchedCall(Action reject) => this.reject = reject;

    /// <summary>Reports that the node has refused the call, so that no transition may take it.</summary>
    public void Rejected() => reject();
}
