using System.Buffers;
using System.Buffers.Binary;
using Mommie.Runtime.Hosting.Connections;

namespace Mommie.Simulation;

/// <summary>A frame that is about to leave a node.</summary>
internal readonly record struct Frame(FrameKind Kind, byte[] Content);

/// <summary>Lets Byzantine nodes read and rewrite what their runtime sends.</summary>
internal static class Frames
{
    /// <summary>Removes all frames from a buffer.</summary>
    internal static List<Frame> TakeFrames(this FrameBuffer output)
    {
        var frames = new List<Frame>();
        for (var rest = output.Written.Span; !rest.IsEmpty; )
        {
            var frame = rest.Slice(FrameBuffer.LengthSize, BinaryPrimitives.ReadInt32LittleEndian(rest));
            frames.Add(new((FrameKind)frame[0], frame[1..].ToArray()));
            rest = rest[(FrameBuffer.LengthSize + frame.Length)..];
        }

        output.Undo(0);
        return frames;
    }

    /// <summary>Appends a frame to a buffer.</summary>
    internal static void Append(this FrameBuffer output, Frame frame)
    {
        var start = output.Begin(frame.Kind);
        output.Write(frame.Content);
        output.End(start);
    }
}
