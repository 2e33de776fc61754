using Mommie.Runtime;

namespace Mommie.Simulation;

/// <summary>A message that somebody on the network has seen.</summary>
/// <param name="Sender">Who sent it.</param>
/// <param name="Receiver">To whom.</param>
/// <param name="Message">What the sender's notary wrote.</param>
internal sealed record Heard(Principal Sender, Principal Receiver, byte[] Message);

/// <summary>The newest messages that went between honest nodes.</summary>
internal sealed class Overheard
{
    private const int Remembered = 64;
    private int count;

    /// <summary>The messages.</summary>
    internal List<Heard> Messages { get; } = [];

    /// <summary>Whether anybody listens.</summary>
    internal bool IsListening { get; init; }

    /// <summary>Is told of each message at once; null if nobody meddles.</summary>
    internal Action<Heard>? Sealed { get; set; }

    /// <summary>A message is sent.</summary>
    internal void Add(Principal sender, Principal receiver, ReadOnlySpan<byte> message)
    {
        Sealed?.Invoke(new(sender, receiver, message.ToArray()));
        if (!IsListening)
        {
            return;
        }

        var heard = new Heard(sender, receiver, message.ToArray());
        if (Messages.Count < Remembered)
        {
            Messages.Add(heard);
        }
        else
        {
            Messages[count % Remembered] = heard;
        }

        count++;
    }
}
