using Mommie.Runtime.Wire.Chunks;

namespace Mommie.Runtime.Hosting.Chunks;

/// <summary>Which statements of a message with Merkle roots can be taken in now.</summary>
internal sealed class Admission
{
    /// <summary>The indexes of those that cannot: their content is missing, not yet durable, or over quota.</summary>
    public HashSet<int> Deferred { get; init; } = [];

    /// <summary>The content of the others.</summary>
    public HashSet<Content> Contents { get; } = [];

    /// <summary>The message, if it waits for content.</summary>
    public WaitingMessage? Waiting { get; set; }
}
