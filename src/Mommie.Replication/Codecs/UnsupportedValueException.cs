namespace Mommie.Replication.Codecs;

/// <summary>
/// A value would not come back as it is, or stored bytes do not fit their type. The message names the member and the fix, and
/// is the same at every replica.
/// </summary>
internal sealed class UnsupportedValueException(string message, Exception? cause = null)
    : NotSupportedException(message, cause)
{
    /// <summary>The parts of the message after the member, if a value was refused for what it is.</summary>
    public (string Reason, string Fix)? Fault { get; init; }

    /// <summary>Whether it refuses a command that needs a later application version than the service has.</summary>
    public bool IsEarly { get; init; }

    /// <summary>The member that the service's application version cannot store yet, if that is the reason.</summary>
    public string? LaterMember { get; init; }

    /// <inheritdoc cref="Shapes.Cautions.Corrected"/>
    public UnsupportedValueException Corrected() =>
        Shapes.Cautions.Corrected(Message) is var text && text != Message ? new(text, InnerException) : this;
}
