using Mommie.Runtime.Hosting.Connections;
using Mommie.Runtime.Hosting.Delivery.Stages;

namespace Mommie.Simulation;

/// <summary>
/// What a Byzantine node does below statements: it withholds, replays and corrupts acknowledgements, announcements and other
/// control frames. As a relay it also strips citations, and passes on stale messages in place of new ones.
/// </summary>
/// <param name="random">The node's PRNG.</param>
/// <param name="strip">Removes the citations from a message.</param>
internal sealed class FrameFaults(Dice random, Func<byte[], byte[]> strip)
{
    // A corrupt frame may cost a connection. Without a limit, a run would spend its steps on reconnecting.
    private const int MaxCorruptions = 4;
    private const int MaxReplays = 32;

    private readonly double share = random.Share();
    private readonly List<Frame> sent = [];
    private readonly List<byte[]> relayed = [];
    private int corruptionsLeft = random.Next(MaxCorruptions);
    private int replaysLeft = MaxReplays;

    /// <summary>Rewrites the frames that are about to leave the node.</summary>
    internal void Apply(FrameBuffer output)
    {
        foreach (var frame in output.TakeFrames())
        {
            if (!IsControl(frame.Kind) || !random.Chance(share))
            {
                output.Append(frame);
            }
            else if (frame.Kind == FrameKind.Envelopes && Envelopes.Read(frame.Content) is var (passing, envelopes))
            {
                Envelopes.Write(output, passing, envelopes.ConvertAll(Tamper));
            }
            else if (random.Next(2) == 0)
            {
                output.Append(Corrupt(frame));
            }

            if (IsControl(frame.Kind) && frame.Kind != FrameKind.Acknowledgement)
            {
                sent.Add(frame);
            }
        }

        if (sent.Count > 0 && random.Chance(share) && replaysLeft-- > 0)
        {
            output.Append(random.Of(sent));
        }
    }

    private static bool IsControl(FrameKind kind) =>
        kind is not (FrameKind.Statement or FrameKind.Batch or FrameKind.Digests or FrameKind.Alive)
        && !FrameBuffer.IsAboutChunks(kind);

    private Envelope Tamper(Envelope envelope)
    {
        if (envelope.Receivers.Length == 0)
        {
            return envelope;
        }

        relayed.Add(envelope.Message);
        return envelope with
        {
            Message = random.Next(4) switch
            {
                0 => [],
                1 => random.Of(relayed),
                _ => strip(envelope.Message),
            },
        };
    }

    private Frame Corrupt(Frame frame)
    {
        var content = frame.Content.ToArray();
        if (content.Length > 0 && corruptionsLeft-- > 0)
        {
            content[random.Next(content.Length)] ^= 1;
        }

        return frame with
        {
            Content = content,
        };
    }
}
