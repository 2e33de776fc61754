using Mommie.Runtime.Nodes;

namespace Mommie.Runtime.Hosting.Nodes;

/// <summary>What a library that knows a node's program and application adds to its host. Called on the event loop.</summary>
internal interface INodeExtension : IDisposable
{
    /// <summary>The node that leads, as far as this one knows.</summary>
    string? Leader => null;

    /// <summary>The report with which each new link begins; null for none.</summary>
    byte[]? GreetingFor(Principal peer) => null;

    /// <summary>Whether a peer comes and goes, so that its absence is no failure.</summary>
    bool MayBeAbsent(Principal peer) => false;

    /// <summary>The most bytes that a chunked value of a TYPE may have; null if only quotas limit it.</summary>
    long? SizeLimitOf(string type) => null;

    /// <summary>Called once, before recovery.</summary>
    void Attach(ExtensionHost host);

    /// <summary>Replays an entry of <see cref="ExtensionHost.Log"/>.</summary>
    void Replay(ReadOnlySpan<byte> entry);

    /// <inheritdoc cref="Durability.IDurablePart.Replayed"/>
    void Replayed() { }

    /// <summary>Called a few times a second, once the node has recovered.</summary>
    void Beat(TimeSpan now) { }

    /// <summary>Called in each turn, after the node has fired and before it sends.</summary>
    void Turned() { }

    /// <summary>Takes each OUTPUT, once it may leave the node.</summary>
    void Emitted(NodeCall output) { }

    /// <summary>Takes a report from an authenticated peer.</summary>
    void Receive(Principal peer, ReadOnlySpan<byte> report) { }
}
