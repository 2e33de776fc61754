using Mommie.Runtime.Modules.Logs;

namespace Mommie.Simulation;

/// <summary>A file in memory that loses what was not flushed, fills up, and is damaged, as dice say.</summary>
internal sealed class SimulatedDisk(string name, Dice dice) : ILogStorage
{
    private const int Sector = 24;

    private byte[] bytes = new byte[1024];
    private int length;
    private int flushed;

    /// <inheritdoc/>
    public string Name => name;

    /// <inheritdoc/>
    public long Length => length;

    /// <summary>Whether a write stores a part of its bytes, and fails.</summary>
    internal bool IsFull { get; set; }

    /// <summary>Whether the process ends in its next flush: that throws <see cref="OperationCanceledException"/>.</summary>
    internal bool EndsInFlush { get; set; }

    /// <inheritdoc/>
    public int Read(long at, Span<byte> into)
    {
        var count = (int)Math.Clamp(length - at, 0, into.Length);
        bytes.AsSpan((int)Math.Min(at, length), count).CopyTo(into);
        return count;
    }

    /// <inheritdoc/>
    public void Write(long at, ReadOnlySpan<byte> from)
    {
        var fitting = IsFull ? from[..dice.Next(from.Length + 1)] : from;
        length = Math.Max(length, (int)at + fitting.Length);
        if (length > bytes.Length)
        {
            Array.Resize(ref bytes, 2 * length);
        }

        fitting.CopyTo(bytes.AsSpan((int)at));
        if (IsFull)
        {
            throw new IOException("No space left on device");
        }
    }

    /// <inheritdoc/>
    public void Flush() => flushed = EndsInFlush ? throw new OperationCanceledException() : length;

    /// <inheritdoc/>
    public void Cut(long to) => (length, flushed) = ((int)to, Math.Min(flushed, (int)to));

    /// <inheritdoc/>
    public void Dispose() { }

    /// <summary>What was not flushed is lost, torn, wrong in the middle, or there after all.</summary>
    internal void LosePower()
    {
        switch (length == flushed ? 0 : dice.Next(4))
        {
            case 0:
                length = flushed;
                break;
            case 1:
                length = dice.Next(flushed, length);
                break;
            case 2:
                bytes[dice.Next(flushed, length)] ^= 0xFF;
                break;
        }

        flushed = length;
    }

    /// <summary>A byte changes, or a write goes to the wrong place; often near the end, where it looks like a torn write.</summary>
    /// <param name="end">Up to where the node has relied on the file.</param>
    internal void Damage(int end)
    {
        var at = end - Sector - dice.Next(dice.Next(2) == 0 ? Sector : end - Sector);
        if (dice.Next(2) == 0)
        {
            bytes[at] ^= 0xFF;
        }
        else
        {
            bytes.AsSpan(dice.Next(end - Sector), Sector).CopyTo(bytes.AsSpan(at));
        }
    }
}
