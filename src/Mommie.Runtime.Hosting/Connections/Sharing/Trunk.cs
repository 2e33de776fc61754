using System.Buffers.Binary;
using Mommie.Runtime.Hosting.Loops;

namespace Mommie.Runtime.Hosting.Connections.Sharing;

/// <summary>
/// One connection that carries those of many principals who live at one end: what they say in a turn of the loop goes out in one piece. Each
/// strand proves by itself whose it is. All of it runs on the event loop.
/// </summary>
/// <remarks>Over it go the number of a strand and a length, four bytes each, and so many bytes; no bytes end the strand.</remarks>
internal sealed class Trunk(EventLoop loop, Stream carrier, HostLimits limits) : ILoopMember
{
    private const int HeaderSize = 2 * sizeof(int);
    private const int ReadSize = 1 << 16;

    private readonly Dictionary<int, Strand> strands = [];
    private FrameBuffer output = new();
    private FrameBuffer sending = new();
    private TaskCompletionSource? drained;
    private bool isSending;
    private int last;

    /// <inheritdoc/>
    public bool IsReady { get; set; }

    /// <summary>Takes the strands that the other end opens; without it, it may open none.</summary>
    public Action<Strand>? Opened { get; init; }

    /// <summary>Called when a strand has proved whose it is.</summary>
    public Action? Proved { get; set; }

    /// <summary>Whether it is over.</summary>
    public bool IsClosed { get; private set; }

    /// <summary>Whether new streams must use another connection.</summary>
    public bool IsAbandoned { get; set; }

    /// <summary>When something last came.</summary>
    public TimeSpan LastReceived { get; private set; } = loop.Now;

    /// <summary>Opens a strand.</summary>
    public Strand Open()
    {
        var strand = new Strand(this, loop, ++last, limits);
        strands.Add(last, strand);
        return strand;
    }

    /// <summary>Reads until it is over, and ends all strands then.</summary>
    public async Task ReadAsync()
    {
        var bytes = new byte[ReadSize];
        var input = new Reassembler(Take);
        (carrier as PolledStream)?.Divert(input.Feed);
        try
        {
            while (!IsClosed)
            {
                var reading = carrier.ReadAsync(bytes);
                if (reading.IsCompleted)
                {
                    // More is there already: others have their turn first.
                    await Task.Yield();
                }

                var read = await reading;
                if (read == 0)
                {
                    break;
                }

                input.Feed(bytes.AsSpan(0, read));
            }
        }
        catch (Exception e) when (Connection.IsLoss(e))
        {
            // The strands say so.
        }
        finally
        {
            Close();
        }
    }

    /// <summary>Ends it with all its strands.</summary>
    public void Close()
    {
        if (!IsClosed)
        {
            IsClosed = true;
            carrier.Dispose();
            foreach (var strand in strands.Values.ToList())
            {
                strand.End();
            }

            drained?.TrySetResult();
        }
    }

    /// <summary>Sends bytes of a strand, with what else is said in this turn.</summary>
    /// <returns>When there is room for more.</returns>
    public ValueTask SendAsync(int strand, ReadOnlySpan<byte> bytes)
    {
        Write(strand, bytes);
        if (output.Count < limits.ConnectionBytes)
        {
            return ValueTask.CompletedTask;
        }

        drained ??= new();
        return new(drained.Task);
    }

    /// <summary>Ends a strand; the trunk ends with its last one.</summary>
    public void Leave(int strand)
    {
        if (strands.Remove(strand) && !IsClosed)
        {
            Write(strand, []);
            if (strands.Count == 0)
            {
                // The loop may end with this turn.
                Turn();
            }
        }
    }

    /// <inheritdoc/>
    public void Turn()
    {
        if (!isSending && !IsClosed && output.Count > 0)
        {
            _ = FlushAsync();
        }
    }

    private void Write(int strand, ReadOnlySpan<byte> bytes)
    {
        var header = output.GetSpan(HeaderSize + bytes.Length);
        BinaryPrimitives.WriteInt32LittleEndian(header, strand);
        BinaryPrimitives.WriteInt32LittleEndian(header[sizeof(int)..], bytes.Length);
        bytes.CopyTo(header[HeaderSize..]);
        output.Advance(HeaderSize + bytes.Length);
        loop.Ready(this);
    }

    private async Task FlushAsync()
    {
        isSending = true;
        try
        {
            while (output.Count > 0 && !IsClosed)
            {
                (output, sending) = (sending, output);
                await carrier.WriteAsync(sending.Written);
                sending.Clear();
                var waiting = drained;
                drained = null;
                waiting?.TrySetResult();
            }

            if (strands.Count == 0)
            {
                Close();
            }
        }
        catch (Exception e) when (Connection.IsLoss(e))
        {
            Close();
        }
        finally
        {
            isSending = false;
        }
    }

    // Passes on what is there; a piece that has not come whole stays.
    private int Take(ReadOnlySpan<byte> bytes)
    {
        LastReceived = loop.Now;
        var taken = 0;
        while (!IsClosed && bytes.Length - taken >= HeaderSize)
        {
            var number = BinaryPrimitives.ReadInt32LittleEndian(bytes[taken..]);
            var length = BinaryPrimitives.ReadInt32LittleEndian(bytes[(taken + sizeof(int))..]);
            if (length is < 0 or > Strand.LargestPiece)
            {
                Close();
                break;
            }

            var start = taken + HeaderSize;
            if (bytes.Length - start < length)
            {
                break;
            }

            taken = start + length;
            Take(number, bytes[start..taken]);
        }

        return taken;
    }

    private void Take(int number, ReadOnlySpan<byte> piece)
    {
        if (strands.TryGetValue(number, out var strand))
        {
            if (piece.IsEmpty)
            {
                strand.End();
            }
            else
            {
                strand.Receive(piece);
            }
        }
        else if (Opened is not null && !piece.IsEmpty && number > last)
        {
            // Numbers rise, so that what comes for one that was left opens none.
            last = number;
            strand = new Strand(this, loop, number, limits);
            strands.Add(number, strand);
            strand.Receive(piece);
            Opened(strand);
        }
    }
}
