using Mommie.Runtime.Modules.Logs;

namespace Mommie.Simulation;

/// <summary>A file in memory that loses what was not flushed, and can be damaged.</summary>
internal sealed class SimulatedFile(SimulatedDisk disk, Dice dice) : ILogStorage
{
    private const int Sector = 24;

    private byte[] bytes = new byte[1024];
    private int length;

    // What a flush has made durable, and the range written since.
    private byte[] flushed = new byte[1024];
    private int flushedLength;
    private (int From, int To)? dirty;

    /// <inheritdoc/>
    public string Name => disk.Name;

    /// <inheritdoc/>
    public long Length => length;

    /// <inheritdoc/>
    public int Read(long at, Span<byte> bytes)
    {
        var count = (int)Math.Clamp(length - at, 0, bytes.Length);
        this.bytes.AsSpan((int)Math.Min(at, length), count).CopyTo(bytes);
        return count;
    }

    /// <inheritdoc/>
    public void Write(long at, ReadOnlySpan<byte> bytes)
    {
        var fitting = disk.IsFull ? bytes[..dice.Next(bytes.Length + 1)] : bytes;
        var (from, to) = ((int)at, (int)at + fitting.Length);
        length = Math.Max(length, to);
        if (length > this.bytes.Length)
        {
            Array.Resize(ref this.bytes, 2 * length);
            Array.Resize(ref flushed, 2 * length);
        }

        fitting.CopyTo(this.bytes.AsSpan(from));
        SetDirty(Math.Min(from, dirty?.From ?? from), Math.Max(to, dirty?.To ?? to));
        if (disk.IsFull)
        {
            throw new IOException("No space left on device");
        }
    }

    /// <inheritdoc/>
    public void Flush()
    {
        disk.Step();
        Persist();
    }

    /// <inheritdoc/>
    public void Cut(long length)
    {
        (this.length, flushedLength) = ((int)length, Math.Min(flushedLength, (int)length));
        SetDirty(dirty?.From ?? 0, Math.Min(dirty?.To ?? 0, this.length));
    }

    /// <inheritdoc/>
    public void Dispose() { }

    /// <summary>What was not flushed is lost, torn, wrong in the middle, or there after all.</summary>
    internal void LosePower()
    {
        if (dirty is var (from, to))
        {
            switch (dice.Next(4))
            {
                case 0:
                    Lose(from, to);
                    break;
                case 1:
                    Lose(dice.Next(from, to), to);
                    break;
                case 2:
                    bytes[dice.Next(from, to)] ^= 0xFF;
                    break;
            }
        }

        Persist();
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

    private void SetDirty(int from, int to) => dirty = from < to ? (from, to) : null;

    private void Lose(int from, int to)
    {
        flushed.AsSpan(from..to).CopyTo(bytes.AsSpan(from));
        length = Math.Max(from, flushedLength);
    }

    private void Persist()
    {
        if (dirty is var (from, to))
        {
            bytes.AsSpan(from..to).CopyTo(flushed.AsSpan(from));
        }

        (flushedLength, dirty) = (length, null);
    }
}
