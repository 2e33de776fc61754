namespace Mommie.Runtime.Nodes;

/// <summary>A node's state cannot be saved, or a snapshot cannot be loaded.</summary>
public sealed class SnapshotException : Exception
{
    /// <summary>Says why.</summary>
    /// <param name="message">The reason.</param>
    /// <param name="cause">What was thrown.</param>
    public SnapshotException(string message, Exception? cause = null)
        : base(message, cause) { }
}
